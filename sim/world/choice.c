/*
 * The sources behind choose(): plain, seeded, marks, a fuzzer's bytes.
 */
#include "sim/world/choice.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/rng.h"

static uint32_t choose_plain(void *ctx, uint64_t *streams, uint32_t n, enum choice_kind what)
{
	(void)ctx;
	if (what == CHOOSE_JITTER || what == CHOOSE_LOSS)
		return (uint32_t)rng_below(&streams[what], n);
	return 0;
}

static uint32_t choose_token(void *ctx, uint64_t *streams, uint32_t n, enum choice_kind what)
{
	return what == CHOOSE_TOKEN ? 1 : choose_plain(ctx, streams, n, what);
}

const struct choice choice_plain = {NULL, choose_plain};
const struct choice choice_token = {NULL, choose_token};

static uint32_t choose_at_rates(void *ctx, uint64_t *streams, uint32_t n, enum choice_kind what)
{
	const struct choice_rates *rates = ctx;
	uint32_t one_in = rates->one_in[what];

	if (what == CHOOSE_JITTER || what == CHOOSE_LOSS)
		return choose_plain(NULL, streams, n, what);
	if (one_in == 0 || (one_in > 1 && rng_below(&streams[what], one_in) != 0))
		return 0;
	return (uint32_t)rng_below(&streams[what], n);
}

#define ORDER_RATES                                                                                         \
	[CHOOSE_ORDER] = 4, [CHOOSE_MOVE] = 4, [CHOOSE_JOIN] = 4, [CHOOSE_RECOVER] = 4, [CHOOSE_WAKE] = 1,  \
	[CHOOSE_STOP] = 4, [CHOOSE_TURN] = 4, [CHOOSE_MOVER] = 1, [CHOOSE_TOKEN] = 1, [CHOOSE_RELEASE] = 4, \
	[CHOOSE_PROGRAM] = 16, [CHOOSE_PACKET] = 500, [CHOOSE_MULTICAST] = 2, [CHOOSE_BOOT] = 2
/* These rates and that of rare answers are those of real daemons: reports/results/conformance.md. */
#define REAL_RATES \
	[CHOOSE_EXIT] = 16, [CHOOSE_CALLER] = 1, [CHOOSE_ONE_WAY] = 1, [CHOOSE_OUTAGE] = 8, [CHOOSE_PING] = 8, [CHOOSE_WINDOW] = 2
#define RARE_ONE_IN 64u

static const struct choice_rates seeded_rates = {{ORDER_RATES, REAL_RATES, [CHOOSE_CONTACT] = 4}, RARE_ONE_IN};
static const struct choice_rates pacemaker_rates = {{ORDER_RATES, REAL_RATES, [CHOOSE_CONTACT] = 40}, RARE_ONE_IN};
static const struct choice_rates noisy_rates = {{ORDER_RATES, [CHOOSE_EXIT] = 1, [CHOOSE_CONTACT] = 4}, 0};

const struct choice choice_seeded = {(void *)&seeded_rates, choose_at_rates};
const struct choice choice_with_pacemaker = {(void *)&pacemaker_rates, choose_at_rates};
const struct choice choice_noisy = {(void *)&noisy_rates, choose_at_rates};

struct choice choice_at_rates(const struct choice_rates *rates)
{
	return (struct choice){(void *)(uintptr_t)rates, choose_at_rates};
}

static inline const struct choice_made *find_mark(const struct choice_marks *marks, enum choice_kind what,
						  uint64_t number)
{
	uint32_t low = 0, high = marks->count;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;
		const struct choice_made *made = &marks->marks[middle];

		if (made->kind < (uint32_t)what || (made->kind == (uint32_t)what && made->number < number))
			low = middle + 1;
		else
			high = middle;
	}
	if (low == marks->count || marks->marks[low].kind != (uint32_t)what || marks->marks[low].number != number)
		return NULL;
	return &marks->marks[low];
}

/* The value is drawn even if a mark replaces it, so that the other packets keep theirs. */
static uint32_t choose_for_packet(struct choice_marks *marks, uint64_t *streams, uint32_t n, enum choice_kind what)
{
	uint32_t drawn = choose_plain(NULL, streams, n, what);
	const struct choice_made *mark;

	if (!marks->is_for_programs)
		return drawn;
	mark = find_mark(marks, what, what == CHOOSE_JITTER ? marks->jitter_count++ : marks->loss_count++);
	if (!mark)
		mark = find_mark(marks, what, CHOICE_ALL);
	return !mark ? drawn : mark->picked < n ? mark->picked : n - 1;
}

/* How many questions of a kind were asked is kept in its stream, which is not drawn from. */
static uint32_t choose_from_marks(void *ctx, uint64_t *streams, uint32_t n, enum choice_kind what)
{
	struct choice_marks *marks = ctx;
	const struct choice_made *mark;
	uint32_t picked;

	if (what == CHOOSE_JITTER || what == CHOOSE_LOSS)
		return choose_for_packet(marks, streams, n, what);
	mark = find_mark(marks, what, streams[what]++ - rng_choices(marks->seed, what));
	picked = mark ? mark->picked : marks->others[what];
	return picked < n ? picked : n - 1;
}

struct choice choice_from_marks(struct choice_marks *marks)
{
	memset(marks->others, 0, sizeof marks->others);
	for (uint32_t i = 0; i < marks->count; i++)
		if (marks->marks[i].number == CHOICE_ALL)
			marks->others[marks->marks[i].kind] = marks->marks[i].picked;
	return (struct choice){marks, choose_from_marks};
}

