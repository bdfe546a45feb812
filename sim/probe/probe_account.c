/*
 * probe derives its checks from the program, so a worse defect could switch a check off. Here each check is therefore
 * either counted, or excused by evidence of a design, or demanded in vain. A baseline stores the ids that were counted.
 * The demands are those of a whole probe; probe_selection.c lowers them for --only and --shard.
 */
#include "sim/probe/probe_account.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/probe/portable_command.h"
#include "sim/probe/probe_omissions.h"
#include "sim/probe/request_survey.h"
#include "sim/probe/scenario_template.h"
#include "sim/stage/findings/probe_baseline.h"
#include "sim/world/program_event.h"

#define ASSUMED ", which is taken for its design"

struct accountant {
	struct check_account *account;
	const struct client_probe *probe;
	const struct probed_client *client;
	const struct probe_evidence *evidence;
	const struct cluster_survey *cluster;
};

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
					     .demand = is_cut_short(probe) ? DEMAND_ERROR : DEMAND_NONE,
					     .reason = reason,
					     .failure = "a known finding kept the other scenarios from running"});
}

static void add_client_rules(const struct accountant *accountant)
{
	const struct probe_evidence *evidence = accountant->evidence;
	const bool is_tool = accountant->client->is_repeated;

	check_account_add(accountant->account,
			  (struct check_entry){"client-rules", "the rules for clients", .demand = DEMAND_FAILURE,
					       .count = evidence->runs_with_client_rules, .unit = "run",
					       .reason = "its grace period never ran out after a change",
					       .checked_by = IS_ANY});
	if (is_tool)
		add_not_applicable(accountant, "early-exit", NULL,
				   "it exits with 0 by itself, or at the end of its standard input: as a tool, it "
				   "was started again every " TOOL_PAUSE_S " s");
	else
		check_account_add(accountant->account,
				  (struct check_entry){"early-exit", .count = evidence->runs, .unit = "run",
						       .reason = "nothing was run", .checked_by = IS_ANY});
	if (!accountant->client->program.checks_exits)
		return;
	check_account_add(accountant->account,
			  (struct check_entry){
				  "check-exits", "--check-exits", .demand = is_tool ? DEMAND_ERROR : DEMAND_FAILURE,
				  .count = is_tool ? 0 : evidence->runs_with_check_exits, .unit = "run",
				  .reason = is_tool ? "a tool always exits"
						    : "no call of it has failed, and it has never lost corosync",
				  .failure = "--check-exits cannot check a tool, which always exits",
				  .checked_by = is_tool ? 0 : IS_ANY});
}

/* Nobody asks for a sanitizer but the build, so only a baseline can miss one. */
static void add_sanitizers(const struct accountant *accountant)
{
	for (uint32_t i = 0; i < SANITIZER_COUNT; i++)
		if (accountant->probe->survey.sanitizers >> i & 1)
			check_account_add(accountant->account,
					  (struct check_entry){sanitizer_name(i), .count = accountant->evidence->runs,
							       .unit = "run", .reason = "nothing was run",
							       .checked_by = IS_ANY});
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
				id, subject, .demand = DEMAND_FAILURE, .count = evidence->quorum_losses,
				.unit = "case",
				.reason = "no run took quorum from a running corosync while it had the role",
				.checked_by = IS_ANY});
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
	check_account_add(accountant->account,
			  (struct check_entry){"no-resume", resumes, .demand = DEMAND_FAILURE,
					       .count = evidence->runs_with_resume, .unit = "run",
					       .reason = "it never ran for the grace period in a complete cluster",
					       .checked_by = IS_ANY});
	if (evidence->waits_for_node)
		add_not_applicable(accountant, "absent-node", absent,
				   "with quorum, it stayed idle until all nodes had joined" ASSUMED);
	else /* in some clusters, quorum itself waits for all nodes */
		check_account_add(
			accountant->account,
			(struct check_entry){"absent-node", absent, .count = evidence->serves_without_node,
					     .unit = "run",
					     .reason = "it never ran with quorum before all nodes had started",
					     .checked_by = SHOWS_ABSENT_NODE});
}

static void add_role(const struct accountant *accountant)
{
	if (!accountant->client->active) {
		check_account_add(
			accountant->account,
			(struct check_entry){"needs-quorum", "what it does with a callback",
					     .reason = "--active and --inactive name the lines that show it"});
		return;
	}
	check_account_add(
		accountant->account,
		(struct check_entry){"needs-quorum", "whether it gives up its role", .demand = DEMAND_ERROR,
				     .count = accountant->evidence->losses, .unit = "case",
				     .reason = "it never held the role at a loss that outlasted the grace period",
				     .failure = "the role of --active was never tested", .checked_by = IS_ANY});
	add_quorum_losses(accountant);
	add_resuming(accountant);
}

