#include "sim/probe/request_summary.h"

void request_summary_add(struct request_evidence *total, const struct request_evidence *of_run)
{
	total->sent += of_run->sent;
	total->acknowledged += of_run->acknowledged;
	total->checks_begun += of_run->checks_begun ? of_run->checks_begun : 1; /* each scenario ends with one */
	total->checks_made += of_run->checks_made;
	total->readings_compared += of_run->readings_compared;
	total->readings_with_owed_words += of_run->readings_with_owed_words;
}

const char *request_summary_missing(const struct request_evidence *total, const struct probed_client *client)
{
	if (client->request && !total->checks_made)
		return "--request was never checked";
	return client->state && !total->readings_compared && !total->readings_with_owed_words
		       ? "--state was never checked"
		       : NULL;
}

static void print_claims(FILE *to, const struct probed_client *client, const struct cluster_cast *cast)
{
	fprintf(to, "served_by: %s", cast->is_served_by_one ? "one" : "all");
	if (client->state)
		fprintf(to, ", has_requests: %s", cast->lacks_words ? "false" : "true");
}

static void print_requests(FILE *to, const struct request_evidence *total, const struct probed_client *client,
			   const struct cluster_survey *survey)
{
	const struct cluster_cast *cast = &survey->casts[CLUSTER_AS_GIVEN],
				  *of_five = &survey->casts[CLUSTER_OF_FIVE];

	fprintf(to, "  requests: %u sent, %u acknowledged", total->sent, total->acknowledged);
	if (!survey->is_broken) {
		fputs("; ", to);
		print_claims(to, client, cast);
	}
	if (of_five->is_served_by_one > cast->is_served_by_one || of_five->lacks_words > cast->lacks_words) {
		fputs("; on five nodes ", to);
		print_claims(to, client, of_five);
	}
	fputc('\n', to);
}

static void print_rule(FILE *to, const char *rule, uint32_t readings, const char *why_not)
{
	if (readings)
		fprintf(to, "  %s was checked in %u reading%s of the states\n", rule, readings,
			readings == 1 ? "" : "s");
	else
		fprintf(to, "  not checked: %s; %s\n", rule, why_not);
}

void request_summary_print(FILE *to, const struct request_evidence *total, const struct probed_client *client,
			   const struct cluster_survey *survey)
{
	const uint32_t skipped = total->checks_begun - total->checks_made;

	if (client->request)
		print_requests(to, total, client, survey);
	fprintf(to, "  checks: %u made, %u skipped%s\n", total->checks_made, skipped,
		!skipped        ? ""
		: client->setup ? " for lack of an undisturbed quorate majority that has kept its setup"
				: " for lack of an undisturbed quorate majority");
	if (client->state)
		print_rule(to, "disagree", total->readings_compared, "no two instances printed a state together");
	print_rule(to, "lost-write", total->readings_with_owed_words,
		   !client->request || !client->state ? "it needs both --request and --state"
		   : survey->is_broken                ? "an instance crashes or loops without a fault"
		   : survey->casts[CLUSTER_AS_GIVEN].lacks_words
			   ? "even without a fault, the states lack acknowledged words ($VOTESIM_REQUEST)"
			   : "no state was read while a word was owed");
}
