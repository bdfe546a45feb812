"""`make release-check`, with stubs for its checks."""

import importlib.util
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from harness.support import ROOT
from harness.tools import check_records, release_check, systems
from harness.tools.coverage.__main__ import table
from harness.tools.release_check import CHECKS, git

pytestmark = pytest.mark.needs("the developers' tools")


@pytest.fixture
def tree(tmp_path):
    tree = tmp_path / "tree"
    tree.mkdir()
    (tree / ".gitignore").write_text("built\n")
    (tree / "built").write_text("")
    git(tree, "init", "-q")
    git(tree, "add", "-A")
    commit(tree)
    return tree


def check(tree, directory, commands):
    """As the check of that name, or else as one that reads no page."""
    return release_check.check(tree, directory, {name: CHECKS.get(name, CHECKS["test-all"])._replace(command=each) for name, each in commands.items()})


def commit(tree, edited="source.c"):
    (tree / edited).parent.mkdir(parents=True, exist_ok=True)
    with (tree / edited).open("a") as file:
        file.write("more\n")
    git(tree, "add", "-A")
    git(tree, "-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "-qm", "a change", "--allow-empty")


def test_checks_see_only_the_commit(tree, tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("PYTEST_ADDOPTS", "-k nothing")
    assert check(tree, tmp_path / "out", {"fresh": ["sh", "-c", 'test -e .gitignore -a ! -e built -a -z "$PYTEST_ADDOPTS"']}) == 0
    assert capsys.readouterr().out.endswith(f"{git(tree, 'rev-parse', '--short=12', 'HEAD')} passed all checks\n")


def test_one_failed_check_fails_the_release_and_the_others_still_run(tree, tmp_path, capsys):
    assert check(tree, tmp_path / "out", {"first": ["sh", "-c", "echo the reason; exit 3"], "second": ["true"]}) == 1
    assert re.search(r"FAILED  first .*\n    the reason\npassed  second .*\n\w+ must not be released; failed: first\n$", capsys.readouterr().out)


def test_it_continues_after_an_interruption_but_not_with_other_sources(tree, tmp_path, capsys):
    runs, flag = tmp_path / "runs", tmp_path / "interrupted"
    checks = {name: ["sh", "-c", f"echo {name} >>{runs}; {rest}"] for name, rest in (
        ("first", "touch built"), ("second", f"test -e {flag} || {{ touch {flag}; kill -INT $PPID; exec sleep 60; }}"), ("third", "test -e built"))}
    assert [check(tree, tmp_path / "out", checks) for _ in range(2)] == [130, 0]
    assert runs.read_text().split() == ["first", "second", "second", "third"] and "passed  first  (earlier, in " in capsys.readouterr().out
    runs.unlink()
    commit(tree)
    assert check(tree, tmp_path / "out", checks) == 0 and runs.read_text().split() == ["first", "second", "third"]


def test_it_continues_after_the_clone_was_deleted(tree, tmp_path, capsys):
    checks = {"first": ["true"], "second": ["sh", "-c", f"test -e .gitignore && ! mkdir {tmp_path}/attempted"]}
    assert check(tree, tmp_path / "out", checks) == 1
    shutil.rmtree(next((tmp_path / "out").glob("*/clone")))
    assert check(tree, tmp_path / "out", checks) == 0 and "passed  first  (earlier, in " in capsys.readouterr().out


def test_checking_another_commit_deletes_the_clone_but_keeps_the_record(tree, tmp_path):
    runs = tmp_path / "runs"
    checks = {"only": ["sh", "-c", f"git rev-parse HEAD >>{runs}"]}
    commit(tree)
    first, second = git(tree, "rev-list", "HEAD").split()
    for revision in (first, second, first):
        git(tree, "checkout", "-q", revision)
        assert check(tree, tmp_path / "out", checks) == 0
        assert [clone.parent.name for clone in (tmp_path / "out").glob("*/clone")] == [revision[:12]]
    assert runs.read_text().split() == [first, second]


def test_a_failed_first_check_is_repeated_in_a_fresh_clone_and_named_as_flaky(tree, tmp_path, capsys):
    checks = {"gate": ["sh", "-c", f"test ! -e built && touch built && ! mkdir {tmp_path}/attempted"]}
    assert [check(tree, tmp_path / "out", checks) for _ in range(2)] == [1, 0]
    assert "it is flaky" in capsys.readouterr().out


SLOW = ["links", "mutants-real-core", "sensitivity", "previous-release", "speed"]


@pytest.mark.parametrize("edited, kept", [
    ("reports/manual/guide.md", [*SLOW, "test-all", "coverage", "mutants"]), ("harness/tests/cli/test_cli.py", SLOW), ("harness/packaging/make-deb", SLOW),
    ("reports/results/explored.tsv", SLOW), ("core/quorum.c", []), ("sim/world/queue.h", []), ("harness/tests/data/clients/exits.c", []),
    ("scenarios/new.yaml", []), ("harness/conform/links.py", []), ("Makefile", []), ("new/file", [])])
def test_a_change_keeps_only_the_records_of_checks_that_do_not_read_it(tree, tmp_path, monkeypatch, capsys, edited, kept):
    monkeypatch.setattr(check_records, "tool_versions", lambda: {"gcc 12"})
    assert check(tree, tmp_path / "out", dict.fromkeys(CHECKS, ["true"])) == 0
    commit(tree, edited)
    assert check(tree, tmp_path / "out", dict.fromkeys(CHECKS, ["true"])) == 0
    assert sorted(re.findall(r"^passed  (\S+)  \(earlier, in \d+ s\)", capsys.readouterr().out, re.M)) == sorted(kept)


def test_no_measurement_names_a_test_module_or_the_packaging():
    """Its record would outlast a change of these."""
    sources = [path for name in ("conform", "mutation", "bench") for path in Path(ROOT, "harness", name).rglob("*.py")]
    assert len(sources) > 50 and [path for path in sources if re.search(r"harness.tests.*\btest_|harness.packaging", path.read_text())] == []


@pytest.mark.parametrize("run, test, passes", [("touch ran", "test -e ran", True), ("false", "true", False), ("true", "git rev-parse HEAD", False)])
def test_the_source_archive_must_build_and_pass_without_git(tree, tmp_path, run, test, passes):
    (tree / "Makefile").write_text(f"run:; {run}\ntest:; {test}\n")
    commit(tree)
    script = systems.commands("debian-12/make-test")[0][-1].replace("apt-get", ":").replace("/root", str(tmp_path))
    assert (subprocess.run(["sh", "-c", script], cwd=tree, capture_output=True, check=False).returncode == 0) == passes


def test_a_check_is_repeated_only_if_its_inputs_have_changed(tree, tmp_path, monkeypatch):
    runs, tools = tmp_path / "runs", {"gcc 12"}
    monkeypatch.setattr(check_records, "tool_versions", lambda: tools)
    checks = {name: ["sh", "-c", f"echo {name} >>{runs}"] for name in ("coverage", "pages")}

    def repeated():
        runs.write_text("")
        assert check(tree, tmp_path / "out", checks) == 0
        return runs.read_text().split()
    assert repeated() == ["coverage", "pages"] and repeated() == []
    commit(tree, "manual/guide.md")
    assert repeated() == ["pages"]
    (tree / "source.c").chmod(0o755)
    commit(tree, "README.md")
    assert repeated() == ["coverage", "pages"]
    checks["coverage"].append("another argument")
    assert repeated() == ["coverage"]
    tools.add("valgrind 3")
    assert repeated() == []
    tools = {"gcc 13", "valgrind 3"}
    assert repeated() == ["coverage", "pages"]


def test_a_check_that_a_corrected_page_fixes_is_not_flaky(tree, tmp_path, capsys):
    checks = {"coverage": ["test", "-e", "guide.md"]}
    assert check(tree, tmp_path / "out", checks) == 1
    commit(tree, "guide.md")
    assert check(tree, tmp_path / "out", checks) == 0 and "it is flaky" not in capsys.readouterr().out


def test_a_system_is_repeated_only_if_its_inputs_have_changed(tree, tmp_path, monkeypatch):
    monkeypatch.setattr(systems, "ROOT", tree)
    monkeypatch.setattr(systems, "BUILD", tmp_path)

    def executed(part, status=0):
        lines = []
        monkeypatch.setattr(systems, "execute", lambda command, _: lines.append(command[-1].splitlines()[-1]) or (status, f"{systems.MARKER}\nsame"))
        assert systems.run(part) == (status, "same")
        return lines
    assert executed("debian-13", 1) and executed("debian-13", systems.NO_SYSTEM) and executed("debian-13") and executed("arm64")
    assert executed("debian-13/make-test") == ["make test"]
    (tree / "guide.md").touch()
    assert executed("debian-13") == executed("arm64") == [] and executed("debian-13/make-test") == ["make test MARKS=pages"]
    (tree / "README.md").touch()
    assert executed("arm64")
    assert executed("debian-12/github.yml")
    commit(tree, "harness/tests/cli/test_cli.py")
    assert executed("debian-12/github.yml") == [] and executed("debian-13")
    (tree / "source.c").unlink()
    assert executed("debian-12/github.yml") and executed("debian-13") and executed("debian-13/make-test") == ["make test"]


def test_the_tests_that_read_pages_are_marked():
    reads_a_page = re.compile(r"""(ROOT|\bread\(|\bblocks\().*\.md["']""")
    modules = [path.read_text() for path in Path(ROOT, "harness/tests").glob("*/test_*.py")]
    readers = [text for text in modules if reads_a_page.search(text) and not re.search(r"^pytestmark = .*mark\.pages", text, re.M)]
    assert len(readers) > 10 and [text.partition("\n")[0] for text in readers if "mark.pages" not in text] == []
    assert [test for text in readers for test in text.split("\n\n\n") if "def test_" in test and reads_a_page.search(test) and "mark.pages" not in test] == []


def test_uncommitted_changes_are_refused(tree, tmp_path):
    (tree / "new").write_text("")
    assert check(tree, tmp_path / "out", {"any": ["true"]}) == 2 and not (tmp_path / "out").exists()


def test_its_targets_exist():
    with open(f"{ROOT}/Makefile", encoding="utf-8") as file:
        assert {command[1] for command, _ in CHECKS.values() if command[0] == "make"} <= set(re.findall(r"^([a-z-]+):", file.read(), re.M))
    modules = [command[2] for command, _ in CHECKS.values() if command[1] == "-m"]
    assert modules and all(map(importlib.util.find_spec, modules))


@pytest.mark.parametrize("uncovered, passes", [("sim/machine/a.c", True), ("sim/world/a.c", False), ("core/a.c", False)])
def test_coverage_thresholds_apply_to_code_that_writes_counters(uncovered, passes):
    files = [{"filename": name, "line_total": 100, "branch_total": 100, **dict.fromkeys(("line_covered", "branch_covered"), 100 * (name != uncovered))}
             for name in ("core/a.c", "sim/machine/a.c", "sim/world/a.c")]
    text, is_met = table(files)
    assert is_met == passes and "sim/machine/a.c" in text
