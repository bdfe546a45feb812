"""Runs in which a sound corosync looks faulty. They pass, or show a known defect and nothing else."""

import pytest

from harness.support import need, votesim
from harness.tests.real import races
from harness.tests.real.test_real import COROSYNC

pytestmark = pytest.mark.needs("corosync")

KNET = "totem: {transport: knet, token: 1s"
FAILS_TO_RECEIVE = (
    "preempt: true\n"
    "cluster:\n"
    "  nodes: 3\n"
    "  quorum: {device: {model: net, votes: 2, sync_timeout: 500ms}}\n"
    "totem: {transport: udpu, token: 1s, token_coefficient: 100ms, netmtu: 1400}\n"
    "network: {latency: 1ms, jitter: 200us}\n"
    "workload: {seed: 308376, messages: 8, clients: 2, calls: 8}\n"
    "steps:\n"
    "  - start: {nodes: all, together: true}\n"
    "  - qdevice_register: {node: 3, client: a, name: device}\n"
    "  - {qdevice_master_wins: {node: 3, client: a, name: device}, after: 50992us}\n"
    "  - {qdevice_poll: {node: 3, client: a, name: device}, after: 824us}\n"
    "  - reload: {quorum: {device: {model: net, votes: 2, sync_timeout: 500ms}}, nodes: [1, 2, 3], "
    "totem: {transport: udpu, token: 1s, token_coefficient: 100ms, netmtu: 1400, fail_recv_const: 200, "
    "cancel_token_hold_on_retransmit: yes}}\n"
    "  - {freeze: 1, after: 50244us}\n"
    "  - resume: 1\n"
    "  - partition: [[1, 3], [2]]\n"
    "  - heal: all\n"
    "  - {crash: {nodes: 2, packet: 7, from_new_ring: true}, after: 0s}\n"
    "  - start: 2\n"
    "  - wait: 4840ms\n"
    "  - link: {from: [1, 2], to: [3], mtu: 1000, latency: 2ms}\n")
