"""Each key of language.yaml is tried once on each backend: it works, or is refused by name.

A key's scenario is built from its examples, in the first of CONTEXTS that the parser accepts it in, so a new key needs no
row here unless it depends on other keys. The examples of expectations need not be true there: such a key works if every
backend gives the verdict that the simulated cluster gives.
"""

import json
import re
import shutil

import pytest

from harness.tools.generate.language import language
from harness.support import ROOT, votesim

# Options of `run`, and what the backend needs beyond votesim. A new backend is a row.
BACKENDS = {
    "simulator": ([], []),
    "programs": (["--programs"], [pytest.mark.full("Pacemaker, for each key")]),
    "real core": (["--real-core"], [pytest.mark.needs("corosync")]),
    "real": (["--programs", "--real"], [pytest.mark.full("Pacemaker, for each key")]),
}

LANGUAGE = language()
MAPPINGS = LANGUAGE["mappings"] | LANGUAGE["calls"] | LANGUAGE["parts"]
START = [{"start": "all"}]
TRACK = {"trackstart": {"node": 1, "client": "a", "context": 42}}
DEVICE = {"model": "net", "votes": 1}
CIB = """<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config><cluster_property_set id="c"><nvpair id="n" name="stonith-enabled" value="false"/></cluster_property_set></crm_config><nodes/>
<resources><primitive id="service" class="ocf" provider="pacemaker" type="Dummy"/>
<clone id="clone"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
<primitive id="database" class="ocf" provider="pacemaker" type="Stateful"><operations><op id="o" name="monitor" interval="10s" role="Promoted"/>
<op id="u" name="monitor" interval="11s" role="Unpromoted"/></operations></primitive></clone></resources><constraints/></configuration><status/></cib>"""
PLAIN = {"scenario": "s", "cluster": {"nodes": 3}, "totem": {"token": "1s"}, "steps": START}
# What a scenario has before the key is added. A step is added at the end, and an expectation to the last step.
CONTEXTS = {
    "plain": {},
    "tracker": {"steps": [*START, TRACK, {"crash": 3}]},
    "libquorum": {"steps": [*START, {"trackstart": {"node": 1, "client": "a", "library": "quorum", "model": 1}}, {"crash": 3}]},
    "knet": {"cluster": {"nodes": 3, "links": 2}},
    "qnetd": {"cluster": {"nodes": 3, "qnetd": True, "quorum": {"device": DEVICE | {"heuristics": {"mode": "on", "exec_a": "true"}}}}},
    "own device": {"cluster": {"nodes": 3, "quorum": {"device": DEVICE}},
                   "steps": [*START, {"qdevice_register": {"node": 1, "client": "q", "name": "qdevice"}}]},
    "extra info": {"cluster": {"nodes": 3, "corosync": "next", "quorum": {"device": DEVICE}},
                   "steps": [*START, TRACK, {"qdevice_register": {"node": 1, "client": "q", "name": "qdevice"}},
                             {"set_extra_info": {"node": 1, "client": "q", "info": "hello"}}]},
    "get_extra_info": {"cluster": {"nodes": 3, "corosync": "next"}, "steps": [*START, {"get_extra_info": {"node": 1, "of": 1}}]},
    "nothing started": {"steps": []},
    "paused": {"steps": [*START, {"pause": 2}]},
    "getinfo": {"steps": [*START, {"getinfo": {"node": 1}}]},
    "context_get": {"steps": [*START, {"context_get": {"node": 1}}]},
    "dispatch": {"steps": [*START, {"dispatch": {"node": 1}}]},
    "getquorate": {"steps": [*START, {"getquorate": {"node": 1, "library": "quorum"}}]},
    "program": {"programs": {"agent": {"node": 1, "run": ["./agent"]}}, "steps": [*START, {"run": "agent"}]},
    "requests": {"programs": {"agent": {"node": 1, "run": ["./agent"]}}, "requests": {"program": "agent", "command": "true", "within": "60s"}},
    "placeholder": {"cluster": {"nodes": "${nodes}"}},
    "pacemaker": {"pacemaker": {"cib": "cib.xml", "agents": "stand-ins"}},
}
# Keys that the parser accepts in a context in which they would do nothing, by "mapping", "mapping.key" or verb.
MEANINGFUL_IN = {
    "net": "qnetd", "heuristics": "qnetd", "device.net": "qnetd", "device.heuristics": "qnetd",
    "resume": "paused", "trackstop": "tracker",
    "start": "nothing started", "expect.log": "nothing started",
    **dict.fromkeys(["qdevice_poll", "qdevice_update", "qdevice_unregister", "qdevice_master_wins"], "own device"),
    **dict.fromkeys(["set_extra_info", "get_extra_info"], "extra info"),
}
# The other fields of a mapping, where neither its required keys nor an example of the whole mapping will do.
BESIDE = {
    "fault": {"node": 1, "error": "TRY_AGAIN"}, "fault.program": {"error": "TRY_AGAIN"}, "fault.delay": {"program": "agent"},
    "link": {"from": 1, "to": 2, "latency": "1ms"}, **dict.fromkeys(["link.between", "link.up", "link.number"], {"between": [[1, 2], [3]], "up": False}),
    "cluster.corosync_conf": {}, "cluster.nodelist": {"nodes": 3, "quorum": {"expected_votes": 3}}, "node": {"nodeid": 9},
    "step.name": {"crash": 3}, "step.at": {"crash": 3}, "step.after": {"crash": 3}, "step.settle": {"crash": 3},
    "step.for": {"pause": 3}, "step.during": {"getinfo": {"node": 1}}, "ipc": {"node": 1, "connection": 0, "open": "cmap"},
    **dict.fromkeys(["ipc.send", "ipc.close"], {"node": 1, "connection": 0}),
    "crash.from_new_ring": {"node": 2, "packet": 3}, "kill.by": {"node": 3}, "call_keys.model": {"node": 1, "library": "quorum"},
    **dict.fromkeys(["agree.keeps", "agree.copies"], {"program": "agent", "command": "true", "has_requests": True, "within": "60s"}),
    "needs_quorum.overlap": {"program": "agent", "from": "leading", "until": "standby", "within": "5s", "holders": "one"},
    "expect.within": {"quorate": {"1": True}}, "program.ready_after": {"node": 1, "run": ["./agent"], "boot": True}, "info.of": {"node_votes": 1},
}
# Where an example does not describe a scenario that can pass.
VALUES = {"scenario.extends": "base", "scenario.findings": [], "scenario.matrix": {"nodes": [3]}, "scenario.requires": {"dash": "sh"},
          "program.user": "nobody", "run.user": "nobody", "run.command": "true", "link.loss": "1%",
          "step.link": {"between": [[1, 2], [3]], "up": False}, "step.getquorate": {"node": 1, "library": "quorum"}}
