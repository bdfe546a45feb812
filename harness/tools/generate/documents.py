"""The documents whose examples are tested: their list, their code blocks, and a directory in which their commands run.

usage: python3 -m harness.tools.generate.documents [DOCUMENT...]     regenerates the output in the console blocks; review the diff afterwards

A block's first line gives its kind: ```yaml NAME is a file, as with conf, c, python and text; ```console is commands with their output,
and ```sh or an indented block is commands only, which harness/tools/documented runs.
"""

import os
import pathlib
import pty
import re
import subprocess
import sys
import tempfile
import tty

from harness.support import ROOT, make

# The reference is generated, and test_schema.py checks its examples.
DOCUMENTS = ["README.md", "reports/results/accuracy.md", "reports/results/performance.md",
             *sorted(f"reports/manual/{page.name}" for page in pathlib.Path(ROOT, "reports/manual").glob("*.md") if page.name != "reference.md")]
AT_TERMINAL = ("README.md", "reports/manual/guide.md", "reports/manual/failures.md", "reports/manual/real-corosync.md")  # a pipe would show "held"
SHELL_TIMEOUT_S = 600  # a report on services takes two minutes on an idle host
CONSOLE = re.compile(r"^```console\n(.*?)^```$", re.M | re.S)


def read(document: str) -> str:
    with open(os.path.join(ROOT, document), encoding="utf-8") as file:
        return file.read()


def blocks(document: str) -> list[tuple[str, str, str]]:
    """(language, name, text) of every fenced block."""
    return re.findall(r"^```(\w*) ?(\S*)\n(.*?)^```$", read(document), re.M | re.S)


def console_commands(text: str) -> list[tuple[str, str]]:
    """(command, output) for each command of a console block."""
    parts = re.split(r"^\$ (.*)\n", text, flags=re.M)
    assert parts[0] == "", "a console block must start with a command"
    return list(zip(parts[1::2], parts[2::2]))


def needs_pacemaker(document: str) -> bool:
    """Whether the document's commands start a real Pacemaker."""
    return any("--cib" in text for text in CONSOLE.findall(read(document)))


def needs_corosync(command: str) -> bool:
    """Whether the command runs real programs, which use corosync's tools and libraries or are corosync itself."""
    return any(part in command for part in ("votesim exec", "votesim probe", "votesim init --", "--programs", "--cib", "--real", "libvotesim"))


def prepare_directory(document: str, directory: pathlib.Path, program: str) -> None:
    """Sets up what the reader has: ./votesim, the scenario library, the core as a library, and the document's files."""
    (directory / "votesim").symlink_to(program)
    for name in ("scenarios", "core"):
        (directory / name).symlink_to(os.path.join(ROOT, name))
    if "-Ibuild/include" in read(document):
        (directory / "build").symlink_to(os.path.join(ROOT, "build"))
    for _, name, text in blocks(document):
        if name:
            (directory / name).write_text(text, encoding="utf-8")


def shell(command: str, directory: pathlib.Path, variables: dict[str, str] | None = None) -> subprocess.CompletedProcess[str]:
    """With pipefail, so that a filter does not hide how votesim ended."""
    environment = {**os.environ, **(variables or {})}
    return subprocess.run(["bash", "-o", "pipefail", "-c", command], cwd=directory, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          check=False, timeout=SHELL_TIMEOUT_S, stdin=subprocess.DEVNULL, env=environment)


def console_shell(document: str, command: str, directory: pathlib.Path) -> subprocess.CompletedProcess[str]:
    """Runs a command of a console block. The terminal has no colours and no progress line, and buffers the few lines of an example."""
    if document not in AT_TERMINAL:
        return shell(command, directory)
    reader, writer = pty.openpty()
    try:
        tty.setraw(writer)
        done = shell(f"exec >{os.ttyname(writer)} 2>&1; {command}", directory, {"TERM": "dumb", "COLUMNS": "100"})
        os.write(writer, b"\0")
        output = b""
        while not output.endswith(b"\0"):
            output += os.read(reader, 65536)
    finally:
        os.close(reader)
        os.close(writer)
    done.stdout = output[:-1].decode()
    return done


def regenerate(document: str, program: str) -> None:
    status = 0

    def run_block(block: re.Match[str]) -> str:
        nonlocal status
        text = ""
        for command, _ in console_commands(block[1]):
            done = console_shell(document, f"(exit {status}); {command}", directory)
            status = done.returncode
            text += f"$ {command}\n{done.stdout}"
        return f"```console\n{text}```"

    with tempfile.TemporaryDirectory() as name:
        directory = pathlib.Path(name)
        prepare_directory(document, directory, program)
        text = CONSOLE.sub(run_block, read(document))
    with open(os.path.join(ROOT, document), "w", encoding="utf-8") as file:
        file.write(text)


def main() -> None:
    if "VOTESIM" not in os.environ:
        make("all")
    for document in sys.argv[1:] or DOCUMENTS:
        regenerate(document, os.path.abspath(os.environ.get("VOTESIM", os.path.join(ROOT, "votesim"))))


if __name__ == "__main__":
    main()
