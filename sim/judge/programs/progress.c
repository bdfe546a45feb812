/*
 * The clock of `progress` runs only while the programs have no excuse:
 *
 * 1. Some partition is settled and quorate, and every other machine is either fully reachable or fully cut off.
 * 2. It has enough of the watched instances, and of each other program, on which they may depend: see are_enough().
 * 3. No fault has touched any instance in it for `every`.
 *
 * Any fault and any new ring resets the clock. A search injects faults as steps, so they need no special treatment.
 */
#include "sim/judge/programs/progress.h"

#include <signal.h>

#include "sim/base/ensure.h"
#include "sim/judge/programs/fault_steps.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/run_properties.h"

enum exit_verdict : uint32_t {
	EXIT_FINISHED, /* also before its first exit */
	EXIT_FAILED,   /* without a cause, which is no excuse */
	EXIT_EXCUSED,  /* by a fault */
};

enum path_state { PATH_SOUND, PATH_CUT, PATH_IMPAIRED };

struct progress_instance {
	uint64_t calm_ns; /* `every` after the last fault that has touched it; 0: none has since its start */
	enum exit_verdict exit;
	uint16_t is_disturbed; /* by a fault that lasts */
	uint16_t is_counted;   /* the clock is set, and it is in the partition */
};

/* It is followed by a byte for each machine: has it had quorum? */
struct progress_watch {
	uint64_t clock_ns; /* since when the clock runs, or when it will; NEVER_NS: it is stopped */
	uint64_t reset_ns; /* the last fault or ring */
	uint64_t line_ns;
	uint32_t line_program_plus_one;
	uint32_t due_step;  /* in which the next line is due */
	uint32_t link_step; /* of has_link_fault; NOBODY: there are several */
	uint8_t has_corosync, is_checked, is_reported, is_over;
	uint8_t has_link_fault; /* that world_view.way does not show, or whose end is not observed */
	uint8_t has_network_fault;
	uint8_t reserved[6];
	char line[ROLE_QUOTE_BYTES];
	struct progress_instance instances[];
};

size_t progress_size(const struct scenario *scenario)
{
	if (!scenario->progress)
		return 0;
	return sizeof(struct progress_watch) + scenario->program_count * sizeof(struct progress_instance) +
	       scenario->node_count + 1;
}

static struct progress_watch *watch_of(const struct judge *judge)
{
	return (struct progress_watch *)(void *)((char *)judge->check + judge->check->progress_at);
}

void progress_init(const struct judge *judge)
{
	watch_of(judge)->clock_ns = NEVER_NS;
	for (uint32_t i = 0; i < judge->scenario->step_count; i++)
		watch_of(judge)->has_corosync |= judge->scenario->steps[i].verb == VERB_START;
}

/* A node, or node_count for the quorum server. */
static uint32_t machine_of(const struct judge *judge, uint32_t program)
{
	const uint32_t node = instance_record(judge, program)->node;

	return node == NOBODY ? judge->scenario->node_count : node;
}

/* The commands of steps do not count. */
static bool is_running(const struct judge *judge, uint32_t program)
{
	return judge->scenario->programs[program].name && instance_lives(instance_record(judge, program));
}

static bool is_watched(const struct judge *judge, uint32_t program)
{
	return patterns_have_program(judge->scenario->progress->lines, judge->scenario->progress->count, program);
}

static uint64_t later_of(uint64_t one_ns, uint64_t other_ns)
{
	return one_ns > other_ns ? one_ns : other_ns;
}

/* ---- verdicts ---- */

static uint64_t silent_since_ns(const struct progress_watch *watch)
{
	return later_of(watch->clock_ns, watch->line_ns);
}

static bool is_overdue(const struct judge *judge)
{
	const uint64_t since_ns = silent_since_ns(watch_of(judge)), now_ns = judge->seen->time_ns;

	return now_ns > since_ns && now_ns - since_ns > judge->scenario->progress->every_ns;
}

