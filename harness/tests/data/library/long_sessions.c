/* Sessions beyond the limits of a scenario file, and threads that are bound to nodes. An argument selects one test. */
#include <malloc.h>
#include <pthread.h>
#include <stdio.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <threads.h>
#include <unistd.h>

#include <cmocka.h>
#include <corosync/cmap.h>
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <votesim.h>

#define CLUSTER "{strict: true, cluster: {nodes: 3}, steps: [start: all]}"
#define TOO_LONG "exceeds the limits of a scenario file"
#define GROWTH_MAX (256 << 10)

static struct votesim *sim;
static votequorum_handle_t votequorum;
static cpg_handle_t cpg;
static cmap_handle_t cmap;
static size_t bytes_received, changes_received;

static void on_message(cpg_handle_t handle, const struct cpg_name *group, uint32_t nodeid, uint32_t pid,
		       void *message, size_t size)
{
	bytes_received += size;
}

static void on_key(cmap_handle_t handle, cmap_track_handle_t tracker, int32_t event, const char *key,
		   struct cmap_notify_value now, struct cmap_notify_value before, void *data)
{
	changes_received++;
}

static void multicast(size_t size)
{
	static char message[128 << 10];
	const size_t before = bytes_received;

	memset(message, 'x', size);
	assert_int_equal(cpg_mcast_joined(cpg, CPG_TYPE_AGREED, &(struct iovec){message, size}, 1), CS_OK);
	while (bytes_received == before)
		assert_int_equal(cpg_dispatch(cpg, CS_DISPATCH_ONE), CS_OK);
	assert_int_equal(bytes_received, before + size);
}

static void poll_quorum(void)
{
	struct votequorum_info info;

	assert_int_equal(votequorum_getinfo(votequorum, 0, &info), CS_OK);
	usleep(100000);
}

static int open_session(void **state)
{
	sim = votesim_open_flags(CLUSTER, VOTESIM_QUIET);
	return votequorum_initialize(&votequorum, NULL) != CS_OK;
}

static int open_with_too_many_steps(void **state)
{
	open_session(state);
	assert_int_equal(votesim_step(sim, "repeat: {times: 100000, steps: [wait: 0s]}"), VOTESIM_OK);
	for (int i = 0; i < 600; i++)
		poll_quorum();
	return 0;
}

static int open_with_too_much_text(void **state)
{
	open_session(state);
	assert_int_equal(cmap_initialize(&cmap), CS_OK);
	assert_int_equal(cpg_initialize(&cpg, &(cpg_callbacks_t){.cpg_deliver_fn = on_message}), CS_OK);
	assert_int_equal(cpg_join(cpg, &(struct cpg_name){4, "test"}), CS_OK);
	for (int i = 0; i < 70; i++)
		multicast(128 << 10);
	return 0;
}

/* ---- memory ---- */

/* The least over the rounds, since old steps are freed at intervals. */
static size_t heap_during(void (*round)(void), int rounds)
{
	size_t least = SIZE_MAX;

	for (int i = 0; i < rounds; i++) {
		struct mallinfo2 heap;

		round();
		heap = mallinfo2();
		least = heap.uordblks + heap.hblkhd < least ? heap.uordblks + heap.hblkhd : least;
	}
	return least;
}

static void assert_no_growth(void (*round)(void), int rounds)
{
	size_t before;

	(void)heap_during(round, rounds);
	before = heap_during(round, rounds);
	(void)heap_during(round, 2 * rounds);
	assert_in_range(heap_during(round, rounds), 0, before + GROWTH_MAX);
	assert_int_equal(votesim_close(sim), VOTESIM_OK);
}

static void polling_needs_no_memory(void **state)
{
	assert_no_growth(poll_quorum, 1000);
}

static void send_message(void)
{
	multicast(2000);
}

static void messages_need_no_memory(void **state)
{
	assert_no_growth(send_message, 500);
}

static void track_key(void)
{
	const size_t before = changes_received;
	cmap_track_handle_t tracker;

	assert_int_equal(cmap_track_add(cmap, "my.key", CMAP_TRACK_ADD | CMAP_TRACK_MODIFY, on_key, NULL, &tracker),
			 CS_OK);
	assert_int_equal(cmap_set_uint64(cmap, "my.key", before), CS_OK);
	assert_int_equal(cmap_dispatch(cmap, CS_DISPATCH_ALL), CS_OK);
	assert_int_equal(cmap_track_delete(cmap, tracker), CS_OK);
	assert_int_equal(changes_received, before + 1);
}

static void tracking_needs_no_memory(void **state)
{
	assert_no_growth(track_key, 1500);
}

