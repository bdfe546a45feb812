/* Decides on which programs gdb opens, and when. */
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "sim/machine/living_thread.h"
#include "sim/machine/program_ops.h"
#include "sim/programs/backend_private.h"
#include "sim/programs/instrumented/debug_request.h"
#include "sim/programs/instrumented/stack_report.h"
#include "sim/scenario/program_clients.h"
#include "sim/stage/trace.h"

#define LISTED_PROCESSES_MAX 16u

/* As in a scenario, `app` is each instance, and `app@2` may have the id of a node that has a name. */
static bool is_debugged(const struct backend *backend, uint32_t index)
{
	const struct scenario_program *program = &backend->scenario->programs[index];
	const char *wanted = backend->plan.debug->name;
	bool matches = strcmp(wanted, trace_program_name(backend->scenario, index)) == 0;
	char *with_id;

	if (matches || !program->name)
		return matches;
	with_id =
		text_format("%s@%u", program_declared_name(program), backend->scenario->nodes[program->node].nodeid);
	matches = strcmp(wanted, program_declared_name(program)) == 0 || strcmp(wanted, with_id) == 0;
	free(with_id);
	return matches;
}

static void note_no_match(const struct scenario *scenario)
{
	const char *separator = ": write one of ";
	struct text_stream reason;

	(void)fputs("no program has this name", text_open(&reason));
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (scenario->programs[i].name) {
			(void)fprintf(reason.file, "%s%s", separator, scenario->programs[i].name);
			separator = ", ";
		}
	debug_request_note(DEBUG_NO_MATCH, text_close(&reason));
	free(reason.text);
}

void backend_prepare_debugger(struct backend *backend)
{
	uint32_t program = 0;

	backend->debug_ns = UINT64_MAX;
	if (!backend->plan.debug)
		return;
	while (program < backend->scenario->program_count && !is_debugged(backend, program))
		program++;
	if (program == backend->scenario->program_count) {
		note_no_match(backend->scenario);
		return;
	}
	backend->engine->crash->admits_debugger = true;
	backend->debug_ns = backend->plan.debug->time_ns;
	debug_request_note(DEBUG_AWAITED,
			   backend->debug_ns == UINT64_MAX
				   ? "the program did not crash, loop or hang: set " DEBUG_TIME_VARIABLE
				     " to a virtual time"
				   : "the run ended before " DEBUG_TIME_VARIABLE ": -v shows its times");
}

bool backend_debugs_failure(const struct backend *backend, uint32_t program)
{
	return backend->plan.debug && backend->plan.debug->time_ns == UINT64_MAX && is_debugged(backend, program);
}

static const char *executable_of(pid_t pid, char path[PATH_MAX])
{
	char link[32];
	ssize_t size;

	(void)snprintf(link, sizeof link, "/proc/%d/exe", living_thread_of(pid));
	size = readlink(link, path, PATH_MAX - 1);
	path[size < 0 ? 0 : size] = '\0';
	return path;
}

static bool links_corosync(pid_t pid)
{
	char line[PATH_MAX];
	bool found = false;
	FILE *maps;

	(void)snprintf(line, sizeof line, "/proc/%d/maps", living_thread_of(pid));
	maps = fopen(line, "re");
	while (maps && !found && fgets(line, sizeof line, maps))
		found = strstr(line, "/libcorosync_common.") != NULL;
	if (maps)
		(void)fclose(maps);
	return found;
}

/* A wrapper may have done more than its daemon. The user's own build comes first, and then a client of corosync. */
static unsigned interest_of(pid_t pid)
{
	char path[PATH_MAX];
	const bool is_own = *executable_of(pid, path) && strncmp(path, "/usr/", strlen("/usr/")) != 0 &&
			    strncmp(path, "/bin/", strlen("/bin/")) != 0;

	return 2u * is_own + links_corosync(pid);
}

/* `thread` is its busiest. */
static void debug_instance(struct backend *backend, struct program_thread thread)
{
	pid_t pids[LISTED_PROCESSES_MAX];
	const size_t count =
		backend->engine->programs->list(backend->engine, thread.program, pids, LISTED_PROCESSES_MAX);
	char path[PATH_MAX];

	for (size_t i = 0; i < count; i++)
		if (interest_of(pids[i]) > interest_of(thread.pid)) {
			thread.pid = pids[i];
			thread.tid = living_thread_of(pids[i]);
		}
	(void)fprintf(stderr, "votesim: opening gdb on %s\n", trace_program_name(backend->scenario, thread.program));
	for (size_t i = 0; i < count; i++)
		if (pids[i] && pids[i] != thread.pid)
			(void)fprintf(stderr, "votesim: for its other process '%s', type 'detach' and 'attach %d'\n",
				      basename(executable_of(pids[i], path)), living_thread_of(pids[i]));
	free(stack_report_take(thread.pid, thread.tid, "", false, true));
}

void backend_open_debugger(struct backend *backend)
{
	backend->debug_ns = UINT64_MAX;
	debug_request_note(DEBUG_MISSED,
			   "the program was not running at " DEBUG_TIME_VARIABLE ": -v shows when it runs");
	for (uint32_t i = 0; i < backend->scenario->program_count; i++) {
		const struct program_thread thread = backend->engine->programs->busiest_thread(backend->engine, i);

		if (thread.program == i && is_debugged(backend, i))
			debug_instance(backend, thread);
	}
}

static bool may_end_program(const struct backend *backend, const struct outgoing *outgoing, uint32_t program)
{
	if (outgoing->kind == OUT_SIGNAL)
		return outgoing->program == program &&
		       (outgoing->signal == SIGKILL || outgoing->signal == SIGTERM || outgoing->signal == SIGINT);
	if (outgoing->kind == OUT_NODE)
		return outgoing->node == backend->programs[program].node &&
		       (outgoing->node_event == NODE_LOSES_POWER || outgoing->node_event == NODE_DIES);
	return outgoing->kind == OUT_END;
}

/* An expectation fails at the end of its step, which is the instant at which the next step acts. */
void backend_debug_before(struct backend *backend, const struct outgoing *outgoing)
{
	for (uint32_t i = 0; backend->debug_ns <= backend->last_input_ns && i < backend->scenario->program_count; i++)
		if (may_end_program(backend, outgoing, i) && is_debugged(backend, i))
			backend_open_debugger(backend);
}
