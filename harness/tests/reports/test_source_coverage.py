"""Code coverage of mixed builds and of C++, the names of its files, and the page of a source."""

import html
import itertools
import json
import os
import re
import subprocess

import pytest

from harness.support import ROOT, need, npm, votesim

from .test_coverage_sum import add, counts, record, report, write

__all__ = ["add"]

ONCE = "scenario: s\ncluster: {nodes: 1}\nsteps: [start: all, run: {node: 1, command: %s}]\n"


def branches(*hits):
    return record("/p/a.c", "DA:1,1 " + " ".join(f"BRDA:1,0,{rank},{count}" for rank, count in enumerate(hits)))


@pytest.mark.parametrize("names", ["abc", "bca", "acb"])
def test_branches_add_up_only_between_lists_of_one_length(add, tmp_path, names):
    write(tmp_path, dict(zip(names, [branches(0, 1, 0, 0), branches(0, 0, 0, 1), branches(1, 0)])) | {"lines": branches()})
    assert add(*names[:2], "lines").stderr == add(*names, "--coverage-exclude=a.c").stderr == ""
    warning = add(*names).stderr
    assert warning.count("\n") == 1 and f" {names[2]} " in warning and "list different branches at a.c:1" in warning
    assert counts(tmp_path / "total/lcov.info") == {"/p/a.c": {"DA:1,3", *(f"BRDA:1,0,{rank},{rank % 2}" for rank in range(4))}}


@pytest.mark.parametrize("entries, covered, branches, excluded", [
    ("0,0,1 0,1,0", 1, 2, 0), ("0,0,1 U0,1,0", 1, 1, 1), ("fU0,0,0 0,1,1", 1, 1, 1), ("U0,!a,5 0,a,0", 0, 1, 1), ("U0,0,0 0,0,0 0,1,1", 1, 1, 1),
    ("0,0,0 0,1,1 eU0,2,0", 0, 1, 0), ("fU0,0,0 e0,1,0 0,2,0", 0, 1, 1),
])
def test_a_branch_that_lcov_flags_as_unreachable_is_left_out(add, tmp_path, entries, covered, branches, excluded):
    write(tmp_path, {"a": record("/p/a.c", "DA:1,1 " + " ".join(f"BRDA:1,{entry}" for entry in entries.split()))})
    add("a", output="part")
    add("part")
    file, = report(tmp_path / "total")["files"]
    assert (file["branches_covered"], file["branches"], report(tmp_path / "total")["excluded"]["branches"]) == (covered, branches, excluded)


@pytest.mark.needs("a compiler", "virtual nodes")
def test_two_builds_in_one_run(program, tmp_path):
    write(tmp_path, {"a.c": "int main(int count, char **words)\n{\nif (TEST)\nreturn 1;\nreturn 0;\n}\n", "s.yaml": ONCE % "./one; ./two; true"})
    for name, condition in ("one", "count > 1 && words[1]"), ("two", "count"):
        subprocess.run(["gcc", "--coverage", f"-DTEST={condition}", "a.c", "-o", name], cwd=tmp_path, check=True)
    done = votesim(program, "run", "--programs", "--coverage=out", "s.yaml", cwd=tmp_path)
    file, = report(tmp_path / "out")["files"]
    assert (file["branches_covered"], file["branches"], file["missing"]) == (1, 4, "") and "two list different branches at a.c:3" in done.stderr


NAMES = """#include <iostream>
#include <string>
int main(int count, char **words)
{
    std::string name = std::string("node") + words[0];
    if (name.size() > 1000)
        std::cout << name << std::endl;
    return 0;
}
"""


COROUTINES = """#include <coroutine>
struct job { struct promise_type {
    job get_return_object() { return {}; } void return_void() {} void unhandled_exception() {}
    std::suspend_never initial_suspend() { return {}; } std::suspend_never final_suspend() noexcept { return {}; } }; };
template <class T> job twice(T &value) // MARK
{
    if (value > 9)
        value = 0;
    co_return;
}
int main(int count, char **)
{
    auto later = [&]() -> job { // MARK
        co_return;
    };
    twice(count), later();
}
"""


