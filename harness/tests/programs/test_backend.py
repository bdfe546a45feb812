"""The program backend without a cluster: virtual time, scheduling, what programs see, and cleanup.

harness/tests/data/backend/driver.c runs the programs.
"""

import concurrent.futures
import contextlib
import os
import pwd
import random
import re
import shutil
import signal
import subprocess
import sys
import time
import uuid

import pytest

from harness.conform.live.processes import stat_fields
from harness.support import BUILD, BACKEND_DRIVER, ROOT, need
from harness.tests.sizes import small_and_large

pytestmark = pytest.mark.needs("a compiler, Debian's shell and tools")

# Runs a command in a user namespace that allows no further ones.
FORBIDDEN = ["unshare", "-Urm", "sh", "-c", 'echo 0 > /proc/sys/user/max_user_namespaces; exec "$@"', "sh"]


@pytest.fixture(scope="session")
def clients() -> str:
    """A directory with the compiled test programs."""
    directory = os.path.join(BUILD, "backend-clients")
    os.makedirs(directory, exist_ok=True)
    for name, source, options in (("waits", "waits", []), ("crowd", "crowd", []), ("relay", "relay", []), ("waits-static", "waits", ["-static"])):
        temporary = f"{directory}/{name}-{uuid.uuid4().hex}"
        subprocess.run(["gcc", "-O1", "-D_GNU_SOURCE", *options, f"{ROOT}/harness/tests/data/backend/{source}.c", "-o", temporary, "-lpthread"], check=True)
        os.replace(temporary, f"{directory}/{name}")
    return directory


def run_backend(*arguments: str, wrapper: tuple = (), **options) -> list[str]:
    """Returns the driver's events, one per line: TIME_MS PROGRAM EVENT."""
    done = subprocess.run([*wrapper, BACKEND_DRIVER, *arguments], capture_output=True, text=True, timeout=120, stdin=subprocess.DEVNULL, **options)
    assert done.returncode in (0, 1), done.stderr
    return done.stdout.splitlines()


def output_of(lines: list[str], program: int = 0) -> list[str]:
    """The lines that one program printed."""
    return [line.split(" ", 4)[4] if line.count(" ") >= 4 else "" for line in lines if re.match(rf"\S+ {program} line ", line)]


# ---- time -----------------------------------------------------------------------

WAITS = """\
poll: 0 after 250 ms
ppoll: 0 after 250 ms
select: 0 after 250 ms
pselect: 0 after 250 ms
epoll_wait: 0 after 250 ms
epoll_pwait: 0 after 250 ms
nanosleep: 0 after 250 ms
clock_nanosleep: 0 after 250 ms
usleep: 0 after 250 ms
sleep: 0 after 1000 ms
sem_timedwait: 110 after 250 ms
sem_clockwait: 110 after 250 ms
pthread_cond_timedwait: 110 after 250 ms
pthread_cond_timedwait monotonic: 110 after 250 ms
pthread_cond_clockwait: 110 after 250 ms
pthread_mutex_timedlock: 110 after 250 ms
sigtimedwait: 11 after 250 ms
timerfd: 2 after 500 ms
timer_create: 1 after 250 ms
timer_create thread: 0 after 250 ms
alarm: 1 after 1000 ms
setitimer: 1 after 250 ms
futex: 110 after 250 ms
SO_RCVTIMEO: 11 after 250 ms
spinning: 0 after 250 ms""".splitlines()


def test_every_timed_wait_uses_virtual_time(clients):
    lines = run_backend("--", f"{clients}/waits")
    assert output_of(lines) == WAITS
    assert lines[-1] == "8000.001000 0 ended 0"


@pytest.mark.parametrize("options", [("-r",), ("-s", "8000")])
def test_every_timed_wait_ends_in_running_time_and_under_speed(clients, options):
    """No wait ends early, all return the same as in still time, and the run is faster than real time."""
    begin = time.monotonic()
    lines = output_of(run_backend(*options, "--", f"{clients}/waits"))
    assert time.monotonic() - begin < 8
    assert [line.split(" after ")[0] for line in lines] == [line.split(" after ")[0] for line in WAITS]
    for line, least in zip(lines, WAITS):
        assert int(line.split()[-2]) >= int(least.split()[-2]), line


