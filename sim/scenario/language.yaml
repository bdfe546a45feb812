# The language of scenarios: every key, once. `python3 -m harness.generate.language` makes of this file
#   sim/scenario/language.h            the tables that the reader reads mappings by
#   scenarios/schema.json              the schema for editors
#   reports/manual/reference.md             every key with an example
#   sim/command/man/votesim-scenario.5         its lists of keys
#
# A mapping has
#   title        how messages call it
#   says         what it is, in a sentence
#   short        what may stand in its place
#   begins_with  another mapping, whose keys come first
#   rules        what JSON Schema is to hold beside the keys
# and a key
#   value        what it takes, see below
#   read         how the reader takes it, where `value` does not say it: `other` is code of its own
#   required     true: it must be there
#   says         what it is, in a sentence
#   examples     values that are right
#   manual       what votesim-scenario(5) says in place of that sentence, in the macros of mdoc(7)
#   default      what counts when the key is left out, for that page
#   told_with    another key, whose entry there is for both
#   group        of the keys of a step: what they are about
#
# A type is `called` so in that page.
#
# A value is a type, a mapping of this file, 'word', null, 1..4096, [number] for a list, [nodeid, number64] for a pair,
# {name: number} for a mapping of names, or several of these with | between them. How many may be in a list or a mapping
# stands behind it: [step] 1..10000. What a mapping maps is a name, a node, nodes (all, too), a variable of the matrix,
# a choice or a quirk. A value of the matrix may stand in place of any.

types:
  text:
    says: Text; what looks like a number is text as well.
    json: {type: [string, number, boolean]}
  boolean:
    called: bool
    says: true or false.
    json: {type: [boolean, string], pattern: "${}"}
  switch:
    says: 0 or 1, true or false.
    json: {type: [boolean, integer, string], minimum: 0, maximum: 1, pattern: "${}"}
  number:
    says: A number of 32 bits.
    json: {type: [integer, string], minimum: 0, maximum: 4294967295, pattern: "${}"}
  number64:
    called: number
    says: A number of 64 bits.
    json: {type: [integer, string], minimum: 0, maximum: 18446744073709551615, pattern: "${}"}
  duration:
    says: "A number and its unit: ns, us, ms, s, m or h."
    json: {type: string, pattern: '^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$|${}'}
  millis:
    called: milliseconds
    says: A duration in whole milliseconds; a bare number is milliseconds, as in corosync.conf.
    json: {type: [integer, string], minimum: 0, maximum: 4294967295, pattern: '^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$|${}'}
  ratio:
    says: "A part of all: a percentage, or a number from 0 to 1."
    json: {type: [number, string], minimum: 0, maximum: 1, pattern: '^[0-9]+(\.[0-9]+)?%$|${}'}
  id:
    called: node
    says: "A node: its id or its name."
    json: {type: [integer, string], minimum: 1, maximum: 4294967295, pattern: '^(?!(all|qnetd)$)[^ ,;#]*[A-Za-z][^ ,;#]*$|${}'}
  nodeid:
    called: node
    says: The id of a node, there or not, or the name of a node.
    json: {type: [integer, string], minimum: 0, maximum: 4294967295, pattern: '^(?!(all|qnetd)$)[^ ,;#]*[A-Za-z][^ ,;#]*$|${}'}
  idList:
    called: list of nodes
    says: A list of nodes, none twice.
    json: {type: [array, string], items: id, uniqueItems: true, pattern: "${}"}
  nodes:
    says: "`all`, one node, or a list of nodes, each by its id or its name."
    json: {type: [integer, array, string], minimum: 1, maximum: 4294967295, items: id, uniqueItems: true, pattern: '^(?!qnetd$)[^ ,;#]*[A-Za-z][^ ,;#]*$|${}'}
  machine:
    called: node
    says: "A node, by id or name, or `qnetd`: the server of quorum devices."
    json: {type: [integer, string], minimum: 1, maximum: 4294967295, pattern: '^(?!all$)[^ ,;#]*[A-Za-z][^ ,;#]*$|${}'}
  machines:
    called: nodes
    says: "`all` nodes, one node, `qnetd` (the server of quorum devices), or a list of nodes and `qnetd`."
    json: {type: [integer, array, string], minimum: 1, maximum: 4294967295, items: machine, uniqueItems: true, pattern: '^[^ ,;#]*[A-Za-z][^ ,;#]*$|${}'}
  machineList:
    called: list of nodes
    says: A list of nodes and `qnetd`, none twice.
    json: {type: [array, string], items: machine, uniqueItems: true, pattern: "${}"}
  groups:
    called: list of groups
    says: "Groups of nodes, whose nodes reach each other; nodes not named form one more. `qnetd` may be in groups, too: nobody else reaches it."
    value: "[machineList] ..768"
  nodelist:
    called: number or list
    says: How many nodes (with the ids 1, 2 and so on), or a list of ids, names and mappings. A name alone gets the next id.
    value: "1..4096 | [node] 1..4096"
  picks:
    called: mapping
    says: Which question, counted from 0, or all others, to what is picked.
    value: "{choice: number}"
  command:
    called: text or list of texts
    says: A program and its arguments, or a text for the shell.
    value: "[text] 1.. | text"
  exitStatus:
    called: number, any or running
    says: An exit status; `any` for a program that has ended, `running` for one that has not.
    value: "0..255 | 'any' | 'running'"
  title:
    called: text
    says: A text that is not empty.
    json: {type: [string, number, boolean], minLength: 1}
  seed:
    called: number or text
    says: A number, or a text that is not empty.
    json: {type: [integer, string, number, boolean], minimum: 0, minLength: 1}
  userName:
    called: name
    says: The name of a user of this machine.
    json: {type: [string, integer], minimum: 0, pattern: '^[A-Za-z0-9_.-]+$|${}'}
  nodeName:
    called: name
    says: A name of letters, digits, `-`, `_` and `.`, with a letter, other than `all` and `qnetd`.
    json: {type: string, maxLength: 255, pattern: '^(?!(all|qnetd)$)[A-Za-z0-9_.-]*[A-Za-z][A-Za-z0-9_.-]*$|${}'}
  clientName:
    called: text
    says: "A client of a node: 1 to 64 bytes, no @."
    json: {type: [string, number, boolean], minLength: 1, maxLength: 64, pattern: '^[^@]*$'}
  deviceName:
    called: text
    says: The name of a quorum device, at most 254 bytes.
    json: {type: [string, number, boolean], maxLength: 254}
  # Names are those of the reader and the core, with or without the prefix of C.
  error:
    called: name
    says: The name of a cs_error_t without CS_ERR_, or with it, or its number.
    names: errors
  faultError:
    called: name
    says: What a connection can bring, and NO_RESOURCES of a full queue.
    names: errors
    only: [TRY_AGAIN, INTERRUPT, NO_MEMORY, ACCESS, LIBRARY, NOT_SUPPORTED, MESSAGE_ERROR, INVALID_PARAM, BAD_HANDLE, NOT_EXIST, EXIST, BUSY, TIMEOUT, TOO_BIG, NAME_TOO_LONG, FAILED_OPERATION, NO_SPACE, NO_RESOURCES]
  trackFlag:
    called: name
    says: A flag of trackstart.
    names: track_flags
    prefix: CS_TRACK_
  trackFlags:
    called: list of names, name or number
    says: A flag, a list of flags, or a number of 32 bits.
    value: trackFlag | [trackFlag]
  infoFlag:
    called: name
    says: A flag of getinfo.
    names: info_flags
    prefix: VOTEQUORUM_INFO_
  infoFlags:
    called: list of names, name or number
    says: A flag, a list of flags, or a number.
    value: infoFlag | [infoFlag]
  nodeState:
    called: member | dead | leaving
    says: "The state of a node: member, dead, leaving, or a number (the device has 0)."
    names: node_states
    prefix: VOTEQUORUM_NODESTATE_
  dispatchType:
    called: ONE | ALL | BLOCKING | ONE_NONBLOCKING | number
    says: How to dispatch, or any number.
    names: dispatch_types
    prefix: CS_DISPATCH_

