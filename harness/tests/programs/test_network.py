"""The network between virtual nodes: TCP's timers, floating addresses, and the tools that list sockets."""

import json
import re

import pytest

from harness.support import need, votesim

from .test_isolation import FORBIDDEN

pytestmark = pytest.mark.needs("namespaces, Debian's shell and tools")

IPADDR2 = "/usr/lib/ocf/resource.d/heartbeat/IPaddr2"
PRELUDE = """\
import errno, os, select, socket, struct, sys, time
from socket import IPPROTO_TCP as TCP, SOL_SOCKET as SOL
def timed(call):
    began = time.monotonic()
    try: result = call()
    except OSError as error: result = errno.errorcode[error.errno]
    print(f'{result} after {time.monotonic() - began:.1f} s;')
def dial(host='node1'): return socket.create_connection((host, 80))
def ask(s): s.sendall(b'?'); return s.recv(99).decode()
def keep_alive(s):
    s.setsockopt(SOL, socket.SO_KEEPALIVE, 1)
    for option, value in (socket.TCP_KEEPIDLE, 5), (socket.TCP_KEEPINTVL, 1), (socket.TCP_KEEPCNT, 3): s.setsockopt(TCP, option, value)
"""
# Answers each byte with its host name.
SERVER = """\
import _thread
def serve(s):
    try:
        while s.recv(1): s.send(socket.gethostname().encode())
    except OSError: pass
listener = socket.create_server(('', 80), family=socket.AF_INET6, dualstack_ipv6=True)
while True: _thread.start_new_thread(serve, (listener.accept()[0],))
"""


def python(node, code):
    return {"node": node, "run": ["/usr/bin/python3", "-IS", "-c", PRELUDE + code]}


def shell(node, command):
    return {"run": {"node": node, "command": command}, "expect": {"exit": 0}}


def write_scenario(directory, programs, steps, **more):
    scenario = {"scenario": "s", "cluster": {"nodes": 3}, **more, **({"programs": programs} if programs else {}), "steps": [{"start": "all"}, *steps]}
    with open(f"{directory}/s.yaml", "w", encoding="utf-8") as file:
        json.dump(scenario, file)
    return f"{directory}/s.yaml"


def client_scenario(directory, client, faults, output, before=(), tags=(), **more):
    """Nodes 1 and 2 serve. The client on node 3 has one second before the faults, and must print `output`."""
    programs = {"one": python(1, SERVER), "two": python(2, SERVER), "client": python(3, client)}
    steps = [{"run": "one"}, {"run": "two"}, *before, {"run": "client"}, {"wait": "1s"}, *faults,
             {"wait": "20m", "expect": {"output": {"client": output}, "exit": {"client": 0}}}]
    lives = ["program-running", "program-killed"]  # a server ends only with its node
    return write_scenario(directory, programs, steps, tags=[*lives, *tags], **more)


def passes(done):
    assert done.returncode == 0, done.stdout + done.stderr
    return done


# ---- TCP ----

