"""Programs of other people, as they are, on virtual nodes: each does what it does elsewhere, and the same on each run."""

import functools
import os
import shutil
import subprocess

import pytest

from harness.support import BUILD, BACKEND_DRIVER, ROOT, need, votesim
from .test_backend import ground, said

pytestmark = pytest.mark.needs("languages, a database, corosync's quorum device")

HERE = f"{ROOT}/harness/anything"
MADE = f"{BUILD}/anything"
GO = {**os.environ, "GOCACHE": f"{MADE}/cache", "HOME": MADE}


@functools.cache
def made(name: str, *command: str, environment: str = "") -> str:
    """The program that a compiler makes."""
    os.makedirs(MADE, exist_ok=True)
    subprocess.run([*command], cwd=HERE, check=True, env={**GO, **dict(pair.split("=") for pair in environment.split())})
    return f"{MADE}/{name}"


def go(cgo: str) -> list[str]:
    need("go", "golang-go")
    return [made(f"go{cgo}", "go", "build", "-o", f"{MADE}/go{cgo}", "service.go", environment=f"CGO_ENABLED={cgo}")]


def java() -> list[str]:
    need("javac", "default-jdk-headless")
    made("Service.class", "javac", "-d", MADE, "Service.java")
    return ["java", "-cp", MADE, "Service"]


def c(*options: str) -> list[str]:
    name = "hardened" + "".join(options)
    return [made(name, "gcc", *options, "hardened.c", "-o", f"{MADE}/{name}")]


def script(interpreter: str, package: str, name: str) -> list[str]:
    need(interpreter, package)
    return [interpreter, f"{HERE}/{name}"]


SERVICE = ["1 1893456001", "2 1893456002", "3 1893456003"]
HANDLERS = ["handler 1", "-1 after 1", "handler 2", "-1 after 2", "handler 3", "-1 after 3", "blocked 1", "overrun 2", "the guard goes"]
HARDENED = ["poll 0 1.000", "pipe to itself 1 2.000", "read through a signal 1 4.000", "a new file is 0 s old, this is a program"]


@pytest.mark.parametrize("command, lines", [
    (lambda: script("node", "nodejs", "service.js"), [*SERVICE, "4 stops"]),
    (lambda: script("ruby", "ruby", "service.rb"), [*SERVICE, "4 stops"]),
    (lambda: go("0"), ["hello 1s", "nothing 3s", f"{MADE}/go0 1893456003"]),
    (lambda: go("1"), ["hello 1s", "nothing 3s", f"{MADE}/go1 1893456003"]),
    (java, ["woken after 1", "late after 3 "]),
    (lambda: [made("limits", "g++", "-std=c++20", "-O1", "limits.cc", "-o", f"{MADE}/limits", "-pthread")],
     [f"{way} 1000" for way in ("sleep_for", "condition_variable", "future", "semaphore", "timed_mutex", "shared_timed_mutex")]),
    (lambda: [made("handlers", "g++", "-std=c++20", "-O1", "handlers.cc", "-o", f"{MADE}/handlers", "-pthread")], HANDLERS),
    (lambda: ["timeout", "2", "sh", "-c", "echo begun; sleep 9; echo never"], ["begun"]),
    (lambda: c("-O2", "-D_FORTIFY_SOURCE=2"), HARDENED),
    (lambda: c("-O2", "-static"), HARDENED),
], ids=["node.js", "ruby", "static go", "go", "java", "c++", "handlers", "timeout", "hardened", "static"])
def test_it_does_what_it_does_elsewhere(command, lines):
    words = command()
    runs = [ground("3900e" if lines[-1] == "4 stops" else "8000e", "--", *words) for _ in range(2)]
    assert len(said(runs[0])) == len(lines) and all(line.startswith(begin) for line, begin in zip(said(runs[0]), lines)), runs[0]
    assert runs[0] == runs[1]


@pytest.mark.parametrize("without, remark", [("dispatch", ""), ("filter", "system calls of programs cannot be caught here")])
def test_where_the_kernel_lacks_a_way_there_is_another(without, remark):
    refuses = made("refuse", "gcc", "-O1", "refuse.c", "-o", f"{MADE}/refuse")
    done = subprocess.run([refuses, without, BACKEND_DRIVER, "--", "sh", "-c", "sleep 2; date +%s"], capture_output=True, text=True, timeout=60)
    assert said(done.stdout.splitlines()) == ["1893456002"]
    assert remark in done.stderr and bool(done.stderr) == bool(remark)


@pytest.mark.parametrize("name, package", [("device", "corosync-qnetd"), ("server", "corosync-qnetd"), ("database", "postgresql")])
def test_servers_of_several_nodes_find_each_other(program, name, package):
    if not shutil.which("psql" if name == "database" else package):
        need(package, package)
    runs = [votesim(program, "run", "--programs", "--trace", "-", f"{HERE}/{name}.yaml") for _ in range(2)]
    assert runs[0].returncode == 0, runs[0].stderr
    assert runs[0].stdout == runs[1].stdout
