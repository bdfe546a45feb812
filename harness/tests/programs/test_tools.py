"""corosync's own tools print on virtual nodes what they print on nodes of real daemons: the stories of services/tools."""

import os
import shutil
import time
from types import SimpleNamespace

import pytest

from harness.live import late, processes
from harness.services import tools
from harness.support import in_real_time, missing, votesim

pytestmark = pytest.mark.needs("corosync's tools and client libraries")


@pytest.fixture(autouse=True)
def installed():
    for name in ("corosync-quorumtool", "corosync-cpgtool", "corosync-notifyd"):
        if not shutil.which(name):
            missing(name, "corosync corosync-notifyd libcpg4")


@pytest.mark.parametrize("story", tools.STORIES)
def test_tools_print_what_they_print_on_real_daemons(program, story):
    path = tools.path_of(story)
    lines = tools.read(path)
    assert tools.comparable(tools.on_virtual_nodes(program, lines, tools.own_file(path))) == tools.comparable(lines)


@pytest.mark.parametrize("story", tools.STORIES)
@in_real_time(processes.why_unavailable())
def test_real_daemons_make_them_print_it_still(story):
    path = tools.path_of(story)
    lines = tools.read(path)

    def attempt():
        said = tools.on_real_daemons(lines, tools.own_file(path))
        return 0, "" if tools.comparable(said) == tools.comparable(lines) else "\n".join(said)
    late.judged(attempt)


def test_nothing_stays_of_a_command_that_goes_on(tmp_path):
    """A pipe's first program would wait for ever once the other has ended."""
    node = SimpleNamespace(namespace=SimpleNamespace(enter=lambda *command: list(command)))
    followers = tools.Followers(SimpleNamespace(folder=tmp_path, nodes={1: node}))
    followers.start("pipe", "(echo begun; sleep 1000) | cat")
    until = time.monotonic() + 10
    while not followers.news() and time.monotonic() < until:
        time.sleep(0.01)
    group = followers.running["pipe"].pid
    followers.close()
    with pytest.raises(ProcessLookupError):
        while time.monotonic() < until:
            os.killpg(group, 0)
            time.sleep(0.01)


def test_keys_are_told_at_once(program, tmp_path):
    """By the reload itself, not when somebody asks the next time; a wait may expect what the step before it brought."""
    (tmp_path / "reload.yaml").write_text("""\
scenario: reload
cluster: {nodes: 3}
programs: {quorum: {node: 1, run: "sleep 1000 | corosync-cmapctl -T quorum."}}
steps:
  - start: all
  - run: quorum
  - reload: {quorum: {expected_votes: 5}}
    expect: {output: {quorum: ["create> quorum.expected_votes (u32) = 5"]}}
  - reload: {quorum: {expected_votes: 4}}
  - wait: 1s
    expect: {output: {quorum: ["modify> quorum.expected_votes (u32) = 4"]}}
  - wait: 1s
""")
    run = votesim(program, "run", "--programs", "reload.yaml", cwd=tmp_path)
    assert run.returncode == 0, run.stderr
