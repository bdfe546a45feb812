#include "sim/judge/warn_expectations.h"

#include <stdarg.h>
#include <stdio.h>

#include "sim/judge/judge.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/tags.h"

#define REFUSALS_CHECKED 32u /* of one step: the bits of check.refused_bits */

struct finder {
	const struct scenario *scenario;
	weakness_report *report;
	void *ctx;
	uint32_t step;
};

__attribute__((format(printf, 5, 6))) static void found(const struct finder *finder, enum warning_kind kind,
							struct position at, const char *fix, const char *format, ...)
{
	char what[400];
	va_list arguments;

	va_start(arguments, format);
	(void)vsnprintf(what, sizeof what, format, arguments);
	va_end(arguments);
	finder->report(finder->ctx, &(struct weakness){kind, finder->step, at, what, fix});
}

static bool is_repetition(const struct step *step)
{
	for (const struct round *round = step->round; round; round = round->of->outer)
		if (round->number > 1)
			return true;
	return false;
}

/* ---- expectations that compare nothing ---- */

static void find_empty_parts(const struct finder *finder, const struct expectation *expect)
{
	const struct scenario *scenario = finder->scenario;
	char id[NODE_ROOM];

	for (uint32_t i = 0; i < expect->callbacks_count; i++)
		if (expect->callbacks[i].key != EXPECT_CALLBACKS && !expect->callbacks[i].count &&
		    !expect->callbacks[i].is_exception)
			found(finder, WARNING_EMPTY_EXPECTATION, expect->callbacks[i].at,
			      "use callbacks to expect none, or list the callbacks",
			      "%s of %s is empty, so it always passes", expect_key_name(expect->callbacks[i].key),
			      scenario->clients[expect->callbacks[i].client].name);
	for (uint32_t i = 0; i < expect->info_count; i++)
		if (!expect->info[i].given)
			found(finder, WARNING_EMPTY_EXPECTATION, expect->info[i].at, "list the fields to compare",
			      "info of node %s has no fields", node_called(scenario, expect->info[i].node, id));
	for (uint32_t i = 0; i < expect->output_count; i++)
		if (!expect->outputs[i].count)
			found(finder, WARNING_EMPTY_EXPECTATION, expect->outputs[i].at,
			      "list the lines that must be printed, or remove it",
			      "an empty output passes whatever is printed");
	for (uint32_t i = 0; i < expect->output_exclude_count; i++)
		if (!expect->output_excludes[i].count)
			found(finder, WARNING_EMPTY_EXPECTATION, expect->output_excludes[i].at,
			      "list the texts that must not be printed, or remove it",
			      "an empty output_exclude passes whatever is printed");
	if (expect->reply.at.line && !check_compares_reply(&expect->reply))
		found(finder, WARNING_EMPTY_EXPECTATION, expect->reply.at, "specify the error, for example CS_OK",
		      "reply specifies neither an error nor a field");
}

static void find_impossible_exclusions(const struct finder *finder, const struct callbacks_expected *expected)
{
	const struct scenario_client *client = &finder->scenario->clients[expected->client];

	for (uint32_t i = 0; expected->key == EXPECT_CALLBACKS_EXCLUDE && i < expected->count; i++)
		if (!(client->callbacks & 1u << expected->patterns[i].kind))
			found(finder, WARNING_CANNOT_FAIL, expected->patterns[i].at,
			      "add it to the client's 'callbacks', or remove it",
			      "callbacks_exclude cannot fail: client %s has no %s callback", client->name,
			      callback_name(expected->patterns[i].kind));
}

/* A node is a member of each ring that it reports. Several clients may share the pattern. */
static bool lists_own_node(const struct scenario *scenario, const struct expectation *expect,
			   const struct callbacks_expected *expected, const struct callback_pattern *pattern)
{
	for (const struct callbacks_expected *other = expect->callbacks;
	     other < expect->callbacks + expect->callbacks_count; other++)
		for (uint32_t i = 0; other->at.line == expected->at.line && other->at.column == expected->at.column &&
				     i < pattern->count;
		     i++)
			if (pattern->entries[i].nodeid ==
			    scenario->nodes[scenario->clients[other->client].node].nodeid)
				return true;
	return false;
}

