/*
 * What the files for real daemons call in each other. The rest of the world reaches them only through real_daemon_ops
 * (daemon_ops.h) and as participants.
 */
#ifndef SIM_WORLD_REAL_REAL_DAEMONS_H
#define SIM_WORLD_REAL_REAL_DAEMONS_H

#include "sim/world/participant.h"
#include "sim/world/real/client_protocol.h"

/* ---- real_daemons.c ---- */
/* Something has happened, so the cluster has to settle again. */
void real_daemons_unsettle(struct world *world);
/* Does the world wait for them to settle? Also without real daemons. */
bool real_daemons_are_busy(const struct world *world);
/* A client has lost its connection. During a clean stop that happens shortly before the daemon exits. */
void real_daemon_disconnected(struct world *world, uint32_t node);
/* Is this input the first message after a daemon's start? */
bool real_daemon_announces_itself(const struct incoming *input);
/* OBSERVE_NODE_UP or OBSERVE_RELOADED; `context` identifies the file, as for scenario_conf(). */
void real_daemon_observe_file(struct world *world, enum observation_kind kind, uint32_t node);
/* The daemon's next exit is the result of corosync-cfgtool -k. */
void real_daemon_expect_kill(struct world *world, uint32_t node);
/* The request to kill the daemon has failed, so it is killed directly. */
void real_daemon_kill_failed(struct world *world, uint32_t node);
bool real_daemon_is_in_sync(const struct world *world, uint32_t node);
struct vq_ring_id real_daemon_ring(const struct world *world, uint32_t node);

/* ---- real_clients.c ---- */
/* client: CLIENT_MONITOR for the node's monitor or device. */
void real_command_send(struct world *world, uint32_t node, uint32_t client, const struct real_command *command);
void real_client_step(struct world *world, uint32_t index);
void real_client_receive(struct world *world, uint32_t node, uint32_t client, const struct real_message *message);
bool real_clients_have_device(const struct world *world);
/* The longest that a connected client waits before it dispatches a callback, or notices its daemon's exit. */
uint64_t real_clients_slowest_ns(const struct world *world);

/* ---- real_devices.c ---- */
/* Ignores messages that are not about the device. */
void real_device_receive(struct world *world, uint32_t node, const struct real_message *message);
/* Has every device noticed what has happened? */
bool real_devices_have_settled(const struct world *world);
/* Does the node's device cast another vote than its daemon's answer to getinfo shows? */
bool real_device_vote_differs(const struct world *world, uint32_t node, const struct vq_info *info);
/* The longest that devices and their server stay silent before one of them acts; 0: there are none. */
uint64_t real_devices_slowest_ns(const struct world *world);

/* ---- real_admin.c ---- */
void real_admin_reload(struct world *world, uint32_t node, uint32_t file);
void real_admin_cancel_wait_for_all(struct world *world, uint32_t node);
/* Asks the monitor of `killer` to kill the node's daemon. */
void real_admin_kill(struct world *world, uint32_t killer, uint32_t node);
/* Ignores messages that are not about these operations. */
void real_admin_receive(struct world *world, uint32_t node, const struct real_message *message);
/* Have they taken effect on all nodes? */
bool real_admin_is_done(const struct world *world);

#endif
