"""Advice is safe to follow in the order in which it is printed, and every command comes from the table in sim/advice."""

import re
from pathlib import Path

import pytest

from harness.support import ROOT, votesim
from harness.tests.pacemaker.advice_rows import advice_rows
from harness.tests.pacemaker.fencing_inputs import DEVICE, conf
from .test_page import words
from .test_proxmox import QDEVICE, explore, explore_json, pve

# ---- the table is the only source ----

MODULES = ("conf", "cib", "search/outage", "search/survey", "report/cluster", "report/services", "record", "command")
COMMAND = re.compile(r"""(?<![\w/.-])(?<!-u\ )(?:
    pcs\ (?:cluster|constraint|node|property|qdevice|quorum|resource|stonith)\ [\w%]
  | crm\ (?:cluster|configure|corosync|node|ra|resource)\ [\w%]
  | pvecm\ (?:add|delnode|expected|qdevice|status) | pvesm\ (?:list|status) | ha-manager\ (?:config|crm-command|set|status)
  | (?:crm_[a-z]+|cibadmin|stonith_admin|attrd_updater|corosync|corosync-[a-z-]+|sbd|ethtool|ping|ss|uname)\ --?[a-zA-Z0-9]
  | sbd\ (?:query|test)- | systemctl\ [a-z] | drbdadm\ [a-z] | apt\ install | tcpdump\ | ip\ (?:-s|link|address)
)""", re.X)
# What looks like a command, but is not recommended: the file, and the start of the match.
NO_ADVICE = {
    "sim/cib/setting_notes.c": ("crm_attribute", "crm_config", "crm_resource"),  # run in the simulation, to set a temporary state
    "sim/cib/status_notes.c": ("attrd_updater", "crm_resource"),
    "sim/command/check_conf.c": ("corosync -t",),  # which misses some errors
    "sim/record/diagnose/claim_table.h": ("pvecm delnode", "corosync-cfgtool -k", "pcs stonith f", "crm_resource --b"),  # named as causes
}


def commands_in(source: str) -> list[str]:
    tokens = re.findall(r"""/\*.*?\*/|'(?:[^'\\]|\\.)'|((?:"(?:[^"\\\n]|\\.)*"[\s\\]*)+)""", source, re.S)
    literals = ("".join(re.findall(r'"((?:[^"\\]|\\.)*)"', token)) for token in tokens)
    return [match.group() for literal in literals for match in COMMAND.finditer(literal)]


def test_a_command_is_found_even_if_its_literal_is_split():
    assert commands_in('/* pcs cluster stop */ f(\'"\', "Run pcs quorum "\n\t"unblock.", "pvecm expected %u");') == ["pcs quorum u", "pvecm expected"]


@pytest.mark.parametrize("module", MODULES)
def test_no_other_file_spells_out_a_command(module):
    paths = [path for path in Path(ROOT, "sim", module).rglob("*.[ch]") if not re.match(r"fake_|fuzz_|.*_test\.c", path.name)]
    found = [(name, command) for path in paths for name in [str(path.relative_to(ROOT))] for command in commands_in(path.read_text(encoding="utf-8"))
             if not any(command.startswith(start) or start.startswith(command) for start in NO_ADVICE.get(name, ()))]
    assert paths and found == []


# ---- Pacemaker and sbd ----

def row_of(report: dict, name: str) -> dict:
    return next(row for row in report["guide"] if row["id"] == name)


def assert_in_order(text: str, *parts: str) -> None:
    assert re.search(".*".join(map(re.escape, parts)), words(text), re.S), text


@pytest.mark.parametrize("quorum", ["two_node: 1", "", "auto_tie_breaker: 1"])
def test_the_watchdog_timeout_is_raised_before_a_device_is_added(program, tmp_path, quorum):
    text = explore(program, tmp_path, conf(quorum), "--for", "pacemaker").stdout
    assert_in_order(text, "stonith-watchdog-timeout=70", "pcs cluster stop --all", "SBD_WATCHDOG_TIMEOUT=35", "pcs cluster start --all",
                    "RESETS ALL NODES", "pcs quorum device add", "(Not tested.)")


def test_sbd_is_given_more_time_than_the_sync_timeout_with_and_without_disks(program, tmp_path):
    row = row_of(explore_json(program, tmp_path, conf(DEVICE % "sync_timeout: 45000\n"), "--for", "pacemaker"), "watchdog")
    assert [(procedure["id"], procedure["tested"]) for procedure in row["procedures"]] == [("sbd-timeout", True), ("sbd-disk-timeout", False)]
    assert row["commands"] == ["pcs property set stonith-watchdog-timeout=100 stonith-timeout=150", "pcs cluster stop --all", "pcs cluster start --all",
                               "pcs property set stonith-timeout=150", "pcs cluster stop --all", "sbd -d DISK -1 50 -4 100 create",
                               "pcs cluster start --all"]


@pytest.mark.parametrize("quorum", ["two_node: 1", ""])
def test_a_device_is_not_suggested_without_its_precondition(program, tmp_path, quorum):
    assert advice_rows()["add-device"]["precondition"] in words(explore(program, tmp_path, conf(quorum), "--for", "none").stdout)


