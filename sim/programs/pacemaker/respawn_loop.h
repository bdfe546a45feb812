/* Detects a Pacemaker daemon in a respawn loop: pacemakerd restarts it without a pause, possibly forever. */
#ifndef SIM_PROGRAMS_PACEMAKER_RESPAWN_LOOP_H
#define SIM_PROGRAMS_PACEMAKER_RESPAWN_LOOP_H

#include <stddef.h>
#include <stdint.h>

#define DAEMONS_MAX 8u
#define RESPAWN_LIMIT 20u /* exits without the node settling in between */

struct daemon_exits { /* zero it before first use, and whenever the node settles */
	struct daemon_exit_record {
		char name[32];   /* pacemaker-fenced */
		char error[256]; /* its last informative error message */
		char how[64];    /* "with signal 6 (Aborted)" */
		uint32_t count;
	} daemons[DAEMONS_MAX];
};

/* `line` is a log line of the form "DAEMON LEVEL: MESSAGE". */
void respawn_parse_line(struct daemon_exits *exits, const char *line);
/* Whether a daemon has reached RESPAWN_LIMIT. If so, `error` describes it. */
bool respawn_loop_found(const struct daemon_exits *exits, const char *node, char *error, size_t error_size);

#endif
