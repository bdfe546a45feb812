"""No report prints a command or a procedure that changes a cluster, and each recommends only what it has simulated."""

import html
import json
import re
from pathlib import Path

import pytest

from harness.conform.cibs import corosync_conf
from harness.support import ROOT, need, votesim
from harness.tests.pacemaker.fencing_inputs import DEVICE, conf
from .commands import READ_ONLY, changing
from .test_page import section, words
from .test_proxmox import explore, explore_json, pve

INPUTS = Path(ROOT, "harness/tests/reports/inputs")
CAUTION = "so follow the vendor's procedure."
DAEMON_MESSAGE = re.compile(r"(logs|would log on node \d+):(\s|<[^>]*>)*?<pre>.*?</pre>", re.S)
RECORDED = "/(device|knet|tie|two)/"  # the files of the other recordings are plain majorities
QUOTED_LINE = re.compile(r"^ *\S+:\d+: .*", re.M)


def files(pattern):
    return sorted(str(path.relative_to(ROOT)) for top in ("harness", "scenarios") for path in Path(ROOT, top).rglob(pattern))


def strings(value, key=""):
    """Those of a JSON value, each with its key, but for the lines of logs."""
    if isinstance(value, dict):
        return [pair for name, inner in value.items() if name not in ("evidence", "quotes") for pair in strings(inner, name)]
    if isinstance(value, list):
        return [pair for inner in value for pair in strings(inner, key)]
    return [(key, value)] if isinstance(value, str) else []


def assert_safe(program, tmp_path, *arguments, formats=("text", "json")):
    """Runs one report as text, HTML and JSON."""
    page = ("--report", tmp_path)
    outputs = {form: votesim(program, *arguments, *(page if form == formats[0] else ()), *["--format", "json"] * (form == "json"), cwd=ROOT, timeout=600)
               for form in formats}
    web, = (re.sub(r"<(script|style)\b.*?</\1>", "", path.read_text(), flags=re.S) for path in tmp_path.glob("*.html"))
    blocks = [html.unescape(re.sub("<.*?>", "", block)) for block in re.findall(r"<pre>(.*?)</pre>", DAEMON_MESSAGE.sub("", web), re.S)]
    texts = [html.unescape(re.sub("<.*?>", " ", re.sub(r"<pre>.*?</pre>", "", web, flags=re.S), flags=re.S))]
    if "text" in outputs:
        texts.append(QUOTED_LINE.sub("", outputs["text"].stdout))
    for text in texts:
        is_recommending = bool(re.search(r"Recommended change|With token: \d+ \(now|Only if it was the network|\(simulated\) -? ?With a second|"
                                         r"ith a (second link|quorum device) \(.*(cluster continues|keeps quorum)", words(text)))
        assert changing(text) == [] and "What to do" not in text and words(text).count(CAUTION) == is_recommending, text
    assert [block for block in blocks if not QUOTED_LINE.match(block) and not READ_ONLY.match(block)] == []
    pairs = strings(json.loads(outputs["json"].stdout))
    assert [found for _, text in pairs for found in changing(text)] == []
    assert [text for key, text in pairs if key in ("command", "commands", "crmsh", "pcs", "repair") and not READ_ONLY.match(text)] == []


@pytest.mark.parametrize("text", ["Run pcs quorum\n  unblock.", "stonith_admin --history '*' --cleanup", "sbd -d DISK -1 35 create", "corosync-quorumtool -e 1",
                                  "pvecm expected 1", "It is old. Copy the file.", "First restart corosync", "run `something new`",
                                  "systemctl restart corosync"])
def test_a_command_or_procedure_is_found(text):
    assert changing(text) != []


# ---- the three reports ----

@pytest.mark.needs("time")
@pytest.mark.parametrize("software", ["pacemaker", "proxmox"])
@pytest.mark.parametrize("path", [pytest.param(path, marks=[pytest.mark.full("more recordings")] * ("/logs/" in path and not re.search(RECORDED, path)))
                                  for path in files("*.conf")])
def test_the_report_on_a_cluster(program, tmp_path, path, software):
    assert_safe(program, tmp_path, "explore", path, "--for", software, "--depth", "2")


@pytest.mark.parametrize("path", sorted({str(Path(path).parent) if "harness/tests/data/logs" in path else path for path in files("*.log")}))
def test_the_diagnosis(program, tmp_path, path):
    assert_safe(program, tmp_path, "diagnose", path)


@pytest.mark.parametrize("path", [pytest.param(path, marks=pytest.mark.needs("Pacemaker") if path == "scenarios/services/cib.xml" else
                                               pytest.mark.full("Pacemaker")) for path in files("*.xml")])
