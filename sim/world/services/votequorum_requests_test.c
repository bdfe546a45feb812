/* What clients of libvotequorum are told and answered: sizes, places and order of all bytes that count. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "sim/world/services/fake_programs.h"
#include "sim/world/services/wire.h"

#define REQUEST_MOST 528u

struct request {
	uint32_t size;
	unsigned char bytes[REQUEST_MOST];
};

static struct request request_of(enum vq_op op, uint32_t size)
{
	struct request request = {.size = size};

	wire_set_u32(request.bytes, 0, op - 1u);
	wire_set_u32(request.bytes, 8, size);
	return request;
}

/* Names have whatever was in the program's memory behind their end. */
static void put_name(struct request *request, size_t at, const char *name)
{
	memset(request->bytes + at, 'x', VQ_NAME_MAX);
	strcpy((char *)request->bytes + at, name);
}

static const struct told *ask(struct programs *programs, uint32_t connection, const struct request *request)
{
	programs_ask(programs, connection, request->bytes, request->size);
	return programs_read(programs, connection, OUT_REPLY);
}

static void is_status(const struct told *answer, int error)
{
	assert_non_null(answer);
	assert_int_equal(answer->size, 24);
	assert_int_equal(wire_u32(answer->bytes, 0), 0);
	assert_int_equal(wire_u32(answer->bytes, 8), 24);
	assert_int_equal(wire_u32(answer->bytes, 16), error);
}

/* Node 1 of three that run, and a connection to it. */
static uint32_t open_one(struct programs *programs, const char *steps)
{
	char all[512];

	snprintf(all, sizeof all, "%s%s", STEP("start: all") STEP("wait: 1s"), steps);
	programs_open(programs, 3, all);
	play_until_step(&programs->play, 1);
	return programs_connect(programs, 0, SERVICE_VOTEQUORUM);
}

static void getinfo_is_answered(void **state)
{
	struct programs programs;
	uint32_t connection = open_one(&programs, "");
	struct request request = request_of(VQ_OP_GETINFO, 24);
	const struct told *answer;

	(void)state;
	wire_set_u32(request.bytes, 16, 2);
	answer = ask(&programs, connection, &request);
	assert_int_equal(answer->size, 320);
	assert_int_equal(wire_u32(answer->bytes, 0), 1);
	assert_int_equal(wire_u32(answer->bytes, 16), VQ_OK);
	assert_memory_equal(answer->bytes + 24, ((uint32_t[]){2, VQ_STATE_MEMBER, 1, 3, 3, 3, 2, VQ_INFO_QUORATE, 0}),
			    36);
	wire_set_u32(request.bytes, 16, 9);
	answer = ask(&programs, connection, &request);
	assert_int_equal(answer->size, 320); /* the library copies all of it before it looks at the error */
	assert_int_equal(wire_u32(answer->bytes, 16), VQ_ERR_NOT_EXIST);
	programs_close(&programs);
}

/* Two that were told to one connection, in this order? */
static void came_before(const struct told *one, const struct told *other)
{
	assert_non_null(one);
	assert_non_null(other);
	assert_true(one < other);
}

static void a_snapshot_comes_before_the_answer(void **state)
{
	struct programs programs;
	uint32_t connection = open_one(&programs, "");
	struct request request = request_of(VQ_OP_TRACKSTART, 32);
	const struct told *answer, *nodelist, *quorum;

	(void)state;
	wire_set_u64(request.bytes, 16, UINT64_C(0x123456789a));
	wire_set_u32(request.bytes, 24, VQ_TRACK_CHANGES);
	answer = ask(&programs, connection, &request);
	nodelist = programs_read(&programs, connection, OUT_EVENT);
	quorum = programs_read(&programs, connection, OUT_EVENT);
	is_status(answer, VQ_OK);
	came_before(nodelist, quorum);
	came_before(quorum, answer);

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

	is_status(ask(&programs, connection, &request), VQ_ERR_EXIST);
	assert_non_null(programs_read(&programs, connection, OUT_EVENT)); /* it came all the same */
	request = request_of(VQ_OP_TRACKSTOP, 16);
	is_status(ask(&programs, connection, &request), VQ_OK);
	is_status(ask(&programs, connection, &request), VQ_ERR_NOT_EXIST);
	programs_close(&programs);
}

