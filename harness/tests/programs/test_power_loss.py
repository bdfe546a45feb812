"""`keeps`, `copies` and `at_once`, and probe's scenarios that cut the power."""

import re

import pytest
import yaml

from harness.mutation.request_store import DISK_VARIANTS, OPTIONS, build
from harness.support import votesim

from ..python.test_plugin import run_pytest
from .imitated_hosts import on_host
from .test_probe_cluster import run, violated_rules
from .test_requests import CHECK, IDLE, REAL, ids

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

ON = {"start": {"nodes": "all", "together": True}}
AGAIN = [{"wait": "2s"}, {"run": "app"}]
LAST = {"wait": "40s"}


def off(unsynced="lost", **more):
    return {"crash": {"node": "all", "unsynced": unsynced}, **more}


def keys(request="./ask put $VOTESIM_REQUEST", state="./ask list", at_once=1, **agree):
    common = {"program": "app", "within": "5s"}
    return {"requests": {**common, "command": request, "at_once": at_once}, "agree": {**common, "command": state, "has_requests": True, **agree},
            "tags": ["program-failed"]}


def probe(program, directory, service, variant, *options):
    return votesim(program, "probe", "-q", *OPTIONS, *options, "--", build(variant, directory, service), cwd=directory, timeout=600)


# ---- the keys ----

@pytest.mark.parametrize("variant, keeps, age, rules", [
    ("LATE_FSYNC", "acknowledged", "1s", ["lost-write"]),
    ("SOUND", "acknowledged", "1s", []),
    ("LATE_FSYNC", "checked", "60s", []),
    ("OK_MEMORY", "checked", "60s", ["lost-write"]),
    ("OK_MEMORY", "checked", "1s", []),
    ("OK_MEMORY", "nothing", "60s", []),
])
def test_keeps_decides_which_words_survive(program, tmp_path, variant, keeps, age, rules):
    done = run(program, tmp_path, build(variant, tmp_path, "ledger"), keys(keeps=keeps), [CHECK, {"wait": age}, off(), ON, LAST], "run", "--strict")
    assert (done.returncode, violated_rules(done)) == (len(rules), rules), done.stderr


@pytest.mark.parametrize("backend", [[], REAL, pytest.param(["--real-core"], marks=pytest.mark.needs("corosync"))])
def test_a_finding_tells_the_power_loss(program, tmp_path, backend):
    steps = [CHECK, off(), {"start": [2, 3]}, {"wait": "3s"}, {"start": 1}, LAST]
    done = run(program, tmp_path, build("LATE_FSYNC", tmp_path, "ledger"), keys(keeps="acknowledged"), steps, "run", "--twice", *backend)
    assert violated_rules(done) == ["lost-write"] and len(done.stderr.splitlines()) < 30, done.stderr
    assert re.search(r"app@1 acknowledged vsq.*all nodes lost power at .* discarded data of .*/var/lib/ledger.log\n"
                     r" +app@2.* returned at .*then app@1 at ", done.stderr, re.S), done.stderr


def test_each_id_accepts_only_its_own_words(program, tmp_path):
    run(program, tmp_path, build("OK_MEMORY", tmp_path, "ledger"), keys(keeps="acknowledged"), [CHECK, {"wait": "60s"}, off(), ON, LAST], "check")
    statuses = [votesim(program, "run", "--programs", "s.yaml", *(f"--known=lost-write:{each}" for each in known), cwd=tmp_path).returncode
                for known in (["unflushed", "after-restart"], ["power-loss"], ["unflushed", "power-loss"])]
    assert statuses == [1, 1, 0]


def test_a_wiped_disk_owes_nothing(program, tmp_path):
    steps = [CHECK, {"crash": {"node": "all", "wipe": True}}, ON, LAST]
    done = run(program, tmp_path, build("SOUND", tmp_path, "ledger"), keys(keeps="acknowledged"), steps)
    assert done.returncode == 0, done.stderr


def test_no_check_counts_until_all_nodes_are_back(program, tmp_path):
    store, steps = build("OK_WAITS_FOR_ALL", tmp_path, "ledger"), [CHECK, off(), {"start": [1, 2]}, LAST]
    done = run(program, tmp_path, store, keys(keeps="acknowledged"), steps, "run", "--strict")
    assert (done.returncode, violated_rules(done)) == (1, []) and "keeps was not checked" in done.stderr, done.stderr
    assert run(program, tmp_path, store, keys(keeps="acknowledged"), [*steps, {"start": 3}, LAST], "run", "--strict").returncode == 0


