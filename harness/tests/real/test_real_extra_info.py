"""--real drives the extra information of the next corosync. A fake libvotequorum stands in for such a build."""

import shutil
import subprocess

import pytest

from harness.support import ROOT, need, votesim
from harness.tests.real.test_real_builds import COROSYNC, libraries

pytestmark = pytest.mark.needs("corosync")

LARGEST = bytes(i % 251 for i in range(4096)).hex()
HEAD = """scenario: s
cluster: {nodes: 2, corosync: next, quorum: {device: {votes: 1}}}
steps:
  - start: {nodes: all, together: true}
  - qdevice_register: {node: 1, client: disk, name: disk}
"""
PUBLISHED = HEAD + f"""  - trackstart: {{node: 2, client: app, context: 7, flags: [CHANGES_ONLY]}}
  - trackstart: {{node: 2, client: old, context: 8, flags: [CHANGES_ONLY], callbacks: [nodelist, quorum, expected_votes], dispatch: manual}}
  - set_extra_info: {{client: disk, info: hello}}
    expect: {{reply: OK, callbacks: {{app: [extra_info: {{context: 7, node: 1, info: hello}}]}}}}
  - {{dispatch: {{client: old, type: ONE}}, expect: {{reply: OK, callbacks: {{old: []}}}}}}
  - {{get_extra_info: {{client: app, of: 1}}, expect: {{reply: {{info: hello}}}}}}
  - {{get_extra_info: {{client: app, of: 9}}, expect: {{reply: NOT_EXIST}}}}
  - {{set_extra_info: {{client: app, info: hello}}, expect: {{reply: NOT_EXIST}}}}
  - {{set_extra_info: {{client: disk, hex: "{LARGEST}"}}, expect: {{callbacks: {{app: [extra_info: {{hex: "{LARGEST}"}}]}}}}}}
  - {{get_extra_info: {{client: app, of: 1}}, expect: {{reply: {{hex: "{LARGEST}"}}}}}}
  - {{set_extra_info: {{client: disk, hex: "{LARGEST}0000"}}, expect: {{reply: INVALID_PARAM}}}}
  - {{qdevice_unregister: {{client: disk, name: disk}}, expect: {{callbacks: {{app: [extra_info: {{node: 1, info: ""}}]}}}}}}
"""


def fake_tree(tree, *options):
    need(COROSYNC, "corosync")
    (tree / "sbin").mkdir()
    (tree / "lib").mkdir()
    shutil.copy(COROSYNC, tree / "sbin/corosync")
    subprocess.run(["gcc", "-shared", "-fPIC", f'-DINSTALLED="{libraries()["libvotequorum.so.8"]}"', "-o", tree / "lib/libvotequorum.so.8",
                    *options, f"{ROOT}/harness/tests/data/backend/next_libvotequorum.c", "-ldl"], check=True)
    return tree


@pytest.fixture(name="build", scope="module", params=["host's libc", "own libc"])
def fake_build(request, tmp_path_factory):
    tree = fake_tree(tmp_path_factory.mktemp("next"))
    if request.param == "own libc":
        shutil.copy("/lib64/ld-linux-x86-64.so.2", tree / "lib")
    return tree


@pytest.fixture(name="run")
def run_text(program, tmp_path):
    def run(text, *options):
        (tmp_path / "s.yaml").write_text(text, encoding="utf-8")
        return votesim(program, "run", *options, "s.yaml", cwd=tmp_path)
    return run


def test_the_calls_and_the_callback_reach_the_build_and_are_recorded(program, tmp_path, run, build):
    assert run(PUBLISHED).returncode == 0
    done = run(PUBLISHED, f"--real={build}", "--record", "r")
    assert done.returncode == 0, done.stderr
    replayed = votesim(program, "run", "r", cwd=tmp_path)
    assert replayed.returncode == 0 and replayed.stdout.split()[:2] == done.stdout.split()[:2], replayed.stderr


