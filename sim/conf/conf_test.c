/*
 * corosync.conf: what it says, who refuses it and why, what is remarked. Whether each key and each check is as corosync
 * has it, harness/tests/language/test_conf.py holds against a thousand files that were put to it.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "sim/scenario/read/keys/read_quorum.h"

#define TOTEM "totem {\nversion: 2\n}\n"
#define NODE(id) "node {\nring0_addr: 10.0.0." #id "\nnodeid: " #id "\n}\n"
#define NODES "nodelist {\n" NODE(1) NODE(2) "}\n"
#define QUORUM(keys) "quorum {\nprovider: corosync_votequorum\n" keys "}\n"
#define ALL_VERSIONS (COROSYNC_ALL_3_1 | 1u << COROSYNC_3_2_0)

struct input {
	struct reading reading;
	const char *text;
	size_t size;
	struct conf conf;
	char message[512];
};

static void ask(void *context)
{
	struct input *input = context;

	conf_ask_text(&input->reading, input->text, input->size, &input->conf);
}

/* false: there is nothing to ask, and a message. */
static bool asked(struct input *input, const char *text, size_t size, uint32_t versions)
{
	memset(input, 0, sizeof(*input));
	input->reading.path = "c";
	input->reading.variant = "";
	input->reading.message = input->message;
	input->reading.message_size = sizeof(input->message);
	input->conf.totem = TOTEM_DEFAULTS;
	input->conf.capacity = VQ_PROCESSORS_MAX;
	input->conf.versions = versions;
	input->text = text;
	input->size = size;
	return attempt(&input->reading, ask, input);
}

static void taken(struct input *input, const char *text)
{
	assert_true(asked(input, text, strlen(text), COROSYNC_SIMULATED));
	if (input->conf.refusal_count > 0)
		print_error("%s\n", input->conf.refusals[0].logged);
	assert_int_equal(input->conf.refusal_count, 0);
}

static void free_input(struct input *input)
{
	arena_free(input->reading.arena.blocks);
}

/* ---- what a file says -------------------------------------------------------------- */

static void a_whole_file(void **state)
{
	struct input input;

	(void)state;
	taken(&input,
	      "# made by pcs\n"
	      "totem {\n    version: 2\n    cluster_name: x\n    transport: knet\n    crypto_cipher: aes256\n"
	      "    crypto_hash: sha256\n    token: 1000\n    token_coefficient: 0\n    consensus: 1300\n"
	      "    join: 60\n    merge: 300\n"
	      "    token_retransmits_before_loss_const: 5\n    hold: 100\n"
	      "    interface {\n        linknumber: 0\n        mcastport: 5405\n    }\n}\n"
	      "\nnodelist {\n"
	      "    node {\n        ring0_addr: 10.0.0.1\n        name: n1\n        nodeid: 1\n    }\n"
	      "    node {\n        ring0_addr: 10.0.0.2\n        nodeid: 5\n        quorum_votes: 3\n    }\n}\n"
	      "quorum {\n    provider: corosync_votequorum\n    expected_votes: 8\n    two_node: 0\n"
	      "    wait_for_all: 1\n    auto_tie_breaker: 1\n    auto_tie_breaker_node: 1 3  5 \n"
	      "    last_man_standing: 1\n    last_man_standing_window: 20000\n    allow_downscale: 0\n"
	      "    expected_votes_tracking: 1\n    votes: 2\n"
	      "    device {\n        model: net\n        votes: 1\n        timeout: 12000\n"
	      "        sync_timeout: 40000\n        net {\n            host: q\n            algorithm: lms\n"
	      "        }\n    }\n}\n"
	      "logging {\n    to_syslog: yes\n}\n");
	assert_int_equal(input.conf.node_count, 2);
	assert_int_equal(input.conf.nodes[0].nodeid, 1);
	assert_int_equal(input.conf.nodes[0].votes, 1);
	assert_int_equal(input.conf.nodes[1].nodeid, 5);
	assert_int_equal(input.conf.nodes[1].votes, 3);
	assert_int_equal(input.conf.votes_lines[0], 0);
	assert_int_equal(input.conf.votes_lines[1], 30);
	assert_int_equal(input.conf.node_lines[1], 27);
	assert_string_equal(input.conf.names[0], "n1");
	assert_string_equal(input.conf.names[1], "10.0.0.2");
	assert_int_equal(input.conf.config.given, 0x3fff);
	assert_int_equal(input.conf.config.expected_votes, 8);
	assert_int_equal(conf_line(&input.conf, VQ_KEY_EXPECTED_VOTES), 35);
	assert_int_equal(input.conf.config.wait_for_all, 1);
	assert_string_equal(input.conf.config.auto_tie_breaker_node, "1 3  5");
	assert_int_equal(input.conf.config.last_man_standing_window_ms, 20000);
	assert_int_equal(input.conf.config.votes, 2);
	assert_string_equal(input.conf.config.device_model, "net");
	assert_int_equal(input.conf.config.device_votes, 1);
	assert_int_equal(input.conf.config.device_timeout_ms, 12000);
	assert_int_equal(input.conf.config.device_sync_timeout_ms, 40000);
	assert_string_equal(input.conf.device.algorithm, "lms");
	assert_string_equal(input.conf.device.tie_breaker, "lowest");
	assert_null(input.conf.device.refusal);
	assert_int_equal(input.conf.totem.token_ms, 1000);
	assert_int_equal(input.conf.totem.token_coefficient_ms, 0);
	assert_int_equal(input.conf.totem.consensus_ms, 1300);
	assert_int_equal(input.conf.totem.join_ms, 60);
	assert_int_equal(input.conf.totem.merge_ms, 300);
	assert_int_equal(input.conf.totem.retransmits, 5);
	assert_int_equal(input.conf.totem.token_retransmit_ms, 0);
	assert_int_equal(input.conf.totem.hold_ms, 100);
	assert_int_equal(input.conf.remark_count, 1);
	assert_non_null(strstr(input.conf.remarks[0], "quorum.votes is ignored"));
	free_input(&input);
}

