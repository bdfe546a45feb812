import pytest

from store import ReadOnly, Store
from votesim import CS_TRACK_CHANGES


def test_the_minority_rejects_writes_until_the_network_heals(votesim_cluster):
    cluster = votesim_cluster(nodes=3)
    cluster.start()
    store = Store()
    cluster.trackstart(node=3, flags=CS_TRACK_CHANGES, on_callback=store.on_callback)
    store.write("color", "red")

    cluster.partition([1, 2], [3])
    with pytest.raises(ReadOnly):
        store.write("color", "green")

    cluster.heal()
    store.write("color", "blue")
    assert store.data == {"color": "blue"}
