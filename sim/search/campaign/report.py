"""The report of a campaign: report.html for people, report.json for programs, a scenario for each finding."""

from __future__ import annotations

import argparse
import json
import os
import re
import shlex
from html import escape
from typing import Any

from kept import Kept
from ranges import NO_END, range_name
from terminal import count, say

TEMPLATE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "report_page.html")
WIDTH, HEIGHT, MARGIN = 720, 220, 44  # of the picture
PASSED, FAILED, ERROR = 0, 1, 2
UNKNOWN_OUTLOOK = "That is not known until the campaign is complete."
PRINTED = 10  # findings, and ranges that were not executed


def new_in_as_many(findings: list[dict[str, Any]]) -> int:
    """How many findings as many runs again would add (Good and Toulmin): those seen once, less those seen twice, and so on."""
    return max(0, sum(1 if found["runs"] % 2 else -1 for found in findings if found["runs"] <= 4))  # more often: that varies much, and says little


def as_json(options: argparse.Namespace, version: str, kept: Kept, result: dict[str, Any], missing: list[tuple[int, int, str]], error: str) -> dict[str, Any]:
    """report.json"""
    runs = options.runs if missing and options.runs != NO_END else max([kept.runs(), 1, *(end for _, end, _ in missing)])
    again = [options.called, "campaign", f"--runs={runs}", *options.searched, *([options.input] if options.input else [])]
    return {
        "votesim": version,
        "input": options.input or None,
        "options": options.searched,
        "command": shlex.join(again),
        "complete": not missing and not error and result["runs"] > 0,
        "error": error or None,
        "runs": result["runs"],
        "seconds": round(kept.state.seconds, 1),
        "expected_new_findings": new_in_as_many(result["findings"]),
        "not_played": [{"run": first, "runs": end - first, "why": why} for first, end, why in missing],
        **{key: result[key] for key in ("events", "callbacks", "rules", "unshrunk") if key in result},
        "findings": result["findings"],
    }


def missing_runs(report: dict[str, Any]) -> list[str]:
    """A line for each stretch of runs that were not executed for the same reason."""
    stretches: list[tuple[int, int, str]] = []
    for entry in report["not_played"]:
        first, end, why = entry["run"], entry["run"] + entry["runs"], entry["why"]
        if stretches and stretches[-1][1:] == (first, why):
            first = stretches.pop()[0]
        stretches.append((first, end, why))
    return [f"{range_name(first, end)}: {why}" for first, end, why in stretches]


def conclusion(report: dict[str, Any]) -> str:
    """An incomplete campaign never says that nothing was found."""
    if report["complete"]:
        return outlook(len(report["findings"]), report["expected_new_findings"])
    missing = sum(entry["runs"] for entry in report["not_played"])
    reasons = [f"{count(missing, 'run')} not executed" if missing else "", report["error"]]
    return f"Incomplete: {'; '.join(filter(None, reasons)) or 'no run was executed'}."


def findings_count(report: dict[str, Any]) -> str:
    if report.get("unshrunk"):
        return f"findings not yet shrunk in {len(report['unshrunk']):,} of them"
    return count(len(report["findings"]), "finding")


# ---- report.html ----

def picture(runs: int, findings: list[dict[str, Any]]) -> str:
    """How many findings there were after how many runs."""
    width, height = WIDTH - 2 * MARGIN, HEIGHT - 2 * MARGIN
    points = [f"M{MARGIN},{HEIGHT - MARGIN}"]
    for number, run in enumerate(sorted(found["earliest_run"] for found in findings), 1):
        points.append(f"H{MARGIN + width * min(1, run / max(runs, 1)):.1f}V{HEIGHT - MARGIN - height * number / len(findings):.1f}")
    points.append(f"H{WIDTH - MARGIN}")
    return (f'<svg viewBox="0 0 {WIDTH} {HEIGHT}" role="img" aria-label="Findings by the number of runs">'
            f'<path d="M{MARGIN},{MARGIN}V{HEIGHT - MARGIN}H{WIDTH - MARGIN}"/><path class="found" d="{"".join(points)}"/>'
            f'<text x="{MARGIN - 8}" y="{MARGIN + 4}" text-anchor="end">{len(findings):,}</text>'
            f'<text x="{MARGIN - 8}" y="{HEIGHT - MARGIN + 4}" text-anchor="end">0</text>'
            f'<text x="{WIDTH - MARGIN}" y="{HEIGHT - MARGIN + 20}" text-anchor="end">{runs:,} runs</text>'
            f'<text x="{MARGIN}" y="{MARGIN - 14}">findings</text></svg>')


def outlook(found: int, expected: int) -> str:
    if not found:
        return "Nothing was found."
    if not expected:
        return "As many runs again would hardly bring anything new."
    return f"As many runs again would bring about {count(expected, 'new finding')}."


def finding(number: int, found: dict[str, Any], files: dict[str, str]) -> str:
    lines = [f'<li id="{escape(found["name"])}" class="{"bad" if found["defect"] else "known"}"><h3>{number}. {escape(found["title"])}</h3>']
    features = f"with {escape(found['features'])}; " if found["features"] else ""
    small = f"; shown by {count(found['nodes'], 'node')} and {count(found['steps'], 'step')}" if "nodes" in found and "steps" in found else ""
    lines.append(f'<p class="soft">{features}{count(found["runs"], "run")}{small}</p>')
    lines.append(f'<p class="came">{escape(found["came"])}</p><pre>{escape(found["command"])}</pre>')
    if found["scenario"]:
        lines.append(f"<details><summary>The scenario: {escape(files[found['name']])}</summary><pre>{escape(found['scenario'])}</pre></details>")
    return "".join(lines) + "</li>"


