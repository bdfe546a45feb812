#include "sim/admin/outage/service_record.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/pacemaker/data_copies.h"

#define NONE UINT32_MAX
#define SAME_FENCING_NS 5000000000u /* every node logs a fencing */

struct service_state {         /* node masks, and the indices of the intervals that are still open */
	uint32_t on, promoted; /* set when a start or promotion begins */
	uint32_t serves;       /* set when the start (if promotable: the promotion) has finished */
	uint32_t placement[OUTAGE_NODES_MAX], promotion[OUTAGE_NODES_MAX];
	uint32_t downtime, overlap;
	struct copies *copies; /* versions of its data; NULL unless promoted_max is 1 */
	bool is_stale;         /* already recorded */
};

struct service_record {
	const struct record_settings *settings;
	struct service_state *states;
	uint32_t down[OUTAGE_NODES_MAX];
	uint32_t fenced_by[OUTAGE_NODES_MAX]; /* 1 + the node that requested the pending fencing */
	bool is_fenced[OUTAGE_NODES_MAX];
	uint32_t quorate; /* node mask */
	bool has_begun, has_ended;
	uint32_t event; /* the latest */
	uint64_t now_ns;
	struct outcome_run *run;
};

static void *begin_service_record(const struct scenario *scenario, const void *settings)
{
	struct service_record *record = allocate(1, sizeof *record);
	uint32_t count;

	record->settings = settings;
	count = record->settings->outcome->services.count;
	record->states = allocate(count, sizeof *record->states);
	memset(record->down, 0xff, sizeof record->down);
	for (uint32_t i = 0; i < count; i++) {
		memset(&record->states[i], 0xff, sizeof record->states[i]);
		record->states[i].on = record->states[i].promoted = record->states[i].serves = 0;
		record->states[i].copies = NULL;
		record->states[i].is_stale = false;
		if (record->settings->outcome->services.services[i].promoted_max != 1)
			continue;
		record->states[i].copies = allocate(1, copies_size(scenario->node_count));
		copies_init(record->states[i].copies, scenario->node_count);
	}
	record->run = allocate(1, sizeof *record->run);
	record->run->event_ns = allocate(record->settings->sequence->event_count, sizeof(uint64_t));
	return record;
}

/* ---- services ---- */

static uint32_t open_placement(struct service_record *record, uint32_t service, uint32_t node, bool promoted)
{
	struct outcome_run *run = record->run;

	run->placements = doubled(run->placements, run->placement_count, sizeof *run->placements);
	run->placements[run->placement_count] =
		(struct outcome_placement){service, node, record->now_ns, UINT64_MAX, promoted};
	return run->placement_count++;
}

static void close_placement(const struct service_record *record, uint32_t *placement)
{
	if (*placement != NONE)
		record->run->placements[*placement].until_ns = record->now_ns;
	*placement = NONE;
}

static bool is_promotable(const struct service_record *record, uint32_t service)
{
	return record->settings->outcome->services.services[service].kind == CIB_PROMOTABLE;
}

static void track_downtime(struct service_record *record, uint32_t service)
{
	struct outcome_run *run = record->run;
	struct service_state *state = &record->states[service];
	bool is_down = !state->serves;

	if (!record->has_begun || is_down == (state->downtime != NONE))
		return;
	if (!is_down) {
		run->downtimes[state->downtime].until_ns = record->now_ns;
		state->downtime = NONE;
		return;
	}
	run->downtimes = doubled(run->downtimes, run->downtime_count, sizeof *run->downtimes);
	run->downtimes[run->downtime_count] = (struct outcome_downtime){service, record->now_ns, UINT64_MAX, false};
	state->downtime = run->downtime_count++;
}

static void track_overlap(struct service_record *record, uint32_t service)
{
	struct outcome_run *run = record->run;
	struct service_state *state = &record->states[service];
	const struct cib_service *config = &record->settings->outcome->services.services[service];
	uint32_t on = (uint32_t)__builtin_popcount(state->on),
		 promoted = (uint32_t)__builtin_popcount(state->promoted);
	bool is_twice = cib_is_multiple_active(config, on, promoted);

	if (is_twice && state->overlap == NONE) {
		run->overlaps = doubled(run->overlaps, run->overlap_count, sizeof *run->overlaps);
		run->overlaps[run->overlap_count] =
			(struct outcome_overlap){service, 0, record->now_ns, UINT64_MAX, false};
		state->overlap = run->overlap_count++;
	}
	if (is_twice)
		run->overlaps[state->overlap].nodes |= config->kind == CIB_PROMOTABLE ? state->promoted : state->on;
	else if (state->overlap != NONE)
		run->overlaps[state->overlap].until_ns = record->now_ns;
	if (!is_twice)
		state->overlap = NONE;
}

