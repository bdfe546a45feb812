#include "sim/machine/memory/memory_limit.h"

#include <signal.h>
#include <sys/prctl.h>
#include <time.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/host_pids.h"
#include "sim/machine/memory/memory_usage.h"
#include "sim/machine/stalls.h"
#include "sim/machine/turns.h"
#include "sim/scenario/read/keys/machine_keys.h"

#define PAGE_BYTES 4096
#define GRAIN_BYTES (1ll << 20) /* programs count in these, so that a stray page of stack changes no answer */
#define HUGE_GRAIN_BYTES (256ll << 20)
#define RESERVE_MAX_BYTES (16ll << 20)
#define RESERVE_DIVISOR 8
#define TIGHT_BYTES (2 * MEMORY_MARGIN_BYTES)
#define OVERSHOOT_BYTES (64ll << 20)   /* a program that makes system calls never gets this far */
#define TOUCH_BYTES_PER_MS (8ll << 20) /* no program is faster */
#define SAMPLE_MIN_MS 10
#define SAMPLE_MAX_MS 400
#define HOST_SHARE_DIVISOR 16u /* the host is short with less than this part of its memory */
#define WARNINGS_MAX 64u

struct node_account {
	int64_t program_bytes; /* when last measured */
	bool is_tracked;       /* the shared state has counted all growth since */
	int64_t excused_bytes; /* of files, which a killed program has left beyond the limit */
};

struct memory_warning {
	uint32_t node;
	char key[STALL_NAME_SIZE + 16]; /* the program, and what happened to it */
	char *text;
};

struct memory_limit {
	const struct scenario *scenario;
	struct engine *engine;
	const struct machine *machines;
	struct disks *disks;
	struct shared *shared; /* NULL with the preload engine */
	int64_t bytes, reserve_bytes;
	struct node_account *nodes;
	int64_t next_sample_ms;
	bool has_ended_run;
	struct memory_warning warnings[WARNINGS_MAX];
	uint32_t warning_count, warnings_popped;
	pid_t pids[SHARED_THREADS]; /* see list_processes() */
	size_t pid_count;
};

static int64_t least(int64_t one, int64_t other)
{
	return one < other ? one : other;
}

/* Files stop short of the limit, so that a program can still start and remove them. Only touching can exceed it. */
static int64_t threshold_of(const struct memory_limit *limit, enum memory_request_kind kind)
{
	return limit->bytes + (kind == MEMORY_TOUCH   ? limit->reserve_bytes
			       : kind == MEMORY_WRITE ? -limit->reserve_bytes
						      : 0);
}

/* ---- usage ---- */

static void add_pid(struct memory_limit *limit, pid_t pid)
{
	for (size_t i = limit->pid_count; i-- > 0;)
		if (limit->pids[i] == pid)
			return;
	limit->pids[limit->pid_count++] = pid;
}

static void list_by_namespace(struct memory_limit *limit, uint32_t node)
{
	const ino_t of_node = pid_namespace_of((uint32_t)limit->machines[node].init_pid);
	const size_t count =
		of_node ? limit->engine->ops->list_processes(limit->engine, limit->pids, SHARED_THREADS) : 0;

	for (size_t i = 0; i < count; i++)
		if (limit->pids[i] != limit->machines[node].init_pid &&
		    pid_namespace_of((uint32_t)limit->pids[i]) == of_node)
			limit->pids[limit->pid_count++] = limit->pids[i];
}

/* Fills limit->pids. */
static void list_processes(struct memory_limit *limit, uint32_t node)
{
	limit->pid_count = 0;
	if (!limit->shared) {
		list_by_namespace(limit, node);
		return;
	}
	for (uint32_t i = 0; i < limit->shared->slots_used && i < SHARED_THREADS; i++) {
		const struct shared_thread *thread = &limit->shared->threads[i];
		const uint32_t state = atomic_load(&thread->state);

		if (thread->node == node && thread->host_pid && state != THREAD_FREE &&
		    state != THREAD_PROCESS_EXITING && !thread->is_spawned)
			add_pid(limit, (pid_t)thread->host_pid);
	}
}

static int64_t excess_of_files(const struct memory_limit *limit, int64_t file_bytes)
{
	return file_bytes - least(file_bytes, threshold_of(limit, MEMORY_WRITE));
}

