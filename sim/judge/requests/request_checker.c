#include "sim/judge/requests/request_checker.h"

#include "sim/judge/current_state.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/quorate_partitions.h"
#include "sim/judge/requests/instance_words.h"
#include "sim/judge/requests/request_evidence.h"
#include "sim/judge/requests/request_verdicts.h"

#define TOOL_LIFE_NS (1000 * SCENARIO_MS) /* a client of corosync that exits sooner is not the daemon */

struct request_checker {
	uint64_t present, calm_ns; /* of the quorate partitions that a check applies to; 0: there is none */
	uint32_t is_half;          /* each of them has exactly half of the instances */
	uint32_t has_all_nodes;    /* whether or not their instances live */
	uint64_t check_ns;         /* when the current check began */
	uint32_t first_command;    /* see checked_reading */
	uint16_t is_counted;       /* that check, as made */
	uint16_t has_changed;      /* rings, instances or words, at the present time */
	uint64_t acknowledged_in_burst;
	uint64_t lost_words[(SENDER_COMMANDS_MAX + 63) / 64], lost_count; /* at any reading so far */
	struct state_trend trend;
	struct request_findings findings;
	struct request_history history;
};

size_t request_checker_size(const struct scenario *scenario)
{
	return scenario_has_sender(scenario) ? sizeof(struct request_checker) : 0;
}

static struct request_checker *request_checker_of(const struct judge *judge)
{
	return (void *)((char *)judge->check + judge->check->requests_at);
}

uint64_t lost_word_count(const struct judge *judge)
{
	return scenario_has_sender(judge->scenario) ? request_checker_of(judge)->lost_count : 0;
}

bool word_was_lost(const struct judge *judge, uint32_t number)
{
	return request_checker_of(judge)->lost_words[number / 64] >> number % 64 & 1;
}

/* ---- the cluster ---- */

static uint64_t instances_on_ring(const struct judge *judge, uint32_t node)
{
	const struct program_range instances = sender_instances(judge->scenario);
	uint64_t members = 0;

	for (uint32_t i = 0; i < instances.count; i++)
		members |= (uint64_t)set_has(judge_ring(judge, node),
					     judge->scenario->programs[instances.first + i].node)
			   << i;
	return members;
}

static bool is_path_faulty(const struct judge *judge, uint32_t from, uint32_t to)
{
	const struct network_way path = judge->view->way(judge->view->world, from, to);
	const struct network *normal = &judge->scenario->network;

	return !path.is_open || path.loss_ppm > normal->loss_ppm || path.latency_ns > normal->latency_ns;
}

/* Has a member of the node's ring failed, been cut off, or formed a ring without it? */
static bool is_ring_broken(const struct judge *judge, uint32_t node)
{
	for (uint32_t other = 0; other < judge->check->node_count; other++) {
		const struct seen_node *member = judge_node(judge, other);

		if (!set_has(judge_ring(judge, node), other))
			continue;
		if (!member->up || member->paused ||
		    (member->ring.seq > judge_node(judge, node)->ring.seq &&
		     !set_has(judge_ring(judge, other), node)) ||
		    (other != node && (is_path_faulty(judge, node, other) || is_path_faulty(judge, other, node))))
			return true;
	}
	return !judge_node(judge, node)->up;
}

/* `informed`: the instances whose nodes have noticed all earlier faults. */
static void update_instances(const struct judge *judge, struct request_history *history, uint64_t informed)
{
	const struct program_range instances = sender_instances(judge->scenario);
	uint64_t quorate = 0, doubting = history->doubting & ~informed;

	history->living = history->cluster_size = 0;
	for (uint32_t i = 0; i < instances.count; i++) {
		const struct instance_record *record = instance_record(judge, instances.first + i);
		const uint32_t node = judge->scenario->programs[instances.first + i].node;

		history->cluster_size +=
			!judge->scenario->nodes[node].later.line || record->phase != INSTANCE_NOT_STARTED;
		history->living |= (uint64_t)instance_lives(record) << i;
		quorate |= (uint64_t)(judge_node(judge, node)->up && judge_node(judge, node)->quorate) << i;
		doubting |= (uint64_t)is_ring_broken(judge, node) << i;
	}
	history_set_quorate(history, quorate);
	history_set_doubting(history, doubting);
}

/* Is it the first member of a ring on which all have quorum? */
static bool heads_quorate_ring(const struct judge *judge, uint32_t node)
{
	for (uint32_t other = 0; other < judge->check->node_count; other++) {
		const struct seen_node *member = judge_node(judge, other);

		if ((other == node || set_has(judge_ring(judge, node), other)) &&
		    (other < node || !member->up || member->paused || member->in_sync || !member->quorate ||
		     !judge_same_ring(judge, node, other)))
			return false;
	}
	return true;
}

