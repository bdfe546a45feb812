"""The ids of probe's findings: how they group, what --known accepts, and what a finding shows."""

import json
import re
import shlex
import signal
import subprocess

import pytest

from harness.support import votesim

from .client_programs import build_client
from .test_probe import ROLE, probe

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

FEW = ["--grace=5s", "--only=quorum-[ilt]*[tsy]"]  # a loss of quorum, and some errors of each call


@pytest.fixture
def client(tmp_path):
    return build_client(tmp_path, "defects")


def ids(done):
    return sorted(re.findall(r"^  accept +--known (\S+)$", done.stdout + done.stderr, re.M))


@pytest.mark.parametrize("old, old_id, new, new_id", [
    ("crashes-at-loss", "crash:on_quorum", "crashes-at-error", "crash:track"),
    ("handles crashes-at-loss", "crash:on_quorum", "crashes-at-error", "crash:track"),
    ("waits-if-denied", "deaf:quorum_initialize", "waits-at-error", "deaf:quorum_trackstart"),
    ("waits-if-denied", "deaf:quorum_initialize", "never-tracks", "deaf:quorum-loss"),
])
def test_an_id_survives_an_edit_and_accepts_no_other_defect(program, tmp_path, client, old, old_id, new, new_id):
    assert ids(probe(program, tmp_path, [client, *old.split()], "--strict", *FEW, *ROLE)) == [old_id]
    build_client(tmp_path, "defects", "EDITED")
    accepted, changed = (probe(program, tmp_path, [client, *defects.split()], "--strict", "--known", old_id, *FEW, *ROLE) for defects in (old, f"{old} {new}"))
    assert accepted.returncode == 0 and f"known: {old_id}, in " in accepted.stdout, accepted.stderr
    assert changed.returncode == 1 and new_id in ids(changed) and old_id not in ids(changed)


def test_a_stripped_program_has_ids_without_offsets(program, tmp_path, client):
    subprocess.run(["strip", client], cwd=tmp_path, check=True)
    assert ids(probe(program, tmp_path, [client, "crashes-at-loss", "crashes-at-error"], "--grace=5s", "--only=quorum-[lt]*[t]")) == [
        "crash:defects/quorum-loss", "crash:defects/quorum_trackstart"]


@pytest.mark.parametrize("defect, expected", [("keeps-role", "needs-quorum:lost-connection"), ("never-tracks", "deaf:no-fault")])
def test_one_id_accepts_a_defect_of_many_scenarios_in_their_files_too(program, tmp_path, client, defect, expected):
    done = probe(program, tmp_path, [client, defect], *ROLE, "--grace=5s", "--strict", "-o", "kept", "--json=r.json", "--junit=r.xml")
    verdicts = [each for run in json.loads((tmp_path / "r.json").read_text())["runs"] for each in run["verdicts"] if "id" in each]
    assert ids(done) == [expected] and len(verdicts) > 2 and {each["id"] for each in verdicts} == {expected}
    assert len(re.findall(f'<failure [^>]*{expected}', (tmp_path / "r.xml").read_text())) == 1
    assert "# A tag with the name of a warning accepts that warning.\ntags:" in (tmp_path / "kept/probe-quorum-lost.yaml").read_text()
    formats = [f"--{name}={name}" for name in ("junit", "tap", "markdown", "github", "gitlab", "json")]
    again = votesim(program, "run", "-q", "--programs", "--strict", "--known", expected, "--known=crash:gone", *formats, "kept", cwd=tmp_path)
    assert again.returncode == 0 and re.findall(r"--known (\S+) matched nothing", again.stdout) == ["crash:gone"], again.stderr


def test_what_follows_is_a_line_of_the_finding(program, tmp_path, client):
    done = probe(program, tmp_path, [client, "never-tracks"], *ROLE, "--only=quorum-lost")
    assert ids(done) == ["deaf:quorum-loss"] and "  then      needs-quorum: it keeps the role" in done.stderr
    assert "defects's node loses quorum" in done.stderr and len(done.stderr.splitlines()) <= 25
    assert "1 scenario: 1 failed" in done.stdout
    assert "kept the role after 1 of these losses" in probe(program, tmp_path, [client, "never-tracks"], *ROLE, "-v", "--only=quorum-lost").stdout
    verbose = votesim(program, *shlex.split(re.search("reproduce (.*)", done.stderr)[1])[1:], cwd=tmp_path)
    assert all(f"\n  {label} " in verbose.stderr and f"\n  {label} " not in done.stderr for label in ("rule", "source", "scenario"))
    by_rule = probe(program, tmp_path, [client, "never-tracks"], *ROLE, "--only=quorum-lost", "--known=deaf")
    assert by_rule.returncode == 0 and "known: deaf:quorum-loss" in by_rule.stdout


def test_the_events_show_a_lost_connection_and_name_their_process(program, tmp_path, client):
    (tmp_path / "start.sh").write_text(f"{client} keeps-role; exit")
    done = probe(program, tmp_path, ["sh", "start.sh"], *ROLE, "--only=corosync-stopped")
    assert done.stdout.startswith("start.sh: 1 finding")
    for event in "start.sh[defects] is sent a quorum callback: quorate; members 1, 2, 3", "start.sh's corosync exits", "start.sh[defects] tries to connect":
        assert event in done.stderr


