/*
 * What a run is told beside broken rules: expectations that were missed, in words that say what was expected and
 * what came, and faults that changed nothing.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "sim/scenario/expect_keys.h"
#include "sim/scenario/vocabulary.h"
#include "sim/stage/play.h"
#include "sim/stage/run.h"

#define THREE "scenario: t\ncluster: {nodes: 3}\nsteps:\n  - start: all\n"
#define SNAPSHOT THREE "  - trackstart: {node: 1, client: a, flags: [CURRENT], context: 100}\n    expect: {callbacks"
#define TOLD THREE "  - trackstart: {node: 2}\n"
#define ODD "scenario: t\ncluster: {nodes: 3, quorum: {auto_tie_breaker: 1}}\nsteps:\n  - start: 1\n"
#define SERVED                                                                                      \
	"scenario: t\ncluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}\n" \
	"steps:\n  - start: all\n"
#define QUIET 0u

static const struct {
	const char *text;
	uint32_t kind; /* enum verdict_kind of what must be told; QUIET: nothing */
	const char *expected, *came;
} runs[] = {
	{THREE "    expect: {quorate: {2: true}}\n", QUIET, "", ""},
	{THREE "    expect: {quorate: {2: false}}\n", VERDICT_EXPECTATION, "node 2 is not quorate",
	 "it is quorate: 3 votes present, quorum is 2"},
	{THREE "  - crash: 2\n    expect: {quorate: {2: true}}\n", VERDICT_EXPECTATION, "node 2 is quorate",
	 "it is down"},
	/* a node that a step took down, or none started, is not quorate */
	{THREE "  - crash: 2\n    expect: {quorate: {1: true, 2: false, 3: true}}\n", QUIET, "", ""},
	{"scenario: t\ncluster: {nodes: 2}\nsteps:\n  - start: 1\n  - trackstart: {node: 1}\n"
	 "    expect: {quorate: {1: false, 2: false}}\n",
	 QUIET, "", ""},
	{THREE "    expect: {members: {1: [1, 2, 3]}}\n", QUIET, "", ""},
	{THREE "    expect: {members: {1: [1, 2]}}\n", VERDICT_EXPECTATION, "node 1 has the members [1, 2]",
	 "it has the members [1, 2, 3]"},
	{THREE "    expect: {info: {3: {quorum: 2, total_votes: 3}}}\n", QUIET, "", ""},
	{THREE "    expect: {info: {3: {quorum: 3, total_votes: 3}}}\n", VERDICT_EXPECTATION,
	 "node 3 reports {quorum: 3}", "it reports {quorum: 2}"},
	{THREE "    expect: {split_brain: false}\n", QUIET, "", ""},
	{THREE "    expect: {split_brain: true}\n", VERDICT_EXPECTATION, "two partitions are quorate at once",
	 "members of one ring"},
	{THREE "  - getinfo: {node: 1, client: a, of: 9}\n    expect: {reply: NOT_EXIST}\n", QUIET, "", ""},
	{THREE "  - getinfo: {node: 1, client: a, of: 9}\n    expect: {reply: OK}\n", VERDICT_EXPECTATION,
	 "getinfo of client a returns OK", "NOT_EXIST"},
	{THREE "  - pause: 1\n  - getinfo: {node: 1, client: a}\n    expect: {reply: OK}\n", VERDICT_EXPECTATION,
	 "getinfo of client a returns OK", "no reply arrived"},
	/* a client that cannot connect is answered by why not */
	{THREE "  - crash: 1\n  - getinfo: {node: 1, client: a}\n    expect: {reply: ACCESS}\n", VERDICT_EXPECTATION,
	 "getinfo of client a returns ACCESS", "LIBRARY"},
	{THREE "    expect: {refused: {1: two_node}}\n", VERDICT_EXPECTATION,
	 "node 1 refuses to start, with \"two_node\" in its message", "it started"},
	/* exactly these lines, and none of the step before */
	{ODD "    expect: {log: {1: odd number of nodes}}\n", QUIET, "", ""},
	{ODD "    expect: {log: {1: [odd number of nodes, will continue]}}\n", VERDICT_EXPECTATION,
	 "node 1 logs \"odd number of nodes\", then \"will continue\"", "odd number of nodes"},
	{ODD "    expect: {log: {1: []}}\n", VERDICT_EXPECTATION, "node 1 logs", "odd number of nodes"},
	{ODD "  - wait: 1s\n    expect: {log: {1: odd number}}\n", VERDICT_EXPECTATION, "odd number", "nothing"},
	/* callbacks: exactly these, or among others */
	{SNAPSHOT ": {a: [nodelist: {members: [3, 1, 2]}, quorum: {quorate: true}]}}\n", QUIET, "", ""},
	{SNAPSHOT ": {a: [nodelist, quorum: {context: 9, quorate: false}]}}\n", VERDICT_EXPECTATION,
	 "2. quorum: {quorate: false, context: 9}",
	 "2. quorum: {quorate: true, context: 100}   <- different quorate, context"},
	{SNAPSHOT ": {a: [nodelist]}}\n", VERDICT_EXPECTATION, "1. nodelist", "<- not expected"},
	{SNAPSHOT ": {a: [nodelist, quorum: {nodes: [[3, member], [1, member], [2, member]]}]}}\n",
	 VERDICT_EXPECTATION, "nodes: [[3, member], [1,", "<- different nodes or their order"},
	{SNAPSHOT "_include: {a: [quorum: {quorate: true}]}}\n", QUIET, "", ""},
	{SNAPSHOT "_include: {a: [quorum: {quorate: false}]}}\n", VERDICT_EXPECTATION, "<- missing", "2. quorum"},
	{SNAPSHOT ": {a: [nodelist, quorum]}}\n  - wait: 1s\n    expect: {callbacks: {a: [nodelist]}}\n",
	 VERDICT_EXPECTATION, "client a receives exactly", "it received no callback"},
	/* the server of quorum devices, and paths to it, are on no ring */
	{SERVED "  - kill: 2\n  - partition: [[1], [2, qnetd]]\n  - crash: qnetd\n", QUIET, "", ""},
	{SERVED "  - crash: qnetd\n  - crash: qnetd\n", VERDICT_INERT, "", "the server is not running"},
	/* how much was checked */
	{THREE, VERDICT_VACUOUS, "a step that expects something", "no step does"},
	{THREE "  - initialize: {node: 1, client: a}\n    expect: {callbacks_include: {a: []}}\n", VERDICT_WARNING,
	 "", "so it always passes"},
	{THREE "  - crash: 3\n", VERDICT_UNHEARD, "", "- trackstart: {node: 1}"},
	{THREE "  - crash: 1\n", VERDICT_UNHEARD, "", "- trackstart: {node: 2}"},
	/* steps that changed nothing, and why */
	{TOLD "  - heal: all\n", VERDICT_INERT, "", "the network is not partitioned"},
	{TOLD "  - partition: [[1], [2, 3]]\n  - partition: [[2, 3], [1]]\n", VERDICT_INERT, "",
	 "already partitioned this way"},
	{TOLD "  - link: {from: 1, to: 2, up: true}\n", VERDICT_INERT, "", "this link is already up"},
	{TOLD "  - start: 1\n", VERDICT_INERT, "", "node 1 is already running"},
	{TOLD "  - resume: 1\n", VERDICT_INERT, "", "node 1 is not paused"},
	{TOLD "  - pause: 3\n  - pause: 3\n", VERDICT_INERT, "", "node 3 has been paused since step 2 (pause 3)"},
	{TOLD "  - crash: 3\n  - stop: 3\n", VERDICT_INERT, "", "node 3 has been down since step 2 (crash 3)"},
	{"scenario: t\ncluster: {nodes: 3}\nsteps:\n  - start: 1\n  - trackstart: {node: 1}\n  - crash: 2\n",
	 VERDICT_INERT, "", "node 2 was never started"},
	/* network faults that no ring notices: one remark for all of them */
	{TOLD "  - partition: [[1], [2, 3]]\n  - heal: all\n    after: 500ms\n", VERDICT_REMARK, "",
	 "no node noticed steps 2 to 3: the cut lasted 0.5 s, and a ring waits 3.65 s for its token"},
	{TOLD "  - partition: [[1], [2, 3]]\n  - heal: all\n    after: 1s\n  - partition: [[1, 2], [3]]\n"
	      "  - heal: all\n    after: 1250ms\n" UDPU,
	 VERDICT_REMARK, "", "steps 2 to 5: the longest cut lasted 1.25 s"},
	{TOLD "  - reload: {totem: {token: 9s}}\n  - partition: [[1], [2, 3]]\n  - heal: all\n    after: 8s\n" UDPU,
	 VERDICT_REMARK, "", "the cut lasted 8 s, and a ring waits 9.65 s"},
	{TOLD "  - partition: [[1], [2, 3]]\n  - heal: all\n    after: 5s\ntotem: {transport: udpu}\n", QUIET, "",
	 ""},
	{TOLD "  - partition: [[1], [2, 3]]\n  - heal: all\n    after: 5s\n", QUIET, "", ""},
	{TOLD "  - link: {from: 1, to: 2, latency: 2ms}\n  - heal: all\n", QUIET, "", ""},
};

