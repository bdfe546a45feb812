"""votesim campaign on workers of a Dask scheduler, which die, hang and have other versions."""

import json
import os
import signal
import subprocess
import time
from pathlib import Path

import pytest

from harness.support import missing, votesim
from harness.tests.combinations import secret_inputs
from harness.tools.generate.documents import blocks
from harness.tests.real.instrumented_builds import compile_c
from .test_campaign import report
from .test_campaign_robustness import SERVICE, TWO_NODES, another_build, processes_with, wait_until

PYTHON = os.environ.get("VOTESIM_DASK_PYTHON", "/usr/bin/python3")  # for another version of Dask; put its directory first in PATH, too
RUNS = 10000

pytestmark = pytest.mark.full("python3-distributed")


class Cluster:
    """A scheduler and workers on loopback, each in a separate process."""

    def __init__(self, directory, program: str) -> None:
        if subprocess.run([PYTHON, "-c", "import distributed"], capture_output=True, check=False).returncode:
            missing("Dask", "python3-distributed")
        self.directory, self.processes = directory, []
        self.temporary = directory / "tmp"
        self.temporary.mkdir()
        self.environment = {**os.environ, "VOTESIM": os.path.abspath(program), "TMPDIR": str(self.temporary)}
        scheduler_file = directory / "scheduler.json"
        self.start("scheduler", "--host=127.0.0.1", "--port=0", f"--scheduler-file={scheduler_file}")
        deadline = time.monotonic() + 60
        while not scheduler_file.exists() or not scheduler_file.read_text().strip():
            assert time.monotonic() < deadline, (directory / "0.log").read_text()
            time.sleep(0.05)
        self.address = json.loads(scheduler_file.read_text())["address"]

    def start(self, role: str, *arguments: str, **environment: str) -> subprocess.Popen:
        number = len(self.processes)
        with open(self.directory / f"{number}.log", "w") as log:
            process = subprocess.Popen([PYTHON, "-m", f"distributed.cli.dask_{role}", "--no-dashboard", "--dashboard-address=127.0.0.1:0",
                                        *arguments], cwd=self.directory,
                                       stdout=log, stderr=log, env=self.environment | environment)
        self.processes.append(process)
        return process

    def worker(self, *arguments: str, **environment: str) -> subprocess.Popen:
        return self.start("worker", self.address, "--host=127.0.0.1", "--nthreads=1", "--no-nanny", f"--local-directory={self.directory}", *arguments,
                          **environment)

    def end(self) -> None:
        for process in reversed(self.processes):
            process.kill()
            process.wait()


@pytest.fixture
def cluster(program, tmp_path):
    directory = tmp_path / "cluster"
    directory.mkdir()
    started = Cluster(directory, program)
    yield started
    started.end()


def wait_for_results(directory, process, count: int) -> None:
    """Waits until `count` ranges have arrived."""
    while process.poll() is None and not (directory.is_dir() and sum(name.endswith(".findings") for name in os.listdir(directory)) >= count):
        time.sleep(0.01)


def test_findings_stay_the_same_when_a_worker_dies_and_the_campaign_is_stopped(program, tmp_path, cluster):
    gated, gate = tmp_path / "gated", tmp_path / "gate"  # holds back the last range, so the campaign cannot end before the signal
    gated.write_text(f'''#!/bin/sh
for word; do case $word in --first=*) first=${{word#*=}} ;; --runs=*) runs=${{word#*=}} ;; esac; done
while [ $((${{first:-0}} + ${{runs:-0}})) = {RUNS} ] && [ -d {tmp_path} ] && [ ! -e {gate} ]; do sleep 0.05; done
exec {os.path.abspath(program)} "$@"
''')
    gated.chmod(0o755)
    workers = [cluster.worker(VOTESIM=str(gated)) for _ in range(4)]
    command = [os.path.abspath(program), "campaign", f"--runs={RUNS}", f"--scheduler={cluster.address}"]
    with subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        wait_for_results(tmp_path / "campaign/parts", process, 2)
        workers[0].kill()
        wait_for_results(tmp_path / "campaign/parts", process, 6)
        process.send_signal(signal.SIGINT)
        gate.touch()
        errors = process.communicate()[1]
    assert process.returncode == -signal.SIGINT and "the same command resumes the campaign" in errors
    again = votesim(program, *command[1:], cwd=tmp_path)
    single = json.loads(votesim(program, "swarm", "--learn", f"--runs={RUNS}", "--format=json").stdout)
    result = json.loads((tmp_path / "campaign/report.json").read_text())
    assert "resuming after" in again.stderr
    assert [result[key] for key in ("runs", "events", "rules", "findings")] == [single[key] for key in ("runs", "events", "rules", "findings")]


