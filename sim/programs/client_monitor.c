#include "sim/programs/client_monitor.h"

#include <signal.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/programs/descriptor_trend.h"
#include "sim/judge/warnings.h"
#include "sim/machine/program_ops.h"
#include "sim/machine/stalls.h"
#include "sim/programs/backend_private.h"
#include "sim/programs/open_descriptors.h"
#include "sim/scenario/program_faults.h"
#include "sim/world/log_flags.h"
#include "sim/world/program_event.h"
#include "sim/world/request_event.h"

#define WINDOW_NS (100 * SCENARIO_MS)
#define FAILURES_MAX 100u /* in a window */
#define CALLS_MAX 2000u   /* likewise; asking for each node of the largest cluster a few times stays below it */
#define SPIN_NS (250 * SCENARIO_MS)
#define STARTUP_SPIN_NS (2000 * SCENARIO_MS) /* before its first call, a daemon may close a million descriptors */

struct monitored_client {
	uint64_t ring_ns;         /* the latest of its node */
	uint64_t window_ns;       /* when the current window began */
	uint32_t calls, failures; /* in it */
	uint32_t refusals;        /* shared_client.refusals, as far as `failures` includes them */
	bool has_called;
	bool is_observed;     /* the world has seen one of its requests */
	uint64_t starting_ns; /* when it was last seen not to have called */
	/* A generation of descriptors ends with its first connection, and with the first after each failure. */
	struct open_descriptors descriptors;
	uint32_t generation, rested_generation; /* the latter when they were last counted at rest */
	bool is_reconnecting;
	uint64_t started_ns, generation_ns; /* when it has started; when the latest generation has ended */
};

struct client_monitor {
	struct backend *backend;
	struct engine *engine;
	uint64_t spin_due_ns; /* the earliest time at which a present spin can become a violation; 0: none spins */
	uint32_t count;
	struct monitored_client clients[]; /* by program */
};

static bool is_monitored(const struct backend *backend, uint32_t program)
{
	return program < backend->scenario->program_count && backend->scenario->programs[program].grace_ns;
}

bool client_monitor_open(struct backend *backend, char *why, size_t why_size)
{
	const uint32_t count = backend_program_capacity(backend);

	if (!scenario_has_client_rules(backend->scenario))
		return true;
	if (backend->engine->clock_runs)
		return fail_with(
			why, why_size,
			"client_rules requires a clock that stands still while programs run: use --time still");
	ALWAYS(count <= SHARED_CLIENTS);
	backend->clients = allocate(1, sizeof *backend->clients + count * sizeof(struct monitored_client));
	backend->clients->count = count;
	backend->clients->backend = backend;
	backend->clients->engine = backend->engine;
	for (uint32_t i = 0; i < count; i++)
		backend->engine->clients[i].is_watched = is_monitored(backend, i);
	return true;
}

void client_monitor_close(struct client_monitor *monitor)
{
	for (uint32_t i = 0; monitor && i < monitor->count; i++)
		free(monitor->clients[i].descriptors.all);
	free(monitor);
}

/* Frees `text`. */
static void report(const struct client_monitor *monitor, uint32_t program, uint32_t flags, char *text)
{
	backend_emit_log(&monitor->backend->programs[program], flags, text);
	free(text);
}

static void report_waits(const struct client_monitor *monitor, uint32_t program, uint32_t flags, const char *what)
{
	char *waits = monitor->engine->programs->describe_waits(monitor->engine, program);

	report(monitor, program, flags, text_format("%s: %s", what, waits));
	free(waits);
}

