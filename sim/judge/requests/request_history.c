#include "sim/judge/requests/request_history.h"

#include "sim/base/ensure.h"

#define BURST_SPREAD_NS (50 * SCENARIO_MS) /* a running clock advances while the commands start */

static void note_burst(struct request_history *history)
{
	struct command_record *last = &history->commands[history->count - 1];

	for (uint32_t i = history->count - 1; i-- > 0 && last->kind == SENT_IN_ROUND;) {
		struct command_record *other = &history->commands[i];

		if (other->started_ns + BURST_SPREAD_NS < last->started_ns)
			return;
		if (other->kind == SENT_IN_ROUND && other->instance == last->instance && other->result == RESULT_OPEN)
			other->is_in_burst = last->is_in_burst = 1;
	}
}

void history_start_command(struct request_history *history, enum sent_kind kind, uint32_t instance, uint64_t now_ns)
{
	ALWAYS(history->count < SENDER_COMMANDS_MAX);
	if (!history->has_requests)
		history->established = history->living & history->quorate;
	history->has_requests |= sent_is_request(kind);
	history->commands[history->count++] =
		(struct command_record){.started_ns = now_ns,
					.safe_step = history->checked_step,
					.kind = (uint8_t)kind,
					.instance = (uint8_t)instance,
					.is_orphan = !(history->living >> instance & 1),
					.is_in_doubt = history->doubting >> instance & 1};
	note_burst(history);
}

void history_end_command(struct request_history *history, uint32_t number, uint32_t status, uint64_t ring,
			 uint64_t now_ns)
{
	struct command_record *command = &history->commands[number];
	const uint64_t own = instance_bit(command->instance);

	ALWAYS(number < history->count && command->result == RESULT_OPEN);
	command->ended_ns = now_ns;
	command->status = (uint8_t)status;
	command->result = status ? RESULT_FAILED : RESULT_SUCCEEDED;
	if (status || command->kind == SENT_FOR_STATE)
		return;
	if (command->is_in_doubt || command->is_orphan) {
		history->has_lost_setup |= command->kind == SENT_SETUP;
		return;
	}
	history->has_lost_setup = 0;
	command->lacked_quorum = !(history->quorate & own);
	if (!command->lacked_quorum)
		command->witnesses = own | (ring & history->established);
	else if (command->kind == SENT_IN_CHECK) /* by now the instance has had the grace period to notice */
		command->witnesses = own;
	if (history->keeps && !command->lacked_quorum && !history->is_forked)
		command->keepers = own | (ring & history->living);
}

void history_set_quorate(struct request_history *history, uint64_t instances)
{
	history->quorate = instances;
	history->established &= instances;
}

void history_set_doubting(struct request_history *history, uint64_t instances)
{
	for (uint32_t i = 0; i < history->count && instances & ~history->doubting; i++)
		if (history->commands[i].result == RESULT_OPEN && instances >> history->commands[i].instance & 1)
			history->commands[i].is_in_doubt = 1;
	history->doubting = instances;
}

static void remove_witnesses(struct request_history *history, struct command_record *command, uint64_t instances)
{
	if (command->kind == SENT_SETUP && command->witnesses && !(command->witnesses & ~instances))
		history->has_lost_setup = 1;
	command->witnesses &= ~instances;
}

/* A word that was too young may be gone, so only another reading makes it count as shown. */
static void settle_word(struct command_record *command, uint64_t now_ns)
{
	command->is_shown &= command->ended_ns + WRITTEN_BACK_NS <= now_ns;
	command->is_settled = command->is_shown;
}

static bool setup_survives(const struct request_history *history, const struct command_record *setup, uint64_t now_ns)
{
	return history->keeps == KEEPS_ACKNOWLEDGED ||
	       (history->keeps == KEEPS_CHECKED && setup->ended_ns + WRITTEN_BACK_NS <= now_ns);
}

void history_note_exit(struct request_history *history, uint32_t instance, uint64_t now_ns)
{
	history->established &= ~instance_bit(instance);
	history->restarted |= instance_bit(instance);
	for (struct command_record *each = history->commands; each < history->commands + history->count; each++) {
		each->is_orphan |= each->instance == instance && each->result == RESULT_OPEN;
		settle_word(each, now_ns);
		if (each->kind != SENT_SETUP || !setup_survives(history, each, now_ns))
			remove_witnesses(history, each, instance_bit(instance));
	}
}

void history_note_power_loss(struct request_history *history, uint64_t now_ns)
{
	history->power_lost_ns = now_ns;
	for (uint32_t i = 0; i < history->count; i++)
		settle_word(&history->commands[i], now_ns);
}

void history_note_wipe(struct request_history *history, uint32_t instance)
{
	for (struct command_record *each = history->commands; each < history->commands + history->count; each++) {
		each->keepers &= ~instance_bit(instance);
		remove_witnesses(history, each, instance_bit(instance));
	}
}

static bool can_do_without(const struct request_history *history, uint64_t members, uint64_t informed)
{
	return !(members & informed) || history_is_majority(history, members & history->living & ~informed);
}

/* An instance that has accepted a word without quorum must bring it along, whatever the majority has done meanwhile. */
void history_note_partition(struct request_history *history, uint64_t members)
{
	for (struct command_record *each = history->commands; each < history->commands + history->count; each++) {
		if (!each->lacked_quorum && can_do_without(history, members, each->witnesses))
			remove_witnesses(history, each, UINT64_MAX);
		if (each->keepers && can_do_without(history, members, each->keepers)) {
			history->is_forked |= !(members & each->keepers);
			each->keepers = 0;
		}
	}
}
