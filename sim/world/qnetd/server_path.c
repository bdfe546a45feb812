/*
 * The way between a quorum device and the server: one TCP connection at a time. What is lost is sent again, later and
 * later, so that a way that is whole again may be of use only some time after; who waits for it does not know.
 */
#include <string.h>

#include "sim/world/qnetd/qdevice.h"

#define REPORT_GAP_NS (SCENARIO_MS / 10) /* the members of a real ring learn of it one after the other */
#define RESEND_NS (200 * SCENARIO_MS) /* TCP waits that long for a receipt, beside the way there and back */
#define KNOCK_NS (1000 * SCENARIO_MS) /* and so long for the answer to the first packet of a connection */
#define RESENDS_MAX 12u               /* then its owner has long given up */
/* TCP's own packets, preinit and init: each waits for the answer to the one before. With TLS there are more. */
#define ROUNDS_TO_CONNECT 3u
#define MEMBER_WORDS_MAX ((QNETD_NODES_MAX + 63) / 64)

static const struct link *link_of(const struct world *world, uint32_t node, enum server_direction way)
{
	return &server_links_of(world)[node].links[way];
}

static struct parcels *parcels_of(const struct world *world, uint32_t node, enum server_direction way)
{
	return way == TO_SERVER ? &device_of(world, node)->to_server : &device_of(world, node)->from_server;
}

/* Of the ring that a parcel tells of, behind it. */
static uint64_t *members_of(struct server_parcel *parcel)
{
	return (uint64_t *)(parcel + 1);
}

/* Mostly a single word. */
static void copy_members(const struct world *world, uint64_t *to, const uint64_t *from)
{
	for (size_t i = 0; i < member_bytes(world) / sizeof *to; i++)
		to[i] = from[i];
}

static size_t parcel_bytes(const struct world *world)
{
	return sizeof(struct server_parcel) + member_bytes(world);
}

bool path_carries(const struct world *world, uint32_t node, enum server_direction way)
{
	return !device_of(world, node)->elsewhere && server_link_is_open(world, node, way);
}

bool path_is_whole(const struct world *world, uint32_t node)
{
	return path_carries(world, node, TO_SERVER) && path_carries(world, node, FROM_SERVER);
}

static uint64_t round_ns(const struct world *world, uint32_t node)
{
	return link_of(world, node, TO_SERVER)->latency_ns + link_of(world, node, FROM_SERVER)->latency_ns;
}

bool path_is_in_time(const struct world *world, uint32_t node)
{
	const struct device_times *times = &device_settings(world, node)->times;

	return ROUNDS_TO_CONNECT * round_ns(world, node) < times->connect_ns &&
	       round_ns(world, node) < times->heartbeat_ns;
}

bool path_moves(const struct world *world, uint32_t node)
{
	return device_of(world, node)->to_server.moves || device_of(world, node)->from_server.moves;
}

/* Nobody connects to whom he does not hear, nor to a machine without power. */
static bool gets_through(const struct world *world, uint32_t node, enum server_direction way,
			 const struct server_parcel *parcel)
{
	if (way == TO_SERVER && server_of(world)->no_machine)
		return false;
	return parcel->kind == PARCEL_HELLO ? path_is_whole(world, node) : path_carries(world, node, way);
}

/* Does the one who is to hear read at all? A machine without power neither does. */
static bool is_read(const struct world *world, uint32_t node, enum server_direction way)
{
	return way == TO_SERVER ? !server_of(world)->paused : !device_hangs(world, node);
}

static uint64_t patience_ns(const struct world *world, uint32_t node, const struct server_parcel *parcel)
{
	return parcel->kind == PARCEL_HELLO ? KNOCK_NS : RESEND_NS + round_ns(world, node);
}

