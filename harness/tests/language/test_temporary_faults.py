"""`for`, `during`, `strict`, `ipc`, and the queue of `fault` steps."""

import json

import pytest

from harness.support import votesim

HEAD = "scenario: s\ndescription: d\ncluster: {nodes: 3}\nsteps:\n  - start: all\n  - trackstart: {node: 1, client: app, flags: CHANGES_ONLY}\n"
OUT_AND_BACK = "{callbacks_include: {app: [nodelist: {members: [1, 2]}, nodelist: {members: [1, 2, 3]}]}, members: {3: [1, 2, 3]}}"


def run(program, tmp_path, steps, *options, command="run", head=""):
    (tmp_path / "s.yaml").write_text(head + HEAD + "".join(f"  - {step}\n" for step in steps))
    return votesim(program, command, *options, "s.yaml", cwd=tmp_path)


@pytest.mark.parametrize("real", [[], pytest.param(["--real"], marks=pytest.mark.needs("corosync"))])
@pytest.mark.parametrize("fault", ["pause: {node: 3, for: %s}", "freeze: {nodes: [3], for: %s}", "isolate: {node: 3, for: %s}",
                                   "partition: {groups: [[1, 2], [3]], for: %s}", "split: [[3]], for: %s"])
def test_a_fault_is_undone_after_its_time(program, tmp_path, fault, real):
    steps = [f"{{{fault % '1s'}, expect: {{callbacks: {{app: []}}}}}}", f"{{{fault % '20s'}, expect: {OUT_AND_BACK}}}"]
    head = "totem: {transport: udpu}\n"  # knet would notice the short fault
    done = run(program, tmp_path, steps, "--strict", *real, head=head)
    assert done.returncode == 0 and "no effect" not in done.stdout, done.stdout + done.stderr
    assert run(program, tmp_path, steps, command="lint", head=head).returncode == 0


@pytest.mark.parametrize("before", ["isolate: 2", "link: {between: [[2], [1, 3]], up: false}"])
def test_the_network_returns_to_what_it_was(program, tmp_path, before):
    done = run(program, tmp_path, [before, "{isolate: {node: 3, for: 20s}, expect: {members: {1: [1, 3], 2: [2]}}}"])
    assert done.returncode == 0, done.stderr


def test_a_call_during_a_long_step_leaves_that_in_progress(program, tmp_path):
    done = run(program, tmp_path, ["restart: {node: 3, down: 1m}", "{getinfo: app, during: true, after: 30s, expect: {reply: {total_votes: 2}, "
                                   "members: {1: [1, 2, 3]}}}"], "--strict")
    assert done.returncode == 0 and "no effect" not in done.stdout, done.stdout + done.stderr


def test_faults_queue_and_one_that_is_left_fails(program, tmp_path):
    steps = ["fault: {client: app, call: trackstop, error: ACCESS}", "fault: {client: app, call: getinfo, error: TRY_AGAIN, times: 3}",
             "{getinfo: app, expect: {reply: TRY_AGAIN}}", "{trackstop: app, expect: {reply: ACCESS}}", "{getinfo: app, expect: {reply: TRY_AGAIN}}"]
    done = run(program, tmp_path, steps)
    assert done.returncode == 1 and "the fault was used 2 of 3 times" in done.stderr
    assert run(program, tmp_path, [*steps, steps[-1], "{getinfo: app, expect: {reply: OK}}"]).returncode == 0


def test_a_full_queue_is_reported(program, tmp_path):
    steps = [*["fault: {client: app, error: ACCESS}"] * 33, *["{getinfo: app, expect: {reply: ACCESS}}"] * 32]
    assert run(program, tmp_path, steps).stderr.count("queue already had 32 faults") == 1


@pytest.mark.parametrize("step, message", [
    ("{crash: 3, for: 2s}", "for: only pause, freeze, isolate and partition take it"),
    ("pause: {node: 3, for: 0s}", "a duration above 0"),
    ("{pause: {node: 3, for: 1s}, for: 2s}", "'for' is given twice"),
    ("{crash: 3, during: true}", "only a client's step takes it"),
    ("fault: {client: app, error: ACCESS, times: 0}", "times"),
    ("ipc: {node: 1, connection: 0}", "exactly one of"),
    ("ipc: {node: 1, connection: 0, send: '0(99'}", "in hexadecimal"),
])
def test_errors(program, tmp_path, step, message):
    done = run(program, tmp_path, [step], command="check")
    assert done.returncode == 2 and message in done.stderr


def test_shrink_keeps_what_the_failure_needs(program, tmp_path):
    kill_node_2 = "02(7)18(7)02(7)"
    steps = ["pause: {node: 2, for: 1s}", "ipc: {node: 1, connection: 0, open: cfg}", f"ipc: {{node: 1, connection: 0, send: '{kill_node_2}'}}",
             "{isolate: {node: 3, for: 20s}, expect: {members: {1: [1, 2, 3]}}}"]
    assert run(program, tmp_path, steps).returncode == 1
    runs = json.loads(run(program, tmp_path, steps, "--json", command="check").stdout.splitlines()[0])
    assert [step.get("for_ns") or step.get("send") for step in runs["steps"][2:]] == [10**9, None, kill_node_2, 20 * 10**9]
    (tmp_path / "small.yaml").write_text(run(program, tmp_path, steps, command="shrink").stdout)
    assert votesim(program, "run", "small.yaml", cwd=tmp_path).returncode == 1
