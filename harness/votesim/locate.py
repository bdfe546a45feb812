"""Finds libvotesim and the votesim program that belong to this copy of the package."""

import os
import pathlib
import shutil

from .exceptions import VotesimError

SONAME = "libvotesim.so.0"
PACKAGE = pathlib.Path(__file__).resolve().parent
# Written at installation: lines of "library=PATH" and "program=PATH". The paths are relative, so the tree can be moved.
LOCATIONS = PACKAGE / "locations.cfg"


def _find(kind: str, variable: str, in_source_tree: str) -> str:
    if path := os.environ.get(variable):
        found, advice = shutil.which(path) or path, f"correct or unset ${variable}"
    elif LOCATIONS.exists():
        paths = dict(line.split("=", 1) for line in LOCATIONS.read_text(encoding="utf-8").splitlines())
        found, advice = str(PACKAGE / paths[kind]), f"install votesim again, or set ${variable}"
    else:
        found, advice = str(PACKAGE.parent.parent / in_source_tree), f"run make in votesim's source tree, or set ${variable}"
    found = os.path.abspath(found)
    if not os.path.isfile(found):
        raise VotesimError(f"the votesim {kind} {found} does not exist: {advice}")
    return found


def library_path() -> str:
    """The path of libvotesim. $VOTESIM_LIBRARY overrides it."""
    return _find("library", "VOTESIM_LIBRARY", f"build/lib/{SONAME}")


def program_path() -> str:
    """The path of the votesim program. $VOTESIM overrides it."""
    return _find("program", "VOTESIM", "votesim")
