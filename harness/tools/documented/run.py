"""Runs an example in a scratch directory, and checks each command: its exit status, its output, and the files that it names as output."""

import os
import re
import shlex
import shutil
import signal
import string
import subprocess
import sys
from pathlib import Path

import pytest

from harness.tools.generate.documents import prepare_directory, shell
from harness.support import ROOT, need
from harness.tests.real.instrumented_builds import COROSYNC, corosync_tree

from .find import Example, Line, simple_commands, votesim_calls
from .synopsis import parse, usages
from .table import PATH, Entry, adapted, entry_for, has_only_basic_programs, starts_daemons, table

SEARCHES = ("swarm", "explore")
OUTPUT_OPTIONS = {"--junit", "--json", "--tap", "--markdown", "--github", "--gitlab", "--report", "--trace", "--coverage", "--record", "--keep",
                  "--save", "--findings", "--stats", "--output", "-o"}
# A sound corosync gets a library for the compiler to instrument.
PROBE = "static int sends;\nstatic void on_send(unsigned long size) { if (size) sends++; }\nstatic void on_exit_path(void) { sends = 0; }\n"
# Only loopback exists there, and the processes that a command leaves in the background end with it.
PRIVATE_HOST = ("unshare --map-root-user --net --uts --pid --fork --kill-child --mount-proc "
                "bash -o pipefail -c 'ip link set lo up && hostname localhost && eval \"$0\"' ")
INTERRUPT_AFTER_S = (2, 8, 32, 128)


def outputs(text: str) -> list[str]:
    """The files and directories that a command names as its output."""
    found = [after for words in simple_commands(text) for word, after in zip(words, words[1:]) if word in (">", ">>") and after != "/dev/null"]
    for command, *arguments in filter(None, votesim_calls(text)):
        if command in usages():
            found += [value for name, value in parse(command, arguments)[0] if name in OUTPUT_OPTIONS and value and value != "-"]
    return found


def has_content(path: Path) -> bool:
    return any(file.is_file() and file.stat().st_size for file in [path, *path.rglob("*")])


def check_outputs(text: str, directory: Path, status: int) -> None:
    for name in outputs(text):
        # A search that passes may have no finding to save.
        is_for_findings = re.search(rf"votesim ({'|'.join(SEARCHES)}) .*(-o|--output) {re.escape(name)}( |$)", text)
        if not (is_for_findings and status == 0):
            assert has_content(directory / name), f"{text}\ndid not write {name}"


def bounded(text: str) -> str:
    """Limits a search that would take minutes or hours. With real daemons it accepts cpg-ghost, as the manual says for the releases of corosync."""
    options = ""
    if "--runs" not in text:
        if re.search("votesim (swarm|campaign) ", text) and starts_daemons(text):
            options += " --runs 2"
        elif "votesim campaign " in text:
            options += " --runs 1000"
    if re.search(r"--real(?!-)", text):
        options += " --known cpg-ghost"
    return re.sub(r"votesim (swarm|campaign|explore)\b", rf"\g<0>{options}", text)


def lay_out_build(tree: Path, cflags: str) -> None:
    """The installed corosync, where `make` leaves it in a source tree."""
    if re.search("--coverage|-fsanitize", cflags):
        corosync_tree(tree, f"gcc {cflags}", PROBE)
    else:
        (tree / "exec").mkdir(parents=True)
        shutil.copy(COROSYNC, tree / "exec")


def input_names(text: str) -> set[str]:
    words = {word.rpartition("=")[2].rstrip("/") for words in simple_commands(text) for word in words[1:]}
    return words - set(outputs(text))


class Reader:
    """A directory with the files of a page, and a shell in which `votesim` is installed."""

    def __init__(self, example: Example, scratch: Path, program: str) -> None:
        self.example = example
        self.directory = scratch / "work"
        self.background = ""
        self.directory.mkdir()
        prepare_directory(example.page, self.directory, program)
        (scratch / "bin").mkdir()
        (scratch / "bin/votesim").symlink_to(program)
        (scratch / "bin/pytest").write_text(f'#!/bin/sh\nexec {shlex.quote(sys.executable)} -m pytest "$@"\n')
        (scratch / "bin/pytest").chmod(0o755)
        (scratch / "tmp").mkdir()
        self.variables = {"PATH": f"{scratch}/bin:{os.environ['PATH']}:/usr/sbin", "ROOT": ROOT, "V": str(self.directory),
                          "TMPDIR": str(scratch / "tmp"), "MAKEFLAGS": "", "GITHUB_SHA": "3f2a9c81d0", "GITHUB_STEP_SUMMARY": "summary"}

    def prepare(self, script: str) -> None:
        done = shell(f"set -e\n{script}", self.directory, self.variables)
        assert done.returncode == 0, f"{script}\n{done.stdout}"

    def provide_inputs(self, text: str) -> None:
        for name, script in table()["inputs"].items():
            if name in input_names(text) and not (self.directory / name).exists():
                self.prepare(script)
        for tree in re.findall(r"--(?:real|real-core|against)=(TREE|\.\S*)", text):
            if not (self.directory / tree / "exec").exists():
                lay_out_build(self.directory / tree, self.example.cflags)

    def execute(self, text: str, entry: Entry, variables: dict[str, str]) -> subprocess.CompletedProcess[str]:
        if self.background or "--scheduler" in text:
            text, self.background = PRIVATE_HOST + shlex.quote(self.background + text), ""
        if not entry.interrupt:
            return shell(text, self.directory, variables)
        # A busy host needs longer to get as far as the entry expects.
        for seconds in INTERRUPT_AFTER_S:
            done = shell(f"timeout --foreground --preserve-status --signal=INT {seconds} {text}", self.directory, variables)
            if done.returncode != 128 + signal.SIGINT or re.search(entry.prints, done.stdout):
                break
        return done

    def type_in(self, line: Line) -> None:
        entry = entry_for(self.example.page, line)
        text = bounded(adapted(self.example.page, line)).replace(" /tmp/", " $TMPDIR/")
        assert entry.allow or has_only_basic_programs(text), f"{text}\nmight change this host, so it needs an entry in {PATH}"
        for words in simple_commands(text):
            if "/" not in words[0] and not shutil.which(words[0], path=self.variables["PATH"]):
                pytest.skip(f"{words[0]} is not installed")
        if "--real" in text or "votesim exec" in text:
            need(COROSYNC, "corosync")
        if text.endswith("&"):
            self.background += f"{text}\n"
            return
        variables = self.variables | line.variables | entry.variables
        expanded = string.Template(text).safe_substitute(variables)
        self.prepare(entry.setup)
        self.provide_inputs(expanded)
        done = self.execute(text, entry, variables)
        status = 128 + signal.SIGINT if entry.interrupt else entry.status
        report = f"{expanded}\nexited with {done.returncode}, and printed:\n{done.stdout[-3000:]}"
        assert done.returncode == status and re.search(entry.prints, done.stdout), report
        check_outputs(expanded, self.directory, entry.status)
        for name in entry.writes:
            assert has_content(self.directory / name), f"{report}\nbut did not write {name}"


def run(example: Example, scratch: Path, program: str) -> None:
    reader = Reader(example, scratch, program)
    for line in example.lines:
        reader.type_in(line)
    assert not reader.background, "no command uses the programs in the background"
