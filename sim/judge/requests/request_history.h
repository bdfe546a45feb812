/*
 * The history of a run's commands, and which of their words the cluster owes. A set of instances is a bit mask.
 *
 * A service may keep its data in memory. So a word is owed only while the cluster has witnesses: instances that must
 * have received it, and have not exited since.
 *
 * With `keeps`, a word also has keepers: instances that must have it on their disks. An exit ends no keeper. Whether they
 * owe the word depends on what was promised, and on when the power was lost: see word_owed_as().
 */
#ifndef SIM_JUDGE_REQUESTS_REQUEST_HISTORY_H
#define SIM_JUDGE_REQUESTS_REQUEST_HISTORY_H

#include "sim/scenario/scenario.h"
#include "sim/world/sender_event.h"

#define WRITTEN_BACK_NS (60000 * SCENARIO_MS) /* by then Linux has written data that nobody has flushed */

enum command_result : uint8_t { RESULT_OPEN, RESULT_SUCCEEDED, RESULT_FAILED };

struct command_record { /* its index is the number in its word */
	uint64_t started_ns, ended_ns;
	uint64_t witnesses; /* 0: no living instance must know the word */
	uint64_t keepers;
	uint64_t shown_ns;  /* when all states of a reading last had the word; 0: never */
	uint32_t safe_step; /* the faults before this step cannot explain its failure */
	enum sent_kind kind;
	enum command_result result;
	uint8_t instance, status;
	uint8_t is_orphan;     /* its instance has exited while it was open */
	uint8_t is_in_doubt;   /* it was open while its node could not know of a fault */
	uint8_t lacked_quorum; /* when it was acknowledged; no reading has shown the word since */
	uint8_t is_shown;      /* by a reading, and no exit has come too early for it since */
	uint8_t is_settled;    /* it was shown and old enough at the latest exit */
	uint8_t is_in_burst;   /* it was sent to its instance together with another */
	uint16_t first_newer;  /* the first command after a reading had shown the word; 0: none has */
};

_Static_assert(SENDER_COMMANDS_MAX <= UINT16_MAX, "first_newer is the number of a command");

struct request_history {
	uint64_t living, quorate;
	uint64_t doubting;      /* a member of their ring has failed or is cut off, and no new ring has come */
	uint64_t established;   /* they have lived with quorum since the first request, or since a reading */
	uint64_t restarted;     /* they have exited since a check last had them */
	uint64_t power_lost_ns; /* the latest time at which any node did; 0: none has */
	enum kept_words keeps;
	uint32_t is_forked; /* a quorate ring has lacked all keepers of a word, and no reading of all has followed */
	uint32_t cluster_size;
	uint32_t checked_step; /* of the last trusted reading of all instances */
	uint32_t count;
	uint16_t has_requests;
	uint16_t has_lost_setup; /* so the service may refuse everything */
	struct command_record commands[SENDER_COMMANDS_MAX];
};

static inline uint64_t instance_bit(uint32_t instance)
{
	return UINT64_C(1) << instance;
}

static inline bool history_is_majority(const struct request_history *history, uint64_t instances)
{
	return 2 * (uint32_t)__builtin_popcountll(instances) > history->cluster_size;
}

static inline bool command_is_acknowledged(const struct command_record *command)
{
	return sent_is_request(command->kind) && command->result == RESULT_SUCCEEDED;
}

void history_start_command(struct request_history *history, enum sent_kind kind, uint32_t instance, uint64_t now_ns);
/* ring: the instances on the ring of its node. */
void history_end_command(struct request_history *history, uint32_t number, uint32_t status, uint64_t ring,
			 uint64_t now_ns);
void history_set_quorate(struct request_history *history, uint64_t instances);
void history_set_doubting(struct request_history *history, uint64_t instances);
/* The instance has lost its memory. */
void history_note_exit(struct request_history *history, uint32_t instance, uint64_t now_ns);
/* Follows or precedes the exit of an instance on that node, if one lives. */
void history_note_power_loss(struct request_history *history, uint64_t now_ns);
/* The instance has lost its disk. */
void history_note_wipe(struct request_history *history, uint32_t instance);
/* These instances, living or not, are on a quorate ring, which may continue without the words that it does not know. */
void history_note_partition(struct request_history *history, uint64_t members);

#endif
