"""The sample jobs of reports/ci, as far as their text tells. `make systems` runs them."""

import re

import pytest

from harness.systems import JOBS, commands, job


@pytest.mark.parametrize("name", JOBS)
def test_a_job_runs_on_debian_12_and_names_all_that_it_installs(name):
    """Recommended packages are another choice of each image: jobs count on none."""
    found = job(name)
    image = found.get("image") or found["container"]
    assert (image["image"] if isinstance(image, dict) else image) == "debian:12"
    assert not re.search(r'(?<!-)-j(?! (\d|"\$\(nproc\)"))', "\n".join(commands(name))), "every file at once: 20 GB of memory"
    install = next(command for command in commands(name) if "apt-get install" in command)
    packages = re.search(r"apt-get install -y --no-install-recommends (.*)", install)[1].split()
    assert {"git", "ca-certificates", "gcc", "libc6-dev", "make"} <= set(packages)
    if "--programs" in " ".join(commands(name)):
        assert {"libqb-dev", "libxml2-dev", "corosync", "pacemaker", "pacemaker-cli-utils"} <= set(packages)
