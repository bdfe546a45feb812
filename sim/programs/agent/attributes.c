/* Node attributes: promotion scores, and what rules wait for. Without them services stay down for ever. */
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "sim/programs/agent/agent_protocol.h"
#include "sim/programs/agent/stub_agent.h"

extern char **environ;

#define AGAIN_S 9 /* monitors that come more often need not say the same again */

/*
 * Did this Pacemaker hear it a moment ago? Each time all nodes are told, and a cluster with monitors each second would
 * never come to rest.
 */
static bool is_known(const char *name, const char *value)
{
	char file[300], known[AGENT_LINE_MAX], now[AGENT_LINE_MAX];
	struct timespec time;
	int size;

	(void)clock_gettime(CLOCK_MONOTONIC, &time);
	(void)snprintf(file, sizeof(file), ".attribute.%s", name);
	size = snprintf(now, sizeof(now), "%d %s ", (int)getppid(), value == NULL ? "" : value);
	file_get(file, known, sizeof(known));
	if (size >= (int)sizeof(now) - 32)
		return false;
	if (strncmp(known, now, (size_t)size) == 0 && time.tv_sec < atoll(known + size) + AGAIN_S)
		return true;
	(void)sprintf(now + size, "%lld", (long long)time.tv_sec);
	(void)file_put(file, now);
	return false;
}

void attribute_set(const char *name, const char *value, const char *delay)
{
	const char *arguments[8] = {"attrd_updater", "-n", name};
	int count = 3, status;
	pid_t child;

	if (is_known(name, value))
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

/* A parameter of the resource; `otherwise` when the CIB has none or an empty one. */
static const char *parameter(const char *name, const char *otherwise)
{
	char variable[64];
	const char *value;

	(void)snprintf(variable, sizeof(variable), "OCF_RESKEY_%s", name);
	value = getenv(variable);
	return value == NULL || *value == '\0' ? otherwise : value;
}

/* How many hosts of the list answer a ping. */
static int hosts_in_reach(void)
{
	char hosts[AGENT_LINE_MAX], *rest = hosts;
	int count = 0;

	(void)snprintf(hosts, sizeof(hosts), "%s", parameter("host_list", ""));
	for (const char *host = strtok_r(rest, " ", &rest); host != NULL; host = strtok_r(rest, " ", &rest))
		count += reaches(host);
	return count;
}

static void set_number(const char *name, int number, bool running)
{
	char value[32];

	(void)snprintf(value, sizeof(value), "%d", number * atoi(parameter("multiplier", "1")));
	attribute_set(name, running ? value : NULL, parameter("dampen", NULL));
}

void attributes_of_agent(const char *agent, const char *resource, bool running)
{
	static const char *const health[][2] = {{"pacemaker:HealthCPU", "#health-cpu"},
						{"pacemaker:HealthIOWait", "#health-iowait"},
						{"pacemaker:HealthSMART", "#health-smart"},
						{"pacemaker:SysInfo", "#health_disk"}};
	char name[256];

	if (strcmp(agent, "pacemaker:ping") == 0 || strcmp(agent, "pacemaker:pingd") == 0 ||
	    strcmp(agent, "heartbeat:pingd") == 0)
		set_number(parameter("name", "pingd"), running ? hosts_in_reach() : 0, running);
	if (strcmp(agent, "heartbeat:ethmonitor") == 0) {
		(void)snprintf(name, sizeof(name), "ethmonitor-%s", parameter("interface", ""));
		set_number(parameter("name", name), 1, running);
	}
	if (strcmp(agent, "pacemaker:diskd") == 0)
		attribute_set(parameter("name", "diskcheck_status"), running ? "normal" : NULL, NULL);
	if (strcmp(agent, "pacemaker:attribute") == 0) {
		(void)snprintf(name, sizeof(name), "opa-%s", resource);
		attribute_set(parameter("name", name),
			      running ? parameter("active_value", "1") : parameter("inactive_value", "0"), NULL);
	}
	for (size_t i = 0; i < sizeof(health) / sizeof(*health); i++)
		if (strcmp(agent, health[i][0]) == 0)
			attribute_set(health[i][1], running ? "green" : NULL, NULL);
}
