"""The commands that the reports suggest, run with the host's tools: each is accepted, and removes nothing that it does not name."""

import os
import re
import subprocess
from xml.etree import ElementTree

import pytest

from harness.support import ROOT, need, votesim
from harness.tests.pacemaker.advice_rows import commands_of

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


@needs_tools
@pytest.mark.parametrize("tool", ["command", "crmsh"], ids=["pcs", "crmsh"])
def test_the_commands_for_corosync_change_its_file(tmp_path, tool):
    need("pcs", "pcs")
    need("crm", "crmsh")
    path = tmp_path / "corosync.conf"
    path.write_text(CONF)
    commands = commands_of("wait-for-all", tool) + commands_of("add-device", ADDRESS="10.0.0.9")[-1:]
    for command in commands:
        subprocess.run(command.replace("pcs ", f"pcs --corosync_conf={path} "), shell=True, capture_output=True, check=True, timeout=100,
                       env=os.environ | {"COROSYNC_MAIN_CONFIG_FILE": str(path), "HOME": str(tmp_path)})
    assert "wait_for_all: 1" in path.read_text() and "host: 10.0.0.9" in path.read_text() and "two_node" not in path.read_text()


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
