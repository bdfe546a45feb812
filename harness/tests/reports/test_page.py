"""`votesim explore corosync.conf`: the page for administrators, its comparison and its JSON.

Each configuration is explored with nothing given but itself. What the page says is compared with what the manual says
of these clusters and with the rules of majority; what it calls a breach is run as a scenario, which must show the same.
"""

import functools
import itertools
import json
import pathlib
import re
import resource
import signal
import subprocess

import jsonschema
import pytest

from harness.tests.schemas import strict
from harness.support import BUILD, votesim

pytestmark = pytest.mark.needs("time")

COLUMNS = 80


def conf(nodes, names: bool = False, device: bool = False, net=None, device_votes="1", **quorum) -> str:
    """A corosync.conf: nodes is a number, or a list of votes; net: more keys of the quorum device's server."""
    votes = [1] * nodes if isinstance(nodes, int) else nodes
    lines = ["totem {", "    version: 2", "    cluster_name: c", "}", "nodelist {"]
    for i, vote in enumerate(votes, 1):
        lines += ["    node {", f"        ring0_addr: 10.0.0.{i}", f"        nodeid: {i}"]
        lines += [f"        name: host-{i}"] * names + [f"        quorum_votes: {vote}"] * (vote != 1) + ["    }"]
    lines += ["}", "quorum {", "    provider: corosync_votequorum"] + [f"    {key}: {value}" for key, value in quorum.items()]
    if device:
        keys = {"host": "10.0.0.99", "algorithm": "ffsplit", **(net or {})}
        lines += ["    device {", "        model: net"] + [f"        votes: {device_votes}"] * bool(device_votes) + ["        net {"]
        lines += [f"            {key}: {value}" for key, value in keys.items()] + ["        }", "    }"]
    return "\n".join(lines + ["}", ""])


CONFS = {
    "one": conf(1),
    "two": conf(2, names=True, two_node=1),
    "two-no-wait": conf(2, two_node=1, wait_for_all=0),
    "two-device": conf(2, device=True),
    "three": conf(3, names=True),
    "three-two-node": conf(3, two_node=1),
    "votes": conf([3, 1, 1, 1]),
    "three-downscale": conf(3, allow_downscale=1),
    "four-wait": conf(4, wait_for_all=1),
    "four-ties": conf(4, auto_tie_breaker=1),
    "five": conf(5),
    "five-last": conf(5, last_man_standing=1, wait_for_all=1),
    "four-last-alone": conf(4, last_man_standing=1),
    "five-downscale": conf(5, allow_downscale=1),
    "six": conf(6),
    "seven": conf(7, auto_tie_breaker=1, wait_for_all=1),
    "sixteen": conf(16),
    "thirty-two": conf(32, last_man_standing=1, wait_for_all=1),
}
LARGE = {"five-last", "five-downscale", "seven", "sixteen", "thirty-two"}
DEFECTS = {"four-wait", "four-ties", "five-last", "four-last-alone", "seven", "thirty-two"}


# How deep the gate searches where the default takes seconds. `make test-all` checks that the default finds the same.
DEPTHS = {"votes": 3, "four-wait": 3, "four-ties": 4, "five": 1, "four-last-alone": 4, "six": 1, "sixteen": 1}
SHALLOW = ("--depth", "1")


def depth_of(name: str) -> list[str]:
    return ["--depth", str(DEPTHS[name])] if name in DEPTHS else []


def by_tier(names) -> list:
    """The searches of the largest clusters take seconds each. The gate has the page of sixteen nodes."""
    return [pytest.param(name, marks=[pytest.mark.full("a long search")] * (name in LARGE - {"sixteen"})) for name in names]


def line_of(name: str, key: str) -> str:
    """" (line 17)": as the page has it behind a setting."""
    return next(f" (line {number})" for number, line in enumerate(CONFS[name].splitlines(), 1) if line.strip().startswith(f"{key}:"))


@pytest.fixture(scope="module")
def desk(tmp_path_factory):
    folder = tmp_path_factory.mktemp("page")
    for name, text in CONFS.items():
        (folder / f"{name}.conf").write_text(text)
    return folder


def explored_whole(program: str, desk: pathlib.Path, name: str) -> subprocess.CompletedProcess:
    """Every way is told, and has a scenario in the folder NAME where that is one for a breach."""
    return votesim(program, "explore", f"{name}.conf", "--examples", "0", "--output", name, *depth_of(name), cwd=desk, timeout=300)


@pytest.fixture(scope="module")
def pages(program, desk):
    """What explore says of each configuration, made when it is first asked for."""
    return functools.cache(lambda name: explored_whole(program, desk, name))


@pytest.fixture(scope="module")
def told(program, desk):
    made = {}

    def page(name: str) -> dict:
        if name not in made:
            made[name] = json.loads(votesim(program, "explore", f"{name}.conf", "--format", "json", *depth_of(name), cwd=desk, timeout=300).stdout)
        return made[name]
    return page


def words(text: str) -> str:
    """Without the ends of lines."""
    return " ".join(text.split())


def section(text: str, heading: str) -> str:
    return re.search(rf"^{heading}.*?\n(.*?)(?=^\S|\Z)", text, re.M | re.S).group(1)


@pytest.mark.parametrize("name", by_tier(CONFS))
def test_every_configuration_gets_a_page(pages, name):
    page = pages(name)
    assert page.stderr == ""
    assert page.returncode == (1 if name in DEFECTS else 0), page.stdout
    assert page.stdout.startswith(f"Failure analysis of {name}.conf\n")
    for heading in ["Summary", "Configuration", "Failure tolerance", "Failure sequences that lose quorum", "Split brain", "Scope of the analysis"]:
        assert re.search(rf"^{heading}", page.stdout, re.M)
    assert "\033" not in page.stdout
    assert [line for line in page.stdout.splitlines() if len(line) > COLUMNS] == []
    assert ("DEFECT in corosync" in page.stdout) == (name in DEFECTS)


