"""A condition or a search that would be true whatever the program does is an error. Deadlines are exact, and `ignore` polls on."""

import asyncio
import io
import pathlib
import time

import pytest

from harness.votesim import CallError, CheckFailed, Cluster, InputError, Line

from .test_programs import project, started  # noqa: F401

pytestmark = pytest.mark.filterwarnings("error")
needs_nodes = pytest.mark.needs("namespaces")


@needs_nodes
def test_in_searches_the_texts_of_lines():
    with started(programs={"app": {"node": 1, "boot": True, "run": "echo is MASTER; echo is BACKUP; sleep 99"}}) as cluster:
        lines = cluster.output("app")
    assert "MASTER" in lines and "is BACKUP" in lines[1:] and Line(1, "is MASTER") in lines and lines.count("is") == 2
    assert "FENCED" not in lines and "MASTER" not in lines[1:] and Line(1, "MASTER") not in lines
    assert lines == [Line(1, "is MASTER"), Line(1, "is BACKUP")] and len({*lines, *lines}) == 2
    for blind in (lambda: b"MASTER" not in lines, lambda: "is MASTER" not in list(lines), lambda: lines[0] != "is MASTER"):
        with pytest.raises(InputError):
            blind()


@pytest.mark.parametrize("condition", [lambda: (line for line in []), lambda: filter(None, []), lambda: iter([]), lambda: asyncio.sleep(0),
                                       lambda: [].copy])
def test_a_value_that_is_always_true_is_an_error(condition):
    with Cluster(nodes=1) as cluster, pytest.raises(InputError, match="which is always true"):
        cluster.wait_until(condition, ignore=Exception)


def test_other_true_values_are_returned():
    with Cluster(nodes=1) as cluster:
        for value in ([0], {1: 2}.keys(), range(1), io.BytesIO(), "text"):
            assert cluster.wait_until(lambda: value) is value


@needs_nodes
def test_a_failed_command_is_no_true_condition():
    with started(programs={}) as cluster:
        assert cluster.wait_until(lambda: cluster.run(node=1, command="true", check=False)).returncode == 0
        with pytest.raises(InputError, match="exit status 1, which is always true"):
            cluster.wait_until(lambda: cluster.run(node=1, command="false", check=False))


@needs_nodes
@pytest.mark.parametrize("takes, within, every, passes", [(1, "100ms", "1s", False), (0.11, "100ms", "1s", False), (10.1, "10s", "1m", False),
                                                          (0.1, "100ms", "1s", True), (9.9, "10s", "1m", True)])
def test_a_slow_poll_does_not_move_the_deadline(takes, within, every, passes):
    with started(programs={}) as cluster:
        try:
            assert cluster.wait_until(lambda: cluster.call(1, time.sleep, takes) is None, within, every) and passes
        except CheckFailed as failure:
            assert not passes and f"not within {within}" in str(failure)


@needs_nodes
def test_ignore_polls_on_and_reports_the_last_error():
    read = pathlib.Path("/run/status").read_text
    with started(programs={"app": {"node": 1, "boot": True, "run": "sleep 5; echo up > /run/status; sleep 99"}}) as cluster:
        with pytest.raises(FileNotFoundError):
            cluster.wait_until(lambda: cluster.call(1, read), ignore=KeyError)
        with pytest.raises(CheckFailed, match="still raises an exception after 2s; its last error was FileNotFoundError: .*/run/status") as failure:
            cluster.wait_until(lambda: cluster.call(1, read), within="2s", ignore=OSError)
        assert isinstance(failure.value.__cause__, FileNotFoundError)
        assert cluster.wait_until(lambda: cluster.call(1, read), ignore=(KeyError, OSError)) == "up\n"


def test_ignore_hides_no_failed_check():
    with Cluster(nodes=1) as cluster:
        cluster.start(1, after="3s", begin=True)
        assert cluster.wait_until(lambda: cluster.info(1), ignore=CallError).total_votes == 1
        with pytest.raises(CheckFailed, match="FAILED"):
            cluster.wait_until(lambda: cluster.expect(quorate=False), ignore=AssertionError)
        for wrong in (CheckFailed, "OSError", [OSError], OSError(), KeyboardInterrupt):
            with pytest.raises(InputError, match="ignore: "):
                cluster.wait_until(lambda: True, ignore=wrong)


@needs_nodes
def test_a_line_that_an_exclusion_has_missed_fails_unless_the_test_awaits_it():
    def isolate(then):
        with Cluster(nodes=3, strict=True, programs={"app": {"node": 3, "boot": True, "run": "sleep 20; echo MASTER; sleep 999"}}) as cluster:
            cluster.start()
            cluster.isolate(3, expect={"output_exclude": {"app": ["MASTER"]}})
            then(cluster)

    isolate(lambda cluster: cluster.wait_until(lambda: "MASTER" in cluster.output("app")))
    isolate(lambda cluster: cluster.wait(60) or cluster.expect(output={"app": ["MASTER"]}))
    with pytest.raises(CheckFailed, match="has missed a line"):
        isolate(lambda cluster: cluster.wait(60))
