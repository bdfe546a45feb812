"""What became of services, in votesim and on real daemons: row by row, and as a page."""

import re
import time
from typing import Any, NamedTuple

from harness.conform import cibs
from .services_read import Story

OR = "<br>*or*<br>"
Step = dict[str, Any]
ORDINALS = ("first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth", "eleventh", "twelfth")


class Row(NamedTuple):
    """What was so when the cluster had had time after a step, and since the row before."""

    places: cibs.Where
    twice: frozenset[str]     # resources that ran, or were promoted, on more nodes than they may, at any moment
    fenced: tuple[str, ...]


class Play(NamedTuple):
    """What came of a story."""

    rows: list[Row]
    away_s: list[float]  # by row: the longest time for which a service was away that is back at its end


class Result(NamedTuple):
    """A story as both have played it."""

    story: Story
    daemons: list[Play]
    votesim: list[Play]  # by seed
    complaints: list[str]

    def differ(self) -> list[int]:
        """Rows in which no play of the daemons is as any of votesim."""
        return [number for number in range(len(self.daemons[0].rows))
                if not any(self._is_known(real, number) for real in self.daemons)]

    def differ_at_times(self) -> list[int]:
        """Other rows in which one play of the daemons is as none of votesim."""
        return [number for number in range(len(self.daemons[0].rows))
                if not all(self._is_known(real, number) for real in self.daemons) and number not in self.differ()]

    def _is_known(self, real: Play, number: int) -> bool:
        return any(real.rows[number] == play.rows[number] for play in self.votesim)


class Absences:
    """For how long services were away: a promotable resource is there while it is promoted."""

    def __init__(self) -> None:
        """None was there yet."""
        self.there: dict[str, set[int]] = {}
        self.promotable: set[str] = set()
        self.since_ns: dict[str, int] = {}
        self.longest_ns: dict[str, int] = {}

    def see(self, event: dict[str, Any]) -> None:
        """One line of the trace."""
        state, resource = event.get("state"), event.get("resource", "")
        if state == "promoted" and resource not in self.promotable:
            self.promotable.add(resource)
            self.there[resource] = set()
            self.since_ns.pop(resource, None)
        if state == "promoted" or (state == "runs" and resource not in self.promotable):
            self.there.setdefault(resource, set()).add(event["node"])
            away_ns = event["t"] - self.since_ns.pop(resource, event["t"])
            self.longest_ns[resource] = max(away_ns, self.longest_ns.get(resource, 0))
        lost = [resource] if state in ("stopped", "demoted") else list(self.there) if event.get("event") == "power_lost" else []
        for name in lost:
            if event["node"] in self.there.get(name, ()):
                self.there[name].remove(event["node"])
                if not self.there[name]:
                    self.since_ns[name] = event["t"]

    def take_s(self) -> float:
        """The longest since the last call."""
        longest_ns = max(self.longest_ns.values(), default=0)
        self.longest_ns = {}
        return longest_ns / 1e9


# ---- rows ----


def gives_time(steps: list[Step], number: int) -> bool:
    """Is what comes of this step seen at its end? Waiting after it belongs to it."""
    if number + 1 == len(steps):
        return True
    return steps[number + 1]["verb"] != "wait" and (steps[number]["verb"] == "wait" or steps[number + 1]["settle"])


def play_of(steps: list[Step], names: dict[int, str], trace: list[dict[str, Any]]) -> Play:
    """With a row for each step that gives time; `names`: of nodes, by id."""
    found, absences = Play([], []), Absences()
    resources = sorted({event["resource"] for event in trace if event.get("state", "fails") != "fails"})
    watch = cibs.Watch(names, resources)
    fenced: list[str] = []
    for event in trace:
        watch.see(event)
        absences.see(event)
        if "fenced" in event:
            fenced.append(names[event["node"]])
        if event.get("event") == "step_end" and gives_time(steps, event["step"]):
            found.away_s.append(absences.take_s())
            found.rows.append(Row({resource: where for resource, where in watch.where().items() if where[0]},
                                  frozenset(resource for resource, _ in watch.twice), tuple(sorted(fenced))))
            watch.twice = watch.crowded()
            fenced = []
    return found


