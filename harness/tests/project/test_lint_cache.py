"""make lint checks a C file again after any change that can affect the result."""

import pytest

from harness.lint.passed_files import PassedFiles

SOURCES = {"src/a.c": '#include "near.h"\n#include <stdio.h>\n', "src/near.h": "#include <far.h>\n", "far.h": '#include "src/near.h"\n', "other.h": ""}


@pytest.mark.parametrize("edited", SOURCES)
def test_a_pass_holds_until_the_file_or_one_of_its_headers_changes(tmp_path, edited):
    (tmp_path / "src").mkdir()
    for name, text in SOURCES.items():
        (tmp_path / name).write_text(text)
    PassedFiles(tmp_path, ["."], b"1").add("src/a.c")
    assert "src/a.c" not in PassedFiles(tmp_path, ["."], b"2")
    (tmp_path / edited).write_text(SOURCES[edited] + "int more;\n")
    assert ("src/a.c" in PassedFiles(tmp_path, ["."], b"1")) == (edited == "other.h")
