/* Which threads can run, and how one gets the turn. The scheduler and handoff.c must agree on this. */
#ifndef SIM_MACHINE_SYSCALLS_RUNNABLE_H
#define SIM_MACHINE_SYSCALLS_RUNNABLE_H

#include "sim/machine/syscalls/shared_state.h"

#define PASSED_OVER_MAX 256u /* then a thread's false alarms no longer delay it */

static inline bool is_stopped(const struct shared_thread *thread)
{
	return atomic_load(&thread->stop) == STOP_STOPPED;
}

static inline bool was_woken(const struct shared *state, const struct shared_thread *thread)
{
	return thread->until_ns <= atomic_load(&state->now_ns) || thread->must_recheck || thread->may_have_input ||
	       ((thread->kind == WAIT_FUTEX || thread->kind == WAIT_SHARED_FUTEX) && thread->is_woken) ||
	       ((thread->kind == WAIT_ANYTHING || thread->kind == WAIT_INPUT || thread->kind == WAIT_PIPE ||
		 state->usage[thread->node].uses_sigio) &&
		thread->seen_wakeups != wakeups_for(state, thread));
}

static inline bool is_runnable(const struct shared *state, const struct shared_thread *thread)
{
	uint32_t phase = atomic_load(&thread->state);

	if (phase == THREAD_BLOCKED ? !was_woken(state, thread) : phase != THREAD_NEW)
		return false;
	return !thread->is_paused && !is_stopped(thread) &&
	       !(state->power.is_used &&
		 (state->power.nodes[thread->node].request || state->power.nodes[thread->node].is_frozen));
}

/*
 * Most wake-ups are false alarms: the thread rechecks its wait, and blocks again. The more of these it has had in a row,
 * the later it runs, so that an idle daemon rechecks once for a whole shell script instead of once for each command.
 */
static inline uint32_t rank_of(const struct shared *state, const struct shared_thread *thread)
{
	if (atomic_load(&thread->state) != THREAD_BLOCKED || thread->until_ns <= atomic_load(&state->now_ns) ||
	    thread->is_woken || thread->times_passed_over >= PASSED_OVER_MAX)
		return 0;
	return thread->false_alarms;
}

/* At the end of the thread's turn. Further calls have no effect. */
static inline void count_false_alarm(struct shared *state, struct shared_thread *thread)
{
	if (state->calls_before_turn != UINT64_MAX)
		thread->false_alarms = state->calls != state->calls_before_turn ? 0 : thread->false_alarms + 1;
	state->calls_before_turn = UINT64_MAX;
}

struct runnable_threads {
	uint32_t count;
	uint32_t first; /* the index, in round-robin order, of the one that runs by default */
	uint32_t first_slot;
};

static inline struct runnable_threads find_runnable(const struct shared *state)
{
	struct runnable_threads found = {0};
	uint32_t first_rank = UINT32_MAX, slots = state->slots_used;

	for (uint32_t i = 0, slot = state->next_slot; i < slots; i++, slot++) {
		const struct shared_thread *thread = &state->threads[slot < slots ? slot : slot - slots];

		if (!is_runnable(state, thread))
			continue;
		if (first_rank && rank_of(state, thread) < first_rank) {
			first_rank = rank_of(state, thread);
			found.first = found.count;
			found.first_slot = (uint32_t)(thread - state->threads);
		}
		found.count++;
	}
	return found;
}

/* `index` counts in round-robin order. */
static inline struct shared_thread *runnable_thread(struct shared *state, uint32_t index)
{
	for (uint32_t slot = state->next_slot;; slot++) {
		if (slot >= state->slots_used)
			slot = 0;
		if (is_runnable(state, &state->threads[slot]) && !index--)
			return &state->threads[slot];
	}
}

static inline uint64_t earliest_timeout_ns(const struct shared *state)
{
	uint64_t earliest = SHARED_NEVER;

	for (uint32_t i = 0; i < state->slots_used; i++) {
		const struct shared_thread *thread = &state->threads[i];

		if (thread->until_ns < earliest && atomic_load(&thread->state) == THREAD_BLOCKED &&
		    !thread->is_paused && !is_stopped(thread) && !power_is_frozen(&state->power, thread->node))
			earliest = thread->until_ns;
	}
	return earliest;
}

static inline void move_clock(struct shared *state, uint64_t time_ns)
{
	if (time_ns <= atomic_load(&state->now_ns))
		return;
	atomic_store(&state->now_ns, time_ns);
	state->calls = 0;
}

/* The caller then sets thread->has_turn, and wakes that futex. */
static inline void prepare_turn(struct shared *state, struct shared_thread *thread, bool others_can_run)
{
	state->running_slot = (uint32_t)(thread - state->threads);
	state->next_slot = state->running_slot + 1;
	for (uint32_t i = 0; others_can_run && i < state->slots_used; i++)
		if (is_runnable(state, &state->threads[i]))
			state->threads[i].times_passed_over++;
	thread->must_recheck = thread->may_have_input = thread->times_passed_over = 0;
	state->calls_before_turn = state->calls;
	atomic_store(&thread->state, THREAD_RUNNING);
	state->next_ns = earliest_timeout_ns(state);
}

#endif
