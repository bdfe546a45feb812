/*
 * What people do to YAML: one row a slip, the text and then the message without the file's name. Each says what to write
 * instead.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "sim/scenario/read/hints/fake_mistakes.h"
#include "sim/scenario/scenario.h"

#define HEAD "scenario: s\ncluster: {nodes: 3}\nsteps:\n"
#define START "  - start: all\n"

/* clang-format off */
static const struct mistake_row rows[] = {
	{MISTAKE(HEAD START "  - crash: 3\n" "      expect: {quorate: {1: true}}\n"),
	 "6:7: 'expect' is indented more than 'crash' above it, which already has a value: indent it by 4"},
	{MISTAKE(HEAD START "  - crash: 3\n" "    expect:\n" "      quorate: {1: true}\n" "        members: {1: [1,2]}\n"),
	 "8:9: 'members' is indented by 8, but the other keys, starting on line 7, by 6"},
	{MISTAKE(HEAD START " - crash: 3\n"),
	 "5:2: this dash is indented by 1, but the one on line 4 by 2"},
	{MISTAKE(HEAD START "    - crash: 3\n"),
	 "5:5: this dash is indented by 4, but the one on line 4 by 2"},
	{MISTAKE("scenario: s\n" "  cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "2:3: 'cluster' is indented more than 'scenario' above it, which already has a value: indent it by 0"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: 3}\n" "  steps:\n" "  - start: all\n"),
	 "3:3: 'steps' is indented by 2, but the other keys, starting on line 1, by 0"},
	{MISTAKE("scenario: s\n" "cluster:\n" "  nodes: 3\n" "   quorum: {two_node: 1}\n" "steps:\n" "  - start: all\n"),
	 "4:4: 'quorum' is indented more than 'nodes' above it, which already has a value: indent it by 2"},
	{MISTAKE("scenario: s\n" "cluster:\n" "    nodes: 3\n" "  quorum: {two_node: 1}\n" "steps:\n" "  - start: all\n"),
	 "4:3: 'quorum' is indented by 2, which matches neither 'nodes' on line 3 (4) nor its parent (0)"},
	{MISTAKE(HEAD START "  - crash: 3\n" "  expect: {quorate: {1: true}}\n"),
	 "6:3: 'expect' is aligned with the dash of the step above: indent it by 4, like 'crash' on line 5"},
	{MISTAKE(HEAD START "  - crash: 3\n" "  - expect: {quorate: {1: true}}\n" "  - at: 5s\n"),
	 "7:5: empty step: it has no verb and no expect; if it belongs to the step above, remove its dash"},
	{MISTAKE(HEAD START "  - crash: 3\n" "expect: {quorate: {1: true}}\n"),
	 "6:1: unknown key in the scenario: 'expect': it belongs to a step: indent it like the verb above, or "
	 "write it as the last step, '- expect: ...'"},
	{MISTAKE(HEAD START "  - trackstart:\n" "  - node: 1\n" "  - client: a\n"),
	 "6:5: 'node' is an argument of 'trackstart' above: remove its dash and indent it further"},
	{MISTAKE(HEAD START "  - trackstart:\n" "    node: 1\n" "    client: a\n"),
	 "6:5: 'node' is an argument of 'trackstart': indent it further"},
	{MISTAKE(HEAD "  start: all\n" "  crash: 3\n"),
	 "4:3: steps: expected a list of steps, each starting with a dash, as in '- start: all', found a mapping"},
	{MISTAKE(HEAD START "  - partition: [1, 2], [3]\n"),
	 "5:22: several lists in one value need brackets around them: [[1, 2], [3]]"},
	{MISTAKE(HEAD START "  - crash 3\n"),
	 "5:5: missing colon after 'crash': write 'crash: 3'"},
	{MISTAKE("scenario s\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "1:1: missing colon after 'scenario'"},
	{MISTAKE("scenario: s\n" "cluster {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "2:1: missing colon after 'cluster'"},
	{MISTAKE(HEAD START "  - crash:3\n"),
	 "5:5: missing space after 'crash:': write 'crash: 3'"},
	{MISTAKE("scenario:s\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "1:9: missing space after the colon: write 'scenario: s'"},
	{MISTAKE("scenario: s\n" "cluster: {nodes:3}\n" "steps:\n" "  - start: all\n"),
	 "2:11: missing space after the colon of 'nodes'"},
	{MISTAKE(HEAD "  -start: all\n" "  -crash: 3\n"),
	 "4:3: missing space after the dash: write '- start'"},
	{MISTAKE("scenario: \"s\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "1:11: unterminated quote"},
	{MISTAKE("scenario: s\n" "description: 'node 1's quorum'\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "2:22: text after the closing quote: quote the whole string; write an apostrophe inside single quotes as ''"},
	{MISTAKE("scenario: s\n" "description: \"one\" and two\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "2:20: text after the closing quote: quote the whole string"},
	{MISTAKE(HEAD "  - trackstart: {node: 1, client: \xe2\x80\x9c" "a\xe2\x80\x9d" ", flags: [\xe2\x80\x9c" "CHANGES\xe2\x80\x9d" "]}\n"),
	 "4:35: a curly quote (U+201C), which YAML treats as text: type \" instead"},
	{MISTAKE("\xe2\x80\x9c" "scenario\xe2\x80\x9d" ": s\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "1:1: a curly quote (U+201C), which YAML treats as text: type \" instead"},
	{MISTAKE(HEAD "  - - start: all\n"),
	 "4:5: extra dash: a step has only one, as in '- start: all'"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: 3}\n" "steps: {start: all}\n"),
	 "3:8: steps: expected a list of steps, each starting with a dash, as in '- start: all', found a mapping"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: [alpha, beta, alpha]}\n" "steps:\n" "  - start: all\n"),
	 "2:32: nodes: node alpha is listed twice"},
	{MISTAKE(HEAD START "\n" "scenario: t\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "6:1: duplicate key 'scenario': first defined on line 1; separate the scenarios of a file with a '---' line"},
	{MISTAKE("scenario: s,\n" "cluster: {nodes: 3},\n" "steps:\n" "  - start: all,\n"),
	 "2:20: comma outside brackets: remove it"},
	{MISTAKE("{'scenario': 's',\n" " 'cluster': {'nodes': 3},\n" " 'steps': [{'start': 'all'}\n" "}\n"),
	 "4:1: found '}', but the '[' at line 3, column 11 must be closed by ']'"},
	{MISTAKE("{\n" " \"scenario\": \"s\"\n" " \"cluster\": {\"nodes\": 3},\n" " \"steps\": [{\"start\": \"all\"}]\n" "}\n"),
	 "2:17: missing comma at the end of this line"},
	{MISTAKE("{\n" " // three\n" " \"scenario\": \"s\",\n" " \"cluster\": {\"nodes\": 3},\n" " \"steps\": [{\"start\": \"all\"}]\n" "}\n"),
	 "2:2: comments start with '#'"},
	{MISTAKE("scenario: s\n" "cluster: {corosync_conf: \"C:\\Users\\x\\corosync.conf\"}\n" "steps:\n" "  - start: all\n"),
	 "2:31: invalid backslash escape in double quotes: use single quotes, or write \\\\"},
	{MISTAKE("scenario: s\n" "cluster:\xc2\xa0" "{nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "2:9: a no-break space (U+00A0), which YAML treats as text: type a plain space instead"},
	{MISTAKE("scenario: s\n" "cluster:\n" "\xc2\xa0" "\xc2\xa0" "nodes: 3\n" "steps:\n" "  - start: all\n"),
	 "3:1: a no-break space (U+00A0), which YAML treats as text: type a plain space instead"},
	{MISTAKE(HEAD "  - start:\xc2\xa0" "all\n"),
	 "4:11: a no-break space (U+00A0), which YAML treats as text: type a plain space instead"},
	{MISTAKE(HEAD "  -\xc2\xa0" "start: all\n"),
	 "4:4: a no-break space (U+00A0), which YAML treats as text: type a plain space instead"},
	{MISTAKE(HEAD "  - start: [1, 2\n" "  - crash: 3\n"),
	 "4:12: this '[' is not closed: missing ']'"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: 3\n" "steps:\n" "  - start: all\n"),
	 "2:10: this '{' is not closed: missing '}'"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: 3}}\n" "steps:\n" "  - start: all\n"),
	 "2:20: unmatched '}': remove it"},
	{MISTAKE(HEAD "  - start: [1, 2}\n"),
	 "4:17: found '}', but the '[' at line 4, column 12 must be closed by ']'"},
	{MISTAKE(HEAD START "  - crash: 3\n" "    expect: {quorate: {1: true}, {2: true}}\n"),
	 "6:34: a mapping cannot be a key: use a word or a number"},
	{MISTAKE("scenario: s\n" "cluster: {nodes = 3}\n" "steps:\n" "  - start: all\n"),
	 "2:11: write 'nodes: ' instead of '='"},
	{MISTAKE("scenario: s\n" "description: Two nodes: one dies\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "2:23: second ': ' on this line: quote a string that contains ': '"},
	{MISTAKE("scenario: %s\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "1:11: '%' is a special character in YAML: quote a string that starts with it"},
	{MISTAKE("scenario: @s\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "1:11: '@' is a special character in YAML: quote a string that starts with it"},
	{MISTAKE("scenario: *s*\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "1:11: '*' is a special character in YAML: quote a string that starts with it"},
	{MISTAKE("scenario: !s\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "1:11: tags such as '!s' are not supported"},
	{MISTAKE("// a test\n" "scenario: s\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "1:1: comments start with '#'"},
	{MISTAKE("/* a test */\n" "scenario: s\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "1:1: comments start with '#' on every line"},
	{MISTAKE("```yaml\n" "scenario: s\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n" "```\n"),
	 "1:1: Markdown code fence: remove this line"},
	{MISTAKE("$ cat first.yaml\n" "scenario: s\n" "cluster: {nodes: 3}\n" "steps:\n" "  - start: all\n"),
	 "1:1: shell prompt: remove this line"},
	{MISTAKE(HEAD "<<<<<<< HEAD\n" "  - start: all\n" "=======\n" "  - start: 1\n" ">>>>>>> x\n"),
	 "4:1: git conflict marker: resolve the conflict and remove the markers"},
	{MISTAKE(HEAD "  - start: [1-3]\n"),
	 "4:13: start: expected a node's id or name, found '1-3': write 1..3"},
	{MISTAKE(HEAD START "  - crash:\n" "      nodes: 3\n" "      expect: {quorate: {1: true}}\n"),
	 "7:7: unknown key in crash: 'expect': it belongs to a step, at the same level as the verb"},
	{MISTAKE(HEAD START "  - crash: 3\n" "    expect:\n" "    quorate: {1: true}\n"),
	 "7:5: unknown key in a step: 'quorate': it belongs under expect"},
	{MISTAKE("%YAML 1.2\n" "scenario: s\n"),
	 "2:1: missing '---' line before this new document"},
	{MISTAKE(HEAD START "...\n" "scenario: t\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "6:1: missing '---' line before this new document"},
	{MISTAKE("scenario: s\n" "cluster:\n" "  - nodes: 3\n" "steps:\n" "  - start: all\n"),
	 "3:3: cluster: expected a mapping with nodes or groups or capacity, found a list: remove the dashes or "
	 "the brackets"},
	{MISTAKE(HEAD START "  - crash: 3\n" "    expect:\n" "      - quorate: {1: true}\n"),
	 "7:7: expect: expected a mapping with quorate or members or info, found a list: remove the dashes or the brackets"},
	{MISTAKE("scenario: s\n" "cluster:\n" "  nodes: 3\n" "  quorum:\n" "    - two_node: 1\n" "steps:\n" "  - start: all\n"),
	 "5:5: quorum: expected a mapping with provider or expected_votes or two_node, found a list: remove the dashes or the brackets"},
	{MISTAKE(HEAD START "  - crash: node4\n"), "5:12: crash: there is no node 4"},
	{MISTAKE("scenario: s\n" "cluster:\n" "  nodes: 3,\n" "  quorum: {two_node: 0}\n" "steps:\n" "  - start: all\n"),
	 "3:10: nodes: expected a number, found '3,': remove the trailing ','"},
	{MISTAKE(HEAD "  - start: all;\n"),
	 "4:12: start: expected all, a node, or a list of nodes, found 'all;': remove the trailing ';'"},
	{MISTAKE(HEAD "  - start: 1-3\n"),
	 "4:12: start: expected all, a node, or a list of nodes, found '1-3': write [1..3]"},
	{MISTAKE(HEAD "  - start: 1 2 3\n"),
	 "4:12: start: expected all, a node, or a list of nodes, found '1 2 3': write [1, 2, 3]"},
	{MISTAKE(HEAD "  - start: 1, 2, 3\n"),
	 "4:12: start: expected all, a node, or a list of nodes, found '1, 2, 3': write [1, 2, 3]"},
	{MISTAKE(HEAD START "  - trackstart: {node: 1 client: a}\n"),
	 "5:32: missing comma or '}' before this"},
	{MISTAKE(HEAD START "  - partition: [[1, 2] [3]]\n"),
	 "5:24: missing comma or ']' before this"},
	{MISTAKE(HEAD START "  - crash: 3\n" "    expect: {quorate: {1: true 2: true}}\n"),
	 "6:33: missing comma or '}' before this"},
	{MISTAKE(HEAD START "  - partition: [[1, 2], [3]\n"),
	 "5:16: this '[' is not closed: missing ']'"},
	{MISTAKE(HEAD START "  - partition: [[1, 2, [3]]\n" "  - heal: all\n"),
	 "5:16: this '[' is not closed: missing ']'"},
	{MISTAKE(HEAD START "  - crash: 3\n" "    expect: {quorate: {1: true}\n" "  - start: 3\n"),
	 "6:13: this '{' is not closed: missing '}'"},
	{MISTAKE("scenario: s\n" "cluster: {nodes: 3,\n" "  quorum: {two_node: 0}\n" "steps:\n" "  - start: all\n"),
	 "2:10: this '{' is not closed: missing '}'"},
	{MISTAKE(HEAD "  - start:: all\n"),
	 "4:5: extra colon after 'start'"},
	{MISTAKE(HEAD "  - {start all}\n"),
	 "4:6: missing colon after 'start'"},
	{MISTAKE(HEAD START "\t# tab comment\n" "  - crash: 3\n"),
	 "5:1: tab in the indentation: YAML allows only spaces"},
	{MISTAKE(HEAD "  - start: all#comment\n"),
	 "4:12: start: expected all, a node, or a list of nodes, found 'all#comment': a comment needs a space before its '#'"},
	{MISTAKE("scenario: s\n" "cluster:\n" "  nodes: 3\n" "  steps:\n" "    - start: all\n"),
	 "4:3: unknown key in cluster: 'steps': it is a top-level key, so do not indent it"},
	{MISTAKE(HEAD START "  - crash: 3\n" "    quorate: {1: true}\n"),
	 "6:5: unknown key in a step: 'quorate': it belongs under expect: write 'expect: {quorate: {1: true}}' in the step"},
	{MISTAKE(HEAD START "  - crash: 3\n" "    expect: {quorate: {1: \"true\"}}\n"),
	 "6:27: quorate: expected 0, 1, true or false, found the quoted string 'true': remove the quotes"},
	{MISTAKE(HEAD "  - start: \"1\"\n"),
	 "4:12: start: expected all, a node, or a list of nodes, found the quoted string '1': remove the quotes"},
	{MISTAKE(HEAD START "  - wait: 5 seconds\n"),
	 "5:11: wait: '5 seconds' has an unknown unit: write 5s"},
	{MISTAKE("scenario: s\n" "cluster:\n" "  quorum {\n" "    two_node: 1\n" "  }\n" "steps:\n" "  - start: all\n"),
	 "3:3: missing colon after 'quorum'"},
	{MISTAKE("scenario: s\n" "cluster:\n" "  nodes: 2\n" "  two_node: 1\n" "steps:\n" "  - start: all\n"),
	 "4:3: unknown key in cluster: 'two_node': it belongs under cluster.quorum: write 'quorum: {two_node: 1}' "
	 "under cluster"},
	{MISTAKE(HEAD "  - start: all | crash: 3\n"),
	 "4:23: second ': ' on this line: quote a string that contains ': '"},
	{MISTAKE("scenario: > s\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "1:11: '>' is a special character in YAML: quote a string that starts with it"},
	{MISTAKE("scenario: s\n" "description: |\n" "Two lines\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "3:1: missing colon after this; if it continues a string, indent it"},
	{MISTAKE("scenario: s\n" "description: one long\n" "line that goes on\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "3:1: missing colon after this; if it continues a string, indent it"},
	{MISTAKE("scenario: s\n" "description: one long\n" "  line: that goes on\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "3:7: second ': ' on this line: quote a string that contains ': '"},
	{MISTAKE(HEAD "  -start: all\n"),
	 "4:3: missing space after the dash: write '- start'"},
	{MISTAKE(HEAD "  - start: - 1\n"),
	 "4:12: dash inside a line: write a list as [1, 2], or put each item on its own line"},
	{MISTAKE(HEAD "  \xe2\x80\x94" " start: all\n"),
	 "4:3: a non-ASCII dash (U+2014), which YAML treats as text: type - instead"},
	{MISTAKE(HEAD "  \xe2\x80\xa2" " start: all\n"),
	 "4:3: a bullet (U+2022), which YAML treats as text: type - instead"},
	{MISTAKE(HEAD "  * start: all\n"),
	 "4:3: '*' is a special character in YAML: quote a string that starts with it"},
	{MISTAKE(HEAD "  - start\xef\xbc\x9a" "all\n"),
	 "4:10: a full-width colon (U+FF1A), which YAML treats as text: type : and a space instead"},
	{MISTAKE("scenario: s\r\n" "cluster: {nodes: 3}\r\n" "steps:\r\n" "\t- start: all\r\n"),
	 "4:1: tab in the indentation: YAML allows only spaces"},
	{MISTAKE(HEAD "  - *down\n"),
	 "4:5: undefined anchor &down"},
	{MISTAKE(HEAD START "  - crash: 3\n" "    - expect: {quorate: {1: true}}\n"),
	 "6:5: this dash is indented by 4, but the one on line 5 by 2"},
	{MISTAKE("scenario: 's\"\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "1:11: unterminated quote"},
	{MISTAKE("\"scenario: s\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "1:1: unterminated quote"},
	{MISTAKE("scenario: ? x\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "1:11: '?' is a special character in YAML: quote a string that starts with it"},
	{MISTAKE("scenario: [x] y\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "1:15: text after the closing ']'"},
	{MISTAKE("scenario: &\n" "cluster: {nodes: 3}\n" "steps: [{start: all}]\n"),
	 "1:11: '&' is a special character in YAML: quote a string that starts with it"},
	{MISTAKE(HEAD START "  - crash: 3\n" "    expected: {quorate: {1: true}}\n"),
	 "6:5: unknown key in a step: 'expected': did you mean 'expect'?"},
	{MISTAKE("- scenario: s\n" "- cluster: {nodes: 3}\n" "- steps:\n" "  - start: all\n"),
	 "1:1: a scenario: expected a mapping of keys such as scenario, cluster and steps, found a list: remove the dashes or the brackets"},
	{MISTAKE("s\0c\0e\0n\0a\0r\0i\0o\0:\0"),
	 "1:1: UTF-16 without a byte order mark: save the file as UTF-8"},
	{MISTAKE(HEAD START "  - <<: 3\n"),
	 "5:9: << merges the keys of another mapping: mark that mapping with &NAME, and write '<<: *NAME'"},
};
/* clang-format on */

static void every_slip_is_named(void **state)
{
	(void)state;
	assert_int_equal(mistakes_wrong(rows, sizeof(rows) / sizeof(*rows)), 0);
}

static void merge_keys_take_over_what_is_not_there(void **state)
{
	static const char text[] = HEAD "  - &all\n    start: all\n    name: first\n    after: 1s\n"
					"  - &named {name: second, heal: all}\n"
					"  - {<<: *all, name: third}\n"
					"  - <<: [*named, *all]\n    start: 1\n";
	struct scenario_set set;
	char message[1024] = "";

	(void)state;
	assert_int_equal(scenario_parse(text, sizeof(text) - 1, "f", &set, message, sizeof(message)), -1);
	assert_string_equal(message, "f:8:27: two verbs in one step: 'start' and 'heal': split it into two steps");
	assert_int_equal(scenario_parse(text, strlen(text) - strlen("  - <<: [*named, *all]\n    start: 1\n"), "f",
					&set, message, sizeof(message)),
			 0);
	assert_int_equal(set.scenarios[0].step_count, 3);
	assert_int_equal(set.scenarios[0].steps[2].verb, VERB_START);
	assert_string_equal(set.scenarios[0].steps[2].name, "third");
	assert_true(set.scenarios[0].steps[2].has_after);
	scenario_free(&set);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_slip_is_named),
		cmocka_unit_test(merge_keys_take_over_what_is_not_there),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
