"""Follows the rows of the advice table on virtual nodes, with the real pcs, crmsh, sbd, Pacemaker and corosync."""

import json
import re
import shutil
from pathlib import Path

import pytest

from harness.support import ROOT, missing, need, votesim
from harness.tests.pacemaker.advice_rows import advice_rows, commands_of
from harness.tests.pacemaker.fencing_inputs import boards, cib, conf, device, pairs

needs_tools = pytest.mark.full("pcs, crmsh, sbd, Pacemaker and corosync")
TOOLS = pytest.mark.parametrize("tool", ["command", "crmsh"], ids=["pcs", "crmsh"])


def shell(command: str, node: int = 1, **expect) -> dict:
    return {"run": {"node": node, "command": command}, "expect": {"exit": 0, **expect}}


def follow(name: str, tool: str = "command", /, **values: str) -> list[dict]:
    return [shell(command) for command in commands_of(name, tool, **values)]


def run(program: str, directory: Path, steps: list[dict], *options: str, **keys):
    need("pcs", "pcs")
    need("crm", "crmsh")
    (directory / "s.yaml").write_text(json.dumps({"scenario": "s", **keys, "steps": steps}, indent=1))
    return votesim(program, "run", "--programs", *options, "s.yaml", cwd=directory, timeout=900)


def passes(done) -> None:
    assert done.returncode == 0, done.stdout[-6000:] + done.stderr[-3000:]


def with_pacemaker(directory: Path, quorum: str, configuration: str) -> dict:
    (directory / "corosync.conf").write_text(conf(quorum))
    (directory / "cib.xml").write_text(configuration.replace("<cib ", '<cib crm_feature_set="3.16.1" '))
    return {"cluster": {"corosync_conf": "corosync.conf"}, "pacemaker": {"cib": "cib.xml", "agents": "stand-ins"}}


START = {"start": {"nodes": "all", "together": True}}

# ---- changes of the CIB ----

RESOURCES = f"""<primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
<operations><op id="web-stop" name="stop" interval="0s" timeout="5s" on-fail="block"/></operations></primitive>
<clone id="dbs"><meta_attributes id="dbs-m">{pairs("dbs-m", {"promotable": "true"})}</meta_attributes>
<primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>"""
CONSTRAINTS = """<constraints><rsc_location id="cli-ban-web-on-south" rsc="web" node="south" score="-INFINITY"/>
<rsc_location id="home" rsc="vip" node="north" score="INFINITY"/><rsc_order id="back" first="vip" then="web" kind="Optional"/></constraints>"""

# In this order: the row, its values, and what the CIB has afterwards, or with "!" has no longer.
CHANGES = [
    ("enable-fencing", {}, "nvpair[@name='stonith-enabled'][@value='true']"),
    ("startup-fencing", {}, "nvpair[@name='startup-fencing'][@value='true']"),
    ("set-property", {"NAME": "stonith-action", "VALUE": "off"}, "nvpair[@name='stonith-action'][@value='off']"),
    ("quorum-policy", {"VALUE": "freeze"}, "nvpair[@name='no-quorum-policy'][@value='freeze']"),
    ("ignore-utilization", {}, "nvpair[@name='placement-strategy'][@value='default']"),
    ("set-utilization", {"NODE": "south", "NAME": "cpu", "NUMBER": "4"}, "node[@uname='south']/utilization/nvpair[@value='4']"),
    ("set-device-parameter", {"DEVICE": "bmc-north", "NAME": "pcmk_delay_base", "VALUE": "north:10s"}, "nvpair[@value='north:10s']"),
    ("delete-device-parameter", {"DEVICE": "bmc-north", "NAME": "pcmk_delay_base"}, "!nvpair[@name='pcmk_delay_base']"),
    ("name-target", {"DEVICE": "spare", "NODE": "south"}, "primitive[@id='spare']/*[*/@value='south'][*/@value='static-list']"),
    ("delete-device", {"DEVICE": "spare"}, "!primitive[@id='spare']"),
    ("set-meta", {"RESOURCE": "web", "NAME": "priority", "VALUE": "10"}, "primitive[@id='web']//nvpair[@name='priority'][@value='10']"),
    ("delete-meta", {"RESOURCE": "web", "NAME": "priority"}, "!nvpair[@name='priority']"),
    ("add-monitor", {"RESOURCE": "db", "SECONDS": "9", "options": " role=Promoted", "role": ":Master"}, "op[@interval='9s'][@role]"),
    ("set-timeout", {"RESOURCE": "web", "ACTION": "stop", "SECONDS": "18", "options": " interval=0s on-fail=block"}, "op[@timeout='18s'][@on-fail='block']"),
    ("clear-move", {"RESOURCE": "web"}, "!rsc_location[@rsc='web']"),
    ("allow-node", {"RESOURCE": "web", "NODE": "south", "NAME": "allowed"}, "rsc_location[@rsc='web'][@node='south'][@score='0']"),
    ("delete-constraint", {"ID": "home"}, "!rsc_location[@id='home']"),
    ("colocate", {"RESOURCE": "web", "PRIMARY": "dbs", "role": "Promoted ", "suffix": ":Promoted"},
     "rsc_colocation[@rsc='web'][@with-rsc='dbs'][@with-rsc-role]"),
    ("order-after-promotion", {"RESOURCE": "web", "CLONE": "dbs"}, "rsc_order[@first='dbs'][@first-action='promote'][@then='web']"),
    ("one-way-order", {"ID": "back", "KIND": "Optional", "FIRST": "vip", "FIRST_ACTION": "start", "THEN": "web", "THEN_ACTION": "stop"},
     "rsc_order[@id='back'][@symmetrical='false']"),
    ("grant-ticket", {"TICKET": "site"}, "ticket_state[@id='site'][@granted='true']"),
    ("activate-ticket", {"TICKET": "site"}, "ticket_state[@id='site'][@standby='false']"),
]


