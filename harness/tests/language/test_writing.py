"""Shorthands of the scenario language (node names, restart, link groups, repeat) behave exactly like their long forms."""

import json
import re

import pytest

from harness.support import votesim

CONF = """\
totem {
    version: 2
}
nodelist {
%s}
quorum {
    provider: corosync_votequorum
}
"""
NODE = """\
    node {
        ring0_addr: 10.0.0.%(id)d
        name: db%(id)d
        nodeid: %(id)d
    }
"""


@pytest.fixture
def workspace(program, tmp_path):
    """Runs scenarios in a directory with a corosync.conf for the nodes db1 to db5."""
    (tmp_path / "corosync.conf").write_text(CONF % "".join(NODE % {"id": id} for id in range(1, 6)))

    class Workspace:
        directory = tmp_path

        def run(self, text: str, *arguments: str, command: str = "run", status: int = 0):
            (tmp_path / "s.yaml").write_text(text)
            run = votesim(program, command, *arguments, "s.yaml", cwd=tmp_path)
            assert run.returncode == status, run.stdout + run.stderr
            return run

        def trace(self, text: str, *arguments: str) -> str:
            """Of a run without expectations, whose result may therefore depend on a race."""
            return self.run(text, "--trace", "-", "--trace-all", "--known", "undecided", *arguments).stdout

    return Workspace()


# ---- names ------------------------------------------------------------------------------

EVERYWHERE = """\
scenario: names
cluster: {corosync_conf: corosync.conf}
steps:
  - start: all
  - trackstart: {node: <1>, client: app}
  - trackstart: {node: <2>, client: app}
  - partition: [[<1>, <2>, <3>], [<4>, <5>]]
    expect:
      quorate: {<1>: true, <4>: false}
      members: {<1>: [<1>, <2>, <3>]}
      info: {<1>: {quorum: 3, node_id: <1>, of: <1>}, <2>: {of: <3>, node_state: member}}
      callbacks:
        app@<1>:
          - nodelist: {members: [<1>, <2>, <3>], ring: {nodeid: <1>}}
          - quorum: {nodes: {<1>: member, <2>: member, <3>: member, <4>: dead, <5>: dead}}
  - link: {from: <1>, to: <2>, up: false}
  - heal: all
  - getinfo: {node: <1>, of: <2>}
    expect: {reply: {node_id: <2>}}
  - stop: {nodes: [<2>], wipe: true}
  - crash: <3>
  - kill: [<4>]
  - start: {nodes: [<2>, <3>], together: true}
  - pause: <5>
  - resume: <5>
  - reload: {on: [<1>]}
  - inject: {node: <1>, kind: nodeinfo, about: <2>, votes: 7}
  - setvotes: {node: <1>, of: <3>, votes: 2}
"""


def named(text: str) -> str:
    return re.sub(r"<(\d)>", r"db\1", text)


def numbered(text: str) -> str:
    return re.sub(r"<(\d)>", r"\1", text)


def test_a_name_is_accepted_wherever_an_id_is(workspace):
    for seed in ((), ("--seed", "7")):
        assert workspace.trace(named(EVERYWHERE), *seed) == workspace.trace(numbered(EVERYWHERE), *seed)


def test_names_from_the_scenario_node_list(workspace):
    """Names work in node lists, with per-node keys, and for nodes that a reload adds."""
    text = """\
scenario: own
cluster:
  nodes: %s
  quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: [<3>, <2>]}
steps:
  - start: all
  - reload: {nodes: %s}
  - start: <4>
    expect: {quorate: {all: true}, members: {<4>: [<1>, <2>, <3>, <4>]}}
"""
    names = named(text) % ("[db1, {name: db2, quorum_votes: 2}, {nodeid: 3, name: db3}]", "[db1, db2, db3, db4]")
    ids = numbered(text) % ("[1, {nodeid: 2, quorum_votes: 2}, 3]", "[1, 2, 3, 4]")
    assert workspace.trace(names) == workspace.trace(ids)


