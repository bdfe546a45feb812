"""What each virtual node provides to its programs: persistent and volatile files, names, addresses and users."""

import json
import os
import pwd
import shutil
import uuid

import pytest

from harness.support import need, votesim

pytestmark = pytest.mark.needs("namespaces, Debian's shell and tools")

PLACES = ("/etc", "/var/lib", "/var/log", "/tmp", "/run", "/dev/shm", "$HOME")


def write_scenario(directory: str, nodes: int, *steps: str) -> str:
    """Writes a scenario that starts all nodes and then runs the steps. Returns its path."""
    path = f"{directory}/s.yaml"
    with open(path, "w", encoding="utf-8") as file:
        file.write(f"scenario: s\ncluster: {{nodes: {nodes}}}\nsteps:\n  - start: all\n" + "".join(f"  - {step}\n" for step in steps))
    return path


def run(node: int, command: str, *output: str) -> str:
    """A step that expects the command to print these lines and exit with status 0."""
    lines = f", output: {json.dumps(output)}" if output else ""
    return f"run: {{node: {node}, command: {json.dumps(command)}}}\n    expect: {{exit: 0{lines}}}"


def test_files_written_on_a_node_are_private_to_it(user):
    directory, call = user
    mark = uuid.uuid4().hex
    write = "; ".join(f"echo {mark} > {place}/{mark}" for place in PLACES)
    count = "ls " + " ".join(f"{place}/{mark}" for place in PLACES) + " 2>/dev/null | wc -l"
    done = call("run", "--programs", write_scenario(directory, 2, run(1, write), run(1, count, "7"), run(2, count, "0")))
    assert done.returncode == 0, done.stderr
    assert [place for place in PLACES if os.path.exists(f"{place}/{mark}")] == []


def test_the_disk_survives_a_crash_and_memory_does_not(user):
    directory, call = user
    write = "for place in /etc /var/lib $HOME /tmp /run /dev/shm; do echo $place > $place/mine; done; rm /etc/issue; sed -i s/root/toor/ /etc/group; sync"
    inspect = "cat /etc/mine /var/lib/mine $HOME/mine; ls /tmp/mine /run/mine /dev/shm/mine /etc/issue 2>/dev/null | wc -l; head -1 /etc/group"
    seen = ("/etc", "/var/lib", "/", "0", "toor")
    done = call("run", "--programs", write_scenario(directory, 2, run(1, write), "crash: [1]", "start: [1]", run(1, inspect, *seen),
                                                    "crash: [1]", "start: [1]", run(1, inspect, *seen)))
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("place", ["/tmp", "/dev/shm", "/var/tmp"])
def test_a_shared_working_directory_is_that_of_the_host(program, place):
    directory = f"{place}/votesim machines-{uuid.uuid4().hex}"
    os.makedirs(f"{directory}/below")
    try:
        path = write_scenario(directory, 2, run(1, "echo one > below/one"), run(2, f"cat '{directory}/below/one'; echo two > '{directory}/two'", "one"))
        done = votesim(program, "run", "--programs", "--share", directory, path)
        assert done.returncode == 0, done.stderr
        with open(f"{directory}/below/one", encoding="utf-8") as one, open(f"{directory}/two", encoding="utf-8") as two:
            assert (one.read(), two.read()) == ("one\n", "two\n")
    finally:
        shutil.rmtree(directory)


def test_with_exec_in_tmp_relative_paths_reach_the_host_and_absolute_ones_the_node(program):
    mark = f"votesim-{uuid.uuid4().hex}"
    path = write_scenario("/tmp", 2, run(1, f"echo one > {mark}; echo two > /tmp/{mark}.own; pwd", "/tmp"),
                          run(2, f"cat {mark}; ls /tmp/{mark}.own 2>/dev/null | wc -l", "one", "0"))
    own = f"/tmp/{mark}.yaml"
    os.rename(path, own)
    try:
        assert votesim(program, "run", "--programs", own).returncode == 1 and not os.path.exists(f"/tmp/{mark}")
        done = votesim(program, "exec", own, "--node", "1", "--", "true")
        assert done.returncode == 0, done.stderr
        assert os.path.exists(f"/tmp/{mark}") and not os.path.exists(f"/tmp/{mark}.own")
    finally:
        os.remove(own)
        os.remove(f"/tmp/{mark}")


