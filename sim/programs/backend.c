/* Boots and powers off the virtual nodes, and starts and signals the scenario's programs. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/boots.h"
#include "sim/machine/cleanup_process.h"
#include "sim/machine/disk/disks.h"
#include "sim/machine/node/host_undo.h"
#include "sim/machine/program_processes.h"
#include "sim/scenario/node_name.h"
#include "sim/machine/self_reset.h"
#include "sim/machine/program_ops.h"
#include "sim/machine/shell_signals.h"
#include "sim/machine/turns.h"
#include "sim/programs/backend_private.h"
#include "sim/programs/corosync/server_machine.h"
#include "sim/programs/program_log.h"
#include "sim/scenario/command_line.h"
#include "sim/scenario/request_keys.h"
#include "sim/world/rng.h"

#define KILL_DELAY_NS (10 * 1000000000ull) /* from SIGTERM to SIGKILL, after the last step */

/* ---- machines ---- */

static bool power_on(struct backend *backend, uint32_t node, char *why, size_t why_size)
{
	struct machine *machine = &backend->machines[node];
	char name[NODE_NAME_SIZE];

	if (machine->is_on)
		return true;
	if (!machine_boot(machine, name_of_node(backend->scenario, node, name), node, backend->mount,
			  backend->pacemaker, why, why_size))
		return false;
	if (machine->init_pid)
		backend->engine->ops->set_helper(backend->engine, machine->init_pid, true);
	if (cleanup_pid()) /* the first boot may have started it */
		backend->engine->ops->set_helper(backend->engine, cleanup_pid(), true);
	if (backend->network)
		network_node_on(backend->network, node);
	if (backend->dev_logs && (backend->dev_logs[node] = dev_log_listen(node)) < 0)
		return fail_with_errno(why, why_size, "cannot create a node's /dev/log");
	return true;
}

bool backend_boot(struct backend *backend, uint32_t node)
{
	char why[BACKEND_ERROR_SIZE] = "";
	bool is_on = power_on(backend, node, why, sizeof why);

	if (!is_on)
		backend_fail(backend, LOST_ERROR, why);
	return is_on;
}

static void power_off(struct backend *backend, uint32_t node)
{
	struct machine *machine = &backend->machines[node];

	if (!machine->is_on)
		return;
	if (backend->network)
		network_node_off(backend->network, node);
	machine_kill(machine);
	for (uint32_t i = 0; i < backend->scenario->program_count; i++)
		if (backend->programs[i].node == node)
			backend_reap_killed(&backend->programs[i]);
	for (uint32_t i = backend->layer_count; i-- > 0;)
		if (backend->layers[i]->node_killed && node < backend->cluster->node_count)
			backend->layers[i]->node_killed(backend, node);
	backend->engine->ops->set_helper(backend->engine, machine->init_pid, false);
	machine_reap(machine);
	if (backend->dev_logs)
		close(backend->dev_logs[node]);
	backend->engine->ops->forget_node(backend->engine, node);
}

void backend_lose_power(struct backend *backend, uint32_t node)
{
	power_off(backend, node);
	node_files_lose_memory(node);
}

static void disconnect_clients(struct backend *backend, uint32_t node)
{
	if (backend->layers[0]->disconnect && node < backend->cluster->node_count)
		backend->layers[0]->disconnect(backend, node);
}

size_t backend_signal_targets(struct backend *backend, uint32_t index, int number, pid_t *pids)
{
	const pid_t pid = backend->programs[index].process.pid;
	const char *line = command_line_for_shell(backend->scenario->programs[index].arguments);

	if (!pid)
		return backend->programs[index].lingers
			       ? backend->engine->programs->list(backend->engine, index, pids, PROGRAM_PROCESSES_MAX)
			       : 0;
	*pids = pid;
	return line ? shell_signal_targets(backend->engine, pid, line, number, pids) : 1;
}

/* A shell cannot pass KILL and STOP on to its children, so these go to the whole process group, and so does CONT. */
static void signal_program(struct backend *backend, uint32_t index, int number)
{
	const pid_t pid = backend->programs[index].process.pid;
	const bool is_for_group = number == SIGKILL || number == SIGSTOP || number == SIGCONT;
	pid_t pids[PROGRAM_PROCESSES_MAX];

	if (backend->scenario->requests && is_for_group) {
		backend_signal_processes(&backend->programs[index], number); /* any of them might answer a request */
		return;
	}
	if (number == SIGKILL && program_is_service(&backend->scenario->programs[index]))
		backend_signal_processes(&backend->programs[index], number);
	if (pid && is_for_group && backend->engine->intercepts_calls) {
		turns_signal_group(backend->engine, pid, number);
		return;
	}
	for (size_t i = 0, count = backend_signal_targets(backend, index, number, pids); i < count; i++)
		if (pids[i])
			engine_signal(backend->engine, pids[i], number);
}

