"""A pass means that it was checked: the account of probe, what a baseline keeps of it, and the designs that excuse a check."""

import json
import re
from pathlib import Path

import pytest
from lxml import etree

from harness.mutation import severity
from harness.mutation.probe_case import Driver
from harness.support import ROOT, votesim

from .client_programs import build_client
from .test_probe import ROLE, probe
from .test_probe_cluster import run
from .test_requests import CHECK, IDLE, ON_FIRST, ids, keys

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

START = ["--grace=5s", "--only=cluster-start"]
FORMAT_1 = "# votesim baseline 1\n"


@pytest.fixture
def graded(program, tmp_path):
    severity.build(tmp_path)

    def run_probe(*options, defect="none", grade="99", kind="cluster"):
        return probe(program, tmp_path, ["./graded", kind, defect, grade], *options)
    return run_probe


def commands(state="", request="./graded put $VOTESIM_REQUEST"):
    return ["--request", request, "--state", f"./graded list{state}"]


def account(path):
    return {each["id"]: each["state"] for each in json.loads(path.read_text())["checks"]}


@pytest.mark.parametrize("state, status, lost_write", [
    ("", 0, "checked"),
    (" | tail -n 12", 0, "checked"),
    (" | sort | md5sum", 0, "not-applicable"),
    (" | awk 'NR % 3 == 0'", 1, "checked"),  # as if concurrent writes overwrote each other
    (" | head -n 60", 1, "checked"),  # it takes more requests than any scenario has
    (" | tail -n +4", 1, "checked"),  # only the oldest words are lost, but not for lack of space
    (f" | if {ON_FIRST}; then echo nothing; else cat; fi", 1, "checked"),
])
def test_only_a_bounded_state_or_a_digest_may_lack_words(graded, tmp_path, state, status, lost_write):
    done = graded(*START, *commands(state), "--json=r.json")
    assert (done.returncode, account(tmp_path / "r.json")["lost-write"]) == (status, lost_write), done.stdout + done.stderr
    assert ("lost-write:with-peers" in ids(done)) == bool(status) and ("which is taken for" in done.stdout) == (not status and state != "")


@pytest.mark.parametrize("request_command, status, text", [
    (f"{ON_FIRST} && ./graded put $VOTESIM_REQUEST", 0, "served_by: one; some nodes refuse"),
    (f"echo >> /run/count; {ON_FIRST} || [ $(wc -l < /run/count) -lt 9 ] && ./graded put $VOTESIM_REQUEST", 1, "served_by: all"),
])
def test_only_a_node_that_never_serves_is_taken_for_a_backup(graded, request_command, status, text):
    done = graded("-v", *START, *commands(request=request_command))
    assert done.returncode == status and text in done.stdout, done.stdout + done.stderr


def test_requests_without_effect_check_nothing(program, graded, tmp_path):
    done = graded(*START, *commands(request="./graded put key-"))
    assert done.returncode == 2 and "no acknowledged request has changed the state" in done.stderr
    for command, status in ("echo >> shared", 0), ("true", 1):
        (tmp_path / "shared").touch()
        done = run(program, tmp_path, IDLE, keys(command, "wc -l < shared"), [CHECK], "run")
        assert done.returncode == status and ("no acknowledged request has changed the state" in done.stderr) == bool(status), done.stderr


def test_words_of_an_earlier_run_are_refused(program, tmp_path):
    properties = keys("echo $VOTESIM_REQUEST >> shared", "sort -u shared", True)
    first, second = (run(program, tmp_path, IDLE, properties, [CHECK], "run", "--share", ".") for _ in range(2))
    assert (first.returncode, second.returncode) == (0, 2) and "before its request was sent" in second.stderr


