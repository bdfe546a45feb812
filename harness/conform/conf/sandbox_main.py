"""PID 1 of the sandbox in which corosync checks files (see real_corosync.py).

Each line of standard input is a file. Each line of standard output is the exit status and output of `corosync -t` for it. Both are JSON, with
bytes as latin-1 text.
"""

import json
import re
import subprocess
import sys

TMPFS_DIRS = ("/etc/corosync", "/var/lib/corosync", "/dev/shm", "/run")
FILE = "/etc/corosync/corosync.conf"
HOST_NAME = "elsewhere"
TIMEOUT_S = 20


def run(*argv: str) -> None:
    """Runs a command and discards its standard output. Raises CalledProcessError."""
    subprocess.run(argv, check=True, stdout=subprocess.DEVNULL)


def set_up() -> None:
    """Creates empty directories and an authkey, and brings up the loopback device."""
    run("mount", "--make-rprivate", "/")
    for directory in TMPFS_DIRS:
        run("mount", "-t", "tmpfs", "conf", directory)
    with open("/etc/corosync/authkey", "wb") as key:
        key.write(bytes(range(256)))
    run("ip", "link", "set", "lo", "up")


def is_host_name(word: str) -> bool:
    """Whether DNS could resolve it. Addresses do not count, nor do names whose last label is a number."""
    labels = word.rstrip(".").split(".")
    return all(re.fullmatch(r"\w[\w-]*", label, re.ASCII) for label in labels) and not labels[-1].isdigit() and not word.lower().startswith("0x")


def local_node(text: str) -> str:
    """The section of the first node that has a ring0_addr or, failing that, a name."""
    key = "ring0_addr" if "ring0_addr" in text else "name:"
    before, _, after = text.partition(key)
    return before.rpartition("{")[2] + key + re.split(r"[{}]", after)[0]


def local_addresses(text: str) -> list[str]:
    """The ring addresses of the local node."""
    return re.findall(r"^[ \t]*ring\d+_addr[ \t]*:[ \t]*(\S+)", local_node(text), re.M)


def local_host_name(text: str) -> str:
    """The first node's name if corosync can only find its node by name; otherwise a name that no node has."""
    name = re.search(r"^[ \t]*name[ \t]*:[ \t]*(\S+)", local_node(text), re.M)
    return name[1] if name and "ring0_addr" not in text and "ring1_addr" in text else HOST_NAME


def become_local_node(text: str) -> None:
    """Puts the first node's addresses on loopback, and makes all host names resolve."""
    found = re.findall(r"^[ \t]*ring\d+_addr[ \t]*:[ \t]*(\S+)", text, re.M)
    prefix = "fd09::" if re.search(r"ip_version[ \t]*:[ \t]*ipv6[ \t\r]*$", text, re.M) else "10.9.0."
    known = {name: f"{prefix}{index + 1}" for index, name in enumerate(dict.fromkeys(filter(is_host_name, found)))}
    with open("/etc/corosync/hosts", "w", encoding="ascii") as hosts:
        hosts.write("127.0.0.1 localhost\n" + "".join(f"{address} {name}\n" for name, address in known.items()))
    run("mount", "--bind", "/etc/corosync/hosts", "/etc/hosts")
    run("hostname", local_host_name(text))
    run("ip", "addr", "flush", "dev", "lo")
    for address in dict.fromkeys(["127.0.0.1/8", *(known.get(word, word) for word in local_addresses(text))]):
        subprocess.run(["ip", "addr", "add", address, "dev", "lo"], stderr=subprocess.DEVNULL, check=False)


def check(program: str, text: str) -> tuple[int, str]:
    """The exit status and output of `corosync -t` for this file. The status is negative if a signal killed it."""
    with open(FILE, "wb") as file:
        file.write(text.encode("latin-1"))
    become_local_node(text)
    done = subprocess.run([program, "-t"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=TIMEOUT_S, check=False)
    run("umount", "/etc/hosts")
    return done.returncode, done.stdout.decode("latin-1")


def main() -> None:
    """Serves requests until the end of standard input."""
    set_up()
    for line in sys.stdin:
        print(json.dumps(check(sys.argv[1], json.loads(line))), flush=True)


if __name__ == "__main__":
    main()
