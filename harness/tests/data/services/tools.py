"""The output of corosync's tools on real daemons and on a virtual node.

Each file in tools/ is a transcript for a running three-node cluster:

    # a comment. HERE in a command stands for this module's directory
    $ corosync-cfgtool -s         a command on node 1 ("$2": on node 2), followed by its output
    ! cannot                      a line of its standard error
    = 1                           its exit status, unless 0
    & link corosync-cmapctl -t …  a background command, here named link
    * crash: 3                    a scenario step and a 3 s wait, followed by background output prefixed with "link|"

If NAME.conf exists next to NAME.transcript, it is the corosync.conf; the nodes are 10.0.0.1 to 10.0.0.3. After editing a transcript,
or to record another corosync, run as root:

    python3 -m harness.tests.data.services.tools harness/tests/data/services/tools/cfgtool.transcript ...
"""

import contextlib
import glob
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from typing import Any

import yaml

from harness.conform.live import processes
from harness.conform.live.cluster import Cluster
from harness.support import votesim
from .transcripts import DIRECTORY, START_S, NamedConfiguration

NAMES = sorted(os.path.basename(path)[:-len(".transcript")] for path in glob.glob(os.path.join(DIRECTORY, "tools", "*.transcript")))
SETTLE_S = 4  # on knet, votequorum can need 3.1 s to report a crash
TOKEN_MS = 300  # a crash settles within SETTLE_S

Action = tuple[str, str, str]  # "$", node, command; "&", name, command; "*", "", step; "#", "", comment


def path_of(transcript: str) -> str:
    """The path of a transcript."""
    return os.path.join(DIRECTORY, "tools", f"{transcript}.transcript")


def conf_of(path: str) -> str | None:
    """The corosync.conf of a transcript, if it has one."""
    conf = os.path.abspath(path.removesuffix(".transcript") + ".conf")
    return conf if os.path.exists(conf) else None


def read(path: str) -> list[str]:
    """The lines of a transcript."""
    with open(path, encoding="utf-8") as file:
        return file.read().splitlines()


def actions(lines: list[str]) -> list[Action]:
    """The commands, steps and comments of a transcript, without their output."""
    done: list[Action] = []
    for line in lines:
        if found := re.fullmatch(r"\$(\d*) (.*)", line):
            done.append(("$", found[1] or "1", found[2]))
        elif found := re.fullmatch(r"& (\w+) (.*)", line):
            done.append(("&", found[1], found[2]))
        elif line[:2] in ("* ", "# "):
            done.append((line[0], "", line[2:]))
    return done


ANY_ORDER = "# The lines after a step may come in any order, because the program uses several libraries."


def comparable(lines: list[str]) -> list[str]:
    """Sort the output of each step if the transcript contains ANY_ORDER."""
    if ANY_ORDER not in lines:
        return lines
    steps = re.split(r"^(?=[$&*#])", "\n".join(lines), flags=re.M)
    return [line for step in steps if step for line in [step.splitlines()[0], *sorted(step.splitlines()[1:])]]


def command(text: str) -> str:
    """The command with HERE expanded."""
    return text.replace("HERE", DIRECTORY)


def with_hostname(node: int, text: str) -> list[str]:
    """A command line that runs `text` with the node's host name."""
    return ["unshare", "--uts", "sh", "-c", f"hostname node{node}; {command(text)}"]


def action_line(action: Action) -> str:
    """The transcript line of an action."""
    kind, who, text = action
    return f"${'' if who == '1' else who} {text}" if kind == "$" else f"& {who} {text}" if kind == "&" else f"{kind} {text}"


def normalize(line: str) -> str:
    """Mask what differs between runs: the date, pids and the ring id."""
    line = re.sub(r"^(Date: +).*", r"\1…", line.rstrip())
    line = re.sub(r"^(\t\t) +\d+(\t +\d+ \()|^([^,]+,)\d+(,\d+)$", r"\1\3PID\2\4", line)  # of corosync-cpgtool
    line = re.sub(r"\b\d+\.0x[0-9a-f]+\.|\b0x[0-9a-f]+\.\d+\.", "ID.", line)  # of a connection
    return re.sub(r"^(Ring ID: +(?:\d+\.)?)[0-9a-f]+$", r"\1…", line)


