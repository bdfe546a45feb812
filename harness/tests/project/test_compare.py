"""How make compare tells what differs between two builds (compare_revisions.py, written.py)."""

import pytest

from harness.compare.revisions import compared
from harness.support import ROOT
from harness.compare.written import documents


def test_another_order_of_keys_is_a_difference():
    was, now = {"a": ['{"token": 1, "join": 2}']}, {"a": ['{"join": 2, "token": 1}']}
    assert compared(was, now) == ["a:", '+"join": 2', "a:", '-"join": 2']


def test_what_many_documents_share_is_told_once():
    was = {name: ["same", "old", name] for name in "abcde"}
    now = {name: ["same", "new", name] for name in "abcde"}
    assert compared(was, now) == ["a, b, c and 2 more:", "-old", "+new"]
    assert compared(was, was) == []


def test_a_document_that_is_gone_is_a_difference():
    assert compared({"a": ["one"], "b": ["two"]}, {"a": ["one"]}) == ["b:", "-two"]


@pytest.mark.usefixtures("program")
def test_a_build_writes_the_same_twice():
    first = documents("made", ROOT, ROOT)
    assert first == documents("made", ROOT, ROOT)
    assert len(first) > 50
