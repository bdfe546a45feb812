"""libvotesim-services and libvotesim-time, and the examples that use them."""

import glob
import os
import pathlib
import re
import shutil
import subprocess
import sys
import time

import pytest

from harness.tests.data.services import transcripts
from harness.support import BUILD, ROOT, missing, votesim
from harness.tests.simulator.test_c_library import exported

LIBRARIES = [f"-L{BUILD}/lib", "-Wl,--no-as-needed", "-lvotesim-services", "-lvotesim-time", "-lvotesim", f"-Wl,-rpath,{BUILD}/lib"]
YEAR_S = 365 * 24 * 3600
# The directory, the code under test, and the edit that makes it ignore a loss of quorum.
EXAMPLES = [("libqb", "writer", "is_quorate = quorate", "is_quorate |= quorate"), ("pacemaker", "controller", "may_manage = quorate", "may_manage |= quorate"),
            ("threads", "elector", "is_quorate = quorate", "is_quorate |= quorate")]
LONG_SESSIONS = pathlib.Path(ROOT, "harness/tests/data/library/long_sessions.c")
BOUND_THREAD = """
#include <pthread.h>
#include <string.h>
#include <votesim.h>
int votequorum_initialize(uint64_t *handle, void *callbacks);
static void *run(void *handle) { votequorum_initialize(handle, 0); return 0; }
int main(void)
{
    struct votesim *sim = votesim_open("{cluster: {nodes: 3}, steps: [start: all]}");
    pthread_t thread;
    uint64_t handle;

    return votesim_thread_on_node(sim, 2) || pthread_create(&thread, 0, run, &handle) || pthread_join(thread, 0) ||
           !strstr(votesim_scenario(sim), "initialize: {node: 2") || votesim_close(sim);
}
"""
OWN_FAKES = """
#include <sys/socket.h>
#include <votesim.h>
int cmap_initialize(unsigned long *handle) { return 41; }
unsigned sleep(unsigned seconds) { return 42; }
int getsockopt(int fd, int level, int name, void *value, socklen_t *size) { return 43; }
int main(void)
{
    struct votesim *sim = votesim_open("cluster: {nodes: 3}");

    return cmap_initialize(0) + sleep(1) + getsockopt(0, 0, 0, 0, 0) != 126 || votesim_step(sim, "start: all") || votesim_close(sim);
}
"""


def run(command, timeout=60, **keys):
    done = subprocess.run(command, capture_output=True, text=True, timeout=timeout, **keys)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def need_header(path, package):
    if not os.path.exists(f"/usr/include/{path}"):
        missing(path, package)


@pytest.mark.parametrize("transcript", transcripts.NAMES)
def test_the_services_answer_as_real_daemons_and_the_saved_session_passes(program, tmp_path, transcript):
    lines = transcripts.read(transcript)
    environment = {**os.environ, "LD_PRELOAD": f"{BUILD}/lib/libvotesim-services.so {BUILD}/lib/libvotesim-time.so", "VOTESIM_SAVE": f"{tmp_path}/a/b"}
    client = pathlib.Path(transcripts.client_of(transcript)[-1]).stem
    output = run([sys.executable, "-m", "harness.tests.data.library.in_session", client], input=transcripts.calls(lines), env=environment, cwd=ROOT)
    assert [line for line in output.splitlines() if transcripts.COUNTERS not in line] == lines
    assert "1 run of 1 file: all passed" in votesim(program, "run", f"{tmp_path}/a/b").stdout


@pytest.mark.needs("corosync's headers")
@pytest.mark.without_gcov("libgcov exports symbols")
def test_the_services_export_exactly_the_functions_of_corosyncs_headers():
    need_header("corosync/cpg.h", "libcmap-dev libcfg-dev libcpg-dev")
    code = "".join(pathlib.Path(f"/usr/include/corosync/{name}.h").read_text() for name in ("cmap", "cfg", "cpg"))
    functions = set(re.findall(r"\b((?:cmap|corosync_cfg|cpg)_\w+) ?\((?!\*)", re.sub(r"/\*.*?\*/", "", code, flags=re.S)))
    assert exported(pathlib.Path(BUILD, "lib/libvotesim-services.so")) == functions


@pytest.mark.parametrize("library", ["libvotesim.so", pytest.param("libvotesim.a", marks=pytest.mark.without_gcov("needs libgcov to link"))])
def test_a_program_with_fakes_of_its_own_links_libvotesim_alone(tmp_path, library):
    run(["cc", "-x", "c", "-", "-x", "none", f"-I{BUILD}/include", f"{BUILD}/lib/{library}", "-lyaml", LIBRARIES[-1], "-o", tmp_path / "test"], input=OWN_FAKES)
    run([tmp_path / "test"])


@pytest.fixture(scope="module")
def time_calls(tmp_path_factory):
    path = tmp_path_factory.mktemp("time") / "time_calls"
    run(["cc", "-D_GNU_SOURCE", "-O1", "-D_FORTIFY_SOURCE=2", f"-I{ROOT}", f"{ROOT}/harness/tests/data/library/time_calls.c", *LIBRARIES,
         "-lcmocka", "-o", path])
    return path


@pytest.fixture(scope="module")
def long_sessions(tmp_path_factory):
    need_header("corosync/cpg.h", "libcmap-dev libcpg-dev libquorum-dev libvotequorum-dev")
    path = tmp_path_factory.mktemp("long") / "long_sessions"
    run(["cc", "-pthread", f"-I{BUILD}/include", LONG_SESSIONS, *LIBRARIES, "-lcmocka", "-o", path])
    return path


