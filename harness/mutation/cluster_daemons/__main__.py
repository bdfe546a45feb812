"""Probes each variant. Fails if too few harmful ones are found, or if a harmless one is flagged or refused."""

import argparse
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from harness.mutation.cluster_daemons import FOUND_MIN, Variant, variants
from harness.support import ROOT


def is_probed_correctly(votesim: Path, variant: Variant) -> bool:
    with tempfile.TemporaryDirectory() as directory:
        command = [str(votesim), "probe", "-q", *variant.options, "--", variant.build(Path(directory))]
        done = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)
    is_correct = done.returncode == int(variant.is_harmful)
    findings = re.findall(r"^  accept +--known (\S+)", done.stderr + done.stdout, re.MULTILINE)
    print("ok   " if is_correct else "WRONG", f"{variant}: status {done.returncode}", *findings, flush=True)
    return is_correct


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--votesim", type=Path, default=Path(ROOT, "votesim"))
    votesim = parser.parse_args().votesim.resolve()
    harmless = [is_probed_correctly(votesim, each) for each in variants() if not each.is_harmful]
    harmful = [is_probed_correctly(votesim, each) for each in variants() if each.is_harmful]
    print(f"{sum(harmful)} of {len(harmful)} harmful found (at least {FOUND_MIN}), {harmless.count(False)} of {len(harmless)} harmless flagged")
    return 0 if sum(harmful) >= FOUND_MIN and all(harmless) else 1


if __name__ == "__main__":
    sys.exit(main())
