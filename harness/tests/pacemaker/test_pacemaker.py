"""Real Pacemaker on virtual nodes: the examples, custom agents, invalid CIBs, and cleanup after SIGKILL. Needs Pacemaker and libqb."""

import os
import random
import re
import shutil
import subprocess
import time

import pytest

from harness.support import ROOT, missing, votesim
from harness.tests.reports.test_page import conf

pytestmark = pytest.mark.needs("Pacemaker")

EXAMPLES = os.path.join(ROOT, "scenarios", "pacemaker")
MARK = "VOTESIM_TEST_MARK"
GONE_S = 10.0

AGENT = """\
#!/bin/sh
case $1 in
start) echo "started by $(id -u)" > /run/mine;;
stop) rm -f /run/mine;;
monitor) test -e /run/mine || exit 7;;
meta-data) echo '<resource-agent name="mine"><version>1.0</version><parameters/><actions>
    <action name="start" timeout="20"/><action name="stop" timeout="20"/><action name="monitor" timeout="20"/>
    <action name="meta-data" timeout="5"/></actions></resource-agent>';;
*) exit 3;;
esac
"""
WITH_AGENT = """\
scenario: own-agent
cluster: {nodes: 1}
pacemaker: {cib: cib.xml, agents: agents}
steps:
  - start: all
    expect: {resources: {database: [1]}}
  - run: {node: 1, command: cat /run/mine}
    expect: {output: [started by 0], exit: 0}
"""


@pytest.fixture(autouse=True)
def pacemaker():
    if not os.path.exists("/usr/sbin/pacemakerd") or not shutil.which("crm_mon", path="/usr/sbin:/usr/bin"):
        missing("Pacemaker", "pacemaker pacemaker-cli-utils")


def write_cib(directory, change=lambda text: text):
    with open(os.path.join(EXAMPLES, "database.xml"), encoding="utf-8") as file:
        (directory / "cib.xml").write_text(change(file.read()))


@pytest.mark.parametrize("time_mode", ["running", pytest.param("still", marks=pytest.mark.release("the examples again"))])
def test_the_examples_pass(program, time_mode):
    done = votesim(program, "run", "--programs", "--time", time_mode, EXAMPLES, timeout=500)
    assert done.returncode == 0, done.stdout + done.stderr
    assert ": all passed" in done.stdout


@pytest.mark.full("the examples again")
def test_the_cleanup_in_the_examples_does_not_race_with_a_start(program):
    """A running clock hits such a race too rarely to test it. --preempt hits it with about one seed in three."""
    done = votesim(program, "run", "--programs", "--preempt", "--seeds", "1..8", "--only", "pacemaker-gives-up-what-cannot-start",
                   os.path.join(EXAMPLES, "failing.yaml"), timeout=500)
    assert done.returncode == 0, done.stdout + done.stderr
    assert "8 runs of 1 file: all passed" in done.stdout


def test_the_fenced_node_in_the_examples_rejoins_without_an_election(program):
    """Pacemaker's race after such an election is too rare to test, so this checks that the election does not happen."""
    done = votesim(program, "run", "--programs", "--time", "running", "-v", "--only", "pacemaker-three-nodes", EXAMPLES, timeout=500)
    assert done.returncode == 0, done.stdout + done.stderr
    before, after = done.stdout.split("step 2 heal all\n")
    assert "Taking over DC status" in before and "node 3 is fenced" in before
    assert "Taking over DC status" not in after and "data promoted on node 3" in after


