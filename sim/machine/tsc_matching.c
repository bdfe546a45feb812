#include "sim/machine/tsc_matching.h"

#include <errno.h>
#include <signal.h>
#include <sys/prctl.h>

#include "sim/base/process_signals.h"

#define TURNS_BEFORE_MATCHING 64 /* so that switching back and forth costs less than it saves */

static volatile sig_atomic_t turns; /* since the last stop, up to TURNS_BEFORE_MATCHING */

void tsc_stop_matching(void)
{
	const int error = errno;

	if (!turns) /* as in every process that has threads */
		return;
	if (turns == TURNS_BEFORE_MATCHING) {
		(void)prctl(PR_SET_TSC, PR_TSC_ENABLE);
		signals_release(SIGNALS_TSC);
	}
	turns = 0;
	errno = error;
}

/* The instruction runs again. If it was a real fault, that now reaches the next client. */
static bool on_sigsegv(int, siginfo_t *, void *)
{
	tsc_stop_matching();
	return true;
}

void tsc_match_programs(void)
{
	if (turns == TURNS_BEFORE_MATCHING || ++turns < TURNS_BEFORE_MATCHING)
		return;
	signals_claim(SIGNALS_TSC, on_sigsegv, (const int[]){SIGSEGV, 0});
	(void)prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
}
