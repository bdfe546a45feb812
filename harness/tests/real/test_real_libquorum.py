"""Clients of libquorum, and clients with NULL callbacks, on real daemons."""

import re

import pytest

from harness.support import ROOT, need, votesim
from harness.tests.real.test_real import COROSYNC
from harness.tests.real.test_real_rules import TOGETHER, broken_rules, run

pytestmark = pytest.mark.needs("corosync")

SOUND = TOGETHER + """\
  - trackstart: {node: 1, client: app, library: quorum, model: 1, flags: [CHANGES]}
  - getquorate: app
  - kill: 3
  - {start: 3, after: 0s}
  - stop: 3
  - trackstop: app
  - finalize: app
"""


@pytest.fixture(scope="module")
def recording(program, tmp_path_factory):
    need(COROSYNC or "corosync", "corosync")
    directory = tmp_path_factory.mktemp("sound")
    done = run(program, directory, SOUND, "--real", "--strict", "--record", "r")
    assert done.returncode == 0, done.stdout + done.stderr
    return (directory / "r").read_text(encoding="utf-8")


def test_the_expectations_of_simulated_clients_hold(program):
    need(COROSYNC or "corosync", "corosync")
    files = [f"{ROOT}/scenarios/clients/{name}.yaml" for name in ("quorum-lists", "quorum-pacemaker", "null-callbacks")]
    done = votesim(program, "run", "--real", "--strict", *files)
    assert done.returncode == 0, done.stdout + done.stderr


# Each replacement keeps the length of its line. A list has a count, and pairs of node and state: 1 joined, 2 left, 4 no member.
@pytest.mark.parametrize("pattern, replacement, rule", [
    (r"^(libquorum nodelist .* 3) 0$", r"\1 1", "libquorum-lists"),
    (r"^(libquorum nodelist .* 3) 3$", r"\1 0", "libquorum-lists"),
    (r"^(libquorum nodelist .* 3) 6$", r"\1 0", "libquorum-lists"),
    (r"^(libquorum quorum 1 1 \d+ 2 1 1) 2", r"\1 3", "libquorum-quorate"),
    (r"^(libquorum quorum) 1", r"\1 0", "libquorum-quorate"),
    (r"^libquorum(?= quorum 1 1 \d+ 2 )", "unknown!!", "every-tracker"),
    (r"^libquorum(?= nodelist .* 3 0$)", "unknown!!", "snapshot"),
    (r"^(reply s \d getquorate .*) 2 0 -", r"\1 0 0 -", "libquorum-reply"),
    (r"^(reply s \d trackstop) 1 0 0", r"\1 12 0 ", "libquorum-reply"),
    (r"^(reply s \d finalize 1) 1", r"\1 2", "finalize-closes"),
], ids=["joined in a snapshot", "restart", "stale member", "other member", "quorate", "lost change", "lost snapshot", "getquorate", "trackstop", "finalize"])
def test_a_doctored_recording(program, tmp_path, recording, pattern, replacement, rule):
    doctored, count = re.subn(pattern, replacement, recording, flags=re.M)
    (tmp_path / "r").write_text(doctored, encoding="utf-8")
    done = votesim(program, "run", "r", cwd=tmp_path)
    assert count and rule in broken_rules(done), done.stderr
