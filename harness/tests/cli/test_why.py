"""Failed expectations and known corosync defects are explained. Each explanation is tested with a run that has that cause."""

import json
import re

import pytest

from harness.support import is_failed_expectation, votesim

UDPU = "\ntotem: {transport: udpu}"
START = "start: all"
TRACK = "trackstart: {node: 1, client: a}"
ONE = "{callbacks: {a: [nodelist]}}"
DEVICE = "{nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 1s}}}"
SERVED = "{nodes: 2, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}, qnetd: true}"
LAST_MAN = "{nodes: 5, quorum: {last_man_standing: 1, wait_for_all: 1}}"
MANUAL = "trackstart: {node: 1, client: a, flags: CHANGES_ONLY, dispatch: manual}"
WINDOW = "the window of last_man_standing has not ended: expected votes fall 10000 ms after the ring that lost nodes; add 'within', or wait longer"
RISEN = ("expected votes were set to 1 in step 2 (setexpected), but rose again to 2: they include the votes of a registered quorum device, "
         "even if it casts none")
REGISTER = "qdevice_register: {node: 1, client: q, name: Q}"

# cluster, steps, the last step's expectation, the explanation
REASONS = {
    "lost its daemon": ("{nodes: 3}", [START, TRACK, "stop: 1", "start: 1", "crash: 2"], ONE,
                        "a lost its daemon in step 2 (stop 1) and did not track again"),
    "killed": ("{nodes: 3}", [START, TRACK, "kill: {node: 1, client: a}", "crash: 2"], ONE, "a was killed in step 2 (kill)"),
    "never tracked": ("{nodes: 3}", [START, "getinfo: {node: 1, client: a}", "crash: 2"], ONE, "a has not called trackstart yet"),
    "stopped tracking": ("{nodes: 3}", [START, TRACK, "trackstop: {node: 1, client: a}", "crash: 2"], ONE,
                         "a stopped tracking in step 2 (trackstop)"),
    "stops in its callback": ("{nodes: 3}", [START, "trackstart: {node: 1, client: a, in_callback: trackstop}", "crash: 2"], ONE,
                              "a stops tracking in its first callback (in_callback: trackstop)"),
    "node never started": ("{nodes: 3}", ["start: [2, 3]", TRACK], ONE, "a got no OK from trackstart in step 1 (trackstart): node 1 was never started"),
    "a single snapshot": ("{nodes: 3}", [START, "trackstart: {node: 1, client: a, flags: [CURRENT]}", "crash: 2"], ONE,
                          "a tracks with CURRENT only, so it got a single snapshot, in step 1 (trackstart)"),
    "changes only": ("{nodes: 3}", [START, "trackstart: {node: 1, client: a, flags: [CHANGES_ONLY]}"], ONE,
                     "a tracks with CHANGES_ONLY, so it gets no callback until the next change"),
    "does not dispatch": ("{nodes: 3}", [START, "trackstart: {node: 1, client: a, dispatch: manual}"], ONE,
                          "2 notifications are queued for a, which dispatches only in a dispatch step (dispatch: manual)"),
    "no callback": ("{nodes: 3}", [START, "trackstart: {node: 1, client: a, callbacks: [quorum]}"], ONE, "a has no nodelist callback"),
    "paused": ("{nodes: 3}", [START, TRACK, "pause: 1", "crash: 2"], ONE, "node 1 has been paused since step 2 (pause 1)"),
    "no ring": ("{nodes: 3}", [START, TRACK, "wait: 1s"], ONE, "node 1 has formed no ring since this step began"),
    "a sync that is held": (DEVICE.replace("1s", "30s, sync_timeout: 60s"), [START, TRACK, REGISTER, "qdevice_poll: {node: 1, client: q, name: Q}", "crash: 2"],
                            "{callbacks: {a: [nodelist, quorum]}}",
                            "the sync of node 1 has not ended: the quorum device of node 1 holds it until it is polled"),
    "no device": (DEVICE, [START, "crash: 2"], "{quorate: {1: true}}", "no device votes at node 1: none is registered there. "
                  "With 'qnetd: true' in cluster it votes automatically; otherwise it needs qdevice_register and qdevice_poll steps"),
    "a device not polled": (DEVICE, [START, REGISTER, "crash: 2"], "{quorate: {1: true}}",
                            "no device votes at node 1: it is registered there and has not been polled in time (qdevice_poll)"),
    "a device that casts no vote": (DEVICE.replace("1s", "60s"), [START, REGISTER, "crash: 2", "qdevice_poll: {node: 1, client: q, name: Q, cast_vote: 0}"],
                                    "{quorate: {1: true}}", "no device votes at node 1: its last poll cast no vote"),
    "a device that a client took away": (DEVICE, [START, REGISTER, "qdevice_unregister: {node: 1, client: q, name: Q}", "crash: 2"], "{quorate: {1: true}}",
                                         "no device votes at node 1: it was unregistered there in step 2 (qdevice_unregister)"),
    "a device that was stopped": (SERVED, [START, "stop: 2", "qdevice_stop: 1", "wait: 1s"], "{quorate: {1: true}}",
                                  "no device votes at node 1: it has been down since step 2 (qdevice_stop 1)"),
    "a device that does not start": (SERVED.replace("votes: 1, ", ""), [START, "crash: 1"], "{quorate: {2: true}}",
                                     "no device votes at node 2: corosync-qdevice exited on that node: 50:50 split algorithm works only if "
                                     "quorum.device.votes configuration key is set to 1!"),
    "a device without its server": (SERVED, [START, "crash: qnetd", "stop: 2"], "{quorate: {1: true}}",
                                    "no device votes at node 1: its server has been down since step 1 (crash)"),
    "a device whose server votes for others": (SERVED, [START, "partition: [[1], [2]]"], "{quorate: {2: true}}",
                                               "no device votes at node 2: its server votes for node 1's partition"),
    "waits for all": ("{nodes: 3, quorum: {wait_for_all: 1}}", ["start: [1, 2]"], "{quorate: {1: true}}",
                      "wait_for_all: node 1 has not seen all nodes at once since it started"),
    "two_node": ("{nodes: 2, quorum: {two_node: 1}}", [START, "crash: 2"], "{quorate: {1: false}}", "two_node: one vote is enough"),
    "a tie breaker": ("{nodes: 4, quorum: {auto_tie_breaker: 1}}", [START, "partition: [[1, 2], [3, 4]]"], "{quorate: {1: false}}",
                      "auto_tie_breaker: half of the votes are enough for its side"),
    "a half without the tie breaker": ("{nodes: 4, quorum: {auto_tie_breaker: 1}}", [START, "crash: [1, 2]"], "{quorate: {3: true}}",
                                       "auto_tie_breaker: in an even split the half with the tie breaker stays quorate, and this half does not have it"),
    "too many lost within the window": ("{nodes: 5, quorum: {last_man_standing: 1, wait_for_all: 1}}", [START, "crash: [3, 4, 5]"], "{quorate: {1: true}}",
                                        "last_man_standing lowers expected votes only in a partition that stayed quorate, 10000 ms after it lost nodes "
                                        "(last_man_standing_window)"),
    "the last man without a tie breaker": ("{nodes: 3, quorum: {last_man_standing: 1, wait_for_all: 1}}", [START, "crash: 3", "wait: 1m", "crash: 2"],
                                           "{quorate: {1: true}}", "last_man_standing lowers expected votes to 1 only with auto_tie_breaker"),
    "a node with many votes": ("{nodes: [{nodeid: 1, quorum_votes: 3}, 2, 3]}", [START, "crash: 1"], "{quorate: {2: true}}",
                               "node 1, which is absent, has 3 votes"),
    "more votes expected": ("{nodes: 3}", [START, "reload: {nodes: 5}", "crash: 1"], "{quorate: {2: true}}",
                            "expected votes have been 5 since step 1 (reload)"),
    "a node that is down": ("{nodes: 3}", [START, "crash: 2"], "{quorate: {2: true}}", "node 2 has been down since step 1 (crash 2)"),
    "a daemon that is refused": ("{nodes: 3, quorum: {expected_votes: 0}, nodelist: false}", ["start: 1"], "{quorate: {1: true}}",
                                 "node 1 refused to start in step 0 (start): configuration error: nodelist or quorum.expected_votes must be configured!"),
    "a member that is down": ("{nodes: 3}", [START, "crash: 2"], "{members: {1: [1, 2, 3]}}", "node 2 has been down since step 1 (crash 2)"),
    "a member that is cut off": ("{nodes: 3}", [START, "partition: [[1, 2], [3]]"], "{members: {1: [1, 2, 3]}}",
                                 "the network between nodes 1 and 3 is cut"),
    "a member whose file was never read": ("{nodes: 1}", ["start: 1", "reload: {nodes: 2, on: [2]}", "start: 2"], "{members: {1: [1, 2]}}",
                                           "node 1 does not know node 2: it has read no corosync.conf that lists that node"),
    "getinfo of a node that is down": ("{nodes: 3}", [START, "crash: 2"], "{info: {2: {total_votes: 3}}}", "node 2 has been down since step 1 (crash 2)"),
    "a call to a daemon that is down": ("{nodes: 3}", [START, TRACK, "crash: 1", "getinfo: {node: 1, client: a}"], "{reply: {total_votes: 3}}",
                                        "node 1 has been down since step 2 (crash 1)"),
    "a handle that was given up": ("{nodes: 3}", [START, TRACK, "finalize: {node: 1, client: a}", "trackstop: {node: 1, client: a}"], "{reply: OK}",
                                   "a closed its handle in step 2 (finalize)"),
    "a call to a paused daemon": ("{nodes: 3}", [START, TRACK, "pause: 1", "getinfo: {node: 1, client: a}"], "{reply: OK}",
                                  "node 1 has been paused since step 2 (pause 1)"),
    "a fault": ("{nodes: 3}", [START, TRACK, "fault: {node: 1, client: a, error: TRY_AGAIN}", "getinfo: {node: 1, client: a}"], "{reply: OK}",
                "a had this error injected in step 2 (fault)"),
    "a second trackstart": ("{nodes: 3}", [START, TRACK, TRACK, TRACK], "{reply: OK}", "a has been tracking since step 1 (trackstart)"),
    "a second trackstop": ("{nodes: 3}", [START, TRACK, "trackstop: a", "trackstop: a"], "{reply: OK}", "a stopped tracking in step 2 (trackstop)"),
    "expected votes that lose quorum": ("{nodes: 3}", [START, "setexpected: {node: 1, votes: 9}"], "{reply: OK}",
                                        "setexpected cannot make the cluster inquorate: quorum would be 5, with 3 votes present"),
    "an unknown node": ("{nodes: 3}", ["start: [1, 2]"], "{info: {1: {of: 3, node_votes: 1}}}", "node 1 has not seen node 3 since it started"),
    "an empty queue": ("{nodes: 3}", [START, "dispatch: {node: 1, type: ONE_NONBLOCKING}"], "{reply: OK}",
                       "a dispatch of type ONE_NONBLOCKING returns TRY_AGAIN if no notification is queued"),
    "no flag": ("{nodes: 3}", [START, "trackstart: {node: 1, client: a, flags: []}"], ONE, "a gave trackstart no tracking flag in step 1 (trackstart)"),
    "too few votes for a callback": ("{nodes: 3}", [START, TRACK, "crash: [2, 3]"], "{callbacks_include: {a: [quorum: {quorate: true}]}}",
                                     "node 1 is not quorate: 1 vote present, quorum is 2"),
    "another context": ("{nodes: 3}", [START, "trackstart: {node: 1, client: a, context: 7}", "crash: 3"], "{callbacks: {a: [nodelist: {context: 8}, quorum]}}",
                        "a gave trackstart the context 7 in step 1 (trackstart)"),
    "a snapshot": ("{nodes: 3}", [START, "trackstart: {node: 1, client: a, flags: CHANGES}"], "{callbacks: {a: []}}",
                   "a tracks with CHANGES, so trackstart delivers a snapshot at once; with CHANGES_ONLY it does not"),
    "half of a pair": ("{nodes: 3}", [START, TRACK, "crash: 3"], "{callbacks: {a: [quorum]}}", "a snapshot or a membership change is two callbacks, "
                       "nodelist and then quorum; 'callbacks' lists all callbacks, 'callbacks_include' only some"),
    "a callback of an earlier ring": ("{nodes: 3}", ["start: 1", TRACK, "start: [2, 3]"], "{callbacks: {a: [nodelist: {members: [1, 2, 3]}, quorum]}}",
                                      "node 1 has formed 2 rings since this step began, each with its own callbacks"),
    "a dead node left out": ("{nodes: 3}", [START, TRACK, "crash: 3"], "{callbacks: {a: [nodelist, quorum: {nodes: {1: member, 2: member}}]}}",
                             "a quorum callback lists each node that its daemon has seen, as member or dead, and a registered quorum device as node 0"),
    "callbacks that were checked before": ("{nodes: 3}", [START, TRACK, "{crash: 3, expect: {callbacks: {a: [nodelist, quorum]}}}", "name: again"], ONE,
                                           "a has received no callback beyond those that are expected in step 2 (crash)"),
    "a member too many": ("{nodes: 3}", [START], "{members: {1: [1, 2]}}", "node 3 is running, and node 1 can reach it"),
    "votes of a node that is down": ("{nodes: 3}", [START, "crash: 3"], "{info: {1: {total_votes: 3}}}",
                                     "the ring of node 1 has 2 members; node 3 has been down since step 1 (crash 3)"),
    "expected votes stay": ("{nodes: 3}", [START, "stop: 3"], "{info: {1: {highest_expected: 2}}}", "the configuration of node 1 gives 3 expected votes; "
                            "they fall when nodes leave only with last_man_standing or allow_downscale"),
    "expected votes were lowered": ("{nodes: 4, quorum: {last_man_standing: 1, wait_for_all: 1}}", [START, "crash: 4", "wait: 1m", "crash: 3"],
                                    "{quorate: {1: false}}", "last_man_standing has lowered expected votes from 4 to 3"),
    "within the window": (LAST_MAN, [START, "crash: [4, 5]", "wait: 1s"], "{info: {1: {node_expected_votes: 3}}}", WINDOW),
    "quorum within the window": (LAST_MAN, [START, "crash: [4, 5]", "wait: 1s"], "{info: {1: {quorum: 2}}}", WINDOW),
    "no callback after the window": (LAST_MAN, [START, TRACK, "crash: [4, 5]", "wait: 1m"], "{callbacks: {a: [expected_votes]}}",
                                     "last_man_standing lowers expected votes without an expected_votes callback"),
    "a last man who has lost nobody": ("{nodes: 5, quorum: {last_man_standing: 1}}", ["start: [1, 2]"], "{quorate: true}", None),
    "no downscale after a crash": ("{nodes: 4, quorum: {allow_downscale: 1, expected_votes: 3}}", [START, "crash: 4"], "{info: {1: {highest_expected: 3}}}",
                                   "allow_downscale lowers expected votes only for a clean stop, and node 4 crashed"),
    "expected votes rose again": (SERVED, [START, "crash: [2, qnetd]", "setexpected: {node: 1, votes: 1}"], "{quorate: {1: true}}", RISEN),
    "expected votes were raised": ("{nodes: 3}", [START, "setexpected: {node: 1, votes: 5}", "crash: 2"], "{quorate: {1: true}}",
                                   "expected votes were set to 5 in step 1 (setexpected)"),
    "a device that came back with its node": (SERVED, [START, "qdevice_stop: 1", "restart: 1", "crash: qnetd", "crash: 2"], "{quorate: {1: true}}",
                                              "no device votes at node 1: its server has been down since step 3 (crash)"),
    "a disabled device": (SERVED, [START, "qdevice_stop: {node: 1, disable: true}", "restart: 1", "crash: 2"], "{quorate: {1: true}}",
                          "no device votes at node 1: it has been down since step 1 (qdevice_stop 1)"),
    "dispatches by itself": ("{nodes: 3}", [START, TRACK, "isolate: 3", "dispatch: a"], "{callbacks: {a: [nodelist: {members: [1]}]}}",
                             "a dispatches by itself, and got its callbacks earlier, the last in step 2 (isolate); "
                             "to hold them back, give its first call 'dispatch: manual'"),
    "dispatches one": ("{nodes: 3}", [START, MANUAL, "crash: 3", "dispatch: {client: a, type: ONE}"], "{callbacks: {a: [nodelist, quorum]}}",
                       "a dispatch of type ONE delivers one callback, and 1 more is queued for a"),
    "has dispatched": ("{nodes: 3}", [START, MANUAL, "crash: 3", "dispatch: a", "dispatch: a"], ONE,
                       "a has nothing queued: it got its last callback in step 3 (dispatch)"),
    "callbacks before the wait": ("{nodes: 3}", [START, TRACK, "crash: 3", "wait: 10s"], ONE,
                                  "a got its callbacks before this wait, in step 2 (crash): expect them there"),
    "a short fault": ("{nodes: 3}" + UDPU, [START, TRACK, "pause: {node: 3, for: 1s}"], "{callbacks: {a: [nodelist: {members: [1, 2]}]}}",
                      "'for' undid the pause after 1s, before node 1 had formed a new ring"),
    "a fault that is over": ("{nodes: 3}", [START, "isolate: {node: 3, for: 20s}"], "{quorate: {3: false}}",
                             "'for' undid the isolate after 20s, and a step is checked when it ends"),
    "a paused node": ("{nodes: 3}", [START, "pause: 3"], "{quorate: {3: false}}",
                      "node 3 has been paused since step 1 (pause 3), and a paused daemon keeps its last state"),
    "a loss that is cut short": ("{nodes: 3}", [START, TRACK, "{crash: 3, expect: " + ONE + "}", "after: 1s"], "{quorate: true}",
                                 "node 3 has been down since step 2 (crash 3), but node 1 has formed no new ring yet; "
                                 "'after' in step 3 (expect) ended this step before the cluster had settled"),
    "a merge that is cut short": ("{nodes: 3}", ["start: 1", "{start: 2, expect: {quorate: true}}", "after: 1ms"], "{quorate: true}",
                                  "nodes 1 and 2 have formed no ring yet; 'after' in step 2 (expect) ended this step before the cluster had settled"),
    "an excluded callback": ("{nodes: 3}", [START, TRACK, "crash: [2, 3]"], "{callbacks_exclude: {a: [quorum: {quorate: false}]}}",
                             "node 1 is not quorate: 1 vote present, quorum is 2"),
    "a stale latest callback": ("{nodes: 3}", [START, TRACK, "trackstop: a", "crash: [2, 3]"], "{callbacks_last: {a: [quorum: {quorate: false}]}}",
                                "a stopped tracking in step 2 (trackstop)"),
    "a split brain": ("{nodes: 2, quorum: {two_node: 1}}", [START, "partition: [[1], [2]]"], "{split_brain: false}", "two_node: one vote is enough"),
}

