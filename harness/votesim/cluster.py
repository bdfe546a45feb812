"""A cluster that a test drives step by step."""

from __future__ import annotations

import collections
import contextlib
import dataclasses
import datetime
import functools
import inspect
import itertools
import os
import subprocess
import sys
import threading
import traceback
import warnings
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Literal, TypeVar, Union, cast, overload

from . import conditions, environment, pickled_call, program
from .client import Client, Node
from .constants import Error
from .exceptions import CallError, CheckFailed, InputError, VotesimError, VotesimWarning, is_ours
from .live_session import LiveSession
from .records import Callback, Info, Lines, Reply
from .session import TOO_LONG, Session, merged_keys, save
from .verbs import STEP_KEYS, Duration, Handler, Nodes, Verbs
from .yaml_text import duration, flow, nanoseconds

__tracebackhide__ = is_ours
SCENARIO_KEYS = ("scenario", "description", "extends", "vars", "tags", "findings", "choices", "totem", "network", "always")
PROGRAM_KEYS = ("programs", "pacemaker", "requires", "inherit_env", "preempt", "exclusive", "needs_quorum", "requests", "agree",
                "progress", "never", "sometimes")
# For the first, see sim/scenario/stepwise.h. A test may start only some programs, and wait_until() does not mean the length of a fault.
STEPWISE_TAGS = ("votesim-session", "program-not-started", "long-cut")
CLIENT_OPTIONS = ("dispatch", "callbacks", "slow", "in_callback", "library", "model")
CALLS_WITH_VALUE = ("getinfo", "getquorate", "context_get", "get_extra_info")
# A test has assertions of its own, and a generated one often has steps without effect.
UNWANTED_NOTES = ("no callback", "no effect")
TIMING_KEYS = ("at", "after", "settle", "during", "begin")
HOUR_NS = 3600 * 10**9
TIDY_STEPS = 1000
if TYPE_CHECKING:  # Python 3.9 has neither
    from typing import Concatenate, ParamSpec
    Parameters = ParamSpec("Parameters")
Result = TypeVar("Result")
Command = Union[str, os.PathLike[str], Sequence[Union[str, int, os.PathLike[str]]]]
Directory = Union[str, os.PathLike[str]]
Machine = Union[Node, Mapping[str, str]]  # also "qnetd", or {"has": RESOURCE}


@dataclasses.dataclass
class Defaults:
    """For keywords that a Cluster is not given. The pytest plugin sets them from its options."""

    seed: int | str | None = None
    real: program.Real = False
    real_core: program.Real = dataclasses.field(default_factory=program.core_of_environment)
    strict: bool = False
    coverage: bool = False
    outcome: Mapping[str, Any] | None = None  # its choices, while a test is repeated in it
    will_repeat: Callable[["Cluster"], bool] | None = None
    on_open: Callable[["Cluster"], None] | None = None
    on_step: Callable[["Cluster"], None] | None = None
    on_warning: Callable[[str], None] | None = None
    on_close: Callable[["Cluster"], None] | None = None


defaults = Defaults()


def _warn(note: str) -> None:
    """Attributes the warning to the first caller outside this package."""
    files = (frame.f_code.co_filename for frame, _ in traceback.walk_stack(inspect.currentframe()))
    inside = itertools.takewhile(lambda file: os.path.dirname(file) == os.path.dirname(__file__), files)
    if defaults.on_warning:
        defaults.on_warning(note)
    warnings.warn(note, VotesimWarning, stacklevel=1 + len(list(inside)))


def _apply_command_keys(keys: dict[str, Any]) -> None:
    """Turns the keywords of subprocess.run() into those of a step."""
    expect = keys.get("expect") or {}
    if not isinstance(expect, Mapping):
        raise InputError(f"expect: expected a mapping such as {{'exit': 1}}, not {expect!r}")
    if not keys.pop("check", True):
        keys["expect"] = {"exit": "any", **expect}
    if keys.get("input") is None:
        keys.pop("input", None)
    elif not isinstance(keys["input"], str):
        raise InputError(f"input: expected a str, not {type(keys['input']).__name__}: use call() for binary data")


