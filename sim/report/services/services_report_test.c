/* The page follows from the outcomes, and says what people have to do. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/report/services/fake_outcomes.h"
#include "sim/report/services/services_report.h"
#include "sim/search/outage/outage_text.h"

/* What one row of the table says of one group. */
static const char *cell(struct tell *tell, const char *id, const char *group_name)
{
	for (uint32_t row = 0; row < tell->failure_count; row++)
		for (uint32_t group = 0; group < tell->group_count; group++)
			if (strcmp(tell_failure_id(tell, &tell->failures[row]), id) == 0 &&
			    strcmp(tell->groups[group].name, group_name) == 0)
				return tell_cell_words(tell, tell_cell(tell, row, group));
	fail_msg("no row %s, or no group %s", id, group_name);
	return NULL;
}

static void what_moves_together_is_one_group(void **unused)
{
	const struct outcome outcome = outcome_without_fencing();
	struct tell tell;

	(void)unused;
	tell_make(&tell, &outcome);
	assert_int_equal(tell.group_count, 2);
	assert_string_equal(tell_services(&tell, &tell.groups[0]), "disk and fs");
	assert_int_equal(tell.groups[0].home, 1u << ALFA);
	assert_true(tell.groups[1].everywhere);
	assert_string_equal(tell.nodes[BRAVO], "bravo"); /* the domain is everybody's */
	tell_free(&tell);
}

static void the_table_tells_seconds_twice_and_nowhere(void **unused)
{
	const struct outcome outcome = outcome_without_fencing();
	struct tell tell;

	(void)unused;
	tell_make(&tell, &outcome);
	assert_string_equal(cell(&tell, "crash", "disk"), "away 9 s, then on bravo");
	assert_string_equal(cell(&tell, "crash-ends", "disk"), "away 7 s, then on alfa");
	assert_string_equal(cell(&tell, "split", "disk"), "RUNS TWICE");
	assert_string_equal(cell(&tell, "split", "everywhere"), "goes on");
	assert_string_equal(cell(&tell, "power-loss-bravo.example.net-back", "disk"), "NOWHERE");
	tell_free(&tell);
}

/* Pacemaker 2.1.5 and 3.0.0 in the same story. */
static void versions_that_need_other_milliseconds_tell_the_same(void **unused)
{
	const struct outcome outcome = outcome_without_fencing();
	struct tell tell;

	(void)unused;
	tell_make(&tell, &outcome);
	assert_string_equal(tell_seconds(&tell, 10485000000, 10500000000), "11 s");
	assert_string_equal(tell_seconds(&tell, 3987000000, 4002000000), "4 s");
	tell_free(&tell);
}

static void runs_that_differ_are_counted(void **unused)
{
	const struct outcome outcome = outcome_with_fencing();
	struct tell tell;

	(void)unused;
	tell_make(&tell, &outcome);
	assert_string_equal(cell(&tell, "split", "disk"), "NOWHERE in 1 of 2 runs");
	assert_int_equal(tell.shot_count, 2);
	assert_int_equal(tell.shots[0].fenced, 1u << BRAVO);
	assert_int_equal(tell.shots[1].fenced, 1u << ALFA | 1u << BRAVO);
	assert_int_equal(tell.shots[1].seen, 1);
	assert_int_equal(tell.shots[1].of, 2);
	tell_free(&tell);
}

/* That nothing runs when both are off is no finding of its own. */
static void each_trouble_is_told_once(void **unused)
{
	const struct outcome now = outcome_without_fencing(), fenced = outcome_with_fencing();
	struct tell tell;

	(void)unused;
	tell_make(&tell, &now);
	assert_int_equal(tell.finding_count, 2);
	assert_int_equal(tell.findings[0].trouble, TELL_TWICE);
	assert_string_equal(tell_when(&tell, &tell.findings[0]), "the two nodes lose each other");
	assert_string_equal(tell_finding_words(&tell, &tell.findings[0]),
			    "disk and fs run on alfa and bravo at the same time, for as long as that lasts");
	assert_string_equal(tell_advice(&tell, &tell.findings[0]).mend, "fencing");
	assert_int_equal(tell.findings[1].trouble, TELL_NOWHERE);
	assert_true(tell.findings[1].waits);
	assert_int_equal(tell_count_mendable(&tell), 1);
	tell_free(&tell);
	tell_make(&tell, &fenced);
	assert_int_equal(tell.finding_count, 1);
	assert_int_equal(tell.findings[0].trouble, TELL_DUEL);
	tell_free(&tell);
}

