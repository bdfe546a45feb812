/*
 * Pieces of text that the page as text, as JSON and as HTML share. All is kept with the telling.
 */
#ifndef SIM_SEARCH_OUTAGE_OUTAGE_TEXT_H
#define SIM_SEARCH_OUTAGE_OUTAGE_TEXT_H

#include "sim/search/outage/outage_analysis.h"

/* "9 s", "7 to 12 s", "5 min" */
const char *tell_seconds(struct tell *tell, uint64_t least_ns, uint64_t most_ns);
/* "alfa", "alfa and bravo"; word: "and", "or" */
const char *tell_node_names(struct tell *tell, uint32_t nodes, const char *word);
/* "alfa | bravo charlie" */
const char *tell_parts(struct tell *tell, uint32_t part);
/* "disk, fs and ip" */
const char *tell_services(struct tell *tell, const struct tell_group *group);
/* Those that never ran; of many the first ones, and how many more. */
const char *tell_idle(struct tell *tell);

/* A row of the table: stable for programs, and as people read it. */
const char *tell_failure_id(struct tell *tell, const struct tell_failure *failure);
const char *tell_failure_words(struct tell *tell, const struct tell_failure *failure);
/* A cell: "away 9 s, then on bravo" */
const char *tell_cell_words(struct tell *tell, const struct tell_cell *cell);
bool tell_cell_is_bad(const struct tell_cell *cell);

/* What happens: "alfa crashes" */
const char *tell_happening(struct tell *tell, const struct outage_event *event);
/* "the two nodes lose each other": all events that led to a finding */
const char *tell_when(struct tell *tell, const struct tell_finding *finding);
/* "disk and fs run on alfa and bravo at the same time, for 121 s" */
const char *tell_finding_words(struct tell *tell, const struct tell_finding *finding);
const char *tell_trouble_id(enum tell_trouble trouble);

/* What corosync says to its file; NULL: nothing. */
const char *tell_remark(struct tell *tell);
/* What crm_verify says that matters, a line each; "": nothing. */
const char *tell_verdict(struct tell *tell);

/* What is real and what is not, in so many sentences. */
#define TELL_TRUST_COUNT 3u
const char *tell_trust(struct tell *tell, uint32_t number);

struct tell_moment {
	uint64_t ns;
	const char *words;
};
/* What happened around a finding, in the order of time. */
struct tell_moment *tell_timeline(struct tell *tell, const struct tell_finding *finding, uint32_t *count);

/* ---- tell_advice.c ---- */

#define TELL_ADVICES_MAX 4u
struct tell_advice {
	const char *words;                  /* what to do */
	const char *command;                /* of a shell; NULL: there is none */
	const char *mend;                   /* for --try; NULL: none shows it */
	bool ends_it;                       /* the command alone, after the failure */
	const char *also[TELL_ADVICES_MAX]; /* what has to be in place, too; then NULL */
};
/* All that could help, the likeliest first; how many. */
uint32_t tell_advices(struct tell *tell, const struct tell_finding *finding, struct tell_advice *list);
/* All of these that can be in place beforehand, as one; its mend is NULL where there are no two. */
struct tell_advice tell_all_advices(struct tell *tell, const struct tell_advice *list, uint32_t count);
/* The one that is given. */
struct tell_advice tell_advice(struct tell *tell, const struct tell_finding *finding);
/* "with that in place the same failure does no harm"; NULL: it was not tried. */
const char *tell_tried(struct tell *tell, const struct tell_finding *finding);

/* Who is left after a split, where a device waits for a random time; NULL: none does. */
const char *tell_chance(struct tell *tell);

/* ---- tell_commands.c ---- */

/* What shows the page with the advice in place; NULL: nothing does. */
const char *tell_try_command(struct tell *tell, const struct tell_advice *advice);
/* What runs the scenario of a finding; NULL: none was saved. */
const char *tell_test_command(struct tell *tell, const struct tell_finding *finding);

#endif
