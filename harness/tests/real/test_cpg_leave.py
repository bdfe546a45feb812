"""What defects.md says about a connection that has left its process group, simulated and on real daemons."""

import pytest

from harness.support import votesim
from harness.tests.real.instrumented_builds import compile_c

pytestmark = pytest.mark.needs("corosync")

# The child stays in the group, and sends to it after its parent has left.
LEAVER = r"""#include <corosync/cpg.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>
static const struct cpg_name group = {3, "one"}, other = {3, "two"};
static void deliver(cpg_handle_t cpg, const struct cpg_name *name, uint32_t node, uint32_t pid, void *data, size_t size) { puts("delivered"); }
static void on_alarm(int signal) { puts("still waiting"); _exit(0); }
static cpg_handle_t open_cpg(void) { cpg_handle_t cpg; cpg_initialize(&cpg, &(cpg_callbacks_t){deliver}); return cpg; }
int main(void)
{
    const int is_child = fork() == 0;
    cpg_handle_t first = open_cpg(), second = open_cpg();
    setlinebuf(stdout);
    cpg_join(first, &group);
    sleep(is_child ? 2 : 1);
    if (is_child)
        return cpg_mcast_joined(first, CPG_TYPE_AGREED, &(struct iovec){"x", 1}, 1), sleep(1);
    printf("leave %d\n", cpg_leave(first, &group));
    sleep(3);
    cpg_dispatch(first, CS_DISPATCH_ALL);
    printf("same connection %d\n", cpg_join(first, &group));
    printf("other connection %d\n", cpg_join(second, &group));
    cpg_finalize(first);
    printf("after finalize %d\n", cpg_join(second, &group));
    sleep(1);
    cpg_leave(second, &group);
    sleep(1);
    signal(SIGALRM, on_alarm);
    ualarm(20000, 0); /* The library retries without a pause, which makes virtual time expensive. */
    return cpg_join(second, &other);
}
"""
SCENARIO = """scenario: s
cluster: {nodes: 1}
steps:
  - start: all
  - run: {node: 1, command: ./leaver}
    expect: {exit: 0, output: [leave 1, delivered, same connection 14, other connection 14, after finalize 1, still waiting]}
"""


@pytest.mark.parametrize("backend", [[], ["--real"]], ids=["simulated", "real"])
def test_a_connection_that_has_left_keeps_its_group_until_it_is_finalized(program, tmp_path, backend):
    (tmp_path / "leaver.c").write_text(LEAVER)
    (tmp_path / "s.yaml").write_text(SCENARIO)
    compile_c(tmp_path, "gcc", "leaver.c", "-lcpg", "-o", "leaver")
    done = votesim(program, "run", "--programs", *backend, "s.yaml", cwd=tmp_path)
    assert done.returncode == 0, done.stdout + done.stderr
