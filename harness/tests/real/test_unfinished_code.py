"""A line that never ran has the count 0, however its process ended.

Generated programs keep their own record: each statement first counts itself in a shared file, without any call. So the
record is exact at every moment, and owes nothing to the compilers' counters.
"""

import random
import re
import struct
import subprocess

import pytest

from harness.support import need, votesim

pytestmark = pytest.mark.needs("a compiler", "virtual nodes")

GCC = "gcc --coverage"
CLANG = "clang -fprofile-instr-generate -fcoverage-mapping"
RECORD_LINES = 1024
HEAD = f"""#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>
#define RAN (record[__LINE__]++)
static volatile unsigned *record, fuse, dice, sink;
static unsigned *volatile good = (unsigned *)&sink;
static void leave(int number) {{ _exit(3); }}
static void begin(char **words) {{
    record = mmap(0, {4 * RECORD_LINES}, PROT_READ | PROT_WRITE, MAP_SHARED, open(words[1], O_RDWR), 0);
    dice = fuse = atoi(words[2]);
    signal(SIGFPE, getenv("HANDLES") ? leave : SIG_DFL);
}}
"""
# Each ends the process when the fuse has burnt down. None of the first three is a call for gcc.
ENDS = {
    "segv": "*(unsigned *)((size_t)good * (--fuse != 0)) = 0;",
    "divide": "sink = dice / --fuse;",
    "strlen": "sink = strlen((char *)((size_t)good * (--fuse != 0)));",
    "abort": "--fuse ? (void)0 : abort();",
    "exit": "--fuse ? (void)0 : exit(3);",
    "wait": "usleep(10000);",
}
CONDITION = "(dice = dice * 1103515245 + 12345) >> 16 & {mask}"


def block(rng, end, callees, depth, in_loop):
    lines = []
    for _ in range(rng.randint(2, 3)):
        kind = rng.choice(["plain", "end", "call", *(["if", "else", "loop", "leave"] if depth else [])])
        condition = f"RAN, !({CONDITION.format(mask=rng.choice([1, 3, 15]))})"

        def inner(is_loop=in_loop):
            return block(rng, end, callees, depth - 1, is_loop)

        if kind == "if":
            lines += [f"if ({condition}) {{", *inner(), "}"]
        elif kind == "else":
            lines += [f"if ({condition}) {{", *inner(), "} else {", *inner(), "}"]
        elif kind == "loop":
            lines += [f"for (int i = 0; RAN, i < {rng.randint(1, 3)}; i++) {{", *inner(True), "}"]
        elif kind == "leave":
            lines += [f"if ({condition}) {{", "RAN;", rng.choice(["break;", "continue;"]) if in_loop else "return;", "}"]
        else:
            lines.append("RAN; " + (end if kind == "end" else rng.choice(callees) + "();" if kind == "call" and callees else "sink++;"))
    return lines


def generate(seed, end):
    """Its main() runs until the process ends."""
    rng, lines, names = random.Random(seed), HEAD.splitlines(), []
    for number in range(4):
        lines += [f"static void f{number}(void)", "{", *block(rng, end, names, 2, False), f"RAN; {end}", "RAN;", "}"]
        names.append(f"f{number}")
    lines += ["int main(int count, char **words)", "{", "begin(words);", "RAN;", "while (RAN, fuse) {", "RAN; f3();", "RAN;", "}", "RAN;", "}"]
    assert len(lines) < RECORD_LINES
    return lines


def reported_counts(directory, name):
    record, = (each for each in (directory / "out/lcov.info").read_text().split("end_of_record") if f"/{name}\n" in each)
    return {int(line): int(count) for line, count in re.findall(r"^DA:(\d+),(\d+)", record, re.M)}


def build(directory, compiler, name, text):
    need(compiler.split()[0], compiler.split()[0])
    if "clang" in compiler:
        need("llvm-cov", "llvm")
    (directory / name).write_text(text)
    subprocess.run([*compiler.split(), "-w", name, "-o", name.partition(".")[0]], cwd=directory, check=True)


