"""The pytest plugin: options, the fixtures votesim_cluster and votesim_time, failure reports, and the collection of scenario files."""

from __future__ import annotations

import contextlib
import dataclasses
import fnmatch
import functools
import os
import pathlib
import re
import tempfile
import warnings
from collections.abc import Callable, Generator, Iterator
from typing import Any

import pytest

from . import environment, pickled_call
from .clock import VirtualTime
from .cluster import Cluster, defaults
from .exceptions import InputError, VotesimError, VotesimWarning, is_ours
from .pytest_coverage import SuiteCoverage
from .pytest_outcomes import OtherOutcomes
from .pytest_scenarios import ScenarioFile, record_warning
from .session import SCENARIO_FILE, Session

__tracebackhide__ = is_ours
REPORTED_CLUSTERS = 3  # a property-based test creates hundreds, and runs its smallest failing example last
REPORTED_LINES, REPORTED_CHARACTERS = 60, 240
WITHOUT_ASSERTION = "the saved scenario repeats the run without the failed Python assertion"
REAL_CORE = "--votesim-real-core"
OWNED = pytest.StashKey[list[Cluster]]()  # created by the fixture
CREATED = pytest.StashKey[list[Cluster]]()  # by the test itself
OUTCOMES = pytest.StashKey[OtherOutcomes]()
CLOCK = pytest.StashKey[VirtualTime]()
HAS_PASSED = pytest.StashKey[bool]()
USED = pytest.StashKey[list[Cluster]]()  # to be reported, most recently used last


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("votesim", "corosync cluster simulation")
    group.addoption("--votesim-seed", metavar="SEED", help="use another order of events; a number, or text such as a commit id")
    group.addoption(REAL_CORE, nargs="?", const="", metavar="=PATH",
                    help="run corosync's own votequorum on the simulated nodes: the installed one, or this build")
    group.addoption("--votesim-real", action="store_true", help="run the installed corosync on every node, in virtual time")
    group.addoption("--votesim-corosync", metavar="PATH", help="like --votesim-real, with this build of corosync")
    group.addoption("--votesim-programs", action="store_true", help="let scenario files start the programs that they name")
    group.addoption("--votesim-strict", action="store_true",
                    help="also fail a test on the warnings preempted, misaligned and client-rule, or if it needs another backend")
    group.addoption("--votesim-save", metavar="DIR", help="save the scenarios of failed tests in DIR (default: pytest's temporary directory)")
    group.addoption("--votesim-coverage", metavar="DIR", help="write the coverage of all clusters, programs and scenario files to DIR/coverage.html")
    group.addoption("--votesim-coverage-min", metavar="KIND=PERCENT|FILE", action="append", default=[],
                    help="with --votesim-coverage: fail if coverage is lower, as in flags=80")
    parser.addini("votesim_files", "glob patterns of the scenario files to collect", type="args", default=["test_*.yaml", "test_*.yml"])


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests(early_config: pytest.Config, parser: pytest.Parser, args: list[str]) -> None:
    """Only `=` gives the option a value: the argument after it names tests."""
    if REAL_CORE in args:
        args[:] = [f"{REAL_CORE}=" if argument == REAL_CORE else argument for argument in args]
        early_config.known_args_namespace.file_or_dir = parser.parse_known_args(args).file_or_dir


def _choose_core(config: pytest.Config, build: str) -> None:
    if defaults.real:
        raise pytest.UsageError(f"--votesim-real runs whole daemons, and {REAL_CORE} only their votequorum: use one of them")
    defaults.real_core = config.invocation_params.dir / build if build else True
    try:
        Session("cluster: {nodes: 1}", defaults.real_core).discard()
    except VotesimError as error:
        raise pytest.UsageError(f"{REAL_CORE}: {str(error).removeprefix('real core: ')}") from None


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "votesim: a run of a votesim scenario file")
    previous = dataclasses.replace(defaults)
    config.add_cleanup(lambda: vars(defaults).update(vars(previous)))
    corosync = config.getoption("votesim_corosync")
    defaults.seed = config.getoption("votesim_seed")
    defaults.real = config.invocation_params.dir / corosync if corosync else config.getoption("votesim_real")
    defaults.strict = config.getoption("votesim_strict")
    if defaults.seed == "":
        raise pytest.UsageError("--votesim-seed: expected a number or a non-empty text")
    if corosync and not os.path.exists(corosync):
        raise pytest.UsageError(f"--votesim-corosync: {corosync} does not exist")
    if config.getoption("votesim_real_core") is not None:
        _choose_core(config, config.getoption("votesim_real_core"))
    if config.getoption("votesim_coverage"):
        config.pluginmanager.register(SuiteCoverage(config))
    elif config.getoption("votesim_coverage_min"):
        raise pytest.UsageError("--votesim-coverage-min needs --votesim-coverage DIR")