@pytest.mark.parametrize("before, after, warns", [("", DEVICE % "", True), (DEVICE % "", DEVICE % "sync_timeout: 60000\n", True), (DEVICE % "", "", False)])
def test_a_comparison_warns_of_a_longer_sync_timeout(program, tmp_path, before, after, warns):
    (tmp_path / "new.conf").write_text(conf(after))
    text = words(explore(program, tmp_path, conf(before), "--compare", "new.conf", "--depth", "1").stdout)
    assert ("Before a change from A to B: If sbd runs" in text) == warns


@pytest.mark.parametrize("software", ["pacemaker", "proxmox"])
def test_each_precondition_is_printed_before_its_commands(program, tmp_path, software):
    report = explore_json(program, tmp_path, conf(""), "--for", software)
    procedures = [procedure for row in report["guide"] for procedure in row["procedures"]]
    assert len(procedures) >= 4
    assert_in_order(explore(program, tmp_path, conf(""), "--for", software).stdout,
                    *(part for procedure in procedures
                      for part in (procedure["precondition"], *(step["command"] or "" for step in procedure["steps"]),
                                   "" if procedure["tested"] else "Not tested.")))


# ---- Proxmox VE ----

DISARM, ARM = "ha-manager crm-command disarm-ha freeze", "ha-manager crm-command arm-ha"


@pytest.mark.parametrize("text, commands", [
    (pve(2, quorum=QDEVICE), ["pvecm qdevice remove", DISARM, "pvecm expected 1", "pvecm delnode NAME", ARM]),
    (pve(2), [DISARM, "pvecm expected 1", "pvecm delnode NAME", ARM]),
    (pve(3).replace("quorum_votes: 1", "quorum_votes: 3", 1), [DISARM, "pvecm expected VOTES", "pvecm delnode NAME", ARM]),
    (pve(3), ["pvecm delnode NAME"]),
    (pve(4, quorum=QDEVICE), ["pvecm qdevice remove", "pvecm delnode NAME"]),
], ids=["2+device", "2", "uneven", "3", "4+device"])
def test_a_node_is_off_and_the_rest_quorate_before_it_is_deleted(program, tmp_path, text, commands):
    row = row_of(explore_json(program, tmp_path, text, "--depth", "1"), "remove")
    assert row["commands"] == commands
    assert_in_order(" ".join(f"{step['text']} {step['command']}" for step in row["procedures"][-1]["steps"]), "off for good", "pvecm delnode")


@pytest.mark.parametrize("token, verdict", [(21000, None), (22500, "CAN RESET"), (25000, "CAN RESET"), (28000, "RESETS")])
def test_the_ha_watchdog_can_expire_after_50_seconds(program, tmp_path, token, verdict):
    found = re.search("ONE CRASH (.*?) ALL NODES", words(explore(program, tmp_path, pve(3, f"  token: {token}\n"), "--depth", "1").stdout))
    assert (found and found[1]) == verdict


def test_advice_to_lower_the_token_has_a_second_reload(program, tmp_path):
    warning, = explore_json(program, tmp_path, pve(3, "  token: 25000\n"), "--depth", "1")["warnings"]
    assert [step["command"] for step in warning["procedure"]["steps"]] == [None, "corosync-cfgtool -R"]  # Proxmox VE runs the first
    assert_in_order(explore(program, tmp_path, pve(3, "  token: 25000\n"), "--depth", "1").stdout, "Lower token", "corosync-cfgtool -R", "On Proxmox VE")


def test_a_comparison_of_tokens_asks_for_two_reloads(program, tmp_path):
    (tmp_path / "new.conf").write_text(conf(""))
    text = explore(program, tmp_path, conf("").replace("version: 2", "version: 2\ntoken: 30000"), "--compare", "new.conf").stdout
    assert text.count("corosync-cfgtool -R") == 2


# ---- knet's shortest ping timeout ----

@pytest.mark.parametrize("totem, starts_with", [
    ("interface {\nknet_ping_interval: 50\nknet_ping_timeout: 199\n}", "3.1.7"),
    ("interface {\nknet_ping_interval: 50\nknet_ping_timeout: 200\n}", "3.1.7 to 3.1.10"),
    ("interface {\nknet_pong_count: 16\n}", "3.1.7"),
    ("interface {\nknet_pong_count: 15\n}", "3.1.7 to 3.1.10"),
    ("token: 390", "3.1.7"),
    ("token: 390\ntransport: udpu", "3.1.7 to 3.1.10"),
])
def test_newer_versions_do_not_start_with_a_short_ping_timeout(program, tmp_path, totem, starts_with):
    text = conf("two_node: 1").replace("version: 2", f"version: 2\n{totem}")
    assert explore_json(program, tmp_path, text, "--depth", "1")["starts_with"] == starts_with
    assert ("knet 1.27" in words(explore(program, tmp_path, text, "--depth", "1").stdout)) == (starts_with == "3.1.7")
    assert votesim(program, "check", "--corosync", "3.1.10", "corosync.conf", cwd=tmp_path).returncode == (2 if starts_with == "3.1.7" else 0)
