"""Runs Pacemaker scenarios in votesim and on real corosync and Pacemaker daemons, and compares where the resources run.

usage: python3 -m harness.conform.live.services SCENARIO... [--only NAME] [--seeds N] [-j CLUSTERS] [-o PAGE] [--keep DIR]

SCENARIO is a file or directory with scenarios that have `pacemaker: {cib: ...}`, as `votesim explore --cib --save` writes them, or with
configurations for harness/conform/cibs.py. After each step that lets the cluster react, it compares where each resource runs, whether one
ran on more nodes than allowed since the previous step, and which nodes were fenced.

Races make outcomes vary. votesim runs N seeds (3), and up to 12 if none matches the daemons; then the daemons run once more. A match
with any outcome counts, and the report lists them all. -j is the number of real clusters in parallel (16). --keep saves the daemons' logs and
the results in DIR, and reuses the results that are already there. The daemons run in private namespaces and exit with this program. Needs root.

-o PAGE.md writes the summary to that file, and the outcomes of each step to PAGE-steps.tsv. Without it, both are printed.

Exit status: 0; 1 if a step differs or a scenario could not be run; 2 if a scenario is invalid or the daemons cannot run on this host.
"""

import argparse
import contextlib
import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

from harness.support import ROOT, make
from . import cleanup, processes
from .pacemakers import NodeSetup, Pacemakers, why_unavailable
from .pool import Pool
from .services_read import Binaries, InputError, Case, read_all, full_name
from .services_report import Result, evaluate, render_report, render_steps

MODULE = "harness.conform.live.services"
SEEDS, SEEDS_MAX = 3, 12
CLUSTERS = 16
NICE = -10
Task = dict[str, Any]


