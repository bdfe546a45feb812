"""A cluster with real programs: its interface, its saved scenario, and its processes."""

import contextlib
import gc
import json
import os
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
import sys
import threading
import time

import pytest

from harness import support
from harness.tests.programs.test_containers import container
from harness.tests.time_limit import descendants
from harness.votesim import CheckFailed, Cluster, InputError, Line, VotesimError, VotesimWarning
from harness.votesim.cluster import PROGRAM_KEYS

from .test_plugin import EXAMPLE, ONLY_THIS_PLUGIN, outcomes, run_pytest

pytestmark = [pytest.mark.needs("namespaces"), pytest.mark.filterwarnings("error")]
TICKER = {"ticker": {"node": "all", "boot": True, "run": "trap 'echo bye; exit' TERM; while :; do echo tick; sleep 10 & wait; done"}}
FORKING = r"""
#include <signal.h>
#include <stdlib.h>
#include <syslog.h>
#include <unistd.h>
static void read_freed(char *volatile memory) { free(memory); syslog(LOG_INFO, "%d", *memory); }
static void write_nowhere(int *volatile nowhere) { *nowhere = 1; }
static void on_signal(int number)
{
    if (number == SIGUSR1)
        write_nowhere(0);
    else
        read_freed(malloc(1));
}
int main(void)
{
    signal(SIGUSR1, on_signal);
    signal(SIGUSR2, on_signal);
    if (getenv("GREETING"))
        syslog(LOG_INFO, "%s", getenv("GREETING"));
    for (daemon(1, 0);; sleep(5))
        syslog(LOG_INFO, "alive");
}
"""


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    (tmp_path / "project").mkdir()
    monkeypatch.chdir(tmp_path / "project")
    return tmp_path / "project"


def build(*flags):
    pathlib.Path("forking.c").write_text(FORKING)
    subprocess.run(["gcc", "-g", "-w", *flags, "forking.c", "-o", "forking"], check=True)


def check_saved(cluster, *options):
    """In another directory."""
    directory = pathlib.Path.cwd().with_name("elsewhere")
    directory.mkdir(exist_ok=True)
    done = subprocess.run([*shlex.split(cluster.save(directory / "saved.yaml")), *options], cwd=directory, env=os.environ, capture_output=True, text=True)
    assert (done.returncode, cluster._live.hash in done.stdout) == (bool(cluster.failures), True), done.stderr


@contextlib.contextmanager
def started(**keys):
    with Cluster(**{"nodes": 2, "programs": TICKER, "strict": True, **keys}) as cluster:
        cluster.start()
        yield cluster
    check_saved(cluster)


def texts(lines):
    return [line.text for line in lines]


# ---- the interface ----

@pytest.mark.parametrize("backend", [{}, {"real_core": True}, {"real": True}], ids=["built-in", "real-core", "real"])
def test_a_daemon_and_commands_on_each_backend(backend):
    support.need("corosync", "corosync")
    build()
    with started(nodes=["db1", "db2", "db3"], programs={"app": {"node": [1, 2], "run": "./forking"}}, **backend) as cluster:
        cluster.run("app", node="db1")
        assert len(cluster.wait_until(lambda: cluster.output("app")[2:])) == 1 and cluster.output("app", 2) == []
        cluster.link(between=[2, 3], latency="2ms")
        cluster.wait(1)
        client = cluster.trackstart(3)
        cluster.crash(1)
        assert "Total votes:      2" in cluster.run(node=3, command="corosync-quorumtool -s").stdout and client.callbacks[-1].members == [2, 3]
    assert cluster.output("app") == cluster.output("app@db1") == cluster.output("app", 1) and "alive" in cluster.output("app")[0].text


def test_a_command_returns_its_own_output_and_must_succeed(project):
    (project / "sub").mkdir()
    with started(programs={}) as cluster:
        command = "n=x; echo ${n} >> /run/count; wc -l < /run/count; printf '%0600d' 0 >&2"
        results = [cluster.run(node=node, command=command) for node in (1, 1, 2)]
        assert [(done.args, done.returncode, done.stdout, done.stderr) for done in results] == [(command, 0, f"{n}\n", "0" * 600 + "\n") for n in (1, 2, 1)]
        assert cluster.run(node=1, command="pwd", folder="sub").stdout == f"{project}/sub\n"
        assert cluster.run(node=1, command="id -un", user="nobody", folder="/").stdout == "nobody\n"
        assert cluster.run(node=1, command="exit 3", expect={"exit": "any"}).returncode == 3
        assert cluster.run(node=1, command="sleep 5", begin=True) is None
        cluster.step("run: {node: 1, command: ls -d sub}")
        with pytest.raises(CheckFailed, match="within 1"):
            cluster.run(node=1, command="sleep 5", expect={"within": "1s"})
        for command, status in [("exit 3", "3"), ("./missing", "127")] * 2:
            with pytest.raises(CheckFailed, match=f"(status |returncode=){status}"):
                cluster.run(node=1, command=command)


