"""Archives the baselines and the files of `probe -o` that a release writes, with the probed sources and the release's verdicts.

usage: python3 -m harness.tests.data.recordings.released_probes NAME TREE

TREE is a built checkout of the release. The archive is harness/tests/data/recordings/probes/NAME.tar.xz; test_released_probes.py checks
every later version against it. Needs root, and corosync's client libraries.
"""

import argparse
import json
import subprocess
import tempfile
from pathlib import Path
from typing import Any

from harness.mutation.request_store import OPTIONS
from harness.tests.data.recordings import releases

STORED = releases.STORED / "probes"
SOURCES = ["harness/tests/data/clients/defects.c", *(f"harness/mutation/request_store/{name}" for name in ("ask.c", "service.h", "store.c"))]
BUILD_STORE = "cc ask.c -o ask && cc -g -DVARIANT=%s store.c -lcpg -lquorum -o store"
# `worse` builds the program with a defect that the baseline does not have. `few` selects scenarios that show the defects of both builds.
PROBES: dict[str, dict[str, Any]] = {
    "client": {"build": "cc -pthread defects.c -lquorum -o client", "few": "quorum-[ilt]*[tsy]",
               "worse": "sed -i 's/has(\"crashes-at-error\")/true/' defects.c && cc -pthread defects.c -lquorum -o client",
               "arguments": ["--grace=5s", "--active=serving", "--inactive=suspended", "--", "./client", "crashes-at-loss"]},
    "store": {"build": BUILD_STORE % "MINORITY_WRITES", "worse": BUILD_STORE % "LOWEST_DONATES", "few": "cluster-[ho]*er-[ik][si]*ed",
              "arguments": [*OPTIONS, "--", "./store"]},
}


def collect(tree: Path, name: str, directory: Path) -> dict[str, bytes]:
    """The files of one probe, by their names in the archive."""
    for source in SOURCES:
        (directory / Path(source).name).write_bytes((tree / source).read_bytes())
    subprocess.run(PROBES[name]["build"], shell=True, cwd=directory, check=True)
    command = [str(tree / "votesim"), "probe", "-q", "--strict", "--baseline=probe.baseline", "--update", "-o", "written", *PROBES[name]["arguments"]]
    subprocess.run(command, cwd=directory, check=True)
    done = subprocess.run([tree / "votesim", "run", "-q", "--programs", "--json", "-", "written"], cwd=directory, capture_output=True, text=True, check=False)
    (directory / "results.json").write_text(json.dumps({**PROBES[name], "verdicts": releases.verdicts(done.stdout)}), encoding="utf-8")
    return {f"{name}/{path.relative_to(directory)}": path.read_bytes() for path in directory.rglob("*.*")}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("name")
    parser.add_argument("tree", type=Path)
    options, files = parser.parse_args(), {}
    for name in PROBES:
        with tempfile.TemporaryDirectory() as directory:
            files.update(collect(options.tree.resolve(), name, Path(directory)))
    releases.write_archive(STORED / f"{options.name}.tar.xz", files)


if __name__ == "__main__":
    main()
