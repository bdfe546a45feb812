"""How a trace of resources is evaluated, and how stub agents learn the state of their data. No daemon runs here."""

from harness.conform.live.pacemakers import NodeSetup
from harness.conform.live.services_read import Case
from harness.conform.live.services_report import Result, evaluate, render_report, render_steps, titles
from harness.conform.live.stub_agents import IDLE, PRIMARY, SECONDARY, ReplicatedData

NAMES = {1: "alfa", 2: "bravo"}
STEPS = [{"verb": "start", "settle": True, "nodes": [1, 2]}, {"verb": "partition", "settle": True, "groups": [[1], [2]]},
         {"verb": "wait", "settle": False, "duration_ns": 8 * 10**9}, {"verb": "heal", "settle": False}]
END = {"event": "step_end"}


def trace(*steps):
    """Builds a trace from each step's events, which are (seconds, node, state of db) or complete events."""
    events, now_s = [], 0
    for number, step in enumerate(steps):
        for event in step:
            if isinstance(event, tuple):
                now_s = event[0]
                event = {"node": event[1], "resource": "db", "state": event[2], "copies": 1}
            events.append({"t": now_s * 10**9, "step": number, **event})
        events.append({"t": now_s * 10**9, "step": number, **END})
    return events


SPLIT = trace([(1, 1, "starts"), (2, 1, "runs")], [], [(5, 2, "starts"), (6, 2, "runs")],
              [(9, 1, "stopped"), (9, 2, "stopped"), (9, 2, "starts"), (12, 2, "runs")])


def test_a_resource_runs_twice_until_one_instance_stops():
    before, split, whole = evaluate(STEPS, NAMES, SPLIT).rows
    assert [sorted(nodes) for row in (before, split, whole) for nodes, _ in row.places.values()] == [["alfa"], ["alfa", "bravo"], ["bravo"]]
    assert [row.twice for row in (before, split, whole)] == [frozenset(), {"db"}, {"db"}]


def test_a_service_is_down_until_it_runs():
    assert evaluate(STEPS, NAMES, SPLIT).downtime_s == [0, 0, 3]


def test_a_power_loss_stops_resources():
    fenced = trace([(1, 1, "starts"), (2, 1, "runs")], [], [{"node": 1, "fenced": "reboot"}, {"node": 1, "event": "power_lost"}], [])
    row = evaluate(STEPS, NAMES, fenced).rows[1]
    assert (row.places, row.fenced) == ({}, ("alfa",))


def test_a_difference_is_reported():
    real, once = evaluate(STEPS, NAMES, SPLIT), evaluate(STEPS, NAMES, trace([(1, 1, "starts"), (2, 1, "runs")], [], [], []))
    case = Case("split", {"steps": STEPS}, NodeSetup(NAMES, "", ""))
    assert Result(case, [real], [once], []).differing_rows() == [1, 2]
    assert Result(case, [real], [once, real], []).differing_rows() == Result(case, [real, once], [once], []).differing_rows() == []
    text = render_report([Result(case, [real], [once], [])], "corosync 3", "page-steps.tsv")
    steps = render_steps([Result(case, [real], [once], [])])
    assert "split\tthe network splits: alfa / bravo (8 s)\tdb on alfa\tdifferent: db on alfa, bravo; multiple-active: db\t" in steps
    assert "**1 of 3 steps had the same outcome**.\n" in text and "split\tstart all nodes\tdb on alfa\tthe same\t" in steps
    assert "](page-steps.tsv)" in text
    assert "**3 of 3 steps had the same outcome** (2 of them in only one of two real runs)." \
        in render_report([Result(case, [real, once], [once], [])], "corosync 3")
    assert "the same as the second" in render_steps([Result(case, [real], [once, real], [])])


def test_a_command_stays_in_its_cell():
    case = Case("look", {"steps": [{"verb": "run", "settle": True, "program": 0}], "programs": [{"run": ["/bin/sh", "-c", "crm_mon -1 |\n\tgrep db"]}]},
                NodeSetup(NAMES, "", ""))
    assert titles(case) == ["`crm_mon -1 | grep db`"]


def test_a_node_that_missed_writes_has_older_data():
    data = ReplicatedData([1, 2, 3])
    for node in (1, 2, 3):
        data.set_role("db", node, SECONDARY)
    data.set_role("db", 1, PRIMARY)
    assert not data.is_older("db", 2)
    data.set_partitions([[1, 2]])
    data.node_down(1)
    data.set_partitions([])
    assert (data.is_older("db", 2), data.is_older("db", 3)) == (False, True)
    data.set_role("db", 2, PRIMARY)
    assert not data.is_older("db", 3)
    data.set_role("db", 2, IDLE)
    assert (data.is_older("db", 1), data.is_older("web", 1)) == (True, False)
