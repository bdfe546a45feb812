"""Generates from sim/scenario/language.yaml: the parser's tables, the schema for editors, reports/manual/reference.md
and the lists of keys in votesim-scenario.5.

usage: python3 -m harness.tools.generate.language [--check]

--check writes nothing, and exits with status 1 if a file is out of date. Needs python3-yaml.
"""

import argparse
import json
import re
import subprocess
import sys
from typing import Any, Callable

import yaml

from . import keys_manual
from .reference import Reference
from harness.support import ROOT, make

Json = dict[str, Any]
SOURCE = f"{ROOT}/sim/scenario/language.yaml"

# The parser's WORD_* type for each value type. Other types are parsed by custom code.
READ = {"text": "TEXT", "title": "TEXT", "clientName": "TEXT", "deviceName": "TEXT", "userName": "TEXT", "nodeName": "TEXT",
        "boolean": "BOOL", "switch": "SWITCH", "number": "NUMBER", "number64": "NUMBER64", "duration": "DURATION", "millis": "MILLIS",
        "ratio": "RATIO", "nodeid": "NODEID", "id": "NODE", "nodes": "NODES", "machines": "NODES"}


# The keys of a step other than its verb. In the parser's table the verbs follow these, indexed by enum verb.
MODIFIERS = ("name", "at", "after", "settle", "during", "for", "repeat")


def core_schema(node: yaml.Node) -> Any:
    """Converts a YAML node as editors do before validation: scalars by the YAML 1.2 core schema, keys as strings."""
    if isinstance(node, yaml.MappingNode):
        return {key.value: core_schema(value) for key, value in node.value}
    if isinstance(node, yaml.SequenceNode):
        return [core_schema(item) for item in node.value]
    text = node.value
    if node.style:
        return text
    if text in ("", "~", "null", "Null", "NULL"):
        return None
    if text in ("true", "True", "TRUE", "false", "False", "FALSE"):
        return text.lower() == "true"
    for pattern, base in ((r"[-+]?[0-9]+", 10), (r"0o[0-7]+", 8), (r"0x[0-9a-fA-F]+", 16)):
        if re.fullmatch(pattern, text):
            return int(text[2:] if base != 10 else text, base)
    if re.fullmatch(r"[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?", text):
        return float(text)
    return text


def language() -> Json:
    with open(SOURCE, encoding="utf-8") as file:
        found: Json = core_schema(yaml.compose(file, Loader=yaml.CSafeLoader))
    return found


def keys_of(spec: Json, name: str) -> Json:
    """The keys of a mapping, starting with those of the mapping that it extends."""
    mapping = spec["mappings"].get(name) or spec["calls"].get(name) or spec["parts"][name]
    first = keys_of(spec, mapping["extends"]) if "extends" in mapping else {}
    return {**first, **mapping.get("keys", {})}


# ---- the parser's tables ----

TABLES_HEAD = """\
/* Generated from language.yaml by `python3 -m harness.tools.generate.language`. Included only by vocabulary.c. */
#ifndef SIM_SCENARIO_LANGUAGE_H
#define SIM_SCENARIO_LANGUAGE_H

#include "sim/scenario/vocabulary.h"

/* clang-format off */
#define COUNT(array) (uint32_t)(sizeof(array) / sizeof(*(array)))
#define VOCABULARY(variable, title, ...) \\
\tstatic const struct word variable##_list[] = {__VA_ARGS__}; \\
\tconst struct vocabulary variable = {title, variable##_list, COUNT(variable##_list)}
#define FIRST_VERB 7u /* index of the first verb among the keys of a step */
"""


def parser_tables(spec: Json) -> str:
    lines, aliases = [TABLES_HEAD], []
    for name, mapping in (spec["mappings"] | spec["calls"]).items():
        if "title" not in mapping:
            continue
        lines.append(f'VOCABULARY(words_{name}, "{mapping["title"]}",')
        for key, entry in sorted(keys_of(spec, name).items(), key=lambda item: name == "step" and item[0] not in MODIFIERS):
            aliases += [f'\t{{&words_{name}, "{alias}", "{key}"}},' for alias in entry.get("aliases", [])]
            if "short_for" in entry:
                aliases.append(f'\t{{&words_{name}, "{key}", "{entry["short_for"]}"}},')
                continue
            read = entry["read"].upper() if "read" in entry else READ.get(entry["value"], "OTHER")
            place = f"[FIRST_VERB + VERB_{'NONE' if key == 'expect' else key.upper()}] = " if name == "step" and key not in MODIFIERS else ""
            lines.append(f'\t{place}{{"{key}", WORD_{read}, {"REQUIRED" if entry.get("required") or entry.get("implied") else "OPTIONAL"}}},')
        lines[-1] = lines[-1].removesuffix(",") + ");"
    lines += ["", "static const struct vocabulary *const words_of_calls[] = {", *(f"\t&words_{name}," for name in spec["calls"]), "};", ""]
    lines += ["static const struct alias aliases[] = {", *aliases, "};", ""]
    lines += ["#define MAPPINGS \\", *(f'\t{{"{name}", &words_{name}}}, \\' for name, mapping in spec["mappings"].items() if "title" in mapping)]
    return "\n".join(lines).removesuffix(", \\") + "\n\n#endif\n"


