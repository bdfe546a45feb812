"""probe and client_rules on a host that cannot intercept system calls, such as arm64: the verdicts are those of the other engine."""

import subprocess

import pytest

from harness.support import ROOT

from . import test_client_rules as rules
from . import test_log_files as log_files
from . import test_probe_verdicts as verdicts
from .client_programs import CLIENTS, build_client
from .test_probe import ROLE, findings, probe

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

directory = verdicts.directory


@pytest.fixture(scope="session")
def preloading(program, directory):
    """The command that starts votesim."""
    subprocess.run(["gcc", f"{ROOT}/harness/tests/data/anything/refuse.c", "-o", "refuse"], cwd=directory, check=True)
    subprocess.run(["gcc", "-g", "-O1", "-D_FORTIFY_SOURCE=2", "-pthread", CLIENTS / "waits.c", "-lvotequorum", "-o", "waits"], cwd=directory, check=True)
    subprocess.run(["gcc", "-static", "-xc", "-", "-o", "static"], input=b"int pause(void); int main(void) { pause(); }", cwd=directory, check=True)
    return [str(directory / "refuse"), "filter", program]


@pytest.mark.parametrize("row", [pytest.param(row, id=row[1], marks=[pytest.mark.full("ten seconds for a loop without calls")] * (row[1] == "BUSY_WAITS"))
                                 for row in rules.DEFECTS])
def test_each_rule(preloading, tmp_path, row):
    rules.test_each_rule_tells_a_defect_from_its_fix_behind_a_shell(preloading, tmp_path, *row)


@pytest.mark.parametrize("row", [pytest.param(row, id=row[0], marks=[pytest.mark.full("more of the same")] * (row[1] == ROLE)) for row in verdicts.FAULTY])
def test_a_defect_is_found(preloading, directory, row):
    verdicts.test_a_defect_is_found(preloading, directory, *row)


@pytest.mark.parametrize("row", [pytest.param(row, id=row[0], marks=[pytest.mark.full("a probe for each")] * ("recovers" not in row[0]))
                                 for row in verdicts.SOUND])
def test_a_sound_client_passes(preloading, directory, row):
    verdicts.test_a_sound_client_passes(preloading, directory, *row)


@pytest.mark.parametrize("habit, violated, words", [
    ("sleeps", [], ""),
    ("reads", [], ""),
    ("calls-in-handler", [], ""),
    ("reads-clock", [], ""),
    ("reads-again", ["stuck"], "wait_once at waits.c"),
    ("polls-hot", ["spin"], "loops without blocking, now in poll()"),
    ("aborts", ["crash"], "main at waits.c"),
])
def test_both_engines_follow_a_detached_process(program, preloading, directory, habit, violated, words):
    for command in (program, preloading):
        done = rules.check(command, directory, f"setsid -f env -i ./waits {habit} >&- 2>&-", [{"wait": "20s"}], "-v", tags=["cannot-fail"])
        assert (done.returncode, rules.violated(done)) == (len(violated), violated), done.stderr
        assert words in done.stdout + done.stderr


def test_a_stack_overflow_in_a_thread_that_blocks_all_signals(preloading, directory):
    done = rules.check(preloading, directory, "setsid -f ./waits overflows", [], "-v")
    assert rules.violated(done) == ["crash"] and "recurse at waits.c" in done.stdout + done.stderr


@pytest.mark.parametrize("habit", ["sleeps", "polls"])
def test_a_stopped_client_misses_its_timeout(preloading, directory, habit):
    done = rules.check(preloading, directory, ["./waits", habit], [{"signal": {"app": "STOP"}}, {"wait": "3h"}, {"signal": {"app": "CONT"}}, {"wait": "9s"}],
                       tags=["cannot-fail"])  # the membership does not change
    assert (done.returncode, rules.violated(done)) == (0, []), done.stderr


@pytest.mark.parametrize("script, words", [
    ("exec ./static", "'static' is linked statically"),
    ("setsid -f ./static; exec ./variants", "'static' is linked statically"),
    ("LD_PRELOAD= ./variants; exit", "has lost LD_PRELOAD"),
    ("./waits sleeps-raw", "'waits' waits on the host's clock"),
])
def test_a_program_that_cannot_be_followed_is_refused(preloading, directory, script, words):
    done = probe(preloading, directory, ["sh", "-c", script])
    assert done.returncode == 2 and words in " ".join(done.stderr.split()), done.stderr


def test_a_role_is_read_from_syslog(preloading, tmp_path):
    for defect, expected in ("SOUND", []), ("IGNORES_LOSS", ["needs_quorum"]):
        done = probe(preloading, tmp_path, ["sh", "-c", f"{build_client(tmp_path, 'backoff', defect)} | logger"], *ROLE, "--only", "quorum-lost")
        assert (done.returncode, findings(done)[0]) == (len(expected), expected), done.stderr


def test_log_files(preloading, tmp_path):
    log_files.test_lines_keep_their_order_and_the_file_is_written(preloading, tmp_path, "still")
    log_files.test_a_log_may_be_truncated_and_rotated(preloading, tmp_path)


SENDER = """import ctypes as c, time
cpg, handle = c.CDLL("libcpg.so.4"), c.c_uint64()
cpg.cpg_initialize(c.byref(handle), None)
cpg.cpg_join(handle, b"\\1\\0\\0\\0g" + bytes(127))
time.sleep(10)
print("result", cpg.cpg_mcast_joined(handle, 2, (c.c_size_t * 2)(c.addressof(handle), 8), 1), flush=True)
time.sleep(99)
"""


@pytest.mark.parametrize("period, is_met", [("2s", False), ("20s", True)])
def test_both_engines_know_whether_a_multicast_has_met_a_fault(program, preloading, tmp_path, period, is_met):
    (tmp_path / "app.py").write_text(SENDER)
    (tmp_path / "s.yaml").write_text(
        "{scenario: s, cluster: {nodes: 1}, programs: {app: {node: 1, run: /usr/bin/python3 app.py}}, steps: [start: all, run: app, wait: 2s, "
        f"fault: {{program: app, library: cpg, error: TRY_AGAIN, for: {period}}}, wait: 30s]}}")
    for command in [program], preloading:
        output = subprocess.run([*command, "run", "-v", "--programs", "s.yaml"], cwd=tmp_path, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                text=True).stdout
        assert f"result {6 if is_met else 1}" in output, output
        assert ("from cpg_mcast_joined()" in output, "unused-fault" in output) == (is_met, not is_met), output


@pytest.mark.parametrize("sends", [False, True])
def test_an_exit_is_blamed_only_on_a_multicast_that_was_made(program, preloading, tmp_path, sends):
    (tmp_path / "app.py").write_text(SENDER.partition("time.sleep(99)" if sends else 'print("result"')[0])
    (tmp_path / "s.yaml").write_text(
        "{scenario: s, cluster: {nodes: 1}, programs: {app: {node: 1, run: /usr/bin/python3 app.py, client_rules: 5s, check_exits: true}}, "
        "steps: [start: all, run: app, wait: 2s, fault: {program: app, library: cpg, error: TRY_AGAIN, for: 20s}, wait: 30s]}")
    for command in [program], preloading:
        done = subprocess.run([*command, "run", "--programs", "s.yaml"], cwd=tmp_path, capture_output=True, text=True)
        output = done.stdout + done.stderr
        assert ("[early-exit]" in output) != sends, output
        assert ("after cpg_mcast_joined()" in output, "check_exits was never due" in output) == (sends, not sends), output
