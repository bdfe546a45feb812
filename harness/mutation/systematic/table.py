"""Writes the results page, and reads the reasons why mutants survive (harness/mutation/mutants/survivors.txt).

Each paragraph of that file has a verdict, a colon and a reason, which may continue on lines that start with a space. The
names of the mutants follow, one per line, each after a tab. The verdicts are:

equivalent     no host and no input can distinguish the mutant from the original
unobservable   no scenario can: it needs input that a simulated node never gets, or has no effect that is visible from outside
gap            a scenario could detect it, but none does
"""

import collections
import os
import re
import time

from harness.support import ROOT
from . import points, results

REASONS = os.path.join(ROOT, "harness", "mutation", "mutants", "survivors.txt")
TABLE = os.path.join(ROOT, "reports", "results", "mutants.md")
SURVIVORS = os.path.join(ROOT, "reports", "results", "mutants-survivors.tsv")
VERDICTS = ("equivalent", "unobservable", "gap")
SAME = ("equivalent", "The compiler generates identical code (gcc -O2).")
INTRODUCTION = """\
A *mutant* is the core with one small change, such as `<` replaced by `<=`. [`points.py`](../../harness/mutation/systematic/points.py) defines the changes,
and [`judges.py`](../../harness/mutation/systematic/judges.py) the test stages. The core's C tests run only on survivors, and do not count as kills.
File names, line numbers and code are those of the measured revision.

| verdict | meaning |
|---|---|
| killed | a test detects the mutant |
| equivalent | no test can detect it |
| unobservable | no scenario can detect it |
| gap | a scenario could detect it, but none does |
| open | it survives, and no reason is recorded |
"""


def reasons(path: str = REASONS) -> dict[str, tuple[str, str]]:
    """(verdict, reason) by the name of the mutant. Raises ValueError where the file is wrong."""
    found: dict[str, tuple[str, str]] = {}
    verdict = reason = ""
    if not os.path.exists(path):
        return found
    with open(path, encoding="utf-8") as file:
        for number, line in enumerate(file, 1):
            line = line.rstrip("\n")
            begins = re.fullmatch(r"(\w+): (.+)", line)
            if line.startswith("\t"):
                if line.strip() in found or not reason:
                    raise ValueError(f"{path}:{number}: {line.strip()} is listed twice, or has no reason")
                found[line.strip()] = (verdict, reason)
            elif line.startswith(" "):
                reason += " " + line.strip()
            elif begins and begins[1] in VERDICTS:
                verdict, reason = begins.groups()
            elif line and not line.startswith("#"):
                raise ValueError(f"{path}:{number}: expected a verdict ({', '.join(VERDICTS)}), or a tab and a mutant's name")
    return found


def verdict(mutant: points.Mutant, store: results.Store, why: dict) -> tuple[str, str]:
    """("killed", by whom), one of VERDICTS and the reason, or ("open", "")."""
    if store.killed(mutant):
        return "killed", killer(mutant, store)
    if mutant.name in why:
        return why[mutant.name]
    return SAME if mutant.name in store.same else ("open", "")


def killer(mutant: points.Mutant, store: results.Store) -> str:
    """Who killed it first: in the order of the looks, and in one look rules before expectations."""
    for look, outcome in store.outcomes(mutant).items():
        if not outcome.killed or look == "C tests":
            continue
        where = look.split()[0]
        if outcome.end:
            return f"{where}: {outcome.end}"
        return f"{where}: " + ("rule" if outcome.rules else "expectation" if outcome.expectations else "difference")
    return ""


def mistakes(mutants: list[points.Mutant], store: results.Store, why: dict) -> list[str]:
    """Survivors without a reason, and reasons without a survivor."""
    names = {mutant.name for mutant in mutants}
    said = [f"{name}: listed in survivors.txt, but there is no such mutant" for name in sorted(set(why) - names)] if mutants else []
    for mutant in mutants:
        if mutant.name not in store.found:
            said.append(f"{mutant.name}: not tested")
        elif store.killed(mutant) and mutant.name in why:
            said.append(f"{mutant.name}: listed in survivors.txt, but it is killed ({killer(mutant, store)})")
        elif verdict(mutant, store, why)[0] == "open":
            said.append(f"{mutant.name}: survives, but is not listed in survivors.txt: {mutant.file}:{mutant.line}: {mutant.change}")
    return said


def counts(mutants: list[points.Mutant], store: results.Store, why: dict) -> collections.Counter:
    return collections.Counter(verdict(mutant, store, why)[0] for mutant in mutants)


def share(count: collections.Counter) -> str:
    """Of those that are not equivalent."""
    return percent(count["killed"], sum(count.values()) - count["equivalent"])


def percent(part: int, whole: int) -> str:
    return f"{100 * part / whole:.1f} %" if whole else "-"


