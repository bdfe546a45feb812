"""Fence loops, sbd, and the inputs that people have at hand. Most tests run one fault sequence, since a whole report takes dozens."""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from harness.support import ROOT, missing
from harness.tests.pacemaker.fencing_inputs import DEVICE, boards, cib, conf, device, pairs

TWO_NODE, NO_WAIT = "two_node: 1", "two_node: 1\nwait_for_all: 0"
DISKLESS = cib({"stonith-watchdog-timeout": "12"})
UNFENCED = {"stonith-enabled": "false"}
in_gate, in_full = pytest.mark.needs("Pacemaker"), pytest.mark.full("Pacemaker")


@pytest.fixture(scope="module")
def tools(tmp_path_factory):
    """A directory with tool_outage and the stub agent that it needs."""
    if not shutil.which("pacemakerd", path="/usr/sbin"):
        missing("Pacemaker", "pacemaker")
    directory = tmp_path_factory.mktemp("fencing")
    for name in ("sim/admin/outage/tool_outage", "votesim-agent", "preload.so"):
        shutil.copy(os.path.join(ROOT, "build", name), directory)
    return directory


def sequence(tools, conf_text, cib_text, name, *changes):
    """The output of tool_outage for one run of one sequence."""
    (tools / "corosync.conf").write_text(conf_text)
    (tools / "cib.xml").write_text(cib_text)
    output = subprocess.run([tools / "tool_outage", "corosync.conf", "cib.xml", name, "1", "1", *changes], cwd=tools, capture_output=True, text=True,
                            check=True, timeout=300).stdout
    assert f" {name} seed 1\n" in output, output
    return output


def fenced(output):
    return [line.split()[1] for line in output.splitlines() if line.startswith("  down") and " fenced" in line]


def notes(tmp_path, text):
    (tmp_path / "input").write_text(text)
    return subprocess.run([f"{ROOT}/build/sim/cib/tool_cib", "notes", tmp_path / "input", "1=north", "2=south"], capture_output=True, text=True, timeout=300)


def explore(program, directory, *arguments):
    return subprocess.run([program, "explore", *arguments], cwd=directory, capture_output=True, text=True, timeout=800)


@in_full
@pytest.mark.parametrize("quorum, properties, setting, change", [
    (TWO_NODE, {"no-quorum-policy": "ignore"}, "no-quorum-policy=stop", "property no-quorum-policy=stop"),
    (NO_WAIT, {}, "wait_for_all: 1", "wait_for_all"),
], ids=["ignore", "no-wait"])
def test_a_fence_loop_is_a_finding_and_the_advice_ends_it(tools, quorum, properties, setting, change):
    files = conf(quorum), cib(properties, boards(pcmk_delay_base="30s"))
    output = sequence(tools, *files, "split")
    assert "finding again fixable: north and south are in a fence loop" in output and setting in output, output
    output = sequence(tools, *files, "split", change)
    assert fenced(output) == ["south"] and "finding" not in output, output


@in_full
def test_equal_delays_are_named_as_the_cause_of_a_race(tools):
    output = sequence(tools, conf(TWO_NODE), cib({}, device("hypervisor", "fence_xvm", pcmk_host_list="north south", delay="15")), "split")
    assert "The same delay of 15 s applies to both nodes" in output, output


@in_full
def test_an_unknown_cause_is_left_to_the_scheduler(tools):
    text = cib({}, boards(pcmk_delay_base="10s") + '<clone id="one"><meta_attributes id="m"><nvpair id="n" name="clone-min" value="2"/></meta_attributes>'
                                                   '<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/></clone>')
    text = text.replace("<constraints/>", '<constraints><rsc_order id="ord" first="one" then="vip"/></constraints>')
    output = sequence(tools, conf(TWO_NODE), text, "split")
    assert "votesim does not know the cause. Pacemaker on north logged" in output, output


