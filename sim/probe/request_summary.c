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
	total->readings_with_copies += of_run->readings_with_copies;
	total->readings_after_power_loss += of_run->readings_after_power_loss;
	total->readings_with_owed_words += of_run->readings_with_owed_words;
}

static void print_requests(FILE *to, const struct request_evidence *total, const struct check_account *account)
{
	const char *served_by = check_account_fact(account, "served_by");

	fprintf(to, "  requests: %u sent, %u acknowledged", total->sent, total->acknowledged);
	if (served_by)
		fprintf(to, "; served_by: %s", served_by);
	if (check_account_fact(account, "has_requests"))
		fprintf(to, ", has_requests: %s", check_account_fact(account, "has_requests"));
	if (served_by && strcmp(served_by, "one") == 0)
		fputs(" (some nodes refuse even without a fault, which is taken for its design)", to);
	fputc('\n', to);
}

static void print_promises(FILE *to, const struct check_account *account)
{
	const char *keeps = check_account_fact(account, "keeps"), *copies = check_account_fact(account, "copies");

	if (copies && strcmp(copies, "1") == 0)
		fputs("  copies: 1; no state may have a word twice\n", to);
	else if (copies && strcmp(copies, "any") == 0)
		fputs("  copies: any; a state may repeat a word\n", to);
	else if (copies)
		fprintf(to,
			"  copies: %s; even without a fault, a state has each word %s times, which is taken for its "
			"design\n",
			copies, copies);
	if (keeps)
		fprintf(to, "  keeps: %s; %s\n", keeps,
			strcmp(keeps, keeps_name(KEEPS_ACKNOWLEDGED)) == 0
				? "every write that is acknowledged with quorum must survive a power loss"
			: strcmp(keeps, keeps_name(KEEPS_CHECKED)) == 0
				? "a power loss may erase the writes of its last minute, but no older ones; "
				  "--durable "
				  "demands all"
				: "it is taken to promise no write after a power loss; --durable demands all");
}

void request_summary_print(FILE *to, const struct request_evidence *total, const struct probed_client *client,
			   const struct check_account *account)
{
	const uint32_t skipped = total->checks_begun - total->checks_made;

	if (client->request)
		print_requests(to, total, account);
	print_promises(to, account);
	fprintf(to, "  checks: %u made, %u skipped%s\n", total->checks_made, skipped,
		!skipped        ? ""
		: client->setup ? " for lack of an undisturbed quorate majority that has kept its setup"
				: " for lack of an undisturbed quorate majority");
}
