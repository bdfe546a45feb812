#include <poll.h>
#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "core/votequorum.h"
#include "sim/library/corosync_abi.h"
#include "sim/library/thread_states.h"
#include "sim/library/votesim.h"

#define STEP(text) assert_int_equal(votesim_step(sim, text), VOTESIM_OK)
#define OK(call) assert_int_equal(call, VQ_OK)
#define SECOND_NS 1000000000ull

static struct votesim *sim;
static uint64_t handle;
static char calls[1024];
static void (*in_callback)(uint64_t handle);

__attribute__((format(printf, 1, 2))) static void record(const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	(void)vsnprintf(calls + strlen(calls), sizeof calls - strlen(calls), format, arguments);
	va_end(arguments);
}

static void on_quorum(uint64_t called, uint64_t context, uint32_t quorate, uint32_t count, struct abi_node *nodes)
{
	uint32_t members = 0;

	for (uint32_t i = 0; i < count; i++)
		members += nodes[i].state == VQ_STATE_MEMBER;
	record("quorum(%d %u %u) ", (int)context, quorate, members);
	if (in_callback)
		in_callback(called);
}

static void on_nodelist(uint64_t, uint64_t, struct abi_ring_id ring, uint32_t count, uint32_t *members)
{
	record("nodelist(%u %u..%u) ", ring.nodeid, members[0], members[count - 1]);
}

static void on_votes(uint64_t, uint64_t, uint32_t votes)
{
	record("votes(%u) ", votes);
}

static void assert_calls(const char *expected)
{
	assert_string_equal(calls, expected);
	calls[0] = '\0';
}

static void assert_error(const char *part)
{
	if (!strstr(votesim_error(sim), part))
		fail_msg("%s", votesim_error(sim));
}

static void connect_to(const char *cluster, uint32_t nodeid, unsigned flags)
{
	sim = votesim_open_flags(cluster, VOTESIM_QUIET);
	calls[0] = '\0';
	in_callback = NULL;
	STEP("start: all");
	assert_int_equal(votesim_on_node(sim, nodeid), VOTESIM_OK);
	OK(votequorum_initialize(&handle, &(struct votequorum_callbacks){on_quorum, on_votes, on_nodelist}));
	OK(votequorum_trackstart(handle, 7, flags));
}

static void close_with(int status)
{
	(void)votequorum_finalize(handle);
	assert_int_equal(votesim_close(sim), status);
}

static int events_of(int fd)
{
	struct pollfd watched = {.fd = fd, .events = POLLIN};

	assert_true(poll(&watched, 1, 0) >= 0);
	return watched.revents;
}

static void each_flag_delivers_its_callbacks(void **)
{
	static const char snapshot[] = "nodelist(1 1..3) quorum(7 1 3) ",
			  change[] = "nodelist(3 3..3) quorum(7 0 1) ";

	for (unsigned flags = 0; flags < 8; flags++) {
		connect_to("cluster: {nodes: 3}", 3, flags);
		OK(votequorum_dispatch(handle, VQ_DISPATCH_ALL));
		assert_calls(flags & (VQ_TRACK_CURRENT | VQ_TRACK_CHANGES) ? snapshot : "");
		STEP("partition: [[1, 2], [3]]");
		assert_calls("");
		OK(votequorum_dispatch(handle, VQ_DISPATCH_ALL));
		assert_calls(flags & (VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY) ? change : "");
		close_with(VOTESIM_OK);
	}
}

static void the_descriptor_is_readable_while_callbacks_are_queued(void **)
{
	int fd;

	connect_to("cluster: {nodes: 3}", 1, VQ_TRACK_CHANGES_ONLY);
	OK(votequorum_fd_get(handle, &fd));
	assert_int_equal(events_of(fd), 0);
	STEP("crash: 3");
	for (int i = 0; i < 2; i++) {
		assert_int_equal(events_of(fd), POLLIN);
		OK(votequorum_dispatch(handle, VQ_DISPATCH_ONE));
	}
	assert_int_equal(events_of(fd), 0);
	assert_int_equal(votequorum_dispatch(handle, VQ_DISPATCH_ONE_NONBLOCKING), VQ_ERR_TRY_AGAIN);
	STEP("restart: 1");
	assert_true(events_of(fd) & POLLHUP);
	assert_int_equal(votequorum_dispatch(handle, VQ_DISPATCH_ALL), VQ_ERR_LIBRARY);
	assert_int_equal(votequorum_trackstop(handle), VQ_ERR_LIBRARY);
	close_with(VOTESIM_OK);
}

