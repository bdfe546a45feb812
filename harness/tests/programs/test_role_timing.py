"""When a role may be taken and must be given up: overlaps, knowing claims, `release_within`, and a holder that is absent."""

import json
import re

import pytest
import yaml

from harness.mutation import roles
from harness.support import votesim
from harness.votesim import CheckFailed, Cluster

from .machine_runs import write_scenario

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

REAL = pytest.param("--real", marks=pytest.mark.needs("corosync"))
ROLE = {"program": "app", "from": "leading", "until": "standby", "within": "60s"}
ONE = {**ROLE, "holders": "one"}
SETTLE, DUE = {"wait": "10s"}, {"wait": "70s"}
ISOLATION = [SETTLE, {"isolate": 1}, DUE]
LOSS = [SETTLE, {"stop": [2, 3]}, DUE]
FREEZE = [SETTLE, {"freeze": 1}, {"wait": "30s"}, {"resume": 1}, DUE]


@pytest.fixture(scope="module")
def keeper(tmp_path_factory):
    directory = tmp_path_factory.mktemp("keeper")
    return str(directory / roles.build(directory))


@pytest.fixture
def run(program, keeper, tmp_path):
    """Returns what has failed, and the text of the failures."""
    def run(arguments, need, steps, *options, command="run"):
        programs = {"app": {"node": "all", "boot": True, "run": f"{keeper} {arguments}"}}
        write_scenario(tmp_path, steps, {"nodes": 3}, programs=programs, needs_quorum=need, tags=["program-failed", "inherited-needs_quorum"])
        done = votesim(program, command, "--programs", "--json=r.json", *options, "s.yaml", cwd=tmp_path, timeout=300)
        assert done.returncode != 2, done.stderr
        failed = failures(tmp_path)
        assert done.returncode == bool(failed), done.stdout + done.stderr
        return failed, " ".join(done.stderr.split())
    return run


def failures(directory):
    verdicts = [verdict for each in json.loads((directory / "r.json").read_text())["runs"] for verdict in each["verdicts"]]
    return sorted({verdict.get("rule") or verdict.get("warning") or verdict["expected"].split(":")[0] for verdict in verdicts if verdict["kind"] != "finding"})


@pytest.mark.parametrize("backend", ["--strict", REAL])
def test_an_overlap_fails_with_its_length_and_both_holders(run, backend):
    failed, text = run("stop=30000", ONE, ISOLATION, backend)
    assert failed == ["two-holders"]
    assert re.search(r"held it for 2[67][.\d]* s: app@1 on node 1 .*app@2 on node 2 .*app@1 was sent a callback without quorum", text), text
    assert run("stop=2000", ONE, ISOLATION, backend)[0] == []


@pytest.mark.parametrize("arguments, need, steps, failed", [
    ("hold=0 stop=50", ONE, ISOLATION, []),
    ("hold=0 stop=500", ONE, ISOLATION, ["two-holders"]),
    ("stop=4000", ONE, ISOLATION, ["two-holders"]),
    ("stop=4000", {**ONE, "overlap": "2s"}, ISOLATION, []),
    ("stop=4000", ROLE, ISOLATION, []),
    ("slow-yield", ONE, [SETTLE, {"restart": 1}, DUE], ["two-holders"]),
    ("stop=2000", {**ONE, "release_within": "5s"}, FREEZE, []),
    ("stop=2000", {**ONE, "release_within": "1s"}, FREEZE, ["two-holders"]),
    ("stop=2000", {**ONE, "release_within": "5s"}, [SETTLE, {"pause": 1}, {"wait": "30s"}, {"resume": 1}, DUE], []),
])
def test_an_overlap_counts_while_the_daemon_could_know(run, arguments, need, steps, failed):
    assert run(arguments, need, steps)[0] == failed


@pytest.mark.parametrize("backend", ["--strict", REAL])
@pytest.mark.parametrize("arguments, loss, reading", [
    ("keeps-claim", {"stop": [2, 3]}, "read a callback without quorum"),
    ("claim-survives-outage", {"kill": 1}, "got CS_ERR_LIBRARY"),
])
def test_a_claim_after_a_reading_of_the_loss_fails_at_once(run, backend, arguments, loss, reading):
    steps = [{"wait": "1s"}, loss, DUE]
    failed, text = run(f"hold=20000 {arguments}", ROLE, steps, backend)
    assert failed == ["needs_quorum"] and f"it takes the role, although it {reading}" in text, text
    for control in "rechecks", "blind":
        assert run(f"hold=20000 {control}", ROLE, steps, backend)[0] == []


def test_a_holder_may_repeat_its_line_while_it_stops(run):
    assert run("repeats stop=3000", ROLE, LOSS)[0] == []


@pytest.mark.parametrize("arguments, steps, failed", [
    ("sound", LOSS, []),
    ("stop=2000", LOSS, ["needs_quorum"]),
    ("stop=300", [{"clock": {"node": 1, "drift": "-50%"}}, *LOSS], []),
    ("stop=300", [SETTLE, {"signal": {"app@1": "STOP"}}, {"stop": [2, 3]}, SETTLE, {"signal": {"app@1": "CONT"}}, DUE], []),
    ("stop=2000", [SETTLE, {"signal": {"app@1": "STOP"}}, {"stop": [2, 3]}, SETTLE, {"signal": {"app@1": "CONT"}}, DUE], ["needs_quorum"]),
])
def test_the_release_has_its_own_deadline(run, arguments, steps, failed):
    assert run(arguments, {**ONE, "release_within": "500ms"}, steps)[0] == failed


