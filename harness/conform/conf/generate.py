"""Generates the files of verdicts.jsonl, deterministically: boundary values of every key, every check of corosync, and random combinations."""

import random
from collections.abc import Iterator
from typing import NamedTuple

RANDOM_CASES = 260
SEED = 20221020

U8, U16, U32 = 255, 65535, 4294967295


class Case(NamedTuple):
    """A configuration file and a descriptive name."""

    name: str
    text: str


# ---- files --------------------------------------------------------------------------

ONE, TWO = "ring0_addr: 10.0.0.1;nodeid: 1;name: anna", "ring0_addr: 10.0.0.2;nodeid: 2;name: bert"
ONE_LINK_1, TWO_LINK_1 = f"{ONE};ring1_addr: 10.1.0.1", f"{TWO};ring1_addr: 10.1.0.2"


def lines(entries: str) -> str:
    """Turns semicolons into newlines."""
    return entries.replace(";", "\n") + "\n" if entries else ""


def section(name: str, entries: str) -> str:
    """A section with these lines."""
    return f"{name} {{;{entries}{';' if entries else ''}}}"


def conf(totem: str = "", nodes: tuple[str, ...] = (ONE, TWO), quorum: str = "", extra: str = "", version: str = "version: 2") -> str:
    """A valid file, with the given additions."""
    body = ";".join(entries for entries in (version, totem) if entries)
    parts = [section("totem", body), section("nodelist", ";".join(section("node", node) for node in nodes)) if nodes else "",
             section("quorum", ";".join(entries for entries in ("provider: corosync_votequorum", quorum) if entries)), extra]
    return "".join(lines(part) for part in parts)


# ---- every key ----------------------------------------------------------------------

NUMBERS = {
    "totem": {U32: """threads netmtu token token_warning token_coefficient token_retransmit token_retransmits_before_loss_const hold join send_join
        consensus merge downcheck fail_recv_const seqno_unchanged_const heartbeat_failures_allowed max_network_delay window_size max_messages
        miss_count_const knet_pmtud_interval knet_mtu knet_compression_threshold nodeid rrp_problem_count_timeout rrp_problem_count_threshold
        rrp_problem_count_mcast_threshold rrp_token_expired_timeout rrp_autorecovery_check_timeout"""},
    "interface": {U8: "linknumber knet_link_priority ttl", U16: "mcastport", U32: "knet_ping_interval knet_ping_timeout knet_ping_precision knet_pong_count"},
    "node": {U32: "nodeid quorum_votes"},
    "quorum": {U32: "expected_votes votes last_man_standing_window leaving_timeout",
               U8: "two_node wait_for_all auto_tie_breaker last_man_standing allow_downscale expected_votes_tracking"},
    "device": {U32: "votes timeout sync_timeout", U8: "master_wins"},
    "resources": {U32: "watchdog_timeout"},
}

STRINGS = {
    "totem": {"secauth": "on off yes", "crypto_model": "nss openssl gcrypt", "crypto_cipher": "none aes256 des", "crypto_hash": "none md5 sha512 sha3",
              "ip_version": "ipv4 ipv6 ipv4-6 ipv6-4 ipv5", "knet_compression_model": "zlib zstd none", "link_mode": "active passive rr both",
              "transport": "knet udpu udp sctp KNET", "clear_node_high_bit": "yes x", "block_unlisted_ips": "yes x",
              "cancel_token_hold_on_retransmit": "yes x",
              "cluster_uuid": "1f00",
              "config_version": "7 -1 18446744073709551615", "knet_compression_level": "-2147483648 2147483647 2147483648 -2147483649 x",
              "cluster_name": "c", "keyfile": "/etc/corosync/authkey", "rrp_mode": "x", "vsftype": "x", "crypto_type": "x"},
    "interface": {"knet_transport": "udp sctp tcp", "bindnetaddr": "10.0.0.0", "broadcast": "yes no", "mcastaddr": "239.0.0.1 ff15::1 x", "ringnumber": "x"},
    "node": {"name": "x", "ring0_addr": "", "hostname": "x"},
    "quorum": {"auto_tie_breaker_node": "lowest 5 x", "device": "x"},
    "device": {"model": "disk"},
    "logging": {"to_stderr": "yes off 1", "to_logfile": "no x", "to_syslog": "on x", "logfile": "/tmp/x", "logfile_priority": "debug warning warn",
                "syslog_facility": "daemon local7 local8", "syslog_priority": "info notice trace", "debug": "on trace yes", "timestamp": "hires off yes",
                "fileline": "on yes", "function_name": "off yes", "blackbox": "on yes", "subsys": "x"},
    "logger_subsys": {"to_stderr": "yes x", "to_logfile": "no x", "to_syslog": "on x", "logfile": "/tmp/x", "logfile_priority": "crit x",
                      "syslog_facility": "user x", "syslog_priority": "err x", "debug": "off x", "timestamp": "x"},
    "system": {"qb_ipc_type": "native shm socket x", "sched_rr": "yes no x", "priority": "max", "move_to_root_cgroup": "auto x",
               "allow_knet_handle_fallback": "no x", "state_dir": "/tmp"},
    "resources": {"watchdog_device": "off"},
    "nozzle": {"name": "x", "ipaddr": "x", "ipprefix": "x", "macaddr": "x"},
    "uidgid": {"uid": "root 0 -1", "gid": "root 0 -1", "user": "root"},
    "net": {"host": "x", "port": "x", "algorithm": "x", "tie_breaker": "x", "connect_timeout": "x", "tls": "x", "force_ip_version": "x",
            "keep_active_partition_tie_breaker": "x"},
    "heuristics": {"mode": "x", "timeout": "x", "sync_timeout": "x", "interval": "x", "exec_ping": "x"},
}


