"""What a user's program asks of a real corosync counts like a step. An exit that nobody has asked for still fails."""

import pytest

from harness.support import need
from harness.tests.real.test_real import COROSYNC, wrapped_build
from harness.tests.real.test_real_rules import TOGETHER, broken_rules, run

pytestmark = pytest.mark.needs("corosync")

TRACKED = TOGETHER + "  - trackstart: {node: 3}\n"
GONE = "{members: {1: [1, 2]}}"


@pytest.fixture(autouse=True)
def corosync():
    need(COROSYNC or "corosync", "corosync")


@pytest.mark.parametrize("node, command, expectation", [
    (3, "corosync-cfgtool -H", GONE),
    (3, "kill $(cat /run/corosync.pid)", GONE),
    (1, "corosync-cfgtool -k 3", GONE),
    (1, "corosync-cmapctl -s quorum.expected_votes u32 7", "{quorate: false}"),
    (1, "corosync-quorumtool -e 5", "{info: {2: {quorum: 3}}}"),
    (1, "sed -i -e '/provider:/a expected_votes: 7' -e 's/token: 1000/token: 2000/' /etc/corosync/corosync.conf; corosync-cfgtool -R",
     "{log: {2: Config reload requested}}"),
], ids=["halt", "signal", "kill", "cmap", "setexpected", "reload"])
def test_a_request_of_a_program_passes_strict(program, tmp_path, node, command, expectation):
    text = f'{TRACKED}  - run: {{node: {node}, command: "{command}"}}\n    expect: {expectation}\n  - crash: 2\n'
    done = run(program, tmp_path, text, "--real", "--programs", "--strict")
    assert done.returncode == 0, done.stdout + done.stderr


def test_expected_votes_that_a_program_lowers_are_the_hazard_of_an_administrator(program, tmp_path):
    text = TOGETHER + "  - partition: [[1, 2], [3]]\n  - run: {node: 3, command: corosync-quorumtool -e 1}\n"
    done = run(program, tmp_path, text, "--real", "--programs")
    assert done.returncode == 1 and "FAILED H9" in done.stderr, done.stdout + done.stderr


@pytest.mark.parametrize("option", ["-H", "-k 3"])
def test_an_exit_that_no_program_can_have_requested_is_an_abort(program, tmp_path, option):
    build = wrapped_build(tmp_path, COROSYNC, f'[ "$(hostname)" != node3 ] || (sleep 2; corosync-cfgtool {option} >/dev/null) &\n:')
    done = run(program, tmp_path, TOGETHER + "  - run: {node: 1, command: 'true'}\n  - wait: 3s\n", f"--real={build}", "--programs")
    assert broken_rules(done) == {"no-abort"} and "signal" not in done.stderr, done.stderr