def cib_has(path: str, is_there: bool) -> dict:
    return shell(f'cibadmin --query --xpath "//{path}" > /dev/null', exit=0 if is_there else 105)


@needs_tools
@TOOLS
def test_each_change_takes_effect_and_the_cluster_keeps_running(program, tmp_path, tool):
    devices = boards() + device("spare", "fence_ipmilan") + RESOURCES
    keys = with_pacemaker(tmp_path, "two_node: 1", cib({"stonith-enabled": "false"}, devices).replace("<constraints/>", CONSTRAINTS))
    steps = [START]
    for name, values, effect in CHANGES:
        path, adds = effect.lstrip("!"), not effect.startswith("!")
        commands = [f"EDITOR='sed -i s/timeout=5s/timeout=18s/' script -qec '{command}' /dev/null" if " edit " in command else command
                    for command in commands_of(name, tool, **values)]
        steps += [cib_has(path, not adds), *map(shell, commands), cib_has(path, adds)]
    steps.append(shell("for r in vip web db; do crm_resource --locate -r $r | grep running || exit 1; done", members={"1": [1, 2]}))
    passes(run(program, tmp_path, steps, **keys))


# ---- recovery ----

@needs_tools
def test_the_last_node_takes_over(program, tmp_path):
    """No device can fence its peer."""
    keys = with_pacemaker(tmp_path, "", cib({}, device("bmc", "fence_ipmilan", pcmk_host_list="nobody")))
    passes(run(program, tmp_path, [
        START, {"crash": 2}, {"wait": "30s", "expect": {"quorate": {"1": False}, "resources": {"vip": []}}},
        *follow("expected-votes", VOTES="1"), {"wait": "30s", "expect": {"quorate": {"1": True}, "resources": {"vip": []}}},
        *follow("confirm-fencing", NODE="south"), {"wait": "30s", "expect": {"resources": {"vip": [1]}}},
        *follow("remove-node", NODE="south"), cib_has("node[@uname='south']", False)], **keys))


@needs_tools
@TOOLS
def test_a_node_stops_waiting_for_the_other(program, tmp_path, tool):
    keys = with_pacemaker(tmp_path, "two_node: 1", cib({"stonith-enabled": "false"}))
    command, = commands_of("end-wait", tool)
    passes(run(program, tmp_path, [{"start": 1}, {"wait": "1m", "expect": {"quorate": {"1": False}}},
                                   shell(f"{command} --force" if tool == "command" else command),  # pcs asks otherwise
                                   {"wait": "30s", "expect": {"quorate": {"1": True}, "resources": {"vip": [1]}}}], **keys))


@needs_tools
def test_a_failure_is_cleaned_up_and_a_device_tested(program, tmp_path):
    keys = with_pacemaker(tmp_path, "two_node: 1", cib({}, boards()))
    fenced = "stonith_admin --history '*' | grep south"
    passes(run(program, tmp_path, [
        START, shell("for n in north south; do attrd_updater -N $n -n 'fail-count-vip#start_0' -U INFINITY; done"),
        {"wait": "30s", "expect": {"resources": {"vip": []}}},
        *follow("clean-up", RESOURCE="vip"), {"wait": "30s"}, shell("crm_resource --locate -r vip | grep 'is running'"),
        *follow("test-fencing", NODE="south"), {"wait": "1m"}, shell(fenced),
        *follow("clear-fence-history"), shell(fenced, exit=1)], **keys))


@needs_tools
def test_the_queries_work_and_change_nothing(program, tmp_path):
    """Those of corosync and Pacemaker that need neither knet nor a quorum device."""
    header = Path(ROOT, "sim/advice/advice_table.h").read_text(encoding="utf-8")
    queries = re.findall(r'#define QUERY_\w+ "((?:corosync-quorumtool|cibadmin|crm|pcs|stonith_admin)[^"]*)"', header)
    assert len(queries) >= 14
    version = "cibadmin --query | head -1"
    steps = [shell("cd /tmp && " + query.replace("NODE", "south").replace("FILE", "cib.xml") + " > /dev/null") for query in queries]
    passes(run(program, tmp_path, [START, shell(f"{version} > /tmp/before"), *steps, shell(f"{version} | cmp - /tmp/before")],
               **with_pacemaker(tmp_path, "two_node: 1", cib({}, boards()))))


