/* The logs, the corosync.conf and the CIB in a directory, such as an unpacked sosreport or crm_report. */
#ifndef SIM_ADMIN_DIAGNOSE_LOG_DIRECTORY_H
#define SIM_ADMIN_DIAGNOSE_LOG_DIRECTORY_H

#include "sim/admin/logs/fact.h"

#define DIRECTORY_LOGS_MAX 512u
#define DIRECTORY_CONFS_MAX 64u

struct log_directory {
	uint32_t count;
	const char *logs[DIRECTORY_LOGS_MAX]; /* sorted by path within each directory */
	const char *conf;                     /* the first; NULL: there is none */
	const char *cib;                      /* likewise, XML before text */
	uint32_t other_conf_count;
	const char *other_confs[DIRECTORY_CONFS_MAX]; /* those of further nodes */
};

/* Adds what is below `path`, without following links. The paths are in the record's memory. */
void log_directory_search(struct log_record *record, const char *path, struct log_directory *found);
/* The same without the logs. */
void log_directory_find_configuration(struct reading *reading, const char *path, struct log_directory *found);

#endif
