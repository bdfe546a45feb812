/*
 * The file of swarm --findings, which lets many machines share a search. Concatenated files are read as one, and
 * their findings are merged regardless of order.
 */
#ifndef SIM_SEARCH_SWARM_FINDINGS_FILE_H
#define SIM_SEARCH_SWARM_FINDINGS_FILE_H

#include <stdio.h>

#include "sim/search/swarm/swarm.h"

void findings_write(const struct swarm *swarm, FILE *to);
/*
 * Returns 0, or the number of the first bad line: one that this version does not accept, or one that names a
 * different search than the earlier lines (is_mixed). Free the swarm with swarm_free().
 */
uint32_t findings_read(char *text, struct swarm *swarm, bool *is_mixed);

#endif
