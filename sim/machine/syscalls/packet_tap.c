#include "sim/machine/syscalls/packet_tap.h"

#include "sim/machine/syscalls/carriers.h"

void packet_tap_copy(const struct msghdr *message, long size, uint32_t mark, int is_sent)
{
	struct shared_tap *tap = &shared->network.tap;
	const struct shared_thread *thread = my_slot();
	struct tapped_packet *packet;
	size_t left = (size_t)size < TAP_HEAD_BYTES ? (size_t)size : TAP_HEAD_BYTES;
	uint8_t *to;

	if (size <= 0 || !thread->program_plus_one || tap->programs_plus_one[node] != thread->program_plus_one ||
	    thread->tid != thread->pid)
		return;
	if (tap->count >= TAP_PACKETS)
		network_call(CALL_EMPTY_TAP, 0);
	packet = &tap->packets[tap->count++ % TAP_PACKETS];
	packet->node = node;
	packet->host_pid = thread->host_pid;
	packet->size = (uint32_t)size;
	packet->is_sent = (uint8_t)is_sent;
	packet->is_datagram = has_carrier(mark);
	to = packet->head;
	for (size_t i = 0; left && i < message->msg_iovlen; i++) {
		const size_t part = message->msg_iov[i].iov_len < left ? message->msg_iov[i].iov_len : left;

		memcpy(to, message->msg_iov[i].iov_base, part);
		to += part;
		left -= part;
	}
}
