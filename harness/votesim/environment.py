"""The environment variables of programs. Any of them may be a secret, so reports give their names and never their values."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping

# A node sets these for each program, so `env` has an effect even if it repeats the test's own value.
SET_BY_NODES = ("HOME", "LOGNAME", "PATH", "PWD", "SHELL", "USER")
QUOTED = r'"(?:[^"\\]|\\.)*"'
ENV_KEY = re.compile(rf'\benv: \{{(?P<entries>(?:{QUOTED}|[^"}}])*)\}}')
ENV_ENTRY = re.compile(rf'(?P<name>{QUOTED}|[^\s",:]+): (?:{QUOTED}|[^",]*)')


class Environment(dict[str, str]):
    """pytest prints the arguments and the local variables of a traceback's functions, so this has no values in its repr()."""

    def __repr__(self) -> str:
        return f"<{len(self)} environment variables>"


def inherited() -> Environment:
    """What programs inherit now, without what differs between a test and the run of its saved scenario."""
    return Environment((name, value) for name, value in os.environ.items() if not name.startswith("PYTEST_"))


AT_IMPORT = inherited()


def set_since_import(environment: Environment) -> list[str]:
    return sorted(name for name, _ in environment.items() - AT_IMPORT.items())


def unset_since_import(environment: Environment) -> list[str]:
    return sorted(AT_IMPORT.keys() - environment.keys())


def without_inherited(programs: object) -> object:
    """Removes from each program's `env` what it inherits anyway, so that `env={**os.environ, ...}` stays out of the scenario."""
    known = inherited()

    def reduced(program: object) -> object:
        if not isinstance(program, Mapping) or not isinstance(program.get("env"), Mapping):
            return program
        return {**program, "env": {name: value for name, value in program["env"].items()
                                   if name in SET_BY_NODES or name not in known or known[name] != value}}

    return {name: reduced(program) for name, program in programs.items()} if isinstance(programs, Mapping) else programs


def without_values(scenario: str) -> str:
    """Shows each `env` of a session's scenario as `env: {NAME: ...}`."""
    return ENV_KEY.sub(lambda key: "env: {" + ENV_ENTRY.sub(r"\g<name>: ...", key["entries"]) + "}", scenario)
