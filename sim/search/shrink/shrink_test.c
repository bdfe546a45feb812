/*
 * What a search or a person has found becomes small, and still shows the same for the
 * same reason.
 */
#include "sim/search/shrink/shrink_simulated.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "sim/search/shrink/fake_found.h"
#include "sim/search/shrink/shrink.h"
#include "sim/search/shrink/shrink_edit.h"
#include "sim/stage/run.h"

/* Each written scenario has this line, which the expected texts leave out. */
static char *without_transport(char *text)
{
	static const char line[] = "totem: {transport: knet}\n";
	char *at = strstr(text, line);

	assert_non_null(at);
	memmove(at, at + strlen(line), strlen(at + strlen(line)) + 1);
	return text;
}

/* What is left of a text; both are in the form that scenario_write() gives. */
static void assert_shrinks(const char *text, const char *left)
{
	const struct shrink_options options = {"s", "", true, 20000, NULL};
	const struct run_options plain = {0};
	struct scenario_set set;
	struct shrunk shrunk;
	struct search_finding target;
	struct choice_marks marks;
	char *came;

	parse(text, &set);
	target = first_found(&set.scenarios[0]);
	assert_true(target.kind != 0);
	assert_true(shrink_simulated(&set.scenarios[0], run_choice(&set.scenarios[0], &plain, &marks),
				     set.scenarios[0].seed, &target, &options, &shrunk));
	assert_true(shrunk.minimal);
	came = written(&shrunk.set.scenarios[0]);
	assert_string_equal(without_transport(came), left);
	target = first_found(&shrunk.set.scenarios[0]);
	assert_true(findings_match(&target, &shrunk.found, SAME_CAUSE));
	free(came);
	shrunk_free(&shrunk);
	scenario_free(&set);
}

static void what_does_not_matter_is_left_out(void **state)
{
	(void)state;
	assert_shrinks("scenario: s\ndescription: much\ntags: [x]\nseed: 7\n"
		       "cluster: {nodes: 5, quorum: {wait_for_all: 0, last_man_standing: 1, "
		       "last_man_standing_window: 12s}}\ntotem: {token: 1s}\nnetwork: {jitter: 1ms}\nsteps:\n"
		       "- start: {nodes: all, together: true}\n- trackstart: {node: 1, slow: 3ms, context: 9}\n"
		       "- pause: 4\n- {resume: 4, after: 30ms}\n- partition: [[1, 2, 3], [4, 5]]\n- wait: 1m\n"
		       "- getinfo: {node: 2}\n- partition: [[1, 2], [3, 4, 5]]\n- heal: all\n",
		       "scenario: s\ncluster:\n  nodes: 4\n  quorum: {last_man_standing: 1}\nsteps:\n"
		       "  - start: all\n  - partition: [[1, 2, 3], [4]]\n  - wait: 11s\n"
		       "  - partition: [[1, 2], [3, 4]]\n");
}

static void expectations_shrink_to_the_one_that_fails(void **state)
{
	(void)state;
	assert_shrinks("scenario: s\ncluster: {nodes: 3, quorum: {wait_for_all: 1}}\nsteps:\n- start: all\n"
		       "- {trackstart: {node: 1, client: a}, expect: {reply: OK, quorate: {all: true}}}\n"
		       "- {getinfo: {node: 1, client: a}, expect: {reply: {total_votes: 3, quorum: 9}}}\n"
		       "- {stop: 2, expect: {quorate: {1: true}}}\n",
		       "scenario: s\ncluster:\n  nodes: 3\nsteps:\n  - start: all\n"
		       "  - {getinfo: {node: 1, client: a}, expect: {reply: {total_votes: 3, quorum: 9}}}\n");
}

static struct search_finding failure_of(const char *steps)
{
	char text[512];
	struct scenario_set set;
	struct search_finding found;

	snprintf(text, sizeof text, "scenario: s\ncluster: {nodes: 3}\nsteps:\n- start: all\n%s", steps);
	parse(text, &set);
	found = first_found(&set.scenarios[0]);
	assert_true(found.kind == FINDING_EXPECTATION || found.kind == FINDING_NO_QUORUM);
	scenario_free(&set);
	return found;
}

