/*
 * A program with the key `log` has a spool file, to which its processes append a copy of what they write to those logs.
 * Following the logs themselves would not do: instances can share one, and can truncate or rotate it at any moment.
 */
#ifndef SIM_MACHINE_PRELOAD_LOG_SPOOL_H
#define SIM_MACHINE_PRELOAD_LOG_SPOOL_H

#include <stdint.h>

#define LOG_SPOOL_NAME "log-spool-" /* and the program's index, in the run directory */
#define LOG_SPOOL_FILES 8u
#define LOG_SPOOL_PATH_BYTES 1024u

struct log_spool_header {
	uint32_t count;
	char paths[LOG_SPOOL_FILES][LOG_SPOOL_PATH_BYTES]; /* absolute */
};

struct log_spool_record { /* its bytes follow */
	uint32_t file, size;
};

#endif
