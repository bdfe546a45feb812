"""--real-core: corosync's own votequorum on the simulated nodes."""

import itertools
import json
import os
import re
import shutil
import subprocess
import sys

import pytest

from harness.mutation.faulty_builds import Executable
from harness.support import LIBRARY_WITHOUT_PROGRAMS, ROOT, votesim
from harness.votesim import Cluster, InputError

COROSYNC = "/usr/sbin/corosync"
pytestmark = pytest.mark.skipif(not os.path.exists(COROSYNC) or os.uname().machine != "x86_64", reason="corosync for x86-64 is not installed")

SPLIT = """\
scenario: split
cluster: {nodes: 4}
steps:
  - start: all
  - trackstart: {node: 1, client: app, flags: CHANGES}
  - partition: [[1, 2], [3, 4]]
    expect: {members: {1: [1, 2]}}
"""


@pytest.fixture
def split(tmp_path):
    (tmp_path / "split.yaml").write_text(SPLIT)
    return str(tmp_path / "split.yaml")


@pytest.fixture(scope="module")
def executable():
    return Executable(COROSYNC)


def results(program, *arguments):
    done = votesim(program, "run", "-q", "--json", "-", *arguments)
    return done.returncode, json.loads(done.stdout)


def failures(run):
    return [verdict for verdict in run["verdicts"] if verdict["kind"] in ("breach", "expectation")]


def test_the_library_gives_the_same_results_on_both_cores(program):
    (status, real), (_, built_in) = results(program, "--real-core", *LIBRARY_WITHOUT_PROGRAMS), results(program, *LIBRARY_WITHOUT_PROGRAMS)
    by_name = {(run["path"], run["scenario"], run["variant"]): run for run in built_in["runs"]}
    assert status == 0 and len(real["runs"]) > 750
    assert real["core"]["kind"] == "real" and built_in["core"] == {"kind": "built-in", "version": "3.1.7"}
    assert f"'{real['core']['version']}'" in subprocess.run([COROSYNC, "-v"], capture_output=True, text=True, check=True).stdout
    for run in real["runs"]:
        other = by_name[run["path"], run["scenario"], run["variant"]]
        assert [run[key] for key in ("trace", "events", "callbacks")] == [other[key] for key in ("trace", "events", "callbacks")], run["scenario"]
        assert [verdict["kind"] for verdict in run["verdicts"]] == [verdict["kind"] for verdict in other["verdicts"]], run["scenario"]
    assert len(real["runs"]) + len(real["not_run"]) == len(built_in["runs"]) + len(built_in["not_run"])


def test_random_sequences_give_the_same_findings_on_both_cores(program):
    real, built_in = (json.loads(votesim(program, "swarm", "--runs", "2000", "--format", "json", *option).stdout) for option in (["--real-core"], []))
    assert real["core"]["kind"] == "real"
    assert [real[key] for key in ("events", "callbacks")] == [built_in[key] for key in ("events", "callbacks")]
    assert [(each["name"], each["runs"]) for each in real["findings"]] == [(each["name"], each["runs"]) for each in built_in["findings"] if not each["defect"]]
    assert all(" --real-core " in each["command"] for each in real["findings"]) and real["findings"]
    not_counted = dict(re.findall(r"not counted: (\S+), .* in (\d+) run", "\n".join(real["warnings"])))
    defects = [each for each in built_in["findings"] if each["defect"]]
    assert {name: int(runs) for name, runs in not_counted.items()} == {
        name: sum(each["runs"] for each in defects if each["id"] == name) for name in {each["id"] for each in defects}} != {}


