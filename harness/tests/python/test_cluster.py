"""votesim.Cluster and its clients. The tests that take `real` run on the simulator and on real daemons."""

import dataclasses
import datetime
import json
import pathlib
import re
import shlex
import subprocess
import warnings

import pytest
import yaml

from harness import support, votesim
from harness.votesim import CS_TRACK_CHANGES, CS_TRACK_CURRENT, CallError, CheckFailed, Cluster, InputError, VotesimWarning

pytestmark = pytest.mark.filterwarnings("error")
LANGUAGE = yaml.load(pathlib.Path(support.ROOT, "sim/scenario/language.yaml").read_text(), getattr(yaml, "CSafeLoader", yaml.SafeLoader))


@pytest.fixture(params=[False, pytest.param(True, marks=pytest.mark.needs("corosync"))], ids=["simulated", "real"])
def real(request):
    if request.param:
        support.need("corosync", "corosync")
    return request.param


@pytest.fixture
def cluster():
    with Cluster(nodes=["db1", "db2", "db3"]) as cluster:
        cluster.start()
        yield cluster


def steps(cluster):
    return yaml.safe_load(cluster.scenario)["steps"]


def test_a_minority_loses_quorum(real):
    with Cluster(nodes=["db1", "db2", "db3"], real=real) as cluster:
        cluster.start()
        app = cluster.trackstart(node=3, flags=CS_TRACK_CHANGES, context=7)
        before = app.callbacks
        cluster.partition([1, 2], ["db3"])
        assert [cluster.quorate(node) for node in (1, "db2", 3)] == [True, True, False]
        assert (cluster.members("db1"), cluster.members(3), cluster.info(1).total_votes) == ([1, 2], [3], 2)
        nodelist, quorum = app.callbacks[len(before):]
        assert (nodelist.kind, nodelist.members, nodelist.ring.nodeid) == ("nodelist", [3], 3)
        assert quorum == votesim.Callback("quorum", context=7, quorate=False, members=[3], nodes={1: 2, 2: 2, 3: 1})
        assert before[-1].quorate and 0 < quorum.time_ns <= cluster.now_ns
        cluster.crash(1)
        assert (cluster.is_up(1), cluster.quorate(1), cluster.members(1), cluster.quorate(2)) == (False, False, [], False)
    assert app.callbacks[-1] == quorum
    with pytest.raises(dataclasses.FrozenInstanceError):
        quorum.quorate = True


def test_a_failed_expectation_is_raised_once_and_its_scenario_reproduces_it(real, tmp_path):
    with Cluster(nodes=3, real=real, seed=5) as cluster:
        cluster.start()
        with pytest.raises(CheckFailed, match="expected +node 3 is quorate") as failure:
            cluster.partition([1, 2], [3], expect={"quorate": {3: True}})
        assert isinstance(failure.value, AssertionError) and "seed: 5" in failure.value.scenario
    command = shlex.split(cluster.save(tmp_path / "saved.yaml"))
    done = subprocess.run(command, capture_output=True, text=True)
    assert ("--real" in command, done.returncode) == (real, 1) and "node 3 is quorate" in done.stderr


def test_a_call_that_returns_an_error_raises_unless_it_is_expected(real):
    with Cluster(nodes=2, real=real) as cluster:
        cluster.start(together=True)
        app = cluster.initialize(1)
        with pytest.raises(CallError, match="trackstop on node 1 returned CS_ERR_NOT_EXIST") as error:
            app.trackstop()
        assert error.value.error == votesim.CS_ERR_NOT_EXIST
        assert app.trackstop(expect={"reply": votesim.CS_ERR_NOT_EXIST}) == votesim.CS_ERR_NOT_EXIST


def test_a_begun_step_lets_no_time_pass(real):
    with Cluster(nodes=3, real=real) as cluster:
        cluster.start()
        app, now_ns = cluster.trackstart(1), cluster.now_ns
        cluster.crash(3, begin=True)
        assert (cluster.now_ns, cluster.members(1), cluster.is_up(3), len(app.callbacks)) == (now_ns, [1, 2, 3], False, 2)
        cluster.crash(2, after=0.1)
        assert [callback.members for callback in app.callbacks[2:]] == [[1], [1]]


def test_every_verb_and_call_is_a_method():
    verbs = [verb for verb, key in LANGUAGE["mappings"]["step"]["keys"].items() if "group" in key]
    assert len(verbs) > 35
    assert [verb for verb in [*verbs, "join", "leave", "reboot", "sleep", "isolate", "expect"] if not callable(getattr(Cluster, verb, None))] == []
    assert [call for call in LANGUAGE["calls"] if not hasattr(votesim.Client, call)] == []


