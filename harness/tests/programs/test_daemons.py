"""An ordinary user probes Debian's daemons, and daemons in three languages, without a wrapper."""

import os
import shutil
from pathlib import Path

import pytest

from harness.support import ROOT, need

from .client_programs import build_client
from .machine_runs import write_scenario
from .test_anything import BUILT, build

pytestmark = [pytest.mark.needs("namespaces", "corosync"), pytest.mark.parametrize("user", ["nobody"], indirect=True)]

DAEMONS = Path(ROOT, "harness/tests/data/daemons")
ROLE = ["--active", "serving", "--inactive", "suspended"]
LOSS = ["--only", "probe-quorum-lost"]
one_and_all = pytest.mark.parametrize("only", [LOSS, pytest.param([], marks=pytest.mark.full("time"))], ids=["one scenario", "all"])


def install_client(directory, name):
    source = DAEMONS / name
    if name == "client.go":
        need("go", "golang-go")
        source = build("go-client", "go", "build", "-o", f"{BUILT}/go-client", str(source), environment="CGO_ENABLED=1")
    shutil.copy(source, f"{directory}/client")


def test_notifyd_is_followed_through_syslog(user):
    need("corosync-notifyd", "corosync-notifyd")

    def probe(active, inactive):
        return user[1]("probe", "-v", *LOSS, "--strict", "--active", active, "--inactive", inactive, "--", "corosync-notifyd", "-l")

    done = probe("is now quorate", "has lost quorum")
    assert done.returncode == 0 and "gave the role up" in done.stdout, done.stderr
    assert "it keeps the role" in probe("is now quorate", "no such line").stderr
    assert "it never printed" in probe("no such line", "has lost quorum").stderr


@one_and_all
def test_quorumtool_is_repeated(user, only):
    done = user[1]("probe", *only, "--", "corosync-quorumtool", "-l", timeout=600)
    assert done.returncode == 0 and "every 10 s" in done.stdout + done.stderr, done.stdout + done.stderr


def test_qdevice_reaches_the_qnetd_of_its_scenario(user):
    need("corosync-qnetd", "corosync-qnetd")
    directory, call = user
    cluster = {"nodes": 2, "qnetd": False, "quorum": {"device": {"model": "net", "votes": 1, "net": {"tls": "off"}}}}
    write_scenario(Path(directory), [], cluster, programs={"server": {"node": "qnetd", "boot": True, "run": "corosync-qnetd -f -s off"}})
    done = call("probe", "-v", "--only", "probe-leave-and-join", "s.yaml", "--", "corosync-qdevice", "-f")
    assert done.returncode == 0 and "votequorum_qdevice_poll(cast_vote 1)" in done.stdout, done.stdout + done.stderr


def test_dlm_controld_gives_its_reason(user):
    need("dlm_controld", "dlm-controld")
    done = user[1]("probe", "--", "dlm_controld")
    assert done.returncode == 2 and "exited with status 1" in done.stderr, done.stderr
    assert ("/sys/kernel/config" if os.path.exists("/sys/module/dlm") else "Is dlm missing from kernel?") in done.stderr


@one_and_all
@pytest.mark.parametrize("name", ["client.go", "client.py", pytest.param("client.sh", marks=pytest.mark.full("time"))])
def test_a_sound_daemon_passes(user, name, only):
    directory, call = user
    install_client(directory, name)
    done = call("probe", "-v", "--strict", *only, *ROLE, "--", "./client", timeout=600)
    assert done.returncode == 0 and "gave the role up" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize("name, time", [("client.go", "still"), ("client.go", "running"), ("client.py", "still"), ("client.sh", "still")])
def test_a_daemon_with_a_user_of_its_own_serves_and_shuts_down(user, name, time):
    directory, call = user
    install_client(directory, name)
    steps = [{"run": "app", "expect": {"within": "1m", "output": {"app": ["serving"]}}},
             {"signal": {"app": "TERM"}, "expect": {"within": "1m", "output": {"app": ["shutting down"]}, "exit": {"app": 0}}}]
    write_scenario(Path(directory), steps, {"nodes": 1, "uidgid": {"uid": ["daemon"]}}, programs={"app": {"node": 1, "user": "daemon", "run": "./client -f"}})
    done = call("run", "--programs", "--time", time, "s.yaml")
    assert done.returncode == 0, done.stderr


def test_a_daemon_outside_uidgid_is_denied(user):
    directory, call = user
    install_client(directory, "client.py")
    steps = [{"run": "app", "expect": {"within": "5s", "output": {"app": ["initialize: error 11"]}}}]
    write_scenario(Path(directory), steps, programs={"app": {"node": 1, "user": "daemon", "run": "./client"}})
    assert call("run", "--programs", "s.yaml").returncode == 0


@pytest.mark.parametrize("redirection", ["9>run/lock", "9<run/lock"])
def test_runs_do_not_compete_for_a_lock_in_the_working_directory(user, redirection):
    directory, call = user
    lock = Path(directory, "run/lock")
    lock.parent.mkdir()
    lock.touch()
    lock.chmod(0o666)
    script = f"exec {redirection}; flock -n 9 || kill -ABRT $$; exec {build_client(Path(directory), 'exits')}"
    done = call("probe", "-j8", "--only", "corosync-*", "--", "sh", "-c", script)
    assert done.returncode == 0, done.stderr