/* A delay alone would not end it. */
static void nodes_that_need_no_quorum_turn_each_other_off_for_ever(void **unused)
{
	struct cib_note note = {.code = "no-quorum-policy"};
	struct outcome outcome = outcome_with_fencing();
	struct tell tell;

	(void)unused;
	tell_make(&tell, &outcome);
	assert_int_equal(tell.findings[0].trouble, TELL_DUEL);
	assert_string_equal(tell_advice(&tell, &tell.findings[0]).mend, "delay alfa.example.net=10");
	tell_free(&tell);
	outcome.cib.notes = &note;
	outcome.cib.note_count = 1;
	tell_make(&tell, &outcome);
	assert_string_equal(tell_advice(&tell, &tell.findings[0]).mend, "property no-quorum-policy=stop");
	tell_free(&tell);
}

static void changes_that_need_each_other_are_told_as_one(void **unused)
{
	static const char *const in_place[] = {"resume"};
	struct cib_note note = {.code = "no-quorum-policy"};
	struct outcome outcome = outcome_with_fencing();
	struct tell_finding *finding;
	struct tell_advice advice;
	struct tell tell;

	(void)unused;
	outcome.cib.notes = &note;
	outcome.cib.note_count = 1;
	outcome.mends = in_place;
	outcome.mend_count = 1;
	tell_make(&tell, &outcome);
	finding = &tell.findings[0];
	finding->advice = TELL_ALL_ADVICES;
	advice = tell_advice(&tell, finding);
	assert_string_equal(advice.mend, "property no-quorum-policy=stop");
	assert_string_equal(advice.also[0], "delay alfa.example.net=10");
	assert_null(advice.also[1]);
	assert_non_null(strstr(advice.words, "Let a node without quorum stop first. Choose the node that is to win"));
	assert_non_null(strstr(advice.command, "no-quorum-policy=stop && pcs stonith update"));
	assert_non_null(strstr(tell_try_command(&tell, &advice),
			       " --try resume --try 'property no-quorum-policy=stop' "
			       "--try 'delay alfa.example.net=10'"));
	assert_null(tell_tried(&tell, finding));
	finding->helps = TELL_HELPS;
	assert_string_equal(tell_tried(&tell, finding), "with that in place the same failure does no harm");
	finding->still_down = "fs is down";
	assert_string_equal(tell_tried(&tell, finding),
			    "with that in place the same failure does less harm: fs is down");
	tell_free(&tell);
}

static void a_timeline_tells_who_did_what(void **unused)
{
	static const struct tell_moment expected[] = {{S(60), "the network splits: alfa | bravo"},
						      {S(68), "bravo promotes disk, mounts fs"},
						      {S(120), "the network is whole again"}};
	const struct outcome outcome = outcome_without_fencing();
	struct tell_moment *moments;
	struct tell tell;
	uint32_t count;

	(void)unused;
	tell_make(&tell, &outcome);
	moments = tell_timeline(&tell, &tell.findings[0], &count);
	assert_int_equal(count, COUNT(expected));
	for (uint32_t i = 0; i < count; i++) {
		assert_int_equal(moments[i].ns, expected[i].ns);
		assert_string_equal(moments[i].words, expected[i].words);
	}
	tell_free(&tell);
}

static void is_kept_as(struct tell *tell, uint32_t finding, const char *name, const char *expected)
{
	char *text;
	size_t size;
	FILE *file = open_memstream(&text, &size);

	assert_non_null(file);
	if (name == NULL)
		assert_null(tell_file_name(tell, &tell->findings[finding]));
	else
		assert_string_equal(tell_file_name(tell, &tell->findings[finding]), name);
	tell_write_scenario(tell, &tell->findings[finding], file);
	assert_int_equal(fclose(file), 0);
	assert_string_equal(text, expected);
	free(text);
}

#define STORY                                                                                                \
	"scenario: split\nseed: 1\ncluster: {nodes: 2}\nsteps:\n  - start: all\n  - partition: [[1], [2]]\n" \
	"  - wait: 60s\n"