KNOWN = "a known defect of corosync (defects.md)"
ONE_WAY_CUT = (f"node {{}} does not hear node {{}}, which hears it. Node {{}} never learns of the ring that forms without it, and stays quorate: {KNOWN} "
               "with transport udpu, not with knet")

# cluster, steps, the rule that the last step violates, the explanation
DEFECTS = {
    "the lowest node is not heard": ("{nodes: 3}" + UDPU, [START, "link: {from: 1, to: 2, up: false}"], "I1", ONE_WAY_CUT.format(2, 1, 1)),
    "a node with most votes is not heard": ("{nodes: [1, {nodeid: 2, quorum_votes: 4}, 3]}" + UDPU, [START, "link: {from: 2, to: 3, up: false}"], "I1",
                                            ONE_WAY_CUT.format(3, 2, 1)),
    "two tie breakers": ("{nodes: 4, quorum: {auto_tie_breaker: 1}}", [START, "partition: [[1], [2, 3, 4]]", "partition: [[1, 3], [2, 4]]"], "I1",
                         f"auto_tie_breaker: each partition uses a different tie-breaker node: {KNOWN}"),
    "one finds its tie breaker": ("{nodes: 4, quorum: {auto_tie_breaker: 1}}", [START, "partition: [[1], [2, 3, 4]]", "partition: [[1, 3], [2, 4]]"], "I2",
                                  f"auto_tie_breaker: node 1 sees its tie-breaker node, but node 3 uses a different one: {KNOWN}"),
    "the last man": ("{nodes: 4, quorum: {last_man_standing: 1, wait_for_all: 1}}",
                     [START, "partition: [[1, 2, 3], [4]]", "wait: 1m", "partition: [[1, 2], [3, 4]]"], "I1",
                     f"last_man_standing has lowered expected votes to 3 at node 1, where 2 are enough now: {KNOWN}"),
    "one waits for all": ("{nodes: 3, quorum: {wait_for_all: 1}}", [START, "partition: [[1], [2, 3]]", "partition: [[1, 3], [2]]"], "I2",
                          f"wait_for_all: node 3 waits until it sees all nodes, node 1 does not: {KNOWN}"),
    "votes that an administrator has set": ("{nodes: 3}", [START, "partition: [[2], [1, 3]]", "setvotes: {node: 2, client: c, of: 2, votes: 6}"], "I1", None),
}


