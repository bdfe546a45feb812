#include "sim/command/run_changes.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/report/words/verdicts.h"

struct run_change {
	enum compared_build build;
	struct search_finding found;
	struct run_result run; /* only what its command needs */
};

static bool is_of_rule(const struct verdict *verdict)
{
	return verdict->kind == VERDICT_BREACH || verdict->kind == VERDICT_FINDING || verdict->kind == VERDICT_HAZARD;
}

static bool has_verdict(const struct run_result *result, const struct verdict *verdict)
{
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *each = &result->verdicts[i];

		if ((is_of_rule(each) ? is_of_rule(verdict) : each->kind == verdict->kind) &&
		    each->rule == verdict->rule && each->step == verdict->step && each->check == verdict->check &&
		    each->at.line == verdict->at.line &&
		    (!verdict_is_difference(verdict) || strcmp(each->came, verdict->came) == 0))
			return true;
	}
	return false;
}

static bool has_own_rule(const struct run_result *result, const struct run_result *other)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (is_of_rule(&result->verdicts[i]) && !has_verdict(other, &result->verdicts[i]))
			return true;
	return false;
}

static struct search_finding finding_of(const struct scenario *scenario, const struct verdict *verdict)
{
	struct search_finding found = {.rule = verdict->rule, .hazard = verdict->hazard, .verdict = *verdict};

	found.kind = verdict->kind == VERDICT_HAZARD ? FINDING_HAZARD
		     : is_of_rule(verdict)           ? FINDING_VIOLATION
						     : FINDING_EXPECTATION;
	if (found.kind == FINDING_EXPECTATION) {
		const size_t length = strlen(scenario->path);

		(void)snprintf(found.subject, sizeof found.subject, "%u %.64s", verdict->at.line,
			       scenario->path + (length > 64 ? length - 64 : 0));
	}
	return found;
}

/* A run counts once for each finding. */
static void add_change(struct run_changes *changes, uint32_t first, struct run_change change)
{
	for (uint32_t i = first; i < changes->count; i++)
		if (finding_same(&changes->list[i].found, &change.found) &&
		    changes->list[i].found.verdict.comparison == change.found.verdict.comparison)
			return;
	changes->list = doubled(changes->list, changes->count, sizeof change);
	changes->list[changes->count++] = change;
}

/* An expectation that fails beside a changed rule is a consequence, and gets no entry. */
static void add_result(struct run_changes *changes, enum compared_build build, const struct run_result *result,
		       const struct run_result *other)
{
	const bool has_cause = has_own_rule(result, other) || has_own_rule(other, result);
	const uint32_t first = changes->count;
	struct run_change change = {.build = build,
				    .run = {.scenario = result->scenario,
					    .seed = result->seed,
					    .plain = result->plain,
					    .strict = result->strict}};

	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *each = &result->verdicts[i];

		if (!is_of_rule(each) && (has_cause || !verdict_fails(each)))
			continue;
		change.found = finding_of(result->scenario, each);
		change.found.verdict.comparison |= has_verdict(other, each) ? 0 : VERDICT_IS_NEW;
		add_change(changes, first, change);
	}
	if (!result->stuck)
		return;
	change.found = (struct search_finding){.kind = FINDING_UNSETTLED,
					       .rule = UINT32_MAX,
					       .verdict.comparison = other->stuck ? 0 : VERDICT_IS_NEW};
	add_change(changes, first, change);
}

void run_changes_add(struct run_changes *changes, const struct run_result *base, const struct run_result *changed)
{
	add_result(changes, BASE_BUILD, base, changed);
	add_result(changes, CHANGED_BUILD, changed, base);
}

static void add_build(struct build_changes *entries, const struct run_changes *changes, enum compared_build build)
{
	for (const struct run_change *each = changes->list; each < changes->list + changes->count; each++) {
		const uint64_t size = (uint64_t)each->run.scenario->step_count << 32 | each->run.scenario->node_count;

		if (each->build == build)
			(void)build_changes_add(entries, (struct change_example){build, &each->found, 1, each, size});
	}
}

void run_changes_print(struct run_changes *changes)
{
	struct build_changes entries = {.unit = "run"};

	add_build(&entries, changes, CHANGED_BUILD);
	add_build(&entries, changes, BASE_BUILD);
	for (struct build_change *entry = entries.list; entry < entries.list + entries.count; entry++) {
		const struct run_change *change = entry->example;

		real_core_option_choose(build_change_side(entry));
		entry->headline = finding_headline(change->run.scenario, &change->found);
		entry->command = run_command_text(&change->run);
	}
	real_core_option_choose(BASE_BUILD);
	(void)build_changes_print(&entries, NULL);
	build_changes_free(&entries);
	free(changes->list);
}
