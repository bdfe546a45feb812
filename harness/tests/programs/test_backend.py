"""Real programs on virtual nodes, without a world: their time, their turns, what they see, what is left of them.

harness/backend/driver.c runs programs and lets time pass as its command line says.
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

from harness.support import BUILD, BACKEND_DRIVER, ROOT, need

pytestmark = pytest.mark.needs("a compiler, Debian's shell and tools")

# Where the machine itself allows them, a namespace that allows none.
FORBIDDEN = ["unshare", "-Urm", "sh", "-c", 'echo 0 > /proc/sys/user/max_user_namespaces; exec "$@"', "sh"]


@pytest.fixture(scope="session")
def clients() -> str:
    """A folder with the programs that the tests run, where every user can read them."""
    folder = os.path.join(BUILD, "ground-clients")
    os.makedirs(folder, exist_ok=True)
    for name, source, options in (("waits", "waits", []), ("crowd", "crowd", []), ("relay", "relay", []), ("waits-static", "waits", ["-static"])):
        whole = f"{folder}/{name}-{uuid.uuid4().hex}"
        subprocess.run(["gcc", "-O1", "-D_GNU_SOURCE", *options, f"{ROOT}/harness/backend/{source}.c", "-o", whole, "-lpthread"], check=True)
        os.replace(whole, f"{folder}/{name}")
    return folder


def ground(*arguments: str, before: tuple = (), **options) -> list[str]:
    """What the programs did, a line each: MOMENT_MS PROGRAM WHAT."""
    done = subprocess.run([*before, BACKEND_DRIVER, *arguments], capture_output=True, text=True, timeout=120, stdin=subprocess.DEVNULL, **options)
    assert done.returncode in (0, 1), done.stderr
    return done.stdout.splitlines()


def said(lines: list[str], program: int = 0) -> list[str]:
    """What a program printed."""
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
spinning: 0 after 251 ms""".splitlines()


def test_every_timed_wait_is_one_for_the_storys_time(clients):
    lines = ground("--", f"{clients}/waits")
    assert said(lines) == WAITS
    assert lines[-1] == "8000.001000 0 ended 0"


@pytest.mark.parametrize("options", [("-r",), ("-s", "8000")])
def test_a_clock_that_moves_ends_every_wait(clients, options):
    """None ends too early, all come to the same, and the whole takes a part of the time."""
    begin = time.monotonic()
    lines = said(ground(*options, "--", f"{clients}/waits"))
    assert time.monotonic() - begin < 8
    assert [line.split(" after ")[0] for line in lines] == [line.split(" after ")[0] for line in WAITS]
    for line, least in zip(lines, WAITS):
        assert int(line.split()[-2]) >= int(least.split()[-2]) - (least.startswith("spinning")), line


@pytest.mark.parametrize("way", ["timerfd", "timer_create thread"])
def test_timers_ring_where_no_process_may_write_to_a_descriptor_of_another(clients, way):
    """As in containers with Docker's defaults."""
    need("strace", "strace")
    docker = ("strace", "-f", "-o", "/dev/null", "-e", "trace=pidfd_getfd", "-e", "inject=pidfd_getfd:error=EPERM")
    line, = said(ground("-r", "--", f"{clients}/waits", way, before=docker))
    least, = (line for line in WAITS if line.startswith(f"{way}:"))
    assert line.split(" after ")[0] == least.split(" after ")[0] and int(line.split()[-2]) >= int(least.split()[-2])


def test_who_was_woken_a_moment_ago_does_not_wait(clients):
    """One thread sleeps again before the other, which it has woken, gets a processor: then both seem to sleep."""
    for _ in range(5):
        assert said(ground("-r", "--", f"{clients}/relay", "20000")) == ["20000 answers"]


def test_a_clock_that_is_read_until_it_moves_does(clients):
    assert said(ground("3000", "--", sys.executable, "-c", "import time; t = time.time() + 2\nwhile time.time() < t: pass\nprint('over')")) == ["over"]