static bool have_same_values(const char *steps, const char *other_steps)
{
	return failure_of(steps).verdict.values == failure_of(other_steps).verdict.values;
}

#define TRACK(context) "- trackstart: {node: 1, client: a, context: " #context "}\n"
#define STOP(node, callbacks) "- {stop: " #node ", expect: {callbacks: {a: " callbacks "}}}\n"
#define ALWAYS_QUORATE "- {stop: [2, 3], expect: {always: {quorate: {1: true}}}}\n"

static void values_omit_rings_times_and_unasked_contexts(void **state)
{
	(void)state;
	assert_true(have_same_values(TRACK(1) STOP(3, "[]"), "- restart: 2\n" TRACK(2) STOP(3, "[]")));
	assert_true(have_same_values(ALWAYS_QUORATE, "- wait: 1m\n" ALWAYS_QUORATE));
	assert_false(have_same_values(TRACK(1) STOP(3, "[]"), TRACK(1) STOP(2, "[]")));
	assert_false(have_same_values(TRACK(1) STOP(3, "[nodelist: {context: 7}]"),
				      TRACK(2) STOP(3, "[nodelist: {context: 7}]")));
	assert_false(have_same_values("- {stop: [2, 3], expect: {quorate: {1: true}}}\n", ALWAYS_QUORATE));
	assert_false(have_same_values("- {stop: 2, expect: {members: {1: [1]}}}\n",
				      "- {stop: 3, expect: {members: {1: [1]}}}\n"));
	assert_false(have_same_values("- {getinfo: {node: 1}, expect: {reply: {quorum: 8}}}\n",
				      "- {getinfo: {node: 1}, expect: {reply: {quorum: 9}}}\n"));
}

static void the_text_of_a_failure_does_not_identify_it(void **state)
{
	struct scenario_set set;
	struct cause cause;
	struct search_finding found;

	(void)state;
	parse("scenario: s\ncluster: {nodes: 3}\nsteps:\n- {start: all, expect: {members: {1: [1]}}}\n", &set);
	found = first_found(&set.scenarios[0]);
	cause_read(&set.scenarios[0], choice_plain, 0, &found, true, &cause);
	strcpy(cause.found.verdict.expected, "reworded");
	strcpy(cause.found.verdict.came, "reworded too");
	assert_true(cause_told(&set.scenarios[0], choice_plain, 0, &cause, &found));
	cause.found.verdict.values++;
	assert_false(cause_told(&set.scenarios[0], choice_plain, 0, &cause, &found));
	scenario_free(&set);
}

/* Holds in the plain run: all come together at once. With a seed some come earlier. */
static void choices_that_matter_are_written_down(void **state)
{
	static const char text[] =
		"scenario: s\ncluster: {nodes: 4}\nsteps:\n- start: all\n- trackstart: {node: 1, client: "
		"a}\n- partition: [[1, 2], [3, 4]]\n- {heal: all, expect: {callbacks: {a: [nodelist: "
		"{members: [1, 2, 3, 4]}, quorum]}}}\n";
	const struct shrink_options options = {"s", "", true, 20000, NULL};
	struct search_finding target = {0};
	struct scenario_set set;
	struct shrunk shrunk;
	uint64_t seed = 0;

	(void)state;
	parse(text, &set);
	find(&set.scenarios[0], choice_plain, 0, take_first, &target, NULL);
	assert_int_equal(target.kind, 0);
	while (!target.kind)
		find(&set.scenarios[0], choice_seeded, ++seed, take_first, &target, NULL);
	assert_true(shrink_simulated(&set.scenarios[0], choice_seeded, seed, &target, &options, &shrunk));
	assert_true(shrunk.minimal);
	/* of the hundreds that the seed made; who moves may take two: that any may, and who stays */
	assert_in_range(shrunk.set.scenarios[0].choice_count, 1, 2);
	assert_false(shrunk.set.scenarios[0].has_seed);
	target = first_found(&shrunk.set.scenarios[0]);
	assert_true(findings_match(&target, &shrunk.found, SAME_CAUSE));
	shrunk_free(&shrunk);
	scenario_free(&set);
}