CUT = {"partition": [[1, 2], [3]]}
LATER = "s = dial(); time.sleep(2); "
TCP_CASES = {
    "retransmissions time out": (LATER + "timed(lambda: ask(s))", [CUT], ["ETIMEDOUT after 928.9 s;"]),
    "data resumes with the next retransmission": (LATER + "timed(lambda: ask(s))", [CUT, {"wait": "1m"}, {"heal": "all"}], ["node1 after 104.4 s;"]),
    "tcp_retries2": ("open('/proc/sys/net/ipv4/tcp_retries2', 'w').write('3'); " + LATER + "timed(lambda: ask(s))", [CUT], ["ETIMEDOUT after 6.5 s;"]),
    "TCP_USER_TIMEOUT": (LATER + "s.setsockopt(TCP, socket.TCP_USER_TIMEOUT, 5000); timed(lambda: ask(s))", [CUT], ["ETIMEDOUT after 5.4 s;"]),
    "keepalive gives up": ("s = dial(); keep_alive(s); timed(lambda: s.recv(1))", [CUT], ["ETIMEDOUT after 8.0 s;"]),
    "keepalive finds a reboot": ("s = dial(); keep_alive(s); timed(lambda: s.recv(1))", [{"crash": 1, "after": "1s"}, {"start": 1, "after": "0s"}],
                                 ["ECONNRESET after 5.0 s;"]),
    "a paused process's kernel answers": ("s = dial(); keep_alive(s); time.sleep(99); timed(lambda: s.send(b'x'))", [{"signal": {"one": "STOP"}}],
                                          ["1 after 0.0 s;"]),
    "a frozen node does not": ("s = dial(); keep_alive(s); timed(lambda: s.recv(1))", [{"freeze": 1}], ["ETIMEDOUT after 8.0 s;"]),
    "a frozen node's timers wait": (
        "s = dial(); keep_alive(s); timed(lambda: s.recv(1))", [{"freeze": 3}, CUT, {"wait": "1m"}, {"resume": 3}], ["ETIMEDOUT after"]),
    "a rebooted peer resets": ("s = dial(); time.sleep(60); timed(lambda: ask(s))", [{"crash": 1}, {"start": 1}], ["ECONNRESET after 0.0 s;"]),
    "SYNs time out": ("time.sleep(2); timed(dial)", [CUT], ["ETIMEDOUT after 127.0 s;"]),
    "a dead neighbor": ("time.sleep(2); timed(dial); timed(lambda: dial('10.0.0.77'))", [{"crash": 1}], ["EHOSTUNREACH after 3.0 s;"] * 2),
    "a closed port": ("timed(lambda: socket.create_connection(('node1', 81)))", [], ["ECONNREFUSED after 0.0 s;"]),
    "a connect that does not block": (
        "time.sleep(2); s = socket.socket(); s.setblocking(False)\n"
        "print(*(errno.errorcode[s.connect_ex(('node1', 80))] for _ in 'ab'), select.select([], [s], [], 5)[1])\n"
        "timed(lambda: select.select([], [s], []) and s.getsockopt(SOL, socket.SO_ERROR))",
        [CUT, {"wait": "1s"}, {"heal": "all"}], ["EINPROGRESS EALREADY []", "0 after 10.0 s;"]),
    "linger": (LATER + "s.setsockopt(SOL, socket.SO_LINGER, struct.pack('ii', 1, 7)); s.send(b'x'); timed(s.close)", [CUT], ["None after 7.0 s;"]),
    "a full window is no timeout": (
        "s = dial(); time.sleep(2); s.settimeout(1100)\ntry: s.sendall(bytes(9 << 20))\nexcept TimeoutError as error: print('errno', error.errno)",
        [{"signal": {"one": "STOP"}}], ["errno None"]),
    "UDP to a closed port": ("s = socket.socket(type=socket.SOCK_DGRAM); s.connect(('node1', 81)); timed(lambda: ask(s))", [], ["ECONNREFUSED after 0.0 s;"]),
}


@pytest.mark.parametrize("case", TCP_CASES)
def test_a_client_learns_of_a_fault_when_it_would_on_linux(program, tmp_path, case):
    tags = ["long-cut"] * ("does not block" in case)  # the time that it expects includes the settling
    passes(votesim(program, "run", "--programs", client_scenario(tmp_path, *TCP_CASES[case], tags=tags)))


def test_nodes_without_namespaces_have_a_network_too(program, tmp_path):
    client = "s = dial('10.0.0.1'); time.sleep(2); print(s.getsockname()[0]); timed(lambda: ask(s))"
    done = passes(votesim([*FORBIDDEN, program], "run", "--programs", client_scenario(tmp_path, client, [CUT], ["10.0.0.3", "ETIMEDOUT after 928.9 s;"])))
    assert "user namespaces are forbidden" in done.stdout + done.stderr


