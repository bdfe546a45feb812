"""Reports which recordings the simulator reproduces, and how. `make test` checks every change against harness/conform/truth/status.txt.

usage: python3 -m harness.conform.truth.status [--update] [-k NAME] [--seconds N]
       python3 -m harness.conform.truth.status --new FILE.jsonl… [-k NAME] [--seconds N]     (new recordings from `make truth`)

exact      the default run reproduces it
explained  `votesim explain` finds an interleaving that reproduces it
open       none was found in time: either a real difference, or the search is too large
unsayable  the scenario language cannot express it

--update rewrites status.txt; without it, the differences from that file are printed.
--new classifies each new recording that matches no stored one. Exit status 1 if one is open, a step that always settled did not, or a
case has no new recording. Stored recordings are not changed: a different interleaving is no reason to replace one.
"""

import argparse
import collections
import concurrent.futures
import glob
import json
import os
import re
import subprocess
import sys
from collections.abc import Iterable

from . import to_scenario as truth
from harness.conform.live import compare
from harness.support import ROOT, make, votesim

KEPT = os.path.join(ROOT, "harness", "conform", "truth", "*.jsonl")
FILE = os.path.join(ROOT, "harness", "conform", "truth", "status.txt")
FOLDER = os.path.join(ROOT, "build", "truth")
ORDER = ["unsayable", "open", "explained", "exact"]


def recordings() -> dict[str, dict]:
    """Every recording of harness/conform/truth by its name; other outcomes of the same case are NAME.2, NAME.3, ... and say so themselves."""
    named: dict[str, dict] = {}
    for path in sorted(glob.glob(KEPT)):
        for recording in truth.read(path):
            name, number = recording["case"]["name"], 2
            while recording["case"]["name"] in named:
                recording["case"]["name"] = f"{name}.{number}"
                number += 1
            named[recording["case"]["name"]] = recording
    return named


def listed() -> dict[str, str]:
    """What the file says, by name."""
    if not os.path.exists(FILE):
        return {}
    with open(FILE, encoding="utf-8") as file:
        return {name: status for status, name in (line.split() for line in file if line.strip() and line[0] != "#")}


def plain_differences(recording: dict, program: str) -> list[str] | None:
    """Where the plain run differs from the recording; None when no scenario says it."""
    try:
        conversion = truth.write(recording, FOLDER)
    except truth.ConversionError:
        return None
    run = votesim(program, "run", "-q", "--trace-all", "--trace", "-", os.path.join(FOLDER, conversion.name + ".yaml"))
    if run.returncode == 2:
        return None
    assert run.returncode in (0, 1), f"{conversion.name}: exit status {run.returncode}: {run.stderr}"
    return truth.differences(conversion, truth.from_recording(conversion, recording["events"]), truth.from_trace(conversion, run.stdout)) + \
        truth.stored_differences(conversion, recording["events"], run.stdout) + refusal_differences(recording, run.stdout)


def refusals(lines: Iterable[str]) -> set[str]:
    """What corosync's parser says of files that it does not take, but for the number of the line, which is that of another file."""
    return {found[1] for line in lines if (found := re.search(r"parser error: \S+?:\d+: (.*)", line))}


def refusal_differences(recording: dict, trace: str) -> list[str]:
    """Does each daemon that a file ends say the same of it?"""
    theirs = refusals(line for event in recording["events"] for line in event.get("log", []))
    ours = refusals(json.loads(line)["refused"] for line in trace.splitlines() if '"refused":' in line)
    return [f"the real daemon's configuration errors are {sorted(theirs)}, the simulator's {sorted(ours)}"] if theirs and theirs != ours else []


def search(name: str, program: str, seconds: float) -> subprocess.CompletedProcess | None:
    """A search of `votesim explain`, exit status 0 or 1; None when it did not end in that time. The conversion must have been written."""
    base = os.path.join(FOLDER, name)
    try:
        run = votesim(program, "explain", base + ".yaml", "--recording", base + ".expected", timeout=seconds)
    except subprocess.TimeoutExpired:
        return None
    assert run.returncode in (0, 1), f"{name}: exit status {run.returncode}: {run.stderr}"
    return run


