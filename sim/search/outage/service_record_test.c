/*
 * From what is seen of a run follows where each service was, when it was away and when twice, and who ended whom.
 */
#include "sim/search/outage/service_record.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

enum { ALFA, BRAVO };
enum { DB, IP };
enum { CUT_STEP = 2, LAST_STEP = 4 };

static struct cib_service services[] = {
	[DB] = {.id = "db", .kind = CIB_PROMOTABLE, .instances_max = 2, .promoted_max = 1},
	[IP] = {.id = "ip", .kind = CIB_SINGLE, .instances_max = 1},
};
static const struct outage_event events[] = {{.kind = OUTAGE_HALVES, .node = OUTAGE_NOBODY, .part = 1}};
static const struct outcome outcome = {.node_count = 2, .services = {.count = 2, .services = services}};
static const struct outcome_story story = {.event_count = 1, .events = events};
static const struct story_script script = {.steps = {CUT_STEP}, .last = LAST_STEP};
static bool is_over;
static const struct record_settings settings = {&outcome, &story, &script, &is_over};

static bool is_cut;

static bool reaches(const void *world, uint32_t node, uint32_t other)
{
	(void)world;
	return node == other || !is_cut;
}

static const struct world_view view = {.reaches = reaches};
static const struct step steps[LAST_STEP + 1];
static const struct scenario scenario = {.node_count = 2, .steps = steps, .step_count = LAST_STEP + 1};
static void *watching;

static void see(uint64_t second, struct observation seen)
{
	seen.time_ns = second * 1000000000;
	record_watcher.observe(watching, &view, &seen);
}

static void step_begins(uint64_t second, uint32_t step)
{
	see(second, (struct observation){.kind = OBSERVE_STEP_BEGIN, .step = step});
}

static void deed(uint64_t second, uint32_t node, const char *resource, enum resource_deed deed)
{
	see(second, (struct observation){.kind = OBSERVE_RESOURCE, .node = node, .text = resource, .number = deed});
}

static void network(uint64_t second, bool cut)
{
	is_cut = cut;
	see(second, (struct observation){.kind = OBSERVE_REACH});
}

/* db and ip run on alfa, bravo follows; at 10 s the story begins. */
static int begin(void **state)
{
	(void)state;
	watching = record_watcher.begin(&scenario, &settings);
	network(0, false);
	for (uint32_t node = ALFA; node <= BRAVO; node++)
		deed(1, node, "db", RESOURCE_RUNS);
	deed(2, ALFA, "db", RESOURCE_PROMOTED);
	deed(3, ALFA, "ip", RESOURCE_STARTS);
	deed(4, ALFA, "ip", RESOURCE_RUNS);
	step_begins(10, CUT_STEP);
	return 0;
}

static struct outcome_play *finish(uint64_t second)
{
	step_begins(second, LAST_STEP);
	return record_watcher.end(watching);
}

static void both_sides_of_a_split_have_it(void **state)
{
	struct outcome_play *play;

	(void)state;
	network(10, true);
	deed(18, BRAVO, "db", RESOURCE_PROMOTES);
	deed(19, BRAVO, "db", RESOURCE_PROMOTED);
	deed(20, BRAVO, "ip", RESOURCE_STARTS);
	network(60, false);
	deed(62, BRAVO, "ip", RESOURCE_STOPPED);
	play = finish(90);
	assert_int_equal(play->twice_count, 2);
	assert_int_equal(play->twices[0].service, DB);
	assert_int_equal(play->twices[0].from_ns, 18000000000);
	assert_true(play->twices[0].lasts);
	assert_int_equal(play->twices[1].service, IP);
	assert_int_equal(play->twices[1].nodes, 3);
	assert_int_equal(play->twices[1].until_ns, 62000000000);
	assert_false(play->twices[1].lasts);
	assert_int_equal(play->away_count, 0);
	assert_int_equal(play->end_ns, 90000000000);
	assert_int_equal(outcome_where(play, IP, false, 30000000000), 3);
	assert_int_equal(outcome_where(play, IP, false, 70000000000), 1);
	assert_int_equal(play->stale_count, 1); /* bravo lacks what alfa wrote since the cut */
	assert_int_equal(play->stales[0].service, DB);
	record_watcher.free(play);
}

static void a_follower_goes_on_with_all_data(void **state)
{
	struct outcome_play *play;

	(void)state;
	is_cut = true; /* nobody reaches a node that is down */
	see(20, (struct observation){.kind = OBSERVE_NODE_DOWN, .node = ALFA});
	see(20, (struct observation){.kind = OBSERVE_POWER_LOST, .node = ALFA});
	deed(30, BRAVO, "db", RESOURCE_PROMOTED);
	is_cut = false;
	see(40, (struct observation){.kind = OBSERVE_NODE_UP, .node = ALFA});
	see(40, (struct observation){.kind = OBSERVE_RING, .node = ALFA});
	deed(50, ALFA, "db", RESOURCE_STARTS);
	deed(51, ALFA, "db", RESOURCE_RUNS);
	deed(60, BRAVO, "db", RESOURCE_DEMOTED);
	deed(61, ALFA, "db", RESOURCE_PROMOTES);
	deed(62, ALFA, "db", RESOURCE_PROMOTED);
	play = finish(90);
	assert_int_equal(play->stale_count, 0);
	assert_false(play->downs[0].fenced);
	record_watcher.free(play);
}

static void a_fenced_node_has_nothing(void **state)
{
	struct outcome_play *play;

	(void)state;
	see(20,
	    (struct observation){.kind = OBSERVE_FENCED, .node = ALFA, .number = POWER_CYCLE, .context = 1 + BRAVO});
	see(20, (struct observation){.kind = OBSERVE_POWER_LOST, .node = ALFA});
	deed(22, BRAVO, "ip", RESOURCE_STARTS);
	deed(23, BRAVO, "ip", RESOURCE_RUNS);
	see(40, (struct observation){.kind = OBSERVE_NODE_UP, .node = ALFA});
	play = finish(90);
	assert_int_equal(play->down_count, 1);
	assert_true(play->downs[0].fenced);
	assert_int_equal(play->downs[0].by, BRAVO);
	assert_int_equal(play->downs[0].until_ns, 40000000000);
	assert_int_equal(play->away_count, 2);
	assert_int_equal(play->aways[0].service, DB);
	assert_true(play->aways[0].lasts);
	assert_int_equal(play->aways[1].until_ns, 23000000000); /* a start serves nobody */
	assert_int_equal(play->twice_count, 0);
	record_watcher.free(play);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(both_sides_of_a_split_have_it, begin),
		cmocka_unit_test_setup(a_follower_goes_on_with_all_data, begin),
		cmocka_unit_test_setup(a_fenced_node_has_nothing, begin),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