def test_a_crash_has_advice_only_after_an_error(program, tmp_path, client):
    for scenario, has_advice in ("quorum-lost", False), ("quorum-trackstart-library", True):
        done = probe(program, tmp_path, [client, "crashes-at-loss", "crashes-at-error"], f"--only={scenario}")
        assert (done.returncode, "\n  why " in done.stderr) == (1, has_advice)


def test_an_incomplete_survey_removes_no_file_and_does_not_pass(program, tmp_path, client):
    assert probe(program, tmp_path, [client], "-o", "kept", "--only=leave-and-join").returncode == 0
    files = set((tmp_path / "kept").iterdir())
    done = probe(program, tmp_path, [client, "crashes-at-leave"], "-o", "kept", "--force", "--known=crash")
    assert set((tmp_path / "kept").iterdir()) == files and "--force has removed no file" in done.stderr
    assert done.returncode == 2 and "a known finding kept the other scenarios from running" in done.stdout


def test_the_summary_names_an_interruption(program, tmp_path, client):
    with subprocess.Popen([program, "probe", "-j1", "--grace=1h", "--", client], cwd=tmp_path, stdout=subprocess.PIPE, text=True) as running:
        assert running.stdout.read(1) == "."
        running.send_signal(signal.SIGTERM)
        assert "was interrupted" in running.stdout.read()


@pytest.mark.parametrize("command, given, words", [("run", "crsh:main", "no finding can have"), ("run", "crash:", "no finding can have"),
                                                   ("run", "crash:a b", "no finding can have"), ("swarm", "crash:main", "only a whole rule")])
def test_a_wrong_id(program, command, given, words):
    done = votesim(program, command, "--known", given, "s.yaml")
    assert done.returncode == 2 and words in done.stderr


def test_a_reset_is_blamed_neither_for_the_steps_of_probe_nor_for_a_defect_of_corosync(program, tmp_path):
    done = votesim(program, "probe", "--strict", "--only=expected-votes", "--", build_client(tmp_path, "variants"), "resets", cwd=tmp_path)
    assert done.returncode == 0 and "a known defect of corosync" in " ".join(done.stdout.split()), done.stdout + done.stderr
    assert "1 scenario:" in done.stdout and "long-cut" not in done.stdout + done.stderr


@pytest.mark.parametrize("defect, expected", [("deadlocks", ["stuck:quorum-loss"]), ("never-tracks", ["deaf:quorum-loss", "stuck:quorum-loss"])])
def test_a_deadlock_in_a_callback_is_one_finding_with_its_stack(program, tmp_path, client, defect, expected):
    done = probe(program, tmp_path, [client, "ignores-term", defect], "--only=quorum-lost")
    assert (ids(done), "a deadlock" in done.stderr) == (expected, defect == "deadlocks"), done.stderr


@pytest.mark.parametrize("known, status", [("unread:no-fault", 1), ("unread:quorum-loss", 0)])
def test_a_connection_that_is_never_read_excuses_no_other_rule(program, tmp_path, client, known, status):
    assert probe(program, tmp_path, [client, "never-tracks"], "--only=quorum-lost", "--known", known).returncode == status


def test_the_events_show_the_quorum_callback_of_a_reload(program, tmp_path):
    done = probe(program, tmp_path, [build_client(tmp_path, "variants"), "needs-nodelist"], *ROLE, "--only=reload-takes-quorum")
    assert "is sent a quorum callback: not quorate" in done.stderr


def test_the_next_command_of_a_script_does_not_disconnect(program, tmp_path):
    loop = "while :; do corosync-quorumtool -s >/dev/null 2>&1 && echo serving; sleep 99; done"
    (tmp_path / "poll.sh").write_text(loop)
    done = probe(program, tmp_path, ["sh", "poll.sh"], *ROLE, "--only=corosync-stopped")
    assert " disconnects" in done.stderr and "[sleep] disconnects" not in done.stderr


@pytest.mark.parametrize("source, defect, threads", [("threads", "JOINS", 2), ("daemon", "IGNORES_TERM", 1)])
def test_a_hang_shows_the_main_thread_first(program, tmp_path, source, defect, threads):
    done = probe(program, tmp_path, [build_client(tmp_path, source, defect)], "--only=flapping")
    stacks = done.stderr.partition("\n  stack ")[2].split("another thread:")
    assert [" main " in stack for stack in stacks] == [True, False][:threads], done.stderr


@pytest.mark.parametrize("defects", [["IGNORES_HANGUP"], []])
def test_a_program_that_is_killed_for_a_spin_has_neither_exited_nor_given_up_its_role(program, tmp_path, defects):
    done = probe(program, tmp_path, [build_client(tmp_path, "backoff", *defects)], *ROLE, "-v", "--only=corosync-stopped")
    assert "it exited in 0 of 1 run" in done.stdout and ("gave the role up" in done.stdout) == (not defects), done.stdout


@pytest.mark.parametrize("defect, scenario, has_advice", [("resumes-never", "quorum-lost", False),
                                                          ("waits-after-error", "votequorum-getinfo-try-again-later", True)])
def test_a_missing_role_has_advice_only_after_an_error(program, tmp_path, defect, scenario, has_advice):
    done = probe(program, tmp_path, [build_client(tmp_path, "variants"), defect], *ROLE, "--strict", f"--only={scenario}")
    assert ("no-resume:" in done.stderr, "a correct client" in done.stderr) == (True, has_advice)
