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
MAY_OVERLAP = {"needs_quorum": {**NEED, "holders": "one", "overlap": "10s"}}
AGREE = {"agree": {"program": "app", "output": "view:", "within": "10s"}}
ALL = {"needs_quorum": {**NEED, "holders": "all"}}
CYCLE = "while :; do echo serving; sleep {}; echo standby; sleep {}; done"
KILL_HOLDER = [{"wait": "5s"}, {"signal": {"app@1": "KILL"}}, {"wait": "15s"}]
LOSE_QUORUM = [{"run": "app@1"}, {"wait": "5s"}, {"partition": [[1], [2], [3]]}, {"wait": "15s"}]


def run(program, directory, line, keys, steps, *command):
    """The scripts count from their start, and with udpu their nodes have quorum at once."""
    scenario = {"scenario": "s", "cluster": {"nodes": 3}, "totem": {"transport": "udpu"},
                "programs": {"app": {"node": "all", "boot": True, "run": line}}, **keys}
    (directory / "s.yaml").write_text(json.dumps({**scenario, "steps": [{"start": "all"}, *steps]}, indent=1))
    return votesim(program, *(command or ["run"]), "--programs", "s.yaml", cwd=directory)


def violated_rules(done):
    return re.findall(r"^  rule +([\w-]+):", done.stderr, re.M)


def fails_only_for_lack_of_a_loss(done):
    """A script that ignores quorum cannot be put through a loss of it, so `needs_quorum` is never due."""
    failures = re.findall(r"^  got +(.*?):", done.stderr, re.M)
    return failures in ([], ["needs_quorum was never due"]) and done.returncode == len(failures)


def probe_variant(program, directory, variant, *options):
    return probe(program, directory, [variant.build(directory)], *variant.options, *options)


@pytest.mark.parametrize("keys, script, steps, rules", [
    (ONE, "echo serving; sleep 0.2; [ $N = 1 ] || echo standby", [], ["two-holders"]),
    (MAY_OVERLAP, "echo serving; sleep 9; [ $N = 1 ] || echo standby", [], []),
    (MAY_OVERLAP, "echo serving; sleep 11; [ $N = 1 ] || echo standby", [], ["two-holders"]),
    (MAY_OVERLAP, "echo serving; sleep 11; [ $N = 1 ] || echo standby", [{"wait": "5s"}, {"stop": 3}], ["two-holders"]),
    (ONE, "sleep 11; [ $N = 1 ] && echo serving", [], ["no-holder"]),
    (ONE, "sleep 25; [ $N = 1 ] && echo serving", [{"signal": {"app@3": "STOP"}}, {"wait": "20s"}, {"signal": {"app@3": "CONT"}}], []),
    (MAY_OVERLAP, CYCLE.format(0.5, 4.5), [], ["no-holder"]),
    (ONE, "[ $N = 1 ] && " + CYCLE.format(1, 3), [], ["no-holder"]),
    (ONE, "[ $N = 1 ] && " + CYCLE.format(2, 2), [], ["no-holder"]),
    (ONE, "sleep 7; [ $N = 1 ] && " + CYCLE.format(3, 0.5), [], []),
    (ALL, CYCLE.format(0.1, 3), [], ["no-holder"]),
    (ALL, CYCLE.format(3, 0.5), [], []),
    ({"agree": AGREE["agree"] | {"until": " at "}}, "echo view: a b at $N", [], []),
    ({"agree": AGREE["agree"] | {"until": " "}}, "echo view: $N at 0", [], ["disagree"]),
    ({"agree": AGREE["agree"] | {"until": {"regex": "[0-9]"}}}, "echo view: a$N", [], []),
    (ALL, "[ $N = 3 ] || echo serving", [], ["no-holder"]),
    (AGREE, "echo $N view: a", [], []),
    (AGREE, "echo view: $(seq 200) $N", [], ["disagree"]),
    (AGREE, "[ $N = 3 ] || echo view: a", [], ["disagree"]),
    (AGREE, "[ $N = 3 ] || echo view: a", [{"isolate": 3}], []),
])
def test_a_wrong_state_counts_if_it_lasts(program, tmp_path, keys, script, steps, rules):
    done = run(program, tmp_path, f"N=$(hostname | tr -dc 0-9); sleep 1; {script}; sleep 999", keys, [*steps, {"wait": "30s"}])
    assert violated_rules(done) == rules and (rules or fails_only_for_lack_of_a_loss(done)), done.stderr


@pytest.mark.parametrize("keys, script, words", [
    (MAY_OVERLAP, "[ $N = 1 ] || sleep 25; echo serving", "two holders, app@1 and app@2"),
    (ONE, "[ $N = 1 ] && echo serving; sleep 25; echo standby", "had no holder"),
    (ALL, "echo serving; sleep 25; [ $N = 2 ] && echo standby", "app@2 did not hold"),
    (AGREE, "echo view: a; sleep 25; echo view: $N", "app@1 and app@2 disagreed"),
    (AGREE, "echo $N view:", "only empty texts"),
    ({"agree": AGREE["agree"] | {"until": " at "}}, "echo view: at $N", "only empty texts"),
    (AGREE, "echo view: a; sleep 25; echo view: $N; sleep 3; echo view:", None),
    (AGREE, "while :; do echo view: a; sleep 4; echo view: $N; sleep 2; done", None),
])
def test_a_wrong_end_and_empty_texts_are_no_pass(program, tmp_path, keys, script, words):
    done = run(program, tmp_path, f"N=$(hostname | tr -dc 0-9); sleep 1; {script}; sleep 999", keys, [{"wait": "30s"}], "run", "--strict")
    assert done.returncode == bool(words) and (words or "") in " ".join(done.stderr.split()), done.stderr


