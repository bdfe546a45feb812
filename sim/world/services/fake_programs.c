/* See fake_programs.h. */
#include "sim/world/services/fake_programs.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/base/ensure.h"

/* ---- both ways: struct outside ---- */

static void say(struct programs *programs, struct incoming incoming)
{
	programs->said =
		grown_memory(programs->said, programs->said_count, &programs->said_room, sizeof *programs->said);
	programs->said[programs->said_count++] = incoming;
}

static bool next(void *ctx, uint64_t question, uint64_t until_ns, struct incoming *input)
{
	struct programs *programs = ctx;

	(void)question;
	(void)until_ns;
	if (programs->said_first == programs->said_count)
		return false;
	*input = programs->said[programs->said_first++];
	input->time_ns = world_now_ns(programs->play.world);
	return true;
}

static void put(void *ctx, const struct outgoing *output)
{
	struct programs *programs = ctx;
	struct told *told;

	if (output->kind == OUT_STOP)
		say(programs, (struct incoming){.kind = IN_STOPPED, .node = output->node});
	if (output->kind == OUT_HOLD && output->service == SERVICE_CPG)
		programs->cpg_held = output->is_held;
	if (output->kind != OUT_ACCEPT && output->kind != OUT_REPLY && output->kind != OUT_EVENT)
		return;
	programs->told =
		grown_memory(programs->told, programs->told_count, &programs->told_room, sizeof *programs->told);
	told = &programs->told[programs->told_count++];
	*told = (struct told){.connection = output->connection,
			      .kind = output->kind,
			      .number = output->error,
			      .bytes = allocate(output->size + 1, 1),
			      .size = output->size};
	if (output->size)
		memcpy(told->bytes, output->data, output->size);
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
	world_open(programs->play.world, (struct outside){.ctx = programs, .next = next, .send = put});
}

void programs_close(struct programs *programs)
{
	for (uint32_t i = 0; i < programs->told_count; i++)
		free(programs->told[i].bytes);
	free(programs->told);
	free(programs->said);
	play_close(&programs->play);
}

static void hear(struct programs *programs, struct incoming incoming)
{
	say(programs, incoming);
	while (programs->said_first < programs->said_count)
		assert_true(stage_advance(&programs->play.stage));
}

uint32_t programs_connect(struct programs *programs, uint32_t node, enum corosync_service service)
{
	uint32_t connection = programs->connections++;
	const struct told *told;

	hear(programs,
	     (struct incoming){.kind = IN_CONNECT, .node = node, .service = service, .connection = connection});
	while (!(told = programs_read(programs, connection, OUT_ACCEPT)))
		assert_true(stage_advance(&programs->play.stage));
	assert_int_equal(told->number, 0);
	return connection;
}

void programs_disconnect(struct programs *programs, uint32_t connection)
{
	hear(programs, (struct incoming){.kind = IN_CLOSE, .connection = connection});
}

void programs_ask(struct programs *programs, uint32_t connection, const void *request, size_t size)
{
	hear(programs,
	     (struct incoming){.kind = IN_REQUEST, .connection = connection, .data = request, .size = size});
}

const struct told *programs_read(struct programs *programs, uint32_t connection, enum outgoing_kind kind)
{
	for (uint32_t i = 0; i < programs->told_count; i++) {
		struct told *told = &programs->told[i];

		if (told->read || told->connection != connection || told->kind != kind)
			continue;
		told->read = true;
		return told;
	}
	return NULL;
}
