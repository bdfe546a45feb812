/* Takes the stacks of the scenario's programs. Each is emitted after the output that precedes it. */
#include <signal.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "sim/machine/program_ops.h"
#include "sim/programs/backend_private.h"
#include "sim/programs/instrumented/stack_report.h"
#include "sim/world/log_flags.h"

#define STACKS_MAX 32u /* of one program, which may restart a crashing worker for ever */
#define WAITING_THREADS_MAX 64u

/* Counts the stack. NULL: none is taken. */
static struct backend_program *begin_stack(struct backend *backend, uint32_t index)
{
	struct backend_program *program = index < backend->scenario->program_count ? &backend->programs[index] : NULL;

	if (!program || program->stack || program->stack_count == STACKS_MAX)
		return NULL;
	program->stack_count++;
	return program;
}

static void take_crash_stack(void *ctx)
{
	struct backend *backend = ctx;
	const struct program_thread thread = backend->engine->programs->crashed_thread(backend->engine);
	struct backend_program *program = begin_stack(backend, thread.program);
	char what[64];

	if (!program)
		return;
	(void)snprintf(what, sizeof what, "crashes (%s)", strsignal((int)backend->engine->crash->signal));
	program->stack = stack_report_take(thread.pid, thread.tid, what, false,
					   backend_debugs_failure(backend, thread.program));
}

void backend_watch_crashes(struct backend *backend)
{
	backend->engine->serve_crash = take_crash_stack;
	backend->engine->crash_ctx = backend;
	backend->engine->crash->program_count = backend->scenario->program_count;
}

void backend_take_stack(struct backend *backend, uint32_t index, bool hangs)
{
	const struct program_thread thread = backend->engine->programs->busiest_thread(backend->engine, index);
	struct backend_program *program = begin_stack(backend, thread.program);

	if (program)
		program->stack = stack_report_take(thread.pid, thread.tid, hangs ? "hangs" : "loops", hangs,
						   backend_debugs_failure(backend, index));
}

void backend_take_request_stack(struct backend *backend, uint32_t index)
{
	struct engine *engine = backend->engine;
	const struct program_thread busiest = engine->programs->busiest_thread(engine, index);
	struct backend_program *program = begin_stack(backend, busiest.program);
	struct program_thread waiting[WAITING_THREADS_MAX];

	if (program)
		program->stack = stack_report_take_waiting(
			waiting, engine->programs->list_waiting(engine, index, waiting, WAITING_THREADS_MAX), busiest,
			backend_debugs_failure(backend, index));
}

void backend_emit_stack(struct backend_program *program)
{
	if (program->stack)
		backend_emit_log(program, LOG_STACK, program->stack);
	free(program->stack);
	program->stack = NULL;
}
