#include "sim/machine/syscalls/preemption.h"

#include "sim/machine/syscalls/runnable.h"
#include "sim/machine/syscalls/turn.h"

/* Computing takes no virtual time, so without delays a thread could never be overtaken by a timer or a packet. */
#define DELAY_ONE_IN 8u
#define DELAY_UNIT_NS 1000u
#define DELAY_BITS 10u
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
	uint64_t delay_ns = 0;

	if (data->spawned) /* it runs in its parent's turn */
		return;
	preemption->points++;
	if (!data->points_left)
		data->points_left = draw_scale_free(preemption->budget_bits);
	if (--data->points_left)
		return;
	if (preemption_draw(preemption, DELAY_ONE_IN) == 0)
		delay_ns = (uint64_t)draw_scale_free(DELAY_BITS) * DELAY_UNIT_NS;
	else if (!find_runnable(shared).count)
		return;
	my_slot()->held_until_point = preemption->points + draw_scale_free(HOLD_BITS);
	yield_turn(after_ns(delay_ns), WAIT_TIME, "for its turn");
	(void)pending_signal();
}
