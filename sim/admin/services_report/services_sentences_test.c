/* Each sentence of the report holds for the run that it describes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/admin/services_report/services_report.h"

#define S(seconds) ((seconds) * 1000000000ull)
#define NONE OUTAGE_NONE
#define END S(200)

enum { A, B, C, D, E, F };
enum { IP, DB, WEB, DNS };

/* One sequence with one run. Its events occur at 60, 120 and 160 s. Each list ends with the first zeroed entry. */
struct sample {
	uint32_t nodes; /* 0: two */
	uint32_t event_count;
	struct outage_event events[3];
	struct outcome_placement placements[8];
	struct outcome_downtime downtimes[4];
	struct outcome_overlap overlaps[2];
	struct outcome_power_off power_offs[5];
	struct outcome_confirmation confirmations[2];
	uint32_t inquorate_events, void_events;
	enum lone_node lone_node;
	enum pair_quorum pair_quorum;
	bool is_unfenced;
	bool has_trial; /* that has shown the first change to help */
	struct cib_element *root;
	struct cib_note note;
};

static struct cib_service services[] = {
	[IP] = {.id = "ip", .agent = "ocf:x:y", .top = "ip", .instances_max = 1, .monitor_ms = 1000},
	[DB] = {.id = "db", .agent = "ocf:x:y", .top = "db", .instances_max = 1, .colocation = 1},
	[WEB] = {.id = "web", .agent = "ocf:x:y", .top = "webs", .kind = CIB_CLONE, .colocation = 2},
	[DNS] = {.id = "dns", .agent = "ocf:x:y", .top = "dnss", .kind = CIB_CLONE, .colocation = 3},
};

#define SPLIT .event_count = 2, .events = {{OUTAGE_EVEN_SPLIT, NONE, NONE, 0, 1}, {OUTAGE_HEAL, NONE, NONE, 0, 0}}
#define CRASH .event_count = 2, .events = {{OUTAGE_CRASH, A, NONE, 0, 0}, {OUTAGE_RETURN, A, NONE, 0, 0}}
#define ONE_BACK                                                                                               \
	.event_count = 2, .events = {{OUTAGE_POWER_LOSS, NONE, NONE, 0, 0}, {OUTAGE_ONE_BACK, B, NONE, 0, 0}}, \
	.placements = {{IP, A, S(10), S(60), false}}, .downtimes = {{IP, S(60), END, true}},                   \
	.power_offs = {{A, S(60), END, false, NONE, true}, {B, S(60), S(120), false, NONE, false}}
#define FAILS(node, service) .event_count = 1, .events = {{OUTAGE_SERVICE_FAILS, node, service, 3, 0}}
#define USED(list, count, field)         \
	while ((list)[count].field != 0) \
	(count)++

/* The report as text, on one line. */
static char *report_of(struct sample *sample)
{
	static struct cib_element empty = {.name = "cib"};
	uint64_t event_ns[] = {S(60), S(120), S(160)};
	struct outcome_run run = {.end_ns = END,
				  .event_ns = event_ns,
				  .inquorate_events = sample->inquorate_events,
				  .void_events = sample->void_events,
				  .placements = sample->placements,
				  .downtimes = sample->downtimes,
				  .overlaps = sample->overlaps,
				  .power_offs = sample->power_offs,
				  .confirmations = sample->confirmations};
	struct outcome_sequence sequence = {"one", sample->event_count, sample->events, "", 1, &run, NONE};
	const struct outcome outcome = {.conf_path = "corosync.conf",
					.cib_path = "cib.xml",
					.node_count = sample->nodes ? sample->nodes : 2,
					.nodes = {"a", "b", "c", "d", "e", "f"},
					.cib = {.root = sample->root ? sample->root : &empty,
						.note_count = sample->note.code != NULL,
						.notes = &sample->note},
					.services = {.count = 4, .colocation_count = 4, .services = services},
					.fences = !sample->is_unfenced,
					.lone_node = sample->lone_node,
					.pair_quorum = sample->pair_quorum,
					.sequence_count = 1,
					.sequences = &sequence};
	struct outage_analysis analysis;
	struct doc_node *doc;
	char *text, *end;
	size_t size;
	FILE *file = open_memstream(&text, &size);

	USED(sample->placements, run.placement_count, until_ns);
	USED(sample->downtimes, run.downtime_count, until_ns);
	USED(sample->overlaps, run.overlap_count, until_ns);
	USED(sample->power_offs, run.power_off_count, until_ns);
	USED(sample->confirmations, run.confirmation_count, at_ns);
	analysis_make(&analysis, &outcome);
	if (sample->has_trial)
		analysis.findings[0].trial = ADVICE_HELPS;
	doc = services_document(&analysis);
	doc_write_text(doc, false, file);
	assert_int_equal(fclose(file), 0);
	doc_free(doc);
	analysis_free(&analysis);
	end = text;
	for (const char *at = text; *at != '\0'; at++)
		if (*at != ' ' && *at != '\n')
			*end++ = *at;
		else if (end > text && end[-1] != ' ')
			*end++ = ' ';
	*end = '\0';
	return text;
}

static void expect(struct sample *sample, bool wanted, const char *phrase)
{
	char *text = report_of(sample);

	if ((strstr(text, phrase) != NULL) != wanted)
		fail_msg("%s \"%s\" in: %s", wanted ? "no" : "unexpected", phrase, text);
	free(text);
}

/* Gives the sample a CIB with this one resource. */
static struct cib_element *add_primitive(struct reading *reading, struct sample *sample, const char *id)
{
	struct cib_element *primitive;

