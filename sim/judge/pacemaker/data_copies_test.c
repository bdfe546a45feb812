/* Which node has the newest data after typical failures. */
#include "sim/judge/pacemaker/data_copies.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdlib.h>

enum { ALFA, BRAVO, NODES };

static const uint32_t together[NODES] = {0, 0}, apart[NODES] = {0, 1};

/* alfa is primary, bravo secondary. */
static int setup(void **state)
{
	struct copies *copies = malloc(copies_size(NODES));

	assert_non_null(copies);
	copies_init(copies, NODES);
	copies_set_role(copies, ALFA, COPY_SECONDARY);
	copies_set_role(copies, BRAVO, COPY_SECONDARY);
	copies_set_role(copies, ALFA, COPY_PRIMARY);
	copies_write(copies);
	*state = copies;
	return 0;
}

static int teardown(void **state)
{
	free(*state);
	return 0;
}

static bool is_stale(const struct copies *copies)
{
	uint32_t primary, newer;

	return copies_find_stale(copies, &primary, &newer);
}

static void a_secondary_is_up_to_date(void **state)
{
	struct copies *copies = *state;

	copies_set_role(copies, ALFA, COPY_IDLE); /* it crashes */
	copies_set_role(copies, BRAVO, COPY_PRIMARY);
	assert_false(is_stale(copies));
	copies_set_role(copies, ALFA, COPY_SECONDARY);
	assert_false(copies_is_older(copies, ALFA));
	assert_false(is_stale(copies));
}

static void a_node_that_was_down_has_older_data(void **state)
{
	struct copies *copies = *state;
	uint32_t primary, newer;

	copies_set_role(copies, BRAVO, COPY_IDLE);
	copies_write(copies);
	copies_set_role(copies, ALFA, COPY_IDLE); /* it was the only node with the last write */
	copies_set_role(copies, BRAVO, COPY_SECONDARY);
	assert_false(copies_is_older(copies, BRAVO)); /* alfa is down, so bravo cannot know */
	assert_false(is_stale(copies));               /* no node is promoted yet */
	copies_set_role(copies, BRAVO, COPY_PRIMARY);
	assert_true(copies_find_stale(copies, &primary, &newer));
	assert_int_equal(primary, BRAVO);
	assert_int_equal(newer, ALFA);
}

/* Afterwards both nodes are secondaries. */
static void bravo_misses_a_write(struct copies *copies)
{
	copies_set_role(copies, BRAVO, COPY_IDLE);
	copies_write(copies);
	copies_set_role(copies, ALFA, COPY_IDLE);
	copies_set_role(copies, BRAVO, COPY_SECONDARY);
	copies_set_role(copies, ALFA, COPY_SECONDARY);
}

static void newer_data_on_a_reachable_node_is_detected(void **state)
{
	struct copies *copies = *state;

	bravo_misses_a_write(copies);
	assert_true(copies_is_older(copies, BRAVO));
	assert_false(copies_is_older(copies, ALFA));
}

static void a_copy_catches_up_before_it_is_promoted(void **state)
{
	struct copies *copies = *state;

	bravo_misses_a_write(copies);
	copies_set_role(copies, BRAVO, COPY_PRIMARY);
	assert_false(is_stale(copies));
}

static void an_isolated_primary_keeps_writing(void **state)
{
	struct copies *copies = *state;

	copies_set_partitions(copies, apart);
	copies_write(copies);
	assert_false(is_stale(copies)); /* bravo is still a secondary */
	copies_set_role(copies, BRAVO, COPY_PRIMARY);
	assert_true(is_stale(copies));
	copies_set_partitions(copies, together); /* one side's writes are discarded */
	assert_false(is_stale(copies));
}

/* Both nodes lose power at once, so neither misses a write. */
static void nodes_that_stop_together_have_the_same_data(void **state)
{
	struct copies *copies = *state;

	copies_set_role(copies, BRAVO, COPY_IDLE);
	copies_set_role(copies, ALFA, COPY_IDLE);
	copies_set_role(copies, BRAVO, COPY_PRIMARY);
	assert_false(is_stale(copies));
}

static void two_connected_primaries_write_as_one(void **state)
{
	struct copies *copies = *state;

	copies_set_role(copies, BRAVO, COPY_PRIMARY);
	copies_set_role(copies, ALFA, COPY_IDLE);
	assert_false(is_stale(copies));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_secondary_is_up_to_date),
		TEST(a_node_that_was_down_has_older_data),
		TEST(newer_data_on_a_reachable_node_is_detected),
		TEST(a_copy_catches_up_before_it_is_promoted),
		TEST(an_isolated_primary_keeps_writing),
		TEST(nodes_that_stop_together_have_the_same_data),
		TEST(two_connected_primaries_write_as_one),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