bool choice_draws_chance(struct choice choice)
{
	return choice.choose == choose_plain || choice.choose == choose_token || choice.choose == choose_at_rates ||
	       choice.choose == choose_from_marks;
}

uint32_t choice_count_defaults(struct choice choice, const uint64_t *streams, enum choice_kind what)
{
	const uint32_t lookahead = 256;
	uint64_t copy[CHOOSE_KIND_COUNT];
	uint32_t count = 0;

	if (!choice_draws_chance(choice)) /* it has state outside of the streams */
		return 0;
	memcpy(copy, streams, sizeof copy);
	while (count < lookahead && choice.choose(choice.ctx, copy, UINT32_MAX, what) == 0)
		count++;
	return count;
}

static uint32_t choose_recorded(void *ctx, uint64_t *streams, uint32_t n, enum choice_kind what)
{
	struct choice_recorder *recorder = ctx;
	uint32_t picked = recorder->source.choose(recorder->source.ctx, streams, n, what);
	uint32_t number = recorder->asked[what]++;

	if (picked == 0 || what == CHOOSE_JITTER || what == CHOOSE_LOSS)
		return picked;
	recorder->made = grown_memory(recorder->made, recorder->count, &recorder->room, sizeof *recorder->made);
	recorder->made[recorder->count++] = (struct choice_made){what, number, picked};
	return picked;
}

/* It looks ahead in a copy of the streams, so that a refusal shifts no later draw. */
bool choice_refuses_rare(struct choice choice, const uint64_t *streams, uint32_t n, uint32_t usual,
			 enum choice_kind what)
{
	const struct choice source =
		choice.choose == choose_recorded ? ((struct choice_recorder *)choice.ctx)->source : choice;
	const struct choice_rates *rates = source.ctx;
	uint64_t copy[CHOOSE_KIND_COUNT];

	if (source.choose != choose_at_rates || !rates->rare_one_in)
		return false;
	copy[what] = streams[what];
	return choose_at_rates(source.ctx, copy, n, what) >= usual && rng_below(&copy[what], rates->rare_one_in) != 0;
}

struct choice choice_recorded(struct choice_recorder *recorder)
{
	return (struct choice){recorder, choose_recorded};
}

bool choice_is_listed(struct choice choice)
{
	if (choice.choose == choose_recorded)
		return choice_is_listed(((const struct choice_recorder *)choice.ctx)->source);
	return choice.choose == choose_from_marks;
}

bool choice_has_windows(struct choice choice)
{
	if (choice.choose == choose_recorded)
		return choice_has_windows(((const struct choice_recorder *)choice.ctx)->source);
	return choice_draws_chance(choice);
}

struct choice choice_for_second_world(struct choice choice)
{
	if (choice.choose == choose_recorded)
		return choice_for_second_world(((const struct choice_recorder *)choice.ctx)->source);
	return choice_draws_chance(choice) ? choice : choice_token;
}

static int by_kind(const void *a, const void *b)
{
	const struct choice_made *x = a, *y = b;

	if (x->kind != y->kind)
		return x->kind < y->kind ? -1 : 1;
	return (x->number > y->number) - (x->number < y->number);
}

void choice_recorder_sort(struct choice_recorder *recorder)
{
	if (recorder->count)
		qsort(recorder->made, recorder->count, sizeof *recorder->made, by_kind);
}

static uint32_t choose_from_bytes(void *ctx, uint64_t *streams, uint32_t n, enum choice_kind what)
{
	struct choice_bytes *source = ctx;
	uint32_t value = 0;

	(void)streams;
	(void)what;
	for (uint32_t range = n - 1; range && source->size; range >>= 8, source->size--)
		value = value << 8 | *source->bytes++;
	return value % n;
}

struct choice choice_from_bytes(struct choice_bytes *bytes)
{
	return (struct choice){bytes, choose_from_bytes};
}

const char *choice_description(uint32_t what)
{
	static const char *const words[CHOOSE_KIND_COUNT] = {
		[CHOOSE_ORDER] = "messages arrive in a different order",
		[CHOOSE_MOVE] = "different nodes move to the next ring together",
		[CHOOSE_CONTACT] = "rings discover each other at a different time",
		[CHOOSE_JOIN] = "a starting node joins the others differently",
		[CHOOSE_RECOVER] = "different messages of the old ring are lost",
		[CHOOSE_WAKE] = "a client dispatches at a different time",
		[CHOOSE_EXIT] = "a client reads the last messages of its stopping daemon, or does not",
		[CHOOSE_STOP] = "a clean stop takes more or less time",
		[CHOOSE_TURN] = "a node runs its part of the sync at a different time",
		[CHOOSE_PROGRAM] = "a different thread of a program runs first",
		[CHOOSE_PACKET] = "a packet is lost, duplicated or delayed",
		[CHOOSE_CALLER] = "other nodes stay together after a partial cut",
		[CHOOSE_ONE_WAY] = "the other nodes notice a one-way cut",
		[CHOOSE_OUTAGE] = "an outage ends differently, or a quorum device acts at another time",
		[CHOOSE_PING] = "knet pings in a different phase",
		[CHOOSE_MULTICAST] = "a multicast around a fault is delivered at a different time",
		[CHOOSE_WINDOW] = "a ring forms, or qnetd decides, at another time of its window",
		[CHOOSE_BOOT] = "a boot program starts after its node has joined",
	};

	return what < CHOOSE_KIND_COUNT && words[what] ? words[what] : "other events occur in a different order";
}
