"""The reports and findings in a campaign's directory. A file is replaced or deleted only while it is as the campaign wrote it."""

from __future__ import annotations

import contextlib
import hashlib
import itertools
import json
import os
import secrets

from terminal import Refused, warn
from votesim_builds import digest

RECORD = "campaign-files.json"
ELSEWHERE = "name another directory with --output"


def encoded(text: str) -> bytes:
    return text.encode(errors="surrogateescape")


def write_whole(path: str, text: str) -> None:
    """The file has all of it, or is as it was, whatever ends the program or the machine."""
    beside = os.path.join(os.path.dirname(path), f".votesim-{secrets.token_hex(8)}")
    try:
        with open(beside, "xb") as file:
            file.write(encoded(text))
            file.flush()
            os.fsync(file.fileno())
        os.replace(beside, path)
    except OSError as problem:
        with contextlib.suppress(OSError):
            os.remove(beside)
        raise Refused(f"cannot write {path}: {problem.strerror}") from problem


class Output:
    """RECORD lists the name and digest of each file that was written."""

    def __init__(self, directory: str) -> None:
        self.directory = directory
        self.written = self._read_record()
        self.pending: dict[str, str] = {}  # text by name

    def path(self, name: str) -> str:
        return os.path.join(self.directory, name)

    def _read_record(self) -> set[tuple[str, str]]:
        if not os.path.lexists(self.path(RECORD)):
            return set()
        try:
            with open(self.path(RECORD), encoding="utf-8") as file:
                written = {(name, known) for name, known in json.load(file)["written"]}
            return {(name, known) for name, known in written if os.path.dirname(name) in ("", "findings")}
        except (ValueError, TypeError, KeyError) as problem:
            raise Refused(f"{self.path(RECORD)} is not a campaign's file: {ELSEWHERE}") from problem

    def _save_record(self, written: set[tuple[str, str]]) -> None:
        write_whole(self.path(RECORD), json.dumps({"written": sorted(written)}, indent=1) + "\n")
        self.written = written

    def _is_own(self, name: str) -> bool:
        return not os.path.islink(self.path(name)) and (name, digest(self.path(name))) in self.written

    def find(self, stem: str, suffix: str) -> str:
        """The name under which such a file was last written; "": it was not, or has been changed since."""
        return next((name for name, _ in sorted(self.written) if name.startswith(stem) and name.endswith(suffix) and self._is_own(name)), "")

    def choose(self, wanted: str) -> str:
        """The name itself, or NAME.2.SUFFIX and so on where a user's file has it."""
        stem, suffix = os.path.splitext(wanted)
        names = itertools.chain([wanted], (f"{stem}.{number}{suffix}" for number in itertools.count(2)))
        name = next(name for name in names if not os.path.lexists(self.path(name)) or self._is_own(name))
        if name != wanted:
            warn(f"{self.path(wanted)} is kept, as the campaign did not write it or it was edited: the new one is {self.path(name)}")
        return name

    def add(self, wanted: str, text: str) -> str:
        """For commit(); returns the name that it gets."""
        name = self.choose(wanted)
        self.pending[name] = text
        return name

    def commit(self, keeps_older: bool = False) -> None:
        """Writes the files, and deletes those of an earlier report. The record is true at every moment in between."""
        new = {(name, hashlib.sha256(encoded(text)).hexdigest()) for name, text in self.pending.items()}
        older = {(name, known) for name, known in self.written if name not in self.pending}
        self._save_record(self.written | new)
        for name, text in self.pending.items():
            os.makedirs(os.path.dirname(self.path(name)), exist_ok=True)
            write_whole(self.path(name), text)
        kept = {(name, known) for name, known in older if keeps_older and os.path.dirname(name)}
        for name, _ in older - kept:
            if self._is_own(name):
                os.remove(self.path(name))
        self._save_record(new | kept)
        self.pending = {}
