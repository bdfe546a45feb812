/*
 * When diskless sbd counts a quorate node as without quorum. harness/tests/pacemaker/test_sbd.py shows each rule on
 * the real sbd.
 */
#ifndef SIM_CIB_SBD_QUORUM_H
#define SIM_CIB_SBD_QUORUM_H

#include "core/votequorum.h"
#include "sim/cib/cib.h"

/* With two_node, a node that has seen its peer is reset when it is alone. */
bool sbd_needs_both_nodes(const struct vq_config *config);
/*
 * The quorum device's sync_timeout in seconds if it exceeds the watchdog timeout, else 0. sbd then does not finish
 * starting, and a running sbd resets its node.
 */
uint32_t sbd_excessive_sync_timeout_s(const struct vq_config *config, uint32_t watchdog_s);
/* Adds the notes CIB_NOTE_SBD_* to a rewritten CIB. */
void cib_note_sbd_quorum(struct reading *reading, struct cib *cib, const struct vq_config *config);

#define SBD_MARGIN_S 5u /* of the suggested watchdog timeout over sync_timeout */

#define CIB_NOTE_SBD_MSGWAIT "sbd-msgwait"
#define CIB_NOTE_SBD_DISKLESS "sbd-watchdog-timeout"
#define CIB_NOTE_SBD_TWO_NODE "sbd-two-node"
#define CIB_NOTE_SBD_SYNC_TIMEOUT "sbd-sync-timeout"

#endif
