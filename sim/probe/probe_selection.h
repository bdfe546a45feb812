/* Which of probe's scenarios one command runs, and what it must therefore have checked. */
#ifndef SIM_PROBE_PROBE_SELECTION_H
#define SIM_PROBE_PROBE_SELECTION_H

#include "sim/report/formats/check_account.h"

struct probe_selection {
	const char *only;    /* the pattern of --only; NULL: it was not given */
	const char *outcome; /* that it has named; NULL: all are checked */
	bool is_shard;       /* the command runs only some of the scenarios that match */
};

struct client_probe;

/*
 * Lowers the demand of each entry that the scenarios which have not run would check. It may run some of them to find out,
 * unless the job has failed or was interrupted.
 */
void probe_selection_excuse(struct check_account *account, const struct client_probe *probe, bool has_failed);

#endif
