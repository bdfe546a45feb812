"""The commands that the reports suggest, run with the host's tools: each is accepted, and removes nothing that it does not name."""

import json
import os
import re
import shutil
import subprocess
from xml.etree import ElementTree

import pytest

from harness.support import ROOT, need, votesim

needs_tools = pytest.mark.full("pcs and crmsh")

CIB = """\
<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.7" epoch="5" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="o">
<nvpair id="o1" name="stonith-enabled" value="false"/>
<nvpair id="o2" name="no-quorum-policy" value="ignore"/>
<nvpair id="o3" name="startup-fencing" value="false"/>
<nvpair id="o4" name="enable-startup-probes" value="false"/>
<nvpair id="o5" name="start-failure-is-fatal" value="false"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="alfa"/><node id="2" uname="bravo"/></nodes>
<resources>
<primitive id="ip" class="ocf" provider="pacemaker" type="Dummy">
<operations><op id="ip-stop" name="stop" interval="0s" timeout="5s" on-fail="block"/><op id="ip-m" name="monitor" interval="10s"/></operations></primitive>
<primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
<clone id="disks"><meta_attributes id="disks-m"><nvpair id="disks-p" name="promotable" value="true"/></meta_attributes>
<primitive id="disk" class="ocf" provider="pacemaker" type="Stateful"><operations><op id="disk-m" name="monitor" interval="10s"/></operations>
</primitive></clone>
<primitive id="fence" class="stonith" type="fence_watchdog"/>
</resources>
<constraints>
<rsc_ticket id="t" rsc="db" ticket="north"/>
<rsc_order id="back" first="ip" then="db" then-action="stop" kind="Optional"/>
<rsc_location id="cli-ban-ip-on-bravo" rsc="ip" node="bravo" score="-INFINITY"/>
</constraints></configuration><status><tickets><ticket_state id="north" granted="false"/></tickets></status></cib>
"""
CONF = """\
totem {
    version: 2
}
nodelist {
    node {
        ring0_addr: 10.0.0.1
        name: alfa
        nodeid: 1
    }
    node {
        ring0_addr: 10.0.0.2
        name: bravo
        nodeid: 2
    }
}
quorum {
    provider: corosync_votequorum
    two_node: 1
}
"""

# Every command in the reports' sources, with the form in which it is tested ("" if unchanged).
SOURCES = (*(f"sim/search/outage/{name}" for name in ("advice_list.h", "downtime_advice.c", "fencing_advice.c", "outage_advice.c")),
           "sim/report/cluster/guide_pacemaker.c")
