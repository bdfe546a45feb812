"""Exit status 0 means that the whole search was run and checked, also with real daemons, programs and Pacemaker."""

import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import time

import pytest
import yaml

from harness.support import ROOT, votesim
from harness.tests.cli.test_interrupted import heed_signals
from harness.tests.reports.test_page import conf

pytestmark = pytest.mark.needs("corosync")

COROSYNC = shutil.which("corosync", path=f"{os.environ['PATH']}:/usr/sbin:/sbin") or "corosync"
TWO = "scenario: two\ncluster: {nodes: 2}\nsteps:\n  - start: all\n  - wait: 1s\n"
BROKEN = "echo 'this build is broken' >&2; exit 1"


def script(path, text: str) -> None:
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)


def with_program(command: str, steps: str = "  - run: service\n  - wait: 3s\n") -> str:
    return (f"scenario: s\ntags: [program-running]\ncluster: {{nodes: 2}}\nprograms:\n  service: {{node: 2, run: {json.dumps(command)}}}\n"
            f"steps:\n  - start: all\n{steps}")


def assert_one_line_error(done, words: str) -> None:
    assert done.returncode == 2 and done.stderr.count("\n") == 1 and words in done.stderr, done.stdout + done.stderr


@pytest.mark.parametrize("command", [
    "swarm --real=broken --runs 100000", "swarm --real=broken --format json s.yaml", "swarm --real=broken --findings found c.conf",
    "explore --real=broken c.conf", "shrink --real=broken s.yaml", "run --real --against=broken s.yaml", "run --real=broken --against=broken s.yaml",
])
def test_a_build_that_exits_at_once_is_an_error(program, tmp_path, command):
    script(tmp_path / "broken", BROKEN)
    (tmp_path / "s.yaml").write_text(TWO)
    (tmp_path / "c.conf").write_text(conf(2))
    assert_one_line_error(votesim(program, *command.split(), cwd=tmp_path), "this build is broken")
    assert not (tmp_path / "found").exists()


@pytest.mark.parametrize("command", ["swarm --runs 2", "explore"])
def test_a_node_whose_daemon_never_starts_is_an_error(program, tmp_path, command):
    script(tmp_path / "picky", f'case $(hostname) in *2) {BROKEN};; esac\nexec {COROSYNC} "$@"')
    (tmp_path / "s.yaml").write_text(TWO)
    done = votesim(program, *command.split(), "--real=picky", "s.yaml", cwd=tmp_path)
    assert_one_line_error(done, "corosync never started on node 2: this build is broken")


@pytest.mark.parametrize("scenario, words", [
    (with_program("/no/such/service"), "the program service of line 5 did not start: exit status 127"),
    (with_program("echo 'no licence' >&2; exit 3"), "did not start: exit status 3, last output: no licence"),
    (with_program("sleep 60", "  - wait: 1s\n"), "no program was started"),
    (with_program("sleep 60", "  - run: service\n    after: 10s\n"), "no fault can be injected"),
], ids=["missing", "exits", "never run", "no step"])
def test_a_search_around_programs_that_do_not_run_is_an_error(program, tmp_path, scenario, words):
    (tmp_path / "s.yaml").write_text(scenario)
    assert_one_line_error(votesim(program, "swarm", "--programs", "--runs", "2", "s.yaml", cwd=tmp_path), words)


def test_an_expected_error_status_is_no_failed_start(program, tmp_path):
    (tmp_path / "s.yaml").write_text(with_program("exit 3", "  - run: service\n    expect: {exit: {service: 3}}\n"))
    done = votesim(program, "swarm", "--programs", "--runs", "2", "s.yaml", cwd=tmp_path)
    assert done.returncode == 0 and done.stdout.startswith("2 runs "), done.stderr


@pytest.mark.needs("Pacemaker")
def test_a_cib_of_which_nothing_starts_is_an_error(program, tmp_path):
    (tmp_path / "c.conf").write_text(conf(2, two_node=1))
    with open(f"{ROOT}/scenarios/pacemaker/database.xml", encoding="utf-8") as file:
        cib = re.sub(r"(<cluster_property_set [^>]*>)", r'\1<nvpair id="all" name="stop-all-resources" value="true"/>', file.read(), count=1)
    (tmp_path / "cib.xml").write_text(cib)
    done = votesim(program, "swarm", "--cib", "cib.xml", "--runs", "1", "c.conf", cwd=tmp_path, timeout=300)
    assert_one_line_error(done, "Pacemaker starts no resource of this CIB")


@pytest.mark.needs("Pacemaker")
def test_swarm_names_what_it_does_not_simulate_of_a_cib(program, tmp_path):
    (tmp_path / "c.conf").write_text(conf(2, two_node=1))
    with open(f"{ROOT}/scenarios/pacemaker/database.xml", encoding="utf-8") as file:
        remote = '<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>'
        (tmp_path / "cib.xml").write_text(file.read().replace("</resources>", f"{remote}</resources>"))
    done = votesim(program, "swarm", "--cib", "cib.xml", "--runs", "1", "--format", "json", "c.conf", cwd=tmp_path, timeout=300)
    assert any(warning.startswith("not simulated: ") and "far" in warning for warning in json.loads(done.stdout)["warnings"]), done.stdout


