/*
 * What differs between the two kinds of votequorum that a simulated daemon can have: the built-in core
 * (builtin_core.c) and corosync's own (real_core/real_core_ops.c). world_create() chooses the table. The operations
 * mean what the functions of core/votequorum.h mean, and act through world->host.
 */
#ifndef SIM_WORLD_CORE_OPS_H
#define SIM_WORLD_CORE_OPS_H

#include "sim/world/state.h"

struct core_here { /* the ctx of a core's host */
	struct world *world;
	uint32_t node;
};

struct core_ops {
	/* Returns NULL, or why it refuses the configuration. */
	const char *(*start)(struct core_here *here, const struct vq_config *config);
	void (*leave)(struct core_here *here);
	/* cancels: cancel_wait_for_all follows, and is the reason. */
	void (*reload)(struct core_here *here, const struct vq_config *config, bool cancels);
	void (*cancel_wait_for_all)(struct core_here *here);
	void (*timer_fired)(struct core_here *here, enum vq_timer timer);
	void (*sync_init)(struct core_here *here, struct vq_ring_id ring, const uint32_t *ids, uint32_t count);
	void (*sync_process)(struct core_here *here);
	void (*sync_activate)(struct core_here *here);
	bool (*deliver)(struct core_here *here, uint32_t sender, const void *message, size_t size);
	void (*open)(struct core_here *here, uint32_t connection);
	void (*close)(struct core_here *here, uint32_t connection);
	int (*request)(struct core_here *here, uint32_t connection, const struct vq_request *request,
		       struct vq_reply *reply);
	int (*info)(const struct world *world, uint32_t node, uint32_t nodeid, struct vq_info *info);
	bool (*holds_sync)(const struct world *world, uint32_t node);

	/* The rest is NULL for the built-in core. */
	/* As info(), but a core that fails in it does not abort: a report must not change the run. */
	int (*peek)(const struct world *world, uint32_t node, uint32_t nodeid, struct vq_info *info);
	/* The built-in core has no quorum service: quorum_clients.c simulates that. */
	void (*quorum_sync)(struct core_here *here);
	void (*quorum_open)(struct core_here *here, uint32_t connection, uint32_t model);
	void (*quorum_close)(struct core_here *here, uint32_t connection);
	void (*quorum_request)(struct core_here *here, uint32_t connection, const struct vq_request *request,
			       struct vq_reply *reply);
	/* A reload has begun, and failed: in the parser, which leaves it unfinished, or after it. */
	void (*failed_reload)(struct core_here *here, bool was_parsed);
	/* How and where a core that has aborted did so. */
	const char *(*fault)(const struct world *world, uint32_t node);
	/* What the cores keep outside the block. Both return its size; a NULL snapshot only measures. */
	size_t (*save)(const struct world *world, void *snapshot);
	size_t (*restore)(struct world *world, const void *snapshot);
	void (*free)(struct world *world);
};

extern const struct core_ops builtin_core_ops;
/* Gives the world corosync's own votequorum, and returns what one call into it can need. */
struct needs real_cores_attach(struct world *world, struct real_core_build *build);

#endif
