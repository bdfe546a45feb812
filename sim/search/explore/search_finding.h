/*
 * What a search finds, whichever search it is: when two findings are the same, and what a finding is called, in words and in
 * the name of the scenario that shows it.
 */
#ifndef SIM_SEARCH_EXPLORE_SEARCH_FINDING_H
#define SIM_SEARCH_EXPLORE_SEARCH_FINDING_H

#include <stdio.h>

#include "sim/search/explore/quorate_why.h"
#include "sim/judge/check.h"

enum found_kind {
	FOUND_NOTHING,
	FOUND_BREACH,      /* of a rule: a defect */
	FOUND_HAZARD,      /* likewise, where the manual admits it */
	FOUND_NO_QUORUM,   /* quorum was expected of a node, and why says why it has none */
	FOUND_EXPECTATION, /* something else was expected */
	FOUND_RESTLESS,    /* the cluster does not come to rest */
	FOUND_EXIT,        /* a real program ended otherwise than without failures */
	FOUND_TWICE,       /* a resource ran on more nodes than it may */
	FOUND_GONE,        /* a resource runs nowhere in the end, and did so without failures */
};

struct found {
	uint32_t kind;
	uint32_t rule;    /* breach, hazard; else UINT32_MAX */
	uint32_t hazard;  /* its number, 0: none */
	uint32_t why;     /* enum why */
	uint32_t refusal; /* of WHY_REFUSED: enum vq_refusal */
	struct verdict verdict;
	char reason[WHY_TEXT]; /* of why */
	char subject[80]; /* what it is known by instead of its words: a line, a program, a resource; "": nothing */
};

/* The same in other clothes? Numbers in the words of expectations do not count. */
bool found_same(const struct found *a, const struct found *b);
/* All but the numbers in them. */
bool found_same_words(const char *a, const char *b);
/* Is it a defect, not one of the things that the manual, the configuration or a client explains? */
bool found_is_defect(const struct found *found);
/* "hazard H3, which the manual admits, broken rule: At most ...", "DEFECT, broken rule: ...". */
void found_title(const struct found *found, FILE *to);
/* "expected ...; got ...", and just what happened where nothing else was expected. */
#define FOUND_BRIEF 1024u
void found_brief(const struct scenario *scenario, const struct found *found, char text[FOUND_BRIEF]);
/* "I1-hazard-H3", "no-quorum-two-node": the part of a scenario's name that says what it shows. */
#define FOUND_NAME 48u
void found_name(const struct found *found, char name[FOUND_NAME]);

/* ---- broken rules, of which a search keeps very many ---- */

struct breach { /* what makes them the same */
	uint32_t kind, rule, hazard;
};

static inline struct breach breach_of(const struct verdict *verdict)
{
	return (struct breach){verdict->kind, verdict->rule, verdict->hazard};
}

static inline bool breach_same(struct breach a, struct breach b)
{
	return a.kind == b.kind && a.rule == b.rule && a.hazard == b.hazard;
}

#endif