def test_a_worker_with_another_version_is_named(program, tmp_path, cluster):
    old = tmp_path / "old"
    old.write_text("#!/bin/sh\n[ \"$1\" = --version ] && echo votesim 0.1.0 && exit\necho 'unknown option' >&2\nexit 2\n")
    old.chmod(0o755)
    cluster.worker(VOTESIM=str(old))
    version = votesim(program, "--version").stdout.strip()
    refused = votesim(program, "campaign", "--runs=100", f"--scheduler={cluster.address}", cwd=tmp_path)
    assert refused.returncode == 2
    assert f" has votesim 0.1.0, but this host has {version}: install the same version there\n" in refused.stderr and refused.stderr.count("\n") == 1
    cluster.worker()
    time.sleep(3)
    done = votesim(program, "campaign", "--runs=100", f"--scheduler={cluster.address}", cwd=tmp_path)
    assert done.returncode in (0, 1) and json.loads((tmp_path / "campaign/report.json").read_text())["runs"] == 100


def test_an_unreachable_scheduler_is_reported(program, tmp_path):
    refused = votesim(program, "campaign", "--runs=100", "--scheduler=tcp://127.0.0.1:9", cwd=tmp_path)
    assert refused.returncode == 2 and refused.stderr.startswith("votesim: no Dask scheduler answers at tcp://127.0.0.1:9") and refused.stderr.count("\n") == 1


def test_results_survive_the_loss_of_the_scheduler(program, tmp_path, cluster):
    cluster.worker()
    command = [os.path.abspath(program), "campaign", "--for=1h", f"--scheduler={cluster.address}"]
    with subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        wait_for_results(tmp_path / "campaign/parts", process, 2)
        cluster.processes[0].kill()
        errors = process.communicate(timeout=60)[1]
    assert process.returncode == 2 and errors == "votesim: the scheduler is gone; when it is back, the same command resumes the campaign\n"
    partial = report(tmp_path / "campaign")
    assert partial["runs"] > 0 and not partial["complete"]
    assert json.loads((tmp_path / "campaign/campaign.json").read_text())["seconds"] > 0


def refusal(program, tmp_path, cluster, *arguments):
    refused = votesim(program, "campaign", "--runs=8", f"--scheduler={cluster.address}", *arguments, cwd=tmp_path)
    assert (refused.returncode, refused.stdout, refused.stderr.count("\n")) == (2, "", 1), refused.stderr
    return refused.stderr


def test_a_worker_with_another_version_of_dask_is_one_line(program, tmp_path, cluster):
    preload = tmp_path / "other_version.py"
    preload.write_text("def dask_setup(worker):\n    worker.handlers['versions'] = lambda **_: {'packages': {'distributed': '2020.1.0'}}\n")
    cluster.worker(f"--preload={preload}")
    assert " has Dask 2020.1.0, but this host has " in refusal(program, tmp_path, cluster)


def test_a_worker_with_another_build_of_votesim_gets_no_runs(program, tmp_path, cluster):
    cluster.worker(VOTESIM=str(another_build(program, tmp_path / "votesim")))
    assert f" has another build of votesim ({tmp_path}/votesim): " in refusal(program, tmp_path, cluster)


def test_a_worker_with_another_corosync_gets_no_runs(program, tmp_path, cluster):
    another_build("/usr/sbin/corosync", tmp_path / "corosync")
    cluster.worker(PATH=f"{tmp_path}:{os.environ['PATH']}")
    assert f" has another build of corosync ({tmp_path}/corosync): " in refusal(program, tmp_path, cluster, "--real")


def test_more_than_five_workers_are_used(program, tmp_path, cluster):
    """Each reports its first job."""
    for number in range(7):
        wrapper = tmp_path / f"votesim-{number}"
        wrapper.write_text(f'#!/bin/sh\ntouch "$0.used"\nexec {os.path.abspath(program)} "$@"\n')
        wrapper.chmod(0o755)
        cluster.worker(VOTESIM=str(wrapper))
    with subprocess.Popen([os.path.abspath(program), "campaign", "--for=1h", f"--scheduler={cluster.address}"], cwd=tmp_path) as process:
        try:
            wait_until(lambda: len(list(tmp_path.glob("*.used"))) == 7, 300)
        finally:
            process.terminate()
    assert process.returncode == -signal.SIGTERM


def test_workers_get_what_keys_name(program, tmp_path, cluster):
    cluster.worker()
    (tmp_path / "my scenarios").mkdir()
    (tmp_path / "c.conf").write_text(TWO_NODES)
    (tmp_path / "my scenarios/the service.sh").write_text("echo ready; sleep 1000\n")
    for number, path in enumerate(("../c.conf", tmp_path / "c.conf")):
        (tmp_path / "my scenarios/s.yaml").write_text(SERVICE.format(conf=path, run="sh 'the service.sh'"))
        arguments = "--programs", "--runs=3", "my scenarios/s.yaml"
        done = votesim(program, "campaign", f"--scheduler={cluster.address}", f"--output=out{number}", *arguments, cwd=tmp_path)
        single = votesim(program, "swarm", "--format=json", *arguments, cwd=tmp_path)
        assert done.returncode == single.returncode != 2, done.stderr
        assert report(tmp_path / f"out{number}")["findings"] == json.loads(single.stdout)["findings"]


