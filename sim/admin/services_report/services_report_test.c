/* Analysis, advice and saved scenarios for made-up outcomes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/cib/what_if.h"
#include "sim/admin/services_report/fake_outcomes.h"
#include "sim/admin/services_report/services_report.h"

/* The text of one cell of the impact table. */
static const char *cell(struct outage_analysis *analysis, const char *id, const char *group_name)
{
	for (uint32_t row = 0; row < analysis->failure_count; row++)
		for (uint32_t group = 0; group < analysis->group_count; group++)
			if (strcmp(impact_row_id(analysis, &analysis->failures[row]), id) == 0 &&
			    strcmp(analysis->groups[group].name, group_name) == 0)
				return describe_impact(analysis, impact_at(analysis, row, group));
	fail_msg("no row %s, or no group %s", id, group_name);
	return NULL;
}

static bool node_has(const struct doc_node *node, const char *phrase)
{
	for (const struct doc_node *at = node->first; at != NULL; at = at->next)
		if ((at->text != NULL && strstr(at->text, phrase) != NULL) || node_has(at, phrase))
			return true;
	return false;
}

static bool document_has(struct outage_analysis *analysis, const char *phrase)
{
	struct doc_node *doc = services_document(analysis);
	bool says = false;

	for (const struct doc_node *section = doc->first; section != NULL; section = section->next)
		says = says || node_has(section, phrase);
	doc_free(doc);
	return says;
}

static bool report_has(const struct outcome *outcome, const char *phrase)
{
	struct outage_analysis analysis;
	bool says;

	analysis_make(&analysis, outcome);
	says = document_has(&analysis, phrase);
	analysis_free(&analysis);
	return says;
}

static void colocated_services_form_one_group(void **)
{
	const struct outcome outcome = outcome_without_fencing();
	struct outage_analysis analysis;

	analysis_make(&analysis, &outcome);
	assert_int_equal(analysis.group_count, 2);
	assert_string_equal(describe_services(&analysis, &analysis.groups[0]), "disk (promoted role) and fs");
	assert_int_equal(analysis.groups[0].initial_nodes, 1u << ALFA);
	assert_true(analysis.groups[1].everywhere);
	assert_string_equal(analysis.nodes[BRAVO], "bravo"); /* without the shared domain */
	analysis_free(&analysis);
}

static void the_table_shows_downtime_overlap_and_outage(void **)
{
	const struct outcome outcome = outcome_without_fencing();
	struct outage_analysis analysis;

	analysis_make(&analysis, &outcome);
	assert_string_equal(cell(&analysis, "crash", "disk"), "down 9 s, then on bravo");
	assert_string_equal(cell(&analysis, "crash-ends", "disk"), "down 7 s, then on alfa");
	assert_string_equal(cell(&analysis, "split", "disk"), "RUNS TWICE");
	assert_string_equal(cell(&analysis, "split", "everywhere"), "unaffected");
	assert_string_equal(cell(&analysis, "power-loss-bravo.example.net-back", "disk"), "STAYS DOWN");
	analysis_free(&analysis);
}

static void a_recovery_on_the_rebooted_node_is_no_failover(void **)
{
	/* The disk of the same group does move. */
	struct outcome_placement placements[] = {{DISK, ALFA, S(12), S(60), true},
						 {FS, ALFA, S(14), S(60), false},
						 {DISK, BRAVO, S(70), S(95), true},
						 {DISK, ALFA, S(97), S(200), true},
						 {FS, ALFA, S(99), S(200), false}};
	struct outcome_downtime downtime = {FS, S(60), S(100), false};
	struct outcome_power_off off = {ALFA, S(60), S(90), false, OUTAGE_NONE, false};
	struct outcome_run run = {.end_ns = S(200),
				  .event_ns = crash_ns,
				  .placement_count = COUNT(placements),
				  .placements = placements,
				  .downtime_count = 1,
				  .downtimes = &downtime,
				  .power_off_count = 1,
				  .power_offs = &off};
	struct outcome_sequence sequence = {"crash-alfa", 1, crash, scenario, 1, &run, OUTAGE_NONE};
	struct outcome outcome = outcome_of(&sequence, 1, true);
	struct cib_service explained[] = {services[DISK], services[FS], services[EXPORT]};
	struct outage_analysis analysis;
	const struct summary_line *lines;
	uint32_t count;

	explained[EXPORT].confinement = "Other.";
	explained[FS].confinement = "The reason.";
	outcome.services.services = explained;
	analysis_make(&analysis, &outcome);
	assert_string_equal(cell(&analysis, "crash", analysis.groups[0].name), "NO FAILOVER, down 40 s");
	lines = services_summary(&analysis, &count);
	assert_non_null(strstr(lines[count - 1].text, "NO FAILOVER for "));
	assert_non_null(strstr(lines[count - 1].text, "the crashed node. The reason."));
	analysis_free(&analysis);
}

static void a_move_to_the_rebooted_node_is_no_missing_failover(void **)
{
	struct outcome_placement placements[] = {{FS, BRAVO, S(14), S(95), false}, {FS, ALFA, S(95), S(200), false}};
	struct outcome_downtime downtime = {FS, S(95), S(96), false};
	struct outcome_power_off off = {ALFA, S(60), S(90), false, OUTAGE_NONE, false};
	struct outcome_run run = {.end_ns = S(200),
				  .event_ns = crash_ns,
				  .placement_count = COUNT(placements),
				  .placements = placements,
				  .downtime_count = 1,
				  .downtimes = &downtime,
				  .power_off_count = 1,
				  .power_offs = &off};
	struct outcome_sequence sequence = {"crash-alfa", 1, crash, scenario, 1, &run, OUTAGE_NONE};
	const struct outcome outcome = outcome_of(&sequence, 1, true);
	struct outage_analysis analysis;

	analysis_make(&analysis, &outcome);
	assert_string_equal(cell(&analysis, "other-crash", "fs"), "down 1 s, then on alfa");
	analysis_free(&analysis);
	assert_false(report_has(&outcome, "Moves back"));
	placements[0].until_ns = downtime.from_ns = S(70); /* displaced by the services of the crashed node */
	analysis_make(&analysis, &outcome);
	assert_string_equal(cell(&analysis, "other-crash", "fs"), "NO FAILOVER, down 26 s, then on alfa");
	analysis_free(&analysis);
}

static bool report_says(const struct outage_event *event, struct outcome_placement *placements, uint32_t count,
			const char *phrase)
{
	struct outcome_downtime downtime = {FS, S(60), S(70), false};
	struct outcome_run run = {.end_ns = S(200),
				  .event_ns = crash_ns,
				  .placement_count = count,
				  .placements = placements,
				  .downtime_count = 1,
				  .downtimes = &downtime};
	struct outcome_sequence sequence = {"one", 1, event, scenario, 1, &run, OUTAGE_NONE};
	const struct outcome outcome = outcome_of(&sequence, 1, true);

	return report_has(&outcome, phrase);
}

