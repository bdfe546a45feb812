"""What CI systems read of a run: every format, from runs that hold, fail, show a hazard, and will not come to rest, from files
with mistakes, and from texts that try to be something else than text."""

import html.parser
import json
import os
import re
import subprocess

import jsonschema
import pytest
import yaml
from lxml import etree
from markdown_it import MarkdownIt

from harness.conform import results as telling
from harness.tests.schemas import strict
from harness.support import NAMED, ROOT, missing, need, votesim

HEAD = "cluster: {nodes: 2, quorum: {two_node: 1}}\nsteps:\n  - start: all\n  - trackstart: {node: 1, client: a}\n"
FILES = {
    "good/holds.yaml": f"scenario: holds\n{HEAD}",
    "good/hazard.yaml": f"scenario: hazard\n{HEAD}  - partition: [[1], [2]]\ntags: [H3]\n",
    "bad,1/fails.yaml": f"scenario: 'fails # | <b>: 100%'\n{HEAD}  - name: 'it | dies'\n    crash: 2\n"
                        "    expect: {quorate: {1: false}, callbacks: {a: [nodelist: {members: [1, 2]}]}}\n",
    "bad,1/inert.yaml": f"scenario: inert\n{HEAD}  - heal: all\n",
}
FORMATS = ["junit", "json", "tap", "markdown", "github", "gitlab"]


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp("reports")
    for name, text in FILES.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_text(text)
    return folder


@pytest.fixture(scope="module")
def reports(program, folder) -> dict[str, str]:
    """By format, what one run writes of all files."""
    options = [option for name in FORMATS for option in (f"--{name}", name)]
    assert votesim(program, "run", *options, "good", "bad,1", cwd=folder).returncode == 1
    return {name: (folder / name).read_text() for name in FORMATS}


def test_junit_is_what_its_schema_says(reports):
    schema = etree.XMLSchema(etree.parse(f"{ROOT}/reports/junit.xsd"))
    schema.assertValid(etree.fromstring(reports["junit"].encode()))
    broken = reports["junit"].replace("<failure type", "<failure kind", 1)
    assert broken != reports["junit"] and not schema.validate(etree.fromstring(broken.encode()))


def test_json_is_what_its_schema_says(reports):
    results = json.loads(reports["json"])
    jsonschema.validate(results, strict("results"))
    assert results["summary"] | {"callbacks": 0} == {
        "passed": False, "files": 4, "runs": 4, "failed": 1, "with_finding": 0, "with_hazard": 1, "with_warning": 0, "vacuous": 0, "inert": 1, "callbacks": 0}
    by_name = {run["scenario"]: run for run in results["runs"]}
    failed = by_name["fails # | <b>: 100%"]
    assert (failed["theme"], failed["failed"], failed["path"]) == ("bad,1", True, "bad,1/fails.yaml")
    first = failed["verdicts"][0]
    assert (first["kind"], first["line"], first["column"], first["step"], first["node"]) == ("expectation", 8, 24, 2, 1)
    assert first["expected"] == "node 1 is not quorate"
    hazard = next(verdict for verdict in by_name["hazard"]["verdicts"] if verdict["kind"] == "hazard")
    assert hazard["hazard"] == 3 and hazard["rule"] == "I1" and "exercised" in failed and failed["exercised"]["I5"] > 0


def test_tap_is_understood_by_perls_harness(reports, folder):
    script = ("use TAP::Parser; local $/; my $p = TAP::Parser->new({tap => <STDIN>}); $p->run; "
              "print join(',', scalar $p->passed, scalar $p->failed, $p->tests_planned, scalar $p->parse_errors), qq{\\n};")
    done = subprocess.run(["perl", "-e", script], input=reports["tap"], capture_output=True, text=True, check=True)
    assert done.stdout == "3,1,4,0\n", done.stderr
    assert "# hazard H3, line " in reports["tap"] and "# this step changed nothing, line " in reports["tap"]
    blocks = [yaml.safe_load(text) for text in re.findall(r"^  ---\n(.*?)^  \.\.\.\n", reports["tap"], re.S | re.M)]
    assert len(blocks) == 4
    failures = next(block for block in blocks if "failures" in block)["failures"]
    assert failures[0] == {"rule": "expectation", "line": 8, "column": 24, "step": 2,
                           "expected": "node 1 is not quorate", "came": failures[0]["came"], "why": "two_node: one vote is enough"}


