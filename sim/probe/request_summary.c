#include "sim/probe/request_summary.h"

#include <string.h>

#include "sim/stage/findings/probe_baseline.h"

void request_summary_add(struct request_evidence *total, const struct run_result *result)
{
	const struct request_evidence *of_run = &result->clients.requests;

	total->sent += of_run->sent;
	total->acknowledged += of_run->acknowledged;
	if (result->stuck) /* its last check was cut off, not skipped */
		total->checks_begun += of_run->checks_made;
	else /* each scenario ends with a check */
		total->checks_begun += of_run->checks_begun ? of_run->checks_begun : 1;
	total->checks_made += of_run->checks_made;
	total->readings_compared += of_run->readings_compared;
	total->readings_with_copies += of_run->readings_with_copies;
	total->readings_after_power_loss += of_run->readings_after_power_loss;
	total->readings_with_owed_words += of_run->readings_with_owed_words;
}

static bool has_fact(const struct check_account *account, const char *name, const char *value)
{
	return check_account_fact(account, name) && strcmp(check_account_fact(account, name), value) == 0;
}

void request_summary_print_statistics(FILE *to, const struct request_evidence *total,
				      const struct probed_client *client, const struct check_account *account)
{
	if (client->request) {
		fprintf(to, "  requests: %u sent, %u acknowledged", total->sent, total->acknowledged);
		for (uint32_t i = 0; i < account->fact_count; i++)
			fprintf(to, "%s %s: %s", i ? "," : ";", account->facts[i].name, account->facts[i].value);
		fputc('\n', to);
	}
	fprintf(to, "  checks: %u made, %u skipped\n", total->checks_made, total->checks_begun - total->checks_made);
}

static void print_keeps(FILE *to, const struct cluster_survey *survey)
{
	if (!survey->has_rebooted || survey->keeps == KEEPS_ACKNOWLEDGED)
		return;
	if (survey->snapshot_s)
		fprintf(to,
			"  keeps: " FACT_SNAPSHOTS
			"; a reboot erases its newer writes, which is taken for its design, so "
			"each power loss waits for %u s more\n",
			survey->snapshot_s);
	else if (survey->keeps == KEEPS_CHECKED)
		fputs("  keeps: checked; a power loss may erase the writes of its last minute, but no older ones; "
		      "--durable demands all\n",
		      to);
	else
		fputs("  keeps: nothing; the scenarios that cut the power of all nodes are left out\n", to);
}

void request_summary_print_limits(FILE *to, const struct request_evidence *total, const struct probed_client *client,
				  const struct cluster_survey *survey, const struct check_account *account)
{
	const uint32_t skipped = total->checks_begun - total->checks_made;
	const char *copies = check_account_fact(account, "copies");

	if (has_fact(account, "served_by", "one"))
		fputs("  served_by: one; some nodes refuse even without a fault, which is taken for its design\n",
		      to);
	if (copies && strcmp(copies, "1") != 0 && strcmp(copies, "any") != 0)
		fprintf(to,
			"  copies: %s; a state repeats words even without a fault, which is taken for its design\n",
			copies);
	print_keeps(to, survey);
	if (skipped)
		fprintf(to,
			"  %u of %u checks of the service skipped for lack of an undisturbed quorate majority%s\n",
			skipped, total->checks_begun, client->setup ? " that has kept its setup" : "");
}
