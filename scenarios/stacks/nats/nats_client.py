"""`write` publishes to a stream with three replicas, and logs what is acknowledged. `check` looks for the logged messages."""
import base64
import json
import os
import socket
import sys
import time
import uuid
from typing import Any

ACKNOWLEDGED = "/var/lib/acknowledged"  # flushed, so it survives a power loss
MESSAGES = 20
STREAM = {"name": "example", "subjects": ["example"], "storage": "file", "num_replicas": 3}


def request(subject: str, body: str = "") -> Any:
    inbox = uuid.uuid4().hex
    with socket.create_connection(("127.0.0.1", 4222), timeout=2) as connection, connection.makefile("rb") as lines:
        connection.sendall(f'CONNECT {{"verbose":false}}\r\nSUB {inbox} 1\r\nPUB {subject} {inbox} {len(body)}\r\n{body}\r\n'.encode())
        for line in lines:
            if line.startswith(b"MSG"):
                return json.loads(next(lines))
    raise OSError("the server has closed the connection")


def retry(subject: str, body: str = "") -> Any:
    """Until the cluster answers. That something does not exist is an answer."""
    while True:
        try:
            reply = request(subject, body)
            if reply.get("error", {}).get("code", 404) == 404:
                return reply
        except OSError:
            pass
        time.sleep(1)


def write() -> None:
    retry("$JS.API.STREAM.CREATE.example", json.dumps(STREAM))
    with open(ACKNOWLEDGED, "a", buffering=1) as log:
        for _ in range(MESSAGES):
            text = str(uuid.uuid4())
            print(retry("example", text)["seq"], text, file=log)
        os.fsync(log.fileno())
    print(MESSAGES, "messages acknowledged")


def is_stored(number: str, text: str) -> bool:
    reply = retry("$JS.API.STREAM.MSG.GET.example", json.dumps({"seq": int(number)}))
    return base64.b64decode(reply.get("message", {}).get("data", "")).decode() == text


def check() -> int:
    with open(ACKNOWLEDGED) as log:
        stored = [is_stored(*line.split()) for line in log]
    print(f"{len(stored)} messages acknowledged, {stored.count(False) or 'none'} lost")
    return 0 if stored and all(stored) else 1


if sys.argv[1] == "write":
    write()
else:
    sys.exit(check())
