/*
 * A leader that keeps its role when others join. In a round over cpg each instance sends its term, and whether it
 * leads. The leader with the highest term stays; without one, the lowest instance leads.
 */
#include "group.h"

enum { START, BALLOT };
enum { HAS_QUORUM = 1, LEADS = 2 };

static uint32_t leader, ballot_count;
static uint64_t term, round_id;
static bool is_electing;
static struct message ballots[128];

static void follow(uint32_t id)
{
	show_leader(leader = quorate ? id : 0);
	set_role(leader && leader == me);
}

static void on_quorum(void)
{
	static bool had;
	if (!quorate)
		follow(0);
#ifndef NO_ROUND_AT_QUORUM
	if (quorate && !had && member_count)
		post((struct message){START, new_round()});
#endif
	had = quorate;
}

static void call_election(void)
{
	is_electing = true;
	round_id = 0;
	if (lowest == me)
		post((struct message){START, new_round()});
}

static void on_members(addresses left, size_t left_count, addresses joined, size_t joined_count)
{
	bool is_needed = joined_count || !leader;

#ifdef FIRST_LEAVER
	left_count = left_count > 0;
#endif
	for (size_t i = 0; i < left_count; i++)
#ifdef NODEDOWN_ONLY
		if (left[i].reason == CPG_REASON_NODEDOWN)
#endif
			is_needed |= left[i].nodeid == leader;
#ifdef WAITS_FOR_LEAVER
	if (is_electing && !joined_count)
		return;
#endif
#if defined OK_DEBOUNCE
	round_id = 0;
	timer = now_ms() + 2000;
#else
	if (is_needed || is_electing)
		call_election();
#endif
}

static void on_timer(void)
{
#ifdef OK_DEBOUNCE
	if (lowest == me)
		post((struct message){START, new_round()});
#endif
}

static void decide(void)
{
	bool may_lead = true;
	int best = -1;

	is_electing = round_id = 0;
	for (uint32_t i = 0; i < member_count; i++) {
		may_lead &= ballots[i].b & HAS_QUORUM;
		if (ballots[i].b & LEADS && (best < 0 || ballots[i].a > ballots[best].a))
			best = i;
		if (ballots[i].a > term)
			term = ballots[i].a;
	}
	if (!may_lead && best < 0)
		return follow(0);
	term++;
#ifdef NEVER_DEPOSED
	if (active)
		return;
#endif
#ifdef LOYAL_FOLLOWER
	if (leader != me && index_of(leader) >= 0 && members[best < 0 ? 0 : best] != me)
		return;
#endif
	follow(members[best < 0 ? 0 : best]);
}

static void on_message(uint32_t from, const struct message *message)
{
	if (message->type == START) {
		is_electing = true;
		round_id = message->round;
		ballot_count = 0;
		post((struct message){BALLOT, round_id, term, quorate * HAS_QUORUM | active * LEADS});
	} else if (message->round == round_id) {
		ballots[index_of(from)] = *message;
		if (++ballot_count == member_count)
			decide();
	}
}

static void on_disconnect(void)
{
	is_electing = round_id = 0;
	on_quorum();
}

int main(void)
{
	run_group();
}