def test_the_report_on_resources(program, tmp_path, path):
    """Its HTML has the same document as its text, so one run is enough."""
    need("crm_verify", "pacemaker-cli-utils")
    names = re.findall(r'<node [^>]*uname="(.*?)"', Path(ROOT, path).read_text(encoding="utf-8"))
    if len(names) < 2:
        names = ["alfa", "bravo"]
    (tmp_path / "c.conf").write_text(corosync_conf(names, {"two_node": 1} if len(names) == 2 else {}))
    assert_safe(program, tmp_path, "explore", tmp_path / "c.conf", "--cib", path, "--depth", "1", "--seeds", "1", formats=("json",))


# Run in the simulation to set a temporary state, or on votesim's own host; or markup that votesim reads.
NOT_FOR_THE_CLUSTER = {"setting_notes.c": ("crm_attribute", "crm_resource", "crm_config"), "status_notes.c": ("attrd_updater", "crm_resource"),
                       "crmsh_text.c": ("apt-get",), "xml.c": ("apt-get",), "conf_paste.c": ("`",),
                       "outage_sequences.c": ("crm_attribute", "crm_standby", "attrd_updater")}


@pytest.mark.parametrize("module", ["conf", "cib", "admin/outage", "admin/survey", "admin/cluster_report", "admin/services_report", "admin/diagnose"])
def test_sentences_that_no_file_of_the_project_triggers(module):
    paths = [path for path in Path(ROOT, "sim", module).glob("*.[ch]") if not re.match(r"fake_|fuzz_|.*_test\.c", path.name)]
    found = []
    for path in paths + [Path(ROOT, "sim/admin/logs/statement_table.h")] * (module == "admin/diagnose"):
        tokens = re.findall(r"""/\*.*?\*/|'(?:[^'\\]|\\.)'|((?:"(?:[^"\\\n]|\\.)*"[\s\\]*)+)""", path.read_text(encoding="utf-8"), re.S)
        literals = ("".join(re.findall(r'"((?:[^"\\]|\\.)*)"', token)) for token in tokens)
        found += [(path.name, text) for literal in literals for text in changing(literal) if not text.startswith(NOT_FOR_THE_CLUSTER.get(path.name, ()))]
    assert paths and found == []


# ---- recommendations ----

def report_on(program, name, *options):
    return votesim(program, "explore", name, *options, cwd=INPUTS).stdout


def test_a_recommendation_is_a_setting_and_its_effect(program):
    text = report_on(program, "tie-breaker.conf", "--for", "pacemaker")
    assert "loses quorum if node n1 fails" in section(text, "Summary")
    assert words(section(text, "Recommended change")).startswith(
        "Remove auto_tie_breaker: 1 (line 22). Add a quorum device (model: net, votes: 1, algorithm: ffsplit) with qnetd outside the cluster. "
        "simulated effect before after node failures tolerated none any 1 of 2 while qnetd is down - none split brain none found none found "
        "sbd is not simulated: without a disk, it resets all nodes unless its watchdog timeout (default 5 s) exceeds the device's sync_timeout")


@pytest.mark.parametrize("option", ["last_man_standing", "allow_downscale", "auto_tie_breaker", "two_node"])
def test_a_device_is_recommended_only_in_place_of_what_it_excludes(program, tmp_path, option):
    rows = explore_json(program, tmp_path, conf(f"{option}: 1"))["guide"]
    with_device, = (row["text"] for row in rows if "Add a quorum device" in row["text"])
    assert with_device.startswith(f"Remove {option}: 1") and [row["id"] for row in rows].count("caution") == 1


def recommendations(program, directory, text):
    """Each change, and its table as {label: (before, after)}."""
    guide = explore_json(program, directory, text, "--depth", "2")["guide"]
    rows = [row["text"].partition(" Simulated effect on ") for row in guide if row["id"] == "recommendation"]
    return [(change, {label.strip(): (before, after) for label, before, after in re.findall(r"([^;]*?): (.*?) before, (.*?) after", effects)})
            for change, _, effects in rows]


def weighted(text, *votes):
    for node, count in enumerate(votes, 1):
        text = text.replace(f"nodeid: {node}\n", f"nodeid: {node}\nquorum_votes: {count}\n")
    return text