def _inherited_groups(merged: Mapping[str, Any]) -> dict[str, Any]:
    def node(text: Any) -> Any:
        return int(text) if isinstance(text, str) and text.isdigit() else text

    cluster = merged.get("cluster")
    groups = cluster.get("groups") if isinstance(cluster, dict) else None
    return {name: [node(member) for member in members] if isinstance(members, list) else members
            for name, members in (groups.items() if isinstance(groups, dict) else ())}


def _locked(method: Callable[Concatenate["Cluster", Parameters], Result]) -> Callable[Concatenate["Cluster", Parameters], Result]:
    @functools.wraps(method)
    def with_lock(self: "Cluster", /, *arguments: Parameters.args, **keys: Parameters.kwargs) -> Result:
        with self._lock:
            return method(self, *arguments, **keys)
    return with_lock


class Cluster(Verbs):
    """A cluster in virtual time, with every node down. Use it as a context manager, or call close(). Threads may share it.

    Keywords are the keys under `cluster:` in a scenario (nodes, quorum, corosync_conf, ...), and the top-level keys scenario,
    description, tags, findings, choices, totem, network and always.

    extends: a base, such as "votesim.yaml"; None as the value of one of its top-level keys removes that key.
    vars: values for ${name}, in the base, in these keywords and in later steps.
    programs: real programs by name, as in a scenario; {} allows commands alone. The keys pacemaker, requires, inherit_env and preempt,
        and properties such as exclusive and agree, go with it.
    share: a directory, or several, that all nodes write through to. Everywhere else, each node has its own view of the host's files.
    keep: close() saves the files that programs wrote on each node in this directory, as KEEP/NODE.
    seed: selects another order of events.
    real: True runs the installed corosync on every node; a path runs that build.
    real_core: the same for corosync's own votequorum alone, on simulated nodes.
    strict: the warnings preempted, misaligned and client-rule fail the final checks, as all others do.
    """

    def __init__(self, nodes: int | Iterable[Node | Mapping[str, Any]] | None = None, *, seed: int | str | None = None,
                 real: program.Real | None = None, real_core: program.Real | None = None, strict: bool | None = None,
                 share: Directory | Iterable[Directory] = (), keep: Directory | None = None, **keys: Any) -> None:
        self.seed = defaults.seed if seed is None else seed
        if real and real_core:
            raise InputError("real runs whole daemons, and real_core only their votequorum: use one of them")
        has_base = keys.get("extends") is not None
        head = {key: value for key in SCENARIO_KEYS + PROGRAM_KEYS if key in keys
                if (value := keys.pop(key)) is not None or has_base and key not in ("scenario", "vars")}
        if isinstance(keys.get("corosync_conf"), (str, os.PathLike)):  # so that the saved scenario runs in any directory
            keys["corosync_conf"] = os.path.abspath(keys["corosync_conf"])
        head |= {} if self.seed is None else {"seed": self.seed}
        head["cluster"] = {key: value for key, value in {"nodes": nodes, **keys}.items() if value is not None}
        merged = merged_keys(flow(head)) if has_base else head
        self._has_programs = any(key in merged for key in PROGRAM_KEYS)
        self.real = defaults.real if real is None and not real_core else real or False
        self.real_core = False if self.real else defaults.real_core if real_core is None else real_core
        self.strict = defaults.strict if strict is None else strict
        self.failures: list[str] = []  # the verdicts that were raised
        self.notes: list[str] = []  # the hazards and warnings that were issued
        self._lock = threading.RLock()
        self._calls_interject = False  # library calls happen at once, as in C, instead of waiting for the cluster to settle
        self._poll_depth = 0  # in a condition, or a handler during advance(), so do commands
        self._checks_begun_step = "always" in merged  # its end may be checked, so a poll must not end it
        self._groups = keys.get("groups") or _inherited_groups(merged)
        self._clients: dict[tuple[int, str], Client] = {}
        self._undelivered: collections.deque[tuple[Handler, Callback]] = collections.deque()
        self._steps_until_tidy = TIDY_STEPS
        self._node_ids: dict[Node, int] = {}
        self._final_scenario: str | None = None  # "": too long
        self._is_checked = self._in_handler = False
        if self._has_programs:
            tags: Any = merged.get("tags") or []
            head["tags"] = [*([tags] if isinstance(tags, str) else tags), *STEPWISE_TAGS]
            if defaults.outcome is not None:
                choices: Any = merged.get("choices") or {}
                head["choices"] = {kind: answers for kind, answers in {**choices, **defaults.outcome}.items() if answers}
        if head.get("programs") and merged.get("inherit_env") in (None, True, "true"):
            head["programs"] = environment.without_inherited(head["programs"])
        text = flow(head)
        self._options = [*program.real_options(self.real, self.real_core), *["--strict"] * self.strict]
        shared = [share] if isinstance(share, (str, os.PathLike)) else list(share)
        if (shared or keep is not None) and not (self.real or self._has_programs):
            raise InputError(f"{'share' if shared else 'keep'} requires programs or real daemons: other clusters write no files")
        self._options += [f"--share={os.path.abspath(directory)}" for directory in shared]
        outputs = ["--coverage"] * defaults.coverage + ([] if keep is None else [f"--keep={os.path.abspath(keep)}"])
        self._writes_to_host = bool(shared) or keep is not None
        self._live = LiveSession(text, self._options + outputs) if self.real or self._has_programs else None
        self._is_in_outcome = defaults.outcome is not None
        self._session = self._live or Session(text, self.real_core)
        if defaults.on_open:
            defaults.on_open(self)
        if self._live and self._live.first_steps:
            self.step(self._live.first_steps)
        self._issue_warnings()

    def __repr__(self) -> str:
        return f"<votesim.Cluster, {'real' if self.real else 'simulated'}{', closed' if self.closed else ''}>"

    # ---- steps ----

    @_locked
    def step(self, step: str | Mapping[str, Any] | Iterable[Mapping[str, Any] | str], *, begin: bool = False) -> None:
        """Runs a step or a list of steps, given as YAML text or as Python values. A library call in it never raises CallError."""
        self._run(step if isinstance(step, str) else flow(step), begin)
        self._call_handlers()

    def begin(self, step: str | Mapping[str, Any]) -> None:
        """Starts a step, and returns before any virtual time has passed. The next step may use after, at or settle=False.

        A step with after or at, and the rest of a list, is scheduled: it starts when virtual time gets there.
        """
        self.step(step, begin=True)

    def advance(self, time: Duration) -> None:
        """Lets exactly this many seconds pass, settled or not. A begun step goes on, and each on_callback runs at its time."""
        if isinstance(time, datetime.timedelta):
            time = time.total_seconds()
        self._advance_to(self.now_ns + (round(time * 10**9) if isinstance(time, (int, float)) else nanoseconds(time, "advance()")))

    def _advance_to(self, end_ns: int) -> None:
        while (left_ns := end_ns - self.now_ns) > 0:
            self._advance_to_event(left_ns)

    @_locked
    def _advance_to_event(self, limit_ns: int) -> None:
        self._after_step(self._open_session().advance(min(limit_ns, 24 * HOUR_NS), self._has_handlers()))
        with self._polling():
            self._call_handlers()

    @contextlib.contextmanager
    def _polling(self) -> Iterator[None]:
        with self._lock:
            self._poll_depth += 1
        try:
            yield
        finally:
            with self._lock:
                self._poll_depth -= 1

    def _is_poll(self, keys: dict[str, Any]) -> bool:
        return self._poll_depth > 0 and all(keys.get(key) is None or keys[key] is False for key in TIMING_KEYS)

    def _pause(self) -> None:
        """Checks the previous poll. A begun step keeps its `expect` until the last pause: see sim/scenario/concurrent_steps.h."""
        self._run("{wait: 0s, during: true}", False)

    def expect(self, **expectations: Any) -> None:
        """Checks the keys of an `expect`: expect(quorate={3: False})."""
        self.step({"expect": expectations})

    def _open_session(self) -> Session | LiveSession:
        if self.closed:
            raise InputError("the cluster is closed")
        return self._session

    def _run(self, text: str, begin: bool) -> None:
        self._steps_until_tidy -= 1
        if not self._steps_until_tidy:
            self._tidy()
        self._checks_begun_step |= begin and "expect" in text
        self._after_step(self._open_session().step(text, begin))

    def _after_step(self, failures: list[str]) -> None:
        self._is_checked = False
        if defaults.on_step:
            defaults.on_step(self)
        try:
            self._raise_new(failures)
        finally:
            self._issue_warnings()

    def _issue_warnings(self) -> None:
        while self._live and self._live.warnings:
            self.notes.append(self._live.warnings.pop(0))
            _warn(self.notes[-1])

    def _tidy(self) -> None:
        """Lets libvotesim drop the trace. Clients keep all their callbacks and replies for as long as the session can be saved."""
        self._steps_until_tidy = TIDY_STEPS
        self._read_events()
        if not self._open_session().can_save():
            for client in self._clients.values():
                client._callbacks.forget_old()
                client._replies.forget_old()

    def _raise_new(self, failures: list[str]) -> None:
        # A message that names no step, such as "too many failures", is the same for different failures.
        new = [failure for failure in failures if failure not in self.failures or not self._is_checked and "\n" not in failure]
        if new:
            self.failures += new
            raise CheckFailed("\n".join(new), self._scenario_if_kept())

    def _run_verb(self, verb: str, value: object, keys: dict[str, Any]) -> None:
        if unknown := [key for key in keys if key not in STEP_KEYS]:
            raise InputError(f"{verb}() has no keyword {unknown[0]!r}: those of a step are {', '.join(STEP_KEYS)}")
        timed = {key.rstrip("_"): duration(item) if key in ("at", "after", "for", "for_") else item
                 for key, item in keys.items() if key != "begin" and item is not None}
        self._run(flow({verb: value, **timed}), bool(keys.get("begin")))

    @_locked
    def _verb(self, verb: str, value: object, keys: dict[str, Any]) -> None:
        self._run_verb(verb, value, keys)
        self._call_handlers()

    def wait_until(self, condition: Callable[[], Result | None], within: Duration = "1m", every: Duration = "1s", *,
                   ignore: conditions.Ignored = ()) -> Result:
        """Returns the first true value of condition(), or raises CheckFailed. It polls now, at each multiple of `every`, and at `within`.

        A begun step goes on meanwhile. Commands and library calls in the condition do not wait for the cluster to settle.
        ignore: an exception class, or a tuple of them. A poll that raises one counts as false.
        """
        if not callable(condition):
            raise InputError(f"wait_until() needs a function, not {condition!r}: write wait_until(lambda: ...)")
        conditions.check_ignored(ignore)
        start_ns, within_ns, every_ns = self.now_ns, nanoseconds(within, "within"), nanoseconds(every, "every")
        if not every_ns:
            raise InputError("every: cannot be 0: write a duration such as 100ms")
        limit, last_error = flow(duration(within)), None
        while True:
            value, has_raised = None, False
            try:
                with self._polling():
                    value = condition()
            except conditions.NEVER_IGNORED:
                raise
            except ignore as error:
                last_error, has_raised = error, True
            conditions.reject_always_true(value)
            passed_ns = self.now_ns - start_ns
            if value and passed_ns <= within_ns + conditions.allowance_ns(within_ns):
                return value
            if passed_ns >= within_ns:
                break
            self._advance_to(start_ns + min((passed_ns // every_ns + 1) * every_ns, within_ns))
        outcome = (f"became true only after {passed_ns / 1e9:g}s, not within {limit}" if value
                   else f"still raises an exception after {limit}" if has_raised else f"is still {value!r} after {limit}")
        if last_error is not None:
            outcome += f"; its last error was {type(last_error).__name__}: {last_error}"
        raise CheckFailed(f"wait_until(): the condition {outcome}", self._scenario_if_kept()) from last_error

    # ---- programs ----

    def _programs(self, method: str) -> LiveSession:
        if not self._live or not self._has_programs:
            raise InputError(f"{method}(): the cluster has no programs: create it with programs={{...}}, or with programs={{}} for commands alone")
        return self._live

    @overload
    def run(self, program: str, *, node: Node | None = None, command: Command | None = None, **keys: Any) -> None: ...

    @overload
    def run(self, program: None = None, *, node: Machine, command: Command, begin: Literal[True], **keys: Any) -> None: ...

    @overload
    def run(self, program: None = None, *, node: Machine, command: Command, begin: Literal[False] = False,
            **keys: Any) -> subprocess.CompletedProcess[str]: ...

    def run(self, program: str | None = None, *, node: Machine | None = None, command: Command | None = None, **keys: Any) -> Any:
        """Starts a program, or runs a command. Keys of a command: input, check, folder, user, timeout.

        run("app") starts a program of the cluster, and run("app", node=2) one instance of it.
        run("late", node=2, command=...) starts a new program.
        run(node=2, command=...) waits for a command, and returns its result. It must exit with 0, unless check=False or `expect` has `exit`.
        """
        self._programs("run")
        if isinstance(command, os.PathLike):  # no command line, whatever characters it has
            command = [command]
        if "timeout" in keys:
            keys["timeout"] = duration(keys["timeout"])
        if program is None:
            _apply_command_keys(keys)
        elif keys.keys() & {"input", "check"}:
            raise InputError("run(): only a command takes input= and check=: remove them, or the program's name")
        if program is not None and command is None:
            return self._verb("run", program if node is None else f"{program}@{node}", keys)
        if program is not None or keys.get("begin"):
            return self._with_keys("run", keys, program=program, node=node, command=command)
        if node is None or command is None:
            raise InputError("run() needs the name of a program, or node= and command=")
        return self._run_command(node, command, keys | {"during": True, "settle": None} if self._is_poll(keys) else keys)

    @_locked
    def _run_command(self, node: Machine, command: Command, keys: dict[str, Any]) -> subprocess.CompletedProcess[str]:
        arguments = {key: keys.pop(key) for key in list(keys) if key not in STEP_KEYS}
        expect = keys.get("expect") or {}
        self._run_verb("run", {"node": node, "command": command, **arguments}, keys | {"expect": {"exit": 0, **expect}})
        result = self._programs("run").command_result(command)
        has_failed = not result or (result.returncode and "exit" not in expect)
        if keys.get("during") and (has_failed or expect not in ({}, {"exit": "any"})):
            self._pause()
        if not result or has_failed:  # the checker reports a missing executable only once
            raise CheckFailed(f"run(): {result or 'the command has not exited'}", self._scenario_if_kept())
        self._call_handlers()
        return result

    def call(self, node: Machine, function: Callable[Parameters, Result], /, *arguments: Parameters.args, **keywords: Parameters.kwargs) -> Result:
        """Returns function(*arguments, **keywords), or raises its exception. It runs in a new Python process on the node, in virtual time.

        It never waits for the cluster to settle. All values travel by pickle; a lambda or a local function needs cloudpickle.
        """
        __tracebackhide__ = True
        live = self._programs("call")
        done = self._run_command(node, pickled_call.COMMAND, {"input": pickled_call.encode(function, arguments, keywords), "during": True})
        sys.stderr.write(done.stderr)
        result, error = pickled_call.decode(done.stdout, f"{pickled_call.name_of(function)} on node {node}")
        live.output.add_call(self.now_ns, pickled_call.describe(node, function, arguments, keywords, result, error))
        if error is not None:
            raise error
        return cast(Result, result)

    @_locked
    def output(self, program: str, node: Node | None = None) -> Lines:
        """What the program has printed or logged so far, on one node or on all. It is no step, and works after close() too.

        The result is a list of Line. `"text" in` that list is true if a line contains the text.
        """
        output = self._programs("output").output
        if node is None and "@" in str(program) and not output.has(program):
            program, _, node = program.rpartition("@")
        return output.lines(program, None if node is None else 0 if node in (0, "qnetd") else self._node_id(node))

    # ---- clients ----

    @_locked
    def client(self, node: Node, name: str = "client") -> Client:
        """The client of this name, such as one that a raw step created. Its first call connects it."""
        self._read_events()
        client = self._client(self._node_id(node), name)
        client._is_claimed = True
        return client

    def _client(self, nodeid: int, name: str) -> Client:
        if (nodeid, name) not in self._clients:
            self._clients[nodeid, name] = Client(self, nodeid, name)
        return self._clients[nodeid, name]

    @_locked
    def _read_events(self) -> None:
        for event in [] if self.closed else self._session.new_events():
            if "callback" in event:
                client, callback = self._client(event["node"], event["client"]), Callback.from_event(event)
                client._callbacks.append(callback)
                if client.on_callback:
                    self._undelivered.append((client.on_callback, callback))
            elif "reply" in event:
                client, reply = self._client(event["node"], event["client"]), Reply.from_event(event)
                client._replies.append(reply)
                if reply.error == Error.OK and reply.call in ("initialize", "finalize"):
                    client._is_finalized = reply.call == "finalize"

    def _has_handlers(self) -> bool:
        return any(client.on_callback for client in self._clients.values())

    def _call_handlers(self) -> None:
        """After the step, so that a handler may run steps itself. Their callbacks wait until it has returned."""
        if self._has_handlers():
            self._read_events()
        while self._undelivered and not self._in_handler:
            handler, callback = self._undelivered.popleft()
            self._in_handler = True
            try:
                handler(callback)
            finally:
                self._in_handler = False

    @_locked
    def _call(self, verb: str, node: Nodes, client: str | Client | None, keys: dict[str, Any], **arguments: Any) -> Any:
        nodeids = self._node_list(node)
        if isinstance(client, Client):
            if nodeids != [client.node]:
                raise InputError(f"{verb}(): client {client.name} runs on node {client.node}, not on {flow(nodeids)}")
            return client._call(verb, keys, **arguments)
        if verb in CALLS_WITH_VALUE and len(nodeids) != 1:
            raise InputError(f"{verb}() returns one result, so it takes one node")
        name = "client" if client is None else str(client)
        arguments = {key: value for key, value in arguments.items() if value is not None}
        arguments |= {key: keys.pop(key) for key in list(keys) if key not in STEP_KEYS}
        self._read_events()
        known = {nodeid: len(self._clients[nodeid, name]._replies) for nodeid in nodeids if (nodeid, name) in self._clients}
        named = {} if verb == "fault" and client is None else {"client": name}  # without a name, it is for any default client
        value = {"node": nodeids[0] if len(nodeids) == 1 else nodeids, **named, **arguments}
        if self._is_poll(keys) or self._calls_interject and not any(key in keys for key in TIMING_KEYS):
            self._interject_call(verb, value, keys, name, {nodeid: known.get(nodeid, 0) for nodeid in nodeids})
        else:
            self._run_verb(verb, value, keys)
        self._read_events()
        results = []
        for nodeid in nodeids:
            target = self._client(nodeid, name)
            if nodeid not in known:
                target._options = {key: arguments[key] for key in CLIENT_OPTIONS if key in arguments}
                target._is_claimed = client is not None
            results.append(self._result(verb, target, target._replies.since(known.get(nodeid, 0)), keys.get("expect")))
        self._call_handlers()
        return results[0]

    def _interject_call(self, verb: str, value: object, keys: dict[str, Any], name: str, known: dict[int, int]) -> None:
        pauses = self._poll_depth and (self._live or self._checks_begun_step)
        if pauses:
            self._pause()
        self._run_verb(verb, value, keys | {"during": True, "settle": None})
        if pauses and self._live:  # a real daemon usually replies within this instant
            self._pause()
        self._read_events()
        if verb not in ("fault", "kill", "dispatch"):
            self._await_replies(name, known, verb)
        if pauses and not self._live:
            self._pause()

    def _await_replies(self, name: str, known: dict[int, int], verb: str) -> None:
        end_ns = self.now_ns + HOUR_NS
        for nodeid, count in known.items():
            replies = self._client(nodeid, name)._replies
            while self.now_ns < end_ns and not any(reply.call == verb or reply.error != Error.OK for reply in replies.since(count)):
                self._after_step(self._session.advance(end_ns - self.now_ns))
                self._read_events()

    def _result(self, verb: str, client: Client, replies: list[Reply], expect: object) -> Any:
        # A call first connects its client. If that fails, the call itself is not made.
        reply = next((reply for reply in replies if reply.call == verb or reply.call == "initialize" and reply.error != Error.OK), None)
        if not reply:
            return None
        if reply.error != Error.OK and not (isinstance(expect, Mapping) and ("reply" in expect or "result" in expect)):
            self._session.accept_error(reply.step, reply.error)
            raise CallError(reply.call, client.node, reply.error)
        return reply.value if verb in CALLS_WITH_VALUE else reply.error

    def _free_name(self, verb: str, nodeids: list[int], keys: dict[str, Any]) -> str:
        """Each new name costs a replay of the session, so those of finalized clients are used again."""
        options = {key: keys[key] for key in CLIENT_OPTIONS if key in keys}
        # Only initialize opens a finalized client. As an extra step, it would take the timing of the call.
        can_reopen = verb == "initialize" or not any(key in keys for key in ("at", "after", "settle"))

        def is_free(client: Client | None) -> bool:
            if client is None or client._options != options:
                return client is None
            return can_reopen if client._is_finalized else not client._is_claimed and verb != "initialize"

        names = itertools.chain(["client"], (f"client{number}" for number in itertools.count(2)))
        return next(name for name in names if all(is_free(self._clients.get((nodeid, name))) for nodeid in nodeids))

    @_locked
    def _connect(self, verb: str, node: Nodes, client: str | Client | None, on_callback: Handler | None, keys: dict[str, Any], **arguments: Any) -> Any:
        is_one = isinstance(node, (int, str)) and node != "all" and node not in self._groups
        nodeids = self._node_list(node)
        self._read_events()
        if client is None:
            client = self._free_name(verb, nodeids, keys)
            used = [self._clients[nodeid, client] for nodeid in nodeids if (nodeid, client) in self._clients]
            if len(used) == len(nodeids):  # these keys are valid only at the first use of a name
                keys = {key: value for key, value in keys.items() if key not in CLIENT_OPTIONS}
            for old in used:
                self._reuse(old, verb)
        name = client.name if isinstance(client, Client) else str(client)
        before = {nodeid: len(self._clients[nodeid, name]._callbacks) for nodeid in nodeids if (nodeid, name) in self._clients}
        try:
            self._call(verb, nodeids, client, keys, **arguments)
        except CallError:
            for nodeid in set(nodeids) - before.keys():  # the test never gets this client
                self._client(nodeid, name)._is_claimed = False
            raise
        clients = {nodeid: self._client(nodeid, name) for nodeid in nodeids}
        for nodeid, new in clients.items():
            new._is_claimed = True
            if on_callback:
                new.on_callback = on_callback
                self._undelivered.extend((on_callback, callback) for callback in new._callbacks.since(before.get(nodeid, 0)))
        self._call_handlers()
        return clients[nodeids[0]] if is_one else clients

    def _reuse(self, old: Client, verb: str) -> None:
        """Hands the name of `old` to a new client, whose first call will be `verb`."""
        new = self._clients[old.node, old.name] = Client(self, old.node, old.name)
        new._options, new._is_finalized, new._is_claimed = old._options, old._is_finalized, False
        if old._is_finalized and verb != "initialize":
            new.initialize()

    # ---- state: reading it is no step, and takes no virtual time ----

    @_locked
    def _node_id(self, node: Node) -> int:
        if isinstance(node, bool) or not isinstance(node, (int, str)):
            raise InputError(f"expected the id or the name of one node, not {node!r}")
        if node not in self._node_ids:  # a reload may have added it
            names = (self._live or self._open_session()).names()
            for nodeid, name in names.items():
                self._node_ids |= {nodeid: nodeid, str(nodeid): nodeid, name or nodeid: nodeid}
            if node not in self._node_ids:
                raise InputError(f"the cluster has no node {node!r}: its nodes are {', '.join(name or str(nodeid) for nodeid, name in names.items())}")
        return self._node_ids[node]

    def _node_list(self, nodes: Nodes) -> list[int]:
        if nodes == "all":
            return self.nodes
        if isinstance(nodes, str) and nodes in self._groups:
            return self._node_list(self._groups[nodes])
        if isinstance(nodes, (int, str)) or not isinstance(nodes, Iterable):
            return [self._node_id(nodes)]
        return sorted(nodeid for node in nodes for nodeid in self._node_list(node))

    @property
    @_locked
    def nodes(self) -> list[int]:
        """The ids of all nodes, up or down."""
        return sorted(self._open_session().names())

    @_locked
    def is_up(self, node: Node) -> bool:
        return bool(self._open_session().nodes()[self._node_id(node)]["up"])

    @_locked
    def quorate(self, node: Node) -> bool:
        """False also if the node is down."""
        return self._open_session().quorate(self._node_id(node))

    @_locked
    def members(self, node: Node) -> list[int]:
        """The sorted ids of the members that this node sees; empty if it is down."""
        return sorted(self._open_session().nodes()[self._node_id(node)]["members"])

    @_locked
    def info(self, node: Node) -> Info:
        """What getinfo would return on this node. Raises CallError if the node is down."""
        event = self._open_session().info(self._node_id(node))
        if event is None:
            raise CallError("getinfo", self._node_id(node), Error.LIBRARY)
        return Info.from_event(event)

    @property
    @_locked
    def now_ns(self) -> int:
        """Virtual time since the start."""
        return self._open_session().now_ns()

    @property
    def now(self) -> float:
        """Virtual time since the start, in seconds."""
        return self.now_ns / 1e9

    # ---- saving ----

    @_locked
    def _scenario_if_kept(self) -> str:
        if self._final_scenario is not None:
            return self._final_scenario
        return self._session.scenario() if self._session.can_save() else ""

    @property
    def scenario(self) -> str:
        """The steps so far as a scenario file. Available after close(), too. Raises InputError if they are too many for a file."""
        if text := self._scenario_if_kept():
            return text
        raise InputError(TOO_LONG)

    def save(self, path: str | os.PathLike[str]) -> str:
        """Writes the scenario, and returns the command that reproduces the session from it.

        The command has no values of environment variables: programs inherit them from whoever runs it.
        It replaces a saved session, but raises InputError for an input, or for another scenario, corosync.conf, CIB, log or program.
        """
        save(self.scenario, path)
        return program.command_line(["run", *["--programs"] * self._has_programs, *self._options, "-v", os.fspath(path)],
                                    self._live.environment_command() if self._live and self._has_programs else [])

    # ---- the end ----

    def check(self) -> None:
        """Runs the final checks, and issues hazards and warnings as VotesimWarning. Programs keep running, and more steps may follow.

        Each failure is raised once: one that the test has already caught is not raised again.
        """
        for note in self._check():
            _warn(note)

    @_locked
    def _check(self, calls_handlers: bool = True) -> list[str]:
        """Returns the new notes."""
        session = self._open_session()
        if self._is_checked:
            return []
        while not self._is_checked:  # a handler may run further steps
            self._is_checked = True
            self._announce_repetition()
            failures = session.finish()
            self._read_events()
            if calls_handlers and not failures:
                self._call_handlers()
        return self._conclude(failures)

    @_locked
    def _check_after_failure(self) -> None:
        """The final checks let a begun step end. What the programs do meanwhile does not belong into the report of the failure."""
        if self._live and not self._is_checked:
            self._live.keep_description()
        self._check(calls_handlers=False)

    @_locked
    def _check_last(self) -> list[str]:
        """Like _check(), but it also stops the programs, so no step can follow."""
        if not self._live:
            return self._check()
        notes = self._check() if self._has_handlers() else []
        self._is_checked = True
        self._announce_repetition()
        return notes + self._conclude(self._live.stop())

    def _announce_repetition(self) -> None:
        """A later check, such as that of a fixture's teardown, is still about the same run of the test."""
        if self._live and not self._live.test_run:
            will_repeat = defaults.will_repeat and defaults.will_repeat(self)
            self._live.test_run = "outcome" if self._is_in_outcome else "first" if will_repeat else ""

    def _conclude(self, failures: list[str]) -> list[str]:
        session = self._session
        notes = [note for note in session.notes() if not note.startswith(UNWANTED_NOTES)]
        if self.strict and notes and not failures:
            failures = session.strict_failures()
        notes = [note for note in notes if note not in self.notes]
        self.notes += notes
        self._raise_new(failures)
        return notes

    @property
    def closed(self) -> bool:
        return self._final_scenario is not None

    @_locked
    def close(self, check: bool = True) -> None:
        """Stops the programs, runs the final checks, and frees the simulation. The scenario, output and callbacks remain available."""
        if self.closed:
            return
        try:
            for note in self._check_last() if check else []:
                _warn(note)
        finally:
            self._read_events()
            self._final_scenario = self._scenario_if_kept()
            with contextlib.closing(self._session):
                if defaults.on_close:
                    defaults.on_close(self)

    def __enter__(self) -> "Cluster":
        return self

    def __exit__(self, exception_type: type[BaseException] | None, *details: object) -> None:
        """A failure of the final checks must not hide the exception that ended the block. It is kept in `failures`."""
        if exception_type is None:
            self.close()
            return
        try:
            with contextlib.suppress(VotesimError):
                if issubclass(exception_type, Exception):
                    self._check_after_failure()
        finally:
            self.close(check=False)
