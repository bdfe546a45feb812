/*
 * One `run` or `probe` in stages, so that `votesim test` can make several of them the parts of one job. Functions that
 * return int return 0, or EXIT_USAGE after a message.
 */
#ifndef SIM_COMMAND_RUN_RUN_COMMAND_H
#define SIM_COMMAND_RUN_RUN_COMMAND_H

#include <time.h>

#include "sim/command/backend/program_options.h"
#include "sim/command/findings/sometimes_report.h"
#include "sim/command/run/baseline_option.h"
#include "sim/command/run/job_outputs.h"
#include "sim/command/run/seed_list.h"
#include "sim/command/run/shard.h"
#include "sim/report/terminal/table.h"
#include "sim/stage/selection.h"

struct run_command {
	const struct scenario_source *source; /* NULL: the scenarios are files */
	struct job_outputs *outputs;
	struct known_ids known;
	struct baseline_option baseline;
	struct run_options options;
	struct program_options programs;
	const char *against; /* another build of corosync; NULL: none */
	const char *margin;  /* of that comparison, as given; NULL: the default */
	uint64_t margin_ns;
	struct selection selection; /* its lists are owned */
	struct seed_list seeds;
	struct shard shard;
	struct verdicts verdicts;
	struct table_settings table;
	struct seed_tally tally;
	uint32_t jobs;
	bool quiet;
	bool verbose;
	bool watch;
	struct timespec read_at; /* when it last began to read the files */
	bool update;
	bool list;
	bool fail_fast;
	bool is_uncounted;      /* its runs add nothing to the job's coverage */
	uint32_t cut_short;     /* runs that --fail-fast skipped */
	const atomic_int *stop; /* not 0 after an interrupt */
	bool progress;
	bool not_executed; /* some run */
	bool unwritten;    /* the recording */
};

void run_command_init(struct run_command *command, const struct scenario_source *source, struct job_outputs *outputs);
take_option run_command_option;
/* Leaves optind at the first operand. */
[[nodiscard]] int run_command_parse(struct run_command *command, int argc, char **argv);
/* After the options. */
void run_command_begin(struct run_command *command);
/* Turns collected files into the runs that the options ask for. The collection may get errors for the reports. */
[[nodiscard]] int run_command_select(struct run_command *command, char **paths, int count, bool updates,
				     struct collection *collection);
/* The same for a source, which fills the collection. */
[[nodiscard]] int run_command_generate(struct run_command *command, char **operands, int count,
				       struct collection *collection);
/* The outputs must be open, and hold no runs if there is a source. False: an error kept it from starting. */
[[nodiscard]] bool run_command_execute(struct run_command *command, const struct collection *collection, int *status);
/* Before further runs are added to the outputs. */
void run_command_print_findings(struct run_command *command);
void run_command_free(struct run_command *command);

#endif
