"""votesim swarm and votesim shrink as people call them: what is printed comes again, what is written fails by itself."""

import os
import re

import pytest

from harness.support import votesim
from harness.tests.sizes import small_and_large
from harness.tests.reports.test_page import conf

CONF = """\
totem {
    version: 2
}
nodelist {
    node {
        ring0_addr: 10.0.0.1
        nodeid: 1
    }
    node {
        ring0_addr: 10.0.0.2
        nodeid: 2
    }
}
quorum {
    provider: corosync_votequorum
    two_node: 1
}
"""

LARGE = """\
scenario: large
description: Much that does not matter.
cluster: {nodes: 4, quorum: {two_node: 0, auto_tie_breaker: 1, wait_for_all: 0}}
steps:
  - start: all
  - trackstart: {node: 2, client: a, slow: 3ms}
  - partition: [[1], [2, 3, 4]]
  - crash: 4
  - start: 4
  - getinfo: {node: 2, client: a}
  - partition: [[1, 3], [2, 4]]
  - wait: 1m
  - heal: all
"""

EIGHT = """\
scenario: eight
cluster: {nodes: 8, quorum: {auto_tie_breaker: 1}}
steps:
  - start: all
  - partition: [[1], [2, 3, 4, 5, 6, 7, 8]]
  - partition: [[1, 3, 5, 7], [2, 4, 6, 8]]
"""


@pytest.mark.parametrize("runs", small_and_large("400", "2000"))
def test_the_same_whatever_the_threads(program, tmp_path, runs):
    """Every byte of the output and of the files."""
    results = []
    for jobs in ("1", "2", "5"):
        folder = tmp_path / jobs
        result = votesim(program, "swarm", "--runs", runs, "--seed", "8396682a", "-j", jobs, "--output", "found", cwd=make_folder(folder))
        files = {name: (folder / "found" / name).read_bytes() for name in sorted(os.listdir(folder / "found"))}
        results.append((result.returncode, result.stdout, result.stderr, files))
    assert results[0] == results[1] == results[2]
    assert results[0][3] and results[0][2] == ""


def test_files_of_another_seed_are_told(program, tmp_path):
    (tmp_path / "found").mkdir()
    (tmp_path / "found" / "swarm-I1-7000.yaml").write_text("")
    search = ("swarm", "--runs", "300", "--output", "found")
    assert votesim(program, *search, cwd=tmp_path).stderr == "votesim: left over from an earlier search: found/swarm-I1-7000.yaml\n"


def make_folder(path):
    path.mkdir()
    return path


def test_what_is_written_fails_by_itself(program, tmp_path):
    """Each file shows what it says that was got."""
    result = votesim(program, "swarm", "--runs", "3000", "--output", "found", cwd=tmp_path)
    paths = re.findall(r"votesim run (found/\S+\.yaml)", result.stdout)
    assert result.returncode == 1 and len(paths) > 3
    assert sorted(paths) == sorted(f"found/{name}" for name in os.listdir(tmp_path / "found"))
    for path in paths:
        text = (tmp_path / path).read_text()
        run = votesim(program, "run", path, cwd=tmp_path)
        if text.startswith("# hazard"):
            assert run.returncode == 1 and re.search(r"^FAILED (H\d+|swarm-\w+-hazard)", run.stderr, re.M), path
            continue
        assert run.returncode == 1, path
        came = re.search(r"^# got +(.*)", text, re.M).group(1)
        assert re.sub(r"\s+", " ", came) in re.sub(r"\s+", " ", run.stderr), path


def test_one_line_reproduces_a_finding(program, tmp_path):
    """The line that a finding has, run elsewhere, finds it again and shows it as the same scenario."""
    result = votesim(program, "swarm", "--runs", "2000", "--nodes", "3..4", "--output", "found", cwd=tmp_path)
    line = re.search(r"votesim (swarm --seed 0 --run (\d+) --nodes 3\.\.4)\n   votesim run (\S+)", result.stdout)
    again = votesim(program, *line.group(1).split(), cwd=make_folder(tmp_path / "elsewhere"))
    assert again.returncode == 1
    assert (tmp_path / line.group(3)).read_text() in again.stdout


