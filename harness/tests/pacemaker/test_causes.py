"""The causes that the report names for a resource that does not move, and for a node that is not fenced."""

import subprocess
from pathlib import Path

import pytest

from harness.support import ROOT
from harness.tests.pacemaker.fencing_inputs import boards, cib, device, pairs

pytestmark = pytest.mark.needs("Pacemaker")


def primitive(name: str, agent: str = "heartbeat:Dummy") -> str:
    provider, kind = agent.split(":")
    return f'<primitive id="{name}" class="ocf" provider="{provider}" type="{kind}"/>'


def meta(owner: str, values: dict[str, str]) -> str:
    return f'<meta_attributes id="{owner}-m">{pairs(owner, values)}</meta_attributes>'


def location(resource: str, node: str, score: str = "-INFINITY") -> str:
    return f'<rsc_location id="{resource}-{node}" rsc="{resource}" node="{node}" score="{score}"/>'


def rule(resource: str, expression: str, role: str = "", name: str = "loc") -> str:
    return f'<rsc_location id="{name}" rsc="{resource}"><rule id="r" score="-INFINITY" {role}><expression id="e" {expression}/></rule></rsc_location>'


def cluster(resources: str = "", constraints: str = "", properties: dict[str, str] | None = None, devices: str = boards(), rest: str = "",
            south: dict[str, str] | None = None, south_is: str = "online", permanent: dict[str, str] | None = None) -> str:
    """A CIB with vip. `south` and `permanent` are that node's attributes in the status and the nodes section."""
    text = cib(properties or {}, resources + devices).replace("<constraints/>", f"<constraints>{constraints}</constraints>{rest}")
    text = text.replace('uname="south"/>', f'uname="south"><instance_attributes id="n">{pairs("n", permanent or {})}</instance_attributes></node>')
    if south is None:
        return text
    return text.replace("<status/>", f'<status><node_state id="2" uname="south" crmd="{south_is}"><transient_attributes id="2">'
                                     f'<instance_attributes id="s">{pairs("s", south)}</instance_attributes></transient_attributes></node_state></status>')


def printed(directory: Path, part: str, text: str, *nodes: str) -> str:
    (directory / "cib.xml").write_text(text)
    return subprocess.run([f"{ROOT}/build/sim/cib/tool_cib", part, directory / "cib.xml", "1=north", "2=south", *nodes], capture_output=True,
                          text=True, check=True, timeout=60).stdout


def with_history(text: str, resource: str, operations: dict[str, str], north: dict[str, str]) -> str:
    """Adds each node's last operation, and north's attributes, to a CIB that has a status for south."""
    def history(node: str) -> str:
        return (f'<lrm id="{node}"><lrm_resources><lrm_resource id="{resource}"><lrm_rsc_op id="{resource}_last_0" operation="{operations[node]}" '
                'call-id="5" rc-code="0"/></lrm_resource></lrm_resources></lrm></node_state>')
    return text.replace("</node_state>", f'{history("south")}<node_state id="1" uname="north" crmd="online"><transient_attributes id="1">'
                                         f'<instance_attributes id="t">{pairs("t", north)}</instance_attributes></transient_attributes>{history("north")}')


def with_sets(kind: str, score: str, *sets: str, attributes: str = "") -> str:
    """A CIB in which web is banned from south, and a constraint has these sets of space-separated resources."""
    text = "".join(f'<resource_set id="set{i}" {attributes}>' + "".join(f'<resource_ref id="{name}"/>' for name in names.split()) + "</resource_set>"
                   for i, names in enumerate(sets))
    return cluster(WEB + primitive("app"), location("web", "south") + f'<rsc_{kind} id="c" score="{score}">{text}</rsc_{kind}>')


def monitored(on_fail: str) -> str:
    return primitive("web").replace("/>", f'><operations><op id="m" name="monitor" interval="10s" on-fail="{on_fail}"/></operations></primitive>')


