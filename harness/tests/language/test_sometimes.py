"""`sometimes` without programs, and the errors in properties."""

import json
import re
from pathlib import Path

import pytest

from harness.support import ROOT, votesim
from harness.tools.generate.language import language

STEPS = "steps:\n  - start: all\n  - {isolate: 1, for: 20s}\n  - expect: {quorate: true}\n"
APP = "programs: {app: {node: [1, 2], boot: true, run: ./app}}\n"


def write(tmp_path, keys, steps=STEPS):
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 3}}\n{keys}\n{steps}")


@pytest.mark.parametrize("conditions, unreached", [
    ("{quorate: {1: false}, members: {2: [2, 3]}, info: {1: {total_votes: 1}}}", []),
    ("{quorate: {2: false}}", ["quorate: {2: false}"]),
    ("{quorate: {1: false, 2: false}, members: {1: [1]}, split_brain: true}", ["quorate: {1: false, 2: false}", "split_brain: true"]),
])
def test_each_key_must_be_true_at_some_moment_after_the_first_step(program, tmp_path, conditions, unreached):
    write(tmp_path, f"sometimes: {conditions}")
    done = votesim(program, "run", "--json", "-", "s.yaml", cwd=tmp_path)
    verdicts = json.loads(done.stdout)["runs"][0]["verdicts"]
    assert [verdict["expected"] for verdict in verdicts if verdict["kind"] == "expectation"] == [f"sometimes: {key}" for key in unreached]
    assert done.returncode == bool(unreached)


def test_a_plain_run_points_to_the_search_that_reaches_it(program, tmp_path):
    write(tmp_path, "sometimes: {members: {1: [1, 3]}}")
    done = votesim(program, "run", "s.yaml", cwd=tmp_path)
    assert "a single run tries only its own steps: use votesim swarm to inject faults, or --seeds" in " ".join(done.stderr.split())
    assert "[1, 3]}: true in" in votesim(program, "swarm", "--runs", "60", "s.yaml", cwd=tmp_path).stdout


def test_every_format_shows_a_condition_that_no_seed_reaches(program, tmp_path):
    write(tmp_path, "sometimes: {split_brain: true}")
    formats = ["junit", "json", "tap", "markdown", "github", "gitlab"]
    done = votesim(program, "run", "--seeds", "1..5", "-j", "2", "--report", "html", *(f"--{name}={name}" for name in formats), "s.yaml", cwd=tmp_path)
    assert done.returncode == 1 and "1 failed, 4 passed" in done.stdout
    for name in [*formats, "html/index.html"]:
        assert "true in none of the 5 runs" in (tmp_path / name).read_text(), name


def test_each_row_of_a_matrix_counts_for_itself(program, tmp_path):
    write(tmp_path, "matrix: {node: [1, 2]}\nsometimes: {quorate: {1: false}}", STEPS.replace("isolate: 1", "isolate: '${node}'"))
    done = votesim(program, "run", "--seeds", "1..2", "s.yaml", cwd=tmp_path)
    assert done.stderr.count("FAILED") == 1 and "FAILED s [node=2, seed 2]" in done.stderr


def test_a_search_counts_the_runs_also_across_findings_files(program, tmp_path):
    def counts(*arguments):
        done = votesim(program, "swarm", "--format", "json", *arguments, "s.yaml", cwd=tmp_path)
        return done.returncode, [entry["runs"] for entry in json.loads(done.stdout)["sometimes"]]

    write(tmp_path, "sometimes: {members: {1: [1, 3]}, info: {1: {quorum: 99}}}")
    status, (reached, unreached) = whole = counts("--runs", "60", "-j", "2")
    assert (status, unreached) == (1, 0) and 0 < reached < 60
    for first in ("0", "30"):
        votesim(program, "swarm", "--runs", "30", "--first", first, "--findings", first, "s.yaml", cwd=tmp_path)
    (tmp_path / "both").write_text((tmp_path / "0").read_text() + (tmp_path / "30").read_text())
    assert counts("--load", "both") == whole
    campaign = votesim(program, "campaign", "--runs", "60", "s.yaml", cwd=tmp_path)
    assert campaign.returncode == 1 and f"true in {reached} of 60 runs" in campaign.stdout and "NEVER REACHED" in campaign.stdout


