/*
 * What stops a cluster for a while: after each fault, how long it takes until others go on, and who does.
 */
#ifndef SIM_ADMIN_SURVEY_FAULTS_H
#define SIM_ADMIN_SURVEY_FAULTS_H

#include "sim/admin/survey/trial.h"

enum fault {
	FAULT_POWER_LOSS,    /* of a node */
	FAULT_SPLIT,         /* of the nodes in two parts, halves if they can be; all reach the server */
	FAULT_CUT_OFF,       /* a node loses the others and the server */
	FAULT_STOP,          /* of a node, cleanly */
	FAULT_BOOT_APART,    /* these parts, one after the other, when all have lost power */
	FAULT_SERVER_ENDS,   /* a last word from it comes */
	FAULT_SERVER_SILENT, /* none does */
	FAULT_COUNT
};

/* Of several runs, in which clocks stand otherwise. */
struct span {
	uint64_t least_ns, most_ns;
	uint32_t count; /* runs; 0: nothing of the kind came */
};

enum who {
	WHO_NOBODY,
	WHO_OTHERS,     /* all that it did not hit */
	WHO_FIRST_PART, /* by id */
	WHO_SECOND_PART,
	WHO_SOME, /* not all that are together */
	WHO_BOTH_PARTS,
	WHO_BOOTS_FIRST,
	WHO_DEPENDS, /* on which node it hits */
};

struct fault_told {
	bool asked;
	enum who who;
	uint32_t fatal;        /* WHO_DEPENDS: a node after whose fault the others do not all go on */
	struct span until_on;  /* the last of those goes on */
	struct span until_any; /* the same, but counts a node that is cut off and stays quorate */
	bool can_split;        /* FAULT_CUT_OFF: in some run that node goes on too */
	bool can_stall;        /* in some run no node at all is quorate */
	struct span until_off; /* FAULT_CUT_OFF: the node no longer says that it is quorate; of the server: no device
				* casts its vote any more */
	struct span both;      /* FAULT_CUT_OFF: for so long both say so */
};

struct faults {
	uint32_t runs;                         /* of each fault, but for those that no clock bears on */
	struct fault_told served[FAULT_COUNT]; /* while the server is there; without a device: this alone */
	struct fault_told alone[FAULT_COUNT];  /* the same after its end */
};

/* How many nodes are in the first part. */
static inline uint32_t faults_first_part(uint32_t node_count)
{
	return node_count / 2;
}

static inline bool fault_hits_node(enum fault fault)
{
	return fault == FAULT_POWER_LOSS || fault == FAULT_CUT_OFF || fault == FAULT_STOP;
}

/* Can the power loss of a node cost quorum, although its votes can be spared? */
static inline bool faults_power_loss_races(const struct faults *faults)
{
	return faults->served[FAULT_POWER_LOSS].who == WHO_DEPENDS && faults->served[FAULT_STOP].who == WHO_OTHERS;
}

/* device: what corosync-qdevice reads; NULL: there is none. */
void faults_ask(struct faults *faults, const struct scenario *scenario, const struct conf_device *device);
/* Of one fault alone, while the server is there. */
struct fault_told faults_ask_one(const struct scenario *scenario, const struct conf_device *device, enum fault fault);

#endif
