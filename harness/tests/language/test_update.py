"""`run --update`: what it writes, what it keeps, and what it refuses to write."""

import json
import re
import shutil
import textwrap

import pytest

from harness.support import ROOT, need, votesim

UDPU = "totem: {transport: udpu}\n"
HEAD = "scenario: s\ncluster: {nodes: 3}\nsteps:\n  - start: all\n  - trackstart: {node: 3, client: app, flags: CHANGES_ONLY, context: 7}\n"
ONE_ORDER = "choices: {}\n"  # so that ring ids, and the callbacks of a join, are written exactly
WHOLE = "[nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]"
LOST = "[nodelist: {members: [3]}, quorum: {quorate: false}]"
CUT = HEAD + "  - link: {between: [1, 3], up: false}\n"  # real daemons race: node 1 or node 3 ends up alone
TWO = "scenario: s\ncluster: {nodes: 2, quorum: {two_node: 1}}\nsteps:\n  - start: all\n  - isolate: 1\n"


@pytest.fixture
def update(program, tmp_path):
    def run(text: str | bytes, *options: str):
        path = tmp_path / "s.yaml"
        path.write_bytes(text.encode() if isinstance(text, str) else text)
        done = votesim(program, "run", "--update", *options, "s.yaml", cwd=tmp_path)
        done.text = path.read_bytes().decode() if isinstance(text, str) else path.read_bytes()
        return done
    return run


def versions(template: str) -> tuple[str, str]:
    """‹old›new» gives the text before and after."""
    return tuple(re.sub("‹(.*?)›(.*?)»", part, template, flags=re.S) for part in (r"\1", r"\2"))


def steps(text: str) -> str:
    return HEAD + textwrap.indent(textwrap.dedent(text), "  ")


