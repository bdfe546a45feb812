/* The life of real daemons, and when a cluster of them has settled. */
#include "sim/world/real/real_daemons.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/network.h"
#include "sim/world/real/playback.h"
#include "sim/world/real/real_devices.h"

/* Without a word, when all are on the ring to which they come. */
#define QUIET_NS (300 * SCENARIO_MS)
#define QUIET_WITH_DEVICE_NS \
	(1000 * SCENARIO_MS)        /* a held sync goes on when the token comes, which an idle ring keeps */
#define FRESH_NS (50 * SCENARIO_MS) /* what timers have changed since then is not known */
#define ANYWAY_NS (2000 * SCENARIO_MS)
#define HANGS_NS \
	(120000 * SCENARIO_MS) /* who has not answered by then does not run any more; a held sync takes less */
#define ASK_BYTES (VQ_PROCESSORS_MAX * 11u + 32u)

enum rest { RESTLESS, ASKED, AT_REST };
enum real_event { LOOKS, HAVE_TOLD, SHOULD_HAVE_TOLD };

struct real_state {
	uint64_t since_ns;       /* of the last step that did something */
	uint64_t spoken_ns;      /* when something was last heard */
	uint64_t asked_ns;       /* when all were last asked what they know */
	uint64_t told_ns;        /* 1 + when they were last asked in the midst of a change */
	uint32_t round;          /* answers of an older one mean nothing */
	uint32_t awaited;        /* observers that have not answered */
	uint32_t recorded_round; /* with anchored inputs: the latest that was answered in this step; 0: none */
	uint32_t rest;           /* enum rest */
	uint32_t is_looking;     /* an event is under way that looks whether all is quiet */
	uint32_t was_restless;   /* before that step */
	uint32_t is_overtaken;   /* somebody was lost in the midst of a change */
	uint32_t is_telling;     /* the answers to that question are on their way */
};

struct real_node {
	struct vq_ring_id ring;  /* seq 0: none yet */
	uint32_t recorded_round; /* with anchored inputs: the latest that it has answered */
	uint8_t is_up;           /* it has taken its file, and serves clients */
	uint8_t in_sync;
	uint8_t quorate;
	uint8_t is_held;   /* its sync, by a device */
	uint8_t is_ending; /* its clients know that it stops: to them it has ended */
	uint8_t is_to_die; /* after a packet that it has not sent yet */
	uint8_t is_asked;  /* and has not answered */
	uint8_t reserved[5];
};

struct known_info { /* how a node's daemon knows another */
	int32_t error;
	struct vq_info info;
};

struct daemon_room {
	size_t state_at, nodes_at, members_at, groups_at, known_at;
	uint32_t words; /* of a set of members */
};

static const struct daemon_room *daemon_places(const struct world *world)
{
	return participant_own(world, &real_daemons);
}

static struct real_state *ring_is_whole(const struct world *world)
{
	return (struct real_state *)(void *)(world->block + daemon_places(world)->state_at);
}

static struct real_node *real_node(const struct world *world, uint32_t node)
{
	return (struct real_node *)(void *)(world->block + daemon_places(world)->nodes_at) + node;
}

static uint64_t *members_known(const struct world *world, uint32_t node)
{
	return (uint64_t *)(void *)(world->block + daemon_places(world)->members_at) +
	       (size_t)node * daemon_places(world)->words;
}

/* Who has a process in the group, as the node sees that. */
static uint64_t *group_known(const struct world *world, uint32_t node)
{
	return (uint64_t *)(void *)(world->block + daemon_places(world)->groups_at) +
	       (size_t)node * daemon_places(world)->words;
}

static struct known_info *peer_known(const struct world *world, uint32_t node, uint32_t other)
{
	return (struct known_info *)(void *)(world->block + daemon_places(world)->known_at) +
	       (size_t)node * world->node_count + other;
}

static bool has_member(const struct world *world, uint32_t node, uint32_t other)
{
	return set_has(members_known(world, node), other);
}

static size_t daemons_join(struct world *world, size_t at, void **own)
{
	struct daemon_room *places;
	size_t count = world->scenario->node_count;

	if (!daemons_are_real(world))
		return at;
	places = allocate(1, sizeof *places);
	places->words = (uint32_t)(count + 63) / 64;
	places->state_at = at;
	places->nodes_at = places->state_at + sizeof(struct real_state);
	places->members_at = places->nodes_at + count * sizeof(struct real_node);
	places->groups_at = places->members_at + count * places->words * sizeof(uint64_t);
	places->known_at = places->groups_at + count * places->words * sizeof(uint64_t);
	*own = places;
	return (places->known_at + count * count * sizeof(struct known_info) + 63) & ~(size_t)63;
}