PASSING = {
    "the first commit token of a merge misses the third ring": (
        "seed: 359002\nchoices: {}\ncluster: {nodes: 3}\n"
        "totem: {transport: udpu, token: 1500ms, token_coefficient: 100ms, token_retransmit: 300ms}\nnetwork: {jitter: 200us}\n"
        "workload: {seed: 519879, messages: 1, clients: 0, calls: 0, max_size: 1000}\n"
        "steps: [start: all, {partition: [[1], [3], [2]], after: 1600ms}, heal: all]\n"),
    "a link goes down just after an outage": (
        "cluster: {nodes: 2}\n" + KNET + ", token_retransmits_before_loss_const: 10}\n"
        "workload: {seed: 466311, clients: 0, calls: 0, max_size: 1000}\n"
        "steps: [start: 2, start: 1, partition: [[1], [2]], heal: all]\n"),
    "a join waits behind frames that cannot pass": (
        "seed: 39530\n"
        "choices: {}\n"
        "cluster:\n"
        "  nodes: [1, 2, 4, 5]\n"
        "totem: {transport: udpu, token_coefficient: 100ms}\n"
        "network: {jitter: 256us, loss: 12.8%}\n"
        "workload: {seed: 575020, messages: 2, clients: 1, calls: 0}\n"
        "steps:\n"
        "  - start: {nodes: all, together: true}\n"
        "  - {wait: 14520ms, after: 2500ms}\n"
        "  - {link: {from: [2, 4, 5], to: [1], mtu: 1000, latency: 2ms}, after: 2500ms}\n"),
    "the last query waits for a sync": "seed: 39893\n" + FAILS_TO_RECEIVE,
    "a ring's last messages come before the next one is logged": "seed: 3\n" + FAILS_TO_RECEIVE + "  - {heal: all, after: 1500ms}\n",
    "a registration waits for a lost token": (
        "seed: 433721\n"
        "cluster:\n"
        "  nodes: 3\n"
        "totem: {transport: udpu, join: 30ms, merge: 100ms, hold: 150ms, token_retransmits_before_loss_const: 6}\n"
        "network: {latency: 500us}\n"
        "steps:\n"
        "  - start: {nodes: all, together: true}\n"
        "  - qdevice_register: {node: 3, client: a, name: device}\n"),
    "a process reconnects, and ends with a message half sent": (
        "seed: 238837\n"
        "choices: {}\n"
        "cluster:\n"
        "  nodes: 3\n"
        "  quorum: {wait_for_all: 1, device: {model: net, votes: 1, sync_timeout: 2s}}\n"
        "totem: {transport: udpu, token: 1s, token_coefficient: 100ms, join: 100ms}\n"
        "network: {latency: 4ms, jitter: 200us}\n"
        "workload: {seed: 642073, messages: 1, clients: 8, calls: 1}\n"
        "steps:\n"
        "  - start: {nodes: all, together: true}\n"
        "  - qdevice_register: {node: 1, client: a, name: device}\n"
        "  - qdevice_poll: {node: 1, client: a, name: device, cast_vote: 0, ring: stale}\n"
        "  - trackstart: {node: 3, client: b, context: 99, flags: [CURRENT, CHANGES, CHANGES_ONLY]}\n"
        "  - reload: {quorum: {wait_for_all: 1, device: {model: net, votes: 1, sync_timeout: 2s}}, nodes: [1, 2, 3], totem: {transport: udpu, "
        "token_coefficient: 100ms, max_messages: 3, fail_recv_const: 50, max_network_delay: 30ms}}\n"
        "  - qdevice_register: {node: 3, client: b, name: device}\n"
        "  - stop: {nodes: 3, via: shutdown}\n"
        "  - start: 3\n"
        "  - crash: 1\n"
        "  - start: 1\n"
        "  - {crash: {nodes: 1, packet: 11, from_new_ring: true}, after: 0s}\n"
        "  - start: 1\n"),
    "flow control lasts as long as a slow ring sends": (
        "cluster:\n"
        "  nodes: 3\n"
        "  quorum: {wait_for_all: 1}\n"
        "totem: {transport: udpu, token: 1s, token_coefficient: 0s, max_messages: 1}\n"
        "network: {latency: 2ms}\n"
        "workload: {seed: 808191, calls: 0}\n"
        "steps:\n"
        "  - start: {nodes: all, together: true}\n"
        "  - stop: {nodes: 1, via: shutdown}\n"
        "  - start: 1\n"),
    "a device's votes raise the expected votes that were set": (
        "cluster: {nodes: 3, quorum: {device: {model: net}}}\ntotem: {token: 1s}\n"
        "steps: [start: {nodes: all, together: true}, setexpected: {node: 1, client: a, votes: 3}]\n"),
    "a node that starts alone adds its device's votes only to its own": (
        "cluster: {nodes: 2, quorum: {device: {model: net, votes: 2}}}\nsteps: [start: 1]\n"),
    "a slow client has a slow clock": (
        "cluster: {nodes: 1}\nsteps: [start: 1, clock: {nodes: 1, drift: -2%}, trackstart: {node: 1, client: a, slow: 512ms}]\n"),
    "a daemon reads a request a moment late": (
        "seed: 961659\ncluster: {nodes: 2}\n" + KNET + ", seqno_unchanged_const: 5}\nnetwork: {latency: 1ms, jitter: 200us}\n"
        "workload: {seed: 291000, clients: 8, calls: 5, max_size: 1000}\nsteps:\n  - start: {nodes: all, together: true}\n"
        "  - qdevice_register: {node: 1, client: a, name: device}\n  - qdevice_master_wins: {node: 1, client: a, name: device, allow: 0}\n"
        "  - qdevice_poll: {node: 1, client: a, name: device, cast_vote: 0, ring: stale}\n"
        "  - qdevice_register: {node: 2, client: b, dispatch: manual, name: device}\n"),
    "a trackstop in the midst of a sync": (
        "cluster: {nodes: 2}\n" + KNET + "}\n"
        "steps: [start: all, trackstart: {node: 2, client: a, in_callback: trackstop, flags: [CHANGES_ONLY]}, stop: 1]\n"),
    "a reload removes the only link that is up": (
        "cluster: {nodes: 2, links: 2, quorum: {expected_votes: 1}}\n" + KNET + ", token_coefficient: 0s}\n"
        "steps:\n  - start: {nodes: all, together: true}\n  - link: {between: [[2], [1]], number: 0, up: false}\n"
        "  - {heal: all, after: 3200ms}\n  - reload: {quorum: {expected_votes: 1}, nodes: [1, 2], links: 1}\n"),
    "a reload removes a link before some nodes have got it": (
        "cluster: {nodes: 4, links: 2}\ntotem: {transport: knet, token_coefficient: 0s}\nsteps:\n"
        "  - start: {nodes: all, together: true}\n  - link: {between: [[1, 2, 3], [4]], number: 0, up: false}\n"
        "  - {heal: all, after: 11400ms}\n  - reload: {totem: {transport: knet, token: 600ms, token_coefficient: 100ms}, links: 1}\n"),
    "a daemon polls until a client has room for its callbacks": (
        "cluster: {nodes: [13905, 21092, 26789]}\nnetwork: {latency: 500us}\nworkload: {seed: 44754, messages: 8, clients: 8, calls: 0}\n"
        "totem: {transport: udpu, token: 1500ms, token_coefficient: 100ms, consensus: 2890ms, max_messages: 1}\n"
        "steps: [start: {nodes: all, together: true}, trackstart: {node: 13905, client: c, flags: [CHANGES]}, stop: 13905, start: 13905,\n"
        "        partition: [[13905, 26789], [21092]]]\n"),
    "an answer overtakes a callback that waits behind large messages": (
        "seed: 996516\npreempt: true\nchoices: {}\ncluster: {nodes: [1, 2, 4, 5], quorum: {device: {model: net, votes: 2, sync_timeout: 500ms}}}\n"
        "totem: {transport: knet, token: 1500ms, consensus: 6970ms, token_retransmits_before_loss_const: 6, config_version: 1,\n"
        "        fail_recv_const: 50, crypto_cipher: aes192}\nnetwork: {jitter: 200us}\nworkload: {seed: 321965, messages: 1, calls: 2}\n"
        "steps:\n  - start: {nodes: all, together: true}\n"
        "  - {trackstart: {node: 2, client: c, dispatch: manual, context: 80, flags: [CURRENT, CHANGES_ONLY]}, after: 200480us}\n"
        "  - reload: {totem: {token: 1500ms, consensus: 6970ms, token_retransmits_before_loss_const: 6, fail_recv_const: 50, crypto_cipher: aes192}}\n"),
    "the first node to start has no old config_version": (
        "cluster: {nodes: 2}\n" + KNET + ", config_version: 1}\nsteps: [start: {nodes: 1, together: true}, {start: 2, after: 200ms}]\n"),
    "a shutdown waits behind a large message": (
        "cluster: {nodes: 2}\nnetwork: {latency: 2ms}\ntotem: {transport: knet, token: 600ms, netmtu: 1400, max_messages: 1}\n"
        "workload: {seed: 40052, messages: 2, clients: 0, calls: 0}\n"
        "steps: [start: {nodes: all, together: true}, crash: 1, start: 1, wait: 2640ms, stop: {nodes: 2, via: shutdown}]\n"),
    "a delayed packet arrives after its sender has stopped": (
        "seed: 678539\ncluster: {nodes: 3}\nnetwork: {jitter: 200us}\ntotem: {transport: udpu, token: 1s}\n"
        "workload: {seed: 998744, messages: 8, clients: 8, calls: 0}\n"
        "steps: [start: {nodes: all, together: true}, stop: 3, reload: {nodes: [1, 2, 3]}]\n"),
    "a peer crashes before a daemon's first ring is reported": (
        "cluster: {nodes: 2}\ntotem: {transport: udpu, token: 600ms}\n"
        "steps: [start: {nodes: all, together: true}, stop: 1, start: 1, {crash: {nodes: 2, packet: 1}, after: 0s}, wait: 2s]\n"),
    "a node crashes just after it has resumed": (
        "cluster: {nodes: [18547, 22649]}\ntotem: {transport: udpu, token: 1s}\n"
        "workload: {seed: 840627, messages: 1, clients: 1, calls: 0, max_size: 1000}\n"
        "steps: [start: {nodes: 18547, together: true}, wait: 100ms, wait: 100ms, start: 22649, freeze: 22649,\n"
        "        resume: 22649, pause: 22649, resume: 22649, {crash: {nodes: 22649, packet: 9}, after: 0s}]\n"),
    "a call waits while a lossy ring breaks": (
        "cluster: {nodes: 3}\n" + KNET + ", merge: 100ms}\n"
        "steps: [start: {nodes: all, together: true}, {crash: {nodes: 1, packet: 2, from_new_ring: true}, after: 0s}, start: 1,\n"
        "        link: {from: 3, to: 2, loss: 27%, latency: 5500us}, {wait: 400ms, after: 2500ms}, qdevice_register: {node: 1, client: a, name: d}]\n"),
    "a daemon exits while another is stopping beside a device": (
        "seed: 288255\nchoices: {}\ncluster: {nodes: 2, quorum: {device: {model: net}}}\nnetwork: {jitter: 512us}\n" + KNET + ", token_coefficient: 0s}\n"
        "steps:\n  - start: {nodes: all, together: true}\n  - trackstart: {node: 2, client: c, in_callback: qdevice_poll, flags: [CURRENT]}\n"
        "  - wait: 4400ms\n  - stop: 1\n  - {stop: 2, after: 2ms}\n"),
    "retransmissions over a cut path do not end the run": (
        "cluster: {nodes: 3}\n" + KNET + ", token_coefficient: 100ms, cancel_token_hold_on_retransmit: yes, knet_mtu: 1500}\n"
        "workload: {seed: 536578, clients: 0, calls: 0, max_size: 200000}\n"
        "steps: [start: {nodes: all, together: true}, link: {from: 2, to: 1, up: false}]\n"),
    "a ring forms while the final answers are under way": (
        "seed: 62730\nchoices: {}\ncluster: {nodes: 3}\nnetwork: {jitter: 200us}\n"
        "totem: {transport: knet, token: 1500ms, token_coefficient: 0s, seqno_unchanged_const: 10, send_join: 20ms}\n"
        "steps: [start: {nodes: all, together: true}, reload: {quorum: {}, nodes: [1, 2, 3]}, link: {from: 1, to: 3, up: false}]\n"),
    "the last join message of a node names another that is gone": (
        "cluster: {nodes: 3}\ntotem: {transport: udpu}\n"
        "steps: [start: {nodes: all, together: true}, crash: 2, crash: 1, {start: 2, after: 0s}, {crash: 3, after: 200244us}]\n"),
    "a daemon joins a ring while it shuts down": (
        "seed: 926572\npreempt: true\ncluster: {nodes: 3, quorum: {device: {model: net, votes: 2, sync_timeout: 1500ms}}}\n"
        "totem: {transport: udpu, token: 1500ms, join: 100ms, config_version: 1}\nnetwork: {jitter: 200us}\n"
        "workload: {seed: 449126, messages: 8, clients: 2}\nsteps:\n  - start: {nodes: all, together: true}\n"
        "  - qdevice_register: {node: 2, client: a, in_callback: getinfo, name: device}\n"
        "  - qdevice_poll: {node: 2, client: a, name: other, ring: stale}\n"
        "  - {qdevice_register: {node: 3, client: b, name: device}, after: 50760us}\n"
        "  - {qdevice_poll: {node: 3, client: b, name: device, cast_vote: 0}, after: 200912us}\n"
        "  - {qdevice_poll: {node: 2, client: c, name: device}, after: 50792us}\n"
        "  - {trackstart: {node: 3, client: d, context: 15, flags: [CURRENT]}, after: 200796us}\n"
        "  - wait: 9460ms\n  - stop: {nodes: 1, via: force}\n  - {stop: 2, after: 3ms}\n"),
}
KNOWN = {
    "join-storm": (
        "cluster: {nodes: 5}\n" + KNET + ", send_join: 20ms, knet_ping_interval: 200ms}\nnetwork: {latency: 500us}\n"
        "workload: {seed: 905158, clients: 0, calls: 1, max_size: 1000}\n"
        "steps:\n  - start: {nodes: all, together: true}\n  - {link: {from: [1, 2, 3, 4], to: [5], latency: 2ms}, at: 1160ms}\n"
        "  - {crash: 2, after: 2ms}\n  - {heal: all, after: 0s}\n"),
    "stale-quorum": (
        "cluster: {nodes: [1, {nodeid: 2, quorum_votes: 3}, 3]}\ntotem: {transport: knet, token: 1500ms}\n"
        "steps: [start: {nodes: all, together: true}, link: {between: [[1], [2]], up: false}, wait: 30s]\n"),
    "knet-shorter-timeout": (
        "cluster: {nodes: 2}\n" + KNET + ", knet_pong_count: 1}\nsteps:\n  - start: {nodes: all, together: true}\n"
        "  - {reload: {totem: {token: 1s, knet_pong_count: 10, knet_ping_interval: 100ms, knet_ping_timeout: 300ms}}, at: 12930ms}\n  - wait: 5s\n"),
    "cpg-old-list": (
        "cluster: {nodes: 3}\ntotem: {transport: udpu, token: 1s, token_coefficient: 0ms}\nnetwork: {latency: 10ms}\n"
        "steps:\n  - partition: [[1, 2], [3]]\n  - start: {nodes: [2, 3], together: true}\n  - start: 1\n"
        "  - {partition: [[1], [2, 3]], after: 335ms}\n  - {crash: {node: 2, packet: 6, from_new_ring: true}, after: 0s}\n"),
    "knet-slower-pings": (
        "cluster: {nodes: 3}\ntotem: {transport: knet, token: 600ms, consensus: 2470ms}\n"
        "workload: {seed: 832088, messages: 5, clients: 0, calls: 0, max_size: 1000}\n"
        "steps:\n  - start: {nodes: all, together: true}\n  - {crash: 3, at: 1721ms}\n  - {start: 3, after: 409ms}\n  - {wait: 7440ms, at: 11777ms}\n"
        "  - reload: {totem: {knet_pong_count: 3}}\n  - {wait: 16060ms, at: 19518ms}\n  - reload: {totem: {knet_pong_count: 3}}\n"
        "  - {setexpected: {node: 1, client: a, votes: 3}, at: 35850ms}\n"),
    "early-release": (
        "cluster: {nodes: 3, links: 2}\n" + KNET + ", token_coefficient: 0ms, token_retransmits_before_loss_const: 10}\n"
        "workload: {seed: 5, messages: 10, clients: 0, calls: 0, max_size: 1000}\n"
        "steps:\n  - start: {nodes: all, together: true}\n  - {wait: 3s, at: 1637ms}\n  - link: {between: [[1], [2, 3]], number: 0, up: false}\n"
        "  - {crash: 2, after: 200ms}\n"),
    "split-sync": (
        "cluster: {nodes: 4}\nnetwork: {latency: 10ms}\ntotem: {transport: udpu, token: 1s, token_coefficient: 0ms, max_messages: 4}\n"
        "workload: {seed: 5, messages: 10, clients: 0, calls: 0, max_size: 100000}\n"
        "steps:\n  - start: {nodes: all, together: true}\n  - {wait: 3s, at: 990ms}\n  - stop: 4\n"
        "  - {partition: [[2], [1, 3]], after: 435ms}\n  - {crash: 3, after: 700ms}\n  - {heal: all, after: 0s}\n"),
    "short-recovery": (
        "cluster: {nodes: 3}\nnetwork: {latency: 2ms}\ntotem: {transport: udpu, token: 1s, token_coefficient: 0ms}\n"
        "workload: {seed: 2, messages: 3, clients: 0, calls: 0, max_size: 1000}\n"
        "steps:\n  - start: {nodes: [2, 3], together: true}\n  - {link: {from: [1, 3], to: [2], mtu: 576}, at: 3466ms}\n"
        "  - {start: 1, after: 200ms}\n  - {pause: 1, after: 1s}\n  - {resume: 1, after: 1100ms}\n  - {heal: all, after: 1s}\n"),
    "atb-two-tie-breakers": (
        "cluster: {nodes: 5, quorum: {wait_for_all: 1, auto_tie_breaker: 1}}\ntotem: {token: 600ms, token_coefficient: 0ms}\n"
        "steps: [start: {nodes: all, together: true}, partition: [[1], [2, 3, 4, 5]], partition: [[2, 3], [1, 4, 5]]]\n"),
    "cipher-reload": (
        "seed: 24\ncluster: {nodes: 5}\nnetwork: {jitter: 200us}\n"
        "totem: {transport: knet, token: 600ms, token_coefficient: 100ms, crypto_cipher: aes256, crypto_hash: sha512}\n"
        "steps:\n  - start: {nodes: all, together: true}\n"
        "  - {reload: {totem: {token: 600ms, token_coefficient: 100ms, crypto_cipher: aes128, crypto_hash: sha256}}, at: 10215ms}\n  - wait: 2s\n"),
    "downscale-missed": (
        "cluster: {nodes: 2, quorum: {allow_downscale: 1}}\nnetwork: {latency: 4ms}\ntotem: {transport: udpu, token: 1s, max_messages: 1}\n"
        "workload: {seed: 1, messages: 10, clients: 0, calls: 0, max_size: 20000}\n"
        "steps: [start: {nodes: all, together: true}, wait: 10s, stop: 2]\n"),
    "votes-disagreement": (
        "cluster: {nodes: [1, {nodeid: 2, quorum_votes: 0}, {nodeid: 3, quorum_votes: 2}]}\n"
        "totem: {token: 1s}\nsteps: [start: {nodes: all, together: true}, reload: {nodes: [1, 2, 3]}, partition: [[1, 2], [3]]]\n"),
}