static void note_partitions(const struct judge *judge, struct request_history *history)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (heads_quorate_ring(judge, node))
			history_note_partition(history, instances_on_ring(judge, node));
}

/*
 * Half of the nodes have quorum only by two_node, a tie breaker or a device, whose purpose is that they keep serving.
 * They need not have each word, and the other half may be quorate too.
 */
static bool is_complete_half(const struct judge *judge, const struct request_history *history,
			     const struct quorate_partition *partition)
{
	return 2 * partition->living == history->cluster_size &&
	       (uint32_t)__builtin_popcountll(instances_on_ring(judge, partition->node)) == partition->living;
}

void request_checker_find_partition(const struct judge *judge)
{
	const struct program_range instances = sender_instances(judge->scenario);
	struct request_checker *checker = request_checker_of(judge);
	struct quorate_partition partition = {
		.ranges = &instances, .range_count = 1, .within_ns = sender_grace_ns(judge->scenario)};

	if (!partitions_elapsed_ns(judge))
		return;
	if (checker->has_changed) /* not at once: a node's new ring is observed before its loss of quorum */
		note_partitions(judge, &checker->history);
	checker->present = checker->calm_ns = checker->has_changed = 0;
	for (; quorate_partition_find(judge, &partition); partition.node++) {
		const bool is_half = is_complete_half(judge, &checker->history, &partition);

		if (!partition.knows_peers || (2 * partition.living <= checker->history.cluster_size && !is_half))
			continue;
		checker->is_half = is_half;
		checker->has_all_nodes = (uint32_t)__builtin_popcountll(instances_on_ring(judge, partition.node)) >=
					 checker->history.cluster_size;
		checker->calm_ns = partition.calm_ns > checker->calm_ns ? partition.calm_ns : checker->calm_ns;
		for (uint32_t i = 0; i < instances.count; i++)
			checker->present |= (uint64_t)partition_has_instance(judge, &partition, instances.first + i)
					    << i;
	}
}

/* A supervisor outlives its daemon, and starts another. */
static bool has_daemon_exited(const struct instance_record *record)
{
	return record->changes & LIFE_ENDS ||
	       (record->changes & LIFE_LOSES_CLIENTS && record->gone_ns - record->gone_from_ns > TOOL_LIFE_NS);
}

/* ---- readings ---- */

static void check_states(const struct judge *judge, struct request_checker *checker,
			 const struct checked_reading *reading)
{
	struct request_evidence *evidence = &judge->check->evidence.requests;
	const struct state_reading *states = &reading->states;
	const struct request_history *history = &checker->history;
	const struct agreement *state = scenario_state_command(judge->scenario);
	uint32_t lines = 0, owed = 0, kept = 0;

	for (uint32_t i = 0; i < states->count; i++)
		lines += states->states[i].count;
	for (uint32_t i = 0; i < history->count && state->has_requests; i++) {
		const enum loss_kind kind = word_owed_as(history, &history->commands[i], reading);

		owed += kind != LOSS_KIND_COUNT;
		kept += kind == LOST_IN_POWER_LOSS || kind == LOST_UNFLUSHED;
		if (kind != LOSS_KIND_COUNT && !word_was_lost(judge, i) &&
		    word_is_lost_as(history, i, reading, kind)) {
			checker->lost_words[i / 64] |= 1ull << i % 64;
			checker->lost_count++;
		}
	}
	evidence->readings_after_power_loss += kept != 0;
	if (lines && state->copies) {
		evidence->readings_with_copies++;
		judge_exercise(judge, RULE_APPLIED_TWICE);
	}
	evidence->readings_with_lines += lines || states->digest;
	if (lines && __builtin_popcountll(states->readers) > 1) {
		evidence->readings_compared++;
		judge_exercise(judge, RULE_DISAGREE);
	}
	if (owed) {
		evidence->readings_with_owed_words++;
		judge_exercise(judge, RULE_LOST_WRITE);
	}
	evidence_note_states(evidence, &checker->trend, history, reading);
	request_verdicts_of_states(judge, history, reading, &checker->findings);
}

static void check_commands(const struct judge *judge, struct request_checker *checker,
			   const struct checked_reading *reading, bool is_last)
{
	const bool had_hang = checker->findings.has_hang;

	judge_exercise(judge, RULE_REQUEST_HANGS);
	judge_exercise(judge, RULE_REQUEST_FAILS);
	evidence_note_service(&judge->check->evidence.requests, &checker->history, reading);
	request_verdicts_of_commands(judge, &checker->history, reading, &checker->findings);
	if (checker->is_counted || (!is_last && had_hang == checker->findings.has_hang)) /* a hang may end the run */
		return;
	checker->is_counted = 1;
	judge->check->evidence.requests.checks_made++;
}

