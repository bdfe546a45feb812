"""The machine on which corosync is asked: runs as the first process of namespaces of its own (see ask.py).

Each line of standard input is a file, each of standard output its answer: status and output of `corosync -t`. Both are JSON, with bytes as latin-1 text.
"""

import json
import re
import subprocess
import sys

FOLDERS = ("/etc/corosync", "/var/lib/corosync", "/dev/shm", "/run")
FILE = "/etc/corosync/corosync.conf"
HOST_NAME = "elsewhere"
SECONDS = 20


def run(*argv: str) -> None:
    """Run a command to its end; what it says goes to standard error. Raises CalledProcessError."""
    subprocess.run(argv, check=True, stdout=subprocess.DEVNULL)


def set_up() -> None:
    """Give the machine empty folders, a key and a loopback device."""
    run("mount", "--make-rprivate", "/")
    for folder in FOLDERS:
        run("mount", "-t", "tmpfs", "conf", folder)
    with open("/etc/corosync/authkey", "wb") as key:
        key.write(bytes(range(256)))
    run("ip", "link", "set", "lo", "up")


def is_name(word: str) -> bool:
    """Could a name server know it? Addresses are none, and neither is what ends in a number as they do."""
    labels = word.rstrip(".").split(".")
    return all(re.fullmatch(r"\w[\w-]*", label, re.ASCII) for label in labels) and not labels[-1].isdigit() and not word.lower().startswith("0x")


def own_node(text: str) -> str:
    """What the first node says of itself that has a ring0_addr; without one, the first that has a name."""
    key = "ring0_addr" if "ring0_addr" in text else "name:"
    before, _, after = text.partition(key)
    return before.rpartition("{")[2] + key + re.split(r"[{}]", after)[0]


def own_addresses(text: str) -> list[str]:
    """Of that node."""
    return re.findall(r"^[ \t]*ring\d+_addr[ \t]*:[ \t]*(\S+)", own_node(text), re.M)


def own_name(text: str) -> str:
    """That of the first node where corosync has nothing else to find it by; else one that no node has."""
    name = re.search(r"^[ \t]*name[ \t]*:[ \t]*(\S+)", own_node(text), re.M)
    return name[1] if name and "ring0_addr" not in text and "ring1_addr" in text else HOST_NAME


def place(text: str) -> None:
    """Be the first node: its addresses on loopback, all names known."""
    found = re.findall(r"^[ \t]*ring\d+_addr[ \t]*:[ \t]*(\S+)", text, re.M)
    prefix = "fd09::" if re.search(r"ip_version[ \t]*:[ \t]*ipv6[ \t\r]*$", text, re.M) else "10.9.0."
    known = {name: f"{prefix}{index + 1}" for index, name in enumerate(dict.fromkeys(filter(is_name, found)))}
    with open("/etc/corosync/hosts", "w", encoding="ascii") as hosts:
        hosts.write("127.0.0.1 localhost\n" + "".join(f"{address} {name}\n" for name, address in known.items()))
    run("mount", "--bind", "/etc/corosync/hosts", "/etc/hosts")
    run("hostname", own_name(text))
    run("ip", "addr", "flush", "dev", "lo")
    for address in dict.fromkeys(["127.0.0.1/8", *(known.get(word, word) for word in own_addresses(text))]):
        subprocess.run(["ip", "addr", "add", address, "dev", "lo"], stderr=subprocess.DEVNULL, check=False)


def ask(program: str, text: str) -> tuple[int, str]:
    """(Exit status, output) of `corosync -t` for this file; the status is negative when a signal ended it."""
    with open(FILE, "wb") as file:
        file.write(text.encode("latin-1"))
    place(text)
    done = subprocess.run([program, "-t"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=SECONDS, check=False)
    run("umount", "/etc/hosts")
    return done.returncode, done.stdout.decode("latin-1")


def main() -> None:
    """Answer until standard input ends."""
    set_up()
    for line in sys.stdin:
        print(json.dumps(ask(sys.argv[1], json.loads(line))), flush=True)


if __name__ == "__main__":
    main()
