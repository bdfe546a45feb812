#include "sim/search/swarm/edge_signatures.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

static void an_edge_belongs_to_the_event_that_reached_it(void **)
{
	static const uint32_t steps_after[] = {1, 3, 4}, expected[] = {0, 1, 1, 2, 2};
	struct code_edge list[] = {{10, 1}, {11, 2}, {12, 3}, {13, 4}, {SIGNATURE_COUNT + 14, 9}};
	struct discoveries seen = {0};

	edge_signatures_add(&(struct code_edges){list, 5}, steps_after, 2, &seen);
	assert_int_equal(seen.count, 5);
	for (uint32_t i = 0; i < 5; i++) {
		assert_int_equal(seen.list[i].signature, 10 + i);
		assert_int_equal(seen.list[i].events, expected[i]);
	}
	free(seen.list);
}

static void one_rare_edge_weighs_as_much_as_a_whole_boot(void **)
{
	static struct learning learning;
	struct discoveries seen = {0};
	uint32_t from_rare = 0;

	for (uint32_t i = 0; i < 5000; i++)
		discoveries_add(&seen, (struct discovery){i, 0, 0});
	discoveries_add(&seen, (struct discovery){5000, 3, 7});
	learning_init(&learning, LEARNING_DAEMONS, 1, &seen, 2048);
	for (uint64_t run = learning.next.random_end; run < learning.next.random_end + 100; run++)
		from_rare += learning_run_name(&learning, run).parts[0].run == 7;
	assert_in_range(from_rare, 30, 70);
	learning_free(&learning);
	free(seen.list);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_edge_belongs_to_the_event_that_reached_it),
		cmocka_unit_test(one_rare_edge_weighs_as_much_as_a_whole_boot),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
