"""Whether the files that a case has written are valid, and what each format of `votesim run` says about the job."""

import functools
import json
import pathlib
import re
from dataclasses import dataclass

import jsonschema
from lxml import etree

from harness.support import ROOT
from harness.tests.schemas import strict

from .inputs import Votesim

HASH = r"\b[0-9a-f]{32}\b"


@dataclass(frozen=True)
class Claim:
    fails: bool
    hashes: frozenset[str] | None = None  # None: the format has none


@functools.cache
def validator(name: str) -> jsonschema.Draft202012Validator:
    return jsonschema.Draft202012Validator(strict(name))


@functools.cache
def junit_schema() -> etree.XMLSchema:
    return etree.XMLSchema(etree.parse(f"{ROOT}/reports/junit.xsd"))


def hashes_in(text: str) -> frozenset[str]:
    return frozenset(re.findall(HASH, text))


def read_junit(text: str) -> Claim:
    root = etree.fromstring(text.encode())
    junit_schema().assertValid(root)
    assert int(root.get("tests")) == len(root.findall(".//testcase")) and int(root.get("failures")) == len(root.findall(".//failure"))
    return Claim(root.find(".//failure") is not None, hashes_in(text))


def claim_of_results(results: dict) -> Claim:
    fails = any(run["failed"] for run in results["runs"]) or bool(results.get("failures"))
    assert results["summary"].get("passed", not fails) != fails
    return Claim(fails, frozenset(run["trace"] for run in results["runs"]))


def read_json(text: str) -> Claim:
    validator("results").validate(json.loads(text))
    return claim_of_results(json.loads(text))


def read_tap(text: str) -> Claim:
    results = re.findall(r"^(ok|not ok) (\d+) ", text, re.M)
    assert text.startswith(f"TAP version 13\n1..{len(results)}\n") and [int(number) for _, number in results] == list(range(1, len(results) + 1))
    return Claim(any(word == "not ok" for word, _ in results), hashes_in(text))


def read_markdown(text: str) -> Claim:
    assert text.startswith("## votesim: ")
    return Claim(not re.match(r"## votesim: (1 run|all \d+ runs) passed", text))


def read_github(text: str) -> Claim:
    assert all(re.match(r"::(error|warning|notice) [^\n]*::.", line) for line in text.splitlines())
    return Claim(bool(re.search("^::error ", text, re.M)))


def read_gitlab(text: str) -> Claim:
    issues = json.loads(text)
    assert len({issue["fingerprint"] for issue in issues}) == len(issues) and all(issue["location"]["path"] for issue in issues)
    return Claim(any(issue["severity"] == "major" for issue in issues))


def read_report(text: str) -> Claim:
    return claim_of_results(json.JSONDecoder().raw_decode(text, text.index('{"results":'))[0]["results"])


# By option: the file, from the option's value, and its reader.
FORMATS = {"junit": ("", read_junit), "json": ("", read_json), "tap": ("", read_tap), "markdown": ("", read_markdown),
           "github": ("", read_github), "gitlab": ("", read_gitlab), "report": ("/index.html", read_report)}


def check_file(path: pathlib.Path, run: Votesim) -> None:
    """By its name or its first bytes, so that the file of a new option is checked too."""
    text = path.read_bytes().decode(errors="replace")
    if path.suffix == ".yaml":
        assert run("check", str(path)).returncode == 0, f"{path} is no valid scenario"
    elif path.suffix == ".html":
        assert text.lower().startswith("<!doctype html") and text.rstrip().endswith("</html>"), f"{path} is cut off"
    elif path.name in ("coverage.json", "report.json"):
        validator({"coverage.json": "coverage", "report.json": "campaign"}[path.name]).validate(json.loads(text))
    elif text.startswith("<?xml"):
        etree.fromstring(text.encode())
    elif text.startswith(("{", "[")):
        for document in [text] if "\n " in text else text.splitlines():
            json.loads(document)
