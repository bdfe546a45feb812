"""Writes Python values as YAML in flow style. votesim validates the result."""

from __future__ import annotations

import datetime
import decimal
import enum
import os
import re
from collections.abc import Iterable, Mapping, Set

from .constants import InfoFlag, TrackFlag
from .exceptions import InputError

PLAIN = re.compile(r"(?!(?:null|Null|NULL)\Z)\w[\w.%@-]*\Z", re.A)
UNITS_NS = {"ns": 1, "us": 10**3, "ms": 10**6, "s": 10**9, "m": 60 * 10**9, "h": 3600 * 10**9}
NEEDS_ESCAPE = re.compile('["\\\\\x00-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff\ufeff\ufffe\uffff]')


def _string(text: str) -> str:
    if PLAIN.match(text):
        return text
    return '"' + NEEDS_ESCAPE.sub(lambda match: "\\" + match[0] if match[0] in '"\\' else f"\\u{ord(match[0]):04x}", text) + '"'


def _flags(value: TrackFlag | InfoFlag) -> str:
    known = [flag for flag in type(value) if flag & value]
    return flow([flag.name for flag in known]) if known and sum(known) == value else str(int(value))


def flow(value: object) -> str:
    if isinstance(value, str):
        return _string(value)
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, (TrackFlag, InfoFlag)):
        return _flags(value)
    if isinstance(value, enum.IntEnum):
        return value.name
    if isinstance(value, int):
        return str(int(value))
    if isinstance(value, float):
        return f"{value:.9f}".rstrip("0").rstrip(".")
    if value is None:
        return "null"
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{flow(key)}: {flow(item)}" for key, item in value.items()) + "}"
    if isinstance(value, datetime.timedelta):
        return flow(value.total_seconds()) + "s"
    if isinstance(value, datetime.date):
        return _string(value.isoformat())
    if isinstance(value, os.PathLike):
        return _string(os.fsdecode(value))
    if isinstance(value, Set):  # the order of a set of strings differs from process to process
        return "[" + ", ".join(sorted(map(flow, value), key=lambda text: (len(text), text))) + "]"
    if isinstance(value, Iterable) and not isinstance(value, (bytes, bytearray)):
        return "[" + ", ".join(map(flow, value)) + "]"
    if isinstance(name := getattr(value, "scenario_name", None), str):  # a Client
        return _string(name)
    raise InputError(f"a scenario cannot contain a value of type {type(value).__name__}: {value!r}")


def duration(value: object) -> object:
    """A bare number means seconds, as in time.sleep()."""
    return flow(value) + "s" if isinstance(value, (int, float)) and not isinstance(value, bool) else value


def nanoseconds(value: object, key: str) -> int:
    match = re.fullmatch(r"(\d+(?:\.\d+)?)([a-z]+)", flow(duration(value)))
    if not match or match[2] not in UNITS_NS:
        raise InputError(f"{key}: expected a duration such as 30s, not {value!r}")
    return round(decimal.Decimal(match[1]) * UNITS_NS[match[2]])
