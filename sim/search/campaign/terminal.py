"""Messages for the user. A campaign must survive a closed terminal or pipe."""

from __future__ import annotations

import errno
import os
import re
import sys
import time
from typing import TextIO

STATUS_SECONDS = 60.0  # between status lines, where there is no terminal


class CampaignError(Exception):
    """An error for the user, in one line. The exit status is 2."""


def printable(text: str) -> str:
    """Replaces control characters, which a terminal would interpret."""
    return "".join(c if c.isprintable() or c == "\n" else "?" for c in text)


def escape_ci_commands(text: str) -> str:
    """CI runners interpret commands in a job's output. The escapes are those of sim/base/log_guard.h."""
    text = re.sub(r"(^|[\r\n])([^!-\x7f]*):(?=:)", r"\1\2\\x3a", text)
    return re.sub(r"(##[a-z]*)\[", r"\1\\u005b", text)


def write(stream: TextIO | None, text: str) -> None:
    if stream is None:  # closed before the program started
        return
    try:
        stream.write(escape_ci_commands(text))
        stream.flush()
    except OSError as exception:
        if stream is sys.stdout and exception.errno not in (errno.EPIPE, errno.EIO):
            raise CampaignError(f"cannot write to standard output: {exception.strerror}") from exception


def print_line(text: str) -> None:
    write(sys.stdout, printable(text) + "\n")


def warn(line: str) -> None:
    write(sys.stderr, f"votesim: {printable(line)}\n")


def count(number: int, name: str) -> str:
    return f"{number:,} {name}{'s' * (number != 1)}"


def duration(seconds: float) -> str:
    whole = max(0, int(seconds))
    hours, minutes = divmod(whole // 60, 60)
    return f"{hours} h {minutes} min" if hours else f"{minutes} min" if minutes else f"{whole} s"


class StatusLine:
    """A line that is updated in place; without a terminal, one line per minute."""

    def __init__(self, prefix: str) -> None:
        self.prefix = prefix
        self.is_terminal = os.isatty(2) and os.environ.get("TERM") != "dumb"
        self.interval = 0.5 if self.is_terminal else STATUS_SECONDS
        self.next = time.monotonic() + self.interval

    def note(self, line: str) -> None:
        """Prints a permanent line."""
        self.clear()
        warn(self.prefix + line)

    def clear(self) -> None:
        if self.is_terminal:
            write(sys.stderr, "\r\033[K")

    def is_due(self) -> bool:
        return time.monotonic() >= self.next

    def show(self, line: str) -> None:
        self.next = time.monotonic() + self.interval
        if self.is_terminal:
            write(sys.stderr, f"\r\033[K{printable(self.prefix + line)}")
        else:
            self.note(line)