static void two_node_is(const char *more, uint32_t given, uint32_t value)
{
	char text[1024];
	struct input input;

	(void)snprintf(text, sizeof(text), TOTEM NODES "%s", more);
	taken(&input, text);
	assert_int_equal(input.conf.config.given & VQ_KEY_TWO_NODE, given ? VQ_KEY_TWO_NODE : 0);
	assert_int_equal(input.conf.config.two_node, value);
	free_input(&input);
}

static void the_ways_to_write_a_key(void **state)
{
	(void)state;
	two_node_is("quorum {\ntwo_node:1\n}\n", 1, 1);
	two_node_is("quorum {\ntwo_node : 1\n}\n", 1, 1);
	two_node_is("\t quorum {  \n\ttwo_node:\t1 \r\n } \n", 1, 1);
	two_node_is("quorum{\ntwo_node: 1\n}", 1, 1);
	two_node_is("quorum : {\ntwo_node: 1\n}\n", 1, 1);
	two_node_is("quorum {\ntwo_node: +1\n}\n", 1, 1);
	two_node_is("quorum {\ntwo_node: 01\n}\n", 1, 1);
	two_node_is("quorum {\ntwo_node: -0\n}\n", 1, 0);
	two_node_is("quorum {\ntwo_node: 0\n}\nquorum {\ntwo_node: 1\n}\n", 1, 1);
	two_node_is("  # two_node: x {\nquorum {\n#}\ntwo_node: 1\n}\n", 1, 1);
}

/* By another way it is text, which is no number, also where a number stood. */
static void what_is_elsewhere_is_something_else(void **state)
{
	(void)state;
	two_node_is("two_node: x\n", 0, 0);
	two_node_is("totem {\nquorum {\ntwo_node: x\n}\n}\n", 0, 0);
	two_node_is("Quorum {\ntwo_node: x\n}\n", 0, 0);
	two_node_is("quorum {\nfoo {\ntwo_node: x\n}\n: y\nfoo: a}b:c\nfoo:\n}\n", 0, 0);
	two_node_is("quorum {\ntwo_node: 1\n}\nquorum.two_node: 1\n", 0, 0);
}

static void zero_is_the_default_where_totem_has_one(void **state)
{
	struct input input;

	(void)state;
	taken(&input, "totem {\nversion: 2\ntoken: 0\njoin: 0\nmerge: 0\nconsensus: 0\n}\n" NODES);
	assert_int_equal(input.conf.totem.token_ms, 3000);
	assert_int_equal(input.conf.totem.join_ms, 50);
	assert_int_equal(input.conf.totem.merge_ms, 200);
	assert_int_equal(input.conf.totem.consensus_ms, 0);
	free_input(&input);
}

/* ---- nodes without an id ----------------------------------------------------------- */

static void has_ids(const char *text, uint32_t first, uint32_t second, bool made_up)
{
	struct input input;

	taken(&input, text);
	assert_int_equal(input.conf.node_count, 2);
	assert_int_equal(input.conf.nodes[0].nodeid, first);
	assert_int_equal(input.conf.nodes[1].nodeid, second);
	assert_int_equal(input.conf.ids_made_up, made_up);
	free_input(&input);
}

#define UDPU(more) "totem {\nversion: 2\ntransport: udpu\n" more "}\n"
#define TWO(one, two) "nodelist {\nnode {\n" one "}\nnode {\n" two "}\n}\n"

/* Of addresses they are those that daemons told in corosync-quorumtool. */
static void an_id_comes_from_the_address(void **state)
{
	(void)state;
	has_ids(UDPU("") TWO("ring0_addr: 200.0.0.7\n", "ring0_addr: 10.0.0.1\n"), 3355443207u, 167772161u, false);
	has_ids(UDPU("clear_node_high_bit: yes\n") TWO("ring0_addr: 200.0.0.7\n", "ring0_addr: 10.0.0.1\n"),
		1207959559u, 167772161u, false);
	has_ids(UDPU("") TWO("ring0_addr: anna\n", "ring0_addr: bert\n"), 1, 2, true);
	has_ids(UDPU("") TWO("ring0_addr: anna\n", "ring0_addr: bert\nnodeid: 1\n"), 2, 1, true);
}

/* Daemons have this timeout: they count a node twice that has nothing but its address. */
static void the_token_waits_longer_without_ids(void **state)
{
	struct input input;

	(void)state;
	taken(&input, UDPU("") TWO("ring0_addr: 10.0.0.1\n", "ring0_addr: 10.0.0.2\n"));
	assert_int_equal(totem_times(&input.conf.totem, input.conf.node_count).token_ms, 4300);
	free_input(&input);
	taken(&input, UDPU("") TWO("ring0_addr: 10.0.0.1\nname: a\n", "ring0_addr: 10.0.0.2\nname: b\n"));
	assert_int_equal(totem_times(&input.conf.totem, input.conf.node_count).token_ms, 3000);
	free_input(&input);
}

/* ---- refusals ---------------------------------------------------------------------- */

struct refusal {
	const char *text;
	uint32_t line;
	const char *words, *logged;
};