def conf_with(where: str, entries: str) -> str:
    """A file with these lines in the section `where`."""
    if where == "totem":
        return conf(entries)
    if where == "interface":
        return conf(section("interface", entries))
    if where == "node":
        return conf(nodes=(ONE, f"{TWO};{entries}"))
    if where == "quorum":
        return conf(quorum=entries)
    if where == "device":
        return conf(quorum=section("device", f"model: net;{entries}"))
    if where in ("net", "heuristics"):
        return conf(quorum=section("device", f"model: net;{section(where, entries)}"))
    if where == "logger_subsys":
        return conf(extra=section("logging", section("logger_subsys", f"subsys: QUORUM;{entries}")))
    return conf(extra=section(where, entries))


def every_key() -> Iterator[Case]:
    """Each numeric key at its limits, above them and with a non-number; each string key with valid and invalid values."""
    for where, by_maximum in NUMBERS.items():
        for maximum, names in by_maximum.items():
            for name in names.split():
                for value in ("0", maximum, maximum + 1, "x"):
                    yield Case(f"{where} {name}: {value}", conf_with(where, f"{name}: {value}"))
    for where, entries in STRINGS.items():
        for name, values in entries.items():
            for value in values.split(" "):
                yield Case(f"{where} {name}: {value}", conf_with(where, f"{name}: {value}"))


# ---- every check --------------------------------------------------------------------

SYNTAX = {
    "neither": "foo", "equals sign": "foo = bar", "comment": "# foo {", "text behind a brace": "foo {a;}", "section on one line": "foo { }", "no name": "{;}",
    "closes none": "}", "text beside a closing brace": "foo {;} x", "two closing braces": "foo {;}}", "not closed": "foo {",
    "colon alone": ":", "value alone": ": x",
    "short key": "ab: x", "shortest key": "abc: x", "blank in a key": "foo bar: x", "star in a key": "foo*: x",
    "umlaut in a key": "f\u00f6o: x", "no value": "foo:",
    "colon in a key": "foo:bar: x", "dot in a key": "totem.version: 2", "text for totem's token": "totem.token: 1",
    "section with a dot": "quorum.device {;votes: x;}",
    "section in another": "foo {;totem {;token: x;};}", "colon at the section": "foo: {;}", "carriage return": "foo: x\r",
    "no-break space": "foo:\u00a0x", "form feed": "\ffoo: x",
    "longest line": "foo: " + "x" * 505, "line too long": "foo: " + "x" * 506, "comment too long": "#" + "x" * 510, "nul": "foo: x\0y", "nul first": "\0foo",
    "longest key": "k" * 253 + ": x", "key too long": "k" * 254 + ": x", "longest section": "s" * 253 + " {;}", "section too long": "s" * 254 + " {;}",
    "unknown section": "foo {;bar: x;}", "nodelist again": "nodelist {;node {;ring0_addr: 10.0.0.3;nodeid: 3;};}", "quorum again": "quorum {;two_node: 1;}",
    "node from outside": "nodelist.node {;ring0_addr: 10.0.0.3;nodeid: 3;}", "key of a node from outside": "nodelist.node.1.nodeid: 5",
    "logger without subsys": "logging {;logger_subsys {;debug: on;};}", "daemon without name": "logging {;logging_daemon {;debug: on;};}",
    "daemon": "logging {;logging_daemon {;name: corosync;subsys: A;debug: x;};}", "member": "totem {;interface {;member {;memberaddr: 10.0.0.1;};};}",
    "member with another key": "totem {;interface {;member {;foo: 10.0.0.1;};};}",
    "section in a member": "totem {;interface {;member {;foo {;memberaddr: x;};};};}",
    "section in uidgid": "uidgid {;foo {;uid: 5;};}", "other key in uidgid": "uidgid {;foo {;bar: 5;};}",
    "section in an interface": "totem {;interface {;foo {;ttl: x;};};}",
    "resource": "resources {;system {;memory_used {;max: 80;poll_period: 5000;};};}", "watchdog in a section": "resources {;foo {;watchdog_timeout: x;};}",
    "two logging faults": "logging {;debug: x;fileline: x;}",
    "loggers in order": "logging {;logger_subsys {;subsys: B;debug: x;};logger_subsys {;subsys: A;to_stderr: x;};}",
    "empty state_dir": "system {;state_dir:;}", "empty logfile": "logging {;logfile:;}", "number with a sign": "quorum {;votes: +1;}",
    "negative zero": "quorum {;votes: -0;}",
    "hexadecimal number": "quorum {;votes: 0x1;}", "leading zeros": "quorum {;votes: 007;}",
    "number and comment": "quorum {;votes: 1 # one;}", "huge number": "quorum {;votes: 99999999999999999999;}",
}

