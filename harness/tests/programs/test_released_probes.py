"""The baselines and the files of `probe -o` that releases wrote still work (harness/tests/data/recordings/README.md)."""

import json
import subprocess

import pytest

from harness.support import votesim
from harness.tests.data.recordings import releases
from harness.tests.data.recordings.released_probes import PROBES, STORED
from harness.tests.sizes import small_and_large

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

RELEASES = sorted(path.name.partition(".")[0] for path in STORED.glob("*.tar.xz"))


@pytest.fixture(params=[(release, name) for release in RELEASES for name in PROBES], ids="-".join)
def stored(request, tmp_path):
    """Unpacks one probe, and builds its program."""
    release, name = request.param
    releases.unpack(STORED / f"{release}.tar.xz", tmp_path)
    results = json.loads((tmp_path / name / "results.json").read_text())
    subprocess.run(results["build"], shell=True, cwd=tmp_path / name, check=True)
    return {**results, "release": release, "directory": tmp_path / name}


def probe(program, stored, *options):
    return votesim(program, "probe", "-q", "--strict", *options, *stored["arguments"], cwd=stored["directory"], timeout=900)


@pytest.mark.parametrize("is_whole", small_and_large(False, True))
def test_a_baseline_still_accepts_its_findings(program, stored, is_whole):
    """On the transport of its release. With knet, a node is alone for longer, so more scenarios reach the same defect."""
    before = (stored["directory"] / "probe.baseline").read_text()
    (stored["directory"] / "udpu.yaml").write_text("totem: {transport: udpu}\n")
    base = ["udpu.yaml"] * (stored["release"] in releases.VERSION_1)
    done = probe(program, stored, *base, "--baseline=probe.baseline", *[f"--only={stored['few']}"] * (not is_whole))
    assert done.returncode == 0 and "known: " in done.stdout and "no longer fails" not in done.stdout, done.stdout + done.stderr
    assert (stored["directory"] / "probe.baseline").read_text() == before


def test_a_baseline_still_fails_a_new_defect(program, stored):
    subprocess.run(stored["worse"], shell=True, cwd=stored["directory"], check=True)
    done = probe(program, stored, "--baseline=probe.baseline", f"--only={stored['few']}")
    assert done.returncode == 1 and "new since the baseline" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize("is_whole", small_and_large(False, True))
def test_written_files_give_their_verdicts_unless_they_are_listed_as_corrected(program, stored, is_whole):
    files = sorted(str(path.relative_to(stored["directory"])) for path in stored["directory"].glob(f"written/probe-{'*' if is_whole else stored['few']}.yaml"))
    done = votesim(program, "run", "-q", "--programs", "--json", "-", *files, cwd=stored["directory"], timeout=900)
    assert done.returncode == 1, done.stderr
    today = releases.verdicts(done.stdout)
    assert today.keys() == stored["verdicts"].keys() if is_whole else not all(verdict["failed"] for verdict in today.values())
    changed = {run.partition(": ")[2]: (stored["verdicts"][run], verdict) for run, verdict in today.items() if verdict != stored["verdicts"][run]}
    listed = {name for release, kind, name in releases.corrected_results() if (release, kind) == (stored["release"], stored["directory"].name)}
    assert changed.keys() == listed & {run.partition(": ")[2] for run in today}, changed
