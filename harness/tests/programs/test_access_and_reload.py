"""Who may connect to the simulated corosync, and what it makes of an edited corosync.conf. The real one is the reference."""

import json
import random

import pytest

from harness.support import votesim

from .machine_runs import command, compile_c, run, write_scenario

pytestmark = pytest.mark.needs("namespaces")

CONF = "/etc/corosync/corosync.conf"
RELOAD = "corosync-cfgtool -R 2>&1"
# usage: ask UID GID EFFECTIVE_UID SUPPLEMENTARY_GROUP
ASK = r"""
#include <corosync/cmap.h>
#include <corosync/votequorum.h>
#include <grp.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
int main(int argc, char **argv)
{
    struct votequorum_info info = {0};
    uint64_t votes, map;
    uint32_t token = 0;
    int error;

    if (argc > 1 && (setgroups(1, &(gid_t){atoi(argv[4])}) || setgid(atoi(argv[2])) || setreuid(atoi(argv[1]), atoi(argv[3]))))
        return 1;
    if ((error = votequorum_initialize(&votes, NULL)) == CS_OK)
        votequorum_getinfo(votes, 0, &info);
    if (cmap_initialize(&map) == CS_OK)
        cmap_get_uint32(map, "runtime.config.totem.token", &token);
    printf("result %d, expected %u, total %u, flags %u, token %u\n", error, info.highest_expected, info.total_votes, info.flags, token);
}
"""
OK, ACCESS = ["result 1,"], ["result 11,"]


@pytest.fixture(scope="module")
def ask_binary(tmp_path_factory):
    directory = tmp_path_factory.mktemp("ask")
    compile_c(directory, "ask", ASK, "-lvotequorum", "-lcmap")
    return directory / "ask"


@pytest.fixture(autouse=True)
def ask(ask_binary, tmp_path):
    tmp_path.chmod(0o755)
    (tmp_path / "ask").hardlink_to(ask_binary)


def section(name, *lines, path=CONF):
    return "printf '%s\\n' " + " ".join(f"'{line}'" for line in (f"{name} {{", *lines, "}")) + f" >> {path}"


def attempt(program, directory, steps, *options, **keys):
    write_scenario(directory, steps, **keys)
    return votesim(program, "run", "--programs", *options, "s.yaml", cwd=directory, timeout=300)


# ---- the same programs on both ----

ADD_NODE = f"sed -i 's/nodeid: 2/&\\n}}\\nnode {{\\nring0_addr: 10.0.0.9\\nname: new\\nnodeid: 9/' {CONF}"
EDITS = [
    section("quorum", "expected_votes: 9"),
    section("quorum", "two_node: 1"),
    section("totem", "token: 5000"),
    section("totem", "token: 1"),
    section("totem", "token: soon"),
    section("totem", "config_version: 7"),
    section("logging", "timestamp: on"),
    section("own", "colour: red"),
    section("uidgid", "uid: daemon"),
    section("uidgid", "gid: 7"),
    f"echo 'quorum {{' >> {CONF}",
    f"sed -i '/ [ug]id:/d' {CONF}",
    f"sed -i 's/nodeid: 2/&\\n quorum_votes: 3/' {CONF}",
    ADD_NODE,
    "mkdir -p /etc/corosync/uidgid.d; " + section("uidgid", "uid: 2", path="/etc/corosync/uidgid.d/app"),
]
KEYS = ["-s uidgid.uid.1 u8 1", "-s uidgid.gid.7 u8 1", "-s uidgid.uid.2 u8 2", "-s uidgid.uid.2 u32 1", "-s uidgid.gid.8 u8 0",
        "-D uidgid.uid.", "-s uidgid.config.uid.2 u8 1"]
CLIENTS = ["", "1 9 1 9", "2 9 2 9", "9 7 9 9", "9 8 9 7", "9 0 9 9", "9 9 0 9", "3 9 3 0"]
SURVEY = "; ".join(f"./ask {ids}" for ids in CLIENTS) + "; corosync-cmapctl uidgid. config. own. quorum. nodelist. totem.config_version"


def generated_steps(seed, edits):
    draw = random.Random(seed)
    steps = [command(f"cp {CONF} /etc/first", node) for node in (1, 2)]
    for edit in edits:
        steps += [command(f"cp /etc/first {CONF}; {edit}", node) for node in draw.choice([(1,), (1, 2), (1, 2)])]
        steps += [command(f"corosync-cmapctl {draw.choice(KEYS)} 2>&1; {RELOAD}; echo $?"), {"wait": "2s"}, command(SURVEY), command("./ask", 2)]
    steps += [command(f"cp /etc/first {CONF}; {section('uidgid', 'gid: 8')}"), {"stop": "all"}, {"start": 1}, command(SURVEY)]
    return steps


def compare_with_real_daemons(program, tmp_path, seed, edits):
    def output(*options):
        cluster = {"nodes": 2, **({"uidgid": {"uid": ["sys"], "gid": 8}} if seed % 2 else {})}
        done = attempt(program, tmp_path, generated_steps(seed, edits), "--trace", "trace", *options, cluster=cluster)
        assert done.returncode == 0, done.stderr
        events = map(json.loads, (tmp_path / "trace").read_text().splitlines())
        return [event["line"] for event in events if "line" in event and "program" in event]

    real = output("--real")
    assert sum(line.startswith("result") for line in real) == len(edits) * (len(CLIENTS) + 1) + len(CLIENTS)
    assert output() == real
    assert output("--real-core") == real