def test_a_command_that_hangs_ends_the_run():
    with started() as cluster:
        with pytest.raises(CheckFailed, match="within its timeout"):
            cluster.run(node=1, command="sleep 99", timeout=2)
        with pytest.raises(InputError, match="the run has ended"):
            cluster.wait(1)


def test_a_step_can_add_a_program_which_a_recording_keeps(program):
    with started() as cluster:
        for _ in range(2):
            cluster.run(node=1, command="echo first")
            cluster.run("late", node=2, command="echo ready; exec sleep 999")
            cluster.expect(output={"late": ["ready"]})
            cluster.signal({"late": "KILL"})
        assert cluster.output("late") == [Line(2, "ready")] * 2
    check_saved(cluster, "--record", "run.rec")
    assert cluster._live.hash in support.votesim(program, "run", "run.rec", cwd="../elsewhere").stdout


def test_check_leaves_the_programs_running_and_close_stops_them():
    with started() as cluster:
        cluster.isolate(1, begin=True)
        cluster.check()
        count = len(cluster.output("ticker"))
        cluster.wait(10)
        assert texts(cluster.output("ticker")[count:]) == ["tick", "tick"]
    assert texts(cluster.output("ticker")[-2:]) == ["bye", "bye"]


def test_wait_until_gives_up_at_its_deadline():
    with started() as cluster:
        before_ns = cluster.now_ns
        with pytest.raises(CheckFailed, match=r"still \[\] after 2500ms"):
            cluster.wait_until(list, within="2500ms")
        assert cluster.now_ns - before_ns == 2500 * 10**6 and cluster.wait_until(lambda: 7, within=0) == 7


def test_polls_do_not_count_towards_the_limit_of_programs(program, project):
    text = "scenario: polls\ncluster: {nodes: 1}\nsteps:\n" + "  - run: {node: 1, command: pwd}\n" * 1001
    for tags, status in (("", 2), ("tags: [votesim-session]\n", 0)):
        (project / "polls.yaml").write_text(text + tags)
        assert support.votesim(program, "check", "polls.yaml", cwd=project).returncode == status


def test_rejected_input_changes_nothing():
    with started() as cluster:
        before = cluster.scenario
        for message, call in {
            "did you mean": lambda: cluster.run("tickr"), "its programs are ticker": lambda: cluster.output("tickr"),
            "9": lambda: cluster.run(node=9, command="pwd"), "no user 'xyzzy'": lambda: cluster.run(node=1, command="pwd", user="xyzzy"),
            "two programs": lambda: cluster.run("ticker", node=1, command="pwd"), "needs the name": cluster.run,
            "remove one": lambda: cluster.run("late", node=1, command="pwd", timeout=1), "--real": lambda: cluster.link(1, 2, mtu=600),
            "duration": lambda: cluster.wait("soon"), "every": lambda: cluster.wait_until(list, every=0), "lambda": lambda: cluster.wait_until(False),
            "such as 30s": lambda: cluster.advance("soon"), "NUL": lambda: cluster.step("\0"), "begin=True": lambda: cluster.crash(1, at="1ms"),
        }.items():
            with pytest.raises(InputError, match=message):
                call()
        assert cluster.scenario == before and cluster.run(node=1, command="echo on").stdout == "on\n"
    for message, keys in {"apt-get install xyzzy": {"requires": {"xyzzy": "xyzzy"}}, "unknown program": {"never": {"output": {"other": ["x"]}}},
                          "no-corosync": {"real": "./no-corosync"}}.items():
        with pytest.raises(InputError, match=message):
            Cluster(nodes=1, programs=TICKER, **keys)


