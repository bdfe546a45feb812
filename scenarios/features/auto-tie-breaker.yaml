# votequorum(5), auto_tie_breaker: of two halves the one with the tie breaker stays.
scenario: feature-tie-breaker-lowest
description: When eight nodes fall into two halves the one with the lowest id stays quorate and the other does not, with auto_tie_breaker_node given as lowest or not at all.
tags: [features, auto-tie-breaker, manual, unchecked-callbacks]
matrix:
  config:
    - {expected_votes: 8, auto_tie_breaker: 1, auto_tie_breaker_node: lowest} # example configuration 1
    - {auto_tie_breaker: 1}
cluster:
  nodes: 8
  quorum: "${config}"
steps:
  - start: all
    expect: {info: {1: {highest_expected: 8, quorum: 5, flags: [AUTO_TIE_BREAKER, QUORATE]}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 8, client: eight, context: 8, flags: [CHANGES_ONLY]}
  - name: half and half
    partition: [[1, 3, 5, 7], [2, 4, 6, 8]]
    expect:
      quorate: {1: true, 3: true, 5: true, 7: true, 2: false, 4: false, 6: false, 8: false}
      split_brain: false
      info:
        1: {total_votes: 4, quorum: 5, flags: [AUTO_TIE_BREAKER, QUORATE]}
        8: {total_votes: 4, quorum: 5, flags: [AUTO_TIE_BREAKER]}
      callbacks:
        one: [nodelist: {members: [1, 3, 5, 7]}, quorum: {quorate: true}]
        eight: [nodelist: {members: [2, 4, 6, 8]}, quorum: {quorate: false}]
  - heal: all
    expect: {quorate: {all: true}}
  - name: less than half is not quorate, with the lowest or without
    partition: [[1, 2, 3], [4, 5, 6, 7, 8]]
    expect:
      quorate: {1: false, 2: false, 3: false, 4: true, 8: true}
      split_brain: false
  - heal: all
    expect: {quorate: {all: true}}
  - name: up to half may fail at the same time
    crash: [5, 6, 7, 8]
    expect:
      quorate: {1: true, 2: true, 3: true, 4: true}
      callbacks: {one: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: true}]}
  - name: and no more
    crash: 4
    expect: {quorate: {1: false, 2: false, 3: false}}
---
scenario: feature-tie-breaker-highest
description: With auto_tie_breaker_node highest the half with the highest id stays quorate, and when that node is gone the highest of those who were quorate takes its place.
tags: [features, auto-tie-breaker, manual]
cluster:
  nodes: 6
  quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: highest}
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 6, client: six, context: 6, flags: [CHANGES_ONLY]}
  - partition: [[1, 2, 3], [4, 5, 6]]
    expect:
      quorate: {1: false, 2: false, 3: false, 4: true, 5: true, 6: true}
      split_brain: false
      callbacks:
        one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: false}]
        six: [nodelist: {members: [4, 5, 6]}, quorum: {quorate: true}]
  - heal: all
    expect: {quorate: {all: true}}
  - partition: [[1, 2, 6], [3, 4, 5]]
    expect: {quorate: {1: true, 2: true, 6: true, 3: false, 4: false, 5: false}}
  - heal: all
    expect: {quorate: {all: true}}
  - crash: 6
    expect: {quorate: {1: true, 5: true}}
  - name: 5 is the highest now; 3 of 6 votes are half
    partition: [[1, 2], [3, 4, 5]]
    expect:
      quorate: {1: false, 2: false, 3: true, 4: true, 5: true}
      split_brain: false