TIMES = """token: 29;token: 30;token: 125;token: 126;token: 20;token: 600,token_retransmits_before_loss_const: 20
token: 606,token_retransmits_before_loss_const: 20;token: 605,token_retransmits_before_loss_const: 20;token: 50,token_retransmit: 30
token: 30,token_retransmit: 30;token_retransmit: 29;hold: 13;hold: 14;join: 29;join: 30;join: 3600;join: 3601;token: 1001,join: 1201
token: 1001,join: 1202;consensus: 29;consensus: 30,join: 30;consensus: 49;merge: 29;merge: 30;downcheck: 29;downcheck: 30
max_network_delay: 29;max_network_delay: 30;token_warning: 100;token_warning: 101;token: 123456789,join: 200000000
token: 3000000000,join: 4294967295;token_coefficient: 0,token: 20;token_coefficient: 4294964296;token_retransmits_before_loss_const: 99
token_retransmits_before_loss_const: 100;token: 29,hold: 13;hold: 13,join: 29;merge: 29,downcheck: 29"""

CRYPTO = """secauth: on;secauth: on,crypto_hash: none;secauth: on,crypto_cipher: none;secauth: on,crypto_cipher: none,crypto_hash: none
crypto_cipher: aes128,crypto_hash: sha1;crypto_cipher: aes256;crypto_hash: sha256;crypto_cipher: none;crypto_hash: md5,key: short
secauth: off,crypto_cipher: aes192,crypto_hash: sha384"""


def node(number: int, entries: str = "") -> str:
    """A node with its address and the given lines."""
    return f"ring0_addr: 10.0.0.{number};{entries}"


