"""Remembers which C files have passed clang-tidy, by their content and that of the project's headers that they include."""

import hashlib
import os
import re
from pathlib import Path

INCLUDE = re.compile(rb'^\s*#\s*include\s*["<]([^">]+)[">]', re.M)


class PassedFiles:
    def __init__(self, root: Path, include_dirs: list[str], settings: bytes, changed: set[str] | None = None) -> None:
        """`settings` is all else that decides a result. System headers are no part of it; `make clean` forgets all results.

        `changed` has the files that differ from a commit at which all have passed, if one is known.
        """
        self.changed = changed
        self.root, self.include_dirs, self.settings = root, include_dirs, settings
        self.directory = root / "build/lint"
        self.sources: dict[str, tuple[bytes, list[str]]] = {}

    def is_source(self, path: str) -> bool:
        """A deleted header counts, so that the files which include it are checked."""
        return (self.root / path).is_file() or path in (self.changed or ())

    def read(self, path: str) -> tuple[bytes, list[str]]:
        """Its digest and its headers. A file is read once, so an edit during the check does not count as checked."""
        if path not in self.sources:
            text = (self.root / path).read_bytes() if (self.root / path).is_file() else b""
            candidates = (os.path.normpath(os.path.join(directory, name.decode()))
                          for name in INCLUDE.findall(text) for directory in (os.path.dirname(path), *self.include_dirs))
            self.sources[path] = hashlib.sha256(path.encode() + text).digest(), [each for each in candidates if self.is_source(each)]
        return self.sources[path]

    def reached(self, path: str) -> list[str]:
        reached = [path]
        for each in reached:
            reached.extend(header for header in self.read(each)[1] if header not in reached)
        return reached

    def marker(self, path: str) -> Path:
        return self.directory / hashlib.sha256(self.settings + b"".join(self.read(each)[0] for each in self.reached(path))).hexdigest()

    def __contains__(self, path: object) -> bool:
        if not isinstance(path, str) or not (self.root / path).is_file():
            return False
        return (self.changed is not None and self.changed.isdisjoint(self.reached(path))) or self.marker(path).exists()

    def add(self, path: str) -> None:
        self.directory.mkdir(parents=True, exist_ok=True)
        self.marker(path).touch()
