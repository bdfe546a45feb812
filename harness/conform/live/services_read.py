"""Reads scenarios with a CIB, and prepares what real machines need to run them."""

import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

import yaml

from harness.conform import cibs
from . import player, processes
from .agents import link_fencers, wrap_agents
from .pacemakers import NodeSetup


class Case(NamedTuple):
    """A scenario and the setup of its machines."""

    name: str
    scenario: dict[str, Any]  # as printed by `votesim check --json`
    setup: NodeSetup
    credit: str = ""          # the source of the configuration


class Binaries(NamedTuple):
    """The paths of a build."""

    votesim: str
    directory: str  # contains the stub agent and tool_cib


def _credits(directory: str) -> dict[str, str]:
    """The source of each configuration, by name, from the table in the directory's README.md (names, description, source)."""
    found: dict[str, str] = {}
    if os.path.exists(f"{directory}/README.md"):
        with open(f"{directory}/README.md", encoding="utf-8") as file:
            for names, what, origin in re.findall(r"^\| *([^|]+?) *\| *([^|]+?) *\| *([^|]+?) *\|$", file.read(), re.M):
                found.update(dict.fromkeys(names.split(", "), f"Source: {origin}." if "," in names else f"{what[0].upper()}{what[1:]}. Source: {origin}."))
    return found


class InputError(Exception):
    """A scenario cannot be run. The message is for the user."""


def _has_pacemaker(path: str) -> bool:
    try:
        with open(path, encoding="utf-8") as file:
            return any("pacemaker" in document for document in yaml.safe_load_all(file) if isinstance(document, dict))
    except OSError as error:
        raise InputError(f"{path}: {error.strerror}") from error
    except (UnicodeDecodeError, yaml.YAMLError) as error:
        raise InputError(f"{path}: {' '.join(str(error).split())}") from error


def _scenario_files(path: str, directory: str) -> Iterator[str]:
    """Yields the file, or a directory's files that have a CIB. Configurations for harness/conform/cibs.py are converted in `directory`."""
    parent, wanted = (path, sorted(os.listdir(path))) if os.path.isdir(path) else (os.path.dirname(path) or ".", [os.path.basename(path)])
    found = False
    for name in [name for name in wanted if name.endswith(".yaml") or not os.path.isdir(path)]:
        stem, target = name.removesuffix(".yaml"), parent
        if not _has_pacemaker(f"{parent}/{name}"):
            if not cibs.cib_of(parent, stem):
                continue
            target = tempfile.mkdtemp(dir=directory)
            cibs.write_scenario(parent, stem, target)
        found = True
        yield f"{target}/{name}"
    if not found:
        raise InputError(f"{path}: expected a scenario with pacemaker: {{cib: ...}}, found none")


def _why_unsupported(scenario: dict[str, Any]) -> str | None:
    """The reason why real daemons cannot run the scenario, or None."""
    if any(program["name"] for program in scenario.get("programs", [])) or any(step["verb"] == "signal" for step in scenario["steps"]):
        return "programs other than Pacemaker"
    return player.why_not({key: value for key, value in scenario.items() if key not in ("pacemaker", "programs")})


def read_all(path: str, directory: str, binaries: Binaries, only: list[str]) -> Iterator[Case]:
    """The cases of a file or directory, limited to `only` if that is not empty. Their files go to `directory`. Raises InputError."""
    credits = _credits(path if os.path.isdir(path) else os.path.dirname(path) or ".")
    for name in _scenario_files(path, directory):
        for case in read_cases(name, directory, binaries, only):
            yield case._replace(credit=credits.get(case.name, credits.get(case.name.rpartition("-")[0], "")))


