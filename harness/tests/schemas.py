"""The schemas of what votesim writes for programs (reports/*.schema.json), and the same made strict.

A schema allows keys and words that it does not know: later releases may add some. What is written today has none.
"""

import copy
import json

from harness.support import ROOT

Schema = dict


def schema(name: str) -> Schema:
    with open(f"{ROOT}/reports/{name}.schema.json", encoding="utf-8") as file:
        found: Schema = json.load(file)
    return found


def parts(of: object) -> list[Schema]:
    """Every object in the schema that is a schema itself, or a table of some."""
    if isinstance(of, list):
        return [part for one in of for part in parts(one)]
    if not isinstance(of, dict):
        return []
    return [of, *(part for one in of.values() for part in parts(one))]


def strict(name: str) -> Schema:
    """With no key and no word but those that the schema names."""
    closed = copy.deepcopy(schema(name))
    extended = {part["$ref"] for part in parts(closed) if isinstance(part.get("$ref"), str) and "properties" in part}
    open_parts = [closed["$defs"][ref.rpartition("/")[2]] for ref in extended]
    for part in parts(closed):
        if isinstance(part.get("$ref"), str) and part["$ref"] in extended:
            part["unevaluatedProperties"] = False
        elif part.get("type") == "object" and isinstance(part.get("properties"), dict) and not any(part is one for one in open_parts):
            part.setdefault("additionalProperties", False)
        if part.get("type") == "string" and isinstance(part.get("examples"), list):
            part["enum"] = part["examples"]
    return closed
