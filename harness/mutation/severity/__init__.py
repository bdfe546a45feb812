"""A worse defect never passes where a milder one fails. See README.md."""

import subprocess
from dataclasses import dataclass
from pathlib import Path

SOURCE = Path(__file__).parent / "graded.c"
ROLE = ("--active", "serving", "--inactive", "standby")
HOLDERS = (*ROLE, "--holders", "one")
REQUESTS = ("--request", "./graded put $VOTESIM_REQUEST", "--state", "./graded list")
CLUSTERS = {2: "{nodes: 2, quorum: {two_node: true}}", 3: None, 5: "{nodes: 5}"}  # None is probe's default
ASSUMPTIONS = ("which is taken for", "as a tool")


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


@dataclass(frozen=True)
class Trial:
    votesim: Path
    directory: Path
    rule: Rule
    nodes: int
    only: str | None = None  # None: all scenarios for a lone daemon, or all of the cluster

    def probe(self, grade: str, *options: str) -> subprocess.CompletedProcess[str]:
        only = self.only or ("cluster-*" if self.rule.node else None)
        cluster = CLUSTERS[self.nodes]
        if cluster:
            (self.directory / "cluster.yaml").write_text(f"{{scenario: s, cluster: {cluster}, steps: [start: all]}}", encoding="utf-8")
        command = [str(self.votesim), "probe", "-q", *self.rule.options, *options, *(["--only", only] if only else []),
                   *(["cluster.yaml"] if cluster else []), "--", "./graded", "cluster" if self.rule.node else "alone", self.rule.name, grade]
        return subprocess.run(command, cwd=self.directory, capture_output=True, text=True, check=False)

    def errors(self) -> list[str]:
        """What probe gets wrong about this rule's grades."""
        baseline = self.directory / "mild.baseline"
        baseline.unlink(missing_ok=True)
        mild = self.probe("rare", "--baseline", baseline.name, "--update")
        if mild.returncode or f" {self.rule.name}:" not in baseline.read_text(encoding="utf-8"):
            return [f"the rare defect is not found: {mild.stdout}{mild.stderr}"]
        errors = []
        for grade in self.rule.worse_grades:
            alone = self.probe(grade, "-x")
            if not alone.returncode and not any(text in alone.stdout for text in ASSUMPTIONS):
                errors.append(f"the grade {grade} passes, and the summary names no assumption")
            if not self.probe(grade, "-x", "--baseline", baseline.name).returncode:
                errors.append(f"the grade {grade} passes the baseline of the rare defect")
        return errors

    def false_alarm(self) -> str:
        """What probe prints if the daemon fails without the defect, which no node with the id 99 can have."""
        done = self.probe("99")
        return done.stdout + done.stderr if done.returncode else ""


def build(directory: Path) -> None:
    subprocess.run(["cc", "-g", SOURCE, "-lvotequorum", "-lcpg", "-o", directory / "graded"], check=True)