#define EXPECTED \
	"    expect: {never_twice: {disk: 1, fs: 1}, away: {disk: {max: 1m}, fs: {max: 1m}, export: {max: 1m}}}\n"

static void older_data_are_kept_as_a_scenario_too(void **unused)
{
	static struct outcome_stale stale = {DISK, BRAVO, ALFA, S(68)};
	const struct outcome outcome = outcome_without_fencing();
	struct outcome_play play = split_plays[0];
	struct outcome_story told = {"split", 2, split, scenario, 1, &play, OUTAGE_NOBODY};
	struct outcome with = outcome;
	struct tell tell;

	(void)unused;
	play.twice_count = 0;
	play.stales = &stale;
	play.stale_count = 1;
	with.stories = &told;
	with.story_count = 1;
	tell_make(&tell, &with);
	assert_int_equal(tell.finding_count, 1);
	is_kept_as(
		&tell, 0, "found-old-data-split",
		"# When the two nodes lose each other: bravo takes over disk with older data than alfa has.\n" STORY
		"    expect: {never_twice: {disk: 1, fs: 1}, never_stale: [disk], away: {disk: {max: 1m}, fs: "
		"{max: 1m}, "
		"export: {max: 1m}}}\n");
	tell_free(&tell);
}

/* What is down because the nodes left are too small for it. */
static void a_service_without_room_is_told_as_that(void **unused)
{
	struct reading reading = {0};
	struct cib_element root = {.name = "cib"};
	struct cib_element *configuration = cib_add(&reading, &root, "configuration", 0);
	struct cib_element *options = cib_add(&reading, configuration, "crm_config", 0);
	struct cib_element *disk = cib_add(&reading, configuration, "primitive", 0);
	struct outcome outcome = outcome_without_fencing();
	struct tell_finding *finding;
	struct tell tell;

	(void)unused;
	cib_set_pair(&reading, options, "cluster_property_set", "placement-strategy", "balanced");
	cib_set(&reading, disk, "id", "disk");
	outcome.cib.root = &root;
	tell_make(&tell, &outcome);
	finding = &tell.findings[1];
	assert_int_equal(finding->trouble, TELL_NOWHERE);
	finding->waits = false;
	assert_null(tell_advice(&tell, finding).mend); /* it needs nothing */
	(void)cib_add(&reading, disk, "utilization", 0);
	assert_string_equal(tell_advice(&tell, finding).mend, "property placement-strategy=default");
	cib_set_pair(&reading, options, "cluster_property_set", "placement-strategy", "default");
	assert_null(tell_advice(&tell, finding).mend);
	tell_free(&tell);
	arena_free(reading.arena.blocks);
}

/* An administrator's choice, and no limit that was reached. */
static void what_pacemaker_is_not_to_start_again_is_told_as_that(void **unused)
{
	static const struct outage_event fails = {OUTAGE_SERVICE_FAILS, OUTAGE_NOBODY, FS, 1, 0};
	static uint64_t moment_ns = S(60);
	static struct outcome_stay stay = {FS, ALFA, S(14), S(60), false};
	static struct outcome_away away = {FS, S(60), S(200), true};
	struct reading reading = {0};
	struct cib_element root = {.name = "cib"};
	struct cib_element *fs = cib_add(&reading, &root, "primitive", 0);
	struct cib_element *monitor = cib_add(&reading, cib_add(&reading, fs, "operations", 0), "op", 12);
	struct outcome outcome = outcome_without_fencing();
	struct outcome_play play = {.seed = 1,
				    .end_ns = S(200),
				    .event_ns = &moment_ns,
				    .stay_count = 1,
				    .away_count = 1,
				    .stays = &stay,
				    .aways = &away};
	struct outcome_story told = {"fs-fails", 1, &fails, scenario, 1, &play, OUTAGE_NOBODY};
	struct cib_service monitored[COUNT(services)];
	struct tell tell;

	(void)unused;
	memcpy(monitored, services, sizeof services);
	monitored[FS].monitor_ms = 10000;
	outcome.services.services = monitored;
	cib_set(&reading, fs, "id", "fs");
	cib_set(&reading, monitor, "name", "monitor");
	outcome.cib.root = &root;
	outcome.stories = &told;
	outcome.story_count = 1;
	tell_make(&tell, &outcome);
	assert_int_equal(tell.findings[0].trouble, TELL_NOWHERE);
	assert_non_null(strstr(tell_advice(&tell, &tell.findings[0]).words, "It has failed too often"));
	cib_set(&reading, monitor, "on-fail", "block");
	assert_non_null(strstr(tell_advice(&tell, &tell.findings[0]).words, "on-fail=block (line 12)"));
	tell_free(&tell);
	arena_free(reading.arena.blocks);
}

