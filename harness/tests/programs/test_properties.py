"""exclusive, never and sometimes, and one program on several nodes."""

import json
import xml.etree.ElementTree as ElementTree

import pytest

from harness.support import votesim

from .machine_runs import run, write_scenario

pytestmark = pytest.mark.needs("namespaces")

ROLE = {"program": ["a", "b"], "from": "leads", "until": "follows"}
STOP, CONT = ({"signal": {"a": name}} for name in ("STOP", "CONT"))


def check(program, tmp_path, steps, *options, nodes=2, **keys):
    write_scenario(tmp_path, steps, {"nodes": nodes}, **keys)
    return votesim(program, "run", "--programs", "--strict", *options, "s.yaml", cwd=tmp_path)


def rivals(program, tmp_path, a, b, steps, **role):
    programs = {"a": {"node": 1, "run": a + "; sleep 99"}, "b": {"node": 2, "run": b + "; sleep 99"}}
    return check(program, tmp_path, [{"run": "a"}, {"run": "b"}, {"wait": "1s"}, *steps, {"wait": "9s"}], programs=programs, exclusive={**ROLE, **role})


@pytest.mark.parametrize("a, b, steps, overlap", [
    ("echo leads; sleep 5; echo follows", "sleep 2; echo leads", [], ", for 3 s:"),
    ("echo leads", "sleep 2; echo leads; echo follows", [], " s:"),
    ("echo leads; sleep 2; echo follows", "sleep 2; echo leads", [], None),
    ("sleep 2; echo leads", "echo leads; sleep 2; echo follows", [], None),
    ("echo leads; sleep 2; exit", "sleep 3; echo leads", [], None),
    ("echo leads", "sleep 9; echo leads", [{"crash": 1}], None),
    ("echo leads", "sleep 2; echo leads", [{"signal": {"a": "KILL"}}], None),
    ("echo leads; sleep 2; echo follows", "sleep 2; echo leads", [STOP, {**CONT, "after": "5s"}], None),
    ("echo leads; sleep 2; echo follows", "sleep 2; echo leads", [{"freeze": 1, "for": "5s"}], None),
    ("echo leads; sleep 2; sleep 1; echo follows", "sleep 3; echo leads", [STOP, {**CONT, "after": "5s"}], ", for 1 s:"),
    ("echo leads; sleep 2; echo leads; echo follows", "sleep 3; echo leads", [{"freeze": 1, "for": "5s"}], " s:"),
    ("echo leads; sleep 4; echo follows", "sleep 3; echo leads", [{"pause": 1, "for": "5s"}], ", for 1 s:"),
])
def test_when_two_instances_hold_a_role_at_once(program, tmp_path, a, b, steps, overlap):
    done = rivals(program, tmp_path, a, b, steps)
    assert done.returncode == (overlap is not None), done.stdout + done.stderr
    if overlap:
        assert f"{overlap}\n" in done.stderr and done.stderr.count("FAILED") == 1
        assert "a on node 1 at " in done.stderr and "b on node 2 at " in done.stderr and done.stderr.count('s: "leads"') == 2


def test_in_a_line_with_both_texts_the_longer_counts(program, tmp_path):
    assert rivals(program, tmp_path, "echo leads; echo no longer leads", "sleep 1; echo leads", [], until="no longer leads").returncode == 0


@pytest.mark.parametrize("a, overlaps", [("echo rules; sleep 1; echo FAULT", False), ("echo leads; sleep 1; echo follows", False), ("echo rules", True),
                                         ("echo leads; sleep 1; echo no longer rules", False)])
def test_any_text_of_a_list_counts(program, tmp_path, a, overlaps):
    done = rivals(program, tmp_path, a, "sleep 2; echo leads", [], **{"from": ["leads", "rules"], "until": ["follows", "FAULT", "no longer rules"]})
    assert done.returncode == overlaps == ('between "leads" or "rules" and "follows" or "FAULT" or' in done.stderr), done.stderr