static void a_blocking_dispatch_advances_time_until_nothing_can_wake_it(void **)
{
	struct abi_info info;
	uint64_t crash_ns;

	connect_to("cluster: {nodes: 3}", 1, VQ_TRACK_CHANGES_ONLY);
	crash_ns = votesim_now_ns(sim);
	assert_int_equal(votesim_begin(sim, "crash: 3"), VOTESIM_OK);
	OK(votequorum_getinfo(handle, 0, &info));
	assert_int_equal(info.total_votes, 3);
	OK(votequorum_dispatch(handle, VQ_DISPATCH_ONE));
	assert_calls("nodelist(1 1..2) ");
	assert_int_equal((votesim_now_ns(sim) - crash_ns) / SECOND_NS, 8);
	assert_int_equal(votequorum_dispatch(handle, VQ_DISPATCH_BLOCKING), VQ_ERR_TIMEOUT);
	assert_calls("quorum(7 1 2) ");
	assert_error("votequorum_dispatch() on node 1 is still blocked");
	STEP("{start: 3, expect: {quorate: {3: true}}}");
	close_with(VOTESIM_OK);
}

static void a_call_to_a_paused_daemon_times_out(void **)
{
	connect_to("cluster: {nodes: 3}", 1, 0);
	STEP("pause: 1");
	assert_int_equal(votequorum_setexpected(handle, 3), VQ_ERR_TIMEOUT);
	STEP("resume: 1");
	OK(votequorum_setexpected(handle, 3));
	close_with(VOTESIM_OK);
}

static jmp_buf escape;

static void call_and_finalize(uint64_t called)
{
	struct abi_info info;

	OK(votequorum_getinfo(called, 0, &info));
	record("total(%u) ", info.total_votes);
	OK(votequorum_finalize(called));
}

static void jump_out(uint64_t)
{
	longjmp(escape, 1);
}

static void a_callback_may_call_the_library_or_jump_out(void **)
{
	connect_to("cluster: {nodes: 3}", 1, VQ_TRACK_CHANGES);
	STEP("[crash: 3, start: 3]");
	in_callback = jump_out;
	if (!setjmp(escape))
		(void)votequorum_dispatch(handle, VQ_DISPATCH_ALL);
	assert_calls("nodelist(1 1..3) quorum(7 1 3) ");
	in_callback = call_and_finalize;
	assert_int_equal(votequorum_dispatch(handle, VQ_DISPATCH_ALL), VQ_ERR_BAD_HANDLE);
	assert_calls("nodelist(1 1..2) quorum(7 1 2) total(3) ");
	close_with(VOTESIM_OK);
}

static void *dispatch_until_finalized(void *error)
{
	*(int *)error = votequorum_dispatch(handle, VQ_DISPATCH_BLOCKING);
	return NULL;
}

static void another_thread_blocks_until_the_test_acts(void **)
{
	pthread_t thread;
	int error = 0;

	connect_to("cluster: {nodes: 3}", 1, VQ_TRACK_CHANGES_ONLY);
	in_callback = call_and_finalize;
	assert_int_equal(pthread_create(&thread, NULL, dispatch_until_finalized, &error), 0);
	STEP("crash: 2");
	assert_int_equal(pthread_join(thread, NULL), 0);
	assert_int_equal(error, VQ_ERR_BAD_HANDLE);
	assert_calls("nodelist(1 1..3) quorum(7 1 2) total(2) ");
	close_with(VOTESIM_OK);
}

static void a_rejected_step_changes_nothing(void **)
{
	char before[1024];

	connect_to("cluster: {nodes: 3}", 1, VQ_TRACK_CHANGES_ONLY);
	STEP("crash: 3");
	(void)snprintf(before, sizeof before, "%s", votesim_scenario(sim));
	assert_int_equal(votesim_step(sim, "[crash: 2, partiton: [[1]]]"), VOTESIM_INVALID);
	assert_error("did you mean 'partition'?");
	assert_int_equal(votesim_step(sim, "crash: [1"), VOTESIM_INVALID);
	assert_int_equal(votesim_step(sim, NULL), VOTESIM_INVALID);
	assert_int_equal(votesim_step(sim, "run: {node: 1, command: date}"), VOTESIM_INVALID);
	assert_error("a session cannot start programs");
	assert_int_equal(votesim_step(sim, "{crash: 2, after: 2s}"), VOTESIM_INVALID);
	assert_error("the cluster has already run until");
	assert_int_equal(votesim_on_node(sim, 4), VOTESIM_INVALID);
	assert_string_equal(votesim_scenario(sim), before);
	assert_int_equal(votesim_quorate(sim, 2), 1);
	close_with(VOTESIM_FAILED);
	assert_non_null(strstr(votesim_error(NULL), "did you mean 'partition'?"));
}

