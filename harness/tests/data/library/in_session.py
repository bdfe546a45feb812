"""Runs a client of harness/tests/data/services inside a session, on node 1.

usage: python3 -m harness.tests.data.library.in_session calls|groups|mixed [SCENARIO [SCHEDULED_STEPS]]

It needs libvotesim-services and libvotesim-time in $LD_PRELOAD, where they take the place of corosync's libraries.
"""

import ctypes
import importlib
import sys
import unittest.mock


def main() -> int:
    process = ctypes.CDLL(None)
    process.votesim_open.restype = ctypes.c_void_p
    scenario, *scheduled = sys.argv[2:] or ["{cluster: {nodes: 3}, totem: {token: 600ms, transport: knet}, steps: [start: all]}"]
    session = ctypes.c_void_p(process.votesim_open(scenario.encode()))
    if any(process.votesim_begin(session, steps.encode()) for steps in scheduled):
        return 2
    with unittest.mock.patch("ctypes.CDLL", return_value=process):
        importlib.import_module(f"harness.tests.data.services.{sys.argv[1]}").main()
    return int(process.votesim_close(session))


if __name__ == "__main__":
    sys.exit(main())
