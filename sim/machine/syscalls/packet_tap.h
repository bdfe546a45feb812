/*
 * Copies for votesim what the main threads of one program on each node pass to sendmsg(2), and get from recvmsg(2), on
 * any socket. That includes what they hand to a library's thread for encryption.
 */
#ifndef SIM_MACHINE_SYSCALLS_PACKET_TAP_H
#define SIM_MACHINE_SYSCALLS_PACKET_TAP_H

#include <stdint.h>
#include <sys/socket.h>

#include "sim/machine/preload/power_state.h"

#define TAP_HEAD_BYTES 576u
#define TAP_PACKETS 256u

struct tapped_packet {
	uint32_t node, host_pid;
	uint32_t size; /* of the whole packet */
	uint8_t is_sent;
	uint8_t is_datagram; /* on an IP socket */
	uint8_t head[TAP_HEAD_BYTES];
};

struct shared_tap {
	uint32_t programs_plus_one[POWER_NODES]; /* 0: none is tapped */
	uint32_t count;
	struct tapped_packet packets[TAP_PACKETS];
};

/* In the library, after a call that has transferred `size` bytes of the message. */
void packet_tap_copy(const struct msghdr *message, long size, uint32_t mark, int is_sent);

#endif
