/*
 * Prints what votesim derives from a CIB, for the Python tests.
 *
 * usage: tool_cib PART FILE ID=NAME...
 * PART: cib (rewritten), notes, services, causes, agents, verdict, or make:DIRECTORY:PROGRAM (installs the stub agent)
 */
#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"

#define NODES_MAX 64

struct cib_tool {
	struct reading reading;
	const char *part, *path;
	struct cib_node nodes[NODES_MAX];
	uint32_t count;
	int status;
};

static void print_notes(const struct cib *cib)
{
	static const char *const kinds[] = {"setting", "changed", "left-out"};

	for (uint32_t i = 0; i < cib->note_count; i++) {
		const struct cib_note *note = &cib->notes[i];

		(void)printf("%s %s %u ", kinds[note->kind], note->code, note->line);
		put_printable(stdout, note->text);
		(void)printf("\n");
	}
}

static void print_services(struct cib_tool *tool, const struct cib *cib)
{
	static const char *const kinds[] = {"single", "clone", "promotable"};
	struct cib_services services;

	cib_services(&tool->reading, cib, tool->count, &services);
	for (uint32_t i = 0; i < services.count; i++) {
		const struct cib_service *service = &services.services[i];

		(void)printf("%s %s %s %s copies %u promoted %u together %u\n", service->id, service->agent,
			     service->top, kinds[service->kind], service->instances_max, service->promoted_max,
			     service->colocation);
	}
}

static void print_causes(struct cib_tool *tool, const struct cib *cib)
{
	struct cib_services services;

	cib_services(&tool->reading, cib, tool->count, &services);
	cib_explain_services(&tool->reading, cib, tool->nodes, tool->count, &services);
	for (uint32_t i = 0; i < services.count; i++) {
		const struct cib_service *service = &services.services[i];

		if (service->confinement != NULL || service->dependency != NULL)
			(void)printf("%s\n", service->confinement ? service->confinement : service->dependency);
		for (uint32_t node = 0; node < tool->count; node++)
			if (service->barred_nodes >> node & 1)
				(void)printf("%s is barred from %s\n", service->id, tool->nodes[node].name);
	}
}

static void print_agents(struct cib_tool *tool, const struct cib *cib)
{
	char *directory = strchr(tool->part, ':'), *program = directory == NULL ? NULL : strrchr(directory, ':');
	struct cib_agents agents;

	cib_agents(&tool->reading, cib, &agents);
	if (directory != NULL) {
		*program = '\0';
		tool->status = cib_agents_install(&agents, directory + 1, program + 1) == 0 ? 0 : 1;
		return;
	}
	for (uint32_t i = 0; i < agents.count; i++)
		(void)printf("%s\n", agents.paths[i]);
	if (agents.sbd)
		(void)printf("sbd %u\n", agents.watchdog_ms);
}

static void run(void *context)
{
	struct cib_tool *tool = context;
	struct cib cib;

	cib_read(&tool->reading, tool->path, &cib);
	if (strcmp(tool->part, "verdict") == 0) {
		(void)printf("%s%s\n%s", cib.verdict.ran ? "asked" : "not asked",
			     cib.verdict.errors ? ", errors" : "", cib.verdict.output);
		return;
	}
	cib_rewrite(&tool->reading, &cib, tool->nodes, tool->count);
	if (strcmp(tool->part, "cib") == 0)
		cib_write(stdout, cib.root);
	else if (strcmp(tool->part, "notes") == 0)
		print_notes(&cib);
	else if (strcmp(tool->part, "services") == 0)
		print_services(tool, &cib);
	else if (strcmp(tool->part, "causes") == 0)
		print_causes(tool, &cib);
	else
		print_agents(tool, &cib);
}

int main(int count, char **arguments)
{
	char message[4096];
	struct cib_tool tool = {.reading = {.path = count > 2 ? arguments[2] : "",
					    .variant = "",
					    .message = message,
					    .message_size = sizeof(message)}};

	if (count < 3 || count - 3 > NODES_MAX)
		return 2;
	tool.part = arguments[1];
	tool.path = arguments[2];
	for (int i = 3; i < count; i++) {
		char *name = strchr(arguments[i], '=');

		tool.nodes[tool.count++] = (struct cib_node){(uint32_t)atoi(arguments[i]),
							     name == NULL || name[1] == '\0' ? NULL : name + 1};
	}
	if (!attempt(&tool.reading, run, &tool)) {
		(void)fprintf(stderr, "%s\n", message);
		tool.status = 2;
	}
	arena_free(tool.reading.arena.blocks);
	return tool.status;
}
