"""Generates the parts of votesim.1 that come from the option table: the synopsis, and each option's heading and range.

usage: python3 -m harness.tools.generate.manual [--check]

The description under a heading is not generated; a new option starts with its --help text. --check writes nothing, and exits with
status 1 if the page is out of date.
"""

import argparse
import json
import re
import subprocess
import sys
from dataclasses import dataclass

from harness.support import ROOT, make

PAGE = f"{ROOT}/sim/command/man/votesim.1"
NO_LIMIT = 2**32 - 1  # limits from here up are not printed
AS_FOR_RUN = "As for\n.Cm run .\n"


@dataclass(frozen=True)
class Command:
    name: str
    operands: str
    bit: int
    help_text: str | None  # None: a second form of the previous command


@dataclass(frozen=True)
class Option:
    name: str
    letter: str | None
    value: str | None
    optional: bool
    limits: tuple[int, int] | None
    commands: int
    help_text: str

    def argument(self) -> str:
        """The value in mdoc markup: KIND=PERCENT|FILE is `Ar KIND Ns = Ns Ar PERCENT | FILE`."""
        return f"Ar {self.value.replace('=', ' Ns = Ns Ar ').replace('|', ' | ')}" if self.value else ""

    def by_name(self) -> str:
        if self.optional:
            return f"Fl -{self.name} Ns Oo = Ns {self.argument()} Oc"  # Op would enclose the rest of the line
        return f"Fl -{self.name} {self.argument()}".rstrip()

    def by_letter(self) -> str:
        return f"Fl {self.letter} {self.argument()}".rstrip()

    def head(self) -> str:
        return f"{self.by_letter()} , {self.by_name()}" if self.letter else self.by_name()

    def text(self) -> str:
        """The help text, one sentence per line, and the range."""
        words = self.help_text[0].upper() + self.help_text[1:].rstrip(".") + "."
        limits = f"{self.value} is {self.limits[0]} to {self.limits[1]}.\n" if self.limits else ""
        return re.sub(r"([a-z)])\. (?=[A-Z])", r"\1.\n", words) + "\n" + limits


@dataclass
class Item:
    """A list entry: the `.It` line and its body."""

    head: str
    body: str

    def names(self) -> list[str]:
        return re.findall(r"Fl -([a-z][a-z-]*)", self.head)

    def is_as_for_run(self) -> bool:
        return self.body.startswith(AS_FOR_RUN)


def table() -> tuple[list[Command], list[Option]]:
    make("build/sim/command/tool_options")
    output = subprocess.run([f"{ROOT}/build/sim/command/tool_options"], capture_output=True, text=True, check=True).stdout
    rows = [json.loads(line) for line in output.splitlines()]
    commands = [row for row in rows if "command" in row]
    options: list[Option] = []
    help_text = ""
    for row in reversed([row for row in rows if "option" in row]):
        help_text = row["help"] or help_text  # an option without help text shares the next one's
        limits = (row["low"], row["high"]) if row["number"] and row["high"] < NO_LIMIT else None
        options.insert(0, Option(row["option"], row["letter"], row["value"], row["optional"], limits, row["commands"], help_text))
    return [Command(row["command"], row["operands"], 1 << i, row["help"]) for i, row in enumerate(commands)], options


# ---- the synopsis ----

def operands(usage: str) -> list[str]:
    """Converts `SCENARIO --node N -- PROGRAM [ARG...]` to one macro per line."""
    lines: list[str] = []
    for word in usage.split():
        plain = word.strip("[]").replace("...", " ...")
        if word.startswith("-"):
            lines.append(f".Fl {word[1:]}")
        elif lines and re.fullmatch(r"\.Fl -\w+", lines[-1]):
            lines[-1] += f" Ar {plain}"
        else:
            lines.append(f".Op Ar {plain}" if word.startswith("[") else f".{'Ar' if plain.isupper() or '...' in plain else 'Cm'} {plain}")
    return lines


