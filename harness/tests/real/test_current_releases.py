"""corosync of each current Debian release: the gate runs the newest that is pinned, and `make test-all` runs all."""

import json
import os
import re
import shutil
import subprocess
import sys

import pytest

from harness.mutation.faulty_builds import Executable
from harness.make import releases
from harness.support import ROOT, need, votesim
from harness.tests.real.test_packets import changes, installed_rings
from harness.tests.real.test_virtual_conform import SMOKE

pytestmark = pytest.mark.needs("corosync of other Debian releases")

TWO_NODES = """scenario: two-nodes
cluster: {nodes: 2}
workload: {seed: 1, messages: 3, clients: 1, calls: 3}
steps:
  - start: all
  - wait: 3s
"""
# Each commit token arrives twice. knet would drop the second copy.
DUPLICATES = TWO_NODES + f"totem: {{transport: udpu}}\nchoices: {{packet: {dict.fromkeys(range(40), 2)}}}\n"
# platforms.md describes these findings.
VIOLATED_ONLY_BY = {"3.1.2": ("call-completes", "cpg-fifo", "ring-in-time")}
CONF = """totem {
    version: 2
    cluster_name: two
}
nodelist {
    node {
        ring0_addr: 10.0.0.1
        nodeid: 1
    }
    node {
        ring0_addr: 10.0.0.2
        nodeid: 2
    }
}
quorum {
    provider: corosync_votequorum
}
"""


@pytest.fixture(params=[pytest.param(release, id=release.suite, marks=() if release is releases.NEWEST_PINNED else pytest.mark.full("time"))
                        for release in releases.RELEASES])
def release(request):
    return request.param


@pytest.fixture
def tree(release):
    need("/usr/sbin/corosync", "corosync")  # votesim's monitors use the host's client libraries
    return releases.tree_or_skip(release.suite)


@pytest.fixture
def run(program, tmp_path):
    """Runs files, or the text of a scenario. Returns the process and its JSON result."""
    def run_once(*arguments, text=None):
        if text:
            (tmp_path / "s.yaml").write_text(text)
        done = votesim(program, "run", "-q", "--json", str(tmp_path / "out.json"), *arguments, *[str(tmp_path / "s.yaml")] * bool(text), timeout=600)
        assert done.returncode in (0, 1), done.stderr
        return done, json.loads((tmp_path / "out.json").read_text())
    return run_once


def violated(result):
    return {verdict["rule"] for run in result["runs"] for verdict in run["verdicts"] if verdict["kind"] == "breach"}


@pytest.mark.parametrize("directories, runs", [
    (["clients", "errors", "features", "flags", "qdevice", "reload"], 400),
    pytest.param([""], 750, marks=pytest.mark.full("time")),
])
def test_the_library_passes_on_its_votequorum(run, tree, release, directories, runs):
    done, result = run(f"--real-core={tree}", *["--skip-tag=programs"] * (directories == [""]), *(f"scenarios/{name}" for name in directories))
    assert done.returncode == 0 and len(result["runs"]) > runs, done.stderr
    assert result["core"]["version"] == release.version, "a new release: run `make clean`, then update releases.py and platforms.md"


def test_a_search_on_its_votequorum_passes_without_an_option(program, tree):
    done = votesim(program, "swarm", f"--real-core={tree}", "--runs=5000", timeout=600)
    assert done.returncode == 0, done.stdout


def test_a_part_of_the_library_passes_on_its_daemons(run, tree):
    paths = [f"scenarios/{name}.yaml" for name in (*SMOKE, "qdevice/served-node-lost")]
    done, result = run(f"--real={tree}", *paths)
    assert done.returncode == 0 and {run["path"] for run in result["runs"]} == set(paths), done.stderr


def test_a_short_search_finds_nothing_new(program, tree, release):
    """Ten runs in a row include each focus of the search."""
    known = [f"--known={name}" for name in ("cpg-ghost", *VIOLATED_ONLY_BY.get(release.version, ()))]
    done = votesim(program, "swarm", f"--real={tree}", "--runs", "10", *known, timeout=600)
    assert done.returncode == 0 and "10 runs" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize("text", [TWO_NODES, DUPLICATES], ids=["plain", "duplicates"])
