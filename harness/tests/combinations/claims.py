"""A failing scenario for each key of the language that can fail, and for each warning, built from claims.yaml."""

import copy
import functools
import pathlib
import re
from collections.abc import Iterator
from dataclasses import dataclass, field, replace

import yaml

from harness.support import ROOT

BASE = {"scenario": "claim", "cluster": {"nodes": 3}, "steps": [{"start": "all"}, {"trackstart": {"node": 1, "client": "app"}}]}
STEP = ("steps", -1)
EXPECT = (*STEP, "expect")
# By mapping of language.yaml: the paths in a scenario at which it can stand.
PLACES: dict[str, dict[str, tuple]] = {
    "scenario": {"": ()},
    "program": {"programs": ("programs", "p")},
    "never": {"never": ("never",)},
    "sometimes": {"sometimes": ("sometimes",)},
    "expect": {"expect": EXPECT},
    "always": {"always": ("always",), "expect.always": (*EXPECT, "always")},
    "info_keys": {"expect.info": (*EXPECT, "info", 1)},
    "reply": {"expect.reply": (*EXPECT, "reply")},
    **{f"{kind}_callback": {f"expect.callback.{kind}": (*EXPECT, "callbacks_include", "app", 0, kind)}
       for kind in ("nodelist", "quorum", "expected_votes", "extra_info")},
}
# Real daemons race from here to the end, and votesim simulates only one outcome.
RACE_KEYS = {"network": {"loss": "1%"}}
RACE_STEP = {"link": {"between": [1, 2], "up": False}}
CIB = """\
<cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="c"><nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config><nodes/>
<resources><primitive id="r" class="ocf" provider="pacemaker" type="Dummy"/>
<clone id="clone"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
<primitive id="data" class="ocf" provider="pacemaker" type="Stateful"/></clone></resources>
<constraints><rsc_location id="l" rsc="r" node="n1" score="100"/>
<rsc_location id="k" rsc="clone" role="Promoted" node="n1" score="100"/></constraints></configuration><status/></cib>
"""


@dataclass(frozen=True)
class Claim:
    name: str
    needs: str  # as in claims.yaml; "": nothing
    failing: dict = field(compare=False)
    passing: dict = field(compare=False)  # the same without the claim

    @property
    def is_of_step(self) -> bool:
        return self.name.startswith("expect.")

    def within(self) -> "Claim":
        return replace(self, name=f"{self.name}+within", failing=with_value(self.failing, (*EXPECT, "within"), "20s"))

    def in_race(self) -> "Claim":
        *earlier, last = self.failing["steps"]
        changed = RACE_KEYS | {"cluster": self.failing["cluster"] | {"nodes": 4}, "steps": [*earlier, RACE_STEP, last]}
        return replace(self, name=f"{self.name}+race", failing=self.failing | changed)


def text_of(scenario: dict) -> str:
    """The steps come last, each on one line."""
    def line(value: object) -> str:
        return yaml.safe_dump(value, default_flow_style=True, width=1 << 20, sort_keys=False)

    head = "".join(line({key: value}).strip()[1:-1] + "\n" for key, value in scenario.items() if key != "steps")
    return head + "steps:\n" + "".join(f"  - {line(step)}" for step in scenario["steps"])


def with_value(scenario: dict, path: tuple, value: object) -> dict:
    result = node = copy.deepcopy(scenario)
    for key, following in zip(path, path[1:]):
        if isinstance(node, dict):
            node.setdefault(key, [{}] if following == 0 else {})
        node = node[key]
    node[path[-1]] = value
    return result


@functools.cache
def table() -> dict:
    return yaml.safe_load(pathlib.Path(__file__).with_suffix(".yaml").read_text())


@functools.cache
def _mappings() -> dict:
    return yaml.load(pathlib.Path(ROOT, "sim/scenario/language.yaml").read_text(), getattr(yaml, "CSafeLoader", yaml.SafeLoader))["mappings"]


def keys_of(mapping: str) -> dict[str, dict]:
    """With those that it extends. A reply's fields of getinfo are compared as those of `info` are."""
    inherited = _mappings()[mapping].get("extends")
    return (keys_of(inherited) if inherited and inherited != "info_keys" else {}) | _mappings()[mapping]["keys"]


def _scenario_of(entry: dict) -> dict:
    scenario = BASE | entry.get("with", {})
    return scenario | {"steps": scenario["steps"] + entry.get("steps", [{"crash": 3}])}


def _claims() -> Iterator[Claim]:
    for mapping in PLACES:
        for key, description in keys_of(mapping).items():
            if key in table()["not_claims"].get(mapping, []):
                continue
            entry = table()["keys"].get(mapping, {}).get(key) or {"value": description["examples"][-1]}
            passing = _scenario_of(entry)
            for place, path in PLACES[mapping].items():
                yield Claim(f"{place}.{key}".lstrip("."), entry.get("needs", ""), with_value(passing, (*path, key), entry["value"]), passing)
    varied = _scenario_of({"steps": [{"crash": 3, "expect": {"quorate": {1: "${quorate}"}}}]})
    yield Claim("matrix", "", {"matrix": {"quorate": [True, False]}} | varied, {"matrix": {"quorate": [True]}} | varied)
    for warning, entry in table()["warnings"].items():
        failing = _scenario_of(entry) | ({"strict": True} if warning in ("preempted", "misaligned", "client-rule") else {})
        tags = [*entry.get("with", {}).get("tags", []), warning]
        yield Claim(f"warning.{warning}", entry.get("needs", ""), failing, failing | {"tags": tags})


def top_level_claims() -> list[str]:
    return [key for key in keys_of("scenario") if PLACES.get(key, {}).get(key) == (key,) or key not in table()["not_claims"]["scenario"]]


def _under_faults() -> Iterator[Claim]:
    for name, entry in table()["under_faults"].items():
        passing = _scenario_of(entry | {"steps": [{"wait": "20s"}]})
        yield Claim(name, entry.get("needs", ""), passing | {name.split(".")[0]: entry["value"]}, passing)


def claims_that_wait() -> set[str]:
    """The properties of a run, and the expectations that forbid something, by their rows in scenario.h."""
    rows = pathlib.Path(ROOT, "sim/scenario/scenario.h").read_text()
    return {*re.findall(r"\tPROPERTY\((\w+),.*EACH_RUN", rows), *re.findall(r"\tKEY\(\w+, (\w+),.*IGNORES", rows)}


def _never_due() -> Iterator[tuple[Claim, str]]:
    for name, entry in yaml.safe_load(pathlib.Path(__file__).with_name("never_due.yaml").read_text()).items():
        due = _scenario_of(entry | {"steps": entry["due"]})
        yield Claim(name, entry.get("needs", ""), _scenario_of(entry), due), entry.get("warning", "cannot-fail")


CLAIMS = list(_claims())
UNDER_FAULTS = list(_under_faults())
NEVER_DUE = list(_never_due())
