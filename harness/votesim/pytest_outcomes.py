"""Repeats a test in the other outcomes of its races, and in the other order of its boot (sim/stage/races/other_outcomes.h).

The whole test runs again, because its assertions, and the steps that it derives from what it sees, are not in its scenario.
"""

from __future__ import annotations

import contextlib
import weakref
from typing import Callable

import pytest

from .cluster import Cluster, defaults
from .exceptions import VotesimError, is_ours
from .live_session import LiveSession, Outcome
from .yaml_text import flow

__tracebackhide__ = is_ours
EXPLANATION = "This is run {number} of the test, which has passed in the earlier ones: {description}\nchoices: {choices}"
NOT_REPEATED = """\
FAILED [undecided] {description}
The test cannot run again in that outcome, because it also uses a cluster of a wider scope, `keep` or `share`."""


class OtherOutcomes:
    """Belongs to one test."""

    def __init__(self, item: pytest.Item) -> None:
        self.own_clusters: weakref.WeakSet[Cluster] = weakref.WeakSet()  # the test or one of its function-scoped fixtures has created them
        self.explanation = ""  # for a failure of a later run
        self._item = item
        self._sessions: dict[LiveSession, None] = {}  # of the current run, in order
        self._can_repeat = isinstance(item, pytest.Function)

    def note_use(self, cluster: Cluster) -> None:
        self._can_repeat = self.can_repeat(cluster)
        if cluster._live:
            self._sessions[cluster._live] = None

    def can_repeat(self, cluster: Cluster) -> bool:
        return self._can_repeat and cluster in self.own_clusters and not cluster._writes_to_host

    def repeat(self, finish: Callable[[pytest.Item], None]) -> None:
        """Runs the test with new fixtures in each outcome that its clusters have left unchecked, and calls `finish` after each run."""
        if self._can_repeat and not all(session.test_run for session in self._sessions):
            self._tear_down()  # The cluster of a fixture gets its final checks there.
        outcomes = {flow(outcome.choices): outcome for session in self._sessions for outcome in session.other_outcomes()}
        for number, outcome in enumerate(outcomes.values(), 2):
            if self._can_repeat:
                choices = flow({kind: answers for kind, answers in outcome.choices.items() if answers})
                self.explanation = EXPLANATION.format(number=number, description=outcome.description, choices=choices)
                self._run_in(outcome, finish)
            elif "boot" not in outcome.choices and not outcome.accepts_expectations:
                pytest.fail(NOT_REPEATED.format(description=outcome.description.partition(" This occurs")[0]), pytrace=False)

    def _tear_down(self) -> None:
        """pytest has no public way to repeat a test. Its parent as the next item keeps all wider fixtures."""
        self._item.session._setupstate.teardown_exact(self._item.parent)  # type: ignore[arg-type]

    def _run_in(self, outcome: Outcome, finish: Callable[[pytest.Item], None]) -> None:
        item = self._item
        assert isinstance(item, pytest.Function)
        self._tear_down()
        item._initrequest()
        self._sessions.clear()
        defaults.outcome = outcome.choices
        try:
            item.session._setupstate.setup(item)
            item.runtest()
            finish(item)
        except (AssertionError, pytest.fail.Exception):
            if not outcome.accepts_expectations or self._shows_violation():
                raise
            for cluster in list(self.own_clusters):
                cluster.close(check=False)
        finally:
            defaults.outcome = None

    def _shows_violation(self) -> bool:
        """A failed assertion has ended the test before its final checks."""
        for cluster in list(self.own_clusters):
            if not cluster.closed:
                with contextlib.suppress(VotesimError):
                    cluster._check_after_failure()
        return any(session.has_violation for session in self._sessions)
