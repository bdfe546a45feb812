/* Why a client's callbacks or replies differ from what was expected. Causes in the cluster come from why_state(). */
#ifndef SIM_JUDGE_WHY_CLIENTS_H
#define SIM_JUDGE_WHY_CLIENTS_H

#include "sim/judge/blamed_step.h"

/* Explains the first difference. */
void why_callbacks(const struct judge *judge, const struct callbacks_expected *expected,
		   const struct callback_stream *stream, char why[WHY_MAX]);
/* A client that has no connection, or has not called trackstart on it. */
void why_no_connection(const struct judge *judge, uint32_t client, char why[WHY_MAX]);
/* error: the unexpected result of the step's call; 0: it has not returned. */
void why_reply(const struct judge *judge, const struct step *step, int error, char why[WHY_MAX]);
void why_excluded(const struct judge *judge, const struct callbacks_expected *expected,
		  const struct callback_stream *stream, char why[WHY_MAX]);
/* differs: the pattern_field bits in which the client's latest callback of that kind differs, or DIFFERENT_KIND. */
void why_latest(const struct judge *judge, uint32_t client, const struct callback_pattern *pattern, uint32_t differs,
		char why[WHY_MAX]);

#endif
