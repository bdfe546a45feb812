"""Cluster.call(), and the input of commands."""

import functools
import importlib
import os
import socket
import subprocess
import sys
import threading
import time
import urllib.error

import pytest

from harness import support
from harness.votesim import CheckFailed, Cluster, InputError, VotesimError

from .test_plugin import EXAMPLE, ONLY_THIS_PLUGIN, run_pytest
from .test_programs import check_saved, project, started  # noqa: F401

pytestmark = [pytest.mark.needs("namespaces"), pytest.mark.filterwarnings("error")]
LIBRARY = """
import os, socket, threading, time, urllib.error

class Refused(Exception):
    def __init__(self, host):
        super().__init__(f"{host} refuses")
        self.host = host

def refuse():
    raise Refused(socket.gethostname())

def fail_as_urllib():
    raise urllib.error.HTTPError("/", 503, "busy", {}, socket.socket().makefile("rb"))

def chatter(node, function):
    threading.Thread(target=time.sleep, args=[99]).start()
    os.write(1, b"noise")
    return node + function
"""


@pytest.fixture
def library(tmp_path, monkeypatch):
    (tmp_path / "client_library.py").write_text(LIBRARY)
    monkeypatch.syspath_prepend(tmp_path)
    yield importlib.import_module("client_library")
    del sys.modules["client_library"]


def test_a_call_starts_at_once_and_returns_with_its_function(library, capsys):
    with started(programs={}) as cluster:
        cluster.isolate(1, for_="1m", begin=True)
        start, data = cluster.now, bytes(range(256)) * 4096
        assert cluster.call(1, library.chatter, node=data, function=b"!") == data + b"!" and capsys.readouterr().err == "noise\n"
        assert cluster.call(2, functools.partial(time.sleep, 2)) is None and cluster.now - start == pytest.approx(2, abs=0.1) and cluster.quorate(2)
    assert "# chatter" in cluster.scenario and "# sleep" in cluster.scenario


def test_an_exception_is_raised_again_with_the_traceback_of_the_node(library):
    with started(programs={}) as cluster:
        with pytest.raises(library.Refused, match="^node2 refuses$") as refused:
            cluster.call(2, library.refuse)
        assert refused.value.host == "node2" and 'client_library.py", line 10, in refuse' in str(refused.value.__cause__)
        with pytest.raises(urllib.error.HTTPError, match="503: busy"):
            cluster.call(2, library.fail_as_urllib)
        with pytest.raises(FileNotFoundError, match="missing"):
            cluster.call(2, open, "missing")
    assert not cluster.failures


def test_a_call_without_a_result_is_an_error():
    with started(programs={}) as cluster:
        for message, call in {"without a result": (os._exit, 0), "exit status 3": (os._exit, 3), "cannot be pickled": (socket.socket,),
                              "needs a function": ("text",), "cannot send": (id, threading.Lock())}.items():
            with pytest.raises(VotesimError, match=message):
                cluster.call(1, *call)
        cluster.crash(1)
        with pytest.raises(CheckFailed, match="node 1 has no power"):
            cluster.call(1, os.getpid)
    with Cluster(nodes=1) as cluster, pytest.raises(InputError, match="programs={}"):
        cluster.call(1, os.getpid)


def test_a_lambda_needs_cloudpickle(monkeypatch):
    with started(programs={}) as cluster:
        assert cluster.call(2, lambda: socket.gethostname()) == "node2"
        monkeypatch.setitem(sys.modules, "cloudpickle", None)
        with pytest.raises(InputError, match="install cloudpickle"):
            cluster.call(2, lambda: 1)


UNIMPORTABLE = """
import votesim

class Own:
    pass

def test_it():
    with votesim.Cluster(nodes=1, programs={}) as cluster:
        assert isinstance(cluster.call(1, Own), Own)
"""


def test_a_module_that_a_node_cannot_import_travels_by_value(tmp_path):
    (tmp_path / "test_own.py").write_text(UNIMPORTABLE)
    assert "1 passed" in run_pytest(tmp_path / "project", "--import-mode=importlib", str(tmp_path / "test_own.py"))
    subprocess.run([sys.executable, "-c", UNIMPORTABLE + "test_it()"], env=support.CLEAN | ONLY_THIS_PLUGIN, check=True)


class MakesDirectory:
    def __reduce__(self):
        return os.mkdir, (os.path.abspath("unpickled"),)


def test_only_a_run_with_programs_unpickles_a_saved_call(program):
    with Cluster(nodes=1, programs={}, description="A call.", share=".") as cluster:
        cluster.call(1, str, MakesDirectory())
    os.rmdir("unpickled")
    cluster.save("saved.yaml")
    for command, status in (("check", 0), ("lint", 0), ("fmt", 0), ("run", 2)):
        done = support.votesim(program, command, "saved.yaml", cwd=".")
        assert (done.returncode, os.path.exists("unpickled")) == (status, False), done.stderr
    assert cluster._live.hash in support.votesim(program, "run", "--programs", "--share=.", "saved.yaml", cwd=".").stdout and os.path.exists("unpickled")


def test_a_command_takes_input_and_check(program):
    with started(programs={}) as cluster:
        texts = ["b\n${HOME} é\t\"\n", None, "", "null", "x" * 100000]
        assert [int(cluster.run(node=1, command="wc -c", input=text).stdout) for text in texts] == [len((text or "").encode()) for text in texts]
        assert cluster.run(node=1, command="false", check=False).returncode == 1
        for message, keys in {"expected a str": {"input": b"x"}, "NUL": {"input": "a\0b"}, "only a command": {"program": "late", "input": "x"}}.items():
            with pytest.raises(InputError, match=message):
                cluster.run(node=1, command="cat", **keys)
    check_saved(cluster, "--record", "run.rec")
    assert cluster._live.hash in support.votesim(program, "run", "run.rec", cwd="../elsewhere").stdout


@pytest.mark.parametrize("real", [False, pytest.param(True, marks=pytest.mark.full("time"))])
def test_the_saved_scenario_of_the_http_example_has_its_hash(monkeypatch, real):
    support.need("corosync", "corosync")
    monkeypatch.syspath_prepend(EXAMPLE)
    example = importlib.import_module("test_tickets")
    with Cluster(nodes=3, strict=True, real=real, programs={"server": example.SERVER}) as cluster:
        example.test_a_client_gets_its_ticket_through_a_failover(lambda **keys: cluster)
    check_saved(cluster)
