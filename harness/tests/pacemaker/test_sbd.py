"""The real sbd on virtual nodes, whose watchdog is emulated: the evidence for the rules in sim/cib/sbd_quorum.h."""

import json
import shutil
import subprocess

import pytest

from harness.support import missing
from harness.tests.pacemaker.fencing_inputs import DEVICE, cib, conf, device

pytestmark = pytest.mark.full("sbd, Pacemaker and corosync")

# sbd runs only if the devices that it would use are not the host's.
SBD = ("test ! -w /proc/sysrq-trigger && test -f /dev/watchdog && test ! -c /dev/watchdog && SBD_WATCHDOG_TIMEOUT=5 SBD_MOVE_TO_ROOT_CGROUP=no "
       "SBD_SYNC_RESOURCE_STARTUP=no /usr/sbin/sbd -R -p /run/sbd.pid watch && echo detached; sleep 1000")
IN_TIME = DEVICE % "timeout: 2000\nsync_timeout: 5000\n"


def run(program, directory, quorum, step, pacemaker=True, policy="stop", configuration=None):
    """The nodes on which sbd finished starting, and those that were reset."""
    if not shutil.which("sbd", path="/usr/sbin"):
        missing("sbd", "sbd")
    (directory / "corosync.conf").write_text(conf(quorum))
    (directory / "cib.xml").write_text(configuration or cib({"stonith-enabled": "false", "no-quorum-policy": policy}))
    (directory / "sbd.yaml").write_text(
        # The shell that starts sbd ends only with its node.
        "scenario: sbd\ntags: [program-killed, program-running]\ncluster: {corosync_conf: corosync.conf}\n" +
        (f"pacemaker: {{cib: cib.xml{', agents: stand-ins' * bool(configuration)}}}\n" * pacemaker) +
        f"programs:\n  one: {{node: 1, run: {json.dumps(SBD)}}}\n  two: {{node: 2, run: {json.dumps(SBD)}}}\n"
        "steps:\n  - start: {nodes: all, together: true}\n  - run: one\n  - run: two\n  - wait: 10s\n"
        + "".join(f"  - {{{one}, settle: false}}\n" for one in (*step.split("; "), "wait: 15s")))
    done = subprocess.run([program, "run", "--real", "--programs", "-v", directory / "sbd.yaml"], capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr
    return tuple([name for name in ("north", "south") if text.format(name) in done.stdout] for text in ("on node {}: detached", "node {} is fenced"))


def test_a_lone_node_of_two_is_reset(program, tmp_path):
    assert run(program, tmp_path, "two_node: 1", "crash: 2") == (["north", "south"], ["north"])


@pytest.mark.parametrize("policy", ["stop", "ignore"])
def test_a_node_without_quorum_is_reset_whatever_the_policy(program, tmp_path, policy):
    assert run(program, tmp_path, "", "crash: 2", policy=policy) == (["north", "south"], ["north"])


def test_nodes_are_reset_when_the_sync_timeout_exceeds_the_watchdog_timeout(program, tmp_path):
    reload = "reload: {quorum: {device: {model: net, votes: 1, timeout: 2000, sync_timeout: 6000}}}"
    assert run(program, tmp_path, IN_TIME, reload) == (["north", "south"], ["north", "south"])


@pytest.mark.parametrize("quorum, started", [(IN_TIME, ["north", "south"]), (DEVICE % "", [])], ids=["in-time", "slow"])
def test_before_pacemaker_sbd_starts_only_with_a_device_that_answers_in_time(program, tmp_path, quorum, started):
    assert run(program, tmp_path, quorum, "wait: 30s", pacemaker=False) == (started, [])


def test_a_node_whose_resource_fails_to_stop_is_reset(program, tmp_path):
    """No device can fence it, and Pacemaker knows nothing of sbd."""
    monitor = '"IPaddr2"><operations><op id="m" name="monitor" interval="5s"/></operations></primitive>'
    unfenced = cib({}, device("bmc", "fence_ipmilan", pcmk_host_list="nobody")).replace('"IPaddr2"/>', monitor)
    steps = "fail: {resource: vip, action: stop, times: cleanup}; fail: {resource: vip, action: hang}"
    assert run(program, tmp_path, "two_node: 1", steps, configuration=unfenced)[1][0] == "north"
