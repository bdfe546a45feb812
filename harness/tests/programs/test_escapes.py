"""No program leaves the simulation unnoticed: it stays inside, or the run has a warning or a verdict that names it."""

import json
import os
import shutil
import subprocess
from pathlib import Path

import pytest

from harness.support import need, votesim
from .test_anything import BUILT, build
from .test_machines import run, write_scenario

pytestmark = pytest.mark.needs("namespaces, gcc")

as_root = pytest.mark.skipif(os.geteuid() != 0, reason="only root can map more than one user id")
NOW = "time 1893456000"
AS_NOBODY = "setpriv --reuid=65534 --regid=65534 --clear-groups"


def probes(*options):
    name = "probes" + "".join(options)
    return build(name, "gcc", "-O1", *options, "probes.c", "-o", f"{BUILT}/{name}", "-pthread")


def shell(program, directory, command):
    return votesim(program, "exec", write_scenario(str(directory), 1, "wait: 60s"), "--node", "1", "--", "sh", "-c", command)


def report(program, directory, command, *options):
    """The exit status, and the run in the JSON report."""
    done = votesim(program, "run", "--programs", "--json", "-", *options, write_scenario(str(directory), 1, run(1, command)))
    return done.returncode, json.loads(done.stdout)["runs"][0]


def warnings_of(result):
    return [json.dumps(verdict) for verdict in result["verdicts"] if verdict.get("warning")]


@as_root
@pytest.mark.parametrize("command, ids", [
    ("setpriv --euid=65534 /tmp/p ids", "uid 0 euid 65534 gid 0 egid 0 secure 1"),
    ("setpriv --egid=65534 --keep-groups /tmp/p ids", "uid 0 euid 0 gid 0 egid 65534 secure 1"),
    ("setpriv --euid=65534 /tmp/static ids", "uid 0 euid 65534 gid 0 egid 0 secure 1"),
    ("setpriv --euid=65534 env -i /tmp/p ids", "uid 0 euid 65534 gid 0 egid 0 secure 1"),
    (f"chmod u+s /tmp/p; {AS_NOBODY} /tmp/p ids", "uid 65534 euid 0 gid 65534 egid 65534 secure 1"),
    (f"chmod g+s /tmp/p; {AS_NOBODY} /tmp/p ids", "uid 65534 euid 65534 gid 65534 egid 0 secure 1"),
    ("runuser -u nobody /tmp/p ids", "uid 65534 euid 65534 gid 65534 egid 65534 secure 0"),
    ("su nobody -s /bin/sh -c '/tmp/p ids'", "uid 65534 euid 65534 gid 65534 egid 65534 secure 0"),
    (f"setcap cap_net_raw+ep /tmp/p; {AS_NOBODY} /tmp/p ids", "uid 65534 euid 65534 gid 65534 egid 65534 secure 1"),
])
def test_a_program_with_other_ids_stays_inside(program, tmp_path, command, ids):
    if "setcap" in command:
        need("setcap", "libcap2-bin")
    done = shell(program, tmp_path, f"cp {probes()} /tmp/p; cp {probes('-static')} /tmp/static; {command}")
    # su and runuser log to syslog, which is part of a program's output.
    errors = [line for line in done.stderr.splitlines() if not line.startswith(("pam_", "(to nobody) root"))]
    assert (done.stdout, errors) == (f"{ids} {NOW}\n", [])


@pytest.mark.parametrize("linking", [(), ("-static",)])
def test_every_kind_of_exec_stays_inside(program, tmp_path, linking):
    target = probes(*linking)
    done = shell(program, tmp_path, f"env -i {target} ids; {probes()} fexecve {target}; {probes()} memfd {target}; "
                 f"echo '#!{target} ids' > /tmp/s; chmod +x /tmp/s; /tmp/s; {target} ids $(seq 20000); cp {target} /tmp/p; chmod -x /tmp/p; /tmp/p ids")
    assert (done.stdout, done.returncode) == (f"uid 0 euid 0 gid 0 egid 0 secure 0 {NOW}\n" * 5, 126), done.stderr


def test_a_program_can_change_its_user_whoever_starts_votesim(user):
    directory, call = user
    script = "install -d -o 1 -g 1 /run/own && setpriv --reuid=1 --regid=1 --clear-groups sh -c 'id -u; id -g; stat -c %u /run/own; ! setpriv --reuid=2 true'"
    done = call("exec", write_scenario(directory, 1), "--node", "1", "--", "sh", "-c", script)
    assert (done.stdout, done.returncode) == ("1\n1\n1\n", 0), done.stderr
    assert "refused-syscall" not in done.stderr