@pytest.mark.needs("corosync", "root")
@pytest.mark.parametrize("seed", [*range(5), *(pytest.param(seed, marks=pytest.mark.full("time")) for seed in range(5, 30))])
def test_the_outputs_agree_with_those_of_real_daemons(program, tmp_path, seed):
    """Five consecutive seeds use every edit."""
    compare_with_real_daemons(program, tmp_path, seed, random.Random(seed // 5).sample(EDITS, len(EDITS))[seed % 5::5])


@pytest.mark.needs("corosync", "root")
def test_a_rejected_reload_deletes_what_the_file_lacks_and_adds_nothing(program, tmp_path):
    accepted = [section("uidgid", "uid: daemon", "gid: 7"), section("totem", "config_version: 7"), section("own", "colour: red"), ADD_NODE]
    rejected = [section("uidgid", "gid: 7", "uid: 2"), section("totem", "token: 1")]
    compare_with_real_daemons(program, tmp_path, 0, ["; ".join(accepted), "; ".join(rejected)])


# ---- access ----

@pytest.mark.parametrize("uidgid, result", [({}, ACCESS), ({"uid": "daemon"}, OK), ({"gid": [1]}, OK), ({"uid": [2], "gid": ["bin"]}, ACCESS)])
def test_the_user_of_a_program_needs_uidgid(program, tmp_path, uidgid, result):
    steps = [{"run": "app"}, {"wait": "1s", "expect": {"output": {"app": result}}}]
    programs = {"app": {"node": 1, "run": ["./ask"], "user": "daemon"}}
    run(program, tmp_path, steps, "--record", "r", cluster={"nodes": 1, "uidgid": uidgid}, programs=programs)
    assert votesim(program, "run", "--strict", "r", cwd=tmp_path).returncode == 0


def test_a_corosync_conf_admits_by_name_and_may_name_users_of_another_host(program, tmp_path):
    run(program, tmp_path, [command(f"cp {CONF} c.conf; " + section("uidgid", "uid: daemon", "gid: elsewhere", path="c.conf"))], "--share", ".")
    steps = [command("./ask 1 9 1 9", output=OK), command("./ask 2 9 2 9", output=ACCESS)]
    run(program, tmp_path, steps, "--record", "r", cluster={"corosync_conf": "c.conf"})
    assert votesim(program, "run", "--strict", "r", cwd=tmp_path).returncode == 0


@pytest.mark.parametrize("uidgid, error", [({"uid": ["elsewhere"]}, "no user 'elsewhere'"), ({"gid": ["a\n}"]}, "a name such as"),
                                           ({"uid": -1}, "a name such as")])
def test_a_bad_uidgid_is_an_error(program, tmp_path, uidgid, error):
    done = attempt(program, tmp_path, [command("./ask")], cluster={"nodes": 1, "uidgid": uidgid})
    assert done.returncode == 2 and error in done.stderr, done.stderr


# ---- edits ----

def test_a_recording_has_the_edited_file(program, tmp_path):
    steps = [command(f"{EDITS[0]}; {RELOAD}"), {"wait": "1s", "expect": {"quorate": {1: False}}}]
    run(program, tmp_path, steps, "--record", "r", "--twice", cluster={"nodes": 3})
    assert votesim(program, "run", "--strict", "r", cwd=tmp_path).returncode == 0


def test_a_node_does_not_start_with_a_broken_file_until_its_disk_is_wiped(program, tmp_path):
    run(program, tmp_path, [command(f"echo '}}' >> {CONF}"), {"stop": 1}, {"start": 1, "expect": {"refused": {1: "parser error"}}},
                            {"crash": {"nodes": 1, "wipe": True}}, {"start": 1, "expect": {"quorate": {1: True}}}])


def test_a_node_that_the_files_drop_leaves_the_cluster(program, tmp_path):
    drop = f"sed -i -z 's/node {{[^}}]*nodeid: 3[^}}]*}}//' {CONF}"
    steps = [command(drop, 1), command(drop, 2), command(RELOAD), {"wait": "30s", "expect": {"members": {1: [1, 2]}}}]
    run(program, tmp_path, steps, cluster={"nodes": 3})


@pytest.mark.parametrize("edit, cause", [
    (section("totem", "netmtu: 1400"), "changes totem.netmtu"),
    (f"sed -i /provider/d {CONF}", "lacks quorum.provider"),
    (f"sed -i s/10.0.0.1/10.0.0.7/ {CONF}", "an address of node 1"),
    (f"ln -sf /etc/hostname {CONF}", "not a regular file"),
    (f"rm {CONF}; mkfifo {CONF}", "not a regular file"),
    (section("uidgid", "uid: elsewhere"), "'elsewhere'"),
])
def test_an_edit_that_is_not_simulated_ends_the_run_when_it_is_read(program, tmp_path, edit, cause):
    run(program, tmp_path, [command(edit), {"wait": "1s"}])
    for reading in command(RELOAD), {"restart": 1}:
        done = attempt(program, tmp_path, [command(edit), reading])
        assert done.returncode == 2 and cause in done.stderr and "--real" in done.stderr, done.stderr


@pytest.mark.parametrize("on, totem, warns", [([1, 2], {}, True), ([1, 2, 3], {}, False), ([1, 2], {"config_version": 1}, False)])
def test_a_node_outside_on_that_starts_with_the_new_file_gets_a_warning(program, tmp_path, on, totem, warns):
    steps = [{"stop": 3}, {"reload": {"on": on, "nodes": 4}}, {"isolate": 3}, {"start": 3, "expect": {"info": {3: {"highest_expected": 3 if totem else 4}}}}]
    done = attempt(program, tmp_path, steps, cluster={"nodes": 3}, totem=totem)
    assert (done.returncode, "node 3 is not in 'on'" in done.stderr) == (warns, warns), done.stderr
