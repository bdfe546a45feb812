#include "sim/judge/requests/request_rules.h"

static bool is_present(const struct command_record *command, const struct checked_reading *reading)
{
	return reading->present >> command->instance & 1 && !command->is_orphan;
}

static bool is_in_all_states(const struct request_history *history, const struct checked_reading *reading,
			     uint32_t number)
{
	return command_is_acknowledged(&history->commands[number]) && reading->states.readers &&
	       reading->states.holders[number] == reading->states.readers;
}

/* ---- commands ---- */

bool rules_await_all_nodes(const struct request_history *history)
{
	return history->keeps && (uint32_t)__builtin_popcountll(history->restarted) >= history->cluster_size;
}

bool rules_expect_service(const struct request_history *history, const struct checked_reading *reading)
{
	for (uint32_t i = 0; i < history->count && history->has_lost_setup; i++)
		if (is_in_all_states(history, reading, i))
			return true;
	return !history->has_lost_setup;
}

/* A command of a round may last as long as a fault does, so it must only have ended by now. */
const struct command_record *rule_request_hangs(const struct request_history *history,
						const struct checked_reading *reading)
{
	for (uint32_t i = 0; i < history->count; i++) {
		const struct command_record *command = &history->commands[i];
		const bool is_open = command->result == RESULT_OPEN;

		if (command->kind != SENT_SETUP && is_present(command, reading) &&
		    (is_open || i >= reading->first_command) &&
		    (is_open ? reading->now_ns : command->ended_ns) - command->started_ns >
			    (command->kind == SENT_FOR_STATE ? reading->state_within_ns : reading->request_within_ns))
			return command;
	}
	return NULL;
}

const struct command_record *find_failed_command(const struct request_history *history,
						 const struct checked_reading *reading, enum sent_kind kind,
						 uint64_t *failing)
{
	const struct command_record *example = NULL;
	uint32_t failures[REQUEST_INSTANCES_MAX] = {0};

	*failing = 0;
	for (uint32_t i = reading->first_command; i < history->count; i++) {
		const struct command_record *command = &history->commands[i];

		if (command->kind != kind || command->result != RESULT_FAILED || !is_present(command, reading) ||
		    ++failures[command->instance] < (kind == SENT_IN_CHECK ? CHECK_TRIES : 1))
			continue;
		*failing |= instance_bit(command->instance);
		if (!example || command->instance < example->instance)
			example = command;
	}
	return example;
}

const struct command_record *rule_request_fails(const struct request_history *history,
						const struct checked_reading *reading, uint64_t *failing)
{
	for (enum sent_kind kind = SENT_IN_CHECK; kind <= SENT_FOR_STATE; kind++) {
		const struct command_record *command = find_failed_command(history, reading, kind, failing);

		if (command && (reading->is_served_by_all || *failing == reading->present))
			return command;
	}
	return NULL;
}

/* ---- states ---- */

bool rules_trust_states(const struct request_history *history, const struct checked_reading *reading)
{
	uint64_t read_ns = reading->now_ns;

	for (uint32_t i = history->count; i-- > reading->first_command;)
		if (history->commands[i].kind == SENT_FOR_STATE)
			read_ns = history->commands[i].started_ns;
	for (const struct command_record *each = history->commands; each < history->commands + history->count; each++)
		if (command_is_acknowledged(each) && reading->present >> each->instance & 1 &&
		    each->ended_ns + reading->state_within_ns > read_ns)
			return false;
	return true;
}

/*
 * A write may be applied long after its request, for example at a merge. So a word is known to be older than another only
 * if a reading had shown it before the other was sent.
 */
void rules_excuse_displaced(const struct request_history *history, struct checked_reading *reading, uint32_t bound)
{
	struct state_reading *states = &reading->states;

	for (const struct sorted_state *state = states->states; state < states->states + states->count; state++) {
		uint32_t first_owed = history->count;
		bool has_word = false; /* A line such as "empty" fills a state of one item, but displaces nothing. */

		for (uint32_t i = 0; i < history->count; i++) {
			const uint32_t first_newer = history->commands[i].first_newer;

			if (!(states->holders[i] & state->instances))
				continue;
			has_word = true;
			first_owed = first_newer && first_newer < first_owed ? first_newer : first_owed;
		}
		for (uint32_t i = 0; i < first_owed && has_word && state->items >= bound; i++)
			if (command_is_acknowledged(&history->commands[i]))
				states->holders[i] |= state->instances;
	}
}

