/* What an upgrade to the default build of corosync 3.2.0 does to a cluster. */
#ifndef SIM_CONF_CONF_UPGRADE_H
#define SIM_CONF_CONF_UPGRADE_H

#include "sim/conf/conf.h"

/* Whole sentences, which the caller frees. NULL: the file keeps its meaning. */
char *conf_upgrade_warning(const struct conf *conf);

#endif