def explain(name: str, program: str, seconds: float) -> str | None:
    """What `votesim explain` says; None when it found nothing in that time. The conversion must have been written."""
    run = search(name, program, seconds)
    return run.stdout if run and run.stdout.startswith("explained: ") else None  # a recording may show a hazard or a defect


def status(recording: dict, program: str, seconds: float) -> str:
    """One of ORDER."""
    differences = plain_differences(recording, program)
    if differences is None:
        return "unsayable"
    if not differences:
        return "exact"
    return "open" if explain(recording["case"]["name"], program, seconds) is None else "explained"


def strangers(new: list[dict], kept: list[dict]) -> list[dict]:
    """Those of `new` that are as none of `kept` of their case, each under a name of its own."""
    found, count = [], collections.Counter()
    for recording in new:
        name = recording["case"]["name"]
        if any(other["case"] == recording["case"] and not compare.differences(other["events"], recording["events"]) for other in kept):
            continue
        count[name] += 1
        unique = name if count[name] == 1 else f"{name}-{count[name]}"
        found.append({**recording, "case": {**recording["case"], "name": unique}})
    return found


def tell_new(paths: list[str], options, program: str) -> int:
    """What classify these new recordings are; the exit status."""
    kept = [recording for path in sorted(glob.glob(KEPT)) for recording in truth.read(path)]
    new = [recording for path in paths for recording in truth.read(path) if options.only in recording["case"]["name"]]
    others = strangers(new, kept)
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        found = list(pool.map(lambda recording: status(recording, program, options.seconds), others))
    for recording, kind in zip(others, found):
        print(f"{kind:10} {recording['case']['name']}")
    same = [(recording["case"], recording["complaints"]) for recording in kept if "complaints" in recording]
    restless = [recording["case"]["name"] for recording in new if "complaints" in recording and (recording["case"], recording["complaints"]) not in same]
    for name in restless:
        print(f"unsettled  {name}: a step did not settle, or a call got no reply")
    names = {recording["case"]["name"] for recording in new}
    beside = {os.path.basename(path) for path in paths}
    absent = sorted({recording["case"]["name"] for path in glob.glob(KEPT) if os.path.basename(path) in beside for recording in truth.read(path)
                     if options.only in recording["case"]["name"]} - names)
    for name in absent:
        print(f"missing    {name}: it could not be recorded")
    print(f"{len(new)} recordings: {len(new) - len(others)} match stored ones; " + ", ".join(f"{found.count(kind)} {kind}" for kind in reversed(ORDER)))
    return 1 if restless or absent or "open" in found else 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--update", action="store_true")
    parser.add_argument("-k", "--only", default="")
    parser.add_argument("--seconds", type=float, default=10, help="time limit for each search")
    parser.add_argument("--new", nargs="+", metavar="FILE", help="classify these new recordings")
    options = parser.parse_args()
    program = os.environ.get("VOTESIM")
    if not program:
        make("all")
        program = os.path.join(ROOT, "votesim")
    if options.new:
        return tell_new(options.new, options, program)
    was, every = listed(), recordings()
    chosen = [name for name in every if options.only in name]
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        found = dict(zip(chosen, pool.map(lambda name: status(every[name], program, options.seconds), chosen)))
    for name in chosen:
        if was.get(name) != found[name]:
            print(f"{name}: {was.get(name, 'new')} -> {found[name]}")
    print(", ".join(f"{list(found.values()).count(kind)} {kind}" for kind in reversed(ORDER)))
    if options.update:
        now = {name: found.get(name, was.get(name, "open")) for name in every}
        with open(FILE, "w", encoding="utf-8") as file:
            file.write("# Written by python3 -m harness.conform.truth.status --update; see there.\n")
            file.writelines(f"{now[name]:10} {name}\n" for name in sorted(now))
    return 0


if __name__ == "__main__":
    sys.exit(main())
