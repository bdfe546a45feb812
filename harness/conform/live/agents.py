"""Builds the directory that is mounted over a node's agents, with stub agents where Pacemaker looks for real ones.

sim/cib/tool_cib creates the agents that a CIB names; this module adds those that every node needs.
"""

import contextlib
import os
import shutil

AGENTS = "usr/lib/ocf/resource.d"


def link_fencers(agents: str, stub: str) -> None:
    """Replaces every fence agent of the host with the stub, because a real one would power off real machines."""
    os.makedirs(f"{agents}/usr/sbin", exist_ok=True)
    os.makedirs(f"{agents}/{AGENTS}", exist_ok=True)
    for name in {"votesim-agent", "fence_votesim", *(name for name in os.listdir("/usr/sbin") if name.startswith("fence_"))}:
        with contextlib.suppress(FileExistsError):
            os.symlink(stub, f"{agents}/usr/sbin/{name}")


def wrap_agents(agents: str, stub: str, custom_dir: str | None) -> None:
    """Wraps the host's resource agents and those in `custom_dir`, which take precedence. The stub runs them and reports their actions."""
    link_fencers(agents, stub)
    if custom_dir:
        shutil.copytree(custom_dir, f"{agents}/own")
    for directory in (f"/{AGENTS}", *([custom_dir] if custom_dir else [])):
        for provider in os.listdir(directory):
            os.makedirs(f"{agents}/{AGENTS}/{provider}", exist_ok=True)
            for name in os.listdir(f"{directory}/{provider}"):
                if not name.startswith(".") and not os.path.lexists(f"{agents}/{AGENTS}/{provider}/{name}"):
                    os.symlink(stub, f"{agents}/{AGENTS}/{provider}/{name}")
