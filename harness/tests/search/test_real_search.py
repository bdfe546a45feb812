"""The transport of real daemons, faults of single packets, the search on random clusters, and --known."""

import json
import re

import pytest
import yaml

from harness.support import votesim
from harness.tests.reports.test_page import conf
from harness.tests.search.test_search_evidence import COROSYNC, assert_one_line_error, script

real = pytest.mark.needs("corosync")

# As a default build of corosync's development branch: it has neither udpu nor unencrypted traffic.
STRICT_BUILD = f"""if [ "$1" = -v ]; then {COROSYNC} -v | sed 's/^Built-in features:/& enforce_encryption without_udpu/'; exit; fi
grep -q 'transport: knet' /etc/corosync/corosync.conf && grep -q 'crypto_cipher: aes' /etc/corosync/corosync.conf || exit 8
exec {COROSYNC} "$@" """
# A defect that no start shows: the daemon dies when another node leaves.
DIES_AT_LEAVE = f"""[ "$1" = -v ] && exec {COROSYNC} -v
rm -f /run/log; mkfifo /run/log
while read -r line; do case $line in *'Members left'*) kill -s KILL $$;; esac; done </run/log &
exec {COROSYNC} "$@" 2>/run/log"""
TIE_BREAKERS = """scenario: s
cluster: {nodes: 4, quorum: {auto_tie_breaker: 1}}
steps:
  - start: all
  - partition: [[1], [2, 3, 4]]
  - partition: [[1, 3], [2, 4]]
"""


def write(directory, steps, head="cluster: {nodes: 2}\ntotem: {token: 600}"):
    (directory / "s.yaml").write_text(f"scenario: s\n{head}\nsteps:\n" + "".join(f"  - {step}\n" for step in steps))


def run_real(program, directory, *options):
    done = votesim(program, "run", *(options or ["--real"]), "s.yaml", cwd=directory)
    assert done.returncode == 0, done.stdout + done.stderr
    return done


def expect_in_conf(*lines):
    return f"{{run: {{node: 1, command: cat /etc/corosync/corosync.conf}}, expect: {{output: {json.dumps(lines)}}}}}"


@real
@pytest.mark.parametrize("build, totem, lines", [
    ("--real", "{}", ["transport: knet"]),
    ("--real", "{transport: udpu}", ["transport: udpu"]),
    ("--real", "{transport: knet, window_size: 20}", ["transport: knet", "window_size: 20"]),
    ("--real=strict", "{}", ["transport: knet", "crypto_cipher: aes256", "crypto_hash: sha256"]),
    ("--real=strict", "{transport: knet, crypto_cipher: aes128}", ["crypto_cipher: aes128", "crypto_hash: sha256"]),
])
def test_the_transport_suits_the_scenario_and_the_build(program, tmp_path, build, totem, lines):
    script(tmp_path / "strict", STRICT_BUILD)
    write(tmp_path, ["{start: all, expect: {quorate: true}}", expect_in_conf(*lines)], f"cluster: {{nodes: 1}}\ntotem: {totem}")
    run_real(program, tmp_path, build, "--programs")


@real
def test_udpu_on_a_build_without_it_is_one_error(program, tmp_path):
    script(tmp_path / "strict", STRICT_BUILD)
    write(tmp_path, ["start: all"], "cluster: {nodes: 2}\ntotem: {transport: udpu}")
    assert_one_line_error(votesim(program, "run", "--real=strict", "s.yaml", cwd=tmp_path), "built without udpu")


@real
def test_files_that_need_udpu_are_named_before_a_directory_is_run(program, tmp_path):
    script(tmp_path / "strict", STRICT_BUILD)
    write(tmp_path, ["start: all"], "cluster: {nodes: 1}")
    (tmp_path / "udpu.yaml").write_text("scenario: u\ncluster: {nodes: 1}\ntotem: {transport: udpu}\nsteps: [start: all]\n")
    done = votesim(program, "run", "--real=strict", ".", cwd=tmp_path)
    assert done.returncode == 0 and re.match(r"votesim: this corosync has only knet.*\n  \S*udpu.yaml\n", done.stderr) and "1 not run" in done.stdout


@real
def test_a_reload_raises_the_version_of_the_file(program, tmp_path):
    write(tmp_path, ["start: all", "reload: {totem: {token: 1s}}", expect_in_conf("config_version: 4")], "cluster: {nodes: 1}\ntotem: {config_version: 3}")
    run_real(program, tmp_path, "--real", "--programs")


@real
def test_an_mtu_drops_only_larger_packets(program, tmp_path):
    write(tmp_path, ["link: {between: [[1], [2]], mtu: 60}", "{start: all, expect: {members: {1: [1]}}}",
                     "link: {between: [[1], [2]], mtu: 1500}", "{wait: 2s, expect: {members: {1: [1, 2]}}}"])
    run_real(program, tmp_path)


@real
@pytest.mark.parametrize("delay, rings", [("0s", 2), ("5ms", 1)])
def test_a_node_whose_own_packets_are_late_forms_no_ring_of_its_own(program, tmp_path, delay, rings):
    write(tmp_path, ["start: all", f"link: {{from: 1, to: 1, latency: {delay}}}", "crash: 1", "{start: 1, after: 10ms}"])
    events = [json.loads(line) for line in run_real(program, tmp_path, "--real", "--trace", "-", "--trace-all").stdout.splitlines() if line.startswith("{")]
    assert sum(event.get("step") == 3 and event.get("node") == 1 and "A new membership" in event.get("text", "") for event in events) == rings


