/* Reads what a node's programs have made of its /etc/corosync. No link is followed out of the node. */
#ifndef SIM_MACHINE_NODE_EDITED_CONF_H
#define SIM_MACHINE_NODE_EDITED_CONF_H

#include <stdint.h>
#include <sys/types.h>

/* A fast check. False: corosync.conf is as votesim wrote it, and nothing was written to uidgid.d. */
bool edited_conf_is_touched(uint32_t node);
/* The text of corosync.conf, which the caller frees. NULL: it is missing, huge, or no regular file. */
char *edited_conf_read(uint32_t node);
/* The files in uidgid.d of a node that is on, also the host's, joined in the order of their names. The caller frees it. */
char *edited_conf_read_uidgid(pid_t init_pid);

#endif
