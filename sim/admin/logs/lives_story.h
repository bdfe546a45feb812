/* What happened to the cluster, as steps: what the logs say, and where they leave it open, the likeliest. */
#ifndef SIM_ADMIN_LOGS_LIVES_STORY_H
#define SIM_ADMIN_LOGS_LIVES_STORY_H

#include "sim/admin/logs/log_nodes.h"
#include "sim/scenario/scenario.h"

#define STORY_QUOTES 4u

struct told_step {
	enum verb verb;          /* VERB_START, STOP, CRASH, PAUSE, RESUME, PARTITION, HEAL, LINK, RELOAD */
	int64_t ms;              /* when; the first: LOGS_BEGIN_MS when the logs begin later */
	struct ids nodes;        /* all but partition and heal */
	const uint32_t *network; /* partition, heal, link: which network each member is in */
	uint32_t quote_count;
	const struct fact *quotes[STORY_QUOTES];
	const char *guess; /* NULL: none */
	bool is_brief;     /* a pause that ends before the others drop the node */

	/* what was formed anew before the next step, with the same members */
	uint32_t again_count; /* at the node where it was most often */
	const struct fact *again_last;
	bool restless;         /* and went on until the next step */
	struct ids again_by;   /* nodes */
	uint32_t unheard;      /* link: this node */
	struct ids unheard_by; /* by these */

	/* when the step ends, as the logs have it */
	bool settled;
	bool hurried;                    /* the next step came within the same second, and no time is finer */
	const bool *up;                  /* by member: up and not paused */
	const struct fact *const *views; /* by member: its last FACT_MEMBERS; NULL: none, or no log */
	const signed char *quorate;      /* by member: 0, 1; -1: not told */

	/* what came of playing it */
	uint32_t written_as; /* the scenario's step that expects this */
	bool *doubted;       /* by member: it comes to something else there; NULL: nowhere */
	const char *doubt;   /* what, in words */
};

struct lives_story {
	uint32_t count;
	struct told_step *steps;
};

/* members: their lives made. Mistakes leave to the record's reading. */
void story_tell(struct lives_story *story, struct members *members);

#endif
