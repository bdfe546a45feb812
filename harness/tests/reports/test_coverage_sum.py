"""votesim coverage: the sum of directories and tracefiles, exclusions, and inputs that must not be added up."""

import glob
import json
import re
import shutil
import tarfile

import pytest

from harness.support import ROOT, WITH_PROGRAMS, votesim


def record(path, entries):
    return "\n".join([f"SF:{path}", *entries.split(), "end_of_record\n"])


def counts(tracefile):
    records = re.findall(r"^SF:(.*?)$(.*?)^end_of_record", tracefile.read_text(), re.M | re.S)
    return {path: set(re.findall(r"^(?:DA|BRDA|FN|FNDA):.*", text, re.M)) for path, text in records}


def write(directory, files):
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text)


def report(directory):
    return json.loads((directory / "coverage.json").read_text())


@pytest.fixture
def add(program, tmp_path):
    def run(*arguments, status=0, output="total", cwd="."):
        done = votesim(program, "coverage", "-o", str(tmp_path / output), *arguments, cwd=tmp_path / cwd)
        assert done.returncode == status, done.stdout + done.stderr
        return done
    return run


@pytest.mark.parametrize("dialect", [
    "FN:1,f FNDA:2,f DA:1,2 DA:2,0 BRDA:1,0,1,2 BRDA:1,0,0,0",
    "FN:1,3,f FNDA:2,f DA:1,2,c2VhbA DA:2,0 BRDA:1,4,0,- BRDA:1,f5,0,2 BRDA:1,6,0,1 BRDA:1,e6,1,0 LF:2",
    "FNL:0,1,3 FNA:0,2,f DA:1,2 DA:2,0 BRDA:1,0,g(a,b),0 BRDA:1,0,!g(a,b),2 MCDC:1,2,t,1,0,a #comment",
    "FN:1,a.c:f FNDA:2,a.c:f DA:1,1 DA:1,1 DA:2,0 BRDA:1,0,0,0 BRDA:1,0,1,1 BRDA:1,0,1,1",
])
def test_lines_branches_and_functions_add_up(add, tmp_path, dialect):
    write(tmp_path, {"a": record("/p/a.c", "FN:1,f FNDA:1,f DA:1,1 DA:2,1 BRDA:1,0,0,1 BRDA:1,0,1,0"), "b": record("/p/a.c", dialect)})
    add("a", output="part")
    add("b", "part", "--coverage-min=branches=100", "--coverage-min=functions=100")
    assert counts(tmp_path / "total/lcov.info") == {"/p/a.c": set("FN:1,f FNDA:3,f DA:1,3 DA:2,1 BRDA:1,0,0,1 BRDA:1,0,1,2".split())}


def test_a_directory_has_only_the_files_of_the_last_command(program, add, tmp_path):
    write(tmp_path, {"two": record("/p/a.c", "DA:1,1") + record("/p/b.c", "DA:1,1"), "one": record("/p/b.c", "DA:1,1"), "total/code/mine.html": "",
                     "s.yaml": "scenario: s\ncluster: {nodes: 1}\nsteps: [start: all]\n", "other/lcov.info": "of another tool"})

    def files(name):
        return sorted(str(path.relative_to(tmp_path / name)) for path in (tmp_path / name).rglob("*") if path.is_file())

    add("two")
    add("one")
    assert [name for name in files("total") if name.startswith("code/")] == ["code/1-b.c.html", "code/index.html", "code/mine.html", "code/sources.json"]
    for name, kept in ("total", "code/mine.html"), ("other", "lcov.info"):
        assert votesim(program, "run", "--coverage", name, "s.yaml", cwd=tmp_path).returncode == 0
        assert files(name) == sorted([kept, "coverage.html", "coverage.json"])


def figures(directory):
    stored = report(directory)
    for cell in (cell for table in stored["tables"] for cell in table["covered"]):
        cell["scenarios"] = sorted(list(stored["scenarios"][i].values()) for i in cell["scenarios"])
    return stored | {"scenarios": len(stored["scenarios"])}


