/*
 * What differs between the two kinds of corosync that a node can run: the simulated one (daemon.c) and the real one
 * (real/real_daemons.c). world_create() chooses the table. Operations are called for steps and membership changes, not for
 * each event.
 */
#ifndef SIM_WORLD_DAEMON_OPS_H
#define SIM_WORLD_DAEMON_OPS_H

#include "sim/world/participant.h"

struct daemon_ops {
	uint32_t participants; /* those that may join, as bits 1 << enum participant_place */
	/* Cores, rings and knet's heartbeats are in the block, and only the world's own events change them. */
	bool simulates_totem;

	/* The caller has checked the node's state, and for pause and resume has already changed and observed it. */
	void (*start)(struct world *world, uint32_t node);
	void (*pause)(struct world *world, uint32_t node);
	void (*resume)(struct world *world, uint32_t node);
	/* Called for a node in any state. file: as node_state.file_config. */
	void (*crash)(struct world *world, uint32_t node, const struct step *step);
	void (*reload)(struct world *world, uint32_t node, uint32_t file);
	void (*cancel_wait_for_all)(struct world *world, uint32_t node);
	void (*client_step)(struct world *world, uint32_t index);

	/* Returns enum vq_error. nodeid 0: the node itself. */
	int (*getinfo)(const struct world *world, uint32_t node, uint32_t nodeid, struct vq_info *info);
	bool (*shares_ring)(const struct world *world, uint32_t node, uint32_t other);
	/* The corosync.conf that the node's quorum device uses, as node_state.file_config. */
	uint32_t (*device_file)(const struct world *world, uint32_t node);
	/* For the script; may start work that makes the answer false. */
	bool (*has_settled)(struct world *world);

	/* NULL for real daemons, which do these things themselves. */
	void (*begin_stop)(struct world *world, uint32_t node);
	void (*disconnect_clients)(struct world *world, uint32_t node);
	void (*reach_changed)(
		struct world *world); /* a node has gone down, or the network or a nodelist has changed */
	/* NULL for real daemons. Warns where a real cluster may behave differently after this step. */
	void (*warn_of_limits)(struct world *world, uint32_t index);

	/* NULL for simulated daemons. They query the daemons; false: the answers have not arrived yet. */
	bool (*may_begin_step)(struct world *world, uint32_t index);
	bool (*refresh)(struct world *world);
	void (*poll)(struct world *world); /* while an `always` or `within` expectation is sampled */
};

extern const struct daemon_ops simulated_daemon_ops;
extern const struct daemon_ops real_daemon_ops;

static inline void daemons_reach_changed(struct world *world)
{
	if (world->daemon_ops->reach_changed)
		world->daemon_ops->reach_changed(world);
}

#endif
