/* Who has a turn on the virtual nodes, and when: what programs do becomes what the world hears, one thing at a time. */
#include "sim/programs/backend.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/machine/engine.h"
#include "sim/programs/corosync/daemons.h"
#include "sim/programs/corosync/ipc.h"
#include "sim/machine/node_network.h"
#include "sim/machine/node_namespaces.h"
#include "sim/programs/pacemaker/pacemaker.h"
#include "sim/machine/node/node_name.h"
#include "sim/machine/node/proc_files.h"
#include "sim/machine/preload/shared_page.h"
#include "sim/machine/process.h"
#include "sim/machine/self_reset.h"
#include "sim/programs/corosync/server_machine.h"
#include "sim/stage/run.h"
#include "sim/world/participant.h"
#include "sim/world/rng.h"

#define SECOND_NS 1000000000ull
#define GRACE_NS (10 * SECOND_NS) /* between SIGTERM and SIGKILL, when the story is over */
#define PATIENCE_NS SECOND_NS
#define CREEP_NS 1000000ull
#define WHY_BYTES 512

struct ground_news { /* for the world */
	struct ground_news *next;
	struct incoming incoming;
	char data[];
};

struct held_outgoing { /* what corosync says, until the node has its turn */
	struct held_outgoing *next;
	struct outgoing outgoing;
	char data[];
};

struct backend {
	const struct scenario *scenario;
	uint32_t node_count; /* includes the quorum server only if it runs for real quorum devices */
	struct backend_plan plan;
	uint64_t streams[CHOOSE_KIND_COUNT];
	struct engine *clock;
	struct ipc *ipc;             /* NULL: libqb is not there */
	char no_ipc[WHY_BYTES];      /* and what to install */
	struct daemons *daemons;     /* NULL: votesim has a corosync of its own */
	struct pacemaker *pacemaker; /* NULL: none runs */
	struct machine *machines;
	bool *has_power;                  /* by node */
	struct programs_network *network; /* NULL: nodes have none between them */
	struct world_view view;           /* world: NULL: nobody has told anything yet */
	struct process *processes;
	uint32_t *node_of; /* by program: where it runs */
	uint64_t *printed; /* bytes, by program */
	struct ground_news *first, *last, *given;
	struct held_outgoing *held;
	uint32_t turn; /* node */
	bool rests;    /* nothing was given to programs since all waited */
	bool is_lost;
	bool is_interrupted; /* and the world has heard so */
	bool has_death;      /* of a daemon, that the world does not know yet */
	bool is_spun;        /* somebody computes without an end */
	uint64_t kill_ns;
	uint64_t from_ns, until_ns; /* what the world hears happens between: it may lag behind a clock that moves */
};

/* ---- what the world hears ---- */

static void tell_world(struct backend *ground, struct incoming incoming)
{
	struct ground_news *news = allocate(1, sizeof *news + incoming.size);

	if (incoming.size)
		memcpy(news->data, incoming.data, incoming.size);
	news->incoming = incoming;
	news->incoming.data = news->data;
	if (ground->last)
		ground->last->next = news;
	else
		ground->first = news;
	ground->last = news;
}

static bool take_news(struct backend *ground, struct incoming *incoming)
{
	free(ground->given);
	ground->given = ground->first;
	if (!ground->given)
		return false;
	ground->first = ground->first->next;
	if (!ground->first)
		ground->last = NULL;
	*incoming = ground->given->incoming;
	incoming->time_ns = engine_now_ns(ground->clock);
	if (incoming->time_ns > ground->until_ns)
		incoming->time_ns = ground->until_ns;
	if (incoming->time_ns < ground->from_ns)
		incoming->time_ns = ground->from_ns;
	ground->from_ns = incoming->time_ns;
	return true;
}

static uint32_t node_of_program(const struct backend *ground, uint32_t program)
{
	return ground->node_of[program];
}

static void lose_ground(struct backend *ground, enum lost_reason reason, const char *why)
{
	tell_world(ground,
		   (struct incoming){.kind = IN_LOST, .lost_reason = reason, .data = why, .size = strlen(why)});
}

struct program_speaker {
	struct backend *ground;
	uint32_t program;
};