@pytest.mark.release("the release build")
@pytest.mark.builds("build-release")
@pytest.mark.parametrize("name", ["two", "five", "thirty-two", "two-device"])
def test_the_default_search_ends_with_a_page(tmp_path, name):
    """`make bench BENCH=cluster_reports` measures how long it takes."""
    (tmp_path / f"{name}.conf").write_text(CONFS[name])
    assert "Summary" in votesim(f"{BUILD}/release/votesim", "explore", f"{name}.conf", cwd=tmp_path, timeout=300).stdout


@pytest.mark.full("a long search")
@pytest.mark.parametrize("name", DEPTHS)
def test_the_default_search_agrees_with_the_shallow_one(program, desk, pages, name):
    deep, shallow = votesim(program, "explore", f"{name}.conf", cwd=desk, timeout=300), pages(name)
    assert (deep.returncode, deep.stderr) == (shallow.returncode, "")
    assert in_short(deep).partition("was found")[0].partition("SPLIT")[:2] == in_short(shallow).partition("was found")[0].partition("SPLIT")[:2]
    assert in_short(deep).endswith({"six": "in any sequence of up to 2 failures and recoveries.",
                                    "sixteen": " failures and recoveries that were tested (not exhaustive)."}.get(name, ""))


def test_a_page_is_the_same_again(program, desk, pages):
    first = pages("four-last-alone").stdout
    assert explored_whole(program, desk, "four-last-alone").stdout == first


@pytest.mark.parametrize("name", [pytest.param(name, marks=[pytest.mark.full("a long search")] * (name in LARGE or "last" in name)) for name in CONFS])
def test_json_is_as_its_schema_says(told, name):
    jsonschema.validate(told(name), strict("page"))


# ---- what a majority is -------------------------------------------------------------------------------------------


@pytest.mark.parametrize("name, nodes", [("three", 3), ("five", 5), ("six", 6), pytest.param("sixteen", 16, marks=pytest.mark.full("a long search"))])
def test_a_plain_cluster_survives_what_a_majority_does(told, name, nodes):
    page, most = told(name), (nodes - 1) // 2
    for kind in ["crash_at_once", "crash_in_turn", "crash_with_time", "stop_in_turn", "stop_with_time"]:
        assert (page["survives"][kind]["whichever"], page["survives"][kind]["at_best"]) == (most, most)
    back = page["survives"]["return_after_power_loss"]
    assert back["whichever"] == back["at_best"] == nodes // 2 + 1
    assert page["survives"]["rolling_restart"] is True
    for split in page["splits"]:
        wins = split["parts"][0] > nodes // 2
        assert split["goes_on"][0] == (split["tried"] if wins else 0)
        assert split["nobody"] == (0 if wins else split["tried"])
    assert [way for way in page["ways"] if way["kind"] != "loss"] == []


def test_every_subset_of_unequal_votes(told):
    """The table for 3, 1, 1 and 1 votes is the arithmetic's over all sets of nodes."""
    votes, page = [3, 1, 1, 1], told("votes")
    kept = {count: [sum(votes) - sum(down) > 3 for down in itertools.combinations(votes, count)] for count in (1, 2, 3)}
    assert page["survives"]["crash_at_once"]["whichever"] == max([0, *(k for k in kept if all(all(kept[j]) for j in range(1, k + 1)))])
    assert page["survives"]["crash_at_once"]["at_best"] == max(k for k in kept if any(kept[k]))
    assert {way["title"] for way in page["ways"]} >= {"node 10.0.0.1 crashes", "3 nodes of 1 vote crash at once", "the network splits 3 | 3 votes"}


# ---- defects and hazards ------------------------------------------------------------------------------------------


def test_two_node_is_a_documented_hazard(pages):
    split = section(pages("two").stdout, "Split brain")
    assert "1. hazard H3: the network splits 1 | 1\n" in split
    assert "Result: node host-1 is quorate, and node host-2 is quorate\n" in split
    assert "Only fencing keeps both partitions from using the same data." in words(split)
    assert "1 host-1, 2 host-2" in pages("two").stdout


def test_wait_for_all_is_told_by_what_it_takes_to_come_back(pages):
    assert re.search(r"after a power outage +all 4 nodes\n", pages("four-wait").stdout)
    assert re.search(r"after a power outage +any 3 of the nodes\n", pages("five").stdout)


def test_last_man_standing_is_explained_and_warned_of(pages):
    page = pages("four-last-alone").stdout
    assert '"It is essential to enable WFA when using LMS in High Availability clusters."' in words(section(page, "Warnings"))
    assert re.search(r"crash a minute apart +any 2 of 4 ", page)
    assert "hazard H1: the network splits 3 | 1, then a minute passes, then the network\n     splits differently, 2 | 2\n" in section(page, "Split brain")


def test_a_quorum_device_is_asked_with_and_without_its_vote(pages, told):
    page = told("two-device")
    assert [page[key]["crash_at_once"]["whichever"] for key in ("survives_with_device", "survives")] == [1, 0]
    assert [page[key]["rolling_restart"] for key in ("survives_with_device", "survives")] == [True, False]
    assert [page[key][0]["nobody"] for key in ("splits_with_device", "splits")] == [0, 1]
    assert all(split["several"] == 0 for split in page["splits_with_device"])
    assert re.search(r"after a network split with the quorum device\n.*\n  1 \| 1 +partition of 1 with node 10.0.0.1\n", pages("two-device").stdout)
    assert "Failure sequences that lose quorum while qnetd is down\n" in pages("two-device").stdout


def test_comparing_two_node_with_a_device(program, desk):
    page = votesim(program, "explore", "two.conf", "--compare", "two-device.conf", cwd=desk).stdout
    assert "  1 | 1\n    A: SPLIT BRAIN\n    B: partition of 1 with node 10.0.0.1\n" in page
    assert re.search(r"^  needed for quorum after a power outage +all 2 +any 1$", page, re.M)


