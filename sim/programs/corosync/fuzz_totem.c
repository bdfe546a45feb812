/* Fuzzes the decoder and the tracker of totem's packets: whatever daemons send, each report must survive its text form. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/programs/corosync/totem_tracker.h"

#define NODES 3u

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_report(void *, uint32_t node, const struct real_message *message)
{
	char line[REAL_LINE_MAX];
	struct real_message parsed;

	real_message_parse(&parsed, line, real_message_format(message, line));
	ALWAYS(node < NODES && parsed.kind == message->kind && parsed.count == message->count);
}

/* Each packet follows two bytes: what happens to it, and its size. It has an allocation of its own, for the sanitizer. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const uint8_t magic[] = {0x70, 0xc0, 3};
	struct totem_tracker *tracker = totem_tracker_open((const uint32_t[]){1, 2, 3}, NODES, check_report, NULL);

	while (size >= 2) {
		const uint8_t action = data[0];
		const size_t head = action & 8 ? 0 : sizeof magic, rest = data[1] < size - 2 ? data[1] : size - 2;
		uint8_t *packet = allocate(1, head + rest);

		memcpy(packet, magic, head);
		memcpy(packet + head, data + 2, rest);
		(void)totem_tracker_packet(tracker, 0, action & 3, action & 4, packet, head + rest);
		free(packet);
		if (action & 16)
			totem_tracker_mark(tracker);
		if (action >= 0xf0)
			totem_tracker_restart(tracker, action % NODES);
		(void)totem_tracker_has_delivered(tracker, action >> 5, action & 8);
		data += 2 + rest;
		size -= 2 + rest;
	}
	totem_tracker_close(tracker);
	return 0;
}
