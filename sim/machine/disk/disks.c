#include "sim/machine/disk/disks.h"

#include <errno.h>
#include <sys/inotify.h>
#include <sys/resource.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/disk/missed_faults.h"
#include "sim/machine/disk/writeback.h"
#include "sim/machine/host_pids.h"
#include "sim/machine/living_thread.h"
#include "sim/scenario/node_name.h"
#include "sim/machine/syscalls/node_clock.h"
#include "sim/machine/turns.h"
#include "sim/world/rng.h"

#define FILES_MAX 2048u
#define RANDOM_STREAM 0x6469736bu

struct disk_state {
	struct node_disk disk;
	struct missed_faults missed;
	enum unsynced unsynced; /* at its next power loss */
	uint32_t losses;
};

struct disks {
	const struct scenario *scenario;
	const struct machine *machines;
	struct shared *shared;
	struct disk_state *nodes;
	int inotify_fd;
	bool needs_each_write;
};

static bool can_write_back(const struct disks *disks, uint32_t node)
{
	return disks->nodes[node].disk.due_ns && !disks->shared->disks.conditions[node].error &&
	       !power_is_frozen(&disks->shared->power, node);
}

static void publish_shortcuts(struct disks *disks, uint32_t node)
{
	const struct node_disk *disk = &disks->nodes[node].disk;
	struct disk_shortcuts *shortcuts = &disks->shared->disks.shortcuts[node];

	node_disk_list_memory(disk, shortcuts->memory_mounts);
	shortcuts->epoch = disks->needs_each_write ? 0 : 1 + disk->changes;
	shortcuts->until_ns = disk->due_ns ? disk->due_ns : UINT64_MAX;
}

/* A slow disk finishes that much later. */
static void write_back(struct disks *disks, uint32_t node)
{
	const struct disk_condition *condition = &disks->shared->disks.conditions[node];
	struct node_disk *disk = &disks->nodes[node].disk;
	const uint64_t committed = disk->journal.start;

	disk->now_ns = atomic_load(&disks->shared->now_ns);
	disk->is_failing = condition->error != 0;
	if (can_write_back(disks, node) && disk->now_ns >= condition->flush_ns)
		writeback_run(disk, disk->now_ns - condition->flush_ns);
	if (disk->journal.start != committed && !disk->has_announced)
		node_disk_sweep(disk);
	publish_shortcuts(disks, node);
}

void disks_note_closes(struct disks *disks)
{
	struct inotify_event event;

	while (disks->inotify_fd >= 0 && read(disks->inotify_fd, &event, sizeof event) == sizeof event)
		for (uint32_t i = 0;
		     i < disks->scenario->node_count && i < SHARED_NODES && event.mask & IN_CLOSE_WRITE; i++) {
			write_back(disks, i);
			writeback_note_close(&disks->nodes[i].disk, event.wd);
			publish_shortcuts(disks, i);
		}
}

void disks_write_back(struct disks *disks)
{
	disks_note_closes(disks);
	for (uint32_t i = 0; i < disks->scenario->node_count && i < SHARED_NODES; i++)
		write_back(disks, i);
}

uint64_t disks_next_ns(const struct disks *disks)
{
	uint64_t next_ns = UINT64_MAX;

	for (uint32_t i = 0; i < disks->scenario->node_count && i < SHARED_NODES; i++) {
		const uint64_t due_ns = disks->nodes[i].disk.due_ns + disks->shared->disks.conditions[i].flush_ns;

		if (can_write_back(disks, i) && due_ns < next_ns)
			next_ns = due_ns;
	}
	return next_ns;
}

void disks_reclaim(struct disks *disks, uint32_t node)
{
	write_back(disks, node);
	node_disk_reclaim(&disks->nodes[node].disk);
	publish_shortcuts(disks, node);
}

