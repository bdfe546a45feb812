"""Runs that the cluster-wide invariants must not fail."""

import pytest

from harness.support import votesim

REFUSED_VOTES = """scenario: refused-votes
cluster: {nodes: 2, quorum: {auto_tie_breaker: 1, last_man_standing: 1}}
steps:
  - start: all
  - reload: {nodes: [1, {nodeid: 2, quorum_votes: 0}]}
    expect: {info: {2: {total_votes: 2}}}
  - partition: [[1], [2]]
    expect: {quorate: {1: true, 2: false}}
"""


@pytest.mark.parametrize("backend", [pytest.param([], id="simulated"), pytest.param(["--real"], id="real", marks=pytest.mark.needs("corosync"))])
def test_votes_that_a_reload_does_not_apply_make_no_majority(program, tmp_path, backend):
    """votequorum refuses an odd sum of votes with these two settings, so node 2 keeps its vote, and has only half of all."""
    (tmp_path / "s.yaml").write_text(REFUSED_VOTES, encoding="utf-8")
    done = votesim(program, "run", *backend, "s.yaml", cwd=tmp_path)
    assert done.returncode == 0 and "all passed" in done.stdout, done.stdout + done.stderr
