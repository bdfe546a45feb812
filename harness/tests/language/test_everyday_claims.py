"""`callbacks_exclude`, `callbacks_last`, `others`, `setvotes` without `of`, and `disable`."""

import json

import pytest

from harness.support import votesim
from harness.votesim import CheckFailed, Cluster

START = "start: all"
TRACK = "trackstart: {node: 1, client: app}"
LOST = "{app: [quorum: {quorate: false}]}"
HELD = "{app: [quorum: {quorate: true}]}"
THREE, FIVE = "{nodes: 3}", "{nodes: 5}"
HEAVY = "{nodes: [1, {nodeid: 2, quorum_votes: 2}, 3]}"
SERVED = "{nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}"
NO_DEVICE = "{info: {1: {flags: [QUORATE]}}}"
BACKENDS = [pytest.param([], id="simulator"), pytest.param(["--real-core"], id="real core", marks=pytest.mark.needs("corosync")),
            pytest.param(["--real"], id="real", marks=pytest.mark.full("real daemons, for each case"))]

# cluster, steps, the last step's expectation, a part of the failure or None
CASES = {
    "rolling restart": (FIVE, [START, TRACK, "restart: all"], f"{{always: {{quorate: {{others: true}}}}, callbacks_exclude: {LOST}}}", None),
    "a restart that costs quorum": (HEAVY, [START, "restart: all"], "{always: {quorate: {others: true}}}", "always: node 1 is quorate"),
    "a node that has come back counts": ("{nodes: 2}", [START, "restart: [1]"], "{members: {2: [1, 2], others: [1]}}", "node 1 has the members [1]"),
    "others during a client's step": (THREE, [START, "repeat: {times: 1, steps: [restart: all, {getinfo: {node: 3}, during: true}]}"],
                                      "{always: {quorate: {others: true}}}", None),
    "others in info": (THREE, [START, "restart: all"], "{always: {info: {others: {quorum: 2}}}}", None),
    "others beside a name": (THREE, [START, "isolate: 3"], "{quorate: {3: false, others: true}, members: {3: [3], others: [1, 2]}}", None),
    "one of the others": (THREE, [START, "isolate: 3"], "{quorate: {1: true, others: true}}", "node 3 is quorate"),
    "others are running": (THREE, [START, "repeat: {times: 1, steps: [crash: 3]}"], "{always: {quorate: {others: true}}, quorate: {others: true}}", None),
    "a node called others": ("{nodes: [a, b, others]}", [START, "isolate: others"], "{quorate: {others: false}}", None),
    "a group called others": ("{nodes: 3, groups: {others: [3]}}", [START, "isolate: 3"], "{quorate: {others: false}}", None),
    "clients of the others": (THREE, [START, "trackstart: {node: all, client: app}", "isolate: 3"],
                              "{callbacks_last: {app@3: [quorum: {quorate: false}], app@others: [quorum: {quorate: true}]}}", None),
    "excluded, and absent": (THREE, [START, TRACK, "crash: 3"], f"{{callbacks_exclude: {LOST}}}", None),
    "excluded, and passing": (THREE, [START, TRACK, "isolate: {node: 1, for: 20s}"], f"{{callbacks_exclude: {LOST}, callbacks_last: {HELD}}}",
                              "never receives quorum: {quorate: false}"),
    "the second exclusion": (THREE, [START, TRACK, "crash: 3"], "{callbacks_exclude: {app: [expected_votes, nodelist: {members: [1, 2]}]}}",
                             "it received nodelist: {members: [1, 2]} as callback 1 of 2"),
    "excluded after another check": (THREE, [START, TRACK, "{isolate: 1, expect: {callbacks: {app: [nodelist, quorum]}}}", "name: bare"],
                                     f"{{callbacks_exclude: {LOST}}}", "never receives"),
    "another check after an exclusion": (THREE, [START, TRACK, f"{{crash: 3, expect: {{callbacks_exclude: {LOST}}}}}", "name: bare"],
                                         "{callbacks: {app: [nodelist, quorum]}}", None),
    "excluded beside within": (THREE, [START, TRACK, "isolate: 1"], f"{{within: 1m, quorate: {{1: false}}, callbacks_exclude: {LOST}}}", "never receives"),
    "a part of nodes": (THREE, [START, TRACK, "crash: 3"], "{callbacks_exclude: {app: [quorum: {nodes: {3: dead}}]}}", "never receives"),
    "a part of nodes as a list": (THREE, [START, TRACK, "crash: 3"], "{callbacks_exclude: {app: [quorum: {nodes: [[3, dead]]}]}}", "never receives"),
    "another part of nodes": (THREE, [START, TRACK, "crash: 3"], "{callbacks_exclude: {app: [quorum: {nodes: {2: dead, 3: dead}}]}}", None),
    "an exclusion that the next step continues": (THREE, [START, TRACK, f"{{crash: 3, expect: {{callbacks_exclude: {LOST}}}}}", "wait: 30s\n    after: 1s"],
                                                  f"{{callbacks_exclude: {LOST}}}", None),
    "the latest of a new connection": (THREE, [START, TRACK, "restart: 1", TRACK, "wait: 1s"], f"{{callbacks_last: {HELD}}}", None),
    "a disconnected client as an exception": (THREE, [START, "trackstart: {node: all, client: app}", "restart: 2", "crash: 3"],
                                              "{callbacks: {app: [nodelist, quorum], app@2: []}}", None),
    "the latest is old": (THREE, [START, TRACK, "isolate: 1", "wait: 1s", "crash: 3"],
                          "{callbacks_last: {app: [quorum: {quorate: false}, nodelist: {members: [1]}]}}", None),
    "the latest differs": (THREE, [START, TRACK, "isolate: 1"], f"{{callbacks_last: {HELD}}}", "it is quorum: {quorate: false}"),
    "there is no latest": (THREE, [START, TRACK], "{callbacks_last: {app: [expected_votes]}}", "it has received no expected_votes callback"),
    "the latest comes late": (THREE, [START, TRACK, "isolate: 1"], f"{{within: 1s, callbacks_last: {LOST}}}", "it took"),
    "the latest after a repeat": (THREE, [START, TRACK, "repeat: {times: 2, steps: [isolate: 1, heal]}"], f"{{callbacks_last: {HELD}}}", None),
    "own votes": (THREE, [START, "setvotes: {node: 2, votes: 2}"], "{reply: OK, info: {1: {of: 2, node_votes: 2}}}", None),
    "a disabled device": (SERVED, [START, "qdevice_stop: {node: 1, disable: true}", "restart: 1"], NO_DEVICE, None),
    "a stopped device": (SERVED, [START, "qdevice_stop: 1", "restart: 1"], NO_DEVICE, "QDEVICE_REGISTERED"),
    "a device that is enabled again": (SERVED, [START, "qdevice_stop: {node: 1, disable: true}", "qdevice_start: 1", "restart: 1"], NO_DEVICE,
                                       "QDEVICE_REGISTERED"),
    "a device that was removed": (SERVED, [START, "qdevice_stop: all", "reload: {quorum: {}}", "restart: 1"], NO_DEVICE, None),
}


