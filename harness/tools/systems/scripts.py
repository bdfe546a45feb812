"""The shell scripts that test sample jobs and downloads on a fresh system. /src is the source tree; /exchange is a directory of the host."""

import shlex

from . import jobs

# What the repository of a user who copied the job contains, and the files that the job must publish.
SCENARIOS = "mkdir scenarios && cp -r /src/scenarios/partitions /src/scenarios/clients scenarios"
PROGRAMS = "mkdir scenarios && cp -r /src/scenarios/programs /src/scenarios/pacemaker scenarios && cp /src/harness/tests/data/showing/mydaemon.c ."
PROGRAMS += " && echo '{programs: {app: {node: all, run: ./mydaemon}}, test: {scenarios: [scenarios], coverage_min: {lines: 80}}}' > votesim.yaml"
REPORTS = [f"votesim/{path}" for path in ("junit.xml", "index.html", "coverage/coverage.html")]
USERS = {
    "github.yml": (SCENARIOS, REPORTS),
    "gitlab.yml": (SCENARIOS, REPORTS),
    "github-programs.yml": (PROGRAMS, [*REPORTS, "votesim/coverage/lcov.info"]),
    "gitlab-programs.yml": (PROGRAMS, [*REPORTS, "votesim/coverage/lcov.info"]),
    "github-unit-tests.yml": ("mkdir tests && cp -r /src/harness/examples/cmocka /src/harness/examples/pytest tests", ["votesim-unit-tests/pytest.xml"]),
}


def job(name: str, is_cached: bool) -> str:
    """With the cache of an earlier run, nothing can be built."""
    setup, reports = USERS[name]
    return "\n".join([
        "set -e",
        "rm -rf /exchange/artifacts && mkdir /root/mine && cd /root/mine",
        setup,
        "chmod -x /src/harness/setup.sh" if is_cached else "",
        f"SERVICE=/exchange bash -c {shlex.quote(jobs.script(name, '/src'))}",
        *(f"test -s /exchange/artifacts/{path}" for path in reports)])


# /exchange has the files of `make dist`.
DOWNLOADS = """\
set -ex
(cd /exchange && sha256sum -c SHA256SUMS)
mkdir '/root/my tools' && cd '/root/my tools'
cp /src/scenarios/partitions/minority-loses-quorum.yaml mine.yaml
tar -xzf /exchange/votesim-*.tar.gz
mv votesim-* moved
moved/bin/votesim run --report report --coverage coverage mine.yaml
moved/bin/votesim run -q --skip-tag programs moved/share/votesim/scenarios

apt-get update -q
apt-get install -y -q --no-install-recommends corosync python3-venv
moved/bin/votesim run -q --real-core --skip-tag programs moved/share/votesim/scenarios
moved/bin/votesim run --real mine.yaml
moved/bin/votesim exec mine.yaml --node 1 --wait -- corosync-cmapctl -g totem.cluster_name

cat >use.py <<'END'
import votesim
with votesim.Cluster(nodes=3) as cluster:
    cluster.start()
    app = cluster.trackstart(node=3, flags="CHANGES")
    cluster.partition([1, 2], [3])
    assert not app.callbacks[-1].quorate
END
PYTHONPATH=moved/lib/python3/dist-packages python3 use.py
python3 -m venv /root/venv
/root/venv/bin/pip install --no-index /exchange/votesim-*.whl
(cd /root/venv/lib/*/site-packages/votesim-*.dist-info/licenses && ls LICENSE html-report libxxhash libyaml)
/root/venv/bin/python use.py
/root/venv/bin/votesim run --real-core mine.yaml
test ! -e /usr/bin/gcc

apt-get install -y -q --no-install-recommends gcc make libc6-dev pkg-config libvotequorum-dev libcmocka-dev
test -z "$(readelf -d moved/bin/* moved/lib/*.so.0 moved/libexec/votesim/votesim-agent | grep PATH | grep -vF '[$ORIGIN]')"
mv moved /opt/votesim
cp -r /opt/votesim/share/doc/votesim/examples/cmocka .
PKG_CONFIG_PATH=/opt/votesim/lib/pkgconfig make -C cmocka check
"""