@pytest.mark.parametrize("arguments, words", [
    (["--step", "1"], "nothing to explore in this step"),
    (["--format", "json"], "explore --real does not work with --format"),
    (["--compare", "s.yaml"], "explore --real does not work with --compare"),
])
def test_explore_with_real_daemons_does_not_pass_without_doing_what_was_asked(program, tmp_path, arguments, words):
    (tmp_path / "s.yaml").write_text(TWO)
    done = votesim(program, "explore", "--real", *arguments, "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and words in done.stderr, done.stderr


def test_swarm_with_real_daemons_does_not_ignore_the_number_of_nodes(program, tmp_path):
    (tmp_path / "s.yaml").write_text(TWO)
    done = votesim(program, "swarm", "--real", "--nodes", "5", "--runs", "1", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and "--nodes applies only to random clusters" in done.stderr


@pytest.mark.parametrize("command", ["swarm", "explore", "shrink"])
def test_real_daemons_do_not_allow_the_programs_of_a_scenario(program, tmp_path, command):
    (tmp_path / "s.yaml").write_text(with_program("touch marker"))
    done = votesim(program, command, "--real", "--share=.", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and "pass --programs to allow them" in done.stderr
    assert not (tmp_path / "marker").exists()


def test_findings_of_another_build_are_refused(program, tmp_path):
    script(tmp_path / "build", f'exec {COROSYNC} "$@"')
    (tmp_path / "s.yaml").write_text(TWO)
    search = ("swarm", "--real=build", "s.yaml")
    assert votesim(program, *search, "--runs", "1", "--findings", "found", cwd=tmp_path).returncode == 0
    assert votesim(program, *search, "--load", "found", cwd=tmp_path).stdout.startswith("1 run ")
    script(tmp_path / "build", f'# rebuilt\nexec {COROSYNC} "$@"')
    done = votesim(program, *search, "--load", "found", cwd=tmp_path)
    assert done.returncode == 2 and "findings of a different search" in done.stderr


def test_json_states_the_steps_of_its_scenario_and_not_that_it_is_the_smallest(program, tmp_path):
    (tmp_path / "s.yaml").write_text(with_program("while corosync-quorumtool -s >/dev/null; do sleep 1; done; exit 7"))
    done = votesim(program, "swarm", "--programs", "--time", "still", "--share", ".", "--runs", "6", "--format", "json", "s.yaml", cwd=tmp_path)
    result = json.loads(done.stdout)
    assert result["complete"] and result["findings"]
    for found in result["findings"]:
        assert found["steps"] == len(yaml.safe_load(found["scenario"])["steps"]) > 3 and "smallest" not in found
        assert f" --share {tmp_path} --time still " in found["command"]


# ---- runs that do not end ----

def children(pid: int) -> list[int]:
    found = []
    with contextlib.suppress(FileNotFoundError, ProcessLookupError):
        for task in os.listdir(f"/proc/{pid}/task"):
            with open(f"/proc/{pid}/task/{task}/children", encoding="ascii") as file:
                found += map(int, file.read().split())
    return found


def descendants(pid: int) -> list[int]:
    return [each for child in children(pid) for each in (child, *descendants(child))]


def proc(pid: int, name: str) -> str:
    with contextlib.suppress(FileNotFoundError, ProcessLookupError), open(f"/proc/{pid}/{name}", encoding="utf-8") as file:
        return file.read()
    return ""


def processes_of_runs(process) -> list[int]:
    """Without the nodes of earlier runs, which votesim adopts. Those have a second pid, in their own namespace."""
    runs = [child for child in children(process.pid) if f"\nNSpid:\t{child}\n" in proc(child, "status")]
    return [each for run in runs for each in (run, *descendants(run))]


def wait_until(condition):
    deadline = time.monotonic() + 60
    while not (value := condition()):
        assert time.monotonic() < deadline
        time.sleep(0.005)
    return value


@contextlib.contextmanager
def started(program, directory, *arguments):
    with subprocess.Popen([program, *arguments], cwd=directory, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, preexec_fn=heed_signals) as process:
        try:
            yield process
        finally:
            process.kill()


def spinning(process) -> list[int]:
    """All processes of a run whose program is in its endless loop."""
    def is_spinning(pid: int) -> bool:
        return proc(pid, "cmdline").endswith("\0spinning\0")

    wait_until(lambda: any(map(is_spinning, processes_of_runs(process))))
    return processes_of_runs(process)


SPIN = "exec sh -c 'while :; do :; done' spinning"
# It never yields once it has lost quorum, which needs an injected fault.
SPINS_AFTER_A_FAULT = with_program(f"while corosync-quorumtool -s >/dev/null; do sleep 1; done; {SPIN}")


@pytest.mark.parametrize("command, scenario, words", [
    ("swarm --programs --runs 50 --format json", SPINS_AFTER_A_FAULT, '"complete": false'),
    ("swarm --programs", with_program(SPIN), "INCOMPLETE: 100 runs were not executed"),
    ("explore --real --programs --share .", with_program(SPIN), "INCOMPLETE: the search was interrupted"),
    (f"run --programs --real --against={COROSYNC}", with_program(SPIN), "INCOMPLETE: 1 of 1 runs were not compared"),
    ("shrink --programs", with_program(SPIN), "interrupted before the scenario was shrunk"),
], ids=["swarm", "swarm's baseline", "explore", "against", "shrink"])
def test_sigterm_ends_a_search_whose_run_never_ends(program, tmp_path, command, scenario, words):
    (tmp_path / "s.yaml").write_text(scenario)
    with started(program, tmp_path, *command.split(), "s.yaml") as process:
        processes = spinning(process)
        process.terminate()
        out, err = process.communicate(timeout=60)
    assert process.returncode == -signal.SIGTERM and words in out + err, out + err
    wait_until(lambda: all(not proc(pid, "cmdline") for pid in processes))


def test_a_run_whose_process_is_lost_is_an_error_and_no_finding(program, tmp_path):
    (tmp_path / "s.yaml").write_text(SPINS_AFTER_A_FAULT)
    search = ("swarm", "--programs", "s.yaml")
    with started(program, tmp_path, *search, "--run", "3", "--findings", "found") as process:
        os.kill(spinning(process)[0], signal.SIGKILL)
        _, err = process.communicate(timeout=60)
    assert process.returncode == 2 and err.startswith("votesim: 1 run could not be executed; run 3: the process that ran the programs"), err
    text = votesim(program, *search, "--load", "found", cwd=tmp_path)
    assert text.returncode == 2 and "0 findings\nINCOMPLETE: 1 run was not executed, the first of them run 3.\n   run 3: the process" in text.stdout
    result = json.loads(votesim(program, *search, "--load", "found", "--format", "json", cwd=tmp_path).stdout)
    assert (result["complete"], result["runs"], result["runs_not_executed"], [error["run"] for error in result["errors"]]) == (False, 0, 1, [3])


# ---- explore --cib ----

SERVICES = ("explore", "corosync.conf", "--cib", "cib.xml", "--seeds", "1", "--depth", "1", "-j", "1")


@pytest.fixture(name="services")
def services_example(tmp_path):
    for name in ("corosync.conf", "cib.xml"):
        shutil.copy(f"{ROOT}/scenarios/services/{name}", tmp_path)
    return tmp_path


def with_pacemaker(process) -> list[int]:
    """All processes of the run under way, once its Pacemaker has started."""
    def look() -> list[int]:
        found = processes_of_runs(process)
        return found if any("pacemaker-controld" in proc(pid, "cmdline") for pid in found) else []

    return wait_until(look)


@pytest.mark.needs("Pacemaker")
def test_a_lost_run_of_services_is_an_error_and_saving_keeps_the_inputs(program, services):
    before = (services / "cib.xml").read_text()
    with started(program, services, *SERVICES, "--save", ".") as process:
        first = with_pacemaker(process)[0]
        wait_until(lambda: first not in children(process.pid))
        os.kill(with_pacemaker(process)[0], signal.SIGKILL)
        out, err = process.communicate(timeout=300)
    assert process.returncode == 2 and "INCOMPLETE: 1 run could not be executed" in out and "DOES NOT" not in out, out + err
    assert "./cib.xml was modified or not written by votesim" in err and (services / "cib.xml").read_text() == before


@pytest.mark.needs("Pacemaker")
def test_services_that_are_interrupted_in_the_first_run_say_so(program, services):
    with started(program, services, *SERVICES, "--format", "json") as process:
        processes = with_pacemaker(process)
        process.terminate()
        out, _ = process.communicate(timeout=60)
    assert process.returncode == -signal.SIGTERM and json.loads(out)["interrupted"] is True
    wait_until(lambda: all(not proc(pid, "cmdline") for pid in processes))


@pytest.mark.needs("Pacemaker")
def test_a_pacemaker_that_exits_at_once_is_an_error(program, tmp_path):
    (tmp_path / "build/usr/sbin").mkdir(parents=True)
    script(tmp_path / "build/usr/sbin/pacemakerd", "exit 100")
    shutil.copy(f"{ROOT}/scenarios/pacemaker/database.xml", tmp_path)
    (tmp_path / "s.yaml").write_text(TWO + "pacemaker: {cib: database.xml}\n")
    done = votesim(program, "shrink", "--programs", "--pacemaker", "build", "s.yaml", cwd=tmp_path)
    assert_one_line_error(done, "Pacemaker started on no node: pacemakerd has ended with status 100")