def test_both_cores_read_every_combination_of_options_alike(program, tmp_path):
    """Random sequences rarely reload a file that fails several checks."""
    features = [{}, {"wait_for_all": 1}, {"last_man_standing": 1}, {"auto_tie_breaker": 1}, {"allow_downscale": 1}, {"expected_votes_tracking": 1},
                {"auto_tie_breaker": 1, "last_man_standing": 1}, {"auto_tie_breaker": 1, "wait_for_all": 1, "allow_downscale": 1}]
    devices = [{}, {"device": {"model": "net"}}, *({"device": {"model": "net", "votes": votes}} for votes in (0, 1, 3))]
    expected = [{}, *({"expected_votes": votes} for votes in (1, 4, 2**32 - 1))]
    scenarios = []
    for feature, votes, *changes in itertools.product(features, [(1, 1), (2, 1), (2, 0)], [{}, {"two_node": 1}], expected, devices):
        reload = {"nodes": [{"nodeid": 1 + i, "quorum_votes": each} for i, each in enumerate(votes)], "quorum": feature | changes[0] | changes[1] | changes[2]}
        steps = [{"start": "all"}, {"qdevice_register": {"node": 1, "name": "disk"}}, {"reload": reload}, {"crash": 2}, {"start": 2}]
        scenarios.append(json.dumps({"scenario": f"s{len(scenarios)}", "cluster": {"nodes": 2, "quorum": feature}, "steps": steps}))
    (tmp_path / "all.yaml").write_text("\n---\n".join(scenarios))
    real, built_in = (results(program, *option, str(tmp_path / "all.yaml"))[1]["runs"] for option in (["--real-core"], []))
    assert len(real) == len(scenarios)
    assert [(run["trace"], run["events"], len(run["verdicts"])) for run in real] == [(run["trace"], run["events"], len(run["verdicts"])) for run in built_in]


@pytest.mark.parametrize("options", [["--depth", "3", "--admin"], ["--depth", "1", "--interleavings=20"]])
def test_explore_runs_every_event_that_it_counts(program, split, tmp_path, options):
    stats = []
    for core in ("--real-core", "--run-all"):
        done = votesim(program, "explore", core, *options, "--stats", f"{tmp_path}/{core[2:]}.json", split)
        assert ("Each event that is counted was run and checked on it" in done.stdout) == (core == "--real-core")
        stats.append(json.loads((tmp_path / f"{core[2:]}.json").read_text()))
    assert stats[0]["simulated"] == stats[0]["transitions"] == stats[1]["transitions"] > 10
    assert stats[0]["states"] == stats[1]["states"]


def test_replay_goes_back(program, split):
    real, built_in = (votesim(program, "replay", *option, split, "-c", "end; back 30; node 1; end; node 3") for option in (["--real-core"], []))
    assert real.returncode == 0 and real.stdout == built_in.stdout
    assert "real votequorum of corosync" in real.stderr


@pytest.mark.parametrize("format", ["junit", "tap", "markdown"])
def test_each_report_names_the_core(program, split, format):
    assert "the real votequorum of corosync 3." in votesim(program, "run", "--real-core", f"--{format}", "-", split).stdout
    assert "the built-in model of corosync 3.1.7" in votesim(program, "run", f"--{format}", "-", split).stdout


def test_what_needs_the_built_in_core_is_left_out(program, split, tmp_path):
    (tmp_path / "documented.yaml").write_text(SPLIT.replace("{nodes: 4}", "{nodes: 4, profile: documented}").replace("split", "documented"))
    status, result = results(program, "--real-core", str(tmp_path))
    assert status == 0 and [run["scenario"] for run in result["not_run"]] == ["documented"]
    assert votesim(program, "run", "--real-core", "--strict", str(tmp_path)).returncode == 1
    for command in ("run", "explore", "swarm", "shrink", "replay"):
        done = votesim(program, command, "--real-core", str(tmp_path / "documented.yaml"))
        assert done.returncode == 2 and "not with --real-core: 'quirks' and 'profile'" in done.stderr, command


def test_no_report_replaces_the_executable(program, split, tmp_path):
    build = shutil.copy(COROSYNC, tmp_path)
    assert votesim(program, "run", f"--real-core={build}", "--junit", build, split).returncode == 2
    assert os.path.getsize(build) == os.path.getsize(COROSYNC)


def test_it_excludes_real_daemons(program, split):
    assert votesim(program, "run", "--real", "--real-core", split).returncode == 2


