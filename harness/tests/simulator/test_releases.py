"""The recordings and scenario libraries of earlier releases still work (harness/tests/data/recordings/README.md)."""

import json
import re

import pytest

from harness.tests.data.recordings import releases
from harness.tests.data.recordings.releases import TIMINGS, corrected_results, with_timing
from harness.support import fails_apart_from_warnings, votesim, was_warning
from harness.tests.sizes import sampled

RELEASES = sorted(path.name.removesuffix(".tar.xz") for path in releases.STORED.glob("*.tar.xz"))
WITH_RECORDINGS = [name for name in RELEASES if name != "bf28378"]  # it ran no programs


@pytest.fixture(scope="module")
def unpacked(tmp_path_factory):
    """For each release a directory with the files of its archive, and its results."""
    found = {}
    for release in RELEASES:
        directory = tmp_path_factory.mktemp(release)
        releases.unpack(releases.STORED / f"{release}.tar.xz", directory)
        found[release] = directory, json.loads((directory / "results.json").read_text())
    return found


def verdicts_as_of(release, report):
    """Up to 1.6.0, warnings and undeclared hazards did not fail a run. All other verdicts must be the stored ones."""
    if release not in releases.VERSION_1:
        return releases.verdicts(report)
    results = json.loads(report)
    for run in results["runs"]:
        assert run["failed"] == (fails_apart_from_warnings(run) or any(map(was_warning, run["verdicts"])))
        run["failed"] = fails_apart_from_warnings(run)
        for each in filter(was_warning, run["verdicts"]):
            each["kind"] = "warning" if "warning" in each else "hazard"
    return releases.verdicts(json.dumps(results))


# The first tier has each release with its own timing, and the oldest with the others.
@pytest.mark.parametrize("release, timing", [
    pytest.param(release, timing, marks=[] if timing == "recorded" or release == "74fcaf2" else pytest.mark.release("stored files"))
    for release in WITH_RECORDINGS for timing in TIMINGS])
def test_recordings_replay_with_their_events_and_verdicts(program, unpacked, tmp_path, release, timing):
    """The events are compared with their steps and times."""
    directory, results = unpacked[release]
    assert len(results["recordings"]) > 30
    different, corrected = {}, corrected_results()
    for name, expected in results["recordings"].items():
        (tmp_path / "r").write_bytes(with_timing((directory / "recordings" / f"{name}.recording").read_bytes(), TIMINGS[timing]))
        done = votesim(program, "run", "-q", "--json", "-", "--trace", "trace", "r", cwd=tmp_path)
        assert done.returncode in (0, 1), (name, done.stderr)
        [verdict] = verdicts_as_of(release, done.stdout).values()
        assert done.returncode == json.loads(done.stdout)["runs"][0]["failed"]
        if (verdict != expected["verdict"]) != ((release, "recording", name) in corrected):
            different[name] = f"{verdict}, recorded as {expected['verdict']}: {done.stderr}"
            continue
        events = releases.recorded_events((tmp_path / "trace").read_text(), expected["real"])
        if events != expected["events"]:
            different[name] = next((pair for pair in zip(events, expected["events"]) if pair[0] != pair[1]), "the number of events")
    assert not different, "\n".join(f"{name}: {what}" for name, what in different.items())


@pytest.mark.parametrize("release", sampled(WITH_RECORDINGS, 3))
def test_replay_steps_forward_and_back_through_recordings(program, unpacked, release):
    directory, results = unpacked[release]
    for name in results["recordings"]:
        done = votesim(program, "replay", f"recordings/{name}.recording", "-c", "end; log 5; before 1; end; log 5", cwd=directory)
        assert done.returncode == 1 or (done.returncode == 0 and not name.startswith("failing-")), (name, done.stderr)
        lines = done.stdout.splitlines()
        again = lines.index(lines[0], 1)
        assert "the run ends" in done.stdout and lines[again:] == lines[:len(lines) - again], name


def on_udpu(document):
    """The step of upgrade.md for a scenario that was written for udpu. It keeps the numbers of the lines."""
    if re.search(r"transport: (knet|udpu)|corosync_conf:", document):
        return document
    document, count = re.subn(r"^totem: \{", "totem: {transport: udpu, ", document, flags=re.M)
    return document if count else re.sub(r"^description: .*(\n .*)*", lambda old: "totem: {transport: udpu}" + "\n" * old[0].count("\n"), document, flags=re.M)


@pytest.mark.parametrize("release", [RELEASES[0], *(pytest.param(name, marks=pytest.mark.needs("time")) for name in RELEASES[1:])])
def test_scenarios_give_their_verdicts_unless_they_are_listed_as_corrected(program, unpacked, release):
    directory, results = unpacked[release]
    assert votesim(program, "check", "scenarios", cwd=directory).returncode == 0
    for path in directory.glob("scenarios/**/*.yaml") if release in releases.VERSION_1 else []:
        path.write_text("\n---\n".join(map(on_udpu, path.read_text().split("\n---\n"))))
    done = votesim(program, "run", "-q", "--json", "-", "scenarios", cwd=directory)
    assert done.returncode in (0, 1) or "with real programs: pass --programs" in done.stderr, done.stderr
    today = verdicts_as_of(release, done.stdout)
    assert today.keys() == results["scenarios"].keys()
    changed = {(release, *run.removeprefix("scenarios/").split(" [")[0].split(": ")): (verdict, today[run])
               for run, verdict in results["scenarios"].items() if today[run] != verdict}
    assert changed.keys() == {each for each in corrected_results() if each[0] == release and each[1].endswith(".yaml")}, changed