static const struct refusal refusals[] = {
	{TOTEM NODES "quorum {\ntwo_node: yes\n}\n", 15,
	 "Value of key \"quorum.two_node\" is expected to be integer in range (0..255), but \"yes\" was given",
	 "parser error: /etc/corosync/corosync.conf:15: Value of key \"quorum.two_node\" is expected to be integer "
	 "in range "
	 "(0..255), but \"yes\" was given"},
	{TOTEM "totem {\ntoken: 100\n}\n" NODES, 5,
	 "Not appropriate token or token_retransmits_before_loss_const value set",
	 "error   [MAIN  ] parse error in config: Not appropriate token or token_retransmits_before_loss_const value "
	 "set"},
	{TOTEM "totem {\ntransport: sctp\n}\n" NODES, 5, "Invalid transport type. Should be udpu, udp or knet",
	 "error   [MAIN  ] Invalid transport type. Should be udpu, udp or knet"},
	{TOTEM NODES "logging {\ndebug: yes\n}\n", 15, "unknown value for debug.",
	 "parse error in config: unknown value for debug."},
	{TOTEM NODES "quorum {\nprovider: x\n}\n", 15, "Quorum provider: x failed to initialize.",
	 "crit    [QUORUM] Quorum provider: x failed to initialize."},
};

static void a_refusal_has_corosync_s_words_and_the_line(void **state)
{
	struct input input;

	(void)state;
	for (size_t i = 0; i < sizeof(refusals) / sizeof(*refusals); i++) {
		const struct conf_refusal *refusal = &input.conf.refusals[0];

		assert_true(asked(&input, refusals[i].text, strlen(refusals[i].text), 0));
		assert_int_equal(input.conf.refusal_count, 1);
		assert_int_equal(refusal->versions, COROSYNC_ALL_3_1);
		assert_int_equal(refusal->line, refusals[i].line);
		assert_string_equal(refusal->words, refusals[i].words);
		assert_string_equal(refusal->logged, refusals[i].logged);
		assert_int_equal(input.conf.node_count, 2);
		free_input(&input);
	}
}

/* Whatever is wrong in it, a refused file has nodes that can be told apart. */
static void a_refused_file_has_its_nodes(void **state)
{
	static const char text[] = "totem {\nx\n}\nnodelist {\n" NODE(3) NODE(3) "node {\nnodeid: x\nname: c\n}\n}\n";
	struct input input;

	(void)state;
	assert_true(asked(&input, text, strlen(text), 0));
	assert_string_equal(input.conf.refusals[0].words, "Line is not opening or closing section or key value");
	assert_int_equal(input.conf.node_count, 3);
	assert_int_equal(input.conf.nodes[0].nodeid, 3);
	assert_int_equal(input.conf.nodes[1].nodeid, 1);
	assert_int_equal(input.conf.nodes[2].nodeid, 2);
	free_input(&input);
}

/* The table of what changed from version to version. */
static void versions_differ(void **state)
{
	static const struct {
		const char *text;
		uint32_t refusing;
	} rows[] = {
		{TOTEM NODES, 0},
		{TOTEM NODES "foo: \xa0x\n", 0},
		{TOTEM NODES "quorum {\nvotes: 1\xa0\n}\n", 1u << COROSYNC_3_1_7},
		{TOTEM NODES "totem {\nconfig_version: x\n}\n", ALL_VERSIONS},
		{TOTEM NODES "logging {\nlogger_subsys {\nsubsys: A\nfoo {\n}\n}\n}\n",
		 1u << COROSYNC_3_1_7 | 1u << COROSYNC_3_1_9},
		{TOTEM NODES "uidgid {\nfoo {\nuid: 5\n}\n}\n", 1u << COROSYNC_3_1_10 | 1u << COROSYNC_3_2_0},
		{TOTEM NODES "foo {\n:1\n}\n", 1u << COROSYNC_3_1_10 | 1u << COROSYNC_3_2_0},
		{TOTEM NODES "foo {\n :1\n}\n", 0},
		{TOTEM NODES "totem {\nrrp_token_expired_timeout: x\n}\n",
		 1u << COROSYNC_3_1_7 | 1u << COROSYNC_3_1_9},
		{TOTEM NODES "totem {\nip_dscp: 64\n}\n", 1u << COROSYNC_3_1_10 | 1u << COROSYNC_3_2_0},
		{TOTEM NODES "totem {\nip_dscp: 0x2e\n}\n", 0},
		{TOTEM NODES "totem {\nip_dscp: af43\n}\n", 0},
		{UDPU("") NODES, 1u << COROSYNC_3_2_0},
		{TOTEM NODES "totem {\nsecauth: off\n}\n", 1u << COROSYNC_3_2_0},
		{TOTEM NODES "totem {\ncrypto_hash: none\n}\n", 1u << COROSYNC_3_2_0},
		{TOTEM NODES "totem {\ncrypto_cipher: aes128\n}\n", COROSYNC_ALL_3_1},
		{TOTEM NODES "totem {\ncrypto_cipher: aes128\ncrypto_hash: none\n}\n", ALL_VERSIONS},
		{TOTEM NODES "totem {\nkey: short\n}\n", 1u << COROSYNC_3_2_0},
	};
	struct input input;

	(void)state;
	for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
		uint32_t refusing = 0;

		assert_true(asked(&input, rows[i].text, strlen(rows[i].text), ALL_VERSIONS));
		for (uint32_t k = 0; k < input.conf.refusal_count; k++)
			refusing |= input.conf.refusals[k].versions;
		assert_int_equal(refusing, rows[i].refusing);
		free_input(&input);
	}
}

