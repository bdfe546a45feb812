"""The lists of keys in votesim-scenario.5, made of sim/scenario/language.yaml. `python3 -m harness.generate.language` writes them.

A comment above a list says whose keys it has: `.\\" words: cluster`. Of steps and expectations a list has some groups:
`.\\" words: step: Network, Time`.
"""

import re
from typing import Any, Callable

Json = dict[str, Any]


class Lists:
    def __init__(self, words: Json, value: Callable[[str], Json]):
        """value: what JSON Schema says of a value in the notation of language.yaml."""
        self.words, self.value = words, value
        self.mappings = words["mappings"] | words["calls"] | words["parts"]

    def kind(self, part: Json) -> str:
        """What a value may be, in a few words."""
        if "$ref" in part:
            return self.called(part["$ref"].rpartition("/")[2])
        if "anyOf" in part:
            kinds = [self.kind(choice) for choice in part["anyOf"]]
            return " | ".join(dict.fromkeys(kind for kind in kinds if kind))
        if "enum" in part:
            return " | ".join(part["enum"])
        if part.get("type") == "array":
            items = part["items"]
            return "list" if isinstance(items, list) or not items else f"list of {several(self.kind(items))}"
        if part.get("type") == "object":
            keys = part.get("propertyNames", {}).get("pattern", "")
            return f"mapping of {'nodes' if '[0-9]+|0x' in keys else 'names'} to {several(self.kind(part['additionalProperties']))}"
        return {"integer": "number"}.get(part.get("type", ""), "")

    def called(self, name: str) -> str:
        if name == "placeholder":
            return ""
        if name in self.words["types"]:
            called: str = self.words["types"][name].get("label", name)
            return called
        mapping = self.mappings.get(name, {})
        short = self.kind(self.value(mapping["short"])) if "short" in mapping else ""
        return f"{short} | mapping" if short else "mapping"

    def item(self, names: list[str], described: Json) -> str:
        kind = described.get("label") or self.kind(self.value(described["value"]))
        text = described.get("manual", "").rstrip("\n") or sentences(described["description"])
        more = ["Required."] if described.get("required") else []
        more += [f"Default: {described['default']}."] if "default" in described else []
        lines = [*more, text] if ".Pp" in text else [text, *more]
        return "\n".join([f".It Cm {' , '.join(names)} : Ar {kind}", *lines, ""])

    def items(self, keys: Json) -> str:
        """With those in one entry that are told together."""
        text = ""
        for name, described in keys.items():
            if "listed_with" not in described:
                text += self.item([name, *(other for other, one in keys.items() if one.get("listed_with") == name)], described)
        return text

    def calls(self) -> str:
        """Every library call, with the keys that are its own."""
        text = ""
        for name, mapping in self.words["calls"].items():
            says = self.words["mappings"]["step"]["keys"][name]["description"]
            text += f".It Cm {name}\n{sentences(says)}\n"
            if "keys" in mapping:
                text += f".Bl -tag -width Ds -compact\n{self.items(mapping['keys'])}.El\n"
        return text

    def list_of(self, what: str) -> str:
        """What stands between .Bl and .El below the comment."""
        if what == "calls":
            return self.calls()
        names, _, groups = what.partition(": ")
        keys = {key: described for name in names.split(", ") for key, described in self.mappings[name]["keys"].items()}
        return self.items({key: described for key, described in keys.items() if described.get("group", "") in groups.split(", ")})


def several(kind: str) -> str:
    return kind if " " in kind or kind.endswith("s") else re.sub(r"(ch|s|x)$", r"\1e", kind) + "s"


def sentences(text: str) -> str:
    """A sentence a line, `words` as .Ql sets them."""
    lines = []
    for sentence in re.split(r"(?<=[a-z0-9)`]\.) (?=[A-Z`])", text):
        parts = re.split(r"`([^`]*)`([.,;:)]*)", sentence)
        for plain, word, after in zip(parts[0::3], [*parts[1::3], ""], [*parts[2::3], ""]):
            lines += [plain.strip()] if plain.strip() else []
            lines += [f".Ql {word} {' '.join(after)}".rstrip()] if word else []
    return "\n".join(lines)


def written(page: str, words: Json, value: Callable[[str], Json]) -> str:
    """What the page should be."""
    lists = Lists(words, value)
    lines, made = page.splitlines(keepends=True), []
    while lines:
        line = lines.pop(0)
        made.append(line)
        mark = re.match(r'\.\\" words: (.*)', line)
        if not mark or mark[1] == "quirks":
            continue
        made += [lines.pop(0), lists.list_of(mark[1])]
        depth = 1
        while depth:
            depth += lines[0].startswith(".Bl") - lines[0].startswith(".El")
            if depth:
                lines.pop(0)
    return "".join(made)
