"""Evaluates resource traces of votesim and of real daemons, and renders their comparison:
a summary in Markdown, and the steps as tab-separated values.
"""

from typing import Any, NamedTuple

from harness.conform import cibs
from harness.conform.results import first_line, plain_version
from harness.support import ROOT
from .services_read import Case

OR = " OR "
Step = dict[str, Any]
ORDINALS = ("first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth", "eleventh", "twelfth")


class Row(NamedTuple):
    """The state after the cluster has reacted to a step, and what happened since the previous row."""

    places: cibs.Placement
    twice: frozenset[str]     # resources that at any time ran, or were promoted, on more nodes than allowed
    fenced: tuple[str, ...]


class Run(NamedTuple):
    """The outcome of one run of a scenario."""

    rows: list[Row]
    downtime_s: list[float]  # by row: the longest downtime of a resource that recovered in it


class Result(NamedTuple):
    """All runs of a case, on real daemons and in votesim."""

    case: Case
    daemons: list[Run]
    votesim: list[Run]  # by seed
    complaints: list[str]

    def differing_rows(self) -> list[int]:
        """The rows in which no real run matches any votesim run."""
        return [number for number in range(len(self.daemons[0].rows))
                if not any(self._is_matched(real, number) for real in self.daemons)]

    def sometimes_differing_rows(self) -> list[int]:
        """The rows in which some real runs match a votesim run, but not all."""
        return [number for number in range(len(self.daemons[0].rows))
                if not all(self._is_matched(real, number) for real in self.daemons) and number not in self.differing_rows()]

    def _is_matched(self, real: Run, number: int) -> bool:
        return any(real.rows[number] == run.rows[number] for run in self.votesim)


class Downtime:
    """Measures the downtime of resources. A promotable resource is up only while it is promoted."""

    def __init__(self) -> None:
        """No resource has started yet."""
        self.active: dict[str, set[int]] = {}
        self.promotable: set[str] = set()
        self.since_ns: dict[str, int] = {}
        self.longest_ns: dict[str, int] = {}

    def update(self, event: dict[str, Any]) -> None:
        """Processes one line of the trace."""
        state, resource = event.get("state"), event.get("resource", "")
        if state == "promoted" and resource not in self.promotable:
            self.promotable.add(resource)
            self.active[resource] = set()
            self.since_ns.pop(resource, None)
        if state == "promoted" or (state == "runs" and resource not in self.promotable):
            self.active.setdefault(resource, set()).add(event["node"])
            downtime_ns = event["t"] - self.since_ns.pop(resource, event["t"])
            self.longest_ns[resource] = max(downtime_ns, self.longest_ns.get(resource, 0))
        lost = [resource] if state in ("stopped", "demoted") else list(self.active) if event.get("event") == "power_lost" else []
        for name in lost:
            if event["node"] in self.active.get(name, ()):
                self.active[name].remove(event["node"])
                if not self.active[name]:
                    self.since_ns[name] = event["t"]

    def pop_longest_s(self) -> float:
        """The longest downtime that has ended since the last call."""
        longest_ns = max(self.longest_ns.values(), default=0)
        self.longest_ns = {}
        return longest_ns / 1e9


# ---- rows ----


def ends_row(steps: list[Step], number: int) -> bool:
    """Whether the cluster has had time to react at the end of this step. Wait steps belong to the step before them."""
    if number + 1 == len(steps):
        return True
    return steps[number + 1]["verb"] != "wait" and (steps[number]["verb"] == "wait" or steps[number + 1]["settle"])


