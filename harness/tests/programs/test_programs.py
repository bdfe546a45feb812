"""Real programs on virtual nodes, as their users meet them: the examples, exec, recordings, and failures drawn around a
story. Needs libqb and corosync's client libraries and tools.
"""

import filecmp
import json
import os
import re
import shutil

import pytest

from harness.support import ROOT, missing, votesim

EXAMPLES = os.path.join(ROOT, "scenarios", "programs", "clients.yaml")
SPLIT = "scenarios/partitions/minority-loses-quorum.yaml"

pytestmark = pytest.mark.needs("corosync's client library and tools")

# An agent that gives up for good when its node loses quorum: a defect that only failures show.
GIVES_UP = """\
scenario: gives-up
cluster: {nodes: 3}
programs:
  agent: {node: 3, run: "while corosync-quorumtool -s | grep -q 'Quorate: *Yes'; do echo works; sleep 1; done; exit 7"}
steps:
  - start: all
  - run: agent
    expect: {output: {agent: [works]}}
  - wait: 3s
  - wait: 3s
    expect: {output: {agent: [works]}}
"""


@pytest.fixture(autouse=True)
def client_libraries():
    if not shutil.which("corosync-quorumtool") or not os.path.exists("/usr/include/corosync/votequorum.h"):
        missing("corosync's client library and tools", "corosync libvotequorum-dev")


def test_the_examples_hold_and_come_out_the_same_each_time(program):
    runs = [votesim(program, "run", "--programs", "--json", "-", EXAMPLES) for _ in range(3)]
    assert len({run.stdout for run in runs}) == 1 and runs[0].stdout.count('"events_hash"') == 2
    assert "2 runs of 1 file: all passed" in runs[0].stderr


def test_a_program_that_has_just_been_woken_does_not_count_as_waiting(program, tmp_path):
    """Each answer wakes a program on another processor: a moment later the kernel still shows the call that it slept in."""
    ask = "for i in 1 2 3 4 5 6 7 8 9 10; do corosync-quorumtool -s | grep -q 'Quorate: *Yes' && echo $i; done"
    (tmp_path / "ask.yaml").write_text("scenario: ask\ncluster: {nodes: 3}\nsteps:\n  - start: all\n" + 4 * (
        f"  - run: {{node: 3, command: {json.dumps(ask)}}}\n    expect: {{output: ['1', '5', '10']}}\n"))
    for _ in range(5):
        run = votesim(program, "run", "--programs", "ask.yaml", cwd=tmp_path)
        assert run.returncode == 0, run.stderr


def test_nothing_starts_unless_that_is_allowed(program, tmp_path):
    scenario = tmp_path / "writes.yaml"
    scenario.write_text(f"scenario: s\ncluster: {{nodes: 1}}\nsteps:\n  - start: all\n  - run: {{node: 1, command: touch {tmp_path}/there}}\n")
    refused = votesim(program, "run", str(scenario))
    assert (refused.returncode, refused.stdout) == (2, "")
    assert refused.stderr.startswith(f"{scenario}:5:10: this scenario starts programs on your machine")
    for command in ("check", "lint", "explore", "replay", "swarm"):
        votesim(program, command, str(scenario))
    assert votesim(program, "fmt", "--check", str(scenario)).returncode in (0, 1)
    assert not (tmp_path / "there").exists()
    folder = votesim(program, "run", str(tmp_path))
    assert "left out 1 run with real programs" in folder.stderr
    assert votesim(program, "run", "--programs", str(scenario)).returncode == 0
    assert (tmp_path / "there").exists()


