/*
 * A search that learns: run names, that a name alone reproduces its run, and that results do not depend on threads or
 * ranges.
 */
#include "core/testing_brief.h"
#include "sim/search/swarm/swarm.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/search/shrink/fake_found.h"

static const struct draw_options small = {.nodes_min = 2, .nodes_max = 5, .events_max = 8};

static void names_survive_a_round_trip(void **)
{
	static const char *const good[] = {"0", "24", "24:3.9013", "24:0.9013:200.1000000000000"};
	static const char *const bad[] = {"",        ".",     "1.2",     "1:2",       "1:2.",          ".1",
					  "1:2:3.4", "1:x.2", "1:2.3:4", "1:3.2:3.4", "1000000000001", "1:201.2"};
	struct run_name name;
	char text[RUN_NAME_SIZE];

	for (uint32_t i = 0; i < countof(good); i++) {
		assert_true(run_name_parse(good[i], &name));
		run_name_text(&name, text);
		assert_string_equal(text, good[i]);
	}
	for (uint32_t i = 0; i < countof(bad); i++)
		if (run_name_parse(bad[i], &name))
			fail_msg("'%s' is accepted as a name", bad[i]);
}

static void branching_drops_unused_parts_of_a_name(void **)
{
	struct run_name name = run_name_random(24);
	char text[RUN_NAME_SIZE];

	assert_true(run_name_branch(&name, 3, 100, &name) && run_name_branch(&name, 5, 200, &name));
	run_name_text(&name, text);
	assert_string_equal(text, "24:3.100:5.200");
	assert_true(run_name_branch(&name, 4, 300, &name));
	run_name_text(&name, text);
	assert_string_equal(text, "24:3.100:4.300");
	assert_true(run_name_branch(&name, 0, 400, &name));
	run_name_text(&name, text);
	assert_string_equal(text, "24:0.400");
	for (uint32_t i = 1; i < RUN_PARTS_MAX - 1; i++)
		assert_true(run_name_branch(&name, i, i, &name));
	assert_false(run_name_branch(&name, RUN_PARTS_MAX, 1, &name));
}

/*
 * A run and its branch are the same up to the branch point, and a name gives the same scenario whatever was generated
 * before.
 */
static void a_branch_shares_its_first_events(void **)
{
	struct draw *draw = draw_open(&small);
	uint32_t same = 0;

	for (uint64_t run = 0; run < 200; run++) {
		struct run_name name = run_name_random(run), branch;
		const struct drawn *drawn = draw_run(draw, 5, &name);
		uint32_t until = drawn->event_count / 2, steps = drawn->steps_after[until];
		char *prefix, *other, *again;
		size_t shared = 0;

		((struct scenario *)(uintptr_t)&drawn->scenario)->step_count = steps;
		prefix = written(&drawn->scenario);
		assert_true(run_name_branch(&name, until, 1000 + run, &branch));
		other = written(&draw_run(draw, 5, &branch)->scenario);
		while (prefix[shared] && prefix[shared] == other[shared])
			shared++;
		if (prefix[shared])
			fail_msg("run %u: not the same until event %u:\n%s\n%s", (unsigned)run, until, prefix, other);
		(void)draw_run(draw, 6, &name);
		again = written(&draw_run(draw, 5, &branch)->scenario);
		assert_string_equal(again, other);
		same += strcmp(prefix, other) == 0;
		free(prefix);
		free(other);
		free(again);
	}
	assert_int_equal(same, 0);
	draw_close(draw);
}

static void follow_generations(enum learning_kind kind)
{
	uint64_t run = 0;

	for (uint32_t i = 0; i < 100; i++) {
		struct generation generation = generation_of(kind, run),
				  last = generation_of(kind, generation.end - 1);

		assert_int_equal(generation.first, run);
		assert_int_equal(last.first, run);
		assert_true(generation.random_end > run && generation.random_end <= generation.end);
		assert_true(run < 1024 || generation.end - run <= run / 4);
		run = generation.end;
	}
	assert_true(run > 10000000);
}

static void generations_follow_each_other(void **)
{
	follow_generations(LEARNING_SIMULATED);
	follow_generations(LEARNING_DAEMONS);
}

static void learn(uint64_t first, uint64_t count, uint32_t jobs, const struct discoveries *before,
		  struct swarm *swarm)
{
	const struct swarm_options options = {.workload = &workload_simulated,
					      .earlier = before,
					      .draw = small,
					      .seed = 1,
					      .first = first,
					      .count = count,
					      .jobs = jobs};

	swarm_run(&options, swarm);
}

static void assert_same(const struct swarm *swarm, const struct swarm *other)
{
	assert_int_equal(swarm->totals.events, other->totals.events);
	assert_int_equal(swarm->finding_count, other->finding_count);
	assert_int_equal(swarm->discoveries.count, other->discoveries.count);
	for (uint32_t i = 0; i < swarm->discoveries.count; i++) {
		assert_int_equal(swarm->discoveries.list[i].signature, other->discoveries.list[i].signature);
		assert_int_equal(swarm->discoveries.list[i].events, other->discoveries.list[i].events);
		assert_int_equal(swarm->discoveries.list[i].run, other->discoveries.list[i].run);
	}
}

/* One thread or three; one range, or two that meet in the middle of a generation. */
static void results_do_not_depend_on_threads_or_ranges(void **)
{
	const uint32_t runs = 600 / one_in(6);
	struct swarm whole, threads, first_half, rest;

	learn(0, runs, 1, &(struct discoveries){0}, &whole);
	learn(0, runs, 3, &(struct discoveries){0}, &threads);
	assert_same(&whole, &threads);
	learn(0, runs / 2, 1, &(struct discoveries){0}, &first_half);
	learn(runs / 2, runs / 2, 2, &first_half.discoveries, &rest);
	discoveries_merge(&rest.discoveries, &first_half.discoveries);
	rest.totals.events += first_half.totals.events;
	for (uint32_t i = 0; i < first_half.finding_count; i++)
		swarm_add(&rest, &first_half.findings[i]);
	assert_same(&whole, &rest);
	swarm_free(&whole);
	swarm_free(&threads);
	swarm_free(&first_half);
	swarm_free(&rest);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(names_survive_a_round_trip),
		cmocka_unit_test(branching_drops_unused_parts_of_a_name),
		cmocka_unit_test(a_branch_shares_its_first_events),
		cmocka_unit_test(generations_follow_each_other),
		cmocka_unit_test(results_do_not_depend_on_threads_or_ranges),
	};

	return cmocka_run_group_tests_name("learned", tests, NULL, NULL);
}
