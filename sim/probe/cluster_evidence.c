#include "sim/probe/cluster_evidence.h"

#include "sim/judge/claims.h"
#include "sim/judge/rules.h"
#include "sim/probe/request_summary.h"

static void keep_longest(struct longest_time *longest, uint64_t ns, const struct scenario *scenario)
{
	if (ns > longest->ns)
		*longest = (struct longest_time){ns, scenario->name};
}

static bool lacks_holder(const struct run_result *result)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (result->verdicts[i].rule == RULE_NO_HOLDER)
			return true;
	return false;
}

void cluster_evidence_add(struct cluster_evidence *evidence, const struct run_result *result)
{
	const struct client_evidence *shown = &result->clients;

	if (!result->scenario->programs[PROBED_PROGRAM].instance_of)
		return;
	evidence->runs++;
	evidence->runs_on_five += probed_node_count(result->scenario) >= 5;
	request_summary_add(&evidence->requests, result);
	evidence->runs_with_burst += shown->requests.has_burst;
	evidence->runs_without_holder += lacks_holder(result);
	evidence->runs_with_holders += shown->tested_claims >> CLAIM_HOLDERS & 1u;
	evidence->runs_with_agree += shown->tested_claims >> CLAIM_AGREE & 1u;
	keep_longest(&evidence->failover, shown->longest_failover_ns, result->scenario);
	keep_longest(&evidence->overlap, shown->longest_overlap_ns, result->scenario);
}

static void print_longest(FILE *to, const char *what, const struct longest_time *longest, const char *advice)
{
	const unsigned long long ms = (longest->ns + SCENARIO_MS - 1) / SCENARIO_MS;

	if (longest->scenario)
		fprintf(to, "  longest %s: %llu.%03llu s, in %s%s\n", what, ms / 1000, ms % 1000, longest->scenario,
			advice);
	else
		fprintf(to, "  longest %s: none occurred\n", what);
}

void cluster_evidence_print_statistics(FILE *to, const struct cluster_evidence *evidence,
				       const struct probed_client *client, const struct check_account *account)
{
	if (!evidence->runs)
		return;
	fprintf(to, "  it ran on every node in %u run%s", evidence->runs, evidence->runs == 1 ? "" : "s");
	if (client->holders)
		fprintf(to, "; --holders was checked in %u", evidence->runs_with_holders);
	if (client->agree)
		fprintf(to, "; --agree was checked in %u", evidence->runs_with_agree);
	fputc('\n', to);
	if (probed_client_has_commands(client))
		request_summary_print_statistics(to, &evidence->requests, client, account);
	if (client->holders == HOLDERS_ONE) {
		if (evidence->runs_without_holder)
			fprintf(to, "  longest failover: over the grace period, in %u run%s\n",
				evidence->runs_without_holder, evidence->runs_without_holder == 1 ? "" : "s");
		else
			print_longest(to, "failover", &evidence->failover, "");
		print_longest(to, "overlap", &evidence->overlap, "; the property 'exclusive' forbids any");
	}
}
