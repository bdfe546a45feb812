"""`always`, `within`, a bare `expect`, and the warnings for checks that cannot fail."""

import json
import re

import pytest

from harness.support import need, votesim
from harness.tests.cli.test_evidence import ALL_FORMATS, reports_in
from harness.tests.real.test_real import COROSYNC

THREE = "cluster: {nodes: 3}\nsteps:\n  - start: all\n"
TRACKED = THREE + "  - trackstart: {node: 1, client: app, flags: [CHANGES_ONLY]}\n"
HEAVY = "cluster: {nodes: [a, {name: b, quorum_votes: 2}, c]}\nsteps:\n  - start: all\n"
PROGRAMS = pytest.mark.needs("namespaces, Debian's shell and tools")


@pytest.fixture
def call(program, tmp_path):
    def command(text, *arguments):
        (tmp_path / "s.yaml").write_text("scenario: s\ndescription: A test.\n" + text)
        return votesim(program, arguments[0], "s.yaml", *arguments[1:], cwd=tmp_path)
    return command


def verdicts(call, text, *options):
    """The exit status, and the failures and warnings of the run."""
    done = call(text, "run", "--json", "-", *options)
    assert done.returncode in (0, 1), done.stderr
    return done.returncode, [one for one in json.loads(done.stdout)["runs"][0]["verdicts"]
                             if one["kind"] in ("expectation", "warning") and "hazard" not in one]


@pytest.mark.parametrize("real", [False, pytest.param(True, marks=pytest.mark.needs("corosync"))])
@pytest.mark.parametrize("text, message", [
    (HEAVY + "  - restart: {node: b, down: 2m}\n    expect: {quorate: {a: true}, always: {quorate: {a: true}}}\n",
     r"violated from [\d.]+ s on, for 1[12]\d\.\d+ s"),
    (HEAVY + "  - restart: {node: c, down: 2m}\n    expect: {always: {quorate: {a: true, b: true}}}\n", None),
    (THREE + "  - restart: {node: 3, down: 1m}\n    expect: {always: {quorate: {3: true}}}\n", "violated from"),
    ("always: {split_brain: false}\ncluster: {nodes: 2, quorum: {two_node: 1}}\nsteps:\n  - start: all\n  - partition: [[1], [2]]\n  - heal: all\n",
     "violated from"),
    ("always: {members: {1: [1, 2, 3]}}\n" + THREE + "  - wait: 10s\n", None),
    (THREE + "  - crash: 3\n    expect: {within: 20s, members: {1: [1, 2]}}\n", None),
    (THREE + "  - crash: 3\n    expect: {within: 2s, members: {1: [1, 2]}}\n", r"it took \d\.\d+ s, so 'members' missed the deadline at \d+\.\d+ s"),
    (THREE + "  - crash: 3\n    expect: {within: 2s, quorate: {1: false}}\n", "still not true after 62 s"),
], ids=["quorum lost", "quorum kept", "a node that is down", "split brain", "top level", "in time", "too late", "never"])
def test_always_and_within(call, text, message, real):
    if real:
        need(COROSYNC or "corosync", "corosync")
    status, found = verdicts(call, text, *(["--real"] if real else []))
    assert (status, len(found)) == ((1, 1) if message else (0, 0)), found
    assert not message or re.search(message, found[0]["came"])


@pytest.mark.parametrize("expect", ["{within: 5s}", "{always: {}}", "{always: {callbacks: {app: []}}}", "{within: 5, quorate: {1: true}}"])
def test_always_or_within_that_checks_nothing_is_an_error(call, expect):
    done = call(TRACKED + f"  - crash: 3\n    expect: {expect}\n", "run")
    assert done.returncode == 2 and done.stderr.startswith("s.yaml:8:")


def test_shrink_keeps_the_always_that_fails(call, program, tmp_path):
    text = HEAVY + "  - crash: c\n  - start: c\n  - restart: {node: b, down: 2m}\n    expect: {always: {quorate: {a: true}}}\n"
    assert call(text, "shrink", "-o", "small.yaml").returncode == 0
    small = (tmp_path / "small.yaml").read_text()
    assert "always" in small and "crash: c" not in small
    assert "violated from" in votesim(program, "run", "small.yaml", cwd=tmp_path).stderr


def test_a_bare_expect_covers_the_callbacks_of_the_step_before(call):
    assert verdicts(call, TRACKED + "  - crash: 3\n  - expect: {callbacks: {app: []}}\n")[0] == 1
    assert verdicts(call, TRACKED + "  - crash: 3\n  - expect: {callbacks: {app: [nodelist, quorum]}}\n") == (0, [])


