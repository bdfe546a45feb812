"""How `make compare` reports the differences between two builds (harness/bench/compare)."""

import pytest

from harness.bench.compare.revisions import diff_documents
from harness.support import ROOT
from harness.bench.compare.outputs import documents

pytestmark = pytest.mark.needs("the developers' tools")


def test_key_order_is_a_difference():
    before, after = {"a": ['{"token": 1, "join": 2}']}, {"a": ['{"join": 2, "token": 1}']}
    assert diff_documents(before, after) == ["a:", '+"join": 2', "a:", '-"join": 2']


def test_a_shared_difference_is_reported_once():
    before = {name: ["same", "old", name] for name in "abcde"}
    after = {name: ["same", "new", name] for name in "abcde"}
    assert diff_documents(before, after) == ["a, b, c and 2 more:", "-old", "+new"]
    assert diff_documents(before, before) == []


def test_a_missing_document_is_a_difference():
    assert diff_documents({"a": ["one"], "b": ["two"]}, {"a": ["one"]}) == ["b:", "-two"]


@pytest.mark.usefixtures("program")
def test_the_output_of_a_build_is_reproducible():
    first = documents("made", ROOT, ROOT)
    assert first == documents("made", ROOT, ROOT)
    assert len(first) > 50 and f"={ROOT}/" not in str(first)