	sample->root = cib_add(reading, NULL, "cib", 0);
	primitive =
		cib_add(reading, cib_add(reading, cib_add(reading, sample->root, "configuration", 0), "resources", 0),
			"primitive", 0);
	cib_set(reading, primitive, "id", id);
	return primitive;
}

static void a_downtime_ends_with_its_fault_or_outlasts_it(void **)
{
	struct sample sample = {SPLIT, .placements = {{IP, A, S(10), S(65), false}, {IP, A, S(124), END, false}},
				.downtimes = {{IP, S(65), S(125), false}}};

	expect(&sample, true, "ip is down until the network heals");
	expect(&sample, true, "and the network heals back after 5 s");
	sample.downtimes[0] = (struct outcome_downtime){IP, S(65), END, true};
	expect(&sample, true, "ip is down and does not recover automatically, even after the network heals");
}

static void an_overlap_can_outlast_the_split(void **)
{
	struct sample sample = {SPLIT, .placements = {{IP, A, S(10), END, false}, {IP, B, S(70), END, false}},
				.overlaps = {{IP, 3, S(70), END, true}}};

	expect(&sample, true, "ip runs on a and b at the same time, even after the network heals");
}

static void the_node_after_an_overlap_is_chance(void **)
{
	struct sample sample = {SPLIT,
				.placements = {{IP, A, S(10), S(122), false},
					       {IP, B, S(70), S(122), false},
					       {IP, B, S(127), END, false}},
				.overlaps = {{IP, 3, S(70), S(122), false}},
				.downtimes = {{IP, S(122), S(127), false}}};

	expect(&sample, true, "and the network heals down 5 s");
	expect(&sample, false, "then on b");
}

static void a_reset_after_a_crash_is_not_blamed_on_the_network(void **)
{
	struct sample sample = {CRASH, .nodes = 3,
				.placements = {{IP, A, S(10), S(60), false}, {IP, A, S(130), END, false}},
				.downtimes = {{IP, S(60), S(131), false}},
				.power_offs = {{A, S(60), S(120), false, NONE, false},
					       {B, S(70), S(90), true, NONE, false},
					       {C, S(70), S(90), true, NONE, false}}};

	expect(&sample, true, "sbd resets b and c, and nothing runs until the crashed node is restarted");
}

static void a_node_that_fencing_has_rebooted_is_not_restarted(void **)
{
	struct sample sample = {
		.nodes = 3,
		.event_count = 3,
		.void_events = 4,
		.events = {{OUTAGE_CRASH, A, NONE, 0, 0},
			   {OUTAGE_CRASH, C, NONE, 0, 0},
			   {OUTAGE_RETURN, A, NONE, 0, 0}},
		.placements = {{IP, C, S(10), S(120), false}},
		.downtimes = {{IP, S(120), END, true}},
		.power_offs = {{A, S(60), S(90), false, NONE, false}, {C, S(120), END, false, NONE, true}}};

	expect(&sample, true, "ip is down and does not recover automatically");
	expect(&sample, false, "a is restarted");
	sample.power_offs[0].until_ns = S(160);
	sample.void_events = 0;
	expect(&sample, true, "even after a is restarted");
}

static void three_nodes_that_are_fenced_once_are_no_loop(void **)
{
	struct sample sample = {SPLIT, .nodes = 6, .placements = {{IP, A, S(10), END, false}},
				.power_offs = {{D, S(70), S(90), true, A, false},
					       {E, S(72), S(92), true, A, false},
					       {F, S(74), S(94), true, A, false}}};

	expect(&sample, true, "d, e and f are fenced");
	expect(&sample, false, "REPEATEDLY");
}

static void an_odd_number_of_nodes_does_not_split_evenly(void **)
{
	struct sample sample = {SPLIT, .nodes = 5, .placements = {{IP, A, S(10), END, false}}};

	expect(&sample, true, "the network splits into 2 and 3 nodes");
}

static void an_idle_node_that_cannot_be_fenced_is_in_the_summary(void **)
{
	struct sample sample = {CRASH, .placements = {{IP, B, S(10), END, false}},
				.note = {.code = "not-fenced", .id = "a", .text = "", .cause = ""}};

	expect(&sample, true, "Summary CANNOT BE FENCED: a.");
}

static void a_fence_loop_has_no_single_downtime(void **)
{
	struct sample sample = {
		SPLIT, .placements = {{IP, A, S(10), S(100), false}, {IP, B, S(101), END, false}},
		.downtimes = {{IP, S(100), S(102), false}},
		.power_offs = {{B, S(70), S(90), true, A, false}, {A, S(100), S(120), true, B, false}}};

	expect(&sample, true, "the network splits FENCE LOOP");
	expect(&sample, true, "ALL NODES are fenced in turn");
	expect(&sample, true, "10 s a fences b 30 s b boots 40 s b fences a");
}

static void fencing_that_leaves_a_node_up_is_listed(void **)
{
	struct sample sample = {SPLIT, .placements = {{IP, B, S(10), S(125), false}, {IP, A, S(71), END, false}},
				.overlaps = {{IP, 3, S(71), S(125), false}}, .confirmations = {{B, S(70)}}};

	expect(&sample, true, "a | b: b is counted as fenced, but not powered off No fencing delay favors either");
	expect(&sample, true, "10 s b counts as fenced, but is not powered off");
	sample.note = (struct cib_note){.kind = CIB_CHANGED, .code = "fabric-fencing", .id = "scsi", .text = ""};
	expect(&sample, true, "a | b: b is fenced from the storage, but not powered off");
	sample.confirmations[0].at_ns = 0;
	expect(&sample, true, "a | b: no node is fenced");
}