# ---- the schema ----

PLACEHOLDER = r"\$\{[A-Za-z_][A-Za-z0-9_.-]*\}"
RANGE = r"[0-9]+\.\.[0-9]+"
NODE = rf"[0-9]+|{RANGE}|0x[0-9a-fA-F]+|0o[0-7]+|[^ ,;#]*[A-Za-z][^ ,;#]*|.*{PLACEHOLDER}.*"
NUMBER_MAX = 2**32 - 1


def reference(name: str) -> Json:
    return {"$ref": f"#/definitions/{name}"}


def any_case(pattern: str) -> str:
    """JSON Schema has no flag to ignore case."""
    return re.sub("[A-Za-z]", lambda letter: f"[{letter[0].upper()}{letter[0].lower()}]", pattern)


class Schema:
    def __init__(self, spec: Json, names: Json):
        self.spec, self.names = spec, names

    # A parser for the value notation that language.yaml describes.

    def value(self, text: str) -> Json:
        self.tokens = re.findall(r"'[^']*'|\.\.|[0-9]+|[A-Za-z_]\w*|[][{}:,|]", text)
        found = self.alternatives()
        assert not self.tokens, f"{text}: syntax error at {self.tokens[0]}"
        return found

    def next_is(self, token: str) -> bool:
        if not self.tokens or self.tokens[0] != token:
            return False
        self.tokens.pop(0)
        return True

    def alternatives(self) -> Json:
        choices = [self.choice()]
        while self.next_is("|"):
            choices.append(self.choice())
        plain: list[Json] = []
        for choice in choices:  # adjacent literals merge into one enum
            if "enum" in choice and plain and "enum" in plain[-1]:
                plain[-1]["enum"] += choice["enum"]
            else:
                plain.append(choice)
        if len(plain) == 1 and "$ref" in plain[0]:
            return plain[0]
        takes_placeholder = any("$ref" in choice for choice in plain)
        return {"anyOf": plain + ([] if takes_placeholder else [reference("placeholder")])}

    def choice(self) -> Json:
        if self.next_is("["):
            items = [self.alternatives()]
            while self.next_is(","):
                items.append(self.alternatives())
            self.tokens.remove("]")
            if len(items) > 1:
                return {"type": "array", "items": items, "minItems": len(items), "maxItems": len(items)}
            return {"type": "array", "items": items[0], **self.count("minItems", "maxItems")}
        if self.next_is("{"):
            keys = self.key_constraint(self.tokens.pop(0))
            self.tokens.remove(":")
            values = self.alternatives()
            self.tokens.remove("}")
            return {"type": "object", **keys, "additionalProperties": values, **self.count("minProperties", "maxProperties")}
        if limits := self.count("minimum", "maximum"):
            return {"type": "integer", **limits}
        word = self.tokens.pop(0)
        if word.startswith("'"):
            return {"enum": [word.strip("'")]}
        return {"type": "null"} if word == "null" else {} if word == "any" else reference(self.definition(word))

    def count(self, least: str, most: str) -> Json:
        """Parses a range such as 2..768, 1.. or ..768. Returns {} if none follows."""
        if ".." not in self.tokens[:2] or (self.tokens[0] != ".." and not self.tokens[0].isdigit()):
            return {}
        limits = {}
        if self.tokens[0].isdigit():
            limits[least] = int(self.tokens.pop(0))
        self.tokens.pop(0)
        if self.tokens and self.tokens[0].isdigit():
            limits[most] = int(self.tokens.pop(0))
        return limits

    def key_constraint(self, kind: str) -> Json:
        """The constraint on a mapping's keys."""
        if kind == "name":
            return {}
        if kind == "quirk":
            return {"propertyNames": {"anyOf": [{"enum": list(self.names["quirks"])}, {"pattern": PLACEHOLDER}]}}
        patterns = {"node": f"^({NODE})$", "nodes": f"^(all|{NODE})$", "variable": "^[A-Za-z_][A-Za-z0-9_.-]*$", "choice": rf"^([+]?[0-9]+|all)$|{PLACEHOLDER}"}
        return {"propertyNames": {"pattern": patterns[kind]}}

    # Definitions

    def definition(self, name: str) -> str:
        """The name of a definition in the schema. Library calls get the prefix call_."""
        if name in self.spec["calls"]:
            return f"call_{name}"
        assert name in self.spec["types"] or name in self.spec["mappings"] or name in self.spec["parts"], f"{name} is neither a type nor a mapping"
        return re.sub(r"_(\w)", lambda letter: letter[1].upper(), name)

    def type(self, entry: Json) -> Json:
        if "value" in entry:
            return {"$comment": entry["description"], **self.value(entry["value"])}
        if "names" in entry:
            return {"$comment": entry["description"], "anyOf": [*self.spellings(entry), reference("placeholder")]}
        fragment = {key: value.replace("${range}", f"^{RANGE}$").replace("${}", PLACEHOLDER) if key == "pattern" else value
                    for key, value in entry["json"].items()}
        if "items" in fragment:
            fragment["items"] = self.value(fragment["items"])
        return {"$comment": entry["description"], **fragment}

    def spellings(self, entry: Json) -> list[Json]:
        """A constant can be written by name, by its C name, or as a number."""
        names = self.names[entry["names"]]
        listed = entry.get("only", list(names))
        if entry["names"] != "errors":
            one = f"({any_case(entry['prefix'])})?({any_case('|'.join(listed + entry.get('also', [])))})"
            pattern = rf"^{one}( *\| *{one})*$" if entry.get("flags") else f"^{one}$"
            return [{"enum": listed}, {"type": "string", "pattern": pattern},
                    {"type": "integer", "minimum": 0, "maximum": NUMBER_MAX}]
        errors = "|".join(name for name in listed if name != "OK")
        pattern = f"^CS_(OK|ERR_({errors}))$" if "OK" in listed else f"^CS_ERR_({errors})$"
        return [{"enum": listed}, {"type": "string", "pattern": pattern}, {"enum": [names[name] for name in listed]}]

    def key(self, entry: Json) -> Json:
        value = self.value(entry["value"])
        default = entry.get("default", "none")
        description = entry["description"] + keys_manual.alias_note(entry) + ("" if default in ("none", "empty") else f" Default: {default}.")
        return {"description": description, **({"allOf": [value]} if "$ref" in value else value), "examples": entry["examples"]}

    def mapping(self, name: str) -> Json:
        mapping = self.spec["mappings"].get(name) or self.spec["calls"].get(name) or self.spec["parts"][name]
        keys = keys_of(self.spec, name)
        required = [key for key, entry in keys.items() if entry.get("required") and "aliases" not in entry]
        properties = {key: self.key(entry) for key, entry in keys.items()}
        spellings = {key: [key, *entry["aliases"]] for key, entry in keys.items() if "aliases" in entry}
        for key, (_, *aliases) in spellings.items():
            properties |= {alias: properties[key] | {"description": f"The same as `{key}`.", "$comment": "alias"} for alias in aliases}
        rules = dict(mapping.get("rules", {})) | (one_verb(list(properties), spellings["expect"]) if name == "step" else {})
        if one_of := [{"oneOf": [{"required": [one]} for one in names]} for key, names in spellings.items() if keys[key].get("required")]:
            rules["allOf"] = [*rules.get("allOf", []), *one_of]
        for key, part in rules.get("then", {}).get("properties", {}).items():
            part |= {"description": keys[key]["description"], "examples": keys[key]["examples"][:1]}
        return {"type": "object", "additionalProperties": False, **({"required": required} if required else {}), "properties": properties,
                **rules, "patternProperties": {**rules.get("patternProperties", {}), PLACEHOLDER: {}}}

    def build(self) -> Json:
        spec = self.spec
        top = self.mapping("scenario")
        del top["patternProperties"]
        definitions: Json = {"placeholder": {
            "description": "A variable, or a value of the matrix. Inside braces or brackets, quote it so that any YAML parser can read it: \"${name}\".",
            "type": "string", "pattern": PLACEHOLDER}}
        definitions |= {name: self.type(entry) for name, entry in spec["types"].items()}
        for name, mapping in (spec["mappings"] | spec["calls"] | spec["parts"]).items():
            if name == "scenario" or name.endswith("_keys"):
                continue
            short = self.value(mapping["short"]) if "short" in mapping else {"anyOf": []}
            if mapping.get("short") == "groups":  # with its anyOf nested in another, the YAML language server shows no description
                short = definitions["groups"]
            others = [part for part in short.get("anyOf", [short]) if part != reference("placeholder")]
            definitions[self.definition(name)] = {"$comment": mapping["description"], "anyOf": [*others, self.mapping(name), reference("placeholder")]}
        return {"$schema": "http://json-schema.org/draft-07/schema#", "title": "votesim scenario",
                "description": spec["mappings"]["scenario"]["description"], **top, "definitions": definitions}


