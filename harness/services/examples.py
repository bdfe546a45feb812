"""What the example programs print on a node of real daemons, and on a virtual node.

examples.printed has what they printed on corosync 3.1.7, step by step. After a change of a program or of the steps (root):

    python3 -m harness.services.examples
"""

import json
import os
import re
import subprocess
import tempfile
import time
from collections.abc import Callable

from ..live import processes
from ..live.cluster import Cluster
from ..support import ROOT, votesim
from .stories import FOLDER, Named

TOLD = os.path.join(FOLDER, "examples.printed")
NODE = 3
CALM_S = 3
PROGRAMS = {
    "poll.c": ["{folder}/poll"],
    "track.py": ["/usr/bin/python3", "-u", f"{ROOT}/scenarios/programs/track.py"],
    "corosync-quorumtool -m": ["stdbuf", "-oL", "corosync-quorumtool", "-m"],
}
# As a scenario says it, and as a real cluster does it.
STEPS: list[tuple[str, Callable[[Cluster], None]]] = [
    ("wait: 0ms", lambda cluster: None),
    ("partition: [[1, 2], [3]]", lambda cluster: cluster.partition([[1, 2], [3]])),
    ("heal: all", lambda cluster: cluster.heal()),
    ("crash: 2", lambda cluster: cluster.crash(2)),
    ("start: 2", lambda cluster: cluster.start(2)),
    ("stop: 3", lambda cluster: cluster.stop(3)),
]

Printed = dict[str, list[list[str]]]  # by program, for each step


def build(folder: str) -> None:
    """The C client, into `folder`. Raises CalledProcessError."""
    subprocess.run(["cc", f"{ROOT}/scenarios/programs/poll.c", "-lvotequorum", "-o", f"{folder}/poll"], check=True)


def placed(command: list[str], folder: str) -> list[str]:
    """With the C client where `build` has put it."""
    return [word.format(folder=folder) for word in command]


def plain(line: str) -> str:
    """Without what is another on each run: the date, and the ring's number, which counts all rings before."""
    return re.sub(r"^(Date|Ring ID):.*", r"\1: …", " ".join(line.split()))


def on_real_daemons() -> Printed:
    """Raises OSError, CalledProcessError, TimeoutError."""
    printed: Printed = {name: [] for name in PROGRAMS}
    with Cluster([1, 2, 3], Named([{"id": 1}, {"id": 2}, {"id": 3}], [])) as cluster:
        build(cluster.folder)
        for nodeid in cluster.nodes:
            cluster.start(nodeid)
        time.sleep(2 * CALM_S)
        files = {name: open(os.path.join(cluster.folder, f"{i}.printed"), "w+", encoding="utf-8") for i, name in enumerate(PROGRAMS)}
        running = [processes.spawn(cluster.nodes[NODE].namespace.enter(*placed(command, cluster.folder)), stdout=files[name], stderr=files[name])
                   for name, command in PROGRAMS.items()]
        try:
            for _, do in STEPS:
                do(cluster)
                time.sleep(CALM_S)
                for name in PROGRAMS:
                    with open(files[name].name, encoding="utf-8") as file:
                        lines = [plain(line) for line in file]
                    printed[name].append(lines[sum(map(len, printed[name])):])
        finally:
            for program in running:
                processes.kill(program)
            for file in files.values():
                file.close()
    return printed


def on_virtual_nodes(program: str) -> Printed:
    """`program`: votesim. Raises ValueError with its words."""
    with tempfile.TemporaryDirectory() as folder:
        build(folder)
        names = [f"p{i}" for i in range(len(PROGRAMS))]
        commands = "".join(f"  {name}: {{node: {NODE}, run: {json.dumps(placed(command, folder))}}}\n" for name, command in zip(names, PROGRAMS.values()))
        starts = "".join(f"  - run: {name}\n" for name in names)
        steps = "".join(f"  - {step}\n  - wait: {CALM_S}s\n" for step, _ in STEPS)
        with open(f"{folder}/s.yaml", "w", encoding="utf-8") as file:
            file.write(f"scenario: examples\ncluster: {{nodes: 3}}\nprograms:\n{commands}steps:\n  - start: all\n{starts}{steps}")
        done = votesim(program, "run", "--programs", "--trace", "-", f"{folder}/s.yaml")
    if done.returncode:
        raise ValueError(done.stdout + done.stderr)
    printed: Printed = {name: [[] for _ in STEPS] for name in PROGRAMS}
    for text in done.stdout.splitlines():
        line = json.loads(text) if text.startswith("{") else {}
        said = line.get("line", line.get("error_line"))
        if said is not None:
            step = max(0, line["step"] - 1 - len(names)) // 2
            printed[list(PROGRAMS)[names.index(line["program"])]][step].append(plain(said))
    return printed


# ---- the file, and the table of reports/manual/programs.md

WORDS = ["three nodes run", "nodes 1 and 2 lose node 3", "the network is whole again", "node 2 crashes", "node 2 is back", "corosync stops on node 3"]
TELLING = re.compile(r"Nodes:.*|Quorate:.*|quorate.*|not quorate.*|quorum lost.*|corosync is gone.*|Unable.*")


def written(printed: Printed) -> str:
    """The text of a file with what was printed."""
    lines = []
    for name, steps in printed.items():
        lines.append(f"== {name}")
        for (step, _), said in zip(STEPS, steps):
            lines += [f"-- {step}", *said]
    return "\n".join(lines) + "\n"


def read() -> Printed:
    """What the file has."""
    with open(TOLD, encoding="utf-8") as file:
        programs = re.split(r"^== (.*)\n", file.read(), flags=re.M)[1:]
    return {name: [step.splitlines() for step in re.split(r"^-- .*\n", text, flags=re.M)[1:]] for name, text in zip(programs[::2], programs[1::2])}


def table(printed: Printed) -> str:
    """For readers: of long output the lines that tell."""
    rows = [["on node 3", *(f"`{name}`" for name in printed)], ["---"] * (1 + len(printed))]
    for number, words in enumerate(WORDS):
        rows.append([words, *(", ".join(line for line in steps[number] if TELLING.fullmatch(line)) for steps in printed.values())])
    return "".join(f"| {' | '.join(row)} |\n" for row in rows)


def main() -> None:
    """Write anew what the programs print on real daemons, and show the table."""
    printed = on_real_daemons()
    with open(TOLD, "w", encoding="utf-8") as file:
        file.write(written(printed))
    print(table(printed), end="")


if __name__ == "__main__":
    main()