@in_full
def test_wait_for_all_is_not_blamed_if_it_is_off(tools):
    output = sequence(tools, conf(NO_WAIT), cib({}, boards()), "power-loss-north-back")
    assert "north waits until it has fenced the other node" in output, output


@in_full
def test_a_device_from_a_template_counts_as_fencing(tools):
    text = cib({}, '<template id="bmc" class="stonith" type="fence_ipmilan"/>' + boards().replace('class="stonith" type="fence_ipmilan"', 'template="bmc"'))
    assert "north waits until it has fenced" in sequence(tools, conf(NO_WAIT), text, "power-loss-north-back")


@in_full
def test_the_advice_for_disabled_fencing_uses_the_devices(tools):
    output = sequence(tools, conf(TWO_NODE), cib(UNFENCED, boards()), "split")
    assert "stonith-enabled=true" in output and "pcmk_delay_base=10s on bmc-north" in output, output


@in_full
def test_one_of_two_nodes_lacks_quorum_without_two_node(tools):
    output = sequence(tools, conf(""), cib({}, boards()), "crash-north")
    assert "advice One node of two has no quorum" in output, output


@in_full
@pytest.mark.parametrize("conf_text, count, name, advice", [
    (conf("auto_tie_breaker: 1"), 2, "crash-north", "With auto_tie_breaker, only one of the two nodes has quorum"),
    (conf("").replace("nodeid: 1", "nodeid: 1\nquorum_votes: 2"), 2, "crash-north", "The node with fewer quorum_votes"),
    (conf("").replace("nodeid: 1", "nodeid: 1\nquorum_votes: 2"), 2, "power-loss-north-back", "north waits until it has fenced"),
    (conf("expected_votes: 4", (1, 2, 3)), 3, "crash-north", "1 more vote than the listed nodes have. Are"),
    (conf("", (1, 2, 3, 4)), 4, "split", "Neither partition has quorum"),
], ids=["tie-breaker", "unequal", "quorate-alone", "expected-votes", "halves"])
def test_the_reason_for_a_missing_quorum_is_named(tools, conf_text, count, name, advice):
    assert advice in sequence(tools, conf_text, cib({}, device("bmc", "fence_ipmilan", pcmk_host_list="north south east west"), (1, 2, 3, 4)[:count]), name)


@in_full
def test_nodes_that_fence_themselves_need_quorum_not_a_delay(tools):
    output = sequence(tools, conf(""), cib({"no-quorum-policy": "suicide"}, boards()), "split")
    assert "lose quorum and fence themselves" in output and "advice One node of two has no quorum" in output, output


@in_full
def test_nodes_that_sbd_resets_do_not_fence_each_other(tools):
    output = sequence(tools, conf("", (1, 2, 3, 4)), cib({"stonith-watchdog-timeout": "12"}, ids=(1, 2, 3, 4)), "split")
    assert "sbd resets north, south, east and west" in output and "Neither partition" in output and "delay" not in output, output
    output = sequence(tools, conf("auto_tie_breaker: 1"), DISKLESS, "crash-north")
    assert "sbd resets the remaining node" in output and "With auto_tie_breaker" in output and "delay" not in output, output


@in_full
@pytest.mark.parametrize("version, delay", [("2.0.3-4b1f869f0f", "cannot favor one node with a delay. \n"), ("2.1.10", ":10s")])
def test_a_delay_by_node_is_advised_only_where_it_exists(tools, version, delay):
    assert delay in sequence(tools, conf(TWO_NODE), cib({"dc-version": version}, device("disk", "fence_sbd")), "split")


@in_full
def test_a_missing_fallback_is_blamed_only_for_a_silent_device(tools):
    assert "no other device can fence it" in sequence(tools, conf(TWO_NODE), cib({}, boards()), "no-fencing-crash-north")
    output = sequence(tools, conf(TWO_NODE), cib({}, boards(delay="30", pcmk_reboot_timeout="20")), "crash-north")
    assert "bmc-north times out" in output and "no other device" not in output, output


