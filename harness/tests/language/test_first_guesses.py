"""What people write before they have read the reference: it is accepted, or the message leads to a file that passes."""

import json

import pytest

from harness.support import need, votesim
from harness.tests.real.test_real import COROSYNC
from harness.votesim import Cluster, InputError

NAME = "scenario: s\n"
START = "steps:\n  - start: all\n"
THREE = NAME + "cluster: {nodes: 3}\n" + START
SITES = NAME + "cluster: {nodes: 5, groups: {fra: [1, 2, 3], ams: [4, 5]}}\n" + START
TRACK = "  - trackstart: {node: 1, client: app}\n"
EVERYWHERE = "  - trackstart: {node: all, client: app, flags: CS_TRACK_CURRENT | CS_TRACK_CHANGES}\n"


def steps(*lines, head=THREE):
    return head + "".join(f"  - {line}\n" for line in lines)


def cluster(keys):
    return NAME + f"cluster: {keys}\n" + START


def expect(keys, step="crash: 3"):
    return steps(f"{{{step}, expect: {keys}}}", head=THREE + TRACK)


# A guess, and the scenario that it is short for.
ACCEPTED = {
    "name with a matrix": (steps("crash: ${n}").replace("scenario", "matrix: {n: [3]}\nname"), steps("crash: 3")),
    "name": (THREE.replace("scenario", "name"), THREE),
    "verbs": (steps("leave: 3", "join: 3", "reboot: 2", "sleep: 1s"), steps("stop: 3", "start: 3", "restart: 2", "wait: 1s")),
    "verbs in a repeat": (steps("repeat: {count: 2, steps: [reboot: 2]}"), steps("repeat: {times: 2, steps: [restart: 2]}")),
    "isolate": (steps("isolate: 3", "isolate: [1, 2]"), steps("partition: [[3]]", "partition: [[1, 2]]")),
    "split": (steps("split: [[1], [2, 3]]"), steps("partition: [[1], [2, 3]]")),
    "assert": (steps("assert: {quorate: true}", "check: {quorate: {1: true}}"), steps("expect: {quorate: {all: true}}", "expect: {quorate: {1: true}}")),
    "node for nodes": (steps("stop: {node: 3}", "start: {node: 3}"), steps("stop: 3", "start: 3")),
    "id and votes": (cluster("{nodes: [{id: 1, votes: 2}, {id: 2}]}"), cluster("{nodes: [{nodeid: 1, quorum_votes: 2}, 2]}")),
    "flags as in C": (steps("track: {node: 1, flags: CS_TRACK_CURRENT | CS_TRACK_CHANGES}"), steps("trackstart: {node: 1, flags: [CURRENT, CHANGES]}")),
    "flags in lower case": (steps("subscribe: {node: 1, flags: [changes_only]}"), steps("trackstart: {node: 1, flags: CHANGES_ONLY}")),
    "result": (expect("{result: CS_ERR_EXIST}", "trackstart: app"), expect("{reply: EXIST}", "trackstart: {node: 1, client: app}")),
    "client alone": (steps("dispatch: {client: app}", "trackstop: app", "kill: app", head=THREE + TRACK),
                     steps(*(f"{verb}: {{node: 1, client: app}}" for verb in ("dispatch", "trackstop", "kill")), head=THREE + TRACK)),
    "info of all": (expect("{info: {all: {total_votes: 2}}}"), expect("{info: {1: {total_votes: 2}, 2: {total_votes: 2}}}")),
    "flags of quorumtool": tuple(steps(f"expect: {{info: {{1: {{flags: [{flags}]}}}}}}", head=cluster("{nodes: 2, quorum: {two_node: true}}"))
                                 for flags in ("2Node, Quorate, WaitForAll", "TWONODE, QUORATE, WAIT_FOR_ALL")),
    "dispatch after a fault": (steps("fault: {node: 1, error: TRY_AGAIN}", "trackstart: {node: 1, dispatch: manual}"),
                               steps("fault: {node: 1, error: TRY_AGAIN, dispatch: manual}", "trackstart: {node: 1}")),
    "set_expected": (steps("set_expected: {node: 1, expected_votes: 4}"), steps("setexpected: {node: 1, votes: 4}")),
    "groups": (steps("{partition: [fra, ams], expect: {quorate: {fra: true, ams: false}, members: {ams: ams}, info: {ams: {total_votes: 2}}}}",
                     "link: {between: [fra, ams], up: false}", "isolate: ams", "{crash: [ams, 3], expect: {quorate: {fra: false, 1: false}}}", head=SITES),
               steps("{partition: [[1, 2, 3], [4, 5]], expect: {quorate: {1: true, 2: true, 3: true, 4: false, 5: false}, members: {4: [4, 5], 5: [4, 5]},"
                     " info: {4: {total_votes: 2}, 5: {total_votes: 2}}}}", "link: {between: [[1, 2, 3], [4, 5]], up: false}", "partition: [[4, 5]]",
                     "{crash: [4, 5, 3], expect: {quorate: {1: false, 2: false, 3: false}}}", head=SITES)),
}

