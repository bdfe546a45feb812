"""harness.conform.virtual_time: compares short scenarios on the installed corosync with the simulator, and reports runs that cannot be
performed. `make conform` runs the whole library.
"""

import json
import shutil

import pytest

from harness.conform import expanded, real_time as conform, virtual_time
from harness.support import ROOT

SMOKE = [
    "partitions/minority-loses-quorum", "flags/queued-before-trackstop", "errors/unknown-node", "errors/refused-node-among-others",
    "clients/slow", "errors/daemon-not-running", "errors/refused-by-totem", "features/stored-expected-votes", "reload/staggered",
    "partitions/pause-and-crash-of-another",
]


def results(program: str, path, *arguments: str) -> tuple[int, list[dict]]:
    """The exit status, and the result of each run."""
    status = virtual_time.main([*arguments, "--votesim", program, "--json", str(path)])
    return status, json.loads(path.read_text())["results"]


@pytest.mark.needs("corosync")
@pytest.mark.skipif(not shutil.which("corosync"), reason="corosync is not installed")
def test_real_daemons_agree_with_the_simulator(program, tmp_path):
    paths = [f"{ROOT}/scenarios/{name}.yaml" for name in SMOKE]
    status, found = results(program, tmp_path / "results.json", "--variants", "1", *paths)
    races = {(result["title"], result["verdict"]) for result in found if result["verdict"] != "same"}
    # A node that resumes may form its own ring first. knet_differences.txt has the reason for the second.
    assert status == 0 and races <= {("partition-pause-and-crash-of-another", "explained"), ("partition-a-sleeper-holds-up-the-ring", "different")}
    assert {result["path"] for result in found} == set(paths)


@pytest.mark.needs("corosync")
@pytest.mark.skipif(not shutil.which("corosync"), reason="corosync is not installed")
@pytest.mark.parametrize("file, name", [("errors/refused-at-start", "refused-when-not-in-the-nodelist"),
                                        ("partitions/rolling-restart", "rolling-restart-of-five")])
def test_a_refusal_and_a_rolling_restart_agree(program, tmp_path, file, name):
    status, found = results(program, tmp_path / "results.json", "-k", name, f"{ROOT}/scenarios/{file}.yaml")
    assert (status, [result["verdict"] for result in found]) == (0, ["same"])


@pytest.mark.needs("corosync")
@pytest.mark.skipif(not shutil.which("corosync"), reason="corosync is not installed")
def test_a_difference_is_reported(program, tmp_path, monkeypatch, capsys):
    """The daemons' trace is altered so that it differs."""
    as_recording = virtual_time.as_recording
    monkeypatch.setattr(virtual_time, "as_recording", lambda trace: as_recording([
        {**line, "quorate": 0} if line.get("callback") == "quorum" else line for line in trace]))
    status, (result,) = results(program, tmp_path / "results.json", "--variants", "1", "--seconds", "0.1", f"{ROOT}/scenarios/flags/current-once.yaml")
    assert (status, result["verdict"]) == (1, "different")
    assert result["difference"] == "outcome"
    assert '"quorate": 0' in result["why"] and '"quorate": 1' in result["why"]
    assert "different" in capsys.readouterr().out


@pytest.mark.needs("corosync")
@pytest.mark.skipif(not shutil.which("corosync"), reason="corosync is not installed")
def test_runs_that_take_too_long_are_killed(program, tmp_path):
    status, (result,) = results(program, tmp_path / "results.json", "--limit", "0.05", f"{ROOT}/scenarios/partitions/minority-loses-quorum.yaml")
    assert (status, result["verdict"], result["why"]) == (1, "different", "timed out after 0.05 s")


def test_unsupported_scenarios_are_skipped_with_the_reason(tmp_path):
    """A stub replaces votesim and prints its message."""
    program = tmp_path / "votesim"
    program.write_text("#!/bin/sh\necho \"a.yaml:9:5: not with --real: real daemons cannot send injected messages\" >&2\nexit 2\n")
    program.chmod(0o755)
    with pytest.raises(virtual_time.CannotRun) as refused:
        virtual_time.output_of([str(program)], 10, conform.Searches())
    assert refused.value.judgement.verdict == "skipped" and refused.value.judgement.why == "real daemons cannot send injected messages"


@pytest.mark.needs("corosync")
@pytest.mark.skipif(not shutil.which("corosync"), reason="corosync is not installed")
def test_scenarios_with_real_programs_are_skipped(program, tmp_path):
    status, found = results(program, tmp_path / "results.json", f"{ROOT}/scenarios/programs")
    assert (status, {result["verdict"] for result in found}) == (2, {"skipped"})


def test_a_missing_daemon_is_reported(program, capsys):
    assert virtual_time.main(["--corosync", "/no/such/corosync", "--votesim", program]) == 2
    assert capsys.readouterr().err == "conform: /no/such/corosync: no such program\n"


def test_only_the_default_transport_is_replaced_by_udpu(program, tmp_path):
    text = "scenario: %s\ncluster: {nodes: 2}\ntotem: {%s}\nsteps: [start: all, reload: {totem: {token: 2s}}]\n"
    (tmp_path / "a.yaml").write_text(text % ("default", "token: 1s") + "---\n" + text % ("named", "transport: knet"))
    run, = virtual_time.with_udpu(expanded.read(program, [str(tmp_path / "a.yaml")]))
    (tmp_path / "b.yaml").write_text(expanded.scenario(run))
    assert [(run["scenario"], run["totem"]["transport"]) for run in expanded.read(program, [str(tmp_path / "b.yaml")])] == [("default", "udpu")]
