"""Real programs on virtual nodes, through the command line: the examples, exec, recordings, and fault injection. Needs libqb and
corosync's client libraries and tools.
"""

import filecmp
import json
import os
import re
import shutil

import pytest

from harness.support import ROOT, missing, votesim
from harness.tests.project.test_jobs import ci_step

EXAMPLES = os.path.join(ROOT, "scenarios", "programs", "clients.yaml")
SPLIT = "scenarios/partitions/minority-loses-quorum.yaml"

pytestmark = pytest.mark.needs("corosync's client library and tools")

# An agent that exits for good when its node loses quorum: a bug that only fault injection finds.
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


def test_the_examples_pass_and_are_deterministic(program):
    runs = [votesim(program, "run", "--programs", "--json", "-", EXAMPLES) for _ in range(3)]
    assert len({run.stdout for run in runs}) == 1 and runs[0].stdout.count('"events_hash"') == 2
    assert "2 runs of 1 file: all passed" in runs[0].stderr


def test_a_program_that_was_just_woken_does_not_count_as_blocked(program, tmp_path):
    """Each reply wakes a program on another CPU, and for a moment the kernel still shows the system call that it slept in."""
    ask = "for i in 1 2 3 4 5 6 7 8 9 10; do corosync-quorumtool -s | grep -q 'Quorate: *Yes' && echo $i; done"
    (tmp_path / "ask.yaml").write_text("scenario: ask\ncluster: {nodes: 3}\nsteps:\n  - start: all\n" + 4 * (
        f"  - run: {{node: 3, command: {json.dumps(ask)}}}\n    expect: {{output: ['1', '5', '10']}}\n"))
    for _ in range(5):
        run = votesim(program, "run", "--programs", "ask.yaml", cwd=tmp_path)
        assert run.returncode == 0, run.stderr


def test_no_program_starts_without_the_programs_option(program, tmp_path):
    scenario = tmp_path / "writes.yaml"
    scenario.write_text(f"scenario: s\ncluster: {{nodes: 1}}\nsteps:\n  - start: all\n  - run: {{node: 1, command: touch {tmp_path}/there}}\n")
    refused = votesim(program, "run", f"--share={tmp_path}", str(scenario))
    assert (refused.returncode, refused.stdout) == (2, "")
    assert refused.stderr.startswith(f"{scenario}:5:10: this scenario starts programs on your machine")
    for command in ("check", "lint", "explore", "replay", "swarm"):
        votesim(program, command, *[f"--share={tmp_path}"] * (command in ("replay", "swarm")), str(scenario))
    assert votesim(program, "fmt", "--check", str(scenario)).returncode in (0, 1)
    assert not (tmp_path / "there").exists()
    directory = votesim(program, "run", str(tmp_path))
    assert "skipped 1 run with real programs" in directory.stderr
    assert votesim(program, "run", "--programs", f"--share={tmp_path}", str(scenario)).returncode == 0
    assert (tmp_path / "there").exists()


@pytest.mark.parametrize("command, status, output", [
    ("corosync-quorumtool -s | grep Quorate:; exit 5", 5, "Quorate:          No\n"),
    ("sleep 100000; echo late", 1, ""),  # program-running
    ("kill -9 $$", 137, ""),
    ("cat", 0, "typed\n"),
])
def test_exec_passes_on_input_output_and_exit_status(program, command, status, output):
    (typed, back) = os.pipe()
    os.write(back, b"typed\n")
    os.close(back)
    done = votesim(program, "exec", SPLIT, "--node", "1", "--", "sh", "-c", command, stdin=typed)
    os.close(typed)
    assert (done.returncode, done.stdout) == (status, output), done.stderr


def test_exec_reports_usage_errors(program):
    for arguments, message in (((SPLIT,), "a program after --"), ((SPLIT, "--", "ls"), "--node N"),
                               ((SPLIT, "--node", "9", "--", "ls"), "no such node"),
                               ((SPLIT, "--node", "1", "--step", "99", "--", "ls"), "steps 0 to")):
        done = votesim(program, "exec", *arguments)
        assert done.returncode == 2 and message in done.stderr, done.stderr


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