@pytest.mark.parametrize("a, steps, overlaps", [
    (["leads 7"], [], True),
    (["leads 77", "leads 7a", "leads 7.1", "leads -7", "leads"], [], False),
    (["leads 7", "leads 8", "follows 8"], [], True),
    (["leads 7", "leads 8", "follows 7"], [], False),
    (["leads 7", "leads 8", "FAULT!"], [], False),
    (["leads 7", "follows 7", "leads 8"], [], False),
    (["leads: 7."], [], True),
    (['{"leads":"7","id":1}'], [], True),
    (["leads=7, since now", "follows (7)"], [], False),
    (["leads 7", "leads 8"], [{"signal": {"a": "KILL"}}], False),
    (["leads 7"], [STOP], False),
    (["leads 7"], [STOP, {**CONT, "after": "5s"}], True),
])
def test_with_keyed_the_next_word_names_the_role(program, tmp_path, a, steps, overlaps):
    lines = "; ".join(f"echo '{line}'; sleep 0.1" for line in a)
    done = rivals(program, tmp_path, lines, "echo leads 9; sleep 2; echo leads 7", steps, until=["follows", "FAULT"], keyed=True)
    assert done.returncode == overlaps == ('s: "leads 7"' in done.stderr), done.stderr


@pytest.mark.parametrize("each, forgets", [("leads $i", True), ("leads $i; echo follows $i; [ $((i % 999)) != 0 ] || sleep 0.1", False)])
def test_keyed_says_when_it_forgets_a_role(program, tmp_path, each, forgets):
    done = rivals(program, tmp_path, f"for i in $(seq 4200); do echo {each}; done; echo leads x", "sleep 2; echo leads x", [], keyed=True)
    assert "two at once" in done.stderr and ("forgets earlier ones" in done.stderr) == forgets


def test_a_role_that_nobody_takes_is_a_warning(program, tmp_path):
    done = rivals(program, tmp_path, "echo Leads", "true", [])
    assert done.returncode == 1 and 'no instance printed a line with "leads"' in done.stderr


def test_a_line_with_two_unrelated_texts_is_a_warning(program, tmp_path):
    done = rivals(program, tmp_path, "echo leads", "sleep 1; echo follows, then leads", [])
    assert done.returncode == 1 and 'a line has both "leads" and "follows", and counts as giving up the role' in done.stderr


@pytest.mark.parametrize("b, is_matched", [("echo LEADS", False), ("echo follows", True)])
def test_a_listed_program_that_prints_neither_text_is_a_warning(program, tmp_path, b, is_matched):
    done = rivals(program, tmp_path, "echo leads", b, [])
    assert (done.returncode == 0) == is_matched == ("exclusive checked nothing of b:" not in done.stderr)


@pytest.mark.parametrize("prefix, quoted", [("%04093d", "00"), ("%0200000d", "00"), ("key=\\0 %d", "key=\\x00 0")])
def test_a_text_is_found_anywhere_in_its_line(program, tmp_path, prefix, quoted):
    steps = [{"wait": "1s", "expect": {"output": {"app": ["leads now"]}}}]
    done = check(program, tmp_path, steps, never={"output": {"app": ["now"]}}, exclusive={"program": "app", "from": "leads"},
                 programs={"app": {"node": "all", "boot": True, "run": f"sleep 0.5; printf '{prefix}leads now\\n' 0; sleep 9"}})
    assert "never: app" in done.stderr and "two at once" in done.stderr and "got no line" not in done.stderr
    assert done.stderr.count(f'{quoted}leads now"') == 3


def test_each_role_of_a_list_is_checked(program, tmp_path):
    roles = [{"program": "app", "from": "reads"}, {"program": "app", "from": "writes on node1"}]
    done = check(program, tmp_path, [{"wait": "1s"}], exclusive=roles,
                 programs={"app": {"node": "all", "boot": True, "run": "echo reads; echo writes on $(hostname); sleep 9"}})
    assert done.stderr.count("FAILED") == 1 and 'after "reads"' in done.stderr


def test_never_quotes_the_first_line_with_each_text(program, tmp_path):
    done = check(program, tmp_path, [{"run": "app"}, {"wait": "3s"}], never={"output": {"app@2": ["panic", "absent"]}},
                 programs={"app": {"node": "all", "run": "sleep 1; echo '<a> panic' >&2; sleep 1; echo panic again"}})
    assert done.returncode == 1 and done.stderr.count("FAILED") == 1
    assert "app@2 on node 2 at 3.5 s" in done.stderr and '"<a> panic"' in done.stderr