static void check_reading(const struct judge *judge, struct request_checker *checker, bool is_last)
{
	const struct requests *requests = judge->scenario->requests;
	const struct agreement *state = scenario_state_command(judge->scenario);
	struct request_history *history = &checker->history;
	struct checked_reading reading = {.now_ns = judge->seen->time_ns,
					  .present = checker->present & history->living,
					  .first_command = checker->first_command,
					  .request_within_ns = requests ? requests->within_ns : 0,
					  .state_within_ns = state ? state->within_ns : 0,
					  .is_served_by_all = !requests || requests->is_served_by_all};

	checker->first_command = history->count;
	if ((rules_await_all_nodes(history) && !checker->has_all_nodes) ||
	    (checker->is_half ? reading.present != checker->present
			      : !history_is_majority(history, reading.present)) ||
	    checker->calm_ns + sender_grace_ns(judge->scenario) > checker->check_ns)
		reading.present = 0;
	if (requests)
		request_verdict_of_restarts(judge, history, reading.present, &checker->findings);
	if (!reading.present)
		return;
	if (is_last)
		history->restarted &= ~reading.present;
	power_note_running(&checker->findings.power, reading.present);
	state_reading_parse(&reading.states, judge->seen->text, state ? judge->seen->size : 0, reading.present,
			    state && state->has_requests && !state->bound);
	if (state && state->bound)
		rules_excuse_displaced(history, &reading, state->bound);
	if (rules_expect_service(history, &reading))
		check_commands(judge, checker, &reading, is_last);
	if (!checker->is_half && rules_trust_states(history, &reading)) {
		if (reading.states.readers)
			check_states(judge, checker, &reading);
		history_note_reading(history, &reading, judge->seen->step);
	}
	state_reading_free(&reading.states);
}

/* ---- the sender ---- */

/* A damaged recording may have any numbers. */
static void note_command(const struct judge *judge, struct request_checker *checker, struct sender_event event)
{
	const struct observation *seen = judge->seen;
	const uint32_t instance = sender_instance_on(judge->scenario, seen->node), number = (uint32_t)seen->context;
	struct request_evidence *evidence = &judge->check->evidence.requests;
	struct request_history *history = &checker->history;

	if (event.action == SENDER_STARTS_COMMAND && number == history->count) {
		history_start_command(history, event.kind, instance, seen->time_ns);
		evidence->sent += sent_is_request(event.kind);
	}
	if (event.action != SENDER_ENDS_COMMAND || number >= history->count ||
	    history->commands[number].result != RESULT_OPEN)
		return;
	history_end_command(history, number, event.status, instances_on_ring(judge, seen->node), seen->time_ns);
	checker->has_changed = 1;
	if (event.status)
		copy_cut(checker->findings.errors[instance][event.kind == SENT_FOR_STATE], SENDER_LINE_BYTES,
			 seen->text);
	request_verdict_of_crash(judge, history, &history->commands[number], &checker->findings);
	if (command_is_acknowledged(&history->commands[number])) {
		evidence->acknowledged++;
		evidence->acknowledging |= instance_bit(instance);
		checker->acknowledged_in_burst += history->commands[number].is_in_burst;
		evidence->has_burst = judge->scenario->requests && judge->scenario->requests->at_once > 1 &&
				      checker->acknowledged_in_burst > 1;
	}
}

static void observe_sender(const struct judge *judge, struct request_checker *checker)
{
	const struct observation *seen = judge->seen;
	const struct sender_event event = sender_event_decode(seen->number);
	struct request_findings *findings = &checker->findings;

	checker->history.keeps = scenario_keeps(judge->scenario);
	/* Not each fault is followed by a ring, but a calm cluster has overcome it. */
	update_instances(judge, &checker->history,
			 event.action == SENDER_BEGINS_CHECK || !checker->history.count ? UINT64_MAX : 0);
	switch (event.action) {
	case SENDER_STARTS_COMMAND:
	case SENDER_ENDS_COMMAND:
		note_command(judge, checker, event);
		break;
	case SENDER_FINDS_OVERDUE:
		findings->overdue_plus_one = seen->context + 1;
		copy_cut(findings->overdue_line, sizeof findings->overdue_line, seen->text);
		break;
	case SENDER_FINDS_WAITS:
		copy_cut(findings->waits, sizeof findings->waits, seen->text);
		break;
	case SENDER_BEGINS_CHECK:
		checker->check_ns = seen->time_ns;
		checker->first_command = checker->history.count;
		checker->is_counted = 0;
		judge->check->evidence.requests.checks_begun++;
		break;
	case SENDER_HAS_FIRST_STATES:
	case SENDER_HAS_LAST_STATES:
		check_reading(judge, checker, event.action == SENDER_HAS_LAST_STATES);
		break;
	default:
		break;
	}
}