def test_restarts_leak_nothing(program, tmp_path):
    def peak_kib(times):
        (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps:\n  - start: 1\n    expect: {quorate: true}\n"
                                         f"  - repeat: {{times: {times}, steps: [crash: 1, start: 1]}}\n")
        peaks = []
        for option in (["--real-core"], []):
            with subprocess.Popen([program, "run", "-q", *option, str(tmp_path / "s.yaml")], stdout=subprocess.DEVNULL) as process:
                _, status, usage = os.wait4(process.pid, 0)
                process.returncode = os.waitstatus_to_exitcode(status)
            assert process.returncode == 0
            peaks.append(usage.ru_maxrss)
        return peaks[0] - peaks[1]

    assert peak_kib(10000) < 4096


# ---- a votequorum that differs ----

def faulty_build(program, executable, tmp_path, scenario, function, wanted):
    """The first build with an inverted jump in this function whose run shows what is wanted."""
    path = str(tmp_path / "corosync")
    for jump in executable.jumps("votequorum.c"):
        if jump.function == function:
            executable.write_inverted(path, jump)
            if wanted(results(program, f"--real-core={path}", "--known", "reference-model", scenario)[1]["runs"][0]):
                return path
    pytest.fail(f"no jump of {function} has that effect")


def only_differs(run):
    return {verdict["kind"] for verdict in run["verdicts"]} == {"finding"}


def test_known_accepts_other_arithmetic_and_a_search_shrinks_it(program, executable, split, tmp_path):
    build = faulty_build(program, executable, tmp_path, split, "get_total_votes", only_differs)
    assert votesim(program, "run", f"--real-core={build}", split).returncode == 1
    search = json.loads(votesim(program, "swarm", f"--real-core={build}", "--known=reference-model", "--runs=20", "--format=json").stdout)
    assert min(each["steps"] for each in search["findings"] if each["known"]) <= 2
    shrunk = votesim(program, "shrink", f"--real-core={build}", split)
    assert shrunk.returncode == 0 and "trackstart" not in shrunk.stdout


def test_known_keeps_the_invariants(program, executable, split, tmp_path):
    faulty_build(program, executable, tmp_path, split, "calculate_quorum", lambda run: [verdict.get("rule") for verdict in failures(run)] == ["I1"])


@pytest.mark.parametrize("rule", ["snapshot", "trackstart-reply"])
def test_known_keeps_the_flag_rules(program, executable, split, tmp_path, rule):
    """Also on a node that has already differed from the reference model."""
    (tmp_path / "first").mkdir()
    changed = faulty_build(program, executable, tmp_path / "first", split, "get_total_votes", only_differs)
    faulty_build(program, Executable(changed), tmp_path, split, "message_handler_req_lib_votequorum_trackstart",
                 lambda run: rule in [verdict.get("rule") for verdict in failures(run)])


def test_a_new_option_reaches_the_build_through_its_own_parser(program, executable, tmp_path):
    (tmp_path / "corosync").write_bytes(executable.bytes.replace(b"quorum.wait_for_all\0", b"quorum.wait_for_any\0"))
    (tmp_path / "corosync").chmod(0o755)
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {corosync_conf: c.conf}\nsteps: [{start: [1, 2], expect: {quorate: {1: false}}}]\n")
    nodes = "".join(f"node {{\nring0_addr: 10.0.0.{node}\nnodeid: {node}\n}}\n" for node in (1, 2, 3))
    for value, status, text in (("1", 0, "all passed"), ("0", 1, "quorate"), ("yes", 1, "its parser refuses")):
        (tmp_path / "c.conf").write_text(f"totem {{\nversion: 2\n}}\nnodelist {{\n{nodes}}}\n"
                                         f"quorum {{\nprovider: corosync_votequorum\nwait_for_any: {value}\n}}\n")
        done = votesim(program, "run", "--real-core=.", "--known=reference-model", "s.yaml", cwd=tmp_path)
        assert done.returncode == status and text in done.stdout + done.stderr


