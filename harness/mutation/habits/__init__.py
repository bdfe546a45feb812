"""Narrow defects of a client, crossed with harmless habits. See README.md."""

import subprocess
from collections.abc import Iterator
from pathlib import Path

from harness.mutation.probe_case import Case

SOURCES = Path(__file__).parent
SOUND = ("tracks", "polls", "falls-back")
DEFECTS = {  # the arguments of client.c: the rule that must find it, and the scenarios that can
    "crashes-at-start": ("crash", "votequorum-initialize*-no-space"),
    "crashes-at-reconnection": ("crash", "votequorum-getinfo*-library-after-restart"),
    "crashes-at-loss": ("crash", "votequorum-getinfo*-library-after-loss"),
    "leaks-cmap": ("leak", "cmap-get*-library-repeatedly-at-start"),
    "leaks-handle": ("leak", "votequorum-trackstart*-library-repeatedly"),
    "leaks-file": ("leak", "corosync-restarts"),
    "gives-up": ("deaf", "corosync-away"),
    "polls keeps-dead-handle": ("deaf", "votequorum-getinfo*-library-later"),
    "quits": ("early-exit", "leave-and-join"),
}
SHELL_HABITS = {
    "tool": 'corosync-quorumtool -s >/dev/null; exec ./client "$@"',
    "supervisor": 'trap "exit 0" TERM; while :; do ./client "$@"; sleep 2; done',
}
HABITS = ("none", "announces", "asks", "awaits", "banner", "cmap", "files", "late", "metrics", "sample", "scrapes", "watcher", "workers", *SHELL_HABITS)


def build(directory: Path, client: str, habit: str) -> list[str]:
    subprocess.run(["cc", "-g", "-pthread", f'-DHABIT="{habit}"', SOURCES / "client.c", SOURCES / "habits.c", "-Wl,--wrap=main,--wrap=votequorum_initialize",
                    "-lvotequorum", "-lquorum", "-lcmap", "-lcpg", "-o", directory / "client"], check=True)
    command = ["sh", "-c", SHELL_HABITS[habit], "sh"] if habit in SHELL_HABITS else ["./client"]
    return [*command, *client.split()]


def case(client: str, habit: str) -> Case:
    rule, only = DEFECTS.get(client, ("", ""))
    return Case(f"{client}+{habit}", lambda directory: build(directory, client, habit), (), int(bool(rule)), rule,
                shortcut=["--only", only] if only else [], is_exact=True)


def cases() -> Iterator[Case]:
    return (case(client, habit) for client in (*DEFECTS, *SOUND) for habit in HABITS)
