/* What agents say over the socket, and what is told of it. */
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

struct here {
	struct requests *requests;
	struct facts *facts;
	char path[64], told[512], answer[256];
	bool is_dark[2];
	int fd;
};

static bool has_power(void *ctx, uint32_t node)
{
	const struct here *here = ctx;

	return !here->is_dark[node];
}

static void tell(void *ctx, const struct incoming *incoming)
{
	struct here *here = ctx;
	size_t size = strlen(here->told);

	if (incoming->kind == IN_POWER)
		snprintf(here->told + size, sizeof here->told - size, "power %u %s\n", incoming->node,
			 power_name(incoming->power));
	else
		snprintf(here->told + size, sizeof here->told - size, "%u %.*s %s\n", incoming->node,
			 (int)incoming->size, (const char *)incoming->data,
			 resource_deed_name(incoming->resource_event));
}

static int open_here(void **state)
{
	static struct scenario_node nodes[2] = {{.nodeid = 1}, {.nodeid = 2, .name = "bravo"}};
	static const struct scenario_pacemaker pacemaker = {0};
	static uint32_t all[2] = {0, 1};
	static const struct step power_loss = {.verb = VERB_CRASH, .nodes = {2, all}};
	static const struct scenario scenario = {
		.node_count = 2, .nodes = nodes, .pacemaker = &pacemaker, .step_count = 1, .steps = &power_loss};
	static struct here here;
	struct sockaddr_un address = {.sun_family = AF_UNIX};

	here = (struct here){0};
	snprintf(here.path, sizeof here.path, "/tmp/votesim-requests-%d", (int)getpid());
	here.facts = facts_new(&scenario);
	here.requests = requests_open(&(struct requests_plan){.scenario = &scenario,
							      .facts = here.facts,
							      .path = here.path,
							      .has_power = has_power,
							      .tell = tell,
							      .ctx = &here});
	assert_non_null(here.requests);
	here.fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
	snprintf(address.sun_path, sizeof address.sun_path, "%s", here.path);
	assert_int_equal(connect(here.fd, (const struct sockaddr *)&address, sizeof address), 0);
	*state = &here;
	return 0;
}

static int close_here(void **state)
{
	struct here *here = *state;

	close(here->fd);
	requests_close(here->requests);
	facts_free(here->facts);
	unlink(here->path);
	return 0;
}

/* What is answered until then; "": nothing yet. */
static const char *hear(struct here *here, uint64_t now_ns)
{
	ssize_t size;

	while (requests_answer(here->requests, now_ns))
		;
	size = recv(here->fd, here->answer, sizeof here->answer - 1, 0);
	here->answer[size > 0 ? size : 0] = '\0';
	return here->answer;
}

static const char *ask(struct here *here, const char *line, uint64_t now_ns)
{
	assert_int_equal(send(here->fd, line, strlen(line), 0), (ssize_t)strlen(line));
	return hear(here, now_ns);
}

static void resources_are_there_from_a_start_until_a_stop_has_ended(void **state)
{
	struct here *here = *state;

	assert_string_equal(ask(here,
				"log 1.0 1 node1 db start begins 0\nlog 1.5 1 node1 db start ends 0\n"
				"log 2.0 1 node1 db promote begins 0\nlog 2.1 1 node1 db promote ends 1\n"
				"log 3.0 1 node1 db stop begins 0\n",
				0),
			    "ok\nok\nok\nok\nok\n");
	assert_string_equal(here->told, "0 db starts\n0 db runs\n0 db promotes\n0 db promote fails\n");
	here->told[0] = '\0';
	ask(here, "log 3.1 1 node1 db stop ends 0\nlog 9 1 bravo web monitor ends 7\n", 0);
	assert_string_equal(here->told, "0 db stopped\n1 web stopped\n");
}

