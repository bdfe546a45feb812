#include "sim/machine/preload/preload_spin.h"

#include <errno.h>
#include <string.h>

#include "sim/machine/preload/preload_thread.h"

#define DELAY_MAX_NS (SECOND_NS / 100)
#define CALLS_PER_WAIT 10u /* threads can wake each other for ever, and each change of turn is expensive */

struct spin_budget {
	uint32_t free, per_delay; /* calls before the first delay, and between two */
	uint32_t delay_min_ns;
	uint32_t divisor; /* a delay is at least this fraction of the spin so far */
};

/* These follow ../syscalls/spin.c, so that both engines allow the same bursts. */
static const struct spin_budget call_budget = {300000, 500, 500000, 1024};
static const struct spin_budget poll_budget = {1024, 16, 50000, 32};

static _Thread_local struct {
	uint64_t since_ns, until_ns; /* between these, only its delays have taken time */
	uint32_t calls, polls;
} spin;

static void delay_spinner(const struct spin_budget *budget, const char *call)
{
	const int error = errno;
	struct preload_thread *thread = my_slot();
	uint64_t delay_ns = (spin.until_ns - spin.since_ns) / budget->divisor;

	if (atomic_load(&thread->phase) % PRELOAD_PHASES != PRELOAD_RUNNING) /* in a handler that is not wrapped */
		return;
	if (delay_ns < budget->delay_min_ns)
		delay_ns = budget->delay_min_ns;
	thread->spin_since_ns = spin.since_ns;
	strncpy(thread->spin_call, call, sizeof thread->spin_call - 1);
	sleep_until(spin.until_ns + (delay_ns < DELAY_MAX_NS ? delay_ns : DELAY_MAX_NS));
	thread->spin_call[0] = '\0';
	spin.until_ns = virtual_now_ns();
	errno = error;
}

static void charge(uint32_t *count, const struct spin_budget *budget, const char *call)
{
	if (!page || !page->has_turns)
		return;
	if (virtual_now_ns() != spin.until_ns) {
		spin.since_ns = spin.until_ns = virtual_now_ns();
		spin.calls = spin.polls = 0;
	}
	if (++*count <= budget->free)
		return;
	*count = budget->free - budget->per_delay;
	delay_spinner(budget, call);
}

void spin_count_call(const char *call)
{
	charge(&spin.calls, &call_budget, call);
}

void spin_count_poll(const char *call)
{
	charge(&spin.polls, &poll_budget, call);
	spin_count_call(call);
}

ssize_t spin_count_transfer(const char *call, ssize_t result)
{
	if (result > 0)
		spin.polls = 0;
	(result > 0 ? spin_count_call : spin_count_poll)(call);
	return result;
}

void spin_count_wait(void)
{
	spin.polls = 0;
	spin.calls += CALLS_PER_WAIT;
}
