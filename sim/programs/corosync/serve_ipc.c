/*
 * Test tool: serves the IPC sockets of a scenario's nodes to programs that the test starts itself.
 *
 * usage: serve_ipc SCENARIO PREFIX
 *
 * The sockets of node N are named PREFIX, N, a dot and the service name. When the cluster has settled after a step,
 * the tool prints "step 0" (and so on) and serves clients while virtual time stands still. A line on standard input
 * continues the scenario. At the end it replays the run from the recorded inputs, and prints whether the result was
 * the same, the checker's findings, and the trace.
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

#define BACKLOG_POLL_MS 1 /* retry interval for events behind a full channel */

struct ipc_server {
	struct inputs inputs; /* recorded for the replay */
	XXH3_state_t *digest; /* of all outputs */
	struct ipc *ipc;
	struct world *world;
	const char *prefix;
	uint32_t announced; /* 1 + the last step that was printed */
	uint32_t released;  /* 1 + the last step that may end */
	bool *is_stopping;  /* per node: OUT_STOP was received, and is confirmed at once */
};

static _Noreturn void fail(const char *error)
{
	fprintf(stderr, "serve_ipc: %s\n", error);
	exit(2);
}

/* ---- struct outside ---- */

/* Whether the step is complete, except for what clients may still do. */
static bool waits_for_clients(const struct ipc_server *server)
{
	const struct script *script = &state_of(server->world)->script;
	const struct step *step = &server->world->scenario->steps[script->step];

	return script->phase == SCRIPT_DURING && script->step >= server->released &&
	       world_now_ns(server->world) >= script->until_ns && world_at_rest(server->world) &&
	       (step->verb != VERB_START || script->part == step->nodes.count);
}

static void announce_step(struct ipc_server *server)
{
	uint32_t step = world_step(server->world);

	if (server->announced > step)
		return;
	server->announced = step + 1;
	printf("step %u\n", step);
	fflush(stdout);
}

/* Reads byte by byte, so as not to consume the next line. */
static void skip_line(void)
{
	char byte = 0;
	ssize_t count = 1;

	while (byte != '\n' && count == 1)
		count = read(STDIN_FILENO, &byte, 1);
}

static bool next_stopped(struct ipc_server *server, struct incoming *input)
{
	for (uint32_t node = 0; node < server->world->node_count; node++) {
		if (!server->is_stopping[node])
			continue;
		server->is_stopping[node] = false;
		*input = (struct incoming){.kind = IN_STOPPED, .node = node};
		return true;
	}
	return false;
}

static bool next_input(void *ctx, uint64_t query, uint64_t until_ns, struct incoming *input)
{
	struct ipc_server *server = ctx;
	uint64_t now_ns = world_now_ns(server->world);

	if (until_ns > now_ns)
		return false;
	while (!next_stopped(server, input) && !ipc_next(server->ipc, input)) {
		struct pollfd fds[] = {{.fd = ipc_fd(server->ipc), .events = POLLIN},
				       {.fd = STDIN_FILENO, .events = POLLIN}};

		if (!waits_for_clients(server))
			return false;
		announce_step(server);
		(void)ipc_flush(server->ipc);
		if (poll(fds, 2, ipc_has_backlog(server->ipc) ? BACKLOG_POLL_MS : -1) < 0 && errno != EINTR)
			fail("poll() failed");
		if (!fds[1].revents)
			continue;
		skip_line();
		server->released = world_step(server->world) + 1;
	}
	input->time_ns = now_ns;
	inputs_add(&server->inputs, query, 0, input);
	return true;
}

static void open_node(struct ipc_server *server, uint32_t node)
{
	char prefix[200], error[300];

	snprintf(prefix, sizeof prefix, "%s%u.", server->prefix, server->world->scenario->nodes[node].nodeid);
	if (!ipc_open(server->ipc, node, prefix, error, sizeof error))
		fail(error);
}

static void hash_output(struct ipc_server *server, const struct outgoing *output)
{
	const uint32_t head[] = {output->kind, output->node, output->service, output->connection, output->number};

	XXH3_128bits_update(server->digest, head, sizeof head);
	XXH3_128bits_update(server->digest, output->data, output->size);
}

static void send_output(void *ctx, const struct outgoing *output)
{
	struct ipc_server *server = ctx;

	hash_output(server, output);
	if (output->kind == OUT_STOP)
		server->is_stopping[output->node] = true;
	else if (output->kind != OUT_NODE)
		ipc_send(server->ipc, output);
	else if (output->node_event == NODE_BOOTS)
		open_node(server, output->node);
	else if (output->node_event == NODE_DIES || output->node_event == NODE_LOSES_POWER)
		ipc_close(server->ipc, output->node);
	(void)ipc_flush(server->ipc);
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

/* Runs the scenario and returns the digest of its outputs. */
static XXH128_hash_t run_and_hash(const struct scenario *scenario, struct ipc_server *server, struct outside outside,
				  struct run_result *result)
{
	struct run_options options = {.trace = true, .keeps_warnings = true};
	struct run *run = run_begin(scenario, &options, result);

	server->world = run_stage(run)->world;
	XXH3_128bits_reset(server->digest);
	world_open(server->world, outside);
	while (run_advance(run))
		;
	run_end(run);
	return XXH3_128bits_digest(server->digest);
}

static bool next_replayed(void *ctx, uint64_t query, uint64_t until_ns, struct incoming *input)
{
	const struct ipc_server *server = ctx;
	struct outside recorded = inputs_outside(&server->inputs);

	return recorded.next(recorded.ctx, query, until_ns, input);
}

static void hash_replayed(void *ctx, const struct outgoing *output)
{
	hash_output(ctx, output);
}

static void serve_scenario(const struct scenario *scenario, const char *prefix)
{
	char error[300];
	struct ipc_server server = {.ipc = ipc_create(error, sizeof error),
				    .prefix = prefix,
				    .digest = XXH3_createState(),
				    .is_stopping = allocate(scenario->node_count, 1)};
	struct run_result result, replay;
	XXH128_hash_t digest, replay_digest;

	if (!server.ipc)
		fail(error);
	digest = run_and_hash(scenario, &server,
			      (struct outside){.ctx = &server, .next = next_input, .send = send_output}, &result);
	ipc_destroy(server.ipc);
	replay_digest =
		run_and_hash(scenario, &server,
			     (struct outside){.ctx = &server, .next = next_replayed, .send = hash_replayed}, &replay);
	printf("replay: %s\n", XXH128_isEqual(digest, replay_digest) && strcmp(result.hash, replay.hash) == 0
				       ? "the same"
				       : "different");
	print_result(&result);
	run_result_free(&result);
	run_result_free(&replay);
	inputs_free(&server.inputs);
	free(server.is_stopping);
	XXH3_freeState(server.digest);
}

int main(int argument_count, char **arguments)
{
	struct collection collection;

	if (argument_count != 3)
		fail("expected a scenario file and a prefix for the names of sockets");
	collect(&collection, arguments + 1, 1, NULL);
	if (collection.mistakes || collection.run_count != 1)
		fail("expected a file with one scenario");
	serve_scenario(collection.runs[0], arguments[2]);
	collection_free(&collection);
	return 0;
}
