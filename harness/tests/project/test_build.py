"""The build: its output, what an edit recompiles, and that no build product is committed."""

import collections
import contextlib
import fnmatch
import glob
import os
import pathlib
import pty
import re
import shlex
import signal
import subprocess

import pytest

from harness.lint.older import older
from harness.support import ROOT, compiler, units

pytestmark = pytest.mark.needs("the developers' tools")
WITHOUT_MAKEFLAGS = {**os.environ, "MAKEFLAGS": "", "REAL_CC": " ".join(compiler().command)}
CACHE_DIRECTORIES = ["__pycache__", ".*cache", "node_modules", "*.egg-info", "test-results"]
PRODUCTS = ["build/*", "votesim", "*.[oad]", "*.so", "*.pyc", "*.gcda", "*.gcno", "*.class", "*.deb", "*.orig", "*.rej", "*.swp", "*~",
            "compile_commands.json", "*/compile_commands.json"]
MAGIC = (b"\x7fELF", b"!<arch>\n")


def git(*arguments: str, cwd=ROOT) -> list[str]:
    return subprocess.run(["git", *arguments], cwd=cwd, capture_output=True, text=True, check=True).stdout.splitlines()


def tracked_products(root) -> list[str]:
    """Files in git that are caches or build products: by name, by their first bytes, or because .gitignore names them."""
    def is_product(path: str) -> bool:
        if any(fnmatch.filter(path.split("/")[:-1], pattern) for pattern in CACHE_DIRECTORIES):
            return True
        with contextlib.suppress(FileNotFoundError, IsADirectoryError), open(f"{root}/{path}", "rb") as file:
            if file.read(8).startswith(MAGIC):
                return True
        return any(fnmatch.fnmatchcase(path, pattern) for pattern in PRODUCTS)
    ignored = git("ls-files", "--cached", "--ignored", "--exclude-per-directory=.gitignore", cwd=root)
    return sorted({*ignored, *filter(is_product, git("ls-files", cwd=root))})


@pytest.mark.needs("a git checkout")
def test_no_cache_or_build_product_is_tracked():
    assert "Makefile" in git("ls-files")
    assert tracked_products(ROOT) == []


def test_tracked_caches_and_build_products_are_found(tmp_path):
    bad = {".mypy_cache/3.11/a.json": b"{}", "harness/__pycache__/a": b"", "sim/a.o": b"", "sim/program": b"\x7fELF", "out/log": b""}
    for path, content in {**bad, ".gitignore": b"/out/\n", "sim/cache.c": b"int a;\n"}.items():
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_bytes(content)
    git("init", "-q", cwd=tmp_path)
    git("add", "--force", ".", cwd=tmp_path)
    assert tracked_products(tmp_path) == sorted(bad)


def commands(*arguments: str) -> list[str]:
    """The commands that make would run."""
    return subprocess.run(["make", "-n", "V=1", *arguments], cwd=ROOT, capture_output=True, text=True, check=True,
                          env=WITHOUT_MAKEFLAGS).stdout.splitlines()


def compiles(*arguments: str) -> dict[str, str]:
    """The command that compiles each C file, alone or in its unit."""
    def sources(path: str) -> list[str]:
        return re.findall(r'^#include "(.*)"', pathlib.Path(ROOT, path).read_text(), re.M) if "/unit-" in path else [path]
    return {source: line for line in commands(*arguments) if " -c -o " in line for source in sources(line.partition(" && ")[0].split()[-1])}


def test_only_the_release_build_has_lto(tmp_path):
    plain, release = (compiles(f"BUILD={tmp_path}", target) for target in ("all", "release"))
    assert len(plain) > 400 and plain.keys() == release.keys()
    assert [source for source, line in plain.items() if "lto" in line.replace(str(tmp_path), "")] == []
    assert " -O2 " in plain["sim/world/world.c"] and " -O3 -flto" in release["sim/world/world.c"]
    assert " -O2 -flto" in release["sim/command/main.c"] and "-ffat-lto-objects" in release["core/quorum.c"]


def test_the_release_build_is_hardened_except_for_what_runs_on_nodes(tmp_path):
    def hardened(target: str) -> dict[str, bool]:
        return {source: bool(re.search(" -fhardened | -fstack-protector-strong ", line)) for source, line in compiles(f"BUILD={tmp_path}", target).items()}
    on_nodes = ("sim/machine/preload", "sim/machine/syscalls", "sim/programs/agent")
    assert not any(hardened("all").values())
    in_both = "sim/machine/syscalls/common/"  # these are compiled once for votesim, and once for the nodes
    assert [source for source, is_hardened in hardened("release").items()
            if is_hardened == os.path.dirname(source).startswith(on_nodes) and not source.startswith(in_both)] == []