def synopsis(commands: list[Command], options: list[Option]) -> str:
    lines = []
    for command in commands:
        needed = re.findall(r"--([a-z-]+)", command.operands)
        lines += [".Nm", f".Cm {command.name}"]
        lines += [f".Op {option.by_letter() if option.letter else option.by_name()}" for option in options
                  if option.commands & command.bit and option.name not in needed]
        lines += operands(command.operands)
    return "\n".join([*lines, ".Nm", ".Fl -help | -version", ""])


# ---- the lists ----

def split(lines: list[str]) -> list[str | Item]:
    """Splits a section into option entries and the lines between them."""
    parts: list[str | Item] = []
    depth, item = 0, None
    for line in lines:
        depth += line.startswith(".Bl") - line.startswith(".El")
        if depth == 0 or (depth == 1 and line.startswith((".Bl", ".It"))):
            item = None
        if depth == 1 and line.startswith(".It Fl "):
            item = Item(line[4:].rstrip("\n"), "")
            parts.append(item)
        elif item:
            item.body += line
        else:
            parts.append(line)
    return parts


def item_text(item: Item, options: list[Option]) -> str:
    """The entry, with its heading and range updated."""
    body = item.body
    if len(options) == 1 and options[0].limits:
        body = re.sub(r"\b\d+ to \d+\b", "{} to {}".format(*options[0].limits), body, count=1)
    return f".It {' , '.join(option.head() for option in options)}\n{body}"


def section(lines: list[str], command: Command, run: Command, options: list[Option]) -> str:
    """One command's section, updated to list exactly the command's options."""
    own = {option.name: option for option in options if option.commands & command.bit}
    if not own:
        return "".join(lines)
    parts = split(lines)
    items = [part for part in parts if isinstance(part, Item)]
    described = {name for item in items if not item.is_as_for_run() for name in item.names()}
    described |= set(re.findall(r"--([a-z-]+)", command.operands))
    last = items[-1]
    shared = [option.name for option in own.values() if command != run and option.commands & run.bit and option.name not in described]
    place = parts.index(items[0])
    if not last.is_as_for_run():
        parts.insert(parts.index(last) + 1, last := Item("", AS_FOR_RUN))
    parts = [part for part in parts if part is last or not (isinstance(part, Item) and part.is_as_for_run())]
    for option in own.values():
        if option.name not in described and option.name not in shared:
            parts.insert(place, Item(option.head(), option.text()))
        place = next((i + 1 for i, part in enumerate(parts) if isinstance(part, Item) and option.name in part.names()), place)
    text = ""
    for part in parts:
        if isinstance(part, str):
            text += part
        elif names := shared if part.is_as_for_run() else [name for name in part.names() if name in own]:
            text += item_text(part, [own[name] for name in names])
    return text


def command_of(heading: str, commands: list[Command]) -> Command | None:
    """`.Ss votesim explore --cib`"""
    words = heading.split()
    if words[:2] != [".Ss", "votesim"]:
        return None
    return next(command for command in commands if command.name == words[2] and all(word in command.operands for word in words[3:]))


def written(page: str) -> str:
    """The page with its generated parts updated."""
    commands, options = table()
    page = re.sub(r"(?<=^\.Sh SYNOPSIS\n).*?(?=^\.Sh )", lambda _: synopsis(commands, options), page, flags=re.M | re.S)
    parts = re.split(r"^(?=\.S[sh] )", page, flags=re.M)
    for i, part in enumerate(parts):
        command = command_of(part.partition("\n")[0], commands)
        if command:
            parts[i] = section(part.splitlines(keepends=True), command, commands[0], options)
    return "".join(parts)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--check", action="store_true")
    options = parser.parse_args()
    with open(PAGE, encoding="utf-8") as file:
        page = file.read()
    if options.check:
        return 0 if written(page) == page else 1
    page = written(page)
    with open(PAGE, "w", encoding="utf-8") as file:
        file.write(page)
    return 0


if __name__ == "__main__":
    sys.exit(main())