static void daemons_hash(const struct world *world, XXH3_state_t *hash)
{
	XXH3_128bits_update(hash, world->block + daemon_places(world)->state_at,
			    daemon_places(world)->known_at - daemon_places(world)->state_at);
}

/* ---- coming to rest ---- */

static bool daemon_answers(const struct world *world, uint32_t node)
{
	return real_node(world, node)->is_up && !node_of(world, node)->paused && !node_of(world, node)->leaving;
}

/* Is it on the ring to which it comes, by who hears whom? */
static bool is_in_place(const struct world *world, uint32_t node)
{
	if (!real_node(world, node)->is_up || !real_node(world, node)->ring.seq)
		return false;
	for (uint32_t other = 0; other < world->node_count; other++)
		if (has_member(world, node, other) != nodes_reach(world, node, other) ||
		    (has_member(world, node, other) && real_node(world, other)->is_up &&
		     real_node(world, other)->ring.seq != real_node(world, node)->ring.seq))
			return false;
	return true;
}

/* Where cuts leave it open who comes together, time alone tells. */
static uint64_t patience_ns(const struct world *world)
{
	uint64_t most_ms = 0;

	for (uint32_t node = 0; node < world->node_count; node++) {
		struct totem_times times = daemon_times(world, node);

		if (times.token_ms + times.consensus_ms > most_ms)
			most_ms = times.token_ms + times.consensus_ms;
	}
	return 2 * most_ms * SCENARIO_MS + ANYWAY_NS + 2 * real_clients_slowest_ns(world) +
	       4 * real_devices_slowest_ns(world);
}

/* A client of the scenario, or a real corosync-qdevice, as the daemons said when they were last asked. */
static bool has_device(const struct world *world)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		if (node_of(world, node)->up &&
		    peer_known(world, node, node)->info.flags & VQ_INFO_QDEVICE_REGISTERED)
			return true;
	return real_clients_have_device(world);
}

/*
 * When a node is lost while a ring forms, the others may be on a ring with it of which they have told nobody. They look as
 * if they were back in place, until the token is missed: that takes its time.
 */
static bool are_in_place(const struct world *world)
{
	bool may_hold = has_device(world);

	if (ring_is_whole(world)->is_overtaken)
		return false;
	for (uint32_t node = 0; node < world->node_count; node++) {
		const struct node_state *state = node_of(world, node);

		if (real_node(world, node)->is_ending || real_node(world, node)->is_to_die ||
		    (real_node(world, node)->in_sync && state->up && !state->paused && !may_hold) ||
		    (state->up && !state->paused &&
		     (state->leaving || (state->off_list != DROPPED && !is_in_place(world, node)))))
			return false;
	}
	return true;
}

/* Who joins a group says so once. Where that packet is lost it is sent again when the token comes, which an idle ring keeps. */
static bool are_groups_whole(const struct world *world)
{
	uint64_t patience_ms = 0;
	bool are_whole = true;

	for (uint32_t node = 0; node < world->node_count; node++) {
		if (!daemon_answers(world, node) || real_node(world, node)->in_sync)
			continue;
		if (daemon_times(world, node).token_ms > patience_ms)
			patience_ms = daemon_times(world, node).token_ms;
		are_whole = are_whole && memcmp(group_known(world, node), members_known(world, node),
						daemon_places(world)->words * sizeof(uint64_t)) == 0;
	}
	return are_whole || state_of(world)->now_ns >= ring_is_whole(world)->spoken_ns + patience_ms * SCENARIO_MS;
}

/* They may form ring after ring, and never come to rest. */
static bool is_late(const struct world *world)
{
	return state_of(world)->now_ns >= ring_is_whole(world)->since_ns + patience_ns(world);
}

static uint64_t quiet_ns(const struct world *world)
{
	return (has_device(world) ? QUIET_WITH_DEVICE_NS : QUIET_NS) + real_clients_slowest_ns(world);
}