static void a_machine_serves_while_it_moves(void **state)
{
	struct here *here = *state;

	ask(here,
	    "log 1.0 1 node1 vm migrate_to begins 0\nlog 2.0 1 node1 vm migrate_to ends 0\n"
	    "log 2.0 1 bravo vm migrate_from begins 0\nlog 3.0 1 bravo vm migrate_from ends 1\n",
	    0);
	assert_string_equal(here->told, "0 vm stopped\n1 vm runs\n1 vm stopped\n1 vm migrate_from fails\n");
}

static void a_cut_comes_two_seconds_later_though_nobody_waits(void **state)
{
	struct here *here = *state;

	assert_string_equal(ask(here, "fence node1 fence_votesim own reboot bravo\n", SECOND_NS), "");
	assert_true(requests_due_ns(here->requests) == 3 * SECOND_NS);
	assert_string_equal(hear(here, 3 * SECOND_NS - 1), "");
	assert_string_equal(here->told, "");
	assert_string_equal(hear(here, 3 * SECOND_NS), "ok\n");
	assert_string_equal(here->told, "power 1 reboot\n");
	here->told[0] = '\0';
	ask(here, "fence node1 fence_votesim own off bravo\n", 4 * SECOND_NS);
	shutdown(here->fd, SHUT_RDWR);
	hear(here, 6 * SECOND_NS);
	assert_string_equal(here->told, "power 1 off\n");
	assert_true(requests_due_ns(here->requests) == UINT64_MAX);
}

static void a_board_has_no_power_when_nothing_has(void **state)
{
	struct here *here = *state;

	here->is_dark[1] = true;
	assert_string_equal(ask(here, "fence node1 fence_ipmilan node status bravo\n", 0), "off\n");
	facts_see(here->facts, NULL, &(struct observation){.kind = OBSERVE_STEP_BEGIN, .step = 0});
	assert_string_equal(ask(here, "fence node1 fence_ipmilan node off bravo\n", 0),
			    "failed the device has no power\n");
	assert_string_equal(ask(here, "fence node1 fence_apc own status bravo\n", 0), "off\n");
	assert_string_equal(ask(here, "fence node1 fence_apc own status node1\n", 0), "on\n");
	assert_string_equal(ask(here, "nodes node1\n", 0), "node1 bravo\n");
}

static bool reaches(const void *world, uint32_t node, uint32_t other)
{
	(void)world;
	return node != other;
}

static void data_are_those_of_the_last_primary(void **state)
{
	struct here *here = *state;
	static const struct world_view view = {.reaches = reaches};
	static const struct observation promotion = {
		.kind = OBSERVE_RESOURCE, .node = 1, .number = RESOURCE_PROMOTED, .text = "db"};

	assert_string_equal(ask(here, "data node1 db\n", 0), "unused\n");
	facts_see(here->facts, &view, &promotion);
	assert_string_equal(ask(here, "data node1 db\ndata bravo db\ndata bravo web\n", 0),
			    "newest\nprimary\nunused\n");
}

static void what_is_no_request_is_refused(void **state)
{
	struct here *here = *state;

	assert_string_equal(ask(here, "fence node1\nknock node1\nnodes nobody\n\n", 0),
			    "failed there is no such request\nfailed there is no such request\n"
			    "failed there is no such node\nfailed there is no such node\n");
	assert_string_equal(here->told, "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(resources_are_there_from_a_start_until_a_stop_has_ended, open_here,
						close_here),
		cmocka_unit_test_setup_teardown(a_machine_serves_while_it_moves, open_here, close_here),
		cmocka_unit_test_setup_teardown(a_cut_comes_two_seconds_later_though_nobody_waits, open_here,
						close_here),
		cmocka_unit_test_setup_teardown(a_board_has_no_power_when_nothing_has, open_here, close_here),
		cmocka_unit_test_setup_teardown(data_are_those_of_the_last_primary, open_here, close_here),
		cmocka_unit_test_setup_teardown(what_is_no_request_is_refused, open_here, close_here),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
