/* A stub for any resource agent. A running resource is just a state file that contains one word. */
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/programs/agent/agent_protocol.h"
#include "sim/programs/agent/stub_agent.h"

#define DEFAULT_ACTION_MS 1000u /* an instant stop would hide most overlaps */

#define RUNNING "running"

#define SCORE_OLDER (-1) /* a negative score prevents promotion */

/*
 * Pacemaker promotes the instance with the highest score, after adding the location preferences of colocated
 * resources. Agents whose data determine the primary use a gap that these cannot close.
 */
struct promotion_scores {
	const char *agent; /* prefix of the agent type; "": any other */
	int promoted;
	int primary;   /* unpromoted, but was promoted last */
	int secondary; /* on the first node; later nodes get less, to avoid a race */
};

struct stub_resource {
	char id[256];    /* "ip:0" for an instance of a globally unique clone */
	char name[256];  /* "ip" */
	char agent[256]; /* "heartbeat:IPaddr2" */
	char state[16];  /* "", RUNNING or STATE_PROMOTED */
	bool promotable;
};

static const char *env(const char *name)
{
	const char *value = getenv(name);

	return value == NULL ? "" : value;
}

void resource_id(char *id, uint32_t size)
{
	char *suffix;

	(void)snprintf(id, size, "%s", env("OCF_RESOURCE_INSTANCE"));
	suffix = strrchr(id, ':');
	if (suffix != NULL && strcmp(env("OCF_RESKEY_CRM_meta_globally_unique"), "true") != 0)
		*suffix = '\0';
}

static struct stub_resource load_resource(void)
{
	struct stub_resource resource;

	resource_id(resource.id, sizeof(resource.id));
	(void)snprintf(resource.name, sizeof(resource.name), "%.*s", (int)strcspn(resource.id, ":"), resource.id);
	(void)snprintf(resource.agent, sizeof(resource.agent), "%s:%s", env("OCF_RESOURCE_PROVIDER"),
		       env("OCF_RESOURCE_TYPE"));
	resource.promotable =
		atoi(env("OCF_RESKEY_CRM_meta_promoted_max")) > 0 || atoi(env("OCF_RESKEY_CRM_meta_master_max")) > 0;
	state_read(resource.id, resource.state, sizeof(resource.state));
	return resource;
}

static const struct promotion_scores *scores_of(const char *agent)
{
	static const struct promotion_scores kinds[] = {
		{"SAPHana", 150, 150, 100},
		{"pgsql", 1000, 1000, 100},
		{"", 10, 9, 8},
	};
	const char *type = strchr(agent, ':') + 1;
	size_t kind = 0;

	while (strncmp(type, kinds[kind].agent, strlen(kinds[kind].agent)) != 0)
		kind++;
	return &kinds[kind];
}

/* This node's index in the node list, at most 3. */
static int node_position(void)
{
	char names[AGENT_LINE_MAX], *rest = names;
	int position = 0;

	if (!simulator_request(names, "nodes %s", node_name()))
		return 0;
	for (const char *name; position < 3 && (name = strtok_r(rest, " ", &rest)) != NULL; position++)
		if (strcmp(name, node_name()) == 0)
			break;
	return position;
}

static int unpromoted_score(const struct stub_resource *resource)
{
	const struct promotion_scores *scores = scores_of(resource->agent);
	const char *first = env("OCF_RESKEY_votesim_primary"); /* sim/cib/primaries.c */
	char data[AGENT_LINE_MAX];
	int position = node_position();

	if (!simulator_request(data, "data %s %s", node_name(), resource->name))
		(void)strcpy(data, "newest");
	if (strcmp(data, "older") == 0)
		return SCORE_OLDER;
	if (strcmp(data, "primary") == 0 ||
	    (strcmp(data, "unused") == 0 && (*first == '\0' ? position == 0 : strcmp(first, node_name()) == 0)))
		return scores->primary;
	return scores->secondary - position;
}

static void set_score(const struct stub_resource *resource)
{
	char name[300], score[16];
	bool is_promoted = strcmp(resource->state, STATE_PROMOTED) == 0;

	if (!resource->promotable)
		return;
	(void)snprintf(name, sizeof(name), "master-%s", resource->id);
	if (resource->state[0] == '\0') {
		attribute_set(name, NULL, NULL);
		return;
	}
	(void)snprintf(score, sizeof(score), "%d",
		       is_promoted ? scores_of(resource->agent)->promoted : unpromoted_score(resource));
	attribute_set(name, score, NULL);
}

/* False if the node is cut off from shared storage, and the agent is one of those known to need it. */
static bool has_storage(const struct stub_resource *resource)
{
	static const char *const agents[] = {
		"heartbeat:Filesystem", "heartbeat:LVM",       "heartbeat:LVM-activate", "heartbeat:lvmlockd",
		"heartbeat:mysql",      "heartbeat:mariadb",   "heartbeat:pgsql",        "heartbeat:oracle",
		"heartbeat:db2",        "heartbeat:nfsserver", "heartbeat:exportfs",     "heartbeat:VirtualDomain",
		"heartbeat:Xen",        "pacemaker:controld",  "heartbeat:clvm",         NULL,
	};
	char response[AGENT_LINE_MAX];

	if (getenv(AGENT_STORAGE) != NULL && text_is_in(resource->agent, agents))
		return !simulator_request(response, "storage %s %s", node_name(), resource->name) ||
		       strcmp(response, "no") != 0;
	return true;
}

