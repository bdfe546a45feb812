"""Rewrites refused_options.txt: python3 -m harness.tests.combinations.store_refusals [COMMAND...]. Review its changes."""

import collections
import pathlib
import sys
import tempfile

from harness.support import ROOT, make

from . import cases, refusals
from .inputs import INPUTS
from .runner import Runner

Groups = dict[tuple[str, str], list[str]]
HEADER = """\
# The options, and the pairs of options, that a command refuses. store_refusals.py writes this file.
# A pair is not listed if one of its options is refused alone. Cases with virtual nodes are not listed.
# command | backends | inputs | options | outcome
"""


def refused_cases(runner: Runner, form: str) -> list[cases.Case]:
    found = []
    for plain in (plain for backend in cases.backends(form) for plain in cases.plain_cases(form, backend)):
        singles = [case for case in cases.singles(plain) if cases.is_stored(case) and runner.run(case).status == 2]
        alone = {case.settings[0] for case in singles}
        found += singles + [case for case in cases.pairs(plain)
                            if cases.is_stored(case) and not alone & set(case.settings) and runner.run(case).status == 2]
    return found


def rows_of(runner: Runner, form: str) -> list[str]:
    inputs: Groups = collections.defaultdict(list)
    backends: Groups = collections.defaultdict(list)
    options: Groups = collections.defaultdict(list)
    for case in refused_cases(runner, form):
        inputs[case.backend, case.options_key].append(case.given.name)
    for (backend, key), given in inputs.items():
        backends[" ".join(given), key].append(backend)
    for (names, key), refusing in backends.items():
        options[" ".join(refusing), names].append(key)
    return [f"{form} | {listed} | {names} | {' '.join(keys[first:first + 5])} | refused\n"
            for (listed, names), keys in options.items() for first in range(0, len(keys), 5)]


def main(forms: list[str]) -> None:
    path = pathlib.Path(refusals.__file__).with_name(refusals.OPTIONS)
    old = path.read_text().splitlines(keepends=True)
    make("all")
    rows = []
    for form in INPUTS:
        if forms and form not in forms:
            rows += [line for line in old if line.startswith(f"{form} |")]
            continue
        with tempfile.TemporaryDirectory() as directory:
            rows += rows_of(Runner(f"{ROOT}/votesim", pathlib.Path(directory)), form)
    path.write_text(HEADER + "".join(rows))


if __name__ == "__main__":
    main(sys.argv[1:])
