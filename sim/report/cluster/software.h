/*
 * What runs on corosync, and so what it means to the people of a cluster that quorum is lost.
 */
#ifndef SIM_REPORT_CLUSTER_SOFTWARE_H
#define SIM_REPORT_CLUSTER_SOFTWARE_H

#include <stdint.h>

#include "sim/scenario/scenario.h"

enum software { SOFTWARE_NONE, SOFTWARE_PACEMAKER, SOFTWARE_PROXMOX, SOFTWARE_COUNT };

#define SOFTWARE_NAMES "proxmox, pacemaker or none"

/* As in --for proxmox; SOFTWARE_COUNT: none is called so. */
enum software software_by_name(const char *name);
const char *software_name(enum software software);
/* As the form and the place of the corosync.conf tell; SOFTWARE_NONE: they do not. */
enum software software_of(const struct scenario *scenario, const char *path);

#endif