static void tell_line(void *ctx, uint32_t output, const char *line, size_t size)
{
	const struct program_speaker *speaker = ctx;
	uint64_t *printed = &speaker->ground->printed[speaker->program];
	char why[WHY_BYTES];

	if (*printed > BACKEND_OUTPUT_MAX)
		return;
	*printed += size + 1;
	if (*printed > BACKEND_OUTPUT_MAX) {
		snprintf(why, sizeof why, "'%s' has printed more than %u MiB",
			 speaker->ground->scenario->programs[speaker->program].arguments[0],
			 BACKEND_OUTPUT_MAX >> 20);
		lose_ground(speaker->ground, LOST_STUCK, why);
		return;
	}
	tell_world(speaker->ground, (struct incoming){.kind = IN_LINE,
						      .node = node_of_program(speaker->ground, speaker->program),
						      .program = speaker->program,
						      .stream = output + 1,
						      .data = line,
						      .size = size});
}

static void tell_end(struct backend *ground, uint32_t program, int status)
{
	tell_world(ground, (struct incoming){.kind = IN_EXITED,
					     .node = node_of_program(ground, program),
					     .program = program,
					     .exit_status = (uint32_t)status});
}

/* ---- machines ---- */

static bool has_programs(const struct backend *ground, uint32_t node)
{
	for (uint32_t i = 0; i < ground->scenario->program_count; i++)
		if (node_of_program(ground, i) == node)
			return true;
	return ground->scenario->pacemaker != NULL || (ground->daemons && scenario_is_served(ground->scenario));
}

static bool power_on(struct backend *ground, uint32_t node, char *why, size_t why_size)
{
	struct machine *machine = &ground->machines[node];
	char name[NODE_NAME_SIZE];

	if (machine->is_on)
		return true;
	if (!machine_boot(machine, name_of_node(ground->scenario, node, name), node, ground->plan.furnish,
			  ground->plan.ctx, why, why_size))
		return false;
	if (machine->init_pid)
		clock_leave_out(ground->clock, machine->init_pid);
	if (ground->network)
		network_node_on(ground->network, node);
	return true;
}

/* All are dead before their connections end: a lost connection is something that programs act on. */
static void power_off(struct backend *ground, uint32_t node)
{
	struct machine *machine = &ground->machines[node];
	int status;

	if (!machine->is_on)
		return;
	if (ground->network)
		network_node_off(ground->network, node);
	machine_kill(machine);
	for (uint32_t i = 0; i < ground->scenario->program_count; i++) {
		struct program_speaker speaker = {ground, i};

		if (node_of_program(ground, i) != node || !process_reap(&ground->processes[i], true, &status))
			continue;
		process_read(&ground->processes[i], tell_line, &speaker);
		process_close_output(&ground->processes[i], tell_line, &speaker);
		tell_end(ground, i, status);
	}
	if (ground->pacemaker && node < ground->node_count)
		pacemaker_node_killed(ground->pacemaker, node);
	if (ground->daemons && node < ground->node_count)
		daemons_power_off(ground->daemons, node);
	clock_take_back(ground->clock, machine->init_pid);
	machine_reap(machine);
	clock_forget(ground->clock, node);
}

static void daemon_begins(struct backend *ground, uint32_t node)
{
	char why[WHY_BYTES] = "", prefix[64];
	bool is_open;

	if (!has_programs(ground, node) && !ground->daemons)
		return;
	if (!power_on(ground, node, why, sizeof why)) {
		lose_ground(ground, LOST_ERROR, why);
		return;
	}
	if (!ground->ipc || ground->daemons || node >= ground->node_count)
		return;
	machine_network_enter(&ground->machines[node]);
	is_open = ipc_open(ground->ipc, node, machine_socket_prefix(&ground->machines[node], prefix, sizeof prefix),
			   why, sizeof why);
	machine_network_leave();
	if (!is_open)
		lose_ground(ground, LOST_ERROR, why);
}

static void daemon_ends(struct backend *ground, uint32_t node)
{
	if (ground->ipc && has_programs(ground, node) && !ground->daemons && node < ground->node_count)
		ipc_close(ground->ipc, node);
}

