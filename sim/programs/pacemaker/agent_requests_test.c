/* Tests the responses to agent requests, and the inputs that they produce for the world. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "sim/programs/pacemaker/agent_requests.h"

#define SECOND_NS 1000000000ull

struct requests_fixture {
	struct agent_requests *requests;
	struct facts *facts;
	char path[64], inputs[512], response[256];
	bool is_off[2];
	int fd;
};

static bool has_power(void *ctx, uint32_t node)
{
	const struct requests_fixture *fixture = ctx;

	return !fixture->is_off[node];
}

static void emit(void *ctx, const struct incoming *incoming)
{
	struct requests_fixture *fixture = ctx;
	size_t size = strlen(fixture->inputs);

	if (incoming->kind == IN_POWER)
		snprintf(fixture->inputs + size, sizeof fixture->inputs - size, "power %u %s\n", incoming->node,
			 power_name(incoming->power));
	else
		snprintf(fixture->inputs + size, sizeof fixture->inputs - size, "%u %.*s %s\n", incoming->node,
			 (int)incoming->size, (const char *)incoming->data,
			 resource_deed_name(incoming->resource_event));
}

static int setup(void **state)
{
	static struct scenario_node nodes[2] = {{.nodeid = 1}, {.nodeid = 2, .name = "bravo"}};
	static const struct scenario_pacemaker pacemaker = {0};
	static uint32_t all[2] = {0, 1};
	static const struct step power_loss = {.verb = VERB_CRASH, .nodes = {2, all}};
	static const struct scenario scenario = {
		.node_count = 2, .nodes = nodes, .pacemaker = &pacemaker, .step_count = 1, .steps = &power_loss};
	static struct requests_fixture fixture;
	struct sockaddr_un address = {.sun_family = AF_UNIX};

	fixture = (struct requests_fixture){0};
	snprintf(fixture.path, sizeof fixture.path, "/tmp/votesim-requests-%d", (int)getpid());
	fixture.facts = facts_new(&scenario);
	fixture.requests = requests_open(&(struct requests_plan){.scenario = &scenario,
								 .facts = fixture.facts,
								 .path = fixture.path,
								 .has_power = has_power,
								 .emit = emit,
								 .ctx = &fixture});
	assert_non_null(fixture.requests);
	fixture.fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
	snprintf(address.sun_path, sizeof address.sun_path, "%s", fixture.path);
	assert_int_equal(connect(fixture.fd, (const struct sockaddr *)&address, sizeof address), 0);
	*state = &fixture;
	return 0;
}

static int teardown(void **state)
{
	struct requests_fixture *fixture = *state;

	close(fixture->fd);
	requests_close(fixture->requests);
	facts_free(fixture->facts);
	unlink(fixture->path);
	return 0;
}

/* Serves requests at that time, and returns the responses, or "". */
static const char *receive(struct requests_fixture *fixture, uint64_t now_ns)
{
	ssize_t size;

	while (requests_serve(fixture->requests, now_ns))
		;
	size = recv(fixture->fd, fixture->response, sizeof fixture->response - 1, 0);
	fixture->response[size > 0 ? size : 0] = '\0';
	return fixture->response;
}

static const char *request(struct requests_fixture *fixture, const char *line, uint64_t now_ns)
{
	assert_int_equal(send(fixture->fd, line, strlen(line), 0), (ssize_t)strlen(line));
	return receive(fixture, now_ns);
}

static void resource_is_active_from_start_until_stop_ends(void **state)
{
	struct requests_fixture *fixture = *state;

	assert_string_equal(request(fixture,
				    "log 1.0 1 node1 db start begins 0\nlog 1.5 1 node1 db start ends 0\n"
				    "log 2.0 1 node1 db promote begins 0\nlog 2.1 1 node1 db promote ends 1\n"
				    "log 3.0 1 node1 db stop begins 0\n",
				    0),
			    "ok\nok\nok\nok\nok\n");
	assert_string_equal(fixture->inputs, "0 db starts\n0 db runs\n0 db promotes\n0 db promote fails\n");
	fixture->inputs[0] = '\0';
	request(fixture, "log 3.1 1 node1 db stop ends 0\nlog 9 1 bravo web monitor ends 7\n", 0);
	assert_string_equal(fixture->inputs, "0 db stopped\n1 web stopped\n");
}