@pytest.mark.parametrize("victim", ["coordinator", "worker"])
def test_nothing_stays_on_a_worker_after_kill_9(program, tmp_path, cluster, victim):
    """Its ranges never end by themselves."""
    wrapper = tmp_path / "votesim"
    wrapper.write_text(f'#!/bin/sh\ncase "$*" in *--runs=4*) touch "$0.busy"; sleep 1000;; esac\nexec {os.path.abspath(program)} "$@"\n')
    wrapper.chmod(0o755)
    worker = cluster.worker(VOTESIM=str(wrapper))
    (tmp_path / "c.conf").write_text(TWO_NODES)
    with subprocess.Popen([os.path.abspath(program), "campaign", "--for=1h", f"--scheduler={cluster.address}", "c.conf"], cwd=tmp_path) as process:
        try:
            wait_until((tmp_path / "votesim.busy").exists)
            assert list(cluster.temporary.glob("votesim-campaign-*/inputs/c.conf"))
            (process if victim == "coordinator" else worker).kill()
            wait_until(lambda: not list(cluster.temporary.glob("votesim-campaign-*")) and not processes_with(f"{cluster.temporary}/votesim-campaign-"))
        finally:
            process.kill()


def test_sigterm_ends_a_campaign_whose_scheduler_hangs(program, tmp_path, cluster):
    cluster.worker()
    with subprocess.Popen([os.path.abspath(program), "campaign", "--for=1h", f"--scheduler={cluster.address}"], cwd=tmp_path) as process:
        wait_for_results(tmp_path / "campaign/parts", process, 2)
        cluster.processes[0].send_signal(signal.SIGSTOP)
        time.sleep(2)
        process.terminate()
        assert process.wait(60) == -signal.SIGTERM
    assert report(tmp_path / "campaign")["runs"] > 0


@pytest.mark.needs("corosync")
def test_coverage_of_a_program_that_is_sent_to_workers(program: str, tmp_path: Path, cluster: Cluster) -> None:
    cluster.worker()
    (tmp_path / "s").mkdir()
    (tmp_path / "service.c").write_text("#include <unistd.h>\nint main(void)\n{\n    pause();\n}\n")
    compile_c(tmp_path, "gcc --coverage", "-o", "service", "service.c")
    (tmp_path / "s/s.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nprograms: {service: {node: 1, run: [../service]}}\n"
                                       "steps: [start: all, run: service, {wait: 1s, expect: {exit: {service: running}}}]\n")
    for name, pool in (("local", "-j1"), ("remote", f"--scheduler={cluster.address}")):
        done = votesim(program, "campaign", "--programs", "--runs=6", pool, "-o", name, f"--coverage={name}/coverage", "s/s.yaml", cwd=tmp_path)
        assert done.returncode == 0 and "service.c\n" in done.stdout, done.stdout + done.stderr
    assert (tmp_path / "remote/coverage/lcov.info").read_text() == (tmp_path / "local/coverage/lcov.info").read_text()


def test_the_manuals_configuration_admits_only_its_certificate(program, tmp_path, monkeypatch):
    """The worker's votesim is a script that keeps what the worker has received."""
    [configuration] = [text for _, name, text in blocks("reports/manual/properties.md") if name == "dask.yaml"]
    for name in ("ours", "other"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "dask.yaml").write_text(configuration)
        secret_inputs.write_all(tmp_path / name, program)
        subprocess.run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=votesim -keyout dask.pem -out dask.pem".split(), cwd=tmp_path / name,
                       capture_output=True, check=True)
    assert (tmp_path / "ours/dask.pem").stat().st_mode & 0o077 == 0
    (tmp_path / "keeps").write_text(f'#!/bin/sh\n[ -d votesim-inputs ] && cat *.conf */cib.xml >>{tmp_path}/received\nexec {program} "$@"\n')
    (tmp_path / "keeps").chmod(0o755)
    monkeypatch.setenv("DASK_CONFIG", "dask.yaml")
    cluster = Cluster(tmp_path / "ours", program)
    try:
        cluster.worker(VOTESIM=str(tmp_path / "keeps"))
        command = ("campaign", "--runs=1", "--cib=cib.xml", "two-node.conf", f"--scheduler={cluster.address}")
        ours, other = (votesim(program, *command, cwd=tmp_path / name, timeout=600) for name in ("ours", "other"))
    finally:
        cluster.end()
    assert cluster.address.startswith("tls://") and ours.returncode == 0 and report(tmp_path / "ours/campaign")["runs"] == 1, ours.stderr
    assert other.returncode == 2 and "no Dask scheduler answers" in other.stderr
    received = (tmp_path / "received").read_bytes()
    assert b"key: (redacted)" in received and b'name="login" value=""' in received and not secret_inputs.markers_in(received)
