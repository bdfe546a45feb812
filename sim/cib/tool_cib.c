/*
 * For tests in Python: what is made of a CIB, part by part.
 *
 * usage: tool_cib PART FILE ID=NAME…
 * PART: cib (the rewritten one), notes, services, agents, verdict, or make:FOLDER:PROGRAM (the links to the stand-in)
 */
#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"

#define NODES_MAX 64

struct question {
	struct reading reading;
	const char *part, *path;
	struct cib_node nodes[NODES_MAX];
	uint32_t count;
	int status;
};

static void put_notes(const struct cib *cib)
{
	static const char *const kinds[] = {"setting", "changed", "left-out"};

	for (uint32_t i = 0; i < cib->note_count; i++) {
		const struct cib_note *note = &cib->notes[i];

		(void)printf("%s %s %u ", kinds[note->kind], note->code, note->line);
		put_printable(stdout, note->text);
		(void)printf("\n");
		if (note->pcs != NULL)
			(void)printf("    %s\n    %s\n", note->pcs, note->crmsh);
	}
}

static void put_services(struct question *question, const struct cib *cib)
{
	static const char *const kinds[] = {"single", "clone", "promotable"};
	struct cib_services services;

	cib_services(&question->reading, cib, question->count, &services);
	for (uint32_t i = 0; i < services.count; i++) {
		const struct cib_service *service = &services.services[i];

		(void)printf("%s %s %s %s copies %u promoted %u together %u\n", service->id, service->agent,
			     service->top, kinds[service->kind], service->instances_max, service->promoted_max,
			     service->colocation);
	}
}

static void put_agents(struct question *question, const struct cib *cib)
{
	char *folder = strchr(question->part, ':'), *program = folder == NULL ? NULL : strrchr(folder, ':');
	struct cib_agents agents;

	cib_agents(&question->reading, cib, &agents);
	if (folder != NULL) {
		*program = '\0';
		question->status = cib_agents_install(&agents, folder + 1, program + 1) == 0 ? 0 : 1;
		return;
	}
	for (uint32_t i = 0; i < agents.count; i++)
		(void)printf("%s\n", agents.paths[i]);
	if (agents.sbd)
		(void)printf("sbd %u\n", agents.watchdog_ms);
}

static void answer(void *context)
{
	struct question *question = context;
	struct cib cib;

	cib_read(&question->reading, question->path, &cib);
	if (strcmp(question->part, "verdict") == 0) {
		(void)printf("%s%s\n%s", cib.verdict.ran ? "asked" : "not asked",
			     cib.verdict.errors ? ", errors" : "", cib.verdict.output);
		return;
	}
	cib_rewrite(&question->reading, &cib, question->nodes, question->count);
	if (strcmp(question->part, "cib") == 0)
		cib_write(stdout, cib.root);
	else if (strcmp(question->part, "notes") == 0)
		put_notes(&cib);
	else if (strcmp(question->part, "services") == 0)
		put_services(question, &cib);
	else
		put_agents(question, &cib);
}

int main(int count, char **arguments)
{
	char message[4096];
	struct question question = {.reading = {.path = count > 2 ? arguments[2] : "",
						.variant = "",
						.message = message,
						.message_size = sizeof(message)}};

	if (count < 3 || count - 3 > NODES_MAX)
		return 2;
	question.part = arguments[1];
	question.path = arguments[2];
	for (int i = 3; i < count; i++) {
		char *name = strchr(arguments[i], '=');

		question.nodes[question.count++] = (struct cib_node){
			(uint32_t)atoi(arguments[i]), name == NULL || name[1] == '\0' ? NULL : name + 1};
	}
	if (!attempt(&question.reading, answer, &question)) {
		(void)fprintf(stderr, "%s\n", message);
		question.status = 2;
	}
	arena_free(question.reading.arena.blocks);
	return question.status;
}