@pytest.mark.parametrize("line, steps, rules", [
    ("[ -e /var/lib/pid ] && echo locked >&2 && echo bye && exit 3", AGAIN, ["no-restart"]),
    ("[ -e /var/lib/pid ] && rm /var/lib/pid && exit 3", AGAIN, []),
    ("[ -e /var/lib/pid ] && exit 3", [], []),
    ("[ -e /var/lib/pid ] && sleep 1 && exit 3", [*AGAIN, {"isolate": 2, "after": "200ms"}, {"wait": "3s"}, {"heal": "all"}], []),
])
def test_an_instance_must_survive_its_second_start(program, tmp_path, line, steps, rules):
    requests = {"requests": keys("true")["requests"], "tags": ["program-failed"]}
    done = run(program, tmp_path, f"{line}; touch /var/lib/pid; {IDLE}", requests, [CHECK, {"crash": 2}, {"start": 2}, *steps, LAST])
    assert violated_rules(done) == rules, done.stderr
    assert not rules or re.search(r'app@2 has exited .* status 3 .*\n +its last error was "locked"', done.stderr), done.stderr


@pytest.mark.parametrize("damage, rules", [("test ! -e /var/lib/pid", ["no-restart"]), ("! rm /var/lib/pid", [])])
def test_a_supervisor_does_not_hide_a_daemon_that_cannot_start(program, tmp_path, damage, rules):
    line = f"while :; do {damage} && touch /var/lib/pid && {build('SOUND', tmp_path, 'ledger')}; sleep 1; done"
    done = run(program, tmp_path, line, keys(keeps="acknowledged"), [CHECK, {"crash": 2}, {"start": 2}, LAST])
    assert (done.returncode, violated_rules(done)) == (len(rules), rules), done.stderr


@pytest.mark.parametrize("copies, rules", [({"copies": 1}, ["applied-twice"]), ({"copies": 2}, []), ({}, [])])
def test_copies_bounds_each_word(program, tmp_path, copies, rules):
    done = run(program, tmp_path, IDLE, keys("echo $VOTESIM_REQUEST=$VOTESIM_REQUEST >> shared", "cat shared", **copies), [CHECK], "run", "--share=.")
    assert (done.returncode, violated_rules(done)) == (len(rules), rules), done.stderr


@pytest.mark.parametrize("properties, text", [
    (keys(keeps="all"), "keeps"),
    (keys(keeps=["checked"]), "nothing, checked or acknowledged"),
    (keys(copies=0), "1 to 1000"),
    (keys(at_once=0), "1 to 100"),
    (keys(keeps="checked", has_requests=False), "has_requests: true"),
    (keys(copies=1, has_requests=False), "has_requests: true"),
])
def test_bad_keys_give_status_2(program, tmp_path, properties, text):
    done = run(program, tmp_path, IDLE, properties, [CHECK])
    assert done.returncode == 2 and text in done.stderr, done.stderr


def test_shrink_keeps_the_keys_and_the_power_loss(program, tmp_path):
    steps = [{"pause": 2, "for": "1s"}, CHECK, off(), ON, LAST]
    run(program, tmp_path, build("NO_FSYNC", tmp_path, "ledger"), keys(keeps="acknowledged", copies=1, at_once=2), steps, "shrink", "--output", "small.yaml")
    small = yaml.safe_load((tmp_path / "small.yaml").read_text())
    assert (small["agree"]["keeps"], small["agree"]["copies"], small["requests"]["at_once"]) == ("acknowledged", 1, 2) and "pause" not in str(small)
    assert violated_rules(votesim(program, "run", "--programs", "small.yaml", cwd=tmp_path)) == ["lost-write"]


@pytest.mark.full("time")
@pytest.mark.parametrize("variant, status", [("NO_FSYNC", 1), ("SOUND", 0)])
def test_swarm_cuts_the_power(program, tmp_path, variant, status):
    done = run(program, tmp_path, build(variant, tmp_path, "ledger"), keys(keeps="acknowledged", copies=1), [CHECK, *AGAIN, LAST],
               "swarm", "--seed", "0", "--runs", "30", "--output", "found")
    assert done.returncode == status and ("lost-write:" in done.stdout + done.stderr) == bool(status), done.stdout + done.stderr


