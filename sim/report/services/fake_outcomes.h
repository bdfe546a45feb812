/*
 * Outcomes made by hand, for tests of what is told of them: two nodes without fencing, whose services run twice; and
 * with fencing, where in one run of two both nodes end each other.
 */
#ifndef SIM_REPORT_SERVICES_FAKE_OUTCOMES_H
#define SIM_REPORT_SERVICES_FAKE_OUTCOMES_H

#include "sim/search/outage/outcome.h"

#define S(seconds) ((seconds)*1000000000ull)
#define COUNT(list) (sizeof(list) / sizeof(*(list)))

enum { ALFA, BRAVO };
enum { DISK, FS, EXPORT };

static struct cib_service services[] = {
	[DISK] = {.id = "disk",
		  .agent = "ocf:linbit:drbd",
		  .top = "ms_disk",
		  .kind = CIB_PROMOTABLE,
		  .instances_max = 2,
		  .promoted_max = 1},
	[FS] = {.id = "fs", .agent = "ocf:heartbeat:Filesystem", .top = "fs", .kind = CIB_SINGLE, .instances_max = 1},
	[EXPORT] = {.id = "export",
		    .agent = "ocf:heartbeat:exportfs",
		    .top = "cl_export",
		    .kind = CIB_CLONE,
		    .instances_max = 2,
		    .colocation = 1},
};

static struct cib_element no_cib = {.name = "cib"}; /* without a fencing device, too */
static struct cib_note notes[] = {
	{.kind = CIB_SETTING,
	 .code = "stonith-enabled",
	 .spelling = "fencing-enabled",
	 .id = "",
	 .line = 8,
	 .text = "Nobody makes sure that a node out of reach is off.",
	 .pcs = "pcs property set fencing-enabled=true",
	 .crmsh = "crm configure property fencing-enabled=true"},
	{.kind = CIB_NOT_SIMULATED, .code = "alert", .id = "mail", .line = 90, .text = "The alert mail is left out."},
};

/* ---- a split that lasts 60 s: both go on; after it alfa's copy is given up ---- */

static const struct outage_event split[] = {{OUTAGE_HALVES, OUTAGE_NOBODY, OUTAGE_NOBODY, 0, 1},
					    {OUTAGE_HEAL, OUTAGE_NOBODY, OUTAGE_NOBODY, 0, 0}};
static uint64_t split_ns[] = {S(60), S(120)};
static struct outcome_stay split_stays[] = {
	{DISK, ALFA, S(10), S(200), false},   {DISK, BRAVO, S(10), S(200), false},
	{EXPORT, ALFA, S(10), S(200), false}, {EXPORT, BRAVO, S(10), S(200), false},
	{DISK, ALFA, S(12), S(200), true},    {FS, ALFA, S(14), S(200), false},
	{DISK, BRAVO, S(68), S(121), true},   {FS, BRAVO, S(69), S(120), false},
};
static struct outcome_twice split_twices[] = {{DISK, 3, S(68), S(121), false}, {FS, 3, S(69), S(120), false}};

/* ---- alfa crashes, and returns: the services go back to it ---- */

static const struct outage_event crash[] = {{OUTAGE_CRASH, ALFA, OUTAGE_NOBODY, 0, 0},
					    {OUTAGE_RETURN, ALFA, OUTAGE_NOBODY, 0, 0}};
static uint64_t crash_ns[] = {S(60), S(120)};
static struct outcome_stay crash_stays[] = {
	{EXPORT, ALFA, S(10), S(60), false}, {EXPORT, BRAVO, S(10), S(200), false}, {DISK, ALFA, S(12), S(60), true},
	{FS, ALFA, S(14), S(60), false},     {DISK, BRAVO, S(66), S(130), true},    {FS, BRAVO, S(69), S(128), false},
	{DISK, ALFA, S(133), S(200), true},  {FS, ALFA, S(135), S(200), false},
};
static struct outcome_away crash_aways[] = {{DISK, S(60), S(66), false},
					    {FS, S(60), S(69), false},
					    {FS, S(128), S(135), false},
					    {DISK, S(130), S(133), false}};
static struct outcome_down crash_downs[] = {{ALFA, S(60), S(120), false, OUTAGE_NOBODY, false}};

/* ---- all lose power, bravo alone comes back ---- */

static const struct outage_event power[] = {{OUTAGE_POWER_LOSS, OUTAGE_NOBODY, OUTAGE_NOBODY, 0, 0},
					    {OUTAGE_ONE_BACK, BRAVO, OUTAGE_NOBODY, 0, 0}};
