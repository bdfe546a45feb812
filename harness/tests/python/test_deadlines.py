"""advance() and wait_until() on each backend: exact times, a begun step that goes on, and the saved scenario."""

import contextlib
import random
import shlex
import subprocess
import time

import pytest

from harness import support
from harness.tests.sizes import small_and_large
from harness.votesim import CheckFailed, Cluster, InputError, VirtualTime

pytestmark = [pytest.mark.needs("namespaces"), pytest.mark.filterwarnings("error")]
SECOND_NS = 10**9
MONITOR = {"monitor": {"node": [2, 3], "boot": True, "run": "stdbuf -oL corosync-quorumtool -m"}}
BACKENDS = {"simulated": {}, "programs": {"programs": MONITOR}, "real": {"programs": MONITOR, "real": True}}
# Each says how many votes node 2 has.
POLLS = {"state": lambda cluster: cluster.info(2).total_votes, "library": lambda cluster: cluster.getinfo(2).total_votes,
         "command": lambda cluster: cluster.run(node=2, command="corosync-quorumtool -l", check=False, settle=False).stdout.count(" node")}
each_backend = pytest.mark.parametrize("backend", BACKENDS)
each_poll = pytest.mark.parametrize("backend, poll", [(backend, poll) for backend in BACKENDS for poll in POLLS if BACKENDS[backend] or poll != "command"])


@pytest.fixture
def create(tmp_path, backend):
    """Afterwards, the saved scenario must have the same hash and verdict."""
    @contextlib.contextmanager
    def checked(begin=False, **keys):
        with Cluster(**{"nodes": 3, "strict": True, **BACKENDS[backend], **keys}) as cluster:
            cluster.start(begin=begin)
            yield cluster
        done = subprocess.run(shlex.split(cluster.save(tmp_path / "saved.yaml")), capture_output=True, text=True)
        assert done.returncode == bool(cluster.failures) and (not cluster._live or cluster._live.hash in done.stdout), cluster.scenario + done.stderr

    support.need("corosync", "corosync")
    return checked


@each_poll
def test_a_slow_failover_misses_the_deadline(create, poll):
    with create(totem={"token": "10s"}) as cluster:
        cluster.crash(1, begin=True)
        start_ns, times = cluster.now_ns, []
        with pytest.raises(CheckFailed, match="still False after 5s"):
            cluster.wait_until(lambda: times.append(cluster.now_ns - start_ns) or POLLS[poll](cluster) == 2, within="5s", every=2)
        assert times == [seconds * SECOND_NS for seconds in (0, 2, 4, 5)] and cluster.now_ns - start_ns - times[-1] <= 1
        cluster.expect(members={2: [2, 3]})


@each_poll
def test_polls_see_a_temporary_fault_and_the_next_step_waits_for_its_end(create, poll):
    with create() as cluster:
        cluster.isolate(1, for_="30s", begin=True)
        start = cluster.now
        cluster.wait_until(lambda: POLLS[poll](cluster) == 2, every=4)
        assert cluster.now - start < 13
        cluster.expect(members={2: [1, 2, 3]})
        assert cluster.now - start > 30


@each_poll
@pytest.mark.parametrize("wrong, message", [({}, None), ({"within": "2s"}, "it took [6-9]"), ({"always": {"members": {2: [1, 2, 3]}}}, "always")],
                         ids=["true", "late", "always"])
def test_a_begun_step_keeps_its_expect(create, poll, wrong, message):
    with create() as cluster:
        app = cluster.trackstart(3)
        output = {"output": {"monitor@2": ["Total votes:      2"]}} if cluster._live else {}
        cluster.crash(1, begin=True, expect={"members": {2: [2, 3]}, "callbacks": {app: ["nodelist", "quorum"]}, "within": "10s", **output, **wrong})
        cluster.wait_until(lambda: POLLS[poll](cluster) == 2, every=5)
        cluster.advance(20)
        with pytest.raises(CheckFailed, match=message) if wrong else contextlib.nullcontext():
            cluster.check()


