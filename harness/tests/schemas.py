"""The JSON schemas of votesim's output (reports/*.schema.json), and strict versions of them.

The published schemas allow unknown keys and values, because later releases may add some. Today's output must have none.
"""

import copy
import json

from harness.support import ROOT

Schema = dict


def schema(name: str) -> Schema:
    with open(f"{ROOT}/reports/{name}.schema.json", encoding="utf-8") as file:
        found: Schema = json.load(file)
    return found


def subschemas(value: object) -> list[Schema]:
    """Every JSON object in the schema: subschemas and maps of subschemas."""
    if isinstance(value, list):
        return [part for item in value for part in subschemas(item)]
    if not isinstance(value, dict):
        return []
    return [value, *(part for item in value.values() for part in subschemas(item))]


def strict(name: str) -> Schema:
    """The schema, changed to allow only the keys and values that it names."""
    closed = copy.deepcopy(schema(name))
    extended = {part["$ref"] for part in subschemas(closed) if isinstance(part.get("$ref"), str) and "properties" in part}
    open_parts = [closed["$defs"][ref.rpartition("/")[2]] for ref in extended]
    for part in subschemas(closed):
        if isinstance(part.get("$ref"), str) and part["$ref"] in extended:
            part["unevaluatedProperties"] = False
        elif part.get("type") == "object" and isinstance(part.get("properties"), dict) and not any(part is item for item in open_parts):
            part.setdefault("additionalProperties", False)
        if part.get("type") == "string" and isinstance(part.get("examples"), list):
            part["enum"] = part["examples"]
    return closed