@in_full
def test_a_saved_fail_count_prevents_the_failover(tools):
    status = ('<status><node_state id="1" uname="north" crmd="online"><transient_attributes id="1"><instance_attributes id="s">'
              '<nvpair id="f" name="fail-count-vip#start_0" value="INFINITY"/></instance_attributes></transient_attributes></node_state></status>')
    text = cib({}, boards(pcmk_delay_base="10s")).replace("<status/>", status)
    assert "finding nowhere fixable: vip is down" in sequence(tools, conf(TWO_NODE), text, "split")
    assert "finding" not in sequence(tools, conf(TWO_NODE), text, "split", "resume")


@in_full
def test_sbd_without_a_watchdog_timeout_starts_resources_but_recovers_none(tools):
    output = sequence(tools, conf("", (1, 2, 3)), cib({"have-watchdog": "true"}, ids=(1, 2, 3)), "cut-off-east")
    assert "finding nowhere fixable: vip is down" in output and "has neither a stonith-watchdog-timeout" in output, output


@in_full
def test_sbd_resets_a_node_whose_resource_fails_to_stop(tools):
    monitor = '"IPaddr2"><operations><op id="m" name="monitor" interval="5s"/></operations></primitive>'
    output = sequence(tools, conf("", (1, 2, 3)), cib({"have-watchdog": "true"}, ids=(1, 2, 3)).replace('"IPaddr2"/>', monitor), "vip-fails-and-does-not-stop")
    assert len(fenced(output)) == 1 and "no device has fenced the node" not in output, output


@in_gate
def test_diskless_sbd_resets_the_survivor_of_two(tools):
    output = sequence(tools, conf(TWO_NODE), DISKLESS, "crash-south")
    assert fenced(output) == ["north"], output
    assert "finding nowhere fixable: sbd resets the remaining node" in output and "With two_node, diskless sbd counts" in output, output


@in_full
def test_diskless_sbd_works_with_a_device_that_answers_in_time(tools):
    output = sequence(tools, conf(DEVICE % "timeout: 2000\nsync_timeout: 6000\n"), DISKLESS, "split")
    assert fenced(output) == ["south"] and "finding" not in output, output


@in_full
def test_a_slow_device_keeps_diskless_sbd_from_starting(program, tools):
    (tools / "corosync.conf").write_text(conf(DEVICE % ""))
    (tools / "cib.xml").write_text(DISKLESS)
    done = explore(program, tools, "corosync.conf", "--cib", "cib.xml", "--depth", "1", "--seeds", "1")
    text = " ".join(done.stdout.split())
    assert done.returncode == 1, done.stdout + done.stderr
    assert "Summary SBD DISTRUSTS QUORUM" in text and "NOT RUNNING" in text and "To simulate a watchdog timeout of 35 s" in text, done.stdout


@in_full
def test_equal_delays_are_a_race_and_the_advice_removes_one(tools):
    devices = "".join(device(f"bmc-{name}", "fence_ipmilan", pcmk_host_list=name, pcmk_delay_base="10s") for name in ("north", "south"))
    output = sequence(tools, conf(TWO_NODE), cib({}, devices), "split")
    assert "pcmk_delay_base=10s on bmc-north, and remove pcmk_delay_base from bmc-south" in output, output


@in_full
@pytest.mark.parametrize("parameters, victims", [({}, ["north", "south"]), ({"pcmk_delay_base": "north:10s"}, ["south"])], ids=["no-delay", "delay"])
def test_two_nodes_with_an_sbd_disk_need_a_delay(tools, parameters, victims):
    output = sequence(tools, conf(TWO_NODE), cib({}, device("disk", "fence_sbd", **parameters)), "split")
    assert sorted(fenced(output)) == victims and ("finding duel fixable" in output) == (len(victims) == 2), output


