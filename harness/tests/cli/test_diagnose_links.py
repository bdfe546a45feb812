"""Which node `votesim diagnose` blames when one link number fails several times."""

from pathlib import Path

import pytest

from harness.tests.cli.log_lines import down, log, report, up


def fails(second, *peers, seconds=3):
    return [*(down(second, peer, 1) for peer in peers), *(up(second + seconds, peer, 1) for peer in peers)]


CASES = {
    "two peers at different times": (log("db1", *fails(1, 2), *fails(100, 3, seconds=30)),
                                     ["between db1 and node 2 went down for 3 s", "between db1 and node 3 went down for 30 s"], ["of db1 flaps"]),
    "one peer fails, another flaps": (log("db1", *fails(1, 2), *fails(100, 3), *fails(200, 3)),
                                      ["node 2 went down for 3 s", "node 3 flaps: it went down 2 times"], ["3 times"]),
    "a peer flaps while another is down": (log("db1", down(1, 2, 1), *fails(100, 3), *fails(200, 3), up(301, 2, 1)),
                                           ["node 2 went down for 5 min", "node 3 flaps: it went down 2 times, for up to 3 s"], ["came up again"]),
    "all its peers, twice": (log("db1", *fails(1, 2, 3), *fails(100, 3, 2)), ["link 1 of db1 flaps: it went down 2 times"], ["Incident 2"]),
    "all its peers, then one": (log("db1", *fails(1, 2, 3), *fails(100, 3)), ["link 1 of db1 went down", "between db1 and node 3 went down"], ["flaps"]),
    "three peers at different times": (log("db1", *fails(1, 2), *fails(100, 3), *fails(200, 4), *fails(300, 2)),
                                       ["link 1 went down 4 times, between db1 and different nodes (the cause is likely)"], ["link 1 of", "Incident 2"]),
    "two nodes, in the logs of two others": ("".join(log(host, *fails(1, 3), *fails(100, 4)) for host in ("db1", "db2")),
                                             ["link 1 of node 3 went down for 3 s", "link 1 of node 4 went down for 3 s"], ["several nodes"]),
}


@pytest.mark.parametrize("name", CASES)
def test_a_link_is_blamed_where_it_failed(program: str, tmp_path: Path, name: str) -> None:
    text, present, absent = CASES[name]
    printed = report(program, tmp_path, text)
    assert [phrase for phrase in present + absent if phrase in printed] == present, printed
