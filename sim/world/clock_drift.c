#include "sim/world/clock_drift.h"

#include "sim/world/daemon_ops.h"

struct totem_times drifted_times(const struct world *world, uint32_t node, struct totem_times times)
{
	return (struct totem_times){.token_ms = drifted(world, node, times.token_ms),
				    .consensus_ms = drifted(world, node, times.consensus_ms),
				    .retransmit_ms = drifted(world, node, times.retransmit_ms),
				    .hold_ms = drifted(world, node, times.hold_ms),
				    .join_ms = drifted(world, node, times.join_ms),
				    .merge_ms = drifted(world, node, times.merge_ms)};
}

/* Running timers of votequorum count what is left of them at the new rate. */
static void set_drift(struct world *world, uint32_t node, int32_t drift_ppm)
{
	const uint64_t now_ns = state_of(world)->now_ns;
	const uint64_t old_ppm = (uint32_t)(CLOCK_RATE_ONE_PPM + node_of(world, node)->drift_ppm);

	node_of(world, node)->drift_ppm = drift_ppm;
	world_reserve(world, VQ_TIMER_COUNT, 0);
	for (uint32_t i = 0; i < VQ_TIMER_COUNT; i++) {
		struct node_timer *timer = &node_of(world, node)->timers[i];
		const uint64_t left_ns = timer->due_ns - now_ns;

		if (!node_of(world, node)->up || timer->due_ns == NEVER_NS || timer->due_ns <= now_ns)
			continue;
		timer->due_ns = now_ns + drifted(world, node,
						 left_ns / CLOCK_RATE_ONE_PPM * old_ppm +
							 left_ns % CLOCK_RATE_ONE_PPM * old_ppm / CLOCK_RATE_ONE_PPM);
		timer->generation++;
		if (!node_of(world, node)->paused)
			event_push(world, timer->due_ns,
				   (struct event){.kind = EVENT_TIMER, .a = node, .b = i, .c = timer->generation});
	}
}

void clock_step(struct world *world, const struct step *step)
{
	if (!step->clock.has_drift)
		return;
	for (uint32_t i = 0; i < step->nodes.count; i++)
		if (world->daemon_ops->simulates_totem)
			set_drift(world, step->nodes.index[i], step->clock.drift_ppm);
		else
			node_of(world, step->nodes.index[i])->drift_ppm = step->clock.drift_ppm;
}
