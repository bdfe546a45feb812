/*
 * What failures do to the services of a CIB: stories, each played by a real Pacemaker on virtual nodes with stand-ins
 * for all that the CIB starts, and what came of them.
 *
 * Times are virtual, since the start of the story. Nodes and services are named by their index.
 */
#ifndef SIM_SEARCH_OUTAGE_OUTCOME_H
#define SIM_SEARCH_OUTAGE_OUTCOME_H

#include <stdatomic.h>

#include "sim/cib/cib.h"
#include "sim/scenario/scenario.h"

#define OUTAGE_NODES_MAX 16u
#define OUTAGE_NOBODY UINT32_MAX

/* ---- what happens in a story ---- */

enum outage_kind {
	OUTAGE_CRASH,          /* node */
	OUTAGE_RETURN,         /* node: it is started again */
	OUTAGE_CUT_OFF,        /* node: it loses all others */
	OUTAGE_HALVES,         /* part: these lose the others */
	OUTAGE_SHORT_CUT,      /* part: the same for a few seconds */
	OUTAGE_HEAL,           /* all reach each other again */
	OUTAGE_POWER_LOSS,     /* all nodes crash */
	OUTAGE_ONE_BACK,       /* node: the only one that starts after that */
	OUTAGE_SERVICE_FAILS,  /* service dies on its node, `times` times; 0: it hangs */
	OUTAGE_STOP_FAILS,     /* service: from now on it does not stop on its node */
	OUTAGE_FENCING_SILENT, /* from now on no fencing device answers */
	OUTAGE_KIND_COUNT
};

struct outage_event {
	enum outage_kind kind;
	uint32_t node;    /* OUTAGE_NOBODY: none */
	uint32_t service; /* the same */
	uint32_t times;
	uint32_t part; /* bit 1u << node */
};

/* ---- what came of it ---- */

struct outcome_stay { /* from when a start began until a stop has ended, or its node did */
	uint32_t service, node;
	uint64_t from_ns, until_ns;
	bool promoted; /* for so long it was promoted; the stay itself is told, too */
};

struct outcome_away { /* it served nobody: on no node its start had ended, or its promotion */
	uint32_t service;
	uint64_t from_ns, until_ns;
	bool lasts; /* until the end of the story */
};

struct outcome_twice { /* more nodes had it, or had it promoted, than may */
	uint32_t service;
	uint32_t nodes; /* bit 1u << node: all that had it meanwhile */
	uint64_t from_ns, until_ns;
	bool lasts;
};

struct outcome_stale { /* a primary went on with older data than another node had, up or down */
	uint32_t service;
	uint32_t node, newer; /* the first such pair */
	uint64_t from_ns;
};

struct outcome_down { /* a node without power */
	uint32_t node;
	uint64_t from_ns, until_ns;
	bool fenced; /* false: the story did it */
	uint32_t by; /* the node that asked for it; OUTAGE_NOBODY: not known, or its own watchdog */
	bool lasts;
};

/* One story with one seed. */
struct outcome_play {
	uint64_t seed;
	const char *trouble; /* why it did not come to its end; NULL: it did */
	bool not_executed;   /* that is an error of votesim or the machine, and says nothing about the cluster */
	const char *remark;  /* what corosync says to its file, as "corosync-qdevice … ends: …"; NULL: nothing */
	uint64_t end_ns;
	uint64_t *event_ns; /* when each event of the story came */
	uint32_t stay_count, away_count, twice_count, stale_count, down_count;
	struct outcome_stay *stays; /* each list by from_ns */
	struct outcome_away *aways; /* from the first event on */
	struct outcome_twice *twices;
	struct outcome_stale *stales; /* one for each service at most */
	struct outcome_down *downs;
};

struct outcome_story {
	const char *name; /* stable, for files and programs: "crash-alfa", "halves-alfa-then-crash-bravo" */
	uint32_t event_count;
	const struct outage_event *events;
	const char *scenario; /* the same as text for `votesim run --programs`; its CIB is "cib.xml" beside it */
	uint32_t play_count;  /* 0: not played, or not yet */
	struct outcome_play *plays;
	uint32_t needless_by; /* the story whose finding makes this one needless; OUTAGE_NOBODY: none */
};

struct outcome {
	const char *conf_path, *cib_path;
	uint32_t node_count;
	const char *nodes[OUTAGE_NODES_MAX]; /* their names */
	struct cib cib;                      /* its notes tell settings, and what is not simulated; its verdict */
	struct cib_services services;        /* with the same `together`: a group of the page */
	bool fences;                         /* fencing is on, and there is a device */
	uint32_t story_count;
	struct outcome_story *stories; /* one event first, then two */
	uint32_t left_out;             /* stories that would have taken too long */
	uint64_t virtual_ns;           /* of all plays */
	const char *cib_text;          /* "cib.xml" of the stories, without passwords */
	const char *conf_text;         /* "corosync.conf" of the stories, with a name for each node */
	uint32_t duration_count;
	const char **durations; /* of the stories: "db start 45" */
	uint32_t told_count;    /* of these the first: by the user's file; the others by what the cluster remembers */
	uint32_t mend_count;    /* what was in place; the plan's */
	const char *const *mends;
	bool stopped;        /* before all was played */
	bool is_brief;       /* as the plan asked */
	const char *begun;   /* the story that began last; NULL: none has */
	struct arena memory; /* all of the above */
};

/* ---- playing ---- */

enum outage_reach {
	REACH_ALWAYS, /* fencing devices have a network of their own */
	REACH_SAME, /* they are reached over the nodes' network: a node that is cut off reaches only its own side's */
};

#define OUTAGE_MENDS_MAX 20u

struct outage_plan {
	const struct scenario *cluster; /* as scenario_read_conf_for() gives it */
	const char *cib_path;
	uint32_t mend_count;
	const char *const *mends; /* "fencing", "property no-quorum-policy=stop", ...: mend.h */
	const char *only;         /* the one story that is played; NULL: all */
	/* NULL, or: of a shell, run on command_node after that event of the story, which ends with it. */
	const char *command;
	uint32_t command_event, command_node;
	bool is_brief; /* where the CIB has states of the moment: each plain failure once */
	bool is_quick; /* no more stories than two cores play in two minutes */
	enum outage_reach reach;
	const char *durations; /* a file of lines or a pacemaker.log: durations.h; NULL: none */
	uint32_t events;       /* the most in one story: 1 or 2 */
	uint32_t seeds;        /* plays of each story */
	uint32_t jobs;         /* at once */
	/* Called from one thread at a time, when a play begins (story: OUTAGE_NOBODY) and after each (story: its
	 * index). total may shrink: what findings make needless is left out. False: stop. May be NULL. */
	bool (*progress)(void *ctx, const struct outcome *outcome, uint32_t story, uint32_t played, uint32_t total);
	void *ctx;
	const atomic_int *stop; /* not 0: stop in the middle of a play; may be NULL */
};

/* False: nothing was played, and why; nothing to free then. */
bool outage_play(const struct outage_plan *plan, struct outcome *outcome, char *why, size_t why_size);
void outcome_free(struct outcome *outcome);

/* Nodes that had a service at that moment, as bits; promoted: had it promoted. */
uint32_t outcome_where(const struct outcome_play *play, uint32_t service, bool promoted, uint64_t at_ns);
/* Did it run at all? A promotable one: was it promoted? */
bool outcome_ran(const struct outcome *outcome, const struct outcome_play *play, uint32_t service);

#endif