def run_steps(program, directory, commands, steps):
    programs = ", ".join(f'p{i}: {{node: 1, run: "{command}"}}' for i, command in enumerate(commands))
    starts = "".join(f", run: p{i}" for i in range(len(commands)))
    (directory / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 1}}\nprograms: {{{programs}}}\nsteps: [start: all{starts}, {', '.join(steps)}]\n")
    done = votesim(program, "run", "-q", "--programs", "--share=.", "--coverage=out", "s.yaml", cwd=directory)
    assert done.returncode in (0, 1), done.stderr


def run_generated(program, directory, compiler, ending, seeds):
    """Yields the source of each program, the counts of its own record, and the reported ones."""
    rng = random.Random(ending)
    end = ENDS.get(ending.removeprefix("handled-"), ENDS["wait"])
    sources = [generate(f"{ending}{seed}", end) for seed in seeds]
    for i, lines in enumerate(sources):
        build(directory, compiler, f"p{i}.c", "\n".join(lines) + "\n")
        (directory / f"p{i}.record").write_bytes(bytes(4 * RECORD_LINES))
    environment = "HANDLES=1 " if ending.startswith("handled-") else ""
    steps = [f"wait: {rng.randint(5, 80)}ms"]
    if ending in ("KILL", "TERM"):
        steps = [step for i in range(len(sources)) for step in (f"{{wait: {rng.randint(3, 20)}ms}}", f"{{signal: {{p{i}: {ending}}}}}")]
    steps += ["crash: 1"] * (ending == "power-loss")
    run_steps(program, directory, [f"{environment}exec ./p{i} p{i}.record {rng.randint(1, 9)}" for i in range(len(sources))], steps)
    for i, lines in enumerate(sources):
        record = struct.unpack(f"{RECORD_LINES}I", (directory / f"p{i}.record").read_bytes())
        counted = [number for number, line in enumerate(lines, 1) if "RAN" in line and not line.startswith("#")]
        reported = reported_counts(directory, f"p{i}.c")
        yield lines, {number: record[number] for number in counted}, {number: reported.get(number, 0) for number in counted}


def function_of(lines, number):
    return next(line for line in reversed(lines[:number]) if re.match("static void f|int main", line))


CRASHES = ["segv", "divide", "strlen", "handled-divide"]
ENDINGS = [*CRASHES, "abort", "exit", "KILL", "TERM", "power-loss", "end-of-run"]


@pytest.mark.parametrize("seeds", [range(3), pytest.param(range(3, 15), marks=pytest.mark.full("time"))], ids=["few", "many"])
@pytest.mark.parametrize("compiler", [GCC, CLANG], ids=["gcc", "clang"])
@pytest.mark.parametrize("ending", ENDINGS)
def test_the_lines_that_ran_are_those_of_the_record(program, tmp_path, ending, compiler, seeds):
    for lines, record, reported in run_generated(program, tmp_path, compiler + " -g", ending, seeds):
        assert any(record.values()) and not all(record.values())
        assert [number for number in record if reported[number] and not record[number]] == []
        lost = {function_of(lines, number) for number in record if record[number] and not reported[number]}
        assert len(lost) <= (compiler == GCC and ending in CRASHES) and not any("main" in name for name in lost)


@pytest.mark.parametrize("compiler", [GCC, GCC + " -s -no-pie", GCC + " -g -static", CLANG, CLANG + " -s -no-pie -fno-pie"])
@pytest.mark.parametrize("ending", ["segv", "KILL"])
def test_other_builds_report_no_line_that_never_ran(program, tmp_path, ending, compiler):
    for _, record, reported in run_generated(program, tmp_path, compiler, ending, range(3)):
        assert [number for number in record if reported[number] and not record[number]] == [] and any(reported.values())


CALLBACK = """#include <stdlib.h>
static int *lease, losses;
static void changed(int quorate, int spins)
{
    if (!quorate) {
        while (spins)
            losses++;
        losses += *(spins ? &losses : lease);
        if (losses < 100) /* never */
            losses++; /* never */
    }
    srand(1); /* sound */
}
int main(int count, char **words)
{
    if (count > 9)
        return 1; /* never */
    changed(words[1][0] == 'q', words[1][0] == 's'); /* each */
    return 0; /* sound */
}
"""