WEB = primitive("web")
STOPPED = meta("off", {"target-role": "Stopped"})
PROXY = f'<clone id="proxies">{primitive("proxy")}</clone>'
DB = f'<clone id="dbs">{meta("dbs", {"promotable": "true"})}{primitive("db")}</clone>'
DRBD = DB.replace('"heartbeat" type="Dummy"', '"linbit" type="drbd"') + primitive("fs", "heartbeat:Filesystem")
UNMONITORED_PING = f'<clone id="pings">{primitive("ping", "pacemaker:ping")}</clone>'
PING = UNMONITORED_PING.replace("/>", '><operations><op id="ping-m" name="monitor" interval="10s"/></operations></primitive>')
NO_PING = rule("vip", 'attribute="pingd" operation="lt" value="1"')
NOT_NORTH = 'attribute="#uname" operation="ne" value="north"'
WITH_DB = '<rsc_colocation id="c" rsc="vip" with-rsc="dbs" with-rsc-role="Promoted" score="INFINITY"/>'
VIP_THEN_WEB = '<rsc_order id="ord" first="vip" then="web"/>'
ONLY_NORTH = "vip can run only on north: "
LIMIT = f'<rsc_defaults>{meta("d", {"migration-threshold": "3"})}</rsc_defaults>'

PLACEMENTS = {
    "standby": (cluster(permanent={"standby": "on"}), ONLY_NORTH + "south is in standby."),
    "attribute": (cluster("", rule("vip", 'attribute="ram" operation="lte" value="8"'), permanent={"ram": "8"}),
                  ONLY_NORTH + "the constraint loc bans it from south."),
    "unset-attribute": (cluster(PING, rule("vip", 'attribute="ping" operation="not_defined"')),
                        "vip can run on no node: the constraint loc tests the node attribute ping,"),
    "pattern": (cluster("", '<rsc_location id="p" rsc-pattern="^v" node="south" score="-INFINITY"/>'), ONLY_NORTH + "the constraint p bans"),
    "tag": (cluster("", location("all", "south"), rest='<tags><tag id="all"><obj_ref id="vip"/></tag></tags>'), ONLY_NORTH + "the constraint all-south"),
    "opt-in": (cluster("", location("vip", "north", "0"), {"symmetric-cluster": "false"}),
               ONLY_NORTH + "symmetric-cluster is false and no constraint allows it on south."),
    "no-constraint": (cluster(properties={"symmetric-cluster": "false"}), "no constraint allows it on north, south."),
    "promotion": (cluster(DB, WITH_DB + rule("dbs", NOT_NORTH, 'role="Promoted"')),
                  ONLY_NORTH + "it must run with dbs and the constraint loc bans dbs from south."),
    "apart": (cluster(WEB, '<rsc_colocation id="c" rsc="vip" with-rsc="web" score="-INFINITY"/>'), "The constraint c never lets vip share a node with web"),
    "order": (cluster(WEB, location("web", "south") + '<rsc_order id="ord" first="web" then="vip"/>'),
              "The constraint ord makes vip wait for web, and web can run only on north"),
    "colocation-set": (with_sets("colocation", "INFINITY", "web app vip"), ONLY_NORTH + "it must run with web and the constraint web-south bans web"),
    "colocation-sets": (with_sets("colocation", "INFINITY", "vip", "app web"), ONLY_NORTH + "it must run with web"),
    "apart-set": (with_sets("colocation", "-INFINITY", "app vip"), "The constraint c never lets vip share a node with app"),
    "order-set": (with_sets("order", "INFINITY", "web app vip"), "The constraint c makes vip wait for web"),
    "order-sets": (with_sets("order", "INFINITY", "web", "vip"), "The constraint c makes vip wait for web"),
    "failed-start": (cluster(south={"fail-count-vip#start_0": "INFINITY"}), ONLY_NORTH + "the fail count of vip keeps it off south."),
    "threshold": (cluster(rest=LIMIT, south={"fail-count-vip#monitor_10000": "2", "fail-count-vip#monitor_20000": "1"}), ONLY_NORTH + "the fail count"),
    "standby-until-reboot": (cluster(south={"standby": "on"}), ONLY_NORTH + "south is in standby until it reboots."),
    "health": (cluster(properties={"node-health-strategy": "migrate-on-red"}, south={"#health-cpu": "red"}), ONLY_NORTH + "south has #health-cpu=red."),
    "lost-ping": (cluster(PING, NO_PING, south={"pingd": "0"}), ONLY_NORTH + "the constraint loc bans vip from south."),
    "promotion-score": (cluster(DB, south={"master-db": "-INFINITY"}), "dbs can be promoted only on north: the promotion score on south is -INFINITY."),
    "no-promotion-score": (with_history(cluster(DB, south={}), "db", {"north": "promote", "south": "start"}, {"master-db": "10000"}),
                           "score on south is not set"),
    "script-attribute": (cluster("", rule("vip", 'attribute="ready" operation="not_defined"'), south={"ready": "1"}), "vip can run only on south"),
}
FREE = {
    "finite-score": cluster("", location("vip", "south", "-100")),
    "first-of-a-set": with_sets("colocation", "INFINITY", "vip web"),
    "last-set": with_sets("colocation", "INFINITY", "web", "vip"),
    "unordered-set": with_sets("colocation", "INFINITY", "web vip", attributes='sequential="false"'),
    "finite-set": with_sets("colocation", "100", "web vip"),
    "one-of-a-set": with_sets("order", "INFINITY", "web app", "vip", attributes='sequential="false" require-all="false"'),
    "measured-attribute": cluster(PING, NO_PING),
    "working-ping": cluster(PING, NO_PING, south={"pingd": "1000"}),
    "below-threshold": cluster(rest=LIMIT, south={"fail-count-vip#monitor_10000": "2", "fail-count-vip2#start_0": "INFINITY"}),
    "health-without-strategy": cluster(south={"#health-cpu": "red"}),
    "offline": cluster(south={"fail-count-vip#start_0": "INFINITY"}, south_is="offline"),
    "stopped-secondary": with_history(cluster(DB, WITH_DB, south={}), "db", {"north": "promote", "south": "stop"}, {"master-db": "10000"}),
    "optional-order": cluster(WEB, location("web", "south") + '<rsc_order id="ord" first="web" then="vip" kind="Optional"/>'),
}