def test_nodes_without_a_name_are_called_by_their_id(workspace):
    text = "scenario: plain\ncluster: {nodes: 3}\nsteps: [{start: all}, {crash: %s}]\n"
    assert workspace.trace(text % "node3") == workspace.trace(text % "3")


FAILING = """\
scenario: failing
cluster: {corosync_conf: corosync.conf}
steps:
  - start: all
  - trackstart: {node: db1, client: app}
  - partition: [[db1, db2], [db3, db4, db5]]
    expect: {quorate: {db1: true}, members: {db3: [db3, db4]}, callbacks: {app: []}}
"""


def test_text_output_uses_names(workspace):
    """The table and the failures use names; JSON and JUnit use ids."""
    run = workspace.run(FAILING, "-v", "--json", "r.json", "--junit", "r.xml", status=1)
    for expected in ("time s db1     db2 ", "ring B is 1.13: db1 db2 db3\n", "step 2 partition db1 db2 | db3 db4 db5\n"):
        assert expected in run.stdout
    for expected in ("node db1 is quorate\n", "node db3 has the members [db3, db4]\n  got       it has the members [db3, db4, db5]\n",
                     "(partition), node db1, at ", "nodelist: {members: [db1, db2]}"):
        assert expected in run.stderr, expected
    results = json.loads((workspace.directory / "r.json").read_text())["runs"][0]["verdicts"]
    assert (results[0]["node"], results[0]["expected"]) == (1, "node 1 is quorate")
    assert "node 3 has the members [3, 4]" in (workspace.directory / "r.xml").read_text()


DOMAIN = """\
scenario: s
cluster: {nodes: [%s]}
steps:
  - start: all
  - trackstart: {node: berlin}
  - crash: paris
    expect: {quorate: {berlin.example.com: true, rome: false}}
"""


def test_names_in_one_domain_are_short(workspace):
    """Consecutively numbered names are also printed as a range."""
    run = workspace.run(DOMAIN % "berlin.example.com, paris.example.com, rome.example.com", "-v", status=1)
    assert "ring B is 1.13: berlin paris rome\n" in run.stdout and "quorate; members berlin, paris, rome" in run.stdout
    assert "expected  node rome is not quorate" in run.stderr
    assert "there is no node 'berlin'" in workspace.run(DOMAIN % "berlin.example.com, paris, rome", status=2).stderr
    many = "scenario: s\ncluster: {nodes: [%s]}\nsteps:\n  - start: all\n" % ", ".join(f"pve{i}.lan" for i in range(1, 13))
    assert "step 0 start pve1..pve12\n" in workspace.run(many, "-v").stdout


NOT_QUORATE = """\
scenario: s
cluster: {nodes: [db1, db2], quorum: {%s}}
steps:
  - start: db1
    expect: {quorate: {db1: false, db2: false}}
"""


def test_searches_print_names(workspace):
    pair = "scenario: pair\ncluster: {nodes: [db1, db2], quorum: {two_node: 1, wait_for_all: 0}}\nsteps:\n  - start: all\n"
    both = "node db1, with members db1, and node db2, with members db2, are both quorate"
    assert f"   then: {both}" in workspace.run(pair, command="explore").stdout
    assert re.search(rf"1\. hazard H3 .*: {both}\n.* shrunk to 2 nodes", workspace.run(pair, "--runs", "100", command="swarm").stdout)


def test_replay_accepts_and_prints_names(workspace):
    run = workspace.run(FAILING, "-c", "end; node db2; who; before 2; watch node db1 votequorum quorate; next 12; diff", command="replay", status=1)
    for expected in ("node db2 is up, booted 1 time\n", "members             db1 db2 ", "partition: db3 db4 db5; quorate\n",
                     "client app of node db1: open; last notified: members db1 db2", "  node db1 reaches: db1 db2 db3 db4 db5 -> db1 db2\n"):
        assert expected in run.stdout, expected
    assert "there is no node 'db9'" in workspace.run(FAILING, "-c", "node db9", command="replay", status=2).stderr