@pytest.mark.needs("g++", "clang", "virtual nodes")
@pytest.mark.parametrize("compiler, mark, status", [
    ("g++ --coverage", "", 2), ("g++ --coverage -O2", "", 2), ("g++ --coverage", "LCOV_EXCL_LINE", 0),
    ("clang++ -fprofile-instr-generate -fcoverage-mapping", "", 1),
])
def test_coroutines_that_gcov_leaves_out_are_named_and_meet_no_threshold(program, add, tmp_path, compiler, mark, status):
    need(compiler.split()[0], "g++ clang")
    write(tmp_path, {"a&.cc": COROUTINES.replace("MARK", mark), "s.yaml": ONCE % "./a"})
    subprocess.run([*compiler.split(), "-std=c++20", "a&.cc", "-o", "a"], cwd=tmp_path, check=True)
    done = votesim(program, "run", "--programs", "--coverage=out", "--coverage-min=lines=100", "--markdown=summary", "s.yaml", cwd=tmp_path)
    assert done.returncode == status, done.stdout + done.stderr
    words = "the coroutines at a&.cc:5, a&.cc:13 are not measured by gcov, but clang measures them"
    texts = [done.stdout, done.stderr, add("out", "--coverage-min=lines=100", status=status).stdout, report(tmp_path / "out")["excluded_text"] or "",
             (tmp_path / "summary").read_text().replace("\\&", "&"), (tmp_path / "out/code/index.html").read_text().replace("&amp;", "&")]
    assert {words in text for text in texts} == {status == 2}
    assert (tmp_path / "out/code/1-a_.cc.html").read_text().count("not measured by gcov") == 2 * (status == 2)
    add("out", "--coverage-min=functions=1")


def test_a_directory_has_only_the_results_of_its_last_run(program, add, tmp_path):
    write(tmp_path, {"a.c": "int a;\n", "in/unit": record("a.c", "DA:1,1"), "s.yaml": "scenario: s\ncluster: {nodes: 1}\nsteps: [start: all]\n"})
    add("in/unit")
    (tmp_path / "total/notes.txt").write_text("mine")
    assert {"code", "lcov.info", "cobertura.xml"} < {path.name for path in (tmp_path / "total").iterdir()}
    assert votesim(program, "run", "--coverage", "total", "s.yaml", cwd=tmp_path).returncode == 0
    assert {path.name for path in (tmp_path / "total").iterdir()} == {"coverage.html", "coverage.json", "notes.txt"}


@pytest.mark.needs("g++", "virtual nodes")
def test_edges_for_exceptions_are_no_gaps(program, add, tmp_path):
    write(tmp_path, {"a.cc": NAMES, "s.yaml": ONCE % "./a"})
    subprocess.run(["g++", "--coverage", "a.cc", "-o", "a"], cwd=tmp_path, check=True)
    done = votesim(program, "run", "--programs", "--coverage=out", "s.yaml", cwd=tmp_path)
    subprocess.run(["./a"], cwd=tmp_path, check=True)
    source, = (each for each in json.loads(subprocess.check_output(["gcov", "-jtb", "a.gcda"], cwd=tmp_path))["files"] if each["file"] == "a.cc")
    edges = [(line["line_number"], rank, edge) for line in source["lines"] for rank, edge in enumerate(line["branches"])]
    throws = sum(edge["throw"] for *_, edge in edges)
    assert throws > 2 and f"excluded: {throws} edges for exceptions" in done.stdout, done.stdout
    # As lcov 1 writes it, without a mark on those edges.
    write(tmp_path, {"unit": record(tmp_path / "a.cc", " ".join([f"DA:{line['line_number']},{line['count']}" for line in source["lines"]]
                                                                + [f"BRDA:{line},0,{rank},{edge['count']}" for line, rank, edge in edges]))})
    for name, inputs in ("total", ["unit", "out"]), ("reversed", ["out", "unit"]):
        assert add(*inputs, output=name).stderr == ""
    for name in "out", "total", "reversed":
        file, = report(tmp_path / name)["files"]
        assert (file["branches_covered"], file["branches"], report(tmp_path / name)["exception_edges"]) == (1, 2, throws)