static void look_at(struct world *world, uint64_t time_ns)
{
	world_reserve(world, 1, 0);
	ring_is_whole(world)->is_looking = 1;
	participant_event(world, &real_daemons, time_ns, false, (struct event){0});
}

void real_daemons_stir(struct world *world)
{
	struct real_state *state = ring_is_whole(world);

	state->spoken_ns = state_of(world)->now_ns;
	if (state->rest != RESTLESS && is_late(world))
		return;
	state->rest = RESTLESS;
	if (!state->is_looking)
		look_at(world, state->spoken_ns + quiet_ns(world));
}

/* Only a device holds a sync for longer than a moment. */
static void tell_held(struct world *world, uint32_t node, bool is_held)
{
	if (real_node(world, node)->is_held == is_held || (is_held && !has_device(world)))
		return;
	real_node(world, node)->is_held = is_held;
	observe_node(world, OBSERVE_HELD, node, is_held, NULL);
}

/* With other timing the world asks at other moments than the recorded one did, and more or less often. Any answer in
 * this step counts then, unless others have answered a later round. */
static bool has_recorded_answer(const struct world *world, uint32_t node)
{
	uint32_t round = ring_is_whole(world)->recorded_round;

	return round && real_node(world, node)->recorded_round == round;
}

static void put_questions(struct world *world)
{
	char text[ASK_BYTES];
	size_t size = (size_t)snprintf(text, sizeof text, "%u 1", ++ring_is_whole(world)->round);

	for (uint32_t i = 0; i < world->node_count; i++)
		size += (size_t)snprintf(text + size, sizeof text - size, " %u", world->scenario->nodes[i].nodeid);
	ring_is_whole(world)->awaited = 0;
	ring_is_whole(world)->asked_ns = state_of(world)->now_ns;
	for (uint32_t node = 0; node < world->node_count; node++) {
		if (!daemon_answers(world, node) || has_recorded_answer(world, node))
			continue;
		ring_is_whole(world)->awaited++;
		real_node(world, node)->is_asked = 1;
		world_put(world, &(struct outgoing){.kind = OUT_COMMAND,
						    .node = node,
						    .program = NONE,
						    .connection = NONE,
						    .data = text,
						    .size = size});
	}
}

static void ask_all(struct world *world)
{
	ring_is_whole(world)->is_overtaken = 0;
	ring_is_whole(world)->rest = ASKED;
	for (uint32_t node = 0; node < world->node_count; node++)
		if (daemon_answers(world, node))
			tell_held(world, node, real_node(world, node)->in_sync);
	put_questions(world);
	if (!ring_is_whole(world)->awaited)
		ring_is_whole(world)->rest = AT_REST;
	world_reserve(world, 1, 0);
	participant_event(world, &real_daemons, state_of(world)->now_ns + HANGS_NS, true,
			  (struct event){.detail = SHOULD_HAVE_TOLD, .a = ring_is_whole(world)->round});
}

/* Where one hears another that does not hear it, or not the same others, daemons form ring after ring, and serve nobody. */
static bool has_parts(const struct world *world)
{
	for (uint32_t one = 0; one < world->node_count; one++)
		for (uint32_t other = 0; other < one; other++)
			for (uint32_t third = 0; third < world->node_count; third++)
				if (link_up(world, one, other) != link_up(world, other, one) ||
				    (link_up(world, one, other) && third != one && third != other &&
				     link_up(world, one, third) != link_up(world, other, third)))
					return false;
	return true;
}

/* It runs, and answers nobody. */
static void end_silent(struct world *world)
{
	for (uint32_t node = 0; has_parts(world) && node < world->node_count; node++)
		if (real_node(world, node)->is_asked && daemon_answers(world, node))
			daemon_ended(world, node, "it hangs: it has answered no call for 120 s");
}

static bool event_is_old(const struct world *world, struct event event)
{
	return (uint8_t)event.detail == SHOULD_HAVE_TOLD &&
	       (ring_is_whole(world)->rest != ASKED || event.a != ring_is_whole(world)->round);
}