/* Up to 3.1.9 its keys are the node's own, and its end begins the next node. */
static void a_section_inside_of_a_node(void **state)
{
	static const char text[] = TOTEM TWO("ring0_addr: 10.0.0.1\nnodeid: 1\nextra {\nquorum_votes: 5\n}\n",
					     "ring0_addr: 10.0.0.2\nnodeid: 2\n");
	static const char behind[] = TOTEM TWO("ring0_addr: 10.0.0.1\nnodeid: 1\nextra {\n}\nquorum_votes: 5\n",
					       "ring0_addr: 10.0.0.2\nnodeid: 2\n");
	struct input input;

	(void)state;
	taken(&input, text);
	assert_int_equal(input.conf.nodes[0].votes, 5);
	assert_int_equal(input.conf.node_count, 2);
	free_input(&input);
	taken(&input, behind);
	assert_int_equal(input.conf.nodes[0].votes, 1);
	assert_int_equal(input.conf.nodes[1].votes, 5);
	assert_int_equal(input.conf.node_count, 3);
	free_input(&input);
	assert_true(asked(&input, text, strlen(text), 1u << COROSYNC_3_1_10));
	assert_int_equal(input.conf.nodes[0].votes, 1);
	free_input(&input);
}

static void hidden_characters_are_named(void **state)
{
	static const struct {
		const char *text, *cause;
	} rows[] = {
		{"\xef\xbb\xbf" TOTEM NODES, "byte order mark"},
		{"\xff\xfet\n", "UTF-16"},
		{"totem {\rversion: 2\r}\r", "classic Mac"},
		{TOTEM NODES "quorum {\nvotes: 1\xc2\xa0\n}\n", "no-break space"},
		{TOTEM NODES "quorum {\n\xe2\x80\x8bvotes: 1\n}\n", "invisible"},
		{"root@a:~# cat corosync.conf\n" TOTEM NODES, "prompt"},
		{TOTEM NODES "[root@a ~]#\n", "prompt"},
		{"> totem {\n> version: 2\n> }\n", "markup"},
		{"```\n" TOTEM NODES, "markup"},
		{"totem {\nversion: 2\n}[/CODE]\n" NODES, "markup"},
	};
	struct input input;

	(void)state;
	for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
		assert_true(asked(&input, rows[i].text, strlen(rows[i].text), 0));
		assert_int_equal(input.conf.refusal_count, 1);
		assert_non_null(strstr(input.conf.refusals[0].instead, rows[i].cause));
		free_input(&input);
	}
	assert_true(asked(&input, "t\0o\0t\0e\0m\0 \0{\0\n\0", 16, 0));
	assert_non_null(strstr(input.conf.refusals[0].instead, "UTF-16"));
	free_input(&input);
}

static void more_nodes_than_the_capacity(void **state)
{
	static char text[64u << 10];
	size_t used = (size_t)snprintf(text, sizeof(text), "nodelist {\n");
	struct input input;

	(void)state;
	for (int i = 0; i < 385; i++)
		used += (size_t)snprintf(text + used, sizeof(text) - used, "node {\nnodeid: %d\n}\n", i + 1);
	assert_false(asked(&input, text, strlen(text), 0));
	assert_string_equal(input.message, "c:1154: more than 384 nodes");
	free_input(&input);
}

/* ---- remarks ----------------------------------------------------------------------- */

static void is_remarked(const char *text, uint32_t line, const char *words)
{
	struct input input;

	assert_true(asked(&input, text, strlen(text), 0));
	assert_int_equal(input.conf.remark_count, 1);
	assert_int_equal(input.conf.remark[0].line, line);
	assert_string_equal(input.conf.remark[0].text, words);
	free_input(&input);
}

static void what_is_likely_not_meant_is_remarked(void **state)
{
	(void)state;
	is_remarked(TOTEM NODES QUORUM("wait_for_al: 1\n"), 16,
		    "corosync ignores the unknown setting 'wait_for_al' in quorum. Did you mean 'wait_for_all'?");
	is_remarked(TOTEM NODES QUORUM("token: 1000\n"), 16,
		    "corosync ignores the unknown setting 'token' in quorum. It belongs in totem.");
	is_remarked(TOTEM NODES QUORUM("") "loging {\ndebug: x\n}\n", 17,
		    "corosync ignores the unknown section 'loging'. Did you mean 'logging'?");
	is_remarked(
		TOTEM
		"nodelist {\n" NODE(1) "node {\nring0_addr: 10.0.0.2\nnodeid: 2\nquorum_vote: 3\n}\n}\n" QUORUM(""),
		12,
		"corosync ignores the unknown setting 'quorum_vote' in nodelist.node. Did you mean 'quorum_votes'?");
	is_remarked(TOTEM NODES QUORUM("device {\nvotes: 1\n}\n"), 17,
		    "quorum.device has no model, so corosync uses no quorum device. Is 'model: net' missing, or was "
		    "the device removed on purpose?");
	is_remarked(TOTEM NODES QUORUM("two_node: 1\ntwo_node: 0\n"), 17,
		    "quorum.two_node is also set on line 16. This value takes effect.");
	is_remarked(TOTEM NODES QUORUM("") "totem {\nsecauth: yes\n}\n", 18,
		    "totem.secauth: only 'on' enables it; 'yes' counts as 'off'.");
	is_remarked(TOTEM NODES QUORUM("") "else {\nif: x\nelse {\n}\n}\n", 17,
		    "corosync ignores the unknown section 'else'.");
	is_remarked(TOTEM "nodelist {\n" NODE(1) "node {\nring0_addr: 10.0.0.1\nnodeid: 2\n}\n}\n" QUORUM(""), 9,
		    "This node has the same ring0_addr as the node on line 5: only one of them can join the cluster, "
		    "but the votes of both are expected. Give it its own address.");
	is_remarked(TOTEM "nodelist {\n" NODE(1) NODE(2) NODE(3) "}\n" QUORUM("") "totem {\nconsensus: 4000\n}\n"
										  "totem {\ntoken: 4000\n}\n",
		    22,
		    "consensus: 4000 is less than the token timeout, 4650 ms with 3 nodes. corosync.conf(5) warns "
		    "of a risk of \"odd membership changes\". Without the line, corosync computes the value.");
	is_remarked(TOTEM NODES QUORUM("last_man_standing: 1\nlast_man_standing_window: 20\n"), 17,
		    "last_man_standing_window: 20 is in milliseconds. Write 20000 for 20 s.");
	is_remarked(TOTEM NODES QUORUM("quorum_votes: 1\n"), 16,
		    "corosync ignores the unknown setting 'quorum_votes' in quorum. It belongs in "
		    "nodelist.node.");
	is_remarked(TOTEM NODES QUORUM("") "device {\nmodel: net\n}\n", 17,
		    "corosync ignores the unknown section 'device'. It belongs in quorum.");
	is_remarked(TOTEM NODES, 0,
		    "quorum.provider is missing: corosync runs without votequorum, so these results apply only after "
		    "you add provider: corosync_votequorum");
}

