/* What the readings show of a daemon's design: which instances serve, and which words its states keep. */
#ifndef SIM_JUDGE_REQUESTS_REQUEST_EVIDENCE_H
#define SIM_JUDGE_REQUESTS_REQUEST_EVIDENCE_H

#include "sim/judge/check.h"
#include "sim/judge/requests/request_rules.h"

struct state_trend {                                /* of the readings so far */
	uint64_t digest;                            /* of the previous one */
	uint32_t acknowledged;                      /* by then */
	uint32_t first_missing, first_acknowledged; /* of the first one that lacked a word; 0: none has */
	uint32_t has_reading;
	uint32_t most_items; /* of a state */
	uint32_t has_lacked_word;
	uint64_t read_ns; /* of the previous one */
};

void evidence_note_service(struct request_evidence *evidence, const struct request_history *history,
			   const struct checked_reading *reading);
/* Only for trusted states. */
void evidence_note_states(struct request_evidence *evidence, struct state_trend *trend,
			  const struct request_history *history, const struct checked_reading *reading);

/* Without a fault, has an instance stopped serving beside others? No choice of a primary explains that. */
bool evidence_has_unsteady_service(const struct request_evidence *evidence);
/* Have requests been acknowledged, none of which has changed a state? */
bool evidence_lacks_effect(const struct request_evidence *evidence);

#endif
