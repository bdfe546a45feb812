"""Probes each variant of the stores. Fails if a defect is missed, or if a sound variant is flagged or refused."""

import argparse
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from harness.mutation.request_store import DEFECTS, DISK_VARIANTS, SOUND, Variant, build
from harness.support import ROOT

KNET = "{scenario: knet, cluster: {nodes: 3}, totem: {transport: knet}, steps: [start: all]}"


def run_variant(arguments: argparse.Namespace, variant: Variant, directory: Path) -> subprocess.CompletedProcess[str]:
    def run(*words: str | Path) -> subprocess.CompletedProcess[str]:
        return subprocess.run([arguments.votesim.resolve(), *words], cwd=directory, capture_output=True, text=True, check=False)

    (directory / "knet.yaml").write_text(KNET, encoding="utf-8")
    only = f"cluster-{variant.scenario or '*'}"
    selection = ["--only", "cluster-start", "-o", "out"] if arguments.real else ["--only", only]
    store = build(variant.name, directory, variant.service)
    done = run("probe", "-q", *variant.options, *selection, *["knet.yaml"] * arguments.knet, "--", store)
    if not arguments.real or done.returncode:
        return done
    files = [path for path in sorted(directory.glob(f"out/probe-{only}.yaml")) if "error:" not in path.read_text(encoding="utf-8")]
    return run("run", "-q", "--programs", "--real", *files)


def is_probed_correctly(arguments: argparse.Namespace, variant: Variant) -> bool:
    with tempfile.TemporaryDirectory() as directory:
        done = run_variant(arguments, variant, Path(directory))
    findings = sorted(set(re.findall(r"^  accept +--known (\S+)", done.stderr, re.MULTILINE)))
    is_correct = done.returncode == 1 and any(each.startswith(variant.finding) for each in findings) if variant.finding else done.returncode == 0
    print("ok   " if is_correct else "WRONG", f"{variant.service} {variant.name}: status {done.returncode}", *findings, flush=True)
    return is_correct


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--votesim", type=Path, default=Path(ROOT, "votesim"))
    parser.add_argument("--knet", action="store_true")
    parser.add_argument("--real", action="store_true")
    parser.add_argument("--service", choices=["store", "ledger", "mirror"])
    arguments = parser.parse_args()
    variants = [*(Variant("store", each) for each in SOUND), *DISK_VARIANTS]
    variants += [Variant("store", each, finding=finding) for each, (finding, scenario) in DEFECTS.items()
                 if not (arguments.real and scenario == "sends-fail")]
    variants = [each for each in variants if arguments.service in (None, each.service)]
    sound = [is_probed_correctly(arguments, each) for each in variants if not each.finding]
    found = [is_probed_correctly(arguments, each) for each in variants if each.finding]
    print(f"{sum(found)} of {len(found)} defects found, {sound.count(False)} of {len(sound)} sound variants flagged")
    return 0 if all(found + sound) else 1


if __name__ == "__main__":
    sys.exit(main())
