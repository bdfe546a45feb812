/* The lines of cluster software, its agents and its units that no pattern explains. `diagnose` quotes them. */
#ifndef SIM_ADMIN_LOGS_WARNING_LINES_H
#define SIM_ADMIN_LOGS_WARNING_LINES_H

#include "sim/admin/logs/log_entry.h"

/* False: the line is none of those. fact.words of the warning points into the line; its weight is that of the level. */
bool warning_parse(const char *line, const struct log_entry *entry, const struct fact *fact,
		   struct log_warning *warning);
/* Does it name a systemd unit of a cluster? */
bool warning_names_unit(const char *line);
/* Corrects the weight by the words of the message, which takes longer. */
void warning_weigh(const char *line, struct log_warning *warning);
/* The program that logged the line, and the size of its name; NULL: the line does not show it. */
const char *warning_program(const char *line, const struct log_entry *entry, size_t *size);

#endif