NODES = {
    "no nodeid": (node(1), node(2)), "second without nodeid": (ONE, node(2)), "first without nodeid": (node(1), TWO), "nodeid 0": (ONE, node(2, "nodeid: 0")),
    "nodeid twice": (ONE, node(2, "nodeid: 1;name: b")), "nodeid of an address": (node(1), node(2, "nodeid: 167772161")),
    "nodeid 65535": (ONE, node(2, "nodeid: 65535")), "nodeid 65536": (ONE, node(2, "nodeid: 65536")),
    "first has nodeid 65536": (node(1, "nodeid: 65536"), TWO),
    "no address": (ONE, "nodeid: 2;name: b"), "no addresses": ("nodeid: 1", "nodeid: 2"), "empty node": (ONE, ""), "no nodes": (), "one node": (ONE,),
    "two links": (ONE_LINK_1, TWO_LINK_1), "two links without names": (node(1, "nodeid: 1;ring1_addr: 10.1.0.1"), node(2, "nodeid: 2;ring1_addr: 10.1.0.2")),
    "one name missing": (ONE_LINK_1, node(2, "nodeid: 2;ring1_addr: 10.1.0.2")), "second link on one": (ONE_LINK_1, TWO),
    "second link on the other": (ONE, TWO_LINK_1),
    "links 0 and 2": (f"{ONE};ring2_addr: 10.1.0.1", f"{TWO};ring2_addr: 10.1.0.2"), "link 1 and link 2": (ONE_LINK_1, f"{TWO};ring2_addr: 10.1.0.2"),
    "link 8": (ONE, f"{TWO};ring8_addr: 10.1.0.2"), "eight links": tuple(
        f"nodeid: {i};name: n{i};" + ";".join(f"ring{link}_addr: 10.{link}.0.{i}" for link in range(8)) for i in (1, 2)),
    "IPv6": ("ring0_addr: fd00::1;nodeid: 1", "ring0_addr: fd00::2;nodeid: 2"),
    "IPv6 without nodeid": ("ring0_addr: fd00::1;nodeid: 1", "ring0_addr: fd00::2"),
    "first IPv6 without nodeid": ("ring0_addr: fd00::1", "ring0_addr: fd00::2;nodeid: 2"), "IPv4 and IPv6": (ONE, "ring0_addr: fd00::2;nodeid: 2"),
    "names": ("ring0_addr: anna;nodeid: 1", "ring0_addr: bert.example.org;nodeid: 2"), "names without nodeid": ("ring0_addr: anna", "ring0_addr: bert"),
    "address out of range": (ONE, "ring0_addr: 10.0.0.256;nodeid: 2"), "address with a port": (ONE, "ring0_addr: 10.0.0.2:5405;nodeid: 2"),
    "address with a mask": (ONE, "ring0_addr: 10.0.0.2/24;nodeid: 2"), "short address": (ONE, "ring0_addr: 10.2;nodeid: 2"),
    "no value for an address": (ONE, "ring0_addr:;nodeid: 2"),
    "bad address on the second link": (f"{ONE};ring1_addr: -", TWO_LINK_1), "section in a node": (f"{ONE};extra {{;quorum_votes: 5;}}", TWO),
    "section before nodeid": ("ring0_addr: 10.0.0.1;extra {;foo: 5;};nodeid: 1", TWO), "12 nodes": tuple(node(i, f"nodeid: {i}") for i in range(1, 13)),
    "12 nodes, 2 and 9 the same": tuple(node(i, f"nodeid: {2 if i == 9 else i}") for i in range(1, 13)),
    "12 nodes, 3 and 9 the same": tuple(node(i, f"nodeid: {3 if i == 9 else i}") for i in range(1, 13)),
}

# Without ring0_addr, corosync finds its node by the host name, which the sandbox sets to the first node's name.
BY_NAME = {
    "link 1 only": ("name: anna;nodeid: 1;ring1_addr: 10.1.0.1", "name: bert;nodeid: 2;ring1_addr: 10.1.0.2"),
    "link 1 only, without names": ("nodeid: 1;ring1_addr: 10.1.0.1", "nodeid: 2;ring1_addr: 10.1.0.2"),
    "link 1 only, second without name": ("name: anna;nodeid: 1;ring1_addr: 10.1.0.1", "nodeid: 2;ring1_addr: 10.1.0.2"),
    "link 1 only, without nodeid": ("name: anna;ring1_addr: 10.1.0.1", "name: bert;ring1_addr: 10.1.0.2"),
    "links 1 and 2": ("name: anna;nodeid: 1;ring1_addr: 10.1.0.1;ring2_addr: 10.2.0.1", "name: bert;nodeid: 2;ring1_addr: 10.1.0.2;ring2_addr: 10.2.0.2"),
    "link 1 only, 4 nodes": tuple(f"name: n{i};nodeid: {i};ring1_addr: 10.1.0.{i}" for i in range(1, 5)),
}

INTERFACES = """linknumber: 0;linknumber: 7;linknumber: 1;knet_link_priority: 2;knet_link_priority: 1;knet_link_priority: 0;ttl: 0;ttl: 1;ttl: 2
mcastport: 0;mcastport: 5406;mcastaddr: 239.1.1.1;mcastaddr: 10.1.1.1;mcastaddr: ff15::1;mcastaddr: -;broadcast: yes;broadcast: no
bindnetaddr: 10.0.0.0;bindnetaddr: x;knet_transport: sctp;knet_transport: x;linknumber: 1,knet_link_priority: 2
linknumber: 1,mcastport: 0;linknumber: 1,mcastport: 5406;linknumber: 1,ttl: 2;linknumber: 1,bindnetaddr: 10.1.0.0
linknumber: 1,bindnetaddr: x"""

