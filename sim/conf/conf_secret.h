/*
 * totem.key is the cluster's secret. It is replaced before a corosync.conf is parsed, so no later code has it: nodes,
 * reports and workers all get a made-up key, as they do instead of an authkey.
 */
#ifndef SIM_CONF_CONF_SECRET_H
#define SIM_CONF_CONF_SECRET_H

#include <stddef.h>
#include <stdint.h>

/*
 * Replaces each key in place, also one that is commented out, misplaced or part of a line that corosync refuses. The
 * made-up key has the same length, so corosync's verdict on the file stays the same.
 *
 * Returns a digest of the last key outside comments, by which two files can be compared; 0: there is none.
 */
uint64_t conf_replace_keys(char *text, size_t size);

#endif
