/*
 * Drives the program backend without a simulated cluster, and prints what the programs do.
 *
 * usage: backend-driver [OPTION…] TIME… -- PROGRAM [ARGUMENT…] [-- PROGRAM …]
 *
 *   -r        as --time running
 *   -s SPEED  as --speed, in thousandths
 *
 * Each program starts at once, on a node of its own. TIME is a virtual time in milliseconds to run until. It may end in
 * a letter: p powers off all nodes, e ends the scenario.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/programs/backend.h"
#include "sim/world/participant.h"

#define PROGRAMS_MAX 64

static struct backend *backend;
static uint32_t running;

static void print_input(const struct incoming *incoming)
{
	static const char *const words[] = {[IN_CONNECT] = "connects", [IN_REQUEST] = "asks", [IN_CLOSE] = "closes",
					    [IN_STARTED] = "started",  [IN_LINE] = "line",    [IN_EXITED] = "ended",
					    [IN_STOPPED] = "stopped",  [IN_LOST] = "lost"};

	if (incoming->kind == IN_LOG) /* the events of processes */
		return;
	running += incoming->kind == IN_STARTED;
	running -= incoming->kind == IN_EXITED;
	printf("%llu.%06llu %u %s", (unsigned long long)(incoming->time_ns / 1000000),
	       (unsigned long long)(incoming->time_ns % 1000000), incoming->program, words[incoming->kind]);
	if (incoming->kind == IN_LINE || incoming->kind == IN_EXITED)
		printf(" %u", incoming->kind == IN_LINE ? incoming->stream : incoming->exit_status);
	if (incoming->size && incoming->kind != IN_REQUEST)
		printf(" %.*s", (int)incoming->size, (const char *)incoming->data);
	putchar('\n');
	if (incoming->kind == IN_LOST)
		exit(1);
}

static void run_until(uint64_t until_ns)
{
	struct incoming incoming;

	while (backend_next(backend, until_ns, &incoming))
		print_input(&incoming);
}

int main(int count, char **arguments)
{
	static struct scenario_program programs[PROGRAMS_MAX];
	static struct scenario_node nodes[PROGRAMS_MAX];
	struct scenario scenario = {.programs = programs, .nodes = nodes};
	struct backend_plan plan = {.foreground_program = BACKEND_NO_PROGRAM, .seed = 1, .choice = choice_plain};
	char why[512];
	int option, first;

	while ((option = getopt(count, arguments, "+rs:")) != -1) {
		plan.time = option == 's' ? TIME_MODE_PACED : TIME_MODE_RUNNING;
		plan.speed = option == 's' ? (uint32_t)strtoul(optarg, NULL, 10) : 0;
	}
	first = strcmp(arguments[optind - 1], "--") == 0 ? optind - 1 : optind;
	for (int i = first; i < count; i++) {
		if (strcmp(arguments[i], "--") != 0)
			continue;
		arguments[i] = NULL;
		nodes[scenario.program_count].nodeid = scenario.program_count + 1;
		programs[scenario.program_count].node = scenario.program_count;
		programs[scenario.program_count++].arguments = (const char *const *)&arguments[i + 1];
	}
	scenario.node_count = scenario.program_count;
	backend = backend_open(&scenario, &plan, why, sizeof why);
	if (!backend) {
		fprintf(stderr, "backend: %s\n", why);
		return 2;
	}
	if (backend_warning(backend))
		fprintf(stderr, "backend: %s\n", backend_warning(backend));
	for (uint32_t i = 0; i < scenario.program_count; i++)
		backend_send(backend, &(struct outgoing){.kind = OUT_START, .node = i, .program = i});
	run_until(0);
	for (; arguments[first]; first++) {
		char *action;

		run_until(strtoull(arguments[first], &action, 10) * 1000000);
		for (uint32_t i = 0; i < scenario.node_count && *action == 'p'; i++)
			backend_send(backend,
				     &(struct outgoing){.kind = OUT_NODE, .node = i, .number = NODE_LOSES_POWER});
		if (*action == 'e')
			backend_send(backend, &(struct outgoing){.kind = OUT_END});
	}
	if (running)
		run_until(UINT64_MAX);
	backend_close(backend);
	return 0;
}