# ---- steps in words ----


def _of_command(command: list[str]) -> str:
    """What a step runs on a node; orders for stand-ins say what they bring about."""
    if command[:2] == ["votesim-agent", "fail"]:
        return f"{command[2]} {'cannot be stopped' if command[3] == 'stop' else 'fails'}" + (f" {command[4]} times" if command[4] != "1" else "")
    if command[:3] == ["votesim-agent", "order", "fencing"]:
        return "fencing devices do not respond" + (f" {command[4]}" if command[4] != "*" else "")
    if command[:2] == ["votesim-agent", "forget"]:
        return "fencing devices respond again"
    words = command[2] if command[:2] == ["/bin/sh", "-c"] else " ".join(command)
    return f"`{words}`".replace("|", "\\|")  # a bar would end the cell


def _of_nodes(step: Step, names: dict[int, str]) -> str:
    located = step.get("located", {})
    if located:
        return f"the node with {located['has']}" if "has" in located else f"the primary of {located['primary']}"
    nodes = step.get("nodes", [])
    return "all nodes" if len(nodes) == len(names) else ", ".join(names[nodeid] for nodeid in nodes)


def _of_step(step: Step, story: Story) -> str:
    """Empty: only readers of the scenario want to know, or _together says so."""
    verb, names = step["verb"], story.furniture.names
    nodes = _of_nodes(step, names)
    if verb == "stop":
        return f"stop {nodes}"
    if verb == "crash":
        return "all nodes lose power" if nodes == "all nodes" else f"{nodes} crashes"
    if verb == "partition" and "located" in step:
        return f"{nodes} is cut off"
    if verb == "partition":
        return "the network splits: " + " / ".join(", ".join(names[nodeid] for nodeid in group) for group in step["groups"])
    if verb == "run":
        return _of_command(story.scenario["programs"][step["program"]]["run"])
    return "the network heals" if verb == "heal" else ""


def _together(steps: list[Step], names: dict[int, str]) -> list[str]:
    """Steps of a row that do the same to several nodes, in one part each."""
    starts = {nodeid for step in steps if step["verb"] == "start" for nodeid in step["nodes"]}
    votes = {step["node"] for step in steps if step["verb"] == "qdevice_poll" and step["cast_vote"]}
    return [f"{what} {_of_nodes({'nodes': sorted(nodes)}, names)}" for what, nodes in (("start", starts), ("the quorum device votes for", votes)) if nodes]


def titles(story: Story) -> list[str]:
    """For each row: what its steps do, and how much time they have."""
    found: list[str] = []
    row: list[Step] = []
    for number, step in enumerate(story.scenario["steps"]):
        row.append(step)
        if gives_time(story.scenario["steps"], number):
            parts = dict.fromkeys([words for step in row if (words := _of_step(step, story))] + _together(row, story.furniture.names))
            seconds = sum(step.get("duration_ns", 0) for step in row) / 1e9
            found.append("; ".join(parts) + (f" ({seconds:.0f} s)" if seconds else ""))
            row = []
    return found


# ---- the page ----


def _of_row(row: Row) -> str:
    """db on alfa*, bravo; ip on alfa; ..."""
    together: dict[str, list[str]] = {}
    for resource, (nodes, promoted) in sorted(row.places.items()):
        together.setdefault(", ".join(node + "\\*" * (node in promoted) for node in sorted(nodes)), []).append(resource)
    lines = [f"{', '.join(resources)} on {nodes}" for nodes, resources in together.items()] or ["nothing runs"]
    lines += [f"**multiple-active**: {', '.join(sorted(row.twice))}"] if row.twice else []
    lines += [f"**fenced**: {', '.join(row.fenced)}"] if row.fenced else []
    return "<br>".join(lines)


def _outcomes(plays: list[Play], number: int) -> list[str]:
    return list(dict.fromkeys(_of_row(play.rows[number]) for play in plays))


