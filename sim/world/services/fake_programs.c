#include "sim/world/services/fake_programs.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/base/ensure.h"

/* ---- struct outside ---- */

static void queue_input(struct programs *programs, struct incoming incoming)
{
	programs->inputs = grown_memory(programs->inputs, programs->input_count, &programs->input_capacity,
					sizeof *programs->inputs);
	programs->inputs[programs->input_count++] = incoming;
}

static bool next_input(void *ctx, uint64_t, uint64_t, struct incoming *input)
{
	struct programs *programs = ctx;

	if (programs->next_input == programs->input_count)
		return false;
	*input = programs->inputs[programs->next_input++];
	input->time_ns = world_now_ns(programs->play.world);
	return true;
}

static void send_output(void *ctx, const struct outgoing *output)
{
	struct programs *programs = ctx;
	struct client_output *saved;

	if (output->kind == OUT_STOP)
		queue_input(programs, (struct incoming){.kind = IN_STOPPED, .node = output->node});
	if (output->kind == OUT_HOLD && output->service == SERVICE_CPG)
		programs->cpg_held = output->is_held;
	if (output->kind != OUT_ACCEPT && output->kind != OUT_REPLY && output->kind != OUT_EVENT)
		return;
	programs->outputs = grown_memory(programs->outputs, programs->output_count, &programs->output_capacity,
					 sizeof *programs->outputs);
	saved = &programs->outputs[programs->output_count++];
	*saved = (struct client_output){.connection = output->connection,
					.kind = output->kind,
					.number = output->error,
					.bytes = allocate(output->size + 1, 1),
					.size = output->size};
	if (output->size)
		memcpy(saved->bytes, output->data, output->size);
}

/* ---- for tests ---- */

void programs_open(struct programs *programs, uint32_t nodes, const char *steps)
{
	char *text = allocate(strlen(steps) + 256 + 64 * nodes, 1);
	int used = sprintf(text, "scenario: t\ncluster: {nodes: %u}\nprograms:\n", nodes);

	memset(programs, 0, sizeof *programs);
	for (uint32_t node = 1; node <= nodes; node++)
		used += sprintf(text + used, "  p%u: {node: %u, run: [true]}\n", node, node);
	(void)sprintf(text + used, "steps:\n%s", steps);
	play_open(&programs->play, text, choice_plain, 0, true);
	free(text);
	world_open(programs->play.world, (struct outside){.ctx = programs, .next = next_input, .send = send_output});
}

void programs_close(struct programs *programs)
{
	for (uint32_t i = 0; i < programs->output_count; i++)
		free(programs->outputs[i].bytes);
	free(programs->outputs);
	free(programs->inputs);
	play_close(&programs->play);
}

static void deliver_input(struct programs *programs, struct incoming incoming)
{
	queue_input(programs, incoming);
	while (programs->next_input < programs->input_count)
		assert_true(stage_advance(&programs->play.stage));
}

uint32_t programs_begin_connect(struct programs *programs, uint32_t node, enum corosync_service service)
{
	uint32_t connection = programs->connections++;

	deliver_input(
		programs,
		(struct incoming){.kind = IN_CONNECT, .node = node, .service = service, .connection = connection});
	return connection;
}

uint32_t programs_connect(struct programs *programs, uint32_t node, enum corosync_service service)
{
	uint32_t connection = programs_begin_connect(programs, node, service);
	const struct client_output *saved;

	while (!(saved = programs_read(programs, connection, OUT_ACCEPT)))
		assert_true(stage_advance(&programs->play.stage));
	assert_int_equal(saved->number, 0);
	return connection;
}

void programs_disconnect(struct programs *programs, uint32_t connection)
{
	deliver_input(programs, (struct incoming){.kind = IN_CLOSE, .connection = connection});
}

void programs_request(struct programs *programs, uint32_t connection, const void *request, size_t size)
{
	deliver_input(programs,
		      (struct incoming){.kind = IN_REQUEST, .connection = connection, .data = request, .size = size});
}

const struct client_output *programs_read(struct programs *programs, uint32_t connection, enum outgoing_kind kind)
{
	for (uint32_t i = 0; i < programs->output_count; i++) {
		struct client_output *saved = &programs->outputs[i];

		if (saved->read || saved->connection != connection || saved->kind != kind)
			continue;
		saved->read = true;
		return saved;
	}
	return NULL;
}
