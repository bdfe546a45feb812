/*
 * A crash, a hang or a sanitizer's report is annotated at the innermost frame in the user's tree. Another finding is
 * annotated at the program's call that it is about. Source lines are looked up only here, so a green run pays nothing.
 */
#include "sim/report/formats/annotation_place.h"

#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/rules.h"
#include "sim/judge/sanitizer_rules.h"
#include "sim/programs/instrumented/symbolizer.h"
#include "sim/report/formats/repository.h"
#include "sim/report/words/failure_details.h"
#include "sim/scenario/program_clients.h"
#include "sim/stage/races/other_outcomes.h"
#include "sim/world/log_flags.h"

/* Takes "PATH:LINE", which may be NULL. False: CI could not show that file. */
static bool take_source_line(struct annotation_place *place, char *source)
{
	char *colon = source ? strrchr(source, ':') : NULL, *shown;
	bool is_in_tree;

	if (!colon) {
		free(source);
		return false;
	}
	*colon = '\0';
	shown = repository_path(source);
	is_in_tree = *shown != '/' && strncmp(shown, "../", 3) != 0 && access(source, R_OK) == 0;
	free(shown);
	if (is_in_tree)
		*place = (struct annotation_place){source, {.line = (uint32_t)strtoul(colon + 1, NULL, 10)}};
	else
		free(source);
	return is_in_tree;
}

/* Its frames are "#N FUNCTION at FILE:LINE". Those of a handler of the crash do not show its cause. */
static bool find_frame(struct annotation_place *place, const char *stack)
{
	if (strstr(stack, LOG_HANDLER_PART))
		stack = strstr(stack, LOG_HANDLER_PART);
	for (const char *at = stack; (at = strstr(at, " at "));) {
		char *name;
		bool is_found;

		at += strlen(" at ");
		name = text_format("%.*s", (int)strcspn(at, "\n"), at);
		is_found = take_source_line(place, symbolizer_full_source(name));
		free(name);
		if (is_found)
			return true;
	}
	return false;
}

static bool find_stack_frame(struct annotation_place *place, const struct run_result *result,
			     const struct verdict *verdict)
{
	char *stack = verdict_is_sanitizer_report(verdict) ? text_copy(verdict->came)
		      : verdict->programs[0]               ? failure_stack(result, verdict)
							   : NULL;
	const bool is_found = stack && find_frame(place, stack);

	free(stack);
	return is_found;
}

/* How a client tracks decides what it misses. Other findings name the call in their id, if there is one. */
static bool is_call_of_finding(const struct program_call_site *site, const struct verdict *verdict)
{
	const char *id = strchr(verdict->id, ':');
	char *function = text_format("%s_%s", client_library_name(site->library), verb_name(site->call));
	const bool is_named = id && strcmp(id + 1, function) == 0;

	free(function);
	return id && strstr(id, "quorum_") && verdict->rule != RULE_CLIENT_DEAF ? is_named
										: site->call == VERB_TRACKSTART;
}

/* The latest call that the finding is about, or else the latest of all. */
static bool find_call(struct annotation_place *place, const struct run_result *result, const struct verdict *verdict)
{
	const struct program_call_site *latest = NULL, *own = NULL;

	result = run_of_verdict(result, &verdict);
	for (uint32_t i = 0; i < result->accounts.site_count; i++) {
		const struct program_call_site *site = &result->accounts.sites[i];

		if (site->program != verdict->programs[0] - 1 || site->time_ns > verdict_moment_ns(verdict))
			continue;
		latest = site;
		own = is_call_of_finding(site, verdict) ? site : own;
	}
	latest = own ? own : latest;
	return latest && take_source_line(place, symbolizer_source_at(latest->module, latest->offset));
}

static bool is_client_rule(const struct verdict *verdict)
{
	return verdict->rule >= RULE_CLIENT_CRASH && verdict->rule <= RULE_EXIT_ZERO;
}

/* An expectation or a property that the user has written is best shown where it is written. */
static bool blames_program(const struct run_result *result, const struct verdict *verdict)
{
	return is_client_rule(verdict) ||
	       (*verdict->id && scenario_has_effect(result->scenario, TAG_EFFECT_ANNOTATES_PROGRAM));
}

struct annotation_place annotation_place_of(const struct run_result *result, const struct verdict *verdict)
{
	const bool is_of_program = verdict->programs[0] && blames_program(result, verdict);
	struct annotation_place place;

	if ((verdict_is_sanitizer_report(verdict) || verdict->warning == WARNING_PROGRAM_KILLED || is_of_program) &&
	    find_stack_frame(&place, result, verdict))
		return place;
	if (is_of_program && find_call(&place, result, verdict))
		return place;
	return (struct annotation_place){text_copy(scenario_path_at(result->scenario, verdict->at)), verdict->at};
}
