/*
 * Trackers that nobody reads, and clients that do nothing.
 */
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/writing/lint/lint.h"

/* By client: does some step expect its callbacks? The caller frees it. */
static bool *find_read_clients(const struct scenario *scenario)
{
	bool *is_read = allocate(scenario->client_count, sizeof *is_read);

	for (uint32_t i = 0; i < scenario->step_count; i++)
		for (uint32_t j = 0; j < scenario->steps[i].expect.callbacks_count; j++)
			is_read[scenario->steps[i].expect.callbacks[j].client] = true;
	return is_read;
}

/* The rules judge its callbacks all the same, so a tracker says something as long as anything else is expected. */
static void unread(struct lint *lint, const struct scenario *scenario, const bool *is_read)
{
	uint32_t end = scenario->step_count; /* of the steps that expect something */

	while (end && !check_compares(&scenario->steps[end - 1].expect))
		end--;
	if (!end || scenario->steps[0].always_after || scenario_has_properties(scenario) || scenario->finding_count)
		return; /* that is another warning, or `always` or the finding is what is expected */
	for (const struct step *track = &scenario->steps[end]; track < &scenario->steps[scenario->step_count];
	     track++)
		if (track->verb == VERB_TRACKSTART && !is_read[track->client])
			lint_add(lint, LINT_UNREAD_TRACKER, track->at, "expect its callbacks, or remove it",
				 "no step expects callbacks of tracker %s, or anything else after it starts",
				 scenario->clients[track->client].name);
}

static bool is_preparation(enum verb verb)
{
	switch (verb) {
	case VERB_INITIALIZE:
	case VERB_FINALIZE:
	case VERB_FD_GET:
	case VERB_CONTEXT_GET:
	case VERB_CONTEXT_SET:
	case VERB_DISPATCH:
		return true;
	default:
		return false;
	}
}

static bool names_client(const struct step *step)
{
	return verb_is_call(step->verb) || step->verb == VERB_FAULT || step->verb == VERB_KILL;
}

static void unused(struct lint *lint, const struct scenario *scenario, uint32_t client)
{
	const struct step *first = NULL;

	for (uint32_t i = 0; i < scenario->step_count; i++) {
		const struct step *step = &scenario->steps[i];

		if (!names_client(step) || step->client != client)
			continue;
		if (!is_preparation(step->verb) || step->expect.reply.at.line)
			return;
		if (!first)
			first = step;
	}
	if (first)
		lint_add(lint, LINT_UNUSED_CLIENT, first->at, "expect the reply, make a call with it, or remove it",
			 "client %s makes no votequorum request, and no step expects its reply",
			 scenario->clients[client].name);
}

void lint_clients(struct lint *lint, const struct scenario *scenario)
{
	bool *is_read = find_read_clients(scenario);

	unread(lint, scenario, is_read);
	for (uint32_t i = 0; i < scenario->client_count; i++)
		if (!scenario->clients[i].real && !scenario->clients[i].is_program && !is_read[i])
			unused(lint, scenario, i);
	free(is_read);
}
