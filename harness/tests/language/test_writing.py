"""Scenarios as people write them: names instead of ids, whole deeds in one step. Each means what its longer form means."""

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
def desk(program, tmp_path):
    """Runs scenarios beside a corosync.conf whose nodes are db1 to db5."""
    (tmp_path / "corosync.conf").write_text(CONF % "".join(NODE % {"id": id} for id in range(1, 6)))

    class Desk:
        folder = tmp_path

        def run(self, text: str, *arguments: str, command: str = "run", status: int = 0):
            (tmp_path / "s.yaml").write_text(text)
            run = votesim(program, command, *arguments, "s.yaml", cwd=tmp_path)
            assert run.returncode == status, run.stdout + run.stderr
            return run

        def trace(self, text: str, *arguments: str) -> str:
            return self.run(text, "--trace", "-", "--trace-all", *arguments).stdout

    return Desk()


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


def test_a_name_stands_wherever_an_id_can(desk):
    for seed in ((), ("--seed", "7")):
        assert desk.trace(named(EVERYWHERE), *seed) == desk.trace(numbered(EVERYWHERE), *seed)


def test_names_of_a_scenario_s_own_list(desk):
    """In a list, with what only one node has, and nodes that come later."""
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
    assert desk.trace(names) == desk.trace(ids)


def test_nodes_without_a_name_are_called_by_their_id(desk):
    text = "scenario: plain\ncluster: {nodes: 3}\nsteps: [{start: all}, {crash: %s}]\n"
    assert desk.trace(text % "node3") == desk.trace(text % "3")


TOLD = """\
scenario: told
cluster: {corosync_conf: corosync.conf}
steps:
  - start: all
  - trackstart: {node: db1, client: app}
  - partition: [[db1, db2], [db3, db4, db5]]
    expect: {quorate: {db1: true}, members: {db3: [db3, db4]}, callbacks: {app: []}}
"""


def test_people_read_names(desk):
    """In the table, and in what failed; programs read ids."""
    run = desk.run(TOLD, "-v", "--json", "r.json", "--junit", "r.xml", status=1)
    for words in ("time s db1     db2 ", "ring B is 1.13: db1 db2 db3\n", "step 2 partition db1 db2 | db3 db4 db5\n"):
        assert words in run.stdout
    for words in ("node db1 is quorate\n", "members at node db3: db3 db4\n  got       db3 db4 db5\n", "(partition), node db1, at ",
                  "ring 1.25 members db1 db2 ", "nodes db2:member db3:dead "):
        assert words in run.stderr, words
    results = json.loads((desk.folder / "r.json").read_text())["runs"][0]["verdicts"]
    assert (results[0]["node"], results[0]["expected"]) == (1, "node 1 is quorate")
    assert "members at node 3: 3 4" in (desk.folder / "r.xml").read_text()


DOMAIN = """\
scenario: s
cluster: {nodes: [%s]}
steps:
  - start: all
  - trackstart: {node: berlin}
  - crash: paris
    expect: {quorate: {berlin.example.com: true, rome: false}}
"""


def test_names_in_one_domain_are_short(desk):
    """And a row of names is told by its first and last only where they count on."""
    run = desk.run(DOMAIN % "berlin.example.com, paris.example.com, rome.example.com", "-v", status=1)
    assert "ring B is 1.13: berlin paris rome\n" in run.stdout and "paris member, rome member, berlin member" in run.stdout
    assert "expected  node rome is not quorate" in run.stderr
    assert "there is no node 'berlin'" in desk.run(DOMAIN % "berlin.example.com, paris, rome", status=2).stderr
    many = "scenario: s\ncluster: {nodes: [%s]}\nsteps:\n  - start: all\n" % ", ".join(f"pve{i}.lan" for i in range(1, 13))
    assert "step 0 start pve1..pve12\n" in desk.run(many, "-v").stdout


NOT_QUORATE = """\
scenario: s
cluster: {nodes: [db1, db2], quorum: {%s}}
steps:
  - start: db1
    expect: {quorate: {db1: false, db2: false}}
"""


