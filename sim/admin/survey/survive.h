/*
 * How many failures of each kind a cluster survives: somebody stays quorate. Each
 * question is put to a cluster that is up and settled. Up to SURVIVE_ALL_NODES nodes
 * every set, order and split is tried; beyond, those in the orders of the ids and of
 * the votes, up and down, which have the best and the worst for all that depends on votes.
 */
#ifndef SIM_ADMIN_SURVEY_SURVIVE_H
#define SIM_ADMIN_SURVEY_SURVIVE_H

#include "sim/base/arena.h"
#include "sim/search/explore/classes.h"
#include "sim/admin/survey/page_device.h"

#define SURVIVE_ALL_NODES 8u
#define SURVIVE_TURN_NODES_MAX 64u /* one after another is not asked of more nodes */

enum survive_kind {
	SURVIVE_CRASH_AT_ONCE,
	SURVIVE_CRASH_IN_TURN,   /* one after another, no time between */
	SURVIVE_CRASH_WITH_TIME, /* a minute between */
	SURVIVE_STOP_IN_TURN,
	SURVIVE_STOP_WITH_TIME,
	SURVIVE_RETURN, /* all crash at once, some start again together */
	SURVIVE_KIND_COUNT
};

struct survive_row {
	bool asked;
	bool sampled; /* not every set, or order, was tried */
	/* Failures: all ways of up to `always` nodes keep quorum, some way of `best` does. Return: with
	 * `always` nodes or more it is quorate again whichever they are, with `best` if they are the right ones;
	 * node_count + 1: never. */
	uint32_t always, best;
	/* Votes of the nodes that are up: the fewest with which some way is quorate (UINT32_MAX: none is), and the most
	 * with which some way is not. */
	uint32_t fewest_votes_kept, most_votes_lost;
	uint32_t lost_count; /* a way of always + 1 nodes that loses quorum; 0: none. Return: one of always - 1 that
			      * does not suffice */
	uint32_t *lost;      /* indices, in order */
};

struct survive_split {       /* all splits into parts of these sizes */
	uint32_t part_count; /* 2 or 3 */
	uint32_t parts[3];   /* votes, the largest first */
	uint32_t tried;
	uint32_t wins[3];     /* splits in which only a part of that size went on; counted for the first of a size */
	uint32_t none, split; /* nobody, more than one */
	bool *in_every;       /* by node: in every part that went on */
	uint8_t *lost_in;     /* by node: bit r if its part of parts[r] votes was not always the only quorate one */
	uint8_t *lost;        /* a split after which nobody goes on: node -> part; NULL: none */
	uint8_t *several;     /* likewise: more than one */
};

struct survive {
	struct survive_row rows[SURVIVE_KIND_COUNT];
	uint32_t fatal_count;
	bool *is_fatal; /* by node: its crash alone costs quorum */
	uint32_t split_count;
	struct survive_split *splits; /* two parts first, then by the largest part, descending; owned */
	bool splits_sampled;
	bool has_late_loss; /* some failure costs quorum only when last_man_standing_window ends */
	uint32_t
		rolling_lost; /* nodes, stopped and started one at a time: first that costs quorum; UINT32_MAX: none */
	uint64_t tried;       /* events */
	struct arena arena;   /* what the rows and the splits point to */
};

/* server_node: as from device_server_node(), if the probe has a server that works; else SERVER_ON_NO_NODE. */
void survive_ask(struct survive *survive, const struct scenario *scenario, const struct classes *classes,
		 struct probe *probe, uint32_t server_node);
void survive_free(struct survive *survive);
/* How long after a failure quorum can still be lost; 0: it cannot. */
uint64_t survive_late_loss_ns(const struct scenario *scenario);
/* The splits into partitions with these votes, the largest first; NULL: none was tried. */
const struct survive_split *survive_find_split(const struct survive *survive, const uint32_t *parts,
					       uint32_t part_count);
/* The step that puts each node into its part. It points into `groups` and `index`, which has room for all nodes. */
struct step survive_split_step(const uint8_t *part_of, uint32_t node_count, uint32_t part_count,
			       struct index_list groups[3], uint32_t *index);
/* The first split in two after which no partition is quorate, whichever nodes it separates; NULL: there is none. */
const struct survive_split *survive_lost_split(const struct survive *survive);
/* The split into halves, if exactly one of them always stays quorate; else NULL. */
const struct survive_split *survive_won_tie(const struct survive *survive);
/* Is some split survived whose partitions have the same votes as those of this step? */
bool survive_some_split_like(const struct survive *survive, const struct classes *classes, const struct step *step);
/* Nodes of which any may fail, at once or one after another. */
uint32_t survive_count(const struct survive *survive);
/* Are crashes in turn survived only because each waits for the new membership? Quicker ones count as at once. */
bool survive_needs_time(const struct survive *survive);
/* The most nodes that may fail, if they are the right ones and fail in the right order. */
uint32_t survive_best_count(const struct survive *survive);
/* Steps that probes of survive_ask() need. */
uint32_t survive_steps_max(uint32_t node_count);

#endif
