"""Ranges, a plain list for `members`, `output_exclude` and `fenced`."""

import json
import re
import shutil
from pathlib import Path

import pytest

from harness.support import ROOT, need, votesim


@pytest.fixture
def call(program, tmp_path):
    def command(text, *arguments):
        (tmp_path / "s.yaml").write_text("scenario: s\n" + text)
        return votesim(program, *arguments, "s.yaml", cwd=tmp_path)
    return command


EVERYWHERE = """\
cluster: {nodes: [ITEMS, 1, 5], groups: {a: LIST, b: [1, ITEMS]}, quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: LIST}}
programs: {p: {node: LIST, run: "true"}}
steps:
  - start: [1, ITEMS]
  - trackstart: {node: LIST, client: app}
  - partition: [LIST, [1]]
    expect: {quorate: {GROUP: true, 3: false}, members: LIST, callbacks: {app@GROUP: [nodelist: {members: [ITEMS]}]}}
  - isolate: LIST
  - link: {from: 1, to: LIST, up: false}
  - link: {between: [LIST, 1], up: false}
  - restart: {node: b, down: 1s}
  - reload: {nodes: [1, ITEMS, 6..9], on: LIST}
"""


def test_a_range_is_the_list_of_its_ids(call):
    def parsed(whole, items, group):
        done = call(EVERYWHERE.replace("LIST", whole).replace("ITEMS", items).replace("GROUP", group), "check", "--json")
        assert done.returncode == 0, done.stderr
        return json.loads(done.stdout)
    assert parsed("2..4     ", "2..4   ", "2..4") == parsed("[2, 3, 4]", "2, 3, 4", "a   ")


@pytest.mark.parametrize("step, error", [
    ("crash: 3..1", "the range 3..1 is empty: write 1..3"), ("crash: 2..4", "there is no node 4"), ("crash: [1..2, 2]", "node 2 is listed twice"),
    ("crash: 0..4294967295", "more than 4096 nodes"), ("run: {node: 1..2, command: ls}", "name a single node here"),
    ("expect: {fenced: []}", "fenced: only a program can reset or fence a node"),
])
def test_input_error(call, step, error):
    done = call(f"cluster: {{nodes: 3}}\nsteps: [start: all, {step}]", "check")
    assert done.returncode == 2 and error in done.stderr


@pytest.mark.parametrize("verb, expect, status", [("crash", "members: [1, 2]", 0), ("isolate", "members: [1, 2]", 1), ("crash", "always: {members: 1..3}", 1)])
def test_a_plain_list_of_members_is_that_of_all_running_nodes(call, verb, expect, status):
    assert call(f"cluster: {{nodes: 3}}\nsteps: [start: all, {{{verb}: 3, expect: {{{expect}}}}}]", "run", "--strict").returncode == status


@pytest.mark.needs("virtual nodes")
@pytest.mark.parametrize("steps, failure", [
    ("{wait: 9s, expect: {output_exclude: {app: [fatal]}}}", ""),
    ("{wait: 9s, expect: {output_exclude: {app@2: [fatal, panic]}}}", 'app@2 prints no line with "panic"'),
    ("{wait: 9s, expect: {output: {app: [panic]}}}, {wait: 1s, expect: {output_exclude: {app: [panic]}}}", ""),
    ("wait: 9s, {wait: 1s, expect: {output_exclude: {app: [panic]}}}", "in step 2, whose lines this step also sees"),
    ("{wait: 9s, expect: {output: {app: [panic]}}}, expect: {output_exclude: {app: [panic]}}", 'it printed "a panic"'),
    ("wait: 99s, {stop: 2, expect: {output_exclude: {app: [panic]}}}", "app@1 does not run in this step"),
    ("{wait: 1s, expect: {output_exclude: {app: []}}}", "an empty output_exclude"),
    ("{isolate: 2, expect: {output_exclude: {app: [panic]}}}, {wait: 9s, after: 1s}", "misses the effect of this step"),
])
def test_output_exclude(call, steps, failure):
    done = call(f"cluster: {{nodes: 2}}\nprograms: {{app: {{node: all, run: sleep 5; echo a panic; sleep 60}}}}\nsteps: [start: all, run: app, {steps}]",
                "run", "--programs", "--strict")
    assert done.returncode == bool(failure) and failure in done.stderr, done.stderr


@pytest.mark.full("Pacemaker")
def test_fenced(call, tmp_path):
    need("pacemakerd", "pacemaker")
    shutil.copy(f"{ROOT}/scenarios/services/corosync.conf", tmp_path)
    (tmp_path / "cib.xml").write_text(re.sub('<nvpair [^>]*"stonith-enabled"[^>]*>', "", Path(ROOT, "scenarios/services/cib.xml").read_text()))
    text = ("cluster: {corosync_conf: corosync.conf}\npacemaker: {cib: cib.xml, agents: stand-ins, fencing: votesim}\n"
            "steps: [{start: all, expect: {fenced: [%s]}}, crash: 2, expect: {fenced: [%s]}, {wait: 1s, expect: {fenced: []}}]")
    done = call(text % ("1", ""), "run", "--programs")
    assert done.stderr.count("FAILED") == 2 and "it fenced no node" in done.stderr and "Pacemaker fences no node" in done.stderr
    assert call(text % ("1", ""), "run", "--programs", "--update").returncode == 0
    assert (tmp_path / "s.yaml").read_text().endswith(text % ("", "2"))