static void a_service_that_one_node_may_run_is_told_as_that(void **unused)
{
	static const struct outage_event crashes = {OUTAGE_CRASH, ALFA, OUTAGE_NOBODY, 0, 0};
	static uint64_t moment_ns = S(60);
	static struct outcome_stay stay = {FS, ALFA, S(14), S(60), false};
	static struct outcome_away away = {FS, S(60), S(200), true};
	struct reading reading = {0};
	struct cib_element root = {.name = "cib"};
	struct cib_element *location = cib_add(&reading, &root, "rsc_location", 0);
	struct outcome outcome = outcome_without_fencing();
	struct outcome_play play = {.seed = 1,
				    .end_ns = S(200),
				    .event_ns = &moment_ns,
				    .stay_count = 1,
				    .away_count = 1,
				    .stays = &stay,
				    .aways = &away};
	struct outcome_story told = {"crash-alfa", 1, &crashes, scenario, 1, &play, OUTAGE_NOBODY};
	struct tell tell;

	(void)unused;
	cib_set(&reading, location, "rsc", "fs");
	cib_set(&reading, location, "node", "bravo.example.net");
	cib_set(&reading, location, "score", "-100");
	outcome.cib.root = &root;
	outcome.stories = &told;
	outcome.story_count = 1;
	tell_make(&tell, &outcome);
	assert_int_equal(tell.findings[0].trouble, TELL_NOWHERE);
	tell.findings[0].lacks_quorum = false;
	assert_string_equal(tell_advice(&tell, &tell.findings[0]).command, "crm_resource --why");
	cib_set(&reading, location, "score", "-INFINITY");
	assert_string_equal(
		tell_advice(&tell, &tell.findings[0]).words,
		"No other node may run fs: its location constraints say so. Let them allow a second node.");
	tell_free(&tell);
	arena_free(reading.arena.blocks);
}

/* Both were turned off before: whoever was off while the other one wrote on lacks that, however they replicate. */
static void older_data_are_a_matter_of_replication_or_not(void **unused)
{
	static struct outcome_stale stale = {DISK, BRAVO, ALFA, S(110)};
	static struct outcome_down downs[] = {{BRAVO, S(69), S(89), true, ALFA, false},
					      {ALFA, S(105), S(125), true, BRAVO, false}};
	struct outcome outcome = outcome_with_fencing();
	struct outcome_play play = duel_plays[0];
	struct outcome_story told = fenced_stories[0];
	struct tell tell;

	(void)unused;
	play.downs = downs;
	play.down_count = 2;
	play.stales = &stale;
	play.stale_count = 1;
	told.plays = &play;
	told.play_count = 1;
	outcome.stories = &told;
	tell_make(&tell, &outcome);
	assert_int_equal(tell.findings[0].trouble, TELL_STALE);
	assert_false(tell.findings[0].waits);
	tell_free(&tell);
	downs[0].from_ns = S(104); /* just before the other one */
	downs[0].until_ns = S(109);
	tell_make(&tell, &outcome);
	assert_int_equal(tell.findings[tell.finding_count - 1].trouble, TELL_STALE);
	assert_true(tell.findings[tell.finding_count - 1].waits);
	tell_free(&tell);
}

static void findings_are_kept_as_scenarios_that_fail(void **unused)
{
	const struct outcome outcome = outcome_without_fencing();
	struct tell tell;

	(void)unused;
	tell_make(&tell, &outcome);
	is_kept_as(&tell, 0, "found-twice-split",
		   "# When the two nodes lose each other: disk and fs run on alfa and bravo at the same time, for as "
		   "long as "
		   "that lasts.\n" STORY EXPECTED);
	is_kept_as(&tell, 1, NULL, /* nothing would mend that */
		   "# When all nodes lose power and bravo alone is started after that: everything is down and does "
		   "not come "
		   "back by itself.\n" STORY EXPECTED);
	tell_free(&tell);
}

