"""A campaign of several files: each has a campaign of its own, in a directory of its own, and one report leads to all of them."""

from __future__ import annotations

import argparse
import copy
import itertools
import json
import os
import shlex
from collections import Counter
from html import escape
from typing import Any
from urllib.parse import quote

from kept import STATE, Kept
from output import ELSEWHERE, Output
from ranges import NO_END
from report import ERROR, UNKNOWN_OUTLOOK, fill, outlook, what_is_defect
from terminal import Refused, count, say


def folders(paths: list[str]) -> list[str]:
    """Their names: those of the files, with their folders where files of one name are among them."""
    names = [os.path.basename(path) for path in paths]
    often = Counter(names)
    taken: list[str] = []
    for path, name in zip(paths, names):
        if often[name] > 1:
            name = os.path.normpath(path).strip(os.sep).replace(os.sep, "-")
        taken.append(name if name not in taken else f"{name}-{len(taken) + 1}")
    return taken


def each(options: argparse.Namespace) -> list[argparse.Namespace]:
    """The campaign of each file: so many runs each, or the time in equal parts."""
    if os.path.exists(os.path.join(options.output, STATE)):
        raise Refused(f"{options.output} has the campaign of one file: {ELSEWHERE}")
    Output(options.output)  # refuses a foreign record before any run
    campaigns: list[argparse.Namespace] = []
    for path, folder in zip(options.inputs, folders(options.inputs)):
        if any(os.path.realpath(path) == os.path.realpath(other.input) for other in campaigns):
            raise Refused(f"{path} is given twice")
        if os.path.isfile(os.path.join(options.output, folder)):  # the input itself, with -o .
            folder += ".campaign"
        one = copy.copy(options)
        one.input, one.output, one.seconds = path, os.path.join(options.output, folder), options.seconds / len(options.inputs)
        campaigns.append(one)
    return campaigns


def summary(path: str, kept: Kept, status: int) -> dict[str, Any]:
    """Of one file, from its last report. One that was not reached before an error or a signal may have none."""
    report: dict[str, Any] = {"runs": 0, "findings": [], "expected_new_findings": 0}
    if name := kept.output.find("report", ".json"):
        with open(kept.output.path(name), encoding="utf-8") as file:
            report = json.load(file)
    return {
        "input": path,
        "folder": os.path.basename(kept.directory),
        "report": kept.output.find("report", ".html") or None,
        "complete": status != ERROR,
        "runs": report["runs"],
        "findings": len(report["findings"]),
        "defects": sum(found["defect"] for found in report["findings"]),
        "expected_new_findings": report["expected_new_findings"],
    }


def as_json(options: argparse.Namespace, version: str, campaigns: list[tuple[str, Kept]], statuses: list[int]) -> dict[str, Any]:
    """report.json"""
    rows = [summary(path, kept, status) for (path, kept), status in zip(campaigns, itertools.chain(statuses, itertools.repeat(ERROR)))]
    end = [f"--runs={options.runs}"] if options.runs != NO_END else [f"--for={options.seconds:.0f}s"]
    return {
        "votesim": version,
        "command": shlex.join([options.called, "campaign", *end, *options.searched, *options.inputs]),
        "complete": all(one["complete"] for one in rows),
        "runs": sum(one["runs"] for one in rows),
        "seconds": round(sum(kept.state.seconds for _, kept in campaigns), 1),
        "expected_new_findings": sum(one["expected_new_findings"] for one in rows),
        "campaigns": rows,
    }


def row(one: dict[str, Any]) -> str:
    numbers = "".join(f'<td class="number">{one[key]:,}</td>' for key in ("runs", "findings", "defects", "expected_new_findings"))
    name = f'<a href="{quote(os.fsencode(one["folder"]))}/{one["report"]}">{escape(one["input"])}</a>' if one["report"] else escape(one["input"])
    return f"<tr><td>{name}</td>{numbers}</tr>" if one["complete"] else f'<tr class="never"><td>{name} (incomplete)</td>{numbers}</tr>'


def incomplete(report: dict[str, Any]) -> str:
    return f"Incomplete: {', '.join(one['input'] for one in report['campaigns'] if not one['complete'])}."


def page(report: dict[str, Any]) -> str:
    found, defects = (sum(one[key] for one in report["campaigns"]) for key in ("findings", "defects"))
    heads = "".join(f'<th class="number">{name}</th>' for name in ("runs", "findings", "defects", "expected of as many runs again"))
    return fill({
        "title": f"Campaign: {len(report['campaigns'])} files",
        "command": escape(report["command"]),
        "summary": f"{count(report['runs'], 'run')} in {report['seconds']:,.0f} s: {count(found, 'finding')}, {what_is_defect(defects)}.",
        "incomplete": "" if report["complete"] else f'<p class="never">{escape(incomplete(report))}</p>',
        "outlook": outlook(found, report["expected_new_findings"]) if report["complete"] else UNKNOWN_OUTLOOK,
        "picture": "",
        "findings": f"<table><thead><tr><th>file</th>{heads}</tr></thead><tbody>{''.join(map(row, report['campaigns']))}</tbody></table>",
        "covered": "",
        "not-executed": "",
        "version": escape(report["votesim"]),
    })


def write(options: argparse.Namespace, version: str, campaigns: list[tuple[str, Kept]], statuses: list[int]) -> None:
    """The report that links to the others. `statuses` are of the campaigns that were reached."""
    report, output = as_json(options, version, campaigns, statuses), Output(options.output)
    output.add("report.json", json.dumps(report, indent=1) + "\n")
    html = output.add("report.html", page(report))
    output.commit()
    if not report["complete"]:
        say(f"\n{incomplete(report)}")
    say(f"\nAll {len(campaigns)} files: {output.path(html)}")
