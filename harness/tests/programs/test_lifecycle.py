"""The processes of an instance, its roles, and the order of its lines. combinations/test_program_claims.py has each claim."""

import functools
import json
import re
import subprocess

import pytest

from harness.support import votesim

from . import test_probe
from .client_programs import CLIENTS
from .lives import ROLE, STARTS, outcome_of, prepare, scenario_of

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

ENGINES = pytest.mark.parametrize("engine", ["built-in", "preload"])
NEEDS = {"needs_quorum": ROLE | {"within": "3s"}}
WATCHED = {"never": {"output": {"app": ["trouble"]}}}
RULES = {"client_rules": "3s"}
LOSS = [{"stop": [2, 3]}, {"wait": "6s"}]
LEAVE = [{"stop": 3}, {"wait": "6s"}]
TWO_NODES = {"nodes": 2, "quorum": {"two_node": 1}}


@pytest.fixture
def directory(tmp_path_factory):
    return prepare(tmp_path_factory.getbasetemp())


@pytest.fixture
def run(program, directory):
    return functools.partial(outcome_of, program, directory)


# ---- roles ----

@ENGINES
@pytest.mark.parametrize("line", [
    "HOOK='echo serving' ./lives {}",
    "HOOK='logger serving' ./lives {}",
    "HOOK='echo serving; sleep 1; exit 1' ./lives {}",
    "HOOK='(sleep 1; echo serving; sleep 1) &' ./lives {}",
    "./lives {} | logger",
    "./lives {} | while read line; do echo $line; done",
    "./lives forks-later {}",
    "corosync-quorumtool -m >/dev/null & sleep 1; ./lives {}",
])
def test_a_role_ends_with_its_client_and_not_before(run, engine, line):
    sound, faulty = (run(scenario_of(line.format(habit) + "; sleep 99", LOSS, **NEEDS), engine) for habit in ("exits-with-0", "keeps-role"))
    assert sound.is_clean, sound
    assert "it keeps the role" in faulty.failures


@ENGINES
@pytest.mark.parametrize("line, is_kept", [
    ("corosync-quorumtool -s >/dev/null && echo serving", True),
    ("corosync-quorumtool -s | sed -n s/Quorate:/serving/p", True),
    ("logger serving", True),
    ("sh -c 'echo serving; exit 1'", True),
    ("sh -c 'echo serving; sleep 1'", True),
    ("sh -c 'echo serving; sleep 4; exit 1'", False),
    ("sh -c 'echo serving; sleep 4; kill -9 $$' | cat", False),
])
def test_a_script_keeps_the_role_that_a_helper_has_printed(run, engine, line, is_kept):
    outcome = run(scenario_of(f"{line}; sleep 99", LOSS, **NEEDS), engine)
    assert ("it keeps the role" in outcome.failures, bool(outcome.failures)) == (is_kept, is_kept), outcome


@ENGINES
@pytest.mark.parametrize("habit, worker, is_kept", [
    ("exits-with-1", "exec sleep 99", True),
    ("exits-with-1", "sleep 4", False),
    ("keeps-role", "sleep 4; kill $$", False),
    ("keeps-role", "sleep 4", True),
])
def test_a_worker_holds_the_role_without_its_client_and_until_it_is_killed(run, engine, habit, worker, is_kept):
    outcome = run(scenario_of(f"WORKER='echo serving; {worker}' HOOK='sh -c \"$WORKER\" &' ./lives {habit}; sleep 99", LOSS, **NEEDS), engine)
    assert ("it keeps the role" in outcome.failures, bool(outcome.failures)) == (is_kept, is_kept), outcome


@pytest.mark.parametrize("log, status", [("/var/log/app", 0), ("/var/log/mistyped", 1)])
def test_a_standby_need_not_log_if_the_leader_does(program, tmp_path, log, status):
    line = "(sleep 1; [ $(hostname) = node1 ] && echo serving >>/var/log/app; sleep 99) >/dev/null 2>&1 &"
    (tmp_path / "s.yaml").write_text(json.dumps({"scenario": "s", "cluster": {"nodes": 2}, **WATCHED, "steps": [{"start": "all"}, {"wait": "5s"}],
                                                 "programs": {"app": {"node": "all", "boot": True, "run": line, "log": log}}}))
    done = votesim(program, "run", "--strict", "--programs", "s.yaml", cwd=tmp_path)
    assert (done.returncode, "has closed its output" in done.stderr) == (status, bool(status)), done.stderr