@pytest.mark.parametrize("command, status, output", [
    ("corosync-quorumtool -s | grep Quorate:; exit 5", 5, "Quorate:          No\n"),
    ("sleep 100000; echo late", 0, ""),
    ("kill -9 $$", 137, ""),
    ("cat", 0, "typed\n"),
])
def test_exec_gives_what_the_program_gives(program, command, status, output):
    (typed, back) = os.pipe()
    os.write(back, b"typed\n")
    os.close(back)
    done = votesim(program, "exec", SPLIT, "--node", "1", "--", "sh", "-c", command, stdin=typed)
    os.close(typed)
    assert (done.returncode, done.stdout) == (status, output), done.stderr


def test_exec_says_what_is_missing(program):
    for arguments, words in (((SPLIT,), "behind --"), ((SPLIT, "--", "ls"), "--node N"),
                             ((SPLIT, "--node", "9", "--", "ls"), "no such node"),
                             ((SPLIT, "--node", "1", "--step", "99", "--", "ls"), "steps 0 to")):
        done = votesim(program, "exec", *arguments)
        assert done.returncode == 2 and words in done.stderr, done.stderr


def test_a_recording_needs_no_programs(program, tmp_path):
    recording, second, scenario = str(tmp_path / "run.recording"), str(tmp_path / "second.recording"), tmp_path / "s.yaml"
    scenario.write_text(GIVES_UP)
    for path in (recording, second):
        assert votesim(program, "run", "--programs", "--record", path, str(scenario)).returncode == 0
    assert filecmp.cmp(recording, second, shallow=False)
    scenario.unlink()
    shown = votesim(program, "replay", recording, "-c", "end; log 200")
    assert shown.returncode == 0, shown.stderr
    assert "agent on node 3: works" in shown.stdout
    again = votesim(program, "run", "--report", str(tmp_path / "page"), recording)
    assert again.returncode == 0 and "1 run of 1 file: all passed" in again.stdout
    assert "scenario: gives-up" in (tmp_path / "page" / "index.html").read_text()
    other = tmp_path / "other.recording"
    other.write_bytes(re.sub(rb"^rules \w+$", b"rules of-another-votesim", open(recording, "rb").read(), count=1, flags=re.M))
    assert "1 run of 1 file: all passed" in votesim(program, "run", str(other)).stdout
    with open(recording, "rb") as file:
        whole = file.read()
    with open(recording, "wb") as file:
        file.write(whole[:-40])
    cut = votesim(program, "replay", recording, "-c", "end")
    assert cut.returncode == 2 and "truncated or corrupt" in cut.stderr


def test_failures_around_a_story_find_the_agent_that_gives_up(program, tmp_path):
    scenario = tmp_path / "gives-up.yaml"
    scenario.write_text(GIVES_UP)
    found = votesim(program, "swarm", "--programs", "--runs", "12", "-j", "2", "--output", str(tmp_path / "found"), str(scenario), timeout=300)
    assert found.returncode == 1, found.stdout + found.stderr
    assert "agent exits with status 7" in found.stdout
    again = re.search(r"votesim (run --programs \S+)", found.stdout)
    assert again
    with open(again[1].split()[-1], encoding="utf-8") as file:
        assert file.read().count("# drawn") == 1
    assert votesim(program, *again[1].split()).returncode == 1


def test_shrink_plays_the_programs(program, tmp_path):
    """A step that starts one is not left out: a program that was never started is another story."""
    (tmp_path / "given.yaml").write_text("""\
scenario: given
cluster: {nodes: 3}
programs:
  asks: {node: 3, run: "corosync-quorumtool -s; sleep 60"}
steps:
  - start: all
  - crash: 1
  - start: 1
  - run: asks
    expect: {output: {asks: ["Activity blocked"]}}
  - heal: all
""")
    refused = votesim(program, "shrink", "given.yaml", cwd=tmp_path)
    assert refused.returncode == 2 and refused.stderr.startswith("given.yaml:4:3: this scenario starts programs on your machine")
    done = votesim(program, "shrink", "--programs", "given.yaml", cwd=tmp_path)
    assert done.returncode == 0 and done.stderr.startswith("shrunk to 2 steps from 5 in "), done.stderr
    assert "  - start: all\n  - {run: asks, expect: " in done.stdout


