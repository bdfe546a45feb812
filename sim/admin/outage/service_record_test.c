/* Placements, downtime, overlaps and fencing are derived from the observations of a run. */
#include "sim/admin/outage/service_record.h"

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
static const struct outage_event events[] = {{.kind = OUTAGE_EVEN_SPLIT, .node = OUTAGE_NONE, .partition = 1}};
static const struct outcome outcome = {
	.node_count = 2, .nodes = {"alfa", "alfa2"}, .services = {.count = 2, .services = services}};
static const struct outcome_sequence sequence = {.event_count = 1, .events = events};
static const struct sequence_script script = {.steps = {CUT_STEP}, .last = LAST_STEP};
static bool is_over;
static const struct record_settings settings = {&outcome, &sequence, &script, &is_over};

static bool is_cut;

static bool reaches(const void *, uint32_t node, uint32_t other)
{
	return node == other || !is_cut;
}

static const struct world_view view = {.reaches = reaches};
static const struct step steps[LAST_STEP + 1];
static const struct scenario scenario = {.node_count = 2, .steps = steps, .step_count = LAST_STEP + 1};
static void *watching;

static void observe(uint64_t second, struct observation seen)
{
	seen.time_ns = second * 1000000000;
	record_watcher.observe(watching, &view, &seen);
}

static void step_begins(uint64_t second, uint32_t step)
{
	observe(second, (struct observation){.kind = OBSERVE_STEP_BEGIN, .step = step});
}

static void operation(uint64_t second, uint32_t node, const char *resource, enum resource_deed operation)
{
	observe(second,
		(struct observation){.kind = OBSERVE_RESOURCE, .node = node, .text = resource, .number = operation});
}

static void network(uint64_t second, bool cut)
{
	is_cut = cut;
	observe(second, (struct observation){.kind = OBSERVE_REACH});
}

/* db and ip run on alfa, with a replica on bravo. The sequence starts at 10 s. */
static int begin(void **)
{
	watching = record_watcher.begin(&scenario, &settings);
	network(0, false);
	for (uint32_t node = ALFA; node <= BRAVO; node++)
		operation(1, node, "db", RESOURCE_RUNS);
	operation(2, ALFA, "db", RESOURCE_PROMOTED);
	operation(3, ALFA, "ip", RESOURCE_STARTS);
	operation(4, ALFA, "ip", RESOURCE_RUNS);
	step_begins(10, CUT_STEP);
	return 0;
}

static struct outcome_run *finish(uint64_t second)
{
	step_begins(second, LAST_STEP);
	return record_watcher.end(watching);
}

static void a_split_causes_an_overlap(void **)
{
	struct outcome_run *run;

	network(10, true);
	operation(18, BRAVO, "db", RESOURCE_PROMOTES);
	operation(19, BRAVO, "db", RESOURCE_PROMOTED);
	operation(20, BRAVO, "ip", RESOURCE_STARTS);
	network(60, false);
	operation(62, BRAVO, "ip", RESOURCE_STOPPED);
	run = finish(90);
	assert_int_equal(run->overlap_count, 2);
	assert_int_equal(run->overlaps[0].service, DB);
	assert_int_equal(run->overlaps[0].from_ns, 18000000000);
	assert_true(run->overlaps[0].persists);
	assert_int_equal(run->overlaps[1].service, IP);
	assert_int_equal(run->overlaps[1].nodes, 3);
	assert_int_equal(run->overlaps[1].until_ns, 62000000000);
	assert_false(run->overlaps[1].persists);
	assert_int_equal(run->downtime_count, 0);
	assert_int_equal(run->end_ns, 90000000000);
	assert_int_equal(outcome_where(run, IP, false, 30000000000), 3);
	assert_int_equal(outcome_where(run, IP, false, 70000000000), 1);
	assert_int_equal(run->stale_count, 1); /* bravo lacks alfa's writes since the split */
	assert_int_equal(run->stales[0].service, DB);
	record_watcher.free(run);
}

static void the_restart_of_a_node_that_is_up_has_no_effect(void **)
{
	static const struct outage_event returns[] = {{.kind = OUTAGE_RETURN, .node = ALFA},
						      {.kind = OUTAGE_RETURN, .node = BRAVO}};
	static const struct outcome_sequence both = {.event_count = 2, .events = returns};
	static const struct sequence_script in_turn = {.steps = {1, 2}, .last = LAST_STEP};
	const struct record_settings with_returns = {&outcome, &both, &in_turn, &is_over};
	struct outcome_run *run;

	watching = record_watcher.begin(&scenario, &with_returns);
	for (uint32_t node = ALFA; node <= BRAVO; node++)
		observe(1, (struct observation){.kind = OBSERVE_POWER_LOST, .node = node});
	observe(2, (struct observation){.kind = OBSERVE_NODE_UP, .node = BRAVO});
	step_begins(10, 1);
	step_begins(20, 2);
	run = finish(30);
	assert_true(outcome_had_effect(run, 0));
	assert_false(outcome_had_effect(run, 1));
	record_watcher.free(run);
}

