/* What a probe has checked of all that its options and its scenario ask for. */
#ifndef SIM_PROBE_PROBE_ACCOUNT_H
#define SIM_PROBE_PROBE_ACCOUNT_H

#include "sim/probe/client_probe.h"

/* As if the runs of `evidence` were a whole probe. Each option that was given has its entries. */
void probe_account_fill(struct check_account *account, const struct client_probe *probe,
			const struct probe_evidence *evidence);

#endif
