"""How long a network interface was down, where corosync's lines do not show the end of the outage."""

from pathlib import Path

import pytest

from harness.tests.cli.log_lines import BOOT, CARD, COROSYNC_2, CUT_OFF, FENCED, LOSES_3, later, log, report, ring, up

CARD_UP = "kernel: igb 0000:03:00.0 eth1: igb: eth1 NIC Link is Up 1000 Mbps Full Duplex, Flow Control: RX"
DRIVERS = [
    ("kernel: [912340.11] tg3 0000:01:00.1 eno2: Link is down", "kernel: [912352.20] tg3 0000:01:00.1 eno2: Link is up at 1000 Mbps, full duplex"),
    ("kernel: e1000e: eth0 NIC Link is Down", "kernel: e1000e: eth0 NIC Link is Up 1000 Mbps Full Duplex"),
    ("kernel: mlx5_core 0000:3b:00.0 ens1f0: Link down", "kernel: mlx5_core 0000:3b:00.0 ens1f0: Link up"),
    ("kernel: bond0: (slave eno1): link status definitely down, disabling slave", "kernel: bond0: (slave eno1): link status definitely up, 1000 Mbps"),
    ("systemd-networkd[7]: ens192: Lost carrier", "systemd-networkd[7]: ens192: Gained carrier"),
]


def cut_off(*lines, others=()):
    return log("db3", CARD, *CUT_OFF, *lines) + log("db1", *LOSES_3, *others)


CASES = {
    "fenced after its return": (cut_off((22, CARD_UP), others=[(30, FENCED.format(3))]), ["up again after 12 s", "an outage of 12 s passes", "STP"], []),
    "corosync 2": (log("db1", CARD, *later(10, COROSYNC_2), (17, CARD_UP)), ["up again after 7 s", "an outage of 7 s passes"], ["that short"]),
    "another interface": (cut_off((22, CARD_UP.replace("eth1", "eth2"))), [], ["up again", "With token"]),
    "that of another node": (cut_off(others=[(22, CARD_UP)]), [], ["up again", "With token"]),
    "at a boot": (cut_off((50, BOOT), (55, CARD_UP)), [], ["up again", "With token"]),
    "after a fencing": (cut_off((55, CARD_UP), others=[(30, FENCED.format(3))]), [], ["up again", "With token"]),
    "minutes later": (cut_off((190, CARD_UP)), ["up again after 3 min"], ["With token", "no remedy"]),
    "it fails again": (cut_off((22, CARD_UP), (25, CARD[1])), ["up again after 12 s, but"], ["With token"]),
    "knet shows the end": (cut_off((22, CARD_UP), up(24, 1), *ring(24, "1.11", "1 2 3", " joined: 1 2")), ["this outage of"], ["up again", "STP"]),
}


@pytest.mark.parametrize("name", CASES)
def test_the_return_of_an_interface_bounds_the_outage(program: str, tmp_path: Path, name: str) -> None:
    text, present, absent = CASES[name]
    printed = report(program, tmp_path, text)
    assert [phrase for phrase in present + absent if phrase in printed] == present, printed


@pytest.mark.parametrize("lost, back", DRIVERS)
def test_the_messages_of_each_driver_are_paired(program: str, tmp_path: Path, lost: str, back: str) -> None:
    assert "up again after 12 s" in report(program, tmp_path, log("db3", (10, lost), *CUT_OFF, (22, back)))
