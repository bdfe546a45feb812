#include "sim/probe/request_survey.h"

#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/requests/request_evidence.h"
#include "sim/judge/rules.h"
#include "sim/scenario/request_keys.h"

#define WORD_ADVICE                                  \
	"Each request must write $" REQUEST_VARIABLE \
	": put the command in single quotes, and write $$ for $ in a variable of GitLab"

/* NULL: the run has none. */
static const struct verdict *find_violation(const struct run_result *result, enum rule_number rule)
{
	for (const struct verdict *each = result->verdicts; each && each < result->verdicts + result->verdict_count;
	     each++)
		if (each->rule == rule && each->faults_from_plus_one) /* not that of --agree */
			return each;
	return NULL;
}

/* A design would have shown in the longer run before the one on five nodes. */
static void explain_lost_words(const struct request_evidence *evidence, enum cluster_size size,
			       struct cluster_cast *cast)
{
	if (size != CLUSTER_AS_GIVEN || evidence->has_gap || evidence->has_outgrown_loss) {
		cast->fails_without_fault = true;
	} else if (evidence->has_words && evidence->bound && !evidence->has_shrunk && !cast->bound) {
		cast->bound = evidence->bound;
	} else {
		cast->bound = 0;
		cast->lacks_words = true;
		cast->has_newest_words = evidence->has_words;
	}
}

bool request_survey_weaken(const struct run_result *result, enum cluster_size size, struct cluster_cast *cast)
{
	const struct request_evidence *evidence = &result->clients.requests;
	const struct cluster_cast before = *cast;

	if (result->stuck || !evidence->acknowledged || find_violation(result, RULE_REQUEST_HANGS) ||
	    evidence_lacks_effect(evidence))
		return false;
	if (find_violation(result, RULE_REQUEST_FAILS)) {
		cast->fails_without_fault |= evidence_has_unsteady_service(evidence);
		cast->is_served_by_one |= !evidence_has_unsteady_service(evidence);
	}
	if (find_violation(result, RULE_LOST_WRITE))
		explain_lost_words(evidence, size, cast);
	return cast->is_served_by_one != before.is_served_by_one || cast->lacks_words != before.lacks_words ||
	       cast->bound != before.bound;
}

static char *describe_violation(const struct verdict *verdict, const char *advice)
{
	struct text_stream text;

	fputs("without any fault, ", text_open(&text));
	for (const char *at = verdict->came; *at; at++)
		fputs(*at != '\n' ? (char[]){*at, '\0'} : at[-1] == ':' ? " " : "; ", text.file);
	fprintf(text.file, ". %s", advice);
	return text_close(&text);
}

char *request_survey_obstacle(const struct run_result *result, const struct cluster_cast *cast)
{
	static const struct {
		enum rule_number rule;
		const char *advice;
	} violations[] = {
		{RULE_REQUEST_HANGS, "The command must exit by itself; --grace gives it more time"},
		{RULE_REQUEST_FAILS, "If the daemon must be prepared, pass --setup. If it must not start before its "
				     "cluster has formed, probe sh -c 'sleep 5; exec PROGRAM'"},
		{RULE_DISAGREE,
		 "--state must print only the replicated state, without times or the local node's name"},
	};
	const struct request_evidence *evidence = &result->clients.requests;
	const struct verdict *verdict;

	if (result->stuck)
		return text_copy(result->stuck);
	if (cast->fails_without_fault) /* the scenarios report that */
		return NULL;
	for (size_t i = 0; i < countof(violations); i++)
		if ((verdict = find_violation(result, violations[i].rule)))
			return describe_violation(verdict, violations[i].advice);
	if (!evidence->checks_made)
		return text_copy("without any fault, no check was possible: it needs quorum, and living instances on "
				 "most nodes");
	if (scenario_state_command(result->scenario) && !evidence->readings_with_lines)
		return text_copy("the state is always empty: --state must print it to standard output");
	if (evidence_lacks_effect(evidence))
		return text_copy("no acknowledged request has changed the state, so --state would check "
				 "nothing. " WORD_ADVICE);
	return NULL;
}

