# Q9. With the quirk every daemon aborts here: hazards/defect-two-reloads-abort.yaml.
scenario: quirk-wfa-assert-off
description: Without the quirk, a reload that re-arms wait_for_all in a quorate cluster has no effect, and every daemon keeps running.
tags: [features, quirk, reload, wait_for_all, wfa-assert, setting]
cluster:
  nodes: 3
  quorum: {two_node: 1, auto_tie_breaker: 1, last_man_standing: 1}
  quirks: {wfa-assert: false}
steps:
  - start: [1, 2]
  - reload: {quorum: {auto_tie_breaker: 1, last_man_standing: 1}}
    expect: {quorate: {1: true, 2: true}}
  - trackstart: {node: 1, client: one, flags: [CHANGES]}
  - reload: {quorum: {two_node: 1, auto_tie_breaker: 1, last_man_standing: 1}}
    expect: {quorate: {1: true, 2: true}}
  - start: 3
    expect: {quorate: {all: true}}