@pytest.mark.parametrize("pattern", ["flags/[a-e]*.yaml", pytest.param("*/", marks=pytest.mark.full)])
@pytest.mark.needs("time")
def test_four_shards_give_the_figures_of_one_run_in_any_order(program, add, tmp_path, pattern):
    files = [path for path in sorted(glob.glob(f"{ROOT}/scenarios/{pattern}")) if path.endswith(".yaml") or glob.glob(f"{path}*.yaml")]
    files = [path for path in files if not path.endswith(WITH_PROGRAMS)]
    for name, part in {"whole": files, **{str(i): files[i::4] for i in range(4)}}.items():
        assert votesim(program, "run", "-q", f"--coverage={tmp_path / name}", *part).returncode == 0
    add(*"0123")
    add(*"2031", output="other")
    assert figures(tmp_path / "total") == figures(tmp_path / "whole") and report(tmp_path / "total") == report(tmp_path / "other")


def test_a_threshold_applies_to_the_sum_of_the_shards_and_not_to_each(program, add, tmp_path):
    def run(shard, minimum):
        return votesim(program, "run", "-q", f"--shard={shard}", f"--coverage={tmp_path / shard[0]}", f"--coverage-min=CURRENT={minimum}",
                       f"{ROOT}/scenarios/flags/changes.yaml", f"{ROOT}/scenarios/flags/changes-only.yaml")

    whole = run("1/1", 100)
    assert whole.returncode == 1 and "not applied" not in whole.stdout
    for shard in "1/2", "2/2":
        done = run(shard, 100)
        assert done.returncode == 0 and "thresholds: not applied to a shard" in done.stdout
        assert report(tmp_path / shard[0])["thresholds"] == []
    add("1", "2", "--coverage-min=CURRENT=100", status=1)


@pytest.mark.needs("time")
def test_directories_of_1_3_0_add_up(add, tmp_path):
    with tarfile.open(f"{ROOT}/harness/tests/data/formats/coverage-6.tar.gz") as archive:
        archive.extractall(tmp_path)
    add("probe", "run")
    total, probe, run = (report(tmp_path / name) for name in ("total", "probe", "run"))
    assert total["runs"] == probe["runs"] + run["runs"] and [each["name"] for each in total["programs"]] == ["app"]
    lines, snapshots = zip(*((sum(file["lines_covered"] for file in each["files"]), each["programs"][0]["behaviours"][0]["count"])
                             for each in (total, probe, run)))
    assert lines[0] > max(lines[1:]) and snapshots[0] == sum(snapshots[1:])
    assert "no input lists functions" in add("run", "--coverage-min=functions=0", status=2).stderr


@pytest.mark.needs("time")
@pytest.mark.parametrize("version", [7, 8])
def test_directories_of_a_release_give_its_sum(add, tmp_path, version):
    with tarfile.open(f"{ROOT}/harness/tests/data/formats/coverage-{version}.tar.gz") as archive:
        archive.extractall(tmp_path)
    add("probe", "run")
    total, released = report(tmp_path / "total"), report(tmp_path / "sum")
    assert total["files"] and all(total[key] == released[key] for key in ("runs", "files"))
    # The figure of version 7 had the errors that corosync never sends.
    counts, stored = ([(entry.get("name"), entry.get("call"), entry.get("error"), entry["count"]) for program in each["programs"]
                       for entry in program["behaviours"] + program["errors"]] for each in (total, released))
    assert counts == stored and stored


