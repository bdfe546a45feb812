"""A deterministic corosync cluster for Python tests, in virtual time.

    with votesim.Cluster(nodes=3) as cluster:
        cluster.start()
        app = cluster.trackstart(node=3, flags=votesim.CS_TRACK_CHANGES)
        cluster.partition([1, 2], [3])
        assert not app.callbacks[-1].quorate

Steps and their keys are those of votesim-scenario(5). With pytest, use the fixture votesim_cluster.
"""

from .client import Client as Client  # noqa: F401
from .clock import VirtualTime as VirtualTime  # noqa: F401
from .cluster import Cluster as Cluster  # noqa: F401
from .constants import *  # noqa: F401, F403
from .exceptions import CallError as CallError, CheckFailed as CheckFailed, InputError as InputError  # noqa: F401
from .exceptions import VotesimError as VotesimError, VotesimWarning as VotesimWarning  # noqa: F401
from .locate import library_path as library_path, program_path as program_path  # noqa: F401
from .records import Callback as Callback, Callbacks as Callbacks, Info as Info, Line as Line, Lines as Lines, Reply as Reply, Ring as Ring  # noqa: F401
