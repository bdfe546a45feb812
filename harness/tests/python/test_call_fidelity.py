"""call() runs the function that was passed, returns its exception whole, and is readable in the report of a failed test."""

import importlib
import pathlib
import re
import sys

import pytest

from .test_plugin import outcomes, run_pytest
from .test_programs import project, started  # noqa: F401

pytestmark = [pytest.mark.needs("namespaces"), pytest.mark.filterwarnings("error")]
ERRORS = """
import dataclasses, errno, json, socket, subprocess, urllib.error

class Busy(OSError):
    def __init__(self, leader):
        super().__init__(errno.EAGAIN, f"ask {leader}")

class Slotted(Exception):
    __slots__ = ("term", "leader", "unset")
    def __init__(self, term):
        super().__init__(f"term {term}")
        self.term, self.leader = term, None

class Singleton(Exception):
    def __new__(cls, *, code):
        return super().__new__(cls)
    def __init__(self, *, code):
        self.code, self.itself = code, self

@dataclasses.dataclass(frozen=True)
class Frozen(Exception):
    term: int

def make(name):
    return {
        "errno": lambda: Busy("node2"),
        "files": lambda: FileExistsError(errno.EEXIST, "exists", "a", None, "b"),
        "plain": lambda: OSError("no errno"),
        "slots": lambda: Slotted(7),
        "new": lambda: Singleton(code=3),
        "frozen": lambda: Frozen(7),
        "nested": lambda: urllib.error.URLError(Busy("node2")),
        "group": lambda: ExceptionGroup("both", [Busy("node2"), ExceptionGroup("inner", [Slotted(7)])]),
        "unicode": lambda: UnicodeDecodeError("utf-8", b"x", 0, 1, "bad"),
        "json": lambda: json.JSONDecodeError("bad", "{", 1),
        "import": lambda: ImportError("none", name="x"),
        "process": lambda: subprocess.CalledProcessError(1, "false", output="out"),
        "stop": lambda: SystemExit(3),
    }[name]()

def fail(name):
    raise make(name)

def fail_with_socket():
    raise ValueError("text", socket.socket())
"""
NAMES = re.findall(r'"(\w+)": lambda', ERRORS)


def fields(error):
    if not isinstance(error, BaseException):
        return [*map(fields, error)] if isinstance(error, (tuple, list)) else error
    values = {name: getattr(error, name, "unset") for name in dir(error) if not name.startswith("__")}
    return type(error), str(error), {name: value is error or fields(value) for name, value in values.items() if not callable(value)}


def test_an_exception_equals_the_one_on_the_node(tmp_path, monkeypatch):
    (tmp_path / "errors.py").write_text(ERRORS)
    monkeypatch.syspath_prepend(tmp_path)
    errors = importlib.import_module("errors")
    monkeypatch.setitem(sys.modules, "errors", sys.modules.pop("errors"))
    with started(programs={}) as cluster:
        for name in NAMES:
            with pytest.raises(BaseException) as caught:
                cluster.call(1, errors.fail, name)
            assert fields(caught.value) == fields(errors.make(name)), name
        assert fields(cluster.call(1, errors.make, "group")) == fields(errors.make("group"))
        with pytest.raises(ValueError, match=r"\('text', None\)"):
            cluster.call(1, errors.fail_with_socket)


CONFTEST = """
import pytest

def port():
    return {0}

@pytest.fixture
def function():
    return port
"""
TEST = """
from conftest import port

def indirect():
    return port()

def test_{0}(votesim_cluster, function):
    cluster = votesim_cluster(nodes=1, programs={{}})
    assert (cluster.call(1, function), cluster.call(1, indirect)) == (function(), indirect())
"""


@pytest.mark.parametrize("directories", [["tests/inner", "tests"], ["one", "two"]])
def test_a_module_is_found_by_its_file(directories):
    for number, directory in enumerate(map(pathlib.Path, directories)):
        directory.mkdir(parents=True, exist_ok=True)
        (directory / "conftest.py").write_text(CONFTEST.format(number))
        (directory / f"test_{number}.py").write_text(TEST.format(number))
    output = run_pytest(pathlib.Path.cwd(), *(f"{directory}/test_{number}.py" for number, directory in enumerate(directories)))
    assert outcomes(output) == {"test_0": "PASSED", "test_1": "PASSED"}, output


REPORTED = """
import pathlib, votesim

APP = {"app": {"node": "all", "boot": True, "run": "echo ready | tee /run/status; sleep 11; echo too$((1)) late; sleep 99"}}

def fail(cluster):
    cluster.start()
    cluster.crash(1, begin=True)
    cluster.wait_until(lambda: cluster.call(2, pathlib.Path("/run/status").read_text) == "master", within="3s")

def test_fixture(votesim_cluster):
    fail(votesim_cluster(nodes=3, programs=APP))

def test_block():
    with votesim.Cluster(nodes=3, programs=APP) as cluster:
        fail(cluster)
"""


def test_a_report_ends_at_the_failure_and_shows_calls():
    pathlib.Path("test_reported.py").write_text(REPORTED)
    output = run_pytest(pathlib.Path.cwd())
    reports = re.findall(r"-+ votesim -+\n(.*?)\nsaved ", output, re.S)
    assert len(reports) == 2, output
    for report in reports:
        assert "call(2, read_text) returned 'ready\\n' (4 times)" in report and "  # call(2, read_text)\n" in report, report
        assert "too1 late" not in report and "gAS" not in report and "prints:" not in report and report.count(" s  ready") == 3, report
