"""Disks of virtual nodes: what a power loss discards, and slow, full and failing disks."""

import os
import pathlib
import shutil

import pytest

from harness.support import ROOT, missing, votesim

from .machine_runs import command, python, run, write_scenario

pytestmark = pytest.mark.needs("namespaces, Debian's shell and tools")

DISK_USER = str(pathlib.Path(ROOT, "harness", "tests", "data", "backend", "disk_user.py"))
PRELUDE = """import os, mmap, ctypes, time
os.chdir('/var/lib/t')
open_ = lambda name, flags=0: os.open(name, os.O_RDWR | os.O_CREAT | flags)
libc = ctypes.CDLL(None)
libc.mmap.restype = libc.mremap.restype = ctypes.c_long
libc.mprotect.argtypes = libc.mremap.argtypes = libc.fallocate.argtypes = [ctypes.c_long] * 3
map_ = lambda name, size, protection: libc.mmap(None, size, protection, mmap.MAP_SHARED, open_(name), 0)
"""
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
    "mprotect": ("at = map_('f', 3, mmap.PROT_READ); libc.mprotect(at, 3, 3); ctypes.memmove(at, b'new', 3)", "f=old g=other"),
    "copy_file_range": ("os.copy_file_range(open_('g'), open_('f'), 5)", "f=old g=other"),
    "rename, directory not flushed": ("fd = open_('h'); os.write(fd, b'new'); os.fsync(fd); os.rename('h', 'f')", "f=old g=other h=new"),
    "rename, file not flushed": ("os.write(open_('h'), b'new'); os.rename('h', 'f'); os.fsync(os.open('.', 0))", "f= g=other"),
    "rename, both flushed": ("fd = open_('h'); os.write(fd, b'new'); os.fsync(fd); os.rename('h', 'f'); os.fsync(os.open('.', 0))", "f=new g=other"),
    "a flush commits earlier renames": ("os.rename('g', 'h'); fd = open_('f'); os.write(fd, b'newer'); os.fsync(fd)", "f=newer h=other"),
    "but not fdatasync of an overwrite": ("os.rename('g', 'h'); fd = open_('f'); os.write(fd, b'new'); os.fdatasync(fd)", "f=new g=other"),
    "nor of written zeros": ("fd = open_('f'); os.write(fd, bytes(5)); os.sync(); os.rename('g', 'h'); os.pwrite(fd, b'new', 0); os.fdatasync(fd)",
                             "f=new00 g=other"),
    "but of a hole": ("fd = open_('e'); os.truncate(fd, 5); os.sync(); os.rename('g', 'h'); os.write(fd, b'new'); os.fdatasync(fd)", "e=new00 f=old h=other"),
    "and of preallocated blocks": ("fd = open_('e'); os.posix_fallocate(fd, 0, 5); os.sync(); os.rename('g', 'h'); os.write(fd, b'new'); os.fdatasync(fd)",
                                   "e=new00 f=old h=other"),
    "a committed truncation": ("os.write(open_('f', os.O_TRUNC), b'new'); os.fsync(os.open('.', 0))", "f= g=other"),
}


@pytest.mark.parametrize("code, left", CASES.values(), ids=CASES)
def test_a_power_loss_keeps_only_what_was_flushed(program, tmp_path, code, left):
    assert run(program, tmp_path, [SET_UP, python(PRELUDE + code), *power_loss("lost"), SHOW], cluster={"nodes": 1, "writeback": "never"}) == [left + " "]


def test_a_store_through_a_grown_mapping_is_lost(program, tmp_path):
    store = "os.pwrite(open_('h'), b'old', 4096); os.sync(); ctypes.memmove(libc.mremap(map_('h', 1, 3), 1, 8192, 1) + 4096, b'new', 3)"
    show = command("tail -c 3 /var/lib/t/h")
    assert run(program, tmp_path, [SET_UP, python(PRELUDE + store), show, *power_loss("lost"), show]) == ["new", "old"]