class Page(html.parser.HTMLParser):
    """The words of a page by the element they stand in."""

    def __init__(self, text: str):
        super().__init__()
        self.words: dict[str, list[str]] = {}
        self.inside: list[str] = []
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        self.inside.append(tag)
        self.words.setdefault(tag, []).append("")

    def handle_endtag(self, tag):
        self.inside.pop()

    def handle_data(self, data):
        if self.inside:
            self.words[self.inside[-1]][-1] += data


def test_markdown_reads_as_meant(reports):
    page = Page(MarkdownIt().enable("table").render(reports["markdown"]))
    assert page.words["h2"] == ["votesim: 1 of 4 runs failed; 1 with a hazard"]
    assert page.words["h3"] == ["fails # | <b>: 100%", "Hazards", "Steps that changed nothing"]
    assert page.words["td"][:3] == ["bad,1", "2", "1"] and page.words["td"][7:11] == ["good", "2", "0", "1"]
    assert page.words["code"][0].splitlines()[0] == "expected  node 1 is not quorate"
    assert any("step 2 (it | dies)" in text for text in page.words["p"] + page.words.get("li", []))
    assert page.words["code"][1].splitlines()[1] == "          1. nodelist: {members: [1, 2]}"


def test_github_shows_failures_beside_their_lines(reports):
    lines = reports["github"].splitlines()
    assert lines[0].startswith("::error file=bad%2C1/fails.yaml,line=8,col=24,title=fails # | <b>%3A 100%25::expected node 1 is not quorate%0Agot ")
    assert [line.split(" ")[0] for line in lines] == ["::error", "::error", "::warning", "::warning"]


MANY = """\
scenario: many
cluster: {nodes: 2, quorum: {two_node: 1}}
matrix: {client: [one, two, three]}
steps:
  - start: all
  - trackstart: {node: 1, client: "${client}"}
"""


@pytest.fixture(scope="module")
def many(program, tmp_path_factory) -> dict[str, str]:
    """Three runs that fail in 2,000 places each, of which 1,000 are kept."""
    folder = tmp_path_factory.mktemp("many")
    steps = "  - heal: all\n    expect: {quorate: {1: false}, members: {1: [1]}}\n" * 1000
    (folder / "many.yaml").write_text(MANY + steps)
    options = [option for name in FORMATS for option in (f"--{name}", name)]
    assert votesim(program, "run", *options, ".", cwd=folder).returncode == 1
    return {name: (folder / name).read_text() for name in FORMATS}


def github_commands(text: str) -> list[tuple[str, dict[str, str], str]]:
    """Commands as GitHub's runner reads them: name, properties, message."""
    commands = []
    for line in text.splitlines():
        head, message = re.fullmatch("::(.*?)::(.*)", line).groups()
        command, _, rest = head.partition(" ")
        found = {}
        for pair in filter(None, rest.split(",")):
            key, value = pair.split("=", 1)
            for code, character in (("%0D", "\r"), ("%0A", "\n"), ("%3A", ":"), ("%2C", ","), ("%25", "%")):
                value = value.replace(code, character)
            found[key.strip()] = value
        commands.append((command, found, message.replace("%0D", "\r").replace("%0A", "\n").replace("%25", "%")))
    return commands


def test_github_gets_as_many_annotations_as_it_shows(many):
    """Ten of a level in a step: of each run one, before the second of any, and at last how many more there are."""
    commands = github_commands(many["github"])
    errors = [(properties, message) for command, properties, message in commands if command == "error"]
    assert [command for command, _, _ in commands] == ["error"] * 10 + ["warning"] * 10
    assert [properties["title"] for properties, _ in errors[:6]] == ["many [client=one]", "many [client=two]", "many [client=three]"] * 2
    assert errors[9] == ({"title": "votesim"}, "and 5991 more failures: see the job log")
    assert errors[0][0]["file"] == "many.yaml"