static void a_failed_expectation_fails_its_step_and_the_close(void **)
{
	connect_to("cluster: {nodes: 3}", 1, 0);
	assert_int_equal(votesim_step(sim, "crash: [2, 3]\nexpect: {quorate: {1: true}}"), VOTESIM_FAILED);
	assert_error("expected  node 1 is quorate");
	assert_error("session.yaml:9:");
	STEP("start: all");
	close_with(VOTESIM_FAILED);
	assert_non_null(strstr(votesim_error(NULL), "expected  node 1 is quorate"));
}

static void expectations_cover_earlier_steps_as_in_a_file(void **)
{
	connect_to("cluster: {nodes: 3}\nalways: {quorate: {1: true}}", 1, 0);
	STEP("trackstart: {node: 2, client: app, flags: [CHANGES_ONLY]}");
	for (int i = 0; i < 3; i++) {
		STEP(i % 2 ? "start: 3" : "crash: 3");
		STEP("expect: {callbacks: {app: [nodelist, quorum]}}");
	}
	STEP("crash: 2");
	close_with(VOTESIM_FAILED);
	assert_non_null(strstr(votesim_error(NULL), "always: node 1 is quorate"));
}

static void excluded_and_latest_callbacks_are_checked(void **)
{
	connect_to("cluster: {nodes: 3}", 1, 0);
	STEP("trackstart: {node: 2, client: app}");
	STEP("restart: 3\nexpect: {always: {quorate: {others: true}}, callbacks_exclude: {app: [quorum: {quorate: "
	     "0}]}}");
	STEP("isolate: 2");
	STEP("expect: {callbacks_last: {app: [quorum: {quorate: 0}]}}");
	assert_int_equal(votesim_step(sim, "expect: {callbacks_exclude: {app: [quorum]}}"), VOTESIM_FAILED);
	assert_error("client app never receives quorum");
	close_with(VOTESIM_FAILED);
}

static void a_bad_scenario_opens_nothing(void **)
{
	static const char *const texts[] = {"",
					    "cluster",
					    "cluster: {nodes: 0}",
					    "cluster: {nodes: 3}\nalways: {quorum: 9}",
					    "cluster: {nodes: 3}\nsteps: [crash: 4]",
					    "cluster: {nodes: 3}\nmatrix: {a: [1]}"};

	for (size_t i = 0; i < countof(texts); i++) {
		assert_null(votesim_open_flags(texts[i], VOTESIM_QUIET));
		assert_string_not_equal(votesim_error(NULL), "");
	}
	assert_int_equal(votesim_step(NULL, "start: all"), VOTESIM_INVALID);
	assert_int_equal(votesim_close(NULL), VOTESIM_INVALID);
}

static void a_handle_outlives_its_simulation(void **)
{
	connect_to("cluster: {nodes: 1}", 1, VQ_TRACK_CHANGES);
	assert_int_equal(votesim_close(sim), VOTESIM_OK);
	assert_int_equal(votequorum_dispatch(handle, VQ_DISPATCH_BLOCKING), VQ_ERR_LIBRARY);
	assert_int_equal(quorum_finalize(handle), VQ_ERR_BAD_HANDLE);
	OK(votequorum_finalize(handle));
	assert_int_equal(votequorum_finalize(handle), VQ_ERR_BAD_HANDLE);
}

