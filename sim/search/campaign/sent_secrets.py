"""Removes totem.key and the passwords of a CIB from the files that are sent to workers. votesim itself does the parsing."""

from __future__ import annotations

import ipaddress
import urllib.parse
from dataclasses import dataclass
from typing import Callable

from terminal import CampaignError

CONF, CIB, OTHER = "conf", "cib", "file"  # the kinds of `votesim campaign --remove-secrets`


@dataclass(frozen=True)
class Redactor:
    run: Callable[[list[str]], str]  # returns the output of votesim with these arguments
    scheduler: str
    has_real_agents: bool

    def copies(self, kinds: dict[str, str]) -> dict[str, bytes]:
        """Takes the kind of each path. Returns what is to be sent instead of the files that may have secrets."""
        if not kinds:
            return {}
        lines = self.run(["campaign", "--remove-secrets", *(f"{kind}={path}" for path, kind in kinds.items())]).splitlines()
        assert len(lines) == len(kinds)
        copies = {}
        for path, line in zip(kinds, lines):
            kind, _, content = line.partition(" ")
            if kind == CONF or kind.startswith(CIB) and not self.has_real_agents:
                copies[path] = bytes.fromhex(content)
            elif kind == "cib-with-passwords" and not is_private(self.scheduler):
                raise CampaignError(f"{path}: real agents need its parameters, which may be passwords, and {self.scheduler} is not encrypted: "
                                    "use a scheduler at tls://HOST:PORT, or stub agents")
        return copies


def may_have_secret(content: bytes) -> bool:
    """Spares votesim most files of a large directory."""
    return b"<cib" in content or b"totem" in content and b"key" in content.lower()


def is_private(address: str) -> bool:
    """Whether the connection to this scheduler is encrypted, or stays on this host."""
    parts = urllib.parse.urlsplit(address if "://" in address else f"tcp://{address}")
    if parts.scheme in ("tls", "wss") or parts.hostname == "localhost":
        return True
    try:
        return ipaddress.ip_address(parts.hostname or "").is_loopback
    except ValueError:
        return False