def test_a_summary_is_small_enough_to_be_shown(many, program, tmp_path):
    """GitHub shows none above a mebibyte."""
    assert len(many["markdown"]) < 100_000 and "and 1980 more" in many["markdown"]
    for number in range(3000):
        (tmp_path / f"{'long' * 50}{number}").mkdir()
        (tmp_path / f"{'long' * 50}{number}" / "s.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps:\n  - start: all\n")
    many_words = "*" * 200
    fails = f"  - name: '{many_words}'\n    heal: all\n    expect: {{quorate: {{1: false}}}}\n" * 30
    (tmp_path / "fails.yaml").write_text(f"scenario: '{many_words}'\ncluster: {{nodes: 1}}\nmatrix: {{n: {list(range(1, 61))}}}\nsteps:\n  - start: all\n  - wait: ${{n}}s\n{fails}")
    assert votesim(program, "run", "--markdown", "summary.md", ".", cwd=tmp_path).returncode == 1
    text = (tmp_path / "summary.md").read_text()
    assert len(text.encode()) < 1024 * 1024 and text.startswith("## votesim: 60 of 3060 runs failed\n")
    table = Page(MarkdownIt().enable("table").render(text)).words["td"]
    assert table[:3] == [".", "60", "60"] and table[-7:-4] == ["and 2901 more", "2901", "0"]
    assert re.search(r"^and \d+ more$", text, re.M)


def test_gitlab_shows_each_failure_and_none_twice(many):
    issues = json.loads(many["gitlab"])
    assert len({issue["fingerprint"] for issue in issues}) == len(issues) == 6000


# What GitLab does with a JUnit file: Rails makes a Hash of it, and the text of a failure is shown as it is.
GITLAB = """require 'active_support'
require 'active_support/core_ext/hash'
require 'json'
suites = [Hash.from_xml(STDIN.read)['testsuites']['testsuite']].flatten
puts JSON.generate(suites.map { |suite| [suite['testcase']].flatten }.flatten)
"""


@pytest.mark.full("Rails' reader of XML")
def test_gitlab_reads_all_failures_of_a_run(reports, many):
    need("ruby", "ruby ruby-activesupport")
    if subprocess.run(["ruby", "-e", "require 'active_support'"], capture_output=True, check=False).returncode:
        missing("Rails' reader of XML", "ruby-activesupport")
    for text, runs, failures in ((reports["junit"], 4, [2]), (many["junit"], 3, [1000] * 3)):
        done = subprocess.run(["ruby", "-e", GITLAB], input=text, capture_output=True, text=True, check=True)
        cases = json.loads(done.stdout)
        assert len(cases) == runs
        assert [case["failure"].count("expected: ") for case in cases if "failure" in case] == failures
    assert (cases[0]["file"], cases[0]["classname"], cases[0]["name"]) == ("many.yaml", "many", "many [client=one]")


def test_jenkins_gets_one_failure_and_a_class_without_dots(program, tmp_path):
    """It shows the first failure only, and takes what stands before the last dot of a class for its package."""
    (tmp_path / "corosync-3.1").mkdir()
    (tmp_path / "corosync-3.1" / "a.b.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps:\n  - start: all\n    expect: {quorate: {1: false}}\n"
                                                       "  - wait: 1s\n    expect: {quorate: {1: false}}\n")
    done = votesim(program, "run", "--junit", "-", ".", cwd=tmp_path)
    case, = etree.fromstring(done.stdout.encode()).iter("testcase")
    assert (case.get("classname"), case.get("file")) == ("corosync-3_1/a_b", "corosync-3.1/a.b.yaml")
    failure, = case.iter("failure")
    assert failure.get("message") == "./corosync-3.1/a.b.yaml:5:24: expected node 1 is not quorate, got it is quorate: 1 vote present, quorum is 1 (and 1 more)"
    assert failure.text.count("expected: node 1 is not quorate") == 2


