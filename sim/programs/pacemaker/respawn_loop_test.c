#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "sim/programs/pacemaker/respawn_loop.h"

static void log_exits(struct daemon_exits *exits, const char *daemon, uint32_t count)
{
	char line[256];

	for (uint32_t i = 0; i < count; i++) {
		(void)snprintf(line, sizeof line,
			       "pacemakerd error: %s[%u] terminated with signal 6 (Aborted) | rc=6", daemon, 10 + i);
		respawn_parse_line(exits, line);
	}
}

static void respawn_loop_is_reported_with_the_last_error(void **)
{
	struct daemon_exits exits = {0};
	char error[512];

	respawn_parse_line(&exits, "pacemaker-fenced error: Ignoring the device without a timeout.");
	respawn_parse_line(&exits, "pacemaker-fenced error: update: Triggered fatal assertion at x.c:1 : rc");
	log_exits(&exits, "pacemaker-fenced", RESPAWN_LIMIT - 1);
	assert_false(respawn_loop_found(&exits, "alfa", error, sizeof error));
	log_exits(&exits, "pacemaker-fenced", 1);
	assert_true(respawn_loop_found(&exits, "alfa", error, sizeof error));
	assert_string_equal(error, "pacemaker-fenced on alfa exits repeatedly with signal 6 (Aborted); its last "
				   "error: Ignoring the device without a timeout");
}

static void exits_are_counted_per_daemon(void **)
{
	static const char *const daemons[] = {"pacemaker-based", "pacemaker-fenced",     "pacemaker-execd",
					      "pacemaker-attrd", "pacemaker-schedulerd", "pacemaker-controld"};
	struct daemon_exits exits = {0};
	char error[512];

	for (size_t i = 0; i < countof(daemons); i++)
		log_exits(&exits, daemons[i], RESPAWN_LIMIT / 2);
	respawn_parse_line(&exits, "pacemakerd info: pacemaker-execd[5] exited with status 0 (OK)");
	assert_false(respawn_loop_found(&exits, "alfa", error, sizeof error));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(respawn_loop_is_reported_with_the_last_error),
		cmocka_unit_test(exits_are_counted_per_daemon),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