def test_opt_sets_the_level_of_every_file(tmp_path):
    lines = compiles(f"BUILD={tmp_path}", "OPT=-O1", "all")
    assert [re.findall(r" -O\w", lines[source]) for source in ("core/quorum.c", "sim/command/main.c", "sim/command/help.c")] == [[" -O1"]] * 3


@pytest.fixture(scope="module")
def built(tmp_path_factory) -> str:
    """The BUILD= argument for a directory of empty, up-to-date targets."""
    build = tmp_path_factory.mktemp("build")
    for source in glob.glob("core/*.c", root_dir=ROOT) + glob.glob("sim/**/*.c", root_dir=ROOT, recursive=True):
        for objects in (build, build / "pic"):
            (objects / source).parent.mkdir(parents=True, exist_ok=True)
    for directory in ("lib", "python/votesim"):
        (build / directory).mkdir(parents=True)
    subprocess.run(["make", f"BUILD={build}", f"{build}/flags", f"{build}/members", f"{build}/version", f"{build}/include/votequorum-core/votequorum.h"],
                   cwd=ROOT, capture_output=True, check=True, env=WITHOUT_MAKEFLAGS)
    subprocess.run(["make", "--touch", f"BUILD={build}"], cwd=ROOT, capture_output=True, check=True, env=WITHOUT_MAKEFLAGS)
    for unit in build.rglob("unit-*.c"):  # the dependencies that the compiler would have written
        members = " ".join(re.findall(r'^#include "(.*)"', unit.read_text(), re.M))
        for objects in (build, build / "pic"):
            target = objects / unit.relative_to(build)
            target.with_suffix(".d").write_text(f"{target.with_suffix('.o')}: {members}\n")
    return f"BUILD={build}"


@pytest.mark.parametrize("source, also", [
    ("sim/command/main.c", []),
    ("core/quorum.c", ["sim/search/explore/version.c", "sim/stage/recorded_run.c"]),
    ("sim/machine/syscalls/turn.c", ["sim/machine/turns.c"]),
])
def test_an_edit_compiles_its_unit_and_the_files_that_embed_it(built, source, also):
    assert compiles(built) == {}
    lines = compiles(built, f"--what-if={source}")
    unit = [other for other in lines if lines[other] == lines[source]]
    assert len(unit) <= 12 and sorted(lines) == sorted([*unit, *also])


@pytest.mark.parametrize("variables, compiles_again", [([], False), (["QUICK=1"], False), (["CONFIG=release"], True)])
def test_install_uses_what_is_built(built, variables, compiles_again):
    assert bool(compiles(built, "install", *variables)) == compiles_again
    assert compiles(built) == {}


def test_other_libraries_are_linked_again(built):
    assert any("/votesim.partial" in line and "-lother" in line for line in commands(built, "LDLIBS=-lother"))


def test_no_tool_writes_to_its_target(tmp_path):
    outputs = re.findall(r" (?:-o|-MF|rcs) (\S+)", "\n".join(commands(f"BUILD={tmp_path}", "test-programs", "bench-programs", "fuzz-programs")))
    assert len(outputs) > 300 and [path for path in outputs if ".partial$$" not in path] == []


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGKILL])
def test_a_linker_that_outlives_make_leaves_no_target(tmp_path, number):
    (tmp_path / "cc").write_text("""
        case "$*" in *" -o "*) ;; *) exec $REAL_CC "$@" ;; esac
        until [ "$1" = -o ]; do shift; done
        [ -n "$INTERRUPTED" ] || { echo whole >"$2"; exit; }
        (echo linking >&2; read -r _; : >"$2"); exit 1""")
    target = tmp_path / "build/turns-host"
    command = ["make", f"CC=sh {tmp_path}/cc", f"BUILD={target.parent}", target]
    with subprocess.Popen(command, cwd=ROOT, env=WITHOUT_MAKEFLAGS | {"INTERRUPTED": "1"}, stdin=subprocess.PIPE, stderr=subprocess.PIPE) as make:
        assert make.stderr.readline() == b"linking\n"
        make.send_signal(number)
        make.wait()
        make.communicate()
    subprocess.run(command, cwd=ROOT, env=WITHOUT_MAKEFLAGS, check=True)
    assert target.read_text() == "whole\n"


def test_changed_flags_recompile_everything(built):
    assert len(compiles(built, "CPPFLAGS=-DOTHER")) > 400


@pytest.mark.needs("time")
@pytest.mark.parametrize("is_linted", [False, pytest.param(True, marks=pytest.mark.full("clang-tidy compiles them alone too"))])
def test_each_file_of_a_unit_compiles_alone(tmp_path, is_linted):
    """In a unit, a file can use what another one includes or declares, and -Wshadow is off."""
    exempt = older(ROOT)
    lines = compiles(f"BUILD={tmp_path}", "UNIT_FILES=1", "test-programs")
    assert len(units()) > 800 and units().keys() <= lines.keys()
    by_command = collections.defaultdict(list)
    for source in (source for source in units() if (source not in exempt) == is_linted):
        by_command[lines[source].split(" -MMD ")[0].replace(" -Wno-shadow", "")].append(source)
    for command, sources in by_command.items():
        assert "-Wshadow" in command
        done = subprocess.run([*shlex.split(command), "-fsyntax-only", *sources], cwd=ROOT, capture_output=True, text=True)
        assert (done.returncode, done.stderr) == (0, "")


