"""The documents whose examples are run: which they are, their blocks, and a desk on which a reader's commands work.

usage: python3 -m harness.generate.documents [DOCUMENT...]     writes what the commands of console blocks show into the documents anew: read the difference

A block's first line says what it is: ```yaml NAME, ```conf NAME, ```c NAME or ```text NAME a file, ```console commands and their output,
```sh commands alone.
"""

import os
import pathlib
import re
import subprocess
import sys
import tempfile

from harness.support import ROOT, make

# The reference is generated, and test_schema.py checks its examples.
DOCUMENTS = ["README.md", "reports/results/accuracy.md", "reports/results/performance.md",
             *sorted(f"reports/manual/{page.name}" for page in pathlib.Path(ROOT, "reports/manual").glob("*.md") if page.name != "reference.md")]
SHELL_TIMEOUT_S = 600  # a page about services is two minutes' work for a machine that has nothing else to do
CONSOLE = re.compile(r"^```console\n(.*?)^```$", re.M | re.S)


def read(document: str) -> str:
    with open(os.path.join(ROOT, document), encoding="utf-8") as file:
        return file.read()


def blocks(document: str) -> list[tuple[str, str, str]]:
    """(language, name, text) of every fenced block."""
    return re.findall(r"^```(\w*) ?(\S*)\n(.*?)^```$", read(document), re.M | re.S)


def typed(text: str) -> list[tuple[str, str]]:
    """(command, what it shows) of a console block."""
    parts = re.split(r"^\$ (.*)\n", text, flags=re.M)
    assert parts[0] == "", "a console block begins with a command"
    return list(zip(parts[1::2], parts[2::2]))


def needs_pacemaker(document: str) -> bool:
    """Its commands start a real one."""
    return "--cib" in read(document)


def needs_corosync(command: str) -> bool:
    """Real programs on virtual nodes call corosync's own tools and libraries, or are corosync itself."""
    return any(part in command for part in ("votesim exec", "--programs", "--cib", "--real"))


def needs_cluster(commands: str) -> bool:
    """They change a cluster of the reader's, or make a system."""
    return re.search(r"^(pcs|srun|kubectl|dask-worker|debootstrap) ", commands, re.M) is not None


def lay_desk(document: str, folder: pathlib.Path, program: str) -> None:
    """Puts into a folder what the reader has: ./votesim, the scenario library, the core as a library, the files of the document."""
    (folder / "votesim").symlink_to(program)
    for name in ("scenarios", "core"):
        (folder / name).symlink_to(os.path.join(ROOT, name))
    if "libvotequorum_core.a" in read(document):
        (folder / "build").symlink_to(os.path.join(ROOT, "build"))
    for _, name, text in blocks(document):
        if name:
            (folder / name).write_text(text, encoding="utf-8")


def shell(command: str, folder: pathlib.Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["sh", "-c", command], cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False,
                          timeout=SHELL_TIMEOUT_S, stdin=subprocess.DEVNULL, env={**os.environ, "GIT_DIR": os.path.join(ROOT, ".git")})


def renew(document: str, program: str) -> None:
    status = 0

    def shown(block: re.Match[str]) -> str:
        nonlocal status
        text = ""
        for command, _ in typed(block[1]):
            done = shell(f"(exit {status}); {command}", folder)
            status = done.returncode
            text += f"$ {command}\n{done.stdout}"
        return f"```console\n{text}```"

    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        lay_desk(document, folder, program)
        text = CONSOLE.sub(shown, read(document))
    with open(os.path.join(ROOT, document), "w", encoding="utf-8") as file:
        file.write(text)


def main() -> None:
    if "VOTESIM" not in os.environ:
        make("all")
    for document in sys.argv[1:] or DOCUMENTS:
        renew(document, os.path.abspath(os.environ.get("VOTESIM", os.path.join(ROOT, "votesim"))))


if __name__ == "__main__":
    main()
