"""Measures `votesim diagnose` on a journal of 1 GB, which is generated into its standard input."""

import datetime
import os
import subprocess

SIZE = 10**9
NOISE = ["systemd[1]: Started session-4711.scope - Session 4711 of User root.",
         "sshd[2200]: Accepted publickey for root from 192.0.2.9 port 50522 ssh2",
         "kernel: vmbr0: port 3(tap101i0) entered forwarding state",
         "pveproxy[3300]: worker 4400 started",
         "pacemaker-controld[951]: notice: State transition S_IDLE -> S_POLICY_ENGINE",
         "corosync[900]:   [TOTEM ] Retransmit List: 4a1 4a2 4a3"]
INCIDENT = ["[KNET  ] link: host: 3 link: 0 is down",
            "[TOTEM ] A processor failed, forming new configuration: token timed out (3650ms), waiting 4380ms for consensus.",
            "[QUORUM] Sync members[2]: 1 2",
            "[TOTEM ] A new membership (1.{first:x}) was formed. Members left: 3",
            "[TOTEM ] Failed to receive the leave message. failed: 3",
            "[KNET  ] rx: host: 3 link: 0 is up",
            "[QUORUM] Sync members[3]: 1 2 3",
            "[TOTEM ] A new membership (1.{second:x}) was formed. Members joined: 3"]


def ten_minutes(number: int) -> bytes:
    """About 50 kB of other programs' lines, and an incident."""
    begin = datetime.datetime(2026, 1, 1) + datetime.timedelta(minutes=10 * number)
    noise = "".join(f"{begin:%b %d %H:%M:%S} alfa {line}\n" for line in NOISE) * 100
    lines = (line.format(first=8 * number + 5, second=8 * number + 9) for line in INCIDENT)
    return (noise + "".join(f"{begin + datetime.timedelta(seconds=120 + 4 * i):%b %d %H:%M:%S} alfa corosync[900]:   {line}\n"
                            for i, line in enumerate(lines))).encode()


def measure(program: str) -> tuple[float, float]:
    """CPU seconds, and peak memory in MB."""
    with subprocess.Popen([program, "diagnose", "-"], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL) as run:
        assert run.stdin
        written = number = 0
        while written < SIZE:
            written += run.stdin.write(ten_minutes(number))
            number += 1
        run.stdin.close()
        _, status, usage = os.wait4(run.pid, 0)
        run.returncode = os.waitstatus_to_exitcode(status)
    if run.returncode:
        raise subprocess.CalledProcessError(run.returncode, run.args)
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1000