static void find_impossible_members(const struct finder *finder, const struct expectation *expect,
				    const struct callbacks_expected *expected)
{
	for (uint32_t i = 0; expected->key == EXPECT_CALLBACKS_EXCLUDE && i < expected->count; i++)
		if (expected->patterns[i].given & PATTERN_MEMBERS && expected->patterns[i].count &&
		    !lists_own_node(finder->scenario, expect, expected, &expected->patterns[i]))
			found(finder, WARNING_CANNOT_FAIL, expected->patterns[i].at,
			      "list the whole membership, or exclude one node's state, as in 'quorum: {nodes: {3: "
			      "member}}'",
			      "callbacks_exclude cannot fail: 'members' is the whole list, which always has the node "
			      "of client %s",
			      finder->scenario->clients[expected->client].name);
}

static void find_in_expectation(const struct finder *finder, const struct expectation *expect)
{
	if (!expect || !expect->at.line || expect->has_empty_values)
		return;
	if (!expect_total(expect, 0) && !expect->always)
		found(finder, WARNING_EMPTY_EXPECTATION, expect->at, "add an expectation, or remove it",
		      "expect has nothing to compare");
	find_empty_parts(finder, expect);
	for (uint32_t i = 0; i < expect->callbacks_count; i++) {
		find_impossible_exclusions(finder, &expect->callbacks[i]);
		find_impossible_members(finder, expect, &expect->callbacks[i]);
	}
	if (expect->has_split_brain && !expect->split_brain && finder->scenario->node_count == 1)
		found(finder, WARNING_CANNOT_FAIL, expect->split_brain_at, "remove it",
		      "a single node cannot have a split brain");
	if (expect->refused_count > REFUSALS_CHECKED)
		found(finder, WARNING_CANNOT_FAIL, expect->refused[REFUSALS_CHECKED].at,
		      "start the other nodes in another step", "refused checks only the first %u nodes of a step",
		      REFUSALS_CHECKED);
	find_in_expectation(finder, expect->always);
}

/* The top-level `always` begins when the first step ends. */
static void find_in_top_always(const struct finder *finder)
{
	const struct expectation *always = finder->scenario->steps[0].always_after;

	find_in_expectation(finder, always);
	if (always && finder->scenario->step_count == 1 && !scenario_inherits(finder->scenario, "always"))
		found(finder, WARNING_CANNOT_FAIL, always->at, "add the steps during which it must hold",
		      "always applies from the end of the first step, but there is no other step");
}

static void find_role_without_rival(const struct finder *finder, const struct exclusive_role *role)
{
	uint32_t instances = 0;

	for (uint32_t i = 0; i < finder->scenario->program_count; i++)
		instances += role_has_program(role, i);
	if (instances == 1 && !scenario_inherits(finder->scenario, "exclusive"))
		found(finder, WARNING_CANNOT_FAIL, role->at, "give the program 'node: all', or list several programs",
		      "exclusive cannot fail: %s is the only instance",
		      finder->scenario->programs[role->ranges->first].name);
}

/* ---- "no callbacks", of a client that does not dispatch ---- */

const char *silence_name(const struct callbacks_expected *expected)
{
	if (expected->key == EXPECT_CALLBACKS_EXCLUDE && expected->count)
		return "callbacks_exclude";
	return expected->key == EXPECT_CALLBACKS && !expected->count ? "the empty list of callbacks" : NULL;
}

static bool is_call(const struct step *step, enum verb verb, uint32_t client)
{
	return step->verb == verb && step->client == client;
}

