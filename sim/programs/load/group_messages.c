/*
 * A message is a header and a pattern. The pattern depends on the sender, the header and the offset, so a receiver can check
 * it alone, and fragments that are lost, swapped or taken from another message show.
 */
#include "sim/programs/load/group_messages.h"

#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/world/rng.h"

#define CPG_TYPE_FIFO 1
#define CPG_TYPE_AGREED 2
#define PATTERN_STEP 0x9e3779b97f4a7c15u
#define IOVECS_MAX 6u
#define PAGE_BYTES 4096u
/* Per burst, so that a run stays cheap. */
#define BURST_BYTES_PER_INTENSITY 20000u

struct message_header {
	uint32_t client, seq, size;
};

_Static_assert(sizeof(struct message_header) == WORKLOAD_HEADER_BYTES, "the checker knows which messages have one");

static _Alignas(PAGE_BYTES) unsigned char outgoing[WORKLOAD_SIZE_MAX];

/* ---- contents ---- */

static uint64_t pattern_start(uint32_t nodeid, uint32_t pid, struct message_header header)
{
	uint64_t sender = rng_stream((uint64_t)nodeid << 32 | pid, header.client);

	return rng_stream(sender ^ header.seq, header.size);
}

static size_t header_bytes(size_t size)
{
	return size >= sizeof(struct message_header) ? sizeof(struct message_header) : 0;
}

static void fill_message(unsigned char *message, const struct group_sender *sender, uint32_t size)
{
	struct message_header header = {.size = size};
	size_t at = header_bytes(size);
	uint64_t word;

	if (at) {
		header = (struct message_header){sender->client, sender->seq + 1, size};
		memcpy(message, &header, sizeof header);
	}
	word = pattern_start(self.start.nodeid, self.pid, header);
	for (; at + sizeof word <= size; at += sizeof word, word += PATTERN_STEP)
		memcpy(message + at, &word, sizeof word);
	memcpy(message + at, &word, size - at);
}

/* The offset of the first word that differs from the pattern; `size` if none does. */
static size_t find_difference(const unsigned char *message, size_t size, uint64_t word)
{
	size_t at = header_bytes(size);

	for (; at + sizeof word <= size; at += sizeof word, word += PATTERN_STEP)
		if (memcmp(message + at, &word, sizeof word) != 0)
			return at;
	return memcmp(message + at, &word, size - at) != 0 ? at : size;
}

void report_delivery(uint32_t nodeid, uint32_t pid, const void *message, size_t size)
{
	struct workload_report *report = new_report(WORKLOAD_DELIVER);
	struct message_header header = {.size = (uint32_t)size};
	size_t difference = 0;

	if (header_bytes(size))
		memcpy(&header, message, sizeof header);
	if (header.size == size && size)
		difference = find_difference(message, size, pattern_start(nodeid, pid, header));
	report->from_nodeid = nodeid;
	report->from_pid = pid;
	report->size = (uint32_t)size;
	if (difference < size) {
		report->kind = WORKLOAD_CORRUPT;
		report->offset = (uint32_t)difference;
	} else {
		report->client = header.client;
		report->seq = header.seq;
	}
	send_report(report);
}

/* ---- sizes ---- */

static enum size_class draw_size_class(void)
{
	uint32_t total = 0, class = 0, drawn;

	for (uint32_t i = 0; i < SIZE_CLASSES; i++)
		total += self.mix.size_weights[i];
	for (drawn = draw(total); drawn >= self.mix.size_weights[class]; class++)
		drawn -= self.mix.size_weights[class];
	return (enum size_class)class;
}

/* How much of a frame is left for a message depends on the transport, the cipher and the path MTU. */
static uint32_t draw_size(void)
{
	switch (draw_size_class()) {
	case SIZE_TINY:
		return chance(40) ? 0 : draw(WORKLOAD_HEADER_BYTES);
	case SIZE_SMALL:
		return draw_between(WORKLOAD_HEADER_BYTES, 300);
	case SIZE_FRAME:
		return chance(70) ? draw_between(1000, 1500) : draw_between(2300, 2900);
	case SIZE_FRAMES:
		return draw_between(1500, 12000);
	default:
		return draw_between(20000, 140000);
	}
}

static uint32_t within_limit(uint32_t size)
{
	return size <= self.start.settings.max_size ? size : size % (self.start.settings.max_size + 1);
}

static uint32_t atomic_size(const struct group_sender *sender)
{
	uint32_t size = 0;

	MUST("cpg_max_atomic_msgsize_get", libcpg.max_atomic_msgsize_get(sender->handle, &size));
	return size;
}

/* ---- sending ---- */