static uint64_t power_ns[] = {S(60), S(90)};
static struct outcome_stay power_stays[] = {
	{EXPORT, BRAVO, S(10), S(60), false}, {DISK, ALFA, S(12), S(60), true}, {FS, ALFA, S(14), S(60), false}};
static struct outcome_away power_aways[] = {
	{DISK, S(60), S(200), true}, {FS, S(60), S(200), true}, {EXPORT, S(60), S(200), true}};
static struct outcome_down power_downs[] = {{ALFA, S(60), S(200), false, OUTAGE_NOBODY, true},
					    {BRAVO, S(60), S(90), false, OUTAGE_NOBODY, false}};

/* ---- with fencing: in one run of two both are turned off ---- */

static struct outcome_stay duel_stays[] = {
	{EXPORT, ALFA, S(10), S(69), false}, {DISK, ALFA, S(12), S(69), true}, {FS, ALFA, S(14), S(69), false}};
static struct outcome_away duel_aways[] = {
	{DISK, S(69), S(130), false}, {FS, S(69), S(132), false}, {EXPORT, S(69), S(128), false}};
static struct outcome_down duel_downs[] = {{ALFA, S(69), S(89), true, BRAVO, false},
					   {BRAVO, S(69), S(89), true, ALFA, false}};
static struct outcome_stay won_stays[] = {
	{EXPORT, ALFA, S(10), S(200), false}, {DISK, ALFA, S(12), S(200), true}, {FS, ALFA, S(14), S(200), false}};

static struct outcome_play split_plays[] = {{.seed = 1,
					     .end_ns = S(200),
					     .event_ns = split_ns,
					     .stay_count = COUNT(split_stays),
					     .twice_count = COUNT(split_twices),
					     .stays = split_stays,
					     .twices = split_twices}};
static struct outcome_play crash_plays[] = {{.seed = 1,
					     .end_ns = S(200),
					     .event_ns = crash_ns,
					     .stay_count = COUNT(crash_stays),
					     .away_count = COUNT(crash_aways),
					     .down_count = 1,
					     .stays = crash_stays,
					     .aways = crash_aways,
					     .downs = crash_downs}};
static struct outcome_play power_plays[] = {{.seed = 1,
					     .end_ns = S(200),
					     .event_ns = power_ns,
					     .stay_count = COUNT(power_stays),
					     .away_count = COUNT(power_aways),
					     .down_count = 2,
					     .stays = power_stays,
					     .aways = power_aways,
					     .downs = power_downs},
					    {.seed = 2, .trouble = "no answer", .event_ns = power_ns}};
static struct outcome_play duel_plays[] = {{.seed = 1,
					    .end_ns = S(200),
					    .event_ns = split_ns,
					    .stay_count = COUNT(won_stays),
					    .down_count = 1,
					    .stays = won_stays,
					    .downs = &duel_downs[1]},
					   {.seed = 2,
					    .end_ns = S(200),
					    .event_ns = split_ns,
					    .stay_count = COUNT(duel_stays),
					    .away_count = COUNT(duel_aways),
					    .down_count = 2,
					    .stays = duel_stays,
					    .aways = duel_aways,
					    .downs = duel_downs}};

static const char scenario[] =
	"scenario: split\ncluster: {nodes: 2}\nsteps:\n  - start: all\n  - partition: [[1], [2]]\n  - wait: 60s\n";

static struct outcome_story stories[] = {
	{"crash-alfa", 2, crash, scenario, 1, crash_plays, OUTAGE_NOBODY},
	{"split", 2, split, scenario, 1, split_plays, OUTAGE_NOBODY},
	{"power-loss-bravo-back", 2, power, scenario, 2, power_plays, OUTAGE_NOBODY},
	{"never-played", 2, split, scenario, 0, NULL, 1},
};
static struct outcome_story fenced_stories[] = {{"split", 2, split, scenario, 2, duel_plays, OUTAGE_NOBODY}};

static struct outcome outcome_of(struct outcome_story *told, uint32_t count, bool fences)
{
	return (struct outcome){
		.conf_path = "corosync.conf",
		.cib_path = "cib.xml",
		.node_count = 2,
		.nodes = {"alfa.example.net", "bravo.example.net"},
		.cib = {.root = &no_cib, .note_count = COUNT(notes), .notes = notes, .verdict = {.output = ""}},
		.services = {.count = COUNT(services), .colocation_count = 2, .services = services},
		.fences = fences,
		.story_count = count,
		.stories = told,
		.virtual_ns = S(600),
		.cib_text = "<cib/>"};
}

static inline struct outcome outcome_without_fencing(void)
{
	return outcome_of(stories, COUNT(stories), false);
}

static inline struct outcome outcome_with_fencing(void)
{
	return outcome_of(fenced_stories, COUNT(fenced_stories), true);
}

#endif
