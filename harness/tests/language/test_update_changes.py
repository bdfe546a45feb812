"""`run --update` on seeded scenarios whose cluster is then resized, and whose client is renamed."""

import json
import random
import re

import pytest
import yaml

from harness.support import votesim

FAULTS = [["crash: 3", "start: 3"], ["isolate: 3", "heal: all"], ["isolate: pair", "heal: all"], ["restart: 2"], ["stop: 2..3", "start: 2..3"],
          ["getinfo: {node: 1, client: admin}"], ["setexpected: {node: 1, client: admin, votes: 1}"]]
PROGRAM = "programs:\n  service: {node: all, boot: true, run: echo up on $(hostname | tr 3-9 x); exec sleep 9999}\n"
COMMAND = "run: {node: 1, command: corosync-quorumtool -l | grep local}"
STATES = ["", " {}", " {quorate, members, callbacks}", " {members: , info: , callbacks: , quorate: } # all", "\n      quorate: # who\n      callbacks:"]


def draft(chance, has_programs):
    steps = ["start: all\n    expect: {quorate: &whole , members: &everyone %s}" % (", output: , exit: " if has_programs else ""),
             f"trackstart: {{node: {chance.choice(['all', '1', '1..3'])}, client: first}}\n    expect:"]
    for step in sum(chance.choices(FAULTS, k=3), [COMMAND] * has_programs):
        steps.append(f"{step}\n    expect:{chance.choice(STATES[:2] if '{' in step else STATES)}")
    steps.append("expect: {quorate: *whole, members: *everyone}")
    return f"scenario: s\ncluster: {{nodes: 5, groups: {{pair: [1, 2]}}}}\n{PROGRAM * has_programs}steps:\n" + "".join(f"  - {step}\n" for step in steps)


def in_blocks(text, chance):
    """The same scenario without brackets, and with comments."""
    root = yaml.compose(text, yaml.CSafeLoader)
    todo = [root]
    for node in todo:
        if isinstance(node, yaml.CollectionNode):
            node.flow_style = False
            todo += [item[1] if isinstance(item, tuple) else item for item in node.value]
    return re.sub("\n", lambda _: chance.choice(["\n"] * 5 + [" # note\n", "\n# line\n"]), yaml.serialize(root, Dumper=yaml.CSafeDumper, width=999))


CASES = [(1, 20, False), pytest.param(2, 4, True, marks=pytest.mark.needs("virtual nodes")),
         *(pytest.param(seed, 40, seed == 3, marks=pytest.mark.full("more seeds")) for seed in range(3, 9))]


@pytest.mark.parametrize("seed, count, has_programs", CASES)
def test_an_updated_file_passes_strict_and_stays_formatted(program, tmp_path, seed, count, has_programs):
    def succeeds(*arguments):
        done = votesim(program, *arguments, cwd=tmp_path, timeout=600)
        assert done.returncode == 0, done.stderr
        return done

    chance = random.Random(seed)
    paths = [tmp_path / f"{number}.yaml" for number in range(count)]
    formatted = [path.name for path in paths[::2]]
    for path in paths:
        path.write_text(draft(chance, has_programs))
    succeeds("run", "-q", "--programs", "--strict", "--update", ".")
    if not has_programs:
        succeeds("run", "-q", "--strict", "--seeds=1..20", ".")
    for path in paths[::3]:
        path.write_text(in_blocks(path.read_text(), chance))
    succeeds("fmt", *formatted)
    comments = [re.findall("#.*", path.read_text()) for path in paths]
    for old, new in ("first", "second"), ("second", "third"):
        sizes = {path: chance.choice([3, 4, 7, 9]) for path in paths}
        for path, size in sizes.items():
            path.write_text(re.sub(r"nodes: \d", f"nodes: {size}", path.read_text()).replace(f"client: {old}", f"client: {new}"))
        notes = succeeds("run", "-q", "--programs", "--update", ".").stderr
        succeeds("run", "-q", "--programs", "--strict", ".")
        succeeds("fmt", "--check", *formatted)
        assert [re.findall("#.*", path.read_text()) for path in paths] == comments
        for path, line in zip(paths, succeeds("check", "--json", *(path.name for path in paths)).stdout.splitlines(), strict=True):
            assert old not in path.read_text() and re.search(rf"\b{path.name}:\S+ dropped: callbacks: {old}", notes)
            assert len(json.loads(line)["steps"][0]["expect"]["quorate"]) == sizes[path]
    assert "(updated)" not in succeeds("run", "-q", "--programs", "--update", ".").stdout
