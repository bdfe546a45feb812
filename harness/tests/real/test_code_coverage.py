"""--coverage for real programs: the lines and branches of instrumented sources, however their processes end."""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path
from xml.etree import ElementTree

import pytest

from harness.support import need, votesim
from harness.tests.real.instrumented_builds import compile_c, corosync_tree, line_of

pytestmark = pytest.mark.needs("corosync")

GCC = "gcc --coverage"
CLANG = "clang -fprofile-instr-generate -fcoverage-mapping"
CONTINUOUS = "clang -fprofile-instr-generate=c%c%m.profraw -fcoverage-mapping -mllvm -runtime-counter-relocation"

SERVICE = """#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>
static int state;
static void tick(void)
{
    state++; /* each second */
    sleep(1);
}
int main(int count, char **arguments)
{
    if (fork() == 0) {
        state = 100; /* in the child */
        abort();
    }
    wait(NULL);
    printf("state %d\\n", state);
    fflush(stdout);
#ifndef STATIC
    void *plugin = dlopen("./plugin.so", RTLD_NOW);
    ((int (*)(int))dlsym(plugin, "plugin"))(count);
    dlclose(plugin);
    if (fork() == 0)
        exit(0);
#endif
    if (count > 5) /* one branch */
        puts("<never>");
    for (;;)
        tick();
}
"""
PLUGIN = """int plugin(int count)
{
    if (count)
        return 1;
    return 2;
}
"""
CRASH = """scenario: a service loses power
tags: [program-killed]  # its child, too
cluster: {nodes: 2}
programs:
  lost: {node: 1, run: ./service}
  kept: {node: 2, run: ./service}
steps:
  - start: all
  - run: lost
    expect: {output: {lost: [state 0]}}
  - run: kept
    expect: {output: {kept: [state 0]}}
  - wait: 3500ms
  - crash: 1
    expect: {exit: {lost: 137}}
"""
PROBE = """#include <stddef.h>
static int sent, large, stops;
static void on_send(size_t size)
{
    if (!sent++)
        large = 0; /* once in each daemon */
    if (size > 100000)
        large++; /* never */
}
static void on_exit_path(void)
{
    stops++; /* a clean stop */
}
"""
BOOTS = """scenario: four boots
cluster: {nodes: 3}
matrix: {node: [2, 3]}
steps:
  - start: all
  - crash: ${node}
  - start: ${node}
  - stop: 1
"""


def cobertura(directory: Path) -> dict[str, dict[int, ElementTree.Element]]:
    root = ElementTree.parse(directory / "cobertura.xml").getroot()
    return {each.attrib["filename"]: {int(line.attrib["number"]): line for line in each.iter("line")} for each in root.iter("class")}


def hits(lines: dict[int, ElementTree.Element], source: str, marker: str) -> int:
    return int(lines[line_of(source, marker)].attrib["hits"])


def files_in(tree: Path) -> set[Path]:
    return set(tree.rglob("*"))


def build_service(tree: Path, compiler: str) -> None:
    tree.mkdir(exist_ok=True)
    (tree / "service.c").write_text(SERVICE, encoding="utf-8")
    (tree / "plugin.c").write_text(PLUGIN, encoding="utf-8")
    (tree / "s.yaml").write_text(CRASH, encoding="utf-8")
    compile_c(tree, compiler, "-o", "service", "service.c")
    if "-static" not in compiler:
        compile_c(tree, compiler, "-shared", "-fPIC", "-o", "plugin.so", "plugin.c")


@pytest.mark.parametrize("compiler", [GCC, CLANG, pytest.param(CONTINUOUS, marks=pytest.mark.full),
                                      # conda's libgcov refers to this function weakly, and calls it after a fork.
                                      pytest.param(GCC + " -static -DSTATIC -Wl,-u,pthread_mutex_init", marks=pytest.mark.full),
                                      pytest.param(GCC + " -no-pie -s", marks=pytest.mark.full)])
def test_killed_programs_are_counted(program, tmp_path, compiler):
    if "clang" in compiler:
        need("llvm-cov", "llvm")
    tree = tmp_path / "tree"
    build_service(tree, compiler)
    before = files_in(tree)
    done = votesim(program, "run", "--programs", "--coverage", "../out", "s.yaml", cwd=tree)
    assert done.returncode == 0 and files_in(tree) == before, done.stdout + done.stderr
    files = cobertura(tmp_path / "out")
    service = files["service.c"]
    assert hits(service, SERVICE, "each second") >= 8 and hits(service, SERVICE, "in the child") == 2 and hits(service, SERVICE, "never") == 0
    assert service[line_of(SERVICE, "one branch")].attrib["condition-coverage"] == "50% (1/2)"
    if "-static" not in compiler:
        assert (hits(files["plugin.c"], PLUGIN, "return 1"), hits(files["plugin.c"], PLUGIN, "return 2")) == (2, 0)
    assert re.search(r"^code coverage\n(.*\n)* +\d+\.\d % +\d+ of \d+ +\d+\.\d % +\d+ of \d+ +service\.c  missing: \d", done.stdout, re.MULTILINE)
    index = tmp_path / "out" / json.loads((tmp_path / "out/coverage.json").read_text(encoding="utf-8"))["code"]
    [page] = re.findall(r'href="([^"]+)">service\.c<', index.read_text(encoding="utf-8"))
    assert re.search(r'class="missed">.*&lt;never&gt;', (index.parent / page).read_text(encoding="utf-8"))
    assert votesim(program, "run", "--programs", "s.yaml", cwd=tree).stdout.split("\n")[0] == done.stdout.split("\n")[0]