/* Of the instances that should have printed a line: the one that has printed the last, or else the first. */
static uint32_t silent_program_plus_one(const struct judge *judge)
{
	const struct progress_watch *watch = watch_of(judge);

	if (watch->line_program_plus_one && watch->instances[watch->line_program_plus_one - 1].is_counted)
		return watch->line_program_plus_one;
	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		if (watch->instances[i].is_counted && is_watched(judge, i))
			return i + 1;
	return watch->line_program_plus_one;
}

static bool is_majority(const struct judge *judge)
{
	int32_t lead = 0;

	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		if (is_watched(judge, i))
			lead += watch_of(judge)->instances[i].is_counted ? 1 : -1;
	return lead > 0;
}

/* Reports a silence when it ends, because its length tells a slow recovery from none. */
static void end_silence(const struct judge *judge)
{
	const struct scenario *scenario = judge->scenario;
	const struct progress *progress = scenario->progress;
	struct progress_watch *watch = watch_of(judge);
	struct verdict verdict;

	if (watch->is_reported || !is_overdue(judge))
		return;
	watch->is_reported = 1;
	judge_expectation(judge, &verdict, EXPECTED_PROGRESS, progress->at, NOBODY, NOBODY);
	verdict_add_mode(&verdict, !watch->line_program_plus_one);
	verdict.time_ns = silent_since_ns(watch) + progress->every_ns;
	verdict.step = watch->due_step;
	verdict.programs[0] = silent_program_plus_one(judge);
	say(verdict.expected, "progress: at least every ");
	say_seconds(verdict.expected, progress->every_ns / SCENARIO_MS);
	for (uint32_t i = 0; i < progress->count; i++)
		say(verdict.expected, ", %s%s prints a line with " LINE_TEXT, i ? "or " : "",
		    range_name(scenario->programs, progress->lines[i].programs),
		    LINE_TEXT_ARGUMENTS(progress->lines[i].text));
	say(verdict.came, "none from ");
	say_seconds(verdict.came, silent_since_ns(watch) / SCENARIO_MS);
	say(verdict.came, " to ");
	say_seconds(verdict.came, judge->seen->time_ns / SCENARIO_MS);
	say(verdict.came, watch->line_program_plus_one ? "; the last one before:\n" : ", and none before");
	if (watch->line_program_plus_one)
		append_quote(verdict.came, judge, watch->line_program_plus_one - 1, watch->line_ns, watch->line);
	say(verdict.came, ";\nundisturbed and in a %s:", is_majority(judge) ? "majority" : "quorate partition");
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (watch->instances[i].is_counted && is_watched(judge, i))
			say(verdict.came, " %s%s", scenario->programs[i].name,
			    watch->instances[i].exit == EXIT_FAILED ? " (exited)" : "");
	if (!programs_failed_to_execute(judge))
		judge_tell(judge, &verdict);
}

static void set_clock(const struct judge *judge, uint64_t clock_ns)
{
	struct progress_watch *watch = watch_of(judge);
	const uint64_t now_ns = judge->seen->time_ns;

	end_silence(judge);
	watch->is_checked |=
		now_ns > watch->clock_ns && now_ns - watch->clock_ns >= judge->scenario->progress->every_ns;
	watch->clock_ns = clock_ns;
}

static void end_watch(const struct judge *judge)
{
	set_clock(judge, NEVER_NS);
	watch_of(judge)->is_over = 1;
	judge->check->expectations += watch_of(judge)->is_checked;
}

uint32_t progress_count(const struct scenario *scenario)
{
	return scenario->progress != NULL;
}

bool progress_was_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim)
{
	ALWAYS(number == 0 && watch_of(judge)->is_over);
	claim->at = judge->scenario->progress->at;
	say(claim->reason, "progress was not checked: its clock never ran for ");
	say_seconds(claim->reason, judge->scenario->progress->every_ns / SCENARIO_MS);
	claim->fix = "it runs while a settled, quorate partition has enough of each program's instances, and no "
		     "fault has touched them for 'every': wait longer, or lower 'every'";
	return watch_of(judge)->is_checked;
}

