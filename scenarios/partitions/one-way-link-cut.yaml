# One direction of one link fails. Totem's token visits the members in ascending order, so
# only the direction from a node to its successor breaks a ring. The nodes then never agree:
# the node whose packets are lost keeps forming rings alone or, if it is the
# lowest, the others keep forming rings. The rest get no callback until the link heals.
scenario: partition-one-way-link-cut
description: Packets from the highest node to the lowest are lost. The highest keeps forming rings alone; the others get no callback and stay quorate.
tags: [partitions, link, undecided]
simulated_only: real daemons form other rings than the simulated ones while a link fails in one direction
cluster:
  nodes: 3
totem: {transport: udpu} # knet takes such a link down in both directions
choices: {} # in the other outcome, nodes 1 and 2 form a ring of their own
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - name: packets from 3 to 1 are lost; 1 to 3 still works
    link: {from: 3, to: 1, up: false}
    expect:
      quorate: {1: true, 2: true, 3: false}
      members: {1: [1, 2, 3], 2: [1, 2, 3], 3: [3]}
      split_brain: false
      callbacks: {one: []}
      callbacks_include: {three: [nodelist: {members: [3]}, quorum: {quorate: false, nodes: {1: dead, 2: dead, 3: member}}]}
  - wait: 30s
    expect:
      quorate: {1: true, 2: true, 3: false}
      callbacks: {one: []}
      callbacks_include: {three: [nodelist: {members: [3]}, quorum: {quorate: false}]}
  - link: {from: 3, to: 1, up: true}
    expect:
      quorate: {all: true}
      members: [1, 2, 3]
      callbacks: {one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}
      callbacks_include: {three: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}
---
scenario: partition-one-way-link-cut-off-the-tokens-path
description: Every direction that the token does not use fails. There are no callbacks, lost messages are retransmitted, and calls that need the ring still work.
tags: [partitions, link]
simulated_only: with real daemons, node 3 does not get the message of node 1 until the links heal
cluster:
  nodes: 4 # node 4 never starts
totem: {transport: udpu} # knet takes such a link down in both directions
steps:
  - start: [1, 2, 3]
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - link: {from: 1, to: 3, up: false}
    expect: {quorate: {all: true}, members: [1, 2, 3], callbacks: {one: [], three: []}}
  - link: {from: 2, to: 1, up: false}
    expect: {quorate: {all: true}, callbacks: {one: [], three: []}}
  - link: {from: 3, to: 2, up: false}
    expect: {quorate: {all: true}, callbacks: {one: [], three: []}}
  - setexpected: {node: 1, client: one, votes: 5}
    expect:
      reply: OK
      info: {3: {node_expected_votes: 5}}
      callbacks: {one: [expected_votes: {expected_votes: 5}], three: [expected_votes: {expected_votes: 5}]}
  - heal: all
    expect: {quorate: {all: true}, callbacks: {one: [], three: []}}
---
# Daemon defect I1: node 1 keeps reporting that it is quorate while the others,
# also quorate, continue without it, and it never finds out.
scenario: partition-one-way-link-cut-at-the-lowest
description: Packets from the lowest node to its successor are lost. The others keep forming quorate rings without it; it gets no callback and still reports quorum with the full membership.
tags: [partitions, link, finding]
findings: [I1]
cluster:
  nodes: 4
totem: {transport: udpu} # knet takes such a link down in both directions
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - link: {from: 1, to: 2, up: false}
    expect:
      quorate: {all: true}
      members: {1: [1, 2, 3, 4], others: [2, 3, 4]}
      callbacks: {one: []}
      callbacks_include: {three: [nodelist: {members: [2, 3, 4]}, quorum: {quorate: true, nodes: {1: dead, 2: member, 3: member, 4: member}}]}
  - getinfo: {node: 1, client: one}
    expect: {reply: {flags: [QUORATE], total_votes: 4}}
  - wait: 30s
    expect:
      quorate: {all: true}
      callbacks: {one: []}
  - heal: all
    expect:
      quorate: {all: true}
      members: [1, 2, 3, 4]
      callbacks_include:
        one: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: true}]
        three: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: true}]
---
scenario: partition-one-way-link-cut-of-two
description: With two nodes and a one-way link, the node that cannot send keeps forming rings alone, and the node that cannot receive forms one. With two_node, both stay quorate.
tags: [partitions, link, H3]
cluster:
  nodes: 2
  quorum: {two_node: "${two_node}"}
matrix: {two_node: [0, 1]}
totem: {transport: udpu} # knet takes such a link down in both directions
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - link: {from: 1, to: 2, up: false}
    expect:
      quorate: {all: "${two_node}"}
      members: {1: [1], 2: [2]}
      callbacks: {two: [nodelist: {members: [2]}, quorum: {quorate: "${two_node}"}]}
      callbacks_include: {one: [nodelist: {members: [1]}, quorum: {quorate: "${two_node}"}]}
  - wait: 30s
    expect: {callbacks: {two: []}}
  - heal: all
    expect: {quorate: {all: true}, members: [1, 2], callbacks_include: {two: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}}
---
scenario: partition-one-way-link-loses-everything
description: A link with 100% packet loss behaves like a cut link. When the loss ends, the cluster merges again.
tags: [partitions, link, loss, undecided]
simulated_only: real daemons form other rings than the simulated ones while a link fails in one direction
cluster:
  nodes: 4
totem: {transport: udpu} # knet takes such a link down in both directions
steps:
  - start: all
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - name: packets from 2 to 3 are lost
    link: {from: 2, to: 3, loss: 100%}
    expect:
      quorate: {2: false, others: true}
      members: {2: [2]}
      split_brain: false
      callbacks_exclude: {three: [quorum: {quorate: false}]}
      callbacks_include: {two: [nodelist: {members: [2]}, quorum: {quorate: false, nodes: {1: dead, 2: member, 3: dead, 4: dead}}]}
  - link: {from: 2, to: 3, loss: 0%}
    expect:
      quorate: {all: true}
      members: [1, 2, 3, 4]
      callbacks_include:
        two: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: true}]
        three: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: true}]
---
scenario: partition-one-way-link-cut-while-booting
description: Packets from the lowest node are lost just after its first ring forms. That ring's sync never ends, and a call that needs a message blocks; neither is a votequorum defect. Everything resumes when the link heals.
tags: [partitions, link, undecided]
simulated_only: the link fails 50 ms after the start, and real daemons need 100 ms to form their first ring
cluster:
  nodes: 3
totem: {transport: udpu} # knet takes such a link down in both directions
steps:
  - start: {nodes: all, together: true}
  - link: {from: 1, to: 2, up: false}
    after: 50ms
    expect:
      quorate: {1: false, 2: true, 3: true}
      members: {2: [2, 3], 3: [2, 3]}
  - trackstart: {node: 2, client: two, flags: [CHANGES]}
  - qdevice_register: {node: 1, client: a, name: device}
  - link: {from: 1, to: 2, up: true}
    expect:
      callbacks_include: {two: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true, nodes: {1: member, 2: member, 3: member}}]}
      quorate: {all: true}
      members: [1, 2, 3]
  - getinfo: {node: 1, client: b, of: 1}
    expect:
      reply: {error: OK, total_votes: 3, quorum: 2}