@pytest.mark.parametrize("first, second, hits", [
    ("/one/src/u.c /one/lib/u.c", "/ci/two/src/u.c /ci/two/lib/u.c", {"src/u.c": 2, "lib/u.c": 2}),
    ("/one/src/u.c /one/lib/u.c", "/two/lib/u.c", {"src/u.c": 1, "lib/u.c": 2}),
    ("/one/src/u.c /one/lib/u.c", "lib/u.c", {"src/u.c": 1, "lib/u.c": 2}),
    ("/one/src/a.c /one/lib/b.c", "/two/lib/b.c /two/tests/a.c", {"src/a.c": 1, "lib/b.c": 2, "tests/a.c": 1}),
    ("/one/src/a.c /one/lib/b.c", "/one/lib/b.c /one/tests/a.c", {"src/a.c": 1, "lib/b.c": 2, "tests/a.c": 1}),
    ("/one/src/a.c /one/lib/b.c", "/one/tests/a.c", {"src/a.c": 1, "lib/b.c": 1, "tests/a.c": 1}),
    ("/one/src/a.c /one/lib/b.c", "/one/copy/src/a.c", {"src/a.c": 2, "lib/b.c": 1}),
    ("/one/a.c /b1/gen.c /opt/x.h", "/two/a.c /b2/gen.c /opt/x.h", {"one/a.c": 2, "b1/gen.c": 2, "opt/x.h": 2}),
])
@pytest.mark.needs("time")
def test_checkouts_add_up_and_namesakes_stay_apart(add, tmp_path, first, second, hits):
    write(tmp_path, {name: "".join(record(path, "DA:1,1") for path in paths.split()) for name, paths in {"a": first, "b": second}.items()})
    add("b", "a")
    names = [file["name"] for file in report(tmp_path / "total")["files"]]
    assert dict(zip(names, counts(tmp_path / "total/lcov.info").values())) == {name: {f"DA:1,{count}"} for name, count in hits.items()}


def test_the_sources_are_found_in_the_working_directory(add, tmp_path):
    write(tmp_path, {"a": record("/one/src/a.c", "DA:1,1"), "b": record("/two/lib/b.c", "DA:1,1"), "src/a.c": "a < b\n", "lib/b.c": "b\n"})
    add("a", "b")
    assert list(counts(tmp_path / "total/lcov.info")) == [f"{tmp_path}/lib/b.c", f"{tmp_path}/src/a.c"]
    assert "a &lt; b" in (tmp_path / "total/code/2-a.c.html").read_text()


@pytest.mark.parametrize("checkout", ["one", "two"])
def test_an_edited_source_is_refused_unless_it_is_excluded(add, tmp_path, checkout):
    for name, directory in (("old", "one"), ("new", checkout)):
        write(tmp_path / directory, {"a.c": name, "info": record("a.c", "FN:1,main DA:1,1")})
        add("info", output=name, cwd=directory)
    assert f"new and old are from different versions of {checkout}/a.c" in add("old", "new", status=2).stderr and not (tmp_path / "total").exists()
    add("old", "new", "--coverage-exclude=a.c")


def test_two_programs_of_one_checkout_may_each_have_a_main_file(add, tmp_path):
    for name in ("daemon", "tool"):
        write(tmp_path, {f"{name}/src/main.c": name, "info": record(f"{name}/src/main.c", "FN:1,main FN:2,usage DA:1,1")})
        add("info", output=f"out-{name}")
    add("out-daemon", "out-tool")
    assert len(report(tmp_path / "total")["files"]) == 2


@pytest.mark.parametrize("one, other, status, message", [
    ("FN:1,f DA:1,1", "FN:3,f DA:3,1", 2, "different versions of a.c"), ("DA:1,1,b25l", "DA:1,1,dHdv", 2, "different versions of a.c"),
    ("VER:1 DA:1,1", "VER:2 DA:1,1", 2, "different versions of a.c"), ("DA:1,1", "DA:2,1", 0, "list different lines of a.c"),
    ("FN:1,f DA:1,1 DA:3,1", "FN:2,f DA:3,1", 0, "^$"),  # gcc and clang
])
def test_versions_in_tracefiles(add, tmp_path, one, other, status, message):
    write(tmp_path, {"a.c": "int f()\n{\nreturn 0;\n}\n", "a": record("a.c", one), "b": record("a.c", other)})
    assert re.search(message, add("a", "b", status=status).stderr)


