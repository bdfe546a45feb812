# The scenario language: every key, defined once. `python3 -m harness.tools.generate.language` generates from this file:
#   sim/scenario/language.h               the parser's tables
#   scenarios/schema.json                 the schema for editors
#   reports/manual/reference.md           every key, with examples
#   sim/command/man/votesim-scenario.5    its lists of keys
#
# Fields of a mapping:
#   title        its name in error messages
#   description  one sentence
#   short        a short form that is accepted in its place
#   extends      another mapping, whose keys come first
#   rules        additional JSON Schema constraints
# Fields of a key:
#   value        the accepted values, see below
#   read         the parser's type for it, if `value` does not imply one; `other` means custom code
#   required     true if the key is mandatory
#   description  one or two sentences
#   examples     valid values
#   manual       a longer description for votesim-scenario(5), in mdoc(7)
#   default      the value that applies if the key is omitted
#   aliases      other spellings of the key
#   short_for    the key is not in the parser's table: short_forms.c rewrites it to this one
#   implied      true if the parser requires the key, but fills it in where it can
#   listed_with  another key, whose entry in votesim-scenario(5) covers both
#   group        the heading under which a step or an expectation is listed
# A key or a type can have a `label`: how votesim-scenario(5) names its values.
#
# A value is a type, a mapping of this file, 'word', null, a range such as 1..4096, [number] for a list,
# [nodeid, number64] for a pair, {name: number} for a mapping, or several of these separated by |. A range after a list or
# a mapping limits its size: [step] 1..100000. The keys of a mapping are one of: name, node, nodes (a node or `all`),
# variable (of the matrix), choice, quirk. A matrix placeholder is accepted in place of any value.

types:
  text:
    description: A string. Values that look like numbers are accepted too.
    json: {type: [string, number, boolean]}
  boolean:
    label: bool
    description: true or false.
    json: {type: [boolean, string], pattern: "${}"}
  switch:
    description: 0 or 1, true or false.
    json: {type: [boolean, integer, string], minimum: 0, maximum: 1, pattern: "${}"}
  number:
    description: A 32-bit unsigned number.
    json: {type: [integer, string], minimum: 0, maximum: 4294967295, pattern: "${}"}
  number64:
    label: number
    description: A 64-bit unsigned number.
    json: {type: [integer, string], minimum: 0, maximum: 18446744073709551615, pattern: "${}"}
  duration:
    description: "A number with a unit: ns, us, ms, s, m or h."
    json: {type: string, pattern: '^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$|${}'}
  millis:
    label: milliseconds
    description: A duration in whole milliseconds; a bare number is milliseconds, as in corosync.conf.
    json: {type: [integer, string], minimum: 0, maximum: 4294967295, pattern: '^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$|${}'}
  offset:
    label: signed duration
    description: A duration, which may be negative.
    json: {type: string, pattern: '^[-+]?[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$|${}'}
  size:
    description: A whole number of mebibytes or gibibytes, such as 512M or 2G.
    json: {type: string, pattern: '^[0-9]+[MG]$|${}'}
  date:
    description: A year, month and day, such as 2027-06-01.
    json: {type: string, pattern: '^[0-9]{4}-[0-9]{2}-[0-9]{2}$|${}'}
  drift:
    label: signed percentage
    description: A percentage from -90% to 100%.
    json: {type: [integer, string], minimum: 0, maximum: 0, pattern: '^[-+]?[0-9]+(\.[0-9]+)?%$|${}'}
  ratio:
    description: A percentage, or a number from 0 to 1.
    json: {type: [number, string], minimum: 0, maximum: 1, pattern: '^[0-9]+(\.[0-9]+)?%$|${}'}
  id:
    label: node
    description: "A node: its id or its name."
    json: {type: [integer, string], minimum: 1, maximum: 4294967295, pattern: '^(?!(all|qnetd)$)[^ ,;#]*[A-Za-z][^ ,;#]*$|${}'}
  nodeid:
    label: node
    description: A node id (the node need not exist), or a node name.
    json: {type: [integer, string], minimum: 0, maximum: 4294967295, pattern: '^(?!(all|qnetd)$)[^ ,;#]*[A-Za-z][^ ,;#]*$|${}'}
  range:
    description: All node ids from the first to the last, as in `1..8`. It stands for a list of nodes, or for some of its items.
    json: {type: string, pattern: '${range}|${}'}
  idList:
    label: list of nodes
    description: A list of nodes without duplicates, a range, or the name of a group.
    json: {type: [array, string], items: id | range, uniqueItems: true, pattern: '^(?!(all|qnetd)$)[^ ,;#]*[A-Za-z][^ ,;#]*$|${range}|${}'}
  nodes:
    description: "`all`, one node, a group, a range, or a list of nodes, groups and ranges."
    json: {type: [integer, array, string], minimum: 1, maximum: 4294967295, items: id | range, uniqueItems: true, pattern: '^(?!qnetd$)[^ ,;#]*[A-Za-z][^ ,;#]*$|${range}|${}'}
  machine:
    label: node
    description: A node, by id or name, or `qnetd` (the quorum server).
    json: {type: [integer, string], minimum: 1, maximum: 4294967295, pattern: '^(?!all$)[^ ,;#]*[A-Za-z][^ ,;#]*$|${}'}
  machines:
    label: nodes
    description: "`all` nodes, one node, `qnetd` (the quorum server), or a list of nodes and `qnetd`."
    json: {type: [integer, array, string], minimum: 1, maximum: 4294967295, items: machine | range, uniqueItems: true, pattern: '^[^ ,;#]*[A-Za-z][^ ,;#]*$|${range}|${}'}
  machineList:
    label: list of nodes
    description: A list of nodes and `qnetd`, without duplicates.
    json: {type: [array, string], items: machine | range, uniqueItems: true, pattern: "${range}|${}"}
  groups:
    label: list of groups
    description: Groups of nodes that can reach each other; unlisted nodes form one more group. If `qnetd` is listed, only its groups reach it.
    value: "[machineList | nodeName] ..768"
  nodelist:
    label: number or list
    description: A node count (the ids are 1, 2 and so on), or a list of ids, names and mappings. A bare name gets the next id.
    value: "1..4096 | range | [node | range] 1..4096"
  picks:
    label: mapping
    description: Maps a choice number (counted from 0), or `all` for the rest, to the alternative to pick.
    value: "{choice: number}"
  command:
    label: text or list of texts
    description: A program and its arguments, or a command line. One with shell syntax runs in /bin/sh.
    value: "[text] 1.. | text"
  exitStatus:
    label: number, any or running
    description: An exit status; `any` for a program that has exited, `running` for one that has not.
    value: "0..255 | 'any' | 'running'"
  title:
    label: text
    description: A non-empty string.
    json: {type: [string, number, boolean], minLength: 1}
  seed:
    label: number or text
    description: A number, or a non-empty string.
    json: {type: [integer, string, number, boolean], minimum: 0, minLength: 1}
  userName:
    label: name
    description: The name of a user of the host.
    json: {type: [string, integer], minimum: 0, pattern: '^[A-Za-z0-9_.-]+$|${}'}
  nodeName:
    label: name
    description: Letters, digits, `-`, `_` and `.`, with at least one letter. `all` and `qnetd` are reserved.
    json: {type: string, maxLength: 255, pattern: '^(?!(all|qnetd)$)[A-Za-z0-9_.-]*[A-Za-z][A-Za-z0-9_.-]*$|${}'}
  clientName:
    label: text
    description: "The name of a client on a node: 1 to 64 bytes, without @."
    json: {type: [string, number, boolean], minLength: 1, maxLength: 64, pattern: '^[^@]*$'}
  deviceName:
    label: text
    description: The name of a quorum device, at most 254 bytes.
    json: {type: [string, number, boolean], maxLength: 254}
  # These names come from the parser and the core, and are accepted with or without their C prefix.
  error:
    label: name
    description: "A cs_error_t: its name, with or without CS_ERR_, or its number."
    names: errors
  faultError:
    label: name
    description: A transport error, or NO_RESOURCES for a full totem queue.
    names: errors
    only: [TRY_AGAIN, INTERRUPT, NO_MEMORY, ACCESS, LIBRARY, NOT_SUPPORTED, MESSAGE_ERROR, INVALID_PARAM, BAD_HANDLE, NOT_EXIST, EXIST, BUSY, TIMEOUT, TOO_BIG, NAME_TOO_LONG, FAILED_OPERATION, NO_SPACE, NO_RESOURCES]
  trackFlag:
    label: name
    description: A flag of trackstart.
    names: track_flags
    prefix: CS_TRACK_
    flags: true
  trackFlags:
    label: list of names, name or number
    description: A flag, a list of flags, flags joined as in C, or a 32-bit number. Case is ignored.
    value: trackFlag | [trackFlag]
  infoFlag:
    label: name
    description: A flag of getinfo. The names that corosync-quorumtool prints are accepted too.
    also: [2Node, WaitForAll, LastManStanding, AutoTieBreaker, AllowDownscale, Qdevice]
    names: info_flags
    prefix: VOTEQUORUM_INFO_
    flags: true
  infoFlags:
    label: list of names, name or number
    description: A flag, a list of flags, or a number.
    value: infoFlag | [infoFlag]
  nodeState:
    label: member | dead | leaving
    description: "The state of a node: member, dead, leaving, or a number (the device has 0)."
    names: node_states
    prefix: VOTEQUORUM_NODESTATE_
  dispatchType:
    label: ONE | ALL | BLOCKING | ONE_NONBLOCKING | number
    description: A dispatch type, or any number.
    names: dispatch_types
    prefix: CS_DISPATCH_

