# votequorum(5), last_man_standing: the chain of events with eight nodes, step by
# step. The 10 s window starts with the new ring.
scenario: feature-last-man-standing-chain
description: The last_man_standing example of votequorum(5). Eight nodes lose six in a cascade and stay quorate with two, because expected votes drop to the remaining nodes after each window.
tags: [features, last-man-standing, manual, unchecked-callbacks]
simulated_only: its waits end 100 ms before and after a timer, and a step of real daemons takes longer than that to settle
cluster:
  nodes: 8
  quorum: {expected_votes: 8, last_man_standing: 1}
steps:
  - name: 1) fully operational
    start: all
    expect: {info: {1: {highest_expected: 8, total_votes: 8, quorum: 5, flags: [LAST_MAN_STANDING, QUORATE]}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - name: 2) 3 nodes die, quorate with 5
    crash: [6, 7, 8]
    expect:
      quorate: {1: true, 5: true}
      info: {1: {highest_expected: 8, total_votes: 5, quorum: 5}}
      callbacks: {one: [nodelist: {members: [1, 2, 3, 4, 5]}, quorum: {quorate: true}]}
  - name: nothing changes before the window expires
    wait: 9900ms
    expect: {info: {1: {highest_expected: 8, quorum: 5}, 5: {highest_expected: 8, quorum: 5}}}
  - name: 3) the window expires; the quorate state is unchanged, so there is no callback
    wait: 200ms
    expect:
      quorate: {1: true, 5: true}
      info: {1: {highest_expected: 5, total_votes: 5, quorum: 3}, 5: {highest_expected: 5, total_votes: 5, quorum: 3}}
      callbacks: {one: []}
  - name: 4) 2 more die, quorate with 3
    crash: [4, 5]
    expect:
      quorate: {1: true, 3: true}
      info: {1: {highest_expected: 5, total_votes: 3, quorum: 3}}
      callbacks: {one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}
  - name: 5) once again
    wait: 11s
    expect: {info: {1: {highest_expected: 3, total_votes: 3, quorum: 2}, 3: {highest_expected: 3, quorum: 2}}}
  - name: 6) 1 more dies, quorate with 2
    crash: 3
    expect: {quorate: {1: true, 2: true}, info: {1: {highest_expected: 3, total_votes: 2, quorum: 2}}}
  - name: 7) one more window
    wait: 11s
    expect: {info: {1: {highest_expected: 2, total_votes: 2, quorum: 2}}}
  - name: NOTES, without auto_tie_breaker the remaining node is not quorate
    crash: 2
    expect:
      quorate: {1: false}
      info: {1: {highest_expected: 2, total_votes: 1, quorum: 2}}
      callbacks: {one: [nodelist: {members: [1]}, quorum: {quorate: false}]}
  - name: the window does not help an inquorate node
    wait: 60s
    expect:
      quorate: {1: false}
      info: {1: {highest_expected: 2, quorum: 2}}
      callbacks: {one: []}
---
# "In order for the cluster to downgrade automatically from 2 nodes to a 1 node
# cluster, the auto_tie_breaker feature must also be enabled."
scenario: feature-last-man-standing-with-tie-breaker
description: With last_man_standing and auto_tie_breaker half of the cluster may fail at a time, down to a single node that is quorate alone.
tags: [features, last-man-standing, auto-tie-breaker, manual, unchecked-callbacks]
cluster:
  nodes: 8
  quorum: {expected_votes: 8, last_man_standing: 1, auto_tie_breaker: 1}
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - crash: [5, 6, 7, 8]
    expect:
      quorate: {1: true, 4: true}
      info: {1: {highest_expected: 8, total_votes: 4, quorum: 5, flags: [LAST_MAN_STANDING, AUTO_TIE_BREAKER, QUORATE]}}
      callbacks: {one: [nodelist, quorum: {quorate: true}]}
  - wait: 11s
    expect: {quorate: {1: true}, info: {1: {highest_expected: 4, quorum: 3}, 4: {highest_expected: 4, quorum: 3}}, callbacks: {one: []}}
  - crash: [3, 4]
    expect: {quorate: {1: true, 2: true}, info: {1: {highest_expected: 4, total_votes: 2, quorum: 3}}}
  - wait: 11s
    expect: {info: {1: {highest_expected: 2, quorum: 2}, 2: {highest_expected: 2, quorum: 2}}}
  - name: the last man
    crash: 2
    expect:
      quorate: {1: true}
      info: {1: {highest_expected: 2, total_votes: 1, quorum: 2}}
      callbacks: {one: [nodelist: {members: [1]}, quorum: {quorate: true}]}
  - wait: 11s
    expect:
      quorate: {1: true}
      info: {1: {highest_expected: 1, total_votes: 1, quorum: 1}}
      callbacks: {one: []}
