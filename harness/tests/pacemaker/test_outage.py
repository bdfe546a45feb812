"""Fault sequences on a two-node cluster with a real Pacemaker: the recorded outcome for its resources."""

import os
import shutil
import subprocess

import pytest

from harness.conform.cibs import corosync_conf
from harness.support import ROOT, missing

pytestmark = pytest.mark.needs("Pacemaker")

CIB = """<cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0">
 <configuration>
  <crm_config><cluster_property_set id="options">
   <nvpair id="options-1" name="stonith-enabled" value="false"/>
  </cluster_property_set></crm_config>
  <nodes><node id="1" uname="alfa"/><node id="2" uname="bravo"/></nodes>
  <resources>
   <clone id="db-clone"><meta_attributes id="db-meta"><nvpair id="db-meta-1" name="promotable" value="true"/></meta_attributes>
    <primitive id="db" class="ocf" provider="heartbeat" type="pgsqlms"/></clone>
   <primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"/>
  </resources>
  <constraints>
   <rsc_colocation id="together" rsc="ip" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>
  </constraints>
 </configuration>
 <status/>
</cib>
"""


@pytest.fixture(scope="module")
def workspace(tmp_path_factory):
    """A directory with tool_outage, the stub agent that it needs, and the cluster's two files."""
    if not shutil.which("pacemakerd", path="/usr/sbin"):
        missing("Pacemaker", "pacemaker")
    directory = tmp_path_factory.mktemp("outage")
    for name in ("sim/admin/outage/tool_outage", "votesim-agent", "preload.so"):
        shutil.copy(os.path.join(ROOT, "build", name), directory)
    (directory / "cib.xml").write_text(CIB)
    (directory / "corosync.conf").write_text(corosync_conf(["alfa", "bravo"], {"two_node": 1}))
    return directory


def first_sequence(directory, *changes):
    """The result of the first fault sequence, a split. The others are not awaited."""
    with subprocess.Popen([f"{directory}/tool_outage", f"{directory}/corosync.conf", f"{directory}/cib.xml", "1", "1", "1", *changes],
                          stdout=subprocess.PIPE, text=True) as tool:
        lines = [tool.stdout.readline(), tool.stdout.readline()]
        while (line := tool.stdout.readline()).startswith("  "):
            lines.append(line)
        tool.kill()
    assert lines[1].endswith(" split seed 1\n"), lines
    return [line.split() for line in lines[2:]]


def test_without_fencing_services_run_twice(workspace):
    lines = first_sequence(workspace)
    twice = {line[1]: (float(line[3]) - float(line[2]), line[4:]) for line in lines if line[0] == "twice"}
    assert set(twice) == {"db", "ip"}
    assert all(seconds > 60 and nodes == ["alfa", "bravo"] for seconds, nodes in twice.values())
    assert ["stale", "db"] in [line[:2] for line in lines]


def test_with_fencing_they_do_not(workspace):
    lines = first_sequence(workspace, "fencing")
    assert [line[1:2] + line[4:] for line in lines if line[0] == "down"] == [["bravo", "fenced", "by", "alfa"]] or \
        [line[1:2] + line[4:] for line in lines if line[0] == "down"] == [["alfa", "fenced", "by", "bravo"]]
    assert not [line for line in lines if line[0] == "twice"]
