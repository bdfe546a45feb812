"""Which runs `votesim run` runs: --only, --tag, --list, --fail-fast and -j auto."""

import json

import pytest

from harness.support import votesim

SUITE = """\
scenario: boot
tags: [smoke, fast]
cluster: {nodes: 2}
steps: [{start: all, expect: {quorate: {1: true}}}]
---
scenario: sizes
tags: [slow]
matrix: {n: [2, 3]}
cluster: {nodes: "${n}"}
steps: [{start: all, expect: {quorate: {1: true}}}]
---
scenario: b*
tags: [smoke]
cluster: {nodes: 2}
steps: [{start: all, expect: {quorate: {1: true}}}]
"""
ALL = ["boot", "sizes [n=2]", "sizes [n=3]", "b*"]


@pytest.fixture
def run(program, tmp_path):
    (tmp_path / "suite.yaml").write_text(SUITE)
    return lambda *options: votesim(program, "run", *options, "suite.yaml", cwd=tmp_path)


def names_that_ran(done) -> list[str]:
    return [entry["scenario"] + (f" [{entry['variant']}]" if entry["variant"] else "") for entry in json.loads(done.stdout)["runs"]]


@pytest.mark.parametrize("options, selected", [
    ([], ALL),
    (["--tag", "smoke"], ["boot", "b*"]),
    (["--tag", "slow", "--tag", "fast"], ALL[:3]),
    (["--tag", "s*"], ALL),
    (["--tag", "smoke", "--only", "*t"], ["boot"]),
    (["--only", "sizes", "--seeds", "4,5"], ["sizes [n=2, seed 4]", "sizes [n=2, seed 5]", "sizes [n=3, seed 4]", "sizes [n=3, seed 5]"]),
    (["--only", "boot", "--only", "boot [seed 9]", "--only", "boot [seed 9]"], ["boot", "boot [seed 9]"]),
    (["--only", "boot [seed 2]", "--seeds", "1..3"], ["boot [seed 2]"]),
])
def test_list_prints_what_runs_in_the_form_that_only_accepts(run, options, selected):
    listed = run("--list", *options)
    assert (listed.returncode, listed.stdout.splitlines(), listed.stderr) == (0, selected, "")
    assert names_that_ran(run("--json", "-", *options)) == selected
    if "boot [seed 9]" not in selected:
        assert run("--list", *(f"--only={name}" for name in selected)).stdout == listed.stdout


def test_a_name_with_a_seed_gives_the_run_of_that_seed(run):
    by_name, by_option = (json.loads(run("--json", "-", *options).stdout)["runs"][0]
                          for options in (["--only", "boot [seed 7]"], ["--only", "boot", "--seed", "7"]))
    assert (by_name["seed"], by_name["events_hash"]) == (7, by_option["events_hash"])
    assert run("--only", "boot [seed 7]", "--seed", "8").returncode == 2


def test_list_writes_nothing_and_verbose_adds_files_and_tags(run, tmp_path):
    done = run("--list", "-v", "--only", "boot", "--junit", "r.xml")
    assert (done.returncode, done.stdout) == (0, "boot\tsuite.yaml:1\tsmoke,fast\n")
    assert "writes no report" in done.stderr and not (tmp_path / "r.xml").exists()


@pytest.mark.parametrize("options, message", [
    (["--only", "bot"], "no scenario named 'bot' in the given files: did you mean 'boot'?"),
    (["--only", "nothing*"], "their names are 'boot', 'sizes', 'b*'"),
    (["--only", "sizes [n=4]"], "did you mean 'sizes [n=2]'?"),
    (["--only", "smoke"], "it is a tag, which votesim run --tag selects"),
    (["--tag", "smoke", "--tag", "slwo"], "no scenario tagged 'slwo' in the given files: did you mean 'slow'?"),
    (["--tag", "nightly", "--list"], "their tags are 'smoke', 'fast', 'slow'"),
    (["--tag", "boot"], "it is a scenario's name, which --only selects"),
    (["--tag", "slow", "--only", "boot"], "none of the runs that --only selects has a tag that --tag selects: their tags are 'smoke', 'fast'"),
])
def test_a_selection_that_matches_nothing_is_an_error(run, options, message):
    done = run(*options)
    assert (done.returncode, done.stdout) == (2, "") and done.stderr.endswith(message + "\n")


def test_a_report_does_not_blame_the_files_for_a_bad_selection(run):
    assert run("--tag", "nightly", "--markdown", "-").stdout.startswith("## votesim: nothing was run, the selection has an error\n")


def test_fail_fast_reports_the_same_for_any_number_of_jobs(program, tmp_path):
    """The first failure is slow, so other threads finish later runs, and a later failure, before it."""
    (tmp_path / "s.yaml").write_text("---\n".join(
        f"scenario: s{i}\ncluster: {{nodes: {32 if i == 1 else 2}}}\nsteps: [{{start: all, expect: {{quorate: {{1: {i not in (1, 3)}}}}}}}]\n".lower()
        for i in range(6)))
    formats = ["junit", "json", "tap", "markdown", "github", "gitlab"]
    outputs = []
    for jobs in ("1", "4", "auto"):
        done = votesim(program, "run", "--fail-fast", "-j", jobs, *(f"--{name}={name}" for name in formats), "s.yaml", cwd=tmp_path)
        outputs.append([done.returncode, done.stdout, done.stderr, *((tmp_path / name).read_text() for name in formats)])
    assert outputs[0] == outputs[1] == outputs[2]
    status, stdout, *others = outputs[0]
    assert status == 1 and "1 failed, 1 passed" in stdout and stdout.endswith("; 4 not run\n")
    assert all("fast stopped at the first failure" in text for text in others)
    assert [entry["scenario"] for entry in json.loads((tmp_path / "json").read_text())["not_run"]] == ["s2", "s3", "s4", "s5"]


@pytest.mark.parametrize("command", [["lint", "--ignore", "no-description"], ["explore", "--depth", "1"], ["swarm", "--runs", "5"]], ids=lambda words: words[0])
def test_other_commands_accept_j_auto(program, tmp_path, command):
    (tmp_path / "s.yaml").write_text(SUITE.split("---")[0])
    one, auto = (votesim(program, *command, "-j", jobs, "s.yaml", cwd=tmp_path) for jobs in ("1", "auto"))
    assert auto.returncode == one.returncode != 2 and auto.stdout == one.stdout


def test_tags_and_auto_are_completed(program, run, tmp_path):
    assert set(votesim(program, "--complete", "run", "suite.yaml", "--tag", cwd=tmp_path).stdout.split()) == {"smoke", "fast", "slow"}
    assert votesim(program, "--complete", "swarm", "-j").stdout == "auto\n"
