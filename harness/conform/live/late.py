"""Was the machine on time? What daemons say when it was not is no finding.

A test that judges what real daemons said is given to `judged`. It fails at once where the machine was on time. Where
it was measured to be late the test is done anew, from a fresh cluster, and skipped with the measure when it was late each time:
so doing it again hides no difference. In `make test-all` that skip is a failure.
"""

import threading
import time
from collections.abc import Callable

import pytest

LATE_S = 0.03     # of a token's 600 ms, in which it goes round many times
TIMES = 3
NAP_S = 0.005


class Watch:
    """How late a thread that sleeps is woken at worst, while in the `with`."""

    def __init__(self):
        self.late_s = 0.0
        self._over = threading.Event()
        self._thread = threading.Thread(target=self._nap, daemon=True)

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *_):
        self._over.set()
        self._thread.join()

    def _nap(self):
        while not self._over.is_set():
            begin = time.monotonic()
            time.sleep(NAP_S)
            self.late_s = max(self.late_s, time.monotonic() - begin - NAP_S)


def judged(attempt: Callable[[], tuple[float, str]]) -> None:
    """Fail with what `attempt` says is wrong. It makes a cluster of its own and returns (by how many seconds daemons or players were
    late, what is wrong: nothing when empty); while the machine was late, by that or by a `Watch`, it is done anew."""
    measured = []
    for _ in range(TIMES):
        with Watch() as watch:
            late_s, wrong = attempt()
        late_s = max(late_s, watch.late_s)
        if not wrong:
            return
        assert late_s > LATE_S, f"{wrong}\nthe host was delayed by at most {late_s * 1000:.0f} ms"
        measured.append(late_s)
        print(f"the host was delayed by {late_s * 1000:.0f} ms; retrying after this failure: {wrong}")
    pytest.skip("the host was delayed in every attempt, by up to " + ", ".join(f"{late_s * 1000:.0f} ms" for late_s in measured))
