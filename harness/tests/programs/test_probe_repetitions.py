"""What probe leaves out as a repetition, and what it still finds then. Peers that exit."""

import json

import pytest

from .client_programs import build_client
from .test_probe import findings, probe

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries and tools")

SCRIPT_ROLE = ["--active", "OK", "--inactive", "CRITICAL", "--grace", "12s"]
LOOP = "while :; do corosync-quorumtool -s >/dev/null; case $? in 0) echo OK;; {}) echo CRITICAL;; esac; sleep 10; done"
READS_KEYS = """
#include <corosync/cmap.h>
#include <corosync/quorum.h>
#include <unistd.h>
int main(int count, char **keys)
{
    cmap_handle_t map;
    cmap_iter_handle_t iterator;
    quorum_handle_t handle;
    uint32_t value;

    quorum_initialize(&handle, &(quorum_callbacks_t){0}, &value);
    cmap_initialize(&map);
    while (--count)
        cmap_get_uint32(map, keys[count], &value);
    cmap_iter_init(map, "nodelist.", &iterator);
    quorum_trackstart(handle, CS_TRACK_CHANGES);
    return quorum_dispatch(handle, CS_DISPATCH_BLOCKING);
}
"""


def derived(program, directory, command, *options):
    done = probe(program, directory, command, "--only", "never-quorate", "-o", "out", "--force", *options)
    assert done.returncode == 0 and "left out" not in done.stdout, done.stderr
    return {file.stem.removeprefix("probe-") for file in (directory / "out").iterdir()}


def test_later_starts_of_a_tool_are_repetitions(program, tmp_path):
    names = derived(program, tmp_path, ["sh", "-c", LOOP.format("*")], *SCRIPT_ROLE)
    assert "loss-before-votequorum-getinfo-at-start" in names and "loss-before-votequorum-getinfo-after-leave" not in names and len(names) < 160


@pytest.mark.parametrize("statuses, rules", [("*", []), ("2", ["needs_quorum"])])
def test_a_script_that_ignores_an_error_of_its_tool(program, tmp_path, statuses, rules):
    done = probe(program, tmp_path, ["sh", "-c", LOOP.format(statuses)], *SCRIPT_ROLE, "--only", "quorum-initialize-*")
    assert (done.returncode, findings(done)[0]) == (len(rules), rules), done.stderr


def test_a_daemon_that_a_script_starts_after_its_tools_is_no_repetition(program, tmp_path):
    script = f"corosync-quorumtool -s; sleep 1; corosync-quorumtool -s; exec {build_client(tmp_path, 'variants')}"
    assert "loss-before-votequorum-getinfo-after-leave" in derived(program, tmp_path, ["sh", "-c", script])


@pytest.mark.parametrize("client, is_respawned", [("exits", True), ("variants", False)])
def test_a_respawned_client_repeats_its_start(program, tmp_path, client, is_respawned):
    names = derived(program, tmp_path, ["sh", "-c", f"while :; do {build_client(tmp_path, client)}; sleep 1; done"])
    repetitions = {"loss-before-votequorum-trackstart-at-reconnect", "votequorum-trackstart-no-memory-after-restart"}
    assert "votequorum-trackstart-library-after-restart" in names and names & repetitions == (set() if is_respawned else repetitions)


@pytest.mark.parametrize("keys, kept", [
    (["totem.version"] * 3, set()),
    (["totem.version"] * 2, {"restart-before-cmap-get-2"}),
    (["runtime.members.3.join_count"] * 3, {"loss-before-cmap-get-2", "loss-before-cmap-iter-init"}),
])
def test_equivalent_gaps_share_a_scenario(program, tmp_path, keys, kept):
    (tmp_path / "keys.c").write_text(READS_KEYS)
    names = {name.removesuffix("-at-start") for name in derived(program, tmp_path, [build_client(tmp_path, "keys", sources=tmp_path), *keys])}
    assert {"loss-before-cmap-initialize", "loss-before-quorum-trackstart", "restart-before-cmap-get"} <= names
    assert names & {"restart-before-cmap-get-2", "loss-before-cmap-get-2", "loss-before-cmap-iter-init"} == kept
    assert "call: iter_init, error: LIBRARY, times: 5" in (tmp_path / "out/probe-cmap-iter-init-library-repeatedly-at-start.yaml").read_text()


@pytest.mark.parametrize("peer, status", [("./exits; exit 1", 0), ("sleep 1; exit 1", 1), ("./exits; kill -SEGV $$", 1)])
def test_a_peer_may_exit_only_when_it_loses_corosync(program, tmp_path, peer, status):
    cluster = {"scenario": "c", "cluster": {"nodes": 3}, "programs": {"peer": {"node": 3, "boot": True, "run": peer}}, "steps": [{"start": "all"}]}
    (tmp_path / "c.yaml").write_text(json.dumps(cluster))
    done = probe(program, tmp_path, [build_client(tmp_path, "exits")], "--strict", "--only", "leave-and-join", "c.yaml")
    assert done.returncode == status, done.stderr
