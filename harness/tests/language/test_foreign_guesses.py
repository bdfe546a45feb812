"""A scenario in the words of another tool runs after one round of messages, which a program follows here to the letter."""

import pathlib
import re

import pytest
import yaml

from harness.support import votesim

GUESSES = {re.search(r"^(?:name|test|scenario): (.*)", text, re.M)[1]: text
           for text in pathlib.Path(__file__).with_name("foreign_guesses.yaml").read_text().split("---\n")}
WITH_PROGRAMS = {name for name, text in GUESSES.items() if re.search(r"^[^#\n]*(\./service|echo )", text, re.M)}


def walk(node, parent=None):
    """Each node with the mapping around it, the outermost first."""
    yield node, parent
    for child in [] if isinstance(node, yaml.ScalarNode) else node.value:
        for part in child if isinstance(child, tuple) else [child]:
            yield from walk(part, node if isinstance(child, tuple) else parent)


def become(node, text):
    other = yaml.compose(text)
    node.__class__, node.__dict__ = other.__class__, other.__dict__


def replace_pair(mapping, node, pairs):
    mapping.value[:] = [each for pair in mapping.value for each in (pairs if node in pair else [pair])]


def follow(message, found, root):
    """`found` has the nodes that start where the message points."""
    node, parent = found[-1]
    pairs = re.search(r"(write|add)(?: the step as)? '(- )?(\S+: .*?)'(?:$|,| \[)", message)
    if match := re.search(r"there is no node '(.*?)': write (\d+)", message):
        for each, _ in walk(parent):
            if each.value == match[1]:
                become(each, match[2])
    elif match := re.search(r"did you mean '(.*)'", message):
        become(node, match[1])
    elif "remove this level" in message:
        inner = dict(parent.value)[node]
        inner = inner.value[0][1] if "and the next" in message else inner
        replace_pair(parent, node, inner.value)
        inner.value = root.value
    elif ": remove it" in message:
        replace_pair(parent, node, [])
    elif "remove the dashes" in message:
        node.__class__, node.tag, node.value = yaml.MappingNode, "tag:yaml.org,2002:map", [pair for item in node.value for pair in item.value]
    elif "make each name a key" in message:
        found[0][0].__class__, found[0][0].tag = yaml.MappingNode, "tag:yaml.org,2002:map"
        found[0][0].value = [(item.value.pop(0)[1], item) for item in found[0][0].value]
    elif pairs and pairs[1] == "add":
        found[0][0].value += yaml.compose(pairs[3]).value
    elif pairs and pairs[2]:
        parent.value[:] = [pair for pair in parent.value if pair[0].value in ("name", "expect")] + yaml.compose(pairs[3]).value
    elif pairs:
        replace_pair(parent, node, yaml.compose(f"{{{pairs[3]}}}").value)
    elif "is never used" not in message:
        become(found[0][0], re.search(r": write (?:\d+ms, (\d+s) .*|(.*?)(?: \[\w+=.*)?)$", message).expand(r"\1\2"))


# These files are valid after one round, but only a run shows that they do not test what they mean to.
RUN_FAILURES = {"jepsen-halves": {"[long-cut]"}, "jepsen-leader": {"[cannot-fail]"}, "pytest-inject": {"[unused-fault]"},
                "compose-two-services": {"[program-running]"}}


@pytest.mark.parametrize("name", [pytest.param(name, marks=[pytest.mark.needs("virtual nodes")] if name in WITH_PROGRAMS else []) for name in GUESSES])
def test_one_round_of_messages_is_enough(program, tmp_path, name):
    (tmp_path / "service").write_text("#!/bin/sh\necho ready\nexec sleep 9999\n")
    (tmp_path / "service").chmod(0o755)
    (tmp_path / "s.yaml").write_text(GUESSES[name])
    errors = votesim(program, "check", "s.yaml", cwd=tmp_path).stderr
    root = yaml.compose(GUESSES[name])
    places = [(each.start_mark.line + 1, each.start_mark.column + 1, each, parent) for each, parent in walk(root)]
    for line, column, message in re.findall(r"^s\.yaml:(\d+):(\d+): (.*)", errors, re.M):
        follow(message, [place[2:] for place in places if place[:2] == (int(line), int(column))], root)
    (tmp_path / "s.yaml").write_text(yaml.serialize(root))
    done = votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path)
    assert set(re.findall(r"^FAILED (\S+)", done.stderr, re.M)) == RUN_FAILURES.get(name, set()), done.stderr + errors
    assert done.returncode == (name in RUN_FAILURES)


def test_a_third_of_the_guesses_has_programs():
    assert 3 * len(WITH_PROGRAMS) >= len(GUESSES) >= 30