/* ---- partitions ---- */

static uint32_t count_machines(const struct judge *judge)
{
	return judge->scenario->node_count + scenario_has_server_programs(judge->scenario);
}

static enum path_state direction_state(const struct judge *judge, uint32_t from, uint32_t to)
{
	const struct network *usual = &judge->scenario->network;
	const struct network_way way = judge->view->way(judge->view->world, from, to);

	if (!way.is_open)
		return PATH_CUT;
	return way.loss_ppm > usual->loss_ppm || way.latency_ns > usual->latency_ns ? PATH_IMPAIRED : PATH_SOUND;
}

static enum path_state path_between(const struct judge *judge, uint32_t one, uint32_t other)
{
	const enum path_state there = one == other ? PATH_SOUND : direction_state(judge, one, other);

	return one == other || there == direction_state(judge, other, one) ? there : PATH_IMPAIRED;
}

static bool is_network_sound(const struct judge *judge)
{
	for (uint32_t machine = count_machines(judge); machine-- > 0;)
		for (uint32_t other = 0; other < machine; other++)
			if (path_between(judge, machine, other) != PATH_SOUND)
				return false;
	return !watch_of(judge)->has_link_fault;
}

static bool has_quorum(const struct seen_node *node)
{
	return node->up && !node->paused && node->quorate;
}

/* A partition is named by its first node. Where no corosync runs, the network alone defines it. */
static bool is_in_partition(const struct judge *judge, uint32_t first, uint32_t machine)
{
	if (watch_of(judge)->has_corosync && machine < judge->scenario->node_count)
		return set_has(judge_ring(judge, first), machine);
	return path_between(judge, first, machine) == PATH_SOUND;
}

static bool is_settled_partition(const struct judge *judge, uint32_t first)
{
	const uint32_t count = count_machines(judge);

	for (uint32_t member = 0; member < count; member++) {
		if (!is_in_partition(judge, first, member))
			continue;
		if (member < first)
			return false;
		if (watch_of(judge)->has_corosync && member < judge->scenario->node_count &&
		    (!has_quorum(judge_node(judge, member)) || judge_node(judge, member)->in_sync ||
		     !judge_same_ring(judge, first, member)))
			return false;
		for (uint32_t other = 0; other < count; other++)
			if (path_between(judge, member, other) == PATH_IMPAIRED ||
			    path_between(judge, member, other) != path_between(judge, first, other))
				return false;
	}
	return true;
}

static bool is_present(const struct judge *judge, uint32_t first, uint32_t program)
{
	return (is_running(judge, program) || watch_of(judge)->instances[program].exit == EXIT_FAILED) &&
	       is_in_partition(judge, first, machine_of(judge, program));
}

struct head_count { /* of the watched instances, or of those of one program */
	uint32_t present, missing;
	bool lacks_member; /* an instance is missing although its node is in the partition */
	bool uses_corosync, has_group;
};

static void count_instance(const struct judge *judge, uint32_t first, uint32_t program, struct head_count *heads)
{
	const struct instance_record *record = instance_record(judge, program);
	const uint32_t declared = judge->scenario->programs[program].node;

	if (is_present(judge, first, program)) {
		heads->present++;
		heads->uses_corosync |= record->causes.has_had_client;
		heads->has_group |= record->has_joined;
		return;
	}
	heads->missing++;
	heads->lacks_member |= declared >= judge->scenario->node_count || is_in_partition(judge, first, declared);
}

/*
 * A majority must always work. Where quorum has decided which side goes on, a half must work too, as with two_node. Less
 * than a half must work only if the program asks corosync, because it may otherwise count a majority of its own. Quorum
 * says nothing about an instance that has died on a member; only a process group reports that.
 */
