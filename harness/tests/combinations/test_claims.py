"""Whatever `run` fails, every command fails: each scenario of claims.yaml, on each backend and in each mode."""

import ctypes
import json
import random
import re
import shlex

import pytest

from harness.support import need, votesim
from harness.votesim.locate import library_path

from . import claims, outputs, refusals
from .builds import BUILDS, with_other_text
from .cases import COROSYNC, table
from .claims import CLAIMS, text_of
from .test_options import HAS_REAL_CORE, SEED

FAILS, PASSES, REFUSED = "fails", "passes", "refused"
STORED = refusals.CLAIMS
BACKENDS = {"built-in": [], "real-core": ["--real-core"], "real": ["--real"]}
REPORTS = " ".join(f"--{name}=out/{name}" for name in outputs.FORMATS)
CHANGED = "./changed"  # another build, which behaves the same
# Each gets the backend, and the file. Of several commands, the first that does not succeed decides.
MODES = {
    "run": ["run"],
    "run-reports": [f"run -q {REPORTS}"],
    "run-seeds": ["run --seeds=0,0 -j2 -x"],
    "run-twice": ["run --twice"],
    "run-against": [f"run --against={CHANGED}"],
    "run-recording": ["run --record=recording", "run recording"],
    "test": ["test"],
    "exec": ["exec --node=1 FILE -- true"],
    "shrink": ["shrink --output=small.yaml", "run small.yaml"],
    "swarm": ["swarm --runs=1"],
    "swarm-run": ["swarm --run=0"],
    "swarm-against": [f"swarm --runs=1 --against={CHANGED}"],
    "swarm-load": ["swarm --runs=1 --findings=found", "swarm --load=found"],
    "explore": ["explore"],
    "explore-against": [f"explore --against={CHANGED}"],
    "explore-page": ["explore --format=page"],
    "explore-json": ["explore --format=json"],
    "explore-compare": ["explore plain.yaml --compare FILE"],
    "explore-interleavings": ["explore --interleavings=2"],
    "campaign": ["campaign --runs=1 -j1 -o campaign"],
    "probe": ["probe --only=leave-and-join FILE -- /usr/sbin/corosync-quorumtool -m"],
    "replay": ["replay --command=why"],
    "explain": ["run --trace=trace", "explain --recording=trace"],
    "session": [],
}
# The other commands. These read a scenario, but their result is not about its claims.
WITHOUT_VERDICT = ("check", "lint", "fmt")
WITHOUT_SCENARIO = ("init", "new", "rules", "coverage", "diagnose", "record", "doctor", "bench")
VARIANT_MODES = ("run", "shrink", "session")  # for the scenarios with `within`
SLOW = ("pacemaker", "busy-program")  # each run takes seconds
SLOW_MODES = ("run", "run-recording", "swarm", "shrink")
ON_DAEMONS = ("daemons", *BUILDS)


def arguments_of(command, claim, backend):
    name, *words = shlex.split(command)
    is_recording = "recording" in words
    chosen = [f"--real={claim.needs}"] if claim.needs in BUILDS else BACKENDS[backend]
    options = [] if is_recording else chosen + ["--programs"] * (bool(claim.needs) and name != "exec" and (name != "explore" or backend == "real"))
    if name in ("probe", "explain", "test"):
        options = []
    if claim.needs in BUILDS:  # what only the base build has is gone, and passes
        words = [word.replace(CHANGED, claim.needs) for word in words]
    if claim.needs in ON_DAEMONS and "--against" in command:  # what both builds fail, and the built-in core passes, needs this
        options.append("--strict")
    if name == "explore":
        options.append("--step=1" if backend == "real" else "--depth=1")  # a step without a fault: only the baseline runs
    if "FILE" not in words and not is_recording and not (name == "run" and "small.yaml" in words):
        words.append("FILE")
    return [name, *options, *("s.yaml" if word == "FILE" else word for word in words)]


def outcome_of_session(text, backend):
    library = ctypes.CDLL(library_path())
    library.votesim_open_core.restype = ctypes.c_void_p
    sim = library.votesim_open_core(text.encode(), 1, COROSYNC.encode() if backend == "real-core" else b"0")
    return (PASSES, FAILS, REFUSED)[library.votesim_close(ctypes.c_void_p(sim))] if sim else REFUSED


