/*
 * probe derives its checks from the program, so a worse defect could switch a check off. Here each check is therefore
 * either counted, or excused by evidence of a design, or demanded in vain. A baseline stores the ids that were counted.
 */
#include "sim/probe/probe_account.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/probe/portable_command.h"
#include "sim/probe/request_survey.h"

#define ASSUMED ", which is taken for its design"

struct accountant {
	struct check_account *account;
	const struct client_probe *probe;
	const struct probed_client *client;
	const struct probe_evidence *evidence;
	const struct cluster_survey *cluster;
};

static bool is_selection(const struct client_probe *probe)
{
	return probe->selection.only || probe->selection.is_shard;
}

/* Any scenario of a selection may lack the situation. */
static enum check_demand unless_selection(const struct accountant *accountant, enum check_demand demand)
{
	return is_selection(accountant->probe) ? DEMAND_LEFT_OUT : demand;
}

/* Each cluster scenario ends with all checks of the cluster. */
static enum check_demand unless_cluster_left_out(const struct accountant *accountant, enum check_demand demand)
{
	return accountant->evidence->cluster.runs ? demand : unless_selection(accountant, demand);
}

static void add_not_applicable(const struct accountant *accountant, const char *id, const char *subject,
			       const char *evidence)
{
	check_account_add(accountant->account,
			  (struct check_entry){id, subject, STATE_NOT_APPLICABLE, .reason = evidence});
}

/* ---- one instance ---- */

/* Has a crash or a loop kept a selected scenario from running? */
static bool is_cut_short(const struct client_probe *probe)
{
	const bool selects_one = probe->selection.only && !strpbrk(probe->selection.only, "*?[");
	const char *broken = client_probe_broken_scenario(probe);

	return broken ? !(selects_one && probe_selects(probe->selection.only, broken))
		      : probe->evidence.has_runaway && !selects_one;
}

static void add_unrun_scenarios(const struct accountant *accountant)
{
	const struct client_probe *probe = accountant->probe;
	const char *reason =
		probe->survey.is_broken ? "no other situation and no error was tried, because it crashes or loops "
					  "when nothing has failed"
		: accountant->cluster->is_broken
			? "no fault was tried in the cluster, because an instance crashes or loops without one"
		: probe->evidence.has_runaway
			? "no later scenario was run, because each loop without system calls takes seconds to detect"
			: NULL;

	if (reason)
		check_account_add(
			accountant->account,
			(struct check_entry){"scenarios", "the other scenarios",
					     .demand = is_cut_short(probe) ? DEMAND_ERROR : DEMAND_LEFT_OUT,
					     .reason = reason,
					     .failure = "a known finding kept the other scenarios from running"});
}

static void add_client_rules(const struct accountant *accountant)
{
	const struct probe_evidence *evidence = accountant->evidence;
	const bool is_tool = accountant->client->is_repeated;

	check_account_add(accountant->account,
			  (struct check_entry){"client-rules", "the rules for clients",
					       .demand = unless_selection(accountant, DEMAND_FAILURE),
					       .count = evidence->runs_with_client_rules, .unit = "run",
					       .reason = "its grace period never ran out after a change",
					       .is_quiet = evidence->runs_with_client_rules ||
							   is_selection(accountant->probe) ||
							   accountant->probe->survey.is_broken});
	if (is_tool)
		add_not_applicable(accountant, "early-exit", NULL,
				   "it exits with 0 by itself, or at the end of its standard input: as a tool, it "
				   "was started again every " TOOL_PAUSE_S " s");
	else
		check_account_add(accountant->account,
				  (struct check_entry){"early-exit", .count = evidence->runs, .unit = "run",
						       .reason = "nothing was run", .is_quiet = true});
	if (!accountant->client->program.checks_exits)
		return;
	check_account_add(
		accountant->account,
		(struct check_entry){"check-exits", "--check-exits",
				     .demand = is_tool ? DEMAND_ERROR : unless_selection(accountant, DEMAND_FAILURE),
				     .count = is_tool ? 0 : evidence->runs_with_check_exits, .unit = "run",
				     .reason = is_tool ? "a tool always exits"
						       : "no call of it has failed, and it has never lost corosync",
				     .failure = "--check-exits cannot check a tool, which always exits",
				     .is_quiet = !is_tool && evidence->runs_with_check_exits});
}

