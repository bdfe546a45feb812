"""Generates the tables of the manual: commands.md from option_table.h, and checks.md from `votesim rules` and tags.c.

usage: python3 -m harness.tools.generate.tables

It replaces the text between `<!-- generated: NAME -->` and `<!-- end -->`. In checks.md, NAME is a heading of `votesim rules`, or "modes".
"""

import json
import os
import re
import subprocess
from collections.abc import Iterable
from pathlib import Path

from harness.support import ROOT, make
from harness.tools.generate import manual

BLOCK = re.compile(r"^(<!-- generated: (.*?) -->\n).*?^(<!-- end -->)$", re.M | re.S)
COLUMNS = {"rule": "what must hold", "warning": "cause", "failure": "cause", "waiver": "condition", "defect": "defect | recognized if"}


def markdown(text: str) -> str:
    """Text for a terminal as a table cell. Its code spans are kept, and options become code."""
    parts = re.split(r"(`[^`]*`|(?<![\w-])--?[a-z][a-z-]*)", text)
    return "".join(f"`{part.strip('`')}`" if i % 2 else re.sub(r"[*\[\\]", r"\\\g<0>", part).replace("<", "&lt;")
                   for i, part in enumerate(parts)).replace("|", "\\|")


def table(head: str, rows: Iterable[str]) -> str:
    return "\n".join([f"| {head} |", "|---" * (head.count("|") + 1) + "|", *(f"| {row} |" for row in rows)])


def rule_row(entry: dict[str, str]) -> str:
    version = f" (up to {entry['last_version']})" if entry.get("last_version") else ""
    condition = f" | {markdown(entry['condition'])}" if entry["kind"] == "defect" else ""
    return f"`{entry['id']}`{version} | {markdown(entry['description'])}{condition}"


def rule_tables(program: str) -> dict[str, str]:
    output = subprocess.run([program, "rules", "--json"], capture_output=True, text=True, check=True).stdout
    groups: dict[str, list[dict[str, str]]] = {}
    for entry in map(json.loads, output.splitlines()):
        if entry["kind"] != "hazard":  # defects.md has those, with remedies
            groups.setdefault(entry["group"], []).append(entry)
    return {name: table(f"id | {COLUMNS[entries[0]['kind']]}", map(rule_row, entries)) for name, entries in groups.items()}


def mode_table() -> str:
    make("build/sim/scenario/tool_modes")
    output = subprocess.run([f"{ROOT}/build/sim/scenario/tool_modes"], capture_output=True, text=True, check=True).stdout
    return table("tag | only with | effect", ("`{tag}` | {condition} | {description}".format(**json.loads(line)) for line in output.splitlines()))


def spelling(option: manual.Option) -> str:
    value = f"[={option.value}]" if option.optional else f" {option.value}" if option.value else ""
    return (f"`-{option.letter}`, " if option.letter else "") + f"`--{option.name}{value}`".replace("|", "\\|")


def option_row(options: list[manual.Option]) -> str:
    """Options that share their help text."""
    last = options[-1]
    limits = f"; range: {last.limits[0]} to {last.limits[1]}" if last.limits else ""
    return f"{', '.join(map(spelling, options))} | {markdown(last.help_text)}{limits}"


def command_section(command: manual.Command, run: manual.Command, options: list[manual.Option]) -> str:
    accepted = [option for option in options if option.commands & command.bit and option.is_listed]
    shared = [option for option in accepted if command != run and option.commands & run.bit]
    own = [option for option in accepted if option not in shared]
    usage = f"`{f'{command.name} {command.operands}'.strip()}`"
    if command.help_text:
        parts = [f"### votesim {command.name}", f"{usage}: {markdown(command.help_text)}."]
    else:
        parts = [f"The form {usage} has its own options:"]
    if own:
        parts.append(table("option | meaning", map(option_row, manual.entries(own))))
    if shared:
        parts.append(f"As for [`run`](#votesim-run): {', '.join(f'`--{option.name}`' for option in shared)}.")
    return "\n\n".join(parts)


def command_sections() -> str:
    commands, options = manual.table()
    commands = [command for command in commands if command.is_listed]
    index = " · ".join(f"[{command.name}](#votesim-{command.name})" for command in commands if command.help_text)
    return "\n\n".join([index, *(command_section(command, manual.run_of(commands), options) for command in commands)])


def fill(page: str, blocks: dict[str, str]) -> str:
    if unmatched := blocks.keys() ^ {match[2] for match in BLOCK.finditer(page)}:
        raise ValueError(f"add or remove the page's <!-- generated: NAME --> for: {', '.join(sorted(unmatched))}")
    return BLOCK.sub(lambda match: f"{match[1]}\n{blocks[match[2]]}\n\n{match[3]}", page)


def pages(program: str) -> dict[Path, str]:
    """The text that each page should have."""
    directory = Path(ROOT, "reports/manual")
    blocks = {directory / "commands.md": {"commands": command_sections()}, directory / "checks.md": {**rule_tables(program), "modes": mode_table()}}
    return {path: fill(path.read_text(encoding="utf-8"), blocks[path]) for path in blocks}


def main() -> None:
    if "VOTESIM" not in os.environ:
        make("votesim")
    for path, text in pages(os.environ.get("VOTESIM", os.path.join(ROOT, "votesim"))).items():
        path.write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
