/*
 * When the commands run. The cluster is calm once nothing has disturbed it for the grace period.
 *
 * 1. At the first calm, the setup runs, and then a round: one request for each instance. With `at_once`, such rounds
 *    repeat until the service has acknowledged a request, and then the burst follows.
 * 2. A round precedes each fault and repair, and another follows it.
 * 3. At each later calm, a check reads the states, sends requests, and reads the states again. Each reading waits
 *    until no request has been sent or acknowledged for the grace period.
 */
#include <signal.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/programs/fault_steps.h"
#include "sim/judge/requests/state_reading.h"
#include "sim/machine/self_reset.h"
#include "sim/programs/sender/sent_commands.h"
#include "sim/scenario/stepwise.h"
#include "sim/world/request_event.h"

#define PAUSE_NS (1000 * SCENARIO_MS) /* from a fault to its second round, and between the nodes of a check */
#define RETRY_NS (6000 * SCENARIO_MS)
#define CLOCK_MARGIN_NS (100 * SCENARIO_MS) /* the checker's time may lag behind a running clock */
#define OPEN_REQUESTS_MAX 32u               /* a round leaves out an instance that has so many */

enum sender_phase {
	AWAITING_CLUSTER,
	AWAITING_SETUP,
	RUNNING_SETUP,
	AWAITING_SERVICE,
	IN_FIRST_ROUND,
	AWAITING_CALM,
	CHECK_DONE,
	/* in a check */
	AWAITING_READING,
	READING_STATES,
};

struct sender_target {
	bool has_quorum, is_paused;    /* its corosync */
	bool is_stopped, is_throttled; /* by a fault */
	uint64_t active_ns;            /* when a request was last sent or acknowledged; 0: never */
	uint64_t try_ns;               /* of the check's next request; 0: none is planned */
	uint32_t tries;
	char *state; /* of the current reading; owned; NULL: it has none */
};

struct sender {
	struct sent_commands commands;
	uint32_t count;
	struct sender_target targets[REQUEST_INSTANCES_MAX];
	uint64_t grace_ns, now_ns;
	uint64_t wake_ns; /* nothing is due before */
	uint64_t disturbed_ns;
	uint64_t round_before_ns, round_after_ns; /* of the next fault, and of the last; 0: none is planned */
	enum sender_phase phase;
	uint64_t phase_ns;
	uint32_t phase_command; /* the first that this phase has started */
	uint32_t awaited;       /* open setup and state commands of this phase */
	uint64_t retry_ns;      /* of the next round while the service is awaited, or of the burst */
	bool is_last_reading, has_read_states, has_acknowledgement;
};

static void report_sender(const struct sender *sender, enum sender_action action, const char *data, size_t size)
{
	backend_emit(sender->commands.backend,
		     &(struct incoming){.kind = IN_SENDER,
					.node = NONE,
					.number = sender_event_encode((struct sender_event){.action = action}),
					.data = data,
					.size = size});
}

static void enter_phase(struct sender *sender, enum sender_phase phase)
{
	sender->phase = phase;
	sender->phase_ns = sender->wake_ns = sender->now_ns;
	sender->phase_command = sender->commands.count;
	sender->awaited = 0;
	for (struct sender_target *target = sender->targets; target < sender->targets + sender->count; target++) {
		free(target->state);
		target->state = NULL;
		target->try_ns = target->tries = 0;
	}
}

/* If it has not, the sender wakes then. */
static bool time_has_come(struct sender *sender, uint64_t time_ns)
{
	if (time_ns > sender->now_ns)
		sender->wake_ns = sooner(sender->wake_ns, time_ns);
	return time_ns <= sender->now_ns;
}

/* ---- instances ---- */

static bool takes_commands(const struct sender *sender, uint32_t instance)
{
	const struct backend_program *program = sent_instance(&sender->commands, instance);

	return backend_program_lives(program) && !power_is_frozen(program->backend->engine->power, program->node);
}

static uint64_t quorate_instances(const struct sender *sender)
{
	uint64_t instances = 0;

	for (uint32_t i = 0; i < sender->count; i++)
		if (sender->targets[i].has_quorum && !sender->targets[i].is_paused && takes_commands(sender, i))
			instances |= UINT64_C(1) << i;
	return instances;
}