static void add_quorum_losses(const struct accountant *accountant)
{
	static const char id[] = "needs-quorum:quorum-loss",
			  subject[] = "whether it gives up its role when quorum is lost";
	const struct probe_evidence *evidence = accountant->evidence;

	if (!evidence->quorum_losses && evidence->has_lasting_quorum)
		add_not_applicable(accountant, id, subject,
				   "in this cluster, its node keeps quorum when all others fail");
	else
		check_account_add(
			accountant->account,
			(struct check_entry){
				id, subject, .demand = unless_selection(accountant, DEMAND_FAILURE),
				.count = evidence->quorum_losses, .unit = "case",
				.reason = "no run took quorum from a running corosync while it had the role",
				.is_quiet = evidence->quorum_losses || !evidence->losses});
}

static void add_resuming(const struct accountant *accountant)
{
	static const char resumes[] = "whether it resumes after an error",
			  absent[] = "its role while a node is absent";
	const struct probe_evidence *evidence = accountant->evidence;

	if (accountant->probe->survey.lacks_role) {
		add_not_applicable(accountant, "no-resume", resumes,
				   "a lone instance does not take the role" ASSUMED);
		return;
	}
	check_account_add(
		accountant->account,
		(struct check_entry){"no-resume", resumes, .demand = unless_selection(accountant, DEMAND_FAILURE),
				     .count = evidence->runs_with_resume, .unit = "run",
				     .reason = "it never ran for the grace period in a complete cluster",
				     .is_quiet = evidence->runs_with_resume || is_selection(accountant->probe) ||
						 accountant->probe->survey.is_broken});
	if (evidence->waits_for_node)
		add_not_applicable(accountant, "absent-node", absent,
				   "with quorum, it stayed idle until all nodes had joined" ASSUMED);
	else /* in some clusters, quorum itself waits for all nodes */
		check_account_add(accountant->account,
				  (struct check_entry){
					  "absent-node", absent, .demand = unless_selection(accountant, DEMAND_NONE),
					  .count = evidence->serves_without_node, .unit = "run",
					  .reason = "it never ran with quorum before all nodes had started",
					  .is_quiet = true});
}

static void add_role(const struct accountant *accountant)
{
	const uint32_t losses = accountant->evidence->losses;

	if (!accountant->client->active) {
		check_account_add(
			accountant->account,
			(struct check_entry){"needs-quorum", "what it does with a callback",
					     .reason = "--active and --inactive name the lines that show it"});
		return;
	}
	check_account_add(
		accountant->account,
		(struct check_entry){"needs-quorum", "whether it gives up its role",
				     .demand = unless_selection(accountant, DEMAND_ERROR), .count = losses,
				     .unit = "case",
				     .reason = "it never held the role at a loss that outlasted the grace period",
				     .failure = "the role of --active was never tested", .is_quiet = losses > 0});
	add_quorum_losses(accountant);
	add_resuming(accountant);
}

/* ---- the cluster ---- */

static void add_cluster(const struct accountant *accountant)
{
	const struct cluster_survey *cluster = accountant->cluster;
	const struct cluster_evidence *evidence = &accountant->evidence->cluster;
	const bool is_asked = probed_client_needs_cluster(accountant->client);
	const bool has_scenarios = is_asked || (accountant->probe->survey.joins_group &&
						!accountant->client->is_repeated && !cluster->obstacle);
	char *obstacle =
		cluster->obstacle ? text_format("it cannot run as several instances: %s", cluster->obstacle) : NULL;

	check_account_add(
		accountant->account,
		(struct check_entry){"cluster", "the cluster",
				     .demand = !has_scenarios ? DEMAND_NONE
							      : unless_selection(accountant, is_asked && obstacle
												     ? DEMAND_ERROR
												     : DEMAND_NONE),
				     .count = evidence->runs, .unit = "run",
				     .reason = obstacle        ? obstacle
					       : has_scenarios ? "no scenario probe-cluster-* was run"
							       : "it ran as one instance",
				     .failure = "the program cannot run as several instances",
				     .is_quiet = evidence->runs || (!is_asked && !cluster->has_run)});
	free(obstacle);
	if (cluster->is_limited_to_three)
		add_not_applicable(accountant, "five-nodes", "the scenarios that need more nodes",
				   "it does not run on five" ASSUMED);
	else if (has_scenarios && accountant->client->has_default_cluster)
		check_account_add(
			accountant->account,
			(struct check_entry){"five-nodes", .demand = unless_selection(accountant, DEMAND_NONE),
					     .count = evidence->runs_on_five, .unit = "run",
					     .reason = "no scenario with five nodes was run", .is_quiet = true});
}

/* The line of the cluster has its count. */
static void add_cluster_option(const struct accountant *accountant, struct check_entry entry)
{
	entry.demand = unless_cluster_left_out(accountant, DEMAND_ERROR);
	entry.is_quiet = entry.count || !accountant->evidence->cluster.runs;
	check_account_add(accountant->account, entry);
}

