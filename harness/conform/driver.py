"""Runs a comparison with real daemons. A comparison is a `Comparison`, and __main__.py lists them all.

The driver draws the cases, checks them in parallel, and prints their notes in order. It then prints the summary, and applies the limits.
A whole run, with all its cases and this tree's votesim, is the only kind whose figures reach reports/results.
"""

import argparse
import hashlib
import itertools
import json
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple, TypeVar

from harness.conform import results
from harness.support import ROOT

PAGES = Path(ROOT, "reports", "results")
Value = TypeVar("Value")


class Limit(NamedTuple):
    """A comparison fails if `bad` is more than `most`, out of `total`."""
    what: str  # the bad things, in the plural: "contradicted scenarios"
    bad: int
    total: int
    most: float = 0
    status: int = 1  # 2 if too many mean that the comparison could not be made


@dataclass
class Context:
    """What the check of one case works with."""
    simulated: list[str]  # `votesim run`
    real: list[str]  # the same on real daemons
    directory: Path  # empty, and for this case alone; --keep saves it if the case has a note
    store: Path | None = None
    is_verbose: bool = False
    notes: list[tuple[str, str]] = field(default_factory=list)

    @property
    def votesim(self) -> str:
        return self.simulated[0]

    def note(self, label: str, text: str = "", is_minor: bool = False) -> None:
        """Lists the case in the output. A minor note needs -v."""
        if self.is_verbose or not is_minor:
            self.notes.append((label, text))

    def stored(self, run: Callable[..., Value], *arguments: Any) -> Value:
        """The result of `run(self.real, *arguments)`, which --store keeps. The arguments and the result must be JSON."""
        if not self.store:
            return run(self.real, *arguments)
        path = self.store / hashlib.sha256(json.dumps([run.__name__, self.real[2:], arguments]).encode()).hexdigest()
        if not path.exists():
            self.store.mkdir(parents=True, exist_ok=True)
            path.write_text(json.dumps(run(self.real, *arguments)), encoding="utf-8")
        value: Value = json.loads(path.read_text(encoding="utf-8"))
        return value


@dataclass
class Comparison:
    """One row of __main__.py. `draw` and `check` raise ValueError if a run cannot be made."""
    check: Callable[[Any, Context], Any]  # the result of a case; None if the case does not count, so that a later one replaces it
    summary: Callable[[list[Any]], str]  # Markdown, from all results
    limits: Callable[[list[Any]], list[Limit]]
    draw: Callable[[int, str], Iterable[Any]] = lambda seed, votesim: itertools.count(seed)
    name_of: Callable[[Any], str] = "seed {}".format
    count: int = sys.maxsize  # the cases of a whole run, if `draw` has no end
    seed: int = 1
    page: str = ""  # of reports/results; the figures go between <!-- NAME --> and <!-- /NAME -->


def checked_cases(name: str, row: Comparison, options: argparse.Namespace, seed: int) -> Iterator[Any]:
    """Yields the result of each case, after printing its notes."""
    simulated = [options.votesim or f"{ROOT}/votesim", "run"]
    real = [*simulated, f"--real={options.corosync}" if options.corosync else "--real"]

    def check(case: Any) -> tuple[Any, list[str]]:
        with tempfile.TemporaryDirectory() as directory:
            context, title = Context(simulated, real, Path(directory), options.store, options.v), row.name_of(case)
            result = row.check(case, context)
            if options.keep and context.notes:
                shutil.copytree(directory, options.keep / name / re.sub(r"\W+", "-", title), dirs_exist_ok=True)
        return result, [f"{label:13}{title}{': ' * bool(text)}{text}" for label, text in context.notes]

    count = options.n or row.count
    cases, missing, drawn = iter(row.draw(seed, simulated[0])), count, 0
    pool = ThreadPoolExecutor(options.j)
    try:
        while batch := [case for case in itertools.islice(cases, missing) if options.k in row.name_of(case)]:
            if drawn > 2 * count + 10:
                raise ValueError("most cases do not count")
            missing, drawn = 0, drawn + len(batch)
            for result, notes in pool.map(check, batch):
                print("".join(f"{note}\n" for note in notes), end="", flush=True)
                missing += result is None
                yield result
    finally:
        pool.shutdown(cancel_futures=True)
    if not drawn:
        raise ValueError(f"no case has {options.k!r} in its name")


def verdict(limits: list[Limit]) -> tuple[int, list[str]]:
    """The exit status, and a sentence for each limit that is exceeded or cannot be."""
    exceeded, idle = [limit for limit in limits if limit.bad > limit.most], [limit for limit in limits if limit.total <= limit.most]
    lines = [f"FAILED: {limit.what}: {limit.bad} of {limit.total}; the limit is {int(limit.most)}." for limit in exceeded]
    lines += [f"NOT CHECKED: {limit.what}: with a total of {limit.total}, the limit of {int(limit.most)} cannot be exceeded." for limit in idle]
    return 2 if len(idle) == len(limits) else max((limit.status for limit in exceeded), default=0), lines


def measure(name: str, row: Comparison, options: argparse.Namespace, seed: int) -> tuple[int, str]:
    """The exit status and the figures."""
    try:
        found = list(checked_cases(name, row, options, seed))
    except (ValueError, OSError, subprocess.SubprocessError) as error:
        print(f"{name}: {error}", file=sys.stderr)
        return 2, ""
    status, lines = verdict(row.limits(found))
    return status, "\n\n".join([row.summary(found), *lines])


def measure_whole(name: str, row: Comparison, options: argparse.Namespace, seed: int) -> tuple[int, str]:
    """The same with the command and the versions."""
    command = f"python3 -m harness.conform {name}" + f" --seed {seed}" * (seed != row.seed)
    versions = [results.plain_version(results.first_line(program, option)) for program, option in ((f"{ROOT}/votesim", "--version"), (installed(), "-v"))]
    status, figures = measure(name, row, options, seed)
    return status, figures and f"{figures}\n\nMeasured with votesim {versions[0]} and corosync {versions[1]}: `{command}`."


def installed() -> str:
    """The path of corosync; empty if there is none."""
    return shutil.which("corosync") or shutil.which("/usr/sbin/corosync") or ""


def is_whole(options: argparse.Namespace) -> bool:
    return not (options.n or options.k or options.votesim or options.corosync or options.store)


def run(name: str, row: Comparison, options: argparse.Namespace) -> int:
    """Returns the exit status."""
    print(f"== {name}", flush=True)
    status, figures = (measure_whole if is_whole(options) else measure)(name, row, options, row.seed if options.seed is None else options.seed)
    print(figures, flush=True)
    if options.update and row.page and status != 2:
        results.replace_between(PAGES / row.page, f"<!-- {name} -->", f"<!-- /{name} -->", figures)
    return status
