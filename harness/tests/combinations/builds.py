"""Builds of corosync that some warnings need. Each is made in an empty directory, for `--real=DIRECTORY`."""

from pathlib import Path

from harness.tests.real.instrumented_builds import COROSYNC, compile_c, corosync_tree
from harness.tests.real.test_packets import OTHER_PROTOCOL
from harness.tests.real.test_real import wrapped_build

MISALIGNED = """#include <stddef.h>
static long buffer[2];
static void on_send(size_t size) { *(int *volatile)((char *)buffer + 1) = 1; }
static void on_exit_path(void) {}
"""


def with_ubsan(directory: Path) -> None:
    corosync_tree(directory, "gcc -fsanitize=alignment", MISALIGNED)


def with_other_protocol(directory: Path) -> None:
    (directory / "shim.c").write_text(OTHER_PROTOCOL, encoding="utf-8")
    compile_c(directory, "gcc", "-shared", "-fPIC", "-o", "shim.so", "shim.c")
    (directory / "exec").mkdir()
    wrapped_build(directory / "exec", COROSYNC, f"export FAULT='version 4' LD_PRELOAD={directory}/shim.so")


def with_other_text(path: Path, text: str) -> None:
    """A copy of the installed executable in which the last letter of a string constant differs."""
    image, constant = Path(COROSYNC).read_bytes(), text.encode() + b"\0"
    assert constant in image
    path.write_bytes(image.replace(constant, constant[:-2] + b"X\0"))
    path.chmod(0o755)


BUILDS = {"ubsan": with_ubsan, "other-protocol": with_other_protocol}
