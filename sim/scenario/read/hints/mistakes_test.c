/*
 * What is wrong in a file, and the exact words it is told in: one row a
 * mistake, the text and then its message without the file's name.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "sim/scenario/read/hints/fake_mistakes.h"
#include "sim/scenario/scenario.h"

#define UPDATE_HINT "; 'votesim run --update' fills in empty values"
#define HEAD "scenario: s\ncluster: {nodes: 3}\nsteps:\n"
#define TRACK "  - trackstart: {node: 1, client: a, flags: CHANGES}\n"
#define CLUSTER(section) "scenario: s\ncluster: " section "\nsteps: [{start: all}]\n"

#define CONF                                                                                \
	" this is a corosync.conf, not a scenario: validate it with 'votesim check FILE', " \
	"or test its cluster under failures with 'votesim explore FILE'"

/* clang-format off */
static const struct mistake_row rows[] = {
	{MISTAKE(""),
	 "1:1: empty file: expected a scenario"},
	{MISTAKE("# nothing\n"),
	 "1:1: empty file: expected a scenario"},
	{MISTAKE("---\n"),
	 "2:1: empty document: expected a scenario"},
	{MISTAKE("# Please read the corosync.conf.5 manual page\ntotem {\n    version: 2\n}\n"), CONF},
	{MISTAKE("\xef\xbb\xbfquorum{\r\nprovider: corosync_votequorum\r\n}\r\n"), CONF},
	{MISTAKE("totem {\rversion: 2\r}\r"), CONF},
	{MISTAKE("version: 2\nnodelist: {\n    node {\n"), CONF},
	{MISTAKE("- a\n"),
	 "1:1: a scenario: expected a mapping of keys such as scenario, cluster and steps, found "
	 "a list"},
	{MISTAKE("hello\n"),
	 "1:1: a scenario: expected a mapping of keys such as scenario, cluster and steps, found "
	 "'hello'"},
	{MISTAKE(HEAD "\t- start: all\n"),
	 "4:1: tab in the indentation: YAML allows only spaces"},
	{MISTAKE("scenario: s\n" "cluster:\n" "\tnodes: 3\n" "steps: []\n"),
	 "3:1: tab in the indentation: YAML allows only spaces"},
	{MISTAKE("scenario: \001\n"),
	 "1:11: not a text file: control character U+0001"},
	{MISTAKE("scenario: \377\n"),
	 "1:11: byte 0xff is not valid UTF-8: save the file as UTF-8"},
	{MISTAKE("scen\000ario: s\n"),
	 "1:5: not a text file: control character U+0000"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: 3\n" "steps:\n" "  - start: all\n"),
	 "2:10: this '{' is not closed: missing '}'"},
	{MISTAKE(HEAD "  - start: all\n" "    expect: {quorate: {1: true}}\n" "      settle: false\n"),
	 "6:7: 'settle' is indented by 6, but the other keys, starting on line 4, by 4"},
	{MISTAKE(HEAD "  - start: all\n" " - heal: all\n"),
	 "5:2: this dash is indented by 1, but the one on line 4 by 2"},
	{MISTAKE(HEAD "  start: all\n" "  - heal: all\n"),
	 "5:3: list item among the keys of the mapping that starts on line 4: start every entry with a dash, or none"},
	{MISTAKE(HEAD "  - votequorum_trackstart: {node: 1}\n"),
	 "4:5: unknown key in a step: 'votequorum_trackstart': did you mean 'trackstart'?"},
	{MISTAKE("name: s\n"), "1:1: the scenario: missing key 'cluster': add 'cluster: {nodes: 3}'"},
	{MISTAKE("scenario: s\ncluster: web.conf\n"),
	 "2:10: cluster: expected a mapping with nodes or groups or capacity, found 'web.conf': write "
	 "{corosync_conf: web.conf}"},
	{MISTAKE(CLUSTER("{nodes: [db1..db5]}")), "2:19: name: 'db1..db5': a range takes only ids: list each name, as in [db1, db2]"},
	{MISTAKE(CLUSTER("{nodes: 3, expected_votes: 3}")),
	 "2:21: unknown key in cluster: 'expected_votes': it belongs under cluster.quorum: write 'quorum: "
	 "{expected_votes: 3}' under cluster"},
	{MISTAKE("scenario: s\ncluster: {nodes: [a, b, c]}\nsteps:\n  - crash: b, c\n"),
	 "4:12: crash: expected all, a node, or a list of nodes, found 'b, c': write [b, c]"},
	{MISTAKE(HEAD "  - restart: 2\n    down: 2m\n"),
	 "5:5: unknown key in a step: 'down': it is an argument of the verb: write 'restart: {node: 2, down: 2m}'"},
	{MISTAKE(HEAD "  - repeat: 3\n    steps: [{heal: all}]\n"),
	 "5:5: unknown key in a step: 'steps': it belongs in a repeat: write 'repeat: {times: 3, steps: [...]}'"},
	{MISTAKE(HEAD "  - start: all\n    expect: {quorate: none}\n"),
	 "5:23: quorate: expected a mapping of nodes to true or false, found 'none': write {all: false}"},
	{MISTAKE(HEAD "  - start: all\n    expect: {quorate: [1, 3]}\n"),
	 "5:23: quorate: expected a mapping of nodes to true or false, found a list: write {1: true, 3: true}"},
	{MISTAKE(HEAD "  - start: all\n    expect: {quorate: {1, 3}}\n"),
	 "5:24: quorate: missing value for 1: write '1: true'" UPDATE_HINT},
	{MISTAKE(HEAD "  - start: all\n    expect: {members: {1: all}}\n"),
	 "5:27: members: 'all' is not a list of nodes: write [1, 2, 3]"},
	{MISTAKE(HEAD "  - start: a, b and c\n"),
	 "4:12: start: expected all, a node, or a list of nodes, found 'a, b and c': write [a, b, c]"},
	{MISTAKE(HEAD "  - link: {between: [1, 2], down: true}\n"), "4:29: unknown key in link: 'down': write 'up: false'"},
	{MISTAKE(HEAD "  - reload: {expected_votes: 5}\n"),
	 "4:14: unknown key in reload: 'expected_votes': it belongs under quorum"},
	{MISTAKE(CLUSTER("{nodes: 2, quorum: {device: {model: net, host: pi}}}")),
	 "2:51: unknown key in device: 'host': it belongs under device.net"},
	{MISTAKE("scenario: s\ncluster: {nodes: [a, b], qnetd: true, quorum: {device: {model: net, votes: 1, net: {host: pi, algorithm: ffsplit}}}}\n"
		 "steps:\n  - crash: pi\n"),
	 "4:12: crash: there is no node 'pi': the names are a, b; the quorum server is qnetd"},
	{MISTAKE(HEAD "  - start: all\n    expect: {split_brain: No}\n"),
	 "5:27: split_brain: 'No' is a string in YAML 1.2: write false"},
	{MISTAKE("scenario: a: b\n"),
	 "1:12: second ': ' on this line: quote a string that contains ': '"},
	{MISTAKE("scenario: \"a\\nb\"\n"),
	 "1:11: scenario: control character U+000A: expected a single line of text"},
	{MISTAKE("scenario: \"a\\e[31mb\"\n"),
	 "1:11: scenario: control character U+001B: expected a single line of text"},
	{MISTAKE(HEAD "  - start: all\n    name: \"a\\Lb\"\n"),
	 "5:11: name: control character U+2028: expected a single line of text"},
	{MISTAKE("\xef\xbb\xbf" "scenario: s\nclutser: {}\n"),
	 "2:1: unknown key in the scenario: 'clutser': did you mean 'cluster'?"},
	{MISTAKE("\xef\xbb\xbf" "scenaro: s\n"), "1:1: unknown key in the scenario: 'scenaro': did you mean 'scenario'?"},
	{MISTAKE("scenario: s\nseed: [1]\n"), "2:7: seed: expected a number or a string, found a list"},
	{MISTAKE(HEAD "  - qdevice_poll: {node: 1, name: Q, cast: 1}\n"),
	 "4:38: unknown key in qdevice_poll: 'cast': did you mean 'cast_vote'?"},
	{MISTAKE(HEAD "  - wait: 5 s\n"),
	 "4:11: wait: '5 s' has an unknown unit: write 5s"},
	{MISTAKE(HEAD "  - reload: all\n"),
	 "4:13: reload: expected a mapping with quorum or nodes or on, found 'all'"},
	{MISTAKE(HEAD "  - setvotes: 3\n"),
	 "4:15: setvotes: expected a mapping with node and votes, as in {node: 1, votes: 3}, found the number 3"},
	{MISTAKE("scenario: *x\n"),
	 "1:11: undefined anchor &x"},
	{MISTAKE("scenario: s\n" "tags: &a [*a]\n"),
	 "2:11: alias *a is inside its own anchor"},
	{MISTAKE("scenario: !foo s\n"),
	 "1:11: tags such as '!foo' are not supported"},
	{MISTAKE("scenario: s\n" "? [a]\n" ": b\n"),
	 "2:3: a list cannot be a key: use a word or a number"},
	{MISTAKE("scenario: s\n" "scenario: t\n"),
	 "2:1: duplicate key 'scenario': first defined on line 1; separate the scenarios of a file with a '---' line"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: 1}\n" "steps: [{start: all}]\n" "---\n" "scenaro: t\n"),
	 "5:1: unknown key in the scenario: 'scenaro': did you mean 'scenario'?"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: 3}\n" "stpes: []\n"),
	 "3:1: unknown key in the scenario: 'stpes': did you mean 'steps'?"},
	{MISTAKE("scenario: s\n" "foo: 1\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:1: unknown key in the scenario: 'foo': expected one of scenario, description, extends, vars, test, tags and 24 more: see 'votesim help KEY'; otherwise remove it"},
	{MISTAKE("cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "1:1: the scenario: missing key 'scenario': add 'scenario: my-test'"},
	{MISTAKE("scenario: s\n" "steps: [{start: all}]\n"),
	 "1:1: the scenario: missing key 'cluster': add 'cluster: {nodes: 3}'"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: 3}\n"),
	 "1:1: the scenario: missing key 'steps': add 'steps: [start: all]'"},
	{MISTAKE("scenario:\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "1:10: scenario: expected text, found nothing"},
	{MISTAKE("scenario: [a]\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "1:11: scenario: expected text, found a list"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: 3}\n" "steps: []\n"),
	 "3:8: steps: the list is empty"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: 3}\n" "steps: {start: all}\n"),
	 "3:8: steps: expected a list of steps, each starting with a dash, as in '- start: all', found a mapping"},
	{MISTAKE("scenario: s\n" "choices: {ordr: {1: 1}}\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:11: unknown key in choices: 'ordr': did you mean 'order'?"},
	{MISTAKE("scenario: s\n" "choices: {order: 5}\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:18: order: expected a mapping of choice numbers to the alternatives to pick, found the number 5"},
	{MISTAKE("scenario: s\n" "choices: {move: {x: 1}}\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:18: move: expected a choice number (counted from 0) or all, found 'x'"},
	{MISTAKE("scenario: s\n" "choices: {move: {1: 1, +1: 2}}\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:24: move: choice 1 is listed twice"},
	{MISTAKE("scenario: s\n" "choices: {move: {4294967295: 1}}\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:18: move: expected a choice number (counted from 0) or all, found the number 4294967295"},
	{MISTAKE("scenario: s\n" "choices: {move: {1: -1}}\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:21: move: -1 is out of range: 0 to 4294967295"},
	{MISTAKE("scenario: s\n" "seed: -1\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:7: seed: a numeric seed must be 0 to 18446744073709551615"},
	{MISTAKE("scenario: s\n" "tags: {a: b}\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:7: tags: expected a list of words, found a mapping"},
	{MISTAKE("scenario: s\n" "network: {loss: 5}\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:17: loss: 5 needs a percent sign: write 5%"},
	{MISTAKE("scenario: s\n"
	         "network: {loss: lots}\n"
	         "cluster: {nodes: 3}\n"
	         "steps: [{start: all}]\n"),
	 "2:17: loss: expected a fraction such as 5% or 0.05, found 'lots'"},
	{MISTAKE("scenario: s\n"
	         "network: {loss: 0.00000001}\n"
	         "cluster: {nodes: 3}\n"
	         "steps: [{start: all}]\n"),
	 "2:17: loss: 0.00000001 is finer than a millionth"},
	{MISTAKE("scenario: s\n"
	         "network: {latency: 5}\n"
	         "cluster: {nodes: 3}\n"
	         "steps: [{start: all}]\n"),
	 "2:20: latency: 5 needs a unit: write 5ms, 5s or 5m"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, in_callback: getinf}\n"),
	 "4:40: unknown call from inside a callback 'getinf': did you mean 'getinfo'?"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, in_callback: dispatch}\n"),
	 "4:40: unknown call from inside a callback 'dispatch': expected one of none, getinfo, "
	 "qdevice_poll, finalize, trackstop"},
	{MISTAKE(HEAD "  - trackstart: {node: 1}\n" "  - trackstop: {node: 1, in_callback: getinfo}\n"),
	 "5:39: in_callback: client 'client' was created on line 4 with a different value: a client's options are set at its first use"},
	{MISTAKE("findings: I2\n" HEAD "  - start: all\n"),
	 "1:11: findings: expected a list of rules that the run violates, found 'I2'"},
	{MISTAKE("findings: [I2, [I3]]\n" HEAD "  - start: all\n"),
	 "1:16: findings: expected text, found a list"},
	{MISTAKE("findings: [I2, votes, I2]\n" HEAD "  - start: all\n"),
	 "1:23: findings: 'I2' is listed twice"},
	{MISTAKE("scenario: s\n" "totem: {token: 0}\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:16: token: cannot be 0"},
	{MISTAKE("scenario: s\n"
	         "totem: {token: 1500us}\n"
	         "cluster: {nodes: 3}\n"
	         "steps: [{start: all}]\n"),
	 "2:16: token: 1500us is not a whole number of milliseconds"},
	{MISTAKE("scenario: s\n" "totem: {tokn: 1s}\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:9: unknown key in totem: 'tokn': did you mean 'token'?"},
	{MISTAKE(CLUSTER("{nodes: 0}")),
	 "2:18: nodes: 0 is out of range: 1 to 384"},
	{MISTAKE(CLUSTER("{nodes: 385}")),
	 "2:18: nodes: 385 is out of range: 1 to 384; raise the limit with 'capacity: 385' under cluster"},
	{MISTAKE(CLUSTER("{nodes: 5000}")),
	 "2:18: nodes: 5000 is out of range: 1 to 384; raise the limit with 'capacity' under cluster, up to 4096"},
	{MISTAKE(CLUSTER("{nodes: 5000, capacity: 4096}")),
	 "2:18: nodes: 5000 is out of range: 1 to 4096"},
	{MISTAKE(CLUSTER("{nodes: [1, 2, 3], capacity: 2}")),
	 "2:18: nodes: a count of 3 is out of range: 1 to 2; raise the limit with 'capacity: 3' under cluster"},
	{MISTAKE(CLUSTER("{nodes: 3, capacity: 4097}")),
	 "2:31: capacity: 4097 is out of range: 1 to 4096"},
	{MISTAKE(CLUSTER("{nodes: 3, capacity: many}")),
	 "2:31: capacity: expected a number, found 'many'"},
	{MISTAKE(CLUSTER("{nodes: three}")),
	 "2:18: nodes: expected a number, found 'three'"},
	{MISTAKE(CLUSTER("{nodes: \"3\"}")),
	 "2:18: nodes: expected a number, found the quoted string '3': remove the quotes"},
	{MISTAKE(CLUSTER("{quorum: {}}")),
	 "2:10: cluster: missing key 'nodes' (or 'corosync_conf')"},
	{MISTAKE(CLUSTER("{nodes: [{nodeid: 2}, {nodeid: 2}]}")),
	 "2:32: nodes: node 2 is listed twice"},
	{MISTAKE(CLUSTER("{nodes: [{nodeid: 0}]}")),
	 "2:28: nodeid: 0 is out of range: 1 to 4294967295"},
	{MISTAKE(CLUSTER("{nodes: [{quorum_votes: 1}]}")),
	 "2:19: a node: missing key 'nodeid' (or 'name')"},
	{MISTAKE(CLUSTER("{nodes: [{nodeid: 1, quorum_votes: -1}]}")),
	 "2:45: quorum_votes: -1 is out of range: 0 to 4294967295"},
	{MISTAKE(CLUSTER("{nodes: 3, quorum: {wait_for_al: 1}}")),
	 "2:30: unknown key in quorum: 'wait_for_al': did you mean 'wait_for_all'?"},
	{MISTAKE(CLUSTER("{nodes: 3, quorum: {two_node: yes}}")),
	 "2:40: two_node: 'yes' is a string in YAML 1.2: write true"},
	{MISTAKE(CLUSTER("{nodes: 3, quorum: {two_node: 2}}")),
	 "2:40: two_node: expected 0, 1, true or false, found the number 2"},
	{MISTAKE(CLUSTER("{nodes: 3, quorum: {expected_votes: 4294967296}}")),
	 "2:46: expected_votes: 4294967296 is out of range: 0 to 4294967295"},
	{MISTAKE(CLUSTER("{nodes: 3, quorum: {provider: foo}}")),
	 "2:40: provider: only corosync_votequorum is supported"},
	{MISTAKE(CLUSTER("{nodes: 3, quorum: {device: {modl: net}}}")),
	 "2:39: unknown key in device: 'modl': did you mean 'model'?"},
	{MISTAKE(CLUSTER("{nodes: 3, quirks: {record-ordr: false}}")),
	 "2:30: unknown quirk 'record-ordr': did you mean 'record-order'?"},
	{MISTAKE(CLUSTER("{nodes: 3, quirks: {record-order: off}}")),
	 "2:44: record-order: 'off' is a string in YAML 1.2: write false"},
	{MISTAKE(CLUSTER("{nodes: 3, profile: documentd}")),
	 "2:30: unknown profile 'documentd': did you mean 'documented'?"},
	{MISTAKE(CLUSTER("{corosync_conf: none.conf}")),
	 "2:26: corosync_conf: none.conf: no such file"},
	{MISTAKE(CLUSTER("{corosync_conf: .}")),
	 "2:26: corosync_conf: .: is a directory"},
	{MISTAKE(CLUSTER("{corosync_conf: a.conf, quorum: {two_node: 1}}")),
	 "2:42: quorum: conflicts with corosync_conf, whose file defines it: remove one of them"},
	{MISTAKE(CLUSTER("{nodes: [{nodeid: 1, quorum_votes: 2}], nodelist: false}")),
	 "2:19: quorum_votes: requires a nodelist: use quorum: {votes: \342\200\246}"},
	{MISTAKE(HEAD "  - start: ${n}\n"),
	 "4:12: ${n} has no value: give it one under 'vars' or 'matrix'"},
	{MISTAKE("scenario: s\n"
	         "matrix: {nodes: [3]}\n"
	         "cluster: {nodes: ${node}}\n"
	         "steps: [{start: all}]\n"),
	 "3:18: unknown matrix name 'node': did you mean 'nodes'? [nodes=3]"},
	{MISTAKE("scenario: s\n" "matrix: {n: [3]}\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:10: matrix: n is never used: ${n} does not appear in the scenario"},
	{MISTAKE("scenario: s\n" "matrix: {n: 3}\n" "cluster: {nodes: ${n}}\n" "steps: [{start: all}]\n"),
	 "2:13: matrix: expected a list of values for n"},
	{MISTAKE("scenario: s\n" "matrix: [3]\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:9: matrix: expected a mapping of names to lists of values"},
	{MISTAKE("scenario: s\n" "matrix: {n: []}\n" "cluster: {nodes: ${n}}\n" "steps: [{start: all}]\n"),
	 "2:13: matrix: expected a list of values for n"},
	{MISTAKE("scenario: s\n" "matrix: {1n: [3]}\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:10: matrix: '1n' is not a valid name: use letters, digits, _, - and ., and start with a letter"},
	{MISTAKE("scenario: s\n"
	         "matrix: {n: [3, 0]}\n"
	         "cluster: {nodes: ${n}}\n"
	         "steps: [{start: all}]\n"),
	 "3:18: nodes: 0 is out of range: 1 to 384 [n=0]"},
	{MISTAKE("scenario: s-${n}\n"
	         "matrix: {n: [[1]]}\n"
	         "cluster: {nodes: 3}\n"
	         "steps: [{start: all}]\n"),
	 "1:11: a matrix value that is a list cannot be used inside a string [n=[1]]"},
	{MISTAKE("scenario: s ${a}\n"
	         "matrix: {a: [\"${a}\"]}\n"
	         "cluster: {nodes: 3}\n"
	         "steps: [{start: all}]\n"),
	 "2:13: matrix: the values of a cannot use ${\342\200\246} themselves"},
	{MISTAKE("scenario: s\n"
	         "matrix: {n: [1]}\n"
	         "cluster: {nodes: 3}\n"
	         "steps: [{start: all, expect: {quorate: {1: true, ${n}: true}}}]\n"),
	 "4:50: duplicate key '1': first defined on line 4 [n=1]"},
	{MISTAKE(HEAD "  - healed\n"),
	 "4:5: steps: expected a step such as 'start: all', found 'healed'"},
	{MISTAKE(HEAD "  - reconnect\n"), "4:5: unknown step 'reconnect': write 'heal: all'"},
	{MISTAKE(HEAD "  - reboot 2\n"), "4:5: missing colon after 'reboot': write 'reboot: 2'"},
	{MISTAKE(HEAD "  - name: x\n"),
	 "4:5: empty step: it has no verb and no expect"},
	{MISTAKE(HEAD "  - start: 1\n" "    stop: 2\n"),
	 "5:5: two verbs in one step: 'start' and 'stop': split it into two steps"},
	{MISTAKE(HEAD "  - strat: all\n"),
	 "4:5: unknown key in a step: 'strat': did you mean 'start'?"},
	{MISTAKE(HEAD "  - frobnicate: all\n"),
	 "4:5: unknown key in a step: 'frobnicate': expected one of the verbs, as in 'crash: 3', 'partition: [[1, 2], [3]]' or 'wait: 5s' (see 'votesim help steps'); otherwise remove it"},
	{MISTAKE(HEAD "  - {start: 1, at: 1s, after: 1s}\n"),
	 "4:31: 'at' and 'after' in one step: use only one of them"},
	{MISTAKE(HEAD "  - wait: 5s\n" "  - {start: 1, at: 1s}\n"),
	 "5:20: at: 1s is earlier than the end of the previous steps"},
	{MISTAKE(HEAD "  - wait: 5\n"),
	 "4:11: wait: 5 needs a unit: write 5ms, 5s or 5m"},
	{MISTAKE(HEAD "  - wait: 5sec\n"),
	 "4:11: wait: '5sec' has an unknown unit: write 5s"},
	{MISTAKE(HEAD "  - wait: 5S\n"),
	 "4:11: unknown unit in wait: 'S': did you mean 's'?"},
	{MISTAKE(HEAD "  - wait: -5s\n"),
	 "4:11: wait: a duration cannot be negative"},
	{MISTAKE(HEAD "  - wait: long\n"),
	 "4:11: wait: expected a duration such as 1500ms, 2s or 1m, found 'long'"},
	{MISTAKE(HEAD "  - wait: [1s]\n"),
	 "4:11: wait: expected a duration such as 1500ms, 2s or 1m, found a list"},
	{MISTAKE(HEAD "  - wait: 0.5ns\n"),
	 "4:11: wait: 0.5ns is finer than a nanosecond"},
	{MISTAKE(HEAD "  - wait: 9999h\n"),
	 "4:11: wait: 9999h is more than a year"},
	{MISTAKE(HEAD "  - {start: 1, settle: no}\n"),
	 "4:24: settle: 'no' is a string in YAML 1.2: write false"},
	{MISTAKE(HEAD "  - start: 4\n"),
	 "4:12: start: there is no node 4"},
	{MISTAKE(HEAD "  - start: [1, 2, 1]\n"),
	 "4:19: start: node 1 is listed twice"},
	{MISTAKE(HEAD "  - start: some\n"),
	 "4:12: start: there is no node 'some': use an id; to name the nodes, write 'nodes: [alpha, beta]' under cluster"},
	{MISTAKE(HEAD "  - start:\n"),
	 "4:11: start: expected all, a node, or a list of nodes, found nothing"},
	{MISTAKE(HEAD "  - start: {together: true}\n"),
	 "4:12: start: missing key 'nodes': add 'nodes: 1'"},
	{MISTAKE(HEAD "  - crash: {nodes: 1, wipe: 1}\n"),
	 "4:29: wipe: expected true or false, found the number 1"},
	{MISTAKE(HEAD "  - resume: {nodes: 1}\n"),
	 "4:13: resume: expected all, a node, or a list of nodes, found a mapping: write just 1"},
	{MISTAKE(HEAD "  - partition: [1, 2]\n"),
	 "4:16: partition: expected groups of nodes, as in [[1, 2], [3]]: write [[1, 2]]"},
	{MISTAKE(HEAD "  - partition: 3\n"),
	 "4:16: partition: expected groups of nodes, as in [[1, 2], [3]]: write [[3]]"},
	{MISTAKE(HEAD "  - partition: [1, 2, 3]\n"),
	 "4:16: partition: expected groups of nodes, as in [[1, 2], [3]]: write [[1], [2], [3]]"},
	{MISTAKE(HEAD "  - partition: 1 2 | 3\n"),
	 "4:16: partition: expected groups of nodes, as in [[1, 2], [3]]: write [[1, 2], [3]]"},
	{MISTAKE(HEAD "  - partition: [[1, 2], rest]\n"),
	 "4:25: partition: remove this group: unlisted nodes form a group automatically"},
	{MISTAKE(HEAD "  - PowerOff: 3\n"),
	 "4:5: unknown key in a step: 'PowerOff': did you mean 'crash'?"},
	{MISTAKE(HEAD "  - crash: node 2\n"),
	 "4:12: crash: expected all, a node, or a list of nodes, found 'node 2': write [2]"},
	{MISTAKE(HEAD "  - run: pvecm expected 1\n"),
	 "4:10: run: to set expected votes, write 'setexpected: {node: 1, votes: 1}' with a node that is up"},
	{MISTAKE(HEAD "  - run: corosync-quorumtool -s\n"),
	 "4:10: run: a command needs a node: write 'run: {node: 1, command: corosync-quorumtool -s}'"},
	{MISTAKE(HEAD "  - start: all\n    expect: {votes: 3}\n"),
	 "5:14: unknown key in expect: 'votes': this is a per-node value: write 'info: {1: {total_votes: 3}}'"},
	{MISTAKE(HEAD "  - start: all\n    expect: {1: quorate}\n"),
	 "5:14: unknown key in expect: '1': write 'quorate: {1: true}', or another expectation for that node"},
	{MISTAKE("Scenario: s\nCluster: {}\n"),
	 "1:1: unknown key in the scenario: 'Scenario': keys are lowercase, as in 'scenario'"},
	{MISTAKE(HEAD "  - partition: [[1, 2, 2], [3]]\n"),
	 "4:24: partition: node 2 is listed twice"},
	{MISTAKE(HEAD "  - partition: [[1], [7]]\n"),
	 "4:23: partition: there is no node 7"},
	{MISTAKE(HEAD "  - heal: 1\n"),
	 "4:11: heal: restores the whole network: write 'heal: all', or a new 'partition' to keep some nodes apart"},
	{MISTAKE(HEAD "  - link: {from: 1, to: 1, up: false}\n"),
	 "4:25: link: from and to are the same node, whose own packets can only be given a latency"},
	{MISTAKE(HEAD "  - link: {from: 1, to: 2}\n"),
	 "4:11: link: nothing to change: add loss, latency, mtu or up, as in 'up: false'"},
	{MISTAKE(HEAD "  - link: {from: 1, up: false}\n"),
	 "4:11: link: missing endpoints: write 'from' and 'to', or, for both directions, between: [[1, 2], [3]]"},
	{MISTAKE(HEAD "  - link: {from: 1, to: 2, loss: 101%}\n"),
	 "4:34: loss: 101% is out of range: 0% to 100%, or 0 to 1"},
	{MISTAKE(HEAD "  - link: {from: 1, to: 2, lost: 1%}\n"),
	 "4:28: unknown key in link: 'lost': did you mean 'loss'?"},
	{MISTAKE(HEAD "  - reload: {quorm: {}}\n"),
	 "4:14: unknown key in reload: 'quorm': did you mean 'quorum'?"},
	{MISTAKE(HEAD "  - reload: {on: [9]}\n"),
	 "4:19: on: there is no node 9"},
	{MISTAKE(HEAD "  - start: 4\n" "  - reload: {nodes: 4}\n"),
	 "4:12: start: node 4 has no corosync.conf until the reload on line 5 adds it"},
	{MISTAKE(HEAD "  - reload: {on: [4]}\n" "  - reload: {nodes: 4}\n"),
	 "4:18: on: node 4 has no corosync.conf yet"},
	{MISTAKE(HEAD "  - trackstart: 1\n"),
	 "4:17: trackstart: expected a mapping with node, as in {node: 1}, found the number 1"},
	{MISTAKE(HEAD "  - trackstart: all\n"),
	 "4:17: trackstart: expected a mapping with node, as in {node: 1}, found 'all'"},
	{MISTAKE(HEAD "  - trackstart: three\n"),
	 "4:17: trackstart: no earlier step creates client 'three': give its node, as in {node: 1, client: three}"},
	{MISTAKE(HEAD "  - setexpected: all\n"),
	 "4:18: setexpected: expected a mapping with node and votes, found 'all'"},
	{MISTAKE(HEAD "  - trackstart: {client: a, flags: 2}\n"),
	 "4:26: trackstart: no earlier step creates client 'a': give its node, as in {node: 1, client: a}"},
	{MISTAKE(HEAD "  - trackstart: {node: 9, client: a, flags: 2}\n"),
	 "4:24: node: there is no node 9"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, client: a, flags: [CHANGE]}\n"),
	 "4:46: unknown flag 'CHANGE': did you mean 'CHANGES'?"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, client: a, flags: FOO}\n"),
	 "4:45: unknown flag 'FOO': expected one of CURRENT, CHANGES, CHANGES_ONLY"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, client: a, flags: 4294967296}\n"),
	 "4:45: flags: 4294967296 is out of range: 0 to 4294967295"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, client: a, flags: }\n"),
	 "4:45: flags: expected the name of a flag, or a number, found nothing"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, client: a, flags: 2, context: -1}\n"),
	 "4:57: context: -1 is out of range: 0 to 18446744073709551615"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, client: a, flgs: 2}\n"),
	 "4:38: unknown key in trackstart: 'flgs': did you mean 'flags'?"},
	{MISTAKE(HEAD "  - setexpected: {node: 1, client: a}\n"),
	 "4:18: setexpected: missing key 'votes': add 'votes: 2'"},
	{MISTAKE(HEAD "  - setvotes: {node: 1, client: a, of: 2}\n"),
	 "4:15: setvotes: missing key 'votes': add 'votes: 2'"},
	{MISTAKE(HEAD "  - qdevice_poll: {node: 1, client: a, name: q, ring: old}\n"),
	 "4:55: unknown ring 'old': expected one of current, stale"},
	{MISTAKE(HEAD "  - qdevice_poll: {node: 1, client: a, name: q, ring: {seq: 1}}\n"),
	 "4:55: ring: both nodeid and seq are required"},
	{MISTAKE(HEAD "  - qdevice_poll: {node: 1, client: a, name: q, ring: [1]}\n"),
	 "4:55: ring: expected {nodeid: \342\200\246, seq: \342\200\246} or [nodeid, seq], found a list"},
	{MISTAKE(HEAD
	         "  - qdevice_register: {node: 1, client: a, name: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"
	         "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"
	         "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"
	         "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}\n"),
	 "4:50: a device name has at most 254 bytes"},
	{MISTAKE(HEAD "  - dispatch: {node: 1, client: a, type: SOME}\n"),
	 "4:42: unknown type 'SOME': expected one of ONE, ALL, BLOCKING, ONE_NONBLOCKING"},
	{MISTAKE(HEAD "  - dispatch: {node: 1, client: a@1}\n"),
	 "4:33: client: a name must have 1 to 64 bytes and no @"},
	{MISTAKE(HEAD "  - dispatch: {node: 1, client: \"\"}\n"),
	 "4:33: client: a name must have 1 to 64 bytes and no @"},
	{MISTAKE(HEAD "  - dispatch: {node: 1, client: a, dispatch: manul}\n"),
	 "4:46: unknown dispatch mode 'manul': did you mean 'manual'?"},
	{MISTAKE(HEAD TRACK "  - dispatch: {node: 1, client: a, dispatch: manual}\n"),
	 "5:46: dispatch: client 'a' was created on line 4 with a different value: a client's options are set at its first use"},
	{MISTAKE(HEAD TRACK "  - dispatch: {node: 1, client: a, slow: 1ms}\n"),
	 "5:42: slow: client 'a' was created on line 4 with a different value: a client's options are set at its first use"},
	{MISTAKE(HEAD TRACK "  - dispatch: {node: 1, client: a, callbacks: [quorum]}\n"),
	 "5:47: callbacks: client 'a' was created on line 4 with a different value: a client's options are set at its first use"},
	{MISTAKE(HEAD "  - initialize: {node: 1, client: a, callbacks: [quorm]}\n"),
	 "4:50: unknown callback 'quorm': did you mean 'quorum'?"},
	{MISTAKE(HEAD "  - initialize: {node: 1, client: a, callbacks: quorum}\n"),
	 "4:49: callbacks: expected a list of nodelist, quorum and expected_votes, found 'quorum'"},
	{MISTAKE(HEAD "  - kill: {node: 1, client: a}\n"),
	 "4:29: client 'a' of node 1 is not used in any earlier step"},
	{MISTAKE(HEAD "  - fault: {node: 1, client: a, call: getinf, error: TRY_AGAIN}\n"),
	 "4:39: unknown library call 'getinf': did you mean 'getinfo'?"},
	{MISTAKE(HEAD "  - fault: {node: 1, client: a, error: NAME_NOT_FOUND}\n"),
	 "4:40: error: NAME_NOT_FOUND is not a transport error: use TRY_AGAIN, INTERRUPT, NO_MEMORY, ACCESS, LIBRARY, NOT_SUPPORTED, MESSAGE_ERROR, INVALID_PARAM, BAD_HANDLE, NOT_EXIST, EXIST, BUSY, TIMEOUT, TOO_BIG, NAME_TOO_LONG, FAILED_OPERATION, NO_SPACE (/dev/shm is full), or NO_RESOURCES (the totem queue is full)"},
	{MISTAKE(HEAD "  - fault: {node: 1, client: a, error: TRYAGAIN}\n"),
	 "4:40: unknown error 'TRYAGAIN': did you mean 'TRY_AGAIN'?"},
	{MISTAKE(HEAD "  - fault: {node: 1, client: a}\n"),
	 "4:12: fault: missing key 'error': add 'error: TRY_AGAIN'"},
	{MISTAKE(HEAD "  - expect: {}\n"),
	 "4:13: expect: empty: add at least one expectation; 'votesim run --update' fills in empty values"},
	{MISTAKE(HEAD "  - expect: {quorat: {1: true}}\n"),
	 "4:14: unknown key in expect: 'quorat': did you mean 'quorate'?"},
	{MISTAKE(HEAD "  - {start: all, expect: {quorate: {4: true}}}\n"),
	 "4:37: quorate: there is no node 4"},
	{MISTAKE(HEAD "  - {start: all, expect: {quorate: {1: maybe}}}\n"),
	 "4:40: quorate: expected 0, 1, true or false, found 'maybe'"},
	{MISTAKE(HEAD "  - {start: all, expect: {quorate: {1: true, 0x1: true}}}\n"),
	 "4:46: quorate: node 1 is listed twice"},
	{MISTAKE(HEAD "  - expect: {quorate: {all: true}}\n"),
	 "4:24: no node is running at this step: nodes begin powered off, so make '- start: all' the first step"},
	{MISTAKE(HEAD "  - {start: all, expect: {members: {1: 2}}}\n"),
	 "4:40: members: expected a list of nodes, found the number 2"},
	{MISTAKE(HEAD "  - {start: all, expect: {members: {1: [2, 2]}}}\n"),
	 "4:44: members: node 2 is listed twice"},
	{MISTAKE(HEAD "  - {start: all, expect: {info: {1: {node_vote: 1}}}}\n"),
	 "4:38: unknown key in info: 'node_vote': did you mean 'node_votes'?"},
	{MISTAKE(HEAD "  - {start: all, expect: {info: {1: {node_state: ded}}}}\n"),
	 "4:50: unknown state 'ded': did you mean 'dead'?"},
	{MISTAKE(HEAD "  - {start: all, expect: {info: {1: {flags: [TWO_NODE]}}}}\n"),
	 "4:46: unknown flag 'TWO_NODE': did you mean 'TWONODE'?"},
	{MISTAKE(HEAD "  - {start: all, expect: {info: {1: {of: 9}}}}\n"),
	 "4:42: of: there is no node 9"},
	{MISTAKE(HEAD "  - {start: all, expect: {callbacks: {a: []}}}\n"),
	 "4:39: unknown client 'a': no step creates a client; add one with '- trackstart: {node: 1, client: a}'"},
	{MISTAKE(HEAD
	         "  - trackstart: {node: 1, client: alpha, flags: CHANGES}\n"
	         "  - {start: all, expect: {callbacks: {alfa: []}}}\n"),
	 "5:39: unknown client 'alfa': expected 'alpha'"},
	{MISTAKE(HEAD TRACK "  - {start: all, expect: {callbacks: {a@7: []}}}\n"),
	 "5:39: callbacks: there is no node 7"},
	{MISTAKE(HEAD TRACK "  - {start: all, expect: {callbacks: {a@2: []}}}\n"),
	 "5:39: unknown client 'a@2': no step uses that name on node 2"},
	{MISTAKE(HEAD TRACK "  - {start: all, expect: {callbacks: {a: [{nodlist: {}}]}}}\n"),
	 "5:44: unknown callback 'nodlist': did you mean 'nodelist'?"},
	{MISTAKE(HEAD TRACK "  - {start: all, expect: {callbacks: {a: [2]}}}\n"),
	 "5:43: unknown callback '2': expected one of nodelist, quorum, expected_votes, extra_info"},
	{MISTAKE(HEAD TRACK "  - {start: all, expect: {callbacks: {a: [{nodelist: {}, quorum: {}}]}}}\n"),
	 "5:43: callbacks: expected one of nodelist, quorum and expected_votes, found a mapping"},
	{MISTAKE(HEAD TRACK "  - {start: all, expect: {callbacks: {a: [{quorum: {members: [1]}}]}}}\n"),
	 "5:62: members: only libquorum reports this, but client a uses libvotequorum"},
	{MISTAKE(HEAD "  - getquorate: {node: 1, client: a}\n" "  - {start: all, expect: {callbacks: {a: [{quorum: {context: 1}}]}}}\n"),
	 "5:62: context: only libvotequorum reports this, but client a uses libquorum"},
	{MISTAKE(HEAD "  - getquorate: {node: 1, client: a}\n" "  - {start: all, expect: {callbacks: {a: [nodelist]}}}\n"),
	 "5:43: callbacks: libquorum has no nodelist callback in model 0: create the client with 'model: 1'"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, library: quorm}\n"),
	 "4:36: unknown library 'quorm': did you mean 'quorum'?"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, model: 1}\n"),
	 "4:34: model: only valid for clients with 'library: quorum'"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, library: quorum, model: 2}\n"),
	 "4:51: model: libquorum supports only 0 and 1"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, library: quorum, context: 2}\n"),
	 "4:53: context: libquorum's trackstart takes no context: use context_set"},
	{MISTAKE(HEAD "  - getinfo: {node: 1, library: quorum}\n"),
	 "4:14: getinfo: libquorum has no such function, and client 'client' uses that library"},
	{MISTAKE(HEAD "  - trackstart: {node: 1}\n" "  - getquorate: {node: 1}\n"),
	 "5:17: getquorate: libvotequorum has no such function, and client 'client' uses that library: use a client with 'library: quorum'"},
	{MISTAKE(HEAD TRACK "  - {start: all, expect: {callbacks: {a: {quorum: {}}}}}\n"),
	 "5:42: callbacks: list each callback in order, as in 'a: [nodelist, quorum: {quorate: true}]'"},
	{MISTAKE(HEAD TRACK "  - {start: all, expect: {callbacks: {a: [{quorum: {nodes: {1: alive}}}]}}}\n"),
	 "5:64: unknown state 'alive': expected one of member, dead, leaving"},
	{MISTAKE(HEAD TRACK "  - {start: all, expect: {callbacks: {a: [{quorum: {nodes: [1, 2]}}]}}}\n"),
	 "5:61: nodes: expected a pair [id, state], found the number 1"},
	{MISTAKE(HEAD
	         TRACK
	         "  - {start: all, expect: {callbacks: {a: [{quorum: {nodes: [[1, member], [1, dead]]}"
	         "}]}}}\n"),
	 "5:75: nodes: node 1 is listed twice"},
	{MISTAKE(HEAD TRACK "  - {start: all, expect: {callbacks: {a: [{nodelist: {ring: 4}}]}}}\n"),
	 "5:61: ring: expected {nodeid: \342\200\246, seq: \342\200\246} or [nodeid, seq], found the number 4"},
	{MISTAKE(HEAD "  - {start: all, expect: {reply: OK}}\n"),
	 "4:34: reply: start is not a library call, so it has no reply"},
	{MISTAKE(HEAD "  - expect: {reply: OK}\n"),
	 "4:21: reply: a step without a verb is not a library call, so it has no reply"},
	{MISTAKE(HEAD TRACK "    expect: {reply: EXISTS}\n"),
	 "5:21: unknown error 'EXISTS': did you mean 'EXIST'?"},
	{MISTAKE(HEAD TRACK "    expect: {reply: 3}\n"),
	 "5:21: reply: unknown error number 3"},
	{MISTAKE(HEAD TRACK "    expect: {reply: {quorum: 2}}\n"),
	 "5:30: reply: the reply to trackstart has no field 'quorum'"},
	{MISTAKE(HEAD TRACK "    expect: {reply: {context: 2}}\n"),
	 "5:31: reply: the reply to trackstart has no field 'context'"},
	{MISTAKE(HEAD TRACK "    expect: {reply: {eror: OK}}\n"),
	 "5:22: unknown key in reply: 'eror': did you mean 'error'?"},
	{MISTAKE(HEAD "  - {start: all, expect: {refused: {9: x}}}\n"),
	 "4:37: refused: there is no node 9"},
	{MISTAKE(HEAD "  - {start: all, expect: {refused: [1]}}\n"),
	 "4:36: refused: expected a mapping of nodes to a substring of the message, found a list"},
	{MISTAKE(HEAD "  - {start: all, expect: {log: {9: x}}}\n"), "4:33: log: there is no node 9"},
	{MISTAKE(HEAD "  - {start: all, expect: {log: {1: }}}\n"), "4:36: log: expected text, found nothing" UPDATE_HINT},
	{MISTAKE(HEAD "  - {start: all, expect: {log: {1: [a, b, c, d, e, f, g, h]}}}\n"),
	 "4:36: log: more than 7 lines in a step"},
	{MISTAKE(HEAD "  - inject: {node: 1, kind: nodinfo}\n"),
	 "4:29: unknown message kind 'nodinfo': did you mean 'nodeinfo'?"},
	{MISTAKE(HEAD "  - inject: {node: 1, kind: nodeinfo, about: 1}\n"),
	 "4:13: inject: node 1 could send this message: inject is only for messages that no node would send"},
	{MISTAKE(HEAD "  - inject: {node: 1, kind: nodeinfo, cut: 21}\n"), "4:13: inject: cut: the message has only 20 bytes"},
	{MISTAKE(HEAD "  - inject: {node: 9, kind: nodeinfo}\n"), "4:20: node: there is no node 9"},
	{MISTAKE(HEAD "  - {start: all, expect: {split_brain: none}}\n"),
	 "4:40: split_brain: expected true or false, found 'none'"},
	{MISTAKE(HEAD "  - wait: 5\n" "  - strat: all\n"),
	 "4:11: wait: 5 needs a unit: write 5ms, 5s or 5m"},
	{MISTAKE("scenario: s\n" "totem: {token: x}\n" "cluster: {nodes: 3}\n" "steps:\n" "  - wait: 5\n"),
	 "2:16: token: expected a duration such as 1500ms, 2s or 1m, found 'x'"},
	{MISTAKE(HEAD
	         "  - {start: all, expect: {callbacks: {a: []}}}\n"
	         "  - trackstart: {node: 1, client: a, flgs: 2}\n"),
	 "5:38: unknown key in trackstart: 'flgs': did you mean 'flags'?"},
	{MISTAKE(HEAD "  - \"st\\u001b[31m\\u202eart\": all\n"),
	 "4:5: unknown key in a step: 'st\\x1b[31m\\xe2\\x80\\xaeart': expected one of the verbs, as in 'crash: 3', 'partition: [[1, 2], [3]]' or 'wait: 5s' (see 'votesim help steps'); otherwise remove it"},
	{MISTAKE(HEAD "  - {start: all, expect: {quorate: {x: true}}}\n"),
	 "4:37: quorate: there is no node 'x': use an id; to name the nodes, write 'nodes: [alpha, beta]' under cluster"},
	{MISTAKE(HEAD "  - start: 1\n" "    expect:\n"),
	 "5:12: expect: expected a mapping with quorate or members or info, found nothing" UPDATE_HINT},
	{MISTAKE(CLUSTER("{nodes: 3, quorum: {auto_tie_breaker_node: [1, x]}}")),
	 "2:57: auto_tie_breaker_node: there is no node 'x': use an id; to name the nodes, write 'nodes: [alpha, beta]' under cluster"},
	{MISTAKE(CLUSTER("{nodes: 3, quorum: {auto_tie_breaker_node: {a: 1}}}")),
	 "2:53: auto_tie_breaker_node: expected a list of nodes, found a mapping"},
	{MISTAKE(CLUSTER("{nodes: 3, quirks: [record-order]}")),
	 "2:29: quirks: expected a mapping of names to true or false, found a list"},
	{MISTAKE(CLUSTER("{nodes: {1: 2}}")),
	 "2:18: nodes: expected a list of nodes, as in [db1, {name: db2, quorum_votes: 2}], found a mapping"},
	{MISTAKE(CLUSTER("{nodes: []}")),
	 "2:18: nodes: a count of 0 is out of range: 1 to 384"},
	{MISTAKE(CLUSTER("{nodes: 3, quorum: {last_man_standing_window: 2000h}}")),
	 "2:56: last_man_standing_window: 2000h is more than 4294967295 ms"},
	{MISTAKE(HEAD "  - qdevice_poll: {node: 1, name: q, ring: [1, 2, 3]}\n"),
	 "4:44: ring: expected {nodeid: \342\200\246, seq: \342\200\246} or [nodeid, seq], found a list"},
	{MISTAKE(HEAD "  - start: [[1]]\n"),
	 "4:13: start: expected a node's id or name, found a list"},
	{MISTAKE(HEAD "  - {getinfo: {node: 1}, expect: {reply: }}\n"),
	 "4:42: reply: expected an error name such as OK or TRY_AGAIN, found nothing" UPDATE_HINT},
	{MISTAKE(HEAD
	         "  - {getinfo: {node: 1}, expect: {reply: {qdevice_name: xxxxxxxxxxxxxxxxxxxxxxxxxxxx"
	         "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"
	         "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"
	         "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}}}\n"),
	 "4:57: a device name has at most 254 bytes"},
	{MISTAKE(HEAD "  - {getinfo: {node: 1}, expect: {reply: {dispatched: 1}}}\n"),
	 "4:55: reply: the reply to getinfo has no field 'dispatched'"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, flags: [[1]]}\n"),
	 "4:35: flags: expected the name of a flag, or a number, found a list"},
	{MISTAKE(HEAD "  - {start: all, expect: {members: {1: x}}}\n"),
	 "4:40: members: expected a list of nodes, found 'x'"},
	{MISTAKE(HEAD "  - {start: all, expect: {refused: {1: [x]}}}\n"),
	 "4:40: refused: expected text, found a list"},
	{MISTAKE(HEAD TRACK "  - {start: all, expect: {callbacks: {a: [{quorum: {nodes: 3}}]}}}\n"),
	 "5:60: nodes: expected a list of pairs [id, state], or a mapping of ids to states, found "
	 "the number 3"},
	{MISTAKE("scenario: \"\\ud800\"\n"),
	 "1:14: invalid backslash escape in double quotes: use single quotes, or write \\\\"},
	{MISTAKE("scenario: \"\\0\"\n"),
	 "1:11: NUL character in a string"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: 384}\n" "steps:\n" "  - reload: {nodes: [400]}\n"),
	 "4:22: nodes: more than 384 nodes; raise the limit with 'capacity: 385' under cluster"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: 384, capacity: 385}\n" "steps:\n" "  - reload: {nodes: [400]}\n"
	         "  - reload: {nodes: [400, 401]}\n"),
	 "5:27: nodes: more than 385 nodes; raise the limit with 'capacity: 386' under cluster"},
	{MISTAKE("scenario: s\n"
	         "yyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyy"
	         "yyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyy"
	         "yyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyy"
	         "yyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyy: 1\n"),
	 "2:1: unknown key in the scenario: 'yyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyy...': expected one of scenario, description, extends, vars, test, tags and 24 more: see 'votesim help KEY'; otherwise remove it"},
	{MISTAKE("scenario: s\n" "seed: \"\"\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "2:7: seed: expected a number or a string, found the quoted string ''"},
	{MISTAKE("scenario: \"\"\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "1:11: scenario: expected a name, found the quoted string ''"},
	{MISTAKE("scenario: s\n"
	         "totem: {token: 5}\n"
	         "network: {jitter: 1.0000000001s}\n"
	         "cluster: {nodes: 3}\n"
	         "steps: [{start: all}]\n"),
	 "3:19: jitter: 1.0000000001s is finer than a nanosecond"},
	{MISTAKE("scenario: s\n"
	         "matrix: {n: [[1]]}\n"
	         "cluster: {nodes: 3}\n"
	         "steps: [{start: all, expect: {quorate: {${n}: true}}}]\n"),
	 "4:41: a matrix value used as a key must be a word or a number [n=[1]]"},
	{MISTAKE("scenario: s ${x}\n"
	         "matrix: {n: [1]}\n"
	         "cluster: {nodes: ${n}}\n"
	         "steps: [{start: all}]\n"),
	 "1:11: unknown matrix name 'x': expected 'n' [n=1]"},
	{MISTAKE("scenario: s\n"
	         "cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, timeout: 0}}}\n"
	         "steps: [{start: all}]\n"),
	 "2:73: timeout: 0 leaves the device no time to vote"},
	{MISTAKE(HEAD "  - stop: qnetd\n"),
	 "4:11: qnetd: requires corosync-qdevice: add 'qnetd: true' to cluster"},
	{MISTAKE("scenario: s\n"
	         "cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net}}}\n"
	         "steps: [{trackstart: {node: 1, client: corosync-qdevice}}]\n"),
	 "3:22: client: corosync-qdevice is the quorum device's own client, and steps cannot use it"},
	{MISTAKE("scenario: s\n"
	         "cluster: {nodes: 3}\n"
	         "matrix: {f: [CHANGES, CHNGES]}\n"
	         "steps:\n"
	         "  - trackstart: {node: 1, flags: ${f}}\n"),
	 "5:34: unknown flag 'CHNGES': did you mean 'CHANGES'? [f=CHNGES]"},
	{MISTAKE(HEAD "  - start: all\n  - expected_votes: 3\n  - setexpected: 5\n"),
	 "5:5: unknown key in a step: 'expected_votes': to change this setting, write 'setexpected: {node: 1, votes: 3}'"},
	{MISTAKE(HEAD "  - setexpected: 5\n"),
	 "4:18: setexpected: expected a mapping with node and votes, as in {node: 1, votes: 5}, found the number 5"},
	{MISTAKE(HEAD "  - quorum_votes: 2\n"),
	 "4:5: unknown key in a step: 'quorum_votes': to change this setting, write 'setvotes: {node: 1, of: 1, votes: 2}'"},
	{MISTAKE(HEAD "  - two_node: 1\n"),
	 "4:5: unknown key in a step: 'two_node': to change this setting, write 'reload: {quorum: {two_node: 1}}'"},
	{MISTAKE(HEAD "  - token: 5s\n"),
	 "4:5: unknown key in a step: 'token': to change this setting, write 'reload: {totem: {token: 5s}}'"},
	{MISTAKE(HEAD "  - merge: all\n"), "4:5: unknown key in a step: 'merge': did you mean 'heal'?"},
	{MISTAKE(HEAD "  - run: {node: 1, command: id, user: a b}\n"),
	 "4:39: user: expected a user name: letters, digits, '_', '-' and '.', found 'a b'"},
	{MISTAKE(HEAD "  - run: {node: 1, command: id, user: ''}\n"),
	 "4:39: user: expected a user name: letters, digits, '_', '-' and '.', found the quoted string ''"},
};
/* clang-format on */

static void every_mistake_has_its_message(void **state)
{
	(void)state;
	assert_int_equal(mistakes_wrong(rows, sizeof(rows) / sizeof(*rows)), 0);
}

/* ---- too much of something ------------------------------------------------------- */

static char text[8u << 20];

/* head, `count` times `part`, tail */
static const char *repeated(const char *head, const char *part, uint32_t count, const char *tail)
{
	size_t used = (size_t)snprintf(text, sizeof(text), "%s", head);

	for (uint32_t i = 0; i < count; i++)
		used += (size_t)snprintf(text + used, sizeof(text) - used, part, i);
	(void)snprintf(text + used, sizeof(text) - used, "%s", tail);
	return text;
}

static void refused(const char *what, const char *expected)
{
	struct scenario_set set;
	char message[1024] = "";

	assert_int_equal(scenario_parse(what, strlen(what), "f", &set, message, sizeof(message)), -1);
	assert_string_equal(message, expected);
}

static void nothing_grows_without_bound(void **state)
{
	static const char cluster[] = "scenario: s\ncluster: {nodes: 3}\nsteps:";

	(void)state;
	refused(repeated("scenario: ", "[", 70, "\n"), "f:1:74: nested more than 64 levels deep");
	refused(repeated("scenario: {", "k%u: 1,", 1001, "}\n"), "f:1:7902: more than 1000 keys in one mapping");
	refused(repeated("tags: [", "x, ", 2000001, "]\n"), "f:1:7: more than 2000000 values in one document");
	refused(repeated(cluster, "\n  - heal: all", 100001, "\n"),
		"f:4:3: steps: too many (100001): the limit is 100000");
	refused(repeated(cluster, "\n  - wait: 8760h", 101, "\n"),
		"f:104:5: the run exceeds 100 years of virtual time at this step");
	refused(repeated("scenario: s\ncluster: {nodes: 3}\nsteps:\n  - partition: [", "[], ", 769, "]\n"),
		"f:4:16: partition: more than 768 groups");
	refused(repeated("tags: [", "&a%u x, ", 1001, "]\n"), "f:1:8898: more than 1000 anchors in one document");
	refused("a: &a [x, x, x, x, x, x, x, x, x, x]\nb: &b [*a, *a, *a, *a, *a, *a, *a, *a, *a, *a]\n"
		"c: &c [*b, *b, *b, *b, *b, *b, *b, *b, *b, *b]\nd: &d [*c, *c, *c, *c, *c, *c, *c, *c, *c, *c]\n"
		"e: &e [*d, *d, *d, *d, *d, *d, *d, *d, *d, *d]\nf: &f [*e, *e, *e, *e, *e, *e, *e, *e, *e, *e]\n"
		"g: &g [*f, *f, *f, *f, *f, *f, *f, *f, *f, *f]\n",
		"f:7:4: more than 2000000 values in one document");
}

static void a_matrix_has_limits(void **state)
{
	static const char nine[] = "[0, 1, 2, 3, 4, 5, 6, 7, 8]";
	char matrix[512];

	(void)state;
	(void)snprintf(matrix, sizeof(matrix),
		       "scenario: s ${a}${b}${c}${d}\nmatrix: {a: %s, b: %s, c: %s, d: %s}\ncluster: {nodes: 3}\n"
		       "steps: [{start: all}]\n",
		       nine, nine, nine, nine);
	refused(matrix, "f:2:106: matrix: more than 4096 combinations");
	refused(repeated("scenario: s\ncluster: {nodes: 3}\nsteps: [{start: all}]\nmatrix: {", "n%u: [1], ", 65,
			 "}\n"),
		"f:4:9: matrix: more than 64 names");
	refused(repeated("scenario: s ${a}${b}${c}\ncluster: {nodes: 3}\nsteps: [{start: all}]\n"
			 "matrix: {a: &v [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, a, b, c, d, e, f], b: *v, c: *v}\ntags: [",
			 "t%u, ", 1000, "]\n"),
		"f:4:9: matrix: too large: 4096 combinations of a document with 1025 values");
	refused(repeated("scenario: s\ntags: [", "\"${a}\", ", 600000,
			 "]\ncluster: {nodes: 3}\nsteps: [{start: all}]\nmatrix: {a: [[x, x, x]]}\n"),
		"f:2:4000008: more than 2000000 values in one document [a=[x,x,x]]");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_mistake_has_its_message),
		cmocka_unit_test(nothing_grows_without_bound),
		cmocka_unit_test(a_matrix_has_limits),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