@in_full
def test_the_report_says_that_msgwait_is_not_simulated(program, tools):
    write_tree(tools, {"corosync.conf": conf(TWO_NODE), "cib.xml": cib({}, device("disk", "fence_sbd", pcmk_delay_base="north:10s"))})
    text = " ".join(explore(program, tools, "corosync.conf", "--cib", "cib.xml", "--depth", "1", "--seeds", "1").stdout.split())
    assert "msgwait timeout, which adds to the downtime" in text and "north has a head start, because disk waits 10 s" in text, text


@in_full
def test_unnamed_nodes_with_large_unsorted_ids_are_fenced(tools):
    ids = (7002, 65000, 7001)
    output = sequence(tools, conf("", ids, named=False), cib(UNFENCED, ids=ids), "cut-off-north", "fencing")
    assert fenced(output) == ["north"] and "finding" not in output, output


@in_gate
def test_a_former_node_is_a_warning(tmp_path):
    done = notes(tmp_path, cib(UNFENCED, ids=(1, 2, 7)))
    assert done.returncode == 0 and "east is in the CIB but not in corosync.conf" in done.stdout, done.stdout + done.stderr


@in_gate
@pytest.mark.parametrize("properties", [{}, {"stonith-watchdog-timeout": "10"}])
def test_a_power_cycle_is_a_warning(tmp_path, properties):
    assert "bmc-north has method=cycle" in notes(tmp_path, cib(properties, boards(method="cycle"))).stdout
    assert "method=" not in notes(tmp_path, cib(properties, boards(method="onoff"))).stdout


CRMSH = """[root@north ~]# crm configure show
node 1: north
node 2: south \\
\tattributes standby=on
primitive vip IPaddr2 \\
\tparams ip=198.51.100.50 \\
\top monitor interval=20s
primitive db ocf:acme:unknown params password=hunter2
primitive bmc stonith:fence_ipmilan params pcmk_host_list=north method=cycle
ms dbs db meta notify=true
colocation together inf: vip dbs:Master
property cib-bootstrap-options: \\
\tno-quorum-policy=ignore
[root@north ~]#
"""


@pytest.mark.full("crmsh")
def test_crmsh_syntax_is_converted(tmp_path):
    if not shutil.which("crm", path="/usr/sbin:/usr/bin"):
        missing("crm", "crmsh")
    done = notes(tmp_path, CRMSH)
    assert done.returncode == 0, done.stderr
    assert all(word in done.stdout for word in ("no-quorum-policy", "standby", "method=cycle")) and "hunter2" not in done.stdout, done.stdout
    done = notes(tmp_path, CRMSH + "group\n")
    assert done.returncode != 0 and "crm configure save xml cib.xml" in done.stderr, done.stderr


@pytest.mark.parametrize("agent", ["'a;b'", "ocf:../..:x", "\\\n $(x)"])
def test_only_plain_agent_names_reach_crmsh(tmp_path, agent):
    assert "expected a CIB as XML, got crmsh syntax" in notes(tmp_path, f"primitive vip {agent}\n").stderr


def write_tree(directory, files):
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text)


def test_the_corosync_conf_of_a_crm_report_is_found(program, tmp_path):
    write_tree(tmp_path, {"report/north/corosync.conf": conf(TWO_NODE), "report/south/corosync.conf": conf(NO_WAIT)})
    done = explore(program, tmp_path, "report", "--format", "list", "--depth", "1")
    assert done.returncode == 0 and "using report/north/corosync.conf" in done.stderr, done.stderr
    assert "warning: report/south/corosync.conf differs" in done.stderr