@pytest.mark.needs("corosync's headers")
@pytest.mark.parametrize("name", [pytest.param(name, marks=[pytest.mark.full("takes a minute")] * name.startswith("a_day"))
                                  for name in re.findall(r"cmocka_unit_test_setup\((\w+)", LONG_SESSIONS.read_text())])
def test_a_long_or_threaded_session(long_sessions, tmp_path, name):
    assert f"[       OK ] {name}" in run([long_sessions, name], cwd=tmp_path, timeout=600)


@pytest.mark.needs("corosync's headers")
@pytest.mark.parametrize("load", ["3000 16", "1 4200000", pytest.param("2 10000000", marks=pytest.mark.full("a large input"))])
def test_a_backlog_drains_and_the_token_makes_its_last_trip(tmp_path, load):
    need_header("corosync/cpg.h", "libcpg-dev")
    run(["cc", f"-I{BUILD}/include", LONG_SESSIONS.with_name("traffic.c"), *LIBRARIES, "-o", tmp_path / "traffic"])
    run([tmp_path / "traffic", *load.split()], timeout=600)


@pytest.mark.without_gcov("needs libgcov to link")
@pytest.mark.parametrize("flags", [[], ["-static"], ["-fsanitize=address"]], ids=["dynamic", "static", "sanitized"])
def test_threads_inherit_a_node_with_the_static_library(tmp_path, flags):
    run(["cc", *flags, "-pthread", "-x", "c", "-", "-x", "none", f"-I{BUILD}/include", f"{BUILD}/lib/libvotesim.a", "-lyaml", "-o", tmp_path / "test"],
        input=BOUND_THREAD)
    run([tmp_path / "test"])


def date_of(output):
    return int(re.search(r"^date (\d+)$", output, re.M)[1])


def test_waits_and_clocks_follow_virtual_time(time_calls):
    assert abs(date_of(run([time_calls])) - time.time()) < 3600


@pytest.mark.needs("libfaketime")
def test_libfaketime_sets_the_date_and_virtual_time_goes_on_from_it(time_calls):
    faketime = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1") or missing("libfaketime", "libfaketime")
    output = run([time_calls], env={**os.environ, "LD_PRELOAD": faketime[0], "FAKETIME": "+365d"})
    assert abs(date_of(output) - time.time() - YEAR_S) < 3600


@pytest.mark.needs("corosync's and Pacemaker's headers")
@pytest.mark.parametrize("name, source, right, wrong", EXAMPLES)
def test_an_example_passes_as_an_ordinary_user_and_fails_if_it_ignores_a_loss_of_quorum(tmp_path, name, source, right, wrong):
    need_header("corosync/cmap.h", "libcmap-dev libcpg-dev libquorum-dev")
    need_header("pacemaker/crm/cluster.h", "pacemaker-dev")
    example = shutil.copytree(f"{ROOT}/harness/examples/{name}", tmp_path / "example")
    for library in glob.glob(f"{BUILD}/lib/*.so.0"):
        shutil.copy(library, example)

    def check():
        run(["make", f"test_{source}", f"VOTESIM_CFLAGS=-I{BUILD}/include", f"VOTESIM_LIBS={' '.join(LIBRARIES[:-1])}"], cwd=example,
            env={**os.environ, "MAKEFLAGS": ""})
        user = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"] * (os.getuid() == 0)
        return subprocess.run([*user, f"./test_{source}"], cwd=example, env={**os.environ, "LD_LIBRARY_PATH": "/proc/self/cwd"},
                              capture_output=True, text=True, timeout=60)

    done = check()
    assert done.returncode == 0 and "[  PASSED  ]" in done.stderr, done.stdout + done.stderr
    (example / f"{source}.c").write_text((example / f"{source}.c").read_text().replace(right, wrong))
    (example / f"{source}.o").unlink()
    assert "1 FAILED TEST(S)" in check().stderr


@pytest.mark.parametrize("path", sorted(pathlib.Path(ROOT, "harness/examples").glob("*/test_*.c")), ids=lambda path: path.parent.name)
def test_an_example_uses_no_name_that_cmocka_2_has_taken_or_deprecated(path):
    names = r"stop|assert_(not_)?in_(range|set)|check_expected|expect_(not_)?(value|in_range|in_set|check)\w*|will_return_(always|count|maybe)"
    assert not re.search(rf"\b({names})\(", path.read_text())


@pytest.mark.needs("time")
@pytest.mark.parametrize("strict, spins", [(1, 0), (1, 1), pytest.param(0, 1, marks=pytest.mark.full("time"))])
def test_a_step_waits_for_a_thread_by_its_cpu_time_and_reports_giving_up(tmp_path, strict, spins):
    run(["gcc", f"{ROOT}/harness/tests/data/library/busy_threads.c", f"-I{BUILD}/include", *LIBRARIES, "-pthread", "-o", tmp_path / "test"])
    done = subprocess.run([tmp_path / "test", str(strict), str(spins)], capture_output=True, text=True, timeout=120)
    assert done.stdout.startswith("waited: 1") and done.returncode == (strict and spins), done.stderr
    assert [text.count("a second of CPU time") for text in (done.stdout, done.stderr)] == [spins, spins]
