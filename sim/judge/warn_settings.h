/* Settings without effect: the run does not test what its author has configured. */
#ifndef SIM_JUDGE_WARN_SETTINGS_H
#define SIM_JUDGE_WARN_SETTINGS_H

#include "sim/judge/warn_expectations.h"

struct judge;

/* Those that the scenario's text shows. */
void idle_settings_find(const struct scenario *scenario, weakness_report *report, void *ctx);
/* Those that votequorum reports in its log: call this for each OBSERVE_NOTICE. */
void warn_of_notice(const struct judge *judge);

#endif
