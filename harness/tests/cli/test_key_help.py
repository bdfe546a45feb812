"""`votesim help KEY` explains each key of the language."""

import pytest

from harness.support import votesim
from harness.tools.generate.language import language


def words(text):
    return " ".join(str(text).split())


@pytest.mark.needs("time")
def test_every_key_has_its_description(program):
    spec = language()
    for name, mapping in (spec["mappings"] | spec["calls"] | spec["parts"]).items():
        for key, entry in mapping.get("keys", {}).items():
            done = votesim(program, "help", f"{name}.{key}")
            assert done.returncode == 0 and words(entry["description"]) in words(done.stdout) and "  example" in done.stdout, key


@pytest.mark.parametrize("key, texts", [
    ("steps", ["steps, in the scenario", "crash, ", "example [{start: all}]"]),
    ("needs_quorum", ["program (required), from (required), until"]),
    ("within", ["within, in expect", "within, in needs_quorum"]),
    ("sleep", ["wait, in "]),
    ("scenario", ["extends, vars, test"]),
])
def test_a_key_is_explained_wherever_it_may_stand(program, key, texts):
    shown = words(votesim(program, "help", key).stdout)
    assert [text for text in texts if text not in shown] == [], shown


def test_an_unknown_word_is_an_error(program):
    done = votesim(program, "help", "extnds")
    assert (done.returncode, done.stdout) == (2, "") and "did you mean 'extends'?" in done.stderr