def test_the_default_loses_changes_and_a_step_overrides_the_cluster(program, tmp_path):
    steps = [SET_UP, command("echo new > /var/lib/t/f"), {"crash": 1}, {"start": 1}, SHOW]
    assert run(program, tmp_path, steps) == ["f=old g=other "]
    assert run(program, tmp_path, steps, cluster={"nodes": 1, "unsynced": "kept"}) == ["f=new g=other "]
    steps[2:4] = power_loss("kept")
    assert run(program, tmp_path, steps, cluster={"nodes": 1, "unsynced": "lost"}) == ["f=new g=other "]


def test_a_reset_is_a_power_loss_but_a_kill_is_not(program, tmp_path):
    reset = {"run": {"node": 1, "command": "echo newer > /var/lib/t/g; echo b > /proc/sysrq-trigger"}, "expect": {"exit": 137, "fenced": [1]}}
    steps = [SET_UP, command("echo new > /var/lib/t/f"), {"kill": 1}, {"start": 1}, SHOW, reset, SHOW]
    assert run(program, tmp_path, steps, cluster={"nodes": 1, "unsynced": "lost"}) == ["f=new g=other ", "f=old g=other "]


def test_files_of_the_host_come_back_and_shared_directories_stay(program, tmp_path):
    show = command("cat /etc/passwd /etc/group /etc/shells /etc/profile | md5sum; stat -c %a /etc/debian_version; ls /etc | md5sum")
    change = command("rm /etc/passwd; echo > /etc/group; mv /etc/shells /etc/profile; chmod 600 /etc/debian_version; echo > shared")
    if os.geteuid() != 0:
        missing("root, which can change the host's files on a node", "")
    lines = run(program, tmp_path, [show, change, *power_loss("lost"), show], "--share", ".")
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
                   "assert b''.join(b'%d' % i * 3000 for i in range(9)).startswith(log.rstrip(bytes(1)))\n"
                   "assert table == ''.join(page * 4096 for page in table[::4096])\nprint(len(log), table[::4096], log.endswith(bytes(1)))")
    results = [line.split() for line in run(program, tmp_path, [SET_UP, write, *power_loss("some"), check], "--seeds", "1..8")]
    assert len({size for size, _, _ in results}) > 3 and any("on" in pages for _, pages, _ in results)
    assert {ends_in_zeros for _, _, ends_in_zeros in results} == {"True", "False"}


REPLACE = "os.write(open_('h'), b'new'); os.rename('h', 'f')"
COMMIT = "; os.fsync(os.open('.', 0))"
REWRITE = "fd = open_('f', os.O_TRUNC); os.write(fd, b'new')"
STAY = "; os.fork() and os._exit(0); time.sleep(99)"
WRITEBACK_CASES = {
    "a name before the commit": ("os.write(open_('h'), b'new')", 4, "f=old g=other"),
    "a name after it": ("os.write(open_('h'), b'new')", 6, "f=old g=other h="),
    "young data": ("os.write(open_('f'), b'newer'); os.write(open_('h'), b'new')", 39, "f=old g=other h="),
    "old data": ("os.write(open_('f'), b'newer'); os.write(open_('h'), b'new')", 41, "f=newer g=other h=new"),
    "data after a writeback": ("fd = open_('f'); os.write(fd, b'new'); time.sleep(50); os.write(fd, b'er')", 39, "f=new g=other"),
    "data after a flush": ("fd = open_('f'); os.write(fd, b'new'); os.fsync(fd); time.sleep(20); os.write(fd, b'er')", 30, "f=new g=other"),
    "a mapping": ("m = mmap.mmap(open_('f'), 3); m[:] = b'new'; [time.sleep(1) for _ in range(100)]; m[:] = b'bad'", 1, "f=new g=other"),
    "a replacement before the commit": (REPLACE, 4, "f=old g=other"),
    "a replacement after it": (REPLACE, 6, "f=new g=other"),
    "a replacement and a flush of the directory": (REPLACE + COMMIT, 0, "f=new g=other"),
    "a rename that replaces nothing": ("os.write(open_('h'), b'new'); os.rename('h', 'i')" + COMMIT, 0, "f=old g=other i="),
    "a replacement by truncation": ("os.write(open_('f', os.O_TRUNC), b'new')", 6, "f=new g=other"),
    "a truncation, a close and a flush of the directory": (REWRITE + "; os.close(fd)" + COMMIT, 0, "f=new g=other"),
    "the same without the close": (REWRITE + COMMIT, 0, "f= g=other"),
    "a truncated file that stays open": (REWRITE + "; os.dup(fd); os.close(fd)" + STAY, 39, "f= g=other"),
    "a late close before its commit": (REWRITE + "; os.fork() and os._exit(0); time.sleep(10); os.close(fd); time.sleep(99)", 14, "f= g=other"),
    "a late close after it": (REWRITE + "; os.fork() and os._exit(0); time.sleep(10); os.close(fd); time.sleep(99)", 16, "f=new g=other"),
    "a write after the close": ("os.close(open_('f', os.O_TRUNC)); os.write(open_('f'), b'new')", 6, "f= g=other"),
}
LINUX = {"nodes": 1, "writeback": "30s"}


