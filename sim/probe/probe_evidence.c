#include "sim/probe/probe_evidence.h"

#include "sim/judge/claims.h"
#include "sim/judge/rules.h"
#include "sim/probe/request_summary.h"
#include "sim/probe/scenario_template.h"

void probe_evidence_add(struct probe_evidence *evidence, const struct run_result *result, uint32_t flags)
{
	evidence->runs++;
	for (enum claim_kind kind = 0; kind < CLAIM_KIND_COUNT; kind++)
		for (uint64_t left = result->clients.tested_entries[kind]; left; left &= left - 1)
			evidence->runs_with_claim[kind][__builtin_ctzll(left)]++;
	cluster_evidence_add(&evidence->cluster, result);
	evidence->runs_giving_up += result->clients.has_given_up;
	evidence->runs_exiting_zero += result->clients.has_exited_zero;
	evidence->runs_with_exit += result->clients.exits > 0;
	evidence->losses += result->clients.losses;
	evidence->quorum_losses += result->clients.quorum_losses;
	evidence->printed_inactive |= result->clients.printed_until;
	evidence->runs_with_client_rules += result->clients.tested_claims >> CLAIM_CLIENT_RULES & 1u;
	evidence->runs_with_check_exits += result->clients.tested_claims >> CLAIM_CHECK_EXITS & 1u;
	evidence->runs_with_resume += result->exercised && result->exercised[RULE_NO_RESUME];
	if (flags & SHOWS_LASTING_QUORUM && !result->stuck)
		evidence->has_lasting_quorum = !result->clients.has_lacked_quorum;
	if (flags & SHOWS_ABSENT_NODE) {
		evidence->waits_for_node = result->clients.has_idled_incomplete;
		evidence->serves_without_node = result->clients.has_served_incomplete && !evidence->waits_for_node;
	}
	if (result->clients.slowest_release_ns > evidence->slowest_release_ns)
		evidence->slowest_release_ns = result->clients.slowest_release_ns;
	evidence->kept_roles += result->clients.kept_roles;
	evidence->is_interrupted |= result->interrupted;
	evidence->has_runaway |= run_has_runaway(result);
}

static void print_role(FILE *to, const struct probe_evidence *evidence)
{
	const unsigned long long ms = (evidence->slowest_release_ns + SCENARIO_MS - 1) / SCENARIO_MS;

	fprintf(to, "  it lost %scorosync %u time%s while it had the role, and ",
		evidence->quorum_losses ? "quorum or " : "", evidence->losses, evidence->losses == 1 ? "" : "s");
	if (evidence->kept_roles)
		fprintf(to, "kept the role after %u of these losses\n", evidence->kept_roles);
	else
		fprintf(to, "gave the role up within %llu.%03llu s\n", ms / 1000, ms % 1000);
}

static void print_exits(FILE *to, const char *how, uint32_t runs)
{
	if (runs)
		fprintf(to, "  it exited %s in %u run%s; --check-exits makes that a finding\n", how, runs,
			runs == 1 ? "" : "s");
}

void probe_evidence_print_statistics(FILE *to, const struct probe_evidence *evidence,
				     const struct probed_client *client, const struct check_account *account)
{
	if (!client->is_repeated)
		fprintf(to, "  it exited in %u of %u run%s\n", evidence->runs_with_exit, evidence->runs,
			evidence->runs == 1 ? "" : "s");
	if (evidence->losses)
		print_role(to, evidence);
	cluster_evidence_print_statistics(to, &evidence->cluster, client, account);
	check_account_print_counts(account, to);
}

void probe_evidence_print_limits(FILE *to, const struct probe_evidence *evidence, const struct probed_client *client,
				 const struct client_survey *survey, const struct check_account *account)
{
	if (evidence->is_interrupted)
		fputs("  probe was interrupted: the scenarios that it cut short count as failed, and later ones were "
		      "not run\n",
		      to);
	if (survey->polls_with_tools && !client->is_repeated)
		fputs("  it starts a tool again and again; later starts were treated as repetitions of the first\n",
		      to);
	if (!client->program.checks_exits && !client->is_repeated) {
		print_exits(to, "after a single CS_ERR_TRY_AGAIN", evidence->runs_giving_up);
		print_exits(to, "with status 0 after an error", evidence->runs_exiting_zero);
	}
	if (client->awaits_request)
		fputs("  it connects only at its first request, so each scenario sent requests to it\n", to);
	if (survey->processes.cached_descriptors)
		fprintf(to,
			"  its descriptors stop growing after %u more, which is taken for a cache and not for a "
			"leak\n",
			survey->processes.cached_descriptors);
	if (client->leads_on_last)
		fputs("  a lone instance ran on the last node, because it does not take the role on the first\n", to);
	if (!survey->cluster.has_run && !probed_client_needs_cluster(client))
		fputs("  it ran as one instance; --holders and --agree test an instance on every node\n", to);
	if (evidence->cluster.runs && !probed_client_needs_cluster(client))
		fputs("  it ran on every node, because it joins a process group; --holders and --agree compare its "
		      "instances\n",
		      to);
	if (evidence->cluster.runs && probed_client_has_commands(client))
		request_summary_print_limits(to, &evidence->cluster.requests, client, &survey->cluster, account);
	check_account_print_gaps(account, to);
}
