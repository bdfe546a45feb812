"""What the action and the GitLab template print, and what reaches probe through GitLab's expansion of variables."""

import re
import shutil
import subprocess

import pytest

from harness.support import CLEAN, ROOT, need
from harness.tests.real.instrumented_builds import COROSYNC
from harness.tools.systems import jobs

from .test_jobs import STEPS, ci_step, write_scenarios

SCENARIO = """\
scenario: s
cluster: {nodes: 1}
programs: {app: {node: 1, boot: true, run: ../mydaemon}}
steps: [start: all, wait: 1s, {signal: {app: TERM}, expect: {exit: {app: any}}}]
"""


@pytest.mark.needs("a compiler, corosync, and its client libraries")
def test_the_log_has_only_the_sum_of_the_coverage(program, tmp_path):
    need(COROSYNC, "corosync")
    shutil.copy(f"{ROOT}/harness/tests/data/showing/mydaemon.c", tmp_path)
    (tmp_path / "bundled.c").write_text("int bundled(void)\n{\nreturn 0;\n}\n")
    subprocess.run("gcc --coverage mydaemon.c bundled.c -o mydaemon -lvotequorum".split(), cwd=tmp_path, check=True)
    write_scenarios(tmp_path / "scenarios")
    (tmp_path / "scenarios/s.yaml").write_text(SCENARIO)
    done = ci_step("run", program, tmp_path, PROGRAMS="true", PROBE="--only quorum-lost -- ./mydaemon", OPTIONS="--coverage-exclude bundled.c")
    log = done.stdout + done.stderr
    assert (done.returncode, log.count("all passed"), log.count("coverage: lines")) == (0, 3, 1), log
    assert not re.search("bundled.c|run 'votesim probe|were discarded|-v adds|^held ", log, re.M), log


def expand_as_gitlab(text, variables):
    """As its manual says: $$ is a $, and a variable that is not defined is empty."""
    return re.sub(r"\$(\$|\w+|\{\w+\})", lambda match: "$" if match[1] == "$" else variables.get(match[1].strip("{}"), ""), text)


@pytest.mark.parametrize("written, received", [
    ("./ask put $VOTESIM_REQUEST", "./ask put $VOTESIM_REQUEST"),
    ("./ask put $$VOTESIM_REQUEST $$HOME", "./ask put $VOTESIM_REQUEST $HOME"),
    ("./ask ${VOTESIM_REQUEST}_key ${VOTESIM_REQUEST}", "./ask ${VOTESIM_REQUEST}_key $VOTESIM_REQUEST"),
])
def test_the_word_of_a_request_survives_gitlab(tmp_path, written, received):
    (tmp_path / "votesim").write_text('#!/bin/sh\nprintf "%s\\n" "$@" "word=$VOTESIM_REQUEST"\n')
    (tmp_path / "votesim").chmod(0o755)
    variables = jobs.job("gitlab-programs.yml")["variables"]
    variables |= {"VOTESIM_CI_PROBE": expand_as_gitlab(f"--request '{written}' -- ./daemon", variables), "VOTESIM_CI_PROGRAMS": "true",
                  "VOTESIM_CI_SCENARIOS": "", "PATH": f"{tmp_path}:{CLEAN['PATH']}"}
    done = subprocess.run(["bash", STEPS, "run"], cwd=tmp_path, env=variables, capture_output=True, text=True)
    assert f"\n--request\n{received}\n--\n./daemon\nword=\n" in done.stdout, done.stdout + done.stderr