def test_a_search_that_learns_goes_on_and_its_runs_have_names(program, tmp_path):
    """In two parts it finds the same; the line of a run that goes on from others needs nothing of these."""
    (tmp_path / "corosync.conf").write_text(conf(5, allow_downscale=1))
    search = ("swarm", "--seed", "3", "--no-administrator", "corosync.conf")
    whole = votesim(program, *search, "--learn", "--runs", "1500", cwd=tmp_path).stdout
    votesim(program, *search, "--learn", "--runs", "500", "--findings", "first", cwd=tmp_path)
    votesim(program, *search, "--learn=first", "--first", "500", "--runs", "1000", "--findings", "then", cwd=tmp_path)
    (tmp_path / "both").write_text((tmp_path / "then").read_text() + (tmp_path / "first").read_text())
    assert votesim(program, *search, "--load", "both", cwd=tmp_path).stdout == whole
    lines = re.findall(r"\n\d+\. .*: (.*)\n(?:   .*\n)*?.*votesim (swarm --seed 3 --run [0-9:.]+:[0-9:.]+ --no-administrator corosync.conf)\n", whole)
    assert lines, whole
    for came, line in lines:
        assert came in votesim(program, *line.split(), cwd=tmp_path).stdout


@pytest.mark.parametrize("arguments, words", [
    (["--run", "1.x"],
     "--run expects the number of a run, 0 to 1000000000000, or the name of one that branches off from another, such as 24:3.9013, not '1.x'"),
    (["--run", "1:8.2"], "swarm --run: that run branches off after 8 events, but --events 8 ends it before that"),
    (["--learn", "--run", "3"], "swarm --learn needs a range of runs: omit --run"),
    (["--learn", "--first", "500"], "swarm --learn --first 500 needs the findings of the earlier runs: use --learn=FILE"),
    (["--learn=few", "--first", "500"], "swarm --learn: few has the findings of 10 runs, but all runs before run 500 are needed"),
    (["--learn=missing"], "cannot read missing: no such file"),
])
def test_what_cannot_be_learned_is_told(program, tmp_path, arguments, words):
    votesim(program, "swarm", "--runs", "10", "--findings", "few", cwd=tmp_path)
    refused = votesim(program, "swarm", *arguments, cwd=tmp_path)
    assert refused.returncode == 2 and refused.stdout == "" and refused.stderr.startswith(f"votesim: {words}\n")


def test_a_corosync_conf_is_taken_as_it_is(program, tmp_path):
    (tmp_path / "corosync.conf").write_text(CONF)
    result = votesim(program, "swarm", "corosync.conf", "--runs", "500", cwd=tmp_path)
    assert re.search(r"hazard H3 \(two_node, .*\n   with two_node; ", result.stdout)


def test_a_cluster_of_plain_votes_is_safe_when_left_alone(program, tmp_path):
    """No administrator, no feature: nothing is found that two quorate components, or members that disagree, could come from."""
    (tmp_path / "corosync.conf").write_text(CONF.replace("    two_node: 1\n", ""))
    result = votesim(program, "swarm", "corosync.conf", "--no-administrator", "--runs", "3000", cwd=tmp_path)
    assert "administrator's" not in result.stdout and "reloads" not in result.stdout
    assert "At most one component" not in result.stdout and "agree on quorate" not in result.stdout
    assert result.stdout.startswith("3000 runs, ")


ONE_WAY = ["a path cut in one direction"]


@pytest.mark.parametrize("transport,behind", [("udpu", ONE_WAY), ("knet", [])])
@pytest.mark.parametrize("quorum,causes", [
    ({"auto_tie_breaker": 1}, ["auto_tie_breaker"]),
    ({"auto_tie_breaker": 1, "last_man_standing": 1, "wait_for_all": 1}, ["auto_tie_breaker", "wait_for_all, last_man_standing"]),
])
def test_each_cause_of_a_split_brain_is_told(program, tmp_path, quorum, causes, transport, behind):
    """What the cluster does by itself, and behind it what only a path cut in one direction brings. With knet no path fails in one direction only."""
    (tmp_path / "corosync.conf").write_text(conf(4, **quorum).replace("totem {", f"totem {{\n    transport: {transport}", 1))
    result = votesim(program, "swarm", "corosync.conf", "--no-administrator", "--runs", "12000", "--output", "found", cwd=tmp_path)
    split = re.findall(r"^\d+\. DEFECT .* both quorate\n   with (.*); \d+ runs?; .*\n(?:.*\n)*?   votesim run (\S+)$", result.stdout, re.M)
    assert list(dict(split)) == causes + behind
    assert all(("link:" in (tmp_path / path).read_text()) == (cause in behind) for cause, path in split)


