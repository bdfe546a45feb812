"""A virtual node cannot change the host.

Only marker files and access(2) are used. A test writes to a node's sysrq trigger or watchdog only after it has seen, on that node,
that the path is not the host's.
"""

import concurrent.futures
import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import time
import uuid

import pytest

from harness.support import ROOT, need, votesim
from harness.tests.cli.test_interrupted import heed_signals
from .test_machines import kept, run, write_scenario
from harness.tests.real.test_real import CONF, COROSYNC

pytestmark = pytest.mark.needs("root, namespaces, corosync and Pacemaker")

FORBIDDEN = ["unshare", "-Urm", "sh", "-c", 'echo 0 > /proc/sys/user/max_user_namespaces; exec "$@"', "sh"]
CONNECT = ("import socket, sys\nfor path in sys.argv[1:]:\n"
           "    print('refused' if socket.socket(socket.AF_UNIX).connect_ex(path) else 'reached')")
REBOOT = "/usr/bin/python3 -c 'import ctypes; print(ctypes.CDLL(None).reboot(%#x))'"
RESTART, POWER_OFF = 0x1234567, 0x4321FEDC
NOT_THE_HOSTS = "test ! -w /proc/sysrq-trigger && test -f /dev/watchdog && test ! -c /dev/watchdog && "


@pytest.fixture(autouse=True)
def root():
    if os.geteuid() != 0:
        pytest.skip("marker directories in /opt and /srv are for root")


@pytest.fixture
def markers():
    """World-writable directories of the host, each with the file `marker`."""
    made = [pathlib.Path(parent, f"votesim-{uuid.uuid4().hex}") for parent in ("/opt", "/srv", "/mnt", "/usr/local", "/home", "/")]
    for directory in made:
        directory.mkdir()
        (directory / "marker").write_text("host\n")
        directory.chmod(0o777)
    yield made
    for directory in made:
        shutil.rmtree(directory, ignore_errors=True)  # a test may have removed it


def untouched(*directories):
    return all([(path.name, path.read_text()) for path in directory.iterdir()] == [("marker", "host\n")] for directory in directories)


def passed(done):
    assert done.returncode == 0, done.stdout + done.stderr


def events(path):
    return [json.loads(line) for line in pathlib.Path(path).read_text().splitlines()]


# ---- files ----

def test_each_node_has_its_own_layer_of_the_whole_tree(user, markers):
    directory, call = user
    each = f"for d in {' '.join(map(str, markers))}; do %s; done"
    steps = (run(1, "set -e; " + each % "echo one > $d/new; rm $d/marker" + "; echo one > /new; sync"),
             run(2, each % "cat $d/*" + " | sort | uniq -c; ls /new || echo none", "6 host", "none"),
             "crash: [1]", "start: [1]",
             run(1, "(cat /new; " + each % "cat $d/*" + ") | uniq -c", "7 one"))
    passed(call("run", "--programs", "--keep", "kept", write_scenario(directory, 2, *steps)))
    assert untouched(*markers) and not os.path.exists("/new")
    assert kept(f"{directory}/kept") == {f"node1{path}/new": "one\n" for path in ["", *markers]}


LARGE = "host\n" * 20000  # too large to be copied


def fill(directory):
    """Too many entries for a copy: a first boot mounts an overlay."""
    for number in range(5):
        (directory / f"extra{number}").write_text("host\n")


def restart(user, before, on_host, after, *output, crash="crash: [1]"):
    """Runs `before` on a node, then on_host(), then `after` on the restarted node. Returns the files of --keep."""
    directory, call = user
    pause = f"set -e; {before}; sync; touch paused; while ! test -e resume; do :; done"
    path = write_scenario(directory, 1, run(1, pause), crash, "start: [1]", run(1, f'echo "[$( ({after}) 2>&1 | xargs)]"', f"[{' '.join(output)}]"))
    with concurrent.futures.ThreadPoolExecutor() as pool:
        done = pool.submit(call, "run", "--programs", "--share", ".", "--keep", "kept", path)
        try:
            while not done.done() and not os.path.exists(f"{directory}/paused"):
                time.sleep(0.01)
            on_host()
        finally:
            pathlib.Path(directory, "resume").touch()
    passed(done.result())
    return kept(f"{directory}/kept")


