#include "sim/stage/session/session_tape.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"
#include "sim/world/real/client_protocol.h"

#define MIX_NUMBERS(reader, ...) mix(reader, (const uint64_t[]){__VA_ARGS__}, sizeof((const uint64_t[]){__VA_ARGS__}))

static void mix(struct tape_reader *reader, const void *data, size_t size)
{
	reader->digest = XXH3_64bits_withSeed(data, size, reader->digest + reader->queries);
}

static void mix_call(struct tape_reader *reader, const struct real_call *call)
{
	const struct vq_request *request = &call->request;

	MIX_NUMBERS(reader, call->step, call->verb, call->dispatch_type, call->daemon_is_up, request->context,
		    request->ring.nodeid, request->ring.seq, request->op, request->nodeid, request->votes,
		    request->flags, request->cast_vote, request->allow);
	mix(reader, request->name, strnlen(request->name, sizeof request->name));
	mix(reader, request->new_name, strnlen(request->new_name, sizeof request->new_name));
	mix(reader, call->extra, call->extra_size);
}

/* Member by member, because the struct has padding. */
static void mix_command(struct tape_reader *reader, const struct real_command *command)
{
	MIX_NUMBERS(reader, command->kind);
	if (command->kind == REAL_CMD_CALL)
		mix_call(reader, &command->call);
	else if (command->kind == REAL_CMD_DEVICE_HEURISTICS)
		MIX_NUMBERS(reader, command->heuristics.fail, command->heuristics.duration_ns);
	else if (command->kind == REAL_CMD_AWAIT_DELIVERY)
		MIX_NUMBERS(reader, command->delivery.nodes, command->delivery.needs_rotation);
	else
		MIX_NUMBERS(reader, command->round);
}

static bool tape_next(void *ctx, uint64_t query, uint64_t until_ns, struct incoming *input)
{
	struct tape_reader *reader = ctx;
	struct session_tape *tape = reader->tape;
	struct inputs *inputs = &tape->inputs;

	reader->queries = query + 1;
	if (reader->is_live && tape->programs.next(tape->programs.ctx, query, until_ns, input)) {
		ALWAYS(reader->next_input == inputs->count);
		tape->digests = doubled(tape->digests, inputs->count, sizeof *tape->digests);
		tape->digests[inputs->count] = reader->digest;
		inputs_add(inputs, query, reader->steps_begun, input);
	}
	if (reader->next_input == inputs->count || inputs->entries[reader->next_input].query != query) {
		MIX_NUMBERS(reader, until_ns); /* the programs' clock has run until then */
		return false;
	}
	*input = inputs->entries[reader->next_input].incoming;
	reader->has_diverged |= tape->digests[reader->next_input++] != reader->digest;
	return !reader->has_diverged;
}

static void tape_send(void *ctx, const struct outgoing *output)
{
	struct tape_reader *reader = ctx;

	MIX_NUMBERS(reader, output->kind, output->node, output->program, output->connection, output->service,
		    output->number);
	if (output->kind == OUT_COMMAND) {
		NEVER(output->client == CLIENT_WORKLOAD);
		mix_command(reader, output->data);
	} else {
		mix(reader, output->data, output->size);
	}
	if (reader->is_live)
		reader->tape->programs.send(reader->tape->programs.ctx, output);
}

static void tape_observe(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct tape_reader *reader = ctx;

	reader->steps_begun += observation->kind == OBSERVE_STEP_BEGIN;
	if (observation->kind == OBSERVE_STEP_BEGIN || observation->kind == OBSERVE_STEP_END)
		MIX_NUMBERS(reader, observation->kind, observation->time_ns);
	if (reader->is_live)
		reader->tape->observer.observe(reader->tape->observer.ctx, view, observation);
}

void tape_connect(struct tape_reader *reader, struct session_tape *tape, struct world *world)
{
	*reader = (struct tape_reader){.tape = tape};
	world_open(world, (struct outside){.ctx = reader, .next = tape_next, .send = tape_send});
	world_observe(world, (struct observer){.ctx = reader, .observe = tape_observe, .sees = SEES_CLUSTER});
}

bool tape_readers_agree(const struct tape_reader *one, const struct tape_reader *other)
{
	return !one->has_diverged && !other->has_diverged && one->queries == other->queries &&
	       one->digest == other->digest;
}
