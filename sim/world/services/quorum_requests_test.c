/* Tests the quorum service's responses and events. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "sim/world/services/fake_programs.h"
#include "sim/world/services/wire.h"

/* Sends a request with one number after its header, and returns the response. */
static const struct client_output *send_request(struct programs *programs, uint32_t connection, uint32_t id,
						uint32_t size, uint32_t number)
{
	unsigned char request[24] = {0};

	wire_set_u32(request, 0, id);
	wire_set_u32(request, 8, size);
	wire_set_u32(request, 16, number);
	programs_request(programs, connection, request, size);
	return programs_read(programs, connection, OUT_REPLY);
}

static void assert_response(struct programs *programs, uint32_t connection, uint32_t id, uint32_t size,
			    uint32_t number, uint32_t response_id, uint32_t response_size, uint32_t error)
{
	const struct client_output *output = send_request(programs, connection, id, size, number);

	assert_non_null(output);
	assert_int_equal(output->size, response_size);
	assert_int_equal(wire_u32(output->bytes, 0), response_id);
	assert_int_equal(wire_u32(output->bytes, 8), response_size);
	assert_int_equal(wire_u32(output->bytes, 16), error);
}

static size_t print_ids(char *text, const struct client_output *output, size_t at, uint32_t count)
{
	size_t used = 0;

	for (uint32_t i = 0; i < count; i++)
		used += (size_t)sprintf(text + used, "%u", wire_u32(output->bytes, at + 4 * i));
	return used;
}

/* The unread events as text: "quorum 1 ring 1.9: 123, ". */
static const char *events(struct programs *programs, uint32_t connection)
{
	static char text[4096];
	const struct client_output *output;
	size_t used = 0;

	text[0] = 0;
	while ((output = programs_read(programs, connection, OUT_EVENT)) != NULL) {
		const unsigned char *bytes = output->bytes;
		uint32_t id = wire_u32(bytes, 0), members = wire_u32(bytes, 40), joined, left;

		assert_int_equal(wire_u32(bytes, 8), output->size);
		assert_int_equal(wire_u32(bytes, 16), VQ_OK);
		if (id == 3) {
			assert_int_equal(output->size, 48 + 4 * members);
			used += (size_t)sprintf(text + used, "quorum %u ring %u: ", wire_u32(bytes, 24),
						(uint32_t)wire_u64(bytes, 32));
			used += print_ids(text + used, output, 44, members);
		} else if (id == 6) {
			members = wire_u32(bytes, 48);
			assert_int_equal(output->size, 56 + 4 * members);
			used += (size_t)sprintf(text + used, "quorum %u ring %u.%u: ", wire_u32(bytes, 24),
						wire_u32(bytes, 32), (uint32_t)wire_u64(bytes, 40));
			used += print_ids(text + used, output, 52, members);
		} else {
			assert_int_equal(id, 7);
			joined = wire_u32(bytes, 48);
			left = wire_u32(bytes, 56);
			assert_int_equal(output->size, 64 + 4 * (members + joined + left));
			used += (size_t)sprintf(text + used, "nodelist ring %u.%u: ", wire_u32(bytes, 24),
						(uint32_t)wire_u64(bytes, 32));
			used += print_ids(text + used, output, 60, members);
			used += (size_t)sprintf(text + used, " +");
			used += print_ids(text + used, output, 60 + 4 * members, joined);
			used += (size_t)sprintf(text + used, " -");
			used += print_ids(text + used, output, 60 + 4 * (members + joined), left);
		}
		used += (size_t)sprintf(text + used, ", ");
	}
	return text;
}

