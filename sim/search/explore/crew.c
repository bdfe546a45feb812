/*
 * Blocks are handed to threads in order and stand in a window of a few for each thread,
 * so that what was brought and not yet taken stays small.
 */
#include "sim/search/explore/crew.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/memory.h"
#include "sim/base/thread.h"

#define BLOCK 16u
#define WINDOW 4u /* blocks for each thread */
#define JOBS_MAX 256u

struct crew_block {
	struct expansion expansion;
	bool ended;
};

struct shift { /* one range of states */
	struct crew *crew;
	uint64_t first, end, block_size;
	uint64_t next, taken, count; /* blocks */
	struct crew_block *window;
	uint32_t window_size;
	bool stopped;
	pthread_mutex_t lock;
	pthread_cond_t changed;
};

struct hand { /* of one thread */
	struct shift *shift;
	struct walker *walker;
};

void crew_open(struct crew *crew)
{
	crew->jobs = crew->options->jobs ? crew->options->jobs : 1;
	crew->jobs = crew->jobs < JOBS_MAX ? crew->jobs : JOBS_MAX;
	crew->walkers = allocate(crew->jobs, sizeof(struct walker *));
	for (uint32_t i = 0; i < crew->jobs; i++) {
		crew->walkers[i] = walker_create(crew->scenario, crew->options, crew->events);
		walker_watch(crew->walkers[i], crew->watch);
	}
}

void crew_forget_times(struct crew *crew)
{
	for (uint32_t i = 0; i < crew->jobs; i++)
		walker_forget_times(crew->walkers[i]);
}

void crew_close(struct crew *crew)
{
	for (uint32_t i = 0; i < crew->jobs; i++)
		walker_destroy(crew->walkers[i]);
	free(crew->walkers);
}

struct walked_way way_to(struct long_way *way, const struct states *states, uint32_t state)
{
	uint32_t depth = states_at(states, state)->depth;

	for (uint32_t i = depth; i > 0; i--, state = states_at(states, state)->parent) {
		way->events[i - 1] = states_at(states, state)->event;
		way->departures[i - 1] = states_departures(states, states_at(states, state)->departures);
	}
	return (struct walked_way){depth, way->events, way->departures};
}

static bool expand_one(const struct crew *crew, struct walker *walker, uint64_t state, struct expansion *expansion)
{
	struct long_way way;

	return walker_expand(walker, (uint32_t)state, way_to(&way, crew->states, (uint32_t)state), expansion);
}

void crew_expand_one(const struct crew *crew, uint64_t state, struct expansion *expansion)
{
	MAYBE(expand_one(crew, crew->walkers[0], state, expansion));
}

struct crew_part { /* of a shift: one block */
	struct shift *shift;
	struct walker *walker; /* NULL: it is taken */
	uint64_t block;
	struct expansion *expansion;
	bool more; /* false: that was enough, or the search was stopped before all of it was tried */
};

static void do_part(void *ctx)
{
	struct crew_part *part = ctx;
	const struct shift *shift = part->shift;
	uint64_t first = shift->first + part->block * shift->block_size;
	const uint64_t end = first + shift->block_size < shift->end ? first + shift->block_size : shift->end;

	if (!part->walker) {
		part->more = shift->crew->take(shift->crew->ctx, part->expansion, first, end - first);
		return;
	}
	expansion_clear(part->expansion);
	part->more = true;
	for (uint64_t state = first; state < end && part->more; state++)
		part->more = expand_one(shift->crew, part->walker, state, part->expansion);
}

/* False: memory ran out, or the search was stopped. */
static bool expand_block(struct shift *shift, struct walker *walker, uint64_t block, struct expansion *expansion,
			 bool *starved)
{
	struct crew_part part = {shift, walker, block, expansion, false};

	*starved = !memory_lasts(do_part, &part);
	return part.more && !*starved;
}

