scenario: maintenance-with-fewer-votes
description: Two of five nodes are down for a day. With expected votes lowered to three, the others survive one more failure.
tags: [recipes]
cluster: {nodes: [n1, n2, n3, n4, n5]}
steps:
  - start: all
  - stop: [n4, n5]
    expect: {always: {quorate: {n1: true, n2: true, n3: true}}}
  - setexpected: {node: n1, votes: 3}
  - crash: n3
    expect: {always: {quorate: {n1: true, n2: true}}}
  - start: [n3, n4, n5]
    expect: {quorate: {all: true}}
