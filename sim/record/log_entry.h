/* Splits a line of syslog, the journal, corosync.log or pacemaker.log into time, host, program and message. */
#ifndef SIM_RECORD_LOG_ENTRY_H
#define SIM_RECORD_LOG_ENTRY_H

#include "sim/record/fact.h"
#include "sim/record/stamp.h"

struct log_entry {
	char source[24]; /* corosync's subsystem without blanks, or the name of another program */
	const char *tag; /* where "[SUBSYSTEM]" stands; NULL: it is no line of corosync */
	const char *text;
	const char *host; /* of a line of another program; NULL: it names none */
};

/* Parses the message. False: the line says nothing of interest. Other programs count only with record->is_lenient. */
bool log_entry_parse(struct log_record *record, const char *line, struct log_entry *entry, struct fact *fact);
/* A line without a time that cannot be the rest of the message `before`. */
bool log_entry_stands_alone(const char *line, const char *before);
/* False: the line has no time. */
bool log_entry_stamp(const char *line, const struct log_entry *entry, struct stamp *stamp);
/* In the record's memory; "" if the line names none. `after_stamp` is the rest of the line. */
const char *log_entry_host(struct log_record *record, const char *after_stamp, const struct log_entry *entry);

#endif
