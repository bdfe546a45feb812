#include "sim/scenario/read/hints/not_a_node.h"

#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/read/node_names.h"

static const char *const pauses[] = {"pause", "freeze", NULL};
static const char *const ends[] = {"crash", "stop", "kill", "restart", NULL};

/* What a step does to the client itself, followed by "; "; "": there is no such step. */
static const char *client_advice(struct reading *reading, const char *key, const char *node, const char *client)
{
	if (text_is_in(key, pauses))
		return "to hold back its callbacks, give its first call 'dispatch: manual'; ";
	if (strcmp(key, "resume") == 0)
		return take_format(reading, "to deliver its callbacks, write 'dispatch: {node: %s, client: %s}'; ",
				   node, client);
	if (text_is_in(key, ends))
		return take_format(reading, "to end the client, write 'kill: {node: %s, client: %s}'; ", node,
				   client);
	return "";
}

static const char *program_advice(struct reading *reading, const char *key, const char *program)
{
	const char *signal = text_is_in(key, pauses)      ? "STOP"
			     : strcmp(key, "resume") == 0 ? "CONT"
			     : strcmp(key, "stop") == 0   ? "TERM"
			     : text_is_in(key, ends)      ? "KILL"
							  : NULL;

	if (strcmp(key, "log") == 0)
		return "for its lines, write 'output' instead of 'log'; ";
	if (strcmp(key, "start") == 0)
		return take_format(reading, "to start it, write 'run: %s'; ", program);
	return signal ? take_format(reading, "to signal it, write 'signal: {%s: %s}'; ", program, signal) : "";
}

static _Noreturn void reject(struct reader *reader, const struct tree *name, const char *key, const char *what,
			     const char *advice, uint32_t node)
{
	mistake(&reader->reading, name->at, "%s: %s is a %s, not a node: %sfor its node, write %s", key,
		quoted(&reader->reading, name->text, name->size), what, advice, called(reader, node));
}

void reject_client_or_program(struct reader *reader, const struct tree *name, const char *key)
{
	const struct scenario *scenario = reader->scenario;

	for (uint32_t i = 0; i < scenario->program_count; i++) {
		const struct scenario_program *program = &scenario->programs[i];

		if (program->instance_of && strcmp(program->instance_of, name->text) == 0)
			reject(reader, name, key, "program", program_advice(&reader->reading, key, program->name),
			       program->node);
		if (program->name && program->arguments && !program->located &&
		    strcmp(program->name, name->text) == 0)
			reject(reader, name, key, "program", program_advice(&reader->reading, key, program->name),
			       program->node);
	}
	for (uint32_t i = 0; i < scenario->client_count; i++) {
		const struct scenario_client *client = &reader->clients[i];

		if (!client->qdevice && !client->real && strcmp(client->name, name->text) == 0)
			reject(reader, name, key, "client",
			       client_advice(&reader->reading, key, called(reader, client->node), client->name),
			       client->node);
	}
}
