scenario: finalize-after-refusals
description: Neither a refused call nor a successful one keeps a reference to its handle, so finalize closes the connection.
tags: [errors, finalize]
cluster: {nodes: 2}
steps:
  - start: all
  - {trackstop: {node: 1, client: a}, expect: {reply: NOT_EXIST}}
  - {trackstart: {node: 1, client: a, flags: [CHANGES]}, expect: {reply: OK}}
  - {trackstart: {node: 1, client: a, flags: [CHANGES]}, expect: {reply: EXIST}}
  - {trackstop: a, expect: {reply: OK}}
  - {getinfo: {node: 1, client: a, of: 9}, expect: {reply: NOT_EXIST}}
  - {getinfo: a, expect: {reply: OK}}
  - {setexpected: {node: 1, client: a, votes: 1}, expect: {reply: INVALID_PARAM}}
  - {setvotes: {node: 1, client: a, of: 9, votes: 1}, expect: {reply: NAME_NOT_FOUND}}
  - {qdevice_poll: {node: 1, client: a, name: none, cast_vote: 1}, expect: {reply: NOT_EXIST}}
  - {qdevice_master_wins: {node: 1, client: a, name: none, allow: 1}, expect: {reply: NOT_EXIST}}
  - {qdevice_unregister: {node: 1, client: a, name: none}, expect: {reply: NOT_EXIST}}
  - {dispatch: {node: 1, client: a, type: ONE_NONBLOCKING}, expect: {reply: TRY_AGAIN}}
  - {context_set: {node: 1, client: a, context: 1}, expect: {reply: OK}}
  - {context_get: a, expect: {reply: {context: 1}}}
  - {finalize: a, expect: {reply: OK}}
  - {trackstart: {node: 1, client: q, library: quorum, flags: [CHANGES]}, expect: {reply: OK}}
  - {trackstart: {node: 1, client: q, flags: [CHANGES]}, expect: {reply: EXIST}}
  - {trackstop: q, expect: {reply: OK}}
  - {finalize: q, expect: {reply: OK}}