@pytest.mark.parametrize("path, text, error", [
    ("var/lib/pacemaker/cib/cib.xml", "<configuration/>", "var/lib/pacemaker/cib/cib.xml:1: expected a CIB as XML, got a CIB fragment"),
    ("sos_commands/pacemaker/pcs_config", "Corosync Nodes:\n", "pcs cluster cib cib.xml"),
    ("etc/hosts", "", "sos: contains no cib.xml: on a cluster node, run cibadmin --query"),
])
def test_the_cib_of_a_sosreport_is_found(program, tmp_path, path, text, error):
    write_tree(tmp_path / "sos", {"etc/corosync/corosync.conf": conf(TWO_NODE), path: text})
    done = explore(program, tmp_path, "sos", "--cib", "sos")
    assert done.returncode == 2 and error in done.stderr, done.stderr


def run_scenario(program, directory, conf_text, cib_text, agents, steps):
    write_tree(directory, {"corosync.conf": conf_text, "cib": cib_text,
                           "s.yaml": "scenario: s\ntags: [programs]\ncluster: {corosync_conf: corosync.conf}\n"
                                     f"pacemaker: {{cib: cib{agents}}}\nsteps:\n{steps}"})
    done = subprocess.run([program, "run", "--programs", "-v", "s.yaml"], cwd=directory, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.full("Pacemaker and crmsh")
@pytest.mark.parametrize("agents", [", agents: stand-ins", ""], ids=["stubs", "real"])
def test_a_scenario_takes_crmsh_syntax(program, tools, tmp_path, agents):
    if not shutil.which("crm", path="/usr/sbin:/usr/bin"):
        missing("crm", "crmsh")
    text = "node 1: north\nnode 2: south\nprimitive job ocf:pacemaker:Dummy\nlocation l job 50: south\nproperty stonith-enabled=false\n"
    run_scenario(program, tmp_path, conf(TWO_NODE), text, agents, "  - start: all\n    expect: {resources: {job: [2]}}\n")


@in_full
@pytest.mark.parametrize("node, victims", [("north", ["east"]), ("west", ["east", "west"])], ids=["idle", "active"])
def test_a_node_that_is_lost_with_the_dc_is_fenced_only_if_it_runs_resources(program, tools, tmp_path, node, victims):
    """east starts first and becomes the DC; the others join one by one."""
    ids = (1, 2, 3, 4)
    locations = "".join(f'<rsc_location id="on-{name}" rsc="{name}" node="{at}" score="INFINITY"/>' for name, at in (("vip", node), ("bmc", "south")))
    text = cib({}, device("bmc", "fence_ipmilan", pcmk_host_list="north south east west"), ids)
    text = text.replace("<constraints/>", f"<constraints>{locations}</constraints>")
    steps = "".join(f"  - start: {nodeid}\n  - wait: 5s\n" for nodeid in (3, 1, 2, 4)) + "  - partition: [[1, 2], [3, 4]]\n  - wait: 30s\n"
    output = run_scenario(program, tmp_path, conf("auto_tie_breaker: 1\nwait_for_all: 1", ids), text, ", agents: stand-ins", steps)
    assert [name for name in ("east", "west") if f"node {name} is fenced" in output] == victims, output


@in_full
def test_an_idle_node_that_cannot_be_fenced_blocks_all_starts(program, tools, tmp_path):
    ids = (1, 2, 3)
    locations = "".join(f'<rsc_location id="on-{node}" rsc="vip" node="{node}" score="{score}"/>' for node, score in (("north", 50), ("east", "-INFINITY")))
    text = cib({}, boards(), ids).replace("<constraints/>", f"<constraints>{locations}</constraints>")
    steps = ("  - start: {nodes: all, together: true}\n    expect: {resources: {vip: [1]}}\n  - wait: 5s\n"
             "  - {crash: 3, settle: false}\n  - {wait: 20s, settle: false}\n"
             "  - {run: {node: 1, command: crm_resource --resource vip --ban}, settle: false}\n"
             "  - {wait: 60s, settle: false, expect: {resources: {vip: []}}}\n"
             "  - {run: {node: 1, command: stonith_admin --confirm east}, settle: false}\n"
             "  - {wait: 30s, settle: false, expect: {resources: {vip: [2]}}}\n")
    run_scenario(program, tmp_path, conf("", ids), text, ", agents: stand-ins", steps)


@in_full
@pytest.mark.parametrize("totem, properties, of_north", [
    ("token: 30000\nconsensus: 36000", {}, {"pcmk_delay_base": "30s"}),
    ("", {}, {"delay": "100", "pcmk_reboot_timeout": "200"}),
    ("", {"transition-delay": "100s"}, {}),
], ids=["token", "delay", "transition"])
def test_a_slow_failover_is_not_a_resource_that_stays_down(tools, totem, properties, of_north):
    output = sequence(tools, conf(TWO_NODE).replace("version: 2", f"version: 2\n{totem}"), cib(properties, boards(**of_north)), "crash-north")
    (_, _, begin, end), *_ = (line.split() for line in output.splitlines() if line.startswith("  away vip"))
    assert int(end) - int(begin) > 90 and "finding" not in output, output


@in_full
def test_a_cluster_that_runs_nothing_does_not_pass(program, tmp_path):
    (tmp_path / "corosync.conf").write_text(conf(TWO_NODE))
    (tmp_path / "cib.xml").write_text(cib({**UNFENCED, "symmetric-cluster": "false"}))
    done = explore(program, tmp_path, "corosync.conf", "--cib", "cib.xml", "--depth", "1", "--seeds", "1")
    assert done.returncode == 1 and "NOT RUNNING: all resources" in done.stdout and "Findings" not in done.stdout, done.stdout


@in_full
def test_a_cluster_that_runs_only_a_ping_does_not_pass(program: str, tmp_path: Path) -> None:
    ping = '<clone id="pings"><primitive id="ping" class="ocf" provider="pacemaker" type="ping"/></clone>'
    allowed = '<constraints><rsc_location id="l" rsc="pings" node="north" score="0"/><rsc_location id="m" rsc="pings" node="south" score="0"/></constraints>'
    (tmp_path / "corosync.conf").write_text(conf(TWO_NODE))
    (tmp_path / "cib.xml").write_text(cib({**UNFENCED, "symmetric-cluster": "false"}, ping).replace("<constraints/>", allowed))
    done = explore(program, tmp_path, "corosync.conf", "--cib", "cib.xml", "--depth", "1", "--seeds", "1")
    assert done.returncode == 1 and "NOT RUNNING: vip is down" in done.stdout, done.stdout


@in_full
def test_being_down_counts_as_better_than_running_twice(program, tmp_path):
    ids = (1, 2, 3, 4)
    (tmp_path / "corosync.conf").write_text(conf("", ids))
    (tmp_path / "cib.xml").write_text(cib({**UNFENCED, "no-quorum-policy": "ignore"}, ids=ids))
    report = json.loads(explore(program, tmp_path, "corosync.conf", "--cib", "cib.xml", "--depth", "1", "--seeds", "1", "--format", "json").stdout)
    finding = report["findings"][0]
    assert finding["story"] == "split" and "no-quorum-policy=stop" in finding["try"] and "vip is down until the network heals" in finding["tried"], finding


def with_clone(provider, agent, constraint, meta=None, **parameters):
    """vip, which prefers north, and the clone of one resource, probe."""
    clone = (f'<clone id="probes"><primitive id="probe" class="ocf" provider="{provider}" type="{agent}">'
             f'<instance_attributes id="p">{pairs("p", parameters)}</instance_attributes><meta_attributes id="m">{pairs("m", meta or {})}</meta_attributes>'
             '<operations><op id="probe-m" name="monitor" interval="10s"/></operations></primitive></clone>')
    home = '<rsc_location id="home" rsc="vip" node="north" score="50"/>'
    return cib(UNFENCED, clone).replace("<constraints/>", f"<constraints>{home}{constraint}</constraints>")


@in_full
@pytest.mark.parametrize("provider, agent, attribute, score, moves", [
    ("pacemaker", "ping", "pingd", "-INFINITY", True),
    ("pacemaker", "ping", "pingd", "-10", False),
    ("heartbeat", "ethmonitor", "ethmonitor-eth1", "-100", True),
])
def test_a_resource_leaves_a_node_without_connectivity_if_a_rule_says_so(tools, provider, agent, attribute, score, moves):
    rule = (f'<rsc_location id="l" rsc="vip"><rule id="r" score="{score}">'
            f'<expression id="e" attribute="{attribute}" operation="lt" value="1" type="integer"/></rule></rsc_location>')
    output = sequence(tools, conf(TWO_NODE), with_clone(provider, agent, rule, host_list="192.0.2.1", interface="eth1"), "probe-disconnected-on-north")
    assert ("away vip" in output) == moves and "finding" not in output, output


@in_full
@pytest.mark.parametrize("constraint, moves", [('<rsc_colocation id="c" rsc="vip" with-rsc="probes" score="INFINITY"/>', True), ("", False)],
                         ids=["colocated", "loose"])
def test_a_resource_leaves_a_failed_clone_instance_if_it_is_colocated(tools, constraint, moves):
    output = sequence(tools, conf(TWO_NODE), with_clone("heartbeat", "nginx", constraint, {"migration-threshold": "2"}), "probe-fails-3-times-on-north")
    assert ("away vip" in output) == moves and "away probe" not in output, output


@in_full
@pytest.mark.parametrize("agent", ["fence_scsi", "fence_ipmilan"])
def test_a_run_records_the_fencing_that_pacemaker_confirms(tools, agent):
    output = sequence(tools, conf("", (1, 2, 3)), cib({}, device("fence", agent, pcmk_host_list="north south east"), (1, 2, 3)), "cut-off-north")
    assert "confirmed north" in output and fenced(output) == ["north"] * (agent == "fence_ipmilan"), output


@in_full
def test_the_advice_for_a_disabled_monitor_avoids_its_interval(tools):
    monitor = '><operations><op id="m" name="monitor" interval="10s" enabled="false"/></operations></primitive>'
    output = sequence(tools, conf(TWO_NODE), cib(UNFENCED).replace('"IPaddr2"/>', '"IPaddr2"' + monitor), "vip-fails")
    assert "is disabled. Add a monitor operation with interval=11s to vip.\n" in output, output


@in_full
def test_a_cib_that_the_scheduler_cannot_finish_is_refused(tmp_path):
    resources = "".join(f'<primitive id="r{i}" class="ocf" provider="heartbeat" type="Dummy"/>' for i in range(30))
    constraints = "".join(f'<rsc_colocation id="c{i}-{j}" rsc="r{i}" with-rsc="r{j}" score="INFINITY"/>' for i in range(30) for j in range(i))
    done = notes(tmp_path, cib(UNFENCED, resources).replace("<constraints/>", f"<constraints>{constraints}</constraints>"))
    assert done.returncode == 2 and "crm_verify did not finish within 10 s" in done.stderr, done.stderr


@pytest.mark.parametrize("lock, score, moves", [
    pytest.param("false", "0", True, marks=in_gate, id="moves"),
    pytest.param("true", "0", False, marks=in_full, id="locked"),
    pytest.param("false", "-INFINITY", False, marks=in_full, id="banned"),
])
def test_a_shutdown_moves_what_the_scheduler_moves(tools, lock, score, moves):
    text = cib({"shutdown-lock": lock}, boards()).replace("<constraints/>", (
        '<constraints><rsc_location id="home" rsc="vip" node="north" score="50"/>'
        f'<rsc_location id="other" rsc="vip" node="south" score="{score}"/></constraints>'))
    output = sequence(tools, conf(TWO_NODE), text, "shutdown-north")
    away, = [line for line in output.splitlines() if line.startswith("  away vip")]
    assert away.endswith(" lasts") != moves and fenced(output) == [] and "finding" not in output, output

    def simulate(*options: str) -> str:
        return subprocess.run(["/usr/sbin/crm_simulate", *options], cwd=tools, env={"CIB_shadow_dir": str(tools)}, capture_output=True, text=True,
                              check=True, timeout=60).stdout
    simulate("-Sx", "cib.xml", "--quorum", "1", "--node-up", "north", "--node-up", "south", "--save-output", "running.xml")
    request = f'<transient_attributes id="1"><instance_attributes id="s">{pairs("s", {"shutdown": "1"})}</instance_attributes></transient_attributes>'
    (tools / "leaving.xml").write_text((tools / "running.xml").read_text().replace("</node_state>", request + "</node_state>", 1))
    assert re.search(r"\* (\w+) +vip +\( +north", simulate("-Rx", "leaving.xml"))[1] == ("Move" if moves else "Stop")


@in_full
@pytest.mark.parametrize("score, moves", [("0", True), ("-INFINITY", False)], ids=["free", "banned"])
def test_standby_moves_a_resource_despite_shutdown_lock(tools, score, moves):
    text = cib({"shutdown-lock": "true"}, boards()).replace("<constraints/>", (
        '<constraints><rsc_location id="home" rsc="vip" node="north" score="50"/>'
        f'<rsc_location id="other" rsc="vip" node="south" score="{score}"/></constraints>'))
    output = sequence(tools, conf(TWO_NODE), text, "standby-north")
    away, = [line for line in output.splitlines() if line.startswith("  away vip")]
    assert away.endswith(" lasts") != moves and fenced(output) == [] and "finding" not in output, output


@in_full
@pytest.mark.parametrize("port, is_fenced", [("NORTH", True), ("north2", False)])
def test_the_notes_and_the_fencer_read_a_host_map_alike(tools, tmp_path, port, is_fenced):
    text = cib({}, device("vcenter", "fence_vmware_soap", pcmk_host_map=f"north.example.com:{port};south:2"))
    assert ("confirmed north" in sequence(tools, conf(TWO_NODE), text, "crash-north")) == is_fenced
    assert ("not-fenced" in notes(tmp_path, text).stdout) != is_fenced


@in_full
def test_a_witness_stays_in_standby(tools):
    text = cib({}, device("bmc", "fence_ipmilan", pcmk_host_list="north south east"), (1, 2, 3))
    text = text.replace('uname="east"/>', f'uname="east"><instance_attributes id="n">{pairs("n", {"standby": "on"})}</instance_attributes></node>')
    text = text.replace("<constraints/>", '<constraints><rsc_location id="l" rsc="vip" node="south" score="-INFINITY"/></constraints>')
    output = sequence(tools, conf("", (1, 2, 3)), text, "cut-off-north", "resume")
    assert "finding nowhere fixable" in output and "east is in standby" in output and "Temporary states" not in output, output
    assert "finding" not in sequence(tools, conf("", (1, 2, 3)), text, "cut-off-north", "unstandby east")


@in_full
def test_a_watchdog_timeout_beyond_the_fencing_timeout_is_named(tools):
    files = conf("", (1, 2, 3)), cib({"stonith-watchdog-timeout": "80"}, "", (1, 2, 3))
    assert "Set the cluster property stonith-timeout=96" in sequence(tools, *files, "crash-east")
    assert "finding" not in sequence(tools, *files, "crash-east", "property stonith-timeout=96")


@in_full
def test_a_primary_without_a_replica_is_named(tools):
    clone = (f'<clone id="dbs"><meta_attributes id="m">{pairs("m", {"promotable": "true", "clone-max": "1"})}</meta_attributes>'
             '<primitive id="db" class="ocf" provider="linbit" type="drbd"/></clone>')
    output = "".join(sequence(tools, conf(TWO_NODE), cib({}, clone + boards()), f"crash-{node}") for node in ("north", "south"))
    assert "ran no instance of the clone" in output, output