@pytest.fixture
def call(program, tmp_path):
    def command(cluster, steps, expect, *arguments):
        lines = "".join(f"  - {step}\n" for step in steps)
        (tmp_path / "s.yaml").write_text(f"scenario: s\ndescription: A test.\ncluster: {cluster}\nsteps:\n{lines}    expect: {expect}\n")
        return votesim(program, *arguments, "s.yaml", cwd=tmp_path)
    return command


def failures(done):
    return [f"{one['expected']}; {one['came']}" for one in json.loads(done.stdout)["runs"][0]["verdicts"] if one["kind"] == "expectation"]


@pytest.mark.parametrize("backend", BACKENDS)
@pytest.mark.parametrize("case", CASES)
def test_verdict(call, case, backend):
    *scenario, failure = CASES[case]
    done = call(*scenario, "run", "--strict", "--json", "-", *backend)
    assert done.returncode == bool(failure), done.stderr
    assert not failure or failure in failures(done)[0]


@pytest.mark.parametrize("case", [name for name, case in CASES.items() if case[-1]])
def test_a_shrunk_scenario_fails_alike(program, tmp_path, call, case):
    *scenario, _ = CASES[case]
    (tmp_path / "small.yaml").write_text(call(*scenario, "shrink").stdout)
    small = votesim(program, "run", "--json", "-", "small.yaml", cwd=tmp_path)
    assert small.returncode == 1, small.stderr
    assert failures(small)[0].split(";")[0] == failures(call(*scenario, "run", "--json", "-"))[0].split(";")[0]


