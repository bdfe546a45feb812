"""In probe's scenarios, each run starts with the same files, each node has its own, and logs still reach the user."""

import itertools
import json
import os
import shutil
import subprocess
import tempfile

import pytest

from harness.support import votesim

from .client_programs import build_client
from .imitated_hosts import container
from .machine_runs import command, compile_c, python, write_scenario

pytestmark = pytest.mark.needs("namespaces", "root")

# A mount below the working directory rules an overlay out.
VOLUME = ["unshare", "-m", "sh", "-ec", 'mount --make-rprivate /; mount -t tmpfs volume volume; exec "$@"', "sh"]
LAYERED, UNDONE = ["plain", "plain+preload", "rootless-one-id"], ["docker", "docker+preload", "volume"]
AS_PROBE = {"tags": ["probe"], "programs": {"idle": {"node": 1, "boot": True, "run": "sleep 9999", "client_rules": True}}}


@pytest.fixture(name="directory")
def oddly_named_directory(tmp_path):
    (tmp_path / "a b,c:d/volume").mkdir(parents=True)
    return tmp_path / "a b,c:d"


def run_thrice(program, directory, host, steps, *options):
    write_scenario(directory, steps, {"nodes": 2}, **AS_PROBE)
    wrapper = VOLUME if host == "volume" else container(host)
    return votesim([*wrapper, program], "run", "-q", "--programs", "--seeds", "1..3", *options, "s.yaml", cwd=directory)


def run_commands(program, directory, host, lines):
    runs = [{"scenario": f"run-{index}", "cluster": {"nodes": 1}, **AS_PROBE, "steps": [{"start": "all"}, command(line)]} for index, line in enumerate(lines)]
    (directory / "s.yaml").write_text("\n---\n".join(map(json.dumps, runs)))
    return votesim([*(VOLUME if host == "volume" else container(host)), program], "run", "-q", "--programs", "s.yaml", cwd=directory)


def snapshot(directory):
    return {str(path.relative_to(directory)): (path.lstat().st_mode, path.is_file() and (path.read_text(), path.stat().st_mtime_ns))
            for path in directory.rglob("*") if path.name != "s.yaml"}


@pytest.mark.parametrize("host", LAYERED + UNDONE)
def test_no_run_changes_the_files_of_the_user_or_of_the_next_run(program, directory, host):
    (directory / "data").mkdir()
    for name in "state", "wal", "notes", "replaced", "data/removed":
        (directory / name).write_text("mine\n")
    (directory / "link").symlink_to("state")
    before = snapshot(directory)
    script = """set -e
        for name in link wal replaced data/removed; do read line < $name; [ $line = mine ]; done
        [ $(wc -l < wal) = 1 ]; [ ! -e marker ]
        echo other > link; echo more >> wal; echo other > notes; echo here > marker; echo $$ > app.pid
        echo other > new; mv new replaced; rm -r data link; mkdir made; mkfifo made/fifo
        set -C; echo $$ > /run/app.pid"""
    done = run_thrice(program, directory, host, [command(script)], "-j3")
    assert done.returncode == 0, done.stderr
    assert snapshot(directory) == before
    assert f"were discarded: {directory}/marker, {directory}/notes, {directory}/replaced and 2 more" in done.stderr


@pytest.mark.parametrize("host", LAYERED + UNDONE)
def test_logs_and_outputs_reach_the_user(program, directory, host):
    (directory / "app.log").write_text("earlier\n")
    script = "test -e app.log; echo {0} >> app.log; mkdir -p out; echo {0} >> out/events; echo done > out/result"
    done = run_thrice(program, directory, host, [command(script.format(1)), command(script.format(2), 2), {"crash": 1}], "-j1")
    assert done.returncode == 0 and "discarded" not in done.stderr, done.stderr
    assert [(directory / name).read_text() for name in ("app.log", "out/events", "out/result")] == ["earlier\n" + "1\n2\n" * 3, "1\n2\n" * 3, "done\n"]


