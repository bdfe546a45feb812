"""The steps of reports/ci/github-corosync.yml after its builds, on builds that are made from the installed executable."""

import os
import re
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from harness.mutation.faulty_builds import Executable, broken, libraries, real_core
from harness.mutation.faulty_builds.harmless import HARMLESS
from harness.support import ROOT, votesim
from harness.tests.search.test_real_search import STRICT_BUILD
from harness.tests.search.test_search_evidence import script
from harness.tests.sizes import small_and_large
from harness.tools.systems import jobs

COROSYNC = "/usr/sbin/corosync"
pytestmark = pytest.mark.skipif(not os.path.exists(COROSYNC) or os.uname().machine != "x86_64", reason="corosync for x86-64 is not installed")

NAME = "github-corosync.yml"
LIBRARY = f"{ROOT}/scenarios"
# Most of the harmless builds fail one of these.
FEW = ["reload/device-checks-combined.yaml", "reload/device-comes-too-late.yaml", "reload/atb-growth.yaml",
       "errors/finalize-while-dispatching.yaml", "hazards/defect-two-reloads-abort.yaml"]
ON_DAEMONS = "scenario: s\ncluster: {nodes: 2, quorum: {auto_tie_breaker: 1}}\nsteps:\n  - start: all\n  - crash: 2\n    expect: {quorate: {1: true}}\n"
LINES_MAX = 15
# The whole job takes several CPU minutes, so it gets one build of each kind: a log line, the order of trackers, a fixed defect.
KINDS = "reworded-warning", "oldest-tracker-first", "without-abort"


def steps_after_build():
    steps = jobs.job(NAME)["steps"]
    return [step["run"] for step in steps[1 + [step.get("id") for step in steps].index("build"):] if "run" in step]


READ_INTENT, LIBRARY_STEP, SEARCH_STEP, DAEMON_STEP, WORKLOAD_STEP = steps_after_build()


@pytest.fixture(scope="module")
def executable():
    return Executable(COROSYNC)


@pytest.fixture(scope="module")
def few(tmp_path_factory):
    """A small library. The directories that the job runs on whole daemons have one run in all."""
    directory = tmp_path_factory.mktemp("few")
    for name in FEW:
        shutil.copy(f"{LIBRARY}/{name}", directory)
    for index, name in enumerate(re.findall(r"\$SCENARIOS/(\w+)", DAEMON_STEP)):
        assert os.path.isdir(f"{LIBRARY}/{name}")
        (directory / name).mkdir()
        (directory / name / "s.yaml").write_text(ON_DAEMONS + "simulated_only: to save time\n" * (index > 0))
    return directory


def unchanged(executable, path):
    shutil.copy(executable.path, path)


class Job:
    """A checkout whose last commit has this message, with both builds where `make` leaves them."""

    def __init__(self, program, directory, executable, write_parent, write_commit, message="change"):
        self.tree = directory / "corosync"
        for tree, write in ((directory / "previous", write_parent), (self.tree, write_commit)):
            (tree / "exec").mkdir(parents=True)
            write(executable, str(tree / "exec/corosync"))
        (directory / "votesim").symlink_to(program)
        self.variables = jobs.job_file(NAME)["env"] | {"PATH": f"{directory}:{os.environ['PATH']}", "GITHUB_ENV": str(directory / "env"),
                                                       "GITHUB_SHA": "3f2a9c81d0"}
        commit = 'git -c user.name=test -c user.email=test@example.org commit -q --allow-empty -m "$MESSAGE"'
        done = self.step(f"git init -q\n(MESSAGE='old\n\nVotesim-Known: no-abort' && {commit})\n{commit}\n{READ_INTENT}", MESSAGE=message)
        assert done.returncode == 0, done.stdout
        self.variables |= dict(line.split("=", 1) for line in (directory / "env").read_text().splitlines())

    def step(self, script, **variables):
        return subprocess.run(["sh", "-ec", script], cwd=self.tree, env=self.variables | {name: str(value) for name, value in variables.items()},
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)