def test_unknown_and_ambiguous_names(workspace):
    output = workspace.run(FAILING.replace("[db1, db2]", "[db1, db7]"), status=2).stderr
    assert output == "s.yaml:6:23: partition: there is no node 'db7': the names are db1, db2, db3, db4, db5\n"
    (workspace.directory / "corosync.conf").write_text(CONF % "".join(NODE.replace("db%(id)d", "db") % {"id": id} for id in range(1, 6)))
    assert "nodes 1 and 2 are both named 'db': use the id" in workspace.run(FAILING.replace("db1", "db"), status=2).stderr


def test_a_refused_start_does_not_count_as_inquorate(workspace):
    """`quorate: false` passes for a node that the steps left down, but not for one that refused to start."""
    workspace.run(NOT_QUORATE % "wait_for_all: 0")
    output = workspace.run(NOT_QUORATE % "two_node: 1, device: {model: net, votes: 1}", status=1).stderr
    assert "expected  node db1 is not quorate\n" in output and "node db1 refused to start" in output


# ---- restart ----------------------------------------------------------------------------

THREE = "scenario: s\ncluster: {nodes: 3}\nsteps:\n  - start: all\n  - trackstart: {node: 2}\n"


def events(trace: str) -> list[str]:
    """The events of a trace, without step numbers."""
    return [re.sub(r'"step":\d+,', "", line) for line in trace.splitlines() if '"event":"step_' not in line and line.startswith("{")]


@pytest.mark.parametrize("short, long", [
    ("restart: 1", ["stop: 1", "start: 1"]),
    ("restart: {node: 1, down: 2m}", ["stop: 1", "{start: 1, after: 2m}"]),
    ("restart: {nodes: [3], down: 1ms}", ["stop: 3", "{start: 3, after: 1ms}"]),
    ("restart: all", ["stop: 1", "start: 1", "stop: 2", "start: 2", "stop: 3", "start: 3"]),
])
def test_a_restart_is_a_clean_stop_and_a_start(workspace, short, long):
    for seed in ((), ("--seed", "7")):
        actual, reference = (workspace.trace(THREE + "".join(f"  - {step}\n" for step in steps), *seed) for steps in ([short], long))
        assert len(events(actual)) > 50 and events(actual) == events(reference)


def test_a_restart_is_one_step(workspace):
    """Its expectations cover both the stop and the start."""
    run = workspace.run(THREE + """\
  - restart: 1
    expect:
      quorate: {all: true}
      callbacks: {client: [nodelist: {members: [2, 3]}, quorum, nodelist: {members: [1, 2, 3]}, quorum]}
""", "-v")
    assert "step 2 restart 1" in run.stdout and "changed nothing" not in run.stdout


def test_the_quorum_server_restarts(workspace):
    served = "scenario: s\ncluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}\nsteps:\n  - start: all\n"
    run = workspace.run(served + "  - restart: qnetd\n    expect: {quorate: {all: true}}\n", "-v")
    assert "qnetd ends" in run.stdout or "server" in run.stdout
    traces = [events(workspace.trace(served + steps)) for steps in ("  - restart: [2, qnetd]\n", "".join(
        f"  - {step}\n" for step in ("stop: 2", "start: 2", "stop: qnetd", "start: qnetd")))]
    assert traces[0] == traces[1]


# ---- the network --------------------------------------------------------------------------

FIVE = "scenario: s\ncluster: {nodes: 5}\nsteps:\n  - start: all\n  - trackstart: {node: 1}\n"
APART = ("13", "31", "14", "41", "23", "32", "24", "42")


def links(*pairs: str, what: str = "up: false") -> str:
    """One step per path such as "12", all at the same time."""
    return "".join(f"  - {{link: {{from: {one}, to: {other}, {what}}}, settle: false}}\n" for one, other in pairs)


def last_rings(trace: str) -> list[str]:
    """The members of each node's last ring."""
    return sorted(dict(re.findall(r'"node":(\d+),"event":"ring".*"members":(\[[\d,]*\])', trace)).items())


def test_a_node_in_two_groups_reaches_both(workspace):
    """Two sites and an arbiter: the sites do not reach each other."""
    split = FIVE + "  - partition: [[1, 2, 5], [3, 4, 5]]\n"
    assert last_rings(workspace.trace(split)) == last_rings(workspace.trace(FIVE + links(*APART))) != []
    run = workspace.run(split + "    expect: {split_brain: false, quorate: {5: true}}\n  - heal:\n    expect: {quorate: {all: true}}\n", "-v",
                        "--known", "undecided")
    assert "partition 1 2 5 | 3 4 5" in run.stdout


