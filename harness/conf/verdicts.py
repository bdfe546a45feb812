"""What real corosync said to the files of generate.py, kept in verdicts.jsonl: `python3 -m harness.conf.verdicts` asks anew.

A line a file: its name, its text (bytes as latin-1, what most files have in angle brackets), the exit status of `corosync -t`, and its words
where it refuses.
"""

import json
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

from .real_corosync import Machine, Verdict, why_unavailable
from .generate import ONE, TWO, Case, cases, lines, section

DATA = Path(__file__).with_name("verdicts.jsonl")
SHORT = {"<nodes>": lines(section("nodelist", f"{section('node', ONE)};{section('node', TWO)}")),
         "<quorum>": lines(section("quorum", "provider: corosync_votequorum"))}


class Kept(NamedTuple):
    """A file and what corosync said to it."""

    case: Case
    verdict: Verdict


def shorten(text: str) -> str:
    """Without what most files have."""
    for short, part in SHORT.items():
        text = text.replace(part, short)
    return text


def whole(text: str) -> str:
    """What `shorten` was given."""
    for short, part in SHORT.items():
        text = text.replace(short, part)
    return text


def read() -> list[Kept]:
    """All that is kept."""
    rows = [json.loads(line) for line in DATA.read_text(encoding="utf-8").splitlines()]
    return [Kept(Case(row["name"], whole(row["conf"])), Verdict(row["status"], row.get("words", ""))) for row in rows]


def write(kept: list[Kept]) -> None:
    """Instead of all that was kept. The words of a crash differ from build to build."""
    with DATA.open("w", encoding="utf-8") as file:
        for case, verdict in kept:
            row = {"name": case.name, "conf": shorten(case.text), "status": verdict.status}
            if verdict.words and not verdict.crashed():
                row["words"] = verdict.words
            file.write(json.dumps(row) + "\n")


def main() -> int:
    """Ask about all files, and say what came out otherwise than before."""
    reason = why_unavailable()
    if reason:
        print(reason, file=sys.stderr)
        return 2
    before = {kept.case.text: kept.verdict for kept in read()} if DATA.exists() else {}
    with Machine() as machine:
        kept = [Kept(case, machine.ask(case.text.encode("latin-1"))) for case in cases()]
    write(kept)
    version = subprocess.run(["corosync", "-v"], capture_output=True, text=True, check=True).stdout.splitlines()[0]
    new = {row.case.text: row for row in read()}
    changed = [row for text, row in new.items() if before.get(text, row.verdict) != row.verdict]
    for row in changed:
        print(f"{row.case.name}: {row.verdict.status} {row.verdict.words}")
    print(f"{version}: {len(kept)} files, {sum(row.verdict.taken() for row in kept)} taken, {len(changed)} otherwise than before")
    return 0


if __name__ == "__main__":
    sys.exit(main())