@pytest.mark.parametrize("header, is_counted", [
    ("/usr/include/stdlib.h", False), ("/opt/rh/gcc-toolset-14/root/usr/include/c++/14/bits/move.h", False),
    ("/opt/conda/lib/gcc/x86_64-conda-linux-gnu/16.2.0/include/c++/bits/move.h", False), ("/opt/llvm/include/c++/v1/string", False),
    ("/opt/conda/x86_64-conda-linux-gnu/sysroot/usr/include/stdlib.h", False), ("/opt/warden/lib/include/c++/role.h", True)])
def test_the_headers_of_a_compiler_are_left_out_under_any_prefix(add, tmp_path, header, is_counted):
    write(tmp_path, {"unit": record(tmp_path / "a.cc", "DA:1,1") + record(header, "DA:1,0")})
    add("unit")
    assert len(report(tmp_path / "total")["files"]) == 1 + is_counted


CONDITIONS = """int sink;
void decide(int yes, int no)
{
    if (no) /* never true */
        sink++;
    if (!no) { /* never false */
        sink++;
    } else {
        sink--;
    }
    while (no) /* never true */
    {
        int unused;

        sink++;
    }
    if (yes && no) /* never true */
        sink++;
    if (yes || no) /* 3 of 4 branches never taken */
        sink++;
    if (yes) sink++; /* 1 of 2 branches never taken */
    for (int i = 0; i < 2; i++)
        if (yes) /* never false */
            sink++;
}
int main(void) { decide(1, 0); }
"""


@pytest.mark.needs("a compiler", "virtual nodes")
@pytest.mark.parametrize("compiler", ["gcc --coverage", "/usr/bin/gcc --coverage", "clang -fprofile-instr-generate -fcoverage-mapping",
                                      "clang-22 -fprofile-instr-generate -fcoverage-mapping"])
def test_a_missed_branch_says_which_outcome_is_missing(program, tmp_path, compiler):
    write(tmp_path, {"a.c": CONDITIONS, "s.yaml": ONCE % "./a"})
    subprocess.run([*compiler.split(), "-g", "a.c", "-o", "a"], cwd=tmp_path, check=True)
    votesim(program, "run", "--programs", "--coverage=out", "s.yaml", cwd=tmp_path)
    marks = re.findall(r'<tr id="L(\d+)".*<mark>(.*)</mark>', (tmp_path / "out/code/1-a.c.html").read_text())
    assert marks == [(str(number), mark) for number, line in enumerate(CONDITIONS.splitlines(), 1) for mark in re.findall(r"/\* (.*) \*/", line)]


@pytest.mark.needs("c++filt")
def test_mangled_and_demangled_names_are_one_function(program, add, tmp_path):
    write(tmp_path, {"lcov": record("/one/a.cc", "FN:1,_ZN1E4leadERSo FN:2,_ZN1E6resignEv DA:1,0"),
                     "gcovr": record("/two/a.cc", "FN:1,E::lead(std::ostream&) FNDA:1,E::lead(std::ostream&) FN:2,E::resign() DA:1,1")})
    summary = "(1 of 2); never called: E::resign()\n"
    assert summary in add("-v", "lcov", "gcovr").stdout and ">E::resign()<" in (tmp_path / "total/code/1-a.cc.html").read_text()
    without_tools = subprocess.run([os.path.join(ROOT, program), "coverage", "-v", "total", "gcovr"], cwd=tmp_path, env={"PATH": str(tmp_path)},
                                   capture_output=True, text=True, check=True)
    assert summary in without_tools.stdout