def test_a_scenario_runs_with_speed(program, tmp_path):
    """The clock must not run ahead while Pacemaker's daemons start, or they would time out and be respawned."""
    write_cib(tmp_path)
    (tmp_path / "s.yaml").write_text("""\
scenario: paced
cluster: {nodes: 3}
pacemaker: {cib: cib.xml, fencing: votesim}
steps:
  - start: {nodes: all, together: true}
    expect: {resources: {database: [1]}}
  - wait: 20s
  - stop: 1
    expect: {resources: {database: [2]}, never_twice: [database]}
""")
    begin = time.monotonic()
    done = votesim(program, "run", "--programs", "--speed", "20", str(tmp_path / "s.yaml"), timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr
    assert time.monotonic() - begin > 1


def test_verbose_output_shows_the_dc_and_fencing(program):
    done = votesim(program, "run", "--programs", "-v", "--only", "pacemaker-two-nodes-with-fencing", EXAMPLES, timeout=300)
    for expected in ("Taking over DC status", "database starts on node 1", "node2 will be fenced: peer is no longer part of the cluster",
                     "node 2 is fenced (reboot)"):
        assert expected in " ".join(done.stdout.split()), done.stdout


@pytest.mark.full("a long search")
def test_a_campaign_finds_the_service_that_runs_twice(program, tmp_path):
    """A two-node partition without fencing. The CIB is in another directory, and must be copied with the campaign."""
    (tmp_path / "its cib").mkdir()
    shutil.copy(os.path.join(EXAMPLES, "database.xml"), tmp_path / "its cib")
    (tmp_path / "corosync.conf").write_text(conf(2, two_node=1))
    done = votesim(program, "campaign", "--cib", "its cib/database.xml", "--runs", "3", "corosync.conf", cwd=tmp_path, timeout=300)
    assert done.returncode == 1 and "1. database runs on nodes 1 and 2 at once\n" in done.stdout, done.stdout + done.stderr
    assert re.search(r" swarm --cib 'its cib/database.xml' --programs --seed 0 --run [0-2] corosync.conf\n", done.stdout)
    shown = votesim(program, "run", "--programs", "campaign/findings/finding-1.yaml", cwd=tmp_path, timeout=300)
    assert shown.returncode == 1 and "expected  database runs on one node at most\n" in shown.stderr


STAYS_OFF = """\
<cib crm_feature_set="3.16.0" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config><cluster_property_set id="c"><nvpair id="c1" name="stonith-action" value="off"/></cluster_property_set></crm_config><nodes/>
<resources>
<primitive id="power" class="stonith" type="fence_ipmilan">
<instance_attributes id="p"><nvpair id="p1" name="ip" value="10.0.0.9"/></instance_attributes></primitive>
<primitive id="database" class="ocf" provider="pacemaker" type="Dummy"/>
</resources>
<constraints><rsc_location id="l" rsc="database" node="host-2" score="-INFINITY"/></constraints>
</configuration><status/></cib>
"""


@pytest.mark.full("a long search")
def test_a_service_that_does_not_come_back_is_found(program, tmp_path):
    """Its only allowed node is fenced with "off"."""
    (tmp_path / "cib.xml").write_text(STAYS_OFF)
    (tmp_path / "corosync.conf").write_text(conf(2, names=True, two_node=1))
    done = votesim(program, "swarm", "--cib", "cib.xml", "--runs", "3", "--output", "found", "corosync.conf", cwd=tmp_path, timeout=300)
    assert "1. database does not recover: it runs on no node after all faults have ended\n" in done.stdout, done.stdout + done.stderr
    shown = votesim(program, "run", "--programs", "found/finding-1.yaml", cwd=tmp_path, timeout=300)
    assert shown.returncode == 1 and "and is not back\n" in shown.stderr


def test_custom_agents_run_on_the_nodes(program, tmp_path):
    write_cib(tmp_path, lambda text: text.replace('provider="pacemaker" type="Dummy"', 'provider="own" type="mine"'))
    (tmp_path / "agents" / "own").mkdir(parents=True)
    agent = tmp_path / "agents" / "own" / "mine"
    agent.write_text(AGENT)
    agent.chmod(0o755)
    (tmp_path / "s.yaml").write_text(WITH_AGENT)
    done = votesim(program, "run", "--programs", str(tmp_path / "s.yaml"), timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr
    assert not os.path.exists("/run/mine")


@pytest.mark.parametrize("change, expected", [
    (lambda text: "primitive database\n", "cib.xml"),
    (lambda text: text.replace("<nodes/>", "<knots/>"), "cib.xml"),
    (lambda text: text.replace("</cib>", ""), "cib.xml"),
])
def test_an_invalid_cib_is_rejected(program, tmp_path, change, expected):
    write_cib(tmp_path, change)
    (tmp_path / "s.yaml").write_text(WITH_AGENT.replace(", agents: agents", ""))
    done = votesim(program, "run", "--programs", str(tmp_path / "s.yaml"))
    assert done.returncode != 0
    assert expected in done.stderr and "pacemakerd has ended" not in done.stderr, done.stderr


def marked(mark: str) -> list[str]:
    """Processes that have the mark in their environment."""
    found = []
    for pid in filter(str.isdigit, os.listdir("/proc")):
        try:
            with open(f"/proc/{pid}/environ", "rb") as file:
                if f"{MARK}={mark}".encode() in file.read().split(b"\0"):
                    found.append(pid)
        except OSError:
            continue
    return found


def test_sigkill_at_any_moment_leaves_nothing_behind(program):
    draw = random.Random(20261223)
    mounts = open("/proc/self/mountinfo", encoding="utf-8").read()
    longest, killed = 4.0, 0
    while killed < 10:
        mark = f"{os.getpid()}-{killed}"
        run = subprocess.Popen([program, "run", "--programs", os.path.join(EXAMPLES, "three-nodes.yaml")], env={**os.environ, MARK: mark},
                               stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        time.sleep(draw.uniform(0.02, longest))
        if not marked(mark):  # a fast host has finished the run
            assert run.wait() == 0 and longest > 0.2
            longest /= 2
            continue
        killed += 1
        run.kill()
        run.wait()
        end = time.monotonic() + GONE_S
        while marked(mark) and time.monotonic() < end:
            time.sleep(0.05)
        assert marked(mark) == []
    assert open("/proc/self/mountinfo", encoding="utf-8").read() == mounts
    assert not os.path.exists("/dev/shm/votesim")


def install_other_pacemaker(tmp_path, crm_mon):
    """Writes the installation other/, whose crm_mon is this shell command, and an empty cib.xml."""
    directory = tmp_path / "other" / "usr" / "sbin"
    directory.mkdir(parents=True)
    shutil.copy("/usr/sbin/pacemakerd", directory)
    (directory / "crm_mon").write_text(f"#!/bin/sh\n{crm_mon}\n")
    (directory / "crm_mon").chmod(0o755)
    (tmp_path / "cib.xml").write_text('<cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>'
                                      '<nodes/><resources/><constraints/></configuration><status/></cib>')


def test_pacemaker_option_overrides_the_hosts_installation(program, tmp_path):
    """That installation's daemon runs, and the nodes see its tools."""
    install_other_pacemaker(tmp_path, "echo the other one")
    (tmp_path / "other.yaml").write_text("""\
scenario: another-pacemaker
cluster: {nodes: 1}
pacemaker: {cib: cib.xml}
steps:
  - start: all
  - run: {node: 1, command: /usr/sbin/crm_mon}
    expect: {output: [the other one], exit: 0}
""")
    done = votesim(program, "run", "--programs", "--pacemaker", "other", "other.yaml", cwd=tmp_path, timeout=100)
    assert done.returncode == 0, done.stderr
    done = votesim(program, "run", "--programs", "--pacemaker", "cib.xml", "other.yaml", cwd=tmp_path, timeout=100)
    assert done.returncode == 2 and "usr/sbin/pacemakerd not found there" in done.stderr
