#include "sim/judge/programs/early_exit.h"

#include "sim/base/ensure.h"
#include "sim/judge/programs/client_rules.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/uncaught_errors.h"
#include "sim/scenario/program_faults.h"

enum exit_kind { EXITS, RESETS_NODE, LOSES_CLIENTS };

struct exit_watch {
	uint64_t sync_ns;  /* when its node was last in a sync; it reports its quorum later in that instant */
	char warning[512]; /* that waits for the end of a sync */
	struct uncaught_error error;
	uint8_t awaits_sync;   /* so does is_gone_early */
	uint8_t is_counted;    /* as a run with an exit */
	uint8_t is_gone_early; /* its connected processes have exited without a reason; a supervisor may start others */
	uint8_t is_over;
	uint8_t reserved[4];
};

size_t early_exit_size(const struct scenario *scenario)
{
	if (!scenario_has_client_rules(scenario) && !scenario->quorum_need_count && !scenario->role_count)
		return 0;
	return scenario->program_count * sizeof(struct exit_watch);
}

static bool lacks_reason(const struct judge *judge, uint32_t program)
{
	return instance_end_reason(judge, program) == END_WITHOUT_REASON;
}

static void warn_of_exit(const struct judge *judge, uint32_t program, const char *what, const char *advice)
{
	const struct scenario_program *declared = &judge->scenario->programs[program];
	struct verdict verdict;

	if (!judge_warning(judge, &verdict, WARNING_EARLY_EXIT, declared->at))
		return;
	instance_record(judge, program)->has_violation = 1;
	verdict.node = declared->node;
	verdict.programs[0] = program + 1;
	say_text(verdict.came, what);
	warning_report(judge, &verdict, advice);
}

static void report_exit(const struct judge *judge, uint32_t program, struct exit_watch *watch)
{
	if (*watch->warning)
		warn_of_exit(
			judge, program, watch->warning,
			!instance_record(judge, program)->causes.has_connected
				? "it has failed to start again: a correct daemon ignores the lock and pid files of "
				  "an instance that was killed"
				: "nothing after this was tested: a correct client keeps running through a change of "
				  "membership");
	*watch->warning = '\0';
}

/* A program may count the members of a new ring itself. The node decides at the end of the sync whether it was right. */
static void follow_sync(const struct judge *judge, uint32_t program, struct exit_watch *watch)
{
	const struct seen_node *node = judge_node(judge, judge->scenario->programs[program].node);

	if (!node->up || !node->quorate) {
		watch->is_gone_early &= !watch->awaits_sync;
		*watch->warning = '\0';
	}
	if (node->in_sync)
		watch->sync_ns = judge->seen->time_ns;
	if (node->in_sync || (watch->sync_ns == judge->seen->time_ns && judge->seen->kind != OBSERVE_STEP_END))
		return;
	watch->awaits_sync = 0;
	report_exit(judge, program, watch);
}

/* A node that resets itself never ends its sync. It would have kept quorum if the members reach its own threshold. */
static bool would_keep_quorum(const struct judge *judge, uint32_t node)
{
	struct vq_info info = {0};
	uint64_t votes = 0;

	for (uint32_t i = 0; i < judge->check->node_count; i++)
		if (set_has(judge_ring(judge, node), i) &&
		    judge->view->getinfo(judge->view->world, node, judge_id(judge, i), &info) == VQ_OK)
			votes += info.node_votes;
	return !judge_node(judge, node)->in_sync || votes >= info.quorum;
}

static void count_exit(const struct judge *judge, const struct instance_record *record, struct exit_watch *watch)
{
	judge->check->evidence.exits += !watch->is_counted && !record->is_terminated && !record->has_looped;
	watch->is_counted = 1;
}

static void complete_warning(const struct judge *judge, uint32_t program, struct exit_watch *watch)
{
	say(watch->warning, ", although corosync ran, its node had quorum, and no call had failed");
	program_say_last_lines(watch->warning, judge, program);
}

/* The instance may live on, and a supervisor may replace the process. */
static void note_lost_daemon(const struct judge *judge, uint32_t program, struct exit_watch *watch,
			     const struct process_end *end)
{
	count_exit(judge, instance_record(judge, program), watch);
	if (*watch->warning || end->status == PROCESS_STATUS_UNKNOWN ||
	    end_reason(judge, program, end) != END_WITHOUT_REASON)
		return;
	say(watch->warning, "the process '%s' of %s exited with status %u", end->name,
	    judge->scenario->programs[program].name, end->status);
	complete_warning(judge, program, watch);
	watch->sync_ns = judge->seen->time_ns; /* the instance may end in this instant too */
}

