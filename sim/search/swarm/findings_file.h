/*
 * The file of swarm --findings, which lets many machines share a search. Concatenated files are read as one, and
 * their findings are merged regardless of order. Every later version of votesim must read a released file.
 */
#ifndef SIM_SEARCH_SWARM_FINDINGS_FILE_H
#define SIM_SEARCH_SWARM_FINDINGS_FILE_H

#include <stdio.h>

#include "sim/search/swarm/swarm.h"

enum findings_problem {
	FINDINGS_VALID,
	FINDINGS_DAMAGED,      /* or truncated */
	FINDINGS_NEWER,        /* a format, a rule or a known defect that this version does not have */
	FINDINGS_UNRELEASED,   /* no format number, and not the digest of a release */
	FINDINGS_OTHER_SEARCH, /* than the wanted one */
	FINDINGS_MIXED,        /* another search than in the earlier lines */
};

struct findings_error {
	enum findings_problem problem;
	uint32_t line;
	char unknown[96]; /* of FINDINGS_NEWER: "format 3", "the rule ID" */
};

void findings_write(const struct swarm *swarm, FILE *to);
/* Adds to the swarm, which is zeroed or has other files. wanted: NULL accepts any one search. Changes the text. Free the
 * swarm with swarm_free(), also after an error. */
struct findings_error findings_read(char *text, const struct search_identity *wanted, struct swarm *swarm);

#endif
