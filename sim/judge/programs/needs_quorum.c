/*
 * A role has two directions:
 *
 * 1. No instance takes it before it can have learnt of quorum, or holds it for longer than `release_within` after a loss.
 *    Until then it may even take the role, because the answer on which it acts may just have become stale. But it must not
 *    do that once it has read of the loss.
 * 2. With `resumes`, some instance holds it when the cluster has been complete and undisturbed for `within`. From then on,
 *    it is never vacant for that long.
 */
#include "sim/judge/programs/needs_quorum.h"

#include <sys/param.h>

#include "sim/base/ensure.h"
#include "sim/judge/current_state.h"
#include "sim/judge/programs/call_gaps.h"
#include "sim/judge/programs/client_rules.h"
#include "sim/judge/programs/fault_steps.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/quorum_readings.h"

#define REAL_LAG_NS (1000 * SCENARIO_MS) /* a program may hear from a real daemon before the checker does */
#define READING_LAG_NS \
	(100 * SCENARIO_MS) /* another thread may have decided to take the role just before a reading */

enum need_failure {
	KEEPS_WITHOUT_QUORUM,
	KEEPS_WITHOUT_COROSYNC,
	TAKES_WITHOUT_QUORUM,
	TAKES_BEFORE_QUORUM,
	TAKES_KNOWINGLY,
};

struct need_holder {
	struct role_hold hold;          /* with the line by which it has taken the role */
	uint64_t quorate_ns;            /* the last moment at which its node had quorum, or a fault held it */
	uint64_t lost_ns;               /* the last moment at which its node had quorum */
	uint64_t suspect_ns;            /* when it took the role without quorum */
	int32_t drift_ppm, slowest_ppm; /* of its node's clock: now, and since the node last had quorum */
	uint32_t quorate_boot;          /* the last start of its corosync that had quorum */
	uint32_t suspicion; /* 1 + the need_failure of that claim, until quorum comes or it is reported; 0: none */
	uint8_t has_held, is_reported;
	uint8_t node_had_quorum;
	uint8_t could_see_quorum; /* since it started, or connected to a new corosync */
	uint8_t has_early_quorum; /* getinfo has reported quorum in the current sync, as it does with a device */
	uint8_t is_exposed;       /* it has held the role in the step that took quorum away, or since */
	uint8_t reserved[2];
};

struct need_watch {            /* of one entry of `needs_quorum` */
	uint64_t disturbed_ns; /* the last moment at which the cluster was incomplete, or there was a fault */
	uint64_t held_ns;      /* likewise at which the role was held, after `within` had passed since then */
	uint64_t changed_ns;   /* of the last fault or new ring */
	uint64_t seen_ns;      /* of the previous observation */
	uint8_t loss_was_due, resume_was_due, reported_kinds;
	uint8_t reserved[5];
	struct need_holder holders[]; /* by program */
};

static size_t watch_size(const struct scenario *scenario)
{
	return sizeof(struct need_watch) + scenario->program_count * sizeof(struct need_holder);
}

size_t needs_quorum_size(const struct scenario *scenario)
{
	return scenario->quorum_need_count * watch_size(scenario);
}

static struct need_watch *need_watch(const struct judge *judge, const struct quorum_need *need)
{
	const size_t number = (size_t)(need - judge->scenario->quorum_needs);

	ALWAYS(number < judge->scenario->quorum_need_count);
	return (void *)((char *)judge->check + judge->check->needs_quorum_at + number * watch_size(judge->scenario));
}

/* ---- giving the role up ---- */

uint64_t quorum_role_release_ns(const struct judge *judge, const struct quorum_need *need, uint32_t program)
{
	return duration_with_drift(need->release_within_ns,
				   MIN(need_watch(judge, need)->holders[program].slowest_ppm, 0));
}

/* An injected error starts the time again. But a program whose calls keep failing must give up after `within`. */
static uint64_t release_deadline_ns(const struct judge *judge, const struct quorum_need *need, uint32_t program)
{
	const uint64_t since_ns = need_watch(judge, need)->holders[program].quorate_ns;
	const uint64_t release_ns = quorum_role_release_ns(judge, need, program);

	return MIN(MAX(since_ns, instance_error_ns(judge, program)) + release_ns,
		   since_ns + MAX(release_ns, need->within_ns));
}