static void fencing_is_blamed_only_if_it_failed(void **)
{
	struct sample sample = {CRASH, .placements = {{IP, A, S(10), S(60), false}},
				.downtimes = {{IP, S(60), END, true}},
				.power_offs = {{A, S(60), S(120), false, NONE, false}}};

	expect(&sample, true, "no device did so");
	sample.confirmations[0] = (struct outcome_confirmation){A, S(70)};
	expect(&sample, false, "no device did so");
	expect(&sample, true, "10 s a counts as fenced");
}

static void a_bmc_loses_power_with_its_node(void **)
{
	struct reading reading = {0};
	struct sample sample = {.event_count = 2,
				.events = {{OUTAGE_FENCING_SILENT, NONE, NONE, 0, 0}, {OUTAGE_CRASH, A, NONE, 0, 0}},
				.placements = {{IP, A, S(10), S(120), false}},
				.downtimes = {{IP, S(120), END, true}},
				.root = cib_add(&reading, NULL, "cib", 0)};
	struct cib_element *device = cib_add(&reading, sample.root, "primitive", 0);

	cib_set(&reading, device, "id", "fence");
	cib_set(&reading, device, "class", "stonith");
	cib_set(&reading, device, "type", "fence_idrac");
	expect(&sample, true, "If a or b loses power together with the BMC that fences it, fencing fails");
	expect(&sample, true, "Its BMC cannot do that if it shares the node's power supply, and no other");
	cib_set(&reading, device, "type", "fence_azure_arm");
	expect(&sample, false, "BMC");
	arena_free(reading.arena.blocks);
}

static void a_lone_node_that_has_fenced_does_not_wait(void **)
{
	struct sample sample = {ONE_BACK};

	expect(&sample, true, "b waits until it has fenced the other node");
	expect(&sample, true, "After a power outage, b alone does not restore");
	sample.confirmations[0] = (struct outcome_confirmation){A, S(150)};
	expect(&sample, false, "stonith_admin");
}

static void only_the_clone_that_restarts_is_named(void **)
{
	struct sample sample = {CRASH, .placements = {{WEB, B, S(10), S(70), false},
						      {DNS, B, S(10), END, false},
						      {WEB, B, S(72), END, false}}};

	expect(&sample, true, "when a crashes, web restarts on b, which is healthy.");
}

static void the_downtime_of_a_crash_omits_nothing_silently(void **)
{
	struct sample sample = {CRASH,
				.placements = {{IP, A, S(10), S(60), false},
					       {DB, A, S(10), S(60), false},
					       {IP, B, S(67), END, false}},
				.downtimes = {{IP, S(60), S(68), false}, {DB, S(60), END, true}}};

	expect(&sample, true, "What does fail over after a crash is down for 8 s.");
}

static void a_recovery_that_waits_for_the_reboot_is_no_failover(void **)
{
	struct sample sample = {CRASH,
				.placements = {{IP, A, S(10), S(60), false},
					       {DB, B, S(10), S(94), false},
					       {DB, A, S(95), END, false},
					       {IP, B, S(95), END, false}},
				.downtimes = {{IP, S(60), S(96), false}, {DB, S(94), S(96), false}},
				.power_offs = {{A, S(60), S(90), false, NONE, false}}, .confirmations = {{A, S(70)}}};

	expect(&sample, true, "NO FAILOVER for ip:");
	sample.placements[1].until_ns = S(89); /* the reaction was still under way */
	expect(&sample, false, "NO FAILOVER for ip");
}

static void a_resource_that_moves_and_returns_did_not_restart_in_place(void **)
{
	struct sample sample = {FAILS(NONE, IP),
				.placements = {{IP, A, S(10), S(60), false},
					       {IP, B, S(70), S(130), false},
					       {IP, A, S(131), END, false}},
				.downtimes = {{IP, S(60), S(71), false}, {IP, S(130), S(132), false}}};

	expect(&sample, true, "a resource fails 3 times down 13 s in total");
	expect(&sample, false, "still on the same node");
}

static void a_failure_timeout_may_still_bring_recovery(void **)
{
	struct reading reading = {0};
	struct sample sample = {FAILS(NONE, IP), .placements = {{IP, A, S(10), S(60), false}},
				.downtimes = {{IP, S(60), END, true}}, .root = cib_add(&reading, NULL, "cib", 0)};
	struct cib_element *configuration = cib_add(&reading, sample.root, "configuration", 0);

	cib_set(&reading, cib_add(&reading, cib_add(&reading, configuration, "resources", 0), "primitive", 0), "id",
		"ip");
	expect(&sample, true, "ip is down and does not recover automatically");
	cib_set_pair(&reading, cib_add(&reading, configuration, "rsc_defaults", 0), "meta_attributes",
		     "failure-timeout", "10min");
	expect(&sample, true, "ip is down at least until the failure-timeout of 600 s expires");
	sample.downtimes[0] = (struct outcome_downtime){IP, S(60), S(65), false};
	cib_set_pair(&reading, cib_child(configuration, "rsc_defaults"), "meta_attributes", "migration-threshold",
		     "5");
	expect(&sample, true, "migration-threshold (here: 5; the failure-timeout of 10min resets the count)");
	cib_set_pair(&reading, cib_child(configuration, "rsc_defaults"), "meta_attributes", "migration-threshold",
		     "0");
	expect(&sample, true, "(here: 0, which means no limit)");
	arena_free(reading.arena.blocks);
}

static void a_resource_that_starts_only_after_a_failure_is_named(void **)
{
	struct sample sample = {CRASH, .placements = {{IP, B, S(10), END, false}, {DB, B, S(70), S(130), false}},
				.downtimes = {{DB, S(60), S(71), false}, {DB, S(130), END, true}}};

	expect(&sample, true, "NOT RUNNING until some failure occurs: db.");
	expect(&sample, false, "CAN STAY DOWN");
}