@pytest.mark.parametrize("name", by_tier(["two", "three-two-node", "four-ties", "five-last", "thirty-two"]))
def test_what_is_written_shows_what_was_told(program, desk, pages, name):
    page = pages(name)
    files = sorted((desk / name).iterdir())
    assert files
    told = re.findall(r"votesim run (\S+)\n", page.stdout)
    assert told and set(told) <= {f"{name}/{file.name}" for file in files}
    for file in files:
        rule, hazard = re.match(r"found-\d+-([\w-]+?)(?:-hazard-H(\d+))?\.yaml", file.name).groups()
        run = votesim(program, "run", str(file), timeout=60)
        assert run.returncode == 1, run.stdout
        assert (f"hazard H{hazard}" if hazard else f"rule      {rule}:") in run.stderr


def test_files_of_an_earlier_search_are_told(program, desk, tmp_path):
    """They lie among the new ones and say something else."""
    out = tmp_path / "out"
    first = votesim(program, "explore", "four-ties.conf", "--depth", "2", "--output", str(out), cwd=desk)
    written = {path.name for path in out.iterdir()}
    (out / "mine.yaml").write_text("")
    second = votesim(program, "explore", "two.conf", "--output", str(out), cwd=desk)
    older = sorted(written - set(re.findall(r"votesim run \S+/(\S+)\n", second.stdout)))
    assert first.stderr == "" and len(older) > 1
    assert second.stderr == f"votesim: left over from an earlier search: {out}/{older[0]} and {len(older) - 1} more\n"


def in_short(page: subprocess.CompletedProcess) -> str:
    return words(section(page.stdout, "Summary"))


STARTS = "corosync 3.1.7 to 3.1.10 start with this file"
NONE_FOUND = "split brain (two partitions quorate at the same time) was found"


def test_in_short(pages):
    """What somebody reads who reads no further."""
    short = {name: in_short(pages(name)) for name in ("two", "three", "six", "sixteen", "votes", "two-device")}
    starts = f"{STARTS}. The default build of corosync 3.2.0 turns encryption on: an upgraded node needs an authkey, and cannot join the older nodes."
    clean = f"No {NONE_FOUND} in any sequence of"
    outages = "A node stays a member through a network outage of up to {} s, and a pause of up to {} s (with unlucky timing, {} s and {} s)."
    assert short["three"] == (f"{starts} The cluster stays quorate if any 1 of its 3 nodes fails. "
                              f"{outages.format(4.5, 5.5, 3.6, 4.4)} {clean} failures and recoveries.")
    assert short["two"].startswith(f"{starts} The cluster stays quorate as long as one of its 2 nodes is up. "
                                   f"After a power outage, quorum needs both nodes (two_node, wait_for_all). "
                                   f"{outages.format(3.7, 4.5, 2.9, 3.6)} SPLIT BRAIN IS POSSIBLE")
    assert short["six"] == (f"{starts} The cluster stays quorate if any 2 of its 6 nodes fail. If the network splits 3 | 3, no partition is quorate. "
                            f"{outages.format(7.3, 8.7, 5.8, 6.9)} No {NONE_FOUND} after any single failure.")
    assert short["sixteen"].endswith(" after the single failures that were tested (not exhaustive).")
    assert "The cluster loses quorum if node 10.0.0.1 fails, but not if only one of nodes 10.0.0.2 10.0.0.3 10.0.0.4 fails." in short["votes"]
    assert "While the quorum server (qnetd) is down or unreachable, the cluster loses quorum if either node fails" in short["two-device"]


@pytest.mark.parametrize("name", by_tier(CONFS))
def test_in_short_and_its_section_give_the_same_cause_of_a_split_brain(pages, name):
    told = re.search(r"at the same time. The cause is (.*?)\. See ", in_short(pages(name)))
    split = section(pages(name).stdout, "Split brain")
    assert ("DEFECT" in split) == (bool(told) and "a defect in corosync" in told[1])
    assert bool(re.search(r"^  +\d+\. hazard H", split, re.M)) == (bool(told) and not told[1].startswith("a defect"))


@pytest.mark.parametrize("name", by_tier(CONFS))
def test_in_short_says_why_the_status_is_1(pages, name):
    page = pages(name)
    assert (page.returncode == 1) == ("a defect in corosync" in in_short(page))


def test_in_short_tells_a_disagreement_in_plain_words(pages):
    page = pages("four-wait")
    plain = "Members of one partition can disagree about quorum"
    assert f"{plain}, because of a defect in corosync: in one run, node 10.0.0.1 is quorate, node 10.0.0.2 is not quorate." in in_short(page)
    assert f"  {plain}.\n  1. DEFECT" in section(page.stdout, "Other rule violations")


def test_in_short_names_what_the_settings_can_bring(pages, told):
    """Also where nothing that was tried shows it."""
    text = in_short(pages("three-downscale"))
    assert f"NOT RULED OUT with allow_downscale: 1{line_of('three-downscale', 'allow_downscale')}: this is a known hazard (H2)" in text
    assert f"No {NONE_FOUND}" not in text
    assert [known["hazard"] for known in told("three-downscale")["hazards"]] == [2]
    assert "H2 (not triggered by the sequences tested): " in section(pages("three-downscale").stdout, "Split brain")


@pytest.mark.full("a long search")
def test_no_kind_of_breach_is_lost_among_many_ways(pages, told):
    """Five nodes with allow_downscale lose quorum in more ways than are looked into before the first split brain."""
    assert [way["hazard"] for way in told("five-downscale")["ways"] if way["kind"] == "split_brain"] == [2]
    assert "SPLIT BRAIN IS POSSIBLE" in in_short(pages("five-downscale"))


def test_a_split_in_two_quorate_parts_is_never_overlooked(program, desk):
    """The table of splits has it, so the page has it, however little is explored."""
    page = votesim(program, "explore", "three-two-node.conf", "--states", "1", cwd=desk)
    assert "SPLIT BRAIN IS POSSIBLE" in in_short(page)


def test_a_search_that_a_limit_ends_calms_nobody(program, desk):
    page = votesim(program, "explore", "four-ties.conf", "--states", "10", cwd=desk)
    assert "NOT KNOWN whether a split brain is possible: the search reached the state or memory limit." in in_short(page)
    assert NONE_FOUND not in words(page.stdout) and "None found" not in section(page.stdout, "Split brain")


