/* Tests the sizes, field offsets and order of votequorum's responses and events. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "sim/world/services/fake_programs.h"
#include "sim/world/services/wire.h"

#define REQUEST_MAX 528u

struct request {
	uint32_t size;
	unsigned char bytes[REQUEST_MAX];
};

static struct request request_of(enum vq_op op, uint32_t size)
{
	struct request request = {.size = size};

	wire_set_u32(request.bytes, 0, op - 1u);
	wire_set_u32(request.bytes, 8, size);
	return request;
}

/* A real client has garbage after the end of a name. */
static void write_name(struct request *request, size_t at, const char *name)
{
	memset(request->bytes + at, 'x', VQ_NAME_MAX);
	strcpy((char *)request->bytes + at, name);
}

static const struct client_output *send_request(struct programs *programs, uint32_t connection,
						const struct request *request)
{
	programs_request(programs, connection, request->bytes, request->size);
	return programs_read(programs, connection, OUT_REPLY);
}

static void assert_status(const struct client_output *response, int error)
{
	assert_non_null(response);
	assert_int_equal(response->size, 24);
	assert_int_equal(wire_u32(response->bytes, 0), 0);
	assert_int_equal(wire_u32(response->bytes, 8), 24);
	assert_int_equal(wire_u32(response->bytes, 16), error);
}

/* Starts three nodes and connects to node 1. */
static uint32_t open_one(struct programs *programs, const char *steps)
{
	char all[512];

	snprintf(all, sizeof all, "%s%s", STEP("start: all") STEP("wait: 1s"), steps);
	programs_open(programs, 3, all);
	play_until_step(&programs->play, 1);
	return programs_connect(programs, 0, SERVICE_VOTEQUORUM);
}

static void getinfo_is_answered(void **)
{
	struct programs programs;
	uint32_t connection = open_one(&programs, "");
	struct request request = request_of(VQ_OP_GETINFO, 24);
	const struct client_output *response;

	wire_set_u32(request.bytes, 16, 2);
	response = send_request(&programs, connection, &request);
	assert_int_equal(response->size, 320);
	assert_int_equal(wire_u32(response->bytes, 0), 1);
	assert_int_equal(wire_u32(response->bytes, 16), VQ_OK);
	assert_memory_equal(response->bytes + 24,
			    ((uint32_t[]){2, VQ_STATE_MEMBER, 1, 3, 3, 3, 2, VQ_INFO_QUORATE, 0}), 36);
	wire_set_u32(request.bytes, 16, 9);
	response = send_request(&programs, connection, &request);
	assert_int_equal(response->size, 320); /* the library copies all of it before it looks at the error */
	assert_int_equal(wire_u32(response->bytes, 16), VQ_ERR_NOT_EXIST);
	programs_close(&programs);
}

/* Asserts that a connection received these outputs in this order. */
static void assert_before(const struct client_output *one, const struct client_output *other)
{
	assert_non_null(one);
	assert_non_null(other);
	assert_true(one < other);
}

static void snapshot_precedes_the_response(void **)
{
	struct programs programs;
	uint32_t connection = open_one(&programs, "");
	struct request request = request_of(VQ_OP_TRACKSTART, 32);
	const struct client_output *response, *nodelist, *quorum;

	wire_set_u64(request.bytes, 16, UINT64_C(0x123456789a));
	wire_set_u32(request.bytes, 24, VQ_TRACK_CHANGES);
	response = send_request(&programs, connection, &request);
	nodelist = programs_read(&programs, connection, OUT_EVENT);
	quorum = programs_read(&programs, connection, OUT_EVENT);
	assert_status(response, VQ_OK);
	assert_before(nodelist, quorum);
	assert_before(quorum, response);

	assert_int_equal(nodelist->size, 56 + 3 * 4);
	assert_int_equal(wire_u32(nodelist->bytes, 0), 5);
	assert_int_equal(wire_u32(nodelist->bytes, 16), VQ_OK);
	assert_true(wire_u64(nodelist->bytes, 24) == UINT64_C(0x123456789a));
	assert_int_equal(wire_u32(nodelist->bytes, 32), 1);
	assert_int_equal(wire_u64(nodelist->bytes, 40), 13);
	assert_int_equal(wire_u32(nodelist->bytes, 48), 3);
	assert_memory_equal(nodelist->bytes + 56, ((uint32_t[]){1, 2, 3}), 12);

	assert_int_equal(quorum->size, 48 + 3 * 8);
	assert_int_equal(wire_u32(quorum->bytes, 0), 3);
	assert_int_equal(wire_u32(quorum->bytes, 24), 1);
	assert_true(wire_u64(quorum->bytes, 32) == UINT64_C(0x123456789a));
	assert_int_equal(wire_u32(quorum->bytes, 40), 3);
	assert_memory_equal(quorum->bytes + 48, ((uint32_t[]){2, 1, 3, 1, 1, 1}), 24);

	assert_status(send_request(&programs, connection, &request), VQ_ERR_EXIST);
	assert_non_null(programs_read(&programs, connection, OUT_EVENT)); /* the snapshot is sent despite the error */
	request = request_of(VQ_OP_TRACKSTOP, 16);
	assert_status(send_request(&programs, connection, &request), VQ_OK);
	assert_status(send_request(&programs, connection, &request), VQ_ERR_NOT_EXIST);
	programs_close(&programs);
}

