"""A run comes out the same twice, whatever a program asks its machine; and `run --twice` finds a run that does not."""

import json
import re
import subprocess

import pytest

from harness.support import need, votesim
from .test_anything import BUILT, build
from .test_escapes import probes, shell
from .test_machines import run, write_scenario

pytestmark = pytest.mark.needs("namespaces, gcc, languages")

COUNTS_ITS_RUNS = "echo x >> count; echo same; echo run $(wc -l < count)"


def go_choices():
    need("go", "golang-go")
    return build("choices", "go", "build", "-o", f"{BUILT}/choices", "choices.go")


def using(interpreter, package, arguments):
    need(interpreter, package)
    return f"{interpreter} {arguments}"


def java_choices():
    need("javac", "default-jdk-headless")
    build("Choices.class", "javac", "-d", BUILT, "Choices.java")
    return f"java -cp {BUILT} Choices"


@pytest.mark.parametrize("command", [
    pytest.param(go_choices, id="go"),
    pytest.param(lambda: f"{probes()} counter", id="rdtsc"),
    pytest.param(lambda: """perl -e 'my %h = map {$_, 1} 1..20; print keys %h, rand, \\%h'""", id="perl"),
    pytest.param(lambda: "/usr/bin/python3 -c 'import os, uuid; print(hash(\"a\"), id(0), uuid.uuid4(), os.times(), "
                         "os.pread(os.open(\"/dev/urandom\", 0), 8, 0))'", id="python"),
    pytest.param(lambda: "cd /proc; cat uptime stat vmstat sys/kernel/random/* 1/stat self/stat self/status self/statm self/smaps_rollup self/io; "
                         "sleep 1 & ps aux | tail -n +3; top -bn2 -d1; df /tmp", id="proc"),
    pytest.param(lambda: using("ruby", "ruby", "-e 'p rand, Object.new.hash'"), id="ruby", marks=pytest.mark.full),
    pytest.param(lambda: using("node", "nodejs", "-p 'Math.random() + crypto.randomUUID() + process.hrtime()' -r crypto"), id="node", marks=pytest.mark.full),
    pytest.param(java_choices, id="java", marks=pytest.mark.full),
])
def test_what_is_left_to_chance_follows_the_seed(program, tmp_path, command):
    done = votesim(program, "run", "--programs", "--twice", "--strict", "--seeds", "1..2", write_scenario(str(tmp_path), 1, run(1, command())))
    assert done.returncode == 0, done.stderr
    assert len(set(re.findall(r"^held +(\w+)", done.stdout, re.MULTILINE))) == 2


def test_the_random_bytes_of_nss_do_not_depend_on_the_hosts_files(program, tmp_path):
    """NSS reads the status of /var/tmp. corosync loads it, and the IVs of knet's packets come from it."""
    (tmp_path / "iv.py").write_text("import ctypes\nctypes.CDLL('libnss3.so', ctypes.RTLD_GLOBAL).NSS_NoDB_Init(None)\n"
                                    "iv = ctypes.create_string_buffer(16)\n"
                                    "assert ctypes.CDLL(None).PK11_GenerateRandom(iv, 16) == 0\nprint(iv.raw.hex())\n")
    ivs = [shell(program, tmp_path, f"touch -d @{time} /var/tmp; /usr/bin/python3 iv.py").stdout.split()[0] for time in (1, 2)]
    assert ivs[0] == ivs[1] != "0" * 32 and len(ivs[0]) == 32


def test_the_time_stamp_counter_follows_virtual_time(program, tmp_path):
    assert shell(program, tmp_path, f"{probes()} counter").stdout.startswith("2000 MHz\n")


def test_sigsegv_behaves_as_on_the_host(program, tmp_path):
    command = f"ulimit -c 0; {probes()} segv; echo $?"
    native = subprocess.run(["sh", "-c", command], capture_output=True, text=True, check=True).stdout
    assert native.count("signal 11") == 2 and shell(program, tmp_path, command).stdout == native


def test_the_affinity_mask_has_the_nodes_cpus(program, tmp_path):
    done = shell(program, tmp_path, f"{probes()} cpus; taskset -c 1 grep Cpus_allowed_list /proc/self/status")
    assert done.stdout == "2 CPUs, on 0\n1 CPU, on 1\nEINVAL\nESRCH\nEFAULT\nCpus_allowed_list:\t1\n"


def test_gomaxprocs_is_the_nodes_cpu_count_unless_the_user_sets_it(program, tmp_path, monkeypatch):
    monkeypatch.delenv("GOMAXPROCS", raising=False)
    assert shell(program, tmp_path, "echo $GOMAXPROCS $(nproc)").stdout == "2 2\n"
    monkeypatch.setenv("GOMAXPROCS", "5")
    assert shell(program, tmp_path, "echo $GOMAXPROCS").stdout == "5\n"