@pytest.mark.parametrize("number, error, call", [(101, "EPERM", "ptrace()"), (999, "ENOSYS", "system call 999"),
                                                 (0x40000027, "ENOSYS", "system call 1073741863"), (435, "ENOSYS", None), (334, "ENOSYS", None)])
def test_a_refused_call_is_reported_once_unless_it_is_a_routine_probe(program, tmp_path, number, error, call):
    command = f"test $({probes()} call {number}) = {error} && {probes()} call {number}"
    status, result = report(program, tmp_path, command)
    assert status == len(warnings_of(result)) == bool(call)
    assert all(f"'probes' called {call}" in warning and "refused-syscall" in warning for warning in warnings_of(result))


def test_a_recording_keeps_the_warning_and_a_tag_silences_it(program, tmp_path):
    path = write_scenario(str(tmp_path), 1, run(1, f"{probes()} call 999"))
    assert votesim(program, "run", "--programs", "--record", f"{tmp_path}/r", path).returncode == 1
    assert "[refused-syscall]" in votesim(program, "run", f"{tmp_path}/r").stderr
    with open(path, "a", encoding="utf-8") as file:
        file.write("tags: [refused-syscall]\n")
    assert votesim(program, "run", "--programs", "--strict", path).returncode == 0


@pytest.mark.parametrize("command, call", [("chroot /usr /bin/true", "execve(true)"), ("unshare --pid --fork true", "unshare(CLONE_NEWPID)")])
def test_a_call_that_would_lead_out_of_the_simulation_is_refused(program, tmp_path, command, call):
    status, result = report(program, tmp_path, f"! {command}")
    assert status == 1 and [call in warning for warning in warnings_of(result)] == [True]


def test_a_child_that_was_forked_in_a_chroot_is_still_watched(program, tmp_path):
    done = shell(program, tmp_path, """perl -e 'chroot "/usr"; fork or unpack "p", pack "Q", 8; wait; print $? & 127'""")
    assert done.stdout == "11"


@pytest.mark.full
def test_a_call_that_blocks_in_the_kernel_ends_in_a_verdict(program, tmp_path):
    done = votesim(program, "run", "--programs", write_scenario(str(tmp_path), 1, run(1, f"{probes()} block")))
    assert done.returncode == 1 and "'probes' is blocked inside the kernel in read()" in done.stderr


@pytest.mark.parametrize("start", [["./outsider"], ["sh", "-c", "./outsider; true"],
                                   ["/usr/bin/python3", "-c", "import os; os.system('exec ./outsider')"]])
@pytest.mark.parametrize("call", ["60", pytest.param("34", marks=pytest.mark.full)], ids=["exits", "pauses"])
def test_a_program_that_ignores_ld_preload_ends_in_a_verdict(program, tmp_path, start, call):
    """Its dynamic linker makes a single system call."""
    source = f'__asm__(".globl _start; _start: mov ${call}, %eax; xor %edi, %edi; syscall");'
    subprocess.run(["gcc", "-nostdlib", "-static-pie", "-xc", "-", "-o", f"{tmp_path}/linker"], input=source, text=True, check=True)
    subprocess.run(["gcc", f"-Wl,--dynamic-linker={tmp_path}/linker", "-xc", "-", "-o", f"{tmp_path}/outsider"], input="int main(){}", text=True, check=True)
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nprograms:\n  p: {node: 1, run: " + json.dumps(start) +
                                     "}\nsteps:\n  - start: all\n  - run: p\n  - wait: 1s\n")
    done = votesim(program, "run", "--programs", f"{tmp_path}/s.yaml")
    assert done.returncode == 1 and "'outsider' has left the simulation" in done.stderr


def test_ldd_and_a_missing_library_are_no_escapes(program, tmp_path):
    broken = Path(shutil.copy("/bin/true", tmp_path))
    broken.write_bytes(broken.read_bytes().replace(b"libc.so.6", b"libq.so.6"))
    done = shell(program, tmp_path, f"ldd /bin/true | grep -c libc; {broken}; echo $?")
    assert (done.returncode, done.stdout) == (0, "1\n127\n")


@pytest.mark.full
def test_a_run_says_that_a_child_of_a_program_was_preempted(program, tmp_path):
    status, result = report(program, tmp_path, "perl -e '1 while ++$n' & sleep 0.01; kill -9 $!")
    assert status == 0 and ["preempted" in warning and "'perl'" in warning for warning in warnings_of(result)] == [True]