static void failover_to_a_current_replica_is_not_stale(void **)
{
	struct outcome_run *run;

	is_cut = true; /* a node that is down is unreachable */
	observe(20, (struct observation){.kind = OBSERVE_NODE_DOWN, .node = ALFA});
	observe(20, (struct observation){.kind = OBSERVE_POWER_LOST, .node = ALFA});
	operation(30, BRAVO, "db", RESOURCE_PROMOTED);
	is_cut = false;
	observe(40, (struct observation){.kind = OBSERVE_NODE_UP, .node = ALFA});
	observe(40, (struct observation){.kind = OBSERVE_RING, .node = ALFA});
	operation(50, ALFA, "db", RESOURCE_STARTS);
	operation(51, ALFA, "db", RESOURCE_RUNS);
	operation(60, BRAVO, "db", RESOURCE_DEMOTED);
	operation(61, ALFA, "db", RESOURCE_PROMOTES);
	operation(62, ALFA, "db", RESOURCE_PROMOTED);
	run = finish(90);
	assert_int_equal(run->stale_count, 0);
	assert_false(run->power_offs[0].fenced);
	record_watcher.free(run);
}

static void fencing_ends_all_placements(void **)
{
	struct outcome_run *run;

	observe(20, (struct observation){
			    .kind = OBSERVE_FENCED, .node = ALFA, .number = POWER_CYCLE, .context = 1 + BRAVO});
	observe(20, (struct observation){.kind = OBSERVE_POWER_LOST, .node = ALFA});
	operation(22, BRAVO, "ip", RESOURCE_STARTS);
	operation(23, BRAVO, "ip", RESOURCE_RUNS);
	observe(40, (struct observation){.kind = OBSERVE_NODE_UP, .node = ALFA});
	run = finish(90);
	assert_int_equal(run->power_off_count, 1);
	assert_true(run->power_offs[0].fenced);
	assert_int_equal(run->power_offs[0].by, BRAVO);
	assert_int_equal(run->power_offs[0].until_ns, 40000000000);
	assert_int_equal(run->downtime_count, 2);
	assert_int_equal(run->downtimes[0].service, DB);
	assert_true(run->downtimes[0].persists);
	assert_int_equal(run->downtimes[1].until_ns, 23000000000); /* down until the start has finished */
	assert_int_equal(run->overlap_count, 0);
	record_watcher.free(run);
}

static void pacemaker_logs(const char *text)
{
	observe(30, (struct observation){.kind = OBSERVE_LOG, .node = BRAVO, .text = text});
}

static void the_last_reason_of_the_scheduler_is_kept(void **)
{
	struct outcome_run *run;

	pacemaker_logs("pacemaker-schedulerd info: Resource db:1 cannot run anywhere");
	pacemaker_logs("pacemaker-schedulerd info: Resource ip cannot run anywhere");
	pacemaker_logs("pacemaker-schedulerd notice: Actions: Stop       ip     (  alfa )  due to node availability");
	pacemaker_logs("pacemaker-schedulerd info: Leave   ip (Stopped)");
	pacemaker_logs("pacemaker-controld info: Resource ip cannot run anywhere");
	pacemaker_logs("pacemaker-schedulerd warning: Cluster node alfa will be fenced: ip failed there");
	run = finish(90);
	assert_int_equal(run->reason_count, 3);
	assert_int_equal(run->reasons[0].service, DB);
	assert_string_equal(run->reasons[1].text, "Stop ip ( alfa ) due to node availability");
	assert_int_equal(run->reasons[2].service, OUTAGE_NONE);
	record_watcher.free(run);
}

static void a_fencing_is_confirmed_once(void **)
{
	struct outcome_run *run;

	pacemaker_logs("pacemaker-controld notice: Peer alfa was not terminated (reboot) by alfa2: Timer expired");
	for (uint32_t i = 0; i < 2; i++)
		pacemaker_logs("pacemaker-controld notice: Peer alfa2 was terminated (reboot) by alfa: OK");
	run = finish(90);
	assert_int_equal(run->confirmation_count, 1);
	assert_int_equal(run->confirmations[0].node, BRAVO);
	assert_true(outcome_stayed_up(run, &run->confirmations[0]));
	record_watcher.free(run);
}

static void runs_are_sorted_by_seed(void **)
{
	struct outcome_run finished[] = {{.seed = 1}, {.seed = 3, .end_ns = 30}, {.seed = 2}};
	struct outcome_sequence both[] = {{.runs = NULL}, {.runs = finished, .run_count = 3}};

	outcome_sort_runs(&(struct outcome){.sequences = both, .sequence_count = 2});
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(finished[i].seed, i + 1);
	assert_int_equal(finished[2].end_ns, 30);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_restart_of_a_node_that_is_up_has_no_effect),
		cmocka_unit_test_setup(a_split_causes_an_overlap, begin),
		cmocka_unit_test_setup(failover_to_a_current_replica_is_not_stale, begin),
		cmocka_unit_test_setup(the_last_reason_of_the_scheduler_is_kept, begin),
		cmocka_unit_test_setup(a_fencing_is_confirmed_once, begin),
		cmocka_unit_test_setup(fencing_ends_all_placements, begin),
		cmocka_unit_test(runs_are_sorted_by_seed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