@pytest.mark.parametrize("name, pattern, replacement", [
    ("lcov.info", "(?s).*", ""), ("lcov.info", "(?s)SF:/p/b.*", ""), ("lcov.info", r"end_of_record\n\Z", ""), ("lcov.info", "DA:1,1", "DA:1,x"),
    ("lcov.info", "DA:1,", "DA:99999999999,"), ("lcov.info", "SF:.*", ""), ("lcov.info", "LF", "\0"), ("lcov.info", None, None),
    ("coverage.json", '"tables.*', ""), ("coverage.json", '"runs": 0', '"runs": -1'), ("coverage.json", ".+", "{}"), ("coverage.json", None, None),
    ("coverage.json", r'"covered": \[', '"covered": [{"at": [99]}'), ("coverage.json", '"format": ', '"format": 9'), ("code/sources.json", "digest", "x"),
])
@pytest.mark.needs("time")
def test_a_damaged_input_is_named_and_nothing_is_written(add, tmp_path, name, pattern, replacement):
    write(tmp_path, {"a": record("/p/a.c", "DA:1,1") + record("/p/b.c", "DA:1,1")})
    add("a", output="part")
    file = tmp_path / "part" / name
    file.write_text(re.sub(pattern, replacement, file.read_text())) if pattern else file.unlink()
    done = add("a", "part", "--markdown=summary", status=2)
    assert f"part/{name}" in done.stderr and done.stderr.count("\n") == 1 and {path.name for path in tmp_path.iterdir()} == {"a", "part"}


def test_the_output_cannot_replace_an_input(add, tmp_path):
    write(tmp_path, {"a": record("/p/a.c", "DA:1,1")})
    add("a")
    add("a", "total", status=2)
    assert counts(tmp_path / "total/lcov.info") == {"/p/a.c": {"DA:1,1"}}


@pytest.mark.parametrize("tool", ["LCOV", "GCOVR", "GCOV"])
def test_markers_exclude_also_when_the_source_is_gone(add, tmp_path, tool):
    markers = ["LINE", "START", "", "STOP", "BR_LINE", "BR_START", "", "BR_STOP", "START", ""]
    write(tmp_path, {"src/a.c": "".join(f"f(); // {tool}_EXCL_{marker}\n" for marker in markers),
                     "a": record(tmp_path / "src/a.c", "FN:3,f " + " ".join(f"DA:{i},0 BRDA:{i},0,0,-" for i in range(1, 11)))})
    assert "a.c:9: this range excludes nothing" in add("a", output="part").stderr
    shutil.rmtree(tmp_path / "src")
    assert "excluded: 3 lines, 6 branches and 1 function\n" in add("a", "part").stdout
    assert list(counts(tmp_path / "total/lcov.info").values()) == [{f"DA:{i},0" for i in range(4, 11)} | {f"BRDA:{i},0,0,-" for i in (4, 8, 9, 10)}]


def test_patterns_match_the_paths_that_the_report_shows(add, tmp_path):
    write(tmp_path, {"a": record("/p/src/a.c", "DA:1,1") + record("/p/third_party/x/b.c", "DA:1,0 DA:2,0")})
    done = add("a", "--coverage-min=lines=80", "--coverage-exclude=b.c", status=1)
    assert "'b.c' matches no file" in done.stderr and "threshold for lines: 80.0 %, missed with 33.3 %" in done.stdout
    add("a", "--coverage-exclude=third_party/*", output="part")
    done = add("part", "--coverage-min=lines=100", "--markdown=-")
    assert "Excluded: 2 lines, 0 branches and 0 functions, including 1 whole file." in done.stdout and " src/a.c\n" in done.stderr
    assert "all code is excluded" in add("a", "--coverage-exclude=*", "--coverage-min=lines=0", status=2).stderr
    assert "cannot be checked" in add("a", "--coverage-min=flags=0", status=2).stderr
