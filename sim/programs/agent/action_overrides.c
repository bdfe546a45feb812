/*
 * The overrides file ("orders") sets how long actions take and which of them fail. Each line is:
 *
 *   RESOURCE ACTION NODE SECONDS STATUS [TIMES [BOOT]]
 *
 * RESOURCE is an id, an agent (provider:type), or "fencing" for fencing devices. "*" matches anything in the first
 * three fields. The first matching line with SECONDS gives the duration, and the first with STATUS the exit status;
 * "-" leaves a field unset. A monitor with status 7 finds the resource dead. "#" starts a comment.
 *
 * TIMES limits how often the line applies per node and boot; "cleanup" means until the resource is cleaned up on that
 * node. BOOT limits the line to one boot of the node, because a reboot clears a hung resource.
 */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "sim/programs/agent/agent_protocol.h"
#include "sim/programs/agent/stub_agent.h"

#define FIELDS_MAX 7
#define USER_FIELDS 6     /* all but BOOT */
#define CLEANUP "cleanup" /* a value of TIMES */

uint32_t parse_seconds_to_ms(const char *seconds)
{
	uint64_t ms = 0;
	uint32_t scale = 1000;
	bool fraction = false;

	for (; scale > 0 && ms < 1u << 30; seconds++) {
		if (*seconds == '.' && !fraction) {
			fraction = true;
			scale = 100;
			continue;
		}
		if (*seconds < '0' || *seconds > '9')
			break;
		ms = fraction ? ms + (uint64_t)(*seconds - '0') * scale : ms * 10 + (uint64_t)(*seconds - '0') * 1000;
		scale = fraction ? scale / 10 : scale;
	}
	return (uint32_t)ms;
}

void sleep_ms(uint32_t ms)
{
	struct timespec left = {ms / 1000, (long)(ms % 1000) * 1000000};

	while (ms > 0 && nanosleep(&left, &left) != 0 && errno == EINTR)
		;
}

static bool field_matches(const char *field, const char *name)
{
	return strcmp(field, "*") == 0 || strcmp(field, name) == 0;
}

/* A probe is a non-recurring monitor. Pacemaker runs one after a cleanup. */
static bool is_probe(const char *action)
{
	const char *interval = getenv("OCF_RESKEY_CRM_meta_interval");

	return strcmp(action, "monitor") == 0 && (interval == NULL || strcmp(interval, "0") == 0);
}

/* The number of lines that the file had when the resource was last cleaned up. */
static unsigned cleaned_line(const char *resource)
{
	char name[300], line[32];

	(void)snprintf(name, sizeof(name), ".cleaned.%s", resource);
	state_read(name, line, sizeof(line));
	return (unsigned)atoi(line);
}

static void record_cleanup(const char *resource, unsigned line)
{
	char name[300], text[32];

	(void)snprintf(name, sizeof(name), ".cleaned.%s", resource);
	(void)snprintf(text, sizeof(text), "%u", line);
	(void)state_write(name, text);
}

/*
 * A cleanup clears the fail count first and the history afterwards. Pacemaker may start the resource in between, before
 * any probe. So a start that has failed here, and has no fail count, was also cleaned up.
 */
static bool start_was_cleaned_up(unsigned line)
{
	char marker[300], failed[2], id[256], fail_count[300];

	resource_id(id, sizeof(id));
	(void)snprintf(marker, sizeof(marker), ".failed.%u.%s", line, id);
	(void)snprintf(fail_count, sizeof(fail_count), "fail-count-%s#start_0", id);
	state_read(marker, failed, sizeof(failed));
	if (failed[0] != '\0')
		return attribute_is_unset(fail_count);
	(void)state_write(marker, "1");
	return false;
}

/* Whether the line still applies on this node. If so, counts one use. */
static bool consume_override(unsigned line, char *const *field, const char *resource)
{
	const char *times = field[5];
	bool fails_start = strcmp(field[1], "start") == 0 && atoi(field[4]) > 0;
	char name[32], used[32], next[32];

	if (times == NULL)
		return true;
	if (strcmp(times, CLEANUP) == 0)
		return line > cleaned_line(resource) && !(fails_start && start_was_cleaned_up(line));
	(void)snprintf(name, sizeof(name), ".order.%u", line);
	state_read(name, used, sizeof(used));
	if (atoi(used) >= atoi(times))
		return false;
	(void)snprintf(next, sizeof(next), "%d", atoi(used) + 1);
	return state_write(name, next);
}

