# Messages that votequorum never sends, with each field wrong and each length off by one. No node
# may change state because of them. A node that accepted one would abort the run.
scenario: foreign-messages
description: Another sender (another version, another program, a forger) puts malformed messages on the ring. Every node ignores them and keeps running.
tags: [errors, foreign-messages]
matrix:
  message:
    - {node: 1, kind: nodeinfo, about: 2, votes: 7}                              # about another node
    - {node: 1, kind: nodeinfo, about: 3, votes: 7, expected_votes: 9, flags: 1} # about an unknown node
    - {node: 1, kind: nodeinfo, votes: 1, expected_votes: 3}                     # about the device, which has no expected votes
    - {node: 1, kind: nodeinfo, votes: 1, flags: 1}                              # ... and has no flags
    - {node: 1, kind: nodeinfo, votes: 1, expected_votes: 1, flags: 1}
    - {node: 1, kind: nodeinfo, about: 1, votes: 1, expected_votes: 2, flags: 256} # an undefined flag
    - {node: 1, kind: nodeinfo, about: 1, votes: 1, expected_votes: 2, cut: 1}
    - {node: 1, kind: nodeinfo, about: 1, votes: 1, expected_votes: 2, more: x}
    - {node: 1, kind: nodeinfo, about: 1, votes: 1, expected_votes: 2, cut: 20}
    - {node: 1, kind: expected-votes, about: 1, votes: 7}
    - {node: 1, kind: expected-votes, votes: 7, expected_votes: 7}
    - {node: 1, kind: expected-votes, votes: 7, flags: 1}
    - {node: 1, kind: expected-votes, about: 1, votes: 7, expected_votes: 7, flags: 1}
    - {node: 1, kind: expected-votes, votes: 7, more: x}
    - {node: 1, kind: node-votes, about: 2, votes: 7, expected_votes: 7}
    - {node: 1, kind: node-votes, about: 2, votes: 7, flags: 1}
    - {node: 1, kind: node-votes, about: 2, votes: 7, expected_votes: 7, flags: 1}
    - {node: 1, kind: node-votes, about: 2, votes: 7, cut: 3}
    - {node: 1, kind: cancel-wait-for-all, about: 1}
    - {node: 1, kind: cancel-wait-for-all, votes: 1}
    - {node: 1, kind: cancel-wait-for-all, expected_votes: 1}
    - {node: 1, kind: cancel-wait-for-all, flags: 1}
    - {node: 1, kind: cancel-wait-for-all, about: 1, votes: 1, expected_votes: 1, flags: 1}
    - {node: 1, kind: cancel-wait-for-all, more: xyz}
    - {node: 1, kind: device-register}
    - {node: 1, kind: device-register, name: ""}
    - {node: 1, kind: device-register, name: qd, cut: 1}
    - {node: 1, kind: device-register, name: qd, more: x}
    - {node: 1, kind: device-register, name: qd, new_name: qe}
    - {node: 1, kind: device-register, name: qd, about: 1}
    - {node: 1, kind: device-register, name: qd, votes: 1}
    - {node: 1, kind: device-register, name: qd, expected_votes: 1}
    - {node: 1, kind: device-register, name: qd, flags: 1}
    - {node: 1, kind: device-unregister, name: qd, about: 1, votes: 1, expected_votes: 1, flags: 1}
    - {node: 1, kind: device-unregister, name: qd, about: 1, votes: 1}
    - {node: 1, kind: device-rename, name: qd}
    - {node: 1, kind: device-rename, name: qd, new_name: ""}
    - {node: 1, kind: device-rename, name: qd, new_name: qe, cut: 1}
    - {node: 1, kind: device-rename, name: "", new_name: qe}
    - {node: 1, kind: device-rename, name: qd, new_name: qe, more: x}
    - {node: 1, kind: 0}
    - {node: 1, kind: 8}
    - {node: 1, kind: 8, name: qd}
    - {node: 1, kind: 9, about: 1, votes: 1, expected_votes: 1}
    - {node: 1, kind: 0x20001, about: 1, votes: 1, expected_votes: 2}
    - {node: 1, kind: 0x565100ff}
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 5s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: a, flags: [CHANGES], context: 1}
  - inject: "${message}"
    expect:
      callbacks: {a: []}
      info:
        1: &as-before
          node_votes: 1
          node_expected_votes: 3
          highest_expected: 3
          total_votes: 2
          quorum: 2
          flags: [QUORATE]
          qdevice_votes: 1
          qdevice_name: ""
        2: *as-before
  - name: the device names are unchanged too
    qdevice_register: {node: 1, client: q, name: disk}
    expect: {reply: OK}
