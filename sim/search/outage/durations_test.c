/*
 * How long services take: by lines of the user's, by a pacemaker.log of any age, by what the cluster remembers.
 */
#include "sim/search/outage/durations.h"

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

struct trying {
	struct reading reading;
	struct outcome outcome;
	char path[32], message[512];
};

static void read_all(void *ctx)
{
	struct trying *trying = ctx;

	durations_read(&trying->reading, &trying->outcome, *trying->path ? trying->path : NULL);
}

/*
 * The lines of the outcome, one after the other, or the message. file NULL: there is none. timeout: what is told of an
 * action that takes longer than it may; NULL: nothing.
 */
static void expect(const char *file, const char *expected, uint32_t more_s, const char *timeout)
{
	struct trying trying = {
		.outcome = {.cib_path = "cib.xml",
			    .cib = {.root = &root, .duration_count = 2, .durations = operations},
			    .services = {.count = 3, .colocation_count = 2, .services = services}},
	};
	char got[1024] = "";

	if (file) {
		int fd;

		strcpy(trying.path, "/tmp/votesim-durations-XXXXXX");
		fd = mkstemp(trying.path);
		assert_int_equal(write(fd, file, strlen(file)), (ssize_t)strlen(file));
		close(fd);
	}
	trying.reading = (struct reading){
		.path = "cib.xml", .variant = "", .message = trying.message, .message_size = sizeof trying.message};
	if (attempt(&trying.reading, read_all, &trying)) {
		for (uint32_t i = 0; i < trying.outcome.duration_count; i++)
			sprintf(got + strlen(got), "%s\n", trying.outcome.durations[i]);
		assert_int_equal(durations_extra_s(&trying.outcome), more_s);
		assert_int_equal(trying.outcome.cib.note_count, timeout != NULL);
		if (timeout)
			assert_string_equal(trying.outcome.cib.notes[0].text, timeout);
	} else {
		strcpy(got, trying.message + strlen(trying.path));
	}
	if (file)
		unlink(trying.path);
	assert_string_equal(got, expected);
	arena_free(trying.reading.arena.blocks);
}

static void the_cluster_remembers_some(void **state)
{
	(void)state;
	expect(NULL, "ip start 1.500\n", 1, NULL);
}

static void lines_of_the_user_come_first(void **state)
{
	(void)state;
	expect("# ours\n db start 45 # seconds\n\nheartbeat:pgsqlms * 3\n",
	       " db start 45 \nheartbeat:pgsqlms * 3\nip start 1.500\n", 51,
	       "db takes 45 s to start, and Pacemaker gives up after 20 s.");
}

static void what_is_no_line_is_told(void **state)
{
	(void)state;
	expect("db start 45\nweb start\n",
	       ":2:1: expected RESOURCE ACTION SECONDS, as in \"db start 45\" or \"heartbeat:pgsqlms * 2.5\", "
	       "or a "
	       "pacemaker.log in which services were started, got 'web start'",
	       0, NULL);
	expect("dbb start 45\n",
	       ":1:1: expected a service of cib.xml or its type of agent, as in heartbeat:IPaddr2, got 'dbb'", 0,
	       NULL);
}

#define NOW "Dec 23 03:00:00.123 alfa pacemaker-execd     [28] (log_finished) \tinfo: "

static void a_log_is_learnt_from(void **state)
{
	(void)state;
	expect("Set r/w permissions for uid=189, gid=189 on /var/log/pacemaker/pacemaker.log\n" NOW
	       "db:0 start (call 6, PID 34) exited with status 0 (execution time 2m3.500s)\n" NOW
	       "db start (call 9, PID 34) exited with status 0 (OK) (execution time 68ms)\n" NOW
	       "db stop (call 9, PID 34) exited with status 1 (execution time 9s)\n" NOW
	       "db monitor (call 9, PID 34) exited with status 0 (execution time 9s)\n" NOW
	       "gone start (call 9, PID 34) exited with status 0 (execution time 9s)\n"
	       "Dec 23 03:00:00 [28] alfa       lrmd:     info: log_finished:\tfinished - rsc:web action:stop "
	       "call_id:5 pid:7 exit-code:0 exec-time:4000ms queue-time:0ms\n",
	       "db start 123.500\nweb stop 4.000\nip start 1.500\n", 123,
	       "db takes 124 s to start, and Pacemaker gives up after 20 s.");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_cluster_remembers_some),
		cmocka_unit_test(lines_of_the_user_come_first),
		cmocka_unit_test(what_is_no_line_is_told),
		cmocka_unit_test(a_log_is_learnt_from),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