@pytest.mark.parametrize("wait", ["timerfd", "timer_create thread"])
def test_timers_fire_without_pidfd_getfd(clients, wait):
    """As in containers with Docker's defaults."""
    need("strace", "strace")
    docker = ("strace", "-f", "-o", "/dev/null", "-e", "trace=pidfd_getfd", "-e", "inject=pidfd_getfd:error=EPERM")
    line, = output_of(run_backend("-r", "--", f"{clients}/waits", wait, wrapper=docker))
    least, = (line for line in WAITS if line.startswith(f"{wait}:"))
    assert line.split(" after ")[0] == least.split(" after ")[0] and int(line.split()[-2]) >= int(least.split()[-2])


def test_a_thread_that_was_just_woken_does_not_count_as_blocked(clients):
    """One thread blocks again before the thread that it woke gets a CPU, so that both appear to be blocked."""
    for _ in range(5):
        assert output_of(run_backend("-r", "--", f"{clients}/relay", "20000")) == ["20000 answers"]


def test_polling_the_clock_advances_it(clients):
    program = "import time; t = time.time() + 2\nwhile time.time() < t: pass\nprint('over')"
    assert output_of(run_backend("3000", "--", sys.executable, "-c", program)) == ["over"]


def test_an_endless_loop_does_not_stall_other_programs():
    """It loses its turn after ten seconds of CPU time."""
    lines = run_backend("3000e", "--", "sh", "-c", "while :; do :; done", "--", "sh", "-c", "sleep 1; date +%s")
    assert "keeps running without making a system call" in output_of(lines)[0]
    assert output_of(lines, 1) == ["1893456001"]
    assert any(line.endswith(" 0 ended 143") for line in lines)


def test_a_blocked_thread_wakes_when_its_condition_is_met():
    """Immediately and without other activity on the node, whether a thread or a child process causes it."""
    things = ["eventfd", "a socket joins an epoll", "a socket becomes writable", "a lock, by close()", "inotify", "a datagram"]
    noticed = [f"thread: {thing}" for thing in things] + [f"child: {thing}" for thing in things if "lock" not in thing]
    script = f"{ROOT}/harness/tests/data/backend/notice.py"
    assert output_of(run_backend("--", sys.executable, script)) == [f"{what} {second}.0" for second, what in enumerate(noticed, 1)]


# ---- determinism ----

@pytest.mark.parametrize("count", small_and_large(24, 100))
def test_many_runs_are_the_same(clients, count):
    """Threads and children on two nodes wake each other by locks, semaphores, pipes and signals, with four runs competing for each CPU."""
    command = ("--", f"{clients}/crowd", "--", "sh", "-c", f"{clients}/crowd & date; sleep 0.015; {clients}/crowd | sort; wait")
    with concurrent.futures.ThreadPoolExecutor(4 * (os.cpu_count() or 1)) as pool:
        runs = list(pool.map(lambda _: run_backend(*command), range(count)))
    assert len(runs[0]) > 250
    assert [i for i, run in enumerate(runs) if run != runs[0]] == []


# ---- what programs see --------------------------------------------------------------

def test_each_node_is_a_separate_machine():
    show = "hostname; id -u; ls /run; touch /run/mine; ls /dev/shm; cat /proc/1/comm; ls -d /proc/[0-9]* | wc -l"
    lines = run_backend("--", "sh", "-c", show, "--", "sh", "-c", show)
    for node in (0, 1):
        assert output_of(lines, node)[:6] == [f"node{node + 1}", "0", "lock", "systemd", "votesim", "votesim-node"]


def test_a_node_reaches_its_own_addresses_and_nothing_outside():
    program = ("import socket\nfor address in '127.0.0.1', '10.0.0.2':\n"
               "    s = socket.create_server((address, 80)); socket.create_connection((address, 80))\n"
               "try: socket.create_connection(('192.0.2.1', 80))\nexcept OSError as error: print(error.strerror)")
    assert output_of(run_backend("--", sys.executable, "-c", program, "--", sys.executable, "-c", program), 1) == ["Network is unreachable"]


