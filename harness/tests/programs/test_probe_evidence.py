"""What probe says that it has shown, what it keeps of a scenario, and its files."""

import json
import re
import shlex
import shutil

import pytest

from harness.support import votesim

from .client_programs import build_client
from .test_probe import ROLE, probe

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

ONE = ["--only", "leave-and-join"]


@pytest.fixture
def client(tmp_path):
    return build_client(tmp_path, "variants")


def test_the_summary_says_what_was_shown(program, tmp_path, client):
    plain = probe(program, tmp_path, [client, "exits"], "-v", "--only", "corosync-[kp]*").stdout
    assert "it exited in 1 of 2 runs" in plain and "not checked: what it does with a callback" in plain
    late = f"{client} | while read line; do [ $line = serving ] || sleep 7; echo $line; done"
    timed = probe(program, tmp_path, ["stdbuf", "-oL", "sh", "-c", late], *ROLE, "-v", "--only", "quorum-lost").stdout
    assert "lost quorum or corosync 1 time while it had the role, and gave the role up within 7.0" in timed, timed


def test_buffered_output_is_no_evidence(program, tmp_path, client):
    done = probe(program, tmp_path, ["sh", "-c", f"{client} exits keeps-role | cat"], *ROLE)
    assert done.returncode == 2 and "flush each line" in done.stderr


def test_a_role_that_never_meets_a_loss_is_no_evidence(program, tmp_path, client):
    done = probe(program, tmp_path, [client, "traps"], *ROLE, "--known", "crash", "--junit", "r.xml")
    assert done.returncode == 2 and "left to other scenarios: whether it gives up its role" in done.stdout
    assert all("a known finding kept the other scenarios" in text for text in (done.stdout, (tmp_path / "r.xml").read_text()))


# A helper process crashes: at once, or only beside the instance of node 2.
CRASHES_EARLY = {"leave-and-join": "true", "cluster-start": "[ $(hostname | tr -dc 0-9) = 2 ]"}


@pytest.mark.parametrize("broken, only, status", [
    ("leave-and-join", "leave-and-join", 0), ("leave-and-join", "*", 2), ("leave-and-join", "quorum-lost", 2),
    ("cluster-start", "probe-cluster-start", 0), ("cluster-start", "cluster-*", 2), ("cluster-start", "cluster-holder-crashed", 2),
])
def test_a_crash_without_a_fault_stands_for_the_selected_scenarios(program, tmp_path, client, broken, only, status):
    command = ["sh", "-c", f"{CRASHES_EARLY[broken]} && sh -c 'sleep 1; kill -SEGV $$' & exec {client}"]
    options = [*ROLE, "--holders=all", "--grace=5s", "--only", only]
    found, accepted = (probe(program, tmp_path, command, *options, *known) for known in ([], ["--known=crash"]))
    assert found.returncode == 1 and f"FAILED probe-{broken}\n" in found.stderr, found.stderr
    assert accepted.returncode == status and ("kept the other scenarios from running" in accepted.stdout) == (status == 2)


def test_a_crash_in_the_cluster_does_not_concern_other_scenarios(program, tmp_path, client):
    command = ["sh", "-c", f"{CRASHES_EARLY['cluster-start']} && sh -c 'sleep 1; kill -SEGV $$' & exec {client}"]
    done = probe(program, tmp_path, command, *ROLE, "--holders=all", "--only=quorum-lost", "-o", "out")
    assert done.returncode == 0 and "\n1 scenario:" in done.stdout, done.stderr


def test_the_summary_counts_what_another_cluster_leaves_out(program, tmp_path, client):
    (tmp_path / "knet.yaml").write_text("{scenario: s, cluster: {nodes: 3}, totem: {transport: knet}, steps: [start: all]}")
    summaries = [probe(program, tmp_path, [client], *ROLE, "--holders=all", *ONE, "-o", name, *cluster).stdout
                 for name, cluster in (("default", []), ("knet", ["knet.yaml"]))]
    left_out = [sum(map(int, re.findall(r"not checked: (\d+) scenario", summary))) for summary in summaries]
    missing = {path.name for path in tmp_path.glob("default/*")} - {path.name for path in tmp_path.glob("knet/*")}
    assert left_out == [0, len(missing)] and "probe-large-ids.yaml" in missing