def test_an_instance_that_starts_after_a_loss_has_no_grace_period(run):
    steps = [{"signal": {"app": "KILL"}}, {"stop": [2, 3]}, {"run": "app"}, {"wait": "6s"}]
    assert "no quorum since the program started" in run(scenario_of("echo serving; echo suspended; sleep 99", steps, **NEEDS)).failures
    sound = run(scenario_of("./lives", steps, **NEEDS))
    assert (sound.failures, list(sound.warnings)) == ("", ["cannot-fail"])  # it never takes the role


def test_real_daemons_tell_a_late_claim_from_the_return_of_quorum(run):
    steps = [{"isolate": 1}, {"wait": "10s"}, {"heal": "all"}, {"wait": "3s"}]
    assert run(scenario_of("./lives", steps, **NEEDS), "real").is_clean
    assert "it takes the role" in run(scenario_of("sleep 17; echo serving; echo suspended; sleep 99", steps, **NEEDS), "real").failures


# ---- the order of lines ----

@ENGINES
def test_lines_keep_their_order(run, engine):
    writers = ["logger {}", "echo {} >&2", "/bin/echo {}", "logger {}", "echo {}", "echo {} >/dev/stderr", "/usr/bin/printf '{}\\n'",
               "awk 'BEGIN {{ print \"{}\" > \"/dev/stderr\" }}'", "echo {}"]
    texts = [f"line-{number}" for number in range(len(writers))]
    line = "; ".join(["sleep 4", *(writer.format(text) for writer, text in zip(writers, texts))])
    right, wrong = (run(scenario_of(line, [{"wait": "2s", "expect": {"output": {"app": order}}}]), engine) for order in (texts, texts[2::-1]))
    assert right.is_clean and wrong.status == 1, right


@ENGINES
def test_a_role_may_end_in_syslog(run, engine):
    steps = [{"stop": 3}, {"start": 3}, {"wait": "5s"}, *LOSS]
    assert run(scenario_of("./lives pauses syslog", steps, needs_quorum=NEEDS["needs_quorum"] | {"resumes": True}), engine).is_clean
    assert "it keeps the role" in run(scenario_of("./lives relapses syslog", LOSS, **NEEDS), engine).failures


@ENGINES
def test_an_order_that_a_pipe_hides_is_undecided(run, engine):
    steps = [{"restart": 3}, *LOSS]
    assert "its role depends on the order" in run(scenario_of("./lives pauses stderr | cat", steps, **NEEDS), engine).warnings["undecided"]
    assert run(scenario_of("./lives stderr | cat", steps, **NEEDS), engine).is_clean


def test_an_order_that_the_engine_does_not_see_is_undecided(run, directory):
    source = b'#include <unistd.h>\nint main(void) { write(2, "one\\n", 4); write(1, "two\\n", 4); }'
    subprocess.run(["gcc", "-static", "-xc", "-", "-o", "unseen"], input=source, cwd=directory, check=True)
    for line in "exec ./unseen", "./unseen; echo done":
        scenario = scenario_of(f"sleep 4; {line}", [{"wait": "2s", "expect": {"output": {"app": ["one", "two"]}}}])
        assert run(scenario).is_clean
        assert "'output' depends on the order" in run(scenario, "preload").warnings["undecided"].replace("\\", "")


# ---- ends ----

def test_a_running_clock_sees_a_crash_in_the_background(run):
    outcomes = [run(scenario_of(f"./lives detaches {habit}", LEAVE, **WATCHED), "built-in", "--time=running") for habit in ("", "crashes")]
    assert ["program-killed" in each.warnings for each in outcomes] == [False, True]


@ENGINES
@pytest.mark.parametrize("start", ["forked", "piped"])
@pytest.mark.parametrize("step", [{"signal": {"app": "KILL"}}, {"signal": {"app": "HUP"}}, {"crash": 1}], ids=["KILL", "HUP", "crash"])
def test_an_end_that_a_step_causes_is_no_failure(run, engine, start, step):
    outcome = run(scenario_of(STARTS[start].format(""), [step, {"wait": "2s"}], **WATCHED), engine)
    assert outcome.is_clean, outcome


