/*
 * Made-up outcomes for tests of the report: two nodes without fencing, whose services run twice; and the same
 * nodes with fencing, where they fence each other in one of two runs.
 */
#ifndef SIM_ADMIN_SERVICES_REPORT_FAKE_OUTCOMES_H
#define SIM_ADMIN_SERVICES_REPORT_FAKE_OUTCOMES_H

#include <stdcountof.h>

#include "sim/admin/outage/outcome.h"

#define S(seconds) ((seconds) * 1000000000ull)
#define COUNT(list) countof(list)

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

static struct cib_element no_cib = {.name = "cib"}; /* has no fencing device */
static struct cib_note notes[] = {
	{.kind = CIB_SETTING,
	 .code = "stonith-enabled",
	 .spelling = "fencing-enabled",
	 .id = "",
	 .line = 8,
	 .text = "Nothing ensures that an unreachable node is off."},
	{.kind = CIB_NOT_SIMULATED,
	 .code = "alert",
	 .id = "mail",
	 .line = 90,
	 .text = "The alert mail is not simulated."},
};

/* ---- a split of 60 s: both nodes run the services; afterwards bravo stops them ---- */

static const struct outage_event split[] = {{OUTAGE_EVEN_SPLIT, OUTAGE_NONE, OUTAGE_NONE, 0, 1},
					    {OUTAGE_HEAL, OUTAGE_NONE, OUTAGE_NONE, 0, 0}};
static uint64_t split_ns[] = {S(60), S(120)};
static struct outcome_placement split_placements[] = {
	{DISK, ALFA, S(10), S(200), false},   {DISK, BRAVO, S(10), S(200), false},
	{EXPORT, ALFA, S(10), S(200), false}, {EXPORT, BRAVO, S(10), S(200), false},
	{DISK, ALFA, S(12), S(200), true},    {FS, ALFA, S(14), S(200), false},
	{DISK, BRAVO, S(68), S(121), true},   {FS, BRAVO, S(69), S(120), false},
};
static struct outcome_overlap split_overlaps[] = {{DISK, 3, S(68), S(121), false}, {FS, 3, S(69), S(120), false}};

/* ---- alfa crashes and returns: the services fail back ---- */

static const struct outage_event crash[] = {{OUTAGE_CRASH, ALFA, OUTAGE_NONE, 0, 0},
					    {OUTAGE_RETURN, ALFA, OUTAGE_NONE, 0, 0}};
static uint64_t crash_ns[] = {S(60), S(120)};
static struct outcome_placement crash_placements[] = {
	{EXPORT, ALFA, S(10), S(60), false}, {EXPORT, BRAVO, S(10), S(200), false}, {DISK, ALFA, S(12), S(60), true},
	{FS, ALFA, S(14), S(60), false},     {DISK, BRAVO, S(66), S(130), true},    {FS, BRAVO, S(69), S(128), false},
	{DISK, ALFA, S(133), S(200), true},  {FS, ALFA, S(135), S(200), false},
};
static struct outcome_downtime crash_downtimes[] = {{DISK, S(60), S(66), false},
						    {FS, S(60), S(69), false},
						    {FS, S(128), S(135), false},
						    {DISK, S(130), S(133), false}};
static struct outcome_power_off crash_power_offs[] = {{ALFA, S(60), S(120), false, OUTAGE_NONE, false}};

/* ---- all lose power, bravo alone comes back ---- */

static const struct outage_event power[] = {{OUTAGE_POWER_LOSS, OUTAGE_NONE, OUTAGE_NONE, 0, 0},
					    {OUTAGE_ONE_BACK, BRAVO, OUTAGE_NONE, 0, 0}};
static uint64_t power_ns[] = {S(60), S(90)};
static struct outcome_placement power_placements[] = {
	{EXPORT, BRAVO, S(10), S(60), false}, {DISK, ALFA, S(12), S(60), true}, {FS, ALFA, S(14), S(60), false}};
static struct outcome_downtime power_downtimes[] = {
	{DISK, S(60), S(200), true}, {FS, S(60), S(200), true}, {EXPORT, S(60), S(200), true}};
static struct outcome_power_off power_power_offs[] = {{ALFA, S(60), S(200), false, OUTAGE_NONE, true},
						      {BRAVO, S(60), S(90), false, OUTAGE_NONE, false}};

