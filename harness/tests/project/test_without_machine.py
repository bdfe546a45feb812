"""`make MACHINE=0`: the main job works without virtual nodes, and what needs them says so."""

import shutil
import subprocess

import pytest

from harness.support import BUILD, ROOT, votesim
from harness.tests.project.test_build import WITHOUT_MAKEFLAGS, compiles

PROGRAM = f"{BUILD}/votesim-without-machine"
LEFT_OUT = "built with MACHINE=0"
PLAIN = "scenario: plain\ncluster: {nodes: 3}\nsteps:\n  - start: all\n    expect: {quorate: {all: true}}\n"
WITH_PROGRAM = PLAIN.replace("plain", "program") + "  - run: {node: 1, command: 'true'}\n    expect: {exit: 0}\n"


@pytest.fixture
def files(tmp_path):
    (tmp_path / "plain.yaml").write_text(PLAIN)
    (tmp_path / "program.yaml").write_text(WITH_PROGRAM)
    return tmp_path


def run(directory, *arguments):
    return subprocess.run([PROGRAM, *arguments], cwd=directory, capture_output=True, text=True)


def test_nothing_of_the_virtual_nodes_is_compiled(tmp_path):
    whole, part = (set(compiles(f"BUILD={tmp_path}", f"MACHINE={value}", "all")) for value in (1, 0))
    assert part - whole == {"sim/no_machine/no_machine.c"}
    assert whole - part == {source for source in whole if source.startswith(("sim/machine/", "sim/programs/"))} != set()


@pytest.mark.parametrize("arguments, words", [(["MACHINE=no"], "expects 0 or 1"), (["MACHINE=0", "test"], "make run MACHINE=0")])
def test_make_refuses(arguments, words):
    done = subprocess.run(["make", "-n", *arguments], cwd=ROOT, capture_output=True, text=True, env=WITHOUT_MAKEFLAGS)
    assert done.returncode == 2 and words in done.stderr


def test_scenarios_have_the_same_results_and_reports(program, tmp_path):
    def outputs(build):
        shutil.copy(build, tmp_path / "votesim")  # reports name the program in their commands
        done = votesim(str(tmp_path / "votesim"), "run", "--coverage", str(tmp_path), "--report", str(tmp_path), f"{ROOT}/scenarios/flags")
        assert done.returncode == 0
        return done.stdout, (tmp_path / "coverage.json").read_text(), (tmp_path / "index.html").read_text()
    assert outputs(PROGRAM) == outputs(program)


@pytest.mark.parametrize("command", [
    "run --real plain.yaml", "run --programs program.yaml", "run program.yaml", "run --share . plain.yaml", "exec plain.yaml --node 1 -- true",
    "replay --real plain.yaml", "shrink --programs program.yaml", "swarm --real", "campaign --real", "explore --real plain.yaml",
    "explore corosync.conf --cib cib.xml",
])
def test_what_needs_virtual_nodes_is_refused(files, command):
    done = run(files, *command.split())
    assert (done.returncode, done.stdout) == (2, "") and LEFT_OUT in done.stderr.splitlines()[0]
    assert sorted(path.name for path in files.iterdir()) == ["plain.yaml", "program.yaml"]


def test_a_directory_names_what_it_skips(files):
    done = run(files, "run", ".")
    assert done.returncode == 2 and "skipped 1 run" in done.stderr and LEFT_OUT in done.stderr


def test_doctor_names_what_is_left_out(files):
    done = run(files, "doctor")
    assert done.returncode == 1 and done.stdout.partition("(--real-core)")[2].count("\nNO ") == 4 and "MACHINE=0" in done.stdout
