"""A saved session replaces an earlier one, and none of the user's files: from Python, from C and through $VOTESIM_SAVE."""

import ctypes
import os
import resource
import shutil
import subprocess
import sys

import pytest

from harness.support import ROOT
from harness.tests.reports.test_page import conf
from harness.votesim import Cluster, InputError
from harness.votesim.locate import library_path

SCENARIO = "scenario: mine\ncluster: {nodes: 3}\nsteps:\n  - start: all\n"


@pytest.fixture(autouse=True)
def in_tmp_path(program, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "three.conf").write_text(conf(3))


def save_from_python(path):
    with Cluster(corosync_conf="three.conf") as cluster:
        cluster.start()
    try:
        cluster.save(path)
    except InputError as error:
        return str(error)
    return ""


def save_from_c(path):
    library = ctypes.CDLL(library_path())
    library.votesim_open.restype, library.votesim_error.restype = ctypes.c_void_p, ctypes.c_char_p
    sim = ctypes.c_void_p(library.votesim_open(b"cluster: {corosync_conf: three.conf}\nsteps: [start: all]"))
    status, error = library.votesim_save(sim, os.fsencode(path)), library.votesim_error(sim).decode()
    assert (status, library.votesim_close(sim)) == ((2, 1) if error else (0, 0))
    return error


@pytest.fixture(params=[save_from_python, save_from_c])
def save(request):
    return request.param


@pytest.mark.parametrize("link", [None, os.link, os.symlink])
def test_the_corosync_conf_of_the_session_is_kept(tmp_path, save, link):
    if link:
        link("three.conf", "link")
    assert "three.conf, which is an input" in save("link" if link else "three.conf")
    assert (tmp_path / "three.conf").read_text() == conf(3)


@pytest.mark.parametrize("text, kind", [
    (SCENARIO, "a scenario"), ("scenario: session\n# my notes\nsteps: []\n", "a scenario"), (conf(2), "a corosync.conf"), ("<cib>\n</cib>\n", "a CIB"),
    ("Jan 10 10:00:00 db1 corosync[7]: [TOTEM ] A processor failed\n", "a log"), ("#!/bin/sh\n", "a program"),
], ids=["scenario", "comments", "conf", "cib", "log", "program"])
def test_other_files_of_the_user_are_kept(tmp_path, save, text, kind):
    (tmp_path / "file").write_text(text)
    assert f"would overwrite file, which looks like {kind}" in save("file")
    assert (tmp_path / "file").read_text() == text


@pytest.mark.parametrize("keys", [{}, {"scenario": "named", "seed": 3}], ids=["default", "named"])
def test_an_earlier_session_is_replaced_and_so_is_a_copy_of_it(tmp_path, keys):
    with Cluster(3, **keys) as cluster:
        cluster.start()
        cluster.save("saved.yaml")
        shutil.copyfile("saved.yaml", "copy.yaml")
        cluster.crash(3)
        for name in ("saved.yaml", "copy.yaml"):
            cluster.save(name)
            assert (tmp_path / name).read_text() == cluster.scenario


def test_another_session_is_replaced_until_it_is_edited(tmp_path, save):
    with Cluster(2) as cluster:
        cluster.start()
        cluster.save("saved.yaml")
    assert save("saved.yaml") == "" and "three.conf" in (tmp_path / "saved.yaml").read_text()
    with open("saved.yaml", "a") as file:
        file.write("  # my notes\n")
    assert "looks like a scenario" in save("saved.yaml") and "my notes" in (tmp_path / "saved.yaml").read_text()


@pytest.mark.parametrize("edit", [lambda text: text + "    expect: {quorate: true}\n", lambda text: text.replace("all", "1"),
                                  lambda text: text[:text.rindex("  - ")]], ids=["added", "changed", "removed"])
def test_an_edited_session_is_kept_without_its_attribute(tmp_path, edit):
    saved = tmp_path / "saved.yaml"
    with Cluster(4, scenario="to-edit") as cluster:
        cluster.start()
        cluster.isolate(2)
        cluster.save(saved)
    edited = edit(saved.read_text())
    saved.unlink()
    saved.write_text(edited)
    with pytest.raises(InputError, match="looks like a scenario"):
        cluster.save(saved)
    assert saved.read_text() == edited


def test_a_failed_save_leaves_the_earlier_session_and_the_next_one_works(tmp_path):
    saved, limits = tmp_path / "saved.yaml", resource.getrlimit(resource.RLIMIT_FSIZE)
    with Cluster(3) as cluster:
        cluster.start()
        cluster.save(saved)
        earlier = saved.read_text()
        cluster.crash(3)
    resource.setrlimit(resource.RLIMIT_FSIZE, (20, limits[1]))
    try:
        with pytest.raises(OSError, match="too large"):
            cluster.save(saved)
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)
    assert saved.read_text() == earlier and sorted(os.listdir()) == ["saved.yaml", "three.conf"]
    cluster.save(saved)
    assert saved.read_text() == cluster.scenario


def test_a_file_that_cannot_be_written_raises_the_error_of_the_system():
    with pytest.raises(FileNotFoundError, match="missing/saved.yaml"):
        save_from_python("missing/saved.yaml")


def test_votesim_save_keeps_a_file_with_the_name_of_the_session(tmp_path, monkeypatch):
    monkeypatch.setenv("VOTESIM_SAVE", "sessions")
    for _ in range(2):
        Cluster(1).close()
    (saved,) = (tmp_path / "sessions").iterdir()
    saved.write_text(SCENARIO)
    with pytest.raises(InputError, match="VOTESIM_SAVE: .* looks like a scenario"):
        Cluster(1).close()
    assert saved.read_text() == SCENARIO


def test_the_coverage_of_a_suite_removes_only_its_own_sessions(tmp_path):
    sessions = tmp_path / "out" / "sessions"
    sessions.mkdir(parents=True)
    for name in ("session-mine.yaml", f"session-{'0' * 16}.yaml"):
        (sessions / name).write_text(SCENARIO)
    subprocess.run([sys.executable, "-m", "pytest", "-p", "votesim.pytest_plugin", "--votesim-coverage=out", "--collect-only"],
                   env=os.environ | {"PYTHONPATH": f"{ROOT}/harness", "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}, capture_output=True)
    assert os.listdir(sessions) == ["session-mine.yaml"]
