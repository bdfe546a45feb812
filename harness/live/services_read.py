"""Scenarios with a CIB, and what real machines need to play them."""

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
from .agents import link_fencers, watch_agents
from .pacemakers import Furniture


class Story(NamedTuple):
    """A scenario, and what machines need for it."""

    name: str
    scenario: dict[str, Any]  # as `votesim check --json` has it
    furniture: Furniture
    credit: str = ""          # whose configuration it is


class Builds(NamedTuple):
    """What is built."""

    votesim: str
    folder: str  # of the stand-in and of tool_cib


def _credits(folder: str) -> dict[str, str]:
    """Whose the configurations of a folder are, by name: its README.md has a table of names, what they are, and after what."""
    found: dict[str, str] = {}
    if os.path.exists(f"{folder}/README.md"):
        with open(f"{folder}/README.md", encoding="utf-8") as file:
            for names, what, after in re.findall(r"^\| *([^|]+?) *\| *([^|]+?) *\| *([^|]+?) *\|$", file.read(), re.M):
                found.update(dict.fromkeys(names.split(", "), f"Source: {after}." if "," in names else f"{what[0].upper()}{what[1:]}. Source: {after}."))
    return found


class Mistake(Exception):
    """What somebody asked for cannot be played; the text says where, what, and what instead."""


def _has_pacemaker(path: str) -> bool:
    try:
        with open(path, encoding="utf-8") as file:
            return any("pacemaker" in document for document in yaml.safe_load_all(file) if isinstance(document, dict))
    except OSError as error:
        raise Mistake(f"{path}: {error.strerror}") from error
    except (UnicodeDecodeError, yaml.YAMLError) as error:
        raise Mistake(f"{path}: {' '.join(str(error).split())}") from error


def _scenario_files(path: str, folder: str) -> Iterator[str]:
    """The file, or those of a folder that have a CIB; configurations for harness/conform/cibs.py become scenarios in `folder`."""
    above, wanted = (path, sorted(os.listdir(path))) if os.path.isdir(path) else (os.path.dirname(path) or ".", [os.path.basename(path)])
    found = False
    for name in [name for name in wanted if name.endswith(".yaml") or not os.path.isdir(path)]:
        stem, to = name.removesuffix(".yaml"), above
        if not _has_pacemaker(f"{above}/{name}"):
            if not cibs.cib_of(above, stem):
                continue
            to = tempfile.mkdtemp(dir=folder)
            cibs.write_story(above, stem, to)
        found = True
        yield f"{to}/{name}"
    if not found:
        raise Mistake(f"{path}: expected a scenario with pacemaker: {{cib: ...}}, found none")


def _why_not(scenario: dict[str, Any]) -> str | None:
    """Why real daemons cannot play it; None when they can."""
    if any(program["name"] for program in scenario.get("programs", [])) or any(step["verb"] == "signal" for step in scenario["steps"]):
        return "programs beside Pacemaker"
    return player.why_not({key: value for key, value in scenario.items() if key not in ("pacemaker", "programs")})


def read_all(path: str, folder: str, builds: Builds, only: list[str]) -> Iterator[Story]:
    """The stories of a file or a folder, or only those of these names; `folder`: for what machines need. Raises Mistake."""
    whose = _credits(path if os.path.isdir(path) else os.path.dirname(path) or ".")
    for name in _scenario_files(path, folder):
        for story in read_stories(name, folder, builds, only):
            yield story._replace(credit=whose.get(story.name, whose.get(story.name.rpartition("-")[0], "")))


