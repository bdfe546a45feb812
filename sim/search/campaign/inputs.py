"""The files that a campaign's results depend on: their digests, and the copy that Dask's workers get."""

from __future__ import annotations

import contextlib
import json
import os
import re
import shlex
from dataclasses import dataclass, replace
from typing import Any, Iterator

from progress import STATE
from sent_secrets import CIB, CONF, OTHER, Redactor, may_have_secret
from terminal import CampaignError
from votesim_builds import has_magic, digest, find_builds, find_program, signature
from votesim_shard import Job

BYTES_MAX, FILES_MAX = 64 << 20, 10_000  # of the copy, which is sent with each range
COPIES = "votesim-inputs"  # where workers keep the files that are named by absolute paths
SENT_CIB = f"{COPIES}/cib.xml"  # that of --cib
SKIPPED = ".git", "__pycache__"
CODE_SUFFIXES = ".sh", ".py", ".pl", ".rb", ".js", ".jar"
SHELLS = "sh", "bash", "dash"
SEPARATORS = ";", "&", "&&", "|", "||", "("
PREFIXES = "exec", "env", "nohup", "if", "then", "else", "elif", "while", "until", "do", "!", "{"  # a command follows
PROGRAM_FILE = "file "  # labels of files that programs may write, too


@dataclass(frozen=True)
class Word:
    text: str
    is_command: bool = False
    is_written: bool = False  # the target of a redirection


def shell_words(script: str) -> list[str]:
    hidden = re.sub(r"(?<=[^\s;&|])#", "\0", script)  # shlex would take a # inside a word for a comment
    lexer = shlex.shlex(hidden.replace("\\\n", "").replace("\n", "\n;"), posix=True, punctuation_chars=True)
    lexer.whitespace_split = True
    try:
        return [word.replace("\0", "#") for word in lexer]
    except ValueError:  # unbalanced quotes, as in a here-document
        return script.split()


def words_of(arguments: list[str]) -> Iterator[Word]:
    """The words of a command that may be paths. The text of `sh -c` is split as the shell does."""
    if len(arguments) > 2 and os.path.basename(arguments[0]) in SHELLS and re.fullmatch(r"-[a-z]*c", arguments[1]):
        arguments = [*shell_words(arguments[2]), *arguments[3:]]
    at_command, before = True, ""
    for text in arguments:
        is_assignment = re.match(r"-*[\w-]+=", text) is not None
        yield Word(text, at_command and not is_assignment and text not in PREFIXES, before in (">", ">>", "&>", ">|"))
        if is_assignment:
            yield from map(Word, text.split("=", 1)[1].split(":"))
        at_command, before = text in SEPARATORS or at_command and (is_assignment or text in PREFIXES), text


def is_code(path: str) -> bool:
    return os.path.isfile(path) and (path.endswith(CODE_SUFFIXES) or has_magic(path, b"#!", b"\x7fELF"))


def is_own_output(path: str) -> bool:
    """Is this process's output redirected to it, as to nohup.out?"""
    with contextlib.suppress(OSError):
        return any(os.path.samestat(os.stat(path), os.fstat(stream)) for stream in (1, 2))
    return False


def levels_up(name: str) -> int:
    return os.path.normpath(name).split("/").count("..")


