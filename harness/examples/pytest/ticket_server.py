"""An HTTP daemon under test. Only the leader issues tickets: that is the quorate node with the lowest id."""

import http.server
import itertools
import re
import socket
import socketserver
import subprocess

PORT = 8080
numbers = itertools.count(1)


def is_leader() -> bool:
    status = subprocess.run(["corosync-quorumtool", "-s"], capture_output=True, text=True)
    members = re.findall(r"^ +\d+ +\d+ .*", status.stdout, re.M)
    return status.returncode == 0 and members[0].endswith("(local)")


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        if not is_leader():
            self.send_error(http.HTTPStatus.SERVICE_UNAVAILABLE)
            return
        self.send_response(http.HTTPStatus.OK)
        self.end_headers()
        self.wfile.write(f"{socket.gethostname()}-{next(numbers)}".encode())


if __name__ == "__main__":
    socketserver.TCPServer(("", PORT), Handler).serve_forever()
