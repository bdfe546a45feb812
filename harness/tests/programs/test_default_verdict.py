"""A program that crashes or does not start fails without any option. Each format shows that as a failure, and one cause once."""

import json
import re
from xml.etree import ElementTree

import pytest

from harness.support import votesim
from harness.votesim import CheckFailed, Cluster

from .machine_runs import compile_c

pytestmark = pytest.mark.needs("virtual nodes")

DAEMON = r"""
#include <corosync/votequorum.h>
#include <stdio.h>
static int *volatile nowhere, mode;
static void resign(void) { *nowhere = 1; }
static void retire(void) { *nowhere = 2; }
static void changed(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count, votequorum_node_t nodes[])
{
    puts(quorate ? "serving" : "suspended");
    fflush(stdout);
    if (!quorate && mode)
        mode == 'a' ? resign() : retire();
}
int main(int argc, char **argv)
{
    votequorum_handle_t handle;
    mode = argc > 1 ? *argv[1] : 0;
    votequorum_initialize(&handle, &(votequorum_callbacks_t){changed});
    votequorum_trackstart(handle, 0, CS_TRACK_CHANGES);
    return votequorum_dispatch(handle, CS_DISPATCH_BLOCKING);
}
"""
FORMATS = ["junit", "json", "tap", "markdown", "github", "gitlab"]


@pytest.fixture(scope="module")
def daemon(tmp_path_factory):
    directory = tmp_path_factory.mktemp("daemon")
    compile_c(directory, "daemon", DAEMON, "-g", "-lvotequorum")
    return directory / "daemon"


def scenario(command, name="s", node=3, **keys):
    return {"scenario": name, "cluster": {"nodes": 3}, "programs": {"app": {"node": "all", "run": command}},
            "steps": [{"start": "all"}, {"run": "app"}, {"wait": "1s"}, {"isolate": node}, {"wait": "5s"}],
            "needs_quorum": {"program": "app", "from": "serving", "until": "suspended", "within": "2s"}, **keys}


@pytest.fixture
def call(program, tmp_path):
    def call(scenarios, *arguments):
        (tmp_path / "s.yaml").write_text("\n---\n".join(json.dumps(each, indent=1) for each in scenarios))
        return votesim(program, *arguments, "--programs", "s.yaml", cwd=tmp_path)
    return call


def reports_of(call, directory, scenarios):
    done = call(scenarios, "run", "-q", *(f"--{name}={name}" for name in FORMATS))
    assert done.returncode == 1, done.stdout + done.stderr
    return {"terminal": done.stderr, **{name: (directory / name).read_text() for name in FORMATS}}


def test_a_sound_daemon_passes(call, daemon):
    done = call([scenario(str(daemon))], "run")
    assert done.returncode == 0, done.stderr


def test_a_crash_is_a_failure_with_its_stack_in_every_format(call, daemon, tmp_path):
    for name, text in reports_of(call, tmp_path, [scenario(f"{daemon} a")]).items():
        assert "no program crashes or is killed" in text and "resign at" in text, name
        assert "--strict" not in text and not re.search(r"warning\b(?!\")", text), name


@pytest.mark.parametrize("keys, options, status", [
    ({"tags": ["program-killed", "cannot-fail"]}, [], 0),
    ({}, ["--known=program-killed", "--known=cannot-fail"], 0),
    ({"tags": ["program-failed", "cannot-fail"]}, [], 1),
    ({}, ["--known=program-failed", "--known=cannot-fail"], 1),
    ({"strict": False}, [], 1),
])
def test_only_its_own_id_accepts_a_crash(call, daemon, keys, options, status):
    done = call([scenario(f"{daemon} a", **keys)], "run", *options)
    assert done.returncode == status, done.stderr
    assert "--known program-killed matched nothing" not in done.stdout


