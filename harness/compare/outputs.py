"""What a build of votesim writes, as documents to compare: answers about files, pages, scenarios, reports (harness/compare/revisions.py).

A document has a name, and lines. Both builds are given the same files: the scenario library and the logs of one revision, and corosync.conf
files from here: those of conf() have every key that a simulated daemon goes by, in an order of its own.
"""

import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator

from harness.conf import verdicts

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
SPOILT = re.compile(r"(expect:.*?\b)(true|false)\b", re.S)
SHRUNK = ["features", "hazards", "qdevice", "reload"]


def conf(name: str) -> str:
    """A corosync.conf with one of QUORUM and all of TOTEM."""
    nodes = "".join(f"node {{\nname: {host}\nquorum_votes: 1\nnodeid: {place}\nring0_addr: 10.0.0.{place}\n}}\n"
                    for place, host in enumerate(["alfa", "bravo"] if name in TWO_NODES else ["alfa", "bravo", "carol"], 1))
    return f"{TOTEM}nodelist {{\n{nodes}}}\nquorum {{\nprovider: corosync_votequorum\n{QUORUM[name]}\n}}\n"


class Writer:
    """One build, given the files of a revision's tree, in a folder that is gone afterwards."""

    def __init__(self, tree: str, base: str, folder: str) -> None:
        self.program, self.folder = f"{tree}/votesim", pathlib.Path(folder)
        for name in ("scenarios", "harness/logs"):
            shutil.copytree(f"{base}/{name}", self.folder / name)
        for name in QUORUM:
            (self.folder / f"{name}.conf").write_text(conf(name), encoding="utf-8")

    def say(self, *arguments: str) -> list[str]:
        """What a command prints. Its mistakes belong to it."""
        done = subprocess.run(["votesim", *arguments], executable=self.program, cwd=self.folder, capture_output=True, text=True,
                              errors="replace", stdin=subprocess.DEVNULL, check=False)
        status = [f"exit status {done.returncode}"] if done.returncode else []
        return [*done.stdout.splitlines(), *done.stderr.splitlines(), *status]

    def confs(self) -> list[str]:
        """Those of clusters that were logged, and those with every key."""
        logged = [str(path.relative_to(self.folder)) for path in sorted(self.folder.glob("harness/logs/*/corosync.conf"))]
        return [*logged, *(f"{name}.conf" for name in QUORUM)]

    def scenario(self, name: str, steps: str) -> None:
        """Write NAME.yaml, whose cluster is that of NAME.conf."""
        text = f"scenario: {name}\ncluster: {{corosync_conf: {name}.conf}}\n{steps}\n"
        (self.folder / f"{name}.yaml").write_text(text, encoding="utf-8")

    def files(self, folder: str) -> Documents:
        """Text files that a command has left in a folder."""
        return {str(path.relative_to(self.folder)): path.read_text(encoding="utf-8").splitlines()
                for path in sorted((self.folder / folder).rglob("*")) if path.is_file()}


def checked(writer: Writer) -> Iterator[tuple[str, list[str]]]:
    """What the reader makes of each scenario and of each corosync.conf."""
    for line in writer.say("check", "--json", "scenarios"):
        run = json.loads(line) if line.startswith("{") else {}
        yield f"{run.get('path')}: {run.get('scenario')} {run.get('variant')}", [line]
    kept = verdicts.read()
    for number, (case, _) in enumerate(kept):
        (writer.folder / f"{number:04}.conf").write_bytes(case.text.encode("latin-1"))
    said = writer.say("check", "--json", *(f"{number:04}.conf" for number in range(len(kept))))
    files = {json.loads(line)["corosync_conf"]: line for line in said if line.startswith("{")}
    yield from ((f"{row.case.name} (file {number})", [files.get(f"{number:04}.conf", "no answer")]) for number, row in enumerate(kept))
    yield "answers that are no JSON", [line for line in said if not line.startswith("{")]
    for name in QUORUM:
        writer.scenario(name, "steps: [start: all]")
        yield f"{name}.yaml", writer.say("check", "--json", f"{name}.yaml")
        yield f"{name}.conf", writer.say("check", f"{name}.conf")


def pages(writer: Writer) -> Iterator[tuple[str, list[str]]]:
    """What failures do to the clusters, as text and as JSON, and the scenarios that show how."""
    for path in writer.confs():
        yield f"explore {path}", writer.say("explore", "--depth", "2", path)
        yield f"explore --format json {path}", writer.say("explore", "--depth", "2", "--format", "json", path)
        yield f"explore --output {path}", writer.say("explore", "--depth", "2", "--format", "list", "--output", f"found/{path}", path)
    yield from writer.files("found").items()


def formatted(writer: Writer) -> Iterator[tuple[str, list[str]]]:
    """The library, after its layout was spoilt."""
    for path in sorted(writer.folder.glob("scenarios/**/*.yaml")):
        text = badly(path.read_text(encoding="utf-8")).replace("\nsteps:", "\n\n\n#what happens\nsteps:")
        path.write_text(text, encoding="utf-8")
    yield "fmt", writer.say("fmt", "scenarios")
    yield from writer.files("scenarios").items()