@pytest.mark.full
def test_counts_equal_those_of_gcov(program, tmp_path):
    """For a program that exits, the compiler's own runtime is the reference."""
    need("lcov", "lcov")
    source = "int main(void)\n{\n    int sum = 0;\n    for (int i = 0; i < 50; i++)\n        if (i % 3 && i % 5)\n            sum++;\n    return !sum;\n}\n"
    (tmp_path / "sum.c").write_text(source, encoding="utf-8")
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps: [start: all]\n", encoding="utf-8")
    compile_c(tmp_path, GCC, "-o", "sum", "sum.c")
    subprocess.run(["./sum"], cwd=tmp_path, check=True)
    subprocess.run(["lcov", "-q", "--rc", "lcov_branch_coverage=1", "-c", "-d", ".", "-o", "native.info"], cwd=tmp_path, check=True)
    done = votesim(program, "exec", "s.yaml", "--node", "1", "--wait", "--coverage", "out", "--", "./sum", cwd=tmp_path)
    assert done.returncode == 0 and "code coverage" in done.stderr and done.stdout == "", done.stderr
    native, ours = (sorted(re.findall(r"^(?:BRDA|DA|FN|FNDA):.*", (tmp_path / name).read_text(encoding="utf-8"), re.MULTILINE))
                    for name in ("native.info", "out/lcov.info"))
    assert ours == native and len(ours) > 10


@pytest.mark.full
@pytest.mark.parametrize("compiler", [GCC, CLANG])
def test_a_tree_that_has_moved(program, tmp_path, compiler):
    build_service(tmp_path / "old", f"{compiler} -ffile-prefix-map={tmp_path}/old=.")
    shutil.move(tmp_path / "old", tmp_path / "new")
    done = votesim(program, "run", "--programs", "--coverage", "out", "new/s.yaml", cwd=tmp_path)
    assert done.returncode == 0 and f"SF:{tmp_path}/new/service.c\n" in (tmp_path / "out/lcov.info").read_text(encoding="utf-8"), done.stderr


@pytest.fixture(name="tree", scope="module")
def instrumented_corosync(tmp_path_factory):
    tree = tmp_path_factory.mktemp("corosync")
    corosync_tree(tree, GCC, PROBE)
    (tree / "s.yaml").write_text(BOOTS, encoding="utf-8")
    return tree


def test_daemons_are_summed_over_nodes_boots_and_runs(program, tree, tmp_path):
    before = files_in(tree)
    done = votesim(program, "run", "--real=.", "-j", "2", "--coverage", str(tmp_path), "s.yaml", cwd=tree)
    assert done.returncode == 0, done.stderr
    probe = cobertura(tmp_path)["common_lib/probe.c"]
    assert [hits(probe, PROBE, marker) for marker in ("once in each", "never", "a clean stop")] == [8, 0, 2]
    plain = votesim(program, "run", "--real=.", "s.yaml", cwd=tree)
    assert plain.stdout.split("\n")[:2] == done.stdout.split("\n")[:2] and files_in(tree) == before


@pytest.mark.parametrize("compiler, environment, message", [
    (GCC, {"GCOV": "/missing/gcov"}, r"built with gcc \d+, whose gcov is needed: install it"),
    pytest.param(CLANG, {"LLVM_COV": "/missing/llvm-cov"}, r"install them \(package llvm-\d+\)", marks=pytest.mark.full),
    pytest.param("clang -fprofile-instr-generate", {}, "add -fcoverage-mapping", marks=pytest.mark.full),
    pytest.param("clang --coverage", {}, "clang's --coverage is not supported", marks=pytest.mark.full),
])
def test_what_cannot_be_reported_is_refused_before_the_runs(program, tmp_path, compiler, environment, message):
    build_service(tmp_path, compiler)
    done = votesim(program, "run", "--programs", "--coverage", "out", "s.yaml", cwd=tmp_path, env=os.environ | environment)
    assert (done.returncode, done.stdout, done.stderr.count("\n")) == (2, "", 1) and re.search(message, done.stderr), done.stderr


