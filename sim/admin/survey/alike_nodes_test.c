/*
 * Choices of nodes where it is known which ones come to the same.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "sim/admin/survey/alike_nodes.h"

#define NODES 4u

static uint32_t of_node[2 * NODES];
static struct node_class class[] = {{.votes = 1, .size = NODES}};
static const struct classes alike = {
	.node_count = NODES, .count = 1, .class = class, .of_node = of_node, .equal_votes = true};

/* A split of which the second part has these nodes. */
static void make_split(struct failure_path *path, const struct classes *classes, uint32_t from, uint32_t to)
{
	path_make(path, classes->node_count, 1);
	path->count = 1;
	path->verbs[0] = VERB_PARTITION;
	for (uint32_t node = from; node <= to; node++)
		path_marks(path, 0)[node] = 1;
}

/* ctx: the highest node that may be alone. */
static bool is_one_of_the_first_alone(void *ctx, const struct failure_path *path)
{
	for (uint32_t node = 0; node <= *(const uint32_t *)ctx; node++)
		if (path->marks[node])
			return true;
	return false;
}

static bool always(void *ctx, const struct failure_path *path)
{
	(void)path;
	++*(uint32_t *)ctx;
	return true;
}

static void try_alone(uint32_t last, struct choices *choices)
{
	struct failure_path path;

	make_split(&path, &alike, 0, 0);
	choices_try(choices, &alike, &path, 100, 10, is_one_of_the_first_alone, &last);
	path_free(&path);
	assert_true(choices->all);
	assert_int_equal(choices->tried, NODES);
	assert_int_equal(choices->same, last + 1);
}

static void the_node_that_matters_is_found(void **unused)
{
	struct choices choices;

	(void)unused;
	try_alone(0, &choices);
	assert_int_equal(choices.matter_count, 1);
	assert_true(choices.matters[0]);
	assert_false(choices.others);
	choices_free(&choices);
}

static void that_others_do_as_well_is_told(void **unused)
{
	struct choices choices;

	(void)unused;
	try_alone(1, &choices);
	assert_int_equal(choices.matter_count, 1);
	assert_true(choices.others);
	choices_free(&choices);
	try_alone(NODES - 1, &choices);
	assert_int_equal(choices.matter_count, 0);
	assert_false(choices.others);
	choices_free(&choices);
}

/* 1 2 | 3 4 is 3 4 | 1 2. */
static void each_choice_is_tried_once(void **unused)
{
	struct choices choices;
	struct failure_path path;
	uint32_t runs = 0;

	(void)unused;
	make_split(&path, &alike, 2, 3);
	choices_try(&choices, &alike, &path, 100, 10, always, &runs);
	assert_int_equal(runs, 3);
	assert_int_equal(choices.tried, 3);
	choices_free(&choices);
	path_free(&path);
}

static void of_many_choices_some_are_drawn(void **unused)
{
	const struct classes many = {
		.node_count = 2 * NODES, .count = 1, .class = class, .of_node = of_node, .equal_votes = true};
	struct choices choices;
	struct failure_path path;
	uint32_t runs = 0;

	(void)unused;
	make_split(&path, &many, 4, 7);
	choices_try(&choices, &many, &path, 69, 10, always, &runs);
	assert_false(choices.all);
	assert_in_range(choices.tried, 2, 10);
	assert_int_equal(choices.tried, runs);
	choices_free(&choices);
	choices_try(&choices, &many, &path, 70, 10, always, &runs);
	assert_true(choices.all);
	assert_int_equal(choices.tried, 35);
	choices_free(&choices);
	path_free(&path);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_node_that_matters_is_found),
		cmocka_unit_test(that_others_do_as_well_is_told),
		cmocka_unit_test(each_choice_is_tried_once),
		cmocka_unit_test(of_many_choices_some_are_drawn),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
