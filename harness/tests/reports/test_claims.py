"""Each sentence of the report on a corosync.conf and of its comparison, checked by scenarios on the same file."""

import re
from pathlib import Path

import pytest

from harness.conform.conf.claims import check, compare
from harness.conform.conf.cluster import Cluster, Config, random_config, random_pair

pytestmark = pytest.mark.needs("time")

TIE_BREAKER, LAST_MAN, WAIT = "auto_tie_breaker: 1", "last_man_standing: 1", "wait_for_all: 1"
# With each file, a claim that its report must have: a reworded sentence would otherwise go unchecked.
CONFIGS = {
    "most votes on one node": (Config((3, 1)), "one_node_decides"),
    "half of the votes on one node": (Config((2, 1, 1), software="pacemaker"), "even_split"),
    "two_node and a node without a vote": (Config((1, 0), ("two_node: 1",)), "waits_for_all"),
    "last_man_standing for three": (Config((1, 1, 1), (LAST_MAN,)), "last_two_nodes"),
    "last_man_standing for four": (Config((1,) * 4, (LAST_MAN,)), "hazard_without_witness"),
    "two nodes": (Config((1, 1), software="pacemaker"), "recommendation"),
    "two_node": (Config((1, 1), ("two_node: 1",)), "split_brain"),
    "two_node for Pacemaker": (Config((1, 1), ("two_node: 1",), software="pacemaker"), "recommendation"),
    "two_node without waiting": (Config((1, 1), ("two_node: 1", "wait_for_all: 0"), software="pacemaker"), "boots_quorate_in_a_split"),
    "last_man_standing for five": (Config((1,) * 5, (LAST_MAN,), links=2), "hazard_without_witness"),
    "a tie breaker for four": (Config((1,) * 4, (TIE_BREAKER, "auto_tie_breaker_node: 2")), "boot_needs_between"),
    "the lowest of four breaks ties": (Config((1,) * 4, (TIE_BREAKER,)), "Failure sequences that lose quorum"),
    "a list of tie breakers": (Config((1,) * 4, (TIE_BREAKER, "auto_tie_breaker_node: 4 1")), "Failure sequences that lose quorum"),
    "a tie breaker without a vote": (Config((0, 1, 1), (TIE_BREAKER,)), "Failure sequences that lose quorum"),
    "a tie breaker and a node without a vote": (Config((1, 0, 1), (TIE_BREAKER,)), "tie_breaker"),
    "expected_votes with the same quorum": (Config((1, 1, 1), ("expected_votes: 2",)), "required_votes"),
    "a device that does not start": (Config((2, 1), (), "ffsplit", 1), "single_failures"),
    "a device and wait_for_all": (Config((1, 1), (WAIT,), "ffsplit", 1, links=2), "qnetd_fails"),
    "a device for three": (Config((1, 1, 1), (), "ffsplit", 1), "useless_device"),
    "splits with equal votes and different results": (Config((1, 1, 1, 3, 1), (), "lms", 1), "Failure sequences that lose quorum with the quorum device"),
    "qnetd on a node": (Config((1, 1), (), "lms", qnetd_node=1), "switch_fails"),
    "last_man_standing and a node without a vote": (Config((1, 1, 0, 1), (LAST_MAN,)), "fatal_nodes"),
    "last_man_standing loses quorum late": (Config((1, 1, 0, 0, 1), (LAST_MAN, WAIT)), "fatal_nodes"),
    "a node whose votes the device cannot replace": (Config((1, 3), (), "lms", 1), "fatal_nodes"),
    "one of four with two votes": (Config((2, 1, 1, 1)), "fatal_nodes"),
    "one of three with most votes": (Config((1, 3, 1)), "single_failures"),
    "one of three with half of the votes": (Config((1, 2, 1)), "each_is_fatal"),
    "the highest of four wins a tie": (Config((1,) * 4, (TIE_BREAKER, "auto_tie_breaker_node: highest")), "winning_half"),
    "two_node for Proxmox VE": (Config((1, 1), ("two_node: 1",)), "recommendation"),
    "three nodes that wait": (Config((1, 1, 1), (WAIT,)), "waits_for_all"),
    "four nodes and a device that wait": (Config((1,) * 4, (WAIT,), "ffsplit", 1, software="pacemaker"), "waits_for_all"),
    "udpu": (Config((1,) * 4, totem=("transport: udpu",)), "outage_limit"),
    "slow pings": (Config((1, 1), interface=("knet_ping_interval: 2000", "knet_ping_timeout: 20000")), "default_pings_help"),
    "a token that outlasts the watchdog": (Config((1, 1, 1), totem=("token: 30000",)), "recommendation"),
    "a long token beside a device": (Config((1, 1), (), "ffsplit", 1, totem=("token: 20000",)), "recommendation"),
    "a device that waits for its server": (Config((1, 1), (WAIT,), "lms", software="pacemaker"), "Failover time"),
    "a node that the others do not wait for": (Config((1, 1, 1), (WAIT, "expected_votes: 2"), stray="127.0.{}.1"), "a node never joins"),
}


