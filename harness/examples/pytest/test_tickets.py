"""An HTTP daemon, tested through its own client library. The client runs on a node, so its timeouts and sleeps take virtual time."""

import pathlib
import sys

import pytest
from ticket_client import NoLeader, Tickets

SERVER = {"node": "all", "boot": True, "run": [sys.executable, pathlib.Path(__file__).with_name("ticket_server.py")]}


def test_a_client_gets_its_ticket_through_a_failover(votesim_cluster):
    cluster = votesim_cluster(nodes=3, programs={"server": SERVER})
    cluster.start()
    tickets = Tickets("node1", "node2", "node3")
    assert cluster.call(3, tickets.take) == "node1-1"

    # Without begin=True, the failover would be over before the client starts.
    cluster.isolate(1, begin=True)
    cut = cluster.now
    assert cluster.call(3, tickets.take, retry_s=60) == "node2-1"
    assert cluster.now - cut < 15

    cluster.wait_until(lambda: not cluster.quorate(1), within="5s")
    with pytest.raises(NoLeader):
        cluster.call(1, tickets.take)
