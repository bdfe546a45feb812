/*
 * What real clusters did with corosync-qdevice on each node and one corosync-qnetd
 * (corosync 3.1.7, 3.0.3): after each step who is quorate (Q, else -), with how many votes.
 */
#include "sim/search/explore/probe.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/search/explore/failure_path.h"
#include "sim/search/explore/probe.h"
#include "sim/judge/rules.h"

#define STEPS 8u

static const struct {
	const char *algorithm;
	const char *tie_breaker;
	uint32_t nodes;
	const char *steps;
} recordings[] = {
	{"ffsplit", "lowest", 2,
	 "start = 1Q3 2Q3; crash 2 = 1Q2; start 2 = 1Q3 2Q3; crash 1 = 2Q2; start 1 = 1Q3 2Q3"},
	{"ffsplit", "lowest", 2, "start = 1Q3 2Q3; split 1|2 = 1Q2 2-1; heal = 1Q3 2Q3; stop 1 = 2Q2"},
	{"ffsplit", "2", 2, "start = 1Q3 2Q3; split 1|2 = 1-1 2Q2; heal = 1Q3 2Q3"},
	{"ffsplit", "lowest", 2, "start = 1Q3 2Q3; crash 12 = ; start 2 = 2Q2; start 1 = 1Q3 2Q3"},
	{"ffsplit", "lowest", 4,
	 "start = 1Q5 2Q5 3Q5 4Q5; split 12|34 = 1Q3 2Q3 3-2 4-2; crash 1 = 2-1 3Q3 4Q3; start 1 = 1-2 2-2 3Q3 4Q3; "
	 "heal = 1Q5 2Q5 3Q5 4Q5"},
	{"ffsplit", "lowest", 4,
	 "start = 1Q5 2Q5 3Q5 4Q5; split 12|34 = 1Q3 2Q3 3-2 4-2; split 13|24 = 1Q3 2-2 3Q3 4-2"},
	{"lms", "lowest", 3,
	 "start = 1Q5 2Q5 3Q5; crash 3 = 1Q4 2Q4; crash 1 = 2Q3; start 1 = 1Q4 2Q4; start 3 = 1Q5 2Q5 3Q5"},
	{"lms", "lowest", 3,
	 "start = 1Q5 2Q5 3Q5; split 1|23 = 1-1 2Q4 3Q4; split 1|2|3 = 1-1 2-1 3-1; heal = 1Q5 2Q5 3Q5"},
	{"lms", "3", 4, "start = 1Q7 2Q7 3Q7 4Q7; split 12|34 = 1-2 2-2 3Q5 4-2; heal = 1Q7 2Q7 3Q7 4Q7"},
	{"2nodelms", "lowest", 2,
	 "start = 1Q3 2Q3; split 1|2 = 1Q2 2-1; crash 1 = 2-1; start 1 = 1Q2 2-1; heal = 1Q3 2Q3; crash 1 = 2Q2; "
	 "start 1 = 1Q3 2Q3"},
};

/* "split 12|34": the marks of each node, as failure_path.h has them */
static enum verb parse_step(const char *text, uint32_t *marks)
{
	static const struct {
		const char *word;
		enum verb verb;
	} words[] = {{"crash ", VERB_CRASH},
		     {"stop ", VERB_STOP},
		     {"start ", VERB_START},
		     {"split ", VERB_PARTITION},
		     {"heal", VERB_HEAL}};
	uint32_t i = 0, group = 0;

	while (strncmp(text, words[i].word, strlen(words[i].word)) != 0)
		i++;
	for (text += strlen(words[i].word); *text && *text != ' '; text++)
		if (*text == '|')
			group++;
		else
			marks[*text - '1'] = words[i].verb == VERB_PARTITION ? group : 1;
	return words[i].verb;
}

static void describe_nodes(const struct probe *probe, uint32_t nodes, char seen[64])
{
	*seen = 0;
	for (uint32_t node = 0; node < nodes; node++) {
		struct vq_info info;

		if (probe_getinfo(probe, node, &info))
			(void)snprintf(seen + strlen(seen), 64 - strlen(seen), "%s%u%c%u", *seen ? " " : "", node + 1,
				       info.flags & VQ_INFO_QUORATE ? 'Q' : '-', info.total_votes);
	}
}

