/* The timeline of a finding: the injected faults, the fencing, and the starts of services. */
#include <stdcountof.h>
#include <string.h>

#include "sim/admin/services_report/services_report.h"

#define TOGETHER_NS 10000000000u /* a node's starts within this time share one entry */

struct timeline {
	struct outage_analysis *analysis;
	const struct outage_finding *finding;
	const struct outcome_sequence *sequence;
	const struct outcome_run *run;
	uint64_t from_ns, until_ns;
	struct timeline_entry *entries;
	uint32_t count;
};

static void add_entry(struct timeline *timeline, uint64_t ns, const char *phrase)
{
	uint32_t at = timeline->count++;

	while (at > 0 && timeline->entries[at - 1].ns > ns) {
		timeline->entries[at] = timeline->entries[at - 1];
		at--;
	}
	timeline->entries[at] = (struct timeline_entry){ns, phrase};
}

static void add_events(struct timeline *timeline)
{
	uint32_t last = timeline->finding->event + 1;

	for (uint32_t i = 0; i <= last && i < timeline->sequence->event_count; i++)
		if (outcome_had_effect(timeline->run, i))
			add_entry(timeline, timeline->run->event_ns[i],
				  describe_outage_event(timeline->analysis, &timeline->sequence->events[i]));
}

static bool in_interval(const struct timeline *timeline, uint64_t ns)
{
	return ns >= timeline->from_ns && ns < timeline->until_ns;
}

static bool is_at_event(const struct timeline *timeline, uint64_t ns)
{
	for (uint32_t i = 0; i < timeline->sequence->event_count; i++)
		if (outcome_had_effect(timeline->run, i) &&
		    whole_seconds(timeline->run->event_ns[i]) == whole_seconds(ns))
			return true;
	return false;
}

static void add_power(struct timeline *timeline)
{
	struct outage_analysis *analysis = timeline->analysis;

	for (uint32_t i = 0; i < timeline->run->power_off_count; i++) {
		const struct outcome_power_off *down = &timeline->run->power_offs[i];
		const char *node = analysis->nodes[down->node];

		if (down->fenced && in_interval(timeline, down->from_ns))
			add_entry(timeline, down->from_ns,
				  down->by == OUTAGE_NONE ? analysis_format(analysis, "the watchdog resets %s", node)
							  : analysis_format(analysis, "%s fences %s",
									    analysis->nodes[down->by], node));
		if (in_interval(timeline, down->until_ns) && !is_at_event(timeline, down->until_ns))
			add_entry(timeline, down->until_ns, analysis_format(analysis, "%s boots", node));
	}
}

/* Was the node last taken down by a fault of the sequence? Other fencing has an entry already. */
static bool had_crashed(const struct outcome_run *run, const struct outcome_confirmation *confirmation)
{
	bool crashed = false;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		if (run->power_offs[i].node == confirmation->node &&
		    run->power_offs[i].from_ns <= confirmation->at_ns)
			crashed = !run->power_offs[i].fenced;
	return crashed;
}

static void add_confirmations(struct timeline *timeline)
{
	for (uint32_t i = 0; i < timeline->run->confirmation_count; i++) {
		const struct outcome_confirmation *confirmation = &timeline->run->confirmations[i];
		bool is_up = outcome_stayed_up(timeline->run, confirmation);

		if (in_interval(timeline, confirmation->at_ns) && (is_up || had_crashed(timeline->run, confirmation)))
			add_entry(timeline, confirmation->at_ns,
				  analysis_format(timeline->analysis, "%s counts as fenced%s",
						  timeline->analysis->nodes[confirmation->node],
						  is_up ? ", but is not powered off" : ""));
	}
}

/* "mounts fs", "takes ip" */
static const char *describe_start(struct outage_analysis *analysis, const struct outcome_placement *placement)
{
	static const struct {
		const char *agent, *verb;
	} verbs[] = {{":Filesystem", "mounts"},  {":IPaddr", "brings up"}, {":IPaddr2", "brings up"},
		     {":IPv6addr", "brings up"}, {":LVM", "activates"},    {":LVM-activate", "activates"},
		     {":exportfs", "exports"}};
	const struct cib_service *service = &analysis->outcome->services.services[placement->service];
	const char *type = strrchr(service->agent, ':'), *verb = placement->promoted ? "promotes" : "starts";

	for (size_t i = 0; i < countof(verbs); i++)
		if (type != NULL && strcmp(type, verbs[i].agent) == 0)
			verb = verbs[i].verb;
	return analysis_format(analysis, "%s %s", verb, service->id);
}

/* For a promotable service, only the promotion is listed. */
static bool is_listed(const struct timeline *timeline, const struct outcome_placement *placement)
{
	const struct cib_service *service = &timeline->analysis->outcome->services.services[placement->service];

	return in_interval(timeline, placement->from_ns) &&
	       placement->promoted == (service->kind == CIB_PROMOTABLE) &&
	       timeline->finding->services[placement->service];
}

static void add_starts(struct timeline *timeline)
{
	struct outage_analysis *analysis = timeline->analysis;
	const struct outcome_placement *placements = timeline->run->placements;
	bool *listed = arena_take(&analysis->memory, timeline->run->placement_count, sizeof(*listed));

	for (uint32_t i = 0; i < timeline->run->placement_count; i++) {
		const char *phrase;

		if (listed[i] || !is_listed(timeline, &placements[i]))
			continue;
		phrase = analysis_format(analysis, "%s %s", analysis->nodes[placements[i].node],
					 describe_start(analysis, &placements[i]));
		for (uint32_t j = i + 1; j < timeline->run->placement_count; j++) {
			if (listed[j] || placements[j].node != placements[i].node ||
			    !is_listed(timeline, &placements[j]) ||
			    placements[j].from_ns - placements[i].from_ns > TOGETHER_NS)
				continue;
			listed[j] = true;
			if (placements[j].service != placements[i].service)
				phrase = analysis_format(analysis, "%s, %s", phrase,
							 describe_start(analysis, &placements[j]));
		}
		add_entry(timeline, placements[i].from_ns, phrase);
	}
}

struct timeline_entry *services_timeline(struct outage_analysis *analysis, const struct outage_finding *finding,
					 uint32_t *count)
{
	const struct outcome_sequence *sequence = &analysis->outcome->sequences[finding->sequence];
	const struct outcome_run *run = &sequence->runs[finding->run];
	struct timeline timeline = {.analysis = analysis,
				    .finding = finding,
				    .sequence = sequence,
				    .run = run,
				    .from_ns = run->event_ns[0],
				    .until_ns = outage_event_end_ns(sequence, run, finding->event)};

	timeline.entries = arena_take(&analysis->memory,
				      sequence->event_count + 2 * run->power_off_count + run->confirmation_count +
					      run->placement_count + 1,
				      sizeof(*timeline.entries));
	add_events(&timeline);
	add_power(&timeline);
	add_confirmations(&timeline);
	add_starts(&timeline);
	*count = timeline.count;
	return timeline.entries;
}
