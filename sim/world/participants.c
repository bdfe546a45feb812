/* Who takes part, and what they are told. */
#include "sim/world/participant.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/daemon_ops.h"
#include "sim/world/real/playback.h"

static const struct participant *const all[] = {
	[PLACE_QUORUM_DEVICES] = &quorum_devices,
	[PLACE_QUORUM_SERVICE] = &quorum_service,
	[PLACE_PROCESS_GROUPS] = &process_groups,
	[PLACE_COROSYNC_SERVICES] = &corosync_services,
	[PLACE_REAL_PROGRAMS] = &real_programs,
	[PLACE_LOSSY_NETWORK] = &lossy_network,
	[PLACE_REAL_DEVICES] = &real_devices,
	[PLACE_REAL_DAEMONS] = &real_daemons,
	[PLACE_REAL_ADMIN] = &real_admin,
	[PLACE_REAL_WORKLOAD] = &real_workload,
	[PLACE_TAPPED_CONNECTIONS] = &tapped_connections,
	[PLACE_REQUEST_SENDER] = &request_sender,
	[PLACE_PLAYBACK] = &playback,
	[PLACE_KNET_LINKS] = &knet_links,
};
_Static_assert(PLACE_COUNT <= PARTICIPANTS_MAX, "there is room for each in a world");

/* A participant's place is in the detail of its events. */
#define PLACE_SHIFT 8

static const struct participant *of_event(struct event event)
{
	return all[event.detail >> PLACE_SHIFT];
}

void *participant_own(const struct world *world, const struct participant *participant)
{
	return world->participants[participant->place];
}

void participant_event(struct world *world, const struct participant *participant, uint64_t time_ns, bool timer,
		       struct event event)
{
	event.kind = timer ? EVENT_PARTICIPANT_TIMER : EVENT_PARTICIPANT;
	event.detail = (uint16_t)(event.detail | participant->place << PLACE_SHIFT);
	event_push(world, time_ns, event);
}

size_t participants_join(struct world *world, size_t at)
{
	for (uint32_t left = world->daemon_ops->participants; left != 0; left &= left - 1) {
		uint32_t i = (uint32_t)__builtin_ctz(left);

		at = all[i]->join(world, at, &world->participants[i]);
		world->taking_part |= (uint32_t)(world->participants[i] != NULL) << i;
	}
	return at;
}

void participants_free(struct world *world)
{
	for (uint32_t i = 0; i < PLACE_COUNT; i++)
		if (world->participants[i])
			all[i]->free(world->participants[i]);
}

/* For each that takes part: most runs have none, and this is asked at every event. */
#define EACH(world, i)                                                             \
	for (uint32_t left = (world)->taking_part, i; left != 0; left &= left - 1) \
		if (i = (uint32_t)__builtin_ctz(left), true)

/* For each that takes part and has such a function. */
#define EACH_WITH(world, i, function) \
	EACH(world, i)                \
	if (all[i]->function)

void participants_begin(struct world *world)
{
	EACH_WITH(world, i, begin)
	all[i]->begin(world);
}

bool participants_rest(const struct world *world)
{
	EACH_WITH(world, i, rests)
	if (!all[i]->rests(world) &&
	    !(i == PLACE_REAL_PROGRAMS && playback_is_on(world) && playback_excuses_programs(world)))
		return false;
	return true;
}

void participants_hash(const struct world *world, XXH3_state_t *hash)
{
	EACH(world, i)
	all[i]->hash(world, hash);
}

void participants_hear(struct world *world, enum node_news news, uint32_t node)
{
	EACH_WITH(world, i, hear)
	all[i]->hear(world, news, node);
}

void participants_step(struct world *world, const struct step *step)
{
	EACH_WITH(world, i, step)
	all[i]->step(world, step);
}

void participants_network(struct world *world, const struct step *step)
{
	EACH_WITH(world, i, network)
	all[i]->network(world, step);
}

void participants_input(struct world *world, const struct incoming *input)
{
	EACH_WITH(world, i, input)
	all[i]->input(world, input);
}

void participants_sync(struct world *world, enum sync_news news, uint32_t node)
{
	EACH_WITH(world, i, sync)
	all[i]->sync(world, news, node);
}

void participants_primary(struct world *world, uint32_t node, bool quorate)
{
	EACH_WITH(world, i, primary)
	all[i]->primary(world, node, quorate);
}

void participants_deliver(struct world *world, uint32_t node, const struct message *message)
{
	EACH_WITH(world, i, deliver)
	all[i]->deliver(world, node, message);
}

void participants_reach(struct world *world)
{
	EACH_WITH(world, i, reach)
	all[i]->reach(world);
}

void participants_core(struct world *world, uint32_t node)
{
	EACH_WITH(world, i, core)
	all[i]->core(world, node);
}

const struct totem *participants_totem(const struct world *world, uint32_t node)
{
	EACH_WITH(world, i, totem)
	return all[i]->totem(world, node);
	return NULL;
}

bool participants_stop(struct world *world, uint32_t node, bool wipe)
{
	EACH_WITH(world, i, stop)
	if (all[i]->stop(world, node, wipe))
		return true;
	return false;
}

bool participants_end(struct world *world)
{
	bool ends = false;

	EACH_WITH(world, i, end)
	ends = all[i]->end(world) || ends;
	return ends;
}

void participants_act(struct world *world, struct event event)
{
	of_event(event)->event(world, event);
}

bool participants_event_is_stale(const struct world *world, struct event event)
{
	return of_event(event)->is_stale(world, event);
}

const struct participant *participant_of_client(const struct world *world, uint32_t client)
{
	EACH_WITH(world, i, owns)
	if (all[i]->owns(world, client))
		return all[i];
	return NULL;
}

char *input_text(const struct incoming *input)
{
	static const char nul[] = "\\x00"; /* as other control characters are printed; it must not end a line */
	const char *data = input->data;
	const bool escapes = input->kind == IN_LINE && input->size && memchr(data, 0, input->size);
	char *text = allocate(input->size + 1, escapes ? strlen(nul) : 1), *at = text;

	for (size_t i = 0; i < input->size; i++)
		at = escapes && !data[i] ? stpcpy(at, nul) : mempcpy(at, &data[i], 1);
	return text;
}