# ---- the token ----

@needs_tools
@pytest.mark.parametrize("reloads, status", [(1, 1), (2, 0)])
def test_a_lower_token_needs_the_second_reload(program, tmp_path, reloads, status):
    """The step reload changes the files and runs the first reload."""
    first, second = follow("lower-token")
    assert first == second
    done = run(program, tmp_path, [
        {"start": "all"}, {"wait": "60s"}, {"reload": {"totem": {"token": "3s"}}}, *[second] * (reloads - 1), {"wait": "60s"},
        {"link": {"between": [[1, 2], [3]], "number": 0, "up": False}},
        {"wait": "60s", "expect": {"always": {"members": {"1": [1, 2, 3]}}}}],
        "--real", cluster={"nodes": 3, "links": 2}, totem={"transport": "knet", "token": "30s"})
    assert done.returncode == status and ("members" in done.stdout + done.stderr) == bool(status), done.stdout + done.stderr


# ---- sbd ----

# In the place of systemd. sbd runs only if the devices that it would use are not the host's.
SERVICES = """test ! -w /proc/sysrq-trigger && test -f /dev/watchdog && test ! -c /dev/watchdog || exit 1
export SBD_WATCHDOG_TIMEOUT=$(cat /var/lib/sbd-timeout 2> /dev/null || echo 5) SBD_MOVE_TO_ROOT_CGROUP=no SBD_SYNC_RESOURCE_STARTUP=no
mkdir -p /run/crm /var/log/pacemaker /var/lib/pacemaker/cib /var/lib/pacemaker/cores /var/lib/pacemaker/pengine
chown -R hacluster:haclient /run/crm /var/log/pacemaker /var/lib/pacemaker
/usr/sbin/sbd -R -p /run/sbd.pid watch && /usr/sbin/pacemakerd
sleep 10000"""
VALUES = {"SECONDS": "35", "TWICE_THAT": "70", "THRICE_THAT": "105"}
ADD_DEVICE = {"reload": {"quorum": {"device": {"model": "net", "votes": 1}}}}
PACEMAKER_RUNS = "crm_mon -1 | grep 'Online: . north south'"
# pcs and crmsh stop and start the cluster through systemd, so the nodes are switched off and on instead.
RESTART_WITH_TIMEOUT = [*(shell(f"echo {VALUES['SECONDS']} > /var/lib/sbd-timeout", node) for node in (1, 2)),
                        {"wait": "5s"}, {"crash": "all"}, START, {"wait": "1m"}]


def with_sbd(program: str, directory: Path, steps: list[dict]):
    if not shutil.which("sbd", path="/usr/sbin"):
        missing("sbd", "sbd")
    (directory / "corosync.conf").write_text(conf(""))
    return run(program, directory, [START, {"wait": "1m"}, *follow("sbd-wait", "crmsh", SECONDS="10"), {"wait": "10s"}, shell(PACEMAKER_RUNS), *steps],
               "--real", "-v", cluster={"corosync_conf": "corosync.conf"},
               programs={f"services{node}": {"node": node, "run": SERVICES, "boot": True} for node in (1, 2)})


def reset_nodes(done) -> list[str]:
    passes(done)
    return [name for name in ("north", "south") if f"node {name} is fenced" in done.stdout]


@needs_tools
def test_a_device_is_added_safely_after_the_watchdog_timeout_is_raised(program, tmp_path):
    wait_longer, stop, start = follow("sbd-timeout", "crmsh", **VALUES)
    assert "stop" in stop["run"]["command"] and "start" in start["run"]["command"]
    assert reset_nodes(with_sbd(program, tmp_path, [wait_longer, *RESTART_WITH_TIMEOUT, ADD_DEVICE, {"wait": "2m"}, shell(PACEMAKER_RUNS)])) == []


@needs_tools
def test_a_device_that_is_added_first_resets_all_nodes(program, tmp_path):
    assert reset_nodes(with_sbd(program, tmp_path, [ADD_DEVICE, {"wait": "15s", "settle": False}])) == ["north", "south"]


@needs_tools
def test_pacemaker_exits_if_the_watchdog_timeout_is_raised_first(program, tmp_path):
    """It also ends corosync, which fails the run."""
    done = with_sbd(program, tmp_path, RESTART_WITH_TIMEOUT)
    assert done.returncode == 1 and all(f"node {name} has aborted" in done.stdout for name in ("north", "south")), done.stdout


def test_a_row_is_marked_as_tested_only_if_it_is_followed_here():
    followed = {name for name, _, _ in CHANGES} | {
        "expected-votes", "confirm-fencing", "remove-node", "end-wait", "clean-up", "test-fencing", "clear-fence-history", "lower-token",
        "sbd-wait", "sbd-timeout"}
    assert {name for name, row in advice_rows().items() if row["tested"]} == followed
