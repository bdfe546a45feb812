"""Remembers which C files have passed clang-tidy, by their content and that of the project's headers that they include."""

import hashlib
import os
import re
from pathlib import Path

INCLUDE = re.compile(rb'^\s*#\s*include\s*["<]([^">]+)[">]', re.M)


class PassedFiles:
    def __init__(self, root: Path, include_dirs: list[str], settings: bytes) -> None:
        """`settings` is all else that decides a result. System headers are no part of it; `make clean` forgets all results."""
        self.root, self.include_dirs, self.settings = root, include_dirs, settings
        self.directory = root / "build/lint"
        self.sources: dict[str, tuple[bytes, list[str]]] = {}

    def read(self, path: str) -> tuple[bytes, list[str]]:
        """Its digest and its headers. A file is read once, so an edit during the check does not count as checked."""
        if path not in self.sources:
            text = (self.root / path).read_bytes()
            candidates = (os.path.normpath(os.path.join(directory, name.decode()))
                          for name in INCLUDE.findall(text) for directory in (os.path.dirname(path), *self.include_dirs))
            self.sources[path] = hashlib.sha256(path.encode() + text).digest(), [each for each in candidates if (self.root / each).is_file()]
        return self.sources[path]

    def marker(self, path: str) -> Path:
        reached = [path]
        for each in reached:
            reached.extend(header for header in self.read(each)[1] if header not in reached)
        return self.directory / hashlib.sha256(self.settings + b"".join(self.read(each)[0] for each in reached)).hexdigest()

    def __contains__(self, path: object) -> bool:
        return isinstance(path, str) and (self.root / path).is_file() and self.marker(path).exists()

    def add(self, path: str) -> None:
        self.directory.mkdir(parents=True, exist_ok=True)
        self.marker(path).touch()
