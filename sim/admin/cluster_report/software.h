/* The software on top of corosync, which determines the consequences of losing quorum. */
#ifndef SIM_ADMIN_CLUSTER_REPORT_SOFTWARE_H
#define SIM_ADMIN_CLUSTER_REPORT_SOFTWARE_H

#include "sim/scenario/scenario.h"

enum software { SOFTWARE_NONE, SOFTWARE_PACEMAKER, SOFTWARE_PROXMOX, SOFTWARE_COUNT };

#define SOFTWARE_NAMES "proxmox, pacemaker or none"

/* Parses the argument of --for; SOFTWARE_COUNT if it is unknown. */
enum software software_by_name(const char *name);
const char *software_name(enum software software);
/* Guesses from the format and path of the corosync.conf; SOFTWARE_NONE if they give no hint. */
enum software software_of(const struct scenario *scenario, const char *path);

#endif
