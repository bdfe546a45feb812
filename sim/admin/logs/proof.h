/* What was made of the logs, played: does it come to what they say? */
#ifndef SIM_ADMIN_LOGS_PROOF_H
#define SIM_ADMIN_LOGS_PROOF_H

#include "sim/admin/logs/skeleton.h"

/* Writes the scenario of the skeleton; where it comes to something else when it is played, its steps say so. Mistakes leave to
 * the record's reading. */
void proof_write(struct skeleton *skeleton, struct lives_story *story, const struct members *members, FILE *to);

#endif
