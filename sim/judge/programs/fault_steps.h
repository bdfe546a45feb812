/* Which steps can excuse a program. Only a fault that votesim has injected does, while it lasts and for a grace period. */
#ifndef SIM_JUDGE_PROGRAMS_FAULT_STEPS_H
#define SIM_JUDGE_PROGRAMS_FAULT_STEPS_H

#include <signal.h>

#include "sim/world/observe.h"

static inline bool step_is_fault(const struct step *step)
{
	return step->verb != VERB_NONE && step->verb != VERB_WAIT && step->verb != VERB_RUN &&
	       step->verb != VERB_START && step->verb != VERB_IPC && !verb_is_call(step->verb);
}

/* Does it ask its programs to exit? */
static inline bool step_terminates(const struct step *step)
{
	return step->verb == VERB_SIGNAL && (step->signal == SIGTERM || step->signal == SIGINT ||
					     step->signal == SIGQUIT || step->signal == SIGKILL);
}

static inline bool is_freeze_or_thaw(const struct observation *seen)
{
	return seen->kind == OBSERVE_LOG && !seen->number &&
	       (seen->context == LOG_FROZEN || seen->context == LOG_THAWED);
}

#endif
