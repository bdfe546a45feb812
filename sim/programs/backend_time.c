/* The backend's event loop: runs the programs and moves their clock until there is an input for the world. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/machine/disk/disks.h"
#include "sim/machine/node/kernel_files.h"
#include "sim/machine/node/private_files.h"
#include "sim/machine/self_reset.h"
#include "sim/programs/backend_private.h"
#include "sim/programs/corosync/daemons.h"
#include "sim/programs/sender/sent_commands.h"
#include "sim/scenario/node_name.h"

#define RUNAWAY_STEP_NS 1000000ull

static uint64_t earlier(uint64_t a_ns, uint64_t b_ns)
{
	return a_ns < b_ns ? a_ns : b_ns;
}

/* ---- the queue of inputs ---- */

struct queued_input {
	struct queued_input *next;
	struct incoming incoming;
	char data[];
};

void backend_emit(void *ctx, const struct incoming *incoming)
{
	struct backend *backend = ctx;
	struct queued_input *input = allocate(1, sizeof *input + incoming->size);

	if (incoming->size)
		memcpy(input->data, incoming->data, incoming->size);
	input->incoming = *incoming;
	input->incoming.data = input->data;
	*(backend->last_input ? &backend->last_input->next : &backend->first_input) = input;
	backend->last_input = input;
}

void backend_fail(struct backend *backend, enum lost_reason reason, const char *why)
{
	backend_emit(backend,
		     &(struct incoming){.kind = IN_LOST, .lost_reason = reason, .data = why, .size = strlen(why)});
}

/* The result is valid until the next call. NULL: the queue is empty. */
static const struct queued_input *pop_input(struct backend *backend)
{
	free(backend->returned_input);
	backend->returned_input = backend->first_input;
	if (backend->first_input)
		backend->first_input = backend->first_input->next;
	if (!backend->first_input)
		backend->last_input = NULL;
	return backend->returned_input;
}

void backend_free_inputs(struct backend *backend)
{
	while (pop_input(backend))
		;
}

/* ---- what happens at the current time ---- */

static bool collect_self_reset(struct backend *backend)
{
	struct incoming reset;
	char line[sizeof "votesim: " + SELF_RESET_CAUSE_BYTES] = "votesim: ";

	if (!self_reset_next(backend->engine->power, engine_now_ns(backend->engine), &reset, line + strlen(line)))
		return false;
	if (reset.node >= backend->scenario->node_count ||
	    backend->scenario->nodes[reset.node].nodeid == SERVER_NODEID) {
		backend_fail(backend, LOST_ERROR,
			     "the quorum server's machine resets itself, which is not simulated");
		return true;
	}
	backend_emit(backend,
		     &(struct incoming){.kind = IN_LOG, .node = reset.node, .data = line, .size = strlen(line)});
	backend_emit(backend, &reset);
	return true;
}

/* Then the kernel need not be asked again between a request and its reply, which saves a third of the system calls. */
static bool changes_only_in_turns(const struct backend *backend)
{
	return backend->ipc && !backend->pacemaker && backend->engine->intercepts_calls &&
	       backend->plan.time == TIME_MODE_STILL;
}

/* Turns what the programs have done into inputs. True: there was something, and they may be runnable again. */
static bool collect(struct backend *backend)
{
	bool has_activity, is_quiet, found;

	backend->is_drained &= !backend->engine->has_run_thread;
	has_activity = (!backend->is_drained && process_any_activity()) || backend->must_collect;

	if (backend->layers[0]->collect_reads)
		backend->layers[0]->collect_reads(backend);
	if (!backend->is_drained)
		sanitizer_logs_collect(backend->sanitizers); /* a report precedes the exit that it causes */
	backend_warn_of_refusals(backend);
	found = backend_warn_of_memory(backend);
	found |= client_monitor_collect(backend->clients);
	found |= backend->sent_commands && sent_commands_refuse_loops(backend->sent_commands);
	found |= backend_collect_programs(backend, has_activity);
	is_quiet = !has_activity && !found;
	backend->is_drained &= is_quiet;
	for (uint32_t i = backend->layer_count; i-- > 0;)
		if (backend->layers[i]->collect)
			found |= backend->layers[i]->collect(backend, has_activity);
	backend->must_collect = backend->engine->has_run_thread = false;
	backend->is_drained = is_quiet && changes_only_in_turns(backend);
	return collect_self_reset(backend) || found;
}

/* False: corosync has nothing queued for its clients. */
static bool deliver_outputs(struct backend *backend)
{
	if (!backend->layers[0]->deliver || !backend->layers[0]->deliver(backend))
		return false;
	backend->is_idle = backend->is_drained = false;
	return true;
}