@pytest.mark.parametrize("code, seconds, left", WRITEBACK_CASES.values(), ids=WRITEBACK_CASES)
def test_writeback_is_as_on_a_default_ext4(program, tmp_path, code, seconds, left):
    steps = [SET_UP, python(PRELUDE + code), {"wait": f"{seconds * 1000 + 1}ms"}, *power_loss("lost"), SHOW]
    assert run(program, tmp_path, steps, cluster=LINUX) == [left + " "]


def test_with_writeback_a_replaced_file_is_old_or_new(program, tmp_path):
    steps = [SET_UP, command("cd /var/lib/t; printf new > h; mv h f"), *power_loss("some"), command("cat /var/lib/t/f; echo")]
    assert set(run(program, tmp_path, steps, "--seeds", "1..12", cluster=LINUX)) == {"old", "new"}


@pytest.mark.parametrize("cluster, fault", [({"nodes": 1, "writeback": "never"}, []), (LINUX, [{"freeze": 1}]),
                                            (LINUX, [{"disk": {"node": 1, "error": "EIO"}}])])
def test_nothing_is_written_back_with_never_nor_by_a_frozen_node_or_a_failing_disk(program, tmp_path, cluster, fault):
    steps = [SET_UP, command("printf new > /var/lib/t/f"), *fault, {"wait": "1h"}, *power_loss("lost"), SHOW]
    assert run(program, tmp_path, steps, cluster=cluster) == ["f=old g=other "]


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


BLOCKS = PRELUDE + """
os.truncate(open_('hole'), 1 << 23); os.write(open_('zeros'), bytes(8192)); os.posix_fallocate(open_('reserved'), 0, 1 << 23)
os.pwrite(open_('gap'), b'x', 8192); os.write(open_('punched'), b'x' * 8192); libc.fallocate(open_('punched'), 3, 0, ctypes.c_long(4096))
libc.fallocate(open_('beyond'), 1, 0, ctypes.c_long(8192)); os.truncate(open_('mapped'), 8192); mmap.mmap(open_('mapped'), 8192)[0] = 1; os.sync()
"""


def attempts(*calls):
    return python(ATTEMPTS[:ATTEMPTS.index("print(")] + f"print(*map(attempt, [{', '.join('lambda: ' + call for call in calls)}]))")


@pytest.mark.parametrize("between", [[], power_loss("lost")], ids=["at once", "after a reboot"])
def test_a_full_disk_refuses_exactly_the_writes_that_need_a_block(program, tmp_path, between):
    writes = [f"os.write(open_('{name}'), b'x')" for name in ("hole", "gap", "punched", "zeros", "reserved", "beyond", "mapped")]
    steps = [SET_UP, python(BLOCKS), *between, {"disk": {"node": 1, "full": True}},
             attempts(*writes, "os.posix_fallocate(open_('hole'), 0, 1)", "os.mkdir('/var/lib/t')")]
    assert run(program, tmp_path, steps) == ["ENOSPC ENOSPC ENOSPC ok ok ok ok ENOSPC EEXIST"]


