/* One probe of a client program: its surveys, the scenarios that follow from them, and their results. */
#ifndef SIM_PROBE_CLIENT_PROBE_H
#define SIM_PROBE_CLIENT_PROBE_H

#include "sim/base/text_set.h"
#include "sim/probe/probe_evidence.h"
#include "sim/probe/probe_findings.h"
#include "sim/stage/collect.h"

struct client_probe {
	/* The caller sets these. */
	char **arguments;                            /* the program's */
	const char *conf, *directory, *only, *grace; /* as given; NULL: not given */
	bool is_verbose;
	struct probed_client client;

	char name[PROBED_NAME_BYTES + 16];
	char *survey_path;
	struct client_survey survey;
	bool uses_shared_files;
	struct client_scenarios scenarios;
	struct probe_findings findings;
	struct probe_evidence evidence;
	struct texts announced; /* rules */
};

/* Surveys the program, and adds the runs that `only` selects. False: the collection has an error with the reason. */
bool client_probe_collect(struct client_probe *probe, const struct run_options *options,
			  struct collection *collection);
/* Prints a line for each rule that this run is the first to violate. */
void client_probe_announce(struct client_probe *probe, const struct run_result *result,
			   const struct verdicts *verdicts);
void client_probe_merge_results(struct client_probe *probe, struct results *results);
/* What the options ask for, but no run has checked. NULL: nothing. */
const char *client_probe_missing_evidence(const struct client_probe *probe);
void client_probe_print(struct client_probe *probe, struct verdicts *verdicts);
void client_probe_free(struct client_probe *probe);

#endif