def test_who_computes_without_an_end_holds_nobody_up():
    """After ten seconds of a processor's time."""
    lines = ground("3000e", "--", "sh", "-c", "while :; do :; done", "--", "sh", "-c", "sleep 1; date +%s")
    assert "computes on and on without any system call" in said(lines)[0]
    assert said(lines, 1) == ["1893456001"]
    assert any(line.endswith(" 0 ended 143") for line in lines)


def test_who_waits_notices_what_others_do():
    """At once, without anything else that happens on the node: from another thread, and from a child."""
    things = ["eventfd", "a socket joins an epoll", "room to write", "a lock, by close()", "a file that is written to", "a datagram"]
    noticed = [f"thread: {thing}" for thing in things] + [f"child: {thing}" for thing in things if "lock" not in thing]
    assert said(ground("--", sys.executable, f"{ROOT}/harness/backend/notice.py")) == [f"{what} {second}.0" for second, what in enumerate(noticed, 1)]


# ---- the same on each run ---------------------------------------------------------

def test_a_hundred_runs_are_the_same(clients):
    """Threads and children that wake each other by locks, tokens, pipes and signals, on two nodes; four runs want each processor at a time."""
    command = ("--", f"{clients}/crowd", "--", "sh", "-c", f"{clients}/crowd & date; sleep 0.015; {clients}/crowd | sort; wait")
    with concurrent.futures.ThreadPoolExecutor(4 * (os.cpu_count() or 1)) as pool:
        runs = list(pool.map(lambda _: ground(*command), range(100)))
    assert len(runs[0]) > 250
    assert [i for i, run in enumerate(runs) if run != runs[0]] == []


# ---- what programs see --------------------------------------------------------------

def test_each_node_is_a_machine_of_its_own():
    show = "hostname; id -u; ls /run; touch /run/mine; ls /dev/shm; cat /proc/1/comm; ls -d /proc/[0-9]* | wc -l"
    lines = ground("--", "sh", "-c", show, "--", "sh", "-c", show)
    for node in (0, 1):
        assert said(lines, node)[:5] == [f"node{node + 1}", "0", "lock", "votesim", "votesim-node"]


def test_a_node_reaches_itself_by_its_addresses_and_nobody_outside():
    program = ("import socket\nfor address in '127.0.0.1', '10.0.0.2':\n"
               "    s = socket.create_server((address, 80)); socket.create_connection((address, 80))\n"
               "try: socket.create_connection(('192.0.2.1', 80))\nexcept OSError as error: print(error.strerror)")
    assert said(ground("--", sys.executable, "-c", program, "--", sys.executable, "-c", program), 1) == ["Network is unreachable"]


def test_output_comes_line_by_line_and_long_lines_in_pieces():
    lines = ground("--", "sh", "-c", "echo one; echo two >&2; sleep 1; head -c 5000 /dev/zero | tr '\\0' x; echo; printf partial")
    assert lines[1:3] == ["0.000000 0 line 1 one", "0.000000 0 line 2 two"]
    assert lines[3:] == [f"1000.000000 0 line 1 {'x' * 4096}", f"1000.000000 0 line 1 {'x' * 904}", "1000.000000 0 line 1 partial", "1000.000000 0 ended 0"]


@pytest.mark.parametrize("command, lines", [
    (["sh", "-c", "exit 3"], ["0.000000 0 ended 3"]),
    (["sh", "-c", "kill -9 $$"], ["0.000000 0 ended 137"]),
    (["./nowhere"], ["0.000000 0 line 2 ./nowhere: No such file or directory", "0.000000 0 ended 127"]),
    (["/etc/passwd"], ["0.000000 0 line 2 /etc/passwd: Permission denied", "0.000000 0 ended 126"]),
    (["cat", "/dev/zero"], ["0.000000 0 lost 'cat' has printed more than 64 MiB"]),
])
def test_how_programs_end(command, lines):
    told = [line for line in ground("--", *command) if not (command[0] == "cat" and " line " in line)]
    assert told == ["0.000000 0 started", *lines]


def test_who_waits_for_what_never_comes_is_told():
    lines = ground("--", "sh", "-c", "mkfifo /run/pipe; exec 3<>/run/pipe; read word <&3")
    assert lines[-1] == "0.000000 0 lost 'sh' waits for something to read, and nothing in the story brings that"


