/* Operation durations from the user's list, from old and new pacemaker.log formats, and from the CIB. */
#include "sim/admin/outage/outcome.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>
#include <stdlib.h>
#include <unistd.h>

static struct cib_service services[] = {
	{.id = "db", .agent = "ocf:heartbeat:pgsqlms", .kind = CIB_PROMOTABLE},
	{.id = "ip", .agent = "ocf:heartbeat:IPaddr2", .kind = CIB_SINGLE},
	{.id = "web", .agent = "ocf:heartbeat:apache", .kind = CIB_SINGLE, .colocation = 1},
};
static struct cib_attribute db_id = {.name = "id", .value = "db"};
static struct cib_element root, configuration, db;
static struct cib_element root = {.first = &configuration, .name = "cib"},
			  configuration = {.parent = &root, .first = &db, .name = "configuration"},
			  db = {.parent = &configuration, .attributes = &db_id, .name = "primitive"};
static struct cib_op_duration operations[] = {{"ip", "start", 1500}, {"fence", "start", 400}};

struct fixture {
	struct reading reading;
	struct outcome outcome;
	char path[32], message[512];
};

static void read_all(void *ctx)
{
	struct fixture *fixture = ctx;

	durations_read(&fixture->reading, &fixture->outcome, *fixture->path ? fixture->path : NULL);
}

/*
 * `file` is the content of --durations, or NULL. `expected` is the resulting list, or the error message. `timeout` is
 * the expected warning about a timeout, or NULL.
 */
static void expect(const char *file, const char *expected, uint32_t more_s, const char *timeout)
{
	struct fixture fixture = {
		.outcome = {.cib_path = "cib.xml",
			    .cib = {.root = &root, .duration_count = 2, .durations = operations},
			    .services = {.count = 3, .colocation_count = 2, .services = services}},
	};
	char got[1024] = "";

	if (file) {
		int fd;

		strcpy(fixture.path, "/tmp/votesim-durations-XXXXXX");
		fd = mkstemp(fixture.path);
		assert_int_equal(write(fd, file, strlen(file)), (ssize_t)strlen(file));
		close(fd);
	}
	fixture.reading = (struct reading){
		.path = "cib.xml", .variant = "", .message = fixture.message, .message_size = sizeof fixture.message};
	if (attempt(&fixture.reading, read_all, &fixture)) {
		for (uint32_t i = 0; i < fixture.outcome.duration_count; i++)
			sprintf(got + strlen(got), "%s\n", fixture.outcome.durations[i]);
		assert_int_equal(durations_extra_s(&fixture.outcome), more_s);
		assert_int_equal(fixture.outcome.cib.note_count, timeout != NULL);
		if (timeout)
			assert_string_equal(fixture.outcome.cib.notes[0].text, timeout);
	} else {
		strcpy(got, fixture.message + strlen(fixture.path));
	}
	if (file)
		unlink(fixture.path);
	assert_string_equal(got, expected);
	arena_free(fixture.reading.arena.blocks);
}

static void durations_come_from_the_cib(void **)
{
	expect(NULL, "ip start 1.500\n", 1, NULL);
}

static void the_users_list_takes_precedence(void **)
{
	expect("# ours\n db start 45 # seconds\n\nheartbeat:pgsqlms * 3\n",
	       " db start 45 \nheartbeat:pgsqlms * 3\nip start 1.500\n", 51,
	       "db takes 45 s to start, but the operation times out after 20 s.");
}

static void invalid_lines_are_reported(void **)
{
	expect("db start 45\nweb start\n",
	       ":2:1: expected RESOURCE ACTION SECONDS, as in \"db start 45\" or \"heartbeat:pgsqlms * 2.5\", "
	       "or a "
	       "pacemaker.log that records resource starts, got 'web start'",
	       0, NULL);
	expect("dbb start 45\n",
	       ":1:1: expected a resource of cib.xml, or an agent such as heartbeat:IPaddr2, got 'dbb'", 0, NULL);
}

#define NOW "Dec 23 03:00:00.123 alfa pacemaker-execd     [28] (log_finished) \tinfo: "

static void durations_come_from_a_log(void **)
{
	expect("Set r/w permissions for uid=189, gid=189 on /var/log/pacemaker/pacemaker.log\n" NOW
	       "db:0 start (call 6, PID 34) exited with status 0 (execution time 2m3.500s)\n" NOW
	       "db start (call 9, PID 34) exited with status 0 (OK) (execution time 68ms)\n" NOW
	       "db stop (call 9, PID 34) exited with status 1 (execution time 9s)\n" NOW
	       "db monitor (call 9, PID 34) exited with status 0 (execution time 9s)\n" NOW
	       "gone start (call 9, PID 34) exited with status 0 (execution time 9s)\n"
	       "Dec 23 03:00:00 [28] alfa       lrmd:     info: log_finished:\tfinished - rsc:web action:stop "
	       "call_id:5 pid:7 exit-code:0 exec-time:4000ms queue-time:0ms\n",
	       "db start 123.500\nweb stop 4.000\nip start 1.500\n", 123,
	       "db takes 124 s to start, but the operation times out after 20 s.");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(durations_come_from_the_cib),
		cmocka_unit_test(the_users_list_takes_precedence),
		cmocka_unit_test(invalid_lines_are_reported),
		cmocka_unit_test(durations_come_from_a_log),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