/* Handles one packet or timeout that is due. False: none is. limit_ns: see engine_ops.fire_timeout. */
static bool fire_due_event(struct backend *backend, uint64_t limit_ns)
{
	uint64_t now_ns = engine_now_ns(backend->engine);

	backend->is_idle = backend->is_drained = false;
	if (!backend->engine->intercepts_calls)
		proc_set_time(now_ns);
	if (backend->network && network_deliver(backend->network))
		return true;
	if (!backend->kill_ns || backend->kill_ns > now_ns)
		return backend->engine->ops->fire_timeout(backend->engine, limit_ns);
	backend->kill_ns = 0;
	client_monitor_report_survivors(backend->clients);
	backend_signal_programs(backend, SIGKILL);
	return true;
}

/* ---- moving the clock ----
 *
 * Each advance_*() does one piece of work. It returns false when nothing more happens up to until_ns, the time of the
 * world's next event (UINT64_MAX: it has none).
 */

/* Of all but the threads' timeouts. */
static uint64_t next_outside_event_ns(const struct backend *backend)
{
	uint64_t next_ns = self_reset_next_ns(backend->engine->power);

	if (backend->kill_ns)
		next_ns = earlier(next_ns, backend->kill_ns);
	if (backend->network)
		next_ns = earlier(next_ns, network_next_ns(backend->network));
	for (uint32_t i = 0; i < backend->layer_count; i++)
		if (backend->layers[i]->next_ns)
			next_ns = earlier(next_ns, backend->layers[i]->next_ns(backend));
	return next_ns;
}

static uint64_t next_event_ns(const struct backend *backend)
{
	return earlier(backend->engine->ops->next_timeout_ns(backend->engine), next_outside_event_ns(backend));
}

/* No event is left anywhere. True: a program is still blocked, and that has now been reported. */
static bool report_deadlock(struct backend *backend)
{
	char blocked[BACKEND_ERROR_SIZE / 2], why[BACKEND_ERROR_SIZE];

	if (backend->reported_deadlock ||
	    !backend->engine->ops->describe_blocked(backend->engine, blocked, sizeof blocked))
		return false;
	backend->reported_deadlock = true;
	snprintf(why, sizeof why, "%s, and no remaining event can wake it", blocked);
	backend_fail(backend, LOST_STUCK, why);
	return true;
}

/* Under --speed, sleeps on the way to time_ns. False: the clock may not be set to it yet. */
static bool keep_pace(struct backend *backend, uint64_t time_ns, uint32_t speed)
{
	if (backend->plan.time != TIME_MODE_PACED)
		return true;
	backend->is_idle = false;
	return backend->engine->ops->pace(backend->engine, time_ns, speed);
}

/* All threads are blocked, so the clock can skip to the next event. */
static bool advance_idle(struct backend *backend, uint64_t until_ns)
{
	uint64_t event_ns = next_event_ns(backend), next_ns = earlier(event_ns, until_ns);

	if (next_ns == UINT64_MAX)
		return report_deadlock(backend);
	if (!keep_pace(backend, next_ns, backend->plan.speed))
		return true;
	if (backend->disks)
		disks_note_closes(backend->disks);
	backend->engine->ops->set_time(backend->engine, next_ns);
	if (event_ns > until_ns)
		return false;
	if (backend->disks) { /* writeback wakes nobody, but no thread may run past it */
		disks_write_back(backend->disks);
		until_ns = earlier(until_ns, disks_next_ns(backend->disks));
	}
	until_ns = earlier(until_ns, client_monitor_limit_ns(backend->clients));
	if (backend->daemons && daemons_are_exiting(backend->daemons))
		until_ns = next_ns;
	fire_due_event(backend, earlier(next_outside_event_ns(backend), until_ns));
	return true;
}

/*
 * The run gets a warning, except under --speed. A program of the scenario also gets this line in its output, so its
 * wording is part of the trace.
 */
static void handle_runaway(struct backend *backend)
{
	static const char warning[] = "votesim: this program keeps running without making a system call; the "
				      "scenario continues without waiting for it, so the run may not be reproducible";
	pid_t runaway = backend->plan.time == TIME_MODE_STILL ? backend->engine->runaway : 0;

	backend->engine->runaway = 0;
	if (!runaway || client_monitor_kill_runaway(backend->clients, runaway))
		return;
	if (backend->sender)
		sender_refuse_runaway(backend, runaway);
	backend_warn_of_preemption(backend, runaway);
	if (backend->daemons)
		daemons_report_runaway(backend->daemons, runaway);
	for (uint32_t i = 0; i < backend->scenario->program_count; i++)
		if (backend->programs[i].process.pid == runaway)
			backend_emit_line(&backend->programs[i], 1, warning, sizeof warning - 1);
}