def covered(report: dict[str, Any]) -> str:
    if "rules" not in report:
        return ""
    rows = "".join(f'<tr{"" if rule["tested"] else " class=never"}><td>{escape(rule["id"])}</td><td>{escape(rule["says"])}</td>'
                   f'<td class="number">{format(rule["tested"], ",") if rule["tested"] else "never"}</td></tr>' for rule in report["rules"])
    tested = sum(rule["tested"] > 0 for rule in report["rules"])
    return (f'<section><h2>What was covered</h2><p>{report["events"]:,} events and {report["callbacks"]:,} callbacks were checked. '
            f'{tested} of {len(report["rules"])} rules were exercised.</p><details><summary>How often each rule was</summary>'
            f'<table><thead><tr><th>rule</th><th>what it says</th><th class="number">tests</th></tr></thead><tbody>{rows}</tbody></table></details></section>')


def not_executed(lines: list[str]) -> str:
    if not lines:
        return ""
    items = "".join(f"<li>{escape(line)}</li>" for line in lines)
    return f"<section><h2>Not executed</h2><ul>{items}</ul><p>The same command retries them.</p></section>"


def findings_list(report: dict[str, Any]) -> str:
    if report.get("unshrunk"):
        commands = "".join(f"<pre>{escape(command)}</pre>" for command in report["unshrunk"])
        return f"<p>These runs have findings. The campaign shrinks them when it is resumed.</p>{commands}"
    if not report["findings"]:
        return "<p>None.</p>" if report["complete"] else "<p>None in the runs that were executed.</p>"
    return f"<ol>{''.join(finding(number, entry, report['files']) for number, entry in enumerate(report['findings'], 1))}</ol>"


def what_is_defect(defects: int) -> str:
    return f"{defects or 'none'} of them {'defects' if defects > 1 else 'a defect'}"


def fill(parts: dict[str, str]) -> str:
    """The template with these parts."""
    with open(TEMPLATE, encoding="utf-8") as file:
        return re.sub(r"<!--campaign-([a-z-]+)-->", lambda match: parts[match[1]], file.read())


def page(report: dict[str, Any]) -> str:
    found = report["findings"]
    defects = "" if report.get("unshrunk") else f", {what_is_defect(sum(entry['defect'] for entry in found))}"
    what = os.path.basename(report["input"]) if report["input"] else "random clusters"
    return fill({
        "title": escape(f"Campaign: {what}"),
        "command": escape(report["command"]),
        "summary": f"{count(report['runs'], 'run')} in {report['seconds']:,.0f} s: {findings_count(report)}{defects}.",
        "incomplete": "" if report["complete"] else f'<p class="never">{escape(conclusion(report))}</p>',
        "outlook": conclusion(report) if report["complete"] else UNKNOWN_OUTLOOK,
        "picture": picture(report["runs"], found) if found else "",
        "findings": findings_list(report),
        "covered": covered(report),
        "not-executed": not_executed(missing_runs(report)),
        "version": escape(report["votesim"]),
    })


# ---- all of it ----

def print_some(heading: str, lines: list[str]) -> None:
    if lines:
        more = [f"and {len(lines) - PRINTED:,} more, which are in the report"] if len(lines) > PRINTED else []
        say("\n   ".join([f"\n{heading}:", *lines[:PRINTED], *more]))


def print_summary(report: dict[str, Any], prefix: str, path: str) -> None:
    say(f"{prefix}{count(report['runs'], 'run')}, {findings_count(report)}. {conclusion(report)}")
    print_some("Not executed (the same command retries them)", missing_runs(report))
    print_some("Runs with findings", report.get("unshrunk", []))
    for number, entry in enumerate(report["findings"][:PRINTED], 1):
        features = f"with {entry['features']}; " if entry["features"] else ""
        say(f"\n{number}. {entry['title']}\n   {features}{count(entry['runs'], 'run')}; {entry['command']}")
    if len(report["findings"]) > PRINTED:
        say(f"\n{len(report['findings']) - PRINTED} more are in the report.")
    say(f"\n{path}")


def write(options: argparse.Namespace, version: str, kept: Kept, result: dict[str, Any], missing: list[tuple[int, int, str]], error: str) -> int:
    """Writes the files and prints a summary. The exit status."""
    report, output = as_json(options, version, kept, result, missing, error), kept.output
    report["files"] = {entry["name"]: output.add(f"findings/{entry['name']}.yaml", entry["scenario"]) for entry in report["findings"] if entry["scenario"]}
    output.add("report.json", json.dumps(report, indent=1) + "\n")
    html = output.add("report.html", page(report))
    os.makedirs(output.path("findings"), exist_ok=True)
    output.commit(keeps_older=bool(error))
    print_summary(report, f"{options.input}: " if len(options.inputs) > 1 else "", output.path(html))
    if not report["complete"]:
        return ERROR
    return FAILED if any(entry["defect"] for entry in report["findings"]) else PASSED