static void a_group_moves_or_stays_when_a_clone_fails_on_its_node(void **)
{
	struct sample sample = {FAILS(A, WEB), .placements = {{IP, A, S(10), END, false},
							      {WEB, A, S(10), S(60), false},
							      {WEB, B, S(10), END, false}}};

	expect(&sample, true, "web fails 3 times on its node does not move -");
	sample.events[0].kind = OUTAGE_DISCONNECT;
	expect(&sample, true, "Does not leave a node that loses connectivity: ip.");
	sample.events[0].kind = OUTAGE_SERVICE_FAILS;
	sample.placements[0].until_ns = S(70);
	sample.placements[3] = (struct outcome_placement){IP, B, S(70), END, false};
	sample.downtimes[0] = (struct outcome_downtime){IP, S(70), S(71), false};
	expect(&sample, true, "web fails 3 times on its node down 1 s, then on b");
	sample.events[0] = (struct outage_event){OUTAGE_DISCONNECT, A, WEB, 0, 0};
	expect(&sample, true, "web loses connectivity on its node down 1 s, then on b");
	sample.events[0].node = B;
	expect(&sample, false, "on its node");
}

static void a_shutdown_that_leaves_a_group_down_is_no_finding(void **)
{
	struct sample sample = {.event_count = 1,
				.events = {{OUTAGE_SHUTDOWN, A, NONE, 0, 0}},
				.placements = {{IP, A, S(10), S(61), false}},
				.downtimes = {{IP, S(60), END, true}}};

	expect(&sample, true, "its node is shut down STAYS DOWN");
	expect(&sample, true, "A clean shutdown of a node can leave ip down.");
	expect(&sample, false, "All resources recovered");
	expect(&sample, false, "shutdown-lock");
	expect(&sample, false, "Findings");
	sample.placements[1] = (struct outcome_placement){IP, B, S(61), END, false};
	sample.downtimes[0] = (struct outcome_downtime){IP, S(60), S(62), false};
	expect(&sample, true, "its node is shut down down 2 s, then on b");
	expect(&sample, false, "can leave");
}

static void frozen_halves_are_named(void **)
{
	struct reading reading = {0};
	struct sample sample = {SPLIT, .nodes = 4, .placements = {{IP, A, S(10), END, false}},
				.root = cib_add(&reading, NULL, "cib", 0)};
	struct cib_element *configuration = cib_add(&reading, sample.root, "configuration", 0);

	cib_set_pair(&reading, cib_add(&reading, configuration, "crm_config", 0), "cluster_property_set",
		     "no-quorum-policy", "freeze");
	expect(&sample, false, "neither side has quorum");
	sample.inquorate_events = 1;
	expect(&sample, true, "neither side has quorum");
	sample.power_offs[0] = (struct outcome_power_off){A, S(70), S(90), true, NONE, false};
	expect(&sample, false, "resources keep running");
	arena_free(reading.arena.blocks);
}

static void a_recovery_after_a_needless_restart_is_not_owed_to_it(void **)
{
	struct sample sample = {
		CRASH, .void_events = 2, .placements = {{IP, A, S(10), S(60), false}, {IP, B, S(70), END, false}},
		.downtimes = {{IP, S(60), S(140), false}}, .power_offs = {{A, S(60), S(90), false, NONE, false}}};

	expect(&sample, true, "its node crashes down 80 s, then on b");
	expect(&sample, false, "that node returns");
	expect(&sample, false, "is restarted");
}

static void a_slow_takeover_that_the_reboot_interrupts_is_a_failover(void **)
{
	struct sample sample = {
		CRASH, .void_events = 2,
		.placements = {{IP, A, S(10), S(60), false},
			       {DB, A, S(10), S(60), false},
			       {IP, B, S(70), S(111), false},
			       {IP, A, S(111), END, false},
			       {DB, A, S(151), END, false}},
		.downtimes = {{IP, S(60), S(110), false}, {DB, S(60), S(152), false}, {IP, S(111), S(151), false}},
		.power_offs = {{A, S(60), S(90), false, NONE, false}}};

	services[DB].colocation = 0;
	expect(&sample, false, "NO FAILOVER");
	expect(&sample, true, "Moves back");
	services[DB].barred_nodes = 1u << B;
	expect(&sample, true, "NO FAILOVER");
	services[DB].barred_nodes = 0;
	services[DB].colocation = 1;
}

static void a_crash_of_another_node_counts_in_the_summary(void **)
{
	struct sample sample = {CRASH,
				.placements = {{IP, A, S(10), S(60), false},
					       {DB, B, S(10), S(70), false},
					       {IP, B, S(70), END, false}},
				.downtimes = {{IP, S(60), S(71), false}, {DB, S(70), END, true}}};

	expect(&sample, false, "A node crash causes");
	expect(&sample, true, "What does fail over after a crash is down for 11 s.");
}

static void a_lone_node_waits_for_the_right_reason(void **)
{
	struct sample sample = {ONE_BACK};

	expect(&sample, false, "BMC");
	expect(&sample, false, "IPMI");
	sample.note = (struct cib_note){.code = "startup-fencing", .id = "", .text = ""};
	expect(&sample, false, "until it has fenced");
	sample.nodes = 3;
	sample.inquorate_events = 3;
	expect(&sample, true, "With wait_for_all, a cluster that has been off has no quorum until all nodes are up");
	sample.lone_node = LONE_INQUORATE;
	expect(&sample, true, "One node out of 3 has no quorum");
}