def test_two_node_of_three_nodes_does_not_contradict_itself(pages):
    text = " ".join(section(pages("three-two-node").stdout, "Configuration").split())
    assert "quorum 2." in text
    assert "two_node: quorum is 1 in any partition of one or two nodes, so each such partition is quorate" in text


@pytest.mark.parametrize("most", [2, *(pytest.param(most, marks=pytest.mark.full("the search again")) for most in (1, 7))])
def test_ways_are_as_many_as_asked_for(program, desk, pages, most):
    page = votesim(program, "explore", "four-ties.conf", "--examples", str(most), *depth_of("four-ties"), cwd=desk).stdout
    for heading in ["Failure sequences that lose quorum", "Other rule violations"]:
        told, all_there_are = (re.findall(r"^ {1,2}\d+\. ", section(text, heading), re.M) for text in (page, pages("four-ties").stdout))
        assert len(all_there_are) > 7 and len(told) == most
        assert f"... and {len(all_there_are) - most} more (--examples 0 shows all)" in section(page, heading)


def test_a_way_names_the_nodes_on_which_it_depends(pages, told):
    """Without node 1 the lowest node is 2, which breaks the tie: alone it costs the others their quorum."""
    title = "node 10.0.0.1 crashes, then the network splits 2 | 1 (node 10.0.0.2)"
    example = "node 10.0.0.1 crashes, then the network splits: 10.0.0.2 (10.0.0.1 is down) | 10.0.0.3 10.0.0.4"
    assert f" 3. {example} (likewise a clean stop)" in words(pages("four-ties").stdout)
    ways = [way for way in told("four-ties")["ways"] if way["title"] == title]
    assert [(way["like_choices_same"], way["like_choices_tried"]) for way in ways] == [(1, 3)]


# ---- settings that ask for it -------------------------------------------------------------------------------------


def explore(program: str, folder, text: str, *options: str) -> subprocess.CompletedProcess:
    """The page of a configuration, or what options make of it."""
    (folder / "c.conf").write_text(text)
    return votesim(program, "explore", "c.conf", *options, cwd=folder, timeout=300)


def line_in(text: str, key: str) -> int:
    return next(number for number, line in enumerate(text.splitlines(), 1) if line.strip().startswith(f"{key}:"))


@pytest.mark.parametrize("text, hazard, key, value, instead", [
    (conf(2, expected_votes=1), 13, "expected_votes", 1, "Remove expected_votes: 1 (line 17)"),
    pytest.param(conf(5, expected_votes=3), 13, "expected_votes", 3, "Remove expected_votes: 3 (line 29)", marks=pytest.mark.full("a long search")),
    (conf(3, two_node=1), 14, "two_node", 1, "Remove two_node: 1 (line 21)"),
    (conf([3, 2, 2], auto_tie_breaker=1, wait_for_all=1), 15, "auto_tie_breaker", 1, "Remove auto_tie_breaker: 1 (line 24)"),
    (conf(2, two_node=1), 3, "two_node", 1, "Remove two_node: 1 (line 17). Add a quorum device"),
])
def test_a_split_brain_that_a_setting_brings_names_it(program, tmp_path, text, hazard, key, value, instead):
    page = explore(program, tmp_path, text)
    setting = f"{key}: {value} (line {line_in(text, key)})"
    assert f"The cause is {setting}" in in_short(page)
    assert instead in words(section(page.stdout, "Recommended change"))
    assert "DEFECT" not in section(page.stdout, "Split brain")
    told = json.loads(explore(program, tmp_path, text, "--format", "json").stdout)
    brains = [way for way in told["ways"] if way["kind"] == "split_brain"]
    assert brains and all((way["hazard"], way["defect"]) == (hazard, False) and way["cause"].startswith(setting) for way in brains)


def test_what_asks_for_it_is_told_wherever_a_breach_is(program, tmp_path):
    """`run` of a scenario, and the list of `explore`."""
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 2, quorum: {expected_votes: 1}}\nsteps:\n"
                                     "  - partition: [[1], [2]]\n  - start: all\n")
    run = votesim(program, "run", "s.yaml", cwd=tmp_path)
    assert run.returncode == 1 and "hazard H13: expected_votes is less than the votes of the nodes" in words(run.stderr)
    page = explore(program, tmp_path, conf(3, two_node=1), "--format", "list", "--depth", "1")
    assert page.returncode == 0 and "1. hazard H14 (caused by a setting), violated rule: " in page.stdout
    assert "   cause: two_node: 1 (line 21) in a cluster" in page.stdout


def test_wait_for_all_that_is_switched_off_is_named(program, tmp_path):
    page = explore(program, tmp_path, conf(2, two_node=1, wait_for_all=0))
    warnings = words(section(page.stdout, "Warnings"))
    assert "wait_for_all: 0 (line 18) with two_node: a node that boots without seeing the other is quorate immediately." in warnings
    assert "Remove wait_for_all: 0 (line 18). simulated effect" in words(page.stdout)


def test_a_defect_names_the_settings_that_it_takes(pages, told):
    assert "a defect in corosync with auto_tie_breaker: 1 (line 25)." in in_short(pages("four-ties"))
    assert {tuple(way["needs"]) for way in told("four-ties")["ways"] if way["kind"] == "split_brain"} == {("auto_tie_breaker",)}


def test_a_misspelt_key_is_told_with_its_line(program, tmp_path):
    text = conf(2).replace("nodeid: 2", "nodeid: 2\n        quorum_vote: 3")
    page, said = explore(program, tmp_path, text), f"Line {line_in(text, 'quorum_vote')}: "
    assert said in in_short(page) and " ".join(page.stdout.split()).count(said) == 1


# ---- the quorum device --------------------------------------------------------------------------------------------


