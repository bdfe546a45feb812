scenario: two-sites-and-an-arbiter
description: The link between two sites fails. Both still reach the arbiter, which stays with one of them. Then a whole site fails.
tags: [recipes]
simulated_only: real daemons keep failing to form a ring while the arbiter reaches two sites that do not reach each other
cluster: {nodes: [east1, east2, west1, west2, arbiter]}
steps:
  - start: all
  - partition: [[east1, east2, arbiter], [west1, west2, arbiter]]
    expect: {quorate: {arbiter: true}, info: {arbiter: {total_votes: 3}}, split_brain: false} # with either site
  - heal: all
    expect: {quorate: {all: true}}
  - crash: [west1, west2]
    expect: {quorate: {east1: true, east2: true, arbiter: true}}