static void a_race_without_a_reboot_is_not_blamed_on_one(void **)
{
	struct sample sample = {SPLIT, .lone_node = LONE_QUORATE, .placements = {{IP, A, S(10), S(70), false}},
				.downtimes = {{IP, S(70), END, true}},
				.power_offs = {{A, S(70), END, true, B, true}, {B, S(70), END, true, A, true}}};

	expect(&sample, true, "Cause: Each node fences the other");
	sample.has_trial = true;
	sample.pair_quorum = PAIR_NEEDS_BOTH;
	sample.note = (struct cib_note){.code = "no-quorum-policy", .id = "", .text = ""};
	expect(&sample, true, "a node without quorum fences too");
}

static void only_a_state_that_holds_resources_is_blamed(void **)
{
	struct cib_element state = {.name = "nvpair"};
	struct sample sample = {CRASH, .placements = {{IP, A, S(10), S(60), false}},
				.downtimes = {{IP, S(60), END, true}}, .confirmations = {{A, S(70)}},
				.note = {.code = "target-role", .id = "db", .text = "Held.", .temporary = &state}};

	expect(&sample, true, "Cause: votesim does not know the cause.");
	sample.note.code = "is-managed";
	expect(&sample, true, "A temporary state may be the cause (is-managed): Held.");
}

static void an_uneven_split_needs_no_tie_breaker(void **)
{
	struct sample sample = {SPLIT, .nodes = 5, .inquorate_events = 1,
				.placements = {{IP, A, S(10), S(70), false}}, .downtimes = {{IP, S(70), END, true}}};

	expect(&sample, false, "Neither partition has quorum");
	sample.nodes = 4;
	expect(&sample, true, "Neither partition has quorum");
}

static void the_on_fail_of_a_stop_is_named(void **)
{
	struct reading reading = {0};
	struct sample sample = {
		.event_count = 2,
		.events = {{OUTAGE_STOP_FAILS, NONE, IP, 0, 0}, {OUTAGE_SERVICE_FAILS, NONE, IP, 0, 0}},
		.placements = {{IP, A, S(10), END, false}},
		.downtimes = {{IP, S(120), END, true}}};
	struct cib_element *op = cib_add(
		&reading, cib_add(&reading, add_primitive(&reading, &sample, "ip"), "operations", 0), "op", 0);

	cib_set(&reading, op, "name", "stop");
	cib_set(&reading, op, "on-fail", "block");
	expect(&sample, true, "Its stop operation has on-fail=block");
	cib_set(&reading, op, "on-fail", "ignore");
	expect(&sample, true, "Its stop operation has on-fail=ignore");
	sample.overlaps[0] = (struct outcome_overlap){IP, 3, S(130), END, true};
	expect(&sample, true, "Its stop operation has on-fail=ignore");
	expect(&sample, false, "too late");
	arena_free(reading.arena.blocks);
}

static void an_undetected_failure_does_not_expire(void **)
{
	struct reading reading = {0};
	struct sample sample = {FAILS(NONE, DB), .placements = {{DB, A, S(10), S(60), false}},
				.downtimes = {{DB, S(60), END, true}}};

	cib_set_pair(&reading, add_primitive(&reading, &sample, "db"), "meta_attributes", "failure-timeout", "10min");
	expect(&sample, false, "failure-timeout");
	services[DB].new_monitor.is_second = true;
	expect(&sample, true, "the monitor of db is disabled");
	services[DB].new_monitor.is_second = false;
	arena_free(reading.arena.blocks);
}

static void a_move_at_the_threshold_is_explained(void **)
{
	struct reading reading = {0};
	struct sample sample = {FAILS(NONE, IP),
				.placements = {{IP, A, S(10), S(60), false}, {IP, B, S(70), END, false}},
				.downtimes = {{IP, S(60), S(71), false}}};
	struct cib_element *ip = add_primitive(&reading, &sample, "ip"), *op;

	cib_set_pair(&reading, ip, "meta_attributes", "migration-threshold", "4");
	expect(&sample, false, "ip leaves a node");
	cib_set_pair(&reading, ip, "meta_attributes", "migration-threshold", "3");
	expect(&sample, true, "migration-threshold of 3. Without a failure-timeout");
	expect(&sample, false, "critical=false");
	cib_set_pair(&reading, ip, "meta_attributes", "failure-timeout", "60s");
	expect(&sample, true, "When its failure-timeout of 60 s has expired");
	op = cib_add(&reading, cib_add(&reading, ip, "operations", 0), "op", 0);
	cib_set(&reading, op, "name", "monitor");
	cib_set(&reading, op, "interval", "10s");
	cib_set(&reading, op, "on-fail", "standby");
	expect(&sample, false, "ip leaves a node");
	arena_free(reading.arena.blocks);
}

static void a_resource_that_is_not_critical_stays_down(void **)
{
	struct reading reading = {0};
	struct sample sample = {FAILS(NONE, IP), .placements = {{IP, A, S(10), S(60), false}},
				.downtimes = {{IP, S(60), END, true}}};
	struct cib_element *ip = add_primitive(&reading, &sample, "ip");

	cib_set_pair(&reading, ip, "meta_attributes", "migration-threshold", "3");
	expect(&sample, true, "votesim does not know why.");
	cib_set_pair(&reading, ip, "meta_attributes", "critical", "false");
	expect(&sample, true, "With critical=false");
	arena_free(reading.arena.blocks);
}

static void a_resource_that_does_not_wait_for_fencing_is_named(void **)
{
	struct reading reading = {0};
	struct sample sample = {SPLIT, .placements = {{IP, A, S(10), END, false}, {IP, B, S(70), S(72), false}},
				.overlaps = {{IP, 3, S(70), S(72), false}}};
	struct cib_element *ip = add_primitive(&reading, &sample, "ip");

	cib_set_pair(&reading, ip, "meta_attributes", "requires", "fencing");
	expect(&sample, false, "With requires");
	cib_set_pair(&reading, ip, "meta_attributes", "requires", "quorum");
	expect(&sample, true, "With requires=quorum, Pacemaker starts ip without waiting for fencing.");
	arena_free(reading.arena.blocks);
}