---
# Example configuration 2: "if the first node is present then it will be used to
# determine the quorate partition, if that node is not in either half (ie was not in
# the cluster before the split) then the second node ID will be checked for".
scenario: feature-tie-breaker-list
description: A list of tie breakers is evaluated in order, and a later node counts only when those before it were not in the cluster before the split.
tags: [features, auto-tie-breaker, manual, unchecked-callbacks]
cluster:
  nodes: 8
  quorum: {expected_votes: 8, auto_tie_breaker: 1, auto_tie_breaker_node: 3 1 5}
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 5, client: five, context: 5, flags: [CHANGES_ONLY]}
  - name: 3 is the first of the list, so 1 and 5 together do not help
    partition: [[2, 3, 4, 8], [1, 5, 6, 7]]
    expect:
      quorate: {2: true, 3: true, 4: true, 8: true, 1: false, 5: false, 6: false, 7: false}
      split_brain: false
      callbacks:
        one: [nodelist: {members: [1, 5, 6, 7]}, quorum: {quorate: false}]
        five: [nodelist: {members: [1, 5, 6, 7]}, quorum: {quorate: false}]
  - heal: all
    expect: {quorate: {all: true}}
  - crash: 3
    expect: {quorate: {1: true, 8: true}}
  - name: 3 was not there before the split, so 1 is looked for
    partition: [[1, 2, 4, 6], [5, 7, 8]]
    expect:
      quorate: {1: true, 2: true, 4: true, 6: true, 5: false, 7: false, 8: false}
      split_brain: false
  - heal: all
    expect: {quorate: {1: true, 8: true}}
  - name: 1 was there and is on the other side, so 5 does not count although 4 of 8 votes are here
    partition: [[1, 2, 8], [4, 5, 6, 7]]
    expect:
      quorate: {1: false, 2: false, 8: false, 4: false, 5: false, 6: false, 7: false}
  - heal: all
    expect: {quorate: {1: true, 8: true}}
  - crash: 1
    expect: {quorate: {2: true, 8: true}}
  - name: now it is the turn of 5
    partition: [[2, 8], [4, 5, 6, 7]]
    expect:
      quorate: {2: false, 8: false, 4: true, 5: true, 6: true, 7: true}
      callbacks: {five: [nodelist: {members: [4, 5, 6, 7]}, quorum: {quorate: true}]}
---
# Finding 1: the remembered ids are unset until the node is first quorate by votes.
scenario: feature-tie-breaker-needs-to-have-been-quorate
description: A half that has just booted is not quorate by its tie breaker, for there was no split, and a whole cluster that was quorate once may then lose half.
tags: [features, auto-tie-breaker]
cluster:
  nodes: 4
  quorum: {auto_tie_breaker: 1}
steps:
  - start: [1, 2]
    expect: {quorate: {1: false, 2: false}, info: {1: {total_votes: 2, quorum: 3}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - start: 3
    expect: {quorate: {1: true, 2: true, 3: true}, callbacks: {one: [nodelist, quorum: {quorate: true}]}}
  - name: the lowest was quorate with three, so half will do for it
    crash: 3
    expect: {quorate: {1: true, 2: true}, callbacks: {one: [nodelist, quorum: {quorate: true}]}}
---
# Check 5 of a start: an odd number of votes in the nodelist and no wait_for_all.
scenario: feature-tie-breaker-is-off-in-odd-clusters
description: In an odd cluster without wait_for_all the tie breaker is switched off without a word, so half of what is left is not quorate, whichever half has the lowest id.
tags: [features, auto-tie-breaker, setting]
cluster:
  nodes: 5
  quorum: {auto_tie_breaker: 1}
steps:
  - start: all
    expect: {info: {1: {quorum: 3, flags: [QUORATE]}}} # no AUTO_TIE_BREAKER
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - crash: 5
    expect: {quorate: {1: true}}
  - partition: [[1, 2], [3, 4]]
    expect:
      quorate: {1: false, 2: false, 3: false, 4: false}
      callbacks: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: false}]}
---
# Recordings atb-odd-with-wfa, atb-odd-with-wfa-one-two.
scenario: feature-tie-breaker-in-odd-clusters-with-wait-for-all
description: In an odd cluster with wait_for_all the tie breaker works once the cluster has shrunk to an even number, but never against a majority.
tags: [features, auto-tie-breaker, wait-for-all]
cluster:
  nodes: 5
  quorum: {auto_tie_breaker: 1, wait_for_all: 1}
steps:
  - start: all
    expect: {quorate: {all: true}, info: {1: {quorum: 3, flags: [AUTO_TIE_BREAKER, WAIT_FOR_ALL, QUORATE]}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - name: 2 is half of 5, rounded down, but 3 of 5 are a majority
    partition: [[1, 2], [3, 4, 5]]
    expect:
      quorate: {1: false, 2: false, 3: true, 4: true, 5: true}
      split_brain: false
      callbacks: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: false}]}
  - heal: all
    expect: {quorate: {all: true}}
  - crash: 5
    expect: {quorate: {1: true, 4: true}}
  - name: now two are lost and not three, fewer than quorum
    partition: [[1, 2], [3, 4]]
    expect:
      quorate: {1: true, 2: true, 3: false, 4: false}
      split_brain: false
      callbacks_include: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}
  - name: with the highest lost as well there is nothing left to break
    crash: 2
    expect: {quorate: {1: false}}
