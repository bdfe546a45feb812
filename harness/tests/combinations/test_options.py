"""Every command with every backend and option, and with every two options, on a passing and a failing input. runner.py has the checks."""

import os
import random
import shutil

import pytest

from harness.support import need

from . import cases
from .cases import COROSYNC, SLOW, Case, Setting
from .inputs import BUILT_IN, INPUTS, REAL, REAL_CORE, given
from .runner import Runner

SEED = 1
HAS_REAL_CORE = pytest.mark.skipif(not os.path.exists(COROSYNC) or os.uname().machine != "x86_64", reason="corosync for x86-64 is not installed")
GUARD_TIMEOUT_S = 0.5  # of CPU time, in five ticks
CHECKPOINT_PERIOD_S = 10
# No input of these tests suits them. Options that only some backend accepts are not listed.
NEVER_ACCEPTED = {
    ("campaign", "scheduler"): "test_campaign_dask.py has a scheduler",
    ("probe", "update"): "it needs a complete probe: test_baseline.py",
    ("record", "live"): "it follows the host's own corosync: test_live.py",
    ("record", "seconds"): "likewise",
    ("explore --cib", "pacemaker"): "it needs unpacked packages: the manual's command has them",
    **{(form, name): "it needs an instrumented build: test_code_coverage.py"
       for form in ("exec", "explore", "swarm", "campaign") for name in ("coverage", "coverage-exclude")},
}
# The runner follows the advice of a refusal by one option. The first of these options needs both others.
TOGETHER = {"probe": ("durable", "request", "state")}


@pytest.fixture
def runner(program, tmp_path):
    (tmp_path / "cases").mkdir()
    yield Runner(program, tmp_path / "cases")
    shutil.rmtree(tmp_path / "cases")


def combinations(form, backend, kind):
    return [case for plain in cases.plain_cases(form, backend) for case in [plain, *kind(plain)]] if backend in cases.backends(form) else []


def singles_and_groups(plain):
    group = [setting for setting in cases.settings(plain.form) if setting.name in TOGETHER.get(plain.form, ())]
    return cases.singles(plain) + ([plain.plus(*group)] if group else [])


def in_process(form, backend, kind):
    return [case for case in combinations(form, backend, kind) if not case.needs_nodes]


def sample(found, count):
    return random.Random(SEED).sample(found, min(count, len(found)))


def with_all_reports(runner, case):
    """Adds each option that only reports, unless that is refused."""
    for setting in cases.settings(case.form):
        if setting.only_reports and not case.has(setting.name) and runner.run(case.plus(setting)).status != 2:
            case = case.plus(setting)
    return case


def test_every_command_has_inputs():
    assert list(cases.table()) == list(INPUTS)


@pytest.mark.parametrize("backend", [BUILT_IN, pytest.param(REAL_CORE, marks=HAS_REAL_CORE)])
@pytest.mark.parametrize("form", ["run", "explore", "swarm", "others"])
def test_each_option_and_some_pairs(runner, form, backend):
    forms = [form] if form in INPUTS else [name for name in INPUTS if name not in ("run", "explore", "swarm")]
    singles = [case for name in forms for case in sample(in_process(name, backend, cases.singles), 3 if name in SLOW else 1000)]
    pairs = [case for name in forms if name not in SLOW for case in in_process(name, backend, cases.pairs)]
    chosen = [case for case in singles + sample(pairs, 40) if not case.has("pacemaker")]  # `make test` does not install it
    assert len(runner.check_all(chosen)) > len(singles) / 2


@HAS_REAL_CORE
def test_some_options_with_real_daemons(runner):
    passing, failing = cases.plain_cases("run", REAL)[:2]
    chosen = [with_all_reports(runner, passing), with_all_reports(runner, failing), *sample(combinations("run", REAL, cases.singles), 8)]
    assert runner.check_all(chosen)[:2] == chosen[:2] and len(chosen[0].settings) > 10


@HAS_REAL_CORE
@pytest.mark.full("thousands of combinations")
@pytest.mark.time_limit(1800)  # explore --cib writes two dozen whole reports
@pytest.mark.parametrize("form", INPUTS)
def test_each_option_on_each_backend(runner, form):
    need("pacemakerd", "pacemaker")
    accepted = runner.check_all([case for backend in cases.backends(form) for case in combinations(form, backend, singles_and_groups)])
    missing = {setting.name for setting in cases.settings(form)} - {setting.name for case in accepted for setting in case.settings}
    assert missing == {name for listed, name in NEVER_ACCEPTED if listed == form}


@HAS_REAL_CORE
@pytest.mark.full("thousands of combinations")
@pytest.mark.parametrize("backend", [BUILT_IN, REAL_CORE])
@pytest.mark.parametrize("form", ["run", "explore", "swarm", "others"])
def test_each_pair_of_options(runner, form, backend):
    need("pacemakerd", "pacemaker")
    forms = [form] if form in INPUTS else [name for name in INPUTS if name not in ("run", "explore", "swarm", *SLOW)]
    pairs = [case for name in forms for case in in_process(name, backend, cases.pairs)]
    assert len(runner.check_all(pairs)) > len(pairs) / 4


def long_case(form, backend, size):
    """Its work grows with the size."""
    if form == "run":
        return Case(form, backend, given("long", "pass.yaml fail.yaml", 1, seeds=f"1..{50 * size}"))
    if form == "explore":
        return Case(form, backend, given("long", "fail.conf", 1, depth="2", format="list", interleavings=str(size)))
    return Case(form, backend, given("long", "fail.conf", 1, runs=str(500 * size)))


def check_longer_than(runner, form, backend, cpu_s, names=None):
    """The size is doubled until the run is long enough, so the result does not depend on the machine's speed."""
    short = long_case(form, backend, 1).plus(*{"run": [Setting("seeds", "1")], "explore": [Setting("depth", "1")], "swarm": [Setting("runs", "1")]}[form])
    reports = [setting for setting in with_all_reports(runner, short).settings
               if setting.only_reports and setting.name != "format" and (not names or setting.name in names)]
    size = 1
    while (outcome := runner.run(long_case(form, backend, size))).cpu_s < cpu_s:
        assert outcome.status == 1 and size < 1 << 16, outcome.stderr
        size = max(2 * size, int(size * cpu_s / max(outcome.cpu_s, 0.1)))
    case = long_case(form, backend, size).plus(*reports)
    assert any(setting.writes for setting in reports) and runner.check_all([case]) == [case]


@HAS_REAL_CORE
@pytest.mark.parametrize("form", ["run", "explore", "swarm"])
def test_all_reports_of_a_job_that_outlasts_the_guard(runner, form):
    check_longer_than(runner, form, REAL_CORE, GUARD_TIMEOUT_S)


@HAS_REAL_CORE
@pytest.mark.full("half a minute")
def test_all_reports_of_a_search_that_outlasts_the_checkpoint_timer(runner):
    check_longer_than(runner, "explore", REAL_CORE, CHECKPOINT_PERIOD_S, {"resume", "stats", "output"})


def test_a_new_option_joins_by_its_row():
    row = {"option": "sarif", "value": "FILE", "number": False}
    assert cases.settings_of("run", row) == [Setting("sarif", "out/sarif/new", "FILE")] and cases.settings_of("run", row)[0].only_reports
    assert [setting.value for setting in cases.settings_of("run", row | {"value": "one|other"})] == ["one", "other"]
