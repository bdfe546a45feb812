"""Inverts each conditional jump of votequorum.c and vsf_quorum.c in a corosync executable, and checks that --real-core notices.

usage: python3 -m harness.mutation.faulty_builds.real_core [--corosync PROGRAM] [--runs N] [--only-search] [ADDRESS...]

Each faulty build is tried with the scenario library, and with N runs of `votesim swarm --real-core`, which must exit with 1. For the build that
survivors.tsv describes, the exit status is 1 if a survivor is not listed there, or if the search misses a tenth of what the library catches.
--only-search takes the library's results from that list.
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
BY_BOTH, BY_LIBRARY = "caught by the library and by the search", "caught only by the library"
SEARCH_SHARE_MIN = 0.9
# The slowest come last, because a run stops at its first failure.
LIBRARY = [f"scenarios/{name}" for name in ("flags", "clients", "errors", "features", "hazards", "qdevice", "recipes", "regressions", "reload", "partitions")]


def library_passes(build: str) -> bool:
    status = subprocess.run([VOTESIM, "run", "-q", "-x", f"--real-core={build}", *LIBRARY], cwd=ROOT, capture_output=True, check=False).returncode
    if status not in (0, 1, 2):
        raise RuntimeError(f"votesim ended with status {status} on {build}")
    return status == 0


def search_passes(build: str, runs: int) -> bool:
    """In growing parts, because most builds fail at once."""
    first = 0
    while first < runs:
        count = min(max(4, 3 * first), runs - first)
        done = subprocess.run([VOTESIM, "swarm", f"--real-core={build}", f"--first={first}", f"--runs={count}"], capture_output=True, check=False)
        if done.returncode not in (0, 1, 2):
            raise RuntimeError(f"votesim ended with status {done.returncode} on {build}")
        if done.returncode:
            return False
        first += count
    return True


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
    parser.add_argument("--only-search", action="store_true")
    parser.add_argument("addresses", nargs="*", type=lambda text: int(text, 16))
    options = parser.parse_args()
    executable = Executable(options.corosync)
    jumps = [jump for source in SOURCES for jump in executable.jumps(source) if not options.addresses or jump.address in options.addresses]
    reasons = known_reasons(executable)
    if options.only_search and reasons is None:
        sys.exit(f"survivors.tsv does not describe {options.corosync}")
    if not (options.only_search or library_passes(options.corosync)) or not search_passes(options.corosync, options.runs):
        sys.exit(f"{options.corosync} itself fails")

    def try_build(jump: Jump) -> str:
        with tempfile.TemporaryDirectory() as directory:
            executable.write_inverted(build := f"{directory}/corosync", jump)
            by_library = jump.address not in (reasons or {}) if options.only_search else not library_passes(build)
            by_search = not search_passes(build, options.runs)
        if by_search:
            return BY_BOTH if by_library else "caught only by the search"
        outcome = BY_LIBRARY if by_library else "survived: " + (reasons or {}).get(jump.address, "not explained")
        print(f"{outcome}: {jump}", flush=True)
        return outcome

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        outcomes = collections.Counter(pool.map(try_build, jumps))
    for outcome, count in sorted(outcomes.items()):
        print(f"{count:4} {outcome}")
    share = outcomes[BY_BOTH] / max(1, outcomes[BY_BOTH] + outcomes[BY_LIBRARY])
    print(f"{len(jumps):4} faulty builds; the search catches {share:.1%} of those that the library catches")
    return int(reasons is not None and ("survived: not explained" in outcomes or share < SEARCH_SHARE_MIN and not options.addresses))


if __name__ == "__main__":
    sys.exit(main())