def test_methods_write_the_steps_of_the_language(cluster):
    cluster.stop(2, 3, wipe=True, name="both")
    cluster.join(node=[2, 3])
    cluster.restart("db1", down=2)
    cluster.partition([[1], {3, 2}])
    cluster.heal(expect={"quorate": {"all": True}})
    cluster.link(from_=1, to=2, latency=datetime.timedelta(milliseconds=1))
    cluster.reload(quorum={"expected_votes": 4})
    cluster.repeat(2, [{"pause": 1}, {"resume": 1}])
    cluster.sleep("1m")
    assert steps(cluster)[1:] == [
        {"stop": {"nodes": [2, 3], "wipe": True}, "name": "both"}, {"start": [2, 3]}, {"restart": {"nodes": "db1", "down": "2s"}},
        {"partition": [[1], [2, 3]]}, {"heal": "all", "expect": {"quorate": {"all": True}}}, {"link": {"from": 1, "to": 2, "latency": "0.001s"}},
        {"reload": {"quorum": {"expected_votes": 4}}}, {"repeat": {"times": 2, "steps": [{"pause": 1}, {"resume": 1}]}}, {"wait": "1m"}]
    assert cluster.now > 62


def test_library_calls(cluster):
    app = cluster.initialize("db1")
    assert app.context_set(2**64 - 1) == app.fd_get() == votesim.CS_OK and app.context_get() == 2**64 - 1
    app.trackstart()
    app.setvotes("db2", 2)
    cluster.setexpected(node=2, votes=5)
    assert (app.getinfo(of=2).node_votes, cluster.getinfo(1).highest_expected, cluster.getquorate(3)) == (2, 5, True)
    assert [callback.expected_votes for callback in app.callbacks if callback.kind == "expected_votes"][-1] == 5
    app.fault(votesim.CS_ERR_TRY_AGAIN, "getinfo")
    with pytest.raises(CallError, match="TRY_AGAIN"):
        app.getinfo()
    cluster.kill(3, expect={"callbacks_include": {app: [{"nodelist": {"members": [1, 2]}}]}})
    with pytest.raises(CallError, match="initialize on node 3 returned CS_ERR_LIBRARY"):
        cluster.trackstart(3)


def test_quorum_device_calls_keep_any_name():
    name = 'a: "b", [c] #\\ \n'
    with Cluster(nodes=2, quorum={"device": {"model": "net", "votes": 1}}) as cluster:
        cluster.start()
        cluster.qdevice_register(1, "null")
        cluster.qdevice_update(1, "null", name)
        cluster.qdevice_master_wins(1, name)
        cluster.qdevice_poll(1, name)
        assert cluster.info(1).qdevice_name == name and votesim.VOTEQUORUM_INFO_QDEVICE_MASTER_WINS in cluster.info(1).flags
        cluster.qdevice_unregister(1, name)


def test_manual_dispatch_and_a_blocked_call(cluster):
    app = cluster.trackstart(1, CS_TRACK_CURRENT, dispatch="manual")
    assert app.callbacks == []
    assert [callback.kind for callback in app.dispatch(votesim.CS_DISPATCH_ONE) + app.dispatch()] == ["nodelist", "quorum"]
    cluster.pause(1)
    assert app.getinfo() is None
    cluster.resume(1)
    assert (app.replies[-1].call, app.replies[-1].value.node_id) == ("getinfo", 1)


@pytest.mark.parametrize("options", [{}, {"dispatch": "manual"}])
def test_names_of_finalized_clients_are_reused(cluster, options):
    first, second = cluster.trackstart(1, **options), cluster.trackstart(1, **options)
    first.finalize()
    third = cluster.trackstart(1, context=3, **options)
    assert [client.name for client in (first, second, third)] == ["client", "client2", "client"]
    third.dispatch()
    assert {callback.context for callback in third.callbacks} == {3} and 3 not in {callback.context for callback in first.callbacks}
    with pytest.raises(CallError, match="BAD_HANDLE"):
        first.getinfo()
    third.finalize()
    assert cluster.initialize(1, **options).name == "client"


