"""Checks timed scenarios with a real program: real daemons contradict no pass, of a property or of an expectation about its lines.

The scenarios are the timed ones of generator/plain_scenarios.py. The program is harness/mutation/roles/keeper.c, sound or with a defect.
"""

import json
import tempfile
from pathlib import Path
from typing import Any, NamedTuple

from harness.conform.callbacks import run
from harness.conform.driver import Comparison, Context, Limit
from harness.conform.generator.operation_claims import first_operation
from harness.conform.generator.plain_scenarios import draw_scenarios
from harness.mutation import roles
from harness.support import is_failed_expectation

VARIANTS = ("sound", "once", "nervous")
ROLE = {"program": "app", "from": "leading", "until": "standby", "holders": "one", "within": "20s"}
# The steps are drawn, so they may leave the role untested, or end a program with its corosync.
TAGS = ["inherited-needs_quorum", "program-failed", "cannot-fail", "long-cut", "machine-stays-up"]
FIRST_FAULT = 3  # its index
Json = dict[str, Any]


class Claim(NamedTuple):
    """The simulator's verdict, and in how many phases real daemons differ from its default run."""
    is_property: bool
    is_sound: bool  # its daemon
    verdict: str  # "passed", "failed" or "undecided"
    failed_phases: int

    def is_contradicted(self) -> bool:
        """One failed phase may be a rare order of events."""
        return self.verdict == "passed" and self.failed_phases >= 2


def with_program(scenario: Json, variant: str) -> Json:
    """The first leader has its role before the first fault, and the last one before the end."""
    first, steps = first_operation(scenario), scenario["steps"]
    return {**scenario, "tags": TAGS, "programs": {"app": {"node": "all", "boot": True, "run": f"./keeper {variant}"}},
            "steps": [{**steps[0], "expect": {"within": "1m", "output": {"app@1": ["leading"]}}}, {"wait": "1s"},
                      steps[first - 1], *steps[first:], {"wait": "30s"}]}


def outcome_of(command: list[str], scenario: Json, keeper: Path) -> tuple[str, dict[str, list[str]]]:
    """The verdict, and what each instance has printed from the first fault on."""
    with tempfile.TemporaryDirectory() as name:
        directory = Path(name)
        (directory / "keeper").write_bytes(keeper.read_bytes())
        (directory / "keeper").chmod(0o755)
        (directory / "s.yaml").write_text(json.dumps(scenario), encoding="utf-8")
        done = run(command, "--programs", "--json", "-", "--trace", directory / "trace", directory / "s.yaml")
        trace = [json.loads(line) for line in (directory / "trace").read_text(encoding="utf-8").splitlines()]
    verdicts = json.loads(done.stdout)["runs"][0]["verdicts"]
    lines: dict[str, list[str]] = {f"app@{node}": [] for node in range(1, scenario["cluster"]["nodes"] + 1)}
    for event in trace:
        if "error_line" in event and event["step"] >= FIRST_FAULT:
            lines[f"app@{event['node']}"].append(event["error_line"])
    if any(is_failed_expectation(verdict) or verdict.get("rule") in ("no-holder", "two-holders") for verdict in verdicts):
        return "failed", lines
    return "undecided" if any(verdict.get("warning") == "undecided" for verdict in verdicts) else "passed", lines


def with_exclusions(scenario: Json, absent: dict[str, list[str]]) -> Json:
    steps = scenario["steps"]
    return {**scenario, "steps": [*steps[:FIRST_FAULT], *({**step, "expect": {"output_exclude": absent}} for step in steps[FIRST_FAULT:])]}


def check(seed: int, context: Context) -> list[Claim]:
    variant = VARIANTS[seed % len(VARIANTS)]
    keeper = context.directory / roles.build(context.directory)
    phases = [with_program(phase, variant) for phase in draw_scenarios(2 * seed + 1)]
    real = [outcome_of(context.real, {**phase, "needs_quorum": ROLE}, keeper) for phase in phases]
    scenarios = {"property": {**phases[0], "needs_quorum": ROLE}}
    verdict, lines = outcome_of(context.simulated, scenarios["property"], keeper)
    claims = {"property": Claim(True, variant == "sound", verdict, sum(own == "failed" for own, _ in real))}
    for line in ("leading", "standby"):
        if absent := {name: [line] for name, own in lines.items() if line not in own}:
            scenarios[line] = with_exclusions(phases[0], absent)
            failed = sum(any(line in own[name] for name in absent) for _, own in real)
            claims[line] = Claim(False, variant == "sound", outcome_of(context.simulated, scenarios[line], keeper)[0], failed)
    for key, claim in claims.items():
        is_rare = claim.verdict == "passed" and claim.failed_phases == 1
        if label := "CONTRADICTED" if claim.is_contradicted() else "one phase" if is_rare else claim.verdict * (claim.verdict != "passed"):
            context.note(label, f"{key} of the daemon `{variant}`", is_minor=claim.verdict != "passed")
            (context.directory / f"{key}.yaml").write_text(json.dumps(scenarios[key], indent=1), encoding="utf-8")
    return list(claims.values())


def summary(drawn: list[list[Claim]]) -> str:
    rows = ["| claim | claims | failed | `undecided` | passed | of these, fail in one phase | contradicted |", "|---|---|---|---|---|---|---|"]
    claims = [claim for own in drawn for claim in own]
    for title, own in (("the role of a sound daemon", [claim for claim in claims if claim.is_property and claim.is_sound]),
                       ("the role of a defective one", [claim for claim in claims if claim.is_property and not claim.is_sound]),
                       ("a line that instances do not print", [claim for claim in claims if not claim.is_property])):
        counts = (len(own), *(sum(claim.verdict == verdict for claim in own) for verdict in ("failed", "undecided", "passed")),
                  sum(claim.verdict == "passed" and claim.failed_phases == 1 for claim in own), sum(map(Claim.is_contradicted, own)))
        rows.append(f"| {title} | {' | '.join(map(str, counts))} |")
    return "\n".join(rows)


def limits(drawn: list[list[Claim]]) -> list[Limit]:
    passed = [claim for own in drawn for claim in own if claim.verdict == "passed"]
    return [Limit("contradicted claims", sum(map(Claim.is_contradicted, passed)), len(passed))]


COMPARISON = Comparison(check, summary, limits, count=100, page="accuracy.md")
