/* The findings of all searches: when two are the same, and their titles and file names. */
#ifndef SIM_SEARCH_FINDINGS_SEARCH_FINDING_H
#define SIM_SEARCH_FINDINGS_SEARCH_FINDING_H

#include <stdio.h>

#include "sim/search/findings/quorate_why.h"
#include "sim/judge/verdict_policy.h"

enum search_finding_kind {
	FINDING_NONE,
	FINDING_VIOLATION,       /* of a rule: a defect */
	FINDING_HAZARD,          /* a violation that corosync's manual documents */
	FINDING_NO_QUORUM,       /* a node was expected to be quorate; `why` has the reason that it is not */
	FINDING_EXPECTATION,     /* any other expectation failed */
	FINDING_UNSETTLED,       /* the cluster did not settle */
	FINDING_EXIT,            /* a real program exited with an error status that it does not have without faults */
	FINDING_MULTIPLE_ACTIVE, /* a resource ran on more nodes than it may */
	FINDING_NOT_RECOVERED,   /* a resource runs nowhere at the end, although it does without faults */
	FINDING_NOTHING_CHECKED, /* a rule was violated, and no daemon ever completed a sync */
};

#define SUBJECT_OF_OTHER_PROCESS ", not the first process" /* ends the subject of such a FINDING_EXIT */

struct search_finding {
	uint32_t kind;
	uint32_t rule;    /* of a violation or hazard; else UINT32_MAX */
	uint32_t hazard;  /* its number, 0: none */
	uint32_t why;     /* enum why */
	uint32_t refusal; /* of WHY_REFUSED: enum vq_refusal */
	struct verdict verdict;
	char reason[WHY_TEXT]; /* `why` as text */
	char subject[80];      /* what it is about: a position, a program or a resource; may be "" */
	uint64_t exit_after_ns,
		exit_age_ns; /* of an exit: the time since its step began, and since its program did */
};

/* For a failure, a hazard or an accepted violation. */
struct search_finding finding_without_subject(const struct verdict *verdict);
/* For a failure of a run with real programs. The subject of an expectation is its position in the scenario file. */
struct search_finding finding_of_verdict(const struct verdict *verdict);
/* Are they of one kind and subject, and do their verdicts match in these bits of enum failure_trait? */
bool findings_match(const struct search_finding *a, const struct search_finding *b, uint32_t traits);
/* True unless the manual, the configuration or a client's call explains it. */
bool finding_is_defect(const struct search_finding *finding);
/* Does it fail the search? known: may be NULL. */
bool finding_fails(const struct known_ids *known, const struct search_finding *finding);
/* "hazard H3 (documented in the manual), violated rule: At most ...", "DEFECT, violated rule: ...". */
void finding_print_title(const struct search_finding *finding, FILE *to);
/* One line that says what happened: "atb-two-tie-breakers: node 1, with members 1 3, and ...". scenario: NULL if there
 * is none. The caller frees it. */
char *finding_headline(const struct scenario *scenario, const struct search_finding *finding);
/* "expected ...; got ...", or only what happened if there was no expectation. */
#define FINDING_SUMMARY_SIZE 1024u
void finding_summary(const struct scenario *scenario, const struct search_finding *finding,
		     char text[FINDING_SUMMARY_SIZE]);
/* The part of a scenario's name that identifies the finding, such as "I1-hazard-H3" or "no-quorum-device". */
#define FINDING_NAME_SIZE 48u
void finding_slug(const struct search_finding *finding, char name[FINDING_NAME_SIZE]);

/* What follows a defect says nothing about the cluster. A changed behaviour may be meant, and may lead to a defect. */
static inline bool verdict_ends_sequence(const struct verdict *verdict)
{
	return verdict->kind == VERDICT_BREACH && !verdict_is_changed_behaviour(verdict);
}

#endif