class Inputs:
    """The inputs of one campaign. Names are as in the scenario's keys: absolute, or relative to its directory."""

    def __init__(self, path: str, cib: str | None, description: dict[str, Any], output: str) -> None:
        self.path, self.cib, self.output = path, cib, os.path.realpath(output)
        self.base = os.path.dirname(path)
        self.is_conf = bool(description.get("is_conf"))
        self.keys: dict[str, str] = {key: description[key] for key in ("corosync_conf", "cib", "agents") if description.get(key)}
        if "corosync_conf" in self.keys and "/" in path:  # votesim has joined it to the scenario's directory
            self.keys["corosync_conf"] = self._as_written(self.keys["corosync_conf"])
        self.files: set[str] = set()
        self.directories: set[str] = set()
        self.installed: set[str] = set()  # programs that are not copied
        self.too_large: list[str] = []  # directories whose files are not listed
        self.paths = {"input": path} if path else {}  # by label
        self._add_keys()
        for program in description.get("programs", []):
            self._add_program(program)
        self.builds = find_builds(description, sorted(self.installed))
        self.paths = {**self.builds, **self.paths}
        self.signatures = {label: signature(file) for label, file in self.paths.items()}
        self.digests = {label: digest(file) for label, file in self.paths.items()}

    # ---- files that the scenario's keys name ----

    def _as_written(self, joined: str) -> str:
        name = joined.removeprefix(self.path[:self.path.rindex("/") + 1])
        if os.path.isabs(joined) and self._key_pattern("corosync_conf", joined).search(self._text()):
            return joined
        return name

    def _text(self) -> bytes:
        with open(self.path, "rb") as file:
            return file.read()

    @staticmethod
    def _key_pattern(key: str, value: str) -> re.Pattern[bytes]:
        return re.compile(rb"""\b(%s["']?\s*:\s*["']?)%s(?=["'\s,}]|$)""" % (key.encode(), re.escape(os.fsencode(value))))

    def _at(self, name: str) -> str:
        return os.path.join(self.base, name)

    def _add_keys(self) -> None:
        if self.cib:
            self.paths["cib"] = self.cib
        for key, name in self.keys.items():
            if key == "agents":
                self.paths.update({f"agents/{os.path.relpath(file, name)}": self._at(file) for file in self._list(name)})
            else:
                self.files.add(name)
                self.paths[key] = self._at(name)

    def _is_skipped(self, path: str) -> bool:
        return os.path.basename(path) in SKIPPED or os.path.realpath(path) == self.output or os.path.exists(os.path.join(path, STATE))

    def _list(self, name: str) -> list[str]:
        """Adds a directory, and returns its files. Campaigns' directories are left out."""
        top, files, directories, size = self._at(name) or ".", [], [name], 0
        for directory, subdirectories, entries in os.walk(top):
            if os.path.realpath(directory) == self.output:  # -o .
                subdirectories[:] = [entry for entry in subdirectories if entry not in ("parts", "findings")]
                entries = [entry for entry in entries if not re.fullmatch(r"(campaign(-files)?|report(\.\d+)?)\.(json|html)", entry)]
            subdirectories[:] = [entry for entry in subdirectories if not self._is_skipped(os.path.join(directory, entry))]
            inside = name if directory == top else os.path.join(name, os.path.relpath(directory, top))
            directories.append(inside)
            for entry in entries:
                path = os.path.join(directory, entry)
                if os.path.isfile(path) and os.access(path, os.R_OK) and not is_own_output(path):
                    files.append(os.path.join(inside, entry))
                    size += os.path.getsize(path)
            if size > BYTES_MAX or len(files) + len(directories) > FILES_MAX:
                self.too_large.append(top)
                return []
        self.files.update(files)
        self.directories.update(directories)
        return files

    def _add_program_files(self, names: list[str]) -> None:
        self.files.update(names)
        self.paths.update({PROGRAM_FILE + os.path.normpath(name): self._at(name) for name in names})

    def _add_program(self, program: dict[str, Any]) -> None:
        directory = program["folder"] or ""
        if directory and not os.path.isabs(directory):
            self._add_program_files(self._list(directory))
        values = [Word(part) for variable in program["variables"] for part in variable.split("=", 1)[1].split(":")]
        for word in [*words_of(program["arguments"]), *values]:
            if word.is_command and "/" not in word.text and find_program(word.text):
                self.installed.add(word.text)
            elif word.text:
                self._add_word(os.path.join(directory, word.text), word.is_written)

    def _add_word(self, name: str, is_written: bool) -> None:
        path = self._at(name)
        if os.path.isabs(name):  # a file of the node
            if not is_written and not name.startswith(("/proc/", "/sys/", "/dev/")) and is_code(path):
                self.installed.add(name)
            return
        if os.path.isdir(self._at(os.path.dirname(name)) or "."):
            self.directories.add(os.path.dirname(name))
        if os.path.isfile(path) and not is_written and not is_own_output(path):
            self._add_program_files([name])
        elif os.path.isdir(path) and os.path.basename(os.path.normpath(name)) not in (".", "..") and not self._is_skipped(path):
            self._add_program_files(self._list(name))

    # ---- changes ----

    def drop_outputs(self) -> None:
        """After the trial run: a file that the programs wrote in it is no input."""
        for label, before in self.signatures.items():
            if label.startswith(PROGRAM_FILE) and signature(self.paths[label]) != before:
                del self.digests[label]

    def difference(self, before: dict[str, str]) -> str:
        """Describes the difference from the digests of an earlier start, or returns "". Program files that only one side has are
        outputs.
        """
        for label in [*self.digests, *before]:
            is_output = label.startswith(PROGRAM_FILE) and (label not in before or label in self.paths and label not in self.digests)
            if not is_output and before.get(label) != self.digests.get(label):
                what = f"build of {label}" if label in self.builds else "file"
                return f"of another {what}, or {self.paths.get(label) or label.removeprefix(PROGRAM_FILE)} has changed since"
        return ""

    def keep_only(self, labels: dict[str, str]) -> dict[str, str]:
        """Returns the digests that are checked from now on."""
        self.digests = {label: known for label, known in self.digests.items() if label in labels}
        return self.digests

    def check(self) -> list[str]:
        """Raises InputChanged. Returns the data files of programs that have changed: they count as outputs from now on."""
        outputs = []
        for label, before in list(self.digests.items()):
            path = self.paths[label]
            if digest(path) == before:
                continue
            if not label.startswith(PROGRAM_FILE) or is_code(path):
                raise InputChanged(f"{path} has changed while the campaign ran: restore it to resume, or name another directory with --output")
            del self.digests[label]
            outputs.append(path)
        return outputs

    # ---- the copy for workers ----

    def copy(self, arguments: list[str]) -> Job:
        """Builds the job for remote workers. The scenario is placed deep enough in the worker's directory that paths with .. stay inside
        it.
        """
        if self.too_large:
            raise CampaignError(f"{self.too_large[0]} is too large to send to workers (over {BYTES_MAX >> 20} MiB or {FILES_MAX:,} files): "
                                "name a directory with only what the programs need")
        if not self.path:
            return Job(tuple(arguments), "", {})
        text, moved = self._with_relative_keys()
        if sum(os.path.getsize(self._at(name)) for name in self.files) > BYTES_MAX:
            raise CampaignError(f"{self.path} names more than {BYTES_MAX >> 20} MiB of files, too much to send to workers: "
                                "install large programs there, and name them by absolute paths")
        depth = max((levels_up(name) for name in [*self.files, *self.directories] if not os.path.isabs(name)), default=0)
        parents = ["_"] * depth + os.path.realpath(self.base).split("/")[1:]
        home = os.path.join(".", *(part or "_" for part in parents[len(parents) - depth:]))
        files: dict[str, tuple[bytes | None, int]] = {}
        for name in sorted(self.files | self.directories):
            parts = self._name_on_workers(name, moved).split("/")
            for length in range(1, len(parts) + 1):  # a/../b needs a
                files.setdefault(os.path.normpath(os.path.join(home, *parts[:length])), (None, 0))
            if name in self.files:
                files[os.path.normpath(os.path.join(home, *parts))] = read_file(self._at(name))
        scenario = os.path.normpath(os.path.join(home, os.path.basename(self.path)))
        files[scenario] = text, 0o600
        if self.cib:
            files[SENT_CIB] = read_file(self.cib)
        originals = {os.path.normpath(os.path.join(home, self._name_on_workers(name, moved))): os.path.realpath(self._at(name)) for name in self.files}
        return Job((*arguments, *([f"--cib={SENT_CIB}"] if self.cib else [])), scenario, files, installed=tuple(sorted(self.installed)),
                   originals=originals)

    def without_secrets(self, job: Job, redactor: Redactor) -> Job:
        """Takes the result of copy(). A directory that the scenario names may have further copies of the corosync.conf and the CIB."""
        files = job.files
        if not files:
            return job
        kinds = {path: OTHER for name, path in job.originals.items() if may_have_secret(files[name][0] or b"")}
        named = [(self.paths.get("cib"), CIB), (self.path if self.is_conf else self.paths.get("corosync_conf"), CONF)]
        copies = redactor.copies(kinds | {os.path.realpath(path): kind for path, kind in named if path})
        sources = {**job.originals, job.input: os.path.realpath(self.path), **({SENT_CIB: os.path.realpath(self.cib)} if self.cib else {})}
        return replace(job, files=files | {name: (copies[path], files[name][1]) for name, path in sources.items() if path in copies})

    def _with_relative_keys(self) -> tuple[bytes, dict[str, str]]:
        """Returns the scenario's text for workers, and the new places of the files that it names by absolute paths."""
        text, moved = self._text(), {}
        for key, name in self.keys.items():
            if os.path.isabs(name):
                moved[name] = f"{COPIES}/{key}"
                text, found = self._key_pattern(key, name).subn(rb"\g<1>" + moved[name].encode(), text)
                if not found:
                    raise CampaignError(f"{self.path}: {key}: cannot send {json.dumps(name)} to workers: "
                                        "write the path literally after its key, or make it relative")
        return text, moved

    @staticmethod
    def _name_on_workers(name: str, moved: dict[str, str]) -> str:
        if not os.path.isabs(name):
            return name
        origin = max((origin for origin in moved if name.startswith(origin)), key=len)
        return os.path.normpath(os.path.join(moved[origin], os.path.relpath(name, origin)))


class InputChanged(CampaignError):
    """Nothing more may be run or shrunk, since the results would be for different inputs."""


def read_file(path: str) -> tuple[bytes, int]:
    with open(path, "rb") as file:
        return file.read(), os.fstat(file.fileno()).st_mode & 0o777