# As in containers and on desktops: file systems and single files are mounted in system directories.
MOUNTS = """\
set -e
mount --make-rprivate /
echo there > "$0/file"; chmod 666 "$0/file"; chmod 777 "$0"
mount --bind "$0/file" /etc/issue
mount --bind "$0" /var/cache
mount -t tmpfs empty /var/mail
exec "$@"
"""
# The kernel stacks at most two overlays, so these leave none for the nodes.
DEEP = """\
set -e
mount --make-rprivate /
mount -t tmpfs store "$0"
for dir in etc var; do for number in 1 2; do
    mkdir -p "$0/$dir$number/upper" "$0/$dir$number/work"
    mount -t overlay "$dir$number" -o "lowerdir=/$dir,upperdir=$0/$dir$number/upper,workdir=$0/$dir$number/work" "/$dir"
done; done
exec "$@"
"""


@pytest.mark.parametrize("before", [MOUNTS, DEEP], ids=["mounts", "no overlays"])
def test_files_stay_private_whatever_the_host_has_mounted(user, tmp_path, before):
    if os.geteuid() != 0:
        pytest.skip("mounts are for root")
    directory, call = user
    write = ("for place in /etc /etc/corosync /var/lib /var/cache /var/log /var/mail /tmp; do echo mine > $place/mine; done; "
             "cat /etc/issue /var/cache/* | wc -l; echo more >> /etc/hosts; sync")
    inspect = "ls /etc/mine /etc/corosync/mine /var/lib/mine /var/cache/mine /var/log/mine /var/mail/mine /tmp/mine | wc -l; tail -1 /etc/hosts"
    path = write_scenario(directory, 2, run(1, write), run(1, inspect, "7", "more"), "crash: [1]", "start: [1]", run(1, inspect, "6", "more"),
                          run(2, f"{inspect}; true", "0", "node2"))
    done = call("run", "--programs", "--keep", "kept", path, before=["unshare", "-m", "sh", "-c", before, str(tmp_path)])
    assert done.returncode == 0, done.stderr
    assert [name for name in kept(f"{directory}/kept") if not name.endswith("/mine")] == ["node1/etc/hosts"]
    assert not os.path.exists("/var/cache/mine") and not (tmp_path / "mine").exists()


# ---- names, addresses, settings ------------------------------------------------------------

CONF = """\
# mine
totem {
    version: 2
    cluster_name: mine
}
nodelist {
    node {
        name: anna
        nodeid: 1
        ring0_addr: anna.example.org
        ring1_addr: 192.168.7.1
    }
    node {
        name: bert
        nodeid: 5
        ring0_addr: 10.1.1.2
        ring1_addr: 192.168.7.2
    }
}
quorum {
    provider: corosync_votequorum
    two_node: 1
}
"""


def test_a_nodes_name_and_addresses_are_consistent(user):
    directory, call = user
    inspect = ("hostname; uname -n; cat /etc/hostname; getent ahostsv4 node2 | head -1; getent hosts 10.0.0.1; "
               "ip -o -4 addr show scope global | tr -s ' ' | cut -d' ' -f2,4; "
               "ip route")
    done = call("exec", write_scenario(directory, 3), "--node", "2", "--", "sh", "-c", inspect)
    assert done.stdout.split("\n") == ["node2"] * 3 + [
        "10.0.0.2        STREAM node2", "10.0.0.1        node1", "eth0 10.0.0.2/24", "10.0.0.0/24 dev eth0 proto kernel scope link src 10.0.0.2 ", ""]