static void add_comparisons(const struct accountant *accountant)
{
	const struct probed_client *client = accountant->client;
	const struct cluster_evidence *evidence = &accountant->evidence->cluster;

	if (client->holders)
		add_cluster_option(
			accountant,
			(struct check_entry){
				client->holders == HOLDERS_ONE ? "holders-one" : "holders-all", "--holders",
				.count = evidence->runs_with_holders, .unit = "run",
				.reason =
					"no quorate partition had its instances, and no fault, for the grace period",
				.failure = "--holders was never checked"});
	if (client->agree)
		add_cluster_option(accountant,
				   (struct check_entry){
					   "agree", "--agree", .count = evidence->runs_with_agree, .unit = "run",
					   .reason = accountant->cluster->never_agrees
							     ? "even without a fault, its lines keep changing and "
							       "are never equal. Print a line at each change of the "
							       "state, and cut off a time stamp with --agree-until"
							     : "no instance with peers printed a line with that "
							       "text, and a state after it",
					   .failure = "--agree was never checked"});
}

/* ---- requests ---- */

/* --state has checked something if one of its two rules has. */
static void add_rule_of_states(const struct accountant *accountant, const char *rule, uint32_t readings,
			       const char *reason)
{
	const struct request_evidence *total = &accountant->evidence->cluster.requests;
	const bool has_checked = total->readings_compared || total->readings_with_owed_words;

	check_account_add(
		accountant->account,
		(struct check_entry){
			rule,
			.demand = unless_cluster_left_out(accountant, has_checked ? DEMAND_FAILURE : DEMAND_ERROR),
			.count = readings, .unit = "reading",
			.reason = accountant->cluster->is_broken ? "an instance crashes or loops without a fault"
								 : reason,
			.failure = "--state was never checked", .is_quiet = !accountant->evidence->cluster.runs});
}

static void add_states(const struct accountant *accountant, const struct cluster_cast *cast)
{
	const struct request_evidence *total = &accountant->evidence->cluster.requests;

	if (accountant->client->state && cast->is_served_by_one && !total->readings_compared &&
	    total->readings_with_owed_words)
		add_not_applicable(accountant, "disagree", NULL, "only one instance prints a state" ASSUMED);
	else if (accountant->client->state)
		add_rule_of_states(accountant, "disagree", total->readings_compared,
				   "no two instances printed a state together");
	if (!accountant->client->request || !accountant->client->state)
		check_account_add(accountant->account,
				  (struct check_entry){"lost-write", .reason = "it needs both --request and --state",
						       .is_quiet = !accountant->evidence->cluster.runs});
	else if (cast->lacks_words && !accountant->cluster->is_broken)
		add_not_applicable(
			accountant, "lost-write", NULL,
			cast->has_newest_words
				? "even without a fault, the states keep only the newest words" ASSUMED
				: "requests change the states, but these show no word, which is taken for a digest");
	else
		add_rule_of_states(accountant, "lost-write", total->readings_with_owed_words,
				   "no state was read while a word was owed");
}

static void add_copies(const struct accountant *accountant, const struct cluster_cast *cast)
{
	char copies[16];

	(void)snprintf(copies, sizeof copies, "%u", cast->copies);
	check_account_add_fact(accountant->account, "copies", cast->copies ? copies : "any");
	if (!cast->copies)
		check_account_add(accountant->account,
				  (struct check_entry){"applied-twice", .state = STATE_NOT_APPLICABLE,
						       .is_quiet = true,
						       .reason = "even without a fault, a state has some words more "
								 "often than others" ASSUMED});
	else
		check_account_add(
			accountant->account,
			(struct check_entry){"applied-twice",
					     .demand = unless_cluster_left_out(accountant, DEMAND_FAILURE),
					     .count = accountant->evidence->cluster.requests.readings_with_copies,
					     .unit = "reading", .reason = "no state had a word", .is_quiet = true});
}

/* The caller frees it. */
static char *describe_forgetting(const struct cluster_survey *cluster)
{
	static const char consequence[] = ", so the scenarios that cut the power of all nodes are left out";

	if (!cluster->shown_words)
		return text_format("after a reboot of all nodes it does not serve, as if it had lost its setup%s",
				   consequence);
	return text_format("a reboot of all nodes has erased %u of %u old words%s",
			   cluster->shown_words - cluster->surviving_words, cluster->shown_words, consequence);
}