static bool are_enough(const struct judge *judge, const struct head_count *heads)
{
	if (heads->present > heads->missing)
		return true;
	if (!watch_of(judge)->has_corosync || !heads->present)
		return false;
	if (heads->present == heads->missing)
		return !heads->lacks_member || heads->has_group;
	return !heads->lacks_member && heads->uses_corosync;
}

static bool has_enough_instances(const struct judge *judge, uint32_t first)
{
	const struct scenario_program *programs = judge->scenario->programs;
	const uint32_t count = judge->scenario->program_count;
	struct head_count watched = {0}, of_program = {0};
	bool is_needed = false;

	for (uint32_t i = 0; i < count; i++) {
		if (is_watched(judge, i))
			count_instance(judge, first, i, &watched);
		if (is_running(judge, i) || watch_of(judge)->instances[i].exit != EXIT_FINISHED) {
			count_instance(judge, first, i, &of_program);
			is_needed |= !is_watched(judge, i);
		}
		if (i + 1 < count && programs[i].instance_of &&
		    programs[i + 1].instance_of == programs[i].instance_of)
			continue;
		if (is_needed && !are_enough(judge, &of_program))
			return false;
		of_program = (struct head_count){0};
		is_needed = false;
	}
	return are_enough(judge, &watched);
}

/* ---- faults ---- */

static void reset_clock(const struct judge *judge, uint64_t delay_ns)
{
	watch_of(judge)->reset_ns = later_of(watch_of(judge)->reset_ns, judge->seen->time_ns + delay_ns);
}

static void touch(const struct judge *judge, uint32_t program)
{
	watch_of(judge)->instances[program].calm_ns = judge->seen->time_ns + judge->scenario->progress->every_ns;
}

/* NOBODY: all machines. */
static void touch_machine(const struct judge *judge, uint32_t machine)
{
	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		if (is_running(judge, i) && (machine == NOBODY || machine_of(judge, i) == machine))
			touch(judge, i);
}

/* A fault that lasts touches an instance until it ends. */
static void follow_lasting_faults(const struct judge *judge, uint32_t program)
{
	struct progress_instance *instance = &watch_of(judge)->instances[program];
	const uint32_t machine = machine_of(judge, program);
	uint8_t *had_quorum = (uint8_t *)&watch_of(judge)->instances[judge->scenario->program_count] + machine;
	const bool is_quorate = machine < judge->scenario->node_count && has_quorum(judge_node(judge, machine));
	const bool is_disturbed = instance_faults(judge, program) || (*had_quorum && !is_quorate);

	*had_quorum |= is_quorate;
	if (is_disturbed || instance->is_disturbed)
		touch(judge, program);
	instance->is_disturbed = is_disturbed;
}

static bool restores_link(const struct judge *judge, const struct step *step, const struct step *fault)
{
	if (!fault || step->link_has_number != fault->link_has_number || step->link_number != fault->link_number ||
	    fault->link_has_up > step->link_has_up || fault->link_has_mtu > step->link_has_mtu ||
	    fault->link_has_loss > step->link_has_loss || fault->link_has_latency > step->link_has_latency)
		return false;
	for (uint32_t i = 0, count = judge->scenario->node_count; i <= count; i++)
		for (uint32_t k = 0; k <= count; k++) {
			const uint32_t from = i < count ? i : SERVER_INDEX, to = k < count ? k : SERVER_INDEX;

			if (link_has_way(fault, from, to) && !link_has_way(step, from, to))
				return false;
		}
	return true;
}

