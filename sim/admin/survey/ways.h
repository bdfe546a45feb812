/*
 * The ways in which a cluster comes to grief: it loses quorum, or two parts of it are
 * quorate at once, or another rule of the judge is broken. What exploration meets is
 * lessened (a step, a node, a part of a split less) as far as the same still comes of it,
 * and ways that differ only in which of several like nodes they name are told once.
 */
#ifndef SIM_ADMIN_SURVEY_WAYS_H
#define SIM_ADMIN_SURVEY_WAYS_H

#include "sim/admin/survey/survive.h"

#define WAY_RULE_LOSS UINT32_MAX

enum way_back {                  /* what it takes to be quorate again, the least of them */
		BACK_TIME,       /* a minute */
		BACK_HEAL,       /* the network heals */
		BACK_START_ONE,  /* any one of the nodes that are down starts */
		BACK_START_SOME, /* one of them starts, not any: nodes[] of back_node */
		BACK_START_ALL,  /* all of them start */
		BACK_BOTH,       /* the network heals and all of them start */
		BACK_NEVER,      /* not even then */
};

struct way {
	uint32_t rule;   /* index into check_rules, or WAY_RULE_LOSS: nobody is quorate */
	uint32_t hazard; /* enum hazard_number; 0: none */
	bool defect;     /* a breach that no hazard explains */
	uint32_t needs;  /* of a defect: settings without which it does not come, see needs.h */
	char *title;     /* in general words: "2 nodes crash at once, then the network splits 2 | 1"; owned */
	char *named;     /* the same with those nodes told on which it depends that it comes to this; owned */
	uint32_t step_count;
	struct step *steps;  /* owned, with all that they point to */
	uint32_t votes_left; /* a loss: of the live nodes that are together, the most votes */
	uint32_t weight;     /* failures: nodes down, cuts, else one for each step */
	uint32_t alike;      /* choices of like nodes: tried, and how many come to the same */
	uint32_t alike_same;
	bool alike_known;  /* `named` has the nodes that it depends on */
	bool alike_others; /* and in some choices it comes to the same with others */
	bool in_turn_too;  /* nodes that crash at once may as well crash one after another */
	bool order_counts; /* but not in every order */
	bool stop_too;     /* and crashes may be clean stops */
	enum way_back back;
	uint32_t back_node; /* BACK_START_SOME: index */
	bool back_node_only;
	uint32_t back_count;   /* BACK_START_ALL, BACK_BOTH: any so many of the nodes are enough; 0: all */
	bool back_maybe_fewer; /* with the right nodes, fewer may be enough */
	uint32_t script_count;
	struct step *script; /* the same with what quorum devices do, for a scenario; NULL: there are none; owned */
	struct verdict verdict; /* not of a loss */
	uint32_t *side;         /* of two quorate parts: by node, the number of the quorate part it is in, from 1;
				 * 0: none. NULL: a loss; owned */
	struct arena arena;     /* of steps */
};

struct ways {
	uint32_t count;
	struct way *ways; /* the lightest first; owned */
	uint64_t tried;   /* events, beside the exploration's */
	struct exploration exploration;
	struct events events; /* what was explored */
	bool all_events;      /* every partition was among them */
};

/* service: of the probe's quorum devices; NULL: it has none. probe: at least ways_steps_max() steps. survive: its
 * examples are looked into first. options: depth, states_max, transitions_max 0: as far as a budget goes that depends
 * on the number of nodes only; events and visit do not count. */
void ways_find(struct ways *ways, const struct scenario *scenario, const struct classes *classes,
	       const struct survive *survive, struct probe *probe, const struct probe_service *service,
	       const struct explore_options *options);
/* Adds those ways of another cluster with as many nodes that are minimal ways of this one too. */
void ways_adopt(struct ways *ways, const struct ways *others, const struct scenario *scenario,
		const struct classes *classes, const struct probe_service *service);
bool any_quorate(const struct explore_node *nodes, uint32_t count);
void ways_free(struct ways *ways);
uint32_t ways_steps_max(uint32_t node_count);

#endif
