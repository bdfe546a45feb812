/* Promotion scores, and node attributes that rules depend on. Without them, services would never start. */
#include <spawn.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "sim/programs/agent/agent_protocol.h"
#include "sim/programs/agent/stub_agent.h"

extern char **environ;

#define EXIT_NO_SUCH_OBJECT 105      /* of Pacemaker's tools */
#define DISCONNECTED ".disconnected" /* a state file */
#define RESEND_S 9                   /* an unchanged value is not sent again within this time */

/*
 * Whether this value was recently sent to the same Pacemaker. Every update goes to all nodes, so a cluster with
 * one-second monitors would otherwise never settle.
 */
static bool was_just_set(const char *name, const char *value)
{
	char file[300], known[AGENT_LINE_MAX], now[AGENT_LINE_MAX];
	struct timespec time;
	int size;

	(void)clock_gettime(CLOCK_MONOTONIC, &time);
	(void)snprintf(file, sizeof(file), ".attribute.%s", name);
	size = snprintf(now, sizeof(now), "%d %s ", (int)getppid(), value == NULL ? "" : value);
	state_read(file, known, sizeof(known));
	if (size >= (int)sizeof(now) - 32)
		return false;
	if (strncmp(known, now, (size_t)size) == 0 && time.tv_sec < atoll(known + size) + RESEND_S)
		return true;
	(void)sprintf(now + size, "%lld", (long long)time.tv_sec);
	(void)state_write(file, now);
	return false;
}

void attribute_set(const char *name, const char *value, const char *delay)
{
	const char *arguments[8] = {"attrd_updater", "-n", name};
	int count = 3, status;
	pid_t child;

	if (was_just_set(name, value))
		return;
	arguments[count++] = value == NULL ? "-D" : "-U";
	if (value != NULL)
		arguments[count++] = value;
	if (delay != NULL) {
		arguments[count++] = "-d";
		arguments[count++] = delay;
	}
	if (posix_spawnp(&child, arguments[0], NULL, NULL, (char *const *)(uintptr_t)arguments, environ) == 0)
		(void)waitpid(child, &status, 0);
}

bool attribute_is_unset(const char *name)
{
	const char *arguments[] = {"attrd_updater", "-Q", "-n", name, NULL};
	posix_spawn_file_actions_t actions;
	char reply[AGENT_LINE_MAX] = "";
	int output[2], status = -1;
	pid_t child;

	if (pipe(output) != 0)
		return false;
	(void)posix_spawn_file_actions_init(&actions);
	(void)posix_spawn_file_actions_adddup2(&actions, output[1], STDOUT_FILENO);
	(void)posix_spawn_file_actions_adddup2(&actions, output[1], STDERR_FILENO);
	if (posix_spawnp(&child, arguments[0], &actions, NULL, (char *const *)(uintptr_t)arguments, environ) == 0)
		(void)waitpid(child, &status, 0);
	(void)posix_spawn_file_actions_destroy(&actions);
	(void)close(output[1]);
	(void)!read(output[0], reply, sizeof(reply) - 1);
	(void)close(output[0]);
	if (status == 0)
		return strstr(reply, "value=\"\"") != NULL || strstr(reply, "value=\"(null)\"") != NULL;
	return WIFEXITED(status) && WEXITSTATUS(status) == EXIT_NO_SUCH_OBJECT;
}

/* A resource parameter, or `fallback` if it is unset or empty. */
static const char *parameter(const char *name, const char *fallback)
{
	char variable[64];
	const char *value;

	(void)snprintf(variable, sizeof(variable), "OCF_RESKEY_%s", name);
	value = getenv(variable);
	return value == NULL || *value == '\0' ? fallback : value;
}

int disconnect_command(void)
{
	return state_write(DISCONNECTED, "1") ? 0 : 1;
}

bool is_connected(void)
{
	char text[2];

	state_read(DISCONNECTED, text, sizeof(text));
	return text[0] == '\0';
}

static int count_hosts(void)
{
	char hosts[AGENT_LINE_MAX], *rest = hosts;
	int count = 0;

	(void)snprintf(hosts, sizeof(hosts), "%s", parameter("host_list", ""));
	while (strtok_r(rest, " ", &rest) != NULL)
		count++;
	return count;
}

static void set_number(const char *name, int number, bool running)
{
	char value[32];

	(void)snprintf(value, sizeof(value), "%d", number * atoi(parameter("multiplier", "1")));
	attribute_set(name, running ? value : NULL, parameter("dampen", NULL));
}

void attributes_update(const char *agent, const char *resource, bool running)
{
	static const char *const health[][2] = {{"pacemaker:HealthCPU", "#health-cpu"},
						{"pacemaker:HealthIOWait", "#health-iowait"},
						{"pacemaker:HealthSMART", "#health-smart"},
						{"pacemaker:SysInfo", "#health_disk"}};
	char name[256];

	if (strcmp(agent, "pacemaker:ping") == 0 || strcmp(agent, "pacemaker:pingd") == 0 ||
	    strcmp(agent, "heartbeat:pingd") == 0)
		set_number(parameter("name", "pingd"), is_connected() ? count_hosts() : 0, running);
	if (strcmp(agent, "heartbeat:ethmonitor") == 0) {
		(void)snprintf(name, sizeof(name), "ethmonitor-%s", parameter("interface", ""));
		set_number(parameter("name", name), is_connected(), running);
	}
	if (strcmp(agent, "pacemaker:diskd") == 0)
		attribute_set(parameter("name", "diskcheck_status"), running ? "normal" : NULL, NULL);
	if (strcmp(agent, "pacemaker:attribute") == 0) {
		(void)snprintf(name, sizeof(name), "opa-%s", resource);
		attribute_set(parameter("name", name),
			      running ? parameter("active_value", "1") : parameter("inactive_value", "0"), NULL);
	}
	for (size_t i = 0; i < countof(health); i++)
		if (strcmp(agent, health[i][0]) == 0)
			attribute_set(health[i][1], running ? "green" : NULL, NULL);
}
