/* Compares ranges with a bit set. */
#include "sim/search/swarm/run_ranges.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "sim/world/rng.h"

static uint64_t add_random(struct run_ranges *ranges, uint64_t *random)
{
	uint64_t bits = 0;

	for (uint64_t count = rng_next(random) % 8; count; count--) {
		uint64_t first = rng_next(random) % 50, end = first + rng_next(random) % 12;

		run_ranges_add(ranges, first, end);
		bits |= (1ull << end) - (1ull << first);
	}
	for (uint32_t i = 1; i < ranges->count; i++)
		assert_true(ranges->list[i - 1].end < ranges->list[i].first);
	for (uint32_t run = 0; run < 64; run++)
		assert_int_equal(run_ranges_contain(ranges, run), bits >> run & 1);
	return bits;
}

static void missing_runs_are_wanted_and_not_done(void **)
{
	uint64_t random = rng_stream(1, 0);

	for (uint32_t i = 0; i < 1000; i++) {
		struct run_ranges wanted = {0}, done = {0};
		uint64_t missing = add_random(&wanted, &random), first = 0;

		missing &= ~add_random(&done, &random);
		assert_int_equal(run_ranges_missing(&wanted, &done, &first), __builtin_popcountll(missing));
		assert_int_equal(first, missing ? __builtin_ctzll(missing) : 0);
		free(wanted.list);
		free(done.list);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(missing_runs_are_wanted_and_not_done)};

	return cmocka_run_group_tests_name("run_ranges", tests, NULL, NULL);
}