def test_what_real_daemons_said_reads_like_a_run(tmp_path):
    """`make conform` and its kin write their results by themselves."""
    came = {"path": "scenarios/a.b/c.yaml", "title": "c", "seconds": 1.0, "why": ""}
    results = [came | {"verdict": "same", "first": {"verdict": "different", "why": "late"}}, came | {"verdict": "skipped", "why": "no <device>"},
               came | {"verdict": "different", "why": "node 1: quorate\nnode 2: \x1b[1mnot"}]
    telling.write_junit(f"{tmp_path}/junit.xml", "conform", results, {"corosync": "3.1.7"})
    tree = etree.parse(f"{tmp_path}/junit.xml")
    etree.XMLSchema(etree.parse(f"{ROOT}/reports/junit.xsd")).assertValid(tree)
    cases = list(tree.iter("testcase"))
    assert {(case.get("classname"), case.get("file")) for case in cases} == {("scenarios/a_b/c", "scenarios/a.b/c.yaml")}
    assert [case.findtext("failure") for case in cases] == [None, None, "node 1: quorate\nnode 2: \\x1b[1mnot"]
    assert cases[0].findtext("system-out") == "run twice, first different: late\ncorosync 3.1.7"


@pytest.mark.parametrize("root", ["git", "worktree", "GITHUB_WORKSPACE", "CI_PROJECT_DIR"])
def test_paths_are_those_of_the_repository(program, tmp_path, root):
    """Wherever votesim is called."""
    tests = tmp_path / "repository" / "tests"
    (tests / "own").mkdir(parents=True)
    (tests / "own" / "s.yaml").write_text(TYPO)
    environment = {"PATH": os.environ["PATH"]}
    if root == "git":
        (tmp_path / "repository" / ".git").mkdir()
    elif root == "worktree":
        (tmp_path / "repository" / ".git").write_text("gitdir: elsewhere\n")
    else:
        environment[root] = f"{tmp_path}/repository/"
    for folder, path in ((tests, "own/s.yaml"), (tests, "./own"), (tests / "own", "."), (tests / "own", "../own//s.yaml"),
                         (tmp_path, f"{tests}/own/s.yaml")):
        done = votesim(program, "run", "--github", "-", "--gitlab", f"{tmp_path}/gitlab", "--junit", f"{tmp_path}/junit", path,
                       cwd=folder, env=environment)
        (_, properties, _), = github_commands(done.stdout)
        issue, = json.loads((tmp_path / "gitlab").read_text())
        case, = etree.parse(tmp_path / "junit").iter("testcase")
        assert (properties["file"], issue["location"]["path"], case.get("file")) == ("tests/own/s.yaml",) * 3


def test_gitlab_finds_the_same_failure_again(reports, program, folder):
    issues = json.loads(reports["gitlab"])
    assert [issue["severity"] for issue in issues] == ["minor", "major", "major", "info"]
    assert issues[1]["location"] == {"path": "bad,1/fails.yaml", "lines": {"begin": 8}}
    assert len({issue["fingerprint"] for issue in issues}) == 4
    again = votesim(program, "run", "--gitlab", "-", "bad,1/fails.yaml", cwd=folder)
    assert json.loads(again.stdout) == issues[1:3]