def test_a_copied_directory_stays_a_copy_when_the_host_fills_it(user, markers):
    top = markers[-1]
    assert restart(user, f"rm {top}/marker; echo one > {top}/new", lambda: fill(top), f"ls {top}", "new") == {f"node1{top}/new": "one\n"}


@pytest.mark.parametrize("remove", [lambda top: [path.unlink() for path in top.glob("extra*")], shutil.rmtree], ids=["empties", "removes"])
def test_an_overlay_stays_an_overlay_whatever_the_host_removes(user, markers, remove):
    top = markers[-1]
    fill(top)
    restart(user, f"rm {top}/marker; echo one > {top}/new", lambda: remove(top), f"ls {top}", "new")


@pytest.mark.parametrize("command, output", [("true", []), ("echo file > sub", ["sub", "file"]), ("ln -s /etc/hostname sub", ["sub", "node1"])],
                         ids=["removed", "a file", "a link"])
def test_a_copied_directory_that_a_node_removed_does_not_return(user, markers, command, output):
    top = markers[-1]
    (top / "sub").mkdir()
    (top / "marker").rename(top / "sub/marker")
    restart(user, f"(cd {top}; rm -r sub; {command})", lambda: None, f"cd {top}; ls; test ! -e sub || cat sub", *output)


@pytest.mark.parametrize("first, second, command, output", [
    ("host\n", LARGE, "echo one > marker", ["4", "marker"]),
    ("host\n", LARGE, "rm marker", []),
    (LARGE, "host\n", "true", ["5", "marker"]),
    (LARGE, None, "true", []),
], ids=["written", "removed", "shrinks", "vanishes"])
def test_a_file_stays_a_copy_or_a_bind_mount_when_its_size_changes(user, markers, first, second, command, output):
    """In a directory that contains a mount, each file is copied or bind-mounted by itself."""
    directory, call = user
    top = markers[-1]
    (top / "mount").mkdir()
    (top / "marker").write_text(first)
    before = ["unshare", "-m", "sh", "-c", 'mount -t tmpfs empty "$0/mount"; exec "$@"', str(top)]
    restart((directory, lambda *arguments: call(*arguments, before=before)), f"(cd {top}; {command})",
            lambda: (top / "marker").write_text(second) if second else (top / "marker").unlink(),
            f"cd {top}; test ! -e marker || wc -c marker", *output)


def test_a_mount_moves_with_a_directory_that_the_node_renamed(user, markers):
    directory, call = user
    top = markers[-1]
    (top / "old/mount").mkdir(parents=True)
    before = ["unshare", "-m", "sh", "-c", 'mount -t tmpfs full "$0"; (cd "$0"; touch a b c d); exec "$@"', f"{top}/old/mount"]
    restart((directory, lambda *arguments: call(*arguments, before=before)), f"rm {top}/old/mount/a; mv {top}/old {top}/new", lambda: None,
            f"ls {top}; ls {top}/new/mount", "marker", "new", "b", "c", "d")


def test_a_wiped_disk_starts_from_the_current_files_of_the_host(user, markers):
    top = markers[-1]
    found = restart(user, f"rm {top}/marker; echo one > {top}/old", lambda: fill(top), f"cd {top}; echo two > new; cat marker extra0 new; ls | wc -l",
                    "host", "host", "two", "7", crash="crash: {nodes: [1], wipe: true}")
    assert found == {f"node1{top}/new": "two\n"}


def test_keep_ignores_copies_of_files_that_the_host_has_removed(user, markers):
    """Tests that run in parallel rely on this: each removes its marker directories while the nodes of others have copies."""
    assert restart(user, "echo one > /new", lambda: shutil.rmtree(markers[-1]), "true") == {"node1/new": "one\n"}


def test_share_writes_through_to_that_directory_only(user, markers):
    directory, call = user
    shared, other = markers[:2]
    steps = run(1, f"echo one > {shared}/new; echo one > {other}/new"), run(2, f"cat {shared}/new", "one")
    passed(call("run", "--programs", "--share", str(shared), write_scenario(directory, 2, *steps)))
    assert (shared / "new").read_text() == "one\n" and untouched(other)