WHOLE_FILES = {
    "empty file": "",
    "no version": conf(version=""),
    "version 1": conf(version="version: 1"),
    "token of a cluster without ids": conf("transport: udpu;token: 20", (node(1), node(2))),
    "token of a cluster with names and without ids": conf("transport: udpu;token: 20", (node(1, "name: a"), node(2, "name: b"))),
    "lines end in CR LF": conf().replace("\n", "\r\n"),
    "lines end in CR": conf().replace("\n", "\r"),
    "byte order mark": "\u00ef\u00bb\u00bf" + conf(),
    "byte order mark before a comment": "\u00ef\u00bb\u00bf# x\n" + conf(),
    "UTF-16": conf().encode("utf-16-le").decode("latin-1"),
    "comment behind a word": conf("ip_version: ipv4-6 # both"),
    "comment behind a mode": conf("link_mode: passive # one"),
    "comment behind an address": conf(nodes=("ring0_addr: 10.0.0.1 # a;nodeid: 1", "ring0_addr: 10.0.0.2;nodeid: 2")),
    "comment behind a name": conf(nodes=("ring0_addr: 10.0.0.1;nodeid: 1;name: anna # a", TWO)),
    "comment behind the provider": conf().replace("votequorum", "votequorum # x"),
    "comma behind a number": conf(quorum="two_node: 1,"),
    "name in quotation marks": conf(nodes=('ring0_addr: "10.0.0.1";nodeid: 1', TWO)),
    "nodes on one line": conf().replace("node {\n", "node { "),
    "all on one line": conf().replace("\n", " "),
    "interfaces only": lines("totem {;version: 2;transport: udp;interface {;bindnetaddr: 10.0.0.0;mcastaddr: 239.1.1.1;};}"),
}

TRANSPORTS = ("transport: knet", "transport: udpu", "transport: udp", "transport: udp;cluster_name: c")


def choices(table: str) -> list[str]:
    """Splits a table into entries. Newlines and ';' separate entries; ',' separates the lines of one entry."""
    return [entry.replace(",", ";") for line in table.splitlines() for entry in line.split(";")]


def every_check() -> Iterator[Case]:
    """Cases for each of corosync's checks, with each transport where that matters."""
    for name, entries in SYNTAX.items():
        yield Case(name, conf(extra=entries))
    for entries in choices(TIMES):
        yield Case(f"times {entries}", conf(entries))
        yield Case(f"times {entries}, 3 nodes", conf(entries, nodes=(ONE, TWO, node(3, "nodeid: 3"))))
    for transport in TRANSPORTS:
        label = transport.removeprefix("transport: ").replace(";cluster_name: c", " and a cluster_name")
        for entries in choices(CRYPTO):
            yield Case(f"{label}, {entries}", conf(f"{transport};{entries}"))
        for entries in choices(INTERFACES):
            yield Case(f"{label}, interface {entries}", conf(f"{transport};{section('interface', entries)}"))
        for name, nodes in {**NODES, **BY_NAME}.items():
            yield Case(f"{label}, {name}", conf(transport, nodes))
    for name, text in WHOLE_FILES.items():
        yield Case(name, text)


# ---- random combinations -----------------------------------------------------------


def random_cases() -> Iterator[Case]:
    """Files that combine a few of these settings, to show which error corosync reports first."""
    rng = random.Random(SEED)

    def pick(values: list[str]) -> str:
        return values[int(rng.random() * len(values))]

    def some(values: list[str], maximum: int) -> str:
        return ";".join(dict.fromkeys(pick(values) for _ in range(int(rng.random() * (maximum + 1)))))

    nodes, syntax = list(NODES), [name for name in SYNTAX if "section" in name or "logg" in name or name == "quorum again"]
    for number in range(RANDOM_CASES):
        nodelist, extra = pick(nodes), pick(syntax) if rng.random() < 0.3 else ""
        totem = [pick(list(TRANSPORTS)), some(choices(TIMES), 2), some(choices(CRYPTO), 1)]
        totem += [section("interface", some(choices(INTERFACES), 2))] if rng.random() < 0.4 else []
        yield Case(f"drawn {number}", conf(";".join(filter(None, totem)), NODES[nodelist], extra=SYNTAX[extra] if extra else ""))


def cases() -> list[Case]:
    """All files, without duplicates."""
    found = {case.text: case for case in reversed([*every_key(), *every_check(), *random_cases()])}
    return list(reversed(found.values()))


if __name__ == "__main__":
    print(len(cases()))
