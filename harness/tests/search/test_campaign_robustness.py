"""votesim campaign: exit status 0 is trustworthy, all results are from one build, users' files are kept, and signals lose nothing."""

import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import time

import jsonschema
import pytest

from harness.tests.schemas import schema
from harness.tests.sizes import sampled
from harness.support import ROOT, votesim
from .test_campaign import report
from harness.tests.reports.test_page import conf

PROGRAMS = f"{ROOT}/sim/search/campaign"
TWO_NODES = conf(2, two_node=1)
SCENARIO = "scenario: s\ncluster: {{corosync_conf: {conf}}}\nsteps: [start: all]\n"
SERVICE = """\
scenario: service
cluster: {{corosync_conf: {conf}}}
programs:
  service: {{node: 1, run: "{run}"}}
steps:
  - start: all
  - run: service
    expect: {{output: {{service: [ready]}}}}
  - wait: 1s
"""


@pytest.fixture
def here(tmp_path):
    (tmp_path / "c.conf").write_text(TWO_NODES)
    return tmp_path


def wait_until(condition, seconds=60):
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.01)


def snapshot(directory):
    return {str(path.relative_to(directory)): path.read_bytes() for path in directory.rglob("*") if path.is_file()}


def another_build(original, path):
    """A copy of the program with one byte appended."""
    path.parent.mkdir(exist_ok=True)
    path.write_bytes(pathlib.Path(original).read_bytes() + b"\0")
    path.chmod(0o755)
    return path


def processes_with(text):
    found = []
    for path in pathlib.Path("/proc").glob("[0-9]*/cmdline"):
        try:
            found += [path.parent.name] * (text.encode() in path.read_bytes())
        except OSError:
            pass
    return found


def with_faults(program, directory, cases):
    """The command line of a campaign whose votesim is wrapped in a shell `case` on its arguments."""
    wrapper = directory / "faulty"
    wrapper.write_text(f'#!/bin/sh\ncase "$*" in\n{cases}\nesac\nexec {os.path.abspath(program)} "$@"\n')
    wrapper.chmod(0o755)
    return [sys.executable, "-B", f"{PROGRAMS}/campaign.py", f"--program={wrapper}", "--called=votesim", "--input=c.conf"]


def start(command, directory, **options):
    return subprocess.Popen(command, cwd=directory, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, **options)


def has_results(directory):
    return lambda: any((directory / "campaign/parts").glob("[0-9j]*"))


# ---- runs that were not executed ----

@pytest.mark.parametrize("fault, reason", [("kill -9 $$", "ended by signal 9"), ("echo 'no <room>' >&2; exit 3", "no <room>")])
def test_runs_that_were_not_executed_are_an_error_and_are_retried(program, here, fault, reason):
    command = with_faults(program, here, f'*"--first=0 --runs=1 "*) ;;\n*--first=*) {fault};;')
    done = votesim(command, "--runs=3", "--jobs=3", cwd=here)
    partial, html = report(here / "campaign"), (here / "campaign/report.html").read_text()
    assert done.returncode == 2 and not partial["complete"] and partial["runs"] == 1
    assert [(entry["run"], reason in entry["why"]) for entry in partial["not_played"]] == [(1, True), (2, True)]
    for text in (done.stdout, html):
        assert "Incomplete: 2 runs not executed." in text and "runs 1 to 2: " in text and "Nothing was found" not in text
    assert "<room>" not in html
    again = votesim(with_faults(program, here, ""), "--runs=3", cwd=here)
    complete = report(here / "campaign")
    assert again.returncode == 0 and (complete["complete"], complete["runs"], complete["not_played"]) == (True, 3, [])


def test_runs_that_learn_from_a_missing_run_wait_for_it(program, here):
    """So the resumed campaign finds what one search finds. Run 127 is the last of the first generation."""
    last = '*--first=*) [ $(($(echo "$*" | sed -E "s/.*--first=([0-9]+) --runs=([0-9]+).*/\\1 + \\2/"))) != 128 ] || exit 2;;'
    assert votesim(with_faults(program, here, last), "--runs=200", "--jobs=1", cwd=here).returncode == 2
    partial = report(here / "campaign")
    assert partial["findings"] and [(entry["run"], entry["runs"]) for entry in partial["not_played"]] == [(127, 1), (160, 40)]
    votesim(with_faults(program, here, ""), "--runs=200", cwd=here)
    single = json.loads(votesim(program, "swarm", "--learn", "--runs=200", "--format=json", "c.conf", cwd=here).stdout)
    assert report(here / "campaign")["events"] == single["events"]