def in_votesim(program: str, scenario: dict[str, Any], seed: int) -> list[dict[str, Any]]:
    """Runs a scenario in votesim, and returns the trace events about steps, resources and power."""
    with processes.spawn([program, "run", "--programs", "-q", "--only", full_name(scenario), "--seed", str(seed), "--trace-all",
                          "--trace", "-", scenario["path"]], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as run:
        assert run.stdout
        events = [json.loads(line) for line in run.stdout if line.startswith("{")]
    if run.returncode not in (0, 1):
        raise RuntimeError(f"{scenario['path']}: votesim exited with status {run.returncode}")
    return [event for event in events if "resource" in event or "fenced" in event or event.get("event") in ("step_end", "power_lost")]


def on_daemons(scenario: dict[str, Any], setup: NodeSetup, keep: str | None = None) -> dict[str, Any]:
    """Runs a scenario on real daemons, and returns {"trace", "complaints"}. `keep` is a directory for their logs."""
    with processes.held(), Pacemakers(scenario, setup) as machines:
        try:
            return machines.run()
        finally:
            if keep:
                machines.save_logs(keep)


def work(task: Task) -> dict[str, Any]:
    """Runs one task in a worker process."""
    if "seed" in task:
        return {"trace": in_votesim(task["program"], task["scenario"], task["seed"])}
    with contextlib.suppress(PermissionError):  # the host's load must not affect the result
        os.setpriority(os.PRIO_PROCESS, 0, NICE)
    names, *others = task["furniture"]
    return on_daemons(task["scenario"], NodeSetup({int(nodeid): name for nodeid, name in names.items()}, *others), task["keep"])


class Runner:
    """Runs scenarios, and optionally caches the results in a directory."""

    def __init__(self, binaries: Binaries, directory: str | None):
        """Results that are already in `directory` are reused."""
        self.binaries = binaries
        self.directory = directory

    def _path(self, case: Case, name: str) -> str:
        return f"{self.directory}/{case.name}/{name}.json"

    def _run(self, wanted: list[tuple[Case, str, Task]], jobs: int) -> list[dict[str, Any] | None]:
        """The result of each task, new or cached; None for a task that failed."""
        found: dict[int, dict[str, Any] | None] = {}
        for number, (case, name, _) in enumerate(wanted):
            if self.directory and os.path.exists(self._path(case, name)):
                with open(self._path(case, name), encoding="utf-8") as file:
                    found[number] = json.load(file)
        pending = [number for number in range(len(wanted)) if number not in found]
        with Pool(jobs, MODULE) as pool:
            for index, result in pool.as_ended([wanted[number][2] for number in pending]):
                found[pending[index]] = result
                if self.directory and result:
                    self._save(self._path(*wanted[pending[index]][:2]), result)
        return [found[number] for number in range(len(wanted))]

    @staticmethod
    def _save(path: str, result: dict[str, Any]) -> None:
        os.makedirs(os.path.dirname(path), exist_ok=True)
        with open(path, "w", encoding="utf-8") as file:
            json.dump(result, file)

    def daemons(self, cases: list[Case], jobs: int, number: int) -> list[dict[str, Any] | None]:
        """Runs each case on real daemons. `number` is the attempt, 1 or 2."""
        return self._run([(case, f"daemons-{number}", {"scenario": case.scenario, "furniture": case.setup,
                                                       "keep": self.directory and f"{self.directory}/{case.name}/logs-{number}"}) for case in cases], jobs)

    def votesim(self, result: Result, seeds: int) -> bool:
        """Adds votesim runs until there are `seeds` and every row is matched, or until SEEDS_MAX. Returns False if a run failed."""
        case = result.case
        while len(result.votesim) < seeds or (result.differing_rows() and len(result.votesim) < SEEDS_MAX):
            seed = len(result.votesim) + 1
            [output] = self._run([(case, f"votesim-{seed}", {"program": self.binaries.votesim, "scenario": case.scenario, "seed": seed})], 1)
            if output is None:
                return False
            result.votesim.append(evaluate(case.scenario["steps"], case.setup.names, output["trace"]))
        return True


def find_binaries() -> Binaries:
    """The build that $VOTESIM names; otherwise builds this tree."""
    program = os.environ.get("VOTESIM")
    if program:
        return Binaries(os.path.abspath(program), os.path.dirname(os.path.abspath(program)))
    make("all", "build/sim/cib/tool_cib")
    return Binaries(os.path.join(ROOT, "votesim"), os.path.join(ROOT, "build"))


def versions() -> str:
    """The versions of corosync and Pacemaker."""
    outputs = [subprocess.run([program, option], capture_output=True, text=True, check=True).stdout for program, option in
               (("corosync", "-v"), ("/usr/sbin/pacemakerd", "--version"))]
    return f"corosync {outputs[0].split(chr(39))[1]}, {outputs[1].splitlines()[0]}"


def add_real_run(result: Result, output: dict[str, Any] | None) -> bool:
    """Adds a run on real daemons to the result. Returns False if that run failed."""
    if output:
        result.daemons.append(evaluate(result.case.scenario["steps"], result.case.setup.names, output["trace"]))
        result.complaints.extend(complaint["complaint"] for complaint in output["complaints"])
    return output is not None


def compare_all(options: argparse.Namespace, directory: str) -> tuple[list[Result], int]:
    """The results, and the number of cases that could not be run."""
    binaries = find_binaries()
    cases = [case for path in options.scenarios for case in read_all(path, directory, binaries, options.only)]
    runner, results = Runner(binaries, options.keep), []
    for case, output in zip(cases, runner.daemons(cases, options.jobs, 1)):
        result = Result(case, [], [], [])
        if add_real_run(result, output) and runner.votesim(result, options.seeds):
            results.append(result)
        else:
            print(f"{case.name}: {'votesim' if output else 'real daemons'} could not run it", file=sys.stderr)
    again = [result for result in results if result.differing_rows()]
    for result, output in zip(again, runner.daemons([result.case for result in again], options.jobs, 2)):
        add_real_run(result, output)
    return results, len(cases) - len(results)


def main() -> int:
    """Runs, compares and reports. Returns the exit status."""
    if sys.argv[1:] == ["--work"]:
        json.dump(work(json.load(sys.stdin)), sys.stdout)
        return 0
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("scenarios", nargs="+")
    parser.add_argument("--only", action="append", default=[])
    parser.add_argument("--seeds", type=int, default=SEEDS)
    parser.add_argument("-j", "--jobs", type=int, default=CLUSTERS)
    parser.add_argument("-o", "--output")
    parser.add_argument("--keep")
    options = parser.parse_args()
    reason = why_unavailable()
    if reason:
        print(reason, file=sys.stderr)
        return 2
    cleanup.clean()
    directory = processes.make_folder()
    os.chmod(directory, 0o755)
    try:
        results, failed = compare_all(options, directory)
    except InputError as error:
        print(error, file=sys.stderr)
        return 2
    finally:
        processes.remove_folder(directory)
    if options.output:
        steps = Path(options.output.removesuffix(".md") + "-steps.tsv")
        steps.write_text(render_steps(results), encoding="utf-8")
        Path(options.output).write_text(render_report(results, versions(), steps.name), encoding="utf-8")
    else:
        print(render_report(results, versions()), render_steps(results), sep="\n", end="")
    return 1 if failed or any(result.differing_rows() for result in results) else 0


if __name__ == "__main__":
    processes.end_in_order()
    sys.exit(main())
