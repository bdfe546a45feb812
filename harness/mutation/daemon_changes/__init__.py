"""Changes that a maintainer might make to four daemons, probed against a baseline of the unchanged one. See README.md."""

import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import yaml

from harness.mutation.probe_case import Case
from harness.support import ROOT

Replacements = dict[str, str]
LIBRARIES = ("-lquorum", "-lvotequorum", "-lcmap", "-lcpg")


@dataclass(frozen=True)
class Daemon:
    source: str
    options: list[str]
    harmless: dict[str, Replacements]
    defects: dict[str, Replacements]
    results: dict[str, str]  # of each defect: the status and the id
    client: str = ""

    @property
    def changes(self) -> dict[str, Replacements]:
        return {**self.harmless, **self.defects}

    def build(self, directory: Path, replacements: Replacements) -> list[str]:
        """Returns its command. Raises ValueError if a text does not occur exactly once."""
        source, program = Path(ROOT, self.source), directory / "daemon"
        text = source.read_text(encoding="utf-8")
        for old, new in replacements.items():
            if text.count(old) != 1:
                raise ValueError(f"{self.source} has {old!r} {text.count(old)} times, not once")
            text = text.replace(old, new)
        changed = program.with_suffix(".c") if source.suffix == ".c" else program
        changed.write_text(text, encoding="utf-8")
        if source.suffix == ".c":
            subprocess.run(["cc", "-g", "-DVARIANT=SOUND", f"-I{source.parent}", changed, *LIBRARIES, "-o", program], check=True)
        program.chmod(0o755)
        if self.client:
            subprocess.run(["cc", Path(ROOT, self.client), "-o", directory / "client"], check=True)
        return ["./daemon"]

    def cases(self, name: str, only: str = "*") -> Iterator[Case]:
        unchanged = Case(name, partial(self.build, replacements={}), self.options, only=only)
        for change, replacements in self.changes.items():
            status, _, expected = self.results[change].partition(" ") if change in self.defects else ("0", "", "")
            yield Case(f"{name}-{change}", partial(self.build, replacements=replacements), self.options, int(status), expected, only,
                       shortcut=["-x"] if expected else [], baseline=unchanged)


DAEMONS = {name: Daemon(**keys) for name, keys in yaml.safe_load(Path(__file__).with_name("changes.yaml").read_text(encoding="utf-8")).items()}


def cases() -> Iterator[Case]:
    return (case for name, daemon in DAEMONS.items() for case in daemon.cases(name))
