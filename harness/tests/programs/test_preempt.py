"""--preempt: the seed switches threads and processes at system calls."""

import os
import re
import shlex

import pytest

from harness.support import votesim

from .machine_runs import command, compile_c, write_scenario

pytestmark = pytest.mark.needs("namespaces, a C compiler")

# Two threads withdraw all that an account has. Without -DLOCKED they release the lock between the test and the change.
ACCOUNT = r"""
#include <pthread.h>
#include <unistd.h>
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int balance = 10;
static void *withdraw(void *unused) {
    pthread_mutex_lock(&lock);
    int is_covered = balance >= 10;
#ifndef LOCKED
    pthread_mutex_unlock(&lock);
    getppid();
    pthread_mutex_lock(&lock);
#else
    getppid();
#endif
    balance -= is_covered ? 10 : 0;
    pthread_mutex_unlock(&lock);
    return unused;
}
int main(void) {
    pthread_t threads[2];
    for (int i = 0; i < 2; i++) pthread_create(&threads[i], 0, withdraw, 0);
    for (int i = 0; i < 2; i++) pthread_join(threads[i], 0);
    return balance != 0;
}
"""


def failures(program, tmp_path, *options):
    done = votesim(program, "run", "--programs", "-q", "--seeds", "1..40", *options, "s.yaml", cwd=tmp_path)
    assert done.returncode in (0, 1), done.stdout + done.stderr
    return re.findall(r"reproduce +\S+ (.*)", done.stdout + done.stderr)


def test_a_race_is_found_replayed_and_shrunk(program, tmp_path):
    compile_c(tmp_path, "account", ACCOUNT)
    write_scenario(tmp_path, [command("ls"), {"wait": "1s"}, command(["./account"])])
    assert not failures(program, tmp_path)
    again = shlex.split(failures(program, tmp_path, "--preempt")[0])
    assert "--preempt" in again and votesim(program, *again, cwd=tmp_path).returncode == 1
    seed = re.search(r"seed[= ](\d+)", " ".join(again))[1]
    votesim(program, "shrink", "--programs", "--preempt", "--seed", seed, "-o", "small.yaml", "s.yaml", cwd=tmp_path)
    small = (tmp_path / "small.yaml").read_text()
    assert "preempt: true" in small and "wait" not in small and " ls" not in small
    assert votesim(program, "run", "--programs", "small.yaml", cwd=tmp_path).returncode == 1


def test_the_corrected_program_passes_and_repeats(program, tmp_path):
    compile_c(tmp_path, "account", ACCOUNT, "-DLOCKED")
    write_scenario(tmp_path, [command(["./account"])])
    assert not failures(program, tmp_path, "--preempt", "--twice")


def test_processes_race_too(program, tmp_path):
    write_scenario(tmp_path, [command("cd /run; take() { [ -e owner ] || echo $1 >> owner; }; take a & take b & wait; [ $(wc -l < owner) = 1 ]")])
    assert not failures(program, tmp_path) and failures(program, tmp_path, "--preempt")


@pytest.mark.parametrize("steps, options, error", [
    ([], [], "--preempt requires a run with real programs"), ([command("true")], ["--time", "running"], "cannot be combined with --time running")])
def test_it_is_refused_where_it_would_do_nothing(program, tmp_path, steps, options, error):
    write_scenario(tmp_path, steps)
    done = votesim(program, "run", "--programs", "--preempt", *options, "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and error in done.stderr


def test_the_size_of_the_environment_does_not_move_the_stack(program, tmp_path):
    compile_c(tmp_path, "stack", '#include <stdio.h>\nint main(int count) { printf("%p\\n", (void *)&count); }')
    write_scenario(tmp_path, [command(["./stack"])])
    traces = {votesim(program, "run", "--programs", "--preempt", "--trace", "-", "s.yaml", cwd=tmp_path, env={**os.environ, **more}).stdout
              for more in ({}, {"A": "x" * 41}, {"A": "x", "B": "x" * 2000})}
    assert len(traces) == 1 and "0x7f" in traces.pop()
