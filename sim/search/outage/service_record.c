#include "sim/search/outage/service_record.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/data_copies.h"

#define NONE UINT32_MAX

struct service_state {         /* of a service: bits of nodes, and the entries that are still open */
	uint32_t on, promoted; /* from when a start or a promotion begins */
	uint32_t serves;       /* from when that has ended; of a promotable one the promotion */
	uint32_t stay[OUTAGE_NODES_MAX], promotion[OUTAGE_NODES_MAX];
	uint32_t away, twice;
	struct copies *copies; /* of its data; NULL: it is not promoted on one node alone */
	bool is_stale;         /* and that is told */
};

struct service_record {
	const struct record_settings *settings;
	struct service_state *states;
	uint32_t down[OUTAGE_NODES_MAX];
	uint32_t fenced_by[OUTAGE_NODES_MAX]; /* 1 + the node, of a cut that comes now */
	bool is_fenced[OUTAGE_NODES_MAX];
	bool has_begun, has_ended;
	uint64_t now_ns;
	struct outcome_play *play;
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
	record->play = allocate(1, sizeof *record->play);
	record->play->event_ns = allocate(record->settings->story->event_count, sizeof(uint64_t));
	return record;
}

/* ---- services ---- */

static uint32_t open_stay(struct service_record *record, uint32_t service, uint32_t node, bool promoted)
{
	struct outcome_play *play = record->play;

	play->stays = doubled(play->stays, play->stay_count, sizeof *play->stays);
	play->stays[play->stay_count] = (struct outcome_stay){service, node, record->now_ns, UINT64_MAX, promoted};
	return play->stay_count++;
}

static void close_stay(const struct service_record *record, uint32_t *stay)
{
	if (*stay != NONE)
		record->play->stays[*stay].until_ns = record->now_ns;
	*stay = NONE;
}

static bool is_promotable(const struct service_record *record, uint32_t service)
{
	return record->settings->outcome->services.services[service].kind == CIB_PROMOTABLE;
}

static void follow_away(struct service_record *record, uint32_t service)
{
	struct outcome_play *play = record->play;
	struct service_state *state = &record->states[service];
	bool is_away = !state->serves;

	if (!record->has_begun || is_away == (state->away != NONE))
		return;
	if (!is_away) {
		play->aways[state->away].until_ns = record->now_ns;
		state->away = NONE;
		return;
	}
	play->aways = doubled(play->aways, play->away_count, sizeof *play->aways);
	play->aways[play->away_count] = (struct outcome_away){service, record->now_ns, UINT64_MAX, false};
	state->away = play->away_count++;
}

static void follow_twice(struct service_record *record, uint32_t service)
{
	struct outcome_play *play = record->play;
	struct service_state *state = &record->states[service];
	const struct cib_service *told = &record->settings->outcome->services.services[service];
	uint32_t on = (uint32_t)__builtin_popcount(state->on),
		 promoted = (uint32_t)__builtin_popcount(state->promoted);
	bool is_twice = cib_is_multiple_active(told, on, promoted);

	if (is_twice && state->twice == NONE) {
		play->twices = doubled(play->twices, play->twice_count, sizeof *play->twices);
		play->twices[play->twice_count] =
			(struct outcome_twice){service, 0, record->now_ns, UINT64_MAX, false};
		state->twice = play->twice_count++;
	}
	if (is_twice)
		play->twices[state->twice].nodes |= told->kind == CIB_PROMOTABLE ? state->promoted : state->on;
	else if (state->twice != NONE)
		play->twices[state->twice].until_ns = record->now_ns;
	if (!is_twice)
		state->twice = NONE;
}

static void follow_data(struct service_record *record, uint32_t service)
{
	struct outcome_play *play = record->play;
	struct service_state *state = &record->states[service];
	struct outcome_stale stale = {.service = service, .from_ns = record->now_ns};

	if (!record->has_begun || state->is_stale || !copies_find_stale(state->copies, &stale.node, &stale.newer))
		return;
	state->is_stale = true;
	play->stales = doubled(play->stales, play->stale_count, sizeof *play->stales);
	play->stales[play->stale_count++] = stale;
}

/* on, promoted: is it so on the node from now on? */
static void put_service_state(struct service_record *record, uint32_t service, uint32_t node, bool on, bool promoted)
{
	struct service_state *state = &record->states[service];
	uint32_t bit = UINT32_C(1) << node;

	if (on && !(state->on & bit))
		state->stay[node] = open_stay(record, service, node, false);
	if (!on)
		close_stay(record, &state->stay[node]);
	if (promoted && !(state->promoted & bit))
		state->promotion[node] = open_stay(record, service, node, true);
	if (!promoted)
		close_stay(record, &state->promotion[node]);
	state->on = on ? state->on | bit : state->on & ~bit;
	state->promoted = promoted ? state->promoted | bit : state->promoted & ~bit;
	state->serves &= is_promotable(record, service) ? state->promoted : state->on;
	follow_away(record, service);
	follow_twice(record, service);
}

static void note_serves(struct service_record *record, uint32_t service, uint32_t node, bool serves)
{
	uint32_t bit = UINT32_C(1) << node, *now = &record->states[service].serves;

	*now = serves ? *now | bit : *now & ~bit;
	follow_away(record, service);
}