def test_the_server_of_quorum_devices_fails_as_well(program, tmp_path):
    """lms votes for two parts, ffsplit does not; what is written has the server that it needs, and none that it does not."""
    cluster = "scenario: s\ndescription: x\ncluster: {{nodes: 4, qnetd: true, quorum: {{device: {{model: net{}}}}}}}\nsteps: [start: all]\n"
    (tmp_path / "lms.yaml").write_text(cluster.format(", net: {algorithm: lms}"))
    (tmp_path / "ffsplit.yaml").write_text(cluster.format(", votes: 1"))
    result = votesim(program, "swarm", "lms.yaml", "--no-administrator", "--runs", "2000", "--output", "found", cwd=tmp_path)
    path = re.search(r"hazard H11 .* both quorate\n   with a quorum device; .*\n(?:.*\n)*?   votesim run (\S+)$", result.stdout, re.M).group(1)
    assert "qnetd: true" in (tmp_path / path).read_text() and "FAILED H11" in votesim(program, "run", path, cwd=tmp_path).stderr
    assert "H11" not in votesim(program, "swarm", "ffsplit.yaml", "--no-administrator", "--runs", "500", cwd=tmp_path).stdout
    for algorithm, told in (("lms", True), ("ffsplit", False)):
        listed = votesim(program, "explore", f"{algorithm}.yaml", "--depth", "2", cwd=tmp_path).stdout
        assert ("hazard H11" in listed) == told, listed


def test_findings_of_one_run_have_files_of_their_own(program, tmp_path):
    """Two hazards that are breaches of the same rule."""
    result = votesim(program, "swarm", "--seed", "14", "--run", "588", "--events", "60", "--nodes", "2..4", "--output", "found", cwd=tmp_path)
    paths = re.findall(r"votesim run (\S+)$", result.stdout, re.M)
    assert len(paths) == len(re.findall(r"^\d+\. ", result.stdout, re.M)) == len(set(paths)) == len(os.listdir(tmp_path / "found"))
    assert {"found/swarm-I2-hazard-H14-588.yaml", "found/swarm-I2-hazard-H4-588.yaml"} <= set(paths)


def test_a_refused_configuration_is_told_in_corosyncs_words(program, tmp_path):
    """Its scenario starts a node, which says the same."""
    says = "auto_tie_breaker & last_man_standing not available in odd sized cluster"
    result = votesim(program, "swarm", "--seed", "1", "--run", "77", "--output", "found", cwd=tmp_path)
    assert f"no quorum: Corosync does not start: configuration error: {says}.\n   with auto_tie_breaker, last_man_standing;" in result.stdout
    text = (tmp_path / "found" / "swarm-no-quorum-refused-77.yaml").read_text()
    assert "  - start: " in text
    assert text.count("\n# why ") == 1 and "refused to start" not in result.stdout + text
    trace = votesim(program, "run", "--trace", "-", "found/swarm-no-quorum-refused-77.yaml", cwd=tmp_path)
    assert says in trace.stdout


def test_what_explore_writes_tells_its_story_and_shrinks_to_it(program, tmp_path):
    """Each file says what each node believes and why, and is shrunk by the rule that it is there to show."""
    (tmp_path / "corosync.conf").write_text(conf(4, auto_tie_breaker=1))
    votesim(program, "explore", "corosync.conf", "--format", "list", "--depth", "2", "--output", "found", cwd=tmp_path)
    assert sorted(os.listdir(tmp_path / "found")) == ["found-1-I2.yaml", "found-2-I1.yaml"]
    for name, rule in (("found-1-I2.yaml", "I2"), ("found-2-I1.yaml", "I1")):
        text = (tmp_path / "found" / name).read_text()
        assert "    # 2 (10.0.0.2) 3 (10.0.0.3) 4 (10.0.0.4): QUORATE, 3 of 4 expected votes, quorum 3\n" in text
        assert "auto_tie_breaker: node 2, the lowest when the votes last sufficed, is in this partition\n" in text and f"    # ^ {rule}: " in text
        assert f"\n# rule      {rule}\n" in votesim(program, "shrink", f"found/{name}", cwd=tmp_path).stdout
    assert "\n# rule      I2\n" in votesim(program, "shrink", "found/found-2-I1.yaml", "--rule", "I2", cwd=tmp_path).stdout
    # a hazard is named in the scenario and in its file
    (tmp_path / "corosync.conf").write_text(conf(4, last_man_standing=1))
    votesim(program, "explore", "corosync.conf", "--format", "list", "--depth", "3", "--output", "hazards", cwd=tmp_path)
    assert "scenario: found-1-I1-hazard-H1\n" in (tmp_path / "hazards" / "found-1-I1-hazard-H1.yaml").read_text()
    # no longer what it was written for: what it shows now
    text = (tmp_path / "found" / "found-2-I1.yaml").read_text()
    (tmp_path / "changed.yaml").write_text(re.sub(r"steps:.*", "steps: [start: all, {wait: 1s, expect: {quorate: {1: false}}}]\n", text, flags=re.S))
    assert "an expectation fails" in votesim(program, "shrink", "changed.yaml", cwd=tmp_path).stdout