@pytest.mark.parametrize("compiler", [GCC, CLANG, GCC + " -fsanitize=address"])
@pytest.mark.parametrize("faulty", ["crashes", pytest.param("spins", marks=pytest.mark.full("time"))])
def test_other_processes_and_callers_keep_their_counts(program, tmp_path, compiler, faulty):
    build(tmp_path, compiler + " -g", "lease.c", CALLBACK)
    run_steps(program, tmp_path, ["./lease quorate", *[f"./lease {faulty}"] * (2 if faulty == "crashes" else 1)], ["wait: 1s"])
    counts = reported_counts(tmp_path, "lease.c")
    # clang's counts of a process that is killed while it computes are dropped.
    expected = {"never": 0, "sound": 1, "each": 3 if faulty == "crashes" else 1 if compiler == CLANG else 2}
    marked = [(number, mark) for number, line in enumerate(CALLBACK.splitlines(), 1) for mark in re.findall(r"/\* (\w+)", line)]
    assert [counts[number] for number, _ in marked] == [expected[mark] for _, mark in marked]


SERVICE = """#include <pthread.h>
#include <unistd.h>
static int running = 1;
static void *work(void *unused)
{
    pause(); /* 1 */
    return unused; /* 0 */
}
int main(void)
{
    pthread_t thread;
    if (daemon(1, 1)) /* 1 */
        return 1; /* 0 */
    pthread_create(&thread, 0, work, 0); /* 1 */
    while (running) /* 1 */
        pause(); /* 1 */
    return 0; /* 0 */
}
"""


@pytest.mark.parametrize("compiler", [GCC, CLANG, CLANG + " -O2"])
def test_each_thread_of_a_daemon_stops_where_it_waits(program, tmp_path, compiler):
    build(tmp_path, compiler + " -g", "service.c", SERVICE)
    run_steps(program, tmp_path, ["./service"], ["wait: 1s", "crash: 1"])
    counts = reported_counts(tmp_path, "service.c")
    marked = {number: mark == "1" for number, line in enumerate(SERVICE.splitlines(), 1) for mark in re.findall(r"/\* (\d)", line)}
    assert {number: counts.get(number, 0) > 0 for number in marked} == marked
    loop = re.findall(r"^BRDA:15,\d+,\d+,(\d+)", (tmp_path / "out/lcov.info").read_text(), re.M)
    assert sorted(loop) == ["0", "1"]


@pytest.mark.needs("time")
def test_a_findings_file_keeps_where_threads_have_stopped(program, tmp_path):
    build(tmp_path, CLANG + " -g", "service.c", SERVICE)
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 2}\nprograms: {p: {node: 1, boot: true, run: ./service}}\nsteps: [start: all, wait: 10s]\n")
    votesim(program, "swarm", "--programs", "--runs=2", "--findings=found", "--coverage=direct", "s.yaml", cwd=tmp_path)
    done = votesim(program, "swarm", "--programs", "--load=found", "--coverage=out", "s.yaml", cwd=tmp_path)
    counts = reported_counts(tmp_path, "service.c")
    assert counts[16] > 0 == counts[17] and (tmp_path / "out/lcov.info").read_text() == (tmp_path / "direct/lcov.info").read_text(), done.stderr


def test_runs_that_fail_fast_has_dropped_do_not_count(program, tmp_path):
    """The first run takes longest, so the others have ended when it fails."""
    build(tmp_path, GCC, "tool.c", "int main(void) { return 0; }\n")
    scenario = "scenario: {0}\ncluster: {{nodes: 1}}\nsteps: [start: all, {{run: {{node: 1, command: '{1}./tool'}}, expect: {{exit: {2}}}}}]\n"
    (tmp_path / "s.yaml").write_text("---\n".join([scenario.format("fails", "for i in $(seq 99); do /bin/true; done; ", 1),
                                                   *(scenario.format(f"later-{i}", "", 0) for i in range(3))]))
    for jobs in "-j1", "-j4":
        done = votesim(program, "run", "-qx", jobs, "--programs", "--coverage=out", "s.yaml", cwd=tmp_path)
        assert done.returncode == 1 and reported_counts(tmp_path, "tool.c") == {1: 1}, done.stderr