/* ---- the cluster ---- */

/*
 * A program that joins a group fails if it exits when a peer leaves, so it must not pass if it exits when a peer comes.
 * But on a host without namespaces, its instances may only conflict over a port or a file.
 */
static enum check_demand demand_of_cluster(const struct accountant *accountant)
{
	if (probed_client_needs_cluster(accountant->client))
		return DEMAND_ERROR;
	return accountant->cluster->obstacle && accountant->client->has_isolation ? DEMAND_FAILURE : DEMAND_NONE;
}

static void add_cluster(const struct accountant *accountant)
{
	const struct cluster_survey *cluster = accountant->cluster;
	const struct cluster_evidence *evidence = &accountant->evidence->cluster;
	struct check_entry entry = {"cluster",
				    "the cluster",
				    .demand = demand_of_cluster(accountant),
				    .count = evidence->runs,
				    .unit = "run",
				    .reason = "no scenario probe-cluster-* was run",
				    .failure = "the program cannot run as several instances",
				    .checked_by = ON_ALL_NODES};
	char *obstacle = NULL;

	if (!probed_client_wants_cluster(accountant->client, &accountant->probe->survey)) {
		check_account_add(accountant->account,
				  (struct check_entry){entry.id, entry.subject, .reason = "it ran as one instance",
						       .is_summarized = true});
		return;
	}
	if (cluster->obstacle)
		entry.reason = obstacle = text_format("it cannot run as several instances: %s", cluster->obstacle);
	if (cluster->obstacle && !probe_selects_cluster(accountant->client, accountant->probe->selection.only)) {
		entry.demand = DEMAND_NONE; /* It still explains why -o has written no cluster scenario. */
		entry.checked_by = 0;
	}
	check_account_add(accountant->account, entry);
	free(obstacle);
	if (cluster->is_limited_to_three)
		add_not_applicable(accountant, "five-nodes", "the scenarios that need more nodes",
				   "it does not run on five" ASSUMED);
	else if (!cluster->obstacle && accountant->client->has_default_cluster)
		check_account_add(accountant->account,
				  (struct check_entry){"five-nodes", .count = evidence->runs_on_five, .unit = "run",
						       .reason = "no scenario with five nodes was run",
						       .checked_by = HAS_FIVE_NODES});
}