@pytest.mark.parametrize("text, log", [
    (conf(4, device=True, device_votes=None), "works only if quorum.device.votes configuration key is set to 1!"),
    (conf(2, device=True).replace("model: net", "timeout: 10000"), "Can't read quorum.device.model cmap key."),
    (conf(2, device=True).replace("            host: 10.0.0.99\n", ""), "quorum.device.net.host"),
    (conf(2, device=True, net={"tie_breaker": "first"}), "tie_breaker must be lowest|highest|valid_node_id"),
    (conf(2, device=True, net={"tls": "maybe"}), "is not valid. (line 23) Note: the values are on, off and required."),
    (conf(2, device=True).replace("model: net", "model: witness"), "(line 18) Note: votesim knows only corosync-qdevice"),
])
def test_a_device_that_does_not_start_is_no_device(program, tmp_path, text, log):
    page = explore(program, tmp_path, text, *SHALLOW)
    short = in_short(page)
    assert short.startswith(f"{STARTS}. corosync-qdevice DOES NOT START with this file, so this report describes the cluster without the device's vote")
    assert log in short and "What to do" not in page.stdout
    assert f"loses quorum if {'any one' if 'nodeid: 4' in text else 'either'} node fails" in short and "with the quorum device" not in page.stdout


@pytest.mark.parametrize("nodes, net, split, who", [
    (2, {}, "1 | 1", "partition of 1 with node 10.0.0.1"),
    (2, {"tie_breaker": "highest"}, "1 | 1", "partition of 1 with node 10.0.0.2"),
    (4, {"tie_breaker": "3"}, "2 | 2", "partition of 2 with node 10.0.0.3"),
    (3, {}, "1 | 1 | 1", "none"),
])
def test_the_server_votes_as_the_file_says(program, tmp_path, nodes, net, split, who):
    page = explore(program, tmp_path, conf(nodes, device=True, net=net), *SHALLOW).stdout
    assert re.search(rf"^  {re.escape(split)} +{re.escape(who)}$", section(page, "Quorate partition after a network split with the"), re.M)


@pytest.mark.parametrize("text, back", [
    (conf(2, device=True), "any 1 of the nodes"),
    (conf(3, device=True), "any 2 of the nodes"),
    (conf(5, device=True), "any 3 of the nodes"),
    (conf(3, device=True, device_votes=None, net={"algorithm": "lms"}), "any 1 of the nodes"),
])
def test_ffsplit_gives_no_vote_to_the_smaller_part(program, tmp_path, text, back):
    page = explore(program, tmp_path, text, *SHALLOW).stdout
    assert re.search(rf"after a power outage +{back}\n", section(page, "Failure tolerance with the quorum device"))


def test_heuristics_are_told(program, tmp_path):
    ping = "        heuristics {\n            mode: on\n            exec_ping: /bin/ping -q -c1 10.0.0.254\n        }\n        net {"
    page = explore(program, tmp_path, conf(2, device=True).replace("        net {", ping))
    assert "the partition in which more nodes pass them stays quorate" in words(section(page.stdout, "Warnings"))


def test_wait_for_all_waits_for_the_vote_of_the_device(program, tmp_path):
    """Without it such a cluster never starts to be quorate."""
    assert "The cluster stays quorate if any 2 of its 4 nodes fail." in in_short(explore(program, tmp_path, conf(4, device=True, wait_for_all=1), *SHALLOW))


def explored(program: str, folder, text: str) -> dict:
    return json.loads(explore(program, folder, text, "--format", "json", *SHALLOW).stdout)


LMS = {"algorithm": "lms"}


@pytest.mark.parametrize("text, surprises", [
    (conf(2, device=True), {"both-quorate", "first-boot", "quick-reboot"}),
    (conf(2, device=True, net={"keep_active_partition_tie_breaker": "off"}), {"both-quorate", "quick-reboot"}),
    (conf(2, device=True, wait_for_all=1),
     {"both-quorate", "first-boot", "quick-reboot", "boot-alone", "not-asked-again", "late-return"}),
    (conf(2, device=True, net={"algorithm": "2nodelms"}), {"both-quorate", "first-boot", "not-asked-again", "power-loss"}),
    (conf(3, device=True), {"both-quorate", "quick-reboot", "server-needed"}),
    (conf(3, device=True, device_votes=None, net=LMS, wait_for_all=1), {"both-quorate", "quick-reboot", "late-return"}),
    (conf(4, device=True), {"both-quorate", "first-boot", "quick-reboot", "device-stops"}),
    (conf(4, device=True, device_votes=None, net={**LMS, "tie_breaker": 3}),
     {"both-quorate", "first-boot", "quick-reboot", "lone-winner", "not-asked-again", "server-needed"}),
    (conf(2), set()),
])
def test_surprises_are_told_where_the_configuration_has_them(program, tmp_path, text, surprises):
    """As recorded: ff2-boot-apart, ff2-isolated-node, ff2-wfa-boot-of-one, ff3-server-dies-then-node, lms3-wfa-server-dies,
    ff4-halves-then-devices-stop, lms4-halves-by-id, 2nodelms-cut-then-winner-crashes."""
    of_every_device = {"device-reload", "server-distance"} if surprises else set()
    assert {surprise["id"] for surprise in explored(program, tmp_path, text).get("surprises", [])} == surprises | of_every_device


def test_the_page_tells_who_goes_on_and_when(pages):
    """Heartbeats are 8 s: the server gives a node up after 12 s of silence, a device the server after 8 to 16 s."""
    faults = section(pages("two-device").stdout, "Nodes that are quorate after each failure, with the quorum device")
    assert re.search(r"^  a node loses power +the others after \d to 12 s$", faults, re.M)
    assert re.search(r"^  the network splits 1 \| 1 +node 10.0.0.1 after [\d.]+ to 6.6 s$", faults, re.M)
    assert re.search(r"^  nodes boot while split 1 \| 1 +the partition that boots first$", faults, re.M)
    assert re.search(r"^  qnetd exits +all; the vote is lost immediately$", faults, re.M)
    assert re.search(r"^  qnetd stops responding +all; the vote is lost after 8 to 16 s$", faults, re.M)
    assert faults.endswith("While qnetd is down, each of the other failures makes all nodes inquorate.\n\n")
    assert "Nodes that are quorate after each failure" not in pages("two").stdout


