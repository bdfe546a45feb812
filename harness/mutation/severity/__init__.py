"""A worse defect never passes where a milder one fails. See README.md."""

import subprocess
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

from harness.mutation.probe_case import Case

SOURCE = Path(__file__).parent / "graded.c"
ROLE = ("--active", "serving", "--inactive", "standby")
HOLDERS = (*ROLE, "--holders", "one")
REQUESTS = ("--request", "./graded put $VOTESIM_REQUEST", "--state", "./graded list")
CLUSTERS = {2: "{nodes: 2, quorum: {two_node: true}}", 3: "", 5: "{nodes: 5}"}


@dataclass(frozen=True)
class Rule:
    name: str
    options: tuple[str, ...] = ()
    node: int = 0  # for a rule between instances: the node on which the defect alone violates it

    @property
    def worse_grades(self) -> list[str]:
        return [str(self.node), "always"] if self.node else ["always"]


RULES = {rule.name: rule for rule in (
    *(Rule(name) for name in ("crash", "spin", "hot-retry", "deaf", "unread", "leak", "stuck", "early-exit")),
    Rule("gives-up", ("--check-exits",)), Rule("exit-zero", ("--check-exits",)), Rule("needs-quorum", ROLE), Rule("no-resume", ROLE),
    Rule("two-holders", HOLDERS, 2), Rule("no-holder", HOLDERS, 1), Rule("disagree", ("--agree", "view:"), 2),
    Rule("request-hangs", REQUESTS, 2), Rule("request-fails", REQUESTS, 2), Rule("lost-write", REQUESTS, 2),
    Rule("applied-twice", REQUESTS, 2), Rule("no-restart", REQUESTS, 2),
)}
# These defects, by rule and grade, show without any fault. probe refuses the daemon with these words.
REFUSALS = {
    ("no-resume", "always"): "never printed a line", ("no-holder", "always"): "never printed a line",
    ("request-hangs", "2"): "has not returned", ("request-hangs", "always"): "has not returned",
    ("request-fails", "always"): "the request command failed", ("lost-write", "always"): "the state is always empty",
    ("applied-twice", "2"): "the states of graded@1 and graded@2 differ",
}
# These look like a design. They pass with this entry in the account, and fail only against the baseline of the rare defect.
DESIGNS = {("early-exit", "always"): "not-applicable:early-exit", ("request-fails", "2"): "served_by:one", ("applied-twice", "always"): "copies:2"}


def build(directory: Path) -> None:
    subprocess.run(["cc", "-g", SOURCE, "-lvotequorum", "-lcpg", "-o", directory / "graded"], check=True)


def graded(rule: Rule, nodes: int, grade: str, only: str | None) -> Case:
    """The daemon with this grade of the defect. As it stands, the case expects a pass."""
    def build_command(directory: Path) -> list[str]:
        build(directory)
        return ["./graded", "cluster" if rule.node else "alone", rule.name, grade]

    return Case(f"{rule.name}-{grade}-on-{nodes}-nodes", build_command, rule.options, only=only or ("cluster-*" if rule.node else "*"), cluster=CLUSTERS[nodes])


def control(rule: Rule, nodes: int, only: str | None = None) -> Case:
    """The defect is on the node with the id 99, which no cluster has."""
    return graded(rule, nodes, "99", only)


def worse_cases(rule: Rule, nodes: int, only: str | None = None) -> Iterator[Case]:
    mild = replace(graded(rule, nodes, "rare", only), id=rule.name)
    for grade in rule.worse_grades:
        refusal, design = REFUSALS.get((rule.name, grade)), DESIGNS.get((rule.name, grade))
        worse = replace(graded(rule, nodes, grade, only), status=2 if refusal else 1, id=refusal or design or rule.name, shortcut=["-x"])
        if design == "served_by:one" and nodes == 2:  # a crash leaves the refusing node alone, and then it must serve
            yield replace(worse, id=rule.name)
        else:
            yield replace(worse, status=0) if design else worse
        yield replace(worse, name=f"{worse.name}-with-baseline", baseline=mild)


def cases() -> Iterator[Case]:
    for nodes in CLUSTERS:
        yield from {rule.options: control(rule, nodes) for rule in reversed(RULES.values())}.values()
        for rule in RULES.values():
            yield from worse_cases(rule, nodes)