def test_output_is_split_into_whole_lines():
    lines = run_backend("--", "sh", "-c", "echo one; echo two >&2; sleep 1; head -c 5000 /dev/zero | tr '\\0' x; echo; printf partial")
    assert lines[1:3] == ["0.000000 0 line 1 one", "0.000000 0 line 2 two"]
    assert lines[3:] == [f"1000.000000 0 line 1 {'x' * 5000}", "1000.000000 0 line 1 partial", "1000.000000 0 ended 0"]


@pytest.mark.parametrize("command, lines", [
    (["sh", "-c", "exit 3"], ["0.000000 0 ended 3"]),
    (["sh", "-c", "kill -9 $$"], ["0.000000 0 ended 137"]),
    (["./nowhere"], ["0.000000 0 line 2 ./nowhere: No such file or directory", "0.000000 0 ended 127"]),
    (["/etc/passwd"], ["0.000000 0 line 2 /etc/passwd: Permission denied", "0.000000 0 ended 126"]),
    (["cat", "/dev/zero"], ["0.000000 0 lost 'cat' has printed more than 64 MiB"]),
])
def test_exit_statuses(command, lines):
    events = [line for line in run_backend("--", *command) if not (command[0] == "cat" and " line " in line)]
    assert events == ["0.000000 0 started", *lines]


def test_a_deadlock_is_reported():
    lines = run_backend("--", "sh", "-c", "mkfifo /run/pipe; exec 3<>/run/pipe; read word <&3")
    assert lines[-1] == "0.000000 0 lost 'sh' is still waiting for input, and no remaining event can wake it"


@pytest.mark.parametrize("begin", ["ctypes.CDLL(None).daemon(1, 1); is_child = True", "is_child = os.forkpty()[0] == 0"], ids=["daemon", "forkpty"])
def test_children_forked_inside_libc_use_virtual_time(begin):
    program = (f"import ctypes, os, time\n{begin}\nif is_child:\n    time.sleep(2); open('/run/result', 'w').write(f'child {{time.time():.0f}}'); os._exit(0)\n"
               "time.sleep(3)")
    assert output_of(run_backend("--", "sh", "-c", '"$0" -c "$1"; sleep 3; cat /run/result', sys.executable, program)) == ["child 1893456002"]


def test_a_low_limit_of_open_files_binds_neither_votesim_nor_programs(clients):
    """votesim raises its own limit, since it needs descriptors for each thread."""
    program = ("import threading, time\nfor _ in range(60): threading.Thread(target=time.sleep, args=(1,)).start()\n"
               "print(open('/proc/self/limits').read().split('open files')[1].split()[0])")
    few = ("sh", "-c", 'ulimit -Sn 100; exec "$@"', "sh")
    lines = run_backend("--", sys.executable, "-c", program, wrapper=few)
    assert output_of(lines) == ["1024"] and lines[-1] == "1000.000000 0 ended 0"


def test_virtual_time_survives_a_cleared_environment():
    assert output_of(run_backend("--", "env", "-i", "/bin/date", "+%s")) == ["1893456000"]


# stops.py prints the same without votesim.
STOPS = """\
from outside SIGSTOP 0
from outside 0 continued 3 3
from outside, catchable SIGTSTP 3
from outside, catchable 0 continued 3 6
by itself SIGSTOP 6
by itself 0 continued 3 9
by itself, catchable SIGTTIN 9
by itself, catchable 0 continued 3 12
not yet 12
when unblocked SIGTSTP 12
when unblocked 0 continued 3 15
poll SIGSTOP 15
poll 0 18
poll 0 continued 3 19
epoll SIGSTOP 19
epoll -1 4 21
epoll 0 continued 3 22
threads SIGSTOP 22
a thread 24
threads 0 continued 3 26
group SIGSTOP 26
inner continued 3 29
group continued 3 30
terminated SIGSTOP 30
terminated 0 31
terminated -15 31
killed SIGSTOP 31
killed -9 31""".splitlines()


