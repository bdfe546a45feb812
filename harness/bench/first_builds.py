"""The CPU time of builds from nothing, and the speed of the build that `make run` gives, side by side with a release."""

import functools
import os
import tempfile
from collections.abc import Iterator
from pathlib import Path

from harness.bench.compare.revisions import unpack
from harness.bench.real_core import TIE_BREAKER
from harness.bench.release_ratio import cpu_seconds, side_by_side

BASE = "e726a623"
# Without a compiler cache, and without the options of a calling make.
MAKE = ["env", "CCACHE_DISABLE=1", "MAKEFLAGS=", "make"]
SEARCHES = [["swarm", "--runs=10000", "--findings=findings"], ["explore", "--depth=8", "--known=atb-two-tie-breakers", "tie-breaker.yaml"]]


def figures(times: int) -> Iterator[tuple[str, str, str, list[str], float]]:
    """What, measured, target, command, value. It builds HEAD, not the working tree, and each build only once."""
    with tempfile.TemporaryDirectory() as directory:
        trees = [f"{directory}/head", f"{directory}/base"]
        unpack("HEAD", trees[0])
        unpack(BASE, trees[1])
        for arguments in (["run"], ["install", "QUICK=1"]):
            head, base = (cpu_seconds([*MAKE, *arguments, f"DESTDIR={tree}/staged"], tree) for tree in trees)
            yield f"make {arguments[0]} from nothing", f"CPU {head:.0f} s, {head / base:.2f} times {BASE}'s", "<= 0.55 times", ["make", *arguments], head / base
        Path(directory, "tie-breaker.yaml").write_text(TIE_BREAKER, encoding="utf-8")
        for search in SEARCHES:
            one, other = (functools.partial(cpu_seconds, [os.path.join(tree, "votesim"), *search], directory) for tree in trees)
            seconds, ratio = side_by_side(one, other, 2 * times)
            yield f"{search[0]} in the default build", f"CPU {seconds:.2f} s, {ratio:.2f} times {BASE}'s", "<= 1.1 times", ["./votesim", *search], ratio