static void is_explained(const char *text, uint32_t line, const char *instead)
{
	struct input input;

	assert_true(asked(&input, text, strlen(text), 0));
	assert_int_equal(input.conf.refusal_count, 1);
	assert_int_equal(input.conf.refusals[0].line, line);
	assert_string_equal(input.conf.refusals[0].instead, instead);
	assert_int_equal(input.conf.remark_count, 0);
	free_input(&input);
}

/* One refusal says what to write, and one remark at most names all lines. */
static void is_explained_once(const char *text, const char *instead, const char *remark)
{
	struct input input;

	assert_true(asked(&input, text, strlen(text), 0));
	assert_int_equal(input.conf.refusal_count, 1);
	assert_string_equal(input.conf.refusals[0].instead, instead);
	assert_int_equal(input.conf.remark_count, remark != NULL);
	if (remark != NULL)
		assert_string_equal(input.conf.remark[0].text, remark);
	free_input(&input);
}

static void a_slip_in_every_node_is_told_once(void **state)
{
	(void)state;
	is_explained_once(TOTEM TWO("ring_addr: a\nnodeid: 1\n", "ring_addr: b\nnodeid: 2\n") QUORUM(""),
			  "write 'ring0_addr' on line 6",
			  "corosync ignores the unknown setting 'ring_addr' in nodelist.node. Did you mean "
			  "'ring0_addr'? Also on line 10");
	is_explained_once(TOTEM "node_list {\n" NODE(1) NODE(2) "}\n" QUORUM(""), "write 'nodelist' on line 4",
			  "corosync ignores the unknown section 'node_list'. Did you mean 'nodelist'?");
	is_explained_once(TOTEM "nodelist {\n" NODE(1) NODE(1) "}\n" QUORUM(""), "give the node another nodeid",
			  NULL);
}