/* False: that was enough, or memory ran out. */
static bool take_block(struct shift *shift, uint64_t block, struct expansion *expansion)
{
	struct crew_part part = {shift, NULL, block, expansion, false};

	if (memory_lasts(do_part, &part))
		return part.more;
	shift->crew->starved = true;
	return false;
}

static void *work_in_crew(void *ctx)
{
	struct hand *hand = ctx;
	struct shift *shift = hand->shift;

	pthread_mutex_lock(&shift->lock);
	while (!shift->stopped && shift->next < shift->count) {
		uint64_t mine = shift->next;
		bool done, starved;

		if (mine >= shift->taken + shift->window_size) {
			pthread_cond_wait(&shift->changed, &shift->lock);
			continue;
		}
		shift->next++;
		pthread_mutex_unlock(&shift->lock);
		done = expand_block(shift, hand->walker, mine, &shift->window[mine % shift->window_size].expansion,
				    &starved);
		pthread_mutex_lock(&shift->lock);
		shift->window[mine % shift->window_size].ended = done;
		shift->crew->starved = shift->crew->starved || starved;
		shift->stopped = shift->stopped || !done;
		pthread_cond_broadcast(&shift->changed);
	}
	pthread_mutex_unlock(&shift->lock);
	return NULL;
}

/* The lock is free while a block is taken: its place in the window is not used then. */
static void take_all(struct shift *shift)
{
	pthread_mutex_lock(&shift->lock);
	for (uint64_t block = 0; block < shift->count && !shift->stopped; block++) {
		struct crew_block *brought = &shift->window[block % shift->window_size];
		bool more;

		while (!brought->ended && !shift->stopped)
			pthread_cond_wait(&shift->changed, &shift->lock);
		if (!brought->ended)
			break;
		pthread_mutex_unlock(&shift->lock);
		more = take_block(shift, block, &brought->expansion);
		pthread_mutex_lock(&shift->lock);
		brought->ended = false;
		shift->taken++;
		shift->stopped = shift->stopped || !more;
		pthread_cond_broadcast(&shift->changed);
	}
	pthread_mutex_unlock(&shift->lock);
}

static void expand_alone(struct shift *shift)
{
	struct expansion *expansion = &shift->window[0].expansion;
	bool more = true;

	for (uint64_t block = 0; block < shift->count && more; block++)
		more = expand_block(shift, shift->crew->walkers[0], block, expansion, &shift->crew->starved) &&
		       take_block(shift, block, expansion);
}

static void expand_together(struct shift *shift)
{
	struct crew *crew = shift->crew;
	struct hand *hands = allocate(crew->jobs, sizeof *hands);
	pthread_t threads[JOBS_MAX];
	uint32_t begun = 0;

	pthread_mutex_init(&shift->lock, NULL);
	pthread_cond_init(&shift->changed, NULL);
	for (; begun < crew->jobs; begun++) {
		hands[begun] = (struct hand){shift, crew->walkers[begun]};
		if (!thread_begin(&threads[begun], work_in_crew, &hands[begun]))
			break;
	}
	if (begun)
		take_all(shift);
	else
		expand_alone(shift);
	for (uint32_t i = 0; i < begun; i++)
		pthread_join(threads[i], NULL);
	pthread_cond_destroy(&shift->changed);
	pthread_mutex_destroy(&shift->lock);
	free(hands);
}

void crew_expand(struct crew *crew, uint64_t first, uint64_t end)
{
	const uint64_t block_size = crew->options->service ? 1 : BLOCK; /* with a server, each state takes long */
	struct shift shift = {
		.crew = crew,
		.first = first,
		.end = end,
		.block_size = block_size,
		.count = (end - first + block_size - 1) / block_size,
		.window_size = crew->jobs == 1 ? 1 : WINDOW * crew->jobs,
	};

	shift.window = allocate(shift.window_size, sizeof *shift.window);
	if (crew->jobs == 1)
		expand_alone(&shift);
	else
		expand_together(&shift);
	for (uint32_t i = 0; i < shift.window_size; i++)
		expansion_free(&shift.window[i].expansion);
	free(shift.window);
}
