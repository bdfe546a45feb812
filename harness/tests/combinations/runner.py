"""Runs a case in a directory of its own, and checks what must hold for every combination."""

import itertools
import json
import os
import pathlib
import re
import select
import shutil
import signal
import subprocess
from dataclasses import dataclass, replace

from harness.support import votesim

from . import cases, inputs, outputs, refusals
from .cases import Case

TIMEOUT_S = 600
WAITING = b"(waiting for changes"
# With these options a failing input may pass, or a passing one fail.
MAY_PASS = {"update", "known", "list", "ignore", "findings", "run", "runs", "first", "seed", "events", "nodes", "no-administrator", "states", "compare",
            "load", "recording", "rule", "try", "learn"}
MAY_FAIL = {"coverage-min", "strict", "rule", "cib", "seed", "nodes", "runs", "first", "run", "events", "no-administrator",
            "admin", "interleavings", "depth", "learn"}


@dataclass
class Outcome:
    status: int
    stdout: str
    stderr: str
    cpu_s: float
    directory: pathlib.Path

    def verdict(self, command: str) -> list[str]:
        """What no report may change. Without -q, `run` prints the hashes too."""
        text = self.stdout + self.stderr
        if command == "run":
            return re.findall(r"^\d+ runs? of .*", text, re.M)
        if command == "swarm" and self.stdout.startswith("{"):
            return [str(json.loads(self.stdout)["callbacks"])] if '"callbacks"' in self.stdout else []
        return re.findall(r"(\d+) callbacks checked" if command == "swarm" else r"^(?:shrunk to|All sequences of|\d+ runs?\b).*", text, re.M)


def files_of(directory: pathlib.Path) -> dict[pathlib.Path, bytes]:
    return {path.relative_to(directory): path.read_bytes() for path in directory.rglob("*") if path.is_file() and path.relative_to(directory).parts[0] != "out"}