/* From the first day there is something that holds. */
static void what_was_survived_is_kept_too(void **unused)
{
	struct outcome outcome = outcome_without_fencing();
	struct tell tell;
	char *text;
	size_t size;
	FILE *file = open_memstream(&text, &size);

	(void)unused;
	assert_non_null(file);
	tell_make(&tell, &outcome);
	assert_int_equal(tell_count_survived(&tell), 1);
	tell_write_survived(&tell, file);
	assert_int_equal(fclose(file), 0);
	assert_string_equal(text, "# Failures that this cluster survives.\n" STORY EXPECTED);
	free(text);
	tell_free(&tell);
}

/* ---- three nodes: what matters is whether a failure hits the node that has the group ---- */

enum { CHARLIE = 2 };

static struct cib_service web = {
	.id = "web", .agent = "ocf:heartbeat:apache", .top = "web", .kind = CIB_SINGLE, .instances_max = 1};
static uint64_t minute_ns[] = {S(60), S(120)};
static struct outcome_stay moved[] = {{0, ALFA, S(10), S(70), false}, {0, BRAVO, S(72), S(200), false}},
			   stayed[] = {{0, ALFA, S(10), S(200), false}};
static struct outcome_away away_12[] = {{0, S(60), S(72), false}}, for_good[] = {{0, S(125), S(200), true}};
static struct outcome_down fenced_alfa[] = {{ALFA, S(68), S(88), true, CHARLIE, false}};

static struct outcome outcome_of_three(struct outcome_story *told, uint32_t count)
{
	return (struct outcome){.conf_path = "corosync.conf",
				.cib_path = "cib.xml",
				.node_count = 3,
				.nodes = {"10.0.0.1", "10.0.0.2", "10.0.0.3"},
				.cib = {.root = &no_cib, .verdict = {.output = ""}},
				.services = {.count = 1, .colocation_count = 1, .services = &web},
				.fences = true,
				.story_count = count,
				.stories = told};
}

static void a_failure_is_of_its_node_or_of_another(void **unused)
{
	static const struct outage_event cut_alfa[] = {{OUTAGE_CUT_OFF, ALFA, OUTAGE_NOBODY, 0, 0}},
					 cut_charlie[] = {{OUTAGE_CUT_OFF, CHARLIE, OUTAGE_NOBODY, 0, 0}};
	static struct outcome_play plays[] = {
		{.end_ns = S(200),
		 .event_ns = minute_ns,
		 .stay_count = 2,
		 .stays = moved,
		 .away_count = 1,
		 .aways = away_12,
		 .down_count = 1,
		 .downs = fenced_alfa},
		{.end_ns = S(200), .event_ns = minute_ns, .stay_count = 1, .stays = stayed}};
	static struct outcome_story told[] = {{"cut-off-1", 1, cut_alfa, "", 1, &plays[0], OUTAGE_NOBODY},
					      {"cut-off-3", 1, cut_charlie, "", 1, &plays[1], OUTAGE_NOBODY}};
	const struct outcome outcome = outcome_of_three(told, COUNT(told));
	struct tell tell;

	(void)unused;
	tell_make(&tell, &outcome);
	assert_int_equal(tell.failure_count, 2);
	assert_string_equal(tell.nodes[ALFA], "10.0.0.1"); /* no name in a domain */
	assert_string_equal(cell(&tell, "cut-off", "web"), "away 12 s, then on 10.0.0.2");
	assert_string_equal(cell(&tell, "other-cut-off", "web"), "goes on");
	assert_int_equal(tell.finding_count, 0);
	assert_int_equal(tell.shot_count, 2);
	assert_int_equal(tell.shots[0].part, 1u << ALFA);
	assert_int_equal(tell.shots[0].fenced, 1u << ALFA);
	tell_free(&tell);
}

