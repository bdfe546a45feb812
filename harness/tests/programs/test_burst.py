"""The burst of `at_once` waits until the service has opened."""

import json

import pytest

from .test_probe_cluster import run, violated_rules
from .test_requests import IDLE

pytestmark = pytest.mark.needs("virtual nodes")

# It fails until so many seconds have passed since the first request.
OPENS = "test -e /run/first || date +%s >/run/first; test $(date +%s) -ge $(($(cat /run/first) + {}))"


def sizes_of_rounds(program, directory, command):
    requests = {"program": "app", "command": command, "at_once": 4, "within": "10s"}
    run(program, directory, IDLE, {"requests": requests}, [{"pause": 3}], "run", "--trace", "t", "--trace-all")
    events = [json.loads(line) for line in (directory / "t").read_text().splitlines()]
    starts = [each["t"] for each in events if each.get("command") == "request" and "status" not in each and each["node"] == 1]
    return [starts.count(each) for each in sorted(set(starts))]


@pytest.mark.parametrize("seconds, rounds", [(0, 1), (2, 3), (999, 5)])
def test_single_rounds_precede_the_burst_until_one_is_acknowledged_or_the_grace_period_ends(program, tmp_path, seconds, rounds):
    sizes = sizes_of_rounds(program, tmp_path, OPENS.format(seconds))
    assert sizes[:rounds + 1] == [1] * rounds + [4] and sizes.count(4) == 1


@pytest.mark.parametrize("slot, rules", [("/run/slot", ["lost-write"]), ("/run/$VOTESIM_REQUEST", [])])
def test_a_service_that_opens_late_meets_the_burst(program, tmp_path, slot, rules):
    common = {"program": "app", "within": "5s"}
    command = f"{OPENS.format(2)} && echo $VOTESIM_REQUEST >{slot} && sleep 0.01 && cat {slot} >>/run/words"
    keys = {"cluster": {"nodes": 1}, "requests": common | {"command": command, "at_once": 4},
            "agree": common | {"command": "sort -u /run/words", "has_requests": True}}
    done = run(program, tmp_path, IDLE, keys, [{"wait": "30s"}])
    assert (done.returncode, violated_rules(done)) == (len(rules), rules), done.stdout + done.stderr
