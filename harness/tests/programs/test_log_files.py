"""The key `log`: what a program writes to its log files is its output."""

import json

import pytest

from harness.support import votesim

from .machine_runs import command, compile_c, run

pytestmark = pytest.mark.needs("namespaces, a C compiler")

WRITER = r"""
#include <stdio.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <syslog.h>
#include <unistd.h>
int main(void) {
    mkdir("/var/log/app", 0700);
    FILE *log = fopen("/var/log/app/log", "a");
    setuid(65534);
    daemon(0, 1);
    puts("1"), fputs("log 2\n", log), fflush(log), fputs("3\n", stderr);
    writev(fileno(log), (struct iovec[]){{"lo", 2}, {"g 4\n", 4}}, 2), syslog(LOG_INFO, "5");
    fputs("log 6", log);
}
"""


def lines_of(directory, name):
    events = map(json.loads, (directory / "trace").read_text().splitlines())
    return [event[key] for event in events for key in ("line", "error_line") if key in event and event.get("program") == name]


@pytest.mark.parametrize("time", ["still", "running"])
def test_lines_keep_their_order_and_the_file_is_written(program, tmp_path, time):
    compile_c(tmp_path, "writer", WRITER, "-w")
    steps = [{"run": "app", "expect": {"within": "20s", "output": {"app": ["log 6"]}}}, command("grep 'log 4' /var/log/app/log")]
    run(program, tmp_path, steps, f"--time={time}", programs={"app": {"node": 1, "run": "./writer", "log": "/var/log/app/log"}})
    arrange = list if time == "still" else lambda lines: [line for line in lines if "log" in line]  # a running clock orders only one stream
    assert arrange(lines_of(tmp_path, "app")) == arrange(["1", "log 2", "3", "log 4", "5", "log 6"])


def test_a_log_may_be_truncated_and_rotated(program, tmp_path):
    script = "cd /run; echo 1 > a; echo 2 > a; exec 3>> a; echo 3 >&3; mv a a.1; echo 4 >&3; echo 5 > a; echo no > c; echo 6 > b"
    steps = [{"run": "app", "expect": {"exit": {"app": 0}}}, {"crash": 1}, {"start": 1}, {"run": "app"}]
    run(program, tmp_path, steps, programs={"app": {"node": 1, "run": script, "log": ["/run/a", "/var/run/b"]}})
    assert lines_of(tmp_path, "app") == list("123456") * 2


def test_a_line_of_a_shared_file_belongs_to_its_writer(program, tmp_path):
    (tmp_path / "log").write_text("from an earlier run\n")
    programs = {name: {"node": node, "boot": True, "run": f"echo {name} >> log", "log": "log"} for node, name in enumerate("ab", 1)}
    run(program, tmp_path, [command("echo other >> log")], cluster={"nodes": 2}, programs=programs)
    assert [lines_of(tmp_path, name) for name in "ab"] == [["a"], ["b"]]


def test_probe_suggests_and_follows_a_log(program, tmp_path):
    sources = [f"harness/tests/data/project/{name}.c" for name in ("src/main", "lib/role", "third_party/duration")]
    assert votesim(["gcc"], *sources, "-lvotequorum", "-o", str(tmp_path / "warden")).returncode == 0
    probe = ["probe", "-q", "--only=probe-quorum-lost", "--active=state: active"]
    done = votesim(program, *probe, "--", "./warden", cwd=tmp_path)
    assert done.returncode == 2 and "--log" in done.stderr
    done = votesim(program, *probe, "--inactive=never printed", "--log=/var/log/warden.log", "--", "./warden", cwd=tmp_path)
    assert done.returncode == 1 and "--log /var/log/warden.log" in done.stderr, done.stdout + done.stderr