static void a_move_for_capacity_is_not_blamed_on_stickiness(void **)
{
	struct reading reading = {0};
	struct sample sample = {CRASH, .nodes = 3,
				.placements = {{IP, B, S(10), S(70), false}, {IP, C, S(70), END, false}},
				.downtimes = {{IP, S(70), S(71), false}}};

	cib_set_pair(&reading, add_primitive(&reading, &sample, "ip"), "utilization", "cpu", "1");
	expect(&sample, false, "Whatever its stickiness");
	cib_set_pair(&reading, cib_add(&reading, sample.root->first, "crm_config", 0), "cluster_property_set",
		     "placement-strategy", "balanced");
	expect(&sample, true, "Whatever its stickiness");
	arena_free(reading.arena.blocks);
}

static void existing_devices_are_enabled_with_a_warning_if_they_unfence(void **)
{
	struct reading reading = {0};
	struct sample sample = {SPLIT,
				.is_unfenced = true,
				.placements = {{IP, A, S(10), END, false}, {IP, B, S(70), END, false}},
				.overlaps = {{IP, 3, S(70), END, true}},
				.note = {.code = "stonith-enabled", .id = "", .text = ""},
				.has_trial = true};
	struct cib_element *device = add_primitive(&reading, &sample, "fence");

	expect(&sample, true, "--try fencing");
	cib_set(&reading, device, "class", "stonith");
	expect(&sample, true,
	       "stonith-enabled=true, with a working fencing device for each node. Set pcmk_delay_base=a:10s on "
	       "fence");
	expect(&sample, true, "--try 'property stonith-enabled=true' --try 'delay a=10'");
	expect(&sample, false, "RESTARTS EVERY RESOURCE");
	cib_set(&reading, device, "type", "fence_mpath");
	expect(&sample, true, "fence unfences nodes, so any change of it RESTARTS EVERY RESOURCE");
	cib_set(&reading, device, "type", "fence_ipmilan");
	cib_set_pair(&reading, device, "meta_attributes", "provides", "unfencing");
	expect(&sample, true, "RESTARTS EVERY RESOURCE");
	arena_free(reading.arena.blocks);
}

static void fencing_settings_without_effect_are_not_quoted(void **)
{
	struct reading reading = {0};
	struct sample sample = {SPLIT, .placements = {{IP, A, S(10), END, false}},
				.power_offs = {{B, S(70), S(90), true, A, false}},
				.note = {.code = "priority-fencing-delay", .id = "", .text = ""}};
	struct cib_element *device = add_primitive(&reading, &sample, "fence");

	cib_set(&reading, device, "class", "stonith");
	cib_set_pair(&reading, device, "instance_attributes", "pcmk_delay_max", "0");
	expect(&sample, false, "has a random delay");
	cib_set_pair(&reading, cib_add(&reading, sample.root->first, "crm_config", 0), "cluster_property_set",
		     "priority-fencing-delay", "15");
	expect(&sample, true, "No fencing delay favors either node");
	expect(&sample, true, "A stub fences in 2 s");
	cib_set(&reading, device, "type", "fence_sbd");
	expect(&sample, false, "A stub fences in 2 s");
	arena_free(reading.arena.blocks);
}

static void a_standby_that_leaves_a_group_down_is_no_finding(void **)
{
	struct sample sample = {.event_count = 1,
				.events = {{OUTAGE_STANDBY, A, NONE, 0, 0}},
				.placements = {{IP, A, S(10), S(61), false}},
				.downtimes = {{IP, S(60), END, true}}};

	expect(&sample, true, "its node is put in standby STAYS DOWN");
	expect(&sample, true, "Putting a node in standby can leave ip down.");
	expect(&sample, false, "All resources recovered");
	expect(&sample, false, "Findings");
}

static void one_draw_of_a_random_delay_is_not_the_downtime(void **)
{
	struct reading reading = {0};
	struct sample sample = {CRASH, .placements = {{IP, A, S(10), S(60), false}, {IP, B, S(70), END, false}},
				.downtimes = {{IP, S(60), S(71), false}}};
	struct cib_element *device = add_primitive(&reading, &sample, "fence");

	cib_set(&reading, device, "class", "stonith");
	expect(&sample, false, "That varies");
	cib_set_pair(&reading, device, "instance_attributes", "pcmk_delay_max", "30");
	sample.note = (struct cib_note){.kind = CIB_CHANGED, .code = "sbd-msgwait", .id = "", .text = ""};
	expect(&sample, true,
	       "11 s of downtime. That varies with the random fencing delay (pcmk_delay_max). Real sbd adds");
	arena_free(reading.arena.blocks);
}

static void a_promotion_after_a_power_outage_is_not_promised(void **)
{
	struct sample sample = {ONE_BACK};

	sample.downtimes[0] = (struct outcome_downtime){IP, S(60), S(150), false};
	expect(&sample, false, "A real agent");
	services[DB].kind = CIB_PROMOTABLE;
	expect(&sample, true, "30 s after booting. A real agent may refuse to promote");
	services[DB].kind = CIB_SINGLE;
}

#define TWICE(service)                                                                           \
	SPLIT, .placements = {{service, A, S(10), END, false}, {service, B, S(70), END, false}}, \
		.overlaps = {{service, 3, S(70), END, true}}

