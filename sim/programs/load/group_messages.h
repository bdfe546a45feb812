/* The messages of the workload's process groups: their sizes, their contents, and the ways to send them. */
#ifndef SIM_PROGRAMS_LOAD_GROUP_MESSAGES_H
#define SIM_PROGRAMS_LOAD_GROUP_MESSAGES_H

#include "sim/programs/load/workload_client.h"

struct group_sender {
	library_handle handle;
	uint32_t client; /* as in struct workload_report */
	uint32_t seq;    /* of the last message that was accepted */
};

/* Each returns when libcpg has accepted all, and reports that. */
void send_burst(struct group_sender *sender, uint32_t count);
void send_huge_message(struct group_sender *sender);
/* Exits after the first fragment of a message that libcpg fragments. Returns if max_size allows none. */
void die_while_sending(struct group_sender *sender);
/* Call before joining: the daemon must drop it. */
void send_as_outsider(const struct group_sender *sender);

/* Checks every byte, and reports the message. */
void report_delivery(uint32_t nodeid, uint32_t pid, const void *message, size_t size);

#endif