static void expected_votes_event_is_sent(void **)
{
	struct programs programs;
	uint32_t connection = open_one(&programs, "");
	struct request request = request_of(VQ_OP_TRACKSTART, 32);
	const struct client_output *event;

	wire_set_u64(request.bytes, 16, 7);
	wire_set_u32(request.bytes, 24, VQ_TRACK_CHANGES_ONLY);
	assert_status(send_request(&programs, connection, &request), VQ_OK);
	request = request_of(VQ_OP_SETEXPECTED, 24);
	wire_set_u32(request.bytes, 16, 4);
	assert_status(send_request(&programs, connection, &request), VQ_OK);
	stage_run(&programs.play.stage);
	event = programs_read(&programs, connection, OUT_EVENT);
	assert_non_null(event);
	assert_int_equal(event->size, 40);
	assert_int_equal(wire_u32(event->bytes, 0), 4);
	assert_int_equal(wire_u64(event->bytes, 24), 7);
	assert_int_equal(wire_u32(event->bytes, 32), 4);
	programs_close(&programs);
}

/* A request that follows a registration waits until the registration has gone round the ring. */
static void a_registration_is_answered_late(void **)
{
	struct programs programs;
	uint32_t connection = open_one(&programs, "");
	struct request name = request_of(VQ_OP_QDEVICE_REGISTER, 272), info = request_of(VQ_OP_GETINFO, 24);
	const struct client_output *response;
	char zeros[VQ_NAME_MAX - 6] = "";

	write_name(&name, 16, "device");
	programs_request(&programs, connection, name.bytes, name.size);
	programs_request(&programs, connection, info.bytes, info.size);
	stage_run(&programs.play.stage);
	assert_status(programs_read(&programs, connection, OUT_REPLY), VQ_OK);
	response = programs_read(&programs, connection, OUT_REPLY);
	assert_non_null(response);
	assert_int_equal(response->size, 320);
	assert_true(wire_u32(response->bytes, 52) & VQ_INFO_QDEVICE_REGISTERED);
	assert_string_equal((const char *)response->bytes + 60, "device");
	assert_memory_equal(response->bytes + 66, zeros, sizeof zeros);
	programs_close(&programs);
}

static void device_requests_check_the_name(void **)
{
	struct programs programs;
	uint32_t connection = open_one(&programs, "");
	struct request request = request_of(VQ_OP_QDEVICE_UPDATE, 528);

	write_name(&request, 16, "old");
	write_name(&request, 271, "new");
	assert_status(send_request(&programs, connection, &request), VQ_ERR_NOT_EXIST);
	request = request_of(VQ_OP_QDEVICE_POLL, 296);
	write_name(&request, 16, "old");
	assert_status(send_request(&programs, connection, &request), VQ_ERR_NOT_EXIST);
	request = request_of(VQ_OP_QDEVICE_MASTER_WINS, 280);
	write_name(&request, 16, "old");
	assert_status(send_request(&programs, connection, &request), VQ_ERR_NOT_EXIST);
	request = request_of(VQ_OP_QDEVICE_UNREGISTER, 272);
	write_name(&request, 16, "old");
	assert_status(send_request(&programs, connection, &request), VQ_ERR_NOT_EXIST);
	programs_close(&programs);
}

/* An unknown request id, and an unterminated name. */
static void malformed_requests_are_harmless(void **)
{
	struct programs programs;
	uint32_t connection = open_one(&programs, "");
	struct request request = request_of(VQ_OP_QDEVICE_MASTER_WINS + 1, 16);

	assert_status(send_request(&programs, connection, &request), VQ_ERR_INVALID_PARAM);
	request = request_of(VQ_OP_QDEVICE_UNREGISTER, 272);
	memset(request.bytes + 16, 'x', 256);
	assert_status(send_request(&programs, connection, &request), VQ_ERR_NOT_EXIST);
	request = request_of(VQ_OP_TRACKSTART, 16); /* truncated: no context, no flags */
	assert_status(send_request(&programs, connection, &request), VQ_OK);
	assert_null(programs_read(&programs, connection, OUT_EVENT));
	programs_close(&programs);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(getinfo_is_answered),
		cmocka_unit_test(snapshot_precedes_the_response),
		cmocka_unit_test(expected_votes_event_is_sent),
		cmocka_unit_test(a_registration_is_answered_late),
		cmocka_unit_test(device_requests_check_the_name),
		cmocka_unit_test(malformed_requests_are_harmless),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
