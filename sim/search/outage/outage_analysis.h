/*
 * What a page about services tells. All of it follows from the outcomes: text, JSON and HTML say the same.
 */
#ifndef SIM_SEARCH_OUTAGE_OUTAGE_ANALYSIS_H
#define SIM_SEARCH_OUTAGE_OUTAGE_ANALYSIS_H

#include "sim/search/outage/outcome.h"

#define TELL_NOT OUTAGE_KIND_COUNT /* no such event */

/* ---- services that move together; and one group of all that run on many nodes ---- */

struct tell_group {
	const char *name;
	bool everywhere;
	uint32_t count, *services; /* by index in the outcome */
	uint32_t home;             /* nodes that had it before anything failed, in any play */
};

/* ---- failures, as one group meets them: the rows of the table ---- */

struct tell_failure {
	enum outage_kind before; /* what makes it worse: OUTAGE_FENCING_SILENT, OUTAGE_STOP_FAILS; TELL_NOT */
	enum outage_kind kind;
	enum outage_kind then; /* what ends it, and is what is told: OUTAGE_RETURN, OUTAGE_HEAL; TELL_NOT */
	bool its;              /* it hits the node that has the group */
	uint32_t node;         /* OUTAGE_ONE_BACK: which; else OUTAGE_NOBODY */
	uint32_t times;        /* OUTAGE_SERVICE_FAILS */
};

struct tell_span { /* over several plays */
	uint32_t count;
	uint64_t least_ns, most_ns;
};

struct tell_cell {
	uint32_t plays;        /* in which the failure met the group; 0: it never does */
	struct tell_span away; /* and the group came back */
	uint32_t nowhere;      /* plays where none of it did, as long as nothing else came */
	uint32_t partly;       /* plays where some of it did not */
	struct tell_span twice;
	uint32_t twice_on;   /* plays where it ran twice for as long as nothing else came */
	uint32_t from, then; /* nodes that had it before, and at the end */
};

/* ---- what people have to do something about ---- */

enum tell_trouble {
	TELL_TWICE,   /* a group runs on more nodes than it may */
	TELL_DUEL,    /* nodes end each other, and none is left */
	TELL_AGAIN,   /* a node is turned off again and again */
	TELL_NOWHERE, /* a group stays down though a node is up */
	TELL_STALE,   /* a primary goes on with older data than another node has, or data are lost */
	TELL_RESTART, /* copies on healthy nodes restart: a nuisance, and no failure */
	TELL_TROUBLE_COUNT
};

#define TELL_ALL_ADVICES UINT32_MAX

/* Did the story come to a good end with the advice in place? */
enum tell_helps { TELL_NOT_TRIED, TELL_HELPS, TELL_HELPS_NOT };

struct tell_finding {
	enum tell_trouble trouble;
	bool *groups;      /* that meet it */
	uint32_t story;    /* the shortest that shows it */
	uint32_t play;     /* of that story, the first that does */
	uint32_t event;    /* after which it came */
	uint32_t seen, of; /* plays of that story */
	uint32_t more;     /* stories that show the same */
	uint32_t nodes;    /* that had it at once, or ended each other */
	uint64_t from_ns, until_ns;
	bool lasts;        /* until something else came */
	bool waits;        /* Pacemaker can do no better: whoever is left cannot know that the others are off */
	bool lacks_quorum; /* TELL_NOWHERE: and waits for that */
	bool loses;        /* TELL_TWICE: both write data, and one side's are lost */
	const char *file;  /* the scenario written for it; NULL: none was */
	uint32_t advice;   /* which one is given: tell_advices(); TELL_ALL_ADVICES: what can be in place, together */
	enum tell_helps helps;
	const char *still_down; /* with the advice that helps: services, or a sentence about them; NULL: none is */
};

/* ---- who ends whom when nodes lose each other ---- */

struct tell_shot {
	enum outage_kind kind; /* OUTAGE_CUT_OFF, _HALVES, _SHORT_CUT */
	uint32_t part;         /* one side */
	uint32_t fenced;       /* nodes that were turned off */
	uint32_t seen, of;     /* plays */
};

struct tell {
	const struct outcome *outcome;
	const char *nodes[OUTAGE_NODES_MAX]; /* as people are told: without the domain that all share */
	uint32_t group_count, failure_count, finding_count, shot_count;
	struct tell_group *groups;
	struct tell_group idle; /* services that never ran: these are in no group */
	struct tell_failure *failures;
	struct tell_cell *cells;       /* failure * group_count + group */
	struct tell_finding *findings; /* the worst first */
	struct tell_shot *shots;
	uint32_t stories, plays, troubled; /* told of; plays that did not come to their end */
	struct arena memory;
};

/* The outcome outlives it. */
void tell_make(struct tell *tell, const struct outcome *outcome);
void tell_free(struct tell *tell);

static inline const struct tell_cell *tell_cell(const struct tell *tell, uint32_t failure, uint32_t group)
{
	return &tell->cells[failure * tell->group_count + group];
}

/* ---- its parts, in their order ---- */

void tell_make_groups(struct tell *tell);
void tell_make_table(struct tell *tell);
void tell_make_findings(struct tell *tell);
void tell_make_shots(struct tell *tell);

/* Can somebody mend it, and should? */
static inline bool tell_is_mendable(const struct tell_finding *finding)
{
	return !finding->waits && finding->trouble != TELL_RESTART;
}
uint32_t tell_count_mendable(const struct tell *tell);
/* Runs that could not be executed; if there are any, *reason is that of the first. */
uint32_t tell_count_errors(const struct tell *tell, const char **reason);
/* The first play that the cluster itself kept from its end, as by a daemon that ends again and again; NULL: none. */
const struct outcome_play *tell_endless(const struct tell *tell, const struct outcome_story **story);

/* Memory that is freed with the rest. */
void *tell_room(struct tell *tell, size_t count, size_t size);
const char *tell_text(struct tell *tell, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Nodes that had the group at that moment, any of it; promoted, where that counts. */
uint32_t tell_where(const struct tell *tell, const struct outcome_play *play, uint32_t group, uint64_t at_ns);
/* When what follows an event ends: at the next one, or with the story. */
uint64_t tell_until(const struct outcome_story *story, const struct outcome_play *play, uint32_t event);
bool tell_is_cut(enum outage_kind kind);
/* Is the service one of the group's? */
bool tell_has(const struct tell_group *group, uint32_t service);
/* Where a row stands in the table, and which one it is. */
uint32_t tell_place(const struct tell_failure *failure);
/* What came of one event of one play is added to a cell. */
void tell_add(const struct tell *tell, const struct outcome_story *story, const struct outcome_play *play,
	      uint32_t event, uint32_t group, struct tell_cell *cell);
/* The failure that an event of a story is to a group; false: it is one of several that came together, and no row tells
 * of it. */
bool tell_classify(const struct tell *tell, const struct outcome_story *story, const struct outcome_play *play,
		   uint32_t event, uint32_t group, struct tell_failure *failure);

#endif
