"""What all tests share: the tiers, the builds that are made before the first test, the order of the tests, and their time limit."""

import os
import pwd
import shutil
import signal
import uuid
import zlib

import pytest

from . import durations, shards, skips
from harness import support
from .time_limit import Limit

# Parts of the ids of the longest tests, which begin first: otherwise one worker ends with them while the others are idle.
LONGEST = ["test_a_fresh_debian", "each_backend[explore", "test_fencing_reports.py", "test_the_debian_packages", "test_every_key.py", "test_pip_installs",
           "test_install.py", "test_claims.py", "corrected_program", "passes_with_real_daemons", "test_stacks.py", "each_pair_of_options",
           "what_real_programs_show", "test_html.py", "test_services_kept.py", "session_replay_test", "mistakes_test",
           "test_services_page.py", "test_page.py", "test_proxmox.py", "test_cluster_page.py", "test_campaign.py", "explore_test", "test_recommendations.py",
           "test_limits.py", "test_pacemaker.py", "test_real.py", "test_semantic.py", "test_fuzz.py", "tampered", "test_units.py"]
# Tests that compute give way to those in real time, whose daemons must not be late.
COMPUTE_NICE = 10


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--durations-file", metavar="FILE", help="write each test's duration to FILE, longest first")
    parser.addoption("--shard", metavar="K/N", help="run only the Kth of N disjoint parts of the tests")
    parser.addoption("--fail-on-skip", action="store_true", help=f"fail a test that is skipped, unless {skips.LIST} allows it")


@pytest.hookimpl(trylast=True)
def pytest_configure(config: pytest.Config) -> None:
    # A shell's background job ignores these signals, and so would each program that a test interrupts.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    signal.signal(signal.SIGQUIT, signal.SIG_DFL)
    config.pluginmanager.register(skips.Skips(config.getoption("--fail-on-skip")))
    config.pluginmanager.register(durations.Clock())
    if shard := config.getoption("--shard"):
        config.pluginmanager.register(shards.Shard(shard))
    if hasattr(config, "workerinput"):
        return
    if path := config.getoption("--durations-file"):
        config.pluginmanager.register(durations.Table(path))
    if terminal := config.pluginmanager.get_plugin("terminalreporter"):
        config.pluginmanager.register(Failures(terminal), "failures_at_once")


@pytest.fixture(scope="session")
def program() -> str:
    """The path of votesim as users have it; of another build where the environment says VOTESIM (coverage does)."""
    return os.environ.get("VOTESIM", os.path.join(support.ROOT, "votesim"))


@pytest.fixture(params=["root", "nobody"])
def user(request, program):
    """A folder of the user's, and how the user calls votesim in it. The repo may be where others cannot read."""
    folder = f"/tmp/votesim-machines-{uuid.uuid4().hex}"
    os.mkdir(folder, 0o755)
    shutil.copy(program, f"{folder}/votesim")
    home = os.path.expanduser("~")
    as_user, become = {}, []
    if request.param != "root":
        if os.geteuid() != 0:
            pytest.skip("not root: the other tests already run as an ordinary user")
        who = pwd.getpwnam(request.param)
        os.chown(folder, who.pw_uid, who.pw_gid)
        as_user = {"user": who.pw_uid, "group": who.pw_gid, "extra_groups": []}
        become = ["setpriv", f"--reuid={who.pw_uid}", f"--regid={who.pw_gid}", "--clear-groups"]
        home = f"/home/{os.path.basename(folder)}"
        os.makedirs(home)
        os.chown(home, who.pw_uid, who.pw_gid)

    def call(*arguments, before=(), timeout=120):
        """before: a command for root, which runs what stands behind it."""
        command = [*before, *become, f"{folder}/votesim"] if before else f"{folder}/votesim"
        return support.votesim(command, *arguments, cwd=folder, env={"PATH": os.environ["PATH"], "HOME": home}, timeout=timeout,
                               **({} if before else as_user))

    yield folder, call
    shutil.rmtree(folder)
    if request.param != "root":
        os.rmdir(home)


def group_of(item: pytest.Function) -> str:
    """One name for the tests that share a fixture of their module, which each worker would have to make again; "" for any other test."""
    shared = [name for name, definitions in item._fixtureinfo.name2fixturedefs.items() if definitions[-1].scope == "module"]
    parameters = item.callspec.params if hasattr(item, "callspec") else {}
    # xdist appends the name to the test's id, and ignores one that has a "]".
    digests = [f"{zlib.crc32(ascii(parameters[name]).encode()):08x}" for name in shared if name in parameters]
    return "-".join([item.path.stem, *digests]) if shared else ""


def when(item: pytest.Item) -> tuple:
    """What comes before has less."""
    return not item.get_closest_marker("real_time"), next((place for place, part in enumerate(LONGEST) if part in item.nodeid), len(LONGEST))


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items: list[pytest.Function]) -> None:
    """Completes the marks, and keeps on one worker what belongs together."""
    for item in items:
        if item.get_closest_marker("release"):
            item.add_marker(pytest.mark.full("a release needs it"))
        if item.get_closest_marker("real_time"):
            item.add_marker(pytest.mark.full("real time"))
            item.add_marker(pytest.mark.xdist_group("real_time"))
        elif group := group_of(item):
            item.add_marker(pytest.mark.xdist_group(group))
        if not item.get_closest_marker("needs") and any(map(item.get_closest_marker, ("skipif", "full", "builds"))):
            item.add_marker(pytest.mark.needs("what its other marks say"))
    items.sort(key=when)


def pytest_collection_finish(session: pytest.Session) -> None:
    """Where pytest was started by hand, builds what the selected tests run. After that, nothing is built."""
    if session.items and not session.config.getoption("collectonly"):
        others = {target for item in session.items for mark in item.iter_markers("builds") for target in mark.args}
        try:
            support.make("test-programs", *sorted(others))
        except AssertionError as error:
            pytest.exit(str(error), pytest.ExitCode.INTERRUPTED)
    os.environ[support.BUILT] = "1"


LIMIT = pytest.StashKey[Limit]()


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_protocol(item: pytest.Item):
    """Each test has its time, and its priority. Only root can raise a priority again."""
    if os.geteuid() == 0 and hasattr(item.config, "workerinput"):
        support.set_nice(0 if item.get_closest_marker("real_time") else COMPUTE_NICE)
    longer = item.get_closest_marker("time_limit")
    item.stash[LIMIT] = Limit(item.nodeid, *(longer.args if longer else ()))
    with item.stash[LIMIT].watch():
        yield


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item):
    report = (yield).get_result()
    if item.stash[LIMIT].expired and report.when == "call":
        report.outcome = "failed"
        report.longrepr = f"{report.longrepr or ''}\n{item.stash[LIMIT]}"


class Failures:
    """Tells of each at once: a run that is ended from outside has no summary."""

    def __init__(self, terminal):
        self.terminal = terminal

    @pytest.hookimpl(trylast=True)
    def pytest_runtest_logreport(self, report):
        if report.failed:
            self.terminal.write(f"\n{report.nodeid}: {str(report.longrepr).strip().splitlines()[-1]}\n", red=True)
