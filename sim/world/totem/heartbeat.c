/*
 * The heartbeats of corosync's transport on lossy or slow links. Both ends ping each other. An end that gets no pong
 * in time takes the link down, and nothing passes in either direction until several pongs have arrived.
 *
 * Measured with corosync 3.1.7 and knet 1.25: knet checks its links five times a second. By default it pings at the first
 * check after a quarter of the token timeout, and waits half of that timeout, so one lost packet is usually enough. Right
 * after a link has gone down it waits ten times as long, a second later nine times, and so on.
 *
 * The transports udp and udpu have no heartbeats. With them a link counts as down when hardly any token gets through.
 */
#include "sim/world/totem/knet_links.h"
#include "sim/world/totem/lossy.h"
#include "sim/world/network.h"

#define CHECK_NS (KNET_CHECK_MS * SCENARIO_MS)
#define SECOND_NS (1000 * SCENARIO_MS)
#define LOSS_PPM_MAX 650000u /* measured with udpu: rings hold at 50 %, and not at 70 % */

/* ---- paths ---- */

static __attribute__((noinline)) void find_path(const struct world *world, uint32_t node, uint32_t other)
{
	const struct link there = link_now(world, node, other), back = link_now(world, other, node);

	world->lossy->paths[(size_t)node * world->node_count + other] = (struct heartbeat_path){
		.node = node,
		.other = other,
		.beat_at = (size_t)((uint8_t *)heartbeat_of(world, node, other) - world->block),
		.latency_ns = there.latency_ns + back.latency_ns,
		.loss_there_ppm = there.loss_ppm,
		.loss_back_ppm = back.loss_ppm,
		.network = world->lossy->networks,
		.is_open = node != other && node_of(world, node)->group == node_of(world, other)->group &&
			   !link_cut(world, node, other) && !link_cut(world, other, node),
	};
}

/* Cached until the network changes. */
static const struct heartbeat_path *path_of(const struct world *world, uint32_t node, uint32_t other)
{
	const struct heartbeat_path *path = &world->lossy->paths[(size_t)node * world->node_count + other];

	reach_update(world);
	if (path->network != world->lossy->networks)
		find_path(world, node, other);
	return path;
}

/* Of the node that pings. Loss applies to all links of a path alike, so the first stands for them. */
static const struct knet_times *times_of(const struct world *world, const struct heartbeat_path *path)
{
	struct lossy *lossy = world->lossy;
	uint32_t file = node_of(world, path->node)->running_config;
	uint64_t token_ms = knet_timers_token_ms(world, path->node);

	if (lossy->times_token_ms != token_ms || lossy->times_file != file) {
		lossy->times = knet_times_of(world, path->node, 0);
		lossy->times_file = file;
		lossy->times_token_ms = token_ms;
	}
	return &lossy->times;
}

/* No packet is lost, and pongs arrive in time. */
static bool is_healthy(const struct world *world, const struct heartbeat_path *path)
{
	return !path->loss_there_ppm && !path->loss_back_ppm &&
	       path->latency_ns + 2 * world->scenario->network.jitter_ns <= times_of(world, path)->timeout_ns;
}

static bool is_used(const struct world *world, const struct heartbeat_path *path)
{
	return path->is_open && node_active(world, path->node) && node_active(world, path->other);
}

bool heartbeat_path_is_used(const struct world *world, uint32_t node, uint32_t other)
{
	return is_used(world, path_of(world, node, other));
}

static struct heartbeat *heartbeat_on(const struct world *world, const struct heartbeat_path *path)
{
	return (struct heartbeat *)(void *)(world->block + path->beat_at);
}

bool heartbeat_missing(const struct world *world, uint32_t node, uint32_t other)
{
	return heartbeat_of(world, node, other)->down || heartbeat_of(world, other, node)->down;
}

/* ---- down and up ---- */

static void mark_down(struct world *world, const struct heartbeat_path *path, bool down)
{
	struct heartbeat *beat = heartbeat_on(world, path);

	if (beat->down == down)
		return;
	beat->down = down;
	*links_down(world) += down ? 1u : -1u;
	reach_path_changed(world, path->node, path->other);
}

static void set_down(struct world *world, const struct heartbeat_path *path, bool down)
{
	struct heartbeat *beat = heartbeat_on(world, path);

	mark_down(world, path, down);
	beat->pongs = 0;
	if (down)
		beat->down_ns = state_of(world)->now_ns;
	observe_node(world, OBSERVE_REACH, NONE, 0, NULL);
	membership_changed(world);
}

