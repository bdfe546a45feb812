"""The sample jobs in reports/ci: their commands on this host, and static checks. `make systems` runs whole jobs on a fresh Debian."""

import re

import pytest

from harness.tools.documented import find, table
from harness.tools.documented.run import run
from harness.tools.systems import JOBS, commands, job, pinned_version


@pytest.mark.parametrize("example", table.parameters(find.job_examples()))
def test_the_commands_of_a_job_work(program, tmp_path, example):
    run(example, tmp_path, program)


@pytest.mark.parametrize("name", JOBS)
def test_a_job_runs_on_debian_12_and_lists_all_its_packages(name):
    """Images differ in whether they install recommended packages, so jobs must not rely on them."""
    found = job(name)
    image = found.get("image") or found["container"]
    assert (image["image"] if isinstance(image, dict) else image) == "debian:12"
    assert not re.search(r'(?<!-)-j(?! (\d|auto|"\$\(nproc\)"))', "\n".join(commands(name))), "an unlimited -j needs 20 GB of memory"
    install = next(command for command in commands(name) if "apt-get install" in command)
    packages = re.search(r"apt-get install -y --no-install-recommends (.*)", install)[1].split()
    assert {"git", "ca-certificates", "gcc", "libc6-dev", "make"} <= set(packages)
    if "--programs" in " ".join(commands(name)):
        assert {"libqb-dev", "libxml2-dev", "corosync", "pacemaker", "pacemaker-cli-utils"} <= set(packages)


@pytest.mark.parametrize("name", JOBS)
def test_a_job_pins_a_commit_and_caches_its_build(name):
    assert re.fullmatch("[0-9a-f]{12}", pinned_version(name)) and pinned_version(name) == pinned_version(JOBS[0])
    build, = (command for command in commands(name) if "git clone" in command)
    assert 'checkout -q "$VOTESIM_VERSION"' in build
    found = job(name)
    cache = found.get("cache") or next(step["with"] for step in found["steps"] if step.get("id") == "cache")
    assert "VOTESIM_VERSION" in cache["key"]
    assert re.search(r'prefix="?(?:\$PWD/)?([^"\s]+)', build)[1] == (cache.get("path") or cache["paths"][0])


@pytest.mark.parametrize("name", JOBS)
def test_a_job_keeps_its_reports_even_if_it_fails(name):
    found = job(name)
    if "steps" in found:
        upload, = (step for step in found["steps"] if "upload-artifact" in step.get("uses", ""))
        when, kept = upload["if"], upload["with"]["path"].split()
    else:
        when, kept = found["artifacts"]["when"], [*found["artifacts"]["paths"], *found["artifacts"]["reports"].values()]
    written = dict(re.findall(r'--(junit|report|coverage) "?(?:\$GITHUB_WORKSPACE/)?([\w.-]+)', "\n".join(commands(name))))
    assert when in ("always", "always()") and {"junit", "report"} <= set(written) and set(written.values()) <= set(kept)
