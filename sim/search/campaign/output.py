"""The reports and findings in a campaign's directory. A file is replaced or deleted only if it is unchanged since the campaign wrote it."""

from __future__ import annotations

import contextlib
import hashlib
import itertools
import json
import os
import secrets

from terminal import CampaignError, warn
from votesim_builds import digest

RECORD = "campaign-files.json"
OUTPUT_HINT = "name another directory with --output"


def encoded(text: str) -> bytes:
    return text.encode(errors="surrogateescape")


def write_atomically(path: str, text: str) -> None:
    """The file is either complete or unchanged, even after a crash or a power loss."""
    temporary = os.path.join(os.path.dirname(path), f".votesim-{secrets.token_hex(8)}")
    try:
        with open(temporary, "xb") as file:
            file.write(encoded(text))
            file.flush()
            os.fsync(file.fileno())
        os.replace(temporary, path)
    except OSError as exception:
        with contextlib.suppress(OSError):
            os.remove(temporary)
        raise CampaignError(f"cannot write {path}: {exception.strerror}") from exception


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
                written = {(name, file_digest) for name, file_digest in json.load(file)["written"]}
            return {(name, file_digest) for name, file_digest in written if os.path.dirname(name) in ("", "findings")}
        except (ValueError, TypeError, KeyError) as exception:
            raise CampaignError(f"{self.path(RECORD)} was not written by a campaign: {OUTPUT_HINT}") from exception

    def _save_record(self, written: set[tuple[str, str]]) -> None:
        write_atomically(self.path(RECORD), json.dumps({"written": sorted(written)}, indent=1) + "\n")
        self.written = written

    def _is_unchanged(self, name: str) -> bool:
        return not os.path.islink(self.path(name)) and (name, digest(self.path(name))) in self.written

    def find(self, stem: str, suffix: str) -> str:
        """The name under which such a file was last written; "": it was not, or has been changed since."""
        return next((name for name, _ in sorted(self.written) if name.startswith(stem) and name.endswith(suffix) and self._is_unchanged(name)), "")

    def choose(self, wanted: str) -> str:
        """Returns the wanted name, or NAME.2.SUFFIX and so on if a user's file has that name."""
        stem, suffix = os.path.splitext(wanted)
        names = itertools.chain([wanted], (f"{stem}.{number}{suffix}" for number in itertools.count(2)))
        name = next(name for name in names if not os.path.lexists(self.path(name)) or self._is_unchanged(name))
        if name != wanted:
            warn(f"{self.path(wanted)} is kept, as the campaign did not write it or it was edited: the new one is {self.path(name)}")
        return name

    def add(self, wanted: str, text: str) -> str:
        """Queues a file for commit(), and returns the name that it gets."""
        name = self.choose(wanted)
        self.pending[name] = text
        return name

    def commit(self, keep_older_findings: bool = False) -> None:
        """Writes the files, and deletes those of an earlier report. The record stays valid if this is interrupted."""
        new = {(name, hashlib.sha256(encoded(text)).hexdigest()) for name, text in self.pending.items()}
        older = {(name, file_digest) for name, file_digest in self.written if name not in self.pending}
        self._save_record(self.written | new)
        for name, text in self.pending.items():
            os.makedirs(os.path.dirname(self.path(name)), exist_ok=True)
            write_atomically(self.path(name), text)
        retained = {(name, file_digest) for name, file_digest in older if keep_older_findings and os.path.dirname(name)}
        for name, _ in older - retained:
            if self._is_unchanged(name):
                os.remove(self.path(name))
        self._save_record(new | retained)
        self.pending = {}
