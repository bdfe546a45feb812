/* Daemons of Pacemaker that end and are started again: pacemakerd does so without a pause, and may never stop. */
#ifndef SIM_PROGRAMS_PACEMAKER_RESPAWN_LOOP_H
#define SIM_PROGRAMS_PACEMAKER_RESPAWN_LOOP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define DAEMONS_MAX 8u
#define DAEMON_ENDS_MAX 20u /* without rest between */

struct daemon_ends { /* zeroed before first use, and when the node has come to rest */
	struct daemon_end {
		char name[32];   /* pacemaker-fenced */
		char error[256]; /* the last one that tells more than that it ends */
		char how[64];    /* "with signal 6 (Aborted)" */
		uint32_t count;
	} daemons[DAEMONS_MAX];
};

/* words: a line of the log, as "DAEMON LEVEL: WORDS". */
void daemon_ends_hear(struct daemon_ends *ends, const char *words);
/* True: one of them does not run, and why, with what it said last. */
bool daemon_ends_again(const struct daemon_ends *ends, const char *node, char *why, size_t why_size);

#endif
