"""Tests with an input of two sizes: a small one for every change, and a large one for `make test-all`."""

from typing import Any

import pytest


def small_and_large(small: Any, large: Any) -> list[Any]:
    """The values for `pytest.mark.parametrize`, or for the `params` of a fixture."""
    return [pytest.param(small, id="small"), pytest.param(large, id="large", marks=pytest.mark.full("a large input"))]


def sampled(values: list[Any], stride: int) -> list[Any]:
    """The values for `pytest.mark.parametrize`: one in `stride` for every change, and all for `make test-all`."""
    return [pytest.param(value, marks=[pytest.mark.full("a repetition")] if number % stride else []) for number, value in enumerate(values)]


# For a slice of a long list, such as the scenario library: `files[::stride]`.
with_stride = pytest.mark.parametrize("stride", small_and_large(5, 1))
