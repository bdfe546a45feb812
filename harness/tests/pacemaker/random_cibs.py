"""Random CIBs with much of what affects placement: inherited attributes, rules, roles, resource sets, tags and patterns."""

import itertools
import random
from collections.abc import Callable, Mapping

AGENT = 'class="ocf" provider="pacemaker" type="Stateful"'
META = {"target-role": ["Stopped", "STOPPED", "Started", "Started", "Slave"], "is-managed": ["false", "true", "No"], "maintenance": ["true", "false"]}
ROLES = ["Promoted", "Master", "Master", "Unpromoted", "Started"]


class RandomCib:
    """A CIB whose primitives are p0, p1, ..., each with a promotion score on all nodes."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.numbers = itertools.count()
        self.nodes = ["na", "nb", "nc"][:self.random.choice([2, 2, 3])]
        self.primitives: list[str] = []
        self.members: dict[str, list[str]] = {}  # the primitives of each resource
        self.promotable: set[str] = set()
        self.meta_sets: list[str] = []
        self.has_utilization = self.chance(0.12)
        self.is_opt_in = self.chance(0.12)
        template = f'<template id="template" {AGENT}>{self.meta(0.1)}{self.utilization()}</template>'
        kinds = [self.primitive] * 3 + [self.group, self.clone]
        resources = dict(self.random.choice(kinds)() for _ in range(self.random.randint(2, 4)))
        self.tops = list(resources)
        constraints = self.some(self.location, 1, 3 + 3 * self.is_opt_in) + self.some(self.colocation, 0, 2) + self.some(self.order, 0, 1)
        tagged = "".join(f'<obj_ref id="{name}"/>' for name in self.random.sample(self.tops, 2))
        self.text = ('<cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1"><configuration>\n'
                     f'<crm_config>{self.properties()}</crm_config>\n<nodes>{"".join(map(self.node, self.nodes))}</nodes>\n'
                     f'<resources>{template}{"".join(resources.values())}</resources>\n<constraints>{constraints}</constraints>\n'
                     f'<rsc_defaults>{self.meta(0.1)}</rsc_defaults><tags><tag id="tag">{tagged}</tag></tags></configuration><status/></cib>\n')

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def some(self, make: Callable[[], str], least: int, most: int) -> str:
        return "".join(make() for _ in range(self.random.randint(least, most)))

    def new_id(self) -> str:
        return f"i{next(self.numbers)}"

    def maybe(self, probability: float, name: str, values: list[str]) -> str:
        """An XML attribute, or nothing."""
        return f' {name}="{self.random.choice(values)}"' if self.chance(probability) else ""

    def pairs(self, tag: str, values: Mapping[str, str], contested: bool = False, name: str = "") -> str:
        """A set of nvpairs. A contested one may have a score, or a rule that does not apply."""
        score = self.maybe(0.3 * contested, "score", ["1", "5", "INFINITY", "-1"])
        rule = f'<rule id="{self.new_id()}" score="0"><date_expression id="{self.new_id()}" operation="lt" end="2001-01-01"/></rule>'
        pairs = "".join(f'<nvpair id="{self.new_id()}" name="{key}" value="{value}"/>' for key, value in values.items())
        return f'<{tag} id="{name or self.new_id()}"{score}>{rule * self.chance(0.12 * contested)}{pairs}</{tag}>'

    def meta(self, probability: float) -> str:
        if not self.chance(probability):
            return f'<meta_attributes id-ref="{self.random.choice(self.meta_sets)}"/>' if self.meta_sets and self.chance(0.05) else ""
        name, key = self.new_id(), self.random.choice(list(META))
        text = self.pairs("meta_attributes", {key: self.random.choice(META[key])}, True, name) + self.meta(0.4)
        self.meta_sets.append(name)
        return text

    def utilization(self) -> str:
        return self.pairs("utilization", {"cpu": self.random.choice("01")}) * (self.has_utilization and self.chance(0.4))

    def primitive(self) -> tuple[str, str]:
        name = f"p{len(self.primitives)}"
        agent = 'template="template"' if self.chance(0.15) else AGENT
        self.primitives.append(name)
        self.members[name] = [name]
        return name, f'\n<primitive id="{name}" {agent}>{self.meta(0.07)}{self.utilization()}</primitive>'

    def group(self) -> tuple[str, str]:
        name, members = self.new_id(), dict(self.primitive() for _ in range(self.random.randint(2, 3)))
        loose = self.pairs("meta_attributes", {self.random.choice(["ordered", "collocated"]): "false"}) * self.chance(0.2)
        self.members[name] = list(members)
        return name, f'\n<group id="{name}">{self.meta(0.1)}{loose}{"".join(members.values())}</group>'

    def clone(self) -> tuple[str, str]:
        name, (inner, text) = self.new_id(), self.primitive() if self.chance(0.8) else self.group()
        self.members[name] = self.members[inner]
        if self.chance(0.6):
            self.promotable |= {name, inner, *self.members[name]}
            text = self.pairs("meta_attributes", {"promotable": "true"}) + text
        return name, f'\n<clone id="{name}">{self.meta(0.1)}{text}</clone>'

    def resource(self) -> str:
        return self.random.choice(self.tops if self.chance(0.75) else list(self.members))

    def role(self, attribute: str, resource: str) -> str:
        return self.maybe(0.6 if resource in self.promotable else 0.04, attribute, ROLES)

    def expression(self) -> str:
        name = self.random.choice(["#uname", "#uname", "site", "unset"])
        operation = self.random.choice(["eq", "ne", "eq", "ne", "defined", "not_defined", "lt", "gte"])
        value = self.maybe("defined" not in operation, "value", [*self.nodes, "NA"] if name == "#uname" else ["1", "2", "02", "10"])
        kind = self.maybe(0.2 * (name != "#uname"), "type", ["string", "integer", "number", "version"])
        return f'<expression id="{self.new_id()}" attribute="{name}" operation="{operation}"{value}{kind}/>'

    def sets(self, attributes: Callable[[str], str]) -> str:
        left, text = self.random.sample(self.tops, len(self.tops)), ""
        while left and (not text or self.chance(0.7)):
            size = self.random.randint(1, 3)
            refs = "".join(f'<resource_ref id="{name}"/>' for name in left[:size])
            text += f'<resource_set id="{self.new_id()}"{self.maybe(0.3, "sequential", ["false"])}{attributes(left[0])}>{refs}</resource_set>'
            left = left[size:]
        return text

    def location(self) -> str:
        name = self.resource() if self.chance(0.95) else "tag"
        score = self.random.choice(["-INFINITY"] * 5 + ["-1000000", "-100", "+INFINITY", "50"] + ["0"] * 12 * self.is_opt_in)
        subject = f' rsc="{name}"{self.role("role", name)}' if self.chance(0.8) else self.maybe(0.5, "rsc-pattern", ["^p", "!^p", "p[01]", "p[0-9]{1}"])
        body = "" if subject else self.sets(lambda first: self.role("role", first))
        if self.chance(0.55):
            subject += f' node="{self.random.choice(self.nodes)}" score="{score}"'
        else:
            body += (f'<rule id="{self.new_id()}" score="{score}"{self.role("role", name)}{self.maybe(0.5, "boolean-op", ["or"])}>'
                     f'{self.some(self.expression, 1, 2)}</rule>')
        return f'\n<rsc_location id="{self.new_id()}"{subject}>{body}</rsc_location>'

    def colocation(self) -> str:
        scores = ["INFINITY"] * 3 + ["+INFINITY", "-INFINITY", "-INFINITY", "100"]
        one, other = self.resource(), self.resource()
        start = f'\n<rsc_colocation id="{self.new_id()}"{self.maybe(1, "score", scores)}'
        if set(self.members[one]) & set(self.members[other]):
            return f'{start}>{self.sets(lambda first: self.role("role", first) + self.maybe(0.2, "score", [*scores, "0"]))}</rsc_colocation>'
        return (f'{start} rsc="{one}" with-rsc="{other}"{self.role("rsc-role", one)}{self.role("with-rsc-role", other)}'
                f'{self.maybe(0.08, "node-attribute", ["site"])}/>')

    def order(self) -> str:
        first, then = self.random.sample(self.tops, 2)
        start = f'\n<rsc_order id="{self.new_id()}"{self.maybe(0.3, "kind", ["Optional", "Mandatory", "Serialize"]) or self.maybe(0.1, "score", ["0"])}'
        if self.chance(0.6):
            action = self.maybe(0.6 * (first in self.promotable), "first-action", ["promote", "promote", "demote"])
            return f'{start} first="{first}" then="{then}"{action} then-action="start"/>'
        return f'{start}>{self.sets(lambda _: self.maybe(0.2, "action", ["start", "stop"]) + self.maybe(0.15, "require-all", ["false"]))}</rsc_order>'

    def node(self, name: str) -> str:
        text = self.pairs("instance_attributes", {f"master-{primitive}": "10" for primitive in self.primitives})
        text += self.some(lambda: self.pairs("instance_attributes", {"site": self.random.choice(["1", "2", "10"])}, True), 0, 2)
        text += self.some(lambda: self.pairs("instance_attributes", {"standby": self.random.choice(["on", "off"])}, True), 0, 2 * self.chance(0.12))
        return f'\n<node id="{self.nodes.index(name) + 1}" uname="{name}">{text}{self.pairs("utilization", {"cpu": "50"}) * self.chance(0.5)}</node>'

    def properties(self) -> str:
        strategy = self.random.choice(["balanced", "balanced", "Default"])
        text = self.pairs("cluster_property_set", {"stonith-enabled": "false", "no-quorum-policy": "ignore", "placement-strategy": strategy})
        text += self.pairs("cluster_property_set", {"symmetric-cluster": "false"}, True) * self.is_opt_in
        name = self.random.choice(["cib-bootstrap-options", ""])
        return text + self.pairs("cluster_property_set", {"symmetric-cluster": "true"}, True, name) * self.chance(0.1)
