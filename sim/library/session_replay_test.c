/* A saved session reproduces it: random sessions give the same trace and verdict when they are run as a file. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "core/testing_brief.h"
#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/library/corosync_abi.h"
#include "sim/library/simulation.h"
#include "sim/stage/run.h"

#define HANDLES 3u

static uint64_t random_state;

static uint32_t below(size_t n)
{
	random_state = random_state * 6364136223846793005u + 1442695040888963407u;
	return (uint32_t)((random_state >> 33) % n);
}

static const char *const clusters[] = {
	"cluster: {nodes: 3}",
	"cluster: {nodes: 3}\nseed: 5",
	"cluster: {nodes: 4, quorum: {last_man_standing: 1, wait_for_all: 1}}",
	"cluster: {nodes: 3, quorum: {device: {model: net, votes: 1}}}",
	"cluster: {nodes: 4, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}}",
	"cluster: {nodes: 3}\nnetwork: {jitter: 1ms, loss: 2%}\nseed: 9",
	"cluster: {nodes: 3}\nalways: {split_brain: false}",
};

/* Some are invalid, and some fail. */
static const char *const steps[] = {
	"start: %u",
	"start: all",
	"crash: %u",
	"stop: %u",
	"pause: %u",
	"resume: %u",
	"restart: %u",
	"partition: [[%u]]",
	"heal",
	"wait: %us",
	"{crash: %u, after: 2s}",
	"{start: %u, after: 40s}",
	"{heal: all, settle: false}",
	"{stop: %u, at: 5m, settle: true}",
	"[crash: %u, {start: all, after: 100ms}]",
	"repeat: {times: 2, steps: [partition: [[%u]], heal: all]}",
	"link: {from: %u, to: 1, up: false}",
	"link: {between: [[1], [2]], loss: %u0%%}",
	"reload: {nodes: 5}",
	"reload: {nodes: 3}",
	"reload: {nodes: [1, 2, {nodeid: 4, quorum_votes: %u}]}",
	"{trackstart: {node: all, client: each}, expect: {result: CS_OK}}",
	"trackstop: each",
	"isolate: %u",
	"reload: {quorum: {expected_votes: %u}}",
	"trackstart: {node: %u, client: app}",
	"fault: {node: %u, call: getinfo, error: TRY_AGAIN, dispatch: manual}",
	"expect: {quorate: {%u: true}}",
	"expect: {callbacks: {app@%u: []}}",
	"{heal: all, expect: {within: 10s, quorate: {%u: true}}}",
	"{wait: 1s, expect: {always: {quorate: {%u: true}}}}",
	"expect: {within: 1s, quorate: {%u: true}}",
	"restart: {node: %u, down: 20s}",
	"pause: {node: %u, for: 12s}",
	"isolate: {node: %u, for: 3s}",
	"[{crash: %u, after: 5s}, start: all, {stop: 1, after: 30s}]",
	"{repeat: {times: 2, steps: [{kill: %u, after: 1s}, start: all]}, expect: {quorate: {1: true}}}",
	"fault: {node: %u, error: TRY_AGAIN, times: 2}",
	"{getinfo: {node: %u, client: app}, during: true}",
	"crash: 99",
	"[trackstart: {node: %u, client: other}, partiton: [[1]]]",
};

static void call_library(struct votesim *sim, uint64_t *handle)
{
	struct abi_info info;

	switch (*handle ? below(9) : 9) {
	case 6:
		(void)votesim_advance(sim, (uint64_t)below(20000) * SCENARIO_MS);
		break;
	case 0:
		assert_int_equal(votequorum_finalize(*handle), VQ_OK);
		*handle = 0;
		break;
	case 1:
		(void)votequorum_getinfo(*handle, below(3), &info);
		break;
	case 2:
		(void)votequorum_setexpected(*handle, below(6));
		break;
	case 3:
		(void)votequorum_qdevice_register(*handle, "a: b");
		break;
	case 4:
	case 5:
		(void)votequorum_trackstart(*handle, below(100), below(9));
		break;
	case 9:
		assert_int_equal(votesim_on_node(sim, 1 + below(3)), VOTESIM_OK);
		(void)votequorum_initialize(handle, NULL);
		break;
	default:
		(void)votequorum_dispatch(*handle, 1 + (int)below(4));
	}
}

static void assert_file_agrees(struct votesim *sim, uint32_t seed)
{
	const int status = votesim_finish(sim);
	/* Only when a scheduled step is due does it turn out that it would change the past. The file does not have it. */
	const bool lacks_a_step = strstr(votesim_error(sim), "could not start: this step changes") != NULL;
	const char *text = votesim_scenario(sim);
	struct scenario_set set;
	struct run_result result;
	char message[1024];
	const char *trace;
	size_t size;

	if (scenario_parse(text, strlen(text), "session.yaml", &set, message, sizeof message) != 0)
		fail_msg("seed %u: %s\n%s", seed, message, text);
	run_scenario(set.scenarios, &(struct run_options){.trace = true, .tries_choices = true, .is_session = true},
		     &result);
	trace = votesim_trace(sim, &size);
	/* A file's later reload can turn an earlier violation into a hazard. */
	if (size != result.trace_size || (size && memcmp(trace, result.trace, size) != 0) ||
	    (result.failures ? status == 0 : status != 0 && !result.hazards && !lacks_a_step)) {
		printf("%s\n%.*s\n%.*s", text, (int)size, trace, (int)result.trace_size, result.trace);
		fail_msg("seed %u: the session has status %d, the file %u failures", seed, status, result.failures);
	}
	run_result_free(&result);
	scenario_free(&set);
}

