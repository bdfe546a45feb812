"""Runs the votesim program, and splits its messages into verdicts."""

from __future__ import annotations

import os
import re
import shlex
import shutil
import subprocess
from collections.abc import Sequence
from typing import Union

from .environment import Environment
from .exceptions import VotesimError
from .locate import program_path

OK, FAILED, INVALID = 0, 1, 2  # exit statuses, and results of libvotesim
Real = Union[bool, str, os.PathLike[str]]


def _name() -> str:
    """What the user types to run the program."""
    path, on_path = program_path(), shutil.which("votesim")
    return "votesim" if on_path and os.path.samefile(on_path, path) else path


def command_line(arguments: Sequence[str], prefix: Sequence[str] = ()) -> str:
    return shlex.join([*prefix, _name(), *arguments])


def run(arguments: Sequence[str], cwd: str | os.PathLike[str]) -> "subprocess.CompletedProcess[str]":
    environment = Environment((name, value) for name, value in os.environ.items() if name not in ("FORCE_COLOR", "CLICOLOR_FORCE"))
    try:
        done = subprocess.run([_name(), *arguments], executable=program_path(), cwd=cwd, env=environment, stdin=subprocess.DEVNULL,
                              capture_output=True, encoding="utf-8", errors="replace")
    except OSError as error:
        raise VotesimError(f"cannot run {program_path()}: {error}") from None
    if done.returncode not in (OK, FAILED, INVALID):
        raise VotesimError(f"{command_line(arguments)} ended with status {done.returncode}\n{done.stderr}".rstrip())
    return done


def real_options(real: Real, real_core: Real = False) -> list[str]:
    option, build = ("--real", real) if real else ("--real-core", real_core)
    if isinstance(build, bool):
        return [option] if build else []
    return [f"{option}={os.path.abspath(build)}"]


def core_of_environment() -> Real:
    value = os.environ.get("VOTESIM_REAL_CORE", "")
    return value == "1" if value in ("", "0", "1") else os.path.abspath(value)


def split_verdicts(text: str) -> list[str]:
    """A verdict is a heading, followed by indented lines."""
    return [verdict.rstrip() for verdict in re.findall(r"^\S.*(?:\n[ \t].*)*", text, re.M)]


def notes(done: "subprocess.CompletedProcess[str]") -> list[str]:
    """The verdicts that are no failures. Warnings are on standard error, and the others among the lines of standard output."""
    return [verdict for verdict in split_verdicts(f"{done.stdout}\n{done.stderr}") if re.match(r"(HAZARD|FINDING|warning|remark|no effect) \S", verdict)]


def without_reproduce(verdicts: str) -> str:
    """For a session, that line names a file that does not exist."""
    return re.sub(r"\n  reproduce .*(?:\n {12}.*)*", "", verdicts)