def test_the_users_corosync_conf_names_the_nodes(user):
    directory, call = user
    with open(f"{directory}/own.conf", "w", encoding="utf-8") as file:
        file.write(CONF)
    path = write_scenario(directory, 1, "reload: {quorum: {expected_votes: 7}}",
                          run(5, "cat /etc/corosync/corosync.conf", "# mine", "cluster_name: mine", "expected_votes: 7", "name: bert"))
    with open(path, encoding="utf-8") as file:
        text = file.read().replace("{nodes: 1}", "{corosync_conf: own.conf}")
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)
    inspect = ("cmp /etc/corosync/corosync.conf own.conf; hostname; cat /etc/hosts; ip -o -4 addr show scope global | tr -s ' ' | cut -d' ' -f2,4")
    done = call("exec", path, "--node", "1", "--", "sh", "-c", inspect)
    assert done.stdout.splitlines() == ["anna", "127.0.0.1 localhost", "::1 localhost ip6-localhost ip6-loopback",
                                        "10.0.0.1 anna.example.org anna node1", "192.168.7.1 node1-link1", "10.1.1.2 bert node5", "192.168.7.2 node5-link1",
                                        "eth0 10.0.0.1/8", "eth1 192.168.7.1/24"]
    done = call("run", "--programs", path)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("cluster", [
    "{nodes: 3}", "{nodes: [{name: anna, nodeid: 7, quorum_votes: 3}, 2]}",
    "{nodes: 4, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}}",
    "{nodes: 2, quorum: {two_node: 1, wait_for_all: 0}}"])
def test_real_corosync_accepts_the_corosync_conf_of_a_scenario(program, tmp_path, cluster):
    need("corosync", "corosync")
    path = tmp_path / "s.yaml"
    path.write_text(f"scenario: s\ncluster: {cluster}\ntotem: {{token: 5s}}\nsteps:\n  - start: all\n"
                    "  - run: {node: 2, command: corosync -t}\n    expect: {exit: 0}\n"
                    "  - reload: {quorum: {expected_votes: 9}}\n  - run: {node: 2, command: corosync -t && cat /etc/corosync/corosync.conf}\n"
                    "    expect: {exit: 0, output: ['token: 5000', 'expected_votes: 9']}\n")
    done = votesim(program, "run", "--programs", str(path))
    assert done.returncode == 0, done.stderr


def test_a_wiped_disk_loses_its_files(program, tmp_path):
    path = write_scenario(str(tmp_path), 2, run(1, "echo > /var/lib/mine"), "crash: {nodes: [1], wipe: true}", "start: [1]",
                          run(1, "test ! -e /var/lib/mine; cat /etc/hostname", "node1"))
    done = votesim(program, "run", "--programs", path)
    assert done.returncode == 0, done.stderr


def test_uptime_follows_virtual_time_and_the_load_is_zero(program, tmp_path):
    done = votesim(program, "exec", write_scenario(str(tmp_path), 1, "wait: 60s"), "--node", "1", "--", "sh", "-c",
                   "sleep 30; uptime; uptime -s; cut -d. -f1 /proc/uptime")
    assert done.stdout == " 00:00:30 up  1:00,  0 user,  load average: 0.00, 0.00, 0.00\n2029-12-31 23:00:00\n3630\n"


def test_memory_and_cpu_count_do_not_depend_on_the_host(program, tmp_path):
    inspect = "sysconf('SC_PHYS_PAGES') * os.sysconf('SC_PAGE_SIZE') >> 30, os.cpu_count(), os.sysconf('SC_NPROCESSORS_CONF')"
    done = votesim(program, "exec", write_scenario(str(tmp_path), 1, "wait: 60s"), "--node", "1", "--", "sh", "-c",
                   f"/usr/bin/python3 -c \"import os; print(os.{inspect})\"; head -2 /proc/meminfo; grep -c ^cpu /proc/stat; grep -c ^processor /proc/cpuinfo")
    assert done.stdout == "4 2 2\nMemTotal:       4194304 kB\nMemFree:        3145728 kB\n3\n2\n"


CALL = """\
scenario: call
cluster: {nodes: 2}
programs:
  server: {node: 2, run: [/usr/bin/python3, -c, "import socket; socket.create_server(('', 99)).accept()"]}
  client: {node: 1, run: [/usr/bin/python3, -c, "import socket, time; t = time.time(); socket.create_connection(('node2', 99)); print(int(time.time() - t))"]}
steps:
  - start: all
  - run: server
  - partition: [[1], [2]]
  - run: client
  - wait: 4s
  - heal: all
  - wait: 10s
    expect: {output: {client: ['7']}}
"""


def test_connect_retries_like_tcp(program, tmp_path):
    """After 1, 3 and 7 s."""
    (tmp_path / "call.yaml").write_text(CALL)
    done = votesim(program, "run", "--programs", str(tmp_path / "call.yaml"))
    assert done.returncode == 0, done.stdout + done.stderr