@pytest.fixture
def call(program, tmp_path_factory):
    def run(text, *commands):
        """Returns the last process, and the directory."""
        directory = tmp_path_factory.mktemp("claim")
        (directory / "s.yaml").write_text(text)
        (directory / "plain.yaml").write_text(text_of(claims.BASE))
        if ["test", "s.yaml"] in commands:
            (directory / "votesim.yaml").write_text("test: {scenarios: [s.yaml]}\n")
        (directory / "cib.xml").write_text(claims.CIB)
        if any(f"--against={CHANGED}" in arguments for arguments in commands):
            with_other_text(directory / CHANGED, "corosync profile loading service")
        for name, build in BUILDS.items():
            if any(f"--real={name}" in arguments for arguments in commands):
                (directory / name).mkdir()
                build(directory / name)
        for arguments in commands:
            done = votesim(program, *arguments, cwd=directory, timeout=600)
            assert done.returncode in (0, 1) or (done.returncode == 2 and arguments[-1] != "small.yaml"), done.stderr
            if done.returncode == 2 or (done.returncode == 1 and not {"--record=recording", "--trace=trace"} & set(arguments)):
                break
        return done, directory
    return run


def outcome_of(call, claim, backend, mode):
    if mode == "session":
        return outcome_of_session(text_of(claim.failing), backend), ""
    done, directory = call(text_of(claim.failing), *(arguments_of(command, claim, backend) for command in MODES[mode]))
    if done.returncode == 1 and mode == "run-reports":
        for name, (suffix, read) in outputs.FORMATS.items():
            assert read((directory / f"out/{name}{suffix}").read_text()).fails, f"{claim.name}: --{name} passes"
    if done.returncode == 1 and mode == "replay":
        assert re.search("(?m)^(  expected |the run ended early)", done.stdout), f"{claim.name}: `why` does not show the failure"
    if done.returncode == 0:
        return PASSES, done.stdout + done.stderr
    return REFUSED if done.returncode == 2 else PASSES if done.args[1] == "shrink" else FAILS, done.stdout + done.stderr


def applies(claim, backend, mode):
    """test_options.py has the options that a backend refuses whatever the file."""
    if claim.needs in ON_DAEMONS and backend != "real":
        return False
    if claim.name == "warning.undecided" and (backend == "real" or mode == "explain"):  # real daemons, or their recording, decide the race
        return False
    if mode == "probe" and (claim.name == "strict" or claim.name.startswith("warning.")):  # they come from steps that probe replaces
        return False
    if mode == "swarm-run" and claim.name.startswith("sometimes."):  # it is about a whole search, of which this repeats one run
        return False
    if claim.needs in SLOW:
        return backend == "built-in" and mode in SLOW_MODES
    return not {"built-in": mode.endswith("against") or (mode == "run-recording" and not claim.needs),
                "real-core": mode in ("exec", "run-recording", "probe", "explain", "test"),
                "real": mode in ("session", "swarm-against", "probe", "explain", "test") or mode.startswith("explore-")}[backend]


def cases_of(claim, backend):
    variants = [claim.within()] if claim.is_of_step and claim.name != "expect.within" else []
    found = [(claim, backend, mode) for mode in MODES] + [(variant, backend, mode) for variant in variants for mode in VARIANT_MODES]
    return [case for case in found if applies(*case)]


def check_all(call, cases):
    problems = []
    for claim, backend, mode in cases:
        outcome, output = outcome_of(call, claim, backend, mode)
        expected = refusals.stored(STORED, claim.name, claim.needs or "-", backend, mode) or FAILS
        if outcome != expected or outcome == PASSES:
            problems.append(f"{claim.name} | {claim.needs or '-'} | {backend} | {mode} | {outcome}, but {STORED} has: {expected}\n    {output[-300:].strip()}")
    assert cases and not problems, "\n".join(problems)


SIMULATED = [claim for claim in CLAIMS if not claim.needs]
MARKS = {"": [], **dict.fromkeys(SLOW, [pytest.mark.full("seconds")])}


def case_of(claim, *values):
    return pytest.param(claim, *values, id=claim.name, marks=MARKS.get(claim.needs, [pytest.mark.needs("virtual nodes")]))


def test_every_command_is_tried_or_reads_no_scenario(program, call):
    tried = {command.split()[0] for commands in MODES.values() for command in commands}
    assert sorted([*tried, *WITHOUT_VERDICT, *WITHOUT_SCENARIO]) == sorted({form.split()[0] for form in table()})
    for command in WITHOUT_SCENARIO:
        assert call(text_of(claims.BASE), [command, "s.yaml"])[0].returncode == 2, command


