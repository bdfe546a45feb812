/* A stub for any fence agent. Options come from the command line, or as "key=value" lines on standard input. */
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/programs/agent/agent_protocol.h"
#include "sim/cib/fence_devices.h"
#include "sim/programs/agent/stub_agent.h"

enum { FENCE_OK, FENCE_FAILED, FENCE_OFF }; /* exit statuses; FENCE_OFF is a result of "status" */

struct options {
	char action[32];
	char victim[256]; /* nodename, else plug or port (the device's name for the node) */
	bool is_node;     /* victim came from nodename */
	uint32_t delay_ms;
	uint32_t timeout_ms;        /* for fence_kdump */
	char ping_targets[1024];    /* "192.0.2.1,inet6:fe80::1" */
	uint32_t ping_failures_max; /* how many targets may be unreachable */
};

static void set_option(struct options *options, const char *key, const char *value)
{
	if (strcmp(key, "action") == 0 || strcmp(key, "option") == 0)
		(void)snprintf(options->action, sizeof(options->action), "%s", value);
	else if (strcmp(key, "delay") == 0)
		options->delay_ms = parse_seconds_to_ms(value);
	else if (strcmp(key, "timeout") == 0)
		options->timeout_ms = parse_seconds_to_ms(value);
	else if (strcmp(key, "ping_targets") == 0)
		(void)snprintf(options->ping_targets, sizeof(options->ping_targets), "%s", value);
	else if (strcmp(key, "ping_maxfail") == 0)
		options->ping_failures_max = (uint32_t)atoi(value);
	else if (strcmp(key, "nodename") == 0 ||
		 (!options->is_node && (strcmp(key, "plug") == 0 || strcmp(key, "port") == 0))) {
		(void)snprintf(options->victim, sizeof(options->victim), "%s", value);
		options->is_node = strcmp(key, "nodename") == 0;
	}
}

static void read_arguments(struct options *options, int count, char **arguments)
{
	for (int i = 1; i < count; i++) {
		const char *value = i + 1 < count ? arguments[i + 1] : "";

		if (strcmp(arguments[i], "-o") == 0 || strcmp(arguments[i], "--action") == 0)
			set_option(options, "action", value);
		else if (strncmp(arguments[i], "--action=", 9) == 0)
			set_option(options, "action", arguments[i] + 9);
		else if (strcmp(arguments[i], "-n") == 0 || strcmp(arguments[i], "--plug") == 0)
			set_option(options, "plug", value);
		else if (strncmp(arguments[i], "--plug=", 7) == 0)
			set_option(options, "plug", arguments[i] + 7);
	}
}

static void read_input(struct options *options)
{
	char line[AGENT_LINE_MAX];

	while (fgets(line, sizeof(line), stdin) != NULL) {
		char *value = strchr(line, '=');

		line[strcspn(line, "\r\n")] = '\0';
		if (value == NULL)
			continue;
		*value = '\0';
		set_option(options, line, value + 1);
	}
}

static int print_metadata(const struct fence_device *device)
{
	static const struct {
		unsigned can;
		const char *name;
	} actions[] = {{CAN_OFF, "off"},       {CAN_REBOOT, "reboot"}, {CAN_DIAG, "diag"},
		       {CAN_STATUS, "status"}, {CAN_LIST, "list"},     {CAN_LIST, "list-status"}};

	(void)printf("<?xml version=\"1.0\" ?>\n<resource-agent name=\"%s\" shortdesc=\"votesim stub agent\">\n"
		     "<longdesc>Asks the simulator to power off a virtual node.</longdesc>\n<parameters>\n"
		     "<parameter name=\"plug\" unique=\"0\" required=\"0\"><content type=\"string\"/></parameter>\n"
		     "<parameter name=\"delay\" unique=\"0\" required=\"0\"><content type=\"second\" "
		     "default=\"0\"/></parameter>\n"
		     "</parameters>\n<actions>\n",
		     device->type);
	if ((device->can & CAN_ON) != 0)
		(void)printf("<action name=\"on\"%s automatic=\"%d\"/>\n",
			     (device->can & ON_TARGET) != 0 ? " on_target=\"1\"" : "", (device->can & UNFENCES) != 0);
	for (size_t i = 0; i < countof(actions); i++)
		if ((device->can & actions[i].can) != 0)
			(void)printf("<action name=\"%s\"/>\n", actions[i].name);
	(void)printf("<action name=\"monitor\"/>\n<action name=\"metadata\"/>\n<action "
		     "name=\"validate-all\"/>\n</actions>\n</resource-agent>\n");
	return FENCE_OK;
}

