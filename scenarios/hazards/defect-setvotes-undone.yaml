# harness/conform/truth/BEHAVIOUR.md, 65: on real daemons 3 of 7 such calls were undone, and the cluster lost quorum permanently.
scenario: defect-setvotes-undone
description: Confirmed on real daemons (3.1.7). setvotes returns CS_OK while the target node's device polls for the first time, and that node's own message then undoes the change. Expected votes now exceed the total, and no node is quorate although all are members.
tags: [defect, setvotes, qdevice, quirk, own-nodeinfo-undoes]
simulated_only: the defect needs one order of two simultaneous messages, which real daemons choose only sometimes
cluster: {nodes: 2}
choices: {} # the node's own message must arrive after that of setvotes
steps:
  - start: all
    expect: {quorate: {all: true}}
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - qdevice_register: {node: 2, client: device, name: device}
  - setvotes: {node: 1, client: a, of: 2, votes: 3}
    expect: {reply: OK}
  - {qdevice_poll: {node: 2, client: device, name: device}, after: 0s}
  - getinfo: {node: 1, client: a, of: 2}
    expect: {reply: {node_votes: 1, total_votes: 2, quorum: 3}, quorate: {all: false}}