@pytest.mark.parametrize("command", WITHOUT_VERDICT)
def test_a_command_without_a_verdict_still_rejects_a_claim_that_it_cannot_read(call, command):
    for key in claims.top_level_claims():
        done, _ = call(text_of(claims.BASE | {key: {"misspelt": 1}}), [command, "s.yaml"])
        assert done.returncode == 2 and "s.yaml:3:" in done.stderr, f"{key}: {done.stderr}"


def test_every_warning_has_a_scenario(program):
    rows = map(json.loads, votesim(program, "rules", "--json").stdout.splitlines())
    assert set(claims.table()["warnings"]) == {row["id"] for row in rows if row["kind"] == "warning" and "run" in row["group"].split()}


def check_cause(call, claim):
    options = arguments_of("run", claim, "real" if claim.needs in ON_DAEMONS else "built-in")
    runs = [call(text_of(scenario), options)[0] for scenario in (claim.passing, claim.failing)]
    assert [done.returncode for done in runs] == [0, 1], f"{claim.name} needs a scenario in claims.yaml that fails by it\n{runs[0].stderr}{runs[1].stderr}"


def test_each_scenario_fails_only_by_its_claim(call):
    for claim in SIMULATED:
        check_cause(call, claim)


@pytest.mark.parametrize("claim", [case_of(claim) for claim in CLAIMS if claim.needs])
def test_each_scenario_with_programs_fails_only_by_its_claim(call, claim):
    check_cause(call, claim)


def test_each_claim_that_waits_has_a_scenario_in_which_it_is_never_due():
    assert {"progress", "away"} < claims.claims_that_wait() <= {claim.name for claim, _ in claims.NEVER_DUE}


@pytest.mark.parametrize("claim, warning", [case_of(*row) for row in claims.NEVER_DUE])
def test_a_claim_that_is_never_due_fails(call, claim, warning):
    def outcome(scenario, *options):
        done, _ = call(text_of(scenario), ["run", "--programs", "--json=-", *options, "s.yaml"])
        return done.returncode, {each["warning"] for each in json.loads(done.stdout)["runs"][0]["verdicts"] if each.get("warning")}

    assert outcome(claim.failing) == (1, {warning})
    assert outcome(claim.passing, "--strict") == (0, set())


@HAS_REAL_CORE
@pytest.mark.parametrize("expect", [{"quorate": {1: True}}, {"callbacks_last": {"app": [{"quorum": {"quorate": True}}]}}, {"always": {"quorate": {1: True}}}])
def test_against_accepts_a_known_rule_but_no_expectation(call, tmp_path, expect):
    def compare(build, keys):
        scenario = claims.BASE | {"cluster": {"nodes": 4, "quorum": {"auto_tie_breaker": 1}}, "steps": [*claims.BASE["steps"], {"crash": [3, 4]} | keys]}
        return call(text_of(scenario), ["run", "--strict", "--real-core", f"--against={build}", *known, "s.yaml"])[0]

    known = ["--known=configuration", "--known=settings-in-force"]
    with_other_text(tmp_path / "no-tie-breaker", "quorum.auto_tie_breaker")
    failed = compare(tmp_path / "no-tie-breaker", {"expect": expect})
    assert failed.returncode == 1 and "new behaviour: expected " in failed.stdout
    assert compare(tmp_path / "no-tie-breaker", {}).returncode == 0
    for build in CHANGED, COROSYNC:
        done = compare(build, {"expect": expect})
        assert (done.returncode, "The builds are identical" in done.stdout) == (0, build == COROSYNC)


def test_an_expectation_in_a_race_is_undecided(call):
    wrong = []
    for claim in (claim.in_race() for claim in SIMULATED if claim.is_of_step):
        text = text_of(claim.failing)
        done, _ = call(text, ["run", "--json=-", "s.yaml"])
        warns = any(each.get("warning") == "undecided" and each["line"] == text.count("\n") for each in json.loads(done.stdout)["runs"][0]["verdicts"])
        if warns == (refusals.stored(STORED, claim.name, "-", "built-in", "race") == "decided"):
            wrong.append(claim.name)
    assert not wrong, f"unless {STORED} lists it, a claim in a race gets the warning: {wrong}"