static void track_data(struct service_record *record, uint32_t service)
{
	struct outcome_run *run = record->run;
	struct service_state *state = &record->states[service];
	struct outcome_stale stale = {.service = service, .from_ns = record->now_ns};

	if (!record->has_begun || state->is_stale || !copies_find_stale(state->copies, &stale.node, &stale.newer))
		return;
	state->is_stale = true;
	run->stales = doubled(run->stales, run->stale_count, sizeof *run->stales);
	run->stales[run->stale_count++] = stale;
}

/* `on` and `promoted` are the service's new state on that node. */
static void set_service_state(struct service_record *record, uint32_t service, uint32_t node, bool on, bool promoted)
{
	struct service_state *state = &record->states[service];
	uint32_t bit = UINT32_C(1) << node;

	if (on && !(state->on & bit))
		state->placement[node] = open_placement(record, service, node, false);
	if (!on)
		close_placement(record, &state->placement[node]);
	if (promoted && !(state->promoted & bit))
		state->promotion[node] = open_placement(record, service, node, true);
	if (!promoted)
		close_placement(record, &state->promotion[node]);
	state->on = on ? state->on | bit : state->on & ~bit;
	state->promoted = promoted ? state->promoted | bit : state->promoted & ~bit;
	state->serves &= is_promotable(record, service) ? state->promoted : state->on;
	track_downtime(record, service);
	track_overlap(record, service);
}

static void set_serving(struct service_record *record, uint32_t service, uint32_t node, bool serves)
{
	uint32_t bit = UINT32_C(1) << node, *now = &record->states[service].serves;

	*now = serves ? *now | bit : *now & ~bit;
	track_downtime(record, service);
}

/* The name may be followed by an instance number, or by more words. */
static uint32_t find_service(const struct service_record *record, const char *text)
{
	const struct cib_services *services = &record->settings->outcome->services;
	size_t length = strcspn(text, " :");

	for (uint32_t i = 0; i < services->count; i++)
		if (strlen(services->services[i].id) == length && memcmp(services->services[i].id, text, length) == 0)
			return i;
	return NONE;
}

static uint32_t state_at(const struct service_record *record, uint32_t service, uint32_t node)
{
	const struct service_state *state = &record->states[service];
	uint32_t serves = is_promotable(record, service) ? RESOURCE_IS_PRIMARY : RESOURCE_IS_RUNNING;

	return (state->on >> node & 1 ? RESOURCE_IS_ON : 0) |
	       (state->promoted >> node & 1 ? RESOURCE_IS_PROMOTED : 0) | (state->serves >> node & 1 ? serves : 0);
}

static void observe_resource(struct service_record *record, const struct observation *seen)
{
	uint32_t service = find_service(record, seen->text), is;
	enum resource_deed operation = (enum resource_deed)seen->number;
	const char *failed = seen->text + strcspn(seen->text, " ");

	if (service == NONE ||
	    (operation == RESOURCE_FAILS && strcmp(failed, " start") != 0 && strcmp(failed, " check") != 0))
		return;
	if (operation == RESOURCE_FAILS && strcmp(failed, " start") == 0)
		operation = RESOURCE_STOPPED;
	is = resource_after(state_at(record, service, seen->node), operation);
	set_service_state(record, service, seen->node, is & RESOURCE_IS_ON, is & RESOURCE_IS_PROMOTED);
	set_serving(record, service, seen->node,
		    is & (is_promotable(record, service) ? RESOURCE_IS_PRIMARY : RESOURCE_IS_RUNNING));
}

/* ---- nodes ---- */