/* ---- with fencing: both nodes are fenced in one of two runs ---- */

static struct outcome_placement fence_race_placements[] = {
	{EXPORT, ALFA, S(10), S(69), false}, {DISK, ALFA, S(12), S(69), true}, {FS, ALFA, S(14), S(69), false}};
static struct outcome_downtime fence_race_downtimes[] = {
	{DISK, S(69), S(130), false}, {FS, S(69), S(132), false}, {EXPORT, S(69), S(128), false}};
static struct outcome_power_off fence_race_power_offs[] = {{ALFA, S(69), S(89), true, BRAVO, false},
							   {BRAVO, S(69), S(89), true, ALFA, false}};
static struct outcome_placement won_placements[] = {
	{EXPORT, ALFA, S(10), S(200), false}, {DISK, ALFA, S(12), S(200), true}, {FS, ALFA, S(14), S(200), false}};

static struct outcome_run split_runs[] = {{.seed = 1,
					   .end_ns = S(200),
					   .event_ns = split_ns,
					   .placement_count = COUNT(split_placements),
					   .overlap_count = COUNT(split_overlaps),
					   .placements = split_placements,
					   .overlaps = split_overlaps}};
static struct outcome_run crash_runs[] = {{.seed = 1,
					   .end_ns = S(200),
					   .event_ns = crash_ns,
					   .placement_count = COUNT(crash_placements),
					   .downtime_count = COUNT(crash_downtimes),
					   .power_off_count = 1,
					   .placements = crash_placements,
					   .downtimes = crash_downtimes,
					   .power_offs = crash_power_offs}};
static struct outcome_run power_runs[] = {{.seed = 1,
					   .end_ns = S(200),
					   .event_ns = power_ns,
					   .placement_count = COUNT(power_placements),
					   .downtime_count = COUNT(power_downtimes),
					   .power_off_count = 2,
					   .placements = power_placements,
					   .downtimes = power_downtimes,
					   .power_offs = power_power_offs},
					  {.seed = 2, .error = "no answer", .event_ns = power_ns}};
static struct outcome_run fence_race_runs[] = {{.seed = 1,
						.end_ns = S(200),
						.event_ns = split_ns,
						.placement_count = COUNT(won_placements),
						.power_off_count = 1,
						.placements = won_placements,
						.power_offs = &fence_race_power_offs[1]},
					       {.seed = 2,
						.end_ns = S(200),
						.event_ns = split_ns,
						.placement_count = COUNT(fence_race_placements),
						.downtime_count = COUNT(fence_race_downtimes),
						.power_off_count = 2,
						.placements = fence_race_placements,
						.downtimes = fence_race_downtimes,
						.power_offs = fence_race_power_offs}};

static const char scenario[] =
	"scenario: split\ncluster: {nodes: 2}\nsteps:\n  - start: all\n  - partition: [[1], [2]]\n  - wait: 60s\n";

static struct outcome_sequence sequences[] = {
	{"crash-alfa", 2, crash, scenario, 1, crash_runs, OUTAGE_NONE},
	{"split", 2, split, scenario, 1, split_runs, OUTAGE_NONE},
	{"power-loss-bravo-back", 2, power, scenario, 2, power_runs, OUTAGE_NONE},
	{"never-run", 2, split, scenario, 0, NULL, 1},
};
static struct outcome_sequence fenced_sequences[] = {{"split", 2, split, scenario, 2, fence_race_runs, OUTAGE_NONE}};

static struct outcome outcome_of(struct outcome_sequence *sequence_list, uint32_t count, bool fences)
{
	return (struct outcome){
		.conf_path = "corosync.conf",
		.cib_path = "cib.xml",
		.node_count = 2,
		.nodes = {"alfa.example.net", "bravo.example.net"},
		.cib = {.root = &no_cib, .note_count = COUNT(notes), .notes = notes, .verdict = {.output = ""}},
		.services = {.count = COUNT(services), .colocation_count = 2, .services = services},
		.fences = fences,
		.sequence_count = count,
		.sequences = sequence_list,
		.virtual_ns = S(600),
		.cib_text = "<cib/>"};
}

static inline struct outcome outcome_without_fencing(void)
{
	return outcome_of(sequences, COUNT(sequences), false);
}

static inline struct outcome outcome_with_fencing(void)
{
	return outcome_of(fenced_sequences, COUNT(fenced_sequences), true);
}

#endif
