"""The daemon of elector.c runs on three nodes. Add --votesim-real to run it on real corosync daemons."""


def leaders(cluster):
    roles = {line.node: line.text for line in cluster.output("elector")}
    return {node for node, role in roles.items() if role == "leader" and cluster.is_up(node)}


def test_another_node_takes_over_from_an_isolated_leader(votesim_cluster, elector):
    cluster = votesim_cluster(nodes=3, programs={"elector": elector})
    cluster.start()
    [old] = cluster.wait_until(lambda: leaders(cluster))

    # Without begin=True, most of the failover would pass inside isolate(), before the deadline starts.
    cluster.isolate(old, begin=True)
    [new] = cluster.wait_until(lambda: leaders(cluster) - {old}, within="15s")

    assert cluster.output("elector", old)[-1].text == "waiting"
    assert cluster.run(node=new, command=f"cat role-{new}", folder=elector["folder"]).stdout == "leader\n"


def test_two_nodes_never_lead_at_once(votesim_cluster, elector):
    """votesim checks a property at every moment, not only between the steps."""
    cluster = votesim_cluster(nodes=3, programs={"elector": elector},
                              exclusive={"program": "elector", "from": "leader", "until": ["follower", "waiting"]})
    cluster.start()
    [old] = cluster.wait_until(lambda: leaders(cluster))
    cluster.crash(old, begin=True)
    cluster.wait_until(lambda: leaders(cluster))
    cluster.start(old)
    cluster.wait_until(lambda: leaders(cluster) == {old})