def test_a_sound_daemon_has_one_token(run, tree, text):
    done, result = run(f"--real={tree}", text=text)
    assert done.returncode == 0 and result["runs"][0]["exercised"]["one-token"] >= 3, done.stderr


def write_build_with_two_tokens(tree, directory):
    """The representative forgets that it has started the token: the last `movl $1, FIELD` before that log call stores 0."""
    executable = Executable(f"{tree}/usr/sbin/corosync")
    before_log, = (function[:place] for function in executable.functions for place, instruction in enumerate(function)
                   if instruction.text == "Sending initial ORF token")
    store = next(each for each in reversed(before_log[-8:]) if re.fullmatch(rb"\x41?\xc7.*\x01\0\0\0", each.code, re.S))
    (directory / "usr/sbin").mkdir(parents=True)
    (directory / "usr/lib").symlink_to(f"{tree}/usr/lib")
    executable.write(str(directory / "usr/sbin/corosync"), executable.offset(store.address) + len(store.code) - 4, b"\0")


def test_a_daemon_that_starts_a_second_token_fails_and_so_does_its_recording(run, tree, tmp_path):
    write_build_with_two_tokens(tree, tmp_path / "faulty")
    assert "one-token" in violated(run(f"--real={tmp_path}/faulty", "--record", str(tmp_path / "r"), text=DUPLICATES)[1])
    assert "one-token" in violated(run(str(tmp_path / "r"))[1])


def test_its_packets_show_the_rings_of_its_log(run, tree, tmp_path):
    done, result = run(f"--real={tree}", "--trace", str(tmp_path / "trace"), "--trace-all", text=changes("transport: knet"))
    assert done.returncode == 0 and result["runs"][0]["waived"] == {}, done.stderr
    from_packets, from_log = installed_rings(tmp_path / "trace")
    assert from_packets == from_log and len(from_log) > 20


def test_a_workload_that_cannot_start_is_an_error(program, tmp_path):
    """The build's loader starts only the daemon and its monitor."""
    need("/usr/sbin/corosync", "corosync")
    (tmp_path / "sbin").mkdir()
    (tmp_path / "lib").mkdir()
    shutil.copy("/usr/sbin/corosync", tmp_path / "sbin")
    (tmp_path / "lib/libcorosync_common.so.4").touch()
    loader = tmp_path / "lib/ld-linux-x86-64.so.2"
    loader.write_text('#!/bin/sh\nshift 2\ncase $1 in */corosync|*/client) exec "$@";; esac\necho cannot load it >&2\n')
    loader.chmod(0o755)
    (tmp_path / "s.yaml").write_text(TWO_NODES)
    done = votesim(program, "run", "--real=.", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and "the workload cannot run: cannot load it" in done.stderr, done.stderr


def test_a_release_that_cannot_be_fetched_is_reported(tmp_path):
    (tmp_path / "sources.list").write_text(f"deb file:{tmp_path}/archive stable main\n")
    (tmp_path / "apt.conf").write_text(f'Dir::Etc::SourceList "{tmp_path}/sources.list";\nDir::Etc::SourceParts "-";\n')
    done = subprocess.run(["/usr/bin/python3", "-m", "harness.make.releases", "trixie"], cwd=ROOT, capture_output=True, text=True,
                          env={**os.environ, "APT_CONFIG": str(tmp_path / "apt.conf"), "VOTESIM_BUILD": str(tmp_path / "build")})
    assert done.returncode == 1 and "corosync of trixie cannot be fetched: update" in done.stderr
    assert os.listdir(tmp_path / "build/releases") == []


def test_the_manual_lists_each_release():
    with open(f"{ROOT}/reports/results/platforms.md", encoding="utf-8") as file:
        manual = file.read()
    assert all(f"| {release.version} | {release.system} |" in manual for release in releases.RELEASES)


def test_the_manuals_command_prints_the_tree():
    tree = releases.tree_or_skip("trixie")
    done = subprocess.run([sys.executable, "-m", "harness.make.releases", "trixie"], cwd=ROOT, capture_output=True, text=True, check=True)
    assert done.stdout == f"{tree}\n"