def first_verdict(program, directory, cluster: str, steps: list[str], expect: str) -> dict:
    lines = [f"  - {step}" for step in steps]
    (directory / "s.yaml").write_text(f"scenario: s\ncluster: {cluster}\nsteps:\n" + "\n".join(lines) + f"\n    expect: {expect}\n")
    done = votesim(program, "run", "-q", "--json", "r.json", "s.yaml", cwd=directory)
    assert done.returncode == 1, done.stderr
    verdict = next(verdict for verdict in json.loads((directory / "r.json").read_text())["runs"][0]["verdicts"]
                   if is_failed_expectation(verdict))
    assert ("\n  why       " in done.stderr) == ("why" in verdict)
    return verdict


@pytest.mark.parametrize("reason", REASONS)
def test_a_failed_expectation_is_explained(program, tmp_path, reason):
    cluster, steps, expect, why = REASONS[reason]
    assert first_verdict(program, tmp_path, cluster, steps, expect).get("why") == why


ABOUT_QUORUM = ["a device without its server", "a device whose server votes for others", "waits for all", "two_node", "a tie breaker",
                "a half without the tie breaker", "the last man without a tie breaker", "a node with many votes"]


@pytest.mark.parametrize("reason", ABOUT_QUORUM)
@pytest.mark.parametrize("expectation", ["callbacks_include: {a: [quorum: {quorate: QUORATE}]}",
                                         "within: 1m, callbacks_include: {a: [quorum: {quorate: QUORATE}]}",
                                         "reply: {quorate: QUORATE}"])
