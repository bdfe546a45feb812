/* Output that swarm, explore and shrink share. */
#ifndef SIM_COMMAND_FINDINGS_SEARCH_MESSAGES_H
#define SIM_COMMAND_FINDINGS_SEARCH_MESSAGES_H

#include "sim/command/backend/program_options.h"
#include "sim/judge/known_ids.h"

/* Prints "votesim: PATH: REASON" on stderr, in one line. Returns EXIT_USAGE. */
int search_error(const struct scenario *scenario, const char *reason);
/* Reports on stderr that the run without injected faults has failed. */
void print_baseline_failure(const struct run_result *baseline);
/* For a search that has used only the cluster of a scenario: runs its steps. 0, or EXIT_FAILED after their failures. */
int check_written_steps(const struct scenario *scenario, const struct known_ids *known);
/* Prints the options that are needed to run this scenario as the search did, each after a space. */
void print_run_options(FILE *to, const struct scenario *scenario, const struct program_options *programs);
/* A line, after `indent`, that says which id accepts this finding, or has. Nothing if none can. */
void print_known_id(const char *indent, const struct known_ids *known, const struct verdict *verdict);
/* Returns what `print` writes, as a string to be freed. */
char *print_to_string(void (*print)(const void *ctx, FILE *to), const void *ctx);
/* Saves what `print` writes as DIRECTORY/NAME.yaml, and prints how to run it: "votesim ", `command` (such as "run "), and
 * the path. 0, or EXIT_USAGE after a message. */
int save_finding(const char *directory, const char *name, const char *command,
		 void (*print)(const void *ctx, FILE *to), const void *ctx);
/* Refuses a cluster without votequorum, to which the results would not apply. 0, or EXIT_USAGE after a message. */
int require_votequorum(const struct scenario *scenario);
/* For a search that cannot check that top-level key. 0 if the scenario lacks it, or EXIT_USAGE after a message. */
int refuse_always(const struct scenario *scenario, const char *command, const char *instead);
int refuse_sometimes(const struct scenario *scenario);
/*
 * One line for each limitation of the runs that are based on this baseline: its warnings, the parts of its CIB that
 * are not simulated, and what the host does not allow. To be freed.
 */
char *baseline_warnings(const struct run_result *baseline);
/* Prints those lines on standard output. */
void print_warnings(const char *warnings);

#endif
