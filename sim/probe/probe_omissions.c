/*
 * What the user has claimed fails the job if probe leaves it out, and so does a limit of probe's own tables. What nobody
 * has asked for, such as a scenario that the user's cluster is too small for, is only mentioned.
 */
#include "sim/probe/probe_omissions.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/probe/scenario_template.h"
#include "sim/scenario/program_clients.h"

/* Frees the id and the subject. Of two entries with one id, the first stays. */
static void add_omission(struct check_account *account, enum check_demand demand, char *id, char *subject,
			 const char *reason)
{
	if (!check_account_find(account, id))
		check_account_add(account, (struct check_entry){id, subject, .demand = demand, .reason = reason});
	free(id);
	free(subject);
}

/* ---- the user's scenario ---- */

static void add_ignored_claim(struct check_account *account, const struct declared_claims *claims, const char *key)
{
	if (claims->is_base)
		add_omission(account, DEMAND_NONE, text_format("property:%s", key), text_format("'%s' in probe", key),
			     "it is left to the scenarios that extend the file");
	else
		add_omission(
			account, DEMAND_FAILURE, text_format("property:%s", key),
			text_format("the scenario's '%s'", key),
			"it does not apply to probe's own steps and programs. Check that key with votesim run, and "
			"give probe a file without it");
}

static void add_ignored_claims(struct check_account *account, const struct client_probe *probe)
{
	const struct declared_claims *claims = &probe->declared;

	for (uint32_t i = 0; i < claims->count; i++)
		if (claims->list[i].use == CLAIM_IS_IGNORED)
			add_ignored_claim(account, claims, claims->list[i].key);
	if (claims->state && claims->state->keeps > probe->survey.cluster.keeps && probe->survey.cluster.has_run &&
	    !probe->survey.cluster.is_broken)
		add_omission(account, DEMAND_FAILURE, text_copy("property:keeps"), text_copy("'keeps'"),
			     "no state has kept its words through a reboot of all nodes");
}

static void add_unstarted_programs(struct check_account *account, const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		const struct scenario_program *program = &scenario->programs[i];

		if (program->name && !program->boots)
			add_omission(account, DEMAND_NONE, text_format("program:%s", program_declared_name(program)),
				     text_format("the program %s", program_declared_name(program)),
				     "it was not started, because it has no 'boot: true'");
	}
	if (scenario->pacemaker)
		add_omission(account, DEMAND_NONE, text_copy("pacemaker"), text_copy("the scenario's Pacemaker"),
			     "it was not started");
}

/* ---- probe's scenarios ---- */

static void add_left_out(struct check_account *account, const char *id, uint32_t count, const char *reason)
{
	if (count)
		add_omission(account, DEMAND_NONE, text_format("scenarios:%s", id),
			     text_format("%u scenario%s", count, count == 1 ? "" : "s"), reason);
}

static void add_left_out_callers(struct check_account *account, const struct client_survey *survey)
{
	for (enum client_library library = 0; library < PROGRAM_LIBRARY_COUNT; library++) {
		const char *name = client_library_name(library);
		uint32_t repeated = 0;
		bool has_too_many = false;

		for (enum survey_moment moment = 0; moment < MOMENT_COUNT; moment++) {
			const struct omitted_callers *omitted = &survey->moments[moment].origins.omitted[library];

			repeated = omitted->repeated > repeated ? omitted->repeated : repeated;
			has_too_many |= omitted->has_too_many;
		}
		if (has_too_many)
			add_omission(account, DEMAND_FAILURE, text_format("callers:%s", name),
				     text_format("errors for the last callers of lib%s", name),
				     "the program has more connections and calls than probe can tell apart");
		else if (repeated)
			add_omission(account, DEMAND_NONE, text_format("callers:%s", name),
				     text_format("errors for %u lasting connection%s to lib%s", repeated,
						 repeated == 1 ? "" : "s", name),
				     "an earlier connection makes the same calls, and gets the errors");
	}
}

void probe_omissions_add(struct check_account *account, const struct client_probe *probe)
{
	const struct client_scenarios *scenarios = &probe->scenarios;

	add_left_out(account, "more-nodes",
		     probe->survey.cluster.is_limited_to_three ? 0 : scenarios->need_more_nodes,
		     "they need more nodes");
	add_left_out(account, "interception", scenarios->need_interception, "they need system call interception");
	add_left_out(account, "default-cluster", scenarios->need_default_cluster,
		     "they change the nodes or their configuration, so they need the default cluster");
	if (needs_idle_hour(&probe->client, &probe->survey) &&
	    !process_survey_affords_idling(&probe->survey.processes))
		add_omission(
			account, DEMAND_NONE, text_copy("scenarios:idle-hour"), text_copy("an idle hour"),
			"the program makes so many system calls while nothing happens that it would take too long");
	add_left_out_callers(account, &probe->survey);
	add_unstarted_programs(account, probe->client.cluster);
	add_ignored_claims(account, probe);
}
