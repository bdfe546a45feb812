"""Compares libvotesim-services with corosync's libraries on real daemons, on random sequences of libcmap, libcfg and libcpg calls.

A seed selects a cluster, a fault, and the calls that a client on node 1 makes before and after that fault. The real daemons run in virtual time.
"""

import dataclasses
import difflib
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable

from harness.conform.driver import Comparison, Context, Limit
from harness.support import BUILD, ROOT, votesim

CLUSTERS: list[dict] = [
    {"cluster": {"nodes": 3}, "totem": {"transport": "knet"}},
    {"cluster": {"nodes": 2, "links": 2}, "totem": {"config_version": 4, "knet_pong_count": 3, "max_messages": 20, "link_mode": "passive"}},
    {"cluster": {"nodes": 3, "overrides": {1: {"config_version": 7}}}, "totem": {"transport": "udpu", "config_version": 8}},
    {"cluster": {"nodes": 2, "links": 3, "overrides": {1: {"cluster_name": "other"}}}, "totem": {"crypto_cipher": "aes256", "knet_compression_level": 2}},
]
FAULTS: list[list[dict]] = [[{"kill": 1}], [{"kill": 2}], [{"stop": 1}], [{"isolate": 1}], [{"kill": 1}, {"start": 1}], [{"stop": 2}, {"start": 2}],
                            [{"reload": {"quorum": {"expected_votes": 5}}}]]
LINK_FAULTS: list[list[dict]] = [[{"link": {"between": [1, 2], "number": number, "up": False}}] for number in (0, 1)]
FAULT_AT_S, RESUME_AT_S, END_AT_S = 60, 100, 160
SEEDS = 36  # enough for each fault in each cluster
CALLS_PER_PHASE = 120
LINE_MAX = 512  # of a trace
MONITOR_GROUP = "  votesim "  # as an iteration shows it: --real has a member of this group on each node
CLIENT = "harness.tests.data.services.mixed"

KEYS = ["my.a", "my.ab", "my.a.b", "my.b", "other.key", "ab", "my.a*b", "my." + "k" * 252, "my." + "k" * 253, "runtime.members.1.ip", "totem.cluster_name"]
PREFIXES = ["my.", "my.a", "other.", "none."]
DAEMON_PREFIXES = ["totem.", "nodelist.", "quorum.", "runtime.members.", "runtime.config.", "runtime.votequorum."]
VALUES = ["u8 255", "i8 -128", "u16 0", "i32 -1", "u32 7", "u64 18446744073709551615", "flt 1.5", "dbl -2", "str text", "str", "bin bytes", "bin"]
TRACK_TYPES = [0, 1, 2, 4, 7, 7, 8, 12, 15, 15, 16, 263, -1]
GROUPS = ["red", "red", "blue", "g" * 128]


@dataclasses.dataclass
class Case:
    """A cluster, a fault, and the input of the client."""

    head: dict
    fault: list[dict]
    calls: list[str]


