"""Runs that are known to differ from the simulator. They are reported as different, but do not fail a comparison.

Each line of a list is `KIND: TITLE`. A scenario's name stands for all its variants. An entry excuses only its kind, and milder ones:
  timing   the same callbacks and replies come at other times
  outcome  callbacks, replies or states differ
No entry excuses a run that did not finish, or a daemon that exited.
"""

from pathlib import Path
from typing import Any

TIMING, OUTCOME = "timing", "outcome"
EXCUSES = {TIMING: {TIMING}, OUTCOME: {TIMING, OUTCOME}}
KNET, LIVE = (Path(__file__).with_name(f"{name}_differences.txt") for name in ("knet", "live"))


def read(path: Path) -> dict[str, set[str]]:
    """The kinds of difference that are excused, by title."""
    entries = [line.partition(": ") for line in path.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#")]
    return {title: EXCUSES[kind] for kind, _, title in entries}


def unexcused(results: list[dict[str, Any]], path: Path | None) -> list[str]:
    """The titles of the different runs that this list does not excuse. The list for knet also applies to each run with knet."""
    own, knet = read(path) if path else {}, read(KNET)

    def is_excused(result: dict[str, Any]) -> bool:
        lists = [own, knet] if result.get("transport") == "knet" else [own]
        return any(result.get("difference") in known.get(title, ()) for known in lists for title in (result["title"], result["title"].partition(" [")[0]))

    return [result["title"] for result in results if result["verdict"] == "different" and not is_excused(result)]