/* Identifies the node's current boot by the time of the first call. */
static const char *boot_id(void)
{
	static char boot[32];
	struct timespec now;

	state_read(".boot", boot, sizeof(boot));
	if (boot[0] != '\0')
		return boot;
	(void)clock_gettime(CLOCK_REALTIME, &now);
	(void)snprintf(boot, sizeof(boot), "%lld.%09ld", (long long)now.tv_sec, now.tv_nsec);
	(void)state_write(".boot", boot);
	return boot;
}

static const char *overrides_path(char path[PATH_MAX])
{
	const char *given = getenv(AGENT_OVERRIDES);

	return given != NULL ? given : path_next_to_program(path, "orders");
}

static int append_override(int count, char **fields)
{
	char path[PATH_MAX];
	FILE *file;
	bool ok = true;

	file = fopen(overrides_path(path), "ae");
	for (int i = 0; file != NULL && i < count; i++)
		ok = fprintf(file, "%s%s", fields[i], i + 1 < count ? " " : "\n") > 0 && ok;
	if (file != NULL && fclose(file) == 0 && ok)
		return 0;
	perror(overrides_path(path));
	return 1;
}

int order_command(int count, char **fields)
{
	if (count == USER_FIELDS - 1 || count == USER_FIELDS)
		return append_override(count, fields);
	(void)fprintf(stderr, "usage: votesim-agent order RESOURCE ACTION NODE SECONDS STATUS [TIMES]\n");
	return 2;
}

/* The resource stops now; Pacemaker finds out at its next monitor. */
static void kill_resource(const char *resource)
{
	state_remove(resource);
	log_action(resource, "monitor", "ends", OCF_NOT_RUNNING);
}

/* Makes the first `times` starts fail on each node. */
static int fail_starts(char *resource, char *times)
{
	return append_override(USER_FIELDS, (char *[]){resource, "start", "*", "-", "1", times});
}

#define DETECTION_MAX_S 3600u

/* Gives up after DETECTION_MAX_S, since the resource may have no monitor. */
static void wait_for_detection(const char *resource)
{
	char text[2];

	for (uint32_t second = 0; second < DETECTION_MAX_S; second++) {
		state_read(undetected_marker(resource), text, sizeof(text));
		if (text[0] == '\0')
			return;
		sleep_ms(1000);
	}
}

const char *undetected_marker(const char *resource)
{
	static char name[300];

	(void)snprintf(name, sizeof(name), ".unnoticed.%s", resource);
	return name;
}

/* If several instances are promoted, only one fails: the first node to get here claims that role for good. */
static bool is_chosen_primary(const char *resource, const char *state)
{
	char path[PATH_MAX], chosen[PATH_MAX + 300], node[256] = "";
	FILE *file;

	if (strcmp(state, STATE_PROMOTED) != 0)
		return false;
	(void)snprintf(chosen, sizeof(chosen), "%s.%s", overrides_path(path), resource);
	file = fopen(chosen, "wxe");
	if (file != NULL) {
		(void)fputs(node_name(), file);
		return fclose(file) == 0;
	}
	file = fopen(chosen, "re");
	if (file == NULL)
		return false;
	(void)!fgets(node, sizeof(node), file);
	(void)fclose(file);
	return strcmp(node, node_name()) == 0;
}

