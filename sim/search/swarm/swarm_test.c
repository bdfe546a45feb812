/*
 * The random search: what is drawn can be written and read, comes again from its seed,
 * finds what is known to be there, and does not depend on threads.
 */
#include "core/testing_brief.h"
#include "sim/search/swarm/swarm.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/search/shrink/fake_found.h"
#include "sim/search/findings/told_story.h"

static const struct draw_options small = {.nodes_min = 2, .nodes_max = 5, .events_max = 8};

/* In any order, whatever was drawn before; and read again it is written in the same words. */
static void a_run_is_drawn_from_its_number(void **state)
{
	struct draw *draw = draw_open(&small), *other = draw_open(&small);
	uint32_t different = 0, served = 0;
	char *before = NULL;

	(void)state;
	for (uint64_t run = 0; run < 300; run++) {
		const struct drawn *drawn = draw_run(draw, 5, &(struct run_name){.count = 1, .parts = {{run, 0}}});
		char *text = written(&drawn->scenario), *again;
		struct scenario_set set;

		served += scenario_is_served(&drawn->scenario);

		draw_run(other, 6, &(struct run_name){.count = 1, .parts = {{300 - run, 0}}});
		again = written(&draw_run(other, 5, &(struct run_name){.count = 1, .parts = {{run, 0}}})->scenario);
		assert_string_equal(again, text);
		free(again);
		parse(text, &set);
		again = written(&set.scenarios[0]);
		assert_string_equal(again, text);
		scenario_free(&set);
		free(again);
		different += !before || strcmp(before, text) != 0;
		free(before);
		before = text;
	}
	assert_int_equal(different, 300);
	assert_in_range(served, 5, 60); /* they are told to wait for their server: each takes the time of several */
	free(before);
	draw_close(draw);
	draw_close(other);
}

/* The same bytes draw the same story, which can be written; used up, they end it. */
static void bytes_draw_a_run(void **state)
{
	static const struct draw_options wild = {.nodes_min = 1, .nodes_max = 5, .events_max = 16, .wild = true};
	struct draw *draw = draw_open(&wild);
	uint8_t bytes[400];
	uint32_t quirks = 0;

	(void)state;
	for (uint32_t run = 0; run < 200; run++) {
		struct choice_bytes all = {bytes, sizeof bytes}, again = all, few = {bytes, 10};
		char *text, *same;

		for (uint32_t i = 0; i < sizeof bytes; i++)
			bytes[i] = (uint8_t)((run * 131 + i) * 2654435761u >> 13);
		text = written(&draw_from_bytes(draw, &all)->scenario);
		quirks += strstr(text, "quirks:") != NULL;
		assert_true(all.size < sizeof bytes);
		assert_in_range(draw_from_bytes(draw, &few)->event_count, 0, 1);
		assert_int_equal(few.size, 0);
		draw_run(draw, 1, &(struct run_name){.count = 1, .parts = {{run, 0}}});
		same = written(&draw_from_bytes(draw, &again)->scenario);
		assert_string_equal(same, text);
		free(same);
		free(text);
	}
	assert_in_range(quirks, 1, 199);
	draw_close(draw);
}

static void search(const struct draw_options *draw, uint64_t count, uint32_t jobs, struct swarm *swarm)
{
	const struct swarm_options options = {
		.workload = &workload_simulated, .draw = *draw, .seed = 1, .count = count, .jobs = jobs};

	swarm_run(&options, swarm);
	swarm_conclude(&options, swarm);
}

static void threads_change_nothing(void **state)
{
	struct swarm one, three;

	(void)state;
	search(&small, 1000 / one_in(5), 1, &one);
	search(&small, 1000 / one_in(5), 3, &three);
	assert_true(one.finding_count > 0);
	assert_int_equal(three.finding_count, one.finding_count);
	assert_int_equal(three.totals.events, one.totals.events);
	assert_int_equal(three.totals.callbacks, one.totals.callbacks);
	for (uint32_t i = 0; i < one.finding_count; i++) {
		assert_true(findings_match(&one.findings[i].found, &three.findings[i].found, SAME_CAUSE));
		assert_int_equal(one.findings[i].run.parts[0].run, three.findings[i].run.parts[0].run);
		assert_int_equal(one.findings[i].runs, three.findings[i].runs);
		assert_string_equal(one.findings[i].found.verdict.came, three.findings[i].found.verdict.came);
	}
	swarm_free(&one);
	swarm_free(&three);
}

static const struct swarm_finding *finding_of(const struct swarm *swarm, uint32_t kind, const char *rule,
					      uint32_t hazard)
{
	for (uint32_t i = 0; i < swarm->finding_count; i++) {
		const struct search_finding *found = &swarm->findings[i].found;

		if (found->kind == kind && found->hazard == hazard && strcmp(check_rules[found->rule].id, rule) == 0)
			return &swarm->findings[i];
	}
	return NULL;
}