def test_findings_that_cannot_be_shrunk_are_an_error_and_are_listed(program, here):
    done = votesim(with_faults(program, here, "*--format=json*) exit 1;;"), "--runs=40", cwd=here)
    partial = report(here / "campaign")
    assert done.returncode == 2 and "cannot be shrunk" in done.stderr and not partial["complete"]
    assert "\n1. " in votesim(program, *partial["unshrunk"][0].split()[1:], cwd=here).stdout


def test_one_incomplete_file_makes_the_whole_campaign_incomplete(program, here):
    shutil.copy(here / "c.conf", here / "d.conf")
    done = votesim(with_faults(program, here, "*--first=1*c.conf) exit 2;;"), "--input=d.conf", "--runs=2", "--jobs=2", "--output=.", cwd=here)
    assert done.returncode == 2 and [(one["complete"], one["runs"]) for one in report(here)["campaigns"]] == [(False, 1), (True, 2)]
    assert "Incomplete: c.conf." in done.stdout and "Nothing was found" not in (here / "report.html").read_text()


@pytest.mark.needs("corosync")
def test_a_build_that_never_starts_is_an_error_at_once(program, here):
    (here / "corosync").write_text("#!/bin/sh\nexit 8\n")
    (here / "corosync").chmod(0o755)
    done = votesim(program, "campaign", "--real=./corosync", "--for=8h", "c.conf", cwd=here)
    assert (done.returncode, done.stdout) == (2, "") and "status 8" in done.stderr and not (here / "campaign").exists()


# ---- inputs and builds ----

def assert_refused(command, arguments, directory, words, **options):
    before = snapshot(directory / "campaign")
    refused = votesim(command, *arguments, cwd=directory, **options)
    assert (refused.returncode, refused.stdout) == (2, "") and words in refused.stderr, refused.stderr
    assert snapshot(directory / "campaign") == before


def test_a_conf_in_the_parent_directory_is_an_input_and_words_in_comments_are_not(program, here):
    (here / "a b").mkdir()
    (here / "a b/notes").write_text("1")
    (here / "a b/s 1.yaml").write_text("# the campaign of the notes\n" + SCENARIO.format(conf="../c.conf"))
    arguments = "campaign", "--runs=4", "s 1.yaml"
    assert votesim(program, *arguments, cwd=here / "a b").returncode == 0
    (here / "a b/notes").write_text("2")
    assert "resuming after 4 runs" in votesim(program, *arguments, cwd=here / "a b").stderr
    (here / "c.conf").write_text(conf(3))
    assert_refused(program, arguments, here / "a b", "../c.conf has changed since")


def test_another_build_of_votesim_does_not_resume(program, here):
    votesim(program, "campaign", "--runs=4", "c.conf", cwd=here)
    other = another_build(program, here / "bin/votesim")
    (here / "bin/sim").symlink_to(f"{ROOT}/sim")
    assert_refused(str(other), ("campaign", "--runs=8", "c.conf"), here, "of another build of votesim")


def test_an_input_that_changes_meanwhile_ends_the_campaign(program, here):
    done = votesim(with_faults(program, here, "*--first=4*) echo >> c.conf;;"), "--runs=40", "--jobs=1", cwd=here)
    assert (done.returncode, done.stdout) == (2, "") and "c.conf has changed while the campaign ran" in done.stderr
    (here / "c.conf").write_text(TWO_NODES)
    assert "resuming after 4 runs" in votesim(with_faults(program, here, ""), "--runs=4", cwd=here).stderr


@pytest.mark.needs("corosync")
@pytest.mark.parametrize("build", sampled([("--real=.", "exec/.libs/corosync"), ("--real=exec/corosync", "exec/corosync"), ("--real", "exec/corosync")], 3))
def test_a_rebuilt_corosync_does_not_resume(program, here, build):
    """Named by a relative path, installed, and behind libtool's script in a source tree."""
    option, binary = build
    (here / binary).parent.mkdir(parents=True)
    shutil.copy("/usr/sbin/corosync", here / binary)
    if ".libs" in binary:
        (here / "exec/corosync").write_text(f'#!/bin/sh\nexec {here / binary} "$@"\n')
        (here / "exec/corosync").chmod(0o755)
    arguments, environment = ("campaign", option, "--runs=1", "c.conf"), {**os.environ, "PATH": f"{here}/exec:{os.environ['PATH']}"}
    done = votesim(program, *arguments, cwd=here, env=environment)
    assert done.returncode == 0, done.stderr
    another_build(here / binary, here / binary)
    assert_refused(program, arguments, here, f"{here / binary} has changed since", env=environment)