@pytest.mark.parametrize("cluster, fault", [
    ({"nodes": 2, "quorum": {"two_node": True}}, {"crash": 2}), ({"nodes": 2, "quorum": {"two_node": True}}, {"isolate": 2}),
    ({"nodes": 4, "quorum": {"auto_tie_breaker": True}}, {"crash": [3, 4]}),
])
@pytest.mark.parametrize("command, rules", [("true", []), ("false", ["request-fails"]), ("sleep 999", ["request-hangs"])])
def test_a_quorate_half_must_serve(program, tmp_path, cluster, fault, command, rules):
    properties = keys(f"[ ! -e /run/alone ] || {command}") | {"cluster": cluster, "tags": ["H3"]}
    survivors = (1, 2)[:cluster["nodes"] // 2 + ("isolate" in fault)]
    steps = [fault, *({"run": {"node": node, "command": "touch /run/alone"}} for node in survivors), {"wait": "45s"}]
    done = run(program, tmp_path, IDLE, properties, steps)
    assert re.findall(r"^  rule +([\w-]+):", done.stderr, re.M) == rules and "never due" not in done.stdout, done.stderr + done.stdout


@pytest.mark.parametrize("ending, found", [("kill -SEGV $$", ["crash:client-command"]), ("exit 1", [])])
def test_a_command_may_fail_but_not_crash(graded, ending, found):
    done = graded("--grace=5s", "--only=cluster-holder-isolated", "--request", f"./graded put $VOTESIM_REQUEST || {ending}")
    assert (ids(done), done.returncode) == (found, len(found)), done.stderr


@pytest.mark.parametrize("script, waits", [("exec ./graded alone none 99", False),
                                           ("until [ $(corosync-quorumtool -l | grep -c node) = 3 ]; do sleep 5; done; exec ./graded alone none 99", True)])
def test_a_daemon_that_waits_for_all_nodes_is_named(program, graded, tmp_path, script, waits):
    options = [*severity.ROLE, "--only=absent-node", "--baseline=file"]
    assert graded(*options, "--update", kind="alone").returncode == 0
    done = probe(program, tmp_path, ["sh", "-c", script], *options)
    assert done.returncode == waits and ("it stayed idle until all nodes had joined" in done.stdout) == waits, done.stdout + done.stderr


def test_each_report_has_the_account(graded, tmp_path):
    (tmp_path / "s.yaml").write_text("{scenario: s, cluster: {nodes: 3}, programs: {x: {node: 1, run: 'true'}}, never: {output: {x: [a]}},"
                                     " steps: [start: all]}")
    done = graded(*START, *commands(), "--json=r.json", "--junit=r.xml", "--report=html", "s.yaml")
    results, junit = json.loads((tmp_path / "r.json").read_text()), etree.parse(tmp_path / "r.xml")
    etree.XMLSchema(file=f"{ROOT}/reports/junit.xsd").assertValid(junit)
    assert done.returncode == 1 and "but not everything was checked" in done.stdout
    assert results["facts"]["has_requests"] == "true" and [each["id"] for each in results["failures"]] == ["not-checked"]
    assert {f"{state}:{name}" for name, state in account(tmp_path / "r.json").items()} <= set(junit.xpath("//property/@name"))
    assert junit.xpath("//failure/@type") == ["not-checked"] and "property:never" in (tmp_path / "html/index.html").read_text()


@pytest.mark.parametrize("wait, state", [("12s", "checked"), ("1s", "not-checked")])
def test_run_has_an_account_of_its_claims(program, tmp_path, wait, state):
    done = run(program, tmp_path, IDLE, keys("true"), [{"wait": wait}], "run", "--json=r.json")
    assert account(tmp_path / "r.json") == {"requests": state} and done.returncode == (state != "checked")


def test_the_tag_probe_excuses_nothing_without_a_probed_client(program, tmp_path):
    for programs in "", "programs: {x: {node: 1, boot: true, run: sleep 999}},":
        (tmp_path / "s.yaml").write_text("{scenario: s, tags: [probe], cluster: {nodes: 4, quorum: {auto_tie_breaker: 1}}, " + programs +
                                         " steps: [start: [1, 2, 3], pause: 2, pause: 3, start: 4]}")
        done = votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path)
        assert done.returncode == 1 and "I2" in done.stderr, done.stdout + done.stderr


# ---- baselines ----

@pytest.mark.parametrize("weaker, text", [
    (commands(" | tail -n 12"), "has_requests is newest, and was true"),
    (commands(" | sort | md5sum"), "has_requests is false, and was true"),
    (commands(request=f"{ON_FIRST} && ./graded put $VOTESIM_REQUEST"), "served_by is one, and was all"),
])
def test_a_weaker_fact_fails_until_it_is_accepted(graded, weaker, text):
    options = ["--grace=5s", "--only=cluster-start", "--baseline=file"]
    assert [graded(*options, *commands(), *more).returncode for more in (["--update"], [])] == [0, 0]
    done = graded(*options, *weaker)
    assert done.returncode == 1 and text in done.stdout, done.stdout
    assert [graded(*options, *given).returncode for given in ([*weaker, "--update"], weaker, commands())] == [0, 0, 0]


