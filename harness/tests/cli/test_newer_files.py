"""Every command recognises a file that a newer votesim saved, reports that, and leaves the file unchanged."""

import shutil

import pytest

from harness.support import ROOT, votesim

RECORDING = f"{ROOT}/harness/tests/data/recordings/runs-twice.recording"
NEWER = "this recording was made by a newer votesim"


def copy_with_newer_header(path, to_path, header: bytes, new_header: bytes) -> None:
    with open(path, "rb") as file:
        saved = file.read()
    assert saved.startswith(header)
    to_path.write_bytes(new_header + saved[len(header):])


@pytest.mark.parametrize("command", [["run"], ["replay", "-c", "step"], ["check"], ["lint"], ["fmt"], ["shrink"], ["swarm"], ["explore"]], ids=" ".join)
def test_a_recording(program, tmp_path, command):
    copy_with_newer_header(RECORDING, tmp_path / "r", b"votesim recording 1\n", b"votesim recording 2\n")
    done = votesim(program, *command, "r", cwd=tmp_path)
    assert (done.returncode, done.stdout) == (2, "") and done.stderr.startswith(f"r: {NEWER}")


def test_a_current_recording_given_as_a_scenario_gets_advice(program, tmp_path):
    shutil.copy(RECORDING, tmp_path / "r")
    assert "this is a recording of a run, not a scenario: step through it with 'votesim replay FILE'" in votesim(program, "lint", "r", cwd=tmp_path).stderr


def test_a_search(program, tmp_path):
    """The saved search may have taken hours, so it must not be overwritten."""
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 2}\nsteps: [start: all]\n")
    search = ["explore", "s.yaml", "--depth", "1", "--resume", "kept"]
    assert votesim(program, *search, cwd=tmp_path).returncode in (0, 1)
    magic = (tmp_path / "kept").read_bytes()[:8]
    copy_with_newer_header(tmp_path / "kept", tmp_path / "kept", magic, magic[:7] + b"9")
    before = (tmp_path / "kept").read_bytes()
    done = votesim(program, *search, cwd=tmp_path)
    assert done.returncode == 2 and "kept was saved by a newer votesim" in done.stderr
    assert (tmp_path / "kept").read_bytes() == before
    assert "a checkpoint of 'votesim explore --resume FILE'" in votesim(program, "run", "kept", cwd=tmp_path).stderr