static void reconnect(void)
{
	struct votequorum_info info;
	votequorum_handle_t handle;
	cpg_handle_t group;

	assert_int_equal(votequorum_initialize(&handle, NULL), CS_OK);
	assert_int_equal(votequorum_trackstart(handle, 0, CS_TRACK_CHANGES), CS_OK);
	assert_int_equal(cpg_initialize(&group, NULL), CS_OK);
	assert_int_equal(cpg_join(group, &(struct cpg_name){5, "other"}), CS_OK);
	assert_int_equal(votesim_step(sim, "kill: 3"), VOTESIM_OK);
	assert_int_equal(votequorum_getinfo(handle, 0, &info), CS_ERR_LIBRARY);
	assert_int_equal(votequorum_finalize(handle), CS_OK);
	assert_int_equal(cpg_finalize(group), CS_ERR_LIBRARY);
	assert_int_equal(votequorum_initialize(&handle, NULL), CS_ERR_LIBRARY);
	assert_int_equal(votesim_step(sim, "start: 3"), VOTESIM_OK);
}

static void reconnects_need_no_memory(void **state)
{
	assert_int_equal(votesim_on_node(sim, 3), VOTESIM_OK);
	assert_no_growth(reconnect, 250);
}

/* getrusage() would include the peak of the process that started this one. */
static unsigned long peak_kib(void)
{
	FILE *status = fopen("/proc/self/status", "re");
	unsigned long peak = 0;
	char line[256];

	assert_non_null(status);
	while (fgets(line, sizeof line, status))
		if (strncmp(line, "VmHWM:", 6) == 0)
			peak = strtoul(line + 6, NULL, 10);
	(void)fclose(status);
	return peak;
}

static void a_day_of_polling_needs_at_most_50_mb(void **state)
{
	for (int i = 0; i < 864000; i++)
		poll_quorum();
	assert_int_equal(votesim_close(sim), VOTESIM_OK);
	assert_in_range(peak_kib(), 1, 50000000 / 1024);
}

/* ---- what a long session can still do ---- */

static void steps_of_new_kinds_need_no_replay(void **state)
{
	quorum_handle_t quorum;
	uint32_t type;
	int quorate;

	assert_int_equal(votesim_on_node(sim, 2), VOTESIM_OK);
	assert_int_equal(quorum_initialize(&quorum, NULL, &type), CS_OK);
	assert_int_equal(votesim_step(sim, "trackstart: {node: 3, client: app}"), VOTESIM_OK);
	assert_int_equal(votesim_step(sim, "link: {between: [[1, 3], [2]], up: false}"), VOTESIM_OK);
	assert_int_equal(votesim_step(sim, "expect: {callbacks_include: {app: [nodelist: {members: [1, 3]}]}}"),
			 VOTESIM_OK);
	assert_int_equal(quorum_getquorate(quorum, &quorate), CS_OK);
	assert_false(quorate);
	assert_int_equal(votesim_step(sim, "{heal: all, expect: {within: 1m, quorate: {2: true}}}"), VOTESIM_OK);
	assert_int_equal(votesim_step(sim, "reload: {quorum: {expected_votes: 4}}"), VOTESIM_OK);
	assert_int_equal(votesim_close(sim), VOTESIM_OK);
}

static void it_outlasts_a_year(void **state)
{
	for (int week = 0; week < 110; week++) {
		poll_quorum();
		sleep(7 * 86400);
	}
	assert_in_range(votesim_now_ns(sim) / 1000000000 / 86400, 770, 770);
	assert_int_equal(votesim_close(sim), VOTESIM_OK);
}

static void a_failure_names_the_step_that_caused_it(void **state)
{
	assert_int_equal(votesim_step(sim, "stop: 2"), VOTESIM_OK);
	for (int i = 0; i < 1500; i++)
		poll_quorum();
	assert_int_equal(votesim_step(sim, "expect: {quorate: {2: true}}"), VOTESIM_FAILED);
	assert_non_null(strstr(votesim_error(sim), "step 2 (stop 2)"));
	assert_non_null(strstr(votesim_error(sim), "step 3003 (expect)"));
	assert_int_equal(votesim_close(sim), VOTESIM_FAILED);
}

static void an_early_warning_still_fails_it(void **state)
{
	assert_int_equal(votesim_step(sim, "{wait: 1s, expect: {info: {1: {}}}}"), VOTESIM_OK);
	for (int i = 0; i < 1500; i++) {
		assert_int_equal(votequorum_trackstop(votequorum), CS_ERR_NOT_EXIST);
		assert_int_equal(votesim_step(sim, "wait: 1s"), VOTESIM_OK);
	}
	assert_int_equal(votesim_close(sim), VOTESIM_FAILED);
	assert_non_null(strstr(votesim_error(NULL), "has no fields"));
	assert_null(strstr(votesim_error(NULL), "was refused"));
}

/* ---- limits ---- */

static void assert_fails_as_too_long(void)
{
	assert_int_equal(votesim_close(sim), VOTESIM_FAILED);
	assert_non_null(strstr(votesim_error(NULL), TOO_LONG));
}

static void saving_it_fails(void **state)
{
	assert_int_equal(votesim_save(sim, "saved.yaml"), VOTESIM_INVALID);
	assert_int_equal(access("saved.yaml", F_OK), -1);
	assert_fails_as_too_long();
}