def test_searches_tell_names(desk):
    pair = "scenario: pair\ncluster: {nodes: [db1, db2], quorum: {two_node: 1, wait_for_all: 0}}\nsteps:\n  - start: all\n"
    both = "node db1, with members db1, and node db2, with members db2, are both quorate"
    assert f"   then: {both}" in desk.run(pair, command="explore").stdout
    assert re.search(rf"   shrunk to 2 nodes and \d steps: {both}", desk.run(pair, "--runs", "100", command="swarm").stdout)


def test_replay_answers_about_names(desk):
    run = desk.run(TOLD, "-c", "end; node db2; who; before 2; watch node db1 votequorum quorate; next 12; diff", command="replay")
    for words in ("node db2 is up, booted 1 time\n", "members             db1 db2 ", "together: db3 db4 db5; quorate\n",
                  "client app of node db1: open; told members db1 db2", "  node db1 reaches: db1 db2 db3 db4 db5 -> db1 db2\n"):
        assert words in run.stdout, words
    assert "there is no node 'db9'" in desk.run(TOLD, "-c", "node db9", command="replay", status=2).stderr


def test_names_that_are_not_known(desk):
    told = desk.run(TOLD.replace("[db1, db2]", "[db1, db7]"), status=2).stderr
    assert told == "s.yaml:6:23: partition: there is no node 'db7': the names are db1, db2, db3, db4, db5\n"
    (desk.folder / "corosync.conf").write_text(CONF % "".join(NODE.replace("db%(id)d", "db") % {"id": id} for id in range(1, 6)))
    assert "nodes 1 and 2 are both called 'db': write the id" in desk.run(TOLD.replace("db1", "db"), status=2).stderr


def test_a_node_that_ends_by_itself_is_not_just_not_quorate(desk):
    """Down as the steps say: not quorate. Of a daemon that would not start nothing is expected so easily."""
    desk.run(NOT_QUORATE % "wait_for_all: 0")
    told = desk.run(NOT_QUORATE % "two_node: 1, device: {model: net, votes: 1}", status=1).stderr
    assert "expected  node db1 is not quorate\n" in told and "node db1 has refused to start" in told


# ---- restart ----------------------------------------------------------------------------

THREE = "scenario: s\ncluster: {nodes: 3}\nsteps:\n  - start: all\n  - trackstart: {node: 2}\n"


def events(trace: str) -> list[str]:
    """What happened, without the steps that it happened in."""
    return [re.sub(r'"step":\d+,', "", line) for line in trace.splitlines() if '"event":"step_' not in line and line.startswith("{")]


@pytest.mark.parametrize("short, long", [
    ("restart: 1", ["stop: 1", "start: 1"]),
    ("restart: {node: 1, down: 2m}", ["stop: 1", "{start: 1, after: 2m}"]),
    ("restart: {nodes: [3], down: 1ms}", ["stop: 3", "{start: 3, after: 1ms}"]),
    ("restart: all", ["stop: 1", "start: 1", "stop: 2", "start: 2", "stop: 3", "start: 3"]),
])
def test_a_restart_is_a_clean_stop_and_a_start(desk, short, long):
    """One node after the other."""
    for seed in ((), ("--seed", "7")):
        said, meant = (desk.trace(THREE + "".join(f"  - {step}\n" for step in steps), *seed) for steps in ([short], long))
        assert len(events(said)) > 50 and events(said) == events(meant)


def test_a_restart_is_one_step(desk):
    """Its expectations see all of it."""
    run = desk.run(THREE + """\
  - restart: 1
    expect:
      quorate: {all: true}
      callbacks: {client: [nodelist: {members: [2, 3]}, quorum, nodelist: {members: [1, 2, 3]}, quorum]}
""", "-v")
    assert "step 2 restart 1" in run.stdout and "changed nothing" not in run.stdout


def test_the_server_of_quorum_devices_restarts(desk):
    served = "scenario: s\ncluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}\nsteps:\n  - start: all\n"
    run = desk.run(served + "  - restart: qnetd\n    expect: {quorate: {all: true}}\n", "-v")
    assert "qnetd ends" in run.stdout or "server" in run.stdout
    traces = [events(desk.trace(served + steps)) for steps in ("  - restart: [2, qnetd]\n", "".join(
        f"  - {step}\n" for step in ("stop: 2", "start: 2", "stop: qnetd", "start: qnetd")))]
    assert traces[0] == traces[1]


# ---- the network --------------------------------------------------------------------------