static void ground_hears(struct backend *ground, enum node_news news, uint32_t node)
{
	engine_wake_node(ground->clock, node);
	if (news == NODE_BOOTS || news == NODE_LOSES_POWER)
		ground->has_power[node] = news == NODE_BOOTS;
	if (news == NODE_BOOTS)
		daemon_begins(ground, node);
	if (ground->daemons && news == NODE_BOOTS)
		network_kill_after(ground->network, node, 0);
	if (ground->daemons && node < ground->node_count)
		daemons_node_event(ground->daemons, news, node);
	if (news == NODE_LOSES_POWER && (!ground->daemons || has_programs(ground, node))) {
		power_off(ground, node);
		node_files_lose_memory(node);
	}
	if (news == NODE_LOSES_POWER)
		self_reset_clear(clock_power(ground->clock), node);
	if (news == NODE_LOSES_POWER || news == NODE_DIES)
		daemon_ends(ground, node);
}

/* ---- programs ---- */

static void start_on_ground(struct backend *ground, uint32_t program, uint32_t node)
{
	const struct scenario_program *scenario = &ground->scenario->programs[program];
	struct process_plan plan = {
		.arguments = scenario->arguments,
		.variables = scenario->variables,
		.base_directory = ground->plan.directory,
		.directory = scenario->directory,
		.user = scenario->user,
		.inherits_stdio = program == ground->plan.foreground_program,
		.disables_aslr = ground->plan.time == TIME_MODE_STILL,
	};
	struct program_speaker speaker = {ground, program};
	char why[WHY_BYTES] = "";
	int status = 126;
	bool runs =
		power_on(ground, node, why, sizeof why) &&
		process_start(&ground->processes[program], &ground->machines[node], &plan, &status, why, sizeof why);

	ground->node_of[program] = node;
	for (uint32_t i = 0; i < 2 && runs && program != ground->plan.foreground_program; i++)
		engine_add_output_pipe(ground->clock, ground->processes[program].outputs[i].fd);
	engine_add_process(ground->clock, runs ? ground->processes[program].pid : 0);
	tell_world(ground, (struct incoming){.kind = IN_STARTED, .node = node, .program = program});
	if (runs)
		return;
	tell_line(&speaker, 1, why, strlen(why));
	tell_end(ground, program, status);
}

static void start_pacemaker(struct backend *ground, uint32_t node)
{
	char why[WHY_BYTES] = "";

	if (!pacemaker_start(ground->pacemaker, node, &ground->machines[node], why, sizeof why))
		lose_ground(ground, LOST_ERROR, why);
	engine_add_process(ground->clock, pacemaker_pid(ground->pacemaker, node));
}

static void signal_program(struct backend *ground, uint32_t program, int number)
{
	if (ground->processes[program].pid)
		engine_signal(ground->clock, ground->processes[program].pid, number);
}

/* Where Pacemaker runs, the end of its node is its end, too: nothing is to be moved away any more. */
static void end_programs(struct backend *ground, int number)
{
	if (!ground->pacemaker && !ground->daemons) {
		clock_signal_all(ground->clock, number);
		return;
	}
	for (uint32_t i = 0; i < ground->scenario->program_count; i++)
		signal_program(ground, i, number);
}

/* ---- what corosync says waits for the node's turn ---- */

static void hold_outgoing(struct backend *ground, const struct outgoing *outgoing)
{
	struct held_outgoing *held = allocate(1, sizeof *held + outgoing->size), **last = &ground->held;

	held->outgoing = *outgoing;
	if (outgoing->size)
		memcpy(held->data, outgoing->data, outgoing->size);
	held->outgoing.data = held->data;
	while (*last)
		last = &(*last)->next;
	*last = held;
}

/* The node that has its turn keeps it while there is something for it. */
static bool give_turn(struct backend *ground)
{
	struct held_outgoing *held = ground->held;
	uint32_t node;

	if (!held)
		return false;
	while (held && held->outgoing.node != ground->turn)
		held = held->next;
	node = held ? ground->turn : ground->held->outgoing.node;
	ground->turn = node;
	proc_set_time(engine_now_ns(ground->clock));
	for (struct held_outgoing **at = &ground->held; (held = *at);) {
		if (held->outgoing.node != node) {
			at = &held->next;
			continue;
		}
		*at = held->next;
		clock_stir_client(ground->clock, node, ipc_client_pid(ground->ipc, &held->outgoing));
		ipc_send(ground->ipc, &held->outgoing);
		free(held);
	}
	ground->rests = false;
	return true;
}

