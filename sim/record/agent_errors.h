/* What resource agents and fence agents have reported, in their own lines or in Pacemaker's. */
#ifndef SIM_RECORD_AGENT_ERRORS_H
#define SIM_RECORD_AGENT_ERRORS_H

#include "sim/record/fact.h"
#include "sim/record/log_entry.h"

/* Sets the reason of a fact about a failure. Makes a line that is no fact yet a FACT_AGENT_ERROR, if it is one. */
void agent_error_parse(struct log_record *record, const struct log_entry *entry, struct fact *fact);

#endif