static void a_finding_names_the_nodes_whose_crash_shows_it(void **)
{
	static const struct outage_event events[] = {{OUTAGE_CRASH, ALFA, OUTAGE_NONE, 0, 0},
						     {OUTAGE_CRASH, BRAVO, OUTAGE_NONE, 0, 0}};
	struct outcome_placement placement = {FS, ALFA, S(14), S(60), false};
	struct outcome_downtime downtime = {FS, S(60), S(200), true};
	struct outcome_run down = {.end_ns = S(200),
				   .event_ns = crash_ns,
				   .placement_count = 1,
				   .placements = &placement,
				   .downtime_count = 1,
				   .downtimes = &downtime};
	struct outcome_run up = {.end_ns = S(200), .event_ns = crash_ns};
	struct outcome_sequence input[] = {{"alfa", 1, &events[0], "", 1, &down, OUTAGE_NONE},
					   {"bravo", 1, &events[1], "", 1, &up, OUTAGE_NONE}};
	struct outcome outcome = outcome_of(input, COUNT(input), false);

	assert_true(report_has(&outcome, "when alfa crashes,"));
	input[1].runs = &down;
	assert_true(report_has(&outcome, "when a node crashes,"));
	outcome.nodes[outcome.node_count++] = "charlie.example.net";
	assert_true(report_has(&outcome, "when alfa or bravo crashes,"));
}

static void failback_and_restart_in_place_are_explained(void **)
{
	static const struct outage_event fails = {OUTAGE_SERVICE_FAILS, OUTAGE_NONE, FS, 3, 0};
	struct outcome_placement moves[] = {{FS, ALFA, S(14), S(60), false}, {FS, BRAVO, S(70), S(200), false}};
	struct outcome_placement stays[] = {{FS, ALFA, S(14), S(60), false}, {FS, ALFA, S(70), S(200), false}};
	struct outcome_placement returns[] = {{FS, ALFA, S(14), S(60), false},
					      {FS, BRAVO, S(70), S(100), false},
					      {FS, ALFA, S(100), S(200), false}};

	assert_true(report_says(crash, returns, 3, "Moves back when the crashed node has rebooted: fs."));
	assert_false(report_says(crash, moves, 2, "Moves back"));
	assert_false(report_says(crash, stays, 2, "Moves back"));
	assert_true(report_says(&fails, stays, 2, "migration-threshold"));
	assert_false(report_says(&fails, moves, 2, "migration-threshold"));
}

static void a_move_from_a_healthy_node_is_explained(void **)
{
	static const struct outage_event other = {OUTAGE_CRASH, BRAVO, OUTAGE_NONE, 0, 0};
	struct outcome_placement moves[] = {{FS, ALFA, S(14), S(60), false}, {FS, BRAVO, S(70), S(200), false}};
	struct outcome_placement stays[] = {{FS, ALFA, S(14), S(60), false}, {FS, ALFA, S(70), S(200), false}};
	struct outcome outcome = outcome_without_fencing();

	assert_true(report_has(&outcome, "Moves off a healthy node when another node crashes or returns: disk."));
	assert_true(report_says(&other, moves, 2, "Moves off"));
	assert_false(report_says(&other, stays, 2, "Moves off"));
	assert_false(report_says(crash, moves, 2, "Moves off"));
}

/* The times of Pacemaker 2.1.5 and 3.0.0 for the same sequence. */
static void rounding_hides_differences_between_versions(void **)
{
	const struct outcome outcome = outcome_without_fencing();
	struct outage_analysis analysis;

	analysis_make(&analysis, &outcome);
	assert_string_equal(describe_seconds(&analysis, 10485000000, 10500000000), "11 s");
	assert_string_equal(describe_seconds(&analysis, 3987000000, 4002000000), "4 s");
	analysis_free(&analysis);
}

static void runs_that_differ_are_counted(void **)
{
	const struct outcome outcome = outcome_with_fencing();
	struct outage_analysis analysis;

	analysis_make(&analysis, &outcome);
	assert_string_equal(cell(&analysis, "split", "disk"), "STAYS DOWN in 1 of 2 runs");
	assert_int_equal(analysis.split_count, 2);
	assert_int_equal(analysis.splits[0].fenced, 1u << BRAVO);
	assert_int_equal(analysis.splits[1].fenced, 1u << ALFA | 1u << BRAVO);
	assert_int_equal(analysis.splits[1].seen, 1);
	assert_int_equal(analysis.splits[1].of, 2);
	assert_int_equal(analysis.findings[0].problem, PROBLEM_FENCE_RACE);
	assert_true(document_has(&analysis, "(in 1 of 2 runs)"));
	analysis.findings[0].retaliates = true;
	assert_true(document_has(&analysis, "at once in 1 of 2 runs; the loop does not depend on that"));
	analysis_free(&analysis);
}

/* That nothing runs while both nodes are off is not a separate finding. */
static void each_problem_is_reported_once(void **)
{
	const struct outcome now = outcome_without_fencing(), fenced = outcome_with_fencing();
	struct outage_analysis analysis;

	analysis_make(&analysis, &now);
	assert_int_equal(analysis.finding_count, 2);
	assert_int_equal(analysis.findings[0].problem, PROBLEM_MULTIPLE_ACTIVE);
	assert_string_equal(describe_cause(&analysis, &analysis.findings[0]),
			    "the network between the two nodes fails");
	assert_string_equal(
		describe_problem(&analysis, &analysis.findings[0]),
		"disk is promoted, and fs runs, on alfa and bravo at the same time, until the network heals");
	analysis.findings[0].trial = ADVICE_HELPS;
	assert_true(document_has(&analysis, "stonith-enabled=true, with a working fencing device"));
	assert_string_equal(advice_selected(&analysis, &analysis.findings[0]).changes[0], "fencing");
	assert_int_equal(analysis.findings[1].problem, PROBLEM_STAYS_DOWN);
	assert_true(analysis.findings[1].unavoidable);
	assert_int_equal(analysis_count_fixable(&analysis), 1);
	analysis_free(&analysis);
	analysis_make(&analysis, &fenced);
	assert_int_equal(analysis.finding_count, 1);
	assert_int_equal(analysis.findings[0].problem, PROBLEM_FENCE_RACE);
	analysis_free(&analysis);
}

static struct outage_advice first_candidate(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	struct outage_advice list[ADVICE_MAX];

	(void)advice_candidates(analysis, finding, list);
	return list[0];
}

/* A fencing delay alone would not stop it. */
static void a_fence_race_needs_quorum_before_a_delay(void **)
{
	struct cib_note note = {.code = "no-quorum-policy"};
	struct outcome outcome = outcome_with_fencing();
	struct outage_analysis analysis;

	analysis_make(&analysis, &outcome);
	assert_int_equal(analysis.findings[0].problem, PROBLEM_FENCE_RACE);
	assert_string_equal(first_candidate(&analysis, &analysis.findings[0]).changes[0],
			    "delay alfa.example.net=10");
	analysis_free(&analysis);
	outcome.cib.notes = &note;
	outcome.cib.note_count = 1;
	outcome.pair_quorum = PAIR_NEEDS_BOTH;
	analysis_make(&analysis, &outcome);
	assert_string_equal(first_candidate(&analysis, &analysis.findings[0]).changes[0],
			    "property no-quorum-policy=stop");
	outcome.pair_quorum = PAIR_TWO_NODE; /* both nodes have quorum, so the policy cannot help */
	assert_string_equal(first_candidate(&analysis, &analysis.findings[0]).changes[0],
			    "delay alfa.example.net=10");
	analysis_free(&analysis);
}

static void only_a_change_that_helped_is_recommended(void **)
{
	struct outcome outcome = outcome_with_fencing();
	struct outage_analysis analysis;

	analysis_make(&analysis, &outcome);
	assert_true(document_has(&analysis, "no trial of one was completed"));
	assert_false(document_has(&analysis, "pcmk_delay_base") || document_has(&analysis, "Caution"));
	analysis.findings[0].trial = ADVICE_FAILS;
	assert_true(document_has(&analysis, "None of the changes"));
	assert_false(document_has(&analysis, "pcmk_delay_base") || document_has(&analysis, "Caution"));
	analysis.findings[0].trial = ADVICE_HELPS;
	assert_true(document_has(&analysis, "pcmk_delay_base") && document_has(&analysis, "Caution"));
	analysis_free(&analysis);
}