/* What comes after the network is back is told of the short cut, too. */
static void a_short_cut_and_its_end_are_one_failure(void **unused)
{
	static const struct outage_event cut[] = {{OUTAGE_SHORT_CUT, ALFA, OUTAGE_NOBODY, 0, 1},
						  {OUTAGE_HEAL, OUTAGE_NOBODY, OUTAGE_NOBODY, 0, 0}};
	static uint64_t cut_ns[] = {S(60), S(70)};
	static struct outcome_play play = {.end_ns = S(200),
					   .event_ns = cut_ns,
					   .stay_count = 2,
					   .stays = moved,
					   .away_count = 1,
					   .aways = away_12,
					   .down_count = 1,
					   .downs = fenced_alfa};
	static struct outcome_story told = {"short-cut", 2, cut, "", 1, &play, OUTAGE_NOBODY};
	const struct outcome outcome = outcome_of_three(&told, 1);
	struct tell tell;

	(void)unused;
	tell_make(&tell, &outcome);
	assert_int_equal(tell.failure_count, 1);
	assert_string_equal(cell(&tell, "short-split", "web"), "away 12 s, then on 10.0.0.2");
	assert_int_equal(tell.finding_count, 0);
	tell_free(&tell);
}

/* Two failures at once have no row, and what they do is told all the same; what one of them does alone is told once. */
static void what_two_failures_do_together_is_found(void **unused)
{
	static const struct outage_event both[] = {{OUTAGE_FENCING_SILENT, OUTAGE_NOBODY, OUTAGE_NOBODY, 0, 0},
						   {OUTAGE_CRASH, ALFA, OUTAGE_NOBODY, 0, 0}},
					 crashes[] = {{OUTAGE_CRASH, CHARLIE, OUTAGE_NOBODY, 0, 0},
						      {OUTAGE_CRASH, ALFA, OUTAGE_NOBODY, 0, 0}};
	static struct outcome_play play = {.end_ns = S(200),
					   .event_ns = minute_ns,
					   .stay_count = 1,
					   .stays = stayed,
					   .away_count = 1,
					   .aways = for_good};
	static struct outcome_story told[] = {{"silent-crash", 2, both, "", 1, &play, OUTAGE_NOBODY},
					      {"silent-crash-again", 2, both, "", 1, &play, OUTAGE_NOBODY},
					      {"crashes", 2, crashes, "", 1, &play, OUTAGE_NOBODY}};
	const struct outcome outcome = outcome_of_three(told, COUNT(told));
	struct tell tell;

	(void)unused;
	tell_make(&tell, &outcome);
	assert_string_equal(cell(&tell, "no-fencing-crash", "web"), "NOWHERE");
	assert_int_equal(tell.finding_count, 2);
	assert_string_equal(tell_when(&tell, &tell.findings[0]), "no fencing device answers and a node crashes");
	assert_int_equal(tell.findings[0].more, 1);
	assert_string_equal(tell_advice(&tell, &tell.findings[0]).command, "stonith_admin --confirm 10.0.0.1");
	assert_string_equal(tell_when(&tell, &tell.findings[1]), "a node crashes and then another one");
	tell_free(&tell);
}

static void what_never_ends_is_a_finding(void **unused)
{
	static const struct outage_event fails[] = {{OUTAGE_SERVICE_FAILS, OUTAGE_NOBODY, 0, 0, 0}};
	static struct outcome_down downs[] = {{ALFA, S(70), S(90), true, BRAVO, false},
					      {ALFA, S(110), S(130), true, BRAVO, false},
					      {ALFA, S(150), S(170), true, BRAVO, false}};
	static struct outcome_play play = {.end_ns = S(200),
					   .event_ns = minute_ns,
					   .stay_count = 1,
					   .stays = stayed,
					   .away_count = 1,
					   .aways = for_good,
					   .down_count = COUNT(downs),
					   .downs = downs};
	static struct outcome_story told = {"web-fails", 1, fails, "", 1, &play, OUTAGE_NOBODY};
	const struct outcome outcome = outcome_of_three(&told, 1);
	struct tell tell;

	(void)unused;
	tell_make(&tell, &outcome);
	assert_int_equal(tell.finding_count, 1); /* that web is down follows from it */
	assert_int_equal(tell.findings[0].trouble, TELL_AGAIN);
	assert_string_equal(tell_finding_words(&tell, &tell.findings[0]),
			    "10.0.0.1 is turned off 3 times, and nothing ends that");
	tell_free(&tell);
}

