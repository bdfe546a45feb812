/* Tests the sizes and field offsets of cmap's and cfg's responses and events. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "sim/world/services/cmap_map.h"
#include "sim/world/services/fake_programs.h"
#include "sim/world/services/wire.h"

enum request_id { SET, DELETE, GET, ADJUST, ITERATE, NEXT, END, TRACK, UNTRACK, CHOOSE };

#define USER_DATA UINT64_C(0x100000007) /* the client's handle for a tracker */

static const struct client_output *send_request(struct programs *programs, uint32_t connection, enum request_id id,
						const char *key, uint32_t size, uint64_t number)
{
	unsigned char request[304] = {0};

	wire_set_u32(request, 0, id);
	wire_set_u32(request, 8, size);
	if (key)
		wire_set_key(request, 16, key);
	wire_set_u64(request, key ? 280 : 16, number);
	if (id == SET) {
		request[288] = VALUE_U8;
		request[296] = (unsigned char)number;
		wire_set_u64(request, 280, 1);
	} else if (id == TRACK) {
		wire_set_u64(request, 288, USER_DATA);
	}
	programs_request(programs, connection, request, size);
	return programs_read(programs, connection, OUT_REPLY);
}

static void assert_response(const struct client_output *output, uint32_t id, uint32_t size, uint32_t error)
{
	assert_non_null(output);
	assert_int_equal(output->size, size);
	assert_int_equal(wire_u32(output->bytes, 0), id);
	assert_int_equal(wire_u32(output->bytes, 8), size);
	assert_int_equal(wire_u32(output->bytes, 16), error);
}

static void open_one(struct programs *programs, const char *steps)
{
	programs_open(programs, 3, steps);
	play_until_step(&programs->play, 1);
}

static void keys_are_set_and_read(void **)
{
	struct programs programs;
	const struct client_output *response;
	uint32_t map;

	open_one(&programs, STEP("start: all") STEP("wait: 1s"));
	map = programs_connect(&programs, 0, SERVICE_CMAP);
	assert_response(send_request(&programs, map, CHOOSE, NULL, 24, 0), 10, 24, VQ_OK);
	assert_response(send_request(&programs, map, GET, "my.key", 288, 300), 2, 40, VQ_ERR_NOT_EXIST);
	assert_response(send_request(&programs, map, SET, "my.key", 297, 3), 0, 24, VQ_OK);
	assert_response(send_request(&programs, map, ADJUST, "my.key", 288, 2), 3, 24, VQ_OK);
	response = send_request(&programs, map, GET, "my.key", 288, 300);
	assert_response(response, 2, 340, VQ_OK); /* padded to the client's buffer size */
	assert_int_equal(wire_u64(response->bytes, 24), 1);
	assert_int_equal(response->bytes[32], VALUE_U8);
	assert_int_equal(response->bytes[40], 5);
	response = send_request(&programs, map, GET, "my.key", 288, 0); /* size query */
	assert_response(response, 2, 40, VQ_OK);
	assert_int_equal(wire_u64(response->bytes, 24), 1);
	assert_response(send_request(&programs, map, SET, "nodelist.x", 297, 3), 0, 24, VQ_ERR_ACCESS);
	assert_response(send_request(&programs, map, DELETE, "my.key", 280, 0), 1, 24, VQ_OK);
	assert_response(send_request(&programs, map, DELETE, "my.key", 280, 0), 1, 24, VQ_ERR_NOT_EXIST);
	programs_close(&programs);
}

static void iterations_go_by_name(void **)
{
	struct programs programs;
	const struct client_output *response;
	uint64_t number;
	uint32_t map;

	open_one(&programs, STEP("start: all") STEP("wait: 1s"));
	map = programs_connect(&programs, 0, SERVICE_CMAP);
	response = send_request(&programs, map, ITERATE, "quorum.", 280, 0);
	assert_response(response, 4, 32, VQ_OK);
	number = wire_u64(response->bytes, 24);
	response = send_request(&programs, map, NEXT, NULL, 24, number);
	assert_response(response, 5, 304, VQ_OK);
	assert_int_equal(response->bytes[24], strlen("quorum.provider"));
	assert_string_equal((const char *)response->bytes + 32, "quorum.provider");
	assert_int_equal(wire_u64(response->bytes, 288), strlen("corosync_votequorum") + 1);
	assert_int_equal(response->bytes[296], VALUE_TEXT);
	assert_response(send_request(&programs, map, NEXT, NULL, 24, number), 5, 304, 27);
	assert_response(send_request(&programs, map, END, NULL, 24, number), 6, 24, VQ_OK);
	assert_response(send_request(&programs, map, END, NULL, 24, number), 6, 24, VQ_ERR_BAD_HANDLE);
	programs_close(&programs);
}

static void tracker_gets_changes(void **)
{
	struct programs programs;
	const struct client_output *response, *event;
	uint64_t number;
	uint32_t map;

	open_one(&programs, STEP("start: all") STEP("crash: 3"));
	map = programs_connect(&programs, 0, SERVICE_CMAP);
	response = send_request(&programs, map, TRACK, "runtime.members.3.status", 296, CHANGE_MODIFY);
	assert_response(response, 7, 32, VQ_OK);
	number = wire_u64(response->bytes, 24);
	stage_run(&programs.play.stage);
	event = programs_read(&programs, map, OUT_EVENT);
	assert_response(event, 9, 336 + 5 + 7, VQ_OK);
	assert_true(wire_u64(event->bytes, 24) == USER_DATA);
	assert_string_equal((const char *)event->bytes + 40, "runtime.members.3.status");
	assert_int_equal(wire_u32(event->bytes, 296), CHANGE_MODIFY);
	assert_int_equal(event->bytes[304], VALUE_TEXT);
	assert_int_equal(event->bytes[312], VALUE_TEXT);
	assert_int_equal(wire_u64(event->bytes, 320), 5);
	assert_int_equal(wire_u64(event->bytes, 328), 7);
	assert_memory_equal(event->bytes + 336, "left\0joined", 12);
	assert_null(programs_read(&programs, map, OUT_EVENT));
	assert_int_not_equal(number, 0);
	programs_close(&programs);
}

