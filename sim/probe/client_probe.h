/* One probe of a client program: its surveys, the scenarios that follow from them, and their results. */
#ifndef SIM_PROBE_CLIENT_PROBE_H
#define SIM_PROBE_CLIENT_PROBE_H

#include "sim/base/text_set.h"
#include "sim/probe/declared_claims.h"
#include "sim/probe/probe_evidence.h"
#include "sim/probe/probe_findings.h"
#include "sim/probe/probe_selection.h"
#include "sim/stage/collect.h"

struct client_probe {
	/* The caller sets these. */
	char **arguments;                     /* the program's */
	const char *conf, *directory, *grace; /* as given; NULL: not given */
	bool is_verbose;
	struct probe_selection selection;
	struct probed_client client;
	struct probed_client given; /* what the options alone have set */
	struct declared_claims declared;
	bool is_declared; /* the program is one of the file's, and no command follows -- */

	const struct run_options *options; /* of the runs */
	char name[PROBED_NAME_BYTES + 16];
	char *survey_path;
	struct client_survey survey;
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
/* Also fills in the account of the results. */
void client_probe_merge_results(struct client_probe *probe, struct results *results, bool is_interrupted);
/* A crash or a loop without any fault leaves one scenario. It stands for those of the selection. NULL: there is none. */
const char *client_probe_broken_scenario(const struct client_probe *probe);
void client_probe_print(struct client_probe *probe, const struct check_account *account, struct verdicts *verdicts);
void client_probe_free(struct client_probe *probe);

#endif