static void describe_knowing_claim(const struct judge *judge, struct verdict *verdict, const struct quorum_need *need,
				   uint32_t program)
{
	say(verdict->expected, "does not print ");
	append_texts(verdict->expected, need->role.from);
	say(verdict->expected, " once it knows that its node has no quorum");
	say(verdict->came, "it takes the role, although it ");
	say_first_reading(verdict->came, quorum_reading_of(judge, program));
}

static void describe_late_role(struct verdict *verdict, const struct quorum_need *need,
			       const struct need_holder *holder, enum need_failure failure, bool has_corosync)
{
	say(verdict->expected, "%s", need->role.until.count ? "prints " : "exits");
	append_texts(verdict->expected, need->role.until);
	say(verdict->expected, "%s within ", need->role.until.count ? ", or exits," : "");
	say_seconds(verdict->expected, need->release_within_ns / SCENARIO_MS);
	say(verdict->expected, " after losing quorum or corosync");
	say(verdict->came, "it %s the role, although its node has had no %s since ",
	    failure == TAKES_WITHOUT_QUORUM ? "takes" : "keeps", has_corosync ? "quorum" : "corosync");
	say_seconds(verdict->came, holder->lost_ns / SCENARIO_MS);
}

static void report_need(const struct judge *judge, const struct quorum_need *need, uint32_t program,
			enum need_failure failure)
{
	struct need_holder *holder = &need_watch(judge, need)->holders[program];
	const uint32_t node = judge->scenario->programs[program].node;
	struct verdict verdict;

	ALWAYS(holder->has_held);
	if (holder->is_reported)
		return;
	holder->is_reported = 1;
	need_watch(judge, need)->loss_was_due |= failure == TAKES_KNOWINGLY;
	judge_expectation(judge, &verdict, EXPECTED_NEEDS_QUORUM, need->role.at, node, NOBODY);
	verdict_add_mode(&verdict, failure);
	verdict.violated_ns = holder->suspicion ? holder->suspect_ns : release_deadline_ns(judge, need, program);
	verdict.has_late_role =
		holder->could_see_quorum && holder->hold.claimed_ns > holder->lost_ns + ROLE_TIMER_MIN_NS;
	say(verdict.expected, "needs_quorum: %s ", judge->scenario->programs[program].name);
	if (failure == TAKES_BEFORE_QUORUM) {
		say(verdict.expected, "waits for quorum before it prints ");
		append_texts(verdict.expected, need->role.from);
		say(verdict.came, "it takes the role, although its node has %s",
		    !holder->node_had_quorum ? "never had quorum"
		    : holder->quorate_boot != judge_node(judge, node)->boot
			    ? "had no quorum since corosync restarted"
			    : "had no quorum since the program started");
	} else if (failure == TAKES_KNOWINGLY) {
		describe_knowing_claim(judge, &verdict, need, program);
	} else {
		describe_late_role(&verdict, need, holder, failure, judge_node(judge, node)->up);
	}
	say(verdict.came, ":\n");
	append_quote(verdict.came, judge, program, holder->hold.claimed_ns, holder->hold.line);
	(void)snprintf(
		verdict.why, sizeof verdict.why, "a correct client %s",
		failure == KEEPS_WITHOUT_COROSYNC
			? "treats a failed query, and any error of dispatch but CS_ERR_TRY_AGAIN, as the loss "
			  "of quorum"
		: failure == TAKES_KNOWINGLY
			? "withdraws a pending claim when it loses quorum or corosync, or checks again just before "
			  "it takes the role"
			: "acts only while the latest quorum callback or query says that its node is quorate");
	role_explain_longer_word(judge, &need->role, &verdict);
	client_violation_report(judge, program, &verdict);
}

static void give_up(const struct judge *judge, struct need_holder *holder, uint64_t time_ns)
{
	uint64_t *slowest_ns = &judge->check->evidence.slowest_release_ns;

	if (holder->hold.is_held && holder->node_had_quorum && !holder->is_reported &&
	    time_ns > holder->quorate_ns + *slowest_ns)
		*slowest_ns = time_ns - holder->quorate_ns;
	holder->hold.is_held = 0;
}

static bool may_assume_quorum(const struct seen_node *node, const struct need_holder *holder)
{
	return node->up && (node->quorate || holder->has_early_quorum);
}

bool quorum_role_has_quorum(const struct judge *judge, const struct quorum_need *need, uint32_t program)
{
	return may_assume_quorum(judge_node(judge, judge->scenario->programs[program].node),
				 &need_watch(judge, need)->holders[program]);
}

