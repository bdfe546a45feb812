"""A boot program starts before or after its node has joined, and both orders are checked."""

import json
import subprocess

import pytest

from harness.support import votesim

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

CLIENT = r"""
#include <corosync/votequorum.h>
#include <stdio.h>

static void notified(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count, votequorum_node_t *nodes)
{
    puts(quorate ? "active" : "idle");
}

int main(void)
{
    votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = notified};
    votequorum_handle_t handle;

    setlinebuf(stdout);
    if (votequorum_initialize(&handle, &callbacks) != CS_OK || votequorum_trackstart(handle, 0, FLAGS) != CS_OK)
        return 1;
    return votequorum_dispatch(handle, CS_DISPATCH_BLOCKING) != CS_OK;
}
"""
SERVES = "{start: all, expect: {within: 1m, output: {app: [active]}}}"
LATE = "choices: {boot: {all: 1}}"


@pytest.fixture(scope="module")
def clients(tmp_path_factory):
    directory = tmp_path_factory.mktemp("clients")
    for flags in ("CHANGES", "CHANGES_ONLY"):
        subprocess.run(["cc", f"-DFLAGS=CS_TRACK_{flags}", "-x", "c", "-", "-lvotequorum", "-o", directory / flags], input=CLIENT, text=True, check=True)
    return directory


@pytest.fixture
def run(program, clients, tmp_path):
    def run(flags, steps, *options, head=""):
        (tmp_path / "s.yaml").write_text(f"scenario: s\n{head}\ncluster: {{nodes: 3}}\n"
                                         f"programs: {{app: {{node: all, boot: true, run: {clients / flags}}}}}\nsteps: [{steps}]\n")
        done = votesim(program, "run", "-q", "--programs", "--json=r.json", *options, "s.yaml", cwd=tmp_path)
        assert done.returncode in (0, 1), done.stderr
        return [verdict.get("warning", "failed") for each in json.loads((tmp_path / "r.json").read_text())["runs"]
                for verdict in each["verdicts"] if verdict["kind"] == "expectation"]
    return run


@pytest.mark.parametrize("transport", ["knet", "udpu"])
def test_a_client_that_tracks_only_changes_misses_a_join_before_its_start(run, transport):
    totem = f"totem: {{transport: {transport}}}"
    assert run("CHANGES_ONLY", SERVES, head=totem) == ["failed"]
    assert "failed" in run("CHANGES_ONLY", SERVES, head=f"{totem}\n{LATE}")
    assert run("CHANGES", SERVES, "--strict", head=totem) == run("CHANGES", SERVES, "--strict", head=f"{totem}\n{LATE}") == []


@pytest.mark.parametrize("node, expected", [(1, []), (3, ["failed"])])
def test_only_the_first_node_is_certain_to_start_without_quorum(run, node, expected):
    assert run("CHANGES", f"{{start: all, expect: {{output: {{app@{node}: [idle, active]}}}}}}") == expected


def test_a_pinned_late_start_is_checked_against_the_early_one(run):
    assert run("CHANGES", "{start: all, expect: {output_exclude: {app@3: [idle]}}}", head=LATE) == ["failed"]


def test_the_tag_accepts_only_the_expectations_of_an_order_that_the_scenario_selects(run):
    assert run("CHANGES_ONLY", SERVES, head="tags: [undecided]") == ["failed"]
    assert run("CHANGES_ONLY", SERVES, head="tags: [undecided]\nchoices: {boot: {all: 0}}") == []


def test_some_seeds_start_a_program_late_and_the_others_run_that_order_too(run, tmp_path):
    run("CHANGES_ONLY", SERVES, "--seeds=1..8")
    assert {"late-boot" in each["reproduce"] for each in json.loads((tmp_path / "r.json").read_text())["runs"] if "reproduce" in each} == {False, True}


def test_a_late_program_starts_although_its_node_never_joins(run):
    steps = "start: [1, 2], start: 3, {isolate: 3, after: 1s}, {wait: 20s, expect: {output: {app@3: [idle]}}}"
    assert run("CHANGES", steps, head=f"{LATE}\ntags: [undecided]") == []


def test_update_writes_only_what_both_orders_share(run, tmp_path):
    assert run("CHANGES", "{start: all, expect: {output: }}", "--update") == []
    assert "active" in (tmp_path / "s.yaml").read_text()


@pytest.mark.parametrize("head, only", [(LATE, "s"), ("", "s [outcome late-boot]"), ("seed: 2", "s [outcome early-boot]")])
def test_a_recording_replays_the_order_of_its_boot(program, run, tmp_path, head, only):
    run("CHANGES", SERVES, "--record=r", "--trace=live", "--only", only, head=head)
    assert votesim(program, "run", "-q", "--trace=again", "r", cwd=tmp_path).returncode == 0
    assert (tmp_path / "again").read_text() == (tmp_path / "live").read_text()
