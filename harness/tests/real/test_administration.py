"""Shutdowns, kills, reloads of links and the clearing of statistics work on a sound build, and a misbehaving one is reported."""

import subprocess
from pathlib import Path

import pytest

from harness.support import need, votesim
from harness.tests.real.test_real import COROSYNC, wrapped_build
from harness.tests.real.test_real_rules import HEAD, broken_rules, run
from harness.tests.real.test_workload import words_of

pytestmark = pytest.mark.needs("corosync")

TWO_LINKS = HEAD.replace("nodes: 3", "nodes: 2, links: 2")

# Answers the kills and shutdowns of libcfg with $RESULT, and hides them from the daemon. Without $RESULT it clears the wrong statistics.
SHIM = """#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
enum { CMAP = 0, CFG = 1, KILL = 2, SHUTDOWN = 3 };
typedef int32_t process(void *connection, void *request, size_t size);
static struct handlers { void *accept, *created; process *process; void *closed, *destroyed; } sound, changed;
long qb_ipcs_response_send(void *connection, const void *response, size_t size);
static int32_t swallow(void *connection, void *request, size_t size)
{
    const int32_t id = *(int32_t *)request, response[6] = {[0] = id + 6, [2] = sizeof response, [4] = atoi(getenv("RESULT"))};
    if (id != KILL && id != SHUTDOWN)
        return sound.process(connection, request, size);
    qb_ipcs_response_send(connection, response, sizeof response);
    return 0;
}
static int32_t clear_other(void *connection, void *request, size_t size)
{
    char *key = memmem(request, size, "stats.clear.", 12);
    if (key)
        strcpy(key, "stats.clear.ipc");
    return sound.process(connection, request, size);
}
void *qb_ipcs_create(const char *name, int32_t service, int type, struct handlers *handlers)
{
    sound = changed = *handlers;
    changed.process = getenv("RESULT") ? swallow : clear_other;
    handlers = service == (getenv("RESULT") ? CFG : CMAP) ? &changed : handlers;
    return ((__typeof__(qb_ipcs_create) *)dlsym(RTLD_NEXT, "qb_ipcs_create"))(name, service, type, handlers);
}
"""
OK, TRY_AGAIN, BUSY, NOT_EXIST = 1, 6, 10, 12


@pytest.fixture(scope="module", autouse=True)
def shim(tmp_path_factory: pytest.TempPathFactory) -> Path:
    need(COROSYNC or "corosync", "corosync")
    directory = tmp_path_factory.mktemp("shim")
    (directory / "shim.c").write_text(SHIM, encoding="utf-8")
    subprocess.run(["gcc", "-shared", "-fPIC", "-o", "shim.so", "shim.c"], cwd=directory, check=True)
    return directory / "shim.so"


def ending_node_3(step: str, log: str) -> str:
    return f"  - {step}\n    expect: {{members: {{1: [1, 2]}}, log: {{3: '{log}'}}}}\n  - start: 3\n"


def test_requests_end_the_daemon(program: str, tmp_path: Path) -> None:
    text = HEAD + "".join(ending_node_3(f"stop: {{nodes: 3, via: {via}}}", "shut down by sysadmin") for via in ("shutdown", "force"))
    text += ending_node_3("stop: {nodes: 3, via: systemd}", "exiting normally") + ending_node_3("kill: {node: 3, by: 2}", "Killed by node 2")
    done = run(program, tmp_path, text, "--real", "--record", "r")
    assert done.returncode == 0, done.stderr
    assert votesim(program, "run", "r", cwd=tmp_path).returncode == 0


def test_a_node_that_is_out_of_reach_is_killed_directly(program: str, tmp_path: Path) -> None:
    text = HEAD + "  - partition: [[1, 2], [3]]\n  - kill: {node: 3, by: 1}\n  - heal: all\n    expect: {members: {1: [1, 2]}}\n"
    for options in ([], ["--real"]):
        done = run(program, tmp_path, text, *options)
        assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("result, step, rule, words", [
    (OK, "stop: {nodes: 3, via: force}", "leave-at-once", "after a clean stop"),
    (BUSY, "stop: {nodes: 3, via: force}", "answered", "a forced corosync_cfg_try_shutdown returns OK"),
    (BUSY, "stop: {nodes: 3, via: shutdown}", "answered", "corosync_cfg_try_shutdown without a veto returns OK"),
    (OK, "kill: {node: 3, by: 1}", "answered", "node 3 exits after corosync_cfg_kill_node has returned OK"),
    (NOT_EXIST, "kill: {node: 3, by: 1}", "answered", "corosync_cfg_kill_node for a member of the ring returns OK"),
])
def test_a_build_that_ignores_requests(program: str, tmp_path: Path, shim: Path, result: int, step: str, rule: str, words: str) -> None:
    build = wrapped_build(tmp_path, COROSYNC, f"export RESULT={result} LD_PRELOAD={shim}")
    done = run(program, tmp_path, f"{HEAD}  - wait: 1s\n  - {step}\n", f"--real={build}")
    assert done.returncode == 1 and rule in broken_rules(done) and words in words_of(done), done.stderr


