/* The text form of messages, which released recordings contain. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "sim/world/real/client_protocol.h"

static struct real_message parsed(const char *line)
{
	struct real_message message;

	real_message_parse(&message, line, strlen(line));
	return message;
}

static void each_kind_keeps_its_recorded_form(void **)
{
	static const char *const lines[REAL_MSG_KIND_COUNT] = {
		[REAL_MSG_NODELIST] = "nodelist 18446744073709551615 1 9 2 1 2",
		[REAL_MSG_LIBQUORUM_NODELIST] = "libquorum nodelist 1 9 2 1 0 2 1",
		[REAL_MSG_LIBQUORUM_QUORUM] = "libquorum quorum 1 1 9 2 1 1 2 1",
		[REAL_MSG_QUORUM] = "quorum 0 1 2 1 1 2 2",
		[REAL_MSG_EXPECTED_VOTES] = "expected_votes 7 3",
		[REAL_MSG_EXITED] = "exited 139",
		[REAL_MSG_UNDECODED] = "undecoded",
		[REAL_MSG_NO_LIBRARY] = "without libcpg.so.4: cannot open shared object file",
		[REAL_MSG_EXTRA_INFO] = "extra_info 7 2 00ff-",
		[REAL_MSG_CALL] = "call a 0 dispatch",
		[REAL_MSG_REPLY] = "reply s 12 getinfo 1 0 0 1 1 1 3 3 3 2 2 0 51e9-",
		[REAL_MSG_CONNECTED] = "here",
		[REAL_MSG_GROUP] = "group 2 1 3",
		[REAL_MSG_NODE_INFO] = "info 4 12",
		[REAL_MSG_QUERY_DONE] = "asked 5",
		[REAL_MSG_RELOAD_BEGIN] = "obeys reload",
		[REAL_MSG_RELOAD_END] = "reloaded 1",
		[REAL_MSG_CANCEL_BEGIN] = "obeys cancel_wait_for_all",
		[REAL_MSG_CANCEL_END] = "cancelled -1",
		[REAL_MSG_KILL_END] = "killed 3 12",
		[REAL_MSG_SHUTDOWN_END] = "shutdown 1 10",
		[REAL_MSG_SETTING] = "setting 3650 token",
		[REAL_MSG_SPIN] = "spin 250 0",
		[REAL_MSG_EXIT_SPINS] = "exit spins 10",
		[REAL_MSG_EXIT_HANGS] = "exit hangs 2005",
		[REAL_MSG_PACKET_FAULT] = "fault 1",
		[REAL_MSG_ADDRESSES] = "addresses 2",
		[REAL_MSG_RUNAWAY] = "runaway",
		[REAL_MSG_STORM] = "storm 9000 4783",
		[REAL_MSG_GATHER] = "gather 4 node 2 has left",
		[REAL_MSG_RECOVERY] = "recovery 1 13 2 1 3",
		[REAL_MSG_OPERATIONAL] = "operational 1 13 2 1 3",
		[REAL_MSG_LEAVE] = "leave",
		[REAL_MSG_TOKEN_START] = "token start 1 13 0",
		[REAL_MSG_DELIVERED] = "delivered",
		[REAL_MSG_DEVICE_CONNECTED] = "device connected",
		[REAL_MSG_DEVICE_DISCONNECTED] = "device alone",
		[REAL_MSG_DEVICE_GOT_ACK] = "device answer ack 1 25",
		[REAL_MSG_DEVICE_GOT_NACK] = "device answer nack 2 29",
		[REAL_MSG_DEVICE_CASTS_ACK] = "device casts ack",
		[REAL_MSG_DEVICE_CASTS_NACK] = "device casts nack",
		[REAL_MSG_DEVICE_CASTS_NOTHING] = "device casts nothing",
		[REAL_MSG_DEVICE_EXITED] = "device ended exit status 1",
	};
	char line[REAL_LINE_MAX];

	for (uint32_t kind = REAL_MSG_UNKNOWN + 1; kind < REAL_MSG_KIND_COUNT; kind++) {
		const struct real_message message = parsed(lines[kind]);

		assert_int_equal(message.kind, kind);
		assert_int_equal(real_message_format(&message, line), strlen(lines[kind]));
		assert_string_equal(line, lines[kind]);
	}
}

static void fields_reach_their_members(void **)
{
	struct real_message message = parsed("reply i 12 getinfo 1 0 0 4 1 1 3 3 3 2 2 0 5144-");

	assert_true(message.origin == CALL_IN_CALLBACK && message.step == 12 && message.verb == VERB_GETINFO);
	assert_true(message.info.node_id == 4 && message.info.quorum == 2);
	assert_string_equal(message.info.qdevice_name, "QD");
	assert_int_equal(parsed("sent 2 80 17 128 4").kind, REAL_MSG_UNKNOWN); /* old recordings have it */
}

static void the_largest_extra_information_fits_a_line(void **)
{
	struct real_message message = {.kind = REAL_MSG_REPLY,
				       .origin = CALL_BY_STEP,
				       .verb = VERB_GET_EXTRA_INFO,
				       .error = VQ_OK,
				       .count = VQ_EXTRA_INFO_MAX},
			    received;
	char line[REAL_LINE_MAX];

	for (uint32_t i = 0; i < message.count; i++)
		message.extra[i] = (unsigned char)(i % 251);
	real_message_parse(&received, line, real_message_format(&message, line));
	assert_int_equal(received.count, message.count);
	assert_memory_equal(received.extra, message.extra, message.count);
	assert_int_equal(parsed("reply s 1 get_extra_info 12 0 0 00ff-").count, 0);
}

static void malformed_lines_are_unknown_or_cut_short(void **)
{
	assert_int_equal(parsed("").kind, REAL_MSG_UNKNOWN);
	assert_int_equal(parsed("hereby").kind, REAL_MSG_UNKNOWN);
	assert_int_equal(parsed("reply").kind, REAL_MSG_UNKNOWN);
	assert_int_equal(parsed("call s 1 crash").kind, REAL_MSG_UNKNOWN);
	assert_int_equal(parsed("group 4000000000 1 2").count, 2);
	assert_int_equal(parsed("group 4000000000 x").count, REAL_NODES_MAX + 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_kind_keeps_its_recorded_form),
		cmocka_unit_test(fields_reach_their_members),
		cmocka_unit_test(the_largest_extra_information_fits_a_line),
		cmocka_unit_test(malformed_lines_are_unknown_or_cut_short),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
