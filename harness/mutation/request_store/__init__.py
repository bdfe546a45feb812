"""Replicated stores with planted defects that only requests show. See README.md."""

import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from harness.mutation.probe_case import Case

SOURCES = Path(__file__).parent
OPTIONS = ["--request", "./ask put $VOTESIM_REQUEST", "--state", "./ask list"]
SOUND = ("SOUND", "OK_SLOW", "OK_LAST_WORDS")
DEFECTS = {  # the start of its finding's id, and one scenario that shows it
    "LOWEST_DONATES": ("lost-write", "holder-killed"),
    "WRITE_IN_EXCHANGE": ("lost-write", "slow-peer"),
    "MINORITY_WRITES": ("lost-write:without-quorum", "other-isolated"),
    "DONOR_LEAVES": ("request-hangs", "held-donor-dies"),
    "SAME_CHANGE": ("request-hangs", "held-same-again"),
    "SEND_GIVES_UP": ("request-hangs", "sends-fail"),
    "FORGETS_WAITING": ("request-hangs", "slow-peer"),
}


class Variant(NamedTuple):
    service: str
    name: str
    is_durable: bool = False  # it is probed with --durable
    finding: str = ""  # the start of its id; "": the variant is sound
    scenario: str = ""  # one that shows it; "": all are run

    def case(self) -> Case:
        return Case(f"{self.service}-{self.name}", lambda directory: [build(self.name, directory, self.service)],
                    [*OPTIONS, *["--durable"] * self.is_durable], int(bool(self.finding)), self.finding, f"cluster-{self.scenario or '*'}")


DISK_VARIANTS = (
    Variant("ledger", "SOUND", True),
    Variant("ledger", "OK_WAITS_FOR_ALL", True),
    Variant("ledger", "OK_LAZY"),
    Variant("ledger", "OK_MEMORY"),
    Variant("ledger", "STAMP_NOT_LOADED", False, "lost-write:power-loss", "power-stale-holder-first"),
    Variant("ledger", "LONGEST_WINS", False, "lost-write:after-restart", "power-holder-ahead"),
    Variant("ledger", "TORN_IS_FATAL", False, "no-restart", "power-in-writes"),
    Variant("ledger", "RESEND_TWICE", False, "applied-twice", "held-request"),
    Variant("ledger", "NO_FSYNC", True, "lost-write:unflushed", "power-loss"),
    Variant("ledger", "LATE_FSYNC", True, "lost-write:unflushed", "power-loss"),
    Variant("ledger", "TORN_IS_KEPT", True, "lost-write:unflushed", "power-in-writes"),
    Variant("ledger", "IGNORES_FULL_DISK", True, "lost-write:unflushed", "power-disk-full"),
    Variant("mirror", "SOUND", True),
    Variant("mirror", "OK_EXITS", True, scenario="power-*"),
    Variant("mirror", "STALE_TEMPORARY", False, "no-restart", "power-in-change"),
    Variant("mirror", "LONELY_TERM", False, "lost-write", "power-holder-alone"),
    Variant("mirror", "ONE_FOR_ALL", False, "lost-write", "burst"),
    Variant("mirror", "NO_DIRECTORY_FLUSH", True, "lost-write:unflushed", "power-loss"),
    Variant("mirror", "NO_FILE_FLUSH", True, "lost-write:unflushed", "power-loss"),
    Variant("mirror", "EARLY_ANSWER", True, "lost-write:unflushed", "power-slow-backups"),
)


def build(variant: str, directory: Path, service: str = "store", *flags: str) -> str:
    """Builds the store and its client. Returns the store's path, relative to the directory."""
    subprocess.run(["cc", SOURCES / "ask.c", "-o", directory / "ask"], check=True)
    subprocess.run(["cc", "-g", f"-DVARIANT={variant}", *flags, SOURCES / f"{service}.c", "-lcpg", "-lquorum", "-o", directory / "store"], check=True)
    return "./store"


def cases() -> Iterator[Case]:
    in_memory = [*(Variant("store", name) for name in SOUND), *(Variant("store", name, False, *row) for name, row in DEFECTS.items())]
    return (variant.case() for variant in (*in_memory, *DISK_VARIANTS))


def real_cases() -> Iterator[Case]:
    """Real daemons cannot be made to return an error."""
    return (case for case in cases() if case.only != "cluster-sends-fail")
