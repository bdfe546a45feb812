/*
 * The heartbeats of corosync's transport, on paths that lose packets or are slow. Both ends ask each other whether they
 * are there. Who has no answer in time gives the link up, and until some answers have come nothing passes, either way.
 *
 * Measured with corosync 3.1.7 and knet 1.25: knet looks at its links five times a second. It asks at the first look
 * after a quarter of the token's timeout, and waits for half of that timeout: mostly one lost packet is enough. When a
 * link has just gone down it waits ten times as long, a second later nine times, and so on.
 *
 * The transports udp and udpu have no heartbeats. There a path is given up when hardly any token passes.
 */
#include "sim/world/lossy.h"
#include "sim/world/network.h"

#define LOOK_NS (200 * SCENARIO_MS)
#define SECOND_NS (1000 * SCENARIO_MS)
#define ANSWERS_TO_RETURN 3u
#define PATIENCE 10u
#define LOSS_PPM_MAX 650000u /* measured with udpu: rings hold at 50 %, and not at 70 % */

/* ---- paths ---- */

static __attribute__((noinline)) void find_path(const struct world *world, uint32_t node, uint32_t other)
{
	const struct link there = link_now(world, node, other), back = link_now(world, other, node);

	world->lossy->paths[(size_t)node * world->node_count + other] = (struct beat_path){
		.node = node,
		.other = other,
		.beat_at = (size_t)((uint8_t *)beat_of(world, node, other) - world->block),
		.latency_ns = there.latency_ns + back.latency_ns,
		.loss_there_ppm = there.loss_ppm,
		.loss_back_ppm = back.loss_ppm,
		.network = world->lossy->networks,
		.is_open = node != other && node_of(world, node)->group == node_of(world, other)->group &&
			   !link_cut(world, node, other) && !link_cut(world, other, node),
	};
}

/* Worked out again only after the network has changed. */
static const struct beat_path *path_of(const struct world *world, uint32_t node, uint32_t other)
{
	const struct beat_path *path = &world->lossy->paths[(size_t)node * world->node_count + other];

	reach_update(world);
	if (path->network != world->lossy->networks)
		find_path(world, node, other);
	return path;
}

/* The timeout of who asks. */
static uint64_t token_ns(const struct world *world, const struct beat_path *path)
{
	return daemon_times(world, path->node).token_ms * SCENARIO_MS;
}

/* Chance takes nothing, and answers come in time. */
static bool is_sound(const struct world *world, const struct beat_path *path)
{
	return !path->loss_there_ppm && !path->loss_back_ppm &&
	       path->latency_ns + 2 * world->scenario->network.jitter_ns <= token_ns(world, path) / 2;
}

static bool is_used(const struct world *world, const struct beat_path *path)
{
	return path->is_open && node_active(world, path->node) && node_active(world, path->other);
}

bool is_path_used(const struct world *world, uint32_t node, uint32_t other)
{
	return is_used(world, path_of(world, node, other));
}

static struct beat *beat_on(const struct world *world, const struct beat_path *path)
{
	return (struct beat *)(void *)(world->block + path->beat_at);
}

bool heartbeat_missing(const struct world *world, uint32_t node, uint32_t other)
{
	return beat_of(world, node, other)->down || beat_of(world, other, node)->down;
}

/* ---- down and up ---- */

static void mark_down(struct world *world, const struct beat_path *path, bool down)
{
	struct beat *beat = beat_on(world, path);

	if (beat->down == down)
		return;
	beat->down = down;
	*links_down(world) += down ? 1u : -1u;
	reach_path_changed(world, path->node, path->other);
}

static void set_down(struct world *world, const struct beat_path *path, bool down)
{
	struct beat *beat = beat_on(world, path);

	mark_down(world, path, down);
	beat->answers = 0;
	if (down)
		beat->fell_ns = state_of(world)->now_ns;
	observe_node(world, OBSERVE_REACH, NONE, 0, NULL);
	membership_changed(world);
}

static bool is_overdue(const struct world *world, const struct beat *beat, uint64_t timeout_ns)
{
	uint64_t now_ns = state_of(world)->now_ns, seconds = (now_ns - beat->fell_ns) / SECOND_NS;
	uint64_t patience = beat->fell_ns && seconds < PATIENCE ? PATIENCE - seconds : 1;

	return now_ns > beat->answered_ns + patience * timeout_ns / 2;
}

