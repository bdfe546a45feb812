"""The backend for programs and real daemons, which run in a child process. It has the methods of Session."""

from __future__ import annotations

import base64
import contextlib
import functools
import json
import os
import pathlib
import subprocess
from typing import Any, NamedTuple

from . import environment, program
from .child_process import SESSION, ChildProcess
from .exceptions import InputError, VotesimError, is_ours
from .locate import program_path
from .program_output import ProgramOutput
from .records import Event
from .session import in_python_terms, save_if_wanted

__tracebackhide__ = is_ours
NO_STEPS = "  - wait: 0s\n"  # a file needs a step
RESTARTED = "so votesim has run all earlier steps again"


def _verdicts(text: str) -> list[str]:
    return program.split_verdicts(program.without_reproduce(text))


def _trace_of(reply: Event) -> list[Event]:
    return [json.loads(line) for line in reply["trace"].split("\n") if line]


def _continues(new: list[Event], old: list[Event]) -> bool:
    """Real daemons that are polled do the same a little later."""
    return [event | {"t": 0} for event in new[:len(old)]] == [event | {"t": 0} for event in old]


class Outcome(NamedTuple):
    """One in which a test must run again."""
    choices: dict[str, dict[int | str, int]]  # a kind without answers replaces those of the test
    description: str
    accepts_expectations: bool  # and assertions, because of the tag `undecided`