static void follow_drift(const struct judge *judge, uint32_t node, struct need_holder *holder, bool has_quorum)
{
	const struct step *step =
		judge->seen->kind == OBSERVE_STEP_BEGIN ? judge_step(judge, judge->seen->step) : NULL;

	if (step && step->clock.has_drift && index_list_has(&step->nodes, node))
		holder->drift_ppm = step->clock.drift_ppm;
	holder->slowest_ppm = has_quorum ? holder->drift_ppm : MIN(holder->slowest_ppm, holder->drift_ppm);
}

static void follow_quorum(const struct judge *judge, uint32_t program, struct need_holder *holder)
{
	const struct observation *seen = judge->seen;
	const uint32_t home = judge->scenario->programs[program].node;
	const struct seen_node *node = judge_node(judge, home);
	const struct program_event *event = program_event_of(seen, program);
	bool has_quorum;

	holder->has_early_quorum &= node->in_sync;
	if (seen->kind == OBSERVE_REPLY && seen->verb == VERB_GETINFO && seen->node == home &&
	    seen->number == VQ_OK && seen->reply)
		holder->has_early_quorum = (seen->reply->info.flags & VQ_INFO_QUORATE) != 0;
	has_quorum = may_assume_quorum(node, holder);
	follow_drift(judge, home, holder, has_quorum);
	if (has_quorum) {
		holder->node_had_quorum = holder->could_see_quorum = 1;
		holder->quorate_boot = node->boot;
		holder->quorate_ns = holder->lost_ns = seen->time_ns;
		holder->suspicion = 0;
	} else if (event->kind == PROGRAM_STARTS ||
		   (event->has_reached_quorum && node->boot != holder->quorate_boot)) {
		holder->could_see_quorum = 0;
	}
	holder->quorate_ns = MAX(holder->quorate_ns, instance_slowed_ns(judge, program));
	if ((has_quorum && seen->kind == OBSERVE_STEP_BEGIN) || instance_record(judge, program)->is_terminated)
		holder->is_exposed = holder->hold.is_held;
}

/* A line may be observed before the reading that has caused it, so a knowing claim is decided after its instant. */
static bool is_claim_undecided(const struct judge *judge, const struct seen_node *node,
			       const struct need_holder *holder)
{
	const uint64_t now_ns = judge->seen->time_ns;

	if (!judge->check->sees_messages)
		return node->in_sync || now_ns <= holder->suspect_ns + REAL_LAG_NS;
	return holder->suspicion == 1 + TAKES_KNOWINGLY && now_ns == holder->suspect_ns &&
	       judge->seen->kind != OBSERVE_RUN_END;
}

static void check_holder(const struct judge *judge, const struct quorum_need *need, uint32_t program,
			 struct need_holder *holder)
{
	const struct seen_node *node = judge_node(judge, judge->scenario->programs[program].node);

	if (holder->suspicion == 1 + TAKES_KNOWINGLY &&
	    quorum_reading_of(judge, program)->hopeful_ns >= holder->suspect_ns)
		holder->suspicion = 0;
	if (holder->suspicion) {
		if (is_claim_undecided(judge, node, holder))
			return;
		report_need(judge, need, program, holder->suspicion - 1);
		holder->suspicion = 0;
	}
	if (!holder->node_had_quorum || judge->seen->time_ns <= release_deadline_ns(judge, need, program) ||
	    programs_are_ending(judge))
		return;
	judge->check->evidence.has_lacked_quorum |= node->up && node->boot == holder->quorate_boot;
	need_watch(judge, need)->loss_was_due |= holder->is_exposed;
	holder->is_exposed &= !instance_record(judge, program)->has_looped;
	judge->check->evidence.losses += holder->is_exposed;
	judge->check->evidence.kept_roles += holder->is_exposed && holder->hold.is_held;
	judge->check->evidence.quorum_losses += holder->is_exposed && node->up && node->boot == holder->quorate_boot;
	holder->is_exposed = 0;
	if (holder->hold.is_held)
		report_need(judge, need, program, node->up ? KEEPS_WITHOUT_QUORUM : KEEPS_WITHOUT_COROSYNC);
}

/* An error from before the loss was an injected one, which says nothing about this loss. */
static bool knows_of_loss(const struct judge *judge, uint32_t program, const struct need_holder *holder)
{
	const struct quorum_reading *reading = quorum_reading_of(judge, program);
	const uint64_t lag_ns = judge->check->sees_messages ? 0 : REAL_LAG_NS;

	return reading->value == READING_LACKS_QUORUM &&
	       (reading->source != READING_ERROR || reading->time_ns + lag_ns >= holder->lost_ns) &&
	       judge->seen->time_ns > MAX(reading->since_ns, holder->lost_ns) + READING_LAG_NS;
}