class CallMaker:
    """Random calls. It tracks only what keeps the client itself from crashing or blocking."""

    def __init__(self, generator: random.Random) -> None:
        self.random, self.pick = generator, generator.choice
        self.trackers: list[str] = []
        self.group_of: dict[str, str | None] = {}  # by open connection
        self.names = 0

    def _key(self) -> list[str]:
        key = self.pick(KEYS[:4] * 2 + KEYS)
        raw = f"raw {key} {self.pick([0, 2, 6, 11, 12, 13])} {self.pick(['00', '6100', '610062', '01020304'])}"
        return ["cmap " + self.pick([f"set {key} {self.pick(VALUES)}"] * 4 + [raw, f"get {key} {self.pick([1, 4, 300])}", f"ask {key}", f"delete {key}",
                                                                              f"inc {key}", f"dec {key}"])]

    def _iterator(self) -> list[str]:
        """No key or tracker is added meanwhile: a real iterator may then return a key twice, depending on the shape of libqb's trie."""
        key, step = self.pick(KEYS[:5]), "cmap next it"
        change: list[str] = self.pick([[], [f"cmap inc {key}"], [f"cmap delete {key}", f"cmap get {key}"]])
        return [f"cmap iter it {self.pick(PREFIXES)}", *[step] * self.pick([0, 1, 1, 2, 6]), *change, *[step] * self.pick([0, 1, 6]), "cmap end it", step,
                f"cmap ask {key}"]

    def _tracker(self) -> list[str]:
        kind = self.random.random()
        if not self.trackers or kind < 0.4:
            self.names += 1
            self.trackers.append(f"t{self.names}")
            return [f"cmap track {self.pick(KEYS[:4] + PREFIXES + PREFIXES[:2])} {self.pick(TRACK_TYPES)} {self.trackers[-1]}"]
        if kind < 0.6:
            return [f"cmap untrack {self.trackers.pop(self.random.randrange(len(self.trackers)))}"]
        return ["sleep 0.1"] + self.pick([["dispatch cmap 2"], ["dispatch cmap 4"] * 3, ["dispatch cmap 4"]])

    def _cfg(self) -> list[str]:
        node = self.pick([0, 1, 2, 2, 3, 9])
        return [self.pick(["cfg local", f"cfg addresses {node}", f"cfg status {node} {self.pick([1, 1, 1, 0, 2])}", "cfg track", "cfg untrack", "cfg reply 1",
                           f"dispatch cfg {self.pick([2, 4])}"])]

    def _cpg(self) -> list[str]:
        name, group = self.pick("abc"), self.pick(GROUPS)
        if name not in self.group_of:
            self.group_of[name] = None
            return [f"cpg {name} initialize {self.pick([0, 1])}"]
        call = self.pick([f"join {group}", f"join {group}", "leave", "say hello", "say x 5000", "share hello", f"members {group}", "iterate 1", "iterate 3",
                          f"iterate 2 {group}", "local", "most", "flow", "dispatch 2", "dispatch 2", "dispatch 4", "finalize"])
        if call.startswith("join"):  # after a leave of another group than its own, a join never returns
            self.group_of[name] = self.group_of[name] or group
            call = f"join {self.group_of[name]}"
        elif call == "leave":
            call += f" {self.group_of[name] or group}"
        elif call == "finalize":
            del self.group_of[name]
            return [f"cpg {name} {verb}" for verb in ("finalize", "most", "local", "finalize")] + ["sleep 0.3"]
        return [f"cpg {name} {call}", "sleep 0.3"]

    def phase(self) -> list[str]:
        """Random calls, then what the daemon says about itself, and all callbacks that are left."""
        kinds: list[Callable[[], list[str]]] = [self._key, self._key, self._iterator, self._tracker, self._cfg, self._cpg, self._cpg]
        calls = [line for _ in range(CALLS_PER_PHASE) for line in self.pick(kinds)()]
        calls += [f"cmap dump {prefix}" for prefix in DAEMON_PREFIXES] + ["cfg status 1 1", "cfg status 2 1"]
        calls += [f"cmap statistic stats.knet.node{node}.link{link}.{name}" for node in (1, 2) for link in (0, 1) for name in ("connected", "enabled")]
        return [*calls, "sleep 0.1", "dispatch cmap 2", *(f"cpg {name} dispatch 2" for name in self.group_of)]


