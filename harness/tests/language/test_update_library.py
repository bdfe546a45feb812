"""`run --update` on the whole scenario library, with seeded damage to its expectations."""

import collections
import pathlib
import random
import re
import shutil

import pytest
import yaml

from harness.support import ROOT, votesim

KEYS = {"quorate", "members", "info", "callbacks", "callbacks_include", "callbacks_last", "reply", "result", "error", "refused", "log", "split_brain"}
CALLBACKS = {"nodelist", "quorum", "expected_votes", "extra_info"}
OTHER_WORD = {"true": "false", "false": "true", "member": "dead", "dead": "member", "leaving": "member", "OK": "EXIST", "CS_OK": "CS_ERR_EXIST"}
# An expectation that declares a violation, or one outcome of a race, is not one that --update may write.
# After a direct move, a damaged list of members is such an outcome.
DECLARES = re.compile(r"split_brain: true|^tags:.*\b(undecided|direct-move)\b", re.M)
ANCHOR = re.compile(r": &\w")
EMPTIED = {"[empty-expectation]", "[unchecked-callbacks]"}
DECLARED_HAZARD = "(as the scenario expects)"


def values(node, path=()):
    """(keys above it, node) of everything below a key of `expect` that --update may change."""
    if path[:1] == ("expect",) and len(path) > 1:
        yield path, node
    for key, value in node.value if isinstance(node, yaml.MappingNode) else []:
        if path[:1] != ("expect",):
            yield from values(value, ("expect",) if key.value == "expect" else ())
        elif key.value != "of" and (len(path) > 1 or key.value in KEYS):
            yield from values(value, (*path, key.value))
    for item in node.value if isinstance(node, yaml.SequenceNode) else []:
        yield from values(item, (*path, "-") if path else ())


def end_of(node) -> int:
    if isinstance(node, yaml.ScalarNode) or node.flow_style:
        return node.end_mark.index
    return end_of(node.value[-1][1] if isinstance(node, yaml.MappingNode) else node.value[-1])


def damages(path, node, text: str) -> list[tuple[str, bool]]:
    """(other text, whether --update must restore the same bytes)"""
    is_exact = path[1] not in ("callbacks_include", "log", "refused")
    is_callback = path[1].startswith("callbacks") and len(path) == 5 and path[-1] in CALLBACKS
    is_scalar = isinstance(node, yaml.ScalarNode)
    found = []
    if path[-1] != "-" and not is_callback and "#" not in text and (path[1] != "refused" or len(path) == 2) and "of:" not in text:
        found.append(("", is_exact and text in ("true", "false") and len(path) > 2))
    if is_scalar and text in OTHER_WORD and path[1] != "split_brain":
        found.append((OTHER_WORD[text], is_exact))
    if is_scalar and text.isdigit() and path[-1] not in ("-", "quorate", "error") and path[1] != "quorate" and len(path) > 2:
        found.append((str(int(text) ^ 1), is_exact))
    if isinstance(node, yaml.SequenceNode) and node.flow_style and node.value and "\n" not in text and path[-1] not in ("-", "ring") and path[1] != "info":
        found.append((f"[{text[node.value[1].start_mark.index - node.start_mark.index:]}" if len(node.value) > 1 else "[]", False))
    if isinstance(node, yaml.SequenceNode) and node.flow_style and path[1] == "callbacks" and len(path) == 3:
        found.append(("[quorum: {quorate: false}, quorum]", False))
    return found


def damage(text: str, chance: random.Random, share: float) -> tuple[str, str]:
    """The damaged text, and a regular expression for what --update must make of it."""
    found = [each for document in yaml.compose_all(text, yaml.CSafeLoader) for each in values(document)]
    uses = collections.Counter(id(node) for _, node in found)
    damaged, pattern, done = "", "", 0
    for path, node in found:
        start, end = node.start_mark.index, end_of(node)
        own = text[start:end]
        follows_comment = re.search(r"#.*\n *$", text[max(0, start - 200):start])
        # What --update would write for a looser claim may differ between the aliases that share it.
        choices = [each for each in damages(path, node, own) if each[1] or uses[id(node)] == 1] if own and not re.search(r"\$\{|&", own) else []
        if start >= done and choices and not follows_comment and chance.random() < share:
            other, is_restored = chance.choice(choices)
            before = text[done:start] if getattr(node, "flow_style", True) else re.sub(r"\n *$", "", text[done:start])
            damaged += before + other
            pattern += re.escape(before) + (re.escape(own) if is_restored else r"\s*(?:\S.*(?:\n {6,}\S.*)*)?")
            done = end
    return damaged + text[done:], pattern + re.escape(text[done:])


@pytest.fixture(scope="module")
def library(program) -> dict[bool, list[str]]:
    """The files that run without programs, by whether they declare a violation or an outcome of a race."""
    output = votesim(program, "run", "scenarios").stdout
    blocks = re.findall(r"^(?:held|failed) +\w+  scenarios/(\S+): .*((?:\n(?!held|failed).*)*)", output, re.M)
    names = {name for name, _ in blocks}
    declaring = {name for name, rest in blocks if DECLARED_HAZARD in rest or DECLARES.search(pathlib.Path(ROOT, "scenarios", name).read_text())}
    return {False: sorted(names - declaring), True: sorted(declaring)}


@pytest.fixture
def copy(tmp_path) -> pathlib.Path:
    return pathlib.Path(shutil.copytree(f"{ROOT}/scenarios", tmp_path / "scenarios"))