static void a_quorum_device_votes(void **)
{
	char long_name[300] = "";
	struct abi_info info;

	connect_to("cluster: {nodes: 2, quorum: {device: {model: net, votes: 1}}}", 1, 0);
	assert_int_equal(votequorum_qdevice_register(handle, NULL), VQ_ERR_INVALID_PARAM);
	assert_int_equal(votequorum_qdevice_register(handle, memset(long_name, 'x', 299)), VQ_ERR_INVALID_PARAM);
	OK(votequorum_qdevice_register(handle, "a: {b}"));
	OK(votequorum_qdevice_update(handle, "a: {b}", "disk"));
	OK(votequorum_qdevice_master_wins(handle, "disk", 0));
	assert_int_equal(votequorum_qdevice_poll(handle, "disk", 1, (struct abi_ring_id){1, 1}),
			 VQ_ERR_MESSAGE_ERROR);
	OK(votequorum_qdevice_poll(handle, "disk", 1, (struct abi_ring_id){1, 9}));
	OK(votequorum_getinfo(handle, 0, &info));
	assert_string_equal(info.qdevice_name, "disk");
	assert_int_equal(info.total_votes, 3);
	OK(votequorum_qdevice_unregister(handle, "disk"));
	close_with(VOTESIM_OK);
}

static void on_quorum_v1(uint64_t, uint32_t quorate, struct abi_ring_id ring, uint32_t count, const uint32_t *members)
{
	record("quorum(%u %u ..%u) ", quorate, ring.nodeid, members[count - 1]);
}

static void on_nodelist_v1(uint64_t, struct abi_ring_id, uint32_t count, const uint32_t *, uint32_t joined_count,
			   const uint32_t *joined, uint32_t left_count, const uint32_t *left)
{
	record("nodelist(%u +%u -%u) ", count, joined_count ? joined[0] : 0, left_count ? left[0] : 0);
}

static void libquorum_reports_who_joined_and_left(void **)
{
	const struct quorum_model_data data = {.model = 1, .v1 = {on_quorum_v1, on_nodelist_v1}};
	uint32_t type = 0;
	uint64_t quorum;
	void *context;
	int quorate = 0;

	connect_to("cluster: {nodes: 3}", 1, 0);
	OK(quorum_model_initialize(&quorum, 1, &data, &type, calls));
	OK(quorum_context_get(quorum, &context));
	OK(quorum_getquorate(quorum, &quorate));
	assert_true(type == 1 && context == calls && quorate == 1);
	OK(quorum_trackstart(quorum, VQ_TRACK_CHANGES_ONLY));
	STEP("[crash: 3, start: 3]");
	OK(quorum_dispatch(quorum, VQ_DISPATCH_ALL));
	assert_calls("nodelist(2 +0 -3) quorum(1 1 ..2) nodelist(3 +3 -0) quorum(1 1 ..3) ");
	OK(quorum_finalize(quorum));
	close_with(VOTESIM_OK);
}

static void faults_queue_repeat_and_reach_both_libraries(void **)
{
	struct abi_info info;
	uint64_t quorum;
	int value;

	connect_to("cluster: {nodes: 3}", 1, 0);
	STEP("fault: {node: 1, call: getinfo, error: TRY_AGAIN, times: 2}");
	STEP("fault: {node: 1, call: initialize, error: ACCESS}");
	STEP("fault: {node: 1, call: getquorate, error: INTERRUPT}");
	STEP("fault: {node: 1, call: getinfo, error: NO_MEMORY}");
	STEP("fault: {node: 1, call: fd_get, error: NO_MEMORY}");
	assert_int_equal(quorum_initialize(&quorum, NULL, NULL), VQ_ERR_ACCESS);
	OK(quorum_initialize(&quorum, NULL, NULL));
	assert_int_equal(quorum_getquorate(quorum, &value), VQ_ERR_INTERRUPT);
	assert_int_equal(quorum_fd_get(quorum, &value), VQ_ERR_NO_MEMORY);
	assert_int_equal(votequorum_getinfo(handle, 0, &info), VQ_ERR_TRY_AGAIN);
	assert_int_equal(votequorum_getinfo(handle, 0, &info), VQ_ERR_TRY_AGAIN);
	assert_int_equal(votequorum_getinfo(handle, 0, &info), VQ_ERR_NO_MEMORY);
	OK(votequorum_getinfo(handle, 0, &info));
	OK(quorum_finalize(quorum));
	close_with(VOTESIM_OK);
}

/* The errors that it gets meanwhile are no warnings. */
static void a_fault_waits_for_a_client_that_reconnects(void **)
{
	connect_to("cluster: {nodes: 3}", 1, 0);
	STEP("[kill: 1, fault: {node: 1, call: trackstart, error: TRY_AGAIN}]");
	OK(votequorum_finalize(handle));
	assert_int_equal(votequorum_initialize(&handle, NULL), VQ_ERR_LIBRARY);
	STEP("start: 1");
	OK(votequorum_initialize(&handle, NULL));
	assert_int_equal(votequorum_trackstart(handle, 0, 0), VQ_ERR_TRY_AGAIN);
	close_with(VOTESIM_OK);
}

