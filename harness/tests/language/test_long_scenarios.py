"""The work for a scenario grows linearly with its steps. It is counted in instructions, which do not depend on the machine's load."""

import re
import subprocess

import pytest

from harness.support import need

pytestmark = pytest.mark.release("valgrind")


def instructions(program, directory, command, step, count):
    (directory / "long.yaml").write_text("scenario: long\ncluster: {nodes: 3}\nsteps:\n  - start: all\n" + f"  - {step}\n" * count)
    done = subprocess.run(["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null", program, *command.split(), "long.yaml"],
                          cwd=directory, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
    is_race = step.startswith("isolate")  # together, the outages reach the token timeout
    assert (done.returncode, "FAILED [undecided]" in done.stderr) == (command == "lint" or is_race, is_race), done.stderr
    return int(re.search(r"I +refs: +([\d,]+)", done.stderr)[1].replace(",", ""))


@pytest.mark.parametrize("command, step", [
    ("run", "isolate: {node: 3, for: 10ms}"),
    ("run -v", "reboot: 3"),
    ("run -v --report out", "repeat: {times: 2, steps: [wait: 1ms]}"),
    ("check --json", "getinfo: {node: all}"),
    ("lint", "expect: {quorate: true}"),
    ("lint", "reload: {quorum: {expected_votes: 3}}"),
    ("lint", "trackstart: {node: 1, client: app, flags: CURRENT}"),
])
def test_each_further_thousand_steps_cost_the_same(program, tmp_path, command, step):
    need("valgrind", "valgrind")
    first, second, fourth = (instructions(program, tmp_path, command, step, count) for count in (1000, 2000, 4000))
    assert (fourth - second) / 2 < 1.05 * (second - first)
