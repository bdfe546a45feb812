"""Static checks of the sample jobs in reports/ci. `make systems` runs the jobs."""

import re

import pytest

from harness.systems import JOBS, commands, job


@pytest.mark.parametrize("name", JOBS)
def test_a_job_runs_on_debian_12_and_lists_all_its_packages(name):
    """Images differ in whether they install recommended packages, so jobs must not rely on them."""
    found = job(name)
    image = found.get("image") or found["container"]
    assert (image["image"] if isinstance(image, dict) else image) == "debian:12"
    assert not re.search(r'(?<!-)-j(?! (\d|"\$\(nproc\)"))', "\n".join(commands(name))), "an unlimited -j needs 20 GB of memory"
    install = next(command for command in commands(name) if "apt-get install" in command)
    packages = re.search(r"apt-get install -y --no-install-recommends (.*)", install)[1].split()
    assert {"git", "ca-certificates", "gcc", "libc6-dev", "make"} <= set(packages)
    if "--programs" in " ".join(commands(name)):
        assert {"libqb-dev", "libxml2-dev", "corosync", "pacemaker", "pacemaker-cli-utils"} <= set(packages)
