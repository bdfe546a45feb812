"""A replicated store with planted defects that only requests show. See README.md."""

import subprocess
from pathlib import Path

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


def build(variant: str, directory: Path) -> str:
    """Builds the store and its client. Returns the store's path, relative to the directory."""
    subprocess.run(["cc", SOURCES / "ask.c", "-o", directory / "ask"], check=True)
    subprocess.run(["cc", "-g", f"-DVARIANT={variant}", SOURCES / "store.c", "-lcpg", "-lquorum", "-o", directory / "store"], check=True)
    return "./store"
