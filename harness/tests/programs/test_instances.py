"""An instance of a program lives, and is heard, while any of its processes does."""

import pytest

from harness.support import votesim

from .machine_runs import command, run, write_scenario

pytestmark = pytest.mark.needs("namespaces")

ROLE = {"program": ["a", "b"], "from": "leads"}


def check(program, tmp_path, steps, *options, **keys):
    write_scenario(tmp_path, steps, **keys)
    return votesim(program, "run", "--programs", "--strict", *options, "s.yaml", cwd=tmp_path)


def daemon(text):
    return {"node": 1, "boot": True, "run": text}


@pytest.mark.parametrize("start", ["(sleep 2; echo panic; sleep 99) &", "setsid -f sh -c 'sleep 2; printf panic >&2'"])
@pytest.mark.parametrize("time", ["still", "running"])
def test_a_background_process_is_heard(program, tmp_path, start, time):
    done = check(program, tmp_path, [{"wait": "9s"}], "--time", time, programs={"a": daemon(start)}, never={"output": {"a": ["panic"]}})
    assert done.returncode == 1 and 's: "panic"' in done.stderr, done.stderr


@pytest.mark.parametrize("lifetime, steps, status", [
    (9, [], 1),
    (2, [], 0),
    (9, [{"signal": {"a": "KILL"}}], 0),
])
def test_a_role_ends_with_the_last_process(program, tmp_path, lifetime, steps, status):
    programs = {"a": daemon(f"echo leads; setsid -f sleep {lifetime}"), "b": daemon("sleep 4; echo leads; sleep 99")}
    steps = [{"wait": "1s", "expect": {"exit": {"a": 0}}}, *steps, {"wait": "9s"}]
    assert check(program, tmp_path, steps, "--record", "r", programs=programs, exclusive=ROLE, tags=["early-exit"]).returncode == status
    assert votesim(program, "run", "--strict", "r", cwd=tmp_path).returncode == status


def test_a_closed_output_is_a_warning_if_a_property_names_the_program(program, tmp_path):
    programs = {"a": daemon("sleep 99 >/dev/null 2>&1 &"), "b": daemon("sleep 99")}
    done = check(program, tmp_path, [{"wait": "9s"}], programs=programs, never={"output": {"a": ["panic"]}})
    assert done.returncode == 1 and "a has closed its output and runs on" in done.stderr
    assert check(program, tmp_path, [{"wait": "9s"}], programs=programs, never={"output": {"b": ["panic"]}}).returncode == 0


def test_a_daemon_that_has_forked_is_not_started_again_with_corosync(program, tmp_path):
    steps = [{"stop": 1}, {"start": 1}, {"wait": "1s"}, {"crash": 1}, {"start": 1}, {"wait": "1s"}]
    assert run(program, tmp_path, steps, programs={"a": daemon("echo starts; sleep 999 &")}) == ["starts"] * 2


def test_earlier_starts_and_commands_are_still_heard(program, tmp_path):
    steps = [{"run": "a"}, {"wait": "1s"}, {"run": "a"}, command("(sleep 7; echo last) &"), {"wait": "9s"}]
    assert run(program, tmp_path, steps, programs={"a": {"node": 1, "run": "(sleep 5; echo late) &"}}) == ["late", "late", "last"]


def test_a_daemon_may_run_to_the_end(program, tmp_path):
    assert run(program, tmp_path, [{"wait": "1s", "expect": {"quorate": True}}], programs={"a": daemon("echo up; sleep 99")}) == ["up"]