/* While a program starts up, another thread may open its files at the pace of the retries. */
static void report_descriptors(struct client_monitor *monitor, uint32_t program, uint32_t flag)
{
	struct monitored_client *client = &monitor->clients[program];
	const uint64_t now_ns = engine_now_ns(monitor->engine);
	const bool is_starting = now_ns - client->started_ns < monitor->backend->scenario->programs[program].grace_ns;
	const struct open_descriptors *list = &client->descriptors;
	uint32_t ignored;
	int64_t steady;

	open_descriptors_update(&client->descriptors, monitor->engine, program, client->generation);
	ignored = is_starting ? list->count_of_threads : 0;
	steady = (int64_t)list->first_count + list->growth;
	if (steady != list->count && steady > ignored)
		report(monitor, program, LOG_STEADY_DESCRIPTORS,
		       text_format("%u descriptors would be open if no process had come or gone",
				   (uint32_t)steady - ignored));
	report(monitor, program, flag, text_format("%u descriptors are open", list->count - ignored));
	if (flag != LOG_DESCRIPTORS || !client->is_reconnecting || client->generation_ns == now_ns)
		return;
	client->is_reconnecting = false;
	client->generation++;
	client->generation_ns = now_ns;
}

/* A last wait of one grace period includes the time until the program has reconnected, so half of it must do. */
static void report_kept_descriptors(struct client_monitor *monitor, const struct observation *step_end)
{
	const struct scenario *scenario = monitor->backend->scenario;
	const bool is_last = step_end->step + 1 == scenario->step_count && !scenario->is_open;

	for (uint32_t i = 0; i < scenario->program_count; i++) {
		struct monitored_client *client = &monitor->clients[i];
		const uint64_t quiet_ns = engine_now_ns(monitor->engine) - client->generation_ns;

		if (!backend_program_lives(&monitor->backend->programs[i]) ||
		    quiet_ns < scenario->programs[i].grace_ns / 2)
			continue;
		if (client->generation > 1 && client->rested_generation != client->generation &&
		    !client->is_reconnecting)
			report_descriptors(monitor, i, LOG_RESTING_DESCRIPTORS);
		client->rested_generation = client->generation;
		if (client->generation <= LEAK_GROWTHS || (!is_last && quiet_ns < scenario->programs[i].grace_ns))
			continue;
		open_descriptors_update(&client->descriptors, monitor->engine, i, client->generation);
		report(monitor, i, LOG_DESCRIPTORS | LOG_IDLE_DESCRIPTORS,
		       text_format("%u generations of descriptors remain",
				   open_descriptors_generations(&client->descriptors, client->generation)));
	}
}

static void note_client_start(const struct client_monitor *monitor, struct monitored_client *client)
{
	client->has_called = false;
	client->is_reconnecting = true;
	client->generation = client->rested_generation = client->descriptors.count = 0;
	client->started_ns = engine_now_ns(monitor->engine);
}

static void note_outage(struct client_monitor *monitor, uint32_t node)
{
	for (uint32_t i = 0; i < monitor->backend->scenario->program_count; i++)
		monitor->clients[i].is_reconnecting |= monitor->backend->scenario->programs[i].node == node;
}

/* Only calls begin a window. When the monitor collects depends on the host's speed (handoff.h). */
static void count_in_window(struct monitored_client *client, uint64_t now_ns, uint32_t calls, uint32_t failures)
{
	ALWAYS(calls || failures);
	if (now_ns - client->window_ns >= WINDOW_NS) {
		client->window_ns = now_ns;
		client->calls = client->failures = 0;
	}
	client->calls += calls;
	client->failures += failures;
}

static void count_call(struct client_monitor *monitor, uint32_t program, bool has_failed, bool has_connected)
{
	if (!is_monitored(monitor->backend, program))
		return;
	monitor->clients[program].has_called = true;
	count_in_window(&monitor->clients[program], engine_now_ns(monitor->engine), 1, has_failed);
	monitor->clients[program].is_reconnecting |= has_failed;
	if (has_connected)
		report_descriptors(monitor, program, LOG_DESCRIPTORS);
}

static void count_request(struct client_monitor *monitor, uint32_t program, const struct request_event *request)
{
	const bool has_failed = request->phase == REQUEST_FAILED || request->phase == REQUEST_REFUSED;

	monitor->clients[program].is_observed = true;
	monitor->clients[program].is_reconnecting |= has_failed || request->phase == REQUEST_THROTTLED;
	if (request->library == LIBRARY_CPG && (has_failed || request->phase == REQUEST_CONNECTED))
		count_call(monitor, program, has_failed, !has_failed);
}

