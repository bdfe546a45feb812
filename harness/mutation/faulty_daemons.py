"""Probes the faulty daemons and their harmless siblings. Fails if a result has another status or id than its case expects."""

import argparse
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

from harness.mutation import cluster_daemons, daemon_changes, habits, operator_events, request_store, roles, severity
from harness.mutation.probe_case import Case, Driver
from harness.support import ROOT

SUITES: dict[str, Callable[[], Iterator[Case]]] = {
    "cluster_daemons": cluster_daemons.cases, "request_store": request_store.cases, "severity": severity.cases,
    "habits": habits.cases, "daemon_changes": daemon_changes.cases, "operator_events": operator_events.cases, "roles": roles.cases,
}
# So many defects of a suite may pass. Any other wrong result fails it.
MISSES_MAX = {"cluster_daemons": 2, "operator_events": 1}


def run_suite(driver: Driver, suite: str, cases: list[Case], is_verbose: bool) -> tuple[bool, str]:
    """Whether the suite passes, and its score."""
    wrong, misses = [], 0
    for case in cases:
        is_right, outcome = driver.check(case)
        print("ok   " if is_right else "WRONG", f"{suite}/{case.name}: {outcome}", flush=True)
        if not is_right:
            wrong.append(case)
            misses += outcome.status == 0 and case.status != 0
            print(f"  expected status {case.status} {case.id}".rstrip(), *[outcome.output] * is_verbose, sep="\n")
    defects, not_found = (sum(case.status != 0 for case in each) for each in (cases, wrong))
    score = f"{defects - not_found} of {defects} defects found, {len(wrong) - not_found} of {len(cases) - defects} controls flagged"
    return len(wrong) == misses <= MISSES_MAX.get(suite, 0), f"{suite}: {score}"


def main() -> int:
    parser = argparse.ArgumentParser(prog="python3 -m harness.mutation.faulty_daemons", description=__doc__)
    parser.add_argument("-k", default="", metavar="TEXT", help="only the cases with this text in SUITE/CASE")
    parser.add_argument("-j", default="auto", metavar="N", help="the number of scenarios that votesim runs in parallel")
    parser.add_argument("-v", action="store_true", help="print votesim's output for each wrong result")
    parser.add_argument("--votesim", type=Path, default=Path(ROOT, "votesim"), help="the build of votesim to measure")
    parser.add_argument("--transport", choices=["knet", "udpu"])
    parser.add_argument("--real", action="store_true", help="run probe's scenarios for request_store on real daemons, unless they inject an error")
    arguments = parser.parse_args()
    driver = Driver(arguments.votesim.resolve(), arguments.j, arguments.transport, arguments.real)
    suites = {"request_store": request_store.real_cases} if arguments.real else SUITES
    selected = {suite: [case for case in cases() if arguments.k in f"{suite}/{case.name}"] for suite, cases in suites.items()}
    if not any(selected.values()):
        parser.error(f"no case has '{arguments.k}' in its name")
    results = [run_suite(driver, suite, cases, arguments.v) for suite, cases in selected.items() if cases]
    print(*(score + ("" if has_passed else "; FAILED") for has_passed, score in results), sep="\n")
    return 0 if all(has_passed for has_passed, _ in results) else 1


if __name__ == "__main__":
    sys.exit(main())