def test_a_daemon_that_never_starts_is_one_failure(call):
    done = call([scenario("echo no such key; exit 4")], "run")
    assert done.returncode == 1 and re.findall(r"^FAILED (\S+)", done.stderr, re.M) == ["[program-failed]"]
    assert "no such key" in done.stderr and "  then      cannot-fail: " in done.stderr


@pytest.mark.parametrize("command, words", [("./not-built", "No such file"), ("echo no such key; exit 4", "exit status 4"), ("{} a", "#0 resign")])
def test_one_cause_in_several_scenarios_is_shown_once(call, daemon, tmp_path, command, words):
    reports = reports_of(call, tmp_path, [scenario(command.format(daemon), f"s{node}", node) for node in (1, 2, 3)])
    assert [name for name in ("terminal", "markdown", "github", "gitlab") if reports[name].count(words) != 1 or "2 more runs" not in reports[name]] == []
    assert len(list(ElementTree.fromstring(reports["junit"]).iter("failure"))) == reports["tap"].count("not ok") == 3


def test_two_crashes_are_two_causes(call, daemon):
    done = call([scenario(f"{daemon} {mode}", f"s{number}") for number, mode in enumerate("aba")], "run")
    assert (done.stderr.count("#0 resign"), done.stderr.count("#0 retire")) == (1, 1)
    assert done.stderr.endswith("FAILED 1 more run, in the same way as s0\n")


def test_a_search_fails_for_a_crash_in_the_written_steps(call, daemon):
    done = call([scenario(f"{daemon} a")], "swarm", "--runs=1")
    assert done.returncode == 1 and "fails without any injected fault" in done.stderr and "#0 resign" in done.stderr


@pytest.mark.parametrize("role, status", [("serving", 0), ("never printed", 1)])
def test_a_search_accepts_a_property_that_only_its_faults_test(call, daemon, role, status):
    written = scenario(str(daemon), steps=[{"start": "all"}, {"wait": "20s"}], programs={"app": {"node": "all", "boot": True, "run": str(daemon)}},
                       needs_quorum={"program": "app", "from": role, "until": "suspended", "within": "2s"})
    assert "FAILED [cannot-fail]" in call([written], "run").stderr
    done = call([written], "swarm", "--runs=2")
    assert (done.returncode, "[cannot-fail]" in done.stderr) == (status, status), done.stdout + done.stderr


def test_shrink_keeps_a_crash(call, daemon, program, tmp_path):
    assert call([scenario(f"{daemon} a")], "shrink", "-o", "small.yaml").returncode == 0
    done = votesim(program, "run", "--programs", "small.yaml", cwd=tmp_path)
    assert done.returncode == 1 and "#0 resign" in done.stderr


def test_a_crash_fails_a_cluster_in_python(daemon):
    def lose_quorum(command):
        with Cluster(nodes=3, programs={"app": {"node": 3, "run": command}}) as cluster:
            cluster.start()
            cluster.run("app")
            cluster.wait("1s")
            cluster.isolate(3)

    lose_quorum(str(daemon))
    with pytest.raises(CheckFailed, match=r"(?s)FAILED \[program-killed\].*#0 resign"):
        lose_quorum(f"{daemon} a")


def test_a_warning_that_is_no_error_of_the_user_fails_only_with_strict(call):
    ignores_sigterm = {"scenario": "s", "cluster": {"nodes": 1}, "tags": ["cannot-fail", "unlikely-error"],
                       "programs": {"app": {"node": 1, "run": 'trap "" TERM; sleep 9999', "client_rules": True}},
                       "steps": [{"start": "all"}, {"run": "app"}, {"wait": "1s", "expect": {"exit": {"app": "running"}}}]}
    plain, strict = call([ignores_sigterm], "run"), call([ignores_sigterm], "run", "--strict")
    assert plain.returncode == 0 and "warning [client-rule]" in plain.stdout
    assert strict.returncode == 1 and "FAILED [client-rule]" in strict.stderr