def pytest_report_header() -> list[str]:
    backend = ["real daemons"] if defaults.real else ["corosync's own votequorum"] * bool(defaults.real_core)
    settings = [f"seed {defaults.seed}"] * (defaults.seed is not None) + backend + ["strict"] * defaults.strict
    return [f"votesim: {', '.join(settings)}"] if settings else []


def pytest_collect_file(file_path: pathlib.Path, parent: pytest.Collector) -> pytest.Collector | None:
    is_named = file_path.suffix in (".yaml", ".yml") and parent.session.isinitpath(file_path)
    if is_named or any(fnmatch.fnmatch(file_path.name, pattern) for pattern in parent.config.getini("votesim_files")):
        return ScenarioFile.from_parent(parent, path=file_path)
    return None


def _check_all(clusters: list[Cluster], item: pytest.Item, is_last: bool = False) -> None:
    """No line of the test causes the result, so it has no traceback, and warnings point to the test as a whole."""
    for cluster in [cluster for cluster in clusters if not cluster.closed]:
        try:
            notes = cluster._check_last() if is_last else cluster._check()
        except VotesimError as error:
            _note_use(item, cluster)
            raise pytest.fail.Exception(str(error), pytrace=False) from None
        for note in notes:
            record_warning(item, note)
            warnings.warn_explicit(note, VotesimWarning, str(item.path), (item.location[1] or 0) + 1)


@pytest.fixture
def votesim_cluster(request: pytest.FixtureRequest) -> Iterator[Callable[..., Cluster]]:
    """Creates clusters, with the arguments of votesim.Cluster. Their final checks run when the test returns, and can fail it."""
    clusters: list[Cluster] = request.node.stash.setdefault(OWNED, [])

    def create(*arguments: Any, **keys: Any) -> Cluster:
        try:
            clusters.append(Cluster(*arguments, **keys))
        except InputError as error:
            if re.search("not with (the real |--real-)core", str(error)) and "real_core" not in keys and not (defaults.strict or keys.get("strict")):
                pytest.skip(str(error))
            raise
        if CLOCK in request.node.stash:
            request.node.stash[CLOCK].follow(clusters[-1])
        return clusters[-1]

    yield create
    try:
        if request.node.stash.get(HAS_PASSED, True):  # other fixtures may have run steps in their teardown
            _check_all(clusters, request.node, is_last=True)
    finally:
        with contextlib.ExitStack() as closing:
            while clusters:
                closing.callback(clusters.pop().close, check=False)


@pytest.fixture
def votesim_time(request: pytest.FixtureRequest, votesim_cluster: Callable[..., Cluster]) -> Iterator[VirtualTime]:
    """The sleeps and clocks of time and asyncio follow the latest cluster of votesim_cluster, or the one passed to follow()."""
    clusters = request.node.stash[OWNED]
    with VirtualTime(clusters[-1] if clusters else None) as clock:
        request.node.stash[CLOCK] = clock
        yield clock
        del request.node.stash[CLOCK]


@contextlib.contextmanager
def _collecting(clusters: list[Cluster], outcomes: OtherOutcomes | None) -> Iterator[None]:
    """Collects the clusters that are created, so that those which nobody closes get their final checks all the same.

    outcomes: those of the test, if the clusters end with it.
    """
    def add(cluster: Cluster) -> None:
        if outcomes:
            outcomes.own_clusters.add(cluster)
        clusters[:] = [*(other for other in clusters if not other.closed), cluster]

    previous, defaults.on_open = defaults.on_open, add
    try:
        yield
    finally:
        defaults.on_open = previous


def _finish_unclosed(clusters: list[Cluster], item: pytest.Item | None) -> None:
    """They stay open, since a later test may still use them."""
    if item is not None and item.stash.get(HAS_PASSED, True):
        _check_all(clusters, item)
        for cluster in clusters:
            if defaults.on_close and not cluster.closed:
                defaults.on_close(cluster)


@pytest.hookimpl(hookwrapper=True)
def pytest_fixture_setup(request: pytest.FixtureRequest) -> Iterator[None]:
    clusters: list[Cluster] = []
    # Added first, so that it runs after the fixture's own teardown.
    request.addfinalizer(lambda: _finish_unclosed([each for each in clusters if each not in _owned(item)], item) if clusters else None)
    item = getattr(request, "_pyfuncitem", None)
    with _collecting(clusters, item.stash.get(OUTCOMES, None) if item and request.scope == "function" else None):
        yield


def _owned(item: pytest.Item | None) -> list[Cluster]:
    return item.stash.get(OWNED, []) if item else []