def test_a_clean_split_is_predictable(workspace):
    """Also if it comes from `link`, or if the node that is in two groups is down."""
    expect = "    expect: {quorate: {1: %s}}\n"
    assert "[undecided]" in workspace.run(FIVE + "  - partition: [[1, 2, 5], [3, 4, 5]]\n" + expect % "true", status=1).stderr
    assert "[undecided]" not in workspace.run(FIVE + "  - stop: 5\n  - partition: [[1, 2, 5], [3, 4, 5]]\n" + expect % "false").stdout
    assert "[undecided]" not in workspace.run(FIVE + "  - link: {between: [[1, 2], [3, 4, 5]], up: false}\n" + expect % "false").stdout


def test_the_next_partition_ends_an_overlap(workspace):
    """The new groups are fully connected, except for paths that a `link` step cut."""
    overlap = "  - partition: [[1, 2, 5], [3, 4, 5]]\n"
    after = "  - partition: [[1, 3], [2, 4, 5]]\n    expect: {members: {1: [1, 3], 2: [2, 4, 5]}}\n"
    workspace.run(FIVE + overlap + after)
    workspace.run(FIVE + overlap + "  - heal\n  - expect: {members: {1: [1, 2, 3, 4, 5]}}\n")
    workspace.run(FIVE + links("24", "42") + overlap + after, status=1)


def test_both_sides_reach_the_server(workspace):
    """The quorum server is at a third site, and decides."""
    served = "scenario: s\ncluster: {nodes: 4, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}}\nsteps:\n  - start: all\n"
    expect = "    expect: {quorate: {1: true, 2: true, 3: false, 4: false}}\n"
    workspace.run(served + "  - partition: [[1, 2, qnetd], [3, 4, qnetd]]\n" + expect)
    workspace.run(served + "  - partition: [[3, 4], [1, 2, qnetd], [qnetd]]\n" + expect)


@pytest.mark.parametrize("short, pairs", [
    ("between: [[1, 2], [3]]", ("13", "23", "31", "32")), ("between: [1, 2]", ("12", "21")), ("from: [1, 2], to: 3", ("13", "23")),
    ("from: 4, to: all", ("41", "42", "43", "45")), ("between: [[1], [2], [3]]", ("12", "13", "23", "21", "31", "32")),
])
def test_a_link_step_covers_every_pair(workspace, short, pairs):
    """It is equivalent to single steps at the same time."""
    end = "  - wait: 1m\n  - crash: 5\n"
    for what in ("latency: 30ms", "up: false"):
        one = workspace.trace(FIVE + f"  - link: {{{short}, {what}}}\n" + end)
        assert last_rings(one) == last_rings(workspace.trace(FIVE + links(*pairs, what=what) + end)) != []


def test_heal_alone(workspace):
    split = THREE + "  - partition: [[1], [2, 3]]\n"
    whole = workspace.trace(split + "  - heal: all\n")
    assert workspace.trace(split + "  - heal\n") == workspace.trace(split + "  - heal:\n") == whole


# ---- repeat -------------------------------------------------------------------------------

FLAPS = THREE + """\
  - repeat:
      times: 3
      steps:
        - partition: [[1], [2, 3]]
        - {heal: all, after: 500ms}
        - repeat: {times: 2, steps: [{restart: 2}]}
    expect: {quorate: {all: true}}
  - crash: 3
"""


def test_a_repeat_equals_its_expanded_steps(workspace):
    once = "  - partition: [[1], [2, 3]]\n  - {heal: all, after: 500ms}\n  - restart: 2\n  - restart: 2\n"
    for seed in ((), ("--seed", "7")):
        reference = workspace.trace(THREE + 3 * once + "  - expect: {quorate: {all: true}}\n  - crash: 3\n", *seed)
        assert workspace.trace(FLAPS, *seed) == reference