/* For a step whose effect world_view.way does not show. */
static void apply_hidden_link(const struct judge *judge, const struct step *step)
{
	const struct network *usual = &judge->scenario->network;
	struct progress_watch *watch = watch_of(judge);
	const bool impairs = step->link_mtu || (step->link_has_up && !step->link_up) ||
			     step->link_loss_ppm > usual->loss_ppm || step->link_latency_ns > usual->latency_ns;

	reset_clock(judge, step->for_ns + judge->scenario->progress->every_ns);
	if (step->for_ns)
		return;
	if (impairs) {
		watch->link_step = watch->has_link_fault ? NOBODY : judge->seen->step;
		watch->has_link_fault = watch->has_network_fault = 1;
	} else if (watch->has_link_fault && restores_link(judge, step, judge_step(judge, watch->link_step))) {
		watch->has_link_fault = 0;
	}
}

static void apply_step(const struct judge *judge, const struct step *step)
{
	struct progress_watch *watch = watch_of(judge);
	const uint32_t server = judge->scenario->node_count;

	if (!step_is_fault(step))
		return;
	reset_clock(judge, 0);
	if (step->server && step->freezes) /* the end of that is not observed */
		reset_clock(judge, step->for_ns + judge->scenario->progress->every_ns);
	for (uint32_t i = 0; i < step->nodes.count; i++)
		touch_machine(judge, step->nodes.index[i]);
	if (step->server && step->verb != VERB_PARTITION)
		touch_machine(judge, server);
	for (uint32_t i = 0; i < step_programs(step).count; i++)
		touch(judge, step->program + i);
	if (step->verb == VERB_LINK && (step->link_has_mtu || step->link_has_number || step->server))
		apply_hidden_link(judge, step);
	if (step->verb == VERB_HEAL)
		watch->has_link_fault = 0;
}

/* A clean cut leaves the majority untouched. But when connections come back, their timers have backed off. */
static void note_network(const struct judge *judge)
{
	if (watch_of(judge)->has_network_fault)
		touch_machine(judge, NOBODY);
	watch_of(judge)->has_network_fault = !is_network_sound(judge);
}

/* ---- instances ---- */

static void note_start(const struct judge *judge, uint32_t program)
{
	struct progress_instance *instance = &watch_of(judge)->instances[program];
	const bool recovers = instance->exit == EXIT_EXCUSED;

	*instance = (struct progress_instance){0};
	if (recovers)
		touch(judge, program);
}

static bool is_exit_excused(const struct judge *judge, uint32_t program)
{
	const struct progress_instance *instance = &watch_of(judge)->instances[program];
	const struct instance_record *record = instance_record(judge, program);
	const struct step *step = judge_step(judge, judge->seen->step);
	const bool is_killed = record->status == 128 + SIGKILL;

	if (record->is_terminated || record->has_lost_power || instance->is_disturbed ||
	    watch_of(judge)->has_link_fault || (instance->calm_ns && judge->seen->time_ns <= instance->calm_ns))
		return true;
	if (watch_of(judge)->has_network_fault && !instance->is_counted)
		return true;
	/* The memory limit, or a step's command, may have killed it. */
	return (is_killed && judge->scenario->memory_bytes) ||
	       ((is_killed || record->status == 128 + SIGTERM) && step && step->verb == VERB_RUN);
}

/* Any program may finish its work, except a watched daemon. */
static enum exit_verdict classify_exit(const struct judge *judge, uint32_t program)
{
	if (is_exit_excused(judge, program))
		return EXIT_EXCUSED;
	if (!instance_record(judge, program)->status &&
	    !(judge->scenario->programs[program].boots && is_watched(judge, program)))
		return EXIT_FINISHED;
	return EXIT_FAILED;
}

static void note_line(const struct judge *judge)
{
	const struct progress *progress = judge->scenario->progress;
	struct progress_watch *watch = watch_of(judge);

	for (uint32_t i = 0; i < progress->count; i++) {
		if (!line_pattern_matches(&progress->lines[i], judge->seen))
			continue;
		end_silence(judge);
		watch->line_ns = judge->seen->time_ns;
		watch->line_program_plus_one = (uint32_t)judge->seen->context + 1;
		copy_quote(watch->line, sizeof watch->line, judge->seen->text, progress->lines[i].text);
	}
}