MODES = {"a": "O_WRONLY | O_APPEND", "a+": "O_RDWR | O_APPEND", "w": "O_WRONLY | O_TRUNC", "w+": "O_RDWR | O_TRUNC", "r+": "O_RDWR"}
OPERATIONS = {
    "nothing": "pass",
    "read": "lseek(fd, 0, 0); read(dup(fd), 1)",
    "pread": "pread(fd, 1, 0)",
    "map": "mmap.mmap(fd, 1, prot=mmap.PROT_READ)",
    "reopen": "close(open(path, O_RDONLY))",
    "symlink": "symlink(getcwd() + '/' + path, 'alias'); close(open('alias', O_RDONLY)); unlink('alias')",
    "link": "link(path, path + '.1')",
    "rename": "rename(path, path + '.1'); rename(path + '.1', path + '.2')",
    "unlink": "unlink(path)",
    "truncate": "truncate(path, 2)",
    "ftruncate": "ftruncate(fd, 2)",
    "trim": "ftruncate(fd, fstat(fd).st_size - 1)",
}


@pytest.mark.parametrize("host", LAYERED + UNDONE)
def test_only_a_file_that_all_runs_only_append_to_is_merged(program, directory, host):
    """Three runs write a line to each file, and the second also applies the operation."""
    cases = {name.format(f"{mode}-{operation}-{len(old)}-{index}"): (mode, operation, old)
             for (index, name), mode, operation, old in itertools.product(enumerate(["{}.log", "logs/{}", "{}"]), MODES, OPERATIONS, ["", "old\n"])
             if "+" in mode or operation not in ("read", "pread", "map")}
    (directory / "logs").mkdir()
    script = "import mmap, sys\nfrom os import *\n"
    for path, (mode, operation, old) in cases.items():
        if old:
            (directory / path).write_text(old)
        script += f"path = {path!r}; fd = open(path, O_CREAT | {MODES[mode]}); write(fd, b'new\\n')\n"
        script += f"if sys.argv[1] == '1': {OPERATIONS[operation]}\nclose(fd)\n"
    (directory / "use.py").write_text(script)
    done = run_commands(program, directory, host, [f"/usr/bin/python3 -IS use.py {run}" for run in range(3)])
    assert done.returncode == 0, done.stderr
    for path, (mode, operation, old) in cases.items():
        text = (directory / path).read_text() if (directory / path).exists() else ""
        if operation == "nothing" and mode == "a":
            assert text == old + "new\n" * 3, path
        elif operation == "nothing" and mode == "a+" and "log" in path and "preload" not in host:
            assert text == old + "new\n" * (3 if old else 1), path
        else:
            assert text == old or (not old and "w" in mode and text == "new\n"), path
    assert not [path for path in directory.rglob("*.[12]") if "old" in path.read_text()]


@pytest.mark.parametrize("host", ["plain", "docker"])
def test_a_run_that_only_reads_a_file_makes_it_state(program, directory, host):
    (directory / "commit.log").write_text("old\n")
    done = run_commands(program, directory, host, ["echo new >> commit.log; echo done > new; mv new result", "cat commit.log"])
    assert f"were discarded: {directory}/commit.log\n" in done.stderr
    assert [(directory / name).read_text() for name in ("commit.log", "result")] == ["old\n", "done\n"]


@pytest.mark.parametrize("host, line, options, notices", [
    ("plain", "./counted", [], 1), ("docker+preload", "./counted", [], 1), ("plain", "true", [], 0),
    ("plain", "GCOV_PREFIX=/ ./counted", [], 0), ("plain", "./counted", ["--coverage", "report"], 0),
])
def test_discarded_counters_are_mentioned_once(program, directory, host, line, options, notices):
    compile_c(directory, "counted", "int main(void) { return 0; }", "--coverage")
    done = run_thrice(program, directory, host, [command(line)], *options)
    assert done.returncode == 0 and done.stderr.count("use --coverage, or set GCOV_PREFIX=/") == notices, done.stderr
    assert any(directory.glob("*.gcda")) == ("GCOV_PREFIX" in line)


@pytest.mark.parametrize("host", ["plain", "plain+preload", "docker"])
def test_gcov_adds_up_all_nodes_and_runs(program, directory, host):
    compile_c(directory, "counted", "int main(void) { return 0; }", "--coverage")
    done = run_thrice(program, directory, host, [command("GCOV_PREFIX=cov ./counted", node) for node in (1, 2)])
    assert done.returncode == 0, done.stderr
    assert "runs=6" in subprocess.check_output(["gcov-dump", *(directory / "cov").rglob("*.gcda")], text=True)


