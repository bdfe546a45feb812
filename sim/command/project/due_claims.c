/*
 * A property of a base need not come due in each scenario. If it came due in none, and not in probe either, nothing has
 * checked it: a renamed log line would pass unnoticed. A property is the same in two scenarios if it has the same place.
 */
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/command/commands.h"
#include "sim/command/project/project_job.h"
#include "sim/judge/claims.h"
#include "sim/scenario/request_keys.h"
#include "sim/scenario/tags.h"

struct due_claim {
	const char *key, *path;
	struct position at;
	bool is_due;
};

struct claim_tally {
	struct texts places; /* numbered like the list */
	struct due_claim *list;
};

static void add_claim(struct claim_tally *tally, const struct scenario *scenario, const char *key, struct position at,
		      bool is_due)
{
	const char *path = scenario_path_at(scenario, at);
	char *real = realpath(path, NULL);
	char *place = text_format("%s %u %u %s", key, at.line, position_column(at), real ? real : path);
	const uint32_t count = tally->places.count, number = texts_number(&tally->places, place, strlen(place));

	if (number == count) {
		tally->list = doubled(tally->list, count, sizeof *tally->list);
		tally->list[number] = (struct due_claim){key, path, at, false};
	}
	tally->list[number].is_due |= is_due;
	free(place);
	free(real);
}

static void add_if_made(struct claim_tally *tally, const struct run_result *run, const char *key, struct position at,
			enum claim_kind kind, uint32_t number)
{
	if (claim_is_made(run->scenario, kind, number) && claim_is_inherited(run->scenario, kind, number))
		add_claim(tally, run->scenario, key, at, run->clients.tested_entries[kind] >> number % 64 & 1);
}

static void add_program_claims(struct claim_tally *tally, const struct run_result *run)
{
	const struct scenario *scenario = run->scenario;
	const struct agreement *state = scenario_state_command(scenario);

	for (uint32_t i = 0; i < scenario->quorum_need_count; i++) {
		add_if_made(tally, run, "needs_quorum", scenario->quorum_needs[i].role.at, CLAIM_NEEDS_QUORUM, i);
		add_if_made(tally, run, "holders", scenario->quorum_needs[i].role.at, CLAIM_HOLDERS, i);
	}
	for (uint32_t i = 0; i < scenario->role_count; i++)
		add_if_made(tally, run, "exclusive", scenario->roles[i].at, CLAIM_EXCLUSIVE, i);
	for (uint32_t i = 0; i < scenario->agreement_count; i++)
		add_if_made(tally, run, "agree", scenario->agreements[i].at, CLAIM_AGREE, i);
	if (state)
		add_if_made(tally, run, "agree", state->at, CLAIM_REQUESTS, 0);
	if (scenario->requests)
		add_if_made(tally, run, "requests", scenario->requests->at, CLAIM_REQUESTS, state != NULL);
	if (scenario->progress)
		add_if_made(tally, run, "progress", scenario->progress->at, CLAIM_PROGRESS, 0);
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		add_if_made(tally, run, "client_rules", scenario->programs[i].at, CLAIM_CLIENT_RULES, i);
		add_if_made(tally, run, "check_exits", scenario->programs[i].at, CLAIM_CHECK_EXITS, i);
	}
	if (scenario->never_count && scenario_inherits(scenario, "never"))
		add_claim(tally, scenario, "never", scenario->never->at, true);
}

static void add_run(struct claim_tally *tally, const struct run_result *run)
{
	const struct scenario *scenario = run->scenario;
	const struct sometimes *sometimes = scenario_sometimes(scenario);

	if (!scenario->inherited.count)
		return;
	add_program_claims(tally, run);
	if (scenario_inherits(scenario, "always"))
		add_claim(tally, scenario, "always", scenario_always(scenario)->at, scenario->step_count > 1);
	for (uint32_t i = 0; scenario_inherits(scenario, "sometimes") && i < sometimes->count; i++)
		add_claim(tally, scenario, "sometimes", sometimes->conditions[i].at, run->sometimes >> i & 1);
}

/* probe's account has demanded each property that it does not ignore. */
static void add_probed(struct claim_tally *tally, const struct client_probe *probe)
{
	const struct declared_claims *claims = &probe->declared;

	for (uint32_t i = 0; i < claims->count; i++)
		if (claims->list[i].use != CLAIM_IS_IGNORED)
			add_claim(tally, claims->scenario, claims->list[i].key, claims->list[i].at, true);
	if (claims->need && claims->need->holders)
		add_claim(tally, claims->scenario, "holders", claims->need->role.at, true);
}

static void fail_claim(struct project_job *job, struct due_claim claim, const char *reason)
{
	struct job_failure failure = {JOB_NOT_CHECKED, .path = claim.path};

	(void)snprintf(failure.name, sizeof failure.name, "%s on line %u comes due", claim.key, claim.at.line);
	failure.message = text_format("%s:%u:%u: %s %s", claim.path, claim.at.line, position_column(claim.at),
				      claim.key, reason);
	print_escaped_line(stderr, "%s", failure.message);
	job_outputs_fail(&job->outputs, failure, NULL);
}

static bool has_key(const struct claim_tally *tally, const char *key)
{
	for (uint32_t i = 0; i < tally->places.count; i++)
		if (strcmp(tally->list[i].key, key) == 0)
			return true;
	return false;
}

static bool is_accepted(const struct known_ids *known)
{
	for (uint32_t i = 0; i < known->finding_count; i++)
		if (strcmp(known->findings[i], warning_id(WARNING_CANNOT_FAIL)) == 0)
			return true;
	return false;
}

void due_claims_check(struct project_job *job)
{
	const struct job_part *part = &job->parts[PART_SCENARIOS];
	const struct placed_texts keys = job->project.project && !job->has_inputs ? job->project.project->properties
										  : (struct placed_texts){0};
	struct claim_tally tally = {0};

	if (is_accepted(&part->command.known))
		return;
	add_probed(&tally, &job->probe.probe);
	for (uint32_t i = part->first_result; i < part->end_result; i++)
		add_run(&tally, &job->outputs.results.runs[i]);
	for (uint32_t i = 0; i < tally.places.count; i++)
		if (!tally.list[i].is_due)
			fail_claim(job, tally.list[i],
				   "came due in no run: compare it with what the runs show, or add a scenario that "
				   "tests it");
	for (uint32_t i = 0; i < keys.count; i++)
		if (!has_key(&tally, keys.list[i].text))
			fail_claim(job, (struct due_claim){keys.list[i].text, PROJECT_FILE, keys.list[i].at, false},
				   "came due in no run, because no scenario inherits it: add 'extends' to one");
	texts_free(&tally.places);
	free(tally.list);
}
