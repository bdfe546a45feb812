"""Checks plain scenarios on corosync's defaults: real daemons contradict no pass, and no scenario of settled steps is undecided.

generator/plain_scenarios.py draws them, and their claims are those of generator/operation_claims.py.
"""

from typing import NamedTuple

from harness.conform.driver import Comparison, Context, Limit
from harness.conform.generator import operation_claims
from harness.conform.generator.plain_scenarios import draw_scenarios, has_timed_steps
from harness.conform.overlaps import Result


class Scenario(NamedTuple):
    """The results of its claims."""
    is_timed: bool
    claims: list[Result]

    def is_undecided(self) -> bool:
        return any(claim.is_undecided for claim in self.claims)

    def is_contradicted(self) -> bool:
        return any(claim.is_contradicted() for claim in self.claims)


def check(seed: int, context: Context) -> Scenario | None:
    claims = operation_claims.check_phases(draw_scenarios(seed), context)
    if claims is None:
        return None
    scenario = Scenario(has_timed_steps(seed), claims)
    if scenario.is_undecided() and not scenario.is_timed:
        context.note("UNDECIDED", "although each step waits until the cluster has settled")
    return scenario


def summary(drawn: list[Scenario | None]) -> str:
    rows = ["| steps | scenarios | with `undecided` | claims | `undecided` | decided, and fail in one phase | contradicted |", "|---|---|---|---|---|---|---|"]
    for title, is_timed in (("all settled", False), ("one or two timed", True)):
        scenarios = [scenario for scenario in drawn if scenario and scenario.is_timed == is_timed]
        claims = [claim for scenario in scenarios for claim in scenario.claims]
        counts = (len(scenarios), sum(map(Scenario.is_undecided, scenarios)), len(claims), sum(claim.is_undecided for claim in claims),
                  sum(claim.failed_phases == 1 and not claim.is_undecided for claim in claims), sum(map(Result.is_contradicted, claims)))
        rows.append(f"| {title} | {' | '.join(map(str, counts))} |")
    return "\n".join(rows)


def limits(drawn: list[Scenario | None]) -> list[Limit]:
    scenarios = [scenario for scenario in drawn if scenario]
    settled = [scenario for scenario in scenarios if not scenario.is_timed]
    return [Limit("contradicted scenarios", sum(map(Scenario.is_contradicted, scenarios)), len(scenarios)),
            Limit("undecided scenarios of settled steps", sum(map(Scenario.is_undecided, settled)), len(settled))]


COMPARISON = Comparison(check, summary, limits, count=100, page="accuracy.md")
