"""Each run starts with the same files, and each node has its own. test_users_files.py tries every command."""

import os
import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest

from harness.support import votesim

from .client_programs import build_client
from .imitated_hosts import on_host
from .machine_runs import command, compile_c, python, write_scenario

pytestmark = pytest.mark.needs("namespaces", "root")

LAYERED, UNDONE = ["plain", "plain+preload", "rootless-one-id"], ["docker", "docker+preload", "volume"]


@pytest.fixture(name="directory")
def oddly_named_directory(tmp_path):
    (tmp_path / "a b,c:d/volume").mkdir(parents=True)
    return tmp_path / "a b,c:d"


def run_thrice(program, directory, host, steps, *options, cluster=None, **keys):
    write_scenario(directory, steps, {"nodes": 2, **(cluster or {})}, **keys)
    return votesim([*on_host(host), program], "run", "-q", "--programs", "--seeds", "1..3", *options, "s.yaml", cwd=directory)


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


@pytest.mark.parametrize("host", LAYERED + UNDONE)
def test_only_the_files_of_probes_log_get_the_lines(program, directory, host):
    for name in "app.log", "other.log":
        (directory / name).write_text("earlier\n")
    script = "mkdir -p logs; for name in app.log other.log logs/new unnamed; do echo started >> $name; done; exec " + build_client(directory, "exits")
    done = votesim([*on_host(host), program], "probe", "--only", "flapping", "--log", "app.log", "--log", "logs/new", "--", "sh", "-c", script, cwd=directory)
    assert done.returncode == 0, done.stderr
    lines = (directory / "logs/new").read_text()
    assert set(lines.split()) == {"started"} and (directory / "app.log").read_text() == "earlier\n" + lines
    assert (directory / "other.log").read_text() == "earlier\n" and not (directory / "unnamed").exists()


@pytest.mark.parametrize("host", ["plain", "docker"])
def test_the_log_of_a_scenario_stays_on_its_node(program, directory, host):
    """Nodes without an overlay may share a log, even if they test it."""
    programs = {"app": {"node": "all", "boot": True, "log": "app.log", "run": "test -e app.log; echo started >> app.log; exec sleep 9999"}}
    done = run_thrice(program, directory, host, [{"crash": 1}, {"start": 1, "expect": {"output": {"app@1": ["started"]}}}], programs=programs)
    assert done.returncode == 0 and not (directory / "app.log").exists(), done.stderr


@pytest.mark.parametrize("host", ["plain", "docker"])
@pytest.mark.parametrize("name", [".coverage", ".coverage.node1.7.x", "covcounters.1.2", "jacoco.exec", "default.profraw"])
def test_coverage_data_arrives(program, directory, host, name):
    done = run_thrice(program, directory, host, [command(f"mkdir -p cov; echo x >> cov/{name}", node) for node in (1, 2)], "-j1")
    assert done.returncode == 0 and (directory / "cov" / name).read_text() == "x\n" * 6, done.stderr


@pytest.mark.parametrize("host", ["plain", "plain+preload", "docker"])
def test_a_program_removes_the_coverage_data_of_its_own_run(program, directory, host):
    done = run_thrice(program, directory, host, [command("echo x > .coverage-journal; echo y > .coverage-journal; rm .coverage-journal")])
    assert done.returncode == 0 and not (directory / ".coverage-journal").exists(), done.stderr


RENAMES = ("import os; before = sorted(os.walk('data')); os.rename('data', 'other/old'); assert not os.path.exists('data'); "
           "os.rename('other/old/', 'data'); assert [sorted(files) for _, _, files in sorted(os.walk('data'))] == [sorted(files) for _, _, files in before]; "
           "assert open('data/deep/er/file').read() == 'mine' and os.stat('data/deep').st_mode & 0o777 == 0o750; os.rename('other', 'data/other')")


