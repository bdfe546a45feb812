"""The exceptions and the warning of the package."""

from .constants import Error


class VotesimError(Exception):
    """The base class of all exceptions. Raised itself if votesim is missing, or cannot produce a result."""


class CheckFailed(VotesimError, AssertionError):
    """An expectation or a rule failed. The message is votesim's verdict; `scenario` is the YAML text that reproduces it, if that fits in a file."""

    def __init__(self, verdict: str, scenario: str = "") -> None:
        super().__init__(verdict)
        self.scenario = scenario


class InputError(VotesimError, ValueError):
    """votesim rejected a cluster, a step or a node. A rejected step changes nothing."""


class CallError(VotesimError):
    """A library call returned an error, and its step did not expect a reply."""

    def __init__(self, call: str, node: int, error: Error) -> None:
        super().__init__(call, node, error)
        self.call, self.node, self.error = call, node, error

    def __str__(self) -> str:
        return f"{self.call} on node {self.node} returned CS_ERR_{self.error.name}"


class VotesimWarning(UserWarning):
    """A hazard, a known finding, or a warning about a run that passes."""


def is_ours(exception_info: object) -> bool:
    """A module's __tracebackhide__: pytest then shows these exceptions at the test's own line."""
    return isinstance(getattr(exception_info, "value", None), VotesimError)