def test_times_follow_the_timeouts_of_the_file(program, tmp_path):
    quick = conf(2, device=True).replace("        model: net", "        model: net\n        timeout: 2500").replace("version: 2", "version: 2\n    token: 1000")
    least, most = explored(program, tmp_path, quick)["faults_with_device"]["power_loss"]["after_ms"]
    assert 2000 <= least <= 2300 and 2800 <= most <= 3200


def test_a_node_whose_loss_stops_all_is_named(program, tmp_path):
    """2nodelms asks the tie breaker before the server has noticed that the node is gone."""
    for tie_breaker, fatal in [("lowest", 1), ("highest", 2)]:
        page = explored(program, tmp_path, conf(2, device=True, net={"algorithm": "2nodelms", "tie_breaker": tie_breaker}))
        assert page["faults_with_device"]["power_loss"]["goes_on"] == "depends"
        assert page["faults_with_device"]["power_loss"]["not_without"] == fatal
    assert "However, if node 10.0.0.2 loses power, the others can lose quorum too." in in_short(votesim(program, "explore", "c.conf", cwd=tmp_path))


@pytest.mark.parametrize("text", [
    conf(2, device=True), conf(3, device=True), conf(4, device=True, net={"tie_breaker": "highest"}),
    conf(3, device=True, device_votes=None, net=LMS, wait_for_all=1), conf(2, two_node=1), conf(4),
])
def test_what_the_clocks_show_is_what_failures_do(program, tmp_path, text):
    """Two programs decide here: the server's rules alone, asked of a cluster at rest, and the server at work."""
    page = explored(program, tmp_path, text)
    first = len(page["nodes"]) // 2
    for which in ["", "_with_device"] if "device" in page else [""]:
        faults, splits = page[f"faults{which}"], page[f"splits{which}"]
        parts = next(split for split in splits if sorted(split["parts"]) == sorted([first, len(page["nodes"]) - first]))
        assert (faults["power_loss"]["goes_on"] == "others") == (page[f"survives{which}"]["crash_at_once"]["whichever"] > 0)
        assert (faults["split"]["goes_on"] == "nobody") == (parts["nobody"] == parts["tried"])
        assert (faults["split"]["goes_on"] == "both_parts") == (parts["several"] == parts["tried"])


@pytest.mark.parametrize("net, more, what", [
    ({"tie_breaker": "highest"}, "", "qnetd rejects a node whose algorithm or tie_breaker differs"),
    ({"keep_active_partition_tie_breaker": "off"}, "", "only at startup, so a reload does not apply it"),
    ({}, "heuristics {\nmode: on\nexec_ping: ping\n}\n", "no restart is needed"),
])
def test_a_comparison_tells_what_a_reload_asks_for(program, tmp_path, net, more, what):
    text = conf(2, device=True, net=net)
    (tmp_path / "other.conf").write_text(text.replace("net {", more + "net {"))
    assert what in words(explore(program, tmp_path, conf(2, device=True), "--compare", "other.conf").stdout)


@pytest.mark.parametrize("other, same, differs", [
    (conf(2), [], ["a node loses power A: the others after 6 to 12 s B: none", "A - If the cluster boots while the network is split"]),
    (conf(2, device=True, device_votes=None, net=LMS), ["nodes boot while split 1 | 1"],
     ["a node loses power A: the others after 6 to 12 s B: the others after 6 to 13 s", "B - The partition that loses quorum in a split remains inquorate"]),
    (conf(2, device=True, net={"tie_breaker": "highest"}), ["a node loses power", "Pitfalls"],
     ["the network splits 1 | 1 A: node 10.0.0.1 after 6 to 6.6 s B: node 10.0.0.2 after 6 to 6.6 s"]),
])
def test_comparing_devices(program, tmp_path, other, same, differs):
    (tmp_path / "other.conf").write_text(other)
    page = explore(program, tmp_path, conf(2, device=True), "--compare", "other.conf").stdout
    told = words(page[page.index("Nodes that are quorate after each failure\n"):page.index("\nFailure sequences that lose quorum")])
    assert [text for text in differs if text not in told] == []
    assert [text for text in same if text in told] == []


def test_scenarios_of_a_device_show_what_was_told(program, tmp_path):
    page = explore(program, tmp_path, conf(3, names=True, device=True), "--depth", "3", "--output", "out")
    written = re.findall(r"votesim run (\S+)\n", page.stdout)
    assert written
    for path in written:
        assert "  qnetd: true\n" in (tmp_path / path).read_text() and "host-1" in (tmp_path / path).read_text()
        assert "FAILED H17" in votesim(program, "run", path, cwd=tmp_path).stderr


# ---- what cannot be written ---------------------------------------------------------------------------------------


def no_room() -> None:
    """For files; pipes take what they are given."""
    signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
    resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0))


@pytest.mark.parametrize("options, begins", [(["--depth", "2"], "Failure analysis of"), (["--depth", "2", "--format", "json"], "{"),
                                             (["--format", "list", "--depth", "2", "--stats", "stats"], "All sequences")])
def test_a_full_disk_costs_files_not_the_answer(program, desk, tmp_path, options, begins):
    run = subprocess.run([program, "explore", str(desk / "four-ties.conf"), "--output", "out", *options], cwd=tmp_path, text=True,
                         capture_output=True, preexec_fn=no_room, timeout=300)
    assert run.returncode == 2 and run.stdout.startswith(begins) and len(run.stdout) > 900
    assert "votesim: cannot write out/found-1-" in run.stderr
    assert list(tmp_path.glob("out/*")) == []


# ---- what cannot be explored --------------------------------------------------------------------------------------


def test_what_corosync_refuses_is_told_in_its_words(program, tmp_path):
    (tmp_path / "c.conf").write_text(conf(2, device=True, two_node=1))
    page = votesim(program, "explore", "c.conf", cwd=tmp_path)
    assert page.returncode == 2
    assert page.stdout == ("corosync would not start with c.conf (line 17). It would log on node 1:\n"
                           "  configuration error: two_node and quorum device cannot be configured at the same time!\n")