def summary(mutants: list[points.Mutant], store: results.Store, why: dict) -> str:
    """In one line."""
    known = [mutant for mutant in mutants if mutant.name in store.found]
    count = counts(known, store, why)
    parts = ", ".join(f"{count[name]} {name}" for name in ("killed", *VERDICTS, "open"))
    tests = sum(1 for mutant in known if verdict(mutant, store, why)[0] not in ("killed", "equivalent") and store.tests_kill(mutant))
    fuzzed = sum(1 for mutant in known if store.killed(mutant) and killer(mutant, store).startswith("fuzzed"))
    can = len(known) - count["equivalent"]
    return (f"{len(known)} of {len(mutants)} mutants tested: {parts}. The tests kill {percent(count['killed'], can)} of the non-equivalent mutants "
            f"({percent(count['killed'] - fuzzed, can)} without the fuzzers, {percent(count['killed'] + tests, can)} with the core's C tests), and "
            f"{percent(count['killed'], can - count['unobservable'])} of those that a scenario could detect")


def rule_ids() -> list[str]:
    """The judge's rules, as its source lists them."""
    with open(os.path.join(ROOT, "sim", "judge", "rules.c"), encoding="utf-8") as file:
        return re.findall(r'\[RULE_\w+\] =\s*\{"([^"]+)"', file.read())


def _grid(head: list[str], rows: list[list]) -> list[str]:
    return ["| " + " | ".join(head) + " |", "|" + "---|" * len(head), *("| " + " | ".join(map(str, row)) + " |" for row in rows), ""]


def _by(what: str, groups: dict[str, list], store: results.Store, why: dict) -> list[str]:
    rows = []
    for name, group in groups.items():
        count = counts(group, store, why)
        tests = sum(1 for mutant in group if not store.killed(mutant) and store.tests_kill(mutant))
        rows.append([name, len(group), count["killed"], count["equivalent"], count["unobservable"], count["gap"] + count["open"], tests, share(count)])
    return _grid([what, "mutants", "killed", "equivalent", "unobservable", "gaps", "killed only by C tests", "kill rate (non-equivalent)"], rows)


def _group(mutants: list[points.Mutant], key) -> dict[str, list]:
    groups: dict[str, list] = {}
    for mutant in mutants:
        groups.setdefault(key(mutant), []).append(mutant)
    return {**groups, "all": mutants}


def _rules(mutants: list[points.Mutant], store: results.Store) -> list[str]:
    by_rule = collections.Counter(rule for mutant in mutants for rule in store.rules(mutant))
    alone = sum(1 for mutant in mutants if store.rules(mutant))
    never = [rule for rule in rule_ids() if not by_rule[rule]]
    text = ["## By rule", "",
            f"At least {alone} mutants violate one of the checker's rules, so no expectation is needed to kill them. A mutant counts for every rule "
            "that it violates; one that fails an assertion or hangs counts for none.", ""]
    text += _grid(["rule", "mutants"], [[rule, by_rule[rule]] for rule in sorted(by_rule, key=lambda rule: (-by_rule[rule], rule))])
    text += [f"Rules that no generated mutant violates: {', '.join(never)}." if never else "Every rule kills at least one mutant.", ""]
    return text


def survivors(mutants: list[points.Mutant], store: results.Store, why: dict) -> str:
    """The tested mutants that survive, as tab-separated values, grouped by verdict and reason."""
    rows = [["verdict", "file", "line", "function", "change", "killed by a C test", "reason"]]
    groups: dict[tuple[str, str], list] = {}
    for mutant in mutants:
        if mutant.name in store.found:
            groups.setdefault(verdict(mutant, store, why), []).append(mutant)
    for kind in (*reversed(VERDICTS), "open"):
        for (word, reason), group in groups.items():
            if word == kind:
                rows += [[word, m.file, str(m.line), m.function, m.change, "yes" if store.tests_kill(m) else "no", reason] for m in group]
    return "".join("\t".join(" ".join(cell.split()) for cell in row) + "\n" for row in rows)


def markdown(mutants: list[points.Mutant], store: results.Store, why: dict) -> str:
    """The whole page."""
    known = [mutant for mutant in mutants if mutant.name in store.found]
    first = collections.Counter(killer(mutant, store) for mutant in known if store.killed(mutant))
    text = ["# Mutation testing of the core", "", f"Measured results of {time.strftime('%Y-%m-%d')}. To reproduce them: `make mutants-all`.", "",
            summary(mutants, store, why) + ".", "", INTRODUCTION]
    text += ["## By file", "", *_by("file", _group(known, lambda mutant: mutant.file), store, why)]
    text += ["## By operator", "", *_by("operator", _group(known, lambda mutant: mutant.operator), store, why)]
    text += ["## By the first test stage that kills the mutant", "", *_grid(["stage: cause", "mutants"], [list(pair) for pair in first.most_common()])]
    listing = "[mutants-survivors.tsv](mutants-survivors.tsv) lists each surviving mutant with its verdict and the reason."
    return "\n".join([*text, *_rules(known, store), "## Surviving mutants", "", listing]) + "\n"


def write(mutants: list[points.Mutant], store: results.Store, why: dict) -> None:
    """Write the page to TABLE, and the survivors beside it."""
    with open(TABLE, "w", encoding="utf-8") as file:
        file.write(markdown(mutants, store, why))
    with open(SURVIVORS, "w", encoding="utf-8") as file:
        file.write(survivors(mutants, store, why))