@pytest.fixture
def run(program, tmp_path):
    need(COROSYNC or "corosync", "corosync")

    def run_scenario(text, *options):
        (tmp_path / "s.yaml").write_text("scenario: s\n" + text, encoding="utf-8")
        return votesim(program, "run", "--real", *options, "s.yaml", cwd=tmp_path)
    return run_scenario


@pytest.mark.parametrize("name", PASSING)
def test_the_run_passes(run, name):
    done = run(PASSING[name], *["--known=refused-call"] * ("qdevice_poll" in PASSING[name]))  # a search has drawn these calls
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("defect", KNOWN)
def test_the_known_defect_is_recognized(run, defect):
    races.find(KNOWN[defect], lambda text: run(text, "--known", defect, *["--known=waived-violation"] * (defect == "stale-quorum")),
               lambda done: done.returncode == 0 and "  finding" in done.stdout)


@pytest.mark.full("time")
def test_large_knet_frames_that_are_sent_again_after_a_loss_are_no_storm(run):
    text = ("seed: 166423\nchoices: {}\ncluster: {nodes: 4, quorum: {last_man_standing: 1, last_man_standing_window: 2400ms}}\n"
            "totem: {transport: knet, token: 1500ms, token_coefficient: 0s, consensus: 2700ms, hold: 75ms, crypto_model: openssl, "
            "crypto_cipher: aes128, crypto_hash: sha512}\nnetwork: {jitter: 1024us, loss: 1.6%}\n"
            "workload: {seed: 361284, messages: 8, clients: 5, calls: 5, max_size: 200000}\n"
            "steps: [{start: {nodes: all, together: true}, after: 2500ms}, {wait: 5s, after: 2500ms}]\n")
    done = run(text)
    assert done.returncode == 0, done.stderr


def test_a_stop_lasts_until_a_blocked_dispatch_has_returned(run):
    done = run("cluster: {nodes: 2}\nsteps:\n  - start: all\n  - initialize: {node: 1, client: a, dispatch: manual}\n"
               "  - dispatch: {node: 1, client: a, type: ONE}\n  - finalize: {node: 1, client: a}\n  - stop: 1\n", "--trace", "-")
    assert '"reply":"dispatch","error":2' in done.stdout, done.stdout + done.stderr