static int draw_guarantee(void)
{
	return chance(10) ? CPG_TYPE_FIFO : CPG_TYPE_AGREED;
}

static unsigned int scatter(struct iovec parts[IOVECS_MAX], uint32_t size)
{
	unsigned int count = chance(self.mix.scatter) ? draw_between(2, IOVECS_MAX) : 1;
	uint32_t at = 0;

	for (unsigned int i = 0; i < count; i++) {
		uint32_t length = i + 1 == count ? size - at : draw(size - at + 1);

		parts[i] = (struct iovec){outgoing + at, length};
		at += length;
	}
	return count;
}

/* A change of the group interrupts a message that libcpg fragments. None of it is delivered then. */
static void send_copied(const struct group_sender *sender, uint32_t size)
{
	struct iovec parts[IOVECS_MAX];
	unsigned int count = scatter(parts, size);
	int guarantee = draw_guarantee(), error;

	fill_message(outgoing, sender, size);
	do
		error = RETRY("cpg_mcast_joined", libcpg.mcast_joined(sender->handle, guarantee, parts, count));
	while (error == VQ_ERR_INTERRUPT && size > WORKLOAD_ATOMIC_BYTES);
	expect_result(error, VQ_OK);
}

static void send_zero_copy(const struct group_sender *sender, uint32_t size)
{
	void *buffer = NULL;

	MUST("cpg_zcb_alloc", libcpg.zcb_alloc(sender->handle, size, &buffer));
	fill_message(buffer, sender, size);
	MUST("cpg_zcb_mcast_joined", libcpg.zcb_mcast_joined(sender->handle, CPG_TYPE_AGREED, buffer, size));
	if (chance(80)) /* the daemon frees the others with the connection */
		MUST("cpg_zcb_free", libcpg.zcb_free(sender->handle, buffer));
}

static void report_sent(const struct group_sender *sender, uint32_t bytes, bool is_sending)
{
	struct workload_report *report = new_report(WORKLOAD_SENT);

	report->seq = sender->seq;
	report->size = bytes;
	report->flags = is_sending;
	send_report(report);
}

void send_burst(struct group_sender *sender, uint32_t count)
{
	uint32_t bytes = 0, sent = 0;

	if (!count)
		return;
	report_sent(sender, 0, true);
	for (; sent < count && bytes < BURST_BYTES_PER_INTENSITY * self.start.settings.messages; sent++) {
		uint32_t size = within_limit(draw_size());

		if (chance(self.mix.zero_copy))
			send_zero_copy(sender, size);
		else
			send_copied(sender, size);
		sender->seq++;
		bytes += size;
	}
	report_sent(sender, bytes, false);
}

void send_huge_message(struct group_sender *sender)
{
	uint32_t atomic = atomic_size(sender), most = self.start.settings.max_size, size;

	if (most <= atomic + 1 || !self.start.settings.messages)
		return;
	if (chance(20))
		size = atomic - 1 + draw(3);
	else if (chance(80) && most > atomic + 50000)
		size = atomic + draw_between(1, 50000);
	else
		size = draw_between(atomic + 1, most);
	report_sent(sender, size, true);
	send_copied(sender, size);
	sender->seq++;
	report_sent(sender, 0, false);
}

static void exit_at_fault(int)
{
	send_report(new_report(WORKLOAD_GONE));
	_exit(0);
}

/* The library copies one fragment at a time, so a page that it cannot read stops it at an exact place. */
void die_while_sending(struct group_sender *sender)
{
	const uint32_t barrier = (atomic_size(sender) / PAGE_BYTES + 1) * PAGE_BYTES;
	const struct iovec whole = {outgoing, barrier + PAGE_BYTES};

	if (whole.iov_len > self.start.settings.max_size || !self.start.settings.messages)
		return;
	fill_message(outgoing, sender, (uint32_t)whole.iov_len);
	report_sent(sender, barrier, true);
	(void)sigaction(SIGSEGV, &(const struct sigaction){.sa_handler = exit_at_fault}, NULL);
	(void)mprotect(outgoing + barrier, PAGE_BYTES, PROT_NONE);
	(void)RETRY("cpg_mcast_joined", libcpg.mcast_joined(sender->handle, CPG_TYPE_AGREED, &whole, 1));
	exit_at_fault(0);
}

void send_as_outsider(const struct group_sender *sender)
{
	const struct iovec whole = {outgoing, within_limit(100)};

	fill_message(outgoing, sender, (uint32_t)whole.iov_len);
	(void)RETRY("cpg_mcast_joined", libcpg.mcast_joined(sender->handle, CPG_TYPE_AGREED, &whole, 1));
}