/* The text may have more words behind the name. */
static uint32_t find_service(const struct service_record *record, const char *text)
{
	const struct cib_services *services = &record->settings->outcome->services;
	size_t length = strcspn(text, " ");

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

static void see_resource(struct service_record *record, const struct observation *seen)
{
	uint32_t service = find_service(record, seen->text), is;
	enum resource_deed deed = (enum resource_deed)seen->number;
	const char *failed = seen->text + strcspn(seen->text, " ");

	if (service == NONE ||
	    (deed == RESOURCE_FAILS && strcmp(failed, " start") != 0 && strcmp(failed, " check") != 0))
		return;
	if (deed == RESOURCE_FAILS && strcmp(failed, " start") == 0)
		deed = RESOURCE_STOPPED;
	is = resource_after(state_at(record, service, seen->node), deed);
	put_service_state(record, service, seen->node, is & RESOURCE_IS_ON, is & RESOURCE_IS_PROMOTED);
	note_serves(record, service, seen->node,
		    is & (is_promotable(record, service) ? RESOURCE_IS_PRIMARY : RESOURCE_IS_RUNNING));
}

/* ---- nodes ---- */

static void lose_power(struct service_record *record, uint32_t node)
{
	struct outcome_play *play = record->play;

	for (uint32_t i = 0; i < record->settings->outcome->services.count; i++)
		put_service_state(record, i, node, false, false);
	if (record->down[node] != NONE)
		return;
	play->downs = doubled(play->downs, play->down_count, sizeof *play->downs);
	play->downs[play->down_count] =
		(struct outcome_down){.node = node,
				      .from_ns = record->now_ns,
				      .until_ns = UINT64_MAX,
				      .fenced = record->is_fenced[node],
				      .by = record->is_fenced[node] ? record->fenced_by[node] - 1 : OUTAGE_NOBODY};
	record->down[node] = play->down_count++;
	record->is_fenced[node] = false;
}

static void come_up(struct service_record *record, uint32_t node)
{
	if (record->down[node] != NONE)
		record->play->downs[record->down[node]].until_ns = record->now_ns;
	record->down[node] = NONE;
	record->is_fenced[node] = false;
}

/* ---- the story ---- */

static void see_step(struct service_record *record, uint32_t step)
{
	const struct record_settings *settings = record->settings;

	for (uint32_t i = 0; i < settings->story->event_count; i++)
		if (settings->script->steps[i] == step)
			record->play->event_ns[i] = record->now_ns;
	if (step == settings->script->steps[0]) {
		record->has_begun = true;
		for (uint32_t i = 0; i < settings->outcome->services.count; i++)
			follow_away(record, i);
	}
	if (step != settings->script->last)
		return;
	record->has_ended = *settings->is_over = true;
	record->play->end_ns = record->now_ns;
}

static void see_copies(struct service_record *record, const struct world_view *view, const struct observation *seen)
{
	const struct cib_services *services = &record->settings->outcome->services;

	for (uint32_t i = 0; i < services->count; i++) {
		if (!record->states[i].copies)
			continue;
		copies_observe(record->states[i].copies, services->services[i].id, view, seen);
		follow_data(record, i);
	}
}

static void observe_services(void *ctx, const struct world_view *view, const struct observation *seen)
{
	struct service_record *record = ctx;

	if (record->has_ended)
		return;
	record->now_ns = seen->time_ns;
	see_copies(record, view, seen);
	switch (seen->kind) {
	case OBSERVE_STEP_BEGIN:
		see_step(record, seen->step);
		break;
	case OBSERVE_REMARK:
		if (!record->play->remark)
			record->play->remark = text_copy(seen->text);
		break;
	case OBSERVE_RESOURCE:
		see_resource(record, seen);
		break;
	case OBSERVE_FENCED:
		record->is_fenced[seen->node] = seen->number != POWER_ON;
		record->fenced_by[seen->node] = (uint32_t)seen->context;
		break;
	case OBSERVE_POWER_LOST:
		lose_power(record, seen->node);
		break;
	case OBSERVE_NODE_UP:
		come_up(record, seen->node);
		break;
	default:
		break;
	}
}

/* What is still so lasts until the end. */
static void close_all(struct service_record *record)
{
	struct outcome_play *play = record->play;

	if (!record->has_ended)
		play->end_ns = record->now_ns;
	for (uint32_t i = 0; i < play->stay_count; i++)
		if (play->stays[i].until_ns == UINT64_MAX)
			play->stays[i].until_ns = play->end_ns;
#define CLOSE(list, count)                                 \
	for (uint32_t i = 0; i < (count); i++)             \
		if ((list)[i].until_ns == UINT64_MAX) {    \
			(list)[i].until_ns = play->end_ns; \
			(list)[i].lasts = true;            \
		}
	CLOSE(play->aways, play->away_count)
	CLOSE(play->twices, play->twice_count)
	CLOSE(play->downs, play->down_count)
#undef CLOSE
}

static void *end_service_record(void *ctx)
{
	struct service_record *record = ctx;
	struct outcome_play *play = record->play;

	close_all(record);
	for (uint32_t i = 0; i < record->settings->outcome->services.count; i++)
		free(record->states[i].copies);
	free(record->states);
	free(record);
	return play;
}

static void free_play(void *left)
{
	struct outcome_play *play = left;

	free((void *)(uintptr_t)play->remark);
	free(play->event_ns);
	free(play->stays);
	free(play->aways);
	free(play->twices);
	free(play->stales);
	free(play->downs);
	free(play);
}

const struct watcher record_watcher = {.sees = SEES_CLUSTER,
				       .begin = begin_service_record,
				       .observe = observe_services,
				       .end = end_service_record,
				       .free = free_play};
