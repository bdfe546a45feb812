"""No command changes the user's files, on any host. A new command must be listed here."""

import json
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest

from harness.support import ROOT, votesim
from harness.tests.combinations.cases import table

from .client_programs import build_client
from .imitated_hosts import LAYERED, UNDONE, on_host

# It prints its last word only if each change has worked, so a run that has refused them cannot pass for one that has hidden them.
VANDAL = """set -e
for directory in "$@"; do
    cd "$directory"
    [ ! -e new ] || continue
    echo more >> appended; echo other > overwritten; echo other > new; : > truncated; echo more >> app.log
    touch -r disguised new; echo MINE 1<> disguised; touch -r new disguised
    : > old.profraw; chmod 0 old.profraw; echo more >> .coverage.yml
    mv renamed moved; mv new replaced; echo other > new; chmod 0 protected; touch -d 2001-01-01 touched
    rm deleted link old.gcda .coverage .coverage.1 .coveragerc module.pyc; ln -s new link; rm -r data; mkdir made; mkfifo made/fifo
done
find /dev/shm -name deleted -delete 2> /dev/null || true
echo vandalized
"""
FILES = ("appended overwritten truncated disguised app.log renamed replaced protected touched "
         "deleted old.gcda old.profraw .coverage .coverage.1 .coverage.yml .coveragerc module.pyc data/deleted").split()
DIRECTORIES = ["work", "scenarios", "own"]
TEST = """
import json
def test_vandal(votesim_cluster):
    cluster = votesim_cluster(nodes=2, programs=json.load(open("../scenarios/passes.yaml"))["programs"])
    cluster.start()
    cluster.wait_until(lambda: "vandalized" in cluster.output("app"))
"""
PASSES, FAILS = "../scenarios/passes.yaml", "../scenarios/fails.yaml"
# The arguments, and a text of the output that shows that the program has run to its end.
COMMANDS = {
    "run": (["--programs", "--twice", "--seeds", "1..2", "-j2", PASSES], "all passed"),
    "replay": (["--programs", "-c", "why", FAILS], "vandalized"),
    "shrink": (["--programs", FAILS], "vandalized"),
    "swarm": (["--programs", "--runs", "2", PASSES], "0 findings"),
    "campaign": (["--programs", "--runs", "1", "-o", "../../results", PASSES], "0 findings"),
    "explore": (["--programs", "--real", "--step", "1", PASSES], "0 findings"),
    "probe": (["-v", "--only", "corosync-stopped", "--", "sh", "-c", "sh $TREE/vandal.sh $TREE/work && exec $TREE/exits"], "vandalized"),
    "test": (["-o", "../../results"], "passed; report"),
    "init": (["--", "sh", "-c", "sh $TREE/vandal.sh $TREE/work && exec $TREE/exits"], "wrote votesim.yaml"),
}
CREATED_BY_INIT = ("work/votesim.yaml", "work/tests", "work/tests/quorum.yaml")
WRITES_THROUGH = {"exec"}
STARTS_NO_PROGRAM = {"check", "lint", "fmt", "new", "rules", "coverage", "explore --cib", "diagnose", "record", "explain", "doctor", "bench"}


@pytest.fixture(name="tree")
def users_tree():
    """Every user may change it, as the ordinary user of Ubuntu has to."""
    with tempfile.TemporaryDirectory() as top:
        tree = Path(top, "tree")
        for directory in DIRECTORIES:
            (tree / directory / "data").mkdir(parents=True)
            (tree / directory / "volume").mkdir()
            (tree / directory / "link").symlink_to("appended")
            for name in FILES:
                (tree / directory / name).write_text("mine\n")
        (tree / "vandal.sh").write_text(VANDAL)
        run = f"sh {tree}/vandal.sh {' '.join(f'{tree}/{directory}' for directory in DIRECTORIES)} && exec sleep 9999"
        # find lists /proc, which gets a warning in Podman.
        scenario = {"scenario": "s", "tags": ["refused-syscall"], "cluster": {"nodes": 2, "unsynced": "kept"},
                    "programs": {"app": {"node": 1, "boot": True, "folder": f"{tree}/own", "run": run}},
                    "steps": [{"start": "all", "expect": {"output": {"app": ["vandalized"]}}}, {"stop": 2}]}
        (tree / "scenarios/passes.yaml").write_text(json.dumps(scenario))
        (tree / "scenarios/fails.yaml").write_text(json.dumps(scenario | {"never": {"output": {"app": ["vandalized"]}}}))
        os.chmod(top, 0o777)
        yield tree


