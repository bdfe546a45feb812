"""gdb at a virtual time, from the `debug` lines of run, probe and pytest; a crash in a test."""

import os
import re
import signal
import subprocess
import time
from xml.etree import ElementTree

import pytest

from harness import support

from .test_plugin import run_pytest

pytestmark = pytest.mark.needs("virtual nodes")
# It forks and has a timer. It never steps down, and with an argument it crashes instead.
SOURCE = r"""#include <corosync/quorum.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>
int member_count, ticks, leads, crashes;
char host[9];
static void changed(quorum_handle_t handle, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *members)
{
    member_count = count;
    if (leads && !quorate && crashes)
        *(volatile int *)0 = 1;
    if (quorate && members[0] == host[4] - '0' && !leads++)
        dprintf(1, "leader\n");
}
int main(int argc, char **argv)
{
    struct pollfd events = {.events = POLLIN};
    quorum_handle_t handle;

    crashes = argc > 1;
    gethostname(host, sizeof host);
    daemon(1, 1);
    quorum_initialize(&handle, &(quorum_callbacks_t){changed}, &(uint32_t){0});
    quorum_trackstart(handle, CS_TRACK_CHANGES);
    quorum_fd_get(handle, &events.fd);
    while (quorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK)
        ticks = poll(&events, 1, 1000) ? 0 : ticks + 1;
}
"""
ROLE = "program: app, from: leader, until: follower"
CUT = "steps: [start: all, isolate: 1, wait: 10s, heal: all, wait: 3s]"
NO_LINE = "{wait: 2100ms, expect: {output: {app@1: [follower]}}}"


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    support.need("gdb", "gdb")
    path = tmp_path_factory.mktemp("debugging")
    (path / "app.c").write_text(SOURCE)
    subprocess.run(["gcc", "-g", "-w", "app.c", "-o", "app", "-lquorum"], cwd=path, check=True)
    return path


def run(program, directory, rest, *options, command="./app", **variables):
    (directory / "it.yaml").write_text(f"scenario: it\ncluster: {{nodes: 3}}\nprograms: {{app: {{node: all, boot: true, run: {command}}}}}\n{rest}\n")
    return subprocess.run([program, "run", "--programs", *options, "it.yaml"], cwd=directory, env=os.environ | variables, input="", capture_output=True,
                          text=True)


def debug(directory, report):
    """Runs the first `debug` line. Returns the host, member_count and ticks; and all output."""
    done = subprocess.run(re.search(r"^ *debug +(.*)", report, re.M)[1], shell=True, cwd=directory, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          input='printf "<%s %d %d>\\n", host, member_count, ticks\n', text=True)
    return "".join(re.findall(r"<(node.*)>", done.stdout)), done.stdout


@pytest.mark.parametrize("rest, options, values", [
    (f"exclusive: {{{ROLE}}}\n{CUT}", [], "node1 1 0"),
    (f"needs_quorum: {{{ROLE}, within: 4500ms}}\n{CUT}", ["--seed=3"], "node1 1 4"),
    (f"needs_quorum: {{{ROLE}, within: 4500ms}}\n{CUT}", ["--real", "--seed=3"], "node1 1 4"),
    (f"agree: {{program: app, output: leader, within: 3500ms}}\nsteps: [start: all, wait: 9s]\nexclusive: {{{ROLE}}}", [], "node1 3 3"),
    (f"steps: [start: all, {NO_LINE}]", [], "node1 3 2"),
    (f"steps: [start: all, {NO_LINE}, crash: 1]", [], "node1 3 2"),
    ("steps: [start: all, {wait: 1ms, expect: {within: 4500ms, output: {app@1: [follower]}}}]", [], "node1 3 4"),
], ids=["exclusive", "deadline", "real", "agree", "last-step", "before-a-crash", "within"])
def test_gdb_opens_at_the_violation_and_the_run_keeps_its_hash(program, directory, rest, options, values):
    done = run(program, directory, rest, *options)
    found, output = debug(directory, done.stderr)
    assert found == values and re.search("[0-9a-f]{32}", done.stdout)[0] in output and "no debugger" not in output, output


