"""Repeats a test in the other order of its boot programs and their nodes' joins (sim/stage/races/boot_race.h).

The whole test runs again, because its assertions, and the steps that it derives from what it sees, are not in its scenario.
"""

from __future__ import annotations

import weakref

import pytest

from .cluster import Cluster, defaults
from .exceptions import is_ours
from .live_session import LiveSession

__tracebackhide__ = is_ours
EXPLANATION = """\
This is the second run of the test. On real nodes, a boot program races with its node's join (boot-order).
The test has passed in one order, and fails if the programs start {when} the join.
{hint}Expect only what both orders share, or give the cluster tags=["undecided"]."""
LATE_HINT = "A client that starts late gets no callback for the join, unless it tracks with CS_TRACK_CHANGES or asks for the state.\n"


class BootRace:
    """Belongs to one test."""

    def __init__(self) -> None:
        self.own_clusters: weakref.WeakSet[Cluster] = weakref.WeakSet()  # the test or one of its function-scoped fixtures has created them
        self.explanation = ""  # for a failure of the second run
        self._sessions: set[LiveSession] = set()
        self._can_repeat = True

    def note_use(self, cluster: Cluster) -> None:
        self._can_repeat &= cluster in self.own_clusters and not cluster._writes_to_host
        if cluster._live:
            self._sessions.add(cluster._live)

    def repeat(self, item: pytest.Item) -> bool:
        """Runs the test again with new fixtures, if it has left an order unchecked. The late order finds more, so it has priority."""
        if not self._can_repeat or not isinstance(item, pytest.Function):
            return False
        choice = max((choice for session in self._sessions if (choice := session.other_boot_choice()) is not None), default=None)
        if choice is None:
            return False
        # pytest has no public way to repeat a test. Its parent as the next item keeps all wider fixtures.
        item.session._setupstate.teardown_exact(item.parent)  # type: ignore[arg-type]
        item._initrequest()
        self.explanation = EXPLANATION.format(when="after" if choice else "before", hint=LATE_HINT * choice)
        defaults.boot_choice = choice
        try:
            item.session._setupstate.setup(item)
            item.runtest()
        finally:
            defaults.boot_choice = None
        return True
