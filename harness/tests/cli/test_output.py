"""What people read at a terminal: the words around verdicts, where they stand, and what is left out.

Every scenario here is small and fails, or shows a hazard or nothing, in a known way.
"""

import os
import re
import subprocess

import pytest

from harness.support import votesim

HEAD = "cluster: {nodes: 2, quorum: {two_node: 1}}\nsteps:\n  - start: all\n"
TRACK = "  - trackstart: {node: 1}\n"
FILES = {
    "fails": HEAD + TRACK + "  - crash: 2\n    expect: {quorate: {1: false}}\n",
    "hazard": HEAD + TRACK + "  - partition: [[1], [2]]\ntags: [H3]\n",
    "vacuous": HEAD + "  - crash: 2\n",
    "inert": HEAD + TRACK + "  - heal: all\n",
}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp("output")
    for name, text in FILES.items():
        (folder / f"{name}.yaml").write_text(f"scenario: {name}\n{text}")
    return folder


def run(program, folder, *arguments: str, **options):
    return votesim(program, "run", *arguments, cwd=folder, **options)


def test_failed_runs_are_told_once_more_before_the_summary(program, folder):
    lines = run(program, folder, ".").stdout.splitlines()
    assert lines[-2] == "failed  ./fails.yaml: fails"
    assert lines[-1].startswith("4 runs of 4 files: 1 failed, 3 passed; ")


def test_a_single_run_is_not_told_twice(program, folder):
    assert run(program, folder, "fails.yaml").stdout.count("failed  ") == 1


def test_many_failed_runs_are_counted(program, folder, tmp_path):
    for i in range(23):
        (tmp_path / f"f{i:02}.yaml").write_text(f"scenario: f{i}\n{FILES['fails']}")
    lines = run(program, tmp_path, ".").stdout.splitlines()
    assert lines[-22] == "failed  ./f00.yaml: f0" and lines[-3] == "failed  ./f19.yaml: f19"
    assert lines[-2] == "failed  and 3 more"
    assert run(program, tmp_path, "-q", ".").stdout.count("\n") == 1


def test_quiet_leaves_what_held_to_the_summary(program, folder):
    done = run(program, folder, "-q", ".")
    assert len(done.stdout.splitlines()) == 1
    for word in ("1 failed", "hazard", "expects nothing", "changed nothing"):
        assert word in done.stdout
    assert done.stderr.startswith("FAILED fails\n") and done.stderr.count("FAILED") == 1


def test_a_rule_and_its_source_stand_in_lines_of_their_own(program, folder):
    out = run(program, folder, "hazard.yaml").stdout
    rule, source, hazard = re.search(r"^  rule      (.*)\n  source    ((?:.*\n {12})*.*)\n  hazard    (.*)\n  where", out, re.M).groups()
    assert rule.startswith("I1: At most one component") and hazard.startswith("two_node, one node on each side; votequorum(5): ")
    assert source.startswith("votequorum(5): ") and all(len(line) <= 100 for line in source.splitlines())


def test_an_inert_fault_says_which(program, folder):
    assert "no effect inert\n" in (out := run(program, folder, "inert.yaml").stdout)
    assert "step 2 (heal)" in out


def test_one_vote_is_there(program, folder):
    assert "got       it is quorate: 1 vote present, quorum is 1\n" in run(program, folder, "fails.yaml").stderr


@pytest.mark.parametrize("words", [["--help"], ["-h"], ["help"], ["run", "--help"], ["check", "--help"], ["explore", "-h"],
                                   ["bench", "--help"], ["explain", "--help"]], ids=" ".join)
def test_help_is_given_to_whoever_asks_and_fits_80_columns(program, words):
    done = votesim(program, *words)
    assert (done.returncode, done.stderr) == (0, "")
    assert all(len(line) <= 80 for line in done.stdout.splitlines())


@pytest.mark.parametrize("surroundings, escapes", [({"TERM": "xterm"}, b"\033[31m"), ({"TERM": "xterm", "NO_COLOR": "1"}, b""),
                                                   ({"TERM": "dumb"}, b""), ({"TERM": "xterm", "NO_COLOR": ""}, b"\033[31m")])
def test_colour_on_terminals_that_have_it(program, folder, surroundings, escapes):
    """On a pseudo-terminal of script(1); a dumb one gets no escape sequence at all."""
    environment = {key: value for key, value in os.environ.items() if key not in ("NO_COLOR", "TERM")} | surroundings
    done = subprocess.run(["script", "-qec", f"{program} run fails.yaml vacuous.yaml", "/dev/null"], cwd=folder, env=environment,
                          capture_output=True, stdin=subprocess.DEVNULL, timeout=60)
    assert done.returncode == 1
    assert (escapes in done.stdout) if escapes else b"\033[3" not in done.stdout
    if surroundings["TERM"] == "dumb":
        assert b"\033" not in done.stdout


# ---- the table of -v ----

def table(program, tmp_path, steps: str, cluster: str = "{nodes: 3}") -> list[str]:
    (tmp_path / "t.yaml").write_text(f"scenario: t\ncluster: {cluster}\nsteps:\n  - start: all\n{steps}")
    return votesim(program, "run", "-v", "t.yaml", cwd=tmp_path).stdout.splitlines()