# Abstract mappings are tried as part of one that extends them.
TRIED_AS = {"client_keys": "trackstart", "call_keys": "trackstart", "info_keys": "info"}


def keys_of(mapping):
    definition = MAPPINGS[mapping]
    return (keys_of(definition["extends"]) if "extends" in definition else {}) | definition.get("keys", {})


def examples(mapping, key):
    name = f"{mapping}.{key}"
    return [VALUES[name]] if name in VALUES else keys_of(mapping)[key]["examples"]


def parent_of(mapping):
    """The first key whose value is this mapping, and a function that makes the one into the other."""
    for parent, definition in MAPPINGS.items():
        for key, about in definition.get("keys", {}).items():
            value = LANGUAGE["types"].get(about["value"], {}).get("value", about["value"]) if about["value"] != mapping else mapping
            if match := re.search(rf"(?:^|\| )(?:\{{(\w+): (?:[^{{}}\[]*\| |[^{{}}]*\] \| )?)??(\[(?:text \| )?)?{mapping}\b(?!:)", value):
                def wrap(fields, by=match[1], is_list=match[2]):
                    inner = [fields] if is_list else fields
                    return {{"name": "agent" if mapping in ("program", "regex") else "a"}.get(by, "1"): inner} if by else inner
                return parent, "callbacks_include" if mapping == "callback" else key, wrap
    raise AssertionError(f"no key has the value {mapping}")


def merged(base, more):
    if not (isinstance(base, dict) and isinstance(more, dict)):
        return more
    return base | {key: merged(base.get(key), value) for key, value in more.items()}


def placed(scenario, mapping, fields):
    """The scenario with these fields in that mapping."""
    steps = scenario["steps"]
    if mapping == "scenario":
        return merged(scenario, fields)
    if mapping == "step":
        return scenario | {"steps": [*steps, fields]}
    if mapping == "expect":
        return scenario | {"steps": [*steps[:-1], (steps or START)[-1] | {"expect": fields}]}
    parent, key, wrap = parent_of(mapping)
    return placed(scenario, parent, required(parent) | {key: wrap(fields)})


def required(mapping):
    if mapping == "scenario":
        return {}
    return {key: examples(mapping, key)[0] for key, about in keys_of(mapping).items() if about.get("required")}


def other_fields(mapping, key, place):
    if (fields := BESIDE.get(f"{mapping}.{key}", BESIDE.get(mapping))) is not None:
        return [fields]
    if place in ("scenario", "step", "expect"):
        return [{}]
    parent, parent_key, _ = parent_of(place)
    whole = [example for example in examples(parent, parent_key) if isinstance(example, dict) and set(example) <= set(keys_of(place))]
    return [required(place), *whole, required(place) | {"node": 1}]


def candidates(mapping, key):
    place, name = TRIED_AS.get(mapping, mapping), f"{mapping}.{key}"
    chosen = MEANINGFUL_IN.get(name) or MEANINGFUL_IN.get(key if mapping == "step" else mapping)
    for context in [chosen] if chosen else CONTEXTS:
        for fields in other_fields(mapping, key, place):
            for value in examples(mapping, key):
                scenario = PLAIN | CONTEXTS[context] | ({"cluster": {}} if name == "cluster.corosync_conf" else {})
                scenario = placed(scenario, place, fields | {key: value})
                # A last step, so that a top-level `always` covers something.
                yield scenario | {"scenario": name, "steps": [*scenario["steps"], {"wait": "1s"}]}