def test_programs_stop_and_continue_each_other():
    for _ in range(5):
        assert output_of(run_backend("--", sys.executable, f"{ROOT}/harness/tests/data/backend/stops.py")) == STOPS


# ---- shutdown and cleanup ----

def test_a_power_loss_kills_without_warning():
    lines = run_backend("1500p", "--", "sh", "-c", "trap 'echo a last word' TERM; while sleep 1; do echo up; done")
    assert lines == ["0.000000 0 started", "1000.000000 0 line 1 up", "1500.000000 0 ended 137"]


def test_programs_get_sigterm_and_then_sigkill_at_the_end():
    program = "import signal, time\nsignal.signal(signal.SIGTERM, lambda *a: print('not yet'))\nwhile True: time.sleep(60)"
    lines = run_backend("2000e", "--", sys.executable, "-c", program, "--", "sleep", "100")
    assert [line for line in lines if "started" not in line] == ["2000.000000 0 line 1 not yet", "2000.000000 1 ended 143", "12000.000000 0 ended 137"]


def alive(mark: str) -> list[str]:
    """The processes that have the mark in their environment or command line."""
    found = []
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            for name in ("environ", "cmdline"):
                with open(f"/proc/{pid}/{name}", "rb") as file:
                    if mark.encode() in file.read():
                        found.append(pid)
    return found


def parent_of(pid: str) -> str:
    return stat_fields(pid)[1]


def left_over(temporary) -> set[str]:
    """`temporary` is the run's own TMPDIR: /tmp also has the directories of other tests' runs."""
    return {*os.listdir(temporary), *(name for name in os.listdir("/dev/shm") if name.startswith("votesim"))}


@pytest.mark.parametrize("wrapper", [(), FORBIDDEN], ids=["namespaces", "without"])
def test_a_killed_run_leaves_nothing_behind(clients, wrapper, tmp_path):
    """Kills the run at ten random times. The programs have threads and children, some of them daemonized."""
    delays = random.Random(1)
    existing = left_over(tmp_path)
    for _ in range(10):
        mark = uuid.uuid4().hex
        command = f"(setsid sh -c 'sleep 1000; :' {mark} &); while {clients}/crowd; do sleep 0.001; done"
        process = subprocess.Popen([*wrapper, BACKEND_DRIVER, "10000000", "--", "sh", "-c", command, "--", f"{clients}/crowd", mark], stdout=subprocess.DEVNULL,
                                   stderr=subprocess.DEVNULL, env={**os.environ, "MARK": mark, "TMPDIR": str(tmp_path)})
        time.sleep(delays.uniform(0, 0.4))
        process.send_signal(signal.SIGKILL)
        process.wait()
        until = time.monotonic() + 20
        while (alive(mark) or left_over(tmp_path) - existing) and time.monotonic() < until:
            time.sleep(0.05)
        assert (alive(mark), left_over(tmp_path) - existing) == ([], set())


