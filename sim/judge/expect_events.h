/* What the files that check expectations about events share with expectations.c. */
#ifndef SIM_JUDGE_EXPECT_EVENTS_H
#define SIM_JUDGE_EXPECT_EVENTS_H

#include "sim/judge/judge.h"
#include "sim/scenario/expect_keys.h"

static inline const struct step *step_now(const struct judge *judge)
{
	return judge->check->in_step ? judge_step(judge, judge->check->step) : NULL;
}

/* expectations.c */
const struct step *checking_step(const struct judge *judge, enum expect_key key, uint32_t node);

/* expect_callbacks.c */
void reset_streams(const struct judge *judge);
bool callbacks_hold(const struct judge *judge, uint32_t step, struct unmet_item *unmet);
void callbacks_report(const struct judge *judge, const struct expectation *expect);
void callbacks_step_end(const struct judge *judge, const struct expectation *expect);

/* expect_calls.c */
bool reply_holds(const struct judge *judge, const struct reply_pattern *pattern);
void reply_end(const struct judge *judge, const struct step *step);
void refused_end(const struct judge *judge, uint32_t number, const struct refused_pattern *pattern);
void refused_unexpectedly(const struct judge *judge);

/* expect_logs.c */
const struct log_pattern *log_pattern_of(const struct step *step, uint32_t node);
bool log_is_right(const struct judge *judge, const struct log_pattern *pattern);
void log_end(const struct judge *judge, const struct log_pattern *pattern);

#endif
