/*
 * What a search learns from real daemons, tested without any: the signatures of their runs, and when it then crashes
 * nodes.
 */
#include "core/testing_brief.h"
#include "sim/search/swarm/daemon_signatures.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/search/swarm/inject.h"

static void add_message(struct inputs *inputs, uint32_t node, const char *line)
{
	inputs_add(inputs, inputs->count, 0,
		   &(struct incoming){.kind = IN_CLIENT_MESSAGE,
				      .node = node,
				      .client = CLIENT_MONITOR,
				      .data = line,
				      .size = strlen(line)});
}

static struct discovery only_discovery(const struct inputs *inputs, uint32_t node, uint32_t fault_kind)
{
	struct discoveries seen = {0};
	struct discovery discovery;

	daemon_signature_add(inputs, node, 4, fault_kind, &seen);
	assert_int_equal(seen.count, 1);
	discovery = seen.list[0];
	free(seen.list);
	return discovery;
}

/* The token and merge detection never stop, so the third-latest message type marks the end of the rejoin. */
static void a_rejoin_ends_when_only_idle_traffic_remains(void **state)
{
	struct discoveries seen = {0};
	struct inputs inputs = {0};
	struct discovery discovery;

	(void)state;
	add_message(&inputs, 2, "sent 4 57 9 29 8 45 7"); /* in the step before */
	add_message(&inputs, 2, "asked 5");
	add_message(&inputs, 2, "sent 5 45 4 57 63 125 6 615 13 270 24 173 31 29 65");
	add_message(&inputs, 1, "sent 5 45 4 57 63 173 31 29 65");
	add_message(&inputs, 0, "sent 5 57 27 29 5"); /* it stayed in its ring */
	discovery = only_discovery(&inputs, 2, INJECT_CRASH);
	assert_int_equal(discovery.events, 31);
	assert_int_not_equal(discovery.signature, only_discovery(&inputs, 2, INJECT_PARTITION).signature);
	assert_int_not_equal(discovery.signature, only_discovery(&inputs, 1, INJECT_CRASH).signature);
	daemon_signature_add(&inputs, 0, 4, INJECT_CRASH, &seen);
	assert_int_equal(seen.count, 0);
	inputs_free(&inputs);
}

/* A branched run has the faults of the purely random run with its number, but each rejoining node crashes early. */
static void nodes_crash_during_their_rejoin(void **state)
{
	static const char text[] =
		"scenario: s\ncluster: {nodes: 3}\nsteps: [start: all, wait: 1s, wait: 1s, wait: 1s]\n";
	struct scenario_set set;
	uint32_t early = 0, all = 0;
	char message[1024];

	(void)state;
	assert_int_equal(scenario_parse(text, strlen(text), "s.yaml", &set, message, sizeof message), 0);
	set.scenarios[0].daemons = "corosync";
	for (uint64_t run = 0; run < 200; run++) {
		struct run_name random = run_name_random(run), name = run_name_random(24);
		struct inject_plan from, to;

		assert_true(run_name_branch(&name, 43, run, &name));
		inject_draw(&set.scenarios[0], 5, &random, &from);
		inject_draw(&set.scenarios[0], 5, &name, &to);
		assert_int_equal(to.count, from.count);
		for (uint32_t i = 0; i < to.count; i++) {
			assert_int_equal(to.faults[i].kind, from.faults[i].kind);
			assert_int_equal(to.faults[i].before, from.faults[i].before);
			assert_int_equal(to.faults[i].nodes, from.faults[i].nodes);
			assert_int_equal(to.faults[i].duration_ns, from.faults[i].duration_ns);
			assert_in_range(to.faults[i].packet, 1, 43);
			early += to.faults[i].packet <= 21;
			all++;
		}
	}
	assert_in_range(early, all / 3, all * 2 / 3);
	scenario_free(&set);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_rejoin_ends_when_only_idle_traffic_remains),
		cmocka_unit_test(nodes_crash_during_their_rejoin),
	};

	return cmocka_run_group_tests_name("daemon_sights", tests, NULL, NULL);
}