static void take_role(const struct judge *judge, const struct quorum_need *need, uint32_t program, const char *text)
{
	struct need_holder *holder = &need_watch(judge, need)->holders[program];
	const bool is_late =
		holder->node_had_quorum && judge->seen->time_ns > release_deadline_ns(judge, need, program);

	role_take(judge, &holder->hold, text);
	holder->has_held = holder->is_exposed = 1;
	if (holder->suspicion || (holder->could_see_quorum && !is_late && !knows_of_loss(judge, program, holder)))
		return;
	holder->suspicion = 1 + (is_late                    ? TAKES_WITHOUT_QUORUM
				 : holder->could_see_quorum ? TAKES_KNOWINGLY
							    : TAKES_BEFORE_QUORUM);
	holder->suspect_ns = judge->seen->time_ns;
}

static void follow_holder(const struct judge *judge, const struct quorum_need *need, uint32_t program)
{
	const struct observation *seen = judge->seen;
	const struct instance_record *record = instance_record(judge, program);
	struct need_holder *holder = &need_watch(judge, need)->holders[program];
	const bool is_own = is_about_instance(seen) && seen->context == program;
	const char *text = NULL;
	const enum role_change change = is_own && seen->kind == OBSERVE_PROGRAM_LINE
						? role_change_of_line(judge, &need->role, &text)
						: ROLE_STAYS;

	follow_quorum(judge, program, holder);
	/* A recording without processes shows only when the last client has exited. */
	if (!record->first_serial && instance_has_lost_clients(judge, program) &&
	    holder->hold.claimed_ns >= record->gone_from_ns && holder->hold.claimed_ns < record->gone_ns)
		give_up(judge, holder, record->gone_ns);
	if (programs_are_ending(judge) && holder->node_had_quorum && !holder->suspicion)
		return;
	if (change == ROLE_BEGINS && holder->hold.is_held)
		role_confirm(judge, &holder->hold);
	else if (change == ROLE_BEGINS)
		take_role(judge, need, program, text);
	check_holder(judge, need, program, holder);
	if (change != ROLE_ENDS)
		return;
	give_up(judge, holder, seen->time_ns);
	for (uint32_t i = 0; i < need->role.until.count && i < 32; i++)
		judge->check->evidence.printed_until |= (uint32_t)line_contains(seen->text, need->role.until.texts[i])
							<< i;
}

/* ---- resuming ---- */

static bool is_cluster_complete(const struct judge *judge)
{
	uint32_t first = NOBODY;

	for (uint32_t i = 0; i < judge->check->node_count; i++) {
		const struct seen_node *node = judge_node(judge, i);

		if (judge->scenario->nodes[i].later.line && !node->boot)
			continue;
		first = first == NOBODY ? i : first;
		if (!node->up || node->paused || !node->quorate || node->in_sync || !judge_same_ring(judge, first, i))
			return false;
	}
	return true;
}

/* A fault of any program counts, because the holders may depend on it. So does a start of a holder by the scenario. */
static uint64_t last_disturbance_ns(const struct judge *judge, const struct quorum_need *need)
{
	uint64_t last_ns = need_watch(judge, need)->disturbed_ns;

	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		const struct instance_record *record = instance_record(judge, i);

		if (instance_faults(judge, i) & (FAULTS_OF_DISK | FAULT_THROTTLED))
			return judge->seen->time_ns;
		if (instance_held_ns(judge, i) > last_ns)
			last_ns = instance_held_ns(judge, i);
		if (record->injected_ns > last_ns)
			last_ns = record->injected_ns;
		if (record->started_ns > last_ns && role_has_program(&need->role, i))
			last_ns = record->started_ns;
	}
	return is_cluster_complete(judge) ? last_ns : judge->seen->time_ns;
}

/* An instance that a step has ended, which no process group has reported to the others. NOBODY: there is none. */
static uint32_t find_unnoticed_end(const struct judge *judge, const struct quorum_need *need)
{
	uint32_t found = NOBODY;

	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		const struct instance_record *record = instance_record(judge, i);

		if (role_has_program(&need->role, i) && record->phase == INSTANCE_ENDED && record->is_terminated &&
		    !record->has_joined && (found == NOBODY || need_watch(judge, need)->holders[i].has_held))
			found = i;
	}
	return found;
}