const struct sorted_state *rule_disagree(const struct checked_reading *reading)
{
	const struct sorted_state *states = reading->states.states;

	for (uint32_t i = 1; i < reading->states.count; i++)
		if (states[i].count != states->count || state_extra_lines(&states[i], states, NULL, 0))
			return &states[i];
	return NULL;
}

/* LOST_UNFLUSHED comes last, so that accepting it accepts nothing that fails with `keeps: checked`. */
enum loss_kind word_owed_as(const struct request_history *history, const struct command_record *request,
			    const struct checked_reading *reading)
{
	const bool is_kept = request->keepers & reading->present, has_lost_power = history->power_lost_ns != 0;

	if (!command_is_acknowledged(request))
		return LOSS_KIND_COUNT;
	if (is_kept && has_lost_power && request->ended_ns > history->power_lost_ns)
		return LOST_AFTER_RESTART;
	if (is_kept && request->is_settled)
		return has_lost_power ? LOST_IN_POWER_LOSS : LOST_BY_WITNESSES;
	if (request->witnesses & reading->present)
		return request->lacked_quorum ? LOST_WITHOUT_QUORUM : LOST_BY_WITNESSES;
	if (is_kept && history->keeps == KEEPS_ACKNOWLEDGED)
		return has_lost_power ? LOST_UNFLUSHED : LOST_BY_WITNESSES;
	return LOSS_KIND_COUNT;
}

bool word_is_lost_as(const struct request_history *history, uint32_t number, const struct checked_reading *reading,
		     enum loss_kind kind)
{
	return word_owed_as(history, &history->commands[number], reading) == kind &&
	       reading->states.holders[number] != reading->states.readers;
}

const struct command_record *rule_lost_write(const struct request_history *history,
					     const struct checked_reading *reading, enum loss_kind kind,
					     uint32_t *count)
{
	const struct command_record *first = NULL;

	*count = 0;
	for (uint32_t i = 0; i < history->count; i++)
		if (word_is_lost_as(history, i, reading, kind) && (*count)++ == 0)
			first = &history->commands[i];
	return first;
}

/* A request that has failed may take effect, but only once. */
const struct command_record *rule_applied_twice(const struct request_history *history,
						const struct checked_reading *reading, uint32_t copies,
						uint32_t *count)
{
	const struct command_record *first = NULL;

	*count = 0;
	for (uint32_t i = 0; i < history->count; i++)
		if (sent_is_request(history->commands[i].kind) && reading->states.copies[i].most > copies &&
		    (*count)++ == 0)
			first = &history->commands[i];
	return first;
}

void history_note_reading(struct request_history *history, const struct checked_reading *reading, uint32_t step)
{
	history->has_lost_setup = !rules_expect_service(history, reading);
	history->established |= reading->present;
	if ((uint32_t)__builtin_popcountll(reading->present) == history->cluster_size) {
		history->checked_step = step;
		history->is_forked = 0;
	}
	for (uint32_t i = 0; i < history->count; i++) {
		struct command_record *command = &history->commands[i];

		if (command->keepers && sent_is_request(command->kind) &&
		    reading->states.holders[i] != reading->states.readers)
			command->keepers = command->witnesses = 0; /* it must not be lost again, as another kind */
		if (command->kind == SENT_SETUP ? history->has_lost_setup : !is_in_all_states(history, reading, i))
			continue;
		command->witnesses = reading->present;
		command->keepers |= history->keeps ? reading->present : 0;
		command->is_shown = 1;
		command->first_newer = command->first_newer ? command->first_newer : (uint16_t)history->count;
		command->shown_ns = reading->now_ns;
		command->safe_step = history->checked_step;
		command->lacked_quorum = 0;
	}
}
