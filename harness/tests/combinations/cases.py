"""The combinations of command, backend, input and options, generated from sim/command/option_table.h."""

import functools
import itertools
import json
import re
import subprocess
from dataclasses import dataclass, replace

from harness.support import ROOT, make

from .inputs import BUILT_IN, INPUTS, NAME, REAL, REAL_CORE, REAL_INPUTS, Input

COROSYNC = "/usr/sbin/corosync"
# An option gets its values from what the table calls them, so a new one needs no row here.
BY_PLACEHOLDER = {
    "N": ["2"], "K": ["1"], "A..B": ["1..2"], "N|A..B": ["2..3"], "NAME": [NAME], "TAG": [NAME], "PROGRAM": [COROSYNC], "DURATION": ["2s"],
    "TIME": ["10m"], "VERSION": ["3.1.9"], "ID": ["I1"], "CONF": ["two-node.conf"], "CIB": ["cib.xml"], "COMMANDS": ["end; back 2"], "COMMAND": ["echo state"],
    "KIND=PERCENT|FILE": ["flags=1", "flags=100"], "FLAG,...": ["CHANGES_ONLY"], "FEATURE": ["wait_for_all"], "FAULT": ["crash"], "WHAT": ["fencing"],
    "CALL": ["trackstart"], "ERROR": ["EXIST"], "PATTERN": ["third_party/*"], "K/N": ["1/1"],
}
# Where that value would be invalid, and paths that an option reads. Any other FILE or DIR is one that it writes.
BY_OPTION: dict[str, list[str | None]] = {
    "share": ["shared"], "conf": ["logs/corosync.conf"], "recording": ["one-node.trace"], "durations": ["durations.txt"], "pacemaker": ["/"],
    "load": ["pass.findings"], "learn": [None], "user": ["nobody"], "speed": ["1000"], "ignore": ["no-description"],
    "behaviour": ["current-snapshot"], "states": ["1000"], "interleavings": ["2"], "row": ["1"],
    "notification": ["snapshot"], "skip-tag": ["other"], "inactive": ["other"], "log": ["/var/log/app.log"],
    "baseline": ["probe.baseline"],
    "scheduler": ["no address"],  # test_campaign_dask.py has a scheduler
}
# Each of these starts an interpreter, or tries many scenarios.
SLOW = ("campaign", "new")
# These flags change only what is printed, or how fast.
PRESENTATION = {"quiet", "verbose", "json", "format", "jobs", "trace-all", "examples"}


@dataclass(frozen=True)
class Setting:
    """An option with one of its values."""

    name: str
    value: str | None
    writes: str = ""  # "FILE" or "DIR"

    @property
    def only_reports(self) -> bool:
        return bool(self.writes) or self.name in PRESENTATION

    def __str__(self) -> str:
        return f"--{self.name}" + ("" if self.value is None else f"={self.value}")


@dataclass(frozen=True)
class Case:
    form: str  # a key of INPUTS
    backend: str
    given: Input
    settings: tuple[Setting, ...] = ()

    @property
    def command(self) -> str:
        return self.form.split()[0]

    def has(self, name: str) -> bool:
        return any(setting.name == name for setting in self.settings)

    @property
    def needs_nodes(self) -> bool:
        """It starts virtual nodes, which `make test` cannot rely on."""
        return self.backend == REAL or self.form in ("exec", "probe", "doctor") or self.has("cib") or bool({"cib", "programs"} & set(self.given.options))

    @property
    def options_key(self) -> str:
        """As refused_options.txt has it: "fail-fast+against", with the value of an option that has several."""
        names = [setting.name for setting in settings(self.form)]
        return "+".join(setting.name + f"={setting.value}" * (names.count(setting.name) > 1) for setting in self.settings)

    def plus(self, *settings: Setting) -> "Case":
        return replace(self, settings=self.settings + settings)

    def without_reports(self) -> "Case":
        return replace(self, settings=tuple(setting for setting in self.settings if not setting.only_reports))

    def arguments(self) -> list[str]:
        options = self.given.options | ({"runs": "1"} if self.has("cib") and "runs" in self.given.options else {})
        kept = [Setting(name, value) for name, value in options.items() if not self.has(name) and not (name == "runs" and self.runs_no_range())]
        backend = [] if self.backend == BUILT_IN else [f"--{self.backend}"]
        return [self.command, *backend, *map(str, [*kept, *self.settings]), *self.given.operands, *(["--", *self.given.program] if self.given.program else [])]

    def runs_no_range(self) -> bool:
        return any(map(self.has, ("run", "load")))

    def __str__(self) -> str:
        return " ".join(["votesim", *self.arguments()])


