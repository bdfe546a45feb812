"""Files of swarm --findings that releases wrote open in this version, and so do this version's in a later one."""

import collections
import json
import re
import shlex
import tarfile

import pytest

from harness.tests.data.recordings.released_findings import STORED, corosync_digest
from harness.support import need, votesim

RELEASES = sorted(path.name.partition(".")[0] for path in STORED.glob("*.tar.xz"))
NOT_REPRODUCED = "not reproduced: this build of votesim does not find it in the stored run"
WITH_COROSYNC = pytest.mark.needs("corosync")
ON_DAEMONS = [WITH_COROSYNC, pytest.mark.release("a search on real daemons for each release")]
SEARCHES = [*((release, name) for release in RELEASES for name in ("random", "conf", "scenario")),
            *(pytest.param(release, "programs", marks=WITH_COROSYNC) for release in RELEASES),
            *(pytest.param(release, "real", marks=ON_DAEMONS) for release in RELEASES),
            *(pytest.param(release, "real-core", marks=WITH_COROSYNC) for release in RELEASES if release != "692dd24e")]
# As each release numbered them, from 1 on.
DEFECTS = {
    "692dd24e": """udpu-one-way atb-two-tie-breakers lms-lowered-votes wfa-disagreement qdevice-unknown-sender wfa-abort cpg-ghost join-storm
        false-pause knet-quick-restart votes-disagreement lms-disagreement downscale-missed cipher-reload early-release knet-slower-pings
        split-sync short-recovery""".split(),
    "aa79283a": """udpu-one-way wfa-disagreement votes-disagreement atb-two-tie-breakers lms-lowered-votes lms-disagreement downscale-missed
        qdevice-unknown-sender wfa-abort join-storm false-pause knet-quick-restart knet-slower-pings knet-shorter-timeout cipher-reload
        cpg-ghost cpg-old-list early-release split-sync short-recovery stale-quorum""".split(),
}


def unpack(release, directory):
    with tarfile.open(STORED / f"{release}.tar.xz") as archive:
        for member in archive:
            (directory / member.name).write_bytes(archive.extractfile(member).read())
    return json.loads((directory / "results.json").read_text())


def load(program, directory, name, *arguments):
    done = votesim(program, "swarm", *arguments, f"--load={name}", "--format=json", cwd=directory, timeout=600)
    assert done.returncode in (0, 1), done.stderr
    return json.loads(done.stdout) | {"status": done.returncode}


def released_id(name):
    """Releases named these defects only on daemons. A stored finding gets its name when its run is repeated."""
    return "I2" if name in ("votes-disagreement", "lms-disagreement") else name


def runs_by_finding(report):
    """The number of runs by id, or by hazard or reason if there is no id; also of those that are not counted."""
    runs = collections.Counter()
    for finding in report["findings"]:
        runs[released_id(finding["id"]) or re.sub(r"-\d+$", "", finding["name"])] += finding["runs"]
    for defect, count in re.findall(r"not counted: (\S+), .* in (\d+) run", "\n".join(report["warnings"])):
        runs[released_id(defect)] += int(count)
    return runs


def exercised(report):
    return {rule["id"]: rule["tested"] for rule in report.get("rules", []) if rule["tested"]}


def search_line(text):
    return re.search(r"^search .*$", text, re.M)[0]


@pytest.mark.parametrize("release, name", SEARCHES)
def test_a_released_file_gives_the_findings_and_counts_that_its_release_reported(program, tmp_path, release, name):
    results = unpack(release, tmp_path)
    stored, path = results["searches"][name], tmp_path / f"{name}.findings"
    if name in ("programs", "real", "real-core"):
        need("corosync", "corosync")
    if name.startswith("real") and results["corosync"] != corosync_digest():  # the identity includes the executable
        votesim(program, "swarm", *stored["arguments"], "--runs=1", "--findings=here", cwd=tmp_path, timeout=600)
        path.write_text(path.read_text().replace(search_line(path.read_text()), search_line((tmp_path / "here").read_text())))
    then, now = stored["report"], load(program, tmp_path, path.name, *stored["arguments"])
    assert runs_by_finding(now) == runs_by_finding(then) != {}
    assert exercised(now) == exercised(then)
    assert [now.get(key) for key in ("runs", "events", "callbacks", "complete")] == [then.get(key) for key in ("runs", "events", "callbacks", "complete")]
    assert now["status"] == stored["status"]
    for finding in now["findings"]:
        assert (finding["command"] is None) == (finding["scenario"] is None) == (NOT_REPRODUCED in finding["came"])


