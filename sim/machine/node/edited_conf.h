/* Reads what a node's programs have made of its /etc/corosync. No link that they have created is followed. */
#ifndef SIM_MACHINE_NODE_EDITED_CONF_H
#define SIM_MACHINE_NODE_EDITED_CONF_H

#include <stdbool.h>
#include <stdint.h>

/* A fast check. False: corosync.conf is as votesim wrote it, and nothing was written to uidgid.d. */
bool edited_conf_is_touched(uint32_t node);
/* The text of corosync.conf, which the caller frees. NULL: it is missing, huge, or no regular file. */
char *edited_conf_read(uint32_t node);
/* The files that were written to uidgid.d, joined in the order of their names. The caller frees it. */
char *edited_conf_read_uidgid(uint32_t node);

#endif