def made(writer: Writer) -> Iterator[tuple[str, list[str]]]:
    """Scenarios of votesim new: for clusters, and for each feature with each fault."""
    for path in writer.confs():
        yield f"new {path}", writer.say("new", path)
    for feature in FEATURES:
        for fault in FAULTS:
            words = ["new", "--name", "made", "--nodes", "2" if feature == "two_node" else "4", "--feature", feature, "--fault", fault]
            yield " ".join(words), writer.say(*words)


def with_every_key(name: str) -> list[str]:
    """The words of votesim record that make a scenario with the settings of a conf()."""
    folder, nodes = ("two", 2) if name in TWO_NODES else ("split", 3)
    return ["record", *(f"harness/logs/{folder}/node{node}.log" for node in range(1, nodes + 1)), "--conf", f"{name}.conf"]


def recorded(writer: Writer) -> Iterator[tuple[str, list[str]]]:
    """Scenarios of votesim record, from logs alone, with their corosync.conf, and with one that has every key."""
    for session in sorted(path for path in (writer.folder / "harness/logs").iterdir() if path.is_dir()):
        logs = sorted(str(path.relative_to(writer.folder)) for path in session.glob("*.log"))
        yield f"record {session.name}", writer.say("record", *logs)
        yield f"record {session.name} --conf", writer.say("record", *logs, "--conf", f"harness/logs/{session.name}/corosync.conf")
    for name in QUORUM:
        yield f"record --conf {name}.conf", writer.say(*with_every_key(name))


def shrunk(writer: Writer) -> Iterator[tuple[str, list[str]]]:
    """The smallest scenario for a wrong expectation in the first run of each file."""
    for path in sorted(path for folder in SHRUNK for path in writer.folder.glob(f"scenarios/{folder}/*.yaml")):
        first = path.read_text(encoding="utf-8").split("\n---\n")[0] + "\n"
        spoilt = SPOILT.sub(lambda found: found[1] + ("false" if found[2] == "true" else "true"), first, count=1)
        if spoilt != first and "\nmatrix:" not in first:
            path.write_text(spoilt, encoding="utf-8")
            name = str(path.relative_to(writer.folder))
            yield f"shrink {name}", writer.say("shrink", name)
    for name in QUORUM:
        writer.scenario(name, "steps: [start: all, {wait: 10s, expect: {quorate: {1: false}}}]")
        yield f"shrink {name}.yaml", writer.say("shrink", f"{name}.yaml")


def reported(writer: Writer) -> Iterator[tuple[str, list[str]]]:
    """The library's results in each format, and what lint says of the library."""
    for name in REPORTS:
        yield f"run --{name}", writer.say("run", f"--{name}", "-", "scenarios")
    yield "lint", writer.say("lint", "scenarios")


def mapped(writer: Writer) -> Iterator[tuple[str, list[str]]]:
    """What programs on a node find in corosync's map, and its corosync.conf; nothing without corosync's own tool."""
    if shutil.which("corosync-cmapctl"):
        for name in QUORUM:
            writer.scenario(name, "steps: [start: all, wait: 10s]")
            writer.say(*with_every_key(name), "-o", f"{name}-recorded.yaml")
            for path in (f"{name}.yaml", f"{name}-recorded.yaml"):
                yield path, writer.say("exec", path, "--node", "1", "--", "corosync-cmapctl")
                yield f"corosync.conf of {path}", writer.say("exec", path, "--node", "1", "--", "cat", "/etc/corosync/corosync.conf")


def badly(text: str) -> str:
    """A file of the library with other indentation and, where no text can be meant, other blanks."""
    lines, text_indent = [], None  # of the key whose text goes on below it
    for line in text.splitlines(keepends=True):
        words = line.lstrip()
        indent = len(line) - len(words)
        if text_indent is not None and words and indent <= text_indent:
            text_indent = None
        if text_indent is None:
            if words.startswith("- "):
                words = "-   " + words[2:]
            if not any(mark in words for mark in ("#", '"', "description:", "name:")):
                words = words.replace(": {", ":   { ").replace(", ", "  ,   ")
            text_indent = indent if words.endswith((" |\n", " >\n")) else None
        lines.append(" " * (2 * indent) + words)
    return "".join(lines)


PARTS = {"checked": checked, "pages": pages, "formatted": formatted, "made": made, "recorded": recorded, "shrunk": shrunk,
         "reported": reported, "mapped": mapped}


def documents(part: str, tree: str, base: str) -> Documents:
    """What the build of `tree` writes of one part, given the files of `base`."""
    with tempfile.TemporaryDirectory() as folder:
        return dict(PARTS[part](Writer(tree, base, os.path.realpath(folder))))