@pytest.mark.parametrize("steps, expect, warning", [
    ([TRACK], "{callbacks_exclude: {app: []}}", "callbacks_exclude of app is empty"),
    ([TRACK, "isolate: 1", "wait: 1m"], f"{{callbacks_exclude: {LOST}}}", "app got 2 callbacks before this expectation that no step checks"),
    ([TRACK], "{callbacks_last: {app: []}}", "callbacks_last of app is empty"),
    (["getinfo: {node: 1, client: app}", "isolate: 1"], f"{{callbacks_exclude: {LOST}}}", "cannot fail: app has not called trackstart yet"),
    ([TRACK, "restart: 1", "isolate: 1"], f"{{callbacks_exclude: {LOST}}}", "cannot fail: app lost its connection"),
    (["trackstart: {node: 1, client: app, dispatch: manual}", "isolate: 1"], f"{{callbacks_exclude: {LOST}}}", "never dispatches"),
    (["trackstart: {node: 1, client: app, callbacks: [nodelist]}", "isolate: 1"], f"{{callbacks_exclude: {LOST}}}", "has no quorum callback"),
    ([TRACK, "crash: 2"], "{callbacks_exclude: {app: [nodelist: {members: [3]}]}}", "'members' is the whole list"),
    ([TRACK, f"{{crash: [2, 3], expect: {{callbacks_exclude: {LOST}}}}}", "wait: 30s\n    after: 1s"], "{quorate: false}", "misses the effect of this step"),
    *(([TRACK, *ending], f"{{callbacks_last: {HELD}}}", "from a connection that has ended")
      for ending in (["restart: 1", "crash: [2, 3]"], ["crash: 1"], ["restart: 1", "trackstart: {node: 1, client: app, flags: CHANGES_ONLY}"])),
])
def test_a_claim_that_cannot_fail_is_a_warning(call, steps, expect, warning):
    assert warning in failures(call(THREE, [START, *steps], expect, "run", "--strict", "--json", "-"))[0]


@pytest.mark.parametrize("expect, error", [
    ("{quorate: {all: true, others: true}}", "'all' and 'others' in one mapping"),
    ("{quorate: {1: true, 2: true, 3: true, others: true}}", "every running node is named here"),
    ("{callbacks_last: {app: [quorum, quorum]}}", "quorum is listed twice"),
    ("{callbacks_exclude: {app: quorum}}", "callbacks_exclude: expected a list of callbacks"),
    ("{callbacks_exclude: {app@1: [quorum], app@others: [quorum]}}", "no such client is left"),
    (f"{{within: 1s, callbacks_exclude: {LOST}}}", "no condition to wait for"),
    (f"{{callbacks_not: {LOST}}}", "did you mean 'callbacks_exclude'?"),
])
def test_input_error(call, expect, error):
    done = call(THREE, [START, TRACK], expect, "check")
    assert done.returncode == 2 and error in done.stderr


def test_in_a_session():
    lost, held = ({"app": [{"quorum": {"quorate": value}}]} for value in (False, True))
    with Cluster(nodes=5) as cluster:
        cluster.start()
        cluster.trackstart(1, client="app")
        cluster.restart(2, 3, expect={"always": {"quorate": {"others": True}}, "callbacks_exclude": lost})
        cluster.isolate(1)
        cluster.wait("1s")
        cluster.expect(callbacks_last=lost, quorate={1: False, "others": True})
        cluster.heal()
        cluster.expect(callbacks_last=held)
        with pytest.raises(CheckFailed, match="never receives quorum"):
            cluster.expect(callbacks_exclude=held)
        cluster.setvotes(2, votes=2, expect={"info": {2: {"node_votes": 2}}})