/* Two rings of two: who has quorum in the last hangs on who speaks first there, which is the second. */
static void a_story_is_one_that_daemons_play(void **state)
{
	(void)state;
	assert_shrinks(
		"scenario: s\nchoices: {token: {0: 1, 1: 1, 2: 1, 3: 1, 4: 1, 5: 1, 6: 1}}\n"
		"cluster: {nodes: 3, quorum: {wait_for_all: 1}}\nsteps:\n- start: {nodes: all, together: true}\n"
		"- trackstart: {node: 1}\n- partition: [[1], [2, 3]]\n- partition: [[1, 3], [2]]\n- wait: 1m\n",
		"scenario: s\ncluster:\n  nodes: 3\n  quorum: {wait_for_all: 1}\n"
		"steps:\n  - start: all\n  - partition: [[1], [2, 3]]\n  - partition: [[1, 3], [2]]\n");
}

/* An interrupt is heeded at the next form, also where each takes long. */
static void who_is_stopped_tries_no_more(void **state)
{
	const atomic_int stop = 1;
	const struct shrink_options options = {"s", "", true, 20000, &stop};
	struct scenario_set set;
	struct shrunk shrunk;
	struct search_finding target;

	(void)state;
	parse("scenario: s\ncluster: {nodes: 3}\nsteps:\n- start: all\n- {crash: [2, 3], expect: {quorate: {1: "
	      "true}}}\n",
	      &set);
	target = first_found(&set.scenarios[0]);
	assert_false(shrink_simulated(&set.scenarios[0], choice_plain, 0, &target, &options, &shrunk));
	assert_false(shrunk.minimal);
	assert_in_range(shrunk.tests, 0, 1);
	scenario_free(&set);
}

/* ---- the same cause ---- */

struct story_kept {
	const char *given, *left; /* without the scenario's name */
};

static void assert_keeps(const struct story_kept *stories, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		char given[1024], left[1024];

		(void)snprintf(given, sizeof given, "scenario: s\n%s", stories[i].given);
		(void)snprintf(left, sizeof left, "scenario: s\n%s", stories[i].left);
		assert_shrinks(given, left);
	}
}