def test_steps_and_expectations_name_one_instance_or_all(program, tmp_path):
    steps = [{"run": "app"}, {"wait": "1s", "expect": {"output": {"app": ["on db"], "app@2": ["on web"]}}},
             {"signal": {"app@db1": "TERM"}}, {"wait": "1s", "expect": {"exit": {"app@1": 143, "app": "running"}}},
             {"signal": {"app": "KILL"}}, {"wait": "1s", "expect": {"exit": {"app@1": 143, "app": 137}}}]
    lines = run(program, tmp_path, steps, cluster={"nodes": ["db1", "web", "db2", "idle"]},
                programs={"app": {"node": ["db1", "web", "db2"], "run": "echo on $(hostname); exec sleep 99"}})
    assert lines == ["on db1", "on web", "on db2"]


def test_stop_and_kill_reach_the_children_of_a_shell(program, tmp_path):
    count = {"run": {"node": 1, "command": "cat /run/ticks | wc -l"}}
    steps = [{"run": "a"}, {"wait": "2500ms"}, STOP, {"wait": "9s"}, count, CONT, {"wait": "1500ms"}, {"signal": {"a": "KILL"}}, {"wait": "9s"}, count]
    ticks = {"node": 1, "run": "(while sleep 1; do echo >> /run/ticks; done); true"}
    assert run(program, tmp_path, steps, programs={"a": ticks}) == ["2", "4"]


def test_a_failure_quotes_a_line_from_an_earlier_step(program, tmp_path):
    steps = [{"run": "p"}, {"wait": "2s"}, {"run": {"node": 1, "command": "true"}}, {"expect": {"exit": {"p": "running"}, "output": {"p": ["more"]}}}]
    done = check(program, tmp_path, steps, programs={"p": {"node": 1, "run": "sleep 1; echo TWO LEADERS; exit 3"}})
    assert 'exit status 3; its last line: "TWO LEADERS"' in done.stderr and 'no line in this step; its last line: "TWO LEADERS"' in done.stderr


def test_sometimes_needs_one_seed_that_reaches_it(program, tmp_path):
    keys = {"programs": {"coin": {"node": 1, "run": "od -An -N1 -tu1 /dev/urandom | { read n; echo side $((n % 2)); }"}},
            "sometimes": {"output": {"coin": ["side 0", "side 1"]}}}
    assert check(program, tmp_path, [{"run": "coin"}, {"wait": "1s"}], **keys).returncode == 1
    done = check(program, tmp_path, [{"run": "coin"}, {"wait": "1s"}], "--seeds", "1..8", "--json", "r.json", "--junit", "r.xml", **keys)
    assert done.returncode == 0, done.stdout + done.stderr
    reached = [[entry["reached"] for entry in result["sometimes"]] for result in json.loads((tmp_path / "r.json").read_text())["runs"]]
    assert all(sum(sides) == 1 for sides in reached)
    assert f'coin prints a line with "side 0": true in {sum(sides[0] for sides in reached)} of 8 runs' in done.stdout
    assert ElementTree.parse(tmp_path / "r.xml").getroot().get("failures") == "0"


def test_a_recording_and_a_shrunk_scenario_keep_the_violation(program, tmp_path):
    keys = {"programs": {"app": {"node": "all", "run": "echo leads; sleep 99"}}, "exclusive": {"program": "app", "from": "leads"},
            "sometimes": {"quorate": {"1": False}}}
    assert check(program, tmp_path, [{"isolate": 1}, {"heal": "all"}, {"run": "app"}, {"wait": "1s"}], "--record", "r", **keys).returncode == 1
    assert votesim(program, "shrink", "--programs", "-o", "small.yaml", "s.yaml", cwd=tmp_path).returncode == 0
    assert "partition" not in (tmp_path / "small.yaml").read_text()
    for arguments in (["r"], ["--programs", "small.yaml"]):
        done = votesim(program, "run", *arguments, cwd=tmp_path)
        assert done.stderr.count("FAILED") == 1 and "two at once" in done.stderr, done.stderr
