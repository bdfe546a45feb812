"""Small cluster daemons with planted defects, and how `votesim probe` is run on them. See README.md."""

import subprocess
from dataclasses import dataclass
from pathlib import Path

SOURCES = Path(__file__).parent
FOUND_MIN = 28


@dataclass(frozen=True)
class Variant:
    daemon: str
    macro: str = "SOUND"
    is_harmful: bool = False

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


def variants() -> list[Variant]:
    rows = [line.split("\t") for line in (SOURCES / "variants.tsv").read_text(encoding="utf-8").splitlines() if not line.startswith("#")]
    return [Variant(daemon, macro, label == "harmful") for daemon, macro, label, _ in rows]