def make_case(seed: int) -> Case:
    """Consecutive seeds go through all pairs of a cluster and a fault."""
    head = CLUSTERS[seed % len(CLUSTERS)]
    faults = (LINK_FAULTS if "links" in head["cluster"] else []) + FAULTS
    maker = CallMaker(random.Random(seed))
    calls = ["initialize cmap", "initialize cfg", "cfg kill 9 test", *maker.phase(), f"until {RESUME_AT_S}", *maker.phase()]
    calls += ["finalize cmap", "finalize cfg", *(f"cpg {name} finalize" for name in maker.group_of)]
    return Case(head, faults[seed // len(CLUSTERS) % len(faults)], calls)


def _steps(case: Case) -> tuple[list[dict], list[dict]]:
    """Those before the client starts, and those after that."""
    return [{"start": "all"}, {"wait": "20s"}, {"wait": "0s"}], [{**case.fault[0], "after": f"{FAULT_AT_S}s"}, *case.fault[1:]]


def on_real_daemons(program: str, case: Case, real: str) -> list[str]:
    """What the client prints. Raises ValueError with votesim's output if the client does not finish."""
    setup, fault = _steps(case)
    with tempfile.TemporaryDirectory() as directory:
        calls, scenario = pathlib.Path(directory, "calls"), pathlib.Path(directory, "calls.yaml")
        calls.write_text("\n".join(case.calls) + "\n", encoding="utf-8")
        command = ["sh", "-c", 'cd "$1" && exec "$2" -B -m "$3" < "$4"', "sh", ROOT, sys.executable, CLIENT, str(calls)]
        scenario.write_text(json.dumps({"scenario": "calls", **case.head, "programs": {"client": {"node": 1, "run": command}},
                                        "steps": [*setup, {"run": "client"}, *fault, {"wait": f"{END_AT_S - FAULT_AT_S}s"}]}), encoding="utf-8")
        done = votesim(program, "run", real, "--programs", "--trace", "-", str(scenario))
    events = [event for line in done.stdout.splitlines() if line.startswith("{") and (event := json.loads(line)).get("program") == "client"]
    if not any(event.get("exit") == 0 for event in events):
        raise ValueError("\n".join([*map(str, events[-5:]), done.stderr]))
    return [event["line"] for event in events if "line" in event and not event["line"].startswith(MONITOR_GROUP)]


def in_session(case: Case) -> list[str]:
    """What the client prints. Raises ValueError with its errors if it fails."""
    setup, fault = _steps(case)
    environment = {**os.environ, "LD_PRELOAD": f"{BUILD}/lib/libvotesim-services.so {BUILD}/lib/libvotesim-time.so"}
    session = {**case.head, "tags": ["setting"], "steps": setup}  # a drawn setting may have no effect
    command = [sys.executable, "-m", "harness.tests.data.library.in_session", "mixed", json.dumps(session), json.dumps(fault)]
    done = subprocess.run(command, input="\n".join(case.calls) + "\n", capture_output=True, text=True, env=environment, cwd=ROOT, timeout=120, check=False)
    if done.returncode:
        raise ValueError(done.stderr)
    return [line[:LINE_MAX] for line in done.stdout.splitlines()]


def _without_mtu(lines: list[str]) -> list[str]:
    """That of the network between virtual nodes is 64 KiB. Simulated daemons report Ethernet's."""
    return [re.sub(r"( link \d{6}) \d+", r"\1", line) for line in lines]


def differences(program: str, case: Case, real: str = "--real") -> list[str]:
    """A diff from the real answers to the simulated ones; empty if they are the same."""
    return list(difflib.unified_diff(_without_mtu(on_real_daemons(program, case, real)), _without_mtu(in_session(case)),
                                     "real", "simulated", n=1, lineterm=""))


def check(seed: int, context: Context) -> bool:
    """Whether an answer differs."""
    case = make_case(seed)
    if diff := differences(context.votesim, case, context.real[-1]):
        context.note("DIFFERENT", "\n".join([f"{json.dumps(case.head)}, {json.dumps(case.fault)}", *diff]))
    return bool(diff)


COMPARISON = Comparison(check, summary=lambda differ: f"{sum(differ)} of {len(differ)} sequences of calls get different answers.",
                        limits=lambda differ: [Limit("different sequences", sum(differ), len(differ))], count=SEEDS, seed=0)