/* Not remarks: one that a session repeats for a later `expect` step stands only once after a replay. */
static void log_verdicts(const struct run_result *result, FILE *log)
{
	char number[STEP_NUMBER_MAX];

	for (const struct verdict *verdict = result->verdicts; verdict < result->verdicts + result->verdict_count;
	     verdict++)
		if (verdict->kind != VERDICT_REMARK)
			fprintf(log, "%u in step %s, line %u: %s / %s / %s\n", verdict->kind,
				step_number(result->scenario, verdict->step, number), verdict->at.line,
				verdict->expected, verdict->came, verdict->why);
}

/* Writes the session and its verdicts to `log`. True: it has forgotten steps. `interval` 0: the usual one. */
static bool run_random_session(uint32_t seed, uint32_t length, uint32_t interval, uint32_t counts[3], FILE *log)
{
	struct votesim *sim = votesim_open_flags(clusters[seed % countof(clusters)], VOTESIM_QUIET);
	uint64_t handles[HANDLES] = {0};
	char step[256];
	bool has_forgotten;

	random_state = seed;
	sim->caller_raises = true; /* a rejected step is in no file */
	if (interval)
		session_tidy_every(sim->session, interval);
	assert_int_equal(votesim_step(sim, "start: all"), VOTESIM_OK);
	for (uint32_t i = 0; i < length; i++) {
		if (below(2)) {
			call_library(sim, &handles[below(HANDLES)]);
			continue;
		}
		const char *format = steps[below(countof(steps))];

		(void)snprintf(step, sizeof step, format, 1 + below(3));
		counts[below(seed % 2 ? 4 : 2) ? votesim_step(sim, step) : votesim_begin(sim, step)]++;
	}
	has_forgotten = open_scenario_shift(session_source(sim->session)) > 0;
	assert_file_agrees(sim, seed);
	fprintf(log, "%s\n", votesim_scenario(sim));
	log_verdicts(session_result(sim->session), log);
	(void)votesim_close(sim);
	for (uint32_t i = 0; i < HANDLES; i++)
		if (handles[i])
			assert_int_equal(votequorum_finalize(handles[i]), VQ_OK);
	return has_forgotten;
}

static void a_saved_session_gives_the_same_trace(void **)
{
	uint32_t counts[3] = {0};
	struct text_stream log;
	FILE *to = text_open(&log);

	for (uint32_t seed = 0; seed < 210; seed += one_in(8))
		(void)run_random_session(seed, 30, 0, counts, to);
	free(text_close(&log));
	assert_true(counts[VOTESIM_OK] && counts[VOTESIM_FAILED] && counts[VOTESIM_INVALID]);
}

static int compare_lines(const void *one, const void *other)
{
	return strcmp(*(char *const *)one, *(char *const *)other);
}

/* Spare clients change the order of the final warnings. The caller frees the result. */
static char *close_sorted(struct text_stream *log)
{
	char *text = text_close(log), **lines = allocate(log->size, sizeof *lines), *rest;
	struct text_stream sorted;
	FILE *to = text_open(&sorted);
	size_t count = 0;

	for (char *line = strtok_r(text, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest))
		lines[count++] = line;
	qsort(lines, count, sizeof *lines, compare_lines);
	for (size_t i = 0; i < count; i++)
		fprintf(to, "%s\n", lines[i]);
	free(lines);
	free(text);
	return text_close(&sorted);
}

static void forgetting_old_steps_changes_no_result_and_no_message(void **)
{
	uint32_t counts[3] = {0}, forgetful = 0;

	for (uint32_t seed = 1000; seed < 1140; seed += one_in(23)) {
		struct text_stream whole, tidied;
		char *expected, *got;

		(void)run_random_session(seed, 80, 0, counts, text_open(&whole));
		forgetful += run_random_session(seed, 80, 1 + seed % 5, counts, text_open(&tidied));
		expected = close_sorted(&whole);
		got = close_sorted(&tidied);
		if (strcmp(expected, got) != 0) {
			printf("%s\n%s", expected, got);
			fflush(stdout);
			fail_msg("seed %u", seed);
		}
		free(expected);
		free(got);
	}
	assert_true(forgetful > 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(a_saved_session_gives_the_same_trace),
					   cmocka_unit_test(forgetting_old_steps_changes_no_result_and_no_message)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
