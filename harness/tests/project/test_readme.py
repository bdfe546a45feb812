"""README.md and the pages that it names are run: their examples are saved under the names they bear, their console blocks are typed in,
in order, and what they show is compared, trace hashes included. Commands of `sh` blocks are run too, those of make only looked up.
`python3 -m harness.generate.documents` writes anew what console blocks show.
"""

import itertools
import re
import shutil
import subprocess

import pytest

from harness.generate.documents import DOCUMENTS, blocks, console_commands, needs_cluster, needs_corosync, needs_pacemaker, prepare_directory, shell
from harness.support import ROOT, missing, need, scenario_files

SECONDS = re.compile(r"\d+(\.\d+)?( to \d+)? s\b")


def with_its_needs(document: str):
    """The document as a parameter, marked where its commands call more than votesim."""
    calls = [command for language, _, text in blocks(document) if language == "console" for command, _ in console_commands(text)]
    return pytest.param(document, marks=[pytest.mark.needs("corosync's tools")] * any(map(needs_corosync, calls)))


@pytest.fixture(scope="module", params=map(with_its_needs, DOCUMENTS))
def document(request) -> str:
    return request.param


@pytest.fixture(scope="module")
def desk(program, document, tmp_path_factory):
    """A folder as the reader's: ./votesim, the scenario library, the files of the document."""
    folder = tmp_path_factory.mktemp("readme")
    prepare_directory(document, folder, program)
    return folder


def test_every_block_is_of_a_kind_that_is_tested(document):
    python = {"python"} if document == "reports/manual/pytest.md" else set()  # test_plugin.py runs those
    assert {language for language, _, _ in blocks(document)} <= {"yaml", "conf", "c", "text", "console", "sh"} | python
    assert all(name for language, name, _ in blocks(document) if language in ("yaml", "conf", "c", "text"))


def test_every_example_is_used(document):
    """A file that no command of its document names shows nothing."""
    commands = "".join(command for language, _, text in blocks(document) if language in ("console", "sh")
                       for command, _ in (console_commands(text) if language == "console" else [(text, "")]))
    files = {name: text for _, name, text in blocks(document) if name}
    for name in files:
        assert name in commands or any(name in text for other, text in files.items() if other in commands), name


def console(document: str) -> list[tuple[str, str]]:
    """(command, what it shows) of all console blocks."""
    return [one for language, _, text in blocks(document) if language == "console" for one in console_commands(text)]


def searches(document: str) -> bool:
    """Do its commands start real daemons for each run of a search? That takes minutes."""
    return any("votesim explore" in command and needs_corosync(command) for command, _ in console(document))


def plain(text: str, document: str) -> list[str]:
    """Durations with Pacemaker depend on its version, and they move the line breaks."""
    return SECONDS.sub("N s", " ".join(text.split())).split() if needs_pacemaker(document) else text.splitlines()


def type_in(lines: list[tuple[str, str]], desk, document: str) -> None:
    status = 0
    for command, shown in lines:
        done = shell(f"(exit {status}); {command}", desk)
        status = done.returncode
        assert plain(done.stdout, document) == plain(shown, document), command


def test_what_a_document_shows_is_what_comes(document, desk):
    """Up to the first command that needs corosync's tools."""
    type_in(list(itertools.takewhile(lambda line: not needs_corosync(line[0]), console(document))), desk, document)


@pytest.mark.needs("corosync's tools")
@pytest.mark.parametrize("document", [pytest.param(name, marks=[pytest.mark.full("whole searches with real daemons")] * searches(name))
                                      for name in DOCUMENTS if any(needs_corosync(command) for command, _ in console(name))],
                         indirect=True, scope="module")
def test_what_real_programs_show_is_what_comes(document, desk):
    need("corosync-quorumtool", "corosync")
    if needs_pacemaker(document) and not shutil.which("pacemakerd", path="/usr/sbin"):
        missing("Pacemaker", "pacemaker")
    type_in(console(document), desk, document)


def commands() -> list:
    """(document, command) of all lines in sh blocks."""
    lines = [(document, line.split("  #")[0].strip()) for document in DOCUMENTS for language, _, text in blocks(document)
             if language == "sh" and not needs_cluster(text) for line in text.splitlines()]
    return [pytest.param(document, line, marks=[pytest.mark.needs("corosync")] * needs_corosync(line)) for document, line in lines if line]


@pytest.mark.parametrize("document, command", commands(), indirect=["document"], scope="module")
def test_commands_work(command, desk):
    if command.startswith("make "):
        target = command.split()[1]
        told = subprocess.run(["make", "help"], cwd=ROOT, capture_output=True, text=True, check=True).stdout
        assert f"make {target} " in told
        return
    if "scenarios/" in command and not scenario_files():
        pytest.skip("there is no scenario in scenarios/ yet")
    done = shell(command, desk)
    # whether the library holds is for other tests to say
    assert done.returncode in ((0, 1) if "scenarios/" in command else (0,)), done.stdout
