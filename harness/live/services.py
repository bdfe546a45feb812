"""Do services go where votesim says? Plays scenarios with Pacemaker on real corosync and Pacemaker daemons, too, and compares.

usage: python3 -m harness.live.services SCENARIO... [--only NAME] [--seeds N] [-j CLUSTERS] [-o PAGE] [--keep DIR]

SCENARIO is a file or a folder: scenarios with `pacemaker: {cib: ...}`, as `votesim explore --cib --save` writes them, or
configurations for harness/conform/cibs.py. Compared after each step that gives the cluster time: where each resource runs, whether one ran
on more nodes than it may since the step before, and who was fenced.

Races differ in life: votesim plays N seeds (3), and up to 12 where none does as the daemons did; daemons then play once more. Each
outcome counts, and the page shows all of them. -j: so many clusters of daemons at a time (16). --keep: DIR gets the daemons' logs and what was played; what is
there is not played again. Daemons live in namespaces of their own, and all ends with this program. Needs root.

Exit status: 0; 1 when a step differs, or a story could not be played; 2 when a scenario is wrong, or there can be no such daemons here.
"""

import argparse
import contextlib
import json
import os
import subprocess
import sys
from typing import Any

from ..support import ROOT, make
from . import cleanup, processes
from .pacemakers import Furniture, Pacemakers, why_unavailable
from .pool import Pool
from .services_read import Builds, Mistake, Story, read_all, whole_name
from .services_report import Result, page, play_of

MODULE = "harness.live.services"
SEEDS, SEEDS_MAX = 3, 12
CLUSTERS = 16
NICE = -10
Task = dict[str, Any]