def run_with_profile(program, tree: Path, version: int, clang: int, *flags: str) -> subprocess.CompletedProcess:
    """The program has the sections of that clang, with eight records of 72 bytes. Its stub tools keep the raw profile."""
    (tree / "a.c").write_text(f"""#define IN(name) __attribute__((section("__llvm_" name)))
long __llvm_profile_raw_version = {version}, counters[5] IN("prf_cnts") = {{0}}, data[8][9] IN("prf_data") = {{1}};
char names[16] IN("prf_names") = "names", map[8] IN("covmap") = "map";
int main(void) {{ counters[4] = 7; }}
""")
    (tree / "s.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps: [start: all, run: {node: 1, command: ./a}]\n")
    (tree / "tool").write_text(f'#!/bin/sh\ncase $1 in --version) echo "LLVM version {clang}.1.0";; merge) cp "$4" raw;; esac\n')
    (tree / "tool").chmod(0o755)
    compile_c(tree, "gcc", *flags, "a.c", "-o", "a")
    return votesim(program, "run", "--programs", "--coverage=out", "s.yaml", cwd=tree, env=os.environ | {"LLVM_COV": "./tool", "LLVM_PROFDATA": "./tool"})


@pytest.mark.parametrize("clang, flags", [(23, []), (23, ["-s"]), (99, [])])
def test_the_raw_profile_has_the_layout_of_clang_23(program, tmp_path, clang, flags):
    assert run_with_profile(program, tmp_path, 11, clang, *flags).returncode == 0
    words = memoryview((tmp_path / "raw").read_bytes()).cast("Q").tolist()
    # The runtime of clang 23.1 writes a header of 19 words, and then the records, the counters and the names.
    assert words[1:13] == [11, 0, 8, 0, 5, 0, 0, 0, 0, 0, 0, 16] and words[16:20] == [0, 0, 2, 1] and words[19 + 8 * 9:-2] == [0, 0, 0, 0, 7]


@pytest.mark.parametrize("version, clang, flags, message", [
    (12, 23, [], "unsupported version 12: use clang 14 to 23"), (11 | 1 << 60, 23, [], "unsupported flags"), (11, 99, ["-s"], "do not strip it"),
])
def test_an_unknown_raw_profile_is_refused_before_the_runs(program, tmp_path, version, clang, flags, message):
    done = run_with_profile(program, tmp_path, version, clang, *flags)
    assert (done.returncode, done.stdout, done.stderr.count("\n")) == (2, "", 1) and message in done.stderr, done.stderr


@pytest.mark.full
def test_missing_notes_are_an_error(program, tmp_path):
    build_service(tmp_path, GCC)
    (tmp_path / "service.gcno").unlink()
    done = votesim(program, "run", "--programs", "--coverage", "out", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and "service.gcno is missing" in done.stderr and list(cobertura(tmp_path / "out")) == ["plugin.c"]


def test_a_plain_build_is_told_how_to_instrument(program, tmp_path):
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps: [start: all]\n", encoding="utf-8")
    done = votesim(program, "run", "--real", "--coverage", "out", "s.yaml", cwd=tmp_path)
    assert done.returncode == 0 and "code coverage: no instrumented code ran: build corosync or your program with gcc --coverage" in done.stdout
    done = votesim(program, "exec", "s.yaml", "--node", "1", "--coverage", "out", "--", "true", cwd=tmp_path)
    assert done.returncode == 2 and "--coverage: no instrumented code ran" in done.stderr


@pytest.mark.parametrize("flags", ["", pytest.param("-O2 -no-pie", marks=pytest.mark.full)])
def test_lines_before_daemon_count_once_and_marked_lines_not_at_all(program, tmp_path, flags):
    (tmp_path / "d.c").write_text("#include <unistd.h>\nint main(void) {\nif (daemon(1, 1))\nreturn 1; // LCOV_EXCL_LINE\nreturn sleep(0);\n}\n")
    (tmp_path / "other.c").write_text(PLUGIN)
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps: [start: all, wait: 1s]\n")
    compile_c(tmp_path, f"{GCC} {flags}", "-o", "d", "d.c", "other.c")
    done = votesim(program, "exec", "s.yaml", "--node=1", "--coverage=out", "--coverage-exclude=other.c", "--", "./d", cwd=tmp_path)
    assert re.findall(r"^(?:FN)?DA:(.*)", (tmp_path / "out/lcov.info").read_text(), re.M) == ["1,main", "2,1", "3,1", "5,1"], done.stderr


@pytest.mark.parametrize("time", ["still", "running"])
def test_an_earlier_build_leaves_nothing_that_changes_a_verdict(program, tmp_path, time):
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps:\n- start: all\n- run: {node: 1, command: ./tool}\n"
                                     "  expect: {exit: 0, output_exclude: [profiling]}\n")
    for body in ("", "if (count > 5) return 1;"):
        (tmp_path / "tool.c").write_text(f"int main(int count, char **arguments) {{ {body} }}\n")
        compile_c(tmp_path, GCC, "-o", "tool", "tool.c")
        done = votesim(program, "run", "--programs", f"--time={time}", "s.yaml", cwd=tmp_path)
        assert done.returncode == 0 and not list(tmp_path.glob("*.gcda")), done.stderr
