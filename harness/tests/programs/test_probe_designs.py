"""A design that probe has observed excuses only the losses that it explains."""

import json
import subprocess

import pytest

from harness.mutation import severity
from harness.support import ROOT, votesim

from .test_checked_account import account, commands
from .test_probe import probe
from .test_probe_cluster import run
from .test_requests import CHECK, IDLE, ids, keys

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

CRASH = ["--grace=5s", "--only=cluster-holder-crashed"]
JOURNAL = "/var/lib/journal.txt"
# It refuses each request that meets another on its node.
ONE_AT_A_TIME = "touch /run/$VOTESIM_REQUEST; sleep 0.1; n=$(ls /run/vsq* | wc -l); sleep 0.1; rm /run/$VOTESIM_REQUEST; [ $n = 1 ]"


@pytest.fixture
def graded(program, tmp_path):
    severity.build(tmp_path)
    return lambda grade, *options: probe(program, tmp_path, ["./graded", "cluster", "lost-write", grade], *options)


@pytest.mark.parametrize("bound", [1, 4, 60])
@pytest.mark.parametrize("grade, found", [("99", []), ("rare", ["lost-write:peer-failure"])])
def test_a_bounded_state_owes_the_words_within_its_bound(graded, bound, grade, found):
    done = graded(grade, *CRASH, *commands(f" | sort | tail -n {bound}"))
    assert f"only the newest {bound} items" in done.stdout, done.stdout + done.stderr
    assert (done.returncode, [each for each in ids(done) if each.startswith("lost-write")]) == (len(found), found), done.stderr


def test_the_files_of_probe_have_the_bound(program, graded, tmp_path):
    assert graded("rare", *CRASH, *commands(" | sort | tail -n 4"), "-o", "kept").returncode == 1
    assert "has_requests: 4" in (tmp_path / "kept/probe-cluster-start.yaml").read_text()
    statuses = [votesim(program, "run", "--programs", f"kept/probe-cluster-{name}.yaml", cwd=tmp_path).returncode for name in ("start", "holder-crashed")]
    assert statuses == [0, 1]


def test_a_state_whose_words_expire_has_no_bound(graded, tmp_path):
    recent = "; do [ -e /run/$word ] || date +%s > /run/$word; [ $(($(date +%s) - $(cat /run/$word))) -gt 30 ] || echo $word; done"
    done = graded("99", *CRASH, "--request", "./graded put $VOTESIM_REQUEST", "--state", f"for word in $(./graded list){recent}", "--json=r.json")
    assert account(tmp_path / "r.json")["lost-write"] == "not-applicable" and "have no fixed size" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize("state, status", [(" | sort | md5sum", 0), (" | wc -l", 2), (" | wc -c | md5sum", 2)])
def test_a_digest_depends_on_the_words(graded, state, status):
    done = graded("99", *CRASH, *commands(state))
    assert done.returncode == status and ("other words give the same states" in done.stderr) == bool(status), done.stdout + done.stderr


@pytest.mark.parametrize("at_start, keeps, found", [
    ("", "checked", []),
    (f"rm -f {JOURNAL}", "nothing", []),
    (f"[ ! -e {JOURNAL} ] || truncate -s 24 {JOURNAL}", "checked", ["lost-write:power-loss"]),
    (f"touch /var/lib/saved; cp /var/lib/saved {JOURNAL}; while sleep 100; do cp {JOURNAL} /var/lib/saved; done &", "snapshots", []),
])
def test_a_daemon_that_keeps_some_words_in_a_reboot_owes_all_old_ones(program, tmp_path, at_start, keeps, found):
    subprocess.run(["cc", f"{ROOT}/scenarios/programs/journal.c", "-lcpg", "-o", "journal"], cwd=tmp_path, check=True)
    done = probe(program, tmp_path, ["sh", "-c", f"{at_start}\nexec ./journal"], "--request", "./journal $VOTESIM_REQUEST",
                 "--state", f"cat {JOURNAL}", "--only=cluster-power-reboot", "--json=r.json",
                 "--known=disagree")  # It accepts writes before its node has joined, and never transfers its state.
    assert (done.returncode, ids(done)) == (len(found), found), done.stdout + done.stderr
    assert json.loads((tmp_path / "r.json").read_text())["facts"]["keeps"] == keeps


@pytest.mark.parametrize("condition, state", [("true", "checked"), (ONE_AT_A_TIME, "not-checked")])
def test_a_burst_needs_two_acknowledged_requests(program, graded, tmp_path, condition, state):
    done = graded("99", "--grace=5s", "--only=cluster-burst", "--json=r.json", *commands(request=f"{condition} && ./graded put $VOTESIM_REQUEST"))
    assert (done.returncode, account(tmp_path / "r.json")["burst"]) == (state != "checked", state), done.stdout + done.stderr
    done = run(program, tmp_path, IDLE, keys(condition, at_once=3), [CHECK, CHECK], "run")
    assert ("at_once checked nothing" in done.stdout + done.stderr) == (state != "checked"), done.stdout + done.stderr
