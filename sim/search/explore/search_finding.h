/*
 * What a search finds, whichever search it is: when two findings are the same, and what a finding is called, in words and in
 * the name of the scenario that shows it.
 */
#ifndef SIM_SEARCH_EXPLORE_SEARCH_FINDING_H
#define SIM_SEARCH_EXPLORE_SEARCH_FINDING_H

#include <stdio.h>

#include "sim/search/explore/quorate_why.h"
#include "sim/judge/check.h"

enum search_finding_kind {
	FINDING_NONE,
	FINDING_VIOLATION,       /* of a rule: a defect */
	FINDING_HAZARD,          /* likewise, where the manual admits it */
	FINDING_NO_QUORUM,       /* quorum was expected of a node, and why says why it has none */
	FINDING_EXPECTATION,     /* something else was expected */
	FINDING_UNSETTLED,       /* the cluster does not come to rest */
	FINDING_EXIT,            /* a real program ended otherwise than without failures */
	FINDING_MULTIPLE_ACTIVE, /* a resource ran on more nodes than it may */
	FINDING_NOT_RECOVERED,   /* a resource runs nowhere in the end, and did so without failures */
};

struct search_finding {
	uint32_t kind;
	uint32_t rule;    /* breach, hazard; else UINT32_MAX */
	uint32_t hazard;  /* its number, 0: none */
	uint32_t why;     /* enum why */
	uint32_t refusal; /* of WHY_REFUSED: enum vq_refusal */
	struct verdict verdict;
	char reason[WHY_TEXT]; /* of why */
	char subject[80]; /* what it is known by instead of its words: a line, a program, a resource; "": nothing */
};

/* For a failure of a run with real programs. Its subject is its position in the scenario file. */
struct search_finding finding_of_verdict(const struct verdict *verdict);
/* The same in other clothes? Numbers in the words of expectations do not count. */
bool finding_same(const struct search_finding *a, const struct search_finding *b);
/* All but the numbers in them. */
bool finding_same_text(const char *a, const char *b);
/* Is it a defect, not one of the things that the manual, the configuration or a client explains? */
bool finding_is_defect(const struct search_finding *found);
/* "hazard H3, which the manual admits, broken rule: At most ...", "DEFECT, broken rule: ...". */
void finding_print_title(const struct search_finding *found, FILE *to);
/* "expected ...; got ...", and just what happened where nothing else was expected. */
#define FINDING_SUMMARY_SIZE 1024u
void finding_summary(const struct scenario *scenario, const struct search_finding *found,
		     char text[FINDING_SUMMARY_SIZE]);
/* "I1-hazard-H3", "no-quorum-two-node": the part of a scenario's name that says what it shows. */
#define FINDING_NAME_SIZE 48u
void finding_slug(const struct search_finding *found, char name[FINDING_NAME_SIZE]);

/* ---- broken rules, of which a search keeps very many ---- */

struct violation_key { /* what makes them the same */
	uint32_t kind, rule, hazard;
};

static inline struct violation_key violation_key_of(const struct verdict *verdict)
{
	return (struct violation_key){verdict->kind, verdict->rule, verdict->hazard};
}

static inline bool violation_key_same(struct violation_key a, struct violation_key b)
{
	return a.kind == b.kind && a.rule == b.rule && a.hazard == b.hazard;
}

#endif
