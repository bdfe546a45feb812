"""An exclusion that cannot see the line that it was written for gets a warning. A sound scenario gets none."""

import json

import pytest

from harness.support import votesim

pytestmark = pytest.mark.needs("namespaces")

LATE = "sleep 20; echo 'state CANDIDATE > MASTER'; sleep 999"
EXCLUDE = "expect: {output_exclude: {app@3: ['> MASTER']}}"
MISSED = "output_exclude has ended with its step"


@pytest.fixture
def run(program, tmp_path):
    def run_strictly(script, steps, head=""):
        (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 3}}\n{head}\nsteps: [start: all, {steps}]\n"
                                         f"programs: {{app: {{node: all, boot: true, run: {json.dumps(script)}}}}}\n")
        done = votesim(program, "run", "-q", "--programs", "--strict", "s.yaml", cwd=tmp_path)
        return done.returncode, " ".join(done.stderr.split())
    return run_strictly


@pytest.mark.parametrize("steps, warning", [
    (f"{{isolate: 3, {EXCLUDE}}}, wait: 1m", MISSED),
    (f"isolate: 3, {EXCLUDE}, wait: 1m", MISSED),
    (f"isolate: 3, {{wait: 1s, {EXCLUDE}}}, wait: 1s, wait: 1s, wait: 1m", MISSED),
    (f"{{isolate: 3, {EXCLUDE}}}, run: {{node: 1, command: 'true'}}, getinfo: {{node: 1}}, wait: 1m", MISSED),
    (f"{{isolate: 3, {EXCLUDE}}}, {{wait: 1m, expect: {{output: {{app@1: [MASTER]}}, output_exclude: {{app@3: [panic]}}}}}}", MISSED),
    ("{isolate: 3, expect: {output_exclude: {app@3: [{regex: 'MASTER$'}]}}}, wait: 1m", MISSED),
    ("{isolate: 3, expect: {output_exclude: {app@3: ['.* > MASTER']}}}, wait: 1m", "write {regex: '.* > MASTER'}"),
    (f"{{isolate: 3, {EXCLUDE}}}, {{wait: 1m, expect: {{output: {{app@3: [MASTER]}}}}}}", ""),
    (f"{{isolate: 3, {EXCLUDE}}}, wait: 1m, expect: {{output: {{app: [MASTER]}}}}", ""),
    (f"{{isolate: 3, {EXCLUDE}}}, heal: all, wait: 1m", ""),
    (f"{{isolate: 3, for: 10s, {EXCLUDE}}}, wait: 1m", ""),
    (f"{{stop: 1, {EXCLUDE}}}, start: 1, wait: 1m", ""),
    (f"{{isolate: 3, {EXCLUDE}}}, wait: 1s", ""),
])
def test_an_excluded_line_that_comes_before_the_next_fault(run, steps, warning):
    status, output = run(LATE, steps)
    assert (status, output.count("[cannot-fail]")) == (bool(warning),) * 2 and warning in output, output


def test_a_line_that_fails_an_exclusion_gets_no_warning_too(run):
    status, output = run(LATE, f"{{isolate: 3, {EXCLUDE}}}, {{wait: 1m, {EXCLUDE}}}")
    assert status == 1 and "cannot-fail" not in output


@pytest.mark.parametrize("text, line, regex", [
    ("state .* > MASTER", "state BACKUP > MASTER", "state .* > MASTER"),
    ("^panic", "panic: out of memory", "^panic"),
    ("MASTER$", "is MASTER", "MASTER$"),
    ("panic|fatal", "a fatal error", "panic|fatal"),
    ("is (leader|master)", "is master", "is (leader|master)"),
    ("lost [0-9]+ writes", "lost 12 writes", "lost [0-9]+ writes"),
    (r"lost \d+ writes", "lost 12 writes", "lost [0-9]+ writes"),
    ("node[23] leads", "node2 leads", "node[23] leads"),
    ("[Mm]aster", "Master", "[Mm]aster"),
    ("state * > MASTER", "state BACKUP > MASTER", "state .* > MASTER"),
    ("state .* > MASTER", "state MASTER > BACKUP", None),
    ("[ERROR]", "[INFO] Ready", None),
    ("app: [ERROR]", "app: Running", None),
    ("[pve-ha] lost", "we have lost", None),
    ("failed.", "failed to connect", None),
    ("retrying...", "retrying now", None),
    ("split brain?", "no split brain", None),
    ("| ERROR |", "started", None),
    ("ERROR | db", "no ERROR so far", None),
    ("E|db", "I|db is up", None),
    ("*** PANIC ***", "no PANIC here", None),
    ("error (fatal)", "error fatal", None),
])
def test_a_plain_text_that_would_match_as_a_pattern(run, text, line, regex):
    def both_keys(item):
        lines = f"{{app: [{json.dumps(item)}]}}"
        return run(f"sleep 2; echo '{line}'; sleep 99", f"{{wait: 5s, expect: {{output_exclude: {lines}}}}}", f"never: {{output: {lines}}}")

    status, output = both_keys(text)
    assert status == bool(regex), output
    if regex:
        assert output.count(f"write {{regex: '{regex}'}}") == 2 and "never compares" in output and "output_exclude compares" in output
        status, output = both_keys({"regex": regex})
        assert status == 1 and "cannot-fail" not in output