static void see_step(struct backend *ground, const struct step *step)
{
	daemons_step_begins(ground->daemons, step);
	for (uint32_t i = 0; i < ground->node_count; i++)
		daemons_report_sent(ground->daemons, i, step, network_take_sent(ground->network, i));
	for (uint32_t i = 0; i < step->nodes.count && step->packet; i++)
		network_kill_after(ground->network, step->nodes.index[i], step->packet);
}

static void see_for_programs(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct backend *ground = ctx;

	ground->view = *view;
	if (observation->kind == OBSERVE_STEP_BEGIN && observation->step < ground->scenario->step_count)
		node_files_on_step(&ground->scenario->steps[observation->step]);
	if (ground->daemons && observation->kind == OBSERVE_STEP_BEGIN &&
	    observation->step < ground->scenario->step_count)
		see_step(ground, &ground->scenario->steps[observation->step]);
	if (ground->pacemaker)
		pacemaker_observe(ground->pacemaker, view, observation);
}

struct observer backend_observer(struct backend *ground)
{
	return (struct observer){.ctx = ground, .observe = see_for_programs, .sees = SEES_CLUSTER};
}

/* A client may be there before its daemon. */
static void say_to_daemons(struct backend *ground, const struct outgoing *outgoing)
{
	char why[WHY_BYTES] = "";

	if (power_on(ground, outgoing->node, why, sizeof why))
		daemons_send(ground->daemons, outgoing);
	else
		lose_ground(ground, LOST_ERROR, why);
}

/* ---- struct outside ---- */

void backend_send(void *ctx, const struct outgoing *outgoing)
{
	struct backend *ground = ctx;

	ground->rests = false;
	switch (outgoing->kind) {
	case OUT_EVENT:
		if (ground->pacemaker)
			pacemaker_wake(ground->pacemaker, outgoing->node, engine_now_ns(ground->clock));
		/* fall through */
	case OUT_ACCEPT:
	case OUT_REPLY:
	case OUT_HOLD:
		if (ground->ipc)
			hold_outgoing(ground, outgoing);
		break;
	case OUT_NODE:
		ground_hears(ground, (enum node_news)outgoing->node_event, outgoing->node);
		break;
	case OUT_START:
		if (outgoing->program == BACKEND_NO_PROGRAM)
			start_pacemaker(ground, outgoing->node);
		else
			start_on_ground(ground, outgoing->program, outgoing->node);
		break;
	case OUT_SIGNAL:
		signal_program(ground, outgoing->program, (int)outgoing->signal);
		break;
	case OUT_STOP:
		if (ground->pacemaker)
			pacemaker_stop(ground->pacemaker, outgoing->node);
		else
			tell_world(ground, (struct incoming){.kind = IN_STOPPED, .node = outgoing->node});
		break;
	case OUT_COMMAND:
		say_to_daemons(ground, outgoing);
		break;
	case OUT_END:
		end_programs(ground, SIGTERM);
		ground->kill_ns = engine_now_ns(ground->clock) + GRACE_NS;
		break;
	}
}

static bool collect_programs(struct backend *ground)
{
	bool is_any = false;
	int status;

	for (uint32_t i = 0; i < ground->scenario->program_count; i++) {
		struct program_speaker speaker = {ground, i};

		if (process_read(&ground->processes[i], tell_line, &speaker)) {
			engine_wake_node(ground->clock, node_of_program(ground, i)); /* its pipe has room again */
			is_any = true;
		}
		if (!process_reap(&ground->processes[i], false, &status))
			continue;
		process_read(&ground->processes[i], tell_line, &speaker);
		process_close_output(&ground->processes[i], tell_line, &speaker);
		tell_end(ground, i, status);
		is_any = true;
	}
	return is_any;
}

