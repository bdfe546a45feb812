"""The results of loss and cuts that differ from release 692dd24e."""

import pytest

from harness.support import votesim

LOSS = """steps:
  - start: all
  - trackstart: {node: 1, client: app, flags: CHANGES_ONLY}
  - link: {between: [[1, 2], [3]], loss: 10%}
  - wait: 60s
    expect: {callbacks_include: {app: [nodelist]}}
"""


def status(program, directory, nodes, totem, steps):
    (directory / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: {nodes}}}\n{totem}\n{steps}")
    return votesim(program, "run", "s.yaml", cwd=directory).returncode


@pytest.mark.parametrize("totem, expected", [("", 0), ("totem: {transport: udpu}", 1), ("totem: {transport: knet}", 0)])
def test_slight_loss_breaks_the_ring_only_with_knet(program, tmp_path, totem, expected):
    assert status(program, tmp_path, 3, totem, LOSS) == expected


@pytest.mark.parametrize("totem", ["", "totem: {transport: knet}"])
@pytest.mark.parametrize("nodes, lower", [(3, 2), (4, 2), (4, 3), (5, 4)])
def test_a_cut_between_neighbours_above_the_lowest_node_leaves_the_lower_one_alone(program, tmp_path, totem, nodes, lower):
    steps = f"""steps:
  - start: all
  - link: {{between: [{lower}, {lower + 1}], up: false}}
    expect: {{quorate: {{{lower}: false, {lower + 1}: true}}}}
tags: [undecided]  # this is the usual outcome of a race
"""
    assert status(program, tmp_path, nodes, totem, steps) == 0