def test_a_campaign_knows_its_build(program, executable, tmp_path):
    build = shutil.copy(COROSYNC, tmp_path)
    command = ["campaign", f"--real-core={build}", "--no-administrator", "-j", "1", "-o", str(tmp_path / "out")]
    assert votesim(program, *command, "--runs", "50").returncode in (0, 1)
    assert "--real-core" in (tmp_path / "out/report.json").read_text()
    executable.write_inverted(build, executable.jumps("vsf_quorum.c")[-1])
    done = votesim(program, *command, "--runs", "100")
    assert done.returncode == 2 and "corosync" in done.stderr


# ---- code that fails, and files that are no corosync ----

FAKE = f"{ROOT}/harness/mutation/faulty_builds/fake_corosync.c"


def fake(directory, *options, compiler="gcc", source=FAKE):
    path = str(directory / "corosync")
    subprocess.run([compiler, "-w", "-fPIE", "-pie", source, *options, "-l:libqb.so.100", "-o", path], check=True)
    return path


@pytest.mark.parametrize("fault, pattern", [
    ("*(volatile int *)8 = 1", r"SIGSEGV at corosync\+0x[0-9a-f]+ in begin_sync, on a new ring"),
    ("volatile int zero = 0; exit(7 / zero)", r"SIGFPE at corosync\+"),
    ("exit(strlen((char *)member_count))", "SIGSEGV in a function that it called"),
    ("assert(member_count != 2)", r"fake_corosync\.c:\d+: begin_sync: Assertion `member_count != 2' failed"),
    ("for (;;)", "it hangs in an endless loop"),
    ("recurse(0)", "stack overflow"),
    ("exit(3)", "it exits with status 3"),
    ("CALL(13, last_connection)", "it drops a reference to a connection that it does not hold"),
    ("void *once = malloc(8); free(once); free(once)", "it frees memory that is not allocated"),
    ("for (;;) malloc(1000)", "it allocates more than"),
    ("for (;;) send_message()", "it produces more than 16 messages at once"),
    ("send_message()", "it hangs in an endless exchange of messages"),
    ("memset(&daemon_table, 1, 1 << 30)", "SIGSEGV"),
])
def test_a_fault_fails_its_run_and_the_batch_continues(program, tmp_path, fault, pattern):
    (tmp_path / "s.yaml").write_text("scenario: s\nmatrix: {nodes: [2, 1]}\ncluster: {nodes: '${nodes}'}\nsteps: [start: all]\n")
    done = votesim(program, "run", "-j", "2", "--json", "-", f"--real-core={fake(tmp_path, f'-DFAULT={fault}')}", "s.yaml", cwd=tmp_path)
    aborts = [[verdict["came"] for verdict in failures(run) if verdict.get("rule") == "no-abort"] for run in json.loads(done.stdout)["runs"]]
    assert done.returncode == 1 and aborts[0] and re.search(pattern, aborts[0][0]) and not aborts[1]


def test_what_both_builds_use_and_votesim_does_not_provide_is_a_warning(program, split, tmp_path):
    build = fake(tmp_path, "-DFAULT=CALL(20)")
    done = votesim(program, "run", f"--real-core={build}", f"--against={build}", split)
    assert done.returncode == 0 and "warning: votesim does not provide slot 20" in done.stderr
    assert votesim(program, "run", "--real-core", f"--against={build}", split).returncode == 2


@pytest.mark.parametrize("use, name", [('unlink("marker")', "unlink()"), ("CALL(20)", "slot 20 of the daemon's table")])
@pytest.mark.parametrize("command", ["run", "swarm --runs=3"])
def test_what_votesim_does_not_provide_is_an_error(program, split, tmp_path, use, name, command):
    (tmp_path / "marker").touch()
    done = votesim(program, *command.split(), f"--real-core={fake(tmp_path, f'-DFAULT={use}')}", "--known=no-abort", split, cwd=tmp_path)
    assert done.returncode == 2 and f"votesim does not provide {name}, which this build uses" in done.stderr.splitlines()[-1]
    assert "it aborted" not in done.stdout + done.stderr and (tmp_path / "marker").exists()


