"""After an installation into a home directory, the variables that make prints are all that a test needs."""

import subprocess

import pytest

from harness.support import CLEAN

from .test_install import make, need

pytestmark = pytest.mark.release("an installation")

TEST = """
#include <unistd.h>
#include <votesim.h>
int main(void)
{
    struct votesim *sim = votesim_open("{cluster: {nodes: 1}}");
    sleep(3600);
    return votesim_close(sim);
}
"""
USE = """
cc test.c $(pkg-config --cflags --libs votesim-time) -o test
./test
votesim --version
cd / && /usr/bin/python3 -c 'import votesim; print(votesim.__file__)'
"""


def test_a_test_builds_and_runs_with_the_printed_variables(tmp_path):
    need("pkg-config")
    home = {"HOME": str(tmp_path), "PYTHONPATH": ""}
    exports = make("install", f"prefix={tmp_path}/.local", "PYTHON=/usr/bin/python3", **home).partition("set these variables:\n")[2]
    assert "PKG_CONFIG_PATH" in exports and "PYTHONPATH" not in exports  # Python searches ~/.local by itself
    (tmp_path / "test.c").write_text(TEST)
    done = subprocess.run(["sh", "-ec", exports + USE], cwd=tmp_path, env=CLEAN | home, capture_output=True, text=True,
                          timeout=60)
    assert done.returncode == 0 and f"{tmp_path}/.local/lib/python3" in done.stdout, done.stderr


def test_another_prefix_needs_pythonpath_and_the_systems_needs_no_rpath(tmp_path):
    assert f"export PYTHONPATH='{tmp_path}/opt/lib/python3/dist-packages'" in make("install", f"prefix={tmp_path}/opt")
    assert "export" not in make("install", f"DESTDIR={tmp_path}", "prefix=/usr")
    assert "rpath" not in (tmp_path / "usr/lib/pkgconfig/votesim.pc").read_text()
