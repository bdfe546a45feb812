"""JSON output carries a format number, and its schemas allow the keys that later releases add."""

import json

import jsonschema
import pytest

from harness.tests.schemas import schema, strict
from harness.support import ROOT, votesim

SCENARIO = "scenario: s\ncluster: {nodes: 2}\nsteps:\n  - start: all\n    expect: {quorate: {all: true}}\n"
REFUSED = {
    "no version": "nodelist {\n node {\n  ring0_addr: 10.0.0.1\n  nodeid: 1\n }\n}\n",
    "two_node with a device": """\
totem {\n version: 2\n}\nnodelist {\n node {\n  ring0_addr: 10.0.0.1\n  nodeid: 1\n }\n node {\n  ring0_addr: 10.0.0.2\n  nodeid: 2\n }\n}
quorum {\n provider: corosync_votequorum\n two_node: 1\n device {\n  model: net\n  votes: 1\n  net {\n   host: x\n   algorithm: ffsplit\n  }\n }\n}
""",
}


@pytest.fixture(scope="module")
def written(program, tmp_path_factory) -> dict[str, dict]:
    """The JSON output of one run, by schema name."""
    directory = tmp_path_factory.mktemp("formats")
    (directory / "s.yaml").write_text(SCENARIO)
    assert votesim(program, "run", "--json", "r.json", "--coverage", "c", "s.yaml", cwd=directory).returncode == 0
    replayed = votesim(program, "replay", "s.yaml", "--json", "-c", "end", cwd=directory).stdout
    return {"results": json.loads((directory / "r.json").read_text()), "coverage": json.loads((directory / "c/coverage.json").read_text()),
            "replay": json.loads(replayed.splitlines()[0])}


@pytest.mark.parametrize("name, version", [("results", 2), ("coverage", 8), ("replay", 1)])
def test_output_has_a_format_number_and_may_gain_keys(written, name, version):
    """A consumer can tell from the number that keys were added."""
    data = written[name]
    assert data["format"] == version
    jsonschema.validate(data, strict(name))
    more = data | {"format": version + 1, "new": 1}
    jsonschema.validate(more, schema(name))
    with pytest.raises(jsonschema.ValidationError):
        jsonschema.validate(more, strict(name))


@pytest.mark.parametrize("name", ["results", "coverage", "replay", "page", "services"])
def test_schemas_are_valid_and_only_the_strict_variant_forbids_new_keys(name):
    for one in (schema(name), strict(name)):
        jsonschema.Draft202012Validator.check_schema(one)
    assert 'Properties": false' not in json.dumps(schema(name)) and 'Properties": false' in json.dumps(strict(name))


def test_results_of_the_first_release_still_validate():
    with open(f"{ROOT}/harness/tests/data/formats/results-1.json", encoding="utf-8") as file:
        jsonschema.validate(json.load(file), schema("results"))


@pytest.mark.parametrize("why, conf", REFUSED.items(), ids=list(REFUSED))
def test_a_refused_corosync_conf_is_reported_in_json(program, tmp_path, why, conf):
    (tmp_path / "corosync.conf").write_text(conf)
    done = votesim(program, "explore", "--format", "json", "corosync.conf", cwd=tmp_path)
    assert (done.returncode, done.stderr) == (2, "")
    page = json.loads(done.stdout)
    assert list(page) == ["path", "refused"] and page["path"] == "corosync.conf"
    assert {"no version": "version 2", "two_node with a device": "two_node and quorum device"}[why] in page["refused"]
    jsonschema.validate(page, strict("page"))
