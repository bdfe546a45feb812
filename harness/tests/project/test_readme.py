"""README.md and the pages that it names are run: their examples are saved under the names they bear, their console blocks are typed in,
in order, and what they show is compared, trace hashes included. All other commands are run too: see harness/tools/documented.
`python3 -m harness.tools.generate.documents` writes anew what console blocks show.
"""

import ast
import itertools
import re
import shutil
import signal
import subprocess

import pytest
import yaml

from harness.tools.documented import find, synopsis, table
from harness.tools.documented.run import check_outputs, input_names, run
from harness.tools.generate.documents import DOCUMENTS, blocks, console_commands, console_shell, needs_corosync, needs_pacemaker, prepare_directory, read
from harness.support import ROOT, missing, need

SECONDS = re.compile(r"\d+(\.\d+)?( to \d+)? s\b")


def with_its_needs(document: str):
    """The document as a parameter, marked where its commands call more than votesim."""
    calls = [command for language, _, text in blocks(document) if language == "console" for command, _ in console_commands(text)]
    return pytest.param(document, marks=[pytest.mark.needs("corosync's tools")] * any(map(needs_corosync, calls)))


@pytest.fixture(scope="module", params=map(with_its_needs, DOCUMENTS))
def document(request) -> str:
    return request.param


@pytest.fixture
def desk(program, document, tmp_path_factory):
    """A folder as the reader's: ./votesim, the scenario library, the files of the document."""
    folder = tmp_path_factory.mktemp("readme")
    prepare_directory(document, folder, program)
    return folder


def test_every_block_is_of_a_kind_that_is_tested(document):
    unnamed = {"console", "sh"} | ({"python"} if document == "reports/manual/pytest.md" else set())  # test_plugin.py runs those
    for language, name, _ in blocks(document):
        assert language in ({"yaml", "conf", "c", "python", "text"} if name else unnamed)


def test_every_example_is_used(document):
    """A file that no command of its document names shows nothing."""
    commands = " ".join([command for command, _ in console(document)] +
                        [line.text for example in find.page_examples(document) for line in example.lines])
    files = {name: text for _, name, text in blocks(document) if name and (document, name) != ("README.md", "votesim.yml")}
    for name in files:
        assert name in commands or any(name in text for other, text in files.items() if other in commands), name


def test_the_workflow_of_the_readme_is_that_of_the_tutorial():
    """test_tutorial.py runs that one."""
    readme, tutorial = ([*yaml.safe_load(text.replace("mydaemon", "gate"))["jobs"].values()] for page in ("README.md", "reports/manual/daemon.md")
                        for _, name, text in blocks(page) if name == "votesim.yml")
    assert readme == tutorial


def console(document: str) -> list[tuple[str, str]]:
    """(command, what it shows) of all console blocks."""
    return [one for language, _, text in blocks(document) if language == "console" for one in console_commands(text)]


def searches(document: str) -> bool:
    """Do its commands start real daemons for each run of a search? That takes minutes."""
    return any("votesim explore" in command and needs_corosync(command) for command, _ in console(document))


def plain(text: str, document: str) -> list[str]:
    """Durations with Pacemaker depend on its version, and they move the line breaks."""
    text = re.sub(r"(?<=real corosync daemons, version )\S+", "installed", text)
    return SECONDS.sub("N s", " ".join(text.split())).split() if needs_pacemaker(document) else text.splitlines()


def type_in(lines: list[tuple[str, str]], desk, document: str) -> None:
    status = 0
    for command, shown in lines:
        done = console_shell(document, f"(exit {status}); {command}", desk)
        status = done.returncode
        assert plain(done.stdout, document) == plain(shown, document), command
        if status != 128 + signal.SIGPIPE:  # head has read enough
            assert status in (0, 1, 2), command
            check_outputs(command, desk, 0)


def test_what_a_document_shows_is_what_comes(document, desk):
    """Up to the first command that needs corosync's tools."""
    type_in(list(itertools.takewhile(lambda line: not needs_corosync(line[0]), console(document))), desk, document)


