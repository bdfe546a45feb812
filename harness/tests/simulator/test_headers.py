"""Programs that were compiled with a released header work when they are linked with today's library."""

import os
import subprocess

import pytest

from harness.support import ROOT

HEADERS = f"{ROOT}/harness/tests/data/headers"
REASON = "configuration error: two_node and quorum device cannot be configured at the same time!\n"


@pytest.mark.parametrize("include, expected", [
    (f"{HEADERS}/first", "disabling quorum device operations\n"),
    (f"{HEADERS}/0.1.0", "disabling quorum device operations\n"),
    (ROOT, f"{REASON}quorum device is not registered, allowing two_node\n"),
], ids=["first", "0.1.0", "today"])
def test_a_program_gets_only_the_notices_that_its_header_defines(program, tmp_path, include, expected):
    """A newer notice would overrun an array whose size comes from the old header."""
    assert os.path.exists(program)  # building votesim also builds the library
    build = ["cc", "-Wall", "-Werror", f"-I{include}", f"{HEADERS}/reload.c", f"{ROOT}/build/libvotequorum_core.a", "-o", "host"]
    subprocess.run(build, cwd=tmp_path, check=True)
    done = subprocess.run([tmp_path / "host"], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout) == (0, expected)
