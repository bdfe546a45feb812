/* What people call a node: its name in corosync.conf, else its address there. */
#ifndef SIM_SEARCH_FINDINGS_UNIQUE_NAMES_H
#define SIM_SEARCH_FINDINGS_UNIQUE_NAMES_H

#include <stdio.h>

#include "sim/scenario/scenario.h"

enum naming {
	NAMES_BESIDE,  /* "1 (alpha)": where ids are needed, too */
	NAMES_INSTEAD, /* "alpha" */
};

/* The id alone where no name is known, or the name could be taken for another node. */
void put_node(const struct scenario *scenario, uint32_t node, enum naming naming, FILE *to);

#endif