static void dependent_changes_are_combined(void **)
{
	static const char *const in_place[] = {"resume"};
	struct cib_note note = {.code = "no-quorum-policy"};
	struct outcome outcome = outcome_with_fencing();
	struct outage_finding *finding;
	struct outage_advice advice;
	struct outage_analysis analysis;

	outcome.cib.notes = &note;
	outcome.cib.note_count = 1;
	outcome.pair_quorum = PAIR_NEEDS_BOTH;
	outcome.changes = in_place;
	outcome.change_count = 1;
	analysis_make(&analysis, &outcome);
	finding = &analysis.findings[0];
	assert_null(describe_trial(&analysis, finding));
	finding->advice = ADVICE_COMBINED;
	finding->trial = ADVICE_HELPS;
	advice = advice_selected(&analysis, finding);
	assert_string_equal(advice.changes[0], "property no-quorum-policy=stop");
	assert_string_equal(advice.changes[1], "delay alfa.example.net=10");
	assert_null(advice.changes[2]);
	assert_non_null(strstr(advice.setting, "no-quorum-policy=stop. Set pcmk_delay_base=10s"));
	assert_non_null(strstr(services_try_command(&analysis, &advice),
			       " --try resume --try 'property no-quorum-policy=stop' "
			       "--try 'delay alfa.example.net=10'"));
	assert_string_equal(describe_trial(&analysis, finding), "the same failure does not have this effect");
	finding->still_down = "fs is down";
	assert_string_equal(describe_trial(&analysis, finding), "the same failure does less harm: fs is down");
	analysis_free(&analysis);
}

static void the_timeline_lists_faults_and_starts(void **)
{
	static const struct timeline_entry expected[] = {{S(60), "the network splits: alfa | bravo"},
							 {S(68), "bravo promotes disk, mounts fs"},
							 {S(120), "the network heals"}};
	const struct outcome outcome = outcome_without_fencing();
	struct timeline_entry *entries;
	struct outage_analysis analysis;
	uint32_t count;

	analysis_make(&analysis, &outcome);
	entries = services_timeline(&analysis, &analysis.findings[0], &count);
	assert_int_equal(count, COUNT(expected));
	for (uint32_t i = 0; i < count; i++) {
		assert_int_equal(entries[i].ns, expected[i].ns);
		assert_string_equal(entries[i].text, expected[i].text);
	}
	analysis_free(&analysis);
}

static void assert_saved(struct outage_analysis *analysis, uint32_t finding, const char *name, const char *expected)
{
	char *text;
	size_t size;
	FILE *file = open_memstream(&text, &size);

	assert_non_null(file);
	if (name == NULL)
		assert_null(services_scenario_name(analysis, &analysis->findings[finding]));
	else
		assert_string_equal(services_scenario_name(analysis, &analysis->findings[finding]), name);
	services_write_finding(analysis, &analysis->findings[finding], file);
	assert_int_equal(fclose(file), 0);
	assert_string_equal(text, expected);
	free(text);
}

#define SEQUENCE                                                                                             \
	"scenario: split\nseed: 1\ncluster: {nodes: 2}\nsteps:\n  - start: all\n  - partition: [[1], [2]]\n" \
	"  - wait: 60s\n"
#define EXPECTED \
	"    expect: {never_twice: {disk: 1, fs: 1}, away: {disk: {max: 1m}, fs: {max: 1m}, export: {max: 1m}}}\n"

static void stale_data_is_saved_as_a_scenario(void **)
{
	static struct outcome_stale stale = {DISK, BRAVO, ALFA, S(68)};
	const struct outcome outcome = outcome_without_fencing();
	struct outcome_run run = split_runs[0];
	struct outcome_sequence input = {"split", 2, split, scenario, 1, &run, OUTAGE_NONE};
	struct outcome with = outcome;
	struct outage_analysis analysis;

	run.overlap_count = 0;
	run.stales = &stale;
	run.stale_count = 1;
	with.sequences = &input;
	with.sequence_count = 1;
	analysis_make(&analysis, &with);
	assert_int_equal(analysis.finding_count, 1);
	assert_saved(
		&analysis, 0, "found-old-data-split",
		"# When the network between the two nodes fails: bravo takes over disk with older data than alfa "
		"has.\n" SEQUENCE
		"    expect: {never_twice: {disk: 1, fs: 1}, never_stale: [disk], away: {disk: {max: 1m}, fs: "
		"{max: 1m}, "
		"export: {max: 1m}}}\n");
	analysis_free(&analysis);
}

/* The remaining nodes lack the capacity for the service. */
static void advice_for_insufficient_capacity(void **)
{
	struct reading reading = {0};
	struct cib_element root = {.name = "cib"};
	struct cib_element *configuration = cib_add(&reading, &root, "configuration", 0);
	struct cib_element *options = cib_add(&reading, configuration, "crm_config", 0);
	struct cib_element *disk = cib_add(&reading, configuration, "primitive", 0);
	struct outcome outcome = outcome_without_fencing();
	struct outage_finding *finding;
	struct outage_analysis analysis;
	const struct summary_line *lines;
	uint32_t count;

	cib_set_pair(&reading, options, "cluster_property_set", "placement-strategy", "balanced");
	cib_set(&reading, disk, "id", "disk");
	outcome.cib.root = &root;
	analysis_make(&analysis, &outcome);
	finding = &analysis.findings[1];
	assert_int_equal(finding->problem, PROBLEM_STAYS_DOWN);
	finding->unavoidable = false;
	assert_null(first_candidate(&analysis, finding).changes[0]); /* it has no utilization */
	(void)cib_add(&reading, disk, "utilization", 0);
	assert_string_equal(first_candidate(&analysis, finding).changes[0], "property placement-strategy=default");
	assert_null(strstr(advice_selected(&analysis, finding).text, "capacity")); /* a guess until it is tried */
	finding->trial = ADVICE_HELPS;
	assert_non_null(strstr(advice_selected(&analysis, finding).text, "lack the capacity"));
	assert_int_equal(analysis.failures[0].kind, OUTAGE_CRASH);
	analysis.cells[0].without_failover = 1;
	lines = services_summary(&analysis, &count);
	while (count > 0 && strstr(lines[count - 1].text, "may lack the capacity (utilization)") == NULL)
		count--;
	assert_int_not_equal(count, 0);
	cib_set_pair(&reading, options, "cluster_property_set", "placement-strategy", "default");
	assert_null(first_candidate(&analysis, finding).changes[0]);
	analysis_free(&analysis);
	arena_free(reading.arena.blocks);
}