static void describe_unnoticed_end(const struct judge *judge, struct verdict *verdict, uint32_t program,
				   bool has_held)
{
	verdict->variant = VACANCY_IS_UNNOTICED;
	say(verdict->came, "%s %swas killed at ", judge->scenario->programs[program].name,
	    has_held ? "held the role, and " : "");
	say_seconds(verdict->came, instance_record(judge, program)->ended_ns / SCENARIO_MS);
	say(verdict->came, "; no other instance has taken over");
	(void)snprintf(verdict->why, sizeof verdict->why,
		       "quorum callbacks do not report that a process has died: restart it with 'run', as a "
		       "supervisor would, or let the instances join a cpg group");
}

static void report_vacancy(const struct judge *judge, const struct quorum_need *need, uint32_t program)
{
	struct need_watch *watch = need_watch(judge, need);
	const struct need_holder *holder = &watch->holders[program];
	const uint32_t ended = find_unnoticed_end(judge, need);
	const uint8_t kind = ended == NOBODY ? 1 : 2;
	struct verdict verdict;

	ALWAYS(!holder->hold.is_held);
	if (watch->reported_kinds & kind)
		return;
	watch->reported_kinds |= kind;
	judge_begin_breach(judge, &verdict, RULE_NO_RESUME, judge->scenario->programs[program].node);
	verdict.at = need->role.at;
	verdict.violated_ns =
		(watch->held_ns > watch->disturbed_ns ? watch->held_ns : watch->disturbed_ns) + need->within_ns;
	say(verdict.expected, "%s prints ", range_name(judge->scenario->programs, need->role.ranges[0]));
	append_texts(verdict.expected, need->role.from);
	say(verdict.expected, " within ");
	say_seconds(verdict.expected, need->within_ns / SCENARIO_MS);
	say(verdict.expected, " when the cluster is complete, and keeps the role");
	if (ended != NOBODY) {
		describe_unnoticed_end(judge, &verdict, ended, watch->holders[ended].has_held);
		client_violation_report(judge, ended, &verdict);
		return;
	}
	say(verdict.came, "%s %s, although all nodes have been members with quorum, without a fault, since ",
	    judge->scenario->programs[program].name,
	    holder->has_held ? "has given up the role" : "has never taken the role");
	say_seconds(verdict.came, watch->disturbed_ns / SCENARIO_MS);
	if (client_has_met_error(judge, program))
		(void)snprintf(
			verdict.why, sizeof verdict.why,
			"a correct client learns the state after each connection, and repeats a failed call: no "
			"further change may come");
	role_explain_longer_word(judge, &need->role, &verdict);
	client_violation_report(judge, program, &verdict);
}

/* Some daemons wait for all nodes by design, so this is only evidence. */
static void note_incomplete_cluster(const struct judge *judge, const struct quorum_need *need)
{
	const uint32_t program = need->role.ranges[0].first;
	const struct need_watch *watch = need_watch(judge, need);
	const struct instance_record *record = instance_record(judge, program);
	const struct seen_node *node = judge_node(judge, judge->scenario->programs[program].node);
	const uint64_t since_ns = record->started_ns > watch->changed_ns ? record->started_ns : watch->changed_ns;

	if (!instance_lives(record) || !node->up || !node->quorate || is_cluster_complete(judge))
		return;
	if (watch->holders[program].hold.is_held)
		judge->check->evidence.has_served_incomplete = 1;
	else if (judge->seen->time_ns - since_ns > need->within_ns)
		judge->check->evidence.has_idled_incomplete = 1;
}

/* Checks the time since the previous observation, during which no holder has changed. */
static void follow_vacancy(const struct judge *judge, const struct quorum_need *need)
{
	struct need_watch *watch = need_watch(judge, need);
	const uint64_t now_ns = judge->seen->time_ns;
	uint32_t candidate = NOBODY;

	note_incomplete_cluster(judge, need);
	watch->disturbed_ns = last_disturbance_ns(judge, need);
	ALWAYS(watch->disturbed_ns <= now_ns);
	if (now_ns - watch->disturbed_ns <= need->within_ns)
		return;
	for (uint32_t i = judge->scenario->program_count; i-- > 0;) {
		const struct instance_record *record = instance_record(judge, i);

		if (!role_has_program(&need->role, i) || !instance_lives(record) ||
		    (!watch->holders[i].hold.is_held && instance_lacks_clients(record) &&
		     now_ns - record->gone_ns > need->within_ns))
			continue;
		candidate = i;
		if (watch->holders[i].hold.is_held)
			watch->held_ns = now_ns;
	}
	if (candidate == NOBODY)
		return;
	if (!watch->resume_was_due)
		judge_exercise(judge, RULE_NO_RESUME);
	watch->resume_was_due = 1;
	if (now_ns - watch->held_ns > need->within_ns)
		report_vacancy(judge, need, candidate);
}

