/* See fake_found.h. */
#include "sim/search/shrink/fake_found.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/scenario/write_scenario.h"
#include "sim/stage/run.h"

char *written(const struct scenario *scenario)
{
	char *text;
	size_t size;
	FILE *file = open_memstream(&text, &size);

	assert_non_null(file);
	assert_null(scenario_write(scenario, NULL, file));
	assert_int_equal(fclose(file), 0);
	return text;
}

void parse(const char *text, struct scenario_set *set)
{
	char message[1024] = "";

	if (scenario_parse(text, strlen(text), "t.yaml", set, message, sizeof message) != 0)
		fail_msg("%s\n%s", message, text);
}

void take_first(void *ctx, const struct search_finding *found)
{
	struct search_finding *first = ctx;

	if (!first->kind)
		*first = *found;
}

struct search_finding first_found(const struct scenario *scenario)
{
	const struct run_options options = {0};
	struct search_finding found = {0};
	struct choice_marks marks;

	find(scenario, run_choice(scenario, &options, &marks), scenario->seed, take_first, &found, NULL);
	return found;
}