static void vm_keeps_running_during_migration(void **state)
{
	struct requests_fixture *fixture = *state;

	request(fixture,
		"log 1.0 1 node1 vm migrate_to begins 0\nlog 2.0 1 node1 vm migrate_to ends 0\n"
		"log 2.0 1 bravo vm migrate_from begins 0\nlog 3.0 1 bravo vm migrate_from ends 1\n",
		0);
	assert_string_equal(fixture->inputs, "0 vm stopped\n1 vm runs\n1 vm stopped\n1 vm migrate_from fails\n");
}

static void fencing_completes_after_two_seconds_even_without_requester(void **state)
{
	struct requests_fixture *fixture = *state;

	assert_string_equal(request(fixture, "fence node1 fence_votesim own reboot bravo\n", SECOND_NS), "");
	assert_true(requests_deadline_ns(fixture->requests) == 3 * SECOND_NS);
	assert_string_equal(receive(fixture, 3 * SECOND_NS - 1), "");
	assert_string_equal(fixture->inputs, "");
	assert_string_equal(receive(fixture, 3 * SECOND_NS), "ok\n");
	assert_string_equal(fixture->inputs, "power 1 reboot\n");
	fixture->inputs[0] = '\0';
	request(fixture, "fence node1 fence_votesim own off bravo\n", 4 * SECOND_NS);
	shutdown(fixture->fd, SHUT_RDWR);
	receive(fixture, 6 * SECOND_NS);
	assert_string_equal(fixture->inputs, "power 1 off\n");
	assert_true(requests_deadline_ns(fixture->requests) == UINT64_MAX);
}

static void bmc_fails_during_a_power_outage(void **state)
{
	struct requests_fixture *fixture = *state;

	fixture->is_off[1] = true;
	assert_string_equal(request(fixture, "fence node1 fence_ipmilan node status bravo\n", 0), "off\n");
	facts_observe(fixture->facts, NULL, &(struct observation){.kind = OBSERVE_STEP_BEGIN, .step = 0});
	assert_string_equal(request(fixture, "fence node1 fence_ipmilan node off bravo\n", 0),
			    "failed the device has no power\n");
	assert_string_equal(request(fixture, "fence node1 fence_apc own status bravo\n", 0), "off\n");
	assert_string_equal(request(fixture, "fence node1 fence_apc own status node1\n", 0), "on\n");
	assert_string_equal(request(fixture, "nodes node1\n", 0), "node1 bravo\n");
}

static bool reaches(const void *, uint32_t node, uint32_t other)
{
	return node != other;
}

static void data_state_follows_the_last_primary(void **state)
{
	struct requests_fixture *fixture = *state;
	static const struct world_view view = {.reaches = reaches};
	static const struct observation promotion = {
		.kind = OBSERVE_RESOURCE, .node = 1, .number = RESOURCE_PROMOTED, .text = "db"};

	assert_string_equal(request(fixture, "data node1 db\n", 0), "unused\n");
	facts_observe(fixture->facts, &view, &promotion);
	assert_string_equal(request(fixture, "data node1 db\ndata bravo db\ndata bravo web\n", 0),
			    "newest\nprimary\nunused\n");
}

static void malformed_requests_are_rejected(void **state)
{
	struct requests_fixture *fixture = *state;

	assert_string_equal(request(fixture, "fence node1\nknock node1\nnodes nobody\n\n", 0),
			    "failed there is no such request\nfailed there is no such request\n"
			    "failed there is no such node\nfailed there is no such node\n");
	assert_string_equal(fixture->inputs, "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(resource_is_active_from_start_until_stop_ends, setup, teardown),
		cmocka_unit_test_setup_teardown(vm_keeps_running_during_migration, setup, teardown),
		cmocka_unit_test_setup_teardown(fencing_completes_after_two_seconds_even_without_requester, setup,
						teardown),
		cmocka_unit_test_setup_teardown(bmc_fails_during_a_power_outage, setup, teardown),
		cmocka_unit_test_setup_teardown(data_state_follows_the_last_primary, setup, teardown),
		cmocka_unit_test_setup_teardown(malformed_requests_are_rejected, setup, teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