def test_a_daemon_that_refuses_gets_a_signal(program: str, tmp_path: Path, shim: Path) -> None:
    build = wrapped_build(tmp_path, COROSYNC, f"export RESULT={TRY_AGAIN} LD_PRELOAD={shim}")
    text = HEAD + ending_node_3("stop: {nodes: 3, via: shutdown}", "shut down by a signal")
    done = run(program, tmp_path, text + "  - kill: {node: 3, by: 1}\n    expect: {members: {1: [1, 2]}}\n", f"--real={build}")
    assert done.returncode == 0, done.stderr


def test_a_build_that_clears_the_wrong_statistics(program: str, tmp_path: Path, shim: Path) -> None:
    build = wrapped_build(tmp_path, COROSYNC, f"export LD_PRELOAD={shim}")
    text = HEAD + "  - wait: 100ms\n" * 12 + "workload: {seed: 1, messages: 0, clients: 0, calls: 10}\n"
    done = run(program, tmp_path, text, f"--real={build}")
    assert broken_rules(done) == {"call-result"} and "clears the statistics of totem" in words_of(done), done.stderr


def test_a_refused_reload_quotes_the_daemon(program: str, tmp_path: Path) -> None:
    """This daemon reads a copy of its file, which gets an invalid timeout after the start."""
    spoil = "(sleep 1; printf 'totem {\\njoin: 5\\n}\\n' >> /run/copy) > /dev/null 2>&1 &"
    build = wrapped_build(tmp_path, COROSYNC, f'if [ "$1" = -f ]; then cp /etc/corosync/corosync.conf /run/copy; set -- "$@" -c /run/copy; {spoil} fi')
    done = run(program, tmp_path, HEAD.replace("nodes: 3", "nodes: 1") + "  - wait: 2s\n  - reload: {}\n", f"--real={build}", "-v")
    assert "INVALID_PARAM; the daemon logged:" in words_of(done) and "join timeout" in words_of(done), done.stderr
    assert "node 1 has refused the file" in done.stdout and "has reloaded" not in done.stdout


def test_a_reload_removes_and_adds_a_link(program: str, tmp_path: Path) -> None:
    text = TWO_LINKS + ("  - reload: {links: 1}\n  - restart: 2\n  - reload: {}\n    expect: {log: {2: 'Configuring link 1'}}\n  - wait: 2s\n"
                        "  - link: {between: [1, 2], number: 0, up: false}\n  - wait: 3s\n    expect: {members: {all: [1, 2]}}\n")
    done = run(program, tmp_path, text, "--real", "--trace", "t", "--trace-all")
    assert done.returncode == 0, done.stderr
    trace = (tmp_path / "t").read_text(encoding="utf-8").splitlines()
    assert {line.split('"step":')[1][0] for line in trace if "Configuring link 1" in line} == {"0", "3"}
    assert "run with --real" in run(program, tmp_path, text).stderr


def test_a_cut_may_keep_a_reload_from_adding_the_other_link(program: str, tmp_path: Path) -> None:
    text = TWO_LINKS + ("  - reload: {links: 1}\n  - reload: {}\n  - {link: {between: [1, 2], number: 0, up: false}, after: 10us}\n"
                        "  - wait: 20s\n    expect: {members: {1: [1], 2: [2]}}\n")
    done = run(program, tmp_path, text, "--real")
    assert done.returncode == 0 and "uneven-paths" in done.stdout + done.stderr, done.stderr


@pytest.mark.parametrize("steps, error", [
    ("stop: {nodes: 1, via: sistemd}", "did you mean 'systemd'"),
    ("kill: {node: 1, by: 1}", "must be another node"),
    ("kill: {node: 1, client: a, by: 2}", "remove 'by' or 'client'"),
    ("kill: {by: 2}", "node"),
    ("reload: {links: 3}", "links"),
    ("reload: {links: 1}\n  - link: {between: [1, 2], number: 0, up: false}", "while a reload has removed links"),
])
def test_wrong_steps_are_errors(program: str, tmp_path: Path, steps: str, error: str) -> None:
    done = run(program, tmp_path, f"{TWO_LINKS}  - {steps}\n")
    assert done.returncode == 2 and error in words_of(done), done.stderr