---
# "It is essential to enable WFA when using LMS." Recording lms-wfa-5.
scenario: feature-last-man-standing-with-wait-for-all
description: With wait_for_all, a cluster shrunk by last_man_standing grows again as nodes rejoin. A node that loses all the others at once waits for them.
tags: [features, last-man-standing, wait-for-all, manual, unchecked-callbacks, undecided]
cluster:
  nodes: 5
  quorum: {last_man_standing: 1, last_man_standing_window: 2000, wait_for_all: 1}
steps:
  - start: [1, 2, 3, 4]
    expect: {quorate: {1: false}, info: {1: {total_votes: 4, quorum: 3, flags: [LAST_MAN_STANDING, WAIT_FOR_ALL]}}}
  - start: 5
    expect: {quorate: {all: true}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - crash: [4, 5]
  - wait: 2100ms
    expect: {quorate: {1: true}, info: {1: {highest_expected: 3, total_votes: 3, quorum: 2}}}
  - crash: 3
  - wait: 2100ms
    expect: {quorate: {1: true, 2: true}, info: {1: {highest_expected: 2, total_votes: 2, quorum: 2}}}
  - name: a node that rejoins a quorate partition adopts its expected votes and does not wait
    start: 3
    expect:
      quorate: {1: true, 2: true, 3: true}
      info: {1: {highest_expected: 3, quorum: 2}, 3: {node_expected_votes: 3, quorum: 2, flags: [LAST_MAN_STANDING, WAIT_FOR_ALL, QUORATE]}}
      callbacks_include: {one: [expected_votes: {expected_votes: 3}, quorum: {quorate: true}]}
      callbacks_last: {one: [nodelist: {members: [1, 2, 3]}, expected_votes: {expected_votes: 3}]}
  - start: [4, 5]
    expect: {quorate: {all: true}, info: {1: {highest_expected: 5, quorum: 3}, 5: {highest_expected: 5, quorum: 3}}}
  - name: losing four at once is too many; the last node waits for all expected votes
    crash: [2, 3, 4, 5]
    expect: {quorate: {1: false}, callbacks: {one: [nodelist: {members: [1]}, quorum: {quorate: false}]}}
  - wait: 60s
    expect: {quorate: {1: false}, info: {1: {highest_expected: 5, quorum: 3, flags: [LAST_MAN_STANDING, WAIT_FOR_ALL]}}, callbacks: {one: []}}
---
# A second failure within the window restarts it.
scenario: feature-last-man-standing-window-begins-anew
description: Each node lost within the window restarts it, so expected votes drop only once, a full window after the last loss.
tags: [features, last-man-standing, timing, unchecked-callbacks]
cluster:
  nodes: 8
  quorum: {last_man_standing: 1, last_man_standing_window: 20000} # example configuration 2
totem: {transport: udpu, token: 1s, token_coefficient: 0} # the waits are timed for udpu
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  # With the short token, even a stop that is noticed late forms its ring within the window.
  - stop: 8
  - wait: 15s
    expect: {info: {1: {highest_expected: 8, total_votes: 7, quorum: 5}}}
  - stop: 7
  - name: 20 s after the first and 5 s after the second
    wait: 5100ms
    expect: {info: {1: {highest_expected: 8, total_votes: 6, quorum: 5}}, callbacks: {one: []}}
  - wait: 14s
    expect: {info: {1: {highest_expected: 8, quorum: 5}}}
  - wait: 1s
    expect: {quorate: {1: true}, info: {1: {highest_expected: 6, total_votes: 6, quorum: 4}}}
---
# "LMS does not work with asymmetric voting schemes, each node must vote 1."
scenario: feature-last-man-standing-needs-one-vote-each
description: A node with more than one vote permanently disables last_man_standing on all nodes, so expected votes are never lowered.
tags: [features, last-man-standing, votes, manual, setting]
cluster:
  nodes:
    - {nodeid: 1, quorum_votes: 1}
    - {nodeid: 2, quorum_votes: 1}
    - {nodeid: 3, quorum_votes: 1}
    - {nodeid: 4, quorum_votes: 2}
  quorum: {last_man_standing: 1, last_man_standing_window: 2000}
steps:
  - start: [1, 2, 3]
    expect: {info: {1: {quorum: 3, flags: [LAST_MAN_STANDING, QUORATE]}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - start: 4
    expect: {info: {1: {highest_expected: 5, total_votes: 5, quorum: 3, flags: [QUORATE]}, 4: {flags: [QUORATE]}}}
  - crash: 4
    expect: {quorate: {1: true}, callbacks: {one: [nodelist, quorum: {quorate: true}]}}
  - wait: 60s
    expect: {info: {1: {highest_expected: 5, total_votes: 3, quorum: 3, flags: [QUORATE]}}, callbacks: {one: []}}
---
# Recording lms-inquorate-does-nothing. The window starts while three nodes are
# quorate, and expires when only two are left.
scenario: feature-last-man-standing-not-for-the-inquorate
description: A window that expires after quorum was lost lowers nothing, because an inquorate partition must not make itself quorate.
tags: [features, last-man-standing]
cluster:
  nodes: 5
  quorum: {last_man_standing: 1}
totem: {token: 1s, token_coefficient: 0} # even a stop that is noticed late forms its ring within the window
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - stop: [5, 4]
    expect: {quorate: {1: true}, info: {1: {highest_expected: 5, total_votes: 3, quorum: 3}}}
  - wait: 5s
  - stop: 3
    expect: {quorate: {1: false, 2: false}, callbacks: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: false}]}}
  - wait: 60s
    expect:
      quorate: {1: false, 2: false}
      info: {1: {highest_expected: 5, total_votes: 2, quorum: 3}, 2: {highest_expected: 5, quorum: 3}}
      callbacks: {one: []}