def _note_use(item: pytest.Item, cluster: Cluster) -> None:
    used: list[Cluster] = item.stash.setdefault(USED, [])
    if not used or used[-1] is not cluster:
        if OUTCOMES in item.stash:
            item.stash[OUTCOMES].note_use(cluster)
        # Clusters that are closed when the next one is used are earlier examples or rounds of the test.
        used[:] = [*(other for other in used if other is not cluster and not other.closed), cluster][-REPORTED_CLUSTERS:]


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Iterator[None]:
    used: list[Cluster] = []
    item.stash[USED] = used
    previous = defaults.on_step, defaults.on_warning, defaults.will_repeat
    defaults.on_step, defaults.on_warning = functools.partial(_note_use, item), functools.partial(record_warning, item)
    item.stash[OUTCOMES] = OtherOutcomes(item)
    defaults.will_repeat = item.stash[OUTCOMES].can_repeat
    with _collecting(item.stash.setdefault(CREATED, []), item.stash[OUTCOMES]):
        yield
    del item.stash[OUTCOMES]
    defaults.on_step, defaults.on_warning, defaults.will_repeat = previous
    used.clear()
    item.stash[CREATED].clear()


def _finish_test(item: pytest.Item) -> None:
    _check_all(_owned(item), item)
    _finish_unclosed([cluster for cluster in item.stash.get(CREATED, []) if cluster not in _owned(item)], item)


@pytest.hookimpl(trylast=True)
def pytest_runtest_call(item: pytest.Item) -> None:
    """Runs after pytest's own implementation has called the test, unless that raised an exception."""
    _finish_test(item)
    if OUTCOMES in item.stash:
        item.stash[OUTCOMES].repeat(_finish_test)


def _save_directory(item: pytest.Item) -> pathlib.Path:
    """A new directory for each scenario, because votesim's messages refer to the file as session.yaml."""
    chosen = item.config.getoption("votesim_save")
    factory = getattr(item.config, "_tmp_path_factory", None)
    parent = item.config.invocation_params.dir / chosen if chosen else factory.getbasetemp() if factory else pathlib.Path(tempfile.gettempdir())
    parent.mkdir(parents=True, exist_ok=True)
    name = re.sub(r"[^\w-]+", "_", item.name, flags=re.A)[:80].strip("_")
    directory, number = parent / name, 1
    while True:
        try:
            directory.mkdir()
            return directory
        except FileExistsError:
            number += 1
            directory = parent / f"{name}-{number}"


def _abridge(scenario: str) -> list[str]:
    """wait_until() adds one to four steps for each poll."""
    def fold(match: re.Match[str]) -> str:
        return f"{match[1]}  # ... {len(match[0]) // len(match[1]) - 1} more times\n"

    shown = environment.without_values(pickled_call.without_pickles(scenario))
    folded = re.sub(r"^((?:  [-#] .*\n(?:    .*\n)*){1,4}?)\1{2,}(?!    )", fold, shown, flags=re.M)
    lines = [line[:REPORTED_CHARACTERS] + "..." * (len(line) > REPORTED_CHARACTERS) for line in folded.splitlines()]
    if len(lines) > REPORTED_LINES:
        half = REPORTED_LINES // 2
        lines[half:-half] = [f"  # ... {len(lines) - REPORTED_LINES} more lines"]
    return lines


def _describe(item: pytest.Item, cluster: Cluster, exception: str) -> str:
    """The verdict of the final checks, what the programs did last, the scenario, and the command that reproduces it."""
    verdict = "no rule and no expectation has failed" if cluster._is_checked or not cluster.closed else "the final checks were not run"
    try:
        if not cluster.closed:
            cluster._check_after_failure()
    except VotesimError as error:
        verdict = str(error)
    programs, death = (cluster._live.describe_programs(), cluster._live.death) if cluster._live else ("", "")
    if death:
        verdict = f"the final checks were not run: {death}"
    lines = _abridge(cluster._scenario_if_kept())
    try:
        path = _save_directory(item) / SCENARIO_FILE
        command = cluster.save(path)
        saved = f"saved     {path}\nreproduce {command}"
        for variables in cluster._live.debug_variables(exception) if cluster._live else []:
            saved += f"\ndebug     {variables} {command}"
        if cluster._live and cluster._has_programs and (names := cluster._live.changed_variables()):
            saved += f"\nvariables {', '.join(names)}: the test has set {'it, so set it' if len(names) == 1 else 'them, so set them'} first"
        if not death and not any(failure in exception for failure in cluster.failures):
            saved += f"\nnote      {WITHOUT_ASSERTION}{'' if cluster.failures else ', so it can pass'}"
    except (OSError, VotesimError) as error:
        saved = f"cannot save the scenario: {error}"
    verdicts = [each for each in [*(cluster.failures or [verdict]), *cluster.notes] if each not in exception]
    return "\n\n".join(filter(None, ["\n".join(verdicts), programs, "\n".join(lines), saved]))


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo[None]) -> Generator[None, Any, None]:
    report = (yield).get_result()
    if report.failed:
        texts = [_describe(item, cluster, str(call.excinfo.value) if call.excinfo else "") for cluster in item.stash.get(USED, [])]
        for text in filter(None, [*texts, item.stash[OUTCOMES].explanation if OUTCOMES in item.stash else ""]):
            if hasattr(report.longrepr, "addsection"):  # unlike report.sections, this reaches JUnit files
                report.longrepr.addsection("votesim", text)
            else:
                report.sections.append(("votesim", text))
    item.stash[HAS_PASSED] = report.passed