@pytest.mark.parametrize("right, wrong", [("node: 1, info: hello", "node: 1, info: other"), ("reply: {info: hello}", "reply: {info: other}")])
def test_other_information_than_expected_fails(run, build, right, wrong):
    done = run(PUBLISHED.replace(right, wrong), f"--real={build}")
    assert done.returncode == 1 and "hello" in done.stderr, done.stderr


def test_a_scenario_for_3_1_7_does_not_see_the_new_notification(run, build):
    done = run(HEAD.replace("corosync: next, ", "") + """\
  - trackstart: {node: 2, client: auto, context: 7, flags: [CHANGES_ONLY]}
  - trackstart: {node: 2, client: manual, context: 8, flags: [CHANGES_ONLY], dispatch: manual}
  - {qdevice_unregister: {client: disk, name: disk}, expect: {callbacks: {auto: []}}}
  - {trackstart: {client: manual, context: 8, flags: [CURRENT]}, expect: {reply: EXIST}}
  - {dispatch: {client: manual, type: ONE}, expect: {reply: {dispatched: 1}, callbacks: {manual: [nodelist]}}}
""", f"--real={build}")
    assert done.returncode == 0, done.stderr


def test_each_build_needs_the_calls(run, build):
    for options in (["--real"], ["--real", f"--against={build}"], [f"--real={build}", f"--against={COROSYNC}"]):
        done = run(PUBLISHED, *options)
        assert done.returncode == 2 and "needs a build whose libvotequorum has extra information" in done.stderr, done.stderr


def test_the_calls_need_the_next_version(run, build):
    done = run(HEAD.replace("corosync: next, ", "") + "  - set_extra_info: {client: disk, info: hello}\n", f"--real={build}")
    assert done.returncode == 2 and "s.yaml:6:" in done.stderr and "needs 'corosync: 3.2.0'" in done.stderr, done.stderr


@pytest.mark.parametrize("options, status", [([], 0), (["-DFORGETS"], 1)], ids=["sound", "forgets"])
def test_what_was_set_can_be_read(run, tmp_path, options, status):
    done = run(HEAD + "  - set_extra_info: {client: disk, info: hello}\n  - trackstart: {node: 2, client: app, context: 1}\n"
               "  - get_extra_info: {client: app, of: 1}\n", f"--real={fake_tree(tmp_path, *options)}")
    assert done.returncode == status and ("what was last set" in done.stderr) == bool(status) and "known defect" not in done.stderr, done.stderr


def test_a_client_that_crashes_is_named_and_the_daemon_is_not_blamed(program, run, tmp_path):
    steps = "  - get_extra_info: {node: 2, client: app, of: 9}\n  - {getinfo: {client: app}, expect: {reply: OK}}\n"
    done = run(HEAD + steps, f"--real={fake_tree(tmp_path, '-DCRASHES')}", "--record", "r")
    for errors in (done.stderr, votesim(program, "run", "r", cwd=tmp_path).stderr):
        assert errors.count("FAILED") == 1 and "crashed in get_extra_info, with SIGSEGV (11)" in errors and "client app" in errors, errors


def test_a_monitor_that_crashes_ends_the_run(run, tmp_path):
    (tmp_path / "crash.c").write_text("#include <signal.h>\n__attribute__((constructor)) static void crash(void) { raise(SIGBUS); }\n")
    done = run(HEAD, f"--real={fake_tree(tmp_path, tmp_path / 'crash.c')}")
    assert done.returncode == 1 and done.stderr.count("FAILED") == 1, done.stderr
    assert "a client of corosync's libraries, crashed with signal 7" in " ".join(done.stderr.split()), done.stderr


def test_the_quorum_device_does_not_load_a_library_that_needs_a_sanitizer(run, tmp_path):
    need(shutil.which("corosync-qnetd") or "corosync-qnetd", "corosync-qnetd")
    scenario = "scenario: s\ncluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}\nsteps:\n  - start: all\n"
    done = run(scenario + "    expect: {info: {1: {total_votes: 3}}}\n", "--strict", f"--real={fake_tree(tmp_path, '-fsanitize=address')}")
    assert done.returncode == 0, done.stderr
