"""Faulty builds of corosync, made from its executable without the source: each has one conditional jump inverted (x86-64).

A log call names its source file and its function, and the unwind table has the bounds of each function. So the code of a source file can be
found in a stripped executable.
"""

import bisect
import functools
import os
import re
import subprocess
from dataclasses import dataclass

UNDEFINED_INSTRUCTION = b"\x0f\x0b"


@dataclass(frozen=True)
class Jump:
    address: int
    offset: int  # in the file
    function: str  # that its first log call names; "?" if it has none

    def __str__(self) -> str:
        return f"{self.address:#x} {self.function}"


@dataclass(frozen=True)
class Instruction:
    address: int
    code: bytes
    text: str  # the string whose address it takes, or ""

    def is_conditional_jump(self) -> bool:
        return self.code[0] >> 4 == 7 or self.code[0] == 0x0F and self.code[1] >> 4 == 8


def _output(*command: str) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True, env={**os.environ, "LC_ALL": "C"}).stdout


class Executable:
    def __init__(self, path: str) -> None:
        with open(path, "rb") as file:
            self.bytes = file.read()
        self.path = path
        self.segments = [(int(address, 16), int(offset, 16), int(size, 16))
                         for offset, address, size in re.findall(r"LOAD +(\w+) (\w+) \w+ (\w+)", _output("readelf", "-lW", path))]

    def offset(self, address: int) -> int:
        return next((offset + address - start for start, offset, size in self.segments if start <= address < start + size), 0)

    def _string(self, address: int) -> str:
        found = re.compile(rb"([ -~]+)\0").match(self.bytes, self.offset(address))
        return found[1].decode() if found else ""

    @functools.cached_property
    def pointers(self) -> dict[int, int]:
        """The targets of the pointers in its data, by their addresses."""
        found = re.findall(r"(?m)^(\w+) +\w+ R_X86_64_RELATIVE +(\w+)", _output("readelf", "-rW", self.path))
        return {int(address, 16): int(target, 16) for address, target in found}

    @functools.cached_property
    def functions(self) -> list[list[Instruction]]:
        """In the order of their addresses."""
        starts = sorted(int(start, 16) for start in re.findall(r"pc=(\w+)\.\.", _output("readelf", "--debug-dump=frames", self.path)))
        functions: list[list[Instruction]] = [[] for _ in range(len(starts) + 1)]
        for address, code, rest in re.findall(r"(?m)^ *(\w+):\t([0-9a-f ]+)\t(.*)", _output("objdump", "-d", "--insn-width=16", self.path)):
            target = re.match(r"lea .*# (\w+)", rest)
            text = self._string(int(target[1], 16)) if target else ""
            functions[bisect.bisect(starts, int(address, 16))].append(Instruction(int(address, 16), bytes.fromhex(code), text))
        return functions

    def _functions_of(self, source: str) -> list[list[Instruction]]:
        """Those that name the file, and those without a log call that lie between two of them."""
        found: list[list[Instruction]] = []
        between: list[list[Instruction]] | None = None
        for function in self.functions:
            files = {os.path.basename(each.text) for each in function if re.fullmatch(r"[\w/.]+\.c", each.text)}
            if source in files:
                found += (between or []) + [function]
                between = []
            elif files:
                between = None
            elif between is not None:
                between.append(function)
        return found

    def jumps(self, source: str) -> list[Jump]:
        """The conditional jumps in the code of a source file, such as "votequorum.c"."""
        found: list[Jump] = []
        for function in self._functions_of(source):
            name = next((each.text for each in function if re.fullmatch(r"[a-z]+(_[a-z0-9]+)+", each.text)), "?")
            found += [Jump(jump.address, self.offset(jump.address), name) for jump in function if jump.is_conditional_jump()]
        return found

    def write(self, path: str, offset: int, code: bytes) -> None:
        """A copy with other bytes at this offset."""
        with open(path, "wb") as file:
            file.write(self.bytes[:offset] + code + self.bytes[offset + len(code):])
        os.chmod(path, 0o755)

    def write_inverted(self, path: str, jump: Jump) -> None:
        condition = jump.offset + (self.bytes[jump.offset] == 0x0F)
        self.write(path, condition, bytes([self.bytes[condition] ^ 1]))

    def write_trapped(self, path: str, jump: Jump) -> None:
        """It crashes there, which shows whether a run reaches the jump."""
        self.write(path, jump.offset, UNDEFINED_INSTRUCTION)
