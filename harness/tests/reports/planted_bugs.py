"""A daemon with planted bugs, for the tests of what failures and reports show of a program."""

import shutil
import subprocess
from pathlib import Path

from harness.support import ROOT

DATA = Path(ROOT, "harness/tests/data/showing")


def build(directory: Path, *flags: str) -> Path:
    """Leaves ./elect and elect.yaml in the directory."""
    shutil.copy(DATA / "elect.yaml", directory)
    subprocess.run(["cc", *flags, DATA / "elect.c", "-o", directory / "elect", "-pthread", "-lvotequorum"], check=True)
    return directory


def place_of(remark: str) -> str:
    """FILE:LINE of the comment "REMARK here"."""
    lines = (DATA / "elect.c").read_text().splitlines()
    return next(f"elect.c:{number}" for number, line in enumerate(lines, 1) if f"/* {remark} here */" in line)
