/*
 * How long actions take and which of them fail, from a file. A line:
 *
 *   RESOURCE ACTION NODE SECONDS STATUS [TIMES]
 *
 * RESOURCE is an id, or an agent as provider:type; "*" stands for any of the first three. Of the lines that fit the first
 * one with SECONDS says how long it takes, and the first one with a STATUS what comes of it; "-" says neither. A line with
 * TIMES counts so often on each node, until it reboots, or until the resource is cleaned up there ("cleanup"). A monitor with status 7 finds the resource dead. "#" begins a
 * comment. Fencing devices are the resource "fencing". Behind all that may stand the boot of its node: with the next one
 * the line is over, as what hung is.
 */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "sim/programs/agent/agent_protocol.h"
#include "sim/programs/agent/stub_agent.h"

#define WORDS 7
#define GIVEN 6           /* of these people may write */
#define CLEANUP "cleanup" /* in place of TIMES */

uint32_t read_ms(const char *seconds)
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

void pause_ms(uint32_t ms)
{
	struct timespec left = {ms / 1000, (long)(ms % 1000) * 1000000};

	while (ms > 0 && nanosleep(&left, &left) != 0 && errno == EINTR)
		;
}

static bool fits_order(const char *word, const char *name)
{
	return strcmp(word, "*") == 0 || strcmp(word, name) == 0;
}

/* What looks whether a resource runs, as after a cleanup, and is no monitor of one that does. */
static bool is_probe(const char *action)
{
	const char *interval = getenv("OCF_RESKEY_CRM_meta_interval");

	return strcmp(action, "monitor") == 0 && (interval == NULL || strcmp(interval, "0") == 0);
}

/* Lines up to that one were there when the resource was cleaned up last. */
static unsigned cleaned_line(const char *resource)
{
	char name[300], line[32];

	(void)snprintf(name, sizeof(name), ".cleaned.%s", resource);
	file_get(name, line, sizeof(line));
	return (unsigned)atoi(line);
}

static void clean_up(const char *resource, unsigned line)
{
	char name[300], text[32];

	(void)snprintf(name, sizeof(name), ".cleaned.%s", resource);
	(void)snprintf(text, sizeof(text), "%u", line);
	(void)file_put(name, text);
}

/* Is it still to be done, on this node? Then once less. */
static bool use_order(unsigned line, const char *times, const char *resource)
{
	char name[32], used[32], next[32];

	if (times == NULL)
		return true;
	if (strcmp(times, CLEANUP) == 0)
		return line > cleaned_line(resource);
	(void)snprintf(name, sizeof(name), ".order.%u", line);
	file_get(name, used, sizeof(used));
	if (atoi(used) >= atoi(times))
		return false;
	(void)snprintf(next, sizeof(next), "%d", atoi(used) + 1);
	return file_put(name, next);
}

/* Who asks first names it: by the time. */
static const char *this_boot(void)
{
	static char boot[32];
	struct timespec now;

	file_get(".boot", boot, sizeof(boot));
	if (boot[0] != '\0')
		return boot;
	(void)clock_gettime(CLOCK_REALTIME, &now);
	(void)snprintf(boot, sizeof(boot), "%lld.%09ld", (long long)now.tv_sec, now.tv_nsec);
	(void)file_put(".boot", boot);
	return boot;
}

static const char *orders_path(char path[PATH_MAX])
{
	const char *given = getenv(AGENT_ORDERS);

	return given != NULL ? given : beside_program(path, "orders");
}

static int add_order(int count, char **words)
{
	char path[PATH_MAX];
	FILE *file;
	bool good = true;

	file = fopen(orders_path(path), "ae");
	for (int i = 0; file != NULL && i < count; i++)
		good = fprintf(file, "%s%s", words[i], i + 1 < count ? " " : "\n") > 0 && good;
	if (file != NULL && fclose(file) == 0 && good)
		return 0;
	perror(orders_path(path));
	return 1;
}

int take_order(int count, char **words)
{
	if (count == GIVEN - 1 || count == GIVEN)
		return add_order(count, words);
	(void)fprintf(stderr, "usage: votesim-agent order RESOURCE ACTION NODE SECONDS STATUS [TIMES]\n");
	return 2;
}

/* At once; it is found dead later. */
static void die_as_ordered(const char *resource)
{
	file_drop(resource);
	note(resource, "monitor", "ends", OCF_NOT_RUNNING);
}

/* Wherever that is tried: so often on each node. */
static int fail_starts(char *resource, char *times)
{
	return add_order(GIVEN, (char *[]){resource, "start", "*", "-", "1", times});
}

#define NOTICE_MAX_S 3600u

/* Until a monitor has found it; a resource without monitors is left as it is. */
static void wait_for_notice(const char *resource)
{
	char text[2];

	for (uint32_t second = 0; second < NOTICE_MAX_S; second++) {
		file_get(unnoticed(resource), text, sizeof(text));
		if (text[0] == '\0')
			return;
		pause_ms(1000);
	}
}

const char *unnoticed(const char *resource)
{
	static char name[300];

	(void)snprintf(name, sizeof(name), ".unnoticed.%s", resource);
	return name;
}