@pytest.mark.needs("programs")
def test_a_changed_program_does_not_resume_and_its_output_is_no_input(program, here):
    """The program also reads a file that no key names, as it may under swarm."""
    (here / "the service.sh").write_text('. ./library; date +%N >> "$1"; sleep 1000\n')
    (here / "library").write_text("echo ready\n")
    (here / "log").write_text("")
    (here / "s.yaml").write_text(SERVICE.format(conf="c.conf", run="sh 'the service.sh' log campaign"))
    for runs in (2, 3):
        done = votesim(program, "campaign", "--programs", f"--runs={runs}", "s.yaml", cwd=here)
        assert done.returncode in (0, 1) and report(here / "campaign")["runs"] == runs, done.stderr
    (here / "the service.sh").write_text("echo ready; sleep 999\n")
    assert_refused(program, ("campaign", "--programs", "--runs=3", "s.yaml"), here, "the service.sh has changed since")


def test_only_files_that_keys_name_are_copied_and_they_stay_inside(program, here, monkeypatch):
    monkeypatch.syspath_prepend(PROGRAMS)
    import inputs
    import votesim_shard
    for name in ("a/b/secret", "a/b/my agent.sh", "a/b/work/data", "a/b/work/campaign/campaign.json", "a/b/log", "a/tool.conf"):
        (here / name).parent.mkdir(parents=True, exist_ok=True)
        (here / name).write_text("")
    (here / "a/b/s.yaml").write_text("""\
scenario: secret  # secret
cluster: {corosync_conf: ../../c.conf}
programs:
  one: {node: 1, run: "echo $#; sh 'my agent.sh' --config=../tool.conf . >log # secret"}
  two: {node: 1, run: [cat], folder: work}
steps: [start: all, run: one, run: two]
""")
    monkeypatch.chdir(here)
    description = json.loads(votesim(program, "campaign", "--describe-inputs", "--", "a/b/s.yaml", cwd=here).stdout)
    job = inputs.Inputs("a/b/s.yaml", None, description, "campaign").copy([])
    with votesim_shard.Scratch() as scratch:
        votesim_shard.unpack(job, scratch)
        copied = sorted(snapshot(pathlib.Path(scratch.path)))
    assert copied == [f"inputs/{name}" for name in ("a/b/my agent.sh", "a/b/s.yaml", "a/b/work/data", "a/tool.conf", "c.conf")]
    with votesim_shard.Scratch() as scratch, pytest.raises(ValueError, match="outside"):
        votesim_shard.unpack(votesim_shard.Job((), "", {"../x": (b"", 0o600)}), scratch)


def test_a_changed_cib_or_agent_is_a_difference_and_absolute_paths_are_copied_inside(program, here, monkeypatch):
    monkeypatch.syspath_prepend(PROGRAMS)
    import inputs
    (here / "agents").mkdir()
    (here / "agents/mine").write_text("")
    shutil.copy(f"{ROOT}/scenarios/pacemaker/database.xml", here / "my cib.xml")
    (here / "s.yaml").write_text(SCENARIO.format(conf=here / "c.conf") + f"pacemaker: {{cib: '{here}/my cib.xml', agents: agents}}\n")
    description = json.loads(votesim(program, "campaign", "--describe-inputs", "--", f"{here}/s.yaml").stdout)
    description["builds"] = {}

    def read():
        return inputs.Inputs(f"{here}/s.yaml", None, description, f"{here}/campaign")

    files = read().copy([]).files
    assert files["votesim-inputs/cib"][0] == (here / "my cib.xml").read_bytes() and "agents/mine" in files
    assert b"cib: 'votesim-inputs/cib'" in files["s.yaml"][0] and bytes(here) not in files["s.yaml"][0]
    for name in ("my cib.xml", "agents/mine", "agents/new"):
        before = read().digests
        (here / name).write_text("changed")
        assert f"{name} has changed since" in read().difference(before)


@pytest.mark.needs("programs")
def test_a_shared_directory_is_passed_on_as_an_absolute_path(program, here):
    (here / "a").mkdir()
    (here / "shared").mkdir()
    (here / "a/s.yaml").write_text(SERVICE.format(conf="../c.conf", run=f"touch {here}/shared/marker; echo ready; sleep 1000"))
    done = votesim(program, "campaign", "--programs", "--share", "../shared", "--runs=1", "s.yaml", cwd=here / "a")
    assert f"--share={here}/shared" in report(here / "a/campaign")["options"] and (here / "shared/marker").exists(), done.stderr


def test_names_do_not_become_commands_of_a_ci_runner(program, here):
    done = votesim(program, "campaign", "--runs=1", "--output= ::error::##[error]", "c.conf", cwd=here)
    assert done.stdout.endswith("\n \\x3a:error::##\\u005berror]/report.html\n")


# ---- users' files ----