/* After a grace period, a program has closed what it needed for the previous change. */
static void note_ring(struct client_monitor *monitor, const struct observation *ring)
{
	const struct scenario *scenario = monitor->backend->scenario;

	for (uint32_t i = 0; i < scenario->program_count; i++) {
		if (!is_monitored(monitor->backend, i) || scenario->programs[i].node != ring->node)
			continue;
		if (monitor->clients[i].has_called && backend_program_lives(&monitor->backend->programs[i]) &&
		    ring->time_ns > monitor->clients[i].ring_ns + scenario->programs[i].grace_ns)
			report_descriptors(monitor, i, LOG_IDLE_DESCRIPTORS);
		monitor->clients[i].ring_ns = ring->time_ns;
	}
}

/* A file of probe is there to confirm a finding, so a warning would not be enough. */
static void refuse_if_untapped(struct client_monitor *monitor, uint32_t program, const struct program_event *event)
{
	const struct scenario *scenario = monitor->backend->scenario;

	if (scenario->daemons && is_monitored(monitor->backend, program) && !monitor->clients[program].is_observed &&
	    (event->has_reached_quorum || event->has_reached_cpg) &&
	    scenario_has_effect(scenario, TAG_EFFECT_CALLS_MUST_BE_OBSERVED))
		backend_fail(monitor->backend, LOST_ERROR,
			     "the program's calls to real daemons cannot be observed: link it with the shared libqb, "
			     "or run without --real");
}

void client_monitor_observe(struct client_monitor *monitor, const struct observation *observation)
{
	if (!monitor)
		return;
	if (observation->kind == OBSERVE_PROGRAM_STARTED)
		note_client_start(monitor, &monitor->clients[observation->context]);
	else if (observation->kind == OBSERVE_NODE_DOWN)
		note_outage(monitor, observation->node);
	else if (observation->kind == OBSERVE_STEP_END)
		report_kept_descriptors(monitor, observation);
	else if (is_about_instance(observation))
		refuse_if_untapped(monitor, (uint32_t)observation->context, observation->data);
	else if (observation->kind == OBSERVE_RING)
		note_ring(monitor, observation);
	else if (observation->kind == OBSERVE_REQUEST)
		count_request(monitor, (uint32_t)observation->context, observation->data);
	else if (observation->kind == OBSERVE_REPLY)
		count_call(monitor, observation->program_plus_one - 1, is_call_failure((int)observation->number),
			   observation->verb == VERB_INITIALIZE && observation->number == VQ_OK);
}

static void kill_looping(struct client_monitor *monitor, uint32_t program)
{
	backend_take_stack(monitor->backend, program, false);
	backend_signal_processes(&monitor->backend->programs[program], SIGKILL);
}

bool client_monitor_kill_runaway(struct client_monitor *monitor, pid_t pid)
{
	const uint32_t program = monitor ? backend_program_of(monitor->backend, pid) : BACKEND_NO_PROGRAM;
	char name[STALL_NAME_SIZE];

	if (!monitor || !is_monitored(monitor->backend, program))
		return false;
	report(monitor, program, LOG_SPIN | LOG_RUNAWAY,
	       text_format("it keeps a CPU busy: a thread of '%s' loops without %s", process_name(pid, name),
			   monitor->engine->intercepts_calls ? "any system call" : "blocking"));
	kill_looping(monitor, program);
	return true;
}

/* A violation must get the first instant at which it holds, however often the monitor has collected before. */
static void await_spin(struct client_monitor *monitor, uint64_t now_ns, uint64_t spin_ns)
{
	const uint64_t due_ns = now_ns + (spin_ns < SPIN_NS ? SPIN_NS - spin_ns : 0);

	if (spin_ns && (!monitor->spin_due_ns || due_ns < monitor->spin_due_ns))
		monitor->spin_due_ns = due_ns;
}