void request_checker_follow_power(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const struct step *step = seen->kind == OBSERVE_STEP_BEGIN ? judge_step(judge, seen->step) : NULL;
	const uint32_t count = sender_instances(judge->scenario).count;
	struct request_checker *checker = request_checker_of(judge);

	power_observe(judge, &checker->findings.power);
	if (seen->kind == OBSERVE_POWER_LOST && sender_instance_on(judge->scenario, seen->node) < count)
		history_note_power_loss(&checker->history, seen->time_ns);
	for (uint32_t i = 0; step && step->verb == VERB_CRASH && step->wipe && i < step->nodes.count; i++)
		if (sender_instance_on(judge->scenario, step->nodes.index[i]) < count)
			history_note_wipe(&checker->history,
					  sender_instance_on(judge->scenario, step->nodes.index[i]));
}

void request_checker_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const struct program_range instances = sender_instances(judge->scenario);
	const uint32_t instance = sender_instance_on(judge->scenario, seen->node);
	struct request_checker *checker = request_checker_of(judge);

	if (seen->kind == OBSERVE_SENDER) {
		observe_sender(judge, checker);
		return;
	}
	if (is_about_instance(seen)) {
		if (!range_has_program(instances, (uint32_t)seen->context) || !observed_life_changes(judge))
			return;
		if (has_daemon_exited(instance_record(judge, (uint32_t)seen->context)) && !programs_are_ending(judge))
			history_note_exit(&checker->history, (uint32_t)seen->context - instances.first,
					  seen->time_ns);
	}
	update_instances(judge, &checker->history,
			 seen->kind == OBSERVE_ACTIVATED && instance < instances.count ? instance_bit(instance) : 0);
	checker->has_changed = 1;
}

/* ---- evidence ---- */

uint32_t request_claim_count(const struct scenario *scenario)
{
	return (scenario->requests ? 1u : 0u) + (scenario_state_command(scenario) ? 1u : 0u);
}

bool request_claim_was_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim)
{
	const struct request_evidence *evidence = &judge->check->evidence.requests;
	const struct agreement *state = number == 0 ? scenario_state_command(judge->scenario) : NULL;
	const struct request_history *history = &request_checker_of(judge)->history;

	if (state && rules_await_all_nodes(history) && history->has_requests) {
		claim->at = state->at;
		say(claim->reason,
		    "keeps was not checked: all instances have exited, and no later check had all nodes");
		claim->fix =
			"start all nodes and their instances, and end with a wait of four times 'within' plus 20s";
		return false;
	}
	if (!state && evidence->checks_made && judge->scenario->requests->at_once > 1 && !evidence->has_burst) {
		claim->at = judge->scenario->requests->at;
		say(claim->reason, "at_once checked nothing: the service has not acknowledged two of those requests");
		claim->fix = "let the service accept requests at the same time, or remove 'at_once'";
		return false;
	}
	if (!state                ? evidence->checks_made
	    : state->has_requests ? evidence->readings_with_owed_words
				  : evidence->readings_compared && !evidence_lacks_effect(evidence))
		return true;
	claim->at = state ? state->at : judge->scenario->requests->at;
	if (!evidence->checks_made) {
		say(claim->reason,
		    "%s was never due: no check was completed in an undisturbed quorate partition with most of the "
		    "instances",
		    state ? "agree" : "requests");
		claim->fix =
			judge->scenario->requests
				? "keep the instances running, and end with a wait of four times 'within' plus 20s"
				: "keep the instances running, and end with a wait of more than 'within'";
	} else if (state->has_requests) {
		say(claim->reason, "agree checked no word: no state was read while an acknowledged word was owed");
		claim->fix = "let both commands exit with status 0 when they succeed";
	} else if (evidence->readings_compared) {
		say(claim->reason, "agree checked nothing: no acknowledged request has changed the state");
		claim->fix = "let each request write its word, $" REQUEST_VARIABLE
			     ", and let the command print what it changes";
	} else {
		say(claim->reason, "agree checked nothing: %s",
		    evidence->readings_with_lines ? "only one instance had a state" : "the states were always empty");
		claim->fix =
			"let the command print the state to standard output on each node, and exit with status 0";
	}
	return false;
}
