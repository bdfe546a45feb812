/* Logs of corosync: its own file's format, syslog's, and what journalctl prints. */
#ifndef SIM_ADMIN_LOGS_LOG_H
#define SIM_ADMIN_LOGS_LOG_H

#include "sim/admin/logs/fact.h"

#define LOG_MESSAGES_MAX 2000000u /* of a file, that matter */

/*
 * Adds what a log says, lines of each host to a source of their own; "-" is standard input, and ID=FILE says
 * whose log it is. A file that is none, or without times, is a mistake.
 */
void log_read_argument(struct log_record *record, const char *argument);
/* For a file that may be no log. False: it cannot be read. */
bool log_try(struct log_record *record, const char *path);
/* The same from memory, which it changes; the facts point to nothing in it. */
void log_parse(struct log_record *record, const char *path, uint32_t nodeid, char *text, size_t size);

#endif
