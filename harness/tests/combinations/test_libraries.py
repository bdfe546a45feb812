"""libvotesim and the pytest plugin on both cores, with their flags and options, on a passing and a failing test."""

import itertools
import os
import random
import re
import subprocess
import sys
import types

import pytest
from lxml import etree

from harness.support import BUILD, CLEAN, ROOT, votesim
from harness.votesim import pytest_plugin

from . import outputs
from .cases import COROSYNC
from .inputs import FAILING, PASSING
from .test_options import HAS_REAL_CORE, SEED

CORES = ["0", pytest.param("1", marks=HAS_REAL_CORE)]

# ---- libvotesim ----

# The program has a handler of its own for the signal of votesim's timer, and a timer that sends it.
PROGRAM = r"""
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>
#include <votesim.h>

static volatile sig_atomic_t ticks;
static char **arguments;

static void tick(int number) { ticks += number == SIGVTALRM; }

static long session(void)
{
    struct votesim *sim = votesim_open_core("{cluster: {nodes: 2}}", atoi(arguments[1]), *arguments[2] ? arguments[2] : NULL);
    const char *trace;
    size_t size;

    if (!sim)
        exit(2);
    votesim_step(sim, "[start: all, trackstart: {node: 1, client: app}]");
    votesim_begin(sim, "wait: 1s");
    votesim_stepf(sim, "{stop: 2, expect: {quorate: {1: %s}}}", arguments[3]);
    trace = votesim_trace(sim, &size);
    rewind(stdout);
    fwrite(trace, 1, size, stdout);
    return votesim_close(sim);
}

static void *sessions(void *unused)
{
    long status;

    do
        status = session();
    while (ticks < atoi(arguments[4]));
    return (void *)status;
}

int main(int count, char **given)
{
    pthread_t thread;
    void *status;

    arguments = given;
    signal(SIGVTALRM, tick);
    setitimer(ITIMER_VIRTUAL, &(struct itimerval){{0, 50000}, {0, 50000}}, NULL);
    if (strcmp(arguments[5], "thread") != 0)
        return (long)sessions(NULL);
    pthread_create(&thread, NULL, sessions, NULL);
    pthread_join(thread, &status);
    return (long)status;
}
"""
LINKS = {"shared": ["-lvotesim"], "static": [f"{BUILD}/lib/libvotesim.a", "-lyaml"],
         "companions": ["-Wl,--no-as-needed", "-lvotesim-services", "-lvotesim-time", "-lvotesim"]}
LONG_TICKS = 12  # 0.6 s of CPU time: longer than the guard of a real core waits


def open_flags():
    with open(f"{ROOT}/sim/library/votesim.h", encoding="utf-8") as header:
        flags = {name: int(value) for name, value in re.findall(r"^#define VOTESIM_(\w+) (\d+)u", header.read(), re.M)}
    assert len(flags) >= 2
    return flags


@pytest.mark.parametrize("core", CORES)
@pytest.mark.parametrize("link", [pytest.param(link, marks=[pytest.mark.without_gcov("needs libgcov to link")] * (link == "static")) for link in LINKS])
def test_libvotesim(program, tmp_path, link, core):
    subprocess.run(["gcc", "-xc", "-", "-xnone", f"-I{BUILD}/include", f"-L{BUILD}/lib", f"-Wl,-rpath,{BUILD}/lib", *LINKS[link], "-pthread",
                    "-o", tmp_path / "test"], input=PROGRAM, text=True, check=True)
    numbers = itertools.count()

    def run(fails, flags=0, core=core, by_variable=False, saves=False, thread="main", ticks=0):
        saved = tmp_path / f"new-{next(numbers)}"
        variables = {"VOTESIM_REAL_CORE": core} if by_variable else {}
        with open(tmp_path / "trace", "w+", encoding="utf-8") as trace:
            done = subprocess.run([tmp_path / "test", str(flags), "" if by_variable else core, str(fails).lower(), str(ticks), thread], stdout=trace,
                                  stderr=subprocess.PIPE, text=True, env=CLEAN | variables | ({"VOTESIM_SAVE": str(saved)} if saves else {}), check=False)
            assert done.returncode == fails, done.stderr
            assert bool(done.stderr) == (fails and not flags & open_flags()["QUIET"])
            if saves:
                assert votesim(program, "run", *["--real-core"] * (core == "1"), str(saved)).returncode == fails
            trace.seek(0)
            return trace.read()

    all_flags = [sum(chosen) for count in range(3) for chosen in itertools.combinations(open_flags().values(), count)]
    for fails in (False, True):
        expected = run(fails, core="0")
        assert '"quorate":0' in expected
        for combination in itertools.product(all_flags, [core], (False, True), (False, True), ("main", "thread")):
            assert run(fails, *combination) == expected, combination
    if core == "1":
        assert run(True, thread="thread" if link == "shared" else "main", ticks=LONG_TICKS) == expected