def outside_expectations(text: str) -> tuple[list, list[str]]:
    def stripped(data):
        if isinstance(data, dict):
            return {key: stripped(value) for key, value in data.items() if key != "expect" and (key, value) != ("choices", {})}
        return list(map(stripped, data)) if isinstance(data, list) else data
    return stripped(list(yaml.load_all(text, yaml.CSafeLoader))), re.findall("#.*", text)


def failure_kinds(done) -> set[str]:
    return set(re.findall(r"^FAILED (?!\d+ more run)(\S+)", done.stderr, re.M))


def texts(directory: pathlib.Path) -> dict[str, bytes]:
    return {str(path.relative_to(directory)): path.read_bytes() for path in directory.rglob("*.yaml")}


def test_files_that_pass_stay_as_they_are(program, copy):
    done = votesim(program, "run", "-q", "--update", "--skip-tag", "programs", ".", cwd=copy)
    assert done.returncode == 0 and "updated" not in done.stdout + done.stderr, done.stdout + done.stderr
    assert texts(copy) == texts(pathlib.Path(ROOT, "scenarios"))


def with_one_order(text: str) -> str:
    """Many files list the callbacks of the usual order of events. --update restores those only if the file fixes that order."""
    return text if re.search(r"^(seed|choices):", text, re.M) else re.sub(r"^scenario: .*\n", r"\g<0>choices: {}\n", text, flags=re.M)


def damage_files(directory: pathlib.Path, names: list[str], seed: int) -> dict[str, str]:
    """The pattern for each file that has changed. Files with anchors are few, so they get more damage."""
    patterns = {}
    for name in names:
        text = with_one_order((directory / name).read_text()) + "\n\n"  # not formatted, so that long lines keep their layout
        damaged, pattern = damage(text, random.Random(f"{seed} {name}"), 0.5 if ANCHOR.search(text) else 0.15)
        if damaged != text:
            (directory / name).write_text(damaged)
            patterns[name] = pattern
    return patterns


SEEDS = [1, *(pytest.param(seed, marks=pytest.mark.full("more seeds")) for seed in range(2, 9))]


@pytest.mark.parametrize("seed", SEEDS)
def test_damaged_expectations_are_repaired_and_nothing_else_changes(program, library, copy, seed):
    patterns = damage_files(copy, library[False], seed)
    assert len(patterns) > len(library[False]) / 2 > 50
    assert any(ANCHOR.search((copy / name).read_text()) for name in patterns)
    done = votesim(program, "run", "-q", "--update", *patterns, cwd=copy)
    # A list from which all items were dropped checks nothing, and the run says so.
    assert done.returncode in (0, 1) and failure_kinds(done) <= EMPTIED, done.stderr
    # What depends on a variant or a round is left out, and its key with it.
    with_gaps = set(re.findall(r"^(\S+?):\d+:\d+: left out", done.stderr, re.M))
    assert len(with_gaps) < len(patterns) / 4
    assert [name for name in patterns.keys() - with_gaps if not re.fullmatch(patterns[name], (copy / name).read_text())] == []
    for name in with_gaps:
        assert outside_expectations((copy / name).read_text()) == outside_expectations(pathlib.Path(ROOT, "scenarios", name).read_text())
    updated = texts(copy)
    again = votesim(program, "run", "-q", "--update", *patterns, cwd=copy)
    assert (again.returncode, texts(copy)) == (done.returncode, updated) and "updated" not in again.stdout + again.stderr


@pytest.mark.full("a hundred runs of each scenario")
def test_damaged_files_pass_after_an_update_for_every_order(program, library, copy):
    names = damage_files(copy, library[False], 1)
    for name in names:
        (copy / name).write_text((copy / name).read_text().replace("choices: {}\n", ""))
    done = votesim(program, "run", "-q", "--update", *names, cwd=copy, timeout=600)
    assert done.returncode in (0, 1) and failure_kinds(done) <= EMPTIED and "dropped: callbacks" in done.stderr, done.stderr


@pytest.mark.parametrize("seed", SEEDS)
def test_a_declared_violation_or_outcome_is_never_written(program, library, copy, seed):
    patterns = damage_files(copy, library[True], seed)
    damaged = texts(copy)
    done = votesim(program, "run", "--update", *patterns, cwd=copy)
    updated = texts(copy)
    refused = set(re.findall(r"^(\S+): not updated: .* (?:violates the rule|has a split brain)", done.stderr, re.M))
    with_gaps = set(re.findall(r"^(\S+?):\d+:\d+: (?:left out|not updated|dropped: .* a race)", done.stderr, re.M))
    repaired = patterns.keys() - refused - with_gaps
    assert refused and with_gaps and repaired
    assert [name for name in refused if updated[name] != damaged[name]] == []
    assert [name for name in repaired if not re.fullmatch(patterns[name], updated[name].decode())] == []
    # The damage may have emptied a list of `callbacks_include`. Nothing in it is wrong then, and the run says that it checks nothing.
    emptied = set(re.findall(r"^FAILED \[empty-expectation\] .*\n(?:  .*\n)*?  where +([^:]+)", done.stderr, re.M))
    assert set(re.findall(r"^failed +\w+  (\S+): ", done.stdout, re.M)) <= refused | with_gaps | emptied
    for name in with_gaps:
        assert outside_expectations(updated[name].decode()) == outside_expectations(pathlib.Path(ROOT, "scenarios", name).read_text())
    assert "(updated)" not in votesim(program, "run", "-q", "--update", *patterns, cwd=copy).stdout
