"""Regenerates reports/manual/coverage.png, the picture in README.md: the coverage report that the README's commands leave.

usage: python3 -m harness.tools.generate.readme_picture     (needs chromium and pngquant; check the picture before you commit it)

Set VOTESIM=PROGRAM to use another build.
"""

import os
import pathlib
import subprocess
import tempfile

from harness.support import ROOT, make
from harness.tools.generate import documents

PICTURE = os.path.join(ROOT, "reports", "manual", "coverage.png")
PAGE = "votesim-results/coverage/coverage.html"
SIZE = "1000,485"


def main() -> None:
    if "VOTESIM" not in os.environ:
        make("all")
    with tempfile.TemporaryDirectory() as name:
        directory = pathlib.Path(name)
        documents.prepare_directory("README.md", directory, os.path.abspath(os.environ.get("VOTESIM", os.path.join(ROOT, "votesim"))))
        for block in documents.CONSOLE.findall(documents.read("README.md")):
            for command, _ in documents.console_commands(block):
                documents.shell(command, directory)
        assert (directory / PAGE).exists(), f"the commands of README.md do not write {PAGE}"
        subprocess.run(["chromium", "--headless=new", "--no-sandbox", "--disable-gpu", "--hide-scrollbars", f"--window-size={SIZE}",
                        "--virtual-time-budget=3000", "--screenshot=page.png", (directory / PAGE).as_uri()],
                       cwd=directory, check=True, stderr=subprocess.DEVNULL)
        subprocess.run(["pngquant", "--force", "--nofs", "--output", PICTURE, "48", "page.png"], cwd=directory, check=True)


if __name__ == "__main__":
    main()