/* An answer is missing. */
static void miss_answer(struct world *world, const struct beat_path *path)
{
	struct beat *beat = beat_on(world, path);

	if (is_overdue(world, beat, token_ns(world, path))) {
		set_down(world, path, true);
	} else if (!beat->looks) {
		beat->looks = 1;
		lossy_expect(world, state_of(world)->now_ns + LOOK_NS, LOSSY_LOOK, path->node, path->other);
	}
}

static void look_at_beats(struct world *world, const struct beat_path *path)
{
	const struct beat *beat = beat_on(world, path);

	if (beat->missing && !beat->down)
		miss_answer(world, path);
}

void heartbeat_look(struct world *world, uint32_t node, uint32_t other)
{
	struct beat *beat = beat_of(world, node, other);

	beat->looks = 0;
	if (beat->missing && !beat->down)
		miss_answer(world, path_of(world, node, other));
}

/* ---- asking ---- */

/* How long it takes; NEVER_NS: it is lost, or comes later than the asker waits for it. */
static uint64_t answer_after_ns(struct world *world, const struct beat_path *path, uint64_t timeout_ns)
{
	uint64_t after_ns;

	if (is_packet_lost(world, path->loss_there_ppm) || is_packet_lost(world, path->loss_back_ppm))
		return NEVER_NS;
	after_ns = path->latency_ns + jitter_ns(world) + 1;
	after_ns += jitter_ns(world);
	return after_ns <= timeout_ns / 2 ? after_ns : NEVER_NS;
}

static void take_answer(struct world *world, const struct beat_path *path, uint64_t timeout_ns)
{
	uint64_t after_ns = answer_after_ns(world, path, timeout_ns);
	struct beat *beat = beat_on(world, path);

	beat->missing = after_ns == NEVER_NS;
	if (beat->missing)
		return;
	beat->answered_ns = state_of(world)->now_ns + after_ns;
	if (beat->down && ++beat->answers == ANSWERS_TO_RETURN)
		set_down(world, path, false);
}

static void ask_after(struct world *world, const struct beat_path *path, uint64_t after_ns)
{
	beat_on(world, path)->asks = 1;
	lossy_expect(world, state_of(world)->now_ns + after_ns, LOSSY_PING, path->node, path->other);
}

/* Who is gone or cut off is found out by its token, and back as soon as the path is. */
static void forget_beat(struct world *world, const struct beat_path *path)
{
	struct beat *beat = beat_on(world, path);

	mark_down(world, path, false);
	*beat = (struct beat){.asks = beat->asks, .looks = beat->looks};
}

void heartbeat_ask(struct world *world, uint32_t node, uint32_t other)
{
	const struct beat_path *path = path_of(world, node, other);
	struct beat *beat = beat_on(world, path);
	uint64_t timeout_ns;

	beat->asks = 0;
	if (!is_used(world, path) || (!beat->down && is_sound(world, path))) {
		forget_beat(world, path);
		return;
	}
	timeout_ns = token_ns(world, path);
	ask_after(world, path, (timeout_ns / 4 + LOOK_NS - 1) / LOOK_NS * LOOK_NS);
	look_at_beats(world, path);
	take_answer(world, path, timeout_ns);
	look_at_beats(world, path);
}

static void watch_beat(struct world *world, const struct beat_path *path)
{
	struct beat *beat = beat_on(world, path);

	if (!daemon_watches_links(world, path->node)) {
		mark_down(world, path, path->loss_there_ppm > LOSS_PPM_MAX);
		return;
	}
	if (beat->asks || is_sound(world, path))
		return;
	beat->answered_ns = state_of(world)->now_ns;
	ask_after(world, path,
		  world_pick(world, (uint32_t)(token_ns(world, path) / 4 / LOOK_NS) + 1, CHOOSE_LOSS) * LOOK_NS);
}

void heartbeats_watch(struct world *world)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		for (uint32_t other = 0; other < world->node_count; other++) {
			const struct beat_path *path = path_of(world, node, other);

			if (is_used(world, path))
				watch_beat(world, path);
			else
				forget_beat(world, path);
		}
}