SESSION = """
import votesim

def test_power():
    with votesim.Cluster(nodes=3, programs={{"app": {{"node": "all", "boot": True, "run": "setsid -f ./store"}}}}, **{keys}) as cluster:
        cluster.step('[start: all, wait: 40s, crash: {{node: all, unsynced: lost}}, start: all, wait: 40s]')
"""


@pytest.mark.parametrize("variant, outcome", [("OK_MEMORY", "1 failed"), ("SOUND", "1 passed")])
def test_python_has_the_keys(program, tmp_path, variant, outcome):
    build(variant, tmp_path, "ledger")
    (tmp_path / "test_store.py").write_text(SESSION.format(keys=keys(keeps="acknowledged", copies=1, at_once=2)))
    output = run_pytest(tmp_path, "test_store.py")
    assert outcome in output and ("survives a power loss" in output) == (variant != "SOUND"), output


# ---- probe ----

@pytest.mark.parametrize("variant", [pytest.param(each, id=each.name, marks=[pytest.mark.full("time")] * (each.name != "LONGEST_WINS"))
                                     for each in DISK_VARIANTS if each.finding])
def test_probe_finds_each_defect_and_its_file_repeats_it(program, tmp_path, variant):
    done = probe(program, tmp_path, variant.service, variant.name, *["--durable"] * variant.is_durable, "--only", f"cluster-{variant.scenario}", "-o", "out")
    assert done.returncode == 1 and any(each.startswith(variant.finding) for each in ids(done)), done.stderr
    rerun = ["run", "--strict", "--programs", f"out/probe-cluster-{variant.scenario}.yaml"]
    assert sorted(ids(votesim(program, *rerun, cwd=tmp_path))) == sorted(ids(done))
    assert votesim(program, *rerun, *(f"--known={each}" for each in ids(done)), cwd=tmp_path).returncode == 0
    if variant.name == "LONGEST_WINS":
        assert "the state of store@1 seems to have won" in done.stderr
        assert len(list(tmp_path.glob("out/probe-cluster-power-*"))) == 11


@pytest.mark.full("time")
@pytest.mark.parametrize("service, variant, options, facts", [
    ("ledger", "SOUND", ["--durable", "--grace", "8s"], ["keeps: acknowledged", "copies: 1"]),
    ("ledger", "OK_WAITS_FOR_ALL", ["--durable"], ["keeps: acknowledged"]),
    ("ledger", "OK_LAZY", ["--grace", "8s"], ["keeps: checked"]),
    ("mirror", "SOUND", ["--durable", "two.yaml"], ["copies: 2", "12 scenarios: all passed"]),
])
def test_sound_services_pass(program, tmp_path, service, variant, options, facts):
    (tmp_path / "two.yaml").write_text("{scenario: two, cluster: {nodes: 2, quorum: {two_node: 1}}, totem: {transport: knet}, steps: [start: all]}")
    done = probe(program, tmp_path, service, variant, "-v", "--strict", "--only", "cluster-[bp]*", *options)
    assert done.returncode == 0 and all(each in done.stdout for each in facts), done.stdout + done.stderr


@pytest.mark.full("time")
def test_a_daemon_that_exits_without_quorum_is_started_only_where_there_is_power(program, tmp_path):
    done = votesim(program, "probe", "-qv", "--strict", "--durable", *OPTIONS, "--only", "cluster-power-s*", "--",
                   build("OK_EXITS", tmp_path, "mirror"), cwd=tmp_path, timeout=600)
    assert done.returncode == 0 and re.search("it exited in [1-9]", done.stdout), done.stdout + done.stderr


def test_a_daemon_that_stops_reading_its_disk_fails_its_baseline(program, tmp_path):
    options = ["--only", "cluster-power-loss", "--baseline", "known"]
    assert probe(program, tmp_path, "ledger", "OK_LAZY", *options, "--update").returncode == 0
    assert "fact copies 1\n" in (tmp_path / "known").read_text()
    done = probe(program, tmp_path, "ledger", "OK_MEMORY", *options)
    assert done.returncode == 1 and "keeps is nothing, and was checked" in done.stdout, done.stdout + done.stderr
    assert "a reboot of all nodes erases all words" in done.stdout and not ids(done)