@pytest.mark.parametrize("one, other, shared", [
    ("static int a;", "static int b;", True),
    ('#include "d/h.h"', '#include "d/h.h"', True),
    ("static int a;", "static int a;", False),
    ("static int b = 1, a[2];", "static void (*a)(int);", False),
    ("static const struct {\n\tint b;\n} a[1];", "static __attribute__((unused)) char *a(void)\n{\n}", False),
    ("enum { B, A };", "enum e {\n\tA = 1,\n};", False),
    ("struct a {\n};", "enum a { B };", False),
    ("enum a : uint8_t { A };", "enum b : uint8_t {\n\tB,\n};", True),
    ("enum a : uint8_t { A };", "enum b : unsigned long {\n\tA,\n};", False),
    ("[[nodiscard]] static int a(void)\n{\n}", "constexpr int a = 1;", False),
    ("static_assert(A);", "static_assert(A);", True),
    ("typedef int a;", "#define a 1", False),
    ("static int h;", '#include "d/h.h"', False),
    ('#include "d/g.h"', '#include "h.h"', False),
])
def test_files_share_a_unit_unless_their_names_collide(tmp_path, one, other, shared):
    (tmp_path / "d").mkdir()
    for name, text in {"one.c": one, "other.c": other, "h.h": "int h(void);", "g.h": "extern int h;"}.items():
        (tmp_path / "d" / name).write_text(text + "\n")
    done = subprocess.run(["awk", "-f", f"{ROOT}/harness/make/units.awk", "-v", "build=.", "-v", "most=2", "d/one.c", "d/other.c"],
                          cwd=tmp_path, capture_output=True, text=True, check=True)
    assert done.stdout == "UNIT_d/one.c := d/unit-one\nUNIT_d/other.c := d/unit-one\n" * shared


def test_the_hot_and_cold_paths_exist():
    """A file that was renamed would silently lose its optimization."""
    done = subprocess.run(["make", "-s", "--eval=paths: ; @echo $(HOT) $(COLD)", "paths"], cwd=ROOT, capture_output=True, text=True, check=True,
                          env=WITHOUT_MAKEFLAGS)
    paths = done.stdout.split()
    assert paths and [path for path in paths if not os.path.isdir(f"{ROOT}/{path}") and not os.path.isfile(f"{ROOT}/{path}.c")] == []


STEPS = "all: a b c\na b c:\n\t@echo '  CC\t$@'; $(THEN)\n"


def progress(tmp_path, *arguments: str, **streams) -> subprocess.CompletedProcess:
    (tmp_path / "Makefile").write_text(STEPS)
    return subprocess.run([f"{ROOT}/harness/make/progress.sh", "make", "--no-print-directory", *arguments], cwd=tmp_path, text=True, env=WITHOUT_MAKEFLAGS,
                          **streams or {"capture_output": True})


def test_a_log_gets_one_line_of_progress_and_none_when_all_is_built(tmp_path):
    assert re.fullmatch(r"Building 3 files \.{20} done in \d+ s\n", progress(tmp_path, "THEN=touch $@").stdout)
    again = progress(tmp_path, "THEN=touch $@")
    assert (again.returncode, again.stdout, again.stderr) == (0, "", "")


def test_a_message_of_the_build_follows_the_line_of_progress(tmp_path):
    assert re.fullmatch(r"Building 3 files \.{20} done in \d+ s\nmade a\nmade b\nmade c\n", progress(tmp_path, "THEN=echo made $@").stdout)


def test_a_terminal_gets_a_counter(tmp_path):
    master, slave = pty.openpty()
    progress(tmp_path, stdout=slave)
    os.close(slave)
    shown = b""
    with contextlib.suppress(OSError):
        while part := os.read(master, 4096):
            shown += part
    os.close(master)
    assert b"Building: 2 of 3 files\r" in shown and shown.count(b"\n") == 1


def test_build_errors_are_shown_and_fail_the_build(tmp_path):
    done = progress(tmp_path, "THEN=echo a.c:1: error >&2; false")
    assert done.returncode == 2 and "a.c:1: error" in done.stderr and done.stdout.endswith(" failed\n")


def test_the_prefix_may_be_written_in_capitals():
    def commands(*variables):
        return subprocess.run(["make", "-n", "uninstall", *variables], cwd=ROOT, env=WITHOUT_MAKEFLAGS, capture_output=True, text=True, check=True).stdout
    assert "/opt/x/bin/votesim" in commands("PREFIX=/opt/x") == commands("prefix=/opt/x")
