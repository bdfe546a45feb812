"""A loop gets a verdict soon, and a scenario of probe that is slow or interrupted says where it is."""

import json
import re
import signal
import subprocess
import time

import pytest

from harness.support import votesim

from .client_programs import build_client
from .machine_runs import compile_c, write_scenario
from .test_probe_cluster import run, violated_rules

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

CONNECTS = """#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>
int main(void) {
    for (;;) {
        int fd = socket(AF_UNIX, SOCK_STREAM, 0);
        if (connect(fd, (void *)&(struct sockaddr_un){AF_UNIX, "/run/none"}, sizeof(struct sockaddr_un)) == 0) return 0;
        close(fd);
    }
}"""
# The parent polls for a child that flushes a file. With an argument, it never stops.
POLLS_FOR_FLUSH = """#include <fcntl.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>
int main(int argc, char **argv) {
    for (int i = 0; i < 5; i++) if (!fork()) pause();
    if (!fork()) { int fd = open("/var/lib/state", O_CREAT | O_WRONLY, 0600); return write(fd, "x", 1) != 1 || fsync(fd); }
    while (waitpid(-1, NULL, WNOHANG) <= 0 || argc > 1) for (int i = 0; i < 9; i++) poll(NULL, 0, 0);
    pause();
}"""
COSTLY = "until [ -e /run/asked ]; do sleep 5; done; exec perl -e 'while (1) { $x++ for 1..1e6; select undef, undef, undef, 0.01 }'"


def requests(command, within="5s"):
    return {"requests": {"program": "app", "command": command, "within": within}}


@pytest.mark.parametrize("command", ["until /bin/false; do :; done", "./connects", pytest.param("while /bin/true; do :; done", marks=pytest.mark.full("time"))])
def test_a_request_that_retries_without_a_pause_ends_the_run(program, tmp_path, command):
    compile_c(tmp_path, "connects", CONNECTS)
    done = run(program, tmp_path, "exec sleep 999", requests(command), [{"wait": "12s"}])
    assert done.returncode == 2 and re.search(r"the request command on node \d retries without a pause", done.stderr), done.stderr


@pytest.mark.parametrize("command, rules", [("until /bin/false; do sleep 0.5; done", ["request-hangs"]), ("for i in $(seq 20); do /bin/false; done; true", [])])
def test_a_request_may_retry_with_a_pause_or_a_limit(program, tmp_path, command, rules):
    done = run(program, tmp_path, "exec sleep 999", requests(command), [{"wait": "12s"}])
    assert (done.returncode, violated_rules(done)) == (len(rules), rules), done.stderr


def test_a_pipe_does_not_hide_the_crash_of_a_request(program, tmp_path):
    done = run(program, tmp_path, "exec sleep 999", requests("ulimit -c 0; sh -c 'kill -SEGV $$' | cat"), [{"wait": "12s"}])
    assert done.returncode == 1 and re.search("139|SIGSEGV", done.stderr), done.stderr


@pytest.mark.parametrize("arguments, rules", [([], []), (["for-ever"], ["spin"])])
def test_a_program_may_loop_during_a_slow_flush(program, tmp_path, arguments, rules):
    compile_c(tmp_path, "polls", POLLS_FOR_FLUSH)
    app = {"node": 1, "run": ["./polls", *arguments], "client_rules": True}
    write_scenario(tmp_path, [{"disk": {"node": 1, "slow": "3s"}}, {"run": "app"}, {"wait": "9s"}], programs={"app": app},
                   tags=["cannot-fail"])  # only the rule spin is due
    done = votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path)
    assert (done.returncode, violated_rules(done)) == (len(rules), rules), done.stderr
    assert not rules or re.search(r"it keeps a CPU busy: 'polls' \(pid \d+\) loops", done.stderr), done.stderr


def test_a_glib_loop_on_a_dead_descriptor_is_stopped_after_few_iterations(program, tmp_path):
    """Without a limit of its own for such polls, it would make 300,000 system calls before any time passes."""
    client = build_client(tmp_path, "glib_loop", "KEEPS_WATCH")
    line = f"{client} & sleep 5.1; read -r _ _ _ _ _ _ _ _ _ _ _ _ _ _ ticks _ < /proc/$!/stat; echo $ticks > ticks; wait"
    steps = [{"run": "app"}, {"wait": "5s"}, {"kill": 1}, {"wait": "5s"}]
    write_scenario(tmp_path, steps, programs={"app": {"node": 1, "run": line, "client_rules": True}})
    done = votesim(program, "run", "--programs", "--share=.", "s.yaml", cwd=tmp_path)
    assert violated_rules(done) == ["spin"] and int((tmp_path / "ticks").read_text()) < 10, done.stderr


def start_costly_scenario(program, directory):
    scenario = {"scenario": "probe-costly", "tags": ["probe"], "cluster": {"nodes": 2}, "programs": {"app": {"node": "all", "boot": True, "run": COSTLY}},
                **requests("touch /run/asked; sleep 9999", "5m"), "steps": [{"start": "all"}, {"wait": "2h"}]}
    (directory / "s.yaml").write_text(json.dumps(scenario))
    return subprocess.Popen([program, "run", "--programs", "s.yaml"], cwd=directory, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)


@pytest.mark.full("30 s of real time")
def test_a_slow_or_interrupted_scenario_names_its_time_and_its_open_requests(program, tmp_path):
    began = time.monotonic()
    with start_costly_scenario(program, tmp_path) as process:
        slow = process.stderr.readline() + process.stderr.readline()
        seconds = time.monotonic() - began
        process.send_signal(signal.SIGINT)
        rest = process.stderr.read()
    request = r" at \d+\.\d{3} s of virtual time\n  the request vsq\d{4} on node \d has been open for \d+\.\d{3} s\n"
    assert seconds >= 30 and re.fullmatch(r"votesim: probe-costly has run for \d+ s, and is" + request, slow), slow
    assert re.search("votesim: probe-costly was interrupted" + request, rest), rest