def evaluate(steps: list[Step], names: dict[int, str], trace: list[dict[str, Any]]) -> Run:
    """Turns a trace into rows. `names` maps node ids to names."""
    found, downtime = Run([], []), Downtime()
    resources = sorted({event["resource"] for event in trace if event.get("state", "fails") != "fails"})
    tracker = cibs.ResourceTracker(names, resources)
    fenced: list[str] = []
    for event in trace:
        tracker.update(event)
        downtime.update(event)
        if "fenced" in event:
            fenced.append(names[event["node"]])
        if event.get("event") == "step_end" and ends_row(steps, event["step"]):
            found.downtime_s.append(downtime.pop_longest_s())
            found.rows.append(Row({resource: where for resource, where in tracker.placement().items() if where[0]},
                                  frozenset(resource for resource, _ in tracker.twice), tuple(sorted(fenced))))
            tracker.twice = tracker.over_limit()
            fenced = []
    return found


# ---- step descriptions ----


def _describe_command(command: list[str]) -> str:
    """Describes a `run` step. A command for the stub agents is described by its effect."""
    if command[:2] == ["votesim-agent", "fail"]:
        return f"{command[2]} {'cannot be stopped' if command[3] == 'stop' else 'fails'}" + (f" {command[4]} times" if command[4] != "1" else "")
    if command[:3] == ["votesim-agent", "order", "fencing"]:
        return "fencing devices do not respond" + (f" {command[4]}" if command[4] != "*" else "")
    if command[:2] == ["votesim-agent", "forget"]:
        return "fencing devices respond again"
    words = command[2] if command[:2] == ["/bin/sh", "-c"] else " ".join(command)
    return f"`{' '.join(words.split())}`"  # a tab or a newline would end the cell


def _describe_nodes(step: Step, names: dict[int, str]) -> str:
    located = step.get("located", {})
    if located:
        return f"the node with {located['has']}" if "has" in located else f"the primary of {located['primary']}"
    nodes = step.get("nodes", [])
    return "all nodes" if len(nodes) == len(names) else ", ".join(names[nodeid] for nodeid in nodes)


def _describe_step(step: Step, case: Case) -> str:
    """Empty if the step is unimportant, or if _describe_grouped() covers it."""
    verb, names = step["verb"], case.setup.names
    nodes = _describe_nodes(step, names)
    if verb == "stop":
        return f"stop {nodes}"
    if verb == "crash":
        return "all nodes lose power" if nodes == "all nodes" else f"{nodes} crashes"
    if verb == "partition" and "located" in step:
        return f"{nodes} is cut off"
    if verb == "partition":
        return "the network splits: " + " / ".join(", ".join(names[nodeid] for nodeid in group) for group in step["groups"])
    if verb == "run":
        return _describe_command(case.scenario["programs"][step["program"]]["run"])
    return "the network heals" if verb == "heal" else ""


def _describe_grouped(steps: list[Step], names: dict[int, str]) -> list[str]:
    """One phrase for each kind of step that a row applies to several nodes."""
    starts = {nodeid for step in steps if step["verb"] == "start" for nodeid in step["nodes"]}
    votes = {step["node"] for step in steps if step["verb"] == "qdevice_poll" and step["cast_vote"]}
    return [f"{what} {_describe_nodes({'nodes': sorted(nodes)}, names)}"
            for what, nodes in (("start", starts), ("the quorum device votes for", votes)) if nodes]


def titles(case: Case) -> list[str]:
    """For each row: a description of its steps, and their duration."""
    found: list[str] = []
    row: list[Step] = []
    for number, step in enumerate(case.scenario["steps"]):
        row.append(step)
        if ends_row(case.scenario["steps"], number):
            parts = dict.fromkeys([words for step in row if (words := _describe_step(step, case))] + _describe_grouped(row, case.setup.names))
            seconds = sum(step.get("duration_ns", 0) for step in row) / 1e9
            found.append("; ".join(parts) + (f" ({seconds:.0f} s)" if seconds else ""))
            row = []
    return found


# ---- the report ----


def _describe_row(row: Row) -> str:
    """For example: db on alfa*, bravo; ip on alfa"""
    together: dict[str, list[str]] = {}
    for resource, (nodes, promoted) in sorted(row.places.items()):
        together.setdefault(", ".join(node + "*" * (node in promoted) for node in sorted(nodes)), []).append(resource)
    lines = [f"{', '.join(resources)} on {nodes}" for nodes, resources in together.items()] or ["nothing runs"]
    lines += [f"multiple-active: {', '.join(sorted(row.twice))}"] if row.twice else []
    lines += [f"fenced: {', '.join(row.fenced)}"] if row.fenced else []
    return "; ".join(lines)


