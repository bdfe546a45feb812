"""The output of the example programs on real daemons and on a virtual node.

examples.output has their output on corosync 3.1.7, step by step. After changing a program or the steps, regenerate it as root:

    python3 -m harness.tests.data.services.examples
"""

import json
import os
import re
import subprocess
import tempfile
import time
from collections.abc import Callable

from harness.conform.live import processes
from harness.conform.live.cluster import Cluster
from harness.support import ROOT, votesim
from .transcripts import DIRECTORY, NamedConfiguration

OUTPUT_PATH = os.path.join(DIRECTORY, "examples.output")
NODE = 3
SETTLE_S = 3
PROGRAMS = {
    "poll.c": ["{directory}/poll"],
    "track.py": ["/usr/bin/python3", "-u", f"{ROOT}/scenarios/programs/track.py"],
    "corosync-quorumtool -m": ["stdbuf", "-oL", "corosync-quorumtool", "-m"],
}
# Each step in scenario syntax, and as an action on a real cluster.
STEPS: list[tuple[str, Callable[[Cluster], None]]] = [
    ("wait: 0ms", lambda cluster: None),
    ("partition: [[1, 2], [3]]", lambda cluster: cluster.partition([[1, 2], [3]])),
    ("heal: all", lambda cluster: cluster.heal()),
    ("crash: 2", lambda cluster: cluster.crash(2)),
    ("start: 2", lambda cluster: cluster.start(2)),
    ("stop: 3", lambda cluster: cluster.stop(3)),
]

Printed = dict[str, list[list[str]]]  # by program, for each step


def build(directory: str) -> None:
    """Compile the C client into `directory`. Raises CalledProcessError."""
    subprocess.run(["cc", f"{ROOT}/scenarios/programs/poll.c", "-lvotequorum", "-o", f"{directory}/poll"], check=True)


def with_directory(command: list[str], directory: str) -> list[str]:
    """The command, with the directory of the C client filled in."""
    return [word.format(directory=directory) for word in command]


def normalize(line: str) -> str:
    """Mask what differs between runs: the date and the ring id."""
    return re.sub(r"^(Date|Ring ID):.*", r"\1: …", " ".join(line.split()))


def on_real_daemons() -> Printed:
    """Raises OSError, CalledProcessError, TimeoutError."""
    printed: Printed = {name: [] for name in PROGRAMS}
    with Cluster([1, 2, 3], NamedConfiguration([{"id": 1}, {"id": 2}, {"id": 3}], [])) as cluster:
        build(cluster.folder)
        for nodeid in cluster.nodes:
            cluster.start(nodeid)
        time.sleep(2 * SETTLE_S)
        files = {name: open(os.path.join(cluster.folder, f"{i}.printed"), "w+", encoding="utf-8") for i, name in enumerate(PROGRAMS)}
        running = [processes.spawn(cluster.nodes[NODE].namespace.enter(*with_directory(command, cluster.folder)), stdout=files[name], stderr=files[name])
                   for name, command in PROGRAMS.items()]
        try:
            for _, do in STEPS:
                do(cluster)
                time.sleep(SETTLE_S)
                for name in PROGRAMS:
                    with open(files[name].name, encoding="utf-8") as file:
                        lines = [normalize(line) for line in file]
                    printed[name].append(lines[sum(map(len, printed[name])):])
        finally:
            for program in running:
                processes.kill(program)
            for file in files.values():
                file.close()
    return printed


def on_virtual_nodes(program: str) -> Printed:
    """`program` is votesim. Raises ValueError with its output if it fails."""
    with tempfile.TemporaryDirectory() as directory:
        build(directory)
        names = [f"p{i}" for i in range(len(PROGRAMS))]
        commands = "".join(f"  {name}: {{node: {NODE}, run: {json.dumps(with_directory(command, directory))}}}\n"
                           for name, command in zip(names, PROGRAMS.values()))
        starts = "".join(f"  - run: {name}\n" for name in names)
        steps = "".join(f"  - {step}\n  - wait: {SETTLE_S}s\n" for step, _ in STEPS)
        with open(f"{directory}/s.yaml", "w", encoding="utf-8") as file:
            file.write(f"scenario: examples\ntags: [long-cut, program-running]\ncluster: {{nodes: 3}}\n"
                       f"programs:\n{commands}steps:\n  - start: all\n{starts}{steps}")
        done = votesim(program, "run", "--programs", "--trace", "-", f"{directory}/s.yaml")
    if done.returncode:
        raise ValueError(done.stdout + done.stderr)
    printed: Printed = {name: [[] for _ in STEPS] for name in PROGRAMS}
    for text in done.stdout.splitlines():
        line = json.loads(text) if text.startswith("{") else {}
        output = line.get("line", line.get("error_line"))
        if output is not None:
            step = max(0, line["step"] - 1 - len(names)) // 2
            printed[list(PROGRAMS)[names.index(line["program"])]][step].append(normalize(output))
    return printed


# ---- the file


def serialize(printed: Printed) -> str:
    """The contents of examples.output."""
    lines = []
    for name, steps in printed.items():
        lines.append(f"== {name}")
        for (step, _), output in zip(STEPS, steps):
            lines += [f"-- {step}", *output]
    return "\n".join(lines) + "\n"


def read() -> Printed:
    """Parse examples.output."""
    with open(OUTPUT_PATH, encoding="utf-8") as file:
        programs = re.split(r"^== (.*)\n", file.read(), flags=re.M)[1:]
    return {name: [step.splitlines() for step in re.split(r"^-- .*\n", text, flags=re.M)[1:]] for name, text in zip(programs[::2], programs[1::2])}


def main() -> None:
    """Regenerate examples.output from real daemons."""
    printed = on_real_daemons()
    with open(OUTPUT_PATH, "w", encoding="utf-8") as file:
        file.write(serialize(printed))


if __name__ == "__main__":
    main()
