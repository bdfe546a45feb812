"""A program that cannot start is explained once, with its cause."""

import pytest

from harness.support import votesim

from .machine_runs import command, run, write_scenario

pytestmark = pytest.mark.needs("namespaces")


def failure(program, directory, steps, **keys):
    write_scenario(directory, steps, **keys)
    done = votesim(program, "run", "--programs", "--strict", f"{directory.name}/s.yaml", cwd=directory.parent)
    assert done.returncode == 1, done.stdout + done.stderr
    return " ".join(done.stderr.split())


@pytest.mark.parametrize("form", [["./build/app"], "build/app -f", "./build/app 2>&1"])
def test_a_missing_program_is_one_failure_with_its_path(program, tmp_path, form):
    steps = [{"restart": 1, "expect": {"output": {"app": ["ready"]}, "exit": {"app": "running"}}}]
    text = failure(program, tmp_path, steps, cluster={"nodes": 3}, programs={"app": {"node": "all", "boot": True, "run": form}},
                   exclusive={"program": "app", "from": "leads"})
    assert text.count("FAILED") == 1 and f"tried {tmp_path}/build/app" in text, text


def test_a_missing_program_may_be_expected(program, tmp_path):
    run(program, tmp_path, [command("./missing", exit=127)])


@pytest.mark.needs("corosync-qdevice")
def test_the_tool_of_a_simulated_device_names_real(program, tmp_path):
    cluster = {"nodes": 2, "qnetd": True, "quorum": {"device": {"model": "net", "votes": 1}}}
    assert "run the scenario with --real" in failure(program, tmp_path, [command("corosync-qdevice-tool -s")], cluster=cluster)
    assert "--real" not in failure(program, tmp_path, [command("false")], cluster=cluster)


@pytest.mark.needs("corosync")
def test_a_denied_connection_names_uidgid(program, tmp_path):
    text = failure(program, tmp_path, [command("setpriv --reuid 1 --regid 2 --clear-groups corosync-quorumtool -s")])
    assert "from uid:gid 1:2" in text and "'uidgid'" in text


@pytest.mark.parametrize("child", ["sleep 1; exit 3", "exit 3", "sleep 1; true & exit 3"])
def test_the_status_of_a_process_in_the_background_is_reported(program, tmp_path, child):
    write_scenario(tmp_path, [{"wait": "2s"}], programs={"app": {"node": 1, "boot": True, "run": f"({child}) &"}})
    for arguments in ["--programs", "--record", "r", "s.yaml"], ["r"]:
        assert "its process 'sh' failed with exit status 3" in votesim(program, "run", *arguments, cwd=tmp_path).stderr
