"""The limit on a virtual node's memory. Each test takes a bounded amount, so it ends even if the limit fails."""

import pathlib
import shutil
import subprocess

import pytest

from harness.support import ROOT, missing, need, votesim

from .machine_runs import command, compile_c, python, run, write_scenario

pytestmark = pytest.mark.needs("namespaces, Debian's shell and tools")

HOG = pathlib.Path(ROOT, "harness", "tests", "data", "backend", "memory_hog.c").read_text()
SMALL = {"cluster": {"nodes": 1, "memory": "64M"}, "tags": ["out-of-memory"]}


@pytest.fixture(scope="module")
def hog(tmp_path_factory):
    directory = tmp_path_factory.mktemp("hog")
    compile_c(directory, "hog", HOG, "-O1")
    return directory / "hog"


@pytest.fixture
def directory(hog, tmp_path):
    shutil.copy(hog, tmp_path)
    return tmp_path


def fill(path, node=1):
    """Prints how many MiB it could write."""
    return command(f"dd if=/dev/zero of={path} bs=64k count=3000 2> /dev/null; echo $(($(stat -c %s {path}) >> 20))", node)


def warnings(program, directory, *options):
    done = votesim(program, "run", "--programs", "--strict", *options, "s.yaml", cwd=directory, timeout=300)
    text = " ".join((done.stdout + done.stderr).split())
    assert done.returncode == 1 and "[out-of-memory]" in text, text
    return text


@pytest.mark.parametrize("method, error", [("large", "ENOMEM"), ("small", "ENOMEM"), ("thread", "ENOMEM"), ("growing", "ENOMEM"), ("shared", "ENOMEM"),
                                           ("segment", "ENOMEM"), ("memfd", "ENOSPC"), ("unlinked", "ENOSPC")])
def test_allocation_fails_at_the_limit(program, directory, method, error):
    taken, result = run(program, directory, [command(["./hog", method, "200"])], "--twice", **SMALL)[0].split()
    assert 54 <= int(taken) <= 64 and result == error


@pytest.mark.parametrize("path", ["/var/lib/f", "/tmp/f", "/dev/shm/f", "/run/f", "/f"])
def test_writing_fails_at_the_limit_until_the_file_is_removed(program, tmp_path, path):
    overwrite = command(f"dd if=/dev/zero of={path} bs=64k count=100 conv=notrunc status=none")
    first, second = run(program, tmp_path, [fill(path), overwrite, command(f"rm {path}"), fill(path)], "--twice", **SMALL)
    assert first == second and 52 <= int(first) <= 56


def test_programs_and_files_share_one_limit_and_each_node_has_its_own(program, directory):
    steps = [{"run": "hog"}, {"wait": "1s"}, fill("/var/lib/f"), fill("/var/lib/f", 2), {"signal": {"hog": "KILL"}, "expect": {"exit": {"hog": 137}}},
             command(["./hog", "large", "200"], 2)]
    lines = run(program, directory, steps, programs={"hog": {"node": 1, "run": ["./hog", "large", "30", "and stay"]}},
                cluster={"nodes": 2, "memory": "64M"}, tags=["out-of-memory"])
    assert lines[0] == "30 all" and 22 <= int(lines[1]) <= 26 and 52 <= int(lines[2]) <= 56 and 6 <= int(lines[3].split()[0]) <= 10


def test_shared_directories_and_freed_memory_do_not_count(program, directory):
    steps = [command("dd if=/dev/zero of=big bs=1M count=80 status=none; rm big"), command("for i in 1 2 3; do ./hog large 40; done")]
    assert run(program, directory, steps, "--share", ".", cluster=SMALL["cluster"]) == ["40 all"] * 3


def test_forked_processes_count_shared_pages_once(program, tmp_path):
    code = "import os, time\ndata = b'x' * (30 << 20)\nfor _ in range(5):\n if not os.fork(): time.sleep(1); os._exit(0)\nprint(len(b'y' * (10 << 20)))"
    assert run(program, tmp_path, [python(code)], cluster=SMALL["cluster"]) == [str(10 << 20)]


def test_a_disk_that_tracks_unsynced_changes_frees_removed_files(program, tmp_path):
    steps = [command("for i in 1 2 3 4; do dd if=/dev/zero of=/var/lib/$i bs=1M count=40 status=none && rm /var/lib/$i || exit; done")]
    run(program, tmp_path, steps, cluster={"nodes": 1, "memory": "64M", "unsynced": "lost"})


def test_a_full_node_reboots_with_its_files(program, tmp_path):
    steps = [fill("/var/lib/f"), command("sync; rm /var/lib/f"), {"crash": {"node": 1, "unsynced": "lost"}}, {"start": 1},
             command("echo $(($(stat -c %s /var/lib/f) >> 20))")]
    before, after = run(program, tmp_path, steps, **SMALL)
    assert before == after