def test_steps_of_a_repeat_have_nested_numbers(workspace):
    output = re.findall(r"^step (\S+) ", workspace.run(FLAPS, "-v").stdout, re.M)
    rounds = [f"2.{number}.{place}" for number in (1, 2, 3) for place in ("1", "2", "3.1.1", "3.2.1")]
    assert output == ["0", "1", *rounds, "2", "3"]


def test_a_failure_names_its_round(workspace):
    """The repeated trackstart fails from the second round on."""
    run = workspace.run(THREE + """\
  - repeat: {times: 3, steps: [{wait: 1s}, {trackstart: {node: 1}, expect: {reply: OK}}]}
    name: again
""", status=1)
    assert re.findall(r"(where|also) .*step (.*?)\)", run.stderr) == [
        ("also", "2.3.2 (trackstart, round 3 of 3 of again"), ("where", "2.2.2 (trackstart, round 2 of 3 of again")]


def test_after_applies_to_the_first_step_of_a_repeat(workspace):
    text = "scenario: s\ncluster: {nodes: 3}\nsteps:\n  - start: all\n  - repeat: {times: 2, steps: [{crash: 1}, {start: 1}]}\n"
    later = "  - {crash: 1, after: 1m}\n  - start: 1\n  - crash: 1\n  - start: 1\n"
    assert workspace.trace(text + "    after: 1m\n") == workspace.trace(text[:text.index("  - repeat")] + later)


def test_an_error_in_a_repeat_is_reported_once(workspace):
    output = workspace.run(FLAPS.replace("restart: 2", "restart: 9").replace("crash: 3", "crash: 8"), status=2).stderr.splitlines()
    assert [re.sub(r" .*: ", " ", line) for line in output if line.startswith("s.yaml")] == [
        "s.yaml:11:48: there is no node 9", "s.yaml:13:12: there is no node 8"]


# ---- configurations that do not work as intended ----------------

def test_a_corosync_conf_without_votequorum_is_reported(workspace):
    """If the provider is misspelt or missing, the run simulates the corrected file and prints a remark."""
    text = "scenario: s\ncluster: {corosync_conf: corosync.conf}\nsteps: [{start: all, expect: {quorate: {all: true}}}]\n"
    conf = (workspace.directory / "corosync.conf").read_text()
    assert "votequorum" not in workspace.run(text).stdout
    (workspace.directory / "corosync.conf").write_text(conf.replace("provider:", "provdier:"))
    output = " ".join(workspace.run(text).stdout.split())
    assert "corosync runs without votequorum" in output and "(see line 32)" in output
    assert workspace.run(text, command="check").stdout.startswith("s.yaml:1: remark: with this corosync.conf corosync runs without votequorum")
    assert "[setting]" in workspace.run(text, command="lint", status=1).stdout


def test_a_quorum_device_that_exits_at_startup_is_reported(workspace):
    text = ("scenario: s\ncluster:\n  nodes: 2\n  quorum: {device: {model: net, net: {algorithm: ffsplit}}}\n  qnetd: true\n"
            "steps:\n  - start: all\n")
    assert re.match(r"s.yaml:4: remark: corosync-qdevice exits at startup: .*quorum.device.votes", workspace.run(text, command="check").stdout)
    assert "[setting]" in workspace.run(text, command="lint", status=1).stdout
    assert "remark" not in workspace.run(text.replace("model: net,", "model: net, votes: 1,"), command="check").stdout


@pytest.mark.parametrize("ids, warns", [("[3000000001, 3000000002]", True), ("[1, 3000000002]", False)])
def test_a_tie_breaker_that_sees_no_node_is_reported(workspace, ids, warns):
    text = f"scenario: s\ncluster:\n  nodes: {ids}\n  quorum: {{device: {{model: net, net: {{algorithm: lms}}}}}}\n  qnetd: true\nsteps:\n  - start: all\n"
    remark = "s.yaml:1: remark: after an even split neither partition stays quorate"
    assert workspace.run(text, command="check").stdout.startswith(remark) == warns
    assert ("neither partition stays quorate" in workspace.run(text, command="lint", status=1).stdout) == warns
