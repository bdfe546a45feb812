"""`make lint` reports errors in new files, and ignores older files even after they are moved."""

import os
import subprocess
import sys

import pytest

from harness.lint import older
from harness.support import ROOT

pytestmark = pytest.mark.needs("flake8, mypy, clang-tidy and clang-format")


def lint(*files: str) -> subprocess.CompletedProcess:
    return subprocess.run([sys.executable, "-m", "harness.lint", *files], cwd=ROOT, capture_output=True, text=True)


@pytest.mark.parametrize("name, text, message", [
    ("wrong.py", "import os\n", "F401"),
    ("test_wrong.py", "import os\n", "F401"),
    ("wrong.py", "def half(number):\n    return number / 2\n", "missing a type annotation"),
    ("wrong.c", "int f(int x);\nint f(int x)\n{\n\tint y;\n\n\treturn x + y;\n}\n", "clang-analyzer-core.UndefinedBinaryOperatorResult"),
    ("wrong.c", "#include <stdlib.h>\n\nint f(int x);\nint f(int x)\n{\n\tchar *buffer = malloc(4);\n\n\tif (!buffer || x)\n\t\treturn 1;\n"
                "\tfree(buffer);\n\treturn 0;\n}\n", "clang-analyzer-unix.Malloc"),
    ("wrong.h", "static inline int same(int x)\n{\n\treturn x == x;\n}\n", "misc-redundant-expression"),
    ("wrong.c", "int  x;\n", "clang-format"),
])
def test_a_new_file_with_an_error_fails(tmp_path, name, text, message):
    path = tmp_path / name
    path.write_text(text)
    done = lint(str(path))
    assert done.returncode == 1 and message in done.stderr and str(path) in done.stderr, done.stdout + done.stderr
    assert done.stdout == "lint: 1 new file, errors found\n"


def test_clean_files_pass(tmp_path):
    (tmp_path / "right.py").write_text("def half(number: int) -> int:\n    return number // 2\n")
    (tmp_path / "right.c").write_text("int half(int number);\nint half(int number)\n{\n\treturn number / 2;\n}\n")
    done = lint(str(tmp_path / "right.py"), str(tmp_path / "right.c"))
    assert (done.returncode, done.stdout, done.stderr) == (0, "lint: 2 new files, no errors found\n", "")


def test_an_older_file_stays_older_when_moved(tmp_path):
    """Covers a committed move, an uncommitted move, and a new file."""
    def git(*arguments: str) -> None:
        subprocess.run(["git", "-c", "user.name=a", "-c", "user.email=a@example.org", *arguments], cwd=tmp_path, check=True, capture_output=True)

    for name in ("a.c", "b.py", "stays.c"):
        (tmp_path / name).write_text(f"// {name}\n" * 9)
    os.makedirs(tmp_path / "harness" / "lint")
    (tmp_path / older.LIST).write_text("b.py\n")
    git("init", "-q")
    git("add", ".")
    git("commit", "-q", "-m", "all")
    older.update(str(tmp_path), "HEAD")
    assert (tmp_path / older.LIST).read_text() == older.HEADING + "a.c\nb.py\nstays.c\n"
    git("mv", "a.c", "aa.c")
    git("commit", "-q", "-a", "-m", "moved")
    git("mv", "b.py", "bb.py")
    (tmp_path / "new.c").write_text("int x;\n")
    assert older.new_files(str(tmp_path)) == ["new.c"]
    older.update(str(tmp_path), "")
    assert (tmp_path / older.LIST).read_text() == older.HEADING + "aa.c\nbb.py\nstays.c\n"
