#include "sim/probe/request_summary.h"

#include <string.h>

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
	total->readings_with_owed_words += of_run->readings_with_owed_words;
}

static void print_requests(FILE *to, const struct request_evidence *total, const struct check_account *account)
{
	const char *served_by = check_account_fact(account, "served_by");

	fprintf(to, "  requests: %u sent, %u acknowledged", total->sent, total->acknowledged);
	for (uint32_t i = 0; i < account->fact_count; i++)
		fprintf(to, "%s %s: %s", i ? "," : ";", account->facts[i].name, account->facts[i].value);
	if (served_by && strcmp(served_by, "one") == 0)
		fputs(" (some nodes refuse even without a fault, which is taken for its design)", to);
	fputc('\n', to);
}

void request_summary_print(FILE *to, const struct request_evidence *total, const struct probed_client *client,
			   const struct check_account *account)
{
	const uint32_t skipped = total->checks_begun - total->checks_made;

	if (client->request)
		print_requests(to, total, account);
	fprintf(to, "  checks: %u made, %u skipped%s\n", total->checks_made, skipped,
		!skipped        ? ""
		: client->setup ? " for lack of an undisturbed quorate majority that has kept its setup"
				: " for lack of an undisturbed quorate majority");
}
