"""Disks of virtual nodes: what a power loss discards, and slow, full and failing disks."""

import os
import pathlib
import shutil

import pytest

from harness.support import ROOT, missing, votesim

from .machine_runs import command, python, run, write_scenario

pytestmark = pytest.mark.needs("namespaces, Debian's shell and tools")

DISK_USER = str(pathlib.Path(ROOT, "harness", "tests", "data", "backend", "disk_user.py"))
PRELUDE = "import os, mmap, ctypes, time\nos.chdir('/var/lib/t')\nopen_ = lambda name, flags=0: os.open(name, os.O_RDWR | os.O_CREAT | flags)\n"
SET_UP = command("mkdir /var/lib/t; cd /var/lib/t; printf old > f; printf other > g; sync")
SHOW = command('cd /var/lib/t; for f in *; do printf "%s=%s " $f "$(tr "\\0" 0 < $f)"; done; echo')


def power_loss(unsynced):
    return [{"crash": {"node": 1, "unsynced": unsynced}}, {"start": 1}]


CASES = {
    "overwrite": ("os.write(open_('f'), b'new')", "f=old g=other"),
    "append": ("os.write(open_('f', os.O_APPEND), b'er')", "f=old g=other"),
    "truncate": ("os.write(open_('f', os.O_TRUNC), b'n')", "f=old g=other"),
    "create": ("os.write(open_('h'), b'new')", "f=old g=other"),
    "remove": ("os.unlink('f')", "f=old g=other"),
    "fsync": ("fd = open_('h'); os.write(fd, b'new'); os.fsync(fd); os.write(fd, b'er')", "f=old g=other h=new"),
    "fsync by another descriptor": ("os.write(open_('f'), b'new'); os.fsync(os.open('f', os.O_RDONLY))", "f=new g=other"),
    "fdatasync": ("fd = open_('f', os.O_APPEND); os.write(fd, b'er'); os.fdatasync(fd)", "f=older g=other"),
    "O_SYNC": ("os.write(open_('f', os.O_SYNC), b'newer')", "f=newer g=other"),
    "O_DSYNC": ("os.write(open_('f', os.O_DSYNC), b'new')", "f=new g=other"),
    "RWF_DSYNC": ("os.pwritev(open_('f'), [b'new'], 0, os.RWF_DSYNC)", "f=new g=other"),
    "sync": ("os.write(open_('h'), b'new'); os.unlink('g'); os.sync()", "f=old h=new"),
    "syncfs": ("fd = open_('h'); os.write(fd, b'new'); ctypes.CDLL(None).syncfs(fd)", "f=old g=other h=new"),
    "sync_file_range": ("fd = open_('f'); os.write(fd, b'new'); ctypes.CDLL(None).sync_file_range(fd, 0, 0, 7)", "f=old g=other"),
    "mapping": ("mmap.mmap(open_('f'), 3)[:] = b'new'", "f=old g=other"),
    "msync": ("m = mmap.mmap(open_('f'), 3); m[:] = b'new'; m.flush(); m[:] = b'bad'", "f=new g=other"),
    "copy_file_range": ("os.copy_file_range(open_('g'), open_('f'), 5)", "f=old g=other"),
    "rename, directory not flushed": ("fd = open_('h'); os.write(fd, b'new'); os.fsync(fd); os.rename('h', 'f')", "f=old g=other h=new"),
    "rename, file not flushed": ("os.write(open_('h'), b'new'); os.rename('h', 'f'); os.fsync(os.open('.', 0))", "f= g=other"),
    "rename, both flushed": ("fd = open_('h'); os.write(fd, b'new'); os.fsync(fd); os.rename('h', 'f'); os.fsync(os.open('.', 0))", "f=new g=other"),
    "a flush commits earlier renames": ("os.rename('g', 'h'); fd = open_('f'); os.write(fd, b'newer'); os.fsync(fd)", "f=newer h=other"),
    "but not fdatasync of an overwrite": ("os.rename('g', 'h'); fd = open_('f'); os.write(fd, b'new'); os.fdatasync(fd)", "f=new g=other"),
    "a committed truncation": ("os.write(open_('f', os.O_TRUNC), b'new'); os.fsync(os.open('.', 0))", "f= g=other"),
}


