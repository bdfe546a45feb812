"""Searches for a race of real daemons: the seed and the moment that show one change with corosync's build and with votesim's timing."""

import re
from collections.abc import Callable, Iterator
from subprocess import CompletedProcess

SEEDS = 8
# Together they span more than a rotation of an idle token.
DELAYS_MS = (0, 1, 4, 13, 40, 90, 150, 230)


def variants(text: str) -> Iterator[str]:
    """The scenario as it is written, then with each `at: ...ms` delayed, then the same with the following seeds."""
    seeded = text if re.search(r"^seed:", text, re.M) else "seed: 0\nchoices: {}\n" + text  # without `choices`, a seed drops packets
    for number in range(SEEDS):
        base = add(number, r"(?<=\bseed: )\d+", seeded) if number else text
        yield from dict.fromkeys(add(delay_ms, r"(?<=\bat: )\d+(?=ms)", base) for delay_ms in DELAYS_MS)


def add(amount: int, pattern: str, text: str) -> str:
    return re.sub(pattern, lambda number: str(int(number[0]) + amount), text)


def find(text: str, run: Callable[[str], CompletedProcess[str]], shows_race: Callable[[CompletedProcess[str]], bool]) -> str:
    """Returns the first variant whose run shows the race."""
    outputs = []
    for variant in variants(text):
        done = run(variant)
        if shows_race(done):
            return variant
        outputs += [variant + done.stdout + done.stderr] * bool(done.returncode)
    raise AssertionError(f"no variant shows the race; {len(outputs)} fail in another way\n{''.join(outputs[:1])}")
