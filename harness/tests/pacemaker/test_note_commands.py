"""The command under a note on the CIB, run with pcs and crmsh: it is accepted, and the note is gone afterwards."""

import os
import re
import subprocess
from pathlib import Path

import pytest

from harness.support import need
from harness.tests.pacemaker.fencing_inputs import device, pairs
from harness.tests.pacemaker.test_causes import DB, DRBD, PROXY, VIP_THEN_WEB, WEB, WITH_DB, cluster, meta, primitive, printed

pytestmark = pytest.mark.full("pcs and crmsh")


def with_monitor(resource: str, attributes: str) -> str:
    """A CIB in which only this resource lacks a working monitor."""
    text = cluster(resource.replace('"Dummy"/>', f'"Dummy"><operations><op id="m" name="monitor" {attributes}/></operations></primitive>'))
    return text.replace(primitive("vip", "heartbeat:IPaddr2"), "")


def left_behind(name: str, score: str) -> str:
    return cluster("", f'<rsc_location id="{name}" rsc="vip" node="south" score="{score}"/>')


CASES = [
    ("no-monitor", with_monitor(WEB, 'interval="0"')),
    ("no-monitor-of-primary", with_monitor(DB, 'interval="9s"')),
    ("no-quorum-policy", cluster(primitive("dlm", "pacemaker:controld"), properties={"no-quorum-policy": "ignore"})),
    ("cli-prefer", left_behind("cli-prefer-vip", "INFINITY")),
    ("cli-ban", left_behind("cli-ban-vip-on-south", "-INFINITY")),
    ("cli-ban", left_behind("cli-standby-vip", "-INFINITY")),
    ("two-way-order", cluster(WEB, '<rsc_order id="back" first="vip" first-action="stop" then="web" then-action="start"/>')),
    ("device-nodes", cluster(devices=device("bmc", "fence_ipmilan", ip="192.0.2.1", pcmk_host_check="none"))),
    ("method-cycle", cluster(devices=device("bmc", "fence_ipmilan", ip="192.0.2.1", method="cycle"))),
    ("priority-fencing-delay", cluster(properties={"priority-fencing-delay": "15s"})),
    ("container-attribute-target", cluster(WEB.replace("/>", f'>{meta("m", {"container-attribute-target": "host"})}</primitive>'))),
    ("utilization", cluster(WEB.replace("/>", f'><utilization id="u">{pairs("u", {"cpu": "1"})}</utilization></primitive>'),
                            properties={"placement-strategy": "balanced"})),
    ("loose-address", cluster(WEB)),
    ("loose-order", cluster(WEB, VIP_THEN_WEB)),
    ("loose-clone", cluster(PROXY)),
    ("loose-clone", cluster(DB)),
    ("loose-drbd", cluster(DRBD, WITH_DB)),
    ("loose-drbd", cluster(DRBD, '<rsc_order id="ord" first="dbs" first-action="promote" then="fs" then-action="start"/>')),
]


@pytest.mark.parametrize("tool", ["pcs", "crm"])
@pytest.mark.parametrize("code, text", CASES, ids=[code for code, _ in CASES])
def test_the_command_removes_its_note(tmp_path: Path, code: str, text: str, tool: str) -> None:
    need(tool, "pcs" if tool == "pcs" else "crmsh")
    pattern, path = rf"(?m)^\S+ {code} .*\n +(?P<pcs>.*)\n +(?P<crm>.*)", tmp_path / "cib.xml"
    text = text.replace("<cib ", '<cib crm_feature_set="3.16.1" ')  # pcs needs it to apply a change
    notes = list(re.finditer(pattern, printed(tmp_path, "notes", text)))
    assert notes
    for note in notes:
        command = note[tool].replace("pcs ", f"pcs -f {path} ").replace("NODE", "north").replace("NUMBER", "4").replace("RESOURCE", "vip")
        done = subprocess.run(["sh", "-c", command], capture_output=True, text=True, stdin=subprocess.DEVNULL, check=False, timeout=100,
                              env=os.environ | {"CIB_file": str(path), "HOME": str(tmp_path)})
        assert done.returncode == 0, f"{command}\n{done.stdout}{done.stderr}"
    assert not re.search(pattern, printed(tmp_path, "notes", path.read_text()))