@pytest.mark.parametrize("options", [pytest.param(["--real"], marks=real), ["-q"]])
def test_a_path_is_cut_when_all_its_links_are(program, tmp_path, options):
    write(tmp_path, ["start: all", "link: {between: [[1], [2]], number: 0, up: false}", "{wait: 5s, expect: {quorate: true}}",
                     "{link: {between: [[1], [2]], number: 1, up: false}, expect: {quorate: false}}"], "cluster: {nodes: 2, links: 2}\ntotem: {token: 600}")
    run_real(program, tmp_path, *options)


@pytest.mark.parametrize("step, totem, words", [
    ("link: {between: [[1], [2]], mtu: 1400}", "{}", "the simulator cannot tell the effect of an mtu: run with --real"),
    ("link: {from: 1, to: 1, latency: 1ms}", "{}", "own packets: run with --real"),
    ("link: {from: 1, to: 2, number: 1, up: false}", "{}", "the cluster has 1 link"),
    ("reload: {totem: {transport: udpu}}", "{transport: knet}", "a reload cannot change it"),
    ("wait: 1s", "{transport: udpu, crypto_hash: sha1}", "only knet has it"),
    ("wait: 1s", "{transport: knte}", "did you mean 'knet'"),
])
def test_what_cannot_run_is_an_error(program, tmp_path, step, totem, words):
    write(tmp_path, ["start: all", step], f"cluster: {{nodes: 2}}\ntotem: {totem}")
    done = votesim(program, "run", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and words in done.stderr, done.stderr


@pytest.mark.parametrize("command", ["run", "swarm", "explore"])
def test_an_unknown_id_is_an_error_with_a_suggestion(program, command):
    done = votesim(program, command, "--known", "cpg-gost", "s.yaml")
    assert done.returncode == 2 and "did you mean 'cpg-ghost'?" in done.stderr


@pytest.mark.parametrize("command", ["run s.yaml", "explore --depth 2 s.yaml", "explore --depth 2 c.conf"])
def test_only_the_ids_of_a_finding_accept_it(program, tmp_path, command):
    (tmp_path / "s.yaml").write_text(TIE_BREAKERS)
    (tmp_path / "c.conf").write_text(conf(4, auto_tie_breaker=1))
    statuses = [votesim(program, *command.split(), *(f"--known={one}" for one in ids), cwd=tmp_path).returncode
                for ids in (["cpg-ghost"], ["I1", "I2", "I3"], ["atb-two-tie-breakers", "I3"])]
    assert statuses == [1, 0, 0]


def test_swarm_says_which_id_accepts_a_finding_and_still_lists_it(program, tmp_path):
    (tmp_path / "c.conf").write_text(conf(4, auto_tie_breaker=1))
    first = votesim(program, "swarm", "--runs", "300", "c.conf", cwd=tmp_path)
    ids = re.findall(r"to accept it: --known (\S+)", first.stdout)
    again = votesim(program, "swarm", "--runs", "300", *(f"--known={one}" for one in ids), "c.conf", cwd=tmp_path)
    assert (first.returncode, again.returncode) == (1, 0)
    assert re.findall(r"accepted by --known (\S+)", again.stdout) == ids


@real
def test_a_search_on_a_strict_build_runs(program, tmp_path):
    script(tmp_path / "strict", STRICT_BUILD)
    done = votesim(program, "swarm", "--real=strict", "--runs", "1", "--nodes", "2", "--events", "1", cwd=tmp_path)
    assert (done.returncode, done.stdout) == (0, "1 run with real daemons on random clusters: 0 findings\n"), done.stderr


@real
@pytest.mark.full
def test_a_blind_search_finds_a_defect_and_shrinks_it_to_a_scenario_that_reproduces_it(program, tmp_path):
    script(tmp_path / "build", DIES_AT_LEAVE)
    done = votesim(program, "swarm", "--real=build", "--runs", "3", "--nodes", "2", "--events", "2", "--format", "json", cwd=tmp_path, timeout=500)
    finding = next(each for each in json.loads(done.stdout)["findings"] if each["id"] == "no-abort")
    scenario = yaml.safe_load(finding["scenario"])
    assert done.returncode == 1 and "workload" not in scenario and len(scenario["steps"]) <= 3
    assert "transport" in scenario["totem"] and set(scenario["totem"]) <= {"transport", "token", "token_coefficient"}
    (tmp_path / "s.yaml").write_text(finding["scenario"])
    assert "no-abort" in votesim(program, "run", "--real=build", "s.yaml", cwd=tmp_path).stderr
    run_real(program, tmp_path)


@real
def test_a_shrunk_scenario_refers_to_its_corosync_conf_and_has_no_needless_choices(program, tmp_path):
    (tmp_path / "c.conf").write_text(conf(1))
    write(tmp_path, ["{start: all, expect: {quorate: false}}"], "cluster: {corosync_conf: c.conf}\nchoices: {program: {3: 1}}")
    scenario = yaml.safe_load(votesim(program, "shrink", "--real", "s.yaml", cwd=tmp_path).stdout)
    assert scenario["cluster"] == {"corosync_conf": str((tmp_path / "c.conf").resolve())} and not scenario.get("choices")