/* How long it takes, when it is not lost. */
static uint64_t way_ns(struct world *world, uint32_t node, enum server_direction way,
		       const struct server_parcel *parcel)
{
	uint64_t rounds = parcel->kind == PARCEL_HELLO ? ROUNDS_TO_CONNECT - 1 : 0;

	return delay_ns(world, link_of(world, node, way)->latency_ns, 0, 0) + rounds * round_ns(world, node);
}

/* When it arrives, by chance at another of TCP's attempts. */
static uint64_t draw_arrival_ns(struct world *world, uint32_t node, enum server_direction way,
				const struct server_parcel *parcel)
{
	uint32_t loss_ppm = link_of(world, node, way)->loss_ppm;
	uint64_t arrival_ns = state_of(world)->now_ns + way_ns(world, node, way, parcel);

	for (uint32_t i = 0; i < RESENDS_MAX && loss_ppm && loss_ppm < PPM; i++) {
		if (world_pick(world, PPM, CHOOSE_LOSS) >= loss_ppm)
			break;
		arrival_ns += patience_ns(world, node, parcel) << i;
	}
	return arrival_ns;
}

/* TCP sends it next after once, twice, four times as long and so on. */
static uint64_t next_attempt_ns(const struct world *world, uint32_t node, const struct server_parcel *parcel)
{
	uint64_t attempt_ns = parcel->sent_ns, wait_ns = patience_ns(world, node, parcel);

	while (attempt_ns < state_of(world)->now_ns) {
		attempt_ns += wait_ns;
		wait_ns *= 2;
	}
	return attempt_ns;
}

/* The first parcel comes next, unless it has to wait. */
static void expect_first(struct world *world, uint32_t node, enum server_direction way)
{
	struct parcels *parcels = parcels_of(world, node, way);
	uint64_t now_ns = state_of(world)->now_ns, arrival_ns;
	const struct server_parcel *first;

	parcels->moves = 0;
	if (!parcels->first)
		return;
	first = parcel_at(world, parcels->first);
	if (!gets_through(world, node, way, first) || !is_read(world, node, way))
		return;
	parcels->moves = ++parcels->events;
	arrival_ns = first->lost ? next_attempt_ns(world, node, first) + way_ns(world, node, way, first)
				 : first->arrival_ns;
	device_expect(world, later_of(arrival_ns, now_ns) + device_of(world, node)->lag_ns, DEVICE_PARCEL, node, way,
		      parcels->events);
}

void path_send(struct world *world, uint32_t node, enum server_direction way, const struct server_parcel *parcel,
	       const uint64_t *members)
{
	uint64_t copy[MEMBER_WORDS_MAX];
	uint64_t arrival_ns = draw_arrival_ns(world, node, way, parcel);
	struct server_parcel *sent, *before;
	struct parcels *parcels;
	uint32_t reference;

	if (parcel->kind == PARCEL_RING) {
		arrival_ns += device_of(world, node)->report_turn * REPORT_GAP_NS;
		device_of(world, node)->report_turn = 0;
	}
	if (members)
		copy_members(world, copy, members); /* they may lie in the block, which moves */
	world_reserve(world, 1, 4 * parcel_bytes(world));
	reference = pool_take(world, parcel_bytes(world));
	sent = parcel_at(world, reference);
	parcels = parcels_of(world, node, way);
	before = parcels->last ? parcel_at(world, parcels->last) : NULL;
	*sent = *parcel;
	sent->next = 0;
	sent->arrival_ns = before && before->arrival_ns > arrival_ns ? before->arrival_ns : arrival_ns;
	sent->sent_ns = state_of(world)->now_ns;
	sent->lost = !gets_through(world, node, way, parcel);
	if (members)
		copy_members(world, members_of(sent), copy);
	if (before)
		before->next = reference;
	else
		parcels->first = reference;
	parcels->last = reference;
	if (!parcels->moves)
		expect_first(world, node, way);
}

