"""The build on other systems."""

import os
import shutil
import subprocess
import sys

import pytest

from harness.support import ROOT, compiler
from harness.tools.systems import NO_SYSTEM

pytestmark = pytest.mark.needs("the developers' tools")


def dry_run(tmp_path, *arguments, **variables):
    return subprocess.run(["make", "-n", "V=1", f"BUILD={tmp_path}/build", *arguments], cwd=ROOT, capture_output=True, text=True, check=False,
                          env={"PATH": os.environ["PATH"], **variables})


def test_flags_come_from_the_environment(tmp_path):
    mine = " ".join(["env", *compiler().command])
    lines = dry_run(tmp_path, "all", CC=mine, CFLAGS="-Wp,-D_FORTIFY_SOURCE=2 -flto=auto", CPPFLAGS="-DMINE", LDFLAGS="-Wl,-z,relro").stdout.splitlines()
    compiles = [line for line in lines if " -c -o " in line and "/pic/sim/machine/" not in line]
    assert len(compiles) > 50
    for line in compiles:
        assert line.startswith(mine) and {"-Wp,-D_FORTIFY_SOURCE=2", "-DMINE", "-Wall"} <= set(line.split())
        assert not {"-O0", "-Werror", "-flto=auto"} & set(line.split())
    assert ["-Wl,-z,relro" in line for line in lines if f"-o {tmp_path}/build/votesim.partial" in line] == [True]


def test_old_kernel_headers_leave_out_virtual_nodes(tmp_path):
    (tmp_path / "linux").mkdir()
    (tmp_path / "linux/futex.h").touch()
    plan = dry_run(tmp_path, "all", CPPFLAGS=f"-I{tmp_path}").stdout
    assert plan.count("left out: virtual nodes") == 1 and "turns.so" not in plan and "libvotesim-time" in plan
    refused = dry_run(tmp_path, "all", "MACHINE=1", CPPFLAGS=f"-I{tmp_path}")
    assert refused.returncode == 2 and "Linux 5.14" in refused.stderr


@pytest.mark.parametrize("manager, words", [("dnf", "install -y --enablerepo=crb"), ("zypper", "--non-interactive install --no-recommends")])
def test_the_action_installs_rpms(tmp_path, manager, words):
    stubs = {manager: 'if [ "$2" = repolist ]; then printf "crb CRB\\ncrb-debug CRB\\n"; else echo "$@"; fi', "rpm": "exit 1", "id": "echo 0",
             "make": 'echo "make:$CFLAGS"', "gcc": "echo __clang_major__ 16"}
    for name, text in stubs.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{text}\n")
        (tmp_path / name).chmod(0o755)
    for name in ("xargs", "true", "printf", "dirname", "mktemp", "rm"):
        (tmp_path / name).symlink_to(shutil.which(name))

    def step(name, **variables):
        return subprocess.check_output(["/bin/bash", f"{ROOT}/reports/ci/action/steps.sh", name], text=True,
                                       env={"PATH": str(tmp_path), "VOTESIM_PREFIX": str(tmp_path), **variables}).splitlines()
    assert step("packages", VOTESIM_CI_PACKAGES="mine") == [f"{words} findutils gawk libyaml-devel corosync", f"{words} mine"]
    assert step("build", VOTESIM_CI_REAL_CORE="false", CFLAGS="--coverage") == [f"{words} gcc make diffutils xxhash-devel", "make:"]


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