/* The line of the cluster has its count. */
static void add_cluster_option(const struct accountant *accountant, struct check_entry entry)
{
	entry.demand = DEMAND_ERROR;
	entry.checked_by = ON_ALL_NODES;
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

	check_account_add(accountant->account,
			  (struct check_entry){rule, .demand = has_checked ? DEMAND_FAILURE : DEMAND_ERROR,
					       .count = readings, .unit = "reading",
					       .reason = accountant->cluster->is_broken
								 ? "an instance crashes or loops without a fault"
								 : reason,
					       .failure = "--state was never checked", .checked_by = ON_ALL_NODES,
					       .shows_count = true});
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
		check_account_add(
			accountant->account,
			(struct check_entry){"lost-write", .reason = "it needs both --request and --state"});
	else if (cast->lacks_words && !accountant->cluster->is_broken)
		add_not_applicable(
			accountant, "lost-write", NULL,
			cast->has_newest_words
				? "even without a fault, the states drop their oldest words, and have no fixed "
				  "size" ASSUMED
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
		add_not_applicable(accountant, "applied-twice", NULL,
				   "even without a fault, a state has some words more often than others" ASSUMED);
	else
		check_account_add(
			accountant->account,
			(struct check_entry){"applied-twice", .demand = DEMAND_FAILURE,
					     .count = accountant->evidence->cluster.requests.readings_with_copies,
					     .unit = "reading", .reason = "no state had a word",
					     .checked_by = ON_ALL_NODES});
}

/* Its words are owed only as long as they fit. */
static void add_bound(const struct accountant *accountant, const struct cluster_cast *cast)
{
	char *reason =
		text_format("even without a fault, the states keep only the newest %u items" ASSUMED, cast->bound);

	add_not_applicable(accountant, "lost-write:displaced", "lost-write for the older words", reason);
	free(reason);
}

static void add_power_loss(const struct accountant *accountant)
{
	const struct probed_client *client = accountant->client;
	const struct cluster_survey *cluster = accountant->cluster;
	struct check_entry entry = {"power-loss",
				    "a power loss",
				    .demand = client->is_durable ? DEMAND_ERROR : DEMAND_FAILURE,
				    .count = accountant->evidence->cluster.requests.readings_after_power_loss,
				    .unit = "reading",
				    .reason = "no scenario probe-cluster-power-* has read a state after one",
				    .failure = "--durable was never checked",
				    .checked_by = TESTS_DISKS,
				    .shows_count = true};

	if (cluster->has_rebooted)
		check_account_add_fact(accountant->account, "keeps",
				       cluster->snapshot_s ? FACT_SNAPSHOTS : keeps_name(cluster->keeps));
	if (cluster->has_rebooted && !cluster->keeps) {
		entry.state = STATE_NOT_APPLICABLE;
		entry.reason = cluster->shown_words
				       ? "a reboot of all nodes erases all words, so it promises no write"
				       : "after a reboot of all nodes it does not serve, as if it had "
					 "lost its setup";
	} else if (cluster->has_run && !cluster->has_rebooted && !cluster->is_broken) {
		entry.demand = DEMAND_NONE;
		entry.checked_by = 0;
		entry.reason = client->has_disks ? "it needs --state, and states that show the words" : NO_DISKS_TEXT;
	}
	check_account_add(accountant->account, entry);
}

static void add_commands(const struct accountant *accountant)
{
	const struct probed_client *client = accountant->client;
	const struct cluster_survey *cluster = accountant->cluster;
	const struct cluster_cast *cast = &cluster->casts[CLUSTER_AS_GIVEN];
	const struct cluster_evidence *evidence = &accountant->evidence->cluster;

	if (client->request)
		add_cluster_option(accountant,
				   (struct check_entry){"requests", "--request",
							.count = evidence->requests.checks_made, .unit = "check",
							.reason = "no check found an undisturbed quorate majority",
							.failure = "--request was never checked"});
	add_states(accountant, cast);
	if (!client->request)
		return;
	add_power_loss(accountant);
	check_account_add(accountant->account,
			  (struct check_entry){"burst", "concurrent requests", .demand = DEMAND_FAILURE,
					       .count = evidence->runs_with_burst, .unit = "run",
					       .reason = "it has not acknowledged two requests of the burst",
					       .checked_by = SENDS_BURST});
	if (!cluster->has_run || cluster->is_broken)
		return;
	check_account_add_fact(accountant->account, "served_by",
			       cast->is_served_by_one || cluster->casts[CLUSTER_OF_FIVE].is_served_by_one ? "one"
													  : "all");
	if (!client->state)
		return;
	check_account_add_fact(accountant->account, "has_requests",
			       cast->lacks_words ? "false"
			       : cast->bound     ? FACT_NEWEST
						 : "true");
	if (cast->bound)
		add_bound(accountant, cast);
	if (!cast->lacks_words)
		add_copies(accountant, cast);
}

/* ---- the other properties of the file ---- */

static void add_declared_claim(const struct accountant *accountant, const struct declared_claim *claim)
{
	const struct probe_evidence *evidence = accountant->evidence;
	const bool is_never = claim->kind == CLAIM_KIND_COUNT;
	const bool is_of_cluster =
		!is_never && claim->kind != CLAIM_NEEDS_QUORUM && accountant->probe->declared.needs_cluster;
	char *id = text_format("%s:%u", claim->key, is_never ? 1 : claim->number + 1);
	char *subject = text_format("'%s' on line %u", claim->key, claim->at.line);

	if (!check_account_find(accountant->account, id))
		check_account_add(
			accountant->account,
			(struct check_entry){
				id, subject, .demand = DEMAND_FAILURE,
				.count = is_never ? evidence->runs
						  : evidence->runs_with_claim[claim->kind][claim->number % 64],
				.unit = "run", .reason = "it came due in no run: compare its texts with the output",
				.checked_by = is_of_cluster ? ON_ALL_NODES : IS_ANY});
	free(subject);
	free(id);
}

/* ---- the whole ---- */

void probe_account_fill(struct check_account *account, const struct client_probe *probe,
			const struct probe_evidence *evidence)
{
	const struct accountant accountant = {account, probe, &probe->client, evidence, &probe->survey.cluster};

	add_unrun_scenarios(&accountant);
	add_client_rules(&accountant);
	add_sanitizers(&accountant);
	add_role(&accountant);
	add_cluster(&accountant);
	add_comparisons(&accountant);
	if (probed_client_has_commands(&probe->client))
		add_commands(&accountant);
	for (uint32_t i = 0; i < probe->declared.count; i++)
		if (probe->declared.list[i].use == CLAIM_IS_ADDED)
			add_declared_claim(&accountant, &probe->declared.list[i]);
	probe_omissions_add(account, probe);
}
