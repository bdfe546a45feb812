/* What a probe has checked of all that its options and its scenario ask for. */
#ifndef SIM_PROBE_PROBE_ACCOUNT_H
#define SIM_PROBE_PROBE_ACCOUNT_H

#include "sim/probe/client_probe.h"

/* After the runs. Each option that was given has its entries, whichever scenarios were selected. */
void probe_account_fill(struct check_account *account, const struct client_probe *probe);

#endif
