"""The tests that `explore --save` writes for a healthy cluster fail after a dangerous change to its CIB, and pass after a harmless one."""

import re
import shutil

import pytest

from harness.conform.cibs import corosync_conf
from harness.support import missing, votesim

pytestmark = pytest.mark.full("long searches with Pacemaker")

OPTIONS = '<nvpair id="on" name="stonith-enabled" value="true"/>'
CIB = f"""<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="options">{OPTIONS}</cluster_property_set></crm_config>
<nodes><node id="1" uname="alfa"/><node id="2" uname="bravo"/></nodes>
<resources>
<primitive id="fence" class="stonith" type="fence_virsh"><instance_attributes id="fence-i">
<nvpair id="fence-i-h" name="pcmk_host_list" value="alfa bravo"/><nvpair id="fence-i-d" name="pcmk_delay_base" value="alfa:10;bravo:0"/>
</instance_attributes></primitive>
<group id="shop">
<primitive id="files" class="ocf" provider="heartbeat" type="Filesystem"><operations><op id="files-m" name="monitor" interval="20s"/></operations></primitive>
<primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2"><operations><op id="address-m" name="monitor" interval="10s"/></operations></primitive>
</group>
<clone id="data"><meta_attributes id="data-m"><nvpair id="data-m-p" name="promotable" value="true"/>
<nvpair id="data-m-x" name="promoted-max" value="1"/></meta_attributes>
<primitive id="database" class="ocf" provider="heartbeat" type="pgsqlms"><operations>
<op id="database-m" name="monitor" interval="15s" role="Promoted"/>
<op id="database-f" name="monitor" interval="16s" role="Unpromoted"/></operations></primitive></clone>
</resources><constraints/></configuration></cib>
"""
GROUP = CIB[CIB.index("<group"):CIB.index("</group>") + len("</group>")]

BAD = {  # the sequence that detects the change, the old text, the new text
    "no fencing": ("split", OPTIONS, OPTIONS.replace("true", "false")),
    "a dummy fencing device": ("split", "fence_virsh", "fence_dummy"),
    "a stop whose failure is ignored": ("files-fails-and-does-not-stop", '<op id="files-m"',
                                        '<op id="files-s" name="stop" interval="0s" on-fail="ignore"/><op id="files-m"'),
    "services that become a clone": ("split", GROUP, f'<clone id="everywhere">{GROUP}</clone>'),
    "two primaries": ("crash-alfa", 'name="promoted-max" value="1"', 'name="promoted-max" value="2"'),
    "a much longer monitor interval": ("files-fails-and-does-not-stop", 'interval="20s"', 'interval="320s"'),
    "a node that no device can fence": ("crash-bravo", 'value="alfa bravo"', 'value="alfa beta"'),
}
HARMLESS = {
    "other stickiness, monitor, description": (
        ("split", "crash-alfa"), [('interval="10s"', 'interval="45s" description="it &lt; they"'), ("</configuration>", '<rsc_defaults><meta_attributes id="d">'
                                  '<nvpair id="d1" name="resource-stickiness" value="200"/></meta_attributes></rsc_defaults></configuration>')]),
    "a new resource": (
        ("split", "files-fails-and-does-not-stop"), [(
            '<group id="shop">', '<primitive id="mail" class="systemd" type="postfix"/><group id="shop">')]),
}


@pytest.fixture(scope="module")
def saved(program, tmp_path_factory):
    """The directory of saved tests, and the scenario text of each fault sequence."""
    if not shutil.which("pacemakerd", path="/usr/sbin"):
        missing("Pacemaker", "pacemaker")
    directory = tmp_path_factory.mktemp("kept")
    (directory / "cib.xml").write_text(CIB)
    (directory / "corosync.conf").write_text(corosync_conf(["alfa", "bravo"], {"two_node": 1}))
    done = votesim(program, "explore", "corosync.conf", "--cib", "cib.xml", "--seeds", "1", "--depth", "1", "--save", "tests", cwd=directory, timeout=500)
    assert done.returncode == 0, done.stdout + done.stderr
    assert sorted(path.name for path in (directory / "tests").iterdir()) == ["cib.xml", "corosync.conf", "survived.yaml"]
    sequences = (directory / "tests" / "survived.yaml").read_text().split("---\n")
    return directory, {re.search("^scenario: (.*)$", sequence, re.M).group(1): sequence for sequence in sequences}


def run(program, saved, to, cib, sequences):
    for file in ("corosync.conf", "cib.xml"):
        shutil.copy(saved[0] / file, to)
    (to / "cib.xml").write_text(cib)
    (to / "kept.yaml").write_text("---\n".join(saved[1][sequence] for sequence in sequences))
    return votesim(program, "run", "--programs", ".", cwd=to, timeout=300)


@pytest.mark.parametrize("change", BAD)
def test_a_bad_change_fails(program, saved, tmp_path, change):
    sequence, before, after = BAD[change]
    assert before in CIB
    done = run(program, saved, tmp_path, CIB.replace(before, after), [sequence])
    assert done.returncode == 1 and f"FAILED {sequence}\n" in done.stderr, done.stdout + done.stderr


@pytest.mark.parametrize("change", HARMLESS)
def test_a_harmless_change_does_not(program, saved, tmp_path, change):
    sequences, changes = HARMLESS[change]
    cib = CIB
    for before, after in changes:
        assert before in cib
        cib = cib.replace(before, after)
    done = run(program, saved, tmp_path, cib, sequences)
    assert done.returncode == 0, done.stdout + done.stderr


def test_a_renamed_resource_fails_until_the_tests_have_its_name(program, saved, tmp_path):
    directory, sequences = saved
    cib = CIB.replace('id="address"', 'id="shop-address"')
    done = run(program, saved, tmp_path, cib, ["split"])
    assert done.returncode == 1 and "away checked nothing: Pacemaker never started address" in done.stderr, done.stdout + done.stderr
    done = run(program, (directory, {"split": sequences["split"].replace("address", "shop-address")}), tmp_path, cib, ["split"])
    assert done.returncode == 0, done.stdout + done.stderr
