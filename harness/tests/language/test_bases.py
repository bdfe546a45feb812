"""`extends` and `vars`: a scenario with bases is the plain scenario that merging them gives."""

import json

import jsonschema
import pytest
import yaml

from harness.support import ROOT, votesim

BASE = """\
scenario: not-inherited
description: Not inherited.
vars: {lost: 3, quorate: false}
tags: [base]
cluster: {nodes: 3, quorum: {wait_for_all: 1, last_man_standing: 1}}
totem: {token: 2s}
seed: 7
steps:
  - start: all
"""
CRASH = "steps: [{crash: '${lost}', expect: {quorate: {1: true}}}]\n"


@pytest.fixture
def files(program, tmp_path):
    """Writes files, and returns a function that runs votesim beside them."""
    def write(texts):
        for name, text in texts.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(text)
        return lambda *arguments: votesim(program, *arguments, cwd=tmp_path)
    return write


def without_places(value):
    if isinstance(value, dict):
        return {key: without_places(item) for key, item in value.items() if key not in ("path", "line", "column")}
    return [without_places(item) for item in value] if isinstance(value, list) else value


def parsed(run, path):
    done = run("check", "--json", path)
    assert done.returncode == 0, done.stderr
    return [without_places(json.loads(line)) for line in done.stdout.splitlines()]


@pytest.mark.parametrize("own, flat", [
    ("", {}),
    ("cluster: {nodes: 5}", {"cluster": {"nodes": 5, "quorum": {"wait_for_all": 1, "last_man_standing": 1}}}),
    ("cluster: {quorum: {last_man_standing: null}}", {"cluster": {"nodes": 3, "quorum": {"wait_for_all": 1}}}),
    ("cluster: {quorum: null}\nseed: null\nnever: null", {"cluster": {"nodes": 3}, "seed": None}),
    ("vars: {c: {quorum: null}}\ncluster: ${c}", {"cluster": {"nodes": 3}}),
    ("tags: [own]", {"tags": ["own"]}),
    ("vars: {lost: 2}", {"lost": 2}),
    ("vars: {lost: '${other}', other: 2}", {"lost": 2}),
    ("vars: {lost: '${row.node}', row: {node: 2}}", {"lost": 2}),
])
def test_it_equals_the_flat_scenario(files, own, flat):
    whole = {"scenario": "s", "tags": ["base"], "cluster": yaml.safe_load(BASE)["cluster"], "totem": {"token": "2s"}, "seed": 7} | flat
    whole["steps"] = [{"start": "all"}, {"crash": whole.pop("lost", 3), "expect": {"quorate": {1: True}}}]
    run = files({"base.yaml": BASE, "t/s.yaml": f"scenario: s\nextends: ../base.yaml\n{own}\n{CRASH}",
                 "flat.yaml": yaml.safe_dump({key: value for key, value in whole.items() if value is not None})})
    assert parsed(run, "t/s.yaml") == parsed(run, "flat.yaml")


def test_the_matrix_wins_also_in_the_steps_of_a_base(files):
    run = files({"base.yaml": BASE + "  - crash: ${lost}\n", "s.yaml": "scenario: s\nextends: base.yaml\nmatrix: {lost: [1, 2]}\n",
                 "flat.yaml": BASE.replace("not-inherited", "s").replace("description: Not inherited.", "matrix: {n: [1, 2]}") + "  - crash: ${n}\n"})
    assert [each["steps"] for each in parsed(run, "s.yaml")] == [each["steps"] for each in parsed(run, "flat.yaml")]


def test_a_path_is_relative_to_the_file_that_has_it(files):
    conf = ("totem {\nversion: 2\ncluster_name: c\n}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n" +
            "".join(f"node {{\nnodeid: {n}\nname: db{n}\nring0_addr: 10.0.0.{n}\n}}\n" for n in (1, 2, 3)) + "}\n")
    run = files({"a/b/corosync.conf": conf, "a/middle.yaml": "extends: b/base.yaml\nprograms: {c: {node: 1, run: ./c}, d: {folder: here}}\n",
                 "a/b/base.yaml": "cluster: {corosync_conf: corosync.conf}\nsteps: [{start: all}, {run: {node: 1, command: ./x}}]\nprograms:\n" +
                                  "".join(f"  {name}: {{node: db1, run: ./{name}}}\n" for name in "abd") + "  e: {node: 1, run: ./e, folder: /opt}\n",
                 "t/s.yaml": "scenario: s\nextends: ../a/middle.yaml\nprograms: {a: {env: {A: 1}}, b: {run: ./mine}}\n"})
    directories = {each["name"]: each.get("folder") for each in parsed(run, "t/s.yaml")[0]["programs"]}
    assert directories == {"a": "../a/b", "b": None, "c": "../a", "d": "../a/here", "e": "/opt", None: "../a/b"}


