"""Checks configuration files with the real `corosync -t`, in a sandbox.

The sandbox is a set of namespaces that ends with this process, even if it is killed. Its directories are tmpfs, so nothing is left behind.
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

EXIT_MESSAGE = "Corosync Cluster Engine exiting"


class Verdict(NamedTuple):
    """The exit status and the error messages of `corosync -t`."""

    status: int
    errors: str

    def accepted(self) -> bool:
        """Whether corosync accepts the file."""
        return self.status == 0

    def crashed(self) -> bool:
        """Whether corosync was killed by a signal."""
        return self.status < 0


def why_unavailable() -> str | None:
    """The reason why corosync cannot run on this host, or None."""
    missing = [name for name in ("corosync", "ip", "unshare", "setpriv") if not shutil.which(name)]
    if missing:
        return f"running corosync needs {', '.join(missing)} (apt-get install corosync iproute2)"
    trial = subprocess.run(["unshare", "--net", "--mount", "--uts", "--pid", "--fork", "true"], capture_output=True, text=True, check=False)
    return f"running corosync needs namespaces (root): {trial.stderr.strip()}" if trial.returncode else None


def escape(character: str) -> str:
    """Escapes an unprintable character byte by byte, as votesim does."""
    if character.isprintable() and not "\ud800" <= character <= "\udfff":
        return character
    return "".join(f"\\x{byte:02x}" for byte in character.encode("utf-8", "surrogateescape"))


def error_lines(output: bytes) -> str:
    """The error lines of a log, without timestamps."""
    lines = [re.sub(r"^\w{3} \d\d [\d:.]+ ", "", line) for line in output.decode("utf-8", "surrogateescape").split("\n")]
    errors = [line for line in lines if line and EXIT_MESSAGE not in line and not re.match(r"(warning|notice|info|debug) ", line)]
    return "\n".join("".join(map(escape, line)) for line in errors)


class Sandbox:
    """A sandbox in which corosync checks files. Use it as a context manager."""

    def __init__(self, program: str = "corosync") -> None:
        """`program` is the corosync binary."""
        self.process = processes.spawn(
            ["unshare", "--net", "--mount", "--uts", "--pid", "--ipc", "--fork", "--kill-child", "--mount-proc",
             sys.executable, str(Path(__file__).with_name("sandbox_main.py")), program],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def __enter__(self) -> "Sandbox":
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        processes.kill(self.process)

    def check(self, text: bytes) -> Verdict:
        """Checks one file. Raises RuntimeError if the sandbox has exited."""
        assert self.process.stdin and self.process.stdout
        self.process.stdin.write(json.dumps(text.decode("latin-1")) + "\n")
        self.process.stdin.flush()
        answer = self.process.stdout.readline()
        if not answer:
            raise RuntimeError("the corosync sandbox has exited")
        status, output = json.loads(answer)
        return Verdict(status, error_lines(output.encode("latin-1")))


def main() -> None:
    """Prints corosync's verdict on each file of the command line."""
    with Sandbox() as sandbox:
        for path in sys.argv[1:]:
            verdict = sandbox.check(Path(path).read_bytes())
            print(f"{path}: {verdict.status}\n  " + verdict.errors.replace("\n", "\n  "))


if __name__ == "__main__":
    main()