def in_votesim(program: str, scenario: dict[str, Any], seed: int) -> list[dict[str, Any]]:
    """The events of the trace that tell of steps, resources and power."""
    with processes.spawn([program, "run", "--programs", "-q", "--only", whole_name(scenario), "--seed", str(seed), "--trace-all",
                          "--trace", "-", scenario["path"]], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as run:
        assert run.stdout
        events = [json.loads(line) for line in run.stdout if line.startswith("{")]
    if run.returncode not in (0, 1):
        raise RuntimeError(f"{scenario['path']}: votesim has ended with status {run.returncode}")
    return [event for event in events if "resource" in event or "fenced" in event or event.get("event") in ("step_end", "power_lost")]


def on_daemons(scenario: dict[str, Any], furniture: Furniture, keep: str | None = None) -> dict[str, Any]:
    """{"trace": the same of real daemons, "complaints"}. `keep`: a folder for their logs."""
    with processes.held(), Pacemakers(scenario, furniture) as machines:
        try:
            return machines.play()
        finally:
            if keep:
                machines.keep_logs(keep)


def work(task: Task) -> dict[str, Any]:
    """One play, in a process of its own."""
    if "seed" in task:
        return {"trace": in_votesim(task["program"], task["scenario"], task["seed"])}
    with contextlib.suppress(PermissionError):  # how busy this machine is shall not matter
        os.setpriority(os.PRIO_PROCESS, 0, NICE)
    names, *others = task["furniture"]
    return on_daemons(task["scenario"], Furniture({int(nodeid): name for nodeid, name in names.items()}, *others), task["keep"])


class Plays:
    """Plays, and keeps what was played in a folder where that is wanted."""

    def __init__(self, builds: Builds, folder: str | None):
        """What is in the folder already is not played again."""
        self.builds = builds
        self.folder = folder

    def _path(self, story: Story, name: str) -> str:
        return f"{self.folder}/{story.name}/{name}.json"

    def _run(self, wanted: list[tuple[Story, str, Task]], jobs: int) -> list[dict[str, Any] | None]:
        """The result of each task, played or found; None for one that failed."""
        found: dict[int, dict[str, Any] | None] = {}
        for number, (story, name, _) in enumerate(wanted):
            if self.folder and os.path.exists(self._path(story, name)):
                with open(self._path(story, name), encoding="utf-8") as file:
                    found[number] = json.load(file)
        left = [number for number in range(len(wanted)) if number not in found]
        with Pool(jobs, MODULE) as pool:
            for index, result in pool.as_ended([wanted[number][2] for number in left]):
                found[left[index]] = result
                if self.folder and result:
                    self._keep(self._path(*wanted[left[index]][:2]), result)
        return [found[number] for number in range(len(wanted))]

    @staticmethod
    def _keep(path: str, result: dict[str, Any]) -> None:
        os.makedirs(os.path.dirname(path), exist_ok=True)
        with open(path, "w", encoding="utf-8") as file:
            json.dump(result, file)

    def daemons(self, stories: list[Story], jobs: int, number: int) -> list[dict[str, Any] | None]:
        """Each story on real daemons, for the first time or the second."""
        return self._run([(story, f"daemons-{number}", {"scenario": story.scenario, "furniture": story.furniture,
                                                        "keep": self.folder and f"{self.folder}/{story.name}/logs-{number}"}) for story in stories], jobs)

    def votesim(self, result: Result, seeds: int) -> bool:
        """Add what votesim does, until it has been seen to do as the daemons or has played often enough; False when it could not play."""
        story = result.story
        while len(result.votesim) < seeds or (result.differ() and len(result.votesim) < SEEDS_MAX):
            seed = len(result.votesim) + 1
            [played] = self._run([(story, f"votesim-{seed}", {"program": self.builds.votesim, "scenario": story.scenario, "seed": seed})], 1)
            if played is None:
                return False
            result.votesim.append(play_of(story.scenario["steps"], story.furniture.names, played["trace"]))
        return True


def find_builds() -> Builds:
    """votesim, built where the environment does not say VOTESIM, and what lies beside it."""
    program = os.environ.get("VOTESIM")
    if program:
        return Builds(os.path.abspath(program), os.path.dirname(os.path.abspath(program)))
    make("all", "build/sim/cib/tool_cib")
    return Builds(os.path.join(ROOT, "votesim"), os.path.join(ROOT, "build"))


def versions() -> str:
    """Of the daemons."""
    said = [subprocess.run([program, option], capture_output=True, text=True, check=True).stdout for program, option in
            (("corosync", "-v"), ("/usr/sbin/pacemakerd", "--version"))]
    return f"corosync {said[0].split(chr(39))[1]}, {said[1].splitlines()[0]}"


def add_real(result: Result, played: dict[str, Any] | None) -> bool:
    """Add what daemons did; False when they could not play."""
    if played:
        result.daemons.append(play_of(result.story.scenario["steps"], result.story.furniture.names, played["trace"]))
        result.complaints.extend(complaint["complaint"] for complaint in played["complaints"])
    return played is not None


def compare_all(options: argparse.Namespace, folder: str) -> tuple[list[Result], int]:
    """(What came of the stories, how many could not be played.)"""
    builds = find_builds()
    stories = [story for path in options.scenarios for story in read_all(path, folder, builds, options.only)]
    plays, results = Plays(builds, options.keep), []
    for story, played in zip(stories, plays.daemons(stories, options.jobs, 1)):
        result = Result(story, [], [], [])
        if add_real(result, played) and plays.votesim(result, options.seeds):
            results.append(result)
        else:
            print(f"{story.name}: {'votesim' if played else 'real daemons'} could not play it", file=sys.stderr)
    again = [result for result in results if result.differ()]
    for result, played in zip(again, plays.daemons([result.story for result in again], options.jobs, 2)):
        add_real(result, played)
    return results, len(stories) - len(results)


def main() -> int:
    """Play, compare and tell."""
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
    folder = processes.make_folder()
    os.chmod(folder, 0o755)
    try:
        results, failed = compare_all(options, folder)
    except Mistake as mistake:
        print(mistake, file=sys.stderr)
        return 2
    finally:
        processes.remove_folder(folder)
    text = page(results, versions())
    if options.output:
        with open(options.output, "w", encoding="utf-8") as file:
            file.write(text)
    else:
        print(text, end="")
    return 1 if failed or any(result.differ() for result in results) else 0


if __name__ == "__main__":
    processes.end_in_order()
    sys.exit(main())