@pytest.mark.parametrize("name, is_whole", [*(pytest.param(name, False, id=f"{name}-small") for name in HARMLESS),
                                            *(pytest.param(name, True, id=f"{name}-large", marks=pytest.mark.full("the whole job")) for name in KINDS)])
def test_what_the_parent_does_too_passes_in_a_few_lines(program, tmp_path, executable, few, name, is_whole):
    job = Job(program, tmp_path, executable, HARMLESS[name], HARMLESS[name])
    for step in (LIBRARY_STEP, SEARCH_STEP, DAEMON_STEP, WORKLOAD_STEP)[:4 if is_whole else 3]:
        done = job.step(step, SCENARIOS=LIBRARY) if is_whole else job.step(step, SCENARIOS=few, RUNS=100)
        assert done.returncode == 0 and ": no change.\n" in done.stdout and done.stdout.count("\n") <= LINES_MAX, done.stdout


def test_the_harmless_builds_fail_without_a_parent(program, tmp_path, executable, few):
    statuses = []
    for name, write in HARMLESS.items():
        write(executable, str(tmp_path / name))
        statuses.append(votesim(program, "run", f"--real-core={tmp_path / name}", few).returncode)
    assert len(statuses) == 10 and statuses.count(1) >= 6 and 2 not in statuses


@pytest.mark.parametrize("message, status", [("change", 1), ("change\n\nVotesim-Known: reference-model", 0)], ids=["silent", "intended"])
def test_a_change_of_behaviour_fails_unless_it_is_intended(program, tmp_path, executable, few, message, status):
    job = Job(program, tmp_path, executable, unchanged, HARMLESS["without-tie-breaker"], message)
    for step in (LIBRARY_STEP, DAEMON_STEP):
        done = job.step(step, SCENARIOS=few)
        assert done.returncode == status and "\nnew behaviour: " in done.stdout, done.stdout
        assert ("if it is intended: --known reference-model" in done.stdout) == bool(status)


@pytest.mark.parametrize("name", broken.BROKEN)
def test_a_build_that_does_not_work_is_never_intended(program, tmp_path, executable, few, name):
    job = Job(program, tmp_path, executable, unchanged, broken.BROKEN[name], "change\n\nVotesim-Known: reference-model")
    assert [job.step(step, SCENARIOS=few, RUNS=10).returncode for step in (LIBRARY_STEP, SEARCH_STEP)] == [1, 1]


# To save time, the job gets one run of its directories for each defect.
SHOWN_BY = {
    "tracker-context-32": "flags-contexts-are-64-bits*=4294967296]",
    "handle-context-32": "handle-contexts-are-pointers*votequorum]",
    "changes-only-is-changes": "flags-changes-only",
    "current-is-dropped": "quorum-track-flags*=0]",
    "trackstop-hides-error": "finalize-after-refusals",
    "unknown-node-is-invalid": "finalize-after-refusals",
    "nodelist-lacks-last": "flags-contexts-are-64-bits*=4294967296]",
    "joined-and-left-swapped": "quorum-who-joined-and-left",
    "one-takes-all": "flags-queued-before-trackstop",
    "nonblocking-is-always-ok": "quorum-calls-and-their-answers*=0]",
    "refusal-keeps-reference": "finalize-after-refusals",
    "master-always-wins": "every-argument-of-a-device",
    "old-value-is-empty": "busy-services*mix=3]",
    "null-callbacks-crash": "client-with-null-callbacks",
}


@pytest.mark.parametrize("name", libraries.DEFECTS)
def test_a_faulty_client_library_fails_and_its_call_is_named(program, tmp_path, executable, name):
    job = Job(program, tmp_path, executable, unchanged, libraries.DEFECTS[name].write)
    done = job.step(DAEMON_STEP.rstrip() + ' --only "$ONLY"', SCENARIOS=LIBRARY, ONLY=SHOWN_BY[name])
    assert done.returncode == 1 and re.search(rf"^new \w+: .*\b{libraries.DEFECTS[name].named}", done.stdout, re.M), done.stdout
    assert f"Libraries that differ: {libraries.FILES[libraries.DEFECTS[name].library]}.\n" in done.stdout


