# votequorum(5), auto_tie_breaker: in an even split, the half with the tie breaker node stays quorate.
scenario: feature-tie-breaker-lowest
description: When eight nodes split evenly, only the half with the lowest node id stays quorate, whether auto_tie_breaker_node is lowest or unset.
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
  - name: an even split
    partition: [[1, 3, 5, 7], [2, 4, 6, 8]]
    expect:
      quorate: {1: true, 3: true, 5: true, 7: true, others: false}
      split_brain: false
      info:
        1: {total_votes: 4, quorum: 5, flags: [AUTO_TIE_BREAKER, QUORATE]}
        8: {total_votes: 4, quorum: 5, flags: [AUTO_TIE_BREAKER]}
      callbacks:
        one: [nodelist: {members: [1, 3, 5, 7]}, quorum: {quorate: true}]
        eight: [nodelist: {members: [2, 4, 6, 8]}, quorum: {quorate: false}]
  - heal: all
    expect: {quorate: {all: true}}
  - name: less than half is inquorate, even with the lowest node id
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
  - name: one more failure loses quorum
    crash: 4
    expect: {quorate: {1: false, 2: false, 3: false}}
---
scenario: feature-tie-breaker-highest
description: With auto_tie_breaker_node highest, the half with the highest node id stays quorate. When that node is gone, the highest id of the last quorate partition takes over.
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
      quorate: {1: false, 2: false, 3: false, others: true}
      split_brain: false
      callbacks:
        one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: false}]
        six: [nodelist: {members: [4, 5, 6]}, quorum: {quorate: true}]
  - heal: all
    expect: {quorate: {all: true}}
  - partition: [[1, 2, 6], [3, 4, 5]]
    expect: {quorate: {1: true, 2: true, 6: true, others: false}}
  - heal: all
    expect: {quorate: {all: true}}
  - crash: 6
    expect: {quorate: {1: true, 5: true}}
  - name: 5 is the highest now; 3 of 6 votes are half
    partition: [[1, 2], [3, 4, 5]]
    expect:
      quorate: {1: false, 2: false, others: true}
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
  - name: 3 is the first in the list, so 1 and 5 together do not help
    partition: [[2, 3, 4, 8], [1, 5, 6, 7]]
    expect:
      quorate: {2: true, 3: true, 4: true, 8: true, others: false}
      split_brain: false
      callbacks:
        one: [nodelist: {members: [1, 5, 6, 7]}, quorum: {quorate: false}]
        five: [nodelist: {members: [1, 5, 6, 7]}, quorum: {quorate: false}]
  - heal: all
    expect: {quorate: {all: true}}
  - crash: 3
    expect: {quorate: {1: true, 8: true}}
  - name: 3 was not a member before the split, so 1 decides
    partition: [[1, 2, 4, 6], [5, 7, 8]]
    expect:
      quorate: {5: false, 7: false, 8: false, others: true}
      split_brain: false
  - heal: all
    expect: {quorate: {1: true, 8: true}}
  - name: 1 was a member and is in the other partition, so 5 does not count, despite 4 of 8 votes
    partition: [[1, 2, 8], [4, 5, 6, 7]]
    expect:
      quorate: {1: false, 2: false, 8: false, 4: false, 5: false, 6: false, 7: false}
  - heal: all
    expect: {quorate: {1: true, 8: true}}
  - crash: 1
    expect: {quorate: {2: true, 8: true}}
  - name: now 5 decides
    partition: [[2, 8], [4, 5, 6, 7]]
    expect:
      quorate: {2: false, 8: false, others: true}
      callbacks: {five: [nodelist: {members: [4, 5, 6, 7]}, quorum: {quorate: true}]}
---
# Finding 1: the remembered ids are unset until the node is first quorate by votes.
scenario: feature-tie-breaker-needs-to-have-been-quorate
description: Half of a cluster that has just booted is inquorate despite the tie breaker, because there was no split. Once the cluster has been quorate, it can lose half of its nodes.
tags: [features, auto-tie-breaker]
cluster:
  nodes: 4
  quorum: {auto_tie_breaker: 1}
steps:
  - start: [1, 2]
    expect: {quorate: {1: false, 2: false}, info: {1: {total_votes: 2, quorum: 3}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - start: 3
    expect: {quorate: {1: true, 2: true, 3: true}, callbacks_include: {one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}}
  - name: the lowest node was in a quorate partition of three, so half is now enough
    crash: 3
    expect: {quorate: {1: true, 2: true}, callbacks: {one: [nodelist, quorum: {quorate: true}]}}
---
# Startup check 5: an odd number of votes in the nodelist and no wait_for_all.
scenario: feature-tie-breaker-is-off-in-odd-clusters
description: In an odd-sized cluster without wait_for_all, the tie breaker is disabled. After an even split of the remaining nodes, even the half with the lowest id is inquorate.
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
description: In an odd-sized cluster with wait_for_all, the tie breaker works once the cluster has shrunk to an even size, but never overrides a majority.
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
      quorate: {1: false, 2: false, others: true}
      split_brain: false
      callbacks: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: false}]}
  - heal: all
    expect: {quorate: {all: true}}
  - crash: 5
    expect: {quorate: {1: true, 4: true}}
  - name: now only two nodes are lost, which is fewer than quorum
    partition: [[1, 2], [3, 4]]
    expect:
      quorate: {1: true, 2: true, 3: false, 4: false}
      split_brain: false
      callbacks_include: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}
  - name: with node 2 lost as well, there is no tie to break
    crash: 2
    expect: {quorate: {1: false}}
---
# "auto_tie_breaker_node: lowest|highest|<list of node IDs>": no length is given.
scenario: feature-tie-breaker-list-longer-than-the-cluster
description: The tie breaker list may be longer than the cluster. Ids of nodes that never join are skipped, however many precede the first real one.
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
description: A repeated id in the tie breaker list has no effect; the ids after it are still checked.
tags: [features, auto-tie-breaker]
cluster:
  nodes: 4
  quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: 3 3 3 3 3 1}
steps:
  - name: 3 has never been a member, so 1 decides
    start: [1, 2]
    expect: {quorate: {1: true, 2: true}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - start: [3, 4]
    expect: {quorate: {all: true}}
  - name: 3 was a member, so 1 no longer decides
    crash: [3, 4]
    expect: {quorate: {1: false, 2: false}}
---
scenario: feature-tie-breaker-list-without-numbers
description: A tie breaker list without any number breaks no tie, and getinfo shows the tie breaker as off.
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
description: If none of the listed nodes ever joins, neither half is quorate.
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
description: A half that is quorate only by the tie breaker has fewer votes than quorum. setexpected can still lower expected votes, because that lowers quorum too.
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
description: If the list has more ids than the cluster's capacity, the ids in the nodelist decide, in order of first appearance.
tags: [features, auto-tie-breaker]
cluster: {nodes: 2, capacity: 2, quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: "9 8 7 2 1"}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - partition: [[1], [2]]
    expect: {quorate: {1: false, 2: true}, callbacks: {a: [nodelist: {members: [1]}, quorum: {quorate: false}]}}
---
scenario: tie-breaker-list-with-one-id-twice
description: An id that is listed twice counts once, and does not displace another id.
tags: [features, auto-tie-breaker]
cluster: {nodes: 2, capacity: 2, quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: "2 2 1"}}
steps:
  - start: 1
    expect: {quorate: {1: true}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks_include: {a: [quorum: {quorate: true}]}}
---
scenario: tie-breaker-list-names-who-comes-later
description: The list may name nodes that a later reload adds. They then break ties, even in a cluster at full capacity.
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
