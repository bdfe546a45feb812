/*
 * votesim explore CONF --cib CIB: what failures do to the services of a cluster.
 */
#ifndef SIM_COMMAND_COMMAND_SERVICES_H
#define SIM_COMMAND_COMMAND_SERVICES_H

#include <stdatomic.h>
#include <stdbool.h>

#include "sim/command/options.h"
#include "sim/search/outage/outcome.h"

#define SERVICES_MENDS_MAX 16u
#define SERVICES_EVENTS_MAX 2u

struct services_command {
	const char *conf_path, *cib_path; /* cib_path: NULL unless services are asked for */
	const char *mends[SERVICES_MENDS_MAX];
	uint32_t mend_count;
	const char *durations, *save_folder, *report_folder; /* NULL: none */
	const char *option; /* the last of these that was given, --report after all others; NULL: none was */
	enum outage_reach reach;
	uint32_t events, seeds, jobs; /* 0: the usual */
	bool json;
	const atomic_int *stop;
};

/* One that only services take, or --report. 0 or EXIT_USAGE, told. */
int take_services_option(struct services_command *command, const struct option_given *given);
/* Of these --report alone is for a corosync.conf without a CIB, too. */
bool services_asked(const struct services_command *command);
/* The exit status. cluster: of the corosync.conf. */
int command_services(const struct services_command *command, const struct scenario *cluster);

#endif