static void serve(void *ctx)
{
	struct disks *disks = ctx;
	struct shared *shared = disks->shared;
	const struct disk_request request = shared->disks.request;
	struct shared_thread *thread = &shared->threads[shared->disks.slot % SHARED_THREADS];
	const uint32_t node = thread->node;
	struct node_disk *disk;
	char why[256];
	pid_t pid;

	shared->disks.answer = false;
	if (node >= disks->scenario->node_count)
		return;
	disk = &disks->nodes[node].disk;
	pid = host_pid_of(shared, thread);
	if (thread->tid != thread->pid)
		pid = living_thread_of(pid);
	disks_note_closes(disks);
	write_back(disks, node);
	shared->disks.answer = node_disk_serve(disk, &request, pid, disks->machines[node].init_pid);
	publish_shortcuts(disks, node);
	missed_faults_note(&disks->nodes[node].missed, &shared->disks.conditions[node], &request, pid,
			   shared->disks.answer);
	if (!disk->error)
		return;
	(void)snprintf(why, sizeof why, "votesim cannot track the unsynced changes of a node's disk: %s%s",
		       strerror(disk->error),
		       disk->writeback_ns && (disk->error == EMFILE || disk->error == ENOSPC)
			       ? " (see also the limits in /proc/sys/fs/inotify)"
			       : "");
	engine_abort(why);
}

struct disks *disks_open(const struct scenario *scenario, struct engine *engine, const struct machine *machines)
{
	struct disks *disks = allocate(1, sizeof *disks);
	struct rlimit descriptors = {0};
	rlim_t share;

	*disks = (struct disks){scenario,
				machines,
				turns_shared_state(engine),
				allocate(scenario->node_count, sizeof *disks->nodes),
				-1,
				scenario_keeps_some_unsynced(scenario)};
	(void)getrlimit(RLIMIT_NOFILE, &descriptors);
	share = descriptors.rlim_cur / 2 / scenario->node_count;
	for (uint32_t i = 0; i < scenario->node_count; i++) {
		disks->nodes[i].disk = (struct node_disk){.node = i,
							  .files_max = share < FILES_MAX ? share : FILES_MAX,
							  .writeback_ns = scenario_writeback_ns(scenario),
							  .inotify_fd = &disks->inotify_fd};
		disks_node_boots(disks, i);
	}
	turns_attach_disks(engine, serve, disks);
	return disks;
}

void disks_close(struct disks *disks)
{
	if (!disks)
		return;
	for (uint32_t i = 0; i < disks->scenario->node_count; i++) {
		node_disk_free(&disks->nodes[i].disk);
		free(disks->nodes[i].missed.power_loss.elsewhere);
		free(disks->nodes[i].missed.condition.elsewhere);
	}
	if (disks->inotify_fd >= 0)
		close(disks->inotify_fd);
	free(disks->nodes);
	free(disks);
}

static void change_condition(struct disks *disks, uint32_t node, const struct disk_fault *fault)
{
	static const uint32_t errors[DISK_ERROR_COUNT] = {[DISK_EIO] = EIO, [DISK_EROFS] = EROFS};
	struct disk_condition *condition = &disks->shared->disks.conditions[node];
	const uint64_t old_flush_ns = condition->flush_ns;

	condition->changes++;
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

	disks_write_back(disks);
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

char *disks_missed_by_power_loss(struct disks *disks, uint32_t node)
{
	struct disk_state *state = &disks->nodes[node];

	state->missed.power_loss.has_hit |= state->unsynced == UNSYNCED_KEPT;
	return fault_reach_end(&state->missed.power_loss);
}

char *disks_missed_by_fault(struct disks *disks, uint32_t node, bool has_run_ended)
{
	if (node >= SHARED_NODES || !(has_run_ended || disk_is_healthy(&disks->shared->disks.conditions[node])))
		return NULL;
	return fault_reach_end(&disks->nodes[node].missed.condition);
}

bool disks_lose_power(struct disks *disks, uint32_t node, char **line)
{
	struct disk_state *state = &disks->nodes[node];
	uint64_t random = rng_stream(rng_stream(disks->shared->seed, RANDOM_STREAM + node), state->losses++);
	char *lost = NULL;

	*line = NULL;
	if (node < SHARED_NODES)
		write_back(disks, node);
	if (state->unsynced != UNSYNCED_KEPT) {
		lost = node_disk_lose(&state->disk, state->unsynced == UNSYNCED_SOME ? &random : NULL);
		*line = lost ? text_format(DISCARDED_TEXT "%s%s", lost,
					   state->disk.was_written_back
						   ? "; so many files were unsynced that earlier changes were flushed"
						   : "")
			     : text_format("cannot discard the unsynced changes of a node's disk: %s",
					   strerror(errno));
	}
	node_disk_forget(&state->disk);
	if (node < SHARED_NODES) /* the next boot may give the ids of its mounts to others */
		publish_shortcuts(disks, node);
	if (!lost)
		return !*line;
	free(lost);
	return true;
}