# A guess, a part of its message, and the replacement that the message asks for.
CORRECTED = [
    *((steps(old), message, old, new) for old, message, new in [
        ("wait: quorum", "write 'expect: {within: 30s, quorate: true}'", "expect: {within: 30s, quorate: true}"),
        ("wait: {until: {members: 1..3}, timeout: 9}", "write 'expect: {within: 9s, members: 1..3}'", "expect: {within: 9s, members: 1..3}"),
        ("fail: 3", "did you mean 'crash'?", "crash: 3"),
        ("loop: {times: 2, steps: [restart: 1]}", "did you mean 'repeat'?", "repeat: {times: 2, steps: [restart: 1]}"),
        ("error: {node: 1, call: getinfo, error: TRY_AGAIN}", "did you mean 'fault'?",
         "fault: {node: 1, call: getinfo, error: TRY_AGAIN}\n  - {getinfo: {node: 1}, expect: {reply: TRY_AGAIN}}"),
        ("expect: {members: 3}", "as in [1..3]", "expect: {members: [1..3]}")]),
    (NAME + "nodes: 3\n" + START, "write 'cluster: {nodes: 3}'", "nodes: 3", "cluster: {nodes: 3}"),
    (cluster("3"), "write 'cluster: {nodes: 3}'", "cluster: 3", "cluster: {nodes: 3}"),
    (THREE.replace(NAME, ""), "add 'scenario: my-test'", "cluster:", "scenario: my-test\ncluster:"),
    (THREE.replace("steps", "tasks"), "did you mean 'steps'?", "tasks", "steps"),
    (THREE + "sites: {fra: [1, 2], ams: [3]}\n", "write 'groups: {fra: [1, 2], ams: [3]}' under cluster",
     "}\n" + START + "sites: {fra: [1, 2], ams: [3]}\n", ", groups: {fra: [1, 2], ams: [3]}}\n" + START),
    (THREE + "expect: {quorate: true}\n", "write it as the last step", "expect", "  - expect"),
    (cluster("{size: 3}"), "did you mean 'nodes'?", "size", "nodes"),
    (cluster("{nodes: 2, two_node: true}"), "write 'quorum: {two_node: true}' under cluster", "two_node: true", "quorum: {two_node: true}"),
    (cluster("{nodes: 3, expected_votes: 5}"), "write 'quorum: {expected_votes: 5}' under cluster", "expected_votes: 5", "quorum: {expected_votes: 5}"),
    (cluster("{nodes: 3, token: 1000}"), "write 'totem: {token: 1000}' at the top level", ", token: 1000}", "}\ntotem: {token: 1000}"),
    (cluster("{nodes: [{id: 1, site: fra}]}"), "remove it, and name groups of nodes under cluster", ", site: fra}]", "}], groups: {fra: [1]}"),
    (cluster("{nodes: 2, qdevice: true}"), "write 'qnetd: true' and 'quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}'",
     "qdevice: true", "qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}"),
    (steps("{action: crash, node: 3}"), "write '- crash: 3'", "{action: crash, node: 3}", "crash: 3"),
    (steps("{node: 3, type: poweroff}"), "write '- crash: 3'", "{node: 3, type: poweroff}", "crash: 3"),
    (steps("down: 3"), "did you mean 'crash'?", "down", "crash"),
    (steps("kill: {node: 3}"), "write 'kill: 3'", "{node: 3}", "3"),
    (steps("resume: {node: 3}"), "write just 3", "{node: 3}", "3"),
    (steps("partition: {a: [1, 2], b: [3]}"), "list the groups without names", "{a: [1, 2], b: [3]}", "[[1, 2], [3]]"),
    (steps("trackstart: {client: app, flags: CHANGES}"), "give its node", "{client", "{node: 1, client"),
    (steps("wait: 5"), "write 5ms, 5s or 5m", "wait: 5", "wait: 5s"),
    (steps("disconnect: 3"), "write 'partition: [[3]]'", "disconnect: 3", "partition: [[3]]"),
    (steps("isolate: 3", "reconnect: 3"), "write 'heal: all'", "reconnect: 3", "heal: all"),
    (steps("isolate: 3", "heal: 3"), "write 'heal: all'", "heal: 3", "heal: all"),
    (steps("{isolate: 3, duration: 30s}"), "add a step '- wait: 30s'", ", duration: 30s}", "}\n  - wait: 30s"),
    (steps("{reboot: 3, down: 2m}"), "write 'restart: {node: 3, down: 2m}'", "reboot: 3, down: 2m", "restart: {node: 3, down: 2m}"),
    (steps("partition: [fra, ams]"), "define it under cluster, as in 'groups: {fra: [1, 2]}'", "nodes: 3", "nodes: 3, groups: {fra: [1, 2], ams: [3]}"),
    (steps("{for_each: [1, 2], steps: [reboot: $node]}"), "as in 'restart: [1, 2, 3]'", "{for_each: [1, 2], steps: [reboot: $node]}", "restart: [1, 2]"),
    (steps("link: {node: 3, up: false}"), "write the step 'isolate: 3'", "link: {node: 3, up: false}", "isolate: 3"),
    (steps("link: {from: 3, to: 1, link: 0, up: false}"), "did you mean 'number'?", "link: 0", "number: 0"),
    (steps("expected_votes: 4"), "write 'setexpected: {node: 1, votes: 4}'", "expected_votes: 4", "setexpected: {node: 1, votes: 4}"),
    (steps("trackstart: app"), "as in {node: 1, client: app}", ": app", ": {node: 1, client: app}"),
    (steps("trackstart: {node: 1, name: app}"), "did you mean 'client'?", "name", "client"),
    (steps("trackstop: 1", head=THREE + TRACK), "write 'trackstop: app'", "trackstop: 1", "trackstop: app"),
    (THREE.replace("start: all", "start"), "write 'start: all'", "- start", "- start: all"),
    (THREE.replace("start: all", "expect: {quorate: true}"), "make '- start: all' the first step", "steps:\n", START),
    (expect("{quorum: true}"), "write 'quorate: true'", "quorum", "quorate"),
    (expect("quorate"), "write 'expect: {quorate: true}'", "quorate", "{quorate: true}"),
    (expect("{quorate: {1: yes}}"), "write true", "yes", "true"),
    (expect("{expected_votes: 3}"), "write 'info: {1: {highest_expected: 3}}'", "expected_votes: 3", "info: {1: {highest_expected: 3}}"),
    (expect("{flags: {2: [QUORATE]}}"), "write 'info: {2: {flags: [QUORATE]}}'", "flags: {2: [QUORATE]}", "info: {2: {flags: [QUORATE]}}"),
    (expect("{timeout: 30s, quorate: true}"), "did you mean 'within'?", "timeout", "within"),
    (expect("{callbacks: 2}"), "as in {app: [nodelist, quorum: {quorate: true}]}", "callbacks: 2", "callbacks: {app: [nodelist, quorum: {quorate: true}]}"),
    (expect("{callbacks: {app: {count: 2}}}"), "as in 'app: [nodelist, quorum: {quorate: true}]'", "{count: 2}", "[nodelist, quorum: {quorate: true}]"),
    (expect("{callbacks: {app: none}}", "wait: 1s"), "write 'app: []'", "none", "[]"),
    (expect("{callbacks: {1: [nodelist, quorum]}}"), "write 'app@1'", "{1: [", "{app@1: ["),
    (expect("{callbacks: {app: [nodelist, quorum: true]}}"), "write 'quorum: {quorate: true}'", "quorum: true", "quorum: {quorate: true}"),
]


