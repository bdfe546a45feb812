"""The build on other systems."""

import subprocess
import sys

import pytest

from harness.support import ROOT
from harness.tools.systems import NO_SYSTEM


@pytest.mark.parametrize("version, werror", [("12", True), ("14", True), ("15.2.1", False)])
def test_warnings_of_newer_compilers_are_not_errors(tmp_path, version, werror):
    compiler = tmp_path / "cc"
    compiler.write_text(f"#!/bin/sh\necho {version}\n")
    compiler.chmod(0o755)
    done = subprocess.run(["make", "-n", "V=1", f"CC={compiler}", f"BUILD={tmp_path}/build", f"{tmp_path}/build/core/quorum.o"], cwd=ROOT,
                          capture_output=True, text=True, check=True)
    assert f"{compiler} -std=c17" in done.stdout and ("-Werror" in done.stdout) == werror


def test_setup_succeeds_without_apt():
    done = subprocess.run(["/bin/sh", f"{ROOT}/harness/setup.sh", "run", "test"], env={"PATH": "/nowhere"}, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout) == (0, "")
    assert done.stderr == "setup: apt-get not found, so nothing was installed; see reports/manual/install.md for the required packages\n"


@pytest.mark.full("root, and Debian's packages")
@pytest.mark.time_limit(2400)
def test_a_fresh_debian_13_matches_this_host():
    done = subprocess.run([sys.executable, "-m", "harness.tools.systems", "here", "debian-13"], cwd=ROOT, capture_output=True, text=True)
    if done.returncode == NO_SYSTEM:
        pytest.skip(f"cannot create a Debian 13 system, or this host has no Pacemaker to compare with: {' '.join(done.stdout.split())[-500:]}")
    assert done.returncode == 0, done.stdout + done.stderr
    assert "the same on here and debian-13" in done.stdout
