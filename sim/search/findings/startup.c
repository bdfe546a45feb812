#include "sim/search/findings/startup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/sanitizer_rules.h"

#define OUTPUT_MAX 400u
#define REASON_MAX 1024u
#define STATUS_NOT_EXECUTABLE 126u
#define STATUS_NOT_FOUND 127u
#define PACEMAKER_EXITED "pacemakerd has ended with status "

struct startup_node {
	bool came_up, refused;
	uint32_t up_step;        /* in which it first came up */
	bool pacemaker_exited;   /* in that step */
	char output[OUTPUT_MAX]; /* of the daemon that refused to start, or of Pacemaker */
};

struct startup_program {
	uint32_t starts, failed_starts; /* failed: an error status within the step that started it */
	uint32_t step, status;          /* of the last start */
	char output[OUTPUT_MAX];        /* its last line */
};

struct startup {
	const struct scenario *scenario;
	struct startup_node *nodes;
	struct startup_program *programs;
	uint32_t step;
	bool is_over, has_resources;
};

/* ---- observing ---- */

static void *startup_begin(const struct scenario *scenario, const void *)
{
	struct startup *startup = allocate(1, sizeof *startup);

	startup->scenario = scenario;
	startup->nodes = allocate(scenario->node_count, sizeof *startup->nodes);
	startup->programs = allocate(scenario->program_count + 1, sizeof *startup->programs);
	return startup;
}

static void keep_line(char output[OUTPUT_MAX], const char *text)
{
	if (text && *text)
		(void)snprintf(output, OUTPUT_MAX, "%s", text);
}

static void observe_program(void *ctx, const struct judge *judge)
{
	struct startup *startup = ctx;
	const struct observation *observation = judge->seen;
	const struct instance_record *record = instance_record(judge, (uint32_t)observation->context);
	struct startup_program *program = &startup->programs[observation->context];

	if (observation->kind == OBSERVE_PROGRAM_STARTED) {
		program->starts++;
		program->step = startup->step;
	} else if (observation->kind == OBSERVE_PROGRAM_LINE) {
		keep_line(program->output, observation->text);
	} else if (!startup->is_over && record->changes & LIFE_ENDS) {
		program->status = record->status;
		program->failed_starts += program->status != 0 && program->step == startup->step;
	}
}

static void observe_log(struct startup *startup, const struct observation *observation)
{
	struct startup_node *node = &startup->nodes[observation->node];

	if (startup->is_over || !node->came_up || node->up_step != startup->step ||
	    strncmp(observation->text, PACEMAKER_EXITED, strlen(PACEMAKER_EXITED)) != 0)
		return;
	node->pacemaker_exited = true;
	keep_line(node->output, observation->text);
}

static void startup_observe(void *ctx, const struct world_view *, const struct observation *observation)
{
	struct startup *startup = ctx;
	struct startup_node *node =
		observation->node < startup->scenario->node_count ? &startup->nodes[observation->node] : NULL;

	switch (observation->kind) {
	case OBSERVE_STEP_BEGIN:
		startup->step = observation->step;
		break;
	case OBSERVE_STEP_END:
		startup->is_over = observation->step + 1 == startup->scenario->step_count;
		break;
	case OBSERVE_NODE_UP:
		if (node && !node->came_up)
			*node = (struct startup_node){.came_up = true, .up_step = startup->step};
		break;
	case OBSERVE_NODE_REFUSED:
		if (node && !node->came_up) {
			node->refused = true;
			keep_line(node->output, observation->text);
		}
		break;
	case OBSERVE_LOG:
		if (node)
			observe_log(startup, observation);
		break;
	case OBSERVE_RESOURCE:
		startup->has_resources |= observation->number == RESOURCE_STARTS;
		break;
	default:
		break;
	}
}

static void *startup_end(void *ctx)
{
	return ctx;
}

static void startup_free(void *data)
{
	struct startup *startup = data;

	free(startup->nodes);
	free(startup->programs);
	free(startup);
}

const struct watcher startup_watcher = {
	.sees = SEES_CLUSTER,
	.begin = startup_begin,
	.observe = startup_observe,
	.follow = observe_program,
	.end = startup_end,
	.free = startup_free,
};

/* ---- what the scenario expects ---- */

static bool expects_refusal(const struct scenario *scenario, uint32_t node)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		for (uint32_t k = 0; k < scenario->steps[i].expect.refused_count; k++)
			if (scenario->steps[i].expect.refused[k].node == node)
				return true;
	return false;
}

static bool expects_status(const struct scenario *scenario, uint32_t program, uint32_t status)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		for (uint32_t k = 0; k < scenario->steps[i].expect.exit_count; k++)
			if (scenario->steps[i].expect.exits[k].program == program &&
			    scenario->steps[i].expect.exits[k].status == status)
				return true;
	return false;
}