@pytest.fixture
def call(program, tmp_path):
    def command(text, *arguments):
        (tmp_path / "s.yaml").write_text(text)
        return votesim(program, *arguments, "s.yaml", cwd=tmp_path)
    return command


@pytest.mark.parametrize("guess", ACCEPTED)
def test_a_short_form_runs_like_its_long_form(call, guess):
    short, long = (call(text, "run", "--json", "-") for text in ACCEPTED[guess])
    assert (short.returncode, long.returncode) == (0, 0), short.stderr + short.stdout
    hashes = [{key: value for key, value in json.loads(done.stdout)["runs"][0].items() if "hash" in key} for done in (short, long)]
    assert hashes[0] and hashes[0] == hashes[1]


@pytest.mark.parametrize("guess, message, old, new", CORRECTED, ids=[f"{number} {row[1][:30]}" for number, row in enumerate(CORRECTED)])
def test_the_message_leads_to_a_passing_file(call, guess, message, old, new):
    done = call(guess, "run")
    assert done.returncode == 2 and message in done.stderr.splitlines()[0], done.stderr
    assert guess.count(old) == 1
    done = call(guess.replace(old, new), "run")
    assert done.returncode == 0, done.stderr + done.stdout


@pytest.mark.parametrize("text", [THREE + "stages: 1\n", steps("shop_floor: 1"), expect("{ways: 1}"), expect("{client: app}")])
def test_no_hint_is_better_than_a_wrong_one(call, text):
    done = call(text, "check")
    assert done.returncode == 2 and "expected one of" in done.stderr