@pytest.mark.parametrize("search", [["explore", "--format", "list"], ["swarm", "--runs", "1"]], ids=" ".join)
def test_a_search_of_what_does_not_start_is_no_good_news(program, tmp_path, search):
    (tmp_path / "c.conf").write_text(conf(2, device=True, two_node=1))
    run = votesim(program, *search, "c.conf", cwd=tmp_path)
    assert (run.returncode, run.stdout) == (2, "")
    assert run.stderr == ("c.conf:17: corosync would not start. Node 1 would log:\n"
                          "  configuration error: two_node and quorum device cannot be configured at the same time!\n")


def test_a_configuration_from_standard_input(program):
    """As `ssh NODE cat /etc/corosync/corosync.conf | votesim explore -` has it."""
    run = subprocess.run([program, "explore", "-"], input=conf(3), capture_output=True, text=True, timeout=60)
    assert (run.returncode, run.stderr) == (0, "")
    assert run.stdout.startswith("Failure analysis of standard input\n")


def test_mistakes_in_the_file_are_told_with_their_line(program, tmp_path):
    (tmp_path / "c.conf").write_text("quorum {\n    two_node: x\n}\n")
    page = votesim(program, "explore", "c.conf", cwd=tmp_path)
    assert (page.returncode, page.stdout) == (2, "")
    assert page.stderr.startswith("c.conf:2")


def test_a_cluster_that_is_never_quorate(program, tmp_path):
    (tmp_path / "c.conf").write_text(conf(3, expected_votes=6))
    page = votesim(program, "explore", "c.conf", cwd=tmp_path)
    assert page.returncode == 0
    assert "NEVER QUORATE\n" in page.stdout
    assert "the cluster has 3 votes, but quorum is 4." in page.stdout


@pytest.mark.parametrize("words, why", [
    (["--compare", "three.conf", "--format", "json"], "--compare prints a text report"),
    (["--compare", "three.conf", "--output", "x"], "--compare prints a text report"),
    (["--format", "xml"], "--format expects page, list or json, not 'xml'"),
    (["--examples", "x"], "--examples expects a number, 0 to 4294967295, not 'x'"),
    (["--compare", "none.conf"], "none.conf"),
])
def test_bad_usage(program, desk, words, why):
    page = votesim(program, "explore", "two.conf", *words, cwd=desk)
    assert (page.returncode, page.stdout) == (2, "")
    assert why in page.stderr
    assert not (desk / "x").exists()


def test_standard_input_is_read_once(program):
    page = subprocess.run([program, "explore", "-", "--compare", "-"], input=conf(3), capture_output=True, text=True, timeout=60)
    assert (page.returncode, page.stdout) == (2, "")
    assert "cannot read both configurations from standard input" in page.stderr


def test_what_only_a_list_has_brings_the_list(program, desk, tmp_path):
    for words in (["--admin"], ["--symmetry"], ["--resume", str(tmp_path / "kept")], ["--stats", str(tmp_path / "stats")]):
        run = votesim(program, "explore", "three.conf", "--depth", "1", *words, cwd=desk)
        assert run.stdout.startswith("All sequences of up to 1 event "), run.stderr
        refused = votesim(program, "explore", "three.conf", "--format", "page", *words, cwd=desk)
        assert refused.returncode == 2 and f"{words[0]} works only with --format list" in refused.stderr


# ---- the comparison -----------------------------------------------------------------------------------------------


@pytest.mark.parametrize("nodes, name, tolerated", [(4, "four-last-alone", 1), pytest.param(5, "five-last", 2, marks=pytest.mark.full("a long search"))])
def test_a_comparison_tells_what_changes(program, desk, tmp_path, nodes, name, tolerated):
    page = explore(program, tmp_path, conf(nodes), "--compare", str(desk / f"{name}.conf"), *depth_of(name))
    assert (page.returncode, page.stderr) == (0, "")
    assert [line for line in page.stdout.splitlines() if len(line) > COLUMNS] == []
    assert re.search(r"^  last_man_standing +- +1$", section(page.stdout, "Effective settings"), re.M)
    survives = section(page.stdout, "Failure tolerance")
    assert re.search(rf"^  nodes crash a minute apart +any {tolerated} of {nodes} +any {tolerated + 1} of {nodes}$", survives, re.M)
    assert "crash at once" not in survives
    split = section(page.stdout, "Split brain")
    assert "With B:" in split and "With A:" not in split


def test_a_comparison_tells_defects_in_words_and_how_far_was_looked(program, desk):
    page = votesim(program, "explore", "four-wait.conf", "--compare", "three-downscale.conf", cwd=desk).stdout
    split = " ".join(section(page, "Split brain").split())
    assert f"A: No {NONE_FOUND} in any sequence of failures and recoveries." in split
    assert split.endswith("(H2), but none of the sequences tested triggers it in this cluster.") and f"B: No {NONE_FOUND}" not in split
    assert "(I2)" not in page
    assert "Members of one partition can disagree about quorum." in " ".join(section(page, "Other rule violations").split())


def test_a_comparison_calls_nothing_the_same_that_differs(program, tmp_path):
    """With a device the ways are those with its vote."""
    (tmp_path / "plain.conf").write_text(conf(2))
    page = explore(program, tmp_path, conf(2, device=True), "--compare", "plain.conf").stdout
    ways = section(page, "Failure sequences that lose quorum")
    assert "With A:\n    - 2 nodes crash at once" in ways and "With B:\n    - a node crashes" in ways
    assert "Only" not in ways, "two crashes lose quorum with B too"
    assert page.endswith("While the qnetd of A is down, A behaves like B.\n")
    (tmp_path / "highest.conf").write_text(conf(2, device=True, net={"tie_breaker": "highest"}))
    page = explore(program, tmp_path, conf(2, device=True), "--compare", "highest.conf").stdout
    assert re.search(r"^  device.net.tie_breaker +lowest +highest$", section(page, "Effective settings"), re.M)
    assert "A: partition of 1 with node 10.0.0.1\n    B: partition of 1 with node 10.0.0.2\n" in section(page, "Quorate partition after")