static void what_people_write_for_a_value_is_understood(void **state)
{
	static const struct {
		const char *text, *instead;
	} rows[] = {
		{"totem {\nversion: 2\ntoken: 5 s\n}\n" NODES QUORUM(""), "write 5000: the unit is milliseconds"},
		{"totem {\nversion: 2\ntoken: 1m30s\n}\n" NODES QUORUM(""), "write 90000: the unit is milliseconds"},
		{"totem {\nversion: 2\ntoken: 10\n}\n" NODES QUORUM(""),
		 "the unit is milliseconds: write 10000 for 10 s"},
		{TOTEM NODES QUORUM("two_node = 1\n"), "write 'two_node: 1'"},
		{TOTEM NODES QUORUM("two_node=1\n"), "write 'two_node: 1'"},
		{TOTEM TWO("ring0_addr: 10.0.0.1/24\nnodeid: 1\n", "ring0_addr: 10.0.0.2/24\nnodeid: 2\n") QUORUM(""),
		 "write 10.0.0.1, with nothing after it"},
		{TOTEM TWO("ring0_addr: db1:5405\nnodeid: 1\n", "ring0_addr: db2:5405\nnodeid: 2\n") QUORUM(""),
		 "write db1, with nothing after it"},
		{TOTEM TWO("ring0_addr: 10.0.0.1, 10.1.0.1\nnodeid: 1\n", "ring0_addr: 10.0.0.2\nnodeid: 2\n")
			 QUORUM(""),
		 "write 10.0.0.1; the other address belongs on its own line, ring1_addr: 10.1.0.1"},
		{TOTEM TWO("ring0_addr: db1\nnodeid: db1\n", "ring0_addr: db2\nnodeid: db2\n") QUORUM(""),
		 "write a unique number from 1 upward; a node's name goes in 'name:'"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++)
		is_explained_once(rows[i].text, rows[i].instead, NULL);
}

#define NAMED(keys) "node {\nname: b\nnodeid: 2\n" keys "}\n"

static void what_stands_behind_a_value_is_named(void **state)
{
	(void)state;
	is_remarked(TOTEM
		    "nodelist {\n" NODE(1) "node {\nring0_addr: 10.0.0.2\nnodeid: 2\nname: b # up\n}\n}\n" QUORUM(""),
		    12, "'# up' is part of the value: put comments on their own line");
	is_remarked(TOTEM
		    "nodelist {\n" NODE(1) "node {\nring0_addr: 10.0.0.2\nnodeid: 2\nname: b;\n}\n}\n" QUORUM(""),
		    12, "the trailing ';' is part of the value: remove it");
	is_explained("totem {\nversion: 2\nip_version: ipv4 // old\n}\n" NODES QUORUM(""), 3,
		     "'// old' is part of the value: put comments on their own line");
	is_explained("totem {\nversion: 2\nlink_mode: passive # one\n}\n" NODES QUORUM(""), 3,
		     "'# one' is part of the value: put comments on their own line");
	is_explained(TOTEM "nodelist {\n" NODE(1) "node {\nnodeid: 2\nring0_addr: '10.0.0.2'\n}\n}\n" QUORUM(""), 11,
		     "the quotation marks are part of the value: remove them");
	is_explained(TOTEM NODES QUORUM("two_node: 1,\n"), 16, "the trailing ',' is part of the value: remove it");
	is_remarked("totem {\nversion: 2\nkey: secret # x\n}\n" NODES, 0,
		    "quorum.provider is missing: corosync runs without votequorum, so these results apply only after "
		    "you add provider: corosync_votequorum");
}

static void a_bracket_that_is_missing_gets_one_message(void **state)
{
	(void)state;
	is_explained(TOTEM
		     "nodelist {\nnode { ring0_addr: 10.0.0.1 }\nnode { ring0_addr: 10.0.0.2 }\n}\n" QUORUM("x: 1\n"),
		     5, "put each setting, and each '}', on its own line");
	is_explained("totem {\nversion: 2\n" NODES QUORUM("two_node: 1\n"), 16,
		     "section nodelist on line 3 starts inside the section on line 1: a '}' is missing before it");
	is_explained(TOTEM "nodelist {\nnode {\nring0_addr: 10.0.0.1\nnodeid: 1\n" NODE(2) "}\n" QUORUM(""), 15,
		     "section node on line 8 starts inside the section on line 5: a '}' is missing before it");
	is_explained(TOTEM NODES "quorum\n{\nprovider: corosync_votequorum\n}\n", 14, "write 'quorum {' on one line");
	is_explained(TOTEM NODE(1) NODE(2) "}\n" QUORUM(""), 12,
		     "section node on line 4 belongs in nodelist: the line that opens nodelist is missing before it");
}

static void nodes_are_found_by_name_without_ring0_addr(void **state)
{
	struct input input;
	const char *text = TOTEM "nodelist {\nnode {\nname: a\nnodeid: 1\nring1_addr: 10.1.0.1\n}\n" NAMED(
		"ring1_addr: 10.1.0.2\n") "}\n" QUORUM("");

	(void)state;
	assert_true(asked(&input, text, strlen(text), 0));
	assert_int_equal(input.conf.refusal_count, 0);
	assert_int_equal(input.conf.node_count, 2);
	free_input(&input);
	is_remarked(
		text, 0,
		"No node has a ring0_addr: corosync starts only on hosts whose host name matches their node's name.");
}

#define HEURISTICS(keys)                                          \
	"totem {\nversion: 2\ncluster_name: c\n}\n" NODES QUORUM( \
		"device {\nmodel: net\nvotes: 1\nnet {\nhost: x\n}\nheuristics {\n" keys "}\n}\n")

static void heuristics_that_never_run_are_remarked(void **state)
{
	(void)state;
	is_remarked(HEURISTICS("exec_ping: /bin/true\n"), 24,
		    "The heuristics never run: their mode defaults to off.");
	is_remarked(HEURISTICS("mode: sync\n"), 24, "The heuristics have no command (exec_NAME), so they never run.");
	is_remarked(HEURISTICS("mode: off\nexec_ping: /bin/true\n") "x {\n}\n", 29,
		    "corosync ignores the unknown section 'x'.");
}

/* ---- the quorum device ------------------------------------------------------------- */

#define DEVICE(keys, net) \
	"totem {\nversion: 2\ncluster_name: c\n}\n" NODES QUORUM("device {\n" keys "net {\n" net "}\n}\n")

static void a_device_that_does_not_start(void **state)
{
	static const struct {
		const char *text;
		uint32_t line;
		const char *words; /* NULL: it starts */
	} rows[] = {
		{DEVICE("model: net\nvotes: 1\n", "host: q\n"), 0, NULL},
		{DEVICE("model: net\n", "host: q\nalgorithm: lms\n"), 0, NULL},
		{DEVICE("model: disk\n", "host: q\n"), 18, "Configured device model disk is not supported."},
		{DEVICE("model: net\nvotes: 1\n", ""), 0,
		 "Qdevice net daemon address is not defined (quorum.device.net.host)"},
		{DEVICE("model: net\n", "host: q\n"), 0,
		 "50:50 split algorithm works only if quorum.device.votes configuration key is set to 1!"},
		{DEVICE("model: net\nvotes: 1\n", "host: q\ntie_breaker: first\n"), 22,
		 "tie_breaker must be lowest|highest|valid_node_id"},
		{DEVICE("model: net\nvotes: 1\n", "host: q\nalgorithm: half\n"), 22,
		 "Unknown decision algorithm half"},
	};
	struct input input;

	(void)state;
	for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
		taken(&input, rows[i].text);
		if (rows[i].words == NULL)
			assert_null(input.conf.device.refusal);
		else
			assert_string_equal(input.conf.device.refusal, rows[i].words);
		assert_int_equal(input.conf.device.refusal_line, rows[i].line);
		free_input(&input);
	}
}

/* ---- a scenario's own totem -------------------------------------------------------- */

static void times_hang_on_the_number_of_nodes(void **state)
{
	struct totem totem = TOTEM_DEFAULTS;
	char logged[CONF_WORDS_MAX];

	(void)state;
	assert_true(totem_taken(&totem, 2, logged));
	totem.token_ms = 125;
	assert_false(totem_taken(&totem, 2, logged));
	assert_non_null(strstr(logged, "Not appropriate token"));
	assert_true(totem_taken(&totem, 3, logged));
	totem.token_ms = 126;
	assert_true(totem_taken(&totem, 2, logged));
	totem.token_retransmit_ms = 30;
	totem.token_ms = 60;
	assert_true(totem_taken(&totem, 2, logged));
	totem = TOTEM_DEFAULTS;
	totem.retransmits = 100;
	assert_false(totem_taken(&totem, 2, logged));
	totem = TOTEM_DEFAULTS;
	totem.hold_ms = 13;
	assert_false(totem_taken(&totem, 2, logged));
	totem = TOTEM_DEFAULTS;
	totem.join_ms = 3601;
	assert_false(totem_taken(&totem, 2, logged));
	assert_string_equal(logged,
			    "error   [MAIN  ] parse error in config: The consensus timeout parameter (3600 ms) may "
			    "not be less than join timeout (3601 ms).");
	assert_true(totem_taken(&totem, 3, logged));
}

