"""The tutorial is short, and ends in a job that passes. test_readme.py compares the output of its commands."""

import pytest
import yaml

from harness.support import need
from harness.tests.project.test_jobs import ci_step
from harness.tools.generate.documents import blocks, console_commands, prepare_directory, read, shell
from harness.tools.systems import jobs

PAGE = "reports/manual/daemon.md"


def test_the_tutorial_has_at_most_5000_words():
    assert sum(len(read(f"reports/manual/{name}.md").split()) for name in ("install", "daemon", "guide")) <= 5000


def test_the_way_to_a_green_job_is_short():
    assert len(read("README.md").splitlines()) <= 120 and len(read(PAGE).split()) <= 1200


@pytest.mark.needs("a compiler, and corosync")
def test_the_job_passes_with_the_files_that_the_reader_commits(program, tmp_path):
    need("corosync", "corosync")
    prepare_directory(PAGE, tmp_path, program)
    for command in [command for language, _, text in blocks(PAGE) if language == "console" for command, _ in console_commands(text)]:
        if "--update" in command or not command.startswith("./votesim test"):  # the others only write reports
            assert shell(command, tmp_path).returncode == 0, command
    project = tmp_path / "project"
    *_, build, action = yaml.safe_load((project / ".github/workflows/votesim.yml").read_text())["jobs"]["programs"]["steps"]
    assert action == {"uses": jobs.ACTION} and shell(build["run"], project).returncode == 0
    done = ci_step("run", program, project)
    assert done.returncode == 0 and "1 known" in done.stdout, done.stdout + done.stderr
    assert "threshold 95.0 %: met" in (project / "summary").read_text()