def printed(lines: list[str], errors: list[str], status: int) -> list[str]:
    """The transcript lines for a command's result."""
    return [*map(normalize, lines), *(f"! {normalize(line)}" for line in errors), *([f"= {status}"] if status else [])]


# ---- real daemons

def do_step(cluster: Cluster, text: str) -> None:
    """Perform a scenario step on a real cluster. Raises KeyError for an unsupported one."""
    (verb, what), = yaml.safe_load(text).items()
    ids = what if isinstance(what, list) else [what]
    if verb == "wait":
        time.sleep(float(what.removesuffix("s")))
    elif verb == "partition":
        cluster.partition(what)
    elif verb == "heal":
        cluster.heal()
    else:
        do = {"crash": cluster.crash, "stop": cluster.stop, "start": cluster.start, "pause": cluster.pause, "resume": cluster.resume}[verb]
        for nodeid in ids:
            do(nodeid)


def start_all(cluster: Cluster) -> None:
    """Start all nodes and wait for one ring. Raises TimeoutError."""
    for nodeid in cluster.nodes:
        cluster.start(nodeid)
    until = time.monotonic() + START_S
    while "Nodes:            3" not in subprocess.run(cluster.nodes[1].namespace.enter("corosync-quorumtool", "-s"), capture_output=True, text=True).stdout:
        if time.monotonic() > until:
            raise TimeoutError("three real nodes did not form a ring")
        time.sleep(0.1)
    time.sleep(SETTLE_S)


class BackgroundCommands:
    """Commands that keep running, each with its output in a file."""

    def __init__(self, cluster: Cluster):
        self.cluster = cluster
        self.running: dict[str, subprocess.Popen] = {}
        self.seen: dict[str, int] = {}

    def start(self, name: str, text: str) -> None:
        """Start a command on node 1."""
        with open(os.path.join(self.cluster.folder, f"{name}.printed"), "w", encoding="utf-8") as file:
            self.running[name] = processes.spawn(self.cluster.nodes[1].namespace.enter(*with_hostname(1, text)), stdout=file, stderr=file)
        self.seen[name] = 0

    def new_lines(self) -> list[str]:
        """Their output since the last call."""
        output = []
        for name in self.running:
            lines = read(os.path.join(self.cluster.folder, f"{name}.printed"))
            output += [f"{name}| {normalize(line)}" for line in lines[self.seen[name]:]]
            self.seen[name] = len(lines)
        return output

    def close(self) -> None:
        """Kill each command's whole process group: the rest of a pipeline could block forever."""
        for process in self.running.values():
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            processes.kill(process)


def on_real_daemons(lines: list[str], conf: str | None = None) -> list[str]:
    """Run a transcript on a real cluster, and return the new transcript. Raises OSError, CalledProcessError, TimeoutError."""
    output = []
    with Cluster([1, 2, 3], NamedConfiguration([{"id": 1}, {"id": 2}, {"id": 3}], [], token_ms=TOKEN_MS)) as cluster:
        for node in cluster.nodes.values() if conf else ():
            shutil.copyfile(str(conf), node.path("/etc/corosync/corosync.conf"))
        start_all(cluster)
        background = BackgroundCommands(cluster)
        try:
            for kind, who, text in actions(lines):
                output.append(action_line((kind, who, text)))
                if kind == "$":
                    done = subprocess.run(cluster.nodes[int(who)].namespace.enter(*with_hostname(int(who), text)), capture_output=True,
                                          stdin=subprocess.DEVNULL, text=True, errors="replace", timeout=60)
                    output += printed(done.stdout.splitlines(), done.stderr.splitlines(), done.returncode)
                elif kind == "&":
                    background.start(who, text)
                    time.sleep(SETTLE_S)
                    output += background.new_lines()
                elif kind == "*":
                    do_step(cluster, text)
                    time.sleep(SETTLE_S)
                    output += background.new_lines()
        finally:
            background.close()
    return output