@pytest.mark.parametrize("method", ["reserved", "sparse"])
def test_touching_beyond_the_limit_kills_the_program_and_the_node_goes_on(program, directory, method):
    write_scenario(directory, [command(["./hog", method, "1000"], exit=137), command("rm -f /var/lib/sparse; ./hog large 40", output=["40 all"])],
                   cluster=SMALL["cluster"])
    text = warnings(program, directory, "--twice")
    assert "'hog' was killed" in text and text.count("FAILED") == 1


def test_the_kill_comes_at_the_same_virtual_time_in_every_run(program, directory):
    last = {run(program, directory, [command(["./hog", "slowly", "200"], exit=137)], **SMALL)[-1] for _ in range(3)}
    assert len(last) == 1 and 64 <= int(last.pop()) <= 72


def test_the_run_says_who_ran_out_and_so_does_its_recording(program, directory):
    write_scenario(directory, [command("./hog large 200"), fill("/var/lib/f")], cluster=SMALL["cluster"])
    text = warnings(program, directory, "--record", "r")
    assert "'hog' could not allocate" in text and "memory limit of 64M" in text and "'dd' could not write to a file" in text
    assert "[out-of-memory]" in votesim(program, "run", "r", cwd=directory).stderr


def test_empty_files_are_limited_too(program, tmp_path):
    code = "import os\ntry:\n for i in range(30000): os.mknod(f'/var/lib/{i}')\nexcept OSError as error: print(error.strerror)"
    write_scenario(tmp_path, [python(code, output=["No space left"]), {"crash": 1}, {"start": 1}, command("true")], cluster=SMALL["cluster"])
    text = warnings(program, tmp_path)
    assert "could not create a file" in text and text.count("FAILED") == 1


def test_the_default_limit_is_what_the_node_shows(program, tmp_path):
    code = ("import mmap, os\nprint(os.sysconf('SC_PHYS_PAGES') >> 8, open('/proc/meminfo').read().split()[1])\nfor size in 3, 5:\n"
            " try: mmap.mmap(-1, size << 30); print('ok')\n except OSError as error: print(error.errno)")
    assert run(program, tmp_path, [python(code)], tags=["out-of-memory"]) == ["4096 4194304", "ok", "12"]
    assert run(program, tmp_path, [python(code)], **SMALL) == ["64 65536", "12", "12"]


@pytest.mark.full("time")
@pytest.mark.parametrize("method", ["large", "slowly"])
def test_a_large_limit_is_as_exact(program, directory, method):
    """Here the checks of each call begin only when a sample finds the node near its limit."""
    steps = [command(["./hog", method, "1400"], exit=0 if method == "large" else 137)]
    assert 1195 <= int(run(program, directory, steps, "--twice", cluster={"nodes": 1, "memory": "1200M"}, tags=["out-of-memory"])[-1].split()[0]) <= 1216


@pytest.mark.parametrize("step, message", [(fill("/var/lib/f"), "could not write"), (command(["./hog", "large", "1000"], exit=137), "'hog' was killed")])
def test_the_limit_holds_in_running_time(program, directory, step, message):
    write_scenario(directory, [step], cluster=SMALL["cluster"])
    text = warnings(program, directory, "--time", "running")
    assert message in text and text.count("FAILED") == 1


GO = """package main
import ("fmt"; "os"; "strconv")
func main() {
    count, _ := strconv.Atoi(os.Args[1])
    var all [][]byte
    for len(all) < count { block := make([]byte, 1 << 20); for i := 0; i < len(block); i += 4096 { block[i] = 1 }; all = append(all, block) }
    fmt.Println(len(all), "all")
}"""
JAVA = """public class Hog { public static void main(String[] words) {
    var all = new java.util.ArrayList<byte[]>();
    while (all.size() < 4 * Integer.parseInt(words[0])) all.add(new byte[1 << 18]);
    System.out.println(all.size() / 4 + " all"); } }"""


def build(directory, runtime):
    """Returns the command that takes as many MiB as its last argument says."""
    if runtime in ("address", "thread"):
        compile_c(directory, "hog", HOG, f"-fsanitize={runtime}")
        return "./hog large"
    compiler, name, source, run_it = {"go": (["go", "build"], "hog.go", GO, "./hog"), "java": (["javac"], "Hog.java", JAVA, "java -Xmx600m Hog")}[runtime]
    need(compiler[0], "golang-go" if runtime == "go" else "default-jdk-headless")
    (directory / name).write_text(source)
    subprocess.run([*compiler, name], cwd=directory, check=True)
    return run_it


