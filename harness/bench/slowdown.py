"""The CPU time of everyday commands, side by side with the previous release. `make bench` fails above LIMIT."""

import functools
import os
import shlex
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from harness.bench import cluster_report
from harness.bench.real_core import TIE_BREAKER
from harness.bench.release_ratio import baseline_program, cpu_seconds, side_by_side
from harness.support import ROOT

LIMIT = 1.25
# The first word is a program in the directory of either build.
COMMANDS = {
    "changes of 3 nodes": "votesim bench changes --nodes 3 --changes 20000",
    "changes of 32 nodes": "votesim bench changes --nodes 32 --changes 1000",
    "changes on the real core": "votesim bench changes --real-core --changes 10000",
    "scenarios": "votesim run -q --seeds 1..2000 split.yaml",
    "unit tests from C": "bench_session",
    "swarm": "votesim swarm --runs=5000 --seed=1 --findings=findings",
    "explore": "votesim explore --depth=8 --known=atb-two-tie-breakers tie-breaker.yaml",
    "report on 5 nodes": "votesim explore corosync.conf",
    "real daemons": "votesim run -q --real --seeds 1..3 split.yaml",
    "programs": f"votesim run -q --programs --seeds 1..5 {shlex.quote(ROOT)}/scenarios/programs/clients.yaml",
    "programs that log": "votesim run -q --programs logging.yaml",
    "Pacemaker": f"votesim run -q --programs {shlex.quote(ROOT)}/scenarios/pacemaker/two-nodes.yaml",
    "probe": "votesim probe -q -- ./poll",
    "search of a program": "votesim swarm --programs --runs=65 --seed=1 --findings=findings lease.yaml",
}
SPLIT = """\
scenario: split
cluster: {nodes: 3}
totem: {transport: knet}
steps:
  - start: all
  - trackstart: {node: 3, client: app, flags: CHANGES}
  - {isolate: 3, expect: {quorate: {1: true, 3: false}}}
  - wait: 60s
  - {heal: all, expect: {quorate: true}}
"""
LOGGING = """\
scenario: logging
cluster: {nodes: 3}
programs:
  app: {node: all, boot: true, run: [perl, -e, "open LOG, '>>/var/log/app.log'; select undef, undef, undef, 0.01 while syswrite LOG, qq(line\\n)"]}
steps: [start: all, {wait: 60s, expect: {exit: {app: running}}}]
"""
LEASE = Path(ROOT, "harness/tests/data/properties/lease.c")


def write_inputs(directory: Path) -> None:
    texts = {"split.yaml": SPLIT, "logging.yaml": LOGGING, "tie-breaker.yaml": TIE_BREAKER, "corosync.conf": cluster_report.conf(5, "")}
    for name, text in texts.items():
        (directory / name).write_text(text, encoding="utf-8")
    shutil.copy(LEASE.with_suffix(".yaml"), directory)
    for source in (LEASE, Path(ROOT, "scenarios/programs/poll.c")):
        subprocess.run(["cc", source, "-Wl,--as-needed", "-lvotequorum", "-o", directory / source.stem], check=True)


def figures(program: str, times: int) -> Iterator[tuple[str, str, str, list[str], float]]:
    """What, measured, target, command, ratio."""
    with tempfile.TemporaryDirectory() as directory:
        write_inputs(Path(directory))
        for what, command in COMMANDS.items():
            name, *arguments = shlex.split(command)
            paths = (each if name == "votesim" else os.path.join(os.path.dirname(each), name) for each in (program, baseline_program()))
            ours, theirs = (functools.partial(cpu_seconds, [path, *arguments], directory) for path in paths)
            seconds, ratio = side_by_side(ours, theirs, times, LIMIT)
            yield f"{what}, CPU", f"{seconds:.2f} s, {ratio:.2f} times the previous release's", f"<= {LIMIT} times", [name, *arguments], ratio