# ---- virtual nodes

def scenario(transcript: list[Action], conf: str | None) -> tuple[str, dict[int, int]]:
    """The scenario for a transcript, and a map from its step numbers to action numbers."""
    programs: dict[str, Any] = {}
    steps: list[dict[str, Any]] = [{"start": "all"}, {"wait": f"{SETTLE_S}s"}]
    of_step: dict[int, int] = {}
    for number, (kind, who, text) in enumerate(transcript):
        if kind == "#":
            continue
        if kind == "$":
            now: list[dict[str, Any]] = [{"run": {"node": int(who), "command": command(text)}}]
        elif kind == "&":
            programs[who] = {"node": 1, "run": command(text)}
            now = [{"run": who}, {"wait": f"{SETTLE_S}s"}]
        else:
            now = [yaml.safe_load(text), {"wait": f"{SETTLE_S}s"}]
        of_step |= {len(steps) + i: number for i in range(len(now))}
        steps += now
    cluster: dict[str, Any] = {"cluster": {"corosync_conf": conf}} if conf else {"cluster": {"nodes": 3}, "totem": {"token": TOKEN_MS, "transport": "knet"}}
    document = {"scenario": "tools", **cluster, "programs": programs, "steps": steps}
    return json.dumps(document if programs else {key: value for key, value in document.items() if key != "programs"}), of_step


# A transcript has the exit status of each command, and its monitors run until the end.
TRANSCRIBED = ("--known=program-failed", "--known=program-running")


def on_virtual_nodes(program: str, recorded: list[str], conf: str | None = None) -> list[str]:
    """Run a transcript on virtual nodes, and return the new transcript. `program` is votesim. Raises ValueError if it fails."""
    transcript = actions(recorded)
    names = [who for kind, who, _ in transcript if kind == "&"]
    # What is left on the standard error of such a command comes from syslog, which transcripts do not record.
    streams = {who: ("line",) if "2>&1" in line else ("line", "error_line") for kind, who, line in transcript if kind == "&"}
    text, of_step = scenario(transcript, conf)
    with tempfile.TemporaryDirectory() as directory:
        with open(f"{directory}/tools.yaml", "w", encoding="utf-8") as file:
            file.write(text)
        done = votesim(program, "run", "--programs", *TRANSCRIBED, "--trace", "-", f"{directory}/tools.yaml")
    if done.returncode:
        raise ValueError(done.stdout + done.stderr)
    events = [event for event in map(json.loads, filter(lambda line: line.startswith("{"), done.stdout.splitlines())) if event.get("step") in of_step]
    output: list[str] = []
    new_lines: dict[str, list[str]] = {name: [] for name in names}
    for number, action in enumerate(transcript):
        now = [event for event in events if "program" in event and of_step[event["step"]] == number]
        output.append(action_line(action))
        if action[0] == "$":
            own = [event for event in now if event["program"] == "command"]
            output += printed([event["line"] for event in own if "line" in event], [event["error_line"] for event in own if "error_line" in event],
                              next((event["exit"] for event in own if "exit" in event), 0))
        for name, lines in new_lines.items():
            lines += [f"{name}| {normalize(event[key])}" for event in now for key in streams[name] if key in event and event["program"] == name]
        if action[0] in "*&":
            output += [line for lines in new_lines.values() for line in lines]
            new_lines = {name: [] for name in names}
    return output


def main() -> None:
    """Regenerate the given transcripts from real daemons."""
    for path in sys.argv[1:]:
        output = on_real_daemons(read(path), conf_of(path))
        with open(path, "w", encoding="utf-8") as file:
            file.write("".join(line + "\n" for line in output))


if __name__ == "__main__":
    main()
