"""Builds the daemon. That needs a C compiler and libvotequorum-dev."""

import pathlib
import subprocess

import pytest

SOURCE = pathlib.Path(__file__).with_name("elector.c")


def build(directory: pathlib.Path, *flags: str) -> dict[str, object]:
    """Returns the program. Each node gets its own view of `folder`."""
    subprocess.run(["cc", "-g", *flags, SOURCE, "-o", "elector", "-lvotequorum"], cwd=directory, check=True)
    return {"node": "all", "boot": True, "run": "./elector", "folder": directory}


@pytest.fixture(scope="session")
def elector(tmp_path_factory: pytest.TempPathFactory, pytestconfig: pytest.Config) -> dict[str, object]:
    flags = ["--coverage"] if pytestconfig.getoption("votesim_coverage") else []
    return build(tmp_path_factory.mktemp("elector"), *flags)


@pytest.fixture(scope="session")
def defective_elector(tmp_path_factory: pytest.TempPathFactory) -> dict[str, object]:
    return build(tmp_path_factory.mktemp("defective"), "-DDEFECT")