/* Its commands would only hang. The checker skips a check during any other lasting fault. */
static bool has_held_instance(const struct sender *sender)
{
	const uint64_t quorate = quorate_instances(sender);

	for (uint32_t i = 0; i < sender->count; i++)
		if (quorate >> i & 1 && (sender->targets[i].is_stopped || sender->targets[i].is_throttled))
			return true;
	return false;
}

static void send_request(struct sender *sender, enum sent_kind kind, uint32_t instance)
{
	if (!takes_commands(sender, instance))
		return;
	sender->targets[instance].active_ns = sender->now_ns;
	sent_commands_start(&sender->commands, kind, instance);
}

/* ---- the setup and the rounds ---- */

static void restart_calm(struct sender *sender)
{
	sender->disturbed_ns = sender->wake_ns = sender->now_ns;
	if (sender->phase >= AWAITING_READING)
		report_sender(sender, SENDER_ABANDONS_CHECK, NULL, 0);
	if (sender->phase > AWAITING_CALM)
		enter_phase(sender, AWAITING_CALM);
}

static void send_round(struct sender *sender)
{
	for (uint32_t i = 0; i < sender->count; i++)
		if (sent_commands_count_open(&sender->commands, i) < OPEN_REQUESTS_MAX)
			send_request(sender, SENT_IN_ROUND, i);
}

static void send_planned_round(struct sender *sender, uint64_t *time_ns)
{
	if (!*time_ns || !time_has_come(sender, *time_ns))
		return;
	*time_ns = 0;
	if (sender->phase > AWAITING_CALM)
		restart_calm(sender);
	if (sender->phase >= AWAITING_SERVICE)
		send_round(sender);
}

static void await_setup(struct sender *sender)
{
	const uint64_t quorate = quorate_instances(sender);
	const bool has_formed = quorate && !has_held_instance(sender);

	if (has_formed != (sender->phase == AWAITING_SETUP)) {
		report_sender(sender, has_formed ? SENDER_HOLDS_FAULTS : SENDER_RELEASES_FAULTS, NULL, 0);
		enter_phase(sender, has_formed ? AWAITING_SETUP : AWAITING_CLUSTER);
	}
	if (!has_formed || !time_has_come(sender, sender->disturbed_ns + sender->grace_ns))
		return;
	enter_phase(sender, RUNNING_SETUP);
	sender->disturbed_ns = sender->now_ns;
	sender->awaited = sender->commands.backend->scenario->requests->setup != NULL;
	if (sender->awaited)
		sent_commands_start(&sender->commands, SENT_SETUP, (uint32_t)__builtin_ctzll(quorate));
}

/* A step with a time of its own can hit the setup, which then gets another try. */
static void fail_setup(struct sender *sender, struct sent_command *setup, const char *problem)
{
	if (sender->disturbed_ns > sender->phase_ns)
		enter_phase(sender, AWAITING_SETUP);
	else
		sent_command_refuse(&sender->commands, setup, problem);
}

/* A service that is not open yet would refuse the whole burst, which then tests nothing. The pauses grow. */
static void await_service(struct sender *sender)
{
	const uint32_t at_once = sender->commands.backend->scenario->requests->at_once;
	const uint64_t waited_ns = sender->now_ns - sender->phase_ns;

	if (!time_has_come(sender, sender->retry_ns))
		return;
	if (at_once > 1 && !sender->has_acknowledgement && waited_ns < sender->grace_ns) {
		send_round(sender);
		sender->retry_ns =
			sooner(sender->now_ns + PAUSE_NS + waited_ns / 2, sender->phase_ns + sender->grace_ns);
		sender->wake_ns = sooner(sender->wake_ns, sender->retry_ns);
		return;
	}
	enter_phase(sender, IN_FIRST_ROUND);
	for (uint32_t i = 0; i < at_once * sender->count; i++)
		send_request(sender, SENT_IN_ROUND, i % sender->count);
}

