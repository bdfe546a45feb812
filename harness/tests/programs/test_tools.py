"""corosync's tools print the same on virtual nodes as with real daemons: the transcripts in services/tools."""

import os
import shutil
import time
from types import SimpleNamespace

import pytest

from harness.conform.live import late, processes
from harness.tests.data.services import tools
from harness.support import in_real_time, missing, votesim

pytestmark = pytest.mark.needs("corosync's tools and client libraries")


@pytest.fixture(autouse=True)
def installed():
    for name in ("corosync-quorumtool", "corosync-cpgtool", "corosync-notifyd"):
        if not shutil.which(name):
            missing(name, "corosync corosync-notifyd libcpg4")


@pytest.mark.parametrize("transcript", tools.NAMES)
def test_tools_print_what_they_print_on_real_daemons(program, transcript):
    path = tools.path_of(transcript)
    lines = tools.read(path)
    assert tools.comparable(tools.on_virtual_nodes(program, lines, tools.conf_of(path))) == tools.comparable(lines)


@pytest.mark.parametrize("transcript", tools.NAMES)
@in_real_time(processes.why_unavailable())
def test_tools_on_real_daemons_still_match(transcript):
    path = tools.path_of(transcript)
    lines = tools.read(path)

    def attempt():
        output = tools.on_real_daemons(lines, tools.conf_of(path))
        return 0, "" if tools.comparable(output) == tools.comparable(lines) else "\n".join(output)
    late.judged(attempt)


def test_background_commands_are_killed_completely(tmp_path):
    """The first program of a pipeline would otherwise run forever after the second has exited."""
    node = SimpleNamespace(namespace=SimpleNamespace(enter=lambda *command: list(command)))
    background = tools.BackgroundCommands(SimpleNamespace(folder=tmp_path, nodes={1: node}))
    background.start("pipe", "(echo begun; sleep 1000) | cat")
    until = time.monotonic() + 10
    while not background.new_lines() and time.monotonic() < until:
        time.sleep(0.01)
    group = background.running["pipe"].pid
    background.close()
    with pytest.raises(ProcessLookupError):
        while time.monotonic() < until:
            os.killpg(group, 0)
            time.sleep(0.01)


def test_a_reload_notifies_trackers_immediately(program, tmp_path):
    """Trackers do not wait for the next request. A wait step may expect output caused by the step before it."""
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