def is_large(config: Config, claim: str) -> bool:
    """Of the files of four nodes, the gate takes those without which a claim would go unchecked."""
    same = [other for other, its_claim in CONFIGS.values() if its_claim == claim]
    return len(config.votes) > 4 or len(config.votes) == 4 and config != min(same, key=lambda other: len(other.votes))


@pytest.mark.parametrize("name", [pytest.param(name, marks=[pytest.mark.full("more nodes")] * is_large(*CONFIGS[name])) for name in CONFIGS])
def test_the_claims_of_the_report_are_true(program: str, tmp_path: Path, name: str) -> None:
    config, expected = CONFIGS[name]
    results = check(program, tmp_path, config)
    assert [claim for claim, is_true in results if not is_true] == []
    assert {expected, "Failover time"} <= {claim.partition(":")[0] for claim, _ in results}


def test_a_link_that_comes_up_after_the_first_ring_changes_no_limit(program: str, tmp_path: Path) -> None:
    def limits(links: int) -> list[str]:
        config = Config((1,) * 9, links=links, totem=("token: 20000",), interface=("knet_ping_interval: 200", "knet_ping_timeout: 5000"))
        return re.findall(r"(?:outage of|pause of|a node crashes) up to ([\d.]+) s", Cluster(program, tmp_path, config).text())

    assert limits(2) == limits(1) == ["49.3", "49.3", "54"]


def test_last_man_standing_counts_nodes_without_a_vote(program: str, tmp_path: Path) -> None:
    cluster = Cluster(program, tmp_path, Config((1, 1, 0, 0, 1), (LAST_MAN,)))
    report = " ".join(cluster.explore("--depth", "1").split())
    assert cluster.survives([(1,)]) == [False]
    assert "loses quorum if one of nodes n1 n2 n5 fails" in report and "when last_man_standing_window ends" in report


@pytest.mark.parametrize("hazard, config", [("H13", Config((1, 3), ("expected_votes: 3", TIE_BREAKER, WAIT))),
                                            ("H1", Config((1, 1), (LAST_MAN, TIE_BREAKER, "auto_tie_breaker_node: 2")))])
def test_an_exhaustive_search_rules_out_a_hazard(program: str, tmp_path: Path, hazard: str, config: Config) -> None:
    cluster = Cluster(program, tmp_path, config)
    assert f"known hazard ({hazard})" in " ".join(cluster.text().split()) and hazard not in cluster.explore()


@pytest.mark.parametrize("depth, has_witness", [("1", False), ("3", True)])
def test_a_split_brain_is_stated_only_with_a_witness(program: str, tmp_path: Path, depth: str, has_witness: bool) -> None:
    report = Cluster(program, tmp_path, Config((1,) * 4, (LAST_MAN,))).explore("--depth", depth, "--report", "out")
    html = (tmp_path / "out" / "cluster.html").read_text()
    assert {"1. hazard H1" in report, "CAN RUN TWICE" in report, "NOT RULED OUT" not in report, "setting allows two" in html} == {has_witness}


@pytest.mark.parametrize("config, winner", [(Config((1,) * 10, (), "ffsplit", 1, net=("tie_breaker: highest",)), "n10"),
                                            (Config((1,) * 10, (TIE_BREAKER, "auto_tie_breaker_node: 4 1")), "n4")])
def test_sampled_splits_name_the_node_that_wins_a_tie(program: str, tmp_path: Path, config: Config, winner: str) -> None:
    assert f"5 | 5 partition of 5 with node {winner} " in Cluster(program, tmp_path, config).text()


def test_the_rows_of_a_comparison_are_true(program: str, tmp_path: Path) -> None:
    results = compare(program, tmp_path, Config((1, 1)), Config((1, 1), (), "ffsplit", 1, links=2, totem=("token: 5000",)))
    assert len(results) > 15 and [row for row, is_true in results if not is_true] == []


def test_an_isolated_node_that_stays_quorate_is_named(program: str, tmp_path: Path) -> None:
    (tmp_path / "b.conf").write_text(Config((1, 1), (), "ffsplit", 1).text())
    report = Cluster(program, tmp_path, Config((1, 1), ("two_node: 1",))).explore("--depth", "1", "--compare", "b.conf")
    assert re.search(r"all network links A: [^:]*THAT NODE CAN STAY QUORATE TOO B: the others after [\d. to]+ s [a-z]", " ".join(report.split()))


@pytest.mark.full("a quarter of a minute")
def test_comparisons_are_true_for_random_files(program: str, tmp_path: Path) -> None:
    results = [(pair, *result) for pair in map(random_pair, range(50)) for result in compare(program, tmp_path, *pair)]
    assert len(results) > 300 and [(pair, row) for pair, row, is_true in results if not is_true] == []


@pytest.mark.full("a minute")
def test_the_claims_are_true_for_random_files(program: str, tmp_path: Path) -> None:
    results = [(config, *result) for config in map(random_config, range(100)) for result in check(program, tmp_path, config)]
    assert len(results) > 1000 and [(config, claim) for config, claim, is_true in results if not is_true] == []