def violations(program, tmp_path, options, steps, cluster="{nodes: 2}"):
    """On the fake, by rule; None stands for expectations."""
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {cluster}\nsteps:\n" + "".join(f"  - {step}\n" for step in steps))
    run, = results(program, f"--real-core={fake(tmp_path, *options)}", str(tmp_path / "s.yaml"))[1]["runs"]
    return {verdict.get("rule"): verdict["came"] for verdict in failures(run)}


def test_uninitialised_variables_are_poisoned(program, tmp_path):
    """At a start, a connection, a request and a new ring, where the host has large buffers on the same stack."""
    steps = ["start: all", "trackstart: {node: 1, client: app, flags: CHANGES}", "crash: 2"]
    assert violations(program, tmp_path, ["-DUNINITIALISED=0xa5"], steps) == violations(program, tmp_path, [], steps)
    done = votesim(program, "run", f"--real-core={fake(tmp_path, '-DUNINITIALISED=0')}", "s.yaml", cwd=tmp_path)
    assert "it exits with status 9" in done.stdout + done.stderr


@pytest.mark.parametrize("clock", ["CALL(3) / 1000000000", "time(NULL)"])
def test_a_build_may_hold_connections_and_read_the_virtual_time(program, tmp_path, clock):
    use = f"CALL(12, last_connection); CALL(13, last_connection); if ({clock} == 102) exit(7)"  # the ring forms at 102.45 s
    assert "no-abort" not in violations(program, tmp_path, [f"-DFAULT={use}"], ["start: all"])
    assert "status 7" in violations(program, tmp_path, [f"-DFAULT={use}"], ["start: 1", "{start: 2, at: 100s}"])["no-abort"]


def test_an_unknown_warning_and_a_leak_in_reloads_fail(program, tmp_path):
    steps = ["start: all", "reload: {}"]
    assert not {"no-logged-error", "no-leak"} & set(violations(program, tmp_path, [], steps))
    found = violations(program, tmp_path, ["-DLEAK", '-DFAULT=WARN("oh dear")'], steps)
    assert found["no-logged-error"] == "votequorum logs: oh dear" and "each reload leaks" in found["no-leak"]


@pytest.mark.parametrize("line, is_routine", [("Failed to find node 12 for set extra info", True), ("Failed to find node 12", False)])
def test_extra_information_from_an_unknown_node_is_routine(program, tmp_path, line, is_routine):
    assert ("no-logged-error" not in violations(program, tmp_path, [f'-DFAULT=WARN("{line}")'], ["start: all"])) == is_routine


def test_extra_information_reaches_a_build_that_has_it(program, tmp_path):
    steps = ["start: all", "trackstart: {node: 2, client: app, flags: CHANGES_ONLY}",
             "{set_extra_info: {node: 1, client: disk, info: hello}, expect: {callbacks: {app: [extra_info: {node: 1, info: hello}]}}}",
             "{get_extra_info: {client: app, of: 1}, expect: {reply: {info: hello}}}",
             f"set_extra_info: {{client: disk, info: {'x' * 4096}}}",
             f"{{get_extra_info: {{client: app, of: 1}}, expect: {{reply: {{info: {'x' * 4096}}}}}}}"]
    assert not {None, "no-abort"} & set(violations(program, tmp_path, ["-DEXTRA_INFO"], steps, "{nodes: 2, corosync: next}"))
    steps[3] = steps[3].replace("hello", "other")
    assert "hello" in violations(program, tmp_path, ["-DEXTRA_INFO"], steps, "{nodes: 2, corosync: next}")[None]
    done = votesim(program, "run", "--real-core", str(tmp_path / "s.yaml"))
    assert done.returncode == 2 and "needs a build that has extra information" in done.stderr


