"""What a later votesim has saved is told as such, by every command, and is left as it is."""

import shutil

import pytest

from harness.support import ROOT, votesim

RECORDING = f"{ROOT}/harness/recordings/runs-twice.recording"
LATER = "this recording was made by a later votesim"


def later(path, to_path, form: bytes, to: bytes) -> None:
    with open(path, "rb") as file:
        saved = file.read()
    assert saved.startswith(form)
    to_path.write_bytes(to + saved[len(form):])


@pytest.mark.parametrize("command", [["run"], ["replay", "-c", "step"], ["check"], ["lint"], ["fmt"], ["shrink"], ["swarm"], ["explore"]], ids=" ".join)
def test_a_recording(program, tmp_path, command):
    later(RECORDING, tmp_path / "r", b"votesim recording 1\n", b"votesim recording 2\n")
    done = votesim(program, *command, "r", cwd=tmp_path)
    assert (done.returncode, done.stdout) == (2, "") and done.stderr.startswith(f"r: {LATER}")


def test_todays_recording_is_no_scenario_and_says_what_to_do(program, tmp_path):
    shutil.copy(RECORDING, tmp_path / "r")
    assert "this is a recording of a run, not a scenario: 'votesim replay FILE'" in votesim(program, "lint", "r", cwd=tmp_path).stderr


def test_a_search(program, tmp_path):
    """It may have taken a night."""
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 2}\nsteps: [start: all]\n")
    search = ["explore", "s.yaml", "--depth", "1", "--resume", "kept"]
    assert votesim(program, *search, cwd=tmp_path).returncode in (0, 1)
    begin = (tmp_path / "kept").read_bytes()[:8]
    later(tmp_path / "kept", tmp_path / "kept", begin, begin[:7] + b"9")
    before = (tmp_path / "kept").read_bytes()
    done = votesim(program, *search, cwd=tmp_path)
    assert done.returncode == 2 and "kept was saved by a later votesim" in done.stderr
    assert (tmp_path / "kept").read_bytes() == before
    assert "a search that 'votesim explore --resume FILE' has saved" in votesim(program, "run", "kept", cwd=tmp_path).stderr
