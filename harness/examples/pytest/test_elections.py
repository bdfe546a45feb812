"""Hypothesis injects faults while the daemon runs. `pytest --runxfail` shows the defect that it finds, after shrinking."""

import pytest
from hypothesis import settings, strategies
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule, run_state_machine_as_test

import votesim

NODES = [1, 2, 3]
SETTINGS = settings(stateful_step_count=10, deadline=None, derandomize=True, report_multiple_bugs=False)


class Elections(RuleBasedStateMachine):
    def __init__(self, elector):
        super().__init__()
        self.cluster = votesim.Cluster(nodes=NODES, programs={"elector": elector})
        self.cluster.start()
        self.cluster.wait_until(self.leaders)

    def leaders(self):
        return [node for node in NODES if self.cluster.output("elector", node)[-1].text == "leader"]

    @rule(node=strategies.sampled_from(NODES))
    def isolate(self, node):
        self.cluster.isolate(node)

    @rule()
    def heal(self):
        self.cluster.heal()

    @rule()
    def wait(self):
        self.cluster.wait("10s")

    @invariant()
    def at_most_one_node_leads(self):
        assert len(self.leaders()) <= 1

    def teardown(self):
        self.cluster.close()


def test_elections(elector):
    run_state_machine_as_test(lambda: Elections(elector), settings=settings(SETTINGS, max_examples=10))


@pytest.mark.xfail(raises=AssertionError, strict=True, reason="the planted defect: a former candidate becomes a second leader")
def test_elections_with_a_defect(defective_elector):
    run_state_machine_as_test(lambda: Elections(defective_elector), settings=settings(SETTINGS, max_examples=200))