def settings_of(form: str, row: dict) -> list[Setting]:
    name, placeholder = row["option"], row["value"]
    if (form, name) == ("probe", "only"):  # probe names its scenarios itself
        return [Setting(name, "probe-*")]
    if placeholder is None or name in BY_OPTION:
        return [Setting(name, value) for value in BY_OPTION.get(name, [None])]
    if placeholder in ("FILE", "DIR"):
        return [Setting(name, f"out/{name}/new" + (".yaml" if name == "output" and placeholder == "FILE" else ""), placeholder)]
    if row["number"]:
        return [Setting(name, str(max(row["low"], min(2, row["high"]))))]
    return [Setting(name, value) for value in BY_PLACEHOLDER.get(placeholder, placeholder.split("|"))]


@functools.cache
def table() -> dict[str, list[dict]]:
    """The rows of the options, by the form of the command."""
    make("build/sim/command/tool_options")
    lines = subprocess.run([f"{ROOT}/build/sim/command/tool_options"], capture_output=True, text=True, check=True).stdout.splitlines()
    rows = [json.loads(line) for line in lines]
    forms = [row["command"] + " --cib" * ("--cib" in row["operands"]) for row in rows if "command" in row]
    return {form: [row for row in rows if row.get("commands", 0) >> bit & 1] for bit, form in enumerate(forms)}


def backends(form: str) -> list[str]:
    return [BUILT_IN, *(row["option"] for row in table()[form] if row["option"] in (REAL_CORE, REAL))]


def settings(form: str) -> list[Setting]:
    return [setting for row in table()[form] if row["option"] not in (REAL_CORE, REAL) for setting in settings_of(form, row)]


def plain_cases(form: str, backend: str) -> list[Case]:
    """Without options."""
    inputs = REAL_INPUTS.get(form, INPUTS[form]) if backend == REAL else INPUTS[form]
    return [Case(form, backend, each) for each in inputs]


def singles(plain: Case) -> list[Case]:
    return [plain.plus(setting) for setting in settings(plain.form)]


def pairs(plain: Case) -> list[Case]:
    return [plain.plus(one, other) for one, other in itertools.combinations(settings(plain.form), 2) if one.name != other.name]


def is_stored(case: Case) -> bool:
    """Does refused_options.txt say whether it is refused?"""
    return not case.needs_nodes and case.given.status != 2 and 0 < len(case.settings) <= (1 if case.form in SLOW else 2)


def corrections(case: Case, error: str) -> list[Case]:
    """The cases that follow the advice of a refusal: "--event expects one of join, ...", or "--trace-all requires --trace FILE"."""
    line = error.partition("\n")[0]
    if listed := re.search(r"--([a-z-]+) expects one of ([\w-]+)", line):
        return [replace(case, settings=tuple(replace(each, value=listed[2]) if each.name == listed[1] else each for each in case.settings))]
    return [case.plus(setting) for name, word in re.findall(r"--([a-z-]+)(?= (\w+)|)", line) for setting in settings(case.form)
            if setting.name == name and not case.has(name) and len(case.settings) == 1 and (name != "format" or setting.value == word)]
