"""An instance on every node: `holders`, `agree`, and probe's cluster scenarios."""

import json
import re
import shlex

import pytest

from harness.mutation.cluster_daemons import Variant
from harness.support import votesim

from .test_probe import findings, probe

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

NEED = {"program": "app", "from": "serving", "until": "standby", "within": "10s"}
ONE = {"needs_quorum": {**NEED, "holders": "one"}}
AGREE = {"agree": {"program": "app", "output": "view:", "within": "10s"}}
KILL_HOLDER = [{"wait": "5s"}, {"signal": {"app@1": "KILL"}}, {"wait": "15s"}]


def run(program, directory, line, keys, steps, *command):
    scenario = {"scenario": "s", "cluster": {"nodes": 3}, "programs": {"app": {"node": "all", "boot": True, "run": line}}, **keys}
    (directory / "s.yaml").write_text(json.dumps({**scenario, "steps": [{"start": "all"}, *steps]}, indent=1))
    return votesim(program, *(command or ["run"]), "--programs", "s.yaml", cwd=directory)


def violated_rules(done):
    return re.findall(r"^  rule +([\w-]+):", done.stderr, re.M)


def probe_variant(program, directory, variant, *options):
    return probe(program, directory, [variant.build(directory)], *variant.options, *options)


@pytest.mark.parametrize("keys, script, steps, rules", [
    (ONE, "echo serving; sleep 9; [ $N = 1 ] || echo standby", [], []),
    (ONE, "echo serving; sleep 11; [ $N = 1 ] || echo standby", [], ["two-holders"]),
    (ONE, "echo serving; sleep 11; [ $N = 1 ] || echo standby", [{"wait": "5s"}, {"stop": 3}], []),
    (ONE, "sleep 11; [ $N = 1 ] && echo serving", [], ["no-holder"]),
    (ONE, "sleep 25; [ $N = 1 ] && echo serving", [{"signal": {"app@3": "STOP"}}, {"wait": "20s"}, {"signal": {"app@3": "CONT"}}], []),
    ({"needs_quorum": {**NEED, "holders": "all"}}, "[ $N = 3 ] || echo serving", [], ["no-holder"]),
    (AGREE, "echo $N view: a", [], []),
    (AGREE, "echo view: $(seq 200) $N", [], ["disagree"]),
    (AGREE, "[ $N = 3 ] || echo view: a", [], ["disagree"]),
    (AGREE, "[ $N = 3 ] || echo view: a", [{"isolate": 3}], []),
])
def test_a_wrong_state_counts_if_it_lasts(program, tmp_path, keys, script, steps, rules):
    done = run(program, tmp_path, f"N=$(hostname | tr -dc 0-9); sleep 1; {script}; sleep 999", keys, [*steps, {"wait": "30s"}])
    assert (done.returncode, violated_rules(done)) == (len(rules), rules), done.stderr


@pytest.mark.parametrize("backend", [[], pytest.param(["--real"], marks=pytest.mark.needs("corosync"))])
@pytest.mark.parametrize("variant, rules", [(Variant("rank"), []), (Variant("sticky"), []), (Variant("sticky", "NODEDOWN_ONLY"), ["no-holder"])], ids=str)
def test_only_a_group_must_replace_a_killed_holder(program, tmp_path, backend, variant, rules):
    done = run(program, tmp_path, variant.build(tmp_path), ONE, KILL_HOLDER, "run", *backend)
    assert (done.returncode, violated_rules(done)) == (len(rules), rules), done.stderr


def test_resumes_names_a_killed_holder_and_swarm_does_not_blame_its_peers(program, tmp_path):
    app, keys = Variant("rank").build(tmp_path), {"needs_quorum": {**NEED, "resumes": True}}
    assert "app@1 held the role, and was killed" in run(program, tmp_path, app, keys, KILL_HOLDER).stderr
    done = run(program, tmp_path, app, keys, [{"wait": "60s"}], "swarm", "--seed", "0", "--runs", "8")
    assert done.returncode == 0 and "program-kill " in done.stdout, done.stdout


def test_swarm_finds_and_shrinks_a_missing_failover(program, tmp_path):
    done = run(program, tmp_path, Variant("rank", "DEAD_COUNTS").build(tmp_path), ONE | AGREE, [{"wait": "60s"}], "swarm", "--runs", "3", "--output", "found")
    assert done.returncode == 1
    assert violated_rules(votesim(program, "run", "--programs", "found/finding-1.yaml", cwd=tmp_path)) == ["no-holder"]


