"""`reboot` leaves the machine up, and says so where that matters."""

import pytest

from harness.support import votesim

from .machine_runs import write_scenario

pytestmark = pytest.mark.needs("namespaces")

PROGRAMS = {"app": {"node": 3, "boot": True, "run": "sleep 1d"}}


@pytest.mark.parametrize("steps, status, remark", [
    ([{"reboot": 3}], 1, "machine-stays-up"),
    ([{"reboot": {"node": "all", "down": "1m"}}], 1, "machine-stays-up"),
    ([{"reboot": 2}, {"restart": 3}], 0, None),
    ([{"stop": 3}, {"crash": 3}, {"start": 3}], 0, None),
    ([{"crash": 3}, {"crash": 3}, {"start": 3}], 0, "no effect"),
])
def test_only_a_misleading_step_gets_a_remark(program, tmp_path, steps, status, remark):
    write_scenario(tmp_path, [*steps, {"expect": {"exit": {"app": "running"}}}], {"nodes": 3}, programs=PROGRAMS)
    done = votesim(program, "run", "--programs", "--strict", "s.yaml", cwd=tmp_path)
    assert done.returncode == status
    assert [text for text in ("machine-stays-up", "no effect") if text in (done.stdout + done.stderr).lower()] == [remark] * bool(remark)
