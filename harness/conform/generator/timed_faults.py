"""Ten faults, each with eight round durations, as the author of a daemon would write them."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

Json = dict[str, Any]
DURATIONS = ("1s", "2s", "3s", "5s", "8s", "10s", "15s", "30s")
THREE: Json = {"nodes": 3}
WITH_DEVICE: Json = {"nodes": 2, "quorum": {"device": {"model": "net", "votes": 1}}}
BOOT: list[Json] = [{"start": "all"}, {"wait": "20s"}]


def cut(node: int) -> Callable[[str], list[Json]]:
    return lambda duration: [*BOOT, {"isolate": node}, {"heal": "all", "after": duration}]


def outage(verb: str) -> Callable[[str], list[Json]]:
    return lambda duration: [*BOOT, {verb: 1}, {"start": 1, "after": duration}]


def flapping(duration: str) -> list[Json]:
    heal = {"heal": "all", "after": duration}
    return [*BOOT, {"isolate": 3}, heal, {"isolate": 3, "after": duration}, heal]


FAULTS: dict[str, tuple[Json, Callable[[str], list[Json]]]] = {
    "leader-cut": (THREE, cut(1)),
    "follower-cut": (THREE, cut(3)),
    "device-cut": (WITH_DEVICE, cut(1)),
    "flapping": (THREE, flapping),
    "kill": (THREE, outage("kill")),
    "reboot": (THREE, outage("crash")),
    "device-reboot": (WITH_DEVICE, outage("crash")),
    "late-starter": (THREE, lambda duration: [{"start": [2, 3]}, {"wait": "20s"}, {"stop": 3}, {"start": 3}, {"start": 1, "after": duration}]),
    "restart-in-join": (THREE, lambda duration: [{"start": [1, 2]}, {"wait": "20s"}, {"start": 3}, {"restart": 2, "after": duration}]),
    "rolling-restart": (THREE, lambda duration: [*BOOT, *({"restart": {"node": node, "down": duration}} for node in (1, 2, 3))]),
}


def sweep(command: str) -> list[Json]:
    """The scenarios for a daemon that prints `leading` and `standby`. Each ends with quorum, and with time for an election."""
    scenarios = []
    for name, (cluster, steps_of) in FAULTS.items():
        for duration in DURATIONS:
            *steps, last = steps_of(duration)
            scenarios.append({
                "scenario": f"{name}-{duration}", "cluster": cluster,
                "programs": {"app": {"node": "all", "boot": True, "run": command}},
                "needs_quorum": {"program": "app", "from": "leading", "until": "standby", "holders": "one", "within": "60s"},
                "tags": ["inherited-needs_quorum", "inert-fault", "program-failed", "early-exit"],
                "steps": [*steps, {**last, "expect": {"within": "60s", "quorate": True}}, {"wait": "70s"}]})
    return scenarios


def write_sweep(directory: Path, command: str) -> None:
    """One file for each scenario."""
    for scenario in sweep(command):
        (directory / f"{scenario['scenario']}.yaml").write_text(json.dumps(scenario, indent=1), encoding="utf-8")