def _away(plays: list[Play], number: int) -> str:
    seconds = _range([round(play.away_s[number]) for play in plays])
    return "" if seconds == "0" else f"{seconds} s"


def _cells(result: Result, number: int) -> str:
    """votesim's, and the daemons'; then for how long services were away."""
    simulated, cells = _outcomes(result.votesim, number), []
    for real in _outcomes(result.daemons, number):
        same = "the same" + (f" as the {ORDINALS[simulated.index(real)]}" if real in simulated and len(simulated) > 1 else "")
        cells.append(same if real in simulated else f"*different*:<br>{real}")
    return " | ".join([OR.join(simulated), OR.join(cells), _away(result.votesim, number), _away(result.daemons, number)])


def _block(result: Result) -> list[str]:
    lines = ["", f"## {result.story.name}", "", *([result.story.credit, ""] if result.story.credit else []),
             "| step | votesim | real daemons | downtime: votesim | real |", "|---|---|---|---|---|"]
    lines += [f"| {title} | {_cells(result, number)} |" for number, title in enumerate(titles(result.story))]
    return lines + [f"\nProblem in the real run: {complaint}" for complaint in result.complaints]


def page(results: list[Result], versions: str) -> str:
    """Markdown; `versions`: of the daemons."""
    steps, differ = sum(len(titles(result.story)) for result in results), sum(len(result.differ()) for result in results)
    at_times = sum(len(result.differ_at_times()) for result in results)
    partly = f" ({at_times} of them in only one of two real runs)" if at_times else ""
    public = ["Public configurations were retyped with neutral names; each section names its source.", ""]
    lines = ["# Resources and fencing on real Pacemaker clusters", "",
             f"Measured results of {time.strftime('%Y-%m-%d')}. To reproduce them: `python3 -m harness.live.services SCENARIO... -o PAGE` (needs root).", "",
             f"Each scenario ran in votesim and on real daemons ({versions}), with the same CIB. "
             "Both used the same stub agents for anything that the scenario does not really start, such as fencing devices.", "",
             f"**{steps - differ} of {steps} steps had the same outcome**{partly}.", "",
             "- The outcome of a step is where each resource runs (\\* marks a promoted instance), which nodes were *fenced*, and which resources were "
             "*multiple-active*: active or promoted on more nodes than allowed, at any time since the previous step.",
             "- Races make outcomes vary, on real clusters and in votesim. votesim therefore runs a scenario with several seeds, at most twelve, until it "
             "matches the real run. If no seed matches, the real run is repeated once. All outcomes are listed, and a match with any of them counts.",
             "- *Downtime* is the longest time for which a resource was not running, or not promoted, on any node before it recovered. It is not compared.", "",
             *(public if any(result.story.credit for result in results) else []),
             "| scenario | steps | same outcome | runs: votesim | real | multiple-active: votesim | real | nodes fenced: votesim | real |",
             "|---|---|---|---|---|---|---|---|---|"]
    for result in results:
        steps, name = len(titles(result.story)), result.story.name
        told = [words(plays) for words in (_runs, _twice, _fenced) for plays in (result.votesim, result.daemons)]
        anchor = re.sub(r"[^a-z0-9 -]", "", name.lower()).replace(" ", "-")
        lines.append(f"| [{name}](#{anchor}) | {steps} | {steps - len(result.differ())} | {' | '.join(told)} |")
    for result in results:
        lines += _block(result)
    return "\n".join(lines) + "\n"


def _runs(plays: list[Play]) -> str:
    return str(len(plays))


def _twice(plays: list[Play]) -> str:
    count = sum(any(row.twice for row in play.rows) for play in plays)
    return "yes" if count == len(plays) else f"in {count} of {len(plays)} runs" if count else "no"


def _fenced(plays: list[Play]) -> str:
    return _range([sum(len(row.fenced) for row in play.rows) for play in plays])


def _range(counts: list[int]) -> str:
    return f"{min(counts)}" if min(counts) == max(counts) else f"{min(counts)} to {max(counts)}"
