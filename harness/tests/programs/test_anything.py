"""Unmodified programs of many kinds behave on virtual nodes as they do on a host, and deterministically."""

import functools
import os
import shutil
import subprocess

import pytest

from harness.support import BUILD, BACKEND_DRIVER, ROOT, need, votesim
from .test_backend import run_backend, output_of

pytestmark = pytest.mark.needs("languages, a database, corosync's quorum device")

HERE = f"{ROOT}/harness/tests/data/anything"
BUILT = os.path.join(BUILD, "anything", os.environ.get("PYTEST_XDIST_WORKER", "main"))  # no worker overwrites a program that another runs
GO = {**os.environ, "GOCACHE": f"{BUILT}/cache", "HOME": BUILT}


@functools.cache
def build(name: str, *command: str, environment: str = "") -> str:
    """Runs a compiler once, and returns the path of the program."""
    os.makedirs(BUILT, exist_ok=True)
    subprocess.run([*command], cwd=HERE, check=True, env={**GO, **dict(pair.split("=") for pair in environment.split())})
    return f"{BUILT}/{name}"


def go(cgo: str) -> list[str]:
    need("go", "golang-go")
    return [build(f"go{cgo}", "go", "build", "-o", f"{BUILT}/go{cgo}", "service.go", environment=f"CGO_ENABLED={cgo}")]


def java() -> list[str]:
    need("javac", "default-jdk-headless")
    build("Service.class", "javac", "-d", BUILT, "Service.java")
    return ["java", "-cp", BUILT, "Service"]


def c(*options: str) -> list[str]:
    name = "hardened" + "".join(options)
    return [build(name, "gcc", *options, "hardened.c", "-o", f"{BUILT}/{name}")]


def script(interpreter: str, package: str, name: str) -> list[str]:
    need(interpreter, package)
    return [interpreter, f"{HERE}/{name}"]


SERVICE = ["1 1893456001", "2 1893456002", "3 1893456003"]
HANDLERS = ["handler 1", "-1 after 1", "handler 2", "-1 after 2", "handler 3", "-1 after 3", "blocked 1", "overrun 2", "destructor runs"]
HARDENED = ["poll 0 1.000", "self-pipe 1 2.000", "read through a signal 1 4.000", "a new file is 0 s old, this is a program"]


@pytest.mark.parametrize("command, lines", [
    (lambda: script("node", "nodejs", "service.js"), [*SERVICE, "4 stops"]),
    (lambda: script("ruby", "ruby", "service.rb"), [*SERVICE, "4 stops"]),
    (lambda: go("0"), ["hello 1s", "nothing 3s", f"{BUILT}/go0 1893456003"]),
    (lambda: go("1"), ["hello 1s", "nothing 3s", f"{BUILT}/go1 1893456003"]),
    (java, ["woken after 1", "timed out after 3 "]),
    (lambda: [build("limits", "g++", "-std=c++20", "-O1", "limits.cc", "-o", f"{BUILT}/limits", "-pthread")],
     [f"{wait} 1000" for wait in ("sleep_for", "condition_variable", "future", "semaphore", "timed_mutex", "shared_timed_mutex")]),
    (lambda: [build("handlers", "g++", "-std=c++20", "-O1", "handlers.cc", "-o", f"{BUILT}/handlers", "-pthread")], HANDLERS),
    (lambda: ["timeout", "2", "sh", "-c", "echo begun; sleep 9; echo never"], ["begun"]),
    (lambda: c("-O2", "-D_FORTIFY_SOURCE=2"), HARDENED),
    (lambda: c("-O2", "-static"), HARDENED),
], ids=["node.js", "ruby", "static go", "go", "java", "c++", "handlers", "timeout", "hardened", "static"])
def test_a_program_behaves_as_on_a_host(command, lines):
    argv = command()
    runs = [run_backend("3900e" if lines[-1] == "4 stops" else "8000e", "--", *argv) for _ in range(2)]
    assert len(output_of(runs[0])) == len(lines) and all(line.startswith(begin) for line, begin in zip(output_of(runs[0]), lines)), runs[0]
    assert runs[0] == runs[1]


@pytest.mark.parametrize("without, warning", [
    pytest.param("dispatch", "", marks=pytest.mark.without_gcov("libgcov writes to stderr")),
    ("filter", "system calls cannot be intercepted on this host")])
def test_fallbacks_for_missing_kernel_features(without, warning):
    refuses = build("refuse", "gcc", "-O1", "refuse.c", "-o", f"{BUILT}/refuse")
    done = subprocess.run([refuses, without, BACKEND_DRIVER, "--", "sh", "-c", "sleep 2; date +%s"], capture_output=True, text=True, timeout=60)
    assert output_of(done.stdout.splitlines()) == ["1893456002"]
    assert warning in done.stderr and bool(done.stderr) == bool(warning)


@pytest.mark.parametrize("name, package", [("device", "corosync-qnetd"), ("server", "corosync-qnetd"), ("database", "postgresql")])
def test_servers_on_several_nodes_reach_each_other(program, name, package):
    if not shutil.which("psql" if name == "database" else package):
        need(package, package)
    runs = [votesim(program, "run", "--programs", "--trace", "-", f"{HERE}/{name}.yaml") for _ in range(2)]
    assert runs[0].returncode == 0, runs[0].stderr
    assert runs[0].stdout == runs[1].stdout
