/* Shared by the files that produce advice. */
#ifndef SIM_SEARCH_OUTAGE_ADVICE_LIST_H
#define SIM_SEARCH_OUTAGE_ADVICE_LIST_H

#include "sim/search/outage/outage_text.h"

/* A change that ends the problem, but leaves everything down, does not count as help. */
#define NO_CHANGE_HELPS "None of the changes that votesim tried prevents this without causing another problem."
#define STOP_IS_IGNORED                                                                                              \
	"Its stop operation has on-fail=ignore, so Pacemaker takes a failed stop for a success, and does not fence " \
	"the node. Remove that setting."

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
	return (struct outage_advice){.text = phrase, .command = query};
}

/* Appends a command to a chain, which may be "" or NULL. */
static inline const char *and_then(struct outage_analysis *analysis, const char *chain, const char *command)
{
	return analysis_format(analysis, "%s%s%s", chain ? chain : "", chain && *chain ? " && " : "", command);
}

/* ---- outage_advice.c ---- */

/* Appends the row's commands. All rows of one advice must have the same precondition. */
void append_commands(struct outage_analysis *analysis, struct outage_advice *advice, struct advice row);
/* change: the equivalent argument of --try, or NULL. */
struct outage_advice configure(struct outage_analysis *analysis, const char *phrase, struct advice row,
			       const char *change);
struct outage_advice set_property(struct outage_analysis *analysis, const char *phrase, enum advice_id id,
				  const char *name, const char *value);

static inline const struct outcome_run *run_of(const struct outage_analysis *analysis,
					       const struct outage_finding *finding)
{
	return &analysis->outcome->sequences[finding->sequence].runs[finding->run];
}

/* The most likely first; the last one is the fallback. */
struct advice_list {
	uint32_t count;
	struct outage_advice list[ADVICE_MAX];
};

static inline void add_advice(struct advice_list *candidates, struct outage_advice advice)
{
	if (candidates->count < ADVICE_MAX)
		candidates->list[candidates->count++] = advice;
}

/* ---- quorum_advice.c ---- */

/* The sentence `cause`, then the advice to replace no-quorum-policy=ignore. */
struct outage_advice respect_quorum(struct outage_analysis *analysis, const char *cause);

/* ---- fencing_advice.c ---- */

/* The sentences `before`, then the advice to use fencing so that `purpose`, and how to begin. */
struct outage_advice with_fencing(struct outage_analysis *analysis, const char *before, const char *purpose);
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
struct outage_advice advise_unknown(struct outage_analysis *analysis, const struct outage_finding *finding);

#endif
