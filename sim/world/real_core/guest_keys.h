/* A guest's cmap: the keys under quorum. and nodelist. that corosync's parser would leave. Inside guest_run(). */
#ifndef SIM_WORLD_REAL_CORE_GUEST_KEYS_H
#define SIM_WORLD_REAL_CORE_GUEST_KEYS_H

#include "sim/world/real_core/real_core.h"

/* Which keys each node of the nodelist has besides its votes. */
enum nodelist_form {
	NODELIST_USUAL,          /* nodeid and ring0_addr */
	NODELIST_WITHOUT_IDS,    /* ring0_addr, as udp and udpu allow */
	NODELIST_WITHOUT_LINK_0, /* name, nodeid and ring1_addr, as knet allows */
	NODELIST_TWO_LINKS,      /* name, nodeid, ring0_addr and ring1_addr */
	NODELIST_FORMS
};

/* Before votequorum starts. */
void guest_keys_write(const struct vq_config *config);
/* `keys` is a struct real_core_keys, which receives those under quorum. */
void guest_keys_export(void *keys);
void guest_keys_import(const struct real_core_keys *keys);
/* As `corosync-cfgtool -R`. */
void guest_keys_reload(const struct vq_config *config);
/* A file that does not parse leaves the reload unfinished. */
void guest_keys_fail_reload(bool was_parsed);
/* As `corosync-cmapctl -s quorum.cancel_wait_for_all u8 1`, on a node whose keys are those of `config`. */
void guest_keys_cancel_wait_for_all(const struct vq_config *config);

#endif
