#include "sim/judge/requests/request_evidence.h"

static void note_service(struct service_evidence *service, const struct request_history *history,
			 const struct checked_reading *reading, enum sent_kind kind)
{
	uint64_t serving = 0, refusing;

	for (uint32_t i = reading->first_command; i < history->count; i++)
		if (history->commands[i].kind == kind && history->commands[i].result == RESULT_SUCCEEDED)
			serving |= instance_bit(history->commands[i].instance) & reading->present;
	(void)find_failed_command(history, reading, kind, &refusing);
	service->serving |= serving;
	service->refusing |= refusing;
	service->is_shared |= __builtin_popcountll(serving) > 1;
}

void evidence_note_service(struct request_evidence *evidence, const struct request_history *history,
			   const struct checked_reading *reading)
{
	note_service(&evidence->of_requests, history, reading, SENT_IN_CHECK);
	note_service(&evidence->of_states, history, reading, SENT_FOR_STATE);
}

/* Concurrent requests may be applied in any order, so a word is older only if it was acknowledged before the other began. */
static bool has_gap(const struct request_history *history, const struct state_reading *states)
{
	uint64_t oldest_ns = UINT64_MAX;

	for (uint32_t i = 0; i < history->count; i++)
		if (command_is_acknowledged(&history->commands[i]) && states->holders[i] &&
		    history->commands[i].ended_ns < oldest_ns)
			oldest_ns = history->commands[i].ended_ns;
	for (uint32_t i = 0; i < history->count; i++)
		if (command_is_acknowledged(&history->commands[i]) && states->holders[i] != states->readers &&
		    (states->holders[i] || history->commands[i].started_ns > oldest_ns))
			return true;
	return false;
}

static void note_copies(struct request_evidence *evidence, const struct request_history *history,
			const struct state_reading *states)
{
	for (uint32_t i = 0; i < history->count; i++) {
		const struct word_copies *copies = &states->copies[i];

		if (!sent_is_request(history->commands[i].kind) || !copies->most)
			continue;
		if (!evidence->fewest_copies || copies->fewest < evidence->fewest_copies)
			evidence->fewest_copies = copies->fewest;
		if (copies->most > evidence->most_copies)
			evidence->most_copies = copies->most;
	}
}

/* A daemon that writes a snapshot now and then loses only its newest words, and the same ones everywhere. */
static void note_survivors(struct request_evidence *evidence, const struct request_history *history,
			   const struct state_reading *states)
{
	uint64_t first_lost_ns = UINT64_MAX, last_kept_ns = 0;

	evidence->shown_words = evidence->surviving_words = 0;
	for (uint32_t i = 0; i < history->count; i++) {
		const struct command_record *word = &history->commands[i];

		if (!command_is_acknowledged(word) || !word->is_settled)
			continue;
		evidence->shown_words++;
		evidence->surviving_words += states->holders[i] != 0;
		evidence->has_gap_after_power_loss |= states->holders[i] && states->holders[i] != states->readers;
		if (states->holders[i])
			last_kept_ns = word->started_ns;
		else if (word->ended_ns < first_lost_ns)
			first_lost_ns = word->ended_ns;
	}
	evidence->has_gap_after_power_loss |= first_lost_ns < last_kept_ns;
}

/* A state that only its size bounds never shrinks. One that expires its words does, and so does a log that is compacted. */
static void note_size(struct request_evidence *evidence, struct state_trend *trend, uint32_t items, bool lacks_word)
{
	if (lacks_word && (!trend->has_lacked_word || items < evidence->bound))
		evidence->bound = items;
	evidence->has_shrunk |= lacks_word && items < trend->most_items;
	trend->has_lacked_word |= lacks_word;
	trend->most_items = items > trend->most_items ? items : trend->most_items;
}

void evidence_note_states(struct request_evidence *evidence, struct state_trend *trend,
			  const struct request_history *history, const struct checked_reading *reading)
{
	const struct state_reading *states = &reading->states;
	uint32_t acknowledged = 0, missing = 0;

	for (uint32_t i = 0; i < history->count; i++) {
		acknowledged += command_is_acknowledged(&history->commands[i]);
		missing += command_is_acknowledged(&history->commands[i]) && !states->holders[i];
	}
	evidence->has_words |= missing < acknowledged;
	evidence->has_gap |= has_gap(history, states);
	if (missing && !trend->first_missing) {
		trend->first_missing = missing;
		trend->first_acknowledged = acknowledged;
	}
	evidence->has_outgrown_loss =
		missing && missing == trend->first_missing && acknowledged - missing > 2 * trend->first_acknowledged;
	if (trend->has_reading && acknowledged > trend->acknowledged) {
		evidence->has_effect |= states->digest != trend->digest;
		evidence->lacks_effect |= states->digest == trend->digest;
	}
	evidence->state_digest = 31 * evidence->state_digest + states->digest;
	note_size(evidence, trend, states->states->items, missing != 0);
	note_copies(evidence, history, states);
	if (history->power_lost_ns > trend->read_ns)
		note_survivors(evidence, history, states);
	trend->has_reading = 1;
	trend->read_ns = reading->now_ns;
	trend->digest = states->digest;
	trend->acknowledged = acknowledged;
}

static bool is_unsteady(const struct service_evidence *service)
{
	return service->is_shared && service->serving & service->refusing;
}

bool evidence_has_unsteady_service(const struct request_evidence *evidence)
{
	return is_unsteady(&evidence->of_requests) || is_unsteady(&evidence->of_states);
}

bool evidence_lacks_effect(const struct request_evidence *evidence)
{
	return evidence->lacks_effect && !evidence->has_effect && !evidence->has_words;
}