static void a_promotable_clone_is_promoted_twice_or_not_at_all(void **)
{
	struct sample twice = {SPLIT, .placements = {{DB, A, S(10), END, true}, {DB, B, S(70), END, true}},
			       .overlaps = {{DB, 3, S(70), END, true}}};
	struct sample never = {CRASH, .placements = {{DB, A, S(10), S(60), false}, {DB, B, S(10), END, false}}};

	services[DB].kind = CIB_PROMOTABLE;
	expect(&twice, true, "db is promoted on a and b at the same time");
	expect(&never, true, "NOT RUNNING: ip, db (promoted role), web and dns are down");
	services[DB].kind = CIB_SINGLE;
}

static void a_doubt_about_the_constraints_is_in_the_summary(void **)
{
	struct sample sample = {
		TWICE(IP),
		.note = {.kind = CIB_CHANGED, .code = "x", .id = "", .text = "Loose.", .doubts_constraints = true}};

	expect(&sample, true, "Check the constraints: Loose.");
}

static void a_frozen_partition_explains_resources_that_run_twice(void **)
{
	struct reading reading = {0};
	struct sample sample = {TWICE(IP), .nodes = 3, .is_unfenced = true,
				.root = cib_add(&reading, NULL, "cib", 0)};
	struct cib_element *configuration = cib_add(&reading, sample.root, "configuration", 0);

	expect(&sample, false, "freeze");
	cib_set_pair(&reading, cib_add(&reading, configuration, "crm_config", 0), "cluster_property_set",
		     "no-quorum-policy", "freeze");
	expect(&sample, true, "With no-quorum-policy=freeze, a partition without quorum keeps its resources");
	sample.nodes = 2;
	sample.pair_quorum = PAIR_TWO_NODE;
	expect(&sample, false, "freeze");
	arena_free(reading.arena.blocks);
}

static void the_quorum_policy_suits_the_cluster(void **)
{
	struct sample sample = {TWICE(IP), .has_trial = true,
				.note = {.code = "no-quorum-policy", .id = "", .text = ""}};

	expect(&sample, true, "Set the cluster property no-quorum-policy=stop.");
	sample.placements[2] = (struct outcome_placement){DNS, A, S(10), END, false};
	sample.pair_quorum = PAIR_TWO_NODE;
	services[DNS].agent = "ocf:pacemaker:controld";
	expect(&sample, true, "no-quorum-policy=freeze");
	services[DNS].agent = "ocf:x:y";
}

static void a_downtime_that_ends_with_the_split_needs_no_manual_recovery(void **)
{
	struct sample sample = {SPLIT, .nodes = 4, .inquorate_events = 1,
				.placements = {{IP, A, S(10), S(65), false}, {IP, A, S(124), END, false}},
				.downtimes = {{IP, S(65), S(125), false}}};

	sample.events[0].partition = 3;
	sample.power_offs[0] = (struct outcome_power_off){C, S(70), S(122), true, NONE, false};
	sample.power_offs[1] = (struct outcome_power_off){D, S(70), S(122), true, NONE, false};
	expect(&sample, true, "No node takes over: when the network splits evenly, ip is down until");
}

static void what_never_ran_is_not_restored(void **)
{
	struct sample sample = {ONE_BACK};

	sample.downtimes[0] = (struct outcome_downtime){IP, S(60), S(150), false};
	expect(&sample, true, "b alone restores what ran before");
}

static void no_change_is_said_to_be_tried_if_there_is_none(void **)
{
	struct sample sample = {SPLIT, .nodes = 3, .placements = {{IP, A, S(10), S(70), false}},
				.downtimes = {{IP, S(70), END, true}},
				.power_offs = {{A, S(70), S(90), true, B, false},
					       {B, S(70), S(90), true, A, false},
					       {C, S(70), S(90), true, A, false}}};

	expect(&sample, true, "votesim does not know the cause. The timeline");
}

static void repeated_failures_are_detected_at_once(void **)
{
	struct sample sample = {FAILS(NONE, IP),
				.placements = {{IP, A, S(10), S(60), false}, {IP, A, S(65), END, false}},
				.downtimes = {{IP, S(60), S(66), false}}};

	expect(&sample, true, "so they are detected at once");
	sample.events[0].times = 1;
	expect(&sample, false, "so they are detected at once");
}

static void a_maximum_that_the_base_uses_up_is_no_random_delay(void **)
{
	struct reading reading = {0};
	struct sample sample = {CRASH, .placements = {{IP, A, S(10), S(60), false}, {IP, B, S(70), END, false}},
				.downtimes = {{IP, S(60), S(71), false}}};
	struct cib_element *device = add_primitive(&reading, &sample, "fence");

	cib_set(&reading, device, "class", "stonith");
	cib_set_pair(&reading, device, "instance_attributes", "pcmk_delay_max", "10");
	cib_set_pair(&reading, device, "instance_attributes", "pcmk_delay_base", "10s");
	expect(&sample, false, "random");
	arena_free(reading.arena.blocks);
}

static void a_ping_alone_is_no_running_service(void **)
{
	struct sample sample = {CRASH, .placements = {{WEB, B, S(10), END, false}}};

	expect(&sample, true, "No resource ran twice");
	services[WEB].tests_connectivity = true;
	expect(&sample, false, "No resource ran twice");
	services[WEB].tests_connectivity = false;
}

