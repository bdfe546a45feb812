"""Commands that people are told to type, run by the tools of this machine on a CIB in a file: none is refused, and none takes away
what it does not name."""

import json
import os
import re
import shutil
import subprocess
from xml.etree import ElementTree

import pytest

from harness.support import ROOT, need, votesim

pytestmark = pytest.mark.full("pcs and crmsh")

CIB = """\
<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.7" epoch="5" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="o">
<nvpair id="o1" name="stonith-enabled" value="false"/>
<nvpair id="o2" name="no-quorum-policy" value="ignore"/>
<nvpair id="o3" name="startup-fencing" value="false"/>
<nvpair id="o4" name="enable-startup-probes" value="false"/>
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

# Every command in the sources of the pages, as it is typed: for a CIB, for a running cluster, for a corosync.conf.
SOURCES = ("sim/search/outage/outage_advice.c", "sim/report/cluster/guide_pacemaker.c")
FOR_CIB = {
    "pcs property set no-quorum-policy=stop": "",
    "pcs property set placement-strategy=default": "",
    "%s%spcs stonith update %s %s'pcmk_delay_base=%s:10s'": "pcs stonith update fence 'pcmk_delay_base=alfa:10s'",
    "%s%spcs stonith update %s %spcmk_delay_base=10s": "pcs stonith update fence pcmk_delay_max= pcmk_delay_base=10s",
    "pcs stonith update DEVICE pcmk_delay_base=10s": "pcs stonith update fence pcmk_delay_base=10s",
    "%s%spcs resource meta %s interleave=true": "pcs resource meta db interleave=true",
    "pcs resource op add %s monitor interval=10s": "pcs resource op add db monitor interval=10s",
    "pcs resource op add %s monitor interval=9s role=%s": "pcs resource op add disk monitor interval=9s role=Promoted",
}
FOR_CLUSTER = {
    "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1": "",
    "corosync-quorumtool -s": "corosync-quorumtool -s || test $? = 2",  # which says that there is no quorum
    "crm_mon --one-shot --inactive --failcounts": "",
    "crm_resource --cleanup": "",
    "crm_resource --why": "",
    "crm_simulate --live-check": "",
    "pcs cluster cib cib.xml": "cd /tmp && pcs cluster cib cib.xml && test -s cib.xml",
    "pcs quorum expected-votes 1": "",
    "pcs stonith list": "",
    "%s%sstonith_admin --confirm %s": "stonith_admin --confirm node2",
}
FOR_CONF = {
    "pcs quorum device add model net host=ADDRESS algorithm=ffsplit": "pcs --corosync_conf=corosync.conf quorum device add model net host=10.0.0.9 "
                                                                      "algorithm=ffsplit",
    "pcs qdevice setup model net --enable --start": "pcs qdevice help | grep -F 'setup model <device model> [--enable] [--start]'",  # it wants systemd
}


def facts(path) -> set[tuple[str, str]]:
    """(id, attribute) of all that stands in a CIB."""
    return {(element.get("id", ""), name) for element in ElementTree.parse(path).getroot().iter() for name in element.keys()
            if element.tag not in ("cib", "node_state")}


def told(text: str) -> list[str]:
    return re.findall(r"^ +((?:pcs|crm|crm_\w+|cibadmin) .*)$", text, re.M)


def run(command: str, folder) -> set[tuple[str, str]]:
    """On the CIB, which is as before each time; what is gone."""
    path = folder / "own.xml"
    path.write_text(CIB)
    before = facts(path)
    command = command.replace("pcs ", f"pcs -f {path} ", 1) if command.startswith("pcs ") else command
    done = subprocess.run(["sh", "-c", command], cwd=folder, capture_output=True, text=True, stdin=subprocess.DEVNULL,
                          env=os.environ | {"CIB_file": str(path), "HOME": str(folder)}, check=False, timeout=100)
    assert done.returncode == 0, f"{command}\n{done.stdout}{done.stderr}"
    return before - facts(path)


def test_settings_are_mended_as_told(tmp_path):
    need("pcs", "pcs")
    need("crm", "crmsh")
    (tmp_path / "cib.xml").write_text(CIB)
    done = subprocess.run([f"{ROOT}/build/sim/cib/tool_cib", "notes", tmp_path / "cib.xml", "1=alfa", "2=bravo"],
                          capture_output=True, text=True, check=True)
    commands = sorted(set(told(done.stdout)))
    assert len(commands) >= 12 and {command.split()[0] for command in commands} == {"pcs", "crm", "crm_ticket"}
    for command in commands:
        gone = run(command, tmp_path)
        meant = {"cli-ban-ip-on-bravo"} if " clear " in command else {"fence"} if command.endswith("delete fence") else set()
        assert {name for name, _ in gone} <= meant, (command, gone)


def test_no_page_tells_a_command_that_is_not_tried_here():
    found = set()
    for source in SOURCES:
        with open(f"{ROOT}/{source}", encoding="utf-8") as file:
            found |= set(re.findall(r'"((?:%s)*(?:pcs|crm|crm_\w+|cibadmin|stonith_admin|corosync-\w+) [a-z-][^"]*)"', file.read()))
    assert found == {*FOR_CIB, *FOR_CLUSTER, *FOR_CONF}


@pytest.mark.parametrize("command", [typed or told for told, typed in FOR_CIB.items()])
def test_what_pages_tell_for_a_cib_takes_nothing_away(tmp_path, command):
    need("pcs", "pcs")
    assert run(command, tmp_path) == set()


def test_what_pages_tell_for_a_running_cluster_works_there(program, tmp_path):
    """On a node that has lost the other one, and its quorum."""
    need("pcs", "pcs")
    shutil.copy(f"{ROOT}/scenarios/pacemaker/database.xml", tmp_path / "cib.xml")
    steps = [f"  - run: {{node: 1, command: {json.dumps(typed or told)}}}\n    expect: {{exit: 0}}\n" for told, typed in FOR_CLUSTER.items()]
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 2}\npacemaker: {cib: cib.xml, agents: stand-ins}\nsteps:\n  - start: all\n"
                                     "  - crash: 2\n  - wait: 30s\n" + "".join(steps))
    done = votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path, timeout=500)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize("command", FOR_CONF.values())
def test_what_pages_tell_for_quorum_devices_is_known_to_pcs(tmp_path, command):
    need("pcs", "pcs")
    (tmp_path / "corosync.conf").write_text(CONF)
    subprocess.run(["sh", "-c", command], cwd=tmp_path, capture_output=True, check=True, timeout=100)


def test_a_longer_timeout_leaves_the_other_options(program, tmp_path):
    need("pcs", "pcs")
    # Pacemaker does not run with that device.
    (tmp_path / "cib.xml").write_text(CIB.replace('<primitive id="fence" class="stonith" type="fence_watchdog"/>\n', ""))
    (tmp_path / "corosync.conf").write_text(CONF)
    (tmp_path / "durations").write_text("ip stop 9\n")
    done = votesim(program, "explore", "corosync.conf", "--cib", "cib.xml", "--depth", "1", "--seeds", "1", "--durations", "durations",
                   cwd=tmp_path, timeout=500)
    command, = [command for command in told(done.stdout) if "timeout=" in command]
    assert {name for name, _ in run(command, tmp_path)} <= {"ip-stop"}
    after = ElementTree.parse(tmp_path / "own.xml").getroot().find(".//op[@name='stop']")
    assert (after.get("timeout"), after.get("on-fail"), after.get("interval")) == ("18s", "block", "0s")


def test_a_daemon_that_ends_again_and_again_is_told_with_its_cause(program, tmp_path):
    """A fence_watchdog without its timeout makes Pacemaker 2.1.5's fencer abort each time that it starts."""
    (tmp_path / "cib.xml").write_text(CIB.replace('name="stonith-enabled" value="false"', 'name="stonith-enabled" value="true"'))
    (tmp_path / "corosync.conf").write_text(CONF)
    done = votesim(program, "explore", "corosync.conf", "--cib", "cib.xml", cwd=tmp_path, timeout=300)
    assert done.returncode == 1, done.stderr
    text = " ".join(done.stdout.split())
    assert "PACEMAKER DOES NOT RUN: pacemaker-fenced on alfa exits repeatedly" in text
    assert "without stonith-watchdog-timeout set." in text
    assert "pcs stonith delete fence" in told(done.stdout)
