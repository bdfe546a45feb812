"""The clients of calls.py and groups.py in one process. Lines for groups.py begin with `cpg`.

`until SECONDS` sleeps until that time after the start.
"""

import sys
import time

from . import calls, groups


def main() -> None:
    """Run the commands on standard input."""
    start = time.monotonic()
    client = calls.Client()
    connections: dict[str, groups.Connection] = {}
    for line in sys.stdin:
        word, *arguments = line.split()
        if word in ("sleep", "until"):
            time.sleep(max(0, float(arguments[0]) - (time.monotonic() - start if word == "until" else 0)))
        elif word == "cpg":
            name, verb, *rest = arguments
            print(f"{line.strip()}: {getattr(connections.setdefault(name, groups.Connection(name)), verb)(*rest)}", flush=True)
        else:
            print(f"{line.strip()}: {getattr(client, word)(*arguments)}", flush=True)


if __name__ == "__main__":
    main()
