"""Pacemaker's tools accept rewritten CIBs, however the originals were saved."""

import os
import re
import shutil
import subprocess

import pytest

from harness.support import ROOT, missing

# An old schema, node names as ids, and resources that virtual nodes cannot run.
OLD = """<cib validate-with="pacemaker-1.2" epoch="9" num_updates="3" admin_epoch="0" crm_feature_set="3.0.7" have-quorum="1" dc-uuid="alfa">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-1" name="stonith-enabled" value="false"/>
        <nvpair id="options-2" name="expected-quorum-votes" value="2"/>
        <nvpair id="options-3" name="last-lrm-refresh" value="1403015518"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="alfa" uname="alfa"><instance_attributes id="alfa-a"><nvpair id="alfa-1" name="site" value="north"/></instance_attributes></node>
      <node id="bravo" uname="bravo"/>
    </nodes>
    <resources>
      <primitive id="nfs" class="lsb" type="nfs-server"/>
      <group id="shop">
        <primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="ip-p">
          <nvpair id="ip-1" name="ip" value="192.0.2.7"/></instance_attributes></primitive>
        <primitive id="web" class="ocf" provider="heartbeat" type="nginx"/>
      </group>
      <master id="disks"><primitive id="disk" class="ocf" provider="linbit" type="drbd"/></master>
      <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
    </resources>
    <constraints>
      <rsc_location id="north" rsc="shop"><rule id="north-r" score="100">
        <expression id="north-1" attribute="site" operation="eq" value="north"/></rule></rsc_location>
      <rsc_colocation id="apart" rsc="nfs" with-rsc="shop" score="-INFINITY"/>
      <rsc_location id="there" rsc="nfs" node="far" score="50"/>
    </constraints>
  </configuration>
  <status><node_state id="alfa" uname="alfa" crmd="online"/></status>
</cib>
"""
NEW = """<cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <primitive id="switch" class="stonith" type="external/rackpdu"/>
      <bundle id="proxies"><podman image="example.org/proxy" replicas="2"/>
        <primitive id="proxy" class="ocf" provider="heartbeat" type="haproxy"><meta_attributes id="proxy-m">
          <nvpair id="proxy-1" name="container-attribute-target" value="host"/></meta_attributes></primitive>
      </bundle>
      <template id="units" class="systemd" type="worker@a"/>
      <primitive id="worker" template="units"/>
    </resources>
    <constraints>
      <rsc_location id="office-hours" rsc="worker"><rule id="hours" score="-INFINITY"><date_expression id="hours-1" operation="date_spec">
        <date_spec id="hours-2" hours="0-23"/></date_expression></rule></rsc_location>
    </constraints>
    <alerts><alert id="mail" path="/usr/local/bin/mail-me"/></alerts>
  </configuration>
  <status/>
</cib>
"""


@pytest.fixture(scope="session")
def tool() -> str:
    """The path of tool_cib."""
    return f"{ROOT}/build/sim/cib/tool_cib"


def run_tool(tool, part, path):
    return subprocess.run([tool, part, str(path), "1=alfa", "2=bravo"], capture_output=True, text=True, check=True).stdout


def needs(program):
    if not shutil.which(program, path=f"{os.environ['PATH']}:/usr/sbin"):
        missing(program, "pacemaker-cli-utils")


@pytest.mark.needs("Pacemaker's tools")
@pytest.mark.parametrize("text, running", [
    (OLD, {"nfs": "Started bravo", "ip": "Started alfa", "web": "Started alfa", "disk": "Unpromoted: [ alfa bravo ]"}),
    (NEW, {"switch": "Started alfa", "worker": "Started bravo", "proxy": "Started: [ alfa bravo ]"}),
])
def test_the_scheduler_starts_what_was_rewritten(tool, tmp_path, text, running):
    needs("crm_simulate")
    (tmp_path / "user.xml").write_text(text)
    (tmp_path / "cib.xml").write_text(run_tool(tool, "cib", tmp_path / "user.xml"))
    verdict = subprocess.run(["crm_verify", "-V", "-x", tmp_path / "cib.xml"], capture_output=True, text=True)
    assert "error" not in verdict.stderr.lower()
    done = subprocess.run(["crm_simulate", "-S", "-x", tmp_path / "cib.xml", "--quorum", "1", "--node-up", "alfa", "--node-up", "bravo"],
                          capture_output=True, text=True, check=True)
    after = done.stdout.partition("Revised Cluster Status")[2]
    for resource, where in running.items():
        assert re.search(rf"(\* {resource}\t.*|\[{resource}\].*\n.*){re.escape(where)}", after), after


@pytest.fixture(scope="module", params=[pytest.param(NEW, id="new"), pytest.param(OLD, id="old", marks=pytest.mark.full("an upgrade of the schema"))])
def baseline(tool, tmp_path_factory, request) -> tuple[str, dict[str, str]]:
    """A CIB, and tool_cib's output for it by part."""
    path = tmp_path_factory.mktemp("cib") / "as-it-is.xml"
    path.write_text(request.param)
    return request.param, {part: run_tool(tool, part, path) for part in ("services", "agents")}


@pytest.mark.parametrize("saved", [
    lambda text: text.replace("\n", "\r\n").encode(),
    lambda text: ("\ufeff" + text).encode(),
    lambda text: ('<?xml version="1.0" encoding="utf-16"?>' + text).encode("utf-16"),
    lambda text: ("[root@alfa ~]# cibadmin --query\n" + text + "[root@alfa ~]# \n").encode(),
    lambda text: re.sub(r">\s+<", "><", text).encode(),
    lambda text: text.replace('"', "'").encode(),
    lambda text: text.replace(" ", "\n ").encode(),
], ids=["windows", "mark", "powershell", "terminal", "one-line", "quotes", "an-attribute-a-line"])
def test_encoding_and_layout_do_not_matter(tool, baseline, tmp_path, saved):
    (tmp_path / "saved.xml").write_bytes(saved(baseline[0]))
    for part, text in baseline[1].items():
        assert run_tool(tool, part, tmp_path / "saved.xml") == text != ""


def test_votesim_builds_without_libxml2():
    with open(f"{ROOT}/build/without-libxml2.o", "rb") as file:
        assert b"apt-get install libxml2-dev" in file.read()
