"""Generates the lists of keys in votesim-scenario.5 from sim/scenario/language.yaml, for harness.tools.generate.language.

A comment above each list names its mapping: `.\\" words: cluster`. For steps and expectations it can also select groups:
`.\\" words: step: Network, Time`.
"""

import re
from typing import Any, Callable

Json = dict[str, Any]


def alias_note(entry: Json) -> str:
    return f" Also written {' or '.join(f'`{alias}`' for alias in entry['aliases'])}." if "aliases" in entry else ""


class Lists:
    def __init__(self, spec: Json, value: Callable[[str], Json]):
        """`value` converts the value notation of language.yaml to JSON Schema."""
        self.spec, self.value = spec, value
        self.mappings = spec["mappings"] | spec["calls"] | spec["parts"]

    def kind(self, part: Json) -> str:
        """A short description of the accepted values."""
        if "$ref" in part:
            return self.label(part["$ref"].rpartition("/")[2])
        if "anyOf" in part:
            kinds = [self.kind(choice) for choice in part["anyOf"]]
            return " | ".join(dict.fromkeys(kind for kind in kinds if kind))
        if "enum" in part:
            return " | ".join(part["enum"])
        if part.get("type") == "array":
            items = part["items"]
            return "list" if isinstance(items, list) or not items else f"list of {plural(self.kind(items))}"
        if part.get("type") == "object":
            keys = part.get("propertyNames", {}).get("pattern", "")
            return f"mapping of {'nodes' if '[0-9]+|0x' in keys else 'names'} to {plural(self.kind(part['additionalProperties']))}"
        return {"integer": "number"}.get(part.get("type", ""), "")

    def label(self, name: str) -> str:
        if name == "placeholder":
            return ""
        if name in self.spec["types"]:
            label: str = self.spec["types"][name].get("label", name)
            return label
        mapping = self.mappings.get(name, {})
        short = self.kind(self.value(mapping["short"])) if "short" in mapping else ""
        return f"{short} | mapping" if short else "mapping"

    def item(self, names: list[str], entry: Json) -> str:
        kind = entry.get("label") or self.kind(self.value(entry["value"]))
        text = entry.get("manual", "").rstrip("\n") or to_mdoc(entry["description"])
        notes = ["Required."] if entry.get("required") else []
        notes += [f"Default: {entry['default']}."] if "default" in entry else []
        notes += [to_mdoc(alias_note(entry).strip())] if "aliases" in entry else []
        lines = [*notes, text] if ".Pp" in text else [text, *notes]
        return "\n".join([f".It Cm {' , '.join(names)} : Ar {kind}", *lines, ""])

    def items(self, keys: Json) -> str:
        """One entry per key. Keys with `listed_with` share another key's entry."""
        text = ""
        for name, entry in keys.items():
            if "listed_with" not in entry:
                text += self.item([name, *(other for other, one in keys.items() if one.get("listed_with") == name)], entry)
        return text

    def calls(self) -> str:
        """Every library call, with its own keys."""
        text = ""
        for name, mapping in self.spec["calls"].items():
            description = self.spec["mappings"]["step"]["keys"][name]["description"]
            text += f".It Cm {name}\n{to_mdoc(description)}\n"
            if "keys" in mapping:
                text += f".Bl -tag -width Ds -compact\n{self.items(mapping['keys'])}.El\n"
        return text

    def list_of(self, marker: str) -> str:
        """The entries between .Bl and .El for one marker comment."""
        if marker == "calls":
            return self.calls()
        names, _, groups = marker.partition(": ")
        keys = {key: entry for name in names.split(", ") for key, entry in self.mappings[name]["keys"].items()}
        return self.items({key: entry for key, entry in keys.items() if entry.get("group", "") in groups.split(", ")})


def plural(kind: str) -> str:
    return kind if " " in kind or kind.endswith("s") else re.sub(r"(ch|s|x)$", r"\1e", kind) + "s"


def to_mdoc(text: str) -> str:
    """Converts text to mdoc: one sentence per line, and `code` as .Ql."""
    lines = []
    for sentence in re.split(r"(?<=[A-Za-z0-9)`]\.) (?=[A-Z`])", text):
        parts = re.split(r"`([^`]*)`([.,;:)]*)", sentence)
        for plain, word, after in zip(parts[0::3], [*parts[1::3], ""], [*parts[2::3], ""]):
            lines += [plain.strip()] if plain.strip() else []
            lines += [f".Ql {word} {' '.join(after)}".rstrip()] if word else []
    return "\n".join(lines)


def update_page(page: str, spec: Json, value: Callable[[str], Json]) -> str:
    """Returns the page with its lists regenerated."""
    lists = Lists(spec, value)
    lines, output = page.splitlines(keepends=True), []
    while lines:
        line = lines.pop(0)
        output.append(line)
        mark = re.match(r'\.\\" words: (.*)', line)
        if not mark or mark[1] == "quirks":
            continue
        output += [lines.pop(0), lists.list_of(mark[1])]
        depth = 1
        while depth:
            depth += lines[0].startswith(".Bl") - lines[0].startswith(".El")
            if depth:
                lines.pop(0)
    return "".join(output)