static void drop_first(struct world *world, struct parcels *parcels)
{
	uint32_t reference = parcels->first;

	parcels->first = parcel_at(world, reference)->next;
	if (!parcels->first)
		parcels->last = 0;
	pool_free(world, reference, parcel_bytes(world));
}

void path_forget(struct world *world, uint32_t node, enum server_direction way)
{
	struct parcels *parcels = parcels_of(world, node, way);

	while (parcels->first && !parcels->moves)
		drop_first(world, parcels);
}

void path_abandon(struct world *world, uint32_t node)
{
	for (uint32_t way = TO_SERVER; way <= FROM_SERVER; way++) {
		struct parcels *parcels = parcels_of(world, node, (enum server_direction)way);

		if (parcels->first && parcel_at(world, parcels->first)->lost)
			parcels->moves = 0;
		while (parcels->first && parcel_at(world, parcels->first)->lost)
			drop_first(world, parcels);
		if (!parcels->moves)
			expect_first(world, node, (enum server_direction)way);
	}
}

bool path_is_accepted(const struct world *world, uint32_t node)
{
	const struct parcels *parcels = parcels_of(world, node, TO_SERVER);

	return server_of(world)->up && !(parcels->first && parcel_at(world, parcels->first)->lost);
}

/* Once one has come through, the others follow. */
static void find_again(struct world *world, struct parcels *parcels)
{
	for (uint32_t reference = parcels->first; reference; reference = parcel_at(world, reference)->next)
		parcel_at(world, reference)->lost = 0;
}

static bool is_vote(const struct server_parcel *parcel)
{
	return parcel->kind == PARCEL_SAYING && parcel->answer == QNETD_ACK && !parcel->lost;
}

static bool has_vote_due(const struct world *world, uint32_t node)
{
	const struct parcels *parcels = parcels_of(world, node, FROM_SERVER);

	for (uint32_t at = parcels->moves ? parcels->first : 0; at; at = parcel_at(world, at)->next) {
		const struct server_parcel *parcel = parcel_at(world, at);

		if (parcel->lost || parcel->arrival_ns > state_of(world)->now_ns)
			break;
		if (is_vote(parcel))
			return true;
	}
	return false;
}

/*
 * The server sends its vote to the oldest connection first. The order matters: the first node to become quorate imposes
 * its expected votes on the others, and those of a node that has just started may be lower.
 */
static bool must_wait_for_older(const struct world *world, uint32_t node)
{
	const struct server_client *clients = server_of(world)->clients;

	for (uint32_t other = 0; other < world->node_count; other++)
		if (clients[other].place < clients[node].place && has_vote_due(world, other) &&
		    (device_of(world, node)->lag_ns || !device_of(world, other)->lag_ns)) /* or time would stand still */
			return true;
	return false;
}

void path_arrive(struct world *world, uint32_t node, uint32_t direction, uint32_t event)
{
	enum server_direction way = (enum server_direction)direction;
	struct parcels *parcels = parcels_of(world, node, way);
	uint64_t members[MEMBER_WORDS_MAX];
	struct server_parcel *first, parcel;

	if (parcels->moves != event)
		return;
	parcels->moves = 0;
	first = parcel_at(world, parcels->first);
	if (!gets_through(world, node, way, first)) {
		first->lost = 1;
		return;
	}
	if (!is_read(world, node, way))
		return;
	if (is_vote(first) && must_wait_for_older(world, node)) {
		expect_first(world, node, way);
		return;
	}
	parcel = *first;
	copy_members(world, members, members_of(first));
	drop_first(world, parcels);
	find_again(world, parcels);
	expect_first(world, node, way);
	if (way == TO_SERVER)
		server_hear(world, node, &parcel, members);
	else
		device_hear(world, node, &parcel);
}

void paths_go_on(struct world *world)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		for (uint32_t way = TO_SERVER; way <= FROM_SERVER; way++)
			if (!parcels_of(world, node, (enum server_direction)way)->moves)
				expect_first(world, node, (enum server_direction)way);
}