EDITS = {
    "keys without a value": steps(f"""\
        - isolate: 3
          expect: {{quorate‹›: {{3: false, others: true}}», callbacks‹›: {{app: {LOST}}}»}}   # both
        - expect:  # a step of its own‹›
            quorate: {{3: false, others: true}}
            callbacks: {{app: []}}»
        """),
    "no client": "scenario: s\ncluster: {nodes: 2}\nsteps:\n  - start: all\n    expect:‹›\n      quorate: true»",
    "spellings of nothing": steps("""\
        - isolate: 3
          check:
            quorate: {1: ‹~›true», 2: ‹null›true», 3: ‹›false»}
            members: ‹›{3: [3], others: [1, 2]} »# who
            info: {1: {quorum‹›: 2», flags‹›: [QUORATE]»}, 2‹›: {node_expected_votes: 3, total_votes: 2, quorum: 2}»}
            split_brain:‹› false»
            callbacks_include: {app: ‹›[nodelist: {members: [3]}, quorum: {quorate: false}]»}
        """),
    "spellings stay": ONE_ORDER + steps("""\
        - trackstart: {node: 3, client: app}
          expect: {result: ‹CS_OK›CS_ERR_EXIST»}
        - isolate: 3
          expect:
            quorate: {3: ‹1›0», 1: !!bool ‹false›true»}
            members: {1: [2, ‹3, ›»1]}
            info: {1: [{of: 3, node_state: ‹member›dead»}, {flags: ‹0›2»}]}
            callbacks: {app: [{nodelist: {ring: [‹1›3», ‹1›17»]}}, quorum: {nodes: {1: ‹member›dead», ‹›2: dead, »3: member}}]}
        """),
    "fields stay": ONE_ORDER + steps("""\
        - isolate: 3
          expect: {callbacks: {app: [‹quorum, quorum›nodelist, quorum»]}}
        - heal: all
          expect: {callbacks: {app: [‹›nodelist: {members: [1, 2, 3]}, »quorum: {context: 7}]}}
        - restart: 1
          expect: {callbacks: {app: [‹›nodelist: {context: 7}, quorum, »nodelist: {context: 7}, quorum]}}
        """),
    "swapped values are corrected in place": ONE_ORDER + steps("""\
        - restart: 1
          expect: {callbacks: {app: [{nodelist: {members: [‹1, ›»2, 3]}}, quorum, {nodelist: {members: [‹›1, »2, 3]}}, quorum]}}
        """),
    "comments stay": steps("""\
        - isolate: 3
          expect:
            members:
              1: [‹3,›» # three
                  1, 2]
            callbacks:
              app:
              # first
              ‹- expected_votes:  # gone
                  expected_votes: 3
              ›- nodelist: {members: [3]}
              # gone
              »- quorum  # last
        - wait: 1s
          expect:
            callbacks:
              app:‹› []» # none
        ‹      - quorum
        ›»"""),
    "a key for several gets exceptions": steps("""\
        - trackstart: {node: [1, 2], client: app}
        - isolate: 3
          expect:
            quorate: ‹true›{3: false, others: true}»
            members: {all: [1, 2‹, 3]›], 3: [3]»}
            callbacks:
              app: [nodelist, quorum: {quorate: true}]‹›
              app@3: [nodelist, quorum: {quorate: false}]»
        """),
    "names and groups": """\
scenario: s
cluster: {nodes: [db1, db2, db3], groups: {east: [db1, db2]}}
steps:
  - start: all
  - isolate: db3
    expect: {quorate: {east: ‹false›true», db3: ‹true›false»}, members: {db1: east, db2: [1‹›, 2»], db3: [‹db1›db3»]}}
  - crash: db1
    expect: {quorate‹›: false»}
""",
    "a group that is replaced by one node": """\
scenario: s
cluster: {nodes: 3, groups: {others: [2, 3]}}
steps:
  - start: all
  - isolate: 3
    expect: {members: {3: ‹others›[3]»}}
  - wait: 1s
    expect: {members‹›: {all: [1, 2], 3: [3]}»}
""",
    "a client may be called all": steps("""\
        - trackstart: {node: all, client: all, flags: CHANGES_ONLY}
        - isolate: 3
          expect: {callbacks_last‹›: {app: LOST, all: [nodelist: {members: [1, 2]}, quorum: {quorate: true}], all@3: LOST}»}
        """).replace("LOST", LOST),
    "several edits at the end of one line": steps("""\
        - crash: 1
          expect:
            callbacks:
              app:
                - nodelist:
                    members:
                      - ‹1›2
                      - 3
                - quorum: {quorate: true}»
            # a comment
            split_brain:‹› false»
        """),
    "ranges, groups, and clients that agree": """\
scenario: s
cluster: {nodes: 9, groups: {east: 1..6, west: [7, 8, 9]}}
steps:
  - start: all
    expect: {members‹›: [1..9]»}
  - trackstart: {node: all, client: app}
  - isolate: west
    expect: {quorate‹›: {east: true, west: false}», members: ‹1..9›{east: [east], west: [west]}»}
  - isolate: 2..5
    expect: {quorate‹›: {2..5: false, others: true}», members: {2: [‹west›2..5»]}}
  - isolate: 9
    expect:
      members:‹
      - 1› {9: [9], others: [1..8]}»
      callbacks_last: {app: [quorum: {quorate: false}]‹›, app@1..8: [quorum: {quorate: true}]»}
""",
    "a restarted client is not among the others": """\
scenario: s
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: all, client: app}
  - restart: 2
    expect: {callbacks_last‹›: {app@others: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}»}
""",
    "empty braces, and the step's own result": steps("""\
        - setexpected: {node: 1, votes: 1}
          expect:‹ {}›» # refused‹›
            quorate: true
            callbacks: {app: []}
            reply: INVALID_PARAM»
        - {wait: 1s, expect: {members: ‹{}›[1, 2, 3]»}}
        """),
    "names that look like values": """\
scenario: s
cluster: {nodes: ["true", b, c]}
steps:
  - start: all
  - trackstart: {node: b, client: "010"}
  - isolate: "true"
    expect: {members‹›: {"true": ["true"], others: [b, c]}», callbacks‹›: {"010": [nodelist: {members: [b, c]}, quorum: {quorate: true}]}»}
""",
    "nodes that are gone": steps("""\
        - isolate: 3
          expect:
            quorate: {1: true, 2: true, ‹3..5›3»: false‹, others: true›»}
            members: {1: [1, 2‹, 4›»]‹, 4: [1, 2, 4]›»}
            info: {1: [{of: 2, node_state: member}‹, {of: 4, node_state: member}›»]}
            callbacks: {app: [nodelist, quorum: {nodes: {1: dead, 2: dead, 3: member‹, 4: dead›»}}]‹, app@4: []›»}
        - expect: {quorate: ‹{4: true}›{3: false, others: true}»}
        """),
    "a renamed client": steps("- isolate: 3\n  expect: {callbacks: {‹old›app»: [nodelist, quorum]}}\n"),
    "a removed client": steps("- isolate: 3\n  expect: {callbacks: {‹old: [], ›»app: [nodelist, quorum]}}\n"),
    "a declared split brain": TWO + "    expect: {split_brain: true, quorate: {1: true, 2: ‹false›true»}}\n",
    "aliases that agree": steps("""\
        - isolate: 3
          expect: &lost {quorate: {3: &no ‹true›false»}}
        - wait: 1s
          expect: {<<: *lost, members: {3: &alone ‹›[3]»}}
        - crash: 1
          expect: {quorate: {2: *no}, members: {3: *alone}}
        """),
    "some callbacks": ONE_ORDER + steps("""\
        - restart: 1
          expect: {callbacks_include: {app: [nodelist: {members: [2, 3]}‹, expected_votes›», quorum: {quorate: ‹false›true»}]}}
        """),
    "everyday claims": steps("""\
        - isolate: 3
          expect: {quorate: {3: false, others: ‹false›true»}, callbacks_last: {app: [quorum: {quorate: ‹true›false»}]}}
        - crash: 2
          expect: {quorate: {others: ‹›false»}, callbacks_last‹›: {app: [nodelist: {members: [3]}, quorum: {quorate: false}]}»}
        """),
    "exceptions come before others": steps("- isolate: 3\n  expect: {quorate: {1: true, ‹›2: true, »others: false}}\n"),
    "replies": steps("""\
        - getinfo: {node: 1}
          expect: {reply‹›: {error: OK, node_expected_votes: 3, total_votes: 3, quorum: 2}»}
        - setexpected: {node: 1, votes: 1}
          expect: {reply‹›: INVALID_PARAM»}
        - context_get: app
          expect: {reply: {context: ‹5›0»}}
        """),
    "a long value becomes a block": ONE_ORDER + steps("""\
        - restart: 1
          expect:
            callbacks: # all‹›
              app:
                - nodelist: {members: [2, 3]}
                - quorum: {quorate: true}
                - nodelist: {members: [1, 2, 3]}
                - quorum: {quorate: true}»
        """),
    "within waits for a timer, and later steps keep their time": """\
scenario: s
cluster: {nodes: 4, quorum: {last_man_standing: 1, wait_for_all: 1, last_man_standing_window: 20000}}
steps:
  - start: all
  - crash: 4
    expect: {within: 30s, info: {1: {quorum: ‹›2»}}}
  - wait: 1s
    expect: {within: 1s, quorate: {1: ‹false›true»}}
""",
    "several scenarios, with a matrix": """\
---
scenario: a
description: "\\ud83c\\udf89 é"
matrix: {n: [3, 5], how: [crash, stop]}
cluster: {nodes: ${n}}
steps:
  - start: all
  - {${how}: 1, expect: {quorate‹›: true», info: {2: {highest_expected: ${n}, node_votes: ‹2›1»}}}}
...
---
scenario: b
cluster: {nodes: 1}
steps: [{start: all, expect: {quorate: ‹false›true»}}]
""",
}
DROPPED = {
    "nodes that are gone": ["quorate: 3..5", "quorate: others", "members: 1: 4", "members: 4", "info: 1: this item", "callbacks: app: quorum: nodes: 4",
                            "callbacks: app@4", "quorate: 4"],
    "a renamed client": ["callbacks: old"],
    "a removed client": ["callbacks: old"],
    "fields stay": ["callbacks: app: quorum"],
    "comments stay": ["callbacks: app: expected_votes: {expected_votes: 3}", "callbacks: app: quorum"],
    "some callbacks": ["callbacks_include: app: expected_votes"],
}
ENCODINGS = {"utf-8": str.encode, "crlf": lambda text: text.replace("\n", "\r\n").encode(), "bom": lambda text: text.encode("utf-8-sig"),
             "utf-16": lambda text: text.replace("\n", "\r\n").encode("utf-16"), "utf-16-be": lambda text: f"\ufeff{text}".encode("utf-16-be")}


