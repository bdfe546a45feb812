"""Compares the simulator with real daemons. Without a name, it runs every comparison, as `make conform` does.

The module of each comparison describes it.
Exit status: 0; 1 if a limit is exceeded; 2 if a run could not be made, or no limit could be exceeded.
"""

import argparse
import sys
from pathlib import Path

from harness.conform import (calibration, callbacks, driver, excerpts, incidents, links, outages, overlaps, pacemaker_logs, plain, programs,
                             reloads, service_calls, virtual_time)
from harness.conform.generator import operation_claims
from harness.conform.traffic import comparison as traffic
from harness.support import make

COMPARISONS = {
    "library": virtual_time.LIBRARY,
    "library-udpu": virtual_time.LIBRARY_WITH_UDPU,
    "plain": plain.COMPARISON,
    "programs": programs.COMPARISON,
    "links": links.COMPARISON,
    "callbacks": callbacks.COMPARISON,
    "overlaps": overlaps.COMPARISON,
    **operation_claims.COMPARISONS,
    "outages": outages.COMPARISON,
    "reloads": reloads.COMPARISON,
    "traffic": traffic.COMPARISON,
    "service-calls": service_calls.COMPARISON,
    "incidents": incidents.COMPARISON,
    "excerpts": excerpts.COMPARISON,
    "pacemaker-logs": pacemaker_logs.COMPARISON,
    "calibration": calibration.COMPARISON,
}


def absolute(path: str) -> str:
    return str(Path(path).absolute())


def parse_options(arguments: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser("python3 -m harness.conform", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="NAME", help=", ".join(COMPARISONS))
    parser.add_argument("-n", type=int, metavar="COUNT", help="only the first cases")
    parser.add_argument("-k", default="", metavar="TEXT", help="only the cases with this text in their names")
    parser.add_argument("--seed", type=int, metavar="FIRST", help="draw other cases")
    parser.add_argument("-j", type=int, default=2, metavar="JOBS")
    parser.add_argument("-v", action="store_true", help="also list the cases with minor notes")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="save the files of each listed case")
    parser.add_argument("--store", type=Path, metavar="DIR", help="keep and reuse the results of real daemons; delete it when corosync or --real changes")
    parser.add_argument("--corosync", type=absolute, metavar="PATH", help="another build of the daemon")
    parser.add_argument("--votesim", type=absolute, metavar="PATH", help="another build of the simulator")
    parser.add_argument("--update", action="store_true", help="write the figures into reports/results")
    options = parser.parse_intermixed_args(arguments)
    if unknown := [name for name in options.names if name not in COMPARISONS]:
        parser.error(f"no comparison is named {unknown[0]}; expected one of {', '.join(COMPARISONS)}")
    if options.j < 1 or (options.n is not None and options.n < 1):
        parser.error("-n and -j must be at least 1")
    if options.update and not driver.is_whole(options):
        parser.error("--update writes only the figures of a whole run: leave out -n, -k, --store, --corosync and --votesim")
    return options


def main(arguments: list[str]) -> int:
    """Runs each comparison, also after a failure."""
    options = parse_options(arguments)
    if not options.corosync and not driver.installed():
        print("cannot compare: corosync is not installed", file=sys.stderr)
        return 2
    if not options.votesim:
        make("all")
    statuses = {name: driver.run(name, COMPARISONS[name], options) for name in options.names or COMPARISONS}
    if failed := [name for name, status in statuses.items() if status]:
        print(f"failed: {', '.join(failed)}", file=sys.stderr)
    return max(statuses.values())


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