static void a_session_fails_on_a_rejected_step_or_a_warning(void **)
{
	static const char *const cases[][2] = {
		{"{crash: 2, expect: {qourate: {1: true}}}", "did you mean 'quorate'?"},
		{"fault: {node: 1, call: getinfo, error: TRY_AGAIN}", "the fault was never used"},
		{"fault: {node: 1, call: finalize, error: TRY_AGAIN}", "does not use the transport"},
	};

	for (size_t i = 0; i < countof(cases); i++) {
		connect_to("cluster: {nodes: 3}", 1, 0);
		(void)votesim_step(sim, cases[i][0]);
		close_with(VOTESIM_FAILED);
		assert_non_null(strstr(votesim_error(NULL), cases[i][1]));
	}
	connect_to("{tags: [unused-fault], cluster: {nodes: 3}}", 1, 0);
	STEP(cases[1][0]);
	close_with(VOTESIM_OK);
}

static uint64_t seconds_since(uint64_t start_ns)
{
	return (votesim_now_ns(sim) - start_ns) / SECOND_NS;
}

static void calls_happen_in_the_middle_of_a_long_step(void **)
{
	static const char *const steps[] = {
		"reboot: {node: 3, down: 2m}",
		"pause: {node: 3, for: 2m}",
		"[crash: 3, {start: 3, after: 2m}]",
		"[crash: 3, wait: 112s, start: 3]",
		"repeat: {times: 2, steps: [{crash: 3, after: 1s}, {heal: all, after: 59s}]}",
	};
	struct abi_info info;

	for (size_t i = 0; i < countof(steps); i++) {
		uint64_t start_ns;

		connect_to("cluster: {nodes: 3}", 1, VQ_TRACK_CHANGES_ONLY);
		start_ns = votesim_now_ns(sim);
		assert_int_equal(votesim_begin(sim, steps[i]), VOTESIM_OK);
		OK(votequorum_getinfo(handle, 0, &info));
		assert_int_equal(info.total_votes, 3);
		assert_int_equal(votesim_now_ns(sim), start_ns);
		OK(votequorum_dispatch(handle, VQ_DISPATCH_ONE));
		assert_calls("nodelist(1 1..2) ");
		assert_in_range(seconds_since(start_ns), 0, 10);
		STEP("start: all");
		assert_in_range(seconds_since(start_ns), 120, 130);
		close_with(VOTESIM_OK);
	}
}

static void a_scheduled_step_starts_at_its_time(void **)
{
	connect_to("cluster: {nodes: 3}", 1, 0);
	assert_int_equal(votesim_begin(sim, "{crash: 3, at: 10s}"), VOTESIM_OK);
	assert_int_equal(votesim_begin(sim, "{crash: 2, at: 5s}"), VOTESIM_INVALID);
	assert_int_equal(votesim_begin(sim, "{crash: 2, after: 1s, expect: {quorate: {1: true}}}"), VOTESIM_OK);
	assert_int_equal(votesim_advance(sim, 10 * SECOND_NS - 2 - votesim_now_ns(sim)), VOTESIM_OK);
	assert_int_equal(votesim_quorate(sim, 3), 1);
	assert_int_equal(votesim_advance(sim, 2), VOTESIM_OK);
	assert_int_equal(votesim_quorate(sim, 3), 0);
	assert_int_equal(votesim_quorate(sim, 2), 1);
	close_with(VOTESIM_FAILED); /* the last step still runs */
}

static void a_null_pointer_fails_the_session(void **)
{
	connect_to("cluster: {nodes: 3}", 1, 0);
	assert_string_equal(votesim_trace(sim, NULL), "");
	assert_int_equal(votesim_save(sim, NULL), VOTESIM_INVALID);
	assert_int_equal(votequorum_initialize(NULL, NULL), VQ_ERR_INVALID_PARAM);
	assert_int_equal(votequorum_fd_get(handle, NULL), VQ_ERR_INVALID_PARAM);
	assert_int_equal(votequorum_context_get(handle, NULL), VQ_ERR_INVALID_PARAM);
	assert_int_equal(votequorum_getinfo(handle, 0, NULL), VQ_ERR_INVALID_PARAM);
	assert_error("votequorum_getinfo(): an argument is NULL");
	close_with(VOTESIM_FAILED);
}

