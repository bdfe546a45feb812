"""`NAME@others`, the advice for a missing line, and what --update does with lines."""

import json

import pytest

from harness.support import votesim

pytestmark = pytest.mark.needs("namespaces")

TICKS = "while sleep 1; do echo 'role=BACKUP members=3'; done"


@pytest.fixture
def run(program, tmp_path):
    def run_strictly(script, steps, *options):
        """Returns the status, the output, and whether the file has changed."""
        text = (f"scenario: s\ncluster: {{nodes: 3}}\nsteps: [start: all, {steps}]\n"
                f"programs: {{app: {{node: all, boot: true, run: {json.dumps(script)}}}}}\n")
        (tmp_path / "s.yaml").write_text(text)
        done = votesim(program, "run", "-q", "--programs", "--strict", *options, "s.yaml", cwd=tmp_path)
        return done.returncode, " ".join(done.stderr.split()), (tmp_path / "s.yaml").read_text() != text
    return run_strictly


@pytest.mark.parametrize("steps, status, message", [
    ("{crash: 1, expect: {output: {app@others: [role]}}}", 0, ""),
    ("{crash: 1, expect: {output: {app@others: [MASTER], app@2: [role]}}}", 1, 'app@3 prints a line with "MASTER"'),
    ("{crash: 1, expect: {output_exclude: {app@others: [MASTER]}}}", 0, ""),
    ("{crash: 1, expect: {output_exclude: {app@2: [MASTER], app@others: [role]}}}", 1, 'app@3 prints no line with "role"'),
    ("crash: 1, {wait: 2s, expect: {exit: {app@others: running}}}", 0, ""),
    ("{crash: [1, 2], expect: {output: {app@3: [role], app@others: [role]}}}", 2, "no such instance is left"),
    ("{restart: all, expect: {output: {app@others: [role]}}}", 2, "no such instance is left"),
    ("{crash: 1, expect: {output: {ap@others: [role]}}}", 2, "unknown program"),
])
def test_others(run, steps, status, message):
    result, output, _ = run(TICKS, steps)
    assert result == status and message in output and output.count("FAILED") == (status == 1), output


@pytest.mark.parametrize("script, step, wrong, advice, advised", [
    (TICKS, "crash: 1", "app: [role]", "down since step 1 (crash 1); for the instances on the running nodes, write 'app@others'", "app@others: [role]"),
    (TICKS, "crash: 1", "app@1: [role]", "why node 1 has been down since step 1 (crash 1) events", "app@2: [role]"),
    (TICKS, "wait: 2s", "app@1: ['role=.* members']", "write {regex: 'role=.* members'}", "app@1: [{regex: 'role=.* members'}]"),
    ("sleep 1; echo a=1 b=2; sleep 9", "wait: 2s", "app@1: [a=1, b=2]", "each text needs its own line", "app@1: [a=1 b=2]"),
    ("sleep 1; echo one; echo two; sleep 9", "wait: 2s", "app@1: [two, one]", "in the listed order", "app@1: [one, two]"),
])
def test_the_advice_for_a_missing_line_makes_the_scenario_pass(run, script, step, wrong, advice, advised):
    status, output, _ = run(script, f"{{{step}, expect: {{output: {{{wrong}}}}}}}")
    assert status == 1 and advice in output and "'within'" not in output, output
    assert run(script, f"{{{step}, expect: {{output: {{{advised}}}}}}}")[0] == 0


@pytest.mark.parametrize("nodes, why", [
    ("{3: dead}", "'nodes' must list every node; 1 and 2 are missing"),
    ("{1: member, 3: dead}", "'nodes' must list every node; 2 is missing"),
    ("{1: member}", "'nodes' must list every node; 2 and 3 are missing"),
    ("{2: dead}", "node 2 is running"),
])
@pytest.mark.parametrize("key", ["callbacks_last", "callbacks_include"])
def test_a_callback_lists_every_node(run, key, nodes, why):
    status, output, _ = run("sleep 99", f"trackstart: {{node: 1, client: c}}, {{stop: 3, expect: {{{key}: {{c: [quorum: {{nodes: {nodes}}}]}}}}}}")
    assert status == 1 and why in output, output


@pytest.mark.parametrize("step", [
    "{crash: 1, expect: {within: 20s, output: {app@2: [MASTER]}}}",
    "{crash: 1, expect: {output: {app@2: [BACKUP, MASTER]}}}",
    "{crash: 1, expect: {output: {app: [BACKUP]}}}",
    "{crash: 1, expect: {output: {app@others: [MASTER]}}}",
    "{wait: 2s, expect: {output: {app: [{regex: MASTER}]}}}",
    "{run: {node: 1, command: echo no}, expect: {output: [yes]}}",
    "crash: 1, {pause: 2, for: 10s, expect: {output: {app@3: [MASTER]}}}",
])
def test_update_never_turns_a_missing_line_into_a_pass(run, step):
    status, output, has_changed = run(TICKS, step, "--update")
    assert (status, has_changed) == (1, False) and "an expected line is missing" in output and "left out" not in output, output


def test_update_fills_in_others(run, tmp_path):
    assert run(TICKS, "{crash: 1, expect: {output: {app@others: }}}", "--update")[0] == 0
    assert 'app@others: ["role=BACKUP members=3"]' in (tmp_path / "s.yaml").read_text()


STAMPS = ["2030-01-01 00:00:13 ", "2030-01-01T00:00:13.123456Z ", "2030-01-01T00:00:13+00:00 ", "[2030-01-01 00:00:13,123] ", "2030/01/01 00:00:13 ",
          "Jan  1 00:00:13 ", "Tue Jan  1 00:00:13 UTC 2030: ", "00:00:13.123 - ", "[00:00:13]", "[   13.123456] ", "13.123 ", "1893456013 ",
          "1893456013.123: ", "I0101 00:00:13.123456 ", "INFO 2030-01-01 00:00:13 ", 'time="2030-01-01T00:00:13Z" ', "ts=1893456013.5 "]
UNSTAMPED = ["lease until 00:00:13 now", "3 members", "10.0.0.1 is up", "1.5 votes", "2030-01-01 is a date", "52:54:00:12:34:56 is up"]


def test_update_leaves_out_a_leading_time_stamp(program, run, tmp_path):
    texts = [f"state {number}" for number in range(len(STAMPS))]
    (tmp_path / "lines").write_text("\n".join([*map(str.__add__, STAMPS, texts), "00:00:13", *UNSTAMPED, ""]))
    assert run("sleep 9", "{run: {node: 1, command: cat lines}, expect: {output: }}", "--update")[0] == 0
    [scenario] = map(json.loads, votesim(program, "check", "--json", "s.yaml", cwd=tmp_path).stdout.splitlines())
    assert json.dumps(texts + UNSTAMPED) in json.dumps(scenario), (tmp_path / "s.yaml").read_text()
