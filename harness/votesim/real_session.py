"""The backend for real daemons in virtual time.

libvotesim starts no daemons. So the simulated session only validates the steps and builds the scenario, and when a result is
needed, `votesim run --real` runs that scenario from the start. Runs are deterministic: each one extends the previous one.
"""

from __future__ import annotations

import dataclasses
import itertools
import json
import pathlib
import re
import tempfile

from . import program
from .exceptions import InputError, VotesimError, is_ours
from .records import Event
from .session import NO_SCHEDULE, QUIET, SCENARIO_FILE, Session

__tracebackhide__ = is_ours
PROBE = "votesim-info"


@dataclasses.dataclass
class Run:
    scenario: str
    events: list[Event]
    failures: list[str]
    notes: list[str]


def run_scenario(scenario: str, options: list[str]) -> Run:
    with tempfile.TemporaryDirectory(prefix="votesim-") as directory:
        pathlib.Path(directory, SCENARIO_FILE).write_text(scenario, encoding="utf-8")
        done = program.run(["run", *options, "--trace-all", "--trace", "trace.jsonl", SCENARIO_FILE], directory)
        if done.returncode == program.INVALID:
            raise InputError(done.stderr.strip())
        with open(pathlib.Path(directory, "trace.jsonl"), encoding="utf-8") as trace:
            events = [json.loads(line) for line in trace]
    failures = list(filter(program.is_failure, program.split_verdicts(program.without_reproduce(done.stderr))))
    if done.returncode == program.FAILED and not failures:
        failures = [done.stderr.strip() or done.stdout.strip()]
    return Run(scenario, events, failures, list(map(program.without_reproduce, program.notes(done))))


def _until_last_step_began(events: list[Event]) -> list[Event]:
    """The program runs every step to its end, also one that the session has only begun."""
    end = 1 + max((i for i, event in enumerate(events) if event.get("event") == "step_begin"), default=-1)
    return events[:end] + list(itertools.takewhile(lambda event: "event" in event and event["t"] == events[end - 1]["t"], events[end:]))


def _without_time(events: list[Event]) -> list[Event]:
    return [{**event, "t": 0} for event in events]


class RealSession(Session):
    _flags = QUIET | NO_SCHEDULE

    def __init__(self, scenario: str, real: program.Real) -> None:
        super().__init__(scenario)
        self._options = program.real_options(real)
        self._last_run: Run | None = None
        self._delivered: list[Event] = []
        self._in_step = self._has_unchecked_expect = False
        self._steps_with_accepted_error: set[int] = set()

    def _run(self) -> Run:
        scenario = self.scenario()
        if not self._last_run or self._last_run.scenario != scenario:
            self._last_run = run_scenario(scenario, self._options)
        return self._last_run

    def _events(self) -> list[Event]:
        return _until_last_step_began(self._run().events) if self._in_step else self._run().events

    def step(self, text: str, begin: bool) -> list[str]:
        super().step(text, begin)
        self._in_step = begin
        self._has_unchecked_expect |= "expect" in text
        if begin or not self._has_unchecked_expect:
            return []
        self._has_unchecked_expect = False
        # A listed finding may still occur in a later step.
        lines = [number for number, line in enumerate(self.scenario().split("\n"), 1) if line.startswith("findings:")]
        return [failure for failure in self._run().failures if not any(f"{SCENARIO_FILE}:{number}:" in failure for number in lines)]

    def advance(self, duration_ns: int) -> list[str]:
        raise InputError("advance() and virtual time need a simulated cluster: with real daemons, use wait()")

    def finish(self) -> list[str]:
        super().finish()
        self._in_step = False
        return self._run().failures

    def notes(self) -> list[str]:
        return list(filter(self._is_news, self._run().notes))

    def strict_failures(self) -> list[str]:
        return list(filter(self._is_news, run_scenario(self.scenario(), [*self._options, "--strict"]).failures))

    def accept_error(self, step: int, error: int) -> None:
        self._steps_with_accepted_error.add(step)

    def _is_news(self, verdict: str) -> bool:
        step = re.search(r"^  where .*?, step (\d+)", verdict, re.M)
        return not ("[refused-call]" in verdict.partition("\n")[0] and step and int(step[1]) in self._steps_with_accepted_error)

    def new_events(self) -> list[Event]:
        events = [event for event in self._events() if "event" not in event]
        count = len(self._delivered)
        if _without_time(events[:count]) != _without_time(self._delivered):
            raise VotesimError("the latest steps changed what the real daemons did in earlier ones: pass these steps as one list to step()")
        self._delivered = events
        return events[count:]

    def nodes(self) -> dict[int, Event]:
        down = {"up": False, "quorate": False, "members": []}
        nodes: dict[int, Event] = {nodeid: {"name": name, **down} for nodeid, name in self.names().items()}
        for event in self._events():
            kind = event.get("event")
            if kind == "node_up":
                nodes[event["node"]]["up"] = True
            elif kind == "node_down" or "refused" in event:
                nodes.get(event["node"], {}).update(down)
            elif kind == "primary":
                nodes[event["node"]]["quorate"] = bool(event["value"])
            elif kind == "ring":
                nodes[event["node"]]["members"] = event["members"]
        return nodes

    def quorate(self, nodeid: int) -> bool:
        return bool(self.nodes()[nodeid]["quorate"])

    def info(self, nodeid: int) -> Event | None:
        """Asks the daemon in a separate run, so that the question is no step of the session."""
        if not self.nodes()[nodeid]["up"]:
            return None
        probe = f"  - getinfo: {{node: {nodeid}, client: {PROBE}}}\n" + ("    settle: false\n" if self._in_step else "")
        events = run_scenario(re.sub(r"\n*\Z", "\n", self.scenario(), count=1) + probe, self._options).events
        for event in events:
            if event.get("client") == PROBE and "node_id" in event:
                return event
        raise VotesimError(f"the daemon of node {nodeid} does not answer getinfo: it is paused, or waits for a quorum device")

    def now_ns(self) -> int:
        events = self._events()
        return int(events[-1]["t"]) if events else 0