class LiveSession:
    def __init__(self, scenario: str, options: list[str]) -> None:
        self._environment = environment.inherited()
        self._start_child = functools.partial(ChildProcess, options, os.getcwd(), self._environment)
        self._shares = any(option.startswith("--share=") for option in options)
        self._child = self._start_child()
        self.output = ProgramOutput()
        self._state: Event = {}  # the latest value of each key of the replies
        self._text: list[str] = []
        self._trace: list[Event] = []
        self._trace_read = 0
        self._failure_ids: set[int] = set()
        self._accepted_errors: list[str] = []
        self._accounts: list[Event] = []
        self._kept_description: str | None = None  # of the programs when the test failed
        self._debug_by_failure: dict[str, str] = {}
        self.test_run = ""  # "first" if the test will be repeated in other_outcomes(); "outcome" in such a run
        self.has_violation = False  # a failure that is not of an expectation
        self._last_step_ns = 0  # when it returned; the final checks may let more time pass
        try:
            self._apply(self._child.ask("open", scenario))
        except InputError:
            self._child.close()
            raise
        self.first_steps: str | None = self._state.get("steps")  # of a base, for the caller to run
        self.warnings: list[str] = list(filter(None, [self._state["warning"]]))  # for the caller to issue and remove
        if self._environment.get("VOTESIM_GDB"):
            self.warnings.append("VOTESIM_GDB has no effect inside a test: set it for the saved scenario, as the debug line of a failed test does")

    def _apply(self, reply: Event) -> list[str]:
        if "error" in reply:
            raise InputError(in_python_terms(reply["error"]))
        self._state |= reply
        if "notes" not in reply:
            self._last_step_ns, self._kept_description = reply["now"], None
        self._text.append(reply["scenario"])
        self._trace += _trace_of(reply)
        self.output.add(reply["programs"], reply["events"])
        failures = [failure for failure in reply["failures"] if failure["id"] not in self._failure_ids]
        self.has_violation |= any(not failure.get("is_expectation") for failure in failures)
        self._failure_ids.update(failure["id"] for failure in failures)
        self._debug_by_failure |= {_verdicts(failure["text"])[0]: failure["debug"] for failure in failures if failure.get("debug")}
        return _verdicts("".join(failure["text"] for failure in failures))

    def step(self, text: str, begin: bool) -> list[str]:
        reply = self._child.ask("begin" if begin else "step", text)
        return self._apply(self._restart(reply) if reply.get("restart") else reply)

    def _restart(self, rejection: Event) -> Event:
        """A second child runs all steps. It replaces the first only if the test could not have told them apart so far."""
        child = self._start_child()
        try:
            opened = child.ask("open", rejection["restart"])
            if "error" in opened:
                return opened
            for accepted in self._accepted_errors:
                child.ask("accept", accepted)
            reply = child.ask("begin" if rejection["begin"] else "step", opened["steps"])
            if "error" in reply:
                return reply
            if not _continues(_trace_of(reply), self._trace) or not _continues(reply["events"], self.output.events):
                return {"error": f"{rejection['error']}, {RESTARTED}; but those steps then had other results: "
                                 "pass this step to step() in one list with the first step"}
            if self._shares and self.output.events:
                self.warnings.append(f"{rejection['error']}, {RESTARTED}, and the programs have repeated their writes to shared directories")
            self._child, child = child, self._child
            self._text, self._trace, self.output = [opened["scenario"]], [], ProgramOutput(self.output.calls)
            return reply
        finally:
            child.close()

    def advance(self, duration_ns: int, needs_events: bool = True) -> list[str]:
        return self._apply(self._child.ask("await" if needs_events else "advance", str(duration_ns)))

    def accept_error(self, step: int, error: int) -> None:
        self._accepted_errors.append(f"{step} {error:d}")
        self._child.ask("accept", self._accepted_errors[-1])

    # ---- the end ----

    @property
    def death(self) -> str:
        """Why the child has ended early. The test has already got that as an exception."""
        return self._child.death

    def finish(self) -> list[str]:
        return [] if self.death else self._apply(self._child.ask("check", self.test_run))

    def stop(self) -> list[str]:
        """Like finish(), but it stops the programs as the end of a scenario does, and checks that too."""
        return [] if self.death else self._apply(self._child.ask("end", self.test_run))

    def notes(self) -> list[str]:
        return _verdicts(self._state.get("notes", ""))

    def strict_failures(self) -> list[str]:
        """finish() has returned them."""
        return []

    def other_outcomes(self) -> list[Outcome]:
        """As of the latest final checks."""
        return [Outcome({kind: {int(number) if number.isdigit() else number: answer for number, answer in answers.items()}
                         for kind, answers in outcome["choices"].items()}, outcome["description"], outcome["accepts_expectations"])
                for outcome in self._state.get("outcomes", [])]

    def close(self) -> None:
        try:
            self._fetch_accounts()
            reply = self._child.ask("close") if self._child.close.alive else {}
        finally:
            self._child.close()
        save_if_wanted(self.scenario())
        if "error" in reply:
            raise VotesimError(reply["error"])

    # ---- state ----

    def can_save(self) -> bool:
        return True

    def scenario(self) -> str:
        text = "".join(self._text)
        return text if text != self._text[0] else text + NO_STEPS

    def new_events(self) -> list[Event]:
        events, self._trace_read = self._trace[self._trace_read:], len(self._trace)
        return events

    def nodes(self) -> dict[int, Event]:
        return {node["nodeid"]: node for node in self._state["nodes"]}

    def names(self) -> dict[int, str | None]:
        return {nodeid: node["name"] for nodeid, node in self.nodes().items()}

    def quorate(self, nodeid: int) -> bool:
        return bool(self.nodes()[nodeid]["quorate"])

    def info(self, nodeid: int) -> Event | None:
        return self.nodes()[nodeid].get("info")

    def now_ns(self) -> int:
        return int(self._state["now"])

    def command_result(self, command: Any) -> subprocess.CompletedProcess[str] | None:
        """Of the last step."""
        return self.output.result(self._state["command"], self._state["command_step"], command)

    # ---- reports ----

    @property
    def hash(self) -> str:
        """After stop(): the hash that `votesim run` prints for the saved scenario."""
        return str(self._state["hash"])

    def environment_command(self) -> list[str]:
        """A prefix for a command, which removes the variables that the test has removed."""
        words = [f"--unset={name}" for name in environment.unset_since_import(self._environment)]
        return ["env", *words] if words else []

    def changed_variables(self) -> list[str]:
        """The names of the variables that the test has set."""
        return environment.set_since_import(self._environment)

    def _fetch_accounts(self) -> None:
        if self._child.close.alive and self.output.events and self._kept_description is None:
            with contextlib.suppress(VotesimError):
                self._accounts = self._child.ask("explain", str(self._last_step_ns))["accounts"]

    def describe_programs(self) -> str:
        """Their last lines and events before they were stopped, and the stack of a crash."""
        self._fetch_accounts()
        return self.output.describe(self._accounts) if self._kept_description is None else self._kept_description

    def keep_description(self) -> None:
        """Until the next step, describe_programs() and debug_variables() describe this moment."""
        self._kept_description = self.describe_programs()

    def debug_variables(self, exception: str) -> list[str]:
        """After describe_programs(): prefixes that open gdb at the failures in this message, or else on each instance at the test's end."""
        at_failures = [variables for failure, variables in self._debug_by_failure.items() if failure in exception]
        return list(dict.fromkeys(at_failures or [account["debug"] for account in self._accounts if account["debug"]]))

    def write_coverage(self, directory: pathlib.Path, base: pathlib.Path) -> None:
        """Writes operands of `votesim coverage` as subdirectories. The paths of sources are relative to `base`."""
        reply = self._child.ask("coverage")
        if "error" in reply:
            raise VotesimError(reply["error"])
        (directory / "run").mkdir(exist_ok=True)
        (directory / "run/coverage.json").write_text(reply["coverage"], encoding="utf-8")
        if reply["counters"]:
            done = subprocess.run([program_path(), *SESSION, f"--counters={directory}/code"], input=b"".join(map(base64.b64decode, reply["counters"])),
                                  cwd=base, env=environment.AT_IMPORT, capture_output=True)
            if done.returncode:
                raise VotesimError(done.stderr.decode("utf-8", "replace").strip())