static bool collect_resets(struct backend *ground)
{
	struct incoming reset;
	const char *cause = self_reset_next(clock_power(ground->clock), engine_now_ns(ground->clock), &reset);

	if (!cause)
		return false;
	if (reset.node >= ground->scenario->node_count ||
	    ground->scenario->nodes[reset.node].nodeid == SERVER_NODEID) {
		lose_ground(ground, LOST_ERROR, "the quorum server's machine resets itself, which is not simulated");
		return true;
	}
	tell_world(ground,
		   (struct incoming){.kind = IN_LOG, .node = reset.node, .data = cause, .size = strlen(cause)});
	tell_world(ground, reset);
	return true;
}

/* What programs did in their turn; true: there was something, and it may have let them go on. */
static bool collect_ended(struct backend *ground)
{
	struct incoming incoming;
	bool has_news = process_any_activity() || ground->has_death, is_any = has_news && collect_programs(ground);

	if (ground->pacemaker && pacemaker_collect(ground->pacemaker, has_news, engine_now_ns(ground->clock))) {
		for (uint32_t i = 0; i < ground->scenario->node_count; i++)
			engine_wake_node(ground->clock, i); /* agents have their answers */
		is_any = true;
	}
	if (ground->daemons && has_news && daemons_collect(ground->daemons))
		is_any = true;
	ground->has_death = false;
	while (ground->ipc && ipc_next(ground->ipc, &incoming)) {
		tell_world(ground, incoming);
		is_any = true;
	}
	return collect_resets(ground) || is_any;
}

/* The earliest moment at which something comes without the world. */
static uint64_t next_ns(const struct backend *ground)
{
	uint64_t due_ns = clock_next_ns(ground->clock);

	if (self_reset_next_ns(clock_power(ground->clock)) < due_ns)
		due_ns = self_reset_next_ns(clock_power(ground->clock));
	if (ground->kill_ns && ground->kill_ns < due_ns)
		due_ns = ground->kill_ns;
	if (ground->network && network_next_ns(ground->network) < due_ns)
		due_ns = network_next_ns(ground->network);
	if (ground->pacemaker && pacemaker_deadline_ns(ground->pacemaker) < due_ns)
		due_ns = pacemaker_deadline_ns(ground->pacemaker);
	return due_ns;
}

/* False: there is nothing whose moment has come. */
static bool obey_world(struct backend *ground)
{
	ground->rests = false;
	proc_set_time(engine_now_ns(ground->clock));
	if (ground->network && network_deliver(ground->network))
		return true;
	if (!ground->kill_ns || ground->kill_ns > engine_now_ns(ground->clock))
		return clock_wake(ground->clock);
	ground->kill_ns = 0;
	end_programs(ground, SIGKILL);
	return true;
}

/* Somebody waits, and nothing will ever come: neither from the world nor by a clock. */
static bool is_lost(struct backend *ground, uint64_t until_ns)
{
	char why[WHY_BYTES];

	if (until_ns != UINT64_MAX || ground->is_lost || !clock_tell_waiting(ground->clock, why, sizeof why))
		return false;
	ground->is_lost = true;
	lose_ground(ground, LOST_STUCK, why);
	return true;
}

/* The next moment comes, when that is at until_ns or before; false: the world's is the next. */
static bool go_on(struct backend *ground, uint64_t until_ns)
{
	uint64_t due_ns = next_ns(ground);

	if (due_ns == UINT64_MAX && is_lost(ground, until_ns))
		return true;
	if (due_ns > until_ns || due_ns == UINT64_MAX) {
		if (until_ns != UINT64_MAX)
			clock_set(ground->clock, until_ns);
		return false;
	}
	clock_set(ground->clock, due_ns);
	obey_world(ground);
	return true;
}

/* The program that it belongs to says so; a child's is not known. */
static void tell_spinner(struct backend *ground)
{
	static const char words[] =
		"votesim: this program computes on and on without any system call, so the story goes on "
		"without it, and the next run may differ";
	pid_t spinner = clock_turns(ground->clock) ? turns_spinner(clock_turns(ground->clock)) : 0;

	for (uint32_t i = 0; spinner && i < ground->scenario->program_count; i++) {
		struct program_speaker speaker = {ground, i};

		if (ground->processes[i].pid == spinner)
			tell_line(&speaker, 1, words, sizeof words - 1);
	}
}

