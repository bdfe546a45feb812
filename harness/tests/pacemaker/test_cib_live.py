"""Cluster services on real corosync and Pacemaker, with stub agents.

Each node has its own namespaces, so nothing on the host is started or changed, and everything exits with the test.
"""

import os
import signal
import subprocess
import sys
import time
from pathlib import Path

import pytest

from harness.conform.live import services
from harness.conform.live.pacemakers import Pacemakers, why_unavailable
from harness.conform.live.processes import held
from harness.conform.live.services_read import Binaries, Case, read_cases
from harness.conform.live.services_report import Row, evaluate
from harness.support import ROOT
from harness.tests.real.test_killed import ENDED_TIMEOUT_S, GONE_TIMEOUT_S, MARK, gone, marked

pytestmark = [pytest.mark.real_time, pytest.mark.skipif(why_unavailable() is not None, reason=why_unavailable() or "")]

TIMEOUT_S = 90.0

FENCED = """
<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0">
 <configuration>
  <crm_config><cluster_property_set id="options">
   <nvpair id="option-1" name="stonith-action" value="off"/><nvpair id="option-2" name="dc-deadtime" value="2s"/>
  </cluster_property_set></crm_config>
  <nodes><node id="alfa" uname="alfa"/><node id="bravo" uname="bravo"/></nodes>
  <resources>
   <primitive id="boards" class="stonith" type="fence_ipmilan"><instance_attributes id="boards-p">
    <nvpair id="boards-1" name="pcmk_host_list" value="alfa bravo"/><nvpair id="boards-2" name="password" value="hunter2"/>
   </instance_attributes></primitive>
   <clone id="gateway-clone"><primitive id="gateway" class="ocf" provider="pacemaker" type="ping">
    <instance_attributes id="gateway-p"><nvpair id="gateway-1" name="host_list" value="192.0.2.1"/></instance_attributes>
   </primitive></clone>
   <master id="db-master"><primitive id="db" class="ocf" provider="heartbeat" type="pgsqlms"/></master>
   <primitive id="web" class="systemd" type="nginx@shop"/>
  </resources>
  <constraints>
   <rsc_location id="needs-gateway" rsc="web"><rule id="rule" score="-INFINITY" boolean-op="or">
    <expression id="rule-1" attribute="pingd" operation="not_defined"/><expression id="rule-2" attribute="pingd" operation="lt" value="1"/>
   </rule></rsc_location>
   <rsc_colocation id="together" rsc="web" with-rsc="db-master" with-rsc-role="Master" score="INFINITY"/>
  </constraints>
 </configuration>
 <status/>
</cib>
"""

WITH_WATCHDOG = """
<cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0">
 <configuration>
  <crm_config><cluster_property_set id="options">
   <nvpair id="option-1" name="stonith-watchdog-timeout" value="10s"/><nvpair id="option-2" name="dc-deadtime" value="2s"/>
  </cluster_property_set></crm_config>
  <nodes/>
  <resources><primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"/></resources>
  <constraints/>
 </configuration>
 <status/>
</cib>
"""

SCENARIO = """
scenario: services
tags: [programs]
cluster: {corosync_conf: corosync.conf}
pacemaker: {cib: cib.xml, agents: stand-ins}
steps:
  - start: {nodes: all, together: true}
"""


def write(directory: Path, names: list[str], cib: str, steps: str) -> str:
    """Write a scenario with these node names and a user's CIB, and return its path."""
    nodes = "".join(f"node {{\n nodeid: {nodeid}\n name: {name}\n ring0_addr: 192.0.2.{nodeid}\n}}\n" for nodeid, name in enumerate(names, 1))
    two_node = " two_node: 1\n" if len(names) == 2 else ""
    (directory / "corosync.conf").write_text(f"totem {{\n version: 2\n token: 1000\n}}\nnodelist {{\n{nodes}}}\n"
                                             f"quorum {{\n provider: corosync_votequorum\n{two_node}}}\n")
    (directory / "cib.xml").write_text(cib)
    (directory / "scenario.yaml").write_text(SCENARIO + steps)
    return str(directory / "scenario.yaml")


def read(program: str, directory: Path, *what: str | list[str]) -> Case:
    """Like write(), but returns the parsed scenario."""
    [case] = read_cases(write(directory, *what), str(directory), Binaries(program, f"{ROOT}/build"))
    return case


def test_real_daemons_do_what_votesim_does(program, tmp_path):
    """Both promote, honour the ping attribute, and fence a crashed node before the other takes over."""
    case = read(program, tmp_path, ["alfa", "bravo"], FENCED, "  - crash: {primary: db}\n")
    with open(case.setup.cib, encoding="utf-8") as cib:
        assert "hunter2" not in cib.read()
    trace = services.on_daemons(case.scenario, case.setup)["trace"]
    real, simulated = (evaluate(case.scenario["steps"], case.setup.names, events).rows
                       for events in (trace, services.in_votesim(program, case.scenario, 1)))
    alfa, bravo, both = frozenset({"alfa"}), frozenset({"bravo"}), frozenset({"alfa", "bravo"})
    assert real == simulated == [
        Row({"db": (both, alfa), "gateway": (both, frozenset()), "web": (alfa, frozenset())}, frozenset(), ()),
        Row({"db": (bravo, bravo), "gateway": (bravo, frozenset()), "web": (bravo, frozenset())}, frozenset(), ("alfa",))]
    fenced = next(number for number, event in enumerate(trace) if "fenced" in event)
    assert not [event for event in trace[:fenced] if event.get("state") == "promotes" and event["node"] == 2]


def test_a_watchdog_resets_a_node_without_quorum(program, tmp_path):
    """Pacemaker accepts the stub as sbd, and recovers the lost node's resources after the watchdog timeout."""
    case = read(program, tmp_path, ["alfa", "bravo", "charly"], WITH_WATCHDOG, "")
    with held(), Pacemakers(case.scenario, case.setup) as machines:
        machines.run()
        lost = machines.node_with(has="ip")
        assert lost
        machines.cluster.partition([[lost]])
        assert machines.until(lambda: machines.node_with(has="ip") not in (None, lost), TIMEOUT_S), machines.trace
        assert {"node": lost, "fenced": "reboot"}.items() <= next(event for event in machines.trace if "fenced" in event).items()


@pytest.mark.parametrize("how", [signal.SIGTERM, signal.SIGKILL])
def test_an_interrupted_comparison_leaves_nothing_behind(tmp_path_factory, how):
    """Both after SIGTERM, when it can stop its daemons, and after SIGKILL."""
    tmp_path = tmp_path_factory.mktemp("e")  # a socket's path must be short
    path, mark = write(tmp_path, ["alfa", "bravo"], FENCED, "  - wait: 300s\n"), f"services-{how}-{os.getpid()}"
    with subprocess.Popen([sys.executable, "-m", services.MODULE, path], cwd=ROOT, env={**os.environ, MARK: mark, "TMPDIR": str(tmp_path)},
                          stdout=subprocess.DEVNULL) as comparison:
        end = time.monotonic() + TIMEOUT_S
        while not {"corosync", "pacemaker-contr"} <= set(marked(mark).values()):
            assert comparison.poll() is None and time.monotonic() < end, "no daemons have started"
            time.sleep(0.1)
        comparison.send_signal(how)
        comparison.wait(ENDED_TIMEOUT_S)
    assert gone(lambda: marked(mark), GONE_TIMEOUT_S) == {}
    assert how == signal.SIGKILL or not list(tmp_path.glob("votesim-*"))