static void assert_finds(const char *quorum, uint32_t kind, uint32_t hazard)
{
	struct draw_options options = small;
	struct scenario_set set;
	struct swarm swarm;
	char text[512];

	(void)snprintf(text, sizeof text, "scenario: s\ncluster: %s\nsteps: [start: all]\n", quorum);
	parse(text, &set);
	options.base = &set.scenarios[0];
	search(&options, 3000 / one_in(3), 1, &swarm);
	if (!finding_of(&swarm, kind, "I1", hazard))
		fail_msg("%s: not found", quorum);
	swarm_free(&swarm);
	scenario_free(&set);
}

/* Hazards of defects.md, and what exploration found (reports/results/explored.md). */
static void known_findings_are_found(void **state)
{
	(void)state;
	assert_finds("{nodes: 2, quorum: {two_node: 1}}", FINDING_HAZARD, 3);
	if (is_brief())
		return;
	assert_finds("{nodes: 4, quorum: {last_man_standing: 1}}", FINDING_HAZARD, 1);
	assert_finds("{nodes: 3, quorum: {two_node: 1}}\ntotem: {transport: udpu}", FINDING_VIOLATION, 0);
	assert_finds("{nodes: 4, quorum: {auto_tie_breaker: 1}}", FINDING_VIOLATION, 0);
}

/* ---- the judge ---- */

/* Found by the swarm, and found to be the judge's mistake: nothing is to be told of them. */
static void what_was_told_wrongly_is_told_no_more(void **state)
{
	static const char *const texts[] = {
		/* asks to be a tracker again while the daemon is paused: told the news, then a snapshot */
		"cluster: {nodes: 2}\nsteps:\n- start: all\n- trackstart: {node: 2, client: a, slow: 256ms}\n"
		"- pause: 2\n- trackstart: {node: 2, client: a}\n- resume: 2\n",
		/* what is wiped when the node has left is written until then */
		"choices: {stop: {0: 1}}\ncluster: {nodes: 1}\nsteps:\n- start: all\n"
		"- {stop: {nodes: all, wipe: true}, after: 0s}\n- start: all\n",
		/* votes above one put last_man_standing out at run time (H5) */
		"cluster: {nodes: 1, quorum: {last_man_standing: 1}}\nsteps:\n- start: all\n"
		"- reload: {quorum: {last_man_standing: 1}, nodes: [{nodeid: 1, quorum_votes: 2}]}\n",
		/* a device falls silent: its node's expected votes are told anew */
		"cluster: {nodes: 3, quorum: {device: {model: net, votes: 2}}}\nsteps:\n- start: all\n"
		"- qdevice_register: {node: 3, name: device}\n- qdevice_poll: {node: 3, name: device}\n"
		"- stop: 2\n- wait: 31s\n",
		/* expected_votes: 0 is as if it were not there, also beside a device without votes */
		"cluster: {nodes: 3, quorum: {expected_votes: 0, device: {model: net}}}\nsteps:\n- start: all\n",
		/* who has restarted unnoticed and stops has nobody to say goodbye to */
		"cluster: {nodes: 2, quorum: {allow_downscale: 1}}\nsteps:\n- start: all\n- crash: 2\n"
		"- {start: 2, after: 0s}\n- {stop: 2, after: 0s}\n",
		/* A node restarts while the others complete a ring that has its previous instance. */
		"cluster: {nodes: 3}\ntotem: {token: 1s}\nsteps:\n- start: [2, 3]\n"
		"- trackstart: {node: 3, client: r, library: quorum, model: 1, flags: [CHANGES]}\n- start: 1\n"
		"- {crash: 2, after: 1850052us}\n- {start: 2, after: 0s}\n",
	};

	(void)state;
	for (uint32_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		struct scenario_set set;
		struct search_finding found;
		char text[1024];

		(void)snprintf(text, sizeof text, "scenario: s\n%s", texts[i]);
		parse(text, &set);
		found = first_found(&set.scenarios[0]);
		if (found.kind)
			fail_msg("%s\nexpected %s, came %s", text, found.verdict.expected, found.verdict.came);
		scenario_free(&set);
	}
}

/* Expected votes lowered by last man standing, on a node that has them from another: still hazard H1. */
static void lowered_elsewhere_is_the_same_hazard(void **state)
{
	struct scenario_set set;
	struct search_finding found;

	(void)state;
	parse("scenario: s\ncluster: {nodes: 5, quorum: {last_man_standing: 1}}\nsteps:\n- start: all\n"
	      "- partition: [[1, 4, 5], [2, 3]]\n- wait: 11s\n- stop: 1\n- partition: [[1, 3, 4], [2, 5]]\n",
	      &set);
	found = first_found(&set.scenarios[0]);
	assert_int_equal(found.kind, FINDING_HAZARD);
	assert_int_equal(found.hazard, 1);
	scenario_free(&set);
}

/* ---- stories ---- */

