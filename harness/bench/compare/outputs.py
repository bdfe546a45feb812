"""Collects the output of one build of votesim as documents, for harness/bench/compare/revisions.py to compare.

A document is a named list of lines. Both builds get the same input: the scenario library and logs of the base revision, and the
corosync.conf files of corosync_conf(), which set every key that a simulated daemon reads, in an unusual order.
"""

import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator

from harness.conform.conf import verdicts

Documents = dict[str, list[str]]

TOTEM = """totem {
    version: 2
    cluster_name: written
    hold: 190
    token_retransmit: 240
    token_retransmits_before_loss_const: 5
    merge: 250
    join: 60
    consensus: 2000
    token_coefficient: 500
    token: 1500
}
"""
QUORUM = {
    "waits": "expected_votes_tracking: 1\nallow_downscale: 1\nwait_for_all: 1\nexpected_votes: 3\nvotes: 1",
    "ties": "last_man_standing_window: 9000\nlast_man_standing: 1\nauto_tie_breaker_node: 2 3\nauto_tie_breaker: 1\nwait_for_all: 1",
    "pair": "two_node: 1\nwait_for_all: 0\nexpected_votes: 2",
    "device": "device {\nsync_timeout: 20000\ntimeout: 9000\nvotes: 1\nmodel: net\nnet {\nhost: 10.0.0.9\nalgorithm: ffsplit\ntie_breaker: highest\n}\n}",
}
TWO_NODES = ["pair", "device"]
FEATURES = ["none", "two_node", "wait_for_all", "auto_tie_breaker", "last_man_standing", "allow_downscale", "device"]
FAULTS = ["crash", "stop", "partition", "pause", "power", "server"]
REPORTS = ["json", "junit", "tap", "markdown", "github", "gitlab"]
FIRST_EXPECTED_BOOLEAN = re.compile(r"(expect:.*?\b)(true|false)\b", re.S)
SHRINK_TOPICS = ["features", "hazards", "qdevice", "reload"]


def corosync_conf(name: str) -> str:
    """A corosync.conf with TOTEM and the quorum section QUORUM[name]."""
    nodes = "".join(f"node {{\nname: {host}\nquorum_votes: 1\nnodeid: {nodeid}\nring0_addr: 10.0.0.{nodeid}\n}}\n"
                    for nodeid, host in enumerate(["alfa", "bravo"] if name in TWO_NODES else ["alfa", "bravo", "carol"], 1))
    return f"{TOTEM}nodelist {{\n{nodes}}}\nquorum {{\nprovider: corosync_votequorum\n{QUORUM[name]}\n}}\n"


class Workspace:
    """A temporary directory with the base revision's input files, and the build of votesim to run there."""

    def __init__(self, tree: str, base: str, directory: str) -> None:
        self.program, self.directory = f"{tree}/votesim", pathlib.Path(directory)
        for name in ("scenarios", "harness/tests/data/logs"):
            shutil.copytree(f"{base}/{name}", self.directory / name)
        for name in QUORUM:
            (self.directory / f"{name}.conf").write_text(corosync_conf(name), encoding="utf-8")

    def run(self, *arguments: str) -> list[str]:
        """Runs votesim, and returns its standard output, standard error and any nonzero exit status."""
        done = subprocess.run(["votesim", *arguments], executable=self.program, cwd=self.directory, capture_output=True, text=True,
                              errors="replace", stdin=subprocess.DEVNULL, check=False)
        status = [f"exit status {done.returncode}"] if done.returncode else []
        return [*done.stdout.splitlines(), *done.stderr.splitlines(), *status]

    def conf_paths(self) -> list[str]:
        """The corosync.conf files of the logged clusters, and the generated ones."""
        logged = [str(path.relative_to(self.directory)) for path in sorted(self.directory.glob("harness/tests/data/logs/*/corosync.conf"))]
        return [*logged, *(f"{name}.conf" for name in QUORUM)]

    def write_scenario(self, name: str, steps: str) -> None:
        """Write NAME.yaml, whose cluster is that of NAME.conf."""
        text = f"scenario: {name}\ncluster: {{corosync_conf: {name}.conf}}\n{steps}\n"
        (self.directory / f"{name}.yaml").write_text(text, encoding="utf-8")

    def read_files(self, directory: str) -> Documents:
        """The text files that a command wrote to a directory."""
        return {str(path.relative_to(self.directory)): path.read_text(encoding="utf-8").splitlines()
                for path in sorted((self.directory / directory).rglob("*")) if path.is_file()}


