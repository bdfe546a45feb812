"""A program that repeats a line costs neither a long `-v` nor a long search for its spin."""

import re

import pytest

from harness.support import votesim

from .machine_runs import command, compile_c, write_scenario

pytestmark = pytest.mark.needs("namespaces, a C compiler")

# With an argument, it reads what the closed pipe holds, and then sleeps.
POLLER = """
#include <poll.h>
#include <unistd.h>
int main(int argc, char **argv) {
    static char bytes[8000];
    int ends[2];
    pipe(ends);
    write(ends[1], bytes, sizeof bytes);
    close(ends[1]);
    while (poll(&(struct pollfd){ends[0], POLLIN}, 1, -1) > 0 && (argc == 1 || read(ends[0], bytes, 1)))
        write(2, "ready\\n", 6);
    pause();
}
"""


@pytest.mark.parametrize("rounds, shown", [(3, ["a", "b"] * 3 + ["a", "end"]), (100, ["a", "b", "b (99 times", "a (100 times", "end"])])
def test_alternating_lines_are_folded_and_the_trace_keeps_them(program, tmp_path, rounds, shown):
    write_scenario(tmp_path, [command(f"for i in $(seq {rounds}); do echo a; echo b; done; echo a; echo end")])
    done = votesim(program, "run", "--programs", "-v", "--trace", "trace", "s.yaml", cwd=tmp_path)
    assert re.findall(r": ((?:a|b|end)(?:$| \(\d+ times))", done.stdout, re.M) == shown
    assert (tmp_path / "trace").read_text().count('"line":"b"') == rounds


@pytest.mark.parametrize("run, spins", [("./poller", True), ("./poller reads", False)])
def test_a_spin_that_logs_is_found_early(program, tmp_path, run, spins):
    compile_c(tmp_path, "poller", POLLER)
    write_scenario(tmp_path, [{"run": "app"}, {"wait": "5s"}], programs={"app": {"node": 1, "run": run, "client_rules": True}},
                   tags=["cannot-fail"])  # only the rule spin is due
    done = votesim(program, "run", "--programs", "--trace", "trace", "s.yaml", cwd=tmp_path)
    assert (done.returncode, "keeps a CPU busy" in done.stderr) == (spins, spins)
    assert (tmp_path / "trace").read_text().count('"ready"') in (range(1, 4000) if spins else [8000])
