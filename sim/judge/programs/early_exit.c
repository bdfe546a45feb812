#include "sim/judge/programs/early_exit.h"

#include "sim/base/ensure.h"
#include "sim/judge/programs/client_rules.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/scenario/program_faults.h"

enum exit_kind { EXITS, RESETS_NODE, LOSES_CLIENTS };

struct exit_watch {
	uint64_t reason_ns; /* when it last had a reason to exit; 0: never */
	uint8_t has_connected;
	uint8_t has_dead_handle; /* calls with it fail unobserved, however much later */
	uint8_t is_gone_early; /* its connected processes have exited without a reason; a supervisor may start others */
	uint8_t is_over;
	uint8_t reserved[4];
};

size_t early_exit_size(const struct scenario *scenario)
{
	return scenario_has_client_rules(scenario) && !scenario->daemons
		       ? scenario->program_count * sizeof(struct exit_watch)
		       : 0;
}

/* A program may count the members of a new ring itself, before the sync has ended. */
static bool is_losing_majority(const struct judge *judge, uint32_t node)
{
	uint64_t votes = 0;

	for (uint32_t i = 0; i < judge->check->node_count; i++)
		votes += set_has(judge_ring(judge, node), i) ? judge_node(judge, i)->file.votes : 0;
	return judge_node(judge, node)->in_sync && 2 * votes <= judge_node(judge, node)->file.expected_votes;
}

static bool has_reason_to_exit(const struct judge *judge, uint32_t program, const struct exit_watch *watch)
{
	const struct scenario_program *declared = &judge->scenario->programs[program];
	const struct instance_record *record = instance_record(judge, program);

	return !watch->has_connected || watch->has_dead_handle || record->is_terminated || record->has_violation ||
	       !judge_node(judge, declared->node)->quorate || is_losing_majority(judge, declared->node) ||
	       (watch->reason_ns && judge->seen->time_ns <= watch->reason_ns + declared->grace_ns + RETRY_SLACK_NS) ||
	       program_status_is_checked(judge, program);
}

static void end_watch(const struct judge *judge, uint32_t program, struct exit_watch *watch, enum exit_kind kind,
		      bool is_early)
{
	const struct scenario_program *declared = &judge->scenario->programs[program];
	struct verdict verdict;

	ALWAYS(!watch->is_over);
	watch->is_over = 1;
	judge->check->evidence.exits++;
	if (!is_early || !judge_warning(judge, &verdict, WARNING_EARLY_EXIT, declared->at))
		return;
	instance_record(judge, program)->has_violation = 1;
	verdict.node = declared->node;
	verdict.programs[0] = program + 1;
	if (kind == LOSES_CLIENTS)
		say(verdict.came, "each process of %s that had connected has exited", declared->name);
	else if (kind == RESETS_NODE)
		say(verdict.came, "%s reset its node", declared->name);
	else if (judge->seen->kind == OBSERVE_PROGRAM_ENDED)
		say(verdict.came, "%s exited with status %u", declared->name, (uint32_t)judge->seen->number);
	else
		say(verdict.came, "the last process of %s exited", declared->name);
	say(verdict.came, ", although corosync ran, its node had quorum, and no call had failed");
	program_say_last_lines(verdict.came, judge, program);
	warning_report(
		judge, &verdict,
		"nothing after this was tested: a correct client keeps running through a change of membership");
}

static bool is_reason(const struct judge *judge, uint32_t program)
{
	const struct observation *seen = judge->seen;
	const uint32_t home = judge->scenario->programs[program].node;
	const struct seen_node *node = judge_node(judge, home);
	const struct step *step = judge_step(judge, seen->step);

	if (!node->up || node->paused || instance_is_held(judge, program) ||
	    instance_faults(judge, program) & (FAULT_FULL_DISK | FAULT_DISK_ERROR))
		return true;
	if (seen->kind == OBSERVE_REQUEST)
		return seen->context == program &&
		       ((const struct request_event *)seen->data)->phase == REQUEST_FAILED;
	if (seen->kind == OBSERVE_REPLY)
		return seen->program_plus_one == program + 1 && is_call_failure((int)seen->number);
	if (seen->kind == OBSERVE_PRIMARY)
		return seen->node == home && node->quorate && !seen->number;
	/* corosync may ask its clients before it stops. */
	return seen->kind == OBSERVE_STEP_BEGIN && step && (step->verb == VERB_STOP || step->verb == VERB_RESTART) &&
	       index_list_has(&step->nodes, home);
}

static void follow_exit(const struct judge *judge, uint32_t program, struct exit_watch *watch)
{
	const struct observation *seen = judge->seen;
	const struct scenario_program *declared = &judge->scenario->programs[program];
	const struct instance_record *record = instance_record(judge, program);

	if (watch->is_over || !instance_lives(record))
		return;
	if (is_reason(judge, program))
		watch->reason_ns = seen->time_ns;
	watch->has_dead_handle |= seen->kind == OBSERVE_NODE_DOWN && seen->node == declared->node;
	if (seen->kind == OBSERVE_REPLY && seen->program_plus_one == program + 1 && seen->verb == VERB_INITIALIZE) {
		watch->has_connected = 1;
		watch->has_dead_handle = 0;
	}
	if (record->is_gone && instance_has_lost_clients(judge, program) &&
	    seen->time_ns > record->gone_ns + declared->grace_ns + RETRY_SLACK_NS)
		end_watch(judge, program, watch, LOSES_CLIENTS,
			  watch->is_gone_early && !instance_is_held(judge, program));
	else if (seen->kind == OBSERVE_FENCED && seen->node == declared->node && seen->number != POWER_ON)
		end_watch(judge, program, watch, RESETS_NODE,
			  !judge->scenario->pacemaker && !has_reason_to_exit(judge, program, watch));
}

/* NULL: the program is not watched. */
static struct exit_watch *exit_watch(const struct judge *judge, uint32_t program)
{
	const struct scenario_program *declared = &judge->scenario->programs[program];

	if (!declared->grace_ns || declared->node >= judge->check->node_count || programs_are_ending(judge))
		return NULL;
	return (struct exit_watch *)(void *)((char *)judge->check + judge->check->early_exit_at) + program;
}

void early_exit_observe(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		struct exit_watch *watch = exit_watch(judge, i);

		if (watch)
			follow_exit(judge, i, watch);
	}
}

void early_exit_follow_instance(const struct judge *judge)
{
	const uint32_t program = (uint32_t)judge->seen->context, changes = observed_life_changes(judge);
	struct exit_watch *watch = exit_watch(judge, program);

	if (watch && changes & LIFE_STARTS)
		*watch = (struct exit_watch){0};
	if (!watch || watch->is_over)
		return;
	if (changes & LIFE_LOSES_CLIENTS)
		watch->is_gone_early = !has_reason_to_exit(judge, program, watch);
	if (changes & LIFE_ENDS)
		end_watch(judge, program, watch, EXITS, !has_reason_to_exit(judge, program, watch));
}
