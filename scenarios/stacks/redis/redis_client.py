"""`write` adds keys to a set on the master, and logs those that are acknowledged. `check` looks for the logged keys."""
import os
import socket
import sys
import time
import uuid
from typing import BinaryIO

ACKNOWLEDGED = "/var/lib/acknowledged"  # flushed, so it survives a power loss
ERRORS = (OSError,)


def read_reply(stream: BinaryIO) -> list[str]:
    line = stream.readline().decode().strip()
    if line.startswith("*"):
        return [item for _ in range(int(line[1:])) for item in read_reply(stream)]
    if line.startswith("$"):
        return [stream.readline().decode().strip()]
    if line.startswith(":"):
        return [line[1:]]
    raise OSError(line or "the connection was closed")


def request(host: str, port: int, command: str) -> list[str]:
    with socket.create_connection((host, port), timeout=1) as connection, connection.makefile("rb") as stream:
        connection.sendall(command.encode() + b"\r\n")
        return read_reply(stream)


def master() -> str:
    return request("127.0.0.1", 26379, "SENTINEL get-master-addr-by-name example")[0]


def store(key: str) -> None:
    request(master(), 6379, f"SADD writes {key}")


def stored_keys() -> set[str]:
    return set(request(master(), 6379, "SMEMBERS writes"))


def write() -> None:
    # After a restart, the local Sentinel names the old master until it hears from a peer. That takes up to 2 s.
    time.sleep(3)
    with open(ACKNOWLEDGED, "a", buffering=1) as log:
        count = 0
        while True:
            time.sleep(0.2)
            key = str(uuid.uuid4())
            try:
                store(key)
            except ERRORS:
                continue  # the write may or may not have happened, so it is not checked
            print(key, file=log)
            os.fsync(log.fileno())
            count += 1
            if count % 10 == 0:
                print(count, "writes acknowledged", flush=True)


def check() -> int:
    with open(ACKNOWLEDGED) as log:
        acknowledged = set(log.read().split())
    if not acknowledged:
        sys.exit("no write was acknowledged")
    while True:
        try:
            lost = acknowledged - stored_keys()
            break
        except ERRORS as error:
            print("retrying:", error, flush=True)
            time.sleep(1)
    print(f"{len(acknowledged)} writes acknowledged, {len(lost) or 'none'} lost")
    return 1 if lost else 0


if sys.argv[1] == "write":
    write()
sys.exit(check())
