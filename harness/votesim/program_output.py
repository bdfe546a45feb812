"""What the programs and commands of a cluster have printed."""

from __future__ import annotations

import collections
import dataclasses
import re
import subprocess
import textwrap
from collections.abc import Iterable
from typing import Any

from .exceptions import InputError, is_ours
from .records import Event, Line, Lines

__tracebackhide__ = is_ours
STDOUT, STDERR = 1, 2
QUOTED_LINES, QUOTED_CALLS, QUOTED_CHARACTERS = 8, 5, 200
PRINT_EVENT = re.compile(r"^ *[\d.]+ s  [^:\n]* prints: .*\n?", re.M)
UNPRINTABLE = re.compile("[\x00-\x08\x0a-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff]")


def _quote(time_ns: int, line: str) -> str:
    text = UNPRINTABLE.sub(lambda match: ascii(match[0])[1:-1], line[:QUOTED_CHARACTERS])
    return f"{time_ns // 10**6 / 1000:.3f} s  {text}{'...' * (len(line) > QUOTED_CHARACTERS)}"


def _section(title: str, details: dict[str, str | None]) -> list[str]:
    rows = [f"  {label:10}{textwrap.indent(text, ' ' * 12).lstrip()}" for label, text in details.items() if text]
    return [title, *rows] if rows else []


@dataclasses.dataclass
class QuotedCall:
    text: str
    time_ns: int  # of the last of `count` calls in a row that had this text
    count: int = 1


class ProgramOutput:
    """Programs are numbered as in the child process, with a number for each instance."""

    def __init__(self, calls: Iterable[QuotedCall] = ()) -> None:
        self.events: list[Event] = []
        self.calls = collections.deque(calls, QUOTED_CALLS)
        self._last_command_was_call = False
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
                self._last_command_was_call &= named is not None

    def add_call(self, time_ns: int, text: str) -> None:
        """The last command was a call(), whose own output is a pickle."""
        repeats = self.calls.pop().count if self.calls and self.calls[-1].text == text else 0
        self.calls.append(QuotedCall(text, time_ns, repeats + 1))
        self._last_command_was_call = True

    def has(self, name: str) -> bool:
        return (name, None) in self._lines

    def lines(self, name: str, nodeid: int | None) -> Lines:
        if not self.has(name):
            known = ", ".join(other for other, node in self._lines if node is None)
            raise InputError(f"the cluster has no program {name!r}: " + (f"its programs are {known}" if known else "name it in programs={...}"))
        if (name, nodeid) not in self._lines:
            raise InputError(f"{name} does not run on node {nodeid or 'qnetd'}: add that to its 'node'")
        return Lines(self._lines[name, nodeid])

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
            if named:
                lines = self._lines[named["name"], named["node"]][-QUOTED_LINES:]
                parts += _section(f"{named['name']} on node {named['node'] or 'qnetd'}", {
                    "output": "\n".join(_quote(line.time_ns, line.text) for line in lines),
                    "events": PRINT_EVENT.sub("", account.get("events", "")).rstrip(),
                    "stack": account.get("stack")})
            elif not self._last_command_was_call:
                parts += _section("the last command", {"events": account.get("events"), "stack": account.get("stack")})
        calls = [_quote(call.time_ns, call.text) + f" ({call.count} times)" * (call.count > 1) for call in self.calls]
        return "\n".join(parts + _section("the test", {"calls": "\n".join(calls)}))