def fill_data(directory):
    (directory / "other").mkdir()
    (directory / "data/deep/er").mkdir(parents=True)
    (directory / "data/deep").chmod(0o750)
    (directory / "data/deep/er/file").write_text("mine")
    for number in range(100):
        (directory / f"data/{'x' * 2 * number}{number}").touch()


@pytest.mark.parametrize("host", ["plain", "plain+preload", "podman"])
def test_a_program_renames_a_directory_of_the_project(program, directory, host):
    fill_data(directory)
    done = run_thrice(program, directory, host, [python(RENAMES)])
    assert done.returncode == 0 and (directory / "data/deep/er/file").exists() and (directory / "other").exists(), done.stderr


@pytest.mark.parametrize("flush, name", [("", "data"), ("; os.sync()", "moved")])
def test_a_power_loss_keeps_a_renamed_directory_whole(program, directory, flush, name):
    fill_data(directory)
    steps = [python(f"import os; os.rename('data', 'moved'){flush}"), {"crash": 1}, {"start": 1},
             command(f"grep -q mine {name}/deep/er/file && [ $(ls {name} | wc -l) = 101 ]")]
    done = run_thrice(program, directory, "plain", steps)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("host, line, options", [
    ("plain", "./counted", []), ("docker+preload", "./counted", []),
    ("plain", "GCOV_PREFIX=/ ./counted", []), ("plain", "./counted", ["--coverage", "report"]),
])
def test_counters_are_discarded_silently_unless_the_user_wants_them(program, directory, host, line, options):
    compile_c(directory, "counted", "int main(void) { return 0; }", "--coverage")
    done = run_thrice(program, directory, host, [command(line)], *options)
    assert done.returncode == 0 and "counters" not in done.stderr, done.stderr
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
    steps = [command("echo $$ > app.pid; : > /run/app.lock"), {"crash": {"node": 1, "unsynced": "kept"}}, {"start": 1},
             command("[ ! -e /run/app.lock ] && read pid < app.pid && ! kill -0 $pid")]
    done = run_thrice(program, directory, host, steps)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("host", ["plain", "docker"])
def test_share_writes_through(program, directory, host):
    steps = [command("cat volume/state; echo x >> volume/state", node) for node in (1, 2)]
    assert run_thrice(program, directory, host, steps, "--share", "volume").returncode == 0
    assert (directory / "volume/state").read_text() == "x\n" * 6


def test_keep_saves_the_state_of_each_node(program, directory):
    write_scenario(directory, [command(f"cat state; echo of {node} > state", node) for node in (1, 2)], {"nodes": 2})
    assert votesim(program, "run", "--programs", "--keep", "kept", "s.yaml", cwd=directory).returncode == 0
    assert [path.read_text() for path in sorted(directory.rglob("state"))] == ["of 1\n", "of 2\n"]


@pytest.mark.parametrize("host", ["docker", "volume"])
def test_a_killed_run_is_undone_too(program, directory, host):
    """The pipe ends when the last process of the run has exited."""
    (directory / "state").write_text("mine")
    write_scenario(directory, [command("echo other > state"), {"wait": "10m"}])
    script = """{ "$0" run --programs --speed 1 s.yaml & until grep -q other state; do sleep 0.02; done; kill -9 $!; } 2>&1 | cat"""
    votesim([*on_host(host), "sh", "-c", script, program], cwd=directory, timeout=60)
    assert (directory / "state").read_text() == "mine"


@pytest.mark.parametrize("host", ["docker", "ubuntu", "volume"])
def test_commands_side_by_side_do_not_undo_each_other(user, host):
    """Each run also checks that it has got the user's file."""
    folder = Path(user[0])
    (folder / "volume").mkdir()
    (folder / "state").write_text("mine\n")
    subprocess.run(["chmod", "-R", "a+rwX", folder], check=True)
    write_scenario(folder, [command("read line < state; echo other > state; [ $line = mine ]"), {"wait": "1s"}])
    runs = [subprocess.Popen([*on_host(host), "./votesim", "run", "-q", "--programs", "--speed", "50", "--seeds", "1..4", "s.yaml"], cwd=folder)
            for _ in range(3)]
    assert [run.wait() for run in runs] == [0] * 3
    assert (folder / "state").read_text() == "mine\n"