FIVE = "scenario: s\ncluster: {nodes: 5}\nsteps:\n  - start: all\n  - trackstart: {node: 1}\n"
APART = ("13", "31", "14", "41", "23", "32", "24", "42")


def links(*pairs: str, what: str = "up: false") -> str:
    """A step for each path such as "12", all at once."""
    return "".join(f"  - {{link: {{from: {one}, to: {other}, {what}}}, settle: false}}\n" for one, other in pairs)


def last_rings(trace: str) -> list[str]:
    """The members of each node's last ring."""
    return sorted(dict(re.findall(r'"node":(\d+),"event":"ring".*"members":(\[[\d,]*\])', trace)).items())


def test_a_node_in_two_groups_reaches_both(desk):
    """Two sites and an arbiter: the sites do not reach each other."""
    split = FIVE + "  - partition: [[1, 2, 5], [3, 4, 5]]\n"
    assert last_rings(desk.trace(split)) == last_rings(desk.trace(FIVE + links(*APART))) != []
    run = desk.run(split + "    expect: {split_brain: false, quorate: {5: true}}\n  - heal:\n    expect: {quorate: {all: true}}\n", "-v")
    assert "partition 1 2 5 | 3 4 5" in run.stdout


def test_a_clean_split_is_foretold(desk):
    """Whether partition or link has made it, and whoever would be in two groups is down."""
    foretold = "cannot be foretold"
    assert foretold in desk.run(FIVE + "  - partition: [[1, 2, 5], [3, 4, 5]]\n").stdout
    assert foretold not in desk.run(FIVE + "  - stop: 5\n  - partition: [[1, 2, 5], [3, 4, 5]]\n").stdout
    assert foretold not in desk.run(FIVE + "  - link: {between: [[1, 2], [3, 4, 5]], up: false}\n").stdout


def test_the_next_partition_ends_an_overlap(desk):
    """Its groups are whole; what a step has cut stays cut."""
    overlap = "  - partition: [[1, 2, 5], [3, 4, 5]]\n"
    after = "  - partition: [[1, 3], [2, 4, 5]]\n    expect: {members: {1: [1, 3], 2: [2, 4, 5]}}\n"
    desk.run(FIVE + overlap + after)
    desk.run(FIVE + overlap + "  - heal\n  - expect: {members: {1: [1, 2, 3, 4, 5]}}\n")
    desk.run(FIVE + links("24", "42") + overlap + after, status=1)


def test_both_sides_reach_the_server(desk):
    """The quorum device's server is at a third site, and decides."""
    served = "scenario: s\ncluster: {nodes: 4, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}}\nsteps:\n  - start: all\n"
    expect = "    expect: {quorate: {1: true, 2: true, 3: false, 4: false}}\n"
    desk.run(served + "  - partition: [[1, 2, qnetd], [3, 4, qnetd]]\n" + expect)
    desk.run(served + "  - partition: [[3, 4], [1, 2, qnetd], [qnetd]]\n" + expect)


@pytest.mark.parametrize("short, pairs", [
    ("between: [[1, 2], [3]]", ("13", "23", "31", "32")), ("between: [1, 2]", ("12", "21")), ("from: [1, 2], to: 3", ("13", "23")),
    ("from: 4, to: all", ("41", "42", "43", "45")), ("between: [[1], [2], [3]]", ("12", "13", "23", "21", "31", "32")),
])
def test_a_link_step_is_about_every_pair(desk, short, pairs):
    """As single steps at the same moment are."""
    end = "  - wait: 1m\n  - crash: 5\n"
    for what in ("latency: 30ms", "up: false"):
        one = desk.trace(FIVE + f"  - link: {{{short}, {what}}}\n" + end)
        assert last_rings(one) == last_rings(desk.trace(FIVE + links(*pairs, what=what) + end)) != []


def test_heal_alone(desk):
    split = THREE + "  - partition: [[1], [2, 3]]\n"
    whole = desk.trace(split + "  - heal: all\n")
    assert desk.trace(split + "  - heal\n") == desk.trace(split + "  - heal:\n") == whole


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