@pytest.mark.parametrize("name", EDITS)
def test_only_the_values_change(update, name):
    before, after = versions(EDITS[name])
    done = update(before, "-q")
    assert (done.text, done.returncode) == (after, 0), done.stderr
    assert [re.sub(r"^\S+ dropped: (.*): .*", r"\1", line) for line in done.stderr.splitlines()] == DROPPED.get(name, [])


@pytest.mark.parametrize("encoding", ENCODINGS)
def test_the_encoding_stays_and_a_second_update_changes_nothing(program, tmp_path, encoding):
    files = {f"{number}.yaml": [ENCODINGS[encoding]("# é \U0001f389\n" + text) for text in versions(each)] for number, each in enumerate(EDITS.values())}
    for name, (before, _) in files.items():
        (tmp_path / name).write_bytes(before)
    for diffs in len(files), 0:
        done = votesim(program, "run", "-q", "--update", ".", cwd=tmp_path)
        assert (done.returncode, done.stdout.count("(updated)"), "\\x" in done.stdout) == (0, diffs, False)
        assert [name for name, (_, after) in files.items() if (tmp_path / name).read_bytes() != after] == []


def test_json_stays_json(update):
    scenario = {"scenario": "s", "cluster": {"nodes": 2}, "steps": [{"start": "all"}, {"trackstart": {"node": 1}, "expect": None}]}
    expect = json.loads(update(json.dumps(scenario, indent=1)).text)["steps"][1]["expect"]
    assert expect == {"quorate": True, "reply": "OK", "callbacks": {"client": [{"nodelist": {"members": [1, 2]}}, {"quorum": {"quorate": True}}]}}


