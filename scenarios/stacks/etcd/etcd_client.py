"""`write` puts keys through this node's etcd, and logs those that are acknowledged. `check` looks for the logged keys."""
import base64
import http.client
import json
import os
import sys
import time
import uuid
from contextlib import closing
from typing import Any

ACKNOWLEDGED = "/var/lib/acknowledged"  # flushed, so it survives a power loss
ERRORS = (OSError, http.client.HTTPException)


def request(method: str, **fields: str) -> Any:
    body = {name: base64.b64encode(text.encode()).decode() for name, text in fields.items()}
    with closing(http.client.HTTPConnection("127.0.0.1", 2379, timeout=2)) as connection:
        connection.request("POST", f"/v3/kv/{method}", json.dumps(body))
        response = connection.getresponse()
        if response.status != 200:
            raise OSError(response.read().decode())
        return json.load(response)


def store(key: str) -> None:
    request("put", key=key, value="written")


def stored_keys() -> set[str]:
    pairs = request("range", key="\0", range_end="\0").get("kvs", [])
    return {base64.b64decode(pair["key"]).decode() for pair in pairs}


def write() -> None:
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
