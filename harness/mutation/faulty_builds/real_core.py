"""Inverts each conditional jump of votequorum.c and vsf_quorum.c in a corosync executable, and checks that --real-core notices.

usage: python3 -m harness.mutation.faulty_builds.real_core [--corosync PROGRAM] [--runs N] [ADDRESS...]

A faulty build is caught if the scenario library fails on it, or if N runs of `votesim swarm` find something else than on the original. For the
build that survivors.tsv describes, the exit status is 1 if a survivor is not listed there.
"""

import argparse
import collections
import hashlib
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor

from harness.mutation.faulty_builds import Executable, Jump
from harness.support import ROOT

SOURCES = "votequorum.c", "vsf_quorum.c"
VOTESIM = os.path.join(ROOT, "votesim")
SURVIVORS = os.path.join(os.path.dirname(__file__), "survivors.tsv")
# The slowest come last, because a run stops at its first failure.
LIBRARY = [f"scenarios/{name}" for name in ("flags", "clients", "errors", "features", "hazards", "qdevice", "recipes", "regressions", "reload", "partitions")]


def library_passes(build: str) -> bool:
    status = subprocess.run([VOTESIM, "run", "-q", "-x", f"--real-core={build}", *LIBRARY], cwd=ROOT, capture_output=True, check=False).returncode
    if status not in (0, 1, 2):
        raise RuntimeError(f"votesim ended with status {status} on {build}")
    return status == 0


def findings(build: str, runs: int) -> list[str]:
    with tempfile.NamedTemporaryFile("r") as file:
        subprocess.run([VOTESIM, "swarm", f"--real-core={build}", f"--runs={runs}", f"--findings={file.name}"], capture_output=True, check=True)
        with open(file.name, encoding="utf-8") as written:
            return [line for line in written if line.startswith("finding ")]


def known_reasons(executable: Executable) -> dict[int, str] | None:
    """By address. None for another build than the one that the list describes."""
    with open(SURVIVORS, encoding="utf-8") as file:
        digest, *rows = [line.rstrip("\n").split("\t") for line in file if not line.startswith("#")]
    if digest[0] != hashlib.sha256(executable.bytes).hexdigest():
        return None
    return {int(address, 16): reason for reason, addresses in rows for address in addresses.split()}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--corosync", default="/usr/sbin/corosync")
    parser.add_argument("--runs", type=int, default=2000)
    parser.add_argument("addresses", nargs="*", type=lambda text: int(text, 16))
    options = parser.parse_args()
    executable = Executable(options.corosync)
    jumps = [jump for source in SOURCES for jump in executable.jumps(source) if not options.addresses or jump.address in options.addresses]
    if not library_passes(options.corosync):
        sys.exit(f"the library fails on {options.corosync} itself")
    original, reasons = findings(options.corosync, options.runs), known_reasons(executable)

    def try_build(jump: Jump) -> str:
        with tempfile.TemporaryDirectory() as directory:
            executable.write_inverted(build := f"{directory}/corosync", jump)
            if not library_passes(build):
                return "caught by the library"
            if findings(build, options.runs) != original:
                return "caught by swarm"
        print(f"survived: {jump}", flush=True)
        return "survived: " + (reasons or {}).get(jump.address, "not explained")

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        outcomes = collections.Counter(pool.map(try_build, jumps))
    for outcome, count in sorted(outcomes.items()):
        print(f"{count:4} {outcome}")
    print(f"{len(jumps):4} faulty builds")
    return int(reasons is not None and "survived: not explained" in outcomes)


if __name__ == "__main__":
    sys.exit(main())