def test_agree_until_leaves_out_a_time_stamp(program, tmp_path):
    line = f"echo state: a at $(hostname); exec {Variant('rank').build(tmp_path)}"
    whole, cut = (probe(program, tmp_path, ["sh", "-c", line], "--agree", "state:", "--only", "cluster-start", *more)
                  for more in ([], ["--agree-until", " at "]))
    assert (whole.returncode, cut.returncode) == (1, 0) and "--agree-until" in whole.stderr, cut.stderr


def test_the_program_starts_when_the_other_boot_programs_are_ready(program, tmp_path):
    store = "{node: all, boot: true, ready_after: 5s, run: 'sleep 2; : >/run/ready; exec sleep infinity'}"
    (tmp_path / "s.yaml").write_text(f"{{scenario: s, cluster: {{nodes: 3}}, programs: {{store: {store}}}, steps: [start: all]}}")
    line = f"test -e /run/ready && exec {Variant('rank').build(tmp_path)}"
    done = probe(program, tmp_path, ["sh", "-c", line], *Variant("rank").options, "--strict", "--only", "cluster-holder-crashed*", "s.yaml")
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("backend", [[], pytest.param(["--real"], marks=pytest.mark.needs("corosync"))])
@pytest.mark.parametrize("variant, rules", [(Variant("rank"), []), (Variant("sticky"), []), (Variant("sticky", "NODEDOWN_ONLY"), ["no-holder"])], ids=str)
def test_only_a_group_must_replace_a_killed_holder(program, tmp_path, backend, variant, rules):
    done = run(program, tmp_path, variant.build(tmp_path), ONE, [{"wait": "15s"}, *KILL_HOLDER, *LOSE_QUORUM], "run", *backend)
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
    """The daemon starts its service in 5 s, and stops it in 4 s. test_role_timing.py has an overlap."""
    done = probe_variant(program, tmp_path, Variant("worker"), "-v", "--strict", "--only", "cluster-holder-killed")
    assert done.returncode == 0, done.stderr
    assert "longest failover: 5.00" in done.stdout and "longest overlap: 1" not in done.stdout, done.stdout


def test_a_lone_instance_runs_where_it_leads(program, tmp_path):
    done = probe(program, tmp_path, [Variant("rank", "OK_HIGHEST").build(tmp_path)], "--active", "serving", "--strict", "--only", "leave-and-join")
    assert done.returncode == 0 and "ran on the last node" in done.stdout and "one instance; --holders" in done.stdout, done.stderr


@pytest.mark.parametrize("macro, role, status", [("FIRST_ENTRY", "serving", 1), ("SOUND", "misspelt", 2)])
def test_a_role_that_nobody_takes_is_a_finding_only_if_the_instances_disagree(program, tmp_path, macro, role, status):
    options = ["--active", role, "--holders", "one", "--agree", "view:", "--only", "cluster-start"]
    done = probe(program, tmp_path, [Variant("rank", macro).build(tmp_path)], *options)
    assert done.returncode == status, done.stderr


def test_a_split_of_two_nodes_is_not_blamed_on_the_program(program, tmp_path):
    scenario = "{scenario: s, cluster: {nodes: 2, quorum: {two_node: 1}}, programs: {peer: {node: 2, boot: true, run: ./app}}, steps: [start: all]}"
    (tmp_path / "s.yaml").write_text(scenario)
    done = probe_variant(program, tmp_path, Variant("rank"), "--only", "cluster-holder-isolated", "s.yaml")
    assert done.returncode == 0 and "0 findings, 0 warnings" in done.stdout and "they need more nodes" in done.stdout, done.stderr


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
    assert done.returncode == 0 and re.search(r"^33 .*all passed", done.stdout, re.M), done.stdout + done.stderr


@pytest.mark.parametrize("defect, scenario, status", [("STALE_CACHE", "holder-corosync-stopped", 0), ("DEAD_COUNTS", "holder-crashed", 1)])
def test_an_id_of_one_instance_accepts_its_defect_in_the_cluster_but_no_missing_failover(program, tmp_path, defect, scenario, status):
    (tmp_path / "udpu.yaml").write_text("totem: {transport: udpu}\n")  # With knet, the daemon reconnects before its node has joined.
    done = probe_variant(program, tmp_path, Variant("rank", defect), "-v", f"--only=cluster-{scenario}", "--known=no-resume:lost-connection", "udpu.yaml")
    assert (done.returncode, "1 known" in done.stdout) == (status, not status), done.stderr
    assert "longest failover: over the grace period, in 1 run\n" in done.stdout
