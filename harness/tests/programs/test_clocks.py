"""Clocks of virtual nodes: jumps of the time of day, drift, and programs that set the clock."""

import glob

import pytest

from harness.support import missing

from .machine_runs import command, compile_c, python, run

pytestmark = pytest.mark.needs("namespaces, a C compiler")

# Each thread waits for 60 s in another way, and prints how long that took on the monotonic clock.
WAITS = r"""
#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>
static const char *names[] = {"sleep", "poll", "relative-timerfd", "absolute-sleep", "semaphore", "absolute-timerfd", "cancelled-timerfd"};
static double seconds(void) { struct timespec t; clock_gettime(CLOCK_MONOTONIC, &t); return t.tv_sec + t.tv_nsec / 1e9; }
static int await_timerfd(int flags, struct timespec time) {
    int fd = timerfd_create(CLOCK_REALTIME, 0);
    timerfd_settime(fd, flags, &(struct itimerspec){.it_value = time}, 0);
    return read(fd, &(uint64_t){0}, 8) < 0 ? errno : 0;
}
static void *await(void *how) {
    struct timespec at, minute = {60};
    double start = seconds();
    int error = 0;
    sem_t never;
    clock_gettime(CLOCK_REALTIME, &at);
    at.tv_sec += 60;
    sem_init(&never, 0, 0);
    switch ((long)how) {
    case 0: clock_nanosleep(CLOCK_REALTIME, 0, &minute, 0); break;
    case 1: poll(0, 0, 60000); break;
    case 2: error = await_timerfd(0, minute); break;
    case 3: clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &at, 0); break;
    case 4: sem_timedwait(&never, &at); break;
    case 5: error = await_timerfd(TFD_TIMER_ABSTIME, at); break;
    case 6: error = await_timerfd(TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET, at); break;
    }
    printf("%s %.0f%s\n", names[(long)how], seconds() - start, error ? strerrorname_np(error) : "");
    return 0;
}
int main(void) {
    pthread_t threads[7];
    for (long i = 0; i < 7; i++) pthread_create(&threads[i], 0, await, (void *)i);
    for (int i = 0; i < 7; i++) pthread_join(threads[i], 0);
}
"""


def waits(program, tmp_path, fault, within):
    compile_c(tmp_path, "waits", WAITS)
    steps = [{"run": "waits"}, {"wait": "10s"}, fault, {"wait": within[0], "expect": {"exit": {"waits": "running"}}},
             {"wait": within[1], "expect": {"exit": {"waits": 0}}}]
    return dict(line.split() for line in run(program, tmp_path, steps, programs={"waits": {"node": 1, "run": "./waits"}}))


@pytest.mark.parametrize("fault, absolute", [
    ({"clock": {"node": 1, "jump": "30s"}}, "30"), ({"clock": {"node": 1, "jump": "-30s"}}, "90"), ({"clock": {"node": 1, "jump": "1h"}}, "10"),
    (command("date -s '+30 seconds' > /dev/null"), "30")])
def test_a_jump_moves_only_absolute_waits(program, tmp_path, fault, absolute):
    assert waits(program, tmp_path, fault, ("49s", "40s")) == {
        "sleep": "60", "poll": "60", "relative-timerfd": "60", "cancelled-timerfd": "10ECANCELED",
        "absolute-sleep": absolute, "semaphore": absolute, "absolute-timerfd": absolute}


@pytest.mark.parametrize("drift, before", [("100%", "24900ms"), ("-50%", "99900ms")])
def test_drift_scales_waits_that_are_under_way(program, tmp_path, drift, before):
    assert set(waits(program, tmp_path, {"clock": {"node": 1, "drift": drift}}, (before, "200ms")).values()) == {"60"}


def test_only_that_node_is_affected_also_after_a_reboot(program, tmp_path):
    now = [command("date +%s", node) for node in (1, 2)]
    steps = [{"clock": {"node": 2, "jump": "-1h"}}, {"crash": 2}, {"start": 2}, *now, {"clock": {"node": 2, "drift": "5%"}}, {"wait": "1000s"}, *now]
    one, two, later_one, later_two = map(int, run(program, tmp_path, steps, cluster={"nodes": 2}))
    assert (two - one, later_one - one, later_two - two) == (-3600, 1000, 1050)


def test_the_watchdog_drifts_too(program, tmp_path):
    steps = [command("echo > /dev/watchdog"), {"run": "idle"}, {"clock": {"node": 1, "drift": "100%"}},
             {"wait": "29s", "expect": {"exit": {"idle": "running"}}}, {"wait": "2s", "expect": {"exit": {"idle": 137}, "fenced": [1]}}]
    run(program, tmp_path, steps, programs={"idle": {"node": 1, "run": "sleep 1000"}})


def test_setting_the_clock_needs_root(program, tmp_path):
    step = python("import time\ntry: time.clock_settime(time.CLOCK_REALTIME, 2e9)\nexcept PermissionError: print('denied')")
    step["run"]["user"] = "nobody"
    assert run(program, tmp_path, [step]) == ["denied"]


DATES = r"""
#include <stdio.h>
#include <sys/time.h>
#include <sys/timeb.h>
#include <time.h>
#include <unistd.h>
int main(void) {
    struct timespec fine, coarse, standard;
    struct timeval day;
    struct timeb old;
    sleep(1);
    clock_gettime(CLOCK_REALTIME, &fine), clock_gettime(CLOCK_REALTIME_COARSE, &coarse), timespec_get(&standard, TIME_UTC);
    gettimeofday(&day, 0), ftime(&old);
    printf("%ld %ld %ld %ld %ld %ld\n", fine.tv_sec, coarse.tv_sec, standard.tv_sec, day.tv_sec, old.time, time(0));
}
"""


@pytest.mark.parametrize("options", [[], pytest.param(["--time=running"], marks=pytest.mark.full)])
def test_libfaketime_gives_one_time_from_every_function(program, tmp_path, options):
    library, *_ = glob.glob("/usr/lib/*/faketime/libfaketime.so.1") or missing("libfaketime", "libfaketime")
    compile_c(tmp_path, "dates", DATES, "-w")
    steps = [command(f"TZ=UTC LD_PRELOAD=$LD_PRELOAD:{library} FAKETIME='{time}' ./dates") for time in ("@2040-01-01 00:00:00", "+365d")] + [command("./dates")]
    lines = run(program, tmp_path, steps, *options)
    for line, start in zip(lines, (2208988800, 1893456000 + 365 * 86400, 1893456000), strict=True):
        times = [int(time) - start for time in line.split()]
        assert 1 <= min(times) < 30 and max(times) - min(times) <= len(options)
