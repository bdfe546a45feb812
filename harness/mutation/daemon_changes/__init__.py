"""Changes that a maintainer might make to four daemons, probed against a baseline of the unchanged one. See README.md."""

import subprocess
from dataclasses import dataclass
from pathlib import Path

import yaml

from harness.support import ROOT

Replacements = dict[str, str]
BASELINE = "unchanged.baseline"
LIBRARIES = ("-lquorum", "-lvotequorum", "-lcmap", "-lcpg")


@dataclass(frozen=True)
class Daemon:
    source: str
    options: list[str]
    harmless: dict[str, Replacements]
    defects: dict[str, Replacements]
    client: str = ""

    @property
    def changes(self) -> dict[str, Replacements]:
        return {**self.harmless, **self.defects}

    def build(self, directory: Path, replacements: Replacements) -> None:
        """Raises ValueError if a text does not occur exactly once."""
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

    def probe(self, votesim: Path, directory: Path, *options: str) -> subprocess.CompletedProcess[str]:
        command = [str(votesim), "probe", "-q", *self.options, "--baseline", BASELINE, *options, "--", "./daemon"]
        return subprocess.run(command, cwd=directory, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)

    def write_baseline(self, votesim: Path, directory: Path, *options: str) -> None:
        """Raises ValueError if probe fails."""
        self.build(directory, {})
        done = self.probe(votesim, directory, "--update", *options)
        if done.returncode:
            raise ValueError(f"{self.source} has no baseline: {done.stdout}")

    def wrong_verdict(self, votesim: Path, directory: Path, change: str, *options: str) -> str:
        """What probe prints if it fails a harmless change, or passes a defect. The directory has the baseline."""
        self.build(directory, self.changes[change])
        done = self.probe(votesim, directory, "-x", *options)
        return "" if (done.returncode != 0) == (change in self.defects) else f"status {done.returncode}\n{done.stdout}"


DAEMONS = {name: Daemon(**keys) for name, keys in yaml.safe_load(Path(__file__).with_name("changes.yaml").read_text(encoding="utf-8")).items()}
