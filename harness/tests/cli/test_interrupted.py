"""Interrupts: no file is left half-written, and a search tells what it has found and how to go on.

A run is interrupted once it has opened its output file, which has no name until the end, or made its folder; nothing
here depends on how long anything takes.
"""

import json
import os
import random
import re
import shutil
import signal
import subprocess
import time

import pytest

from harness.support import votesim
from harness.tests.reports.test_page import conf

LONG = "scenario: long\ncluster: {nodes: 200}\nsteps:\n  - start: all\n" + "  - crash: 1\n  - start: 1\n" * 4900
SEED = 20261218
SEARCH = ["explore", "--format", "list", "--depth", "64", "c.conf"]


def heed_signals() -> None:
    """Tests that were started in the background ignore some of them, and so would what they start."""
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT, signal.SIGPIPE):
        signal.signal(number, signal.SIG_DFL)


def nameless(pid: int, folder) -> int:
    """How many files without a name the process writes on the folder's disk."""
    found = 0
    for descriptor in os.listdir(f"/proc/{pid}/fd"):
        try:
            file = os.stat(f"/proc/{pid}/fd/{descriptor}")
        except FileNotFoundError:
            continue
        found += file.st_nlink == 0 and file.st_dev == os.stat(folder).st_dev
    return found


def has_begun(process: subprocess.Popen, folder, appears) -> bool:
    """When `appears` files are open, or a folder of that name is there."""
    return nameless(process.pid, folder) >= appears if isinstance(appears, int) else (folder / appears).exists()


def interrupted(program, folder, number, appears, *arguments) -> subprocess.CompletedProcess:
    process = subprocess.Popen([program, *arguments], cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                               preexec_fn=heed_signals)
    while not has_begun(process, folder, appears):
        assert process.poll() is None, process.communicate()
        time.sleep(0.01)
    process.send_signal(number)
    out, err = process.communicate(timeout=60)
    return subprocess.CompletedProcess(arguments, process.returncode, out, err)


@pytest.mark.parametrize("number", [signal.SIGQUIT, signal.SIGKILL], ids=str)
def test_a_run_that_is_ended_at_once_leaves_what_was_there_before(program, tmp_path, number):
    (tmp_path / "long.yaml").write_text(LONG)
    (tmp_path / "results.xml").write_text("before")
    run = interrupted(program, tmp_path, number, 2, "run", "long.yaml", "--junit", "results.xml", "--trace", "trace.json")
    assert run.returncode == -number
    assert sorted(os.listdir(tmp_path)) == ["long.yaml", "results.xml"]
    assert (tmp_path / "results.xml").read_text() == "before"


def test_an_output_that_cannot_be_opened_leaves_no_other(program, tmp_path):
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps:\n  - start: all\n")
    run = votesim(program, "run", "s.yaml", "--trace", "trace.json", "--junit", "s.yaml/results.xml", cwd=tmp_path)
    assert run.returncode == 2 and "s.yaml/results.xml" in run.stderr
    assert os.listdir(tmp_path) == ["s.yaml"]


def test_a_search_goes_on_where_it_was_interrupted(program, tmp_path):
    (tmp_path / "c.conf").write_text(conf(5))
    first = interrupted(program, tmp_path, signal.SIGINT, 1, *SEARCH, "--resume", "kept", "--stats", "stats")
    assert first.returncode == -signal.SIGINT
    assert first.stderr == "votesim: interrupted; the search is saved in kept; to continue, run the same command\n"
    assert re.match(r"All sequences of up to \d+ events? and part of the longer ones, then interrupted ", first.stdout)
    assert sorted(os.listdir(tmp_path)) == ["c.conf", "kept", "stats"]
    whole = votesim(program, *SEARCH, cwd=tmp_path).stdout
    assert whole.startswith("All sequences of events of any length (")
    assert votesim(program, *SEARCH, "--resume", "kept", cwd=tmp_path).stdout == whole


def test_random_search_goes_on_where_it_was_interrupted(program, tmp_path):
    run = interrupted(program, tmp_path, signal.SIGTERM, "found", "swarm", "--runs", "1000000000", "--output", "found")
    assert run.returncode == -signal.SIGTERM
    assert os.listdir(tmp_path) == [] or os.listdir(tmp_path / "found")
    first = int(re.fullmatch(r"votesim: interrupted; to continue, use --first (\d+)\n", run.stderr).group(1))
    assert run.stdout.startswith(f"{first} runs, ")
    on = votesim(program, "swarm", "--runs", "1", "--first", str(first), cwd=tmp_path).stdout
    alone = votesim(program, "swarm", "--run", str(first), cwd=tmp_path).stdout
    assert on.splitlines()[0] == alone.splitlines()[0]


STORY = """\
scenario: gives-up
cluster: {nodes: 3}
programs:
  service: {node: 3, boot: true, run: [sh, -c, "while sleep 1; do echo works; done"]}
steps:
  - start: all
  - wait: 3s
"""