mappings:
  scenario:
    title: the scenario
    says: "A scenario for votesim: a cluster, what happens to it, and what must come of it. `votesim check` tells more than this schema can."
    keys:
      scenario:
        value: title
        read: text
        required: true
        says: The name of the scenario.
        examples: [minority-loses-quorum]
        manual: |
          The name of the scenario, on one line.
      description:
        value: text | null
        read: text
        says: What the scenario shows.
        examples: [Node 3 is cut off and loses quorum.]
        default: empty
      tags:
        value: "[text] | text"
        called: list of words
        says: Words of yours. The id of a warning of `votesim lint` says that the warning is known and meant.
        examples: [[partition]]
        manual: |
          Words of your choice.
          If the id of a warning of
          .Ql votesim lint
          is among them, this warning does not come.
        default: none
      findings:
        value: "[text]"
        called: list of rules
        says: "Rules that the run breaks: defects of corosync that the scenario is there to show."
        examples: [[I2]]
        manual: |
          Defects of corosync that the scenario is there to show: the ids of the rules that each run breaks.
          votesim names the id of a rule when a run breaks it.
          A broken rule of this list is reported as
          .Ql FINDING ,
          and the run holds.
          If the run does not break the rule, the run fails.
          Hazards, which the manual admits, do not belong here.
        default: none
      matrix:
        value: "{variable: [any] 1..4096} 1.."
        called: mapping
        says: Values to run the scenario with, one run for each combination. `${name}` stands for the value in any text below.
        examples: [{nodes: [3, 4], two_node: [0, 1]}]
        manual: |
          Run the scenario several times, with different values: see
          .Sx MATRIX .
        default: none, one run
      seed:
        value: seed
        says: "Picks another order of events: a number of 64 bits, or a text such as a commit's name. Left out: the usual order."
        examples: [7, 8396682a]
        manual: |
          Pick another order of events, see
          .Sx INTERLEAVINGS .
          Digits are that number, other text is hashed.
          The option
          .Fl -seed
          overrides this key.
        default: none, the usual order
      choices:
        value: choices
        says: Fixes the order of events, choice by choice. Written by `votesim swarm` and `votesim explore`.
        examples: [{order: {3: 1}}]
        manual: |
          Fix the order of events, choice by choice, see
          .Sx INTERLEAVINGS .
        default: none
      cluster:
        value: cluster
        required: true
        says: "The cluster: its nodes and their corosync.conf."
        examples: [{nodes: 3, quorum: {wait_for_all: 1}}]
        manual: |
          The nodes and their configuration, see
          .Sx CLUSTER .
      totem:
        value: totem
        says: "The section totem of corosync.conf: how long rings take."
        examples: [{token: 1s}]
        manual: |
          The timeouts of totem, the protocol that forms rings, see
          .Sx TOTEM AND NETWORK .
      network:
        value: network
        says: Delay and loss on every path between two nodes.
        examples: [{latency: 1ms, loss: 1%}]
        manual: |
          Delay and loss of packets, see
          .Sx TOTEM AND NETWORK .
      programs:
        value: "{name: program}"
        called: mapping of names to programs
        says: Real programs by name; votesim starts them with --programs only.
        examples: [{agent: {node: 3, run: ["./agent", "--verbose"]}}]
        manual: |
          Real programs that steps start on the nodes, see
          .Sx REAL PROGRAMS .
        default: none
      pacemaker:
        value: pacemaker
        says: Run Pacemaker on every node; votesim starts it with --programs only.
        examples: [{cib: cib.xml, fencing: votesim}]
        manual: |
          Run Pacemaker on every node, see
          .Sx REAL PROGRAMS .
        default: no Pacemaker
      always:
        value: always
        says: What must hold at every moment, from the end of the first step to the end of the run.
        examples: [{split_brain: false}]
        manual: |
          What must hold at every moment, from the end of the first step to the end of the run, see
          .Sx EXPECTATIONS .
        default: nothing
      steps:
        value: "[step | 'heal'] 1..10000"
        called: list
        required: true
        says: What happens, step by step.
        examples: [[{start: all}]]
        manual: |
          What happens, see
          .Sx STEPS .

  cluster:
    title: cluster
    says: "The cluster: its nodes and their corosync.conf."
    rules: {anyOf: [{required: [nodes]}, {required: [corosync_conf]}], dependencies: {'corosync_conf': {not: {anyOf: [{required: [quorum]}, {required: [nodelist]}]}}}, if: {not: {required: [capacity]}}, then: {properties: {nodes: {maximum: 384, maxItems: 384}}}}
    keys:
      nodes:
        value: nodelist
        says: How many nodes, or a list of them.
        examples: [3, [{nodeid: 9, quorum_votes: 2}], [db1, db2, db3]]
        manual: |
          The number of nodes, whose ids are then 1, 2, and so on; or a list of ids, names and mappings, see
          .Sx Nodes .
          At most
          .Cm capacity .
          Required, unless
          .Cm corosync_conf
          has a nodelist.
      capacity:
        value: "1..4096"
        says: "How many nodes the cluster may have: 384 when left out, as in corosync."
        examples: [1000]
        manual: |
          The largest number of nodes, with those that a
          .Cm reload
          adds; 1 to 4096.
          corosync has room for 384 nodes.
          With more nodes all rules still apply, but there is no real cluster to compare with.
          The time for a change grows with the cube of the number of nodes: with 1000 nodes a change takes seconds.
        default: 384
      nodelist:
        value: boolean
        says: "false: corosync.conf has no nodelist; quorum.expected_votes says how many votes there are. corosync 3 does not start so, and the run says that."
        examples: [false]
        manual: |
          .Ql false :
          the configuration has no nodelist, and
          .Cm expected_votes
          must say how many votes there are.
          corosync 3 does not start with such a file, and the run says so.
          Default:
          .Ql true .
      quorum:
        value: quorum
        says: The section quorum.
        examples: [{wait_for_all: 1}]
        manual: |
          The section quorum of corosync.conf, see
          .Sx The quorum section .
        default: "empty, which means corosync's defaults"
      corosync_conf:
        value: text
        called: path
        says: A corosync.conf to read instead, relative to this file.
        examples: [corosync.conf]
        manual: |
          Read this corosync.conf, instead of
          .Cm quorum
          and
          .Cm nodelist .
          A relative path begins at the folder of the scenario's file.
          votesim reads the nodelist, in which every node needs its nodeid; the quorum section; and the timeouts of totem that are listed below.
          If corosync refuses the file, the nodes end at their start, with corosync's error message.
      stored_expected_votes:
        value: "{node: 1..4294967295}"
        says: "For expected_votes_tracking: by node, the number that is stored before the node first starts."
        examples: [{1: 7}]
        manual: |
          The tracked expected votes that a node has on its disk before its first start, as if the cluster had run before.
          Used with
          .Cm expected_votes_tracking .
        default: nothing is stored
      qnetd:
        value: boolean
        says: "true: a corosync-qdevice on every node votes by itself, and one corosync-qnetd serves all; needs quorum.device. With a corosync_conf whose device has the model net it is true unless a step makes a device's library call."
        examples: [false]
        manual: |
          .Ql true :
          corosync-qdevice runs on every node, and one corosync-qnetd serves all of them, see
          .Sx QUORUM DEVICES .
          Needs
          .Cm device
          in the quorum section.
          Default:
          .Ql false ;
          but
          .Ql true
          with a
          .Cm corosync_conf
          whose device has the model net, unless a step makes a library call of a device.
      quirks:
        value: "{quirk: boolean}"
        called: mapping of names to bool
        says: Single points in which corosync departs from its manual, on or off. reports/manual/defects.md lists them.
        examples: [{record-order: false}]
        manual: |
          Quirks are points in which corosync differs from its manual.
          .Ql false
          switches a quirk off,
          .Ql true
          on, see
          .Sx QUIRKS .
          Default: as
          .Cm profile
          says.
      profile:
        value: "'daemon' | 'documented'"
        read: text
        says: "daemon: as corosync does it, the default. documented: as the manual says, with all quirks off."
        examples: [documented]
        manual: |
          .Ql daemon :
          like corosync 3.1.7, every quirk on.
          .Ql documented :
          like its manual, every quirk off.
          Default:
          .Ql daemon .

  node:
    title: a node
    says: A node of the nodelist.
    short: id
    rules: {anyOf: [{required: [nodeid]}, {required: [name]}]}
    keys:
      nodeid:
        value: "1..4294967295"
        says: The id of the node; without it the node gets the next id.
        examples: [9]
        manual: |
          1 to 4294967295.
          Default, for a node with a name: one more than the highest id so far.
      name:
        value: nodeName
        read: other
        says: The name of the node, for steps and for what votesim prints.
        examples: [db1]
        manual: |
          Letters, digits, and the characters
          .Ql - ,
          .Ql _
          and
          .Ql \&. ,
          with at least one letter.
        default: none
      quorum_votes:
        value: number
        says: The votes of the node; 1 when left out.
        examples: [2]
      quorum:
        value: quorum
        says: Keys of quorum that differ in the corosync.conf of this node.
        examples: [{wait_for_all: 0}]
        manual: |
          Keys of the quorum section that differ in the corosync.conf of this node.
        default: none

  quorum:
    title: quorum
    says: corosync.conf's section quorum with its own keys and defaults, votequorum(5).
    keys:
      provider:
        value: "'corosync_votequorum'"
        called: text
        read: text
        says: Always corosync_votequorum.
        examples: [corosync_votequorum]
        manual: |
          .Ql corosync_votequorum ,
          which is the default.
      expected_votes:
        value: number
        says: Expected votes; the votes of the nodelist when left out.
        examples: [3]
      two_node:
        value: switch
        says: In a cluster of two nodes one node has quorum.
        examples: [1]
        default: 0
      wait_for_all:
        value: switch
        says: A node that starts has no quorum before it has seen all nodes once.
        examples: [1]
        manual: |
          A node that starts has no quorum before it has seen all nodes once.
          Default: as
          .Cm two_node .
      auto_tie_breaker:
        value: switch
        says: One half of an even split stays quorate.
        examples: [1]
        default: 0
      auto_tie_breaker_node:
        value: text | [id]
        called: lowest | highest | node | list of nodes
        says: "Which half: that of the lowest node, of the highest, or of the first node of this list."
        examples: [lowest, [3, 1]]
        default: lowest
      last_man_standing:
        value: switch
        says: Expected votes are lowered when nodes are lost, to those that are left.
        examples: [1]
        default: 0
      last_man_standing_window:
        value: millis
        says: How long last_man_standing waits before it lowers expected votes; 10 s when left out.
        examples: [20000, 20s]
      allow_downscale:
        value: switch
        says: A clean leave lowers expected votes.
        examples: [1]
        default: 0
      expected_votes_tracking:
        value: switch
        says: The highest expected votes are stored, also when the node restarts.
        examples: [1]
        manual: |
          The highest expected votes are stored, also when the node restarts.
          Default: 0; with
          .Cm allow_downscale ,
          1.
      votes:
        value: number
        says: A node's own votes where there is no nodelist.
        examples: [1]
        manual: |
          The votes of each node if there is no nodelist.
        default: 1
      device:
        value: device
        says: The quorum device.
        examples: [{model: net, votes: 1}]
        manual: |
          The quorum device, with the keys below.
        default: none

  device:
    title: device
    says: The quorum device, as corosync.conf's quorum.device.
    keys:
      model:
        value: text
        says: A device is configured when this is not empty.
        examples: [net]
        manual: |
          If this text is given and not empty, there is a quorum device.
      votes:
        value: number
        says: "The votes of the device; left out: the number of nodes less one."
        examples: [1]
      timeout:
        value: millis
        says: The device must report within this time, or its vote is lost; 10 s when left out.
        examples: [10000, 10s]
        manual: |
          The vote of a device counts for this time after each poll.
        default: 10000
      sync_timeout:
        value: millis
        says: The same while a sync waits for the device; 30 s when left out.
        examples: [30s]
        manual: |
          The longest time that a sync waits for a poll.
        default: 30000
      net:
        value: net
        says: "Where corosync-qdevice finds its server, and how the server decides. Used with `qnetd: true`."
        examples: [{algorithm: ffsplit, tie_breaker: lowest}]
        manual: |
          Settings of corosync-qdevice, used if
          .Cm qnetd
          is true, see
          .Sx QUORUM DEVICES .
          Otherwise they have no effect, because the scenario itself makes the device's library calls.
      heuristics:
        value: heuristics
        says: "Commands that check a node, any number of `exec_NAME`. The step `heuristics` sets their results. Used with `qnetd: true`."
        examples: [{mode: on, exec_ping: ping}]
        told_with: net

  net:
    title: net
    says: What corosync-qdevice reads of quorum.device.net.
    keys:
      host:
        value: text
        says: The address of the server. It changes nothing here, and may be left out.
        examples: [qnetd]
        manual: |
          These are checked, but have no effect.
          Default of the host:
          .Ql qnetd .
      port:
        value: text
        says: The port of the server; 5403 when left out.
        examples: [5403]
        told_with: host
      algorithm:
        value: text
        called: ffsplit | lms | 2nodelms | test
        says: "How the server chooses the part that gets its vote: ffsplit, lms, 2nodelms or test; ffsplit when left out."
        examples: [ffsplit]
        manual: |
          How the server chooses the part that gets its vote.
          Default: ffsplit, which needs
          .Cm votes : No 1 .
      tie_breaker:
        value: text
        called: lowest | highest | id
        says: "Which of two equal parts gets the vote: the one with the lowest node, the highest node, or this node; lowest when left out."
        examples: [lowest, 2]
        manual: |
          The node whose part gets the vote when two parts are equal.
        default: lowest
      connect_timeout:
        value: millis
        says: How long the device tries to connect before it begins anew; 0.8 of its timeout when left out.
        examples: [8s]
      keep_active_partition_tie_breaker:
        value: text
        called: on | off
        says: Of two equal parts the one that had the vote keeps it, whatever the tie breaker; on when left out.
        examples: [off]
        manual: |
          When two parts are equal, the part that had the vote keeps it.
        default: on
      tls:
        value: text
        says: Changes no decision.
        examples: [on]
        told_with: host
      force_ip_version:
        value: text
        says: Changes no decision.
        examples: [0]
        told_with: host

  heuristics:
    title: heuristics
    says: What corosync-qdevice reads of quorum.device.heuristics.
    rules: {patternProperties: {'^exec_.': {'$ref': "#/definitions/text"}}}
    keys:
      mode:
        value: text
        called: on | sync | off
        says: "on: when rings change and at intervals; sync: when rings change; off, the default."
        examples: [on]
        manual: |
          When the commands run: when rings change and at intervals, when rings change, or never.
        default: off
      timeout:
        value: millis
        says: How long the commands may take when they run at intervals; half of the device's timeout when left out. Later they have failed.
        examples: [5s]
        manual: |
          How long the commands may take at intervals, and when rings change.
      sync_timeout:
        value: millis
        says: The same when rings change; half of the device's sync_timeout when left out.
        examples: [15s]
        told_with: timeout
      interval:
        value: millis
        says: How often they run; 3 times the device's timeout when left out.
        examples: [30s]
        manual: |
          How often they run with the mode on.
        default: "3 times the device's timeout"

  totem:
    title: totem
    says: "corosync.conf's section totem: timing of rings."
    keys:
      token:
        value: millis
        says: How long a ring waits for its token before it looks for lost nodes; 3 s when left out. `token_coefficient` is added.
        examples: [1s, 3000]
        manual: |
          A ring waits this long for its token before it looks for lost nodes.
          The timeout in force at a node is computed from this value,
          .Cm token_coefficient
          and the number of nodes in its file, each time that the node reads the file.
          If members of a ring have read different files, the shortest timeout and the shortest consensus count.
        default: 3000
      token_coefficient:
        value: millis
        says: Added to token for each node beyond two; 650 ms when left out.
        examples: [0ms]
        manual: |
          Added to
          .Cm token
          for each node of the nodelist beyond two.
        default: 650
      consensus:
        value: millis
        says: Consensus timeout; 1.2 times the token in force when left out.
        examples: [1200ms]
        manual: |
          The time from then until the other nodes form a new ring.
        default: 1.2 times the token timeout in force
      join:
        value: millis
        says: Join timeout; 50 ms when left out.
        examples: [50ms]
        manual: |
          The time from a start or a clean stop to the new ring.
        default: 50
      merge:
        value: millis
        says: Merge timeout; 200 ms when left out.
        examples: [200ms]
        manual: |
          The time from the healing of the network to a common ring.
        default: 200
      token_retransmits_before_loss_const:
        value: number
        says: How often the token is sent again before it counts as lost; 4 when left out.
        examples: [10]
        manual: |
          How many times the token is sent again before it counts as lost: the timeout is divided into this many parts.
        default: 4
      token_retransmit:
        value: millis
        says: How long a node waits for the token before it sends the token again; computed from `token` when left out.
        examples: [200ms]
      hold:
        value: millis
        says: How long a ring without messages holds its token in each round; computed from `token` when left out.
        examples: [180ms]
        manual: |
          A ring without messages keeps its token for this time in each round.
          A sync that waited for a quorum device goes on when the token comes.
          Default: computed from
          .Cm token_retransmit .

  network:
    title: network
    says: What every path of the network does.
    keys:
      latency:
        value: duration
        says: One way; 100 us when left out.
        examples: [1ms]
        manual: |
          How long a packet takes, one way.
        default: 100us
      jitter:
        value: duration
        says: At most so much more, drawn for each packet.
        examples: [200us]
        manual: |
          Each packet takes up to this much longer, drawn evenly.
        default: 0
      loss:
        value: ratio
        says: The part of packets that is lost.
        examples: [1%, 0.01]
        manual: |
          The part of packets that is lost.
          Totem sends lost packets again, but rings break by chance, as those of real clusters do.
        default: 0

  choices: # in the order of enum choice_kind
    title: choices
    says: Which questions do not fall to the lowest.
    keys:
      order:
        value: picks
        says: The node whose message is delivered next.
        examples: [{3: 1}]
      move:
        value: picks
        says: Which nodes move to the next ring together.
        examples: [{3: 1}]
        manual: |
          The nodes that move to the next ring together.
      contact:
        value: picks
        says: When two rings find each other.
        examples: [{3: 1}]
        manual: |
          When two rings find each other: 0 after the merge timeout, 1 and 2 during a sync, 3 as late as a lost member would be noticed.
      join:
        value: picks
        says: Whether a node that starts forms a ring alone first.
        examples: [{3: 1}]
        manual: |
          A node that starts: 0 forms a ring alone first, 1 joins the others at once.
          A node that was paused for longer than the token timeout: 0 does what real daemons mostly do, 1 does the opposite.
          In most cases a real daemon joins the others at once if it has the lowest id or is one of up to four members, and else forms a ring alone first.
      recover:
        value: picks
        says: How many messages are lost with their senders.
        examples: [{3: 1}]
        manual: |
          How many messages of the old ring are lost with their senders.
      wake:
        value: picks
        says: How long until a client dispatches, in steps of 100 us.
        examples: [{3: 1}]
        manual: |
          How long a client waits before it dispatches, in steps of 100 us.
      exit:
        value: picks
        says: Whether clients of a daemon that stops still read its last messages.
        examples: [{3: 1}]
        manual: |
          A daemon that stops: 0 is gone before its clients read its last messages, 1 is gone after that.
      stop:
        value: picks
        says: How long a clean stop takes.
        examples: [{3: 1}]
        manual: |
          A clean stop: 0 takes a moment, 1 takes so long that other nodes notice an earlier stop before this one.
      turn:
        value: picks
        says: Whether a node's part of the sync comes a token round later.
        examples: [{3: 1}]
        manual: |
          The turn of a node in a sync: 0 at once, 1 a token round later.
      mover:
        value: picks
        says: Whether a node moves to the next ring, where several may.
        examples: [{3: 1}]
        manual: |
          One node, when
          .Cm move
          lets any set of nodes move: 0 moves, 1 stays.
      token:
        value: picks
        says: Whether the messages of a new ring go round it.
        examples: [{3: 1}]
        manual: |
          The messages of a new ring: 0 in any order, 1 round the ring, beginning with its third last member.
      release:
        value: picks
        says: "When a sync that was released goes on: as the token comes, at once, or a token round later."
        examples: [{3: 1}]
        manual: |
          When a sync that waited for a quorum device goes on: 0 when the token comes next (an idle ring holds the token for a while in each round), 1 at once, 2 a token round later.
      program:
        value: picks
        says: Which thread of real programs goes on, where several can.
        examples: [{3: 1}]
        manual: |
          The thread of real programs that goes on, where several can.
      packet:
        value: picks
        says: What befalls a packet between real daemons.
        examples: [{3: 1}]
        manual: |
          A packet between real daemons
          .Pq Fl -real :
          0 arrives as the network has it, 1 is lost, 2 comes twice, 3 comes 1 ms later than it would, 4 100 ms, and 5 a second later, behind others that were sent after it.

  step:
    title: a step
    says: One verb, and what modifies it.
    keys:
      name:
        value: text
        says: A name for reports.
        examples: [node 3 is cut off]
        manual: |
          The name of the step in reports, instead of the verb.
      at:
        value: duration
        says: Begin at this virtual time, counted from the start of the run, settled or not.
        examples: [10s]
        manual: |
          Begin the step at this time after the start of the run, settled or not.
          If the steps before take longer, the step begins as soon as they are done.
          If they must take longer, for example because of a
          .Cm wait ,
          the time is refused as a mistake.
      after:
        value: duration
        says: Begin so long after the step before, settled or not.
        examples: [5ms]
        manual: |
          Begin the step this long after the beginning of the step before, settled or not.
      settle:
        value: boolean
        says: Whether to wait until the cluster has settled; true unless at or after is given.
        examples: [false]
        manual: |
          .Ql false :
          begin the step at once when the step before has been done.
          .Ql true
          with
          .Cm at
          or
          .Cm after :
          begin the step when this time has come and the cluster has settled.
          Default:
          .Ql true ;
          with
          .Cm at
          or
          .Cm after ,
          .Ql false .
      expect:
        value: expect
        says: What must be so when the step is over. May also stand alone, as a step of its own.
        examples: [{quorate: {all: true}}]
        manual: |
          What must be true when the step ends, see
          .Sx EXPECTATIONS .
      start:
        group: Nodes
        value: start
        says: Boot nodes, one after the other, each settled before the next.
        examples: [all, [1, 2], {nodes: [1, 2], together: true}]
        manual: |
          Boot nodes one after the other; each has settled before the next one boots.
          .Ql all
          means every node that has a corosync.conf at this step.
          As a mapping:
          .Brq Cm nodes : No \&... , Cm together : true
      stop:
        group: Nodes
        value: stop
        says: Stop daemons cleanly; what is on disk stays.
        examples: [3, {nodes: [3], wipe: true}]
        manual: |
          Stop corosync cleanly.
          As a mapping:
          .Brq Cm nodes : No \&... , Cm wipe : true
      crash:
        group: Nodes
        value: crash
        says: Power loss; what is on disk stays.
        examples: [3, {node: 2, packet: 77}]
        manual: |
          Power loss.
          As a mapping:
          .Brq Cm nodes : No \&... , Cm wipe : true , Cm packet : No 77
          After both, the disk still has the tracked expected votes and the ring sequence.
      restart:
        group: Nodes
        value: restart
        says: Stop nodes cleanly and start them again, one after the other.
        examples: [1, all, {node: 1, down: 2m}]
        manual: |
          Stop corosync cleanly and start it again, one node after the other; the cluster has settled before each start, and before the next node stops.
          As a mapping:
          .Brq Cm node : No \&... , Cm down : No 2m
      kill:
        group: Nodes
        value: kill
        says: "Processes die, but their machine lives: corosync and all clients of a node, or one client."
        examples: [3, {node: 1, client: a}]
        manual: |
          All processes of these nodes die, but the machines go on.
          So connections end at once, and not after a silence as with
          .Cm crash .
          The mapping
          .Brq Cm node : No \&... , Cm client : No \&...
          kills the process of one client.
      pause:
        group: Nodes
        value: machines
        read: other
        says: The daemon stands still, as after SIGSTOP.
        examples: [2]
        manual: |
          Corosync stands still, as after SIGSTOP, and goes on.
          Calls to a paused corosync wait.
          Timers that ran out during the pause act after it.
          If members of its ring have gone meanwhile, the node waits for them until the consensus timeout is over, and all that it reaches wait, too.
      resume:
        group: Nodes
        value: machines
        read: other
        says: The daemon goes on.
        examples: [2]
        told_with: pause
      partition:
        group: Network
        value: groups
        says: A network split. A node in two groups reaches both.
        examples: [[[1, 2], [3]], [[1, 3], [2, 3]]]
        manual: |
          Split the network.
          A group is a list of nodes that reach each other, and nobody outside.
          A node in two groups reaches both, and these groups do not reach each other, as two sites with an arbiter.
          Nodes that are in no group form one more group.
          A node that is down may be in a group, too: it starts there.
          A new partition replaces the old one.
      heal:
        group: Network
        value: "'all' | null"
        says: One network again. `heal` alone says the same.
        examples: [all, null]
        manual: |
          One network again; every path is as
          .Cm network
          says.
          .Ql heal
          alone says the same.
      link:
        group: Network
        value: link
        says: Change single directions of paths, or all paths between groups.
        examples: [{from: 1, to: 2, up: false}, {between: [[1], [2, 3]], loss: 30%}]
        manual: |
          Change the paths between nodes, with the keys below.
      reload:
        group: Configuration
        value: reload
        says: Write new settings into corosync.conf, then run corosync-cfgtool -R.
        examples: [{quorum: {two_node: 1}}, {on: [2]}]
        manual: |
          Write a new configuration and reload it, with the keys below.
          If the new nodelist leaves out a running node, this node is out of totem, as with real daemons.
          The other nodes form a ring without it, and later reloads do not reach it.
          The node itself reads the rest of its new file, as a node without a nodelist.
      cancel_wait_for_all:
        group: Configuration
        value: nodes
        read: other
        says: Set the cmap key quorum.cancel_wait_for_all.
        examples: [1]
        manual: |
          Set the cmap key quorum.cancel_wait_for_all on these nodes.
      wait:
        group: Time
        value: duration
        read: other
        says: Let virtual time pass.
        examples: [2s]
        manual: |
          Let time pass.
      repeat:
        group: Time
        value: repeat
        says: Steps that happen several times. `expect` beside it is about the moment after the last round.
        examples: [{times: 5, steps: [{partition: [[1], [2, 3]]}, {heal: all, after: 500ms}]}]
        manual: |
          Do several steps again and again, with the keys below.
          .Cm at , after
          and
          .Cm settle
          beside it are about the beginning of the first round, and
          .Cm expect
          is about the end of the last one.
      qdevice_start:
        group: Quorum devices that vote by themselves
        value: nodes
        read: other
        says: Start corosync-qdevice again after it was stopped or killed. It starts by itself when its node starts.
        examples: [1]
        manual: |
          corosync-qdevice starts on these nodes, ends cleanly, or dies without telling corosync.
      qdevice_stop:
        group: Quorum devices that vote by themselves
        value: nodes
        read: other
        says: Stop corosync-qdevice cleanly. It stays away until qdevice_start.
        examples: [1]
        told_with: qdevice_start
      qdevice_kill:
        group: Quorum devices that vote by themselves
        value: nodes
        read: other
        says: corosync-qdevice dies, and corosync is not told. It stays away until qdevice_start.
        examples: [1]
        told_with: qdevice_start
      qdevice_pause:
        group: Quorum devices that vote by themselves
        value: nodes
        read: other
        says: corosync-qdevice hangs. Its vote runs out, and the server gives it up.
        examples: [1]
        manual: |
          corosync-qdevice hangs on these nodes, or goes on.
      qdevice_resume:
        group: Quorum devices that vote by themselves
        value: nodes
        read: other
        says: corosync-qdevice goes on.
        examples: [1]
        told_with: qdevice_pause
      heuristics:
        group: Quorum devices that vote by themselves
        value: "{node: 'pass' | 'fail' | outcome}"
        called: mapping of nodes to pass or fail
        says: Whether the commands that check a node succeed, from now on, and how long they take.
        examples: [{1: fail}, {1: {says: pass, takes: 2s}}]
        manual: |
          The result of the node's commands from now on.
          With a mapping, such as
          .Li "{says: pass, takes: 2s}" ,
          also how long they take.
      run:
        group: Real programs
        value: run
        called: name | mapping
        says: Start a real program of `programs`, or run a command on a node until the command ends.
        examples: [agent, {node: 1, command: corosync-quorumtool -s}]
        manual: |
          With a name: start this program.
          With a mapping of the keys below: run a command; the step ends when the command has ended.
      signal:
        group: Real programs
        value: "{name: text} 1..1"
        called: mapping of programs to signals
        says: Send a signal to a real program.
        examples: [{agent: TERM}]
        manual: |
          Send a signal such as
          .Ql TERM .
      fail:
        group: Real programs
        value: fail
        called: resource | mapping
        says: A resource of Pacemaker fails on the node that has it.
        examples: [database, {resource: database, times: 3}, {resource: database, action: stop, times: cleanup}]
        manual: |
          A resource of Pacemaker, played by a stand-in, fails on the node that has it: it dies, once.
          With a mapping of the keys below: another action fails, or more often.
      fault:
        group: Clients and their faults
        value: fault
        says: The next library call meets an error.
        examples: [{node: 1, client: a, call: getinfo, error: TRY_AGAIN}]
        manual: |
          The next matching library call of this client gets an error from the transport.
      inject:
        group: Clients and their faults
        value: inject
        says: Put a message on the ring that no votequorum would send.
        examples: [{node: 1, kind: nodeinfo, about: 2, votes: 7}]
        manual: |
          Put a message on the ring that no votequorum would send: a forged message, or one of another version.
          Every node must ignore the message; if a node does not, the run ends with an internal error.
      initialize:
        group: Connections
        value: initialize
        says: "votequorum_initialize: make the connection."
        examples: [{node: 1, client: a}]
      finalize:
        group: Connections
        value: finalize
        says: "votequorum_finalize: close the connection."
        examples: [{node: 1, client: a}]
      dispatch:
        group: Connections
        value: dispatch
        says: "votequorum_dispatch: make the callbacks that are due."
        examples: [{node: 1, client: a}]
      fd_get:
        group: Connections
        value: fd_get
        says: "votequorum_fd_get: the file descriptor to poll."
        examples: [{node: 1, client: a}]
      context_get:
        group: Connections
        value: context_get
        says: "votequorum_context_get: ask for the connection's context."
        examples: [{node: 1, client: a}]
      context_set:
        group: Connections
        value: context_set
        says: "votequorum_context_set: set the connection's context."
        examples: [{node: 1, client: a, context: 42}]
      getinfo:
        group: Questions and votes
        value: getinfo
        says: "votequorum_getinfo: ask what the daemon knows of a node and of quorum."
        examples: [{node: 1, client: a}]
      getquorate:
        group: Questions and votes
        value: getquorate
        says: "quorum_getquorate: ask whether the node may act."
        examples: [{node: 1, client: pacemaker}]
      setexpected:
        group: Questions and votes
        value: setexpected
        says: "votequorum_setexpected: set expected votes, on every node."
        examples: [{node: 1, client: a, votes: 3}]
      setvotes:
        group: Questions and votes
        value: setvotes
        says: "votequorum_setvotes: set a node's votes."
        examples: [{node: 1, client: a, of: 2, votes: 2}]
      trackstart:
        group: Tracking
        value: trackstart
        says: "votequorum_trackstart: ask for callbacks, once or at every change."
        examples: [{node: 1, client: a, flags: [CHANGES], context: 42}]
      trackstop:
        group: Tracking
        value: trackstop
        says: "votequorum_trackstop: ask for no more callbacks."
        examples: [{node: 1, client: a}]
      qdevice_register:
        group: Quorum device
        value: qdevice_register
        says: "votequorum_qdevice_register: make a quorum device known to its node."
        examples: [{node: 1, client: q, name: qdevice}]
      qdevice_unregister:
        group: Quorum device
        value: qdevice_unregister
        says: "votequorum_qdevice_unregister: take it away again."
        examples: [{node: 1, client: q, name: qdevice}]
      qdevice_update:
        group: Quorum device
        value: qdevice_update
        says: "votequorum_qdevice_update: give it another name."
        examples: [{node: 1, client: q, name: qdevice, new_name: other}]
      qdevice_poll:
        group: Quorum device
        value: qdevice_poll
        says: "votequorum_qdevice_poll: tell the daemon in time that it is alive, and whether it votes."
        examples: [{node: 1, client: q, name: qdevice, cast_vote: 1}]
      qdevice_master_wins:
        group: Quorum device
        value: qdevice_master_wins
        says: "votequorum_qdevice_master_wins: turn master_wins on or off."
        examples: [{node: 1, client: q, name: qdevice, allow: 1}]

  repeat:
    title: repeat
    says: Steps to repeat.
    keys:
      times:
        value: "1..10000"
        required: true
        says: How many rounds.
        examples: [5]
        manual: |
          How many rounds there are.
      steps:
        value: "[step | 'heal'] 1..10000"
        called: list
        required: true
        says: The steps of each round.
        examples: [[{partition: [[1], [2, 3]]}, {heal: all, after: 500ms}]]
        manual: |
          The steps of each round, at least one.
          With all rounds a scenario has at most 10000 steps.

  start:
    title: start
    says: Nodes to boot.
    short: machines
    keys:
      nodes:
        value: machines
        required: true
        says: The nodes.
        examples: [all]
      together:
        value: boolean
        says: All at the same moment, not one after the other.
        examples: [true]
        manual: |
          Boot all of them at the same moment.
        default: "false"

  stop:
    title: stop
    says: Nodes to stop.
    short: machines
    keys:
      nodes:
        value: machines
        required: true
        says: The nodes.
        examples: [[1]]
      wipe:
        value: boolean
        says: What is stored on the node's disk is lost.
        examples: [true]
        manual: |
          The data on the disk are lost.
        default: "false"

  crash:
    title: crash
    says: Nodes that lose their power.
    short: machines
    rules: {oneOf: [{required: [node]}, {required: [nodes]}]}
    keys:
      node:
        value: machines
        says: The node, or several.
        manual: One of both is required.
        examples: [3]
      nodes:
        value: machines
        says: The same as `node`.
        examples: [[1, 2]]
        told_with: node
      wipe:
        value: boolean
        says: What is stored on the node's disk is lost.
        examples: [true]
        manual: |
          The data on the disk are lost.
        default: "false"
      packet:
        value: 1..1000000
        says: After so many packets that corosync has sent since the step began; with votesim run --real.
        examples: [77]
        manual: |
          It happens after so many packets that the node's corosync has sent since the step began.
          Only real daemons send packets:
          .Fl -real .
        default: at once

  restart:
    title: restart
    says: Nodes to restart.
    short: machines
    rules: {oneOf: [{required: [node]}, {required: [nodes]}]}
    keys:
      node:
        value: machines
        says: The node, or several.
        manual: One of both is required.
        examples: [3]
      nodes:
        value: machines
        says: The same as `node`.
        examples: [[1, 2]]
        told_with: node
      down:
        value: duration
        says: How long each node is down; until the others have settled when left out.
        examples: [2m]
        manual: |
          How long each node is down.
        default: until the other nodes have settled

  link:
    title: link
    says: Paths between nodes.
    rules: {anyOf: [{required: [loss]}, {required: [latency]}, {required: [up]}], oneOf: [{required: [from, to]}, {required: [between]}]}
    keys:
      from:
        value: machines
        says: The sender, or several.
        examples: [1]
        manual: |
          The senders and the receivers: one direction of each path.
      to:
        value: machines
        says: The receiver, or several.
        examples: [2]
        told_with: from
      between:
        value: "[machines] 2..768"
        called: list of groups
        says: "Instead of `from` and `to`: every path from a node of one group to a node of another, in both directions."
        examples: [[[1, 2], [3]]]
        manual: |
          Both directions of each path from a node of one group to a node of another, as in
          .Ql [[db1, db2], [db3, db4]] .
          Either this key or
          .Cm from
          and
          .Cm to
          are required.
      loss:
        value: ratio
        says: The part of packets that is lost on this path.
        examples: [50%]
        manual: |
          The part of packets that is lost.
      latency:
        value: duration
        says: How long a packet takes.
        examples: [5ms]
      up:
        value: boolean
        says: "false: nothing passes."
        examples: [false]
        manual: |
          .Ql false :
          no packet arrives, as with a loss of 100%.

  reload:
    title: reload
    says: A new corosync.conf on every node, read again by those named.
    keys:
      quorum:
        value: quorum
        says: "The new section quorum; left out: as before."
        examples: [{expected_votes: 5}]
        manual: |
          Replaces the whole quorum section in the file of every node.
          If its
          .Cm device
          has neither
          .Cm net
          nor
          .Cm heuristics ,
          both stay as they were.
        default: no change
      nodes:
        value: nodelist
        says: The new nodelist. Nodes that are new in it can be started from now on.
        examples: [4]
        manual: |
          Replaces the nodelist in the file of every node, and the keys that only single nodes have.
          A node that is new in this list can be started from this step on.
        default: no change
      on:
        value: nodes
        says: The nodes that get the new file and read it, first the one where the command was run; every node when left out.
        examples: [[1]]
        manual: |
          The nodes that read the new file.
          A reload reaches all nodes of a ring: the others read the file that they have again, and get the new one after that.
          In each partition, the first node of this list is the one where
          .Ic corosync-cfgtool -R
          was called: it tells the others, and its own messages come last.
          A node in a sync refuses to reload and keeps its old settings, for example while a quorum device holds the sync.
        default: every node
      totem:
        value: totem
        says: "The new section totem; left out: as before."
        examples: [{token: 5s}]
        manual: |
          Replaces the totem section in the file of every node.
          Each node that reads the file computes its timeouts anew, as it also does when the number of nodes changes.
        default: no change
      refused:
        value: "'parse' | 'totem'"
        says: "corosync refuses the new file: `parse` for a typo, `totem` for a time out of range. Running nodes keep their settings, and no node starts with this file. What else changes: votesim-scenario(5)."
        examples: [parse]
        manual: |
          corosync refuses this file: because of a typo
          .Pq Ql parse ,
          or because a time of totem is out of range
          .Pq Ql totem .
          No running node takes the new settings, and no node starts with this file.
          But a refused reload has side effects, as in corosync.
          After
          .Ql parse ,
          nodes that have read the file ignore
          .Cm cancel_wait_for_all
          until a later reload succeeds.
          After
          .Ql totem ,
          these nodes have lost their place in the nodelist and the keys that are not in the file; the next change of a quorum key makes votequorum read what is left.

  client_keys:
    says: Where a client is named it may be made.
    keys:
      node:
        value: id
        required: true
        says: The node that the client runs on.
        examples: [1]
      client:
        value: clientName
        says: The name of a connection to that node. Its first use opens the connection; `client` when left out.
        examples: [a]
        manual: |
          The name of the client, 1 to 64 bytes without @.
          If clients of two nodes have the same name, expectations name them
          .Ar name Ns @ Ns Ar node .
        default: client

  call_keys:
    says: The options of a client count at its first use.
    begins_with: client_keys
    keys:
      dispatch:
        value: "'manual' | 'auto'"
        called: auto | manual
        read: text
        says: "Only at the client's first use. manual: the client dispatches only when a step says so."
        examples: [manual]
        manual: |
          .Ql auto :
          the client calls dispatch with type ALL whenever a notification waits.
          .Ql manual :
          the client dispatches only when a step says so.
        default: auto
      callbacks:
        value: "['nodelist' | 'quorum' | 'expected_votes']"
        called: list of nodelist, quorum, expected_votes
        says: "Only at the client's first use: which callbacks the client has; the others are NULL."
        examples: [[quorum, nodelist]]
        manual: |
          The callbacks that the client has; the others are NULL.
        default: all three
      slow:
        value: duration
        says: "Only at the client's first use: how long the client waits before each dispatch."
        examples: [50ms]
        manual: |
          The client waits this long before each dispatch.
        default: 0
      in_callback:
        value: "'none' | 'getinfo' | 'qdevice_poll' | 'finalize' | 'trackstop'"
        read: text
        says: "Only at the client's first use: the call that the client makes inside each nodelist and quorum callback."
        examples: [qdevice_poll]
        manual: |
          The call that the client makes inside each of its nodelist and quorum callbacks.
          getinfo asks about the node itself.
          qdevice_poll casts a vote, with the name of the client's last qdevice_register and the ring of its last nodelist callback; before the client has both, there is no poll.
          After finalize, the dispatch that made the callback answers BAD_HANDLE.
          The replies are in the trace, but
          .Cm reply
          cannot expect them.
          A client of libquorum can only call finalize here.
        default: none
      library:
        value: "'votequorum' | 'quorum'"
        read: text
        says: "Only at the client's first use: the library that the client links. Left out: `quorum` when its first call is `getquorate`, else `votequorum`."
        examples: [quorum]
        manual: |
          The library that the client links.
          libquorum has initialize, finalize, dispatch, fd_get, context_get, context_set, trackstart without a context, trackstop and getquorate.
        default: "the library that has the client's first call; votequorum if both have it"
      model:
        value: number
        called: "0 | 1"
        says: "Only at the client's first use, with `library: quorum`. 0, the default: one callback, as after quorum_initialize. 1: a nodelist callback, too."
        examples: [1]
        manual: |
          The model of libquorum.
          0 is that of
          .Xr quorum_initialize 3 ;
          1 also has a nodelist callback.
        default: 0

  fault:
    title: fault
    says: The next such library call meets an error from the transport.
    begins_with: call_keys
    keys:
      call:
        value: "'any' | 'initialize' | 'finalize' | 'dispatch' | 'fd_get' | 'context_get' | 'context_set' | 'getinfo' | 'setexpected' | 'setvotes' | 'trackstart' | 'trackstop' | 'qdevice_register' | 'qdevice_unregister' | 'qdevice_update' | 'qdevice_poll' | 'qdevice_master_wins' | 'getquorate'"
        called: a library call | any
        says: The library function; the next one, whichever it is, when left out.
        examples: [getinfo]
        manual: |
          The call that gets the error.
        default: any
      error:
        value: faultError
        required: true
        says: The error.
        examples: [TRY_AGAIN]
        manual: |
          One of these:
          .Pp
          TRY_AGAIN, INTERRUPT, NO_MEMORY, ACCESS, LIBRARY, NOT_SUPPORTED, MESSAGE_ERROR, INVALID_PARAM, BAD_HANDLE, NOT_EXIST, EXIST, BUSY, TIMEOUT, TOO_BIG, NAME_TOO_LONG or FAILED_OPERATION of the transport;
          .Pp
          NO_SPACE of
          .Ic initialize
          when /dev/shm is full;
          .Pp
          NO_RESOURCES: the queue of messages to the ring is full, and the message of the call is not sent.
          Then setexpected and setvotes answer NO_RESOURCES, and qdevice_register answers TRY_AGAIN.
          The other calls of a device answer OK, but the other nodes are not told.

  outcome:
    title: a result of heuristics
    says: What the commands that check a node come to.
    keys:
      says:
        value: "'pass' | 'fail'"
        read: other
        required: true
        says: Whether they succeed.
        examples: [pass]
      takes:
        value: duration
        says: How long they take; no time when left out.
        examples: [2s]

  program:
    title: a program
    says: A real program on a node.
    keys:
      node:
        value: machine
        read: node
        required: true
        says: The node that the program runs on, or `qnetd`, the server of quorum devices.
        examples: [1, qnetd]
      run:
        value: command
        required: true
        says: The program and its arguments, or a text for the shell.
        examples: [["./agent", "--verbose"], "./agent --verbose"]
        manual: |
          The program and its arguments as a list, or a text for the shell.
      env:
        value: "{name: text | null}"
        says: Environment variables, added to those of votesim.
        examples: [{LEVEL: debug}]
        default: none
      folder:
        value: text
        called: path
        says: The folder that the program starts in; the folder of the scenario file when left out.
        examples: [agents]
        manual: |
          The folder that the program starts in.
        default: "the folder of the scenario's file"
      user:
        value: userName
        says: The user that the program runs as on its node; the user who started votesim when left out.
        examples: [postgres]
        manual: |
          The user that the program runs as on its node.
        default: the user who started votesim

  run:
    title: run
    says: A command that ends by itself; the step is over when the command has ended.
    short: text
    keys:
      node:
        value: machine
        read: other
        required: true
        says: The node that the command runs on, or `qnetd`, the server of quorum devices.
        examples: [1, qnetd]
      command:
        value: command
        required: true
        says: The command and its arguments, or a text for the shell.
        examples: [corosync-quorumtool -s]
        manual: |
          The command, written as
          .Cm run
          of a program.
      user:
        value: userName
        says: The user that the command runs as on its node; the user who started votesim when left out.
        examples: [postgres]
        manual: |
          The user that the command runs as, as
          .Cm user
          of a program.
      timeout:
        value: duration
        says: The virtual time after which a command that still runs fails the step and ends the run; 10m when left out.
        examples: [2h]
        manual: |
          The virtual time after which a command that still runs fails the step and ends the run.
        default: "10m, or the step's within if that is longer"

  fail:
    title: fail
    says: A resource that fails.
    short: text
    keys:
      resource:
        value: text
        required: true
        says: The resource, as the CIB names it.
        examples: [database]
      action:
        value: "'monitor' | 'hang' | 'start' | 'stop'"
        read: other
        says: "`monitor`, when left out: it dies, and a monitor finds that. `hang`: it is there, and serves nobody. `stop`: it cannot be stopped. `start`: no node can start it."
        examples: [stop]
        manual: |
          .Cm monitor :
          the resource dies, and a monitor finds that.
          .Cm hang :
          the resource is there, and serves nobody.
          .Cm stop :
          the resource cannot be stopped.
          .Cm start :
          no node can start the resource.
        default: monitor
      times:
        value: "number | 'cleanup'"
        read: other
        says: "How often, once when left out; a reboot of the node ends it. `cleanup`: until the resource is cleaned up there."
        examples: [3, cleanup]
        manual: |
          How often the action fails on a node; a reboot of the node ends it.
          .Cm cleanup :
          until the resource is cleaned up there, as by
          .Ql crm_resource --cleanup .
        default: once

  pacemaker:
    title: pacemaker
    says: Pacemaker on every node.
    keys:
      cib:
        value: text
        called: path
        required: true
        says: The file with the configuration, as cibadmin --query writes it.
        examples: [cib.xml]
        manual: |
          The file with the cluster's configuration, as
          .Ic cibadmin --query
          writes it.
      fencing:
        value: text
        called: votesim | cib
        says: "votesim: fencing is on, with a device of votesim's own. cib: as the CIB says, the default."
        examples: [votesim]
        manual: |
          .Ql votesim :
          fencing is on, with a fencing device that can turn off any node.
          .Ql cib :
          fencing is as the file says.
        default: cib
      agents:
        value: text
        called: path
        says: "A folder with resource and fencing agents of yours; stand-ins: votesim plays every agent that the CIB names, so that any CIB runs."
        examples: [agents]
        manual: |
          A folder with resource and fencing agents.
          With
          .Ql stand-ins
          instead of a path, votesim plays every agent that the file names, so that any file runs.
        default: the agents that come with votesim
      durations:
        value: "[text]"
        says: "How long actions of stand-ins take, in seconds, a second when left out: resource or type of agent, action, seconds. The first that fits counts."
        examples: [[database start 45, "heartbeat:pgsqlms * 2.5"]]
        manual: |
          How long actions of stand-ins take.
          Each text has a resource or a type of agent, an action, and seconds.
          The first text that fits an action counts.
        default: a second each

  away:
    title: away
    says: How long a resource may serve nobody.
    keys:
      max:
        value: duration
        required: true
        says: The longest time without a break, since the step began.
        examples: [30s]

  kill:
    title: kill
    says: The client process dies without a word.
    short: machines
    begins_with: client_keys

  inject:
    title: inject
    says: A node's ring brings a message that no votequorum sends; every node ignores it.
    keys:
      node:
        value: id
        required: true
        says: The node on whose ring it is sent, in that node's name.
        examples: [1]
        manual: |
          The node that seems to send the message.
          This node must be up.
      kind:
        value: "'nodeinfo' | 'expected-votes' | 'node-votes' | 'cancel-wait-for-all' | 'device-register' | 'device-unregister' | 'device-rename' | number"
        called: name or number
        required: true
        says: "The kind of the message: a name, or any number."
        examples: [nodeinfo]
        manual: |
          nodeinfo, expected-votes, node-votes, cancel-wait-for-all, device-register, device-unregister, device-rename, or any number.
      about:
        value: nodeid
        called: number
        says: The node that the message is about; 0 is the quorum device.
        examples: [2]
        manual: |
          The content of the message.
        default: 0
      votes:
        value: number
        says: Votes, or the value of a reconfigure.
        examples: [7]
        told_with: about
      expected_votes:
        value: number
        says: Expected votes.
        examples: [3]
        told_with: about
      flags:
        value: number
        says: The flags of a nodeinfo as a number.
        examples: [256]
        told_with: about
      name:
        value: text
        says: A quorum device's name.
        examples: [qd]
        manual: |
          Names of a quorum device.
        default: none
      new_name:
        value: text
        says: The new name of the quorum device.
        examples: [qe]
        told_with: name
      more:
        value: text
        says: Bytes that are added to the end of the message, 64 at most.
        examples: [xyz]
        default: none
      cut:
        value: number
        says: How many bytes of the message are cut off its end.
        examples: [1]
        manual: |
          How many bytes are cut off the end of the message.
        default: 0

  expect:
    title: expect
    says: What must be once the step is done.
    rules: {minProperties: 1, dependencies: {within: {minProperties: 2}}}
    keys:
      quorate:
        value: "{nodes: switch}"
        called: mapping of ids to switches
        says: "By node: is the node quorate? One that a step took down is not. `all` is every node that was started and not stopped."
        examples: [{1: true, 3: false}, {all: true}]
        manual: |
          Whether the node is quorate.
      members:
        value: "{nodes: idList}"
        called: mapping of ids to lists of ids
        says: "By node: the members of its ring."
        examples: [{1: [1, 2]}]
        manual: |
          The members of the cluster, as this node sees them.
      info:
        value: "{node: info | [info]}"
        called: mapping of ids to one mapping or a list of them
        says: "By node: what getinfo answers there. A list asks about several nodes."
        examples: [{1: {quorum: 2, flags: [QUORATE]}}]
        manual: |
          What getinfo answers at this node: the fields below.
      callbacks:
        value: "{name: [callback]}"
        called: mapping of clients to lists
        says: "By client: exactly these callbacks, in this order, since the step began. Write name@node where several nodes have a client of this name."
        examples: [{a: [{quorum: {quorate: true}}]}]
        manual: |
          Exactly these callbacks, in this order, since the step began.
          An empty list means no callback.
      callbacks_include:
        value: "{name: [callback]}"
        called: mapping of clients to lists
        says: The same, but other callbacks may come between them.
        examples: [{a: [quorum]}]
        manual: |
          These callbacks, in this order; others may come between them.
      reply:
        value: reply
        called: error or mapping
        says: The reply of this step's library call.
        examples: [OK, {error: NOT_EXIST}]
        manual: |
          What the library call of this step returned: the name of an error (OK, EXIST, ...), or the fields below.
          If the client could not connect, votesim does not make the call, and the reply is the error of the connection.
      refused:
        value: "{node: text | null}"
        called: mapping of ids to text
        says: "By node: a part of the message with which corosync refused to start."
        examples: [{1: two_node and quorum device}]
        manual: |
          The node refuses to start, with a message that contains this text.
      log:
        value: "{node: text | [text] 0..7}"
        called: mapping of ids to text or a list of texts
        says: "By node: exactly these lines were logged since the step began, of each a part. An empty list: no line."
        examples: [{1: will continue with current runtime data}]
        manual: |
          What the daemon of this node has logged about its configuration since the step began: exactly as many lines as there are texts, in this order, and each line contains its text.
          An empty list means no line.
          These lines come from votequorum: it switches off a setting, refuses a reload, or cannot store its expected votes.
      output:
        value: "{name: [text]} | [text]"
        called: mapping of programs to lists of texts, or a list
        says: "By program: parts of lines that the program has printed since the step began, in this order. Other lines may stand between them. A wait also counts the lines of the step before it, if that step expects none. A list alone is about the step's own command."
        examples: [{agent: [quorum lost]}, ["Quorate: Yes"]]
        group: Real programs
        manual: |
          Parts of lines that the program has printed since the step began, in this order.
          Other lines may stand between them, and several spaces count as one.
          A list without a program is for the command of this step.
      exit:
        value: "{name: exitStatus} | exitStatus"
        called: mapping of programs to statuses, or a status
        says: "By program: the exit status of a program that has ended, `any` if every status will do, or `running` if it has not ended. A status alone is about the step's own command."
        examples: [{agent: 0}, 0, {agent: running}]
        group: Real programs
        manual: |
          The exit status of a program that has ended.
          If a signal has ended the program, the status is 128 plus the number of the signal.
          .Cm any
          accepts every status, and
          .Cm running
          expects that the program has not ended.
          A status without a program is for the command of this step.
      resources:
        value: "{name: nodes}"
        called: mapping of resources to nodes
        says: "By resource of Pacemaker: the nodes that the resource runs on. An empty list: no node."
        examples: [{service: [3]}]
        group: Real programs
        manual: |
          The nodes that a resource runs on when the step ends.
          An empty list means no node.
      never_twice:
        value: "[text] | {name: 1..4096}"
        called: list of resources
        says: "Resources that never run on two nodes at once, at no moment of the step. Clones may run on as many nodes as the CIB allows, unless you say how many: `{service: 1}`."
        examples: [[service], {service: 1}]
        group: Real programs
        manual: |
          At no moment of the step does any of these resources run on two nodes.
          Clones may run, and promotable resources be promoted, on as many nodes as the CIB allows.
          A mapping of resources to numbers of nodes says how many that may be, whatever the CIB allows.
      never_stale:
        value: "[text]"
        called: list of resources
        says: "Promotable resources that are promoted only where the newest data are, at every moment of the step: what another node has counts, up or down."
        examples: [[database]]
        group: Real programs
        manual: |
          At every moment of the step, these resources are promoted only on a node that has the newest data.
          The data of all other nodes count, whether these nodes are up or down.
          Data are not simulated, only which node has which data: what a primary writes reaches all nodes that the primary reaches.
      away:
        value: "away | {name: away}"
        called: mapping
        says: "How long a resource may be down without a break, since the step began: for all resources, or by resource."
        examples: [{max: 30s}, {database: {max: 30s}}]
        group: Real programs
        manual: |
          The longest time without a break that a resource may be down, since the step began.
          Either one limit for all resources, or a mapping of resources to limits.
      split_brain:
        value: boolean
        says: Whether two parts of the cluster are quorate at once.
        examples: [false]
        manual: |
          Whether two parts of the cluster are quorate at the same time.
      always:
        value: always
        called: mapping
        says: What must hold at every moment of the step; beside a `repeat`, of all its steps. A failure names the first moment and how long the violation lasted.
        examples: [{quorate: {1: true}}]
        manual: |
          What must hold at every moment of the step; beside a
          .Cm repeat ,
          of all its steps.
          It takes
          .Cm quorate , members , info , split_brain
          and
          .Cm resources .
          A node that is down is not quorate, has no members and answers no getinfo.
          A failure names the first moment and how long the violation lasted.
      within:
        value: duration
        says: The other keys become true at most so long after the step began, and are still true at its end. The step waits for them.
        examples: [10s]
        manual: |
          The other keys become true at most so long after the step began, and are still true at its end.
          The step waits for them, for
          .Cm output
          and
          .Cm exit
          too, unless the next step has a time of its own.
          A failure says how long it took; to find that out, the step waits up to a minute longer.

  always:
    title: always
    says: What must hold at every moment.
    rules: {minProperties: 1}
    keys:
      quorate:
        value: "{nodes: switch}"
        says: "By node: is the node quorate? One that is down is not, even during its own `restart`. `all` is every node that was started and not stopped, as of each step."
        examples: [{1: true, 2: true}]
      members:
        value: "{nodes: idList}"
        says: "By node: the members of its ring. A node that is down has none."
        examples: [{1: [1, 2, 3]}]
      info:
        value: "{node: info | [info]}"
        says: "By node: what getinfo answers there. A node that is down gives no answer, which is a violation."
        examples: [{1: {quorum: 2}}]
      split_brain:
        value: boolean
        says: Whether two parts of the cluster are quorate at once. While rings change, two quorate nodes count only if neither has the other as a member.
        examples: [false]
      resources:
        value: "{name: nodes}"
        says: "By resource of Pacemaker: the nodes that the resource runs on."
        examples: [{service: [3]}]

  info_keys: # in the order of enum info_field
    says: The fields of struct votequorum_info.
    keys:
      node_id:
        value: nodeid
        says: The node asked about, struct votequorum_info's node_id.
        examples: [1]
      node_state:
        value: nodeState
        says: The state of that node, struct votequorum_info's node_state.
        examples: [member]
      node_votes:
        value: number
        says: The votes of that node, struct votequorum_info's node_votes.
        examples: [1]
      node_expected_votes:
        value: number
        says: The expected votes of that node, struct votequorum_info's node_expected_votes.
        examples: [3]
      highest_expected:
        value: number
        says: The highest expected votes of all nodes, struct votequorum_info's highest_expected.
        examples: [3]
      total_votes:
        value: number
        says: The votes that are there, struct votequorum_info's total_votes.
        examples: [3]
      quorum:
        value: number
        says: How many votes are needed for quorum, struct votequorum_info's quorum.
        examples: [2]
      flags:
        value: infoFlags
        says: The features in force, struct votequorum_info's flags.
        examples: [[QUORATE]]
        manual: |
          Exactly these flags, of TWONODE, QUORATE, WAIT_FOR_ALL, LAST_MAN_STANDING, AUTO_TIE_BREAKER, ALLOW_DOWNSCALE, QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_CAST_VOTE and QDEVICE_MASTER_WINS.
      qdevice_votes:
        value: number
        says: The votes of that node's quorum device, struct votequorum_info's qdevice_votes.
        examples: [0]
      qdevice_name:
        value: deviceName
        says: The name of that node's quorum device, struct votequorum_info's qdevice_name.
        examples: [qdevice]

  info:
    title: info
    says: getinfo's fields; one left out is not compared.
    begins_with: info_keys
    keys:
      of:
        value: nodeid
        says: "The node asked about; 0, or left out: the node itself."
        examples: [2]
        manual: |
          The node that getinfo asks about; this key is no field of the answer.
        default: the node itself

  reply:
    title: reply
    says: The reply of the step's library call.
    short: error
    begins_with: info_keys
    keys:
      error:
        value: error
        says: The error.
        examples: [OK]
        manual: |
          The error, or OK.
      context:
        value: number64
        says: "context_get: the context."
        examples: [42]
        manual: |
          After context_get.
      dispatched:
        value: number
        says: "dispatch: how many callbacks it made."
        examples: [1]
        manual: |
          After dispatch: the number of callbacks that it made.
      quorate:
        value: switch
        says: "getquorate: the answer."
        examples: [true]
        manual: |
          After getquorate.

  ring:
    title: ring
    says: ""
    short: "[nodeid, number64]"
    keys:
      nodeid:
        value: nodeid
        called: number
        says: The ring's lowest member.
        examples: [1]
        manual: |
          The id of the lowest member.
      seq:
        value: number64
        says: The sequence number of the ring.
        examples: [8]
        manual: |
          The sequence number of the ring.
          It grows by 4 from ring to ring, and by 1 more when a node restarts.

  nodelist_callback:
    title: nodelist
    says: A nodelist callback.
    keys:
      context:
        value: number64
        says: The context that the callback came with.
        examples: [42]
      ring:
        value: ring
        called: ring
        says: The ring that the callback tells of.
        examples: [{nodeid: 1}, [1, 8]]
      members:
        value: idList
        called: list of ids
        says: The members that the callback lists.
        examples: [[1, 2]]
        manual: |
          In any order.
      joined:
        value: idList
        called: list of ids
        says: "Only libquorum: the nodes that joined since the last callback. A node that restarted is in both lists."
        examples: [[3]]
        manual: |
          Only libquorum: the changes since the last nodelist.
          A node that restarted before the others missed it is in both lists.
      left:
        value: idList
        says: "Only libquorum: the nodes that left since the last callback."
        examples: [[3]]
        told_with: joined

  quorum_callback:
    title: quorum
    says: A quorum callback.
    keys:
      context:
        value: number64
        says: The context that the callback came with.
        examples: [42]
      quorate:
        value: switch
        says: Whether the callback says that the node is quorate.
        examples: [true]
      nodes:
        value: "{node: nodeState} | [[nodeid, nodeState]]"
        called: mapping of ids to states, or list of [id, state]
        says: A mapping of nodes to states, in any order; or a list of pairs [node, state], in this order. 0 is the quorum device.
        examples: [{1: member, 3: dead}, [[2, member], [1, member]]]
        manual: |
          A mapping compares the nodes in any order, a list in this order.
          A state is member, dead, leaving or a number.
          Id 0 is the quorum device.
          libquorum has no states.
      ring:
        value: ring
        called: ring
        says: "Only libquorum: the ring. With model 0 only its `seq`."
        examples: [{nodeid: 1}, [1, 8]]
        manual: |
          Only libquorum.
          With model 0 the ring has no nodeid.
      members:
        value: idList
        says: "Only libquorum: the members."
        examples: [[1, 2]]
        told_with: ring

  expected_votes_callback:
    title: expected_votes
    says: An expected_votes callback.
    keys:
      context:
        value: number64
        says: The context that the callback came with.
        examples: [42]
      expected_votes:
        value: number
        says: The expected votes that the callback tells.
        examples: [4]