/* Who was never started, or votes without a tie breaker, would miss them, too. */
static void votes_that_are_missed_keep_their_story(void **state)
{
	static const struct story_kept stories[] = {
		{"cluster: {nodes: 4, quorum: {last_man_standing: 1, wait_for_all: 1}}\n"
		 "steps:\n"
		 "- start: all\n"
		 "- getinfo: {node: 2}\n"
		 "- crash: [3, 4]\n"
		 "- wait: 15s\n"
		 "- {crash: 2, expect: {quorate: {1: true}}}\n"
		 "- heal: all\n",
		 "cluster:\n"
		 "  nodes: 4\n"
		 "  quorum: {last_man_standing: 1}\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - crash: [3, 4]\n"
		 "  - {crash: 2, expect: {quorate: {1: true}}}\n"},
		{"cluster: {nodes: 5, quorum: {wait_for_all: 1}}\n"
		 "steps:\n"
		 "- start: all\n"
		 "- trackstart: {node: 2}\n"
		 "- {partition: [[1, 2, 3], [4, 5]], expect: {quorate: {1: true, 4: true}, members: {1: [1, 2, "
		 "3]}}}\n",
		 "cluster:\n"
		 "  nodes: 5\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - {partition: [[1, 2, 3], [4, 5]], expect: {quorate: {4: true}}}\n"},
		{"cluster: {nodes: 4, quorum: {auto_tie_breaker: 1, wait_for_all: 1}}\n"
		 "steps:\n"
		 "- start: all\n"
		 "- {partition: [[1, 2], [3, 4]], expect: {quorate: {1: true, 3: true}}}\n",
		 "cluster:\n"
		 "  nodes: 4\n"
		 "  quorum: {auto_tie_breaker: 1}\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - {partition: [[1, 2], [3, 4]], expect: {quorate: {3: true}}}\n"},
		{"cluster: {nodes: 2, quorum: {device: {model: net, votes: 1}}}\n"
		 "steps:\n"
		 "- start: all\n"
		 "- qdevice_register: {node: 1, name: d}\n"
		 "- qdevice_poll: {node: 1, name: d}\n"
		 "- wait: 1m\n"
		 "- {crash: 2, expect: {quorate: {1: true}}}\n",
		 "cluster:\n"
		 "  nodes: 2\n"
		 "  quorum: {device: {model: net}}\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - qdevice_register: {node: 1, name: d}\n"
		 "  - qdevice_poll: {node: 1, name: d}\n"
		 "  - wait: 11s\n"
		 "  - {crash: 2, expect: {quorate: {1: true}}}\n"},
		{"cluster: {nodes: 3, quorum: {wait_for_all: 1}}\n"
		 "steps:\n"
		 "- start: all\n"
		 "- stop: all\n"
		 "- {start: [1, 2], expect: {quorate: {1: true, 2: true}}}\n",
		 "cluster:\n"
		 "  nodes: 3\n"
		 "  quorum: {wait_for_all: 1}\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - stop: all\n"
		 "  - {start: [1, 2], expect: {quorate: {1: true}}}\n"},
		{"cluster: {nodes: 4, quorum: {allow_downscale: 1, wait_for_all: 1}}\n"
		 "steps:\n"
		 "- start: all\n"
		 "- stop: 4\n"
		 "- stop: 3\n"
		 "- {wait: 5s, expect: {info: {2: {quorum: 4, total_votes: 2}}}}\n",
		 "cluster:\n"
		 "  nodes: 4\n"
		 "  quorum: {allow_downscale: 1}\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - stop: 4\n"
		 "  - stop: 3\n"
		 "  - {wait: 1s, expect: {info: {2: [{total_votes: 2, quorum: 4}]}}}\n"},
		{"cluster: {nodes: 4}\n"
		 "steps:\n"
		 "- start: all\n"
		 "- trackstart: {node: 1}\n"
		 "- {partition: [[1, 2], [3, 4]], expect: {split_brain: true, quorate: {1: false}}}\n",
		 "cluster:\n"
		 "  nodes: 4\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - {partition: [[1, 2], [3, 4]], expect: {split_brain: true}}\n"},
	};

	(void)state;
	assert_keeps(stories, sizeof stories / sizeof *stories);
}

static void members_that_are_missed_were_there(void **state)
{
	static const struct story_kept stories[] = {
		{"cluster: {nodes: 5}\n"
		 "steps:\n"
		 "- start: [1, 2, 3, 4]\n"
		 "- crash: 4\n"
		 "- start: 4\n"
		 "- {pause: 3, expect: {quorate: {1: true}, members: {1: [1, 2, 3, 4]}}}\n",
		 "cluster:\n"
		 "  nodes: 4\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - {pause: 3, expect: {members: {1: [1, 2, 3, 4]}}}\n"},
	};

	(void)state;
	assert_keeps(stories, sizeof stories / sizeof *stories);
}

