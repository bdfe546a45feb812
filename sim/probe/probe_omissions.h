/* The entries of the account for what no scenario of a probe tries. */
#ifndef SIM_PROBE_PROBE_OMISSIONS_H
#define SIM_PROBE_PROBE_OMISSIONS_H

#include "sim/probe/client_probe.h"

void probe_omissions_add(struct check_account *account, const struct client_probe *probe);

#endif
