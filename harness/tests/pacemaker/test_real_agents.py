"""Users' own resource agents: where they are found, and that `resources` follows what they report. Also boot programs under Pacemaker."""

import shutil

import pytest

from harness.support import missing, votesim

pytestmark = pytest.mark.needs("Pacemaker")

CIB = """\
<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="0">
  <configuration><crm_config/><nodes/>
    <resources><primitive id="service" class="ocf" provider="own" type="Service">
      <operations><op id="monitor" name="monitor" interval="5s" timeout="2s" on-fail="ignore"/></operations>
    </primitive></resources>
    <constraints><rsc_location id="home" rsc="service" node="node1" score="100"/></constraints></configuration>
  <status/>
</cib>
"""
AGENT = """\
#!/bin/sh
case $1 in
meta-data) echo '<resource-agent name="Service"><version>1.0</version><parameters/><actions/></resource-agent>';;
start) echo 'exit 0' > /run/service;;
stop) rm -f /run/service;;
monitor) [ -e /run/prepared ] || touch /var/lib/probed-too-early; [ -e /run/service ] || exit 7; . /run/service;;
esac
"""


@pytest.fixture(autouse=True)
def pacemaker():
    if not shutil.which("pacemakerd", path="/usr/sbin"):
        missing("Pacemaker", "pacemaker")


def run(program, tmp_path, text, agent="agents/own/Service", nodes=1):
    """The scenario is in a directory beside the agents, and votesim starts in a third one."""
    for name in ("scenario", "elsewhere"):
        (tmp_path / name).mkdir()
    (tmp_path / agent).parent.mkdir(parents=True)
    (tmp_path / agent).write_text(AGENT)
    (tmp_path / agent).chmod(0o755)
    (tmp_path / "scenario/cib.xml").write_text(CIB)
    (tmp_path / "scenario/s.yaml").write_text(
        f"scenario: s\ncluster: {{nodes: {nodes}}}\npacemaker: {{cib: cib.xml, fencing: votesim, agents: ../agents}}\n{text}")
    return votesim(program, "run", "--programs", "../scenario/s.yaml", cwd=tmp_path / "elsewhere", timeout=300)


def test_resources_follow_the_monitor_of_an_agent_given_by_a_relative_path(program, tmp_path):
    steps = "".join(f"  - run: {{node: 1, command: \"echo '{monitor}' > /run/service\"}}\n  - wait: 15s\n    expect: {{resources: {{service: {nodes}}}}}\n"
                    for monitor, nodes in [("exit 1", []), ("exit 0", [1]), ("sleep 60", []), ("exit 0", [1])])
    done = run(program, tmp_path, f"""\
steps:
  - start: all
    expect: {{resources: {{service: [1]}}}}
{steps}
  - name: a command runs the real agent, too
    run: {{node: 1, command: OCF_RESOURCE_INSTANCE=service /usr/lib/ocf/resource.d/own/Service stop && test ! -e /run/service}}
    expect: {{exit: 0, resources: {{service: []}}}}
""")
    assert done.returncode == 0, done.stdout + done.stderr


def test_an_agent_outside_a_provider_directory_is_refused(program, tmp_path):
    done = run(program, tmp_path, "steps: [start: all]", agent="agents/Service")
    assert done.returncode == 2
    assert "put the agent ocf:PROVIDER:TYPE in PROVIDER/TYPE" in done.stdout + done.stderr


def test_a_probe_finds_what_a_boot_program_started(program, tmp_path):
    done = run(program, tmp_path, """\
programs:
  daemon: {node: 1, run: "sleep 1; touch /run/prepared; echo 'exit 0' > /run/service; exec sleep 1000", boot: true, ready_after: 2s}
steps:
  - start: all
    expect: {within: 29s, resources: {service: [1]}, exit: {daemon: running}}
  - run: {node: 1, command: test ! -e /var/lib/probed-too-early}
    expect: {exit: 0}
""")
    assert done.returncode == 0, done.stdout + done.stderr


def test_a_frozen_node_is_fenced_and_runs_its_boot_program_before_the_probe(program, tmp_path):
    done = run(program, tmp_path, """\
programs:
  setup: {node: 1, run: "sleep 20; touch /run/prepared; echo prepared", boot: true}
steps:
  - start: {nodes: all, together: true}
    expect: {resources: {service: [1]}, output: {setup: [prepared]}}
  - freeze: 1
    expect: {never_twice: [service], output: {setup: [prepared]}, exit: {setup: 0}, members: {all: [1, 2, 3]}}
  - run: {node: 1, command: test ! -e /var/lib/probed-too-early}
    expect: {exit: 0, resources: {service: [1]}}
""", nodes=3)
    assert done.returncode == 0, done.stdout + done.stderr
