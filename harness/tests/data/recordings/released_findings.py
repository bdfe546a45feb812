"""Archives files of `swarm --findings` that a release writes, with its own report of each.

usage: python3 -m harness.tests.data.recordings.released_findings NAME TREE [SEARCH...]

TREE is a built checkout of the release. The archive is harness/tests/data/recordings/findings/NAME.tar.xz; test_released_findings.py
opens it with every later version. Needs root and corosync.
"""

import argparse
import hashlib
import json
import subprocess
import tempfile
from pathlib import Path
from typing import Any

from harness.support import ROOT
from harness.tests.data.recordings.releases import write_archive

STORED = Path(ROOT, "harness", "tests", "data", "recordings", "findings")
COROSYNC = Path("/usr/sbin/corosync")
INPUTS = {
    "corosync.conf": "totem {\n    version: 2\n}\nnodelist {\n"
    + "".join(f"    node {{\n        ring0_addr: 10.0.0.{node}\n        nodeid: {node}\n    }}\n" for node in (1, 2))
    + "}\nquorum {\n    provider: corosync_votequorum\n    two_node: 1\n}\n",
    "fault.yaml": """scenario: fault
cluster: {nodes: 4, quorum: {auto_tie_breaker: 1}}
steps:
  - start: all
  - fault: {node: 1, client: client, call: getinfo, error: TRY_AGAIN}
  - getinfo: {node: 1}
""",
    "service.yaml": """scenario: service
tags: [program-running]
cluster: {nodes: 3}
programs:
  service: {node: 3, run: [sh, -c, "while sleep 1; do corosync-quorumtool -s >/dev/null || exit 3; done"]}
steps:
  - start: all
  - run: service
  - wait: 3s
  - wait: 3s
""",
}
# What identifies each search, and what only selects its runs.
SEARCHES = {
    "random": (["--seed=5"], ["--learn", "--runs=256"]),
    "conf": (["corosync.conf"], ["--runs=40"]),
    "scenario": (["fault.yaml"], ["--runs=40"]),
    "programs": (["--programs", "service.yaml"], ["--runs=6"]),
    "real": (["--real"], ["--runs=40"]),
    "real-core": (["--real-core"], ["--runs=100"]),
}


def corosync_digest() -> str:
    return hashlib.sha256(COROSYNC.read_bytes()).hexdigest()


def search(program: Path, directory: Path, name: str) -> dict[str, Any]:
    """Writes NAME.findings, and returns what the release reports from it."""
    arguments, runs = SEARCHES[name]
    subprocess.run([program, "swarm", *arguments, *runs, f"--findings={name}.findings"], cwd=directory, check=True)
    done = subprocess.run([program, "swarm", *arguments, f"--tell={name}.findings", "--format=json"], cwd=directory, stdout=subprocess.PIPE)
    return {"arguments": arguments, "status": done.returncode, "report": json.loads(done.stdout)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("name")
    parser.add_argument("tree", type=Path)
    parser.add_argument("searches", nargs="*", default=list(SEARCHES))
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as temporary:
        directory = Path(temporary)
        for name, text in INPUTS.items():
            (directory / name).write_text(text)
        results = {name: search(options.tree.resolve() / "votesim", directory, name) for name in options.searches}
        text = json.dumps({"corosync": corosync_digest(), "searches": results}, indent=1)
        (directory / "results.json").write_text(text.replace(f"{options.tree.resolve()}/", "").replace(temporary, "."))
        write_archive(STORED / f"{options.name}.tar.xz", {path.name: path.read_bytes() for path in directory.iterdir()})


if __name__ == "__main__":
    main()