FOR_CIB = {
    "pcs property set %s": "pcs property set no-quorum-policy=freeze stonith-action=off stonith-timeout=144 placement-strategy=default",
    "crm configure property %s": "crm configure property no-quorum-policy=freeze stonith-action=off stonith-timeout=144 placement-strategy=default",
    "pcs stonith update %s %spcmk_delay_base=%s": "pcs stonith update fence pcmk_delay_max= pcmk_delay_base=alfa:10s",
    "crm resource param %s set pcmk_delay_base %s": "crm resource param fence set pcmk_delay_base alfa:10s",
    "crm resource param %s delete pcmk_delay_base": "crm resource param fence set pcmk_delay_base 10s && crm resource param fence delete pcmk_delay_base",
    "crm resource param %s delete pcmk_delay_max": "crm resource param fence set pcmk_delay_max 10s && crm resource param fence delete pcmk_delay_max",
    "pcs resource meta %s interleave=true": "pcs resource meta disks interleave=true",
    "crm resource meta %s set interleave true": "crm resource meta disks set interleave true",
    "crm ra list stonith": "",
}
FOR_CLUSTER = {
    "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1": "",
    "corosync-quorumtool -s": "corosync-quorumtool -s || test $? = 2",  # 2: inquorate
    "corosync-quorumtool -e 1": "",
    "crm_mon --one-shot --inactive --failcounts": "",
    "crm_resource --cleanup": "",
    "crm_resource --why": "",
    "crm_simulate --live-check": "",
    "pcs cluster cib cib.xml": "cd /tmp && pcs cluster cib cib.xml && test -s cib.xml",
    "cibadmin --query > cib.xml": "cd /tmp && rm cib.xml && cibadmin --query > cib.xml && test -s cib.xml",
    "corosync-quorumtool -e": "corosync-quorumtool -e 1",
    "pcs quorum expected-votes": "pcs quorum expected-votes 1",
    "pcs stonith list": "",
    "stonith_admin --confirm %s": "stonith_admin --confirm node2",
}
FOR_WAITING_NODE = {"pcs quorum unblock": "pcs quorum unblock --force"}  # it asks otherwise
FOR_CONF = {
    "pcs quorum update wait_for_all=1": "pcs --corosync_conf=corosync.conf quorum update wait_for_all=1",
    "crm corosync set quorum.wait_for_all 1": "COROSYNC_MAIN_CONFIG_FILE=corosync.conf crm corosync set quorum.wait_for_all 1 && "
                                              "grep 'wait_for_all: 1' corosync.conf",
    "pcs cluster disable --all": "pcs cluster help | grep -F 'disable [--all'",  # needs systemd
    "crm cluster disable --all": "crm cluster help disable | grep -F 'disable [--all'",
    "pcs quorum device add model net host=ADDRESS algorithm=ffsplit": "pcs --corosync_conf=corosync.conf quorum device add model net host=10.0.0.9 "
                                                                      "algorithm=ffsplit",
    "pcs qdevice setup model net --enable --start": "pcs qdevice help | grep -F 'setup model <device model> [--enable] [--start]'",  # needs systemd
    "crm cluster init qdevice --qnetd-hostname ADDRESS": "crm cluster init --help | grep -F -e --qnetd-hostname",  # needs systemd and ssh
}


def facts(path) -> set[tuple[str, str]]:
    """The (id, attribute) pairs of a CIB."""
    return {(element.get("id", ""), name) for element in ElementTree.parse(path).getroot().iter() for name in element.keys()
            if element.tag not in ("cib", "node_state")}


def suggested(text: str) -> list[str]:
    return re.findall(r"^ +((?:pcs|crm|crm_\w+|cibadmin) .*)$", text, re.M)


def run(command: str, directory) -> set[tuple[str, str]]:
    """Runs the command on a fresh copy of the CIB, and returns what it removed."""
    path = directory / "own.xml"
    path.write_text(CIB)
    before = facts(path)
    command = command.replace("pcs ", f"pcs -f {path} ", 1) if command.startswith("pcs ") else command
    done = subprocess.run(["sh", "-c", command], cwd=directory, capture_output=True, text=True, stdin=subprocess.DEVNULL,
                          env=os.environ | {"CIB_file": str(path), "HOME": str(directory)}, check=False, timeout=100)
    assert done.returncode == 0, f"{command}\n{done.stdout}{done.stderr}"
    return before - facts(path)


@needs_tools
def test_the_commands_for_settings_work(tmp_path):
    need("pcs", "pcs")
    need("crm", "crmsh")
    (tmp_path / "cib.xml").write_text(CIB)
    done = subprocess.run([f"{ROOT}/build/sim/cib/tool_cib", "notes", tmp_path / "cib.xml", "1=alfa", "2=bravo"],
                          capture_output=True, text=True, check=True)
    commands = sorted(set(suggested(done.stdout)))
    assert len(commands) >= 12 and {command.split()[0] for command in commands} == {"pcs", "crm", "crm_ticket"}
    for command in commands:
        gone = run(command, tmp_path)
        meant = {"cli-ban-ip-on-bravo"} if " clear " in command else {"fence"} if command.endswith("delete fence") else set()
        assert {name for name, _ in gone} <= meant, (command, gone)


def test_every_suggested_command_is_covered_here():
    found = set()
    for source in SOURCES:
        with open(f"{ROOT}/{source}", encoding="utf-8") as file:
            found |= set(re.findall(r'"((?:%s)*(?:pcs|crm|crm_\w+|cibadmin|stonith_admin|corosync-\w+) [a-z-][^"]*)"', file.read()))
    assert found == {*FOR_CIB, *FOR_CLUSTER, *FOR_WAITING_NODE, *FOR_CONF}


