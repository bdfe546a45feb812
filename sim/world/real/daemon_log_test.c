#include "sim/world/real/daemon_log.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void a_ring_has_its_id_and_its_changes(void **)
{
	struct daemon_log_line line =
		daemon_log_parse("[TOTEM ] A new membership (a.2f) was formed. Members joined: 2 13 left: 2");
	uint32_t nodeid;

	assert_int_equal(line.kind, DAEMON_LOG_NEW_RING);
	assert_true(line.has_ring_id && line.ring.nodeid == 10 && line.ring.seq == 47);
	assert_true(daemon_log_next_id(&line.joined, &nodeid) && nodeid == 2);
	assert_true(daemon_log_next_id(&line.joined, &nodeid) && nodeid == 13);
	assert_false(daemon_log_next_id(&line.joined, &nodeid));
	assert_true(daemon_log_next_id(&line.left, &nodeid) && nodeid == 2);
	assert_false(daemon_log_next_id(&line.left, &nodeid));
}

static void a_ring_of_corosync_2_has_no_id(void **)
{
	struct daemon_log_line line = daemon_log_parse("[TOTEM ] A new membership (10.0.0.1:8) was formed. Members");
	uint32_t nodeid;

	assert_int_equal(line.kind, DAEMON_LOG_NEW_RING);
	assert_false(line.has_ring_id);
	assert_false(daemon_log_next_id(&line.joined, &nodeid));
	assert_false(daemon_log_parse("[TOTEM ] A new membership (").has_ring_id);
}

static void a_start_has_its_version(void **)
{
	assert_memory_equal(daemon_log_parse("[MAIN  ] Corosync Cluster Engine 3.1.10.45-2ab8 starting up").version,
			    ((const uint32_t[]){3, 1, 10, 45}), 4 * sizeof(uint32_t));
	assert_int_equal(daemon_log_parse("[MAIN  ] Corosync Cluster Engine  starting up").version[0], 0);
	assert_int_equal(daemon_log_parse("[MAIN  ] Corosync Cluster Engine exiting normally").kind,
			 DAEMON_LOG_OTHER);
}

static void lines_about_links_have_their_kinds(void **)
{
	assert_int_equal(daemon_log_parse("[KNET  ] rx: host: 2 link: 0 is up").kind, DAEMON_LOG_LINK_UP);
	assert_int_equal(daemon_log_parse("[KNET  ] link: host: 2 link: 0 is down").kind, DAEMON_LOG_LINK_DOWN);
	assert_int_equal(daemon_log_parse("[KNET  ] host: host: 12 has no active links").peer, 12);
	assert_int_equal(daemon_log_parse("[KNET  ] host: host: 2 (passive) best link: 0 (pri: 1)").kind,
			 DAEMON_LOG_OTHER);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_ring_has_its_id_and_its_changes),
		cmocka_unit_test(a_ring_of_corosync_2_has_no_id),
		cmocka_unit_test(a_start_has_its_version),
		cmocka_unit_test(lines_about_links_have_their_kinds),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