@pytest.mark.parametrize("other, pattern", itertools.product(["p/src/b.c", "p/tests/t.c", "sdk/sdk.h"], ["src/third/*", "../p/src/third/*"]))
def test_another_file_changes_no_name_and_no_pattern(add, tmp_path, other, pattern):
    write(tmp_path, {"p/info": "".join(record(tmp_path / path, "DA:1,1") for path in ("p/src/a.c", "p/src/third/x.c", other))})
    add("info", f"--coverage-exclude={pattern}", cwd="p")
    assert [file["name"] for file in report(tmp_path / "total")["files"]] == ["src/a.c", other[2:] if other[0] == "p" else str(tmp_path / other)]


@pytest.mark.parametrize("other, pattern", [("p/src/b.c", "third/*"), ("sdk/sdk.h", "p/src/third/*"), ("sdk/sdk.h", "sdk/*")])
def test_patterns_from_the_common_directory_match(add, tmp_path, other, pattern):
    write(tmp_path, {"p/info": "".join(record(tmp_path / path, "DA:1,1") for path in ("p/src/third/x.c", other))})
    assert "including 1 whole file" in add("info", f"--coverage-exclude={pattern}", cwd="p").stdout


def test_a_header_beside_two_checkouts_does_not_keep_them_apart(add, tmp_path):
    header = record(tmp_path / "sdk/sdk.h", "DA:1,1")
    write(tmp_path / "one", {"main.c": "", "a": record("main.c", "DA:1,0") + header, "b": record(tmp_path / "two/main.c", "DA:1,1") + header})
    add("a", "b", "--coverage-min=lines=100", cwd="one")


# Each line of a source, and its coloured parts.
LINES = {
    "#include <a.h>": ["directive #include", "string <a.h>"],
    "int iffy = 1'000; /* if \"": ["keyword int", "number 1'000", 'comment /* if "'],
    "</td><script> */\treturn '\"';": ["comment </td><script> */", "keyword return", "string '\"'"],
    'f("\\" // &amp; é"); // more \\': ['string "\\" // &amp; é"', "comment // more \\"],
    "while": ["comment while"],
    'throw R"x(a)"': ["keyword throw", 'string R"x(a)"'],
    'b)x" < c;': ['string b)x"'],
}


@pytest.fixture
def page(add, tmp_path):
    """Of 2,002 lines. Each hundredth did not run, and line 50 has a branch that was not taken."""
    write(tmp_path, {"a.cc": "".join(f"{line}\r\n" for line in LINES) * 286, "in/<unit>": record("a.cc", "DA:1,1 BRDA:50,0,0,0"),
                     "in/probe": record("a.cc", " ".join(f"DA:{line},{line % 100}" for line in range(1, 2001)))})
    add("in/probe", "in/<unit>")
    return (tmp_path / "total/code/1-a.cc.html").read_text()


def test_the_source_is_coloured_and_stays_exact(page):
    for row, (line, parts) in zip(re.findall('<tr id="L.*', page), list(LINES.items()) * 286, strict=True):
        source = row.split("<td>")[-2]
        assert html.unescape(re.sub("</?span.*?>|<mark>.*", "", source)) == line and "<script" not in source
        assert [f"{kind} {html.unescape(text)}" for kind, text in re.findall('<span class="(.*?)">(.*?)</span>', source)] == parts


def test_each_gap_has_a_link_and_each_line_names_its_inputs(page):
    gaps = [50, *range(100, 2001, 100)]
    assert sorted(map(int, re.findall(r'href="#L(\d+)"', page.partition("</header>")[0]))) == gaps
    assert list(map(int, re.findall(r'"#L(\d+)">next', page))) == gaps[1:]
    inputs = re.findall("<td>([^<]*)</tr>", page)
    assert (inputs[0], inputs[1], inputs[99]) == ("&lt;unit&gt;, probe", "probe", "")


@pytest.mark.release("a browser")
def test_the_page_in_a_browser(page, tmp_path):
    need("chromium", "chromium")
    subprocess.run(["node", f"{ROOT}/reports/coverage/look_source.mjs", tmp_path / "total/code/1-a.cc.html"], cwd=npm("reports/html"), check=True)