@pytest.mark.parametrize("code, left", CASES.values(), ids=CASES)
def test_a_power_loss_keeps_only_what_was_flushed(program, tmp_path, code, left):
    assert run(program, tmp_path, [SET_UP, python(PRELUDE + code), *power_loss("lost"), SHOW]) == [left + " "]


def test_the_default_keeps_everything_and_a_step_overrides_the_cluster(program, tmp_path):
    steps = [SET_UP, command("echo new > /var/lib/t/f"), {"crash": 1}, {"start": 1}, SHOW]
    assert run(program, tmp_path, steps) == ["f=new g=other "]
    assert run(program, tmp_path, steps, cluster={"nodes": 1, "unsynced": "lost"}) == ["f=old g=other "]
    steps[2:4] = power_loss("kept")
    assert run(program, tmp_path, steps, cluster={"nodes": 1, "unsynced": "lost"}) == ["f=new g=other "]


def test_a_reset_is_a_power_loss_but_a_kill_is_not(program, tmp_path):
    reset = {"run": {"node": 1, "command": "echo newer > /var/lib/t/g; echo b > /proc/sysrq-trigger"}, "expect": {"exit": 137}}
    steps = [SET_UP, command("echo new > /var/lib/t/f"), {"kill": 1}, {"start": 1}, SHOW, reset, SHOW]
    assert run(program, tmp_path, steps, cluster={"nodes": 1, "unsynced": "lost"}) == ["f=new g=other ", "f=old g=other "]


def test_files_of_the_host_come_back_and_shared_directories_stay(program, tmp_path):
    show = command("cat /etc/passwd /etc/group /etc/shells /etc/profile | md5sum; stat -c %a /etc/debian_version; ls /etc | md5sum")
    change = command("rm /etc/passwd; echo > /etc/group; mv /etc/shells /etc/profile; chmod 600 /etc/debian_version; echo > shared")
    if os.geteuid() != 0:
        missing("root, which can change the host's files on a node", "")
    lines = run(program, tmp_path, [show, change, *power_loss("lost"), show])
    assert lines[:3] == lines[3:] and (tmp_path / "shared").read_text() == "\n"


def shuffled(program, tmp_path, unsynced, what, rounds):
    """For each round: the states that the tree passed through from its last sync on, and the state that was left."""
    steps = []
    for seed in range(rounds):
        steps += [command(["/usr/bin/python3", "-S", "disk_user.py", "shuffle", what, str(seed)]), *power_loss(unsynced),
                  command(["/usr/bin/python3", "-S", "disk_user.py", "show", what])]
    shutil.copy(DISK_USER, tmp_path)
    states = [line.split()[1] for line in run(program, tmp_path, steps)]
    return [(states[at:at + 61], states[at + 61]) for at in range(0, 62 * rounds, 62)]


def test_random_unsynced_changes_are_all_undone(program, tmp_path):
    for passed, left in shuffled(program, tmp_path, "lost", "data", 5):
        assert left == passed[0] != passed[-1]


def test_some_keeps_a_prefix_of_the_changes_of_names(program, tmp_path):
    rounds = shuffled(program, tmp_path, "some", "names", 5)
    assert all(left in passed for passed, left in rounds)
    assert any(left not in (passed[0], passed[-1]) for passed, left in rounds)


def test_some_keeps_a_prefix_of_a_log_and_any_pages_of_a_table(program, tmp_path):
    write = python(PRELUDE + "table, log = open_('table'), open_('log'); os.write(table, b'o' * 16384); os.sync()\n"
                   "os.pwrite(table, b'n' * 16384, 0)\nfor i in range(9): os.write(log, b'%d' % i * 3000)")
    check = python(PRELUDE + "log, table = open('log', 'rb').read(), open('table').read()\n"
                   "assert b''.join(b'%d' % i * 3000 for i in range(9)).startswith(log)\n"
                   "assert table == ''.join(page * 4096 for page in table[::4096])\nprint(len(log), table[::4096])")
    results = [line.split() for line in run(program, tmp_path, [SET_UP, write, *power_loss("some"), check], "--seeds", "1..8")]
    assert len({size for size, _ in results}) > 3 and any("on" in pages for _, pages in results)


