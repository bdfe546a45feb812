"""Busy waits that take a lock, and so make no system call."""

import pytest

from .machine_runs import command, compile_c, run

pytestmark = pytest.mark.needs("namespaces")

SOURCE = """#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <threads.h>
#include <time.h>
#include <unistd.h>
static pthread_mutex_t outer = PTHREAD_MUTEX_INITIALIZER, inner = PTHREAD_MUTEX_INITIALIZER;
static pthread_rwlock_t readers = PTHREAD_RWLOCK_INITIALIZER;
static mtx_t c11;
static sem_t semaphore;
static volatile int is_done;
static long now_ms(void) { struct timespec now; clock_gettime(CLOCK_MONOTONIC, &now); return now.tv_sec * 1000 + now.tv_nsec / 1000000; }
static void *finish(void *unused) {
    usleep(DELAY_MS * 1000);
    pthread_mutex_lock(&outer); pthread_rwlock_wrlock(&readers); mtx_lock(&c11);
    is_done = 1;
    mtx_unlock(&c11); pthread_rwlock_unlock(&readers); pthread_mutex_unlock(&outer);
    sem_post(&semaphore);
    return unused;
}
int main(void) {
    pthread_t thread;
    long start = now_ms(), rounds = 0;
    mtx_init(&c11, mtx_plain); sem_init(&semaphore, 0, 0);
    pthread_create(&thread, NULL, finish, NULL);
    LOOP
    printf("%ld %ld\\n", now_ms() - start, rounds);
}"""
POLL = "pthread_mutex_lock(&outer); pthread_mutex_unlock(&outer);"
LOOPS = {
    "mutex": f"while (!is_done) {{ {POLL} }}",
    "nested": "while (!is_done) { pthread_mutex_lock(&outer); pthread_mutex_lock(&inner); pthread_mutex_unlock(&inner); pthread_mutex_unlock(&outer); }",
    "rwlock": "while (!is_done) { pthread_rwlock_rdlock(&readers); pthread_rwlock_unlock(&readers); }",
    "C11": "while (!is_done) { mtx_lock(&c11); mtx_unlock(&c11); }",
    "trylock": "pthread_mutex_lock(&inner); while (!is_done) pthread_mutex_trylock(&inner);",
    "semaphore": "while (sem_trywait(&semaphore)) ;",
}


def elapsed_ms(program, tmp_path, loop, delay_ms, *flags):
    compile_c(tmp_path, "loop", SOURCE.replace("LOOP", loop), f"-DDELAY_MS={delay_ms}", *flags)
    return int(run(program, tmp_path, [command("./loop")], "--twice")[0].split()[0])


@pytest.mark.parametrize("loop", LOOPS.values(), ids=LOOPS)
def test_a_loop_with_a_lock_lets_the_other_thread_run(program, tmp_path, loop):
    assert elapsed_ms(program, tmp_path, loop, 0, "-O2") <= 1


def test_time_passes_in_such_a_loop(program, tmp_path):
    assert 3000 <= elapsed_ms(program, tmp_path, LOOPS["mutex"], 3000) <= 3500


def test_a_loop_that_counts_its_rounds_ends_after_the_same_number_in_every_run(program, tmp_path):
    assert 100 <= elapsed_ms(program, tmp_path, f"while (!is_done) {{ {POLL} rounds++; }}", 100, "-O2") <= 250


def test_work_under_a_lock_takes_no_time(program, tmp_path):
    assert elapsed_ms(program, tmp_path, f"for (; rounds < 3000000; rounds++) {{ {POLL} }}", 100, "-O2") == 0