/* The link goes down before the membership changes, and the next poll of the statistics reports it. */
static void tracker_sees_a_link_go_down(void **)
{
	struct programs programs;
	const struct client_output *event;
	uint32_t map;

	open_one(&programs, STEP("start: all") STEP("crash: 3") STEP("wait: 2s") "totem: {transport: knet}\n");
	map = programs_connect(&programs, 0, SERVICE_CMAP);
	assert_response(send_request(&programs, map, CHOOSE, NULL, 24, 1), 10, 24, VQ_OK);
	assert_response(send_request(&programs, map, TRACK, "stats.knet.node3.link0.connected", 296, CHANGE_MODIFY),
			7, 32, VQ_OK);
	assert_response(send_request(&programs, map, TRACK, "stats.knet.node2.link0.connected", 296, CHANGE_MODIFY),
			7, 32, VQ_OK);
	stage_run(&programs.play.stage);
	event = programs_read(&programs, map, OUT_EVENT);
	assert_response(event, 9, 336 + 1 + 1, VQ_OK);
	assert_string_equal((const char *)event->bytes + 40, "stats.knet.node3.link0.connected");
	assert_memory_equal(event->bytes + 336, "\0\0", 2); /* corosync passes the new value as the old one too */
	assert_null(programs_read(&programs, map, OUT_EVENT));
	programs_close(&programs);
}

static void deleted_tracker_gets_nothing(void **)
{
	struct programs programs;
	const struct client_output *response;
	uint64_t number;
	uint32_t map;

	open_one(&programs, STEP("start: all") STEP("wait: 1s"));
	map = programs_connect(&programs, 0, SERVICE_CMAP);
	number = wire_u64(send_request(&programs, map, TRACK, "my.key", 296, CHANGE_ADD)->bytes, 24);
	response = send_request(&programs, map, UNTRACK, NULL, 24, number);
	assert_response(response, 8, 32, VQ_OK);
	assert_true(wire_u64(response->bytes, 24) == USER_DATA);
	assert_response(send_request(&programs, map, UNTRACK, NULL, 24, number), 8, 32, VQ_ERR_BAD_HANDLE);
	assert_response(send_request(&programs, map, SET, "my.key", 297, 3), 0, 24, VQ_OK);
	assert_null(programs_read(&programs, map, OUT_EVENT));
	programs_close(&programs);
}

/* ---- cfg ---- */

static const struct client_output *send_cfg_request(struct programs *programs, uint32_t connection, uint32_t id,
						    uint32_t number)
{
	unsigned char request[32] = {0};

	wire_set_u32(request, 0, id);
	wire_set_u32(request, 8, sizeof request);
	wire_set_u32(request, 16, number);
	wire_set_u32(request, 24, 1);
	programs_request(programs, connection, request, sizeof request);
	return programs_read(programs, connection, OUT_REPLY);
}

static void cfg_reports_addresses_and_links(void **)
{
	struct programs programs;
	const struct client_output *response;
	uint32_t cfg;

	open_one(&programs, STEP("start: all") STEP("wait: 1s") "totem: {transport: knet}\n");
	cfg = programs_connect(&programs, 1, SERVICE_CFG);
	response = send_cfg_request(&programs, cfg, 6, 0);
	assert_response(response, 12, 32, VQ_OK);
	assert_int_equal(wire_u32(response->bytes, 24), 2);
	response = send_cfg_request(&programs, cfg, 5, 3);
	assert_response(response, 11, 48, VQ_OK);
	assert_int_equal(wire_u32(response->bytes, 28), 1);
	assert_memory_equal(response->bytes + 32, ((unsigned char[]){10, 0, 0, 3, 0}), 5);
	assert_response(send_cfg_request(&programs, cfg, 5, 9), 11, 32, VQ_ERR_NOT_EXIST);
	response = send_cfg_request(&programs, cfg, 9, 3);
	assert_response(response, 16, 4200, VQ_OK);
	assert_string_equal((const char *)response->bytes + 48, "10.0.0.2");
	assert_string_equal((const char *)response->bytes + 304, "10.0.0.3");
	assert_response(send_cfg_request(&programs, cfg, 9, 9), 16, 32, VQ_ERR_FAILED_OPERATION);
	assert_response(send_cfg_request(&programs, cfg, 10, 0), 2, 24, VQ_OK);
	assert_response(send_cfg_request(&programs, cfg, 11, 0), 3, 24, VQ_OK);
	programs_close(&programs);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(keys_are_set_and_read),        cmocka_unit_test(iterations_go_by_name),
		cmocka_unit_test(tracker_gets_changes),         cmocka_unit_test(tracker_sees_a_link_go_down),
		cmocka_unit_test(deleted_tracker_gets_nothing), cmocka_unit_test(cfg_reports_addresses_and_links),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
