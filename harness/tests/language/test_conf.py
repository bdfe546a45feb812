"""votesim check agrees with real corosync about a corosync.conf, including the error messages."""

import json
import subprocess

import pytest

from harness.conform.conf import real_corosync, verdicts
from harness.conform.conf.generate import cases, conf
from harness.support import in_real_time, votesim


@pytest.fixture(scope="module")
def answers(program, tmp_path_factory):
    """votesim's result for every recorded file, as corosync 3.1.7."""
    directory = tmp_path_factory.mktemp("conf")
    paths = [directory / f"{number:04}.conf" for number, _ in enumerate(verdicts.read())]
    for path, kept in zip(paths, verdicts.read()):
        path.write_bytes(kept.case.text.encode("latin-1"))
    done = subprocess.run([program, "check", "--json", "--corosync", "3.1.7", *map(str, paths)], capture_output=True, text=True, check=False)
    assert done.stderr == ""
    return [json.loads(line) for line in done.stdout.splitlines()]


def test_verdicts_are_those_of_corosync(answers):
    kept = verdicts.read()
    assert len(answers) == len(kept) >= 300
    different = []
    for (case, verdict), answer in zip(kept, answers):
        refusals = [refusal for refusal in answer["refusals"] if not refusal["at_start"]]
        logged = "\n".join(refusal["logged"] for refusal in refusals)
        if verdict.accepted() == bool(refusals) or (not verdict.crashed() and logged != verdict.errors):
            different.append(f"{case.name}: expected {verdict.status} {verdict.errors!r}, got {logged!r}")
    assert different == []


def test_accepted_and_rejected_files_are_recorded():
    taken = sum(kept.verdict.accepted() for kept in verdicts.read())
    assert 100 < taken < len(verdicts.read()) - 100


def test_files_are_those_of_the_generator():
    """After changing the generator, record corosync's results again: python3 -m harness.conform.conf.verdicts."""
    assert [kept.case for kept in verdicts.read()] == cases()


@in_real_time(real_corosync.why_unavailable())
def test_real_corosync_still_agrees():
    with real_corosync.Sandbox() as sandbox:
        for case, verdict in verdicts.read()[::50]:
            answer = sandbox.check(case.text.encode("latin-1"))
            assert answer.status == verdict.status, case.name
            assert answer.crashed() or answer.errors == verdict.errors, case.name


# ---- votesim check -------------------------------------------------------------------

PLAIN = conf()
BY_VERSION = conf(quorum="votes: 1\u00a0")


def check(program, tmp_path, text, *options, stdin=False):
    path = tmp_path / "corosync.conf"
    path.write_bytes(text.encode("latin-1"))
    with path.open("rb") as file:
        return subprocess.run([program, "check", *options, "-" if stdin else path.name], cwd=tmp_path, stdin=file, capture_output=True, text=True, check=False)


def test_a_file_that_corosync_accepts(program, tmp_path):
    done = check(program, tmp_path, PLAIN)
    assert (done.returncode, done.stderr) == (0, "")
    assert done.stdout.splitlines() == [
        "corosync.conf: corosync 3.1.7 to 3.1.10 start with this file", "  2 nodes: 1 (anna), 2 (bert)",
        "  The default build of corosync 3.2.0 turns encryption on: an upgraded node needs an authkey, and cannot join the older nodes."]
    assert check(program, tmp_path, PLAIN, stdin=True).stdout.startswith("-: corosync 3.1.7 to 3.1.10 start with this file\n")


def test_a_file_that_corosync_refuses(program, tmp_path):
    done = check(program, tmp_path, conf("token: 100"))
    assert (done.returncode, done.stdout) == (2, "")
    assert done.stderr.splitlines() == [
        "corosync.conf:3: corosync 3.1.7 to 3.1.10 do not start with this file: Not appropriate token or token_retransmits_before_loss_const value set",
        "  the effective token timeout, here 100 ms, must be at least 126 ms"]