def checked(workspace: Workspace) -> Iterator[tuple[str, list[str]]]:
    """The output of votesim check for each scenario and each corosync.conf."""
    for line in workspace.run("check", "--json", "scenarios"):
        run = json.loads(line) if line.startswith("{") else {}
        yield f"{run.get('path')}: {run.get('scenario')} {run.get('variant')}", [line]
    cases = verdicts.read()
    for number, (case, _) in enumerate(cases):
        (workspace.directory / f"{number:04}.conf").write_bytes(case.text.encode("latin-1"))
    output = workspace.run("check", "--json", *(f"{number:04}.conf" for number in range(len(cases))))
    files = {json.loads(line)["corosync_conf"]: line for line in output if line.startswith("{")}
    yield from ((f"{row.case.name} (file {number})", [files.get(f"{number:04}.conf", "no output")]) for number, row in enumerate(cases))
    yield "non-JSON output", [line for line in output if not line.startswith("{")]
    for name in QUORUM:
        workspace.write_scenario(name, "steps: [start: all]")
        yield f"{name}.yaml", workspace.run("check", "--json", f"{name}.yaml")
        yield f"{name}.conf", workspace.run("check", f"{name}.conf")


def pages(workspace: Workspace) -> Iterator[tuple[str, list[str]]]:
    """The reports of votesim explore, as text and as JSON, and the scenarios that it writes."""
    for path in workspace.conf_paths():
        yield f"explore {path}", workspace.run("explore", "--depth", "2", path)
        yield f"explore --format json {path}", workspace.run("explore", "--depth", "2", "--format", "json", path)
        yield f"explore --output {path}", workspace.run("explore", "--depth", "2", "--format", "list", "--output", f"found/{path}", path)
    yield from workspace.read_files("found").items()


def formatted(workspace: Workspace) -> Iterator[tuple[str, list[str]]]:
    """The output of votesim fmt for a badly formatted copy of the library."""
    for path in sorted(workspace.directory.glob("scenarios/**/*.yaml")):
        text = misformat(path.read_text(encoding="utf-8")).replace("\nsteps:", "\n\n\n#what happens\nsteps:")
        path.write_text(text, encoding="utf-8")
    yield "fmt", workspace.run("fmt", "scenarios")
    yield from workspace.read_files("scenarios").items()


def made(workspace: Workspace) -> Iterator[tuple[str, list[str]]]:
    """The output of votesim new for each corosync.conf, and for each combination of feature and fault."""
    for path in workspace.conf_paths():
        yield f"new {path}", workspace.run("new", path)
    for feature in FEATURES:
        for fault in FAULTS:
            arguments = ["new", "--name", "made", "--nodes", "2" if feature == "two_node" else "4", "--feature", feature, "--fault", fault]
            yield " ".join(arguments), workspace.run(*arguments)


def record_arguments(name: str) -> list[str]:
    """The arguments that make votesim record use the generated NAME.conf."""
    directory, nodes = ("two", 2) if name in TWO_NODES else ("split", 3)
    return ["record", *(f"harness/tests/data/logs/{directory}/node{node}.log" for node in range(1, nodes + 1)), "--conf", f"{name}.conf"]


