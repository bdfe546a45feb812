"""First use: harness/setup.sh asks for a password when it needs one, and the output of `make run` fits on a screen."""

import os
import pty
import subprocess

import pytest

from harness.support import ROOT

SUDO = """#!/bin/sh
echo "$*" >> {log}
[ "$1" != -n ] || exit 1  # a password is required
"""


@pytest.fixture
def user(tmp_path):
    """The environment of a non-root user who has no packages installed and whose sudo requires a password."""
    for name, text in {"id": "#!/bin/sh\necho 1000\n", "dpkg-query": "#!/bin/sh\n", "sudo": SUDO.format(log=tmp_path / "asked")}.items():
        (tmp_path / name).write_text(text)
        (tmp_path / name).chmod(0o755)
    return {**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}"}


def test_sudo_asks_for_the_password_at_a_terminal(user, tmp_path):
    pid, terminal = pty.fork()
    if pid == 0:
        os.chdir(ROOT)
        os.execve("/bin/sh", ["sh", "harness/setup.sh", "screenshots"], user)
    output = b""
    try:
        while part := os.read(terminal, 4096):
            output += part
    except OSError:  # end of output
        pass
    assert os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) == 0
    assert b"sudo asks for your password, to install pngquant" in output
    asked = (tmp_path / "asked").read_text().splitlines()
    assert asked[:2] == ["-n true", "-v"] and asked[2].endswith("--no-install-recommends -o DPkg::Lock::Timeout=300 pngquant")


def test_without_a_terminal_setup_prints_what_to_install(user):
    done = subprocess.run(["setsid", "sh", "harness/setup.sh", "screenshots"], cwd=ROOT, env=user, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    assert done.returncode == 2
    assert done.stderr == "setup: sudo needs a password, but there is no terminal; install by hand: apt-get install pngquant\n"


@pytest.mark.parametrize("installed, is_missing", [("libdw1", False), ("libdw1t64", False), ("libelf1t64", True)])
def test_a_library_counts_under_its_name_in_debian_13(user, tmp_path, installed, is_missing):
    (tmp_path / "dpkg-query").write_text(f"#!/bin/sh\nfor name; do case {installed} in $name) echo {installed} installed; esac; done\n")
    done = subprocess.run(["setsid", "sh", "harness/setup.sh", "run"], cwd=ROOT, env=user, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    assert "libqb-dev" in done.stderr and ("libdw1" in done.stderr) == is_missing


@pytest.mark.full("the gate begins with make run")
def test_the_output_of_make_run_fits_on_a_screen(program):
    done = subprocess.run(["make", "run"], cwd=ROOT, capture_output=True, text=True)
    assert done.returncode == 0
    assert "all passed" in done.stdout and len(done.stdout.splitlines()) < 24
