/* Splits a line of syslog, the journal, corosync.log or pacemaker.log into time, host, program and message. */
#ifndef SIM_ADMIN_LOGS_LOG_ENTRY_H
#define SIM_ADMIN_LOGS_LOG_ENTRY_H

#include "sim/admin/logs/fact.h"
#include "sim/admin/logs/stamp.h"

struct log_entry {
	char source[24]; /* corosync's subsystem without blanks, or the name of another program */
	const char *tag; /* where "[SUBSYSTEM]" stands; NULL: it is no line of corosync */
	const char *text;
	const char *program; /* where its name stands in a line of another program; NULL: nowhere */
	bool is_unknown;     /* the line is in no known format */
	bool is_truncated;   /* by a pager */
};

/* Parses the message. False: the line says nothing of interest. Other programs count only with record->is_lenient. */
bool log_entry_parse(struct log_record *record, const char *line, struct log_entry *entry, struct fact *fact);
/* A line without a time that cannot be the rest of the message `before`. */
bool log_entry_stands_alone(const char *line, const char *before);
/* The next header of a message within the line, behind a blank. NULL: there is none. */
const char *log_entry_next_message(const char *line);
/* The host that a heading such as "app1:" or a shell's prompt names, and its size. NULL: the line is neither. */
const char *log_entry_heading(const char *line, size_t *size);
/* A line of the header of systemctl status. */
bool log_entry_is_unit_status(const char *line);
/* Words without the name of a program or device before them, as in a post; or a setting. */
bool log_entry_is_prose(const char *line);
/* The message, if the line is one of dmesg that can show a cause; else NULL. */
const char *log_entry_dmesg_symptom(struct log_record *record, const char *line);
/* False: the line has no time. */
bool log_entry_stamp(const char *line, const struct log_entry *entry, struct stamp *stamp);
/* In the record's memory; "" if the line names none. The stamp of a line without a time is all zero. */
const char *log_entry_host(struct log_record *record, const char *line, const struct stamp *stamp,
			   const struct log_entry *entry);

#endif