static void daemons_event(struct world *world, struct event event)
{
	const struct real_state *state = ring_is_whole(world);
	uint64_t now_ns = state_of(world)->now_ns;
	bool is_quiet = now_ns >= state->spoken_ns + quiet_ns(world),
	     is_noticed = real_devices_rest(world) || now_ns >= state->spoken_ns + real_devices_slowest_ns(world);

	if ((uint8_t)event.detail == HAVE_TOLD) {
		ring_is_whole(world)->is_telling = 0;
		return;
	}
	if ((uint8_t)event.detail == SHOULD_HAVE_TOLD) {
		if (!event_is_old(world, event))
			end_silent(world);
		return;
	}
	ring_is_whole(world)->is_looking = 0;
	if ((is_quiet && is_noticed && are_in_place(world) && are_groups_whole(world)) || is_late(world))
		ask_all(world);
	else
		look_at(world, (is_quiet ? now_ns : state->spoken_ns) + quiet_ns(world));
}

/* Their answers come before the next event, and within this moment. */
bool real_daemons_have_told(struct world *world)
{
	struct real_state *state = ring_is_whole(world);
	uint64_t now_ns = state_of(world)->now_ns;

	if (state->told_ns == now_ns + 1)
		return !state->is_telling;
	state->told_ns = now_ns + 1;
	state->is_telling = 1;
	if (state->rest != ASKED)
		put_questions(world);
	world_reserve(world, 1, 0);
	participant_event(world, &real_daemons, now_ns, false, (struct event){.detail = HAVE_TOLD});
	return false;
}

void real_daemons_look_anew(struct world *world)
{
	if (ring_is_whole(world)->rest == AT_REST &&
	    state_of(world)->now_ns > ring_is_whole(world)->asked_ns + FRESH_NS)
		ask_all(world);
}

static bool daemons_rest(const struct world *world)
{
	return ring_is_whole(world)->rest == AT_REST;
}

static void begin_real_daemons(struct world *world)
{
	ring_is_whole(world)->rest = AT_REST; /* all are off */
}

/* ---- what the story does ---- */

static void act_as_taken(struct world *world, bool takes_away)
{
	struct real_state *state = ring_is_whole(world);

	if (state->since_ns != state_of(world)->now_ns)
		state->was_restless = state->rest != AT_REST;
	state->since_ns = state_of(world)->now_ns;
	state->is_overtaken |= takes_away && state->was_restless;
	real_daemons_stir(world);
}

static void real_daemons_hear(struct world *world, enum node_news news, uint32_t node)
{
	bool is_lost = news == NODE_LOSES_POWER || news == NODE_PAUSES ||
		       (news == NODE_DIES && node_of(world, node)->leaving != LEFT);

	if (news == NODE_DIES || news == NODE_LOSES_POWER) {
		*real_node(world, node) =
			(struct real_node){.is_ending = news == NODE_DIES && real_node(world, node)->is_ending};
		memset(group_known(world, node), 0, daemon_places(world)->words * sizeof(uint64_t));
	}
	act_as_taken(world, is_lost);
}

static void daemons_step(struct world *world, const struct step *step)
{
	if (step->verb != VERB_NONE)
		ring_is_whole(world)->recorded_round = 0;
	if (step->verb != VERB_NONE && step->verb != VERB_WAIT)
		act_as_taken(world, false);
}

static void daemons_network(struct world *world, const struct step *step)
{
	act_as_taken(world, step && step->verb != VERB_HEAL);
}

void real_daemon_start(struct world *world, uint32_t node)
{
	struct node_state *state = node_of(world, node);

	state->boots++;
	state->up = 1;
	state->paused = 0;
	state->leaving = STAYS;
	state->stop_later = 0;
	state->off_list = ON_LIST;
	state->running_config = state->file_config;
	participants_hear(world, NODE_BOOTS, node);
}

/* ---- what daemons do ---- */

static void comes_up(struct world *world, uint32_t node)
{
	if (real_node(world, node)->is_up)
		return;
	real_node(world, node)->is_up = 1;
	daemon_tell_config(world, OBSERVE_NODE_UP, node, daemon_config(world, node));
}

static void tell_refused(struct world *world, uint32_t node, const char *text)
{
	struct observation observation = {
		.kind = OBSERVE_NODE_REFUSED,
		.node = node,
		.client = NONE,
		.text = text,
		.config = daemon_config(world, node),
	};

	observe(world, &observation);
}

#define ELSEWHERE                                                                                              \
	"it looks for its files in other folders than /etc and /var: build it with ./configure --prefix=/usr " \
	"--sysconfdir=/etc --localstatedir=/var"

