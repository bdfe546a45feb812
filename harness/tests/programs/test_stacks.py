"""The examples of scenarios/stacks: each passes, repeats to the event, and leaves the host alone."""

import json
import pathlib
import re
import subprocess
import sys

import pytest

from harness.support import ROOT, missing, need, votesim

STACKS = pathlib.Path(ROOT, "scenarios", "stacks")
EXAMPLES = sorted(str(path.relative_to(STACKS)) for path in STACKS.glob("*/*.yaml"))


def call(program, directory, *arguments):
    done = votesim(program, *arguments, cwd=directory, timeout=800)
    if packages := re.search(r"requires: .* apt-get install (.*)", done.stderr):
        missing("a package of the example", packages[1])
    return done


def modification_times():
    return {path: path.stat().st_mtime_ns for path in STACKS.rglob("*")}


def test_setup_installs_what_the_examples_require(program):
    runs = [json.loads(line) for line in votesim(program, "check", "--json", str(STACKS)).stdout.splitlines()]
    required = {package for run in runs for package in run["requires"]}
    assert len(runs) == len(EXAMPLES) == 10
    assert required - {"python3"} <= set(pathlib.Path(ROOT, "harness", "setup.sh").read_text().split())


@pytest.mark.full("databases")
@pytest.mark.parametrize("example", EXAMPLES)
def test_an_example_passes_and_repeats(program, tmp_path, example):
    before = modification_times()
    twice = [] if example == "postgresql/synchronous.yaml" else ["--twice"]  # the longest, and its programs are those of asynchronous.yaml
    done = call(program, tmp_path, "run", "--programs", "--strict", *twice, str(STACKS / example))
    assert done.returncode == 0, done.stdout + done.stderr
    assert modification_times() == before and not list(tmp_path.iterdir())


@pytest.mark.full("databases")
def test_other_mounts_on_the_host_do_not_change_a_run_of_nats(program, tmp_path):
    """Without GOMAXPROCS, nats-server parses /proc/self/mountinfo, whose ids all namespaces draw from one pool."""
    arguments = ("run", "--programs", "--strict", str(STACKS / "nats/nats.yaml"))
    alone = call(program, tmp_path, *arguments)
    # Each recursive bind doubles the mounts, so later ids have four digits.
    script = "mount -t tmpfs none $0; for i in $(seq 10); do mkdir $0/$i; mount --rbind $0 $0/$i; done; echo mounted; cat"
    with subprocess.Popen(["unshare", "-rm", "sh", "-ec", script, tmp_path], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as holder:
        assert holder.stdout.readline() == b"mounted\n"
        crowded = call(program, tmp_path, *arguments)
    assert (crowded.returncode, crowded.stdout) == (0, alone.stdout), crowded.stderr


@pytest.mark.full("databases")
def test_swarm_finds_that_redis_loses_writes(program, tmp_path):
    for seed in range(1, 9):
        done = call(program, tmp_path, "swarm", "--programs", f"--seed={seed}", "--runs", "4", "--output", "findings", str(STACKS / "redis/redis.yaml"))
        if done.returncode:
            break
    assert done.returncode == 1 and re.search(r"writes acknowledged, \d+ lost", done.stdout), done.stdout + done.stderr
    saved = call(program, tmp_path, "run", "--programs", "findings")
    assert saved.returncode == 1 and re.search(r"writes acknowledged, \d+ lost", saved.stderr), saved.stdout + saved.stderr


@pytest.mark.full("databases")
def test_swarm_finds_that_an_outage_loses_messages_of_jetstream(program, tmp_path):
    done = call(program, tmp_path, "swarm", "--programs", "--runs", "8", "--output", "findings", str(STACKS / "nats/nats.yaml"))
    assert done.returncode == 1 and re.search(r"messages acknowledged, \d+ lost.*\n.* outage, .*lost-writes", done.stdout), done.stdout + done.stderr
    saved = call(program, tmp_path, "run", "--programs", "findings")
    assert saved.returncode == 1 and re.search(r"messages acknowledged, \d+ lost", saved.stderr), saved.stdout + saved.stderr


TAKES_THE_LOCK_BACK = """import os, subprocess, sys, time
from patroni.dcs.etcd3 import Etcd3
subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
subprocess.Popen(["etcd", "--data-dir", sys.argv[1]], stderr=subprocess.DEVNULL)
old, new = (Etcd3({"name": name, "scope": "test", "ttl": 5, "retry_timeout": 30, "loop_wait": 1, "host": "127.0.0.1:2379"}) for name in ("old", "new"))

def await_leader(name):
    while getattr(new.get_cluster().leader, "name", None) != name:
        time.sleep(0.1)

assert old.attempt_to_acquire_leader()
await_leader("old")
await_leader(None)
assert new.attempt_to_acquire_leader()
await_leader("new")
assert old.update_leader(None)
await_leader("old")
os._exit(0)
"""


@pytest.mark.full("databases")
def test_patroni_takes_the_lock_back_without_virtual_nodes_too(tmp_path):
    """What patroni/partition.yaml shows is Patroni's doing: in real time, its renewal of an expired lock replaces another node's."""
    need("patroni", "patroni")
    need("etcd", "etcd-server")
    subprocess.run(["unshare", "-Urn", "--pid", "--kill-child", sys.executable, "-c", TAKES_THE_LOCK_BACK, tmp_path / "etcd"], check=True, timeout=120)