# ---- closed connections, and --keep ----------------------------------------------------

ENDS = """\
scenario: ends
cluster: {nodes: 2}
programs:
  server:
    node: 1
    run: [/usr/bin/python3, -c, "import os, socket, time; one, _ = socket.create_server(('', 99)).accept(); time.sleep(3); %s; time.sleep(60)"]
  client: {node: 2, run: [/usr/bin/python3, -c,
                              "import socket, time; t = time.time(); socket.create_connection(('node1', 99)).recv(1); print(int(time.time() - t))"]}
steps:
  - start: all
  - run: server
  - run: client
  - {wait: 5s, expect: {output: {client: ["3"]}}}
  - signal: {server: KILL}
  - {wait: 5s, expect: {exit: {client: 0}}}
"""


@pytest.mark.parametrize("how", ["one.close()", "one.shutdown(socket.SHUT_WR)", "os._exit(0)", "os.execlp('sleep', 'sleep', '60')"])
def test_the_peer_sees_a_closed_connection_at_once(program, tmp_path, how):
    """Nothing else is sent between the nodes."""
    (tmp_path / "s.yaml").write_text(ENDS % how)
    done = votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path)
    assert done.returncode == 0, done.stdout + done.stderr


def test_killing_a_program_closes_its_connections(program, tmp_path):
    (tmp_path / "s.yaml").write_text(ENDS.replace('{output: {client: ["3"]}}', "{exit: {client: running}}") % "pass")
    done = votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path)
    assert done.returncode == 0, done.stdout + done.stderr


def kept(directory: str) -> dict[str, str]:
    """The contents of each file by relative path; "/" for an empty directory."""
    found = {}
    for path, subdirectories, names in os.walk(directory):
        for name in names:
            with open(os.path.join(path, name), encoding="utf-8") as file:
                found[os.path.relpath(os.path.join(path, name), directory)] = file.read()
        if not subdirectories and not names:
            found[os.path.relpath(path, directory)] = "/"
    return found


def test_keep_saves_only_what_the_nodes_wrote(user):
    directory, call = user
    write = ("echo etc > /etc/mine; mkdir -p /var/lib/deep/empty; echo a > /var/lib/deep/a; echo x > /tmp/mine; echo shm > /dev/shm/s; echo run > /run/r; "
             "rm /etc/issue; echo > /etc/away; rm /etc/away; sed -i s/^root:/toor:/ /etc/group")
    steps = (run(1, write), run(2, "echo lost > /tmp/y; echo two > /var/log/mine; sync"), run(3, "cat /etc/passwd"), "crash: [2]")
    done = call("run", "--programs", "--keep", "new/kept", write_scenario(directory, 3, *steps))
    assert done.returncode == 0, done.stderr
    found = kept(f"{directory}/new/kept")
    assert found.pop("node1/etc/group").startswith("toor:")
    assert found == {"node1/etc/mine": "etc\n", "node1/var/lib/deep/empty": "/", "node1/var/lib/deep/a": "a\n", "node1/tmp/mine": "x\n",
                     "node1/dev/shm/s": "shm\n", "node1/run/r": "run\n", "node2/var/log/mine": "two\n"}
    again = call("run", "--programs", "--keep", "new/kept", f"{directory}/s.yaml")
    assert (again.returncode, again.stdout) == (2, "") and "new/kept/node1 already exists" in again.stderr


def test_each_of_several_runs_has_its_own_directory(program, tmp_path):
    (tmp_path / "s.yaml").write_text("scenario: a/b\nmatrix: {n: [1, 2]}\ncluster: {nodes: '${n}'}\nsteps:\n  - start: all\n"
                                     "  - run: {node: 1, command: 'echo ${n} > /var/lib/mine'}\n")
    done = votesim(program, "run", "--programs", "--keep", str(tmp_path / "kept"), "-j", "2", str(tmp_path / "s.yaml"))
    assert done.returncode == 0, done.stderr
    assert kept(str(tmp_path / "kept")) == {f"a_b [n={n}]/node1/var/lib/mine": f"{n}\n" for n in (1, 2)}