static bool is_overdue(const struct world *world, const struct heartbeat *beat, uint64_t timeout_ns)
{
	uint64_t now_ns = state_of(world)->now_ns, seconds = (now_ns - beat->down_ns) / SECOND_NS;
	uint64_t backoff = beat->down_ns && seconds < KNET_BACKOFF_MAX ? KNET_BACKOFF_MAX - seconds : 1;

	return now_ns > beat->pong_ns + backoff * timeout_ns;
}

static void handle_missing_pong(struct world *world, const struct heartbeat_path *path)
{
	struct heartbeat *beat = heartbeat_on(world, path);

	if (is_overdue(world, beat, times_of(world, path)->timeout_ns)) {
		set_down(world, path, true);
	} else if (!beat->check_is_queued) {
		beat->check_is_queued = 1;
		lossy_schedule(world, state_of(world)->now_ns + CHECK_NS, LOSSY_CHECK, path->node, path->other);
	}
}

static void check_pong(struct world *world, const struct heartbeat_path *path)
{
	const struct heartbeat *beat = heartbeat_on(world, path);

	if (beat->missing && !beat->down)
		handle_missing_pong(world, path);
}

void heartbeat_check(struct world *world, uint32_t node, uint32_t other)
{
	struct heartbeat *beat = heartbeat_of(world, node, other);

	beat->check_is_queued = 0;
	if (beat->missing && !beat->down)
		handle_missing_pong(world, path_of(world, node, other));
}

/* ---- pings ---- */

/* NEVER_NS: the ping or the pong is lost, or the pong arrives too late. */
static uint64_t pong_delay_ns(struct world *world, const struct heartbeat_path *path, uint64_t timeout_ns)
{
	uint64_t after_ns;

	if (is_packet_lost(world, path->loss_there_ppm) || is_packet_lost(world, path->loss_back_ppm))
		return NEVER_NS;
	after_ns = path->latency_ns + jitter_ns(world) + 1;
	after_ns += jitter_ns(world);
	return after_ns <= timeout_ns ? after_ns : NEVER_NS;
}

static void receive_pong(struct world *world, const struct heartbeat_path *path, const struct knet_times *times)
{
	uint64_t after_ns = pong_delay_ns(world, path, times->timeout_ns);
	struct heartbeat *beat = heartbeat_on(world, path);

	beat->missing = after_ns == NEVER_NS;
	if (beat->missing)
		return;
	beat->pong_ns = state_of(world)->now_ns + after_ns;
	if (beat->down && ++beat->pongs == times->pongs)
		set_down(world, path, false);
}

static void schedule_ping(struct world *world, const struct heartbeat_path *path, uint64_t after_ns)
{
	heartbeat_on(world, path)->ping_is_queued = 1;
	lossy_schedule(world, state_of(world)->now_ns + after_ns, LOSSY_PING, path->node, path->other);
}

/* A node that is down or cut off is left to the token, and to knet_links.c. */
static void reset_heartbeat(struct world *world, const struct heartbeat_path *path)
{
	struct heartbeat *beat = heartbeat_on(world, path);

	mark_down(world, path, false);
	*beat = (struct heartbeat){.ping_is_queued = beat->ping_is_queued, .check_is_queued = beat->check_is_queued};
}

void heartbeat_ping(struct world *world, uint32_t node, uint32_t other)
{
	const struct heartbeat_path *path = path_of(world, node, other);
	struct heartbeat *beat = heartbeat_on(world, path);
	struct knet_times times;

	beat->ping_is_queued = 0;
	if (!is_used(world, path) || (!beat->down && is_healthy(world, path))) {
		reset_heartbeat(world, path);
		return;
	}
	times = *times_of(world, path);
	schedule_ping(world, path, times.period_ns);
	check_pong(world, path);
	receive_pong(world, path, &times);
	check_pong(world, path);
}

static void watch_link(struct world *world, const struct heartbeat_path *path)
{
	struct heartbeat *beat = heartbeat_on(world, path);

	if (!world->knet) {
		mark_down(world, path, path->loss_there_ppm > LOSS_PPM_MAX);
		return;
	}
	if (beat->ping_is_queued || is_healthy(world, path))
		return;
	beat->pong_ns = state_of(world)->now_ns;
	schedule_ping(world, path,
		      world_pick(world, (uint32_t)(times_of(world, path)->interval_ns / CHECK_NS) + 1, CHOOSE_LOSS) *
			      CHECK_NS);
}

void heartbeats_watch(struct world *world)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		for (uint32_t other = 0; other < world->node_count; other++) {
			const struct heartbeat_path *path = path_of(world, node, other);

			if (is_used(world, path))
				watch_link(world, path);
			else
				reset_heartbeat(world, path);
		}
}
