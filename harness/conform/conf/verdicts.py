"""Real corosync's verdicts on the files of generate.py, stored in verdicts.jsonl. `python3 -m harness.conform.conf.verdicts` records them again.

One line per file: its name, its text (bytes as latin-1, common sections abbreviated in angle brackets), the exit status of `corosync -t`, and
the error messages if corosync rejects it.
"""

import json
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

from .real_corosync import Sandbox, Verdict, why_unavailable
from .generate import ONE, TWO, Case, cases, lines, section

DATA = Path(__file__).with_name("verdicts.jsonl")
ABBREVIATIONS = {"<nodes>": lines(section("nodelist", f"{section('node', ONE)};{section('node', TWO)}")),
                 "<quorum>": lines(section("quorum", "provider: corosync_votequorum"))}


class Record(NamedTuple):
    """A file and corosync's verdict on it."""

    case: Case
    verdict: Verdict


def abbreviate(text: str) -> str:
    """Replaces the sections that most files have with placeholders."""
    for short, part in ABBREVIATIONS.items():
        text = text.replace(part, short)
    return text


def expand(text: str) -> str:
    """The inverse of abbreviate()."""
    for short, part in ABBREVIATIONS.items():
        text = text.replace(short, part)
    return text


def read() -> list[Record]:
    """All stored records."""
    rows = [json.loads(line) for line in DATA.read_text(encoding="utf-8").splitlines()]
    return [Record(Case(row["name"], expand(row["conf"])), Verdict(row["status"], row.get("words", ""))) for row in rows]


def write(records: list[Record]) -> None:
    """Replaces the stored records. The output of a crash is omitted, because it differs between builds."""
    with DATA.open("w", encoding="utf-8") as file:
        for case, verdict in records:
            row = {"name": case.name, "conf": abbreviate(case.text), "status": verdict.status}
            if verdict.errors and not verdict.crashed():
                row["words"] = verdict.errors
            file.write(json.dumps(row) + "\n")


def main() -> int:
    """Checks all files, and prints the verdicts that have changed."""
    reason = why_unavailable()
    if reason:
        print(reason, file=sys.stderr)
        return 2
    before = {record.case.text: record.verdict for record in read()} if DATA.exists() else {}
    with Sandbox() as sandbox:
        records = [Record(case, sandbox.check(case.text.encode("latin-1"))) for case in cases()]
    write(records)
    version = subprocess.run(["corosync", "-v"], capture_output=True, text=True, check=True).stdout.splitlines()[0]
    new = {row.case.text: row for row in read()}
    changed = [row for text, row in new.items() if before.get(text, row.verdict) != row.verdict]
    for row in changed:
        print(f"{row.case.name}: {row.verdict.status} {row.verdict.errors}")
    print(f"{version}: {len(records)} files, {sum(row.verdict.accepted() for row in records)} accepted, {len(changed)} changed")
    return 0


if __name__ == "__main__":
    sys.exit(main())
