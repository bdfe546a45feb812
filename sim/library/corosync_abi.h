/*
 * The types and functions of <corosync/votequorum.h> and <corosync/quorum.h>, so that building votesim does not need those
 * headers. The tests compile against the real ones. Error codes and flags have the values of core/votequorum.h.
 */
#ifndef SIM_LIBRARY_COROSYNC_ABI_H
#define SIM_LIBRARY_COROSYNC_ABI_H

#include <stdint.h>

#define DEVICE_NAME_SIZE 255

struct abi_ring_id {
	uint32_t nodeid;
	uint64_t seq;
};

struct abi_node {
	uint32_t nodeid, state;
};

struct abi_info {
	unsigned int node_id, node_state, node_votes, node_expected_votes, highest_expected, total_votes, quorum,
		flags, qdevice_votes;
	char qdevice_name[DEVICE_NAME_SIZE];
};

struct votequorum_callbacks {
	void (*quorum)(uint64_t handle, uint64_t context, uint32_t quorate, uint32_t count, struct abi_node *nodes);
	void (*expected_votes)(uint64_t handle, uint64_t context, uint32_t expected_votes);
	void (*nodelist)(uint64_t handle, uint64_t context, struct abi_ring_id ring, uint32_t count,
			 uint32_t *members);
};

/* The next corosync's votequorum_model_v1_data_t. */
struct votequorum_model_data {
	int model;
	struct votequorum_callbacks callbacks;
	void (*extra_info)(uint64_t handle, uint64_t context, uint32_t nodeid, uint32_t size, void *bytes);
};

struct quorum_callbacks_v0 {
	void (*quorum)(uint64_t handle, uint32_t quorate, uint64_t ring_seq, uint32_t count, uint32_t *members);
};

struct quorum_callbacks_v1 {
	void (*quorum)(uint64_t handle, uint32_t quorate, struct abi_ring_id ring, uint32_t count,
		       const uint32_t *members);
	void (*nodelist)(uint64_t handle, struct abi_ring_id ring, uint32_t count, const uint32_t *members,
			 uint32_t joined_count, const uint32_t *joined, uint32_t left_count, const uint32_t *left);
};

struct quorum_model_data {
	int model;
	union {
		struct quorum_callbacks_v0 v0;
		struct quorum_callbacks_v1 v1;
	};
};

int votequorum_initialize(uint64_t *handle, const struct votequorum_callbacks *callbacks);
int votequorum_finalize(uint64_t handle);
int votequorum_dispatch(uint64_t handle, int type);
int votequorum_fd_get(uint64_t handle, int *fd);
int votequorum_getinfo(uint64_t handle, unsigned int nodeid, struct abi_info *info);
int votequorum_setexpected(uint64_t handle, unsigned int expected_votes);
int votequorum_setvotes(uint64_t handle, unsigned int nodeid, unsigned int votes);
int votequorum_trackstart(uint64_t handle, uint64_t context, unsigned int flags);
int votequorum_trackstop(uint64_t handle);
int votequorum_context_get(uint64_t handle, void **context);
int votequorum_context_set(uint64_t handle, void *context);
int votequorum_qdevice_register(uint64_t handle, const char *name);
int votequorum_qdevice_unregister(uint64_t handle, const char *name);
int votequorum_qdevice_update(uint64_t handle, const char *old_name, const char *new_name);
int votequorum_qdevice_poll(uint64_t handle, const char *name, unsigned int cast_vote, struct abi_ring_id ring);
int votequorum_qdevice_master_wins(uint64_t handle, const char *name, unsigned int allow);
int votequorum_model_initialize(uint64_t *handle, const struct votequorum_model_data *data);
int votequorum_set_qdevice_extra_info(uint64_t handle, uint32_t size, const void *bytes);
int votequorum_get_qdevice_extra_info(uint64_t handle, unsigned int nodeid, uint32_t *size, void *bytes);

int quorum_initialize(uint64_t *handle, const struct quorum_callbacks_v0 *callbacks, uint32_t *quorum_type);
int quorum_model_initialize(uint64_t *handle, int model, const struct quorum_model_data *data, uint32_t *quorum_type,
			    void *context);
int quorum_finalize(uint64_t handle);
int quorum_fd_get(uint64_t handle, int *fd);
int quorum_dispatch(uint64_t handle, int type);
int quorum_getquorate(uint64_t handle, int *quorate);
int quorum_trackstart(uint64_t handle, unsigned int flags);
int quorum_trackstop(uint64_t handle);
int quorum_context_get(uint64_t handle, void **context);
int quorum_context_set(uint64_t handle, void *context);

#endif