/* Somebody has computed for so long that it seems to wait for the clock: from now on that moves meanwhile. */
static bool creep(struct backend *ground, uint64_t until_ns)
{
	uint64_t now_ns = engine_now_ns(ground->clock);

	ground->is_spun = true;
	tell_spinner(ground);
	collect_ended(ground);
	if (until_ns - now_ns <= CREEP_NS) {
		clock_set(ground->clock, until_ns);
		return false;
	}
	clock_set(ground->clock, now_ns + CREEP_NS);
	while (obey_world(ground))
		;
	return true;
}

/* False: nothing comes until until_ns. */
static bool go_on_still(struct backend *ground, uint64_t until_ns)
{
	if (!ground->rests) {
		if (!clock_rest(ground->clock, ground->is_spun ? CREEP_NS : PATIENCE_NS))
			return creep(ground, until_ns);
		ground->is_spun = false;
		ground->rests = !collect_ended(ground);
		return true;
	}
	return give_turn(ground) || go_on(ground, until_ns);
}

/* Faster than the real clock the story's goes only while all wait: else programs would seem slower than they are. */
static bool may_jump(const struct backend *ground)
{
	return ground->plan.time == TIME_MODE_RUNNING || ground->plan.speed > PRELOAD_SPEED_ONE;
}

/* True: the moment may come, as whoever looks on at a pace has waited for it. */
static bool is_time_for(const struct backend *ground, uint64_t moment_ns)
{
	return ground->plan.time == TIME_MODE_RUNNING || moment_ns == UINT64_MAX ||
	       clock_pace(ground->clock, moment_ns, ground->plan.speed);
}

static bool go_on_moving(struct backend *ground, uint64_t until_ns)
{
	uint64_t due_ns;

	while (give_turn(ground))
		;
	if (collect_ended(ground) || obey_world(ground))
		return true;
	if (engine_now_ns(ground->clock) >= until_ns)
		return false;
	due_ns = next_ns(ground);
	if (due_ns > until_ns)
		due_ns = until_ns;
	if ((may_jump(ground) || due_ns == UINT64_MAX) && clock_rests(ground->clock))
		return collect_ended(ground) || !is_time_for(ground, due_ns) || go_on(ground, until_ns);
	clock_wait(ground->clock, due_ns);
	return true;
}

bool backend_next(void *ctx, uint64_t question, uint64_t until_ns, struct incoming *incoming)
{
	struct backend *ground = ctx;

	(void)question;
	ground->until_ns = until_ns;
	while (!take_news(ground, incoming)) {
		if (ground->is_interrupted)
			return false;
		if (turns_are_interrupted()) {
			ground->is_interrupted = true;
			collect_ended(ground);
			lose_ground(ground, LOST_INTERRUPTED, "votesim was interrupted");
			continue;
		}
		if (ground->plan.time == TIME_MODE_STILL ? go_on_still(ground, until_ns)
							 : go_on_moving(ground, until_ns))
			continue;
		if (until_ns != UINT64_MAX)
			ground->from_ns = until_ns;
		return false;
	}
	return true;
}

/* ---- the network ---- */

static struct network_way way_between(void *ctx, uint32_t from, uint32_t to)
{
	const struct backend *ground = ctx;

	return ground->view.world ? ground->view.way(ground->view.world, from, to)
				  : (struct network_way){.is_open = true, .latency_ns = 100000};
}

static bool has_power(void *ctx, uint32_t node)
{
	const struct backend *ground = ctx;

	return ground->machines[node].is_on || ground->has_power[node];
}

static uint32_t draw_for_network(void *ctx, uint32_t n, bool is_loss)
{
	struct backend *ground = ctx;

	return (uint32_t)rng_below(&ground->streams[is_loss ? CHOOSE_LOSS : CHOOSE_JITTER], n);
}

