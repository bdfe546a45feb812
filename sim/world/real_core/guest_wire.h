/* Translation between corosync's formats and those of core/votequorum.h, which the world and the checker use. */
#ifndef SIM_WORLD_REAL_CORE_GUEST_WIRE_H
#define SIM_WORLD_REAL_CORE_GUEST_WIRE_H

#include "sim/world/real_core/real_core.h"

#define GUEST_REQUEST_BYTES (24u + VQ_EXTRA_INFO_MAX)
#define GUEST_ENTRIES_MAX (1u + VQ_EXTRA_INFO_MAX / sizeof(struct vq_entry)) /* of a notification */

/* For libquorum, VQ_OP_GETINFO stands for quorum_getquorate(). */
void guest_wire_write_request(unsigned char bytes[GUEST_REQUEST_BYTES], enum real_core_service service,
			      const struct vq_request *request);
/* The first request of a libquorum client. */
void guest_wire_write_model(unsigned char bytes[GUEST_REQUEST_BYTES], uint32_t model);
/* These return false for what the client library could not read. */
bool guest_wire_read_reply(struct vq_reply *reply, enum real_core_service service, const void *bytes, size_t size);
/* The bytes stay in the reply. Any other reply has size 0. */
bool guest_wire_read_extra_reply(struct vq_extra_info *info, enum real_core_service service, const void *bytes,
				 size_t size);
/* `entries` has GUEST_ENTRIES_MAX; `capacity` limits a list of nodes. */
bool guest_wire_read_event(struct vq_notification *notification, struct vq_entry *entries, uint32_t capacity,
			   enum real_core_service service, const void *bytes, size_t size);
bool guest_wire_is_empty_extra_info_event(enum real_core_service service, const void *bytes, size_t size);

/*
 * Writes a guest's message as the world carries it, and returns its size; 0: it is dropped. What the built-in format
 * cannot express is carried as it is, so that a changed votequorum can talk to itself.
 */
size_t guest_wire_carry_message(unsigned char *carried, const unsigned char *sent, size_t size, uint32_t sender,
				uint32_t version);
/* The reverse. `bytes` has REAL_CORE_MESSAGE_BYTES_MAX. Returns the message's kind in corosync's numbering. */
uint32_t guest_wire_write_message(unsigned char *bytes, const void *carried, size_t size, uint32_t sender,
				  uint32_t version);

#endif