static void run_and_compare(struct probe *probe, uint32_t nodes, const char *text)
{
	struct arena arena = {0};

	for (bool first = true; *text; first = false) {
		const char *equals = strstr(text, " = ");
		size_t size = strcspn(equals + 3, ";");
		char seen[64], expected[64] = "";

		if (!first) {
			struct failure_path path;
			struct step *step;

			path_make(&path, nodes, 1);
			path.verbs[path.count++] = parse_step(text, path.marks);
			step = path_steps(&path, &arena);
			step->process = true; /* as recorded: only the process is killed */
			probe_do(probe, step);
			path_free(&path);
		}
		memcpy(expected, equals + 3, size);
		describe_nodes(probe, nodes, seen);
		assert_string_equal(seen, expected);
		text = equals + 3 + size;
		text += strspn(text, "; ");
	}
	arena_free(arena.blocks);
}

static void simulated_clusters_match_the_recordings(void **)
{
	for (size_t i = 0; i < countof(recordings); i++) {
		struct probe_service service = {0};
		struct scenario_set set;
		struct probe *probe;
		char text[512], message[512];
		int size = snprintf(
			text, sizeof text,
			"scenario: s\ncluster: {nodes: %u, qnetd: true, quorum: {device: {model: net%s, net: "
			"{algorithm: %s, tie_breaker: %s}}}}\ntotem: {transport: udpu}\nsteps: [{start: all}]\n",
			recordings[i].nodes, strcmp(recordings[i].algorithm, "lms") == 0 ? "" : ", votes: 1",
			recordings[i].algorithm, recordings[i].tie_breaker);

		print_message("%s\n", recordings[i].steps);
		assert_int_equal(scenario_parse(text, (size_t)size, "t.yaml", &set, message, sizeof message), 0);
		service.device = set.scenarios[0].device;
		probe = probe_create_with_device(&set.scenarios[0], &service, STEPS);
		run_and_compare(probe, recordings[i].nodes, recordings[i].steps);
		probe_destroy(probe);
		scenario_free(&set);
	}
}

/* Four of five votes remain when the server is lost; two are not enough. */
static void a_lost_server_costs_its_vote(void **)
{
	static const char text[] =
		"scenario: s\ncluster: {nodes: 4, qnetd: true, quorum: {wait_for_all: 1, device: {model: net, votes: "
		"1}}}\nsteps: [{start: all}]\n";
	struct probe_service service = {.lost = true};
	struct scenario_set set;
	struct probe *probe;
	char message[512];

	assert_int_equal(scenario_parse(text, sizeof text - 1, "t.yaml", &set, message, sizeof message), 0);
	service.device = set.scenarios[0].device;
	probe = probe_create_with_device(&set.scenarios[0], &service, STEPS);
	run_and_compare(probe, 4, "start = 1Q4 2Q4 3Q4 4Q4; split 12|34 = 1-2 2-2 3-2 4-2");
	probe_destroy(probe);
	scenario_free(&set);
}

static uint64_t first_steps(const struct exploration *exploration, uint32_t rule)
{
	for (uint32_t i = 0; i < exploration->finding_count; i++)
		if (exploration->findings[i].verdict.rule == rule)
			return exploration->findings[i].step_count;
	return 0;
}

/* lms leaves the vote with nodes that qnetd decided on before the others had merged; ffsplit does not. */
static void server_failures_are_among_the_events(void **)
{
	static const uint64_t steps[] = {0, 2};

	for (size_t i = 0; i < 2; i++) {
		struct probe_service service = {0};
		const struct explore_options options = {.depth = 2, .states_max = 100000, .service = &service};
		struct exploration exploration;
		struct scenario_set set;
		char text[512], message[512];
		uint32_t server = 0;
		int size =
			snprintf(text, sizeof text,
				 "scenario: s\ncluster: {nodes: 4, qnetd: true, quorum: {device: {model: net%s, net: "
				 "{algorithm: %s}}}}\nsteps: [{start: all}]\n",
				 i ? "" : ", votes: 1", i ? "lms" : "ffsplit");

		assert_int_equal(scenario_parse(text, (size_t)size, "t.yaml", &set, message, sizeof message), 0);
		service.device = set.scenarios[0].device;
		explore(&set.scenarios[0], &options, &exploration);
		assert_int_equal(first_steps(&exploration, RULE_I1), steps[i]);
		for (uint32_t event = 0; event < exploration.events.count; event++)
			server += exploration.events.steps[event].server;
		assert_in_range(server, 4, exploration.events.count);
		exploration_free(&exploration);
		scenario_free(&set);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(simulated_clusters_match_the_recordings),
		cmocka_unit_test(a_lost_server_costs_its_vote),
		cmocka_unit_test(server_failures_are_among_the_events),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