class Runner:
    def __init__(self, program: str, directory: pathlib.Path) -> None:
        self.program, self.directory, self.numbers = program, directory, itertools.count()
        self.outcomes: dict[Case, Outcome] = {}
        self.template = directory / "inputs"
        self.template.mkdir()
        inputs.write_all(self.template, self.votesim)
        self.original = files_of(self.template)

    def votesim(self, *arguments: str) -> subprocess.CompletedProcess:
        return votesim(self.program, *arguments, cwd=self.template)

    def run(self, case: Case) -> Outcome:
        if case not in self.outcomes:
            self.outcomes[case] = self._run(case, shutil.copytree(self.template, self.directory / str(next(self.numbers))))
        return self.outcomes[case]

    def _run(self, case: Case, directory: pathlib.Path) -> Outcome:
        before = os.times()
        with subprocess.Popen(["votesim", *case.arguments()], executable=self.program, cwd=directory, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
            try:
                watched = self._interrupt_when_waiting(process) if case.has("watch") else b""
                stdout, stderr = process.communicate(timeout=TIMEOUT_S)
            finally:
                process.kill()
        status = process.returncode
        if WAITING in watched and status == -signal.SIGTERM:  # as it should; the status of its last round is not known
            status = self.run(replace(case, settings=tuple(each for each in case.settings if each.name != "watch"))).status
        return Outcome(status, (watched + stdout).decode(), stderr.decode(), sum(os.times()[2:4]) - sum(before[2:4]), directory)

    @staticmethod
    def _interrupt_when_waiting(process: subprocess.Popen) -> bytes:
        assert process.stdout
        text = b""
        while WAITING not in text and select.select([process.stdout], [], [], TIMEOUT_S)[0] and (more := os.read(process.stdout.fileno(), 65536)):
            text += more
        if WAITING in text:
            process.send_signal(signal.SIGTERM)
        return text

    def check(self, case: Case) -> bool:
        """Returns whether the combination was accepted."""
        outcome = self.run(case)
        try:
            return self._check(case, outcome)
        except Exception as error:
            reason = str(error).splitlines()[0] if str(error) else repr(error)
            raise AssertionError(f"{case}: {reason}\nstatus {outcome.status}\n{outcome.stdout[-600:]}{outcome.stderr[-600:]}") from error

    def _check(self, case: Case, outcome: Outcome) -> bool:
        assert outcome.status in (0, 1, 2), "it was killed, or had an internal error"
        if not case.settings:
            assert outcome.status == case.given.status, "the input does not have its status"
        if case.command == "probe" and case.has("update") and case.has("baseline") and outcome.stdout:  # its client's crash hides all other scenarios
            assert outcome.status == 2 and "probe.baseline was not written" in outcome.stdout, "an incomplete probe has written a baseline"
            assert files_of(outcome.directory) == self.original, "an incomplete probe changes no input"
            return False
        if outcome.status == 2 and case.given.status != 2:
            self._check_refusal(case, outcome)
            return False
        names = {setting.name for setting in case.settings}
        may_pass = names & MAY_PASS or ("against" in names and case.command != "run")  # a search then fails only for what is new
        allowed = {case.given.status} | ({0} if may_pass and case.given.status == 1 else set()) | ({1} if names & MAY_FAIL else set())
        assert outcome.status in allowed, "the option has changed the status"
        if case.given.status != 2 and case != case.without_reports():
            self._check_same_verdict(case, outcome, self.run(case.without_reports()))
        if outcome.status != 2 or (outcome.directory / "out").exists():
            self._check_files(case, outcome)
        if case.command == "run" and not names & {"list", "against"}:
            self._check_agreement(case, outcome)
        return outcome.status != 2

    def _check_refusal(self, case: Case, outcome: Outcome) -> None:
        lines = [line for line in outcome.stderr.splitlines() if not re.fullmatch(r"Try 'votesim \w+ --help'\.|votesim: skipped \d+ runs? .*", line)]
        if case.given.status == 1 and "no instrumented code ran" in lines[-1]:  # known only after the first run, whose failure is printed too
            lines = lines[-1:]
        assert len(lines) == 1 and not outcome.stdout.partition(WAITING.decode())[0], "a refusal is one error, and nothing else"
        assert not (outcome.directory / "out").exists(), "a refusal leaves no file or directory"
        assert files_of(outcome.directory) == self.original, "a refusal changes no input"

    def _check_same_verdict(self, case: Case, outcome: Outcome, plain: Outcome) -> None:
        if plain.status == 2 or case.has("findings"):  # the other option needs this one; the verdict is left to --load
            return
        assert outcome.status == plain.status, "an option that only reports has changed the status"
        verdicts = outcome.verdict(case.command), plain.verdict(case.command)
        assert verdicts[0] == verdicts[1] or (case.command != "run" and not all(verdicts)), f"an option that only reports has changed {verdicts[1]}"
        if case.command == "run" and not case.has("quiet"):
            assert outputs.hashes_in(outcome.stdout) == outputs.hashes_in(plain.stdout), "an option that only reports has changed a hash"

    def _check_files(self, case: Case, outcome: Outcome) -> None:
        has_nothing_to_write = case.has("list") or (case.command == "shrink" and outcome.status == 1) or "fails without any injected fault" in outcome.stderr
        for setting in case.settings:
            if setting.writes and not has_nothing_to_write and outcome.status != 2:
                path = outcome.directory / str(setting.value)
                assert path.is_file() if setting.writes == "FILE" else path.is_dir(), f"{setting} has written nothing"
        for path in (outcome.directory / "out").rglob("*"):
            if path.is_file():
                outputs.check_file(path, self.votesim)

    def _check_agreement(self, case: Case, outcome: Outcome) -> None:
        fails = outcome.status != 0
        assert ("all passed" in outcome.stdout) != fails, "the summary contradicts the status"
        loud = self.run(case.without_reports())
        for setting in case.settings:
            if setting.name in outputs.FORMATS and (outcome.status != 2 or (outcome.directory / "out").exists()):
                suffix, read = outputs.FORMATS[setting.name]
                claim = read((outcome.directory / f"{setting.value}{suffix}").read_text())
                assert claim.fails == fails, f"{setting} contradicts the status"
                assert outcome.status == 2 or claim.hashes in (None, outputs.hashes_in(loud.stdout)), f"{setting} has other hashes than the terminal"

    def _check_stored(self, case: Case) -> None:
        def is_listed(each: Case) -> bool:
            return bool(refusals.stored(refusals.OPTIONS, each.form, each.backend, each.given.name, each.options_key))

        if len(case.settings) == 2 and any(is_listed(replace(case, settings=(setting,))) for setting in case.settings):
            return
        outcome = self.run(case)
        assert (outcome.status == 2) == is_listed(case), (f"{case}: status {outcome.status} contradicts {refusals.OPTIONS}; if it is right, run "
                                                          f"python3 -m {__package__}.store_refusals {case.form}\n{outcome.stderr[-300:]}")

    def check_all(self, all_cases: list[Case]) -> list[Case]:
        """Reports every combination that is wrong. Returns the accepted ones, with those that follow the advice of a refusal."""
        problems, accepted, queue = [], [], list(all_cases)
        for number, case in enumerate(queue):
            try:
                if number < len(all_cases) and cases.is_stored(case):
                    self._check_stored(case)
                if self.check(case):
                    accepted.append(case)
                elif case.given.status != 2:
                    queue += [other for other in cases.corrections(case, self.run(case).stderr) if other not in queue and other.needs_nodes == case.needs_nodes]
            except AssertionError as error:
                problems.append(str(error))
        assert not problems, "\n\n".join(problems[:20]) + f"\n{len(problems)} of {len(queue)} combinations are wrong"
        return accepted
