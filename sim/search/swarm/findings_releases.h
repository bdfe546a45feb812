/* The releases whose findings files have no format number, and store rules and known defects as indices. */
#ifndef SIM_SEARCH_SWARM_FINDINGS_RELEASES_H
#define SIM_SEARCH_SWARM_FINDINGS_RELEASES_H

#include "sim/search/findings/search_finding.h"

#define FINDINGS_ID_SIZE 64u

struct findings_release {
	const char *digest;          /* in the first line of its files */
	const char *rules, *defects; /* their ids in its order, each followed by a space; defects count from 1 */
	bool has_variants;           /* a finding has `check` and `variant` */
	uint32_t reference_model;    /* its value of CHECK_REFERENCE_MODEL */
};

/* NULL: no release has this digest. */
const struct findings_release *findings_release_find(const char *digest);
/* Copies an id from `rules` or `defects`. False: the list is shorter. */
bool findings_release_id(const char *ids, uint64_t index, char id[FINDINGS_ID_SIZE]);
/* A variant that distinguishes findings as a release without variants did: by the words of their verdicts. */
uint32_t findings_release_variant(const struct search_finding *found);

#endif