---
# "auto_tie_breaker_node: lowest|highest|<list of node IDs>": no length is given.
scenario: feature-tie-breaker-list-longer-than-the-cluster
description: A list may name more nodes than there are; those that never come decide nothing, however many stand before the one that is here.
tags: [features, auto-tie-breaker]
cluster:
  nodes: 4
  quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: 9 8 7 6 5 3 1}
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {1: false, 2: false, 3: true, 4: true}, split_brain: false, info: {3: {flags: [AUTO_TIE_BREAKER, QUORATE]}}}
  - heal: all
    expect: {quorate: {all: true}}
  - crash: 3
  - name: 3 is gone, 1 is next
    crash: 2
    expect: {quorate: {1: true, 4: true}}
---
scenario: feature-tie-breaker-list-repeats-itself
description: An id that stands in the list again changes nothing; who comes after it is still looked for.
tags: [features, auto-tie-breaker]
cluster:
  nodes: 4
  quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: 3 3 3 3 3 1}
steps:
  - name: 3 has not been there, so 1 decides
    start: [1, 2]
    expect: {quorate: {1: true, 2: true}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - start: [3, 4]
    expect: {quorate: {all: true}}
  - name: 3 has been there
    crash: [3, 4]
    expect: {quorate: {1: false, 2: false}}
---
scenario: feature-tie-breaker-list-without-numbers
description: A list that has no number in it breaks no tie, and getinfo says that there is no tie breaker.
tags: [features, auto-tie-breaker, setting]
cluster:
  nodes: 4
  quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: first}
steps:
  - start: all
    expect: {info: {1: {flags: [QUORATE]}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {1: false, 2: false, 3: false, 4: false}}
---
scenario: feature-tie-breaker-list-of-strangers
description: A list of which no node ever comes gives no half the quorum.
tags: [features, auto-tie-breaker]
cluster:
  nodes: 4
  quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: 9 8 7 6}
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
    expect: {info: {1: {flags: [AUTO_TIE_BREAKER, QUORATE]}}}
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {1: false, 2: false, 3: false, 4: false}}
---
scenario: feature-tie-breaker-setexpected
description: A half that its tie breaker keeps quorate has less than quorum, and an administrator may lower what is expected to what is there, for that lowers quorum too.
tags: [features, auto-tie-breaker, setexpected]
cluster:
  nodes: 4
  quorum: {auto_tie_breaker: 1}
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - crash: [3, 4]
    expect: {quorate: {1: true, 2: true}, info: {1: {total_votes: 2, quorum: 3}}}
  - setexpected: {node: 1, client: op, votes: 3}
    expect: {reply: OK, info: {1: {node_expected_votes: 3, quorum: 2, flags: [AUTO_TIE_BREAKER, QUORATE]}}}
---
scenario: tie-breaker-list-longer-than-the-cluster
description: Of a list with more ids than there can be nodes those of the nodelist decide, each at its first place.
tags: [features, auto-tie-breaker]
cluster: {nodes: 2, capacity: 2, quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: "9 8 7 2 1"}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - partition: [[1], [2]]
    expect: {quorate: {1: false, 2: true}, callbacks: {a: [nodelist: {members: [1]}, quorum: {quorate: false}]}}
---
scenario: tie-breaker-list-with-one-id-twice
description: An id that stands twice counts once, and takes no other's place.
tags: [features, auto-tie-breaker]
cluster: {nodes: 2, capacity: 2, quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: "2 2 1"}}
steps:
  - start: 1
    expect: {quorate: {1: true}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks_include: {a: [quorum: {quorate: true}]}}
---
scenario: tie-breaker-list-names-who-comes-later
description: A list may name nodes that only a later reload brings, and they decide then, in a cluster that is as large as it can be.
tags: [features, auto-tie-breaker, reload]
matrix:
  list: ["4 3 1 2", "4", "4 1"]
cluster: {nodes: 2, capacity: 4, quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: "${list}"}}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - reload: {nodes: 4}
  - start: [3, 4]
    expect: {quorate: {all: true}}
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {1: false, 2: false, 3: true, 4: true}, callbacks: {a: [nodelist: {members: [1, 2]}, quorum: {quorate: false}]}}