def chain(length):
    return {f"b{n}.yaml": f"extends: b{n + 1}.yaml\n" for n in range(1, length)} | {f"b{length}.yaml": BASE}


def test_equal_paths_in_two_directories_are_two_bases(files):
    texts = {}
    for directory, nodes in ("a", 2), ("b", 3):
        texts[f"{directory}/root.yaml"] = f"cluster: {{nodes: {nodes}}}\n"
        texts[f"{directory}/base.yaml"] = "extends: root.yaml\nsteps: [start: all]\n"
        for name in "12":
            texts[f"{directory}/{name}.yaml"] = (f"scenario: {directory}{name}\nextends: base.yaml\n"
                                                 f"steps: [{{wait: 1s, expect: {{members: {{1: {list(range(1, nodes + 1))}}}}}}}]\n")
    done = files(texts)("run", "-q", "a", "b")
    assert done.returncode == 0 and done.stdout.startswith("4 runs"), done.stdout + done.stderr


def test_a_chain_of_eight_bases(files):
    assert files(chain(8) | {"s.yaml": "scenario: s\nextends: b1.yaml\n" + CRASH})("run", "s.yaml").returncode == 0


@pytest.mark.parametrize("bases, message", [
    ({}, "t/s.yaml:2:10: extends: cannot read t/../b1.yaml: no such file"),
    (chain(9), "b8.yaml:1:10: extends: a chain of more than 8 bases"),
    ({"b1.yaml": "extends: b1.yaml\n"}, "b1.yaml:1:10: extends: a cycle: b1.yaml extends itself"),
    ({"b1.yaml": "\nextends: t/s.yaml\n"}, "b1.yaml:2:10: extends: a cycle: t/s.yaml extends this file"),
    ({"b1.yaml": "extends: [a.yaml, b.yaml]\n"}, "b1.yaml:1:10: extends: expected the path of one file"),
    ({"b1.yaml": ""}, "b1.yaml:1:1: the base is empty"),
    ({"b1.yaml": BASE + "---\n" + BASE}, "b1.yaml:11:1: a base has one document"),
    ({"b1.yaml": BASE + "totme: {}\n"}, "b1.yaml:10:1: unknown key in the scenario: 'totme'"),
    ({"b1.yaml": BASE.replace("token", "tokn")}, "b1.yaml:6:9: unknown key in totem: 'tokn'"),
    ({"b1.yaml": BASE.replace("2s}", "2s")}, "b1.yaml:6:"),
    ({"b1.yaml": BASE.replace("2s", "'${lots}'")}, "b1.yaml:6:16: unknown variable 'lots': did you mean 'lost'?"),
    ({"b1.yaml": BASE.replace("lost: 3", "lost: '${lost}'")}, "b1.yaml:3:14: vars: lost uses itself"),
    ({"b1.yaml": BASE + "    expect:\n"}, "--update does not change a base"),
])
def test_an_error_names_the_file_and_line_that_have_the_value_once(files, bases, message):
    run = files(bases | {f"t/{name}.yaml": f"scenario: {name}\nextends: ../b1.yaml\n{CRASH}" for name in "st"})
    for command in (["run"], ["run", "--update"], ["lint"]):
        done = run(*command, "t")
        assert done.returncode == 2 and done.stderr.count(message) == 1 and not done.stdout, done.stderr


def test_reports_name_the_base_that_has_a_failed_expectation(files, tmp_path):
    run = files({"base.yaml": BASE + "    expect: {quorate: '${quorate}'}\n", "t/s.yaml": "scenario: s\nextends: ../base.yaml\n" + CRASH})
    done = run("run", "t", "--json=r.json", "--github=github", "--junit=junit", "--markdown=markdown", "--gitlab=gitlab")
    assert done.returncode == 1 and "where     base.yaml:10:23, " in done.stderr, done.stderr
    assert "file=base.yaml,line=10,col=23," in (tmp_path / "github").read_text()
    assert all("base.yaml:10:23" in (tmp_path / name).read_text() for name in ("junit", "markdown"))
    assert json.loads((tmp_path / "gitlab").read_text())[0]["location"] == {"path": "base.yaml", "lines": {"begin": 10}}
    verdict = json.loads((tmp_path / "r.json").read_text())["runs"][0]["verdicts"][0]
    assert (verdict["line"], verdict["base"]) == (2, {"path": "base.yaml", "line": 10, "column": 23})


