"""The key `date`: when the clocks of the virtual nodes start."""

import calendar
import datetime
import json
import time

import pytest

from harness.support import votesim
from harness.votesim import Cluster

from .machine_runs import command, run, write_scenario

ON_NODES = pytest.mark.needs("virtual nodes")
HINT = "the nodes start on {}; if that date is the cause, set another"
CHECKS_LICENCE = "[ $(date +%Y) -lt 2028 ] || { echo licence EXPIRED; exit 1; }"


def dated(date, nodes=1):
    return {"nodes": nodes, "date": date}


@ON_NODES
@pytest.mark.parametrize("date, options", [("1980-01-01", []), ("2024-02-29", []), ("2199-12-31", []), ("2027-06-01", ["--real"]),
                                           ("2027-06-01", ["--time=running"])])
def test_each_node_starts_on_the_date(program, tmp_path, date, options):
    lines = run(program, tmp_path, [command("date -u +%F; grep btime /proc/stat", node) for node in (1, 2)], *options, cluster=dated(date, 2))
    booted = calendar.timegm(time.strptime(date, "%Y-%m-%d")) - 3600
    assert lines[::2] == [date, date] and all(abs(int(line.split()[1]) - booted) <= 1 for line in lines[1::2])


@ON_NODES
@pytest.mark.parametrize("date", ["2001-02-03", "2101-02-03"], ids=["before-the-host's", "after-it"])
def test_files_get_the_time_of_their_node(program, tmp_path, date):
    script = "sleep 120; echo > /tmp/new; touch -d '2060-01-01 12:00' /tmp/set; for f in new set; do date -u -r /tmp/$f '+%F %R'; done"
    assert run(program, tmp_path, [command(script, within="3m")], cluster=dated(date)) == [f"{date} 00:02", "2060-01-01 12:00"]


@pytest.mark.parametrize("date", ["2027-02-29", "2100-02-29", "2027-13-01", "2027-00-10", "2027-06-00", "2027-6-1", "1979-12-31", "2200-01-01",
                                  "2027-06-01 12:00", "today", 20270601, ["2027-06-01"]])
def test_anything_else_is_refused(program, tmp_path, date):
    write_scenario(tmp_path, [], cluster=dated(date))
    done = votesim(program, "check", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and "s.yaml:5:" in done.stderr and "a date such as 2027-06-01" in done.stderr


@ON_NODES
def test_the_date_stays_in_each_file_that_is_made_from_the_scenario(program, tmp_path):
    write_scenario(tmp_path, [{"wait": "1s"}, command(CHECKS_LICENCE)], cluster=dated("2029-06-01"))
    assert '"date": "2029-06-01"' in json.dumps(json.loads(votesim(program, "check", "--json", "s.yaml", cwd=tmp_path).stdout))
    assert "date: 2029-06-01" in votesim(program, "shrink", "--programs", "s.yaml", cwd=tmp_path).stdout
    votesim(program, "run", "--programs", "--record=recording", "s.yaml", cwd=tmp_path)
    assert HINT.format("2029-06-01") in votesim(program, "run", "recording", cwd=tmp_path).stderr
    assert votesim(program, "fmt", "s.yaml", cwd=tmp_path).returncode == 0 and "2029-06-01" in (tmp_path / "s.yaml").read_text()


@ON_NODES
@pytest.mark.parametrize("script, is_named", [(CHECKS_LICENCE, True), ("echo certificate is not yet valid; exit 1", True),
                                              ("echo expired; seq 3; exit 1", True), ("echo no licence; exit 1", False)])
def test_a_failure_that_quotes_an_expiry_names_the_date(program, tmp_path, script, is_named):
    write_scenario(tmp_path, [command(script)])
    done = votesim(program, "run", "--programs", "--json=-", "s.yaml", cwd=tmp_path)
    assert done.returncode == 1 and (HINT.format("2030-01-01") in done.stdout) == (HINT.format("2030-01-01") in done.stderr) == is_named


@pytest.mark.needs("virtual nodes", "corosync")
def test_probe_names_the_date_and_takes_another_from_its_scenario(program, tmp_path):
    daemon = ["--", "sh", "-c", f"{CHECKS_LICENCE}; exec corosync-quorumtool -m"]
    refused = votesim(program, "probe", "--only=leave-and-join", *daemon, cwd=tmp_path)
    assert refused.returncode == 2 and HINT.format("2030-01-01") in refused.stderr
    write_scenario(tmp_path, [], cluster=dated("2027-06-01", 3))
    done = votesim(program, "probe", "--only=leave-and-join", "s.yaml", *daemon, cwd=tmp_path)
    assert done.returncode == 0, done.stdout + done.stderr


@ON_NODES
@pytest.mark.parametrize("date", ["2027-06-01", datetime.date(2027, 6, 1)], ids=repr)
def test_python_sets_the_date(date):
    with Cluster(1, date=date, programs={}) as cluster:
        cluster.start()
        assert cluster.run(node=1, command="date -u +%F").stdout.strip() == "2027-06-01"