/* on-fail is the administrator's choice, not a failure limit that was reached. */
static void advice_for_on_fail_block(void **)
{
	static const struct outage_event fails = {OUTAGE_SERVICE_FAILS, OUTAGE_NONE, FS, 1, 0};
	static uint64_t event_ns = S(60);
	static struct outcome_placement placement = {FS, ALFA, S(14), S(60), false};
	static struct outcome_downtime downtime = {FS, S(60), S(200), true};
	struct reading reading = {0};
	struct cib_element root = {.name = "cib"};
	struct cib_element *resources =
		cib_add(&reading, cib_add(&reading, &root, "configuration", 0), "resources", 0);
	struct cib_element *fs = cib_add(&reading, resources, "primitive", 0);
	struct outcome_reason reason = {FS, BRAVO, 0, "Resource fs cannot run anywhere"};
	struct cib_element *monitor = cib_add(&reading, cib_add(&reading, fs, "operations", 0), "op", 12);
	struct outcome outcome = outcome_without_fencing();
	struct outcome_run run = {.seed = 1,
				  .end_ns = S(200),
				  .event_ns = &event_ns,
				  .placement_count = 1,
				  .downtime_count = 1,
				  .placements = &placement,
				  .downtimes = &downtime};
	struct outcome_sequence input = {"fs-fails", 1, &fails, scenario, 1, &run, OUTAGE_NONE};
	struct cib_service monitored[COUNT(services)];
	struct outage_analysis analysis;

	memcpy(monitored, services, sizeof services);
	monitored[FS].monitor_ms = 10000;
	outcome.services.services = monitored;
	cib_set(&reading, fs, "id", "fs");
	cib_set(&reading, monitor, "name", "monitor");
	cib_set(&reading, monitor, "interval", "10s");
	outcome.cib.root = &root;
	outcome.sequences = &input;
	outcome.sequence_count = 1;
	analysis_make(&analysis, &outcome);
	assert_int_equal(analysis.findings[0].problem, PROBLEM_STAYS_DOWN);
	run.reasons = &reason;
	run.reason_count = 1;
	assert_non_null(
		strstr(advice_selected(&analysis, &analysis.findings[0]).text,
		       "does not know the cause. Pacemaker on bravo logged \"Resource fs cannot run anywhere\"."));
	cib_set_pair(&reading, fs, "meta_attributes", "migration-threshold", "1");
	assert_non_null(strstr(advice_selected(&analysis, &analysis.findings[0]).text,
			       "too often on one node (migration-threshold), and no other node took over. votesim "
			       "does not know why."));
	cib_set(&reading, monitor, "on-fail", "block");
	assert_non_null(strstr(advice_selected(&analysis, &analysis.findings[0]).text, "on-fail=block (line 12)"));
	analysis_free(&analysis);
	arena_free(reading.arena.blocks);
}

static void advice_for_a_pinned_service(void **)
{
	static const struct outage_event crashes = {OUTAGE_CRASH, ALFA, OUTAGE_NONE, 0, 0};
	static uint64_t event_ns = S(60);
	static struct outcome_placement placement = {FS, ALFA, S(14), S(60), false};
	static struct outcome_downtime downtime = {FS, S(60), S(200), true};
	struct cib_service explained[] = {services[DISK], services[FS], services[EXPORT]};
	struct outcome outcome = outcome_without_fencing();
	struct outcome_run run = {.seed = 1,
				  .end_ns = S(200),
				  .event_ns = &event_ns,
				  .placement_count = 1,
				  .downtime_count = 1,
				  .placements = &placement,
				  .downtimes = &downtime};
	struct outcome_sequence input = {"crash-alfa", 1, &crashes, scenario, 1, &run, OUTAGE_NONE};
	struct cib_note no_device = {.code = "not-fenced", .id = "alfa.example.net", .cause = "The cause."};
	struct outage_analysis analysis;
	const struct summary_line *lines;
	uint32_t count;

	outcome.services.services = explained;
	outcome.sequences = &input;
	outcome.sequence_count = 1;
	analysis_make(&analysis, &outcome);
	assert_int_equal(analysis.findings[0].problem, PROBLEM_STAYS_DOWN);
	assert_string_equal(advice_selected(&analysis, &analysis.findings[0]).query, "crm_resource --why");
	explained[FS].dependency = "Apart.";
	assert_string_equal(advice_selected(&analysis, &analysis.findings[0]).text, "Apart.");
	explained[FS].barred_nodes = 1u << BRAVO;
	explained[FS].confinement = "Pinned.";
	assert_string_equal(advice_selected(&analysis, &analysis.findings[0]).text, "Pinned.");

	outcome.fences = true;
	assert_string_equal(advice_selected(&analysis, &analysis.findings[0]).text, "Pinned.");
	outcome.cib.notes = &no_device;
	outcome.cib.note_count = 1;
	assert_non_null(
		strstr(advice_selected(&analysis, &analysis.findings[0]).text, "no device can fence it. The cause."));
	assert_non_null(strstr(advice_selected(&analysis, &analysis.findings[0]).text,
			       "That is not the only obstacle: Pinned."));

	lines = services_summary(&analysis, &count);
	assert_non_null(strstr(lines[count - 1].text, "when alfa crashes"));
	analysis.finding_count = 0; /* as if the headline were about another failure */
	lines = services_summary(&analysis, &count);
	assert_string_equal(lines[count - 1].text, "A node crash can leave fs down.");
	analysis.groups[0].everywhere = true;
	analysis.groups[0].name = "everywhere";
	lines = services_summary(&analysis, &count);
	assert_null(strstr(lines[count - 1].text, "everywhere"));
	analysis_free(&analysis);
}

static bool advises(struct outage_analysis *analysis, const struct outage_finding *finding, const char *words)
{
	struct outage_advice list[ADVICE_MAX];

	for (uint32_t i = advice_candidates(analysis, finding, list); i-- > 0;)
		if (strstr(list[i].text, words) || (list[i].setting && strstr(list[i].setting, words)))
			return true;
	return false;
}

/*
 * Both nodes are fenced in turn. A node that was off while the other wrote lacks those writes with any replication.
 */
static void stale_data_is_fixable_only_if_writes_were_missed(void **)
{
	static struct outcome_stale stale = {DISK, BRAVO, ALFA, S(110)};
	static struct outcome_power_off power_offs[] = {{BRAVO, S(69), S(89), true, ALFA, false},
							{ALFA, S(105), S(125), true, BRAVO, false}};
	struct outcome outcome = outcome_with_fencing();
	struct outcome_run run = fence_race_runs[0];
	struct outcome_sequence input = fenced_sequences[0];
	struct outage_analysis analysis;

	run.power_offs = power_offs;
	run.power_off_count = 2;
	run.stales = &stale;
	run.stale_count = 1;
	run.placements = split_placements; /* the first six: both nodes have an instance, and alfa is the primary */
	run.placement_count = 6;
	input.runs = &run;
	input.run_count = 1;
	outcome.sequences = &input;
	analysis_make(&analysis, &outcome);
	assert_int_equal(analysis.findings[0].problem, PROBLEM_FENCE_LOOP);
	assert_int_equal(analysis.findings[1].problem, PROBLEM_STALE_DATA);
	assert_false(analysis.findings[1].unavoidable);
	outcome.lone_node = LONE_QUORATE;
	assert_true(advises(&analysis, &analysis.findings[1], "wait_for_all: 1"));
	outcome.lone_node = LONE_WAITS;
	assert_false(advises(&analysis, &analysis.findings[1], "wait_for_all: 1"));
	assert_true(advises(&analysis, &analysis.findings[1], "while the most recent primary is away"));
	analysis_free(&analysis);
	power_offs[0].from_ns = S(104); /* just before the other one */
	power_offs[0].until_ns = S(109);
	analysis_make(&analysis, &outcome);
	assert_int_equal(analysis.findings[analysis.finding_count - 1].problem, PROBLEM_STALE_DATA);
	assert_true(analysis.findings[analysis.finding_count - 1].unavoidable);
	analysis_free(&analysis);
}