@pytest.mark.parametrize("flush, cluster, content", [("true", {}, ""), ("sync state", {}, "new"), ("sleep 41", {}, "new"),
                                                     ("true", {"unsynced": "kept"}, "new"), ("sleep 41", {"writeback": "never"}, "")])
@pytest.mark.parametrize("place", [".", "/var/lib"])
def test_a_power_loss_discards_what_is_neither_flushed_nor_old(program, directory, place, flush, cluster, content):
    steps = [command(f"cd {place}; : > state; sync; echo new >> state; {flush}"), {"crash": 1}, {"start": 1},
             command(f'[ "$(cat {place}/state)" = "{content}" ]')]
    done = run_thrice(program, directory, "plain", steps, cluster=cluster)
    assert done.returncode == 0, done.stderr


def test_a_power_loss_brings_the_users_files_back_to_the_node(program, directory):
    (directory / "data").mkdir()
    for name in "changed", "renamed", "data/removed":
        (directory / name).write_text("mine\n")
    steps = [command("echo other 1<> changed; mv renamed moved; rm -r data"), {"crash": 1}, {"start": 1},
             command('[ "$(echo $(cat changed renamed data/removed))" = "mine mine mine" ] && [ ! -e moved ]')]
    done = run_thrice(program, directory, "plain", steps)
    assert done.returncode == 0, done.stderr


def test_a_wiped_disk_includes_the_working_directory(program, directory):
    steps = [command("echo new > state; sync"), {"crash": {"node": 1, "wipe": True}}, {"start": 1}, command("[ ! -e state ]")]
    done = run_thrice(program, directory, "plain", steps)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("host", ["plain+preload", "docker", "volume"])
@pytest.mark.parametrize("name, read, cluster, fails", [("state", "state", {}, True), ("state", "state", {"unsynced": "kept"}, False),
                                                        ("state", "s.yaml", {}, False), ("app.pid", "app.pid", {}, False),
                                                        ("/run/state", "/run/state", {}, False)])
def test_a_run_that_depends_on_data_which_the_host_cannot_discard_does_not_pass(program, directory, host, name, read, cluster, fails):
    steps = [command(f"echo new > {name}"), {"crash": 1}, {"start": 1}, command(f"cat {read}; true")]
    done = run_thrice(program, directory, host, steps, "--strict", cluster=cluster)
    assert (done.returncode, "has read 'state' after a power loss" in " ".join(done.stderr.split())) == (int(fails), fails), done.stderr


def test_probe_starts_a_program_from_elsewhere_in_the_working_directory(user, tmp_path):
    directory, call = user
    with tempfile.TemporaryDirectory(dir="/dev/shm") as elsewhere:
        os.chmod(elsewhere, 0o755)
        client = shutil.copy(tmp_path / build_client(tmp_path, "exits"), elsewhere)
        done = call("probe", "--only", "flapping", "--log", "app.log", "--", "sh", "-Cec", 'echo $$ > app.pid; pwd >> app.log; exec "$0"', client)
    assert done.returncode == 0, done.stderr
    assert sorted(os.listdir(directory)) == ["app.log", "votesim"]
    with open(f"{directory}/app.log") as log:
        assert set(log) == {f"{directory}\n"}


def test_a_file_that_a_program_cannot_see_does_not_count_as_new(program, directory):
    (directory / "closed").mkdir(0o700)
    (directory / "closed/state").write_text("mine")
    done = run_thrice(program, directory, "docker", [python("import os; os.setuid(1); os.open('closed/state', os.O_RDWR)", exit=1)])
    assert done.returncode == 0 and (directory / "closed/state").read_text() == "mine", done.stderr