static void requests_are_answered(void **)
{
	struct programs programs;
	uint32_t old, new;

	programs_open(&programs, 3, STEP("start: all") STEP("wait: 1s"));
	play_until_step(&programs.play, 1);
	old = programs_connect(&programs, 0, SERVICE_QUORUM);
	new = programs_connect(&programs, 0, SERVICE_QUORUM);
	assert_response(&programs, old, 3, 16, 0, 4, 32, VQ_OK);
	assert_response(&programs, new, 4, 24, 1, 5, 32, VQ_OK);
	assert_response(&programs, new, 4, 24, 2, 5, 32, VQ_ERR_INVALID_PARAM);
	assert_int_equal(wire_u32(send_request(&programs, old, 0, 16, 0)->bytes, 24), 1);
	assert_response(&programs, old, 2, 16, 0, 2, 24, VQ_OK); /* nothing is tracked */
	assert_response(&programs, old, 1, 24, VQ_TRACK_CURRENT, 1, 24, VQ_OK);
	assert_string_equal(events(&programs, old), "quorum 1 ring 13: 123, ");
	assert_response(&programs, old, 1, 24, VQ_TRACK_CHANGES, 1, 24, VQ_OK);
	assert_response(&programs, old, 1, 24, VQ_TRACK_CHANGES, 1, 24, VQ_ERR_EXIST);
	assert_string_equal(events(&programs, old), "quorum 1 ring 13: 123, quorum 1 ring 13: 123, ");
	assert_response(&programs, new, 1, 24, VQ_TRACK_CHANGES, 1, 24, VQ_OK);
	assert_string_equal(events(&programs, new), "nodelist ring 1.13: 123 + -, quorum 1 ring 1.13: 123, ");
	assert_response(&programs, new, 9, 16, 0, 0, 24, VQ_ERR_INVALID_PARAM);
	assert_response(&programs, new, 1, 16, 0, 0, 24, VQ_ERR_INVALID_PARAM); /* its flags are missing */
	programs_close(&programs);
}

/* Tracks with both models on node 1 while the steps run. */
static void assert_tracked(const char *steps, const char *model_0_events, const char *model_1_events)
{
	struct programs programs;
	uint32_t old, new;

	programs_open(&programs, 3, steps);
	play_until_step(&programs.play, 1);
	old = programs_connect(&programs, 0, SERVICE_QUORUM);
	new = programs_connect(&programs, 0, SERVICE_QUORUM);
	assert_response(&programs, new, 4, 24, 1, 5, 32, VQ_OK);
	assert_response(&programs, old, 1, 24, VQ_TRACK_CHANGES_ONLY, 1, 24, VQ_OK);
	assert_response(&programs, new, 1, 24, VQ_TRACK_CHANGES_ONLY, 1, 24, VQ_OK);
	stage_run(&programs.play.stage);
	assert_string_equal(events(&programs, old), model_0_events);
	assert_string_equal(events(&programs, new), model_1_events);
	programs_close(&programs);
}

static void ring_changes_are_reported(void **)
{
	assert_tracked(STEP("start: 1") STEP("start: 2"), "quorum 1 ring 9: 12, ",
		       "nodelist ring 1.9: 12 +2 -, quorum 1 ring 1.9: 12, ");
	assert_tracked(
		STEP("start: all") STEP("crash: 3") STEP("crash: 2"), "quorum 1 ring 17: 12, quorum 0 ring 21: 1, ",
		"nodelist ring 1.17: 12 + -3, quorum 1 ring 1.17: 12, nodelist ring 1.21: 1 + -2, quorum 0 ring "
		"1.21: 1, ");
	assert_tracked(STEP("start: all") STEP("pause: 3") STEP("resume: 3"),
		       "quorum 1 ring 17: 12, quorum 1 ring 21: 123, ",
		       "nodelist ring 1.17: 12 + -3, quorum 1 ring 1.17: 12, "
		       "nodelist ring 1.21: 123 +3 -, quorum 1 ring 1.21: 123, ");
}

static void a_quick_restart_is_seen(void **)
{
	assert_tracked(STEP("start: all") STEP("crash: {node: 3, unsynced: kept}") STEP("{start: 3, after: 100ms}"),
		       "quorum 1 ring 22: 123, ", "nodelist ring 1.22: 123 +3 -3, quorum 1 ring 1.22: 123, ");
}

static void a_change_of_votes_is_no_new_ring(void **)
{
	assert_tracked(STEP("start: all") STEP("crash: [2, 3]") STEP("setexpected: {node: 1, votes: 1}"),
		       "quorum 0 ring 17: 1, quorum 1 ring 17: 1, ",
		       "nodelist ring 1.17: 1 + -23, quorum 0 ring 1.17: 1, quorum 1 ring 1.17: 1, ");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(requests_are_answered),
		cmocka_unit_test(ring_changes_are_reported),
		cmocka_unit_test(a_quick_restart_is_seen),
		cmocka_unit_test(a_change_of_votes_is_no_new_ring),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