static int64_t file_bytes(struct memory_limit *limit, uint32_t node)
{
	struct node_account *account = &limit->nodes[node];
	const int64_t bytes = (int64_t)node_files_usage(node).bytes;

	account->excused_bytes = least(account->excused_bytes, excess_of_files(limit, bytes));
	return bytes - account->excused_bytes;
}

/* ---- consequences ---- */

/* Once for each node, program and outcome. `detail` follows the outcome. */
static void warn(struct memory_limit *limit, uint32_t node, pid_t pid, const char *outcome, const char *detail)
{
	struct memory_warning warning = {.node = node};
	char name[STALL_NAME_SIZE] = "", subject[STALL_NAME_SIZE + 2] = "a program", size[MEMORY_TEXT_SIZE];

	if (pid && *process_name(pid, name))
		(void)snprintf(subject, sizeof subject, "'%s'", name);
	(void)snprintf(warning.key, sizeof warning.key, "%s %.14s", name, outcome);
	for (uint32_t i = 0; i < limit->warning_count; i++)
		if (limit->warnings[i].node == node && strcmp(limit->warnings[i].key, warning.key) == 0)
			return;
	if (limit->warning_count == WARNINGS_MAX)
		return;
	warning.text = text_format("%s %s%s: the node's programs and files would exceed its memory limit of %s",
				   subject, outcome, detail, memory_text((uint64_t)limit->bytes, size));
	limit->warnings[limit->warning_count++] = warning;
}

static void kill_process(struct memory_limit *limit, uint32_t node, pid_t pid)
{
	if (!pid)
		return;
	warn(limit, node, pid, "was killed", "");
	engine_signal(limit->engine, pid, SIGKILL);
	limit->nodes[node].is_tracked = false;
	limit->nodes[node].excused_bytes = INT64_MAX; /* file_bytes() reduces it */
}

/* ---- requests ---- */

/* By how much the request stays below its threshold, at least. */
static int64_t room_for(struct memory_limit *limit, uint32_t node, enum memory_request_kind kind, int64_t size)
{
	const int64_t programs =
		limit->nodes[node].program_bytes + (int64_t)limit->shared->memory.nodes[node].touched;

	return threshold_of(limit, kind) - size - file_bytes(limit, node) -
	       (programs + GRAIN_BYTES - 1) / GRAIN_BYTES * GRAIN_BYTES;
}

static void measure_programs(struct memory_limit *limit, uint32_t node)
{
	struct shared_memory *memory = &limit->shared->memory;

	list_processes(limit, node);
	limit->nodes[node].program_bytes =
		(int64_t)memory_measure(limit->pids, limit->pid_count, memory->segment_bytes);
	memory->nodes[node].touched = memory->nodes[node].may_have_changed = 0;
}

/* Only a fresh measurement refuses, so the answer does not depend on when earlier ones were made. */
static bool fits(struct memory_limit *limit, uint32_t node, enum memory_request_kind kind, int64_t size)
{
	if (!limit->nodes[node].is_tracked ||
	    (room_for(limit, node, kind, size) < 0 && limit->shared->memory.nodes[node].may_have_changed))
		measure_programs(limit, node);
	if (room_for(limit, node, kind, size) >= 0)
		return true;
	if (limit->disks)
		disks_reclaim(limit->disks, node);
	return room_for(limit, node, kind, size) >= 0;
}

static void update_spare(struct memory_limit *limit, uint32_t node)
{
	struct shared_node_memory *account = &limit->shared->memory.nodes[node];
	const int64_t spare = room_for(limit, node, MEMORY_TOUCH, GRAIN_BYTES);

	limit->nodes[node].is_tracked = spare < TIGHT_BYTES;
	atomic_store(&account->spare, spare);
	atomic_store(&account->is_tight, spare < TIGHT_BYTES);
}

/* It must not depend on the host. So it leaves out programs, and is coarse where files may have huge pages. */
static uint64_t file_space(struct memory_limit *limit, uint32_t node)
{
	const int64_t grain = limit->scenario->memory_bytes ? GRAIN_BYTES : HUGE_GRAIN_BYTES;
	const int64_t space = threshold_of(limit, MEMORY_WRITE) - file_bytes(limit, node) + GRAIN_BYTES / 2;

	return space > 0 ? (uint64_t)(space / grain * grain) : 0;
}

