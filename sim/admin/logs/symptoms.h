/* The messages that votesim knows: of corosync, the kernel, systemd, Pacemaker, sbd and Proxmox VE. */
#ifndef SIM_ADMIN_LOGS_SYMPTOMS_H
#define SIM_ADMIN_LOGS_SYMPTOMS_H

#include "sim/admin/logs/fact.h"

#define SYMPTOM_TOOL "(tool)" /* the source of a line that is no log message */

/* Can a message of this program, or of this subsystem of corosync, be a symptom? */
bool symptom_source_is_known(const char *source);
bool symptom_source_is_subsystem(const char *source); /* of corosync */
/* Is the program a daemon of the cluster? */
bool symptom_source_is_cluster(const char *source);
/* Fills in the fact if the message is one. Its name is in the record's memory. */
void symptom_parse(struct log_record *record, const char *source, const char *text, struct fact *fact);

#endif
