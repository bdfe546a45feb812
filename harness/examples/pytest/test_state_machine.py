"""Hypothesis generates fault sequences, and shrinks one that fails."""

from hypothesis import settings, strategies
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule

import votesim
from store import Store

NODES = [1, 2, 3, 4, 5]
nodes = strategies.sampled_from(NODES)


class ReplicatedStore(RuleBasedStateMachine):
    def __init__(self):
        super().__init__()
        self.cluster = votesim.Cluster(nodes=NODES)
        self.stores = {}
        for node in NODES:
            self.boot(node)

    def boot(self, node):
        self.cluster.start(node)
        self.stores[node] = Store()
        self.cluster.trackstart(node, client="store", on_callback=self.stores[node].on_callback)

    @rule(node=nodes)
    def crash_or_boot(self, node):
        if self.stores.pop(node, None):
            self.cluster.crash(node)
        else:
            self.boot(node)

    @rule(minority=strategies.sets(nodes, min_size=1, max_size=2))
    def partition(self, minority):
        self.cluster.partition(minority, set(NODES) - minority)

    @rule()
    def heal(self):
        self.cluster.heal()

    @invariant()
    def exactly_the_majority_is_writable(self):
        for node, store in self.stores.items():
            assert store.writable == (len(self.cluster.members(node)) > len(NODES) / 2)

    def teardown(self):
        self.cluster.close()


TestReplicatedStore = ReplicatedStore.TestCase
TestReplicatedStore.settings = settings(max_examples=20, stateful_step_count=15, deadline=None, derandomize=True)
