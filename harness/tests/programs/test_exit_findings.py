"""The file of a finding about an exit fails because of that exit, and passes once the program is fixed."""

import pytest

from harness.support import votesim

from .machine_runs import compile_c

pytestmark = pytest.mark.needs("namespaces", "a compiler, and corosync's client libraries")

# It exits if its corosync stops, unless the file `fixed` exists.
SOURCE = """
#include <corosync/votequorum.h>
#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

int main(int argc, char **argv)
{
    struct pollfd hangup = {0};
    votequorum_handle_t handle;

    if (votequorum_initialize(&handle, &(votequorum_callbacks_t){0}) != CS_OK || votequorum_fd_get(handle, &hangup.fd) != CS_OK)
        return 0;
    hangup.fd = access("fixed", F_OK) == 0 ? -1 : hangup.fd;
    if (poll(&hangup, 1, atoi(argv[1])) == 0)
        return 0;
    usleep(atoi(argv[2]));
    return 3;
}
"""
DAEMON, JOB = "./app -1 0", "./app 4000 0"
SLOW_DAEMON = "./app -1 10000"  # it exits only when corosync starts again


@pytest.mark.parametrize("script, keys, steps", [
    (DAEMON, "boot: true", "wait: 2s, wait: 1s, crash: 1, start: 1"),
    (DAEMON, "boot: true", "{wait: 2s, expect: {quorate: true}}, crash: 1, {start: 1, expect: {exit: {app: running}}}"),
    (DAEMON, "boot: false", "run: app, wait: 2s, wait: 1s, {signal: {app: TERM}, expect: {exit: {app: 143}}}, {run: app, expect: {exit: {app: running}}}"),
    (SLOW_DAEMON, "boot: true", "wait: 2s, wait: 1s, crash: 1, start: 1"),
    (JOB, "boot: true", "wait: 2s, wait: 5s, crash: 1, start: 1"),
    (JOB, "boot: false", "run: app, wait: 2s, wait: 5s"),
], ids=["reboot", "later-expectation", "signal", "slow-exit", "job-and-reboot", "job"])
def test_the_file_passes_after_a_fix(program, tmp_path, script, keys, steps):
    compile_c(tmp_path, "app", SOURCE, "-lvotequorum")
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 1}}\nprograms: {{app: {{node: 1, {keys}, run: '{script}'}}}}\n"
                                     f"steps: [start: all, {steps}]\n")
    search = votesim(program, "swarm", "--programs", "--runs=12", "-o", "found", "s.yaml", cwd=tmp_path)
    assert "app exits with status 3" in search.stdout, search.stdout + search.stderr
    paths = [path for path in (tmp_path / "found").glob("*.yaml") if "exits with status 3" in path.read_text()]
    assert paths
    for path in paths:
        failed = votesim(program, "run", "-q", "--programs", path, cwd=tmp_path)
        assert failed.returncode == 1 and "got       exit status 3" in failed.stderr, path.read_text() + failed.stderr
        (tmp_path / "fixed").touch()
        fixed = votesim(program, "run", "-q", "--programs", path, cwd=tmp_path)
        assert fixed.returncode == 0, path.read_text() + fixed.stderr
        (tmp_path / "fixed").unlink()