@pytest.mark.needs("corosync's tools")
@pytest.mark.parametrize("document", [pytest.param(name, marks=[pytest.mark.release("whole searches with real daemons")] * searches(name))
                                      for name in DOCUMENTS if any(needs_corosync(command) for command, _ in console(name))],
                         indirect=True, scope="module")
def test_what_real_programs_show_is_what_comes(document, desk):
    need("corosync-quorumtool", "corosync")
    if needs_pacemaker(document) and not shutil.which("pacemakerd", path="/usr/sbin"):
        missing("Pacemaker", "pacemaker")
    type_in(console(document), desk, document)


@pytest.mark.parametrize("example", table.parameters(find.document_examples()))
def test_commands_work(program, tmp_path, example):
    run(example, tmp_path, program)


def test_a_command_that_is_only_named_has_its_options():
    for page, text in find.names():
        for command, *arguments in filter(None, find.votesim_calls(text)):
            options, _ = synopsis.parse(command, arguments)
            assert {name for name, _ in options} <= {*synopsis.usages()[command].has_value, "--help"}, f"{page}: {text}"


def all_lines() -> list[tuple[str, find.Line]]:
    return [(example.page, line) for example in find.document_examples() + find.job_examples() for line in example.lines]


def test_every_target_of_make_exists():
    targets = subprocess.run(["make", "help"], cwd=ROOT, capture_output=True, text=True, check=True).stdout
    for page, line in all_lines():
        if target := re.match(r"(?:sudo )?make ([a-z][a-z-]*)( |$)", line.text):
            assert f"make {target[1]} " in targets, f"{page}: {line.text}"


def test_the_table_of_commands_has_nothing_stale():
    lines = all_lines()
    for entry in table.entries():
        mine = [(page, line) for page, line in lines if table.entry_for(page, line) is entry]
        assert {pattern for page, line in mine for pattern in entry.patterns_for(page, line)} == set(entry.commands)
        assert [old for old in entry.replace if not any(old in line.text for _, line in mine)] == []
    assert set(table.table()["inputs"]) <= {name for page, line in lines if table.is_run(page, line) for name in input_names(line.text)}


@pytest.mark.parametrize("entry", [entry for entry in table.entries() if entry.test], ids=lambda entry: entry.test.partition("::")[2])
def test_the_test_that_the_table_names_executes_the_command(entry):
    path, _, name = entry.test.partition("::")
    source = read(f"harness/tests/{path}")
    function, = (node for node in ast.parse(source).body if isinstance(node, ast.FunctionDef) and node.name == name)
    assert entry.calls and entry.calls in ast.get_source_segment(source, function)


def test_commands_are_found_in_every_kind_of_code(tmp_path):
    (tmp_path / "page.md").write_text("""\
Use `votesim run --twice` or `votesim lint a.yaml`, not `quorate: true`.

    votesim run \\
      b.yaml  # indented

1. In a list:

       votesim run c.yaml

| table |
|---|
| `cat d.conf \\| votesim explore -` |

```sh
#!/bin/sh
unknown-tool e
```
""")
    assert [line.text for example in find.page_examples(str(tmp_path / "page.md")) for line in example.lines] == [
        "votesim lint a.yaml", "votesim run \\\n  b.yaml", "votesim run c.yaml", "cat d.conf | votesim explore -", "unknown-tool e"]


@pytest.mark.parametrize("command, script, error", [
    ("votesim run a.yaml | cat", "kill -VTALRM $$", "exited with 154"),
    ("votesim run a.yaml", "exit 2", "exited with 2"),
    ("votesim run --junit out/r.xml a.yaml", "mkdir out", "did not write out/r.xml"),
    ("votesim run --report out a.yaml", "mkdir out", "did not write out"),
    ("votesim run a.yaml && touch b", "", "needs an entry"),
])
def test_a_command_that_does_not_work_fails(tmp_path, command, script, error):
    (tmp_path / "fake").write_text(f"#!/bin/sh\n{script}\n")
    (tmp_path / "fake").chmod(0o755)
    with pytest.raises(AssertionError, match=error):
        run(find.Example("README.md", [find.Line(command)]), tmp_path, str(tmp_path / "fake"))
