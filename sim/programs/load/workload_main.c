/*
 * The first process of the workload on a node. It reads commands from standard input, forks the clients, and passes each cue
 * on to them. It outlives the node's daemons, because loading the libraries costs more than a fork.
 */
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/programs/load/workload_client.h"
#include "sim/world/rng.h"

/* In all nodes together; libcpg's lists hold 128. */
#define GROUP_MEMBERS_MAX 96u

enum workload_slot { SLOT_RESIDENT, SLOT_VISITOR, SLOT_SECOND, SLOT_CALLER };

static struct {
	pid_t pid; /* 0: none is running */
	int cues;
} children[WORKLOAD_SLOTS];

static bool has_second_member, has_caller;

/* ---- the client of libvotequorum, libquorum, libcmap and libcfg ---- */

enum called_library { CALLS_CMAP = TRACKER_COUNT, CALLS_STATS, CALLS_CFG, CALLED_LIBRARIES };

static void call_library(uint32_t library)
{
	if (library < TRACKER_COUNT)
		use_tracker((enum workload_tracker)library);
	else if (library == CALLS_CMAP)
		use_cmap();
	else if (library == CALLS_STATS)
		use_stats();
	else
		use_cfg();
}

static _Noreturn void run_caller(const struct workload_command *first_cue)
{
	static const bool never = false;
	struct workload_command cue = *first_cue;
	bool uses[CALLED_LIBRARIES];

	for (uint32_t i = 0; i < CALLED_LIBRARIES; i++)
		uses[i] = chance(self.mix.uses_library);
	for (;; wait_for_cue(&cue, &never)) {
		uint32_t first = draw(CALLED_LIBRARIES);

		if (cue.cue == CUE_FINISH)
			continue;
		pause_for(delay_after_ns(cue.cue));
		for (uint32_t i = first; i < first + CALLED_LIBRARIES; i++)
			if (uses[i % CALLED_LIBRARIES] && (cue.cue == CUE_START || cue.cue == CUE_AUDIT ||
							   chance(10 + 7 * self.start.settings.calls)))
				call_library(i % CALLED_LIBRARIES);
		if (cue.cue != CUE_AUDIT)
			continue;
		audit_trackers();
		self.board->slots[self.slot].is_audited = true;
	}
}

/* ---- children ---- */

static void start_child(uint32_t slot, const struct workload_command *cue)
{
	uint64_t seed = rng_next(&self.random);
	int ends[2];

	if (pipe2(ends, O_NONBLOCK) != 0)
		_exit(1);
	memset(&self.board->slots[slot], 0, sizeof self.board->slots[slot]);
	children[slot].cues = ends[1];
	children[slot].pid = fork();
	if (children[slot].pid < 0)
		_exit(1);
	if (children[slot].pid > 0) {
		close(ends[0]);
		return;
	}
	self.slot = slot;
	self.pid = (uint32_t)getpid();
	self.random = seed;
	self.cues = ends[0];
	if (slot == SLOT_CALLER)
		run_caller(cue);
	run_group_client(cue);
}

static void report_child(enum workload_report_kind kind, uint32_t slot, uint32_t error)
{
	struct workload_report *report = new_report(kind);

	report->slot = slot;
	report->pid = (uint32_t)children[slot].pid;
	report->error = error;
	memcpy(report->call, self.board->slots[slot].call, sizeof report->call);
	send_report(report);
}

/* Clients end with _exit(0), so anything else is the doing of a library. */
static void reap_child(uint32_t slot, bool kills)
{
	int status;

	if (!children[slot].pid)
		return;
	if (kills)
		kill(children[slot].pid, SIGKILL);
	if (waitpid(children[slot].pid, &status, kills ? 0 : WNOHANG) <= 0)
		return;
	if (status != 0 && !(WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL))
		report_child(WORKLOAD_CRASHED, slot, WIFSIGNALED(status) ? (uint32_t)WTERMSIG(status) : 0);
	close(children[slot].cues);
	children[slot].pid = 0;
}

static bool should_start(uint32_t slot, enum workload_cue cue)
{
	const struct scenario_workload *settings = &self.start.settings;

	if (cue >= CUE_FINISH)
		return false;
	if (slot == SLOT_CALLER)
		return has_caller && cue == CUE_START;
	if ((!settings->messages && !settings->clients) || (slot + 1) * self.start.node_count > GROUP_MEMBERS_MAX)
		return false;
	if (slot == SLOT_VISITOR)
		return chance(self.mix.churn);
	return slot == SLOT_RESIDENT || has_second_member;
}

/* ---- commands ---- */

static void begin_workload(const struct workload_command *command)
{
	self.start = *command;
	self.mix = workload_mix_of(&command->settings);
	self.random = rng_stream(rng_stream(command->settings.seed, command->nodeid), command->boot);
	self.board->connections = 0;
	has_second_member = chance(self.mix.second_member);
	has_caller = chance(self.mix.caller) || (!command->settings.messages && !command->settings.clients);
	send_report(new_report(WORKLOAD_START));
}

static void audit_children(void)
{
	sleep_for(WORKLOAD_AUDIT_NS);
	for (uint32_t slot = 0; slot < WORKLOAD_SLOTS; slot++) {
		reap_child(slot, false);
		if (children[slot].pid && !self.board->slots[slot].is_audited)
			report_child(WORKLOAD_BLOCKED, slot, 0);
	}
	send_report(new_report(WORKLOAD_AUDITED));
}

static void run_command(const struct workload_command *command)
{
	for (uint32_t slot = 0; slot < WORKLOAD_SLOTS; slot++)
		reap_child(slot, command->cue == CUE_DAEMON_GONE || command->cue == CUE_START);
	if (command->cue == CUE_START)
		begin_workload(command);
	for (uint32_t slot = 0; slot < WORKLOAD_SLOTS; slot++) {
		if (children[slot].pid)
			(void)!write(children[slot].cues, command, sizeof *command);
		else if (should_start(slot, command->cue))
			start_child(slot, command);
	}
	if (command->cue == CUE_AUDIT)
		audit_children();
}

int main(void)
{
	struct workload_command command;

	(void)signal(SIGPIPE, SIG_IGN);
	load_corosync_libraries();
	self.board = mmap(NULL, sizeof *self.board, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (self.board == MAP_FAILED)
		return 1;
	while (read(STDIN_FILENO, &command, sizeof command) == (ssize_t)sizeof command)
		run_command(&command);
	return 0;
}