static void findings_are_saved_as_scenarios(void **)
{
	const struct outcome outcome = outcome_without_fencing();
	struct outage_analysis analysis;

	analysis_make(&analysis, &outcome);
	assert_saved(&analysis, 0, "found-twice-split",
		     "# When the network between the two nodes fails: disk is promoted, and fs runs, on alfa and "
		     "bravo at the same "
		     "time, until the network heals.\n" SEQUENCE EXPECTED);
	assert_saved(&analysis, 1, NULL, /* no setting fixes this */
		     "# When all nodes lose power and only bravo boots afterwards: everything is down and does not "
		     "recover automatically.\n" SEQUENCE EXPECTED);
	analysis_free(&analysis);
}

static void survived_failures_are_saved(void **)
{
	struct outcome outcome = outcome_without_fencing();
	struct outage_analysis analysis;
	char *text;
	size_t size;
	FILE *file = open_memstream(&text, &size);

	assert_non_null(file);
	analysis_make(&analysis, &outcome);
	assert_int_equal(services_count_survived(&analysis), 1);
	services_write_survived(&analysis, file);
	assert_int_equal(fclose(file), 0);
	assert_string_equal(text, "# Failures that this cluster survives.\n" SEQUENCE EXPECTED);
	free(text);
	analysis_free(&analysis);
}

/* ---- three nodes: what matters is whether a failure hits the node that has the group ---- */

enum { CHARLIE = 2 };

static struct cib_service web = {
	.id = "web", .agent = "ocf:heartbeat:apache", .top = "web", .kind = CIB_SINGLE, .instances_max = 1};
static uint64_t minute_ns[] = {S(60), S(120)};
static struct outcome_placement moved[] = {{0, ALFA, S(10), S(70), false}, {0, BRAVO, S(72), S(200), false}},
				stayed[] = {{0, ALFA, S(10), S(200), false}};
static struct outcome_downtime down_12_s[] = {{0, S(60), S(72), false}}, permanent[] = {{0, S(125), S(200), true}};
static struct outcome_power_off fenced_alfa[] = {{ALFA, S(68), S(88), true, CHARLIE, false}};

static struct outcome outcome_of_three(struct outcome_sequence *input, uint32_t count)
{
	return (struct outcome){.conf_path = "corosync.conf",
				.cib_path = "cib.xml",
				.node_count = 3,
				.nodes = {"10.0.0.1", "10.0.0.2", "10.0.0.3"},
				.cib = {.root = &no_cib, .verdict = {.output = ""}},
				.services = {.count = 1, .colocation_count = 1, .services = &web},
				.fences = true,
				.sequence_count = count,
				.sequences = input};
}

static void rows_distinguish_own_node_from_others(void **)
{
	static const struct outage_event cut_alfa[] = {{OUTAGE_ISOLATE, ALFA, OUTAGE_NONE, 0, 0}},
					 cut_charlie[] = {{OUTAGE_ISOLATE, CHARLIE, OUTAGE_NONE, 0, 0}};
	static struct outcome_run runs[] = {
		{.end_ns = S(200),
		 .event_ns = minute_ns,
		 .placement_count = 2,
		 .placements = moved,
		 .downtime_count = 1,
		 .downtimes = down_12_s,
		 .power_off_count = 1,
		 .power_offs = fenced_alfa},
		{.end_ns = S(200), .event_ns = minute_ns, .placement_count = 1, .placements = stayed}};
	static struct outcome_sequence input[] = {{"cut-off-1", 1, cut_alfa, "", 1, &runs[0], OUTAGE_NONE},
						  {"cut-off-3", 1, cut_charlie, "", 1, &runs[1], OUTAGE_NONE}};
	const struct outcome outcome = outcome_of_three(input, COUNT(input));
	struct outage_analysis analysis;

	analysis_make(&analysis, &outcome);
	assert_int_equal(analysis.failure_count, 2);
	assert_string_equal(analysis.nodes[ALFA], "10.0.0.1"); /* an address has no domain */
	assert_string_equal(cell(&analysis, "cut-off", "web"), "down 12 s, then on 10.0.0.2");
	assert_string_equal(cell(&analysis, "other-cut-off", "web"), "unaffected");
	assert_int_equal(analysis.finding_count, 0);
	assert_int_equal(analysis.split_count, 2);
	assert_int_equal(analysis.splits[0].partition, 1u << ALFA);
	assert_int_equal(analysis.splits[0].fenced, 1u << ALFA);
	analysis_free(&analysis);
}

/* What happens after the network heals is attributed to the brief split. */
static void a_brief_split_includes_its_healing(void **)
{
	static const struct outage_event cut[] = {{OUTAGE_BRIEF_SPLIT, ALFA, OUTAGE_NONE, 0, 1},
						  {OUTAGE_HEAL, OUTAGE_NONE, OUTAGE_NONE, 0, 0}};
	static uint64_t cut_ns[] = {S(60), S(70)};
	static struct outcome_run run = {.end_ns = S(200),
					 .event_ns = cut_ns,
					 .placement_count = 2,
					 .placements = moved,
					 .downtime_count = 1,
					 .downtimes = down_12_s,
					 .power_off_count = 1,
					 .power_offs = fenced_alfa};
	static struct outcome_sequence input = {"short-cut", 2, cut, "", 1, &run, OUTAGE_NONE};
	const struct outcome outcome = outcome_of_three(&input, 1);
	struct outage_analysis analysis;

	analysis_make(&analysis, &outcome);
	assert_int_equal(analysis.failure_count, 1);
	assert_string_equal(cell(&analysis, "short-split", "web"), "down 12 s, then on 10.0.0.2");
	assert_int_equal(analysis.finding_count, 0);
	analysis_free(&analysis);
}

/* A pair of failures has no row but can have a finding; duplicates are reported once. */
static void pairs_of_failures_have_findings(void **)
{
	static const struct outage_event both[] = {{OUTAGE_FENCING_SILENT, OUTAGE_NONE, OUTAGE_NONE, 0, 0},
						   {OUTAGE_CRASH, ALFA, OUTAGE_NONE, 0, 0}},
					 crashes[] = {{OUTAGE_CRASH, CHARLIE, OUTAGE_NONE, 0, 0},
						      {OUTAGE_CRASH, ALFA, OUTAGE_NONE, 0, 0}};
	static struct outcome_run run = {.end_ns = S(200),
					 .event_ns = minute_ns,
					 .placement_count = 1,
					 .placements = stayed,
					 .downtime_count = 1,
					 .downtimes = permanent};
	static struct outcome_sequence input[] = {{"silent-crash", 2, both, "", 1, &run, OUTAGE_NONE},
						  {"silent-crash-again", 2, both, "", 1, &run, OUTAGE_NONE},
						  {"crashes", 2, crashes, "", 1, &run, OUTAGE_NONE}};
	const struct outcome outcome = outcome_of_three(input, COUNT(input));
	struct outage_analysis analysis;

	analysis_make(&analysis, &outcome);
	assert_string_equal(cell(&analysis, "no-fencing-crash", "web"), "STAYS DOWN");
	assert_int_equal(analysis.finding_count, 2);
	assert_string_equal(describe_cause(&analysis, &analysis.findings[0]), "fencing fails and 10.0.0.1 crashes");
	assert_int_equal(analysis.findings[0].more, 1);
	assert_non_null(
		strstr(advice_selected(&analysis, &analysis.findings[0]).text, "waits until fencing confirms"));
	assert_string_equal(describe_cause(&analysis, &analysis.findings[1]), "a node crashes and then another");
	analysis_free(&analysis);
}

