"""The code under test: a replica that accepts writes only while its node is quorate."""

from votesim import Callback


class ReadOnly(Exception):
    """The node is not quorate."""


class Store:
    def __init__(self) -> None:
        self.writable = False
        self.data: dict[str, str] = {}

    def on_callback(self, callback: Callback) -> None:
        if callback.kind == "quorum":
            self.writable = bool(callback.quorate)

    def write(self, key: str, value: str) -> None:
        if not self.writable:
            raise ReadOnly(key)
        self.data[key] = value