static bool is_frozen(const struct backend *backend, uint32_t node)
{
	return power_is_frozen(backend->engine->power, node);
}

static void freeze_machine(struct backend *backend, uint32_t node)
{
	char why[BACKEND_ERROR_SIZE];

	if (!backend_has_interception(backend, "freeze", why, sizeof why)) {
		backend_fail(backend, LOST_ERROR, why);
		return;
	}
	if (node >= POWER_NODES)
		return;
	backend->engine->power->is_used = 1;
	backend->engine->power->nodes[node].is_frozen = 1;
}

static void thaw_machine(struct backend *backend, uint32_t node)
{
	if (!is_frozen(backend, node))
		return;
	backend->engine->power->nodes[node].is_frozen = 0;
	engine_wake_node(backend->engine, node);
	for (uint32_t i = 0; i < backend->scenario->program_count; i++) {
		struct backend_program *program = &backend->programs[i];

		for (; program->node == node && program->held_signals;
		     program->held_signals &= program->held_signals - 1)
			signal_program(backend, i, __builtin_ctzll(program->held_signals));
	}
}

/* Nothing can reach a program on a frozen machine, so the signal waits. As in the kernel, STOP cancels CONT. */
static void signal_or_hold(struct backend *backend, uint32_t index, int number)
{
	struct backend_program *program = &backend->programs[index];

	if (!is_frozen(backend, program->node)) {
		signal_program(backend, index, number);
		return;
	}
	if (number == SIGSTOP || number == SIGCONT)
		program->held_signals &= ~(1ull << SIGSTOP | 1ull << SIGCONT);
	program->held_signals |= 1ull << number;
}

static void handle_node_event(struct backend *backend, enum node_news event, uint32_t node)
{
	if (event == NODE_FREEZES || event == NODE_THAWS) {
		(event == NODE_FREEZES ? freeze_machine : thaw_machine)(backend, node);
		return;
	}
	engine_wake_node(backend->engine, node);
	if (event == NODE_BOOTS || event == NODE_LOSES_POWER) {
		backend->has_power[node] = event == NODE_BOOTS;
		if (backend->engine->intercepts_calls)
			boots_set_power(turns_shared_state(backend->engine), node, event == NODE_BOOTS);
	}
	backend->layers[0]->node_event(backend, event, node);
	if (backend->disks && event == NODE_BOOTS)
		disks_node_boots(backend->disks, node);
	if (event == NODE_LOSES_POWER)
		backend_lose_unsynced(backend, node);
	if (event == NODE_LOSES_POWER)
		self_reset_clear(backend->engine->power, node);
	/* After the power loss, or programs could still react to the lost connection. */
	if (event == NODE_LOSES_POWER || event == NODE_DIES)
		disconnect_clients(backend, node);
}

/* ---- the world's outputs and observations ---- */

static void set_input(struct backend_program *program, const char *text)
{
	free(program->input);
	program->input = text ? text_copy(text) : NULL;
}

/* A file, because a pipe holds only a short text. */
static int open_input(const char *text)
{
	const int fd = memfd_create("input", MFD_CLOEXEC);

	ALWAYS_GETS(fd >= 0 && pwrite(fd, text, strlen(text), 0) == (ssize_t)strlen(text));
	return fd;
}