def _outcomes(runs: list[Run], number: int) -> list[str]:
    return list(dict.fromkeys(_describe_row(run.rows[number]) for run in runs))


def _downtime(runs: list[Run], number: int) -> str:
    seconds = _range([round(run.downtime_s[number]) for run in runs])
    return "" if seconds == "0" else f"{seconds} s"


def _cells(result: Result, number: int) -> str:
    """The outcomes in votesim and on real daemons, then the downtime of each."""
    simulated, cells = _outcomes(result.votesim, number), []
    for real in _outcomes(result.daemons, number):
        same = "the same" + (f" as the {ORDINALS[simulated.index(real)]}" if real in simulated and len(simulated) > 1 else "")
        cells.append(same if real in simulated else f"different: {real}")
    return "\t".join([OR.join(simulated), OR.join(cells), _downtime(result.votesim, number), _downtime(result.daemons, number)])


def render_steps(results: list[Result]) -> str:
    """The outcomes of each step, as tab-separated values."""
    lines = ["scenario\tstep\tvotesim\treal daemons\tdowntime: votesim\tdowntime: real"]
    lines += [f"{result.case.name}\t{title}\t{_cells(result, number)}" for result in results for number, title in enumerate(titles(result.case))]
    return "\n".join(lines) + "\n"


def render_report(results: list[Result], versions: str, steps_file: str = "") -> str:
    """The summary in Markdown. `versions` names the daemons' versions, and `steps_file` the file with render_steps()."""
    steps, differing = sum(len(titles(result.case)) for result in results), sum(len(result.differing_rows()) for result in results)
    sometimes = sum(len(result.sometimes_differing_rows()) for result in results)
    partly = f" ({sometimes} of them in only one of two real runs)" if sometimes else ""
    lines = ["# Resources and fencing on real Pacemaker clusters", "",
             f"Measured with votesim {plain_version(first_line(f'{ROOT}/votesim', '--version'))}. "
             "To reproduce the results: `python3 -m harness.conform.live.services SCENARIO... -o PAGE` (needs root).", "",
             f"Each of {len(results)} scenarios ran in votesim and on real daemons ({versions}), with the same CIB. "
             "Both used the same stub agents for anything that the scenario does not really start, such as fencing devices.", "",
             f"**{steps - differing} of {steps} steps had the same outcome**{partly}.", "",
             "- The outcome of a step is where each resource runs (\\* marks a promoted instance), which nodes were *fenced*, and which resources were "
             "*multiple-active*: active or promoted on more nodes than allowed, at any time since the previous step.",
             "- Races make outcomes vary, on real clusters and in votesim. votesim therefore runs a scenario with several seeds, at most twelve, until it "
             "matches the real run. If no seed matches, the real run is repeated once. All outcomes are listed, and a match with any of them counts.",
             "- *Downtime* is the longest time for which a resource was not running, or not promoted, on any node before it recovered. It is not compared."]
    if steps_file:
        lines += ["", f"[{steps_file}]({steps_file}) has the outcomes and the downtime of each step."]
    for result in results:
        lines += [f"\nProblem in the real run of {result.case.name}: {complaint}" for complaint in result.complaints]
    names_by_credit: dict[str, list[str]] = {}
    for result in results:
        names_by_credit.setdefault(result.case.credit, []).append(result.case.name)
    if sources := [f"- {', '.join(names)}: {credit}" for credit, names in names_by_credit.items() if credit]:
        lines += ["", "## Sources", "", "Public configurations were retyped with neutral names.", "", *sources]
    return "\n".join(lines) + "\n"


def _range(counts: list[int]) -> str:
    return f"{min(counts)}" if min(counts) == max(counts) else f"{min(counts)} to {max(counts)}"
