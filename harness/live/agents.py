"""What lies on top of a node's agents: a folder with stand-ins at the places where Pacemaker looks for agents.

Those that a CIB names are made by sim/cib/tool_cib; here is what every node needs beside them.
"""

import contextlib
import os
import shutil

AGENTS = "usr/lib/ocf/resource.d"


def link_fencers(agents: str, stand_in: str) -> None:
    """In place of every fencing agent of this machine: what it would turn off is real."""
    os.makedirs(f"{agents}/usr/sbin", exist_ok=True)
    os.makedirs(f"{agents}/{AGENTS}", exist_ok=True)
    for name in {"votesim-agent", "fence_votesim", *(name for name in os.listdir("/usr/sbin") if name.startswith("fence_"))}:
        with contextlib.suppress(FileExistsError):
            os.symlink(stand_in, f"{agents}/usr/sbin/{name}")


def watch_agents(agents: str, stand_in: str, own: str | None) -> None:
    """Resource agents of this machine, and of the folder `own` before them, do their work, and the stand-in tells of that."""
    link_fencers(agents, stand_in)
    if own:
        shutil.copytree(own, f"{agents}/own")
    for folder in (f"/{AGENTS}", *([own] if own else [])):
        for provider in os.listdir(folder):
            os.makedirs(f"{agents}/{AGENTS}/{provider}", exist_ok=True)
            for name in os.listdir(f"{folder}/{provider}"):
                if not name.startswith(".") and not os.path.lexists(f"{agents}/{AGENTS}/{provider}/{name}"):
                    os.symlink(stand_in, f"{agents}/{AGENTS}/{provider}/{name}")