/* ---- through a scenario ------------------------------------------------------------ */

static const char *write_file(const char *folder, const char *name, const char *text)
{
	static char path[512];
	FILE *file;

	(void)snprintf(path, sizeof(path), "%s/%s", folder, name);
	file = fopen(path, "w");
	assert_non_null(file);
	assert_int_equal(fputs(text, file) < 0, 0);
	assert_int_equal(fclose(file), 0);
	return path;
}

#define SCENARIO(more) "scenario: s\n" more "steps: [{start: all}]\n"

static void a_path_is_relative_to_the_scenario(void **state)
{
	char folder[] = "/tmp/conf_test.XXXXXX", message[512], expected[512];
	struct scenario_set set;

	(void)state;
	assert_non_null(mkdtemp(folder));
	(void)write_file(folder, "corosync.conf",
			 "totem {\nversion: 2\ntoken: 1000\n}\nquorum {\nexpected_votes: 2\n}\nnodelist {\n" NODE(
				 7) "node {\nring0_addr: 10.0.0.3\nnodeid: 3\nquorum_votes: 2\n}\n" NODE(9) "}\n");
	assert_int_equal(scenario_read(write_file(folder, "s.yaml",
						  SCENARIO("totem: {join: 40ms}\n"
							   "cluster: {corosync_conf: corosync.conf}\n")),
				       &set, message, sizeof(message)),
			 0);
	assert_int_equal(set.scenarios->node_count, 3);
	assert_int_equal(set.scenarios->nodes[0].nodeid, 3);
	assert_ptr_equal(set.scenarios->nodes[0].config, set.scenarios->nodes[2].config);
	assert_int_equal(set.scenarios->nodes[0].config->node_count, 3);
	assert_int_equal(set.scenarios->nodes[0].config->nodes[1].votes, 2);
	assert_int_equal(set.scenarios->totem.token_ms, 1000);
	assert_int_equal(set.scenarios->totem.join_ms, 40);
	assert_int_equal(scenario_token_ms(set.scenarios), 1650);
	assert_null(set.scenarios->refusal);
	scenario_free(&set);

	(void)write_file(folder, "corosync.conf", TOTEM NODES "quorum {\nexpected_votes: x\n}\n");
	assert_int_equal(
		scenario_read(write_file(folder, "s.yaml", SCENARIO("cluster: {corosync_conf: corosync.conf}\n")),
			      &set, message, sizeof(message)),
		0);
	assert_string_equal(set.scenarios->refusal,
			    "parser error: /etc/corosync/corosync.conf:15: Value of key \"quorum.expected_votes\" is "
			    "expected to be integer in range (0..4294967295), but \"x\" was given");
	assert_int_equal(set.scenarios->node_count, 2);
	scenario_free(&set);

	(void)unlink(write_file(folder, "corosync.conf", ""));
	(void)unlink(write_file(folder, "s.yaml", ""));
	assert_int_equal(scenario_read(folder, &set, message, sizeof(message)), -1);
	(void)snprintf(expected, sizeof(expected), "%s: is a directory", folder);
	assert_string_equal(message, expected);
	assert_int_equal(rmdir(folder), 0);
	assert_int_equal(scenario_read(folder, &set, message, sizeof(message)), -1);
	(void)snprintf(expected, sizeof(expected), "%s: no such file", folder);
	assert_string_equal(message, expected);
}

static void the_scenario_says_how_many_nodes_there_may_be(void **state)
{
	char folder[] = "/tmp/conf_test.XXXXXX", message[512], expected[512], text[32768];
	size_t used = (size_t)snprintf(text, sizeof(text), TOTEM "nodelist {\n");
	struct scenario_set set;

	(void)state;
	assert_non_null(mkdtemp(folder));
	for (int i = 0; i < 385; i++)
		used += (size_t)snprintf(text + used, sizeof(text) - used,
					 "node {\nring0_addr: 10.0.%d.%d\nnodeid: %d\n}\n", i / 250, i % 250 + 1,
					 i + 1);
	(void)snprintf(text + used, sizeof(text) - used, "}\n");
	(void)write_file(folder, "corosync.conf", text);
	assert_int_equal(
		scenario_read(write_file(folder, "s.yaml", SCENARIO("cluster: {corosync_conf: corosync.conf}\n")),
			      &set, message, sizeof(message)),
		-1);
	(void)snprintf(expected, sizeof(expected),
		       "%s/corosync.conf:1541: more than 384 nodes: raise the limit with 'capacity' under the "
		       "scenario's cluster",
		       folder);
	assert_string_equal(message, expected);
	assert_int_equal(
		scenario_read(write_file(folder, "s.yaml",
					 SCENARIO("cluster: {corosync_conf: corosync.conf, capacity: 385}\n")),
			      &set, message, sizeof(message)),
		0);
	assert_int_equal(set.scenarios->node_count, 385);
	scenario_free(&set);
	(void)unlink(write_file(folder, "corosync.conf", ""));
	(void)unlink(write_file(folder, "s.yaml", ""));
	assert_int_equal(rmdir(folder), 0);
}