WARNINGS = {
    "refused-call": (TRACKED + "  - trackstop: {node: 1}\n", "NOT_EXIST", "    expect: {reply: NOT_EXIST}\n"),
    "no-connection": (TRACKED + "  - restart: 1\n  - crash: 3\n    expect: {callbacks: {app: []}}\n", "lost its connection", "tags: [no-connection]\n"),
    "unchecked-callbacks": (TRACKED + "  - crash: 3\n  - wait: 1s\n  - expect: {callbacks: {app: []}}\n", "nodelist, quorum", "tags: [unchecked-callbacks]\n"),
    "long-cut": (TRACKED + "  - partition: [[1, 2], [3]]\n  - wait: 500ms\n  - heal: all\n", "lasted 8.5 s", "tags: [long-cut]\n"),
    "no-node-started": ("cluster: {nodes: 2, quorum: {auto_tie_breaker: 1, last_man_standing: 1, device: {model: net, votes: 1}}}\nsteps:\n  - start: all\n",
                        "no node started", "tags: [no-node-started]\n"),
}


@pytest.mark.parametrize("name", WARNINGS)
def test_a_warning_is_in_run_lint_and_every_format_and_fails(call, tmp_path, name):
    text, words, remedy = WARNINGS[name]
    done = call(text, "run", "-q", "--report", "report", *ALL_FORMATS)
    assert done.returncode == 1 and f"FAILED [{name}]" in done.stderr
    reports = {**reports_in(tmp_path), "html": (tmp_path / "report" / "index.html").read_text()}
    assert [kind for kind, report in reports.items() if name not in report or words not in report.replace("\\", "")] == []
    assert f"[{name}]" in call(text, "lint").stdout and f"[{name}]" not in call(text, "lint", "--ignore", name).stdout
    assert call(text, "run", "--known", name).returncode == 0
    assert call(text + remedy, "run", "--strict").returncode == 0


def test_a_hazard_that_the_scenario_expects_passes_with_strict(call):
    text = "cluster: {nodes: 2, quorum: {two_node: 1}}\nsteps:\n  - start: all\n  - partition: [[1], [2]]\n"
    assert [call(text + more, "run", "--strict").returncode for more in ("", "    expect: {split_brain: true}\n", "tags: [H3]\n")] == [1, 0, 0]


def test_a_scenario_that_new_writes_has_no_warning(program, tmp_path):
    assert votesim(program, "new", "--fault", "power", "--fault", "crash", "-o", "s.yaml", cwd=tmp_path).returncode == 0
    assert votesim(program, "run", "--strict", "s.yaml", cwd=tmp_path).returncode == 0


def service(command):
    return f"programs:\n  p: {{node: 1, run: [sh, -c, '{command}']}}\n" + THREE + "  - run: p\n"


@PROGRAMS
@pytest.mark.parametrize("text, warning", [
    (THREE + "  - run: {node: 1, command: 'exit 10'}\n", "program-failed"),
    (THREE + "  - run: {node: 1, command: 'exit 10'}\n    expect: {exit: any}\n", None),
    (service("kill -9 $$") + "  - wait: 1s\n", "program-killed"),
    (service("sleep 60") + "  - crash: 1\n", "program-killed"),
    (service("sleep 60") + "  - wait: 1s\n", "program-running"),
    (service("sleep 60") + "  - wait: 1s\n    expect: {exit: {p: running}}\n", None),
    (service("sleep 60; echo done") + "    expect: {within: 2m, output: {p: [done]}, exit: {p: 0}}\n", None),
])
def test_the_outcome_of_a_program_is_checked_or_warned_of(call, text, warning):
    status, found = verdicts(call, text, "--programs")
    assert (status, [one.get("warning") for one in found]) == ((1, [warning]) if warning else (0, []))


@PROGRAMS
def test_a_command_that_never_ends_fails_at_its_timeout(call):
    step = THREE + "  - run: {node: 1, command: 'sleep 1000'%s}\n"
    status, (failure,) = verdicts(call, step % "", "--programs")
    assert status == 1 and "within its timeout, 10m" in failure["expected"]
    assert verdicts(call, step % ", timeout: 1h", "--programs") == (0, [])


@PROGRAMS
def test_a_timeout_is_one_failure_with_a_debug_line(call):
    text = THREE + "  - run: {node: 1, command: 'echo asking; sleep 1000', timeout: 10s}\n    expect: {exit: 0}\n  - wait: 1s\n"
    status, (failure,) = verdicts(call, text, "--programs")
    assert status == 1 and "VOTESIM_GDB_AT=16." in failure["debug"]
    assert failure["events"].endswith("prints: asking")


@PROGRAMS
def test_exec_fails_for_a_program_that_it_cuts_short_and_can_wait_for_it(call, program, tmp_path):
    command = ["--node", "1", "--", "sh", "-c", "sleep 60; exit 7"]
    done = call(THREE, "exec", *command)
    assert done.returncode == 1 and "still running" in done.stderr and "--wait" in done.stderr
    done = call(THREE, "exec", "--wait", "--record", "recording", *command)
    assert (done.returncode, done.stderr) == (7, "")
    assert '"exit":7' in votesim(program, "run", "recording", "--trace", "-", cwd=tmp_path).stdout
    assert call(THREE, "exec", "--wait", "--node", "1", "--", "sleep", "2d").returncode == 1