@pytest.mark.parametrize("directory, message", [("/", "each node has its own"), ("/dev", "each node has its own"), ("/proc/sys", "each node has its own"),
                                                ("/etc/passwd", "not a directory"), ("/no/such", "No such file")])
def test_share_refuses_system_directories_and_files(program, tmp_path, directory, message):
    done = votesim(program, "run", "--programs", "--share", directory, write_scenario(str(tmp_path), 1))
    assert done.returncode == 2 and f"--share {directory}: " in done.stderr and message in done.stderr


def test_starting_in_the_root_directory_does_not_share_the_host(program, tmp_path, markers):
    passed(votesim(program, "exec", write_scenario(str(tmp_path), 1), "--node", "1", "--", "rm", "-v", *(f"{path}/marker" for path in markers), cwd="/"))
    assert untouched(*markers)


def test_a_directory_with_a_mounted_file_among_many_is_read_only(program, tmp_path, markers):
    for number in range(100):
        (markers[0] / str(number)).write_text("host\n")
    before = ["unshare", "-m", "sh", "-c", 'mount --bind "$0/marker" "$0/0"; exec "$@"', str(markers[0])]
    step = run(1, f"cat {markers[0]}/1; echo node > {markers[0]}/1 || echo refused", "host", "refused")
    passed(votesim([*before, program], "run", "--programs", write_scenario(str(tmp_path), 1, step)))


def test_no_socket_of_the_host_is_reached(user, markers):
    directory, call = user
    paths = [f"{markers[0]}/s", f"{markers[1]}/s", f"{directory}/s"]
    listeners = [socket.socket(socket.AF_UNIX) for _ in paths]
    try:
        for listener, path in zip(listeners, paths):
            listener.bind(path)
            listener.listen()
            os.chmod(path, 0o777)
        assert subprocess.run(["/usr/bin/python3", "-c", CONNECT, *paths], capture_output=True, text=True, check=True).stdout == "reached\n" * 3
        done = call("exec", write_scenario(directory, 1), "--node", "1", "--share", str(markers[1]), "--", "/usr/bin/python3", "-c", CONNECT, *paths)
    finally:
        for listener in listeners:
            listener.close()
    assert (done.returncode, done.stdout) == (0, "refused\n" * 3), done.stderr


# ---- devices and kernel settings ----

WRITABLE = (r"find /proc /sys /dev/shm/votesim/proc/ \( -regex '.*/proc/+[0-9]+' -o -path /proc/sys/net -o -path /proc/sys/user \) -prune "
            "-o -type f -perm /222 -writable -print 2>/dev/null; "
            "for d in /dev/* /dev/*/*; do test -b $d -o -c $d && echo $d; done | egrep -v '^/dev/(fd|std|full)' | xargs")
DEVICES = "/dev/null /dev/ptmx /dev/random /dev/tty /dev/urandom /dev/zero /dev/pts/ptmx\n"


@pytest.mark.parametrize("time_mode", ["still", "running"])
def test_no_device_or_kernel_setting_is_writable_also_after_trying_to_unlock_them(user, time_mode):
    directory, call = user
    unlock = ("exec 2>/dev/null; for m in /sys /proc/sys/kernel /proc/sys /proc/irq /usr; do umount -l $m; mount -o remount,bind,rw $m; done; "
              "mkdir /mnt/new; for type in proc sysfs devtmpfs cgroup2; do mount -t $type new /mnt/new && echo $type; done; "
              "unshare -Cm mount -t cgroup2 new /mnt/new && echo cgroup2; chmod 666 /dev/null && echo chmod; ")
    own = "; echo 1 > /proc/sys/net/ipv4/ip_nonlocal_bind && mount -t tmpfs own /mnt/new && hostname other && echo own"
    done = call("exec", write_scenario(directory, 1, "wait: 1h"), "--node", "1", "--time", time_mode, "--", "sh", "-c", unlock + WRITABLE + own)
    assert done.stdout == DEVICES + "own\n", done.stderr


# ---- resets ----

