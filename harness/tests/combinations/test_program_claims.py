"""A claim about a program has one verdict, however the program is started and whichever backend runs it."""

import pathlib
import re

import pytest
import yaml

from harness.support import ROOT

from ..programs.lives import BACKENDS, STARTS, outcome_of, prepare, scenario_of

CLAIMS = yaml.safe_load(pathlib.Path(__file__).with_name("program_claims.yaml").read_text())


def cases():
    """The gate has each pair of a claim, a start and a backend: a Latin square, which is shifted for each claim."""
    for shift, (name, claim) in enumerate(CLAIMS.items()):
        starts = claim.get("starts", list(STARTS))
        for number, backend in enumerate(BACKENDS):
            for start in starts:
                is_in_gate = start == starts[(number + shift) % len(starts)]
                yield pytest.param(claim, start, backend, id=f"{name}-{start}-{backend}", marks=[] if is_in_gate else [pytest.mark.full("all triples")])


def test_each_claim_about_programs_is_listed():
    rows = pathlib.Path(ROOT, "sim/scenario/scenario.h").read_text()
    claims = {*re.findall(r"\tPROPERTY\((\w+),", rows), *re.findall(r"\tKEY\(\w+, (\w+),.*VIA_PROGRAM", rows)}
    assert {"progress", "exit"} < claims <= set(CLAIMS)


@pytest.mark.needs("virtual nodes", "corosync")
@pytest.mark.parametrize("claim, start, backend", cases())
def test_a_claim_tells_a_faulty_program_from_a_sound_one(program, tmp_path_factory, claim, start, backend):
    def run(habits):
        scenario = scenario_of(STARTS[start].format(habits), claim["steps"], claim.get("program"), **claim.get("with", {}))
        return outcome_of(program, prepare(tmp_path_factory.getbasetemp()), scenario, backend)

    sound, faulty = run(claim.get("sound", "")), run(claim["faulty"])
    if reason := claim.get("unchecked", {}).get(backend):
        assert sound.status != 1, sound
        assert all(reason in (each.failures if each.status == 2 else str(each.warnings)) for each in (sound, faulty)), (sound, faulty)
        return
    assert sound.is_clean, sound
    if claim.get("fails"):
        assert faulty.status == 1 and claim["fails"] in faulty.failures, faulty
    else:
        assert (faulty.status, list(faulty.warnings)) == (1, [claim["warns"]]), faulty
