# harness/truth/BEHAVIOUR.md, 65: on real daemons 3 of 7 such calls were undone, and the cluster lost quorum for good.
scenario: defect-setvotes-undone
description: Confirmed on real daemons (3.1.7) - votes are set, and answered with OK, while the device of that node polls for the first time; what the node still says of itself undoes them, more votes are expected than there are, and no node is quorate though all are there.
tags: [defect, setvotes, qdevice, quirk, own-nodeinfo-undoes]
cluster: {nodes: 2}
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