static void start_program(struct backend *backend, uint32_t index, uint32_t node)
{
	const struct scenario_program *spec = &backend->scenario->programs[index];
	struct backend_program *program = &backend->programs[index];
	const int input = program->input ? open_input(program->input) : -1;
	struct process_plan plan = {
		.arguments = spec->arguments,
		.variables = spec->variables,
		.base_directory = backend->plan.directory,
		.directory = spec->directory,
		.user = spec->user,
		.input = input < 0 ? NULL : &input,
		.line_max = BACKEND_OUTPUT_MAX, /* a text must not be cut in two */
		.program_plus_one = index + 1,
		.inherits_stdio = index == backend->plan.foreground_program,
		.disables_aslr = backend->plan.time == TIME_MODE_STILL,
	};
	char why[BACKEND_ERROR_SIZE] = "";
	int status = PROCESS_CANNOT_EXECUTE;
	bool is_running;

	backend_prepare_start(program);
	program->node = node;
	if (!spec->name) /* a session repeats it for each call */
		program->output_bytes = 0;
	is_running = power_on(backend, node, why, sizeof why) && backend_open_log(program, &plan, why, sizeof why) &&
		     process_start(&program->process, &backend->machines[node], &plan, &status, why, sizeof why);
	if (input >= 0)
		close(input);
	program->first_pid = program->process.pid;
	backend_reseed_preemption(backend, index);
	if (!spec->name)
		program->overdue_ns = engine_now_ns(backend->engine) + command_timeout_ns(spec);
	program->held_signals = 0;
	for (uint32_t i = 0; i < 2 && is_running && !plan.inherits_stdio; i++)
		engine_add_output_pipe(backend->engine, program->process.outputs[i].fd);
	engine_add_process(backend->engine, is_running ? program->process.pid : 0);
	if (is_running && backend->engine->intercepts_calls)
		program_adopt(turns_shared_state(backend->engine), index, program->process.pid);
	backend_emit(backend, &(struct incoming){.kind = IN_STARTED, .node = node, .program = index});
	if (is_running)
		return;
	backend_emit_line(program, 1, why, strlen(why));
	backend_emit_exit(program, status);
}

/* The layers' processes are spared: Pacemaker would start to move resources. They die when the nodes are powered off. */
void backend_signal_programs(struct backend *backend, int number)
{
	bool spares_layers = false;

	for (uint32_t i = 0; i < backend->layer_count; i++)
		spares_layers |= backend->layers[i]->has_processes;
	if (!spares_layers)
		backend->engine->ops->signal_all(backend->engine, number);
	for (uint32_t i = 0; spares_layers && i < backend->scenario->program_count; i++)
		if (backend->scenario->programs[i].grace_ns) /* all its processes have to exit */
			backend_signal_processes(&backend->programs[i], number);
		else
			signal_program(backend, i, number);
	for (uint32_t i = 0; number == SIGKILL && i < backend->scenario->program_count; i++)
		backend_end_lingering(&backend->programs[i]); /* the preload engine may not have reached them */
}

void backend_send(struct backend *backend, const struct outgoing *outgoing)
{
	backend_debug_before(backend, outgoing);
	backend->is_idle = false;
	for (uint32_t i = backend->layer_count; i-- > 0;)
		if (backend->layers[i]->send && backend->layers[i]->send(backend, outgoing))
			return;
	backend->is_drained = false;
	switch (outgoing->kind) {
	case OUT_NODE:
		handle_node_event(backend, (enum node_news)outgoing->node_event, outgoing->node);
		break;
	case OUT_START:
		start_program(backend, outgoing->program, outgoing->node);
		break;
	case OUT_SIGNAL:
		signal_or_hold(backend, outgoing->program, (int)outgoing->signal);
		break;
	case OUT_STOP: /* without Pacemaker there is nothing to wait for */
		backend_emit(backend, &(struct incoming){.kind = IN_STOPPED, .node = outgoing->node});
		break;
	case OUT_BAD_CONF:
		backend_refuse_conf(backend, outgoing->node);
		break;
	case OUT_END:
		backend_warn_of_missed_faults(backend, true);
		backend_signal_programs(backend, SIGTERM);
		backend->kill_ns =
			engine_now_ns(backend->engine) + (backend->clients ? CLIENT_STOP_NS : KILL_DELAY_NS);
		break;
	default:
		break;
	}
}

static void observe_world(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct backend *backend = ctx;
	const struct step *step = NULL;

	backend->view = *view;
	client_monitor_observe(backend->clients, observation);
	if (observation->kind == OBSERVE_STEP_END && backend->plan.samples_programs)
		backend_sample_programs(backend, observation->step);
	if (observation->kind == OBSERVE_STEP_BEGIN && observation->step < backend->scenario->step_count) {
		step = &backend->scenario->steps[observation->step];
		node_files_on_step(step);
		backend->may_have_edits = true;
		backend->is_drained = false;
		backend_apply_faults(backend, step);
		backend_expect_exits(backend, step);
		if (step->verb == VERB_RUN)
			set_input(&backend->programs[step->program], step->input);
	}
	for (uint32_t i = 0; i < backend->layer_count; i++) {
		if (step && backend->layers[i]->step_begins)
			backend->layers[i]->step_begins(backend, step);
		if (backend->layers[i]->observe)
			backend->layers[i]->observe(backend, view, observation);
	}
}