---
scenario: last-man-beside-a-barred-device
description: A device added by a reload while last_man_standing is set is disabled, but its votes are expected from then on. It counts as one more node when the window expires (quirk device-counts-uncast).
tags: [features, last-man-standing, qdevice, quirk]
cluster: {nodes: 5, quorum: {last_man_standing: 1, wait_for_all: 1, last_man_standing_window: 2s}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - reload: {quorum: {last_man_standing: 1, wait_for_all: 1, last_man_standing_window: 2s, device: {model: net, votes: 1}}}
    expect: {info: {1: {node_expected_votes: 6, quorum: 4}}}
  - crash: 5
  - wait: 3s
    expect: {quorate: {1: true}, info: {1: {node_expected_votes: 5, quorum: 3}, 4: {node_expected_votes: 5, quorum: 3}}}
---
scenario: last-man-without-the-devices-votes
description: Without the quirk a device that casts no vote is neither expected nor counted when the window expires.
tags: [features, last-man-standing, qdevice, quirk]
cluster: {nodes: 5, quorum: {last_man_standing: 1, wait_for_all: 1, last_man_standing_window: 2s}, quirks: {device-counts-uncast: false}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - reload: {quorum: {last_man_standing: 1, wait_for_all: 1, last_man_standing_window: 2s, device: {model: net, votes: 1}}}
    expect: {info: {1: {node_expected_votes: 5, quorum: 3}}}
  - crash: 5
  - wait: 3s
    expect: {quorate: {1: true}, info: {1: {node_expected_votes: 4, quorum: 3}, 4: {node_expected_votes: 4, quorum: 3}}}
