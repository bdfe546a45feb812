"""CIBs with a known outcome give that outcome. They are not in the repository: VOTESIM_CIBS names their directory."""

import os
import shutil

import pytest
import yaml

from harness.conform import cibs
from harness.support import missing

DIRECTORY = os.environ.get("VOTESIM_CIBS", "")

EXPECTED = """# pair: where everything was
step 0 start: all
    nowhere: db ip
step 1 wait: 60s | alfa,bravo: quorate, all online
    alfa*,bravo: db
    alfa: ip
step 2 partition: [[1], [2]]
    alfa*,bravo: db
step 3 wait: 120s
    alfa*,bravo*: db
    alfa,bravo: ip
nodes went down: alfa at 277; bravo at 463
twice: db is promoted on alfa and bravo from 69 for 122 s
twice: ip runs on alfa and bravo from 70 for 119 s
away: db from 23 for 3 s
"""


def _on(*nodes, promoted=()):
    return [(frozenset(nodes), frozenset(promoted))]


def test_expectations_are_read():
    outcome = cibs.expected(EXPECTED)
    both = frozenset({"alfa", "bravo"})
    assert outcome.after == {1: {"db": _on("alfa", "bravo", promoted=["alfa"]), "ip": _on("alfa")},
                             3: {"db": _on("alfa", "bravo", promoted=["alfa", "bravo"]), "ip": _on("alfa", "bravo")}}
    assert outcome.twice == {("db", both), ("ip", both)}
    assert outcome.down == ["alfa", "bravo"]


def test_what_a_race_decides_is_not_expected():
    outcome = cibs.expected(EXPECTED + "a second run: OTHER [2, 3]  down ['alfa', 'bravo'] / ['bravo', 'bravo']\n")
    assert set(outcome.after) == {1}
    assert cibs.differences(outcome, outcome._replace(down=["bravo", "bravo"])) == []
    assert cibs.differences(outcome, outcome._replace(down=["alfa", "alfa"])) == ["expected alfa,bravo to go down, got alfa,alfa"]


def test_each_difference_is_reported():
    wanted = cibs.expected(EXPECTED)
    got = cibs.Outcome({**wanted.after, 1: {**wanted.after[1], "ip": _on("bravo")}}, frozenset(), ["alfa"])
    assert cibs.differences(wanted, wanted) == []
    assert cibs.differences(wanted, got) == [
        "step 1: expected ip on alfa, got bravo", "expected db twice, on alfa,bravo, got it once",
        "expected ip twice, on alfa,bravo, got it once", "expected alfa,bravo to go down, got alfa"]


def test_a_device_polls_only_after_the_ring_has_formed(tmp_path):
    poll = {"qdevice_poll": {"node": 1, "client": "a", "name": "Q"}}
    (tmp_path / "x.xml").write_text('<node id="1" uname="alfa"/><node id="2" uname="bravo"/>')
    (tmp_path / "x.yaml").write_text(yaml.safe_dump({"cluster": {}, "steps": [{"start": 1}, {"start": 2}, poll, {"crash": 2}, poll, {"heal": "all"}, poll]}))
    (tmp_path / "out").mkdir()
    cibs.write_scenario(str(tmp_path), "x", str(tmp_path / "out"))
    steps = yaml.safe_load((tmp_path / "out" / "x.yaml").read_text())["steps"]
    assert [next(iter(step)) for step in steps] == ["start", "start", "wait", "qdevice_poll", "crash", "wait", "qdevice_poll", "heal", "wait", "qdevice_poll"]


@pytest.mark.needs("Pacemaker")
@pytest.mark.skipif(not DIRECTORY, reason="VOTESIM_CIBS names no folder")
@pytest.mark.parametrize("name", cibs.names_in(DIRECTORY) if DIRECTORY else [])
def test_a_known_cib_comes_out_the_same(program, name):
    if not shutil.which("pacemakerd", path="/usr/sbin"):
        missing("Pacemaker", "pacemaker")
    assert cibs.compare(DIRECTORY, name) == []