/* ---- the clock ---- */

/* A program that does not use corosync also depends on the instances outside the partition that it can reach. */
static uint64_t excused_until_ns(const struct judge *judge, uint32_t first, uint32_t program)
{
	const struct progress_instance *instance = &watch_of(judge)->instances[program];

	if (is_present(judge, first, program))
		return instance->is_disturbed ? NEVER_NS : instance->calm_ns;
	return is_running(judge, program) && instance_faults(judge, program) & (FAULTS_OF_DISK | FAULT_DRIFT) &&
			       path_between(judge, first, machine_of(judge, program)) == PATH_SOUND
		       ? NEVER_NS
		       : 0;
}

static void review_clock(const struct judge *judge)
{
	const struct scenario *scenario = judge->scenario;
	struct progress_watch *watch = watch_of(judge);
	uint64_t earliest_ns = watch->reset_ns;
	uint32_t first = 0;

	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (is_running(judge, i))
			follow_lasting_faults(judge, i);
	while (first < scenario->node_count &&
	       !(is_settled_partition(judge, first) && has_enough_instances(judge, first)))
		first++;
	if (first == scenario->node_count || watch->has_link_fault)
		earliest_ns = NEVER_NS;
	for (uint32_t i = 0; i < scenario->program_count && earliest_ns != NEVER_NS; i++)
		earliest_ns = later_of(earliest_ns, excused_until_ns(judge, first, i));
	if (earliest_ns > watch->clock_ns || watch->clock_ns > judge->seen->time_ns)
		set_clock(judge, later_of(earliest_ns, judge->seen->time_ns));
	for (uint32_t i = 0; i < scenario->program_count; i++)
		watch->instances[i].is_counted = earliest_ns != NEVER_NS && is_present(judge, first, i);
}

/* False: the observation cannot start or stop the clock. */
static bool note_instance(const struct judge *judge, uint32_t program)
{
	struct progress_instance *instance = &watch_of(judge)->instances[program];

	if (!judge->scenario->programs[program].name)
		return false;
	if (judge->seen->kind == OBSERVE_PROGRAM_LINE)
		note_line(judge);
	if (judge->seen->kind == OBSERVE_PROGRAM_STARTED)
		note_start(judge, program);
	if (observed_life_changes(judge) & LIFE_ENDS)
		instance->exit = classify_exit(judge, program);
	return observed_life_changes(judge) & (LIFE_STARTS | LIFE_ENDS);
}

/* The same. */
static bool note_cluster(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	if (seen->kind == OBSERVE_STEP_BEGIN)
		apply_step(judge, judge_step(judge, seen->step));
	if (seen->kind == OBSERVE_REACH)
		note_network(judge);
	if (seen->kind == OBSERVE_FAULT)
		touch_machine(judge, judge->scenario->clients[seen->client].node);
	if (seen->kind == OBSERVE_REACH || seen->kind == OBSERVE_RING)
		reset_clock(judge, 0);
	if (seen->kind == OBSERVE_REQUEST && request_is_injected(seen->data)) {
		touch_machine(judge, seen->node);
		return true;
	}
	if (seen->kind == OBSERVE_LOG)
		return is_freeze_or_thaw(seen);
	return seen->kind <= OBSERVE_PRIMARY || seen->kind == OBSERVE_FAULT || seen->kind == OBSERVE_POWER_LOST;
}

void progress_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct progress_watch *watch = watch_of(judge);

	if (watch->is_over)
		return;
	if (!is_overdue(judge))
		watch->due_step = seen->step;
	if (programs_are_ending(judge) || seen->kind == OBSERVE_RUN_END)
		end_watch(judge);
	else if (is_about_instance(seen) ? note_instance(judge, (uint32_t)seen->context) : note_cluster(judge))
		review_clock(judge);
}
