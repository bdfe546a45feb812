"""lint starts no programs, yet it must not contradict a run that has them."""

import itertools
import json
import re

import pytest

from harness.support import WITH_PROGRAMS, scenario_files, votesim
from harness.tests.sizes import small_and_large

TICKS = "while sleep 1; do echo tick; done"
# These give an opinion on style, about which a run says nothing.
STYLE = {"no-description", "expects-nothing", "unread-tracker"}
STARTS = {
    "boot": ("node: all, boot: true", []),
    "step": ("node: all", ["run: app, expect: {exit: {app: running}}"]),
    "one": ("node: 2", ["run: app, expect: {exit: {app: running}}"]),
}
CHANGES = {
    "wait": ["wait: 3s"],
    "crash": ["crash: 3"],
    "power-off": ["stop: 3", "crash: 3"],
    "isolate": ["isolate: 3, for: 20s", "wait: 5s"],
    "freeze": ["freeze: 3, for: 20s", "wait: 5s"],
    "signal": ["signal: {app@2: CONT}"],
    "timed": ["wait: 0s, expect: {within: 5s, output: {app: [tick]}}", "isolate: 3, at: 10s", "wait: 1s, at: 40s"],
    "votes": ["run: {node: 1, command: corosync-quorumtool -e 5}", "wait: 2s"],
    "shutdown": ["run: {node: 3, command: corosync-cfgtool -H}", "wait: 5s", "start: 3"],
    "monitor": ["run: {program: monitor, node: 1, command: corosync-quorumtool -m}",
                "expect: {callbacks_include: {monitor: [quorum]}, exit: {monitor: running}}",
                "wait: 2s, expect: {callbacks: {monitor: []}, callbacks_exclude: {monitor: [nodelist]}}", "wait: 2s"],
    "tracker": ["trackstart: {node: 1, client: c}", "run: {node: 1, command: corosync-quorumtool -e 5}", "wait: 2s"],
}
CLAIMS = {
    "exclude": "output_exclude: {app: [panic]}",
    "exclude-instance": "output_exclude: {app@2: [panic]}",
    "exclude-others": "output_exclude: {app@others: [{regex: panic}]}",
    "output": "within: 30s, output: {app@2: [tick]}",
    "exit": "exit: {app@2: running}",
}


def generated(stride):
    for start, change, claim in list(itertools.product(STARTS, CHANGES, CLAIMS))[::stride]:
        keys, first = STARTS[start]
        name = "app@2" if start != "one" else "app"
        steps = ["start: all", *first, *CHANGES[change][:-1], f"{CHANGES[change][-1]}, expect: {{{CLAIMS[claim]}}}"]
        yield (f"scenario: {start}-{change}-{claim}\ncluster: {{nodes: 3}}\nprograms: {{app: {{{keys}, run: '{TICKS}'}}}}\nsteps:\n"
               + "".join(f"  - {{{step.replace('app@2', name)}}}\n" for step in steps))


def lint(program, *paths, **options):
    done = votesim(program, "lint", "--json", *paths, **options)
    assert done.returncode in (0, 1), done.stderr
    return [warning for warning in map(json.loads, done.stdout.splitlines()) if warning["id"] not in STYLE]


@pytest.mark.needs("virtual nodes")
@pytest.mark.parametrize("stride", small_and_large(4, 1))
def test_a_scenario_that_passes_strict_gets_no_warning(program, tmp_path, stride):
    scenarios = list(generated(stride))
    (tmp_path / "s.yaml").write_text("---\n".join(scenarios))
    done = votesim(program, "run", "--programs", "--strict", "s.yaml", cwd=tmp_path)
    assert len(re.findall(r"^held ", done.stdout, re.M)) == len(scenarios), done.stderr[:5000]
    assert lint(program, "s.yaml", cwd=tmp_path) == []


def test_the_library_gets_no_warning(program):
    """Other tests run it with --strict."""
    assert lint(program, *[path for path in scenario_files() if path.startswith(WITH_PROGRAMS)]) == []


@pytest.mark.parametrize("steps, ids", [
    ("EXCLUDE, run: app", ["cannot-fail"]),
    ("EXCLUDE", ["program-not-started", "cannot-fail"]),
    ("run: app, reboot: 1, EXCLUDE", ["machine-stays-up"]),
    ("run: app, heal: all, EXCLUDE", ["idle-step"]),
    ("run: app, EXCLUDE", []),
])
def test_what_the_text_shows_is_still_reported(program, tmp_path, steps, ids):
    steps = steps.replace("EXCLUDE", "{wait: 1s, expect: {output_exclude: {app: [panic]}}}")
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 2}}\nprograms: {{app: {{node: 1, run: sleep 99}}}}\nsteps: [start: all, {steps}]\n")
    assert [warning["id"] for warning in lint(program, "s.yaml", cwd=tmp_path)] == ids