@pytest.mark.parametrize("text, cause", PLACEMENTS.values(), ids=PLACEMENTS)
def test_the_cause_of_a_missing_failover_is_named(tmp_path: Path, text: str, cause: str) -> None:
    assert cause in printed(tmp_path, "causes", text)


@pytest.mark.parametrize("text", FREE.values(), ids=FREE)
def test_no_cause_is_invented(tmp_path: Path, text: str) -> None:
    assert "vip" not in printed(tmp_path, "causes", text)


KDUMP = device("kdump", "fence_kdump", pcmk_host_list="north south")


def levels(*devices: str) -> str:
    return "<fencing-topology>" + "".join(f'<fencing-level id="l{i}" index="{i}" target="north" devices="{names}"/>'
                                          for i, names in enumerate(devices, 1)) + "</fencing-topology>"


NOTES = {
    "kdump-alone": (cluster(devices=KDUMP), "kdump succeeds only while the node writes a crash dump"),
    "kdump-in-one-level": (cluster(KDUMP, rest=levels("kdump,bmc-north")), "Every device of fencing level 1 must succeed, but kdump succeeds only"),
    "level-of-another-node": (cluster(rest=levels("bmc-south")), "but bmc-south does not list it"),
    "deleted-device": (cluster(rest=levels("gone")), "but gone does not exist"),
    "banned-device": (cluster("", location("bmc-north", "south")), "none can use it: the constraint bmc-north-south bans it from south"),
    "plugin-of-one-node": (cluster(devices=device("bmc", "external/ipmi", hostname="north")), "No fencing device can fence south"),
    "banned-plugin": (cluster(device("old", "external/ipmi", hostname="north"), location("old", "south"),
                              devices=device("bmc", "external/ipmi", hostname="south")), "the constraint old-south bans it from south"),
    "controller-without-host": (cluster(devices=device("bmc", "fence_ilo4")), "bmc controls one server"),
    "node-as-port": (cluster(devices=device("pdu", "fence_apc", pcmk_host_map="n.example:NORTH;south:2")), "the node name north is only on the right"),
    "untested-ping": (cluster(PING), "ping sets the node attribute pingd, but no rule tests it"),
    "other-attribute": (cluster(PING, rule("vip", 'attribute="gateway" operation="defined"')), "moves nothing. The constraint loc tests gateway"),
    "ping-only-defined": (cluster(PING, rule("vip", 'attribute="pingd" operation="not_defined"')), "The constraint loc tests only whether pingd is defined"),
    "unmonitored-ping": (cluster(UNMONITORED_PING, NO_PING), "No run fails only what ping checks"),
    "uncloned-ping": (cluster(primitive("ping", "pacemaker:ping"), NO_PING), "No run fails only what ping checks"),
    "sbd-without-timeout": (cluster(properties={"have-watchdog": "true"}, devices=""), "has neither a stonith-watchdog-timeout"),
    "watchdog-of-one-node": (cluster(properties={"stonith-watchdog-timeout": "10"}, devices=device("watchdog", "fence_watchdog", pcmk_host_list="north")),
                             "fence south: if it becomes unreachable, Pacemaker starts and recovers no resource on any node until it returns or is "
                             "confirmed to be off. A fence_watchdog device limits"),
    "no-priority": (cluster(properties={"priority-fencing-delay": "15s"}), "no resource has a priority"),
    "on-fail": (cluster(monitored("fence")), "a single failed monitor gets the node fenced: web."),
    "default-on-fail": (cluster(monitored("").replace(' on-fail=""', ""), rest=f'<op_defaults>{meta("d", {"on-fail": "block"})}</op_defaults>'),
                        "With on-fail=block"),
    "loose-clone": (cluster(PROXY), "No resource is colocated with proxies"),
    "loose-primary": (cluster(DB, WITH_DB.replace(' with-rsc-role="Promoted"', "")), "No resource is colocated with the promoted role of dbs"),
    "loose-order": (cluster(WEB, VIP_THEN_WEB), "The constraint ord orders web after vip, but no colocation keeps them on the same node."),
    "tied-clone": (cluster(PROXY, '<rsc_colocation id="c" rsc="proxies" with-rsc="vip" score="INFINITY"/>'), "run only on the node of vip"),
    "group-order": (cluster(f'<group id="g">{WEB}{primitive("app")}</group>'), "when web of g is restarted or cannot start, the later members stop too"),
    "disabled-device": (cluster(devices=KDUMP.replace("</primitive>", STOPPED + "</primitive>")), "A disabled device fences no node"),
    "disabled-member": (cluster(f'<group id="g">{WEB.replace("/>", ">")}{STOPPED}</primitive>{primitive("app")}</group>'), "later members of the group g"),
    "unused-sbd": (cluster(properties={"have-watchdog": "true"}), "Its own resets of a node are not simulated"),
    "failed-device": (cluster(south={"fail-count-bmc-north#start_0": "INFINITY"}), "bmc-north has failed on south; the simulation assumes that it works"),
    "offline": (cluster(south={}, south_is="offline"), "south was offline when the CIB was saved"),
    "earlier-failures": (cluster(south={"fail-count-vip#monitor_10000": "2"}), "vip has a fail count of 2 on south; the simulation starts from 0"),
    "active-twice": (with_history(cluster(south={}), "vip", {"north": "start", "south": "monitor"}, {}), "vip was active on south and north"),
    "slow-device": (cluster(devices=boards(delay="30", pcmk_reboot_timeout="20")), "its delay of 30 s exceeds pcmk_reboot_timeout (20 s)"),
    "drbd-not-colocated": (cluster(DRBD), "No resource is colocated with the promoted role of dbs"),
    "drbd-not-ordered": (cluster(DRBD, WITH_DB), "No resource is ordered after the promotion of dbs"),
    "drbd-handler": (cluster(DB, rule("dbs", NOT_NORTH, 'role="Master"', "drbd-fence-by-handler-r0-dbs")), "It is needed until drbdadm status"),
    "banned-promotion": (cluster(DB, '<rsc_location id="cli-ban-dbs" rsc="dbs" role="Promoted" node="south" score="-INFINITY"/>'),
                         "dbs cannot be promoted on south"),
}
FENCED = {
    "kdump-first": cluster(KDUMP, rest=levels("kdump", "bmc-north")),
    "banned-from-its-target": cluster("", location("bmc-north", "north")),
    "short-delay": cluster(devices=boards(delay="30")),
    "upper-case": cluster(devices=device("pdu", "fence_apc", pcmk_host_list="NORTH SOUTH")),
    "node-as-port": cluster(devices=device("pdu", "fence_apc", pcmk_host_map="n.example:NORTH;s.example:SOUTH")),
    "plugin-list": cluster(devices=device("host", "external/libvirt", hostlist="north:vm1,south:vm2")),
    "plugin-with-host-list": cluster(devices=device("host", "external/ssh", hostlist="other", pcmk_host_list="north south")),
    "no-host-check": cluster(devices=device("pdu", "fence_apc", pcmk_host_list="other", pcmk_host_check="none")),
}