static void end_watch(const struct judge *judge, uint32_t program, struct exit_watch *watch, enum exit_kind kind,
		      bool is_early)
{
	const char *name = judge->scenario->programs[program].name;
	const struct instance_record *record = instance_record(judge, program);

	ALWAYS(!watch->is_over);
	watch->is_over = 1;
	if (judge->scenario->programs[program].grace_ns)
		count_exit(judge, record, watch);
	if (is_early || (kind == EXITS && record->first_status)) /* a wrapper has passed its client's failure on */
		*watch->warning = '\0';
	if (!is_early)
		return;
	if (kind == LOSES_CLIENTS)
		say(watch->warning, "each process of %s that had connected has exited", name);
	else if (kind == RESETS_NODE)
		say(watch->warning, "%s reset its node%s%s%s", name, *judge->seen->text ? " (" : "",
		    judge->seen->text, *judge->seen->text ? ")" : "");
	else if (record->has_detached)
		say(watch->warning, "the last process of %s exited", name);
	else
		say(watch->warning, "%s exited with status %u", name, record->status);
	complete_warning(judge, program, watch);
	if (kind == RESETS_NODE && !judge->scenario->daemons && would_keep_quorum(judge, record->node))
		report_exit(judge, program, watch);
	if (judge->scenario->daemons) /* the checker may hear of its reason later in this instant */
		watch->sync_ns = judge->seen->time_ns;
	follow_sync(judge, program, watch);
}

static void follow_errors(const struct judge *judge, uint32_t program, struct exit_watch *watch)
{
	const char *error = uncaught_error_follow(&watch->error, judge->seen);
	char what[512] = "";

	if (!error || !instance_calls_are_observed(judge, program) ||
	    instance_end_reason(judge, program) <= END_AFTER_ERROR)
		return;
	say(what,
	    "%s had %s, although corosync ran, and no call had failed:", judge->scenario->programs[program].name,
	    error);
	for (uint32_t i = 0; i < 2 && *watch->error.quotes[i]; i++)
		say(what, "\n\"%s\"", watch->error.quotes[i]);
	warn_of_exit(judge, program, what, "a correct client handles each state of the cluster, or exits on purpose");
}

static void follow_exit(const struct judge *judge, uint32_t program, struct exit_watch *watch)
{
	const struct observation *seen = judge->seen;
	const struct scenario_program *declared = &judge->scenario->programs[program];
	const struct instance_record *record = instance_record(judge, program);

	follow_sync(judge, program, watch);
	if (watch->is_over || !instance_lives(record) || !declared->grace_ns)
		return;
	/* During an outage, a script's tool may fail before it tries to connect. */
	if (record->is_gone && instance_has_lost_clients(judge, program) &&
	    seen->time_ns > (record->gone_ns > record->causes.error_ns ? record->gone_ns : record->causes.error_ns) +
				    declared->grace_ns + RETRY_SLACK_NS)
		end_watch(judge, program, watch, LOSES_CLIENTS,
			  watch->is_gone_early && !instance_is_held(judge, program));
	else if (seen->kind == OBSERVE_FENCED && seen->node == declared->node && seen->number != POWER_ON)
		end_watch(judge, program, watch, RESETS_NODE,
			  !judge->scenario->pacemaker && lacks_reason(judge, program));
}

/* NULL: the program is not watched. */
static struct exit_watch *exit_watch(const struct judge *judge, uint32_t program)
{
	const struct scenario_program *declared = &judge->scenario->programs[program];

	if (!(declared->grace_ns || is_role_daemon(judge->scenario, program)) ||
	    declared->node >= judge->check->node_count || programs_are_ending(judge))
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

/* A status other than 0 has a warning of its own, unless the scenario accepts that. True: the exit has been handled. */
static bool follow_role_daemon(const struct judge *judge, uint32_t program, struct exit_watch *watch)
{
	const struct scenario_program *declared = &judge->scenario->programs[program];
	const struct instance_record *record = instance_record(judge, program);
	char what[512] = "";

	if (!(record->changes & LIFE_ENDS) || !is_role_daemon(judge->scenario, program) ||
	    (declared->grace_ns && (record->causes.has_had_client || record->causes.has_connected_before)) ||
	    (record->status && !declared->grace_ns &&
	     !warning_is_accepted(judge->scenario, warning_of_status(record->status))) ||
	    !role_daemon_lacks_reason(judge, program))
		return !declared->grace_ns;
	if (record->causes.has_had_client) {
		end_watch(judge, program, watch, EXITS, true);
		return true;
	}
	say(what, "%s exited with status %u, and had never connected to corosync", declared->name, record->status);
	program_say_last_lines(what, judge, program);
	warn_of_exit(judge, program, what,
		     "a program that is not running cannot violate its role: see why it exits with -v, or expect its "
		     "status with 'exit'");
	end_watch(judge, program, watch, EXITS, false);
	return true;
}

void early_exit_follow_instance(const struct judge *judge)
{
	const uint32_t program = (uint32_t)judge->seen->context, changes = observed_life_changes(judge);
	struct exit_watch *watch = exit_watch(judge, program);

	if (watch && changes & LIFE_STARTS)
		*watch = (struct exit_watch){0};
	if (!watch || watch->is_over || follow_role_daemon(judge, program, watch))
		return;
	follow_errors(judge, program, watch);
	if (changes & LIFE_LOSES_CLIENTS) {
		watch->is_gone_early = lacks_reason(judge, program);
		watch->awaits_sync = 1;
	}
	if (changes & LIFE_ENDS)
		end_watch(judge, program, watch, EXITS, lacks_reason(judge, program));
	else if (changes & LIFE_FAILS && !instance_record(judge, program)->failure.is_of_first)
		note_lost_daemon(judge, program, watch, &instance_record(judge, program)->failure);
	else if (changes & LIFE_QUITS)
		note_lost_daemon(judge, program, watch, &instance_record(judge, program)->quit);
}