def test_the_status_of_the_first_process_does_not_accept_a_crash(run):
    steps = [*LEAVE, {"expect": {"exit": {"app": 0}}}]
    assert list(run(scenario_of("./lives detaches crashes", steps)).warnings) == ["program-killed"]
    assert run(scenario_of("./lives detaches crashes", steps, tags=["program-killed"])).is_clean
    assert run(scenario_of("./lives crashes; exit $?", [*LEAVE, {"expect": {"exit": {"app": 139}}}])).is_clean


@pytest.mark.parametrize("cluster, is_early", [(TWO_NODES, True), ({"nodes": 2, "quorum": {"auto_tie_breaker": 1}}, True), ({"nodes": 2}, False)])
def test_the_node_decides_whether_an_exit_in_a_sync_was_early(run, cluster, is_early):
    for start in STARTS["foreground"], STARTS["supervised"]:
        outcome = run(scenario_of(start.format("counts-members"), [{"stop": 2}, {"wait": "6s"}], RULES, cluster=cluster))
        assert (outcome.status, list(outcome.warnings)) == (is_early, ["early-exit"] * is_early)


@pytest.mark.parametrize("ending, quoted", [
    ("/usr/bin/python3 -c '1 + \"\"'", "TypeError: unsupported operand"),
    ("/usr/bin/python3 -c '1 + \"\"' 2>&1 | cat", "TypeError: unsupported operand"),
    ("echo \"thread 'main' panicked at src/main.rs:2:5:\"; echo no quorum; exit 101", "panicked at src/main.rs"),
    ("echo 'panic: index out of range'; echo; exit 2", "panic: index out of range"),
    ("/usr/bin/python3 -c 'exit(\"no quorum\")'", None),
    ("/usr/bin/python3 -c 'import traceback\ndef main():\n try: 1 / 0\n except Exception: traceback.print_exc(); exit(1)\nmain()'", None),
    ("echo 'panic: no quorum'; exit 1", None),
])
def test_an_uncaught_error_is_no_deliberate_exit(run, ending, quoted):
    outcome = run(scenario_of(f"./lives exits-with-1; {ending}", LOSS, RULES))
    assert quoted in outcome.warnings["early-exit"] if quoted else outcome.is_clean, outcome
    assert "early-exit" not in run(scenario_of(f"./lives exits-with-1; {ending}", [{"kill": 1}, {"wait": "6s"}], RULES)).warnings


def test_a_data_race_fails(run, directory):
    subprocess.run(["gcc", "-g", "-fsanitize=thread", CLIENTS / "lives.c", "-lvotequorum", "-o", "checked"], cwd=directory, check=True)
    assert run(scenario_of("./checked", [], **WATCHED)).is_clean
    failures = run(scenario_of("./checked races", [], **WATCHED)).failures
    assert "'tsan'" in failures and "data race in follow at lives.c" in failures and "by another thread in race" in failures


@ENGINES
@pytest.mark.parametrize("line, signal", [("./lives --bootstrap 2>&1", "INT"), ("trap 'echo INT' EXIT; ./lives", "INT"),
                                          ("./lives ignores-quit 2>&1 | cat", "TERM"), ("sleep 99 & ./lives ignores-quit | cat", "TERM")])
def test_a_signal_reaches_the_daemon(run, engine, line, signal):
    assert run(scenario_of(line, [{"signal": {"app": signal}, "expect": {"within": "5s", "output": {"app": ["clean shutdown"]}}}]), engine).is_clean


# ---- callbacks ----

@pytest.mark.parametrize("key, wrong, right", [("callbacks_last", {"quorum": {"members": [1, 2, 3]}}, {"quorum": {"quorate": False}}),
                                               ("callbacks_exclude", {"nodelist": {"left": [2, 3]}}, {"nodelist": {"members": [2]}})])
def test_a_field_of_the_other_library_fails(run, directory, key, wrong, right):
    def scenario(pattern):
        return scenario_of("./lives", [{"isolate": 1, "expect": {key: {"app": [pattern]}}}], **WATCHED)

    assert "only libquorum reports this, but app uses libvotequorum" in run(scenario(wrong), "built-in", "--update").failures
    assert json.loads((directory / "s.yaml").read_text()) == scenario(wrong)
    assert not run(scenario(right)).failures