def test_a_power_loss_in_a_loop_that_never_blocks(program, tmp_path):
    loop = python(PRELUDE + "while True: os.rename('f', 'h'); os.rename('h', 'f')")["run"]["command"]
    steps = [SET_UP, {"run": "loop"}, {"wait": "5ms"}, *power_loss("lost"), SHOW]
    assert run(program, tmp_path, steps, programs={"loop": {"node": 1, "run": loop}}, tags=["program-killed"]) == ["f=old g=other "]


def test_a_slow_flush_takes_time_and_a_power_loss_can_interrupt_it(program, tmp_path):
    timed = python(PRELUDE + "start = time.time(); os.fsync(open_('f')); os.fsync(open_('/tmp/off-disk')); print(round(time.time() - start))")
    steps = [SET_UP, {"disk": {"node": 1, "slow": "5s"}}, timed, {"run": "writer"}, {"wait": "4s", "expect": {"exit": {"writer": "running"}}},
             *power_loss("lost"), SHOW, timed, {"heal": "all"}, timed]
    programs = {"writer": {"node": 1, "run": "echo new > /var/lib/t/f; sync /var/lib/t/f"}}
    assert run(program, tmp_path, steps, programs=programs) == ["5", "f=old g=other ", "5", "0"]


ATTEMPTS = PRELUDE + """
import errno
def attempt(call):
    try:
        call()
        return 'ok'
    except OSError as error:
        return errno.errorcode[error.errno]
print(*map(attempt, [lambda: os.write(open_('f'), b'new'), lambda: os.write(open_('g', os.O_APPEND), b'!'), lambda: os.fsync(open_('f')),
                     lambda: os.mkdir('d') or os.rmdir('d'), lambda: os.write(open_('/tmp/off-disk', os.O_SYNC), b'!')]), os.statvfs('.').f_bavail > 0)
"""


@pytest.mark.parametrize("fault, results", [
    ({"full": True}, "ok ENOSPC ok ENOSPC ok False"), ({"error": "EIO"}, "ok ok EIO ok ok True"), ({"error": "EROFS"}, "EROFS EROFS EROFS EROFS ok True")])
def test_a_faulty_disk_fails_calls_until_heal(program, tmp_path, fault, results):
    steps = [SET_UP, {"disk": {"node": 1, **fault}}, python(ATTEMPTS), {"heal": "all"}, python(ATTEMPTS)]
    assert run(program, tmp_path, steps) == [results, "ok ok ok ok ok True"]


def test_a_retried_fsync_does_not_write_what_the_failed_one_had(program, tmp_path):
    steps = [SET_UP, {"disk": {"node": 1, "error": "EIO"}}, command("cd /var/lib/t; printf newer 1<> f; ! sync f 2> /dev/null"),
             {"disk": {"node": 1, "error": "none"}}, command("sync /var/lib/t/f"), SHOW, *power_loss("lost"), SHOW]
    assert run(program, tmp_path, steps) == ["f=newer g=other ", "f=old00 g=other "]


def test_a_failure_names_what_was_discarded(program, tmp_path):
    write_scenario(tmp_path, [SET_UP, command("cd /var/lib/t; echo new >> f; mv g h"), *power_loss("lost"), command("test -e /var/lib/t/h")])
    done = votesim(program, "run", "--programs", "-v", "s.yaml", cwd=tmp_path)
    assert done.returncode == 1 and "discards data of /var/lib/t/f; the rename to /var/lib/t/h" in " ".join(done.stdout.split())


def test_disk_faults_are_refused_where_they_cannot_work(program, tmp_path):
    write_scenario(tmp_path, [SET_UP, *power_loss("lost")])
    done = votesim(program, "run", "--programs", "--time", "running", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and "a disk fault requires system call interception" in done.stdout + done.stderr


@pytest.mark.parametrize("writes, unsynced, tags, warns", [
    ("echo x > data", "lost", [], True),
    ("echo x > data", "kept", [], False),
    ("echo x > data", "lost", ["shared-data"], False),
    ("echo x > acknowledged; echo x > /var/lib/data", "lost", [], False),
    ("echo x > /tmp/data", "lost", [], False),
])
def test_data_in_a_shared_directory_is_a_warning(program, tmp_path, writes, unsynced, tags, warns):
    write_scenario(tmp_path, [command(writes), *power_loss(unsynced)], tags=tags)
    done = votesim(program, "run", "--programs", "--strict", "s.yaml", cwd=tmp_path)
    assert (done.returncode, "[shared-data]" in done.stderr) == (int(warns), warns), done.stderr
