"""The report of a campaign: report.html, report.json, and a scenario for each finding."""

from __future__ import annotations

import argparse
import json
import os
import re
import shlex
from html import escape
from typing import Any

from progress import Progress
from ranges import UNLIMITED_RUNS, range_name
from terminal import count, print_line

TEMPLATE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "report_page.html")
WIDTH, HEIGHT, MARGIN = 720, 220, 44  # of the chart
PASSED, FAILED, ERROR = 0, 1, 2
UNKNOWN_OUTLOOK = "Unknown until the campaign is complete."
PRINTED = 10  # findings, and ranges that were not executed


def expected_new_findings(findings: list[dict[str, Any]]) -> int:
    """Estimates the new findings in as many runs again (Good and Toulmin): those seen once, minus those seen twice, and so on."""
    return max(0, sum(1 if entry["runs"] % 2 else -1 for entry in findings if entry["runs"] <= 4))  # higher terms only add noise


def as_json(options: argparse.Namespace, version: str, progress: Progress, result: dict[str, Any], missing: list[tuple[int, int, str]],
            error: str) -> dict[str, Any]:
    """report.json"""
    runs = options.runs if missing and options.runs != UNLIMITED_RUNS else max([progress.runs(), 1, *(end for _, end, _ in missing)])
    command = [options.called, "campaign", f"--runs={runs}", *options.swarm_arguments, *([options.input] if options.input else [])]
    return {
        "votesim": version,
        "input": options.input or None,
        "options": options.swarm_arguments,
        "command": shlex.join(command),
        "complete": not missing and not error and result["runs"] > 0,
        "error": error or None,
        "runs": result["runs"],
        "seconds": round(progress.state.seconds, 1),
        "expected_new_findings": expected_new_findings(result["findings"]),
        "not_played": [{"run": first, "runs": end - first, "why": why} for first, end, why in missing],
        **{key: result[key] for key in ("events", "callbacks", "rules", "sometimes", "faults", "unshrunk") if key in result},
        **({"warnings": result["warnings"]} if result.get("warnings") else {}),
        "findings": result["findings"],
    }


def missing_runs(report: dict[str, Any]) -> list[str]:
    """A line for each range of runs that were not executed for the same reason."""
    ranges: list[tuple[int, int, str]] = []
    for entry in report["not_played"]:
        first, end, why = entry["run"], entry["run"] + entry["runs"], entry["why"]
        if ranges and ranges[-1][1:] == (first, why):
            first = ranges.pop()[0]
        ranges.append((first, end, why))
    return [f"{range_name(first, end)}: {why}" for first, end, why in ranges]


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

def chart(runs: int, findings: list[dict[str, Any]]) -> str:
    """An SVG chart of findings over runs."""
    width, height = WIDTH - 2 * MARGIN, HEIGHT - 2 * MARGIN
    points = [f"M{MARGIN},{HEIGHT - MARGIN}"]
    for number, run in enumerate(sorted(entry["earliest_run"] for entry in findings), 1):
        points.append(f"H{MARGIN + width * min(1, run / max(runs, 1)):.1f}V{HEIGHT - MARGIN - height * number / len(findings):.1f}")
    points.append(f"H{WIDTH - MARGIN}")
    return (f'<svg viewBox="0 0 {WIDTH} {HEIGHT}" role="img" aria-label="Findings by the number of runs">'
            f'<path d="M{MARGIN},{MARGIN}V{HEIGHT - MARGIN}H{WIDTH - MARGIN}"/><path class="found" d="{"".join(points)}"/>'
            f'<text x="{MARGIN - 8}" y="{MARGIN + 4}" text-anchor="end">{len(findings):,}</text>'
            f'<text x="{MARGIN - 8}" y="{HEIGHT - MARGIN + 4}" text-anchor="end">0</text>'
            f'<text x="{WIDTH - MARGIN}" y="{HEIGHT - MARGIN + 20}" text-anchor="end">{runs:,} runs</text>'
            f'<text x="{MARGIN}" y="{MARGIN - 14}">findings</text></svg>')


def outlook(findings: int, expected: int) -> str:
    if not findings:
        return "Nothing was found."
    if not expected:
        return "Doubling the runs is unlikely to find anything new."
    return f"Doubling the runs would yield about {count(expected, 'new finding')}."


def finding_html(number: int, entry: dict[str, Any], files: dict[str, str]) -> str:
    lines = [f'<li id="{escape(entry["name"])}" class="{"bad" if entry["defect"] else "known"}"><h3>{number}. {escape(entry["title"])}</h3>']
    features = f"with {escape(entry['features'])}; " if entry["features"] else ""
    size = f"; reproduced with {count(entry['nodes'], 'node')} and {count(entry['steps'], 'step')}" if "nodes" in entry and "steps" in entry else ""
    lines.append(f'<p class="soft">{features}{count(entry["runs"], "run")}{size}</p>')
    lines.append(f'<p class="came">{escape(entry["came"])}</p><pre>{escape(entry["command"])}</pre>')
    if entry["scenario"]:
        lines.append(f"<details><summary>Scenario: {escape(files[entry['name']])}</summary><pre>{escape(entry['scenario'])}</pre></details>")
    return "".join(lines) + "</li>"


