"""A campaign of several files: each file gets a separate campaign and directory, and one report links to all of them."""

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

from progress import STATE, Progress
from output import OUTPUT_HINT, Output
from ranges import UNLIMITED_RUNS
from report import ERROR, UNKNOWN_OUTLOOK, fill_template, outlook, defect_count
from terminal import CampaignError, count, print_line


def directory_names(paths: list[str]) -> list[str]:
    """Each directory is named after its file, or after the whole path if file names collide."""
    names = [os.path.basename(path) for path in paths]
    occurrences = Counter(names)
    chosen: list[str] = []
    for path, name in zip(paths, names):
        if occurrences[name] > 1:
            name = os.path.normpath(path).strip(os.sep).replace(os.sep, "-")
        chosen.append(name if name not in chosen else f"{name}-{len(chosen) + 1}")
    return chosen


def options_by_file(options: argparse.Namespace) -> list[argparse.Namespace]:
    """Each file gets the full number of runs, or an equal share of the time."""
    if os.path.exists(os.path.join(options.output, STATE)):
        raise CampaignError(f"{options.output} contains the campaign of a single file: {OUTPUT_HINT}")
    Output(options.output)  # fails on a foreign campaign-files.json before any run
    campaigns: list[argparse.Namespace] = []
    for path, directory in zip(options.inputs, directory_names(options.inputs)):
        if any(os.path.realpath(path) == os.path.realpath(other.input) for other in campaigns):
            raise CampaignError(f"{path} is given twice")
        if os.path.isfile(os.path.join(options.output, directory)):  # the input itself, with -o .
            directory += ".campaign"
        entry = copy.copy(options)
        entry.input, entry.output, entry.seconds = path, os.path.join(options.output, directory), options.seconds / len(options.inputs)
        entry.coverage = options.coverage and os.path.join(options.coverage, directory)
        campaigns.append(entry)
    return campaigns


def summary(path: str, progress: Progress, status: int) -> dict[str, Any]:
    """Summarizes one file from its latest report. It may have none if an error or a signal came first."""
    report: dict[str, Any] = {"runs": 0, "findings": [], "expected_new_findings": 0}
    if name := progress.output.find("report", ".json"):
        with open(progress.output.path(name), encoding="utf-8") as file:
            report = json.load(file)
    return {
        "input": path,
        "folder": os.path.basename(progress.directory),
        "report": progress.output.find("report", ".html") or None,
        "complete": status != ERROR,
        "runs": report["runs"],
        "findings": len(report["findings"]),
        "defects": sum(found["defect"] for found in report["findings"]),
        "expected_new_findings": report["expected_new_findings"],
    }


def as_json(options: argparse.Namespace, version: str, campaigns: list[tuple[str, Progress]], statuses: list[int]) -> dict[str, Any]:
    """report.json"""
    rows = [summary(path, progress, status) for (path, progress), status in zip(campaigns, itertools.chain(statuses, itertools.repeat(ERROR)))]
    end = [f"--runs={options.runs}"] if options.runs != UNLIMITED_RUNS else [f"--for={options.seconds:.0f}s"]
    return {
        "votesim": version,
        "command": shlex.join([options.called, "campaign", *end, *options.swarm_arguments, *options.inputs]),
        "complete": all(entry["complete"] for entry in rows),
        "runs": sum(entry["runs"] for entry in rows),
        "seconds": round(sum(progress.state.seconds for _, progress in campaigns), 1),
        "expected_new_findings": sum(entry["expected_new_findings"] for entry in rows),
        "campaigns": rows,
    }


def row(entry: dict[str, Any]) -> str:
    numbers = "".join(f'<td class="number">{entry[key]:,}</td>' for key in ("runs", "findings", "defects", "expected_new_findings"))
    name = f'<a href="{quote(os.fsencode(entry["folder"]))}/{entry["report"]}">{escape(entry["input"])}</a>' if entry["report"] else escape(entry["input"])
    return f"<tr><td>{name}</td>{numbers}</tr>" if entry["complete"] else f'<tr class="never"><td>{name} (incomplete)</td>{numbers}</tr>'


def incomplete(report: dict[str, Any]) -> str:
    return f"Incomplete: {', '.join(entry['input'] for entry in report['campaigns'] if not entry['complete'])}."


def report_html(report: dict[str, Any]) -> str:
    found, defects = (sum(entry[key] for entry in report["campaigns"]) for key in ("findings", "defects"))
    headings = "".join(f'<th class="number">{name}</th>' for name in ("runs", "findings", "defects", "expected new findings"))
    return fill_template({
        "title": f"Campaign: {len(report['campaigns'])} files",
        "command": escape(report["command"]),
        "summary": f"{count(report['runs'], 'run')} in {report['seconds']:,.0f} s: {count(found, 'finding')}, {defect_count(defects)}.",
        "incomplete": "" if report["complete"] else f'<p class="never">{escape(incomplete(report))}</p>',
        "outlook": outlook(found, report["expected_new_findings"]) if report["complete"] else UNKNOWN_OUTLOOK,
        "chart": "",
        "findings": f"<table><thead><tr><th>file</th>{headings}</tr></thead><tbody>{''.join(map(row, report['campaigns']))}</tbody></table>",
        "covered": "",
        "not-executed": "",
        "version": escape(report["votesim"]),
    })


def write(options: argparse.Namespace, version: str, campaigns: list[tuple[str, Progress]], statuses: list[int]) -> None:
    """Writes the report that links to the others. `statuses` covers only the campaigns that were started."""
    report, output = as_json(options, version, campaigns, statuses), Output(options.output)
    output.add("report.json", json.dumps(report, indent=1) + "\n")
    html = output.add("report.html", report_html(report))
    output.commit()
    if not report["complete"]:
        print_line(f"\n{incomplete(report)}")
    print_line(f"\nAll {len(campaigns)} files: {output.path(html)}")