def test_json_gets_the_escapes_of_json(update):
    steps = [{"start": "all"}, {"qdevice_register": {"node": 1, "name": "a\u00ad"}, "expect": {"info": {"1": {"qdevice_name": None}}}}]
    done = update(json.dumps({"scenario": "s", "cluster": {"nodes": 2}, "steps": steps}))
    assert (done.returncode, json.loads(done.text)["steps"][1]["expect"]) == (0, {"info": {"1": {"qdevice_name": "a\u00ad"}}})


def test_it_prints_a_diff_and_keeps_links_and_the_mode(program, tmp_path):
    before, after = versions(steps("- crash: 1\n  expect: {quorate: {3: ‹false›true»}}\n"))
    (tmp_path / "real.yaml").write_text(before)
    (tmp_path / "real.yaml").chmod(0o640)
    (tmp_path / "link.yaml").symlink_to("real.yaml")
    done = votesim(program, "run", "--update", "--json", "-", "link.yaml", "real.yaml", cwd=tmp_path)
    assert done.returncode == 0 and len(json.loads(done.stdout)["runs"]) == 2
    assert done.stderr.startswith("--- link.yaml\n+++ link.yaml (updated)\n") and done.stderr.count("\n+    expect: {quorate: {3: true}}\n") == 1
    assert (tmp_path / "link.yaml").is_symlink() and (tmp_path / "real.yaml").read_text() == after
    assert (tmp_path / "real.yaml").stat().st_mode & 0o777 == 0o640