static void lose_power(struct service_record *record, uint32_t node)
{
	struct outcome_run *run = record->run;

	for (uint32_t i = 0; i < record->settings->outcome->services.count; i++)
		set_service_state(record, i, node, false, false);
	if (record->down[node] != NONE)
		return;
	run->power_offs = doubled(run->power_offs, run->power_off_count, sizeof *run->power_offs);
	run->power_offs[run->power_off_count] =
		(struct outcome_power_off){.node = node,
					   .from_ns = record->now_ns,
					   .until_ns = UINT64_MAX,
					   .fenced = record->is_fenced[node],
					   .by = record->is_fenced[node] ? record->fenced_by[node] - 1 : OUTAGE_NONE};
	record->down[node] = run->power_off_count++;
	record->is_fenced[node] = false;
}

static void power_on(struct service_record *record, uint32_t node)
{
	if (record->down[node] != NONE)
		record->run->power_offs[record->down[node]].until_ns = record->now_ns;
	record->down[node] = NONE;
	record->is_fenced[node] = false;
}

/* ---- Pacemaker's log ---- */

static const char *next_word(const char *text)
{
	text += strcspn(text, " ");
	return text + strspn(text, " ");
}

static void keep_reason(struct service_record *record, uint32_t service, uint32_t node, const char *text)
{
	struct outcome_run *run = record->run;
	struct outcome_reason reason = {.service = service, .node = node, .event = record->event};
	uint32_t at = 0;

	for (size_t size = 0; *text != '\0' && size + 1 < sizeof reason.text; text++)
		if (*text != ' ' || (text[1] != ' ' && text[1] != '\0')) /* the log aligns columns */
			reason.text[size++] = *text;
	while (at < run->reason_count && (run->reasons[at].service != service || run->reasons[at].node != node ||
					  run->reasons[at].event != reason.event))
		at++;
	if (at == run->reason_count)
		run->reasons = doubled(run->reasons, run->reason_count++, sizeof *run->reasons);
	run->reasons[at] = reason;
}

/* "Resource ip cannot run anywhere", "Actions: Start ip ( alfa ) due to ...", "Cluster node alfa will be fenced: ..." */
static void observe_scheduler(struct service_record *record, const struct observation *seen)
{
	const char *text = strncmp(seen->text, "pacemaker-schedulerd ", 21) == 0 ? strstr(seen->text, ": ") : NULL;
	uint32_t service;

	if (text == NULL || !record->has_begun)
		return;
	text = next_word(text);
	text = strncmp(text, "Actions: ", 9) == 0 ? next_word(text) : text;
	service = find_service(record, next_word(text));
	if (strstr(text, " will be fenced") != NULL)
		keep_reason(record, OUTAGE_NONE, seen->node, text);
	else if (service != NONE &&
		 (strstr(text, " due to ") != NULL || strstr(text, " cannot run anywhere") != NULL))
		keep_reason(record, service, seen->node, text);
}

static void add_confirmation(struct service_record *record, uint32_t node)
{
	struct outcome_run *run = record->run;

	for (uint32_t i = 0; i < run->confirmation_count; i++)
		if (run->confirmations[i].node == node &&
		    record->now_ns - run->confirmations[i].at_ns < SAME_FENCING_NS)
			return;
	run->confirmations = doubled(run->confirmations, run->confirmation_count, sizeof *run->confirmations);
	run->confirmations[run->confirmation_count++] = (struct outcome_confirmation){node, record->now_ns};
}

/* "Peer alfa was terminated (reboot) by bravo on behalf of ..." */
static void observe_controller(struct service_record *record, const struct observation *seen)
{
	static const char peer[] = ": Peer ", terminated[] = " was terminated (";
	const struct outcome *outcome = record->settings->outcome;
	const char *name = strncmp(seen->text, "pacemaker-controld ", 19) == 0 ? strstr(seen->text, peer) : NULL;

	if (name == NULL || !record->has_begun)
		return;
	name += strlen(peer);
	for (uint32_t node = 0; node < outcome->node_count; node++) {
		size_t size = strlen(outcome->nodes[node]);

		if (strncmp(name, outcome->nodes[node], size) == 0 &&
		    strncmp(name + size, terminated, strlen(terminated)) == 0)
			add_confirmation(record, node);
	}
}

/* ---- the fault sequence ---- */