def test_overlap_needs_one_holder(program, tmp_path):
    write_scenario(tmp_path, [], programs={"app": {"node": 1, "run": "true"}}, needs_quorum={**ROLE, "overlap": "1s"})
    done = votesim(program, "lint", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and "add 'holders: one'" in done.stderr


@pytest.mark.parametrize("line, failed", [
    ("false || true", ["early-exit"]),
    ("timeout 5 {} || true", ["early-exit"]),
    ("{} || true", []),
])
def test_a_holder_must_not_exit_without_a_reason(program, keeper, tmp_path, line, failed):
    programs = {"app": {"node": "all", "boot": True, "run": line.format(keeper)}}
    write_scenario(tmp_path, [{"wait": "90s"}, {"stop": 1}, DUE], {"nodes": 3}, programs=programs, needs_quorum=ROLE,
                   tags=["inherited-needs_quorum", "program-failed"])
    done = votesim(program, "run", "--programs", "--json=r.json", "s.yaml", cwd=tmp_path)
    assert (done.returncode, failures(tmp_path)) == (len(failed), failed), done.stdout + done.stderr


@pytest.mark.parametrize("arguments, only, finding", [
    ("stop=4000", "cluster-holder-isolated", "two-holders:peer-failure"),
    ("claim-survives-outage", "*-in-delay-*", "needs-quorum:pending-role"),
    ("peers keeps-claim", "cluster-claim-*", "needs-quorum:peer-failure"),
    ("wall-lease stop=2000", "loss-clock-*", "needs-quorum:clock-jump"),
    ("wall-lease exact-second stop=2000", "loss-clock-forward", "needs-quorum:clock-jump"),
    ("peers wall-lease stop=2000", "cluster-loss-clock-*", "needs-quorum:clock-jump"),
])
def test_probe_aims_at_the_timers_of_a_role(program, keeper, tmp_path, arguments, only, finding):
    def probe(*words):
        return votesim(program, "probe", "-q", *roles.OPTIONS, f"--only={only}", "--", keeper, *words, cwd=tmp_path, timeout=300)
    done = probe(*arguments.split())
    assert done.returncode == 1 and re.findall(r"--known (\S+)", done.stderr) == [finding], done.stdout + done.stderr
    done = probe("stop=2000", *["peers"] * ("peers" in arguments))
    assert done.returncode == 0, done.stdout + done.stderr


def test_the_summary_has_the_longest_overlap(program, keeper, tmp_path):
    done = votesim(program, "probe", "-q", "-v", *roles.OPTIONS, "--only=cluster-holder-isolated", "--", keeper, "stop=4000", cwd=tmp_path, timeout=300)
    assert re.search(r"longest overlap: 1(\.0\d*)? s", done.stdout), done.stdout[-1000:]


def test_probe_steps_no_clock_if_the_role_ends_at_once(program, keeper, tmp_path):
    done = votesim(program, "probe", *roles.OPTIONS, "--only=*loss-clock-*", "--", keeper, cwd=tmp_path, timeout=300)
    assert done.returncode == 2 and "loss-clock" in done.stderr, done.stdout + done.stderr


@pytest.mark.parametrize("stop_ms, release, status", [(0, "5s", 0), (4200, "9s", 1)])
def test_init_measures_the_release_and_accepts_no_overlap(program, keeper, tmp_path, stop_ms, release, status):
    done = votesim(program, "init", "--", keeper, f"stop={stop_ms}", cwd=tmp_path, timeout=300)
    assert done.returncode == 0 and ("two instances held the role at once" in done.stdout) == bool(status), done.stdout + done.stderr
    need = yaml.safe_load((tmp_path / "votesim.yaml").read_text())["needs_quorum"]
    assert (need["holders"], need["release_within"], need.get("overlap")) == ("one", release, None)
    done = votesim(program, "test", "--only=probe-cluster-holder-isolated", cwd=tmp_path, timeout=300)
    assert done.returncode == status and ("two-holders" in done.stderr) == bool(status), done.stdout + done.stderr


@pytest.mark.parametrize("arguments, status", [("stop=4000", 1), ("stop=2000", 0)])
def test_a_search_finds_an_overlap(program, keeper, tmp_path, arguments, status):
    write_scenario(tmp_path, [DUE], {"nodes": 3}, programs={"app": {"node": "all", "boot": True, "run": f"{keeper} {arguments}"}},
                   needs_quorum={**ONE, "release_within": "10s"}, tags=["program-failed"])
    done = votesim(program, "swarm", "--programs", "--runs=20", "s.yaml", cwd=tmp_path, timeout=600)
    assert done.returncode == status and ("two-holders" in done.stdout + done.stderr) == bool(status), done.stdout + done.stderr


def test_a_python_test_fails_for_an_overlap(keeper):
    def isolate_the_holder(arguments):
        with Cluster(nodes=3, programs={"app": {"node": "all", "boot": True, "run": [keeper, arguments]}}, needs_quorum=ONE) as cluster:
            cluster.start()
            cluster.wait(10)
            cluster.isolate(1)
            cluster.wait(70)
    isolate_the_holder("stop=2000")
    with pytest.raises(CheckFailed, match="two-holders"):
        isolate_the_holder("stop=4000")
