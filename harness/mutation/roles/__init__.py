"""A daemon that takes or gives up its role at the wrong moment, and how `votesim probe` is run on it. See README.md."""

import subprocess
from collections.abc import Iterator
from pathlib import Path

from harness.mutation.probe_case import Case

SOURCES = Path(__file__).parent
OPTIONS = ["--active", "leading", "--inactive", "standby", "--holders", "one"]


def build(directory: Path) -> str:
    """Returns its path, relative to the directory."""
    subprocess.run(["cc", SOURCES / "keeper.c", "-lvotequorum", "-lcpg", "-o", directory / "keeper"], check=True)
    return "./keeper"


def case(arguments: str, rule: str) -> Case:
    """The rule is empty for a harmless variant."""
    return Case(arguments, lambda directory: [build(directory), *arguments.split()], OPTIONS, int(bool(rule)), rule, shortcut=["-x"] * bool(rule))


def cases() -> Iterator[Case]:
    for line in (SOURCES / "variants.tsv").read_text(encoding="utf-8").splitlines():
        if not line.startswith("#"):
            arguments, rule, _ = line.split("\t")
            yield case(arguments, rule.removeprefix("harmless"))
