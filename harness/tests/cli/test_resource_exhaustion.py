"""A full disk and exhausted memory are reported as such, and the results so far are still printed.

RLIMIT_FSIZE of 0 simulates a full disk for any user and file system. One test uses a really full one.
"""

import os
import resource
import signal
import subprocess

import pytest

from harness.support import votesim
from harness.tests.reports.test_page import conf

SCENARIO = """scenario: {name}
cluster: {{nodes: 3}}
steps:
  - start: all
  - trackstart: {{node: 1, client: a}}
  - crash: 2
    expect: {{quorate: {{1: {quorate}}}}}
"""
# Notifications pile up in the daemon, because the clients never dispatch.
HOARD = "scenario: hoard\ncluster: {nodes: 3}\nsteps:\n  - start: all\n" + "".join(
    f"  - trackstart: {{node: 1, client: c{client}, dispatch: manual}}\n" for client in range(1000)) + "  - crash: 2\n  - start: 2\n" * 1000


def forbid_file_growth() -> None:
    signal.signal(signal.SIGXFSZ, signal.SIG_DFL)
    resource.setrlimit(resource.RLIMIT_FSIZE, (0, resource.RLIM_INFINITY))


def limit_memory() -> None:
    resource.setrlimit(resource.RLIMIT_AS, (100 << 20, resource.RLIM_INFINITY))


@pytest.fixture
def directory(tmp_path):
    (tmp_path / "a.yaml").write_text(SCENARIO.format(name="a", quorate="true"))
    (tmp_path / "wrong.yaml").write_text(SCENARIO.format(name="wrong", quorate="false"))
    (tmp_path / "c.conf").write_text(conf(4, last_man_standing=1, auto_tie_breaker=1))
    (tmp_path / "old").write_text("good\n")
    return tmp_path


@pytest.mark.parametrize("command, options", [
    ("run a.yaml", "--junit old"),
    ("run a.yaml", "--trace old --json new --report r --coverage c"),
    ("explore --depth 3 c.conf", "--output found"),
    ("explore --format list --depth 2 c.conf", "--stats old"),
    ("explore --format list --depth 2 c.conf", "--resume old.kept"),
    ("shrink wrong.yaml", "-o old"),
    ("new --nodes 3", "--force -o old"),
], ids=str)
def test_the_result_is_still_printed(program, directory, command, options):
    before = sorted(os.listdir(directory))
    answer = votesim(program, *command.split(), cwd=directory).stdout.replace("all passed", "1 passed, but a file could not be written")
    run = votesim(program, *command.split(), *options.split(), cwd=directory, preexec_fn=forbid_file_growth)
    assert run.returncode == 2
    paths = [line.split(": ")[1].removeprefix("cannot write ") for line in run.stderr.splitlines() if "cannot write" in line]
    assert paths and len(paths) == len(set(paths)) and run.stderr.count("File too large") == len(paths)
    # the lines that name output files or coverage may differ
    assert answer.splitlines()[:2] == run.stdout.splitlines()[:2] and len(run.stdout.splitlines()) >= 0.9 * len(answer.splitlines())
    assert sorted(os.listdir(directory)) == before and (directory / "old").read_text() == "good\n"


@pytest.mark.parametrize("command", ["run a.yaml", "run -q a.yaml --trace - --junit new", "explore --depth 1 c.conf", "new --nodes 3", "--help"])
def test_unwritable_standard_output_is_reported_once(program, directory, command):
    for redirection, why in (("> /dev/full", "No space left on device"), (">&-", "Bad file descriptor")):
        shell = ["sh", "-c", f'exec "$@" {redirection}', "sh"]
        run = subprocess.run([*shell, program, *command.split()], cwd=directory, stderr=subprocess.PIPE, text=True)
        assert run.returncode == 2 and run.stderr.count("cannot write to standard output") == 1
        assert f"votesim: cannot write to standard output: {why}\n" in run.stderr
    assert not (directory / "new").exists() or (directory / "new").read_text().startswith("<?xml")


@pytest.mark.needs("root")
def test_a_full_disk_keeps_the_existing_file(program, directory):
    """Uses a one-page tmpfs in a mount namespace, which disappears with the command."""
    script = 'mount -t tmpfs -o size=4k none disk && cd disk && echo good > J && exec "$@"'
    (directory / "disk").mkdir()
    within = ["unshare", "-m", "sh", "-c", f"{script}; status=$?; cat J; ls -A; exit $status".replace("exec ", ""), "sh"]
    if subprocess.run(["unshare", "-m", "true"], capture_output=True).returncode:
        pytest.skip("mount namespaces are for root")
    run = votesim([*within, program], "run", "../a.yaml", "--junit", "J", cwd=directory)
    assert run.returncode == 2 and run.stderr == "votesim: cannot write J: No space left on device\n"
    assert run.stdout.splitlines()[1:] == ["1 run of 1 file: 1 passed, but a file could not be written; 4 callbacks checked", "good", "J"]


@pytest.mark.parametrize("jobs", ["1", "3"])
def test_a_run_that_exhausts_memory_does_not_affect_the_others(program, directory, jobs):
    (directory / "b.yaml").write_text(HOARD)
    (directory / "wrong.yaml").rename(directory / "z.yaml")
    run = votesim(program, "run", "-j", jobs, "--junit", "J", "a.yaml", "b.yaml", "z.yaml", cwd=directory, preexec_fn=limit_memory)
    assert run.returncode == 2 and "internal error" not in run.stderr
    assert "FAILED hoard" in run.stderr and "memory ran out" in run.stderr and "FAILED wrong" in run.stderr
    assert run.stdout.endswith("3 runs of 3 files: 2 failed, 1 passed; 8 callbacks checked\n")
    assert "memory ran out" in (directory / "J").read_text()


def test_runs_that_fit_in_memory_only_one_at_a_time_pass(program, directory):
    start = HOARD[:HOARD.index("  - crash")]
    (directory / "b.yaml").write_text("matrix: {ms: [1, 2, 3, 4, 5, 6, 7, 8]}\n" + start + "  - wait: ${ms}ms\n" + "  - crash: 2\n  - start: 2\n" * 25)
    run = votesim(program, "run", "-q", "-j", "3", "b.yaml", cwd=directory, preexec_fn=limit_memory)
    assert run.returncode == 0 and run.stdout.startswith("8 runs of 1 file: all passed"), run.stderr


@pytest.mark.parametrize("jobs", [pytest.param("1", marks=pytest.mark.full("the same with one thread")), "3"])
def test_a_search_that_exhausts_memory_reports_its_findings(program, directory, jobs):
    """Raises the limit step by step, until the search finds something."""
    (directory / "c.conf").write_text(conf(5, last_man_standing=1, wait_for_all=1))
    # The kernel ends a program with SIGSEGV if its own segments do not fit, and those of an instrumented build are large.
    segments = int(subprocess.check_output(["size", program], text=True).splitlines()[1].split()[3])
    for limit in range(max(12 << 20, segments + (1 << 20)), 64 << 20, 1 << 20):
        run = votesim(program, "explore", "--format", "list", "--depth", "64", "--states", "100000000", "-j", jobs, "c.conf", cwd=directory,
                      preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_AS, (limit, resource.RLIM_INFINITY)))
        assert run.returncode in (2, 127), run  # 127: not even the program was loaded
        assert not run.stdout or "then memory ran out" in run.stdout
        if "\n1. " in run.stdout:
            break
    assert run.stderr == "votesim: memory ran out; use fewer threads (-j) or set a limit (--memory MIB)\n"
    assert "\n1. " in run.stdout
