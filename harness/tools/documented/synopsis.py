"""The arguments of votesim's commands, from the synopsis of votesim(1). It is generated from the option table, and needs no build."""

import functools
import re
from dataclasses import dataclass, field

from harness.tools.generate.documents import read

MAN_PAGE = "sim/command/man/votesim.1"


@dataclass
class Usage:
    has_value: dict[str, bool] = field(default_factory=dict)  # for each option: whether the next word is its value
    takes_operands: bool = False
    needs_operands: bool = False


@functools.cache
def usages() -> dict[str, Usage]:
    page = read(MAN_PAGE)
    long_names = dict(re.findall(r"^\.It Fl (\w)\b[^,\n]* , Fl (-[\w-]+)", page, re.M))
    found: dict[str, Usage] = {}
    for name, lines in re.findall(r"^\.Nm\n\.Cm (\w+)\n(.*?)(?=^\.Nm$)", page.partition(".Sh DESCRIPTION")[0], re.M | re.S):
        usage = found.setdefault(name, Usage())
        for option, value in re.findall(r"^\.(?:Op )?Fl (\S+)( Ar)?", lines, re.M):
            usage.has_value[f"-{option}"] = usage.has_value[f"-{long_names.get(option, option)}"] = bool(value)
        usage.needs_operands |= bool(re.search(r"^\.(Ar|Cm) ", lines, re.M))
        usage.takes_operands |= usage.needs_operands or ".Op Ar " in lines
    return found


def parse(command: str, arguments: list[str]) -> tuple[list[tuple[str, str | None]], list[str]]:
    """The options with their values, and the operands."""
    options: list[tuple[str, str | None]] = []
    operands: list[str] = []
    words = iter(arguments)
    for word in words:
        name, equals, value = word.partition("=")
        if word == "--":
            operands += words
        elif word == "-" or not word.startswith("-"):
            operands.append(word)
        elif equals:
            options.append((name, value))
        else:
            options.append((name, next(words, None) if usages()[command].has_value.get(name) else None))
    return options, operands


def is_only_a_name(command: str, arguments: list[str]) -> bool:
    """Whether prose uses the words as the name of a feature: `votesim run --twice` lacks a scenario, and `votesim campaign` a limit."""
    options, operands = parse(command, arguments)
    usage = usages()[command]
    return usage.takes_operands and not operands and (usage.needs_operands or not any(value for _, value in options))