def test_a_repeat_is_its_steps_again_and_again(desk):
    once = "  - partition: [[1], [2, 3]]\n  - {heal: all, after: 500ms}\n  - restart: 2\n  - restart: 2\n"
    for seed in ((), ("--seed", "7")):
        meant = desk.trace(THREE + 3 * once + "  - expect: {quorate: {all: true}}\n  - crash: 3\n", *seed)
        assert desk.trace(FLAPS, *seed) == meant


def test_steps_of_a_repeat_have_numbers_of_their_own(desk):
    told = re.findall(r"^step (\S+) ", desk.run(FLAPS, "-v").stdout, re.M)
    rounds = [f"2.{number}.{place}" for number in (1, 2, 3) for place in ("1", "2", "3.1.1", "3.2.1")]
    assert told == ["0", "1", *rounds, "2", "3"]


def test_a_failure_says_in_which_round(desk):
    """Who tracks twice is told so from the second round on."""
    run = desk.run(THREE + """\
  - repeat: {times: 3, steps: [{wait: 1s}, {trackstart: {node: 1}, expect: {reply: OK}}]}
    name: again
""", status=1)
    assert re.findall(r"step (.*?)\)", run.stderr) == [f"2.{number}.2 (trackstart, round {number} of 3 of again" for number in (2, 3)]


def test_a_repeat_begins_when_it_is_told_to(desk):
    text = "scenario: s\ncluster: {nodes: 3}\nsteps:\n  - start: all\n  - repeat: {times: 2, steps: [{crash: 1}, {start: 1}]}\n"
    later = "  - {crash: 1, after: 1m}\n  - start: 1\n  - crash: 1\n  - start: 1\n"
    assert desk.trace(text + "    after: 1m\n") == desk.trace(text[:text.index("  - repeat")] + later)


def test_what_is_wrong_in_a_repeat_is_told_once(desk):
    told = desk.run(FLAPS.replace("restart: 2", "restart: 9").replace("crash: 3", "crash: 8"), status=2).stderr.splitlines()
    assert [re.sub(r" .*: ", " ", line) for line in told if line.startswith("s.yaml")] == [
        "s.yaml:11:48: there is no node 9", "s.yaml:13:12: there is no node 8"]


# ---- files that corosync, or its quorum device, does not take as they are meant ----------------

def test_a_corosync_conf_without_votequorum_says_so(desk):
    """The provider is misspelt, or missing: the run plays what comes once it is there."""
    text = "scenario: s\ncluster: {corosync_conf: corosync.conf}\nsteps: [{start: all, expect: {quorate: {all: true}}}]\n"
    conf = (desk.folder / "corosync.conf").read_text()
    assert "votequorum" not in desk.run(text).stdout
    (desk.folder / "corosync.conf").write_text(conf.replace("provider:", "provdier:"))
    told = " ".join(desk.run(text).stdout.split())
    assert "corosync runs without votequorum" in told and "(see line 32)" in told
    assert desk.run(text, command="check").stdout.startswith("s.yaml:1: remark: with this corosync.conf corosync runs without votequorum")
    assert "[setting]" in desk.run(text, command="lint", status=1).stdout


def test_a_quorum_device_that_ends_at_once_is_told(desk):
    text = ("scenario: s\ncluster:\n  nodes: 2\n  quorum: {device: {model: net, net: {algorithm: ffsplit}}}\n  qnetd: true\n"
            "steps:\n  - start: all\n")
    assert re.match(r"s.yaml:4: remark: corosync-qdevice exits at startup: .*quorum.device.votes", desk.run(text, command="check").stdout)
    assert "[setting]" in desk.run(text, command="lint", status=1).stdout
    assert "remark" not in desk.run(text.replace("model: net,", "model: net, votes: 1,"), command="check").stdout


@pytest.mark.parametrize("ids, told", [("[3000000001, 3000000002]", True), ("[1, 3000000002]", False)])
def test_a_tie_breaker_that_sees_no_node_is_told(desk, ids, told):
    text = f"scenario: s\ncluster:\n  nodes: {ids}\n  quorum: {{device: {{model: net, net: {{algorithm: lms}}}}}}\n  qnetd: true\nsteps:\n  - start: all\n"
    remark = "s.yaml:1: remark: of two equal parts neither goes on"
    assert desk.run(text, command="check").stdout.startswith(remark) == told
    assert ("neither goes on" in desk.run(text, command="lint", status=1).stdout) == told
