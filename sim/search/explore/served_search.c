/*
 * Breadth first. A state that is still to be gone on from has a mark of the probe to return to.
 */
#include "sim/search/explore/served_search.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/search/explore/probe.h"

#define MARKS_BYTES (UINT64_C(1) << 30) /* of memory, when nothing is said of it */

struct served_state {
	uint64_t hash[2];
	struct probe_mark *mark; /* NULL: it was gone on from */
	uint32_t depth;
	uint32_t from, event; /* a shortest way to it */
};

struct served_search {
	const struct explore_options *options;
	const struct events *events;
	struct exploration *exploration;
	struct probe *probe;
	uint32_t node_count;
	struct served_state *states;
	uint32_t room;
	uint32_t *buckets; /* of 1 + state, by hash; a power of two of them, at most half full */
	uint32_t bucket_count;
	struct explore_node *before;
	uint64_t marks_bytes;
	uint32_t dropped_depth; /* of the first state for which there was no room; 0: there was for all */
};

/* ---- states ---- */

static uint32_t *find_state(struct served_search *search, const uint64_t hash[2])
{
	uint32_t at = (uint32_t)hash[0] & (search->bucket_count - 1);

	while (search->buckets[at] &&
	       memcmp(search->states[search->buckets[at] - 1].hash, hash, 2 * sizeof *hash) != 0)
		at = (at + 1) & (search->bucket_count - 1);
	return &search->buckets[at];
}

static void grow_buckets(struct served_search *search)
{
	free(search->buckets);
	search->bucket_count = search->bucket_count ? 2 * search->bucket_count : 256;
	search->buckets = allocate(search->bucket_count, sizeof *search->buckets);
	for (uint32_t i = 0; i < search->exploration->states; i++)
		*find_state(search, search->states[i].hash) = i + 1;
}

static bool has_room(const struct served_search *search)
{
	uint64_t most = search->options->memory_bytes ? search->options->memory_bytes : MARKS_BYTES;

	return search->exploration->states < search->options->states_max && search->marks_bytes < most;
}

/* The state in which the probe is now; UINT64_MAX: there is no room for it. */
static uint64_t know_state(struct served_search *search, struct served_state state, bool *is_new)
{
	struct exploration *exploration = search->exploration;
	uint32_t *bucket;

	if (2 * exploration->states >= search->bucket_count)
		grow_buckets(search);
	probe_hash(search->probe, state.hash);
	bucket = find_state(search, state.hash);
	*is_new = !*bucket && has_room(search);
	if (*bucket)
		return *bucket - 1;
	if (!*is_new) {
		exploration->dropped++;
		exploration->cut = true;
		search->dropped_depth = search->dropped_depth ? search->dropped_depth : state.depth;
		return EXPLORE_NO_STATE;
	}
	search->states = grown_memory(search->states, exploration->states, &search->room, sizeof *search->states);
	state.mark = probe_mark(search->probe);
	search->marks_bytes += probe_mark_bytes(search->probe, state.mark);
	search->states[exploration->states] = state;
	*bucket = (uint32_t)++exploration->states;
	return exploration->states - 1;
}

/* ---- events ---- */

/* Nodes that are down do not crash; time alone changes nothing where devices do not fall silent. */
static bool can_happen(const struct served_search *search, const struct step *step)
{
	if (step->verb == VERB_WAIT)
		return false;
	for (uint32_t i = 0; i < step->nodes.count; i++)
		if ((search->before[step->nodes.index[i]].component == UINT32_MAX) == (step->verb == VERB_START))
			return true;
	return step->nodes.count == 0;
}

/* The events that led to a state, and one more. */
static void keep_way(const struct served_search *search, struct explore_finding *finding, uint32_t from,
		     uint32_t event)
{
	finding->step_count = search->states[from].depth + 1;
	finding->steps = allocate(finding->step_count, sizeof *finding->steps);
	for (uint32_t i = finding->step_count; i-- > 0; from = search->states[from].from) {
		finding->steps[i] = search->events->steps[event];
		event = search->states[from].event;
	}
}

static uint64_t keep_findings(struct served_search *search, uint32_t known, const struct explore_visit *visit,
			      bool *breached)
{
	struct exploration *exploration = search->exploration;
	uint32_t count;
	const struct verdict *verdicts = probe_verdicts(search->probe, &count);
	uint64_t bits = 0;

	for (uint32_t i = known; i < count; i++) {
		uint32_t at = 0;

		*breached = *breached || verdict_ends_sequence(&verdicts[i]);
		while (at < exploration->finding_count &&
		       !verdicts_match(&exploration->findings[at].verdict, &verdicts[i], SAME_VIOLATION))
			at++;
		if (at == exploration->finding_count) {
			exploration->findings = doubled(exploration->findings, at, sizeof *exploration->findings);
			exploration->findings[at] = (struct explore_finding){.verdict = verdicts[i]};
			keep_way(search, &exploration->findings[at], (uint32_t)visit->from, visit->event);
			exploration->finding_count++;
		} else {
			exploration->findings[at].more++;
		}
		bits |= at < EXPLORE_FINDINGS_TOLD ? UINT64_C(1) << at : 0;
	}
	return bits;
}

