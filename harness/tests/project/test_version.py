"""A release has a plain version; any other build names its commit."""

import pathlib
import re
import subprocess

import pytest

from harness.support import ROOT


def git(tree, *arguments):
    return subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *arguments],
                          cwd=tree, capture_output=True, text=True, check=True).stdout.strip()


def version(tree):
    done = subprocess.run(["sh", "harness/make/version.sh", "7.0.0"], cwd=tree, capture_output=True, text=True, check=True)
    assert done.stderr == ""
    return done.stdout.strip()


@pytest.fixture
def release(tmp_path):
    tree = tmp_path / "repository"
    (tree / "harness/make").mkdir(parents=True)
    git(tree, "init", "-q")
    for name in ("version.sh", ".gitattributes", "release.mk"):
        text = pathlib.Path(ROOT, "harness/make", name).read_text()
        # These sources may be an archive themselves.
        (tree / "harness/make" / name).write_text(re.sub("archived='[0-9a-f]+'", "archived='$Format:%H$'", text))
        git(tree, "add", ".")
        git(tree, "commit", "-qm", name)
    return tree


def add_commit(tree):
    git(tree, "commit", "-qm", "later", "--allow-empty")
    return git(tree, "rev-parse", "HEAD")[:10]


def test_only_the_release_has_the_plain_version(release):
    assert version(release) == "7.0.0"
    add_commit(release)
    commit = add_commit(release)
    assert version(release) == f"7.0.0+2.g{commit}"


def test_naming_another_previous_release_makes_no_release(release):
    path = release / "harness/make/release.mk"
    path.write_text(path.read_text().replace("PREVIOUS_RELEASE = ", "PREVIOUS_RELEASE = 0"))
    git(release, "add", ".")
    commit = add_commit(release)
    assert version(release) == f"7.0.0+1.g{commit}"


def test_a_shallow_clone_names_its_commit(release, tmp_path):
    commit = add_commit(release)
    git(tmp_path, "clone", "-q", "--depth=1", f"file://{release}", "shallow")
    assert version(tmp_path / "shallow") == f"7.0.0+g{commit}"


def test_an_archive_names_its_own_commit_inside_another_repository(release):
    commit = add_commit(release)
    git(release, "archive", "--prefix=vendored/", "-o", "archive.tar", "HEAD")
    subprocess.run(["tar", "-xf", "archive.tar"], cwd=release, check=True)
    add_commit(release)
    assert version(release / "vendored") == f"7.0.0+g{commit}"


def test_the_program_has_the_version_of_its_build(program):
    printed = subprocess.run([program, "--version"], capture_output=True, text=True, check=True).stdout
    with open(f"{ROOT}/build/version", encoding="utf-8") as stamp:
        assert printed == f"votesim {stamp.read()}"
