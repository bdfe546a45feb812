"""What the programs and commands of a cluster have printed."""

from __future__ import annotations

import collections
import re
import subprocess
import textwrap
from typing import Any

from .exceptions import InputError, is_ours
from .records import Event, Line

__tracebackhide__ = is_ours
STDOUT, STDERR = 1, 2
QUOTED_LINES, QUOTED_CHARACTERS = 8, 200
UNPRINTABLE = re.compile("[\x00-\x08\x0a-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff]")


def _quote(line: Line) -> str:
    text = UNPRINTABLE.sub(lambda match: ascii(match[0])[1:-1], line.text[:QUOTED_CHARACTERS])
    return f"{line.time_ns // 10**6 / 1000:.3f} s  {text}{'...' * (len(line.text) > QUOTED_CHARACTERS)}"


class ProgramOutput:
    """Programs are numbered as in the child process, with a number for each instance."""

    def __init__(self) -> None:
        self.events: list[Event] = []
        self._named: dict[int, Event] = {}
        self._lines: dict[tuple[str, int | None], list[Line]] = {}  # by name and node; None: all nodes
        self._last_runs: dict[int, list[Event]] = collections.defaultdict(list)  # of commands

    def add(self, programs: list[Event], events: list[Event]) -> None:
        self.events += events
        for each in programs[len(self._named):]:
            self._named[each["program"]] = each
            self._lines.setdefault((each["name"], None), [])
            self._lines.setdefault((each["name"], each["node"]), [])
        for event in events:
            named = self._named.get(event["program"])
            if named and "line" in event:
                line = Line(event["node"], event["line"], event["t"])
                self._lines[named["name"], None].append(line)
                self._lines[named["name"], named["node"]].append(line)
            elif "line" in event or "exit" in event:
                self._last_runs[event["program"]].append(event)
            else:
                self._last_runs[event["program"]] = []

    def has(self, name: str) -> bool:
        return (name, None) in self._lines

    def lines(self, name: str, nodeid: int | None) -> list[Line]:
        if not self.has(name):
            known = ", ".join(other for other, node in self._lines if node is None)
            raise InputError(f"the cluster has no program {name!r}: " + (f"its programs are {known}" if known else "name it in programs={...}"))
        if (name, nodeid) not in self._lines:
            raise InputError(f"{name} does not run on node {nodeid or 'qnetd'}: add that to its 'node'")
        return self._lines[name, nodeid].copy()

    def result(self, program: int, step: int, command: Any) -> subprocess.CompletedProcess[str] | None:
        """None if the command has not exited in this step."""
        events = [event for event in self._last_runs[program] if event["step"] >= step]
        stdout, stderr = ("".join(event["line"] + "\n" for event in events if event.get("stream") == stream) for stream in (STDOUT, STDERR))
        return next((subprocess.CompletedProcess(command, event["exit"], stdout, stderr) for event in events if "exit" in event), None)

    def describe(self, accounts: list[Event]) -> str:
        """For a failed test. Without the child's `accounts`, it has only the lines."""
        parts = []
        for account in accounts or [{"program": program} for program in self._named]:
            named = self._named.get(account["program"])
            lines = self._lines[named["name"], named["node"]][-QUOTED_LINES:] if named else []
            details = {"output": "\n".join(map(_quote, lines)), "events": account.get("events"), "stack": account.get("stack")}
            if any(details.values()):
                parts.append(f"{named['name']} on node {named['node'] or 'qnetd'}" if named else "the last command")
                parts += [f"  {label:10}{textwrap.indent(text, ' ' * 12).lstrip()}" for label, text in details.items() if text]
        return "\n".join(parts)
