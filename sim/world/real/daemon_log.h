/* The lines of a real daemon's log that the world, the checker or the backend react to. */
#ifndef SIM_WORLD_REAL_DAEMON_LOG_H
#define SIM_WORLD_REAL_DAEMON_LOG_H

#include <stdint.h>

#include "core/votequorum.h"

enum daemon_log_kind {
	DAEMON_LOG_OTHER,
	DAEMON_LOG_STARTING,
	DAEMON_LOG_NEW_RING,
	DAEMON_LOG_SYNC_COMPLETED,
	DAEMON_LOG_TOKEN_LOST,
	DAEMON_LOG_PROCESS_PAUSE,
	DAEMON_LOG_RELOAD,
	DAEMON_LOG_LINK_UP,
	DAEMON_LOG_LINK_DOWN,
	DAEMON_LOG_NO_ACTIVE_LINKS,
	DAEMON_LOG_UNDECRYPTED,
	DAEMON_LOG_VOTEQUORUM_UNLOADED,
	DAEMON_LOG_OLD_FILE,       /* it exits because of its config_version */
	DAEMON_LOG_SHUTDOWN,       /* through libcfg; each member logs it */
	DAEMON_LOG_SIGNALLED,      /* it shuts down */
	DAEMON_LOG_KILLED,         /* through libcfg */
	DAEMON_LOG_FIXED_KEY,      /* a reload has modified a key that needs a restart */
	DAEMON_LOG_OUTSIDER,       /* a client has sent to a group without joining it */
	DAEMON_LOG_PROTOCOL_ERROR, /* any other error of totem, cpg, sync or cfg */
};

struct daemon_log_line {
	enum daemon_log_kind kind;
	bool is_from_totem;
	uint32_t version[4]; /* STARTING: "3.1.10", or from git "3.1.10.45-2ab885ab". Some packages log none. */
	uint32_t peer;       /* NO_ACTIVE_LINKS, LINK_DOWN: its node id; SHUTDOWN, KILLED: that of the requester */
	bool has_ring_id;    /* NEW_RING, except in corosync 2, which logs an address */
	struct vq_ring_id ring;
	const char *detail;        /* FIXED_KEY: the line from the key on; PROTOCOL_ERROR: from the subsystem on */
	const char *error;         /* a line of that level, from the subsystem on; else NULL */
	const char *joined, *left; /* NEW_RING: lists for daemon_log_next_id(); they point into the line */
};

struct daemon_log_line daemon_log_parse(const char *line);
/* Does the daemon of this node announce a clean exit? */
bool daemon_log_announces_stop(const struct daemon_log_line *line, uint32_t nodeid);
/* Takes the next node id from a list. False: there is none. */
bool daemon_log_next_id(const char **list, uint32_t *nodeid);

#endif
