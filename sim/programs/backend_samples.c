/* Takes the samples of sim/world/program_sample.h. */
#include <signal.h>
#include <stdcountof.h>
#include <stdlib.h>

#include "sim/machine/program_ops.h"
#include "sim/machine/signal_masks.h"
#include "sim/programs/backend_private.h"
#include "sim/programs/open_descriptors.h"
#include "sim/world/log_flags.h"
#include "sim/world/program_sample.h"

/* Some process that would get it must catch it, and none may die of it. */
static bool catches_signal(struct backend *backend, uint32_t program, int number)
{
	pid_t pids[PROGRAM_PROCESSES_MAX];
	bool is_caught = false;

	for (size_t i = backend_signal_targets(backend, program, number, pids); i-- > 0;) {
		const struct signal_masks masks = signal_masks_of(backend->engine, pids[i]);

		if (masks.ignored & SIGNAL_MASK_OF(number))
			continue;
		if (!((masks.caught | masks.blocked) & ~signals_of_runtime(pids[i]) & SIGNAL_MASK_OF(number)))
			return false;
		is_caught = true;
	}
	return is_caught;
}

static void sample_program(struct backend *backend, uint32_t program, uint32_t step)
{
	static const int signals[] = {SIGHUP, SIGINT, SIGUSR1, SIGUSR2};
	struct engine *engine = backend->engine;
	struct program_sample sample = {step, .has_timer = engine->programs->has_timer(engine, program),
					.calls = engine->programs->count_calls(engine)};
	struct open_descriptors descriptors = {0};
	char *text;

	open_descriptors_update(&descriptors, engine, program, 0);
	sample.descriptors = descriptors.count;
	free(descriptors.all);
	for (size_t i = 0; i < countof(signals); i++)
		sample.caught_signals |= (uint32_t)catches_signal(backend, program, signals[i]) << signals[i];
	text = program_sample_text(&sample);
	backend_emit_log(&backend->programs[program], LOG_SAMPLE, text);
	free(text);
}

void backend_sample_programs(struct backend *backend, uint32_t step)
{
	for (uint32_t i = 0; i < backend->scenario->program_count; i++)
		if (backend->scenario->programs[i].grace_ns && backend_program_lives(&backend->programs[i]))
			sample_program(backend, i, step);
}