def test_injected_faults_find_the_agent_that_gives_up(program, tmp_path):
    scenario = tmp_path / "gives-up.yaml"
    scenario.write_text(GIVES_UP)
    found = votesim(program, "swarm", "--programs", "--runs", "12", "-j", "2", "--output", str(tmp_path / "found"), str(scenario), timeout=300)
    assert found.returncode == 1, found.stdout + found.stderr
    assert "agent exits with status 7" in found.stdout
    again = re.search(r"votesim (run --programs \S+)", found.stdout)
    assert again
    with open(again[1].split()[-1], encoding="utf-8") as file:
        assert file.read().count("# injected fault") == 1
    assert votesim(program, *again[1].split()).returncode == 1


def test_shrink_runs_the_programs(program, tmp_path):
    """The step that starts the program stays: without it the scenario would fail for another reason."""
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


def test_the_ci_action_runs_programs(program, tmp_path):
    (tmp_path / "scenarios").mkdir()
    (tmp_path / "scenarios" / "s.yaml").write_text(GIVES_UP)
    done = ci_step("run", program, tmp_path, PROGRAMS="true")
    assert done.returncode == 0 and (done.stdout + done.stderr).count(": all passed") == 2, done.stdout + done.stderr
    assert (tmp_path / "votesim-results/junit.xml").read_text().count("<testcase") == 2


ON_THE_SERVER = """\
scenario: on-the-server
tags: [program-running]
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
def test_programs_run_on_the_quorum_server(program, tmp_path, qnetd, host, address):
    scenario = tmp_path / "server.yaml"
    scenario.write_text(ON_THE_SERVER % (qnetd, host, host, address))
    run = votesim(program, "run", "--programs", str(scenario))
    assert run.returncode == 0, run.stderr
    executed = votesim(program, "exec", str(scenario), "--node", "qnetd", "--", "hostname")
    assert executed.stdout == "qnetd\n"


def test_a_program_on_the_quorum_server_requires_a_quorum_device(program, tmp_path):
    scenario = tmp_path / "none.yaml"
    scenario.write_text("scenario: none\ncluster: {nodes: 2}\nsteps:\n  - start: all\n  - run: {node: qnetd, command: hostname}\n")
    run = votesim(program, "run", "--programs", str(scenario))
    assert run.returncode == 2
    assert run.stderr.startswith(f"{scenario}:5:17: qnetd: ")


DATAGRAMS = """\
scenario: datagrams
tags: [program-running]
cluster: {nodes: 2}
network: {latency: 1ms, jitter: 2ms, loss: 20%}
programs:
  sender: {node: 1, run: [python3, send.py]}
steps:
  - start: all
  - wait: 1s
  - run: sender
  - wait: 5s
"""
SEND = """\
import socket, time
udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
for number in range(20):
    udp.sendto(b"%d %d" % (number, time.time_ns()), ("node2", 9))
    time.sleep(0.1)
"""
RECEIVE = """\
import socket, time
udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
udp.bind(("", 9))
while True:
    number, sent_ns = map(int, udp.recv(99).split())
    print(number, time.time_ns() - sent_ns, flush=True)
"""


def test_scripted_choices_decide_the_delay_and_loss_of_single_packets(program, tmp_path):
    (tmp_path / "send.py").write_text(SEND)

    def delays_ns(choices: str) -> dict[int, int]:
        (tmp_path / "s.yaml").write_text(choices + "\n" + DATAGRAMS)
        done = votesim(program, "exec", "s.yaml", "--node", "2", "--", "python3", "-c", RECEIVE, cwd=tmp_path)
        assert done.returncode == 0, done.stderr
        return {int(line.split()[0]): int(line.split()[1]) for line in done.stdout.splitlines()}

    latency_ns = delays_ns("choices: {jitter: {all: 0}, loss: {all: 999999}}")[0]  # includes the offset between the nodes' clocks
    assert 0 < latency_ns < 2_000_000
    drawn = delays_ns("")
    assert 5 < len(drawn) < 20 and len(set(drawn.values())) == len(drawn)
    fourth = list(drawn)[3]  # a lost packet draws no jitter
    assert delays_ns("choices: {jitter: {3: 123}}") == {**drawn, fourth: latency_ns + 123}
    assert set(delays_ns(f"choices: {{loss: {{{fourth}: 0}}}}")) == set(drawn) - {fourth}
    assert delays_ns("choices: {jitter: {all: 0}, loss: {all: 999999, 7: 0}}") == {number: latency_ns for number in range(20) if number != 7}