def test_callbacks_that_come_late_have_their_time(program, tmp_path):
    """A client that reads after 30 s: the line above says 14.18 s."""
    lines = table(program, tmp_path, "  - trackstart: {node: 1, client: a, slow: 30s}\n  - crash: 3\n    settle: false\n  - wait: 60s\n")
    told = [i for i, line in enumerate(lines) if "client a receives" in line]
    assert lines[told[0]].startswith("   36.150700 client a receives a nodelist callback")
    assert lines[told[1]].startswith("             client a receives a quorum callback: quorate")  # at the same time
    assert re.match(r"   14\.18\d+ C Q     C Q     down", lines[told[0] - 1])


def test_a_node_that_is_quorate_in_a_sync_that_does_not_end_says_so(program, tmp_path):
    """As the failed expectation below it does; it tells nobody beside it."""
    lines = table(program, tmp_path, "  - qdevice_register: {node: 3, client: q, name: Q}\n  - qdevice_poll: {node: 3, client: q, name: Q}\n"
                  "  - partition: [[1, 2], [3]]\n  - qdevice_poll: {node: 3, client: q, name: Q, cast_vote: 0}\n"
                  "  - heal: all\n    expect: {quorate: {3: false}}\n", "{nodes: 3, quorum: {device: {model: net, votes: 1}}}")
    last = next(i for i, line in enumerate(lines) if "FAILED" in line)
    assert re.match(r"   17\.23\d+ D q     D q     D q", lines[last - 2]) and lines[last - 1].strip() == "q: quorate during a sync"
    assert "it is quorate: 3 votes" in lines[last]


def test_an_escape_sequence_reaches_no_terminal(program, tmp_path):
    """Nor does a description begin a line with what a CI server obeys."""
    (tmp_path / "t.yaml").write_text('scenario: "::error::t"\ndescription: "a\\e[31mred\\n::error::b\\nthird"\ncluster: {nodes: 1}\nsteps:\n  - start: all\n')
    out = votesim(program, "run", "-v", "t.yaml", cwd=tmp_path).stdout
    assert out.startswith("\\x3a:error::t\n  a\\x1b[31mred ::error::b third\n")


def test_a_cluster_that_does_not_start_is_told_once(program, tmp_path):
    """Without a word on each step that such nodes cannot take."""
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 2, quorum: {two_node: 1, device: {model: net, votes: 1}}}\n"
                                     "steps:\n  - start: all\n  - crash: 1\n  - stop: 2\n")
    done = votesim(program, "run", "s.yaml", cwd=tmp_path)
    out = done.stdout + done.stderr
    assert out.count("  note ") == out.count("  got ") == 1 and out.count("no node starts: ") == out.count("[no-node-started]") == 1 and "two_node and quorum" in out


def test_expected_votes_that_are_refused_are_told(program, tmp_path):
    """Two nodes are there: who sets one vote gets an error, and quorum stays lost."""
    steps = "steps:\n  - start: all\n  - crash: [3, 4, 5]\n  - setexpected: {node: 1, votes: %d}\n"
    for votes, told in ((1, True), (2, False)):
        (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 5}\n" + steps % votes)
        out = " ".join(votesim(program, "run", "s.yaml", cwd=tmp_path).stderr.split())
        assert ("refused with INVALID_PARAM" in out and "votes cannot be lower than the votes present, 2 now" in out) == told


def test_devices_that_end_for_one_reason_are_told_once(program, tmp_path):
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 4, quorum: {device: {model: net, votes: 3, net: {algorithm: ffsplit}}}, qnetd: true}\n"
                                     "steps:\n  - start: all\n")
    out = " ".join(votesim(program, "run", "s.yaml", cwd=tmp_path).stdout.split())
    assert out.count(" ends: ") == 1 and "quorum.device.votes configuration key is set to 1" in out


@pytest.mark.parametrize("expected, remarks", [("", 1), ("\n    expect: {refused: {1: join timeout}}", 0)])
def test_a_node_that_does_not_start_is_told_unless_that_is_expected(program, tmp_path, expected, remarks):
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 1}}\ntotem: {{join: 1}}\nsteps:\n  - start: all{expected}\n")
    run = votesim(program, "run", "s.yaml", cwd=tmp_path)
    assert run.returncode == remarks
    assert (run.stdout + run.stderr).count("node 1 does not start: ") == remarks


def test_a_library_can_flush_the_standard_streams_at_exit(program, tmp_path):
    """libxml2 loads libstdc++, which does that. With these tunables, glibc overwrites a stream as soon as it is closed."""
    (tmp_path / "cib.xml").write_text("<cib>\n")
    environment = os.environ | {"GLIBC_TUNABLES": "glibc.malloc.tcache_count=0:glibc.malloc.perturb=165"}
    done = votesim(program, "explore", f"--cib={tmp_path}/cib.xml", "scenarios/services/corosync.conf", env=environment)
    assert done.returncode == 2 and "malformed XML" in done.stderr, done.stderr
