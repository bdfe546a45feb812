/* The warnings and errors of cluster daemons that no pattern explains. `diagnose` quotes them. */
#ifndef SIM_RECORD_WARNING_LINES_H
#define SIM_RECORD_WARNING_LINES_H

#include "sim/record/log_entry.h"

/* False: the line is none, or healthy clusters log it too. fact.words of the warning points into the line. */
bool warning_parse(const char *line, const struct log_entry *entry, const struct fact *fact,
		   struct log_warning *warning);

#endif
