"""The manual pages: well-formed, complete, and their examples run.

votesim-scenario.5 marks each list of keys by a comment, `.\\" words: MAPPING`, and harness/tools/generate/keys_manual.py writes the list: all keys
must be in some list. harness/tools/generate/manual.py writes the lists of options in votesim.1.
"""

import glob
import os
import re
import shutil
import subprocess

import pytest

from harness.tools.generate import manual
from harness.support import ROOT, missing, votesim
from harness.tests.language.test_schema import vocabulary  # noqa: F401  (a fixture: the reader's tables)

PAGES = sorted(glob.glob(f"{ROOT}/sim/command/man/*.[15]"))
COMMON = ["node", "client", "dispatch", "callbacks", "slow", "in_callback", "library", "model"]  # of all library calls


def page(name: str) -> str:
    with open(f"{ROOT}/sim/command/man/{name}", encoding="utf-8") as file:
        return file.read()


def words(text: str) -> list[str]:
    """What an .It or text line sets in .Cm, as keys: `.It Cm from , to : Ar id` has from, to."""
    found = []
    for part in re.findall(r"\bCm ((?:[\w-]+)(?: , [\w-]+)*)", text):
        found += part.split(" , ")
    return found


def lists() -> list[tuple[list[str], list[tuple[list[str], str]]]]:
    """Each list that is marked as one of mappings: their names, and the items: their keys, and the text with all that is below."""
    found, lines = [], page("votesim-scenario.5").splitlines()
    for start, line in enumerate(lines):
        if not line.startswith('.\\" words: '):
            continue
        depth, items, place = 1, [], start + 2
        while depth:
            depth += lines[place].startswith(".Bl") - lines[place].startswith(".El")
            if depth == 1 and lines[place].startswith(".It "):
                items.append((words(lines[place]), ""))
            elif depth:
                items[-1] = (items[-1][0], items[-1][1] + lines[place] + "\n")
            place += 1
        found.append((line.split(": ")[1].split(", "), items))
    return found


def marked(name: str) -> list[tuple[list[str], str]]:
    return [item for names, items in lists() if name in names for item in items]


def documented(name: str) -> list[str]:
    return [word for keys, _ in marked(name) for word in keys]


def documented_calls() -> dict[str, list[str]]:
    """Every library call with the keys it has beside the common ones."""
    return {call: [word for line in re.findall(r"^\.It (.*)", text, re.M) for word in words(line)] for calls, text in marked("calls") for call in calls}


@pytest.mark.parametrize("path", PAGES, ids=os.path.basename)
def test_quotes_do_not_nest(path):
    """`.It Ql one , Ql two` would quote the comma as well."""
    with open(path, encoding="utf-8") as file:
        assert not re.findall(r"^\.(?:It|Pq) Ql .*\bQl .*", file.read(), re.M)


def test_an_optional_value_ends_its_bracket():
    """`Op` encloses the rest of the line, which in a heading has other options."""
    assert not re.findall(r"^\.It .* Op .* , .*", page("votesim.1"), re.M)


@pytest.mark.needs("mandoc")
@pytest.mark.parametrize("path", PAGES, ids=os.path.basename)
def test_pages_are_well_formed(path):
    if shutil.which("mandoc"):
        command = ["mandoc", "-T", "lint", "-W", "warning", path]
    elif shutil.which("groff"):
        command = ["groff", "-mdoc", "-Tutf8", "-ww", "-z", path]
    else:
        missing("mandoc", "mandoc")
    done = subprocess.run(command, capture_output=True, text=True)
    assert (done.returncode, done.stdout + done.stderr) == (0, "")


@pytest.mark.parametrize("path", PAGES, ids=os.path.basename)
def test_one_sentence_a_line_and_ascii(path):
    """As mdoc wants it; then no terminal and no diff has trouble with a page."""
    with open(path, encoding="utf-8") as file:
        text = re.sub(r"^\.Bd -literal.*?^\.Ed", "", file.read(), flags=re.M | re.S)
    assert text.isascii()
    assert re.findall(r"^[^.'].*[a-z]\. [A-Z].*", text, re.M) == []


def test_every_key_of_every_mapping_is_documented(vocabulary):  # noqa: F811
    mappings = vocabulary["mappings"]
    calls = [name for name in mappings if set(COMMON) <= set(mappings[name]) and name != "fault"]
    assert sorted(documented("call_keys")) == sorted(COMMON)
    assert {name: sorted(keys) for name, keys in documented_calls().items()} == \
        {name: sorted(set(mappings[name]) - set(COMMON)) for name in calls}
    assert sorted(documented("fault")) == sorted(set(mappings["fault"]) - set(COMMON) | {"node", "library"})  # there they also apply to programs
    assert sorted(documented("reply")) == sorted(set(mappings["reply"]) - set(mappings["info"]))
    assert sorted(documented("step") + calls) == sorted({*mappings["step"], "isolate"})  # the parser rewrites isolate to partition
    assert sorted(documented("sometimes") + documented("always")) == sorted(mappings["sometimes"])
    for name in set(mappings) - set(calls) - {"fault", "reply", "step", "kill", "sometimes"}:
        assert sorted(documented(name)) == sorted(mappings[name]), name


def test_every_name_is_documented(vocabulary):  # noqa: F811
    names = vocabulary["names"]
    text = page("votesim-scenario.5")
    assert sorted(documented("quirks")) == sorted(names["quirks"])
    for kind in set(names) - {"quirks", "errors"}:
        assert [name for name in names[kind] if not re.search(rf"\b{name}\b", text)] == [], kind


def test_required_keys_are_called_required(vocabulary):  # noqa: F811
    """In the text of the key's own item, or of the item that names several."""
    for name, mapping in vocabulary["mappings"].items():
        for keys, text in marked(name):
            for key in keys:
                assert "equired" in text or not mapping.get(key, {}).get("required"), f"{name}.{key}"


def test_votesim_1_has_the_table_of_options():
    assert manual.written(page("votesim.1")) == page("votesim.1"), "python3 -m harness.tools.generate.manual makes its lists anew"


def test_votesim_1_has_every_option(program):
    commands = re.findall(r"^  (\w+)  ", votesim(program, "--help").stdout, re.M)
    assert "run" in commands
    for command in commands:
        assert f".Ss votesim {command}" in page("votesim.1"), command
        for option in re.findall(r"--([a-z-]+)", votesim(program, command, "--help").stdout):
            assert re.search(rf"(Fl|\|) -{option}\b", page("votesim.1")), option


def literal(name: str) -> list[str]:
    return re.findall(r"^\.Bd -literal.*?\n(.*?)^\.Ed", page(name), re.M | re.S)


def needs(text: str) -> list:
    return [pytest.mark.needs("corosync's client library and tools")] if "\nprograms:" in text else []


@pytest.mark.parametrize("text", [pytest.param(text, marks=needs(text)) for text in literal("votesim-scenario.5")],
                         ids=lambda text: text.split()[1])
def test_every_example_of_a_scenario_holds(program, tmp_path, text):
    assert text.startswith("scenario: ")
    (tmp_path / "example.yaml").write_text(text.replace("\\e", "\\"))
    run = votesim(program, "run", "--programs", "example.yaml", cwd=tmp_path)
    assert (run.returncode, run.stderr) == (0, "")
    assert "no callback" not in run.stdout and "changed nothing" not in run.stdout and "hazard" not in run.stdout