def test_a_directory_leaves_out_the_project_file_and_the_bases(files):
    base = "extends: ../votesim.yaml\ncluster: {nodes: 3}\nsteps: [start: all]\n"
    run = files({"votesim.yaml": "vars: {lost: 3}\ntest: {scenarios: [t]}\n", "t/a-base.yaml": base, "t/s.yaml": "scenario: s\nextends: a-base.yaml\n" + CRASH})
    assert run("run", "--list", ".").stdout == "s\n"
    assert run("run", "--list", "t/a-base.yaml", "t/s.yaml").stdout == "s\n"
    alone = run("run", "votesim.yaml")
    assert alone.returncode == 2 and "votesim test" in alone.stderr
    unused = files({"t/unused.yaml": base})("run", ".")
    assert unused.returncode == 2 and "t/unused.yaml:1:1: the scenario: missing key 'scenario'" in unused.stderr


@pytest.mark.parametrize("keys, value", [("always: {split_brain: false}", "always applies from"), ("sometimes: {split_brain: true}", "never true")])
def test_an_inherited_property_need_not_come_due(files, keys, value):
    own = "scenario: s\ncluster: {nodes: 3}\nsteps: [{start: all, expect: {quorate: true}}]\n"
    run = files({"base.yaml": keys, "s.yaml": own + "extends: base.yaml\n", "flat.yaml": own + keys})
    assert run("run", "s.yaml").returncode == 0
    flat = run("run", "flat.yaml")
    assert flat.returncode == 1 and value in flat.stderr


def test_a_shrunk_scenario_is_complete_without_its_base(files, tmp_path):
    run = files({"base.yaml": BASE + "always: {quorate: {3: true}}\n", "s.yaml": "scenario: s\nextends: base.yaml\nsteps: [{isolate: 3}]\n"})
    assert run("shrink", "s.yaml", "-o", "small.yaml").returncode == 0
    (tmp_path / "base.yaml").unlink()
    assert run("run", "small.yaml").returncode == 1


def test_update_changes_only_the_scenario_and_keeps_the_variables_that_are_right(files, tmp_path):
    own = "scenario: s\nextends: base.yaml\nsteps:\n  - isolate: ${lost}\n    expect:\n      quorate: {1: %s, 2: %s, 3: \"${quorate}\"}\n"
    done = files({"base.yaml": BASE, "s.yaml": own % ('"${quorate}"', "false")})("run", "--update", "s.yaml")
    assert done.returncode == 0, done.stderr
    assert ((tmp_path / "s.yaml").read_text(), (tmp_path / "base.yaml").read_text()) == (own % ("true", "true"), BASE)


PROJECT = """\
vars: {leads: leading}
programs:
  app: {node: all, boot: true, run: ./mydaemon}
needs_quorum: {program: app, from: "${leads}", within: 60s}
test:
  scenarios: [t]
  probe: app
  coverage_min: {lines: 90}
"""
PARTIAL = "scenario: s\ndescription: D.\nextends: ../votesim.yaml\ncluster: {nodes: 3}\nneeds_quorum: null\nprograms: {app: {node: 1}}\n"
STEPS = "steps:\n  - start: all\n    expect: {quorate: true}\n"


@pytest.mark.parametrize("command", [["check"], ["lint"], ["fmt", "--check"]])
def test_the_tools_accept_a_project_and_find_its_errors(files, command):
    run = files({"votesim.yaml": PROJECT, "t/s.yaml": PARTIAL + STEPS, "t/part.yaml": "totem: {token: 1s}\n"})
    assert run("fmt", ".").returncode == 0
    for path in (".", "votesim.yaml", "t/s.yaml", "t/part.yaml"):
        done = run(*command, path)
        assert done.returncode == 0, done.stdout + done.stderr
    for wrong, right, line in (("scenarois", "scenarios", 6), ("withn", "within", 4), ("nod", "node", 3)):
        done = files({"votesim.yaml": PROJECT.replace(right, wrong)})(*command, "votesim.yaml")
        assert done.returncode == 2 and done.stderr.startswith(f"votesim.yaml:{line}:") and f"'{right}'" in done.stderr, done.stderr


@pytest.mark.parametrize("text, is_valid", [
    (PROJECT, True), (PARTIAL, True), (BASE, True),
    (PROJECT.replace("within", "withn"), False), (PROJECT.replace("probe", "prob"), False), (PARTIAL.replace("3}", "[]}"), False),
    (PARTIAL.replace("extends: ../votesim.yaml\n", "") + STEPS, False),
])
def test_the_schema_demands_all_keys_only_of_a_scenario_without_a_base(text, is_valid):
    with open(f"{ROOT}/scenarios/schema.json", encoding="utf-8") as schema:
        assert jsonschema.Draft7Validator(json.load(schema)).is_valid(yaml.safe_load(text)) == is_valid
