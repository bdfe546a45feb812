#include "sim/machine/tsc_matching.h"

#include <errno.h>
#include <signal.h>
#include <stddef.h>
#include <sys/prctl.h>

#define TURNS_BEFORE_MATCHING 64 /* so that switching back and forth costs less than it saves */

static volatile sig_atomic_t turns; /* since the last stop, up to TURNS_BEFORE_MATCHING */
static struct sigaction previous_action;

void tsc_stop_matching(void)
{
	const int error = errno;

	if (!turns) /* as in every process that has threads */
		return;
	if (turns == TURNS_BEFORE_MATCHING) {
		(void)prctl(PR_SET_TSC, PR_TSC_ENABLE);
		(void)sigaction(SIGSEGV, &previous_action, NULL);
	}
	turns = 0;
	errno = error;
}

/* The instruction runs again. If it was a real fault, that now reaches the previous action. */
static void on_sigsegv(int number)
{
	(void)number;
	tsc_stop_matching(); /* NOLINT(bugprone-signal-handler,cert-sig30-c): prctl() is a plain system call */
}

void tsc_match_programs(void)
{
	const struct sigaction action = {.sa_handler = on_sigsegv, .sa_flags = SA_ONSTACK};

	if (turns == TURNS_BEFORE_MATCHING || ++turns < TURNS_BEFORE_MATCHING)
		return;
	(void)sigaction(SIGSEGV, &action, &previous_action);
	(void)prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
}