@pytest.mark.parametrize("text, first", [
    # Removing two_node alone would add a warning about the weights.
    (weighted(conf("two_node: 1\nwait_for_all: 0"), 1, 3), r"Remove two_node: 1 .* Set quorum_votes: 1 for each node\. Add a quorum device .*"),
    (conf("two_node: 1\nwait_for_all: 0"), r"Remove two_node: 1 .* Add a quorum device .*"),
    (conf("auto_tie_breaker: 1", (1, 2, 3, 4)), r"Remove auto_tie_breaker: 1 \(line \d+\)\."),
    (pve(3, "  token: 30000\n", "  two_node: 1\n"), r"Remove two_node: 1 \(line \d+\)\."),
], ids=["weighted", "equal", "tie breaker", "watchdog too"])
def test_the_smallest_cure_of_a_split_brain_comes_first_and_each_table_improves(program, tmp_path, text, first):
    (change, table), *others = recommendations(program, tmp_path, text)
    assert re.fullmatch(first, change) and table["split brain"] == ("possible", "none found")
    for _, table in others:
        times = [float(time.split()[2]) for time in table.get("failover time after a crash", ["up to 0"] * 2)]
        assert {("possible", "none found"), ("possible", "no")} & set(table.values()) or times[1] < times[0], table


@pytest.mark.parametrize("software", ["pacemaker", "proxmox"])
def test_fencing_is_the_usual_answer_for_two_nodes_with_pacemaker(program, tmp_path, software):
    advice = words(section(explore(program, tmp_path, conf("two_node: 1"), "--for", software).stdout, "Recommended change"))
    assert advice.startswith("For two nodes with Pacemaker, the usual answer is fencing with a delay; --cib checks it.") == (software == "pacemaker")


@pytest.mark.parametrize("name", ["one-listed.conf", "proxmox-never-quorate.conf"])
def test_a_short_nodelist_gets_a_question(program, name):
    text = words(report_on(program, name))
    assert "Are nodes missing from the nodelist" in text and "Remove" not in text and ("/etc/pve is read-only" in text) == ("proxmox" in name)


@pytest.mark.parametrize("text", [conf("", (1, 2, 3)), conf(DEVICE % ""), conf("expected_votes: 3"), conf("expected_votes: 5", (1, 2, 3, 4))],
                         ids=["three nodes", "a device", "one of three is not listed", "one of five is not listed"])
def test_a_sound_or_doubtful_file_gets_no_recommendation(program, tmp_path, text):
    report = words(explore(program, tmp_path, text, "--for", "pacemaker", "--depth", "2").stdout)
    assert "Summary" in report and not re.search("Recommended|Caution|two_node", report)


def test_a_recommendation_adds_no_warning(program, tmp_path):
    report = explore(program, tmp_path, conf("wait_for_all: 1\nlast_man_standing: 1", (1, 2, 3))).stdout
    change = words(section(report, "Recommended change"))
    assert "wait_for_all: 1" in change and "last_man_standing: 1" in change


def test_a_change_that_was_not_searched_is_not_recommended(program, tmp_path):
    assert "Recommended" not in explore(program, tmp_path, conf("two_node: 1"), "--states", "2").stdout


def test_a_key_that_is_given_twice_is_not_half_removed(program, tmp_path):
    assert "Recommended" not in explore(program, tmp_path, conf("two_node: 1\ntwo_node: 1", (1, 2, 3))).stdout


def test_the_keys_of_procedures_stay_empty(program, tmp_path):
    report = explore_json(program, tmp_path, pve(3, "  token: 25000\n"), "--depth", "1")
    assert [warning["procedure"] for warning in report["warnings"]] == [None] and {len(row["procedures"]) for row in report["guide"]} == {0}


@pytest.mark.parametrize("before, after, warns", [("", DEVICE % "", True), (DEVICE % "", DEVICE % "sync_timeout: 60000\n", True), (DEVICE % "", "", False)])
def test_a_comparison_warns_of_a_longer_sync_timeout(program, tmp_path, before, after, warns):
    (tmp_path / "new.conf").write_text(conf(after))
    text = words(explore(program, tmp_path, conf(before), "--compare", "new.conf", "--depth", "1").stdout)
    assert ("RESETS ALL NODES unless its watchdog timeout" in text) == warns and changing(text) == []


def test_the_timeout_of_sbd_is_set_against_that_of_the_device(program, tmp_path):
    assert "sync_timeout, which is 45 s" in words(explore(program, tmp_path, conf(DEVICE % "sync_timeout: 45000\n"), "--for", "pacemaker").stdout)


def test_a_device_that_was_removed_is_not_restored(program):
    text = words(votesim(program, "run", "device-removed.yaml", cwd=INPUTS).stdout)
    assert "corosync-qdevice is still running" in text and "model: net" not in text