def one_verb(keys: list[str], expect: list[str]) -> Json:
    """A step has exactly one verb or repeat, or else only `expect`."""
    verbs = [{"required": [key]} for key in keys if key == "repeat" or key not in (*MODIFIERS, *expect)]
    alone = {"anyOf": [{"required": [key]} for key in expect], "not": {"anyOf": verbs}}
    return {"dependencies": {"at": {"not": {"required": ["after"]}}}, "oneOf": [*verbs, alone]}


def names_of_the_core() -> Json:
    """The names of errors, flags, states and quirks, from the parser and the core."""
    make("build/sim/scenario/tool_vocabulary")
    output = subprocess.run([f"{ROOT}/build/sim/scenario/tool_vocabulary"], capture_output=True, text=True, check=True).stdout
    names: Json = json.loads(output)["names"]
    return names


def plain_schema() -> Json:
    """Of a scenario without a base."""
    return Schema(language(), names_of_the_core()).build()


def partial(part: Json, definitions: Json) -> Json:
    """The same value where it merges with another: a mapping needs no key, and null removes one. Adds the definitions for that."""
    def or_null(value: Json) -> Json:
        notes = {key: value[key] for key in ("description", "examples", "$comment") if key in value}
        rest = partial({key: value[key] for key in value if key not in notes}, definitions)
        return notes | {"anyOf": [*rest.get("anyOf", rest.get("allOf", [rest])), {"type": "null"}]}

    if "$ref" in part:
        name = part["$ref"].rpartition("/")[2]
        if (changed := partial(definitions[name], definitions)) == definitions[name]:
            return part
        definitions[f"partial_{name}"] = changed
        return reference(f"partial_{name}")
    if part.get("type") != "object":
        return {key: [partial(item, definitions) for item in value] if key in ("anyOf", "allOf") else value for key, value in part.items()}
    kept = {key: part[key] for key in ("type", "additionalProperties", "propertyNames", "patternProperties") if key in part}
    if "properties" in part:
        return kept | {"properties": {key: or_null(value) for key, value in part["properties"].items()}}
    return kept | {"additionalProperties": or_null(part["additionalProperties"])}