PROPERTIES = {"never": {"output": {"app": ["late"]}}, "exclusive": {"program": "app", "from": "late", "until": "done"},
              "needs_quorum": {"program": "app", "from": "late", "until": "done", "within": "5s"},
              "progress": {"output": {"app": ["early"]}, "every": "10s"}, "sometimes": {"output": {"app": ["done"]}},
              "requests": {"program": "app", "command": "sleep 99", "within": "5s"},
              "agree": {"program": "app", "output": "late", "within": "5s"}}


@pytest.mark.parametrize("key", PROPERTIES)
def test_a_property_is_checked_during_polls(key):
    programs = {"app": {"node": "all", "boot": True, "run": "echo early; sleep 20; echo late $(hostname); exec sleep 999"}}
    with pytest.raises(CheckFailed), Cluster(nodes=3, programs=programs, **{key: PROPERTIES[key]}) as cluster:
        cluster.start()
        cluster.isolate(3)
        cluster.wait_until(lambda: cluster.now > 90, within="2m", every=5)
    assert cluster.failures and (cluster.scenario.count("wait:") < 15 or key in ("exclusive", "progress", "sometimes"))  # those wait for the end


def test_log_files_patterns_and_holders_work_as_in_a_file():
    programs = {"app": {"node": "all", "boot": True, "log": "/run/app.log", "run": "sleep 5; echo state: active >> /run/app.log; exec sleep 999"}}
    role = {"program": "app", "from": {"regex": "^state: active$"}, "until": "standby", "within": "5s", "holders": "one"}
    with pytest.raises(CheckFailed, match="two-holders"), Cluster(nodes=2, programs=programs, needs_quorum=role, tags="cannot-fail") as cluster:
        cluster.start()
        cluster.expect(output={"app": [{"regex": r"^state: (in)?active$"}]}, within="10s")
        assert cluster.run(node=1, command="cat /run/app.log").stdout == "state: active\n"
        cluster.wait(30)
    assert cluster.output("app") == [Line(node, "state: active") for node in (1, 2)] and "wait: 30s" in cluster.scenario


def test_each_property_is_a_keyword():
    rows = set(re.findall(r"^\tPROPERTY\((\w+),", pathlib.Path(support.ROOT, "sim/scenario/scenario.h").read_text(), re.M))
    assert rows == PROPERTIES.keys() and rows < set(PROGRAM_KEYS)


def test_a_sanitizer_report_fails_the_step_with_its_source_line():
    build("-fsanitize=address")
    with started(nodes=1, programs={"app": {"node": 1, "boot": True, "run": "./forking"}}, tags="program-failed") as cluster:
        with pytest.raises(CheckFailed, match=r"read_freed.*forking.c:6"):
            cluster.signal({"app": "USR2"})


def test_a_step_that_needs_other_machines_restarts_the_programs(tmp_path):
    """Only a shared directory shows that, so only a cluster that has one gets the warning."""
    (tmp_path / "data").mkdir()
    with started(unsynced="kept", share=".") as cluster:
        before = cluster.output("ticker")
        with pytest.warns(VotesimWarning, match="disks that can fail.*repeated their writes"):
            cluster.disk(1, full=True)
        assert cluster.run(node=1, command="echo x > /var/lib/x", expect={"exit": "any"}).returncode and cluster.output("ticker") == before
    with started() as cluster:
        assert cluster.run(node=2, command="echo x > written; cat written", folder=tmp_path / "data").stdout == "x\n"
        assert cluster.output("ticker") == before and not (tmp_path / "data/written").exists()


def test_a_reboot_fails_because_the_machine_stays_up():
    with pytest.raises(CheckFailed, match="restarts only corosync"), Cluster(nodes=3, programs=TICKER) as cluster:
        cluster.start()
        cluster.reboot(3, down="5s")


def test_a_restart_with_another_result_is_rejected():
    with Cluster(nodes=1, programs={}, unsynced="kept", share=".") as cluster:
        cluster.start()
        cluster.run(node=1, command="echo x >> log; cat log; echo kept > /run/state")
        with pytest.raises(InputError, match="other results"):
            cluster.disk(1, full=True)
        assert cluster.run(node=1, command="cat /run/state").stdout == "kept\n"


def test_another_version_of_the_program_is_refused(monkeypatch):
    monkeypatch.setattr("harness.votesim.child_process.SESSION", ["--session", "0"])
    with pytest.raises(VotesimError, match="same version"):
        Cluster(nodes=1, programs={})


# ---- processes ----