/* The first step after the client's last dispatch, and after the bare `expect` steps that check it. */
static uint32_t first_step_without_dispatch(const struct scenario *scenario, uint32_t client)
{
	uint32_t first = 0;

	for (uint32_t i = 0; i < scenario->step_count; i++) {
		if (!is_call(&scenario->steps[i], VERB_DISPATCH, client))
			continue;
		if (scenario->steps[i].dispatch_type != VQ_DISPATCH_ALL &&
		    scenario->steps[i].dispatch_type != VQ_DISPATCH_ONE_NONBLOCKING)
			return scenario->step_count; /* it may still be waiting in any later step */
		first = i + 1;
	}
	while (is_bare_expect(scenario, first))
		first++;
	return first;
}

/* Only while it tracks: warn_clients.c reports a missing connection. */
static void find_undispatched(struct finder *finder, uint32_t number)
{
	const struct scenario *scenario = finder->scenario;
	const struct scenario_client *client = &scenario->clients[number];
	const uint32_t first = first_step_without_dispatch(scenario, number);
	bool tracks = false;

	for (finder->step = 0; finder->step < scenario->step_count; finder->step++) {
		const struct step *step = &scenario->steps[finder->step];

		tracks = (tracks && !is_call(step, VERB_FINALIZE, number)) || is_call(step, VERB_TRACKSTART, number);
		if (first && finder->step >= first && client->in_callback == VERB_FINALIZE)
			return;
		for (uint32_t i = 0; tracks && finder->step >= first && i < step->expect.callbacks_count; i++) {
			const struct callbacks_expected *expected = &step->expect.callbacks[i];

			if (expected->client != number || !silence_name(expected))
				continue;
			found(finder, WARNING_CANNOT_FAIL, expected->at,
			      "add a dispatch step for this client, and expect its callbacks there",
			      "%s cannot fail: client %s has 'dispatch: manual', and %s", silence_name(expected),
			      client->name, first ? "does not dispatch again" : "never dispatches");
			return;
		}
	}
}

/* ---- programs that never start ---- */

bool step_starts_program(const struct scenario *scenario, uint32_t index, uint32_t number)
{
	const struct scenario_program *program = &scenario->programs[number];
	const struct step *step = &scenario->steps[index];

	if (step->verb == VERB_RUN)
		return range_has_program(step_programs(step), number);
	return program->boots && (step->verb == VERB_START || step->verb == VERB_RESTART) &&
	       (program->node == SERVER_INDEX || index_list_has(&step->nodes, program->node));
}

uint32_t first_start_of_program(const struct scenario *scenario, uint32_t program)
{
	uint32_t step = 0;

	while (step < scenario->step_count && !step_starts_program(scenario, step, program))
		step++;
	return step;
}

static void find_unstarted_program(const struct finder *finder, uint32_t number)
{
	const struct scenario *scenario = finder->scenario;
	const struct scenario_program *program = &scenario->programs[number];
	char fix[200];

	if (!program->name || program->trigger != PROGRAM_BY_STEP ||
	    first_start_of_program(scenario, number) < scenario->step_count)
		return;
	(void)snprintf(fix, sizeof fix, "add the step 'run: %.64s', or give the program 'boot: true'", program->name);
	found(finder, WARNING_PROGRAM_NOT_STARTED, program->at,
	      program->boots ? "start that node, or remove the program" : fix,
	      "program %s never runs: no step starts %s", program->name, program->boots ? "its node" : "it");
}

void weaknesses_find(const struct scenario *scenario, weakness_report *report, void *ctx)
{
	struct finder finder = {scenario, report, ctx, UINT32_MAX};

	if (!scenario->step_count)
		return;
	for (uint32_t i = 0; i < scenario->program_count; i++)
		find_unstarted_program(&finder, i);
	find_in_top_always(&finder);
	for (uint32_t i = 0; i < scenario->role_count; i++)
		find_role_without_rival(&finder, &scenario->roles[i]);
	for (finder.step = 0; finder.step < scenario->step_count; finder.step++)
		if (scenario->steps[finder.step].expect.at.line && !is_repetition(&scenario->steps[finder.step]))
			find_in_expectation(&finder, &scenario->steps[finder.step].expect);
	for (uint32_t i = 0; i < scenario->client_count; i++)
		if (!scenario->clients[i].real && scenario->clients[i].manual)
			find_undispatched(&finder, i);
}
