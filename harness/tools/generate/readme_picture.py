"""Regenerates reports/manual/report.png, the picture in README.md: the report of README's first scenario with one wrong expectation.

usage: python3 -m harness.tools.generate.readme_picture     (needs chromium and pngquant; check the picture before you commit it)

Set VOTESIM=PROGRAM to use another build.
"""

import os
import re
import subprocess
import tempfile

from harness.support import ROOT, make

PICTURE = os.path.join(ROOT, "reports", "manual", "report.png")
SIZE = "1200,744"


def wrong_scenario() -> str:
    """README's first scenario, changed to expect that node 3 stays quorate."""
    with open(os.path.join(ROOT, "README.md"), encoding="utf-8") as file:
        found = re.search(r"^```yaml first\.yaml\n(.*?)^```$", file.read(), re.M | re.S)
    assert found and "3: false" in found[1], "README.md has no first.yaml in which node 3 loses quorum"
    return found[1].replace("3: false", "3: true")


def main() -> None:
    program = os.path.abspath(os.environ.get("VOTESIM", os.path.join(ROOT, "votesim")))
    if "VOTESIM" not in os.environ:
        make("all")
    with tempfile.TemporaryDirectory() as directory:
        with open(os.path.join(directory, "first.yaml"), "w", encoding="utf-8") as file:
            file.write(wrong_scenario())
        run = subprocess.run(["./votesim", "run", "-q", "--report", "out", "first.yaml"], executable=program, cwd=directory, capture_output=True, check=False)
        assert run.returncode == 1, run.stderr
        subprocess.run(["chromium", "--headless=new", "--no-sandbox", "--disable-gpu", "--hide-scrollbars", f"--window-size={SIZE}",
                        "--virtual-time-budget=3000", "--screenshot=report.png", f"file://{directory}/out/index.html"],
                       cwd=directory, check=True, stderr=subprocess.DEVNULL)
        subprocess.run(["pngquant", "--force", "--nofs", "--output", PICTURE, "48", "report.png"], cwd=directory, check=True)


if __name__ == "__main__":
    main()
