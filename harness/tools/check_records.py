"""Remembers which long checks have passed, by their inputs: for `make release-check`, `make conform` and `make systems`."""

import hashlib
import os
import shutil
import subprocess
from collections.abc import Iterable
from pathlib import Path

from harness.support import BUILD

RECORDS = Path(BUILD, "release-check", "records")
# A check names the paths that it does not read, as pathspecs of git. So a file in a new place repeats every check.
PAGES = ("*.md",)
TEST_MODULES = "harness/tests/*/test_*.py"
# A comparison, search or benchmark builds with `make all`, and imports no test. It may read the tests' data.
NOT_READ_BY_MEASUREMENTS = (*PAGES, TEST_MODULES, "harness/packaging", "reports/results")
BUILD_VARIABLES = ("CC", "AR", "CFLAGS", "CPPFLAGS", "LDFLAGS", "CONFIG")
VERSIONS = """${CC:-gcc} --version; make --version; /usr/bin/python3 --version; uname -rm; dpkg-query -W"""


def files_digest(tree: Path, unread: Iterable[str] = PAGES, within: str = ".") -> str:
    """The names, modes and contents of the files that match the pathspec `within`, and none of `unread`."""
    paths = [within, *(f":!{path}" for path in unread)]
    names = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", *paths], cwd=tree)
    digest = hashlib.sha256()
    for name in sorted(filter(None, names.split(b"\0"))):
        path = tree / os.fsdecode(name)
        if path.is_symlink() or path.is_file():
            content = os.readlink(bytes(path)) if path.is_symlink() else path.read_bytes()
            digest.update(b"%s\0%d\0%d\0%s" % (name, os.access(path, os.X_OK), len(content), content))
    return digest.hexdigest()


def tool_versions() -> set[str]:
    return set(subprocess.run(["sh", "-c", VERSIONS], capture_output=True, text=True, check=False).stdout.splitlines())


def duration(seconds: float) -> str:
    return f"{seconds:.0f} s" if seconds < 120 else f"{seconds / 60:.0f} min"


class Record:
    """A directory for one check with certain inputs.

    Checks install packages, so the tools cannot be part of its name. It is emptied when one that it has seen is upgraded or removed.
    """

    def __init__(self, records: Path, inputs: Iterable[str]) -> None:
        key = repr([*inputs, *map(os.environ.get, BUILD_VARIABLES)])
        self.directory = records / hashlib.sha256(key.encode()).hexdigest()[:16]
        self.tools, self.passed = self.directory / "tools", self.directory / "passed"
        if self.tools.exists() and not set(self.tools.read_text(encoding="utf-8").splitlines()) <= tool_versions():
            shutil.rmtree(self.directory)
        if not self.passed.exists():
            self.write(self.tools, "\n".join(sorted(tool_versions())))

    def write(self, path: Path, text: str) -> None:
        self.directory.mkdir(parents=True, exist_ok=True)
        partial = path.with_suffix(".partial")
        partial.write_text(text, encoding="utf-8")
        partial.replace(path)

    def add_pass(self, seconds: float, output: str = "") -> None:
        self.write(self.tools, "\n".join(sorted(tool_versions())))
        self.write(self.directory / "duration", duration(seconds))
        self.write(self.passed, output)

    def earlier(self) -> str:
        """How long the recorded pass took."""
        return f"earlier, in {(self.directory / 'duration').read_text(encoding='utf-8')}"