def processes_of(cluster):
    supervisor = cluster._live._child._process.pid
    return [supervisor, *descendants(supervisor)]


def is_running(pid):
    with contextlib.suppress(OSError):
        return pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    return False


def eventually(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.02)


@pytest.mark.parametrize("end", ["exception", "garbage", "supervisor", "worker"])
def test_no_process_outlives_its_cluster(end):
    clusters = []
    thread = threading.Thread(target=lambda: clusters.append(Cluster(nodes=2, programs=TICKER)))  # its end must not end the cluster
    thread.start()
    thread.join()
    clusters[0].start()
    processes = processes_of(clusters[0])
    assert len(processes) >= 8
    if end == "exception":
        with pytest.raises(KeyError), clusters[0]:
            raise KeyError
    elif end == "garbage":
        clusters.clear()
        gc.collect()
    else:
        os.kill(processes[end == "worker"], signal.SIGKILL)
        eventually(lambda: not any(map(is_running, processes)))
        for _ in range(2):
            with pytest.raises(VotesimError, match="killed by signal 9"):
                clusters[0].wait(1)
        clusters[0].close()
        assert texts(clusters[0].output("ticker")) == ["tick", "tick"]
    assert not any(map(is_running, processes))


ENDLESS = """
import os, pathlib, time

def test_endless(votesim_cluster):
    cluster = votesim_cluster(nodes=1, share=".", programs={"app": {"node": 1, "boot": True, "run": "sleep 9; touch busy; while sleep 1; do :; done"}})
    cluster.start()
    pathlib.Path("ready").touch()
    while not os.path.exists("go"):
        time.sleep(0.02)
    cluster.wait("8000h")
"""


