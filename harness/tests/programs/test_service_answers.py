"""Surprising answers of corosync's services, and of /proc. Simulated and real daemons give the same ones."""

import subprocess

import pytest

from harness.support import need, votesim

from .client_programs import CLIENTS
from .test_network import passes, write_scenario

pytestmark = pytest.mark.needs("namespaces", "corosync")

BACKENDS = pytest.mark.parametrize("options", [[], ["--real"]], ids=["simulated", "real"])


@pytest.fixture(scope="module")
def client(tmp_path_factory):
    path = tmp_path_factory.mktemp("answers") / "answers"
    subprocess.run(["cc", CLIENTS.parent / "services/answers.c", "-lcmap", "-lcpg", "-o", path], check=True)
    return str(path)


def prints(command, *lines, node=1):
    return {"run": {"node": node, "command": command}, "expect": {"exit": 0, "output": list(lines)}}


def run(program, directory, programs, steps, options, **more):
    need("corosync", "corosync")
    passes(votesim(program, "run", "--programs", *options, write_scenario(directory, programs, steps, **more)))


@BACKENDS
def test_only_a_tracker_of_the_ordinary_map_gets_the_old_value(program, tmp_path, client, options):
    lines = ["add requests: old 0, new 0", "delete requests: old 2, new 2", "modify connected: old 0, new 0"]
    steps = [{"wait": "5s"}, {"run": "stats"}, prints("corosync-cmapctl -g totem.version", "= 2"), {"run": "keys"},
             prints("corosync-cmapctl -s my.key u8 5 && corosync-cmapctl -s my.key u8 6 && echo set", "set"), {"isolate": 3}, {"wait": "10s"}]
    run(program, tmp_path, {name: {"node": 1, "run": [client, name]} for name in ("stats", "keys")}, steps, options, totem={"transport": "knet"},
        sometimes={"output": {"stats": lines, "keys": ["modify key: old 5, new 6"]}}, tags=["cannot-fail"])


@BACKENDS
def test_a_process_cannot_join_again_until_its_leave_is_delivered(program, tmp_path, client, options):
    run(program, tmp_path, {}, [prints(f"{client} rejoin", "at once: try again", "later: joined", node=2)], options, network={"latency": "20ms"})


@BACKENDS
@pytest.mark.parametrize("links, addresses", [(("192.0.2.", "2001:db8::"), "192.0.2.2 32.1.13.184"), (("2001:db8::", "192.0.2."), "2001:db8::2 c000:202::")])
def test_all_addresses_of_a_node_have_the_family_of_the_first(program, tmp_path, options, links, addresses):
    nodes = "".join(f"node {{\nnodeid: {node}\nname: n{node}\nring0_addr: {links[0]}{node}\nring1_addr: {links[1]}{node}\n}}\n" for node in (1, 2))
    (tmp_path / "corosync.conf").write_text(f"totem {{\nversion: 2\ncluster_name: c\n}}\nnodelist {{\n{nodes}}}\n"
                                            "quorum {\nprovider: corosync_votequorum\n}\n")
    run(program, tmp_path, {}, [prints("corosync-cfgtool -a 2", addresses)], options, cluster={"corosync_conf": "corosync.conf"})


def test_proc_shows_the_priority_policy_and_cpu_that_were_set(program, tmp_path):
    """The fields are those of proc_pid_stat(5)."""
    expected = {"env": "20 0 0 0 0", "nice -n 7": "27 7 0 0 0", "nice -n -5": "15 -5 0 0 0", "chrt --rr 99": "-100 0 0 99 2", "chrt --batch 0": "20 0 0 0 3",
                "taskset -c 1": "20 0 1 0 0"}
    run(program, tmp_path, {}, [prints(f"echo \"<$({prefix} cut -d' ' -f18,19,39-41 /proc/self/stat)>\"", f"<{fields}>")
                                for prefix, fields in expected.items()], [])