def test_no_known_defect_accepts_a_crash_with_null_callbacks(program, tmp_path, executable):
    tree = Job(program, tmp_path, executable, unchanged, libraries.DEFECTS["null-callbacks-crash"].write).tree
    path = f"{LIBRARY}/clients/null-callbacks.yaml"
    done = votesim(program, "run", f"--real={tree}", "--known=null-callbacks", path)  # as the nightly job of 2.0 has it
    assert done.returncode == 1 and "crashed in initialize" in done.stderr, done.stderr
    assert votesim(program, "rules", "null-callbacks").returncode == 2
    assert f"  crash in {path}\n" in votesim(program, "run", f"--real={tree}", f"--against={tree}", path).stdout
    done = votesim(program, "run", f"--real-core={COROSYNC}", f"--against={tree}", path)
    assert "libvotequorum.so.8. Only --real runs them." in done.stdout and "rebuilt" not in done.stdout


@pytest.mark.parametrize("parent, status, words", [
    pytest.param(unchanged, 1, "\nnew finding: call-result: expected cpg_local_get", marks=pytest.mark.full("time")),
    (libraries.WRONG_LOCAL_NODE.write, 0, "no change.\n1 unchanged"),
], ids=["new", "inherited"])
def test_the_workload_compares_the_other_libraries(program, tmp_path, executable, parent, status, words):
    done = Job(program, tmp_path, executable, parent, libraries.WRONG_LOCAL_NODE.write).step(WORKLOAD_STEP, DAEMON_RUNS=3)
    assert done.returncode == status and words in done.stdout, done.stdout


@pytest.mark.parametrize("commit, words", [
    (libraries.Defect("quorum", "", "void quorum_new_call(void) {}").write, "quorum_new_call(), which only the changed build has."),
    (lambda executable, path: script(Path(path), STRICT_BUILD), "udpu, unencrypted traffic"),
    (unchanged, "the changed build's client libraries"),
], ids=["new call", "no udpu", "no libraries"])
def test_one_line_says_what_was_not_compared(program, tmp_path, executable, few, commit, words):
    done = Job(program, tmp_path, executable, unchanged, commit).step(DAEMON_STEP, SCENARIOS=few)
    line, = re.findall("^Not compared: .*", done.stdout, re.M)
    assert done.returncode == 0 and words in line, done.stdout


def test_only_ids_of_the_new_commits_become_options(program, tmp_path, executable):
    job = Job(program, tmp_path, executable, unchanged, unchanged, "change\n\nVotesim-Known: I1\nVotesim-Known: I2 --list\nVotesim-Known: wfa-abort")
    assert job.variables["KNOWN"] == "--known=I1 --known=wfa-abort"


@pytest.mark.time_limit(3600)
@pytest.mark.parametrize("stride", small_and_large(100, 1))
def test_the_job_fails_each_faulty_build_that_the_library_fails(program, tmp_path, executable, stride):
    """To save time, the job gets only the first file that the build fails. A build that cannot be loaded has status 2 in both."""
    survivors = real_core.known_reasons(executable) or {}
    jumps = [jump for source in real_core.SOURCES for jump in executable.jumps(source) if jump.address not in survivors][stride // 2::stride]

    def status_of(jump):
        job = Job(program, tmp_path / hex(jump.address), executable, unchanged, lambda executable, path: executable.write_inverted(path, jump))
        alone = votesim(program, "run", "-q", "-x", f"--real-core={job.tree}", *real_core.LIBRARY, cwd=ROOT, timeout=600)
        failed = re.search(r"reproduce .* run scenarios/(\S+)", alone.stderr)
        done = job.step(LIBRARY_STEP, SCENARIOS=f"{LIBRARY}/{failed[1] if failed else ''}")
        shutil.rmtree(job.tree.parent)
        return str(jump), alone.returncode, done.returncode

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        caught = [(jump, alone, status) for jump, alone, status in pool.map(status_of, jumps) if alone]
    assert caught and (len(caught) == len(jumps) or not survivors)
    assert [jump for jump, alone, status in caught if status != alone] == []