@pytest.mark.parametrize("text, note", NOTES.values(), ids=NOTES)
def test_what_changes_the_results_is_noted(tmp_path: Path, text: str, note: str) -> None:
    assert note in printed(tmp_path, "notes", text)


def test_drbd_with_both_constraints_is_not_doubted(tmp_path: Path) -> None:
    order = '<rsc_order id="ord" first="dbs" first-action="promote" then="fs" then-action="start"/>'
    assert "loose-drbd" not in printed(tmp_path, "notes", cluster(DRBD, WITH_DB + order))


@pytest.mark.parametrize("text, code", [
    (cluster(PROXY, '<rsc_colocation id="c" rsc="vip" with-rsc="proxies" score="100"/>'), "loose-clone"),
    (cluster(PING, NO_PING), "loose-clone"),
    (cluster(DB, WITH_DB), "loose-clone"),
    (cluster(WEB, VIP_THEN_WEB + '<rsc_colocation id="c" rsc="web" with-rsc="vip" score="INFINITY"/>'), "loose-order"),
    (cluster(PROXY, VIP_THEN_WEB.replace("web", "proxies")), "loose-order"),
    (cluster(properties={"priority-fencing-delay": "15s"}, rest=f'<rsc_defaults>{meta("d", {"priority": "1"})}</rsc_defaults>'), "priority-fencing-delay"),
    (cluster(monitored("restart")), "on-fail"),
    (cluster(f'<group id="g">{meta("g", {"ordered": "false"})}{WEB}{primitive("app")}</group>'), "group-order"),
    (cluster(PING, NO_PING), "measurement"),
    (cluster(PING, '<rsc_location id="l" rsc="vip"><rule id="r" score-attribute="pingd"><expression id="e" attribute="#uname" operation="defined"/></rule>'
                   '</rsc_location>'), "unused-measurement"),
], ids=["colocated", "ping", "with-primary", "ordered-and-colocated", "ordered-clone", "priority", "restart", "unordered", "tested-ping", "ping-as-score"])
def test_a_sound_setting_is_not_noted(tmp_path: Path, text: str, code: str) -> None:
    assert code not in printed(tmp_path, "notes", text)


@pytest.mark.parametrize("constraint, is_noted", [("", True), (location("dbs", "east"), False)], ids=["anywhere", "banned"])
def test_drbd_that_may_start_on_a_third_node_is_noted(tmp_path: Path, constraint: str, is_noted: bool) -> None:
    drbd = DRBD.replace(meta("dbs", {"promotable": "true"}), meta("dbs", {"promotable": "true", "clone-max": "2"}))
    text = cib({}, drbd, (1, 2, 3)).replace("<constraints/>", f"<constraints>{constraint}</constraints>")
    assert ("chooses among the 3 nodes" in printed(tmp_path, "notes", text, "3=east")) == is_noted


def test_the_action_of_a_device_reaches_pacemaker(tmp_path: Path) -> None:
    assert 'name="action" value="off"' in printed(tmp_path, "cib", cluster(devices=boards(action="off")))


@pytest.mark.parametrize("text", FENCED.values(), ids=FENCED)
def test_working_fencing_is_not_doubted(tmp_path: Path, text: str) -> None:
    assert "not-fenced" not in printed(tmp_path, "notes", text)