def test_shrink_keeps_a_tie(program, tmp_path):
    """One node less is no tie, two are, one of each side; and half of eight at once."""
    (tmp_path / "eight.yaml").write_text(EIGHT)
    result = votesim(program, "shrink", "eight.yaml", "--rule", "I1", cwd=tmp_path)
    assert result.stderr.startswith("shrunk to 4 nodes and 3 steps from 8 nodes and 3 steps")
    (tmp_path / "sides.yaml").write_text(EIGHT.replace("[1, 3, 5, 7], [2, 4, 6, 8]", "[1, 6, 7, 8], [2, 3, 4, 5]"))
    result = votesim(program, "shrink", "sides.yaml", "--rule", "I1", cwd=tmp_path)
    assert result.stderr.startswith("shrunk to 4 nodes and 3 steps from 8 nodes and 3 steps")


def test_shrink_writes_what_is_left(program, tmp_path):
    (tmp_path / "large.yaml").write_text(LARGE)
    result = votesim(program, "shrink", "large.yaml", "--rule", "I1", "-o", "small.yaml", cwd=tmp_path)
    assert result.returncode == 0 and result.stdout == ""
    assert result.stderr.startswith("shrunk to 4 nodes and 3 steps from 4 nodes and 9 steps")
    text = (tmp_path / "small.yaml").read_text()
    steps = [line for line in text.splitlines() if line.startswith("  - ")]
    assert steps == ["  - start: all", "  - partition: [[1], [2, 3, 4]]", "  - partition: [[1, 3], [2, 4]]"]
    assert "# ^ I1: node 1" in text
    run = votesim(program, "run", "small.yaml", cwd=tmp_path)
    assert run.returncode == 1 and "rule      I1" in run.stderr
    assert votesim(program, "shrink", "small.yaml", "--rule", "I1", cwd=tmp_path).stdout == text


@pytest.mark.parametrize("arguments,message", [
    (["swarm", "--runs", "0"], "--runs expects a number, 1 to 1000000000000, not '0'"),
    (["swarm", "--nodes", "5..2"], "--nodes expects N or A..B, 1 to 32, not '5..2'"),
    (["swarm", "--nodes", "33"], "--nodes expects N or A..B, 1 to 32, not '33'"),
    (["swarm", "--nodes", "3", "corosync.conf"], "corosync.conf has its own nodes"),
    (["swarm", "none.conf"], "none.conf: "),
    (["swarm", "a", "b"], "swarm expects at most one corosync.conf"),
    (["swarm", "--run", "5", "--first", "3"], "--run cannot be combined with --runs or --first"),
    (["swarm", "--runs", "5", "--run", "3"], "--run cannot be combined with --runs or --first"),
    (["shrink"], "shrink expects one scenario file"),
    (["shrink", "--rule", "I99", "large.yaml"], "no rule has the id 'I99'"),
    (["shrink", "none.yaml"], "none.yaml"),
])
def test_bad_usage_is_told(program, tmp_path, arguments, message):
    (tmp_path / "corosync.conf").write_text(CONF)
    (tmp_path / "large.yaml").write_text(LARGE)
    result = votesim(program, *arguments, cwd=tmp_path)
    assert result.returncode == 2 and message in result.stderr and result.stdout == ""
    assert sorted(os.listdir(tmp_path)) == ["corosync.conf", "large.yaml"]


def test_what_holds_is_not_shrunk(program, tmp_path):
    (tmp_path / "large.yaml").write_text(LARGE.replace("auto_tie_breaker: 1, ", ""))
    result = votesim(program, "shrink", "large.yaml", cwd=tmp_path)
    assert result.returncode == 1 and result.stdout == ""
    assert "large.yaml: large: the run passes: there is nothing to shrink" in result.stderr


def test_a_registration_may_wait_for_a_sync_that_a_device_holds(program, tmp_path):
    (tmp_path / "s.yaml").write_text("""\
scenario: s
cluster: {nodes: 2}
steps:
  - start: 2
  - qdevice_register: {node: 2, client: b, name: device}
  - qdevice_poll: {node: 2, client: b, name: device}
  - start: 1
  - {qdevice_register: {node: 1, client: a, name: device}, after: 2450ms}
""")
    done = votesim(program, "run", "--trace", "-", "s.yaml", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    assert re.findall(r'"client":"(\w)","reply":"qdevice_register"', done.stdout) == ["b"]