@pytest.mark.parametrize("text, message", [
    (steps("{join: 1, leave: 2}"), "two verbs in one step: 'join' and 'leave'"),
    (expect("{reply: OK, result: OK}", "getinfo: app"), "'reply' and 'result' are the same key"),
    (cluster("{nodes: [a, b], groups: {a: [b]}}"), "a is the name of a node"),
    (cluster("{nodes: 2, groups: {fra: [1, 7]}}"), "fra: there is no node 7"),
    (steps("crash: ber", head=SITES), "there is no node or group 'ber'; the groups are fra, ams"),
    (steps("setvotes: {node: 1, of: fra, votes: 2}", head=SITES), "'fra' stands for several nodes"),
    (expect("{callbacks: {app: []}}", "setexpected: {node: all, votes: 4}"), "write one step for each node"),
])
def test_misuse_of_the_short_forms(call, text, message):
    done = call(text, "check")
    assert done.returncode == 2 and message in done.stderr, done.stderr


@pytest.mark.needs("namespaces, Debian's shell and tools")
def test_a_daemon_as_a_command(call):
    done = call(steps("run: {node: 3, command: sleep infinity}"), "run", "--programs")
    assert done.returncode == 1 and "'command' waits for the program to end: use 'programs'" in done.stdout + done.stderr


# ---- one client on each node ----