/* One that lost its daemon, one that tracks no more, one that is not told yet. */
static void callbacks_that_do_not_come_are_missed_by_the_same_client(void **state)
{
	static const struct story_kept stories[] = {
		{"cluster: {nodes: 3}\n"
		 "steps:\n"
		 "- start: all\n"
		 "- trackstart: {node: 2, client: a}\n"
		 "- trackstart: {node: 3, client: b}\n"
		 "- crash: 2\n"
		 "- start: 2\n"
		 "- {stop: 1, expect: {callbacks: {a: [nodelist, quorum]}}}\n",
		 "cluster:\n"
		 "  nodes: 2\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - trackstart: {node: 2, client: a, flags: [CHANGES]}\n"
		 "  - crash: 2\n"
		 "  - start: 2\n"
		 "  - {stop: 1, expect: {callbacks: {\"a@2\": [{nodelist: {}}, {quorum: {}}]}}}\n"},
		{"cluster: {nodes: 4}\n"
		 "steps:\n"
		 "- start: all\n"
		 "- trackstart: {node: 1, client: a}\n"
		 "- trackstop: {node: 1, client: a}\n"
		 "- {crash: 4, expect: {callbacks_include: {a: [quorum]}}}\n",
		 "cluster:\n"
		 "  nodes: [1, 4]\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - trackstart: {node: 1, client: a, flags: [CHANGES]}\n"
		 "  - trackstop: {node: 1, client: a}\n"
		 "  - {crash: 4, expect: {callbacks_include: {\"a@1\": [{quorum: {}}]}}}\n"},
		{"cluster: {nodes: 4, quorum: {last_man_standing: 1, last_man_standing_window: 20s}}\n"
		 "steps:\n"
		 "- start: all\n"
		 "- trackstart: {node: 1, client: a}\n"
		 "- getinfo: {node: 2}\n"
		 "- crash: 4\n"
		 "- {wait: 10s, expect: {callbacks: {a: [expected_votes]}}}\n",
		 "cluster:\n"
		 "  nodes: 4\n"
		 "  quorum: {last_man_standing: 1, last_man_standing_window: 20s}\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - trackstart: {node: 1, client: a, flags: [CHANGES]}\n"
		 "  - crash: 4\n"
		 "  - {wait: 10s, expect: {callbacks: {\"a@1\": [{expected_votes: {}}]}}}\n"},
	};

	(void)state;
	assert_keeps(stories, sizeof stories / sizeof *stories);
}

static void a_reply_is_another_for_the_same_reason(void **state)
{
	static const struct story_kept stories[] = {
		{"cluster: {nodes: 3}\n"
		 "steps:\n"
		 "- start: all\n"
		 "- qdevice_register: {node: 1, client: a, name: d}\n"
		 "- getinfo: {node: 1, client: a}\n"
		 "- qdevice_unregister: {node: 1, client: a, name: d}\n"
		 "- {qdevice_update: {node: 1, client: a, name: d, new_name: e}, expect: {reply: OK}}\n",
		 "cluster:\n"
		 "  nodes: 1\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - qdevice_register: {node: 1, client: a, name: d}\n"
		 "  - qdevice_unregister: {node: 1, client: a, name: d}\n"
		 "  - {qdevice_update: {node: 1, client: a, name: d, new_name: e}, expect: {reply: {error: OK}}}\n"},
		{"cluster: {nodes: 3}\n"
		 "steps:\n"
		 "- start: all\n"
		 "- trackstart: {node: 1, client: a}\n"
		 "- crash: 1\n"
		 "- {getinfo: {node: 1, client: a}, expect: {reply: OK}}\n",
		 "cluster:\n"
		 "  nodes: 1\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - trackstart: {node: 1, client: a, flags: [CHANGES]}\n"
		 "  - crash: all\n"
		 "  - {getinfo: {node: 1, client: a}, expect: {reply: {error: OK}}}\n"},
	};

	(void)state;
	assert_keeps(stories, sizeof stories / sizeof *stories);
}

static void what_is_not_logged_or_refused_is_not_in_the_same_cluster(void **state)
{
	static const struct story_kept stories[] = {
		{"cluster: {nodes: 4, quorum: {auto_tie_breaker: 1, last_man_standing: 1}}\n"
		 "steps:\n"
		 "- start: 2\n"
		 "- {start: 1, expect: {refused: {1: auto_tie_breaker}}}\n"
		 "- start: 3\n",
		 "cluster:\n"
		 "  nodes: 4\n"
		 "  quorum: {auto_tie_breaker: 1, last_man_standing: 1}\n"
		 "steps:\n"
		 "  - {start: 1, expect: {refused: {1: auto_tie_breaker}}}\n"},
		{"cluster: {nodes: 2, quorum: {wait_for_all: 1}}\n"
		 "steps:\n"
		 "- start: all\n"
		 "- getinfo: {node: 2}\n"
		 "- {cancel_wait_for_all: 1, expect: {log: {1: [wait_for_all_status reset]}}}\n",
		 "cluster:\n"
		 "  nodes: 2\n"
		 "  quorum: {wait_for_all: 1}\n"
		 "steps:\n"
		 "  - start: all\n"
		 "  - {cancel_wait_for_all: 1, expect: {log: {1: [\"wait_for_all_status reset\"]}}}\n"},
	};

	(void)state;
	assert_keeps(stories, sizeof stories / sizeof *stories);
}

