"""Scenario files as pytest tests: one test for each run."""

import json
import os
import pathlib
import re
import warnings
from collections.abc import Iterator
from typing import Any

import pytest

from . import program
from .cluster import defaults
from .exceptions import CheckFailed, InputError, VotesimError, VotesimWarning

# As marks without arguments, these would be errors or would skip the test.
RESERVED_MARKS = ("skipif", "parametrize", "usefixtures", "filterwarnings", "timeout")


def record_warning(item: pytest.Item, note: str) -> None:
    """pytest leaves warnings out of a JUnit file."""
    item.user_properties.append(("votesim-warning", note))


def mark_name(tag: str) -> str:
    """A name that `pytest -m` can select."""
    name = re.sub(r"[^\w.+-]", "_", tag)
    return f"tag_{name}" if name in RESERVED_MARKS or name[:1] in ("", "_") else name


def _argument(config: pytest.Config, path: pathlib.Path) -> str:
    """The path as the user would type it in the directory where pytest was started."""
    directory = config.invocation_params.dir
    text = str(path.relative_to(directory) if path.is_relative_to(directory) else path)
    return os.path.join(".", text) if text.startswith("-") else text


class ScenarioFile(pytest.File):
    def collect(self) -> Iterator["ScenarioRun"]:
        try:
            done = program.run(["check", "--json", _argument(self.config, self.path)], self.config.invocation_params.dir)
        except VotesimError as error:
            raise self.CollectError(str(error)) from None
        if done.returncode != program.OK:
            raise self.CollectError(done.stderr.strip())
        runs = [run for run in (json.loads(line) for line in done.stdout.split("\n") if line) if "scenario" in run]
        for tag in sorted({mark_name(tag) for run in runs for tag in run["tags"]}):
            if not any(re.match(rf"{re.escape(tag)}\s*([:(]|$)", line) for line in self.config.getini("markers")):
                self.config.addinivalue_line("markers", f"{tag}: a tag of a votesim scenario")
        for run in runs:
            item = ScenarioRun.from_parent(self, name=run["scenario"] + (f"[{run['variant']}]" if run["variant"] else ""), run=run)
            for tag in ["votesim", *run["tags"]]:
                item.add_marker(mark_name(tag))
            yield item


class ScenarioRun(pytest.Item):
    def __init__(self, *, run: dict[str, Any], **keys: Any) -> None:
        super().__init__(**keys)
        self.title = run["scenario"] + (f" [{run['variant']}]" if run["variant"] else "")
        self.line = run["line"]
        self.is_strict = run.get("strict", False)

    def _options(self) -> list[str]:
        options = [f"--only={self.title}", *program.real_options(defaults.real, defaults.real_core)]
        if defaults.seed is not None:
            options.append(f"--seed={defaults.seed}")
        return options + ["--strict"] * defaults.strict + ["--programs"] * self.config.getoption("votesim_programs")

    def runtest(self) -> None:
        done = program.run(["run", _argument(self.config, self.path), *self._options()], self.config.invocation_params.dir)
        message = done.stderr.strip() or done.stdout.strip()
        if done.returncode == program.FAILED:
            raise CheckFailed(message)
        if done.returncode == program.INVALID:
            if re.search("not with --real(-core)?:", message) and not defaults.strict and not self.is_strict:
                pytest.skip(message)
            raise InputError(message.replace("pass --programs", "pass --votesim-programs"))
        for note in program.notes(done):
            record_warning(self, note)
            warnings.warn_explicit(note, VotesimWarning, str(self.path), self.line)

    def repr_failure(self, excinfo: pytest.ExceptionInfo[BaseException], style: Any = None) -> Any:
        if isinstance(excinfo.value, (VotesimError, VotesimWarning)):
            return str(excinfo.value)
        return super().repr_failure(excinfo, style)

    def reportinfo(self) -> tuple[pathlib.Path, int, str]:
        return self.path, self.line - 1, self.name