static void expected_votes_are_told(void **state)
{
	struct programs programs;
	uint32_t connection = open_one(&programs, "");
	struct request request = request_of(VQ_OP_TRACKSTART, 32);
	const struct told *event;

	(void)state;
	wire_set_u64(request.bytes, 16, 7);
	wire_set_u32(request.bytes, 24, VQ_TRACK_CHANGES_ONLY);
	is_status(ask(&programs, connection, &request), VQ_OK);
	request = request_of(VQ_OP_SETEXPECTED, 24);
	wire_set_u32(request.bytes, 16, 4);
	is_status(ask(&programs, connection, &request), VQ_OK);
	stage_run(&programs.play.stage);
	event = programs_read(&programs, connection, OUT_EVENT);
	assert_non_null(event);
	assert_int_equal(event->size, 40);
	assert_int_equal(wire_u32(event->bytes, 0), 4);
	assert_int_equal(wire_u64(event->bytes, 24), 7);
	assert_int_equal(wire_u32(event->bytes, 32), 4);
	programs_close(&programs);
}

/* What a program asks behind a registration waits for its answer, which the ring brings. */
static void a_registration_is_answered_late(void **state)
{
	struct programs programs;
	uint32_t connection = open_one(&programs, "");
	struct request name = request_of(VQ_OP_QDEVICE_REGISTER, 272), info = request_of(VQ_OP_GETINFO, 24);
	const struct told *answer;
	char zeros[VQ_NAME_MAX - 6] = "";

	(void)state;
	put_name(&name, 16, "device");
	programs_ask(&programs, connection, name.bytes, name.size);
	programs_ask(&programs, connection, info.bytes, info.size);
	stage_run(&programs.play.stage);
	is_status(programs_read(&programs, connection, OUT_REPLY), VQ_OK);
	answer = programs_read(&programs, connection, OUT_REPLY);
	assert_non_null(answer);
	assert_int_equal(answer->size, 320);
	assert_true(wire_u32(answer->bytes, 52) & VQ_INFO_QDEVICE_REGISTERED);
	assert_string_equal((const char *)answer->bytes + 60, "device");
	assert_memory_equal(answer->bytes + 66, zeros, sizeof zeros);
	programs_close(&programs);
}

static void a_device_is_asked_for_by_name(void **state)
{
	struct programs programs;
	uint32_t connection = open_one(&programs, "");
	struct request request = request_of(VQ_OP_QDEVICE_UPDATE, 528);

	(void)state;
	put_name(&request, 16, "old");
	put_name(&request, 271, "new");
	is_status(ask(&programs, connection, &request), VQ_ERR_NOT_EXIST);
	request = request_of(VQ_OP_QDEVICE_POLL, 296);
	put_name(&request, 16, "old");
	is_status(ask(&programs, connection, &request), VQ_ERR_NOT_EXIST);
	request = request_of(VQ_OP_QDEVICE_MASTER_WINS, 280);
	put_name(&request, 16, "old");
	is_status(ask(&programs, connection, &request), VQ_ERR_NOT_EXIST);
	request = request_of(VQ_OP_QDEVICE_UNREGISTER, 272);
	put_name(&request, 16, "old");
	is_status(ask(&programs, connection, &request), VQ_ERR_NOT_EXIST);
	programs_close(&programs);
}

/* An id that is none, and a name that never ends. */
static void bad_requests_harm_nobody(void **state)
{
	struct programs programs;
	uint32_t connection = open_one(&programs, "");
	struct request request = request_of(VQ_OP_QDEVICE_MASTER_WINS + 1, 16);

	(void)state;
	is_status(ask(&programs, connection, &request), VQ_ERR_INVALID_PARAM);
	request = request_of(VQ_OP_QDEVICE_UNREGISTER, 272);
	memset(request.bytes + 16, 'x', 256);
	is_status(ask(&programs, connection, &request), VQ_ERR_NOT_EXIST);
	request = request_of(VQ_OP_TRACKSTART, 16); /* cut off: no context, no flags */
	is_status(ask(&programs, connection, &request), VQ_OK);
	assert_null(programs_read(&programs, connection, OUT_EVENT));
	programs_close(&programs);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(getinfo_is_answered),           cmocka_unit_test(a_snapshot_comes_before_the_answer),
		cmocka_unit_test(expected_votes_are_told),       cmocka_unit_test(a_registration_is_answered_late),
		cmocka_unit_test(a_device_is_asked_for_by_name), cmocka_unit_test(bad_requests_harm_nobody),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