def test_people_read_the_names_of_nodes(program, tmp_path):
    """Programs read ids, and may show the names beside them. Two rounds of one step are two failures, in one entry."""
    (tmp_path / "s.yaml").write_text(NAMED)
    options = [option for name in FORMATS for option in (f"--{name}", name)]
    assert votesim(program, "run", *options, "s.yaml", cwd=tmp_path).returncode == 1
    told = {name: (tmp_path / name).read_text() for name in FORMATS}
    for name in ("tap", "markdown", "github", "gitlab"):
        assert "node db1 has the members [db1, db2, db3]" in told[name] and "node 1 has the members" not in told[name], name
    for name in ("junit", "markdown", "github", "gitlab"):
        assert re.search(r"step 2\.2\.1 \\?\(crash, round 2 of 2", told[name]), name
    assert ("expected node 1 has the members [1, 2, 3], got it has the members [1, 2] (node 1 is db1, 2 is db2, 3 is db3), "
            "step 2.1.1 (crash, round 1 of 2) (and 1 more)\">") in told["junit"]
    assert len({issue["fingerprint"] for issue in json.loads(told["gitlab"])}) == 1
    results = json.loads(told["json"])
    jsonschema.validate(results, strict("results"))
    first = results["runs"][0]["verdicts"][0]
    assert (first["node"], first["node_name"], first["step_number"], first["came"]) == (1, "db1", "2.1.1", "it has the members [1, 2]")
    assert first["named"]["came"] == "it has the members [db1, db2]"


def test_a_run_that_never_rests_is_told_in_every_format(program, tmp_path):
    """Two clients so slow that one of them is always about to read keep the cluster from resting."""
    (tmp_path / "s.yaml").write_text(
        "scenario: restless\ncluster: {nodes: 1}\nsteps:\n  - start: all\n  - trackstart: {node: 1, client: a, slow: 61m}\n"
        "  - {trackstart: {node: 1, client: b, slow: 63m}, settle: false}\n  - wait: 1s\n")
    options = [option for name in FORMATS for option in (f"--{name}", name)]
    assert votesim(program, "run", *options, "s.yaml", cwd=tmp_path).returncode == 1
    why = json.loads((tmp_path / "json").read_text())["runs"][0]["stuck"]
    assert why
    for name in FORMATS:
        assert why in (tmp_path / name).read_text(), name


@pytest.mark.parametrize("name", FORMATS)
def test_standard_output_takes_one_of_them(program, folder, name):
    done = votesim(program, "run", f"--{name}", "-", "good", cwd=folder)
    assert done.returncode == 0 and done.stdout != "" or name == "github"
    assert "2 runs of 2 files: all passed" in done.stderr
    both = votesim(program, "run", f"--{name}", "-", "--trace", "-", "good", cwd=folder)
    assert both.returncode == 2 and "standard output" in both.stderr and both.stdout == ""


@pytest.mark.parametrize("name", FORMATS)
def test_a_full_disk_is_told(program, folder, name):
    arguments = ["bad,1"] if name == "github" else ["good"]
    done = votesim(program, "run", f"--{name}", "/dev/full", *arguments, cwd=folder)
    assert done.returncode == 2 and "cannot write /dev/full" in done.stderr


# ---- files with mistakes ----

TYPO = "scenario: x\ncluster: {nodes: 3}\nsteps:\n  - strt: all\n"
WHAT = "unknown key in a step: 'strt': did you mean 'start'?"
ALL = [option for name in FORMATS for option in (f"--{name}", name)] + ["--report", "page", "--trace", "trace"]


@pytest.fixture(scope="module")
def mistaken(program, tmp_path_factory) -> dict[str, str]:
    """By format, what a run leaves whose second file has a mistake, where an earlier run had left that all is well."""
    folder = tmp_path_factory.mktemp("mistaken")
    (folder / "good.yaml").write_text(FILES["good/holds.yaml"])
    (folder / "typo.yaml").write_text(TYPO)
    assert votesim(program, "run", *ALL, "good.yaml", cwd=folder).returncode == 0
    assert (folder / "trace").read_text()
    done = votesim(program, "run", *ALL, "good.yaml", "typo.yaml", cwd=folder)
    assert (done.returncode, done.stdout, done.stderr) == (2, "", f"typo.yaml:4:5: {WHAT}\n")
    return {name: (folder / name).read_text() for name in FORMATS + ["page/index.html", "trace"]}


def test_a_mistake_is_a_failure_of_its_file_in_junit(mistaken):
    suites = etree.fromstring(mistaken["junit"].encode())
    etree.XMLSchema(etree.parse(f"{ROOT}/reports/junit.xsd")).assertValid(suites)
    assert (suites.get("tests"), suites.get("failures")) == ("2", "1")
    failure, = suites.iter("failure")
    assert failure.get("message") == f"typo.yaml:4:5: {WHAT}" and failure.getparent().get("file") == "typo.yaml"
    skipped, = suites.iter("skipped")
    assert (skipped.getparent().get("file"), skipped.getparent().get("name")) == ("good.yaml", "holds")