static void serve(void *ctx)
{
	struct memory_limit *limit = ctx;
	struct shared_memory *memory = &limit->shared->memory;
	struct shared_thread *thread = &limit->shared->threads[memory->slot % SHARED_THREADS];
	const enum memory_request_kind kind = memory->kind;
	const uint32_t node = thread->node;
	const pid_t pid = host_pid_of(limit->shared, thread);
	char size[MEMORY_TEXT_SIZE];

	memory->is_granted = true;
	if (node >= limit->scenario->node_count)
		return;
	if (kind == MEMORY_SPACE) {
		memory->size = file_space(limit, node);
		return;
	}
	if (kind == MEMORY_NO_INODES) {
		if (node_files_usage(node).lacks_inodes)
			warn(limit, node, pid, "could not create a file", "");
		return;
	}
	memory->is_granted = fits(limit, node, kind, (int64_t)memory->size);
	update_spare(limit, node);
	if (memory->is_granted)
		return;
	if (kind == MEMORY_TOUCH)
		kill_process(limit, node, pid);
	else if (kind == MEMORY_WRITE)
		warn(limit, node, pid, "could not write to a file", "");
	else
		warn(limit, node, pid, "could not allocate ",
		     memory->size < GRAIN_BYTES ? "memory" : memory_text(memory->size, size));
}

/* ---- samples ---- */

/* The fine clock would read the TSC, which votesim may have set to trap. */
static int64_t coarse_now_ms(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC_COARSE, &now);
	return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

/* The one that its next system call would have killed, or else the largest. */
static pid_t choose_victim(const struct memory_limit *limit, uint32_t node)
{
	const struct shared_thread *running =
		limit->shared ? &limit->shared->threads[limit->shared->running_slot % SHARED_THREADS] : NULL;
	uint64_t most = 0;
	pid_t largest = 0;

	if (running && running->node == node && !running->spawned_slot &&
	    atomic_load(&running->state) == THREAD_RUNNING)
		return (pid_t)running->host_pid;
	for (size_t i = 0; i < limit->pid_count; i++) {
		const uint64_t bytes = memory_estimate(limit->pids[i]);

		largest = bytes > most ? limit->pids[i] : largest;
		most = bytes > most ? bytes : most;
	}
	return largest;
}

static void lower_spare(struct shared_node_memory *account, int64_t spare)
{
	int64_t old = atomic_load(&account->spare);

	while (spare < old && !atomic_compare_exchange_weak(&account->spare, &old, spare))
		;
	if (spare < TIGHT_BYTES)
		atomic_store(&account->is_tight, 1);
}

/* Returns the node's usage, and lowers *room to what it can touch before the next sample. */
static int64_t sample_node(struct memory_limit *limit, uint32_t node, int64_t *room)
{
	const int64_t files = file_bytes(limit, node), threshold = threshold_of(limit, MEMORY_TOUCH);
	const int64_t fatal = threshold + (limit->shared ? OVERSHOOT_BYTES : 0);
	struct shared_node_memory *account = limit->shared ? &limit->shared->memory.nodes[node] : NULL;
	int64_t bytes = files;

	list_processes(limit, node);
	for (size_t i = 0; i < limit->pid_count; i++)
		bytes += (int64_t)memory_estimate(limit->pids[i]);
	if (bytes > fatal)
		bytes = files + (int64_t)memory_measure(limit->pids, limit->pid_count, 0);
	if (bytes > fatal)
		kill_process(limit, node, choose_victim(limit, node));
	if (!account && node_files_usage(node).lacks_blocks)
		warn(limit, node, 0, "could not write to a file", "");
	if (account && !atomic_load(&account->is_tight))
		lower_spare(account, threshold - bytes);
	*room = least(*room, fatal - bytes - (account && !atomic_load(&account->is_tight) ? TIGHT_BYTES : 0));
	return bytes;
}

