"""A script sees the same corosync with and without --real, or is pointed to --real."""

import json
import os

import pytest

from harness.support import votesim

pytestmark = pytest.mark.needs("corosync")

BOTH = pytest.mark.parametrize("options", [[], ["--real"]], ids=["simulated", "real"])
GRANT = r"printf 'uidgid {\n uid: daemon\n}\n'"
IS_GRANTED = "corosync-cmapctl -g uidgid.config.uid.1"
SERVED = {"nodes": 2, "qnetd": True, "quorum": {"device": {"model": "net", "votes": 1, "net": {"host": "qnetd"}}}}


def command(line, status=0, **expect):
    return {"run": {"node": 1, "command": line}, "expect": {"within": "5s", "exit": status, **expect}}


def run(program, directory, steps, *options, **keys):
    (directory / "s.yaml").write_text(json.dumps({"scenario": "s", "cluster": {"nodes": 1}, **keys, "steps": [{"start": "all"}, *steps]}))
    return votesim(program, "run", "--programs", *options, "s.yaml", cwd=directory)


@BOTH
@pytest.mark.parametrize("totem, name", [({"token": 1000}, "knet"), ({"transport": "udpu"}, "udpu")])
def test_the_transport(program, tmp_path, options, totem, name):
    line = "grep transport /etc/corosync/corosync.conf; corosync-cmapctl -g totem.transport; corosync-cfgtool -s"
    done = run(program, tmp_path, [command(line, output=[f": {name}", f"= {name}", f"transport {name}"])], *options, totem=totem)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("options", [[], ["--time", "running"], ["--real"]], ids=["simulated", "preloaded", "real"])
def test_the_process_lives_as_long_as_the_daemon(program, tmp_path, options):
    by_file = command('read pid < /var/run/corosync.pid && kill -0 $pid && test "$(pidof corosync)" = $pid')
    steps = [by_file, {"stop": 1}, command("pidof corosync || test -e /run/corosync.pid", 1),
             {"start": 1}, command("pidof corosync"), {"kill": 1}, command("! pidof corosync && test -s /run/corosync.pid"),
             {"start": 1}, command("pgrep -x corosync"), {"crash": 1}, {"start": 1}, by_file]
    done = run(program, tmp_path, steps, *options)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("signal", ["TERM", "KILL", "STOP"])
def test_a_signal_to_the_simulated_daemon_is_refused(program, tmp_path, signal):
    done = run(program, tmp_path, [command(f"kill -{signal} $(cat /run/corosync.pid)")])
    assert done.returncode == 2 and "signal to the simulated corosync" in done.stderr, done.stderr


@BOTH
def test_a_resumed_node_counts_its_peers_again(program, tmp_path, options):
    steps = [{"pause": {"node": 1, "for": "30s"}}, {"wait": "10s"},
             command("corosync-cmapctl runtime.members", output=["1.join_count (u32) = 1", "2.join_count (u32) = 2"])]
    done = run(program, tmp_path, steps, *options, cluster={"nodes": 3}, totem={"transport": "knet"})
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("line, words", [
    ("corosync-cmapctl -m stats", "no statistics of latency"),
    ("corosync-cmapctl -s runtime.force_gather str yes", "ignores runtime.force_gather"),
    ("corosync-qdevice-tool -s", "no sockets for their tools"),
    ("corosync-cmapctl -s some.key str yes", ""),
])
def test_a_script_that_hides_its_errors_is_pointed_to_real_daemons(program, tmp_path, line, words):
    (tmp_path / "check.sh").write_text(f"{line} > /dev/null 2>&1\nexit 0\n")
    for status in 0, 1:
        done = run(program, tmp_path, [command("sh check.sh", status)], cluster=SERVED)
        text = " ".join((done.stderr if status else done.stdout).split())
        assert done.returncode == status and words in text and ("with --real" in text) == bool(words), text


@pytest.mark.parametrize("line, is_real_only", [("A new membership", True), ("must be configured", False)])
def test_a_line_that_only_real_daemons_log(program, tmp_path, line, is_real_only):
    done = run(program, tmp_path, [{"restart": 1, "expect": {"log": {"1": line}}}])
    assert done.returncode == 1 and ("logs only a few lines" in done.stderr) == is_real_only, done.stderr


@BOTH
def test_a_link_in_uidgid_d(program, tmp_path, options):
    line = f"{GRANT} > /etc/access; ln -s /etc/access /etc/corosync/uidgid.d/app; corosync-cfgtool -R && {IS_GRANTED}"
    done = run(program, tmp_path, [command(IS_GRANTED, 1), command(line)], *options)
    assert done.returncode == 0, done.stderr


def test_another_section_in_uidgid_d(program, tmp_path):
    done = run(program, tmp_path, [command(r"printf 'logging {\n debug: on\n}\n' > /etc/corosync/uidgid.d/app; corosync-cfgtool -R")])
    assert done.returncode == 2 and "another section" in done.stderr, done.stderr


@BOTH
@pytest.mark.skipif(os.geteuid() != 0, reason="needs root")
def test_a_file_of_the_host_in_uidgid_d(program, tmp_path, options):
    install = f'mount -t tmpfs none /etc/corosync/uidgid.d && {GRANT} > /etc/corosync/uidgid.d/app && exec "$@"'
    done = run(["unshare", "-m", "sh", "-c", install, "-", program], tmp_path, [command(IS_GRANTED)], *options)
    assert done.returncode == 0, done.stderr