int fail_command(int count, char **fields)
{
	static const struct {
		char *name, *action, *status;
	} failures[] = {
		{"monitor", "monitor", "7"}, {"check", "monitor", "1"}, {"stop", "stop", "1"}, {"start", NULL, NULL}};
	char state[16], node[256];
	bool waits = count == 4 && strcmp(fields[3], "wait") == 0;
	bool primary_only = count == 4 && strcmp(fields[3], "primary") == 0;
	size_t which = 0;
	int status = 0;

	while (count >= 3 && which < 4 && strcmp(fields[1], failures[which].name) != 0)
		which++;
	if (count != 3 + (waits || primary_only) || which == 4) {
		(void)fprintf(stderr, "usage: votesim-agent fail RESOURCE monitor|check|stop|start TIMES|" CLEANUP
				      " [wait|primary]\n");
		return 2;
	}
	if (which == 3)
		return fail_starts(fields[0], fields[2]);
	state_read(fields[0], state, sizeof(state));
	if (state[0] == '\0') {
		(void)printf("%s does not run on %s\n", fields[0], node_name());
		return 0;
	}
	if (primary_only && !is_chosen_primary(fields[0], state)) {
		(void)printf("the primary of %s is not on %s\n", fields[0], node_name());
		return 0;
	}
	waits = waits && which < 2 && state_write(undetected_marker(fields[0]), "1");
	if (which == 0)
		kill_resource(fields[0]);
	if (which == 1)
		log_action(fields[0], "check", "ends", OCF_ERR_GENERIC);
	(void)snprintf(node, sizeof(node), "%s", node_name());
	/* The monitor that finds the killed resource counts as the first of TIMES. */
	if (which != 0 || atoi(fields[2]) != 1)
		status = append_override(FIELDS_MAX,
					 (char *[]){fields[0], failures[which].action, node, "-",
						    failures[which].status, fields[2], (char *)(uintptr_t)boot_id()});
	if (waits)
		wait_for_detection(fields[0]);
	return status;
}

/* Comments the lines out instead of deleting them, because use counts are kept by line number. */
int forget_command(void)
{
	char path[PATH_MAX];
	const char *name = overrides_path(path);
	FILE *file = fopen(name, "r+e");
	bool at_line_start = true;

	for (int byte; file != NULL && (byte = fgetc(file)) != EOF; at_line_start = byte == '\n')
		if (at_line_start && byte != '#') {
			(void)fseek(file, -1, SEEK_CUR);
			(void)fputc('#', file);
			(void)fflush(file);
		}
	return file == NULL || fclose(file) == 0 ? 0 : 1;
}

/* Fills in the fields that no earlier line has set. */
static void apply_override(struct action_override *override, unsigned line, char *const *field, const char *resource)
{
	bool gives_time = override->ms == UINT32_MAX && strcmp(field[3], "-") != 0;
	bool gives_status = override->status < 0 && strcmp(field[4], "-") != 0;

	if ((!gives_time && !gives_status) || !consume_override(line, field, resource))
		return;
	if (gives_time)
		override->ms = parse_seconds_to_ms(field[3]);
	if (gives_status)
		override->status = atoi(field[4]);
}

static unsigned count_lines(FILE *file)
{
	unsigned count = 0;

	for (int byte; file != NULL && (byte = fgetc(file)) != EOF;)
		count += byte == '\n';
	if (file != NULL)
		rewind(file);
	return count;
}

struct action_override override_for(const char *resource, const char *agent, const char *action, uint32_t default_ms)
{
	struct action_override override = {UINT32_MAX, -1};
	char path[PATH_MAX];
	FILE *file = fopen(overrides_path(path), "re");
	char line[AGENT_LINE_MAX];

	if (is_probe(action))
		record_cleanup(resource, count_lines(file));
	for (unsigned number = 1; file != NULL && fgets(line, sizeof(line), file) != NULL; number++) {
		char *field[FIELDS_MAX] = {NULL}, *rest = line;
		int count = 0;

		line[strcspn(line, "#\n")] = '\0';
		while (count < FIELDS_MAX && (field[count] = strtok_r(rest, " \t", &rest)) != NULL)
			count++;
		if (count >= USER_FIELDS - 1 && (field_matches(field[0], resource) || strcmp(field[0], agent) == 0) &&
		    field_matches(field[1], action) && field_matches(field[2], node_name()) &&
		    (field[USER_FIELDS] == NULL || strcmp(field[USER_FIELDS], boot_id()) == 0))
			apply_override(&override, number, field, resource);
	}
	if (override.ms == UINT32_MAX)
		override.ms = default_ms;
	if (file != NULL)
		(void)fclose(file);
	return override;
}