/* The limits of all nodes together may be more than the host has. */
static void protect_host(struct memory_limit *limit, uint64_t used_bytes, int64_t *room)
{
	const struct host_memory host = memory_of_host();
	char used[MEMORY_TEXT_SIZE], left[MEMORY_TEXT_SIZE], *why;

	if (!host.total_bytes)
		return;
	*room = least(*room, (int64_t)host.available_bytes / 2);
	if (host.available_bytes >= host.total_bytes / HOST_SHARE_DIVISOR || used_bytes <= host.available_bytes)
		return;
	why = text_format(
		"the host is running out of memory: the virtual nodes use %s, and %s are left; lower 'memory' "
		"in 'cluster', or run fewer jobs",
		memory_text(used_bytes, used), memory_text(host.available_bytes, left));
	limit->has_ended_run = !engine_is_interrupted();
	engine_abort(why);
	free(why);
}

void memory_limit_poll(struct memory_limit *limit)
{
	int64_t room = SAMPLE_MAX_MS * TOUCH_BYTES_PER_MS, used_bytes = 0;

	if (coarse_now_ms() < limit->next_sample_ms)
		return;
	for (uint32_t i = 0; i < limit->scenario->node_count && i < SHARED_NODES; i++)
		if (limit->machines[i].is_on)
			used_bytes += sample_node(limit, i, &room);
	protect_host(limit, (uint64_t)used_bytes, &room);
	limit->next_sample_ms =
		coarse_now_ms() +
		(room > SAMPLE_MIN_MS * TOUCH_BYTES_PER_MS ? room / TOUCH_BYTES_PER_MS : SAMPLE_MIN_MS);
}

static void poll_in_turn(void *ctx)
{
	memory_limit_poll(ctx);
}

void memory_limit_note_exit(struct memory_limit *limit)
{
	if (!limit->shared)
		limit->next_sample_ms = 0;
}

/* ---- setup ---- */

static void attach_to_programs(struct memory_limit *limit)
{
	struct shared_memory *memory = &limit->shared->memory;

	memory->total_bytes = (uint64_t)limit->bytes;
	memory->store_blocks =
		nodes_isolation_warning() ? 0 : node_tmpfs_bytes(memory->total_bytes, true) / PAGE_BYTES;
	for (uint32_t i = 0; i < limit->scenario->node_count && i < SHARED_NODES; i++) {
		atomic_store(&memory->nodes[i].spare, limit->bytes < TIGHT_BYTES ? 0 : limit->bytes);
		atomic_store(&memory->nodes[i].is_tight, limit->bytes < TIGHT_BYTES);
	}
	turns_attach_memory(limit->engine, serve, poll_in_turn, limit);
}

struct memory_limit *memory_limit_open(const struct scenario *scenario, struct engine *engine,
				       const struct machine *machines, struct disks *disks)
{
	struct memory_limit *limit = allocate(1, sizeof *limit);

	limit->scenario = scenario;
	limit->engine = engine;
	limit->machines = machines;
	limit->disks = disks;
	limit->shared = engine->intercepts_calls ? turns_shared_state(engine) : NULL;
	limit->bytes = (int64_t)scenario_memory_bytes(scenario);
	limit->reserve_bytes = least(limit->bytes / RESERVE_DIVISOR, RESERVE_MAX_BYTES);
	limit->nodes = allocate(scenario->node_count, sizeof *limit->nodes);
	limit->next_sample_ms = coarse_now_ms() + least(limit->bytes / TOUCH_BYTES_PER_MS / 2, SAMPLE_MAX_MS / 4);
	if (scenario->memory_bytes) /* whether the host has a huge page to spare must not change a node's usage */
		(void)prctl(PR_SET_THP_DISABLE, 1, 0, 0, 0);
	if (limit->shared)
		attach_to_programs(limit);
	return limit;
}

void memory_limit_close(struct memory_limit *limit)
{
	if (!limit)
		return;
	for (uint32_t i = limit->warnings_popped; i < limit->warning_count; i++)
		free(limit->warnings[i].text);
	free(limit->nodes);
	free(limit);
}

char *memory_limit_pop_warning(struct memory_limit *limit, uint32_t *node)
{
	if (limit->warnings_popped == limit->warning_count)
		return NULL;
	*node = limit->warnings[limit->warnings_popped].node;
	return limit->warnings[limit->warnings_popped++].text;
}

bool memory_limit_ended_run(const struct memory_limit *limit)
{
	return limit->has_ended_run;
}