static void follow_setup(struct sender *sender)
{
	struct sent_command *setup = sender->commands.first;

	if (!sender->awaited) {
		enter_phase(sender, AWAITING_SERVICE);
		await_service(sender);
	} else if (time_has_come(sender, sender->disturbed_ns + sender->grace_ns)) {
		while (setup->next)
			setup = setup->next;
		fail_setup(sender, setup, "has not returned within the grace period");
	}
}

/* ---- checks ---- */

static void begin_check(struct sender *sender)
{
	report_sender(sender, SENDER_BEGINS_CHECK, NULL, 0);
	sender->is_last_reading = !sender->commands.backend->scenario->requests;
	enter_phase(sender, AWAITING_READING);
}

/* Nothing waits long for a node without quorum, where a request may block until the merge. */
static void await_reading(struct sender *sender)
{
	const uint64_t quorate = quorate_instances(sender);
	bool is_quiet = true;

	for (uint32_t i = 0; i < sender->count; i++) {
		struct sender_target *target = &sender->targets[i];

		if (target->try_ns && time_has_come(sender, target->try_ns)) {
			target->try_ns = 0;
			target->tries++;
			send_request(sender, SENT_IN_CHECK, i);
		}
		is_quiet &=
			!target->try_ns &&
			time_has_come(sender, target->active_ns + (quorate >> i & 1 ? sender->grace_ns : RETRY_NS));
	}
	if (!is_quiet)
		return;
	enter_phase(sender, READING_STATES);
	for (uint32_t i = 0; i < sender->count && scenario_state_command(sender->commands.backend->scenario); i++)
		if (quorate >> i & 1) {
			sender->awaited++;
			sent_commands_start(&sender->commands, SENT_FOR_STATE, i);
		}
}

/*
 * Words are the same in each run, so one that an earlier run has left would hide its loss. Later readings are exempt,
 * because a torn write can make up a word.
 */
static void refuse_old_words(struct sender *sender, const char *states, size_t size)
{
	struct state_reading reading;
	uint32_t word = sender->commands.count;

	sender->has_read_states = true;
	state_reading_parse(&reading, states, size, UINT64_MAX, true);
	while (word < SENDER_COMMANDS_MAX && !reading.holders[word])
		word++;
	state_reading_free(&reading);
	if (word < SENDER_COMMANDS_MAX) {
		char *why = text_format("a state has the word " WORD_FORMAT
					" before its request was sent, so its loss could not be seen. An earlier run "
					"has probably left its words in a data file: remove them, or keep the data "
					"below /var/lib, which each run finds empty",
					word);

		backend_fail(sender->commands.backend, LOST_ERROR, why);
		sender->commands.is_over = true;
		free(why);
	}
}

static void report_states(struct sender *sender)
{
	const struct sender_target *targets = sender->targets;
	struct text_stream text;
	FILE *to = text_open(&text);
	uint64_t reported = 0;

	for (uint32_t i = 0; i < sender->count; i++) {
		uint64_t equal = 0;

		if (!targets[i].state || reported >> i & 1)
			continue;
		for (uint32_t k = i; k < sender->count; k++)
			equal |= (uint64_t)(targets[k].state && strcmp(targets[i].state, targets[k].state) == 0) << k;
		(void)fprintf(to, "%llx\n%s%c", (unsigned long long)equal, targets[i].state, '\0');
		reported |= equal;
	}
	(void)text_close(&text);
	if (reported && !sender->has_read_states && sender->commands.backend->scenario->requests)
		refuse_old_words(sender, text.text, text.size);
	if (!sender->commands.is_over)
		report_sender(sender, sender->is_last_reading ? SENDER_HAS_LAST_STATES : SENDER_HAS_FIRST_STATES,
			      text.text, text.size);
	free(text.text);
}

static void end_reading(struct sender *sender)
{
	sent_commands_report_overdue(&sender->commands, quorate_instances(sender));
	report_states(sender);
	enter_phase(sender, sender->is_last_reading ? CHECK_DONE : AWAITING_READING);
	for (uint32_t i = 0; i < sender->count && !sender->is_last_reading; i++)
		sender->targets[i].try_ns = sender->now_ns + (i + 1) * PAUSE_NS;
	sender->is_last_reading = true;
}

