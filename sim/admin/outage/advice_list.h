/* Shared by the files that produce advice. */
#ifndef SIM_ADMIN_OUTAGE_ADVICE_LIST_H
#define SIM_ADMIN_OUTAGE_ADVICE_LIST_H

#include "sim/admin/outage/outage_text.h"

#define STOP_IS_IGNORED                                                                                              \
	"Its stop operation has on-fail=ignore, so Pacemaker takes a failed stop for a success, and does not fence " \
	"the node."

static inline bool has_note(const struct outage_analysis *analysis, const char *code)
{
	return cib_find_note(&analysis->outcome->cib, code) != NULL;
}

static inline struct outage_advice text_only(const char *phrase)
{
	return (struct outage_advice){.text = phrase};
}

/* With a command that only reads. */
static inline struct outage_advice ask(const char *phrase, const char *query)
{
	return (struct outage_advice){.text = phrase, .query = query};
}

/* change: the argument of --try that applies the setting. */
static inline struct outage_advice configure(const char *cause, const char *setting, const char *change)
{
	return (struct outage_advice){.text = cause, .setting = setting, .changes = {change}};
}

/* outage_advice.c */
struct outage_advice set_property(struct outage_analysis *analysis, const char *cause, const char *name,
				  const char *value);

/* The most likely first; only the last one has no change. */
struct advice_list {
	uint32_t count;
	struct outage_advice list[ADVICE_MAX];
};

/* Nothing follows an entry without a change, and there is always room for one. */
static inline void add_advice(struct advice_list *candidates, struct outage_advice advice)
{
	if (candidates->count && candidates->list[candidates->count - 1].setting == NULL)
		return;
	if (candidates->count < ADVICE_MAX - 1 || advice.setting == NULL)
		candidates->list[candidates->count++] = advice;
}

/* ---- quorum_advice.c ---- */

/* The advice to replace no-quorum-policy=ignore. */
struct outage_advice respect_quorum(struct outage_analysis *analysis, const char *cause);

/* ---- fencing_advice.c ---- */

struct outage_advice with_fencing(struct outage_analysis *analysis, const char *cause);
void advise_fence_race(struct outage_analysis *analysis, const struct outage_finding *finding,
		       struct advice_list *candidates);
void advise_fence_loop(struct outage_analysis *analysis, const struct outage_finding *finding,
		       struct advice_list *candidates);

/* ---- downtime_advice.c ---- */

void advise_downtime(struct outage_analysis *analysis, const struct outage_finding *finding,
		     struct advice_list *candidates);
bool stop_has_on_fail(const struct outcome *outcome, uint32_t service, const char *value);
/* A sentence that quotes the scheduler on the finding, or "". */
const char *quote_scheduler(struct outage_analysis *analysis, const struct outage_finding *finding);

#endif
