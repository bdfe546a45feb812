"""The pages have the counts and the words of the terminal. reports/html/test/agreement.spec.ts opens them."""

import os
import re
import subprocess

import pytest

from harness.support import ROOT, need, npm, votesim
from harness.tests.reports.test_html import HTML, events, read

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

JOURNAL = ["--request", "./journal $VOTESIM_REQUEST", "--state", "cat /var/lib/journal.txt"]
PROBES = {
    "lost": ["--durable", "--only", "cluster-power-loss"],
    "power": ["--durable", "--only", "cluster-power*"],
    "known": ["--only", "cluster-holder-crashed", "--known", "disagree", "--known", "lost-write"],
    "sound": ["--only", "cluster-burst", "--coverage", "sound"],
}
SCENARIOS = {
    "five": """cluster: {nodes: 5}
steps:
  - start: all
  - trackstart: {node: all, client: app}
  - partition: [[1, 2, 3], [4, 5]]
    expect:
      callbacks_include: {app: [quorum: {quorate: true}]}
""",
    "paused": """cluster: {nodes: 3}
steps:
  - start: all
  - pause: 1
  - crash: 2
    expect: {quorate: {3: true}}
""",
}


def keep_output(directory, name, done):
    (directory / name / "terminal.txt").write_text(done.stdout + done.stderr)
    return done.stdout + done.stderr


@pytest.fixture(scope="module")
def journal(tmp_path_factory):
    directory = tmp_path_factory.mktemp("journal")
    subprocess.run(["gcc", "-g", "--coverage", f"{ROOT}/scenarios/programs/journal.c", "-lcpg", "-o", "journal"], cwd=directory, check=True)
    return directory


def probe(program, directory, name):
    done = votesim(program, "probe", "--report", name, *JOURNAL, *PROBES[name], "--", "./journal", cwd=directory)
    return keep_output(directory, name, done), read(directory / name / "index.html")[1]


def listed_words(text):
    """The numbers of the words that the failures about lost writes name."""
    numbers = set()
    for first, count, others in re.findall(r"acknowledged vsq(\d+) .*missing from [^;\n]*(?:; (\d+) more words? \w+ lost: ([^;\n]*))?", text):
        more = [n for low, high in re.findall(r"vsq(\d+)(?: to vsq(\d+))?", others) for n in range(int(low), int(high or low) + 1)]
        assert len(more) == int(count or 0)
        numbers |= {int(first), *more}
    return numbers


def test_each_lost_word_is_listed_and_marked(program, journal):
    text, data = probe(program, journal, "lost")
    marked = [event["number"] for event in events(data, 0) if event.get("event") == "blamed" and event["text"] == "lost-write"]
    assert len(marked) > 2 and sorted(marked) == sorted(listed_words(text))
    assert f"./journal: {data['finding_counts']}\n" in text


def test_a_run_that_loses_nothing_has_no_mark_and_no_violated_check(program, journal):
    _, data = probe(program, journal, "sound")
    assert not any(text.get("event") == "blamed" for text in data["texts"])
    assert any(check["label"] == "checked" for check in data["account"]) and not any("violated_in" in check for check in data["account"])


@pytest.mark.release("a browser")
def test_the_pages_in_a_browser(program, journal):
    npm("reports/html")
    need("chromium", "chromium")
    for name in PROBES:
        probe(program, journal, name)
    for name, text in SCENARIOS.items():
        (journal / f"{name}.yaml").write_text(f"scenario: {name}\n{text}")
        keep_output(journal, name, votesim(program, "run", "--report", name, f"{name}.yaml", cwd=journal))
    assert votesim(program, "run", "-q", "--report", "flags", f"{ROOT}/scenarios/flags", cwd=journal).returncode == 0
    (journal / "votesim").symlink_to(program)
    keep_output(journal, "covered", votesim(["./votesim"], "run", "--coverage", "covered", "--report", "covered", f"{ROOT}/scenarios/flags/changes.yaml",
                                            cwd=journal))
    done = subprocess.run(["npx", "playwright", "test", "--reporter=line", "--grep=@agreement"], cwd=HTML, capture_output=True, text=True,
                          env=os.environ | {"VOTESIM_REPORTS": str(journal), "NO_COLOR": "1"})
    assert done.returncode == 0, done.stdout[-6000:] + done.stderr[-2000:]