def test_a_mistake_is_a_failed_run_in_json(mistaken):
    jsonschema.validate(results := json.loads(mistaken["json"]), strict("results"))
    run, = results["runs"]
    verdict, = run["verdicts"]
    assert (run["path"], run["failed"], results["summary"]["failed"]) == ("typo.yaml", True, 1)
    assert (verdict["kind"], verdict["line"], verdict["column"], verdict["came"]) == ("mistake", 4, 5, WHAT)
    assert [run["scenario"] for run in results["not_run"]] == ["holds"]


def test_a_mistake_is_told_with_its_place_in_the_other_formats(mistaken):
    assert re.search(r"^not ok 1 - typo\.yaml", mistaken["tap"], re.M) and "      line: 4\n      column: 5\n" in mistaken["tap"]
    assert re.search(r"^ok 2 - good\.yaml: holds # SKIP not run", mistaken["tap"], re.M)
    assert "typo.yaml:4:5" in mistaken["markdown"] and WHAT in mistaken["markdown"]
    assert mistaken["github"] == f"::error file=typo.yaml,line=4,col=5,title=typo.yaml::{WHAT}\n"
    issue, = json.loads(mistaken["gitlab"])
    assert issue["severity"] == "major" and issue["location"] == {"path": "typo.yaml", "lines": {"begin": 4}}
    assert WHAT in mistaken["page/index.html"] and "strt: all" in mistaken["page/index.html"]


def test_nothing_was_run(mistaken):
    assert mistaken["trace"] == ""


@pytest.mark.parametrize("arguments, path", [(["none.yaml"], "none.yaml"), (["empty"], "empty"),
                                             (["--only", "nobody", "good.yaml"], "good.yaml")])
def test_what_is_not_there_is_a_failure_too(program, tmp_path, arguments, path):
    (tmp_path / "empty").mkdir()
    (tmp_path / "good.yaml").write_text(FILES["good/holds.yaml"])
    assert votesim(program, "run", "--json", "r.json", "--junit", "r.xml", "good.yaml", cwd=tmp_path).returncode == 0
    assert votesim(program, "run", "--json", "r.json", "--junit", "r.xml", *arguments, cwd=tmp_path).returncode == 2
    run, = json.loads((tmp_path / "r.json").read_text())["runs"]
    assert run["failed"] and run["path"] == path
    assert 'failures="1"' in (tmp_path / "r.xml").read_text()


# ---- texts ----

HOSTILE = ("<b>]]> & %0A ::error::x | # *d* `f` \\u202e \\u2066 \\u200b \\ufeff =1+1 [l](http://y) \u0627\u0644\u062e\u0627\u062f\u0645 \u670d\u52a1\u5668"
           " \U0001f469\u200d\U0001f4bb")
READABLE = "\u0627\u0644\u062e\u0627\u062f\u0645 \u670d\u52a1\u5668 \U0001f469\u200d\U0001f4bb"
UNSEEN = re.compile("[\x00-\x09\x0b-\x1f\x7f-\x9f\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff]")
FILE_NAME = b"f\n::error::of a file\x1b[31m\xff\xe2\x80\xae.yaml"