def test_a_stream_survives_loss_and_jitter(program, tmp_path):
    data = "data = bytes(range(251)) * 9000\n"
    programs = {"server": python(1, data + "print('intact:', socket.create_server(('', 80)).accept()[0].makefile('rb').read() == data)"),
                "client": python(2, data + "s = dial()\nfor at in range(0, len(data), 9000): s.sendall(data[at:at + 9000]); time.sleep(0.001)")}
    steps = [{"run": "server"}, {"run": "client"}, {"wait": "30m", "expect": {"output": {"server": ["intact: True"]}, "exit": {"client": 0}}}]
    path = write_scenario(tmp_path, programs, steps, network={"latency": "2ms", "jitter": "1ms", "loss": "10%"})
    passes(votesim(program, "run", "--programs", "--twice", "--seed", "1", path))


# ---- floating addresses ----

VIP = "10.0.0.100"


def address(node, verb, ip=VIP):
    return shell(node, f"ip address {verb} {ip}/24 dev eth0 && ip route get {ip}")


def agent(node, action, ip=VIP):
    return shell(node, f"mkdir -p /run/resource-agents; OCF_ROOT=/usr/lib/ocf OCF_RESKEY_ip={ip} "
                       f"OCF_RESKEY_cidr_netmask={64 if ':' in ip else 24} OCF_RESKEY_arp_bg=false {IPADDR2} {action}")


@pytest.mark.parametrize("ip", [VIP, pytest.param("fd00::100", marks=pytest.mark.full)])
def test_ipaddr2_moves_an_address_and_announces_it(user, ip):
    need("ip", "iproute2")
    need(IPADDR2, "resource-agents")
    directory, call = user
    client = f"s = dial('{ip}'); print('first', ask(s)); time.sleep(15); timed(lambda: ask(s)); timed(lambda: ask(dial('{ip}')))"
    subnet = [shell(node, f"ip address add fd00::{node}/64 dev eth0 nodad") for node in (1, 2, 3) if ":" in ip]
    path = client_scenario(directory, client, [agent(1, "stop", ip), agent(2, "start", ip), agent(2, "monitor", ip)],
                           ["first node1", "ECONNRESET after 0.0 s;", "node2 after 0.0 s;"], before=[*subnet, agent(1, "start", ip)])
    assert "refused" not in passes(call("run", "--programs", path)).stdout


ADDRESS_CASES = {
    "unannounced, the old holder gets the packets until the entry expires": (
        f"ask(dial('{VIP}')); time.sleep(2); timed(lambda: ask(dial('{VIP}')))", [address(1, "del"), address(2, "add")], ["node2 after 63.0 s;"]),
    "each side of a partition reaches its holder": (
        f"time.sleep(20); print(ask(dial('{VIP}')))", [{"partition": [[1], [2, 3]]}, address(2, "add")], ["node2"]),
    "an announcement does not cross a partition": (
        f"s = dial('{VIP}'); time.sleep(20); print(ask(s))",
        [{"partition": [[1, 3], [2]]}, address(2, "add"), shell(2, f"arping -U -c 1 -I eth0 {VIP}"), {"heal": "all"}], ["node1"]),
    "a reboot removes it": (f"time.sleep(60); timed(lambda: dial('{VIP}'))", [{"crash": 1}, {"start": 1}], ["EHOSTUNREACH after 3.0 s;"]),
    "an interface that is down is silent": ("time.sleep(2); timed(dial)", [shell(1, "ip link set eth0 down")], ["EHOSTUNREACH after 3.0 s;"]),
    "arping finds a duplicate": (
        f"print(os.system('arping -D -c 1 -I eth0 {VIP}') != 0, os.system('arping -Dq -c 1 -I eth0 10.0.0.101'))", [], ["[02:00:00:00:00:01]", "True 0"]),
}