static void observe_step(struct service_record *record, uint32_t step)
{
	const struct record_settings *settings = record->settings;

	for (uint32_t i = 0; i < settings->sequence->event_count; i++)
		if (settings->script->steps[i] == step) {
			const struct outage_event *event = &settings->sequence->events[i];

			record->run->event_ns[i] = record->now_ns;
			if (event->kind == OUTAGE_RETURN && record->down[event->node] == NONE)
				record->run->void_events |= 1u << i;
			else
				record->event = i;
		}
	if (step == settings->script->steps[0]) {
		record->has_begun = true;
		for (uint32_t i = 0; i < settings->outcome->services.count; i++)
			track_downtime(record, i);
	}
	if (step != settings->script->last)
		return;
	record->has_ended = *settings->is_over = true;
	record->run->end_ns = record->now_ns;
}

static void observe_copies(struct service_record *record, const struct world_view *view,
			   const struct observation *seen)
{
	const struct cib_services *services = &record->settings->outcome->services;

	for (uint32_t i = 0; i < services->count; i++) {
		if (!record->states[i].copies)
			continue;
		copies_observe(record->states[i].copies, services->services[i].id, view, seen);
		track_data(record, i);
	}
}

static void observe_quorum(struct service_record *record, const struct observation *seen)
{
	if (seen->kind == OBSERVE_PRIMARY && seen->number)
		record->quorate |= 1u << seen->node;
	else if (seen->kind == OBSERVE_PRIMARY || seen->kind == OBSERVE_NODE_DOWN)
		record->quorate &= ~(1u << seen->node);
	record->run->inquorate_events &= ~(1u << record->event);
	record->run->inquorate_events |= record->quorate ? 0 : 1u << record->event;
}

static void observe_services(void *ctx, const struct world_view *view, const struct observation *seen)
{
	struct service_record *record = ctx;

	if (record->has_ended)
		return;
	record->now_ns = seen->time_ns;
	observe_copies(record, view, seen);
	observe_quorum(record, seen);
	switch (seen->kind) {
	case OBSERVE_STEP_BEGIN:
		observe_step(record, seen->step);
		break;
	case OBSERVE_REMARK:
		if (!record->run->conf_warning)
			record->run->conf_warning = text_copy(seen->text);
		break;
	case OBSERVE_RESOURCE:
		observe_resource(record, seen);
		break;
	case OBSERVE_LOG:
		observe_scheduler(record, seen);
		observe_controller(record, seen);
		break;
	case OBSERVE_FENCED:
		record->is_fenced[seen->node] = seen->number != POWER_ON;
		record->fenced_by[seen->node] = (uint32_t)seen->context;
		break;
	case OBSERVE_POWER_LOST:
		lose_power(record, seen->node);
		break;
	case OBSERVE_NODE_UP:
		power_on(record, seen->node);
		break;
	default:
		break;
	}
}

/* Intervals that are still open persist until the end of the run. */
static void close_all(struct service_record *record)
{
	struct outcome_run *run = record->run;

	if (!record->has_ended)
		run->end_ns = record->now_ns;
	for (uint32_t i = 0; i < run->placement_count; i++)
		if (run->placements[i].until_ns == UINT64_MAX)
			run->placements[i].until_ns = run->end_ns;
#define CLOSE(list, count)                                \
	for (uint32_t i = 0; i < (count); i++)            \
		if ((list)[i].until_ns == UINT64_MAX) {   \
			(list)[i].until_ns = run->end_ns; \
			(list)[i].persists = true;        \
		}
	CLOSE(run->downtimes, run->downtime_count)
	CLOSE(run->overlaps, run->overlap_count)
	CLOSE(run->power_offs, run->power_off_count)
#undef CLOSE
}

static void *end_service_record(void *ctx)
{
	struct service_record *record = ctx;
	struct outcome_run *run = record->run;

	close_all(record);
	for (uint32_t i = 0; i < record->settings->outcome->services.count; i++)
		free(record->states[i].copies);
	free(record->states);
	free(record);
	return run;
}

static void free_run(void *left)
{
	struct outcome_run *run = left;

	free((void *)(uintptr_t)run->conf_warning);
	free(run->event_ns);
	free(run->placements);
	free(run->downtimes);
	free(run->overlaps);
	free(run->stales);
	free(run->power_offs);
	free(run->reasons);
	free(run->confirmations);
	free(run);
}

const struct watcher record_watcher = {.sees = SEES_CLUSTER,
				       .begin = begin_service_record,
				       .observe = observe_services,
				       .end = end_service_record,
				       .free = free_run};