@pytest.mark.parametrize("keys, message", [
    ("sometimes: {}", "sometimes: expected a mapping such as"),
    ("sometimes: {output: {app: [x]}}", "unknown program 'app'"),
    (APP + "never: {quorate: false}", "write what must hold under 'always'"),
    (APP + "never: {output: {app: []}}", "the list is empty"),
    (APP + "never: {output: {app: ['']}}", "the text is empty"),
    (APP + "never: {output: {app@3: [x]}}", "app does not run on node 3"),
    (APP + "exclusive: app", "expected a mapping such as {program: app"),
    (APP + "exclusive: {program: apq, from: x}", "did you mean 'app'?"),
    (APP + "exclusive: {program: app, from: x, until: x}", "the same as 'from'"),
    (APP + "exclusive: {program: app, until: x}", "missing key 'from'"),
    (APP + "exclusive: {program: app, from: [x, y], until: [z, y]}", "the same as 'from'"),
    (APP + "exclusive: {program: app, from: []}", "the list has 0 texts"),
    (APP + "exclusive: {program: app, from: [[x]]}", "from: expected"),
    (APP + "needs_quorum: {program: app, from: x, within: 1s, keyed: true}", "unknown key in needs_quorum: 'keyed'"),
    (APP + "progress: app", "expected a mapping such as {output:"),
    (APP + "progress: {output: {app: [x]}}", "missing key 'every'"),
    (APP + "progress: {output: {app: [x]}, every: 0s}", "at least 1ms"),
    (APP + "liveness: {output: {app: [x]}, every: 1s}", "did you mean 'progress'?"),
    ("programs: {app: {node: [], run: x}}", "the list is empty"),
    ("programs: {app: {node: all, run: x}, app@2: {node: 1, run: x}}", "two programs are named 'app@2'"),
])
def test_errors(program, tmp_path, keys, message):
    write(tmp_path, keys)
    done = votesim(program, "check", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and message in done.stderr and done.stderr.startswith("s.yaml:"), done.stderr


@pytest.mark.needs("namespaces")
@pytest.mark.parametrize("name", re.findall(r"PROPERTY\((\w+),.*EACH_RUN", Path(ROOT, "sim/scenario/scenario.h").read_text()))
def test_each_key_of_a_property_is_dumped_and_written(program, tmp_path, name):
    def dump(file):
        return json.loads(votesim(program, "check", "--json", file, cwd=tmp_path).stdout)[name]

    def example(*omitted):
        keys = {key: entry["examples"][-1] for key, entry in language()["mappings"][name]["keys"].items() if key not in omitted}
        more = ""
        if "holders" not in keys:  # `overlap` needs it
            keys.pop("overlap", None)
        if "has_requests" not in keys:  # the next two need it
            keys = {key: value for key, value in keys.items() if key not in ("keeps", "copies")}
        else:
            keys["has_requests"], more = True, "\nrequests: {program: agent, command: ./ask put $VOTESIM_REQUEST, within: 60s}"
        write(tmp_path, f"programs: {{agent: {{node: all, boot: true, run: sleep 999}}}}\n{name}: {json.dumps(keys)}{more}", STEPS.replace("true", "false"))
        return dump("s.yaml")

    (tmp_path / "ask").symlink_to("/bin/echo")
    # `agree` has two forms. Each needs its first key, and excludes the others.
    for needed, *excluded in [("output", "command", "has_requests", "keeps", "copies"), ("command", "output", "until")] if name == "agree" else [(None,)]:
        optional = [example(key, *excluded) for key, entry in language()["mappings"][name]["keys"].items()
                    if not entry.get("required") and key not in (needed, *excluded)]
        whole = example(*excluded)
        assert votesim(program, "shrink", "--programs", "-o", f"small-{needed}.yaml", "s.yaml", cwd=tmp_path).returncode == 0
        assert dump(f"small-{needed}.yaml") == whole not in optional


def test_lint_takes_a_property_for_an_expectation_and_sees_one_that_cannot_fail(program, tmp_path):
    write(tmp_path, "description: One leader.\n" + APP + "exclusive: {program: app, from: x}", "steps:\n  - start: all\n  - wait: 9s\n")
    assert votesim(program, "lint", "s.yaml", cwd=tmp_path).returncode == 0
    write(tmp_path, APP + "exclusive: {program: app@1, from: x}")
    done = votesim(program, "lint", "s.yaml", cwd=tmp_path)
    assert "app@1 is the only instance" in done.stdout + done.stderr