mappings:
  scenario:
    title: the scenario
    description: "A votesim scenario: a cluster, the steps applied to it, and the expected results. `votesim check` detects more errors than this schema can."
    keys:
      scenario:
        aliases: [name]
        value: title
        read: text
        required: true
        description: The name of the scenario, on one line.
        examples: [minority-loses-quorum]
      description:
        value: text | null
        read: text
        description: What the scenario shows.
        examples: [Node 3 is cut off and loses quorum.]
        default: empty
      extends:
        value: title
        read: other
        label: path
        description: A base, which has any of these keys. Mappings merge key by key, its steps come first, any other value here replaces its own, and `null` removes it.
        examples: [../votesim.yaml]
        manual: |
          A file from which the scenario inherits keys, see
          .Sx BASES AND VARIABLES .
        default: none
      vars:
        value: "{variable: any}"
        label: mapping
        description: Named values. `${name}` stands for one, unless the matrix has that name. A scenario may change those of its base.
        examples: [{leads: became leader}]
        manual: |
          Named values, see
          .Sx BASES AND VARIABLES .
        default: none
      test:
        value: test
        description: What `votesim test` does. It has an effect only in `votesim.yaml`.
        examples: [{scenarios: [tests]}]
        manual: |
          What
          .Ic votesim test
          does, see
          .Sx THE PROJECT FILE .
        default: none
      tags:
        value: "[text] | text"
        label: list of words
        description: Words for --tag. The id of a warning suppresses that warning. Some tags, such as `probe` and `votesim-session`, are modes; checks.md lists them with their effects. `inherited-KEY` marks a property that came from a base.
        examples: [[partition]]
        default: none
      findings:
        value: "[text]"
        label: list of rules
        description: "Rules that the run is expected to violate: the corosync defects that the scenario demonstrates."
        examples: [[I2]]
        manual: |
          The corosync defects that the scenario demonstrates: the ids of the rules that every run is expected to violate.
          votesim prints a rule's id when a run violates it.
          A violation of a listed rule is reported as
          .Ql FINDING ,
          and the run passes.
          If a listed rule is not violated, the run fails.
          Hazards, which corosync's manual documents, do not belong here.
        default: none
      simulated_only:
        value: text
        read: text
        description: Why the scenario does not apply to real daemons. `--real` skips it, and gives this reason.
        examples: [its waits end 100 ms before and after a timer]
        default: it runs on every backend
      strict:
        value: boolean
        description: Also fail on the warnings `preempted`, `misaligned` and `client-rule`, and if the run needs another backend, as with `--strict`. Other warnings fail in any case.
        examples: [true]
        default: "false"
      matrix:
        value: "{variable: [any] 1..4096} 1.."
        label: mapping
        description: Runs the scenario once for each combination of these values. `${name}` stands for the value, and `${name.field}` for a field of a row, a value that is a mapping.
        examples: [{nodes: [3, 4], two_node: [0, 1]}]
        manual: |
          Run the scenario several times, with different values: see
          .Sx MATRIX .
        default: none
      seed:
        value: seed
        description: "Selects another order of events: a 64-bit number, or a string such as a commit id."
        examples: [7, 8396682a]
        manual: |
          Select another order of events, see
          .Sx INTERLEAVINGS .
          A string of digits is used as a number; any other string is hashed.
          The
          .Fl -seed
          option overrides this key.
        default: the most common order
      choices:
        value: choices
        description: Pins the order of events, choice by choice.
        examples: [{order: {3: 1}}]
        manual: |
          Pin the order of events, choice by choice, see
          .Sx INTERLEAVINGS .
        default: none
      preempt:
        value: boolean
        description: "true: the seed may switch the threads and processes of real programs at any system call, as with --preempt. false: `votesim swarm` does not try that."
        examples: [true]
        default: off, except in some runs of `votesim swarm`
      inherit_env:
        value: boolean
        description: "false: real programs do not inherit the environment variables of votesim, so a run is the same from any terminal."
        examples: [false]
        default: "true"
      cluster:
        value: cluster
        required: true
        description: "The cluster: its nodes and their corosync.conf."
        examples: [{nodes: 3, quorum: {wait_for_all: 1}}]
        manual: |
          The nodes and their configuration, see
          .Sx CLUSTER .
      totem:
        value: totem
        description: "The totem section of corosync.conf: the timeouts of the membership protocol."
        examples: [{token: 1s}]
        manual: |
          The timeouts of totem, the protocol that forms rings, see
          .Sx TOTEM AND NETWORK .
      network:
        value: network
        description: Packet delay and loss on every path between two nodes.
        examples: [{latency: 1ms, loss: 1%}]
        manual: |
          Delay and loss of packets, see
          .Sx TOTEM AND NETWORK .
      requires:
        value: "{name: text}"
        label: mapping of packages to commands or paths
        description: The packages that the programs need, each with a command or an absolute path that it installs. If one is missing, votesim names it and runs nothing.
        examples: [{etcd-server: etcd, postgresql: /usr/lib/postgresql/*/bin/initdb}]
        default: none
      workload:
        value: boolean | workload
        label: bool or mapping
        description: "The built-in workload: process group traffic, clients that come and go, and library calls. It runs only with --real."
        examples: [true, {seed: 7, messages: 5}]
        manual: |
          Run the built-in workload on real daemons, see
          .Sx WORKLOAD .
        default: false
      programs:
        value: "{name: program}"
        label: mapping of names to programs
        description: Real programs, which start only with --programs.
        examples: [{agent: {node: 3, run: ["./agent", "--verbose"]}}]
        manual: |
          Real programs that steps start on the nodes, see
          .Sx REAL PROGRAMS .
        default: none
      pacemaker:
        value: pacemaker
        description: Pacemaker on every node, which starts only with --programs.
        examples: [{cib: cib.xml, fencing: votesim}]
        manual: |
          Run Pacemaker on every node, see
          .Sx REAL PROGRAMS .
        default: no Pacemaker
      always:
        value: always
        description: Conditions that must hold continuously, from the end of the first step to the end of the run.
        examples: [{split_brain: false}]
        manual: |
          Conditions that must hold continuously, from the end of the first step to the end of the run, see
          .Sx EXPECTATIONS .
        default: none
      exclusive:
        value: "exclusive | [exclusive] 1..64"
        label: mapping, or list of mappings
        description: A role, such as leader, that at most one instance of a program may hold at a time.
        examples: [{program: agent, from: became leader, until: stepped down}]
        manual: |
          A role, such as leader, that at most one instance of a program may hold at a time, see
          .Sx PROPERTIES .
        default: none
      needs_quorum:
        value: "needs_quorum | [needs_quorum] 1..64"
        label: mapping, or list of mappings
        description: A role that a program must give up when its node has lost quorum or its corosync.
        examples: [{program: agent, from: serving, until: suspended, within: 5s}]
        default: none
      requests:
        value: requests
        description: A command that sends requests to a program, around each fault and after it. None may hang, and they must succeed again.
        examples: [{program: agent, command: "true", within: 60s}]
        default: none
      agree:
        value: "agree | [agree] 1..64"
        label: mapping, or list of mappings
        description: A state on which the instances of a program must agree in each quorate partition.
        examples: [{program: agent, output: "view:", within: 60s}]
        default: none
      progress:
        value: progress
        description: Lines that programs must keep printing, also during faults.
        examples: [{output: {agent: [acquired]}, every: 20s}]
        default: none
      never:
        value: never
        description: Lines that programs must not print at any time.
        examples: [{output: {agent: [panic]}}]
        default: none
      sometimes:
        value: sometimes
        description: Conditions that must each be true at some moment of some run, of the scenario's seeds or of a search.
        examples: [{quorate: {1: true}}]
        default: none
      steps:
        value: "[step | 'heal'] 1..100000"
        label: list
        required: true
        description: The steps, in order.
        examples: [[{start: all}]]
        manual: |
          The steps, in order, see
          .Sx STEPS .

  test:
    title: test
    description: What `votesim test` does.
    keys:
      scenarios:
        value: "[text] | text"
        label: list of paths
        description: The files and directories to run.
        examples: [[tests]]
        default: none
      probe:
        value: "text | boolean"
        label: name or false
        description: The name of the program to probe, or `false`.
        examples: [agent, false]
        default: the program that the properties name, or the only one
      baseline:
        value: text
        read: other
        label: path
        description: The file with the findings of probe that are accepted. `votesim test --update` writes it.
        examples: [probe.baseline]
        default: none
      known:
        value: "[text] | text"
        label: list of ids
        description: Rules, known defects, warnings and hazards that do not fail, as for `--known`.
        examples: [[H1]]
        default: none
      coverage_min:
        value: "{name: text}"
        label: mapping of kinds to percentages
        description: The least coverage that passes, for the sum of probe and the scenarios. The kinds are those of `--coverage-min`.
        examples: [{lines: 90}]
        default: none
      coverage_exclude:
        value: "[text] | text"
        label: list of patterns
        description: Sources to leave out of the coverage, as for `--coverage-exclude`.
        examples: [["third_party/*"]]
        default: none

  cluster:
    title: cluster
    description: "The cluster: its nodes and their corosync.conf."
    rules: {anyOf: [{required: [nodes]}, {required: [corosync_conf]}], dependencies: {'corosync_conf': {not: {anyOf: [{required: [quorum]}, {required: [nodelist]}, {required: [links]}]}}}, if: {not: {required: [capacity]}}, then: {properties: {nodes: {maximum: 384, maxItems: 384}}}}
    keys:
      nodes:
        value: nodelist
        description: A node count, or a list of nodes.
        examples: [3, [{nodeid: 9, quorum_votes: 2}], [db1, db2, db3]]
        manual: |
          The number of nodes, whose ids are then 1, 2, and so on; or a list of ids, names and mappings, see
          .Sx Nodes .
          At most
          .Cm capacity .
          Required, unless
          .Cm corosync_conf
          has a nodelist.
      groups:
        value: "{name: machineList}"
        label: mapping of names to lists of nodes
        description: "Names for lists of nodes, such as sites. They are accepted as lists, in lists and as keys, where a node's own entry takes precedence. A range of ids such as `1..8` is accepted in the same places."
        examples: [{fra: [1, 2], ams: [3]}]
        default: none
      capacity:
        value: "1..4096"
        description: The maximum number of nodes.
        examples: [1000]
        manual: |
          The maximum number of nodes, including those that a
          .Cm reload
          adds; 1 to 4096.
          corosync supports 384 nodes.
          With more nodes all rules still apply, but there is no real cluster to compare with.
          The run time of a membership change grows with the cube of the node count: with 1000 nodes it takes seconds.
        default: 384, as in corosync
      corosync:
        value: "'3.1.7' | '3.2.0' | 'next'"
        description: The version of votequorum. 3.2.0 adds a device's extra information, and is also written `next`.
        examples: [next, 3.2.0]
        default: 3.1.7
      nodelist:
        value: boolean
        description: "false: corosync.conf has only quorum.expected_votes. corosync 3 refuses such a file."
        examples: [false]
        manual: |
          .Ql false :
          the configuration has no nodelist, and
          .Cm expected_votes
          must give the number of votes.
          corosync 3 does not start with such a file, and the run reports that.
        default: "true"
      quorum:
        value: quorum
        description: The quorum section of corosync.conf.
        examples: [{wait_for_all: 1}]
        manual: |
          The quorum section of corosync.conf, see
          .Sx The quorum section .
        default: corosync's defaults
      links:
        value: "1..8"
        description: The number of links between any two nodes. More than one implies knet.
        examples: [2]
        default: 1
      corosync_conf:
        value: text
        label: path
        description: A corosync.conf to read instead of `quorum` and `nodelist`, relative to the scenario file.
        examples: [corosync.conf]
        manual: |
          Read this corosync.conf instead of
          .Cm quorum
          and
          .Cm nodelist .
          A relative path is resolved from the directory of the scenario file.
          votesim reads the nodelist, the quorum section, and the totem timeouts listed below.
          If corosync rejects the file, the nodes exit at startup with corosync's error message.
      unsynced:
        value: "'lost' | 'some' | 'kept'"
        description: What every power loss, fencing included, does to changes that were not flushed to disk. `some` follows the seed.
        examples: [lost]
        default: lost with programs, otherwise kept; `votesim swarm` tries all three
      writeback:
        value: "duration | 'never'"
        read: other
        description: At most 10 s after this time, data is on disk without a flush, as on ext4.
        examples: [30s]
        default: 30s with programs and in `votesim swarm`, otherwise never
      memory:
        value: size
        read: other
        description: The limit on each virtual node's programs and files together, from 16M to 1024G.
        examples: [512M]
        default: 4G
      date:
        value: date
        read: other
        description: The date on which the clocks of the virtual nodes start, at midnight UTC. The years are 1980 to 2199.
        examples: ["2027-06-01"]
        default: "2030-01-01"
      stored_expected_votes:
        value: "{node: 1..4294967295}"
        description: "By node: the value that `expected_votes_tracking` finds on disk at the first start, as if the cluster had run before."
        examples: [{1: 7}]
        default: none
      overrides:
        value: "{node: overrides}"
        label: mapping of nodes to settings
        description: "By node: another `authkey`, `cluster_name` or `config_version` than the other nodes have."
        examples: [{1: {config_version: 2}}]
        default: none
      uidgid:
        value: uidgid
        description: The users and groups whose programs may connect to corosync, besides root and those of a `corosync_conf`.
        examples: [{uid: [daemon], gid: [100]}]
        default: none
      qnetd:
        value: boolean
        description: "true: corosync-qdevice runs on every node, and one corosync-qnetd serves them all. Requires quorum.device."
        examples: [false]
        manual: |
          .Ql true :
          corosync-qdevice runs on every node, and one corosync-qnetd serves them all, see
          .Sx QUORUM DEVICES .
          Requires
          .Cm device
          in the quorum section.
        default: false; true with a corosync_conf whose device model is net, unless a step makes a qdevice library call
      quirks:
        value: "{quirk: boolean}"
        label: mapping of names to bool
        description: Turns single deviations of corosync from its manual on or off; see votesim-scenario(5).
        examples: [{record-order: false}]
        manual: |
          Quirks are differences between corosync and its manual.
          .Ql false
          disables a quirk and
          .Ql true
          enables it, see
          .Sx QUIRKS .
        default: set by profile
      profile:
        value: "'daemon' | 'documented'"
        read: text
        description: "`daemon` enables all quirks, as in corosync 3.1.7. `documented` disables them."
        examples: [documented]
        default: daemon

  overrides:
    title: a node's overrides
    description: How one node differs from the others. A run warns when the node does not join because of it.
    keys:
      authkey:
        value: text
        description: Any word. The node has another key, which it shares with the nodes that have the same word. It cannot join if the cluster uses `crypto_hash` or `secauth`.
        examples: [other]
        default: the cluster's key
      cluster_name:
        value: text
        description: The name in all files of this node. With knet and udpu the node joins nevertheless.
        examples: [other]
        default: the cluster's name
      config_version:
        value: number
        description: The version of the node's first file. A node whose version is not 0 exits if another member of its first ring with others has a higher one.
        examples: [2]
        default: the cluster's version

  uidgid:
    title: uidgid
    description: Who may connect to corosync. Any other program gets CS_ERR_ACCESS.
    keys:
      uid:
        value: "[text] | text"
        label: list of names or numbers
        description: Users. The real user id of a process counts, not the effective one.
        examples: [[daemon]]
        default: only root
      gid:
        value: "[text] | text"
        label: list of names or numbers
        description: Groups. The real group id of a process counts, not its supplementary groups.
        examples: [[100]]
        default: only root

  node:
    title: a node
    description: A node of the nodelist.
    short: id
    rules: {anyOf: [{required: [nodeid]}, {required: [id]}, {required: [name]}]}
    keys:
      nodeid:
        aliases: [id]
        value: "1..4294967295"
        description: The node id, 1 to 4294967295.
        examples: [9]
        default: for a named node, one more than the highest id so far
      name:
        value: nodeName
        read: other
        description: The name of the node, used in steps and in votesim's output.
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
        aliases: [votes]
        value: number
        description: The node's votes.
        examples: [2]
        default: "1"
      quorum:
        value: quorum
        description: Keys of the quorum section that differ in this node's corosync.conf.
        examples: [{wait_for_all: 0}]
        default: none

  quorum:
    title: quorum
    description: The quorum section of corosync.conf, with the keys and defaults of votequorum(5).
    keys:
      provider:
        value: "'corosync_votequorum'"
        label: text
        read: text
        description: Must be `corosync_votequorum`, which is the default.
        examples: [corosync_votequorum]
      expected_votes:
        value: number
        description: The expected votes.
        examples: [3]
        default: the sum of the votes in the nodelist
      two_node:
        value: switch
        description: In a two-node cluster, one node alone is quorate.
        examples: [1]
        default: 0
      wait_for_all:
        value: switch
        description: A starting node is inquorate until it has seen all nodes once.
        examples: [1]
        default: the value of two_node
      auto_tie_breaker:
        value: switch
        description: One half of an even split stays quorate.
        examples: [1]
        default: 0
      auto_tie_breaker_node:
        value: text | [id | range]
        label: lowest | highest | node | list of nodes
        description: "Which half stays quorate: the one with the lowest node id, the highest, or the first node of this list."
        examples: [lowest, [3, 1]]
        default: lowest
      last_man_standing:
        value: switch
        description: When nodes are lost, expected votes are lowered to the votes of the remaining nodes.
        examples: [1]
        default: 0
      last_man_standing_window:
        value: millis
        description: How long last_man_standing waits before it lowers expected votes.
        examples: [20000, 20s]
        default: 10s
      allow_downscale:
        value: switch
        description: A clean leave lowers expected votes.
        examples: [1]
        default: 0
      expected_votes_tracking:
        value: switch
        description: The highest expected votes are saved on disk, and survive a restart.
        examples: [1]
        default: 0, or 1 with allow_downscale
      votes:
        value: number
        description: The votes of each node if there is no nodelist.
        examples: [1]
        default: 1
      device:
        value: device
        description: The quorum device.
        examples: [{model: net, votes: 1}]
        manual: |
          The quorum device, with the keys below.
        default: none

  device:
    title: device
    description: The quorum.device section of corosync.conf.
    keys:
      model:
        value: text
        description: A non-empty value configures a quorum device.
        examples: [net]
      votes:
        value: number
        description: The device's votes.
        examples: [1]
        default: the number of nodes minus one
      timeout:
        value: millis
        description: The device loses its vote if it does not poll within this time.
        examples: [10000, 10s]
        default: 10s
      sync_timeout:
        value: millis
        description: The longest time that a sync waits for the device to poll.
        examples: [30s]
        default: 30s
      net:
        value: net
        description: "The address of the quorum server, and how it decides. Used with `qnetd: true`."
        examples: [{algorithm: ffsplit, tie_breaker: lowest}]
        manual: |
          Settings of corosync-qdevice, used if
          .Cm qnetd
          is true, see
          .Sx QUORUM DEVICES .
          Otherwise they have no effect, because the scenario itself makes the device's library calls.
      heuristics:
        value: heuristics
        description: "Health checks of a node: any number of `exec_NAME` commands. The `heuristics` step sets their results. Used with `qnetd: true`."
        examples: [{mode: on, exec_ping: ping}]
        listed_with: net

  net:
    title: net
    description: The quorum.device.net section, which corosync-qdevice reads.
    keys:
      host:
        value: text
        description: The address of the quorum server. It has no effect on the simulation.
        examples: [qnetd]
        manual: |
          These are validated, but have no effect on the simulation.
          The default host is
          .Ql qnetd .
      port:
        value: text
        description: The port of the quorum server.
        examples: [5403]
        listed_with: host
        default: "5403"
      algorithm:
        value: text
        label: ffsplit | lms | 2nodelms | test
        description: "How the server chooses the partition that gets its vote: ffsplit, lms, 2nodelms or test."
        examples: [ffsplit]
        manual: |
          How the server chooses the partition that gets its vote.
          ffsplit requires
          .Cm votes : No 1 .
        default: ffsplit
      tie_breaker:
        value: text
        label: lowest | highest | id
        description: "Which of two equal partitions gets the vote: the one with the lowest node id, the highest, or this node."
        examples: [lowest, 2]
        default: lowest
      connect_timeout:
        value: millis
        description: How long the device tries to connect before it starts over.
        examples: [8s]
        default: 0.8 times the device's timeout
      keep_active_partition_tie_breaker:
        value: text
        label: on | off
        description: Of two equal partitions, the one that had the vote keeps it, regardless of the tie breaker.
        examples: [off]
        default: on
      tls:
        value: text
        description: Validated, but has no effect on the simulation.
        examples: [on]
        listed_with: host
      force_ip_version:
        value: text
        description: Validated, but has no effect on the simulation.
        examples: [0]
        listed_with: host

  heuristics:
    title: heuristics
    description: The quorum.device.heuristics section, which corosync-qdevice reads.
    rules: {patternProperties: {'^exec_.': {'$ref': "#/definitions/text"}}}
    keys:
      mode:
        value: text
        label: on | sync | off
        description: "When the commands run. `on`: at membership changes and periodically. `sync`: at membership changes. `off`: never."
        examples: [on]
        default: off
      timeout:
        value: millis
        description: How long the periodic commands may take before they count as failed.
        examples: [5s]
        manual: |
          How long the commands may take before they count as failed: in periodic runs, and at membership changes.
        default: half of the device's key of the same name
      sync_timeout:
        value: millis
        description: The same limit at membership changes.
        examples: [15s]
        listed_with: timeout
        default: half of the device's sync_timeout
      interval:
        value: millis
        description: "How often the commands run with `mode: on`."
        examples: [30s]
        default: "3 times the device's timeout"

  totem:
    title: totem
    description: "The totem section of corosync.conf: the timeouts of the membership protocol."
    keys:
      token:
        value: millis
        description: How long a ring waits for the token before it looks for lost nodes. `token_coefficient` is added.
        examples: [1s, 3000]
        manual: |
          How long a ring waits for the token before it looks for lost nodes.
          Each time a node reads its file, it computes its effective token timeout from this value,
          .Cm token_coefficient
          and the number of nodes in the file.
          If the members of a ring have read different files, the shortest token and consensus timeouts apply.
        default: 3s
      token_coefficient:
        value: millis
        description: Added to `token` for each node of the nodelist beyond two.
        examples: [0ms]
        default: 650ms
      consensus:
        value: millis
        description: "The time from the loss of the token to the new ring."
        examples: [1200ms]
        default: 1.2 times the effective token timeout
      join:
        value: millis
        description: "The time from a start or a clean stop to the new ring."
        examples: [50ms]
        default: 50ms
      merge:
        value: millis
        description: "The time from the healing of the network to a merged ring."
        examples: [200ms]
        default: 200ms
      token_retransmits_before_loss_const:
        value: number
        description: How many times the token is retransmitted within the token timeout.
        examples: [10]
        default: 4
      token_retransmit:
        value: millis
        description: How long a node waits for the token before it retransmits it.
        examples: [200ms]
        default: computed from token
      hold:
        value: millis
        description: How long an idle ring holds the token in each rotation. A sync that waited for a quorum device resumes when the token arrives.
        examples: [180ms]
        default: computed from token_retransmit
      transport:
        value: "'knet' | 'udpu'"
        read: text
        description: The transport. A reload cannot change it. On a build of corosync that enforces encryption, knet gets aes256 and sha256.
        examples: [knet]
        default: that of the corosync_conf; else knet, or udpu with a node id above 65535 or a delay from a node to itself
      config_version:
        value: number
        description: The version of the file. Each reload that changes the file raises it by one, unless it sets another. A node that starts with an older file exits when it meets the others.
        examples: [3]
        default: none
      netmtu:
        value: number
        description: Real daemons only. The size of the largest packet that totem builds.
        examples: [1400]
        default: 1500 with udpu, 65536 with knet
      window_size:
        value: number
        description: Real daemons only. How many messages all nodes may send in one rotation of the token.
        examples: [50]
        default: 50
      max_messages:
        value: number
        description: Real daemons only. How many messages one node may send when it has the token.
        examples: [17]
        default: 17
      miss_count_const:
        value: number
        description: Real daemons only. How many times a node sees that a message is missing before it asks for it.
        examples: [5]
        default: 5
      fail_recv_const:
        value: number
        description: Real daemons only. After how many rotations without a missing message a node leaves the ring.
        examples: [2500]
        default: 2500
      seqno_unchanged_const:
        value: number
        description: Real daemons only. After how many idle rotations the token is held.
        examples: [30]
        default: 30
      send_join:
        value: millis
        description: Real daemons only. The longest random delay before a join message.
        examples: [20ms]
      downcheck:
        value: millis
        description: Real daemons only. How often an interface that is down is checked.
        examples: [1s]
        default: 1s
      token_warning:
        value: number
        description: Real daemons only. The percentage of the token timeout after which a late token is logged.
        examples: [75]
        default: 75
      heartbeat_failures_allowed:
        value: number
        description: Real daemons only. How many late tokens count as a failure before the token timeout; 0 disables this.
        examples: [0]
      max_network_delay:
        value: millis
        description: Real daemons only. The delay that `heartbeat_failures_allowed` assumes.
        examples: [50ms]
        default: 50ms
      block_unlisted_ips:
        value: "'yes' | 'no'"
        read: text
        description: Real daemons only. Drop packets from addresses that are not in the nodelist.
        examples: ["no"]
        default: "yes"
      cancel_token_hold_on_retransmit:
        value: "'yes' | 'no'"
        read: text
        description: Real daemons only. Do not hold the token while messages are retransmitted.
        examples: ["yes"]
        default: "no"
      crypto_model:
        value: "'nss' | 'openssl'"
        read: text
        description: Real daemons with knet only. The library that encrypts.
        examples: [openssl]
        default: nss
      crypto_cipher:
        value: "'none' | 'aes128' | 'aes192' | 'aes256'"
        read: text
        description: Real daemons with knet only. The cipher. Every node has the same key.
        examples: [none]
        default: none
      crypto_hash:
        value: "'none' | 'md5' | 'sha1' | 'sha256' | 'sha384' | 'sha512'"
        read: text
        description: Real daemons with knet only. The hash that authenticates packets. With a cipher and no `corosync_conf`, the default is `sha256`.
        examples: [sha256]
        default: none
      link_mode:
        value: "'passive' | 'active' | 'rr'"
        read: text
        description: knet only. Packets take the first working link, all links, or each in turn.
        examples: [passive]
        default: passive
      knet_compression_model:
        value: "'none' | 'zlib' | 'lz4' | 'lz4hc' | 'lzo2' | 'lzma' | 'bzip2' | 'zstd'"
        read: text
        description: Real daemons with knet only. How packets are compressed.
        examples: [zlib]
        default: none
      knet_compression_threshold:
        value: number
        description: Real daemons with knet only. Smaller packets are not compressed.
        examples: [100]
        default: 100
      knet_compression_level:
        value: number
        description: Real daemons with knet only. The level, as the compression library defines it.
        examples: [1]
      knet_mtu:
        value: number
        description: Real daemons with knet only. The MTU of the links; 0 lets knet discover it.
        examples: [1400]
      knet_pmtud_interval:
        value: number
        description: Real daemons with knet only. The seconds between two discoveries of the MTU.
        examples: [30]
        default: 30
      knet_ping_interval:
        value: millis
        description: knet only. The time between two pings, on every link.
        examples: [500ms]
        default: computed from token
      knet_ping_timeout:
        value: millis
        description: knet only. How long a link may be silent before it is down.
        examples: [1s]
        default: computed from token
      knet_ping_precision:
        value: number
        description: Real daemons with knet only. How many pings the average latency of a link covers.
        examples: [2048]
        default: 2048
      knet_pong_count:
        value: number
        description: knet only. How many answered pings bring a link up.
        examples: [2]
        default: 2

  network:
    title: network
    description: The properties of every network path.
    keys:
      latency:
        value: duration
        description: The one-way delay of a packet.
        examples: [1ms]
        default: 100us
      jitter:
        value: duration
        description: The maximum extra delay, drawn uniformly for each packet.
        examples: [200us]
        default: 0
      loss:
        value: ratio
        description: The fraction of packets that are lost. Loss breaks rings at random, as in real clusters.
        examples: [1%, 0.01]
        default: 0

  workload:
    title: workload
    description: The built-in workload of real daemons. Its seed selects a mix within these limits.
    keys:
      seed:
        value: number64
        description: Selects the groups, message sizes and client behaviours of the run.
        examples: [7]
        default: the seed of the run
      messages:
        value: "0..10"
        description: The intensity of process group traffic. 0 sends no messages.
        examples: [5]
        default: 3
      clients:
        value: "0..10"
        description: How often processes join, leave, finalize and die. With 0 they stay in their groups.
        examples: [0]
        default: 3
      calls:
        value: "0..10"
        description: The intensity of votequorum, quorum, cmap and cfg calls. 0 makes none.
        examples: [0]
        default: 3
      max_size:
        value: "0..4000000"
        description: The size of the largest message, in bytes. libcpg fragments messages above 1 MB.
        examples: [1000]
        default: 2500000

  choices: # in the order of enum choice_kind
    title: choices
    description: The choices that do not take their first alternative.
    keys:
      order:
        value: picks
        description: The node whose message is delivered next.
        examples: [{3: 1}]
      move:
        value: picks
        description: Which nodes move to the next ring together.
        examples: [{3: 1}]
      contact:
        value: picks
        description: "When two rings discover each other: 0 after the merge timeout, 1 and 2 during a sync, 3 as late as a lost member would be noticed."
        examples: [{3: 1}]
      join:
        value: picks
        description: Whether a starting node first forms a ring alone.
        examples: [{3: 1}]
        manual: |
          For a starting node: 0 first forms a ring alone, 1 joins the others immediately.
          For a node that was paused for longer than the token timeout: 0 does what real daemons usually do, 1 does the opposite.
          A real daemon usually joins the others immediately if it has the lowest id or the ring has at most four members, and otherwise first forms a ring alone.
      recover:
        value: picks
        description: How many messages of the old ring are lost with their senders.
        examples: [{3: 1}]
      wake:
        value: picks
        description: How long a client waits before it dispatches, in units of 100 us.
        examples: [{3: 1}]
      exit:
        value: picks
        description: A stopping daemon exits before (0) or after (1) its clients read its last messages.
        examples: [{3: 1}]
      stop:
        value: picks
        description: "The duration of a clean stop: 0 is short, 1 is so long that other nodes notice an earlier stop before this one."
        examples: [{3: 1}]
      turn:
        value: picks
        description: "When a node runs its part of a sync: 0 immediately, 1 one token rotation later."
        examples: [{3: 1}]
      mover:
        value: picks
        description: Whether one node moves to the next ring (0) or stays (1), when `move` allows any set of nodes to move.
        examples: [{3: 1}]
      token:
        value: picks
        description: "The order of a new ring's messages: 0 is any order, 1 is around the ring, starting at its third-to-last member."
        examples: [{3: 1}]
      release:
        value: picks
        description: "When a sync that waited for a quorum device resumes: 0 when the token next arrives (an idle ring holds it for a while in each rotation), 1 immediately, 2 one token rotation later."
        examples: [{3: 1}]
      program:
        value: picks
        description: Which thread of the real programs runs next, when several are ready.
        examples: [{3: 1}]
      packet:
        value: picks
        description: What happens to a packet between real daemons.
        examples: [{3: 1}]
        manual: |
          What happens to a packet between real daemons
          .Pq Fl -real :
          0 is normal delivery, 1 loses it, 2 duplicates it, and 3, 4 and 5 delay it by 1 ms, 100 ms and 1 s, so that later packets overtake it.
      jitter:
        value: picks
        description: The extra delay of a packet between real programs, in nanoseconds.
        examples: [{3: 1}]
        manual: |
          The extra delay of a packet between real programs or real daemons, in nanoseconds, at most the jitter of its link.
          Only packets on links with jitter are counted.
          Unlisted packets get a random delay.
      loss:
        value: picks
        description: "Whether a packet between real programs is lost: 0 loses it, 999999 delivers it."
        examples: [{3: 0}]
        manual: |
          The random number, 0 to 999999, that decides whether a packet between real programs or real daemons is lost.
          The packet is lost if the number is below the loss rate of its link in parts per million, so 0 loses it and 999999 delivers it unless the loss is 100%.
          Only packets on links with loss are counted.
          Unlisted packets get a random number.
      caller:
        value: picks
        description: "Who stays together when a node reaches two that do not reach each other: 2k is the k-th possible division, and 2k + 1 the same with a sync that never finishes. Further alternatives stall one side until its quorum devices time out. Where several rings meet across the cut, and there is no quorum server, the last keeps them apart."
        examples: [{0: 2}]
      one_way:
        value: picks
        description: "What the others do when only some of them hear a node: 0 they keep their ring, 1 they form one without it but never finish its sync, 2 they finish it."
        examples: [{0: 2}]
      outage:
        value: picks
        description: "The effect of an outage, failover or reload near a timeout: 0 is the modelled one, and k drops the k-th node at risk for a moment. A further alternative lets the links work in time. With quorum devices, also which is the first to notice a change of qnetd, and when they poll in a short-lived ring."
        examples: [{0: 1}]
      ping:
        value: picks
        description: "The phase of knet's pings. The links of a join come up at the usual time (0), the earliest (1) or the latest (2). If a member is lost meanwhile, 1 first forms separate rings. In a short outage, 1 loses a ping."
        examples: [{0: 2}]
      multicast:
        value: picks
        description: "Whether a message of libcpg is in time for the token's last trip, and whether a lone node has all events of a sync ready at once: 0 is the usual outcome, 1 the other."
        examples: [{0: 1}]
      window:
        value: picks
        description: "When a ring forms, or when qnetd and a device give each other up: at the usual time (0), the earliest (1), the latest (2), or after one to three quarters of the time window (3 to 5). 1001 to 1999 are its thousandths, here and in `ping`."
        examples: [{0: 2}]
      boot:
        value: picks
        description: "When a node's `boot` programs start: while it is still alone (0), or after it has joined the others (1)."
        examples: [{all: 1}]

  step:
    title: a step
    description: One verb, and its modifiers.
    keys:
      name:
        value: text
        description: The name of the step in reports, instead of its verb.
        examples: [node 3 is cut off]
      at:
        value: duration
        description: Start this long after the run started, whether or not the cluster has settled.
        examples: [10s]
        manual: |
          Start the step at this virtual time, counted from the start of the run, whether or not the cluster has settled.
          If the previous steps take longer, the step starts as soon as they are done.
          If they are certain to take longer, for example because of a
          .Cm wait ,
          this is an error.
      after:
        value: duration
        description: Start this long after the previous step started, whether or not the cluster has settled.
        examples: [5ms]
      settle:
        value: boolean
        description: Whether to wait for the cluster to settle before the step starts.
        examples: [false]
        manual: |
          .Ql false :
          start the step immediately after the previous step's action.
          .Ql true
          with
          .Cm at
          or
          .Cm after :
          start the step once that time is reached and the cluster has settled.
        default: true, unless at or after is given
      during:
        value: boolean
        description: "For a client's step, a command or a `wait`: start it while a `start`, `restart`, `wait` or `for` before it is still in progress. That step continues. No step follows such a command or `wait` until it is over. The last such `wait` checks the `expect` of the step before them."
        examples: [false]
        default: "false"
      for:
        value: duration
        description: "With `pause`, `freeze`, `isolate` or `partition`: undo it after this time. It can also be a key of the verb. `fault` has its own key `for`."
        examples: [2s]
        manual: |
          With
          .Cm pause , freeze , isolate
          or
          .Cm partition :
          undo it after this time.
          The nodes resume, or the previous partition returns; then the cluster settles, and the step ends.
          It can also be a key of the verb, as in
          .Ql pause: {node: 3, for: 2s}
          and
          .Ql partition: {groups: [[1], [2, 3]], for: 2s} .
      expect:
        aliases: [assert, check]
        value: expect | null
        description: What must be true when the step ends. It can also be a step by itself. `run --update` fills in empty values.
        examples: [{quorate: {all: true}}]
        manual: |
          What must be true when the step ends, see
          .Sx EXPECTATIONS .
      start:
        aliases: [join]
        group: Nodes
        value: start
        description: Boot nodes one at a time, letting the cluster settle after each.
        examples: [all, [1, 2], {nodes: [1, 2], together: true}]
        manual: |
          Boot nodes one at a time, letting the cluster settle after each.
          .Ql all
          means every node that has a corosync.conf at this step.
          As a mapping:
          .Brq Cm nodes : No \&... , Cm together : true
      stop:
        aliases: [leave]
        group: Nodes
        value: stop
        description: Stop corosync cleanly. Data on disk is kept.
        examples: [3, {nodes: [3], wipe: true}]
        manual: |
          Stop corosync cleanly.
          As a mapping:
          .Brq Cm nodes : No \&... , Cm wipe : true , Cm via : shutdown
      crash:
        group: Nodes
        value: crash
        description: Cut the power. With programs, changes that were not flushed to disk are lost; see `unsynced` and `wipe`.
        examples: [3, {node: 2, unsynced: lost}, {node: 2, packet: 77}]
        manual: |
          Cut the power.
          As a mapping:
          .Brq Cm nodes : No \&... , Cm wipe : true , Cm packet : No 77
          After a stop or a crash, the disk still holds the tracked expected votes and the ring sequence number.
      restart:
        aliases: [reboot]
        group: Nodes
        value: restart
        description: Stop corosync cleanly and start it again, one node at a time. The machine stays up.
        examples: [1, all, {node: 1, down: 2m}]
        manual: |
          Stop corosync cleanly and start it again, one node at a time.
          The cluster settles before each start, and before the next node stops.
          The machine stays up, with its programs; to reboot it, use stop, crash and start.
          As a mapping:
          .Brq Cm node : No \&... , Cm down : No 2m
      kill:
        group: Nodes
        value: kill
        description: "Kill processes while their machine stays up: corosync and all simulated clients of a node, or one such client. Real programs only lose their connections."
        examples: [3, {node: 1, client: a}, {node: 3, by: 1}]
        manual: |
          Kill all processes of these nodes while the machines stay up.
          Connections therefore close immediately, instead of timing out as with
          .Cm crash .
          The mapping
          .Brq Cm node : No \&... , Cm client : No \&...
          kills the process of one client, and
          .Brq Cm node : No \&... , Cm by : No \&...
          runs
          .Ic corosync-cfgtool -k .
      pause:
        group: Nodes
        value: outage
        description: Suspend corosync, as with SIGSTOP. Other programs on the node keep running.
        examples: [2, {node: 3, for: 2s}]
        manual: |
          Suspend corosync, as with SIGSTOP, and let it continue.
          Calls to a paused corosync block.
          Timers that expired during the pause fire after it.
          If members of its ring have left in the meantime, the node waits for them until the consensus timeout expires, and so do all nodes that it reaches.
      resume:
        group: Nodes
        value: machines
        read: other
        description: Let a paused corosync or a frozen machine continue.
        examples: [2]
        listed_with: pause
      freeze:
        group: Nodes
        value: outage
        description: Suspend the whole machine, as during a VM snapshot, until `resume`. Its programs stand still, and it answers no packet.
        examples: [3]
        manual: |
          Suspend the whole machine, as during a VM snapshot, until
          .Cm resume .
          Its corosync is paused, its programs and its watchdog stand still, and it answers no packet.
          Its clock keeps running, so timers that expired in the meantime fire after the
          .Cm resume .
          A frozen node can crash or be fenced.
          A
          .Cm signal
          to one of its programs waits for the
          .Cm resume ,
          and a
          .Cm run
          on it fails.
      disk:
        group: Nodes
        value: disk
        description: Make a node's disk slow, full or failing, until `heal`. It affects real programs and real daemons.
        examples: [{node: 2, slow: 5s}, {node: 2, full: true}, {node: 2, error: EIO}]
      clock:
        group: Nodes
        value: clock
        description: Make a node's time of day jump, or all its clocks drift. Both outlast a reboot and a `heal`.
        examples: [{node: 2, jump: -30s}, {node: 2, drift: 5%}]
      partition:
        aliases: [split]
        group: Network
        value: partition
        description: Split the network. A node in two groups reaches both.
        examples: [[[1, 2], [3]], [[1, 3], [2, 3]], {groups: [[1], [2, 3]], for: 2s}]
        manual: |
          Split the network.
          A group is a list of nodes that reach each other and no other node.
          A node in two groups reaches both, although the groups do not reach each other, like an arbiter between two sites.
          Unlisted nodes form one more group.
          A node that is down can be listed too: it starts in that group.
          A new partition replaces the previous one.
      isolate:
        group: Network
        short_for: partition
        value: isolate
        label: node or list of nodes
        description: A partition with these nodes on one side and all others on the other. Like any partition, it replaces the previous one.
        examples: [3, [2, 3], {node: 3, for: 2s}]
      heal:
        group: Network
        value: "'all' | null"
        description: "Restore the network: every path gets the settings of `network` again. It also ends all `disk` faults. A bare `heal` is equivalent."
        examples: [all, null]
      link:
        group: Network
        value: link
        description: Change individual directions of paths, or all paths between groups.
        examples: [{from: 1, to: 2, up: false}, {between: [[1], [2, 3]], loss: 30%}]
        manual: |
          Change the paths between nodes, with the keys below.
      reload:
        group: Configuration
        value: reload
        description: Write new settings to corosync.conf, then run corosync-cfgtool -R.
        examples: [{quorum: {two_node: 1}}, {on: [2]}]
        manual: |
          Write a new configuration and reload it, with the keys below.
          If the new nodelist omits a running node, that node drops out of totem, as with real daemons.
          The other nodes form a ring without it, and later reloads do not reach it.
          The node itself reads the rest of its new file as if it had no nodelist.
      cancel_wait_for_all:
        group: Configuration
        value: nodes
        read: other
        description: Set the cmap key quorum.cancel_wait_for_all on these nodes.
        examples: [1]
      wait:
        aliases: [sleep]
        group: Time
        value: duration
        read: other
        description: Let virtual time pass.
        examples: [2s]
      repeat:
        group: Time
        value: repeat
        description: Repeat a list of steps. An `expect` on the same step is checked after the last round.
        examples: [{times: 5, steps: [{partition: [[1], [2, 3]]}, {heal: all, after: 500ms}]}]
        manual: |
          Repeat a list of steps, with the keys below.
          On the same step,
          .Cm at , after
          and
          .Cm settle
          apply to the start of the first round, and
          .Cm expect
          to the end of the last one.
      qdevice_start:
        group: corosync-qdevice
        value: nodes
        read: other
        description: Restart corosync-qdevice after it was stopped or killed. It starts automatically with its node, if corosync.conf has a device.
        examples: [1]
      qdevice_stop:
        group: corosync-qdevice
        value: qdevice_stop
        label: nodes or mapping
        description: Stop corosync-qdevice cleanly, until qdevice_start or the next start of its node.
        examples: [1, {node: 2, disable: true}]
      qdevice_kill:
        group: corosync-qdevice
        value: nodes
        read: other
        description: Kill corosync-qdevice, so that it does not notify corosync. It stays down until qdevice_start or the next start of its node.
        examples: [1]
      qdevice_pause:
        group: corosync-qdevice
        value: nodes
        read: other
        description: Freeze corosync-qdevice. Its vote expires, and the server drops it.
        examples: [1]
        manual: |
          Freeze corosync-qdevice on these nodes, or let it continue.
      qdevice_resume:
        group: corosync-qdevice
        value: nodes
        read: other
        description: Let a paused corosync-qdevice continue.
        examples: [1]
        listed_with: qdevice_pause
      heuristics:
        group: corosync-qdevice
        value: "{node: 'pass' | 'fail' | outcome}"
        label: mapping of nodes to pass or fail
        description: Set the result of a node's heuristics from now on, and how long they take.
        examples: [{1: fail}, {1: {says: pass, takes: 2s}}]
        manual: |
          Set the result of the node's heuristics from now on.
          A mapping such as
          .Li "{says: pass, takes: 2s}"
          also sets how long they take.
      run:
        group: Real programs
        value: run
        label: name | mapping
        description: Start a program from `programs`, or run a command on a node and wait for it to exit.
        examples: [agent, {node: 1, command: corosync-quorumtool -s}]
        manual: |
          With a name: start that program.
          With a mapping of the keys below: run a command; the step ends when the command exits.
      signal:
        group: Real programs
        value: "{name: text} 1..1"
        label: mapping of programs to signals
        description: Send a signal to a real program.
        examples: [{agent: TERM}]
        manual: |
          Send a signal such as
          .Ql TERM .
          KILL, STOP and CONT go to the program's whole process group.
      fail:
        group: Real programs
        value: fail
        label: resource | mapping
        description: Make a Pacemaker resource fail on the node that runs it.
        examples: [database, {resource: database, times: 3}, {resource: database, action: stop, times: cleanup}]
        manual: |
          Make a Pacemaker resource, run by a stub agent, die once on the node that runs it.
          With a mapping of the keys below, another action fails, or it fails repeatedly.
      fault:
        group: Client faults
        value: fault
        description: Make the next matching library call of a client or of a real program fail. Faults queue, and one that is never used is a warning.
        examples: [{node: 1, client: a, call: getinfo, error: TRY_AGAIN}]
        manual: |
          Make the next matching library call of a client or of a real program fail.
          Faults queue, up to 32 for a client: a call gets the oldest one that matches.
          Without
          .Cm client ,
          a fault applies to the node's clients with the default names client, client2, client3 and so on, of either library.
          If no step makes a call with one of these, it applies to the real programs and commands on the node.
          A fault that is never used is a warning.
      ipc:
        group: Client faults
        value: ipc
        description: Send a raw request to a simulated service. votesim-services saves each call of libcmap, libcfg and libcpg as such a step.
        examples: [{node: 1, connection: 0, open: cmap}]
      inject:
        group: Client faults
        value: inject
        description: Send a message on the ring that no votequorum would send.
        examples: [{node: 1, kind: nodeinfo, about: 2, votes: 7}]
        manual: |
          Send a message on the ring that no votequorum would send: a forged message, or one from another version.
          Every node must ignore it; otherwise the run ends with an internal error.
      initialize:
        group: Connections
        value: initialize
        description: "votequorum_initialize: open the connection."
        examples: [{node: 1, client: a}]
      finalize:
        group: Connections
        value: finalize
        description: "votequorum_finalize: close the connection."
        examples: [{node: 1, client: a}]
      dispatch:
        group: Connections
        value: dispatch
        description: "votequorum_dispatch: invoke the pending callbacks."
        examples: [{node: 1, client: a}]
      fd_get:
        group: Connections
        value: fd_get
        description: "votequorum_fd_get: get the file descriptor to poll."
        examples: [{node: 1, client: a}]
      context_get:
        group: Connections
        value: context_get
        description: "votequorum_context_get: get the connection's context."
        examples: [{node: 1, client: a}]
      context_set:
        group: Connections
        value: context_set
        description: "votequorum_context_set: set the connection's context."
        examples: [{node: 1, client: a, context: 42}]
      getinfo:
        group: Queries and votes
        value: getinfo
        description: "votequorum_getinfo: get the daemon's view of a node and of quorum."
        examples: [{node: 1, client: a}]
      getquorate:
        group: Queries and votes
        value: getquorate
        description: "quorum_getquorate: ask whether the node is quorate."
        examples: [{node: 1, client: pacemaker}]
      setexpected:
        aliases: [set_expected]
        group: Queries and votes
        value: setexpected
        description: "votequorum_setexpected: set expected votes on every node."
        examples: [{node: 1, client: a, votes: 3}]
      setvotes:
        aliases: [set_votes]
        group: Queries and votes
        value: setvotes
        description: "votequorum_setvotes: set a node's votes."
        examples: [{node: 1, client: a, of: 2, votes: 2}]
      trackstart:
        aliases: [track, subscribe]
        group: Tracking
        value: trackstart
        description: "votequorum_trackstart: request callbacks, once or at every change."
        examples: [{node: 1, client: a, flags: [CHANGES], context: 42}]
      trackstop:
        aliases: [untrack, unsubscribe]
        group: Tracking
        value: trackstop
        description: "votequorum_trackstop: stop the callbacks."
        examples: [{node: 1, client: a}]
      qdevice_register:
        group: Quorum device calls
        value: qdevice_register
        description: "votequorum_qdevice_register: register a quorum device on the node."
        examples: [{node: 1, client: q, name: qdevice}]
      qdevice_unregister:
        group: Quorum device calls
        value: qdevice_unregister
        description: "votequorum_qdevice_unregister: unregister the device."
        examples: [{node: 1, client: q, name: qdevice}]
      qdevice_update:
        group: Quorum device calls
        value: qdevice_update
        description: "votequorum_qdevice_update: rename the device."
        examples: [{node: 1, client: q, name: qdevice, new_name: other}]
      qdevice_poll:
        group: Quorum device calls
        value: qdevice_poll
        description: "votequorum_qdevice_poll: report that the device is alive, and whether it casts its vote."
        examples: [{node: 1, client: q, name: qdevice, cast_vote: 1}]
      qdevice_master_wins:
        group: Quorum device calls
        value: qdevice_master_wins
        description: "votequorum_qdevice_master_wins: turn master_wins on or off."
        examples: [{node: 1, client: q, name: qdevice, allow: 1}]
      set_extra_info:
        group: Quorum device calls
        value: set_extra_info
        description: "votequorum_set_qdevice_extra_info: publish up to 4096 bytes to all nodes. Needs `corosync: 3.2.0`."
        examples: [{node: 1, client: q, info: hello}]
      get_extra_info:
        group: Quorum device calls
        value: get_extra_info
        description: "votequorum_get_qdevice_extra_info: read what a node has published. Needs `corosync: 3.2.0`."
        examples: [{node: 1, client: q, of: 1}]

  repeat:
    title: repeat
    description: Steps to repeat.
    keys:
      times:
        aliases: [count]
        value: "1..100000"
        required: true
        description: The number of rounds.
        examples: [5]
      steps:
        value: "[step | 'heal'] 1..100000"
        label: list
        required: true
        description: The steps of each round.
        examples: [[{partition: [[1], [2, 3]]}, {heal: all, after: 500ms}]]
        manual: |
          The steps of each round, at least one.
          A scenario can have at most 100000 steps, counting every round.

  start:
    title: start
    description: Nodes to boot.
    short: machines
    keys:
      nodes:
        aliases: [node]
        value: machines
        required: true
        description: The nodes.
        examples: [all]
      together:
        value: boolean
        description: Boot all nodes at the same time, instead of one at a time.
        examples: [true]
        default: "false"

  stop:
    title: stop
    description: Nodes to stop.
    short: machines
    keys:
      nodes:
        aliases: [node]
        value: machines
        required: true
        description: The nodes.
        examples: [[1]]
      wipe:
        value: boolean
        description: Also erase the data on the node's disk.
        examples: [true]
        default: "false"
      via:
        value: "'signal' | 'shutdown' | 'force' | 'systemd'"
        description: "How a real daemon is stopped: by SIGTERM, by `corosync-cfgtool -H`, by `corosync-cfgtool -H --force`, or by that and then SIGTERM, as its systemd unit does. A daemon that refuses the request gets SIGTERM. The simulator treats all alike."
        examples: [systemd]
        default: signal

  crash:
    title: crash
    description: Nodes that lose power.
    short: machines
    rules: {oneOf: [{required: [node]}, {required: [nodes]}]}
    keys:
      node:
        value: machines
        description: One or more nodes.
        manual: |
          Exactly one of these two keys is required.
        examples: [3]
      nodes:
        value: machines
        description: An alias of `node`.
        examples: [[1, 2]]
        listed_with: node
      wipe:
        value: boolean
        description: Also erase the data on the node's disk.
        examples: [true]
        default: "false"
      unsynced:
        value: "'lost' | 'some' | 'kept'"
        description: What happens to changes that were not flushed to disk, such as corosync's ring id. `some` follows the seed.
        examples: [lost]
        default: as in `cluster`
      packet:
        value: 1..1000000
        description: Crash after the node's corosync has sent this many packets since the step started. Only real daemons (`--real`) send packets.
        examples: [77]
        default: crash immediately
      from_new_ring:
        value: boolean
        description: Count `packet` from the moment at which the node logs its next ring, which is when the sync begins. A daemon's first ring does not count.
        examples: [true]
        default: "false"

  disk:
    title: disk
    description: A fault of a node's disk. Keys that are omitted stay as they are.
    rules: {anyOf: [{required: [slow]}, {required: [full]}, {required: [error]}]}
    keys:
      node:
        aliases: [nodes]
        value: nodes
        required: true
        description: One or more nodes.
        examples: [2]
      slow:
        value: duration
        description: How long each flush takes. 0s ends that.
        examples: [5s]
      full:
        value: boolean
        description: Files cannot grow, and directories cannot be created (ENOSPC).
        examples: [true]
      error:
        value: "'EIO' | 'EROFS' | 'none'"
        description: "`EIO`: flushes fail. `EROFS`: every change fails, as after the kernel has remounted the disk read-only."
        examples: [EIO]

  clock:
    title: clock
    description: A fault of a node's clock.
    rules: {anyOf: [{required: [jump]}, {required: [drift]}]}
    keys:
      node:
        aliases: [nodes]
        value: nodes
        required: true
        description: One or more nodes.
        examples: [2]
      jump:
        value: offset
        read: other
        description: Sets the time of day forward, or back if negative. Monotonic clocks do not change, so corosync does not notice.
        examples: [-30s]
      drift:
        value: drift
        read: other
        description: All clocks and timers of the node run that much faster, or slower if negative. 0% ends that.
        examples: [5%]

  restart:
    title: restart
    description: Nodes to restart.
    short: machines
    rules: {oneOf: [{required: [node]}, {required: [nodes]}]}
    keys:
      node:
        value: machines
        description: One or more nodes.
        manual: |
          Exactly one of these two keys is required.
        examples: [3]
      nodes:
        value: machines
        description: An alias of `node`.
        examples: [[1, 2]]
        listed_with: node
      down:
        value: duration
        description: How long each node stays down.
        examples: [2m]
        default: until the other nodes have settled

  outage:
    title: pause or freeze
    description: Nodes to suspend, and for how long.
    short: machines
    keys:
      nodes:
        aliases: [node]
        value: machines
        read: other
        required: true
        description: The nodes.
        examples: [3]
      for:
        value: duration
        read: other
        description: Resume them after this time.
        examples: [2s]
        default: until `resume`

  isolate:
    title: isolate
    description: Nodes to cut off, and for how long.
    short: machine | machineList
    keys:
      nodes:
        aliases: [node]
        value: machine | machineList
        label: node or list of nodes
        required: true
        description: The nodes.
        examples: [3]
      for:
        value: duration
        read: other
        description: Restore the previous partition after this time.
        examples: [2s]
        default: until `heal`

  partition:
    title: partition
    description: A partition, and how long it lasts.
    short: groups
    keys:
      groups:
        value: groups
        required: true
        description: The groups.
        examples: [[[1], [2, 3]]]
      for:
        value: duration
        read: other
        description: Restore the previous partition after this time.
        examples: [2s]
        default: until `heal`

  link:
    title: link
    description: Paths between nodes.
    rules: {anyOf: [{required: [loss]}, {required: [latency]}, {required: [up]}, {required: [mtu]}], oneOf: [{required: [from, to]}, {required: [between]}]}
    keys:
      from:
        value: machines
        description: One or more senders.
        examples: [1]
        manual: |
          The senders and the receivers: one direction of each path.
      to:
        value: machines
        description: One or more receivers.
        examples: [2]
        listed_with: from
      between:
        value: "[machines] 2..768"
        label: list of groups
        description: "Instead of `from` and `to`: all paths between nodes of different groups, in both directions."
        examples: [[[1, 2], [3]]]
        manual: |
          All paths between nodes of different groups, in both directions, as in
          .Ql [[db1, db2], [db3, db4]] .
          Give either this key, or
          .Cm from
          and
          .Cm to .
      loss:
        value: ratio
        description: The fraction of packets that are lost.
        examples: [50%]
      latency:
        value: duration
        description: The one-way delay of a packet. If `from` and `to` are the same node, it delays the packets that the node sends to itself, which needs --real and udpu.
        examples: [5ms]
      mtu:
        value: "0..65535"
        description: Larger UDP packets, counted with their IP header, are silently dropped; 0 removes the limit. It needs --real.
        examples: [1400]
      number:
        value: number
        description: The one link that changes, counted from 0. A path is cut when all its links are down. With `loss` it needs --real.
        examples: [0]
        default: all links
      up:
        value: boolean
        description: "`false`: no packet arrives, as with a loss of 100%."
        examples: [false]

  qdevice_stop:
    title: qdevice_stop
    description: Quorum devices to stop.
    short: nodes
    keys:
      node:
        aliases: [nodes]
        value: nodes
        required: true
        description: The nodes.
        examples: [2]
      disable:
        value: boolean
        description: It stays off through restarts of the node, until qdevice_start, as after `systemctl disable`.
        examples: [true]
        default: false

  reload:
    title: reload
    description: A new corosync.conf on every node, reloaded by the listed nodes.
    keys:
      quorum:
        value: quorum
        description: The new quorum section.
        examples: [{expected_votes: 5}]
        manual: |
          Replaces the whole quorum section in every node's file.
          If its
          .Cm device
          has neither
          .Cm net
          nor
          .Cm heuristics ,
          both keep their previous values.
        default: no change
      nodes:
        value: nodelist
        description: The new nodelist. Added nodes can be started from this step on.
        examples: [4]
        manual: |
          Replaces the nodelist in every node's file, including the per-node keys.
          Added nodes can be started from this step on.
        default: no change
      on:
        value: nodes
        description: The nodes that read the new file. With a `config_version`, the others keep their old one.
        examples: [[1]]
        manual: |
          The nodes that read the new file.
          A reload reaches all nodes of a ring: the unlisted ones reread their old file, and get the new one afterwards.
          If the file has a
          .Cm config_version ,
          the unlisted nodes keep their old file, also while they are down, until a later reload lists them.
          In each partition,
          .Ic corosync-cfgtool -R
          runs on the first listed node, which notifies the others and sends its own messages last.
          If that node is in a sync, for example while waiting for a quorum device, it refuses the request, and its partition keeps the old settings.
          While the token is lost, the request waits for the end of the next sync.
        default: every node
      links:
        value: 1..8
        description: Real daemons only. The new file has only this many of the cluster's `links`, the first ones. Single links cannot be cut meanwhile.
        examples: [1]
        default: all of them
      totem:
        value: totem
        description: The new totem section.
        examples: [{token: 5s}]
        manual: |
          Replaces the totem section in every node's file.
          Each node that reads the file recomputes its timeouts, as it also does when the number of nodes changes.
        default: no change
      refused:
        value: "'parse' | 'totem'"
        description: "corosync rejects the new file: `parse` for a syntax error, `totem` for a timeout out of range. Running nodes keep their settings, and no node starts with it."
        examples: [parse]
        manual: |
          corosync rejects this file, because of a syntax error
          .Pq Ql parse
          or a totem timeout that is out of range
          .Pq Ql totem .
          No running node applies the new settings, and no node starts with this file.
          As in corosync, a rejected reload still has side effects.
          After
          .Ql parse ,
          nodes that have read the file ignore
          .Cm cancel_wait_for_all
          until a later reload succeeds.
          After
          .Ql totem ,
          these nodes have lost their position in the nodelist and any keys that are not in the file; at the next change of a quorum key, votequorum reads what remains.

  client_keys:
    description: Identifies a client. The first use creates it.
    keys:
      node:
        value: nodes
        read: node
        implied: true
        description: "The client's node. With `all`, a list or a group, a client on each makes the call, in ascending order of ids, and `reply` applies to each."
        examples: [1, all]
        default: every node that has this client
      client:
        value: clientName
        description: "The name of a connection, which its first use opens. A later call without arguments needs only the name: `trackstop: app`."
        examples: [a]
        manual: |
          The name of the client, 1 to 64 bytes without @.
          A later call without arguments can be written with the name alone, as in
          .Ql trackstop: app .
          If clients on several nodes have the same name, an expectation applies to each whose node is running; to single one out, write
          .Ar name Ns @ Ns Ar node .
        default: client

  call_keys:
    description: A client's options are set at its first use.
    extends: client_keys
    keys:
      dispatch:
        value: "'manual' | 'auto'"
        label: auto | manual
        read: text
        description: "First use only. `auto`: the client calls dispatch with type ALL whenever a notification is pending. `manual`: it dispatches only in `dispatch` steps."
        examples: [manual]
        default: auto
      callbacks:
        value: "['nodelist' | 'quorum' | 'expected_votes' | 'extra_info']"
        label: list of nodelist, quorum, expected_votes, extra_info
        description: "First use only: the callbacks that the client registers. The others are NULL."
        examples: [[quorum, nodelist]]
        default: all
      slow:
        value: duration
        description: "First use only: how long the client waits before each dispatch."
        examples: [50ms]
        default: 0
      in_callback:
        value: "'none' | 'getinfo' | 'qdevice_poll' | 'finalize' | 'trackstop'"
        read: text
        description: "First use only: the call that the client makes inside each nodelist and quorum callback."
        examples: [qdevice_poll]
        manual: |
          The call that the client makes inside each nodelist and quorum callback.
          getinfo asks about the client's own node.
          qdevice_poll casts a vote, using the name from the client's last qdevice_register and the ring from its last nodelist callback; until the client has both, it does not poll.
          After finalize, the dispatch that invoked the callback returns BAD_HANDLE.
          The replies appear in the trace, but
          .Cm reply
          cannot check them.
          A libquorum client can only call finalize here.
        default: none
      library:
        value: "'votequorum' | 'quorum'"
        read: text
        description: "First use only: the library that the client links."
        examples: [quorum]
        manual: |
          The library that the client links.
          libquorum has initialize, finalize, dispatch, fd_get, context_get, context_set, trackstart without a context, trackstop and getquorate.
        default: quorum if the client's first call is getquorate, otherwise votequorum
      model:
        value: number
        label: "0 | 1"
        description: "First use only, with `library: quorum`. 0: one callback, as with quorum_initialize. 1: also a nodelist callback."
        examples: [1]
        manual: |
          The libquorum model.
          0 is that of
          .Xr quorum_initialize 3 ;
          1 adds a nodelist callback.
        default: 0

  fault:
    title: fault
    description: Makes the next matching library call fail with a transport error, or delays it.
    extends: call_keys
    rules: {oneOf: [{required: [error]}, {required: [delay]}], dependencies: {delay: [program]}, not: {anyOf: [{required: [times, for]}, {required: [node, program]}, {required: [client, program]}, {required: [client, for]}, {required: [client, nth]}]}}
    keys:
      node:
        value: nodes
        read: node
        description: "The node of the client, or of the real programs. With `all`, a list or a group, each gets the fault."
        examples: [1, all]
        default: every node that has this client
      program:
        value: text
        description: "A real program, in place of `node` and `client`. Each instance gets the fault; `agent@2` names one. `library` limits it to one library."
        examples: [agent]
        manual: |
          A real program, in place of
          .Cm node
          and
          .Cm client .
          Each instance gets the fault, also if it starts later;
          .Ar name Ns @ Ns Ar node
          names one.
          An error applies to libvotequorum and libquorum, and a delay to every library, unless
          .Cm library
          names one.
          .Pp
          LIBRARY also closes the connection.
          dispatch can only get LIBRARY, at the next event.
          finalize, fd_get, context_get and context_set never reach corosync, and cannot fail.
          .Pp
          A multicast of libcpg can only get TRY_AGAIN, and only with
          .Cm for .
          As under corosync's flow control, the multicasts of all programs on the node then fail.
          With
          .Cm nth ,
          they fail from the end of the previous request on.
      call:
        value: "'any' | 'initialize' | 'finalize' | 'dispatch' | 'fd_get' | 'context_get' | 'context_set' | 'getinfo' | 'setexpected' | 'setvotes' | 'trackstart' | 'trackstop' | 'qdevice_register' | 'qdevice_unregister' | 'qdevice_update' | 'qdevice_poll' | 'qdevice_master_wins' | 'set_extra_info' | 'get_extra_info' | 'getquorate' | 'set' | 'delete' | 'get' | 'inc' | 'iter_init' | 'iter_next' | 'iter_finalize' | 'track_add' | 'track_delete' | 'initialize_map' | 'ring_status_get' | 'ring_reenable' | 'kill_node' | 'try_shutdown' | 'replyto_shutdown' | 'get_node_addrs' | 'local_get' | 'reload_config' | 'reopen_log_files' | 'node_status_get' | 'join' | 'leave' | 'membership_get' | 'iteration_initialize' | 'iteration_next' | 'iteration_finalize' | 'zcb_alloc' | 'zcb_free'"
        label: a library call | any
        description: "The function that fails or waits, without its prefix. A function of libcmap, libcfg or libcpg needs `library`, as in `library: cmap, call: iter_init`. `get` and `set` include their typed variants."
        examples: [getinfo]
        default: any
      times:
        value: 1..4294967295
        label: number
        description: How many calls fail.
        examples: [3]
        default: 1
      for:
        value: duration
        description: "Real programs only, in place of `times`: every matching call fails for this long, from the step on, or with `nth` from that call on. The step does not wait."
        examples: [5s]
      nth:
        value: 1..4294967295
        label: number
        description: "Real programs only: the first matching call that fails. 2 skips one."
        examples: [2]
        default: 1
      library:
        value: "'votequorum' | 'quorum' | 'cmap' | 'cfg' | 'cpg'"
        read: text
        description: "The library whose calls match. Only a `program` has the last three."
        examples: [quorum]
      delay:
        value: duration
        description: "With `program`, in place of `error`: the request or connection waits this long before corosync sees it. `nth` counts connections and requests, but no multicasts."
        examples: [2s]
      error:
        value: faultError
        description: The error. A fault needs either this or `delay`.
        examples: [TRY_AGAIN]
        manual: |
          One of these:
          .Pp
          The transport errors TRY_AGAIN, INTERRUPT, NO_MEMORY, ACCESS, LIBRARY, NOT_SUPPORTED, MESSAGE_ERROR, INVALID_PARAM, BAD_HANDLE, NOT_EXIST, EXIST, BUSY, TIMEOUT, TOO_BIG, NAME_TOO_LONG and FAILED_OPERATION.
          .Pp
          NO_SPACE, which
          .Ic initialize
          returns when /dev/shm is full.
          .Pp
          NO_RESOURCES: the totem queue is full, so the call's message is not sent.
          setexpected and setvotes then return NO_RESOURCES, and qdevice_register returns TRY_AGAIN.
          The other device calls return OK, but the other nodes are not notified.

  outcome:
    title: a heuristics result
    description: The result of a node's heuristics.
    keys:
      says:
        value: "'pass' | 'fail'"
        read: other
        required: true
        description: Whether the commands succeed.
        examples: [pass]
      takes:
        value: duration
        description: How long the commands take.
        examples: [2s]
        default: 0s

  program:
    title: a program
    description: A real program on one or several nodes.
    keys:
      node:
        value: machines
        read: other
        required: true
        description: "The node that the program runs on, or `qnetd`. With `all`, a group or a list, each node has an instance: `agent@2` names one, and `agent` all of them."
        examples: [1, qnetd, all]
      run:
        value: command
        required: true
        description: The program and its arguments as a list, or a command line. One with shell syntax runs in /bin/sh.
        examples: [["./agent", "--verbose"], "./agent --verbose"]
      env:
        value: "{name: text | null}"
        description: Environment variables, added to those of votesim.
        examples: [{LEVEL: debug}]
        default: none
      folder:
        value: text
        label: path
        description: The program's working directory.
        examples: [agents]
        default: the directory of the scenario file
      log:
        value: "text | [text] 1..8"
        label: path or list of paths
        description: The lines that the program writes to these files are its output too. A relative path starts at its working directory.
        examples: [/var/log/agent.log]
        default: none
      user:
        value: userName
        description: The user that the program runs as on its node.
        examples: [postgres]
        default: root of the node (without user namespaces, the user who started votesim)
      boot:
        value: boolean
        description: Start the program whenever its node starts, also after fencing, unless it is still running. It starts after corosync, and before Pacemaker.
        examples: [true]
        default: "false: only a `run` step starts it"
      ready_after:
        value: duration
        description: A program that starts at boot is ready when it exits, or when it has run this long. The step waits for that, and so does the node's Pacemaker.
        examples: [2s]
        default: 30s with Pacemaker, otherwise 0s
      client_rules:
        value: boolean | duration
        read: other
        label: bool or duration
        description: Check the program against the rules of `votesim probe`. It may take 60s to recover from a fault, or the time given.
        examples: [true, 5m]
        default: "false"
      check_exits:
        value: boolean
        description: Also check the rules `gives-up` and `exit-zero`. It implies `client_rules`.
        examples: [true]
        default: "false"

  run:
    title: run
    description: A command that exits by itself. The step ends when it exits.
    short: text
    keys:
      node:
        value: machine
        read: other
        required: true
        description: The node that the command runs on, or `qnetd`.
        examples: [1, qnetd]
      command:
        value: command
        required: true
        description: The command and its arguments as a list, or a command line. One with shell syntax runs in /bin/sh.
        examples: [corosync-quorumtool -s]
      program:
        value: text
        label: name
        description: Makes the command a program of this name, like one under `programs`. The step does not wait for it to exit.
        examples: [late]
      input:
        value: text
        description: The command's standard input.
        examples: [status]
        default: empty
      folder:
        value: text
        label: path
        description: The command's working directory.
        examples: [checks]
        default: the directory of the scenario file
      user:
        value: userName
        description: The user that the command runs as on its node.
        examples: [postgres]
        default: root of the node (without user namespaces, the user who started votesim)
      timeout:
        value: duration
        description: If the command is still running after this much virtual time, the step fails and the run ends.
        examples: [2h]
        default: "10m, or the step's within if that is longer"

  fail:
    title: fail
    description: A resource that fails.
    short: text
    keys:
      resource:
        value: text
        required: true
        description: The id of the resource in the CIB.
        examples: [database]
      action:
        value: "'monitor' | 'hang' | 'start' | 'stop'"
        read: other
        description: "`monitor`: the resource dies, and a monitor detects it. `hang`: it keeps running but stops serving. `stop`: it cannot be stopped. `start`: no node can start it."
        examples: [stop]
        default: monitor
      times:
        value: "number | 'cleanup'"
        read: other
        description: "How many times the action fails on a node; rebooting the node clears the fault. `cleanup`: until the resource is cleaned up there, as by `crm_resource --cleanup`."
        examples: [3, cleanup]
        default: once

  pacemaker:
    title: pacemaker
    description: Pacemaker on every node.
    keys:
      cib:
        value: text
        label: path
        required: true
        description: The file with the cluster configuration, as written by `cibadmin --query`.
        examples: [cib.xml]
      fencing:
        value: text
        label: votesim | cib
        description: "`votesim`: fencing is enabled, with votesim's own device, which can power off any node. `cib`: fencing is as configured in the CIB."
        examples: [votesim]
        default: cib
      agents:
        value: text
        label: path
        description: A directory with your resource and fencing agents. `stand-ins` instead of a path replaces every agent in the CIB with a stub, so that any CIB runs.
        examples: [agents]
        default: the agents that are installed on the host
      durations:
        value: "[text]"
        description: How long the actions of stub agents take. Each entry is a resource or agent type, an action, and seconds. The first match applies.
        examples: [[database start 45, "heartbeat:pgsqlms * 2.5"]]
        default: one second each

  away:
    title: away
    description: The allowed downtime of a resource.
    keys:
      max:
        value: duration
        required: true
        description: The longest continuous downtime since the step started.
        examples: [30s]

  kill:
    title: kill
    description: Kills a client's process without closing its connection cleanly, or with `by` the node's corosync.
    short: machines
    extends: client_keys
    keys:
      by:
        value: id
        description: "Instead of `client`: another node, which kills the real daemon with `corosync-cfgtool -k`. In the simulator, if the two are not on one ring, or if the request is refused, the daemon is killed directly."
        examples: [2]

  ipc:
    title: ipc
    description: Opens a connection to a service, sends a request on it, or closes it. Responses and events are not checked.
    rules: {oneOf: [{required: [open]}, {required: [send]}, {required: [close]}]}
    keys:
      node:
        value: id
        required: true
        description: The node.
        examples: [1]
      connection:
        value: 0..4095
        label: number
        required: true
        description: The number of the connection, unique in the cluster.
        examples: [0]
      open:
        value: "'cmap' | 'cfg' | 'cpg'"
        read: text
        description: The service to connect to.
        examples: [cmap]
      send:
        value: text
        description: "A request with its header, in hexadecimal. (N) stands for N zero bytes."
        examples: ["06(7)10(7)"]
      close:
        value: boolean
        description: Close the connection.
        examples: [true]

  inject:
    title: inject
    description: Sends a message that no votequorum would send. Every node must ignore it.
    keys:
      node:
        value: id
        required: true
        description: The apparent sender, on whose ring the message is sent. It must be up.
        examples: [1]
      kind:
        value: "'nodeinfo' | 'expected-votes' | 'node-votes' | 'cancel-wait-for-all' | 'device-register' | 'device-unregister' | 'device-rename' | number"
        label: name or number
        required: true
        description: "The message type: a name, or any number."
        examples: [nodeinfo]
        manual: |
          nodeinfo, expected-votes, node-votes, cancel-wait-for-all, device-register, device-unregister, device-rename, or any number.
      about:
        value: nodeid
        label: number
        description: The node that the message is about; 0 is the quorum device.
        examples: [2]
        manual: |
          The content of the message.
        default: 0
      votes:
        value: number
        description: The votes, or the value of a reconfigure message.
        examples: [7]
        listed_with: about
      expected_votes:
        value: number
        description: Expected votes.
        examples: [3]
        listed_with: about
      flags:
        value: number
        description: The flags of a nodeinfo message, as a number.
        examples: [256]
        listed_with: about
      name:
        value: text
        description: A quorum device's name.
        examples: [qd]
        manual: |
          The current and the new name of a quorum device.
        default: none
      new_name:
        value: text
        description: The new name of the quorum device.
        examples: [qe]
        listed_with: name
      more:
        value: text
        description: Bytes to append to the message, at most 64.
        examples: [xyz]
        default: none
      cut:
        value: number
        description: The number of bytes to remove from the end of the message.
        examples: [1]
        default: 0

  expect:
    title: expect
    description: What must be true when the step ends.
    rules: {dependencies: {within: {minProperties: 2}}}
    keys:
      quorate:
        value: "{nodes: switch} | boolean | null"
        label: mapping of ids to switches
        description: "By node: whether it is quorate. A node that a step took down is not. `all` means every node that was started and not stopped. `others` means those of them that the mapping does not name, except the one that a `restart` is restarting. A bare `true` or `false` applies to `all`."
        examples: [{1: true, 3: false}, {3: false, others: true}, {all: true}, true]
        manual: |
          Whether the node is quorate.
          Here and in
          .Cm members
          and
          .Cm info ,
          .Cm others
          means the running nodes that the mapping does not name, except the one that a
          .Cm restart
          is restarting.
      members:
        value: "{nodes: idList} | idList | null"
        label: mapping of ids to lists of ids, or one list
        description: "By node: the members of its ring. `all` and `others` are as in `quorate`. A plain list applies to `all`."
        examples: [{1: [1, 2]}, [1, 2, 3]]
        manual: |
          The members of the cluster, as this node sees them.
          A plain list applies to every running node.
      info:
        value: "{nodes: info | [info]} | null"
        label: mapping of ids to one mapping or a list of them
        description: "By node: what getinfo returns there. Use a list to ask about several nodes. `all` and `others` are as in `quorate`."
        examples: [{1: {quorum: 2, flags: [QUORATE]}}]
        manual: |
          What getinfo returns on this node: the fields below.
      callbacks:
        value: "{name: [callback]} | null"
        label: mapping of clients to lists
        description: "By client or program: exactly these callbacks, in this order, since the step started. Those of a program are the ones that were sent to any of its connections. A name that several nodes share applies to each running node; name@node or name@group selects some, and takes precedence. name@others is on the running nodes that are not named, and that the step does not restart."
        examples: [{a: [{quorum: {quorate: true}}]}]
        manual: |
          Exactly these callbacks, in this order, since the step started.
          An empty list means no callbacks.
          The name of a program stands for the callbacks that were sent to any of its connections.
      callbacks_include:
        value: "{name: [callback]} | null"
        label: mapping of clients to lists
        description: Like `callbacks`, but other callbacks may occur in between.
        examples: [{a: [quorum]}]
      callbacks_exclude:
        value: "{name: [callback]}"
        label: mapping of clients to lists
        description: "By client: no callback since the step started matches any of these. Here, `nodes` may list only some of the nodes."
        examples: [{a: [{quorum: {quorate: false}}]}]
      callbacks_last:
        value: "{name: [callback]} | null"
        label: mapping of clients to lists
        description: "By client: its latest callback of each listed kind, which may be from an earlier step. An empty list for name@node leaves that client out."
        examples: [{a: [{quorum: {quorate: true}}]}]
      reply:
        aliases: [result, error]
        value: reply | null
        label: error or mapping
        description: The reply of this step's library call.
        examples: [OK, {error: NOT_EXIST}]
        manual: |
          What this step's library call returned: an error name (OK, EXIST, ...), or the fields below.
          If the client could not connect, votesim does not make the call, and the reply is the connection error.
      refused:
        value: "{node: text | null} | null"
        label: mapping of ids to text
        description: "By node: corosync refuses to start, with a message that contains this text."
        examples: [{1: two_node and quorum device}]
      log:
        value: "{node: text | [text] 0..7} | null"
        label: mapping of ids to text or a list of texts
        description: "By node: one substring for each line logged since the step started. An empty list means no lines."
        examples: [{1: will continue with current runtime data}]
        manual: |
          What this node's daemon has logged about its configuration since the step started: exactly one line per text, in this order, each containing its text.
          An empty list means no lines.
          votequorum logs such lines when it disables a setting, rejects a reload, or cannot store its expected votes.
      output:
        value: "{name: [text | regex]} | [text | regex] | null"
        label: mapping of programs to lists of texts, or a list
        description: "By program: substrings of lines that it has printed since the step started, in this order. Other lines may occur in between, and runs of spaces count as one. A `wait` step also sees the lines of the previous step, if that step expects none. name@others is on the running nodes that are not named, and that the step does not restart. A bare list refers to the step's own command."
        examples: [{agent: [quorum lost]}, ["Quorate: Yes"]]
        group: Real programs
      output_exclude:
        value: "{name: [text | regex]} | [text | regex]"
        label: mapping of programs to lists of texts, or a list
        description: "By program: texts that no line of the step may contain. It sees the lines that `output` sees, and takes name@others too. The list of name@node replaces that of name on this node: repeat the texts that both need. A bare list refers to the step's own command."
        examples: [{agent: [panic]}]
        group: Real programs
      exit:
        value: "{name: exitStatus} | exitStatus | null"
        label: mapping of programs to statuses, or a status
        description: "By program: its exit status (128 plus the signal number if a signal killed it), `any` for any status, or `running` if it must not have exited. It takes name@others, as `output` does. A bare status refers to the step's own command."
        examples: [{agent: 0}, 0, {agent: running}]
        group: Real programs
      delayed:
        value: "text | [text] 1.."
        label: name or list of names
        description: "Programs that have a request waiting in the `delay` of a `fault`. With `within`, the next step begins during that delay."
        examples: [agent]
        group: Real programs
      resources:
        value: "{name: nodes} | null"
        label: mapping of resources to nodes
        description: "By Pacemaker resource: the nodes that it runs on when the step ends. An empty list means none."
        examples: [{service: [3]}]
        group: Real programs
      fenced:
        value: nodes | null
        read: other
        label: list of nodes
        description: Exactly these nodes were fenced since the step started, by a fencing device or by their own watchdog, `reboot(2)` or sysrq. An empty list means none. It requires programs.
        examples: [[], [3]]
        group: Real programs
      never_twice:
        value: "[text] | {name: 1..4096}"
        label: list of resources
        description: "Resources that must never run on two nodes at once during the step. Clones may run, and promotable resources be promoted, on as many nodes as the CIB allows. A mapping such as `{service: 1}` sets the limit instead."
        examples: [[service], {service: 1}]
        group: Real programs
      never_stale:
        value: "[text]"
        label: list of resources
        description: Promotable resources that must be promoted only on a node with the newest data, counting nodes that are down.
        examples: [[database]]
        group: Real programs
        manual: |
          Throughout the step, these resources must be promoted only on a node that has the newest data.
          The data of all other nodes counts, whether they are up or down.
          votesim does not simulate the data, only which node has which version: a primary's writes reach all nodes that the primary reaches.
      away:
        value: "away | {name: away}"
        label: mapping
        description: "The longest continuous downtime allowed since the step started: one limit for all resources, or a mapping of resources to limits."
        examples: [{max: 30s}, {database: {max: 30s}}]
        group: Real programs
      split_brain:
        value: boolean | null
        label: bool
        description: Whether two partitions are quorate at the same time.
        examples: [false]
      always:
        value: always
        label: mapping
        description: Conditions that must hold throughout the step, or all steps of a `repeat`.
        examples: [{quorate: {1: true}}]
        manual: |
          Conditions that must hold throughout the step, or throughout all steps of a
          .Cm repeat .
          It accepts
          .Cm quorate , members , info , split_brain
          and
          .Cm resources .
          A node that is down is inquorate, has no members and does not answer getinfo.
          A failure reports when the violation started and how long it lasted.
      within:
        value: duration
        description: The other keys must become true within this time after the step starts, and still be true at its end. The step waits for them.
        examples: [10s]
        manual: |
          The other keys must become true within this time after the step starts, and still be true at its end.
          The step waits for them, including
          .Cm output
          and
          .Cm exit ,
          unless the next step has its own start time.
          A failure reports how long they took; to measure that, the step waits up to a minute longer.

  always:
    title: always
    description: Conditions that must hold continuously.
    rules: {minProperties: 1}
    keys:
      quorate:
        value: "{nodes: switch} | boolean"
        description: "By node: whether it is quorate. A node that is down is not, even during its own `restart`. `all` means every node that was started and not stopped, as of each step. `others` leaves out a node during its own `restart`."
        examples: [{1: true, 2: true}, {others: true}]
      members:
        value: "{nodes: idList} | idList"
        description: "By node: the members of its ring. A node that is down has none."
        examples: [{1: [1, 2, 3]}]
      info:
        value: "{nodes: info | [info]}"
        description: "By node: what getinfo returns there. A node that is down does not answer, which is a violation."
        examples: [{1: {quorum: 2}}]
      split_brain:
        value: boolean
        description: Whether two partitions are quorate at the same time. During a membership change, two quorate nodes count only if neither has the other as a member.
        examples: [false]
      resources:
        value: "{name: nodes}"
        description: "By Pacemaker resource: the nodes that it runs on."
        examples: [{service: [3]}]

  exclusive:
    title: exclusive
    description: A role that at most one instance may hold at a time. An instance does not count while it is suspended or frozen.
    keys:
      program:
        value: "text | [text] 1.."
        label: name or list of names
        required: true
        description: The programs whose instances compete for the role.
        examples: [agent]
      from:
        value: "text | regex | [text | regex] 1.."
        label: text or list of texts
        required: true
        description: An instance takes the role when it prints a line with such a text.
        examples: [became leader]
      until:
        value: "text | regex | [text | regex] 1.."
        label: text or list of texts
        description: It gives up the role when it prints a line with such a text, exits, or its node loses power.
        examples: [[stepped down, FAULT]]
        default: none
      keyed:
        value: boolean
        description: The word after the text names the role, such as a shard or a term. An `until` without a word after it ends all roles of the instance.
        examples: [true]
        default: "false"

  needs_quorum:
    title: needs_quorum
    description: A role that only an instance on a quorate node may hold. No instance may take it before its node has had quorum, or after it has read that quorum is lost. Pausing corosync is no loss of quorum. The time does not run while an instance is suspended, frozen or delayed.
    keys:
      program:
        value: "text | [text] 1.."
        label: name or list of names
        required: true
        description: The programs whose instances take the role.
        examples: [agent]
      from:
        value: "text | regex | [text | regex] 1.."
        label: text or list of texts
        required: true
        description: An instance takes the role when it prints a line with such a text.
        examples: [serving]
      until:
        value: "text | regex | [text | regex] 1.."
        label: text or list of texts
        description: It gives up the role when it prints a line with such a text, exits, or its node loses power.
        examples: [suspended]
        default: none
      within:
        value: duration
        required: true
        description: The deadline for taking the role, with `resumes` or `holders`. It is also the default of `release_within`.
        examples: [5s]
      release_within:
        value: duration
        description: The deadline for giving the role up, after the node has lost quorum or corosync. It starts again when a fault ends that has held the program back.
        examples: [2s]
        default: the value of within
      resumes:
        value: boolean
        description: Some living instance must hold the role once all nodes have been members with quorum for `within`, without an injected fault.
        examples: [true]
        default: "false"
      holders:
        value: "'one' | 'all'"
        description: How many instances of a quorate partition must hold the role. Too few fail if that lasts for `within`, without a fault or a change of membership.
        examples: [one]
        default: any number
      overlap:
        value: duration
        description: "With `holders: one`, how long two instances may hold the role at once. Only the time counts in which they could know of it."
        examples: [500ms]
        default: 100ms

  requests:
    title: requests
    description: Requests that votesim sends to each instance of a program. Commands run in /bin/sh, with the instance's node, directory, user and environment.
    keys:
      program:
        value: text
        label: name
        required: true
        description: The program that serves them. It may have up to 64 instances.
        examples: [agent]
      command:
        value: text
        required: true
        description: Sends one request. `$VOTESIM_REQUEST` is a unique word of letters and digits. Exit status 0 acknowledges the request.
        examples: ["./ask put $VOTESIM_REQUEST"]
      setup:
        value: text
        description: Runs once before the first request, on the lowest node.
        examples: [./ask format]
        default: none
      served_by:
        value: "'one' | 'all'"
        description: On how many nodes of a quorate partition the commands must succeed.
        examples: [all]
        default: one
      at_once:
        value: "1..100"
        description: How many requests one burst sends to each instance at the same time, once the service has acknowledged a request.
        examples: [4]
        default: "1"
      within:
        value: duration
        required: true
        description: How long the program may take to recover after a fault, and to answer a request.
        examples: [60s]

  agree:
    title: agree
    description: A state on which the living instances of a quorate partition must agree.
    rules: {oneOf: [{required: [output]}, {required: [command]}]}
    keys:
      program:
        value: text
        label: name
        required: true
        description: The program whose instances are compared.
        examples: [agent]
      output:
        value: text | regex
        description: The state of an instance is what follows this text, in its last line that has the text.
        examples: ["view:"]
        default: none
      until:
        value: text | regex
        description: The state ends at this text, so that a time stamp after it is not compared.
        examples: [" at "]
        default: the end of the line
      within:
        value: duration
        required: true
        description: How long the states may differ, without a fault or a change of membership.
        examples: [60s]
      command:
        value: text
        description: Instead of `output`. It prints the state of its node's instance, in at most 1 MiB. The order of the lines does not matter.
        examples: [./ask list]
        default: none
      has_requests:
        value: boolean | 1..4294967295
        read: other
        label: bool or number
        description: With `command` and `requests`. Each state must have the word of every acknowledged request, and only the lines with such words are compared. A number is the bound of a state that keeps only its newest items. A state of that size may lack older words, and all its lines are compared.
        examples: [false]
        default: "false"
      keeps:
        value: "'nothing' | 'checked' | 'acknowledged'"
        description: With `has_requests`. Which words must survive a power loss of all nodes. `checked` are those that a check has shown, and that are 60 s old.
        examples: [checked]
        default: nothing
      copies:
        value: "1..1000"
        description: With `has_requests`. How often a state may have each word.
        examples: [1]
        default: any number

  progress:
    title: progress
    description: What must keep happening while a settled, quorate partition has enough of the instances, such as a majority or the survivor of two nodes, and no fault has touched them for `every`.
    keys:
      output:
        value: "{name: [text | regex] 1..} 1.."
        label: mapping of programs to lists of texts
        required: true
        description: "By program: texts, any of which counts as progress in a line of any instance."
        examples: [{agent: [acquired]}]
      every:
        value: duration
        required: true
        description: The longest time without such a line.
        examples: [20s]

  regex:
    title: a regular expression
    description: It may stand for any text of `output`, `output_exclude`, `never`, `sometimes`, `progress`, `from` and `until`.
    keys:
      regex:
        value: text
        required: true
        description: A POSIX extended regular expression, matched on the bytes of one line. Without `^` and `$`, it matches any part of the line.
        examples: ["^state: active$"]

  never:
    title: never
    description: What must not happen at any time.
    keys:
      output:
        value: "{name: [text | regex] 1..} 1.."
        label: mapping of programs to lists of texts
        required: true
        description: "By program: texts that none of its lines may contain."
        examples: [{agent: [panic]}]

  sometimes:
    title: sometimes
    description: Each key must be true at some moment of at least one run.
    extends: always
    rules: {minProperties: 1}
    keys:
      output:
        value: "{name: [text | regex] 1..} 1.."
        label: mapping of programs to lists of texts
        description: "By program: texts that must each be in a line of some instance, before the last step ends."
        examples: [{agent: [took over]}]

  info_keys: # in the order of enum info_field
    description: The fields of struct votequorum_info.
    keys:
      node_id:
        value: nodeid
        description: The node that was asked about.
        examples: [1]
      node_state:
        value: nodeState
        description: The state of that node.
        examples: [member]
      node_votes:
        value: number
        description: The votes of that node.
        examples: [1]
      node_expected_votes:
        value: number
        description: The expected votes of that node.
        examples: [3]
      highest_expected:
        value: number
        description: The highest expected votes of all nodes.
        examples: [3]
      total_votes:
        value: number
        description: The votes that are currently present.
        examples: [3]
      quorum:
        value: number
        description: The votes needed for quorum.
        examples: [2]
      flags:
        value: infoFlags
        description: The exact set of flags.
        examples: [[QUORATE]]
        manual: |
          The exact set of flags, from TWONODE, QUORATE, WAIT_FOR_ALL, LAST_MAN_STANDING, AUTO_TIE_BREAKER, ALLOW_DOWNSCALE, QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_CAST_VOTE, QDEVICE_MASTER_WINS and QDEVICE_HAS_EXTRA_INFO.
      qdevice_votes:
        value: number
        description: The votes of that node's quorum device.
        examples: [0]
      qdevice_name:
        value: deviceName
        description: The name of that node's quorum device.
        examples: [qdevice]

  info:
    title: info
    description: The fields that getinfo returns. Omitted fields are not compared.
    extends: info_keys
    keys:
      of:
        value: nodeid
        description: The node to ask about; an argument, not a result.
        examples: [2]
        default: 0, the node itself

  reply:
    title: reply
    description: The reply of the step's library call.
    short: error
    extends: info_keys
    keys:
      error:
        value: error
        description: The error, or OK.
        examples: [OK]
      context:
        value: number64
        description: "For context_get: the context."
        examples: [42]
      dispatched:
        value: number
        description: "For dispatch: the number of callbacks invoked."
        examples: [1]
      quorate:
        value: switch
        description: "For getquorate: the result."
        examples: [true]
      info:
        value: text
        description: "For get_extra_info: the information, as text."
        examples: [hello]
      hex:
        value: text
        description: "Instead of `info`: any bytes, as two hexadecimal digits each."
        examples: [00ff]

  ring:
    title: ring
    description: ""
    short: "[nodeid, number64]"
    keys:
      nodeid:
        value: nodeid
        label: number
        description: The id of the ring's lowest member.
        examples: [1]
      seq:
        value: number64
        description: The sequence number of the ring.
        examples: [8]
        manual: |
          The sequence number of the ring.
          It increases by 4 with each new ring, and by 1 more when a node restarts.

  nodelist_callback:
    title: nodelist
    description: A nodelist callback.
    keys:
      context:
        value: number64
        description: The context passed to the callback.
        examples: [42]
      ring:
        value: ring
        label: ring
        description: The ring id passed to the callback.
        examples: [{nodeid: 1}, [1, 8]]
      members:
        value: idList
        label: list of ids
        description: The members, in any order.
        examples: [[1, 2]]
      joined:
        value: idList
        label: list of ids
        description: "libquorum only: the nodes that joined since the last callback. A node that restarted is in both lists."
        examples: [[3]]
        manual: |
          libquorum only: the changes since the last nodelist callback.
          A node that restarted before the others noticed its absence is in both lists.
      left:
        value: idList
        description: "libquorum only: the nodes that left since the last callback."
        examples: [[3]]
        listed_with: joined

  quorum_callback:
    title: quorum
    description: A quorum callback.
    keys:
      context:
        value: number64
        description: The context passed to the callback.
        examples: [42]
      quorate:
        value: switch
        description: Whether the callback reports the node as quorate.
        examples: [true]
      nodes:
        value: "{node: nodeState} | [[nodeid, nodeState]]"
        label: mapping of ids to states, or list of [id, state]
        description: A mapping of nodes to states, in any order; or a list of pairs [node, state], in this order. 0 is the quorum device.
        examples: [{1: member, 3: dead}, [[2, member], [1, member]]]
        manual: |
          A mapping matches the nodes in any order, a list only in this order.
          A state is member, dead, leaving or a number.
          Id 0 is the quorum device.
          libquorum reports no states.
      ring:
        value: ring
        label: ring
        description: "libquorum only: the ring id. With model 0 it has only `seq`."
        examples: [{nodeid: 1}, [1, 8]]
        manual: |
          libquorum only.
          With model 0 the ring has no nodeid.
      members:
        value: idList
        description: "libquorum only: the members."
        examples: [[1, 2]]
        listed_with: ring

  expected_votes_callback:
    title: expected_votes
    description: An expected_votes callback.
    keys:
      context:
        value: number64
        description: The context passed to the callback.
        examples: [42]
      expected_votes:
        value: number
        description: The expected votes passed to the callback.
        examples: [4]

  extra_info_callback:
    title: extra_info
    description: "An extra_info callback. Needs `corosync: 3.2.0`."
    keys:
      context:
        value: number64
        description: The context passed to the callback.
        examples: [42]
      node:
        value: nodeid
        description: The node whose device has published the information.
        examples: [1]
      info:
        value: text
        description: "The information, as text. Empty: there is none any more."
        examples: [hello]
      hex:
        value: text
        description: "Instead of `info`: any bytes, as two hexadecimal digits each."
        examples: [00ff]

# The library calls, in the order of enum verb.
calls:
  initialize:
    title: initialize
    description: "votequorum_initialize: open the connection."
    short: nodeName
    extends: call_keys

  finalize:
    title: finalize
    description: votequorum_finalize.
    short: nodeName
    extends: call_keys

  dispatch:
    title: dispatch
    description: votequorum_dispatch.
    short: nodeName
    extends: call_keys
    keys:
      type:
        value: dispatchType
        description: The dispatch type.
        examples: [ALL, ONE_NONBLOCKING]
        default: ALL

  fd_get:
    title: fd_get
    description: votequorum_fd_get.
    short: nodeName
    extends: call_keys

  context_get:
    title: context_get
    description: votequorum_context_get.
    short: nodeName
    extends: call_keys

  context_set:
    title: context_set
    description: votequorum_context_set.
    extends: call_keys
    keys:
      context:
        value: number64
        required: true
        description: The context.
        examples: [42]

  getinfo:
    title: getinfo
    description: votequorum_getinfo.
    short: nodeName
    extends: call_keys
    keys:
      of:
        value: nodeid
        description: The node to ask about.
        examples: [0]
        default: 0, the node itself

  setexpected:
    title: setexpected
    description: votequorum_setexpected.
    extends: call_keys
    keys:
      votes:
        aliases: [expected_votes]
        value: number
        required: true
        description: The new expected votes.
        examples: [3]

  setvotes:
    title: setvotes
    description: votequorum_setvotes.
    extends: call_keys
    keys:
      of:
        value: nodeid
        description: The node whose votes are set; 0 is the quorum device.
        examples: [2]
        default: the client's own node
      votes:
        value: number
        required: true
        description: The new votes.
        examples: [1]

  trackstart:
    title: trackstart
    description: votequorum_trackstart.
    short: nodeName
    extends: call_keys
    keys:
      context:
        value: number64
        description: A number that is passed to every callback.
        examples: [42]
        default: "0"
      flags:
        value: trackFlags
        description: CURRENT, CHANGES and CHANGES_ONLY, as a list or joined as in C; or a 32-bit number.
        examples: [[CURRENT, CHANGES], CS_TRACK_CURRENT | CS_TRACK_CHANGES, 2]
        default: CHANGES

  trackstop:
    title: trackstop
    description: votequorum_trackstop.
    short: nodeName
    extends: call_keys

  qdevice_register:
    title: qdevice_register
    description: votequorum_qdevice_register.
    extends: call_keys
    keys:
      name:
        value: deviceName
        required: true
        description: The device's name.
        examples: [qdevice]

  qdevice_unregister:
    title: qdevice_unregister
    description: votequorum_qdevice_unregister.
    extends: call_keys
    keys:
      name:
        value: deviceName
        required: true
        description: The device's name.
        examples: [qdevice]

  qdevice_update:
    title: qdevice_update
    description: votequorum_qdevice_update.
    extends: call_keys
    keys:
      name:
        value: deviceName
        required: true
        description: The device's name.
        examples: [qdevice]
      new_name:
        value: deviceName
        required: true
        description: The new name of the device.
        examples: [other]

  qdevice_poll:
    title: qdevice_poll
    description: votequorum_qdevice_poll.
    extends: call_keys
    keys:
      name:
        value: deviceName
        required: true
        description: The device's name.
        examples: [qdevice]
      cast_vote:
        value: switch
        description: Whether the device casts its vote.
        examples: [1]
        default: "1"
      ring:
        value: "'current' | 'stale' | [number, number64] | whole_ring"
        label: current | stale | ring
        description: "The ring id to poll with: the current one, the previous one (`stale`), or an explicit one."
        examples: [current, stale, [1, 8]]
        default: current

  qdevice_master_wins:
    title: qdevice_master_wins
    description: votequorum_qdevice_master_wins.
    extends: call_keys
    keys:
      name:
        value: deviceName
        required: true
        description: The device's name.
        examples: [qdevice]
      allow:
        value: switch
        description: 1 enables master_wins, 0 disables it.
        examples: [1]
        default: "1"

  set_extra_info:
    title: set_extra_info
    description: votequorum_set_qdevice_extra_info.
    extends: call_keys
    keys:
      info:
        value: text
        description: "The information, as text. If it is empty or omitted, the call clears it."
        examples: [hello]
      hex:
        value: text
        description: "Instead of `info`: any bytes, as two hexadecimal digits each."
        examples: [00ff]

  get_extra_info:
    title: get_extra_info
    description: votequorum_get_qdevice_extra_info.
    extends: call_keys
    keys:
      of:
        value: nodeid
        required: true
        description: The node to ask about. 0 is the device's own record, which never has any information.
        examples: [1]

  getquorate:
    title: getquorate
    description: quorum_getquorate.
    short: nodeName
    extends: call_keys

# Parsed by custom code.
parts:
  callback:
    description: A callback, and the fields to compare.
    short: "'nodelist' | 'quorum' | 'expected_votes' | 'extra_info'"
    rules: {minProperties: 1, maxProperties: 1}
    keys:
      nodelist:
        value: nodelist_callback | null
        description: A nodelist callback. Omitted fields are not compared.
        examples: [{members: [1, 2]}]
      quorum:
        value: quorum_callback | null
        description: A quorum callback. Omitted fields are not compared.
        examples: [{quorate: true}]
      expected_votes:
        value: expected_votes_callback | null
        description: An expected_votes callback. Omitted fields are not compared.
        examples: [{expected_votes: 3}]
      extra_info:
        value: extra_info_callback | null
        description: An extra_info callback. Omitted fields are not compared.
        examples: [{node: 1, info: hello}]

  whole_ring:
    description: A ring id with both fields.
    keys:
      nodeid:
        value: number
        required: true
        description: The id of the ring's lowest member.
        examples: [1]
      seq:
        value: number64
        required: true
        description: The sequence number of the ring.
        examples: [8]