struct observer backend_observer(struct backend *backend)
{
	return (struct observer){.ctx = backend, .observe = observe_world, .sees = SEES_CLUSTER};
}

/* ---- callbacks of the engine and the network ---- */

static uint32_t choose(void *ctx, uint32_t n, enum choice_kind what)
{
	struct backend *backend = ctx;

	return backend->plan.choice.choose(backend->plan.choice.ctx, backend->streams, n, what);
}

static uint32_t choose_thread(void *ctx, uint32_t n)
{
	return choose(ctx, n, CHOOSE_PROGRAM);
}

static uint32_t count_default_choices(void *ctx)
{
	const struct backend *backend = ctx;

	return choice_count_defaults(backend->plan.choice, backend->streams, CHOOSE_PROGRAM);
}

static struct network_way path_between(void *ctx, uint32_t from, uint32_t to)
{
	const struct backend *backend = ctx;
	struct network_way way = backend->view.world ? backend->view.way(backend->view.world, from, to)
						     : (struct network_way){.is_open = true, .latency_ns = 100000};

	way.is_open = way.is_open && !is_frozen(backend, from) && !is_frozen(backend, to);
	return way;
}

static bool has_power(void *ctx, uint32_t node)
{
	const struct backend *backend = ctx;

	return backend->machines[node].is_on || backend->has_power[node];
}

/* ---- setup ---- */

static bool open_engine(struct backend *backend, char *why, size_t why_size)
{
	const struct engine_plan plan = {.time = backend->plan.time,
					 .speed = backend->plan.speed,
					 .seed = backend->plan.seed,
					 .epoch_ns = scenario_epoch_ns(backend->scenario),
					 .has_foreground_program =
						 backend->plan.foreground_program != BACKEND_NO_PROGRAM,
					 .choose_thread = choose_thread,
					 .count_default_choices = count_default_choices,
					 .ctx = backend};
	struct engine *engine = engine_open(&plan, why, why_size);

	if (!engine)
		return false;
	backend->engine = engine;
	backend_watch_crashes(backend);
	backend_prepare_debugger(backend);
	if (cleanup_pid())
		engine->ops->set_helper(engine, cleanup_pid(), true);
	if (engine->intercepts_calls)
		backend->network = network_open(&(struct network_plan){.scenario = backend->scenario,
								       .engine = engine,
								       .machines = backend->machines,
								       .path = path_between,
								       .has_power = has_power,
								       .choose = choose,
								       .ctx = backend});
	return true;
}

static bool prepare_instrumentation(struct backend *backend, char *why, size_t why_size)
{
	backend->sanitizers = sanitizer_logs_open(backend->scenario->node_count, backend_emit, backend);
	if (backend->sanitizers && backend->plan.counts_code)
		backend->counters = counter_reader_open();
	return (backend->sanitizers && (backend->counters || !backend->plan.counts_code)) ||
	       fail_with_errno(why, why_size, "%s", nodes_run_directory());
}

static bool limit_memory(struct backend *backend)
{
	backend->memory = memory_limit_open(backend->scenario, backend->engine, backend->machines, backend->disks);
	return true;
}

static bool open_layer(struct backend *backend, const struct layer_ops *layer, char *why, size_t why_size)
{
	if (!layer->open(backend, why, why_size))
		return false;
	backend->layers[backend->layer_count++] = layer;
	return true;
}

uint32_t backend_program_capacity(const struct backend *backend)
{
	return backend->scenario->is_open ? SHARED_CLIENTS : backend->scenario->program_count;
}

void backend_add_programs(struct backend *backend, uint32_t first)
{
	for (uint32_t i = first; i < backend->scenario->program_count; i++)
		backend->programs[i] = (struct backend_program){
			.backend = backend, .process = NO_PROCESS, .node = backend->scenario->programs[i].node};
}

/* `votesim exec` runs the user's own command, whose files are its result. */
static enum start_directories use_of_start_directories(const struct backend_plan *plan)
{
	if (!plan->programs_allowed)
		return START_DIRECTORIES_UNUSED;
	return plan->foreground_program == BACKEND_NO_PROGRAM ? START_DIRECTORIES_PRIVATE : START_DIRECTORIES_SHARED;
}

