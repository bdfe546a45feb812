/*
 * Steps, observations and clients of a scenario in words of one line.
 */
#ifndef SIM_REPORT_WORDS_OBSERVATIONS_H
#define SIM_REPORT_WORDS_OBSERVATIONS_H

#include <stdio.h>

#include "sim/world/observe.h"

/* "partition 1 2 | 3", "trackstart client a", ...; its name in front when it has one. */
void wording_step(const struct scenario *scenario, uint32_t step, FILE *to);
/* "step 2", or "step 3.2.1" in a repeat. */
void wording_step_number(const struct scenario *scenario, uint32_t step, FILE *to);
/* The same with what it is, in short: "step 2 (partition)", "step 3.2.1 (partition, round 2 of 5)". */
void wording_place(const struct scenario *scenario, uint32_t step, FILE *to);
/* The same as a text, to be freed, of a step that happens in several rounds; "" of others, whose line says it. */
char *wording_round(const struct scenario *scenario, uint32_t step);
/* "node 2 forms ring 1.8 with members 1 2", without an end of line. False: nothing worth a line. */
bool wording_observation(const struct scenario *scenario, const struct observation *observation, FILE *to);
/* The same as a text of its own, to be freed; NULL: nothing worth a line. */
char *wording_line(const struct scenario *scenario, const struct observation *observation);
/* "a", or "a@1" when clients of several nodes have that name. */
#define WORDING_CLIENT_MAX 300u
const char *wording_client(const struct scenario *scenario, uint32_t client, char text[WORDING_CLIENT_MAX]);
/* "member", "dead", "leaving"; NULL: none of these. */
const char *wording_node_state(uint32_t state);
void wording_members(const struct scenario *scenario, const struct vq_entry *entries, uint32_t count, FILE *to);
void wording_notification(const struct scenario *scenario, const struct vq_notification *notification, FILE *to);
/* ": quorate", or what else a successful query has returned. */
void wording_reply_values(const struct observation *observation, FILE *to);

#endif