@pytest.mark.parametrize("options", [[], ["-O2", "-D_FORTIFY_SOURCE=2", "-flto", "-rdynamic"]], ids=["plain", "lto"])
def test_a_restart_forgets_static_data_that_is_seldom_written(program, tmp_path, options):
    """After some starts the pages are write-protected, and each start then writes to another."""
    fault = "static char other[400][4096]; const int at = CALL(3) / 100000 % 397; " \
            "for (int i = 0; i < 400; i++) assert(i == at || !(other[i][9] || records[i][9])); if (CALL(14) == 2) other[at][9] = records[at][9] = 1"
    assert "no-abort" not in violations(program, tmp_path, ["-DLARGE", f"-DFAULT={fault}", *options],
                                        ["start: all", "repeat: {times: 1100, steps: [crash: 2, start: 2]}"])


def test_a_search_continues_after_a_crash_and_shrinks_it(program, tmp_path):
    search = json.loads(votesim(program, "swarm", f"--real-core={fake(tmp_path, '-DFAULT=abort()')}", "--runs=30", "-j2", "--format=json").stdout)
    assert search["complete"] and [each["nodes"] for each in search["findings"] if "abort()" in each["came"]][:1] == [2]


@pytest.mark.parametrize("options, reason", [
    (['-DVERSION="2.4.5"'], "it is corosync 2.4.5"),
    (["-fno-PIE", "-no-pie"], "not position-independent"),
    (["-fsanitize=undefined"], "sanitizer"),
])
def test_a_build_that_cannot_be_loaded_is_refused(program, split, tmp_path, options, reason):
    done = votesim(program, "run", f"--real-core={fake(tmp_path, *options)}", split)
    assert done.returncode == 2 and reason in done.stderr and done.stderr.count("\n") == 1


