/* What a history of very many events leaves out, and what it says of that. */
#include "sim/report/formats/history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static const struct scenario_node nodes[] = {{.nodeid = 1}};
static const struct scenario scenario = {.name = "s", .variant = "", .node_count = 1, .nodes = nodes};

static void see(struct history *history, enum observation_kind kind, uint64_t time_ns)
{
	const struct observation seen = {.kind = kind, .time_ns = time_ns, .node = UINT32_MAX, .client = UINT32_MAX};

	history_watcher.observe(history, NULL, &seen);
}

static void assert_left_out(const struct history *history, const char *words)
{
	char what[HISTORY_WORDS];

	assert_false(history_is_whole(history, what, sizeof what));
	assert_string_equal(what, words);
}

static void messages_end_first_and_then_all(void **state)
{
	struct history *history = history_watcher.begin(&scenario, NULL);
	char what[HISTORY_WORDS];

	(void)state;
	assert_true(history_is_whole(history, what, sizeof what));
	history->count = HISTORY_WITH_MESSAGES_MAX;
	see(history, OBSERVE_SENT, 1500000000);
	see(history, OBSERVE_DELIVERED, 1600000000);
	assert_int_equal(history->count, HISTORY_WITH_MESSAGES_MAX);
	assert_left_out(history, "the run is too long, so messages between nodes after 1.500000 s are omitted");
	history->count = HISTORY_MAX;
	see(history, OBSERVE_STEP_BEGIN, 2000000000);
	history->count = 0; /* there are no gaps */
	see(history, OBSERVE_STEP_END, 3000000000);
	assert_int_equal(history->count, 0);
	assert_left_out(history, "the run is too long, so all events after 2.000000 s are omitted");
	history_watcher.free(history_watcher.end(history));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(messages_end_first_and_then_all)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