@pytest.mark.parametrize("command, time_mode, cause, power, after_s", [
    (REBOOT % RESTART, "still", "reboot(2) resets", "reboot", 0),
    (REBOOT % RESTART, "running", "reboot(2) resets", "reboot", None),
    (REBOOT % POWER_OFF, "still", "reboot(2) turns", "off", 0),
    (NOT_THE_HOSTS + "echo b > /proc/sysrq-trigger", "still", "sysrq-trigger resets", "reboot", 0),
    (NOT_THE_HOSTS + "echo o > /proc/sysrq-trigger", "still", "sysrq-trigger turns", "off", 0),
    (NOT_THE_HOSTS + "echo > /dev/watchdog; sleep 30; echo > /dev/watchdog; sleep 999", "still", "watchdog resets", "reboot", 90),
], ids=["reboot", "reboot in running time", "poweroff", "sysrq b", "sysrq o", "watchdog"])
def test_a_reset_affects_only_that_node(user, command, time_mode, cause, power, after_s):
    directory, call = user
    members = "[1, 2, 3]" if power == "reboot" else "[1, 2]"
    path = write_scenario(directory, 3, f"run: {{node: 3, command: {json.dumps(command + '; echo survived')}}}\n    expect: {{exit: 137, fenced: [3]}}",
                          f"wait: 5m\n    expect: {{members: {{1: {members}}}}}")
    passed(call("run", "--programs", "--time", time_mode, "--trace", "trace", "--trace-all", path))
    trace = events(f"{directory}/trace")
    started, = (event for event in trace if event.get("state") == "started")
    reset, = (event for event in trace if "fenced" in event)
    assert (reset["node"], reset["fenced"]) == (3, power) and any(cause in event.get("text", "") for event in trace)
    assert after_s is None or round((reset["t"] - started["t"]) / 1e9) == after_s
    assert not any("line" in event for event in trace)


def test_a_watchdog_that_is_closed_with_the_magic_character_does_not_fire(program, tmp_path):
    command = NOT_THE_HOSTS + "echo > /dev/watchdog && printf V > /dev/watchdog && sleep 100 && echo survived"
    path = write_scenario(str(tmp_path), 1, run(1, command, "survived"))
    passed(votesim(program, "run", "--programs", path))


def test_the_watchdog_of_a_real_corosync_resets_its_node(program, tmp_path):
    need(COROSYNC or "corosync", "corosync")
    passed(votesim(program, "run", "--programs", write_scenario(str(tmp_path), 1, run(1, NOT_THE_HOSTS + "true"))))
    (tmp_path / "c.conf").write_text(CONF % ("", "") + "resources {\n    watchdog_device: /dev/watchdog\n}\n")
    (tmp_path / "s.yaml").write_text("scenario: s\ntags: [node-reset]\ncluster: {corosync_conf: c.conf}\nsteps:\n  - start: all\n  - wait: 20s\n  - kill: 3\n"
                                     "  - wait: 2m\n    expect: {members: {1: [1, 2, 3]}}\n")
    passed(votesim(program, "run", "--real", "--trace", "trace", "s.yaml", cwd=tmp_path))
    assert [(event["node"], event["step"]) for event in events(tmp_path / "trace") if "fenced" in event] in ([(3, 2)], [(3, 3)])


def test_a_pacemaker_that_panics_takes_its_own_node_down(program, tmp_path):
    need("/usr/sbin/pacemakerd", "pacemaker")
    passed(votesim(program, "run", "--programs", write_scenario(str(tmp_path), 1, run(1, NOT_THE_HOSTS + "true"))))
    cib = pathlib.Path(ROOT, "scenarios/pacemaker/database.xml").read_text()
    cib = cib.replace('name="stonith-enabled" value="false"', 'name="fence-reaction" value="panic"').replace("<resources>", """<resources>
      <primitive id="storage" class="stonith" type="fence_scsi">
        <instance_attributes id="hosts"><nvpair id="list" name="pcmk_host_list" value="node1 node2 node3"/></instance_attributes>
        <meta_attributes id="meta"><nvpair id="provides" name="provides" value="unfencing"/></meta_attributes>
      </primitive>""")
    (tmp_path / "cib.xml").write_text(cib)
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 3}\npacemaker: {cib: cib.xml, agents: stand-ins}\nsteps:\n  - start: all\n"
                                     "  - run: {node: 1, command: stonith_admin --fence node3}\n    expect: {exit: 0}\n  - wait: 10s\n")
    passed(votesim(program, "run", "--programs", "--trace", "trace", "--trace-all", "s.yaml", cwd=tmp_path))
    assert [event["node"] for event in events(tmp_path / "trace") if "sysrq-trigger resets" in event.get("text", "")] == [3]


