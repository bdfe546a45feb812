"""votesim needs gcc 16 or clang 22, and its users' code needs neither."""

import glob
import os
import re
import shutil
import subprocess

import pytest

from harness.support import BUILD, ROOT, compiler, need
from harness.tools.generate.documents import blocks

pytestmark = pytest.mark.needs("the developers' tools")
OLD = {"gcc": "__clang_major__ 15", "clang": "21 4"}


def write_scripts(directory, scripts):
    for name, text in scripts.items():
        (directory / name).write_text(f"#!/bin/sh\n{text}\n")
        (directory / name).chmod(0o755)


@pytest.fixture
def make(tmp_path):
    """Plans a build with stub compilers, each of which prints its values of __clang_major__ and __GNUC__."""
    tree = tmp_path / "tree"  # without a compiler that setup.sh may have fetched into build/
    shutil.copytree(f"{ROOT}/harness/make", tree / "harness/make")
    for name in ("Makefile", "core", "sim"):
        (tree / name).symlink_to(f"{ROOT}/{name}")
    (tree / "a.c").touch()

    def run(versions, *arguments, **variables):
        write_scripts(tmp_path, {name: f"echo {versions.get(name, '')}" for name in ("gcc", "gcc-16", "clang", "clang-22")})
        return subprocess.run(["make", "-n", "-j2", "V=1", *(arguments or ["build/a.o"])], cwd=tree, capture_output=True, text=True,
                              env={"PATH": f"{tmp_path}:{os.environ['PATH']}", **variables})
    return run


@pytest.mark.parametrize("versions, chosen, is_strict", [
    ({"gcc": "__clang_major__ 16", "clang-22": "22 4"}, "gcc", True),
    ({"gcc": "__clang_major__ 17"}, "gcc", False),
    (OLD | {"gcc-16": "__clang_major__ 16", "clang-22": "22 4"}, "gcc-16", True),
    (OLD | {"clang-22": "22 4"}, "clang-22", True),
    (OLD | {"clang": "23 4"}, "clang", False),
])
def test_make_finds_a_compiler_and_only_a_tested_one_has_fatal_warnings(make, versions, chosen, is_strict):
    done = make(versions)
    assert f"{chosen} -std=c23 " in done.stdout and ("-Werror" in done.stdout) == is_strict, done.stderr


@pytest.mark.parametrize("versions, variables, advice", [
    (OLD, {}, "`make run`"), ({}, {}, "`make run`"), (OLD | {"clang-22": "22 4"}, {"CC": "gcc"}, "name it in CC"), (OLD, {"CC": "clang"}, "name it in CC")])
def test_an_older_compiler_gets_one_error(make, versions, variables, advice):
    done = make(versions, "build/a.o", "build/core/quorum.o", **variables)
    error, = done.stderr.splitlines()
    assert done.returncode == 2 and " -c -o " not in done.stdout
    assert "needs gcc 16 or clang 22" in error and "apt-get install clang-22" in error and advice in error


@pytest.mark.parametrize("target", ["clean", "help", "uninstall", "python-version"])
def test_a_target_that_compiles_nothing_needs_no_compiler(make, target):
    assert make(OLD, target).returncode == 0


@pytest.mark.parametrize("has_package, manager, status, found", [
    (True, "micromamba", 0, "clang 22 clang-22"), (False, "micromamba", 0, "gcc 16 build/gcc-16/gcc"), (False, "conda", 0, "gcc 16 build/gcc-16/gcc"),
    (False, "neither", 2, "")])
def test_setup_gets_a_compiler_from_apt_or_else_from_conda_forge(tmp_path, has_package, manager, status, found):
    tools, tree = tmp_path / "bin", tmp_path / "tree"
    shutil.copytree(f"{ROOT}/harness/make", tree / "harness/make")
    shutil.copy(f"{ROOT}/harness/setup.sh", tree / "harness")
    tools.mkdir()
    for name in ("awk", "chmod", "cp", "env", "grep", "ln", "mkdir", "mktemp", "mv", "rm", "touch", "uname"):
        (tools / name).symlink_to(shutil.which(name))
    write_scripts(tmp_path, {"new-clang": "echo 22 4", "new-gcc": "echo __clang_major__ 16"})
    write_scripts(tools, {
        "id": "echo 0", "dpkg-query": "", "gcc": f"echo {OLD['gcc']}",
        "apt-get": f'case "$*" in *clang-22*) {f"cp {tmp_path}/new-clang {tools}/clang-22" if has_package else "exit 100"} ;; esac',
        manager: f'mkdir -p "$5/bin" "$5/lib/gcc/a/16" && touch "$5/lib/gcc/a/16/specs" && cp {tmp_path}/new-gcc "$5/bin/$(uname -m)-conda-linux-gnu-gcc"'})

    def run(*command):
        return subprocess.run(command, cwd=tree, env={"PATH": str(tools)}, capture_output=True, text=True)
    done = run("harness/setup.sh", "build")
    assert (done.returncode, run("harness/make/compiler.sh").stdout.strip()) == (status, found), done.stderr
    assert len(done.stderr.splitlines()) == bool(status) and not list(tree.rglob("specs"))


def test_an_edit_of_an_embedded_file_compiles_the_file_that_embeds_it():
    def plan(*options):
        return subprocess.check_output(["make", "-n", *options, "votesim"], cwd=ROOT, text=True, env={**os.environ, "MAKEFLAGS": ""})
    embedded = re.findall(r'#embed "(\w+/.*)"', subprocess.check_output(["grep", "-rh", "^#embed", "sim"], cwd=ROOT, text=True))
    assert len(embedded) > 5 and all(plan(f"--what-if={path}").count(" -c -o ") > plan().count(" -c -o ") for path in embedded)


@pytest.mark.parametrize("header", ["votesim.h", "votequorum-core/votequorum.h"])
@pytest.mark.parametrize("command", ["/usr/bin/gcc -xc -std=c99", "/usr/bin/g++ -xc++ -std=c++11", "clang -xc -std=c99", "clang -xc++ -std=c++11"])
def test_a_public_header_compiles_as_c99_and_as_cxx11(command, header):
    need(command.split()[0], "g++ clang")
    subprocess.run([*command.split(), "-pedantic-errors", "-Wall", "-Wextra", "-Werror", "-fsyntax-only", f"-I{BUILD}/include", "-"],
                   input=f"#include <{header}>\n", text=True, check=True)


@pytest.mark.parametrize("command", [["/usr/bin/gcc"], None], ids=["Debian's gcc", "votesim's compiler"])
def test_the_examples_and_the_listings_of_the_manual_are_c17(tmp_path, command):
    sources = [path for pattern in ("harness/examples/*/*.c", "scenarios/**/*.c") for path in glob.glob(f"{ROOT}/{pattern}", recursive=True)]
    for page in glob.glob("reports/manual/*.md", root_dir=ROOT):
        for _, name, text in (block for block in blocks(page) if block[0] == "c"):
            sources.append(tmp_path / f"{len(sources)}-{name}")
            sources[-1].write_text(text)
    includes = subprocess.check_output(["pkg-config", "--cflags-only-I", "pacemaker-cluster", "glib-2.0", "libxml-2.0"], text=True).replace("-I", "-isystem")
    assert len(sources) > 15
    subprocess.run([*(command or compiler().command), "-std=gnu17", "-pedantic-errors", "-fsyntax-only", f"-I{BUILD}/include", *includes.split(), *sources],
                   check=True)