def test_a_read_only_disk_refuses_every_change_and_says_so(program, tmp_path):
    changes = attempts("os.utime('f')", "os.utime(os.open('f', 0), (1, 1))", "os.setxattr('f', 'user.a', b'')", "os.open('.', os.O_TMPFILE | os.O_RDWR)",
                       "os.chmod('f', 0o600)", "os.utime('/tmp')")
    looks = python(PRELUDE + "print(os.access('f', os.W_OK), os.access('f', os.R_OK), [os.statvfs(at).f_flag & os.ST_RDONLY for at in ('.', '/tmp')])")
    assert run(program, tmp_path, [SET_UP, {"disk": {"node": 1, "error": "EROFS"}}, changes, looks]) == ["EROFS " * 5 + "ok", "False True [1, 0]"]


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
    ("echo x > data; echo started >> /var/log/app.log; echo 1 > /var/lib/app.pid", "lost", [], True),
    ("echo x > acknowledged; echo x > /var/lib/wal.log", "lost", [], False),
    ("truncate -s 1 data", "lost", [], True),
])
def test_data_in_a_shared_directory_is_a_warning(program, tmp_path, writes, unsynced, tags, warns):
    write_scenario(tmp_path, [command(writes), *power_loss(unsynced)], tags=tags)
    done = votesim(program, "run", "--programs", "--share", ".", "--strict", "s.yaml", cwd=tmp_path)
    assert (done.returncode, "[shared-data]" in done.stderr) == (int(warns), warns), done.stderr


@pytest.mark.parametrize("fault, uses, warns", [
    ({"error": "EROFS"}, "echo x > data", True),
    ({"error": "EROFS"}, "touch heartbeat", True),
    ({"full": True}, "echo x > /tmp/data; echo x >> /var/log/app.log", True),
    ({"slow": "1s"}, "echo x > data; sync data", True),
    ({"slow": "1s"}, "echo x > acknowledged", False),
    ({"error": "EIO"}, "echo x > acknowledged; echo x > /var/lib/data", False),
    ({"error": "EROFS"}, "echo x > acknowledged; echo x > /var/lib/data", False),
    ({"full": True}, "cat s.yaml > /dev/null; df .", False),
])
@pytest.mark.parametrize("end", [[], [{"heal": "all"}, command("echo x > /var/lib/later")]], ids=["to the end", "healed"])
def test_a_disk_fault_that_misses_the_data_is_a_warning(program, tmp_path, fault, uses, warns, end):
    write_scenario(tmp_path, [{"disk": {"node": 1, **fault}}, command(uses + "; true"), *end])
    done = votesim(program, "run", "--programs", "--share", ".", "--strict", "s.yaml", cwd=tmp_path)
    assert (done.returncode, "[shared-data]" in done.stderr) == (int(warns), warns), done.stderr


def test_a_file_that_was_open_before_the_fault_counts(program, tmp_path):
    steps = [{"run": "writer"}, {"wait": "2s"}, {"disk": {"node": 1, "full": True}}, {"wait": "2s", "expect": {"exit": {"writer": "running"}}}]
    write_scenario(tmp_path, steps, programs={"writer": {"node": 1, "run": ["perl", "-e", "open F, '>data'; while (1) { syswrite F, 'x'; sleep 1 }"]}})
    done = votesim(program, "run", "--programs", "--share", ".", "--strict", "s.yaml", cwd=tmp_path)
    assert done.returncode == 1 and "such as 'data'" in done.stderr


@pytest.mark.parametrize("opens", ["exec 3>> f", "exec 3> f; sync"])
@pytest.mark.parametrize("between, left", [("sync f", "1 2 3"), ("sleep 41", "1 2 3"), ("sleep 41; echo 4 >&3; echo 5 >&3; sleep 41", "1 2 3 4 5"),
                                           ("sync f; truncate -s 2 f; sync f", "1"), ("sleep 30", "")])
def test_a_loss_ends_at_the_last_flush_among_many_appends(program, tmp_path, opens, between, left):
    """Programs report only the first of several appends, so each flush and writeback must make them report again."""
    script = f"cd /var/lib; : > f; sync; {opens}; for n in 1 2 3; do echo $n >&3; done; {between}; for n in 6 7 8; do echo $n >&3; done"
    assert run(program, tmp_path, [command(script), *power_loss("lost"), command("echo left $(cat /var/lib/f)")]) == [f"left {left}".strip()]