def test_gdb_opens_on_the_daemon_behind_a_busy_wrapper(program, directory):
    done = run(program, directory, f"steps: [start: all, {NO_LINE}]", command="./app; while sleep 0.5; do test -e /; done")
    found, output = debug(directory, done.stderr)
    assert found == "node1 3 2" and "its other process 'sleep'" in output, output


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGQUIT])
def test_the_keys_of_the_terminal_belong_to_gdb_while_it_is_open(program, directory, number):
    expected = run(program, directory, "steps: [start: all, {wait: 9s, expect: {output: {app@1: [leader]}}}]").stdout
    with subprocess.Popen([program, "run", "--programs", "it.yaml"], cwd=directory, env=os.environ | {"VOTESIM_GDB": "app@1", "VOTESIM_GDB_AT": "9s"},
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, start_new_session=True) as process:
        def ask(command, answer):
            print(command, file=process.stdin, flush=True)
            assert next(found[0] for line in process.stdout if (found := re.search(r"<\w+>$", line))) == answer

        ask('printf "<%s>\\n", host', "<node1>")
        os.killpg(process.pid, number)
        time.sleep(0.5)  # votesim looks at interrupts only now and then
        ask('printf "<%d>\\n", member_count', "<3>")
        output = process.communicate("quit\n")[0]
    assert process.returncode == 0 and expected in output, output


def test_a_program_that_has_exited_gets_no_debug_line(program, directory):
    done = run(program, directory, f"steps: [start: all, crash: 1, {NO_LINE}]")
    assert done.returncode == 1 and "VOTESIM_GDB" not in done.stderr


def test_a_finding_of_probe_has_the_line(program, directory):
    done = support.votesim(program, "probe", "--only", "probe-quorum-lost", "--active=leader", "--inactive=follower", "--", "./app", cwd=directory)
    assert debug(directory, done.stderr.replace(" votesim ", f" {program} "))[0].startswith("node1 1 "), done.stderr


@pytest.mark.parametrize("name, time, status, message", [
    ("app", "2s", 0, "on app@1\n.*on app@2\n"), ("ap", "2s", 0, "no program has this name: write one of app@1, app@2, app@3"),
    ("app@3", "2s", 0, "not running"), ("app", "1h", 0, "ended before"), ("app", "", 0, "did not crash"),
    ("app", "8.5", 2, "=8.5: expected a virtual time with a unit"), ("app", "-1s", 2, "expected"), ("", "2s", 2, "name the program"),
])
def test_names_and_times(program, directory, name, time, status, message):
    done = run(program, directory, "tags: [program-not-started]\nsteps: [start: [1, 2], wait: 5s]", VOTESIM_GDB=name, VOTESIM_GDB_AT=time)
    assert done.returncode == status and re.search(message, done.stderr, re.S), done.stderr


SUITE = """
import votesim

def app(*arguments):
    return {"app": {"node": "all", "boot": True, "run": ["./app", *arguments]}}

def test_deadline():
    with votesim.Cluster(nodes=3, programs=app()) as cluster:
        cluster.start()
        cluster.isolate(1, begin=True)
        cluster.wait_until(lambda: cluster.output("app", 2), within="4500ms")

def test_property(votesim_cluster):
    cluster = votesim_cluster(nodes=3, programs=app(), exclusive={"program": "app", "from": "leader", "until": "follower"})
    cluster.step("[start: all, isolate: 1, wait: 9s, heal: all]")

def test_crash(votesim_cluster):
    votesim_cluster(nodes=3, programs=app("crash")).step("[start: all, isolate: 1]")

def test_crash_in_a_block():
    with votesim.Cluster(nodes=3, programs=app("crash")) as cluster:
        cluster.step("[start: all, isolate: 1]")

def test_sound(votesim_cluster):
    votesim_cluster(nodes=3, programs=app()).start()
"""


def test_pytest_reports_debug_lines_and_crashes(directory):
    (directory / "test_it.py").write_text(SUITE)
    output = run_pytest(directory, "--junitxml=junit.xml", "-p", "xdist.plugin", "-n1")
    deadline, violation, *crashes, sound = ElementTree.parse(directory / "junit.xml").iter("testcase")
    assert "4 failed, 1 passed" in output and "# ... 3 more times" in output and not list(sound), output
    assert [debug(directory, case.find("failure").text)[0] for case in (deadline, violation)] == ["node1 3 4", "node1 1 0"]
    for text in (output, *(case.find("failure").text for case in crashes)):
        assert "FAILED [program-killed]" in text and "app@1 crashes (Segmentation fault) in changed at app.c:11" in text, text
