"""Asks a real corosync whether it starts with a file: `corosync -t`, on a machine of its own.

The machine is a set of namespaces that ends with this process, however that ends; its folders lie in its own memory, so nothing stays.
Needs root and corosync.
"""

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path
from types import TracebackType
from typing import NamedTuple

from ..live import processes

ENDING = "Corosync Cluster Engine exiting"


class Verdict(NamedTuple):
    """What corosync said: it takes the file, refuses it, or falls over it."""

    status: int
    words: str

    def taken(self) -> bool:
        """Does corosync take the file?"""
        return self.status == 0

    def crashed(self) -> bool:
        """Did a signal end it?"""
        return self.status < 0


def why_unavailable() -> str | None:
    """Why corosync cannot be asked here, in one line; None when it can."""
    missing = [name for name in ("corosync", "ip", "unshare", "setpriv") if not shutil.which(name)]
    if missing:
        return f"asking corosync needs {', '.join(missing)} (apt-get install corosync iproute2)"
    trial = subprocess.run(["unshare", "--net", "--mount", "--uts", "--pid", "--fork", "true"], capture_output=True, text=True, check=False)
    return f"asking corosync needs namespaces (root): {trial.stderr.strip()}" if trial.returncode else None


def shown(character: str) -> str:
    """As votesim shows it: what would not be seen, byte by byte."""
    if character.isprintable() and not "\ud800" <= character <= "\udfff":
        return character
    return "".join(f"\\x{byte:02x}" for byte in character.encode("utf-8", "surrogateescape"))


def words_of(output: bytes) -> str:
    """The lines of a log in which something is refused, without their time."""
    lines = [re.sub(r"^\w{3} \d\d [\d:.]+ ", "", line) for line in output.decode("utf-8", "surrogateescape").split("\n")]
    said = [line for line in lines if line and ENDING not in line and not re.match(r"(warning|notice|info|debug) ", line)]
    return "\n".join("".join(map(shown, line)) for line in said)


class Machine:
    """A machine that has corosync and no other purpose. Use it as a context manager."""

    def __init__(self, program: str = "corosync") -> None:
        """`program`: which corosync."""
        self.process = processes.spawn(
            ["unshare", "--net", "--mount", "--uts", "--pid", "--ipc", "--fork", "--kill-child", "--mount-proc",
             sys.executable, str(Path(__file__).with_name("inside.py")), program],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def __enter__(self) -> "Machine":
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        processes.kill(self.process)

    def ask(self, text: bytes) -> Verdict:
        """Raises RuntimeError when the machine has ended."""
        assert self.process.stdin and self.process.stdout
        self.process.stdin.write(json.dumps(text.decode("latin-1")) + "\n")
        self.process.stdin.flush()
        answer = self.process.stdout.readline()
        if not answer:
            raise RuntimeError("the machine that asks corosync has ended")
        status, output = json.loads(answer)
        return Verdict(status, words_of(output.encode("latin-1")))


def main() -> None:
    """Tell what corosync says to the files of the command line."""
    with Machine() as machine:
        for path in sys.argv[1:]:
            verdict = machine.ask(Path(path).read_bytes())
            print(f"{path}: {verdict.status}\n  " + verdict.words.replace("\n", "\n  "))


if __name__ == "__main__":
    main()