/*
 * Packets that a daemon may send in a second. A ring that is busy all the time sends one each time that the token comes, and
 * the token needs a way from each node to the next. Nodes that look for a ring tell each of the others: in scenarios with
 * up to six nodes that took 300 at most.
 */
static uint32_t storm_of(const struct scenario *scenario)
{
	uint64_t way_ns = scenario->network.latency_ns > 50000 ? scenario->network.latency_ns : 50000;
	uint32_t nodes = scenario->node_count;

	return scenario->daemons
		       ? (uint32_t)(SECOND_NS / (way_ns * (nodes > 2 ? nodes : 2))) + 50 * nodes * nodes + 1000
		       : 0;
}

static void die_with_node(void *ctx, uint32_t node)
{
	struct backend *ground = ctx;

	if (ground->daemons)
		daemons_kill(ground->daemons, node);
	ground->has_death = true;
}

static enum packet_fate fate(void *ctx)
{
	struct backend *ground = ctx;
	const struct choice *choice = &ground->plan.choice;

	return ground->daemons && choice->choose ? (enum packet_fate)choice->choose(choice->ctx, ground->streams,
										    PACKET_FATE_COUNT, CHOOSE_PACKET)
						 : PACKET_ARRIVES;
}

static void tell_storm(void *ctx, uint32_t node, uint32_t packets)
{
	struct backend *ground = ctx;

	if (ground->daemons)
		daemons_report_storm(ground->daemons, node, packets, storm_of(ground->scenario));
}

static void open_network(struct backend *ground)
{
	if (clock_turns(ground->clock))
		ground->network = network_open(&(struct network_plan){.scenario = ground->scenario,
								      .turns = clock_turns(ground->clock),
								      .machines = ground->machines,
								      .way = way_between,
								      .has_power = has_power,
								      .draw = draw_for_network,
								      .die = die_with_node,
								      .fate = fate,
								      .tell_storm = tell_storm,
								      .storm = storm_of(ground->scenario),
								      .ctx = ground});
}

/* ---- the whole ---- */

static uint32_t choose_thread(void *ctx, uint32_t n)
{
	struct backend *ground = ctx;
	const struct choice *choice = &ground->plan.choice;

	return choice->choose ? choice->choose(choice->ctx, ground->streams, n, CHOOSE_PROGRAM) : 0;
}

static uint32_t speed_of(const struct backend_plan *plan)
{
	switch (plan->time) {
	case TIME_MODE_STILL:
		return 0;
	case TIME_MODE_PACED:
		return plan->speed < PRELOAD_SPEED_ONE ? plan->speed : PRELOAD_SPEED_ONE;
	default:
		return PRELOAD_SPEED_ONE;
	}
}

static void hear_others(void *ctx, const struct incoming *incoming)
{
	tell_world(ctx, *incoming);
}

static bool open_pacemaker(struct backend *ground, const struct scenario *scenario, char *why, size_t why_size)
{
	if (!ground->scenario->pacemaker)
		return true;
	if (nodes_isolation_warning()) {
		snprintf(why, why_size, "Pacemaker needs nodes of its own: %s", nodes_isolation_warning());
		return false;
	}
	ground->pacemaker = pacemaker_open(&(struct pacemaker_plan){.scenario = scenario,
								    .directory = ground->plan.directory,
								    .no_aslr = ground->plan.time == TIME_MODE_STILL,
								    .emit = hear_others,
								    .ctx = ground},
					   why, why_size);
	ground->plan.furnish = pacemaker_mount;
	ground->plan.ctx = ground->pacemaker;
	return ground->pacemaker != NULL;
}

static bool open_daemons(struct backend *ground, const struct scenario *scenario, char *why, size_t why_size)
{
	if (!ground->scenario->daemons)
		return true;
	if (nodes_isolation_warning()) {
		snprintf(why, why_size, "the real corosync needs nodes of its own: %s", nodes_isolation_warning());
		return false;
	}
	if (!clock_has_turns(ground->clock)) {
		snprintf(why, why_size, "the real corosync runs in still time, where system calls can be caught");
		return false;
	}
	ground->daemons = daemons_open(&(struct daemons_plan){.scenario = scenario,
							      .machines = ground->machines,
							      .engine = ground->clock,
							      .directory = ground->plan.directory,
							      .on_input = hear_others,
							      .ctx = ground},
				       why, why_size);
	return ground->daemons != NULL;
}