static bool is_checked(const struct scenario *scenario, uint32_t program)
{
	for (uint32_t i = 0; i < scenario->step_count; i++) {
		const struct expectation *expect = &scenario->steps[i].expect;

		for (uint32_t k = 0; k < expect->exit_count; k++)
			if (expect->exits[k].program == program)
				return true;
		for (uint32_t k = 0; k < expect->output_count; k++)
			if (expect->outputs[k].program == program && expect->outputs[k].count)
				return true;
	}
	return false;
}

/* ---- what did not start ---- */

static bool daemon_error(const struct startup *startup, char reason[REASON_MAX])
{
	const struct scenario *scenario = startup->scenario;
	bool is_any_up = false;
	char id[NODE_ROOM];

	for (uint32_t i = 0; i < scenario->node_count; i++)
		is_any_up |= startup->nodes[i].came_up;
	for (uint32_t i = 0; i < scenario->node_count; i++) {
		if (!startup->nodes[i].refused || expects_refusal(scenario, i))
			continue;
		if (is_any_up)
			(void)snprintf(reason, REASON_MAX, "corosync never started on node %s: %s",
				       node_called(scenario, i, id), startup->nodes[i].output);
		else
			(void)snprintf(reason, REASON_MAX, "corosync started on no node: %s",
				       startup->nodes[i].output);
		return true;
	}
	return false;
}

static bool pacemaker_error(const struct startup *startup, char reason[REASON_MAX])
{
	const struct scenario *scenario = startup->scenario;
	const struct startup_node *exited = NULL;

	for (uint32_t i = 0; i < scenario->node_count; i++) {
		if (startup->nodes[i].came_up && !startup->nodes[i].pacemaker_exited)
			return false;
		if (startup->nodes[i].came_up)
			exited = &startup->nodes[i];
	}
	(void)snprintf(reason, REASON_MAX, "Pacemaker started on no node: %s",
		       exited ? exited->output : "no step starts a node");
	return true;
}

static bool describe_failed_start(const struct startup *startup, uint32_t index, char reason[REASON_MAX])
{
	const struct scenario_program *declared = &startup->scenario->programs[index];
	const struct startup_program *program = &startup->programs[index];

	(void)snprintf(reason, REASON_MAX, "%s%.200s of line %u did not start: exit status %u%s%s",
		       declared->name ? "the program " : "the command", declared->name ? declared->name : "",
		       declared->at.line, program->status, *program->output ? ", last output: " : "",
		       program->output);
	return true;
}

/*
 * A program that cannot be executed is an error. Other error statuses may be intended, unless no program gets past
 * its start.
 */
static bool program_error(const struct startup *startup, char reason[REASON_MAX])
{
	const struct scenario *scenario = startup->scenario;
	bool is_any_running = scenario->daemons || scenario->pacemaker;
	uint32_t failed = UINT32_MAX;

	for (uint32_t i = 0; i < scenario->program_count; i++) {
		const struct startup_program *program = &startup->programs[i];

		if (!program->starts)
			continue;
		if ((program->status == STATUS_NOT_EXECUTABLE || program->status == STATUS_NOT_FOUND) &&
		    !expects_status(scenario, i, program->status))
			return describe_failed_start(startup, i, reason);
		if (program->failed_starts < program->starts || is_checked(scenario, i))
			is_any_running = true;
		else if (failed == UINT32_MAX)
			failed = i;
	}
	if (is_any_running)
		return false;
	if (failed != UINT32_MAX)
		return describe_failed_start(startup, failed, reason);
	(void)snprintf(reason, REASON_MAX, "no program was started: start one with a \"run\" step");
	return true;
}

char *startup_error(const struct run_result *result)
{
	const struct startup *startup = run_left(result, &startup_watcher);
	char reason[REASON_MAX];

	for (uint32_t i = 0; i < result->verdict_count && !result->interrupted; i++)
		if (verdict_fails(&result->verdicts[i]) && verdict_is_sanitizer_report(&result->verdicts[i]))
			return NULL; /* the report explains more than a start that failed */
	if (result->not_executed)
		return text_copy(result->stuck);
	if (result->interrupted)
		return NULL;
	if (daemon_error(startup, reason) || (startup->scenario->pacemaker && pacemaker_error(startup, reason)) ||
	    (startup->scenario->program_count && program_error(startup, reason)))
		return text_copy(reason);
	return NULL;
}

bool startup_was_refused(const struct run_result *result)
{
	const struct startup *startup = run_left(result, &startup_watcher);
	char reason[REASON_MAX];

	return startup && !result->out_of_memory && daemon_error(startup, reason);
}

bool startup_has_resources(const struct run_result *result)
{
	const struct startup *startup = run_left(result, &startup_watcher);

	return startup && startup->has_resources;
}