static bool json_has_reset(const struct outcome *outcome)
{
	struct outage_analysis analysis;
	char *text;
	size_t size;
	FILE *file = open_memstream(&text, &size);
	const char *reset;
	bool has_node;

	assert_non_null(file);
	analysis_make(&analysis, outcome);
	services_json(&analysis, NULL, NULL, file);
	assert_int_equal(fclose(file), 0);
	reset = strstr(text, "\"reset\"");
	assert_non_null(reset);
	has_node = memchr(reset, '.', strcspn(reset, "]")) != NULL; /* the nodes are named by address */
	free(text);
	analysis_free(&analysis);
	return has_node;
}

static void a_watchdog_reset_is_not_called_fencing(void **)
{
	static const struct outage_event cut = {OUTAGE_ISOLATE, ALFA, OUTAGE_NONE, 0, 0};
	struct outcome_power_off off = {ALFA, S(68), S(88), true, OUTAGE_NONE, false};
	struct outcome_run run = {.end_ns = S(200),
				  .event_ns = minute_ns,
				  .placement_count = 2,
				  .placements = moved,
				  .power_off_count = 1,
				  .power_offs = &off};
	struct outcome_sequence input = {"cut-off-1", 1, &cut, "", 1, &run, OUTAGE_NONE};
	const struct outcome outcome = outcome_of_three(&input, 1);

	assert_true(report_has(&outcome, "10.0.0.1 is reset by the watchdog"));
	assert_true(json_has_reset(&outcome));
	off.by = BRAVO;
	assert_false(json_has_reset(&outcome));
	assert_true(report_has(&outcome, "10.0.0.1 is fenced"));
}

static void dlm_blocks_until_fencing(void **)
{
	static const struct outage_event crashes = {OUTAGE_CRASH, ALFA, OUTAGE_NONE, 0, 0};
	struct cib_service dlm = {
		.id = "dlm", .agent = "ocf:pacemaker:controld", .top = "dlms", .kind = CIB_CLONE, .instances_max = 3};
	struct outcome_placement placements[] = {{0, ALFA, S(10), S(60), false}, {0, BRAVO, S(10), S(200), false}};
	struct outcome_power_off off = {ALFA, S(60), S(200), false, OUTAGE_NONE, true};
	struct outcome_run run = {.end_ns = S(200),
				  .event_ns = minute_ns,
				  .placement_count = 2,
				  .placements = placements,
				  .power_off_count = 1,
				  .power_offs = &off};
	struct outcome_sequence input = {"crash-1", 1, &crashes, "", 1, &run, OUTAGE_NONE};
	struct outcome outcome = outcome_of_three(&input, 1);
	struct outage_analysis analysis;

	outcome.services.services = &dlm;
	analysis_make(&analysis, &outcome);
	assert_string_equal(cell(&analysis, "crash", "everywhere"), "blocked until fencing succeeds");
	analysis_free(&analysis);
	assert_true(report_has(&outcome, "DLM grants no locks"));
	dlm.agent = "ocf:heartbeat:apache";
	assert_false(report_has(&outcome, "DLM"));
}

static void a_random_delay_matters_only_in_a_race(void **)
{
	struct reading reading = {0};
	struct outcome outcome = outcome_with_fencing();
	struct outage_analysis analysis;
	struct cib_element *device;

	outcome.cib.root = cib_add(&reading, NULL, "cib", 0);
	device = cib_add(&reading, cib_add(&reading, outcome.cib.root, "configuration", 0), "primitive", 0);
	cib_set(&reading, device, "id", "pdu");
	cib_set(&reading, device, "class", "stonith");
	cib_set_pair(&reading, device, "instance_attributes", "pcmk_delay_max", "10");
	assert_true(report_has(&outcome, "Either node may survive"));
	outcome.pair_quorum = PAIR_NEEDS_BOTH;
	assert_false(report_has(&outcome, "Either node may survive"));
	outcome.pair_quorum = PAIR_TWO_NODE;
	outcome.sequences =
		&(struct outcome_sequence){"split", 2, split, scenario, 1, &fence_race_runs[1], OUTAGE_NONE};
	assert_false(report_has(&outcome, "Either node may survive")); /* neither did */
	assert_true(report_has(&outcome, "it is a matter of chance whether they go down at once"));
	analysis_make(&analysis, &outcome);
	analysis.splits[0].kind = OUTAGE_BRIEF_SPLIT;
	analysis.splits[0].fenced = 1u << BRAVO;
	assert_true(document_has(&analysis, "Either node may survive"));
	assert_true(document_has(&analysis, "another split can end differently"));
	analysis_free(&analysis);
	arena_free(reading.arena.blocks);
}

static void a_fixed_delay_explains_the_survivor(void **)
{
	struct reading reading = {0};
	struct outcome_sequence won = {"split", 2, split, scenario, 1, fence_race_runs, OUTAGE_NONE};
	struct outcome outcome = outcome_of(&won, 1, true);
	struct cib_element *device;

	outcome.cib.root = cib_add(&reading, NULL, "cib", 0);
	device = cib_add(&reading, outcome.cib.root, "primitive", 0);
	cib_set(&reading, device, "id", "pdu");
	cib_set(&reading, device, "class", "stonith");
	cib_set_pair(&reading, device, "instance_attributes", "pcmk_delay_base", "15s");
	assert_false(report_has(&outcome, "head start"));
	cib_set_pair(&reading, device, "instance_attributes", "pcmk_delay_base", "bravo.example.net:15s");
	assert_false(report_has(&outcome, "head start")); /* bravo was fenced */
	cib_set_pair(&reading, device, "instance_attributes", "pcmk_delay_base",
		     "bravo.example.net:1;alfa.example.net:15s");
	assert_true(report_has(&outcome, "alfa has a head start, because pdu waits 15 s before it fences alfa"));
	cib_set_pair(&reading, device, "instance_attributes", "pcmk_delay_max", "20");
	assert_false(report_has(&outcome, "Either node may survive"));
	arena_free(reading.arena.blocks);
}

static void advice_to_fence_two_nodes_includes_a_delay(void **)
{
	const struct outcome outcome = outcome_without_fencing();
	struct outage_analysis analysis;

	analysis_make(&analysis, &outcome);
	assert_non_null(strstr(first_candidate(&analysis, &analysis.findings[0]).setting,
			       "pcmk_delay_base=5s for one of the two"));
	analysis_free(&analysis);
}

static void surplus_votes_are_named_if_nothing_starts(void **)
{
	static const struct outage_event crashes = {OUTAGE_CRASH, ALFA, OUTAGE_NONE, 0, 0};
	struct outcome_run run = {.end_ns = S(200), .event_ns = minute_ns};
	struct outcome_sequence input = {"crash-1", 1, &crashes, "", 1, &run, OUTAGE_NONE};
	struct outcome outcome = outcome_of_three(&input, 1);

	assert_false(report_has(&outcome, "expected_votes"));
	outcome.surplus_votes = 3;
	assert_true(report_has(&outcome, "before any failure. expected_votes in corosync.conf counts"));
}

static void a_fixable_finding_is_the_headline(void **)
{
	static const struct outage_event silent[] = {{OUTAGE_FENCING_SILENT, OUTAGE_NONE, OUTAGE_NONE, 0, 0},
						     {OUTAGE_CRASH, ALFA, OUTAGE_NONE, 0, 0}};
	static const struct outage_event fails = {OUTAGE_SERVICE_FAILS, OUTAGE_NONE, 0, 1, 0};
	struct outcome_run run = {.end_ns = S(200),
				  .event_ns = minute_ns,
				  .placement_count = 1,
				  .placements = stayed,
				  .downtime_count = 1,
				  .downtimes = permanent};
	struct outcome_sequence input[] = {{"no-fencing-crash-1", 2, silent, "", 1, &run, OUTAGE_NONE},
					   {"web-fails", 1, &fails, "", 1, &run, OUTAGE_NONE}};
	const struct outcome outcome = outcome_of_three(input, COUNT(input));

	assert_true(report_has(&outcome, "RESOURCES CAN STAY DOWN: when web fails"));
}