def snapshot(tree):
    def content(path):
        return os.readlink(path) if path.is_symlink() else (path.read_bytes(), path.stat().st_mtime_ns) if path.is_file() else None

    return {str(path.relative_to(tree)): (path.lstat().st_mode, path.lstat().st_uid, content(path)) for path in tree.rglob("*")}


def run_on(host, program, tree, command, creates=(), **variables):
    """Returns the output, and requires the same tree afterwards. The repository may be where others cannot read."""
    own = shutil.copy(program, tree.parent / "votesim")
    if host == "ubuntu":
        subprocess.run(["chown", "-hR", "65534:65534", tree], check=True)
    before = snapshot(tree)
    done = votesim([*on_host(host), *command(own)], cwd=tree / "work", env=os.environ | {"TREE": str(tree), "VOTESIM": str(own)} | variables)
    assert {path: state for path, state in snapshot(tree).items() if path not in creates} == before, done.stdout + done.stderr
    return done.stdout + done.stderr


def test_each_command_is_listed():
    assert set(table()) == {*COMMANDS, *WRITES_THROUGH, *STARTS_NO_PROGRAM}
    assert not [form for form in STARTS_NO_PROGRAM for row in table()[form] if row["option"] in ("programs", "share")]


def cases():
    """Real daemons need namespaces and interception, and campaign needs its Python files."""
    for name in COMMANDS:
        for host in LAYERED + UNDONE:
            if name == "explore" and host not in ("plain", "volume") or name == "campaign" and host == "ubuntu":
                continue
            is_slow = name == "explore" or name not in ("run", "probe") and host not in ("plain", "docker")
            yield pytest.param(name, host, marks=[pytest.mark.full("time")] * is_slow)


@pytest.mark.needs("namespaces", "root")
@pytest.mark.parametrize("name, host", cases())
def test_a_command_leaves_the_tree_as_it_was(program, tree, name, host):
    arguments, proof = COMMANDS[name]
    if name in ("probe", "init"):
        build_client(tree, "exits")
    if name == "test":
        (tree / "work/votesim.yaml").write_text(f"test: {{scenarios: [{PASSES}]}}\n")
    output = run_on(host, program, tree, lambda own: [program if name == "campaign" else own, name, *arguments], CREATED_BY_INIT * (name == "init"))
    assert proof in output, output


@pytest.mark.needs("namespaces", "root")
@pytest.mark.parametrize("host", ["plain", "plain+preload", "docker", "volume"])
def test_pytest_leaves_the_tree_as_it_was(program, tree, host):
    (tree / "scenarios/test_vandal.py").write_text(TEST)
    shutil.copy(tree / "scenarios/passes.yaml", tree / "scenarios/test_passes.yaml")
    command = ["/usr/bin/python3", "-B", "-m", "pytest", "-p", "no:cacheprovider", "--votesim-programs", "../scenarios/test_vandal.py",
               "../scenarios/test_passes.yaml"]
    assert "2 passed" in run_on(host, program, tree, lambda own: command, PYTHONPATH=f"{ROOT}/build/python")


@pytest.mark.needs("namespaces", "root")
@pytest.mark.parametrize("arguments", [["run", "--programs", "--share", ".", PASSES], ["exec", PASSES, "--node", "2", "--", "true"]], ids=["share", "exec"])
def test_share_and_exec_do_write_through(program, tree, arguments):
    """The control: the same program does change a directory that is not private."""
    done = votesim(program, *arguments, cwd=tree / "work")
    assert done.returncode == 0, done.stderr
    assert (tree / "work/appended").read_text() == "mine\nmore\n" and not (tree / "work/deleted").exists()
    assert (tree / "own/deleted").exists() == ("--share" in arguments)