@pytest.mark.parametrize("release", RELEASES)
def test_each_command_that_is_printed_reproduces_its_finding(program, tmp_path, release):
    unpack(release, tmp_path)
    for finding in load(program, tmp_path, "random.findings", "--seed=5")["findings"]:
        if finding["command"]:
            assert finding["title"] in votesim(program, *shlex.split(finding["command"])[1:], cwd=tmp_path).stdout


@pytest.mark.parametrize("release", DEFECTS)
def test_each_index_of_a_rule_and_of_a_known_defect_keeps_its_meaning(program, tmp_path, release):
    rules = [rule["id"] for rule in unpack(release, tmp_path)["searches"]["random"]["report"]["rules"]]
    text = (tmp_path / "random.findings").read_text()
    words = re.search(r"^finding \S+ \d+ 1 .*$", text, re.M)[0].split(" ")  # a violation
    lines = []
    for number, (rule, defect) in enumerate([*((rule, 0) for rule in range(len(rules))), *((0, 1 + i) for i in range(len(DEFECTS[release])))]):
        words[4] = words[9] = str(rule)
        words[16], words[-10], words[-1] = str(defect), str(number + 1), f"{number:04}".encode().hex()  # its runs and its subject
        lines.append(" ".join(words) + "\n")
    (tmp_path / "all").write_text(re.sub(r"^finding .*\n", "", text, flags=re.M).removesuffix("end\n") + "".join(lines) + "end\n")
    expected = collections.Counter()
    for number, name in enumerate([*rules, *DEFECTS[release]]):
        expected[released_id(name)] += number + 1
    assert runs_by_finding(load(program, tmp_path, "all", "--seed=5")) == expected
    votesim(program, "swarm", "--load=all", "--findings=converted", cwd=tmp_path)
    assert runs_by_finding(load(program, tmp_path, "converted", "--seed=5")) == expected


@pytest.mark.parametrize("release", RELEASES)
def test_a_finding_that_its_run_does_not_show_is_reported_without_a_command(program, tmp_path, release):
    then = unpack(release, tmp_path)["searches"]["conf"]["report"]
    search = ("swarm", "corosync.conf")
    quiet = next(run for run in range(100) if not json.loads(votesim(program, *search, f"--run={run}", "--format=json", cwd=tmp_path).stdout)["findings"])
    text = re.sub(r"^finding \S+", f"finding {quiet}", (tmp_path / "conf.findings").read_text(), flags=re.M)
    if "\nformat 2\n" in text:  # a build trusts its own findings, and this one may still have the release's rules: change the origin
        text = re.sub(r"^(finding(?: \S+){20}) \d+", r"\1 7", text, flags=re.M)
    (tmp_path / "moved").write_text(text)
    now = load(program, tmp_path, "moved", "corosync.conf")
    assert runs_by_finding(now) == runs_by_finding(then) and {(each["command"], each["scenario"]) for each in now["findings"]} == {(None, None)}
    done = votesim(program, *search, "--load=moved", "--output=out", cwd=tmp_path)
    assert done.returncode == 1 and done.stdout.count(NOT_REPRODUCED) == len(now["findings"])
    assert "--run" not in done.stdout and not list(tmp_path.glob("out/*"))


def test_files_of_several_versions_are_continued_concatenated_and_merged(program, tmp_path):
    texts, expected = [], collections.Counter()
    for release in DEFECTS:
        expected += runs_by_finding(unpack(release, tmp_path)["searches"]["random"]["report"])
        texts.append((tmp_path / "random.findings").read_text())
        done = votesim(program, "swarm", "--seed=5", "--learn=random.findings", "--first=256", "--runs=128", "--findings=then", cwd=tmp_path)
        assert done.returncode == 0, done.stderr
        assert re.search(r"^finding \d+:", (tmp_path / "then").read_text(), re.M)  # runs branch off from the stored ones
    expected += runs_by_finding(load(program, tmp_path, "then", "--seed=5"))
    (tmp_path / "all").write_text("".join(texts) + (tmp_path / "then").read_text())
    assert votesim(program, "swarm", "--load=all", "--findings=merged", cwd=tmp_path).returncode == 0
    whole = load(program, tmp_path, "all", "--seed=5")
    assert (whole["runs"], runs_by_finding(whole)) == (640, expected)
    assert load(program, tmp_path, "merged", "--seed=5") == whole


