/*
 * What all searches of votesim swarm tell alike: reasons, the result as JSON, and findings as files that are told later,
 * together with those of other machines.
 */
#ifndef SIM_COMMAND_SWARM_OUTPUT_H
#define SIM_COMMAND_SWARM_OUTPUT_H

#include <stdio.h>

#include "sim/base/json_text.h"
#include "sim/search/swarm/swarm.h"

struct swarm_files {
	const char *to;   /* --findings: where to write what was found, instead of telling it; NULL: nowhere */
	const char *from; /* --tell: read this instead of playing; NULL: play */
	bool json;        /* --format json */
};

/* Of swarm_files.from; those of a search with another identity are refused. 0, or EXIT_USAGE, told. */
int swarm_read_findings(const char *path, uint64_t identity, struct swarm *swarm);
/* To swarm_files.to. 0, or EXIT_USAGE, told. */
int swarm_write_findings(const char *path, const struct swarm *swarm);
/* Files of findings become one. */
int swarm_join_findings(const struct swarm_files *files);

/* Below the summary: the runs that were asked for and not executed, if there are any. */
void swarm_print_incomplete(const struct swarm *swarm);
/* The exit status: `status` if all runs were executed, else EXIT_USAGE, with the reason on stderr. stop: may be NULL. */
int swarm_status(const struct swarm *swarm, int status, const atomic_int *stop);

struct swarm_told { /* a finding in words; owned ones are given back by swarm_told_free() */
	bool defect;
	uint64_t runs;          /* that show it */
	uint64_t run, earliest; /* the one that it is told by, and the first that had anything of it */
	const char *features;   /* that it needs; NULL: nothing is known of that */
	const char *name;       /* for a file */
	uint32_t nodes, steps;  /* of the scenario */
	bool knows_smallest, smallest;
	char *title, *came, *command, *scenario; /* owned; scenario NULL: there is none that shows it */
};

/* To people, below what was found: the reason, where one is known; "": none is. */
void swarm_put_why(const char *why);

void swarm_told_free(struct swarm_told *told);
void swarm_json_open(struct json *json, const struct swarm *swarm);
void swarm_json_put(struct json *json, const struct swarm_told *told);
/* warnings: each ends with a newline. */
void swarm_json_close(struct json *json, const char *warnings);

#endif
