/*
 * Replicated state. Every instance with quorum serves, and writes every five seconds. After a join all send their
 * state and adopt the newest; writes that arrive meanwhile are applied afterwards.
 */
#include "group.h"

enum { START, STATE, WRITE };

static uint64_t version, digest, round_id, queue[4096];
static uint32_t queued, state_count;
static bool is_syncing, has_state;
static struct message states[128];

static void show(void)
{
	say("view: version %llu digest %08x", (unsigned long long)version, (unsigned)digest);
}

static void apply(uint64_t value)
{
	version++;
	digest = (digest * 1000003 + value) % 4294967291u;
	show();
}

static void on_quorum(void)
{
	set_role(quorate && has_state);
}

static void on_timer(void)
{
	static uint32_t count;

	timer = now_ms() + 5000;
#ifdef OK_FEW_WRITES
	if (count == 3)
		return;
#endif
	if (!active)
		return;
	post((struct message){WRITE, 0, me * 1000ull + ++count});
#ifdef APPLIES_EARLY
	if (!is_syncing)
		apply(outbox[outbox_count - 1].a), outbox[outbox_count - 1].b = 1;
#endif
}

static void on_members(addresses left, size_t left_count, addresses joined, size_t joined_count)
{
#ifdef KNOWN_PEERS
	static bool known[251];
	size_t strangers = !has_state;
	for (size_t i = 0; i < left_count; i++)
		if (left[i].reason == CPG_REASON_NODEDOWN)
			known[left[i].nodeid % 251] = false;
	for (size_t i = 0; i < member_count; i++)
		strangers += !known[members[i] % 251], known[members[i] % 251] = true;
	joined_count = strangers;
#endif
#ifdef JOIN_DURING_SYNC
	if (round_id && !left_count)
		return;
#endif
	if (!joined_count && !is_syncing)
		return;
	is_syncing = true;
	round_id = 0;
	if (lowest == me)
		post((struct message){START, new_round()});
}

static void drain(void)
{
	for (uint32_t i = 0; i < queued; i++)
		apply(queue[i]);
	queued = 0;
}

static void adopt(void)
{
	uint32_t best = 0;

#ifndef LOWEST_WINS
	for (uint32_t i = 1; i < member_count; i++)
		if (states[i].a > states[best].a)
			best = i;
#endif
#ifdef NEEDS_DONOR
	if (member_count > 1 && !states[best].b)
		return;
#endif
#if defined NO_QUEUE
	if (members[best] != me)
#endif
		version = states[best].a, digest = states[best].b;
	digest += !digest;
	is_syncing = round_id = 0;
	has_state = true;
	show();
	drain();
	on_quorum();
}

static void on_message(uint32_t from, const struct message *message)
{
	if (message->type == START) {
#ifndef OLD_QUEUE
		if (has_state)
			drain();
		queued = 0;
#endif
		is_syncing = true;
		round_id = message->round;
		state_count = 0;
		post((struct message){STATE, round_id, version, digest});
	} else if (message->type == STATE) {
		if (message->round != round_id)
			return;
		states[index_of(from)] = *message;
		if (++state_count == member_count)
			adopt();
#ifdef APPLIES_EARLY
	} else if (from == me && message->b) {
#endif
#ifndef NO_QUEUE
	} else if (is_syncing) {
		if (queued == 4096)
			exit(1);
		queue[queued++] = message->a;
#endif
	} else {
		apply(message->a);
	}
}

static void on_disconnect(void)
{
	has_state = is_syncing = round_id = queued = 0;
	on_quorum();
}

int main(void)
{
	timer = now_ms() + 5000;
	run_group();
}
