/* The output of votesim swarm: its report as text or JSON, and findings files, which are merged and reported later. */
#ifndef SIM_COMMAND_SEARCH_SWARM_OUTPUT_H
#define SIM_COMMAND_SEARCH_SWARM_OUTPUT_H

#include "sim/base/json_text.h"
#include "sim/command/backend/program_options.h"
#include "sim/search/swarm/swarm.h"

struct swarm_command { /* the command line; a path is NULL if it was not given */
	struct swarm_options options;
	struct program_options programs;
	const char *path, *cib;
	const char *against;      /* the changed build */
	const char *directory;    /* --output */
	const char *findings_out; /* --findings: write the raw findings there, instead of a report */
	FILE *findings_file;      /* that file, opened before the search */
	const char **loads;       /* --load: read the raw findings from these, instead of running; owned */
	uint32_t load_count;
	const char *learns_from;           /* --learn=FILE */
	const struct sometimes *sometimes; /* of the scenario that is searched; NULL: none */
	struct run_name run;               /* --run */
	uint32_t versions;                 /* of corosync, for a corosync.conf; 0: all that are released */
	bool json, learns, verbose;
	bool runs_given, first_given, nodes_given, events_given;
	bool has_failed_baseline; /* by a warning, and the findings of --load are reported nonetheless */
};

/* These return 0, or EXIT_USAGE after a message. A file from a search with another identity is refused, unless that is
 * NULL. The swarm is zeroed, or has the findings of other files. */
int swarm_read_findings(const char *path, const struct search_identity *identity, struct swarm *swarm);
/* Reads all files of --load, and warns of gaps and overlaps between them. */
int swarm_load_findings(const struct swarm_command *command, const struct search_identity *identity,
			struct swarm *swarm);
int swarm_write_findings(const struct swarm_command *command, const struct swarm *swarm);
int swarm_merge_findings(const struct swarm_command *command);

/* What comes between "votesim" and the path of a saved finding. ctx: a struct swarm_command. */
void swarm_print_run_command(const void *ctx, FILE *to);
void swarm_write_totals(struct json *json, const struct swarm *swarm);
void swarm_print_unexercised_rules(const struct swarm_options *options, const struct swarm *swarm);
/* Does the search fail because no run has reached a condition of `sometimes`? */
bool swarm_misses_sometimes(const struct swarm_command *command, const struct swarm *swarm);
/* Groups, shrinks and prints the findings. Each of the warnings ends with a newline. Returns the exit status. */
int swarm_report(const struct swarm_command *command, struct swarm *swarm, const char *warnings);
/* The report of a search that ends because its run without faults has failed. Returns the exit status. */
int swarm_report_baseline(const struct swarm_command *command, const struct run_result *baseline);
/* The exit status: `status` if all runs were executed, else EXIT_USAGE, with the reason on stderr. stop: may be NULL. */
int swarm_status(const struct swarm *swarm, int status, const atomic_int *stop);

#endif
