"""Archives a release's scenario library, recordings made with it, and its results for both.

usage: python3 -m harness.tests.data.recordings.releases NAME TREE

TREE is a built checkout of the release. The archive is harness/tests/data/recordings/NAME.tar.xz; test_releases.py checks every later
version against it. Needs root, corosync, corosync-qdevice, corosync-qnetd and Pacemaker.
"""

import argparse
import io
import json
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from harness.support import ROOT

STORED = Path(ROOT, "harness", "tests", "data", "recordings")
SOURCES = STORED / "sources"
# Their transport was udpu, and warnings and undeclared hazards did not fail their runs.
VERSION_1 = "bf28378 74fcaf2 da89496 692dd24e aa79283a e726a623 c94c8844 10145622 92b5726b d547289c 6bca8881".split()
VERDICT_KINDS = {"breach", "expectation", "finding", "hazard"}
# Scenarios of the release's library that are recorded with `--programs`.
WITH_PROGRAMS = ["programs/clients.yaml", "pacemaker/two-nodes.yaml", "pacemaker/watchdog.yaml",
                 f"{ROOT}/harness/tests/data/anything/server.yaml"]
# Scenarios whose first run is recorded with `--real`.
WITH_REAL_DAEMONS = ["clients/slow.yaml", "errors/daemon-crashed.yaml", "errors/log-lines.yaml", "features/last-man-standing.yaml",
                     "hazards/defect-two-reloads-abort.yaml", "partitions/pause-and-crash-of-another.yaml",
                     "qdevice/served-node-lost.yaml", "qdevice/stale-poll.yaml", "reload/atb-growth.yaml"]
# Scenarios of the sources that are also recorded with a seed, with real daemons, and in running time.
EXTRA_RECORDINGS = {
    "seed": (["--seed", "7"], ["stop-under-a-client", "crash-and-boot", "partition-and-link", "lossy-network", "qnetd-partition"]),
    "real": (["--real"], ["stop-under-a-client", "crash-and-boot", "timed-steps", "qnetd-server-faults", "rolling-restart",
                          "failing-output", "pacemaker-stop-and-fence"]),
    "running": (["--time", "running"], ["stop-under-a-client"]),
}
# Added to the scenario in a recording, these make the simulated cluster's timing differ from the recorded one.
TIMINGS = {
    "recorded": {},
    "slower": {"totem": "{token: 9s, join: 900ms, merge: 3s}", "network": "{latency: 2ms}"},
    "faster": {"totem": "{token: 400ms, token_coefficient: 0, join: 30ms, merge: 30ms}", "network": "{latency: 20us}"},
}

Verdict = dict[str, Any]


def verdicts(report: str) -> dict[str, Verdict]:
    """For each run in the output of `run --json`: whether it failed, and which rules and expectations it violated."""
    found = {}
    for run in json.loads(report)["runs"]:
        name = f"{run['path']}: {run['scenario']}" + (f" [{run['variant']}]" if run["variant"] else "")
        broken = {f"{each['kind']} {each.get('rule') or 'in line ' + str(each['line'])}"
                  for each in run["verdicts"] if each["kind"] in VERDICT_KINDS}
        found[name] = {"failed": run["failed"], "stuck": run["stuck"] is not None, "broken": sorted(broken)}
    return found


def recorded_events(trace: str, real: bool) -> list[dict[str, Any]]:
    """The lines of a trace that come from a recording: what programs did, and with real daemons what their clients saw."""
    keys = {"program", "resource", "fenced"} | ({"callback", "reply", "refused"} if real else set())
    return [event for event in map(json.loads, trace.splitlines()) if keys & event.keys()]


def split_at_scenario(recording: bytes) -> tuple[bytes, bytes, bytes]:
    """What precedes the line `scenario SIZE`, the scenario, and what follows it."""
    head = re.search(rb"^scenario (\d+)\n", recording, re.MULTILINE)
    assert head
    end = head.end() + int(head[1])
    return recording[:head.start()], recording[head.end():end], recording[end:]


def joined(before: bytes, scenario: bytes, after: bytes) -> bytes:
    return before + b"scenario %d\n" % len(scenario) + scenario + after


def with_timing(recording: bytes, timing: dict[str, str]) -> bytes:
    """Adds timing keys to a recording's scenario. They go at the end, so that line numbers do not change."""
    before, scenario, after = split_at_scenario(recording)
    if b"\nsetting " in recording:  # the daemons' settings are checked against `totem`
        timing = {key: value for key, value in timing.items() if key != "totem"}
    for key, value in timing.items():
        if not re.search(rb"^%s:|corosync_conf:" % key.encode(), scenario, re.MULTILINE):
            scenario += f"{key}: {value}\n".encode()
    return joined(before, scenario, after)


def scenario_names(path: Path) -> list[str]:
    return re.findall(r"^scenario: (\S+)", path.read_text(encoding="utf-8"), re.MULTILINE) if path.exists() else []