static void try_event(struct served_search *search, uint64_t from, uint32_t event)
{
	const struct served_state *state = &search->states[from];
	struct explore_visit visit = {
		.from = from, .event = event, .depth = state->depth, .node_count = search->node_count};
	bool breached = false;
	uint32_t known;

	(void)probe_verdicts(search->probe, &known);
	probe_do(search->probe, &search->events->steps[event]);
	search->exploration->transitions++;
	search->exploration->simulated++;
	visit.findings = keep_findings(search, known, &visit, &breached);
	visit.to = breached ? EXPLORE_NO_STATE
			    : know_state(search,
					 (struct served_state){
						 .depth = visit.depth + 1,
						 .from = (uint32_t)from,
						 .event = event,
					 },
					 &visit.is_new);
	visit.nodes = probe_nodes(search->probe);
	if (search->options->visit)
		search->options->visit(search->options->ctx, &visit);
}

/* False: the search ends here. */
static bool go_on_from(struct served_search *search, uint64_t from)
{
	const struct explore_options *options = search->options;
	struct probe_mark *mark = search->states[from].mark;

	for (uint32_t event = 0; event < search->events->count; event++) {
		if (options->transitions_max && search->exploration->transitions >= options->transitions_max) {
			search->exploration->cut = true;
			return false;
		}
		if (options->stop && atomic_load(options->stop)) {
			search->exploration->stopped = true;
			return false;
		}
		probe_return(search->probe, mark);
		memcpy(search->before, probe_nodes(search->probe), search->node_count * sizeof *search->before);
		if (can_happen(search, &search->events->steps[event]))
			try_event(search, from, event);
	}
	search->marks_bytes -= probe_mark_bytes(search->probe, mark);
	probe_mark_free(mark);
	search->states[from].mark = NULL;
	return true;
}

static void tell_progress(const struct served_search *search, uint64_t from)
{
	const struct explore_options *options = search->options;

	if (options->progress)
		options->progress(options->ctx, &(struct explore_progress){
							.depth = search->states[from].depth + 1,
							.states = search->exploration->states,
							.transitions = search->exploration->transitions,
							.level_states = search->exploration->states,
							.level_done = from,
						});
}

static void walk(struct served_search *search)
{
	struct exploration *exploration = search->exploration;
	uint64_t from = 0;
	bool is_new;

	know_state(search, (struct served_state){0}, &is_new);
	for (; from < exploration->states && search->states[from].depth < search->options->depth; from++) {
		exploration->depth_done = search->states[from].depth;
		tell_progress(search, from);
		if (!go_on_from(search, from))
			return;
	}
	exploration->exhausted = from == exploration->states && !exploration->cut;
	exploration->depth_done = search->dropped_depth ? search->dropped_depth : search->options->depth;
}

const struct conf_device *served_device(const struct scenario *scenario)
{
	const char *model = scenario->conf ? scenario->conf->config.device_model : NULL;

	if (scenario->at.line == 0 && model && strcmp(model, "net") == 0)
		return &scenario->conf->device;
	return scenario_is_served(scenario) ? scenario->device : NULL;
}

static void run_served_search(struct served_search *search)
{
	search->before = allocate(search->node_count, sizeof *search->before);
	walk(search);
	for (uint32_t i = 0; i < search->exploration->states; i++)
		if (search->states[i].mark)
			probe_mark_free(search->states[i].mark);
	free(search->states);
	free(search->buckets);
	free(search->before);
	probe_destroy(search->probe);
}

void explore_served(const struct scenario *scenario, const struct probe_service *service,
		    const struct explore_options *options, struct exploration *exploration)
{
	struct served_search search = {
		.options = options,
		.events = options->events,
		.exploration = exploration,
		.probe = probe_create_with_device(scenario, service, options->depth),
		.node_count = scenario->node_count,
	};

	memset(exploration, 0, sizeof *exploration);
	run_served_search(&search);
}

void explore_devices(const struct scenario *scenario, const struct conf_device *device,
		     const struct explore_options *options, struct exploration *exploration)
{
	const struct probe_service service = {.device = device};
	struct served_search search = {
		.options = options,
		.events = &exploration->events,
		.exploration = exploration,
		.probe = probe_create_with_device(scenario, &service, options->depth),
		.node_count = scenario->node_count,
	};

	memset(exploration, 0, sizeof *exploration);
	exploration->interleavings.complete = UINT32_MAX;
	events_make_served(&exploration->events, scenario->node_count);
	run_served_search(&search);
}