@pytest.mark.parametrize("begin", ["ctypes.CDLL(None).daemon(1, 1); is_child = True", "is_child = os.forkpty()[0] == 0"], ids=["daemon", "forkpty"])
def test_children_that_the_c_library_makes_have_a_time_of_their_own(begin):
    program = (f"import ctypes, os, time\n{begin}\nif is_child:\n    time.sleep(2); open('/run/told', 'w').write(f'child {{time.time():.0f}}'); os._exit(0)\n"
               "time.sleep(3)")
    assert said(ground("--", "sh", "-c", '"$0" -c "$1"; sleep 3; cat /run/told', sys.executable, program)) == ["child 1893456002"]


def test_many_threads_need_more_files_than_programs_may_open(clients):
    """votesim has some open for each thread; programs find the limit that users have."""
    program = ("import threading, time\nfor _ in range(60): threading.Thread(target=time.sleep, args=(1,)).start()\n"
               "print(open('/proc/self/limits').read().split('open files')[1].split()[0])")
    few = ("sh", "-c", 'ulimit -Sn 100; exec "$@"', "sh")
    lines = ground("--", sys.executable, "-c", program, before=few)
    assert said(lines) == ["100"] and lines[-1] == "1000.000000 0 ended 0"


def test_variables_that_a_program_takes_away_do_not_take_the_story():
    assert said(ground("--", "env", "-i", "/bin/date", "+%s")) == ["1893456000"]


# As printed without votesim, too.
STOPS = """\
from outside SIGSTOP 0
from outside 0 goes on 3 3
from outside, politely SIGTSTP 3
from outside, politely 0 goes on 3 6
by itself SIGSTOP 6
by itself 0 goes on 3 9
by itself, politely SIGTTIN 9
by itself, politely 0 goes on 3 12
not yet 12
once allowed SIGTSTP 12
once allowed 0 goes on 3 15
poll SIGSTOP 15
poll 0 18
poll 0 goes on 3 19
epoll SIGSTOP 19
epoll -1 4 21
epoll 0 goes on 3 22
threads SIGSTOP 22
a thread 24
threads 0 goes on 3 26
group SIGSTOP 26
inner goes on 3 29
group goes on 3 30
told to end SIGSTOP 30
told to end 0 31
told to end -15 31
killed SIGSTOP 31
killed -9 31""".splitlines()


def test_programs_stop_and_continue_each_other():
    for _ in range(5):
        assert said(ground("--", sys.executable, f"{ROOT}/harness/backend/stops.py")) == STOPS


# ---- ends ---------------------------------------------------------------------------

def test_power_is_cut_and_comes_back():
    lines = ground("1500p", "--", "sh", "-c", "trap 'echo a last word' TERM; while sleep 1; do echo up; done")
    assert lines == ["0.000000 0 started", "1000.000000 0 line 1 up", "1500.000000 0 ended 137"]


def test_the_storys_end_is_told_and_then_enforced():
    program = "import signal, time\nsignal.signal(signal.SIGTERM, lambda *a: print('not yet'))\nwhile True: time.sleep(60)"
    lines = ground("2000e", "--", sys.executable, "-c", program, "--", "sleep", "100")
    assert [line for line in lines if "started" not in line] == ["2000.000000 0 line 1 not yet", "2000.000000 1 ended 143", "12000.000000 0 ended 137"]


def alive(mark: str) -> list[str]:
    """Processes that have the mark among their variables, or on their command line."""
    found = []
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            for name in ("environ", "cmdline"):
                with open(f"/proc/{pid}/{name}", "rb") as file:
                    if mark.encode() in file.read():
                        found.append(pid)
    return found


def parent_of(pid: str) -> str:
    with open(f"/proc/{pid}/stat", encoding="utf-8") as file:
        return file.read().rpartition(")")[2].split()[1]


def left_over() -> set[str]:
    return {os.path.join(folder, name) for folder in ("/dev/shm", "/tmp") for name in os.listdir(folder)
            if name.startswith("votesim-") and not name.startswith("votesim-ground-")}


