"""Commands that run what follows them on an imitation of another host."""

from .test_anything import BUILT, build

# Hosts on which each node has an overlay of the working directory, and those on which votesim undoes the changes.
LAYERED, UNDONE = ["plain", "plain+preload", "podman", "rootless-one-id"], ["docker", "docker+preload", "ubuntu", "volume", "volume+preload"]


def container(host: str) -> list[str]:
    """A host of data/anything/container.c, or "plain". The suffix "+preload" also takes interception away, as on arm64."""
    name, _, engine = host.partition("+")
    outer = [] if name == "plain" else [build("container", "cc", "-o", f"{BUILT}/container", "container.c"), name]
    return outer + ([build("refuse", "cc", "-o", f"{BUILT}/refuse", "refuse.c"), "filter"] if engine else [])


def on_host(host: str) -> list[str]:
    """As container(). The host "volume" mounts something on ./volume, which rules out an overlay of the working directory."""
    if not host.startswith("volume"):
        return container(host)
    mount = ["unshare", "-m", "sh", "-ec", 'mount --make-rprivate /; mount -t tmpfs volume volume; exec "$@"', "sh"]
    return mount + container(host.replace("volume", "plain"))
