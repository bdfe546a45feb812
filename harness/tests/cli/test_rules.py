"""votesim rules."""

import json

import pytest

from harness.support import votesim


def test_every_id_is_listed_with_its_description_and_source(program):
    entries = [json.loads(line) for line in votesim(program, "rules", "--json").stdout.splitlines()]
    ids = {kind: [entry["id"] for entry in entries if entry["kind"] == kind] for kind in ("rule", "hazard", "warning")}
    assert ids["rule"] == votesim(program, "--complete", "shrink", "--rule").stdout.split()
    assert sorted(ids["warning"]) == sorted(votesim(program, "--complete", "lint", "--ignore").stdout.split())
    assert "H3" in ids["hazard"] and len({entry["id"].lower() for entry in entries}) == len(entries)
    listing = votesim(program, "rules").stdout
    assert max(map(len, listing.splitlines())) <= 80
    words = " ".join(listing.split())
    for entry in entries:
        assert entry["description"], f"describe {entry['id']} in sim/command/write/rule_catalogue.c"
        assert bool(entry["source"]) == (entry["kind"] in ("rule", "hazard", "defect"))
        assert f"{entry['id']} {entry['description']}" + (f" source: {entry['source']}" if entry["source"] else "") in words


def test_an_id_gives_its_details(program):
    done = votesim(program, "rules", "h3", "snapshot")
    assert done.returncode == 0 and done.stdout.startswith("hazard H3\n  meaning   two_node, one node on each side\n  source    votequorum(5): ")
    assert "\n\nrule snapshot\n" in done.stdout
    assert json.loads(votesim(program, "rules", "--json", "snapshot").stdout)["group"] == "Tracking flags"


@pytest.mark.parametrize("name", ["needs-quorum", "expectation"])
def test_a_finding_of_probe_that_is_no_rule_is_explained(program, name):
    assert votesim(program, "rules", name).stdout.startswith(f"failure {name}\n  meaning ")


@pytest.mark.parametrize("given, hint", [("snapshoot", "did you mean 'snapshot'?"), ("last-man", "did you mean 'last-man-standing'?"),
                                         ("H5", "defects.md describes it"), ("zzzzzzzz", "'votesim rules' lists them all")])
def test_an_unknown_id_is_an_error_with_a_hint(program, given, hint):
    done = votesim(program, "rules", "I1", given)
    assert (done.returncode, done.stdout) == (2, "") and hint in done.stderr
