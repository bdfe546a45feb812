"""In imitations of Docker and Podman, verdicts are those of any host, or votesim names the obstacle."""

import re
from pathlib import Path

import pytest

from harness.support import votesim

from .client_programs import build_client
from .imitated_hosts import container
from .machine_runs import command, python, write_scenario

pytestmark = pytest.mark.needs("namespaces", "root")

# A private /etc, with libqb's switch.
FILE_SOCKETS = ["unshare", "-m", "sh", "-ec", """
mount --make-rprivate /
mkdir -p layer/libqb; touch layer/libqb/force-filesystem-sockets
mount -t overlay -o lowerdir=layer:/etc etc /etc
exec "$@"
""", "sh"]


@pytest.mark.parametrize("options", [[], ["--time", "running"], ["--real"]])
def test_nodes_have_their_names_in_podman(user, options):
    directory, call = user
    write_scenario(Path(directory), [command("hostname; uname -n; corosync-quorumtool -l", 2, output=["node2", "node2", "node2 (local)"])], {"nodes": 2})
    done = call("run", "--programs", "--strict", *options, "s.yaml", before=container("podman"))
    assert done.returncode == 0, done.stderr


@pytest.mark.full("time")
def test_probe_gives_the_same_verdicts(user):
    directory, call = user
    client = build_client(Path(directory), "exits", "READS_ONE")

    def verdicts(jobs, *wrapper):
        done = call("probe", "-j", jobs, "--junit", "results.xml", "--", "flock", "-nF", "lock", client, before=wrapper)
        assert done.returncode == 1, done.stderr
        return re.findall(r'<testcase [^>]*?\bname="[^"]*"|<failure', Path(directory, "results.xml").read_text())

    assert verdicts("1") == verdicts("4", *container("docker")) == verdicts("1", *container("podman"))


def test_runs_take_turns_without_namespaces(user):
    directory, call = user
    steps = [{"wait": "1s", "expect": {"exit": {"app": "running"}}}, command("echo ${run} >> order")]
    programs = {"app": {"node": 1, "boot": True, "run": "flock -n lock sleep 9999 || { echo locked; exit 1; }"}}
    write_scenario(Path(directory), steps, programs=programs, matrix={"run": list(range(8))})
    done = call("run", "--programs", "--share", ".", "-j4", "s.yaml", before=container("docker"))
    assert done.returncode == 0 and Path(directory, "order").read_text().split() == list("01234567"), done.stderr
    write_scenario(Path(directory), [{"wait": "1s"}], programs=programs, never={"output": {"app": ["locked"]}})
    done = call("swarm", "--programs", "-j4", "--runs", "8", "s.yaml", before=container("docker"))
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize("engine", ["docker", "podman"])
def test_address_randomization_is_named(program, tmp_path, engine):
    write_scenario(tmp_path, [python("print(object())")])
    assert votesim(program, "run", "--programs", "--twice", "s.yaml", cwd=tmp_path).returncode == 0
    done = votesim([*container(engine), program], "run", "--programs", "--twice", "s.yaml", cwd=tmp_path)
    assert done.returncode == 1 and "address randomization stays on" in " ".join(done.stderr.split())
    assert ("pids differ" in done.stderr) == (engine == "docker")
    report = votesim([*container(engine), program], "doctor").stdout
    assert re.search("part +deterministic.*\n.*address\\s+randomization", report) and ("\nNO" in report) == (engine == "docker"), report


def test_the_hosts_switch_for_socket_files_does_not_reach_a_node(user):
    directory, call = user
    write_scenario(Path(directory), [command("corosync-quorumtool -s"), {"crash": 1}, {"start": 1}, command("corosync-quorumtool -s")])
    done = call("run", "--programs", "s.yaml", before=FILE_SOCKETS)
    assert done.returncode == 0, done.stderr
    write_scenario(Path(directory), [command("true")])
    done = call("run", "--programs", "s.yaml", before=[*FILE_SOCKETS, *container("docker")])
    assert done.returncode == 2 and "/etc/libqb/force-filesystem-sockets" in done.stderr