def test_a_rule_that_was_not_checked_may_still_fail(graded, tmp_path):
    (tmp_path / "file").write_text(FORMAT_1 + "probe-cluster-start lost-write lost-write:with-peers\n")
    fixed, unchecked = (graded("--grace=5s", "--only=cluster-start", "--baseline=file", *commands(state)) for state in ("", " | md5sum"))
    assert fixed.returncode == 0 and "no longer fails: lost-write" in fixed.stdout
    assert unchecked.returncode == 1 and "no longer fails" not in unchecked.stdout and "not checked, so it may still fail: lost-write" in unchecked.stdout


def test_a_failed_restart_is_not_fixed_by_a_run_without_a_power_loss(graded, tmp_path):
    (tmp_path / "file").write_text(FORMAT_1 + "probe-cluster-start no-restart no-restart:power-loss\n")
    done = graded("--grace=5s", "--only=cluster-start", "--baseline=file", *commands())
    assert done.returncode == 1 and "not checked, so it may still fail: no-restart" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize("line, options, status, text", [
    ("probe-gone crash:main crash:main", [], 1, "not run, so it may still fail: crash:main, in probe-gone"),
    ("probe-gone passes", [], 0, "not applicable: 1 line of the baseline"),
    ("probe-cluster-two-leave no-holder no-holder:peer-failure", [], 2, "give --holders"),
    ("probe-cluster-start passes", [], 2, "give --holders"),
    ("probe-cluster-start passes", ["--update"], 0, "wrote the baseline"),
    ("checked needs-quorum", [], 2, "not checked: the baseline's needs-quorum"),
])
def test_a_line_that_the_command_cannot_check(graded, tmp_path, line, options, status, text):
    (tmp_path / "file").write_text(f"{FORMAT_1}{line}\n")
    done = graded("--baseline=file", "--grace=5s", "--shard=1/40", *options, kind="alone")
    assert done.returncode == status and text in done.stdout and "no longer fails" not in done.stdout, done.stdout + done.stderr
    assert graded("--baseline=file", "--only=leave-and-join", kind="alone").returncode == 0


def test_an_update_resolves_a_merge_conflict(graded, tmp_path):
    text = f"{FORMAT_1}<<<<<<< HEAD\nprobe-flapping leak leak:no-fault\n||||||| base\nprobe-old passes\n=======\nprobe-flapping passes\n>>>>>>> fix\n"
    (tmp_path / "file").write_text(text)
    for options, error in ([], "file:2: this is a merge conflict"), (["--update", "--only=quorum-lost"], "file:2: this merge conflict is about"):
        done = graded("--baseline=file", *options, kind="alone")
        assert done.returncode == 2 and error in done.stderr and (tmp_path / "file").read_text() == text, done.stderr
    assert graded("--baseline=file", "--update", "--only=flapping", kind="alone").returncode == 0
    assert [line for line in (tmp_path / "file").read_text().splitlines() if not line.startswith(("#", "checked"))] == ["probe-flapping passes"]


# ---- the options of a role ----

def test_the_texts_of_a_role_may_be_repeated(program, tmp_path):
    command = ["sh", "-c", f"stdbuf -oL {build_client(tmp_path, 'variants')} | sed -u 's/serving/up  (1+)/; s/suspended/down/'"]
    both = probe(program, tmp_path, command, "--active=leads", "--active=up (1+)", "--inactive=down", "--inactive=fenced", "--only=quorum-lost", "-v")
    assert both.returncode == 0 and "gave the role up" in both.stdout and not both.stderr, both.stderr
    typo = probe(program, tmp_path, command, "--active=up (1+)", "--inactive=dwon", "--only=quorum-lost")
    assert typo.returncode == 1 and 'no run printed "dwon"' in typo.stderr
    assert probe(program, tmp_path, command, *ROLE, "--inactive=serving").returncode == 2


# ---- a sample of `make sensitivity` ----

@pytest.mark.parametrize("rule, nodes, only", [
    ("early-exit", 3, "corosync-killed"), ("no-resume", 2, "corosync-killed"), ("needs-quorum", 5, "corosync-*"),
    ("request-fails", 2, "cluster-holder-crashed"), ("lost-write", 3, "cluster-holder-crashed"),
    ("no-restart", 2, "cluster-power-[hl]*[es]"), ("no-restart", 3, "cluster-power-[hr]*[et]"), ("no-holder", 5, "cluster-holder-[cs][rt]*[dt]"),
])
def test_a_worse_defect_never_passes_where_a_milder_one_fails(program, rule, nodes, only):
    driver = Driver(Path(program))
    for case in severity.control(severity.RULES[rule], nodes, only), *severity.worse_cases(severity.RULES[rule], nodes, only):
        is_right, outcome = driver.check(case)
        assert is_right, f"{case.name}: {outcome.output}"