@pytest.mark.full("the default search of six nodes")
def test_a_sequence_that_only_one_search_reaches_is_no_difference(program, tmp_path):
    """The search with a device is less deep."""
    (tmp_path / "device.conf").write_text(conf(6, device=True))
    page = explore(program, tmp_path, conf(6), "--compare", "device.conf").stdout
    assert "lose quorum while the qnetd of B is down" not in page
    assert "With A: - the network splits 3 | 3." in words(section(page, "Failure sequences that lose quorum"))


def test_no_single_setting_is_blamed_for_defects_with_different_causes(program, tmp_path):
    page = explore(program, tmp_path, conf(4, last_man_standing=1, wait_for_all=1), "--depth", "4").stdout
    others, split = (words(section(page, heading)) for heading in ("Other rule violations", "Split brain"))
    assert "Each of these sequences depends on one of wait_for_all" in others
    assert "depends on last_man_standing" in split


@pytest.mark.parametrize("text, back", [
    (conf(3, two_node=1, expected_votes=2), "when any 2 of these nodes have restarted"),
    (conf(3, two_node=1), "when all of these nodes have restarted"),
    (conf([1, 1, 2], two_node=1, expected_votes=3), "at the latest when all of these nodes have restarted"),
], ids=["two", "all", "depends"])
def test_quorum_returns_with_as_many_nodes_as_it_needs(program, tmp_path, text, back):
    assert f"Quorum returns {back}." in words(explore(program, tmp_path, text).stdout)


def test_where_a_setting_stands_is_no_difference(program, tmp_path):
    (tmp_path / "b.conf").write_text("# one line more\n" + conf(2, two_node=1))
    page = explore(program, tmp_path, conf(2, two_node=1), "--compare", "b.conf").stdout
    assert "Warnings" not in page and "With A:" not in page


def test_one_version_of_corosync_can_be_asked(program, desk):
    page = votesim(program, "explore", "--corosync", "3.1.9", "three.conf", cwd=desk)
    assert in_short(page).startswith("corosync 3.1.9 starts with this file. ")
    assert "expects 3.1.7, 3.1.9, 3.1.10 or 3.2.0" in votesim(program, "explore", "--corosync", "2", "three.conf", cwd=desk).stderr


def test_a_configuration_compared_with_itself(program, desk):
    page = votesim(program, "explore", "two.conf", "--compare", "two.conf", cwd=desk)
    for heading in ["Effective settings", "Failure tolerance", "Quorate partition after", "Failure sequences that lose", "Split brain"]:
        assert section(page.stdout, heading).strip() == "No differences."


def test_a_comparison_with_what_corosync_refuses(program, desk, tmp_path):
    (tmp_path / "bad.conf").write_text(conf(2, device=True, two_node=1))
    page = votesim(program, "explore", "two.conf", "--compare", str(tmp_path / "bad.conf"), cwd=desk)
    assert page.returncode == 2
    assert "corosync would not start with" in page.stdout


# ---- a terminal ---------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("surroundings, colours", [({"TERM": "xterm"}, True), ({"TERM": "xterm", "NO_COLOR": "1"}, False),
                                                   ({"TERM": "dumb"}, False)])
def test_colours_on_terminals_only(program, desk, surroundings, colours):
    done = subprocess.run(["script", "-qec", f"{program} explore two.conf 2>/dev/null", "/dev/null"], cwd=desk, capture_output=True,
                          env={"PATH": "/usr/bin:/bin", **surroundings}, stdin=subprocess.DEVNULL, timeout=60)
    assert (b"\033[" in done.stdout) == colours


@pytest.mark.full("a long search")
def test_what_other_orders_add(program, tmp_path):
    """Four nodes with last_man_standing and auto_tie_breaker: some orders show a tie that is none (I3)."""
    path = tmp_path / "corosync.conf"
    path.write_text(conf(4, last_man_standing=1, auto_tie_breaker=1))
    page = votesim(program, "explore", "--interleavings=100", "--output", "found", path.name, cwd=tmp_path)
    part = page.stdout.split("Other interleavings of messages and membership changes\n")[1].split("\n\n")[0]
    assert page.returncode == 1 and "DEFECT in corosync in some interleavings" in part
    assert all(len(line) <= COLUMNS for line in part.splitlines())
    written = re.findall(r"votesim run (\S+)", part)
    assert written
    for scenario in written:
        rule = re.search(r"some-orders-\d+-(.*)\.yaml", scenario).group(1)
        assert rule in votesim(program, "run", "--json", "-", scenario, cwd=tmp_path).stdout
    answer = json.loads(votesim(program, "explore", "--interleavings=100", "--format", "json", str(path)).stdout)
    told = answer["interleavings"]
    assert told["runs"] < told["ways"] and not told["complete"]
    assert [found["rule"] for found in told["found"]] == [
        re.search(r"some-orders-\d+-(.*)\.yaml", scenario).group(1) for scenario in written]


def test_other_orders_of_a_majority_add_nothing(program, tmp_path):
    path = tmp_path / "corosync.conf"
    path.write_text(conf(3))
    page = votesim(program, "explore", "--interleavings=100", str(path)).stdout
    assert "No findings beyond those of the default order." in page


def test_commands_name_the_program_as_it_was_called(program, tmp_path):
    """So that they can be copied: where votesim is not installed, its bare name runs nothing."""
    (tmp_path / "it's.conf").write_text(conf(2, two_node=1))
    page = votesim([program], "explore", "--for", "pacemaker", "--output", "called", "it's.conf", cwd=tmp_path).stdout
    assert f"{program} explore 'it'\\''s.conf' --cib cib.xml\n" in page
    assert re.search(rf"^ +{re.escape(program)} run called/\S+\n", page, re.M) and " votesim run" not in page
