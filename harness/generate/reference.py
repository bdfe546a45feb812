"""reports/manual/reference.md, every key of the scenario language, made of the schema. `python3 -m harness.generate.language` writes both."""

import json
import re

HEAD = """\
# Scenario reference

Every key of a scenario, with its values and examples. [guide.md](guide.md) shows how to use them. `python3 -m harness.generate.language` generates this page from `sim/scenario/language.yaml`.

- **Bold** keys are required. An omitted key without a default has no effect.
- A `${name}` from the `matrix` can replace any value. Inside braces or brackets, quote it: `"${name}"`.
"""

# Heading, definition ("": the top), what to say before its keys.
SECTIONS = [
    ("Top level", "", ""),
    ("cluster", "cluster", ""),
    ("Node entry", "node", "In `cluster.nodes` and `reload.nodes`. A bare id is short for `{nodeid: ID}`, and a bare name for `{name: NAME}`."),
    ("quorum", "quorum", "The corosync.conf section, with the keys and defaults of votequorum(5)."),
    ("device", "device", "`quorum.device` of corosync.conf."),
    ("net", "net", "`quorum.device.net` of corosync.conf."),
    ("heuristics", "heuristics", "`quorum.device.heuristics` of corosync.conf, with any number of `exec_NAME` commands."),
    ("Heuristics result", "outcome", "For the `heuristics` step."),
    ("totem", "totem", "The corosync.conf section."),
    ("Real program", "program", "Under `programs`, by name. votesim starts programs only with `--programs`."),
    ("pacemaker", "pacemaker", ""),
    ("network", "network", ""),
    ("workload", "workload", "The [built-in workload](workload.md) of real daemons. `workload: true` is short for `workload: {}`."),
    ("choices", "choices", "Written by `votesim swarm` and `votesim explore` to reproduce one order of events. The choices of each kind are numbered from 0 in the order in which they occur."),
]

COMMON = ("node", "client", "dispatch", "callbacks", "slow", "in_callback", "library", "model")

EXPECTATIONS = [
    ("expect", "expect", "What must be true when the step ends. Omitted keys are not compared."),
    ("always", "always", "At the top level of a scenario, or in `expect`."),
    ("away", "away", ""),
    ("info", "info", "The fields of `struct votequorum_info` that getinfo returns on a node. Only the given fields are compared."),
    ("reply", "reply", "What the step's library call returns: an error, or an error and fields."),
    ("nodelist", "nodelistCallback", "A nodelist callback. A bare `nodelist` matches any."),
    ("quorum callback", "quorumCallback", "A quorum callback."),
    ("expected_votes callback", "expectedVotesCallback", "An expected_votes callback."),
]

TYPES = ("text", "boolean", "switch", "number", "number64", "duration", "millis", "ratio", "id", "nodeid", "idList", "nodes", "machine", "machines", "machineList", "error", "trackFlags",
         "infoFlags", "nodeState", "dispatchType", "clientName", "deviceName", "nodeName", "userName", "ring")
TYPE_NAMES = {"number64": "64-bit number", "id": "node", "nodeid": "node or id", "idList": "list of nodes", "nodeName": "node name", "userName": "user name", "trackFlags": "track flags", "infoFlags": "info flags",
              "nodeState": "node state", "dispatchType": "dispatch type", "clientName": "client", "deviceName": "device name",
              "millis": "milliseconds", "nodes": "node selection", "machine": "node or qnetd", "machines": "machine selection",
              "machineList": "list of machines", "trackFlag": "track flag", "infoFlag": "info flag"}
# Where definitions without a section of their own are told, or what they are in words.
TOLD = {"nodelist": "a number, or a list of [nodes](#node-entry)", "start": "[machine selection](#machine-selection), or the mapping below",
        "stop": "[machine selection](#machine-selection), or the mapping below", "crash": "[machine selection](#machine-selection), or the mapping below",
        "groups": "list of lists of nodes and `qnetd`",
        "kill": "[machine selection](#machine-selection), or the mapping below", "restart": "[machine selection](#machine-selection), or the mapping below", "callback": "callback",
        "step": "[step](#steps)", "title": "text", "seed": "number, or text", "repeat": "the mapping below", "run": "the name of a program, or the mapping below", "command": "text, or a list of texts", "faultError": "[error](#error)", "trackFlag": "[track flag](#track-flags)", "infoFlag": "[info flag](#info-flags)", "picks": "by choice number or `all`: number"}