def coverage_html(report: dict[str, Any]) -> str:
    if "rules" not in report:
        return ""
    rows = "".join(f'<tr{"" if rule["tested"] else " class=never"}><td>{escape(rule["id"])}</td><td>{escape(rule["says"])}</td>'
                   f'<td class="number">{format(rule["tested"], ",") if rule["tested"] else "never"}</td></tr>' for rule in report["rules"])
    tested = sum(rule["tested"] > 0 for rule in report["rules"])
    return (f'<section><h2>Coverage</h2><p>{report["events"]:,} events and {report["callbacks"]:,} callbacks were checked. '
            f'{tested} of {len(report["rules"])} rules were exercised.</p><details><summary>How often each rule was exercised</summary>'
            f'<table><thead><tr><th>rule</th><th>description</th><th class="number">checks</th></tr></thead><tbody>{rows}</tbody></table></details></section>')


def not_executed_html(lines: list[str]) -> str:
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
    return f"<ol>{''.join(finding_html(number, entry, report['files']) for number, entry in enumerate(report['findings'], 1))}</ol>"


def defect_count(defects: int) -> str:
    return f"{defects or 'none'} of them {'defects' if defects > 1 else 'a defect'}"


def fill_template(parts: dict[str, str]) -> str:
    with open(TEMPLATE, encoding="utf-8") as file:
        return re.sub(r"<!--campaign-([a-z-]+)-->", lambda match: parts[match[1]], file.read())


def sometimes_lines(report: dict[str, Any]) -> list[str]:
    return [f"sometimes: {entry['condition']}: {'true' if entry['runs'] else 'NEVER REACHED, true'} in {entry['runs']:,} of {count(report['runs'], 'run')}"
            for entry in report.get("sometimes", [])]


def fault_lines(report: dict[str, Any]) -> list[str]:
    """As in the output of votesim swarm."""
    faults = report.get("faults", [])
    tried = ", ".join(f"{entry['kind']} {entry['runs']:,}" for entry in faults if entry["runs"])
    reasons = dict.fromkeys(entry["not_tried"] for entry in faults if entry["not_tried"])
    kinds = {reason: ", ".join(entry["kind"] for entry in faults if entry["not_tried"] == reason) for reason in reasons}
    return [f"runs with each fault: {tried}", *(f"not tried: {kinds[reason]} ({reason})" for reason in reasons)] if faults else []


def report_html(report: dict[str, Any]) -> str:
    findings = report["findings"]
    defects = "" if report.get("unshrunk") else f", {defect_count(sum(entry['defect'] for entry in findings))}"
    subject = os.path.basename(report["input"]) if report["input"] else "random clusters"
    return fill_template({
        "title": escape(f"Campaign: {subject}"),
        "command": escape(report["command"]),
        "summary": f"{count(report['runs'], 'run')} in {report['seconds']:,.0f} s: {findings_count(report)}{defects}.",
        "incomplete": "" if report["complete"] else f'<p class="never">{escape(conclusion(report))}</p>',
        "outlook": conclusion(report) if report["complete"] else UNKNOWN_OUTLOOK,
        "chart": chart(report["runs"], findings) if findings else "",
        "findings": findings_list(report) + "".join(f'<p class="soft">{escape(line)}</p>' for line in report.get("warnings", [])),
        "covered": "".join(f"<p>{escape(line)}</p>" for line in sometimes_lines(report) + fault_lines(report)) + coverage_html(report),
        "not-executed": not_executed_html(missing_runs(report)),
        "version": escape(report["votesim"]),
    })


# ---- output ----

def print_some(heading: str, lines: list[str]) -> None:
    if lines:
        more = [f"and {len(lines) - PRINTED:,} more, which are in the report"] if len(lines) > PRINTED else []
        print_line("\n   ".join([f"\n{heading}:", *lines[:PRINTED], *more]))


def print_summary(report: dict[str, Any], prefix: str, path: str) -> None:
    print_line(f"{prefix}{count(report['runs'], 'run')}, {findings_count(report)}. {conclusion(report)}")
    for line in sometimes_lines(report) + fault_lines(report):
        print_line(line)
    print_some("Not executed (the same command retries them)", missing_runs(report))
    print_some("Warnings", report.get("warnings", []))
    print_some("Runs with findings", report.get("unshrunk", []))
    for number, entry in enumerate(report["findings"][:PRINTED], 1):
        features = f"with {entry['features']}; " if entry["features"] else ""
        print_line(f"\n{number}. {entry['title']}\n   {features}{count(entry['runs'], 'run')}; {entry['command']}")
        if entry.get("id"):
            print_line(f"   {'accepted by' if entry['known'] else 'to accept it:'} --known {entry['id']}")
    if len(report["findings"]) > PRINTED:
        print_line(f"\n{len(report['findings']) - PRINTED} more are in the report.")
    print_line(f"\n{path}")


def write(options: argparse.Namespace, version: str, progress: Progress, result: dict[str, Any], missing: list[tuple[int, int, str]], error: str) -> int:
    """Writes the files, prints a summary, and returns the exit status."""
    report, output = as_json(options, version, progress, result, missing, error), progress.output
    report["files"] = {entry["name"]: output.add(f"findings/{entry['name']}.yaml", entry["scenario"]) for entry in report["findings"] if entry["scenario"]}
    output.add("report.json", json.dumps(report, indent=1) + "\n")
    html = output.add("report.html", report_html(report))
    os.makedirs(output.path("findings"), exist_ok=True)
    output.commit(keep_older_findings=bool(error))
    print_summary(report, f"{options.input}: " if len(options.inputs) > 1 else "", output.path(html))
    if not report["complete"]:
        return ERROR
    is_unreached = any(not entry["runs"] for entry in report.get("sometimes", []))
    return FAILED if is_unreached or any(entry["defect"] for entry in report["findings"]) else PASSED