static int set_state(struct stub_resource *resource, const char *state)
{
	(void)snprintf(resource->state, sizeof(resource->state), "%s", state);
	if (*state == '\0')
		state_remove(resource->id);
	else if (!state_write(resource->id, state))
		return OCF_ERR_GENERIC;
	return OCF_SUCCESS;
}

static void set_attributes(const struct stub_resource *resource)
{
	set_score(resource);
	attributes_update(resource->agent, resource->id, resource->state[0] != '\0');
}

/* A node's clone instances are reported as one resource, which stops when the last of them does. */
static void log_instance_action(const struct stub_resource *resource, const char *action, const char *phase,
				int status)
{
	bool has_stopped = resource->state[0] == '\0' && strcmp(phase, "ends") == 0 && strcmp(action, "start") != 0;

	if (!has_stopped || strcmp(resource->id, resource->name) == 0 || !state_has_instances(resource->name))
		log_action(resource->name, action, phase, status);
}

/* Runs an action that changes the state, unless an override makes it fail. */
static int change_state(struct stub_resource *resource, const char *action, const char *state)
{
	struct action_override override;
	int status;

	if (strcmp(resource->state, state) == 0) {
		set_attributes(resource); /* a resource that died has left its attributes behind */
		return OCF_SUCCESS;
	}
	log_instance_action(resource, action, "begins", 0);
	override = override_for(resource->name, resource->agent, action, DEFAULT_ACTION_MS);
	sleep_ms(override.ms);
	if (override.status <= 0 && resource->state[0] == '\0' && !has_storage(resource))
		override.status = OCF_ERR_GENERIC;
	status = override.status > 0 ? override.status : set_state(resource, state);
	log_instance_action(resource, action, "ends", status);
	if (status == OCF_SUCCESS)
		set_attributes(resource);
	return status;
}

static int monitor_resource(struct stub_resource *resource)
{
	struct action_override override = override_for(resource->name, resource->agent, "monitor", 0);

	sleep_ms(override.ms);
	if (resource->state[0] == '\0' || override.status > 0)
		state_remove(undetected_marker(resource->id));
	if (resource->state[0] == '\0')
		return OCF_NOT_RUNNING;
	if (override.status <= 0 && !has_storage(resource))
		override.status = OCF_NOT_RUNNING;
	if (override.status == OCF_NOT_RUNNING) {
		(void)set_state(resource, "");
		log_instance_action(resource, "monitor", "ends", OCF_NOT_RUNNING);
	}
	if (override.status > 0) {
		if (override.status != OCF_NOT_RUNNING)
			log_instance_action(resource, "check", "ends", override.status);
		return override.status;
	}
	set_attributes(resource);
	return strcmp(resource->state, STATE_PROMOTED) == 0 ? OCF_RUNNING_PROMOTED : OCF_SUCCESS;
}

static int print_metadata(void)
{
	static const char *const actions[] = {"start",  "stop",         "monitor",      "promote",
					      "demote", "notify",       "migrate_to",   "migrate_from",
					      "reload", "reload-agent", "validate-all", "meta-data"};

	(void)printf("<?xml version=\"1.0\"?>\n<resource-agent name=\"%s\" version=\"1.0\">\n<version>1.1</version>\n"
		     "<longdesc lang=\"en\">A votesim stub agent, which starts no real service.</longdesc>\n"
		     "<shortdesc lang=\"en\">stub agent</shortdesc>\n<parameters/>\n<actions>\n",
		     env("OCF_RESOURCE_TYPE"));
	for (size_t i = 0; i < countof(actions); i++)
		(void)printf("<action name=\"%s\" timeout=\"20s\"/>\n", actions[i]);
	(void)printf("</actions>\n</resource-agent>\n");
	return OCF_SUCCESS;
}

int resource_agent_main(const char *action)
{
	static const char *const no_ops[] = {"notify", "validate-all", "reload", "reload-agent", NULL};
	struct stub_resource resource;

	if (strcmp(action, "meta-data") == 0)
		return print_metadata();
	resource = load_resource();
	if (resource.id[0] == '\0')
		return OCF_ERR_ARGS;
	if (strcmp(action, "monitor") == 0 || strcmp(action, "status") == 0)
		return monitor_resource(&resource);
	if (strcmp(action, "start") == 0 || strcmp(action, "migrate_from") == 0)
		return resource.state[0] != '\0' ? OCF_SUCCESS : change_state(&resource, action, RUNNING);
	if (strcmp(action, "stop") == 0 || strcmp(action, "migrate_to") == 0)
		return change_state(&resource, action, "");
	if (strcmp(action, "promote") == 0 || strcmp(action, "demote") == 0)
		return resource.state[0] == '\0'
			       ? OCF_NOT_RUNNING
			       : change_state(&resource, action, *action == 'p' ? STATE_PROMOTED : RUNNING);
	if (text_is_in(action, no_ops))
		return override_for(resource.name, resource.agent, action, 0).status > 0 ? OCF_ERR_GENERIC
											 : OCF_SUCCESS;
	return OCF_ERR_UNIMPLEMENTED;
}
