/*
 * The properties of the file that probe is given. The first role, the first agreement and the requests of the probed
 * program decide which scenarios there are: probe's options are short forms of these. All others are checked in them.
 */
#ifndef SIM_PROBE_DECLARED_CLAIMS_H
#define SIM_PROBE_DECLARED_CLAIMS_H

#include "sim/base/arena.h"
#include "sim/judge/claims.h"

struct probed_client;

struct declared_claim {
	const char *key;
	struct position at;
	enum { CLAIM_IS_IGNORED, CLAIM_SHAPES_SCENARIOS, CLAIM_IS_ADDED } use;
	enum claim_kind kind; /* of an added one; CLAIM_KIND_COUNT: `never`, which needs no evidence */
	uint32_t number;      /* likewise: among those of its kind in probe's scenarios */
	const void *property; /* likewise: in the file's scenario */
};

struct declared_claims { /* all zero: there is no file */
	const struct scenario *scenario;
	struct program_range probed; /* count 0: the file does not declare that program */
	bool is_base;                /* so scenarios check what probe ignores */
	struct declared_claim *list;
	uint32_t count;
	/* Those that shape the scenarios; NULL: there is none, or an option stands for it. */
	const struct quorum_need *need;
	const struct agreement *agreement, *state;
	const struct requests *requests;
	bool needs_cluster; /* an added property is about instances on several nodes */
	uint64_t rules_ns;  /* the program's own `client_rules`; 0: the grace period */
	struct arena memory;
};

/* The only program that the properties name, or the only one. Its count is 0 if that is not unique. */
struct program_range declared_default_program(const struct scenario *scenario);
/* Gives the client what its options have left open. Its `grace_ns` is 0 unless an option has set it. */
void declared_claims_read(struct declared_claims *claims, struct probed_client *client);
/* Completes the keys of one of probe's scenarios, whose first programs are the `instances` of the probed one. */
void declared_claims_apply(const struct declared_claims *claims, struct program_range instances, bool is_on_all_nodes,
			   struct scenario *head, struct arena *memory);
void declared_claims_free(struct declared_claims *claims);

#endif
