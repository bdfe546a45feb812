/*
 * What runs found, as a file: for searches that many machines share. Files that stand one behind the other are read as
 * one; what they found is added up, whatever their order.
 */
#ifndef SIM_SEARCH_SWARM_FINDINGS_FILE_H
#define SIM_SEARCH_SWARM_FINDINGS_FILE_H

#include <stdio.h>

#include "sim/search/swarm/swarm.h"

void findings_write(const struct swarm *swarm, FILE *to);
/* To be freed by swarm_free(). 0, or the number of the first line that is none of this version's findings, or
 * that names another search than the lines before it (is_mixed). */
uint32_t findings_read(char *text, struct swarm *swarm, bool *is_mixed);

#endif