@pytest.mark.parametrize("host", LAYERED + UNDONE)
def test_two_nodes_have_their_own_file_or_the_error_names_it(program, directory, host):
    done = run_thrice(program, directory, host, [command("[ ! -e app.pid ] && echo $$ > app.pid", node) for node in (1, 2)])
    assert done.returncode == (0 if host in LAYERED else 2) and not (directory / "app.pid").exists(), done.stderr
    assert (f"{directory}/app.pid is used on two nodes" in " ".join(done.stderr.split())) == (host in UNDONE)


@pytest.mark.parametrize("steps, words", [
    ([python("import _socket; _socket.socket(1).bind('\\0app')", node) for node in (1, 2)], "@app is used on two nodes"),
    ([command("mv volume moved")], "/volume could not be restored"),
    ([command(": > large")], "/large could not be restored"),
])
def test_without_namespaces_what_cannot_be_undone_is_not_done(program, directory, steps, words):
    with open(directory / "large", "wb") as file:
        file.truncate(65 << 20)
    done = run_thrice(program, directory, "docker", steps)
    assert done.returncode == 2 and words in " ".join(done.stderr.split()), done.stderr
    assert (directory / "volume").is_dir() and (directory / "large").stat().st_size == 65 << 20


@pytest.mark.parametrize("host", ["plain", "docker"])
def test_after_a_crash_run_is_empty_and_a_pid_file_is_stale(program, directory, host):
    steps = [command("echo $$ > app.pid; : > /run/app.lock"), {"crash": 1}, {"start": 1},
             command("[ ! -e /run/app.lock ] && read pid < app.pid && ! kill -0 $pid")]
    done = run_thrice(program, directory, host, steps)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("host", ["plain", "docker"])
def test_share_and_other_scenarios_still_write_through(program, directory, host):
    steps = [command("cat volume/state; echo x >> volume/state", node) for node in (1, 2)]
    assert run_thrice(program, directory, host, steps, "--share", "volume").returncode == 0
    write_scenario(directory, steps, {"nodes": 2}, programs=AS_PROBE["programs"])
    assert votesim([*container(host), program], "run", "--programs", "s.yaml", cwd=directory).returncode == 0
    assert (directory / "volume/state").read_text() == "x\n" * 8


def test_keep_saves_the_state_of_each_node(program, directory):
    write_scenario(directory, [command(f"cat state; echo of {node} > state", node) for node in (1, 2)], {"nodes": 2}, **AS_PROBE)
    assert votesim(program, "run", "--programs", "--keep", "kept", "s.yaml", cwd=directory).returncode == 0
    assert [path.read_text() for path in sorted(directory.rglob("state"))] == ["of 1\n", "of 2\n"]


def test_without_namespaces_a_killed_run_is_undone_too(program, directory):
    (directory / "state").write_text("mine")
    write_scenario(directory, [command("echo other > state"), {"wait": "10m"}], **AS_PROBE)
    script = """"$0" run --programs --speed 1 s.yaml & until grep -q other state; do sleep 0.02; done
        kill -9 $!; while pgrep -r RSD votesim; do sleep 0.02; done"""
    votesim([*container("docker"), "sh", "-c", script, program], cwd=directory, timeout=60)
    assert (directory / "state").read_text() == "mine"


def test_probe_starts_a_program_from_elsewhere_in_the_working_directory(user, tmp_path):
    directory, call = user
    with tempfile.TemporaryDirectory(dir="/dev/shm") as elsewhere:
        os.chmod(elsewhere, 0o755)
        client = shutil.copy(tmp_path / build_client(tmp_path, "exits"), elsewhere)
        done = call("probe", "--only", "flapping", "--", "sh", "-Cec", 'echo $$ > app.pid; pwd >> app.log; exec "$0"', client)
    assert done.returncode == 0, done.stderr
    assert sorted(os.listdir(directory)) == ["app.log", "votesim"]
    with open(f"{directory}/app.log") as log:
        assert set(log) == {f"{directory}\n"}


def test_a_file_that_a_program_cannot_see_does_not_count_as_new(program, directory):
    (directory / "closed").mkdir(0o700)
    (directory / "closed/state").write_text("mine")
    done = run_thrice(program, directory, "docker", [python("import os; os.setuid(1); os.open('closed/state', os.O_RDWR)", exit=1)])
    assert done.returncode == 0 and (directory / "closed/state").read_text() == "mine", done.stderr
