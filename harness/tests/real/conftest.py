"""What the tests of real daemons share."""

import pytest

from harness.conform import real_time


@pytest.fixture(autouse=True)
def own_comparison_directory(monkeypatch, tmp_path):
    """A comparison names its files after the scenario, and parallel tests have scenarios of the same name."""
    monkeypatch.setattr(real_time, "FOLDER", str(tmp_path / "conform"))
