#include "sim/probe/cluster_evidence.h"

#include "sim/base/printable.h"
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
	request_summary_add(&evidence->requests, &shown->requests);
	evidence->runs_without_holder += lacks_holder(result);
	evidence->runs_with_holders += shown->holders_were_due;
	evidence->runs_with_agree += shown->agree_was_due;
	keep_longest(&evidence->failover, shown->longest_failover_ns, result->scenario);
	keep_longest(&evidence->overlap, shown->longest_overlap_ns, result->scenario);
}

const char *cluster_evidence_missing(const struct cluster_evidence *evidence, const struct probed_client *client,
				     const struct cluster_survey *survey, bool is_selection)
{
	if (is_selection && !evidence->runs)
		return NULL;
	if (survey->obstacle && (client->holders || client->agree))
		return "the program cannot run as several instances";
	if (client->holders && !evidence->runs_with_holders)
		return "--holders was never checked";
	if (client->agree && !evidence->runs_with_agree)
		return "--agree was never checked";
	return request_summary_missing(&evidence->requests, client);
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

static void print_checks(FILE *to, const struct cluster_evidence *evidence, const struct probed_client *client,
			 const struct cluster_survey *survey)
{
	fprintf(to, "  it ran on every node in %u run%s", evidence->runs, evidence->runs == 1 ? "" : "s");
	if (client->holders)
		fprintf(to, "; --holders was checked in %u", evidence->runs_with_holders);
	if (client->agree)
		fprintf(to, "; --agree was checked in %u", evidence->runs_with_agree);
	fputs(probed_client_needs_cluster(client)
		      ? "\n"
		      : ", because it joins a process group; --holders and --agree compare its instances\n",
	      to);
	if (probed_client_has_commands(client))
		request_summary_print(to, &evidence->requests, client, survey);
	if (client->holders == HOLDERS_ONE) {
		if (evidence->runs_without_holder)
			fprintf(to, "  longest failover: over the grace period, in %u run%s\n",
				evidence->runs_without_holder, evidence->runs_without_holder == 1 ? "" : "s");
		else
			print_longest(to, "failover", &evidence->failover, "");
		print_longest(to, "overlap", &evidence->overlap, "; the property 'exclusive' forbids any");
	}
	if (survey->never_agrees)
		fputs("  not checked: --agree; even without a fault, its lines keep changing and are never equal. "
		      "Print a line at each change of the state, and cut off a time stamp with --agree-until\n",
		      to);
	else if (client->agree && !evidence->runs_with_agree)
		fputs("  not checked: --agree; no instance with peers printed a line with that text, and a state "
		      "after it\n",
		      to);
}

void cluster_evidence_print(FILE *to, const struct cluster_evidence *evidence, const struct probed_client *client,
			    const struct cluster_survey *survey, const struct client_scenarios *scenarios)
{
	if (survey->obstacle) {
		fputs("  not checked: the cluster, because it cannot run as several instances: ", to);
		put_printable(to, survey->obstacle);
		fputc('\n', to);
	} else if (!evidence->runs) {
		fputs(survey->has_run || probed_client_needs_cluster(client)
			      ? "  not checked: the cluster; no scenario probe-cluster-* was run\n"
			      : "  it ran as one instance; --holders and --agree test an instance on every node\n",
		      to);
	} else {
		print_checks(to, evidence, client, survey);
	}
	if (survey->is_broken)
		fputs("  no fault was tried in the cluster, because an instance crashes or loops without one\n", to);
	if (scenarios->need_more_nodes)
		fprintf(to, "  left out: %u cluster scenarios that need more nodes%s\n", scenarios->need_more_nodes,
			survey->is_limited_to_three ? ", because it does not run on five" : "");
	if (scenarios->need_interception)
		fprintf(to, "  left out: %u cluster scenarios that need system call interception\n",
			scenarios->need_interception);
}
