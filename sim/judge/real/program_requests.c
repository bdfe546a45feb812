/*
 * The calls of a user's program to a real daemon are invisible, but the daemon shows most of their effects: it logs a
 * reload, and publishes the expected votes that it was given. Shutdowns and kills are in sim/world/real/real_admin.c.
 */
#include <string.h>

#include "sim/judge/model/twin_comparison.h"
#include "sim/judge/real/real_checks.h"

static void note_administrator(const struct judge *judge)
{
	judge->check->administered = judge->check->vote_history.has_changed = 1;
}

void program_has_set_votes(const struct judge *judge)
{
	note_administrator(judge);
	judge->check->has_set_votes = 1;
}

static void note_expected_votes(const struct judge *judge)
{
	note_administrator(judge);
	judge->check->lowered |= judge->seen->number < twin_own(twins_look(judge, judge->seen->node))->expected_votes;
	vote_rules_note_change(judge, false);
}

/* The program may have edited the file. */
static void note_reload(const struct judge *judge, struct node_settings *settings)
{
	settings->file_is_known = 0;
	settings->was_in_doubt = settings->has_reloaded = 1;
	real_checks(judge)->reload_ns = judge->seen->time_ns;
	note_administrator(judge);
	vote_rules_note_change(judge, true);
}

void program_requests_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const struct real_checks *checks = real_checks(judge);

	if (!checks->ran_program || seen->node >= judge->check->node_count || !judge_node(judge, seen->node)->up)
		return;
	if (seen->kind == OBSERVE_SETTING && !checks->votes_are_changing && strcmp(seen->text, GIVEN_VOTES_KEY) == 0)
		note_expected_votes(judge);
	else if (seen->kind == OBSERVE_LOG && judge->logged->kind == DAEMON_LOG_RELOAD && !checks->reload_is_pending)
		note_reload(judge, &real_check_node(judge, seen->node)->settings);
}