static void a_node_is_meant_by_its_name(void **state)
{
	static const char *const steps[] = {"crash: bert", "partition: [[bert]]", "trackstart: {node: bert}"};
	char folder[] = "/tmp/conf_test.XXXXXX", message[512], text[512];
	struct scenario_set set;

	(void)state;
	assert_non_null(mkdtemp(folder));
	(void)write_file(folder, "corosync.conf",
			 TOTEM "nodelist {\nnode {\nring0_addr: 10.0.0.1\nname: bert\nnodeid: 7\n}\n}\n");
	for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
		(void)snprintf(text, sizeof text,
			       "scenario: s\ncluster: {corosync_conf: corosync.conf}\nsteps: [{start: all}, {%s}]\n",
			       steps[i]);
		assert_int_equal(scenario_read(write_file(folder, "s.yaml", text), &set, message, sizeof(message)),
				 0);
		assert_string_equal(set.scenarios->nodes[0].called, "bert");
		scenario_free(&set);
	}
	(void)unlink(write_file(folder, "corosync.conf", ""));
	(void)unlink(write_file(folder, "s.yaml", ""));
	assert_int_equal(rmdir(folder), 0);
}

static void is_no_cluster(const char *path, uint32_t versions, const char *words)
{
	char message[512], expected[512];
	struct scenario_set set;

	assert_int_equal(scenario_read_conf_for(path, versions, &set, message, sizeof(message)), -1);
	(void)snprintf(expected, sizeof(expected), "%s%s", path, words);
	assert_string_equal(message, expected);
}

static void a_corosync_conf_alone(void **state)
{
	char folder[] = "/tmp/conf_test.XXXXXX", message[512];
	struct scenario_set set;
	const char *path;

	(void)state;
	assert_non_null(mkdtemp(folder));
	path = write_file(folder, "corosync.conf",
			  "totem {\nversion: 2\ntoken: 1000\n}\nnodelist {\n" NODE(7) NODE(3) "}\n");
	assert_int_equal(scenario_read_conf_for(path, 0, &set, message, sizeof(message)), 0);
	assert_int_equal(set.count, 1);
	assert_string_equal(set.scenarios->name, path);
	assert_int_equal(set.scenarios->node_count, 2);
	assert_int_equal(set.scenarios->nodes[0].nodeid, 3);
	assert_int_equal(set.scenarios->totem.token_ms, 1000);
	assert_true(set.scenarios->step_count == 1 && set.scenarios->steps->verb == VERB_START);
	assert_int_equal(set.scenarios->steps->nodes.count, 2);
	scenario_free(&set);
	path = write_file(folder, "corosync.conf", TOTEM QUORUM("expected_votes: 2\n"));
	is_no_cluster(
		path, 0,
		": corosync refuses this file: No interfaces defined (list the nodes in a nodelist, each with its "
		"ring0_addr and nodeid)");
	path = write_file(folder, "corosync.conf", "quorum {\n");
	is_no_cluster(path, 0,
		      ":1: corosync refuses this file: Missing closing brace (each '{' needs a '}' on its own line)");
	path = write_file(folder, "corosync.conf", TOTEM NODES "quorum {\nvotes: 1\xa0\n}\n");
	is_no_cluster(path, 0,
		      ":15: corosync 3.1.7 refuses this file: Value of key \"quorum.votes\" is expected to be "
		      "integer in range "
		      "(0..4294967295), but \"1\\xa0\" was given (this line contains a no-break space: replace it "
		      "with a plain space); 3.1.9 and 3.1.10 would accept it: see --corosync");
	assert_int_equal(scenario_read_conf_for(path, corosync_by_name("3.1.9"), &set, message, sizeof(message)), 0);
	scenario_free(&set);
	path = write_file(folder, "corosync.conf", UDPU("") NODES);
	is_no_cluster(path, corosync_by_name("next"),
		      ":3: corosync 3.2.0 refuses this file: its default build does not include the udpu transport "
		      "(write 'transport: knet')");
	assert_int_equal(unlink(path), 0);
	is_no_cluster(path, 0, ": no such file");
	assert_int_equal(rmdir(folder), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_whole_file),
		cmocka_unit_test(the_ways_to_write_a_key),
		cmocka_unit_test(what_is_elsewhere_is_something_else),
		cmocka_unit_test(zero_is_the_default_where_totem_has_one),
		cmocka_unit_test(an_id_comes_from_the_address),
		cmocka_unit_test(the_token_waits_longer_without_ids),
		cmocka_unit_test(a_refusal_has_corosync_s_words_and_the_line),
		cmocka_unit_test(a_refused_file_has_its_nodes),
		cmocka_unit_test(versions_differ),
		cmocka_unit_test(a_section_inside_of_a_node),
		cmocka_unit_test(hidden_characters_are_named),
		cmocka_unit_test(more_nodes_than_the_capacity),
		cmocka_unit_test(what_is_likely_not_meant_is_remarked),
		cmocka_unit_test(what_stands_behind_a_value_is_named),
		cmocka_unit_test(a_slip_in_every_node_is_told_once),
		cmocka_unit_test(what_people_write_for_a_value_is_understood),
		cmocka_unit_test(a_bracket_that_is_missing_gets_one_message),
		cmocka_unit_test(nodes_are_found_by_name_without_ring0_addr),
		cmocka_unit_test(heuristics_that_never_run_are_remarked),
		cmocka_unit_test(a_device_that_does_not_start),
		cmocka_unit_test(times_hang_on_the_number_of_nodes),
		cmocka_unit_test(a_path_is_relative_to_the_scenario),
		cmocka_unit_test(the_scenario_says_how_many_nodes_there_may_be),
		cmocka_unit_test(a_node_is_meant_by_its_name),
		cmocka_unit_test(a_corosync_conf_alone),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