def test_a_campaign_finds_the_same_as_one_search(program, tmp_path):
    (tmp_path / "gives-up.yaml").write_text(GIVES_UP)
    arguments = ("--programs", "--runs", "8", "-j", "2", "gives-up.yaml")
    alone = json.loads(votesim(program, "swarm", "--format", "json", *arguments, cwd=tmp_path).stdout)
    assert votesim(program, "campaign", *arguments, cwd=tmp_path).returncode == 1
    assert alone["findings"] and json.loads((tmp_path / "campaign/report.json").read_text())["findings"] == alone["findings"]


@pytest.mark.parametrize("path", ["github-programs.yml", "gitlab-programs.yml"])
def test_the_examples_for_ci_run_programs(program, tmp_path, path):
    """The command of the job, on a folder with a scenario that names one."""
    with open(os.path.join(ROOT, "reports", "ci", path), encoding="utf-8") as file:
        (command,) = re.findall(r"^\s*(?:- )?(votesim run .*)$", file.read(), re.M)
    (tmp_path / "scenarios").mkdir()
    (tmp_path / "scenarios" / "s.yaml").write_text(GIVES_UP)
    (tmp_path / "votesim").symlink_to(os.path.abspath(program))
    done = votesim(["sh", "-c"], f"./{command}", cwd=tmp_path)
    assert done.returncode == 0 and "1 run of 1 file: all passed" in done.stdout + done.stderr
    assert (tmp_path / "votesim.xml").read_text().count("<testcase") == 1


ON_THE_SERVER = """\
scenario: on-the-server
cluster: {nodes: 2, qnetd: %s, quorum: {device: {model: net, votes: 1, net: {host: %s}}}}
programs:
  answers: {node: qnetd, run: [python3, -c, "import socket; s = socket.create_server(('', 80))\\nwhile 1: s.accept()[0].sendall(b'hello')"]}
steps:
  - start: all
  - run: answers
  - run: {node: qnetd, command: "hostname; getent hosts node1"}
    expect: {output: [qnetd, 10.0.0.1 node1]}
  - partition: [[1], [2, qnetd]]
  - run: {node: 1, command: &ask [python3, -c, "import socket; s = socket.create_connection(('%s', 80), 2); print(s.recv(9), s.getpeername())"]}
    expect: {exit: 1, output: [timed out]}
  - run: {node: 2, command: *ask}
    expect: {output: ["hello' ('%s'"]}
  - heal: all
  - crash: qnetd
    expect: {exit: {answers: 137}}
  - start: qnetd
  - run: answers
  - run: {node: 1, command: *ask}
    expect: {output: [hello]}
"""


@pytest.mark.parametrize("qnetd, host, address", [
    ("true", "arbiter", "10.0.255.254"),
    ("false", "10.0.7.7", "10.0.7.7"),
])
def test_the_server_of_quorum_devices_is_a_machine_for_programs(program, tmp_path, qnetd, host, address):
    scenario = tmp_path / "server.yaml"
    scenario.write_text(ON_THE_SERVER % (qnetd, host, host, address))
    run = votesim(program, "run", "--programs", str(scenario))
    assert run.returncode == 0, run.stderr
    told = votesim(program, "exec", str(scenario), "--node", "qnetd", "--", "hostname")
    assert told.stdout == "qnetd\n"


def test_no_program_runs_on_a_server_that_nobody_asks(program, tmp_path):
    scenario = tmp_path / "none.yaml"
    scenario.write_text("scenario: none\ncluster: {nodes: 2}\nsteps:\n  - start: all\n  - run: {node: qnetd, command: hostname}\n")
    run = votesim(program, "run", "--programs", str(scenario))
    assert run.returncode == 2
    assert run.stderr.startswith(f"{scenario}:5:17: qnetd: ")
