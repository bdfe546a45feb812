"""What cannot fail does not pass silently, and a report claims only what the user's scenario did."""

import json
import re

import pytest

from harness.support import votesim
from harness.tests.real.test_real import COROSYNC

HEAD = "scenario: s\ndescription: d\ncluster: {nodes: 3}\nsteps:\n  - start: all\n    expect: {quorate: true}\n"
TRACK = HEAD + "  - trackstart: {node: 1, client: a}\n"
MANUAL = HEAD + "  - trackstart: {node: 1, client: a, dispatch: manual, flags: CHANGES_ONLY}\n"
NONE_AFTER_CRASH = "  - crash: 3\n    expect: {callbacks: {a: []}}\n"
DEVICE = HEAD.replace("{nodes: 3}", "{nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}")


@pytest.fixture
def call(program, tmp_path):
    def run(text, *arguments):
        (tmp_path / "s.yaml").write_text(text)
        return votesim(program, *arguments, "s.yaml", cwd=tmp_path)
    return run


def check_warning(call, text, warning, *options):
    """`run` and `lint` agree, it is reported once, and the tag suppresses it."""
    done = call(text, "run", *options)
    assert (done.returncode, done.stderr.count(f"FAILED [{warning}]")) == (1, 1), done.stderr
    assert call(text, "lint").stdout.count(f"[{warning}]") == 1
    assert call(text + f"tags: [{warning}]\n", "run", "--strict", *options).returncode == 0


@pytest.mark.parametrize("text, warning", [
    (TRACK + "  - crash: 3\n    expect: {callbacks_include: {a: []}}\n", "empty-expectation"),
    (TRACK + "  - crash: 3\n    expect: {info: {1: {}}}\n", "empty-expectation"),
    (TRACK + "  - crash: 3\n    expect: {quorate: {}}\n", "empty-expectation"),
    (TRACK + "  - getinfo: {node: 1}\n    expect: {reply: {}}\n", "empty-expectation"),
    (TRACK + "  - crash: 3\n    expect: {quorate: {1: true}, always: {info: {1: {}}}}\n", "empty-expectation"),
    (TRACK + "always: {info: {1: {}}}\n", "empty-expectation"),
    (TRACK + "  - repeat: {times: 20, steps: [{wait: 1s, expect: {members: {}}}]}\n", "empty-expectation"),
    (HEAD.replace("nodes: 3", "nodes: 1") + "  - expect: {split_brain: false}\n", "cannot-fail"),
    (HEAD + "always: {quorate: true}\n", "cannot-fail"),
    (MANUAL + NONE_AFTER_CRASH, "cannot-fail"),
    (MANUAL + "  - dispatch: a\n" + NONE_AFTER_CRASH, "cannot-fail"),
], ids=range(11))
def test_an_expectation_that_cannot_fail(call, text, warning):
    check_warning(call, text, warning)


@pytest.mark.parametrize("steps", [
    NONE_AFTER_CRASH + "  - dispatch: a\n    expect: {callbacks: {a: [nodelist, quorum]}}\n",
    "  - dispatch: a\n  - expect: {callbacks: {a: []}}\n",
    "  - dispatch: {node: 1, client: a, type: BLOCKING}\n  - wait: 1s\n    expect: {callbacks: {a: []}}\n",
], ids=["later", "in the step before", "blocking"])
def test_a_client_that_dispatches_may_be_expected_to_get_nothing(call, steps):
    assert call(MANUAL + steps, "run", "--strict").returncode == 0


@pytest.mark.needs("programs")
@pytest.mark.parametrize("text, warning", [
    (HEAD + "programs: {t: {node: 1, run: 'exit 1'}}\n", "program-not-started"),
    (HEAD.replace("all", "[1, 2]") + "programs: {t: {node: 3, run: 'exit 1', boot: true}}\n", "program-not-started"),
    (HEAD + "  - run: {node: 1, command: echo surprise}\n    expect: {exit: 0, output: []}\n", "empty-expectation"),
], ids=["no run step", "its node stays down", "empty output"])
def test_a_program_that_is_not_checked(call, text, warning):
    check_warning(call, text, warning, "--programs")


@pytest.mark.needs("corosync")
def test_two_builds_that_fail_alike_fail(call):
    done = call(TRACK + "  - crash: 3\n    expect: {quorate: {1: false}}\n", "run", "--real", "--against", COROSYNC)
    assert done.returncode == 1
    assert "still failing behaviour: expected node 1 is not quorate" in done.stdout


@pytest.mark.needs("corosync")
def test_a_comparison_reports_warnings_and_skipped_runs(program, tmp_path):
    (tmp_path / "warns.yaml").write_text(MANUAL + NONE_AFTER_CRASH)
    compare = ["run", "--real", "--against", COROSYNC, "."]
    done = votesim(program, *compare, cwd=tmp_path)
    assert done.returncode == 1 and "--known cannot-fail" in done.stdout
    assert votesim(program, *compare, "--known=cannot-fail", cwd=tmp_path).returncode == 0
    (tmp_path / "warns.yaml").write_text(HEAD)
    (tmp_path / "skipped.yaml").write_text(HEAD + "simulated_only: for a reason\n")
    assert [votesim(program, *compare, *strict, cwd=tmp_path).returncode for strict in ([], ["--strict"])] == [0, 1]


@pytest.mark.needs("corosync")
@pytest.mark.parametrize("text", [HEAD + "  - crash: 3\nalways: {info: {1: {%s}}}\n", HEAD + "  - crash: 3\n    expect: {always: {info: {1: {%s}}}}\n"],
                         ids=["top level", "step"])