def test_a_campaign_deletes_and_overwrites_only_what_it_wrote(program, here):
    (here / "findings").mkdir()
    (here / "parts").mkdir()
    for name in ("findings/mine.yaml", "joined-notes", "joined-1.findings", "report.html", "report.json.new", "lock", "together", "parts/0-4"):
        (here / name).write_text(f"my {name}")
    mine = snapshot(here)
    done = votesim(program, "campaign", "--runs=40", "-o", ".", "c.conf", cwd=here)
    assert done.stdout.endswith("\n./report.2.html\n") and "./report.html is kept" in done.stderr
    edited = next(iter(report(here)["files"].values()))
    mine["findings/copy.yaml"] = mine[edited] = (here / edited).read_bytes() + b"# my note\n"
    for name in ("findings/copy.yaml", edited):
        (here / name).write_bytes(mine[name])
    votesim(program, "campaign", "--runs=80", "-o", ".", "c.conf", cwd=here)
    now, later = snapshot(here), report(here)
    assert {name: now.get(name) for name in mine} == mine
    assert {name for name in now if name.startswith("findings/")} - set(mine) == set(later["files"].values())
    assert all(now[later["files"][found["name"]]].decode() == found["scenario"] for found in later["findings"])


def test_findings_that_a_later_report_no_longer_has_are_deleted_unless_edited(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(PROGRAMS)
    from output import RECORD, Output
    first = Output(str(tmp_path))
    for name in ("old", "edited"):
        first.add(f"findings/{name}.yaml", name)
    first.commit()
    (tmp_path / "findings/edited.yaml").write_text("mine")
    Output(str(tmp_path)).commit()
    assert sorted(snapshot(tmp_path)) == [RECORD, "findings/edited.yaml"]


def test_a_campaign_of_an_earlier_release_stays_intact(program, here):
    shutil.copytree(f"{ROOT}/harness/tests/data/formats/campaign-1", here / "campaign")
    assert_refused(program, ("campaign", "--runs=80", "c.conf"), here, "another version of votesim")
    old = json.loads((here / "campaign/report.json").read_text())
    jsonschema.validate(old, schema("campaign"))
    assert old["findings"]
    for found in old["findings"]:
        assert votesim(program, "run", f"campaign/findings/{found['name']}.yaml", cwd=here).returncode in (0, 1)


# ---- signals ----

def test_sighup_under_nohup_is_ignored(program, here):
    command = with_faults(program, here, "*--first=4*) until [ -e sent ]; do sleep 0.02; done;;")
    with start(["nohup", *command, "--runs=8", "--jobs=1"], here) as process:
        wait_until(has_results(here))
        process.send_signal(signal.SIGHUP)
        (here / "sent").touch()
        process.communicate()
    assert process.returncode == 0 and report(here / "campaign")["runs"] == 8


@pytest.mark.needs("time")
def test_time_spent_stopped_does_not_count(program, here):
    """It is suspended for longer than its time limit, and longer than the timeout of a range."""
    command = with_faults(program, here, "*--first=4*) until [ -e sent ]; do sleep 0.02; done;;")
    impatient = f"import sys; sys.path[0] = {PROGRAMS!r}; " \
        "import dispatcher as d, campaign; d.RANGE_TIMEOUT_SECONDS = 5; d.GRACE_SECONDS = 0; sys.exit(campaign.main())"
    with start([*command[:2], "-c", impatient, *command[3:], "--runs=40", "--for=5", "--jobs=1"], here) as process:
        wait_until(has_results(here))
        process.send_signal(signal.SIGSTOP)
        time.sleep(6)
        process.send_signal(signal.SIGCONT)
        (here / "sent").touch()
        errors = process.communicate()[1]
    assert process.returncode in (0, 1) and report(here / "campaign")["runs"] == 40, errors


@pytest.mark.parametrize("hangs", ['*"swarm --runs=1"*', pytest.param("*--format=json*", marks=pytest.mark.needs("time"))])
def test_sigterm_ends_a_campaign_whose_votesim_hangs(program, here, hangs):
    """In the trial run, and while it shrinks. The signal comes twice, as from timeout(1)."""
    with start([*with_faults(program, here, f"{hangs}) trap '' TERM; touch busy; sleep 1000;;"), "--runs=40"], here) as process:
        wait_until((here / "busy").exists)
        process.terminate()
        time.sleep(0.02)
        process.terminate()
        assert process.wait(60) == -signal.SIGTERM
    assert not processes_with(str(here / "faulty"))
    if "json" in hangs:
        assert report(here / "campaign")["unshrunk"]


def test_nothing_stays_after_kill_9(program, here):
    (here / "tmp").mkdir()
    command = with_faults(program, here, "*--first=4*) touch busy; sleep 1000;;")
    with start([*command, "--runs=40", "--jobs=1"], here, env={**os.environ, "TMPDIR": str(here / "tmp")}) as process:
        wait_until((here / "busy").exists)
        assert os.listdir(here / "tmp") and processes_with(str(here / "tmp"))
        process.kill()
    wait_until(lambda: not os.listdir(here / "tmp") and not processes_with(str(here / "tmp")), 20)