struct backend *backend_open(const struct scenario *original, const struct backend_plan *plan, char *why,
			     size_t why_size)
{
	const struct scenario *cluster = server_machine_for_devices(original);
	const struct scenario *scenario = server_machine_for_programs(cluster, why, why_size);
	bool intercepts_calls = engine_will_intercept(plan->time);
	struct backend *backend;

	if (!scenario || !backend_check_uidgid(scenario, why, why_size))
		return NULL;
	process_prepare_parent(intercepts_calls);
	if (!nodes_enter(&(struct node_files_plan){.scenario = scenario,
						   .directory = plan->directory,
						   .keep_directory = plan->keep_directory,
						   .start_directories = use_of_start_directories(plan),
						   .intercepts_calls = intercepts_calls,
						   .namespace_error = plan->namespace_error},
			 why, why_size))
		return NULL;
	if (scenario->has_clean_environment)
		process_clear_environment();
	backend = allocate(1, sizeof *backend);
	*backend = (struct backend){.scenario = scenario, .cluster = cluster, .plan = *plan};
	for (uint32_t i = 0; i < CHOOSE_KIND_COUNT; i++)
		backend->streams[i] = rng_choices(plan->seed, (enum choice_kind)i);
	backend->machines = allocate(scenario->node_count, sizeof *backend->machines);
	backend->has_power = allocate(scenario->node_count, sizeof *backend->has_power);
	if (!intercepts_calls && !nodes_isolation_warning() && scenario->program_count)
		backend->dev_logs = allocate(scenario->node_count, sizeof *backend->dev_logs);
	if (scenario_has_server_programs(original))
		backend->has_power[original->node_count] = true;
	backend->programs = allocate(backend_program_capacity(backend), sizeof *backend->programs);
	backend_add_programs(backend, 0);
	if (prepare_instrumentation(backend, why, why_size) && open_engine(backend, why, why_size) &&
	    backend_open_faults(backend, why, why_size) && limit_memory(backend) &&
	    client_monitor_open(backend, why, why_size) &&
	    open_layer(backend, scenario->daemons ? &real_corosync_layer : &simulated_corosync_layer, why,
		       why_size) &&
	    (!scenario->pacemaker || open_layer(backend, &pacemaker_layer, why, why_size)) &&
	    (!scenario_has_sender(scenario) || open_layer(backend, &sender_layer, why, why_size)))
		return backend;
	backend_close(backend);
	return NULL;
}

/* client_monitor.c refuses a program that the preload engine cannot follow, so that needs no warning. */
static bool has_only_monitored_programs(const struct backend *backend)
{
	for (uint32_t i = 0; i < backend->scenario->program_count; i++)
		if (!backend->scenario->programs[i].grace_ns)
			return false;
	return !backend->scenario->pacemaker;
}

const char *backend_warning(const struct backend *backend)
{
	if (*backend->ipc_error)
		return backend->ipc_error;
	if (nodes_isolation_warning())
		return nodes_isolation_warning();
	if (!backend->engine->intercepts_calls && nodes_proc_warning())
		return nodes_proc_warning();
	return backend->plan.time == TIME_MODE_STILL && !has_only_monitored_programs(backend) ? turns_unavailable()
											      : NULL;
}

static void power_off_all(struct backend *backend)
{
	for (uint32_t i = 0; i < backend->scenario->node_count; i++) {
		power_off(backend, i);
		disconnect_clients(backend, i);
	}
}

bool backend_keep_files(struct backend *backend, char *why, size_t why_size)
{
	power_off_all(backend);
	return node_files_keep(why, why_size);
}

bool backend_undo_files(struct backend *backend, char *why, size_t why_size)
{
	if (!host_undo_is_needed())
		return true;
	power_off_all(backend);
	return host_undo_all(why, why_size);
}

struct counter_reader *backend_counters(const struct backend *backend)
{
	return backend->counters;
}

void backend_close(struct backend *backend)
{
	for (uint32_t i = 0; i < backend->scenario->node_count; i++)
		power_off(backend, i);
	for (uint32_t i = backend->layer_count; i-- > 0;)
		backend->layers[i]->close(backend);
	client_monitor_close(backend->clients);
	network_close(backend->network);
	memory_limit_close(backend->memory);
	disks_close(backend->disks);
	sanitizer_logs_close(backend->sanitizers);
	counter_reader_close(backend->counters);
	backend_free_inputs(backend);
	if (backend->engine)
		backend->engine->ops->close(backend->engine);
	cleanup_finish();
	free(backend->machines);
	free(backend->has_power);
	free(backend->dev_logs);
	for (uint32_t i = 0; i < backend->scenario->program_count; i++)
		free(backend->programs[i].input);
	free(backend->programs);
	free(backend);
}