@pytest.mark.parametrize("backend", ["built-in", pytest.param("real-core", marks=HAS_REAL_CORE)])
def test_some_claims_in_each_mode(call, backend):
    """Those of a whole run take other paths through the commands than a step's, so one of each is always tried."""
    cases = [case for claim in SIMULATED for case in cases_of(claim, backend) if case[2] not in ("exec", "campaign", "probe")]
    names = ("expect.quorate", "findings", "matrix", "always.quorate", "sometimes.quorate", "warning.undecided")
    check_all(call, [case for case in cases if case[0].name in names] + random.Random(SEED).sample(cases, 60))


@pytest.mark.needs("virtual nodes", "corosync")
def test_probe_fails_each_top_level_claim_and_passes_without_one(call):
    chosen = [claim for claim in CLAIMS if claim.name.split(".")[0] in claims.top_level_claims() and claim.needs in ("", "programs")]
    check_all(call, [(claim, "built-in", "probe") for claim in chosen if applies(claim, "built-in", "probe")])
    assert outcome_of(call, claims.Claim("none", "", claims.BASE, claims.BASE), "built-in", "probe")[0] == PASSES


# ---- claims that only the faults of a search violate ----

SEARCHES = {
    "swarm": ["swarm RUNS"],
    "swarm-load": ["swarm RUNS --findings=found", "swarm --load=found"],
    "campaign": ["campaign RUNS -j1 -o campaign"],
    "explore": ["explore"],
}


def test_each_claim_about_a_whole_run_has_a_scenario_that_only_a_search_fails():
    assert set(claims.top_level_claims()) - {"findings", "strict", "sometimes"} == {claim.name.split(".")[0] for claim in claims.UNDER_FAULTS}


@pytest.mark.parametrize("claim, mode", [
    pytest.param(claim, mode, id=f"{claim.name}-{mode}", marks=[pytest.mark.needs("virtual nodes")] * bool(claim.needs or mode == "campaign")
                 + [pytest.mark.full("each search repeats the one of swarm")] * bool(claim.needs and mode in ("swarm-load", "campaign")))
    for claim in claims.UNDER_FAULTS for mode in SEARCHES])
def test_a_search_checks_a_claim_under_its_own_faults(call, claim, mode):
    def status(scenario, commands):
        runs = "--runs=4" if claim.needs else "--runs=40"
        without_defects = ["--no-administrator"] * (not claim.needs and commands[0].startswith(("swarm", "campaign")))
        done, _ = call(text_of(scenario), *([*arguments_of(each.replace("RUNS", runs), claim, "built-in"), *without_defects] for each in commands))
        assert "fails without any injected fault" not in done.stderr
        return done.returncode

    assert status(claim.failing, ["run"]) == 0
    expected = (2, 2) if claim.needs and mode == "explore" else (1, 0)
    assert (status(claim.failing, SEARCHES[mode]), status(claim.passing, SEARCHES[mode])) == expected


@pytest.mark.parametrize("search", ["swarm --runs=200 --no-administrator", "explore"])
def test_a_search_passes_an_always_that_holds_and_saves_one_that_does_not(program, call, search):
    def outcome(cluster):
        text = text_of(claims.BASE | {"cluster": cluster, "always": {"split_brain": False}})
        done, directory = call(text, [*search.split(), "--output=found", "s.yaml"])
        return done.returncode, any("always: at most one partition" in votesim(program, "run", path).stderr for path in directory.glob("found/*"))

    assert outcome({"nodes": 2}) == (0, False)
    assert outcome({"nodes": 2, "quorum": {"two_node": 1}}) == (1, True)


@pytest.mark.needs("corosync")
@pytest.mark.parametrize("name", ["always.quorate", "never"])
def test_explore_checks_a_claim_while_it_crashes_real_daemons(call, name):
    claim = next(claim for claim in claims.UNDER_FAULTS if claim.name == name)
    steps = [{"start": "all"}, {"link": {"between": [1, 2], "latency": "1ms"}}]
    done, _ = call(text_of(claim.failing | {"steps": steps}), ["explore", "--real", "--programs", "--step=1", "s.yaml"])
    assert done.returncode == 1 and "FOUND property: node" in done.stdout, done.stdout + done.stderr


@HAS_REAL_CORE
@pytest.mark.full("thousands of combinations")
@pytest.mark.parametrize("backend", BACKENDS)
@pytest.mark.parametrize("claim", CLAIMS, ids=lambda claim: claim.name)
def test_each_claim_in_each_mode(call, claim, backend):
    need("pacemakerd", "pacemaker")
    if cases := cases_of(claim, backend):
        check_all(call, cases)
