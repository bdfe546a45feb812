"""votesim campaign on workers of a Dask scheduler, which die, hang and have other versions."""

import json
import os
import signal
import subprocess
import time

import pytest

from .support import missing, votesim

PYTHON = "/usr/bin/python3"
RUNS = 10000

pytestmark = pytest.mark.full("python3-distributed")


class Cluster:
    """A scheduler and workers on loopback, each a process of its own."""

    def __init__(self, folder, program: str) -> None:
        if subprocess.run([PYTHON, "-c", "import distributed"], capture_output=True, check=False).returncode:
            missing("Dask", "python3-distributed")
        self.folder, self.processes = folder, []
        self.environment = {**os.environ, "VOTESIM": os.path.abspath(program)}
        about = folder / "scheduler.json"
        self.start("scheduler", "--host=127.0.0.1", "--port=0", f"--scheduler-file={about}")
        deadline = time.monotonic() + 60
        while not about.exists() or not about.read_text().strip():
            assert time.monotonic() < deadline, (folder / "0.log").read_text()
            time.sleep(0.05)
        self.address = json.loads(about.read_text())["address"]

    def start(self, what: str, *arguments: str, **environment: str) -> subprocess.Popen:
        number = len(self.processes)
        with open(self.folder / f"{number}.log", "w") as log:
            process = subprocess.Popen([PYTHON, "-m", f"distributed.cli.dask_{what}", "--no-dashboard", *arguments], cwd=self.folder,
                                       stdout=log, stderr=log, env=self.environment | environment)
        self.processes.append(process)
        return process

    def worker(self, **environment: str) -> subprocess.Popen:
        return self.start("worker", self.address, "--host=127.0.0.1", "--nthreads=1", "--no-nanny", f"--local-directory={self.folder}", **environment)

    def end(self) -> None:
        for process in reversed(self.processes):
            process.kill()
            process.wait()


@pytest.fixture
def cluster(program, tmp_path):
    folder = tmp_path / "cluster"
    folder.mkdir()
    made = Cluster(folder, program)
    yield made
    made.end()


def wait_for_results(folder, process, count: int) -> None:
    """Until so many ranges have come."""
    while process.poll() is None and not (folder.is_dir() and sum(name.endswith(".findings") for name in os.listdir(folder)) >= count):
        time.sleep(0.01)


def test_findings_stay_the_same_when_a_worker_dies_and_the_campaign_is_stopped(program, tmp_path, cluster):
    workers = [cluster.worker() for _ in range(4)]
    command = [os.path.abspath(program), "campaign", f"--runs={RUNS}", f"--scheduler={cluster.address}"]
    with subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        wait_for_results(tmp_path / "campaign/parts", process, 2)
        workers[0].kill()
        wait_for_results(tmp_path / "campaign/parts", process, 6)
        process.send_signal(signal.SIGINT)
        said = process.communicate()[1]
    assert process.returncode == -signal.SIGINT and "the same command goes on from there" in said
    again = votesim(program, *command[1:], cwd=tmp_path)
    alone = json.loads(votesim(program, "swarm", "--learn", f"--runs={RUNS}", "--format=json").stdout)
    told = json.loads((tmp_path / "campaign/report.json").read_text())
    assert "goes on after" in again.stderr
    assert [told[key] for key in ("runs", "events", "rules", "findings")] == [alone[key] for key in ("runs", "events", "rules", "findings")]


def test_a_worker_with_another_version_is_named(program, tmp_path, cluster):
    old = tmp_path / "old"
    old.write_text("#!/bin/sh\n[ \"$1\" = --version ] && echo votesim 0.1.0 && exit\necho 'unknown option' >&2\nexit 2\n")
    old.chmod(0o755)
    cluster.worker(VOTESIM=str(old))
    version = votesim(program, "--version").stdout.strip()
    refused = votesim(program, "campaign", "--runs=100", f"--scheduler={cluster.address}", cwd=tmp_path)
    assert refused.returncode == 2
    assert f" has votesim 0.1.0, and here is {version}: install the same there\n" in refused.stderr
    cluster.worker()
    time.sleep(3)
    done = votesim(program, "campaign", "--runs=100", f"--scheduler={cluster.address}", cwd=tmp_path)
    assert done.returncode in (0, 1) and json.loads((tmp_path / "campaign/report.json").read_text())["runs"] == 100


def test_a_scheduler_that_is_not_there_is_told(program, tmp_path):
    refused = votesim(program, "campaign", "--runs=100", "--scheduler=tcp://127.0.0.1:9", cwd=tmp_path)
    assert refused.returncode == 2 and refused.stderr.startswith("votesim: no Dask scheduler answers at tcp://127.0.0.1:9") and refused.stderr.count("\n") == 1


def test_what_was_played_stays_when_the_scheduler_goes(program, tmp_path, cluster):
    cluster.worker()
    command = [os.path.abspath(program), "campaign", "--for=1h", f"--scheduler={cluster.address}"]
    with subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        wait_for_results(tmp_path / "campaign/parts", process, 2)
        cluster.processes[0].kill()
        said = process.communicate(timeout=60)[1]
    assert process.returncode == 2 and said.endswith("votesim: the scheduler is gone; when it is back, the same command goes on from here\n")
    assert json.loads((tmp_path / "campaign/campaign.json").read_text())["seconds"] > 0