@pytest.fixture(scope="module")
def hostile(program, tmp_path_factory) -> dict[str, str]:
    """All that is written and said of a scenario whose every text would like to be more than text."""
    folder = tmp_path_factory.mktemp("hostile")
    text = (f'scenario: "{HOSTILE}"\ndescription: "a\\e[31mred\\n::error::from a description\\u0085 \\u009b31m"\n'
            f'matrix: {{m: ["{HOSTILE}"]}}\ntags: ["{HOSTILE}"]\ncluster: {{nodes: 2}}\nsteps:\n  - start: all\n'
            '  - trackstart: {node: 1, client: "::error::<i>\\u202e"}\n'
            f'  - name: "::error::${{m}}"\n    crash: 2\n    expect: {{quorate: {{1: true}}, callbacks: {{"::error::<i>\\u202e": []}}}}\n')
    with open(os.path.join(os.fsencode(folder), FILE_NAME), "w", encoding="utf-8") as file:
        file.write(text)
    told = {}
    for name in FORMATS + ["trace", "verbose"]:
        options = ["-v"] if name == "verbose" else [f"--{name}", "-"]
        done = subprocess.run([program, "run", *options, "."], cwd=folder, capture_output=True, check=False)
        assert done.returncode == 1, done.stderr
        told[name] = done.stdout.decode()  # UTF-8 throughout
        told[f"{name} beside"] = done.stderr.decode()
    return told


@pytest.mark.parametrize("name", FORMATS + ["trace", "verbose"])
def test_texts_stay_texts(hostile, name):
    for text in (hostile[name], hostile[f"{name} beside"]):
        assert not UNSEEN.search(text)
        own = text if name != "github" else ""  # which is made of commands
        assert not re.search(r"^\s*(::|##\[)", own, re.M)
    if name != "trace":  # which has bytes
        assert READABLE in hostile[name]


def test_github_gets_two_commands_and_no_other(hostile):
    lines = hostile["github"].splitlines()
    assert len(lines) == 2 and all(line.startswith("::error file=f\\x0a%3A%3Aerror%3A%3Aof a file\\x1b[31m\\xff") for line in lines)


def test_hostile_texts_are_well_formed(hostile):
    etree.XMLSchema(etree.parse(f"{ROOT}/reports/junit.xsd")).assertValid(suites := etree.fromstring(hostile["junit"].encode()))
    assert "<b>]]> & %0A ::error::x | # *d* `f` \\xe2\\x80\\xae" in next(suites.iter("testcase")).get("name")
    assert json.loads(hostile["json"])["runs"][0]["scenario"].startswith("<b>]]> & %0A ::error::x | # *d* `f` \u202e \u2066")
    page = Page(MarkdownIt("gfm-like", {"linkify": False}).render(hostile["markdown"]))
    assert page.words["h3"][0].startswith("<b>]]> & %0A ::error::x | # *d* `f` \\xe2") and not page.words.get("a")
    blocks = [yaml.safe_load(text) for text in re.findall(r"^  ---\n(.*?)^  \.\.\.\n", hostile["tap"], re.S | re.M)]
    assert blocks[0]["failures"][0]["expected"].startswith("node 1")


# ---- remarks ----

def test_what_real_clusters_do_otherwise_is_told_at_its_step(program, tmp_path):
    """A restart that real peers may ignore: no failure, and nothing to rely on."""
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 3}\nsteps:\n  - start: all\n  - trackstart: {node: 1, client: a}\n"
                                     "  - kill: 3\n  - {start: 3, after: 1s}\n")
    options = [option for name in FORMATS for option in (f"--{name}", name)]
    done = votesim(program, "run", "-v", *options, "s.yaml", cwd=tmp_path)
    assert (done.returncode, done.stderr) == (0, "")
    verdicts = json.loads((tmp_path / "json").read_text())["runs"][0]["verdicts"]
    remark = next(verdict for verdict in verdicts if verdict["kind"] == "remark")
    assert "knet-quick-restart" in remark["came"] and (remark["line"], remark["step"]) == (7, 3)
    assert "REMARK: " in done.stdout and re.search(r"^remark s\n  note      .*\n(?: {12}.*\n)*  where     s\.yaml:7:5, step 3", done.stdout, re.M)
    assert "1 run has a remark" in done.stdout
    for name, begin in {"junit": "remark s.yaml:7:5: ", "tap": "# remark, line 7: ", "markdown": "- s.yaml:7:5: ",
                        "github": "::notice file=s.yaml,line=7,col=5,title=s::", "gitlab": '"check_name": "remark"'}.items():
        assert begin in (tmp_path / name).read_text(), name
