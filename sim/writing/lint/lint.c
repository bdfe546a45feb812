/*
 * The warnings of a scenario: kept, sorted, and those that all variants share.
 */
#include "sim/writing/lint/lint.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/expect_keys.h"

static const char *const own_ids[LINT_OF_RUN] = {
	[LINT_NO_DESCRIPTION] = "no-description",
	[LINT_NAME_TWICE] = "name-twice",
	[LINT_EXPECTS_NOTHING] = "expects-nothing",
	[LINT_REPEATED] = "repeated-expectation",
	[LINT_UNREAD_TRACKER] = "unread-tracker",
	[LINT_UNUSED_CLIENT] = "unused-client",
	[LINT_IDLE_STEP] = "idle-step",
	[LINT_INERT_FAULT] = "inert-fault",
	[LINT_VACUOUS] = "vacuous",
};

const char *lint_id(enum lint_check check)
{
	return check < LINT_OF_RUN ? own_ids[check] : warning_id((enum warning_kind)(check - LINT_OF_RUN + 1));
}

bool lint_has(const struct lint *lint, enum lint_check check, struct position at)
{
	const uint32_t place[] = {check, at.line, at.column};

	return texts_contain(&lint->places, (const char *)place, sizeof place);
}

static void add_place(struct lint *lint, enum lint_check check, struct position at)
{
	const uint32_t place[] = {check, at.line, at.column};

	(void)texts_number(&lint->places, (const char *)place, sizeof place);
}

void lint_add(struct lint *lint, enum lint_check check, struct position at, const char *instead, const char *what,
	      ...)
{
	struct lint_warning *warning;
	va_list arguments;

	if (lint_has(lint, check, at))
		return;
	add_place(lint, check, at);
	lint->warnings = doubled(lint->warnings, lint->count, sizeof *lint->warnings);
	warning = &lint->warnings[lint->count++];
	*warning = (struct lint_warning){.check = check, .at = at};
	(void)snprintf(warning->instead, sizeof warning->instead, "%s", instead);
	va_start(arguments, what);
	vsnprintf(warning->what, sizeof warning->what, what, arguments);
	va_end(arguments);
}

static int by_place(const void *a, const void *b)
{
	const struct lint_warning *x = a, *y = b;

	if (x->at.line != y->at.line)
		return x->at.line < y->at.line ? -1 : 1;
	if (x->at.column != y->at.column)
		return x->at.column < y->at.column ? -1 : 1;
	return (x->check > y->check) - (x->check < y->check);
}

void lint_scenario(struct lint *lint, const struct scenario *scenario, const struct run_result *result)
{
	if (!scenario->description || !scenario->description[0])
		lint_add(lint, LINT_NO_DESCRIPTION, scenario->at, "describe in one sentence what the scenario shows",
			 "%s has no description", scenario->name);
	if (!scenario->finding_count && !scenario_checks_something(scenario, SCOPE_ANY))
		lint_add(lint, LINT_EXPECTS_NOTHING, scenario->at, "add an expect to the steps that matter",
			 "%s has no expectations: only the rules are checked", scenario->name);
	lint_expectations(lint, scenario);
	lint_clients(lint, scenario);
	lint_steps(lint, scenario);
	lint_settings(lint, scenario);
	lint_result(lint, scenario, result);
	if (lint->count)
		qsort(lint->warnings, lint->count, sizeof *lint->warnings, by_place);
}

void lint_keep_common(struct lint *lint, const struct lint *other)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < lint->count; i++)
		if (lint_has(other, lint->warnings[i].check, lint->warnings[i].at))
			lint->warnings[kept++] = lint->warnings[i];
	lint->count = kept;
	texts_free(&lint->places);
	for (uint32_t i = 0; i < kept; i++)
		add_place(lint, lint->warnings[i].check, lint->warnings[i].at);
}

void lint_free(struct lint *lint)
{
	free(lint->warnings);
	texts_free(&lint->places);
	*lint = (struct lint){0};
}
