"""A report on services says so if it was interrupted after its first search."""

import os
import pty
import select
import signal
import subprocess

import pytest

from harness.conform.cibs import corosync_conf

pytestmark = pytest.mark.full("long searches with Pacemaker")

UNFENCED = """<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="options"><nvpair id="off" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="alfa"/><node id="2" uname="bravo"/></nodes>
<resources><primitive id="web" class="ocf" provider="heartbeat" type="apache"/></resources><constraints/></configuration></cib>
"""


@pytest.mark.parametrize("progress, options", [(b"verifying advice", []), (b"with the changes", ["--try", "fencing"])])
def test_a_late_interrupt_is_reported(program, tmp_path, progress, options):
    (tmp_path / "cib.xml").write_text(UNFENCED)
    (tmp_path / "corosync.conf").write_text(corosync_conf(["alfa", "bravo"], {"two_node": 1}))
    terminal, stderr = pty.openpty()
    command = ["env", "TERM=xterm", program, "explore", "corosync.conf", "--cib", "cib.xml", "--depth", "1", *options]
    with subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, stderr=stderr, text=True) as run:
        shown = b""
        while progress not in shown:
            assert run.poll() is None, shown
            shown += os.read(terminal, 4096) if select.select([terminal], [], [], 1)[0] else b""
        run.send_signal(signal.SIGINT)
        printed = run.communicate()[0]
    os.close(terminal)
    os.close(stderr)
    assert run.returncode == -signal.SIGINT and "INTERRUPTED" in printed, printed
    assert "Recommended change" not in printed and "Caution" not in printed, printed