# ---- pytest ----

TESTS = """
import time

def test_fixture(votesim_cluster):
    while True:
        cluster = votesim_cluster(2)
        cluster.start("all")
        cluster.trackstart(node=1, client="app")
        cluster.stop(2, expect={{"quorate": {{1: {fails}}}}})
        if time.process_time() > {cpu_s}:
            return
        cluster.close()
"""
CORE_OPTION = "--votesim-real-core"
VALUES = {"SEED": ["7"], "PATH": [COROSYNC], "KIND=PERCENT|FILE": ["flags=1", "flags=100"]}


def plugin_options():
    """From the plugin's own definitions, so a new option joins without an edit."""
    found = []

    def add(name, metavar=None, **_):
        found.extend([name] if not metavar else [f"{name}={value}" for value in VALUES.get(metavar, [f"new/{name[2:]}"])])

    pytest_plugin.pytest_addoption(types.SimpleNamespace(getgroup=lambda *_: types.SimpleNamespace(addoption=add), addini=lambda *_, **__: None))
    return [option for option in found if not option.startswith(CORE_OPTION)]


def has(options, *names):
    return any(option.partition("=")[0] in names for option in options)


def run_pytest(directory, options, fails, cpu_s=0):
    directory.mkdir()
    (directory / "test_it.py").write_text(TESTS.format(fails=fails, cpu_s=cpu_s))
    (directory / "test_it.yaml").write_text(FAILING if fails else PASSING)
    return subprocess.run([sys.executable, "-m", "pytest", "-p", "votesim.pytest_plugin", "--junitxml=junit.xml", f"--basetemp={directory}/tmp", *options],
                          cwd=directory, env=CLEAN | {"PYTHONPATH": f"{BUILD}/python", "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}, capture_output=True,
                          text=True, check=False)


def check_pytest(program, directory, options, fails, cpu_s=0):
    done = run_pytest(directory, options, fails, cpu_s)
    where = f"{options}, {'failing' if fails else 'passing'}:\n{done.stdout}{done.stderr}"
    is_refused = (has(options, CORE_OPTION) and has(options, "--votesim-real", "--votesim-corosync")) or \
        (has(options, "--votesim-coverage-min") and not has(options, "--votesim-coverage"))
    if is_refused:
        assert done.returncode == pytest.ExitCode.USAGE_ERROR and len(done.stderr.strip().splitlines()) == 1 and not (directory / "new").exists(), where
        return
    misses_minimum = "--votesim-coverage-min=flags=100" in options
    assert done.returncode == (fails or misses_minimum), where
    assert re.search("= [23] failed in " if fails else "= (1 failed, )?2 passed in ", done.stdout), where
    junit = etree.parse(str(directory / "junit.xml"))
    assert bool(junit.xpath("//failure | //error")) == bool(done.returncode), where
    assert bool(re.search(r"\d+ (failed|error)", done.stdout.splitlines()[-1])) == bool(done.returncode), where
    if has(options, "--votesim-coverage") and not fails:
        assert (directory / "new/votesim-coverage/coverage.html").exists(), where
    if has(options, "--votesim-save") and fails:
        saved, = (directory / "new/votesim-save").rglob("*.yaml")
        assert votesim(program, "run", str(saved)).returncode == 1, where
    for path in (directory / "new").rglob("*.*"):
        outputs.check_file(path, lambda *arguments: votesim(program, *arguments))


def pytest_combinations(with_daemons):
    options = [option for option in plugin_options() if with_daemons or not has([option], "--votesim-real", "--votesim-corosync")]
    return [(list(chosen), fails) for count in range(3) for chosen in itertools.combinations(options, count) for fails in (False, True)]


@pytest.mark.parametrize("core", CORES)
def test_pytest_with_some_options(program, tmp_path, core):
    minimum = (["--votesim-coverage=new/votesim-coverage", "--votesim-coverage-min=flags=100"], False)
    for number, (options, fails) in enumerate([minimum, *random.Random(SEED).sample(pytest_combinations(False), 3)]):
        check_pytest(program, tmp_path / str(number), [CORE_OPTION] * (core == "1") + options, fails)


@HAS_REAL_CORE
def test_a_suite_that_outlasts_the_guard(program, tmp_path):
    check_pytest(program, tmp_path / "suite", [CORE_OPTION, "--votesim-coverage=new/votesim-coverage"], False, cpu_s=1.5)


@HAS_REAL_CORE
@pytest.mark.full("pytest is started a hundred times")
@pytest.mark.parametrize("core", ["0", "1"])
def test_pytest_with_each_pair_of_options(program, tmp_path, core):
    for number, (options, fails) in enumerate(pytest_combinations(os.geteuid() == 0)):
        check_pytest(program, tmp_path / str(number), [CORE_OPTION] * (core == "1") + options, fails)
