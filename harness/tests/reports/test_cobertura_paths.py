"""CI servers join a <source> and a filename of cobertura.xml, and look for the result in the repository."""

from xml.etree import ElementTree

import pytest

from harness.support import CLEAN, votesim

SOURCES = ["project/build/version.c", "project/src/set.c"]


@pytest.mark.parametrize("root, directory, files, expected", [
    (".git", "project/build", SOURCES, {"project/": ["build/version.c", "src/set.c"]}),
    (".git", "project/src", SOURCES[1:], {"project/": ["src/set.c"]}),
    ("CI_PROJECT_DIR", "project/build", SOURCES[1:], {"project/": ["src/set.c"]}),
    (".git", "project", [*SOURCES[1:], "vendor/a/x.c", "vendor/y.c"], {"project/": ["src/set.c"], "vendor/": ["a/x.c", "y.c"]}),
    (None, "project/build", SOURCES, {"project/": ["build/version.c", "src/set.c"]}),
    (None, "project", SOURCES[1:], {"project/": ["src/set.c"]}),
])
def test_each_filename_is_relative_to_a_source(program, tmp_path, root, directory, files, expected):
    for name in [directory, *["project/.git"] * (root == ".git")]:
        (tmp_path / name).mkdir(parents=True, exist_ok=True)
    (tmp_path / "unit.info").write_text("".join(f"SF:{tmp_path}/{file}\nDA:1,1\nend_of_record\n" for file in files))
    environment = CLEAN | ({root: str(tmp_path / "project")} if root == "CI_PROJECT_DIR" else {})
    done = votesim(program, "coverage", "-o", tmp_path / "out", tmp_path / "unit.info", cwd=tmp_path / directory, env=environment)
    assert done.returncode == 0, done.stderr
    report = ElementTree.parse(tmp_path / "out/cobertura.xml")
    assert [source.text for source in report.iter("source")] == [f"{tmp_path}/{source}" for source in expected]
    assert [each.get("filename") for each in report.iter("class")] == sum(expected.values(), [])