# The library calls, in the order of enum verb.
calls:
  initialize:
    title: initialize
    says: "votequorum_initialize: make the connection."
    begins_with: call_keys

  finalize:
    title: finalize
    says: votequorum_finalize.
    begins_with: call_keys

  dispatch:
    title: dispatch
    says: votequorum_dispatch.
    begins_with: call_keys
    keys:
      type:
        value: dispatchType
        says: How to dispatch; ALL when left out.
        examples: [ALL, ONE_NONBLOCKING]

  fd_get:
    title: fd_get
    says: votequorum_fd_get.
    begins_with: call_keys

  context_get:
    title: context_get
    says: votequorum_context_get.
    begins_with: call_keys

  context_set:
    title: context_set
    says: votequorum_context_set.
    begins_with: call_keys
    keys:
      context:
        value: number64
        required: true
        says: The context.
        examples: [42]

  getinfo:
    title: getinfo
    says: votequorum_getinfo.
    begins_with: call_keys
    keys:
      of:
        value: nodeid
        says: "The node asked about; 0, or left out: the node itself."
        examples: [0]

  setexpected:
    title: setexpected
    says: votequorum_setexpected.
    begins_with: call_keys
    keys:
      votes:
        value: number
        required: true
        says: The new expected votes.
        examples: [3]

  setvotes:
    title: setvotes
    says: votequorum_setvotes.
    begins_with: call_keys
    keys:
      of:
        value: nodeid
        required: true
        says: The node whose votes are set; 0 is the quorum device.
        examples: [2]
      votes:
        value: number
        required: true
        says: The new votes.
        examples: [1]

  trackstart:
    title: trackstart
    says: votequorum_trackstart.
    begins_with: call_keys
    keys:
      context:
        value: number64
        says: A number of yours that comes with every callback; 0 when left out.
        examples: [42]
      flags:
        value: trackFlags
        says: CURRENT, CHANGES and CHANGES_ONLY, or a 32-bit number; CHANGES when left out.
        examples: [[CURRENT, CHANGES], 2]

  trackstop:
    title: trackstop
    says: votequorum_trackstop.
    begins_with: call_keys

  qdevice_register:
    title: qdevice_register
    says: votequorum_qdevice_register.
    begins_with: call_keys
    keys:
      name:
        value: deviceName
        required: true
        says: The device's name.
        examples: [qdevice]

  qdevice_unregister:
    title: qdevice_unregister
    says: votequorum_qdevice_unregister.
    begins_with: call_keys
    keys:
      name:
        value: deviceName
        required: true
        says: The device's name.
        examples: [qdevice]

  qdevice_update:
    title: qdevice_update
    says: votequorum_qdevice_update.
    begins_with: call_keys
    keys:
      name:
        value: deviceName
        required: true
        says: The device's name.
        examples: [qdevice]
      new_name:
        value: deviceName
        required: true
        says: The new name of the device.
        examples: [other]

  qdevice_poll:
    title: qdevice_poll
    says: votequorum_qdevice_poll.
    begins_with: call_keys
    keys:
      name:
        value: deviceName
        required: true
        says: The device's name.
        examples: [qdevice]
      cast_vote:
        value: switch
        says: Whether the device votes; 1 when left out.
        examples: [1]
      ring:
        value: "'current' | 'stale' | [number, number64] | whole_ring"
        called: current | stale | ring
        says: "The ring that the poll names: the current one (default), the one before, or another."
        examples: [current, stale, [1, 8]]

  qdevice_master_wins:
    title: qdevice_master_wins
    says: votequorum_qdevice_master_wins.
    begins_with: call_keys
    keys:
      name:
        value: deviceName
        required: true
        says: The device's name.
        examples: [qdevice]
      allow:
        value: switch
        says: "1 turns master_wins on, the default; 0 turns it off."
        examples: [1]

  getquorate:
    title: getquorate
    says: quorum_getquorate.
    begins_with: call_keys

# Read by code of their own.
parts:
  callback:
    says: A callback, with what is compared of it.
    short: "'nodelist' | 'quorum' | 'expected_votes'"
    rules: {minProperties: 1, maxProperties: 1}
    keys:
      nodelist:
        value: nodelist_callback | null
        says: A nodelist callback. Fields left out are not compared.
        examples: [{members: [1, 2]}]
      quorum:
        value: quorum_callback | null
        says: A quorum callback. Fields left out are not compared.
        examples: [{quorate: true}]
      expected_votes:
        value: expected_votes_callback | null
        says: An expected votes callback. Fields left out are not compared.
        examples: [{expected_votes: 3}]

  whole_ring:
    says: A ring with both of its fields.
    keys:
      nodeid:
        value: number
        required: true
        says: The ring's lowest member.
        examples: [1]
      seq:
        value: number64
        required: true
        says: The sequence number of the ring.
        examples: [8]