@pytest.mark.parametrize("before", [(), FORBIDDEN], ids=["namespaces", "without"])
def test_nothing_stays_of_a_run_that_is_killed(clients, before):
    """At ten moments: programs with threads and children, some of which have left their parents."""
    moments = random.Random(1)
    there = left_over()
    for _ in range(10):
        mark = uuid.uuid4().hex
        command = f"(setsid sleep 1000 {mark} &); while {clients}/crowd; do sleep 0.001; done"
        process = subprocess.Popen([*before, BACKEND_DRIVER, "10000000", "--", "sh", "-c", command, "--", f"{clients}/crowd", mark], stdout=subprocess.DEVNULL,
                                   stderr=subprocess.DEVNULL, env={**os.environ, "MARK": mark})
        time.sleep(moments.uniform(0, 0.4))
        process.send_signal(signal.SIGKILL)
        process.wait()
        until = time.monotonic() + 20
        while (alive(mark) or left_over() - there) and time.monotonic() < until:
            time.sleep(0.05)
        assert (alive(mark), left_over() - there) == ([], set())


def test_a_node_that_comes_up_ends_with_its_run(program, tmp_path):
    """Each call of prctl takes long: the run is killed before its node has asked to be told of that."""
    need("strace", "strace")
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps: [start: all]\n")
    mark = uuid.uuid4().hex
    slow = ["strace", "-f", "-o", "/dev/null", "-e", "trace=prctl", "-e", "inject=prctl:delay_enter=300000"]
    with subprocess.Popen([*slow, program, "exec", str(tmp_path / "s.yaml"), "--node", "1", "--", "sleep", "100"], env={**os.environ, "MARK": mark},
                          stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as traced:
        there, before = [], None  # strace, votesim, the run, its node: what a run tries out first may be there for a moment
        until = time.monotonic() + 30
        while (len(there) < 4 or there != before) and time.monotonic() < until:
            there, before = alive(mark), there
            time.sleep(0.02)
        for pid in there:
            if parent_of(pid) == str(traced.pid):
                os.kill(int(pid), signal.SIGKILL)
        until = time.monotonic() + 5
        while alive(mark) and time.monotonic() < until:
            time.sleep(0.05)
        left = alive(mark)
        for pid in left:
            os.kill(int(pid), signal.SIGKILL)
    assert (len(there), left) == (4, [])


# ---- for everybody --------------------------------------------------------------------

def test_an_ordinary_user_gets_the_same(clients, tmp_path):
    if os.geteuid() != 0:
        pytest.skip("the other tests are an ordinary user's")
    nobody = pwd.getpwnam("nobody")
    with open(BACKEND_DRIVER, "rb") as file:  # the repo may be where others cannot read
        program = f"/tmp/ground-{uuid.uuid4().hex}"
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
    assert done.stdout.splitlines() == ground("--", f"{clients}/crowd")


def test_without_user_namespaces_programs_run_beside_the_machines_own(clients):
    done = subprocess.run([*FORBIDDEN, BACKEND_DRIVER, "--", f"{clients}/waits"], capture_output=True, text=True, timeout=60)
    assert len(done.stderr.splitlines()) == 1 and "user.max_user_namespaces" in done.stderr
    assert said(done.stdout.splitlines()) == WAITS


def test_without_user_namespaces_static_programs_have_the_storys_time_too(clients):
    lines = ground("--", f"{clients}/waits-static", "--", "sh", "-c", f"env -i {clients}/waits-static", before=tuple(FORBIDDEN))
    assert said(lines, 0) == said(lines, 1) == WAITS


def test_the_real_quorumtool_asks_its_node(program, tmp_path):
    need("corosync-quorumtool", "corosync")
    scenario = tmp_path / "split.yaml"
    scenario.write_text("scenario: split\ndescription: Node 3 is cut off.\ncluster: {nodes: 3}\n"
                        "steps:\n  - start: all\n  - partition: [[1, 2], [3]]\n  - wait: 5s\n")
    tool = "sleep 12; corosync-quorumtool -s"
    for before in ((), FORBIDDEN):
        done = subprocess.run([*before, program, "exec", str(scenario), "--node", "3", "--", "sh", "-c", tool],
                              capture_output=True, text=True, timeout=60)
        assert re.search(r"^Quorate: +No$", done.stdout, re.M) and re.search(r"^Nodes: +1$", done.stdout, re.M), done
