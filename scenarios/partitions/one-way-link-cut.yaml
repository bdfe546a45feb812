# One direction of one path fails. Totem's token goes round the members ascending, so
# only the direction from a node to the next one breaks a ring; then they never agree:
# the node that is not heard forms rings alone, again and again, or, when it is the
# lowest, the others do. Who does not is told nothing until it is mended.
scenario: partition-one-way-link-cut
description: The highest node is not heard by the lowest any more. It forms rings alone, again and again; the others are told nothing and stay quorate.
tags: [partitions, link]
cluster:
  nodes: 3
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - name: 1 does not hear 3 any more; 3 still hears 1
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
      members: {all: [1, 2, 3]}
      callbacks: {one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}
      callbacks_include: {three: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}
---
scenario: partition-one-way-link-cut-off-the-tokens-path
description: Every direction fails that the token does not take. Nobody is told anything, what is missed is sent again, and calls that need the ring work.
tags: [partitions, link]
cluster:
  nodes: 4 # the fourth is down all along
steps:
  - start: [1, 2, 3]
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - link: {from: 1, to: 3, up: false}
    expect: {quorate: {all: true}, members: {all: [1, 2, 3]}, callbacks: {one: [], three: []}}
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
# The daemon's defect I1: node 1 goes on saying that it is quorate while the others,
# quorate too, go on without it, and nothing ever tells it.
scenario: partition-one-way-link-cut-at-the-lowest
description: The lowest node is not heard by the next. The others form rings without it, again and again, and are quorate; it is told nothing and believes to be quorate with all of them.
tags: [partitions, link, finding]
findings: [I1]
cluster:
  nodes: 4
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - link: {from: 1, to: 2, up: false}
    expect:
      quorate: {all: true}
      members: {1: [1, 2, 3, 4], 2: [2, 3, 4], 3: [2, 3, 4], 4: [2, 3, 4]}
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
      members: {all: [1, 2, 3, 4]}
      callbacks: {one: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: true}]}
      callbacks_include: {three: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: true}]}
---
scenario: partition-one-way-link-cut-of-two
description: With two nodes who is not heard is alone, again and again, and who hears nobody is alone once; two_node lets both go on.
tags: [partitions, link, H3]
cluster:
  nodes: 2
  quorum: {two_node: "${two_node}"}
matrix: {two_node: [0, 1]}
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
    expect: {quorate: {all: true}, members: {all: [1, 2]}, callbacks: {two: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}}
---
scenario: partition-one-way-link-loses-everything
description: A path that is up and loses every packet is as good as cut, and when it loses none the cluster is whole again.
tags: [partitions, link, loss]
cluster:
  nodes: 4
steps:
  - start: all
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - name: 3 does not hear 2
    link: {from: 2, to: 3, loss: 100%}
    expect:
      quorate: {1: true, 2: false, 3: true, 4: true}
      members: {1: [1, 2, 3, 4], 2: [2]}
      split_brain: false
      callbacks: {three: []}
      callbacks_include: {two: [nodelist: {members: [2]}, quorum: {quorate: false, nodes: {1: dead, 2: member, 3: dead, 4: dead}}]}
  - link: {from: 2, to: 3, loss: 0%}
    expect:
      quorate: {all: true}
      members: {all: [1, 2, 3, 4]}
      callbacks: {three: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: true}]}
      callbacks_include: {two: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: true}]}
---
scenario: partition-one-way-link-cut-while-booting
description: The others do not hear the lowest node from the moment on in which it has a first ring. The sync of that ring does not end, a call that needs a message is not answered, and neither is a defect of votequorum; mended, all goes on.
tags: [partitions, link]
cluster:
  nodes: 3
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
      members: {all: [1, 2, 3]}
  - getinfo: {node: 1, client: b, of: 1}
    expect:
      reply: {error: OK, total_votes: 3, quorum: 2}
