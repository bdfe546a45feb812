"""The CPU time of `make run` from nothing, and of `make install` after it."""

import tempfile
from collections.abc import Iterator

from harness.bench.compare.revisions import unpack
from harness.bench.release_ratio import cpu_seconds

# Without a compiler cache, and without the options of a calling make.
MAKE = ["env", "CCACHE_DISABLE=1", "MAKEFLAGS=", "make"]


def figures() -> Iterator[tuple[str, str, str, list[str], float]]:
    """What, measured, target, command, value. It builds HEAD, not the working tree, and only once."""
    with tempfile.TemporaryDirectory() as directory:
        unpack("HEAD", f"{directory}/tree")
        run, install = (cpu_seconds([*MAKE, target, f"DESTDIR={directory}/staged"], f"{directory}/tree") for target in ("run", "install"))
    yield "make run from nothing", f"CPU {run:.0f} s", "", ["make", "run"], run
    yield "make install after it", f"CPU {install:.1f} s, {install / run:.2f} times as much", "<= 0.25 times", ["make", "install"], install / run