def rejected(program, directory, names):
    errors = votesim(program, "check", *(f"{name}.yaml" for name in names), cwd=directory).stderr
    return dict(reversed(re.findall(r"^(\S+)\.yaml:(.*)", errors, re.M)))


@pytest.fixture(scope="module")
def directory(program, tmp_path_factory):
    """With a valid scenario MAPPING.KEY.yaml for each key."""
    directory = tmp_path_factory.mktemp("keys")
    shutil.copy(f"{ROOT}/scenarios/services/corosync.conf", directory)
    (directory / "cib.xml").write_text(CIB)
    (directory / "base").write_text("totem: {token: 2s}\n")
    for name in ("agents", "agents/ours", "checks"):
        (directory / name).mkdir()
    for path in (directory / "agent", directory / "agents/agent", directory / "agents/ours/agent"):
        path.write_text("#!/bin/sh\necho quorum lost, took over\n")
        path.chmod(0o755)
    untried = {f"{mapping}.{key}": candidates(mapping, key) for mapping in MAPPINGS for key in MAPPINGS[mapping].get("keys", {})}
    errors, first_errors, invalid = dict.fromkeys(untried), {}, {}
    while errors:
        for name in list(errors):
            if scenario := next(untried[name], None):
                (directory / f"{name}.yaml").write_text(json.dumps(scenario))
            else:
                del errors[name]
                invalid[name] = first_errors[name]
        errors = rejected(program, directory, errors) if errors else {}
        first_errors = errors | first_errors
    assert not invalid, f"these keys are valid in no context, so add a row to CONTEXTS or BESIDE: {json.dumps(invalid, indent=1)}"
    return directory


@pytest.fixture(scope="module")
def results_of(program, directory):
    """The JSON of each key's run on a backend, or the reason why it was not run."""
    known = {}

    def results(backend):
        if backend not in known:
            done = votesim(program, "run", "-q", "--json", "-", *BACKENDS[backend][0], ".", cwd=directory, timeout=600)
            assert done.returncode in (0, 1, 2) and done.stdout, done.stderr
            report = json.loads(done.stdout)
            known[backend] = {run["scenario"]: run for run in report["runs"]} | {run["scenario"]: run["reason"] for run in report.get("not_run", [])}
        return known[backend]
    return results


def names_key(text, name):
    """The key, or the mapping that it belongs to."""
    return any(word in text for part in name.split(".") if part not in ("scenario", "step") for word in (part, part.replace("_", " ")))


def failures(run):
    return sorted(verdict["kind"] for verdict in run["verdicts"] if verdict["kind"] in ("expectation", "breach") and "warning" not in verdict)


def problem(name, scenario, options, run, simulated):
    """None if the key works; or is refused by its name, that of a key or option that it needs, or in the scenario's own words."""
    if isinstance(run, str):
        names_need = "requires --programs" in run or any(f'"{key}":' in scenario for key in re.findall(r"'(\w+)", run))
        return None if names_key(run, name) or names_need or run in scenario else f"refused: {run}"
    if run["stuck"]:
        return None if "--real" in run["stuck"] and names_key(run["stuck"], name) else run["stuck"]
    messages = [verdict["message"] for verdict in run["verdicts"]]
    mapping, key = name.split(".")
    if keys_of(mapping)[key]["description"].startswith("Real daemons") and "--real" not in options and not any(key in text for text in messages):
        return "it is ignored without a word"
    has_expectation = '"expect"' in scenario or '"always"' in scenario
    expected = [kind for kind in failures(simulated) if kind == "expectation"] if has_expectation else []
    return None if failures(run) == expected else messages or "it passes, unlike in the simulator"


@pytest.mark.parametrize("backend", [pytest.param(name, marks=marks) for name, (_, marks) in BACKENDS.items()])
def test_each_key_works_or_is_refused_by_name(directory, results_of, backend):
    results = results_of(backend)
    options = BACKENDS[backend][0]
    simulated = results_of("programs" if "--programs" in options else "simulator")
    assert set(results) == {path.stem for path in directory.glob("*.yaml")}
    problems = {name: problem(name, (directory / f"{name}.yaml").read_text(), options, run, simulated[name]) for name, run in results.items()}
    assert not any(problems.values()), "\n".join(f"{name}: {what}" for name, what in problems.items() if what)


def test_each_expectation_is_in_the_json_of_its_scenario(program, directory):
    for key in keys_of("expect"):
        steps = json.loads(votesim(program, "check", "--json", f"expect.{key}.yaml", cwd=directory).stdout)["steps"]
        written = {name for step in steps for name in step.get("expect", {})}
        assert written & {key, f"{key}_ns", "callbacks" if key.startswith("callbacks") else key}, key
