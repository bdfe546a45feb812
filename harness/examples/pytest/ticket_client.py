"""The client library of ticket_server.py. It knows nothing of votesim."""

import contextlib
import http.client
import time

PORT = 8080


class NoLeader(Exception):
    pass


class Tickets:
    def __init__(self, *hosts: str) -> None:
        self.hosts = hosts

    def take(self, retry_s: float = 0) -> str:
        deadline = time.monotonic() + retry_s
        while True:
            for host in self.hosts:
                with contextlib.suppress(OSError), contextlib.closing(http.client.HTTPConnection(host, PORT, timeout=1)) as connection:
                    connection.request("POST", "/tickets")
                    reply = connection.getresponse()
                    if reply.status == http.HTTPStatus.OK:
                        return reply.read().decode()
            if time.monotonic() >= deadline:
                raise NoLeader(", ".join(self.hosts))
            time.sleep(1)