@pytest.mark.needs("programs on virtual nodes")
@pytest.mark.parametrize("jobs", ["1", "2"])
def test_runs_whose_programs_were_interrupted_find_nothing(program, tmp_path, jobs):
    """Ctrl-C at a terminal ends the programs, too."""
    (tmp_path / "s.yaml").write_text(STORY)
    swarm = ["swarm", "--programs", "--runs", "100000", "-j", jobs, "--output", "found", "s.yaml"]
    run = subprocess.Popen([program, *swarm], cwd=tmp_path, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                           preexec_fn=heed_signals, start_new_session=True)
    time.sleep(4)
    os.killpg(run.pid, signal.SIGINT)
    out, err = run.communicate(timeout=60)
    assert run.returncode == -signal.SIGINT and (not out or ": 0 findings" in out)
    assert re.fullmatch(r"votesim: interrupted(; to continue, use --first \d+| before the first run)\n", err)
    assert sorted(os.listdir(tmp_path)) == ["s.yaml"]


def test_a_page_that_was_interrupted_says_so(program, tmp_path):
    (tmp_path / "c.conf").write_text(conf(5, last_man_standing=1, wait_for_all=1))
    run = interrupted(program, tmp_path, signal.SIGINT, "found", "explore", "--depth", "64", "--output", "found", "c.conf")
    assert run.returncode == -signal.SIGINT
    short = run.stdout.split("\nConfiguration\n")[0]
    assert "INTERRUPTED: this report may be incomplete." in short and "was found" not in short
    run = interrupted(program, tmp_path, signal.SIGINT, "json", "explore", "--depth", "64", "--output", "json", "--format", "json", "c.conf")
    assert json.loads(run.stdout)["covered"]["interrupted"] is True


OUTPUTS = ["--junit", "J", "--trace", "T", "--json", "N", "--report", "R", "--coverage", "C"]


def squared(count: int) -> str:
    """A scenario of count * count runs."""
    numbers = ", ".join(map(str, range(count)))
    return f"""scenario: s
matrix: {{a: [{numbers}], b: [{numbers}]}}
cluster: {{nodes: 3}}
steps:
  - start: all
  - trackstart: {{node: 1, context: "${{a}}"}}
  - trackstart: {{node: 2, context: "${{b}}"}}
"""


def test_files_come_all_at_once_or_not_at_all(program, tmp_path):
    """Interrupted at whatever moment: while it runs, while files take their names, after the last word."""
    (tmp_path / "s.yaml").write_text(squared(8))
    chance = random.Random(SEED)
    seen = set()
    for turn in range(20):
        out = tmp_path / str(turn)
        out.mkdir()
        run = subprocess.Popen([program, "run", "../s.yaml", *OUTPUTS], cwd=out, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, preexec_fn=heed_signals)
        wanted = chance.choice([{"R", "C"}, {"J"}, {"T"}, {"N"}])
        while not wanted <= set(os.listdir(out)) and run.poll() is None:
            pass
        number = chance.choice([signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT])
        run.send_signal(number)
        errors = run.communicate(timeout=60)[1]
        assert errors == b"" or (number != signal.SIGQUIT and b"votesim was interrupted" in errors)
        seen.add(run.returncode == 0)
        files, everything = sorted(os.listdir(out)), sorted(OUTPUTS[1::2])
        assert files == ([] if run.returncode else everything) or (number != signal.SIGQUIT and files == everything)
        shutil.rmtree(out)
    assert seen == {True, False}


def test_a_reader_that_has_had_enough_leaves_nothing(program, tmp_path):
    (tmp_path / "s.yaml").write_text(squared(64))
    run = subprocess.Popen([program, "run", "s.yaml", *OUTPUTS], cwd=tmp_path, stdout=subprocess.PIPE, preexec_fn=heed_signals)
    assert run.stdout.readline().startswith(b"held ")
    run.stdout.close()
    assert run.wait(60) == -signal.SIGPIPE
    assert os.listdir(tmp_path) == ["s.yaml"]


def test_a_reader_that_has_had_enough_leaves_no_earlier_report(program, tmp_path):
    (tmp_path / "s.yaml").write_text(squared(2))
    assert subprocess.run([program, "run", "s.yaml", *OUTPUTS], cwd=tmp_path, capture_output=True).returncode == 0
    reader, writer = os.pipe()
    os.close(reader)
    done = subprocess.run([program, "run", "s.yaml", *OUTPUTS], cwd=tmp_path, stdout=writer, preexec_fn=heed_signals)
    os.close(writer)
    assert done.returncode == -signal.SIGPIPE
    assert [path.name for path in tmp_path.rglob("*") if path.is_file()] == ["s.yaml"]


def test_two_runs_at_once_in_one_folder(program, tmp_path):
    """The one that made the folders is interrupted, and takes them away under the other."""
    (tmp_path / "long.yaml").write_text(LONG)
    (tmp_path / "s.yaml").write_text(squared(8))
    first = subprocess.Popen([program, "run", "long.yaml", *OUTPUTS], cwd=tmp_path, stdout=subprocess.DEVNULL, preexec_fn=heed_signals)
    while not has_begun(first, tmp_path, 6):
        assert first.poll() is None
    second = subprocess.Popen([program, "run", "s.yaml", *OUTPUTS], cwd=tmp_path, stdout=subprocess.DEVNULL)
    first.send_signal(signal.SIGINT)
    assert (first.wait(60), second.wait(60)) == (-signal.SIGINT, 0)
    assert sorted(os.listdir(tmp_path)) == sorted([*OUTPUTS[1::2], "long.yaml", "s.yaml"])
    assert (tmp_path / "R" / "index.html").exists() and (tmp_path / "C" / "coverage.json").exists()