def test_a_finding_is_reproduced_by_one_run_under_the_name_of_the_executable(program, tmp_path, client):
    (tmp_path / client).rename(tmp_path / "a rather long name")
    done = probe(program, tmp_path, ["sh", "-c", "'./a rather long name' asks-once; exit"], "--grace", "20s", "--only", "corosync-*")
    assert "a-rather-long-name learns of each change" in done.stderr
    again = votesim(program, *shlex.split(re.search("reproduce (.*)", done.stderr)[1])[1:], cwd=tmp_path)
    assert again.returncode == 1 and "for 20 s" in again.stderr and "\n1 scenario:" in again.stdout


def test_an_unknown_scenario_is_an_error(program, tmp_path, client):
    done = probe(program, tmp_path, [client], "--only", "probe-quorum-lots")
    assert done.returncode == 2 and "did you mean 'probe-quorum-lost'" in done.stderr


def test_a_scenario_brings_its_programs(program, tmp_path, client):
    def with_peer(run):
        programs = {"variants": {"node": "all", "boot": True, "run": run}, "other": {"node": 1, "run": "true"}}
        (tmp_path / "in/c.yaml").write_text(json.dumps({"scenario": "c", "cluster": {"nodes": 3}, "programs": programs, "steps": [{"start": "all"}]}))
        command = ["sh", "-c", f"sleep 1; test -e /run/ready && exec {client}"]
        return probe(program, tmp_path, command, "--strict", "-o", "out", "--only", "[cfln]*", "in/c.yaml")

    (tmp_path / "in").mkdir()
    (tmp_path / "in/peer").write_text("touch /run/ready; exec sleep 9999")
    done = with_peer("sh peer")
    assert done.returncode == 0 and "not checked: the program other; it was not started" in done.stdout, done.stderr
    missing = with_peer("./missing")
    assert missing.returncode == 2 and "another program of its scenario could not be started" in missing.stderr


def test_force_replaces_only_generated_files(program, tmp_path, client):
    def files():
        return {path.name: path.read_text() for path in (tmp_path / "checkout").iterdir()}

    assert probe(program, tmp_path, [client], *ONE, *ROLE, "-o", "first").returncode == 0
    shutil.copytree(tmp_path / "first", tmp_path / "checkout", copy_function=shutil.copyfile)
    shutil.copyfile(tmp_path / "first/probe-flapping.yaml", tmp_path / "checkout/probe-mine.yaml")
    before = files()
    refused = probe(program, tmp_path, [client], *ONE, "-o", "checkout")
    assert refused.returncode == 2 and refused.stderr.count("pass --force") == 1 and files() == before
    assert probe(program, tmp_path, [client], *ONE, "-o", "checkout", "--force").returncode == 0
    assert [name for name, text in files().items() if "needs_quorum" in text] == ["probe-mine.yaml"] and len(files()) < len(before)
    (tmp_path / "checkout/probe-flapping.yaml").write_text("mine")
    assert probe(program, tmp_path, [client], *ONE, "-o", "checkout", "--force").returncode == 2 and files()["probe-flapping.yaml"] == "mine"


def test_the_files_keep_their_verdicts_when_the_program_starts_more_slowly(program, tmp_path, client):
    def failed():
        return {run["scenario"] for run in json.loads((tmp_path / "r.json").read_text())["runs"] if run["failed"]}

    (tmp_path / "start").write_text(f"exec {client} asks-first")
    done = probe(program, tmp_path, ["sh", "start"], "--strict", *ROLE, "-o", "out")
    assert done.returncode == 1
    outcomes = []
    for pause in "", "sleep 1; ":
        (tmp_path / "start").write_text(f"{pause}exec {client} asks-first")
        votesim(program, "run", "-q", "--strict", "--programs", "--json", "r.json", "out", cwd=tmp_path, timeout=600)
        outcomes.append(failed())
    assert outcomes[0] == outcomes[1] and outcomes[0] and all("-before-votequorum-trackstart-" in name for name in outcomes[0])