/* ---- entry points ---- */

void needs_quorum_observe(const struct judge *judge)
{
	const struct scenario *scenario = judge->scenario;
	const struct observation *seen = judge->seen;
	const struct step *step = seen->kind == OBSERVE_STEP_BEGIN ? judge_step(judge, seen->step) : NULL;

	for (uint32_t i = 0; i < scenario->quorum_need_count; i++) {
		const struct quorum_need *need = &scenario->quorum_needs[i];
		struct need_watch *watch = need_watch(judge, need);

		if (need->resumes && seen->time_ns > watch->seen_ns && !programs_are_ending(judge))
			follow_vacancy(judge, need);
		watch->seen_ns = seen->time_ns;
		if (seen->kind == OBSERVE_RING || (step && step_is_fault(step)))
			watch->disturbed_ns = watch->changed_ns = seen->time_ns;
		for (uint32_t k = 0; k < scenario->program_count; k++)
			if (role_has_program(&need->role, k))
				follow_holder(judge, need, k);
	}
}

void needs_quorum_follow_instance(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->scenario->quorum_need_count && !programs_are_ending(judge); i++) {
		struct need_holder *holder =
			&need_watch(judge, &judge->scenario->quorum_needs[i])->holders[judge->seen->context];

		if (!role_loses_process(judge, &holder->hold))
			continue;
		if (instance_record(judge, (uint32_t)judge->seen->context)->has_looped)
			holder->hold.is_held = 0;
		else
			give_up(judge, holder, judge->seen->time_ns);
	}
}

const struct role_hold *quorum_role_hold(const struct judge *judge, const struct quorum_need *need, uint32_t program)
{
	return &need_watch(judge, need)->holders[program].hold;
}

enum role_state quorum_role_state(const struct judge *judge, uint32_t program)
{
	const struct scenario *scenario = judge->scenario;

	for (uint32_t i = 0; i < scenario->quorum_need_count; i++) {
		const struct need_holder *holder = &need_watch(judge, &scenario->quorum_needs[i])->holders[program];

		if (holder->hold.is_held && !programs_are_ending(judge))
			return may_assume_quorum(judge_node(judge, scenario->programs[program].node), holder)
				       ? ROLE_STATE_HELD
				       : ROLE_STATE_LOSING;
	}
	return ROLE_STATE_NONE;
}

uint32_t needs_quorum_count(const struct scenario *scenario)
{
	return scenario->quorum_need_count;
}

bool needs_quorum_was_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim)
{
	const struct quorum_need *need = &judge->scenario->quorum_needs[number];
	const struct need_watch *watch = need_watch(judge, need);
	const bool lacks_resume = need->resumes && !watch->resume_was_due;
	/* The scenarios of probe are one set, in which others have the losses. */
	const bool lacks_loss = !watch->loss_was_due &&
				!(need->resumes && scenario_has_effect(judge->scenario, TAG_EFFECT_NEEDS_NO_LOSS));
	bool has_held = false;

	if (watch->reported_kinds || (!lacks_loss && !lacks_resume))
		return true;
	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		has_held |= watch->holders[i].has_held;
	claim->at = need->role.at;
	if (!has_held) {
		say(claim->reason, "needs_quorum checked nothing: no instance printed a line with ");
		append_texts(claim->reason, need->role.from);
		claim->fix = "compare 'from' with the output that -v shows, and let the program flush each line";
		return false;
	}
	say(claim->reason, "%s",
	    lacks_resume ? "'resumes' was never due: no instance ran in a complete cluster with quorum, and without "
			   "a fault, for more than "
			 : "needs_quorum was never due: no holder of the role was without quorum or corosync for "
			   "more than ");
	say_seconds(claim->reason, (lacks_resume ? need->within_ns : need->release_within_ns) / SCENARIO_MS);
	claim->fix = lacks_resume ? "bring all nodes back, and then wait for longer than 'within'"
		     : need->release_within_ns != need->within_ns
			     ? "take quorum from the node of a holder, and then wait for longer than 'release_within'"
			     : "take quorum from the node of a holder, and then wait for longer than 'within'";
	return false;
}