static void add_power_loss(const struct accountant *accountant)
{
	const struct probed_client *client = accountant->client;
	const struct cluster_survey *cluster = accountant->cluster;
	const uint32_t readings = accountant->evidence->cluster.requests.readings_after_power_loss;
	struct check_entry entry = {
		"power-loss",
		"a power loss",
		.demand = unless_selection(accountant, client->is_durable ? DEMAND_ERROR : DEMAND_FAILURE),
		.count = readings,
		.unit = "reading",
		.reason = "no scenario probe-cluster-power-* has read a state after one",
		.failure = "--durable was never checked",
		.is_quiet = !readings && (is_selection(accountant->probe) || !accountant->evidence->cluster.runs)};
	char *forgetting = NULL;

	if (cluster->has_rebooted)
		check_account_add_fact(accountant->account, "keeps", keeps_name(cluster->keeps));
	if (cluster->has_rebooted && !cluster->keeps) {
		entry.state = STATE_NOT_APPLICABLE;
		entry.reason = forgetting = describe_forgetting(cluster);
		entry.is_quiet = true; /* the line of `keeps` has it */
	} else if (cluster->has_run && !cluster->has_rebooted && !cluster->is_broken) {
		entry.demand = DEMAND_NONE;
		entry.is_quiet = !client->state || cluster->casts->lacks_words; /* the line of lost-write says so */
		entry.reason =
			client->has_disks ? "it needs --state, and states that have every word" : NO_DISKS_TEXT;
	}
	check_account_add(accountant->account, entry);
	free(forgetting);
}

static void add_commands(const struct accountant *accountant)
{
	const struct probed_client *client = accountant->client;
	const struct cluster_survey *cluster = accountant->cluster;
	const struct cluster_cast *cast = &cluster->casts[CLUSTER_AS_GIVEN];

	if (client->request)
		add_cluster_option(accountant,
				   (struct check_entry){"requests", "--request",
							.count = accountant->evidence->cluster.requests.checks_made,
							.unit = "check",
							.reason = "no check found an undisturbed quorate majority",
							.failure = "--request was never checked"});
	add_states(accountant, cast);
	if (client->request)
		add_power_loss(accountant);
	if (!client->request || !cluster->has_run || cluster->is_broken)
		return;
	check_account_add_fact(accountant->account, "served_by",
			       cast->is_served_by_one || cluster->casts[CLUSTER_OF_FIVE].is_served_by_one ? "one"
													  : "all");
	if (client->state)
		check_account_add_fact(accountant->account, "has_requests", cast->lacks_words ? "false" : "true");
	if (client->state && !cast->lacks_words)
		add_copies(accountant, cast);
}

/* ---- the claims of the user's scenario ---- */

static void add_ignored_claim(struct check_account *account, const char *key)
{
	char *id = text_format("property:%s", key), *subject = text_format("the scenario's '%s'", key);

	if (!check_account_find(account, id))
		check_account_add(account, (struct check_entry){
						   id, subject, .demand = DEMAND_FAILURE,
						   .reason = "probe takes only its cluster and its programs. Check "
							     "that key with votesim run, and give probe a file "
							     "without it"});
	free(id);
	free(subject);
}

static void add_ignored_claims(struct check_account *account, const struct probed_client *client)
{
	const struct scenario *scenario = client->cluster;

#define ADD_PROPERTY(name, count, ...) \
	if (count)                     \
		add_ignored_claim(account, #name);
	SCENARIO_CHECKS(SKIP_ROW, ADD_PROPERTY)
#undef ADD_PROPERTY
	if (scenario->finding_count)
		add_ignored_claim(account, "findings");
	for (uint32_t i = 0; i < scenario->step_count; i++) {
		if (scenario->steps[i].always_after)
			add_ignored_claim(account, "always");
		if (scenario->steps[i].expect.at.line)
			add_ignored_claim(account, "expect");
	}
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		const struct scenario_program *program = &scenario->programs[i];
		const bool is_probed = program->grace_ns && programs_have_same_command(program, &client->program);

		if (program->checks_exits && !(is_probed && client->program.checks_exits))
			add_ignored_claim(account, "check_exits");
		else if (program->grace_ns && !(is_probed && client->program.grace_ns <= program->grace_ns))
			add_ignored_claim(account, "client_rules");
	}
}

/* ---- the whole ---- */

void probe_account_fill(struct check_account *account, const struct client_probe *probe)
{
	const struct accountant accountant = {account, probe, &probe->client, &probe->evidence,
					      &probe->survey.cluster};

	add_unrun_scenarios(&accountant);
	add_client_rules(&accountant);
	add_role(&accountant);
	add_cluster(&accountant);
	add_comparisons(&accountant);
	if (probed_client_has_commands(&probe->client))
		add_commands(&accountant);
	add_ignored_claims(account, &probe->client);
}
