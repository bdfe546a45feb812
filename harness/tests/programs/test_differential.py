"""The programs in differential/ print the result of each system call, and must print the same natively and on a virtual node."""

import difflib
import pathlib
import subprocess

import pytest

from .test_backend import output_of, run_backend

pytestmark = pytest.mark.needs("a C compiler")

SOURCES = sorted((pathlib.Path(__file__).parent / "differential").glob("*.c"))


@pytest.mark.parametrize("source", SOURCES, ids=lambda source: source.stem)
def test_a_node_answers_as_the_kernel_does(source, tmp_path):
    program = str(tmp_path / source.stem)
    subprocess.run(["gcc", "-Wall", "-Wextra", "-pthread", "-o", program, source], check=True)
    native = subprocess.run([program], capture_output=True, text=True, timeout=120, stdin=subprocess.DEVNULL)
    assert native.returncode == 0, native.stdout
    events = run_backend("--", program)
    differences = "\n".join(difflib.unified_diff(native.stdout.splitlines(), output_of(events), "native", "node", n=2, lineterm=""))
    assert not differences, differences
    assert run_backend("--", program) == events