static void a_fence_loop_is_a_finding(void **)
{
	static const struct outage_event fails[] = {{OUTAGE_SERVICE_FAILS, OUTAGE_NONE, 0, 0, 0}};
	static struct outcome_power_off power_offs[] = {{ALFA, S(70), S(90), true, BRAVO, false},
							{ALFA, S(110), S(130), true, BRAVO, false},
							{ALFA, S(150), S(170), true, BRAVO, false}};
	static struct outcome_run run = {.end_ns = S(200),
					 .event_ns = minute_ns,
					 .placement_count = 1,
					 .placements = stayed,
					 .downtime_count = 1,
					 .downtimes = permanent,
					 .power_off_count = COUNT(power_offs),
					 .power_offs = power_offs};
	static struct outcome_sequence input = {"web-fails", 1, fails, "", 1, &run, OUTAGE_NONE};
	const struct outcome outcome = outcome_of_three(&input, 1);
	struct outage_analysis analysis;

	analysis_make(&analysis, &outcome);
	assert_int_equal(analysis.finding_count, 1); /* that web is down follows from it */
	assert_int_equal(analysis.findings[0].problem, PROBLEM_FENCE_LOOP);
	assert_string_equal(describe_problem(&analysis, &analysis.findings[0]),
			    "10.0.0.1 is fenced 3 times, and the cycle continues");
	analysis_free(&analysis);
}

/* The clone restarts on bravo when alfa rejoins. */
static void clone_restarts_are_reported(void **)
{
	static struct cib_service clone = {.id = "lock",
					   .agent = "ocf:pacemaker:controld",
					   .top = "lock-clone",
					   .kind = CIB_CLONE,
					   .instances_max = 3};
	static struct cib_element root = {.name = "cib"};
	static struct outcome_placement placements[] = {{0, BRAVO, S(10), S(130), false},
							{0, BRAVO, S(133), S(200), false}};
	static struct outcome_run run = {.end_ns = S(200),
					 .event_ns = crash_ns,
					 .placement_count = COUNT(placements),
					 .placements = placements};
	static struct outcome_sequence input = {"crash-1", 2, crash, "", 1, &run, OUTAGE_NONE};
	struct outcome outcome = outcome_of_three(&input, 1);
	struct outage_analysis analysis;

	outcome.services.services = &clone;
	outcome.cib.root = &root;
	analysis_make(&analysis, &outcome);
	assert_int_equal(analysis.finding_count, 1);
	assert_int_equal(analysis.findings[0].problem, PROBLEM_CLONE_RESTART);
	assert_string_equal(describe_problem(&analysis, &analysis.findings[0]),
			    "lock restarts on 10.0.0.2, which is healthy");
	assert_int_equal(analysis_count_fixable(&analysis), 0); /* a nuisance */
	analysis_free(&analysis);
}

static uint32_t findings_of_a_brief_split(uint32_t node_count, enum pair_quorum quorum, uint32_t inquorate_events)
{
	static const struct outage_event events[] = {{OUTAGE_BRIEF_SPLIT, ALFA, OUTAGE_NONE, 0, 1u << ALFA},
						     {OUTAGE_HEAL, OUTAGE_NONE, OUTAGE_NONE, 0, 0}};
	uint64_t event_ns[] = {S(60), S(70)};
	struct outcome_placement placements[] = {{EXPORT, BRAVO, S(10), S(68), false},
						 {EXPORT, BRAVO, S(74), S(200), false}};
	struct outcome_run run = {.end_ns = S(200),
				  .event_ns = event_ns,
				  .inquorate_events = inquorate_events,
				  .placement_count = COUNT(placements),
				  .placements = placements};
	struct outcome_sequence input = {"short-cut-alfa", 2, events, "", 1, &run, OUTAGE_NONE};
	struct outcome outcome = outcome_of(&input, 1, false);
	struct outage_analysis analysis;
	uint32_t count;

	outcome.nodes[CHARLIE] = "charlie.example.net";
	outcome.node_count = node_count;
	outcome.pair_quorum = quorum;
	analysis_make(&analysis, &outcome);
	count = analysis.finding_count;
	analysis_free(&analysis);
	return count;
}

static void a_stop_without_quorum_is_no_clone_restart(void **)
{
	assert_int_equal(findings_of_a_brief_split(2, PAIR_TWO_NODE, 0), 1);
	assert_int_equal(findings_of_a_brief_split(2, PAIR_NEEDS_BOTH, 1), 0);
	assert_int_equal(findings_of_a_brief_split(2, PAIR_TIE_BREAKER, 0), 0);
	assert_int_equal(findings_of_a_brief_split(3, PAIR_NEEDS_BOTH, 0), 1);
	assert_int_equal(findings_of_a_brief_split(3, PAIR_NEEDS_BOTH, 1), 0);
}

/* With symmetric-cluster=false a service without a constraint runs nowhere: no failure is to blame for that. */
static void a_service_that_never_ran_is_reported_once(void **)
{
	struct cib_service more[COUNT(services) + 1];
	struct outcome outcome = outcome_without_fencing();
	struct outage_analysis analysis;
	uint32_t count;

	memcpy(more, services, sizeof(services));
	more[COUNT(services)] = (struct cib_service){.id = "mail",
						     .agent = "ocf:x:y",
						     .top = "fs",
						     .instances_max = 1,
						     .colocation = services[FS].colocation};
	outcome.services = (struct cib_services){COUNT(more), 2, more};
	analysis_make(&analysis, &outcome);
	assert_string_equal(describe_services(&analysis, &analysis.groups[0]), "disk (promoted role) and fs");
	assert_string_equal(services_summary(&analysis, &count)->text,
			    "NOT RUNNING: mail is down before any failure.");
	assert_string_equal(cell(&analysis, "crash", "disk"), "down 9 s, then on bravo");
	analysis_free(&analysis);
}

static void a_fence_race_persists_without_services(void **)
{
	struct outcome_run run = fence_race_runs[1];
	struct outcome_sequence input = {"split", 2, split, scenario, 1, &run, OUTAGE_NONE};
	struct outcome outcome = outcome_with_fencing();
	struct outage_analysis analysis;

	run.placement_count = run.downtime_count = 0;
	outcome.sequences = &input;
	outcome.sequence_count = 1;
	analysis_make(&analysis, &outcome);
	assert_int_equal(analysis.group_count, 0);
	assert_string_equal(describe_problem(&analysis, &analysis.findings[0]),
			    "alfa and bravo fence each other, and nothing runs until the network heals");
	analysis_free(&analysis);
}