@needs_tools
@pytest.mark.parametrize("command", [typed or suggested for suggested, typed in FOR_CIB.items()])
def test_cib_commands_remove_nothing(tmp_path, command):
    need("pcs", "pcs")
    need("crm", "crmsh")
    assert run(command, tmp_path) == set()


@needs_tools
def test_cluster_commands_work(program, tmp_path):
    """On a node that has lost its peer and its quorum."""
    need("pcs", "pcs")
    shutil.copy(f"{ROOT}/scenarios/pacemaker/database.xml", tmp_path / "cib.xml")
    steps = [f"  - run: {{node: 1, command: {json.dumps(typed or suggested)}}}\n    expect: {{exit: 0}}\n" for suggested, typed in FOR_CLUSTER.items()]
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 2}\npacemaker: {cib: cib.xml, agents: stand-ins}\nsteps:\n  - start: all\n"
                                     "  - crash: 2\n  - wait: 30s\n" + "".join(steps))
    done = votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path, timeout=500)
    assert done.returncode == 0, done.stdout + done.stderr


@needs_tools
@pytest.mark.parametrize("command", FOR_WAITING_NODE.values())
def test_a_node_stops_waiting_for_the_other(program, tmp_path, command):
    need("pcs", "pcs")
    shutil.copy(f"{ROOT}/scenarios/pacemaker/database.xml", tmp_path / "cib.xml")
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 2, quorum: {two_node: 1}}\npacemaker: {cib: cib.xml, agents: stand-ins}\nsteps:\n"
                                     "  - start: 1\n  - wait: 1m\n    expect: {quorate: {1: false}}\n"
                                     f"  - run: {{node: 1, command: {command}}}\n    expect: {{exit: 0, quorate: {{1: true}}}}\n")
    done = votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path, timeout=500)
    assert done.returncode == 0, done.stdout + done.stderr


@needs_tools
@pytest.mark.parametrize("command", FOR_CONF.values())
def test_the_commands_for_corosync_are_accepted(tmp_path, command):
    need("pcs", "pcs")
    need("crm", "crmsh")
    (tmp_path / "corosync.conf").write_text(CONF)
    subprocess.run(["sh", "-c", command], cwd=tmp_path, capture_output=True, check=True, timeout=100)


@needs_tools
def test_a_longer_timeout_leaves_the_other_options(program, tmp_path):
    need("pcs", "pcs")
    # Pacemaker does not run with that device.
    (tmp_path / "cib.xml").write_text(CIB.replace('<primitive id="fence" class="stonith" type="fence_watchdog"/>\n', ""))
    (tmp_path / "corosync.conf").write_text(CONF)
    (tmp_path / "durations").write_text("ip stop 9\n", encoding="utf-8-sig")
    done = votesim(program, "explore", "corosync.conf", "--cib", "cib.xml", "--depth", "1", "--seeds", "1", "--durations", "durations",
                   cwd=tmp_path, timeout=500)
    command, = [command for command in suggested(done.stdout) if "timeout=" in command]
    assert {name for name, _ in run(command, tmp_path)} <= {"ip-stop"}
    after = ElementTree.parse(tmp_path / "own.xml").getroot().find(".//op[@name='stop']")
    assert (after.get("timeout"), after.get("on-fail"), after.get("interval")) == ("18s", "block", "0s")


@needs_tools
def test_a_crash_loop_is_reported_with_its_cause(program, tmp_path):
    """A fence_watchdog without its timeout makes Pacemaker 2.1.5's fencer abort each time that it starts."""
    (tmp_path / "cib.xml").write_text(CIB.replace('name="stonith-enabled" value="false"', 'name="stonith-enabled" value="true"'))
    (tmp_path / "corosync.conf").write_text(CONF)
    done = votesim(program, "explore", "corosync.conf", "--cib", "cib.xml", cwd=tmp_path, timeout=300)
    assert done.returncode == 1, done.stderr
    text = " ".join(done.stdout.split())
    assert "PACEMAKER DOES NOT RUN: pacemaker-fenced on alfa exits repeatedly" in text
    assert "without stonith-watchdog-timeout set." in text
    assert "pcs stonith delete fence" in suggested(done.stdout)