def first_run(votesim: Path, path: Path) -> str:
    done = subprocess.run([str(votesim), "run", "-q", "--json", "-", str(path)], capture_output=True, text=True, check=False)
    return next(iter(verdicts(done.stdout))).split(": ", 1)[1]


def commands(tree: Path) -> Iterator[tuple[str, list[str]]]:
    """The name of each recording, and the arguments that make it."""
    library = tree / "scenarios"
    for path in [*sorted(SOURCES.glob("*.yaml")), *(library / name for name in WITH_PROGRAMS)]:
        for name in scenario_names(path):
            run = ["run", "--programs", str(path), "--only", name]
            yield name, run
            yield from ((f"{name}-{suffix}", run + options) for suffix, (options, names) in EXTRA_RECORDINGS.items() if name in names)
    for path in (library / name for name in WITH_REAL_DAEMONS):
        if path.exists():
            yield f"{path.stem}-real", ["run", "--real", str(path), "--only", first_run(tree / "votesim", path)]
    run = ["exec", str(SOURCES / "exec" / "faults.yaml"), "--node", "3"]
    program = ["--", "sh", "watch.sh"]
    yield "exec", run + program
    yield "exec-with-step", [*run, "--step", "2", *program]


def record(votesim: Path, arguments: list[str], directory: Path) -> tuple[bytes, dict[str, Any]] | None:
    """The recording and the release's result for it; None if the release lacks an option or a key that this needs, or cannot replay it."""
    recording, trace = directory / "recording", directory / "trace"
    shutil.copy(SOURCES / "watch.sh", directory)  # a recording has the command of exec, which must not name this checkout
    done = subprocess.run([str(votesim), arguments[0], "--record", str(recording), *arguments[1:]], cwd=directory,
                          capture_output=True, text=True, errors="replace", check=False)
    if done.returncode == 2:
        print(f"  skipped: {done.stderr.splitlines()[0]}", file=sys.stderr)
        return None
    before, scenario, after = split_at_scenario(recording.read_bytes())
    recording.write_bytes(joined(before, scenario.replace(bytes(directory), b"."), after))  # exec stores its working directory
    replay = subprocess.run([str(votesim), "run", "-q", "--json", "-", "--trace", str(trace), recording.name], cwd=directory,
                            capture_output=True, text=True, check=False)
    if replay.returncode == 2:
        print(f"  skipped: {replay.stderr.splitlines()[0]}", file=sys.stderr)
        return None
    [verdict] = verdicts(replay.stdout).values()
    if replay.returncode != done.returncode:
        sys.exit(f"the run ended with {done.returncode}, and the release's own replay with {replay.returncode}")
    events = recorded_events(trace.read_text(encoding="utf-8"), "--real" in arguments)
    return recording.read_bytes(), {"verdict": verdict, "real": "--real" in arguments, "events": events}


def collect(tree: Path) -> dict[str, bytes]:
    """The files of the archive, by name."""
    votesim = tree / "votesim"
    files = {str(path.relative_to(tree)): path.read_bytes() for path in (tree / "scenarios").rglob("*")
             if path.is_file() and path.suffix not in (".md", ".json")}
    library = subprocess.run([str(votesim), "run", "-q", "--json", "-", "--skip-tag", "programs", "scenarios"], cwd=tree,
                             capture_output=True, text=True, check=True)
    results: dict[str, Any] = {"scenarios": verdicts(library.stdout), "recordings": {}}
    for name, arguments in commands(tree):
        print(name, file=sys.stderr)
        with tempfile.TemporaryDirectory() as directory:
            if result := record(votesim, arguments, Path(directory)):
                files[f"recordings/{name}.recording"], results["recordings"][name] = result
    return files | {"results.json": json.dumps(results).encode()}


def write_archive(path: Path, files: dict[str, bytes]) -> None:
    with tarfile.open(path, "w:xz") as archive:
        for name, data in sorted(files.items()):
            member = tarfile.TarInfo(name)
            member.size = len(data)
            archive.addfile(member, io.BytesIO(data))


def read_archive(path: Path) -> dict[str, bytes]:
    with tarfile.open(path) as archive:
        return {member.name: file.read() for member in archive if (file := archive.extractfile(member))}


def unpack(path: Path, directory: Path) -> None:
    for name, data in read_archive(path).items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_bytes(data)


def corrected_results() -> set[tuple[str, str, str]]:
    """The runs of corrected.yaml, as (release, source, name)."""
    rows = yaml.safe_load((STORED / "corrected.yaml").read_text(encoding="utf-8"))
    return {(release, row["source"], name) for row in rows for release in row["releases"] for name in row["names"]}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("name")
    parser.add_argument("tree", type=Path)
    options = parser.parse_args()
    write_archive(STORED / f"{options.name}.tar.xz", collect(options.tree.resolve()))


if __name__ == "__main__":
    main()