/* Its share in other steps goes, what was about it alone goes whole, and clients keep their calls. */
static void a_server_is_left_out_with_all_that_is_about_it(void **state)
{
	struct scenario_set set;
	struct draft draft = {0};
	char *text;

	(void)state;
	parse("scenario: s\ncluster: {nodes: 3, qnetd: true, quorum: {device: {model: net, votes: 1, net: "
	      "{tie_breaker: "
	      "highest}, heuristics: {mode: on, exec_a: b}}}}\nsteps:\n- start: all\n- trackstart: {node: 2, client: "
	      "a}\n- kill: [3, qnetd]\n- start: qnetd\n- partition: [[1, 2, 3], [qnetd]]\n- partition: [[1, qnetd], "
	      "[2, "
	      "3]]\n- link: {from: 1, to: qnetd, up: false}\n- heuristics: {1: fail}\n- qdevice_stop: 1\n- getinfo: "
	      "{node: 2, client: a}\n",
	      &set);
	draft_begin(&draft, &set.scenarios[0]);
	assert_true(edit_device_setting(&draft, 2));
	text = written(&draft.scenario);
	assert_null(strstr(text, "tie_breaker"));
	assert_non_null(strstr(text, "heuristics: {exec_a: b, mode: on}"));
	free(text);
	assert_true(edit_drop_server(&draft));
	text = written(&draft.scenario);
	assert_non_null(strstr(text,
			       "steps:\n  - start: all\n  - trackstart: {node: 2, client: a, flags: [CHANGES]}\n  - "
			       "kill: 3\n  - partition: [[1, 2, 3]]\n  - partition: [[1], [2, 3]]\n  - getinfo: "
			       "{node: 2, client: a}\n"));
	assert_null(strstr(text, "qnetd"));
	free(text);
	draft_free(&draft);
	scenario_free(&set);
}

static bool fails_after_a_pause(void *ctx, const struct scenario *candidate)
{
	(void)ctx, (void)candidate;
	return usleep(50000) == 0;
}

/* Real programs compute while the shrinking thread sleeps. */
static void shrinking_stops_when_its_time_is_up(void **state)
{
	const struct scenario scenarios[] = {{.name = "simulated"}, {.daemons = "corosync"}};

	(void)state;
	for (int is_real = 0; is_real < 2; is_real++) {
		struct shrinker shrinker = {.still_fails = fails_after_a_pause, .runs_max = UINT64_MAX};

		assert_true(shrink_try(&shrinker, &scenarios[is_real]));
		assert_false(shrink_is_over(&shrinker));
		shrinker.deadline_ms -= 110000 - 90;
		assert_true(shrink_try(&shrinker, &scenarios[is_real]));
		assert_int_equal(shrink_is_over(&shrinker), is_real);
		shrinker.deadline_ms = 1;
		assert_int_equal(shrink_try(&shrinker, &scenarios[is_real]), !is_real);
		assert_true(shrink_is_over(&shrinker));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_server_is_left_out_with_all_that_is_about_it),
		cmocka_unit_test(what_does_not_matter_is_left_out),
		cmocka_unit_test(shrinking_stops_when_its_time_is_up),
		cmocka_unit_test(expectations_shrink_to_the_one_that_fails),
		cmocka_unit_test(values_omit_rings_times_and_unasked_contexts),
		cmocka_unit_test(the_text_of_a_failure_does_not_identify_it),
		cmocka_unit_test(choices_that_matter_are_written_down),
		cmocka_unit_test(a_story_is_one_that_daemons_play),
		cmocka_unit_test(who_is_stopped_tries_no_more),
		cmocka_unit_test(votes_that_are_missed_keep_their_story),
		cmocka_unit_test(members_that_are_missed_were_there),
		cmocka_unit_test(callbacks_that_do_not_come_are_missed_by_the_same_client),
		cmocka_unit_test(a_reply_is_another_for_the_same_reason),
		cmocka_unit_test(what_is_not_logged_or_refused_is_not_in_the_same_cluster),
	};

	return cmocka_run_group_tests_name("shrink", tests, NULL, NULL);
}
