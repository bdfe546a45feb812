/*
 * When do two runs show the same thing, and for the same reason?
 *
 * A breach is the same when the same rule is broken in the same way, whoever it is that
 * breaks it. What a person expected is the same when the same values are expected and
 * observed, and it came about the same way: everybody who is still in the scenario has
 * fared as before. So a node that had crashed has run and crashed, and was not left out at
 * the start; a client that had lost its daemon had one; votes are short of the same sum, in
 * spite of the same features; and what was not logged or told was not so in the same
 * cluster, after the same time.
 */
#ifndef SIM_SEARCH_SHRINK_CAUSE_H
#define SIM_SEARCH_SHRINK_CAUSE_H

#include "sim/search/findings/find.h"

struct cause {
	struct search_finding found;
	bool person; /* it is a person's expectation that was missed; else nothing below counts */
	uint32_t node_count;
	struct fate { /* all zero: it has no say in this */
		uint32_t nodeid;
		uint8_t how;    /* enum fate_how */
		uint8_t starts; /* how often it came up, where all are waited for; 2: or more */
		bool quorate;
		bool with_it;     /* a member, as the node sees it that the expectation is about */
		uint32_t devices; /* calls of its quorum device that were answered OK */
	} fates[VQ_PROCESSORS_MAX];
	bool moved;         /* its node came to another ring in the step that it belongs to */
	uint32_t votes[4];  /* of an expectation about votes: configured, expected, and the device's flags */
	uint32_t calls;     /* what has become of the client that it is about, see cause.c */
	uint32_t keys;      /* enum vq_key bits that the node's files give, as far as they count */
	uint32_t cluster;   /* of something that did not happen: how many nodes there are ... */
	uint64_t waited_ns; /* ... and how long the steps wait */
};

/* `found` in this run, which it is found in. person: see above; a breach never is. */
void cause_read(const struct scenario *scenario, struct choice choice, uint64_t seed,
		const struct search_finding *found, bool person, struct cause *cause);
/* Does this run show, by its fields, what `wanted` is? found: as it showed here. */
bool cause_told(const struct scenario *scenario, struct choice choice, uint64_t seed, const struct cause *wanted,
		struct search_finding *found);
/* Has everybody that is left fared as before? `left` may have fewer nodes, or other ids for the same. */
bool cause_same_way(const struct cause *cause, const struct cause *left);

#endif