uint32_t request_survey_copies(const struct run_result *result)
{
	const struct request_evidence *evidence = &result->clients.requests;

	return evidence->fewest_copies == evidence->most_copies && evidence->most_copies <= COPIES_MAX
		       ? evidence->most_copies
		       : 0;
}

bool request_survey_conclude_digest(const struct run_result *result, struct cluster_survey *survey)
{
	const uint64_t digest = result->clients.requests.state_digest;
	const bool is_first = !survey->has_digest;

	if (result->not_executed || result->interrupted)
		survey->obstacle = text_copy(result->stuck);
	else if (!is_first && digest == survey->digest)
		survey->obstacle =
			text_copy("requests with other words give the same states, so --state would not "
				  "notice a lost write. " WORD_ADVICE ". The state must show the words, or a "
				  "digest of them");
	survey->digest = digest;
	survey->has_digest = true;
	return !is_first;
}

/* That run has also wiped all disks, so no daemon can show a word unless it has stored it elsewhere. */
static char *explain_shared_data(const struct run_result *result)
{
	const char *evidence = result->clients.requests.surviving_words
				       ? "its words are still there after the disks of all nodes were wiped"
				       : NULL;

	for (const struct verdict *each = result->verdicts; each && each < result->verdicts + result->verdict_count;
	     each++)
		if (each->warning == WARNING_SHARED_DATA)
			evidence = each->came;
	return evidence ? text_format("--durable would check nothing: %s [shared-data]. A power loss spares a "
				      "directory that allows no overlay: let the daemon keep its data below /var/lib",
				      evidence)
			: NULL;
}

/* Any other failure after the reboot stays a finding, such as a daemon that does not start, or loses an old word. */
static bool forgets_by_design(const struct run_result *result)
{
	const struct request_evidence *evidence = &result->clients.requests;

	if (evidence->shown_words)
		return !evidence->surviving_words;
	return result->scenario->requests->setup && !find_violation(result, RULE_NO_RESTART) &&
	       (find_violation(result, RULE_REQUEST_FAILS) || find_violation(result, RULE_REQUEST_HANGS));
}

/*
 * A daemon that keeps some words means to keep them. If it has lost only the newest, it may save its state now and then,
 * so the reboot is tried again later. If no wait helps, the loss is a finding. Returns whether there is another try.
 */
static bool awaits_snapshot(const struct request_evidence *evidence, struct cluster_survey *survey)
{
	static const uint32_t waits_s[] = {330, 930};

	if (evidence->shown_words && evidence->surviving_words == evidence->shown_words)
		return false;
	for (size_t i = 0; i < countof(waits_s); i++)
		if (waits_s[i] > survey->snapshot_s && evidence->surviving_words &&
		    !evidence->has_gap_after_power_loss) {
			survey->snapshot_s = waits_s[i];
			return true;
		}
	survey->snapshot_s = 0;
	return false;
}

static bool fails_beyond_forgetting(const struct run_result *result)
{
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *verdict = &result->verdicts[i];

		if ((verdict_fails(verdict) || verdict->warning) && verdict->rule != RULE_LOST_WRITE)
			return true;
	}
	return false;
}

bool request_survey_conclude_reboot(const struct run_result *result, struct cluster_survey *survey)
{
	survey->has_rebooted = true;
	survey->needs_reboot |= fails_beyond_forgetting(result);
	survey->shown_words = result->clients.requests.shown_words;
	if (result->not_executed || result->interrupted)
		survey->obstacle = text_copy(result->stuck);
	else if (survey->keeps == KEEPS_ACKNOWLEDGED)
		survey->obstacle = explain_shared_data(result);
	else if (!survey->snapshot_s && forgets_by_design(result))
		survey->keeps = KEEPS_NOTHING;
	else
		return !awaits_snapshot(&result->clients.requests, survey);
	return true;
}