def test_every_kind_of_expectation_gets_the_same_cause(program, tmp_path, reason, expectation):
    cluster, steps, expect, why = REASONS[reason]
    node, quorate = re.findall(r"(\d): (\w+)", expect)[0]
    call = "getquorate: {node: %s, client: a, library: quorum}" if "reply" in expectation else "trackstart: {node: %s, client: a}"
    assert first_verdict(program, tmp_path, cluster, [*steps, call % node], "{" + expectation.replace("QUORATE", quorate) + "}")["why"] == why


def test_a_callback_that_never_comes_gets_the_cause_of_quorum(program, tmp_path):
    verdict = first_verdict(program, tmp_path, SERVED, [START, TRACK, "crash: qnetd", "crash: 2", "wait: 1s"],
                            "{within: 1m, callbacks_include: {a: [quorum: {quorate: true}]}}")
    assert verdict["why"] == "no device votes at node 1: its server has been down since step 2 (crash)"
    assert verdict["came"] == "still not true after 120 s: it received no callback"


@pytest.mark.parametrize("defect", DEFECTS)
def test_a_corosync_defect_is_explained(program, tmp_path, defect):
    cluster, steps, rule, why = DEFECTS[defect]
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {cluster}\nsteps:\n" + "".join(f"  - {step}\n" for step in steps))
    votesim(program, "run", "-q", "--json", "r.json", "s.yaml", cwd=tmp_path)
    verdicts = json.loads((tmp_path / "r.json").read_text())["runs"][0]["verdicts"]
    assert [verdict.get("why") for verdict in verdicts if verdict.get("rule") == rule] == [why]