struct backend *backend_open(const struct scenario *of_nodes, const struct backend_plan *plan, char *why,
			     size_t why_size)
{
	const struct scenario *machines = server_machine_for_devices(of_nodes);
	const struct scenario *scenario = server_machine_for_programs(machines, why, why_size);
	struct backend *ground;
	struct engine *clock;
	const char *no_turns;

	if (!scenario)
		return NULL;
	process_prepare_parent();
	if (!nodes_enter(&(struct node_files_plan){.scenario = scenario,
						   .directory = plan->directory,
						   .keep_directory = plan->keep_directory,
						   .programs_allowed = plan->programs_allowed,
						   .intercepts_calls =
							   plan->time == TIME_MODE_STILL && turns_way(&no_turns),
						   .namespace_error = plan->namespace_error},
			 why, why_size))
		return NULL;
	ground = allocate(1, sizeof *ground);
	ground->scenario = scenario;
	ground->node_count = machines->node_count;
	ground->plan = *plan;
	for (uint32_t i = 0; i < CHOOSE_KIND_COUNT; i++)
		ground->streams[i] = rng_choices(plan->seed, (enum choice_kind)i);
	clock = clock_open(nodes_run_directory(), plan->seed, speed_of(plan), choose_thread, ground, why, why_size);
	if (!clock) {
		free(ground);
		return NULL;
	}
	if (nodes_cleanup_pid())
		clock_leave_out(clock, nodes_cleanup_pid());
	process_by_turns(clock_has_turns(clock));
	ground->clock = clock;
	ground->ipc = ipc_create(ground->no_ipc, sizeof ground->no_ipc);
	ground->machines = allocate(scenario->node_count, sizeof *ground->machines);
	ground->has_power = allocate(scenario->node_count, sizeof *ground->has_power);
	if (scenario_has_server_programs(of_nodes))
		ground->has_power[of_nodes->node_count] = true;
	open_network(ground);
	ground->node_of = allocate(scenario->program_count, sizeof *ground->node_of);
	for (uint32_t i = 0; i < scenario->program_count; i++)
		ground->node_of[i] = scenario->programs[i].node;
	ground->printed = allocate(scenario->program_count, sizeof *ground->printed);
	ground->processes = allocate(scenario->program_count, sizeof *ground->processes);
	for (uint32_t i = 0; i < scenario->program_count; i++)
		ground->processes[i] = NO_PROCESS;
	if (open_daemons(ground, machines, why, why_size) && open_pacemaker(ground, machines, why, why_size))
		return ground;
	backend_close(ground);
	return NULL;
}

static void drop_news(struct backend *ground)
{
	struct incoming incoming;

	while (take_news(ground, &incoming))
		;
	while (ground->held) {
		struct held_outgoing *next = ground->held->next;

		free(ground->held);
		ground->held = next;
	}
}

const char *backend_warning(const struct backend *ground)
{
	const char *why = NULL;

	if (!ground->ipc)
		return ground->no_ipc;
	if (!nodes_isolation_warning() && ground->plan.time == TIME_MODE_STILL)
		(void)turns_way(&why);
	return nodes_isolation_warning() ? nodes_isolation_warning() : why;
}

bool backend_keep_files(struct backend *ground, char *why, size_t why_size)
{
	for (uint32_t i = 0; i < ground->scenario->node_count; i++) {
		power_off(ground, i);
		daemon_ends(ground, i);
	}
	return node_files_keep(why, why_size);
}

void backend_close(struct backend *ground)
{
	if (!ground)
		return;
	for (uint32_t i = 0; i < ground->scenario->node_count; i++)
		power_off(ground, i);
	pacemaker_close(ground->pacemaker);
	daemons_close(ground->daemons);
	ipc_destroy(ground->ipc);
	network_close(ground->network);
	drop_news(ground);
	clock_close(ground->clock);
	nodes_leave();
	free(ground->machines);
	free(ground->has_power);
	free(ground->processes);
	free(ground->printed);
	free(ground->node_of);
	free(ground);
}
