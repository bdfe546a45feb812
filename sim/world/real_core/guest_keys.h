/* A guest's cmap: the keys under quorum. and nodelist. that corosync's parser would leave. Inside guest_run(). */
#ifndef SIM_WORLD_REAL_CORE_GUEST_KEYS_H
#define SIM_WORLD_REAL_CORE_GUEST_KEYS_H

#include "core/votequorum.h"

/* Before votequorum starts. */
void guest_keys_write(const struct vq_config *config);
/* As `corosync-cfgtool -R`. */
void guest_keys_reload(const struct vq_config *config);
/* As `corosync-cmapctl -s quorum.cancel_wait_for_all u8 1`, on a node whose keys are those of `config`. */
void guest_keys_cancel_wait_for_all(const struct vq_config *config);

#endif