ON_EACH = SITES + EVERYWHERE + """\
    expect: {result: CS_OK, quorate: true, callbacks_include: {app: [quorum: {quorate: true}]}}
  - partition: [fra, ams]
    expect: {callbacks_include: {app: [quorum: {quorate: true}], app@ams: [quorum: {quorate: false}]}}
  - heal
  - crash: 5
    expect: {callbacks_include: {app: [nodelist: {members: [fra, 4]}]}}
  - join: 5
  - trackstop: {node: [fra, 4], client: app}
    expect: {reply: OK}
  - leave: 5
    expect: {callbacks: {app: []}}
"""


def test_an_expectation_applies_to_the_client_on_each_node(call):
    for command in ("run", "fmt"):
        done = call(ON_EACH, command)
        assert done.returncode == 0, done.stderr + done.stdout


@pytest.mark.needs("corosync")
def test_a_client_on_each_real_daemon(call):
    need(COROSYNC or "corosync", "corosync")
    done = call(ON_EACH, "run", "--real")
    assert done.returncode == 0, done.stderr + done.stdout


@pytest.mark.parametrize("text, step", [
    (steps("trackstart: {node: 2, client: app}", "{trackstart: {node: all, client: app}, expect: {reply: OK}}"), "step 2"),
    (steps("{trackstart: {node: all, client: app, flags: CURRENT}, expect: {callbacks: {app@1: []}}}"), "step 1"),
    (steps("{isolate: 2, expect: {callbacks_include: {app: [quorum: {quorate: true}]}}}", head=THREE + EVERYWHERE), "step 2"),
])
def test_one_client_of_several_fails_the_step_as_it_was_numbered(call, text, step):
    done = call(text, "run")
    assert done.returncode == 1 and f"{step} (" in done.stdout + done.stderr, done.stdout + done.stderr


def test_steps_that_arrive_one_at_a_time(program):
    """A rejected step leaves no client behind, and later steps find the clients of earlier ones."""
    with Cluster(nodes=5, groups={"fra": [1, 2, 3], "ams": [4, 5]}) as session:
        session.step("join: all")
        with pytest.raises(InputError, match="unknown flag"):
            session.step("trackstart: {node: all, client: app, flags: NEVER}")
        with pytest.raises(InputError, match="no earlier step creates client 'app'"):
            session.step("trackstop: app")
        session.step("trackstart: {node: ams, client: app}")
        session.step("{isolate: ams, expect: {callbacks_include: {app: [quorum: {quorate: false}]}}}")
        session.step("{trackstop: app, expect: {result: CS_OK}}")
        session.step("{heal: all, expect: {quorate: true, callbacks: {app: []}}}")


def test_all_errors_come_at_once(call):
    text = (NAME + "cluster: {nodes: 3}\nprograms:\n  a: {node: 7, run: [], boot: maybe, user: a b}\n  b: {run: ./b}\n" + START
            + "  - {trackstart: {node: 8, flags: NONE}, after: 1, expect: {quorate: 5}}\n  - run: a\n---\n" + steps("crash: 9"))
    errors = [line.split(": ")[1] for line in call(text, "check").stderr.splitlines() if line.startswith("s.yaml:")]
    assert errors == ["node", "run", "boot", "user", "a program", "node", "unknown flag 'NONE'", "after", "quorate", "crash"]


@pytest.mark.parametrize("text", [THREE + "xyzzy: 1\n", THREE + "totem: {xyzzy: 1}\n", steps("xyzzy: 1"), expect("{xyzzy: 1}"),
                                  steps("fault: {node: 1, call: xyzzy, error: TRY_AGAIN}"), steps("fault: {node: 1, error: XYZZY}")])
def test_no_message_lists_more_than_ten_words(call, text):
    done = call(text, "check")
    assert done.returncode == 2 and done.stderr.splitlines()[0].count(", ") < 10


def test_a_session_says_where_programs_belong():
    with Cluster(nodes=3) as cluster, pytest.raises(InputError, match="create it with programs="):
        cluster.run("app")
