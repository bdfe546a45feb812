"""Lints the files that are not in older.txt: Python with flake8 and (except tests) mypy, C with clang-tidy and clang-format.

usage: python3 -m harness.lint [FILE...]      (make lint) default: all files that are not in older.txt
       python3 -m harness.lint --update [REV] updates older.txt to the current file names; with REV, adds all C files of that revision

clang-tidy skips a file that has passed with the same content and headers, here or at the base commit (base.py).
Exits with status 1 if there is any finding.
"""

import argparse
import concurrent.futures
import glob
import os
import subprocess
import sys
from collections.abc import Container
from pathlib import Path

from ..support import ROOT
from .base import changed_since, known_base
from .older import is_c, new_files, update
from .passed_files import PassedFiles

CONFIG_DIR = "harness/lint"
TIDY = "clang-tidy-22"
TIDY_FILES = 20
TIDY_SETTINGS = (f"{CONFIG_DIR}/clang-tidy.yml", f"{CONFIG_DIR}/__main__.py")
# Linting needs no build, so this directory has a placeholder for each program that votesim embeds.
PLACEHOLDERS = "build/lint/embedded"
EMBEDDED_PROGRAMS = ("preload.so", "turns.so", "turns-host", "daemon-client", "workload")
C_FLAGS = ["-x", "c", "-std=c23", "-D_GNU_SOURCE", "-D_FILE_OFFSET_BITS=64", "-I.", "-Isim/library", "-isystem", "/usr/include/libxml2",
           "--embed-dir=.", f"--embed-dir={PLACEHOLDERS}", '-DRULES_DIGEST=""']  # the Makefile defines that
# for examples/pacemaker
C_FLAGS += [f"-isystem{path}" for path in ("/usr/include/pacemaker", "/usr/include/glib-2.0", *glob.glob("/usr/lib/*/glib-2.0/include"))]


def is_test(path: str) -> bool:
    return os.path.basename(path).startswith(("test_", "conftest"))


def tidy(paths: list[str], *options: str) -> list[list[str]]:
    """The clang-tidy commands for these files. Starting it takes longer than most files do, so each command has several."""
    return [[TIDY, "--quiet", f"--config-file={CONFIG_DIR}/clang-tidy.yml", *options, *paths[first:first + TIDY_FILES], "--", *C_FLAGS]
            for first in range(0, len(paths), TIDY_FILES)]


def passed_tidy(base: str) -> PassedFiles:
    version = subprocess.run([TIDY, "--version"], capture_output=True, check=True).stdout
    settings = version + b"".join(Path(ROOT, path).read_bytes() for path in TIDY_SETTINGS)
    changed = changed_since(ROOT, base) if base else None
    if changed and changed.intersection(TIDY_SETTINGS):
        changed = None
    return PassedFiles(Path(ROOT), [flag[2:] for flag in C_FLAGS if flag.startswith("-I")], settings, changed)


def checks(new: list[str], passed: Container[str] = ()) -> list[list[str]]:
    """All commands to run. The static analyzer is the slowest part, and headers have few functions for it."""
    python = [path for path in new if path.endswith(".py")]
    typed = [path for path in python if not is_test(path)]
    c = list(filter(is_c, new))
    due = [path for path in c if path not in passed]
    found = tidy([path for path in due if path.endswith(".c")]) + tidy([path for path in due if path.endswith(".h")], "--checks=-clang-analyzer-*")
    if c:
        found.append(["clang-format-22", "--dry-run", "--Werror", "--style=file:.clang-format", *c])
    if python:
        found.append(["flake8", f"--config={CONFIG_DIR}/flake8.ini", *python])
    if typed:
        found.append(["mypy", f"--config-file={CONFIG_DIR}/mypy.ini", "--cache-dir=build/mypy", "--no-error-summary", *typed])
    return found


def run_check(command: list[str]) -> str:
    """Runs a check and returns its findings, or "" if it passes."""
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
    return "" if done.returncode == 0 else done.stdout or done.stderr or f"{command[0]} ended with status {done.returncode}\n"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("files", nargs="*", metavar="FILE")
    parser.add_argument("--update", nargs="?", const="", metavar="REV")
    options = parser.parse_args()
    if options.update is not None:
        update(ROOT, options.update)
        return 0
    os.makedirs(Path(ROOT, PLACEHOLDERS), exist_ok=True)
    for name in EMBEDDED_PROGRAMS:
        Path(ROOT, PLACEHOLDERS, name).write_bytes(b"\0")
    new = options.files or new_files(ROOT)
    base = "" if options.files else known_base(ROOT)
    passed = passed_tidy(base)
    commands = checks(new, passed)
    if not options.files:
        due = sum(is_c(word) for command in commands if command[0] == TIDY for word in command)
        print(f"lint: clang-tidy reads {due} of {sum(map(is_c, new))} C files; base commit: {base[:12] or 'none'}", flush=True)
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        found = False
        for command, text in zip(commands, pool.map(run_check, commands)):
            found |= bool(text)
            print(text, end="", file=sys.stderr, flush=True)
            if command[0] == TIDY and not text:
                for path in filter(is_c, command):
                    passed.add(path)
    print(f"lint: {len(new)} new file{'s' * (len(new) != 1)}, {'errors' if found else 'no errors'} found")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