static void finalize_in_the_only_callback_ends_the_dispatch(void **)
{
	connect_to("cluster: {nodes: 3}", 1, VQ_TRACK_CURRENT);
	in_callback = call_and_finalize;
	OK(votequorum_dispatch(handle, VQ_DISPATCH_ONE));
	assert_int_equal(votequorum_dispatch(handle, VQ_DISPATCH_ONE), VQ_ERR_BAD_HANDLE);
	close_with(VOTESIM_OK);
}

static bool is_nobody(pid_t thread)
{
	return thread == 0;
}

static pthread_t start_blocked_dispatch(int *error)
{
	struct awake_threads awake = {0};
	pthread_t thread;

	assert_int_equal(pthread_create(&thread, NULL, dispatch_until_finalized, error), 0);
	do /* valgrind lets threads sleep while they wait for their turn */
		usleep(20000);
	while (other_threads_state(&awake, is_nobody) != THREADS_BLOCKED);
	free(awake.list);
	return thread;
}

static void finalize_leaves_a_dispatch_blocked_until_the_next_event(void **)
{
	pthread_t thread;
	int error = 0;

	connect_to("cluster: {nodes: 3}", 1, VQ_TRACK_CHANGES_ONLY);
	thread = start_blocked_dispatch(&error);
	OK(votequorum_finalize(handle));
	assert_int_equal(votequorum_trackstop(handle), VQ_ERR_BAD_HANDLE);
	STEP("crash: 2");
	assert_int_equal(pthread_join(thread, NULL), 0);
	assert_int_equal(error, VQ_ERR_BAD_HANDLE);
	assert_calls("nodelist(1 1..3) ");
	close_with(VOTESIM_OK);
}

static void a_blocked_dispatch_can_be_cancelled(void **)
{
	pthread_t thread;
	void *result;
	int error;

	connect_to("cluster: {nodes: 3}", 1, VQ_TRACK_CHANGES_ONLY);
	thread = start_blocked_dispatch(&error);
	assert_int_equal(pthread_cancel(thread), 0);
	assert_int_equal(pthread_join(thread, &result), 0);
	assert_ptr_equal(result, PTHREAD_CANCELED);
	OK(votequorum_finalize(handle));
	assert_non_null(strstr(votesim_scenario(sim), "finalize"));
	close_with(VOTESIM_OK);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_flag_delivers_its_callbacks),
		cmocka_unit_test(the_descriptor_is_readable_while_callbacks_are_queued),
		cmocka_unit_test(a_blocking_dispatch_advances_time_until_nothing_can_wake_it),
		cmocka_unit_test(a_call_to_a_paused_daemon_times_out),
		cmocka_unit_test(a_callback_may_call_the_library_or_jump_out),
		cmocka_unit_test(another_thread_blocks_until_the_test_acts),
		cmocka_unit_test(a_rejected_step_changes_nothing),
		cmocka_unit_test(a_failed_expectation_fails_its_step_and_the_close),
		cmocka_unit_test(expectations_cover_earlier_steps_as_in_a_file),
		cmocka_unit_test(excluded_and_latest_callbacks_are_checked),
		cmocka_unit_test(a_bad_scenario_opens_nothing),
		cmocka_unit_test(a_handle_outlives_its_simulation),
		cmocka_unit_test(a_quorum_device_votes),
		cmocka_unit_test(libquorum_reports_who_joined_and_left),
		cmocka_unit_test(faults_queue_repeat_and_reach_both_libraries),
		cmocka_unit_test(a_fault_waits_for_a_client_that_reconnects),
		cmocka_unit_test(a_session_fails_on_a_rejected_step_or_a_warning),
		cmocka_unit_test(calls_happen_in_the_middle_of_a_long_step),
		cmocka_unit_test(a_scheduled_step_starts_at_its_time),
		cmocka_unit_test(a_null_pointer_fails_the_session),
		cmocka_unit_test(finalize_in_the_only_callback_ends_the_dispatch),
		cmocka_unit_test(finalize_leaves_a_dispatch_blocked_until_the_next_event),
		cmocka_unit_test(a_blocked_dispatch_can_be_cancelled),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