@pytest.mark.parametrize("case", ADDRESS_CASES)
def test_a_floating_address(program, tmp_path, case):
    need("ip", "iproute2")
    need("arping", "iputils-arping")
    tags = ["refused-syscall"] * ("is down" in case)  # it does not cut off the simulated corosync
    passes(votesim(program, "run", "--programs", client_scenario(tmp_path, *ADDRESS_CASES[case], before=[address(1, "add")], tags=tags)))


# ---- listing sockets, and refusals ----

def test_ss_and_netstat_list_the_sockets(program, tmp_path):
    need("ss", "iproute2")
    need("netstat", "net-tools")
    code = """\
import subprocess
listener = socket.create_server(('', 80), backlog=7); six = socket.create_server(('::', 81), family=socket.AF_INET6)
udp = socket.socket(type=socket.SOCK_DGRAM); udp.bind(('10.0.0.1', 53))
client = dial('10.0.0.1'); server = listener.accept()[0]; client.send(b'abc'); keep_alive(client)
closed = dial('127.0.0.1'); closed.close(); listener.accept()[0].close()
subprocess.run('ss -Htanop; ss -Hax; ss -s; ss -Hlun; ss -Hltn sport = :81 | wc -l; netstat -tuanp; ss -K dport = :80 > /dev/null', shell=True)
timed(lambda: client.recv(1))
"""
    done = passes(votesim(program, "exec", write_scenario(tmp_path, {}, []), "--node", "1", "--", *python(1, code)["run"]))
    lines = [re.sub(r"pid=\d+,|\b\d+/|,[\w.]+(?=,0\))", "", " ".join(line.split())) for line in done.stdout.splitlines()]
    for line in ('LISTEN 0 7 0.0.0.0:80 0.0.0.0:* users:(("python3",fd=3))', 'LISTEN 0 128 [::]:81 [::]:* users:(("python3",fd=4))',
                 'ESTAB 3 0 10.0.0.1:80 10.0.0.1:32768 users:(("python3",fd=7))', "UNCONN 0 0 10.0.0.1:53 0.0.0.0:*", "1",
                 'ESTAB 0 0 10.0.0.1:32768 10.0.0.1:80 users:(("python3",fd=6)) timer:(keepalive,0)',
                 "TIME-WAIT 0 0 127.0.0.1:32769 127.0.0.1:80 timer:(timewait,0)",
                 "tcp 0 0 0.0.0.0:80 0.0.0.0:* LISTEN python3", "tcp6 0 0 :::81 :::* LISTEN python3", "udp 0 0 10.0.0.1:53 0.0.0.0:* python3",
                 "tcp 3 0 10.0.0.1:80 10.0.0.1:32768 ESTABLISHED python3", "TCP: 5 (estab 2, closed 1, orphaned 0, timewait 1)",
                 "ECONNABORTED after 0.0 s;"):
        assert line in lines, done.stdout + done.stderr
    assert "votesim" not in done.stdout


def test_a_port_below_1024_needs_root(user):
    directory, call = user
    programs = {"server": {**python(1, "timed(lambda: socket.create_server(('', 80))); socket.create_server(('', 1024))"), "user": "nobody"}}
    steps = [{"run": "server", "expect": {"output": {"server": ["EACCES"]}, "exit": {"server": 0}}}]
    passes(call("run", "--programs", write_scenario(directory, programs, steps)))


def test_raw_sockets_and_multicast_are_refused_by_name(program, tmp_path):
    client = """\
time.sleep(2)
timed(lambda: socket.socket(socket.AF_INET, socket.SOCK_RAW, 112))
s = socket.socket(type=socket.SOCK_DGRAM)
timed(lambda: s.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_aton('224.0.0.18') + bytes(4)))
"""
    done = votesim(program, "run", "--programs", client_scenario(tmp_path, client, [], ["EPERM", "ENODEV"]))
    assert set(re.findall(r"^FAILED (\S+)", done.stderr, re.M)) == {"[refused-syscall]"}
    assert "socket(SOCK_RAW)" in done.stderr and "multicast" in done.stderr