@pytest.mark.parametrize("command", ["run", "check", "lint", "fmt"])
@pytest.mark.parametrize("expect", ["", "{}", "{quorate}", "{members: {1: }}", "{callbacks: {app: [quorum: {quorate}]}}"])
def test_without_the_option_an_empty_value_is_an_error_that_names_it(program, tmp_path, command, expect):
    (tmp_path / "s.yaml").write_text(steps(f"- crash: 1\n  expect: {expect}\n"))
    done = votesim(program, command, "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and "--update" in done.stderr


@pytest.mark.parametrize("expect, error", [("{quorate: {9: true}, members}", "there is no node 9"), ("{quorate, nonsense: 1}", "nonsense"),
                                           ("{reply}", "not a library call")])
def test_an_error_that_the_option_would_not_fix_does_not_name_it(program, tmp_path, expect, error):
    (tmp_path / "s.yaml").write_text(steps(f"- crash: 1\n  expect: {expect}\n"))
    done = votesim(program, "check", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and error in done.stderr and "--update" not in done.stderr


@pytest.mark.parametrize("expect", ["{always: {quorate: {4: true}}}", "{callbacks_exclude: {old: [quorum]}}", "{info: {quorum: 2}}", "{quorate: {al: true}}"])
def test_a_prohibition_or_a_misspelling_is_not_dropped(update, expect):
    text = steps(f"- crash: 1\n  expect: {expect}\n")
    done = update(text)
    assert (done.text, done.returncode) == (text, 2)


@pytest.mark.parametrize("arguments", [["-"], ["--list", "."], ["/dev/null"], ["--keep=kept", "."], ["--record=recording", "."]])
def test_what_cannot_be_updated_is_refused(program, tmp_path, arguments):
    done = votesim(program, "run", "--update", *arguments, cwd=tmp_path)
    assert done.returncode == 2 and done.stderr.startswith("votesim: --update ")


# ---- what is not written ----

MATRIX = HEAD.replace("cluster:", "matrix: {gone: [1, 2]}\ncluster:") + "  - isolate: ${gone}\n"
MERGE = "scenario: s\ncluster: {nodes: 3}\nsteps:\n  - start: all\n  - partition: [[1], [2], [3]]\n  - trackstart: {node: 1, flags: CHANGES_ONLY}\n"
PARTLY = {
    "variants": (MATRIX + "    expect: {quorate‹›: {3: true}», callbacks‹›: {app: [nodelist, quorum: {quorate: true}]}»}\n", [],
                 "left out: quorate: 1: it differs between variants"),
    "variants that are not selected": (MATRIX + "    expect: {quorate‹›: {3: true}»}\n", ["--only", "s [gone=2]"], "between variants"),
    "seeds": (MERGE + "  - heal: all\n    expect: {members‹›: [1, 2, 3]», callbacks‹›_last: {client: " + WHOLE + "}»}\n", ["--seeds", "1..40"],
              "left out: callbacks: client@1: it differs between seeds"),
    "races": (CUT + "    expect:‹›\n      quorate: {2: true}»\n", ["--strict"], "left out: quorate: 3: it depends on a race"),
    "what a bare expect then covers": (CUT + "    expect: {quorate: {2: true}‹, callbacks›»}\n  - expect: {quorate: {2‹›: true»}‹, callbacks›»}\n", [],
                                       "8:28: left out: callbacks: app@3"),
    "a field that an error has not": (steps("- getinfo: {node: 1, of: 9}\n  expect: {reply: {‹total_votes, ›»error‹›: NOT_EXIST»}}\n"), [],
                                      "left out: reply: total_votes"),
    "a key between two that are filled in": (steps("- wait: 5s\n  expect: {split_brain: ‹, callbacks_include: ›false», quorate: {1: ‹›true»}}\n"), [],
                                             "left out: callbacks_include"),
    "nothing is left": (CUT + "‹    expect: {quorate: {3: }}\n›»  - heal: all\n    expect: {quorate: true}\n", [], "it depends on a race"),
    "rounds": (steps("- repeat:\n    times: 2\n    steps:\n      - isolate: 3\n        expect: {quorate: {3‹›: false»}‹, callbacks›»}\n"), [],
               "between the rounds of a repeat"),
}


@pytest.mark.parametrize("name", PARTLY)
def test_what_runs_disagree_on_is_left_out(update, name):
    template, options, note = PARTLY[name]
    before, after = versions(template)
    done = update(before, "-q", *options)
    assert (done.text, done.returncode) == (after, 0) and note in done.stderr


def library_file(name: str) -> str:
    with open(f"{ROOT}/scenarios/{name}.yaml", encoding="utf-8") as file:
        return file.read()


ABORTS = re.sub(r"findings: .*\n", "", library_file("hazards/defect-two-reloads-abort"))
STAYS_WRONG = {
    "always": (steps("- isolate: 3\n  expect: {always: {quorate: {3: true}}, quorate: {1: ‹false›true»}}\n"), "always: node 3"),
    "callbacks_exclude": (steps("- isolate: 3\n  expect: {callbacks_exclude: {app: [quorum]}, quorate: {3: ‹true›false»}}\n"), "never receives"),
    "an exception that is a race": (CUT + "    expect: {quorate: {1: , 3: , others: true}}\n", "has left one empty"),
    "within": (steps("- isolate: 3\n  expect: {within: 1ms, quorate: {3: ‹true›false»}}\n"), "within 1ms"),
    "findings": (HEAD.replace("steps", "findings: [I1]\nsteps") + "    expect: {quorate: ‹false›true»}\n", "I1 did not occur"),
    "an alias in always": (steps("- isolate: 3\n  expect: {always: {quorate: &q {3: true}}, quorate: *q}\n"), "an alias also uses it"),
    "an alias in a step": (steps("- isolate: &gone [3]\n  expect: {members: {1: *gone}}\n"), "an alias also uses it"),
    "an alias that is right elsewhere": (steps("- expect: {quorate: {3: &q true}}\n- isolate: 3\n  expect: {quorate: {3: *q}}\n"), "an alias also"),
    "a value of the matrix": (MATRIX + '    expect: {members: {3: ["${gone}", 3]}}\n', "not updated: members: 3"),
    "a race that a tag accepts": (CUT + "    expect: {members: {3: [1]}}\ntags: [undecided]\n", "not updated: members: 3: it depends on a race"),
    "a forbidden split brain": (TWO + "    expect: {split_brain: false}\n  - expect: {split_brain: true}\n", "forbids a split brain"),
    "an undeclared split brain": (TWO + "    expect: {quorate: {1: false, 2: true}}\n", "not updated: s has a split brain (line 5"),
    "an empty value declares no split brain": (TWO + "    expect: {split_brain}\n", "s has a split brain"),
    "a split brain that is declared too late": (TWO + "  - heal: all\n    expect: {split_brain: true}\n", "s has a split brain"),
    "the top-level always": (steps("- isolate: 3\n  expect:\n") + "always: {quorate: true}\n", "s fails the property on line 8"),
    "sometimes": (steps("- crash: 1\n  expect:\n") + "sometimes: {quorate: {3: false}}\n", "s fails the property on line 8"),
    "a step of nothing but a race": (CUT + "  - expect: {quorate: {3: }}\n", "has left one empty"),
    "a violated rule": (ABORTS + "  - expect: {members}\n", "s.yaml: not updated: defect-two-reloads-abort violates the rule no-abort"),
    "a rule that another outcome violates": (
        CUT.replace("3}", "3, quorum: {wait_for_all: 1}}", 1) + "  - link: {between: [2, 3], up: false}\n  - wait: 1m\n  - heal: all\n    expect:\n",
        "violates the rule I2 in another outcome of a race"),
    "a violated rule in another scenario": (steps("- crash: 1\n  expect:\n") + "---\n" + ABORTS, "violates the rule no-abort"),
}


@pytest.mark.parametrize("name", STAYS_WRONG)
def test_what_must_not_be_blessed_still_fails(update, name):
    template, message = STAYS_WRONG[name]
    before, after = versions(template)
    done = update(before, "-q")
    assert (done.text, done.returncode) == (after, 1) and message in done.stderr


@pytest.mark.parametrize("seed", ["--seed=22", "--seeds=22", "--only=s [seed 22]"])
def test_the_run_without_a_seed_always_counts(update, seed):
    before, after = versions(MERGE + "  - heal: all\n    expect: {‹callbacks: {client: [nodelist, quorum]}›callbacks_last: {client: " + WHOLE + "}»}\n")
    done = update(before, seed)
    assert (done.text, done.returncode) == (after, 0) and "dropped: callbacks: client: it differs between seeds" in done.stderr


RESUME = HEAD + "  - pause: 3\n  - resume: 3\n"
EVERY_SEED = {
    "a join": steps(f"""\
        - isolate: 3
          expect: {{callbacks‹›: {{app: {LOST}}}»}}
        - heal: all
          expect: {{callbacks‹›_last: {{app: {WHOLE}}}»}}
        """),
    "the same members as before": RESUME.replace("_ONLY", "") + "    expect: {callbacks‹›_include: {app: %s}, callbacks_last: {app: %s}»}\n" % (WHOLE, WHOLE),
    "an undecided list": UDPU + RESUME + "    expect: {callbacks‹›_last»: {app: %s}}\n" % WHOLE,
    "beside another client's last": UDPU + HEAD + "  - trackstart: {node: 1, client: b}\n  - pause: 3\n  - resume: 3\n"
    "    expect: {‹callbacks: {app: [nodelist, quorum]}, ›»callbacks_last: {b: [quorum: {quorate: true}]‹›, app@3: %s»}}\n" % WHOLE,
    "an undecided node": CUT + "    expect: {quorate: {‹1: true, ›»2: true}}\n",
    "one value for all": CUT + "    expect: {quorate: ‹true›{2: true}»}\n",
    "a range": CUT + "    expect: {quorate: {‹1..›»2: true}}\n",
    "exceptions": CUT + "    expect: {quorate: {‹1: true, 3: false, others›2»: true}}\n",
    "a field": CUT + "    expect: {info: {1: {‹total_votes: 2, ›»quorum: 2}}}\n",
    "a whole expectation": CUT + "‹    expect: {members: {2: [1, 2]}}\n›»  - heal: all\n    expect: {quorate: true}\n",
}


@pytest.mark.parametrize("name", EVERY_SEED)
def test_what_is_written_passes_strict_with_every_seed(program, tmp_path, update, name):
    before, after = versions(EVERY_SEED[name])
    done = update(before, "-q")
    assert (done.text, done.returncode) == (after, 0) and re.search(r"^s.yaml:\d+:\d+: (dropped|left out): ", done.stderr), done.stderr
    seeded = votesim(program, "run", "-q", "--strict", "--seeds=1..50", "s.yaml", cwd=tmp_path)
    assert seeded.returncode == 0, seeded.stderr


@pytest.mark.parametrize("text", [CUT + "    expect: {quorate: {1: true}}\ntags: [undecided]\n",
                                  MERGE + "  - heal: all\n    expect: {quorate‹›: true», callbacks: {client: [nodelist, quorum]}}\n"])
def test_what_passes_the_requested_runs_without_a_warning_stays(update, text):
    before, after = versions(text)
    done = update(before, "-q", "--strict")
    assert (done.text, done.returncode, done.stderr) == (after, 0, "")


@pytest.mark.parametrize("is_tagged", [False, True])
def test_a_callback_that_depends_on_a_race_is_dropped_unless_a_tag_accepts_it(update, is_tagged):
    before = library_file("regressions/history-05-expected-votes-rise").replace("6}}, {quorum: {quorate: true", "6}}, {quorum: {quorate: false")
    done = update(before if is_tagged else before.replace(", undecided", ""), "-q")
    assert ("{expected_votes: {expected_votes: 6}}" in done.text, done.returncode) == (is_tagged, int(is_tagged)), done.stderr
    assert ("not updated: callbacks_include: a: it depends on a race" if is_tagged else "6}: some seeds, or outcomes of a race") in done.stderr


def test_a_scenario_that_is_not_selected_keeps_its_empty_values(update):
    other = "---\n" + steps("- crash: 1\n  expect: {quorate, callbacks}\n").replace("scenario: s", "scenario: t")
    before, after = versions(EDITS["no client"] + "\n" + other)
    done = update(before, "--only", "s")
    assert (done.text, done.returncode) == (after, 0)


# ---- other backends ----

@pytest.mark.needs("corosync")
@pytest.mark.parametrize("backend", ["--real-core", "--real"])
def test_real_corosync_writes_the_same_and_no_outcome_of_a_race(update, backend):
    need("corosync", "corosync")
    for template in EDITS["keys without a value"], PARTLY["races"][0]:
        before, after = versions(template)
        done = update(before, backend)
        assert (done.text, done.returncode) == (after, 0), done.stderr


PROGRAMS = """\
scenario: s
cluster: {nodes: 2}
programs:
  app: {node: all, run: [sh, -c, 'echo up; sleep 5; echo "costs $""{3}"; exit 3']}
steps:
  - start: all
  - run: {node: 1, command: 'echo one; echo two; exit 1'}
    expect: {exit: ‹0›1», output‹›: [one, two]»}
  - run: app
    expect: {within: 10s, exit‹›: {app: 3}», output: {app: [up]}}
  - run: {node: 1, command: [echo, "a: b"]}
    expect: {output: ‹›["a: b"]»}
  - run: app@1
  - wait: 6s
    expect: {exit: {app@1: 3}, output: {app@1: ‹›[up, "costs "]»}}
  - {run: {node: 1, command: echo beat; echo beat; exit 2}, expect‹›: {quorate: true, output: [beat], exit: 2}»}
  - {run: app@2, expect‹›: {quorate: true, exit: {app@2: running}}»}
"""


@pytest.mark.needs("virtual nodes")
def test_the_output_and_status_of_programs(update):
    before, after = versions(PROGRAMS)
    done = update(before, "--programs")
    assert (done.text, done.returncode) == (after, 0), done.stderr


@pytest.mark.needs("virtual nodes")
@pytest.mark.parametrize("command, more, expect, message", [
    ("kill -SEGV $$", "", "exit: {app: 0}", "s has a crash of app (line 3, signal 11"),
    ("kill -TRAP $$", "", "exit: {app: any}, output: {app: [ready]}", "s has a crash of app"),
    ("kill -ABRT $$", "", "quorate", "s has a crash of app"),
    ("kill -SEGV $$", "", "exit: {app: 139}, output: {app: ‹›[panic]»}", ""),
    ("sleep 99", "never: {output: {app: [panic]}}", "output: {app: [ready]}", "s fails the property on line 4"),
    ("sleep 99", "never: {output: {app: [fatal]}}", "output: {app: ‹›[panic]»}", ""),
])
def test_nothing_is_learnt_from_a_crash_or_a_failed_property(update, command, more, expect, message):
    before, after = versions(f"scenario: s\ncluster: {{nodes: 1}}\nprograms: {{app: {{node: 1, boot: true, run: 'sleep 3; echo panic; {command}'}}}}\n"
                             f"{more}\nsteps:\n  - start: all\n  - wait: 9s\n    expect: {{{expect}}}\n")
    done = update(before, "--programs", "--strict")
    assert (done.text, done.returncode) == (after, before == after) and message in done.stderr


@pytest.mark.needs("virtual nodes")
def test_a_run_that_does_not_finish_changes_nothing(update):
    text = steps("- expect: {quorate}\n- run: {node: 1, command: sleep 9, timeout: 1s}\n- crash: 1\n  expect:\n")
    done = update(text, "--programs")
    assert (done.text, done.returncode) == (text, 1) and "s.yaml: not updated: s does not finish" in done.stderr


@pytest.mark.full("Pacemaker")
def test_the_nodes_of_resources(update, tmp_path):
    need("pacemakerd", "pacemaker")
    for name in "corosync.conf", "cib.xml":
        shutil.copy(f"{ROOT}/scenarios/services/{name}", tmp_path)
    done = update("scenario: s\ncluster: {corosync_conf: corosync.conf}\npacemaker: {cib: cib.xml, agents: stand-ins, fencing: votesim}\n"
                  "steps:\n  - start: all\n  - wait: 2m\n    expect: {resources}\n", "--programs")
    assert done.returncode == 0 and re.search(r"resources: \{[\w-]+: \[\d", done.text), done.stderr
