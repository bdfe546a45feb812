/* The rules on what a real daemon logs: it complains about nothing that has not happened. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/conf.h"
#include "sim/judge/real/real_checks.h"
#include "sim/scenario/write_conf.h"

/* ---- errors ---- */

static bool is_fault(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const struct step *step;

	if (seen->kind != OBSERVE_STEP_BEGIN)
		return seen->kind == OBSERVE_PACKET_FAULT || seen->kind == OBSERVE_PROGRAM_STARTED ||
		       seen->kind == OBSERVE_NODE_REFUSED;
	step = judge_step(judge, seen->step);
	return step && step->verb != VERB_NONE && step->verb != VERB_START && step->verb != VERB_WAIT &&
	       !verb_is_call(step->verb);
}

/* A daemon that is not up yet may be rejecting its file, and a user's file may deserve an error. */
static void check_error(const struct judge *judge)
{
	const uint32_t node = judge->seen->node;
	struct verdict verdict;

	if (real_checks(judge)->has_had_fault || judge->scenario->conf || !judge_node(judge, node)->up)
		return;
	judge_exercise(judge, RULE_NO_LOGGED_ERROR);
	if (judge->logged->kind != DAEMON_LOG_PROTOCOL_ERROR ||
	    !judge_breach(judge, &verdict, RULE_NO_LOGGED_ERROR, node, NOBODY))
		return;
	say(verdict.expected, "node " NODE_ID " logs no error before the first fault", judge_id(judge, node));
	say(verdict.came, "it logs: %.300s", judge->logged->detail);
	judge_tell(judge, &verdict);
}

/* ---- keys that a reload cannot change ---- */

struct key_comparison {
	struct reading reading;
	const char *key, *first, *later; /* the last two are files */
	bool differs;
};

static bool is_same_value(const struct conf_value *one, const struct conf_value *other)
{
	return one && other ? strcmp(one->text, other->text) == 0 : one == other;
}

static void compare_key(void *ctx)
{
	struct key_comparison *keys = ctx;
	const struct conf_map first = conf_keys_of(&keys->reading, keys->first, COROSYNC_3_1_7);
	const struct conf_map later = conf_keys_of(&keys->reading, keys->later, COROSYNC_3_1_7);

	keys->differs = !is_same_value(conf_map_get(&first, keys->key), conf_map_get(&later, keys->key));
}

/* Any reload so far counts, since it is not always known which of them a daemon has seen. */
static bool some_reload_changes(const struct judge *judge, const char *key)
{
	const struct scenario *scenario = judge->scenario;
	char message[256];
	size_t size;
	char *first = conf_write(scenario, judge->seen->node, 0, &size);
	struct key_comparison keys = {
		.reading = {.path = "", .variant = "", .message = message, .message_size = sizeof message},
		.key = key,
		.first = first,
	};

	for (uint32_t i = 0; i < scenario->step_count && i <= judge->seen->step && !keys.differs; i++) {
		char *later;

		if (scenario->steps[i].verb != VERB_RELOAD)
			continue;
		keys.later = later = conf_write(scenario, judge->seen->node, i + 1, &size);
		if (!attempt(&keys.reading, compare_key, &keys))
			keys.differs = true; /* a file that corosync rejects */
		free(later);
	}
	arena_free(keys.reading.arena.blocks);
	free(first);
	return keys.differs;
}

static void check_fixed_key(const struct judge *judge)
{
	const char *at = judge->logged->detail;
	char key[256];
	struct verdict verdict;

	(void)snprintf(key, sizeof key, "%.*s", (int)strcspn(at, "'"), at);
	if (some_reload_changes(judge, key) ||
	    !judge_breach(judge, &verdict, RULE_SETTINGS, judge->seen->node, NOBODY))
		return;
	verdict.check = CHECK_FIXED_KEYS;
	say(verdict.expected, "at a reload, node " NODE_ID " objects only to keys that its file has changed",
	    judge_id(judge, judge->seen->node));
	say(verdict.came, "it logs that %s was modified", key);
	judge_tell(judge, &verdict);
}

void log_rules_observe(const struct judge *judge)
{
	real_checks(judge)->has_had_fault |= is_fault(judge);
	if (judge->seen->kind != OBSERVE_LOG || judge->seen->node >= judge->check->node_count)
		return;
	check_error(judge);
	if (judge->logged->kind == DAEMON_LOG_FIXED_KEY)
		check_fixed_key(judge);
}