def read_stories(path: str, folder: str, builds: Builds, only: Sequence[str] = ()) -> Iterator[Story]:
    """The same for one file, without credits."""
    said = subprocess.run([builds.votesim, "check", "--json", path], capture_output=True, text=True, check=False)
    if said.returncode:
        raise Mistake(said.stderr.strip())
    with open(path, encoding="utf-8") as file:
        written = {document["scenario"]: document for document in yaml.safe_load_all(file)}
    for scenario in map(json.loads, said.stdout.splitlines()):
        name = os.path.basename(path).removesuffix(".yaml") if len(written) == 1 else whole_name(scenario)
        if "pacemaker" not in scenario or (only and name not in only):
            continue
        if _why_not(scenario):
            print(f"skipped: {name}: {_why_not(scenario)}", file=sys.stderr)
            continue
        to = tempfile.mkdtemp(dir=folder)
        os.chmod(to, 0o755)
        yield Story(name, scenario, _furnish(scenario, written[scenario["scenario"]], to, builds))


def whole_name(scenario: dict[str, Any]) -> str:
    """As --only takes it."""
    return scenario["scenario"] + (f" [{scenario['variant']}]" if scenario["variant"] else "")


def _names(scenario: dict[str, Any], conf: str) -> dict[int, str]:
    """Of nodes, by id; `conf`: the text of their corosync.conf."""
    names = {node["nodeid"]: f"node{node['nodeid']}" for node in scenario["cluster"]["nodes"]}
    for section in re.findall(r"\bnode\s*\{(.*?)\}", conf, re.S):
        keys = dict(re.findall(r"^\s*(\w+)\s*:\s*(\S+)", section, re.M))
        if "name" in keys and "nodeid" in keys:
            names[int(keys["nodeid"])] = keys["name"]
    return names


def _first_cib(program: str, scenario: dict[str, Any]) -> str:
    """The CIB that votesim's nodes begin with; the story need not go on for that."""
    node = next(step["nodes"][0] for step in scenario["steps"] if step["verb"] == "start")
    command = [program, "exec", scenario["path"], "--only", whole_name(scenario), "--node", str(node), "--step", "0", "--",
               "cat", "/var/lib/pacemaker/cib/cib.xml"]
    text = ""
    with processes.spawn(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as run:
        assert run.stdout and run.stderr
        while "</cib>" not in text and (line := run.stdout.readline()):
            text += line
        run.kill()
        if "</cib>" not in text:
            raise Mistake(run.stderr.read().strip())
    return text


def _furnish(scenario: dict[str, Any], written: dict[str, Any], to: str, builds: Builds) -> Furniture:
    """`written`: the scenario as its file has it; `to`: a new folder, for its CIB and its agents."""
    beside, conf, pacemaker = os.path.dirname(scenario["path"]), "", written["pacemaker"]
    if "corosync_conf" in written["cluster"]:
        with open(os.path.join(beside, written["cluster"]["corosync_conf"]), encoding="utf-8") as file:
            conf = file.read()
    names, agents, stand_in = _names(scenario, conf), f"{to}/agents", f"{builds.folder}/votesim-agent"
    with open(f"{to}/cib.xml", "w", encoding="utf-8") as file:
        file.write(_first_cib(builds.votesim, scenario))
    if pacemaker.get("agents") != "stand-ins":
        own = pacemaker.get("agents")
        watch_agents(agents, stand_in, own and os.path.abspath(os.path.join(beside, own)))
        return Furniture(names, agents, f"{to}/cib.xml", are_real=True)

    def tool(part: str) -> str:
        return subprocess.run([f"{builds.folder}/sim/cib/tool_cib", part, os.path.join(beside, pacemaker["cib"]),
                               *(f"{nodeid}={name}" for nodeid, name in names.items())], check=True, capture_output=True, text=True).stdout

    tool(f"make:{agents}:{stand_in}")
    link_fencers(agents, stand_in)
    watchdog = re.search(r"^sbd (\d+)$", tool("agents"), re.M)
    orders = "".join("{0} {1} * {2} -\n".format(*line.split()) for line in pacemaker.get("durations", []))
    return Furniture(names, agents, f"{to}/cib.xml", -(-int(watchdog[1]) // 1000) if watchdog else 0, orders)
