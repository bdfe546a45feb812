#include "sim/machine/disk/disks.h"

#include <errno.h>
#include <sys/resource.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/disk/node_disk.h"
#include "sim/machine/host_pids.h"
#include "sim/scenario/node_name.h"
#include "sim/machine/syscalls/node_clock.h"
#include "sim/machine/turns.h"
#include "sim/world/rng.h"

#define FILES_MAX 2048u
#define RANDOM_STREAM 0x6469736bu

struct disk_state {
	struct node_disk disk;
	enum unsynced unsynced; /* at its next power loss */
	uint32_t losses;
};

struct disks {
	const struct scenario *scenario;
	const struct machine *machines;
	struct shared *shared;
	struct disk_state *nodes;
};

static void serve(void *ctx)
{
	struct disks *disks = ctx;
	struct shared *shared = disks->shared;
	const struct disk_request request = shared->disks.request;
	struct shared_thread *thread = &shared->threads[shared->disks.slot % SHARED_THREADS];
	const uint32_t node = thread->node;
	struct node_disk *disk;
	char why[256];

	shared->disks.is_on_disk = false;
	if (node >= disks->scenario->node_count)
		return;
	disk = &disks->nodes[node].disk;
	shared->disks.is_on_disk =
		node_disk_serve(disk, &request, host_pid_of(shared, thread), disks->machines[node].init_pid);
	if (!disk->error)
		return;
	(void)snprintf(why, sizeof why, "votesim cannot track the unsynced changes of a node's disk: %s",
		       strerror(disk->error));
	engine_abort(why);
}

struct disks *disks_open(const struct scenario *scenario, struct engine *engine, const struct machine *machines)
{
	struct disks *disks = allocate(1, sizeof *disks);
	struct rlimit descriptors = {0};
	rlim_t share;

	*disks = (struct disks){scenario, machines, turns_shared_state(engine),
				allocate(scenario->node_count, sizeof *disks->nodes)};
	(void)getrlimit(RLIMIT_NOFILE, &descriptors);
	share = descriptors.rlim_cur / 2 / scenario->node_count;
	for (uint32_t i = 0; i < scenario->node_count; i++) {
		disks->nodes[i].disk =
			(struct node_disk){.node = i, .files_max = share < FILES_MAX ? share : FILES_MAX};
		disks_node_boots(disks, i);
	}
	turns_attach_disks(engine, serve, disks);
	return disks;
}

void disks_close(struct disks *disks)
{
	if (!disks)
		return;
	for (uint32_t i = 0; i < disks->scenario->node_count; i++)
		node_disk_forget(&disks->nodes[i].disk);
	free(disks->nodes);
	free(disks);
}

static void change_condition(struct disks *disks, uint32_t node, const struct disk_fault *fault)
{
	static const uint32_t errors[DISK_ERROR_COUNT] = {[DISK_EIO] = EIO, [DISK_EROFS] = EROFS};
	struct disk_condition *condition = &disks->shared->disks.conditions[node];
	const uint64_t old_flush_ns = condition->flush_ns;

	if (fault->has_slow)
		condition->flush_ns = fault->slow_ns;
	if (fault->has_full)
		condition->is_full = fault->is_full;
	if (fault->has_error)
		condition->error = errors[fault->error];
	if (condition->flush_ns != old_flush_ns)
		recheck_deadlines(disks->shared, node);
}

void disks_step_begins(struct disks *disks, const struct step *step)
{
	static const struct disk_fault healed = {.has_slow = true, .has_full = true, .has_error = true};
	const bool cuts_power = step->verb == VERB_CRASH && !step->process;

	for (uint32_t i = 0; i < disks->scenario->node_count && i < SHARED_NODES; i++) {
		const bool is_named = disks->scenario->nodes[i].nodeid == SERVER_NODEID
					      ? step->server
					      : index_list_has(&step->nodes, i);

		if (step->verb == VERB_HEAL || (step->verb == VERB_DISK && is_named))
			change_condition(disks, i, step->verb == VERB_HEAL ? &healed : &step->disk);
		if (cuts_power && is_named)
			disks->nodes[i].unsynced = step->wipe ? UNSYNCED_KEPT : unsynced_of(disks->scenario, step);
	}
}

void disks_node_boots(struct disks *disks, uint32_t node)
{
	disks->nodes[node].unsynced = unsynced_of(disks->scenario, NULL);
}

const char *disks_only_shared_write(const struct disks *disks, uint32_t node)
{
	const struct disk_state *state = &disks->nodes[node];

	return state->unsynced == UNSYNCED_KEPT || state->disk.has_own_write ? NULL : state->disk.shared_write;
}

bool disks_lose_power(struct disks *disks, uint32_t node, char **line)
{
	struct disk_state *state = &disks->nodes[node];
	uint64_t random = rng_stream(rng_stream(disks->shared->seed, RANDOM_STREAM + node), state->losses++);
	char *lost = NULL;

	*line = NULL;
	if (state->unsynced != UNSYNCED_KEPT) {
		lost = node_disk_lose(&state->disk, state->unsynced == UNSYNCED_SOME ? &random : NULL);
		*line = lost ? text_format("votesim: the power loss discards %s%s", lost,
					   state->disk.was_written_back
						   ? "; so many files were unsynced that earlier changes were flushed"
						   : "")
			     : text_format("cannot discard the unsynced changes of a node's disk: %s",
					   strerror(errno));
	}
	node_disk_forget(&state->disk);
	if (!lost)
		return !*line;
	free(lost);
	return true;
}
