"""A modified corosync, run from its built source tree without installation and compared with the installed one."""

import os
import re
import shutil
import subprocess

import pytest

from harness.support import need, votesim

pytestmark = pytest.mark.needs("corosync")

COROSYNC = shutil.which("corosync", path=f"{os.environ['PATH']}:/usr/sbin:/sbin") or "corosync"
CUT_OFF = """scenario: node 3 is cut off
cluster: {nodes: 3}
steps:
  - start: all
  - partition: [[1, 2], [3]]
    expect: {quorate: {1: true, 3: false}}
"""
# The modification: each timer takes eight times as long, so the cut is detected too late.
SLOW = """#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdint.h>
typedef int32_t add(void *loop, int priority, uint64_t ns, void *data, void (*call)(void *), void *timer);
int32_t qb_loop_timer_add(void *loop, int priority, uint64_t ns, void *data, void (*call)(void *), void *timer)
{
    return ((add *)dlsym(RTLD_NEXT, "qb_loop_timer_add"))(loop, priority, 8 * ns, data, call, timer);
}
"""
# libtool leaves this in place of a program whose libraries are not installed yet.
WRAPPER = """#! /bin/bash
here=$(cd "$(dirname "$0")" && pwd)
LD_LIBRARY_PATH="%s/common_lib/.libs:$LD_LIBRARY_PATH"
export LD_LIBRARY_PATH
exec "$here/.libs/corosync" "$@"
"""


def libraries() -> dict[str, str]:
    """The paths of corosync's installed libraries, by name."""
    listing = subprocess.run(["/sbin/ldconfig", "-p"], capture_output=True, text=True, check=True).stdout
    return dict(re.findall(r"^\t(lib(?:corosync_common|votequorum|cpg|cfg|cmap|quorum)\.so\.\d+) .*=> (\S+)$", listing, re.MULTILINE))


@pytest.fixture(name="tree", scope="module")
def source_tree(tmp_path_factory):
    """A built source tree with the modification."""
    need(COROSYNC, "corosync")
    need("patchelf", "patchelf")
    tree = tmp_path_factory.mktemp("corosync")
    for directory in ("exec/.libs", "lib/.libs", "common_lib/.libs"):
        (tree / directory).mkdir(parents=True)
    for name, path in libraries().items():
        shutil.copy(path, tree / ("common_lib" if "common" in name else "lib") / ".libs" / name)
    (tree / "slow.c").write_text(SLOW, encoding="utf-8")
    subprocess.run(["gcc", "-shared", "-fPIC", "-o", "common_lib/.libs/libslow.so", "slow.c"], cwd=tree, check=True)
    shutil.copy(COROSYNC, tree / "exec/.libs/corosync")
    subprocess.run(["patchelf", "--add-needed", "libslow.so", "exec/.libs/corosync"], cwd=tree, check=True)
    (tree / "exec/corosync").write_text(WRAPPER % tree, encoding="utf-8")
    (tree / "exec/corosync").chmod(0o755)
    (tree / "s.yaml").write_text(CUT_OFF, encoding="utf-8")
    return tree


@pytest.mark.parametrize("name", [".", "./exec/corosync", "exec/.libs/corosync"])
def test_a_build_runs_from_its_source_tree(program, tree, name):
    done = votesim(program, "run", f"--real={name}", "s.yaml", cwd=tree)
    assert done.returncode == 1 and re.search(r"expected +node 3 is not quorate\n +got +it is quorate: 3 votes", done.stderr), done.stderr


def test_two_builds_are_compared(program, tree):
    """The expectation that fails is a consequence of the violation, so it has no entry."""
    done = votesim(program, "run", "--real", "--against=.", "s.yaml", cwd=tree)
    assert done.returncode == 1 and re.match(
        r"Base build: corosync .*; changed build: \S+/exec/corosync .*\nIn 1 run: 1 new finding.\n\n"
        r"new finding: ring-in-time: expected at most 8.31 s after a failure", done.stdout), done.stdout
    done = votesim(program, "run", "--real=.", f"--against={COROSYNC}", "s.yaml", cwd=tree)
    assert done.returncode == 0 and "In 1 run: 1 gone finding." in done.stdout, done.stdout


def test_a_file_that_only_some_builds_refuse_is_a_behaviour(program, tmp_path):
    (tmp_path / "picky").write_text(f'#!/bin/sh\n! grep -qs wait_for_all /etc/corosync/corosync.conf || {{ echo no such option >&2; exit 8; }}\n'
                                    f'exec {COROSYNC} "$@"\n')
    (tmp_path / "picky").chmod(0o755)
    for name, quorum in (("a", "{wait_for_all: 1}"), ("b", "{}")):
        (tmp_path / f"{name}.yaml").write_text(f"scenario: {name}\ncluster: {{nodes: 1, quorum: {quorum}}}\nsteps: [start: all]\n")
    for options, status, words in ((["--real"], 1, "1 new behaviour."), (["--real", "--known=reference-model"], 0, "no such option"),
                                   (["--real=picky"], 0, "1 run failed with both builds")):
        done = votesim(program, "run", *options, "--against=picky", "a.yaml", "b.yaml", cwd=tmp_path)
        assert done.returncode == status and words in done.stdout, done.stdout + done.stderr


def test_a_build_with_another_prefix_is_explained(program, tree):
    """As after ./configure without options, which looks for corosync.conf in /usr/local/etc."""
    with open(COROSYNC, "rb") as file:
        (tree / "elsewhere").write_bytes(file.read().replace(b"/etc/corosync/", b"/opt/corosync/"))
    (tree / "elsewhere").chmod(0o755)
    done = votesim(program, "run", "--real=elsewhere", "s.yaml", cwd=tree)
    assert "build it with ./configure --prefix=/usr --sysconfdir=/etc --localstatedir=/var" in " ".join(done.stdout.split()), done.stdout
