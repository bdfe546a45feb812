"""Generates the parts of votesim.1 that come from the option table: the synopsis, and each command's list of options.

usage: python3 -m harness.tools.generate.manual [--check]

An entry begins with the option's --help text. What follows the comment `details` in an entry is written by hand, and is kept.
--check writes nothing, and exits with status 1 if the page is out of date.
"""

import argparse
import itertools
import json
import re
import subprocess
import sys
from dataclasses import dataclass

from harness.support import ROOT, make

PAGE = f"{ROOT}/sim/command/man/votesim.1"
NO_LIMIT = 2**32 - 1  # limits from here up are not printed
AS_FOR_RUN = "As for\n.Cm run .\n"
DETAILS = '.\\" details\n'
LIST_START = ".Bl -tag -width Ds\n"


@dataclass(frozen=True)
class Command:
    name: str
    operands: str
    bit: int
    help_text: str | None  # None: a second form of the previous command
    is_listed: bool


@dataclass(frozen=True)
class Option:
    name: str
    letter: str | None
    value: str | None
    optional: bool
    limits: tuple[int, int] | None
    commands: int
    help_text: str
    is_listed: bool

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
        words = self.help_text[0].upper() + self.help_text[1:] + "." * (not self.help_text.endswith("."))
        limits = f"{self.value.partition('|')[0]} is {self.limits[0]} to {self.limits[1]}.\n" if self.value and self.limits else ""
        return re.sub(r"([a-z)])\. (?=[A-Z])", r"\1.\n", words) + "\n" + limits


def entries(options: list[Option]) -> list[list[Option]]:
    """Groups the options that share their help text."""
    return [list(group) for _, group in itertools.groupby(options, lambda option: option.help_text)]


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
        options.insert(0, Option(row["option"], row["letter"], row["value"], row["optional"], limits, row["commands"], help_text, row["listed"]))
    return [Command(row["command"], row["operands"], 1 << i, row["help"], row["listed"]) for i, row in enumerate(commands)], options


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

def split(text: str) -> tuple[str, dict[str, str], str]:
    """What precedes a section's list of options, the details by their entry's first option, and what follows the list."""
    before, found, rest = text.partition(f"{LIST_START}.It Fl ")
    if not found:
        return text, {}, ""
    items: list[str] = []
    depth, lines = 1, iter(f".It Fl {rest}".splitlines(keepends=True))
    for line in lines:
        depth += line.startswith(".Bl") - line.startswith(".El")
        if depth == 0:
            break
        if depth == 1 and line.startswith(".It "):
            items.append("")
        items[-1] += line
    return before, {re.findall(r"Fl -([a-z-]+)", item)[0]: item.partition(DETAILS)[2] for item in items if DETAILS in item}, "".join(lines)


def heading(options: list[Option]) -> str:
    return f".It {' , '.join(option.head() for option in options)}\n"


def section(text: str, command: Command, run: Command, options: list[Option]) -> str:
    """One command's section, with its list of options written anew. An option of run gets its own entry only if it has details."""
    before, details, after = split(text)
    items: list[str] = []
    shared: list[Option] = []
    for entry in entries([option for option in options if option.commands & command.bit]):
        by_hand = "".join(details.pop(option.name, "") for option in entry)
        if command != run and entry[0].commands & run.bit and not by_hand:
            shared += entry
        else:
            items.append(heading(entry) + entry[-1].text() + (by_hand and DETAILS + by_hand))
    if details:
        raise ValueError(f"votesim.1 has details of options that {command.name} lacks: remove the entries of {', '.join(details)}")
    if shared:
        items.append(heading(shared) + AS_FOR_RUN)
    return f"{before}{LIST_START}{''.join(items)}.El\n{after}" if items else before + after


def command_of(title: str, commands: list[Command]) -> Command | None:
    """`.Ss votesim explore --cib`"""
    words = title.split()
    if words[:2] != [".Ss", "votesim"]:
        return None
    return next(command for command in commands if command.name == words[2] and all(word in command.operands for word in words[3:]))


def run_of(commands: list[Command]) -> Command:
    """The other commands refer to its options."""
    return next(command for command in commands if command.name == "run")


def written(page: str) -> str:
    """The page with its generated parts updated."""
    commands, options = table()
    page = re.sub(r"(?<=^\.Sh SYNOPSIS\n).*?(?=^\.Sh )", lambda _: synopsis(commands, options), page, flags=re.M | re.S)
    parts = re.split(r"^(?=\.S[sh] )", page, flags=re.M)
    for i, part in enumerate(parts):
        command = command_of(part.partition("\n")[0], commands)
        if command:
            parts[i] = section(part, command, run_of(commands), options)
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
