"""Converts the generator's scenarios to cases, the input of the recorder (harness/conform/truth/README.md)."""

from collections.abc import Callable
from typing import Any

from harness.conform.generator import Step, client_calls, section
from harness.conform.truth.to_scenario import COMMANDS, DISPATCH

CALLS: dict[str, tuple[str, Any]] = {call: (command, keys) for command, (call, keys) in COMMANDS.items()}
NUMBERS = {"current": 0, "stale": 1, **{name: number for number, name in DISPATCH.items()}}


def case_nodes(nodelist: list[dict[str, int]]) -> list[dict[str, int]]:
    """With the recorder's keys."""
    return [{{"nodeid": "id", "quorum_votes": "votes"}[key]: value for key, value in node.items()} for node in nodelist]


def quorum_lines(quorum: dict[str, Any]) -> list[str]:
    """The inside of the quorum section."""
    return section("quorum", quorum).splitlines()[1:-1]


def case_steps(step: Step, following: Step) -> list[list[Any]]:
    """The recorder's steps for one step of a scenario."""
    verb, value = next(iter(step.items()))
    if verb == "trackstart":
        return [["track", value["node"], value["client"], value["context"], value["flags"]]]
    if verb in CALLS:
        command, keys = CALLS[verb]
        return [["cmd", value["node"], value["client"], " ".join([command, *(str(NUMBERS.get(value[key], value[key])) for key in keys)])]]
    if verb == "reload":
        nodes = [["nodes", case_nodes(value["nodes"])]] if "nodes" in value else []
        quorum = [["conf", quorum_lines(value["quorum"])]] if "quorum" in value else []
        return [*nodes, *quorum, ["reload", *value["on"]]]
    if verb == "resume" or value == "0ms":  # the recorder's pause includes the resume
        return []
    converters: dict[str, Callable[[], list[Any]]] = {
        "start": lambda: ["startall" if value["together"] else "start", *value["nodes"]],
        "crash": lambda: ["crash", *value],
        "stop": lambda: ["stop", *value],
        "partition": lambda: ["split", *value],
        "heal": lambda: ["heal"],
        "pause": lambda: ["pause", value, int(following["after"].removesuffix("ms"))],
        "wait": lambda: ["wait", int(value.removesuffix("ms"))],
        "initialize": lambda: ["cmd", value["node"], value["client"], "manual 1"],
        "cancel_wait_for_all": lambda: ["cmap", value, "quorum.cancel_wait_for_all", "u8", 1],
    }
    return [converters[verb]()]


def draw_case(seed: int, number: int, nodes_min: int = 1, nodes_max: int = 6) -> dict[str, Any]:
    """Case `number` of `seed`."""
    scenario = client_calls.draw_scenario(seed, number, nodes_min, nodes_max)
    cluster = scenario["cluster"]
    steps = [["store", node, votes] for node, votes in cluster.get("stored_expected_votes", {}).items()]
    for step, following in zip(scenario["steps"], [*scenario["steps"][1:], {}]):
        steps += [one if following.get("settle", True) else ["quick", one] for one in case_steps(step, following)]
    return {"name": scenario["scenario"], "nodes": case_nodes(cluster["nodes"]), "quorum": quorum_lines(cluster["quorum"]), "steps": steps}
