"""What tells nodes and runs apart: pids differ between nodes, and names of shared memory follow the seed."""

import re

import pytest

from harness.support import votesim

from .imitated_hosts import container
from .machine_runs import command, compile_c, run
from .test_probe import probe

pytestmark = pytest.mark.needs("virtual nodes", "corosync")

# Each member draws a lot from its pid, and the highest leads. After a tie nobody does.
ELECTION = r"""
#include <corosync/cpg.h>
#include <stdio.h>
#include <unistd.h>
static unsigned self;
static void changed(cpg_handle_t handle, const struct cpg_name *group, const struct cpg_address *list, size_t count,
                    const struct cpg_address *left, size_t left_count, const struct cpg_address *joined, size_t joined_count) {
    int leads = count > 1;
    for (size_t i = 0; i < count; i++)
        if (list[i].nodeid != self && (list[i].pid > getpid() || (list[i].pid == getpid() && (!SOUND || list[i].nodeid > self))))
            leads = 0;
    sleep(leads); /* quorum follows the membership */
    puts(leads ? "leading" : "standby");
}
int main(void) {
    cpg_handle_t handle;
    setlinebuf(stdout);
    if (cpg_initialize(&handle, &(cpg_callbacks_t){NULL, changed}) != CS_OK || cpg_local_get(handle, &self) != CS_OK)
        return 1;
    while (cpg_join(handle, &(struct cpg_name){4, "lots"}) == CS_ERR_TRY_AGAIN)
        usleep(100000);
    cpg_dispatch(handle, CS_DISPATCH_BLOCKING);
    return 1;
}
"""


def pids(program, directory, *options, **keys):
    return run(program, directory, [command("echo $$", node) for node in range(1, 6)], *options, cluster={"nodes": 5}, **keys)


@pytest.mark.parametrize("host, options", [("plain", []), ("plain", ["--real"]), ("plain+preload", []), ("podman", []), ("rootless-one-id", [])])
def test_a_program_has_another_pid_on_each_node_and_the_same_in_each_run(program, tmp_path, host, options):
    first = pids([*container(host), program], tmp_path, *options)
    assert len(set(first)) == 5 and pids([*container(host), program], tmp_path, *options) == first


def test_a_tag_makes_the_pids_equal(program, tmp_path):
    assert len(set(pids(program, tmp_path, tags=["equal-pids"]))) == 1


@pytest.mark.parametrize("is_sound", [False, True])
def test_only_one_scenario_of_probe_has_equal_pids(program, tmp_path, is_sound):
    compile_c(tmp_path, "election", ELECTION, f"-DSOUND={is_sound:d}", "-lcpg")
    options = ["--active=leading", "--inactive=standby", "--holders=one"]
    done = probe(program, tmp_path, ["./election"], *options, "--only=cluster-equal-pids")
    assert done.returncode == (not is_sound), done.stdout + done.stderr
    assert is_sound or "All instances have the same pid" in done.stderr and "--known no-holder:equal-pids" in done.stderr
    assert probe(program, tmp_path, ["./election"], *options, "--only=cluster-holder-crashed").returncode == 0


def test_the_names_of_shared_memory_follow_the_seed(program, tmp_path):
    def names(seed):
        script = "corosync-quorumtool -m > /dev/null & echo $!; sleep 1; ls -d /dev/shm/qb-*; kill $!"
        return run(program, tmp_path, [command(script, 2)], f"--seed={seed}", cluster={"nodes": 2})

    pid, *first = names(1)
    assert first and all(re.fullmatch(rf"/dev/shm/qb-0-{pid}-\d+-\w{{6}}", name) for name in first)
    assert names(1)[1:] == first and not set(names(2)) & set(first)


def test_a_client_that_prints_the_debug_lines_of_libqb_repeats(program, tmp_path):
    steps = [{"run": "app"}, {"wait": "1s", "expect": {"output": {"app": ["/dev/shm/qb-"]}}}]
    run(program, tmp_path, steps, "--twice", programs={"app": {"node": 1, "run": "corosync-notifyd -f -o 2>&1 & sleep 0.5; kill $!; wait"}})
    assert votesim(program, "run", "--programs", "--twice", "--seed=5", "s.yaml", cwd=tmp_path).returncode == 0
