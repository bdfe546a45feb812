"""Expanded scenarios (`votesim check --json`, a run a line) and the way back: a scenario that says one of them.

What comes back is the same run, without its expectations and its seed. With other totem times, or with the times
at which its steps began on another ground, it is what that ground is compared with.
"""

import json
import subprocess

from harness.conform.live.devices import device_section
from harness.support import ROOT, votesim

CALLS = {
    "initialize": [], "finalize": [], "fd_get": [], "context_get": [], "trackstop": [], "getquorate": [],
    "dispatch": ["type"], "context_set": ["context"], "getinfo": ["of"], "setexpected": ["votes"], "setvotes": ["of", "votes"],
    "trackstart": ["context", "flags"], "qdevice_register": ["name"], "qdevice_unregister": ["name"],
    "qdevice_update": ["name", "new_name"], "qdevice_poll": ["name", "cast_vote", "ring"],
    "set_extra_info": [], "get_extra_info": ["of"], "qdevice_master_wins": ["name", "allow"], "fault": ["call", "error"],
}
DEVICE_TIMES = ("heuristics.timeout", "heuristics.sync_timeout", "heuristics.interval", "net.connect_timeout")


def read(program: str, paths: list[str]) -> list[dict]:
    """Every run of these scenarios. Raises ValueError with votesim's words when one is wrong."""
    done = votesim(program, "check", "--json", *paths)
    if done.returncode:
        raise ValueError(done.stderr.strip())
    return [json.loads(line) for line in done.stdout.splitlines()]


def title(run: dict) -> str:
    """The name of a run, as --only takes it."""
    return run["scenario"] + (f" [{run['variant']}]" if run["variant"] else "")


def timed(run: dict) -> bool:
    """Does it name moments, or begin a step before the one before has settled?"""
    return any("at_ns" in step or "after_ns" in step or not step["settle"] for step in run["steps"])


def _quorum(run: dict, config: dict) -> dict:
    """The section quorum of a file, with what only devices read."""
    settings = config.get("qnetd", run["cluster"].get("qnetd"))
    if not settings or "device" not in config["quorum"]:
        return config["quorum"]
    timed = {key: value + "ms" * (key in DEVICE_TIMES) for key, value in settings.items()}
    return {**config["quorum"], "device": device_section(config["quorum"]["device"], timed)}


def _shared(sections: list[dict]) -> dict:
    """What all have alike."""
    shared = {}
    for key, value in sections[0].items():
        others = [section.get(key) for section in sections]
        if all(isinstance(other, dict) for other in others):
            shared[key] = _shared(others)
        elif all(other == value for other in others):
            shared[key] = value
    return shared


def _nodes(run: dict, configs: dict[int, dict]) -> dict:
    """`quorum` and `nodes` of a cluster or a reload: `configs` by node id."""
    sections = [_quorum(run, config) for config in configs.values()]
    listed = next(iter(configs.values()))["nodelist"]
    shared = all(section == sections[0] for section in sections)
    if not listed:
        return {"nodes": list(configs), "nodelist": False, "quorum": sections[0]}
    nodes = [{"nodeid": node["nodeid"], "quorum_votes": node["quorum_votes"],
              **({} if shared or node["nodeid"] not in configs else {"quorum": dict(zip(configs, sections))[node["nodeid"]]})} for node in listed]
    return {"nodes": nodes, "quorum": _shared(sections)}


def _totem(totem: dict) -> dict:
    """Totem's times, as a scenario has them."""
    return {key.removesuffix("_ms"): value for key, value in totem.items() if value or key == "token_coefficient_ms"}


def _groups(step: dict) -> list[list]:
    """Lists of nodes, with the devices' server where it belongs to them."""
    served = step.get("qnetd_in_groups", [step.get("qnetd_in_group")])
    return [group + ["qnetd"] * (number in served) for number, group in enumerate(step["groups"])]