class Reference:
    def __init__(self, schema: dict, groups: dict):
        """groups: the verbs of steps by what they are about; "": what modifies them."""
        self.schema, self.groups = schema, groups
        self.definitions = schema["definitions"]
        self.headings = {definition: heading for heading, definition, _ in SECTIONS + EXPECTATIONS if definition}

    def mapping(self, name: str) -> dict | None:
        """The part of a definition that has keys; None: it has none."""
        todo = [self.definitions[name] if name else self.schema]
        while todo:
            part = todo.pop(0)
            if "properties" in part:
                return part
            todo += part.get("anyOf", [])
        return None

    def kind(self, part: dict) -> str:
        """What a value may be, in words, with links."""
        if "allOf" in part:
            return self.kind(part["allOf"][0])
        if "$ref" in part:
            return self.named(part["$ref"].rpartition("/")[2])
        if "anyOf" in part:
            kinds = []
            for choice in part["anyOf"]:
                words = self.kind(choice)
                if words and words not in kinds:
                    kinds.append(words)
            return ", or ".join(kinds)
        if "enum" in part:
            return ", ".join(f"`{json.dumps(word).strip(chr(34))}`" for word in part["enum"])
        if "const" in part:
            return f"`{part['const']}`"
        return self.plain(part)

    def named(self, name: str) -> str:
        if name == "placeholder":
            return ""
        if name in TOLD:
            return TOLD[name]
        if name in TYPES:
            words = TYPE_NAMES.get(name, name)
            return f"[{words}](#{anchor(words)})"
        if name in self.headings:
            return f"[{self.headings[name]}](#{anchor(self.headings[name])})"
        return "mapping" if self.mapping(name) else self.kind(self.definitions[name])

    def plain(self, part: dict) -> str:
        types = part.get("type", [])
        types = [types] if isinstance(types, str) else types
        if "array" in types and isinstance(part.get("items"), dict):
            inner = self.kind(part["items"])
            return f"list of {inner}" if inner else "list"
        if "array" in types:
            return "list"
        if "object" in types:
            inner = self.kind(part["additionalProperties"]) if isinstance(part.get("additionalProperties"), dict) else ""
            nodes = re.match(r"\^\((all\||)\[0-9\]", part.get("propertyNames", {}).get("pattern", ""))
            return f"by {'node' if nodes else 'name'}: {inner}" if inner else "mapping"
        if "integer" in types and "minimum" in part and "maximum" in part:
            return f"number, {part['minimum']} to {part['maximum']}"
        if "string" in types and "pattern" not in part:
            return "text"
        return {"integer": "number", "number": "number", "boolean": "true or false"}.get(types[0] if types else "", "")

    def table(self, name: str, leave_out: tuple = (), only: tuple = ()) -> list[str]:
        mapping = self.mapping(name)
        rows = ["| key | value | description | example |", "|---|---|---|---|"]
        keys = only or [key for key in mapping["properties"] if key not in leave_out and mapping["properties"][key].get("$comment") != "alias"]
        required = mapping.get("required", []) + [rule["oneOf"][0]["required"][0] for rule in mapping.get("allOf", []) if "oneOf" in rule]
        for key in keys:
            described = mapping["properties"][key]
            shown = f"**`{key}`**" if key in required else f"`{key}`"
            examples = "<br>".join(f"`{key}: {flow(example)}`" for example in described.get("examples", []))
            rows.append(f"| {shown} | {self.kind(described) or 'anything'} | {cell(described.get('description', ''))} | {cell(examples)} |")
        return rows

    def sections(self, sections: list) -> list[str]:
        lines = []
        for heading, name, words in sections:
            lines += [f"## {heading}", ""] + ([words, ""] if words else []) + self.table(name) + [""]
        return lines

    def steps(self) -> list[str]:
        lines = ["## Steps", "", "A step has one verb, and any of these modifiers:", ""] + self.table("step", only=self.groups[""]) + [""]
        lines += ["### Keys common to all library calls", "",
                  "The verbs from *Connections* onward are functions of `libvotequorum` or `libquorum`. Each takes these keys, in addition to its own:", ""]
        lines += self.table("call_trackstart", only=COMMON) + [""]
        for heading, group in self.groups.items():
            if not heading:
                continue
            lines += [f"### {heading}", ""] + self.table("step", only=group) + [""]
            for verb in group:
                lines += self.keys_of(verb)
        return lines

    def keys_of(self, verb: str) -> list[str]:
        """The keys of a verb's own mapping, when it has one."""
        name = self.mapping("step")["properties"][verb].get("allOf", [{}])[0].get("$ref", "").rpartition("/")[2]
        name = "call_" + verb if "call_" + verb in self.definitions else name
        if not name or self.mapping(name) is None or name in TYPES:
            return []
        left_out = COMMON if name.startswith("call_") or name == "fault" else ()
        if not set(self.mapping(name)["properties"]) - set(left_out):
            return []
        head = f"Keys of `{verb}`"
        return [f"{head}{', in addition to the common ones' if left_out else ''}:", ""] + self.table(name, left_out) + [""]

    def types(self) -> list[str]:
        lines = ["## Values", ""]
        for name in TYPES:
            part = self.definitions[name]
            words = part.get("$comment", "")
            names = [choice["enum"] for choice in part.get("anyOf", []) if "enum" in choice and isinstance(choice["enum"][0], str)]
            if name.endswith("Flags"):
                names = [self.definitions[name[:-1]]["anyOf"][0]["enum"]]
            lines += [f"### {TYPE_NAMES.get(name, name)}", "", words, ""]
            if names:
                lines += [", ".join(f"`{word}`" for word in names[0]) + ".", ""]
            if self.mapping(name):
                lines += self.table(name) + [""]
        return lines

    def text(self) -> str:
        lines = [HEAD] + self.sections(SECTIONS) + self.steps() + self.sections(EXPECTATIONS) + self.types()
        return "\n".join(lines).rstrip("\n") + "\n"


def anchor(heading: str) -> str:
    return re.sub(r"[^a-z0-9 _-]", "", heading.lower()).replace(" ", "-")


def cell(text: str) -> str:
    return text.replace("|", "\\|")


def flow(value) -> str:
    """A value as it would stand in a scenario, in one line."""
    if isinstance(value, dict):
        return "{" + ", ".join(f"{key}: {flow(item)}" for key, item in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ", ".join(flow(item) for item in value) + "]"
    if isinstance(value, str) and re.fullmatch(r"[A-Za-z_][A-Za-z0-9_. -]*|[0-9][0-9.]*([a-z]+|%)", value) and value not in ("true", "false", "null"):
        return value
    return json.dumps(value, ensure_ascii=False)