static bool is_configured_elsewhere(const char *words)
{
	return (strstr(words, "Can't read file ") && !strstr(words, " /etc/corosync/")) ||
	       (strstr(words, "Cannot chdir to") && !strstr(words, " /var/lib/corosync"));
}

/* By itself, or as it was told to. */
static void real_daemon_ends(struct world *world, uint32_t node, const char *words)
{
	static const struct step crash = {.verb = VERB_CRASH};
	struct node_state *state = node_of(world, node);

	if (real_node(world, node)->is_to_die) {
		comes_up(world, node); /* so that those who look on know what goes down */
		daemon_crash(world, node, &crash);
		return;
	}
	if (real_node(world, node)->is_ending) {
		real_node(world, node)->is_ending = 0;
		act_as_taken(world, false);
	}
	if (!state->up)
		return;
	if (real_node(world, node)->is_up) {
		daemon_ended(world, node, words);
		return;
	}
	state->up = 0;
	*real_node(world, node) = (struct real_node){0};
	tell_refused(world, node, is_configured_elsewhere(words) ? ELSEWHERE : words);
	act_as_taken(world, false);
}

void real_daemon_dies_later(struct world *world, uint32_t node)
{
	if (node_of(world, node)->up)
		real_node(world, node)->is_to_die = 1;
}

void real_daemon_is_gone(struct world *world, uint32_t node)
{
	if (!node_of(world, node)->up || node_of(world, node)->leaving != LEAVES || !real_node(world, node)->is_up)
		return;
	real_node(world, node)->is_ending = 1;
	daemon_ended(world, node, NULL);
}

bool real_daemon_is_in_sync(const struct world *world, uint32_t node)
{
	return real_node(world, node)->in_sync;
}

struct vq_ring_id real_daemon_ring(const struct world *world, uint32_t node)
{
	return real_node(world, node)->ring;
}

static int by_number(const void *one, const void *other)
{
	uint32_t a = *(const uint32_t *)one, b = *(const uint32_t *)other;

	return (a > b) - (a < b);
}

static void take_ring(struct world *world, uint32_t node, const struct vq_notification *notification)
{
	struct real_node *real = real_node(world, node);
	struct observation observation = {
		.kind = OBSERVE_RING, .node = node, .client = NONE, .ring = notification->ring, .nodes = world->ids};

	if (real->ring.seq == notification->ring.seq && real->ring.nodeid == notification->ring.nodeid)
		return;
	real->ring = notification->ring;
	real->in_sync = 1;
	memset(members_known(world, node), 0, daemon_places(world)->words * sizeof(uint64_t));
	for (uint32_t i = 0; i < notification->count; i++) {
		int index = scenario_node_index(world->scenario, notification->entries[i].nodeid);

		if (index < 0)
			continue;
		set_assign(members_known(world, node), (uint32_t)index, true);
		world->ids[observation.count++] = notification->entries[i].nodeid;
	}
	qsort(world->ids, observation.count, sizeof *world->ids, by_number);
	observe(world, &observation);
	participants_sync(world, SYNC_BEGINS, node);
}

static void take_quorum(struct world *world, uint32_t node, bool quorate)
{
	struct real_node *real = real_node(world, node);

	if (real->in_sync) {
		real->in_sync = 0;
		observe(world, &(struct observation){
				       .kind = OBSERVE_ACTIVATED, .node = node, .client = NONE, .ring = real->ring});
		participants_sync(world, SYNC_ENDS, node);
		tell_held(world, node, false);
	}
	if (real->quorate == quorate)
		return;
	real->quorate = quorate;
	observe_node(world, OBSERVE_PRIMARY, node, quorate, NULL);
}

void real_daemon_shows(struct world *world, uint32_t node, const struct vq_notification *notification)
{
	if (notification->kind == VQ_NODELIST)
		take_ring(world, node, notification);
	else if (notification->kind == VQ_QUORUM)
		take_quorum(world, node, notification->quorate);
	real_daemons_stir(world);
}

int real_daemon_info(const struct world *world, uint32_t node, uint32_t nodeid, struct vq_info *info)
{
	int other = nodeid ? scenario_node_index(world->scenario, nodeid) : (int)node;

	if (!node_of(world, node)->up || !real_node(world, node)->is_up)
		return VQ_ERR_LIBRARY;
	if (other < 0)
		return VQ_ERR_NOT_EXIST;
	*info = peer_known(world, node, (uint32_t)other)->info;
	return peer_known(world, node, (uint32_t)other)->error;
}