def test_keep_reports_a_full_disk(program, tmp_path):
    """The directory has space for only two blocks."""
    if os.geteuid() != 0:
        pytest.skip("mounts are for root")
    scenario = write_scenario(str(tmp_path), 1, run(1, "head -c 100000 /dev/zero > /var/lib/mine"))
    command = ('kept=$1; shift; mkdir -p "$kept"; mount -t tmpfs -o size=8k small "$kept"; "$@" >/dev/null; echo $?; ls "$kept"; '
               'mount -o remount,size=1m "$kept"; "$@" >/dev/null; echo $?; ls "$kept"; wc -c <"$kept/node1/var/lib/mine"')
    done = votesim(["unshare", "-m", "sh", "-c", command, "sh", str(tmp_path / "kept"), program],
                   "run", "--programs", "--keep", str(tmp_path / "kept"), scenario)
    assert done.stdout.split() == ["2", "node1.votesim-partial", "0", "node1", "100000"]
    assert done.stderr == f"votesim: --keep: some of the nodes' files could not be copied to {tmp_path}/kept: node1: No space left on device\n"


# ---- users --------------------------------------------------------------------------

def test_a_program_runs_as_the_user_that_it_names(user):
    """For an unprivileged user, the only mapped uid appears as that user's."""
    directory, call = user
    who = pwd.getpwnam("games")
    inspect = "id -u; id -g; echo $USER $LOGNAME $HOME; : > /tmp/mine; stat -c %U /tmp/mine; echo told > /dev/stdout; date +%Y"
    output = [str(who.pw_uid), str(who.pw_gid), f"games games {who.pw_dir}", "games", "told", "2030"]
    steps = f"run: {{node: 1, user: games, command: {json.dumps(inspect)}}}\n    expect: {{exit: 0, output: {json.dumps(output)}}}"
    done = call("run", "--programs", write_scenario(directory, 1, steps))
    assert done.returncode == 0, done.stderr
    done = call("exec", f"{directory}/s.yaml", "--node", "1", "--user", "games", "--", "id", "-un")
    assert (done.returncode, done.stdout) == (0, "games\n"), done.stderr


def test_an_unknown_user_is_reported_before_anything_starts(program, tmp_path):
    path = tmp_path / "s.yaml"
    path.write_text("scenario: s\ncluster: {nodes: 1}\nprograms:\n  db: {node: 1, user: gamse, run: id}\nsteps:\n  - start: all\n"
                    f"  - run: {{node: 1, command: touch {tmp_path}/there}}\n")
    message = "this host has no user 'gamse': did you mean 'games'?\n"
    for command in (("run", "--programs"), ("swarm", "--programs")):
        done = votesim(program, *command, f"--share={tmp_path}", str(path))
        assert (done.returncode, done.stdout, done.stderr) == (2, "", f"{path}:4:3: user: {message}")
    path.write_text(path.read_text().replace("gamse", "games"))
    done = votesim(program, "exec", str(path), "--node", "1", "--user", "gamse", "--", "id")
    assert (done.returncode, done.stdout, done.stderr) == (2, "", f"votesim: --user: {message}")
    assert not (tmp_path / "there").exists()


# ---- programs that do not run ----------------------------------------------------------

def failure(program: str, path: str) -> tuple[str, str]:
    """The "expected" and "got" lines of the run's only failure."""
    done = votesim(program, "run", "--programs", path, env={"PATH": "/usr/bin:/bin"})
    assert done.returncode == 1 and done.stderr.count("FAILED") == 1, done.stdout + done.stderr
    lines = [line.strip().split("  ", 1) for line in done.stderr.splitlines()]
    found = {message[0]: message[1].strip() for message in lines if len(message) == 2}
    return found["expected"], found["got"]


