"""A pytest plugin that runs one of several disjoint parts of the tests (--shard)."""

import re
import zlib

import pytest


class Shard:
    def __init__(self, text: str) -> None:
        match = re.fullmatch(r"([1-9]\d*)/(\d+)", text)
        if not match or int(match[1]) > int(match[2]):
            raise pytest.UsageError(f"--shard expects K/N with K from 1 to N, as in 1/4, not {text!r}")
        self.index, self.count = int(match[1]) - 1, int(match[2])

    def has(self, item: pytest.Item) -> bool:
        """The tests of a group share an expensive fixture, so they stay together."""
        group = item.get_closest_marker("xdist_group")
        return zlib.crc32(ascii(group.args if group else item.nodeid).encode()) % self.count == self.index

    @pytest.hookimpl(trylast=True)  # after conftest.py has formed the groups
    def pytest_collection_modifyitems(self, config: pytest.Config, items: list[pytest.Item]) -> None:
        config.hook.pytest_deselected(items=[item for item in items if not self.has(item)])
        items[:] = filter(self.has, items)