@pytest.mark.parametrize("number, status", [(signal.SIGINT, pytest.ExitCode.INTERRUPTED), (signal.SIGKILL, -signal.SIGKILL)], ids=["interrupt", "kill"])
def test_no_process_outlives_pytest_in_the_middle_of_a_step(project, number, status):
    (project / "test_endless.py").write_text(ENDLESS)
    with subprocess.Popen([sys.executable, "-m", "pytest", "-p", "votesim.pytest_plugin"],
                          env=support.CLEAN | ONLY_THIS_PLUGIN, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
        try:
            eventually((project / "ready").exists)
            processes = descendants(process.pid)
            (project / "go").touch()
            eventually((project / "busy").exists)
            process.send_signal(number)
            assert (process.communicate(timeout=60)[1], process.returncode) == (b"", status) and len(processes) >= 4
        finally:
            process.kill()
    eventually(lambda: not any(map(is_running, processes)))


# ---- the plugin ----

SUITE = r"""
import votesim
APP = {"app": {"node": 1, "boot": True, "run": "./forking"}}

def test_assert(votesim_cluster, monkeypatch):
    monkeypatch.setenv("GREETING", "hello there")
    cluster = votesim_cluster(nodes=1, programs=APP)
    cluster.start()
    cluster.run(node=1, command=r"printf '\033[2J\377'")
    assert not cluster.output("app")

def test_crash():
    with votesim.Cluster(nodes=1, programs=APP) as cluster:
        cluster.start()
        cluster.signal({"app": "USR1"})
        cluster.wait_until(lambda: len(cluster.output("app")) > 1, within="6s")

def test_command(votesim_cluster):
    votesim_cluster(nodes=1, programs={}).run(node=1, command="exit 1")
"""


def test_a_failed_test_explains_itself(project):
    build()
    (project / "test_it.py").write_text(SUITE)
    output = run_pytest(project, "--junitxml=junit.xml")
    assert list(outcomes(output).values()) == ["FAILED"] * 3
    assertion, crash, command = (part.partition("\n___")[0] for part in re.split(r"-+ votesim -+\n", output)[1:])
    assert re.search(r"app on node 1\n  output .*hello there\n.*alive\n  events .*app begins", assertion) and "\033" not in output, output
    assert re.search(r"stack .*write_nowhere.*forking.c:7", crash) and "write_nowhere" in (project / "junit.xml").read_text(), output
    assert ["without the failed Python assertion" in part for part in (assertion, command)] == [True, False]
    assert "\nvariables GREETING: the test has set it, so set it first\n" in assertion and "variables" not in command
    done = subprocess.run(re.search("^reproduce (.*)", assertion, re.M)[1], shell=True, env=os.environ | {"GREETING": "hello again"},
                          capture_output=True, text=True)
    assert done.returncode == 0 and "hello again" in done.stdout + done.stderr


COVERED = """
import pytest

@pytest.mark.parametrize("greets", [False, True])
def test_daemon(votesim_cluster, monkeypatch, greets):
    if greets:
        monkeypatch.setenv("GREETING", "hello")
    cluster = votesim_cluster(nodes=2, share=".", programs={"app": {"node": "all", "boot": True, "run": "./forking"}})
    cluster.start()
    cluster.run(node=1, command="echo once >> runs")

def test_simulated(votesim_cluster):
    cluster = votesim_cluster(nodes=1)
    cluster.start()
    cluster.trackstart(1)
"""


@pytest.mark.parametrize("workers", [[], pytest.param(["-p", "xdist.plugin", "-n2"], marks=pytest.mark.full("time"))], ids=["alone", "xdist"])
def test_coverage_has_the_lines_and_branches_that_the_tests_ran(program, project, workers):
    build("--coverage")
    (project / "test_it.py").write_text(COVERED)
    output = run_pytest(project, "--votesim-coverage=out", "--votesim-coverage-min=lines=99", *workers)
    assert "1 failed, 3 passed" in output and "FAILED votesim-coverage" in output and (project / "runs").read_text() == "once\n" * 2, output
    records = (project / "out/lcov.info").read_text().split()
    assert {"DA:7,0", "DA:19,4", "DA:20,2"} < set(records) and [each[-1] for each in records if each.startswith("BRDA:19,")] == ["2", "2"]
    assert json.loads((project / "out/coverage.json").read_text())["runs"] == 3 and not list(project.glob("*.gcda"))
    (project / "s.yaml").write_text("{scenario: s, cluster: {nodes: 1}, programs: {app: {node: 1, boot: true, run: ./forking}}, steps: [start: all]}")
    support.votesim(program, "run", "--programs", "--coverage=file", "s.yaml", cwd=project)
    assert set(os.listdir("out")) == {*os.listdir("file"), "sessions"} and sorted(os.listdir("out/code")) == sorted(os.listdir("file/code"))


def test_a_test_with_a_failed_check_has_coverage_too(project):
    build("--coverage")
    (project / "test_it.py").write_text(COVERED.replace('cluster.run(node=1, command="echo once >> runs")', "cluster.expect(quorate=False)"))
    output = run_pytest(project, "--votesim-coverage=out", "-k", "True")
    assert "1 failed" in output and "DA:20,2" in (project / "out/lcov.info").read_text(), output
    assert "program coverage: none" in output and "to close all" not in output, output


@pytest.mark.parametrize("user", ["nobody"], indirect=True)
@pytest.mark.parametrize("engine", [pytest.param(None, marks=pytest.mark.full("time")), "docker"])
def test_the_example_passes_as_an_ordinary_user_also_without_namespaces(user, engine):
    directory = pathlib.Path(user[0])
    shutil.copytree(EXAMPLE, directory / "suite")
    shutil.copytree(f"{support.ROOT}/harness/votesim", directory / "python/votesim")
    environment = {"PYTHONPATH": f"{directory}/python", "VOTESIM": f"{directory}/votesim", "TMPDIR": str(directory)}
    done = subprocess.run([*(container(engine) if engine else []), "setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", sys.executable,
                           "-m", "pytest", "-p", "votesim.pytest_plugin", "-p", "no:cacheprovider", "suite/test_failover.py"],
                          cwd=directory, env=support.CLEAN | ONLY_THIS_PLUGIN | environment, capture_output=True, text=True)
    assert " 2 passed" in done.stdout and ("namespaces" in done.stdout) == bool(engine), done.stdout + done.stderr
    assert not list(directory.glob("votesim-*"))


@pytest.mark.parametrize("fault", [{"error": "LIBRARY"}, {"error": "LIBRARY", "for_": "20s"}, {"delay": "20s"}], ids=str)
def test_a_fault_reaches_one_instance(fault):
    loop = "while sleep 5; do corosync-quorumtool -s >/dev/null 2>&1 && echo quorate; done"
    with Cluster(nodes=2, programs={"app": {"node": "all", "boot": True, "run": loop}}) as cluster:
        cluster.start()
        cluster.fault(program="app@2", library="quorum", call="getquorate", **fault)
        cluster.wait("7s")
        assert [len(cluster.output("app", node=node)) for node in (1, 2)] == [1, 0]
