/* Takes the stacks of the scenario's programs. Each is emitted after the output that precedes it. */
#include <signal.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "sim/machine/program_ops.h"
#include "sim/programs/backend_private.h"
#include "sim/programs/instrumented/stack_report.h"
#include "sim/world/log_flags.h"

#define STACKS_MAX 32u /* of one program, which may restart a crashing worker for ever */

static void take_stack(struct backend *backend, struct program_thread thread, const char *what, bool adds_main)
{
	const uint32_t index = thread.program;
	struct backend_program *program;

	if (index >= backend->scenario->program_count)
		return;
	program = &backend->programs[index];
	if (program->stack || program->stack_count == STACKS_MAX)
		return;
	program->stack =
		stack_report_take(thread.pid, thread.tid, what, adds_main, backend_debugs_failure(backend, index));
	program->stack_count++;
}

static void take_crash_stack(void *ctx)
{
	struct backend *backend = ctx;
	struct engine *engine = backend->engine;
	char what[64];

	(void)snprintf(what, sizeof what, "crashes (%s)", strsignal((int)engine->crash->signal));
	take_stack(backend, engine->programs->crashed_thread(engine), what, false);
}

void backend_watch_crashes(struct backend *backend)
{
	backend->engine->serve_crash = take_crash_stack;
	backend->engine->crash_ctx = backend;
	backend->engine->crash->program_count = backend->scenario->program_count;
}

void backend_take_stack(struct backend *backend, uint32_t program, bool hangs)
{
	take_stack(backend, backend->engine->programs->busiest_thread(backend->engine, program),
		   hangs ? "hangs" : "loops", hangs);
}

void backend_emit_stack(struct backend_program *program)
{
	if (program->stack)
		backend_emit_log(program, LOG_STACK, program->stack);
	free(program->stack);
	program->stack = NULL;
}
