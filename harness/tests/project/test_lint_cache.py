"""make lint checks a C file again after any change that can affect the result."""

import pytest

from harness.lint.base import changed_since, known_base
from harness.lint.older import LIST
from harness.lint.passed_files import PassedFiles
from harness.tests.project.test_version import git

SOURCES = {"src/a.c": '#include "near.h"\n#include <stdio.h>\n', "src/near.h": "#include <far.h>\n", "far.h": '#include "src/near.h"\n', "other.h": ""}


@pytest.mark.parametrize("edited", SOURCES)
def test_a_pass_holds_until_the_file_or_one_of_its_headers_changes(tmp_path, edited):
    (tmp_path / "src").mkdir()
    for name, text in SOURCES.items():
        (tmp_path / name).write_text(text)
    PassedFiles(tmp_path, ["."], b"1").add("src/a.c")
    assert "src/a.c" not in PassedFiles(tmp_path, ["."], b"2")
    (tmp_path / edited).write_text(SOURCES[edited] + "int more;\n")
    assert ("src/a.c" in PassedFiles(tmp_path, ["."], b"1")) == (edited == "other.h")


def commit(tree, files):
    for name, text in files.items():
        (tree / name).parent.mkdir(parents=True, exist_ok=True)
        (tree / name).write_text(text)
    git(tree, "add", "-A")
    git(tree, "commit", "-qm", "a change")
    return git(tree, "rev-parse", "HEAD")


@pytest.fixture
def tree(tmp_path, monkeypatch):
    monkeypatch.delenv("BASE", raising=False)
    git(tmp_path, "init", "-q", "tree")
    commit(tmp_path / "tree", SOURCES | {LIST: "old.c\n", "old.c": ""})
    return tmp_path / "tree"


@pytest.mark.parametrize("path, text, due", [
    ("other.h", "int a;", []), ("far.h", "int a;", ["src/a.c"]), ("far.h", None, ["src/a.c"]), ("new.c", "", ["new.c"]), (LIST, "", ["old.c"])])
def test_only_what_a_change_reaches_is_due(tree, path, text, due):
    (tree / path).unlink() if text is None else (tree / path).write_text(text)
    passed = PassedFiles(tree, ["."], b"", changed_since(tree, "HEAD"))
    assert [name for name in ("src/a.c", "old.c", "new.c") if (tree / name).exists() and name not in passed] == due


def test_the_base_is_never_the_commit_to_check(tree, tmp_path, monkeypatch):
    assert known_base(tree) == ""
    release = commit(tree, {"harness/make/release.mk": "VERSION = 1"})
    assert known_base(tree) == ""
    commit(tree, {"a": ""})
    landed = commit(tree, {"b": ""})
    git(tmp_path, "clone", "-q", "--depth=2", f"file://{tree}", "shallow")
    assert known_base(tmp_path / "shallow") == ""
    git(tmp_path, "clone", "-q", "tree", "clone")
    clone = tmp_path / "clone"
    assert known_base(clone) == release
    commit(clone, {"c": ""})
    assert known_base(clone) == landed
    for given, base in (("HEAD~3", release), ("", ""), ("unknown", "")):
        monkeypatch.setenv("BASE", given)
        assert known_base(clone) == base