def test_a_finding_shows_each_instance_and_is_reproduced(program, tmp_path):
    done = probe_variant(program, tmp_path, Variant("rank", "NO_YIELD"), "--only", "cluster-holder-starts-last", "--json", "r.json")
    table = json.loads((tmp_path / "r.json").read_text())["runs"][0]["verdicts"][0]["instances"]
    shown = [("is sent" in rows, "prints: serving" in rows, re.findall(r"leader (\d)", rows)) for rows in table.split("app@")[1:]]
    assert shown == [(True, True, ["1"]), (True, True, ["2"]), (True, False, ["1"])] and "  instances app@1" in done.stderr
    again = votesim(program, *shlex.split(re.search("reproduce (.*)", done.stderr)[1])[1:], cwd=tmp_path)
    assert findings(done)[0] == findings(again)[0] == ["two-holders"]


def test_the_summary_has_the_times_of_a_handover(program, tmp_path):
    """The daemon starts its service in 3 s, and stops it in 4 s."""
    done = probe_variant(program, tmp_path, Variant("worker"), "--strict", "--only", "cluster-holder-killed")
    assert done.returncode == 0, done.stderr
    assert "longest failover: 3.00" in done.stdout and "longest overlap: 1.00" in done.stdout


def test_a_lone_instance_runs_where_it_leads(program, tmp_path):
    done = probe(program, tmp_path, [Variant("rank", "OK_HIGHEST").build(tmp_path)], "--active", "serving", "--strict", "--only", "leave-and-join")
    assert done.returncode == 0 and "ran on the last node" in done.stdout and "one instance; --holders" in done.stdout, done.stderr


@pytest.mark.parametrize("macro, role, status", [("FIRST_ENTRY", "serving", 1), ("SOUND", "misspelt", 2)])
def test_a_role_that_nobody_takes_is_a_finding_only_if_the_instances_disagree(program, tmp_path, macro, role, status):
    options = ["--active", role, "--holders", "one", "--agree", "view:", "--only", "cluster-start"]
    done = probe(program, tmp_path, [Variant("rank", macro).build(tmp_path)], *options)
    assert done.returncode == status, done.stderr


def test_a_split_of_two_nodes_is_not_blamed_on_the_program(program, tmp_path):
    (tmp_path / "s.yaml").write_text("{scenario: s, cluster: {nodes: 2, quorum: {two_node: 1}}, programs: {peer: {node: 2, boot: true, run: ./app}},"
                                     " never: {output: {peer: [view]}}, steps: [start: all]}")
    done = probe_variant(program, tmp_path, Variant("rank"), "--strict", "--only", "cluster-holder-isolated", "s.yaml")
    assert done.returncode == 0 and "that need more nodes" in done.stdout and "not checked: the scenario's 'never'" in done.stdout, done.stderr


@pytest.mark.parametrize("text, words", [("tick", "Print a line at each change"),
                                         pytest.param("absent", "printed a line with that text", marks=pytest.mark.full("surveys"))])
def test_no_agreement_without_evidence(program, tmp_path, text, words):
    line = f"{Variant('rank').build(tmp_path)} & while sleep 4; do date '+tick %s.%N'; done"
    done = probe(program, tmp_path, ["sh", "-c", line], "--agree", text, "--grace", "10s", "--only", "cluster-start")
    assert done.returncode == 2 and words in done.stdout, done.stdout + done.stderr


@pytest.mark.full("all cluster scenarios on real daemons")
@pytest.mark.needs("corosync")
@pytest.mark.parametrize("daemon", ["rank", "worker"])
def test_a_sound_daemon_passes_with_real_corosync(program, tmp_path, daemon):
    assert probe_variant(program, tmp_path, Variant(daemon), "--strict", "--only", "cluster-*", "-o", "out").returncode == 0
    done = votesim(program, "run", "-q", "--programs", "--real", "--only", "probe-cluster-*", "out", cwd=tmp_path, timeout=900)
    assert done.returncode == 0 and re.search(r"^32 .*all passed", done.stdout, re.M), done.stdout + done.stderr


@pytest.mark.parametrize("defect, scenario, status", [("STALE_CACHE", "holder-corosync-stopped", 0), ("DEAD_COUNTS", "holder-crashed", 1)])
def test_an_id_of_one_instance_accepts_its_defect_in_the_cluster_but_no_missing_failover(program, tmp_path, defect, scenario, status):
    done = probe_variant(program, tmp_path, Variant("rank", defect), f"--only=cluster-{scenario}", "--known=no-resume:lost-connection")
    assert (done.returncode, "1 known" in done.stdout) == (status, not status), done.stderr
    assert "longest failover: over the grace period, in 1 run\n" in done.stdout
