"""Limits and omissions are entries of probe's account, and a shard or --only owes what follows from all scenarios."""

import subprocess

import pytest

from harness.mutation import severity

from .test_checked_account import account, commands
from .test_probe import probe
from .test_requests import ids

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

ALONE = ["./graded", "alone", "none", "99"]
CLUSTER = ["./graded", "cluster", "none", "99"]
EXITS_BESIDE_PEER = ["sh", "-c", "./graded cluster none 99 | while read -r line; do echo $line; case $line in 'view: '[23]*) kill 0; esac; done"]
LEADS_BRIEFLY = ["sh", "-c", "./graded alone none 99 >/dev/null & echo serving; sleep 0.001; echo standby; wait"]
# Before its own connection, it opens COUNT others, each with other calls; or with the same, after the word `alike`.
# It crashes if the query on its own connection fails.
CONNECTIONS = """#include <corosync/votequorum.h>
#include <stdlib.h>
#include <string.h>
int main(int count, char **words) {
    votequorum_handle_t handle;
    struct votequorum_info info;
    for (int i = 0; i < atoi(words[1]); i++) {
        const int calls = count > 2 ? 0 : i;
        if (votequorum_initialize(&handle, NULL) != CS_OK) return 1;
        if (calls & 1) votequorum_getinfo(handle, 0, &info);
        if (calls & 2) votequorum_trackstop(handle);
        if (calls & 4) votequorum_setexpected(handle, 3);
        if (calls & 8) votequorum_setvotes(handle, 1, 1);
    }
    if (votequorum_initialize(&handle, NULL) != CS_OK) return 1;
    if (votequorum_getinfo(handle, 0, &info) == CS_ERR_LIBRARY) abort();
    return votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) != CS_OK || votequorum_dispatch(handle, CS_DISPATCH_BLOCKING);
}"""


@pytest.fixture
def run(program, tmp_path):
    severity.build(tmp_path)
    return lambda command, *options: probe(program, tmp_path, command, "--grace=5s", "--json=r.json", *options)


@pytest.fixture
def connections(tmp_path):
    subprocess.run(["gcc", "-g", "-xc", "-", "-lvotequorum", "-o", tmp_path / "app"], input=CONNECTIONS, text=True, check=True)


@pytest.mark.parametrize("options, status", [([*severity.HOLDERS], 2), ([], 1), (["--known=cannot-fail"], 0)])
def test_each_shard_fails_if_the_cluster_cannot_run(run, options, status):
    for shard in "1/30", "2/30":
        done = run(EXITS_BESIDE_PEER, "--known=early-exit", f"--shard={shard}", *options)
        assert done.returncode == status and "not checked: the cluster; it cannot run as several" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize("command, status", [(ALONE, 0), (LEADS_BRIEFLY, 2)])
def test_a_shard_excuses_only_a_check_that_another_shard_makes(run, tmp_path, command, status):
    done = run(command, *severity.ROLE, "--known=no-resume", "--known=needs-quorum", "--shard=1/40")
    assert account(tmp_path / "r.json")["needs-quorum"] == "not-checked"
    assert done.returncode == status and ("left to other scenarios: whether it gives up its role" in done.stdout) == (not status), done.stdout + done.stderr


def test_only_excuses_a_state_that_other_scenarios_compare(run, tmp_path):
    (tmp_path / "two.yaml").write_text("{scenario: s, cluster: {nodes: 2, quorum: {two_node: 1}}, steps: [start: all]}")
    done = run(CLUSTER, *commands(), "--grace=60s", "--only=cluster-return-holder-leaves", "two.yaml")
    checks = account(tmp_path / "r.json")
    assert (done.returncode, checks["disagree"]) == (0, "not-checked"), done.stdout + done.stderr
    assert checks["scenarios:more-nodes"] == checks["scenarios:default-cluster"] == "not-checked"


@pytest.mark.parametrize("only, status", [("cluster-holder-crashed", 2), ("quorum-lost", 0)])
def test_only_does_not_excuse_an_option_that_no_scenario_checks(run, only, status):
    done = run(CLUSTER, "--agree=misspelt:", f"--only={only}")
    assert done.returncode == status and ("--agree was never checked" in done.stdout) == bool(status), done.stdout + done.stderr


def test_a_program_that_is_not_started_is_in_the_account(run, tmp_path):
    (tmp_path / "s.yaml").write_text("{scenario: s, cluster: {nodes: 3}, programs: {sidecar: {node: all, run: 'true'}}, steps: [start: all]}")
    done = run(ALONE, "--only=leave-and-join", "s.yaml")
    assert (done.returncode, account(tmp_path / "r.json")["program:sidecar"], done.stdout.count("sidecar")) == (0, "not-checked", 1)


def test_each_caller_gets_its_errors_however_many_scenarios_that_takes(run, connections, tmp_path):
    done = run(["./app", "16"], "--only=votequorum-getinfo-caller-*-library", "-o", "kept")
    assert (done.returncode, ids(done)) == (1, ["crash:main"]), done.stdout + done.stderr
    assert len(list((tmp_path / "kept").iterdir())) > 500 and "callers:votequorum" not in account(tmp_path / "r.json")


def test_connections_without_errors_of_their_own_are_named(run, connections):
    done = run(["./app", "6", "alike"], "--only=leave-and-join")
    assert done.returncode == 0 and "lasting connections to libvotequorum; an earlier connection" in done.stdout, done.stdout + done.stderr
