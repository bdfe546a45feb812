"""The structure of the documentation: links, indexes and vocabulary. test_readme.py runs its examples."""

import os
import pathlib
import re
import subprocess

import pytest

from harness.support import ROOT, votesim

PAGES = sorted(str(path.relative_to(ROOT)) for top in (".github", "core", "harness", "reports", "scenarios", "sim")
               for path in pathlib.Path(ROOT, top).rglob("*.md")
               if "node_modules" not in path.parts and "test-results" not in path.parts) + ["README.md"]
MANUAL = [page for page in PAGES if page.startswith(("reports/manual/", "reports/results/"))]
# Paraphrases of standard terms: scenario, run, check, fix, error, directory, again, stub agent, fault, occur.
DIALECT = re.compile(r"\b(stor(?:y|ies)|play(?:s|ed|ing)?|judg(?:e|es|ed|ing)|mend(?:s|ed)?|mistakes?|folders?|anew|stand-ins?|mishaps?|befalls?)\b", re.I)


def read(page):
    return pathlib.Path(ROOT, page).read_text(encoding="utf-8")


def without_code(text):
    return re.sub(r"`[^`\n]*`", "``", re.sub(r"^```.*?^```$", "", text, flags=re.M | re.S))


def links(page):
    """(path from the root, section) of each relative link."""
    found = [link.partition("#") for link in re.findall(r"\]\(([^)\s]+)\)", without_code(read(page))) if ":" not in link]
    return [(os.path.normpath(os.path.join(os.path.dirname(page), path)) if path else page, section) for path, _, section in found]


def anchors(page):
    headings = re.findall(r"^#+ (.*)$", re.sub(r"^```.*?^```$", "", read(page), flags=re.M | re.S), re.M)
    return {re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-") for heading in headings}


def test_no_link_is_dead():
    every = [(page, path, section) for page in PAGES for path, section in links(page)]
    assert len(every) > 200
    assert [link for link in every if not os.path.exists(f"{ROOT}/{link[1]}")] == []
    assert [(page, path, section) for page, path, section in every if section and section not in anchors(path)] == []


def test_every_page_that_a_file_names_exists():
    found = subprocess.run(["grep", "-rIoE", r"\b(reports|harness|scenarios|sim|core)/[A-Za-z_/-]+\.md\b", "Makefile", "core", "sim", "scenarios", "harness",
                            "reports", "--exclude-dir=node_modules", "--exclude=test_install.py"],
                           cwd=ROOT, capture_output=True, text=True, check=True).stdout.splitlines()
    assert [line for line in found if not os.path.exists(f"{ROOT}/{line.partition(':')[2]}")] == []


def test_every_bare_name_of_a_page_and_its_anchor_exist():
    """As in messages, manual pages, sample jobs and comments. Tests make up names, so only their READMEs count."""
    found = subprocess.run(["grep", "-rIoHE", r"[A-Za-z_-]+\.md\b(#[a-z0-9_-]+)?", "Makefile", "core", "sim", "scenarios", "reports/ci", "reports/site",
                            "harness/votesim", "harness/examples", "harness/make", "harness/setup.sh", *PAGES],
                           cwd=ROOT, capture_output=True, text=True, check=True).stdout.splitlines()
    known = {os.path.basename(page) + suffix for page in PAGES for suffix in ["", *(f"#{anchor}" for anchor in anchors(page))]}
    known.add("summary.md")  # the action writes it
    assert len(found) > 200 and [line for line in found if line.partition(":")[2] not in known] == []


@pytest.mark.parametrize("directory", ["reports/manual", "reports/results"])
def test_the_index_lists_every_page(directory):
    index = f"{directory}/README.md"
    pages = {page for page in PAGES if os.path.dirname(page) == directory} - {index}
    assert len(pages) > 5 and pages - {path for path, _ in links(index)} == set()


def test_pages_outside_the_manual_are_directory_maps():
    others = [page for page in PAGES if page not in MANUAL and not page.endswith("README.md")]
    assert others == [".github/CONTRIBUTING.md", "harness/conform/truth/BEHAVIOUR.md"]


def test_the_guide_for_contributors_names_files_that_exist():
    files = [str(path) for top in ("core", "sim", "harness/make", "harness/tests") for path in pathlib.Path(ROOT, top).rglob("*")]
    named = re.findall(r"`([\w/]+\.(?:c|h|mk|yaml))`", read(".github/CONTRIBUTING.md"))
    assert len(named) > 20 and [name for name in named if not any(file.endswith(f"/{name}") for file in files)] == []


def test_the_manual_uses_standard_terms():
    """Released spellings, such as the key `folder`, are in code spans."""
    assert [(page, word) for page in ["README.md", *MANUAL] for word in DIALECT.findall(re.sub(r"\]\([^)]*\)", "]", without_code(read(page))))] == []


@pytest.mark.parametrize("page", ["README.md", "reports/manual/guide.md"])
def test_only_the_reference_lists_synonyms(page):
    synonyms = "assert check join leave reboot split sleep set_expected set_votes track subscribe untrack unsubscribe result"
    assert re.findall(rf"(?:`|- |\{{|, |^ +)({synonyms.replace(' ', '|')}): ", read(page), re.M) == []


def test_the_help_uses_standard_terms(program):
    commands = re.findall(r"^  (?:votesim )?([a-z]+) ", votesim(program, "--help").stdout, re.M)
    assert commands[0] == "init" and {"run", "rules", "swarm", "explore", "doctor"} <= set(commands)
    for arguments in [[], *([command] for command in commands)]:
        assert DIALECT.findall(re.sub(r"--[\w-]+", "", votesim(program, *arguments, "--help").stdout)) == [], arguments