/* The clone ends and begins anew on bravo, when alfa is back. */
static void copies_that_restart_on_healthy_nodes_are_told(void **unused)
{
	static struct cib_service clone = {.id = "lock",
					   .agent = "ocf:pacemaker:controld",
					   .top = "lock-clone",
					   .kind = CIB_CLONE,
					   .instances_max = 3};
	static struct cib_element root = {.name = "cib"};
	static struct outcome_stay stays[] = {{0, BRAVO, S(10), S(130), false}, {0, BRAVO, S(133), S(200), false}};
	static struct outcome_play play = {
		.end_ns = S(200), .event_ns = crash_ns, .stay_count = COUNT(stays), .stays = stays};
	static struct outcome_story told = {"crash-1", 2, crash, "", 1, &play, OUTAGE_NOBODY};
	struct outcome outcome = outcome_of_three(&told, 1);
	struct tell tell;

	(void)unused;
	outcome.services.services = &clone;
	outcome.cib.root = &root;
	tell_make(&tell, &outcome);
	assert_int_equal(tell.finding_count, 1);
	assert_int_equal(tell.findings[0].trouble, TELL_RESTART);
	assert_string_equal(tell_finding_words(&tell, &tell.findings[0]),
			    "lock restarts on 10.0.0.2, which is healthy, when the node is back");
	assert_int_equal(tell_count_mendable(&tell), 0); /* a nuisance */
	tell_free(&tell);
}

/* With symmetric-cluster=false a service without a constraint runs nowhere: no failure is to blame for that. */
static void what_never_ran_is_told_once(void **unused)
{
	struct cib_service more[COUNT(services) + 1];
	struct outcome outcome = outcome_without_fencing();
	struct tell tell;
	uint32_t count;

	(void)unused;
	memcpy(more, services, sizeof(services));
	more[COUNT(services)] = (struct cib_service){.id = "mail",
						     .agent = "ocf:x:y",
						     .top = "fs",
						     .instances_max = 1,
						     .colocation = services[FS].colocation};
	outcome.services = (struct cib_services){COUNT(more), 2, more};
	tell_make(&tell, &outcome);
	assert_string_equal(tell_services(&tell, &tell.groups[0]), "disk and fs");
	assert_string_equal(tell_short(&tell, &count)->words, "NOT RUNNING: mail is down before anything fails.");
	assert_string_equal(cell(&tell, "crash", "disk"), "away 9 s, then on bravo");
	tell_free(&tell);
}

static void a_duel_lasts_where_nothing_runs(void **unused)
{
	struct outcome_play play = duel_plays[1];
	struct outcome_story told = {"split", 2, split, scenario, 1, &play, OUTAGE_NOBODY};
	struct outcome outcome = outcome_with_fencing();
	struct tell tell;

	(void)unused;
	play.stay_count = play.away_count = 0;
	outcome.stories = &told;
	outcome.story_count = 1;
	tell_make(&tell, &outcome);
	assert_int_equal(tell.group_count, 0);
	assert_string_equal(tell_finding_words(&tell, &tell.findings[0]),
			    "alfa and bravo turn each other off, and nothing runs until the network is back");
	tell_free(&tell);
}

static void a_pacemaker_that_does_not_run_is_told(void **unused)
{
	uint64_t none[2] = {0, 0};
	struct outcome_play play = {.seed = 1, .trouble = "its fencer ends again and again", .end_ns = S(1)};
	struct outcome_story told = {"crash-alfa", 2, crash, scenario, 1, &play, OUTAGE_NOBODY};
	struct outcome outcome = outcome_without_fencing();
	struct tell tell;
	uint32_t count;

	(void)unused;
	play.event_ns = none;
	outcome.stories = &told;
	outcome.story_count = 1;
	tell_make(&tell, &outcome);
	assert_string_equal(tell_short(&tell, &count)->words,
			    "PACEMAKER DOES NOT RUN: its fencer ends again and again.");
	assert_int_equal(count, 1);
	tell_free(&tell);
	play.event_ns = crash_ns;
	tell_make(&tell, &outcome);
	assert_string_equal(tell_short(&tell, &count)->words, "PACEMAKER DOES NOT COME TO REST: when a node crashes "
							      "and alfa is started again, its fencer ends again "
							      "and again.");
	tell_free(&tell);
}

