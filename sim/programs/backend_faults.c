/* Applies a scenario's faults of disks, clocks and scheduling to the virtual nodes. */
#include <stdlib.h>

#include "sim/base/text.h"
#include "sim/base/xxhash.h"
#include "sim/machine/boots.h"
#include "sim/machine/disk/disks.h"
#include "sim/machine/node/host_undo.h"
#include "sim/machine/node/private_files.h"
#include "sim/machine/syscalls/node_clock.h"
#include "sim/machine/syscalls/preemption.h"
#include "sim/machine/turns.h"
#include "sim/programs/backend_private.h"
#include "sim/scenario/tags.h"
#include "sim/world/log_flags.h"

bool backend_has_interception(const struct backend *backend, const char *who, char *why, size_t why_size)
{
	return backend->engine->intercepts_calls ||
	       fail_with(why, why_size, "%s requires system call interception%s", who,
			 turns_unavailable() ? ", which this host lacks"
					     : ": use --time still or --speed instead of --time running");
}

static bool has_clock_step(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].verb == VERB_CLOCK)
			return true;
	return false;
}

bool backend_open_faults(struct backend *backend, char *why, size_t why_size)
{
	const struct scenario *scenario = backend->scenario;

	if (has_clock_step(scenario) && !backend_has_interception(backend, "clock", why, why_size))
		return false;
	if (scenario_preempts(scenario)) {
		if (!backend_has_interception(backend, "preempt", why, why_size))
			return false;
		preemption_seed(&turns_shared_state(backend->engine)->preemption, backend->plan.seed);
		process_pad_environments(); /* one call more would change the whole schedule */
	}
	if (scenario_has_disk_faults(scenario)) {
		if (!backend_has_interception(backend, "a disk fault", why, why_size))
			return false;
		if (nodes_isolation_warning())
			return fail_with(why, why_size, "a disk fault requires isolated nodes: %s",
					 nodes_isolation_warning());
	} else if (unsynced_of(scenario, NULL) == UNSYNCED_KEPT) {
		return true;
	} else if (!backend->engine->intercepts_calls || nodes_isolation_warning()) {
		private_files_lack_disks(); /* a power loss then fails the run only if it matters */
		return true;
	}
	backend->disks = disks_open(scenario, backend->engine, backend->machines);
	return true;
}

void backend_apply_faults(struct backend *backend, const struct step *step)
{
	backend->discards_data =
		step->wipe ? host_undo_is_needed() : unsynced_of(backend->scenario, step) != UNSYNCED_KEPT;
	if (backend->disks)
		disks_step_begins(backend->disks, step);
	backend_warn_of_missed_faults(backend, false);
	for (uint32_t i = 0; step->verb == VERB_CLOCK && i < step->nodes.count; i++) {
		struct shared *shared = turns_shared_state(backend->engine);
		const uint32_t node = step->nodes.index[i];

		if (node < SHARED_NODES && step->clock.jump_ns)
			jump_time_of_day(shared, node, step->clock.jump_ns);
		if (node < SHARED_NODES && step->clock.has_drift)
			boots_set_rate(shared, node, (uint32_t)(CLOCK_RATE_ONE_PPM + step->clock.drift_ppm));
	}
	if (step->verb == VERB_CLOCK || (backend->disks && (step->verb == VERB_DISK || step->verb == VERB_HEAL)))
		backend->is_idle = false;
}

void backend_lose_unsynced(struct backend *backend, uint32_t node)
{
	char *line;

	if (backend->discards_data && !scenario_has_effect(backend->scenario, TAG_EFFECT_IGNORES_SPARED_FILES))
		private_files_note_loss(node);
	if (!backend->disks)
		return;
	backend_warn_of_shared_data(backend, node);
	if (!disks_lose_power(backend->disks, node, &line))
		backend_fail(backend, LOST_ERROR, line);
	else if (line && node < backend->cluster->node_count)
		backend_emit(backend, &(struct incoming){.kind = IN_LOG,
							 .node = node,
							 .is_notable = LOG_NOTABLE,
							 .data = line,
							 .size = strlen(line)});
	free(line);
}

static uint64_t hash_of_command(const struct scenario_program *program, uint64_t hash)
{
	for (const char *const *word = program->arguments; *word; word++)
		hash = XXH3_64bits_withSeed(*word, strlen(*word), hash);
	return hash;
}

/*
 * The schedule from a program's start on depends only on the seed, its command, and how often that has run. So a race
 * survives when shrinking removes unrelated steps.
 */
void backend_reseed_preemption(struct backend *backend, uint32_t index)
{
	const struct scenario *scenario = backend->scenario;
	uint32_t starts = 0;
	uint64_t hash;

	if (!scenario_preempts(scenario))
		return;
	hash = hash_of_command(&scenario->programs[index], backend->plan.seed);
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (backend->programs[i].starts &&
		    hash_of_command(&scenario->programs[i], backend->plan.seed) == hash)
			starts += backend->programs[i].starts;
	backend->programs[index].starts++;
	preemption_seed(&turns_shared_state(backend->engine)->preemption, rng_stream(hash, starts));
}
