"""Defects that need a configuration, a reload, a signal or much time. See README.md."""

import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path

from harness.mutation.probe_case import Case

ROLE = ("--strict", "--active", "serving", "--inactive", "standby")
# By its number, the finding of each defect of warden.c, and the scenario that shows it.
WARDEN = {1: ("crash:fence", "two-node"), 2: ("crash:peer_joined", "flapping"), 3: ("crash:end_forcing", "forced-quorum"),
          4: ("crash:check_device", "two-nodes-quorum-device"), 5: ("needs-quorum", "*"), 6: ("crash:reload", "sighup-without-corosync")}
# The same for the arguments of steward.c.
STEWARD = {
    "counts-nodes": ("needs-quorum:unequal-votes", "unequal-votes"),
    "expects-all-nodes": ("crash", "wait-for-all"),
    "looks-up-removed-node": ("crash", "reload-removes-running-node"),
    "has-fixed-table": ("crash", "reload-adds-node"),
    "misreads-version": ("crash", "reload-without-quorum"),
    "reads-deleted-two-node": ("crash", "reload-two-node"),
    "reads-deleted-timeout": ("crash", "reload-quorum-device"),
    "has-one-link": ("crash", "two-links"),
    "trusts-third-key": ("crash", "cmap-get-3-library-at-start"),
    "fails-hourly": ("crash", "idle-hour"),
    "is-deaf-in-reload": ("needs-quorum:caught-signal", "sighup-before-loss"),
    "forgets-to-track": ("deaf:caught-signal", "sigusr1-alone"),
    "spins-at-usr2": ("spin", "sigusr2-alone"),
    "stops-needs-corosync": ("crash", "sigint-without-corosync"),
    "leaks-at-connections": ("leak", "corosync-restarts"),
    "leaks-at-gains": ("leak", "repeated-losses"),
    "caches-at-gains leaks-at-connections": ("leak", "corosync-restarts"),
    "caches-at-connections leaks-at-gains": ("leak", "repeated-losses"),
}
# Its harmless arguments, and the scenarios in which they matter.
HABITS = {"exits-at-hup": "sighup-*", "drains-at-usr1": "sigusr1-*", "caches-at-connections": "*-re[sp][te]a*",
          "caches-at-gains": "repeated-*"}
# The defects of warden.c that need no configuration, and the scenario in which swarm must find them.
SEARCHED = (2, 3, 5, 6)
SEARCH = {"scenario": "warden", "cluster": {"nodes": 3}, "programs": {"app": {"node": 1, "boot": True, "client_rules": True}},
          "needs_quorum": {"program": "app", "from": "serving", "until": "standby", "within": "15s"}, "steps": [{"start": "all"}, {"wait": "60s"}]}


def build(directory: Path, name: str, *flags: str) -> str:
    libraries = ["-Wl,--as-needed", "-lvotequorum", "-lquorum", "-lcmap", "-lcpg"]
    subprocess.run(["cc", "-g", *flags, Path(__file__).parent / f"{name}.c", *libraries, "-o", directory / name], check=True)
    return f"./{name}"


def case(name: str, flags: Sequence[str] = (), arguments: Sequence[str] = (), finding: str = "", only: str = "*") -> Case:
    label = "+".join([name, *(flag.removeprefix("-D") for flag in flags), *arguments])
    return Case(label, lambda directory: [build(directory, name, *flags), *arguments], ROLE, int(bool(finding)), finding, only)


def search_case(flag: str, finding: str = "") -> Case:
    return Case(f"swarm/warden+{flag}", lambda directory: [build(directory, "warden", f"-D{flag}")], ["--runs=500"], int(bool(finding)), finding,
                shortcut=["--runs=100"] * bool(finding), is_exact=True, search=SEARCH)


def defects() -> Iterator[Case]:
    """Each runs only the scenario that shows it."""
    for number, (finding, only) in WARDEN.items():
        yield case("warden", [f"-DONLY={number}"], finding=finding, only=only)
    for words, (finding, only) in STEWARD.items():
        yield case("steward", arguments=words.split(), finding=finding, only=only)
    yield case("pairs", arguments=["depends-on-order"], finding="no-resume:queued-events", only="suspended-during-change")


def cases() -> Iterator[Case]:
    yield from defects()
    yield from (case("warden", ["-DSOUND"]), case("steward"), case("pairs"))
    yield from (case("steward", arguments=[habit]) for habit in HABITS)
    yield from (search_case(f"ONLY={number}", WARDEN[number][0]) for number in SEARCHED)
    yield search_case("SOUND")
