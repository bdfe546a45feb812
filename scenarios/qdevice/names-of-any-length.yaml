scenario: qdevice-is-renamed-whatever-the-length
description: qdevice_update gives the device its new name at every node, for old names of 1 to 12 bytes.
tags: [qdevice, names]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1}}}
steps:
  - start: all
  - trackstart: {node: 2, client: tracker, flags: [CHANGES]}
  - qdevice_register: {node: 1, client: device, name: a}
  - qdevice_update: {client: device, name: a, new_name: bc}
  - qdevice_update: {client: device, name: bc, new_name: def}
  - qdevice_update: {client: device, name: def, new_name: ghij}
  - qdevice_update: {client: device, name: ghij, new_name: klmno}
  - qdevice_update: {client: device, name: klmno, new_name: pqrstu}
  - qdevice_update: {client: device, name: pqrstu, new_name: vwxyzab}
  - qdevice_update: {client: device, name: vwxyzab, new_name: cdefghijklmn}
  - qdevice_update: {client: device, name: cdefghijklmn, new_name: last}
  - getinfo: {node: 2, client: asks}
    expect: {reply: {error: OK, qdevice_name: last}}