def test_without_namespaces_a_process_inside_execve_is_killed_too(tmp_path):
    """It is started from outside, with the mark of the node, so that it never waits for its turn."""
    again = tmp_path / "again"
    again.write_text("#!/usr/bin/env\n")  # it executes itself for ever
    again.chmod(0o755)
    for _ in range(30):
        script = f"prlimit --locks --noheadings -o HARD > {tmp_path}/mark; while sleep 1; do :; done"
        run = subprocess.Popen([*FORBIDDEN, BACKEND_DRIVER, "10000000", "--", "sh", "-c", script], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        while not (tmp_path / "mark").exists() or not (mark := (tmp_path / "mark").read_text().strip()):
            assert run.poll() is None
            time.sleep(0.002)
        (tmp_path / "mark").unlink()
        command = ["prlimit", f"--locks={mark}", "nsenter", "-U", "--preserve-credentials", f"-t{run.pid}", again, *["x"] * 100000]  # these slow execve() down
        with subprocess.Popen(command) as process:
            while os.readlink(f"/proc/{process.pid}/ns/user") == os.readlink("/proc/self/ns/user"):
                time.sleep(0.002)
            time.sleep(0.05)
            run.kill()
            run.wait()
            try:
                assert process.wait(timeout=20) == -signal.SIGKILL
            finally:
                process.kill()


def test_a_booting_node_dies_with_its_run(program, tmp_path):
    """prctl() is slowed down, so that the run is killed before its node has set PR_SET_PDEATHSIG."""
    need("strace", "strace")
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps: [start: all]\n")
    mark = uuid.uuid4().hex
    slow = ["strace", "-f", "-o", "/dev/null", "-e", "trace=prctl", "-e", "inject=prctl:delay_enter=300000"]
    with subprocess.Popen([*slow, program, "exec", str(tmp_path / "s.yaml"), "--node", "1", "--", "sleep", "100"], env={**os.environ, "MARK": mark},
                          stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as traced:
        existing, previous = [], None  # strace, votesim, its child and the node; probes may exist briefly, too
        until = time.monotonic() + 30
        while (len(existing) < 4 or existing != previous) and time.monotonic() < until:
            existing, previous = alive(mark), existing
            time.sleep(0.02)
        for pid in existing:
            if parent_of(pid) == str(traced.pid):
                os.kill(int(pid), signal.SIGKILL)
        until = time.monotonic() + 5
        while alive(mark) and time.monotonic() < until:
            time.sleep(0.05)
        left = alive(mark)
        for pid in left:
            os.kill(int(pid), signal.SIGKILL)
    assert (len(existing), left) == (4, [])


# ---- without privileges ----

def test_an_ordinary_user_gets_the_same_result(clients, tmp_path):
    if os.geteuid() != 0:
        pytest.skip("the other tests already run as an ordinary user")
    nobody = pwd.getpwnam("nobody")
    with open(BACKEND_DRIVER, "rb") as file:  # the repository may not be readable for other users
        program = f"/tmp/backend-driver-{uuid.uuid4().hex}"
        with open(program, "wb") as copy:
            copy.write(file.read())
    crowd = program + "-crowd"
    shutil.copy(f"{clients}/crowd", crowd)
    try:
        for path in (program, crowd):
            os.chmod(path, 0o755)
        done = subprocess.run([program, "--", crowd], capture_output=True, text=True, cwd="/tmp", timeout=60,
                              user=nobody.pw_uid, group=nobody.pw_gid, extra_groups=[])
    finally:
        os.remove(program)
        os.remove(crowd)
    assert done.stdout.splitlines() == run_backend("--", f"{clients}/crowd")


def test_without_user_namespaces_programs_run_with_a_warning(clients):
    done = subprocess.run([*FORBIDDEN, BACKEND_DRIVER, "--", f"{clients}/waits"], capture_output=True, text=True, timeout=60)
    assert len(done.stderr.splitlines()) == 1 and "user.max_user_namespaces" in done.stderr
    assert output_of(done.stdout.splitlines()) == WAITS


def test_without_user_namespaces_static_programs_use_virtual_time(clients):
    lines = run_backend("--", f"{clients}/waits-static", "--", "sh", "-c", f"env -i {clients}/waits-static", wrapper=tuple(FORBIDDEN))
    assert output_of(lines, 0) == output_of(lines, 1) == WAITS


def test_the_real_quorumtool_reaches_the_corosync_of_its_node(program, tmp_path):
    need("corosync-quorumtool", "corosync")
    scenario = tmp_path / "split.yaml"
    scenario.write_text("scenario: split\ndescription: Node 3 is cut off.\ncluster: {nodes: 3}\n"
                        "steps:\n  - start: all\n  - partition: [[1, 2], [3]]\n  - wait: 5s\n")
    tool = "sleep 12; corosync-quorumtool -s"
    for wrapper in ((), FORBIDDEN):
        done = subprocess.run([*wrapper, program, "exec", str(scenario), "--node", "3", "--", "sh", "-c", tool],
                              capture_output=True, text=True, timeout=60)
        assert re.search(r"^Quorate: +No$", done.stdout, re.M) and re.search(r"^Nodes: +1$", done.stdout, re.M), done