/* Of several copies that are promoted one fails: on the node that was asked first, then and later. */
static bool is_the_primary(const char *resource, const char *state)
{
	char path[PATH_MAX], chosen[PATH_MAX + 300], node[256] = "";
	FILE *file;

	if (strcmp(state, STATE_PROMOTED) != 0)
		return false;
	(void)snprintf(chosen, sizeof(chosen), "%s.%s", orders_path(path), resource);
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

int take_failure(int count, char **words)
{
	static const struct {
		char *name, *action, *status;
	} failures[] = {
		{"monitor", "monitor", "7"}, {"check", "monitor", "1"}, {"stop", "stop", "1"}, {"start", NULL, NULL}};
	char state[16], node[256], left[32];
	bool waits = count == 4 && strcmp(words[3], "wait") == 0;
	bool of_primary = count == 4 && strcmp(words[3], "primary") == 0;
	size_t which = 0;
	int times, status = 0;

	while (count >= 3 && which < 4 && strcmp(words[1], failures[which].name) != 0)
		which++;
	if (count != 3 + (waits || of_primary) || which == 4) {
		(void)fprintf(stderr, "usage: votesim-agent fail RESOURCE monitor|check|stop|start TIMES|" CLEANUP
				      " [wait|primary]\n");
		return 2;
	}
	if (which == 3)
		return fail_starts(words[0], words[2]);
	file_get(words[0], state, sizeof(state));
	if (state[0] == '\0') {
		(void)printf("%s does not run on %s\n", words[0], node_name());
		return 0;
	}
	if (of_primary && !is_the_primary(words[0], state)) {
		(void)printf("the primary of %s is not on %s\n", words[0], node_name());
		return 0;
	}
	waits = waits && which < 2 && file_put(unnoticed(words[0]), "1");
	if (which == 0)
		die_as_ordered(words[0]);
	if (which == 1)
		note(words[0], "check", "ends", OCF_ERR_GENERIC);
	times = strcmp(words[2], CLEANUP) == 0 ? 1 : atoi(words[2]) - (which == 0);
	(void)snprintf(left, sizeof(left), "%d", times);
	(void)snprintf(node, sizeof(node), "%s", node_name());
	if (times != 0)
		status = add_order(WORDS,
				   (char *[]){words[0], failures[which].action, node, "-", failures[which].status,
					      strcmp(words[2], CLEANUP) == 0 ? words[2] : left,
					      (char *)(uintptr_t)this_boot()});
	if (waits)
		wait_for_notice(words[0]);
	return status;
}

/* Lines keep their numbers, by which it is known how often each was followed. */
int forget_orders(void)
{
	char path[PATH_MAX];
	const char *name = orders_path(path);
	FILE *file = fopen(name, "r+e");
	bool begins = true;

	for (int letter; file != NULL && (letter = fgetc(file)) != EOF; begins = letter == '\n')
		if (begins && letter != '#') {
			(void)fseek(file, -1, SEEK_CUR);
			(void)fputc('#', file);
			(void)fflush(file);
		}
	return file == NULL || fclose(file) == 0 ? 0 : 1;
}

/* As far as nothing before it has said so. */
static void follow_order(struct action_order *order, unsigned line, char *const *word, const char *resource)
{
	bool gives_time = order->ms == UINT32_MAX && strcmp(word[3], "-") != 0;
	bool gives_status = order->status < 0 && strcmp(word[4], "-") != 0;

	if ((!gives_time && !gives_status) || !use_order(line, word[5], resource))
		return;
	if (gives_time)
		order->ms = read_ms(word[3]);
	if (gives_status)
		order->status = atoi(word[4]);
}

static unsigned count_lines(FILE *file)
{
	unsigned count = 0;

	for (int letter; file != NULL && (letter = fgetc(file)) != EOF;)
		count += letter == '\n';
	if (file != NULL)
		rewind(file);
	return count;
}

struct action_order order_for(const char *resource, const char *agent, const char *action, uint32_t usual_ms)
{
	struct action_order order = {UINT32_MAX, -1};
	char beside[PATH_MAX];
	FILE *file = fopen(orders_path(beside), "re");
	char line[AGENT_LINE_MAX];

	if (is_probe(action))
		clean_up(resource, count_lines(file));
	for (unsigned number = 1; file != NULL && fgets(line, sizeof(line), file) != NULL; number++) {
		char *word[WORDS] = {NULL}, *rest = line;
		int count = 0;

		line[strcspn(line, "#\n")] = '\0';
		while (count < WORDS && (word[count] = strtok_r(rest, " \t", &rest)) != NULL)
			count++;
		if (count >= GIVEN - 1 && (fits_order(word[0], resource) || strcmp(word[0], agent) == 0) &&
		    fits_order(word[1], action) && fits_order(word[2], node_name()) &&
		    (word[GIVEN] == NULL || strcmp(word[GIVEN], this_boot()) == 0))
			follow_order(&order, number, word, resource);
	}
	if (order.ms == UINT32_MAX)
		order.ms = usual_ms;
	if (file != NULL)
		(void)fclose(file);
	return order;
}
