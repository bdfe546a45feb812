/*
 * For tests: serves the nodes of a scenario to programs that are started by hand.
 *
 * usage: serve_ipc SCENARIO PREFIX
 *
 * The sockets of node N have the name of their service, with PREFIX, N and a dot before it. After each step, when the
 * cluster rests, it says so ("step 0") and serves; virtual time stands still. A line on standard input lets the story
 * go on. In the end it plays the run once more from what programs did, says whether the same came of it, and prints
 * what the judge has found, then the trace.
 */
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/programs/corosync/ipc.h"
#include "sim/stage/collect.h"
#include "sim/stage/inputs.h"
#include "sim/stage/run.h"
#include "sim/world/participant.h"

#define BEHIND_MS 1 /* how often to look whether a program has read, when its channel was full */

struct serving {
	struct inputs inputs; /* all that programs did */
	XXH3_state_t *digest; /* of all that corosync said */
	struct ipc *ipc;
	struct world *world;
	const char *prefix;
	uint32_t told; /* 1 + the last step that was told of */
	uint32_t done; /* 1 + the last step that may end */
	bool *stops;   /* by node: its programs are to end before its daemon does, and nobody waits for that here */
};

static _Noreturn void fail_serving(const char *why)
{
	fprintf(stderr, "serve_ipc: %s\n", why);
	exit(2);
}

/* ---- the world's outside ---- */

/* Has the step come to its end, but for what programs may do now? */
static bool waits_for_clients(const struct serving *serving)
{
	const struct script *script = &state_of(serving->world)->script;
	const struct step *step = &serving->world->scenario->steps[script->step];

	return script->phase == SCRIPT_DURING && script->step >= serving->done &&
	       world_now_ns(serving->world) >= script->until_ns && world_at_rest(serving->world) &&
	       (step->verb != VERB_START || script->part == step->nodes.count);
}

static void tell_step(struct serving *serving)
{
	uint32_t step = world_step(serving->world);

	if (serving->told > step)
		return;
	serving->told = step + 1;
	printf("step %u\n", step);
	fflush(stdout);
}

/* A byte at a time: what follows the line is for later. */
static void read_line(void)
{
	char byte = 0;
	ssize_t count = 1;

	while (byte != '\n' && count == 1)
		count = read(STDIN_FILENO, &byte, 1);
}

static bool next_stopped(struct serving *serving, struct incoming *input)
{
	for (uint32_t node = 0; node < serving->world->node_count; node++) {
		if (!serving->stops[node])
			continue;
		serving->stops[node] = false;
		*input = (struct incoming){.kind = IN_STOPPED, .node = node};
		return true;
	}
	return false;
}

static bool next_served(void *ctx, uint64_t question, uint64_t until_ns, struct incoming *input)
{
	struct serving *serving = ctx;
	uint64_t now_ns = world_now_ns(serving->world);

	if (until_ns > now_ns)
		return false;
	while (!next_stopped(serving, input) && !ipc_next(serving->ipc, input)) {
		struct pollfd wanted[] = {{.fd = ipc_fd(serving->ipc), .events = POLLIN},
					  {.fd = STDIN_FILENO, .events = POLLIN}};

		if (!waits_for_clients(serving))
			return false;
		tell_step(serving);
		if (poll(wanted, 2, ipc_has_backlog(serving->ipc) ? BEHIND_MS : -1) < 0 && errno != EINTR)
			fail_serving("poll() fails");
		if (!wanted[1].revents)
			continue;
		read_line();
		serving->done = world_step(serving->world) + 1;
	}
	input->time_ns = now_ns;
	inputs_add(&serving->inputs, question, 0, input);
	return true;
}

static void open_node(struct serving *serving, uint32_t node)
{
	char prefix[200], why[300];

	snprintf(prefix, sizeof prefix, "%s%u.", serving->prefix, serving->world->scenario->nodes[node].nodeid);
	if (!ipc_open(serving->ipc, node, prefix, why, sizeof why))
		fail_serving(why);
}

/* What a node says of itself goes out in between, and to nobody here. */
static void note_served(struct serving *serving, const struct outgoing *output)
{
	const uint32_t head[] = {output->kind, output->node, output->service, output->connection, output->number};

	XXH3_128bits_update(serving->digest, head, sizeof head);
	XXH3_128bits_update(serving->digest, output->data, output->size);
}

static void put_served(void *ctx, const struct outgoing *output)
{
	struct serving *serving = ctx;

	note_served(serving, output);
	if (output->kind == OUT_STOP)
		serving->stops[output->node] = true;
	else if (output->kind != OUT_NODE)
		ipc_send(serving->ipc, output);
	else if (output->node_event == NODE_BOOTS)
		open_node(serving, output->node);
	else if (output->node_event == NODE_DIES || output->node_event == NODE_LOSES_POWER)
		ipc_close(serving->ipc, output->node);
}

/* ---- the run ---- */

static void print_result(const struct run_result *result)
{
	printf("verdicts %u\n", result->verdict_count);
	for (uint32_t i = 0; i < result->verdict_count; i++)
		printf("expected %s; got %s\n", result->verdicts[i].expected, result->verdicts[i].came);
	printf("callbacks %llu\n", (unsigned long long)result->callbacks);
	fwrite(result->trace, 1, result->trace_size, stdout);
}

/* With `outside`, or from what was kept. */
static XXH128_hash_t play_served(const struct scenario *scenario, struct serving *serving, struct outside outside,
				 struct run_result *result)
{
	struct run_options options = {.trace = true};
	struct run *run = run_begin(scenario, &options, result);

	serving->world = run_stage(run)->world;
	XXH3_128bits_reset(serving->digest);
	world_open(serving->world, outside);
	while (run_advance(run))
		;
	run_end(run);
	return XXH3_128bits_digest(serving->digest);
}

static bool next_again(void *ctx, uint64_t question, uint64_t until_ns, struct incoming *input)
{
	const struct serving *serving = ctx;
	struct outside kept = inputs_outside(&serving->inputs);

	return kept.next(kept.ctx, question, until_ns, input);
}

static void put_again(void *ctx, const struct outgoing *output)
{
	note_served(ctx, output);
}

static void serve_scenario(const struct scenario *scenario, const char *prefix)
{
	char why[300];
	struct serving serving = {.ipc = ipc_create(why, sizeof why),
				  .prefix = prefix,
				  .digest = XXH3_createState(),
				  .stops = allocate(scenario->node_count, 1)};
	struct run_result result, again;
	XXH128_hash_t said, said_again;

	if (!serving.ipc)
		fail_serving(why);
	said = play_served(scenario, &serving,
			   (struct outside){.ctx = &serving, .next = next_served, .send = put_served}, &result);
	ipc_destroy(serving.ipc);
	said_again = play_served(scenario, &serving,
				 (struct outside){.ctx = &serving, .next = next_again, .send = put_again}, &again);
	printf("played again: %s\n", XXH128_isEqual(said, said_again) && strcmp(result.hash, again.hash) == 0
					     ? "the same"
					     : "something else");
	print_result(&result);
	run_result_free(&result);
	run_result_free(&again);
	inputs_free(&serving.inputs);
	free(serving.stops);
	XXH3_freeState(serving.digest);
}

int main(int argument_count, char **arguments)
{
	struct collection collection;

	if (argument_count != 3)
		fail_serving("expected a scenario file and a prefix for the names of sockets");
	collect(&collection, arguments + 1, 1, NULL);
	if (collection.mistakes || collection.run_count != 1)
		fail_serving("expected a file with one scenario");
	serve_scenario(collection.runs[0], arguments[2]);
	collection_free(&collection);
	return 0;
}
