"""corosync before 3.1.0 is refused by its version. No current Debian has one, so the installed executable gets another version."""

import os
import re
import subprocess

import pytest

from harness.support import need, votesim
from harness.tests.real.test_current_releases import CONF
from harness.votesim import Cluster, InputError

pytestmark = pytest.mark.needs("corosync")

COROSYNC = "/usr/sbin/corosync"
ERROR = "it is corosync 3.0.4, whose services and defaults differ: use corosync 3.1.0 or later"
SCENARIO = "scenario: s\ncluster: {nodes: 2}\nsteps:\n  - start: all\n    expect: {quorate: true}\n"
COMMANDS = ["run s.yaml", "explore corosync.conf", "swarm", "swarm corosync.conf", "shrink s.yaml", "replay s.yaml", "campaign --for 1s -o out"]


def write_build(directory, version):
    need(COROSYNC, "corosync")
    own = re.search(rb"version '(.*)'", subprocess.run([COROSYNC, "-v"], capture_output=True, check=True).stdout)[1]
    with open(COROSYNC, "rb") as file:
        (directory / "corosync").write_bytes(file.read().replace(own + b"\0", version.encode().ljust(len(own) + 1, b"\0")))
    (directory / "corosync").chmod(0o755)
    (directory / "s.yaml").write_text(SCENARIO)
    (directory / "corosync.conf").write_text(CONF)
    return str(directory / "corosync")


@pytest.fixture
def old(tmp_path):
    return write_build(tmp_path, "3.0.4")


@pytest.mark.parametrize("command", [*(f"{command} {option}=OLD" for command in COMMANDS for option in ("--real", "--real-core")),
                                     "run s.yaml --real --against=OLD", "exec s.yaml --real=OLD --node 1 -- true", "bench changes --real-core=OLD"])
def test_a_command_refuses_it_with_one_error(program, tmp_path, old, command):
    done = votesim(program, *command.replace("OLD", old).split(), cwd=tmp_path)
    assert (done.returncode, done.stdout) == (2, "")
    assert re.fullmatch(rf"votesim: (--real-core: )?{re.escape(old)}: {ERROR}\n", done.stderr)


@pytest.mark.parametrize("option", ["--real", "--real-core"])
def test_the_installed_one_is_refused_too(program, tmp_path, old, option):
    done = votesim(program, "run", option, "s.yaml", cwd=tmp_path, env={**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}"})
    assert done.returncode == 2 and done.stderr.endswith(f"{old}: {ERROR}\n")


def test_doctor_gives_the_reason(program, tmp_path, old):
    done = votesim(program, "doctor", env={**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}"})
    assert done.returncode == 1 and f"(--real-core) {tmp_path}/corosync: {ERROR}" in " ".join(done.stdout.split())
    assert "NO the real corosync on virtual nodes (--real) see above" in " ".join(done.stdout.split())


@pytest.mark.parametrize("backend", ["real", "real_core"])
def test_the_python_package_and_libvotesim_refuse_it(old, backend):
    with pytest.raises(InputError, match=ERROR), Cluster(nodes=2, **{backend: old}) as cluster:
        cluster.start("all")
        cluster.check()


@pytest.mark.parametrize("option", ["--real", "--real-core"])
@pytest.mark.parametrize("version, status", [("2.4.6", 2), ("3.0.0", 2), ("3.1.0", 0), ("4.0.0", 0)])
def test_the_first_supported_release_is_3_1_0(program, tmp_path, option, version, status):
    done = votesim(program, "run", f"{option}={write_build(tmp_path, version)}", "s.yaml", cwd=tmp_path)
    assert done.returncode == status and (f"it is corosync {version}," in done.stderr) == bool(status)
