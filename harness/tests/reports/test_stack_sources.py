"""The files and lines of a stack: code in headers, and separate debug information."""

import subprocess

import pytest

from harness.support import votesim

pytestmark = pytest.mark.needs("a compiler", "binutils")

HEADER = "static void store(int *to)\n{\n\t*to = 1;\n}\n"
MAIN = '#include "store.h"\nint main(void) { store(0); }\n'
SPLIT = "objcopy --only-keep-debug app app.debug && strip app && objcopy --add-gnu-debuglink=app.debug app"


def failure_after(program, directory, build):
    (directory / "store.h").write_text(HEADER)
    (directory / "app.c").write_text(MAIN)
    (directory / "s.yaml").write_text("{scenario: s, cluster: {nodes: 1}, programs: {app: {node: 1, run: [./app], client_rules: true}},"
                                      " steps: [start: all, run: app, wait: 1s]}")
    subprocess.run(f"gcc -g app.c -o app {build}", shell=True, cwd=directory, check=True)
    return votesim(program, "run", "--programs", "s.yaml", cwd=directory).stderr


@pytest.mark.parametrize("build", ["", "-fsanitize=address", f"&& {SPLIT}", f"-fsanitize=address && {SPLIT} && mkdir .debug && mv app.debug .debug"],
                         ids=["plain", "sanitizer", "separate", "sanitizer and separate"])
def test_each_frame_has_its_own_file(program, tmp_path, build):
    text = failure_after(program, tmp_path, build)
    assert "#0 store at store.h:3" in text and "#1 main at app.c:2" in text and "app.c:3" not in text, text


def test_the_debug_file_of_another_build_is_ignored(program, tmp_path):
    text = failure_after(program, tmp_path, f"&& {SPLIT} && gcc -g -Dstore=other app.c -o app.debug")
    assert "#0 app+0x" in text and "store.h" not in text, text