@pytest.mark.full("time")
@pytest.mark.parametrize("state, status, text", [
    ("./ask list | sed p", 1, "copies is 2, and was 1"),
    ("./ask list | sed 1p", 1, "copies is any, and was 1"),
    ("./ask list", 0, "1 scenario: all passed"),
])
def test_more_copies_fail_a_baseline(program, tmp_path, state, status, text):
    (tmp_path / "known").write_text("# votesim baseline 2\nfact copies 1\n")
    done = probe(program, tmp_path, "ledger", "SOUND", "--only", "cluster-burst", "--baseline", "known", "--state", state)
    assert (done.returncode, "copies" in done.stdout) == (status, bool(status)) and text in done.stdout, done.stdout + done.stderr


@pytest.mark.full("time")
def test_losing_an_old_word_in_a_reboot_is_no_design(program, tmp_path):
    store = build("SOUND", tmp_path, "ledger")
    done = votesim(program, "probe", "-q", *OPTIONS, "--only", "cluster-power-reboot", "--",
                   "sh", "-c", f"[ ! -e /var/lib/ledger.log ] || sed -i /vsq0000/d /var/lib/ledger.log; exec {store}", cwd=tmp_path)
    assert ids(done) == ["lost-write:power-loss"] and "keeps: checked" in done.stdout, done.stdout + done.stderr


@pytest.mark.full("time")
def test_a_daemon_may_forget_its_setup(program, tmp_path):
    done = probe(program, tmp_path, "ledger", "OK_MEMORY", "--strict", "--only", "cluster-power-*", "--setup", "./ask put ready",
                 "--request", "./ask list | grep -q ready && ./ask put $VOTESIM_REQUEST", "--state", "./ask list | grep -q ready && ./ask list")
    assert done.returncode == 0 and "as if it had lost its setup" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize("options, text", [
    (OPTIONS[:2], "requires --request and --state"),
    (OPTIONS[2:], "requires --request and --state"),
    ([*OPTIONS[:2], "--state", "./ask list | md5sum"], "has_requests: false"),
])
def test_durable_refuses_what_it_cannot_check(program, tmp_path, options, text):
    done = votesim(program, "probe", "--durable", *options, "--", build("SOUND", tmp_path, "ledger"), cwd=tmp_path)
    assert (done.returncode, done.stdout) == (2, "") and text in done.stderr, done.stderr


@pytest.mark.parametrize("defect, rules", [("NO_FSYNC", ["lost-write:power-loss", "lost-write:unflushed"]), ("SOUND", [])])
def test_a_power_loss_reaches_data_in_the_working_directory(program, tmp_path, defect, rules):
    store = build(defect, tmp_path, "ledger", '-DDIRECTORY="."')
    done = votesim(program, "probe", "--durable", *OPTIONS, "--only", "cluster-power-loss", "--", store, cwd=tmp_path)
    assert (done.returncode, ids(done)) == (bool(rules), rules), done.stdout + done.stderr


@pytest.mark.needs("root")
@pytest.mark.parametrize("line, text", [("", "'ledger.log'"), ("date > /var/lib/started; ", "were wiped")])
def test_data_in_a_directory_without_an_overlay_never_passes_durable(program, tmp_path, line, text):
    (tmp_path / "volume").mkdir()
    store = build("NO_FSYNC", tmp_path, "ledger", '-DDIRECTORY="."')
    line += f"mkdir -p $(hostname); cd $(hostname); exec ../{store}"
    done = votesim([*on_host("volume"), program], "probe", "--durable", *OPTIONS, "--only", "cluster-power-loss", "--", "sh", "-c", line, cwd=tmp_path)
    assert (done.returncode, done.stdout) == (2, "") and text in done.stderr and "below /var/lib" in done.stderr, done.stderr


@pytest.mark.full("Pacemaker")
def test_pacemaker_lets_a_longer_history_win(program, tmp_path):
    done = votesim(program, "probe", "--only", "cluster-power-holder-ahead", "--setup", "crm_attribute -n stonith-enabled -v false",
                   "--request", "crm_attribute -n $VOTESIM_REQUEST -v 1", "--state", "cibadmin -Q", "--", "pacemakerd", cwd=tmp_path, timeout=900)
    assert ids(done) == ["lost-write:after-restart"] and "keeps: checked" in done.stdout, done.stderr