@pytest.mark.full("time")
@pytest.mark.parametrize("runtime, most", [("address", 500), ("thread", 150), ("go", 500), ("java", 500)])
def test_runtimes_that_reserve_large_ranges_run_and_are_limited(program, tmp_path, runtime, most):
    take, cluster = build(tmp_path, runtime), {"nodes": 1, "memory": "256M"}
    assert run(program, tmp_path, [command(f"{take} 20")], cluster=cluster) == ["20 all"]
    write_scenario(tmp_path, [command(f"{take} {most} > out 2>&1; true")], cluster=cluster)
    warnings(program, tmp_path, "--share=.")
    assert f"{most} all" not in (tmp_path / "out").read_text()


LEAK = """#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
int epoll_wait(int fd, struct epoll_event *events, int count, int timeout) {
    static int leaks;
    static time_t start;
    start = start ? start : time(NULL);
    if (time(NULL) > start + 10 && leaks++ < 300) memset(malloc(2 << 20), 1, 2 << 20);
    return epoll_pwait(fd, events, count, timeout, NULL);
}"""


def test_a_leaking_corosync_runs_out_of_memory(program, tmp_path):
    corosync = shutil.which("corosync", path="/usr/sbin:/usr/local/sbin")
    if not corosync:
        missing("corosync", "corosync")
    compile_c(tmp_path, "leak.so", LEAK, "-shared", "-fPIC")
    (tmp_path / "corosync").write_text(f'#!/bin/sh\nLD_PRELOAD=$LD_PRELOAD:{tmp_path}/leak.so exec {corosync} "$@"\n')
    (tmp_path / "corosync").chmod(0o755)
    write_scenario(tmp_path, [{"wait": "60s", "expect": {"quorate": True}}], cluster={"nodes": 2, "memory": "128M"})
    assert votesim(program, "run", "--real", "--strict", "s.yaml", cwd=tmp_path).returncode == 0
    assert "'corosync' could not allocate" in warnings(program, tmp_path, f"--real={tmp_path}/corosync")


def test_the_run_ends_before_the_host_is_out_of_memory(program, directory):
    """In a mount namespace of the test's own, /proc/meminfo claims that 20 MiB are left."""
    (directory / "meminfo").write_text("MemTotal: 8000000 kB\nMemAvailable: 20480 kB\n")
    write_scenario(directory, [command(["./hog", "large", "600"])])
    script = f"mount --bind meminfo /proc/meminfo && exec {program} run --programs s.yaml"
    done = subprocess.run(["unshare", "--map-root-user", "--mount", "sh", "-c", script], cwd=directory, capture_output=True, text=True, timeout=120)
    assert done.returncode == 2 and "the host is running out of memory" in " ".join((done.stdout + done.stderr).split())


CGROUPS = {"0::": {"memory.max": "{limit}", "memory.current": "{used}", "memory.stat": "anon 1\nactive_file 0\ninactive_file {cache}"},
           "memory:": {"memory/memory.limit_in_bytes": "{limit}", "memory/memory.usage_in_bytes": "{used}",
                       "memory/memory.stat": "cache 1\ntotal_inactive_file 0\ntotal_active_file {cache}"}}


@pytest.mark.parametrize("cache, status", [(0, 2), (900 << 20, 0)])
def test_the_run_ends_before_its_container_is_out_of_memory(program, directory, cache, status):
    """Likewise, the topmost cgroup of each version that the host has claims that 20 MiB are left, beside its page cache."""
    write_scenario(directory, [command(["./hog", "large", "600"])])
    versions = [files for controller, files in CGROUPS.items() if controller in pathlib.Path("/proc/self/cgroup").read_text()]
    assert versions
    for files in versions:
        shutil.rmtree(directory / "cgroup", ignore_errors=True)
        (directory / "cgroup/memory").mkdir(parents=True)
        for name, text in files.items():
            (directory / "cgroup" / name).write_text(text.format(limit=1024 << 20, used=1004 << 20, cache=cache) + "\n")
        script = f"mount --bind cgroup /sys/fs/cgroup && exec {program} run --programs s.yaml"
        done = subprocess.run(["unshare", "--map-root-user", "--mount", "sh", "-c", script], cwd=directory, capture_output=True, text=True, timeout=120)
        assert done.returncode == status and ("and 20M are left" in " ".join(done.stderr.split())) == bool(status), done.stderr


def test_df_shows_the_limit_and_what_files_have_left(program, tmp_path):
    df = command("echo $(df -m --output=size,avail /var/lib /tmp | tail -2)")
    steps = [df, command("head -c 20M /dev/zero > /var/lib/f"), df, fill("/var/lib/g"), df, command("rm /var/lib/[fg]; sleep 6"), df]
    empty, written, _, full, emptied = ([int(word) for word in line.split()] for line in run(program, tmp_path, steps, **SMALL))
    assert empty == emptied == [64, 56, 64, 56] and written == [64, 36, 64, 36] and full[1] <= 2
    assert run(program, tmp_path, [df]) == ["4096 3840 4096 3840"]
