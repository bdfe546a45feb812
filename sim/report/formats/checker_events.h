/* Adds what the checker finds to a history, as the events "split", "role" and "twice". The page has no rules. */
#ifndef SIM_REPORT_FORMATS_CHECKER_EVENTS_H
#define SIM_REPORT_FORMATS_CHECKER_EVENTS_H

#include "sim/judge/check.h"

struct history;
struct checker_events;

struct checker_events *checker_events_new(struct history *history);
void checker_events_free(struct checker_events *events);
/* These three are called like those of a watcher. */
void checker_events_observe(struct checker_events *events, const struct world_view *view,
			    const struct observation *observation);
void checker_events_verdict(struct checker_events *events, const struct verdict *verdict);
void checker_events_sample(struct checker_events *events, const struct judge *judge);

#endif