def test_the_rejecting_versions_are_named(program, tmp_path):
    done = check(program, tmp_path, BY_VERSION)
    assert done.returncode == 2
    assert "corosync.conf:18: corosync 3.1.7 does not start with this file: " in done.stderr
    assert "corosync 3.1.9 and 3.1.10 start with it" in done.stderr
    assert check(program, tmp_path, BY_VERSION, "--corosync", "3.1.7").returncode == 2
    assert check(program, tmp_path, BY_VERSION, "--corosync", "3.1.9").returncode == 0
    udpu = conf("transport: udpu")
    assert check(program, tmp_path, udpu, "--corosync", "3.2.0").returncode == 2
    assert check(program, tmp_path, udpu, "--corosync", "next").returncode == 2
    assert "--corosync expects 3.1.7, 3.1.9, 3.1.10 or 3.2.0, not '3.0'" in check(program, tmp_path, udpu, "--corosync", "3.0").stderr


@pytest.mark.parametrize("totem, words", [
    ("transport: udpu", "does not start: its default build does not include the udpu transport (line 3)"),
    ("secauth: off", "does not start: its default build does not support unencrypted clusters (line 3)"),
    ("token: 3000", "an upgraded node needs an authkey, and cannot join the older nodes"),
    ("crypto_hash: sha256", "turns encryption on"),
    ("secauth: on", ""),
])
def test_what_an_upgrade_does(program, tmp_path, totem, words):
    for done in check(program, tmp_path, conf(totem)), votesim(program, "explore", "--depth", "1", tmp_path / "corosync.conf"):
        assert done.returncode == 0 and words in " ".join(done.stdout.split()) and ("3.2.0" in done.stdout) == bool(words), done.stdout


@pytest.mark.parametrize("version, totem, starts", [
    ("3.2.0", "crypto_cipher: aes256", True), ("3.1.7", "crypto_cipher: aes256", False), ("3.2.0", "crypto_cipher: aes256;crypto_hash: none", False),
    ("3.2.0", "transport: udpu", True), ("3.2.0", "secauth: off", True),  # as a build with these features does
])
def test_simulated_nodes_read_the_file_as_their_version(program, tmp_path, version, totem, starts):
    (tmp_path / "c.conf").write_text(conf(totem))
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{corosync: {version}, corosync_conf: c.conf}}\n"
                                     "steps: [{start: all, expect: {quorate: {all: true}}}]\n")
    done = votesim(program, "run", tmp_path / "s.yaml")
    assert (done.returncode == 0, "requires crypto_hash" in done.stderr) == (starts, not starts), done.stderr


def test_the_default_hash_counts_in_a_comparison_and_for_the_key(program, tmp_path):
    (tmp_path / "a.conf").write_text(conf("crypto_cipher: aes256"))
    (tmp_path / "b.conf").write_text(conf("secauth: on"))
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {corosync: 3.2.0, corosync_conf: a.conf, overrides: {2: {authkey: other}}}\n"
                                     "steps: [{start: all, expect: {members: {1: [1], 2: [2]}}}]\n")
    assert votesim(program, "run", "s.yaml", cwd=tmp_path).returncode == 0
    assert "No differences" in votesim(program, "explore", "--depth=1", "--corosync=3.2.0", "a.conf", "--compare=b.conf", cwd=tmp_path).stdout


def test_votequorum_errors_are_reported_too(program, tmp_path):
    done = check(program, tmp_path, conf(quorum="two_node: 1;device {;model: net;votes: 1;}"))
    assert done.returncode == 2
    assert "two_node and quorum device cannot be configured at the same time!" in done.stderr


DEVICE = "device {;model: net;%snet {;host: 10.0.0.9;algorithm: ffsplit;};}"
SETTINGS_THAT_EXCLUDE_EACH_OTHER = [
    # quorum section, a part of the error, the section without the setting in the line that it names
    ("two_node: 1;" + DEVICE % "votes: 1;", "two_node and quorum device", DEVICE % "votes: 1;"),
    ("last_man_standing: 1;" + DEVICE % "votes: 1;", "with last_man_standing", DEVICE % "votes: 1;"),
    ("auto_tie_breaker: 1;" + DEVICE % "votes: 1;", "with auto_tie_breaker", DEVICE % "votes: 1;"),
    ("allow_downscale: 1;" + DEVICE % "votes: 1;", "with allow_downscale", DEVICE % "votes: 1;"),
    ("expected_votes: 2;" + DEVICE % "", "votes must be specified", DEVICE % "votes: 1;"),
    ("expected_votes: 2;" + DEVICE % "votes: 3;", "expected_votes counts the votes of all nodes", DEVICE % "votes: 1;"),
]