def recorded(workspace: Workspace) -> Iterator[tuple[str, list[str]]]:
    """The output of votesim record for logs alone, with their own corosync.conf, and with each generated one."""
    for log_dir in sorted(path for path in (workspace.directory / "harness/tests/data/logs").iterdir() if path.is_dir()):
        logs = sorted(str(path.relative_to(workspace.directory)) for path in log_dir.glob("*.log"))
        yield f"record {log_dir.name}", workspace.run("record", *logs)
        yield f"record {log_dir.name} --conf", workspace.run("record", *logs, "--conf", f"harness/tests/data/logs/{log_dir.name}/corosync.conf")
    for name in QUORUM:
        yield f"record --conf {name}.conf", workspace.run(*record_arguments(name))


def shrunk(workspace: Workspace) -> Iterator[tuple[str, list[str]]]:
    """The output of votesim shrink for the first scenario of each file, with one expectation inverted."""
    for path in sorted(path for directory in SHRINK_TOPICS for path in workspace.directory.glob(f"scenarios/{directory}/*.yaml")):
        first = path.read_text(encoding="utf-8").split("\n---\n")[0] + "\n"
        inverted = FIRST_EXPECTED_BOOLEAN.sub(lambda found: found[1] + ("false" if found[2] == "true" else "true"), first, count=1)
        if inverted != first and "\nmatrix:" not in first:
            path.write_text(inverted, encoding="utf-8")
            name = str(path.relative_to(workspace.directory))
            yield f"shrink {name}", workspace.run("shrink", name)
    for name in QUORUM:
        workspace.write_scenario(name, "steps: [start: all, {wait: 10s, expect: {quorate: {1: false}}}]")
        yield f"shrink {name}.yaml", workspace.run("shrink", f"{name}.yaml")


def reported(workspace: Workspace) -> Iterator[tuple[str, list[str]]]:
    """The library's results in each report format, and its lint warnings."""
    for name in REPORTS:
        yield f"run --{name}", workspace.run("run", f"--{name}", "-", "--skip-tag", "programs", "--skip-tag", "stack", "scenarios")
    yield "lint", workspace.run("lint", "scenarios")


def mapped(workspace: Workspace) -> Iterator[tuple[str, list[str]]]:
    """cmap and corosync.conf as seen on a virtual node. Empty if corosync-cmapctl is not installed."""
    if shutil.which("corosync-cmapctl"):
        for name in QUORUM:
            workspace.write_scenario(name, "steps: [start: all, wait: 10s]")
            workspace.run(*record_arguments(name), "-o", f"{name}-recorded.yaml")
            for path in (f"{name}.yaml", f"{name}-recorded.yaml"):
                yield path, workspace.run("exec", path, "--node", "1", "--", "corosync-cmapctl")
                yield f"corosync.conf of {path}", workspace.run("exec", path, "--node", "1", "--", "cat", "/etc/corosync/corosync.conf")


def misformat(text: str) -> str:
    """Changes a scenario file's indentation and, outside of free text, its spacing."""
    lines, text_indent = [], None  # indentation of the key of the current block scalar
    for line in text.splitlines(keepends=True):
        content = line.lstrip()
        indent = len(line) - len(content)
        if text_indent is not None and content and indent <= text_indent:
            text_indent = None
        if text_indent is None:
            if content.startswith("- "):
                content = "-   " + content[2:]
            if not any(mark in content for mark in ("#", '"', "description:", "simulated_only:", "name:")):
                content = content.replace(": {", ":   { ").replace(", ", "  ,   ")
            text_indent = indent if content.endswith((" |\n", " >\n")) else None
        lines.append(" " * (2 * indent) + content)
    return "".join(lines)


PARTS = {"checked": checked, "pages": pages, "formatted": formatted, "made": made, "recorded": recorded, "shrunk": shrunk,
         "reported": reported, "mapped": mapped}


def documents(part: str, tree: str, base: str) -> Documents:
    """What the build of `tree` writes of one part, given the files of `base`."""
    with tempfile.TemporaryDirectory() as directory:
        written = dict(PARTS[part](Workspace(tree, base, os.path.realpath(directory))))
    return {name: [line.replace(f"$schema={tree}/", "$schema=") for line in lines] for name, lines in written.items()}