@each_poll
def test_frequent_polls_neither_stall_nor_end_the_first_step(create, poll):
    with create(begin=True, always={"quorate": {2: True}}) as cluster:
        cluster.wait_until(lambda: cluster.is_up(2) and POLLS[poll](cluster) == 3, every="200ms")


@each_backend
def test_a_handler_runs_at_its_time_and_after_counts_from_the_begun_step(create):
    with create() as cluster:
        lags = []
        cluster.trackstart(2, flags="CHANGES_ONLY", on_callback=lambda callback: lags.append(cluster.now_ns - callback.time_ns))
        cluster.crash(1, begin=True)
        start_ns = cluster.now_ns
        cluster.advance(20)
        assert cluster.now_ns - start_ns == 20 * SECOND_NS and len(lags) == 2 and max(lags) < 10
        with pytest.raises(InputError, match="already run until"):
            cluster.wait(0, after=19)
        cluster.wait(0, after=25)
        assert cluster.now - start_ns / SECOND_NS == pytest.approx(25, abs=0.5)


@pytest.mark.parametrize("backend", ["programs"])
def test_slow_conditions_and_long_times(create):
    with create() as cluster:
        with pytest.raises(CheckFailed, match="true only after 67s, not within 10s"):
            cluster.wait_until(lambda: cluster.run(node=1, command="sleep 67"), within="10s")
        with pytest.raises(CheckFailed, match="exit status 1"):
            cluster.wait_until(lambda: cluster.run(node=1, command="false"))
        cluster.run(node=1, command="sleep 5", begin=True, expect={"exit": 0})
        start_ns = cluster.now_ns
        cluster.advance(1)
        cluster.advance("50h")
        assert cluster.now_ns - start_ns == (1 + 50 * 3600) * SECOND_NS
        with VirtualTime(cluster), pytest.raises(InputError, match="use wait"):
            time.sleep(1)


def test_a_shrunk_session_keeps_the_input_and_the_moved_expect(program, tmp_path):
    with pytest.raises(CheckFailed, match="exit status 3"), Cluster(nodes=1, programs={}) as cluster:
        cluster.run(node=1, command="sh", input="sleep 5\nexit 3\n", begin=True, expect={"exit": 0})
        cluster.advance(1)
    cluster.save(tmp_path / "saved.yaml")
    (tmp_path / "small.yaml").write_text(support.votesim(program, "shrink", "--programs", "saved.yaml", cwd=tmp_path).stdout)
    done = support.votesim(program, "run", "--programs", "small.yaml", cwd=tmp_path)
    assert done.returncode == 1 and "exit status 3" in done.stderr, done.stderr


def test_a_check_between_a_fault_and_its_repair_claims_no_duration():
    with Cluster(nodes=3, strict=True) as cluster:
        cluster.start()
        cluster.crash(1)
        cluster.check()
        cluster.start(1, expect={"quorate": True})
        cluster.crash(1)
        cluster.wait("1s")
        with pytest.raises(CheckFailed, match="long-cut"):
            cluster.start(1, expect={"quorate": True})
            cluster.check()


@each_backend
@pytest.mark.parametrize("count", small_and_large(1, 20))
def test_random_polls_break_no_rule_and_are_saved(create, count):
    for seed in range(count):
        rng = random.Random(seed)
        with create(seed=seed, tags="undecided") as cluster:
            cluster.trackstart(3, on_callback=rng.choice([None, repr]))
            for _ in range(5):
                fault = rng.choice([{"isolate": 1, "for": "12s"}, {"restart": 1}, {"crash": 1}, {"start": 1}, {"freeze": 1, "for": "12s"}, {"wait": "3s"}])
                expect = rng.choice([{}, {"expect": {"quorate": {2: True}, "within": "1m"}}])
                cluster.step(fault | expect, begin=rng.random() < 0.8)
                for _ in range(rng.randrange(5)):
                    cluster.advance(rng.choice([0, 0.001, 0.3, 4, 6]))
                    cluster.wait_until(lambda: POLLS[rng.choice(list(POLLS)[:3 if cluster._live else 2])](cluster))
                if rng.random() < 0.2:
                    cluster.check()