@pytest.mark.parametrize("quorum, message, instead", SETTINGS_THAT_EXCLUDE_EACH_OTHER)
@pytest.mark.parametrize("command", ["check", "explore"])
def test_a_refusal_names_the_line_and_picks_no_setting(program, tmp_path, command, quorum, message, instead):
    """corosync's own message does not say which line to look at."""
    totem = "cluster_name: demo"
    (tmp_path / "corosync.conf").write_text(conf(totem, quorum=quorum))
    done = subprocess.run([program, command, "corosync.conf"], cwd=tmp_path, capture_output=True, text=True, check=False)
    output = done.stdout + done.stderr
    assert done.returncode == 2 and "configuration error: " in output
    assert message in output and ("corosync.conf:19: " in output or "corosync.conf (line 19)" in output), output
    assert "What to do" not in output and "Choose" not in output
    (tmp_path / "corosync.conf").write_text(conf(totem, quorum=instead))
    assert check(program, tmp_path, conf(totem, quorum=instead)).returncode == 0
    assert "exits at startup" not in check(program, tmp_path, conf(totem, quorum=instead)).stdout


@pytest.mark.parametrize("net, message", [
    ("algorithm: 50:50", "Unknown decision algorithm 50:50\n  the algorithms are ffsplit, lms and 2nodelms\n"),
    ("keep_active_partition_tie_breaker: maybe", "tie_breaker value is not valid.\n  the values are on and off\n"),
    ("connect_timeout: 5", "in range <1000,120000>\n  the unit is milliseconds\n"),
])
def test_the_valid_values_for_a_device_that_exits(program, tmp_path, net, message):
    done = check(program, tmp_path, conf("cluster_name: demo", quorum=DEVICE.replace("algorithm: ffsplit", net) % "votes: 1;"))
    assert message in done.stdout


def test_features_that_are_off_are_not_listed(program, tmp_path):
    done = check(program, tmp_path, conf(quorum="auto_tie_breaker: 1;auto_tie_breaker_node: anna"))
    assert "quorum options" not in done.stdout and "auto_tie_breaker is disabled" in done.stdout


def test_files_are_recognized_by_content(program, tmp_path):
    (tmp_path / "a.yaml").write_text(PLAIN)
    (tmp_path / "b.conf").write_text("scenario: s\ncluster: {nodes: 2}\nsteps: [{start: all}]\n")
    (tmp_path / "c.conf").write_text(conf(quorum="quorum_vote: 1"))
    done = subprocess.run([program, "check", "a.yaml", "b.conf", "c.conf"], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr) == (0, "")
    assert "a.yaml: corosync 3.1.7 to 3.1.10 start with this file" in done.stdout
    assert "line 18: corosync ignores the unknown setting 'quorum_vote' in quorum." in done.stdout
    assert done.stdout.endswith("1 scenario in 1 file: all valid\n")


def test_json_output_is_complete(program, tmp_path):
    done = check(program, tmp_path, BY_VERSION, "--json")
    answer = json.loads(done.stdout)
    assert (answer["corosync_conf"], answer["taken"], answer["corosync"]) == ("corosync.conf", False, ["3.1.7", "3.1.9", "3.1.10"])
    assert [(refusal["corosync"], refusal["line"]) for refusal in answer["refusals"]] == [(["3.1.7"], 18)]
    assert [(node["nodeid"], node["name"], node["votes"]) for node in answer["nodes"]] == [(1, "anna", 1), (2, "bert", 1)]


def test_without_a_provider_there_is_no_quorum(program, tmp_path):
    done = check(program, tmp_path, PLAIN.replace("provider", "provdier"))
    assert done.stdout.splitlines()[0] == "corosync.conf: corosync 3.1.7 to 3.1.10 start with this file, but the cluster has NO QUORUM"
    assert "Did you mean 'provider'?" in done.stdout


