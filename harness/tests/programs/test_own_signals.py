"""A program may end its own helper by any signal, and the order of what follows does not come from the host."""

import json
import re
import subprocess
import sys

import pytest

from harness.support import votesim

from .client_programs import CLIENTS, build_client
from .machine_runs import python, run, write_scenario
from .test_probe import outcomes, probe

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

RENEWS = """import os, signal, subprocess, time
while True:
    child = subprocess.Popen({command}, start_new_session=True)
    time.sleep(3)
    {ending}
    child.wait()
"""
MONITOR = ["corosync-quorumtool", "-m"]
KILLS = """import os, select, signal
found = 0
for _ in range(50):
    read, write = os.pipe()
    child = os.fork() or signal.pause()
    os.close(write)
    os.kill(child, signal.SIGKILL)
    found += not select.select([read], [], [], 0)[0] or os.waitpid(child, os.WNOHANG)[0] != child
print(found)
"""


@pytest.mark.parametrize("command, ending, warnings, time", [
    *((MONITOR, ending, [], time) for ending in ("child.kill()", "os.killpg(child.pid, signal.SIGHUP)") for time in ("still", "running")),
    (["perl", "-e", "alarm 2; exec 'corosync-quorumtool', '-m'"], "pass", ["program-killed"], "still"),
])
def test_a_helper_that_its_parent_ends_has_not_failed(program, tmp_path, command, ending, warnings, time):
    app = {"node": 1, "run": ["/usr/bin/python3", "-S", "-c", RENEWS.format(command=command, ending=ending)]}
    write_scenario(tmp_path, [{"run": "app"}, {"wait": "8s", "expect": {"exit": {"app": "running"}}}], programs={"app": app})
    done = votesim(program, "run", "--programs", "--time", time, "--json=-", "s.yaml", cwd=tmp_path)
    assert [each.get("warning") for each in json.loads(done.stdout)["runs"][0]["verdicts"]] == warnings, done.stderr


def test_a_killed_process_is_gone_when_kill_returns(program, tmp_path):
    assert run(program, tmp_path, [python(KILLS)]) == ["0"]


@pytest.mark.full("eight runs")
def test_the_connection_of_a_program_that_votesim_kills_ends_at_once(program, tmp_path):
    name = "probe-quorum-trackstart-try-again-repeatedly-later"
    probe(program, tmp_path, [build_client(tmp_path, "supervisor", "RESPAWNS_HOT")], "--only", name, "-o", "out")
    runs = [json.loads(votesim(program, "run", "--programs", "--json=-", f"out/{name}.yaml", cwd=tmp_path).stdout)["runs"][0] for _ in range(8)]
    assert len({each["trace"] for each in runs}) == 1 and runs[0]["verdicts"][0]["rule"] == "hot-retry"


def clients_and_defects():
    """Each client that runs without arguments, as it is and with each of its macros."""
    for source in sorted(CLIENTS.glob("*.c")):
        text = source.read_text()
        if not re.search(r"usage: \w+ [A-Z]|Makes each request|one habit, its argument", text[:text.index("#")]):
            macros = set(re.findall(r"#ifn?def (\w+)", text)) - {"LEADS", "FOLLOWS", "EXTRA"}  # these are texts
            yield from ((source.stem, macro) for macro in ["SOUND", *sorted(macros)])


@pytest.fixture(name="busy_host", scope="module")
def occupy_the_host():
    loops = [subprocess.Popen([sys.executable, "-c", "while True: pass"]) for _ in range(2)]
    yield
    for loop in loops:
        loop.kill()
        loop.wait()


def test_a_spin_is_reported_at_its_first_instant(program, tmp_path):
    """At any later one, the time would depend on when a busy host lets votesim look. A spin of 250 ms advances in steps of 8 ms."""
    probe(program, tmp_path, [build_client(tmp_path, "backoff", "IGNORES_HANGUP")], "--only", "probe-votequorum-dispatch-library-later", "--json", "r.json")
    verdict, = json.loads((tmp_path / "r.json").read_text())["runs"][0]["verdicts"]
    error_s = float(re.search(r"CS_ERR_LIBRARY at ([\d.]+) s", verdict["came"])[1])
    assert verdict["rule"] == "spin" and 0.25 <= verdict["time_ns"] / 1e9 - error_s < 0.26


@pytest.mark.full("two probes for each")
@pytest.mark.usefixtures("busy_host")
@pytest.mark.parametrize("client, defect", list(clients_and_defects()))
def test_each_probe_repeats_on_a_busy_host(program, tmp_path, client, defect):
    command = [build_client(tmp_path, client, defect)]
    for jobs in "1", "3":
        assert probe(program, tmp_path, command, "-j", jobs, "--json", f"{jobs}.json").returncode < 2
    assert outcomes(tmp_path / "1.json") == outcomes(tmp_path / "3.json") != {}