/* "COUNT NODEID…" */
static void take_group(struct world *world, uint32_t node, const char *line)
{
	struct observation observation = {.kind = OBSERVE_GROUP, .node = node, .client = NONE, .nodes = world->ids};
	uint32_t count = (uint32_t)next_number(&line);

	memset(group_known(world, node), 0, daemon_places(world)->words * sizeof(uint64_t));
	for (uint32_t i = 0; i < count && i < world->node_count; i++) {
		uint32_t nodeid = (uint32_t)next_number(&line);
		int index = scenario_node_index(world->scenario, nodeid);

		if (index >= 0)
			set_assign(group_known(world, node), (uint32_t)index, true);
		world->ids[observation.count++] = nodeid;
	}
	qsort(world->ids, observation.count, sizeof *world->ids, by_number);
	observe(world, &observation);
	real_daemons_stir(world);
}

/* "SENT MOST" */
static void take_storm(struct world *world, uint32_t node, const char *line)
{
	struct observation observation = {.kind = OBSERVE_STORM, .node = node, .client = NONE};

	observation.number = next_number(&line);
	observation.context = next_number(&line);
	observe(world, &observation);
}

static void take_round(struct world *world, uint32_t node, uint32_t round)
{
	struct real_state *state = ring_is_whole(world);
	bool is_awaited = round == state->round;

	if (playback_is_on(world)) {
		is_awaited = real_node(world, node)->is_asked;
		real_node(world, node)->recorded_round = round;
		if (round > state->recorded_round)
			state->recorded_round = round;
	}
	real_node(world, node)->is_asked = 0;
	if (is_awaited && state->rest == ASKED && --state->awaited == 0)
		state->rest = AT_REST;
}

/* "group …", "info NODEID ERROR [INFO]", "asked ROUND", "storm …" */
static bool take_answer(struct world *world, uint32_t node, const char *line)
{
	if (real_device_says(world, node, line))
		return true;
	if (next_word_is(&line, "asked")) {
		take_round(world, node, (uint32_t)next_number(&line));
		return true;
	}
	if (next_word_is(&line, "storm")) {
		take_storm(world, node, line);
		return true;
	}
	if (next_word_is(&line, "group")) {
		take_group(world, node, line);
		return true;
	}
	if (next_word_is(&line, "info")) {
		int other = scenario_node_index(world->scenario, (uint32_t)next_number(&line));

		if (other < 0)
			return true;
		*peer_known(world, node, (uint32_t)other) = (struct known_info){.error = (int32_t)next_number(&line)};
		if (peer_known(world, node, (uint32_t)other)->error == VQ_OK)
			next_info(&line, &peer_known(world, node, (uint32_t)other)->info);
		return true;
	}
	return false;
}

bool real_daemon_announces_itself(const struct incoming *input)
{
	return input->kind == IN_CLIENT_MESSAGE && input->program == NONE && input->size == 4 &&
	       memcmp(input->data, "here", 4) == 0;
}

static void daemons_input(struct world *world, const struct incoming *input)
{
	char *text;

	if (input->kind != IN_CLIENT_MESSAGE && input->kind != IN_DAEMON_EXITED)
		return;
	world_reserve(world, world->for_event.events, world->for_event.pool_bytes);
	text = allocate(input->size + 1, 1);
	if (input->size)
		memcpy(text, input->data, input->size);
	if (input->kind == IN_DAEMON_EXITED)
		real_daemon_ends(world, input->node, text);
	else if (input->program != NONE)
		real_client_says(world, input->node, input->program, text);
	else if (real_daemon_announces_itself(input))
		comes_up(world, input->node);
	else if (!take_answer(world, input->node, text))
		real_client_says(world, input->node, NONE, text);
	free(text);
}

static bool daemons_own(const struct world *world, uint32_t client)
{
	(void)world;
	(void)client;
	return false;
}

const struct participant real_daemons = {
	.place = PLACE_REAL_DAEMONS,
	.join = daemons_join,
	.begin = begin_real_daemons,
	.free = free,
	.rests = daemons_rest,
	.hash = daemons_hash,
	.hear = real_daemons_hear,
	.step = daemons_step,
	.network = daemons_network,
	.event = daemons_event,
	.is_stale = event_is_old,
	.owns = daemons_own,
	.input = daemons_input,
};
