#include "sim/programs/corosync/totem_tracker.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "sim/programs/corosync/totem_packet.h"

#define BOTH_NODES 3u
#define HEADER_BYTES 13u

/* Nodes 1 and 2 on ring 1.9. */
static struct totem_tracker *tracker;
static char last_report[REAL_LINE_MAX];
static uint32_t token_number, highest;
static uint64_t now_ns;

static void keep_report(void *, uint32_t, const struct real_message *message)
{
	real_message_format(message, last_report);
}

struct raw_packet {
	uint8_t bytes[128];
	size_t size;
};

static struct raw_packet build(enum totem_packet_type type, uint32_t sender, const uint32_t *words, size_t size)
{
	struct raw_packet packet = {.size = HEADER_BYTES + size};

	memcpy(packet.bytes, &(uint16_t){0xc070}, 2);
	packet.bytes[2] = 3;
	packet.bytes[3] = (uint8_t)type;
	memcpy(packet.bytes + 5, &sender, sizeof sender);
	memcpy(packet.bytes + HEADER_BYTES, words, size);
	return packet;
}

#define PACKET(type, sender, ...) \
	build(type, sender, (const uint32_t[]){__VA_ARGS__}, sizeof((const uint32_t[]){__VA_ARGS__}))
#define RING 1, 9, 0 /* little-endian */

static bool send_packet(uint32_t nodeid, struct raw_packet packet)
{
	return totem_tracker_packet(tracker, now_ns, nodeid - 1, true, packet.bytes, packet.size);
}

static void receive_packet(uint32_t nodeid, struct raw_packet packet)
{
	(void)totem_tracker_packet(tracker, now_ns, nodeid - 1, false, packet.bytes, packet.size);
}

static void pass(uint32_t from, struct raw_packet packet)
{
	send_packet(from, packet);
	receive_packet(3 - from, packet);
}

static struct raw_packet next_token(uint32_t sender, uint32_t all_received)
{
	const uint32_t number = token_number++;

	return PACKET(PACKET_TOKEN, sender, highest, number, all_received, 0, RING, 0, 0, 0, 0);
}

static void rotate(uint32_t times, uint32_t all_received)
{
	for (uint32_t hop = 0; hop < 2 * times; hop++)
		pass(1 + hop % 2, next_token(1 + hop % 2, all_received));
}

static int form_ring(void **)
{
	tracker = totem_tracker_open((const uint32_t[]){1, 2}, 2, keep_report, NULL);
	token_number = highest = 0;
	for (uint32_t hop = 0; hop < 4; hop++)
		pass(1 + hop % 2, PACKET(PACKET_COMMIT_TOKEN, 1 + hop % 2, hop, RING, 0, 0, 2, 1, 2));
	rotate(3, 0);
	assert_string_equal(last_report, "token start 1 9 0");
	rotate(2, 0);
	assert_string_equal(last_report, "operational 1 9 2 1 2");
	return 0;
}

static int close_tracker(void **)
{
	totem_tracker_close(tracker);
	return 0;
}

static void a_message_is_delivered_when_all_have_it(void **)
{
	totem_tracker_mark(tracker);
	highest = 1;
	assert_true(send_packet(1, PACKET(PACKET_MESSAGE, 1, 1, highest, 0, RING)));
	rotate(5, 0);
	assert_false(totem_tracker_has_delivered(tracker, BOTH_NODES, false));
	rotate(1, highest);
	assert_false(totem_tracker_has_delivered(tracker, BOTH_NODES, false));
	rotate(1, highest);
	assert_true(totem_tracker_has_delivered(tracker, BOTH_NODES, false));
}

static void a_held_token_counts_until_a_node_cancels_the_hold(void **)
{
	rotate(2, 0);
	totem_tracker_mark(tracker);
	assert_true(totem_tracker_has_delivered(tracker, BOTH_NODES, false));
	assert_false(totem_tracker_has_delivered(tracker, BOTH_NODES, true));
	send_packet(2, PACKET(PACKET_HOLD_CANCEL, 2, RING));
	assert_false(totem_tracker_has_delivered(tracker, BOTH_NODES, false));
}

static void a_gather_names_the_lost_token_and_counts_its_copies(void **)
{
	const struct raw_packet token = next_token(1, 0);

	for (int copy = 0; copy < 3; copy++)
		send_packet(1, token);
	assert_false(totem_tracker_has_delivered(tracker, BOTH_NODES, false));
	send_packet(2, PACKET(PACKET_JOIN, 2, 2, 0, 0, 9, 0));
	assert_string_equal(last_report, "gather 3 token 10 from node 1 did not reach node 2 (sent 3 times)");
}

static void only_an_answer_to_the_commit_token_starts_a_token(void **)
{
	const struct raw_packet commit = PACKET(PACKET_COMMIT_TOKEN, 2, 3, RING, 0, 0, 2, 1, 2);
	const struct raw_packet first = PACKET(PACKET_TOKEN, 1, 0, 0, 0, 0, RING, 0, 0, 0, 0);

	receive_packet(1, commit);
	send_packet(1, first);
	assert_string_equal(last_report, "token start 1 9 5");
	*last_report = '\0';
	receive_packet(1, commit);
	now_ns += 3000000;
	send_packet(1, first);
	assert_string_equal(last_report, "");
}

static void only_new_and_requested_messages_are_called_for(void **)
{
	highest = 5;
	pass(1, PACKET(PACKET_TOKEN, 1, highest, token_number, 2, 0, RING, 0, 0, 0, 1, RING, 3));
	assert_true(send_packet(2, PACKET(PACKET_MESSAGE, 2, 2, 3, 0, RING)));
	assert_false(send_packet(2, PACKET(PACKET_MESSAGE, 2, 2, 4, 0, RING)));
	assert_true(send_packet(2, PACKET(PACKET_MESSAGE, 2, 2, 6, 0, RING)));
	assert_false(send_packet(1, PACKET(PACKET_MESSAGE, 1, 1, 7, 0, RING)));
}

static void a_packet_that_is_cut_short_is_ignored(void **)
{
	const struct raw_packet whole[] = {PACKET(PACKET_TOKEN, 1, 5, 1, 2, 0, RING, 0, 0, 0, 1, RING, 3),
					   PACKET(PACKET_COMMIT_TOKEN, 1, 0, RING, 0, 0, 2, 1, 2)};
	struct totem_packet packet;

	for (size_t i = 0; i < countof(whole); i++)
		for (size_t size = 0; size <= whole[i].size; size++)
			assert_int_equal(totem_packet_decode(&packet, whole[i].bytes, size), size == whole[i].size);
}

#define ON_A_RING(test) cmocka_unit_test_setup_teardown(test, form_ring, close_tracker)

int main(void)
{
	const struct CMUnitTest tests[] = {
		ON_A_RING(a_message_is_delivered_when_all_have_it),
		ON_A_RING(a_held_token_counts_until_a_node_cancels_the_hold),
		ON_A_RING(a_gather_names_the_lost_token_and_counts_its_copies),
		ON_A_RING(only_an_answer_to_the_commit_token_starts_a_token),
		ON_A_RING(only_new_and_requested_messages_are_called_for),
		cmocka_unit_test(a_packet_that_is_cut_short_is_ignored),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