def _verb(run: dict, step: dict):
    verb = step["verb"]
    if verb in CALLS or (verb == "kill" and "client" in step):
        client = next(c for c in run["clients"] if (c["node"], c["client"]) == (step["node"], step["client"]))
        value = {"node": step["node"], "client": step["client"], "dispatch": client["dispatch"], "callbacks": client["callbacks"]}
        if client["slow_ns"]:
            value["slow"] = f"{client['slow_ns']}ns"
        value["in_callback"] = client.get("in_callback", "none")
        value.update({name: step[name] for name in CALLS.get(verb, [])})
        value.update({"hex": step["hex"]} if "hex" in step else {})
        value.update({key: client[key] for key in ("library", "model") if key in client})
        if client.get("library") == "quorum" and verb == "trackstart":
            del value["context"]
        if isinstance(value.get("ring"), list):
            value["ring"] = {"nodeid": value["ring"][0], "seq": value["ring"][1]}
        return value if verb != "kill" else {"node": step["node"], "client": step["client"]}
    nodes = [*step.get("nodes", []), *(["qnetd"] if step.get("qnetd") else [])]
    if verb == "start":
        return {"nodes": nodes, "together": step["together"]}
    if verb in ("stop", "crash"):
        return {"nodes": nodes, "wipe": step["wipe"], **({"via": step["via"]} if "via" in step else {})}
    if "disable" in step:
        return {"node": nodes, "disable": True}
    if "by" in step:
        return {"node": nodes[0], "by": step["by"]}
    if verb in ("kill", "pause", "freeze", "resume", "cancel_wait_for_all",
                "qdevice_start", "qdevice_stop", "qdevice_kill", "qdevice_pause", "qdevice_resume"):
        return nodes
    if verb == "restart":
        return {"node": nodes, **({"down": f"{step['down_ns']}ns"} if step.get("down_ns") else {})}
    if verb == "heuristics":
        takes = step.get("takes_ns", [0] * len(nodes))
        results = ["fail" if nodeid in step["fails"] else "pass" for nodeid in nodes]
        return {str(nodeid): {"says": result, "takes": f"{took}ns"} if took else result for nodeid, result, took in zip(nodes, results, takes)}
    if verb == "partition":
        return _groups(step)
    if verb == "inject":
        return {key: step[key] for key in ("node", "kind", "about", "votes", "expected_votes", "flags", "cut", "name", "new_name", "more") if key in step}
    if verb == "heal":
        return "all"
    if verb == "wait":
        return f"{step['duration_ns']}ns"
    if verb == "link":
        value = {key: step[key] for key in ("from", "to", "up") if key in step}
        if "groups" in step:
            value.update({"between": _groups(step)} if step["both_ways"] else dict(zip(("from", "to"), _groups(step))))
        value.update({"loss": step["loss_ppm"] / 1e6} if "loss_ppm" in step else {})
        value.update({"latency": f"{step['latency_ns']}ns"} if "latency_ns" in step else {})
        return value
    assert verb == "reload", verb
    value = {**_nodes(run, {int(nodeid): config for nodeid, config in step["configs"].items() if config}), "on": step["on"],
             **{key: step[key] for key in ("refused", "links") if key in step},
             **({"totem": _totem(step["totem"])} if "totem" in step else {})}
    if value.get("nodelist") is False:  # the cluster's file has none, and a reload keeps to that
        return {key: value[key] for key in value if key not in ("nodes", "nodelist")}
    return value


def scenario(run: dict, began: list[int] | None = None) -> str:
    """The run as a scenario (JSON, which is YAML). `began`: when each step began elsewhere, in ns; here it begins no sooner."""
    steps = []
    for number, step in enumerate(run["steps"]):
        entry = {"wait": "0s"} if step["verb"] in ("expect", "repeat") else {step["verb"]: _verb(run, step)}
        moment = f"{began[number]}ns" if began else f"{step['at_ns']}ns" if "at_ns" in step else None
        if moment:
            entry["at"] = moment
        elif "after_ns" in step:
            entry["after"] = f"{step['after_ns']}ns"
        if refused := step.get("expect", {}).get("refused"):  # or --real takes a cluster that cannot start for an error
            entry["expect"] = {"refused": refused}
        steps.append({**entry, "settle": step["settle"]})
    network = run["network"]
    stored = {str(node["nodeid"]): node["stored_expected_votes"] for node in run["cluster"]["nodes"] if "stored_expected_votes" in node}
    return json.dumps({
        "scenario": run["scenario"],
        "cluster": {**_nodes(run, {node["nodeid"]: node["config"] for node in run["cluster"]["nodes"] if node["config"] and not node["later"]}),
                    **({"qnetd": True} if "qnetd" in run["cluster"] else {}),
                    **({"corosync": run["cluster"]["corosync"]} if "corosync" in run["cluster"] else {}),
                    "capacity": run["cluster"]["capacity"], "quirks": {name: False for name in run["cluster"]["quirks_off"]},
                    "stored_expected_votes": stored},
        "totem": _totem(run["totem"]),
        "network": {"latency": f"{network['latency_ns']}ns", "jitter": f"{network['jitter_ns']}ns", "loss": network["loss_ppm"] / 1e6},
        "steps": steps,
    }) + "\n"


def trace(program: str, path: str) -> list[dict]:
    """The trace of the plain run of one scenario, events too. Raises ValueError when it is refused."""
    done = subprocess.run([program, "run", "-q", "--trace-all", "--trace", "-", path], cwd=ROOT, capture_output=True, text=True, timeout=300)
    if done.returncode not in (0, 1):
        raise ValueError(done.stderr.strip())
    return [json.loads(line) for line in done.stdout.splitlines()]