# ---- other commands ----

@pytest.mark.parametrize("start", STARTS)
def test_update_learns_no_crash(run, directory, start):
    for habit in "crashes", "":
        scenario = scenario_of(STARTS[start].format(habit), [{"stop": 3, "expect": {"output": {"app": None}}}])
        assert run(scenario, "built-in", "--update").status == bool(habit)
        assert ((directory / "s.yaml").read_text() == json.dumps(scenario, indent=1)) == bool(habit)


def test_swarm_treats_a_forked_daemon_like_any_other(program, directory, tmp_path):
    def search(habits, runs, *options):
        (directory / "s.yaml").write_text(json.dumps(scenario_of(f"./lives {habits}", [{"wait": "10s"}], {"node": "all"}, **WATCHED)))
        return votesim(program, "swarm", "--programs", f"--runs={runs}", *options, "s.yaml", cwd=directory)

    sound = [search(habits, 6) for habits in ("", "detaches")]
    faults = {re.search("runs with each fault.*", done.stdout)[0] for done in sound}
    assert [done.returncode for done in sound] == [0, 0] and len(faults) == 1 and "program-" in faults.pop()
    assert "exits with status 139" in search("detaches crashes", 2, f"--output={tmp_path}/found").stdout
    again = votesim(program, "run", "--programs", tmp_path / "found/finding-1.yaml")
    assert again.returncode == 1 and "was killed by signal 11" in again.stderr


def test_probe_says_if_no_run_takes_quorum(program, directory):
    for cluster, is_unchecked in (TWO_NODES, True), ({"nodes": 2}, False):
        (directory / "two.yaml").write_text(json.dumps({"scenario": "two", "cluster": cluster, "steps": [{"start": "all"}]}))
        done = test_probe.probe(program, directory, ["./lives"], *test_probe.ROLE, "--grace=3s", "--only=probe-[cq][ou]*", "two.yaml")
        assert (done.returncode, "not applicable: whether it gives up its role when quorum is lost" in done.stdout) == (0, is_unchecked), done.stdout


def test_the_time_inside_a_delayed_call_is_no_grace_period(run):
    steps = [{"fault": {"program": "app", "call": "trackstart", "delay": "20s"}}, {"restart": 1, "expect": {"within": "10s", "delayed": "app"}},
             {"restart": 1}, {"wait": "6s"}]
    outcomes = [run(scenario_of(line, steps, needs_quorum=ROLE | {"within": "1s", "resumes": True}))
                for line in ("./lives", "HOOK='[ -e /run/once ] || echo serving; : >/run/once' ./lives")]
    assert not outcomes[0].failures and "no-resume" in outcomes[1].failures


@pytest.mark.parametrize("within, status", [({"within": "5s"}, 0), ({}, 1)])
def test_a_late_exit_in_the_last_step_gets_the_advice_to_wait(program, tmp_path, within, status):
    (tmp_path / "app.py").write_text("import asyncio\nasync def main():\n    stop = asyncio.Event()\n"
                                     "    asyncio.get_running_loop().add_signal_handler(15, stop.set)\n"
                                     "    await stop.wait()\n    await asyncio.sleep(1)\nasyncio.run(main())\n")
    steps = [{"start": "all"}, {"run": "app"}, {"wait": "5s"}, {"signal": {"app": "TERM"}, "expect": {"exit": {"app": 0}, **within}}]
    app = {"node": 1, "run": ["/usr/bin/python3", "app.py"]}
    (tmp_path / "s.yaml").write_text(json.dumps({"scenario": "s", "cluster": {"nodes": 1}, "programs": {"app": app}, "steps": steps}))
    done = votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path)
    assert ("app is sent SIGTERM" in done.stderr) == bool(status)
    assert (done.returncode, "'within" in done.stderr) == (status, bool(status)), done.stderr


@pytest.mark.parametrize("lock, warnings", [("mkdir -p", []), ("mkdir", ["early-exit"])])
def test_a_daemon_must_start_again_after_it_was_killed(run, lock, warnings):
    steps = [*LEAVE, {"signal": {"app": "KILL"}}, {"run": "app"}, {"wait": "3s"}]
    assert list(run(scenario_of(f"{lock} /run/app.lock && exec ./lives", steps, RULES)).warnings) == warnings