def test_always_info_on_real_daemons(call, text):
    assert call(text % "quorum: 2", "run", "--real").returncode == 0
    done = call(text % "total_votes: 3", "run", "--real")
    assert done.returncode == 1 and "it reports {total_votes: 2}" in done.stderr


# ---- coverage ----

@pytest.mark.parametrize("content, status, message", [
    (b"", 2, "contains no threshold"), (b"\xef\xbb\xbf# later\n\n", 2, "contains no threshold"), (b"flags=0\n\0flags=100\n", 2, "NUL"),
    (b"\xef\xbb\xbfflags=100\n", 1, "below the required"), ("# ours\r\nflags=100\r\n".encode("utf-16"), 1, "below the required"),
    (b"# ours\rflags=100\r", 1, "below the required"), (b"flags=1\r\nrule=1\r\n", 2, "min=txt:2: unknown kind"), (b"\xef\xbb\xbfflags=1", 0, ""),
], ids=range(8))
def test_a_file_of_thresholds(call, tmp_path, content, status, message):
    (tmp_path / "min=txt").write_bytes(content)
    done = call(TRACK + "  - crash: 3\n", "run", "--coverage-min", "min=txt")
    assert done.returncode == status and message in done.stderr


def test_other_text_files_may_have_a_byte_order_mark_too(program, call, tmp_path):
    (tmp_path / "trace").write_text(call(TRACK, "run", "--trace", "-").stdout, encoding="utf-8-sig")
    assert call(TRACK, "explain", "--recording", "trace").returncode == 0
    assert votesim(program, "replay", "s.yaml", cwd=tmp_path, stdin=None, input="\ufeffnext\n", encoding="utf-8").returncode == 0


def test_the_quorum_device_is_not_one_of_your_clients(call):
    faults = "  - partition: [[1], [2]]\n  - heal: all\n  - crash: 2\n"
    out = call(DEVICE + faults, "run", "-v", "--coverage", "out").stdout
    assert "no client was subscribed" in out
    assert re.findall(r"^  (return codes|pairs|tracking) +0\.0 %  0 of", out, re.M) == ["return codes", "pairs", "tracking"]
    assert "your clients saw: quorum lost" in call(DEVICE + "  - trackstart: {node: 2}\n" + faults, "run", "-v", "--coverage", "out").stdout


def test_a_client_of_libquorum_is_one(call):
    out = call(HEAD + "  - trackstart: {node: 1, library: quorum}\n  - crash: 3\n", "run", "--coverage", "out").stdout
    assert "only clients of libquorum ran" in out


# ---- a client or a program where a node is wanted ----

@pytest.mark.parametrize("step, advice", [
    ("pause: a", "is a client, not a node: to hold back its callbacks, give its first call 'dispatch: manual'; for its node, write 1"),
    ("resume: a", "is a client, not a node: to deliver its callbacks, write 'dispatch: {node: 1, client: a}'"),
    ("crash: [2, a]", "is a client, not a node: to end the client, write 'kill: {node: 1, client: a}'"),
    ("expect: {quorate: {a: true}}", "is a client, not a node: for its node, write 1"),
    ("partition: [[a], [2, 3]]", "is a client, not a node: for its node, write 1"),
    ("pause: t", "is a program, not a node: to signal it, write 'signal: {t: STOP}'; for its node, write 2"),
    ("start: t", "is a program, not a node: to start it, write 'run: t'"),
])
def test_the_error_says_what_the_name_is(call, step, advice):
    text = TRACK + "  - %s\nprograms: {t: {node: 2, run: sleep 9}}\n"
    assert advice in call(text % step, "check").stderr
    for suggestion in re.findall(r"write '(.*?)'", advice):
        assert json.loads(call(text % suggestion, "check", "--json").stdout)["steps"]


@pytest.mark.parametrize("backend", [[], *(pytest.param([name], marks=pytest.mark.needs("corosync")) for name in ("--real-core", "--real"))])
def test_votes_that_are_set_on_one_side_are_a_hazard_on_every_backend(call, backend):
    text = TRACK + "  - isolate: 2\n  - setvotes: {node: 2, of: 2, votes: 4}\n"
    done = call(text, "run", *backend)
    assert done.returncode == 1 and "FAILED H9" in done.stderr
    assert call(text + "tags: [H9]\n", "run", *backend).returncode == 0


@pytest.mark.parametrize("options, warning", [
    ("--seed=1 --seed=2", "--seed was given twice: '2' replaces '1'"), ("--junit=a.xml --junit=b.xml", "--junit was given twice"),
    ("--seed=1 --seed=1", ""), ("-q -q", ""), ("--only=s --only=s*", ""), ("--known=I1 --known=I2", ""),
])
def test_a_value_that_is_replaced_gets_a_warning(call, options, warning):
    done = call(TRACK, "run", *options.split())
    assert done.returncode == 0 and warning in done.stderr and bool(done.stderr) == bool(warning)


def test_a_matrix_may_have_as_many_rows_as_combinations(call):
    rows = "".join(f"    - {{id: {number}, victim: 3, quorate: true}}\n" for number in range(4096))
    done = call(f"matrix:\n  case:\n{rows}" + HEAD + '  - crash: "${case.victim}"\n    expect: {quorate: {1: "${case.quorate}"}}\n', "run", "--list")
    assert (done.returncode, len(done.stdout.splitlines())) == (0, 4096)
