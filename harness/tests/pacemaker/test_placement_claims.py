"""What votesim says about the placement of resources, checked against Pacemaker's scheduler on random CIBs."""

import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

import pytest

from harness.support import ROOT
from harness.tests.pacemaker.random_cibs import RandomCib

pytestmark = pytest.mark.needs("Pacemaker")


@dataclass
class Placement:
    """The pairs of primitive and node that the scheduler starts and promotes in an empty cluster."""

    cib: RandomCib
    started: set[tuple[str, str]]
    promoted: set[tuple[str, str]]

    def nodes(self, resource: str, promoted: bool = False) -> set[str]:
        """The nodes that have the whole resource."""
        pairs = self.promoted if promoted else self.started
        return {node for node in self.cib.nodes if all((member, node) in pairs for member in self.cib.members[resource])}


def schedule(directory: Path, cib: RandomCib, online: list[str]) -> Placement:
    states = {True: 'in_ccm="true" crmd="online" join="member" expected="member"', False: 'in_ccm="false" crmd="offline" join="down" expected="down"'}
    status = "".join(f'<node_state id="{i}" uname="{node}" {states[node in online]}/>' for i, node in enumerate(cib.nodes, 1))
    output = subprocess.run(["/usr/sbin/crm_simulate", "--run", "--xml-pipe"], input=cib.text.replace("<status/>", f"<status>{status}</status>"),
                            env={"CIB_shadow_dir": str(directory)}, capture_output=True, text=True, check=True, timeout=60).stdout
    actions = re.findall(r"\* (Start|Promote) +(p\d+)\S* +\(.* (n\w) +\)(?!.*blocked)", output)
    return Placement(cib, {(name, node) for _, name, node in actions}, {(name, node) for action, name, node in actions if action == "Promote"})


def is_refuted(claim: str, placement: Placement) -> bool | None:
    """None for a sentence that is not about placement."""
    cib, nodes = placement.cib, placement.nodes
    if found := re.match(r"(\w+) (is barred from|never runs on) (\w+)", claim):
        return found[3] in nodes(found[1], "barred" in found[2] and found[1] in cib.promotable)
    if found := re.match(r"(\w+) can (run|be promoted) (?:only on (\w+)|on no node)", claim):
        return bool(nodes(found[1], found[2] != "run") - {found[3]})
    if found := re.match(r"Node (\w+) runs no resources", claim):
        return any(node == found[1] for _, node in placement.started)
    if found := re.match(r"Pacemaker does not (run|promote|start, stop or move|manage or monitor) (.*?)( and \d+ more)?\.", claim):
        names = cib.primitives if found[2] == "any resource" else found[2].split(", ")
        return any(nodes(member, found[1] == "promote") for name in names for member in cib.members[name])
    if found := re.search(r"never lets (the promoted instance of )?(\w+) share a node with (the promoted instance of )?(\w+)", claim):
        return bool(nodes(found[2], bool(found[1])) & nodes(found[4], bool(found[3])))
    if found := re.search(r"makes (\w+) wait for (\w+), and \w+ can (run|be promoted)", claim):
        return bool(nodes(found[1])) and not any(nodes(member, found[3] != "run") for member in cib.members[found[2]])
    return None


def claims_about(directory: Path, cib: RandomCib) -> list[str]:
    (directory / "cib.xml").write_text(cib.text)
    nodes = [f"{i}={node}" for i, node in enumerate(cib.nodes, 1)]
    causes, notes = (subprocess.run([f"{ROOT}/build/sim/cib/tool_cib", part, directory / "cib.xml", *nodes], capture_output=True, text=True, check=True,
                                    timeout=60).stdout for part in ("causes", "notes"))
    return causes.splitlines() + re.findall(r"(?m)^setting \S+ \d+ (.*)", notes)


@pytest.mark.parametrize("seeds", [range(8), pytest.param(range(8, 150), marks=pytest.mark.full("many CIBs"))], ids=["few", "many"])
def test_the_scheduler_refutes_no_claim(tmp_path: Path, seeds: range) -> None:
    checked, refuted = 0, set()
    for seed in seeds:
        cib = RandomCib(seed)
        claims = claims_about(tmp_path, cib)
        for online in [cib.nodes] + [[node] for node in cib.nodes]:
            placement = schedule(tmp_path, cib, online)
            verdicts = {claim: is_refuted(claim, placement) for claim in claims}
            checked += sum(verdict is not None for verdict in verdicts.values()) if placement.started else 0
            refuted |= {(seed, claim) for claim, verdict in verdicts.items() if verdict}
    assert not refuted
    assert checked > len(seeds)