def read_cases(path: str, directory: str, binaries: Binaries, only: Sequence[str] = ()) -> Iterator[Case]:
    """Like read_all(), for one file and without credits."""
    checked = subprocess.run([binaries.votesim, "check", "--json", path], capture_output=True, text=True, check=False)
    if checked.returncode:
        raise InputError(checked.stderr.strip())
    with open(path, encoding="utf-8") as file:
        source = {document["scenario"]: document for document in yaml.safe_load_all(file)}
    for scenario in map(json.loads, checked.stdout.splitlines()):
        name = os.path.basename(path).removesuffix(".yaml") if len(source) == 1 else full_name(scenario)
        if "pacemaker" not in scenario or (only and name not in only):
            continue
        if _why_unsupported(scenario):
            print(f"skipped: {name}: {_why_unsupported(scenario)}", file=sys.stderr)
            continue
        target = tempfile.mkdtemp(dir=directory)
        os.chmod(target, 0o755)
        yield Case(name, scenario, _prepare_nodes(scenario, source[scenario["scenario"]], target, binaries))


def full_name(scenario: dict[str, Any]) -> str:
    """The name with its variant, as --only expects it."""
    return scenario["scenario"] + (f" [{scenario['variant']}]" if scenario["variant"] else "")


def _node_names(scenario: dict[str, Any], conf: str) -> dict[int, str]:
    """The node names by id. `conf` is the text of corosync.conf."""
    names = {node["nodeid"]: f"node{node['nodeid']}" for node in scenario["cluster"]["nodes"]}
    for section in re.findall(r"\bnode\s*\{(.*?)\}", conf, re.S):
        keys = dict(re.findall(r"^\s*(\w+)\s*:\s*(\S+)", section, re.M))
        if "name" in keys and "nodeid" in keys:
            names[int(keys["nodeid"])] = keys["name"]
    return names


def _initial_cib(program: str, scenario: dict[str, Any]) -> str:
    """The CIB with which votesim's nodes start. The run is killed as soon as it has been read."""
    node = next(step["nodes"][0] for step in scenario["steps"] if step["verb"] == "start")
    command = [program, "exec", scenario["path"], "--only", full_name(scenario), "--node", str(node), "--step", "0", "--",
               "cat", "/var/lib/pacemaker/cib/cib.xml"]
    text = ""
    with processes.spawn(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as run:
        assert run.stdout and run.stderr
        while "</cib>" not in text and (line := run.stdout.readline()):
            text += line
        run.kill()
        if "</cib>" not in text:
            raise InputError(run.stderr.read().strip())
    return text


def _prepare_nodes(scenario: dict[str, Any], source: dict[str, Any], target: str, binaries: Binaries) -> NodeSetup:
    """Writes the CIB and the agents to the new directory `target`. `source` is the scenario's YAML document."""
    scenario_dir, conf, pacemaker = os.path.dirname(scenario["path"]), "", source["pacemaker"]
    if "corosync_conf" in source["cluster"]:
        with open(os.path.join(scenario_dir, source["cluster"]["corosync_conf"]), encoding="utf-8") as file:
            conf = file.read()
    names, agents, stub = _node_names(scenario, conf), f"{target}/agents", f"{binaries.directory}/votesim-agent"
    with open(f"{target}/cib.xml", "w", encoding="utf-8") as file:
        file.write(_initial_cib(binaries.votesim, scenario))
    if pacemaker.get("agents") != "stand-ins":
        custom_dir = pacemaker.get("agents")
        wrap_agents(agents, stub, custom_dir and os.path.abspath(os.path.join(scenario_dir, custom_dir)))
        return NodeSetup(names, agents, f"{target}/cib.xml", real_agents=True)

    def tool(part: str) -> str:
        return subprocess.run([f"{binaries.directory}/sim/cib/tool_cib", part, os.path.join(scenario_dir, pacemaker["cib"]),
                               *(f"{nodeid}={name}" for nodeid, name in names.items())], check=True, capture_output=True, text=True).stdout

    tool(f"make:{agents}:{stub}")
    link_fencers(agents, stub)
    watchdog = re.search(r"^sbd (\d+)$", tool("agents"), re.M)
    overrides = "".join("{0} {1} * {2} -\n".format(*line.split()) for line in pacemaker.get("durations", []))
    return NodeSetup(names, agents, f"{target}/cib.xml", -(-int(watchdog[1]) // 1000) if watchdog else 0, overrides)