static void saving_it_by_the_environment_fails(void **state)
{
	setenv("VOTESIM_SAVE", "saved", 1);
	assert_fails_as_too_long();
	unsetenv("VOTESIM_SAVE");
}

static void asking_for_its_trace_fails(void **state)
{
	size_t size;

	assert_string_equal(votesim_trace(sim, &size), "");
	assert_fails_as_too_long();
}

static void a_step_that_needs_a_replay_fails(void **state)
{
	assert_int_equal(votesim_step(sim, "reload: {nodes: 4}"), VOTESIM_INVALID);
	assert_fails_as_too_long();
}

static void a_call_that_needs_a_replay_fails(void **state)
{
	votequorum_handle_t handle;

	for (int i = 0; i < 16; i++)
		assert_int_equal(votequorum_initialize(&handle, NULL), CS_OK);
	assert_int_equal(votequorum_initialize(&handle, NULL), CS_ERR_LIBRARY);
	assert_fails_as_too_long();
}

/* ---- threads ---- */

static uint32_t connected_node(void)
{
	struct votequorum_info info = {0};
	votequorum_handle_t handle;

	if (votequorum_initialize(&handle, NULL) == CS_OK && votequorum_getinfo(handle, 0, &info) == CS_OK)
		votequorum_finalize(handle);
	return info.node_id;
}

static int connect_later_c11(void *unused)
{
	sleep(2);
	return (int)connected_node();
}

static void *connect_later(void *node)
{
	sleep(2);
	*(int *)node = (int)connected_node();
	return NULL;
}

static void *connect_in_a_child(void *node)
{
	thrd_t child;

	if (thrd_create(&child, connect_later_c11, NULL) == thrd_success)
		thrd_join(child, node);
	sleep(1);
	return NULL;
}

static void threads_inherit_a_node(void **state)
{
	void *(*const functions[])(void *) = {connect_later, connect_later, connect_in_a_child};
	pthread_t threads[3];
	int nodes[3] = {0};

	for (uint32_t i = 0; i < 3; i++) {
		assert_true(i == 0 || votesim_thread_on_node(sim, i) == VOTESIM_OK);
		assert_int_equal(pthread_create(&threads[i], NULL, functions[i], &nodes[i]), 0);
	}
	assert_int_equal(connected_node(), 2);
	assert_int_equal(votesim_on_node(sim, 3), VOTESIM_OK);
	assert_int_equal(connected_node(), 3);
	for (int i = 0; i < 3; i++)
		pthread_join(threads[i], NULL);
	assert_memory_equal(nodes, ((int[]){3, 1, 2}), sizeof nodes);
	assert_int_equal(votesim_close(sim), VOTESIM_OK);
}

static void a_binding_ends_with_its_simulation(void **state)
{
	struct votesim *other = votesim_open("{cluster: {nodes: [7]}, steps: [start: all]}");

	assert_int_equal(votesim_thread_on_node(sim, 2), VOTESIM_OK);
	assert_int_equal(votesim_thread_on_node(sim, 7), VOTESIM_INVALID);
	assert_int_equal(connected_node(), 2);
	votesim_discard(sim);
	assert_int_equal(connected_node(), 7);
	assert_int_equal(votesim_close(other), VOTESIM_OK);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(polling_needs_no_memory, open_with_too_much_text),
		cmocka_unit_test_setup(messages_need_no_memory, open_with_too_much_text),
		cmocka_unit_test_setup(tracking_needs_no_memory, open_with_too_much_text),
		cmocka_unit_test_setup(reconnects_need_no_memory, open_with_too_much_text),
		cmocka_unit_test_setup(a_day_of_polling_needs_at_most_50_mb, open_session),
		cmocka_unit_test_setup(steps_of_new_kinds_need_no_replay, open_with_too_many_steps),
		cmocka_unit_test_setup(it_outlasts_a_year, open_session),
		cmocka_unit_test_setup(a_failure_names_the_step_that_caused_it, open_session),
		cmocka_unit_test_setup(an_early_warning_still_fails_it, open_session),
		cmocka_unit_test_setup(saving_it_fails, open_with_too_many_steps),
		cmocka_unit_test_setup(saving_it_by_the_environment_fails, open_with_too_many_steps),
		cmocka_unit_test_setup(asking_for_its_trace_fails, open_with_too_many_steps),
		cmocka_unit_test_setup(a_step_that_needs_a_replay_fails, open_with_too_many_steps),
		cmocka_unit_test_setup(a_call_that_needs_a_replay_fails, open_with_too_many_steps),
		cmocka_unit_test_setup(threads_inherit_a_node, open_session),
		cmocka_unit_test_setup(a_binding_ends_with_its_simulation, open_session),
	};

	if (argc > 1)
		cmocka_set_test_filter(argv[1]);
	else
		cmocka_set_skip_filter("a_day_*");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
