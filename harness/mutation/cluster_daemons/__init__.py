"""Small cluster daemons with planted defects, and how `votesim probe` is run on them. See README.md."""

import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from harness.mutation.probe_case import Case

SOURCES = Path(__file__).parent


@dataclass(frozen=True)
class Variant:
    daemon: str
    macro: str = "SOUND"

    def __str__(self) -> str:
        return f"{self.daemon}-{self.macro}"

    @property
    def options(self) -> list[str]:
        return ["--active", "serving", "--inactive", "standby", "--holders", "all" if self.daemon == "replica" else "one", "--agree", "view:"]

    def build(self, directory: Path) -> str:
        """Returns its path, relative to the directory."""
        libraries = ["-Wl,--as-needed", "-lvotequorum", "-lquorum", "-lcpg", "-lcfg", "-pthread"]
        subprocess.run(["cc", f"-D{self.macro}", SOURCES / f"{self.daemon}.c", *libraries, "-o", directory / "app"], check=True)
        return "./app"

    def case(self, rule: str) -> Case:
        """The rule is empty for a harmless variant."""
        return Case(str(self), lambda directory: [self.build(directory)], self.options, int(bool(rule)), rule, shortcut=["-x"] * bool(rule))


def cases() -> Iterator[Case]:
    for line in (SOURCES / "variants.tsv").read_text(encoding="utf-8").splitlines():
        if not line.startswith("#"):
            daemon, macro, rule, _ = line.split("\t")
            yield Variant(daemon, macro).case(rule.removeprefix("harmless"))
