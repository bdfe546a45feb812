"""A daemon with the usual habits gets the same verdicts on each imitated host, or votesim says what to change."""

import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest

from harness.support import ROOT, need, votesim

from .client_programs import build_client
from .imitated_hosts import container
from .machine_runs import command, compile_c, write_scenario
from .test_probe import ROLE

pytestmark = pytest.mark.needs("namespaces", "root", "corosync's client libraries")

ROWS = {  # of "What works where"
    "plain": "x86-64, Debian 12",
    "plain+preload": "arm64",
    "podman": "Podman's default container",
    "rootless": "rootless Podman",
    "rootless-one-id": "rootless Podman",
    "docker": "Docker's default container",
    "docker+preload": "Docker's default container",
    "docker-unconfined": "Docker with the options below",
    "ubuntu": "Ubuntu 24.04, without root",
}
REASONS = {"docker": "classic.pid is used on two nodes.*seccomp=unconfined",
           "ubuntu": "host restricts programs.*/run/classic.sock: Permission denied.*do not run as root.*to allow namespaces, use .*apparmor"}
CLUSTER = {"nodes": 3, "uidgid": {"uid": ["daemon"]}}


def is_promised(host, column):
    table = Path(ROOT, "reports/manual/virtual-node.md").read_text().split("## What works where")[1].split("\n#")[0]
    head, *rows = (line.strip("| ").split(" | ") for line in table.splitlines() if line.startswith("| "))
    cell, = (row[head.index(column)] for row in rows if row[0] == ROWS[host])
    return cell.startswith("yes")


@pytest.fixture(name="binaries", scope="session")
def public_binaries(program):
    with tempfile.TemporaryDirectory(dir="/tmp") as path:
        os.chmod(path, 0o755)
        shutil.copy(program, f"{path}/votesim")
        build_client(Path(path), "classic")
        yield Path(path)


@pytest.fixture(name="directory")
def public_directory(binaries):
    path = Path(tempfile.mkdtemp(dir=binaries))
    path.chmod(0o777)
    write_scenario(path, [], CLUSTER)
    return path


def call(host, directory, *arguments, before=()):
    """Returns the status and the messages. In a container, no process may be left, not even a zombie."""
    listing = [] if host.startswith("plain") else ["sh", "-c", '"$@"; status=$?; echo left /proc/[0-9]*; exit $status', "sh"]
    done = votesim([*before, *container(host), *listing, "../votesim"], *arguments, cwd=directory, timeout=600)
    assert not listing or done.stdout.endswith("left /proc/1 /proc/2\n"), done.stdout + done.stderr
    return done.returncode, " ".join((done.stdout + done.stderr).split())


def probe_cases(column, options, defect, words, scenario, gate_hosts):
    cases = [pytest.param(host, column, options, defect, words, id=f"{host}-{defect}-all", marks=pytest.mark.full("two probes")) for host in ROWS]
    return cases + [pytest.param(host, column, [*options, "--only", scenario], defect, words, id=f"{host}-{defect}") for host in gate_hosts]


@pytest.mark.parametrize("host, column, options, defect, words", [
    *probe_cases("`probe` and programs", [], "keeps-role", "it keeps the role", "corosync-stopped", ROWS),
    *probe_cases("`probe --holders`", ["--holders", "one"], "never-yields", "two-holders", "cluster-holder-starts-last", ["rootless", "docker"]),
])
def test_probe_does_what_the_manual_promises(directory, host, column, options, defect, words):
    arguments = ["probe", "-qv", "--strict", *ROLE, *options, "--log", "classic.log", "s.yaml", "--", "../classic"]
    status, text = call(host, directory, *arguments)
    if is_promised(host, column):
        assert status == 0 and "it exited in 0 of" in text, text
        assert (directory / "classic.log").read_text().count("started") >= int(re.search(r"it exited in 0 of (\d+)", text)[1])
        status, text = call(host, directory, *arguments, defect)
        assert status == 1 and words in text, text
    else:
        assert status == 2 and re.search(REASONS[host.partition("+")[0]], text) and "FAILED" not in text, text
    assert set(os.listdir(directory)) <= {"s.yaml", "classic.log"}


def test_instances_without_files_need_no_namespaces(directory):
    client = build_client(directory, "backoff")
    status, text = call("docker", directory, "probe", *ROLE, "--holders", "all", "--only", "cluster-holder-crashed", "--", client)
    assert status == 0, text


@pytest.mark.parametrize("host", ROWS)
def test_real_daemons_run_where_the_manual_promises(directory, host):
    need("corosync", "corosync")
    write_scenario(directory, [{"wait": "1s", "expect": {"quorate": {"all": True}}}])
    status, text = call(host, directory, "run", "--real", "s.yaml")
    assert status == (0 if is_promised(host, "`--real`") else 2), text