@pytest.mark.parametrize("release", RELEASES)
@pytest.mark.parametrize("other", [["--seed=1", "corosync.conf"], ["fault.yaml"], []], ids=" ".join)
def test_a_released_file_of_another_search_is_refused(program, tmp_path, release, other):
    unpack(release, tmp_path)
    done = votesim(program, "swarm", "--load=conf.findings", *other, cwd=tmp_path)
    assert (done.returncode, done.stdout) == (2, "") and "has the findings of a different search" in done.stderr


@pytest.fixture
def written(program, tmp_path):
    """A file of this version."""
    unpack(RELEASES[-1], tmp_path)
    votesim(program, "swarm", "--runs=200", "--findings=new", "fault.yaml", cwd=tmp_path)
    return (tmp_path / "new").read_text()


def test_a_file_opens_in_a_build_that_has_other_sources_and_writes_scenarios_differently(program, tmp_path, written):
    lines = [line.split(" ") for line in written.splitlines()]
    lines[0][1] = "0" * 32
    for words in lines:
        if words[0] == "search":
            words[1:-1] = ["1"]
        if words[0] == "finding":
            assert not words[4].isdigit() and not words[16].isdigit()  # the rule and the known defect
            words[17], words[18], words[21] = str(int(words[17]) + 1), str(int(words[18]) ^ 1), "7"  # check, variant and origin
    (tmp_path / "other").write_text("".join(" ".join(words) + "\n" for words in lines))
    report = load(program, tmp_path, "other", "fault.yaml")
    assert report == load(program, tmp_path, "new", "fault.yaml") and report["findings"]


@pytest.mark.parametrize("pattern, replacement, message", [
    (r"^format 3", "format 4", "2: this version of votesim does not know format 4"),
    (r"^rule I1 ", "rule I99 ", "3: this version of votesim does not know the rule I99"),
    (r" atb-two-tie-breakers ", " new-defect ", "does not know the known defect new-defect"),
    (r"\nformat 3", " 1 2 3", "1: the findings are from an unreleased build"),
    (r"^format 3\n", "", "2: the findings are truncated or damaged"),
    (r"^search .*\n", "", "truncated or damaged"),
    (r"^end\n", "", "truncated or damaged"),
    (r"^(finding \S+ \d+ 1) \S+", r"\1 -", "truncated or damaged"),
    (r"^(finding( \S+){5}) \d+", r"\1 999", "truncated or damaged"),
    (r"^(finding .*) \S+$", r"\1 " + "41" * 80, "truncated or damaged"),
])
def test_a_file_that_cannot_be_read_gets_one_error(program, tmp_path, written, pattern, replacement, message):
    (tmp_path / "bad").write_text(re.sub(pattern, replacement, written, flags=re.M))
    done = votesim(program, "swarm", "--load=bad", "fault.yaml", cwd=tmp_path)
    assert (done.returncode, done.stdout) == (2, "") and done.stderr.count("bad:") == 1 and message in done.stderr


def test_a_finding_of_a_withdrawn_defect_still_loads(program, tmp_path, written):
    (tmp_path / "old").write_text(written.replace(" atb-two-tie-breakers ", " null-callbacks "))
    done = votesim(program, "swarm", "--load=old", "fault.yaml", cwd=tmp_path)
    assert done.returncode == 1 and "null-callbacks" not in done.stdout + done.stderr


@pytest.mark.parametrize("name", ["random", "conf", "scenario", pytest.param("programs", marks=WITH_COROSYNC)])
def test_the_findings_of_the_last_release_with_udpu_as_its_default_all_reproduce(program, tmp_path, name):
    arguments = unpack("6bca8881", tmp_path)["searches"][name]["arguments"]
    votesim(program, "swarm", f"--load={name}.findings", "--findings=converted", cwd=tmp_path)
    for file in (f"{name}.findings", "converted"):
        findings = load(program, tmp_path, file, *arguments)["findings"]
        assert findings and all(re.search(r"--run \S+v1\b", each["command"]) and "transport: udpu" in each["scenario"] for each in findings)
