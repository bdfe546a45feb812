/* votesim explore CONF --cib CIB: the effect of failures on a cluster's resources. */
#ifndef SIM_COMMAND_ADMIN_COMMAND_SERVICES_H
#define SIM_COMMAND_ADMIN_COMMAND_SERVICES_H

#include <stdatomic.h>

#include "sim/command/options.h"
#include "sim/admin/outage/outcome.h"

#define SERVICES_CHANGES_MAX 16u
#define SERVICES_EVENTS_MAX 2u

struct services_command {
	const char *conf_path, *cib_path; /* cib_path: NULL without --cib */
	const char *changes[SERVICES_CHANGES_MAX];
	uint32_t change_count;
	const char *durations, *save_directory, *report_folder; /* NULL: none */
	const char *option; /* the last of these options given (--report only if alone), or NULL */
	enum outage_reach reach;
	uint32_t events, seeds, jobs; /* 0: the default */
	bool json, is_brief;
	const atomic_int *stop;
};

/* Parses --report or an option that requires --cib. Returns 0, or EXIT_USAGE after printing an error. */
int parse_services_option(struct services_command *command, const struct option_given *given);
/* Was one of these options given? --report alone does not count, because it also works without --cib. */
bool services_asked(const struct services_command *command);
/* Returns the exit status. `cluster` is the parsed corosync.conf. */
int command_services(const struct services_command *command, const struct scenario *cluster);

#endif