@pytest.mark.parametrize("command, status, message", [
    (["nosuchprogram"], 127, "nosuchprogram: not found in PATH: /usr/bin:/bin:/usr/local/sbin:/usr/sbin:/sbin"),
    ("nosuchprogram", 127, "nosuchprogram: not found in PATH: /usr/bin:/bin:/usr/local/sbin:/usr/sbin:/sbin"),
    ("nosuchprogram 2>&1", 127, "/bin/sh: 1: nosuchprogram: not found"),
    (["./nowhere"], 127, "./nowhere: No such file or directory"),
    (["./ruby.rb"], 127, "./ruby.rb: bad interpreter: /opt/ruby9 does not exist"),
    (["./windows.sh"], 127, "./windows.sh: the file has Windows line endings, so '/bin/sh' is not found; fix it with `sed -i 's/\\r$//' ./windows.sh`"),
    (["./text"], 126, "./text: Permission denied"),
    (["./folder"], 126, "./folder: is a directory"),
])
def test_a_program_that_cannot_be_run_reports_why(program, tmp_path, command, status, message):
    for name, text in (("ruby.rb", "#! /opt/ruby9 -w\n"), ("windows.sh", "#!/bin/sh\r\necho\r\n")):
        (tmp_path / name).write_bytes(text.encode())
        (tmp_path / name).chmod(0o755)
    (tmp_path / "text").write_text("text")
    (tmp_path / "folder").mkdir()
    path = tmp_path / "s.yaml"
    path.write_text(f"scenario: s\ncluster: {{nodes: 1}}\nprograms:\n  p: {{node: 1, run: {json.dumps(command)}}}\n"
                    "steps:\n  - start: all\n  - run: p\n  - wait: 1s\n")
    means = "was not found" if status == 127 else "could not be executed"
    assert failure(program, str(path)) == (f"p does not exit with {status}, which means that a program {means}",
                                           f'exit status {status}; its last lines: "{message}"')
    with path.open("a") as file:  # the run passes if it expects that status
        file.write(f"    expect: {{exit: {{p: {status}}}}}\n")
    assert votesim(program, "run", "--programs", str(path)).returncode == 0


def test_a_program_whose_node_never_starts_did_not_run(program, tmp_path):
    path = tmp_path / "s.yaml"
    path.write_text("scenario: s\ncluster: {nodes: 2}\nsteps:\n  - start: [1]\n  - wait: 5s\n")
    done = votesim(program, "exec", str(path), "--node", "2", "--", "true")
    assert done.returncode == 1 and "no step starts node 2, so the program did not start" in done.stderr, done.stderr
    path.write_text("scenario: s\ncluster: {nodes: 2}\nsteps:\n  - start: all\n  - crash: [2]\n  - run: {node: 2, command: 'true'}\n")
    assert failure(program, str(path)) == ("the command starts", "node 2 has no power")


# ---- hosts that forbid namespaces -----------------------------------------------------

def test_programs_run_unisolated_if_the_host_allows_namespaces_but_no_mounts(program, tmp_path):
    """As AppArmor's profile for containers does."""
    need("strace", "strace")
    refused = ["strace", "-f", "-o", "/dev/null", "-e", "trace=mount", "-e", "inject=mount:error=EACCES"]
    done = votesim([*refused, program], "exec", write_scenario(str(tmp_path), 1), "--node", "1", "--", "echo", "runs")
    assert (done.returncode, done.stdout) == (0, "runs\n")
    assert done.stderr.startswith("votesim: user namespaces are forbidden here (cannot make the run's mounts private: Permission denied), "
                                  "so programs run directly on the host")


def test_keep_needs_namespaces(program, tmp_path):
    forbidden = ["unshare", "-Urm", "sh", "-c", 'echo 0 > /proc/sys/user/max_user_namespaces; exec "$@"', "sh", program]
    done = votesim(forbidden, "exec", write_scenario(str(tmp_path), 1), "--node", "1", "--keep", str(tmp_path / "kept"), "--", "true")
    assert done.returncode != 0 and "--keep needs isolated nodes: user namespaces are forbidden here" in done.stderr


def test_a_long_search_leaves_no_zombies_to_an_init_that_never_reaps(program, tmp_path):
    """As in a container whose pid 1 is `tail -f`. Only the last runs' nodes outlive votesim."""
    lazy_init = """if True:
        import ctypes, os, subprocess, sys
        ctypes.CDLL(None).prctl(36, 1)  # PR_SET_CHILD_SUBREAPER
        subprocess.run(sys.argv[1:], check=True, capture_output=True)
        print(len(open(f"/proc/self/task/{os.getpid()}/children").read().split()))"""
    done = votesim(["/usr/bin/python3", "-c", lazy_init, program], "run", "--programs", "--seeds", "1..60",
                   write_scenario(str(tmp_path), 3, *(run(node, "true") for node in (1, 2, 3))))
    assert done.returncode == 0, done.stderr
    assert int(done.stdout) < 30
