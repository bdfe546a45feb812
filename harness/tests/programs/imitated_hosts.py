"""Commands that run what follows them on an imitation of another host."""

from .test_anything import BUILT, build


def container(host: str) -> list[str]:
    """A host of data/anything/container.c, or "plain". The suffix "+preload" also takes interception away, as on arm64."""
    name, _, engine = host.partition("+")
    outer = [] if name == "plain" else [build("container", "cc", "-o", f"{BUILT}/container", "container.c"), name]
    return outer + ([build("refuse", "cc", "-o", f"{BUILT}/refuse", "refuse.c"), "filter"] if engine else [])