static void a_crash_looping_pacemaker_is_reported(void **)
{
	uint64_t none[2] = {0, 0};
	struct outcome_run run = {.seed = 1, .error = "its fencer keeps exiting", .end_ns = S(1)};
	struct outcome_sequence input = {"crash-alfa", 2, crash, scenario, 1, &run, OUTAGE_NONE};
	struct outcome outcome = outcome_without_fencing();
	struct outage_analysis analysis;
	uint32_t count;

	run.event_ns = none;
	outcome.sequences = &input;
	outcome.sequence_count = 1;
	analysis_make(&analysis, &outcome);
	assert_string_equal(services_summary(&analysis, &count)->text,
			    "PACEMAKER DOES NOT RUN: its fencer keeps exiting.");
	assert_int_equal(count, 1);
	analysis_free(&analysis);
	run.event_ns = crash_ns;
	analysis_make(&analysis, &outcome);
	assert_string_equal(services_summary(&analysis, &count)->text,
			    "PACEMAKER DOES NOT SETTLE: when alfa crashes "
			    "and alfa is restarted, its fencer keeps exiting.");
	analysis_free(&analysis);
}

static void long_lists_of_services_are_shortened(void **)
{
	static const char *const ids[] = {"a", "b", "c", "d", "e", "f", "g"};
	struct cib_service many[COUNT(ids)];
	struct outcome_overlap overlaps[COUNT(ids)];
	struct outcome_run run = split_runs[0];
	struct outcome_sequence input = {"split", 2, split, scenario, 1, &run, OUTAGE_NONE};
	struct outcome outcome = outcome_without_fencing();
	struct outcome_placement placements[COUNT(ids)];
	struct outage_analysis analysis;

	for (uint32_t i = 0; i < COUNT(ids); i++) {
		many[i] = (struct cib_service){
			.id = ids[i], .agent = "ocf:x:y", .top = ids[i], .instances_max = 1, .colocation = i};
		overlaps[i] = (struct outcome_overlap){i, 3, S(68), S(120), false};
		placements[i] = (struct outcome_placement){i, ALFA, S(10), S(200), false};
	}
	run.placements = placements;
	run.placement_count = COUNT(ids);
	run.overlaps = overlaps;
	run.overlap_count = COUNT(ids) - 1; /* the last runs once */
	outcome.services = (struct cib_services){COUNT(ids), COUNT(ids), many};
	outcome.sequences = &input;
	outcome.sequence_count = 1;
	analysis_make(&analysis, &outcome);
	assert_string_equal(describe_problem(&analysis, &analysis.findings[0]),
			    "a, b, c and 3 more run on alfa and bravo at the same time, until the network heals");
	analysis_free(&analysis);
}

static void groups_with_identical_results_share_a_column(void **)
{
	struct cib_service separate[COUNT(services)];
	struct outcome outcome = outcome_without_fencing();
	struct outage_analysis analysis;
	struct doc_node *doc;
	char *text;
	size_t size;
	FILE *file = open_memstream(&text, &size);

	memcpy(separate, services, sizeof services);
	separate[FS].colocation = 2;
	outcome.services = (struct cib_services){COUNT(separate), 3, separate};
	outcome.sequences = &sequences[1]; /* the split: disk and fs both run twice */
	outcome.sequence_count = 1;
	analysis_make(&analysis, &outcome);
	assert_int_equal(analysis.group_count, 3);
	doc = services_document(&analysis);
	doc_write_text(doc, false, file);
	assert_int_equal(fclose(file), 0);
	assert_non_null(strstr(text, "   disk, fs   "));
	free(text);
	doc_free(doc);
	analysis_free(&analysis);
}

/* --try 'without disk' shifts the indices of the other services. */
static void a_comparison_matches_clones_by_name(void **)
{
	struct outage_event events[2] = {{OUTAGE_SERVICE_FAILS, ALFA, EXPORT, 3, 0},
					 {OUTAGE_SERVICE_FAILS, ALFA, EXPORT - 1, 3, 0}};
	struct outcome_placement placements[2] = {{FS, ALFA, S(14), S(200), false},
						  {FS - 1, ALFA, S(14), S(200), false}};
	struct outcome_run runs[2];
	struct outcome_sequence inputs[2];
	struct outcome outcomes[2];
	struct outage_analysis analyses[2];

	for (uint32_t i = 0; i < 2; i++) {
		runs[i] = (struct outcome_run){
			.end_ns = S(200), .event_ns = minute_ns, .placement_count = 1, .placements = &placements[i]};
		inputs[i] = (struct outcome_sequence){"export-fails", 1, &events[i], "", 1, &runs[i], OUTAGE_NONE};
		outcomes[i] = outcome_of(&inputs[i], 1, false);
		outcomes[i].services = (struct cib_services){COUNT(services) - i, 2, services + i};
		analysis_make(&analyses[i], &outcomes[i]);
	}
	assert_int_equal(impact_row_compare(&analyses[0].failures[0], &analyses[1].failures[0]), 0);
	assert_string_equal(describe_failure(&analyses[0], &analyses[1].failures[0]),
			    "export fails 3 times on its node");
	analysis_free(&analyses[0]);
	analysis_free(&analyses[1]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(colocated_services_form_one_group),
		cmocka_unit_test(the_table_shows_downtime_overlap_and_outage),
		cmocka_unit_test(a_recovery_on_the_rebooted_node_is_no_failover),
		cmocka_unit_test(a_move_to_the_rebooted_node_is_no_missing_failover),
		cmocka_unit_test(a_finding_names_the_nodes_whose_crash_shows_it),
		cmocka_unit_test(failback_and_restart_in_place_are_explained),
		cmocka_unit_test(a_move_from_a_healthy_node_is_explained),
		cmocka_unit_test(rounding_hides_differences_between_versions),
		cmocka_unit_test(runs_that_differ_are_counted),
		cmocka_unit_test(each_problem_is_reported_once),
		cmocka_unit_test(a_fence_race_needs_quorum_before_a_delay),
		cmocka_unit_test(dependent_changes_are_combined),
		cmocka_unit_test(only_a_change_that_helped_is_recommended),
		cmocka_unit_test(the_timeline_lists_faults_and_starts),
		cmocka_unit_test(advice_for_insufficient_capacity),
		cmocka_unit_test(advice_for_on_fail_block),
		cmocka_unit_test(advice_for_a_pinned_service),
		cmocka_unit_test(stale_data_is_fixable_only_if_writes_were_missed),
		cmocka_unit_test(findings_are_saved_as_scenarios),
		cmocka_unit_test(stale_data_is_saved_as_a_scenario),
		cmocka_unit_test(survived_failures_are_saved),
		cmocka_unit_test(rows_distinguish_own_node_from_others),
		cmocka_unit_test(a_brief_split_includes_its_healing),
		cmocka_unit_test(pairs_of_failures_have_findings),
		cmocka_unit_test(a_watchdog_reset_is_not_called_fencing),
		cmocka_unit_test(dlm_blocks_until_fencing),
		cmocka_unit_test(a_random_delay_matters_only_in_a_race),
		cmocka_unit_test(a_fixed_delay_explains_the_survivor),
		cmocka_unit_test(advice_to_fence_two_nodes_includes_a_delay),
		cmocka_unit_test(surplus_votes_are_named_if_nothing_starts),
		cmocka_unit_test(a_fixable_finding_is_the_headline),
		cmocka_unit_test(a_fence_loop_is_a_finding),
		cmocka_unit_test(clone_restarts_are_reported),
		cmocka_unit_test(a_stop_without_quorum_is_no_clone_restart),
		cmocka_unit_test(a_service_that_never_ran_is_reported_once),
		cmocka_unit_test(a_fence_race_persists_without_services),
		cmocka_unit_test(a_crash_looping_pacemaker_is_reported),
		cmocka_unit_test(a_comparison_matches_clones_by_name),
		cmocka_unit_test(long_lists_of_services_are_shortened),
		cmocka_unit_test(groups_with_identical_results_share_a_column),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
