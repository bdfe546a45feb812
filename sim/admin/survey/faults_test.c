/*
 * What real clusters did with corosync-qdevice on each node and one corosync-qnetd (3.0.3): times that were
 * measured lie between those that are told, and the same nodes go on.
 */
#include "core/testing_brief.h"
#include "sim/admin/survey/faults.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SLACK_MS 150u /* nodes were asked ten times a second */
#define TOTEM "totem: {token: 1000, token_coefficient: 0}\n"
#define TWO(more) "{nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1" more "}}}"
#define LMS(nodes, more) \
	"{nodes: " nodes ", qnetd: true, quorum: {device: {model: net, net: {algorithm: lms" more "}}}}"
#define QUICK ", timeout: 2500, sync_timeout: 7500"

static void ask(struct faults *faults, const char *cluster)
{
	char text[512], message[1024] = "";
	struct scenario_set set;
	int size = snprintf(text, sizeof text, "scenario: s\ncluster: %s\n" TOTEM "steps: [{start: all}]\n", cluster);

	if (scenario_parse(text, (size_t)size, "faults_test.yaml", &set, message, sizeof message) != 0)
		fail_msg("%s", message);
	faults_ask(faults, set.scenarios, set.scenarios->device);
	scenario_free(&set);
}

static void holds(const char *story, const struct span *span, uint64_t measured_ms)
{
	uint64_t least_ms = span->least_ns / SCENARIO_MS, most_ms = span->most_ns / SCENARIO_MS;

	print_message("%s: %u ms, told: %u to %u\n", story, (uint32_t)measured_ms, (uint32_t)least_ms,
		      (uint32_t)most_ms);
	assert_true(span->count > 0);
	assert_true(measured_ms + SLACK_MS >= least_ms && measured_ms <= most_ms + SLACK_MS);
}

static void times_are_those_of_real_clusters(void **unused)
{
	struct faults quick, usual;
	const struct fault_told *served = quick.served;

	(void)unused;
	ask(&quick, TWO(QUICK));
	holds("ff2-power-loss", &served[FAULT_POWER_LOSS].until_on, 2500);
	holds("ff2-power-loss, again", &served[FAULT_POWER_LOSS].until_on, 2400);
	holds("ff2-link-cut", &served[FAULT_SPLIT].until_on, 2200);
	holds("ff2-isolated-node", &served[FAULT_CUT_OFF].until_off, 3300);
	holds("ff2-isolated-node, again", &served[FAULT_CUT_OFF].until_off, 3400);
	holds("ff2-server-silent", &served[FAULT_SERVER_SILENT].until_off, 3400);
	ask(&usual, TWO(""));
	holds("ff2-power-loss-default-timeouts", &usual.served[FAULT_POWER_LOSS].until_on, 10900);
	holds("ff2-power-loss-default-timeouts, server_cut", &usual.served[FAULT_SERVER_SILENT].until_off, 14800);
}

#define HEARTBEAT_MS 8000u
#define STEP_MS 400u /* between two moments that are tried, with room */

static void is_from_to(const struct span *span, uint32_t least_ms, uint32_t most_ms)
{
	assert_in_range(span->least_ns / SCENARIO_MS, least_ms, least_ms + STEP_MS);
	assert_in_range(span->most_ns / SCENARIO_MS, most_ms - STEP_MS, most_ms + STEP_MS);
}

/* The server gives up a node that was silent for 1.5 heartbeats, a device its server after one to two. */
static void bands_are_those_of_heartbeats(void **unused)
{
	struct faults faults;

	(void)unused;
	ask(&faults, TWO(""));
	is_from_to(&faults.served[FAULT_POWER_LOSS].until_on, HEARTBEAT_MS / 2, 3 * HEARTBEAT_MS / 2);
	is_from_to(&faults.served[FAULT_CUT_OFF].until_off, HEARTBEAT_MS, 2 * HEARTBEAT_MS);
	is_from_to(&faults.served[FAULT_SERVER_SILENT].until_off, HEARTBEAT_MS, 2 * HEARTBEAT_MS);
	assert_in_range(faults.served[FAULT_CUT_OFF].both.most_ns / SCENARIO_MS, HEARTBEAT_MS / 2 - STEP_MS,
			HEARTBEAT_MS / 2);
}

static void the_same_nodes_go_on(void **unused)
{
	static const struct {
		const char *story, *cluster;
		enum fault fault;
		bool alone;
		enum who who;
	} rows[] = {
		{"ff2-link-cut", TWO(""), FAULT_SPLIT, false, WHO_FIRST_PART},
		{"ff2-link-cut-by-id", TWO(", net: {tie_breaker: 2}"), FAULT_SPLIT, false, WHO_SECOND_PART},
		{"ff2-boot-apart", TWO(""), FAULT_BOOT_APART, false, WHO_BOOTS_FIRST},
		{"keep off, join 2, join 1", TWO(", net: {keep_active_partition_tie_breaker: off}"), FAULT_BOOT_APART,
		 false, WHO_FIRST_PART},
		{"ff2-server-silent", TWO(""), FAULT_SPLIT, true, WHO_NOBODY},
		{"lms2-boot-apart", LMS("2", ""), FAULT_BOOT_APART, false, WHO_BOOTS_FIRST},
		{"lms3-splits", LMS("3", ""), FAULT_SPLIT, false, WHO_SECOND_PART},
		{"lms4-halves", LMS("4", ""), FAULT_SPLIT, false, WHO_FIRST_PART},
		{"lms4-halves-by-id", LMS("4", ", tie_breaker: 3"), FAULT_SPLIT, false, WHO_SOME},
		{"test-both-halves-quorate", TWO(", net: {algorithm: test}"), FAULT_SPLIT, false, WHO_BOTH_PARTS},
	};

	(void)unused;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i += one_in(4)) {
		struct faults faults;

		print_message("%s\n", rows[i].story);
		ask(&faults, rows[i].cluster);
		assert_int_equal((rows[i].alone ? faults.alone : faults.served)[rows[i].fault].who, rows[i].who);
	}
}

/* What totem needs: the token's timeout and 1.2 of it. */
static void without_a_device_a_new_ring_is_all(void **unused)
{
	struct faults faults;

	(void)unused;
	ask(&faults, "{nodes: 3}");
	assert_int_equal(faults.served[FAULT_POWER_LOSS].who, WHO_OTHERS);
	assert_in_range(faults.served[FAULT_POWER_LOSS].until_on.most_ns, 2100 * SCENARIO_MS, 2300 * SCENARIO_MS);
	assert_false(faults.served[FAULT_SERVER_ENDS].asked);
	assert_false(faults.alone[FAULT_POWER_LOSS].asked);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(times_are_those_of_real_clusters),
		cmocka_unit_test(bands_are_those_of_heartbeats),
		cmocka_unit_test(the_same_nodes_go_on),
		cmocka_unit_test(without_a_device_a_new_ring_is_all),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