static void a_story_says_who_believes_what(void **state)
{
	struct scenario_set set;
	struct search_finding found;
	struct told_story story;

	(void)state;
	parse("scenario: s\ncluster: {nodes: 2, quorum: {two_node: 1}}\nsteps:\n- start: all\n- wait: 1s\n"
	      "- partition: [[1], [2]]\n",
	      &set);
	found = first_found(&set.scenarios[0]);
	story_make(&set.scenarios[0], &found, &story);
	assert_string_equal(story.after[0],
			    "1 2: QUORATE, 2 of 2 expected votes, quorum 1 (two_node: one vote is enough)\n");
	assert_null(story.after[1]); /* nothing has changed */
	assert_non_null(strstr(story.after[2],
			       "1: QUORATE, 1 of 2 expected votes, quorum 1 (two_node: one vote is enough)\n"
			       "2: QUORATE, 1 of 2 expected votes"));
	assert_non_null(strstr(story.after[2], "^ I1: node 1, with members 1, and node 2"));
	assert_non_null(
		strstr(story.head, "hazard H3 (documented in the manual), violated rule: At most one component"));
	story_free(&story);
	scenario_free(&set);
}

/* Each side has a node of its own that decides: whom it remembers. */
static void a_story_says_who_breaks_a_tie(void **state)
{
	static const struct {
		const char *node, *steps, *after[3];
	} cases[] = {
		{"lowest",
		 "partition: [[1], [2, 3, 4]], partition: [[1, 3], [2, 4]]",
		 {"node 1, the lowest when the votes last sufficed, is in this partition\n",
		  "node 2, the lowest when the votes last sufficed, is in this partition\n",
		  "node 2, the lowest when the votes last sufficed, is not in this partition\n"}},
		{"highest",
		 "partition: [[1, 2, 3], [4]], partition: [[1, 3], [2, 4]]",
		 {"node 3, the highest when the votes last sufficed, is in this partition\n",
		  "node 4, the highest when the votes last sufficed, is in this partition\n",
		  "node 3, the highest when the votes last sufficed, is not in this partition\n"}},
		{"2 3",
		 "partition: [[1, 2, 3], [4]], partition: [[1, 2], [3, 4]]",
		 {"node 2, the first of '2 3' in this partition, decides\n",
		  "node 3, the first of '2 3' in this partition, decides\n",
		  "node 2, listed before node 3, was in this partition until now\n"}},
	};

	(void)state;
	for (uint32_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct scenario_set set;
		struct told_story story;
		char text[512];

		(void)snprintf(
			text, sizeof text,
			"scenario: s\ncluster: {nodes: 4, quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: "
			"\"%s\"}}\nsteps: [start: all, %s]\n",
			cases[i].node, cases[i].steps);
		parse(text, &set);
		story_make(&set.scenarios[0], NULL, &story);
		for (uint32_t k = 0; k < 3; k++)
			if (!strstr(story.after[2], cases[i].after[k]))
				fail_msg("not told: %s%s", cases[i].after[k], story.after[2]);
		story_free(&story);
		scenario_free(&set);
	}
}

static void why_there_is_no_quorum(void **state)
{
	static const struct {
		const char *text;
		enum why why;
		const char *reason;
	} cases[] = {
		{"cluster: {nodes: 3}\nsteps: [{start: 1, expect: {quorate: {1: true}}}]\n", WHY_APART,
		 "node 1: 1 of 3 expected votes are present, quorum is 2: other nodes are missing: node 2"},
		{"cluster: {nodes: 2}\nsteps: [{start: 1, expect: {quorate: {2: true}}}]\n", WHY_DOWN,
		 "node 2: the node is not running"},
		{"cluster: {nodes: 2, quorum: {expected_votes: 7}}\nsteps: [{start: all, expect: {quorate: {1: "
		 "true}}}]\n",
		 WHY_CONFIGURED,
		 "node 1: 2 of 7 expected votes are present, quorum is 4: corosync.conf expects more votes than "
		 "there "
		 "are"},
		{"cluster: {nodes: 2}\nsteps: [start: all, partition: [[1], [2]], setexpected: {node: 1, votes: 9}, "
		 "setexpected: {node: 2, votes: 9}, "
		 "heal: all, {wait: 1s, expect: "
		 "{quorate: {1: true}}}]\n",
		 WHY_CLIENT,
		 "node 1: 2 of 9 expected votes are present, quorum is 5: a client has changed votes or expected "
		 "votes"},
	};

	(void)state;
	for (uint32_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct scenario_set set;
		struct search_finding found;
		char text[512];

		(void)snprintf(text, sizeof text, "scenario: s\n%s", cases[i].text);
		parse(text, &set);
		found = first_found(&set.scenarios[0]);
		assert_int_equal(found.kind, FINDING_NO_QUORUM);
		assert_string_equal(found.reason, cases[i].reason);
		assert_int_equal(found.why, cases[i].why);
		assert_false(finding_is_defect(&found));
		scenario_free(&set);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_run_is_drawn_from_its_number),
		cmocka_unit_test(bytes_draw_a_run),
		cmocka_unit_test(threads_change_nothing),
		cmocka_unit_test(known_findings_are_found),
		cmocka_unit_test(what_was_told_wrongly_is_told_no_more),
		cmocka_unit_test(lowered_elsewhere_is_the_same_hazard),
		cmocka_unit_test(a_story_says_who_believes_what),
		cmocka_unit_test(a_story_says_who_breaks_a_tie),
		cmocka_unit_test(why_there_is_no_quorum),
	};

	return cmocka_run_group_tests_name("swarm", tests, NULL, NULL);
}