/* False: it does not loop. */
static bool report_loop(struct client_monitor *monitor, uint32_t program, uint64_t now_ns)
{
	const struct monitored_client *client = &monitor->clients[program];
	const uint64_t spin_ns = monitor->engine->programs->spin_ns(monitor->engine, program);

	await_spin(monitor, now_ns, spin_ns);
	if (client->failures > FAILURES_MAX)
		report(monitor, program, LOG_HOT_RETRY,
		       text_format("more than %u calls fail within 100 ms", FAILURES_MAX));
	else if (client->calls > CALLS_MAX)
		report(monitor, program, LOG_SPIN,
		       text_format("it makes more than %u calls within 100 ms", CALLS_MAX));
	else if (spin_ns >= (now_ns - client->starting_ns >= SPIN_NS ? SPIN_NS : STARTUP_SPIN_NS))
		report_waits(monitor, program, LOG_SPIN, "it keeps a CPU busy");
	else
		return false;
	return true;
}

/* The rules would pass or fail such a program without evidence. True: the run ends. */
static bool refuse_if_unfollowed(struct client_monitor *monitor, uint32_t program)
{
	char *obstacle = monitor->engine->programs->find_obstacle(monitor->engine, program);
	char why[BACKEND_ERROR_SIZE];

	if (!obstacle)
		return false;
	(void)snprintf(why, sizeof why, "%s; checking it requires system call interception, which this host lacks",
		       obstacle);
	backend_fail(monitor->backend, LOST_ERROR, why);
	backend_signal_processes(&monitor->backend->programs[program], SIGKILL);
	free(obstacle);
	return true;
}

static bool collect_client(struct client_monitor *monitor, uint32_t program)
{
	const uint64_t now_ns = engine_now_ns(monitor->engine);
	const uint32_t refusals = monitor->engine->clients[program].refusals;
	struct monitored_client *client = &monitor->clients[program];
	bool loops;

	if (refuse_if_unfollowed(monitor, program))
		return true;
	if (refusals != client->refusals && !client->has_called)
		report(monitor, program, LOG_REFUSED, text_copy("it tries to connect, but corosync is not running"));
	if (!client->has_called)
		client->starting_ns = now_ns;
	client->has_called |= refusals != client->refusals;
	client->is_reconnecting |= refusals != client->refusals;
	if (refusals != client->refusals)
		count_in_window(client, now_ns, 0, refusals - client->refusals);
	client->refusals = refusals;
	loops = report_loop(monitor, program, now_ns);
	if (loops) {
		kill_looping(monitor, program);
		client->calls = client->failures = 0;
	}
	return loops;
}

bool client_monitor_collect(struct client_monitor *monitor)
{
	bool has_killed = false;

	if (!monitor)
		return false;
	monitor->spin_due_ns = 0;
	for (uint32_t i = 0; i < monitor->backend->scenario->program_count; i++)
		if (is_monitored(monitor->backend, i))
			has_killed |= collect_client(monitor, i);
	return has_killed;
}

uint64_t client_monitor_limit_ns(const struct client_monitor *monitor)
{
	uint64_t limit_ns;

	if (!monitor)
		return UINT64_MAX;
	_Static_assert(WINDOW_NS < SPIN_NS, "a new spin must be seen before it is due");
	limit_ns = engine_now_ns(monitor->engine) + WINDOW_NS;
	return monitor->spin_due_ns && monitor->spin_due_ns < limit_ns ? monitor->spin_due_ns : limit_ns;
}

void client_monitor_report_survivors(struct client_monitor *monitor)
{
	for (uint32_t i = 0; monitor && i < monitor->backend->scenario->program_count; i++)
		if (is_monitored(monitor->backend, i) && backend_program_lives(&monitor->backend->programs[i])) {
			report_waits(monitor, i, LOG_STUCK, "it is still running");
			backend_take_stack(monitor->backend, i, true);
		}
}
