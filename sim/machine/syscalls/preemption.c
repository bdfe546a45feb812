#include "sim/machine/syscalls/preemption.h"

#include "sim/machine/syscalls/runnable.h"
#include "sim/machine/syscalls/turn.h"

#define HOLD_BITS 10u

/* From 1 to 2^bits - 1; each length in bits is equally likely. */
static uint32_t draw_scale_free(uint32_t bits)
{
	const uint32_t least = 1u << preemption_draw(&shared->preemption, bits);

	return least + preemption_draw(&shared->preemption, least);
}

void preemption_point(void)
{
	struct shared_preemption *preemption = &shared->preemption;
	struct thread_data *data = thread_data();

	if (data->spawned) /* it runs in its parent's turn */
		return;
	preemption->points++;
	if (!data->points_left)
		data->points_left = draw_scale_free(preemption->budget_bits);
	if (--data->points_left || !find_runnable(shared).count)
		return;
	my_slot()->held_until_point = preemption->points + draw_scale_free(HOLD_BITS);
	yield_turn(now_ns(), WAIT_TIME, "for its turn"); /* with a delay, a step would end before its output */
	(void)pending_signal();
}