/* A thread does not stop computing, and may be waiting for the clock: the clock moves on in small steps meanwhile. */
static bool advance_past_runaway(struct backend *backend, uint64_t until_ns)
{
	uint64_t next_ns = earlier(engine_now_ns(backend->engine) + RUNAWAY_STEP_NS, until_ns);

	handle_runaway(backend);
	collect(backend);
	if (backend->first_input || deliver_outputs(backend) ||
	    !keep_pace(backend, next_ns,
		       backend->plan.speed < ENGINE_SPEED_ONE ? backend->plan.speed : ENGINE_SPEED_ONE))
		return true;
	backend->engine->ops->set_time(backend->engine, next_ns);
	if (next_ns == until_ns)
		return false;
	while (fire_due_event(backend, 0))
		;
	return true;
}

/* For a clock that stands still while threads run. */
static bool advance_still(struct backend *backend, uint64_t until_ns)
{
	if (backend->is_idle)
		return deliver_outputs(backend) || advance_idle(backend, until_ns);
	if (!backend->engine->ops->run_until_idle(backend->engine))
		return advance_past_runaway(backend, until_ns);
	if (!engine_is_interrupted())
		handle_runaway(backend); /* it may have come back before the others were done */
	backend->is_idle = !collect(backend);
	return true;
}

/* For a clock that runs by itself. Up to --speed 1 that is fast enough, and it never skips. */
static bool advance_running(struct backend *backend, uint64_t until_ns)
{
	struct engine *engine = backend->engine;
	bool may_skip = backend->plan.time == TIME_MODE_RUNNING || backend->plan.speed > ENGINE_SPEED_ONE;
	uint64_t next_ns;

	while (deliver_outputs(backend))
		;
	if (collect(backend) || fire_due_event(backend, 0))
		return true;
	if (engine_now_ns(engine) >= until_ns)
		return false;
	next_ns = earlier(next_event_ns(backend), until_ns);
	if (engine->ops->is_idle(engine) &&
	    (may_skip || next_ns == UINT64_MAX)) /* is_idle() also finds new threads */
		return collect(backend) || advance_idle(backend, until_ns);
	engine->ops->wait(engine, next_ns);
	return true;
}

/* A query that reaches past debug_ns shows that the world is done with that instant. */
static bool advance_or_debug(struct backend *backend, uint64_t until_ns)
{
	if ((backend->engine->clock_runs ? advance_running : advance_still)(backend,
									    earlier(until_ns, backend->debug_ns)))
		return true;
	if (until_ns <= backend->debug_ns)
		return false;
	backend_open_debugger(backend);
	return true;
}

/* What programs do after they have met it says nothing about them, so the queued inputs are dropped. */
static bool report_file_obstacle(struct backend *backend)
{
	char why[BACKEND_ERROR_SIZE];

	if (backend->reported_interrupt || !private_files_find_obstacle(why, sizeof why))
		return false;
	while (pop_input(backend))
		;
	backend->reported_interrupt = true;
	backend_fail(backend, LOST_ERROR, why);
	return true;
}

bool backend_next(struct backend *backend, uint64_t until_ns, struct incoming *incoming)
{
	const struct queued_input *input;

	while (!(input = pop_input(backend))) {
		if (backend->reported_interrupt)
			return false;
		backend_report_progress(backend);
		if (engine_is_interrupted()) {
			backend->reported_interrupt = true;
			if (!engine_abort_reason())
				backend_report_interruption(backend);
			collect(backend);
			if (engine_abort_reason())
				backend_fail(backend,
					     memory_limit_ended_run(backend->memory) ? LOST_ERROR : LOST_STUCK,
					     engine_abort_reason());
			else
				backend_fail(backend, LOST_INTERRUPTED, "votesim was interrupted");
		} else if (!advance_or_debug(backend, until_ns) && !backend_report_overdue(backend) &&
			   !backend_report_confs(backend) && !report_file_obstacle(backend)) {
			if (until_ns != UINT64_MAX)
				backend->last_input_ns = until_ns;
			return false;
		}
		(void)report_file_obstacle(backend);
	}
	/* The world may lag behind a running clock. */
	*incoming = input->incoming;
	incoming->time_ns = earlier(engine_now_ns(backend->engine), until_ns);
	if (incoming->time_ns < backend->last_input_ns)
		incoming->time_ns = backend->last_input_ns;
	backend->last_input_ns = incoming->time_ns;
	return true;
}