static void what_runs_are_told(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof runs / sizeof *runs; i++) {
		const struct run_options options = {.keeps_warnings = true};
		struct run_result result;
		struct play play;
		uint32_t told = 0;

		play_read(&play, runs[i].text);
		run_scenario(play.scenario, &options, &result);
		for (uint32_t k = 0; k < result.verdict_count; k++) {
			const struct verdict *verdict = &result.verdicts[k];

			if ((verdict->kind == VERDICT_VACUOUS || verdict->kind == VERDICT_UNHEARD) &&
			    runs[i].kind != verdict->kind)
				continue;
			told++;
			if (verdict->kind != runs[i].kind || !strstr(verdict->expected, runs[i].expected) ||
			    !strstr(verdict->came, runs[i].came))
				fail_msg("%s\nexpected: %s\ncame: %s", runs[i].text, verdict->expected,
					 verdict->came);
			assert_true(verdict->at.line > 0);
		}
		if (told != (runs[i].kind != QUIET))
			print_message("%s", runs[i].text);
		assert_int_equal(told, runs[i].kind != QUIET);
		run_result_free(&result);
		play_close(&play);
	}
}

static void every_key_has_a_row(void **state)
{
	uint32_t conditions = 0;

	(void)state;
	assert_int_equal(words_expect.count, EXPECT_KEY_COUNT + 2); /* always, within */
	for (enum expect_key key = 0; key < EXPECT_KEY_COUNT; key++) {
		assert_true(vocabulary_has(&words_expect, expect_key_name(key)));
		assert_int_equal(vocabulary_has(&words_always, expect_key_name(key)),
				 expect_key_is(key, SPAN_MOMENT));
		conditions += expect_key_is(key, SPAN_MOMENT);
	}
	assert_int_equal(words_always.count, conditions);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(what_runs_are_told),
					   cmocka_unit_test(every_key_has_a_row)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