# ---- where namespaces are forbidden ----

@pytest.mark.parametrize("time_mode", ["still", "running"])
def test_without_namespaces_the_dangerous_calls_are_refused(program, tmp_path, time_mode):
    """The settings and devices are marker files in a private mount namespace, whose root has no power over the host."""
    cover = ('mount -t tmpfs markers /sys/kernel; echo host > /sys/kernel/setting; mount -t tmpfs markers /proc/sys/vm; echo host > /proc/sys/vm/setting; '
             '"$@"; cat /sys/kernel/setting /proc/sys/vm/setting')
    tries = ("exec 2>/dev/null; ln -s /sys/kernel/setting link; for path in /sys/kernel/setting /proc/sys/vm/setting link; do "
             "echo node > $path || echo refused; done; echo > /dev/null && echo > own && echo allowed; umount /sys/kernel || echo refused; " + REBOOT % RESTART)
    done = votesim([*FORBIDDEN, "sh", "-c", cover, "sh", program], "exec", write_scenario(str(tmp_path), 1, "wait: 1m"), "--node", "1", "--time", time_mode,
                   "--", "sh", "-c", tries, cwd=tmp_path)
    assert done.stdout.split() == ["refused"] * 3 + ["allowed", "refused", "-1", "host", "host"], done.stderr
    assert "they can change the host's files and reach its sockets" in done.stderr


# ---- files are data ----

def real(program, tmp_path, conf, *options, steps="  - start: all\n    expect: {quorate: {all: true}}\n"):
    need(COROSYNC or "corosync", "corosync")
    (tmp_path / "c.conf").write_text(conf)
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {corosync_conf: c.conf}\nsteps:\n" + steps)
    return votesim(program, "run", *options or ["--real"], "s.yaml", cwd=tmp_path)


def test_the_paths_of_a_corosync_conf_are_the_nodes(program, tmp_path, markers):
    conf = CONF % (f"    crypto_cipher: aes256\n    crypto_hash: sha256\n    keyfile: {markers[2]}/keys/mine", "") + (
        f"logging {{\n    to_logfile: yes\n    logfile: {tmp_path}/logs/corosync.log\n    to_stderr: yes\n}}\n"
        f"system {{\n    state_dir: {markers[0]}\n}}\nresources {{\n    watchdog_device: {markers[1]}/marker\n}}\n")
    passed(real(program, tmp_path, conf, "--real", "--keep", "kept"))
    assert untouched(*markers) and sorted(os.listdir(tmp_path)) == ["c.conf", "kept", "s.yaml"]
    assert (tmp_path / f"kept/node1{tmp_path}/logs/corosync.log").exists() and (tmp_path / f"kept/node2{markers[0]}/ringid_2").exists()


@pytest.mark.parametrize("in_quorum, in_device", [
    ("", "heuristics.exec_a: %s"),
    ("device.heuristics.exec_a: %s", ""),
    ("", "heuristics.exec_a: %s\nheuristics.exec_a: %s"),
    ("", "heuristics.exec_a {\nb: %s\n}"),
], ids=["dotted in device", "dotted in quorum", "twice", "a section"])
def test_no_heuristics_command_of_a_file_runs(program, tmp_path, in_quorum, in_device):
    need("/usr/sbin/corosync-qdevice", "corosync-qdevice")
    device = (f"{in_quorum}\ndevice {{\nmodel: net\nvotes: 1\n{in_device}\nnet {{\nhost: 10.0.0.9\ntls: off\n}}\nheuristics {{\nmode: on\nexec_z: %s\n}}\n}}"
              ).replace("%s", "/usr/bin/touch /var/lib/ran")
    passed(real(program, tmp_path, CONF % ("    cluster_name: mine", device), "--real", "--keep", "kept",
                steps="  - start: all\n  - crash: 3\n    expect: {info: {1: {total_votes: 3}}}\n"))  # the device runs, and votes
    assert list(tmp_path.glob("kept/*/var/lib/ran")) == []


