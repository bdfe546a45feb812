#include "sim/judge/unmet_item.h"

#include "sim/judge/judge.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/program_clients.h"

static void describe_program(const struct judge *judge, const struct expectation *expect, struct unmet_item unmet,
			     struct verdict *verdict)
{
	const struct expect_item *item = expect_item_at(expect, unmet.key, unmet.index);
	const struct scenario_program *program = &judge->scenario->programs[item->owner];
	const char *name = program->name ? program->name : "the command";

	judge_expectation(judge, verdict, EXPECTED_IN_TIME, item->at,
			  program->located || program->node == SERVER_INDEX ? NOBODY : program->node, NOBODY);
	verdict->programs[0] = item->owner + 1;
	if (unmet.key == EXPECT_OUTPUT)
		say(verdict->expected, "%s prints a line with " LINE_TEXT, name,
		    LINE_TEXT_ARGUMENTS(expect->outputs[unmet.index].lines[unmet.line]));
	else if (unmet.key == EXPECT_DELAYED)
		say(verdict->expected, "a request of %s is delayed", name);
	else
		say(verdict->expected, "%s %s", name,
		    expect->exits[unmet.index].status == STATUS_RUNNING ? "is running" : "ends");
}

static void describe_client(const struct judge *judge, const struct callbacks_expected *expected,
			    struct verdict *verdict)
{
	const struct scenario_client *client = &judge->scenario->clients[expected->client];

	judge_expectation(judge, verdict, EXPECTED_IN_TIME, expected->at, client->node, expected->client);
	say(verdict->expected, "%s %s receives what '%s' lists", client_noun(client), client->name,
	    expect_key_name(expected->key));
}

static void describe_cluster(const struct judge *judge, const struct expectation *expect, struct unmet_item unmet,
			     struct verdict *verdict)
{
	const struct expect_item *item = expect_item_at(expect, unmet.key, unmet.index);
	const uint32_t node = expect_key_is(unmet.key, ABOUT_NODE | ABOUT_DAEMON) ? item->owner : NOBODY;

	judge_expectation(judge, verdict, EXPECTED_IN_TIME, item->at, node, NOBODY);
	if (unmet.key == EXPECT_QUORATE)
		say(verdict->expected, "node " NODE_ID " is %squorate", judge_id(judge, node),
		    expect->quorate[unmet.index].quorate ? "" : "not ");
	else if (node != NOBODY)
		say(verdict->expected, "'%s' is true for node " NODE_ID, expect_key_name(unmet.key),
		    judge_id(judge, node));
	else
		say(verdict->expected, "'%s' is true", expect_key_name(unmet.key));
}

void unmet_item_describe(const struct judge *judge, const struct expectation *expect, struct unmet_item unmet,
			 struct verdict *verdict)
{
	if (unmet.key == EXPECT_KEY_COUNT) {
		judge_expectation(judge, verdict, EXPECTED_IN_TIME, expect->within_at, NOBODY, NOBODY);
		say(verdict->expected, "the step's expectations become true");
	} else if (expect_key_is(unmet.key, ABOUT_PROGRAM)) {
		describe_program(judge, expect, unmet, verdict);
	} else if (expect_key_is(unmet.key, ABOUT_CLIENT)) {
		describe_client(judge, &expect->callbacks[unmet.index], verdict);
	} else {
		describe_cluster(judge, expect, unmet, verdict);
	}
}