static int fail_fencing(const char *message)
{
	(void)fprintf(stderr, "%s\n", message);
	return FENCE_FAILED;
}

static int list_nodes(bool with_status)
{
	char names[AGENT_LINE_MAX], *rest = names;

	if (!simulator_request(names, "nodes %s", node_name()))
		return fail_fencing("no response from the simulator");
	for (const char *name = strtok_r(rest, " ", &rest); name != NULL; name = strtok_r(rest, " ", &rest))
		(void)printf(with_status ? "%s,,UNKNOWN\n" : "%s,\n", name);
	return FENCE_OK;
}

/* fence_heuristics_ping: an isolated node fails here, and so never reaches the level's next device. */
static int ping(const struct options *options)
{
	char targets[sizeof(options->ping_targets)], *rest = targets;
	uint32_t failures = 0;

	if (is_connected())
		return FENCE_OK;
	(void)strcpy(targets, options->ping_targets);
	while (strtok_r(rest, ", ", &rest) != NULL)
		failures++;
	return failures <= options->ping_failures_max ? FENCE_OK
						      : fail_fencing("too many ping targets are unreachable");
}

/* Devices that do not cut power themselves. */
static int run_helper_device(const struct fence_device *device, const struct options *options)
{
	if (strcmp(device->power, "ping") == 0)
		return ping(options);
	if (strcmp(device->power, "nothing") == 0)
		return FENCE_OK;
	if (strcmp(device->power, "hand") == 0)
		return fail_fencing("no operator confirmed that the node is off");
	sleep_ms(options->timeout_ms);
	return fail_fencing("no kdump notification from the node");
}

static int fence_node(const char *type, const struct fence_device *device, const struct options *options)
{
	const char *action = strcmp(options->action, "diag") == 0 ? "reboot" : options->action;
	bool cuts = strcmp(action, "off") == 0 || strcmp(action, "reboot") == 0;
	const char *victim = strcmp(options->action, "monitor") == 0 ? "-" : options->victim;
	struct action_override override = override_for("fencing", type, options->action, 0);
	char response[AGENT_LINE_MAX];

	sleep_ms(override.ms);
	if (override.status > 0)
		return fail_fencing("no response from the fence device");
	if (*victim == '\0')
		return fail_fencing("expected a node (nodename or plug), got none");
	if (cuts)
		sleep_ms(options->delay_ms);
	if ((device->can & CUTS_NOTHING) != 0)
		return cuts ? run_helper_device(device, options) : FENCE_OK;
	if (!simulator_request(response, "fence %s %s %s %s %s", node_name(), type, device->power, action, victim))
		return fail_fencing("no response from the simulator");
	if (strcmp(response, "off") == 0)
		return FENCE_OFF;
	return strcmp(response, "ok") == 0 || strcmp(response, "on") == 0 ? FENCE_OK : fail_fencing(response);
}

int fence_agent_main(const char *type, int count, char **arguments)
{
	static const struct {
		const char *name;
		unsigned can;
	} actions[] = {{"on", CAN_ON},     {"off", CAN_OFF},       {"reboot", CAN_REBOOT},
		       {"diag", CAN_DIAG}, {"status", CAN_STATUS}, {"monitor", ~0u}};
	struct fence_device device = fence_device_lookup(type);
	struct options options = {.timeout_ms = 60000};

	read_arguments(&options, count, arguments);
	if (options.action[0] == '\0')
		read_input(&options);
	if (options.action[0] == '\0')
		(void)strcpy(options.action, "reboot");
	if (strcmp(options.action, "metadata") == 0 || strcmp(options.action, "meta-data") == 0)
		return print_metadata(&device);
	if (strcmp(options.action, "validate-all") == 0)
		return FENCE_OK;
	if ((device.can & CAN_LIST) != 0 && strncmp(options.action, "list", 4) == 0)
		return list_nodes(strcmp(options.action, "list-status") == 0);
	for (size_t i = 0; i < countof(actions); i++)
		if (strcmp(options.action, actions[i].name) == 0 && (device.can & actions[i].can) != 0)
			return fence_node(type, &device, &options);
	return fail_fencing("the fence device does not support this action");
}