@pytest.mark.parametrize("host", ["docker", "docker+preload", "rootless"])
def test_a_crash_ends_a_daemon_that_has_given_up_root(directory, host):
    steps = [command("../classic"), command("sleep 1; ! flock -n classic.pid true", 2), {"crash": 3}, command("! flock -n classic.pid true", 2),
             {"crash": 1}, command("flock -n classic.pid true", 2), command("env -i ../classic", 2)]
    write_scenario(directory, steps, CLUSTER)
    status, text = call(host, directory, "run", "--programs", "--share", ".", "s.yaml")
    assert status == 0, text


@pytest.mark.parametrize("host", ["docker", "docker+preload"])
def test_a_killed_daemon_leaves_no_zombie(directory, host):
    write_scenario(directory, [command("../classic; sleep 1; read pid < classic.pid; kill $pid && sleep 1 && ! kill -0 $pid")], CLUSTER)
    status, text = call(host, directory, "run", "--programs", "s.yaml")
    assert status == 0, text


@pytest.mark.parametrize("limits, expected", [
    (["--nofile=4096:4096", "--stack=4000000:", "--core=4096:", "--cpu=999:"], "1024 8192 0 unlimited"),
    (["--nofile=500:600"], "600 8192 0 unlimited"),
])
def test_only_the_hard_limits_of_the_host_reach_a_node(directory, limits, expected):
    show = "ulimit -n; ulimit -s; ulimit -c; ulimit -t"
    assert call("plain", directory, "exec", "s.yaml", "--node", "1", "--", "sh", "-c", show, before=["prlimit", *limits]) == (0, expected)


@pytest.mark.parametrize("body, spins", [("WORK; CONNECT;", False), ("CONNECT; WORK;", True)])
def test_the_first_call_does_not_turn_work_at_the_start_into_a_spin(directory, body, spins):
    compile_c(directory, "app", """#include <corosync/votequorum.h>
        #include <sched.h>
        #include <unistd.h>
        #define WORK for (int i = 0; i < 240; i++) sched_yield() /* for about half a second */
        #define CONNECT votequorum_initialize(&(votequorum_handle_t){0}, NULL)
        int main(void) { %s pause(); }""" % body, "-lvotequorum")
    write_scenario(directory, [{"run": "app"}, {"wait": "5s"}], programs={"app": {"node": 1, "run": "./app", "client_rules": True}},
                   tags=["cannot-fail"])  # only the rule spin is due
    status, text = call("plain", directory, "run", "--programs", "s.yaml")
    assert (status, "keeps a CPU busy" in text) == (spins, spins), text


@pytest.mark.parametrize("host, is_masked", [("podman", True), ("docker-unconfined", False)])
def test_in_a_masked_proc_pids_work_and_a_listing_warns(directory, host, is_masked):
    write_scenario(directory, [command("sleep 60 & sleep 1; cat /proc/$!/task/$!/comm; kill $!; wait; [ ! -e /proc/$! ]", output=["sleep"])])
    assert call(host, directory, "run", "--programs", "--strict", "s.yaml")[0] == 0
    write_scenario(directory, [command("ls /proc")])
    for options in [], ["--time", "running"]:
        assert ("unmask=ALL" in call(host, directory, "run", "--programs", *options, "s.yaml")[1]) == is_masked


@pytest.mark.parametrize("name, noexec, status", [("a b", "", 0), ("tmp", "tmp", 0), ("tmp", "tmp /tmp /var/tmp", 2)])
def test_a_temporary_directory_from_which_no_library_loads(directory, name, noexec, status):
    (directory / name).mkdir()
    # The mounts are recursive, so that a checkout below one of these directories stays executable.
    script = f'mount --make-rprivate /; mount --bind "{ROOT}" "{ROOT}"; ' \
             f'for path in {noexec}; do mount --rbind $path $path; mount -o remount,bind,noexec $path; done; exec "$@"'
    before = ["env", f"TMPDIR={directory / name}", "unshare", "-m", "sh", "-ec", script, "sh"]
    write_scenario(directory, [command("true")])
    got, text = call("docker", directory, "run", "--programs", "s.yaml", before=before)
    assert got == status and (f"{directory}/tmp: it is mounted with noexec; set TMPDIR" in text) == bool(status), text


def test_musl_runs_if_static_and_is_refused_otherwise(directory):
    need("musl-gcc", "musl-tools")
    for name, flags in ("static", ["-static"]), ("dynamic", []):
        subprocess.run(["musl-gcc", *flags, "-xc", "-", "-o", directory / name], input=b"int main(void) { return 0; }", check=True)
    for words, expected in (["./static"], 0), (["./dynamic"], 126), (["sh", "-c", "./dynamic"], 126):
        status, text = call("plain", directory, "exec", "s.yaml", "--node", "1", "--", *words)
        assert status == expected and ("linked with musl" in text) == bool(expected), text