def schema() -> Json:
    """A base has no name. It and the scenarios that extend it are partial, and any other file must be complete."""
    plain = plain_schema()
    definitions = plain["definitions"]
    values = {key: {part: value[part] for part in ("allOf", "anyOf") if part in value} for key, value in plain["properties"].items()}
    top = partial(plain, definitions)
    top["properties"] |= {key: plain["properties"][key] for key in ("scenario", "name", "extends", "test")}
    return {**{key: plain[key] for key in ("$schema", "title", "description")}, **top,
            "if": {"not": {"required": ["extends"]}, "anyOf": [{"required": ["scenario"]}, {"required": ["name"]}]},
            "then": {"required": plain["required"], "allOf": plain["allOf"], "properties": values}, "definitions": definitions}


# ---- all files ----

def groups_of_steps() -> dict[str, list[str]]:
    """The keys of a step, by group."""
    groups: dict[str, list[str]] = {}
    for key, entry in language()["mappings"]["step"]["keys"].items():
        groups.setdefault(entry.get("group", ""), []).append(key)
    return groups


def manual() -> str:
    with open(f"{ROOT}/sim/command/man/votesim-scenario.5", encoding="utf-8") as file:
        return keys_manual.update_page(file.read(), language(), Schema(language(), names_of_the_core()).value)


# language.h comes first: the other files need tool_vocabulary, which is built from it.
GENERATED: dict[str, Callable[[], str]] = {
    "sim/scenario/language.h": lambda: parser_tables(language()),
    "scenarios/schema.json": lambda: json.dumps(schema(), indent=1, ensure_ascii=False) + "\n",
    "reports/manual/reference.md": lambda: Reference(plain_schema(), groups_of_steps()).text(),
    "sim/command/man/votesim-scenario.5": manual,
}


def regenerate(path: str) -> str | None:
    """Returns the file's new contents, or None if it is up to date."""
    text = GENERATED[path]()
    with open(f"{ROOT}/{path}", encoding="utf-8") as file:
        return None if file.read() == text else text


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--check", action="store_true")
    check = parser.parse_args().check
    outdated = 0
    for path in GENERATED:
        text = regenerate(path)
        if text is None:
            continue
        outdated += 1
        print(f"{path} is out of date" if check else f"wrote {path}")
        if not check:
            with open(f"{ROOT}/{path}", "w", encoding="utf-8") as file:
                file.write(text)
    return 1 if check and outdated else 0


if __name__ == "__main__":
    sys.exit(main())