def test_a_one_line_corosync_conf_is_recognized(program, tmp_path):
    done = check(program, tmp_path, PLAIN.replace("\n", " "))
    assert done.stderr.splitlines() == [
        "corosync.conf:1: corosync 3.1.7 to 3.1.10 do not start with this file: Extra characters after opening bracket '{'",
        "  put each setting, and each '}', on its own line"]


def test_a_file_from_pcs_has_no_warnings(program, tmp_path):
    done = check(program, tmp_path, conf("cluster_name: hacluster;transport: knet;crypto_cipher: aes256;crypto_hash: sha256;cluster_uuid: e810db3a45da"))
    assert len(done.stdout.splitlines()) == 2


def test_nodes_on_link_1_alone_run(program, tmp_path):
    """Real daemons start too, if each host name matches its node's name."""
    nodes = tuple(f"name: n{i};nodeid: {i};ring1_addr: 10.8.1.{i}" for i in (1, 2, 3))
    (tmp_path / "corosync.conf").write_text(conf(nodes=nodes))
    (tmp_path / "run.yaml").write_text("scenario: s\ncluster: {corosync_conf: corosync.conf}\nsteps:\n  - start: all\n    expect: {quorate: {all: true}}\n")
    done = subprocess.run([program, "run", "run.yaml"], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr) == (0, "")


@pytest.mark.parametrize("totem, splits", [("transport: udpu", True), ("transport: knet", False), ("", False)])
def test_a_path_fails_in_one_direction_with_udpu_only(program, tmp_path, totem, splits):
    """knet, the default transport, drops both directions of such a path. Swarm's random faults follow that too."""
    nodes = tuple(f"nodeid: {i};ring0_addr: 10.0.0.{i}" for i in (1, 2, 3))
    (tmp_path / "c.conf").write_text(conf(totem=totem, nodes=nodes))
    (tmp_path / "s.yaml").write_text(f"""scenario: s
cluster: {{corosync_conf: c.conf}}
steps:
  - start: all
  - link: {{from: 1, to: 2, up: false}}
    expect: {{split_brain: {str(splits).lower()}}}
""")
    done = subprocess.run([program, "run", "s.yaml"], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    found = subprocess.run([program, "swarm", "--runs", "300", "c.conf"], cwd=tmp_path, capture_output=True, text=True, check=False).stdout
    assert ("with a path cut in one direction" in found) == splits


@pytest.mark.parametrize("command", ["check", "explore"])
def test_utf_16_is_named(program, tmp_path, command):
    (tmp_path / "corosync.conf").write_bytes(PLAIN.encode("utf-16"))
    done = subprocess.run([program, command, "corosync.conf"], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 2
    assert "Line too long" in done.stderr
    assert "the file is UTF-16: save it as UTF-8" in done.stderr


@pytest.mark.parametrize("quorum, message", [
    ("two_nodes: 1", "corosync ignores the unknown setting 'two_nodes' in quorum. Did you mean 'two_node'?"),
    ("last_man_standing: 1;last_man_standing_window: 20", "last_man_standing_window: 20 is in milliseconds. Write 20000 for 20 s."),
])
def test_a_typo_that_changes_the_cluster_is_in_the_summary(program, tmp_path, quorum, message):
    """Every command that shows the cluster's behaviour prints the warning."""
    (tmp_path / "corosync.conf").write_text(conf(quorum=quorum))
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {corosync_conf: corosync.conf}\nsteps:\n  - start: all\n")

    def output(command, name):
        done = subprocess.run([program, command, name], cwd=tmp_path, capture_output=True, text=True, check=False)
        return " ".join(done.stdout.split())

    report = output("explore", "corosync.conf")
    assert report.index("Summary") < report.index(f"Line {17 + len(quorum.split(';'))}: {message}") < report.index("Configuration")
    assert report.count(message) == 1
    assert message in output("run", "s.yaml")
    assert message in output("lint", "s.yaml")