def test_a_file_that_is_no_corosync_is_refused(program, executable, split, tmp_path):
    original = executable.bytes
    for content, reason in ((b"#!/bin/sh\n", "no 64-bit ELF"), (original[:len(original) // 2], "no 64-bit ELF"),
                            (original[:18] + b"\xb7" + original[19:], "another processor"), (original[:32] + b"\xff" * 8 + original[40:], "damaged"),
                            (original.replace(b"vote quorum service", b"some others service"), "no votequorum")):
        (tmp_path / "corosync").write_bytes(content)
        (tmp_path / "corosync").chmod(0o755)
        done = votesim(program, "run", f"--real-core={tmp_path}", split)
        assert done.returncode == 2 and reason in done.stderr and done.stderr.count("\n") == 1


def test_a_source_tree_with_packed_relocations(program, split, tmp_path):
    (tmp_path / "exec/.libs").mkdir(parents=True)
    (tmp_path / "exec/corosync").write_text("#!/bin/sh\n")
    (tmp_path / "exec/corosync").chmod(0o755)
    fake(tmp_path / "exec/.libs", "-Wl,-z,pack-relative-relocs")
    assert results(program, f"--real-core={tmp_path}", split)[1]["core"]["version"] == "3.9.9"


@pytest.mark.parametrize("compiler, options", [("gcc", ["--coverage"]), ("clang", ["-fprofile-instr-generate", "-fcoverage-mapping"])])
@pytest.mark.parametrize("command", [["run"], ["run", "-j2", "--seeds=1..3"], ["swarm", "--runs=3"], ["explore", "--depth=1"]], ids=" ".join)
def test_coverage_counts_the_lines_of_an_instrumented_build(program, tmp_path, compiler, options, command):
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 2}\nsteps: [start: all, crash: 2, start: 2]\n")
    (tmp_path / "totemsrp.c").write_text("int unreachable(int n) { return n + 1; }\n")
    source = shutil.copy(FAKE, tmp_path / "votequorum.c")
    build = fake(tmp_path, tmp_path / "totemsrp.c", *options, compiler=compiler, source=source)
    votesim(program, *command, f"--real-core={build}", "--coverage", "out", "s.yaml", cwd=tmp_path)
    assert re.findall(r"^SF:.*?(\w+\.c)$", (tmp_path / "out/lcov.info").read_text(), re.M) == ["votequorum.c"]
    counts = {int(line): int(count) for line, count in re.findall(r"^DA:(\d+),(\d+)", (tmp_path / "out/lcov.info").read_text(), re.M)}
    lines = [line.strip() for line in source.read_text().splitlines()]
    starts = counts[1 + lines.index("daemon_table = table;")]
    # The fake fails each run, and a run that fails under a seed is repeated without it.
    assert starts == 3 * (3 * 2 if "-j2" in command else 1) if command[0] == "run" else starts >= 2
    assert counts[1 + lines.index("abort();")] == 0


# ---- libvotesim and pytest ----

C_TEST = r"""
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>
#include <votesim.h>

static int open_cluster(void **sim)
{
    *sim = votesim_open("{cluster: {nodes: 2}, steps: [start: 1]}");
    return !*sim;
}

static void joins(void **sim)
{
    assert_int_equal(votesim_step(*sim, "start: 2"), VOTESIM_OK);
    assert_int_equal(votesim_quorate(*sim, 1), 1);
    assert_int_equal(votesim_close(*sim), VOTESIM_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(joins)};

    return cmocka_run_group_tests(tests, open_cluster, NULL);
}
"""


def test_a_cmocka_test_runs_on_it_unchanged(program, tmp_path):
    """cmocka replaces the signal handlers after the cluster has been opened."""
    subprocess.run(["gcc", "-xc", "-", f"-I{ROOT}/build/include", f"-L{ROOT}/build/lib", f"-Wl,-rpath,{ROOT}/build/lib", "-lvotesim", "-lcmocka",
                    "-o", tmp_path / "test"], input=C_TEST, text=True, check=True)
    (tmp_path / "lonely").mkdir()
    crashing = fake(tmp_path, "-DFAULT=*(volatile int *)8 = 1")
    for core, status, text in (("0", 0, ""), ("1", 0, ""), (COROSYNC, 0, ""), (crashing, 1, "it aborted: SIGSEGV at corosync+"),
                               (f"{tmp_path}/lonely", 1, "VOTESIM_REAL_CORE: ")):
        done = subprocess.run([tmp_path / "test"], env=os.environ | {"VOTESIM_REAL_CORE": core}, capture_output=True, text=True, check=False)
        assert done.returncode == status and text in done.stderr, core


PYTHON_TESTS = """
def test_split(votesim_cluster):
    cluster = votesim_cluster(4)
    cluster.start("all")
    cluster.partition([[1, 2], [3, 4]])
    assert not cluster.quorate(1)

def test_documented(votesim_cluster):
    votesim_cluster(2, profile="documented").start("all")
"""


def test_pytest_runs_on_it_unchanged(program, executable, split, tmp_path):
    def run(*options):
        return subprocess.run([sys.executable, "-m", "pytest", "-p", "votesim.pytest_plugin", *options, "chosen"], cwd=tmp_path, capture_output=True, text=True,
                              env=os.environ | {"PYTHONPATH": f"{ROOT}/harness"}, check=False)

    changed = faulty_build(program, executable, tmp_path, split, "get_total_votes", only_differs)
    (tmp_path / "chosen").mkdir()
    (tmp_path / "chosen/test_it.py").write_text(PYTHON_TESTS)
    (tmp_path / "chosen/test_split.yaml").write_text(SPLIT)
    (tmp_path / "test_other.py").write_text("def test_other(): assert False")
    assert "2 passed, 1 skipped" in run("--votesim-real-core").stdout
    output = run(f"--votesim-real-core={changed}").stdout
    assert "2 failed, 1 skipped" in output and len(re.findall(f"reproduce .*--real-core={changed}", output)) >= 2
    for options in (["--votesim-real-core=chosen"], ["--votesim-real", "--votesim-real-core"]):
        assert run(*options).returncode == pytest.ExitCode.USAGE_ERROR


def test_a_session_refuses_a_step_that_needs_the_built_in_core(program):
    with Cluster(2, real_core=True) as cluster:
        cluster.start("all")
        with pytest.raises(InputError, match="not with the real core: 'inject'"):
            cluster.step({"inject": {"node": 1, "kind": "nodeinfo", "about": 2, "votes": 7}})
        cluster.crash(2)
        assert not cluster.quorate(1) and "inject" not in cluster.scenario