static void advance_sender(struct sender *sender)
{
	sender->wake_ns = NEVER_NS;
	send_planned_round(sender, &sender->round_after_ns);
	send_planned_round(sender, &sender->round_before_ns);
	switch (sender->phase) {
	case AWAITING_CLUSTER:
	case AWAITING_SETUP:
		await_setup(sender);
		break;
	case RUNNING_SETUP:
		follow_setup(sender);
		break;
	case AWAITING_SERVICE:
		await_service(sender);
		break;
	case IN_FIRST_ROUND:
		if (!time_has_come(sender, sender->phase_ns + PAUSE_NS))
			break;
		report_sender(sender, SENDER_RELEASES_FAULTS, NULL, 0);
		enter_phase(sender, AWAITING_CALM);
		break;
	case AWAITING_CALM:
		if (!sender->round_after_ns && !has_held_instance(sender) &&
		    time_has_come(sender, sender->disturbed_ns + sender->grace_ns))
			begin_check(sender);
		break;
	case AWAITING_READING:
		await_reading(sender);
		break;
	case READING_STATES:
		if (!sender->awaited || time_has_come(sender, sender->phase_ns + sender->grace_ns))
			end_reading(sender);
		break;
	case CHECK_DONE:
		break;
	}
}

/* ---- events ---- */

static struct sender *sender_at_present(struct backend *backend)
{
	backend->sender->now_ns = engine_now_ns(backend->engine);
	return backend->sender;
}

static void note_command_end(struct backend *backend, struct sent_command *command, uint32_t status)
{
	struct sender *sender = sender_at_present(backend);
	struct sender_target *target = &sender->targets[command->instance];
	char problem[48];

	sender->wake_ns = sender->now_ns;
	if (sent_is_request(command->kind) && !status) {
		target->active_ns = sender->now_ns;
		sender->has_acknowledgement = true;
	}
	if (command->number < sender->phase_command)
		return;
	sender->awaited -= !sent_is_request(command->kind);
	if (command->kind == SENT_IN_CHECK && status && target->tries < CHECK_TRIES)
		target->try_ns = sender->now_ns + RETRY_NS;
	if (command->kind == SENT_FOR_STATE && !status)
		target->state = text_copy(command->state ? command->state : "");
	if (command->kind == SENT_SETUP && status) {
		(void)snprintf(problem, sizeof problem, "has failed with status %u", status);
		fail_setup(sender, command, problem);
	}
}

/* Any other step asks for its round with OUT_ROUND. A test's next step is not known, so its saved scenario has none. */
static void plan_round_of_timed_step(struct sender *sender, const struct scenario *scenario, const struct step *next)
{
	uint64_t begin_ns;

	if (next == scenario->steps + scenario->step_count || !step_is_fault_or_repair(scenario, next) ||
	    scenario_is_stepwise(scenario))
		return;
	begin_ns = next->has_at ? next->at_ns : sender->now_ns + next->after_ns;
	if (begin_ns > sender->now_ns + ROUND_LEAD_NS)
		sender->round_before_ns = begin_ns - ROUND_LEAD_NS;
}

static void note_sender_step(struct backend *backend, const struct step *step)
{
	const struct scenario *scenario = backend->scenario;
	struct sender *sender = sender_at_present(backend);

	for (uint32_t i = 0; i < sender->count && (step->signal == SIGSTOP || step->signal == SIGCONT); i++)
		if (range_has_program(step_programs(step), sender_instances(scenario).first + i))
			sender->targets[i].is_stopped = step->signal == SIGSTOP;
	if (step_is_fault_or_repair(scenario, step))
		restart_calm(sender);
	if (!scenario->requests)
		return;
	sender->wake_ns = sender->now_ns;
	if (step_is_fault_or_repair(scenario, step))
		sender->round_after_ns = sender->now_ns + PAUSE_NS;
	if (step->for_ns > ROUND_LEAD_NS)
		sender->round_before_ns = sender->now_ns + step->for_ns - ROUND_LEAD_NS;
	else
		plan_round_of_timed_step(sender, scenario, step + 1);
}