def test_searches_explain_their_findings(program, tmp_path):
    """In the printed finding, in its scenario, and in the JSON."""
    output = votesim(program, "swarm", "--run", "510", cwd=tmp_path).stdout
    found = json.loads(votesim(program, "swarm", "--run", "510", "--format", "json", cwd=tmp_path).stdout)["findings"][0]
    why = ONE_WAY_CUT.format(1, 3, 1)
    assert why in " ".join(output.split()) and f"# why       {why}\n" in output
    assert found["came"].endswith(f"\n{why}")


def test_an_unknown_cause_gets_no_explanation(program, tmp_path):
    assert "why" not in first_verdict(program, tmp_path, "{nodes: 3}", [START, "crash: [2, 3]"], "{quorate: {1: true}}")


def test_a_call_that_failed_has_no_fields(program, tmp_path):
    verdict = first_verdict(program, tmp_path, "{nodes: 3}", [START, TRACK, "crash: 1", "getinfo: {node: 1, client: a}"], "{reply: {total_votes: 3}}")
    assert (verdict["expected"], verdict["came"]) == ("getinfo of client a returns {total_votes: 3}", "it returned LIBRARY")


@pytest.mark.needs("namespaces, Debian's shell and tools")
@pytest.mark.parametrize("expect, then, why", [
    ("output: {p: [done]}", "wait: 5s", r"the line came [12]\.\d+ s after the step had ended; add 'within' to wait for it"),
    ("exit: {p: 0}", "wait: 5s", r"it exited [12]\.\d+ s after the step had ended; add 'within' to wait for it"),
    ("exit: {p: 1}", "wait: 5s", ""),
    ("output: {p: [done]}", "crash: 2", "the step has not waited for the program; if that needs more time, add 'within'.*"),
])
def test_a_late_program_is_explained(program, tmp_path, expect, then, why):
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 3}\nprograms: {p: {node: 1, run: 'sleep 2; echo done'}}\n"
                                     f"steps: [start: all, {{run: p, expect: {{{expect}}}}}, {then}]\n")
    verdicts = json.loads(votesim(program, "run", "--programs", "--json", "-", "s.yaml", cwd=tmp_path).stdout)["runs"][0]["verdicts"]
    assert re.fullmatch(why, next(verdict for verdict in verdicts if verdict["kind"] == "expectation").get("why", ""))


def test_the_table_has_the_verb_as_written_and_a_sentence(program, tmp_path):
    first_verdict(program, tmp_path, "{nodes: 3}", [START, TRACK, "isolate: 3"], ONE)
    done = votesim(program, "run", "-v", "s.yaml", cwd=tmp_path)
    text = " ".join((done.stdout + done.stderr).split())
    for part in ("step 2 isolate 3 ", "step 2 (isolate), node 1", "the callbacks of client a are not as expected (details below)"):
        assert part in text