static void of_many_services_some_are_named(void **unused)
{
	static const char *const ids[] = {"a", "b", "c", "d", "e", "f", "g"};
	struct cib_service many[COUNT(ids)];
	struct outcome_twice twices[COUNT(ids)];
	struct outcome_play play = split_plays[0];
	struct outcome_story told = {"split", 2, split, scenario, 1, &play, OUTAGE_NOBODY};
	struct outcome outcome = outcome_without_fencing();
	struct outcome_stay stays[COUNT(ids)];
	struct tell tell;

	(void)unused;
	for (uint32_t i = 0; i < COUNT(ids); i++) {
		many[i] = (struct cib_service){
			.id = ids[i], .agent = "ocf:x:y", .top = ids[i], .instances_max = 1, .colocation = i};
		twices[i] = (struct outcome_twice){i, 3, S(68), S(120), false};
		stays[i] = (struct outcome_stay){i, ALFA, S(10), S(200), false};
	}
	play.stays = stays;
	play.stay_count = COUNT(ids);
	play.twices = twices;
	play.twice_count = COUNT(ids) - 1; /* the last runs once */
	outcome.services = (struct cib_services){COUNT(ids), COUNT(ids), many};
	outcome.stories = &told;
	outcome.story_count = 1;
	tell_make(&tell, &outcome);
	assert_string_equal(tell_finding_words(&tell, &tell.findings[0]),
			    "a, b, c and 3 more run on alfa and bravo at the same time, for as long as that lasts");
	tell_free(&tell);
}

static void columns_wrap_each_for_itself(void **unused)
{
	static const char *const labels[] = {"its node crashes", "  and that node is back"};
	static const char *const one[] = {"away 9 s, then on bravo", "goes on"}, *const other[] = {"goes on",
												   "goes on"};
	static const struct tell_column columns[] = {{"storage", one}, {"web", other}, {"mail", other}, {"dns", one}};
	static const char expected[] = "                           storage, dns               web, mail\n"
				       "  its node crashes         away 9 s, then on bravo    goes on\n"
				       "    and that node is back  goes on                    goes on\n";
	char *text;
	size_t size;
	const struct paper paper = {open_memstream(&text, &size), false};

	(void)unused;
	assert_non_null(paper.file);
	tell_put_table(&paper, labels, 2, columns, 4);
	assert_int_equal(fclose(paper.file), 0);
	assert_string_equal(text, expected);
	free(text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_moves_together_is_one_group),
		cmocka_unit_test(the_table_tells_seconds_twice_and_nowhere),
		cmocka_unit_test(versions_that_need_other_milliseconds_tell_the_same),
		cmocka_unit_test(runs_that_differ_are_counted),
		cmocka_unit_test(each_trouble_is_told_once),
		cmocka_unit_test(nodes_that_need_no_quorum_turn_each_other_off_for_ever),
		cmocka_unit_test(changes_that_need_each_other_are_told_as_one),
		cmocka_unit_test(a_timeline_tells_who_did_what),
		cmocka_unit_test(a_service_without_room_is_told_as_that),
		cmocka_unit_test(what_pacemaker_is_not_to_start_again_is_told_as_that),
		cmocka_unit_test(a_service_that_one_node_may_run_is_told_as_that),
		cmocka_unit_test(older_data_are_a_matter_of_replication_or_not),
		cmocka_unit_test(findings_are_kept_as_scenarios_that_fail),
		cmocka_unit_test(older_data_are_kept_as_a_scenario_too),
		cmocka_unit_test(what_was_survived_is_kept_too),
		cmocka_unit_test(a_failure_is_of_its_node_or_of_another),
		cmocka_unit_test(a_short_cut_and_its_end_are_one_failure),
		cmocka_unit_test(what_two_failures_do_together_is_found),
		cmocka_unit_test(what_never_ends_is_a_finding),
		cmocka_unit_test(copies_that_restart_on_healthy_nodes_are_told),
		cmocka_unit_test(what_never_ran_is_told_once),
		cmocka_unit_test(a_duel_lasts_where_nothing_runs),
		cmocka_unit_test(a_pacemaker_that_does_not_run_is_told),
		cmocka_unit_test(of_many_services_some_are_named),
		cmocka_unit_test(columns_wrap_each_for_itself),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