/* Returns whether the observation disturbs the cluster. */
static bool update_target(const struct scenario *scenario, struct sender_target *target,
			  const struct observation *seen)
{
	const bool is_of_target = range_has_program(sender_instances(scenario), (uint32_t)seen->context);
	const struct request_event *call = seen->data;
	const bool had_quorum = target->has_quorum;

	switch (seen->kind) {
	case OBSERVE_PRIMARY:
		target->has_quorum = seen->number != 0;
		return target->has_quorum != had_quorum;
	case OBSERVE_NODE_DOWN:
		target->has_quorum = target->is_paused = target->is_throttled = false;
		return true;
	case OBSERVE_NODE_PAUSED:
	case OBSERVE_NODE_RESUMED:
		target->is_paused = seen->kind == OBSERVE_NODE_PAUSED;
		return true;
	case OBSERVE_PROGRAM_STARTED:
		target->is_stopped &= !is_of_target;
		return scenario->programs[seen->context].name != NULL;
	case OBSERVE_REQUEST:
		if (is_of_target && (call->phase == REQUEST_THROTTLED || call->phase == REQUEST_UNTHROTTLED))
			target->is_throttled = call->phase == REQUEST_THROTTLED;
		return request_is_injected(call);
	default:
		return seen->kind == OBSERVE_REACH || seen->kind == OBSERVE_RING || seen->kind == OBSERVE_ACTIVATED ||
		       is_freeze_or_thaw(seen);
	}
}

static void observe_for_sender(struct backend *backend, const struct world_view *, const struct observation *seen)
{
	const uint32_t instance = sender_instance_on(backend->scenario, seen->node);
	struct sender *sender = backend->sender;
	struct sender_target none = {0};

	if (!sender->commands.is_over &&
	    update_target(backend->scenario, instance < sender->count ? &sender->targets[instance] : &none, seen))
		restart_calm(sender_at_present(backend));
}

/* ---- the layer ---- */

static bool open_sender(struct backend *backend, char *, size_t)
{
	backend->sender = allocate(1, sizeof *backend->sender);
	*backend->sender = (struct sender){.commands = {backend, .on_end = note_command_end},
					   .count = sender_instances(backend->scenario).count,
					   .grace_ns = sender_grace_ns(backend->scenario) + CLOCK_MARGIN_NS,
					   .wake_ns = NEVER_NS,
					   .phase = backend->scenario->requests ? AWAITING_CLUSTER : CHECK_DONE};
	return true;
}

static void close_sender(struct backend *backend)
{
	enter_phase(backend->sender, CHECK_DONE);
	free(backend->sender);
}

static void reap_sent_commands(struct backend *backend, uint32_t node)
{
	sent_commands_reap_node(&backend->sender->commands, node);
}

static bool send_to_sender(struct backend *backend, const struct outgoing *outgoing)
{
	struct sender *sender = backend->sender;

	sender->commands.is_over |= outgoing->kind == OUT_END;
	if (outgoing->kind == OUT_ROUND)
		sender->round_before_ns = sender->wake_ns = engine_now_ns(backend->engine);
	return outgoing->kind == OUT_ROUND;
}

static uint64_t sender_next_ns(const struct backend *backend)
{
	return backend->sender->commands.is_over ? NEVER_NS : backend->sender->wake_ns;
}

static bool collect_sender(struct backend *backend, bool has_activity)
{
	struct sender *sender = sender_at_present(backend);
	const uint32_t started = sender->commands.count;
	const bool found = has_activity && sent_commands_collect(&sender->commands);

	if (has_activity) /* an instance may have exited */
		sender->wake_ns = sender->now_ns;
	while (sender_next_ns(backend) <= sender->now_ns)
		advance_sender(sender);
	return found || sender->commands.count != started;
}

void sender_refuse_runaway(struct backend *backend, pid_t pid)
{
	sent_commands_refuse_runaway(&backend->sender->commands, pid);
}

const struct layer_ops sender_layer = {
	.open = open_sender,
	.close = close_sender,
	.node_killed = reap_sent_commands,
	.step_begins = note_sender_step,
	.observe = observe_for_sender,
	.send = send_to_sender,
	.collect = collect_sender,
	.next_ns = sender_next_ns,
};