def test_clients_on_several_nodes_and_from_raw_steps(cluster):
    cluster.step("trackstart: {node: 1, client: app, context: 4}")
    clients = cluster.trackstart("all")
    cluster.isolate(3)
    assert {node: client.callbacks[-1].quorate for node, client in clients.items()} == {1: True, 2: True, 3: False}
    assert cluster.client("db1", "app").callbacks[-1].context == 4


def test_groups():
    with Cluster(nodes=3, groups={"fra": [1, 2], "ams": [3]}) as cluster:
        cluster.start("fra", "ams")
        cluster.partition("fra", "ams", expect={"quorate": {"fra": True, "ams": False}})
        assert list(cluster.trackstart("fra")) == [1, 2]


def test_a_handler_gets_each_callback_and_may_run_steps(cluster):
    seen = []
    cluster.trackstart(3, on_callback=lambda callback: seen.append((callback.kind, cluster.getinfo(1).total_votes)))
    cluster.crash(2)
    assert seen == [("nodelist", 3), ("quorum", 3), ("nodelist", 2), ("quorum", 2)]


@pytest.mark.parametrize("bad, message", [
    (lambda cluster: cluster.crash(4), "4"), (lambda cluster: cluster.crash(), "needs a node"), (lambda cluster: cluster.quorate("db9"), "no node 'db9'"),
    (lambda cluster: cluster.quorate(2**32 + 1), "no node"), (lambda cluster: cluster.stop(1, wpie=True), "wipe"),
    (lambda cluster: cluster.heal(exepct={}), "no keyword 'exepct'"), (lambda cluster: cluster.step("heal\0"), "NUL"),
    (lambda cluster: cluster.wait(object()), "type object"), (lambda cluster: cluster.trackstart(1, flags="CHANGS"), "CHANGES"),
    (lambda cluster: cluster.run(node=1, command="true"), "programs="), (lambda cluster: Cluster(nodse=3), "nodes")])
def test_bad_input_changes_nothing(cluster, bad, message):
    before = cluster.scenario
    with pytest.raises(InputError, match=message):
        bad(cluster)
    assert cluster.scenario == before
    cluster.crash(3, expect={"members": {1: [1, 2]}})


def test_final_checks_fail_at_close_and_do_not_hide_another_exception():
    with pytest.raises(CheckFailed, match="I2"), Cluster(nodes=3, findings=["I2"]) as cluster:
        cluster.start()
    with pytest.raises(InputError, match="closed"):
        cluster.quorate(1)
    with pytest.raises(KeyError), Cluster(nodes=3, findings=["I2"]) as cluster:
        cluster.start()
        raise KeyError
    assert "I2" in cluster.failures[0]


def test_steps_can_follow_the_final_checks(cluster):
    app = cluster.trackstart(1)
    cluster.check()
    cluster.crash(3)
    assert [callback.members for callback in app.callbacks] == [[1, 2, 3], [1, 2, 3], [1, 2], [1, 2]]


def split_two_nodes(expect=None, **keys):
    with Cluster(nodes=2, quorum={"two_node": 1}, **keys) as cluster:
        cluster.start()
        with pytest.raises(CallError):
            cluster.trackstop(1)
        cluster.partition([1], [2], expect=expect)


def test_an_accepted_hazard_is_a_warning(real):
    with pytest.warns(VotesimWarning, match="HAZARD H3") as caught:
        split_two_nodes(real=real, tags=["H3"])
    assert [warning.filename for warning in caught] == [__file__]


def test_only_an_unexpected_hazard_fails():
    with pytest.raises(CheckFailed, match="FAILED H3"):
        split_two_nodes()
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        split_two_nodes({"split_brain": True})


def test_constants_have_the_values_of_the_core():
    header = pathlib.Path(support.ROOT, "core/votequorum.h").read_text()
    errors = {name: int(value) for name, value in re.findall(r"\bVQ_(?:ERR_)(\w+) = (\d+)", header)}
    assert len(errors) > 15 and errors == {name: getattr(votesim, f"CS_ERR_{name}") for name in errors}


def test_a_saved_session_gives_the_same_callbacks(cluster, program, tmp_path):
    app = cluster.trackstart(1)
    cluster.wait("5s")
    cluster.begin("crash: 3")
    cluster.start(3, after="1s")
    cluster.save(tmp_path / "saved.yaml")
    events = map(json.loads, support.votesim(program, "run", "--trace", "-", str(tmp_path / "saved.yaml")).stdout.splitlines())
    assert [(event["t"], event["callback"]) for event in events if "callback" in event] == [(each.time_ns, each.kind) for each in app.callbacks]
