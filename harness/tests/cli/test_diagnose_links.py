"""Which node `votesim diagnose` blames, given the links that went down."""

from pathlib import Path

import pytest

from harness.tests.cli.log_lines import NO_LINK, PAUSE, START, TOKEN, down, log, report, ring, up


def fails(second, *peers, seconds=3):
    return [*(down(second, peer, 1) for peer in peers), *(up(second + seconds, peer, 1) for peer in peers)]


def best(second, link):
    return second, f"[KNET  ] host: host: 2 (passive) best link: {link} (pri: 1)"


TRANSIENT = ring(18, "1.49", "1 2 3", " joined: 2 3 left: 2 3 4", "2 3 4")
ALONE = {host: [down(11, peer) for peer in (1, 2, 3) if peer != host] + [(14, TOKEN), *ring(18, f"{host}.d", str(host), f" left: {left}", left)]
         for host, left in ((2, "1 3"), (3, "1 2"))}

CASES = {
    "traffic returns to the link": (log("db1", down(1, 2, 1), best(1, 0), best(46, 1)), ["went down for 45 s"], ["came up again"]),
    "the best link when none works": (log("db1", down(1, 2), best(1, 1), down(40, 2, 1), best(40, 0)), ["came up again"], ["link 0 to node 2 come up"]),
    "the best link at a start": (log("db1", down(1, 2), best(1, 1), (40, START), best(40, 0)), ["came up again"], ["come up"]),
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
    "one of several peers stays down": (log("db1", down(1, 2, 1), *fails(100, 3), *fails(200, 4)),
                                        ["the link from db1 to node 2 came up again"], ["the link came up again"]),
    "healthy nodes meet again while one leaves": (log("db1", down(11, 4), (14, TOKEN), *TRANSIENT),
                                                  ["node 4 stopped answering"], ["lost contact", "Incident 2"]),
    "all links go down, and one node stays away": (log("db1", down(11, 2), down(11, 3), down(11, 4), (14, TOKEN), *TRANSIENT), ["lost contact"], []),
    "a pause, and one node stays away": (log("db1", down(11, 4), *PAUSE[:2], *TRANSIENT), ["was paused", "dropped out of the membership"], []),
    "nodes that were each alone return one by one": (log("db2", *ALONE[2], *ring(19, "1.11", "1 2", " joined: 1"), *ring(48, "1.15", "1 2 3", " joined: 3"))
                                                     + log("db3", *ALONE[3]), ["each cut off", "rejoined 30 s later"], []),
    "a stop long after a lost token": (log("db1", (1, TOKEN), (600, "[TOTEM ] A new membership (1.15) was formed. Members left: 3")),
                                       ["node 3 left: it was stopped"], ["stopped answering"]),
    "a link returns in the second of a stop": (log("db1", (1, NO_LINK), up(4, 2), ring(4, "1.1a", "", " joined: 2")[1], ring(4, "1.1e", "", " left: 2")[1])
                                               + log("db2", (1, START), ring(1, "2.16", "", " joined: 2")[1]), ["old corosync.conf"], ["crashed"]),
    "a short absence without a line": (log("db1", (14, TOKEN), *ring(18, "1.d", "1 2 3", " joined: 2 left: 2", "2"))
                                       + log("db2", *ring(1, "2.5", "2", " joined: 2"), (19, "[MAIN  ] Completed service synchronization")),
                                       ["did not answer for a while"], ["stood still"]),
}


@pytest.mark.parametrize("name", CASES)
def test_a_link_is_blamed_where_it_failed(program: str, tmp_path: Path, name: str) -> None:
    text, present, absent = CASES[name]
    printed = report(program, tmp_path, text)
    assert [phrase for phrase in present + absent if phrase in printed] == present, printed