static void a_failback_comes_with_its_cause(void **)
{
	struct reading reading = {0};
	struct sample sample = {CRASH, .is_unfenced = true,
				.placements = {{IP, A, S(10), S(60), false},
					       {IP, B, S(70), S(130), false},
					       {IP, A, S(130), END, false}},
				.downtimes = {{IP, S(60), S(71), false}, {IP, S(130), S(131), false}},
				.power_offs = {{A, S(60), S(120), false, NONE, false}}};
	struct cib_element *primitive = add_primitive(&reading, &sample, "ip"), *pair;
	struct cib_element *location =
		cib_add(&reading, cib_add(&reading, primitive->parent->parent, "constraints", 0), "rsc_location", 0);

	expect(&sample, true, "ip has no resource-stickiness.");
	cib_set(&reading, location, "id", "home");
	cib_set(&reading, location, "rsc", "ip");
	cib_set(&reading, location, "node", "a");
	cib_set(&reading, location, "score", "INFINITY");
	expect(&sample, true, "INFINITY with which the constraint home prefers a. ip has no resource-stickiness.");
	pair = cib_add(&reading, cib_add(&reading, primitive, "meta_attributes", 0), "nvpair", 0);
	cib_set(&reading, pair, "name", "resource-stickiness");
	cib_set(&reading, pair, "value", "100");
	expect(&sample, false, "has no resource-stickiness");
	cib_set(&reading, location, "score", "500");
	expect(&sample, true,
	       "The constraint home prefers a with a score of 500, and the resource-stickiness of ip is only 100.");
	cib_set(&reading, location, "node", "b");
	expect(&sample, false, "home");
	cib_set(&reading, location, "node", "a");
	cib_set(&reading, location, "score", "50");
	expect(&sample, false, "home");
	arena_free(reading.arena.blocks);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_downtime_ends_with_its_fault_or_outlasts_it),
		cmocka_unit_test(an_overlap_can_outlast_the_split),
		cmocka_unit_test(the_node_after_an_overlap_is_chance),
		cmocka_unit_test(a_node_that_fencing_has_rebooted_is_not_restarted),
		cmocka_unit_test(a_reset_after_a_crash_is_not_blamed_on_the_network),
		cmocka_unit_test(three_nodes_that_are_fenced_once_are_no_loop),
		cmocka_unit_test(an_odd_number_of_nodes_does_not_split_evenly),
		cmocka_unit_test(an_idle_node_that_cannot_be_fenced_is_in_the_summary),
		cmocka_unit_test(a_fence_loop_has_no_single_downtime),
		cmocka_unit_test(fencing_that_leaves_a_node_up_is_listed),
		cmocka_unit_test(fencing_is_blamed_only_if_it_failed),
		cmocka_unit_test(a_bmc_loses_power_with_its_node),
		cmocka_unit_test(a_lone_node_that_has_fenced_does_not_wait),
		cmocka_unit_test(only_the_clone_that_restarts_is_named),
		cmocka_unit_test(the_downtime_of_a_crash_omits_nothing_silently),
		cmocka_unit_test(a_recovery_that_waits_for_the_reboot_is_no_failover),
		cmocka_unit_test(a_resource_that_moves_and_returns_did_not_restart_in_place),
		cmocka_unit_test(a_failure_timeout_may_still_bring_recovery),
		cmocka_unit_test(a_resource_that_starts_only_after_a_failure_is_named),
		cmocka_unit_test(a_group_moves_or_stays_when_a_clone_fails_on_its_node),
		cmocka_unit_test(a_shutdown_that_leaves_a_group_down_is_no_finding),
		cmocka_unit_test(frozen_halves_are_named),
		cmocka_unit_test(a_standby_that_leaves_a_group_down_is_no_finding),
		cmocka_unit_test(one_draw_of_a_random_delay_is_not_the_downtime),
		cmocka_unit_test(a_promotion_after_a_power_outage_is_not_promised),
		cmocka_unit_test(a_recovery_after_a_needless_restart_is_not_owed_to_it),
		cmocka_unit_test(a_slow_takeover_that_the_reboot_interrupts_is_a_failover),
		cmocka_unit_test(a_crash_of_another_node_counts_in_the_summary),
		cmocka_unit_test(a_lone_node_waits_for_the_right_reason),
		cmocka_unit_test(a_race_without_a_reboot_is_not_blamed_on_one),
		cmocka_unit_test(only_a_state_that_holds_resources_is_blamed),
		cmocka_unit_test(an_uneven_split_needs_no_tie_breaker),
		cmocka_unit_test(the_on_fail_of_a_stop_is_named),
		cmocka_unit_test(an_undetected_failure_does_not_expire),
		cmocka_unit_test(a_move_at_the_threshold_is_explained),
		cmocka_unit_test(a_resource_that_is_not_critical_stays_down),
		cmocka_unit_test(a_resource_that_does_not_wait_for_fencing_is_named),
		cmocka_unit_test(a_move_for_capacity_is_not_blamed_on_stickiness),
		cmocka_unit_test(existing_devices_are_enabled_with_a_warning_if_they_unfence),
		cmocka_unit_test(fencing_settings_without_effect_are_not_quoted),
		cmocka_unit_test(a_promotable_clone_is_promoted_twice_or_not_at_all),
		cmocka_unit_test(a_doubt_about_the_constraints_is_in_the_summary),
		cmocka_unit_test(a_frozen_partition_explains_resources_that_run_twice),
		cmocka_unit_test(the_quorum_policy_suits_the_cluster),
		cmocka_unit_test(a_downtime_that_ends_with_the_split_needs_no_manual_recovery),
		cmocka_unit_test(what_never_ran_is_not_restored),
		cmocka_unit_test(no_change_is_said_to_be_tried_if_there_is_none),
		cmocka_unit_test(repeated_failures_are_detected_at_once),
		cmocka_unit_test(a_maximum_that_the_base_uses_up_is_no_random_delay),
		cmocka_unit_test(a_ping_alone_is_no_running_service),
		cmocka_unit_test(a_failback_comes_with_its_cause),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
