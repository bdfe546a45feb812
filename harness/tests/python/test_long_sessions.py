"""Sessions that forget their old steps, and those that are too long to be saved."""

import time
import tracemalloc

import pytest

from harness import votesim
from harness.support import votesim as run_votesim
from harness.votesim import CallError, CheckFailed, Cluster, InputError, VotesimError


def make_too_long(cluster):
    cluster.step("repeat: {times: 100000, steps: [wait: 0s]}")


def poll(client, times):
    for _ in range(times):
        assert client.getinfo().quorate
        time.sleep(0.1)


def test_a_long_session_keeps_all_replies_and_is_saved_whole(program, tmp_path):
    with Cluster(nodes=3, strict=True) as cluster, votesim.VirtualTime(cluster):
        cluster.start()
        app = cluster.trackstart(1)
        poll(app, 1500)
        cluster.reload(nodes=4)  # a replay of steps that it had forgotten
        cluster.start(4)
        poll(app, 1500)
        assert len(app.replies) == 3002 and app.callbacks[-1].members == [1, 2, 3, 4]
        cluster.save(tmp_path / "session.yaml")
    done = run_votesim(program, "run", "--strict", "--trace", "-", str(tmp_path / "session.yaml"))
    last = app.replies[-1]
    assert done.returncode == 0 and f'{{"t":{last.time_ns},"step":{last.step},"node":1,"client":"client","reply":"getinfo"' in done.stdout


def test_one_that_is_too_long_to_be_saved_needs_no_more_memory():
    with Cluster(nodes=3, strict=True) as cluster, votesim.VirtualTime(cluster):
        cluster.start()
        app = cluster.initialize(1)
        make_too_long(cluster)
        tracemalloc.start()
        try:
            poll(app, 2000)
            before = tracemalloc.get_traced_memory()[0]
            poll(app, 2000)
            assert tracemalloc.get_traced_memory()[0] < before + 50000
        finally:
            tracemalloc.stop()
        assert 1000 <= len(app.replies) <= 2000


def test_it_can_be_checked_and_continued_but_not_saved(tmp_path):
    with Cluster(nodes=3, strict=True) as cluster:
        cluster.start()
        app = cluster.trackstart(3)
        make_too_long(cluster)
        for _ in range(1100):
            app.trackstop()
            app.trackstart("CURRENT")
            app.trackstart()
        cluster.check()
        cluster.isolate(3)
        assert not app.callbacks[-1].quorate and len(app.callbacks) > 4400
        with pytest.raises(VotesimError, match="latest 1000 callbacks"):
            app.callbacks[0]
        with pytest.raises(InputError, match="exceeds the limits of a scenario file"):
            cluster.save(tmp_path / "session.yaml")
        with pytest.raises(CheckFailed, match=r"step 3304 \(expect\)"):
            cluster.expect(quorate={3: True})


def test_errors_that_were_raised_do_not_hide_a_warning():
    cluster = Cluster(nodes=3, strict=True)
    cluster.start()
    for _ in range(1100):
        with pytest.raises(CallError):
            cluster.trackstop(1)
    cluster.step("trackstop: {node: 2}")
    with pytest.raises(CheckFailed, match="node 2") as failure:
        cluster.close()
    assert str(failure.value).count("FAILED") == 1


def test_saving_it_by_the_environment_is_an_error(tmp_path, monkeypatch):
    monkeypatch.setenv("VOTESIM_SAVE", str(tmp_path))
    cluster = Cluster(nodes=3)
    cluster.start()
    make_too_long(cluster)
    with pytest.raises(InputError, match="VOTESIM_SAVE.*cannot be saved"):
        cluster.close()


@pytest.mark.parametrize("is_too_long, reason", [(False, "In another outcome"), (True, "too long to try the other outcomes")])
def test_an_early_race_still_fails_a_strict_session(is_too_long, reason):
    cluster = Cluster(nodes=3, strict=True)
    cluster.start()
    cluster.step("link: {between: [1, 2], up: false}")
    cluster.heal()
    if is_too_long:
        make_too_long(cluster)
    for _ in range(2100):
        cluster.getinfo(3)
    with pytest.raises(CheckFailed, match="undecided") as failure:
        cluster.close()
    assert reason in " ".join(str(failure.value).split())
