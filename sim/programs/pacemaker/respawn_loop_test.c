#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "sim/programs/pacemaker/respawn_loop.h"

static void hear_ends(struct daemon_ends *ends, const char *daemon, uint32_t count)
{
	char line[256];

	for (uint32_t i = 0; i < count; i++) {
		(void)snprintf(line, sizeof line,
			       "pacemakerd error: %s[%u] terminated with signal 6 (Aborted) | rc=6", daemon, 10 + i);
		daemon_ends_hear(ends, line);
	}
}

static void a_daemon_that_ends_again_and_again_is_told_with_its_error(void **unused)
{
	struct daemon_ends ends = {0};
	char why[512];

	(void)unused;
	daemon_ends_hear(&ends, "pacemaker-fenced error: Ignoring the device without a timeout.");
	daemon_ends_hear(&ends, "pacemaker-fenced error: update: Triggered fatal assertion at x.c:1 : rc");
	hear_ends(&ends, "pacemaker-fenced", DAEMON_ENDS_MAX - 1);
	assert_false(daemon_ends_again(&ends, "alfa", why, sizeof why));
	hear_ends(&ends, "pacemaker-fenced", 1);
	assert_true(daemon_ends_again(&ends, "alfa", why, sizeof why));
	assert_string_equal(why,
			    "pacemaker-fenced on alfa ends again and again, with signal 6 (Aborted); before that it "
			    "says: Ignoring the device without a timeout");
}

static void daemons_that_end_once_are_not(void **unused)
{
	static const char *const daemons[] = {"pacemaker-based", "pacemaker-fenced",     "pacemaker-execd",
					      "pacemaker-attrd", "pacemaker-schedulerd", "pacemaker-controld"};
	struct daemon_ends ends = {0};
	char why[512];

	(void)unused;
	for (size_t i = 0; i < sizeof daemons / sizeof *daemons; i++)
		hear_ends(&ends, daemons[i], DAEMON_ENDS_MAX / 2);
	daemon_ends_hear(&ends, "pacemakerd info: pacemaker-execd[5] exited with status 0 (OK)");
	assert_false(daemon_ends_again(&ends, "alfa", why, sizeof why));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_daemon_that_ends_again_and_again_is_told_with_its_error),
		cmocka_unit_test(daemons_that_end_once_are_not),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