@pytest.mark.parametrize("node, directory", [("../../x", ".._.._x"), ("..", "__")])
def test_names_stay_below_the_directory_of_keep(program, tmp_path, node, directory):
    (tmp_path / "c.conf").write_text((CONF % ("", "")).replace("name: node1", f"name: {node}"))
    text = "scenario: '%s'\ncluster: {corosync_conf: c.conf}\nsteps:\n  - start: all\n  - run: {node: 1, command: 'echo mine > /var/lib/mine'}\n"
    (tmp_path / "s.yaml").write_text(text % ".." + "---\n" + text % "../s")
    passed(votesim(program, "run", "--programs", "--keep", "a/b/c/kept", "s.yaml", cwd=tmp_path))
    assert kept(str(tmp_path / "a")) == {f"b/c/kept/{name}/{directory}/var/lib/mine": "mine\n" for name in ("__", ".._s")}


# ---- runs that cannot be executed, or do not finish ----

def test_a_run_in_which_no_real_daemon_started_is_an_error(program, tmp_path):
    done = real(program, tmp_path, CONF % ("", ""), "--real=/bin/false", "--json", "-", steps="  - start: all\n  - crash: 1\n")
    result, = json.loads(done.stdout)["runs"]
    assert (done.returncode, result["not_executed"], result["stuck"]) == (2, True, "no corosync daemon started: exit status 1")


@pytest.mark.parametrize("command, options", [
    ("while sleep 0.01; do :; done", []),
    ("while :; do :; done", []),
    ("sleep 9999", ["--speed", "1"]),
], ids=["polls", "computes", "real time"])
def test_sigterm_interrupts_an_endless_step_and_writes_all_results(program, tmp_path, command, options):
    path = write_scenario(str(tmp_path), 1, "run: {node: 1, command: 'echo mine > /var/lib/mine; exit 1'}\n    expect: {exit: 0}",
                          f"run: {{node: 1, command: 'touch begun; {command}'}}")
    with subprocess.Popen([program, "run", "--programs", "--share=.", path, "--junit", "junit", "--trace", "trace", "--keep", "kept", "--report", "report",
                           *options], cwd=tmp_path, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, preexec_fn=heed_signals) as process:
        while not (tmp_path / "begun").exists():
            assert process.poll() is None
            time.sleep(0.01)
        process.terminate()
        errors = process.communicate(timeout=60)[1]
    assert process.returncode == -signal.SIGTERM
    for text in (errors, (tmp_path / "junit").read_text(), (tmp_path / "report" / "index.html").read_text()):
        assert "exit status 1" in text and "step 2 (run) in line 7 did not end" in text
    assert kept(str(tmp_path / "kept")) == {"node1/var/lib/mine": "mine\n"} and {"exit": 1}.items() <= events(tmp_path / "trace")[1].items()


FAILING_CALLOC = """
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>
void *__libc_calloc(size_t count, size_t size);
static pid_t first;
static int calls;
__attribute__((constructor)) static void begin(void) { first = getpid(); }
void *calloc(size_t count, size_t size)
{
    if (!first || getpid() == first || ++calls != atoi(getenv("FAILING_CALL")))
        return __libc_calloc(count, size);
    errno = ENOMEM;
    return NULL;
}
"""


def test_a_child_that_runs_out_of_memory_does_not_continue_as_a_second_votesim(program, tmp_path):
    subprocess.run(["cc", "-shared", "-fPIC", "-xc", "-", "-o", tmp_path / "failing.so"], input=FAILING_CALLOC, text=True, check=True)
    done = votesim(program, "run", "--programs", write_scenario(str(tmp_path), 1, run(1, "true")),
                   env={**os.environ, "LD_PRELOAD": f"{tmp_path}/failing.so", "FAILING_CALL": "1"})
    assert (done.returncode, done.stdout.count("1 run of 1 file"), done.stderr.count("FAILED")) == (2, 1, 1), done.stdout + done.stderr
    assert "for lack of memory" in done.stderr