def test_process_states_are_those_of_the_simulation(program, tmp_path):
    state = "read -r _ _ state _ < /proc/$!/stat; printf $state; "
    done = shell(program, tmp_path, f"sleep 9 & {state} sleep 1; {state} kill -STOP $!; {state} grep State /proc/$$/status")
    assert done.stdout == "RSTState:\tS (sleeping)\n"


def test_an_orphan_is_gone_as_soon_as_it_has_exited(program, tmp_path):
    script = "for (1..100) { pipe R, W; fork or do { print W fork || exit; exit }; close W; $pid = <R>; wait; $found += kill 0, $pid } print $found"
    assert shell(program, tmp_path, f"perl -e '{script}'").stdout == "0"


def test_a_file_in_proc_is_renewed_when_it_is_rewound(program, tmp_path):
    done = shell(program, tmp_path, """perl -e 'open F, "/proc/uptime"; for (1, 2) { sysseek F, 0, 0; sysread F, $text, 99; print int $text, " "; sleep 5 }'""")
    assert done.stdout == "3600 3605 "


@pytest.mark.parametrize("options", [(), ("--real",)])
def test_each_node_has_its_own_clock_and_each_boot_its_own_id_and_uptime(program, tmp_path, options):
    if options:
        need("corosync", "corosync")
    facts = "echo $(date +%s%N) $(cat /proc/sys/kernel/random/boot_id /proc/uptime) $(perl -MTime::HiRes=clock_gettime -e 'print clock_gettime 1') >> facts"
    steps = (run(1, facts), run(2, facts), "stop: 1", "start: 1", run(1, facts), "crash: 1", "start: 1", "wait: 20s", run(1, facts))
    done = votesim(program, "run", "--programs", "--share", str(tmp_path), *options, write_scenario(str(tmp_path), 2, *steps))
    assert done.returncode == 0, done.stderr
    times, ids, uptimes, _, monotonic = zip(*(line.split() for line in (tmp_path / "facts").read_text().splitlines()))
    skew_ns = abs(int(times[0]) - int(times[1]))
    assert skew_ns % 100_000 and (options or skew_ns < 1_000_000)  # with real daemons, the steps take time
    assert ids[0] == ids[2] and len(set(ids)) == 3
    assert float(uptimes[2]) > 3600 and 30 < float(uptimes[3]) < 45
    assert [float(seconds) for seconds in monotonic] == pytest.approx([float(seconds) for seconds in uptimes], abs=0.02)


@pytest.mark.parametrize("option", ["--junit", "--json", "--tap", "--markdown", "--github", "--gitlab"])
def test_twice_shows_the_first_event_that_differs(program, tmp_path, option):
    done = votesim(program, "run", "--programs", "--share", str(tmp_path), "--twice", option, "-", write_scenario(str(tmp_path), 1, run(1, COUNTS_ITS_RUNS)))
    assert done.returncode == 1
    assert re.search(r"in the first run.*run 1.*\n.*in the second run.*run 2(.*\n)*.*reproduce.* --twice", done.stderr)
    assert "run 1" in done.stdout and "run 2" in done.stdout


def test_twice_finds_a_difference_at_the_end_of_a_long_line(program, tmp_path):
    done = votesim(program, "run", "--programs", "--share", str(tmp_path), "--twice",
                   write_scenario(str(tmp_path), 1, run(1, "echo x >> count; printf %2000s $(wc -l < count)")))
    assert done.returncode == 1 and "in the second run" in done.stderr


def test_twice_changes_nothing_in_the_report_of_a_reproducible_run(program, tmp_path):
    (tmp_path / "s.yaml").write_text("{scenario: s, tags: [undecided], cluster: {nodes: 3}, steps: [start: [1, 2], "
                                     "{start: 3, expect: {within: 3200ms, quorate: {3: true}}}]}")
    once, twice = (votesim(program, "run", "--json", "-", "-j2", "--seeds", "1..8", *option, str(tmp_path / "s.yaml"))
                   for option in ((), ("--twice",)))
    assert (twice.returncode, twice.stdout.replace(" --twice", "")) == (once.returncode, once.stdout)
    assert {run["failed"] for run in json.loads(once.stdout)["runs"]} == {False, True}, "a seed changes the time of the join"


def test_twice_keeps_the_files_of_the_first_run(program, tmp_path):
    path = write_scenario(str(tmp_path), 1, run(1, "echo x >> count; cp count /var/count; ln -s count /var/link"))
    done = votesim(program, "run", "--programs", "--share", str(tmp_path), "--twice", "--keep", f"{tmp_path}/kept", path)
    assert (done.returncode, (tmp_path / "kept/node1/var/link").read_text()) == (0, "x\n"), done.stderr


def test_twice_refuses_a_recording(program, tmp_path):
    votesim(program, "run", "--programs", "--record", f"{tmp_path}/r", write_scenario(str(tmp_path), 1, run(1, "true")))
    done = votesim(program, "run", "--twice", f"{tmp_path}/r")
    assert done.returncode == 2 and "use --twice with the scenario" in done.stderr
